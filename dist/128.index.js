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
if (globalThis.etcdDeployBuild !== '62c934e1cf5957578ae7d6bcfe0b9ed72461f7eec1bd7493a5cc187d4eafe0af') throw new Error('etcd-deploy was updated during this run; run it again');
