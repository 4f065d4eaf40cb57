/******/ (function() { // webpackBootstrap
/******/ 	var __webpack_modules__ = ({

/***/ 770:
/***/ (0, function(e,o,n){e.exports=n(218)}),

/***/ 218:
/***/ (0, function(L,m,d){"use strict";var q,B=d(278),N=d(756),S=d(611),E=d(692),C=d(434),D=d(613),x=d(23);m.httpOverHttp=A,m.httpsOverHttp=H,m.httpOverHttps=R,m.httpsOverHttps=T;function A(t){var e=new l(t);return e.request=S.request,e}function H(t){var e=new l(t);return e.request=S.request,e.createSocket=k,e.defaultPort=443,e}function R(t){var e=new l(t);return e.request=E.request,e}function T(t){var e=new l(t);return e.request=E.request,e.createSocket=k,e.defaultPort=443,e}function l(t){var e=this;e.options=t||{},e.proxyOptions=e.options.proxy||{},e.maxSockets=e.options.maxSockets||S.Agent.defaultMaxSockets,e.requests=[],e.sockets=[],e.on("free",function(r,a,o,n){for(var s=b(a,o,n),f=0,v=e.requests.length;f<v;++f){var h=e.requests[f];if(h.host===s.host&&h.port===s.port){e.requests.splice(f,1),h.request.onSocket(r);return}}r.destroy(),e.removeSocket(r)})}x.inherits(l,C.EventEmitter),l.prototype.addRequest=function(e,u,r,a){var o=this,n=O({request:e},o.options,b(u,r,a));if(o.sockets.length>=this.maxSockets){o.requests.push(n);return}o.createSocket(n,function(s){s.on("free",f),s.on("close",v),s.on("agentRemove",v),e.onSocket(s);function f(){o.emit("free",s,n)}function v(h){o.removeSocket(s),s.removeListener("free",f),s.removeListener("close",v),s.removeListener("agentRemove",v)}})},l.prototype.createSocket=function(e,u){var r=this,a={};r.sockets.push(a);var o=O({},r.proxyOptions,{method:"CONNECT",path:e.host+":"+e.port,agent:!1,headers:{host:e.host+":"+e.port}});e.localAddress&&(o.localAddress=e.localAddress),o.proxyAuth&&(o.headers=o.headers||{},o.headers["Proxy-Authorization"]="Basic "+new Buffer(o.proxyAuth).toString("base64")),p("making CONNECT request");var n=r.request(o);n.useChunkedEncodingByDefault=!1,n.once("response",s),n.once("upgrade",f),n.once("connect",v),n.once("error",h),n.end();function s(c){c.upgrade=!0}function f(c,i,y){process.nextTick(function(){v(c,i,y)})}function v(c,i,y){if(n.removeAllListeners(),i.removeAllListeners(),c.statusCode!==200){p("tunneling socket could not be established, statusCode=%d",c.statusCode),i.destroy();var g=new Error("tunneling socket could not be established, statusCode="+c.statusCode);g.code="ECONNRESET",e.request.emit("error",g),r.removeSocket(a);return}if(y.length>0){p("got illegal response body from proxy"),i.destroy();var g=new Error("got illegal response body from proxy");g.code="ECONNRESET",e.request.emit("error",g),r.removeSocket(a);return}return p("tunneling connection has established"),r.sockets[r.sockets.indexOf(a)]=i,u(i)}function h(c){n.removeAllListeners(),p(`tunneling socket could not be established, cause=%s
`,c.message,c.stack);var i=new Error("tunneling socket could not be established, cause="+c.message);i.code="ECONNRESET",e.request.emit("error",i),r.removeSocket(a)}},l.prototype.removeSocket=function(e){var u=this.sockets.indexOf(e);if(u!==-1){this.sockets.splice(u,1);var r=this.requests.shift();r&&this.createSocket(r,function(a){r.request.onSocket(a)})}};function k(t,e){var u=this;l.prototype.createSocket.call(u,t,function(r){var a=t.request.getHeader("host"),o=O({},u.options,{socket:r,servername:a?a.replace(/:.*$/,""):t.host}),n=N.connect(0,o);u.sockets[u.sockets.indexOf(r)]=n,e(n)})}function b(t,e,u){return typeof t=="string"?{host:t,port:e,localAddress:u}:t}function O(t){for(var e=1,u=arguments.length;e<u;++e){var r=arguments[e];if(typeof r=="object")for(var a=Object.keys(r),o=0,n=a.length;o<n;++o){var s=a[o];r[s]!==void 0&&(t[s]=r[s])}}return t}var p;process.env.NODE_DEBUG&&/\btunnel\b/.test(process.env.NODE_DEBUG)?p=function(){var t=Array.prototype.slice.call(arguments);typeof t[0]=="string"?t[0]="TUNNEL: "+t[0]:t.unshift("TUNNEL:"),console.error.apply(console,t)}:p=function(){},q=p}),

/***/ 613:
/***/ (0, function(e){"use strict";e.exports=require("assert")}),

/***/ 434:
/***/ (0, function(e){"use strict";e.exports=require("events")}),

/***/ 611:
/***/ (0, function(t){"use strict";t.exports=require("http")}),

/***/ 692:
/***/ (0, function(t){"use strict";t.exports=require("https")}),

/***/ 278:
/***/ (0, function(e){"use strict";e.exports=require("net")}),

/***/ 756:
/***/ (0, function(t){"use strict";t.exports=require("tls")}),

/***/ 23:
/***/ (0, function(t){"use strict";t.exports=require("util")}),

/***/ 68:
/***/ (function(L,S,y){"use strict";y.d(S,{HttpClient:function(){return J}});var v=y(611),b=y.t(v,2),x=y(692),U=y.t(x,2);function T(r){const s=r.protocol==="https:";if(E(r))return;const e=s?process.env.https_proxy||process.env.HTTPS_PROXY:process.env.http_proxy||process.env.HTTP_PROXY;if(e)try{return new O(e)}catch{if(!e.startsWith("http://")&&!e.startsWith("https://"))return new O(`http://${e}`)}else return}function E(r){if(!r.hostname)return!1;const s=r.hostname;if(k(s))return!0;const e=process.env.no_proxy||process.env.NO_PROXY||"";if(!e)return!1;let t;r.port?t=Number(r.port):r.protocol==="http:"?t=80:r.protocol==="https:"&&(t=443);const n=[r.hostname.toUpperCase()];typeof t=="number"&&n.push(`${n[0]}:${t}`);for(const i of e.split(",").map(o=>o.trim().toUpperCase()).filter(o=>o))if(i==="*"||n.some(o=>o===i||o.endsWith(`.${i}`)||i.startsWith(".")&&o.endsWith(`${i}`)))return!0;return!1}function k(r){const s=r.toLowerCase();return s==="localhost"||s.startsWith("127.")||s.startsWith("[::1]")||s.startsWith("[0:0:0:0:0:0:0:1]")}class O extends URL{constructor(s,e){super(s,e),this._decodedUsername=decodeURIComponent(super.username),this._decodedPassword=decodeURIComponent(super.password)}get username(){return this._decodedUsername}get password(){return this._decodedPassword}}var R=y(770),D=new Proxy({},{get:()=>{throw new Error("undici is not in this bundle")}}),l=function(r,s,e,t){function n(i){return i instanceof e?i:new e(function(o){o(i)})}return new(e||(e=Promise))(function(i,o){function u(h){try{a(t.next(h))}catch(p){o(p)}}function c(h){try{a(t.throw(h))}catch(p){o(p)}}function a(h){h.done?i(h.value):n(h.value).then(u,c)}a((t=t.apply(r,s||[])).next())})},d;(function(r){r[r.OK=200]="OK",r[r.MultipleChoices=300]="MultipleChoices",r[r.MovedPermanently=301]="MovedPermanently",r[r.ResourceMoved=302]="ResourceMoved",r[r.SeeOther=303]="SeeOther",r[r.NotModified=304]="NotModified",r[r.UseProxy=305]="UseProxy",r[r.SwitchProxy=306]="SwitchProxy",r[r.TemporaryRedirect=307]="TemporaryRedirect",r[r.PermanentRedirect=308]="PermanentRedirect",r[r.BadRequest=400]="BadRequest",r[r.Unauthorized=401]="Unauthorized",r[r.PaymentRequired=402]="PaymentRequired",r[r.Forbidden=403]="Forbidden",r[r.NotFound=404]="NotFound",r[r.MethodNotAllowed=405]="MethodNotAllowed",r[r.NotAcceptable=406]="NotAcceptable",r[r.ProxyAuthenticationRequired=407]="ProxyAuthenticationRequired",r[r.RequestTimeout=408]="RequestTimeout",r[r.Conflict=409]="Conflict",r[r.Gone=410]="Gone",r[r.TooManyRequests=429]="TooManyRequests",r[r.InternalServerError=500]="InternalServerError",r[r.NotImplemented=501]="NotImplemented",r[r.BadGateway=502]="BadGateway",r[r.ServiceUnavailable=503]="ServiceUnavailable",r[r.GatewayTimeout=504]="GatewayTimeout"})(d||(d={}));var f;(function(r){r.Accept="accept",r.ContentType="content-type"})(f||(f={}));var g;(function(r){r.ApplicationJson="application/json"})(g||(g={}));function $(r){const s=pm.getProxyUrl(new URL(r));return s?s.href:""}const q=[d.MovedPermanently,d.ResourceMoved,d.SeeOther,d.TemporaryRedirect,d.PermanentRedirect],N=[d.BadGateway,d.ServiceUnavailable,d.GatewayTimeout],B=["OPTIONS","GET","DELETE","HEAD"],M=10,j=5;class A extends Error{constructor(s,e){super(s),this.name="HttpClientError",this.statusCode=e,Object.setPrototypeOf(this,A.prototype)}}class I{constructor(s){this.message=s}readBody(){return l(this,void 0,void 0,function*(){return new Promise(s=>l(this,void 0,void 0,function*(){let e=Buffer.alloc(0);this.message.on("data",t=>{e=Buffer.concat([e,t])}),this.message.on("end",()=>{s(e.toString())})}))})}readBodyBuffer(){return l(this,void 0,void 0,function*(){return new Promise(s=>l(this,void 0,void 0,function*(){const e=[];this.message.on("data",t=>{e.push(t)}),this.message.on("end",()=>{s(Buffer.concat(e))})}))})}}function W(r){return new URL(r).protocol==="https:"}class J{constructor(s,e,t){this._ignoreSslError=!1,this._allowRedirects=!0,this._allowRedirectDowngrade=!1,this._maxRedirects=50,this._allowRetries=!1,this._maxRetries=1,this._keepAlive=!1,this._disposed=!1,this.userAgent=this._getUserAgentWithOrchestrationId(s),this.handlers=e||[],this.requestOptions=t,t&&(t.ignoreSslError!=null&&(this._ignoreSslError=t.ignoreSslError),this._socketTimeout=t.socketTimeout,t.allowRedirects!=null&&(this._allowRedirects=t.allowRedirects),t.allowRedirectDowngrade!=null&&(this._allowRedirectDowngrade=t.allowRedirectDowngrade),t.maxRedirects!=null&&(this._maxRedirects=Math.max(t.maxRedirects,0)),t.keepAlive!=null&&(this._keepAlive=t.keepAlive),t.allowRetries!=null&&(this._allowRetries=t.allowRetries),t.maxRetries!=null&&(this._maxRetries=t.maxRetries))}options(s,e){return l(this,void 0,void 0,function*(){return this.request("OPTIONS",s,null,e||{})})}get(s,e){return l(this,void 0,void 0,function*(){return this.request("GET",s,null,e||{})})}del(s,e){return l(this,void 0,void 0,function*(){return this.request("DELETE",s,null,e||{})})}post(s,e,t){return l(this,void 0,void 0,function*(){return this.request("POST",s,e,t||{})})}patch(s,e,t){return l(this,void 0,void 0,function*(){return this.request("PATCH",s,e,t||{})})}put(s,e,t){return l(this,void 0,void 0,function*(){return this.request("PUT",s,e,t||{})})}head(s,e){return l(this,void 0,void 0,function*(){return this.request("HEAD",s,null,e||{})})}sendStream(s,e,t,n){return l(this,void 0,void 0,function*(){return this.request(s,e,t,n)})}getJson(s){return l(this,arguments,void 0,function*(e,t={}){t[f.Accept]=this._getExistingOrDefaultHeader(t,f.Accept,g.ApplicationJson);const n=yield this.get(e,t);return this._processResponse(n,this.requestOptions)})}postJson(s,e){return l(this,arguments,void 0,function*(t,n,i={}){const o=JSON.stringify(n,null,2);i[f.Accept]=this._getExistingOrDefaultHeader(i,f.Accept,g.ApplicationJson),i[f.ContentType]=this._getExistingOrDefaultContentTypeHeader(i,g.ApplicationJson);const u=yield this.post(t,o,i);return this._processResponse(u,this.requestOptions)})}putJson(s,e){return l(this,arguments,void 0,function*(t,n,i={}){const o=JSON.stringify(n,null,2);i[f.Accept]=this._getExistingOrDefaultHeader(i,f.Accept,g.ApplicationJson),i[f.ContentType]=this._getExistingOrDefaultContentTypeHeader(i,g.ApplicationJson);const u=yield this.put(t,o,i);return this._processResponse(u,this.requestOptions)})}patchJson(s,e){return l(this,arguments,void 0,function*(t,n,i={}){const o=JSON.stringify(n,null,2);i[f.Accept]=this._getExistingOrDefaultHeader(i,f.Accept,g.ApplicationJson),i[f.ContentType]=this._getExistingOrDefaultContentTypeHeader(i,g.ApplicationJson);const u=yield this.patch(t,o,i);return this._processResponse(u,this.requestOptions)})}request(s,e,t,n){return l(this,void 0,void 0,function*(){if(this._disposed)throw new Error("Client has already been disposed.");const i=new URL(e);let o=this._prepareRequest(s,i,n);const u=this._allowRetries&&B.includes(s)?this._maxRetries+1:1;let c=0,a;do{if(a=yield this.requestRaw(o,t),a&&a.message&&a.message.statusCode===d.Unauthorized){let p;for(const m of this.handlers)if(m.canHandleAuthentication(a)){p=m;break}return p?p.handleAuthentication(this,o,t):a}let h=this._maxRedirects;for(;a.message.statusCode&&q.includes(a.message.statusCode)&&this._allowRedirects&&h>0;){const p=a.message.headers.location;if(!p)break;const m=new URL(p);if(i.protocol==="https:"&&i.protocol!==m.protocol&&!this._allowRedirectDowngrade)throw new Error("Redirect from HTTPS to HTTP protocol. This downgrade is not allowed for security reasons. If you want to allow this behavior, set the allowRedirectDowngrade option to true.");if(yield a.readBody(),m.hostname!==i.hostname)for(const P in n)P.toLowerCase()==="authorization"&&delete n[P];o=this._prepareRequest(s,m,n),a=yield this.requestRaw(o,t),h--}if(!a.message.statusCode||!N.includes(a.message.statusCode))return a;c+=1,c<u&&(yield a.readBody(),yield this._performExponentialBackoff(c))}while(c<u);return a})}dispose(){this._agent&&this._agent.destroy(),this._disposed=!0}requestRaw(s,e){return l(this,void 0,void 0,function*(){return new Promise((t,n)=>{function i(o,u){o?n(o):u?t(u):n(new Error("Unknown error"))}this.requestRawWithCallback(s,e,i)})})}requestRawWithCallback(s,e,t){typeof e=="string"&&(s.options.headers||(s.options.headers={}),s.options.headers["Content-Length"]=Buffer.byteLength(e,"utf8"));let n=!1;function i(c,a){n||(n=!0,t(c,a))}const o=s.httpModule.request(s.options,c=>{const a=new I(c);i(void 0,a)});let u;o.on("socket",c=>{u=c}),o.setTimeout(this._socketTimeout||3*6e4,()=>{u&&u.end(),i(new Error(`Request timeout: ${s.options.path}`))}),o.on("error",function(c){i(c)}),e&&typeof e=="string"&&o.write(e,"utf8"),e&&typeof e!="string"?(e.on("close",function(){o.end()}),e.pipe(o)):o.end()}getAgent(s){const e=new URL(s);return this._getAgent(e)}getAgentDispatcher(s){const e=new URL(s),t=T(e);if(t&&t.hostname)return this._getProxyAgentDispatcher(e,t)}_prepareRequest(s,e,t){const n={};n.parsedUrl=e;const i=n.parsedUrl.protocol==="https:";n.httpModule=i?U:b;const o=i?443:80;if(n.options={},n.options.host=n.parsedUrl.hostname,n.options.port=n.parsedUrl.port?parseInt(n.parsedUrl.port):o,n.options.path=(n.parsedUrl.pathname||"")+(n.parsedUrl.search||""),n.options.method=s,n.options.headers=this._mergeHeaders(t),this.userAgent!=null&&(n.options.headers["user-agent"]=this.userAgent),n.options.agent=this._getAgent(n.parsedUrl),this.handlers)for(const u of this.handlers)u.prepareRequest(n.options);return n}_mergeHeaders(s){return this.requestOptions&&this.requestOptions.headers?Object.assign({},w(this.requestOptions.headers),w(s||{})):w(s||{})}_getExistingOrDefaultHeader(s,e,t){let n;if(this.requestOptions&&this.requestOptions.headers){const o=w(this.requestOptions.headers)[e];o&&(n=typeof o=="number"?o.toString():o)}const i=s[e];return i!==void 0?typeof i=="number"?i.toString():i:n!==void 0?n:t}_getExistingOrDefaultContentTypeHeader(s,e){let t;if(this.requestOptions&&this.requestOptions.headers){const i=w(this.requestOptions.headers)[f.ContentType];i&&(typeof i=="number"?t=String(i):Array.isArray(i)?t=i.join(", "):t=i)}const n=s[f.ContentType];return n!==void 0?typeof n=="number"?String(n):Array.isArray(n)?n.join(", "):n:t!==void 0?t:e}_getAgent(s){let e;const t=T(s),n=t&&t.hostname;if(this._keepAlive&&n&&(e=this._proxyAgent),n||(e=this._agent),e)return e;const i=s.protocol==="https:";let o=100;if(this.requestOptions&&(o=this.requestOptions.maxSockets||v.globalAgent.maxSockets),t&&t.hostname){const u={maxSockets:o,keepAlive:this._keepAlive,proxy:Object.assign(Object.assign({},(t.username||t.password)&&{proxyAuth:`${t.username}:${t.password}`}),{host:t.hostname,port:t.port})};let c;const a=t.protocol==="https:";i?c=a?R.httpsOverHttps:R.httpsOverHttp:c=a?R.httpOverHttps:R.httpOverHttp,e=c(u),this._proxyAgent=e}if(!e){const u={keepAlive:this._keepAlive,maxSockets:o};e=i?new x.Agent(u):new v.Agent(u),this._agent=e}return i&&this._ignoreSslError&&(e.options=Object.assign(e.options||{},{rejectUnauthorized:!1})),e}_getProxyAgentDispatcher(s,e){let t;if(this._keepAlive&&(t=this._proxyAgentDispatcher),t)return t;const n=s.protocol==="https:";return t=new D.ProxyAgent(Object.assign({uri:e.href,pipelining:this._keepAlive?1:0},(e.username||e.password)&&{token:`Basic ${Buffer.from(`${e.username}:${e.password}`).toString("base64")}`})),this._proxyAgentDispatcher=t,n&&this._ignoreSslError&&(t.options=Object.assign(t.options.requestTls||{},{rejectUnauthorized:!1})),t}_getUserAgentWithOrchestrationId(s){const e=s||"actions/http-client",t=process.env.ACTIONS_ORCHESTRATION_ID;if(t){const n=t.replace(/[^a-z0-9_.-]/gi,"_");return`${e} actions_orchestration_id/${n}`}return e}_performExponentialBackoff(s){return l(this,void 0,void 0,function*(){s=Math.min(M,s);const e=j*Math.pow(2,s);return new Promise(t=>setTimeout(()=>t(),e))})}_processResponse(s,e){return l(this,void 0,void 0,function*(){return new Promise((t,n)=>l(this,void 0,void 0,function*(){const i=s.message.statusCode||0,o={statusCode:i,result:null,headers:{}};i===d.NotFound&&t(o);function u(h,p){if(typeof p=="string"){const m=new Date(p);if(!isNaN(m.valueOf()))return m}return p}let c,a;try{a=yield s.readBody(),a&&a.length>0&&(e&&e.deserializeDates?c=JSON.parse(a,u):c=JSON.parse(a),o.result=c),o.headers=s.message.headers}catch{}if(i>299){let h;c&&c.message?h=c.message:a&&a.length>0?h=a:h=`Failed request: (${i})`;const p=new A(h,i);p.result=o.result,n(p)}else t(o)}))})}}const w=function(r){return Object.keys(r).reduce((s,e)=>(s[e.toLowerCase()]=r[e],s),{})}})

/******/ 	});
/************************************************************************/
/******/ 	// The module cache
/******/ 	var __webpack_module_cache__ = {};
/******/ 	
/******/ 	// The require function
/******/ 	function __nccwpck_require__(moduleId) {
/******/ 		// Check if module is in cache
/******/ 		var cachedModule = __webpack_module_cache__[moduleId];
/******/ 		if (cachedModule !== undefined) {
/******/ 			return cachedModule.exports;
/******/ 		}
/******/ 		// Create a new module (and put it into the cache)
/******/ 		var module = __webpack_module_cache__[moduleId] = {
/******/ 			// no module.id needed
/******/ 			// no module.loaded needed
/******/ 			exports: {}
/******/ 		};
/******/ 	
/******/ 		// Execute the module function
/******/ 		var threw = true;
/******/ 		try {
/******/ 			__webpack_modules__[moduleId](module, module.exports, __nccwpck_require__);
/******/ 			threw = false;
/******/ 		} finally {
/******/ 			if(threw) delete __webpack_module_cache__[moduleId];
/******/ 		}
/******/ 	
/******/ 		// Return the exports of the module
/******/ 		return module.exports;
/******/ 	}
/******/ 	
/************************************************************************/
/******/ 	/* webpack/runtime/asset-relocator-loader */
/******/ 	if (typeof __nccwpck_require__ !== 'undefined') __nccwpck_require__.ab = __dirname + "/";
/******/ 	
/******/ 	/* webpack/runtime/create fake namespace object */
/******/ 	!function() {
/******/ 		var getProto = Object.getPrototypeOf ? function(obj) { return Object.getPrototypeOf(obj); } : function(obj) { return obj.__proto__; };
/******/ 		var leafPrototypes;
/******/ 		// create a fake namespace object
/******/ 		// mode & 1: value is a module id, require it
/******/ 		// mode & 2: merge all properties of value into the ns
/******/ 		// mode & 4: return value when already ns object
/******/ 		// mode & 16: return value when it's Promise-like
/******/ 		// mode & 8|1: behave like require
/******/ 		__nccwpck_require__.t = function(value, mode) {
/******/ 			if(mode & 1) value = this(value);
/******/ 			if(mode & 8) return value;
/******/ 			if(typeof value === 'object' && value) {
/******/ 				if((mode & 4) && value.__esModule) return value;
/******/ 				if((mode & 16) && typeof value.then === 'function') return value;
/******/ 			}
/******/ 			var ns = Object.create(null);
/******/ 			__nccwpck_require__.r(ns);
/******/ 			var def = {};
/******/ 			leafPrototypes = leafPrototypes || [null, getProto({}), getProto([]), getProto(getProto)];
/******/ 			for(var current = mode & 2 && value; typeof current == 'object' && !~leafPrototypes.indexOf(current); current = getProto(current)) {
/******/ 				Object.getOwnPropertyNames(current).forEach(function(key) { def[key] = function() { return value[key]; }; });
/******/ 			}
/******/ 			def['default'] = function() { return value; };
/******/ 			__nccwpck_require__.d(ns, def);
/******/ 			return ns;
/******/ 		};
/******/ 	}();
/******/ 	
/******/ 	/* webpack/runtime/define property getters */
/******/ 	!function() {
/******/ 		// define getter functions for harmony exports
/******/ 		__nccwpck_require__.d = function(exports, definition) {
/******/ 			for(var key in definition) {
/******/ 				if(__nccwpck_require__.o(definition, key) && !__nccwpck_require__.o(exports, key)) {
/******/ 					Object.defineProperty(exports, key, { enumerable: true, get: definition[key] });
/******/ 				}
/******/ 			}
/******/ 		};
/******/ 	}();
/******/ 	
/******/ 	/* webpack/runtime/hasOwnProperty shorthand */
/******/ 	!function() {
/******/ 		__nccwpck_require__.o = function(obj, prop) { return Object.prototype.hasOwnProperty.call(obj, prop); }
/******/ 	}();
/******/ 	
/******/ 	/* webpack/runtime/make namespace object */
/******/ 	!function() {
/******/ 		// define __esModule on exports
/******/ 		__nccwpck_require__.r = function(exports) {
/******/ 			if(typeof Symbol !== 'undefined' && Symbol.toStringTag) {
/******/ 				Object.defineProperty(exports, Symbol.toStringTag, { value: 'Module' });
/******/ 			}
/******/ 			Object.defineProperty(exports, '__esModule', { value: true });
/******/ 		};
/******/ 	}();
/******/ 	
/************************************************************************/
var __webpack_exports__ = {};
!function() {
"use strict";

;// CONCATENATED MODULE: external "os"
var external_os_namespaceObject = require("os");
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/utils.js
function utils_toCommandValue(input) {
    if (input === null || input === undefined) {
        return '';
    }
    else if (typeof input === 'string' || input instanceof String) {
        return input;
    }
    return JSON.stringify(input);
}
function toCommandProperties(annotationProperties) {
    if (!Object.keys(annotationProperties).length) {
        return {};
    }
    return {
        title: annotationProperties.title,
        file: annotationProperties.file,
        line: annotationProperties.startLine,
        endLine: annotationProperties.endLine,
        col: annotationProperties.startColumn,
        endColumn: annotationProperties.endColumn
    };
}
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/command.js


function command_issueCommand(command, properties, message) {
    const cmd = new Command(command, properties, message);
    process.stdout.write(cmd.toString() + external_os_namespaceObject.EOL);
}
function command_issue(name, message = '') {
    command_issueCommand(name, {}, message);
}
const CMD_STRING = '::';
class Command {
    constructor(command, properties, message) {
        if (!command) {
            command = 'missing.command';
        }
        this.command = command;
        this.properties = properties;
        this.message = message;
    }
    toString() {
        let cmdStr = CMD_STRING + this.command;
        if (this.properties && Object.keys(this.properties).length > 0) {
            cmdStr += ' ';
            let first = true;
            for (const key in this.properties) {
                if (this.properties.hasOwnProperty(key)) {
                    const val = this.properties[key];
                    if (val) {
                        if (first) {
                            first = false;
                        }
                        else {
                            cmdStr += ',';
                        }
                        cmdStr += `${key}=${escapeProperty(val)}`;
                    }
                }
            }
        }
        cmdStr += `${CMD_STRING}${escapeData(this.message)}`;
        return cmdStr;
    }
}
function escapeData(s) {
    return utils_toCommandValue(s)
        .replace(/%/g, '%25')
        .replace(/\r/g, '%0D')
        .replace(/\n/g, '%0A');
}
function escapeProperty(s) {
    return utils_toCommandValue(s)
        .replace(/%/g, '%25')
        .replace(/\r/g, '%0D')
        .replace(/\n/g, '%0A')
        .replace(/:/g, '%3A')
        .replace(/,/g, '%2C');
}
;// CONCATENATED MODULE: external "crypto"
var external_crypto_namespaceObject = require("crypto");
;// CONCATENATED MODULE: external "fs"
var external_fs_namespaceObject = require("fs");
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/file-command.js




function file_command_issueFileCommand(command, message) {
    const filePath = process.env[`GITHUB_${command}`];
    if (!filePath) {
        throw new Error(`Unable to find environment variable for file command ${command}`);
    }
    if (!external_fs_namespaceObject.existsSync(filePath)) {
        throw new Error(`Missing file at path: ${filePath}`);
    }
    external_fs_namespaceObject.appendFileSync(filePath, `${utils_toCommandValue(message)}${external_os_namespaceObject.EOL}`, {
        encoding: 'utf8'
    });
}
function file_command_prepareKeyValueMessage(key, value) {
    const delimiter = `ghadelimiter_${external_crypto_namespaceObject.randomUUID()}`;
    const convertedValue = utils_toCommandValue(value);
    if (key.includes(delimiter)) {
        throw new Error(`Unexpected input: name should not contain the delimiter "${delimiter}"`);
    }
    if (convertedValue.includes(delimiter)) {
        throw new Error(`Unexpected input: value should not contain the delimiter "${delimiter}"`);
    }
    return `${key}<<${delimiter}${external_os_namespaceObject.EOL}${convertedValue}${external_os_namespaceObject.EOL}${delimiter}`;
}
;// CONCATENATED MODULE: external "path"
var external_path_namespaceObject = require("path");
// EXTERNAL MODULE: ./node_modules/@actions/http-client/lib/index.js + 2 modules
var lib = __nccwpck_require__(68);
;// CONCATENATED MODULE: ./node_modules/@actions/http-client/lib/auth.js
var __awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};
class BasicCredentialHandler {
    constructor(username, password) {
        this.username = username;
        this.password = password;
    }
    prepareRequest(options) {
        if (!options.headers) {
            throw Error('The request has no headers');
        }
        options.headers['Authorization'] = `Basic ${Buffer.from(`${this.username}:${this.password}`).toString('base64')}`;
    }
    canHandleAuthentication() {
        return false;
    }
    handleAuthentication() {
        return __awaiter(this, void 0, void 0, function* () {
            throw new Error('not implemented');
        });
    }
}
class auth_BearerCredentialHandler {
    constructor(token) {
        this.token = token;
    }
    prepareRequest(options) {
        if (!options.headers) {
            throw Error('The request has no headers');
        }
        options.headers['Authorization'] = `Bearer ${this.token}`;
    }
    canHandleAuthentication() {
        return false;
    }
    handleAuthentication() {
        return __awaiter(this, void 0, void 0, function* () {
            throw new Error('not implemented');
        });
    }
}
class PersonalAccessTokenCredentialHandler {
    constructor(token) {
        this.token = token;
    }
    prepareRequest(options) {
        if (!options.headers) {
            throw Error('The request has no headers');
        }
        options.headers['Authorization'] = `Basic ${Buffer.from(`PAT:${this.token}`).toString('base64')}`;
    }
    canHandleAuthentication() {
        return false;
    }
    handleAuthentication() {
        return __awaiter(this, void 0, void 0, function* () {
            throw new Error('not implemented');
        });
    }
}
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/oidc-utils.js
var oidc_utils_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};



class oidc_utils_OidcClient {
    static createHttpClient(allowRetry = true, maxRetry = 10) {
        const requestOptions = {
            allowRetries: allowRetry,
            maxRetries: maxRetry
        };
        return new HttpClient('actions/oidc-client', [new BearerCredentialHandler(oidc_utils_OidcClient.getRequestToken())], requestOptions);
    }
    static getRequestToken() {
        const token = process.env['ACTIONS_ID_TOKEN_REQUEST_TOKEN'];
        if (!token) {
            throw new Error('Unable to get ACTIONS_ID_TOKEN_REQUEST_TOKEN env variable');
        }
        return token;
    }
    static getIDTokenUrl() {
        const runtimeUrl = process.env['ACTIONS_ID_TOKEN_REQUEST_URL'];
        if (!runtimeUrl) {
            throw new Error('Unable to get ACTIONS_ID_TOKEN_REQUEST_URL env variable');
        }
        return runtimeUrl;
    }
    static getCall(id_token_url) {
        return oidc_utils_awaiter(this, void 0, void 0, function* () {
            var _a;
            const httpclient = oidc_utils_OidcClient.createHttpClient();
            const res = yield httpclient
                .getJson(id_token_url)
                .catch(error => {
                throw new Error(`Failed to get ID Token. \n 
        Error Code : ${error.statusCode}\n 
        Error Message: ${error.message}`);
            });
            const id_token = (_a = res.result) === null || _a === void 0 ? void 0 : _a.value;
            if (!id_token) {
                throw new Error('Response json body do not have ID Token field');
            }
            return id_token;
        });
    }
    static getIDToken(audience) {
        return oidc_utils_awaiter(this, void 0, void 0, function* () {
            try {
                let id_token_url = oidc_utils_OidcClient.getIDTokenUrl();
                if (audience) {
                    const encodedAudience = encodeURIComponent(audience);
                    id_token_url = `${id_token_url}&audience=${encodedAudience}`;
                }
                debug(`ID token url is ${id_token_url}`);
                const id_token = yield oidc_utils_OidcClient.getCall(id_token_url);
                setSecret(id_token);
                return id_token;
            }
            catch (error) {
                throw new Error(`Error message: ${error.message}`);
            }
        });
    }
}
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/summary.js
var summary_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};


