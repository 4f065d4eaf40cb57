/******/ (function() { // webpackBootstrap
/******/ 	var __webpack_modules__ = ({

/***/ 770:
/***/ (function(module, __unused_webpack_exports, __nccwpck_require__) {

module.exports = __nccwpck_require__(218);


/***/ }),

/***/ 218:
/***/ (function(__unused_webpack_module, exports, __nccwpck_require__) {

"use strict";
var __webpack_unused_export__;


var net = __nccwpck_require__(278);
var tls = __nccwpck_require__(756);
var http = __nccwpck_require__(611);
var https = __nccwpck_require__(692);
var events = __nccwpck_require__(434);
var assert = __nccwpck_require__(613);
var util = __nccwpck_require__(23);


exports.httpOverHttp = httpOverHttp;
exports.httpsOverHttp = httpsOverHttp;
exports.httpOverHttps = httpOverHttps;
exports.httpsOverHttps = httpsOverHttps;


function httpOverHttp(options) {
  var agent = new TunnelingAgent(options);
  agent.request = http.request;
  return agent;
}

function httpsOverHttp(options) {
  var agent = new TunnelingAgent(options);
  agent.request = http.request;
  agent.createSocket = createSecureSocket;
  agent.defaultPort = 443;
  return agent;
}

function httpOverHttps(options) {
  var agent = new TunnelingAgent(options);
  agent.request = https.request;
  return agent;
}

function httpsOverHttps(options) {
  var agent = new TunnelingAgent(options);
  agent.request = https.request;
  agent.createSocket = createSecureSocket;
  agent.defaultPort = 443;
  return agent;
}


function TunnelingAgent(options) {
  var self = this;
  self.options = options || {};
  self.proxyOptions = self.options.proxy || {};
  self.maxSockets = self.options.maxSockets || http.Agent.defaultMaxSockets;
  self.requests = [];
  self.sockets = [];

  self.on('free', function onFree(socket, host, port, localAddress) {
	var options = toOptions(host, port, localAddress);
	for (var i = 0, len = self.requests.length; i < len; ++i) {
	  var pending = self.requests[i];
	  if (pending.host === options.host && pending.port === options.port) {
		// Detect the request to connect same origin server,
		// reuse the connection.
		self.requests.splice(i, 1);
		pending.request.onSocket(socket);
		return;
	  }
	}
	socket.destroy();
	self.removeSocket(socket);
  });
}
util.inherits(TunnelingAgent, events.EventEmitter);

TunnelingAgent.prototype.addRequest = function addRequest(req, host, port, localAddress) {
  var self = this;
  var options = mergeOptions({request: req}, self.options, toOptions(host, port, localAddress));

  if (self.sockets.length >= this.maxSockets) {
	// We are over limit so we'll add it to the queue.
	self.requests.push(options);
	return;
  }

  // If we are under maxSockets create a new one.
  self.createSocket(options, function(socket) {
	socket.on('free', onFree);
	socket.on('close', onCloseOrRemove);
	socket.on('agentRemove', onCloseOrRemove);
	req.onSocket(socket);

	function onFree() {
	  self.emit('free', socket, options);
	}

	function onCloseOrRemove(err) {
	  self.removeSocket(socket);
	  socket.removeListener('free', onFree);
	  socket.removeListener('close', onCloseOrRemove);
	  socket.removeListener('agentRemove', onCloseOrRemove);
	}
  });
};

TunnelingAgent.prototype.createSocket = function createSocket(options, cb) {
  var self = this;
  var placeholder = {};
  self.sockets.push(placeholder);

  var connectOptions = mergeOptions({}, self.proxyOptions, {
	method: 'CONNECT',
	path: options.host + ':' + options.port,
	agent: false,
	headers: {
	  host: options.host + ':' + options.port
	}
  });
  if (options.localAddress) {
	connectOptions.localAddress = options.localAddress;
  }
  if (connectOptions.proxyAuth) {
	connectOptions.headers = connectOptions.headers || {};
	connectOptions.headers['Proxy-Authorization'] = 'Basic ' +
		new Buffer(connectOptions.proxyAuth).toString('base64');
  }

  debug('making CONNECT request');
  var connectReq = self.request(connectOptions);
  connectReq.useChunkedEncodingByDefault = false; // for v0.6
  connectReq.once('response', onResponse); // for v0.6
  connectReq.once('upgrade', onUpgrade);   // for v0.6
  connectReq.once('connect', onConnect);   // for v0.7 or later
  connectReq.once('error', onError);
  connectReq.end();

  function onResponse(res) {
	// Very hacky. This is necessary to avoid http-parser leaks.
	res.upgrade = true;
  }

  function onUpgrade(res, socket, head) {
	// Hacky.
	process.nextTick(function() {
	  onConnect(res, socket, head);
	});
  }

  function onConnect(res, socket, head) {
	connectReq.removeAllListeners();
	socket.removeAllListeners();

	if (res.statusCode !== 200) {
	  debug('tunneling socket could not be established, statusCode=%d',
		res.statusCode);
	  socket.destroy();
	  var error = new Error('tunneling socket could not be established, ' +
		'statusCode=' + res.statusCode);
	  error.code = 'ECONNRESET';
	  options.request.emit('error', error);
	  self.removeSocket(placeholder);
	  return;
	}
	if (head.length > 0) {
	  debug('got illegal response body from proxy');
	  socket.destroy();
	  var error = new Error('got illegal response body from proxy');
	  error.code = 'ECONNRESET';
	  options.request.emit('error', error);
	  self.removeSocket(placeholder);
	  return;
	}
	debug('tunneling connection has established');
	self.sockets[self.sockets.indexOf(placeholder)] = socket;
	return cb(socket);
  }

  function onError(cause) {
	connectReq.removeAllListeners();

	debug('tunneling socket could not be established, cause=%s\n',
		  cause.message, cause.stack);
	var error = new Error('tunneling socket could not be established, ' +
						  'cause=' + cause.message);
	error.code = 'ECONNRESET';
	options.request.emit('error', error);
	self.removeSocket(placeholder);
  }
};

TunnelingAgent.prototype.removeSocket = function removeSocket(socket) {
  var pos = this.sockets.indexOf(socket)
  if (pos === -1) {
	return;
  }
  this.sockets.splice(pos, 1);

  var pending = this.requests.shift();
  if (pending) {
	// If we have pending requests and a socket gets closed a new one
	// needs to be created to take over in the pool for the one that closed.
	this.createSocket(pending, function(socket) {
	  pending.request.onSocket(socket);
	});
  }
};

function createSecureSocket(options, cb) {
  var self = this;
  TunnelingAgent.prototype.createSocket.call(self, options, function(socket) {
	var hostHeader = options.request.getHeader('host');
	var tlsOptions = mergeOptions({}, self.options, {
	  socket: socket,
	  servername: hostHeader ? hostHeader.replace(/:.*$/, '') : options.host
	});

	// 0 is dummy port for v0.6
	var secureSocket = tls.connect(0, tlsOptions);
	self.sockets[self.sockets.indexOf(socket)] = secureSocket;
	cb(secureSocket);
  });
}


function toOptions(host, port, localAddress) {
  if (typeof host === 'string') { // since v0.10
	return {
	  host: host,
	  port: port,
	  localAddress: localAddress
	};
  }
  return host; // for v0.11 or later
}

function mergeOptions(target) {
  for (var i = 1, len = arguments.length; i < len; ++i) {
	var overrides = arguments[i];
	if (typeof overrides === 'object') {
	  var keys = Object.keys(overrides);
	  for (var j = 0, keyLen = keys.length; j < keyLen; ++j) {
		var k = keys[j];
		if (overrides[k] !== undefined) {
		  target[k] = overrides[k];
		}
	  }
	}
  }
  return target;
}


var debug;
if (process.env.NODE_DEBUG && /\btunnel\b/.test(process.env.NODE_DEBUG)) {
  debug = function() {
	var args = Array.prototype.slice.call(arguments);
	if (typeof args[0] === 'string') {
	  args[0] = 'TUNNEL: ' + args[0];
	} else {
	  args.unshift('TUNNEL:');
	}
	console.error.apply(console, args);
  }
} else {
  debug = function() {};
}
__webpack_unused_export__ = debug; // for test


/***/ }),

/***/ 613:
/***/ (function(module) {

"use strict";
module.exports = require("assert");

/***/ }),

/***/ 434:
/***/ (function(module) {

"use strict";
module.exports = require("events");

/***/ }),

/***/ 611:
/***/ (function(module) {

"use strict";
module.exports = require("http");

/***/ }),

/***/ 692:
/***/ (function(module) {

"use strict";
module.exports = require("https");

/***/ }),

/***/ 278:
/***/ (function(module) {

"use strict";
module.exports = require("net");

/***/ }),

/***/ 756:
/***/ (function(module) {

"use strict";
module.exports = require("tls");

/***/ }),

/***/ 23:
/***/ (function(module) {

"use strict";
module.exports = require("util");

/***/ }),

/***/ 495:
/***/ (function(__unused_webpack___webpack_module__, __webpack_exports__, __nccwpck_require__) {

"use strict";

// EXPORTS
__nccwpck_require__.d(__webpack_exports__, {
  HttpClient: function() { return /* binding */ HttpClient; },
  getProxyUrl: function() { return /* binding */ lib_getProxyUrl; }
});

// UNUSED EXPORTS: Headers, HttpClientError, HttpClientResponse, HttpCodes, MediaTypes, isHttps

var external_http_ = __nccwpck_require__(611);
var external_http_namespaceObject = /*#__PURE__*/__nccwpck_require__.t(external_http_, 2);
var external_https_ = __nccwpck_require__(692);
var external_https_namespaceObject = /*#__PURE__*/__nccwpck_require__.t(external_https_, 2);
;// CONCATENATED MODULE: ./node_modules/@actions/http-client/lib/proxy.js
function getProxyUrl(reqUrl) {
	const usingSsl = reqUrl.protocol === 'https:';
	if (checkBypass(reqUrl)) {
		return undefined;
	}
	const proxyVar = (() => {
		if (usingSsl) {
			return process.env['https_proxy'] || process.env['HTTPS_PROXY'];
		}
		else {
			return process.env['http_proxy'] || process.env['HTTP_PROXY'];
		}
	})();
	if (proxyVar) {
		try {
			return new DecodedURL(proxyVar);
		}
		catch (_a) {
			if (!proxyVar.startsWith('http://') && !proxyVar.startsWith('https://'))
				return new DecodedURL(`http://${proxyVar}`);
		}
	}
	else {
		return undefined;
	}
}
function checkBypass(reqUrl) {
	if (!reqUrl.hostname) {
		return false;
	}
	const reqHost = reqUrl.hostname;
	if (isLoopbackAddress(reqHost)) {
		return true;
	}
	const noProxy = process.env['no_proxy'] || process.env['NO_PROXY'] || '';
	if (!noProxy) {
		return false;
	}
	// Determine the request port
	let reqPort;
	if (reqUrl.port) {
		reqPort = Number(reqUrl.port);
	}
	else if (reqUrl.protocol === 'http:') {
		reqPort = 80;
	}
	else if (reqUrl.protocol === 'https:') {
		reqPort = 443;
	}
	// Format the request hostname and hostname with port
	const upperReqHosts = [reqUrl.hostname.toUpperCase()];
	if (typeof reqPort === 'number') {
		upperReqHosts.push(`${upperReqHosts[0]}:${reqPort}`);
	}
	// Compare request host against noproxy
	for (const upperNoProxyItem of noProxy
		.split(',')
		.map(x => x.trim().toUpperCase())
		.filter(x => x)) {
		if (upperNoProxyItem === '*' ||
			upperReqHosts.some(x => x === upperNoProxyItem ||
				x.endsWith(`.${upperNoProxyItem}`) ||
				(upperNoProxyItem.startsWith('.') &&
					x.endsWith(`${upperNoProxyItem}`)))) {
			return true;
		}
	}
	return false;
}
function isLoopbackAddress(host) {
	const hostLower = host.toLowerCase();
	return (hostLower === 'localhost' ||
		hostLower.startsWith('127.') ||
		hostLower.startsWith('[::1]') ||
		hostLower.startsWith('[0:0:0:0:0:0:0:1]'));
}
class DecodedURL extends URL {
	constructor(url, base) {
		super(url, base);
		this._decodedUsername = decodeURIComponent(super.username);
		this._decodedPassword = decodeURIComponent(super.password);
	}
	get username() {
		return this._decodedUsername;
	}
	get password() {
		return this._decodedPassword;
	}
}
//# sourceMappingURL=proxy.js.map
var tunnel = __nccwpck_require__(770);
;// CONCATENATED MODULE: ./src/runner/no-undici.ts
class ProxyAgent {
	constructor() {
		throw new Error('undici is not in this bundle');
	}
}

;// CONCATENATED MODULE: ./node_modules/@actions/http-client/lib/index.js
/* eslint-disable @typescript-eslint/no-explicit-any */
var __awaiter = (undefined && undefined.__awaiter) || function (thisArg, _arguments, P, generator) {
	function adopt(value) { return value instanceof P ? value : new P(function (resolve) { resolve(value); }); }
	return new (P || (P = Promise))(function (resolve, reject) {
		function fulfilled(value) { try { step(generator.next(value)); } catch (e) { reject(e); } }
		function rejected(value) { try { step(generator["throw"](value)); } catch (e) { reject(e); } }
		function step(result) { result.done ? resolve(result.value) : adopt(result.value).then(fulfilled, rejected); }
		step((generator = generator.apply(thisArg, _arguments || [])).next());
	});
};





var HttpCodes;
(function (HttpCodes) {
	HttpCodes[HttpCodes["OK"] = 200] = "OK";
	HttpCodes[HttpCodes["MultipleChoices"] = 300] = "MultipleChoices";
	HttpCodes[HttpCodes["MovedPermanently"] = 301] = "MovedPermanently";
	HttpCodes[HttpCodes["ResourceMoved"] = 302] = "ResourceMoved";
	HttpCodes[HttpCodes["SeeOther"] = 303] = "SeeOther";
	HttpCodes[HttpCodes["NotModified"] = 304] = "NotModified";
	HttpCodes[HttpCodes["UseProxy"] = 305] = "UseProxy";
	HttpCodes[HttpCodes["SwitchProxy"] = 306] = "SwitchProxy";
	HttpCodes[HttpCodes["TemporaryRedirect"] = 307] = "TemporaryRedirect";
	HttpCodes[HttpCodes["PermanentRedirect"] = 308] = "PermanentRedirect";
	HttpCodes[HttpCodes["BadRequest"] = 400] = "BadRequest";
	HttpCodes[HttpCodes["Unauthorized"] = 401] = "Unauthorized";
	HttpCodes[HttpCodes["PaymentRequired"] = 402] = "PaymentRequired";
	HttpCodes[HttpCodes["Forbidden"] = 403] = "Forbidden";
	HttpCodes[HttpCodes["NotFound"] = 404] = "NotFound";
	HttpCodes[HttpCodes["MethodNotAllowed"] = 405] = "MethodNotAllowed";
	HttpCodes[HttpCodes["NotAcceptable"] = 406] = "NotAcceptable";
	HttpCodes[HttpCodes["ProxyAuthenticationRequired"] = 407] = "ProxyAuthenticationRequired";
	HttpCodes[HttpCodes["RequestTimeout"] = 408] = "RequestTimeout";
	HttpCodes[HttpCodes["Conflict"] = 409] = "Conflict";
	HttpCodes[HttpCodes["Gone"] = 410] = "Gone";
	HttpCodes[HttpCodes["TooManyRequests"] = 429] = "TooManyRequests";
	HttpCodes[HttpCodes["InternalServerError"] = 500] = "InternalServerError";
	HttpCodes[HttpCodes["NotImplemented"] = 501] = "NotImplemented";
	HttpCodes[HttpCodes["BadGateway"] = 502] = "BadGateway";
	HttpCodes[HttpCodes["ServiceUnavailable"] = 503] = "ServiceUnavailable";
	HttpCodes[HttpCodes["GatewayTimeout"] = 504] = "GatewayTimeout";
})(HttpCodes || (HttpCodes = {}));
var Headers;
(function (Headers) {
	Headers["Accept"] = "accept";
	Headers["ContentType"] = "content-type";
})(Headers || (Headers = {}));
var MediaTypes;
(function (MediaTypes) {
	MediaTypes["ApplicationJson"] = "application/json";
})(MediaTypes || (MediaTypes = {}));
function lib_getProxyUrl(serverUrl) {
	const proxyUrl = getProxyUrl(new URL(serverUrl));
	return proxyUrl ? proxyUrl.href : '';
}
const HttpRedirectCodes = [
	HttpCodes.MovedPermanently,
	HttpCodes.ResourceMoved,
	HttpCodes.SeeOther,
	HttpCodes.TemporaryRedirect,
	HttpCodes.PermanentRedirect
];
const HttpResponseRetryCodes = [
	HttpCodes.BadGateway,
	HttpCodes.ServiceUnavailable,
	HttpCodes.GatewayTimeout
];
const RetryableHttpVerbs = ['OPTIONS', 'GET', 'DELETE', 'HEAD'];
const ExponentialBackoffCeiling = 10;
const ExponentialBackoffTimeSlice = 5;
class HttpClientError extends Error {
	constructor(message, statusCode) {
		super(message);
		this.name = 'HttpClientError';
		this.statusCode = statusCode;
		Object.setPrototypeOf(this, HttpClientError.prototype);
	}
}
class HttpClientResponse {
	constructor(message) {
		this.message = message;
	}
	readBody() {
		return __awaiter(this, void 0, void 0, function* () {
			return new Promise((resolve) => __awaiter(this, void 0, void 0, function* () {
				let output = Buffer.alloc(0);
				this.message.on('data', (chunk) => {
					output = Buffer.concat([output, chunk]);
				});
				this.message.on('end', () => {
					resolve(output.toString());
				});
			}));
		});
	}
	readBodyBuffer() {
		return __awaiter(this, void 0, void 0, function* () {
			return new Promise((resolve) => __awaiter(this, void 0, void 0, function* () {
				const chunks = [];
				this.message.on('data', (chunk) => {
					chunks.push(chunk);
				});
				this.message.on('end', () => {
					resolve(Buffer.concat(chunks));
				});
			}));
		});
	}
}
function isHttps(requestUrl) {
	const parsedUrl = new URL(requestUrl);
	return parsedUrl.protocol === 'https:';
}
class HttpClient {
	constructor(userAgent, handlers, requestOptions) {
		this._ignoreSslError = false;
		this._allowRedirects = true;
		this._allowRedirectDowngrade = false;
		this._maxRedirects = 50;
		this._allowRetries = false;
		this._maxRetries = 1;
		this._keepAlive = false;
		this._disposed = false;
		this.userAgent = this._getUserAgentWithOrchestrationId(userAgent);
		this.handlers = handlers || [];
		this.requestOptions = requestOptions;
		if (requestOptions) {
			if (requestOptions.ignoreSslError != null) {
				this._ignoreSslError = requestOptions.ignoreSslError;
			}
			this._socketTimeout = requestOptions.socketTimeout;
			if (requestOptions.allowRedirects != null) {
				this._allowRedirects = requestOptions.allowRedirects;
			}
			if (requestOptions.allowRedirectDowngrade != null) {
				this._allowRedirectDowngrade = requestOptions.allowRedirectDowngrade;
			}
			if (requestOptions.maxRedirects != null) {
				this._maxRedirects = Math.max(requestOptions.maxRedirects, 0);
			}
			if (requestOptions.keepAlive != null) {
				this._keepAlive = requestOptions.keepAlive;
			}
			if (requestOptions.allowRetries != null) {
				this._allowRetries = requestOptions.allowRetries;
			}
			if (requestOptions.maxRetries != null) {
				this._maxRetries = requestOptions.maxRetries;
			}
		}
	}
	options(requestUrl, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('OPTIONS', requestUrl, null, additionalHeaders || {});
		});
	}
	get(requestUrl, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('GET', requestUrl, null, additionalHeaders || {});
		});
	}
	del(requestUrl, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('DELETE', requestUrl, null, additionalHeaders || {});
		});
	}
	post(requestUrl, data, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('POST', requestUrl, data, additionalHeaders || {});
		});
	}
	patch(requestUrl, data, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('PATCH', requestUrl, data, additionalHeaders || {});
		});
	}
	put(requestUrl, data, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('PUT', requestUrl, data, additionalHeaders || {});
		});
	}
	head(requestUrl, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request('HEAD', requestUrl, null, additionalHeaders || {});
		});
	}
	sendStream(verb, requestUrl, stream, additionalHeaders) {
		return __awaiter(this, void 0, void 0, function* () {
			return this.request(verb, requestUrl, stream, additionalHeaders);
		});
	}
	getJson(requestUrl_1) {
		return __awaiter(this, arguments, void 0, function* (requestUrl, additionalHeaders = {}) {
			additionalHeaders[Headers.Accept] = this._getExistingOrDefaultHeader(additionalHeaders, Headers.Accept, MediaTypes.ApplicationJson);
			const res = yield this.get(requestUrl, additionalHeaders);
			return this._processResponse(res, this.requestOptions);
		});
	}
	postJson(requestUrl_1, obj_1) {
		return __awaiter(this, arguments, void 0, function* (requestUrl, obj, additionalHeaders = {}) {
			const data = JSON.stringify(obj, null, 2);
			additionalHeaders[Headers.Accept] = this._getExistingOrDefaultHeader(additionalHeaders, Headers.Accept, MediaTypes.ApplicationJson);
			additionalHeaders[Headers.ContentType] =
				this._getExistingOrDefaultContentTypeHeader(additionalHeaders, MediaTypes.ApplicationJson);
			const res = yield this.post(requestUrl, data, additionalHeaders);
			return this._processResponse(res, this.requestOptions);
		});
	}
	putJson(requestUrl_1, obj_1) {
		return __awaiter(this, arguments, void 0, function* (requestUrl, obj, additionalHeaders = {}) {
			const data = JSON.stringify(obj, null, 2);
			additionalHeaders[Headers.Accept] = this._getExistingOrDefaultHeader(additionalHeaders, Headers.Accept, MediaTypes.ApplicationJson);
			additionalHeaders[Headers.ContentType] =
				this._getExistingOrDefaultContentTypeHeader(additionalHeaders, MediaTypes.ApplicationJson);
			const res = yield this.put(requestUrl, data, additionalHeaders);
			return this._processResponse(res, this.requestOptions);
		});
	}
	patchJson(requestUrl_1, obj_1) {
		return __awaiter(this, arguments, void 0, function* (requestUrl, obj, additionalHeaders = {}) {
			const data = JSON.stringify(obj, null, 2);
			additionalHeaders[Headers.Accept] = this._getExistingOrDefaultHeader(additionalHeaders, Headers.Accept, MediaTypes.ApplicationJson);
			additionalHeaders[Headers.ContentType] =
				this._getExistingOrDefaultContentTypeHeader(additionalHeaders, MediaTypes.ApplicationJson);
			const res = yield this.patch(requestUrl, data, additionalHeaders);
			return this._processResponse(res, this.requestOptions);
		});
	}
	request(verb, requestUrl, data, headers) {
		return __awaiter(this, void 0, void 0, function* () {
			if (this._disposed) {
				throw new Error('Client has already been disposed.');
			}
			const parsedUrl = new URL(requestUrl);
			let info = this._prepareRequest(verb, parsedUrl, headers);
			// Only perform retries on reads since writes may not be idempotent.
			const maxTries = this._allowRetries && RetryableHttpVerbs.includes(verb)
				? this._maxRetries + 1
				: 1;
			let numTries = 0;
			let response;
			do {
				response = yield this.requestRaw(info, data);
				// Check if it's an authentication challenge
				if (response &&
					response.message &&
					response.message.statusCode === HttpCodes.Unauthorized) {
					let authenticationHandler;
					for (const handler of this.handlers) {
						if (handler.canHandleAuthentication(response)) {
							authenticationHandler = handler;
							break;
						}
					}
					if (authenticationHandler) {
						return authenticationHandler.handleAuthentication(this, info, data);
					}
					else {
						// We have received an unauthorized response but have no handlers to handle it.
						// Let the response return to the caller.
						return response;
					}
				}
				let redirectsRemaining = this._maxRedirects;
				while (response.message.statusCode &&
					HttpRedirectCodes.includes(response.message.statusCode) &&
					this._allowRedirects &&
					redirectsRemaining > 0) {
					const redirectUrl = response.message.headers['location'];
					if (!redirectUrl) {
						// if there's no location to redirect to, we won't
						break;
					}
					const parsedRedirectUrl = new URL(redirectUrl);
					if (parsedUrl.protocol === 'https:' &&
						parsedUrl.protocol !== parsedRedirectUrl.protocol &&
						!this._allowRedirectDowngrade) {
						throw new Error('Redirect from HTTPS to HTTP protocol. This downgrade is not allowed for security reasons. If you want to allow this behavior, set the allowRedirectDowngrade option to true.');
					}
					// we need to finish reading the response before reassigning response
					// which will leak the open socket.
					yield response.readBody();
					// strip authorization header if redirected to a different hostname
					if (parsedRedirectUrl.hostname !== parsedUrl.hostname) {
						for (const header in headers) {
							// header names are case insensitive
							if (header.toLowerCase() === 'authorization') {
								delete headers[header];
							}
						}
					}
					// let's make the request with the new redirectUrl
					info = this._prepareRequest(verb, parsedRedirectUrl, headers);
					response = yield this.requestRaw(info, data);
					redirectsRemaining--;
				}
				if (!response.message.statusCode ||
					!HttpResponseRetryCodes.includes(response.message.statusCode)) {
					// If not a retry code, return immediately instead of retrying
					return response;
				}
				numTries += 1;
				if (numTries < maxTries) {
					yield response.readBody();
					yield this._performExponentialBackoff(numTries);
				}
			} while (numTries < maxTries);
			return response;
		});
	}
	dispose() {
		if (this._agent) {
			this._agent.destroy();
		}
		this._disposed = true;
	}
	requestRaw(info, data) {
		return __awaiter(this, void 0, void 0, function* () {
			return new Promise((resolve, reject) => {
				function callbackForResult(err, res) {
					if (err) {
						reject(err);
					}
					else if (!res) {
						// If `err` is not passed, then `res` must be passed.
						reject(new Error('Unknown error'));
					}
					else {
						resolve(res);
					}
				}
				this.requestRawWithCallback(info, data, callbackForResult);
			});
		});
	}
	requestRawWithCallback(info, data, onResult) {
		if (typeof data === 'string') {
			if (!info.options.headers) {
				info.options.headers = {};
			}
			info.options.headers['Content-Length'] = Buffer.byteLength(data, 'utf8');
		}
		let callbackCalled = false;
		function handleResult(err, res) {
			if (!callbackCalled) {
				callbackCalled = true;
				onResult(err, res);
			}
		}
		const req = info.httpModule.request(info.options, (msg) => {
			const res = new HttpClientResponse(msg);
			handleResult(undefined, res);
		});
		let socket;
		req.on('socket', sock => {
			socket = sock;
		});
		// If we ever get disconnected, we want the socket to timeout eventually
		req.setTimeout(this._socketTimeout || 3 * 60000, () => {
			if (socket) {
				socket.end();
			}
			handleResult(new Error(`Request timeout: ${info.options.path}`));
		});
		req.on('error', function (err) {
			// err has statusCode property
			// res should have headers
			handleResult(err);
		});
		if (data && typeof data === 'string') {
			req.write(data, 'utf8');
		}
		if (data && typeof data !== 'string') {
			data.on('close', function () {
				req.end();
			});
			data.pipe(req);
		}
		else {
			req.end();
		}
	}
	getAgent(serverUrl) {
		const parsedUrl = new URL(serverUrl);
		return this._getAgent(parsedUrl);
	}
	getAgentDispatcher(serverUrl) {
		const parsedUrl = new URL(serverUrl);
		const proxyUrl = getProxyUrl(parsedUrl);
		const useProxy = proxyUrl && proxyUrl.hostname;
		if (!useProxy) {
			return;
		}
		return this._getProxyAgentDispatcher(parsedUrl, proxyUrl);
	}
	_prepareRequest(method, requestUrl, headers) {
		const info = {};
		info.parsedUrl = requestUrl;
		const usingSsl = info.parsedUrl.protocol === 'https:';
		info.httpModule = usingSsl ? external_https_namespaceObject : external_http_namespaceObject;
		const defaultPort = usingSsl ? 443 : 80;
		info.options = {};
		info.options.host = info.parsedUrl.hostname;
		info.options.port = info.parsedUrl.port
			? parseInt(info.parsedUrl.port)
			: defaultPort;
		info.options.path =
			(info.parsedUrl.pathname || '') + (info.parsedUrl.search || '');
		info.options.method = method;
		info.options.headers = this._mergeHeaders(headers);
		if (this.userAgent != null) {
			info.options.headers['user-agent'] = this.userAgent;
		}
		info.options.agent = this._getAgent(info.parsedUrl);
		// gives handlers an opportunity to participate
		if (this.handlers) {
			for (const handler of this.handlers) {
				handler.prepareRequest(info.options);
			}
		}
		return info;
	}
	_mergeHeaders(headers) {
		if (this.requestOptions && this.requestOptions.headers) {
			return Object.assign({}, lowercaseKeys(this.requestOptions.headers), lowercaseKeys(headers || {}));
		}
		return lowercaseKeys(headers || {});
	}
	_getExistingOrDefaultHeader(additionalHeaders, header, _default) {
		let clientHeader;
		if (this.requestOptions && this.requestOptions.headers) {
			const headerValue = lowercaseKeys(this.requestOptions.headers)[header];
			if (headerValue) {
				clientHeader =
					typeof headerValue === 'number' ? headerValue.toString() : headerValue;
			}
		}
		const additionalValue = additionalHeaders[header];
		if (additionalValue !== undefined) {
			return typeof additionalValue === 'number'
				? additionalValue.toString()
				: additionalValue;
		}
		if (clientHeader !== undefined) {
			return clientHeader;
		}
		return _default;
	}
	_getExistingOrDefaultContentTypeHeader(additionalHeaders, _default) {
		let clientHeader;
		if (this.requestOptions && this.requestOptions.headers) {
			const headerValue = lowercaseKeys(this.requestOptions.headers)[Headers.ContentType];
			if (headerValue) {
				if (typeof headerValue === 'number') {
					clientHeader = String(headerValue);
				}
				else if (Array.isArray(headerValue)) {
					clientHeader = headerValue.join(', ');
				}
				else {
					clientHeader = headerValue;
				}
			}
		}
		const additionalValue = additionalHeaders[Headers.ContentType];
		// Return the first non-undefined value, converting numbers or arrays to strings if necessary
		if (additionalValue !== undefined) {
			if (typeof additionalValue === 'number') {
				return String(additionalValue);
			}
			else if (Array.isArray(additionalValue)) {
				return additionalValue.join(', ');
			}
			else {
				return additionalValue;
			}
		}
		if (clientHeader !== undefined) {
			return clientHeader;
		}
		return _default;
	}
	_getAgent(parsedUrl) {
		let agent;
		const proxyUrl = getProxyUrl(parsedUrl);
		const useProxy = proxyUrl && proxyUrl.hostname;
		if (this._keepAlive && useProxy) {
			agent = this._proxyAgent;
		}
		if (!useProxy) {
			agent = this._agent;
		}
		// if agent is already assigned use that agent.
		if (agent) {
			return agent;
		}
		const usingSsl = parsedUrl.protocol === 'https:';
		let maxSockets = 100;
		if (this.requestOptions) {
			maxSockets = this.requestOptions.maxSockets || external_http_.globalAgent.maxSockets;
		}
		// This is `useProxy` again, but we need to check `proxyURl` directly for TypeScripts's flow analysis.
		if (proxyUrl && proxyUrl.hostname) {
			const agentOptions = {
				maxSockets,
				keepAlive: this._keepAlive,
				proxy: Object.assign(Object.assign({}, ((proxyUrl.username || proxyUrl.password) && {
					proxyAuth: `${proxyUrl.username}:${proxyUrl.password}`
				})), { host: proxyUrl.hostname, port: proxyUrl.port })
			};
			let tunnelAgent;
			const overHttps = proxyUrl.protocol === 'https:';
			if (usingSsl) {
				tunnelAgent = overHttps ? tunnel.httpsOverHttps : tunnel.httpsOverHttp;
			}
			else {
				tunnelAgent = overHttps ? tunnel.httpOverHttps : tunnel.httpOverHttp;
			}
			agent = tunnelAgent(agentOptions);
			this._proxyAgent = agent;
		}
		// if tunneling agent isn't assigned create a new agent
		if (!agent) {
			const options = { keepAlive: this._keepAlive, maxSockets };
			agent = usingSsl ? new external_https_.Agent(options) : new external_http_.Agent(options);
			this._agent = agent;
		}
		if (usingSsl && this._ignoreSslError) {
			// we don't want to set NODE_TLS_REJECT_UNAUTHORIZED=0 since that will affect request for entire process
			// http.RequestOptions doesn't expose a way to modify RequestOptions.agent.options
			// we have to cast it to any and change it directly
			agent.options = Object.assign(agent.options || {}, {
				rejectUnauthorized: false
			});
		}
		return agent;
	}
	_getProxyAgentDispatcher(parsedUrl, proxyUrl) {
		let proxyAgent;
		if (this._keepAlive) {
			proxyAgent = this._proxyAgentDispatcher;
		}
		// if agent is already assigned use that agent.
		if (proxyAgent) {
			return proxyAgent;
		}
		const usingSsl = parsedUrl.protocol === 'https:';
		proxyAgent = new ProxyAgent(Object.assign({ uri: proxyUrl.href, pipelining: !this._keepAlive ? 0 : 1 }, ((proxyUrl.username || proxyUrl.password) && {
			token: `Basic ${Buffer.from(`${proxyUrl.username}:${proxyUrl.password}`).toString('base64')}`
		})));
		this._proxyAgentDispatcher = proxyAgent;
		if (usingSsl && this._ignoreSslError) {
			// we don't want to set NODE_TLS_REJECT_UNAUTHORIZED=0 since that will affect request for entire process
			// http.RequestOptions doesn't expose a way to modify RequestOptions.agent.options
			// we have to cast it to any and change it directly
			proxyAgent.options = Object.assign(proxyAgent.options.requestTls || {}, {
				rejectUnauthorized: false
			});
		}
		return proxyAgent;
	}
	_getUserAgentWithOrchestrationId(userAgent) {
		const baseUserAgent = userAgent || 'actions/http-client';
		const orchId = process.env['ACTIONS_ORCHESTRATION_ID'];
		if (orchId) {
			// Sanitize the orchestration ID to ensure it contains only valid characters
			// Valid characters: 0-9, a-z, _, -, .
			const sanitizedId = orchId.replace(/[^a-z0-9_.-]/gi, '_');
			return `${baseUserAgent} actions_orchestration_id/${sanitizedId}`;
		}
		return baseUserAgent;
	}
	_performExponentialBackoff(retryNumber) {
		return __awaiter(this, void 0, void 0, function* () {
			retryNumber = Math.min(ExponentialBackoffCeiling, retryNumber);
			const ms = ExponentialBackoffTimeSlice * Math.pow(2, retryNumber);
			return new Promise(resolve => setTimeout(() => resolve(), ms));
		});
	}
	_processResponse(res, options) {
		return __awaiter(this, void 0, void 0, function* () {
			return new Promise((resolve, reject) => __awaiter(this, void 0, void 0, function* () {
				const statusCode = res.message.statusCode || 0;
				const response = {
					statusCode,
					result: null,
					headers: {}
				};
				// not found leads to null obj returned
				if (statusCode === HttpCodes.NotFound) {
					resolve(response);
				}
				// get the result from the body
				function dateTimeDeserializer(key, value) {
					if (typeof value === 'string') {
						const a = new Date(value);
						if (!isNaN(a.valueOf())) {
							return a;
						}
					}
					return value;
				}
				let obj;
				let contents;
				try {
					contents = yield res.readBody();
					if (contents && contents.length > 0) {
						if (options && options.deserializeDates) {
							obj = JSON.parse(contents, dateTimeDeserializer);
						}
						else {
							obj = JSON.parse(contents);
						}
						response.result = obj;
					}
					response.headers = res.message.headers;
				}
				catch (err) {
					// Invalid resource (contents not json);  leaving result obj null
				}
				// note that 3xx redirects are handled by the http layer.
				if (statusCode > 299) {
					let msg;
					// if exception/error in body, attempt to get better error
					if (obj && obj.message) {
						msg = obj.message;
					}
					else if (contents && contents.length > 0) {
						// it may be the case that the exception is in the body message as string
						msg = contents;
					}
					else {
						msg = `Failed request: (${statusCode})`;
					}
					const err = new HttpClientError(msg, statusCode);
					err.result = response.result;
					reject(err);
				}
				else {
					resolve(response);
				}
			}));
		});
	}
}
const lowercaseKeys = (obj) => Object.keys(obj).reduce((c, k) => ((c[k.toLowerCase()] = obj[k]), c), {});
//# sourceMappingURL=index.js.map

