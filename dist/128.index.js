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
if (globalThis.etcdDeployBuild !== '04399f2615c4b0c5b4136bf125ac4ceef92ccf39d0de59c4e68fa4197bbf567b') throw new Error('etcd-deploy was updated during this run; run it again');