const { access, appendFile, writeFile } = external_fs_namespaceObject.promises;
const SUMMARY_ENV_VAR = 'GITHUB_STEP_SUMMARY';
const SUMMARY_DOCS_URL = 'https://docs.github.com/actions/using-workflows/workflow-commands-for-github-actions#adding-a-job-summary';
class Summary {
    constructor() {
        this._buffer = '';
    }
    filePath() {
        return summary_awaiter(this, void 0, void 0, function* () {
            if (this._filePath) {
                return this._filePath;
            }
            const pathFromEnv = process.env[SUMMARY_ENV_VAR];
            if (!pathFromEnv) {
                throw new Error(`Unable to find environment variable for $${SUMMARY_ENV_VAR}. Check if your runtime environment supports job summaries.`);
            }
            try {
                yield access(pathFromEnv, external_fs_namespaceObject.constants.R_OK | external_fs_namespaceObject.constants.W_OK);
            }
            catch (_a) {
                throw new Error(`Unable to access summary file: '${pathFromEnv}'. Check if the file has correct read/write permissions.`);
            }
            this._filePath = pathFromEnv;
            return this._filePath;
        });
    }
    wrap(tag, content, attrs = {}) {
        const htmlAttrs = Object.entries(attrs)
            .map(([key, value]) => ` ${key}="${value}"`)
            .join('');
        if (!content) {
            return `<${tag}${htmlAttrs}>`;
        }
        return `<${tag}${htmlAttrs}>${content}</${tag}>`;
    }
    write(options) {
        return summary_awaiter(this, void 0, void 0, function* () {
            const overwrite = !!(options === null || options === void 0 ? void 0 : options.overwrite);
            const filePath = yield this.filePath();
            const writeFunc = overwrite ? writeFile : appendFile;
            yield writeFunc(filePath, this._buffer, { encoding: 'utf8' });
            return this.emptyBuffer();
        });
    }
    clear() {
        return summary_awaiter(this, void 0, void 0, function* () {
            return this.emptyBuffer().write({ overwrite: true });
        });
    }
    stringify() {
        return this._buffer;
    }
    isEmptyBuffer() {
        return this._buffer.length === 0;
    }
    emptyBuffer() {
        this._buffer = '';
        return this;
    }
    addRaw(text, addEOL = false) {
        this._buffer += text;
        return addEOL ? this.addEOL() : this;
    }
    addEOL() {
        return this.addRaw(external_os_namespaceObject.EOL);
    }
    addCodeBlock(code, lang) {
        const attrs = Object.assign({}, (lang && { lang }));
        const element = this.wrap('pre', this.wrap('code', code), attrs);
        return this.addRaw(element).addEOL();
    }
    addList(items, ordered = false) {
        const tag = ordered ? 'ol' : 'ul';
        const listItems = items.map(item => this.wrap('li', item)).join('');
        const element = this.wrap(tag, listItems);
        return this.addRaw(element).addEOL();
    }
    addTable(rows) {
        const tableBody = rows
            .map(row => {
            const cells = row
                .map(cell => {
                if (typeof cell === 'string') {
                    return this.wrap('td', cell);
                }
                const { header, data, colspan, rowspan } = cell;
                const tag = header ? 'th' : 'td';
                const attrs = Object.assign(Object.assign({}, (colspan && { colspan })), (rowspan && { rowspan }));
                return this.wrap(tag, data, attrs);
            })
                .join('');
            return this.wrap('tr', cells);
        })
            .join('');
        const element = this.wrap('table', tableBody);
        return this.addRaw(element).addEOL();
    }
    addDetails(label, content) {
        const element = this.wrap('details', this.wrap('summary', label) + content);
        return this.addRaw(element).addEOL();
    }
    addImage(src, alt, options) {
        const { width, height } = options || {};
        const attrs = Object.assign(Object.assign({}, (width && { width })), (height && { height }));
        const element = this.wrap('img', null, Object.assign({ src, alt }, attrs));
        return this.addRaw(element).addEOL();
    }
    addHeading(text, level) {
        const tag = `h${level}`;
        const allowedTag = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'].includes(tag)
            ? tag
            : 'h1';
        const element = this.wrap(allowedTag, text);
        return this.addRaw(element).addEOL();
    }
    addSeparator() {
        const element = this.wrap('hr', null);
        return this.addRaw(element).addEOL();
    }
    addBreak() {
        const element = this.wrap('br', null);
        return this.addRaw(element).addEOL();
    }
    addQuote(text, cite) {
        const attrs = Object.assign({}, (cite && { cite }));
        const element = this.wrap('blockquote', text, attrs);
        return this.addRaw(element).addEOL();
    }
    addLink(text, href) {
        const element = this.wrap('a', text, { href });
        return this.addRaw(element).addEOL();
    }
}
const _summary = new Summary();
const markdownSummary = (/* unused pure expression or super */ null && (_summary));
const summary = _summary;
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/path-utils.js

