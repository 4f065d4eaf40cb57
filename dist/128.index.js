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
if (globalThis.etcdDeployBuild !== 'd31828c0c00ab40a715ce46af51479a2cb7f8cb9ae9964d505bb6421e8da51bd') throw new Error('etcd-deploy was updated during this run; run it again');
