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
if (globalThis.etcdDeployBuild !== 'e70d614777b0f1167fd0d8c807c34509a0e2726f3c51a8977ec86052551d365e') throw new Error('etcd-deploy was updated during this run; run it again');