function toPosixPath(pth) {
    return pth.replace(/[\\]/g, '/');
}
function toWin32Path(pth) {
    return pth.replace(/[/]/g, '\\');
}
function toPlatformPath(pth) {
    return pth.replace(/[/\\]/g, path.sep);
}
;// CONCATENATED MODULE: external "string_decoder"
var external_string_decoder_namespaceObject = require("string_decoder");
// EXTERNAL MODULE: external "events"
var external_events_ = __nccwpck_require__(434);
;// CONCATENATED MODULE: external "child_process"
var external_child_process_namespaceObject = require("child_process");
// EXTERNAL MODULE: external "assert"
var external_assert_ = __nccwpck_require__(613);
;// CONCATENATED MODULE: ./node_modules/@actions/io/lib/io-util.js
var io_util_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};


const { chmod, copyFile, lstat, mkdir: io_util_mkdir, open: io_util_open, readdir: io_util_readdir, rename: io_util_rename, rm: io_util_rm, rmdir, stat: io_util_stat, symlink, unlink } = external_fs_namespaceObject.promises;
const IS_WINDOWS = process.platform === 'win32';
function readlink(fsPath) {
    return io_util_awaiter(this, void 0, void 0, function* () {
        const result = yield fs.promises.readlink(fsPath);
        if (IS_WINDOWS && !result.endsWith('\\')) {
            return `${result}\\`;
        }
        return result;
    });
}
const UV_FS_O_EXLOCK = 0x10000000;
const READONLY = external_fs_namespaceObject.constants.O_RDONLY;
function exists(fsPath) {
    return io_util_awaiter(this, void 0, void 0, function* () {
        try {
            yield io_util_stat(fsPath);
        }
        catch (err) {
            if (err.code === 'ENOENT') {
                return false;
            }
            throw err;
        }
        return true;
    });
}
function isDirectory(fsPath_1) {
    return io_util_awaiter(this, arguments, void 0, function* (fsPath, useStat = false) {
        const stats = useStat ? yield io_util_stat(fsPath) : yield lstat(fsPath);
        return stats.isDirectory();
    });
}
function isRooted(p) {
    p = normalizeSeparators(p);
    if (!p) {
        throw new Error('isRooted() parameter "p" cannot be empty');
    }
    if (IS_WINDOWS) {
        return (p.startsWith('\\') || /^[A-Z]:/i.test(p) // e.g. \ or \hello or \\hello
        ); // e.g. C: or C:\hello
    }
    return p.startsWith('/');
}
function tryGetExecutablePath(filePath, extensions) {
    return io_util_awaiter(this, void 0, void 0, function* () {
        let stats = undefined;
        try {
            stats = yield io_util_stat(filePath);
        }
        catch (err) {
            if (err.code !== 'ENOENT') {
                console.log(`Unexpected error attempting to determine if executable file exists '${filePath}': ${err}`);
            }
        }
        if (stats && stats.isFile()) {
            if (IS_WINDOWS) {
                const upperExt = external_path_namespaceObject.extname(filePath).toUpperCase();
                if (extensions.some(validExt => validExt.toUpperCase() === upperExt)) {
                    return filePath;
                }
            }
            else {
                if (isUnixExecutable(stats)) {
                    return filePath;
                }
            }
        }
        const originalFilePath = filePath;
        for (const extension of extensions) {
            filePath = originalFilePath + extension;
            stats = undefined;
            try {
                stats = yield io_util_stat(filePath);
            }
            catch (err) {
                if (err.code !== 'ENOENT') {
                    console.log(`Unexpected error attempting to determine if executable file exists '${filePath}': ${err}`);
                }
            }
            if (stats && stats.isFile()) {
                if (IS_WINDOWS) {
                    try {
                        const directory = external_path_namespaceObject.dirname(filePath);
                        const upperName = external_path_namespaceObject.basename(filePath).toUpperCase();
                        for (const actualName of yield io_util_readdir(directory)) {
                            if (upperName === actualName.toUpperCase()) {
                                filePath = external_path_namespaceObject.join(directory, actualName);
                                break;
                            }
                        }
                    }
                    catch (err) {
                        console.log(`Unexpected error attempting to determine the actual case of the file '${filePath}': ${err}`);
                    }
                    return filePath;
                }
                else {
                    if (isUnixExecutable(stats)) {
                        return filePath;
                    }
                }
            }
        }
        return '';
    });
}
function normalizeSeparators(p) {
    p = p || '';
    if (IS_WINDOWS) {
        p = p.replace(/\//g, '\\');
        return p.replace(/\\\\+/g, '\\');
    }
    return p.replace(/\/\/+/g, '/');
}
function isUnixExecutable(stats) {
    return ((stats.mode & 1) > 0 ||
        ((stats.mode & 8) > 0 &&
            process.getgid !== undefined &&
            stats.gid === process.getgid()) ||
        ((stats.mode & 64) > 0 &&
            process.getuid !== undefined &&
            stats.uid === process.getuid()));
}
function getCmdPath() {
    var _a;
    return (_a = process.env['COMSPEC']) !== null && _a !== void 0 ? _a : `cmd.exe`;
}
;// CONCATENATED MODULE: ./node_modules/@actions/io/lib/io.js
var io_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};



function cp(source_1, dest_1) {
    return io_awaiter(this, arguments, void 0, function* (source, dest, options = {}) {
        const { force, recursive, copySourceDirectory } = readCopyOptions(options);
        const destStat = (yield ioUtil.exists(dest)) ? yield ioUtil.stat(dest) : null;
        if (destStat && destStat.isFile() && !force) {
            return;
        }
        const newDest = destStat && destStat.isDirectory() && copySourceDirectory
            ? path.join(dest, path.basename(source))
            : dest;
        if (!(yield ioUtil.exists(source))) {
            throw new Error(`no such file or directory: ${source}`);
        }
        const sourceStat = yield ioUtil.stat(source);
        if (sourceStat.isDirectory()) {
            if (!recursive) {
                throw new Error(`Failed to copy. ${source} is a directory, but tried to copy without recursive flag.`);
            }
            else {
                yield cpDirRecursive(source, newDest, 0, force);
            }
        }
        else {
            if (path.relative(source, newDest) === '') {
                throw new Error(`'${newDest}' and '${source}' are the same file`);
            }
            yield io_copyFile(source, newDest, force);
        }
    });
}
function mv(source_1, dest_1) {
    return io_awaiter(this, arguments, void 0, function* (source, dest, options = {}) {
        if (yield ioUtil.exists(dest)) {
            let destExists = true;
            if (yield ioUtil.isDirectory(dest)) {
                dest = path.join(dest, path.basename(source));
                destExists = yield ioUtil.exists(dest);
            }
            if (destExists) {
                if (options.force == null || options.force) {
                    yield rmRF(dest);
                }
                else {
                    throw new Error('Destination already exists');
                }
            }
        }
        yield mkdirP(path.dirname(dest));
        yield ioUtil.rename(source, dest);
    });
}
function rmRF(inputPath) {
    return io_awaiter(this, void 0, void 0, function* () {
        if (ioUtil.IS_WINDOWS) {
            if (/[*"<>|]/.test(inputPath)) {
                throw new Error('File path must not contain `*`, `"`, `<`, `>` or `|` on Windows');
            }
        }
        try {
            yield ioUtil.rm(inputPath, {
                force: true,
                maxRetries: 3,
                recursive: true,
                retryDelay: 300
            });
        }
        catch (err) {
            throw new Error(`File was unable to be removed ${err}`);
        }
    });
}
function mkdirP(fsPath) {
    return io_awaiter(this, void 0, void 0, function* () {
        ok(fsPath, 'a path argument must be provided');
        yield ioUtil.mkdir(fsPath, { recursive: true });
    });
}
function which(tool, check) {
    return io_awaiter(this, void 0, void 0, function* () {
        if (!tool) {
            throw new Error("parameter 'tool' is required");
        }
        if (check) {
            const result = yield which(tool, false);
            if (!result) {
                if (IS_WINDOWS) {
                    throw new Error(`Unable to locate executable file: ${tool}. Please verify either the file path exists or the file can be found within a directory specified by the PATH environment variable. Also verify the file has a valid extension for an executable file.`);
                }
                else {
                    throw new Error(`Unable to locate executable file: ${tool}. Please verify either the file path exists or the file can be found within a directory specified by the PATH environment variable. Also check the file mode to verify the file is executable.`);
                }
            }
            return result;
        }
        const matches = yield findInPath(tool);
        if (matches && matches.length > 0) {
            return matches[0];
        }
        return '';
    });
}
function findInPath(tool) {
    return io_awaiter(this, void 0, void 0, function* () {
        if (!tool) {
            throw new Error("parameter 'tool' is required");
        }
        const extensions = [];
        if (IS_WINDOWS && process.env['PATHEXT']) {
            for (const extension of process.env['PATHEXT'].split(external_path_namespaceObject.delimiter)) {
                if (extension) {
                    extensions.push(extension);
                }
            }
        }
        if (isRooted(tool)) {
            const filePath = yield tryGetExecutablePath(tool, extensions);
            if (filePath) {
                return [filePath];
            }
            return [];
        }
        if (tool.includes(external_path_namespaceObject.sep)) {
            return [];
        }
        const directories = [];
        if (process.env.PATH) {
            for (const p of process.env.PATH.split(external_path_namespaceObject.delimiter)) {
                if (p) {
                    directories.push(p);
                }
            }
        }
        const matches = [];
        for (const directory of directories) {
            const filePath = yield tryGetExecutablePath(external_path_namespaceObject.join(directory, tool), extensions);
            if (filePath) {
                matches.push(filePath);
            }
        }
        return matches;
    });
}
function readCopyOptions(options) {
    const force = options.force == null ? true : options.force;
    const recursive = Boolean(options.recursive);
    const copySourceDirectory = options.copySourceDirectory == null
        ? true
        : Boolean(options.copySourceDirectory);
    return { force, recursive, copySourceDirectory };
}
function cpDirRecursive(sourceDir, destDir, currentDepth, force) {
    return io_awaiter(this, void 0, void 0, function* () {
        if (currentDepth >= 255)
            return;
        currentDepth++;
        yield mkdirP(destDir);
        const files = yield ioUtil.readdir(sourceDir);
        for (const fileName of files) {
            const srcFile = `${sourceDir}/${fileName}`;
            const destFile = `${destDir}/${fileName}`;
            const srcFileStat = yield ioUtil.lstat(srcFile);
            if (srcFileStat.isDirectory()) {
                yield cpDirRecursive(srcFile, destFile, currentDepth, force);
            }
            else {
                yield io_copyFile(srcFile, destFile, force);
            }
        }
        yield ioUtil.chmod(destDir, (yield ioUtil.stat(sourceDir)).mode);
    });
}
function io_copyFile(srcFile, destFile, force) {
    return io_awaiter(this, void 0, void 0, function* () {
        if ((yield ioUtil.lstat(srcFile)).isSymbolicLink()) {
            try {
                yield ioUtil.lstat(destFile);
                yield ioUtil.unlink(destFile);
            }
            catch (e) {
                if (e.code === 'EPERM') {
                    yield ioUtil.chmod(destFile, '0666');
                    yield ioUtil.unlink(destFile);
                }
                // other errors = it doesn't exist, no work to do
            }
            const symlinkFull = yield ioUtil.readlink(srcFile);
            yield ioUtil.symlink(symlinkFull, destFile, ioUtil.IS_WINDOWS ? 'junction' : null);
        }
        else if (!(yield ioUtil.exists(destFile)) || force) {
            yield ioUtil.copyFile(srcFile, destFile);
        }
    });
}
;// CONCATENATED MODULE: external "timers"
var external_timers_namespaceObject = require("timers");
;// CONCATENATED MODULE: ./node_modules/@actions/exec/lib/toolrunner.js
var toolrunner_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};







