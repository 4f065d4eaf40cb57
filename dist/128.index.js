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
if (globalThis.etcdDeployBuild !== '3f0271e5748df76dec8d95c554d870f0aebf9724d4be1c6d03032b94ab716c10') throw new Error('etcd-deploy was updated during this run; run it again');
