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
if (globalThis.etcdDeployBuild !== 'ebab25e3a9b12b8029e3e864e5be61606e3cfae10efaf2da6a93e8271830a14b') throw new Error('etcd-deploy was updated during this run; run it again');