/***/ })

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
// This entry need to be wrapped in an IIFE because it need to be in strict mode.
!function() {
"use strict";

;// CONCATENATED MODULE: external "os"
var external_os_namespaceObject = require("os");
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/utils.js
// We use any as a valid input type
/* eslint-disable @typescript-eslint/no-explicit-any */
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
//# sourceMappingURL=utils.js.map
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
//# sourceMappingURL=command.js.map
;// CONCATENATED MODULE: external "crypto"
var external_crypto_namespaceObject = require("crypto");
;// CONCATENATED MODULE: external "fs"
var external_fs_namespaceObject = require("fs");
;// CONCATENATED MODULE: ./node_modules/@actions/core/lib/file-command.js
// For internal use, subject to change.
// We use any as a valid input type
/* eslint-disable @typescript-eslint/no-explicit-any */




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
	// These should realistically never happen, but just in case someone finds a
	// way to exploit uuid generation let's not allow keys or values that contain
	// the delimiter.
	if (key.includes(delimiter)) {
		throw new Error(`Unexpected input: name should not contain the delimiter "${delimiter}"`);
	}
	if (convertedValue.includes(delimiter)) {
		throw new Error(`Unexpected input: value should not contain the delimiter "${delimiter}"`);
	}
	return `${key}<<${delimiter}${external_os_namespaceObject.EOL}${convertedValue}${external_os_namespaceObject.EOL}${delimiter}`;
}
//# sourceMappingURL=file-command.js.map
;// CONCATENATED MODULE: external "path"
var external_path_namespaceObject = require("path");
var lib = __nccwpck_require__(495);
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
	// This handler cannot handle 401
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
	// currently implements pre-authorization
	// TODO: support preAuth = false where it hooks on 401
	prepareRequest(options) {
		if (!options.headers) {
			throw Error('The request has no headers');
		}
		options.headers['Authorization'] = `Bearer ${this.token}`;
	}
	// This handler cannot handle 401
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
	// currently implements pre-authorization
	// TODO: support preAuth = false where it hooks on 401
	prepareRequest(options) {
		if (!options.headers) {
			throw Error('The request has no headers');
		}
		options.headers['Authorization'] = `Basic ${Buffer.from(`PAT:${this.token}`).toString('base64')}`;
	}
	// This handler cannot handle 401
	canHandleAuthentication() {
		return false;
	}
	handleAuthentication() {
		return __awaiter(this, void 0, void 0, function* () {
			throw new Error('not implemented');
		});
	}
}
//# sourceMappingURL=auth.js.map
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
				// New ID Token is requested from action service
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
//# sourceMappingURL=oidc-utils.js.map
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
//# sourceMappingURL=summary.js.map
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
//# sourceMappingURL=path-utils.js.map
;// CONCATENATED MODULE: external "string_decoder"
var external_string_decoder_namespaceObject = require("string_decoder");
var external_events_ = __nccwpck_require__(434);
;// CONCATENATED MODULE: external "child_process"
var external_child_process_namespaceObject = require("child_process");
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
// export const {open} = 'fs'
const IS_WINDOWS = process.platform === 'win32';
function readlink(fsPath) {
	return io_util_awaiter(this, void 0, void 0, function* () {
		const result = yield fs.promises.readlink(fsPath);
		// On Windows, restore Node 20 behavior: add trailing backslash to all results
		// since junctions on Windows are always directory links
		if (IS_WINDOWS && !result.endsWith('\\')) {
			return `${result}\\`;
		}
		return result;
	});
}
// See https://github.com/nodejs/node/blob/d0153aee367422d0858105abec186da4dff0a0c5/deps/uv/include/uv/win.h#L691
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
			// test file exists
			stats = yield io_util_stat(filePath);
		}
		catch (err) {
			if (err.code !== 'ENOENT') {
				// eslint-disable-next-line no-console
				console.log(`Unexpected error attempting to determine if executable file exists '${filePath}': ${err}`);
			}
		}
		if (stats && stats.isFile()) {
			if (IS_WINDOWS) {
				// on Windows, test for valid extension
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
		// try each extension
		const originalFilePath = filePath;
		for (const extension of extensions) {
			filePath = originalFilePath + extension;
			stats = undefined;
			try {
				stats = yield io_util_stat(filePath);
			}
			catch (err) {
				if (err.code !== 'ENOENT') {
					// eslint-disable-next-line no-console
					console.log(`Unexpected error attempting to determine if executable file exists '${filePath}': ${err}`);
				}
			}
			if (stats && stats.isFile()) {
				if (IS_WINDOWS) {
					// preserve the case of the actual file (since an extension was appended)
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
						// eslint-disable-next-line no-console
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
		// convert slashes on Windows
		p = p.replace(/\//g, '\\');
		// remove redundant slashes
		return p.replace(/\\\\+/g, '\\');
	}
	// remove redundant slashes
	return p.replace(/\/\/+/g, '/');
}
// on Mac/Linux, test the execute bit
//     R   W  X  R  W X R W X
//   256 128 64 32 16 8 4 2 1
function isUnixExecutable(stats) {
	return ((stats.mode & 1) > 0 ||
		((stats.mode & 8) > 0 &&
			process.getgid !== undefined &&
			stats.gid === process.getgid()) ||
		((stats.mode & 64) > 0 &&
			process.getuid !== undefined &&
			stats.uid === process.getuid()));
}
// Get the path of cmd.exe in windows
function getCmdPath() {
	var _a;
	return (_a = process.env['COMSPEC']) !== null && _a !== void 0 ? _a : `cmd.exe`;
}
//# sourceMappingURL=io-util.js.map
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
		// Dest is an existing file, but not forcing
		if (destStat && destStat.isFile() && !force) {
			return;
		}
		// If dest is an existing directory, should copy inside.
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
				// a file cannot be copied to itself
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
				// If dest is directory copy src into dest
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
			// Check for invalid characters
			// https://docs.microsoft.com/en-us/windows/win32/fileio/naming-a-file
			if (/[*"<>|]/.test(inputPath)) {
				throw new Error('File path must not contain `*`, `"`, `<`, `>` or `|` on Windows');
			}
		}
		try {
			// note if path does not exist, error is silent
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
		// recursive when check=true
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
		// build the list of extensions to try
		const extensions = [];
		if (IS_WINDOWS && process.env['PATHEXT']) {
			for (const extension of process.env['PATHEXT'].split(external_path_namespaceObject.delimiter)) {
				if (extension) {
					extensions.push(extension);
				}
			}
		}
		// if it's rooted, return it if exists. otherwise return empty.
		if (isRooted(tool)) {
			const filePath = yield tryGetExecutablePath(tool, extensions);
			if (filePath) {
				return [filePath];
			}
			return [];
		}
		// if any path separators, return empty
		if (tool.includes(external_path_namespaceObject.sep)) {
			return [];
		}
		// build the list of directories
		//
		// Note, technically "where" checks the current directory on Windows. From a toolkit perspective,
		// it feels like we should not do this. Checking the current directory seems like more of a use
		// case of a shell, and the which() function exposed by the toolkit should strive for consistency
		// across platforms.
		const directories = [];
		if (process.env.PATH) {
			for (const p of process.env.PATH.split(external_path_namespaceObject.delimiter)) {
				if (p) {
					directories.push(p);
				}
			}
		}
		// find all matches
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
		// Ensure there is not a run away recursive copy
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
				// Recurse
				yield cpDirRecursive(srcFile, destFile, currentDepth, force);
			}
			else {
				yield io_copyFile(srcFile, destFile, force);
			}
		}
		// Change the mode for the newly created directory
		yield ioUtil.chmod(destDir, (yield ioUtil.stat(sourceDir)).mode);
	});
}
// Buffered file copy
function io_copyFile(srcFile, destFile, force) {
	return io_awaiter(this, void 0, void 0, function* () {
		if ((yield ioUtil.lstat(srcFile)).isSymbolicLink()) {
			// unlink/re-link it
			try {
				yield ioUtil.lstat(destFile);
				yield ioUtil.unlink(destFile);
			}
			catch (e) {
				// Try to override file permission
				if (e.code === 'EPERM') {
					yield ioUtil.chmod(destFile, '0666');
					yield ioUtil.unlink(destFile);
				}
				// other errors = it doesn't exist, no work to do
			}
			// Copy over symlink
			const symlinkFull = yield ioUtil.readlink(srcFile);
			yield ioUtil.symlink(symlinkFull, destFile, ioUtil.IS_WINDOWS ? 'junction' : null);
		}
		else if (!(yield ioUtil.exists(destFile)) || force) {
			yield ioUtil.copyFile(srcFile, destFile);
		}
	});
}
//# sourceMappingURL=io.js.map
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







