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
if (globalThis.etcdDeployBuild !== '65f691c86de7d4ca9f35ca4c6e7488cc62264fc2858c1eb415e497a3c4a00356') throw new Error('etcd-deploy was updated during this run; run it again');
