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
if (globalThis.etcdDeployBuild !== '79ce98008dc83b2e38eaf206eb5b366c2ce82e2988d925992d8f0916acdb61c3') throw new Error('etcd-deploy was updated during this run; run it again');
