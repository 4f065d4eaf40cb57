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
if (globalThis.etcdDeployBuild !== '28c4c99c0e38233992fb9ed376e3602146daa964116e7fc5bdd6f8ec73a075ae') throw new Error('etcd-deploy was updated during this run; run it again');