/* eslint-disable @typescript-eslint/unbound-method */
const toolrunner_IS_WINDOWS = process.platform === 'win32';
/*
 * Class for running command line tools. Handles quoting and arg parsing in a platform agnostic way.
 */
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
			// Windows + cmd file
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
			// OSX/Linux - this can likely be improved with some form of quoting.
			// creating processes on Unix is fundamentally different than Windows.
			// on Unix, execvp() takes an arg array.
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
				// the rest of the string ...
				s = s.substring(n + external_os_namespaceObject.EOL.length);
				n = s.indexOf(external_os_namespaceObject.EOL);
			}
			return s;
		}
		catch (err) {
			// streaming lines to console is best effort.  Don't fail a build.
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
		// for .exe, apply the normal quoting rules that libuv applies
		if (!this._isCmdFile()) {
			return this._uvQuoteCmdArg(arg);
		}
		// otherwise apply quoting rules specific to the cmd.exe command line parser.
		// the libuv rules are generic and are not designed specifically for cmd.exe
		// command line parser.
		//
		// for a detailed description of the cmd.exe command line parser, refer to
		// http://stackoverflow.com/questions/4094699/how-does-the-windows-command-interpreter-cmd-exe-parse-scripts/7970912#7970912
		// need quotes for empty arg
		if (!arg) {
			return '""';
		}
		// determine whether the arg needs to be quoted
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
		// short-circuit if quotes not needed
		if (!needsQuotes) {
			return arg;
		}
		// the following quoting rules are very similar to the rules that by libuv applies.
		//
		// 1) wrap the string in quotes
		//
		// 2) double-up quotes - i.e. " => ""
		//
		//    this is different from the libuv quoting rules. libuv replaces " with \", which unfortunately
		//    doesn't work well with a cmd.exe command line.
		//
		//    note, replacing " with "" also works well if the arg is passed to a downstream .NET console app.
		//    for example, the command line:
		//          foo.exe "myarg:""my val"""
		//    is parsed by a .NET console app into an arg array:
		//          [ "myarg:\"my val\"" ]
		//    which is the same end result when applying libuv quoting rules. although the actual
		//    command line from libuv quoting rules would look like:
		//          foo.exe "myarg:\"my val\""
		//
		// 3) double-up slashes that precede a quote,
		//    e.g.  hello \world    => "hello \world"
		//          hello\"world    => "hello\\""world"
		//          hello\\"world   => "hello\\\\""world"
		//          hello world\    => "hello world\\"
		//
		//    technically this is not required for a cmd.exe command line, or the batch argument parser.
		//    the reasons for including this as a .cmd quoting rule are:
		//
		//    a) this is optimized for the scenario where the argument is passed from the .cmd file to an
		//       external program. many programs (e.g. .NET console apps) rely on the slash-doubling rule.
		//
		//    b) it's what we've been doing previously (by deferring to node default behavior) and we
		//       haven't heard any complaints about that aspect.
		//
		// note, a weakness of the quoting rules chosen here, is that % is not escaped. in fact, % cannot be
		// escaped when used on the command line directly - even though within a .cmd file % can be escaped
		// by using %%.
		//
		// the saving grace is, on the command line, %var% is left as-is if var is not defined. this contrasts
		// the line parsing rules within a .cmd file, where if var is not defined it is replaced with nothing.
		//
		// one option that was explored was replacing % with ^% - i.e. %var% => ^%var^%. this hack would
		// often work, since it is unlikely that var^ would exist, and the ^ character is removed when the
		// variable is used. the problem, however, is that ^ is not removed when %* is used to pass the args
		// to an external program.
		//
		// an unexplored potential solution for the % escaping problem, is to create a wrapper .cmd file.
		// % can be escaped within a .cmd file.
		let reverse = '"';
		let quoteHit = true;
		for (let i = arg.length; i > 0; i--) {
			// walk the string in reverse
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
		// Tool runner wraps child_process.spawn() and needs to apply the same quoting as
		// Node in certain cases where the undocumented spawn option windowsVerbatimArguments
		// is used.
		//
		// Since this function is a port of quote_cmd_arg from Node 4.x (technically, lib UV,
		// see https://github.com/nodejs/node/blob/v4.x/deps/uv/src/win/process.c for details),
		// pasting copyright notice from Node within this function:
		//
		//      Copyright Joyent, Inc. and other Node contributors. All rights reserved.
		//
		//      Permission is hereby granted, free of charge, to any person obtaining a copy
		//      of this software and associated documentation files (the "Software"), to
		//      deal in the Software without restriction, including without limitation the
		//      rights to use, copy, modify, merge, publish, distribute, sublicense, and/or
		//      sell copies of the Software, and to permit persons to whom the Software is
		//      furnished to do so, subject to the following conditions:
		//
		//      The above copyright notice and this permission notice shall be included in
		//      all copies or substantial portions of the Software.
		//
		//      THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
		//      IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
		//      FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
		//      AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
		//      LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING
		//      FROM, OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS
		//      IN THE SOFTWARE.
		if (!arg) {
			// Need double quotation for empty argument
			return '""';
		}
		if (!arg.includes(' ') && !arg.includes('\t') && !arg.includes('"')) {
			// No quotation needed
			return arg;
		}
		if (!arg.includes('"') && !arg.includes('\\')) {
			// No embedded double quotes or backslashes, so I can just wrap
			// quote marks around the whole thing.
			return `"${arg}"`;
		}
		// Expected input/output:
		//   input : hello"world
		//   output: "hello\"world"
		//   input : hello""world
		//   output: "hello\"\"world"
		//   input : hello\world
		//   output: hello\world
		//   input : hello\\world
		//   output: hello\\world
		//   input : hello\"world
		//   output: "hello\\\"world"
		//   input : hello\\"world
		//   output: "hello\\\\\"world"
		//   input : hello world\
		//   output: "hello world\\" - note the comment in libuv actually reads "hello world\"
		//                             but it appears the comment is wrong, it should be "hello world\\"
		let reverse = '"';
		let quoteHit = true;
		for (let i = arg.length; i > 0; i--) {
			// walk the string in reverse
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
			// root the tool path if it is unrooted and contains relative pathing
			if (!isRooted(this.toolPath) &&
				(this.toolPath.includes('/') ||
					(toolrunner_IS_WINDOWS && this.toolPath.includes('\\')))) {
				// prefer options.cwd if it is specified, however options.cwd may also need to be rooted
				this.toolPath = external_path_namespaceObject.resolve(process.cwd(), this.options.cwd || process.cwd(), this.toolPath);
			}
			// if the tool is only a file name, then resolve it from the PATH
			// otherwise verify it exists (add extension on Windows if necessary)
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
		// we only escape double quotes.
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
		// determine whether there is an error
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
		// clear the timeout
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
//# sourceMappingURL=toolrunner.js.map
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
		// Path to tool to execute should be first arg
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
		//Using string decoder covers the case where a mult-byte character is split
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
		//flush any remaining characters
		stdout += stdoutDecoder.end();
		stderr += stderrDecoder.end();
		return {
			exitCode,
			stdout,
			stderr
		};
	});
}
//# sourceMappingURL=exec.js.map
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


const getWindowsInfo = () => platform_awaiter(void 0, void 0, void 0, function* () {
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
});
const getMacOsInfo = () => platform_awaiter(void 0, void 0, void 0, function* () {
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
});
const getLinuxInfo = () => platform_awaiter(void 0, void 0, void 0, function* () {
	const { stdout } = yield exec.getExecOutput('lsb_release', ['-i', '-r', '-s'], {
		silent: true
	});
	const [name, version] = stdout.trim().split('\n');
	return {
		name,
		version
	};
});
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
//# sourceMappingURL=platform.js.map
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
//-----------------------------------------------------------------------
// Variables
//-----------------------------------------------------------------------
// eslint-disable-next-line @typescript-eslint/no-explicit-any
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
// eslint-disable-next-line @typescript-eslint/no-explicit-any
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
//-----------------------------------------------------------------------
// Results
//-----------------------------------------------------------------------
function setFailed(message) {
	process.exitCode = ExitCode.Failure;
	error(message);
}
//-----------------------------------------------------------------------
// Logging Commands
//-----------------------------------------------------------------------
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
//-----------------------------------------------------------------------
// Wrapper action state
//-----------------------------------------------------------------------
// eslint-disable-next-line @typescript-eslint/no-explicit-any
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




//# sourceMappingURL=core.js.map
;// CONCATENATED MODULE: ./src/message.ts
const partsOf = (message) => typeof message === 'string' ? { text: message } : message;
const ofMember = (member, message) => ({
	...partsOf(message),
	subject: member,
});
const message_renderMessage = (message) => {
	const { subject, text } = partsOf(message);
	return subject === undefined ? text : `${subject}: ${text}`;
};

;// CONCATENATED MODULE: ./src/text.ts
const count = (number, noun, plural = `${noun}s`) => `${number} ${number === 1 ? noun : plural}`;
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;
const text_escapeInvisible = (text) => text
	.replace(/\r\n/g, '\n')
	.replace(INVISIBLE, (character) => character === '\n' || character === '\t' ? character : codePointLabel(character));
const visibleLine = (text, maxLength = 300) => {
	const lines = text
		// This bounds the work on huge input and leaves enough to show.
		.slice(0, 20 * maxLength)
		.split(/\r?\n/)
		.map((line) => line.trim())
		.filter((line) => line !== '');
	const line = text_escapeInvisible(lines.join(' / ').replaceAll('\t', ' '));
	const characters = [...line];
	return characters.length <= maxLength ? line : `${characters.slice(0, maxLength).join('')}...`;
};
const text_escapeForLog = (text) => text_escapeInvisible(text)
	.split('\n')
	.map((line) => line.replace(/^(\s*):(?=:)/u, (_, blanks) => `${blanks}${codePointLabel(':')}`))
	.join('\n')
	.replace(/##(\w*)\[/g, (_, name) => `##${name}${codePointLabel('[')}`);
const codePointLabel = (character) => `{U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}}`;
const trimMatching = (text, noise) => trimEndMatching(trimStartMatching(text, noise), noise);
const trimStartMatching = (text, noise) => {
	let start = 0;
	while (start < text.length && noise.test(text.charAt(start)))
		start++;
	return text.slice(start);
};
const trimEndMatching = (text, noise) => {
	let end = text.length;
	while (end > 0 && noise.test(text.charAt(end - 1)))
		end--;
	return text.slice(0, end);
};
const text_jsonFields = (text) => {
	try {
		const value = JSON.parse(text);
		return typeof value === 'object' && value !== null ? value : {};
	}
	catch {
		return {};
	}
};
const splitOnce = (line, separator) => {
	const at = line.indexOf(separator);
	return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at + separator.length)];
};
const singleQuoted = (word) => `'${word.replaceAll("'", "'\\''").replaceAll('\n', codePointLabel('\n'))}'`;
const text_shellWord = (word) => /^[\w@%+:,./-][\w@%+=:,./~-]*$/.test(word) ? word : singleQuoted(word);

;// CONCATENATED MODULE: ./src/ci/log.ts