const toolrunner_IS_WINDOWS = process.platform === 'win32';
class ToolRunner extends external_events_.EventEmitter {
    constructor(toolPath, args, options) {
        super();
        if (!toolPath) {
            throw new Error("Parameter 'toolPath' cannot be null or empty.");
        }
        this.toolPath = toolPath;
        this.args = args || [];
        this.options = options || {};
    }
    _debug(message) {
        if (this.options.listeners && this.options.listeners.debug) {
            this.options.listeners.debug(message);
        }
    }
    _getCommandString(options, noPrefix) {
        const toolPath = this._getSpawnFileName();
        const args = this._getSpawnArgs(options);
        let cmd = noPrefix ? '' : '[command]'; // omit prefix when piped to a second tool
        if (toolrunner_IS_WINDOWS) {
            if (this._isCmdFile()) {
                cmd += toolPath;
                for (const a of args) {
                    cmd += ` ${a}`;
                }
            }
            // Windows + verbatim
            else if (options.windowsVerbatimArguments) {
                cmd += `"${toolPath}"`;
                for (const a of args) {
                    cmd += ` ${a}`;
                }
            }
            // Windows (regular)
            else {
                cmd += this._windowsQuoteCmdArg(toolPath);
                for (const a of args) {
                    cmd += ` ${this._windowsQuoteCmdArg(a)}`;
                }
            }
        }
        else {
            cmd += toolPath;
            for (const a of args) {
                cmd += ` ${a}`;
            }
        }
        return cmd;
    }
    _processLineBuffer(data, strBuffer, onLine) {
        try {
            let s = strBuffer + data.toString();
            let n = s.indexOf(external_os_namespaceObject.EOL);
            while (n > -1) {
                const line = s.substring(0, n);
                onLine(line);
                s = s.substring(n + external_os_namespaceObject.EOL.length);
                n = s.indexOf(external_os_namespaceObject.EOL);
            }
            return s;
        }
        catch (err) {
            this._debug(`error processing line. Failed with error ${err}`);
            return '';
        }
    }
    _getSpawnFileName() {
        if (toolrunner_IS_WINDOWS) {
            if (this._isCmdFile()) {
                return process.env['COMSPEC'] || 'cmd.exe';
            }
        }
        return this.toolPath;
    }
    _getSpawnArgs(options) {
        if (toolrunner_IS_WINDOWS) {
            if (this._isCmdFile()) {
                let argline = `/D /S /C "${this._windowsQuoteCmdArg(this.toolPath)}`;
                for (const a of this.args) {
                    argline += ' ';
                    argline += options.windowsVerbatimArguments
                        ? a
                        : this._windowsQuoteCmdArg(a);
                }
                argline += '"';
                return [argline];
            }
        }
        return this.args;
    }
    _endsWith(str, end) {
        return str.endsWith(end);
    }
    _isCmdFile() {
        const upperToolPath = this.toolPath.toUpperCase();
        return (this._endsWith(upperToolPath, '.CMD') ||
            this._endsWith(upperToolPath, '.BAT'));
    }
    _windowsQuoteCmdArg(arg) {
        if (!this._isCmdFile()) {
            return this._uvQuoteCmdArg(arg);
        }
        if (!arg) {
            return '""';
        }
        const cmdSpecialChars = [
            ' ',
            '\t',
            '&',
            '(',
            ')',
            '[',
            ']',
            '{',
            '}',
            '^',
            '=',
            ';',
            '!',
            "'",
            '+',
            ',',
            '`',
            '~',
            '|',
            '<',
            '>',
            '"'
        ];
        let needsQuotes = false;
        for (const char of arg) {
            if (cmdSpecialChars.some(x => x === char)) {
                needsQuotes = true;
                break;
            }
        }
        if (!needsQuotes) {
            return arg;
        }
        let reverse = '"';
        let quoteHit = true;
        for (let i = arg.length; i > 0; i--) {
            reverse += arg[i - 1];
            if (quoteHit && arg[i - 1] === '\\') {
                reverse += '\\'; // double the slash
            }
            else if (arg[i - 1] === '"') {
                quoteHit = true;
                reverse += '"'; // double the quote
            }
            else {
                quoteHit = false;
            }
        }
        reverse += '"';
        return reverse.split('').reverse().join('');
    }
    _uvQuoteCmdArg(arg) {
        // pasting copyright notice from Node within this function:
        //      Copyright Joyent, Inc. and other Node contributors. All rights reserved.
        //      rights to use, copy, modify, merge, publish, distribute, sublicense, and/or
        //      The above copyright notice and this permission notice shall be included in
        //      AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
        if (!arg) {
            return '""';
        }
        if (!arg.includes(' ') && !arg.includes('\t') && !arg.includes('"')) {
            return arg;
        }
        if (!arg.includes('"') && !arg.includes('\\')) {
            return `"${arg}"`;
        }
        let reverse = '"';
        let quoteHit = true;
        for (let i = arg.length; i > 0; i--) {
            reverse += arg[i - 1];
            if (quoteHit && arg[i - 1] === '\\') {
                reverse += '\\';
            }
            else if (arg[i - 1] === '"') {
                quoteHit = true;
                reverse += '\\';
            }
            else {
                quoteHit = false;
            }
        }
        reverse += '"';
        return reverse.split('').reverse().join('');
    }
    _cloneExecOptions(options) {
        options = options || {};
        const result = {
            cwd: options.cwd || process.cwd(),
            env: options.env || process.env,
            silent: options.silent || false,
            windowsVerbatimArguments: options.windowsVerbatimArguments || false,
            failOnStdErr: options.failOnStdErr || false,
            ignoreReturnCode: options.ignoreReturnCode || false,
            delay: options.delay || 10000
        };
        result.outStream = options.outStream || process.stdout;
        result.errStream = options.errStream || process.stderr;
        return result;
    }
    _getSpawnOptions(options, toolPath) {
        options = options || {};
        const result = {};
        result.cwd = options.cwd;
        result.env = options.env;
        result['windowsVerbatimArguments'] =
            options.windowsVerbatimArguments || this._isCmdFile();
        if (options.windowsVerbatimArguments) {
            result.argv0 = `"${toolPath}"`;
        }
        return result;
    }
    exec() {
        return toolrunner_awaiter(this, void 0, void 0, function* () {
            if (!isRooted(this.toolPath) &&
                (this.toolPath.includes('/') ||
                    (toolrunner_IS_WINDOWS && this.toolPath.includes('\\')))) {
                this.toolPath = external_path_namespaceObject.resolve(process.cwd(), this.options.cwd || process.cwd(), this.toolPath);
            }
            this.toolPath = yield which(this.toolPath, true);
            return new Promise((resolve, reject) => toolrunner_awaiter(this, void 0, void 0, function* () {
                this._debug(`exec tool: ${this.toolPath}`);
                this._debug('arguments:');
                for (const arg of this.args) {
                    this._debug(`   ${arg}`);
                }
                const optionsNonNull = this._cloneExecOptions(this.options);
                if (!optionsNonNull.silent && optionsNonNull.outStream) {
                    optionsNonNull.outStream.write(this._getCommandString(optionsNonNull) + external_os_namespaceObject.EOL);
                }
                const state = new ExecState(optionsNonNull, this.toolPath);
                state.on('debug', (message) => {
                    this._debug(message);
                });
                if (this.options.cwd && !(yield exists(this.options.cwd))) {
                    return reject(new Error(`The cwd: ${this.options.cwd} does not exist!`));
                }
                const fileName = this._getSpawnFileName();
                const cp = external_child_process_namespaceObject.spawn(fileName, this._getSpawnArgs(optionsNonNull), this._getSpawnOptions(this.options, fileName));
                let stdbuffer = '';
                if (cp.stdout) {
                    cp.stdout.on('data', (data) => {
                        if (this.options.listeners && this.options.listeners.stdout) {
                            this.options.listeners.stdout(data);
                        }
                        if (!optionsNonNull.silent && optionsNonNull.outStream) {
                            optionsNonNull.outStream.write(data);
                        }
                        stdbuffer = this._processLineBuffer(data, stdbuffer, (line) => {
                            if (this.options.listeners && this.options.listeners.stdline) {
                                this.options.listeners.stdline(line);
                            }
                        });
                    });
                }
                let errbuffer = '';
                if (cp.stderr) {
                    cp.stderr.on('data', (data) => {
                        state.processStderr = true;
                        if (this.options.listeners && this.options.listeners.stderr) {
                            this.options.listeners.stderr(data);
                        }
                        if (!optionsNonNull.silent &&
                            optionsNonNull.errStream &&
                            optionsNonNull.outStream) {
                            const s = optionsNonNull.failOnStdErr
                                ? optionsNonNull.errStream
                                : optionsNonNull.outStream;
                            s.write(data);
                        }
                        errbuffer = this._processLineBuffer(data, errbuffer, (line) => {
                            if (this.options.listeners && this.options.listeners.errline) {
                                this.options.listeners.errline(line);
                            }
                        });
                    });
                }
                cp.on('error', (err) => {
                    state.processError = err.message;
                    state.processExited = true;
                    state.processClosed = true;
                    state.CheckComplete();
                });
                cp.on('exit', (code) => {
                    state.processExitCode = code;
                    state.processExited = true;
                    this._debug(`Exit code ${code} received from tool '${this.toolPath}'`);
                    state.CheckComplete();
                });
                cp.on('close', (code) => {
                    state.processExitCode = code;
                    state.processExited = true;
                    state.processClosed = true;
                    this._debug(`STDIO streams have closed for tool '${this.toolPath}'`);
                    state.CheckComplete();
                });
                state.on('done', (error, exitCode) => {
                    if (stdbuffer.length > 0) {
                        this.emit('stdline', stdbuffer);
                    }
                    if (errbuffer.length > 0) {
                        this.emit('errline', errbuffer);
                    }
                    cp.removeAllListeners();
                    if (error) {
                        reject(error);
                    }
                    else {
                        resolve(exitCode);
                    }
                });
                if (this.options.input) {
                    if (!cp.stdin) {
                        throw new Error('child process missing stdin');
                    }
                    cp.stdin.end(this.options.input);
                }
            }));
        });
    }
}
function argStringToArray(argString) {
    const args = [];
    let inQuotes = false;
    let escaped = false;
    let arg = '';
    function append(c) {
        if (escaped && c !== '"') {
            arg += '\\';
        }
        arg += c;
        escaped = false;
    }
    for (let i = 0; i < argString.length; i++) {
        const c = argString.charAt(i);
        if (c === '"') {
            if (!escaped) {
                inQuotes = !inQuotes;
            }
            else {
                append(c);
            }
            continue;
        }
        if (c === '\\' && escaped) {
            append(c);
            continue;
        }
        if (c === '\\' && inQuotes) {
            escaped = true;
            continue;
        }
        if (c === ' ' && !inQuotes) {
            if (arg.length > 0) {
                args.push(arg);
                arg = '';
            }
            continue;
        }
        append(c);
    }
    if (arg.length > 0) {
        args.push(arg.trim());
    }
    return args;
}
class ExecState extends external_events_.EventEmitter {
    constructor(options, toolPath) {
        super();
        this.processClosed = false; // tracks whether the process has exited and stdio is closed
        this.processError = '';
        this.processExitCode = 0;
        this.processExited = false; // tracks whether the process has exited
        this.processStderr = false; // tracks whether stderr was written to
        this.delay = 10000; // 10 seconds
        this.done = false;
        this.timeout = null;
        if (!toolPath) {
            throw new Error('toolPath must not be empty');
        }
        this.options = options;
        this.toolPath = toolPath;
        if (options.delay) {
            this.delay = options.delay;
        }
    }
    CheckComplete() {
        if (this.done) {
            return;
        }
        if (this.processClosed) {
            this._setResult();
        }
        else if (this.processExited) {
            this.timeout = (0,external_timers_namespaceObject.setTimeout)(ExecState.HandleTimeout, this.delay, this);
        }
    }
    _debug(message) {
        this.emit('debug', message);
    }
    _setResult() {
        let error;
        if (this.processExited) {
            if (this.processError) {
                error = new Error(`There was an error when attempting to execute the process '${this.toolPath}'. This may indicate the process failed to start. Error: ${this.processError}`);
            }
            else if (this.processExitCode !== 0 && !this.options.ignoreReturnCode) {
                error = new Error(`The process '${this.toolPath}' failed with exit code ${this.processExitCode}`);
            }
            else if (this.processStderr && this.options.failOnStdErr) {
                error = new Error(`The process '${this.toolPath}' failed because one or more lines were written to the STDERR stream`);
            }
        }
        if (this.timeout) {
            clearTimeout(this.timeout);
            this.timeout = null;
        }
        this.done = true;
        this.emit('done', error, this.processExitCode);
    }
    static HandleTimeout(state) {
        if (state.done) {
            return;
        }
        if (!state.processClosed && state.processExited) {
            const message = `The STDIO streams did not close within ${state.delay / 1000} seconds of the exit event from process '${state.toolPath}'. This may indicate a child process inherited the STDIO streams and has not yet exited.`;
            state._debug(message);
        }
        state._setResult();
    }
}
;// CONCATENATED MODULE: ./node_modules/@actions/exec/lib/exec.js
var exec_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};


function exec_exec(commandLine, args, options) {
    return exec_awaiter(this, void 0, void 0, function* () {
        const commandArgs = tr.argStringToArray(commandLine);
        if (commandArgs.length === 0) {
            throw new Error(`Parameter 'commandLine' cannot be null or empty.`);
        }
        const toolPath = commandArgs[0];
        args = commandArgs.slice(1).concat(args || []);
        const runner = new tr.ToolRunner(toolPath, args, options);
        return runner.exec();
    });
}
function getExecOutput(commandLine, args, options) {
    return exec_awaiter(this, void 0, void 0, function* () {
        var _a, _b;
        let stdout = '';
        let stderr = '';
        const stdoutDecoder = new StringDecoder('utf8');
        const stderrDecoder = new StringDecoder('utf8');
        const originalStdoutListener = (_a = options === null || options === void 0 ? void 0 : options.listeners) === null || _a === void 0 ? void 0 : _a.stdout;
        const originalStdErrListener = (_b = options === null || options === void 0 ? void 0 : options.listeners) === null || _b === void 0 ? void 0 : _b.stderr;
        const stdErrListener = (data) => {
            stderr += stderrDecoder.write(data);
            if (originalStdErrListener) {
                originalStdErrListener(data);
            }
        };
        const stdOutListener = (data) => {
            stdout += stdoutDecoder.write(data);
            if (originalStdoutListener) {
                originalStdoutListener(data);
            }
        };
        const listeners = Object.assign(Object.assign({}, options === null || options === void 0 ? void 0 : options.listeners), { stdout: stdOutListener, stderr: stdErrListener });
        const exitCode = yield exec_exec(commandLine, args, Object.assign(Object.assign({}, options), { listeners }));
        stdout += stdoutDecoder.end();
        stderr += stderrDecoder.end();
        return {
            exitCode,
            stdout,
            stderr
        };
    });
}
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/platform.js
var platform_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};


