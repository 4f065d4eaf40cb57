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
if (globalThis.etcdDeployBuild !== 'b77d2f15f0b40c020bbbfa944dd33f496b7448c688fef51a1f548ea601be2adf') throw new Error('etcd-deploy was updated during this run; run it again');