const EVERY_MS = 10_000;
const throttleLines = (write, now = Date.now) => {
	let last = -Infinity;
	return (line, ms = Infinity) => {
		if (Math.min(ms, now() - last) < EVERY_MS)
			return;
		last = now();
		write(line);
	};
};
const unstyled = (text) => text;
const PLAIN = { title: unstyled, line: unstyled, warning: unstyled, error: unstyled };
const plainLog = ({ print, printError = print, wrap = unstyled, wrapError = unstyled, style = PLAIN, redact, debugging, }) => {
	const sanitize = (line) => escapeForLog(redact(line));
	const info = (line) => print(style.line(wrap(sanitize(line))));
	const infoToStderr = (line) => printError(wrapError(sanitize(line)));
	return {
		group: (title, work) => {
			print(style.title(wrap(sanitize(`== ${title}`))));
			return work();
		},
		info,
		styled: (pieces) => print(pieces.map(({ text, tone }) => ((tone && style.tones?.[tone]) ?? unstyled)(sanitize(text))).join('')),
		infoToStderr,
		progress: throttleLines(infoToStderr),
		debugging,
		debug: (line) => {
			if (debugging)
				info(`debug: ${line}`);
		},
		notice: (message) => info(`note: ${message}`),
		warning: (message) => printError(style.warning(wrapError(sanitize(`Warning: ${renderMessage(message)}`)))),
		error: (text) => {
			const [title = '', ...details] = sanitize(`Error: ${text}`).split('\n').map(wrapError);
			printError([style.error(title), ...details].join('\n'));
		},
	};
};
const ansiStyle = (on, off) => (text) => `\x1b[${on}m${text}\x1b[${off}m`;
const [bold, red, green, yellow] = [ansiStyle(1, 22), ansiStyle(31, 39), ansiStyle(32, 39), ansiStyle(33, 39)];
const MARKS = { '+': green, '-': red, '~': yellow };
const COLOURS = {
	title: bold,
	line: (text) => (MARKS[/^ +([-+~])/.exec(text)?.[1] ?? ''] ?? String)(text),
	warning: yellow,
	error: (text) => bold(red(text)),
	tones: { strong: bold, faint: ansiStyle(2, 22), good: green, warning: yellow, bad: red },
};
const supportsColour = (stream, env) => {
	if (env['NO_COLOR'])
		return false;
	if (env['FORCE_COLOR'])
		return env['FORCE_COLOR'] !== '0';
	return stream.isTTY === true && env['TERM'] !== 'dumb';
};
const ERASE = '\x1b[0K';
const gitlabLog = (plain, now = Date.now) => {
	let sections = 0;
	const mark = (what, name, title) => plain.print(`${ERASE}section_${what}:${Math.floor(now() / 1000)}:${name}\r${ERASE}${title}`);
	return {
		...plainLog(plain),
		group: async (title, work) => {
			sections += 1;
			const name = `etcd_deploy_${sections}`;
			mark('start', name, escapeForLog(plain.redact(title)));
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
const terminalLog = ({ write, width, ...plain }) => {
	let isProgressShown = false;
	const erasingProgress = (print) => (text) => {
		if (isProgressShown)
			write(ERASE_LINE);
		isProgressShown = false;
		print(text);
	};
	const { print, printError = print } = plain;
	return {
		...plainLog({ ...plain, print: erasingProgress(print), printError: erasingProgress(printError) }),
		progress: (line) => {
			// A line that wraps could not be erased completely.
			const [first = ''] = escapeForLog(plain.redact(line)).split('\n');
			write(`${ERASE_LINE}${[...first].slice(0, (width() || DEFAULT_COLUMNS) - 1).join('')}`);
			isProgressShown = true;
		},
	};
};

;// CONCATENATED MODULE: ./src/ci/github.ts




const ANNOTATION_LIMIT = 3500;
const githubCi = (redact) => {
	const sanitize = (text) => text_escapeForLog(redact(text));
	const annotation = (annotate) => (text) => {
		const whole = sanitize(text);
		if (whole.length > ANNOTATION_LIMIT)
			info(whole);
		annotate(truncateAnnotation(whole));
	};
	return {
		group: (title, work) => group(sanitize(title), work),
		collapsesGroups: true,
		info: (text) => info(sanitize(text)),
		progress: throttleLines((text) => info(sanitize(text))),
		debugging: isDebug(),
		// Not every runner hides these lines by itself.
		debug: (text) => {
			if (isDebug())
				core_debug(sanitize(text));
		},
		notice: annotation(notice),
		warning: (message) => annotation(warning)(message_renderMessage(message)),
		mask: (secret) => core_setSecret(secret),
		output: (name, value) => setOutput(name, text_escapeInvisible(value)),
		saveState: (name, value) => {
			try {
				saveState(name, value);
			}
			catch {
				// The post step can run without this value.
			}
		},
		summary: async (markdown) => {
			// A runner without a summary page sets no file; that is no reason to fail.
			if (process.env['GITHUB_STEP_SUMMARY'])
				await summary.addRaw(text_escapeInvisible(markdown), true).write();
		},
		// GitHub does not display JUnit reports.
		testReport: () => Promise.resolve(),
		fail: annotation(setFailed),
	};
};
const savedState = (name) => getState(name);
const inputText = (name) => getInput(name);
const truncateAnnotation = (text) => text.length <= ANNOTATION_LIMIT ? text : `${text.slice(0, ANNOTATION_LIMIT)} ... (the rest is in the log)`;

;// CONCATENATED MODULE: external "node:tty"
var external_node_tty_namespaceObject = require("node:tty");
;// CONCATENATED MODULE: ./src/ci/port.ts

const POST_STEP_STATE = {
	position: 'at',
	partialFilePrefix: 'partial',
	downloadDir: 'download',
	notification: 'notification',
	finished: 'finished',
};
const logDetail = (log, line) => log.collapsesGroups ? log.info(line) : log.debug(line);
const detectSystem = (env) => {
	if (env['GITHUB_ACTIONS'] === 'true')
		return 'github';
	if (env['GITLAB_CI'] === 'true')
		return 'gitlab';
	if (env['CI'] === 'woodpecker' || env['DRONE'] === 'true')
		return 'woodpecker';
	return 'command-line';
};
const isInCi = (env) => detectSystem(env) !== 'command-line' || Boolean(env['CI'] || env['JENKINS_URL'] || env['BUILD_URL']);
const AT_TERMINAL = '_ETCD_DEPLOY_AT_TERMINAL';
const isStartedAtTerminal = (env) => !isInCi(env) && (env[AT_TERMINAL] === 'true' || [0, 1, 2].some(external_node_tty_namespaceObject.isatty));

;// CONCATENATED MODULE: ./src/advised-command.ts

const builtCommands = new Set();
const remember = (command) => {
	// Word wrapping sees the command after `escapeForLog` was applied.
	builtCommands.add(command).add(text_escapeForLog(command));
	return command;
};
const shell = (syntax, ...values) => remember(String.raw({ raw: syntax }, ...values.map((value) => [value].flat().map(String).map(shellWord).join(' '))));
const inSequence = (...commands) => remember(commands.join(' && '));
const splitAtCommands = (message) => {
	const commands = commandsIn(message).sort((a, b) => b.length - a.length);
	if (commands.length === 0)
		return [{ text: message, isCommand: false }];
	const anyCommand = commands.map((command) => command.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
	return message
		.split(new RegExp(`(?<![\\w/-])(${anyCommand})(?![\\w/-])`))
		.map((text, index) => ({ text, isCommand: index % 2 === 1 }))
		.filter(({ text }) => text !== '');
};
const commandsIn = (message) => [...builtCommands].filter((command) => message.includes(command));
const unbreakableUnits = (text) => {
	const units = [];
	for (const piece of splitAtCommands(text)) {
		const [first, ...others] = piece.isCommand ? [piece.text] : piece.text.split(/ (?! )/);
		units.push(`${units.pop() ?? ''}${first}`, ...others);
	}
	return units;
};
const advised_command_endsWithCommand = (message) => splitAtCommands(message).at(-1)?.isCommand === true;
const punctuate = (message, mark) => advised_command_endsWithCommand(message) ? message : `${message}${mark}`;
const editProse = (message, edit) => splitAtCommands(message)
	.map(({ text, isCommand }) => (isCommand ? text : edit(text)))
	.join('');
const maskMessage = (message, mask) => {
	const masked = mask(message);
	if (masked !== message)
		for (const command of commandsIn(message))
			remember(mask(command));
	return masked;
};

;// CONCATENATED MODULE: ./src/failure.ts

const stateFromClauses = (stateClauses) => ({
	state: stateClauses.map(({ text }) => text).join(', '),
	stateClauses,
});
const clausesOfState = ({ state, stateClauses }) => stateClauses ?? (state ? [{ text: state }] : []);
const NOTHING_CHANGED = stateFromClauses([
	{ text: 'nothing was changed on any host', claimsNoChange: true },
]);
const FIX_LISTED_PROBLEMS = 'fix the problems listed here, then run again';
const errorChain = (error) => error instanceof Error
	? [error, ...(error instanceof AggregateError ? error.errors : [error.cause]).flatMap(errorChain)]
	: [];
const RUN_AGAIN = 'run again: the next run continues from here';
const RESUME = { next: RUN_AGAIN, nextRun: {}, fixFirst: '' };
const RETRY = { next: 'run again', nextRun: {}, fixFirst: '' };
const andThen = (first, second) => `${first}${endsWithCommand(first) ? ';' : ','} then ${second}`;
const retryAfter = (fix) => ({
	next: andThen(fix, 'run again'),
	nextRun: {},
	fixFirst: fix,
});
const retryWithOtherInputs = (change) => ({ ...retryAfter(change), nextRun: null });
const advisedRun = (operation, inputs) => ({
	set: { operation, ...inputs },
});
const nextStepOf = ({ next, nextRun, fixFirst, }) => next === undefined ? undefined : { next, nextRun, fixFirst };
const joinSteps = (steps) => ({
	next: [...new Set(steps.map(({ next }) => next))].join('; '),
	nextRun: steps.find(({ nextRun }) => nextRun !== undefined)?.nextRun,
});
const replaceFacts = (facts, more = {}) => ({
	...facts,
	...('next' in more && { nextRun: undefined, fixFirst: undefined }),
	...('what' in more && { whatInParts: undefined }),
	...('why' in more && { causes: undefined }),
	...('state' in more && { stateClauses: undefined }),
	...more,
});
class failure_Failure extends Error {
	facts;
	constructor(facts) {
		super(failureText(facts), facts.cause === undefined ? undefined : { cause: facts.cause });
		this.name = 'Failure';
		this.facts = facts;
	}
	withFacts(more) {
		return new failure_Failure(replaceFacts(this.facts, more));
	}
	withState(more) {
		const added = typeof more === 'string' ? [{ text: more }] : clausesOfState(more);
		return this.withFacts(stateFromClauses([...clausesOfState(this.facts), ...added]));
	}
}
class NoAnswer extends (/* unused pure expression or super */ null && (Error)) {
}
const kindsOf = (findings) => [
	...new Set(findings.map(({ kind }) => kind)),
];
const kindsAndAdviceOf = (findings) => {
	const runs = new Map(findings.flatMap(({ advice }) => (advice ? [[JSON.stringify(advice), advice]] : [])));
	return { kinds: kindsOf(findings), ...(runs.size > 0 && { advice: [...runs.values()] }) };
};
const listOfProblems = (items) => {
	const entries = items.map(({ where, what }) => [`${where}: ${what}`, { where, what: withoutPeriod(what) }]);
	return { each: entries.map(([text]) => text), problems: new Map(entries) };
};
const failure_errorSentence = (error) => error instanceof Error ? error.message : `unexpected failure: ${String(error)}`;
const withoutPeriod = (sentence) => endsWithCommand(sentence) ? sentence : sentence.replace(/\.$/, '');
const failure_errorClause = (error) => {
	if (!(error instanceof failure_Failure))
		return withoutPeriod(failure_errorSentence(error));
	const { what, why } = error.facts;
	return `${what}${why ? `: ${why}` : ''}`;
};
const failureFacts = (error) => {
	if (!(error instanceof failure_Failure))
		return { what: withoutPeriod(failure_errorSentence(error)) };
	const { what, where, why, state, next, each, kinds, advice, member } = error.facts;
	return { what, where, why, state, next, each, kinds, advice, member };
};
const failureTitle = ({ what, where }) => where && !what.startsWith(`${where} `) ? `${where}: ${what}` : what;
const failureHead = ({ what, where, why, state }) => `${failureTitle({ what, where })}${why ? `: ${why}` : ''}${state ? `; ${state}` : ''}`;
const failureItems = ({ each = [] }) => each.map((text) => text.replaceAll('\n', '\n  '));
const failureLines = (failure) => {
	const items = failureItems(failure);
	const { next } = failure;
	const sentence = `${failureHead(failure)}${next ? `; ${next}` : ''}`;
	return [
		punctuate(sentence, items.length > 0 ? ':' : sentence.endsWith('?') ? '' : '.'),
		...items.map((text) => `- ${text}`),
	];
};
const failureText = (failure) => failureLines(failure).join('\n');

;// CONCATENATED MODULE: external "node:fs/promises"
var promises_namespaceObject = require("node:fs/promises");
;// CONCATENATED MODULE: ./src/ci/run-url.ts

const githubRunUrl = (env, giteaVersion) => {
	const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_RUN_ID: id } = env;
	if (!server || !repository || !id)
		return '';
	const run = runNumberInUrl(env, giteaVersion);
	// The list of runs is better than a link that may open another run.
	return `${trimEndMatching(server, /\//)}/${repository}/actions${run ? `/runs/${run}` : ''}`;
};
const runNumberInUrl = (env, giteaVersion = '') => {
	const { GITHUB_RUN_ID: id, GITHUB_RUN_NUMBER: number } = env;
	if (env['FORGEJO_ACTIONS'] === 'true')
		return number;
	if (env['GITEA_ACTIONS'] !== 'true' || id === number)
		return id;
	const [, major, minor] = /^(\d+)\.(\d+)\./.exec(giteaVersion) ?? [];
	if (major === undefined)
		return undefined;
	return major === '1' && Number(minor) < 26 ? number : id;
};

;// CONCATENATED MODULE: external "node:stream/consumers"
var consumers_namespaceObject = require("node:stream/consumers");
;// CONCATENATED MODULE: external "node:net"
var external_node_net_namespaceObject = require("node:net");
;// CONCATENATED MODULE: ./src/runner/proxy.ts

const proxy_withProxyVariables = (url, start) => {
	const { env } = process;
	const [proxy, exceptions] = [proxyVariableFor(url), variableInUse('no_proxy')];
	const original = Object.fromEntries([proxy, exceptions].flatMap((name) => (name ? [[name, env[name]]] : [])));
	if (proxy && !env[proxy].includes('://'))
		env[proxy] = `http://${env[proxy]}`;
	if (exceptions && isInAnyRange(url.hostname, env[exceptions]))
		env[exceptions] += `,${url.hostname}`;
	try {
		return start();
	}
	finally {
		Object.assign(env, original);
	}
};
const proxy_proxyFor = async (url) => {
	const { getProxyUrl } = await Promise.resolve(/* import() */).then(__nccwpck_require__.bind(__nccwpck_require__, 495));
	const href = proxy_withProxyVariables(url, () => getProxyUrl(url.href));
	if (href === '')
		return undefined;
	const { host, protocol } = new URL(href);
	return {
		name: `the proxy ${host} (${proxyVariableFor(url)})`,
		isHttp: ['http:', 'https:'].includes(protocol),
	};
};
const proxyVariableFor = ({ protocol }) => variableInUse(`${protocol.slice(0, -1)}_proxy`);
const variableInUse = (name) => [name, name.toUpperCase()].find((spelling) => process.env[spelling]);
const isInAnyRange = (hostname, list) => {
	const ranges = new external_node_net_namespaceObject.BlockList();
	for (const item of list.split(',')) {
		const [, base = '', bits] = /^([^/]+)\/(\d{1,3})$/.exec(item.trim()) ?? [];
		if ((0,external_node_net_namespaceObject.isIP)(base) !== 0 && Number(bits) <= ((0,external_node_net_namespaceObject.isIP)(base) === 4 ? 32 : 128))
			ranges.addSubnet(base, Number(bits), familyOf(base));
	}
	const address = hostname.replace(/^\[|\]$/g, '');
	return (0,external_node_net_namespaceObject.isIP)(address) !== 0 && ranges.check(address, familyOf(address));
};
const familyOf = (address) => ((0,external_node_net_namespaceObject.isIP)(address) === 4 ? 'ipv4' : 'ipv6');

;// CONCATENATED MODULE: external "node:timers/promises"
var external_node_timers_promises_namespaceObject = require("node:timers/promises");
;// CONCATENATED MODULE: ./src/time/format.ts
const format_formatByteProgress = (bytes, total) => total === undefined || total === 0
	? formatMegabytes(bytes)
	: `${(bytes / 1e6).toFixed(1)} of ${formatMegabytes(total)} (${Math.floor((100 * bytes) / total)} %)`;
const formatMegabytes = (bytes) => `${(bytes / 1e6).toFixed(1)} MB`;
const fileTimestamp = (at) => at.toISOString().replace(/[-:]|\.\d+/g, '');
const sumOfUnits = (text, factors) => {
	if (text === '')
		return undefined;
	// The sticky flag makes each part begin where the previous one ended.
	const part = /(\d+(?:\.\d+)?)([a-z\u00b5\u03bc]{1,2})(?=\d|$)/y;
	let total = 0;
	while (part.lastIndex < text.length) {
		const [, number, unit = ''] = part.exec(text) ?? [];
		if (number === undefined || !Object.hasOwn(factors, unit))
			return undefined;
		total += Number(number) * (factors[unit] ?? 0);
	}
	return total;
};
const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const parseDuration = (text) => sumOfUnits(text, UNIT_MS);
const formatDuration = (ms) => {
	if (Math.round(ms) < 1000)
		return `${Math.round(ms)} ms`;
	if (Math.round(ms / 100) < 600)
		return `${(ms / 1000).toFixed(1)} s`;
	const seconds = Math.round(ms / 1000);
	return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
};
const formatTimestamp = (date) => date.toISOString().replace(/\.\d+Z$/, 'Z');
const formatTimeOfDay = (date) => `${date.toISOString().slice(11, 19)} UTC`;
const formatAge = (ms) => {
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

;// CONCATENATED MODULE: ./src/time/abort.ts


const pause = async (ms, signal) => {
	try {
		await (0,external_node_timers_promises_namespaceObject.setTimeout)(ms, undefined, signal ? { signal } : {});
	}
	catch (error) {
		// Node's AbortError hides the reason, which has the message for the user.
		signal?.throwIfAborted();
		throw error;
	}
};
const untilAborted = (work, signal) => new Promise((resolve, reject) => {
	if (!signal)
		return void work.then(resolve, reject);
	const abort = () => reject(signal.reason);
	if (signal.aborted)
		abort();
	else
		signal.addEventListener('abort', abort, { once: true });
	work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
});
const mustHurry = ({ aborted, reason }) => aborted && reason?.hasNoDeadline !== true;
const describeAbort = ({ reason }) => reason?.isSelfAbort ? 'the run stopped' : 'the run was cancelled';
const waitAtMost = (work, ms) => {
	const timer = new AbortController();
	return Promise.race([work, (0,external_node_timers_promises_namespaceObject.setTimeout)(ms, undefined, { signal: timer.signal })]).finally(() => timer.abort());
};
const rejectIfLate = async (work, ms) => {
	const results = await waitAtMost(Promise.all([work]), ms);
	if (results === undefined)
		throw new Error(`no answer within ${formatDuration(ms)}`);
	return results[0];
};

;// CONCATENATED MODULE: ./src/forge/api.ts







const TIMEOUT_MS = 20_000;
const MAX_REDIRECTS = 3;
const PAGE_SIZE = 100;
const MAX_PAGES = 100;
const ATTEMPTS = 3;
const FIRST_BACKOFF_MS = 1000;
const MAX_WAIT_MS = 60_000;
class ApiFailure extends failure_Failure {
	status;
	retryAfterMs;
	constructor(why, 
	status = 0, 
	retryAfterMs) {
		super({ what: 'an API request failed', why });
		this.status = status;
		this.retryAfterMs = retryAfterMs;
	}
	get isDenied() {
		return this.retryAfterMs === undefined && [403, 404, 410].includes(this.status);
	}
}
const openApi = (settings) => {
	const base = new URL(`${trimEndMatching(settings.url, /\//)}/`);
	const isGitea = base.pathname.endsWith('/api/v1/');
	const call = async (method, path, body) => {
		const url = new URL(path, base);
		const label = `${method} ${url.origin}${url.pathname}`;
		const reply = await sendWithinServer(settings, method, url, body).catch((error) => {
			settings.signal?.throwIfAborted();
			throw new ApiFailure(`${label}: ${visibleLine(failure_errorSentence(error))}`, 0, 0);
		});
		return { data: parseReply(label, reply), link: String(reply.headers['link'] ?? '') };
	};
	return {
		isGitea,
		request: async (method, path, body) => (await call(method, path, body)).data,
		list: async (path, query = {}) => {
			const items = new Map();
			for (let page = 1; page <= MAX_PAGES; page++) {
				const paging = { [isGitea ? 'limit' : 'per_page']: String(PAGE_SIZE), page: String(page) };
				const search = new URLSearchParams({ ...query, ...paging }).toString();
				// Gitea has null for some empty lists.
				const { data, link } = await call('GET', `${path}?${search}`);
				if (data !== null && !Array.isArray(data))
					throw new ApiFailure(`${path} is not a list`);
				const sizeBefore = items.size;
				for (const item of (data ?? []))
					items.set(item.id, item);
				// Some of Gitea's lists have no Link header, and others ignore the page number.
				if (isGitea ? items.size === sizeBefore : !link.includes('rel="next"'))
					return [...items.values()];
			}
			throw new ApiFailure(`${path} has more than ${MAX_PAGES} pages`);
		},
	};
};
const sendWithinServer = async ({ token, signal }, method, first, body) => {
	const client = new lib.HttpClient('etcd-deploy', [], { allowRedirects: false, socketTimeout: 2 * TIMEOUT_MS });
	const headers = {
		accept: 'application/vnd.github+json',
		authorization: `Bearer ${token}`,
		...(body && { 'content-type': 'application/json' }),
	};
	const send = async (url) => {
		const response = await proxy_withProxyVariables(url, () => client.request(method, url.href, body ? JSON.stringify(body) : null, headers));
		const { statusCode: status = 0, headers: received } = response.message;
		return { status, headers: received, text: await (0,consumers_namespaceObject.text)(response.message) };
	};
	for (let [url, redirects] = [first, 0];; redirects++) {
		const reply = await untilAborted(rejectIfLate(send(url), TIMEOUT_MS), signal);
		const { location } = reply.headers;
		if (![301, 302, 307, 308].includes(reply.status) || !location || redirects === MAX_REDIRECTS)
			return reply;
		url = new URL(location, url);
		if (url.origin !== first.origin)
			return reply;
	}
};
const parseReply = (label, reply) => {
	const { status, text } = reply;
	const outcome = `${label} returned ${status}`;
	if (status >= 400) {
		const { message } = text_jsonFields(text);
		const detail = typeof message === 'string' && message !== '' ? ` (${visibleLine(message)})` : '';
		const waitMs = rateLimitWaitMs(reply);
		if (waitMs === undefined)
			throw new ApiFailure(outcome + detail, status, status >= 500 ? 0 : undefined);
		throw new ApiFailure(`${outcome}: the rate limit ends in ${formatDuration(waitMs)}`, status, waitMs);
	}
	if (status >= 300)
		throw new ApiFailure(`${outcome}, a redirect to another server or in a loop`, status);
	try {
		return JSON.parse(text);
	}
	catch {
		throw new ApiFailure(`${outcome} without JSON`, status);
	}
};
const rateLimitWaitMs = ({ status, headers, text }) => {
	if (status !== 403 && status !== 429)
		return undefined;
	const after = Number(headers['retry-after']);
	if (after >= 0)
		return after * 1000;
	const reset = Number(headers['x-ratelimit-reset']);
	if (headers['x-ratelimit-remaining'] === '0' && reset > 0)
		return Math.max(0, reset * 1000 - Date.now());
	return status === 429 || /rate limit/i.test(text) ? MAX_WAIT_MS : undefined;
};
const withRetries = async (work, { log, signal }) => {
	for (let attempt = 1;; attempt++) {
		try {
			return await work();
		}
		catch (error) {
			if (!(error instanceof ApiFailure) || attempt === ATTEMPTS)
				throw error;
			if (error.retryAfterMs === undefined || error.retryAfterMs > MAX_WAIT_MS)
				throw error;
			const waitMs = Math.max(error.retryAfterMs, FIRST_BACKOFF_MS * 2 ** (attempt - 1));
			log(`${error.facts.why}. Retrying in ${formatDuration(waitMs)}.`);
			await pause(waitMs, signal);
		}
	}
};
const api_unlessDenied = (request) => request.catch((error) => {
	if (error instanceof ApiFailure && error.isDenied)
		return undefined;
	throw error;
});
const ENABLE_ISSUES = "enable issues in the repository's settings";
const explainApiError = (error, permissions) => {
	const why = (error instanceof ApiFailure && error.facts.why) || failure_errorSentence(error).replace(/\.$/, '');
	if (!(error instanceof ApiFailure))
		return { why, next: "check the runner's GITHUB_ variables" };
	if (error.status === 401)
		return { why, next: 'check that github-token is valid for this server' };
	if (error.status === 410)
		return { why, next: ENABLE_ISSUES };
	// Gitea answers 404 if issues are disabled.
	const otherwise = error.status === 404 && permissions.includes('issues') ? `, or ${ENABLE_ISSUES}` : '';
	if (error.isDenied)
		return { why, next: `add ${permissions} to the job's permissions${otherwise}` };
	if (error.status < 400)
		return {
			why,
			next: 'check that the runner reaches GITHUB_API_URL; set HTTPS_PROXY for a proxy, and NODE_EXTRA_CA_CERTS for a private CA',
		};
	const isTemporary = error.retryAfterMs !== undefined;
	return {
		why,
		next: isTemporary ? 'run the workflow again later' : 'fix the problem that the server reports',
	};
};

;// CONCATENATED MODULE: ./src/forge/repository.ts




const requireVariable = (env, name) => {
	const value = env[name];
	if (!value)
		throw new Error(`the runner did not set ${name}`);
	return value;
};
const readEvent = async (env) => text_jsonFields(await (0,promises_namespaceObject.readFile)(requireVariable(env, 'GITHUB_EVENT_PATH'), 'utf8'));
const pullRequestOfEvent = async (env) => {
	const event = await readEvent(env);
	const { number, head } = (event['pull_request'] ?? {});
	return number && head?.sha ? { number, commit: head.sha } : undefined;
};
const encodePath = (name) => name.split('/').map(encodeURIComponent).join('/');
const openRepository = async ({ env, token, signal }) => {
	const url = requireVariable(env, 'GITHUB_API_URL');
	const path = `repos/${requireVariable(env, 'GITHUB_REPOSITORY')}`;
	const api = openApi({ url, token, signal });
	return { api, path, login: await ownLogin(api, url, env) };
};
const ownLogin = async (api, url, env) => {
	const user = await api_unlessDenied(api.request('GET', 'user'));
	if (user !== undefined)
		return user.login;
	if (api.isGitea)
		return env['FORGEJO_ACTIONS'] === 'true' ? 'forgejo-actions' : 'gitea-actions';
	const graphql = /\/api\/v3\/?$/.test(url) ? '../graphql' : 'graphql';
	const reply = await api_unlessDenied(api.request('POST', graphql, { query: '{ viewer { login } }' }));
	return `${(reply?.data?.viewer?.login ?? 'github-actions').replace(/\[bot\]$/, '')}[bot]`;
};
const runUrl = async ({ api }, env) => {
	const server = api.isGitea
		? await api_unlessDenied(api.request('GET', 'version'))
		: undefined;
	return githubRunUrl(env, server?.version);
};
const markerOf = (subject) => `<!-- etcd ${subject}:`;
const ownPosts = ({ login }, posts, subjects) => posts.filter(({ user, body }) => user?.login === login && subjects.some((each) => body?.startsWith(markerOf(each))));

;// CONCATENATED MODULE: ./src/forge/alert-issue.ts

const findOpenIssues = async (repository, subjects) => {
	const { api, path, login } = repository;
	// Gitea cannot filter by the account of its workflows.
	const filter = api.isGitea ? { type: 'issues' } : { creator: login };
	const open = await api.list(`${path}/issues`, { state: 'open', ...filter });
	return ownPosts(repository, open, subjects).filter((issue) => !issue.pull_request);
};
const RECORD = /^.*\r?\n<!-- findings: (\S*) -->/;
const recordLine = (findings) => {
	const entries = findings.map(({ kind, member, source, isPartial }) => [kind, Buffer.from(member).toString('hex'), source, isPartial ? 'partial' : 'full'].join('/'));
	return `<!-- findings: ${[...new Set(entries)].join(',')} -->`;
};
const recordedFindings = (issue) => (RECORD.exec(issue?.body ?? '')?.[1]?.match(/[^,]+/g) ?? []).map((entry) => {
	const [kind = '', member = '', source = '', extent] = entry.split('/');
	return { kind, member: Buffer.from(member, 'hex').toString(), source, isPartial: extent === 'partial' };
});
const covers = (coverage, { kind, source, isPartial }) => coverage !== undefined &&
	[source, 'hosts'].includes(coverage.source) &&
	(isPartial || !coverage.uncheckedKinds.includes(kind));
const uncheckedKinds = (issue, coverage) => [
	...new Set(recordedFindings(issue).flatMap((finding) => (covers(coverage, finding) ? [] : finding.kind))),
];
const withRecord = (body, findings) => {
	if (findings.length === 0)
		return body;
	const [marker = ''] = /^.*/.exec(body) ?? [];
	return `${marker}\n${recordLine(findings)}${body.slice((RECORD.exec(body)?.[0] ?? marker).length)}`;
};
const updateIssue = async ({ subjects, problem, coverage }, access) => {
	const repository = await openRepository(access);
	const issues = await findOpenIssues(repository, subjects);
	if (problem)
		return report({ subject: subjects[0], problem, coverage }, issues.at(-1), repository, access);
	for (const issue of issues) {
		const unchecked = uncheckedKinds(issue, coverage);
		if (unchecked.length > 0) {
			access.ci.info(`The issue stays open, because this run could not check all that it reports (${unchecked.join(', ')}). If that is fixed, close it: ${issue.html_url}`);
			continue;
		}
		const recovered = `Recovered: [this run](${await runUrl(repository, access.env)}) passed.`;
		await commentAndEdit(repository, issue, recovered, { state: 'closed' });
		access.ci.info(`Closed the issue: ${issue.html_url}`);
	}
};
const commentAndEdit = async ({ api, path }, { number }, body, edit) => {
	await api.request('POST', `${path}/issues/${number}/comments`, { body });
	await api.request('PATCH', `${path}/issues/${number}`, edit);
};
const report = async ({ subject, problem, coverage }, issue, repository, { ci, env }) => {
	const { api, path } = repository;
	const { fingerprint, markdown, findings = [], isOnlyRisk } = problem;
	const marker = `${markerOf(subject)} ${fingerprint} -->`;
	const result = isOnlyRisk ? 'found a lasting risk' : 'failed';
	const lead = `[This run](${await runUrl(repository, env)}) ${result}, and its log has the full output:`;
	const text = [marker, lead, markdown].join('\n\n');
	const recorded = recordedFindings(issue);
	const record = [...recorded, ...findings];
	const title = `etcd ${subject} ${isOnlyRisk ? 'found a risk' : 'failed'}`;
	const body = withRecord(text, record);
	if (issue === undefined) {
		const opened = await api.request('POST', `${path}/issues`, { title, body });
		return ci.info(`Opened an issue: ${opened.html_url}`);
	}
	const present = issue.body ?? '';
	// A run that passed must not replace the description of a problem that it could not check.
	const keepsText = isOnlyRisk && uncheckedKinds(issue, coverage).length > 0;
	const hasNewFinding = findings.some(({ kind, member }) => !recorded.some((old) => old.kind === kind && old.member === member));
	if (hasNewFinding || (!keepsText && !present.startsWith(marker))) {
		await commentAndEdit(repository, issue, text, keepsText ? { body: withRecord(present, record) } : { title, body });
		return ci.info(`Updated the issue: ${issue.html_url}`);
	}
	// A risk can last for weeks. An edit keeps its figures current, and notifies nobody.
	if (isOnlyRisk && !keepsText && !present.includes(markdown.trim()))
		await api.request('PATCH', `${path}/issues/${issue.number}`, { body });
	ci.info(`The issue already reports this: ${issue.html_url}`);
};

;// CONCATENATED MODULE: ./src/forge/plan-comment.ts

const planMarker = (subject, { commit, digest }) => `${markerOf(subject)} ${commit} ${digest} -->`;
const plan_comment_parsePlanMarker = (body) => {
	const [, commit, digest = ''] = /^<!-- etcd [^:\n]+: ([0-9a-f]{40,64}) ([0-9a-f]{64})? -->/.exec(body) ?? [];
	return commit === undefined ? undefined : { commit, digest };
};
const hasPlan = ({ body }, { digest, equivalentDigests = [] }) => digest !== '' && [digest, ...equivalentDigests].includes(plan_comment_parsePlanMarker(body ?? '')?.digest ?? '');
const findPlanComment = async (repository, pull, subjects) => {
	const comments = await repository.api.list(`${repository.path}/issues/${pull}/comments`);
	return ownPosts(repository, comments, subjects).at(-1);
};

;// CONCATENATED MODULE: ./src/forge/pushes.ts


const pushes_pusherOf = (repository, pull, commit) => unlessDenied((repository.api.isGitea ? pusherInTimeline : pusherInActivity)(repository, pull, commit));
const pusherInActivity = async ({ api, path }, { head }, commit) => {
	const query = new URLSearchParams({ ref: `refs/heads/${head.ref}`, per_page: '100' }).toString();
	const newestFirst = await api.request('GET', `${path}/activity?${query}`);
	// Restoring a deleted branch is a later activity with the same commit.
	return newestFirst.findLast(({ after }) => after === commit)?.actor?.login;
};
const pusherInTimeline = async ({ api, path }, { number }, commit) => {
	const events = await api.list(`${path}/issues/${number}/timeline`);
	const push = events.find(({ type, body }) => {
		const commits = type === 'pull_push' && jsonFields(body)['commit_ids'];
		return Array.isArray(commits) && commits.includes(commit);
	});
	return push?.user?.login;
};

;// CONCATENATED MODULE: ./src/forge/reviews.ts


const DECISIONS = ['APPROVED', 'DISMISSED', 'CHANGES_REQUESTED', 'REQUEST_CHANGES'];
const latestReviews = async ({ api, path }, pull) => {
	const reviews = await api.list(`${path}/pulls/${pull}/reviews`);
	return new Map(reviews.flatMap((review) => review.user && DECISIONS.includes(review.state) ? [[review.user.login, review]] : []));
};
const isApproval = ({ state, dismissed }) => state === 'APPROVED' && !dismissed;
const coversCommit = (review, head) => review.commit_id === head || review.stale === false;
const followsComment = (review, comment) => Date.parse(review.submitted_at ?? '') > Date.parse(comment.updated_at);
const isCommentApproved = async (repository, { number, commit }, comment) => [...(await latestReviews(repository, number)).values()].some((review) => isApproval(review) && coversCommit(review, commit) && followsComment(review, comment));
const findApprover = async (repository, pull, comment) => {
	const plannedCommit = parsePlanMarker(comment.body ?? '')?.commit;
	const objections = [];
	let allowsMerge = false;
	let hasOwnPush = false;
	for (const [login, review] of await latestReviews(repository, pull.number)) {
		// GitHub may have moved the review to a commit of someone who only updated the branch.
		const commits = new Set([review.commit_id ?? pull.head.sha, plannedCommit ?? pull.head.sha]);
		const pushers = await Promise.all([...commits].map((commit) => pusherOf(repository, pull, commit)));
		const isValidForServer = isApproval(review) && (await canWrite(repository, login, review));
		const objection = objectionTo(review, { pull, comment, pushers }, repository.login) ??
			(isValidForServer ? undefined : 'has no write access');
		if (objection === undefined)
			return { reviewer: login, isPusherKnown: !pushers.includes(undefined) };
		objections.push(`${login} ${objection}`);
		allowsMerge ||= isValidForServer;
		hasOwnPush ||= objection === APPROVED_OWN_PUSH;
	}
	return { objections: hasOwnPush ? [...objections, UPDATE_ADVICE] : objections, allowsMerge };
};
const APPROVED_OWN_PUSH = 'pushed the commit that they approved';
const UPDATE_ADVICE = '"Update branch" counts as a push, so let the author update the branch, or have a third person approve';
const objectionTo = (review, { pull, comment, pushers }, tokenLogin) => {
	const { user, state } = review;
	if (state === 'DISMISSED' || review.dismissed)
		return 'submitted a review that was dismissed';
	if (state !== 'APPROVED')
		return 'requested changes';
	if (user?.login === pull.user?.login)
		return 'is the author of the pull request';
	if (!coversCommit(review, pull.head.sha))
		return 'approved an earlier commit';
	if (pushers.includes(user?.login))
		return APPROVED_OWN_PUSH;
	if (user?.login === tokenLogin)
		return 'is the account that posts the plan';
	if (user?.type === 'Bot')
		return 'is a bot';
	return followsComment(review, comment) ? undefined : 'approved before the plan comment was last changed';
};
const canWrite = async ({ api, path }, login, review) => {
	if (api.isGitea)
		return review.official === true;
	const { permission } = await api.request('GET', `${path}/collaborators/${encodeURIComponent(login)}/permission`);
	return permission === 'admin' || permission === 'write';
};

;// CONCATENATED MODULE: ./src/forge/notify.ts
// Posts the plan comment, or opens and closes the alert issue. The post step bundles this file too.





const KINDS = {
	comment: { what: 'The plan comment could not be posted', permissions: '"pull-requests: write"' },
	issue: { what: 'The issue could not be opened, updated or closed', permissions: '"issues: write"' },
};
const notify = async (notification, access, failJob = (message) => access.ci.warning(message)) => {
	const { ci, signal } = access;
	const send = () => notification.kind === 'comment' ? updateComment(notification, access) : updateIssue(notification, access);
	try {
		await withRetries(send, { log: (line) => ci.info(line), signal });
	}
	catch (error) {
		if (signal?.aborted)
			return false;
		const { what, permissions } = KINDS[notification.kind];
		const { why, next } = explainApiError(error, permissions);
		const message = (state) => `${what}.\n  Cause: ${why}.\n  State: ${state}.\n  Next:  ${next}.`;
		if (notification.kind === 'issue' && notification.problem?.isOnlyRisk)
			failJob(message('the check passed, but its warnings include a lasting risk, so the job fails instead'));
		else
			ci.warning(message("the operation's result is not affected"));
	}
	return true;
};
const updateComment = async (notification, access) => {
	const { cluster, subjects, digest, markdown } = notification;
	const { ci, env } = access;
	const pull = await pullRequestOfEvent(env);
	if (pull === undefined)
		return ci.warning('No plan comment was posted, because no pull request started this run.');
	const repository = await openRepository(access);
	const { api, path } = repository;
	const existing = await findPlanComment(repository, pull.number, subjects);
	const isSamePlan = existing && hasPlan(existing, notification);
	if (isSamePlan && (await isCommentApproved(repository, pull, existing)))
		return ci.info(`The plan is unchanged, so its comment and its approval stay: ${existing.html_url}`);
	const body = [
		planMarker(subjects[0], { commit: pull.commit, digest }),
		`Cluster \`${cluster}\` after merging ${pull.commit} ([log](${await runUrl(repository, env)})):`,
		markdown,
	].join('\n\n');
	const comment = existing
		? await api.request('PATCH', `${path}/issues/comments/${existing.id}`, { body })
		: await api.request('POST', `${path}/issues/${pull.number}/comments`, { body });
	ci.info(`${existing ? 'Updated' : 'Posted'} the plan comment: ${comment.html_url}`);
};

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
const GITLAB = {
	quote: (value) => value.split('$').join('$$'),
	maxBytes: 5 * 1024,
	maxLines: 20,
};
const PREFIX = 'ETCD_DEPLOY_OUTPUT_';
const LISTS = (/* unused pure expression or super */ null && (['snapshots', 'findings', 'remaining']));
const formatDotenv = (outputs, { quote, maxBytes, maxLines }) => {
	const lines = new Map([...outputs].map(([name, value]) => [name, dotenvLine(name, quote(oneLine(value)))]));
	// Drop blank lines first, so that they do not use up the limits.
	const blank = [...outputs].filter(([name, value]) => value === '' || (LISTS.includes(name) && ['[]', 'null'].includes(value)));
	for (const [name] of blank.reverse().slice(0, Math.max(0, lines.size - maxLines)))
		lines.delete(name);
	const leftOut = [];
	// `findings` is dropped first, so that it never displaces an output that older pipelines read.
	const weight = (name) => (name === 'findings' ? Infinity : byteLength(lines.get(name)));
	const byLength = [...lines.keys()].sort((a, b) => weight(b) - weight(a));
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
const dotenvLine = (name, value) => `${PREFIX}${name.toUpperCase().replaceAll('-', '_')}=${value}\n`;
const byteLength = (line = '') => Buffer.byteLength(line);
const oneLine = (value) => value.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim();
const FILES = {
	outputs: 'etcd-deploy.env',
	summary: 'etcd-deploy-summary.md',
	testReport: 'etcd-deploy-junit.xml',
	metrics: 'etcd-deploy.prom',
};
const fileCi = (log, { directory, dialect, setFailed }) => {
	if (directory !== undefined)
		removeEarlierResults(directory);
	const outputs = new Map();
	const logged = new Set();
	const logOnce = (what, print) => {
		if (!logged.has(what))
			print();
		logged.add(what);
	};
	const write = (name, text) => {
		if (directory === undefined)
			return;
		mkdirSync(directory, { recursive: true });
		writeFileSync(join(directory, name), escapeInvisible(text));
	};
	return {
		...log,
		mask: () => { },
		saveState: () => { },
		output: (name, value) => {
			// The metrics need their line ends, so they get a file of their own.
			outputs.set(name, name === 'metrics' ? '' : value);
			const { text, leftOut } = formatDotenv(outputs, dialect);
			for (const left of leftOut) {
				logOnce(left, () => log.notice(`${FILES.outputs} omits ${left}, because the file would be too large; the other result files have it`));
			}
			try {
				write(FILES.outputs, text);
				if (name === 'metrics' && value !== '')
					write(FILES.metrics, value);
			}
			catch (error) {
				// This error must not hide the result of the run.
				logOnce('', () => log.warning(`the outputs could not be written: ${errorSentence(error)}`));
			}
		},
		// `async` turns a write error into a rejection, as callers expect.
		summary: async (markdown) => write(FILES.summary, markdown),
		testReport: async (junit) => write(FILES.testReport, junit),
		fail: (sentence) => {
			log.error(sentence);
			setFailed();
		},
	};
};
const reportName = (startedAt) => `etcd-deploy-report-${startedAt.replace(/[^0-9]/g, '')}.json`;
const containsResults = (directory) => Object.values(FILES).some((name) => (0,external_node_fs_namespaceObject.existsSync)((0,external_node_path_namespaceObject.join)(directory, name)));
const isResultFileName = (name) => Object.values(FILES).includes(name) || /^etcd-deploy-report-\d+\.json$/.test(name);
const removeEarlierResults = (directory) => {
	try {
		for (const name of readdirSync(directory).filter(isResultFileName))
			rmSync(join(directory, name), { force: true });
	}
	catch {
		// Either the directory does not exist, or writing to it will fail too and report the error.
	}
};

;// CONCATENATED MODULE: ./src/inputs/tilde.ts
// The post step bundles this file, so it imports nothing of the other inputs.

const expandTilde = (path, env = process.env) => path.replace(/^~(?=\/|$)/, () => env.HOME || (0,external_node_os_namespaceObject.homedir)());

;// CONCATENATED MODULE: ./src/run-environment.ts






const detectEnvironment = (system, env, resultsDir = '', cwd = process.cwd()) => {
	const agentSocket = env['SSH_AUTH_SOCK'];
	if (system === 'github') {
		// The runner empties this directory after the job.
		const tempDir = env['RUNNER_TEMP'] || (0,external_node_path_namespaceObject.join)((0,external_node_os_namespaceObject.tmpdir)(), 'etcd-deploy');
		const cacheDir = (0,external_node_path_namespaceObject.join)(env['RUNNER_TOOL_CACHE'] || tempDir, 'etcd-deploy');
		const actor = env['GITHUB_ACTOR'] ?? '';
		return { runUrl: githubRunUrl(env), actor, agentSocket, cacheDir, tempDir, resultsDir: tempDir };
	}
	// The cache is in the user's home, because another user could create a predictable path in /tmp first.
	const cacheDir = (0,external_node_path_namespaceObject.join)(env['XDG_CACHE_HOME'] || expandTilde('~/.cache', env), 'etcd-deploy');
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
		...(isStartedAtTerminal(env) && { isAtTerminal: true }),
		resultsDir: expandTilde(resultsDir || env['ETCD_DEPLOY_RESULTS_DIR'] || '', env) ||
			(system !== 'command-line' || isInCi(env) || containsResults(cwd) ? cwd : undefined),
	};
};
const firstVariableSet = (env, names) => names.map((name) => env[name] ?? '').find((value) => value !== '') ?? '';

;// CONCATENATED MODULE: ./src/report/redact.ts


const MIN_LINE_LENGTH = 8;
const COMMON_LINE = /^-----|^(?:Proc-Type|DEK-Info|Comment):/;
const MASK = '***';
const makeRedactor = (secrets) => {
	const needles = [...new Set(secrets.flatMap(secretPartsToHide).flatMap(withQuotedForm))];
	if (needles.length === 0)
		return (text) => text;
	const mask = (text) => maskSpans(text, needles.flatMap((needle) => findOccurrences(needle, text)));
	return (text) => maskMessage(text, mask);
};
const withQuotedForm = (secret) => [secret, singleQuoted(secret).slice(1, -1)];
const secretPartsToHide = (secret) => {
	const whole = secret.trim();
	if (whole === '')
		return [];
	// Output usually shows a key line by line. Some secrets have their line ends written as `\n`, which may
	// also be part of the secret itself.
	const lines = [/\r\n|\r|\n/, /\r\n|\r|\n|\\r|\\n/]
		.flatMap((end) => whole.split(end))
		.map((line) => line.trim());
	return [whole, ...lines.filter((line) => line.length >= MIN_LINE_LENGTH && !COMMON_LINE.test(line))];
};
const findOccurrences = (needle, text) => {
	const spans = [];
	let [start, end] = [0, 0];
	for (let at = text.indexOf(needle); at !== -1; at = text.indexOf(needle, at + 1)) {
		if (at > end) {
			if (end > 0)
				spans.push([start, end]);
			start = at;
		}
		end = at + needle.length;
	}
	return end > 0 ? [...spans, [start, end]] : spans;
};
const maskSpans = (text, spans) => {
	const pieces = [];
	let end = -1;
	for (const span of [...spans].sort(([a], [b]) => a - b)) {
		if (span[0] > end)
			pieces.push(text.slice(Math.max(end, 0), span[0]), MASK);
		end = Math.max(end, span[1]);
	}
	return pieces.join('') + text.slice(Math.max(end, 0));
};
const maskableLines = (secret) => [...new Set(secretPartsToHide(secret))].filter((part) => !/[\r\n]/.test(part));
const MIN_LENGTH_IN_NAMES = 12;
const ENUM_FIELDS = new Set([
	'kind',
	'kinds',
	'operation',
	'phase',
	'parts',
	'act',
	'asBefore',
	'latencyMethod',
	'severity',
	'result',
]);
const IDENTIFIER_FIELDS = new Set(('name of time member members memberId id endpoint clusterId leader peerUrls clientUrls version storageVersion to from took raftTerm raftIndex ' +
	'alarms path sha256 revision planDigest startedAt runUrl reportPath rolled reverted untouched before after keep onlyHosts').split(' '));
const redactAll = (data, redaction) => redactField('', data, redaction);
const redactField = (field, data, redaction) => {
	if (typeof data === 'string') {
		if (ENUM_FIELDS.has(field))
			return data;
		return IDENTIFIER_FIELDS.has(field) ? redaction.redactName(data) : redaction.redact(data);
	}
	if (Array.isArray(data))
		return data.map((item) => redactField(field, item, redaction));
	if (typeof data !== 'object' || data === null || Object.getPrototypeOf(data) !== Object.prototype)
		return data;
	return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, redactField(key, value, redaction)]));
};
const makeSecretRegistry = () => {
	const secrets = [];
	// A run can add hundreds of keys in a row, so each redactor is rebuilt only when it is next used.
	let textRedactor;
	let nameRedactor;
	const longSecrets = () => secrets.filter((known) => known.trim().length >= MIN_LENGTH_IN_NAMES);
	return {
		add: (secret) => {
			secrets.push(secret);
			textRedactor = nameRedactor = undefined;
		},
		redact: (shown) => (textRedactor ??= makeRedactor(secrets))(shown),
		redactName: (shown) => (nameRedactor ??= makeRedactor(longSecrets()))(shown),
	};
};

;// CONCATENATED MODULE: ./src/partial-downloads.ts



const PARTIAL_SNAPSHOT = /^etcd-[0-9a-f]{1,16}-\d{8}T\d{6}Z-rev\d{1,20}\.db(?:\.age)?\.part$/;
const TOUCH_EVERY_MS = 250;
const ABANDONED_AFTER_MS = 5000;
const keepInUse = (file) => {
	const touch = () => void file.utimes(new Date(), new Date()).catch(() => undefined);
	const timer = setInterval(touch, TOUCH_EVERY_MS).unref();
	return () => clearInterval(timer);
};
const removeAbandonedDownloads = async (directory) => {
	const modifiedAt = async (name) => (await (0,promises_namespaceObject.lstat)((0,external_node_path_namespaceObject.join)(directory, name)).catch(() => undefined))?.mtimeMs;
	const removeIfAbandoned = async (name) => {
		const before = await modifiedAt(name);
		for (let waited = 0; waited < ABANDONED_AFTER_MS; waited += TOUCH_EVERY_MS) {
			await (0,external_node_timers_promises_namespaceObject.setTimeout)(TOUCH_EVERY_MS);
			if ((await modifiedAt(name)) !== before)
				return [];
		}
		return (0,promises_namespaceObject.unlink)((0,external_node_path_namespaceObject.join)(directory, name)).then(() => [name], () => []);
	};
	const names = (await (0,promises_namespaceObject.readdir)(directory).catch(() => [])).filter((name) => PARTIAL_SNAPSHOT.test(name));
	return (await Promise.all(names.map(removeIfAbandoned))).flat();
};

;// CONCATENATED MODULE: external "node:crypto"
var external_node_crypto_namespaceObject = require("node:crypto");
;// CONCATENATED MODULE: external "node:stream/promises"
var external_node_stream_promises_namespaceObject = require("node:stream/promises");
;// CONCATENATED MODULE: external "node:zlib"
var external_node_zlib_namespaceObject = require("node:zlib");
;// CONCATENATED MODULE: ./src/etcd/releases/release-digests.json
var release_digests_namespaceObject = /*#__PURE__*/JSON.parse('{"sc":{"3.7.5":{"amd64":"c94423a71b2fd7ce4f291968ae7d7bc76194ee16b99d2d8a83001f25f64712b4","arm64":"f213bf7cad661ff125d07dae8f9453425861a214e27946eab7d71babba20b9db","ppc64le":"037bda0ae81dee584a65c874f4176a3566d24eb1d3468ad7c903888d559940fb"},"3.7.4":{"amd64":"a0d47d07d081c12611fe69dc81a16ae8dd758401c0fe3a83d508823a1dac558e","arm64":"3f5d12a3b4119141bd5bc80a0a895100d049d6c85a2c76b1bb767204a899024a","ppc64le":"2a5bbae04d5f027f51b67d4ffbc6675d580e08d61e1027c33752393c6a596148"},"3.7.3":{"amd64":"5dfa9cc3b3ce3b4b491fbcc2057d3daa166bcc6676f743fcd20f8e5760cb9775","arm64":"ce4c08f5f43d99f0d1993552ce2906829c0366077a97e5e52529337f151a29fb","ppc64le":"acf0702f8bfffbc1c7252a1d588fc243028a0665af368f4d2d32b02955a0ff32"},"3.7.2":{"amd64":"3a3679bc51a4ee9d30bccea1da7cd4fe62c6fc1d2ca1255068d2c53bf3026135","arm64":"5e3ff99d428fabfcefdc95348f6560d1efe835f7b2d1ab3334fe0831076966b7","ppc64le":"39842713685c2d33e7642be0e831d4158e3fd7022138356676c947322c0f64d3"},"3.7.1":{"amd64":"e8cd3fa8064c98137c5dbd78b76f969417ace84efb83c481041d7a52ffdd8fb9","arm64":"d7e25e08f694b6ed7792fc7b7a891fe2c3f3d3dccfe2f3bfdb1547b0eb75b6da","ppc64le":"7518b3f13963d600127c8a38f7b9a56dd8335130886df96a46c975021b33fd57"},"3.7.0":{"amd64":"b05cb07f5686dab8f9cdab89986b44f0dd24aaf5c627176aff325e21fa56f9f0","arm64":"e61a0954fe6a3003ee20f45e773e12e15c58323ea485deb8a55d065170cdafe8","ppc64le":"4e1096e501c31fae248c5004ed000959ae4a34ca4ab8d01cc7d798b97d0ca029"},"3.6.18":{"amd64":"3482439e0971c6f538b477356fc86825c3a792d2a8d5e67b15550b552e35f3cb","arm64":"99804bec39d07ab315e28e37c0428d6da995908d81b8a21a5cfd91b2f3a5c577","ppc64le":"97f713a6ab0c8be6d5537333b005fafde945dd358051a0887317202e71fd129e"},"3.6.17":{"amd64":"5c6365e03d0c81f605458f3f9a115f6daaebca08d1fb42d3ab0f1a38fd30909c","arm64":"cb49ad3c3a722957c8ddfd77870539f7db89d00c2a970c014dead2cb62792814","ppc64le":"7ff58fcefe10d4a1fe624156ad5fcc81cef54519db10d0fe4fcbfdf5f7a8fa79"},"3.6.16":{"amd64":"c8c0d96d8292ef085deabbf735e9561d3d396768e4d606df005aa25964f21911","arm64":"ad756ff27ba21e3488cfb84d00f3f4ad8d9b60a93e20f5be5b230a4aab1dc053","ppc64le":"2e78ed67f5e900f742042cf45f462e8cfa34464bc83f409715834553b3dc6c45"},"3.6.15":{"amd64":"b51d86e6bff2168de5ba8cd631c0fe6c785c7a1b32b083079f5677d6b7e2772c","arm64":"567d9b8fa9e75b349600d2b64ef9bf6bc6d512cea75a2ce1c39b1b3046131244","ppc64le":"058abb6004e03ab59166889eaaf5a56c04e5005571a491a6d8f6038c94f5b811"},"3.6.14":{"amd64":"ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5","arm64":"fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e","ppc64le":"1155c5eaff94906f138104f1df71d8c6c99e15ae24f50e5b7120bab25e5e2a1e"},"3.6.13":{"amd64":"b4928654aed84d90952620c7144555e4186d795e1e7414e65fe0cf6265fd0465","arm64":"5ab53ff70301fa9d782fa4b59fdfc1fae49ffdf427a0afb3cd313a93449800fc","ppc64le":"9ce0405b83fa4c2fb92727ab6b46f011078057b28b3381c8ec6f42697eed33bd"},"3.6.12":{"amd64":"d2564bb50b58e52fbaf3bde4a9561a1d04e20cdc761f795580e4d615d5d41355","arm64":"147afc710e164fa342ad8561bcca8903f3913bd9fb9ae0c83c857b1d868189cc","ppc64le":"2888e1a443dfe2294b463fb1e735c0e57de9dc6cd02397ce1596ddf3ba78242d"},"3.6.11":{"amd64":"8756f7a4eaf921668a83de0bf13c0f65cae9186a165696e3ae8396afe6f557ed","arm64":"5302f1a6157c34eb0568c75fba9d06da98353576df04399f08645bef634acd2d","ppc64le":"4031a332e71c263ed054a9149761d77dfd57f1bcc301b2aa0e2b1b6079af7095"},"3.6.10":{"amd64":"ed579fafab5701e3aaa95509969e7bc74776a4ae5269d32e3928408b406456ec","arm64":"e40dc34b7a512b99c651f7700c1014e9b76e02415e2e24365b248966b173524c","ppc64le":"2892716d2826deed1ea392c91651ebabe1da35c5e71964d842fdcd424adb71c1"},"3.6.9":{"amd64":"633136f13fcadac52e5c0ddcb97912643af6fcb9cb362e75774d0f96f7666396","arm64":"b51e433724325b66770019c4819d091b8965d2e81c07571a46e0619da1c8ece6","ppc64le":"bd21e07aa8f19308c96986bf9457f779ba8103a3204066bb89c8c3fb7a1e47dc"},"3.6.8":{"amd64":"cf9cfe91a4856cb90eed9c99e6aee4b708db2c7888b88a6f116281f04b0ea693","arm64":"438f56a700d17ce761510a3e63e6fa5c1d587b2dd4d7a22c179c09a649366760","ppc64le":"3b9bb486b0eb8d79b30410749ec26e174db075956c9ecb533b313b9263e7ba78"},"3.6.7":{"amd64":"cf8af880c5a01ee5363cefa14a3e0cb7e5308dcf4ed17a6973099c9a7aee5a9a","arm64":"ef5fc443cf7cc5b82738f3c28363704896551900af90a6d622cae740b5644270","ppc64le":"de3b1ed50fc8868cdd56b12b0cd81d6740bf53edbca570400a78e530e4829b7b"},"3.6.6":{"amd64":"887afaa4a99f22d802ccdfbe65730a5e79aa5c9ce2c8799c67e9d804c50ecedb","arm64":"8a15f5427c111ff4692753682374970fb68878401d946c2c28bdad6857db652f","ppc64le":"e4f528b63a731e9b96f5d10f55ce096223fb4e1bc1778aa2535a3d47e9a129e5"},"3.6.5":{"amd64":"66bad39ed920f6fc15fd74adcb8bfd38ba9a6412f8c7852d09eb11670e88cac3","arm64":"7010161787077b07de29b15b76825ceacbbcedcb77fe2e6832f509be102cab6b","ppc64le":"3cf99879c7c5b8678a0ec2edf9102b268ea934584db2850f049d89ed8e36b61c"},"3.6.4":{"amd64":"4d5f3101daa534e45ccaf3eec8d21c19b7222db377bcfd5e5a9144155238c105","arm64":"323421fa279f4f3d7da4c7f2dfa17d9e49529cb2b4cdf40899a7416bccdde42d","ppc64le":"2910fc73e42e1eeb9cc7da8080b821c7649558465e0e6122e49afce832e4b9da"},"3.6.3":{"amd64":"3f3b4aa9785d86322c50b296eebdc7a0a57b27065190154b5858bf6a7512ac10","arm64":"4b39989093699da7502d1cdd649c412055a2bddd26b3d80ed87d0db31957075c","ppc64le":"de8ee412ee2669483fd9c730e915c5bd4fe113ba33be4a70305d13ff35e1f919"},"3.6.2":{"amd64":"4b5d55d61e2218fab7c1cc1c00b341c469159ecde8cedd575fa858683f67e9f4","arm64":"79d0a2488967aa07ecfde79158b1dab458158522f834810c2827eecac4695a31","ppc64le":"bf79b9d4c7e9f86e611e73de9fe54a195bc0ad54aeb17200b1c8bda3c4119705"},"3.6.1":{"amd64":"1324664bfe56d178d1362a57462ca5a7b26a6d2cbe9e1c94b6820e32cb82d673","arm64":"5f8ed6e314df44128c218decbf0d146cf882583d05c6f6d9023ce905d232aaec","ppc64le":"bb87fcd0ea4b9fabf502703512c416ca1d9f4082679cb7f6dbc34bed3dfc13f6"},"3.6.0":{"amd64":"42305b0dcbba7b6fdff0382d0c7b99c42026c88c44847a619ab58cde216725d9","arm64":"81477b120ef66ff338fe7de63d894e5feec17e6e1f1d98507676832e089d9b58","ppc64le":"1180d06e3a3787ab65078d9a488f778a4712c59cc82d614abde80c5d06efe38f"},"3.5.37":{"amd64":"0efac60d0d5546b1745a52856fd7d3317b1485a2b5f4abbed0f45a2d39cd8974","arm64":"36cb9db788a32623dcdd2695d2f69eed46ea308907e00d37fe057710bf841aa0","ppc64le":"099e99ce21bd1475f3a87b7a29bb1b1fed5c51c4b11541518e1c02625313d92d"},"3.5.36":{"amd64":"2733753e388c044b178290dd35fb1263f919254b882f602425848b8c13b54e6d","arm64":"f1b93e5089b3f4b3e6d40b8377475e8ee675bbcc971de553daa9a79143441993","ppc64le":"106e276d733aedffdcbe41ca19ff88301a64a576b00045951da8c514be22e99c"},"3.5.35":{"amd64":"ca9f94cdc80be66923ef571d82b128819d0f5f3aa9f01522bafd991618ee29d1","arm64":"3abf150511a6f4c61996a77d32dfa0b47204c5e6b26c966af26d057116770ed7","ppc64le":"78da0a2984e364b6de5fcca501379ee727e7389682e389e359bbf41d34d29615"},"3.5.34":{"amd64":"eb10a9f3c8d547c4a76c8c39ab6bcd56e95c8da6aec86d4136e433ef6d39977b","arm64":"e08e07095a6aa670b2c93774107abcc1fe113942b175cf3e40ecdf69787ced60","ppc64le":"e987fdcc6796550caff1323428cd8cfa9f92368cd74c1785ef808270099bafa5"},"3.5.33":{"amd64":"5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95","arm64":"0764c5c0acef155f4bfa0487791cc5776adef66315bf16ec0653883bfd463a90","ppc64le":"5cb42e4533380e26c89497d898e016e8604a5f1a48bc2fb1d947194abf63842b"},"3.5.32":{"amd64":"83532f9290ee89106c4c9d0467220f65623c1faadaab800d727f7beccce4d7dd","arm64":"89f3ec49bc026c77ab5862c34f0623f09b48ec75e659082c92829669c6e36b3c","ppc64le":"fdf4f4878c23f16982cf38e5d9994f30808807613105c5fed1b1a70da089b076"},"3.5.31":{"amd64":"e76b75c73b10196dfeb1c52fcdf9f4014e51f3082f65f28fb2e69a7bec1f916b","arm64":"1fc441acb75486c076db0900470b18da61ee529a5d54df7c619dfc12dd13b984","ppc64le":"adf8f35410b6e95ad988cb31c61dcac37363dc2fe1beaa7bb7f9cba3a4dec67f"},"3.5.30":{"amd64":"a495115162845640be08c6cda069ff961260dbced53207c5a83b1b006ff2ea8e","arm64":"4d19473d2567a58e1dbf556e0813b91d506666e58d23bfd5370660c67639eb5e","ppc64le":"5f5412fb68aa87df05c5c6e75ffca458ee43e00f23ae43122e81201eaf0187fc"},"3.5.29":{"amd64":"7692f812db0bfeee3a731c45046864cf729e552bad82ce7cb5b507053d033267","arm64":"10817d916de91fdab373947977682e083f0a1ac7f37650c1b690c2a746e4c269","ppc64le":"3c198d0a0a5e76c0828568c34c1b8811c29830ca62c64043e18474b2625ecadb"},"3.5.28":{"amd64":"e11b6fab2ffbf0a1d6ee8f6227594045a19e0974ec779c42b8b5bb1942b2abe0","arm64":"779a741604d2ff45240b277812f6c300bca71754adfd8de1436a3f2df3a18e67","ppc64le":"f928b7f0e615d8125640c0840121ad0001d0736531fd0b95ad24514a8ce0ba3b"},"3.5.27":{"amd64":"0aad9a9e4e0817a021e933f9806a2b2960a62f949ad5a3d6436d8886945cb1bc","arm64":"1277309f540c5a0329c428f95455c9f76d24f768c8d28fd2753e891c379053fa","ppc64le":"b41d488dcd579e780f49f5bd747e9386e17e1376ffb77bfff061f7944818a678"},"3.5.26":{"amd64":"0a682a91201dc8351d507210bc30b021a11e254eab806f03224b51e8fad29abb","arm64":"93ac1667df0e178ea6d152476ce4088df4075604fe4bc7f85f4719e863cd030b","ppc64le":"9678ddaced9fcd4878b76b0b76c9c2a3638a70bdc362c9f4cb25ecc48de2c6d3"},"3.5.25":{"amd64":"168af82b59772e1811a9af7b358d42f5c6df44e0d9767afb006ecf12c4bbd607","arm64":"419dce0b679df31cc45201ef2449b7a6a48e9d241af01741957c9ac86a35badc","ppc64le":"0dee64e99a43a06dd9541a40a18b52c7309eb1682a2a32740d4bdf358296c007"},"3.5.24":{"amd64":"042497e2ddcee06f22e5d486d81f58affa26b53ee423e2a6aaca3d3ea98c8191","arm64":"efc01f6b3fbef0f000cb53bcad4845c116d7fdd8769ca39d9c40d2fe4d2e509f","ppc64le":"4b252266a59a00c0f608f481c836fb469d2cd0f60ecbc119c4f1fe0611910ab1"},"3.5.23":{"amd64":"8b50d62d38cb2de005b42227dd14b33f6e01758970f248f9257789ecfaf634c9","arm64":"d95118595a9556a29775f99c1ef2ee16f6be113df76b7178643a2bfd6a6f37c3","ppc64le":"9b9caa29715f387633c6f3639efd3b85284665f7e8632551c904c9859edbb7a8"},"3.5.22":{"amd64":"20174ab70a6f3df94da13ecac4610f42c47d25af82426f21c112c2c841ec499a","arm64":"22aca5a253c4a9f2850300b0a1dd209587586ff0e985f5cb1c34e9e5edc07848","ppc64le":"4dbe98bf5fd82a0f9295bd7ab47429381ab0a80f1e83861c50b01452fa515353"},"3.5.21":{"amd64":"adddda4b06718e68671ffabff2f8cee48488ba61ad82900e639d108f2148501c","arm64":"95bf6918623a097c0385b96f139d90248614485e781ec9bee4768dbb6c79c53f","ppc64le":"6fb6ecb3d1b331eb177dc610a8efad3aceb1f836d6aeb439ba0bfac5d5c2a38c"},"3.5.20":{"amd64":"9ac85616fb8c0e45f485074dde0258ca2b7b42f1dd5320821af5a8b66daf7072","arm64":"f034232e6fb64b0d89c45fd78b8b4c3e9fb8d69605dddddcdebf5d7cd96a1531","ppc64le":"563bdac64fc92442cf366c02294dff1cbbd3885a86dbcf7f2e87d9388c3b3223"},"3.5.19":{"amd64":"16ae742def5f330800590e8d505d72830a3b0b7012e559e6bd76f0bc9864bf42","arm64":"a786fd2c92c3c0404586ffedf1b318e4944a17aefed1fa6566f5712ddb8359ad","ppc64le":"cc8651929f4d5794892eeeabf612a243ea6233125bc5f8b0f711118736e2710f"},"3.5.18":{"amd64":"6ddde039a7a506badf34e7edfb38e1ea90e36f05c8cfceba602045df623d86fa","arm64":"c2bcaf465537d6d47c8bb82a69e31f786f32257050e3bca445bc4e63479ec714","ppc64le":"ad90260978a9a94572c8aedfa3c4ab225a451e84ab01a1df35e4124863672999"},"3.5.17":{"amd64":"eff6ac621d41711085d0f38fab17d8fa3705f6326c3ff11301a1f5a71fc94edd","arm64":"7d717a62520bf39fa1115dfbb1df79479ff74b5eda0914f4132bfa60a48b9549","ppc64le":"5c737b586a1ebcc12bf0d68a2b56583764f4aba82ab4934629626da93d4a9ecc"},"3.5.16":{"amd64":"b414b27a5ad05f7cb01395c447c85d3227e3fb1c176e51757a283b817f645ccc","arm64":"8e68c55e6d72b791a9e98591c755af36f6f55aa9eca63767822cd8a3817fdb23","ppc64le":"33322806f4a2aa3d4947a4d42ec6a120296535e7f00e2f9d74e515e9386333e0"},"3.5.15":{"amd64":"3f6b48d8c2844699f2b19c1880508ecf63e1489769ed37ebb97495d5cd848a89","arm64":"5aa28b435edb1f22bf6455f754e16a13e3e4eb1ad8fc7c22ad47aa8e722febf2","ppc64le":"6512f7308a0d0af7c9bb46bca1c4f4e816304304d838d1045ae21d9772c5490e"},"3.5.14":{"amd64":"b0b34298f53f6830f08e7ddc57fc74dc45563216a66e94d9e6b0b9e0b0281b34","arm64":"90510c79c4aae3c3313691f5770fc53b3ac883338fc0254bf8d22460acd3c19d","ppc64le":"01681d4d33bba5130c9cffca42c35b0f68e0d991b0b4ee65dab6fd36568d4fee"},"3.5.13":{"amd64":"31e6fcbee0e8c3df27cf1ba69b522e338377f5ed6447f5d05700aee367f3b7e7","arm64":"2854993bf622764ccdeb7a146fae2965cb0fcba93c5c8f391e0d5f153c8a7a02","ppc64le":"f372b524e2c118dbb0dbe1097474a072fc93bc30da65efa92999137303bcd9a7"},"3.5.12":{"amd64":"f2ff0cb43ce119f55a85012255609b61c64263baea83aa7c8e6846c0938adca5","arm64":"31f30c01918771ece28d6e553e0f33be9483ced989896ecf6bbe1edb07786141","ppc64le":"ebd8060508d572678d8d1e4f90f87863e3a6cfcba856ceca32379b03251c0597"},"3.5.11":{"amd64":"e256885e753dc99001335e099d3c2eb8cf21a865a087ee4d7e3665752ae5929a","arm64":"6edf0cddc8fa2d7674129abe2e44d5a37cc3a6e3b500c13c6cbc2ed2ecf08bf4","ppc64le":"a2e70b291811fa8ccc34cc7d297bf7d31e3af790bc31e54cad034a49e9db2eb7"},"3.5.10":{"amd64":"26e90d024fa2310bc52bb40e7f2132e81640b55f8fc446c00ae07e30af2a44fd","arm64":"ff74a6018d9b2a1320bff30e5a11b4f2f5c2a3d147df8a8bad53c01b9f800ee1","ppc64le":"10cd8e4ecf6718b9712bf2edfac2e4924d7f21dbe58d368e6e10578c85bd8c01"},"3.5.9":{"amd64":"d59017044eb776597eca480432081c5bb26f318ad292967029af1f62b588b042","arm64":"bb201c106a61bbab59e2d9f37f4bdff99d50201f513c66b4578741eab581fb28","ppc64le":"551539ebb344ebdc77f170ea51512a6cda35877ffdcbd8b3316b2495a8b2bd87"},"3.5.8":{"amd64":"d4c1b8d90ad53658f12ffc293afc5694b7bc6cb093af609188649a799e1cc8dc","arm64":"3f4441b293a2d0d4d2f8b2cd9504376e15818f7b865ef4b436e8e6f865f895ff","ppc64le":"20e28302c1424b1a3daf7d817f2662e4c64e395a82765d1696cb53cb6bc37a4e"},"3.5.7":{"amd64":"a43119af79c592a874e8f59c4f23832297849d0c479338f9df36e196b86bc396","arm64":"1a35314900da7db006b198dd917e923459b462128101736c63a3cda57ecdbf51","ppc64le":"e861aa6acd4d326ec01bfa06fffb80d33f3f8c26e0eb8b73e4424578d149bd04"},"3.5.6":{"amd64":"4db32e3bc06dd0999e2171f76a87c1cffed8369475ec7aa7abee9023635670fb","arm64":"888e25c9c94702ac1254c7655709b44bb3711ebaabd3cb05439f3dd1f2b51a87","ppc64le":"e235cb885996b8aac133975e0077eaf0a2f8dc7062ad052fa7395668a365906b"}}}');
;// CONCATENATED MODULE: ./src/etcd/releases/release.ts



const ARCHITECTURES = (/* unused pure expression or super */ null && (['amd64', 'arm64', 'ppc64le', 's390x']));
const ARCH_OF_MACHINE = new Map([
	['x86_64', 'amd64'],
	['aarch64', 'arm64'],
	['ppc64le', 'ppc64le'],
	['s390x', 's390x'],
]);
const archOfMachine = (machine, where) => {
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
const release_releaseArchive = (baseUrl, version, arch) => {
	const folder = `etcd-v${version}-linux-${arch}`;
	const fileName = `${folder}.tar.gz`;
	return {
		fileName,
		directory: folder,
		url: `${baseUrl}/v${version}/${fileName}`,
		sumsUrl: `${baseUrl}/v${version}/SHA256SUMS`,
	};
};
const release_publicUrl = (url) => url.replace(/^([a-z]+:\/\/)[^/@]*@/i, '$1');
const release_releaseOfDirectory = (name) => {
	const [, version, given] = /^(?:\.\/)?etcd-v(\d+\.\d+\.\d+)-linux-(\w+)\//.exec(name) ?? [];
	const arch = ARCHITECTURES.find((known) => known === given);
	return version === undefined || arch === undefined ? undefined : { version, arch };
};
const release_digestFromInput = (given, version, arch) => given.find((digest) => ['', version].includes(digest.version) && ['', arch].includes(digest.arch))?.sha256;
const release_pinnedDigest = (version, arch) => Object.hasOwn(PINNED, version) ? PINNED[version]?.[arch] : undefined;
const PINNED = release_digests_namespaceObject.sc;
const release_newestPinned = (version, arch) => Object.keys(PINNED).find((release) => minorOf(release) === minorOf(version) && release_pinnedDigest(release, arch) !== undefined);
const release_digestInSums = (sums, fileName) => {
	for (const line of sums.split(/\r?\n/)) {
		const match = /^([0-9a-fA-F]{64}) [ *](?:\.\/)?(.+)$/.exec(line.trimEnd());
		if (match?.[2] === fileName)
			return match[1]?.toLowerCase();
	}
	return undefined;
};
const RECOMMENDED_VERSION = '3.6.18';

;// CONCATENATED MODULE: ./src/time/live.ts

const live_EVERY_MS = 1000;
const makeActivityReporter = (report, { now = () => performance.now(), everyMs = live_EVERY_MS } = {}) => {
	const entries = new Map();
	const running = [];
	const describe = () => [...entries.values()].map(({ text }) => text).join('; ');
	return {
		describe,
		set: (text, key = '') => {
			const known = entries.get(key);
			if (known)
				known.text = text;
			else
				entries.set(key, { text, since: now() });
		},
		clear: (key = '') => void entries.delete(key),
		during: async (title, work) => {
			const scope = { began: now() };
			running.push(scope);
			const timer = setInterval(() => {
				if (running.at(-1) !== scope)
					return;
				const since = Math.min(...[...entries.values()].map((entry) => entry.since), now());
				if (entries.size === 0)
					report(title, now() - scope.began);
				else
					report(describe(), now() - since);
			}, everyMs);
			timer.unref();
			try {
				return await work();
			}
			finally {
				clearInterval(timer);
				entries.clear();
				running.splice(running.indexOf(scope), 1);
				for (const outer of running)
					outer.began = now();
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
const live_makeDownloadLogger = (fileName, write, now = Date.now) => {
	let last = now();
	return (bytes, total) => {
		if (now() - last < PROGRESS_EVERY_MS)
			return;
		last = now();
		write(`${fileName}: ${formatByteProgress(bytes, total)}`);
	};
};

;// CONCATENATED MODULE: external "node:querystring"
var external_node_querystring_namespaceObject = require("node:querystring");
;// CONCATENATED MODULE: external "node:stream"
var external_node_stream_namespaceObject = require("node:stream");
;// CONCATENATED MODULE: ./src/runner/download-errors.ts
const OR_ARCHIVE = 'or download the release in an earlier step and set archive';
const UNTRUSTED = /SELF_SIGNED|^UNABLE_TO_|^CERT_|^INVALID_(?:CA|PURPOSE)$|^PATH_LENGTH_EXCEEDED$/;
// Node.js reads this variable only when it starts.
const TRUST_CA = "if a private CA issued it, set NODE_EXTRA_CA_CERTS to that CA's PEM file before etcd-deploy starts";
const download_errors_explainPermanentError = (error, { host, proxy }) => {
	if (!(error instanceof Error))
		return undefined;
	const { code = '', message } = error;
	if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
		return {
			why: `the certificate of ${host} is not valid now (${message})`,
			next: `check the clock of this machine, have the certificate renewed, ${OR_ARCHIVE}`,
		};
	if (UNTRUSTED.test(code))
		return { why: `the certificate of ${host} is not trusted (${message})`, next: TRUST_CA };
	if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
		return {
			why: `the certificate of ${host} is for another name (${message})`,
			next: 'use a name from that certificate in download-base-url',
		};
	if (code === 'EPROTO' || code === 'ERR_SSL_WRONG_VERSION_NUMBER')
		return {
			why: `the TLS handshake with ${host} failed, as it does with a plain HTTP server`,
			next: 'check the scheme and the port in download-base-url',
		};
	if (code === 'ENOTFOUND')
		return {
			why: `the name of ${host} cannot be resolved on this machine (${code})`,
			next: `check download-base-url, set HTTPS_PROXY if this network needs a proxy, ${OR_ARCHIVE}`,
		};
	return proxy && explainProxyError(message, host, proxy);
};
const explainProxyError = (message, host, proxy) => {
	const [, status, cause] = /^tunneling socket .*?, (?:statusCode=(\d+)|cause=(.*))/.exec(message) ?? [];
	if (status === undefined && cause === undefined)
		return undefined;
	const why = `${proxy.name} ${status ? `answers ${status}` : `failed (${cause})`}`;
	if (!proxy.isHttp)
		return { why, next: `only HTTP proxies are supported; use one, ${OR_ARCHIVE}` };
	if (status === '407')
		return { why, next: "put the proxy's login into that variable, as http://USER:PASSWORD@HOST:PORT" };
	if (status !== undefined)
		return download_errors_isTemporaryStatus(Number(status))
			? undefined
			: { why, next: `allow ${host} on the proxy, or add it to NO_PROXY if it needs no proxy` };
	if (/self.signed|unable to (?:verify|get)/.test(message))
		return { why, next: TRUST_CA };
	return /ENOTFOUND|EPROTO/.test(message) ? { why, next: 'check the URL in that variable' } : undefined;
};
const download_errors_isTemporaryStatus = (status) => [408, 429].includes(status) || status >= 500;
const LOGIN_ADVICE = {
	none: `if the mirror needs a login, add it to download-base-url, as https://USER:PASSWORD@HOST/PATH, ${OR_ARCHIVE}`,
	sent: 'check the user name and password in download-base-url, and that this user may read the file',
	withheld: `the login is never sent to another server, so point download-base-url at the one that the mirror redirects to, ${OR_ARCHIVE}`,
};
const download_errors_adviceOnStatus = (status, { login }) => status === 401 || status === 403 ? LOGIN_ADVICE[login] : 'check download-base-url';
const download_errors_adviceAfterRetries = ({ host, proxy }) => proxy
	? `check that ${proxy.name} is up and reaches ${host}, or set download-base-url or archive`
	: `check that this machine reaches ${host} (no proxy was used; see HTTPS_PROXY and NO_PROXY), or set download-base-url or archive`;

;// CONCATENATED MODULE: ./src/runner/download.ts











const REDIRECTS = (/* unused pure expression or super */ null && ([301, 302, 303, 307, 308]));
const download_MAX_REDIRECTS = 5;
const httpGet = async (newClient, url, route, signal) => {
	let address = new URL(url);
	const authorization = basicAuthorization(address);
	const { host } = address;
	for (let redirects = 0;; redirects++) {
		route.host = address.host;
		route.proxy = await proxyFor(address);
		route.login = authorization === undefined ? 'none' : address.host === host ? 'sent' : 'withheld';
		const headers = route.login === 'sent' ? { Authorization: authorization } : {};
		// A client keeps the agent of its first request, which fails after a redirect from http to https.
		const message = await getOnce(newClient(), publicUrl(address.href), headers, signal);
		const { location } = message.headers;
		if (!REDIRECTS.includes(message.statusCode ?? 0) || location === undefined)
			return message;
		message.destroy();
		const why = redirects >= download_MAX_REDIRECTS ? `more than ${download_MAX_REDIRECTS} redirects` : whyNotFollowed(address, location);
		if (why !== undefined)
			throw downloadFailure(url, { why, next: "check download-base-url and the mirror's redirects" });
		address = new URL(location, address);
	}
};
const whyNotFollowed = (from, location) => {
	if (!URL.canParse(location, from.href))
		return 'it is redirected to an invalid URL';
	const { protocol, host } = new URL(location, from);
	if (protocol === 'https:' || protocol === from.protocol)
		return undefined;
	return `it is redirected ${protocol === 'http:' ? 'from https ' : ''}to ${protocol}//${host}`;
};
const downloadFailure = (url, facts) => new Failure({ what: `cannot download ${publicUrl(url)}`, ...facts });
const getOnce = async (client, url, headers, signal) => {
	signal.throwIfAborted();
	const request = withProxyVariables(new URL(url), () => client.get(url, headers)).then(({ message }) => {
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
		// Nothing awaits the request after an abort.
		request.catch(() => undefined);
	}
};
const basicAuthorization = ({ username, password }) => {
	if (username === '' && password === '')
		return undefined;
	return `Basic ${Buffer.from(unescape(`${username}:${password}`)).toString('base64')}`;
};
const DOWNLOAD_LIMITS = {
	stallMs: 20_000,
	windowMs: 60_000,
	minBytes: 480_000,
	attempts: 5,
	backoffMs: 1000,
	maxBytes: 512 * 1024 * 1024,
};
class download_MissingDownload extends (/* unused pure expression or super */ null && (Failure)) {
}
const download_downloadFile = async (url, path, options) => {
	const limits = { ...DOWNLOAD_LIMITS, ...options.limits };
	for (let attempt = 1;; attempt++) {
		const route = { host: '', login: 'none' };
		try {
			return await tryDownload(url, path, route, { ...options, limits });
		}
		catch (error) {
			options.signal?.throwIfAborted();
			if (error instanceof Failure)
				throw error;
			if (isDiskError(error))
				throw diskFailure(url, path, error);
			const permanent = explainPermanentError(error, route);
			if (permanent)
				throw downloadFailure(url, { ...permanent, cause: error });
			const why = error instanceof Error ? error.message : String(error);
			if (attempt >= limits.attempts) {
				const next = adviceAfterRetries(route);
				throw downloadFailure(url, { why: `${why} (tried ${attempt} times)`, next, cause: error });
			}
			const waitMs = limits.backoffMs * 2 ** (attempt - 1);
			options.onRetry?.(`Downloading ${publicUrl(url)} failed (${why}); next try in ${waitMs} ms.`);
			await sleep(waitMs, undefined, options.signal ? { signal: options.signal } : {}).catch(() => undefined);
			options.signal?.throwIfAborted();
		}
	}
};
const download_downloadText = async (url, path, options) => {
	await download_downloadFile(url, path, { ...options, limits: { ...options.limits, maxBytes: 1_000_000 } });
	return readFile(path, 'utf8');
};
const tryDownload = async (url, path, route, { limits, onProgress, signal }) => {
	const { HttpClient } = await Promise.resolve(/* import() */).then(__nccwpck_require__.bind(__nccwpck_require__, 495));
	let client;
	const newClient = () => {
		client?.dispose();
		return (client = new HttpClient('etcd-deploy', [], {
			allowRetries: false,
			allowRedirects: false,
			// This only ends requests after an abort. The timer below detects stalls, with a better message.
			socketTimeout: 2 * limits.stallMs,
		}));
	};
	const controller = new AbortController();
	const timer = setTimeout(() => controller.abort(new Error(`no data for ${limits.stallMs} ms`)), limits.stallMs);
	let bytes = 0;
	let bytesAtLastCheck = 0;
	const speedCheck = setInterval(() => {
		if (bytes - bytesAtLastCheck < limits.minBytes)
			controller.abort(slowDownloadError(bytes - bytesAtLastCheck, limits));
		bytesAtLastCheck = bytes;
	}, limits.windowMs);
	// AbortSignal.any is missing before Node 20.3.
	const cancel = () => controller.abort(signal?.reason);
	if (signal?.aborted)
		cancel();
	signal?.addEventListener('abort', cancel);
	const attemptSignal = controller.signal;
	try {
		const response = await httpGet(newClient, url, route, attemptSignal);
		timer.refresh();
		speedCheck.refresh();
		checkStatus(response, url, route);
		const total = contentLength(response);
		if (total !== undefined && total > limits.maxBytes)
			throw oversizedDownloadFailure(url, total);
		const hash = createHash('sha256');
		const meter = new Transform({
			transform(chunk, _encoding, done) {
				timer.refresh();
				bytes += chunk.length;
				if (bytes > limits.maxBytes)
					return done(oversizedDownloadFailure(url, bytes));
				hash.update(chunk);
				onProgress?.(bytes, total);
				done(null, chunk);
			},
		});
		try {
			await pipeline(response, meter, createWriteStream(path, { mode: 0o600 }), { signal: attemptSignal });
		}
		catch (error) {
			// Node.js reports a body that ends before its Content-Length only as "aborted".
			if (error.code !== 'ECONNRESET')
				throw error;
			const all = total ?? 'an unknown number of';
			throw new Error(`the connection ended after ${bytes} of ${all} bytes`, { cause: error });
		}
		return { bytes, sha256: hash.digest('hex') };
	}
	catch (error) {
		throw attemptSignal.aborted ? attemptSignal.reason : error;
	}
	finally {
		clearTimeout(timer);
		clearInterval(speedCheck);
		signal?.removeEventListener('abort', cancel);
		client?.dispose();
	}
};
const slowDownloadError = (bytes, { windowMs, minBytes }) => new Error(`the download is too slow: ${bytes} bytes in ${windowMs} ms, and at least ${minBytes} are needed`);
const checkStatus = (response, url, route) => {
	const status = response.statusCode ?? 0;
	if (status === 200)
		return;
	response.destroy();
	if (isTemporaryStatus(status))
		throw new Error(`the server answers ${status}`);
	const what = `cannot download ${publicUrl(url)}`;
	const why = `the server answers ${status}${response.statusMessage ? ` ${response.statusMessage}` : ''}`;
	if (status === 404 || status === 410)
		throw new download_MissingDownload({ what, why });
	throw new Failure({ what, why, next: adviceOnStatus(status, route) });
};
const contentLength = ({ headers }) => {
	// The length of an encoded body is not the size of the file.
	if (headers['content-encoding'])
		return undefined;
	const length = headers['content-length'];
	return length !== undefined && /^\d+$/.test(length) ? Number(length) : undefined;
};
const isDiskError = (error) => ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM', 'EIO', 'EFBIG', 'ENOENT', 'ENOTDIR'].includes(error.code ?? '');
const diskFailure = (url, path, cause) => new Failure({
	what: `cannot keep the download of ${publicUrl(url)} on this machine`,
	why: `writing ${path} fails with ${cause.code}`,
	next: 'free some space there, or point RUNNER_TOOL_CACHE to another directory',
	cause,
});
const oversizedDownloadFailure = (url, bytes) => downloadFailure(url, {
	why: `it is too large for an etcd release (${bytes} bytes or more)`,
	next: 'check download-base-url',
});

;// CONCATENATED MODULE: ./src/runner/archive.ts











const sha256OfFile = async (path, signal) => {
	const hash = createHash('sha256');
	await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash, signal ? { signal } : {});
	return hash.digest('hex');
};
const MIN_ARCHIVE_BYTES = 1_000_000;
const whyNotArchive = async (path) => {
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
const archiveDirectory = (cacheDir, sha256) => join(cacheDir, sha256);
const findCached = async (cacheDir, sha256, fileName, signal) => {
	const path = join(archiveDirectory(cacheDir, sha256), fileName);
	if (!(await stat(path).catch(() => undefined))?.isFile())
		return undefined;
	if ((await sha256OfFile(path, signal)) === sha256)
		return path;
	await rm(path, { force: true });
	return undefined;
};
const archive_PARTIAL_PREFIX = '.partial-';
const PROCESS_PARTIAL_PREFIX = (/* unused pure expression or super */ null && (`${archive_PARTIAL_PREFIX}${randomUUID()}-`));
const removeUnfinishedCacheFiles = async (cacheDir, prefix) => {
	// An empty or shorter prefix would match the files of other processes.
	if (!/^\.partial-[0-9a-f-]{36}-$/.test(prefix))
		return [];
	const names = (await (0,promises_namespaceObject.readdir)(cacheDir).catch(() => [])).filter((name) => name.startsWith(prefix));
	for (const name of names)
		await (0,promises_namespaceObject.rm)((0,external_node_path_namespaceObject.join)(cacheDir, name), { recursive: true, force: true });
	return names;
};
const withPartialFile = async (cacheDir, work) => {
	await makeCacheDirectory(cacheDir);
	const path = join(cacheDir, `${PROCESS_PARTIAL_PREFIX}${randomUUID()}`);
	try {
		return await work(path, async (sha256, fileName, inside = '') => {
			const directory = archiveDirectory(cacheDir, sha256);
			await makeCacheDirectory(directory);
			const kept = join(directory, fileName);
			await rename(join(path, inside), kept);
			return kept;
		});
	}
	finally {
		await rm(path, { recursive: true, force: true });
	}
};
const makeCacheDirectory = async (directory) => {
	try {
		await mkdir(directory, { recursive: true, mode: 0o700 });
	}
	catch (cause) {
		throw new Failure({
			what: `cannot create the cache directory ${directory} on this machine`,
			why: cause.code ?? String(cause),
			next: 'point RUNNER_TOOL_CACHE or XDG_CACHE_HOME to a directory that this user may write',
			cause,
		});
	}
};
const obtainArchive = async (options) => options.release.archive === '' ? obtainFromMirror(options) : verifyLocalArchive(options);
const verifyLocalArchive = async ({ release, arch, isForTools, warn, signal, }) => {
	const path = release.archive.replaceAll('{version}', release.version).replaceAll('{arch}', arch);
	const file = await stat(path).catch(() => undefined);
	if (!file?.isFile()) {
		throw new Failure({
			what: `archive: there is no file ${path} on this machine`,
			next: 'give the path of a release archive; {version} in it stands for X.Y.Z, {arch} for amd64, arm64, ppc64le or s390x',
		});
	}
	const problem = await whyNotArchive(path);
	if (problem) {
		throw new Failure({
			what: `archive: ${path} cannot be used`,
			why: problem,
			next: `give etcd-v${release.version}-linux-${arch}.tar.gz as it was published`,
		});
	}
	const expected = knownDigest(release, arch);
	const sha256 = await sha256OfFile(path, signal);
	if (!isForTools || (expected && sha256 !== expected.sha256))
		await requireRelease(path, release.version, arch);
	if (!expected) {
		warn(`The archive ${path} is used as it is: no checksum is known for etcd ${release.version} on ${arch}, so it is unknown whether ` +
			`it is the published one. Its SHA-256 is ${sha256}; set archive-sha256 to that once you have compared it.`);
	}
	else if (sha256 !== expected.sha256) {
		throw staleDigestFailure(sha256, release, arch) ?? digestFailure(path, sha256, expected);
	}
	return { path, sha256, origin: 'archive' };
};
const requireRelease = async (path, version, arch) => {
	const found = releaseOfDirectory(await firstEntryOf(path));
	if (found && found.version !== version)
		throw new Failure({
			what: `archive: ${path} contains etcd ${found.version}, but this run needs ${version}`,
			next: `to use that release, set version to ${found.version}; otherwise provide the archive of ${version} ({version} in the path stands for each release)`,
		});
	if (found && found.arch !== arch)
		throw new Failure({
			what: `archive: ${path} is for ${found.arch}, but this run needs ${arch}`,
			next: `provide the archive for ${arch} ({arch} in the path stands for each architecture)`,
		});
};
const firstEntryOf = async (path) => {
	const start = await readAll(createReadStream(path, { end: 4095 }));
	try {
		return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1', 0, 100);
	}
	catch {
		return '';
	}
};
const obtainFromMirror = async (options) => {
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
			onProgress: onProgress && makeDownloadLogger(fileName, onProgress),
			onRetry: onProgress,
		}).catch((error) => {
			if (!(error instanceof MissingDownload))
				throw error;
			throw error.withFacts({
				what: `etcd ${release.version} was not found for ${arch}`,
				why: errorClause(error),
				next: 'check version and download-base-url',
			});
		});
		if (sha256 !== expected.sha256) {
			const problem = await whyNotArchive(partial);
			throw (staleDigestFailure(sha256, release, arch) ?? digestFailure(publicUrl(url), sha256, expected, problem));
		}
		return { path: await keep(sha256, fileName), sha256, origin: 'download' };
	});
};
const knownDigest = ({ version, archiveSha256 }, arch) => {
	const given = digestFromInput(archiveSha256, version, arch);
	if (given !== undefined)
		return { sha256: given, source: 'archive-sha256' };
	const pinned = pinnedDigest(version, arch);
	return pinned === undefined
		? undefined
		: { sha256: pinned, source: `the checksum pinned for etcd ${version} on ${arch}` };
};
const fetchMirrorDigest = async ({ release, arch, warn, ...options }) => {
	const { fileName, sumsUrl } = releaseArchive(release.downloadBaseUrl, release.version, arch);
	const address = publicUrl(sumsUrl);
	const pinnedVersion = newestPinned(release.version, arch);
	const what = `no checksum is known for ${fileName}`;
	const orPinned = pinnedVersion === undefined ? '' : `, or use etcd ${pinnedVersion}`;
	const sums = await withPartialFile(options.cacheDir, (partial) => downloadText(sumsUrl, partial, { limits: options.limits, signal: options.signal })).catch((error) => {
		if (error instanceof MissingDownload) {
			throw error.withFacts({
				what: `etcd ${release.version} was not found`,
				why: errorClause(error),
				next: `check version${orPinned}; if your mirror has no SHA256SUMS, set archive-sha256`,
			});
		}
		// The user asked for a release, so the message must explain why this file is needed.
		throw error instanceof Failure
			? error.withFacts({ what, why: `this action has none, and ${errorClause(error)}` })
			: error;
	});
	const sha256 = digestInSums(sums, fileName);
	if (sha256 === undefined) {
		const next = `check that etcd ${release.version} exists for ${arch} and set archive-sha256${orPinned}`;
		throw new Failure({ what, why: `this action has none, and ${address} does not list it`, next });
	}
	warn(`No checksum is pinned for etcd ${release.version} on ${arch}, so ${fileName} is checked against ${address} only. That finds ` +
		'damaged downloads, but not a forged release: anyone who can change the archive there can change that file too. ' +
		`To be sure, set archive-sha256${pinnedVersion === undefined ? '' : `, or use etcd ${pinnedVersion}, whose checksum is known`}.`);
	return { sha256, source: address };
};
const staleDigestFailure = (sha256, { version }, arch) => sha256 === pinnedDigest(version, arch)
	? new Failure({
		what: `archive-sha256 is not the checksum of etcd ${version} for ${arch}`,
		why: 'the archive is the published one, so that checksum may belong to another release',
		next: 'remove archive-sha256, or write its release before the checksum: X.Y.Z DIGEST',
	})
	: undefined;
const digestFailure = (what, sha256, expected, why) => new Failure({
	what: `${what} failed checksum verification`,
	why: `${why === undefined ? '' : `${why}; `}its SHA-256 is ${sha256}, expected ${expected.sha256} (${expected.source})`,
	state: 'it is not used',
	next: 'check where it comes from; for an archive that you built, set archive-sha256 to its checksum (a checksum ' +
		'is for one release and architecture: write several as lines of X.Y.Z/ARCH DIGEST)',
});

;// CONCATENATED MODULE: ./src/run/ending/clean-up.ts
// The post step bundles this file. It must not import the reports, which would bring the planner along.





const CERTIFICATE_DIR_PREFIX = 'etcd-deploy-public-';
const cleanUpAfterMainStep = async (ci, { cacheDir, tempDir }, { position, partialFilePrefix, downloadDir, finished }) => {
	if (!finished) {
		ci.warning(`The run was killed ${position || 'before it began'}, before it could report its progress. Its host locks are released with its ` +
			'connections, at most a minute after the network is lost, and a member whose change was not confirmed is rolled back by its ' +
			`own host, which also finishes or undoes a move of data. To complete the change, ${RUN_AGAIN}.`);
	}
	const removed = [
		...(await removeUnfinishedCacheFiles(cacheDir, partialFilePrefix)),
		...(await removeCertificateDirs(tempDir)),
		...(downloadDir ? await removeAbandonedDownloads(downloadDir) : []),
	];
	ci.info(removed.length === 0 ? 'No temporary files were left on this machine.' : `Removed ${removed.join(', ')}.`);
};
const removeCertificateDirs = async (tempDir) => {
	const names = (await (0,promises_namespaceObject.readdir)(tempDir).catch(() => [])).filter((name) => name.startsWith(CERTIFICATE_DIR_PREFIX));
	for (const name of names)
		await (0,promises_namespaceObject.rm)((0,external_node_path_namespaceObject.join)(tempDir, name), { recursive: true, force: true });
	return names;
};
const STALE_MS = (/* unused pure expression or super */ null && (24 * 3_600_000));
const removeStaleRunnerFiles = async ({ cacheDir, tempDir }, now) => {
	const kinds = [
		{ dir: cacheDir, prefix: PARTIAL_PREFIX },
		{ dir: tempDir, prefix: CERTIFICATE_DIR_PREFIX },
	];
	for (const { dir, prefix } of kinds) {
		const names = (await readdir(dir).catch(() => [])).filter((name) => name.startsWith(prefix));
		for (const path of names.map((name) => join(dir, name))) {
			const facts = await stat(path).catch(() => undefined);
			if (facts === undefined || now.getTime() - facts.mtimeMs < STALE_MS)
				continue;
			await rm(path, { recursive: true, force: true }).catch(() => { });
		}
	}
};

;// CONCATENATED MODULE: ./src/post.ts








const post = async () => {
	const token = inputText('github-token');
	const ci = githubCi(makeRedactor([token]));
	try {
		await cleanUpAfterMainStep(ci, detectEnvironment('github', process.env), {
			position: savedState(POST_STEP_STATE.position),
			partialFilePrefix: savedState(POST_STEP_STATE.partialFilePrefix),
			downloadDir: savedState(POST_STEP_STATE.downloadDir),
			finished: savedState(POST_STEP_STATE.finished) !== '',
		});
	}
	catch (error) {
		ci.warning(`Temporary files could not be removed from this machine: ${failure_errorSentence(error)}`);
	}
	const notification = text_jsonFields(savedState(POST_STEP_STATE.notification));
	if (notification.kind)
		await notify(notification, { ci, token, env: process.env });
};
void post();

}();
module.exports = __webpack_exports__;
/******/ })()
;