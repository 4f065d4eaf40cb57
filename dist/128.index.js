"use strict";
exports.id = 128;
exports.ids = [128];
exports.modules = {

/***/ 57128:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   k: function() { return /* binding */ ProxyAgent; }
/* harmony export */ });
/**
 * Stands in for the package undici in the bundle (`paths` in tsconfig.json). GitHub's packages load it at
 * every start, but use it only in `getAgentDispatcher`, which nothing here calls. It is a megabyte of code.
 */
class ProxyAgent {
    constructor() {
        throw new Error('undici is not in this bundle');
    }
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'db7ac6d6b05cff4f34d5f28df37c944e85dde9b091eb6ac15645c0d203d22287') throw new Error('etcd-deploy was updated during this run; run it again');
