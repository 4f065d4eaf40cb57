"use strict";
exports.id = 128;
exports.ids = [128];
exports.modules = {

/***/ 57128:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   k: function() { return /* binding */ ProxyAgent; }
/* harmony export */ });
class ProxyAgent {
    constructor() {
        throw new Error('undici is not in this bundle');
    }
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== '52fb35dacb870a064fda1a18d7be53c3b0d61715a87c69179a8887c58a219ffc') throw new Error('etcd-deploy was updated during this run; run it again');
