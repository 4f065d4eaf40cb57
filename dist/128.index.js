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
if (globalThis.etcdDeployBuild !== '4da534c37f72c34e0afa1b32c564d1c7ce0d6c39241f55c42491a2b89cbde4a2') throw new Error('etcd-deploy was updated during this run; run it again');