const getWindowsInfo = function () { return ( platform_awaiter(void 0, void 0, void 0, function* () {
    const { stdout: version } = yield exec.getExecOutput('powershell -command "(Get-CimInstance -ClassName Win32_OperatingSystem).Version"', undefined, {
        silent: true
    });
    const { stdout: name } = yield exec.getExecOutput('powershell -command "(Get-CimInstance -ClassName Win32_OperatingSystem).Caption"', undefined, {
        silent: true
    });
    return {
        name: name.trim(),
        version: version.trim()
    };
}) ) };
const getMacOsInfo = function () { return ( platform_awaiter(void 0, void 0, void 0, function* () {
    var _a, _b, _c, _d;
    const { stdout } = yield exec.getExecOutput('sw_vers', undefined, {
        silent: true
    });
    const version = (_b = (_a = stdout.match(/ProductVersion:\s*(.+)/)) === null || _a === void 0 ? void 0 : _a[1]) !== null && _b !== void 0 ? _b : '';
    const name = (_d = (_c = stdout.match(/ProductName:\s*(.+)/)) === null || _c === void 0 ? void 0 : _c[1]) !== null && _d !== void 0 ? _d : '';
    return {
        name,
        version
    };
}) ) };
const getLinuxInfo = function () { return ( platform_awaiter(void 0, void 0, void 0, function* () {
    const { stdout } = yield exec.getExecOutput('lsb_release', ['-i', '-r', '-s'], {
        silent: true
    });
    const [name, version] = stdout.trim().split('\n');
    return {
        name,
        version
    };
}) ) };
const platform = external_os_namespaceObject.platform();
const arch = external_os_namespaceObject.arch();
const isWindows = platform === 'win32';
const isMacOS = platform === 'darwin';
const isLinux = platform === 'linux';
function getDetails() {
    return platform_awaiter(this, void 0, void 0, function* () {
        return Object.assign(Object.assign({}, (yield (isWindows
            ? getWindowsInfo()
            : isMacOS
                ? getMacOsInfo()
                : getLinuxInfo()))), { platform,
            arch,
            isWindows,
            isMacOS,
            isLinux });
    });
}
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/core.js
var core_awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
    function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
    return new (P || (P = Promise))(function (resolve, reject) {
        function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
        function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
        function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
        step((generator = generator.apply(thisArg, _arguments || [])).next());
    });
};






var ExitCode;
(function (ExitCode) {
    ExitCode[ExitCode["Success"] = 0] = "Success";
    ExitCode[ExitCode["Failure"] = 1] = "Failure";
})(ExitCode || (ExitCode = {}));
function exportVariable(name, val) {
    const convertedVal = toCommandValue(val);
    process.env[name] = convertedVal;
    const filePath = process.env['GITHUB_ENV'] || '';
    if (filePath) {
        return issueFileCommand('ENV', prepareKeyValueMessage(name, val));
    }
    issueCommand('set-env', { name }, convertedVal);
}
function core_setSecret(secret) {
    command_issueCommand('add-mask', {}, secret);
}
function addPath(inputPath) {
    const filePath = process.env['GITHUB_PATH'] || '';
    if (filePath) {
        issueFileCommand('PATH', inputPath);
    }
    else {
        issueCommand('add-path', {}, inputPath);
    }
    process.env['PATH'] = `${inputPath}${path.delimiter}${process.env['PATH']}`;
}
function getInput(name, options) {
    const val = process.env[`INPUT_${name.replace(/ /g, '_').toUpperCase()}`] || '';
    if (options && options.required && !val) {
        throw new Error(`Input required and not supplied: ${name}`);
    }
    if (options && options.trimWhitespace === false) {
        return val;
    }
    return val.trim();
}
function getMultilineInput(name, options) {
    const inputs = getInput(name, options)
        .split('\n')
        .filter(x => x !== '');
    if (options && options.trimWhitespace === false) {
        return inputs;
    }
    return inputs.map(input => input.trim());
}
function getBooleanInput(name, options) {
    const trueValue = ['true', 'True', 'TRUE'];
    const falseValue = ['false', 'False', 'FALSE'];
    const val = getInput(name, options);
    if (trueValue.includes(val))
        return true;
    if (falseValue.includes(val))
        return false;
    throw new TypeError(`Input does not meet YAML 1.2 "Core Schema" specification: ${name}\n` +
        `Support boolean input list: \`true | True | TRUE | false | False | FALSE\``);
}
function setOutput(name, value) {
    const filePath = process.env['GITHUB_OUTPUT'] || '';
    if (filePath) {
        return file_command_issueFileCommand('OUTPUT', file_command_prepareKeyValueMessage(name, value));
    }
    process.stdout.write(external_os_namespaceObject.EOL);
    command_issueCommand('set-output', { name }, utils_toCommandValue(value));
}
function setCommandEcho(enabled) {
    issue('echo', enabled ? 'on' : 'off');
}
function setFailed(message) {
    process.exitCode = ExitCode.Failure;
    error(message);
}
function isDebug() {
    return process.env['RUNNER_DEBUG'] === '1';
}
function core_debug(message) {
    command_issueCommand('debug', {}, message);
}
function error(message, properties = {}) {
    command_issueCommand('error', toCommandProperties(properties), message instanceof Error ? message.toString() : message);
}
function warning(message, properties = {}) {
    command_issueCommand('warning', toCommandProperties(properties), message instanceof Error ? message.toString() : message);
}
function notice(message, properties = {}) {
    command_issueCommand('notice', toCommandProperties(properties), message instanceof Error ? message.toString() : message);
}
function info(message) {
    process.stdout.write(message + external_os_namespaceObject.EOL);
}
function startGroup(name) {
    command_issue('group', name);
}
function endGroup() {
    command_issue('endgroup');
}
function group(name, fn) {
    return core_awaiter(this, void 0, void 0, function* () {
        startGroup(name);
        let result;
        try {
            result = yield fn();
        }
        finally {
            endGroup();
        }
        return result;
    });
}
function saveState(name, value) {
    const filePath = process.env['GITHUB_STATE'] || '';
    if (filePath) {
        return file_command_issueFileCommand('STATE', file_command_prepareKeyValueMessage(name, value));
    }
    command_issueCommand('save-state', { name }, utils_toCommandValue(value));
}
function getState(name) {
    return process.env[`STATE_${name}`] || '';
}
function getIDToken(aud) {
    return core_awaiter(this, void 0, void 0, function* () {
        return yield OidcClient.getIDToken(aud);
    });
}




;// CONCATENATED MODULE: ./src/text.ts
const count = function (number, noun, plural = `${noun}s`) { return ( `${number} ${number === 1 ? noun : plural}` ) };
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;
const text_visible = function (text) { return ( text
    .replace(/\r\n/g, '\n')
    .replace(INVISIBLE, (character) => character === '\n' || character === '\t' ? character : codePointLabel(character)) ) };
