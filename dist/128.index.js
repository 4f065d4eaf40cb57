"use strict";
exports.id = 128;
exports.ids = [128];
exports.modules = {

/***/ 57128:
/***/ (function(__unused_webpack_module, __webpack_exports__, __webpack_require__) {

__webpack_require__.d(__webpack_exports__, {
k: function() { return /* binding */ ProxyAgent; }
});
class ProxyAgent {
	constructor() {
		throw new Error('undici is not in this bundle');
	}
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== '4bbed357d2ae2a6ba356d166a02144f20cf01eeb66a77ee3dbe7603b3f61e49e') throw new Error('etcd-deploy was updated during this run; run it again');
