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
if (globalThis.etcdDeployBuild !== '772e88172871fac64135017fbadb91786016e22749ec90fb016bfbf711fabac8') throw new Error('etcd-deploy was updated during this run; run it again');