const visibleLine = function (text, maxLength = 300) {
    const lines = text
        // This bounds the work on huge input and leaves enough to show.
        .slice(0, 20 * maxLength)
        .split(/\r?\n/)
        .map((line) => line.trim())
        .filter((line) => line !== '');
    const line = text_visible(lines.join(' / ').replaceAll('\t', ' '));
    const characters = [...line];
    return characters.length <= maxLength ? line : `${characters.slice(0, maxLength).join('')}...`;
};
const text_inert = function (text) { return ( text_visible(text)
    .split('\n')
    .map((line) => line.replace(/^(\s*):(?=:)/u, (_, blanks) => `${blanks}${codePointLabel(':')}`))
    .join('\n')
    .replace(/##(\w*)\[/g, (_, name) => `##${name}${codePointLabel('[')}`) ) };
const codePointLabel = function (character) { return ( `{U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}}` ) };
const withoutEnds = function (text, noise) { return ( withoutTail(withoutHead(text, noise), noise) ) };
const withoutHead = function (text, noise) {
    let start = 0;
    while (start < text.length && noise.test(text.charAt(start)))
        start++;
    return text.slice(start);
};
const withoutTail = function (text, noise) {
    let end = text.length;
    while (end > 0 && noise.test(text.charAt(end - 1)))
        end--;
    return text.slice(0, end);
};

;// CONCATENATED MODULE: ./src/ci/log.ts

const EVERY_MS = 10_000;
const throttleLines = function (write, now = Date.now) {
    let last = -Infinity;
    return (line) => {
        if (now() - last < EVERY_MS)
            return;
        last = now();
        write(line);
    };
};
const unstyled = function (text) { return ( text ) };
const PLAIN = { title: unstyled, line: unstyled, warning: unstyled, error: unstyled };
const plainLog = function ({ print, printError = print, style = PLAIN, redact, debugging, }) {
    const sanitize = (line) => inert(redact(line));
    const info = (line) => print(style.line(sanitize(line)));
    return {
        group: (title, work) => {
            print(style.title(sanitize(`== ${title}`)));
            return work();
        },
        info,
        progress: throttleLines(info),
        debugging,
        debug: (line) => {
            if (debugging)
                info(`debug: ${line}`);
        },
        notice: (message) => info(`note: ${message}`),
        warning: (message) => printError(style.warning(sanitize(`warning: ${message}`))),
        error: (sentence) => printError(style.error(sanitize(`error: ${sentence}`))),
    };
};
const ansiStyle = function (on, off) { return ( (text) => `\x1b[${on}m${text}\x1b[${off}m` ) };
const [bold, red, green, yellow] = [ansiStyle(1, 22), ansiStyle(31, 39), ansiStyle(32, 39), ansiStyle(33, 39)];
const MARKS = { '+': green, '-': red, '~': yellow };
const COLOURS = {
    title: bold,
    line: (text) => (MARKS[/^ +([-+~])/.exec(text)?.[1] ?? ''] ?? String)(text),
    warning: yellow,
    error: (text) => bold(red(text)),
};
const supportsColour = function (stream, env) {
    if (env['NO_COLOR'])
        return false;
    if (env['FORCE_COLOR'])
        return env['FORCE_COLOR'] !== '0';
    return stream.isTTY === true && env['TERM'] !== 'dumb';
};
const ERASE = '\x1b[0K';
const gitlabLog = function (plain, now = Date.now) {
    let sections = 0;
    const mark = (what, name, title) => plain.print(`${ERASE}section_${what}:${Math.floor(now() / 1000)}:${name}\r${ERASE}${title}`);
    return {
        ...plainLog(plain),
        group: async (title, work) => {
            sections += 1;
            const name = `etcd_deploy_${sections}`;
            mark('start', name, inert(plain.redact(title)));
            try {
                return await work();
            }
            finally {
                mark('end', name, '');
            }
        },
    };
};
const ERASE_LINE = '\r\x1b[2K';
const DEFAULT_COLUMNS = 80;
const terminalLog = function ({ write, width, ...plain }) {
    let shown = false;
    const erasingProgress = (print) => (text) => {
        if (shown)
            write(ERASE_LINE);
        shown = false;
        print(text);
    };
    const { print, printError = print } = plain;
    return {
        ...plainLog({ ...plain, print: erasingProgress(print), printError: erasingProgress(printError) }),
        progress: (line) => {
            const [first = ''] = inert(plain.redact(line)).split('\n');
            write(`${ERASE_LINE}${[...first].slice(0, (width() || DEFAULT_COLUMNS) - 1).join('')}`);
            shown = true;
        },
    };
};

;// CONCATENATED MODULE: ./src/ci/github.ts



const ANNOTATION_LIMIT = 3500;
const githubCi = function (redact) {
    const sanitize = (text) => text_inert(redact(text));
    const annotation = (say) => (text) => {
        const whole = sanitize(text);
        if (whole.length > ANNOTATION_LIMIT)
            info(whole);
        say(shorten(whole));
    };
    return {
        group: (title, work) => group(sanitize(title), work),
        info: (text) => info(sanitize(text)),
        progress: throttleLines((text) => info(sanitize(text))),
        debugging: isDebug(),
        debug: (text) => core_debug(sanitize(text)),
        notice: annotation(notice),
        warning: annotation(warning),
        mask: (secret) => core_setSecret(secret),
        output: (name, value) => setOutput(name, text_visible(value)),
        state: (name, value) => {
            try {
                saveState(name, value);
            }
            catch {
                // The post step then knows less, which is no reason to fail.
            }
        },
        summary: async (markdown) => {
            if (process.env['GITHUB_STEP_SUMMARY'])
                await summary.addRaw(text_visible(markdown), true).write();
        },
        testReport: () => Promise.resolve(),
        fail: annotation(setFailed),
    };
};
const savedState = function (name) { return ( getState(name) ) };
const shorten = function (text) { return ( text.length <= ANNOTATION_LIMIT ? text : `${text.slice(0, ANNOTATION_LIMIT)} ... (the rest is in the log)` ) };

;// CONCATENATED MODULE: ./src/ci/port.ts
const STATE = {
    at: 'at',
    partial: 'partial',
    finished: 'finished',
};
const detectSystem = function (env) {
    if (env['GITHUB_ACTIONS'] === 'true')
        return 'github';
    if (env['GITLAB_CI'] === 'true')
        return 'gitlab';
    if (env['CI'] === 'woodpecker' || env['DRONE'] === 'true')
        return 'woodpecker';
    return 'command-line';
};

;// CONCATENATED MODULE: ./src/failure.ts
class failure_Failure extends Error {
    facts;
    constructor(facts) {
        super(failureText(facts), facts.cause === undefined ? undefined : { cause: facts.cause });
        this.name = 'Failure';
        this.facts = facts;
    }
    withFacts(more) {
        return new failure_Failure({ ...this.facts, ...more });
    }
    withState(state) {
        return new failure_Failure({ ...this.facts, state: this.facts.state ? `${this.facts.state}, ${state}` : state });
    }
}
const failure_errorSentence = function (error) { return ( error instanceof Error ? error.message : `unexpected failure: ${String(error)}` ) };
const withoutStop = function (sentence) { return ( sentence.replace(/\.$/, '') ) };
const failure_errorClause = function (error) {
    if (!(error instanceof failure_Failure))
        return withoutStop(failure_errorSentence(error));
    const { what, why } = error.facts;
    return `${what}${why ? `: ${why}` : ''}`;
};
const failureFacts = function (error) {
    if (!(error instanceof failure_Failure))
        return { what: withoutStop(failure_errorSentence(error)) };
    const { what, where, why, state, next, each, member } = error.facts;
    return { what, where, why, state, next, each, member };
};
const failureHead = function ({ what, where, why, state }) { return ( `${where ? `${where}: ` : ''}${what}${why ? `: ${why}` : ''}${state ? `; ${state}` : ''}` ) };
const failureItems = function ({ each = [] }) { return ( each.map((text) => text.replaceAll('\n', '\n  ')) ) };
const failureLines = function (failure) {
    const items = failureItems(failure);
    const { next } = failure;
    return [
        `${failureHead(failure)}${next ? `; ${next}` : ''}${items.length === 0 ? '.' : ':'}`,
        ...items.map((text) => `- ${text}`),
    ];
};
const failureText = function (failure) { return ( failureLines(failure).join('\n') ) };

;// CONCATENATED MODULE: external "node:os"
var external_node_os_namespaceObject = require("node:os");
;// CONCATENATED MODULE: external "node:path"
var external_node_path_namespaceObject = require("node:path");
;// CONCATENATED MODULE: external "node:fs"
var external_node_fs_namespaceObject = require("node:fs");
;// CONCATENATED MODULE: ./src/ci/files.ts




const SHELL = {
    quote: (value) => (/^[\w.:/@%+,-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`),
    maxBytes: Infinity,
    maxLines: Infinity,
};
const GITLAB = { quote: (value) => value, maxBytes: 5 * 1024, maxLines: 20 };
const PREFIX = 'ETCD_DEPLOY_OUTPUT_';
const dotenv = function (outputs, { quote, maxBytes, maxLines }) {
    const lines = new Map([...outputs].map(([name, value]) => [name, dotenvLine(name, quote(oneLine(value)))]));
    const blank = [...outputs].filter(([name, value]) => value === '' || (name === 'snapshots' && value === '[]'));
    for (const [name] of blank.reverse().slice(0, Math.max(0, lines.size - maxLines)))
        lines.delete(name);
    const leftOut = [];
    const byLength = [...lines.keys()].sort((a, b) => byteLength(lines.get(b)) - byteLength(lines.get(a)));
    let total = [...lines.values()].reduce((sum, line) => sum + byteLength(line), 0);
    for (const name of byLength) {
        if (total <= maxBytes)
            break;
        total -= byteLength(lines.get(name)) - byteLength(dotenvLine(name, ''));
        lines.set(name, dotenvLine(name, ''));
        leftOut.push(name);
    }
    const isEmpty = (name) => lines.get(name) === dotenvLine(name, '');
    const dropOrder = [
        ...[...lines.keys()].filter(isEmpty).reverse(),
        ...byLength.filter((name) => !isEmpty(name)),
    ];
    for (const name of dropOrder.slice(0, Math.max(0, lines.size - maxLines))) {
        if (!isEmpty(name))
            leftOut.push(name);
        lines.delete(name);
    }
    return { text: [...lines.values()].join(''), leftOut };
};
const dotenvLine = function (name, value) { return ( `${PREFIX}${name.toUpperCase().replaceAll('-', '_')}=${value}\n` ) };
const byteLength = function (line = '') { return ( Buffer.byteLength(line) ) };
const oneLine = function (value) { return ( value.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim() ) };
const FILES = {
    outputs: 'etcd-deploy.env',
    summary: 'etcd-deploy-summary.md',
    testReport: 'etcd-deploy-junit.xml',
};
const fileCi = function (log, { folder, form, setFailed }) {
    if (folder !== undefined)
        removeEarlierResults(folder);
    const outputs = new Map();
    const logged = new Set();
    const logOnce = (what, print) => {
        if (!logged.has(what))
            print();
        logged.add(what);
    };
    const write = (name, text) => {
        if (folder === undefined)
            return;
        mkdirSync(folder, { recursive: true });
        writeFileSync(join(folder, name), visible(text));
    };
    return {
        ...log,
        mask: () => { },
        state: () => { },
        output: (name, value) => {
            outputs.set(name, value);
            const { text, leftOut } = dotenv(outputs, form);
            for (const left of leftOut) {
                logOnce(left, () => log.notice(`${FILES.outputs} omits ${left}, because the file would be too large; the other result files have it`));
            }
            try {
                write(FILES.outputs, text);
            }
            catch (error) {
                logOnce('', () => log.warning(`the outputs could not be written: ${errorSentence(error)}`));
            }
        },
        summary: async (markdown) => write(FILES.summary, markdown),
        testReport: async (junit) => write(FILES.testReport, junit),
        fail: (sentence) => {
            log.error(sentence);
            setFailed();
        },
    };
};
const reportName = function (startedAt) { return ( `etcd-deploy-report-${startedAt.replace(/[^0-9]/g, '')}.json` ) };
const holdsResults = function (folder) { return ( Object.values(FILES).some((name) => (0,external_node_fs_namespaceObject.existsSync)((0,external_node_path_namespaceObject.join)(folder, name))) ) };
const isResult = function (name) { return ( Object.values(FILES).includes(name) || /^etcd-deploy-report-\d+\.json$/.test(name) ) };
const removeEarlierResults = function (folder) {
    try {
        for (const name of readdirSync(folder).filter(isResult))
            rmSync(join(folder, name), { force: true });
    }
    catch {
        // Either the folder does not exist, or writing to it will fail too and report the error.
    }
};

;// CONCATENATED MODULE: ./src/place.ts



const detectPlace = function (system, env, resultsDir = '', startedIn = process.cwd()) {
    const agentSocket = env['SSH_AUTH_SOCK'];
    if (system === 'github') {
        const tempDir = env['RUNNER_TEMP'] || (0,external_node_path_namespaceObject.join)((0,external_node_os_namespaceObject.tmpdir)(), 'etcd-deploy');
        const cacheDir = (0,external_node_path_namespaceObject.join)(env['RUNNER_TOOL_CACHE'] || tempDir, 'etcd-deploy');
        const actor = env['GITHUB_ACTOR'] ?? '';
        return { runUrl: githubRunUrl(env), actor, agentSocket, cacheDir, tempDir, resultsDir: tempDir };
    }
    const cacheDir = (0,external_node_path_namespaceObject.join)(env['XDG_CACHE_HOME'] || (0,external_node_path_namespaceObject.join)(env['HOME'] || (0,external_node_os_namespaceObject.homedir)(), '.cache'), 'etcd-deploy');
    return {
        runUrl: firstVariableSet(env, ['CI_JOB_URL', 'CI_PIPELINE_URL', 'DRONE_BUILD_LINK', 'BUILD_URL']),
        actor: firstVariableSet(env, [
            'GITLAB_USER_LOGIN',
            'CI_PIPELINE_AUTHOR',
            'DRONE_COMMIT_AUTHOR',
            'BUILD_USER_ID',
            'USER',
        ]),
        agentSocket,
        cacheDir,
        tempDir: (0,external_node_path_namespaceObject.join)(cacheDir, 'temp'),
        resultsDir: resultsDir ||
            env['ETCD_DEPLOY_RESULTS_DIR'] ||
            (isInCi(system, env) || holdsResults(startedIn) ? startedIn : undefined),
    };
};
const isInCi = function (system, env) { return ( system !== 'command-line' || Boolean(env['CI'] || env['JENKINS_URL'] || env['BUILD_URL']) ) };
const firstVariableSet = function (env, names) { return ( names.map((name) => env[name] ?? '').find((value) => value !== '') ?? '' ) };
const githubRunUrl = function (env) {
    const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = env;
    const id = env['FORGEJO_ACTIONS'] === 'true' ? env['GITHUB_RUN_NUMBER'] : env['GITHUB_RUN_ID'];
    return server && repository && id ? `${server}/${repository}/actions/runs/${id}` : '';
};

;// CONCATENATED MODULE: external "node:fs/promises"
var promises_namespaceObject = require("node:fs/promises");
;// CONCATENATED MODULE: external "node:crypto"
var external_node_crypto_namespaceObject = require("node:crypto");
;// CONCATENATED MODULE: external "node:stream/promises"
var external_node_stream_promises_namespaceObject = require("node:stream/promises");
;// CONCATENATED MODULE: ./src/etcd/release-digests.json
var release_digests_namespaceObject = /*#__PURE__*/JSON.parse('{"sc":{"3.7.3":{"amd64":"5dfa9cc3b3ce3b4b491fbcc2057d3daa166bcc6676f743fcd20f8e5760cb9775","arm64":"ce4c08f5f43d99f0d1993552ce2906829c0366077a97e5e52529337f151a29fb"},"3.7.2":{"amd64":"3a3679bc51a4ee9d30bccea1da7cd4fe62c6fc1d2ca1255068d2c53bf3026135"},"3.7.1":{"amd64":"e8cd3fa8064c98137c5dbd78b76f969417ace84efb83c481041d7a52ffdd8fb9"},"3.6.17":{"amd64":"5c6365e03d0c81f605458f3f9a115f6daaebca08d1fb42d3ab0f1a38fd30909c"},"3.6.16":{"amd64":"c8c0d96d8292ef085deabbf735e9561d3d396768e4d606df005aa25964f21911"},"3.6.15":{"amd64":"b51d86e6bff2168de5ba8cd631c0fe6c785c7a1b32b083079f5677d6b7e2772c","arm64":"567d9b8fa9e75b349600d2b64ef9bf6bc6d512cea75a2ce1c39b1b3046131244"},"3.6.14":{"amd64":"ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5","arm64":"fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e","ppc64le":"1155c5eaff94906f138104f1df71d8c6c99e15ae24f50e5b7120bab25e5e2a1e"},"3.6.13":{"amd64":"b4928654aed84d90952620c7144555e4186d795e1e7414e65fe0cf6265fd0465","arm64":"5ab53ff70301fa9d782fa4b59fdfc1fae49ffdf427a0afb3cd313a93449800fc","ppc64le":"9ce0405b83fa4c2fb92727ab6b46f011078057b28b3381c8ec6f42697eed33bd"},"3.6.12":{"amd64":"d2564bb50b58e52fbaf3bde4a9561a1d04e20cdc761f795580e4d615d5d41355","arm64":"147afc710e164fa342ad8561bcca8903f3913bd9fb9ae0c83c857b1d868189cc","ppc64le":"2888e1a443dfe2294b463fb1e735c0e57de9dc6cd02397ce1596ddf3ba78242d"},"3.6.11":{"amd64":"8756f7a4eaf921668a83de0bf13c0f65cae9186a165696e3ae8396afe6f557ed","arm64":"5302f1a6157c34eb0568c75fba9d06da98353576df04399f08645bef634acd2d","ppc64le":"4031a332e71c263ed054a9149761d77dfd57f1bcc301b2aa0e2b1b6079af7095"},"3.6.10":{"amd64":"ed579fafab5701e3aaa95509969e7bc74776a4ae5269d32e3928408b406456ec","arm64":"e40dc34b7a512b99c651f7700c1014e9b76e02415e2e24365b248966b173524c","ppc64le":"2892716d2826deed1ea392c91651ebabe1da35c5e71964d842fdcd424adb71c1"},"3.6.9":{"amd64":"633136f13fcadac52e5c0ddcb97912643af6fcb9cb362e75774d0f96f7666396","arm64":"b51e433724325b66770019c4819d091b8965d2e81c07571a46e0619da1c8ece6","ppc64le":"bd21e07aa8f19308c96986bf9457f779ba8103a3204066bb89c8c3fb7a1e47dc"},"3.6.8":{"amd64":"cf9cfe91a4856cb90eed9c99e6aee4b708db2c7888b88a6f116281f04b0ea693","arm64":"438f56a700d17ce761510a3e63e6fa5c1d587b2dd4d7a22c179c09a649366760","ppc64le":"3b9bb486b0eb8d79b30410749ec26e174db075956c9ecb533b313b9263e7ba78"},"3.6.7":{"amd64":"cf8af880c5a01ee5363cefa14a3e0cb7e5308dcf4ed17a6973099c9a7aee5a9a","arm64":"ef5fc443cf7cc5b82738f3c28363704896551900af90a6d622cae740b5644270","ppc64le":"de3b1ed50fc8868cdd56b12b0cd81d6740bf53edbca570400a78e530e4829b7b"},"3.6.6":{"amd64":"887afaa4a99f22d802ccdfbe65730a5e79aa5c9ce2c8799c67e9d804c50ecedb","arm64":"8a15f5427c111ff4692753682374970fb68878401d946c2c28bdad6857db652f","ppc64le":"e4f528b63a731e9b96f5d10f55ce096223fb4e1bc1778aa2535a3d47e9a129e5"},"3.6.5":{"amd64":"66bad39ed920f6fc15fd74adcb8bfd38ba9a6412f8c7852d09eb11670e88cac3","arm64":"7010161787077b07de29b15b76825ceacbbcedcb77fe2e6832f509be102cab6b","ppc64le":"3cf99879c7c5b8678a0ec2edf9102b268ea934584db2850f049d89ed8e36b61c"},"3.6.4":{"amd64":"4d5f3101daa534e45ccaf3eec8d21c19b7222db377bcfd5e5a9144155238c105","arm64":"323421fa279f4f3d7da4c7f2dfa17d9e49529cb2b4cdf40899a7416bccdde42d","ppc64le":"2910fc73e42e1eeb9cc7da8080b821c7649558465e0e6122e49afce832e4b9da"},"3.6.3":{"amd64":"3f3b4aa9785d86322c50b296eebdc7a0a57b27065190154b5858bf6a7512ac10","arm64":"4b39989093699da7502d1cdd649c412055a2bddd26b3d80ed87d0db31957075c","ppc64le":"de8ee412ee2669483fd9c730e915c5bd4fe113ba33be4a70305d13ff35e1f919"},"3.6.2":{"amd64":"4b5d55d61e2218fab7c1cc1c00b341c469159ecde8cedd575fa858683f67e9f4","arm64":"79d0a2488967aa07ecfde79158b1dab458158522f834810c2827eecac4695a31","ppc64le":"bf79b9d4c7e9f86e611e73de9fe54a195bc0ad54aeb17200b1c8bda3c4119705"},"3.6.1":{"amd64":"1324664bfe56d178d1362a57462ca5a7b26a6d2cbe9e1c94b6820e32cb82d673","arm64":"5f8ed6e314df44128c218decbf0d146cf882583d05c6f6d9023ce905d232aaec","ppc64le":"bb87fcd0ea4b9fabf502703512c416ca1d9f4082679cb7f6dbc34bed3dfc13f6"},"3.6.0":{"amd64":"42305b0dcbba7b6fdff0382d0c7b99c42026c88c44847a619ab58cde216725d9","arm64":"81477b120ef66ff338fe7de63d894e5feec17e6e1f1d98507676832e089d9b58","ppc64le":"1180d06e3a3787ab65078d9a488f778a4712c59cc82d614abde80c5d06efe38f"},"3.5.35":{"amd64":"ca9f94cdc80be66923ef571d82b128819d0f5f3aa9f01522bafd991618ee29d1"},"3.5.33":{"amd64":"5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95","arm64":"0764c5c0acef155f4bfa0487791cc5776adef66315bf16ec0653883bfd463a90","ppc64le":"5cb42e4533380e26c89497d898e016e8604a5f1a48bc2fb1d947194abf63842b"},"3.5.32":{"amd64":"83532f9290ee89106c4c9d0467220f65623c1faadaab800d727f7beccce4d7dd","arm64":"89f3ec49bc026c77ab5862c34f0623f09b48ec75e659082c92829669c6e36b3c","ppc64le":"fdf4f4878c23f16982cf38e5d9994f30808807613105c5fed1b1a70da089b076"},"3.5.31":{"amd64":"e76b75c73b10196dfeb1c52fcdf9f4014e51f3082f65f28fb2e69a7bec1f916b","arm64":"1fc441acb75486c076db0900470b18da61ee529a5d54df7c619dfc12dd13b984","ppc64le":"adf8f35410b6e95ad988cb31c61dcac37363dc2fe1beaa7bb7f9cba3a4dec67f"},"3.5.30":{"amd64":"a495115162845640be08c6cda069ff961260dbced53207c5a83b1b006ff2ea8e","arm64":"4d19473d2567a58e1dbf556e0813b91d506666e58d23bfd5370660c67639eb5e","ppc64le":"5f5412fb68aa87df05c5c6e75ffca458ee43e00f23ae43122e81201eaf0187fc"},"3.5.29":{"amd64":"7692f812db0bfeee3a731c45046864cf729e552bad82ce7cb5b507053d033267","arm64":"10817d916de91fdab373947977682e083f0a1ac7f37650c1b690c2a746e4c269","ppc64le":"3c198d0a0a5e76c0828568c34c1b8811c29830ca62c64043e18474b2625ecadb"},"3.5.28":{"amd64":"e11b6fab2ffbf0a1d6ee8f6227594045a19e0974ec779c42b8b5bb1942b2abe0","arm64":"779a741604d2ff45240b277812f6c300bca71754adfd8de1436a3f2df3a18e67","ppc64le":"f928b7f0e615d8125640c0840121ad0001d0736531fd0b95ad24514a8ce0ba3b"},"3.5.27":{"amd64":"0aad9a9e4e0817a021e933f9806a2b2960a62f949ad5a3d6436d8886945cb1bc","arm64":"1277309f540c5a0329c428f95455c9f76d24f768c8d28fd2753e891c379053fa","ppc64le":"b41d488dcd579e780f49f5bd747e9386e17e1376ffb77bfff061f7944818a678"},"3.5.26":{"amd64":"0a682a91201dc8351d507210bc30b021a11e254eab806f03224b51e8fad29abb","arm64":"93ac1667df0e178ea6d152476ce4088df4075604fe4bc7f85f4719e863cd030b","ppc64le":"9678ddaced9fcd4878b76b0b76c9c2a3638a70bdc362c9f4cb25ecc48de2c6d3"},"3.5.25":{"amd64":"168af82b59772e1811a9af7b358d42f5c6df44e0d9767afb006ecf12c4bbd607","arm64":"419dce0b679df31cc45201ef2449b7a6a48e9d241af01741957c9ac86a35badc","ppc64le":"0dee64e99a43a06dd9541a40a18b52c7309eb1682a2a32740d4bdf358296c007"},"3.5.24":{"amd64":"042497e2ddcee06f22e5d486d81f58affa26b53ee423e2a6aaca3d3ea98c8191","arm64":"efc01f6b3fbef0f000cb53bcad4845c116d7fdd8769ca39d9c40d2fe4d2e509f","ppc64le":"4b252266a59a00c0f608f481c836fb469d2cd0f60ecbc119c4f1fe0611910ab1"},"3.5.23":{"amd64":"8b50d62d38cb2de005b42227dd14b33f6e01758970f248f9257789ecfaf634c9","arm64":"d95118595a9556a29775f99c1ef2ee16f6be113df76b7178643a2bfd6a6f37c3","ppc64le":"9b9caa29715f387633c6f3639efd3b85284665f7e8632551c904c9859edbb7a8"},"3.5.22":{"amd64":"20174ab70a6f3df94da13ecac4610f42c47d25af82426f21c112c2c841ec499a","arm64":"22aca5a253c4a9f2850300b0a1dd209587586ff0e985f5cb1c34e9e5edc07848","ppc64le":"4dbe98bf5fd82a0f9295bd7ab47429381ab0a80f1e83861c50b01452fa515353"},"3.5.21":{"amd64":"adddda4b06718e68671ffabff2f8cee48488ba61ad82900e639d108f2148501c","arm64":"95bf6918623a097c0385b96f139d90248614485e781ec9bee4768dbb6c79c53f","ppc64le":"6fb6ecb3d1b331eb177dc610a8efad3aceb1f836d6aeb439ba0bfac5d5c2a38c"},"3.5.20":{"amd64":"9ac85616fb8c0e45f485074dde0258ca2b7b42f1dd5320821af5a8b66daf7072","arm64":"f034232e6fb64b0d89c45fd78b8b4c3e9fb8d69605dddddcdebf5d7cd96a1531","ppc64le":"563bdac64fc92442cf366c02294dff1cbbd3885a86dbcf7f2e87d9388c3b3223"},"3.5.19":{"amd64":"16ae742def5f330800590e8d505d72830a3b0b7012e559e6bd76f0bc9864bf42","arm64":"a786fd2c92c3c0404586ffedf1b318e4944a17aefed1fa6566f5712ddb8359ad","ppc64le":"cc8651929f4d5794892eeeabf612a243ea6233125bc5f8b0f711118736e2710f"},"3.5.18":{"amd64":"6ddde039a7a506badf34e7edfb38e1ea90e36f05c8cfceba602045df623d86fa","arm64":"c2bcaf465537d6d47c8bb82a69e31f786f32257050e3bca445bc4e63479ec714","ppc64le":"ad90260978a9a94572c8aedfa3c4ab225a451e84ab01a1df35e4124863672999"},"3.5.17":{"amd64":"eff6ac621d41711085d0f38fab17d8fa3705f6326c3ff11301a1f5a71fc94edd","arm64":"7d717a62520bf39fa1115dfbb1df79479ff74b5eda0914f4132bfa60a48b9549","ppc64le":"5c737b586a1ebcc12bf0d68a2b56583764f4aba82ab4934629626da93d4a9ecc"},"3.5.16":{"amd64":"b414b27a5ad05f7cb01395c447c85d3227e3fb1c176e51757a283b817f645ccc","arm64":"8e68c55e6d72b791a9e98591c755af36f6f55aa9eca63767822cd8a3817fdb23","ppc64le":"33322806f4a2aa3d4947a4d42ec6a120296535e7f00e2f9d74e515e9386333e0"},"3.5.15":{"amd64":"3f6b48d8c2844699f2b19c1880508ecf63e1489769ed37ebb97495d5cd848a89","arm64":"5aa28b435edb1f22bf6455f754e16a13e3e4eb1ad8fc7c22ad47aa8e722febf2","ppc64le":"6512f7308a0d0af7c9bb46bca1c4f4e816304304d838d1045ae21d9772c5490e"},"3.5.14":{"amd64":"b0b34298f53f6830f08e7ddc57fc74dc45563216a66e94d9e6b0b9e0b0281b34","arm64":"90510c79c4aae3c3313691f5770fc53b3ac883338fc0254bf8d22460acd3c19d","ppc64le":"01681d4d33bba5130c9cffca42c35b0f68e0d991b0b4ee65dab6fd36568d4fee"},"3.5.13":{"amd64":"31e6fcbee0e8c3df27cf1ba69b522e338377f5ed6447f5d05700aee367f3b7e7","arm64":"2854993bf622764ccdeb7a146fae2965cb0fcba93c5c8f391e0d5f153c8a7a02","ppc64le":"f372b524e2c118dbb0dbe1097474a072fc93bc30da65efa92999137303bcd9a7"},"3.5.12":{"amd64":"f2ff0cb43ce119f55a85012255609b61c64263baea83aa7c8e6846c0938adca5","arm64":"31f30c01918771ece28d6e553e0f33be9483ced989896ecf6bbe1edb07786141","ppc64le":"ebd8060508d572678d8d1e4f90f87863e3a6cfcba856ceca32379b03251c0597"},"3.5.11":{"amd64":"e256885e753dc99001335e099d3c2eb8cf21a865a087ee4d7e3665752ae5929a","arm64":"6edf0cddc8fa2d7674129abe2e44d5a37cc3a6e3b500c13c6cbc2ed2ecf08bf4","ppc64le":"a2e70b291811fa8ccc34cc7d297bf7d31e3af790bc31e54cad034a49e9db2eb7"},"3.5.10":{"amd64":"26e90d024fa2310bc52bb40e7f2132e81640b55f8fc446c00ae07e30af2a44fd","arm64":"ff74a6018d9b2a1320bff30e5a11b4f2f5c2a3d147df8a8bad53c01b9f800ee1","ppc64le":"10cd8e4ecf6718b9712bf2edfac2e4924d7f21dbe58d368e6e10578c85bd8c01"},"3.5.9":{"amd64":"d59017044eb776597eca480432081c5bb26f318ad292967029af1f62b588b042","arm64":"bb201c106a61bbab59e2d9f37f4bdff99d50201f513c66b4578741eab581fb28","ppc64le":"551539ebb344ebdc77f170ea51512a6cda35877ffdcbd8b3316b2495a8b2bd87"},"3.5.8":{"amd64":"d4c1b8d90ad53658f12ffc293afc5694b7bc6cb093af609188649a799e1cc8dc","arm64":"3f4441b293a2d0d4d2f8b2cd9504376e15818f7b865ef4b436e8e6f865f895ff","ppc64le":"20e28302c1424b1a3daf7d817f2662e4c64e395a82765d1696cb53cb6bc37a4e"},"3.5.7":{"amd64":"a43119af79c592a874e8f59c4f23832297849d0c479338f9df36e196b86bc396","arm64":"1a35314900da7db006b198dd917e923459b462128101736c63a3cda57ecdbf51","ppc64le":"e861aa6acd4d326ec01bfa06fffb80d33f3f8c26e0eb8b73e4424578d149bd04"},"3.5.6":{"amd64":"4db32e3bc06dd0999e2171f76a87c1cffed8369475ec7aa7abee9023635670fb","arm64":"888e25c9c94702ac1254c7655709b44bb3711ebaabd3cb05439f3dd1f2b51a87","ppc64le":"e235cb885996b8aac133975e0077eaf0a2f8dc7062ad052fa7395668a365906b"}}}');
;// CONCATENATED MODULE: ./src/etcd/release.ts



const ARCHITECTURES = (/* unused pure expression or super */ null && (['amd64', 'arm64', 'ppc64le', 's390x']));
const ARCH_OF_MACHINE = new Map([
    ['x86_64', 'amd64'],
    ['aarch64', 'arm64'],
    ['ppc64le', 'ppc64le'],
    ['s390x', 's390x'],
]);
const archOfMachine = function (machine, where) {
    const arch = ARCH_OF_MACHINE.get(machine);
    if (arch)
        return arch;
    throw new Failure({
        what: `no etcd release for the machine type ${machine === '' ? '(unknown)' : machine}`,
        where,
        why: `etcd publishes Linux binaries only for ${[...ARCH_OF_MACHINE.keys()].join(', ')}`,
        next: 'use a host of one of these types',
    });
};
const release_releaseArchive = function (baseUrl, version, arch) {
    const folder = `etcd-v${version}-linux-${arch}`;
    const fileName = `${folder}.tar.gz`;
    return {
        fileName,
        folder,
        url: `${baseUrl}/v${version}/${fileName}`,
        sumsUrl: `${baseUrl}/v${version}/SHA256SUMS`,
    };
};
const release_pinnedDigest = function (version, arch) { return ( Object.hasOwn(PINNED, version) ? PINNED[version]?.[arch] : undefined ) };
const PINNED = release_digests_namespaceObject.sc;
const release_newestPinned = function (version, arch) { return ( Object.keys(PINNED).find((release) => minorOf(release) === minorOf(version) && release_pinnedDigest(release, arch) !== undefined) ) };
const release_digestInSums = function (sums, fileName) {
    for (const line of sums.split(/\r?\n/)) {
        const match = /^([0-9a-fA-F]{64}) [ *](?:\.\/)?(.+)$/.exec(line.trimEnd());
        if (match?.[2] === fileName)
            return match[1]?.toLowerCase();
    }
    return undefined;
};
const RECOMMENDED = '3.6.15';

;// CONCATENATED MODULE: ./src/time/format.ts
const format_formatByteProgress = function (bytes, total) { return ( total === undefined || total === 0
    ? formatMegabytes(bytes)
    : `${(bytes / 1e6).toFixed(1)} of ${formatMegabytes(total)} (${Math.floor((100 * bytes) / total)} %)` ) };
const formatMegabytes = function (bytes) { return ( `${(bytes / 1e6).toFixed(1)} MB` ) };
const fileTimestamp = function (at) { return ( at.toISOString().replace(/[-:]|\.\d+/g, '') ) };
const sumOfUnits = function (text, worth) {
    if (text === '')
        return undefined;
    const part = /(\d+(?:\.\d+)?)([a-z\u00b5\u03bc]{1,2})(?=\d|$)/y;
    let total = 0;
    while (part.lastIndex < text.length) {
        const [, number, unit = ''] = part.exec(text) ?? [];
        if (number === undefined || !Object.hasOwn(worth, unit))
            return undefined;
        total += Number(number) * (worth[unit] ?? 0);
    }
    return total;
};
const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const parseDuration = function (text) { return ( sumOfUnits(text, UNIT_MS) ) };
const formatDuration = function (ms) {
    if (Math.round(ms) < 1000)
        return `${Math.round(ms)} ms`;
    if (Math.round(ms / 100) < 600)
        return `${(ms / 1000).toFixed(1)} s`;
    const seconds = Math.round(ms / 1000);
    return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
};
const formatTimestamp = function (date) { return ( date.toISOString().replace(/\.\d+Z$/, 'Z') ) };
const formatAge = function (ms) {
    const parts = [
        [ms / UNIT_MS.d, 'd'],
        [(ms / UNIT_MS.h) % 24, 'h'],
        [(ms / UNIT_MS.m) % 60, 'min'],
        [(ms / UNIT_MS.s) % 60, 's'],
    ];
    const first = parts.findIndex(([number]) => number >= 1);
    const shown = parts.slice(first, first + 2).filter(([number]) => number >= 1);
    return shown.map(([number, unit]) => `${Math.floor(number)} ${unit}`).join(' ') || '0 s';
};

;// CONCATENATED MODULE: ./src/time/live.ts

const live_EVERY_MS = 1000;
const liveLines = function (report, { now = () => performance.now(), everyMs = live_EVERY_MS } = {}) {
    const entries = new Map();
    const doing = () => [...entries.values()].map(({ text }) => text).join('; ');
    return {
        doing,
        set: (text, key = '') => {
            const known = entries.get(key);
            if (known)
                known.text = text;
            else
                entries.set(key, { text, since: now() });
        },
        clear: (key = '') => void entries.delete(key),
        during: async (title, work) => {
            const began = now();
            const timer = setInterval(() => {
                const since = Math.min(...[...entries.values()].map((entry) => entry.since), now());
                if (entries.size === 0)
                    report(title, now() - began);
                else
                    report(doing(), now() - since);
            }, everyMs);
            timer.unref();
            try {
                return await work();
            }
            finally {
                clearInterval(timer);
                entries.clear();
            }
        },
    };
};
class Phases {
    #done = [];
    async time(label, work, report) {
        const from = Math.round(performance.now());
        let ok = false;
        try {
            const result = await work();
            ok = true;
            return result;
        }
        finally {
            const ms = Math.round(performance.now()) - from;
            this.#done.push({ label, from, ms, ok });
            report(ms);
        }
    }
    get done() {
        return this.#done;
    }
}
const PROGRESS_EVERY_MS = 5000;
const live_progressLines = function (fileName, write, now = Date.now) {
    let last = now();
    return (bytes, total) => {
        if (now() - last < PROGRESS_EVERY_MS)
            return;
        last = now();
        write(`${fileName}: ${formatByteProgress(bytes, total)}`);
    };
};

;// CONCATENATED MODULE: external "node:stream"
var external_node_stream_namespaceObject = require("node:stream");
;// CONCATENATED MODULE: external "node:timers/promises"
var external_node_timers_promises_namespaceObject = require("node:timers/promises");
;// CONCATENATED MODULE: ./src/runner/download.ts







const REDIRECTS = (/* unused pure expression or super */ null && ([301, 302, 303, 307, 308]));
const MAX_REDIRECTS = 5;
const download_publicUrl = function (url) { return ( url.replace(/^([a-z]+:\/\/)[^/@]*@/i, '$1') ) };
const httpGet = async function (client, url, signal) {
    let address = new URL(url);
    const authorization = basicAuthorization(address);
    const { host } = address;
    for (let redirects = 0;; redirects++) {
        const headers = authorization !== undefined && address.host === host ? { Authorization: authorization } : {};
        const message = await getOnce(client, download_publicUrl(address.href), headers, signal);
        const { location } = message.headers;
        if (!REDIRECTS.includes(message.statusCode ?? 0) || location === undefined)
            return message;
        message.destroy();
        const next = new URL(location, address);
        if (redirects >= MAX_REDIRECTS)
            throw new Error(`more than ${MAX_REDIRECTS} redirects`);
        if (address.protocol === 'https:' && next.protocol !== 'https:') {
            throw new Error(`it is redirected from https to ${download_publicUrl(next.href)}`);
        }
        address = next;
    }
};
const getOnce = async function (client, url, headers, signal) {
    signal.throwIfAborted();
    const request = client.get(url, headers).then(({ message }) => {
        if (signal.aborted)
            message.destroy();
        return message;
    });
    let onAbort = () => undefined;
    const aborted = new Promise((_, reject) => {
        onAbort = () => reject(signal.reason);
        signal.addEventListener('abort', onAbort, { once: true });
    });
    try {
        return await Promise.race([request, aborted]);
    }
    finally {
        signal.removeEventListener('abort', onAbort);
        request.catch(() => undefined);
    }
};
const basicAuthorization = function ({ username, password }) {
    if (username === '' && password === '')
        return undefined;
    const pair = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
    return `Basic ${Buffer.from(pair).toString('base64')}`;
};
const DOWNLOAD_LIMITS = {
    stallMs: 20_000,
    windowMs: 60_000,
    minBytes: 480_000,
    attempts: 5,
    backoffMs: 1000,
    maxBytes: 512 * 1024 * 1024,
};
const download_downloadFile = async function (url, path, options) {
    const limits = { ...DOWNLOAD_LIMITS, ...options.limits };
    for (let attempt = 1;; attempt++) {
        try {
            return await tryDownload(url, path, limits, options);
        }
        catch (error) {
            options.signal?.throwIfAborted();
            if (error instanceof Failure)
                throw error;
            if (isDiskError(error))
                throw diskFailure(url, path, error);
            const why = error instanceof Error ? error.message : String(error);
            if (attempt >= limits.attempts) {
                throw new Failure({
                    what: `cannot download ${download_publicUrl(url)}`,
                    why: `${why} (tried ${attempt} times)`,
                    next: 'check that the runner reaches that address (a proxy is taken from HTTPS_PROXY), or set download-base-url or archive',
                    cause: error,
                });
            }
            const waitMs = limits.backoffMs * 2 ** (attempt - 1);
            options.onRetry?.(`Downloading ${download_publicUrl(url)} failed (${why}); next try in ${waitMs} ms.`);
            await sleep(waitMs, undefined, options.signal ? { signal: options.signal } : {}).catch(() => undefined);
            options.signal?.throwIfAborted();
        }
    }
};
const download_downloadText = async function (url, path, options) {
    await download_downloadFile(url, path, { ...options, limits: { ...options.limits, maxBytes: 1_000_000 } });
    return readFile(path, 'utf8');
};
const tryDownload = async function (url, path, limits, { onProgress, signal, ifMissing }) {
    const { HttpClient } = await Promise.resolve(/* import() eager */).then(__nccwpck_require__.bind(__nccwpck_require__, 68));
    const client = new HttpClient('etcd-deploy', [], {
        allowRetries: false,
        allowRedirects: false,
        socketTimeout: 2 * limits.stallMs,
    });
    const stall = new AbortController();
    const timer = setTimeout(() => stall.abort(new Error(`no data for ${limits.stallMs} ms`)), limits.stallMs);
    let bytes = 0;
    let before = 0;
    const speedCheck = setInterval(() => {
        if (bytes - before < limits.minBytes)
            stall.abort(tooSlowError(bytes - before, limits));
        before = bytes;
    }, limits.windowMs);
    const stop = signal ? AbortSignal.any([signal, stall.signal]) : stall.signal;
    try {
        const response = await httpGet(client, url, stop);
        timer.refresh();
        speedCheck.refresh();
        checkStatus(response, url, ifMissing);
        const total = contentLength(response);
        if (total !== undefined && total > limits.maxBytes)
            throw tooLargeFailure(url, total);
        const hash = createHash('sha256');
        const meter = new Transform({
            transform(chunk, _encoding, done) {
                timer.refresh();
                bytes += chunk.length;
                if (bytes > limits.maxBytes)
                    return done(tooLargeFailure(url, bytes));
                hash.update(chunk);
                onProgress?.(bytes, total);
                done(null, chunk);
            },
        });
        try {
            await pipeline(response, meter, createWriteStream(path, { mode: 0o600 }), { signal: stop });
        }
        catch (error) {
            if (error.code !== 'ECONNRESET')
                throw error;
            const all = total ?? 'an unknown number of';
            throw new Error(`the connection ended after ${bytes} of ${all} bytes`, { cause: error });
        }
        return { bytes, sha256: hash.digest('hex') };
    }
    catch (error) {
        throw stall.signal.aborted ? stall.signal.reason : error;
    }
    finally {
        clearTimeout(timer);
        clearInterval(speedCheck);
        client.dispose();
    }
};
const tooSlowError = function (bytes, { windowMs, minBytes }) { return ( new Error(`the download is too slow: ${bytes} bytes in ${windowMs} ms, and at least ${minBytes} are needed`) ) };
const checkStatus = function (response, url, ifMissing) {
    const status = response.statusCode ?? 0;
    if (status === 200)
        return;
    response.destroy();
    if (status === 429 || status >= 500)
        throw new Error(`the server answers ${status}`);
    throw new Failure({
        what: `cannot download ${download_publicUrl(url)}`,
        why: `the server answers ${status}${response.statusMessage ? ` ${response.statusMessage}` : ''}`,
        next: status === 404 || status === 410
            ? ifMissing
            : 'check download-base-url, and that the runner may read it',
    });
};
const contentLength = function ({ headers }) {
    if (headers['content-encoding'])
        return undefined;
    const length = headers['content-length'];
    return length !== undefined && /^\d+$/.test(length) ? Number(length) : undefined;
};
const isDiskError = function (error) { return ( ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM', 'EIO', 'EFBIG', 'ENOENT', 'ENOTDIR'].includes(error.code ?? '') ) };
const diskFailure = function (url, path, cause) { return ( new Failure({
    what: `cannot keep the download of ${download_publicUrl(url)} on the runner`,
    why: `writing ${path} fails with ${cause.code}`,
    next: 'free some space there, or point RUNNER_TOOL_CACHE to another folder',
    cause,
}) ) };
const tooLargeFailure = function (url, bytes) { return ( new Failure({
    what: `cannot download ${download_publicUrl(url)}`,
    why: `it is too large for an etcd release (${bytes} bytes or more)`,
    next: 'check download-base-url',
}) ) };

;// CONCATENATED MODULE: ./src/runner/archive.ts









const sha256OfFile = async function (path, signal) {
    const hash = createHash('sha256');
    await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash, signal ? { signal } : {});
    return hash.digest('hex');
};
const MIN_ARCHIVE_BYTES = 1_000_000;
const whyNoArchive = async function (path) {
    const handle = await open(path, 'r');
    try {
        const { size } = await handle.stat();
        const { buffer } = await handle.read(Buffer.alloc(64), 0, 64, 0);
        if (/^\s*<(?:!doctype|html|\?xml)/i.test(buffer.toString('latin1')))
            return 'it is a web page, not a .tar.gz archive';
        if (buffer[0] !== 0x1f || buffer[1] !== 0x8b)
            return 'it is not a .tar.gz archive';
        if (size < MIN_ARCHIVE_BYTES)
            return `it is only ${size} bytes long, too short for an etcd release`;
        return undefined;
    }
    finally {
        await handle.close();
    }
};
const archiveFolder = function (cacheDir, sha256) { return ( join(cacheDir, sha256) ) };
const findCached = async function (cacheDir, sha256, fileName, signal) {
    const path = join(archiveFolder(cacheDir, sha256), fileName);
    if (!(await stat(path).catch(() => undefined))?.isFile())
        return undefined;
    if ((await sha256OfFile(path, signal)) === sha256)
        return path;
    await rm(path, { force: true });
    return undefined;
};
const archive_PARTIALS = '.partial-';
const PARTIAL = (/* unused pure expression or super */ null && (`${archive_PARTIALS}${randomUUID()}-`));
const removePartials = async function (cacheDir, partial) {
    if (!/^\.partial-[0-9a-f-]{36}-$/.test(partial))
        return [];
    const left = (await (0,promises_namespaceObject.readdir)(cacheDir).catch(() => [])).filter((name) => name.startsWith(partial));
    for (const name of left)
        await (0,promises_namespaceObject.rm)((0,external_node_path_namespaceObject.join)(cacheDir, name), { recursive: true, force: true });
    return left;
};
const withPartialFile = async function (cacheDir, work) {
    await makeFolder(cacheDir);
    const path = join(cacheDir, `${PARTIAL}${randomUUID()}`);
    try {
        return await work(path, async (sha256, fileName, inside = '') => {
            const folder = archiveFolder(cacheDir, sha256);
            await makeFolder(folder);
            const kept = join(folder, fileName);
            await rename(join(path, inside), kept);
            return kept;
        });
    }
    finally {
        await rm(path, { recursive: true, force: true });
    }
};
const makeFolder = async function (folder) {
    try {
        await mkdir(folder, { recursive: true, mode: 0o700 });
    }
    catch (cause) {
        throw new Failure({
            what: `cannot create the cache folder ${folder} on the runner`,
            why: cause.code ?? String(cause),
            next: 'point RUNNER_TOOL_CACHE or XDG_CACHE_HOME to a folder that the runner may write',
            cause,
        });
    }
};
const obtainArchive = async function (options) { return ( options.release.archive === '' ? obtainFromMirror(options) : obtainFromRunner(options) ) };
const obtainFromRunner = async function ({ release, arch, warn, signal }) {
    const path = release.archive.replaceAll('{version}', release.version).replaceAll('{arch}', arch);
    const file = await stat(path).catch(() => undefined);
    if (!file?.isFile()) {
        throw new Failure({
            what: `archive: there is no file ${path} on the runner`,
            next: 'give the path of a release archive; {version} in it stands for X.Y.Z, {arch} for amd64, arm64, ppc64le or s390x',
        });
    }
    const wrong = await whyNoArchive(path);
    if (wrong) {
        throw new Failure({
            what: `archive: ${path} cannot be used`,
            why: wrong,
            next: `give etcd-v${release.version}-linux-${arch}.tar.gz as it was published`,
        });
    }
    const expected = knownDigest(release, arch);
    const sha256 = await sha256OfFile(path, signal);
    if (!expected) {
        warn(`The archive ${path} is used as it is: no digest is known for etcd ${release.version} on ${arch}, so it is unknown whether ` +
            `it is the published one. Its SHA-256 is ${sha256}; set archive-sha256 to that once you have compared it.`);
    }
    else if (sha256 !== expected.sha256) {
        throw digestFailure(path, sha256, expected);
    }
    return { path, sha256, origin: 'archive' };
};
const obtainFromMirror = async function (options) {
    const { release, arch, cacheDir, signal, onProgress, limits } = options;
    const { fileName, url } = releaseArchive(release.downloadBaseUrl, release.version, arch);
    const expected = knownDigest(release, arch) ?? (await fetchMirrorDigest(options));
    const cached = await findCached(cacheDir, expected.sha256, fileName, signal);
    if (cached !== undefined)
        return { path: cached, sha256: expected.sha256, origin: 'cache' };
    return withPartialFile(cacheDir, async (partial, keep) => {
        onProgress?.(`Downloading ${publicUrl(url)}`);
        const { sha256 } = await downloadFile(url, partial, {
            limits,
            signal,
            onProgress: onProgress && progressLines(fileName, onProgress),
            onRetry: onProgress,
            ifMissing: `check that etcd ${release.version} exists for ${arch}, and download-base-url`,
        });
        if (sha256 !== expected.sha256) {
            const wrong = await whyNoArchive(partial);
            throw digestFailure(publicUrl(url), sha256, expected, wrong);
        }
        return { path: await keep(sha256, fileName), sha256, origin: 'download' };
    });
};
const knownDigest = function ({ version, archiveSha256 }, arch) {
    const given = archiveSha256.find((digest) => (digest.version === '' || digest.version === version) && (digest.arch === '' || digest.arch === arch));
    if (given !== undefined)
        return { sha256: given.sha256, source: 'archive-sha256' };
    const pinned = pinnedDigest(version, arch);
    return pinned === undefined
        ? undefined
        : { sha256: pinned, source: `the digest pinned for etcd ${version} on ${arch}` };
};
const fetchMirrorDigest = async function ({ release, arch, warn, ...options }) {
    const { fileName, sumsUrl } = releaseArchive(release.downloadBaseUrl, release.version, arch);
    const address = publicUrl(sumsUrl);
    const known = newestPinned(release.version, arch);
    const what = `no digest is known for ${fileName}`;
    const next = `give the digest as archive-sha256${known === undefined ? '' : `, or use etcd ${known}, whose digest is known`}; ` +
        `or check that version is right and that etcd ${release.version} is there for ${arch}`;
    const sums = await withPartialFile(options.cacheDir, (partial) => downloadText(sumsUrl, partial, { limits: options.limits, signal: options.signal, ifMissing: next })).catch((error) => {
        throw error instanceof Failure
            ? error.withFacts({ what, why: `this action has none, and ${errorClause(error)}` })
            : error;
    });
    const sha256 = digestInSums(sums, fileName);
    if (sha256 === undefined) {
        throw new Failure({ what, why: `this action has none, and ${address} does not list it`, next });
    }
    warn(`No digest is pinned for etcd ${release.version} on ${arch}, so ${fileName} is checked against ${address} only. That finds ` +
        'damaged downloads, but not a forged release: anyone who can change the archive there can change that file too. ' +
        `To be sure, set archive-sha256${known === undefined ? '' : `, or use etcd ${known}, whose digest is known`}.`);
    return { sha256, source: address };
};
const digestFailure = function (what, sha256, expected, why) { return ( new Failure({
    what: `${what} is not the release it should be`,
    why: `${why === undefined ? '' : `${why}; `}its SHA-256 is ${sha256}, expected ${expected.sha256} (${expected.source})`,
    state: 'it is not used',
    next: 'check where it comes from; for an archive that you built, set archive-sha256 to its digest (a digest ' +
        'is for one release and architecture: write several as lines of X.Y.Z/ARCH DIGEST)',
}) ) };

;// CONCATENATED MODULE: ./src/run/clean-up.ts



const PUBLIC_FOLDER = 'etcd-deploy-public-';
const cleanUpAfterMainStep = async function (ci, { cacheDir, tempDir }, { at, partial, finished }) {
    if (!finished) {
        ci.warning(`The run was killed ${at || 'before it began'}, before it could report its progress. Its host locks are released with its ` +
            'connections, at most a minute after the network is lost, and a member whose change was not confirmed is reverted by its ' +
            'own host. Run it again: it looks at the hosts first and continues from there.');
    }
    const removed = [...(await removePartials(cacheDir, partial)), ...(await removePublicFolders(tempDir))];
    ci.info(removed.length === 0 ? 'Nothing was left on the runner.' : `Removed ${removed.join(', ')}.`);
};
const removePublicFolders = async function (tempDir) {
    const left = (await (0,promises_namespaceObject.readdir)(tempDir).catch(() => [])).filter((name) => name.startsWith(PUBLIC_FOLDER));
    for (const name of left)
        await (0,promises_namespaceObject.rm)((0,external_node_path_namespaceObject.join)(tempDir, name), { recursive: true, force: true });
    return left;
};
const STALE_MS = (/* unused pure expression or super */ null && (24 * 3_600_000));
const removeStale = async function ({ cacheDir, tempDir }, now) {
    const kinds = [
        { folder: cacheDir, prefix: PARTIALS },
        { folder: tempDir, prefix: PUBLIC_FOLDER },
    ];
    for (const { folder, prefix } of kinds) {
        const names = (await readdir(folder).catch(() => [])).filter((name) => name.startsWith(prefix));
        for (const path of names.map((name) => join(folder, name))) {
            const facts = await stat(path).catch(() => undefined);
            if (facts === undefined || now.getTime() - facts.mtimeMs < STALE_MS)
                continue;
            await rm(path, { recursive: true, force: true }).catch(() => { });
        }
    }
};

;// CONCATENATED MODULE: ./src/post.ts





const post = async function () {
    const ci = githubCi((text) => text);
    try {
        await cleanUpAfterMainStep(ci, detectPlace('github', process.env), {
            at: savedState(STATE.at),
            partial: savedState(STATE.partial),
            finished: savedState(STATE.finished) !== '',
        });
    }
    catch (error) {
        ci.warning(`The runner could not be cleaned: ${failure_errorSentence(error)}`);
    }
};
void post();

}();
module.exports = __webpack_exports__;
/******/ })()
;