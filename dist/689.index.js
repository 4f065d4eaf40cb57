"use strict";
exports.id = 689;
exports.ids = [689];
exports.modules = {

/***/ 10689:
/***/ (function(__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Decrypter: function() { return /* binding */ Decrypter; },
  Encrypter: function() { return /* binding */ Encrypter; },
  generateX25519Identity: function() { return /* reexport */ generateX25519Identity; },
  identityToRecipient: function() { return /* reexport */ identityToRecipient; }
});

// UNUSED EXPORTS: Stanza, armor, generateHybridIdentity, generateIdentity, webauthn

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/utils.js
function utils_isBytes(a) {
	// Plain `instanceof Uint8Array` is too strict for some Buffer / proxy / cross-realm cases.
	// The fallback still requires a real ArrayBuffer view, so plain
	// JSON-deserialized `{ constructor: ... }` spoofing is rejected, and
	// `BYTES_PER_ELEMENT === 1` keeps the fallback on byte-oriented views.
	return (a instanceof Uint8Array ||
		(ArrayBuffer.isView(a) &&
			a.constructor.name === 'Uint8Array' &&
			'BYTES_PER_ELEMENT' in a &&
			a.BYTES_PER_ELEMENT === 1));
}
// Shared error-message prefix builder. Only called on throw paths, so assert
// success paths never pay for the string concatenation.
const atitle = (title) => (title ? `"${title}" ` : '');
const hasOwn = (o, k) => Object.prototype.hasOwnProperty.call(o, k);
function utils_anumber(n, title = '') {
	if (typeof n !== 'number')
		throw new TypeError(atitle(title) + 'expected number, got ' + typeof n);
	if (!Number.isSafeInteger(n) || n < 0)
		throw new RangeError(atitle(title) + 'expected integer >= 0, got ' + n);
	return n;
}
function utils_checkOutputLength(length, title = 'outputLen') {
	utils_anumber(length, title);
	if (length >= 2 ** 29)
		throw new RangeError(atitle(title) + 'expected fewer than 2^29 bytes');
	return length;
}
function utils_abool(value, title = '') {
	if (typeof value !== 'boolean')
		throw new TypeError(atitle(title) + 'expected boolean, got type=' + typeof value);
	return value;
}
function utils_abytes(value, length, title = '') {
	// Success path first: this runs at the start of every update() / digestInto(), and the
	// common `abytes(data)` form must not pay for length handling it does not use.
	if (utils_isBytes(value) && (length === undefined || value.length === length))
		return value;
	// Error path: recompute freely to build the exact message.
	if (length !== undefined)
		utils_anumber(length, 'length');
	const bytes = utils_isBytes(value);
	const ofLen = length !== undefined ? ` of length ${length}` : '';
	const got = bytes ? `length=${value.length}` : `type=${typeof value}`;
	const message = atitle(title) + 'expected Uint8Array' + ofLen + ', got ' + got;
	if (!bytes)
		throw new TypeError(message);
	throw new RangeError(message);
}
function utils_copyBytes(bytes) {
	// `Uint8Array.from(...)` would also accept arrays / other typed arrays. Keep this helper strict
	// because callers use it at byte-validation boundaries before mutating the detached copy.
	return Uint8Array.from(utils_abytes(bytes));
}
function utils_ahash(h) {
	if (typeof h !== 'function' || typeof h.create !== 'function')
		throw new TypeError('expected hash wrapped by utils.createHasher');
	if (Object.prototype.hasOwnProperty.call(h, 'tupleMode') && h.tupleMode)
		throw new TypeError('expected a byte-stream hash');
	utils_anumber(h.outputLen);
	utils_anumber(h.blockLen);
	// HMAC and KDF callers treat these as real byte lengths; allowing zero lets fake wrappers pass
	// validation and can produce empty outputs instead of failing fast.
	if (h.outputLen < 1 || h.blockLen < 1)
		throw new Error('hash blockLen / outputLen must be >= 1');
}
// Brand check via the built-in tag: plain, null-prototype, class-instance, cross-realm and Proxy
// objects all report "[object Object]"; exotic built-ins (Date, Map, RegExp, Error, Promise, boxed
// primitives, ArrayBuffer, typed arrays, arguments...) report their own tag and are rejected
// instead of being silently treated as an empty options object.
const utils_aobject = (value, label) => {
	if (value === null ||
		typeof value !== 'object' ||
		Array.isArray(value) ||
		Object.prototype.toString.call(value) !== '[object Object]')
		throw new TypeError(atitle(label === 'object' ? '' : label) + 'expected object, got type=' + typeof value);
};
const aopts = (value, label) => {
	utils_aobject(value, label);
	// Prototype does not matter (class instances, null-prototype and cross-realm objects are
	// fine); known keys are checked one by one in checkOpts() instead.
	if (ArrayBuffer.isView(value))
		throw new TypeError(`"${label}" expected object, got ArrayBuffer view`);
	// Object.assign() treats an own "__proto__" source key as a write to the target's legacy
	// prototype setter. Reject it before merging so inherited option values cannot be injected.
	if (hasOwn(value, '__proto__'))
		throw new TypeError(`"${label}.__proto__" is not allowed`);
};
function utils_aexists(instance, checkFinished = true) {
	// Runs on every update()/digestInto(); the flags are library-owned booleans, so only their
	// truthiness is checked - re-validating their type per call was pure hot-path overhead.
	// `checkFinished` is caller-provided, so it must still be a real boolean.
	if (checkFinished !== true && checkFinished !== false)
		throw new TypeError('"checkFinished" expected boolean, got type=' + typeof checkFinished);
	if (instance.destroyed)
		throw new Error('hash was destroyed');
	if (checkFinished && instance.finished)
		throw new Error('digest() was already called');
}
function utils_aoutput(out, instance) {
	utils_abytes(out, undefined, 'output');
	// `outputLen` is a library-owned readonly number; the negated comparison keeps failing fast
	// when it is missing/NaN (comparisons with undefined/NaN are false) without an anumber() call.
	const min = instance.outputLen;
	if (!(out.length >= min)) {
		throw new RangeError('"output" expected length >= ' + min);
	}
}
function u8(arr) {
	return new Uint8Array(arr.buffer, arr.byteOffset, arr.byteLength);
}
function utils_u32(arr) {
	return new Uint32Array(arr.buffer, arr.byteOffset, Math.floor(arr.byteLength / 4));
}
function utils_i32(arr) {
	return new Int32Array(arr.buffer, arr.byteOffset, Math.floor(arr.byteLength / 4));
}
function utils_clean(...arrays) {
	for (let i = 0; i < arrays.length; i++) {
		arrays[i].fill(0);
	}
}
function createView(arr) {
	return new DataView(arr.buffer, arr.byteOffset, arr.byteLength);
}
function rotr(word, shift) {
	return (word << (32 - shift)) | (word >>> shift);
}
function rotl(word, shift) {
	return (word << shift) | ((word >>> (32 - shift)) >>> 0);
}
const utils_isLE = /* @__PURE__ */ (() => new Uint8Array(new Uint32Array([0x11223344]).buffer)[0] === 0x44)();
function byteSwap(word) {
	return (((word << 24) & 0xff000000) |
		((word << 8) & 0xff0000) |
		((word >>> 8) & 0xff00) |
		((word >>> 24) & 0xff));
}
const swap8IfBE = (/* unused pure expression or super */ null && (utils_isLE
	? (n) => n
	: (n) => byteSwap(n) >>> 0));
function byteSwap32(arr) {
	for (let i = 0; i < arr.length; i++) {
		arr[i] = byteSwap(arr[i]);
	}
	return arr;
}
const utils_swap32IfBE = utils_isLE
	? (u) => u
	: byteSwap32;
// Built-in hex conversion https://caniuse.com/mdn-javascript_builtins_uint8array_fromhex
const hasHexBuiltin = /* @__PURE__ */ (() => 
// @ts-ignore
typeof Uint8Array.from([]).toHex === 'function' && typeof Uint8Array.fromHex === 'function')();
// Array where index 0xf0 (240) is mapped to string 'f0'
const hexes = /* @__PURE__ */ Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, '0'));
function utils_bytesToHex(bytes) {
	utils_abytes(bytes);
	// @ts-ignore
	if (hasHexBuiltin)
		return bytes.toHex();
	// `hex += hexes[byte]` per byte would keep millions of tiny string pieces alive for large
	// inputs. Joining 4096 bytes at a time adds one flat string per batch instead.
	// for-of (not an index loop) throws TypeError on detached buffers instead of returning ''.
	const batch = [];
	let hex = '';
	for (const byte of bytes) {
		batch.push(hexes[byte]);
		if (batch.length === 4096) {
			hex += batch.join('');
			batch.length = 0;
		}
	}
	return hex + batch.join('');
}
// Strict ASCII nibble parser: non-ASCII hex lookalikes are rejected as undefined.
// ASCII codes: '0'..'9' = 48..57, 'A'..'F' = 65..70, 'a'..'f' = 97..102.
// prettier-ignore
function asciiToBase16(ch) {
	return ch >= 48 && ch <= 57 ? ch - 48 // '2' => 50-48
		: ch >= 65 && ch <= 70 ? ch - (65 - 10) // 'B' => 66-(65-10)
			: ch >= 97 && ch <= 102 ? ch - (97 - 10) // 'b' => 98-(97-10)
				: undefined;
}
function hexToBytes(hex) {
	if (typeof hex !== 'string')
		throw new TypeError('hex string expected, got ' + typeof hex);
	if (hasHexBuiltin) {
		try {
			return Uint8Array.fromHex(hex);
		}
		catch (error) {
			if (error instanceof SyntaxError)
				throw new RangeError(error.message);
			throw error;
		}
	}
	const hl = hex.length;
	const al = hl / 2;
	if (hl % 2)
		throw new RangeError('hex string expected, got unpadded hex of length ' + hl);
	const array = new Uint8Array(al);
	for (let ai = 0, hi = 0; ai < al; ai++, hi += 2) {
		const n1 = asciiToBase16(hex.charCodeAt(hi)); // parse first char, multiply it by 16
		const n2 = asciiToBase16(hex.charCodeAt(hi + 1)); // parse second char
		if (n1 === undefined || n2 === undefined) {
			const char = hex[hi] + hex[hi + 1];
			throw new RangeError('hex string expected, got non-hex character "' + char + '" at index ' + hi);
		}
		array[ai] = n1 * 16 + n2; // example: 'A9' => 10*16 + 9
	}
	return array;
}
function nextTick(onReject) {
	const host = globalThis;
	if (typeof host.scheduler?.yield === 'function') {
		const promise = host.scheduler.yield();
		// Keep the original scheduler rejection; this handler exists only for cleanup.
		if (onReject)
			promise.catch(onReject);
		return promise;
	}
	return new Promise((resolve) => host.setTimeout(resolve, 0));
}
async function utils_asyncLoop(iters, tick, cb, onReject) {
	utils_anumber(iters, 'iters');
	utils_anumber(tick, 'tick');
	if (typeof cb !== 'function')
		throw new TypeError('callback must be a function');
	// Callback is synchronous by contract; asyncLoop only yields between sync work windows.
	let ts = Date.now();
	for (let i = 0; i < iters; i++) {
		cb(i);
		// Date.now() is not monotonic, so in case if clock goes backwards we return return control too
		const diff = Date.now() - ts;
		if (diff >= 0 && diff < tick)
			continue;
		await nextTick(onReject);
		// Track only synchronous work time; scheduler delay after yielding is outside our budget.
		ts = Date.now();
	}
}
function utf8ToBytes(str) {
	if (typeof str !== 'string')
		throw new TypeError('string expected');
	const encoded = new TextEncoder().encode(str);
	try {
		// Copy into the current realm for Firefox extension contexts. Callers that own the returned
		// buffer can then wipe it independently of TextEncoder's temporary result.
		return new Uint8Array(encoded); // https://bugzil.la/1681809
	}
	finally {
		utils_clean(encoded);
	}
}
function kdfInputToBytes(data, errorTitle = '') {
	if (typeof data === 'string')
		return utf8ToBytes(data);
	return utils_abytes(data, undefined, errorTitle);
}
function utils_concatBytes(...arrays) {
	let sum = 0;
	for (let i = 0; i < arrays.length; i++) {
		const a = arrays[i];
		utils_abytes(a);
		sum += a.length;
	}
	const res = new Uint8Array(sum);
	for (let i = 0, pad = 0; i < arrays.length; i++) {
		const a = arrays[i];
		res.set(a, pad);
		pad += a.length;
	}
	return res;
}
const utils_validateObject = (object, fields = {}, optFields = {}, title = 'object') => {
	utils_aobject(object, title);
	utils_aobject(fields, 'fields');
	utils_aobject(optFields, 'optFields');
	function checkField(fieldName, expectedType, isOpt) {
		const label = title === 'object' ? `param "${String(fieldName)}"` : `"${title}.${String(fieldName)}"`;
		// Config fields must be explicit own properties. Optional inherited values are rejected too
		// because callers keep reading the same options object after validation.
		const val = object[fieldName];
		// Runtime objects such as Field instances intentionally satisfy required method slots
		// via their shared prototype.
		if (!hasOwn(object, fieldName) && (isOpt ? val !== undefined : expectedType !== 'function')) {
			throw new TypeError(`${label} is invalid: expected own property`);
		}
		if (isOpt && val === undefined)
			return;
		const current = typeof val;
		if (current !== expectedType || val === null)
			throw new TypeError(`${label} is invalid: expected ${expectedType}, got ${current}`);
	}
	const iter = (f, isOpt) => Object.entries(f).forEach(([k, v]) => checkField(k, v, isOpt));
	iter(fields, false);
	iter(optFields, true);
};
function utils_checkOpts(defaults, opts, title = 'opts', keys = []) {
	aopts(defaults, 'defaults');
	if (opts !== undefined)
		aopts(opts, title);
	// Callers read optional fields directly, so omitted values must not fall through to ambient
	// Object.prototype pollution (for example a forged `dkLen` changing SHAKE's default output).
	const merged = Object.assign(Object.create(null), defaults, opts);
	if (opts === undefined)
		return merged;
	// Fast path: a plain / null-prototype object can only inherit from Object.prototype, whose
	// values Object.assign() already skipped (pollution ignored). Only own non-enumerable keys remain.
	const proto = Object.getPrototypeOf(opts);
	if ((proto === Object.prototype || proto === null) &&
		Object.getOwnPropertyNames(opts).length === Object.keys(opts).length)
		return merged;
	for (const k of keys.concat(Object.keys(defaults))) {
		// Object.assign() only copies own enumerable keys: pick up own non-enumerable ones too.
		if (hasOwn(opts, k)) {
			if (!Object.prototype.propertyIsEnumerable.call(opts, k))
				merged[k] = opts[k];
		}
		else if (k in opts) {
			// Reject inherited option keys unless they come from polluted Object.prototype.
			for (let p = proto; p !== null; p = Object.getPrototypeOf(p)) {
				if (!hasOwn(p, k))
					continue;
				if (p === Object.prototype)
					break; // pollution: ignore
				throw new TypeError(`"${k}" option must be an own property`);
			}
		}
	}
	return merged;
}
function _hashOnce(hash, message) {
	try {
		// Fail on an unusable output length (e.g. a huge XOF dkLen) before absorbing a possibly
		// large message, instead of hashing it all and only then rejecting the allocation.
		utils_checkOutputLength(hash.outputLen);
		return hash.update(message).digest();
	}
	catch (error) {
		hash.destroy();
		throw error;
	}
}
function utils_digestOutput(hash) {
	let out;
	try {
		out = new Uint8Array(utils_checkOutputLength(hash.outputLen));
		hash.digestInto(out);
		return out;
	}
	catch (error) {
		if (out)
			utils_clean(out);
		hash.destroy();
		throw error;
	}
}
function utils_wrapShortHash(stateful, maxLen, direct, onlyDefaultOpts = false) {
	const U8_PROTOTYPE = Uint8Array.prototype;
	const GET_PROTOTYPE = Object.getPrototypeOf;
	const IS_VIEW = ArrayBuffer.isView;
	const HAS_OWN = Object.prototype.hasOwnProperty;
	const GET_TAG = Object.getOwnPropertyDescriptor(GET_PROTOTYPE(U8_PROTOTYPE), Symbol.toStringTag).get;
	const oneShot = (msg, opts) => 
	// These intrinsic checks cannot invoke input-controlled code: Proxies fail isView before
	// getPrototypeOf, while subclasses, Buffer, cross-realm views, and forged metadata stay on the
	// stateful path. Passing all checks guarantees a plain Uint8Array, so abytes(msg) is skipped.
	(onlyDefaultOpts && opts !== undefined) ||
		!IS_VIEW(msg) ||
		GET_PROTOTYPE(msg) !== U8_PROTOTYPE ||
		GET_TAG.call(msg) !== 'Uint8Array' ||
		HAS_OWN.call(msg, 'length') ||
		HAS_OWN.call(msg, 'buffer') ||
		HAS_OWN.call(msg, 'byteOffset') ||
		HAS_OWN.call(msg, 'byteLength') ||
		msg.length > maxLen
		? stateful(msg, opts)
		: direct(msg, msg.length);
	return Object.freeze(Object.assign(oneShot, stateful));
}
function _initHasher(hashC, hashCons, info) {
	const tmp = hashCons(undefined);
	hashC.outputLen = tmp.outputLen;
	hashC.blockLen = tmp.blockLen;
	hashC.canXOF = tmp.canXOF;
	hashC.create = (opts) => hashCons(opts);
	if (info)
		Object.assign(hashC, info);
	return Object.freeze(hashC);
}
function utils_createHasher(hashCons, info) {
	const hashC = (msg, opts) => {
		const h = hashCons(opts);
		try {
			return h.update(msg).digest();
		}
		catch (error) {
			h.destroy();
			throw error;
		}
	};
	return _initHasher(hashC, hashCons, info);
}
function utils_createXOFHasher(hashCons, info) {
	const hashC = (msg, opts) => _hashOnce(hashCons(opts), msg);
	return _initHasher(hashC, hashCons, info);
}
function hashes_utils_createHasher(hashCons, info = {}) {
	if (typeof hashCons !== 'function')
		throw new TypeError('"hashCons" expected function, got type=' + typeof hashCons);
	info = utils_checkOpts({}, info, 'info', ['oid']);
	return utils_createXOFHasher(hashCons, info);
}
function utils_randomBytes(bytesLength = 32) {
	// Match the repo's other length-taking helpers instead of relying on Uint8Array coercion.
	utils_anumber(bytesLength, 'bytesLength');
	const cr = typeof globalThis === 'object' ? globalThis.crypto : null;
	if (typeof cr?.getRandomValues !== 'function')
		throw new Error('crypto.getRandomValues must be defined');
	// Web Cryptography API Level 2 \u00a710.1.1:
	// if `byteLength > 65536`, throw `QuotaExceededError`.
	// Keep the guard explicit so callers can see the quota in code
	// instead of discovering it by reading the spec or host errors.
	// This wrapper surfaces the same quota as a stable library RangeError.
	if (bytesLength > 65536)
		throw new RangeError(`"bytesLength" expected <= 65536, got ${bytesLength}`);
	return cr.getRandomValues(new Uint8Array(bytesLength));
}
const utils_oidNist = (suffix) => ({
	// Current NIST hashAlgs suffixes used here fit in one DER subidentifier octet.
	// Larger suffix values would need base-128 OID encoding and a different length byte.
	oid: Uint8Array.from([0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, suffix]),
});

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/hmac.js

class _HMAC {
	oHash;
	iHash;
	blockLen;
	outputLen;
	canXOF = false;
	finished = false;
	destroyed = false;
	constructor(hash, key) {
		utils_ahash(hash);
		utils_abytes(key, undefined, 'key');
		this.iHash = hash.create();
		if (typeof this.iHash.update !== 'function')
			throw new Error('expected Hash instance');
		this.blockLen = this.iHash.blockLen;
		this.outputLen = this.iHash.outputLen;
		const blockLen = this.blockLen;
		const pad = new Uint8Array(blockLen);
		let hashedKey;
		let oHash;
		try {
			if (key.length > blockLen) {
				const keyHash = hash.create();
				try {
					// Use owned storage so cleanup can wipe the intermediate with custom hash adapters.
					hashedKey = new Uint8Array(utils_checkOutputLength(keyHash.outputLen));
					keyHash.update(key).digestInto(hashedKey);
				}
				finally {
					keyHash.destroy();
				}
			}
			pad.set(hashedKey ?? key);
			for (let i = 0; i < pad.length; i++)
				pad[i] ^= 0x36;
			this.iHash.update(pad);
			// Absorb the first block now so clones inherit the keyed outer hash.
			this.oHash = oHash = hash.create();
			for (let i = 0; i < pad.length; i++)
				pad[i] ^= 0x36 ^ 0x5c;
			oHash.update(pad);
		}
		catch (error) {
			this.iHash.destroy();
			oHash?.destroy();
			throw error;
		}
		finally {
			utils_clean(pad);
			if (hashedKey)
				utils_clean(hashedKey);
		}
	}
	update(buf) {
		utils_aexists(this);
		this.iHash.update(buf);
		return this;
	}
	digestInto(out) {
		utils_aexists(this);
		utils_aoutput(out, this);
		this.finished = true;
		const buf = out.subarray(0, this.outputLen);
		// Reuse the first outputLen bytes for the inner digest; the outer hash consumes them before
		// overwriting that same prefix with the final tag, leaving any oversized tail untouched.
		this.iHash.digestInto(buf);
		this.oHash.update(buf);
		this.oHash.digestInto(buf);
		this.destroy();
	}
	digest() {
		utils_aexists(this);
		return utils_digestOutput(this);
	}
	_cloneInto(to) {
		// Create new instance without calling constructor since the key
		// is already in state and we don't know it.
		const existing = to;
		to ||= Object.create(Object.getPrototypeOf(this), {});
		const { oHash, iHash, finished, destroyed, blockLen, outputLen, canXOF } = this;
		to = to;
		to.finished = finished;
		to.destroyed = destroyed;
		to.blockLen = blockLen;
		to.outputLen = outputLen;
		to.canXOF = canXOF;
		// Only an existing destination has inner hash states to reuse; a fresh clone must not read
		// `oHash` / `iHash` (a polluted Object.prototype value would reach the inner _cloneInto()).
		to.oHash = oHash._cloneInto(existing?.oHash);
		to.iHash = iHash._cloneInto(existing?.iHash);
		return to;
	}
	clone() {
		return this._cloneInto();
	}
	destroy() {
		this.destroyed = true;
		this.oHash.destroy();
		this.iHash.destroy();
	}
}
const hmac_hmac = /* @__PURE__ */ (() => {
	const hmac_ = ((hash, key, message) => _hashOnce(new _HMAC(hash, key), message));
	hmac_.create = (hash, key) => new _HMAC(hash, key);
	return hmac_;
})();

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/hkdf.js


function hkdf_extract(hash, ikm, salt) {
	utils_ahash(hash);
	// NOTE: some libraries treat zero-length array as 'not provided';
	// we don't, since we have undefined as 'not provided'
	// https://github.com/RustCrypto/KDFs/issues/15
	if (salt === undefined)
		salt = new Uint8Array(hash.outputLen);
	return hmac_hmac(hash, salt, ikm);
}
// Shared mutable scratch byte for the RFC 5869 block counter `N`.
// Safe to reuse because `expand()` is synchronous and resets it with `clean(...)` before returning.
const HKDF_COUNTER = /* @__PURE__ */ Uint8Array.of(0);
// Shared RFC 5869 empty string for both `info === undefined` and the first-block `T(0)` input.
const EMPTY_BUFFER = /* @__PURE__ */ Uint8Array.of();
function hkdf_expand(hash, prk, info, length = 32, _recycled) {
	utils_ahash(hash);
	utils_anumber(length, 'length');
	utils_abytes(prk, undefined, 'prk');
	const olen = hash.outputLen;
	// RFC 5869 \u00a72.3: PRK is "a pseudorandom key of at least HashLen octets".
	if (prk.length < olen)
		throw new Error('"prk" must be at least HashLen octets');
	// RFC 5869 \u00a72.3 only bounds `L` by `<= 255*HashLen`; `L=0` is valid and yields empty OKM.
	if (length > 255 * olen)
		throw new Error('Length must be <= 255*HashLen');
	const blocks = Math.ceil(length / olen);
	if (info === undefined)
		info = EMPTY_BUFFER;
	else
		utils_abytes(info, undefined, 'info');
	if (!blocks) {
		if (_recycled)
			utils_clean(prk); // Full hkdf() owns this intermediate PRK.
		return new Uint8Array();
	}
	// first L(ength) octets of T
	// The private PRK can become both T and a one-block result after HMAC consumes the key.
	const okm = _recycled && blocks === 1 ? prk : new Uint8Array(blocks * olen);
	const { iHash, oHash } = hmac_hmac.create(hash, prk);
	// Driving them directly also skips `_HMAC.digestInto`'s per-digest destroy.
	const T = _recycled ? prk : new Uint8Array(olen);
	// Full hkdf() donates one destroyed extract hash; standalone creates one alternating worker.
	const worker = blocks > 1 ? _recycled?.iHash || hash.create() : undefined;
	for (let counter = 0; counter < blocks - 1; counter++) {
		HKDF_COUNTER[0] = counter + 1;
		const iWork = iHash._cloneInto(worker);
		// T(0) = empty string (zero length)
		// T(N) = HMAC-Hash(PRK, T(N-1) | info | N)
		if (counter)
			iWork.update(T);
		iWork.update(info).update(HKDF_COUNTER).digestInto(T);
		oHash._cloneInto(worker).update(T).digestInto(T);
		okm.set(T, olen * counter);
	}
	// Midstates are key-equivalent: they allow computing HMAC(prk, ...) for any message.
	HKDF_COUNTER[0] = blocks; // Final block consumes them; retain worker for cleanup.
	if (blocks > 1)
		iHash.update(T);
	iHash.update(info).update(HKDF_COUNTER).digestInto(T);
	oHash.update(T).digestInto(T);
	okm.set(T, olen * (blocks - 1));
	iHash.destroy(); // Raw digests may leave key-derived base/worker state; wipe all explicitly.
	oHash.destroy();
	worker?.destroy();
	if (T !== okm)
		utils_clean(T); // Wipe private T/PRK; standalone preserves caller-owned PRK.
	utils_clean(HKDF_COUNTER);
	// Exact fit: return without the extra copy.
	if (length === okm.length)
		return okm;
	// Copy the requested prefix, then wipe the full buffer: its tail holds
	// up to HashLen-1 bytes of derived key material past `length`.
	const res = okm.slice(0, length);
	utils_clean(okm);
	return res;
}
const hkdf = (hash, ikm, salt, info, length) => {
	utils_ahash(hash);
	// `length` is required here: `undefined` would otherwise pick expand()'s default.
	utils_anumber(length, 'length');
	if (salt === undefined)
		salt = new Uint8Array(hash.outputLen);
	const HMAC = hmac_hmac.create(hash, salt).update(ikm);
	// The intermediate PRK is secret key material; wipe it instead of
	// leaving it for GC.
	return hkdf_expand(hash, HMAC.digest(), info, length, HMAC); // expand() owns and consumes it.
};

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/_u64.js
const U32_MASK64 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => BigInt(2 ** 32 - 1))()));
const _32n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(32)));
// Split bigint into two 32-bit halves. With `le=true`, returned fields become `{ h: low, l: high
// }` to match little-endian word order rather than the property names.
function fromBig(n, le = false) {
	if (le)
		return { h: Number(n & U32_MASK64), l: Number((n >> _32n) & U32_MASK64) };
	return { h: Number((n >> _32n) & U32_MASK64) | 0, l: Number(n & U32_MASK64) | 0 };
}
// Split bigint list into `[highWords, lowWords]` when `le=false`; with `le=true`, the first array
// holds the low halves because `fromBig(...)` swaps the semantic meaning of `h` and `l`.
function split(lst, le = false) {
	const len = lst.length;
	let Ah = new Uint32Array(len);
	let Al = new Uint32Array(len);
	for (let i = 0; i < len; i++) {
		const { h, l } = fromBig(lst[i], le);
		[Ah[i], Al[i]] = [h, l];
	}
	return [Ah, Al];
}
// Combine explicit `(high, low)` 32-bit halves into a bigint; `>>> 0` normalizes signed JS
// bitwise results back to uint32 first, and little-endian callers must swap.
const toBig = (h, l) => (BigInt(h >>> 0) << _32n) | BigInt(l >>> 0);
// Split a JS number into u32 halves without a BigInt allocation. Exact only for integers
// `0 <= n < 2**53`; callers use it on byte / bit counters, which JS length math caps far below
// that (an ArrayBuffer cannot exceed 2**53 - 1 bytes).
const fromNumH = (n) => (n / 2 ** 32) | 0;
const fromNumL = (n) => n >>> 0;
// Drop-in replacement for `view.setBigUint64(byteOffset, BigInt(n), isLE)` without the per-call
// BigInt allocation. Same `n < 2**53` precondition as `fromNumH`/`fromNumL`.
function setU64FromNum(view, byteOffset, n, isLE) {
	const h = fromNumH(n);
	const l = fromNumL(n);
	view.setUint32(byteOffset, isLE ? l : h, isLE);
	view.setUint32(byteOffset + 4, isLE ? h : l, isLE);
}
// High 32-bit half of a 64-bit logical right shift for `s` in `0..31`.
const shrSH = (h, _l, s) => h >>> s;
// Low 32-bit half of a 64-bit logical right shift, valid for `s` in `1..31`.
const shrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// High 32-bit half of a 64-bit right rotate, valid for `s` in `1..31`.
const rotrSH = (h, l, s) => (h >>> s) | (l << (32 - s));
// Low 32-bit half of a 64-bit right rotate, valid for `s` in `1..31`.
const rotrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// High 32-bit half of a 64-bit right rotate, valid for `s` in `33..63`; `32` uses `rotr32*`.
const rotrBH = (h, l, s) => (h << (64 - s)) | (l >>> (s - 32));
// Low 32-bit half of a 64-bit right rotate, valid for `s` in `33..63`; `32` uses `rotr32*`.
const rotrBL = (h, l, s) => (h >>> (s - 32)) | (l << (64 - s));
// High 32-bit half of a 64-bit right rotate for `s === 32`; this is just the swapped low half.
const rotr32H = (_h, l) => l;
// Low 32-bit half of a 64-bit right rotate for `s === 32`; this is just the swapped high half.
const rotr32L = (h, _l) => h;
// 64-bit left rotates (rotl*) are not defined here: sha3.ts, their only consumer, keeps
// local copies so V8 inlines them into keccakP.
// Add two split 64-bit words and return the split `{ h, l }` sum.
// JS uses 32-bit signed integers for bitwise operations, so we cannot simply shift the carry out
// of the low sum and instead use division.
function add(Ah, Al, Bh, Bl) {
	const l = (Al >>> 0) + (Bl >>> 0);
	return { h: (Ah + Bh + ((l / 2 ** 32) | 0)) | 0, l: l | 0 };
}
// Addition with more than 2 elements
// Unmasked low-word accumulator for 3-way addition; pass the raw result into `add3H(...)`.
const add3L = (Al, Bl, Cl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0);
// High-word finalize step for 3-way addition; `low` must be the untruncated output of `add3L(...)`.
const add3H = (low, Ah, Bh, Ch) => (Ah + Bh + Ch + ((low / 2 ** 32) | 0)) | 0;
// Unmasked low-word accumulator for 4-way addition; pass the raw result into `add4H(...)`.
const add4L = (Al, Bl, Cl, Dl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0);
// High-word finalize step for 4-way addition; `low` must be the untruncated output of `add4L(...)`.
const add4H = (low, Ah, Bh, Ch, Dh) => (Ah + Bh + Ch + Dh + ((low / 2 ** 32) | 0)) | 0;
// Unmasked low-word accumulator for 5-way addition; pass the raw result into `add5H(...)`.
const add5L = (Al, Bl, Cl, Dl, El) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0) + (El >>> 0);
// High-word finalize step for 5-way addition; `low` must be the untruncated output of `add5L(...)`.
const add5H = (low, Ah, Bh, Ch, Dh, Eh) => (Ah + Bh + Ch + Dh + Eh + ((low / 2 ** 32) | 0)) | 0;
// prettier-ignore


;// CONCATENATED MODULE: ./node_modules/@noble/hashes/_md.js


function Chi(a, b, c) {
	return (a & b) ^ (~a & c);
}
function Maj(a, b, c) {
	return (a & b) ^ (a & c) ^ (b & c);
}
class HashMD {
	blockLen;
	outputLen;
	canXOF = false;
	padOffset;
	isLE;
	// For partial updates less than block size
	buffer;
	view;
	finished = false;
	length = 0;
	pos = 0;
	destroyed = false;
	constructor(blockLen, outputLen, padOffset, isLE) {
		utils_anumber(blockLen, 'blockLen');
		utils_anumber(outputLen, 'outputLen');
		utils_anumber(padOffset, 'padOffset');
		utils_abool(isLE, 'isLE');
		this.blockLen = blockLen;
		this.outputLen = outputLen;
		this.padOffset = padOffset;
		this.isLE = isLE;
		this.buffer = new Uint8Array(blockLen);
		this.view = createView(this.buffer);
	}
	update(data) {
		utils_aexists(this);
		utils_abytes(data);
		const { view, buffer, blockLen } = this;
		const len = data.length;
		let processed = false;
		for (let pos = 0; pos < len;) {
			const take = Math.min(blockLen - this.pos, len - pos);
			// Fast path only when there is no buffered partial block: `take === blockLen` implies
			// `this.pos === 0`, so we can process full blocks directly from the input view.
			if (take === blockLen) {
				// A lone full block (e.g. HMAC's key pad) is cheaper to copy through the internal buffer
				// than to wrap in a fresh DataView. Wipe the copy: it may be key material. The byteLength
				// check keeps the DataView RangeError for inputs whose `length` overstates their bytes.
				if (len - pos < 2 * blockLen && data.byteLength - pos >= blockLen) {
					buffer.set(len === blockLen ? data : data.subarray(pos, pos + blockLen));
					this.process(view, 0);
					buffer.fill(0);
					pos += blockLen;
					processed = true;
					continue;
				}
				const dataView = createView(data);
				for (; blockLen <= len - pos; pos += blockLen)
					this.process(dataView, pos);
				processed = true;
				continue;
			}
			// When the whole input is buffered in one go (common for short messages), passing `data`
			// directly avoids allocating a subarray view.
			buffer.set(pos === 0 && take === len ? data : data.subarray(pos, pos + take), this.pos);
			this.pos += take;
			pos += take;
			if (this.pos === blockLen) {
				this.process(view, 0);
				this.pos = 0;
				processed = true;
			}
		}
		this.length += data.length;
		// Shared schedule buffers only pick up input-derived words inside process(); if everything
		// was buffered without processing, there is nothing to zero.
		if (processed)
			this.roundClean();
		return this;
	}
	digestInto(out) {
		utils_aexists(this);
		utils_aoutput(out, this);
		this.finished = true;
		// Padding
		// We can avoid allocation of buffer for padding completely if it
		// was previously not allocated here. But it won't change performance.
		const { buffer, view, blockLen, isLE } = this;
		let { pos } = this;
		// append the bit '1' to the message, then zero-pad the rest of the block
		buffer[pos++] = 0b10000000;
		buffer.fill(0, pos);
		// we have less than padOffset left in buffer, so we cannot put length in
		// current block, need process it and pad again
		if (this.padOffset > blockLen - pos) {
			this.process(view, 0);
			buffer.fill(0);
		}
		// `padOffset` reserves the whole length field. For SHA-384/512 the high 64 bits stay zero from
		// the padding fill above, and JS will overflow before user input can make that half non-zero.
		// So we only need to write the low 64 bits here (`length * 8` only scales the exponent of an
		// integer below 2**53, so the split inside the helper stays exact).
		setU64FromNum(view, blockLen - 8, this.length * 8, isLE);
		this.process(view, 0);
		// The final block above is processed outside update(), so the shared message-schedule
		// buffers (e.g. SHA256_W) would otherwise retain input-derived words after digest().
		this.roundClean();
		const len = this.outputLen;
		// NOTE: we do division by 4 later, which must be fused in single op with modulo by JIT
		const outLen = len / 4;
		const state = this.get();
		// Subclass-misconfiguration invariant: outputLen must be 32-bit aligned and fit the state.
		if (len % 4 || outLen > state.length)
			throw new Error('invalid outputLen');
		// Plain byte stores: a DataView over `out` would be a fresh allocation on every digest.
		for (let i = 0, p = 0; i < outLen; i++, p += 4) {
			const w = state[i];
			if (isLE) {
				out[p] = w;
				out[p + 1] = w >>> 8;
				out[p + 2] = w >>> 16;
				out[p + 3] = w >>> 24;
			}
			else {
				out[p] = w >>> 24;
				out[p + 1] = w >>> 16;
				out[p + 2] = w >>> 8;
				out[p + 3] = w;
			}
		}
	}
	digest() {
		const { buffer, outputLen } = this;
		this.digestInto(buffer);
		// Copy before destroy(): subclasses wipe `buffer` during cleanup, but `digest()` must return
		// fresh bytes to the caller.
		const res = buffer.slice(0, outputLen);
		this.destroy();
		return res;
	}
	_cloneIntoMeta(to) {
		const { buffer, length, finished, destroyed, pos } = this;
		to.destroyed = destroyed;
		to.finished = finished;
		to.length = length;
		to.pos = pos;
		// Only partial-block bytes need copying: when `length % blockLen === 0`, `pos === 0` and
		// later `update()` / `digestInto()` overwrite `to.buffer` from the start before reading it.
		if (pos)
			to.buffer.set(buffer); // Avoid a hot modulo guard.
		return to;
	}
	clone() {
		return this._cloneInto();
	}
}
function _primeRoots(out, fn, check) {
	let h = 0;
	for (let p = 2, i = 0; i < out.length; p++) {
		let d = 2;
		while (p % d)
			d++;
		if (d === p) {
			const w = ((fn(p) % 1) * 2 ** 32) | 0;
			out[i++] = w;
			h = ((h << 5) - h + w) | 0;
		}
	}
	if (h !== check)
		throw new Error('invalid SHA2 constants');
	return out;
}
const _md_SHA256_IV = /* @__PURE__ */ _primeRoots(
/* @__PURE__ */ new Uint32Array(8), Math.sqrt, -1516613119);
const _md_SHA224_IV = /* @__PURE__ */ Uint32Array.from([
	0xc1059ed8, 0x367cd507, 0x3070dd17, 0xf70e5939, 0xffc00b31, 0x68581511, 0x64f98fa7, 0xbefa4fa4,
]);
const _md_SHA384_IV = /* @__PURE__ */ Uint32Array.from([
	0xcbbb9d5d, 0xc1059ed8, 0x629a292a, 0x367cd507, 0x9159015a, 0x3070dd17, 0x152fecd8, 0xf70e5939,
	0x67332667, 0xffc00b31, 0x8eb44a87, 0x68581511, 0xdb0c2e0d, 0x64f98fa7, 0x47b5481d, 0xbefa4fa4,
]);
const SHA512_IV = /* @__PURE__ */ Uint32Array.from([
	0x6a09e667, 0xf3bcc908, 0xbb67ae85, 0x84caa73b, 0x3c6ef372, 0xfe94f82b, 0xa54ff53a, 0x5f1d36f1,
	0x510e527f, 0xade682d1, 0x9b05688c, 0x2b3e6c1f, 0x1f83d9ab, 0xfb41bd6b, 0x5be0cd19, 0x137e2179,
]);

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/sha2.js


const SHA256_K = /* @__PURE__ */ _primeRoots(
/* @__PURE__ */ new Int32Array(64), Math.cbrt, -366505483);
const SHA256_W = /* @__PURE__ */ new Int32Array(/* @__PURE__ */ new ArrayBuffer(64));
// Reuse the rolling schedule and chaining state for short one-shot calls. Reentrant calls get
// private scratch; both are wiped after every call, including exceptional exits.
let sha256OneShotBusy = false;
function setBig32(out, pos, word) {
	out[pos] = word >>> 24;
	out[pos + 1] = word >>> 16;
	out[pos + 2] = word >>> 8;
	out[pos + 3] = word;
}
const SHA256_S = /* @__PURE__ */ new Int32Array(8);
// Shared two-round ring compressor used by both SHA2_32B.process() and the short one-shot path.
// S is the chaining value (updated in place); W is the loaded block and is clobbered. S and W are
// Int32Arrays: JSC deoptimizes Uint32Array loads with bit 31 set.
// This stays outside the lease's try/finally: wrapping the hot loop in a finally region prevents
// V8 from optimizing it.
// BEGIN generated SHA-256 compression
// Generated by test/misc/unrolled-sha2.js from FIPS 180-4. Do not edit by hand.
// prettier-ignore
function sha256Compress(S, W) {
	let A = S[0], B = S[1], C = S[2], D = S[3], E = S[4], F = S[5], G = S[6], H = S[7];
	let T1 = 0, T2 = 0;
	for (let i = 0; i < 64; i += 2) {
		const j = i & 15;
		let w0 = W[j];
		if (i >= 16) {
			const W15 = W[(j + 1) & 15], W2 = W[(j + 14) & 15];
			w0 = (((w0 + (((W15 >>> 7) | (W15 << 25)) ^ ((W15 >>> 18) | (W15 << 14)) ^ (W15 >>> 3))) | 0) + ((W[(j + 9) & 15] + (((W2 >>> 17) | (W2 << 15)) ^ ((W2 >>> 19) | (W2 << 13)) ^ (W2 >>> 10))) | 0)) | 0;
			W[j] = w0;
		}
		T1 = (((((H + SHA256_K[i]) | 0) + w0) | 0) + (G ^ (E & (F ^ G)))) | 0;
		T1 = (T1 + (((E >>> 6) | (E << 26)) ^ ((E >>> 11) | (E << 21)) ^ ((E >>> 25) | (E << 7)))) | 0;
		T2 = ((((A >>> 2) | (A << 30)) ^ ((A >>> 13) | (A << 19)) ^ ((A >>> 22) | (A << 10))) + ((A & B) ^ (C & (A ^ B)))) | 0;
		H = G;
		G = F;
		F = E;
		E = (D + T1) | 0;
		D = C;
		C = B;
		B = A;
		A = (T1 + T2) | 0;
		const j1 = (i + 1) & 15;
		let w1 = W[j1];
		if (i >= 16) {
			const W15 = W[(j1 + 1) & 15], W2 = W[(j1 + 14) & 15];
			w1 = (((w1 + (((W15 >>> 7) | (W15 << 25)) ^ ((W15 >>> 18) | (W15 << 14)) ^ (W15 >>> 3))) | 0) + ((W[(j1 + 9) & 15] + (((W2 >>> 17) | (W2 << 15)) ^ ((W2 >>> 19) | (W2 << 13)) ^ (W2 >>> 10))) | 0)) | 0;
			W[j1] = w1;
		}
		T1 = (((((H + SHA256_K[i + 1]) | 0) + w1) | 0) + (G ^ (E & (F ^ G)))) | 0;
		T1 = (T1 + (((E >>> 6) | (E << 26)) ^ ((E >>> 11) | (E << 21)) ^ ((E >>> 25) | (E << 7)))) | 0;
		T2 = ((((A >>> 2) | (A << 30)) ^ ((A >>> 13) | (A << 19)) ^ ((A >>> 22) | (A << 10))) + ((A & B) ^ (C & (A ^ B)))) | 0;
		H = G;
		G = F;
		F = E;
		E = (D + T1) | 0;
		D = C;
		C = B;
		B = A;
		A = (T1 + T2) | 0;
	}
	S[0] = (A + S[0]) | 0;
	S[1] = (B + S[1]) | 0;
	S[2] = (C + S[2]) | 0;
	S[3] = (D + S[3]) | 0;
	S[4] = (E + S[4]) | 0;
	S[5] = (F + S[5]) | 0;
	S[6] = (G + S[6]) | 0;
	S[7] = (H + S[7]) | 0;
}
// END generated SHA-256 compression
// Messages of 0..55 bytes pad to one block and 56..119 bytes to exactly two. Both geometries go
// through one loop and one compressor: separately spelled-out one- and two-block cores would
// each carry another textual copy of the round function into every sha256 bundle.
// The caller owns and wipes W and S.
function sha256OneShotCore(input, len, IV, outputLen, W, S) {
	// The exported IV tables are mutable for backwards compatibility; read them on every call.
	// Native conversion avoids JSC int32-overflow OSR exits on bit-31 IV words.
	S.set(IV);
	for (let start = 0;; start += 64) {
		// Message bytes inside this block: 0 when the second block holds only padding.
		const blockLen = Math.min(64, Math.max(0, len - start));
		let pos = 0;
		for (; pos + 4 <= blockLen; pos += 4) {
			const offset = start + pos;
			W[pos >>> 2] =
				(input[offset] << 24) |
					(input[offset + 1] << 16) |
					(input[offset + 2] << 8) |
					input[offset + 3];
		}
		// Initialize every remaining padding word, even if a stateful call used W earlier.
		for (let i = pos >>> 2; i < 16; i++)
			W[i] = 0;
		let word = 0;
		let shift = 24;
		for (; pos < blockLen; pos++, shift -= 8)
			word |= input[start + pos] << shift;
		// The 0x80 terminator follows the last message byte: it lands in the block where the message
		// ends, which is the second one only if the message fills the first block completely.
		if (len >= start && blockLen < 64)
			W[pos >>> 2] = word | (0x80 << shift);
		// The 64-bit length needs 8 bytes after the terminator; len <= 119 keeps the high word zero.
		const last = len - start < 56;
		if (last)
			W[15] = len * 8;
		sha256Compress(S, W);
		if (last)
			break;
	}
	const out = new Uint8Array(outputLen);
	for (let pos = 0; pos < outputLen; pos += 4)
		setBig32(out, pos, S[pos >>> 2]);
	return out;
}
function sha256HashOneShot(input, len, IV, outputLen) {
	const shared = !sha256OneShotBusy;
	const W = shared ? SHA256_W : new Int32Array(16);
	const S = shared ? SHA256_S : new Int32Array(8);
	if (shared)
		sha256OneShotBusy = true;
	try {
		return sha256OneShotCore(input, len, IV, outputLen, W, S);
	}
	finally {
		for (let i = 0; i < 16; i++)
			W[i] = 0;
		for (let i = 0; i < 8; i++)
			S[i] = 0;
		if (shared)
			sha256OneShotBusy = false;
	}
}
function sha256Wrap(stateful, IV) {
	const outputLen = stateful.outputLen;
	return utils_wrapShortHash(stateful, 119, (input, len) => sha256HashOneShot(input, len, IV, outputLen));
}
class SHA2_32B extends HashMD {
	// Chaining value in one Int32Array(8), updated in place by the shared sha256Compress().
	S;
	constructor(outputLen, IV) {
		super(64, outputLen, 8, false);
		const S = new Int32Array(8);
		S.set(IV);
		this.S = S;
	}
	get() {
		// Live view, not a copy: `digestInto()` only reads `outputLen / 4` words from it, and a copy
		// would leave an unwipeable duplicate of the state behind.
		return this.S;
	}
	_cloneInto(to) {
		(to ||= new this.constructor()).S.set(this.S);
		return this._cloneIntoMeta(to);
	}
	process(view, offset) {
		for (let i = 0; i < 16; i++, offset += 4)
			SHA256_W[i] = view.getInt32(offset, false);
		sha256Compress(this.S, SHA256_W);
	}
	roundClean() {
		for (let i = 0; i < 16; i++)
			SHA256_W[i] = 0;
	}
	destroy() {
		// HashMD callers route post-destroy usability through `destroyed`; zeroizing alone still leaves
		// update()/digest() callable on reused instances.
		this.destroyed = true;
		this.buffer.fill(0);
		for (let i = 0; i < 8; i++)
			this.S[i] = 0;
	}
}
class _SHA256 extends SHA2_32B {
	constructor() {
		super(32, _md_SHA256_IV);
	}
}
class _SHA224 extends SHA2_32B {
	constructor() {
		super(28, _md_SHA224_IV);
	}
}
// SHA2-512 is slower than sha256 in js because u64 operations are slow.
// SHA-384 / SHA-512 round constants (FIPS 180-4 \u00a74.2.3): the first 64 fractional bits of the cube
// roots of the first 80 primes, as interleaved u32 halves (`K[2 * t]` high, `K[2 * t + 1]` low).
// Derived at import instead of shipping the 160-word table: ~0.2 ms once, ~0.9 KB less gzip.
// `test/misc/sha2-constants.js --check` compares this block against the FIPS table.
// BEGIN derived SHA-512 constants
const SHA512_K = /* @__PURE__ */ (() => {
	const K = new Uint32Array(160);
	const big = BigInt;
	const _2n = big(2);
	const _3n = big(3);
	const _2_32n = big(2 ** 32);
	for (let p = 2, i = 0; i < 160; p++) {
		// Trial division: `d` stops at the smallest divisor > 1, which is `p` itself for primes.
		let d = 2;
		while (p % d)
			d++;
		if (d < p)
			continue;
		// floor(cbrt(p) * 2**64) is the integer cube root of n = p * 2**192. Integer Newton iteration:
		// from any x > 0 one step lands at or above the root, then steps decrease strictly until the
		// root is reached. The float estimate only saves iterations; exactness does not depend on it.
		const n = big(p) << big(192);
		let y = big(Math.ceil(Math.cbrt(p) * 2 ** 40)) << big(24);
		let x;
		do {
			x = y;
			y = (_2n * x + n / (x * x)) / _3n;
		} while (y < x);
		// The Uint32Array store wraps mod 2**32, dropping the root's integer part (bits 64 and up).
		K[i++] = Number(x / _2_32n);
		K[i++] = Number(x % _2_32n);
	}
	return K;
})();
// END derived SHA-512 constants
// Reusable 16-word rolling high/low-half schedule for the RFC 6234 \u00a76.4 64-bit `W_t` words.
const SHA512_W_H = /* @__PURE__ */ new Uint32Array(16);
const SHA512_W_L = /* @__PURE__ */ new Uint32Array(16);
// Reusable chaining state (eight 64-bit words as big-endian high/low halves) for short one-shot
// calls; wiped together with the schedule. Int32Array, not Uint32Array: JSC's compressor was ~10%
// slower when state loads could exceed int32.
const SHA512_S = /* @__PURE__ */ new Int32Array(16);
// Reentrant one-shot calls get private scratch, like SHA-256's lease.
let sha512OneShotBusy = false;
function sha512Compress(S, Wh, Wl) {
	let Ah = S[0] | 0;
	let Al = S[1] | 0;
	let Bh = S[2] | 0;
	let Bl = S[3] | 0;
	let Ch = S[4] | 0;
	let Cl = S[5] | 0;
	let Dh = S[6] | 0;
	let Dl = S[7] | 0;
	let Eh = S[8] | 0;
	let El = S[9] | 0;
	let Fh = S[10] | 0;
	let Fl = S[11] | 0;
	let Gh = S[12] | 0;
	let Gl = S[13] | 0;
	let Hh = S[14] | 0;
	let Hl = S[15] | 0;
	for (let i = 0; i < 80; i++) {
		const j = i & 15;
		if (i >= 16) {
			// W[j] += sigma0(W[j + 1]) + W[j + 9] + sigma1(W[j + 14]), indices mod 16.
			const xh = Wh[(j + 1) & 15];
			const xl = Wl[(j + 1) & 15];
			const yh = Wh[(j + 14) & 15];
			const yl = Wl[(j + 14) & 15];
			// sigma0 = rotr 1 ^ rotr 8 ^ shr 7
			const s0h = (xh >>> 1) ^ (xl << 31) ^ (xh >>> 8) ^ (xl << 24) ^ (xh >>> 7);
			const s0l = (xh << 31) ^ (xl >>> 1) ^ (xh << 24) ^ (xl >>> 8) ^ (xh << 25) ^ (xl >>> 7);
			// sigma1 = rotr 19 ^ rotr 61 ^ shr 6
			const s1h = (yh >>> 19) ^ (yl << 13) ^ (yh << 3) ^ (yl >>> 29) ^ (yh >>> 6);
			const s1l = (yh << 13) ^ (yl >>> 19) ^ (yh >>> 29) ^ (yl << 3) ^ (yh << 26) ^ (yl >>> 6);
			const lo = Wl[(j + 9) & 15] + Wl[j] + (s0l >>> 0) + (s1l >>> 0);
			Wh[j] = Wh[(j + 9) & 15] + Wh[j] + s0h + s1h + ((lo / 2 ** 32) | 0);
			Wl[j] = lo;
		}
		// Sigma1 = rotr 14 ^ rotr 18 ^ rotr 41
		const S1h = (Eh >>> 14) ^ (El << 18) ^ (Eh >>> 18) ^ (El << 14) ^ (Eh << 23) ^ (El >>> 9);
		const S1l = (Eh << 18) ^ (El >>> 14) ^ (Eh << 14) ^ (El >>> 18) ^ (Eh >>> 9) ^ (El << 23);
		// T1 = H + K + W + Ch(E, F, G) + Sigma1(E); t1l is the untruncated low-half sum.
		const t1l = (Hl >>> 0) + SHA512_K[2 * i + 1] + Wl[j] + ((Gl ^ (El & (Fl ^ Gl))) >>> 0) + (S1l >>> 0);
		const T1h = Hh + SHA512_K[2 * i] + Wh[j] + (Gh ^ (Eh & (Fh ^ Gh))) + S1h;
		// Sigma0 = rotr 28 ^ rotr 34 ^ rotr 39
		const S0h = (Ah >>> 28) ^ (Al << 4) ^ (Ah << 30) ^ (Al >>> 2) ^ (Ah << 25) ^ (Al >>> 7);
		const S0l = (Ah << 4) ^ (Al >>> 28) ^ (Ah >>> 2) ^ (Al << 30) ^ (Ah >>> 7) ^ (Al << 25);
		const MAJh = (Ah & Bh) ^ (Ch & (Ah ^ Bh));
		const MAJl = (Al & Bl) ^ (Cl & (Al ^ Bl));
		Hh = Gh;
		Hl = Gl;
		Gh = Fh;
		Gl = Fl;
		Fh = Eh;
		Fl = El;
		// E = D + T1
		const el = (Dl >>> 0) + t1l;
		Eh = (Dh + T1h + ((el / 2 ** 32) | 0)) | 0;
		El = el | 0;
		Dh = Ch;
		Dl = Cl;
		Ch = Bh;
		Cl = Bl;
		Bh = Ah;
		Bl = Al;
		// A = T1 + Sigma0(A) + Maj(A, B, C)
		const al = t1l + (S0l >>> 0) + (MAJl >>> 0);
		Ah = (T1h + S0h + MAJh + ((al / 2 ** 32) | 0)) | 0;
		Al = al | 0;
	}
	// Add the compressed chunk to the current hash value.
	let l = (S[1] >>> 0) + (Al >>> 0);
	S[0] += Ah + ((l / 2 ** 32) | 0);
	S[1] = l;
	l = (S[3] >>> 0) + (Bl >>> 0);
	S[2] += Bh + ((l / 2 ** 32) | 0);
	S[3] = l;
	l = (S[5] >>> 0) + (Cl >>> 0);
	S[4] += Ch + ((l / 2 ** 32) | 0);
	S[5] = l;
	l = (S[7] >>> 0) + (Dl >>> 0);
	S[6] += Dh + ((l / 2 ** 32) | 0);
	S[7] = l;
	l = (S[9] >>> 0) + (El >>> 0);
	S[8] += Eh + ((l / 2 ** 32) | 0);
	S[9] = l;
	l = (S[11] >>> 0) + (Fl >>> 0);
	S[10] += Fh + ((l / 2 ** 32) | 0);
	S[11] = l;
	l = (S[13] >>> 0) + (Gl >>> 0);
	S[12] += Gh + ((l / 2 ** 32) | 0);
	S[13] = l;
	l = (S[15] >>> 0) + (Hl >>> 0);
	S[14] += Hh + ((l / 2 ** 32) | 0);
	S[15] = l;
}
// Big-endian word at byte `pos` of the padded message: input bytes, then 0x80, then zeros. The
// length field is written by the caller. Branches depend only on the public length.
function sha512PaddedWord(input, len, pos) {
	if (pos + 4 <= len)
		return (input[pos] << 24) | (input[pos + 1] << 16) | (input[pos + 2] << 8) | input[pos + 3];
	let word = 0;
	for (let k = 0; k < 4 && pos + k <= len; k++)
		word |= (pos + k < len ? input[pos + k] : 0x80) << (24 - 8 * k);
	return word;
}
// Short one-shot SHA-384 / SHA-512 / SHA-512/t over one or two padded blocks (<= 239 bytes). This
// reuses the shared compressor, so it adds only padding/serialization code. The caller owns and
// wipes the scratch arrays.
function sha512OneShotCore(input, len, IV, outputLen, S, Wh, Wl) {
	// The exported IV tables are mutable for backwards compatibility; mirror the stateful
	// constructors by reading their current values for every call.
	// Native conversion: a JIT-compiled Uint32Array -> Int32Array copy takes repeated int32-overflow
	// OSR exits on JSC (IV words have bit 31 set) and can leave this function stuck in Baseline.
	S.set(IV);
	const end = len < 112 ? 128 : 256;
	for (let block = 0; block < end; block += 128) {
		for (let i = 0; i < 16; i++) {
			Wh[i] = sha512PaddedWord(input, len, block + i * 8);
			Wl[i] = sha512PaddedWord(input, len, block + i * 8 + 4);
		}
		// 128-bit bit length: everything but the low word is zero for len <= 239.
		if (block + 128 === end)
			Wl[15] = len * 8;
		sha512Compress(S, Wh, Wl);
	}
	const out = new Uint8Array(outputLen);
	for (let pos = 0; pos < outputLen; pos += 4)
		setBig32(out, pos, S[pos >>> 2]);
	return out;
}
function sha512HashOneShot(input, len, IV, outputLen) {
	const shared = !sha512OneShotBusy;
	const S = shared ? SHA512_S : new Int32Array(16);
	const Wh = shared ? SHA512_W_H : new Uint32Array(16);
	const Wl = shared ? SHA512_W_L : new Uint32Array(16);
	if (shared)
		sha512OneShotBusy = true;
	try {
		return sha512OneShotCore(input, len, IV, outputLen, S, Wh, Wl);
	}
	finally {
		utils_clean(S, Wh, Wl);
		if (shared)
			sha512OneShotBusy = false;
	}
}
function sha512Wrap(stateful, IV) {
	const outputLen = stateful.outputLen;
	return utils_wrapShortHash(stateful, 239, (input, len) => sha512HashOneShot(input, len, IV, outputLen));
}
class SHA2_64B extends HashMD {
	// Chaining value as sixteen high/low u32 halves: Ah, Al, Bh, Bl, ..., Hh, Hl. The shared
	// compressor updates it in place, so `process()` copies no state in or out. Int32Array matches
	// the compressor's other callers (one element type at every call site).
	S;
	constructor(outputLen, IV) {
		super(128, outputLen, 16, false);
		this.S = new Int32Array(IV);
	}
	get() {
		// Live view, not a copy: `digestInto()` only reads `outputLen / 4` words from it, and a copy
		// would leave an unwipeable duplicate of the state behind.
		return this.S;
	}
	_cloneInto(to) {
		(to ||= new this.constructor()).S.set(this.S);
		return this._cloneIntoMeta(to);
	}
	process(view, offset) {
		for (let i = 0; i < 16; i++, offset += 8) {
			SHA512_W_H[i] = view.getUint32(offset);
			SHA512_W_L[i] = view.getUint32(offset + 4);
		}
		sha512Compress(this.S, SHA512_W_H, SHA512_W_L);
	}
	roundClean() {
		utils_clean(SHA512_W_H, SHA512_W_L);
	}
	destroy() {
		// HashMD callers route post-destroy usability through `destroyed`; zeroizing alone still leaves
		// update()/digest() callable on reused instances.
		this.destroyed = true;
		utils_clean(this.buffer, this.S);
	}
}
class _SHA512 extends SHA2_64B {
	constructor() {
		super(64, SHA512_IV);
	}
}
class _SHA384 extends SHA2_64B {
	constructor() {
		super(48, _md_SHA384_IV);
	}
}
const T224_IV = /* @__PURE__ */ Uint32Array.from([
	0x8c3d37c8, 0x19544da2, 0x73e19966, 0x89dcd4d6, 0x1dfab7ae, 0x32ff9c82, 0x679dd514, 0x582f9fcf,
	0x0f6d2b69, 0x7bd44da8, 0x77e36f73, 0x04c48942, 0x3f9d85a8, 0x6a1d36c8, 0x1112e6ad, 0x91d692a1,
]);
const T256_IV = /* @__PURE__ */ Uint32Array.from([
	0x22312194, 0xfc2bf72c, 0x9f555fa3, 0xc84c64c2, 0x2393b86b, 0x6f53b151, 0x96387719, 0x5940eabd,
	0x96283ee2, 0xa88effe3, 0xbe5e1e25, 0x53863992, 0x2b0199fc, 0x2c85b8aa, 0x0eb72ddc, 0x81c52ca2,
]);
class _SHA512_224 extends SHA2_64B {
	constructor() {
		super(28, T224_IV);
	}
}
class _SHA512_256 extends SHA2_64B {
	constructor() {
		super(32, T256_IV);
	}
}
const sha2_sha256 = /* @__PURE__ */ sha256Wrap(
/* @__PURE__ */ utils_createHasher(() => new _SHA256(), /* @__PURE__ */ utils_oidNist(0x01)), _md_SHA256_IV);
const sha224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (sha256Wrap(
/* @__PURE__ */ _createHasher(() => new _SHA224(), /* @__PURE__ */ oidNist(0x04)), SHA224_IV)));
const sha2_sha512 = /* @__PURE__ */ sha512Wrap(
/* @__PURE__ */ utils_createHasher(() => new _SHA512(), /* @__PURE__ */ utils_oidNist(0x03)), SHA512_IV);
const sha2_sha384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (sha512Wrap(
/* @__PURE__ */ _createHasher(() => new _SHA384(), /* @__PURE__ */ oidNist(0x02)), SHA384_IV)));
const sha512_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (sha512Wrap(
/* @__PURE__ */ _createHasher(() => new _SHA512_256(), /* @__PURE__ */ oidNist(0x06)), T256_IV)));
const sha512_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (sha512Wrap(
/* @__PURE__ */ _createHasher(() => new _SHA512_224(), /* @__PURE__ */ oidNist(0x05)), T224_IV)));

var base = __webpack_require__(64929);
;// CONCATENATED MODULE: ./node_modules/@noble/hashes/scrypt.js


// prettier-ignore

// byteSwap32 swaps element-wise, so it is equally correct on Int32Array views.
const swapWordsIfBE = utils_swap32IfBE;
// Plain SHA-256 hasher for HMAC. Scrypt only calls `.create()`, so the exported `sha256`'s short
// one-shot path would be dead weight in scrypt-only bundles; the digests are identical.
const scryptSha256 = /* @__PURE__ */ utils_createHasher(() => new _SHA256());
// Exact PBKDF2-HMAC-SHA256(c=1) subset used by RFC 7914's two PBKDF2 stages.
// This deliberately mirrors the generic engine's conversion, allocation, clone, truncation,
// destruction, and error order while omitting its variable-hash/options/feedback machinery.
// When `out` is given, the derived bytes are written into that caller-owned workspace.
function scryptPbkdf2(password, salt, dkLen, out) {
	const p = kdfInputToBytes(password, 'password');
	try {
		const s = kdfInputToBytes(salt, 'salt');
		try {
			const DK = out ?? new Uint8Array(dkLen);
			const { iHash, oHash, outputLen } = hmac_hmac.create(scryptSha256, p);
			const u = new Uint8Array(outputLen);
			const counter = new Uint8Array(4);
			const view = createView(counter);
			const salted = iHash._cloneInto().update(s);
			const work = oHash._cloneInto();
			// The generic c=1 engine captures these feedback clone methods even though c=1 has no
			// feedback round. Preserve the two observable property reads for patched prototype accessors.
			void iHash._cloneInto;
			void oHash._cloneInto;
			for (let ti = 1, pos = 0; pos < dkLen; ti++, pos += outputLen) {
				const Ti = DK.subarray(pos, pos + outputLen);
				view.setInt32(0, ti, false);
				salted._cloneInto(work).update(counter).digestInto(u);
				oHash._cloneInto(work).update(u).digestInto(u);
				Ti.set(u.subarray(0, Ti.length));
			}
			iHash.destroy();
			oHash.destroy();
			salted.destroy();
			work.destroy();
			utils_clean(u);
			return DK;
		}
		finally {
			// Uint8Array inputs belong to the caller; only wipe our UTF-8 conversion.
			if (typeof salt === 'string')
				utils_clean(s);
		}
	}
	finally {
		if (typeof password === 'string')
			utils_clean(p);
	}
}
// 128*r*(N+p+1) for N=2**20, r=8, p=1: 1 GiB main table plus 2 KiB workspace.
const SCRYPT_DEFAULT_MAXMEM = 0x40000800; // 128 * 8 * (2 ** 20 + 2) = 1 GiB + 2 KiB
// BEGIN generated scrypt scalar BlockMix
// Generated by test/misc/unrolled-scrypt.js. Do not edit by hand.
// Carrying the chaining block in scalars over Int32Array avoids JSC uint32 bit-31 deopts and
// reloading every 64-byte Salsa output. Indexed loads/stores hoist bounds checks; one Salsa20/8
// double-round body runs four times per 64-byte half-block, alternating head/tail halves.
// prettier-ignore
function BlockMix(input, ii, out, oi, r) {
	let head = oi;
	let tail = oi + 16 * r;
	const si = ii + (2 * r - 1) * 16;
	let s00 = input[si], s01 = input[si + 1];
	let s02 = input[si + 2], s03 = input[si + 3];
	let s04 = input[si + 4], s05 = input[si + 5];
	let s06 = input[si + 6], s07 = input[si + 7];
	let s08 = input[si + 8], s09 = input[si + 9];
	let s10 = input[si + 10], s11 = input[si + 11];
	let s12 = input[si + 12], s13 = input[si + 13];
	let s14 = input[si + 14], s15 = input[si + 15];
	for (let block = 0; block < 2 * r; block++) {
		s00 ^= input[ii];
		s01 ^= input[ii + 1];
		s02 ^= input[ii + 2];
		s03 ^= input[ii + 3];
		s04 ^= input[ii + 4];
		s05 ^= input[ii + 5];
		s06 ^= input[ii + 6];
		s07 ^= input[ii + 7];
		s08 ^= input[ii + 8];
		s09 ^= input[ii + 9];
		s10 ^= input[ii + 10];
		s11 ^= input[ii + 11];
		s12 ^= input[ii + 12];
		s13 ^= input[ii + 13];
		s14 ^= input[ii + 14];
		s15 ^= input[ii + 15];
		ii += 16;
		let x00 = s00, x01 = s01, x02 = s02, x03 = s03, x04 = s04, x05 = s05, x06 = s06, x07 = s07, x08 = s08, x09 = s09, x10 = s10, x11 = s11, x12 = s12, x13 = s13, x14 = s14, x15 = s15;
		for (let round = 0; round < 4; round++) {
			{
				const t = (x00 + x12) | 0;
				x04 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x04 + x00) | 0;
				x08 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x08 + x04) | 0;
				x12 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x12 + x08) | 0;
				x00 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x05 + x01) | 0;
				x09 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x09 + x05) | 0;
				x13 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x13 + x09) | 0;
				x01 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x01 + x13) | 0;
				x05 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x10 + x06) | 0;
				x14 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x14 + x10) | 0;
				x02 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x02 + x14) | 0;
				x06 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x06 + x02) | 0;
				x10 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x15 + x11) | 0;
				x03 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x03 + x15) | 0;
				x07 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x07 + x03) | 0;
				x11 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x11 + x07) | 0;
				x15 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x00 + x03) | 0;
				x01 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x01 + x00) | 0;
				x02 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x02 + x01) | 0;
				x03 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x03 + x02) | 0;
				x00 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x05 + x04) | 0;
				x06 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x06 + x05) | 0;
				x07 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x07 + x06) | 0;
				x04 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x04 + x07) | 0;
				x05 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x10 + x09) | 0;
				x11 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x11 + x10) | 0;
				x08 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x08 + x11) | 0;
				x09 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x09 + x08) | 0;
				x10 ^= (t << 18) | (t >>> 14);
			}
			{
				const t = (x15 + x14) | 0;
				x12 ^= (t << 7) | (t >>> 25);
			}
			{
				const t = (x12 + x15) | 0;
				x13 ^= (t << 9) | (t >>> 23);
			}
			{
				const t = (x13 + x12) | 0;
				x14 ^= (t << 13) | (t >>> 19);
			}
			{
				const t = (x14 + x13) | 0;
				x15 ^= (t << 18) | (t >>> 14);
			}
		}
		const o = block & 1 ? tail : head;
		s00 = (s00 + x00) | 0;
		out[o] = s00;
		s01 = (s01 + x01) | 0;
		out[o + 1] = s01;
		s02 = (s02 + x02) | 0;
		out[o + 2] = s02;
		s03 = (s03 + x03) | 0;
		out[o + 3] = s03;
		s04 = (s04 + x04) | 0;
		out[o + 4] = s04;
		s05 = (s05 + x05) | 0;
		out[o + 5] = s05;
		s06 = (s06 + x06) | 0;
		out[o + 6] = s06;
		s07 = (s07 + x07) | 0;
		out[o + 7] = s07;
		s08 = (s08 + x08) | 0;
		out[o + 8] = s08;
		s09 = (s09 + x09) | 0;
		out[o + 9] = s09;
		s10 = (s10 + x10) | 0;
		out[o + 10] = s10;
		s11 = (s11 + x11) | 0;
		out[o + 11] = s11;
		s12 = (s12 + x12) | 0;
		out[o + 12] = s12;
		s13 = (s13 + x13) | 0;
		out[o + 13] = s13;
		s14 = (s14 + x14) | 0;
		out[o + 14] = s14;
		s15 = (s15 + x15) | 0;
		out[o + 15] = s15;
		if (block & 1)
			tail += 16;
		else
			head += 16;
	}
}
// Common prologue and epilogue for sync/async functions
function scryptInit(password, salt, _opts) {
	const opts = utils_checkOpts({
		dkLen: 32,
		asyncTick: 10,
		maxmem: SCRYPT_DEFAULT_MAXMEM,
	}, _opts, 'opts', ['N', 'r', 'p', 'onProgress']);
	const { N, r, p, dkLen, asyncTick, maxmem, onProgress } = opts;
	utils_anumber(N, 'N');
	utils_anumber(r, 'r');
	utils_anumber(p, 'p');
	utils_anumber(dkLen, 'dkLen');
	utils_anumber(asyncTick, 'asyncTick');
	utils_anumber(maxmem, 'maxmem');
	if (onProgress !== undefined && typeof onProgress !== 'function')
		throw new TypeError('"onProgress" must be a function');
	// Without this, r=0 slips through: blockSize=0 turns the `p` upper bound into
	// Infinity and the failure surfaces later as a confusing pbkdf2 dkLen error.
	if (r < 1)
		throw new Error('"r" expected integer >= 1');
	const blockSize = 128 * r;
	const blockSize32 = blockSize / 4;
	// Max N is 2^32 (Integrify is 32-bit).
	// Real limit can be 2^22: some JS engines limit Uint8Array to 4GB.
	// Spec check `N >= 2^(blockSize / 8)` is not done for compat with popular libs,
	// which used incorrect r: 1, p: 8. Also, the check seems to be a spec error:
	// https://www.rfc-editor.org/errata_search.php?rfc=7914
	const pow32 = Math.pow(2, 32);
	if (N <= 1 || (N & (N - 1)) !== 0 || N > pow32)
		throw new Error('"N" expected a power of 2, and 2^1 <= N <= 2^32');
	if (p < 1 || p > ((pow32 - 1) * 32) / blockSize)
		throw new Error('"p" expected integer 1..((2^32 - 1) * 32) / (128 * r)');
	// RFC 7914 \u00a72 defines `dkLen` as a positive integer.
	if (dkLen < 1 || dkLen > (pow32 - 1) * 32)
		throw new RangeError('"dkLen" expected integer 1..(2^32 - 1) * 32');
	utils_checkOutputLength(dkLen, 'dkLen');
	// The workspace budget includes B, V and tmp. Check the output separately.
	const memUsed = blockSize * (N + p + 1);
	if (memUsed > maxmem)
		throw new RangeError('"maxmem" limit was hit: memUsed(128*r*(N+p+1))=' + memUsed + ', maxmem=' + maxmem);
	if (dkLen > maxmem)
		throw new RangeError('"maxmem" limit was hit: dkLen=' + dkLen + ', maxmem=' + maxmem);
	// Both PBKDF2 stages use the same password, even across yields and progress callbacks.
	const bytes = kdfInputToBytes(password, 'password');
	// Validate salt before allocating (and zeroing) the up-to-maxmem workspace below. Strings are
	// always valid; scryptPbkdf2 owns (and wipes) their UTF-8 copy, so only check non-strings here.
	if (typeof salt !== 'string')
		utils_abytes(salt, undefined, 'salt');
	const pwd = typeof password === 'string' ? bytes : utils_copyBytes(bytes);
	let B;
	let V;
	let tmp;
	try {
		const workspace = new Uint8Array(blockSize * p);
		B = workspace;
		// [B0...Bp\u22121] \u2190 PBKDF2HMAC-SHA256(Passphrase, Salt, 1, blockSize*ParallelizationFactor)
		// Since it has only one iteration there is no reason to use async variant
		scryptPbkdf2(pwd, salt, workspace.length, workspace);
		// Int32Array avoids JSC uint32 bit-31 speculation deopts while matching exact memory budget.
		V = new Int32Array(blockSize32 * N);
		tmp = new Int32Array(blockSize32);
	}
	catch (error) {
		utils_clean(pwd);
		if (B)
			utils_clean(B);
		throw error;
	}
	const B32 = utils_i32(B);
	let blockMixCb;
	if (onProgress) {
		const totalBlockMix = 2 * N * p;
		// Invoke callback if progress changes from 10.01 to 10.02
		// Allows to draw smooth progress bar on up to 8K screen
		const callbackPer = Math.max(Math.floor(totalBlockMix / 10000), 1);
		let blockMixCnt = 0;
		blockMixCb = () => {
			blockMixCnt++;
			if (onProgress && (!(blockMixCnt % callbackPer) || blockMixCnt === totalBlockMix)) {
				// Wiping here instead of a try/catch around the main loops keeps them
				// try-free: measured ~1% slower at N=2^21 with the loops inside a try.
				// onProgress is the only user code that can throw mid-derivation.
				try {
					onProgress(blockMixCnt / totalBlockMix);
				}
				catch (e) {
					utils_clean(B, V, tmp, pwd);
					throw e;
				}
			}
		};
	}
	return { N, r, p, dkLen, blockSize32, V, B32, B, tmp, pwd, blockMixCb, asyncTick };
}
function scryptOutput(pwd, dkLen, B, V, tmp) {
	// Shared final PBKDF2-and-cleanup step: keep the derived key, wipe the scrypt workspace
	// and the password snapshot.
	try {
		return scryptPbkdf2(pwd, B, dkLen);
	}
	finally {
		utils_clean(B, V, tmp, pwd);
	}
}
function scrypt(password, salt, opts) {
	const { N, r, p, dkLen, blockSize32, V, B32, B, tmp, pwd, blockMixCb } = scryptInit(password, salt, opts);
	swapWordsIfBE(B32);
	const mask = N - 1;
	for (let pi = 0; pi < p; pi++) {
		const Pi = blockSize32 * pi;
		for (let i = 0; i < blockSize32; i++)
			V[i] = B32[Pi + i]; // V[0] = B[i]
		for (let i = 0, pos = 0; i < N - 1; i++) {
			BlockMix(V, pos, V, (pos += blockSize32), r); // V[i] = BlockMix(V[i-1]);
			if (blockMixCb)
				blockMixCb();
		}
		BlockMix(V, (N - 1) * blockSize32, B32, Pi, r); // Process last element
		if (blockMixCb)
			blockMixCb();
		// Ping-pong between B32[Pi..] and tmp so XOR runs in place while preserving DRAM MLP.
		// N is an even power of 2 >= 2, so the final result always lands back in B32[Pi..].
		let cur = B32;
		let curOff = Pi;
		let next = tmp;
		let nextOff = 0;
		for (let i = 0; i < N; i++) {
			// First u32 of the last 64-byte block (u32 is LE)
			// RFC 7914 Integerify(X) uses the whole last 64-byte block, but mod N
			// only depends on the low word here because N is a power of two and
			// this implementation caps N at 2^32.
			// & (N - 1) is % N as N is a power of 2, N & (N - 1) = 0 is checked
			// above; >>> 0 for unsigned, input fits in u32.
			const j = (cur[curOff + blockSize32 - 16] & mask) >>> 0; // j = Integrify(X) % iterations
			const vj = j * blockSize32;
			for (let k = 0; k < blockSize32; k += 8) {
				const cp = curOff + k;
				const vp = vj + k;
				cur[cp] ^= V[vp];
				cur[cp + 1] ^= V[vp + 1];
				cur[cp + 2] ^= V[vp + 2];
				cur[cp + 3] ^= V[vp + 3];
				cur[cp + 4] ^= V[vp + 4];
				cur[cp + 5] ^= V[vp + 5];
				cur[cp + 6] ^= V[vp + 6];
				cur[cp + 7] ^= V[vp + 7];
			}
			BlockMix(cur, curOff, next, nextOff, r); // next = BlockMix(cur ^ V[j])
			const ta = cur;
			cur = next;
			next = ta;
			const to = curOff;
			curOff = nextOff;
			nextOff = to;
			if (blockMixCb)
				blockMixCb();
		}
	}
	swapWordsIfBE(B32);
	return scryptOutput(pwd, dkLen, B, V, tmp);
}
async function scryptAsync(password, salt, opts) {
	const { N, r, p, dkLen, blockSize32, V, B32, B, tmp, pwd, blockMixCb, asyncTick } = scryptInit(password, salt, opts);
	// One failure handler covers both yield boundaries without putting the hot loops in a try block.
	const abort = () => clean(B, V, tmp, pwd);
	swapWordsIfBE(B32);
	const mask = N - 1;
	for (let pi = 0; pi < p; pi++) {
		const Pi = blockSize32 * pi;
		for (let i = 0; i < blockSize32; i++)
			V[i] = B32[Pi + i]; // V[0] = B[i]
		let pos = 0;
		await asyncLoop(N - 1, asyncTick, () => {
			BlockMix(V, pos, V, (pos += blockSize32), r); // V[i] = BlockMix(V[i-1]);
			if (blockMixCb)
				blockMixCb();
		}, abort);
		BlockMix(V, (N - 1) * blockSize32, B32, Pi, r); // Process last element
		if (blockMixCb)
			blockMixCb();
		let cur = B32;
		let curOff = Pi;
		let next = tmp;
		let nextOff = 0;
		await asyncLoop(N, asyncTick, () => {
			// First u32 of the last 64-byte block (u32 is LE)
			// RFC 7914 Integerify(X) uses the whole last 64-byte block, but mod N
			// only depends on the low word here because N is a power of two and
			// this implementation caps N at 2^32.
			// & (N - 1) is % N as N is a power of 2, N & (N - 1) = 0 is checked
			// above; >>> 0 for unsigned, input fits in u32.
			const j = (cur[curOff + blockSize32 - 16] & mask) >>> 0; // j = Integrify(X) % iterations
			const vj = j * blockSize32;
			for (let k = 0; k < blockSize32; k += 8) {
				const cp = curOff + k;
				const vp = vj + k;
				cur[cp] ^= V[vp];
				cur[cp + 1] ^= V[vp + 1];
				cur[cp + 2] ^= V[vp + 2];
				cur[cp + 3] ^= V[vp + 3];
				cur[cp + 4] ^= V[vp + 4];
				cur[cp + 5] ^= V[vp + 5];
				cur[cp + 6] ^= V[vp + 6];
				cur[cp + 7] ^= V[vp + 7];
			}
			BlockMix(cur, curOff, next, nextOff, r); // next = BlockMix(cur ^ V[j])
			const ta = cur;
			cur = next;
			next = ta;
			const to = curOff;
			curOff = nextOff;
			nextOff = to;
			if (blockMixCb)
				blockMixCb();
		}, abort);
	}
	swapWordsIfBE(B32);
	return scryptOutput(pwd, dkLen, B, V, tmp);
}

;// CONCATENATED MODULE: ./node_modules/@noble/ciphers/utils.js
/*! noble-ciphers - MIT License (c) 2023 Paul Miller (paulmillr.com) */
function utils_aarray(item, title, inner = () => { }) {
	if (!Array.isArray(item))
		throw new TypeError(`"${title}" expected array, got type=${typeof item}`);
	for (let i = 0; i < item.length; i++)
		inner(item[i], `${title}[${i}]`);
	return item;
}
function ciphers_utils_isBytes(a) {
	// Plain `instanceof Uint8Array` is too strict for some Buffer / proxy /
	// cross-realm cases. The fallback still requires a real ArrayBuffer view
	// so plain JSON-deserialized `{ constructor: ... }`
	// spoofing is rejected, and `BYTES_PER_ELEMENT === 1` keeps the fallback on byte-oriented views.
	return (a instanceof Uint8Array ||
		(ArrayBuffer.isView(a) &&
			a.constructor.name === 'Uint8Array' &&
			'BYTES_PER_ELEMENT' in a &&
			a.BYTES_PER_ELEMENT === 1));
}
// Shared error-message prefix builder. Only called on throw paths, so assert
// success paths never pay for the string concatenation.
const utils_atitle = (title) => (title ? `"${title}" ` : '');
function ciphers_utils_abool(value, title = '') {
	if (typeof value !== 'boolean')
		throw new TypeError(utils_atitle(title) + 'expected boolean, got type=' + typeof value);
	return value;
}
function ciphers_utils_anumber(n, title = '') {
	if (typeof n !== 'number')
		throw new TypeError(utils_atitle(title) + 'expected number, got ' + typeof n);
	if (!Number.isSafeInteger(n) || n < 0)
		throw new RangeError(utils_atitle(title) + 'expected integer >= 0, got ' + n);
	return n;
}
function ciphers_utils_abytes(value, length, title = '') {
	// Success path first: this runs at the start of every update() / digestInto(), and the
	// common `abytes(data)` form must not pay for length handling it does not use.
	if (ciphers_utils_isBytes(value) && (length === undefined || value.length === length))
		return value;
	// Error path: recompute freely to build the exact message.
	if (length !== undefined)
		ciphers_utils_anumber(length, 'length');
	const bytes = ciphers_utils_isBytes(value);
	const ofLen = length !== undefined ? ` of length ${length}` : '';
	const got = bytes ? `length=${value.length}` : `type=${typeof value}`;
	const message = utils_atitle(title) + 'expected Uint8Array' + ofLen + ', got ' + got;
	if (!bytes)
		throw new TypeError(message);
	throw new RangeError(message);
}
// Brand check via the built-in tag: plain, null-prototype, class-instance, cross-realm and Proxy
// objects all report "[object Object]"; exotic built-ins (Date, Map, RegExp, Error, Promise, boxed
// primitives, ArrayBuffer, typed arrays, arguments...) report their own tag and are rejected
// instead of being silently treated as an empty options object.
const ciphers_utils_aobject = (value, label) => {
	if (value === null ||
		typeof value !== 'object' ||
		Array.isArray(value) ||
		ArrayBuffer.isView(value) ||
		Object.prototype.toString.call(value) !== '[object Object]')
		throw new TypeError(label === 'object'
			? 'expected valid options object'
			: `"${label}" expected object, got ${value === null ? 'null' : 'type=' + typeof value}`);
};
const utils_hasOwn = (o, k) => Object.prototype.hasOwnProperty.call(o, k);
function utils_getOwnOption(opts, key) {
	if (utils_hasOwn(opts, key))
		return opts[key];
	if (!(key in opts))
		return undefined;
	for (let p = Object.getPrototypeOf(opts); p !== null; p = Object.getPrototypeOf(p)) {
		if (!utils_hasOwn(p, key))
			continue;
		if (p === Object.prototype)
			return undefined; // pollution: ignore
		throw new TypeError(`"${key}" option must be an own property`);
	}
	return undefined;
}
function ciphers_utils_aexists(instance, checkFinished = true) {
	// Runs on every update()/digestInto(); the flags are library-owned booleans, so only their
	// truthiness is checked - re-validating their type per call was pure hot-path overhead.
	// `checkFinished` is caller-provided, so it must still be a real boolean.
	if (checkFinished !== true && checkFinished !== false)
		throw new TypeError('"checkFinished" expected boolean, got type=' + typeof checkFinished);
	if (instance.destroyed)
		throw new Error('hash was destroyed');
	if (checkFinished && instance.finished)
		throw new Error('digest() was already called');
}
function ciphers_utils_aoutput(out, instance) {
	ciphers_utils_abytes(out, undefined, 'output');
	// `outputLen` is a library-owned readonly number; the negated comparison keeps failing fast
	// when it is missing/NaN (comparisons with undefined/NaN are false) without an anumber() call.
	const min = instance.outputLen;
	if (!(out.length >= min)) {
		throw new RangeError('"output" expected length >= ' + min);
	}
}
function aoutput32(out, instance) {
	ciphers_utils_aoutput(out, instance);
	if (!utils_isAligned32(out))
		throw new Error('invalid output, must be aligned');
}
function utils_u8(arr) {
	return new Uint8Array(arr.buffer, arr.byteOffset, arr.byteLength);
}
function ciphers_utils_u32(arr) {
	return new Uint32Array(arr.buffer, arr.byteOffset, Math.floor(arr.byteLength / 4));
}
function ciphers_utils_clean(...arrays) {
	for (let i = 0; i < arrays.length; i++) {
		arrays[i].fill(0);
	}
}
function utils_createView(arr) {
	return new DataView(arr.buffer, arr.byteOffset, arr.byteLength);
}
const ciphers_utils_isLE = /* @__PURE__ */ (() => new Uint8Array(new Uint32Array([0x11223344]).buffer)[0] === 0x44)();
function utils_byteSwap(word) {
	return (((word << 24) & 0xff000000) |
		((word << 8) & 0xff0000) |
		((word >>> 8) & 0xff00) |
		((word >>> 24) & 0xff));
}
const utils_swap8IfBE = (/* unused pure expression or super */ null && (ciphers_utils_isLE
	? (n) => n
	: (n) => utils_byteSwap(n) >>> 0));
function utils_byteSwap32(arr) {
	for (let i = 0; i < arr.length; i++) {
		arr[i] = utils_byteSwap(arr[i]);
	}
	return arr;
}
const ciphers_utils_swap32IfBE = ciphers_utils_isLE
	? (u) => u
	: utils_byteSwap32;
// Built-in hex conversion:
// {@link https://caniuse.com/mdn-javascript_builtins_uint8array_fromhex | caniuse entry}
const utils_hasHexBuiltin = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => 
// @ts-ignore
typeof Uint8Array.from([]).toHex === 'function' && typeof Uint8Array.fromHex === 'function')()));
// Array where index 0xf0 (240) is mapped to string 'f0'
const utils_hexes = /* @__PURE__ */ Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, '0'));
function ciphers_utils_bytesToHex(bytes) {
	ciphers_utils_abytes(bytes);
	// @ts-ignore
	if (utils_hasHexBuiltin)
		return bytes.toHex();
	// `hex += hexes[byte]` per byte would keep millions of tiny string pieces alive for large
	// inputs. Joining 4096 bytes at a time adds one flat string per batch instead.
	// for-of (not an index loop) throws TypeError on detached buffers instead of returning ''.
	const batch = [];
	let hex = '';
	for (const byte of bytes) {
		batch.push(utils_hexes[byte]);
		if (batch.length === 4096) {
			hex += batch.join('');
			batch.length = 0;
		}
	}
	return hex + batch.join('');
}
// Strict ASCII nibble parser: non-ASCII hex lookalikes are rejected as undefined.
// ASCII codes: '0'..'9' = 48..57, 'A'..'F' = 65..70, 'a'..'f' = 97..102.
// prettier-ignore
function utils_asciiToBase16(ch) {
	return ch >= 48 && ch <= 57 ? ch - 48 // '2' => 50-48
		: ch >= 65 && ch <= 70 ? ch - (65 - 10) // 'B' => 66-(65-10)
			: ch >= 97 && ch <= 102 ? ch - (97 - 10) // 'b' => 98-(97-10)
				: undefined;
}
function utils_hexToBytes(hex) {
	if (typeof hex !== 'string')
		throw new TypeError('hex string expected, got ' + typeof hex);
	if (utils_hasHexBuiltin) {
		try {
			return Uint8Array.fromHex(hex);
		}
		catch (error) {
			if (error instanceof SyntaxError)
				throw new RangeError(error.message);
			throw error;
		}
	}
	const hl = hex.length;
	const al = hl / 2;
	if (hl % 2)
		throw new RangeError('hex string expected, got unpadded hex of length ' + hl);
	const array = new Uint8Array(al);
	for (let ai = 0, hi = 0; ai < al; ai++, hi += 2) {
		const n1 = utils_asciiToBase16(hex.charCodeAt(hi)); // parse first char, multiply it by 16
		const n2 = utils_asciiToBase16(hex.charCodeAt(hi + 1)); // parse second char
		if (n1 === undefined || n2 === undefined) {
			const char = hex[hi] + hex[hi + 1];
			throw new RangeError('hex string expected, got non-hex character "' + char + '" at index ' + hi);
		}
		array[ai] = n1 * 16 + n2; // example: 'A9' => 10*16 + 9
	}
	return array;
}
const _0n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(0)));
// Used in ff1, via bytesToNumberBE
function hexToNumber(hex) {
	if (typeof hex !== 'string')
		throw new TypeError('hex string expected, got ' + typeof hex);
	// Numeric parser, not byte-hex decoder: odd-length forms like 'f' are valid,
	// and malformed syntax follows BigInt's native error behavior.
	return hex === '' ? _0n : BigInt('0x' + hex); // Big Endian
}
// Used in ff1
// BE: Big Endian, LE: Little Endian
function utils_bytesToNumberBE(bytes) {
	return hexToNumber(ciphers_utils_bytesToHex(bytes));
}
function abignumber(n) {
	if (typeof n === 'bigint') {
		if (!(_0n <= n))
			throw new RangeError('positive bigint expected, got ' + n);
	}
	else
		ciphers_utils_anumber(n);
	return n;
}
// Used in ff1
function utils_numberToBytesBE(n, len) {
	ciphers_utils_anumber(len);
	if (len === 0)
		throw new Error('zero output length is invalid');
	n = abignumber(n);
	const expectedLen = len * 2;
	const hex = n.toString(16);
	// Detect overflow before hex parsing so oversized values don't leak the shared odd-hex error.
	if (hex.length > expectedLen)
		throw new RangeError('number is too large');
	return utils_hexToBytes(hex.padStart(expectedLen, '0'));
}
function utils_utf8ToBytes(str) {
	if (typeof str !== 'string')
		throw new TypeError('string expected');
	return new Uint8Array(new TextEncoder().encode(str)); // {@link https://bugzil.la/1681809 | Firefox bug 1681809}
}
function bytesToUtf8(bytes) {
	return new TextDecoder().decode(bytes);
}
function utils_overlapBytes(a, b) {
	// Zero-length views cannot overwrite anything, even if their offset sits inside another range.
	if (!a.byteLength || !b.byteLength)
		return false;
	return (a.buffer === b.buffer && // best we can do, may fail with an obscure Proxy
		a.byteOffset < b.byteOffset + b.byteLength && // a starts before b end
		b.byteOffset < a.byteOffset + a.byteLength // b starts before a end
	);
}
function utils_complexOverlapBytes(input, output) {
	// This is very cursed. It works somehow, but I'm completely unsure,
	// reasoning about overlapping aligned windows is very hard.
	if (utils_overlapBytes(input, output) && input.byteOffset < output.byteOffset)
		throw new RangeError('complex overlap of input and output is not supported');
}
function ciphers_utils_concatBytes(...arrays) {
	let sum = 0;
	for (let i = 0; i < arrays.length; i++) {
		const a = arrays[i];
		ciphers_utils_abytes(a);
		sum += a.length;
	}
	const res = new Uint8Array(sum);
	for (let i = 0, pad = 0; i < arrays.length; i++) {
		const a = arrays[i];
		res.set(a, pad);
		pad += a.length;
	}
	return res;
}
function ciphers_utils_checkOpts(defaults, opts) {
	ciphers_utils_aobject(defaults, 'defaults');
	ciphers_utils_aobject(opts, 'opts');
	// Assigning an own "__proto__" key would hit the legacy prototype setter on `defaults` and let
	// inherited option values be injected into the merged object.
	if (utils_hasOwn(opts, '__proto__'))
		throw new TypeError('"opts.__proto__" is not allowed');
	// Mutates defaults by design. Known keys (the defaults' own keys) are read through
	// _getOwnOption: own values win, Object.prototype pollution is ignored (the default stays an
	// own property of `defaults`, so it is never read from the prototype), and values inherited
	// from any other prototype throw. Unknown own enumerable keys are copied as before.
	const merged = defaults;
	const known = Object.keys(defaults);
	for (const k of known) {
		const v = utils_getOwnOption(opts, k);
		if (utils_hasOwn(opts, k))
			merged[k] = v;
	}
	for (const k of Object.keys(opts))
		if (!utils_hasOwn(defaults, k))
			merged[k] = opts[k];
	return merged;
}
function utils_equalBytes(a, b) {
	a = ciphers_utils_abytes(a);
	b = ciphers_utils_abytes(b);
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
function utils_wrapMacConstructor(keyLen, macCons, fromMsg) {
	const mac = macCons;
	const getArgs = (fromMsg || (() => []));
	const macC = (msg, key) => mac(key, ...getArgs(msg))
		.update(msg)
		.digest();
	const tmp = mac(new Uint8Array(keyLen), ...getArgs(new Uint8Array(0)));
	macC.outputLen = tmp.outputLen;
	macC.blockLen = tmp.blockLen;
	macC.create = (key, ...args) => mac(key, ...args);
	return macC;
}
function utils_checkExtraAAD(args, withAAD, start = 0) {
	for (let i = start; i < args.length; i++) {
		if (ciphers_utils_isBytes(args[i]))
			throw new TypeError(withAAD ? 'AAD expected as a single argument' : 'AAD not supported');
	}
}
function _consumeEncryption(consumed) {
	if (!consumed)
		return true;
	const error = new Error('cannot encrypt() twice with same key + nonce');
	Object.defineProperty(error, 'code', { value: 'ERR_CIPHER_ENCRYPT_TWICE' });
	throw error;
}
const wrapCipher = (params, constructor) => {
	function wrappedCipher(key, ...args) {
		// Validate key
		ciphers_utils_abytes(key, undefined, 'key');
		// Validate nonce if nonceLength is present
		if (params.nonceLength !== undefined) {
			const nonce = args[0];
			ciphers_utils_abytes(nonce, params.varSizeNonce ? undefined : params.nonceLength, 'nonce');
			// Own the nonce: a borrowed one would let `c1 = gcm(k, n); n[11]++; c2 = gcm(k, n)` encrypt
			// both instances under the bumped nonce (nonce reuse), and a later buffer resize would
			// bypass the length checks above. Key and AAD stay borrowed (no reuse risk).
			args[0] = ciphers_utils_copyBytes(nonce);
		}
		// Keep tag length available for decrypt-size checks after constructor validation.
		const tagl = params.tagLength;
		const aadStart = params.nonceLength !== undefined ? 1 : 0;
		// No-AAD constructors otherwise silently ignore byte args meant as AAD.
		if (!params.withAAD)
			utils_checkExtraAAD(args, false, aadStart);
		// Validate the first AAD slot early; rest-arg AAD constructors validate the tail themselves.
		if (params.withAAD && args[aadStart] !== undefined)
			ciphers_utils_abytes(args[aadStart], undefined, 'AAD');
		const cipher = constructor(key, ...args);
		const checkOutput = (fnLength, output) => {
			if (output !== undefined) {
				if (fnLength !== 2)
					throw new TypeError('cipher output not supported');
				ciphers_utils_abytes(output, undefined, 'output');
			}
		};
		// Create wrapped cipher with validation and single-use encryption
		let consumed = false;
		const wrCipher = {
			encrypt(data, output) {
				// Any encrypt attempt consumes the instance, even if validation rejects below.
				consumed = _consumeEncryption(consumed);
				ciphers_utils_abytes(data, undefined, 'data');
				checkOutput(cipher.encrypt.length, output);
				return cipher.encrypt(data, output);
			},
			decrypt(data, output) {
				ciphers_utils_abytes(data, undefined, 'data');
				if (tagl && data.length < tagl)
					throw new Error('"ciphertext" expected length >= tagLength=' + tagl);
				checkOutput(cipher.decrypt.length, output);
				return cipher.decrypt(data, output);
			},
		};
		return wrCipher;
	}
	Object.assign(wrappedCipher, params);
	return wrappedCipher;
};
function utils_getOutput(expectedLength, out, onlyAligned = true) {
	ciphers_utils_anumber(expectedLength, 'expectedLength');
	ciphers_utils_abool(onlyAligned, 'onlyAligned');
	if (out === undefined)
		return new Uint8Array(expectedLength);
	// Keep Buffer/cross-realm Uint8Array support here instead of trusting a shape-compatible object.
	ciphers_utils_abytes(out, expectedLength, 'output');
	if (onlyAligned && !utils_isAligned32(out))
		throw new Error('invalid output, must be aligned');
	return out;
}
function u64Lengths(dataLength, aadLength, isLE) {
	// Reject coercible non-number lengths like '10' and true before encoding.
	ciphers_utils_anumber(dataLength);
	ciphers_utils_anumber(aadLength);
	ciphers_utils_abool(isLE);
	const num = new Uint8Array(16);
	const view = utils_createView(num);
	const alo = aadLength >>> 0;
	const ahi = Math.floor(aadLength / 0x100000000);
	const dlo = dataLength >>> 0;
	const dhi = Math.floor(dataLength / 0x100000000);
	if (isLE) {
		view.setUint32(0, alo, true);
		view.setUint32(4, ahi, true);
		view.setUint32(8, dlo, true);
		view.setUint32(12, dhi, true);
	}
	else {
		view.setUint32(0, ahi, false);
		view.setUint32(4, alo, false);
		view.setUint32(8, dhi, false);
		view.setUint32(12, dlo, false);
	}
	return num;
}
function utils_isAligned32(bytes) {
	return bytes.byteOffset % 4 === 0;
}
function ciphers_utils_copyBytes(bytes) {
	// Validate strictly and copy via `new Uint8Array(len)` + `.set(...)` so callers get a fresh
	// `ArrayBuffer`-backed Uint8Array (including for Node `Buffer`) without `Uint8Array.from` overhead.
	ciphers_utils_abytes(bytes);
	const res = new Uint8Array(bytes.length);
	res.set(bytes);
	return res;
}
function ciphers_utils_randomBytes(bytesLength = 32) {
	// Match the repo's other length-taking helpers instead of relying on Uint8Array coercion.
	ciphers_utils_anumber(bytesLength, 'bytesLength');
	const cr = typeof globalThis === 'object' ? globalThis.crypto : null;
	if (typeof cr?.getRandomValues !== 'function')
		throw new Error('crypto.getRandomValues must be defined');
	// Web Cryptography API Level 2 \u00a710.1.1:
	// if `byteLength > 65536`, throw `QuotaExceededError`.
	// Keep the guard explicit so callers can see the quota in code
	// instead of discovering it by reading the spec or host errors.
	// This wrapper surfaces the same quota as a stable library RangeError.
	if (bytesLength > 65536)
		throw new RangeError(`"bytesLength" expected <= 65536, got ${bytesLength}`);
	return cr.getRandomValues(new Uint8Array(bytesLength));
}
function managedNonce(fn, randomBytes_ = ciphers_utils_randomBytes) {
	if (typeof fn !== 'function')
		throw new TypeError('"fn" expected cipher constructor, got type=' + typeof fn);
	if (typeof randomBytes_ !== 'function')
		throw new TypeError('"randomBytes_" expected function, got type=' + typeof randomBytes_);
	const { nonceLength } = fn;
	ciphers_utils_anumber(nonceLength, 'fn.nonceLength');
	const addNonce = (nonce, ciphertext, plaintext) => {
		const out = ciphers_utils_concatBytes(nonce, ciphertext);
		// Wrapped ciphers may alias caller plaintext on encrypt(); never zero
		// caller-owned buffers here.
		if (!utils_overlapBytes(plaintext, ciphertext))
			ciphertext.fill(0);
		return out;
	};
	// NOTE: we cannot support DST here, it would be mistake:
	// - we don't know how much dst length cipher requires
	// - nonce may unalign dst and break everything
	// - we create new u8a anyway (concatBytes)
	// - previously we passed all args to cipher, but that was mistake!
	const res = ((key, ...args) => ({
		encrypt(plaintext, output = undefined) {
			ciphers_utils_abytes(plaintext, undefined, 'data');
			if (output !== undefined)
				throw new TypeError('cipher output not supported');
			const nonce = randomBytes_(nonceLength);
			const encrypted = fn(key, nonce, ...args).encrypt(plaintext);
			// @ts-ignore
			if (encrypted instanceof Promise)
				return encrypted.then((ct) => addNonce(nonce, ct, plaintext));
			return addNonce(nonce, encrypted, plaintext);
		},
		decrypt(ciphertext, output = undefined) {
			ciphers_utils_abytes(ciphertext, undefined, 'data');
			if (output !== undefined)
				throw new TypeError('cipher output not supported');
			const nonce = ciphertext.subarray(0, nonceLength);
			const decrypted = ciphertext.subarray(nonceLength);
			return fn(key, nonce, ...args).decrypt(decrypted);
		},
	}));
	// Auto-nonce wrappers still preserve the wrapped payload geometry.
	if ('blockSize' in fn)
		res.blockSize = fn.blockSize;
	if ('tagLength' in fn)
		res.tagLength = fn.tagLength;
	if ('withAAD' in fn)
		res.withAAD = fn.withAAD;
	return res;
}

;// CONCATENATED MODULE: ./node_modules/@noble/ciphers/_arx.js

// RFC 8439 \u00a72.3 / RFC 7539 \u00a72.3 only define the 256-bit-key constants; this 16-byte sigma
// (`expand 16-byte k`) is kept for legacy allowShortKeys Salsa/ChaCha variants.
const sigma16_32 = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint32Array.of(0x61707865, 0x3120646e, 0x79622d36, 0x6b206574)));
// RFC 8439 \u00a72.3 / RFC 7539 \u00a72.3 define words 0-3 as
// `0x61707865 0x3320646e 0x79622d32 0x6b206574`, i.e. `expand 32-byte k`.
const sigma32_32 = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint32Array.of(0x61707865, 0x3320646e, 0x79622d32, 0x6b206574)));
function _arx_rotl(a, b) {
	return (a << b) | (a >>> (32 - b));
}
// Salsa and Chacha block length is always 512-bit
const BLOCK_LEN = 64;
// RFC 8439 \u00a72.2 / RFC 7539 \u00a72.2: the ChaCha state has 16 32-bit words.
const BLOCK_LEN32 = 16;
// Counter policy for the shared public `counter` argument:
// - RFC/IETF ChaCha20 uses a 32-bit counter.
// - OpenSSL/Node `chacha20` instead treat the full 16-byte IV as a 128-bit
//   counter state and carry into the next word.
// - Raw `chacha20orig`, `salsa20`, `xsalsa20`, and `xchacha20` use 64-bit counters in libsodium
//   and libtomcrypt, while some libs (for example libtomcrypt's RFC/IETF path) reject the max
//   boundary instead of carrying.
// - AEAD wrappers diverge too: libsodium `xchacha20poly1305` uses the IETF payload counter from
//   block 1, while `secretstream_xchacha20poly1305` is a different protocol with rekey/reset.
// Noble intentionally throws instead of silently picking one wrap model for users. In the default
// path, even a 32-bit boundary would take 2^32 blocks * 64 bytes = 256 GiB, which is practically
// unreachable for normal JS callers; advanced users who pass `counter` explicitly can implement
// whatever wider carry / wrap policy they need on top.
const MAX_COUNTER = 0xffffffff;
const U32_EMPTY = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint32Array.of()));
function runCipher(core, sigma, key, nonce, data, output, counter, rounds) {
	const len = data.length;
	const block = new Uint8Array(BLOCK_LEN);
	const b32 = u32(block);
	// Make sure that buffers aligned to 4 bytes
	const isAligned = isLE && isAligned32(data) && isAligned32(output);
	const d32 = isAligned ? u32(data) : U32_EMPTY;
	const o32 = isAligned ? u32(output) : U32_EMPTY;
	// RFC 8439 \u00a72.4.1 / RFC 7539 \u00a72.4.1 allow XORing one keystream block at a time and
	// truncating the final partial block instead of materializing the whole keystream.
	for (let pos = 0; pos < len; counter++) {
		core(sigma, key, nonce, b32, counter, rounds);
		// RFC 8439 \u00a72.4 / RFC 7539 \u00a72.4 serialize keystream words in little-endian order.
		if (!isLE)
			swap32IfBE(b32);
		// See MAX_COUNTER policy note above: never silently wrap the shared public counter.
		if (counter >= MAX_COUNTER)
			throw new Error('arx: counter overflow');
		const take = Math.min(BLOCK_LEN, len - pos);
		// aligned to 4 bytes
		if (isAligned && take === BLOCK_LEN) {
			const pos32 = pos / 4;
			for (let j = 0, posj; j < BLOCK_LEN32; j++) {
				posj = pos32 + j;
				o32[posj] = d32[posj] ^ b32[j];
			}
			pos += BLOCK_LEN;
			continue;
		}
		for (let j = 0, posj; j < take; j++) {
			posj = pos + j;
			output[posj] = data[posj] ^ block[j];
		}
		pos += take;
	}
}
function _arx_createCipher(core, allowShortKeys = false, extendNonceFn, counterLength = 8, counterRight = false, rounds = 20) {
	return (key, nonce, data, output, counter = 0) => {
		abytes(key, undefined, 'key');
		abytes(nonce, undefined, 'nonce');
		abytes(data, undefined, 'data');
		const len = data.length;
		// Raw XorStream APIs return ciphertext/plaintext bytes directly, so caller-provided outputs
		// must match the logical result length exactly instead of returning an oversized workspace.
		const hasOutput = output !== undefined;
		output = getOutput(len, output, false);
		if (hasOutput)
			complexOverlapBytes(data, output);
		anumber(counter);
		// See MAX_COUNTER policy note above: reject advanced explicit-counter requests before any wrap.
		if (counter < 0 || counter >= MAX_COUNTER)
			throw new Error('arx: counter overflow');
		const toClean = [];
		// Key & sigma
		// key=16 -> sigma16, k=key|key
		// key=32 -> sigma32, k=key
		let l = key.length;
		let k;
		let sigma;
		if (l === 32) {
			// Copy caller keys too: big-endian normalization, extended-nonce subkey derivation, and
			// final clean(...) all mutate or wipe the temporary buffer in place.
			toClean.push((k = copyBytes(key)));
			sigma = sigma32_32;
		}
		else if (l === 16 && allowShortKeys) {
			k = new Uint8Array(32);
			k.set(key);
			k.set(key, 16);
			sigma = sigma16_32;
			toClean.push(k);
		}
		else {
			abytes(key, 32, 'arx key');
			return output;
		}
		// Nonce
		// salsa20:      8   (8-byte counter)
		// chacha20orig: 8   (8-byte counter)
		// chacha20:     12  (4-byte counter)
		// xsalsa20:     24  (16 -> hsalsa,  8 -> old nonce)
		// xchacha20:    24  (16 -> hchacha, 8 -> old nonce)
		// The core reads the nonce for every block. Keep those words aligned and independent
		// of writes to an overlapping output or byte swaps on big-endian platforms.
		if (!isLE || !isAligned32(nonce) || (hasOutput && overlapBytes(nonce, output)))
			toClean.push((nonce = copyBytes(nonce)));
		let k32 = u32(k);
		// hsalsa & hchacha: handle extended nonce
		if (extendNonceFn) {
			if (nonce.length !== 24)
				throw new Error('arx: extended nonce must be 24 bytes');
			const n16 = nonce.subarray(0, 16);
			if (isLE)
				extendNonceFn(sigma, k32, u32(n16), k32);
			else {
				const sigmaRaw = swap32IfBE(Uint32Array.from(sigma));
				extendNonceFn(sigmaRaw, k32, u32(n16), k32);
				clean(sigmaRaw);
				swap32IfBE(k32);
			}
			nonce = nonce.subarray(16);
		}
		else if (!isLE)
			swap32IfBE(k32);
		// Handle nonce counter
		const nonceNcLen = 16 - counterLength;
		if (nonceNcLen !== nonce.length)
			throw new Error(`arx: nonce must be ${nonceNcLen} or 16 bytes`);
		// Normalize 64-bit-nonce layouts to the 12-byte core input: ChaCha/XChaCha prefix 4 zero
		// counter bytes, while Salsa/XSalsa append them after the nonce words.
		if (nonceNcLen !== 12) {
			const nc = new Uint8Array(12);
			nc.set(nonce, counterRight ? 0 : 12 - nonce.length);
			nonce = nc;
			toClean.push(nonce);
		}
		const n32 = swap32IfBE(u32(nonce));
		// Ensure temporary key/nonce copies are wiped even if the remaining
		// runtime guard in runCipher(...) throws on counter overflow.
		try {
			runCipher(core, sigma, k32, n32, data, output, counter, rounds);
			return output;
		}
		finally {
			clean(...toClean);
		}
	};
}
function createCipher(core, opts) {
	// Explicit `undefined` means default; any other non-boolean / non-number value is rejected below.
	// Every known key is listed so checkOpts reads it as an own option and never falls back to a
	// (possibly polluted) Object.prototype value.
	const { allowShortKeys = false, extendNonceFn, counterLength = 8, counterRight = false, rounds = 20, } = checkOpts({
		allowShortKeys: undefined,
		extendNonceFn: undefined,
		counterLength: undefined,
		counterRight: undefined,
		rounds: undefined,
	}, opts);
	if (typeof core !== 'function')
		throw new Error('core must be a function');
	if (extendNonceFn !== undefined && typeof extendNonceFn !== 'function')
		throw new TypeError('"extendNonceFn" expected function, got type=' + typeof extendNonceFn);
	anumber(counterLength);
	anumber(rounds);
	abool(counterRight);
	abool(allowShortKeys);
	return _arx_createCipher(core, allowShortKeys, extendNonceFn, counterLength, counterRight, rounds);
}
function _arx_getPoly1305Output(length, output, key, nonce, AAD) {
	const out = utils_getOutput(length, output, false);
	if (output && (utils_overlapBytes(out, key) || utils_overlapBytes(out, nonce)))
		throw new RangeError('output overlapping key or nonce is not supported');
	if (output && AAD && utils_overlapBytes(out, AAD))
		throw new RangeError('output overlapping AAD is not supported');
	return out;
}
class _XorStreamPRG {
	blockLen;
	keyLen;
	nonceLen;
	state;
	buf;
	key;
	nonce;
	pos;
	ctr;
	cipher;
	destroyed = false;
	constructor(cipher, blockLen, keyLen, nonceLen, seed, personalization) {
		if (isBytes(personalization))
			throw new TypeError('personalization not supported');
		this.cipher = cipher;
		this.blockLen = blockLen;
		this.keyLen = keyLen;
		this.nonceLen = nonceLen;
		this.state = new Uint8Array(this.keyLen + this.nonceLen);
		this.reseed(seed);
		this.ctr = 0;
		this.pos = this.blockLen;
		this.buf = new Uint8Array(this.blockLen);
		// Keep a single key||nonce backing buffer so reseed/addEntropy/clean update the live cipher
		// inputs in place through these subarray views.
		this.key = this.state.subarray(0, this.keyLen);
		this.nonce = this.state.subarray(this.keyLen);
	}
	reseed(seed) {
		abytes(seed, undefined, 'seed');
		if (!seed || seed.length === 0)
			throw new Error('entropy required');
		// Mix variable-length entropy cyclically across the whole key||nonce state, then restart the
		// keystream so buffered leftovers from the previous state are never reused.
		for (let i = 0; i < seed.length; i++)
			this.state[i % this.state.length] ^= seed[i];
		this.ctr = 0;
		this.pos = this.blockLen;
	}
	addEntropy(seed, info) {
		if (this.destroyed)
			throw new Error('cannot use destroyed PRG');
		if (isBytes(info))
			throw new TypeError('info not supported');
		// Reject empty entropy before re-keying, otherwise a throwing call would still advance state.
		abytes(seed, undefined, 'seed');
		if (seed.length === 0)
			throw new Error('entropy required');
		// Re-key from the current stream first, then mix external entropy into the fresh key||nonce
		// state through reseed() so stale buffered bytes are discarded.
		this.state.set(this.randomBytes(this.state.length));
		this.reseed(seed);
	}
	randomBytes(len, info) {
		if (this.destroyed)
			throw new Error('cannot use destroyed PRG');
		if (isBytes(info))
			throw new TypeError('info not supported');
		anumber(len);
		if (len === 0)
			return new Uint8Array(0);
		const avail = this.pos < this.blockLen ? this.blockLen - this.pos : 0;
		const blocks = Math.ceil(Math.max(0, len - avail) / this.blockLen);
		// Preflight overflow so failed reads don't partially consume keystream
		// and leave the PRG repeating blocks.
		if (blocks > 0 && this.ctr > MAX_COUNTER - blocks)
			throw new Error('arx: counter overflow');
		const out = new Uint8Array(len);
		let outPos = 0;
		// `out` starts zero-filled, and `buf.fill(0)` below does the same for leftovers: XOR-stream
		// ciphers then emit raw keystream bytes directly into those buffers.
		// Serve buffered leftovers first so split reads stay identical to one larger read.
		if (this.pos < this.blockLen) {
			const take = Math.min(len, this.blockLen - this.pos);
			out.set(this.buf.subarray(this.pos, this.pos + take), 0);
			this.pos += take;
			outPos += take;
			if (outPos === len)
				return out; // fast path
		}
		// Full blocks directly to out
		const full = Math.floor((len - outPos) / this.blockLen);
		if (full > 0) {
			const blockBytes = full * this.blockLen;
			const b = out.subarray(outPos, outPos + blockBytes);
			this.cipher(this.key, this.nonce, b, b, this.ctr);
			this.ctr += full;
			outPos += blockBytes;
		}
		// Save leftovers
		const left = len - outPos;
		if (left > 0) {
			this.buf.fill(0);
			// NOTE: cipher will handle overflow
			this.cipher(this.key, this.nonce, this.buf, this.buf, this.ctr++);
			out.set(this.buf.subarray(0, left), outPos);
			this.pos = left;
		}
		return out;
	}
	// Clone seeds the new instance from this stream, so the source PRG advances too.
	clone() {
		if (this.destroyed)
			throw new Error('cannot use destroyed PRG');
		return new _XorStreamPRG(this.cipher, this.blockLen, this.keyLen, this.nonceLen, this.randomBytes(this.state.length));
	}
	// Zeroes the current state, leftover buffer, and marks the instance destroyed.
	// The instance fails closed: any later randomBytes()/addEntropy()/clone() throws instead
	// of silently continuing from zero key||nonce state (which would yield predictable output).
	clean() {
		this.pos = 0;
		this.ctr = 0;
		this.buf.fill(0);
		this.state.fill(0);
		this.destroyed = true;
	}
}
const _arx_createPRG = (cipher, blockLen, keyLen, nonceLen) => {
	anumber(blockLen, 'blockLen');
	anumber(keyLen, 'keyLen');
	anumber(nonceLen, 'nonceLen');
	return (seed = randomBytes(32), personalization) => new _XorStreamPRG(cipher, blockLen, keyLen, nonceLen, seed, personalization);
};

;// CONCATENATED MODULE: ./node_modules/@noble/ciphers/_poly1305.js
// prettier-ignore

// A simple-loop reference version (`poly1305_small`) lives in
// `test/misc/micro-ciphers.ts`, provided for auditability.
const TWO_22 = 4194304;
const INV_22 = 1 / 4194304;
const INV_32 = 1 / 4294967296;
// Little-endian 4-byte load, safe on unaligned offsets and big-endian hosts.
function i32le(a, i) {
	return a[i] | (a[i + 1] << 8) | (a[i + 2] << 16) | (a[i + 3] << 24);
}
// Propagate carries across 6x22-bit limbs in `st[off..off+5]` and fold at 2^130 (mod 2^130 - 5).
function polyCarryFold(st, off) {
	let c = 0;
	for (let i = 0; i < 5; i++) {
		const v = st[off + i] + c;
		c = Math.floor(v * INV_22);
		st[off + i] = v - c * TWO_22;
	}
	let h5 = st[off + 5] + c;
	c = Math.floor(h5 / 0x100000);
	st[off + 5] = h5 - c * 0x100000;
	let h0 = st[off] + c * 5;
	c = Math.floor(h0 * INV_22);
	st[off] = h0 - c * TWO_22;
	for (let i = 1; i < 5; i++) {
		const v = st[off + i] + c;
		c = v >>> 22;
		st[off + i] = v & 0x3fffff;
	}
	h5 = st[off + 5] + c;
	c = h5 >>> 20;
	st[off + 5] = h5 & 0xfffff;
	h0 = st[off] + c * 5;
	c = h0 >>> 22;
	st[off] = h0 & 0x3fffff;
	st[off + 1] += c;
}
// BEGIN generated Poly1305 6x22-bit field kernels
// Generated by test/misc/unrolled-poly1305.js from RFC 8439. Do not edit by hand.
// prettier-ignore
function _polyInitR2(st) {
	const r0 = st[6];
	const r1 = st[7];
	const r2 = st[8];
	const r3 = st[9];
	const r4 = st[10];
	const r5 = st[11];
	const s1 = 20 * r1;
	const s2 = 20 * r2;
	const s3 = 20 * r3;
	const s4 = 20 * r4;
	const s5 = 20 * r5;
	st[12] = r0 * r0 + r1 * s5 + r2 * s4 + r3 * s3 + r4 * s2 + r5 * s1;
	st[13] = r0 * r1 + r1 * r0 + r2 * s5 + r3 * s4 + r4 * s3 + r5 * s2;
	st[14] = r0 * r2 + r1 * r1 + r2 * r0 + r3 * s5 + r4 * s4 + r5 * s3;
	st[15] = r0 * r3 + r1 * r2 + r2 * r1 + r3 * r0 + r4 * s5 + r5 * s4;
	st[16] = r0 * r4 + r1 * r3 + r2 * r2 + r3 * r1 + r4 * r0 + r5 * s5;
	st[17] = r0 * r5 + r1 * r4 + r2 * r3 + r3 * r2 + r4 * r1 + r5 * r0;
	polyCarryFold(st, 12);
}
// prettier-ignore
function _polyBlocks2Way(st, m32, n32) {
	let h0 = st[0];
	let h1 = st[1];
	let h2 = st[2];
	let h3 = st[3];
	let h4 = st[4];
	let h5 = st[5];
	const r0 = st[6];
	const r1 = st[7];
	const r2 = st[8];
	const r3 = st[9];
	const r4 = st[10];
	const r5 = st[11];
	const q0 = st[12];
	const q1 = st[13];
	const q2 = st[14];
	const q3 = st[15];
	const q4 = st[16];
	const q5 = st[17];
	const s1 = 20 * r1;
	const s2 = 20 * r2;
	const s3 = 20 * r3;
	const s4 = 20 * r4;
	const s5 = 20 * r5;
	const p1 = 20 * q1;
	const p2 = 20 * q2;
	const p3 = 20 * q3;
	const p4 = 20 * q4;
	const p5 = 20 * q5;
	// Each pair computes h = ((h + A) * r^2 + B * r) mod (2^132 - 20).
	// Max d_k < 2^53 (exact float64); carries c_k < 2^31 and t_k < 2^31 (signed int32).
	for (let i = 0; i < n32; i += 8) {
		const a0 = m32[i];
		const a1 = m32[i + 1];
		const a2 = m32[i + 2];
		const a3 = m32[i + 3];
		const b0 = m32[i + 4];
		const b1 = m32[i + 5];
		const b2 = m32[i + 6];
		const b3 = m32[i + 7];
		h0 += a0 & 0x3fffff;
		h1 += ((a0 >>> 22) | (a1 << 10)) & 0x3fffff;
		h2 += ((a1 >>> 12) | (a2 << 20)) & 0x3fffff;
		h3 += (a2 >>> 2) & 0x3fffff;
		h4 += ((a2 >>> 24) | (a3 << 8)) & 0x3fffff;
		h5 += (a3 >>> 14) | 0x40000;
		const m0 = b0 & 0x3fffff;
		const m1 = ((b0 >>> 22) | (b1 << 10)) & 0x3fffff;
		const m2 = ((b1 >>> 12) | (b2 << 20)) & 0x3fffff;
		const m3 = (b2 >>> 2) & 0x3fffff;
		const m4 = ((b2 >>> 24) | (b3 << 8)) & 0x3fffff;
		const m5 = (b3 >>> 14) | 0x40000;
		const d0 = h0 * q0 + h1 * p5 + h2 * p4 + h3 * p3 + h4 * p2 + h5 * p1 + m0 * r0 + m1 * s5 + m2 * s4 + m3 * s3 + m4 * s2 + m5 * s1;
		const d1 = h0 * q1 + h1 * q0 + h2 * p5 + h3 * p4 + h4 * p3 + h5 * p2 + m0 * r1 + m1 * r0 + m2 * s5 + m3 * s4 + m4 * s3 + m5 * s2;
		const d2 = h0 * q2 + h1 * q1 + h2 * q0 + h3 * p5 + h4 * p4 + h5 * p3 + m0 * r2 + m1 * r1 + m2 * r0 + m3 * s5 + m4 * s4 + m5 * s3;
		const d3 = h0 * q3 + h1 * q2 + h2 * q1 + h3 * q0 + h4 * p5 + h5 * p4 + m0 * r3 + m1 * r2 + m2 * r1 + m3 * r0 + m4 * s5 + m5 * s4;
		const d4 = h0 * q4 + h1 * q3 + h2 * q2 + h3 * q1 + h4 * q0 + h5 * p5 + m0 * r4 + m1 * r3 + m2 * r2 + m3 * r1 + m4 * r0 + m5 * s5;
		const d5 = h0 * q5 + h1 * q4 + h2 * q3 + h3 * q2 + h4 * q1 + h5 * q0 + m0 * r5 + m1 * r4 + m2 * r3 + m3 * r2 + m4 * r1 + m5 * r0;
		const c0 = (d0 * INV_22) | 0;
		const c1 = (d1 * INV_22) | 0;
		const c2 = (d2 * INV_22) | 0;
		const c3 = (d3 * INV_22) | 0;
		const c4 = (d4 * INV_22) | 0;
		const c5 = (d5 * INV_22) | 0;
		const t0 = (d0 & 0x3fffff) + c5 * 20;
		const t1 = (d1 & 0x3fffff) + c0;
		const t2 = (d2 & 0x3fffff) + c1;
		const t3 = (d3 & 0x3fffff) + c2;
		const t4 = (d4 & 0x3fffff) + c3;
		const t5 = (d5 & 0x3fffff) + c4;
		h0 = (t0 & 0x3fffff) + (t5 >>> 22) * 20;
		h1 = (t1 & 0x3fffff) + (t0 >>> 22);
		h2 = (t2 & 0x3fffff) + (t1 >>> 22);
		h3 = (t3 & 0x3fffff) + (t2 >>> 22);
		h4 = (t4 & 0x3fffff) + (t3 >>> 22);
		h5 = (t5 & 0x3fffff) + (t4 >>> 22);
	}
	st[0] = h0;
	st[1] = h1;
	st[2] = h2;
	st[3] = h3;
	st[4] = h4;
	st[5] = h5;
}
// prettier-ignore
function _polyStep1(st, w0, w1, w2, w3, hibit = 0x40000) {
	const r0 = st[6];
	const r1 = st[7];
	const r2 = st[8];
	const r3 = st[9];
	const r4 = st[10];
	const r5 = st[11];
	const s1 = 20 * r1;
	const s2 = 20 * r2;
	const s3 = 20 * r3;
	const s4 = 20 * r4;
	const s5 = 20 * r5;
	const h0 = st[0] + (w0 & 0x3fffff);
	const h1 = st[1] + (((w0 >>> 22) | (w1 << 10)) & 0x3fffff);
	const h2 = st[2] + (((w1 >>> 12) | (w2 << 20)) & 0x3fffff);
	const h3 = st[3] + ((w2 >>> 2) & 0x3fffff);
	const h4 = st[4] + (((w2 >>> 24) | (w3 << 8)) & 0x3fffff);
	const h5 = st[5] + ((w3 >>> 14) | hibit);
	const d0 = h0 * r0 + h1 * s5 + h2 * s4 + h3 * s3 + h4 * s2 + h5 * s1;
	const d1 = h0 * r1 + h1 * r0 + h2 * s5 + h3 * s4 + h4 * s3 + h5 * s2;
	const d2 = h0 * r2 + h1 * r1 + h2 * r0 + h3 * s5 + h4 * s4 + h5 * s3;
	const d3 = h0 * r3 + h1 * r2 + h2 * r1 + h3 * r0 + h4 * s5 + h5 * s4;
	const d4 = h0 * r4 + h1 * r3 + h2 * r2 + h3 * r1 + h4 * r0 + h5 * s5;
	const d5 = h0 * r5 + h1 * r4 + h2 * r3 + h3 * r2 + h4 * r1 + h5 * r0;
	const c0 = (d0 * INV_22) | 0;
	const c1 = (d1 * INV_22) | 0;
	const c2 = (d2 * INV_22) | 0;
	const c3 = (d3 * INV_22) | 0;
	const c4 = (d4 * INV_22) | 0;
	const c5 = (d5 * INV_22) | 0;
	const t0 = (d0 & 0x3fffff) + c5 * 20;
	const t1 = (d1 & 0x3fffff) + c0;
	const t2 = (d2 & 0x3fffff) + c1;
	const t3 = (d3 & 0x3fffff) + c2;
	const t4 = (d4 & 0x3fffff) + c3;
	const t5 = (d5 & 0x3fffff) + c4;
	st[0] = (t0 & 0x3fffff) + (t5 >>> 22) * 20;
	st[1] = (t1 & 0x3fffff) + (t0 >>> 22);
	st[2] = (t2 & 0x3fffff) + (t1 >>> 22);
	st[3] = (t3 & 0x3fffff) + (t2 >>> 22);
	st[4] = (t4 & 0x3fffff) + (t3 >>> 22);
	st[5] = (t5 & 0x3fffff) + (t4 >>> 22);
}
// prettier-ignore
function _polyInitKey(st, k0, k1, k2, k3, wantR2) {
	k0 &= 0x0fffffff;
	k1 &= 0x0ffffffc;
	k2 &= 0x0ffffffc;
	k3 &= 0x0ffffffc;
	st.fill(0, 0, 6);
	st[6] = k0 & 0x3fffff;
	st[7] = ((k0 >>> 22) | (k1 << 10)) & 0x3fffff;
	st[8] = ((k1 >>> 12) | (k2 << 20)) & 0x3fffff;
	st[9] = (k2 >>> 2) & 0x3fffff;
	st[10] = ((k2 >>> 24) | (k3 << 8)) & 0x3fffff;
	st[11] = k3 >>> 14;
	if (wantR2)
		_polyInitR2(st);
}
// prettier-ignore
function _polyFinalize(st, pad, out, off) {
	polyCarryFold(st, 0);
	let h0 = st[0];
	let h1 = st[1];
	let h2 = st[2];
	let h3 = st[3];
	let h4 = st[4];
	let h5 = st[5];
	// Constant-time conditional subtraction of p = 2^130 - 5 (test h + 5 >= 2^130).
	let g0 = h0 + 5;
	let c = g0 >>> 22;
	g0 &= 0x3fffff;
	let g1 = h1 + c;
	c = g1 >>> 22;
	g1 &= 0x3fffff;
	let g2 = h2 + c;
	c = g2 >>> 22;
	g2 &= 0x3fffff;
	let g3 = h3 + c;
	c = g3 >>> 22;
	g3 &= 0x3fffff;
	let g4 = h4 + c;
	c = g4 >>> 22;
	g4 &= 0x3fffff;
	let g5 = h5 + c;
	c = g5 >>> 20;
	g5 &= 0xfffff;
	const mask = -c;
	const nmask = ~mask;
	h0 = (h0 & nmask) | (g0 & mask);
	h1 = (h1 & nmask) | (g1 & mask);
	h2 = (h2 & nmask) | (g2 & mask);
	h3 = (h3 & nmask) | (g3 & mask);
	h4 = (h4 & nmask) | (g4 & mask);
	h5 = (h5 & nmask) | (g5 & mask);
	// Repack 6x22-bit limbs into four 32-bit words, add s mod 2^128, and serialize LE.
	let f = 0;
	for (let i = 0; i < 4; i++) {
		const oi = i === 0 ? (h0 | (h1 << 22)) >>> 0 : i === 1 ? ((h1 >>> 10) | (h2 << 12)) >>> 0 : i === 2 ? ((h2 >>> 20) | (h3 << 2) | (h4 << 24)) >>> 0 : ((h4 >>> 8) | (h5 << 14)) >>> 0;
		f = oi + pad[i] + Math.floor(f * INV_32);
		const w = f | 0;
		out[off + i * 4] = w;
		out[off + i * 4 + 1] = w >>> 8;
		out[off + i * 4 + 2] = w >>> 16;
		out[off + i * 4 + 3] = w >>> 24;
	}
}
// END generated Poly1305 6x22-bit field kernels
class Poly1305 {
	blockLen = 16;
	outputLen = 16;
	buffer = new Uint8Array(16);
	st = new Float64Array(18);
	pad = new Uint32Array(4);
	hasR2 = false;
	pos = 0;
	finished = false;
	destroyed = false;
	constructor(key) {
		abytes(key, 32, 'key');
		_polyInitKey(this.st, i32le(key, 0), i32le(key, 4), i32le(key, 8), i32le(key, 12), false);
		for (let i = 0; i < 4; i++)
			this.pad[i] = i32le(key, 16 + i * 4) >>> 0;
	}
	update(data) {
		aexists(this);
		abytes(data);
		const { buffer, st } = this;
		const len = data.length;
		let pos = 0;
		if (this.pos > 0) {
			const take = Math.min(16 - this.pos, len);
			buffer.set(data.subarray(0, take), this.pos);
			this.pos += take;
			pos += take;
			if (this.pos === 16) {
				_polyStep1(st, i32le(buffer, 0), i32le(buffer, 4), i32le(buffer, 8), i32le(buffer, 12));
				this.pos = 0;
			}
		}
		const avail = len - pos;
		if (avail >= 128 && isLE && ((data.byteOffset + pos) & 3) === 0) {
			if (!this.hasR2) {
				_polyInitR2(st);
				this.hasR2 = true;
			}
			// No int32 bit ops on byte lengths: `avail & ~31` and `>>> 2` truncate inputs >= 2 GiB.
			const full32 = avail - (avail % 32);
			_polyBlocks2Way(st, new Int32Array(data.buffer, data.byteOffset + pos, full32 / 4), full32 / 4);
			pos += full32;
		}
		const remFull = len - pos - ((len - pos) % 16);
		for (let i = pos; i < pos + remFull; i += 16) {
			_polyStep1(st, i32le(data, i), i32le(data, i + 4), i32le(data, i + 8), i32le(data, i + 12));
		}
		pos += remFull;
		if (pos < len) {
			buffer.set(data.subarray(pos), 0);
			this.pos = len - pos;
		}
		return this;
	}
	destroy() {
		// `aexists(this)` guards update/digest paths, so destroy marks the instance unusable too.
		this.destroyed = true;
		clean(this.buffer, this.pad);
		this.st.fill(0);
	}
	digestInto(out) {
		aexists(this);
		aoutput(out, this);
		this.finished = true;
		const { buffer, st, pad } = this;
		let { pos } = this;
		if (pos) {
			// RFC 8439 \u00a72.5 / RFC 7539 \u00a72.5: the final short block appends a
			// single `0x01` byte and zero-fills the remaining bytes before the
			// last multiplication step.
			buffer[pos++] = 1;
			buffer.fill(0, pos);
			_polyStep1(st, i32le(buffer, 0), i32le(buffer, 4), i32le(buffer, 8), i32le(buffer, 12), 0);
		}
		_polyFinalize(st, pad, out, 0);
	}
	digest() {
		const res = new Uint8Array(16);
		this.digestInto(res);
		this.destroy();
		return res;
	}
}
const poly1305 = /* @__PURE__ */ (/* unused pure expression or super */ null && (wrapMacConstructor(32, (key) => new Poly1305(key))));

;// CONCATENATED MODULE: ./node_modules/@noble/ciphers/chacha.js



// prettier-ignore
function chachaCore(s, k, n, out, cnt, rounds = 20) {
	let y00 = s[0], y01 = s[1], y02 = s[2], y03 = s[3], // "expa"   "nd 3"  "2-by"  "te k"
	y04 = k[0], y05 = k[1], y06 = k[2], y07 = k[3], // Key      Key     Key     Key
	y08 = k[4], y09 = k[5], y10 = k[6], y11 = k[7], // Key      Key     Key     Key
	y12 = cnt, y13 = n[0], y14 = n[1], y15 = n[2]; // Counter  Nonce   Nonce   Nonce
	// Save state to temporary variables
	let x00 = y00, x01 = y01, x02 = y02, x03 = y03, x04 = y04, x05 = y05, x06 = y06, x07 = y07, x08 = y08, x09 = y09, x10 = y10, x11 = y11, x12 = y12, x13 = y13, x14 = y14, x15 = y15;
	for (let r = 0; r < rounds; r += 2) {
		x00 = (x00 + x04) | 0;
		x12 = _arx_rotl(x12 ^ x00, 16);
		x08 = (x08 + x12) | 0;
		x04 = _arx_rotl(x04 ^ x08, 12);
		x00 = (x00 + x04) | 0;
		x12 = _arx_rotl(x12 ^ x00, 8);
		x08 = (x08 + x12) | 0;
		x04 = _arx_rotl(x04 ^ x08, 7);
		x01 = (x01 + x05) | 0;
		x13 = _arx_rotl(x13 ^ x01, 16);
		x09 = (x09 + x13) | 0;
		x05 = _arx_rotl(x05 ^ x09, 12);
		x01 = (x01 + x05) | 0;
		x13 = _arx_rotl(x13 ^ x01, 8);
		x09 = (x09 + x13) | 0;
		x05 = _arx_rotl(x05 ^ x09, 7);
		x02 = (x02 + x06) | 0;
		x14 = _arx_rotl(x14 ^ x02, 16);
		x10 = (x10 + x14) | 0;
		x06 = _arx_rotl(x06 ^ x10, 12);
		x02 = (x02 + x06) | 0;
		x14 = _arx_rotl(x14 ^ x02, 8);
		x10 = (x10 + x14) | 0;
		x06 = _arx_rotl(x06 ^ x10, 7);
		x03 = (x03 + x07) | 0;
		x15 = _arx_rotl(x15 ^ x03, 16);
		x11 = (x11 + x15) | 0;
		x07 = _arx_rotl(x07 ^ x11, 12);
		x03 = (x03 + x07) | 0;
		x15 = _arx_rotl(x15 ^ x03, 8);
		x11 = (x11 + x15) | 0;
		x07 = _arx_rotl(x07 ^ x11, 7);
		x00 = (x00 + x05) | 0;
		x15 = _arx_rotl(x15 ^ x00, 16);
		x10 = (x10 + x15) | 0;
		x05 = _arx_rotl(x05 ^ x10, 12);
		x00 = (x00 + x05) | 0;
		x15 = _arx_rotl(x15 ^ x00, 8);
		x10 = (x10 + x15) | 0;
		x05 = _arx_rotl(x05 ^ x10, 7);
		x01 = (x01 + x06) | 0;
		x12 = _arx_rotl(x12 ^ x01, 16);
		x11 = (x11 + x12) | 0;
		x06 = _arx_rotl(x06 ^ x11, 12);
		x01 = (x01 + x06) | 0;
		x12 = _arx_rotl(x12 ^ x01, 8);
		x11 = (x11 + x12) | 0;
		x06 = _arx_rotl(x06 ^ x11, 7);
		x02 = (x02 + x07) | 0;
		x13 = _arx_rotl(x13 ^ x02, 16);
		x08 = (x08 + x13) | 0;
		x07 = _arx_rotl(x07 ^ x08, 12);
		x02 = (x02 + x07) | 0;
		x13 = _arx_rotl(x13 ^ x02, 8);
		x08 = (x08 + x13) | 0;
		x07 = _arx_rotl(x07 ^ x08, 7);
		x03 = (x03 + x04) | 0;
		x14 = _arx_rotl(x14 ^ x03, 16);
		x09 = (x09 + x14) | 0;
		x04 = _arx_rotl(x04 ^ x09, 12);
		x03 = (x03 + x04) | 0;
		x14 = _arx_rotl(x14 ^ x03, 8);
		x09 = (x09 + x14) | 0;
		x04 = _arx_rotl(x04 ^ x09, 7);
	}
	// RFC 8439 \u00a72.3 / \u00a72.3.1: add the original state words back in state order.
	let oi = 0;
	out[oi++] = (y00 + x00) | 0;
	out[oi++] = (y01 + x01) | 0;
	out[oi++] = (y02 + x02) | 0;
	out[oi++] = (y03 + x03) | 0;
	out[oi++] = (y04 + x04) | 0;
	out[oi++] = (y05 + x05) | 0;
	out[oi++] = (y06 + x06) | 0;
	out[oi++] = (y07 + x07) | 0;
	out[oi++] = (y08 + x08) | 0;
	out[oi++] = (y09 + x09) | 0;
	out[oi++] = (y10 + x10) | 0;
	out[oi++] = (y11 + x11) | 0;
	out[oi++] = (y12 + x12) | 0;
	out[oi++] = (y13 + x13) | 0;
	out[oi++] = (y14 + x14) | 0;
	out[oi++] = (y15 + x15) | 0;
}
// prettier-ignore
function hchacha(s, k, i, out) {
	// Runs the shared chachaCore permutation, then subtracts the RFC 8439 feed-forward
	// it applies, recovering the raw permutation words hchacha needs.
	// LE hosts read the caller arrays in place (no copies); BE hosts get
	// byte-swapped scratch copies, wiped before returning.
	const s2 = isLE ? s : swap32IfBE(s.slice(0, 4));
	const k2 = isLE ? k : swap32IfBE(k.slice(0, 8));
	const i2 = isLE ? i : swap32IfBE(i.slice(0, 4));
	const t = new Uint32Array(16);
	chachaCore(s2, k2, i2.subarray(1), t, i2[0]);
	// Subtract inside the scratch block: `out` may alias `s` / `i`, so finish reading them first.
	t[0] -= s2[0];
	t[1] -= s2[1];
	t[2] -= s2[2];
	t[3] -= s2[3];
	t[12] -= i2[0];
	t[13] -= i2[1];
	t[14] -= i2[2];
	t[15] -= i2[3];
	let oi = 0;
	out[oi++] = t[0];
	out[oi++] = t[1];
	out[oi++] = t[2];
	out[oi++] = t[3];
	out[oi++] = t[12];
	out[oi++] = t[13];
	out[oi++] = t[14];
	out[oi++] = t[15];
	swap32IfBE(out);
	if (!isLE)
		clean(s2, k2, i2);
	clean(t);
}
const chacha20orig = /* @__PURE__ */ (/* unused pure expression or super */ null && (_createCipher(chachaCore, true, undefined, 8)));
const chacha20 = /* @__PURE__ */ (/* unused pure expression or super */ null && (_createCipher(chachaCore, false, undefined, 4)));
const xchacha20 = /* @__PURE__ */ (/* unused pure expression or super */ null && (_createCipher(chachaCore, false, hchacha, 8)));
const chacha8 = /* @__PURE__ */ (/* unused pure expression or super */ null && (_createCipher(chachaCore, false, undefined, 4, false, 8)));
const chacha12 = /* @__PURE__ */ (/* unused pure expression or super */ null && (_createCipher(chachaCore, false, undefined, 4, false, 12)));
// Test-only hook: exposes the unrolled production core so tests can compare it
// with the simple/reference core from `test/misc/micro-ciphers.ts`.
const __TESTS = /* @__PURE__ */ Object.freeze({ chachaCore });
// Fused RFC 8439 ChaCha20-Poly1305 / XChaCha20-Poly1305 scratch state.
// Reuses `chachaCore` directly (deriving HChaCha20 once, generating the block-0 Poly1305 OTK
// into scratch, and streaming full blocks through `_polyBlocks2Way`). Wiped in `finally`.
const SIGMA32 = /* @__PURE__ */ Uint32Array.of(0x61707865, 0x3320646e, 0x79622d32, 0x6b206574);
const AEAD_K = /* @__PURE__ */ new Uint32Array(8);
const AEAD_N = /* @__PURE__ */ new Uint32Array(3);
const AEAD_I = /* @__PURE__ */ new Uint32Array(4);
const AEAD_I1 = /* @__PURE__ */ (() => AEAD_I.subarray(1))();
const BLK_U8 = /* @__PURE__ */ new Uint8Array(64);
const BLK_U32 = /* @__PURE__ */ (() => new Uint32Array(BLK_U8.buffer))();
const CHUNK_U8 = /* @__PURE__ */ new Uint8Array(4096);
const CHUNK_I32 = /* @__PURE__ */ (() => new Int32Array(CHUNK_U8.buffer))();
const POLY_ST = /* @__PURE__ */ new Float64Array(18);
const POLY_PAD = /* @__PURE__ */ new Uint32Array(4);
const TAG_BUF = /* @__PURE__ */ new Uint8Array(16);
// RFC 8439 \u00a72.6.1 poly1305_key_gen returns `block[0..31]`, so generic AEAD key
// generation only needs 32 zero bytes.
const ZEROS32 = /* @__PURE__ */ new Uint8Array(32);
function chacha_i32le(b, i) {
	return b[i] | (b[i + 1] << 8) | (b[i + 2] << 16) | (b[i + 3] << 24);
}
// Payload blocks use counters 1..0xfffffffe; block 0 is the Poly1305 key. Same strict non-wrap
// policy as MAX_COUNTER in `_arx.ts`: one more block would need counter 0xffffffff, and past
// that the 32-bit counter wraps and reuses block 0 as keystream.
const MAX_AEAD_LENGTH = 0xfffffffe * 64;
function checkAeadLength(len) {
	if (len > MAX_AEAD_LENGTH)
		throw new Error('arx: counter overflow');
}
function loadAeadKeyNonce(key, nonce, isX) {
	if (key.length !== 32)
		ciphers_utils_abytes(key, 32, 'arx key');
	for (let i = 0; i < 8; i++)
		AEAD_K[i] = chacha_i32le(key, i * 4);
	if (isX) {
		if (nonce.length !== 24)
			throw new Error('arx: extended nonce must be 24 bytes');
		for (let i = 0; i < 4; i++)
			AEAD_I[i] = chacha_i32le(nonce, i * 4);
		// HChaCha20 in LE word domain using chachaCore (one derivation per call).
		chachaCore(SIGMA32, AEAD_K, AEAD_I1, BLK_U32, AEAD_I[0]);
		AEAD_K[0] = (BLK_U32[0] - SIGMA32[0]) | 0;
		AEAD_K[1] = (BLK_U32[1] - SIGMA32[1]) | 0;
		AEAD_K[2] = (BLK_U32[2] - SIGMA32[2]) | 0;
		AEAD_K[3] = (BLK_U32[3] - SIGMA32[3]) | 0;
		AEAD_K[4] = (BLK_U32[12] - AEAD_I[0]) | 0;
		AEAD_K[5] = (BLK_U32[13] - AEAD_I[1]) | 0;
		AEAD_K[6] = (BLK_U32[14] - AEAD_I[2]) | 0;
		AEAD_K[7] = (BLK_U32[15] - AEAD_I[3]) | 0;
		AEAD_N[0] = 0;
		AEAD_N[1] = chacha_i32le(nonce, 16);
		AEAD_N[2] = chacha_i32le(nonce, 20);
	}
	else {
		if (nonce.length !== 12)
			throw new Error('arx: nonce must be 12 or 16 bytes');
		AEAD_N[0] = chacha_i32le(nonce, 0);
		AEAD_N[1] = chacha_i32le(nonce, 4);
		AEAD_N[2] = chacha_i32le(nonce, 8);
	}
}
function xorAeadPayload(src, dst) {
	const len = src.length;
	// No int32 bit ops on byte lengths: `len & ~63` and `>>> 2` truncate inputs >= 2 GiB.
	const fullBytes = len - (len % 64);
	// `loadAeadKeyNonce` bounds the payload length, so `cnt` stays within 1..0xfffffffe.
	let cnt = 1;
	if (fullBytes > 0) {
		if (ciphers_utils_isLE && ((src.byteOffset | dst.byteOffset) & 3) === 0) {
			const d32 = ciphers_utils_u32(src);
			const o32 = ciphers_utils_u32(dst);
			const fullWords = fullBytes / 4;
			for (let p = 0; p < fullWords; p += 16, cnt++) {
				chachaCore(SIGMA32, AEAD_K, AEAD_N, BLK_U32, cnt);
				for (let j = 0; j < 16; j++)
					o32[p + j] = d32[p + j] ^ BLK_U32[j];
			}
		}
		else {
			for (let pos = 0; pos < fullBytes; pos += 64, cnt++) {
				chachaCore(SIGMA32, AEAD_K, AEAD_N, BLK_U32, cnt);
				if (!ciphers_utils_isLE)
					ciphers_utils_swap32IfBE(BLK_U32);
				for (let j = 0; j < 64; j++)
					dst[pos + j] = src[pos + j] ^ BLK_U8[j];
			}
		}
	}
	const rem = len - fullBytes;
	if (rem > 0) {
		chachaCore(SIGMA32, AEAD_K, AEAD_N, BLK_U32, cnt);
		if (!ciphers_utils_isLE)
			ciphers_utils_swap32IfBE(BLK_U32);
		for (let j = 0; j < rem; j++)
			dst[fullBytes + j] = src[fullBytes + j] ^ BLK_U8[j];
	}
}
function absorbPadded(buf) {
	const len = buf.length;
	let pos = 0;
	if (len >= 128 && ciphers_utils_isLE) {
		const full32 = len - (len % 32);
		if ((buf.byteOffset & 3) === 0) {
			_polyBlocks2Way(POLY_ST, new Int32Array(buf.buffer, buf.byteOffset, full32 / 4), full32 / 4);
			pos = full32;
		}
		else {
			for (; pos < full32;) {
				const take = Math.min(4096, full32 - pos);
				CHUNK_U8.set(buf.subarray(pos, pos + take));
				_polyBlocks2Way(POLY_ST, CHUNK_I32, take >>> 2);
				pos += take;
			}
			CHUNK_I32.fill(0);
		}
	}
	const full16 = len - (len % 16);
	for (; pos < full16; pos += 16) {
		_polyStep1(POLY_ST, chacha_i32le(buf, pos), chacha_i32le(buf, pos + 4), chacha_i32le(buf, pos + 8), chacha_i32le(buf, pos + 12));
	}
	const rem = len - full16;
	if (rem > 0) {
		BLK_U32.fill(0, 0, 4);
		for (let j = 0; j < rem; j++)
			BLK_U8[j] = buf[full16 + j];
		_polyStep1(POLY_ST, chacha_i32le(BLK_U8, 0), chacha_i32le(BLK_U8, 4), chacha_i32le(BLK_U8, 8), chacha_i32le(BLK_U8, 12));
	}
}
function computeTag(ct, aad, tagOut, off, authKey) {
	const aadLen = aad ? aad.length : 0;
	const wantR2 = ciphers_utils_isLE && (ct.length >= 128 || aadLen >= 128);
	if (authKey) {
		for (let i = 0; i < 4; i++)
			POLY_PAD[i] = chacha_i32le(authKey, 16 + i * 4) >>> 0;
		_polyInitKey(POLY_ST, chacha_i32le(authKey, 0), chacha_i32le(authKey, 4), chacha_i32le(authKey, 8), chacha_i32le(authKey, 12), wantR2);
	}
	else {
		// RFC 8439 \u00a72.6: derive the 32-byte Poly1305 one-time key from counter 0.
		chachaCore(SIGMA32, AEAD_K, AEAD_N, BLK_U32, 0);
		POLY_PAD[0] = BLK_U32[4];
		POLY_PAD[1] = BLK_U32[5];
		POLY_PAD[2] = BLK_U32[6];
		POLY_PAD[3] = BLK_U32[7];
		_polyInitKey(POLY_ST, BLK_U32[0] | 0, BLK_U32[1] | 0, BLK_U32[2] | 0, BLK_U32[3] | 0, wantR2);
	}
	if (aadLen > 0)
		absorbPadded(aad);
	if (ct.length > 0)
		absorbPadded(ct);
	// RFC 8439 \u00a72.8: absorb 64-bit LE (len(AAD) || len(ciphertext)) without BigInt/DataView.
	_polyStep1(POLY_ST, aadLen | 0, Math.floor(aadLen / 0x100000000) | 0, ct.length | 0, Math.floor(ct.length / 0x100000000) | 0);
	_polyFinalize(POLY_ST, POLY_PAD, tagOut, off);
}
function wipeAead(clearTag) {
	AEAD_K.fill(0);
	AEAD_N.fill(0);
	AEAD_I.fill(0);
	BLK_U32.fill(0);
	POLY_ST.fill(0);
	POLY_PAD.fill(0);
	if (clearTag)
		TAG_BUF.fill(0);
}
// Pin AAD to its current length for one call: a length-tracking view over a growable buffer
// could otherwise MAC one length of AAD bytes and encode a different len(AAD) block.
function pinAAD(AAD) {
	return AAD === undefined ? undefined : ciphers_utils_abytes(AAD, undefined, 'AAD').subarray(0, AAD.length);
}
function makeAead(isX) {
	return (key, nonce, AAD, ...extra) => {
		utils_checkExtraAAD(extra, true);
		// This borrows key/nonce/AAD buffers by reference; mutating them after construction changes
		// future encrypt/decrypt results. Public wrapCipher exports pass an owned nonce copy.
		return {
			encrypt(plaintext, output) {
				const aad = pinAAD(AAD);
				const plength = plaintext.length;
				checkAeadLength(plength);
				const out = _arx_getPoly1305Output(plength + 16, output, key, nonce, aad);
				const oPlain = out.subarray(0, plength);
				try {
					// Validate key and nonce and derive state (including HChaCha20) before any write.
					loadAeadKeyNonce(key, nonce, isX);
					let src = plaintext;
					if (output &&
						utils_overlapBytes(plaintext, oPlain) &&
						plaintext.byteOffset < oPlain.byteOffset) {
						oPlain.set(plaintext);
						src = oPlain;
					}
					xorAeadPayload(src, oPlain);
					computeTag(oPlain, aad, out, plength);
					return out;
				}
				finally {
					wipeAead(false);
				}
			},
			decrypt(ciphertext, output) {
				// The tag check consumes AAD before the first plaintext write.
				const aad = pinAAD(AAD);
				const plength = ciphertext.length - 16;
				checkAeadLength(plength);
				const out = _arx_getPoly1305Output(plength, output, key, nonce);
				const data = ciphertext.subarray(0, plength);
				const passedTag = ciphertext.subarray(plength);
				try {
					loadAeadKeyNonce(key, nonce, isX);
					computeTag(data, aad, TAG_BUF, 0);
					// RFC 8439 \u00a72.8 / \u00a74: authenticate ciphertext before decrypting it, and compare tags
					// with constant-time equalBytes() rather than decrypting speculative plaintext first.
					if (!utils_equalBytes(passedTag, TAG_BUF))
						throw new Error('invalid tag');
					let src = data;
					if (output && utils_overlapBytes(data, out) && data.byteOffset < out.byteOffset) {
						out.set(data);
						src = out;
					}
					xorAeadPayload(src, out);
					return out;
				}
				finally {
					wipeAead(true);
				}
			},
		};
	};
}
const _poly1305_aead = (xorStream) => (key, nonce, AAD, ...extra) => {
	_checkExtraAAD(extra, true);
	return {
		encrypt(plaintext, output) {
			const aad = pinAAD(AAD);
			const plength = plaintext.length;
			const out = _getPoly1305Output(plength + 16, output, key, nonce, aad);
			const oPlain = out.subarray(0, plength);
			// Deriving the counter-0 MAC key validates the stream's key and nonce before any write.
			const authKey = xorStream(key, nonce, ZEROS32);
			try {
				oPlain.set(plaintext);
				xorStream(key, nonce, oPlain, oPlain, 1);
				computeTag(oPlain, aad, out, plength, authKey);
				return out;
			}
			finally {
				clean(authKey);
				wipeAead(false);
			}
		},
		decrypt(ciphertext, output) {
			const aad = pinAAD(AAD);
			const plength = ciphertext.length - 16;
			const out = _getPoly1305Output(plength, output, key, nonce);
			const data = ciphertext.subarray(0, plength);
			const passedTag = ciphertext.subarray(plength);
			const authKey = xorStream(key, nonce, ZEROS32);
			try {
				computeTag(data, aad, TAG_BUF, 0, authKey);
				if (!equalBytes(passedTag, TAG_BUF))
					throw new Error('invalid tag');
				out.set(data);
				xorStream(key, nonce, out, out, 1);
				return out;
			}
			finally {
				clean(authKey);
				wipeAead(true);
			}
		},
	};
};
const chacha20poly1305 = /* @__PURE__ */ wrapCipher({ blockSize: 64, nonceLength: 12, tagLength: 16, withAAD: true }, 
/* @__PURE__ */ makeAead(false));
const xchacha20poly1305 = /* @__PURE__ */ wrapCipher({ blockSize: 64, nonceLength: 24, tagLength: 16, withAAD: true }, 
/* @__PURE__ */ makeAead(true));
const rngChacha20 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createPRG(chacha20orig, 64, 32, 8)));
const rngChacha8 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createPRG(chacha8, 64, 32, 12)));

;// CONCATENATED MODULE: ./node_modules/@noble/curves/utils.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */

function curves_utils_aarray(item, title, inner = () => { }) {
	if (!Array.isArray(item))
		throw new TypeError(`"${title}" expected array, got type=${typeof item}`);
	for (let i = 0; i < item.length; i++)
		inner(item[i], `${title}[${i}]`);
	return item;
}
const curves_utils_abytes = (value, length, title) => utils_abytes(value, length, title);
const curves_utils_anumber = utils_anumber;
function utils_astring(value, title = '') {
	if (typeof value !== 'string') {
		const prefix = title && `"${title}" `;
		throw new TypeError(prefix + 'expected string, got type=' + typeof value);
	}
	return value;
}
// Brand check via the built-in tag: plain, null-prototype, class-instance, cross-realm and Proxy
// objects all report "[object Object]"; exotic built-ins (Date, Map, RegExp, Error, Promise, boxed
// primitives, ArrayBuffer, typed arrays, arguments...) report their own tag and are rejected
// instead of being silently treated as an empty options object.
function curves_utils_aobject(value, title = 'object') {
	if (value === null ||
		typeof value !== 'object' ||
		Array.isArray(value) ||
		ArrayBuffer.isView(value) ||
		Object.prototype.toString.call(value) !== '[object Object]')
		throw new TypeError(title === 'object'
			? 'expected valid options object'
			: `"${title}" expected object, got type=${typeof value}`);
	return value;
}
const curves_utils_hasOwn = (o, k) => Object.prototype.hasOwnProperty.call(o, k);
function curves_utils_getOwnOption(options, key) {
	const o = options;
	if (curves_utils_hasOwn(o, key))
		return options[key];
	if (!(key in o))
		return undefined;
	for (let p = Object.getPrototypeOf(o); p !== null; p = Object.getPrototypeOf(p)) {
		if (!curves_utils_hasOwn(p, key))
			continue;
		if (p === Object.prototype)
			return undefined; // pollution: ignore
		throw new TypeError(`param "${String(key)}" is invalid: expected own property`);
	}
	return undefined;
}
function utils_afunction(value, title) {
	if (typeof value !== 'function')
		throw new TypeError(`"${title}" is invalid: expected function, got ${typeof value}`);
	return value;
}
const curves_utils_bytesToHex = utils_bytesToHex;
const curves_utils_concatBytes = (...arrays) => utils_concatBytes(...arrays);
const curves_utils_hexToBytes = (hex) => hexToBytes(hex);
const curves_utils_isBytes = utils_isBytes;
const curves_utils_randomBytes = (bytesLength) => utils_randomBytes(bytesLength);
const utils_0n = /* @__PURE__ */ BigInt(0);
const _1n = /* @__PURE__ */ BigInt(1);
// Shared error-message prefix builder. Only called on throw paths, so assert
// success paths never pay for the string concatenation.
const curves_utils_atitle = (title) => (title ? `"${title}" ` : '');
function curves_utils_abool(value, title = '') {
	if (typeof value !== 'boolean')
		throw new TypeError(curves_utils_atitle(title) + 'expected boolean, got type=' + typeof value);
	return value;
}
function utils_abignumber(n) {
	if (typeof n === 'bigint') {
		if (!isPosBig(n))
			throw new RangeError('positive bigint expected, got ' + n);
	}
	else
		curves_utils_anumber(n);
	return n;
}
function utils_asafenumber(value, title = '') {
	if (typeof value !== 'number') {
		const prefix = title && `"${title}" `;
		throw new TypeError(prefix + 'expected number, got type=' + typeof value);
	}
	if (!Number.isSafeInteger(value)) {
		const prefix = title && `"${title}" `;
		throw new RangeError(prefix + 'expected safe integer, got ' + value);
	}
}
function numberToHexUnpadded(num) {
	const hex = utils_abignumber(num).toString(16);
	return hex.length & 1 ? '0' + hex : hex;
}
function utils_hexToNumber(hex) {
	if (typeof hex !== 'string')
		throw new TypeError('hex string expected, got ' + typeof hex);
	return hex === '' ? utils_0n : BigInt('0x' + hex); // Big Endian
}
// BE: Big Endian, LE: Little Endian
function curves_utils_bytesToNumberBE(bytes) {
	return utils_hexToNumber(utils_bytesToHex(bytes));
}
function bytesToNumberLE(bytes) {
	return utils_hexToNumber(utils_bytesToHex(curves_utils_copyBytes(utils_abytes(bytes)).reverse()));
}
function curves_utils_numberToBytesBE(n, len) {
	utils_anumber(len);
	if (len === 0)
		throw new Error('zero output length is invalid');
	n = utils_abignumber(n);
	const expectedLen = len * 2;
	const hex = n.toString(16);
	// Detect overflow before hex parsing so oversized values don't leak the shared odd-hex error.
	if (hex.length > expectedLen)
		throw new RangeError('number is too large');
	return hexToBytes(hex.padStart(expectedLen, '0'));
}
function numberToBytesLE(n, len) {
	return curves_utils_numberToBytesBE(n, len).reverse();
}
// Unpadded, rarely used
function numberToVarBytesBE(n) {
	return hexToBytes_(numberToHexUnpadded(utils_abignumber(n)));
}
// Compares 2 u8a-s in kinda constant time
function curves_utils_equalBytes(a, b) {
	a = curves_utils_abytes(a);
	b = curves_utils_abytes(b);
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
function curves_utils_copyBytes(bytes) {
	// `Uint8Array.from(...)` would also accept arrays / other typed arrays. Keep this helper strict
	// because callers use it at byte-validation boundaries before mutating the detached copy.
	return Uint8Array.from(curves_utils_abytes(bytes));
}
function utils_asciiToBytes(ascii) {
	if (typeof ascii !== 'string')
		throw new TypeError('ascii string expected, got ' + typeof ascii);
	return Uint8Array.from(ascii, (c, i) => {
		const charCode = c.charCodeAt(0);
		if (c.length !== 1 || charCode > 127) {
			throw new RangeError(`string contains non-ASCII character "${ascii[i]}" with code ${charCode} at position ${i}`);
		}
		return charCode;
	});
}
function isPosBig(n) {
	return typeof n === 'bigint' && utils_0n <= n;
}
function inRange(n, min, max) {
	return isPosBig(n) && isPosBig(min) && isPosBig(max) && min <= n && n < max;
}
function aInRange(title, n, min, max) {
	// Why min <= n < max and not a (min < n < max) OR b (min <= n <= max)?
	// consider P=256n, min=0n, max=P
	// - a for min=0 would require -1:          `inRange('x', x, -1n, P)`
	// - b would commonly require subtraction:  `inRange('x', x, 0n, P - 1n)`
	// - our way is the cleanest:               `inRange('x', x, 0n, P)
	if (!inRange(n, min, max))
		throw new RangeError('expected valid ' + title + ': ' + min + ' <= n < ' + max + ', got ' + n);
}
// Bit operations
function utils_bitLen(n) {
	// Size callers in this repo only use non-negative orders / scalars, so negative inputs are a
	// contract bug and must not silently collapse to zero bits.
	if (n < utils_0n)
		throw new Error('expected non-negative bigint, got ' + n);
	// Native radix conversion beats a shift loop at every size, and the loop is quadratic in bits.
	return n === utils_0n ? 0 : n.toString(2).length;
}
function bitGet(n, pos) {
	if (typeof n !== 'bigint')
		throw new TypeError('"n" expected bigint, got type=' + typeof n);
	curves_utils_anumber(pos, 'pos');
	return (n >> BigInt(pos)) & _1n;
}
function bitSet(n, pos, value) {
	if (typeof n !== 'bigint')
		throw new TypeError('"n" expected bigint, got type=' + typeof n);
	curves_utils_anumber(pos, 'pos');
	curves_utils_abool(value, 'value');
	const mask = _1n << BigInt(pos);
	// Clearing needs AND-not here; OR with zero leaves an already-set bit untouched.
	return value ? n | mask : n & ~mask;
}
const utils_bitMask = (n) => {
	curves_utils_anumber(n, 'n');
	return (_1n << BigInt(n)) - _1n;
};
function createHmacDrbg(hashLen, qByteLen, hmacFn) {
	utils_anumber(hashLen, 'hashLen');
	utils_anumber(qByteLen, 'qByteLen');
	if (typeof hmacFn !== 'function')
		throw new TypeError('hmacFn must be a function');
	// creates Uint8Array
	const u8n = (len) => new Uint8Array(len);
	const NULL = Uint8Array.of();
	const byte0 = Uint8Array.of(0x00);
	const byte1 = Uint8Array.of(0x01);
	const _maxDrbgIters = 1000;
	// Step B, Step C: set hashLen to 8*ceil(hlen/8).
	// Minimal non-full-spec HMAC-DRBG from NIST 800-90 for RFC6979 signatures.
	let v = u8n(hashLen);
	// Steps B and C of RFC6979 3.2.
	let k = u8n(hashLen);
	let i = 0; // Iterations counter, will throw when over 1000
	const reset = () => {
		v.fill(1);
		k.fill(0);
		i = 0;
	};
	// hmac(k)(v, ...values)
	const h = (...msgs) => hmacFn(k, curves_utils_concatBytes(v, ...msgs));
	const reseed = (seed = NULL) => {
		// HMAC-DRBG reseed() function. Steps D-G
		k = h(byte0, seed); // k = hmac(k || v || 0x00 || seed)
		v = h(); // v = hmac(k || v)
		if (seed.length === 0)
			return;
		k = h(byte1, seed); // k = hmac(k || v || 0x01 || seed)
		v = h(); // v = hmac(k || v)
	};
	const gen = () => {
		// HMAC-DRBG generate() function
		if (i++ >= _maxDrbgIters)
			throw new Error('drbg: tried max amount of iterations');
		let len = 0;
		const out = [];
		while (len < qByteLen) {
			v = h();
			const sl = v.slice();
			out.push(sl);
			len += v.length;
		}
		return curves_utils_concatBytes(...out);
	};
	const genUntil = (seed, pred) => {
		reset();
		reseed(seed); // Steps D-G
		let res = undefined; // Step H: grind until the predicate accepts a candidate.
		// Falsy values like 0 are valid outputs.
		while ((res = pred(gen())) === undefined)
			reseed();
		reset();
		return res;
	};
	return genUntil;
}
function curves_utils_validateObject(object, fields = {}, optFields = {}, title = 'object') {
	curves_utils_aobject(object, title);
	curves_utils_aobject(fields, 'fields');
	curves_utils_aobject(optFields, 'optFields');
	function checkField(fieldName, expectedType, isOpt) {
		const label = title === 'object' ? `param "${String(fieldName)}"` : `"${title}.${String(fieldName)}"`;
		// Config fields must be explicit own properties: callers keep reading the same options object
		// after validation (via `_getOwnOption`). Keys inherited from `Object.prototype` are treated as
		// absent; keys inherited from other prototypes are rejected.
		// Runtime objects such as Field instances intentionally satisfy required method slots
		// via their shared prototype.
		let val;
		if (!isOpt && expectedType === 'function') {
			val = object[fieldName];
		}
		else {
			try {
				val = curves_utils_getOwnOption(object, fieldName);
			}
			catch {
				throw new TypeError(`${label} is invalid: expected own property`);
			}
		}
		if (isOpt && val === undefined)
			return;
		const current = typeof val;
		if (current !== expectedType || val === null)
			throw new TypeError(`${label} is invalid: expected ${expectedType}, got ${current}`);
	}
	const iter = (f, isOpt) => Object.entries(f).forEach(([k, v]) => checkField(k, v, isOpt));
	iter(fields, false);
	iter(optFields, true);
}
const notImplemented = () => {
	throw new Error('not implemented');
};

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/modular.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */

// Numbers aren't used in x25519 / x448 builds
// prettier-ignore
const modular_0n = /* @__PURE__ */ BigInt(0), modular_1n = /* @__PURE__ */ BigInt(1), _2n = /* @__PURE__ */ BigInt(2);
// prettier-ignore
const _3n = /* @__PURE__ */ BigInt(3), _4n = /* @__PURE__ */ BigInt(4), _5n = /* @__PURE__ */ BigInt(5);
// prettier-ignore
const _7n = /* @__PURE__ */ BigInt(7), _8n = /* @__PURE__ */ BigInt(8), _9n = /* @__PURE__ */ BigInt(9);
const _15n = /* @__PURE__ */ BigInt(15), _16n = /* @__PURE__ */ BigInt(16);
// 2^64: exponents below this use plain square-and-multiply in pow()/FpPow(); the windowed path's
// table build (14 multiplications) only pays off for longer exponents (break-even ~50 bits).
const POW_WINDOWED_MIN = /* @__PURE__ */ BigInt('0x10000000000000000');
function modular_mod(a, b) {
	if (b <= modular_0n)
		throw new Error('mod: expected positive modulus, got ' + b);
	const result = a % b;
	return result >= modular_0n ? result : b + result;
}
function pow(num, power, modulo) {
	if (modulo <= modular_1n)
		throw new Error('pow: expected modulus > 1, got ' + modulo);
	// Non-bigint exponents coerce every comparison below to false and would silently return 1.
	if (typeof power !== 'bigint')
		throw new TypeError('invalid exponent: expected bigint, got ' + typeof power);
	if (power < modular_0n)
		throw new Error('invalid exponent, negatives unsupported');
	if (power === modular_0n)
		return modular_1n;
	if (power === modular_1n)
		return num;
	let d = num % modulo;
	if (d < modular_0n)
		d += modulo;
	// Control flow in both branches below depends only on the exponent, never on `num` \u2014 invertCt()
	// relies on that for its (public-exponent) secret-independence guarantee.
	if (power < POW_WINDOWED_MIN) {
		// Square-and-multiply: cheaper than the windowed path for short exponents.
		let p = modular_1n;
		while (power > modular_0n) {
			if (power & modular_1n)
				p = (p * d) % modulo;
			d = (d * d) % modulo;
			power >>= modular_1n;
		}
		return p;
	}
	// Fixed 4-bit windows, MSB-first: a 14-multiplication table drops per-window cost to <1
	// multiplication (vs ~2 per window for square-and-multiply), ~25-30% faster for the dense
	// 256-bit exponents of sqrt / Legendre / invertCt.
	const digits = [];
	while (power > modular_0n) {
		digits.push(Number(power & _15n));
		power >>= _4n;
	}
	const table = new Array(16);
	table[0] = modular_1n;
	table[1] = d;
	for (let i = 2; i < 16; i++)
		table[i] = (table[i - 1] * d) % modulo;
	let p = table[digits[digits.length - 1]]; // top digit is nonzero: the loop above stops on 0
	for (let w = digits.length - 2; w >= 0; w--) {
		p = (p * p) % modulo;
		p = (p * p) % modulo;
		p = (p * p) % modulo;
		p = (p * p) % modulo;
		const digit = digits[w];
		if (digit !== 0)
			p = (p * table[digit]) % modulo;
	}
	return p;
}
function pow2(x, power, modulo) {
	if (modulo <= modular_1n)
		throw new Error('pow2: expected modulus > 1, got ' + modulo);
	if (power < modular_0n)
		throw new Error('pow2: expected non-negative exponent, got ' + power);
	let res = x;
	while (power-- > modular_0n) {
		res *= res;
		res %= modulo;
	}
	return res;
}
function invert(number, modulo) {
	if (number === modular_0n)
		throw new Error('invert: expected non-zero number');
	// modulo = 1 is the zero ring: gcd(x, 1) = 1 makes the loop below "succeed" and return the
	// useless inverse 0. Reject it like pow() and invertCt() do.
	if (modulo <= modular_1n)
		throw new Error('invert: expected modulus > 1, got ' + modulo);
	// This is variable-time: the loop count depends on `number`. For a secret-independent
	// (Fermat) alternative over a prime modulus, see {@link invertCt} (~4x slower).
	let a = modular_mod(number, modulo);
	let b = modulo;
	// Only the B\u00e9zout coefficient of `number` (x/u chain) is tracked; the coefficient of `modulo`
	// never affects the output, so it is not computed.
	// prettier-ignore
	let x = modular_0n, u = modular_1n;
	while (a !== modular_0n) {
		const q = b / a;
		const r = b - a * q;
		const m = x - u * q;
		// prettier-ignore
		b = a, a = r, x = u, u = m;
	}
	const gcd = b;
	if (gcd !== modular_1n)
		throw new Error('invert: does not exist');
	return modular_mod(x, modulo);
}
function invertCt(a, prime) {
	if (prime <= modular_1n)
		throw new Error('invertCt: expected prime modulus > 1, got ' + prime);
	const an = modular_mod(a, prime);
	if (an === modular_0n)
		throw new Error('invertCt: expected non-zero number');
	// Exponent (prime - 2) is public, so FpPow's square-and-multiply is secret-independent.
	const inverse = pow(an, prime - _2n, prime);
	// O(1) safety net: verifies the inverse and rejects composite moduli where a^(p-2) is not one.
	if (modular_mod(an * inverse, prime) !== modular_1n)
		throw new Error('invertCt: does not exist');
	return inverse;
}
function assertIsSquare(Fp, root, n) {
	const F = Fp;
	if (!F.eql(F.sqr(root), n))
		throw new Error('Cannot find square root');
}
// The Legendre symbol and every sqrt variant here are only defined over an odd (prime) modulus.
// An even ORDER makes their integer divisions \u2014 (p-1)/2, (p+1)/4, (p-5)/8, (p+7)/16 \u2014 truncate and
// silently return a wrong result, so reject it explicitly at the entry points instead. This is a
// cheap necessary-condition check, not a primality test (composite odd moduli are caught later by
// the Legendre-result / assertIsSquare checks).
function aoddModulus(order, fnName) {
	if ((order & modular_1n) === modular_0n)
		throw new Error(fnName + ': expected odd modulus, got ' + order);
}
// Not all roots are possible! Example which will throw:
// const NUM =
// n = 72057594037927816n;
// Fp = Field(BigInt('0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab'));
function sqrt3mod4(Fp, n) {
	const F = Fp;
	const p1div4 = (F.ORDER + modular_1n) / _4n;
	const root = F.pow(n, p1div4);
	assertIsSquare(F, root, n);
	return root;
}
// Equivalent `q = 5 (mod 8)` square-root formula (Atkin-style), not the RFC Appendix I.2 CMOV
// pseudocode verbatim.
function sqrt5mod8(Fp, n) {
	const F = Fp;
	const p5div8 = (F.ORDER - _5n) / _8n;
	const n2 = F.mul(n, _2n);
	const v = F.pow(n2, p5div8);
	const nv = F.mul(n, v);
	const i = F.mul(F.mul(nv, _2n), v);
	const root = F.mul(nv, F.sub(i, F.ONE));
	assertIsSquare(F, root, n);
	return root;
}
// Based on RFC9380, Kong algorithm
// prettier-ignore
function sqrt9mod16(P) {
	const Fp_ = Field(P);
	const tn = tonelliShanks(P);
	const c1 = tn(Fp_, Fp_.neg(Fp_.ONE)); //  1. c1 = sqrt(-1) in F, i.e., (c1^2) == -1 in F
	const c2 = tn(Fp_, c1); //  2. c2 = sqrt(c1) in F, i.e., (c2^2) == c1 in F
	const c3 = tn(Fp_, Fp_.neg(c1)); //  3. c3 = sqrt(-c1) in F, i.e., (c3^2) == -c1 in F
	const c4 = (P + _7n) / _16n; //  4. c4 = (q + 7) / 16        # Integer arithmetic
	return ((Fp, n) => {
		const F = Fp;
		let tv1 = F.pow(n, c4); //  1. tv1 = x^c4
		let tv2 = F.mul(tv1, c1); //  2. tv2 = c1 * tv1
		const tv3 = F.mul(tv1, c2); //  3. tv3 = c2 * tv1
		const tv4 = F.mul(tv1, c3); //  4. tv4 = c3 * tv1
		const e1 = F.eql(F.sqr(tv2), n); //  5.  e1 = (tv2^2) == x
		const e2 = F.eql(F.sqr(tv3), n); //  6.  e2 = (tv3^2) == x
		tv1 = F.cmov(tv1, tv2, e1); //  7. tv1 = CMOV(tv1, tv2, e1)  # Select tv2 if (tv2^2) == x
		tv2 = F.cmov(tv4, tv3, e2); //  8. tv2 = CMOV(tv4, tv3, e2)  # Select tv3 if (tv3^2) == x
		const e3 = F.eql(F.sqr(tv2), n); //  9.  e3 = (tv2^2) == x
		const root = F.cmov(tv1, tv2, e3); // 10.  z = CMOV(tv1, tv2, e3)   # Select sqrt from tv1 & tv2
		assertIsSquare(F, root, n);
		return root;
	});
}
function tonelliShanks(P) {
	// Initialization (precomputation).
	// Caching initialization could boost perf by 7%.
	if (P < _3n)
		throw new Error('sqrt is not defined for small field');
	aoddModulus(P, 'tonelliShanks');
	// Factor P - 1 = Q * 2^S, where Q is odd
	let Q = P - modular_1n;
	let S = 0;
	while (Q % _2n === modular_0n) {
		Q /= _2n;
		S++;
	}
	// Find the first quadratic non-residue Z >= 2
	let Z = _2n;
	const _Fp = Field(P);
	while (FpLegendre(_Fp, Z) === 1) {
		// Basic primality test for P. After x iterations, chance of
		// not finding quadratic non-residue is 2^x, so 2^1000.
		if (Z++ > 1000)
			throw new Error('Cannot find square root: probably non-prime P');
	}
	// Fast-path; usually done before Z, but we do "primality test".
	if (S === 1)
		return sqrt3mod4;
	// Slow-path
	// TODO: test on Fp2 and others
	let cc = _Fp.pow(Z, Q); // c = z^Q
	const Q1div2 = (Q + modular_1n) / _2n;
	return function tonelliSlow(Fp, n) {
		const F = Fp;
		if (F.is0(n))
			return n;
		// Check if n is a quadratic residue using Legendre symbol
		if (FpLegendre(F, n) !== 1)
			throw new Error('Cannot find square root');
		// Initialize variables for the main loop
		let M = S;
		let c = F.mul(F.ONE, cc); // c = z^Q, move cc from field _Fp into field Fp
		let t = F.pow(n, Q); // t = n^Q, first guess at the fudge factor
		let R = F.pow(n, Q1div2); // R = n^((Q+1)/2), first guess at the square root
		// Main loop
		// while t != 1
		while (!F.eql(t, F.ONE)) {
			// Unreachable over a genuine field (no zero divisors; n=0 already returned above). A zero t
			// means composite ORDER, where a fabricated root would be wrong: fail closed instead.
			if (F.is0(t))
				throw new Error('Cannot find square root: probably non-prime P');
			let i = 1;
			// Find the smallest i >= 1 such that t^(2^i) \u2261 1 (mod P)
			let t_tmp = F.sqr(t); // t^(2^1)
			while (!F.eql(t_tmp, F.ONE)) {
				i++;
				t_tmp = F.sqr(t_tmp); // t^(2^2)...
				if (i === M)
					throw new Error('Cannot find square root');
			}
			// Calculate the exponent for b: 2^(M - i - 1)
			const exponent = modular_1n << BigInt(M - i - 1); // bigint is important
			const b = F.pow(c, exponent); // b = 2^(M - i - 1)
			// Update variables
			M = i;
			c = F.sqr(b); // c = b^2
			t = F.mul(t, c); // t = (t * b^2)
			R = F.mul(R, b); // R = R*b
		}
		return R;
	};
}
function FpSqrt(P) {
	aoddModulus(P, 'Fp.sqrt');
	// P \u2261 3 (mod 4) => \u221an = n^((P+1)/4)
	if (P % _4n === _3n)
		return sqrt3mod4;
	// P \u2261 5 (mod 8) => Atkin algorithm, page 10 of https://eprint.iacr.org/2012/685.pdf
	if (P % _8n === _5n)
		return sqrt5mod8;
	// P \u2261 9 (mod 16) => Kong algorithm, page 11 of https://eprint.iacr.org/2012/685.pdf (algorithm 4)
	if (P % _16n === _9n)
		return sqrt9mod16(P);
	// Tonelli-Shanks algorithm
	return tonelliShanks(P);
}
const isNegativeLE = (num, modulo) => (modular_mod(num, modulo) & modular_1n) === modular_1n;
// prettier-ignore
// Arithmetic-only subset checked by validateField(). This is intentionally not the full runtime
// IField contract: helpers like `isValidNot0`, `invertBatch`, `toBytes`, `fromBytes`, `cmov`, and
// field-specific extras like `isOdd` are left to the callers that actually need them.
const FIELD_FIELDS = [
	'create', 'isValid', 'is0', 'neg', 'inv', 'sqrt', 'sqr',
	'eql', 'add', 'sub', 'mul', 'pow', 'div',
	'addN', 'subN', 'mulN', 'sqrN'
];
function modular_validateField(field) {
	curves_utils_aobject(field, 'field');
	if (typeof field.ORDER !== 'bigint')
		throw new TypeError('param "ORDER" is invalid: expected bigint, got ' + typeof field.ORDER);
	// Runtime field implementations must expose real integer byte/bit sizes; fractional / NaN /
	// infinite metadata breaks encoders and caches.
	utils_asafenumber(field.BYTES, 'BYTES');
	utils_asafenumber(field.BITS, 'BITS');
	for (const name of FIELD_FIELDS)
		utils_afunction(field[name], 'field.' + name);
	// Runtime field implementations must expose positive byte/bit sizes; zero leaks through the
	// numeric shape checks above but still breaks encoding helpers and cached-length assumptions.
	if (field.BYTES < 1 || field.BITS < 1)
		throw new Error('invalid field: expected BYTES/BITS > 0');
	if (field.ORDER <= modular_1n)
		throw new Error('invalid field: expected ORDER > 1, got ' + field.ORDER);
	return field;
}
// Generic field functions
function FpPow(Fp, num, power) {
	modular_validateField(Fp);
	const F = Fp;
	// Non-bigint exponents (e.g. an accidental field element) coerce every comparison below to
	// false and would silently return ONE.
	if (typeof power !== 'bigint')
		throw new TypeError('invalid exponent: expected bigint, got ' + typeof power);
	if (power < modular_0n)
		throw new Error('invalid exponent, negatives unsupported');
	if (power === modular_0n)
		return F.ONE;
	if (power === modular_1n)
		return num;
	if (power < POW_WINDOWED_MIN) {
		// Square-and-multiply: cheaper than the windowed path for short exponents (e.g. poseidon
		// sbox x^5), which would waste the 14-multiplication table build.
		let p = F.ONE;
		let d = num;
		while (power > modular_0n) {
			if (power & modular_1n)
				p = F.mul(p, d);
			d = F.sqr(d);
			power >>= modular_1n;
		}
		return p;
	}
	// Fixed 4-bit windows, MSB-first \u2014 same shape as pow() above, over generic field ops.
	// Speeds up dense long exponents (extension-field sqrt / Legendre, e.g. Fp2 decompression).
	const digits = [];
	while (power > modular_0n) {
		digits.push(Number(power & _15n));
		power >>= _4n;
	}
	const table = new Array(16);
	table[0] = F.ONE;
	table[1] = num;
	for (let i = 2; i < 16; i++)
		table[i] = F.mul(table[i - 1], num);
	let p = table[digits[digits.length - 1]]; // top digit is nonzero: the loop above stops on 0
	for (let w = digits.length - 2; w >= 0; w--) {
		p = F.sqr(F.sqr(F.sqr(F.sqr(p))));
		const digit = digits[w];
		if (digit !== 0)
			p = F.mul(p, table[digit]);
	}
	return p;
}
function modular_FpInvertBatch(Fp, nums, passZero = false) {
	modular_validateField(Fp);
	curves_utils_aarray(nums, 'nums');
	curves_utils_abool(passZero, 'passZero');
	const F = Fp;
	const inverted = new Array(nums.length).fill(passZero ? F.ZERO : undefined);
	// Walk from first to last, multiply them by each other MOD p
	const multipliedAcc = nums.reduce((acc, num, i) => {
		if (F.is0(num))
			return acc;
		inverted[i] = acc;
		return F.mul(acc, num);
	}, F.ONE);
	// Invert last element
	const invertedAcc = F.inv(multipliedAcc);
	// Walk from last to first, multiply them by inverted each other MOD p
	nums.reduceRight((acc, num, i) => {
		if (F.is0(num))
			return acc;
		// Non-zero `num` means the forward pass already stored a defined prefix product at index i.
		inverted[i] = F.mul(acc, inverted[i]);
		return F.mul(acc, num);
	}, invertedAcc);
	return inverted;
}
function FpDiv(Fp, lhs, rhs) {
	modular_validateField(Fp);
	const F = Fp;
	return F.mul(lhs, typeof rhs === 'bigint' ? invert(rhs, F.ORDER) : F.inv(rhs));
}
function FpLegendre(Fp, n) {
	modular_validateField(Fp);
	const F = Fp;
	aoddModulus(F.ORDER, 'FpLegendre');
	// We can use 3rd argument as optional cache of this value
	// but seems unneeded for now. The operation is very fast.
	const p1mod2 = (F.ORDER - modular_1n) / _2n;
	const powered = F.pow(n, p1mod2);
	const yes = F.eql(powered, F.ONE);
	const zero = F.eql(powered, F.ZERO);
	const no = F.eql(powered, F.neg(F.ONE));
	if (!yes && !zero && !no)
		throw new Error('invalid Legendre symbol result');
	return yes ? 1 : zero ? 0 : -1;
}
function modular_FpIsSquare(Fp, n) {
	const l = FpLegendre(Fp, n);
	// Zero is a square too: 0 = 0^2, and Fp.sqrt(0) already returns 0.
	return l !== -1;
}
function nLength(n, nBitLength) {
	// Bit size, byte size of CURVE.n
	if (nBitLength !== undefined)
		curves_utils_anumber(nBitLength);
	if (n <= modular_0n)
		throw new Error('invalid n length: expected positive n, got ' + n);
	if (nBitLength !== undefined && nBitLength < 1)
		throw new Error('invalid n length: expected positive bit length, got ' + nBitLength);
	const bits = utils_bitLen(n);
	// Cached bit lengths smaller than ORDER would truncate serialized scalars/elements and poison
	// any math that relies on the derived field metadata.
	if (nBitLength !== undefined && nBitLength < bits)
		throw new Error(`invalid n length: expected nBitLength (${nBitLength}) >= bitLen(n) (${bits})`);
	const _nBitLength = nBitLength !== undefined ? nBitLength : bits;
	const nByteLength = Math.ceil(_nBitLength / 8);
	return { nBitLength: _nBitLength, nByteLength };
}
// Keep the lazy sqrt cache off-instance so Field(...) can return a frozen object. Otherwise the
// cached helper write would keep the field surface externally mutable.
const FIELD_SQRT = new WeakMap();
class _Field {
	ORDER;
	BITS;
	BYTES;
	isLE;
	ZERO = modular_0n;
	ONE = modular_1n;
	_lengths;
	_mod;
	constructor(ORDER, opts = {}) {
		// ORDER <= 1 is degenerate: ONE would not be a valid field element and helpers like pow/inv
		// would stop modeling field arithmetic.
		if (ORDER <= modular_1n)
			throw new Error('invalid field: expected ORDER > 1, got ' + ORDER);
		let _nbitLength = undefined;
		this.isLE = false;
		// `null` and other non-objects are rejected; only an omitted argument means defaults.
		curves_utils_validateObject(opts, {}, {
			BITS: 'number',
			sqrt: 'function',
			isLE: 'boolean',
			allowedLengths: 'object',
			modFromBytes: 'boolean',
		});
		// Cached bit lengths are trusted here and should already be positive / consistent with ORDER.
		// Read each option once as an own property: Object.prototype pollution is ignored.
		const BITS = curves_utils_getOwnOption(opts, 'BITS');
		const sqrt = curves_utils_getOwnOption(opts, 'sqrt');
		const isLE = curves_utils_getOwnOption(opts, 'isLE');
		const allowedLengths = curves_utils_getOwnOption(opts, 'allowedLengths');
		const modFromBytes = curves_utils_getOwnOption(opts, 'modFromBytes');
		if (typeof BITS === 'number')
			_nbitLength = BITS;
		if (typeof sqrt === 'function')
			// `_Field.prototype` is frozen below, so custom sqrt hooks must become own properties
			// explicitly instead of relying on writable prototype shadowing via assignment.
			Object.defineProperty(this, 'sqrt', { value: sqrt, enumerable: true });
		if (typeof isLE === 'boolean')
			this.isLE = isLE;
		if (allowedLengths)
			this._lengths = Object.freeze(allowedLengths.slice());
		if (typeof modFromBytes === 'boolean')
			this._mod = modFromBytes;
		const { nBitLength, nByteLength } = nLength(ORDER, _nbitLength);
		if (nByteLength > 2048)
			throw new Error('invalid field: expected ORDER of <= 2048 bytes');
		this.ORDER = ORDER;
		this.BITS = nBitLength;
		this.BYTES = nByteLength;
		Object.freeze(this);
	}
	create(num) {
		return modular_mod(num, this.ORDER);
	}
	isValid(num) {
		if (typeof num !== 'bigint')
			throw new TypeError('invalid field element: expected bigint, got ' + typeof num);
		return modular_0n <= num && num < this.ORDER; // 0 is valid element, but it's not invertible
	}
	is0(num) {
		return num === modular_0n;
	}
	// is valid and invertible
	isValidNot0(num) {
		return !this.is0(num) && this.isValid(num);
	}
	isOdd(num) {
		return (num & modular_1n) === modular_1n;
	}
	neg(num) {
		return modular_mod(-num, this.ORDER);
	}
	eql(lhs, rhs) {
		return lhs === rhs;
	}
	sqr(num) {
		return modular_mod(num * num, this.ORDER);
	}
	add(lhs, rhs) {
		return modular_mod(lhs + rhs, this.ORDER);
	}
	sub(lhs, rhs) {
		return modular_mod(lhs - rhs, this.ORDER);
	}
	mul(lhs, rhs) {
		return modular_mod(lhs * rhs, this.ORDER);
	}
	pow(num, power) {
		return pow(num, power, this.ORDER);
	}
	div(lhs, rhs) {
		return modular_mod(lhs * invert(rhs, this.ORDER), this.ORDER);
	}
	// Same as above, but doesn't normalize
	sqrN(num) {
		return num * num;
	}
	addN(lhs, rhs) {
		return lhs + rhs;
	}
	subN(lhs, rhs) {
		return lhs - rhs;
	}
	mulN(lhs, rhs) {
		return lhs * rhs;
	}
	inv(num) {
		return invert(num, this.ORDER);
	}
	sqrt(num) {
		// Caching sqrt helpers speeds up sqrt9mod16 by 5x and Tonelli-Shanks by about 10% without keeping
		// the field instance itself mutable.
		let sqrt = FIELD_SQRT.get(this);
		if (!sqrt)
			FIELD_SQRT.set(this, (sqrt = FpSqrt(this.ORDER)));
		return sqrt(this, num);
	}
	toBytes(num) {
		// Serialize fixed-width limbs without re-validating the field range. Callers that need a
		// canonical encoding must pass a valid element; some protocols intentionally serialize raw
		// residues here and reduce or validate them elsewhere.
		return this.isLE ? numberToBytesLE(num, this.BYTES) : curves_utils_numberToBytesBE(num, this.BYTES);
	}
	fromBytes(bytes, skipValidation = false) {
		curves_utils_abytes(bytes);
		curves_utils_abool(skipValidation, 'skipValidation');
		const { _lengths: allowedLengths, BYTES, isLE, ORDER, _mod: modFromBytes } = this;
		if (allowedLengths) {
			// `allowedLengths` must list real positive byte lengths; otherwise empty input would get
			// padded into zero and silently decode as a field element.
			if (bytes.length < 1 || !allowedLengths.includes(bytes.length) || bytes.length > BYTES) {
				throw new Error('Field.fromBytes: expected ' + allowedLengths + ' bytes, got ' + bytes.length);
			}
			const padded = new Uint8Array(BYTES);
			// isLE add 0 to right, !isLE to the left.
			padded.set(bytes, isLE ? 0 : padded.length - bytes.length);
			bytes = padded;
		}
		if (bytes.length !== BYTES)
			throw new Error('Field.fromBytes: expected ' + BYTES + ' bytes, got ' + bytes.length);
		let scalar = isLE ? bytesToNumberLE(bytes) : curves_utils_bytesToNumberBE(bytes);
		if (modFromBytes)
			scalar = modular_mod(scalar, ORDER);
		if (!skipValidation)
			if (!this.isValid(scalar))
				throw new Error('invalid field element: outside of range 0..ORDER');
		// Range validation is optional here because some protocols intentionally decode raw residues
		// and reduce or validate them elsewhere.
		return scalar;
	}
	// TODO: we don't need it here, move out to separate fn
	invertBatch(lst) {
		// `passZero` keeps the `bigint[]` contract honest: zero inputs map to `0` instead of leaking
		// `undefined` into a `bigint[]`. Callers that must distinguish non-invertible inputs should use
		// `FpInvertBatch` directly, whose default omits `passZero` and returns `(bigint | undefined)[]`.
		return modular_FpInvertBatch(this, lst, true);
	}
	// We can't move this out because Fp6, Fp12 implement it
	// and it's unclear what to return in there.
	cmov(a, b, condition) {
		// Field elements have `isValid(...)`; the CMOV branch bit is a direct runtime input, so reject
		// non-boolean selectors here instead of letting JS truthiness silently change arithmetic.
		curves_utils_abool(condition, 'condition');
		return condition ? b : a;
	}
}
function Field(ORDER, opts = {}) {
	// Freeze the shared method surface before any instance is reachable; otherwise callers can
	// poison every Field instance by monkey-patching `_Field.prototype` even if each instance is
	// frozen. Freezing here instead of module scope keeps `_Field` tree-shakeable for importers
	// that never construct a field; the call is idempotent and cheap.
	Object.freeze(_Field.prototype);
	return new _Field(ORDER, opts);
}
function FpSqrtOdd(Fp, elm) {
	modular_validateField(Fp);
	const F = Fp;
	if (!F.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = F.sqrt(elm);
	return F.isOdd(root) ? root : F.neg(root);
}
function modular_FpSqrtEven(Fp, elm) {
	modular_validateField(Fp);
	const F = Fp;
	if (!F.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = F.sqrt(elm);
	return F.isOdd(root) ? F.neg(root) : root;
}
function getFieldBytesLength(fieldOrder) {
	if (typeof fieldOrder !== 'bigint')
		throw new Error('field order must be bigint');
	// Valid field elements are in 0..ORDER-1, so ORDER <= 1 would make the encoded range degenerate.
	if (fieldOrder <= modular_1n)
		throw new Error('field order must be greater than 1');
	// Valid field elements are < ORDER, so the maximal encoded element is ORDER - 1.
	const bitLength = utils_bitLen(fieldOrder - modular_1n);
	return Math.ceil(bitLength / 8);
}
function getMinHashLength(fieldOrder) {
	const length = getFieldBytesLength(fieldOrder);
	return length + Math.ceil(length / 2);
}
function mapHashToField(key, fieldOrder, isLE = false) {
	curves_utils_abytes(key);
	curves_utils_abool(isLE, 'isLE');
	const len = key.length;
	const fieldLen = getFieldBytesLength(fieldOrder);
	const minLen = Math.max(getMinHashLength(fieldOrder), 16);
	// No toy-small inputs: the helper is for real scalar derivation, not tiny test curves. No huge
	// inputs: easier to reason about JS timing / allocation behavior.
	if (len < minLen || len > 1024)
		throw new Error('expected ' + minLen + '-1024 bytes of input, got ' + len);
	const num = isLE ? bytesToNumberLE(key) : curves_utils_bytesToNumberBE(key);
	// Map into the non-zero scalar range [1, fieldOrder-1]: reduce mod (fieldOrder-1) to land in
	// [0, fieldOrder-2], then add 1. This shifts the range off zero; it is NOT equal to
	// `mod(num, fieldOrder)` (which spans [0, fieldOrder-1] and can be 0). A residual modulo bias
	// remains but is negligible (~2^-(nBits/2), e.g. ~2^-128 for a 256-bit order) because `key` is
	// required to be at least `getMinHashLength(fieldOrder)` (~1.5x field size) bytes of input.
	const reduced = modular_mod(num, fieldOrder - modular_1n) + modular_1n;
	return isLE ? numberToBytesLE(reduced, fieldLen) : curves_utils_numberToBytesBE(reduced, fieldLen);
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/curve.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */


const curve_0n = /* @__PURE__ */ BigInt(0);
const curve_1n = /* @__PURE__ */ BigInt(1);
const curve_4n = /* @__PURE__ */ BigInt(4);
const BLIND_BYTES = 16;
const BLIND_BITS = 128;
// Fixed-window width for the constant-time multiply of un-precomputed points (W===1).
// A flat 2^FW_WINDOW table has a small, scalar-independent build cost that amortizes over a single
// multiply, unlike the larger per-point wNAF tables that only pay off when cached.
const FW_WINDOW = 5;
// Precompute tables are capped at ~2 GiB of estimated heap. Rejecting larger windows up front
// turns a typo'd window size into an immediate error instead of a multi-GB allocation (or an
// effective hang) when the lazy table is built on first multiply.
const TABLE_BYTES_MAX = /* @__PURE__ */ (() => 2 ** 31)();
function validatePointCons(Point) {
	const pc = Point;
	if (typeof pc !== 'function')
		throw new TypeError('"Point" expected constructor, got type=' + typeof Point);
	utils_afunction(pc.fromAffine, 'Point.fromAffine');
	utils_afunction(pc.fromBytes, 'Point.fromBytes');
	utils_afunction(pc.fromHex, 'Point.fromHex');
	// Generic helpers (ScalarMultiplier, normalizeZ, MSM) dereference BASE / ZERO:
	// fail here with a typed error instead of an `undefined` access later.
	curves_utils_aobject(pc.BASE, 'Point.BASE');
	curves_utils_aobject(pc.ZERO, 'Point.ZERO');
	modular_validateField(pc.Fp);
	modular_validateField(pc.Fn);
}
function normalizeZ(c, points) {
	// Match MSM helpers: reject malformed public inputs before reading projective internals.
	validatePointCons(c);
	validateMSMPoints(points, c);
	// Identity points (Z=0) rely on an implicit contract: FpInvertBatch without `passZero`
	// yields `undefined` for zero inputs, and `toAffine(undefined)` falls back to its internal
	// is0 handling instead of using the batch inverse.
	const invertedZs = modular_FpInvertBatch(c.Fp, points.map((p) => p.Z));
	return points.map((p, i) => c.fromAffine(p.toAffine(invertedZs[i])));
}
function validateW(W, bits, min = 1) {
	curves_utils_anumber(W, 'windowSize');
	if (W < min || W > bits)
		throw new RangeError('invalid window size, expected [' + min + '..' + bits + '], got W=' + W);
}
// Rough per-point heap estimate for the {@link TABLE_BYTES_MAX} cap: up to 4 projective/extended
// coordinates of Fp.BYTES each, plus bigint/object overhead. Callers pass the point count of the
// largest table the checked parameters can produce.
function validateTableBytes(numPoints, fpBytes) {
	const bytes = numPoints * (4 * fpBytes + 128);
	if (bytes > TABLE_BYTES_MAX)
		throw new RangeError('invalid window size: table would need ~' +
			Math.ceil(bytes / 2 ** 20) +
			' MiB, max ' +
			TABLE_BYTES_MAX / 2 ** 20 +
			' MiB');
}
function probeRandomBytes(randomBytes, length) {
	if (randomBytes === undefined)
		return undefined;
	utils_afunction(randomBytes, 'randomBytes');
	try {
		const probe = randomBytes(length);
		if (!curves_utils_isBytes(probe) || probe.length !== length)
			return undefined;
	}
	catch {
		return undefined;
	}
	return randomBytes;
}
function validateMSMPoints(points, c) {
	curves_utils_aarray(points, 'points');
	points.forEach((p, i) => {
		if (!(p instanceof c))
			throw new Error('invalid point at index ' + i);
	});
}
// Default bound is field membership (0 <= s < field.ORDER); a `maxScalar` override widens it
// to 0 <= s < maxScalar for callers that accept oversized scalars.
function validateMSMScalars(scalars, field, maxScalar) {
	if (!Array.isArray(scalars))
		throw new Error('array of scalars expected');
	scalars.forEach((s, i) => {
		const ok = maxScalar === undefined ? field.isValid(s) : isPosBig(s) && s < maxScalar;
		if (!ok)
			throw new Error('invalid scalar at index ' + i);
	});
}
const pointWindowSizes = new WeakMap();
function getWindowSize(P) {
	// `1` is the uncached sentinel: use the non-precomputed (wNAF / fixed-window) path.
	return pointWindowSizes.get(P) || 1;
}
function oddMultiples(p, size) {
	const dbl = p.double();
	const t = [p];
	for (let j = 1; j < size; j++)
		t.push(t[j - 1].add(dbl));
	return t;
}
function wnafDigits(n, W) {
	const size = 2 ** W;
	const half = size / 2;
	const mask = BigInt(size - 1);
	const d = [];
	while (n > curve_0n) {
		let w = 0;
		if (n & curve_1n) {
			w = Number(n & mask); // n mod 2^W, odd
			if (w >= half)
				w -= size; // signed residue
			n -= BigInt(w); // n - w \u2261 0 mod 2^W: next W\u22121 digits are zero
		}
		d.push(w);
		n >>= curve_1n;
	}
	return d;
}
function signedWindowDigits(n, W, windows) {
	const size = 2 ** W;
	const half = size / 2;
	const mask = BigInt(size - 1);
	const shiftBy = BigInt(W);
	const d = [];
	for (let w = 0; w < windows; w++) {
		let v = Number(n & mask);
		n >>= shiftBy;
		if (v > half) {
			v -= size; // negative digit, carry into the next window
			n += curve_1n;
		}
		d.push(v);
	}
	// Internal invariant: leftover bits mean the window count did not cover the scalar.
	if (n !== curve_0n)
		throw new Error('invalid wnaf');
	return d;
}
function wnafWalk(zero, tables, digits) {
	let max = 0;
	for (const d of digits)
		max = Math.max(max, d.length);
	let acc = zero;
	for (let bit = max - 1; bit >= 0; bit--) {
		if (bit !== max - 1)
			acc = acc.double();
		for (let i = 0; i < digits.length; i++) {
			const w = digits[i][bit]; // reads past shorter recodings yield undefined, skipped below
			if (w) {
				const item = tables[i][(Math.abs(w) - 1) >> 1];
				acc = acc.add(w < 0 ? item.negate() : item);
			}
		}
	}
	return acc;
}
class ScalarMultiplier {
	Point;
	BASE;
	ZERO;
	randomBytes;
	wnafPrecomputes = new WeakMap();
	baseCanBeBlinded;
	bits;
	// Parametrized with a given Point class (not individual point)
	constructor(Point, randomBytes) {
		validatePointCons(Point);
		// Probe the RNG once (see {@link probeRandomBytes}): in environments without working
		// randomness (e.g. no WebCrypto), shouldBlind() then routes secret multiplication to the
		// unblinded constant-time path instead of throwing on every multiply(). The shape of
		// returned bytes is still validated on every blinded call, where breakage fails closed.
		this.randomBytes = probeRandomBytes(randomBytes, BLIND_BYTES);
		this.Point = Point;
		this.BASE = Point.BASE;
		this.ZERO = Point.ZERO;
		this.bits = Point.Fn.BITS;
	}
	buildWnafTable(point, W, bits) {
		// W needs no re-validation: its only source is setWindowSize(), which enforces
		// 1 <= W <= Fn.BITS <= bits (the blinded path only ever widens bits) and caps the
		// resulting table at ~2 GiB (sized against the wider blinded layout).
		const windows = Math.ceil(bits / W) + 1;
		const half = 2 ** (W - 1);
		const comp = [];
		let base = point;
		for (let w = 0; w < windows; w++) {
			let acc = base;
			for (let i = 0; i < half; i++) {
				comp.push(acc);
				acc = acc.add(base);
			}
			base = comp[comp.length - 1].double(); // 2\u22c5(2^(W\u22121)\u22c5base) = next window's base
		}
		return { W, bits, windows, comp };
	}
	wnafCachedCT(precomputes, n) {
		const { W, windows, comp } = precomputes;
		const half = 2 ** (W - 1);
		const digits = signedWindowDigits(n, W, windows);
		let p = this.ZERO;
		let f = this.BASE;
		for (let w = 0; w < windows; w++) {
			const digit = digits[w];
			const start = w * half;
			// Data-oblivious select: touch every entry of the window before the digit branch.
			const idx = Math.abs(digit) - 1; // -1 for zero digits: matches nothing, `sel` unused
			let sel = comp[start];
			for (let i = 1; i < half; i++)
				sel = i === idx ? comp[start + i] : sel;
			const neg = sel.negate(); // compute both signs; the digit only picks one
			if (digit === 0)
				f = f.add(comp[start]);
			else
				p = p.add(digit < 0 ? neg : sel);
		}
		return { p, f };
	}
	// Cache key is point identity plus (W, bits); at most two entries exist per point (public-width
	// `Fn.BITS` and blinded `Fn.BITS + BLIND_BITS`). Callers must not reuse the same point with
	// incompatible `transform(...)` layouts and expect a separate cache entry.
	getWnafPrecomputes(W, point, bits, transform) {
		let entries = this.wnafPrecomputes.get(point);
		let comp = entries?.find((entry) => entry.W === W && entry.bits === bits);
		if (!comp) {
			comp = this.buildWnafTable(point, W, bits);
			if (typeof transform === 'function')
				comp = { ...comp, comp: transform(comp.comp) };
			if (!entries) {
				entries = [];
				this.wnafPrecomputes.set(point, entries);
			}
			entries.push(comp);
		}
		return comp;
	}
	assertPoint(point) {
		if (!(point instanceof this.Point))
			throw new TypeError('"point" expected Point instance, got type=' + typeof point);
	}
	// Shared prologue of the constant-time entry points. Rejects scalar 0: in key/signature-style
	// callers a zero scalar means broken upstream plumbing, and concrete Points already reject it.
	// Uses inRange instead of Fn.isValidNot0: validateField() only certifies the arithmetic subset.
	validateMulInput(point, scalar) {
		this.assertPoint(point);
		if (!inRange(scalar, curve_1n, this.Point.Fn.ORDER))
			throw new Error('invalid scalar');
	}
	// Constant-time dispatch shared by mulCT / mulCTBlinded. Un-precomputed points (W===1, e.g.
	// ECDH peer keys) skip building a throwaway cached table in favor of a small fixed-window
	// multiply. `n` must be < 2^bits.
	runCT(point, n, bits, transform) {
		const W = getWindowSize(point);
		if (W === 1)
			return this.fixedWindowCT(point, n, bits);
		return this.wnafCachedCT(this.getWnafPrecomputes(W, point, bits, transform), n);
	}
	mulCT(point, scalar, transform) {
		this.validateMulInput(point, scalar);
		return this.runCT(point, scalar, this.bits, transform);
	}
	mulCTBlinded(point, scalar, transform) {
		this.validateMulInput(point, scalar);
		// Blinding computes n = scalar + blind*Fn.ORDER, then n*P via a constant-time multiply. This
		// equals scalar*P only when Fn.ORDER*P == O; callers guarantee that via shouldBlind() (always
		// for cofactor-1 curves; for cofactored curves only BASE, and only after checking BASE*n == O).
		// Fail before building the (large) precompute table if randomness is unavailable.
		if (this.randomBytes === undefined)
			throw new Error('randomBytes is required for scalar blinding');
		const bits = this.Point.Fn.BITS + BLIND_BITS;
		const blind = this.randomBytes(BLIND_BYTES);
		if (!curves_utils_isBytes(blind) || blind.length !== BLIND_BYTES)
			throw new Error('randomBytes returned invalid byte array');
		// Force the top two bits of the 128-bit blind to 10xxxxxx, so blind is in [2^127, 1.5*2^127):
		// * `| 0x80` (bit 127 = 1) is the load-bearing part: it guarantees blind >= 2^127, so the blind
		//   is always a full-width, nonzero factor and the scalar is masked even with a degenerate RNG.
		// * `& 0x3f` (bit 126 = 0) is a safety margin: it caps blind < 1.5*2^127, keeping
		//   blind*Fn.ORDER + scalar < 0.75*2^(nBits+128), i.e. ~half a window below the 2^(nBits+128)
		//   ceiling. Not strictly required for the bound (see below), but it reserves headroom so the
		//   guarantee does not rest on the tight `Fn.ORDER < 2^Fn.BITS` fact and the final carry window
		//   only ever holds a small carry, never a full digit.
		blind[0] = (blind[0] & 0x3f) | 0x80;
		// Even at the extreme (blind < 2^128, scalar < Fn.ORDER < 2^nBits): n <= 2^128*Fn.ORDER - 1 <
		// 2^(nBits+128), so n stays below 2^bits and within the blinded table's
		// window count. Both cached CT kernels run a fixed number of windows/rows with one point-add
		// each, so the add count is independent of scalar (constant-time).
		const n = scalar + curves_utils_bytesToNumberBE(blind) * this.Point.Fn.ORDER;
		return this.runCT(point, n, bits, transform);
	}
	fixedWindowCT(point, n, bits) {
		const W = FW_WINDOW;
		const size = 1 << W;
		const mask = utils_bitMask(W);
		// Flat table [O, point, 2*point, ..., (size-1)*point].
		const table = new Array(size);
		table[0] = this.ZERO;
		for (let i = 1; i < size; i++)
			table[i] = table[i - 1].add(point);
		// Horner MSB->LSB. windows*W >= bits and n < 2^bits, so every bit of n is consumed.
		const windows = Math.ceil(bits / W);
		let acc = this.ZERO;
		for (let window = windows - 1; window >= 0; window--) {
			// W doublings per window; skipped for the first (topmost) window, where acc is still the
			// identity. The skip is scalar-independent: it depends only on the loop index.
			if (window !== windows - 1)
				for (let d = 0; d < W; d++)
					acc = acc.double();
			const digit = Number((n >> BigInt(window * W)) & mask);
			// Data-oblivious select: touch every entry, same as wnafCachedCT.
			let sel = table[0];
			for (let i = 1; i < size; i++)
				sel = i === digit ? table[i] : sel;
			acc = acc.add(sel); // one add per window, even for digit 0
		}
		return { p: acc, f: acc };
	}
	shouldBlind(point, cofactor) {
		// No usable RNG (probed in the constructor): blinding is impossible, use the plain CT path.
		if (this.randomBytes === undefined)
			return false;
		if (cofactor === curve_1n)
			return true;
		if (point !== this.BASE)
			return false;
		if (this.baseCanBeBlinded === undefined)
			this.baseCanBeBlinded = this.mulUnsafe(this.BASE, this.Point.Fn.ORDER).is0();
		return this.baseCanBeBlinded;
	}
	mulSecret(point, scalar, cofactor, transform) {
		return this.shouldBlind(point, cofactor)
			? this.mulCTBlinded(point, scalar, transform)
			: this.mulCT(point, scalar, transform);
	}
	mulUnsafe(point, scalar, transform) {
		this.assertPoint(point);
		if (!isPosBig(scalar))
			throw new Error('invalid scalar');
		const W = getWindowSize(point);
		// W === 1 (un-precomputed): one-shot width-4 wNAF via {@link mulAddUnsafe} with L=1 \u2014
		// a cached table would be thrown away after one use. `allowOversized` swaps the
		// `s < Fn.ORDER` check for mulAddUnsafe's `Fn.ORDER^4` DoS cap.
		//
		// Oversized scalar could happen when:
		// a) user passes large scalar on their own (rare)
		// b) `assertValidity()` calls `isTorsionFree()`, which multiplies point by `Fn.ORDER`
		if (W === 1 || scalar >= this.Point.Fn.ORDER)
			return mulAddUnsafe(this.Point, [point], [scalar], true);
		// Precomputed points reuse the CT kernel (fake accumulator discarded): with W=6 only
		// ~1/64 of window-adds are skippable, so a dedicated vartime kernel saved just ~6% on
		// this path while doubling the cached-table code surface.
		const precomputes = this.getWnafPrecomputes(W, point, this.bits, transform);
		return this.wnafCachedCT(precomputes, scalar).p;
	}
	// Remembers the window size used for precomputed wNAF multiplication of the given point
	// and drops any previously built tables. Usually only the base point is precomputed.
	// W=1 resets the point to the un-precomputed (table-less) paths.
	// W is additionally capped so tables stay under ~2 GiB ({@link TABLE_BYTES_MAX}).
	setWindowSize(point, W) {
		this.assertPoint(point);
		validateW(W, this.bits);
		// Size against the widest table this W can produce: the blinded path adds BLIND_BITS.
		const windows = Math.ceil((this.bits + BLIND_BITS) / W) + 1;
		validateTableBytes(windows * 2 ** (W - 1), this.Point.Fp.BYTES);
		pointWindowSizes.set(point, W);
		this.wnafPrecomputes.delete(point);
	}
	// True when a window size is set: tables themselves are built lazily on first multiply.
	hasWindowSize(point) {
		return getWindowSize(point) !== 1;
	}
}
function mulAddUnsafe(c, points, scalars, allowOversized = false) {
	validatePointCons(c);
	validateMSMPoints(points, c);
	curves_utils_abool(allowOversized, 'allowOversized');
	// Oversized cap is ORDER^4: hard bound to mitigate DoS, walk length grows with bitLen(s).
	validateMSMScalars(scalars, c.Fn, allowOversized ? c.Fn.ORDER ** curve_4n : undefined);
	if (points.length !== scalars.length)
		throw new Error('arrays of points and scalars must have equal length');
	const tables = points.map((p) => oddMultiples(p, 4));
	const digits = scalars.map((n) => wnafDigits(n, 4));
	return wnafWalk(c.ZERO, tables, digits);
}
function pippenger(c, points, scalars) {
	// 0 is accepted in scalars
	validatePointCons(c);
	const fieldN = c.Fn;
	validateMSMPoints(points, c);
	validateMSMScalars(scalars, fieldN);
	const plength = points.length;
	const slength = scalars.length;
	if (plength !== slength)
		throw new Error('arrays of points and scalars must have equal length');
	const zero = c.ZERO;
	// Without this, the window loop below would still run ~Fn.BITS doublings of ZERO.
	if (plength === 0)
		return zero;
	const wbits = bitLen(BigInt(plength));
	let windowSize = 1; // bits
	if (wbits > 12)
		windowSize = wbits - 3;
	else if (wbits > 4)
		windowSize = wbits - 2;
	else if (wbits > 0)
		windowSize = 2;
	const MASK = bitMask(windowSize);
	const buckets = new Array(Number(MASK) + 1).fill(zero); // +1 for zero array
	const lastBits = Math.floor((fieldN.BITS - 1) / windowSize) * windowSize;
	let sum = zero;
	for (let i = lastBits; i >= 0; i -= windowSize) {
		buckets.fill(zero);
		for (let j = 0; j < slength; j++) {
			const scalar = scalars[j];
			const wbits = Number((scalar >> BigInt(i)) & MASK);
			buckets[wbits] = buckets[wbits].add(points[j]);
		}
		let resI = zero; // not using this will do small speed-up, but will lose ct
		// Skip first bucket, because it is zero
		for (let j = buckets.length - 1, sumI = zero; j > 0; j--) {
			sumI = sumI.add(buckets[j]);
			resI = resI.add(sumI);
		}
		sum = sum.add(resI);
		if (i !== 0)
			for (let j = 0; j < windowSize; j++)
				sum = sum.double();
	}
	return sum;
}
function interleavedMSMUnsafe(c, points, windowSize) {
	validatePointCons(c);
	const fieldN = c.Fn;
	// Signed odd digits need at least width 2 (W=2 is plain NAF with a single-entry table).
	validateW(windowSize, fieldN.BITS, 2);
	validateMSMPoints(points, c);
	validateTableBytes(points.length * 2 ** (windowSize - 2), c.Fp.BYTES);
	const tables = points.map((p) => oddMultiples(p, 2 ** (windowSize - 2)));
	return (scalars) => {
		validateMSMScalars(scalars, fieldN);
		if (scalars.length > tables.length)
			throw new Error('array of scalars must not be larger than array of points');
		return wnafWalk(c.ZERO, tables, scalars.map((n) => wnafDigits(n, windowSize)));
	};
}
function createField(order, field, isLE) {
	if (field) {
		// Reuse supplied field overrides as-is; `isLE` only affects freshly constructed fallback
		// fields, and validateField() below only checks the arithmetic subset, not full byte/cmov
		// behavior.
		if (field.ORDER !== order)
			throw new Error('Field.ORDER must match order: Fp == p, Fn == n');
		modular_validateField(field);
		return field;
	}
	else {
		return Field(order, { isLE });
	}
}
function createCurveFields(type, CURVE, curveOpts = {}, FpFnLE) {
	if (type !== 'weierstrass' && type !== 'edwards')
		throw new Error('expected curve type "weierstrass" or "edwards"');
	if (FpFnLE === undefined)
		FpFnLE = type === 'edwards';
	if (!CURVE || typeof CURVE !== 'object')
		throw new Error(`expected valid ${type} CURVE object`);
	// Validate before reading Fp/Fn so explicit null fails with an options-object error.
	curves_utils_validateObject(curveOpts);
	const _b = type === 'weierstrass' ? 'b' : 'd';
	// Snapshot only own CURVE params: inherited Object.prototype keys (pollution) are ignored and
	// keys inherited from other prototypes are rejected.
	const own = {};
	for (const p of ['p', 'n', 'h', 'Gx', 'Gy', 'a', _b]) {
		const val = curves_utils_getOwnOption(CURVE, p);
		if (val !== undefined)
			own[p] = val;
	}
	for (const p of ['p', 'n', 'h']) {
		const val = own[p];
		if (!(isPosBig(val) && val !== curve_0n))
			throw new Error(`CURVE.${p} must be positive bigint`);
	}
	const Fp = createField(own.p, curves_utils_getOwnOption(curveOpts, 'Fp'), FpFnLE);
	const Fn = createField(own.n, curves_utils_getOwnOption(curveOpts, 'Fn'), FpFnLE);
	for (const p of ['Gx', 'Gy', 'a', _b]) {
		if (!Fp.isValid(own[p]))
			throw new Error(`CURVE.${p} must be valid field element of CURVE.Fp`);
	}
	CURVE = Object.freeze({ ...CURVE, ...own });
	return { CURVE, Fp, Fn };
}
function createKeygen(randomSecretKey, getPublicKey) {
	return function keygen(seed) {
		const secretKey = randomSecretKey(seed);
		return { secretKey, publicKey: getPublicKey(secretKey) };
	};
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/edwards.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const edwards_0n = /* @__PURE__ */ BigInt(0), edwards_1n = /* @__PURE__ */ BigInt(1), edwards_2n = /* @__PURE__ */ BigInt(2), edwards_4n = /* @__PURE__ */ BigInt(4), edwards_8n = /* @__PURE__ */ BigInt(8);
// Affine Edwards-equation check only; this does not prove subgroup membership, canonical
// encoding, prime-order base-point requirements, or identity exclusion.
function isEdValidXY(Fp, CURVE, x, y) {
	const x2 = Fp.sqr(x);
	const y2 = Fp.sqr(y);
	const left = Fp.add(Fp.mul(CURVE.a, x2), y2);
	const right = Fp.add(Fp.ONE, Fp.mul(CURVE.d, Fp.mul(x2, y2)));
	return Fp.eql(left, right);
}
function edwards(params, extraOpts = {}) {
	curves_utils_validateObject(extraOpts, {}, { FpFnLE: 'boolean' }, 'extraOpts');
	const opts = extraOpts;
	const validated = createCurveFields('edwards', params, opts, curves_utils_getOwnOption(opts, 'FpFnLE'));
	const { Fp, Fn } = validated;
	let CURVE = validated.CURVE;
	const { h: cofactor } = CURVE;
	// The unified add-2008-hwcd formulas (see EdwardsPoint.add/double) are complete \u2014
	// exception-free for every input pair \u2014 only when a is a square and d a non-square in Fp
	// (Bernstein\u2013Birkner\u2013Joye\u2013Lange\u2013Peters, "Twisted Edwards curves", thm 3.3). The constant-time
	// kernels in curve.ts assume completeness, so an incomplete curve could silently produce
	// wrong results on exceptional inputs. Fail construction instead.
	if (FpLegendre(Fp, CURVE.a) !== 1)
		throw new Error('edwards: CURVE.a must be a square in Fp for complete addition formulas');
	if (FpLegendre(Fp, CURVE.d) !== -1)
		throw new Error('edwards: CURVE.d must be a non-square in Fp for complete addition formulas');
	curves_utils_validateObject(opts, {}, { uvRatio: 'function', randomBytes: 'function' });
	const randomBytes = curves_utils_getOwnOption(opts, 'randomBytes') ?? curves_utils_randomBytes;
	const uvRatioOpt = curves_utils_getOwnOption(opts, 'uvRatio');
	// The ZIP-215 bound follows the base-field byte container.
	const MASK = edwards_2n << (BigInt(Fp.BYTES * 8) - edwards_1n);
	if (!Fp.isLE)
		throw new RangeError('edwards: Fp must be little-endian');
	if (Fp.ORDER >= MASK >> edwards_1n)
		throw new RangeError('edwards: Fp needs a spare top bit for the sign of x, use wider Fp');
	function isOdd(n) {
		if (!Fp.isOdd)
			throw new Error('Field does not have .isOdd()');
		return Fp.isOdd(n);
	}
	// sqrt(u/v)
	const uvRatio = uvRatioOpt === undefined
		? (u, v) => {
			try {
				return { isValid: true, value: Fp.sqrt(Fp.div(u, v)) };
			}
			catch (e) {
				return { isValid: false, value: edwards_0n };
			}
		}
		: uvRatioOpt;
	// Validate whether the passed curve params are valid.
	// equation ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2 should work for generator point.
	if (!isEdValidXY(Fp, CURVE, CURVE.Gx, CURVE.Gy))
		throw new Error('bad curve params: generator point');
	// Multiplication by param `a` sits on the double() / add() hot paths. For the common twists
	// a=-1 (ed25519, jubjub) and a=1 (ed448) the full field multiplication is replaced with
	// negation / identity. Selection depends only on public curve constants.
	const mulA = Fp.eql(CURVE.a, Fp.neg(Fp.ONE)) ? (x) => Fp.neg(x)
		: Fp.eql(CURVE.a, Fp.ONE) ? (x) => x
			: (x) => Fp.mul(CURVE.a, x); // prettier-ignore
	function acoord(title, n, banZero = false) {
		const min = banZero ? edwards_1n : edwards_0n;
		aInRange('coordinate ' + title, n, min, Fp.ORDER);
		return n;
	}
	function aedpoint(other) {
		if (!(other instanceof Point))
			throw new Error('EdwardsPoint expected');
	}
	// Extended Point works in extended coordinates: (X, Y, Z, T) \u220b (x=X/Z, y=Y/Z, T=xy).
	// https://en.wikipedia.org/wiki/Twisted_Edwards_curve#Extended_coordinates
	class Point {
		static BASE = new Point(CURVE.Gx, CURVE.Gy, Fp.ONE, Fp.mul(CURVE.Gx, CURVE.Gy));
		static ZERO = new Point(Fp.ZERO, Fp.ONE, Fp.ONE, Fp.ZERO);
		static Fp = Fp;
		static Fn = Fn;
		X;
		Y;
		Z;
		T;
		constructor(X, Y, Z, T) {
			this.X = acoord('x', X);
			this.Y = acoord('y', Y);
			this.Z = acoord('z', Z, true);
			this.T = acoord('t', T);
			Object.freeze(this);
		}
		static CURVE() {
			return CURVE;
		}
		static fromAffine(p) {
			if (p instanceof Point)
				throw new Error('extended point not allowed');
			const { x, y } = p || {};
			acoord('x', x);
			acoord('y', y);
			return new Point(x, y, Fp.ONE, Fp.mul(x, y));
		}
		// Uses algo from RFC8032 5.1.3.
		static fromBytes(bytes, zip215 = false) {
			const len = Fp.BYTES;
			const { a, d } = CURVE;
			bytes = curves_utils_copyBytes(curves_utils_abytes(bytes, len, 'point'));
			curves_utils_abool(zip215, 'zip215');
			const normed = curves_utils_copyBytes(bytes); // copy again, we'll manipulate it
			const lastByte = bytes[len - 1]; // select last byte
			normed[len - 1] = lastByte & ~0x80; // clear last bit
			const y = bytesToNumberLE(normed);
			// zip215=true is good for consensus-critical apps. =false follows RFC8032 / NIST186-5.
			// RFC8032 prohibits >= p, but ZIP215 doesn't
			// zip215=true:  0 <= y < MASK (2^256 for ed25519)
			// zip215=false: 0 <= y < P (2^255-19 for ed25519)
			const max = zip215 ? MASK : Fp.ORDER;
			aInRange('point.y', y, edwards_0n, max);
			// Ed25519: x\u00b2 = (y\u00b2-1)/(dy\u00b2+1) mod p. Ed448: x\u00b2 = (y\u00b2-1)/(dy\u00b2-1) mod p. Generic case:
			// ax\u00b2+y\u00b2=1+dx\u00b2y\u00b2 => y\u00b2-1=dx\u00b2y\u00b2-ax\u00b2 => y\u00b2-1=x\u00b2(dy\u00b2-a) => x\u00b2=(y\u00b2-1)/(dy\u00b2-a)
			const y2 = Fp.sqr(y); // denominator is always non-0 mod p.
			const u = Fp.sub(y2, Fp.ONE); // u = y\u00b2 - 1
			const v = Fp.sub(Fp.mulN(d, y2), a); // v = d y\u00b2 - a.
			let { isValid, value: x } = uvRatio(u, v); // \u221a(u/v)
			if (!isValid)
				throw new RangeError('bad point: invalid y coordinate');
			const isXOdd = isOdd(x); // There are 2 square roots. Use x_0 bit to select proper
			const isLastByteOdd = (lastByte & 0x80) !== 0; // x_0, last bit
			if (!zip215 && Fp.is0(x) && isLastByteOdd)
				// if x=0 and x_0 = 1, fail
				throw new RangeError('bad point: x=0 and x_0=1');
			if (isLastByteOdd !== isXOdd)
				x = Fp.neg(x); // if x_0 != x mod 2, set x = p-x
			return Point.fromAffine({ x, y: zip215 ? Fp.create(y) : y });
		}
		static fromHex(hex, zip215 = false) {
			return Point.fromBytes(curves_utils_hexToBytes(hex), zip215);
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 6, isLazy = true) {
			curves_utils_abool(isLazy, 'isLazy');
			wnaf.setWindowSize(this, windowSize);
			if (!isLazy)
				this.multiply(edwards_2n); // random number
			return this;
		}
		// Useful in fromAffine() - not for fromBytes(), which always created valid points.
		assertValidity() {
			const p = this;
			const { a, d } = CURVE;
			// Keep generic Edwards validation fail-closed on the neutral point.
			// Even though ZERO is algebraically valid and can roundtrip through encodings, higher-level
			// callers often reach it only through broken hash/scalar plumbing; rejecting it here avoids
			// silently treating that degenerate state as an ordinary public point.
			if (p.is0())
				throw new RangeError('bad point: ZERO'); // TODO: optimize, with vars below?
			// Equation in affine coordinates: ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2
			// Equation in projective coordinates (X/Z, Y/Z, Z):  (aX\u00b2 + Y\u00b2)Z\u00b2 = Z\u2074 + dX\u00b2Y\u00b2
			const { X, Y, Z, T } = p;
			const X2 = Fp.sqr(X); // X\u00b2
			const Y2 = Fp.sqr(Y); // Y\u00b2
			const Z2 = Fp.sqr(Z); // Z\u00b2
			const Z4 = Fp.sqr(Z2); // Z\u2074
			const aX2 = Fp.mul(X2, a); // aX\u00b2
			const left = Fp.mul(Fp.add(aX2, Y2), Z2); // (aX\u00b2 + Y\u00b2)Z\u00b2
			const right = Fp.add(Z4, Fp.mul(d, Fp.mul(X2, Y2))); // Z\u2074 + dX\u00b2Y\u00b2
			if (!Fp.eql(left, right))
				throw new RangeError('bad point: equation left != right (1)');
			// In Extended coordinates we also have T, which is x*y=T/Z: check X*Y == Z*T
			const XY = Fp.mul(X, Y);
			const ZT = Fp.mul(Z, T);
			if (!Fp.eql(XY, ZT))
				throw new RangeError('bad point: equation left != right (2)');
		}
		// Compare one point to another.
		equals(other) {
			aedpoint(other);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const { X: X2, Y: Y2, Z: Z2 } = other;
			const X1Z2 = Fp.mul(X1, Z2);
			const X2Z1 = Fp.mul(X2, Z1);
			const Y1Z2 = Fp.mul(Y1, Z2);
			const Y2Z1 = Fp.mul(Y2, Z1);
			return Fp.eql(X1Z2, X2Z1) && Fp.eql(Y1Z2, Y2Z1);
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		negate() {
			// Flips point sign to a negative one (-x, y in affine coords)
			return new Point(Fp.neg(this.X), this.Y, this.Z, Fp.neg(this.T));
		}
		// Fast algo for doubling Extended Point.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#doubling-dbl-2008-hwcd
		// Cost: 4M + 4S + 1*a + 6add + 1*2.
		double() {
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const A = Fp.sqr(X1); // A = X12
			const B = Fp.sqr(Y1); // B = Y12
			const C = Fp.mul(Fp.sqr(Z1), edwards_2n); // C = 2*Z12
			const D = mulA(A); // D = a*A
			const x1y1 = Fp.addN(X1, Y1);
			const E = Fp.sub(Fp.subN(Fp.sqr(x1y1), A), B); // E = (X1+Y1)2-A-B
			const G = Fp.addN(D, B); // G = D+B
			const F = Fp.subN(G, C); // F = G-C
			const H = Fp.subN(D, B); // H = D-B
			const X3 = Fp.mul(E, F); // X3 = E*F
			const Y3 = Fp.mul(G, H); // Y3 = G*H
			const T3 = Fp.mul(E, H); // T3 = E*H
			const Z3 = Fp.mul(F, G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		// Fast algo for adding 2 Extended Points.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#addition-add-2008-hwcd
		// Cost: 9M + 1*a + 1*d + 7add.
		add(other) {
			aedpoint(other);
			const { d } = CURVE;
			const { X: X1, Y: Y1, Z: Z1, T: T1 } = this;
			const { X: X2, Y: Y2, Z: Z2, T: T2 } = other;
			const A = Fp.mul(X1, X2); // A = X1*X2
			const B = Fp.mul(Y1, Y2); // B = Y1*Y2
			const C = Fp.mul(Fp.mulN(T1, d), T2); // C = T1*d*T2
			const D = Fp.mul(Z1, Z2); // D = Z1*Z2
			// E = (X1+Y1)*(X2+Y2)-A-B
			const E = Fp.sub(Fp.subN(Fp.mulN(Fp.addN(X1, Y1), Fp.addN(X2, Y2)), A), B);
			const F = Fp.subN(D, C); // F = D-C
			const G = Fp.addN(D, C); // G = D+C
			const H = Fp.sub(B, mulA(A)); // H = B-a*A
			const X3 = Fp.mul(E, F); // X3 = E*F
			const Y3 = Fp.mul(G, H); // Y3 = G*H
			const T3 = Fp.mul(E, H); // T3 = E*H
			const Z3 = Fp.mul(F, G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		subtract(other) {
			// Validate before calling `negate()` so wrong inputs fail with the point guard
			// instead of leaking a foreign `negate()` error.
			aedpoint(other);
			return this.add(other.negate());
		}
		// Constant-time multiplication.
		multiply(scalar) {
			// 1 <= scalar < L
			// Keep the subgroup-scalar contract strict instead of reducing 0 / n to ZERO.
			// In keygen/signing-style callers, those values usually mean broken hash/scalar plumbing,
			// and failing closed is safer than silently producing the identity point.
			if (!Fn.isValidNot0(scalar))
				throw new RangeError('invalid scalar: expected 1 <= sc < curve.n');
			const { p, f } = wnaf.mulSecret(this, scalar, cofactor, normalize);
			return normalize([p, f])[0];
		}
		// Non-constant-time multiplication. Uses double-and-add algorithm.
		// It's faster, but should only be used when you don't care about
		// an exposed private key e.g. sig verification.
		// Keeps the same subgroup-scalar contract: 0 is allowed for public-scalar callers, but
		// n and larger values are rejected instead of being reduced mod n to the identity point.
		multiplyUnsafe(scalar) {
			// 0 <= scalar < L
			if (!Fn.isValid(scalar))
				throw new RangeError('invalid scalar: expected 0 <= sc < curve.n');
			if (scalar === edwards_0n)
				return Point.ZERO;
			if (this.is0() || scalar === edwards_1n)
				return this;
			return wnaf.mulUnsafe(this, scalar, normalize);
		}
		// Checks if point is of small order.
		// If you add something to small order point, you will have "dirty"
		// point with torsion component.
		// Clears cofactor and checks if the result is 0.
		isSmallOrder() {
			return this.clearCofactor().is0();
		}
		// Multiplies point by curve order and checks if the result is 0.
		// Returns `false` is the point is dirty.
		isTorsionFree() {
			return wnaf.mulUnsafe(this, CURVE.n).is0();
		}
		// Converts Extended point to default (x, y) coordinates.
		// Can accept precomputed Z^-1 - for example, from invertBatch.
		toAffine(invertedZ) {
			const p = this;
			let iz = invertedZ;
			if (iz != null && typeof iz !== 'bigint')
				throw new TypeError('"invertedZ" expected bigint, got type=' + typeof iz);
			const { X, Y, Z } = p;
			const is0 = p.is0();
			if (iz == null)
				iz = is0 ? Fp.create(edwards_8n) : Fp.inv(Z);
			const x = Fp.mul(X, iz);
			const y = Fp.mul(Y, iz);
			const zz = Fp.mul(Z, iz);
			if (is0)
				return { x: Fp.ZERO, y: Fp.ONE };
			if (!Fp.eql(zz, Fp.ONE))
				throw new Error('invZ was invalid');
			return { x, y };
		}
		clearCofactor() {
			if (cofactor === edwards_1n)
				return this;
			// 2.8-3.8x speed-up vs naive
			if (cofactor === edwards_2n)
				return this.double();
			if (cofactor === edwards_4n)
				return this.double().double();
			if (cofactor === edwards_8n)
				return this.double().double().double();
			return this.multiplyUnsafe(cofactor);
		}
		toBytes() {
			const { x, y } = this.toAffine();
			const bytes = Fp.toBytes(y);
			// Each y has 2 valid points: (x, y), (x,-y).
			// When compressing, it's enough to store y and use the last byte to encode sign of x
			bytes[bytes.length - 1] |= isOdd(x) ? 0x80 : 0;
			return bytes;
		}
		toHex() {
			return curves_utils_bytesToHex(this.toBytes());
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	// Keep constructor work cheap: subgroup/generator validation belongs to the caller's curve
	// parameters, and doing the extra checks here adds about 10-15ms to heavy module imports.
	// Callers that construct custom curves are responsible for supplying the correct base point.
	// try {
	//   Point.BASE.assertValidity();
	//   if (!Point.BASE.isTorsionFree()) throw new Error('bad point: not in prime-order subgroup');
	// } catch {
	//   throw new Error('bad curve params: generator point');
	// }
	const normalize = (points) => normalizeZ(Point, points);
	const wnaf = new ScalarMultiplier(Point, randomBytes);
	// Enable W=6 wNAF precomputes. Slows down first publicKey computation.
	// Disable for tiny toy curves, with scalar fields < 6 bits.
	if (wnaf.bits >= 6)
		Point.BASE.precompute(6);
	Object.freeze(Point.prototype);
	Object.freeze(Point);
	return Point;
}
class PrimeEdwardsPoint {
	static BASE;
	static ZERO;
	static Fp;
	static Fn;
	ep;
	constructor(ep) {
		this.ep = ep;
	}
	// Static methods that must be implemented by subclasses
	static fromBytes(_bytes) {
		notImplemented();
	}
	static fromHex(_hex) {
		notImplemented();
	}
	get x() {
		return this.toAffine().x;
	}
	get y() {
		return this.toAffine().y;
	}
	// Common implementations
	clearCofactor() {
		// no-op for the abstract prime-order wrapper group; this is about the
		// wrapper element, not the hidden Edwards representative.
		return this;
	}
	assertValidity() {
		// Keep wrapper validity at the abstract-group boundary. Canonical decode
		// may choose Edwards representatives that differ by small torsion, so
		// checking `this.ep.isTorsionFree()` here would reject valid wrapper points.
		this.ep.assertValidity();
		if (this.is0())
			throw new RangeError('bad point: ZERO');
		// The codec decodes to representatives in 2E. Equality with that representative
		// confirms membership in the quotient group even if the Edwards points differ.
		const Point = this.constructor;
		let decoded;
		try {
			decoded = Point.fromBytes(this.toBytes());
		}
		catch {
			throw new RangeError('bad point: not in 2E subgroup');
		}
		if (!this.equals(decoded))
			throw new RangeError('bad point: not in 2E subgroup');
	}
	toAffine(invertedZ) {
		return this.ep.toAffine(invertedZ);
	}
	toHex() {
		return curves_utils_bytesToHex(this.toBytes());
	}
	toString() {
		return this.toHex();
	}
	isTorsionFree() {
		// Valid Ristretto/Decaf elements have prime order even when their Edwards
		// representatives carry torsion. assertValidity() checks membership.
		return true;
	}
	isSmallOrder() {
		return this.is0();
	}
	add(other) {
		this.assertSame(other);
		return this.init(this.ep.add(other.ep));
	}
	subtract(other) {
		this.assertSame(other);
		return this.init(this.ep.subtract(other.ep));
	}
	multiply(scalar) {
		return this.init(this.ep.multiply(scalar));
	}
	multiplyUnsafe(scalar) {
		return this.init(this.ep.multiplyUnsafe(scalar));
	}
	double() {
		return this.init(this.ep.double());
	}
	negate() {
		return this.init(this.ep.negate());
	}
	precompute(windowSize, isLazy) {
		this.ep.precompute(windowSize, isLazy);
		// Keep the wrapper identity stable like the backing Edwards API instead of
		// allocating a fresh wrapper around the same cached point.
		return this;
	}
}
function eddsa(Point, cHash, eddsaOpts = {}) {
	validatePointCons(Point);
	if (typeof cHash !== 'function')
		throw new Error('"hash" function param is required');
	const hash = cHash;
	const opts = eddsaOpts;
	curves_utils_validateObject(opts, {}, {
		adjustScalarBytes: 'function',
		randomBytes: 'function',
		domain: 'function',
		prehash: 'function',
		zip215: 'boolean',
		mapToCurve: 'function',
		toMontgomery: 'function',
		toMontgomerySecret: 'function',
	});
	const prehash = curves_utils_getOwnOption(opts, 'prehash');
	const { BASE, Fp, Fn } = Point;
	if (!Fn.isLE)
		throw new RangeError('eddsa: Fn must be little-endian');
	const outputLen = hash.outputLen;
	const expectedLen = 2 * Fp.BYTES;
	// When hash metadata is available, reject incompatible EdDSA wrappers at construction time
	// instead of deferring the mismatch until the first keygen/sign call.
	if (outputLen !== undefined) {
		utils_asafenumber(outputLen, 'hash.outputLen');
		if (outputLen !== expectedLen)
			throw new Error(`hash.outputLen must be ${expectedLen}, got ${outputLen}`);
	}
	const randomBytes = curves_utils_getOwnOption(opts, 'randomBytes') ?? curves_utils_randomBytes;
	const toMontgomery = curves_utils_getOwnOption(opts, 'toMontgomery');
	const toMontgomerySecret = curves_utils_getOwnOption(opts, 'toMontgomerySecret');
	const adjustScalarBytesOpt = curves_utils_getOwnOption(opts, 'adjustScalarBytes');
	const adjustScalarBytes = adjustScalarBytesOpt === undefined
		? (bytes) => bytes
		: adjustScalarBytesOpt;
	const domainOpt = curves_utils_getOwnOption(opts, 'domain');
	const domain = domainOpt === undefined
		? (data, ctx, phflag) => {
			curves_utils_abool(phflag, 'phflag');
			if (ctx.length || phflag)
				throw new Error('Contexts/pre-hash are not supported');
			return data;
		}
		: domainOpt; // NOOP
	// Parse an EdDSA digest as a little-endian integer and reduce it modulo the scalar field order.
	function modN_LE(hash) {
		return Fn.create(bytesToNumberLE(hash)); // Not Fn.fromBytes: it has length limit
	}
	// Get the hashed private scalar per RFC8032 5.1.5
	function getPrivateScalar(key) {
		const len = lengths.secretKey;
		curves_utils_abytes(key, lengths.secretKey, 'secretKey');
		// Hash private key with curve's hash function to produce uniformingly random input
		// Check byte lengths: ensure(64, h(ensure(32, key)))
		const hashed = curves_utils_abytes(hash(key), 2 * len, 'hashedSecretKey');
		// Slice before clamping so in-place adjustors don't corrupt the prefix half.
		const head = adjustScalarBytes(hashed.slice(0, len)); // clear first half bits, produce FE
		const prefix = hashed.slice(len, 2 * len); // second half is called key prefix (5.1.6)
		const scalar = modN_LE(head); // The actual private scalar
		return { head, prefix, scalar };
	}
	function getExtendedPublicKey(secretKey) {
		const { head, prefix, scalar } = getPrivateScalar(secretKey);
		const point = BASE.multiply(scalar); // Point on Edwards curve aka public key
		const pointBytes = point.toBytes();
		return { head, prefix, scalar, point, pointBytes };
	}
	function getPublicKey(secretKey) {
		return getExtendedPublicKey(secretKey).pointBytes;
	}
	// Hash domain-separated chunks into a little-endian scalar modulo the group order.
	function hashDomainToScalar(context = Uint8Array.of(), ...msgs) {
		const msg = curves_utils_concatBytes(...msgs);
		return modN_LE(hash(domain(msg, curves_utils_abytes(context, undefined, 'context'), !!prehash)));
	}
	function sign(msg, secretKey, options = {}) {
		curves_utils_validateObject(options, {}, {}, 'options');
		// The nonce and challenge must use the same message and context bytes.
		msg = curves_utils_copyBytes(curves_utils_abytes(msg, undefined, 'message'));
		let context = curves_utils_getOwnOption(options, 'context');
		if (context !== undefined)
			context = curves_utils_copyBytes(curves_utils_abytes(context, undefined, 'context'));
		if (prehash)
			msg = prehash(msg); // for ed25519ph etc.
		const { prefix, scalar, pointBytes } = getExtendedPublicKey(secretKey);
		const r = hashDomainToScalar(context, prefix, msg); // r = dom2(F, C) || prefix || PH(M)
		// RFC 8032 5.1.6 allows r mod L = 0, and SUPERCOP ref10 accepts the resulting identity-point
		// signature.
		// We intentionally keep the safe multiply() rejection here so a miswired all-zero hash provider
		// fails loudly instead of silently producing a degenerate signature.
		const R = BASE.multiply(r).toBytes(); // R = rG
		const k = hashDomainToScalar(context, R, pointBytes, msg); // R || A || PH(M)
		const s = Fn.create(r + k * scalar); // S = (r + k * s) mod L
		if (!Fn.isValid(s))
			throw new Error('sign failed: invalid s'); // 0 <= s < L
		const rs = curves_utils_concatBytes(R, Fn.toBytes(s));
		return curves_utils_abytes(rs, lengths.signature, 'result');
	}
	// Keep the shared helper strict by default: RFC 8032 / NIST-style wrappers should reject
	// non-canonical encodings unless they explicitly opt into ZIP-215's more permissive decode rules.
	const verifyOpts = {
		zip215: curves_utils_getOwnOption(opts, 'zip215'),
	};
	function verify(sig, msg, publicKey, options = verifyOpts) {
		// Validate before destructuring so explicit null follows the standard options error.
		curves_utils_validateObject(options);
		// Preserve the wrapper-selected default for `{}` / `{ zip215: undefined }`, not just omitted opts.
		const context = curves_utils_getOwnOption(options, 'context');
		const zip215Option = curves_utils_getOwnOption(options, 'zip215');
		const zip215 = zip215Option === undefined ? !!verifyOpts.zip215 : zip215Option;
		const len = lengths.signature;
		// R and A must be decoded and hashed from the same byte snapshots.
		sig = curves_utils_copyBytes(curves_utils_abytes(sig, len, 'signature'));
		msg = curves_utils_abytes(msg, undefined, 'message');
		publicKey = curves_utils_copyBytes(curves_utils_abytes(publicKey, lengths.publicKey, 'publicKey'));
		if (zip215 !== undefined)
			curves_utils_abool(zip215, 'zip215');
		// Context is caller input: validate it (type, and the curve's domain rules such as Ed25519ctx's
		// non-empty / <= 255 bytes) before decoding, so misuse throws even when sig / publicKey are
		// undecodable or small-order and verify would otherwise return false without reaching it.
		domain(Uint8Array.of(), context === undefined ? Uint8Array.of() : curves_utils_abytes(context, undefined, 'context'), !!prehash);
		if (prehash)
			msg = prehash(msg); // for ed25519ph, etc
		const mid = len / 2;
		const r = sig.subarray(0, mid);
		const s = bytesToNumberLE(sig.subarray(mid, len));
		let A, R, SB;
		try {
			// ZIP-215 is more permissive than RFC 8032 / NIST186-5. Use it only for wrappers that
			// explicitly want consensus-style unreduced encoding acceptance.
			// zip215=true:  0 <= y < MASK (2^256 for ed25519)
			// zip215=false: 0 <= y < P (2^255-19 for ed25519)
			A = Point.fromBytes(publicKey, zip215);
			R = Point.fromBytes(r, zip215);
			SB = BASE.multiplyUnsafe(s); // 0 <= s < l is done inside
		}
		catch (error) {
			return false;
		}
		// RFC 8032 \u00a7\u00a75.1.7/5.2.7 and FIPS 186-5 \u00a7\u00a77.7.2/7.8.2 only decode A' and check the cofactored
		// verification equation; they do not add a separate low-order-public-key rejection here.
		// Strict mode still rejects small-order A' intentionally for SBS-style non-repudiation and to
		// avoid ambiguous verification outcomes where unusual low-order keys can make distinct
		// key/signature/message combinations verify.
		if (!zip215 && A.isSmallOrder())
			return false;
		// ZIP-215 accepts noncanonical / unreduced point encodings, so the challenge hash must use the
		// exact signature/public-key bytes rather than canonicalized re-encodings of the decoded points.
		const k = hashDomainToScalar(context, r, publicKey, msg);
		const RkA = R.add(A.multiplyUnsafe(k));
		// Check the cofactored verification equation via the curve cofactor h.
		// [h][S]B = [h]R + [h][k]A'
		return RkA.subtract(SB).clearCofactor().is0();
	}
	const _size = Fp.BYTES; // 32 for ed25519, 57 for ed448
	const lengths = {
		secretKey: _size,
		publicKey: _size,
		signature: 2 * _size,
		seed: _size,
	};
	function randomSecretKey(seed) {
		seed = seed === undefined ? randomBytes(lengths.seed) : seed;
		return curves_utils_abytes(seed, lengths.seed, 'seed');
	}
	function isValidSecretKey(key) {
		return curves_utils_isBytes(key) && key.length === lengths.secretKey;
	}
	function isValidPublicKey(key, zip215) {
		// Misuse throws; only keys that fail validation return false.
		if (zip215 !== undefined)
			curves_utils_abool(zip215, 'zip215');
		try {
			// Preserve the wrapper-selected default for omitted / `undefined` ZIP-215 flags here too.
			return !!Point.fromBytes(key, zip215 === undefined ? verifyOpts.zip215 : zip215);
		}
		catch (error) {
			return false;
		}
	}
	const utils = {
		getExtendedPublicKey,
		randomSecretKey,
		isValidSecretKey,
		isValidPublicKey,
		toMontgomery(publicKey) {
			if (toMontgomery === undefined)
				throw new Error('Montgomery conversion is not supported for this curve');
			return toMontgomery(Point.fromBytes(publicKey));
		},
		toMontgomerySecret(secretKey) {
			if (toMontgomerySecret === undefined)
				throw new Error('Montgomery conversion is not supported for this curve');
			return toMontgomerySecret(secretKey);
		},
	};
	Object.freeze(lengths);
	Object.freeze(utils);
	return Object.freeze({
		keygen: createKeygen(randomSecretKey, getPublicKey),
		getPublicKey,
		sign,
		verify,
		utils,
		Point,
		lengths,
	});
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/hash-to-curve.js


// prettier-ignore
const hash_to_curve_0n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(0))), hash_to_curve_1n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(1))), hash_to_curve_2n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(2))), hash_to_curve_3n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(3))), hash_to_curve_4n = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(4)));
// Octet Stream to Integer. "spec" implementation of os2ip is 2.5x slower vs bytesToNumberBE.
const os2ip = (/* unused pure expression or super */ null && (bytesToNumberBE));
// Integer to Octet Stream (numberToBytesBE).
function i2osp(value, length) {
	utils_asafenumber(value);
	utils_asafenumber(length);
	// This helper stays on the JS bitwise/u32 fast-path. Callers that need wider encodings should
	// use bigint + numberToBytesBE instead of routing large widths through this small helper.
	if (length < 0 || length > 4)
		throw new Error('invalid I2OSP length: ' + length);
	if (value < 0 || value > 2 ** (8 * length) - 1)
		throw new Error('invalid I2OSP input: ' + value);
	const res = Array.from({ length }).fill(0);
	for (let i = length - 1; i >= 0; i--) {
		res[i] = value & 0xff;
		value >>>= 8;
	}
	return new Uint8Array(res);
}
// RFC 9380 only applies strxor() to equal-length strings; callers must preserve that invariant.
function strxor(a, b) {
	const arr = new Uint8Array(a.length);
	for (let i = 0; i < a.length; i++) {
		arr[i] = a[i] ^ b[i];
	}
	return arr;
}
// User can always use utf8 if they want, by passing Uint8Array.
// If string is passed, we treat it as ASCII: other formats are likely a mistake.
function normDST(DST, allowEmptyDST) {
	if (!curves_utils_isBytes(DST) && typeof DST !== 'string')
		throw new TypeError('DST must be Uint8Array or ascii string');
	const dst = typeof DST === 'string' ? utils_asciiToBytes(DST) : DST;
	// RFC 9380 \u00a73.1 requirement 2: tags "MUST have nonzero length".
	if (dst.length === 0 && !allowEmptyDST)
		throw new Error('DST must be non-empty');
	return dst;
}
function expand_message_xmd(msg, DST, lenInBytes, H, allowEmptyDST = false) {
	curves_utils_abytes(msg);
	curves_utils_anumber(lenInBytes, 'lenInBytes');
	curves_utils_abool(allowEmptyDST, 'allowEmptyDST');
	if (typeof H !== 'function')
		throw new Error('expand_message_xmd: expected hash function');
	utils_asafenumber(H.outputLen, 'hash.outputLen');
	utils_asafenumber(H.blockLen, 'hash.blockLen');
	DST = normDST(DST, allowEmptyDST);
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	if (DST.length > 255)
		DST = H(curves_utils_concatBytes(utils_asciiToBytes('H2C-OVERSIZE-DST-'), DST));
	const { outputLen: b_in_bytes, blockLen: r_in_bytes } = H;
	const ell = Math.ceil(lenInBytes / b_in_bytes);
	if (lenInBytes > 65535 || ell > 255)
		throw new RangeError('expand_message_xmd: invalid lenInBytes');
	const DST_prime = curves_utils_concatBytes(DST, i2osp(DST.length, 1));
	const Z_pad = new Uint8Array(r_in_bytes); // RFC 9380: Z_pad = I2OSP(0, s_in_bytes)
	const l_i_b_str = i2osp(lenInBytes, 2); // len_in_bytes_str
	const b = new Array(ell);
	const b_0 = H(curves_utils_concatBytes(Z_pad, msg, l_i_b_str, i2osp(0, 1), DST_prime));
	b[0] = H(curves_utils_concatBytes(b_0, i2osp(1, 1), DST_prime));
	// `b[0]` already stores RFC `b_1`, so only derive `b_2..b_ell` here. The old `<= ell`
	// loop computed one extra tail block, which was usually sliced away but broke at max `ell=255`
	// by reaching `I2OSP(256, 1)`.
	for (let i = 1; i < ell; i++) {
		const args = [strxor(b_0, b[i - 1]), i2osp(i + 1, 1), DST_prime];
		b[i] = H(curves_utils_concatBytes(...args));
	}
	const pseudo_random_bytes = curves_utils_concatBytes(...b);
	return pseudo_random_bytes.slice(0, lenInBytes);
}
function expand_message_xof(msg, DST, lenInBytes, k, H, allowEmptyDST = false) {
	abytes(msg);
	anumber(lenInBytes, 'lenInBytes');
	anumber(k, 'k');
	abool(allowEmptyDST, 'allowEmptyDST');
	if (typeof H !== 'function')
		throw new Error('expand_message_xof: expected XOF function');
	if (typeof H.create !== 'function')
		throw new Error('expand_message_xof: expected XOF create');
	DST = normDST(DST, allowEmptyDST);
	if (lenInBytes > 65535)
		throw new RangeError('expand_message_xof: invalid lenInBytes');
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	// RFC 9380 \u00a75.3.3: DST = H("H2C-OVERSIZE-DST-" || a_very_long_DST, ceil(2 * k / 8)).
	if (DST.length > 255) {
		const dkLen = Math.ceil((2 * k) / 8);
		DST = H.create({ dkLen }).update(asciiToBytes('H2C-OVERSIZE-DST-')).update(DST).digest();
	}
	// Oversize DSTs are compressed above; fail closed if a custom XOF still returns one
	// (possible when k > 1020 makes the compression dkLen itself exceed 255 bytes).
	if (DST.length > 255)
		throw new Error('expand_message_xof: invalid DST');
	return (H.create({ dkLen: lenInBytes })
		.update(msg)
		.update(i2osp(lenInBytes, 2))
		// 2. DST_prime = DST || I2OSP(len(DST), 1)
		.update(DST)
		.update(i2osp(DST.length, 1))
		.digest());
}
function hash_to_field(msg, count, options) {
	validateObject(options, {
		p: 'bigint',
		m: 'number',
		k: 'number',
		hash: 'function',
	}, { allowEmptyDST: 'boolean' });
	const o = options;
	const p = _getOwnOption(o, 'p');
	const k = _getOwnOption(o, 'k');
	const m = _getOwnOption(o, 'm');
	const hash = _getOwnOption(o, 'hash');
	const expand = _getOwnOption(o, 'expand');
	const DST = _getOwnOption(o, 'DST');
	const allowEmptyDST = _getOwnOption(o, 'allowEmptyDST');
	asafenumber(hash.outputLen, 'valid hash');
	abytes(msg);
	anumber(count, 'count');
	anumber(m, 'm');
	anumber(k, 'k');
	// RFC 9380 \u00a75.2 defines hash_to_field over a list of one or more field elements and an integer
	// extension degree `m >= 1`; rejecting here avoids degenerate `[]` / `[[]]` helper outputs.
	// The RFC also treats `p` as a finite-field characteristic; bad values degenerate log2/mod.
	if (p <= BigInt(1))
		throw new Error('hash_to_field: expected valid field characteristic');
	if (count < 1)
		throw new RangeError('hash_to_field: expected count >= 1');
	if (m < 1)
		throw new RangeError('hash_to_field: expected m >= 1');
	const log2p = p.toString(2).length;
	const L = Math.ceil((log2p + k) / 8); // section 5.1 of ietf draft link above
	const len_in_bytes = count * m * L;
	let prb; // pseudo_random_bytes
	if (expand === 'xmd') {
		prb = expand_message_xmd(msg, DST, len_in_bytes, hash, allowEmptyDST);
	}
	else if (expand === 'xof') {
		prb = expand_message_xof(msg, DST, len_in_bytes, k, hash, allowEmptyDST);
	}
	else if (expand === '_internal_pass') {
		// for internal tests only: msg is used as the uniform bytes directly. Short msg is allowed
		// on purpose (subarray() slices are short): zkcrypto map_scalar vectors feed empty okm.
		prb = msg;
	}
	else {
		throw new Error('expand must be "xmd" or "xof"');
	}
	const u = new Array(count);
	for (let i = 0; i < count; i++) {
		const e = new Array(m);
		for (let j = 0; j < m; j++) {
			const elm_offset = L * (j + i * m);
			const tv = prb.subarray(elm_offset, elm_offset + L);
			e[j] = mod(os2ip(tv), p);
		}
		u[i] = e;
	}
	return u;
}
function isogenyMap(field, map) {
	validateField(field);
	// Make same order as in spec
	aarray(map, 'map');
	const coeff = map.map((i, row) => {
		aarray(i, 'map[' + row + ']');
		if (i.length < 1)
			throw new Error('isogenyMap: expected non-empty coefficients');
		return Array.from(i).reverse();
	});
	return (x, y) => {
		const [xn, xd, yn, yd] = coeff.map((val) => val.reduce((acc, i) => field.add(field.mul(acc, x), i)));
		const isZero = field.is0(xd) || field.is0(yd);
		// Shipped Weierstrass consumers encode that affine identity as all-zero
		// coordinates, so `passZero=true` intentionally collapses zero
		// denominators to `{ x: 0, y: 0 }`.
		const [xd_inv, yd_inv] = FpInvertBatch(field, [xd, yd], true);
		x = field.mul(xn, xd_inv); // xNum / xDen
		y = field.mul(y, field.mul(yn, yd_inv)); // y * (yNum / yDev)
		// RFC 9380 \u00a76.6.3: if the denominator of either isogeny rational function is
		// zero, the exceptional case must return the identity point on E.
		return isZero ? { x: field.ZERO, y: field.ZERO } : { x, y };
	};
}
// Keep the shared DST removable when the selected bundle never hashes to scalar.
// Callers that need protocol-specific scalar domain separation must override this generic default.
// RFC 9497 \u00a7\u00a74.1-4.5 use this ASCII prefix before appending the ciphersuite context string.
// Export a string instead of mutable bytes so callers cannot poison default hash-to-scalar behavior
// by mutating a shared Uint8Array in place.
const _DST_scalar = 'HashToScalar-';
function _getDST(fallback, options) {
	if (options === undefined)
		return fallback;
	curves_utils_aobject(options, 'options');
	const dst = curves_utils_getOwnOption(options, 'DST');
	return dst === undefined ? fallback : dst;
}
function _getAllowEmptyDST(options) {
	return options === undefined ? undefined : curves_utils_getOwnOption(options, 'allowEmptyDST');
}
function hash_to_curve_createHasher(Point, mapToCurve, defaults) {
	if (typeof mapToCurve !== 'function')
		throw new Error('mapToCurve() must be defined');
	validateObject(defaults, {}, { allowEmptyDST: 'boolean' });
	// `Point` is intentionally not shape-validated eagerly here: point constructors vary across
	// curve families, so this helper only checks the hooks it can validate cheaply. Misconfigured
	// suites fail later when hashing first touches Point.fromAffine / Point.ZERO / clearCofactor().
	const copyDST = (dst) => (isBytes(dst) ? copyBytes(dst) : dst);
	const snapshot = (src) => Object.freeze({
		...src,
		DST: copyDST(_getOwnOption(src, 'DST')),
		...(_getOwnOption(src, 'encodeDST') === undefined
			? {}
			: { encodeDST: copyDST(_getOwnOption(src, 'encodeDST')) }),
	});
	// Keep one private defaults snapshot for actual hashing and expose fresh
	// detached snapshots via the public getter.
	// Otherwise a caller could mutate `hasher.defaults.DST` in place and poison
	// the singleton hasher for every other consumer in the same process.
	const safeDefaults = snapshot(defaults);
	// Copy only DST and its opt-in so per-call options cannot replace suite parameters.
	const dstOverride = (fallback, options) => {
		const DST = _getDST(fallback, options);
		const allowEmptyDST = _getAllowEmptyDST(options);
		return {
			DST,
			...(allowEmptyDST !== undefined && { allowEmptyDST }),
		};
	};
	function map(num) {
		return Point.fromAffine(mapToCurve(num));
	}
	function clear(initial) {
		const P = initial.clearCofactor();
		// Keep ZERO as the algebraic cofactor-clearing result here; strict public point-validity
		// surfaces may still reject it later, but createHasher.clear() itself is not that boundary.
		if (P.equals(Point.ZERO))
			return Point.ZERO;
		P.assertValidity();
		return P;
	}
	return Object.freeze({
		get defaults() {
			return snapshot(safeDefaults);
		},
		Point,
		hashToCurve(msg, options) {
			const opts = { ...safeDefaults, ...dstOverride(safeDefaults.DST, options) };
			const u = hash_to_field(msg, 2, opts);
			const u0 = map(u[0]);
			const u1 = map(u[1]);
			return clear(u0.add(u1));
		},
		encodeToCurve(msg, options) {
			const encodeDST = _getOwnOption(safeDefaults, 'encodeDST');
			const opts = {
				...safeDefaults,
				...dstOverride(encodeDST === undefined ? safeDefaults.DST : encodeDST, options),
			};
			const u = hash_to_field(msg, 1, opts);
			const u0 = map(u[0]);
			return clear(u0);
		},
		mapToCurve(scalars) {
			// Curves with m=1 accept only single scalar
			const m = safeDefaults.m;
			if (m === 1) {
				if (typeof scalars !== 'bigint')
					throw new Error('expected bigint (m=1)');
				return clear(map([scalars]));
			}
			if (!Array.isArray(scalars))
				throw new Error('expected array of bigints');
			// RFC 9380 represents one GF(p^m) element as exactly m base-field scalars.
			if (scalars.length !== m)
				throw new Error(`expected array of ${m} bigints`);
			for (const i of scalars)
				if (typeof i !== 'bigint')
					throw new Error('expected array of bigints');
			return clear(map(scalars));
		},
		// hash_to_scalar can produce 0: https://www.rfc-editor.org/errata/eid8393
		// RFC 9380, draft-irtf-cfrg-bbs-signatures-08. Default scalar DST is the shared generic
		// `HashToScalar-` prefix above unless the caller overrides it per invocation.
		hashToScalar(msg, options) {
			// @ts-ignore
			const N = Point.Fn.ORDER;
			const opts = { ...safeDefaults, ...dstOverride(_DST_scalar, options), p: N, m: 1 };
			return hash_to_field(msg, 1, opts)[0][0];
		},
	});
}
function SWUFpSqrtRatio(Fp, Z) {
	// Fail with the usual field-shape error before touching pow/cmov on malformed field shims.
	const F = validateField(Fp);
	// Generic implementation
	const q = F.ORDER;
	let l = hash_to_curve_0n;
	for (let o = q - hash_to_curve_1n; o % hash_to_curve_2n === hash_to_curve_0n; o /= hash_to_curve_2n)
		l += hash_to_curve_1n;
	const c1 = l; // 1. c1, the largest integer such that 2^c1 divides q - 1.
	// We need 2n ** c1 and 2n ** (c1-1). We can't use **; but we can use <<.
	// 2n ** c1 == 2n << (c1-1)
	const _2n_pow_c1_1 = hash_to_curve_2n << (c1 - hash_to_curve_1n - hash_to_curve_1n);
	const _2n_pow_c1 = _2n_pow_c1_1 * hash_to_curve_2n;
	const c2 = (q - hash_to_curve_1n) / _2n_pow_c1; // 2. c2 = (q - 1) / (2^c1)  # Integer arithmetic
	const c3 = (c2 - hash_to_curve_1n) / hash_to_curve_2n; // 3. c3 = (c2 - 1) / 2            # Integer arithmetic
	const c4 = _2n_pow_c1 - hash_to_curve_1n; // 4. c4 = 2^c1 - 1                # Integer arithmetic
	const c5 = _2n_pow_c1_1; // 5. c5 = 2^(c1 - 1)                  # Integer arithmetic
	const c6 = F.pow(Z, c2); // 6. c6 = Z^c2
	const c7 = F.pow(Z, (c2 + hash_to_curve_1n) / hash_to_curve_2n); // 7. c7 = Z^((c2 + 1) / 2)
	// RFC 9380 Appendix F.2.1.1 defines sqrt_ratio(u, v) only for v != 0.
	// We keep v=0 on the regular result path with isValid=false instead of
	// throwing so the helper stays closer to the RFC's fixed control flow.
	let sqrtRatio = (u, v) => {
		let tv1 = c6; // 1. tv1 = c6
		let tv2 = F.pow(v, c4); // 2. tv2 = v^c4
		let tv3 = F.sqr(tv2); // 3. tv3 = tv2^2
		tv3 = F.mul(tv3, v); // 4. tv3 = tv3 * v
		let tv5 = F.mul(u, tv3); // 5. tv5 = u * tv3
		tv5 = F.pow(tv5, c3); // 6. tv5 = tv5^c3
		tv5 = F.mul(tv5, tv2); // 7. tv5 = tv5 * tv2
		tv2 = F.mul(tv5, v); // 8. tv2 = tv5 * v
		tv3 = F.mul(tv5, u); // 9. tv3 = tv5 * u
		let tv4 = F.mul(tv3, tv2); // 10. tv4 = tv3 * tv2
		tv5 = F.pow(tv4, c5); // 11. tv5 = tv4^c5
		let isQR = F.eql(tv5, F.ONE); // 12. isQR = tv5 == 1
		tv2 = F.mul(tv3, c7); // 13. tv2 = tv3 * c7
		tv5 = F.mul(tv4, tv1); // 14. tv5 = tv4 * tv1
		tv3 = F.cmov(tv2, tv3, isQR); // 15. tv3 = CMOV(tv2, tv3, isQR)
		tv4 = F.cmov(tv5, tv4, isQR); // 16. tv4 = CMOV(tv5, tv4, isQR)
		// 17. for i in (c1, c1 - 1, ..., 2):
		for (let i = c1; i > hash_to_curve_1n; i--) {
			let tv5 = i - hash_to_curve_2n; // 18.    tv5 = i - 2
			tv5 = hash_to_curve_2n << (tv5 - hash_to_curve_1n); // 19.    tv5 = 2^tv5
			let tvv5 = F.pow(tv4, tv5); // 20.    tv5 = tv4^tv5
			const e1 = F.eql(tvv5, F.ONE); // 21.    e1 = tv5 == 1
			tv2 = F.mul(tv3, tv1); // 22.    tv2 = tv3 * tv1
			tv1 = F.mul(tv1, tv1); // 23.    tv1 = tv1 * tv1
			tvv5 = F.mul(tv4, tv1); // 24.    tv5 = tv4 * tv1
			tv3 = F.cmov(tv2, tv3, e1); // 25.    tv3 = CMOV(tv2, tv3, e1)
			tv4 = F.cmov(tvv5, tv4, e1); // 26.    tv4 = CMOV(tv5, tv4, e1)
		}
		// RFC 9380 Appendix F.2.1.1 defines sqrt_ratio(u, v) for v != 0.
		// When u = 0 and v != 0, u / v = 0 is square and the computed root is
		// still 0, so widen only the final flag and keep the full control flow.
		return { isValid: !F.is0(v) && (isQR || F.is0(u)), value: tv3 };
	};
	if (F.ORDER % hash_to_curve_4n === hash_to_curve_3n) {
		// sqrt_ratio_3mod4(u, v)
		const c1 = (F.ORDER - hash_to_curve_3n) / hash_to_curve_4n; // 1. c1 = (q - 3) / 4     # Integer arithmetic
		const c2 = F.sqrt(F.neg(Z)); // 2. c2 = sqrt(-Z)
		sqrtRatio = (u, v) => {
			let tv1 = F.sqr(v); // 1. tv1 = v^2
			const tv2 = F.mul(u, v); // 2. tv2 = u * v
			tv1 = F.mul(tv1, tv2); // 3. tv1 = tv1 * tv2
			let y1 = F.pow(tv1, c1); // 4. y1 = tv1^c1
			y1 = F.mul(y1, tv2); // 5. y1 = y1 * tv2
			const y2 = F.mul(y1, c2); // 6. y2 = y1 * c2
			const tv3 = F.mul(F.sqr(y1), v); // 7. tv3 = y1^2; 8. tv3 = tv3 * v
			const isQR = F.eql(tv3, u); // 9. isQR = tv3 == u
			let y = F.cmov(y2, y1, isQR); // 10. y = CMOV(y2, y1, isQR)
			return { isValid: !F.is0(v) && isQR, value: y }; // 11. return (isQR, y) isQR ? y : y*c2
		};
	}
	// No curves uses that
	// if (Fp.ORDER % _8n === _5n) // sqrt_ratio_5mod8
	return sqrtRatio;
}
function hash_to_curve_mapToCurveSimpleSWU(Fp, opts) {
	const F = validateField(Fp);
	validateObject(opts, {}, {}, 'opts');
	const A = _getOwnOption(opts, 'A');
	const B = _getOwnOption(opts, 'B');
	const Z = _getOwnOption(opts, 'Z');
	if (!F.isValidNot0(A) || !F.isValidNot0(B) || !F.isValid(Z))
		throw new Error('mapToCurveSimpleSWU: invalid opts');
	// RFC 9380 \u00a76.6.2 and Appendix H.2 require:
	// 1. Z is non-square in F
	// 2. Z != -1 in F
	// 3. g(x) - Z is irreducible over F
	// 4. g(B / (Z * A)) is square in F
	// We can enforce 1, 2, and 4 with the current field API.
	// Criterion 3 is not checked here because generic `IField<T>` does not expose
	// polynomial-ring / irreducibility operations, and this helper is used for
	// both prime and extension fields.
	if (F.eql(Z, F.neg(F.ONE)) || FpIsSquare(F, Z))
		throw new Error('mapToCurveSimpleSWU: invalid opts');
	// Optional constant-time inverse provided by extension fields (Fp2._invCT); a field method, not
	// a user option, so it is read from the field object's prototype chain as usual.
	const invCT = F._invCT;
	if (invCT !== undefined && typeof invCT !== 'function')
		throw new TypeError('mapToCurveSimpleSWU: invalid field _invCT');
	// RFC 9380 Appendix H.2 criterion 4: g(B / (Z * A)) is square in F.
	// x = B / (Z * A)
	const x = F.mul(B, F.inv(F.mul(Z, A)));
	// g(x) = x^3 + A*x + B
	const gx = F.add(F.add(F.mul(F.sqr(x), x), F.mul(A, x)), B);
	if (!FpIsSquare(F, gx))
		throw new Error('mapToCurveSimpleSWU: invalid opts');
	const sqrtRatio = SWUFpSqrtRatio(F, Z);
	if (!F.isOdd)
		throw new Error('Field does not have .isOdd()');
	// Input: u, an element of F.
	// Output: (x, y), a point on E.
	return (u) => {
		// prettier-ignore
		let tv1, tv2, tv3, tv4, tv5, tv6, x, y;
		tv1 = F.sqr(u); // 1.  tv1 = u^2
		tv1 = F.mul(tv1, Z); // 2.  tv1 = Z * tv1
		tv2 = F.sqr(tv1); // 3.  tv2 = tv1^2
		tv2 = F.add(tv2, tv1); // 4.  tv2 = tv2 + tv1
		tv3 = F.add(tv2, F.ONE); // 5.  tv3 = tv2 + 1
		tv3 = F.mul(tv3, B); // 6.  tv3 = B * tv3
		tv4 = F.cmov(Z, F.neg(tv2), !F.eql(tv2, F.ZERO)); // 7.  tv4 = CMOV(Z, -tv2, tv2 != 0)
		tv4 = F.mul(tv4, A); // 8.  tv4 = A * tv4
		tv2 = F.sqr(tv3); // 9.  tv2 = tv3^2
		tv6 = F.sqr(tv4); // 10. tv6 = tv4^2
		tv5 = F.mul(tv6, A); // 11. tv5 = A * tv6
		tv2 = F.add(tv2, tv5); // 12. tv2 = tv2 + tv5
		tv2 = F.mul(tv2, tv3); // 13. tv2 = tv2 * tv3
		tv6 = F.mul(tv6, tv4); // 14. tv6 = tv6 * tv4
		tv5 = F.mul(tv6, B); // 15. tv5 = B * tv6
		tv2 = F.add(tv2, tv5); // 16. tv2 = tv2 + tv5
		x = F.mul(tv1, tv3); // 17.   x = tv1 * tv3
		const { isValid, value } = sqrtRatio(tv2, tv6); // 18. (is_gx1_square, y1) = sqrt_ratio(tv2, tv6)
		y = F.mul(tv1, u); // 19.   y = tv1 * u  -> Z * u^3 * y1
		y = F.mul(y, value); // 20.   y = y * y1
		x = F.cmov(x, tv3, isValid); // 21.   x = CMOV(x, tv3, is_gx1_square)
		y = F.cmov(y, value, isValid); // 22.   y = CMOV(y, y1, is_gx1_square)
		const e1 = F.isOdd(u) === F.isOdd(y); // 23.  e1 = sgn0(u) == sgn0(y)
		y = F.cmov(F.neg(y), y, e1); // 24.   y = CMOV(-y, y, e1)
		// RFC 9380 inv0 uses a public exponent. tv4 can depend on a secret OPRF input, so invert in
		// constant time: extension fields that provide a cheaper constant-time inverse (Fp2 via its
		// norm) use it; prime fields raise to p - 2.
		const tv4Inv = invCT ? invCT.call(F, tv4) : F.pow(tv4, F.ORDER - hash_to_curve_2n);
		x = F.mul(x, tv4Inv); // 25.   x = x / tv4
		return { x, y };
	};
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/montgomery.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



const montgomery_0n = /* @__PURE__ */ BigInt(0);
const montgomery_1n = /* @__PURE__ */ BigInt(1);
const montgomery_2n = /* @__PURE__ */ BigInt(2);
// cswap from RFC7748 "example code", adapted to BigInt.
//
// RFC: "dummy = mask(swap) AND (x_2 XOR x_3), where mask(swap) is the all-1 or all-0 word of the
// same length as x_2 and x_3". On fixed-width machine words both cases cost the same. BigInt has
// no fixed width, so a {0n, 1n} selector does not: V8 short-circuits `0n * v` - and, identically,
// `0n & v`, `v + 0n`, `v - 0n` - to a no-op, while `1n * v` is a real multiply. The ladder calls
// this with swap = k_t XOR k_(t+1), which would make total running time a linear function of how
// often adjacent bits of the secret scalar differ: remotely measurable, and worth ~4 bits of a
// long-term key.
//
// So select with a full-width mask instead, and interpolate rather than mask off a dummy.
function cmask(P, swap) {
	return P + swap - ((swap >> montgomery_1n) << montgomery_1n);
}
function cswap(P) {
	const offset = BigInt(6) * P;
	return (mask, x_2, x_3) => {
		const sum = x_2 + x_3;
		const d = offset + x_3 - x_2;
		const a = (d * mask + x_2) % P;
		return { x_2: a, x_3: sum - a };
	};
}
const __TEST = /* @__PURE__ */ Object.freeze({
	cmask,
	cswap,
});
function validateOpts(curve) {
	// Validate constructor config eagerly, but do not call user-provided hooks here:
	// `randomBytes` may be transcript-backed or otherwise contextual. Runtime type checks are
	// enough to fail fast on malformed configs without consuming user state.
	curves_utils_validateObject(curve, {
		P: 'bigint',
		type: 'string',
		adjustScalarBytes: 'function',
		powPminus2: 'function',
	}, {
		randomBytes: 'function',
		scalarMultBase: 'function',
	});
	const c = curve;
	// Snapshot validated fields; optional hooks are read as own properties so Object.prototype
	// pollution is never consumed.
	return Object.freeze({
		...c,
		P: c.P,
		type: c.type,
		adjustScalarBytes: c.adjustScalarBytes,
		powPminus2: c.powPminus2,
		randomBytes: curves_utils_getOwnOption(c, 'randomBytes'),
		scalarMultBase: curves_utils_getOwnOption(c, 'scalarMultBase'),
	});
}
function montgomery(curveDef) {
	const CURVE = validateOpts(curveDef);
	const { P, type, adjustScalarBytes, powPminus2, randomBytes: rand } = CURVE;
	const mulBaseHook = CURVE.scalarMultBase;
	const is25519 = type === 'x25519';
	if (!is25519 && type !== 'x448')
		throw new Error('invalid type');
	const randomBytes_ = rand === undefined ? curves_utils_randomBytes : rand;
	const montgomeryBits = is25519 ? 255 : 448;
	const swap = cswap(P);
	const fieldLen = is25519 ? 32 : 56;
	const Gu = is25519 ? BigInt(9) : BigInt(5);
	// RFC 7748 #5:
	// The constant a24 is (486662 - 2) / 4 = 121665 for curve25519/X25519 and
	// (156326 - 2) / 4 = 39081 for curve448/X448
	// const a = is25519 ? 486662n : 156326n;
	const a24 = is25519 ? BigInt(121665) : BigInt(39081);
	// RFC: x25519 "the resulting integer is of the form 2^254 plus
	// eight times a value between 0 and 2^251 - 1 (inclusive)"
	// x448: "2^447 plus four times a value between 0 and 2^445 - 1 (inclusive)"
	const minScalar = is25519 ? montgomery_2n ** BigInt(254) : montgomery_2n ** BigInt(447);
	const maxAdded = is25519
		? BigInt(8) * (montgomery_2n ** BigInt(251) - montgomery_1n)
		: BigInt(4) * (montgomery_2n ** BigInt(445) - montgomery_1n);
	const maxScalar = minScalar + maxAdded + montgomery_1n; // (inclusive)
	const modP = (n) => modular_mod(n, P);
	const GuBytes = encodeU(Gu);
	function encodeU(u) {
		return numberToBytesLE(modP(u), fieldLen);
	}
	function decodeU(u) {
		const _u = curves_utils_copyBytes(curves_utils_abytes(u, fieldLen, 'uCoordinate'));
		// RFC: When receiving such an array, implementations of X25519
		// (but not X448) MUST mask the most significant bit in the final byte.
		if (is25519)
			_u[31] &= 127; // 0b0111_1111
		// RFC: Implementations MUST accept non-canonical values and process them as
		// if they had been reduced modulo the field prime.  The non-canonical
		// values are 2^255 - 19 through 2^255 - 1 for X25519 and 2^448 - 2^224
		// - 1 through 2^448 - 1 for X448.
		return modP(bytesToNumberLE(_u));
	}
	function decodeScalar(scalar) {
		return bytesToNumberLE(adjustScalarBytes(curves_utils_copyBytes(curves_utils_abytes(scalar, fieldLen, 'scalar'))));
	}
	const lowOrderU = new Set(is25519
		? [
			montgomery_0n,
			montgomery_1n,
			P - montgomery_1n,
			BigInt('325606250916557431795983626356110631294008115727848805560023387167927233504'),
			BigInt('39382357235489614581723060781553021112529911719440698176882885853963445705823'),
		]
		: [montgomery_0n, montgomery_1n, P - montgomery_1n]);
	function scalarMult(scalar, u) {
		// Some public keys are useless, of low-order. Curve author doesn't think
		// it needs to be validated, but we do it nonetheless.
		// https://cr.yp.to/ecdh.html#validate
		//
		// Reject them BEFORE the ladder. RFC 7748 #6.1 also permits detecting them from the
		// all-zero output, but that first runs all 255 rounds against the long-term secret,
		// handing an unauthenticated attacker a free timing oracle. Low-order inputs also drive
		// the ladder into a degenerate state (x_2 + z_2 === 0) whose extra zero-operand
		// multiplications amplify any residual key-dependent timing.
		const pointU = decodeU(u);
		if (lowOrderU.has(pointU))
			throw new Error('invalid private or public key received');
		const pu = montgomeryLadder(pointU, decodeScalar(scalar));
		// Unreachable for RFC 7748 clamped scalars, which are cofactor multiples smaller than the
		// group order; kept because adjustScalarBytes is caller-supplied.
		if (pu === montgomery_0n)
			throw new Error('invalid private or public key received');
		return encodeU(pu);
	}
	// Computes public key from private. By doing scalar multiplication of base point.
	// With a curve-provided fixed-base hook (Edwards tables), the ladder is skipped, but the
	// contract \u2014 scalar validation, low-order rejection, encoding \u2014 stays identical.
	function scalarMultBase(scalar) {
		if (mulBaseHook === undefined)
			return scalarMult(scalar, GuBytes);
		const k = decodeScalar(scalar);
		aInRange('scalar', k, minScalar, maxScalar);
		const pu = modP(mulBaseHook(k));
		if (pu === montgomery_0n)
			throw new Error('invalid private or public key received');
		return encodeU(pu);
	}
	const getPublicKey = scalarMultBase;
	const getSharedSecret = scalarMult;
	function montgomeryLadder(u, scalar) {
		aInRange('u', u, montgomery_0n, P);
		aInRange('scalar', scalar, minScalar, maxScalar);
		const k = scalar;
		// Use a full-width representative so the z_3 product needs reduction for every
		// nonzero factor, even when the peer sends a small u. Keep x_3 reduced for cswap().
		const x_1 = P + u;
		let x_2 = montgomery_1n;
		let z_2 = montgomery_0n;
		let x_3 = u;
		let z_3 = montgomery_1n;
		// The RFC tracks `swap` across rounds to hold k_t XOR k_(t+1); the low bit of `kx >> t` is
		// the same value, without the carried state. aInRange above pins bit (montgomeryBits - 1)
		// of k set and everything above it clear, so `kx >> t` is never zero and its width is a
		// function of t alone - never of a secret bit.
		const kx = k ^ (k >> montgomery_1n);
		for (let t = BigInt(montgomeryBits - 1); t >= montgomery_0n; t--) {
			const mask = cmask(P, kx >> t);
			({ x_2, x_3 } = swap(mask, x_2, x_3));
			({ x_2: z_2, x_3: z_3 } = swap(mask, z_2, z_3));
			const A = x_2 + z_2;
			const AA = modP(A * A);
			const B = x_2 - z_2;
			const BB = modP(B * B);
			const E = AA - BB;
			const C = x_3 + z_3;
			const D = x_3 - z_3;
			const DA = modP(D * A);
			const CB = modP(C * B);
			const dacb = DA + CB;
			const da_cb = DA - CB;
			x_3 = modP(dacb * dacb);
			z_3 = modP(x_1 * modP(da_cb * da_cb));
			x_2 = modP(AA * BB);
			z_2 = modP(E * (AA + modP(a24 * E)));
		}
		// trailing cswap: the RFC's `swap` holds k_0 here, which is the low bit of k
		const mask = cmask(P, k);
		({ x_2, x_3 } = swap(mask, x_2, x_3));
		({ x_2: z_2, x_3: z_3 } = swap(mask, z_2, z_3));
		const z2 = powPminus2(z_2); // `Fp.pow(x, P - _2n)` is much slower equivalent
		return modP(x_2 * z2); // Return x_2 * (z_2^(p - 2))
	}
	const lengths = {
		secretKey: fieldLen,
		publicKey: fieldLen,
		seed: fieldLen,
	};
	const randomSecretKey = (seed) => {
		seed = seed === undefined ? randomBytes_(fieldLen) : seed;
		curves_utils_abytes(seed, lengths.seed, 'seed');
		// Reuse caller-supplied seed bytes verbatim; clamping is deferred until
		// decodeScalar(...) when the secret key is actually used.
		return seed;
	};
	const utils = { randomSecretKey };
	Object.freeze(lengths);
	Object.freeze(utils);
	return Object.freeze({
		keygen: createKeygen(randomSecretKey, getPublicKey),
		getSharedSecret,
		getPublicKey,
		scalarMult,
		scalarMultBase,
		utils,
		GuBytes: GuBytes.slice(),
		lengths,
	});
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/ed25519.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */










// prettier-ignore
const ed25519_0n = /* @__PURE__ */ BigInt(0), ed25519_1n = /* @__PURE__ */ BigInt(1), ed25519_2n = /* @__PURE__ */ BigInt(2), ed25519_3n = /* @__PURE__ */ BigInt(3);
// prettier-ignore
const ed25519_5n = /* @__PURE__ */ BigInt(5), ed25519_8n = /* @__PURE__ */ BigInt(8);
// P = 2n**255n - 19n
const ed25519_CURVE_p = /* @__PURE__ */ BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed');
// N = 2n**252n + 27742317777372353535851937790883648493n
// a = Fp.create(BigInt(-1))
// d = -121665/121666 a.k.a. Fp.neg(121665 * Fp.inv(121666))
const ed25519_CURVE = /* @__PURE__ */ (() => ({
	p: ed25519_CURVE_p,
	n: BigInt('0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed'),
	h: ed25519_8n,
	a: BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec'),
	d: BigInt('0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3'),
	Gx: BigInt('0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d608f25d51a'),
	Gy: BigInt('0x6666666666666666666666666666666666666666666666666666666666666658'),
}))();
function ed25519_pow_2_252_3(x) {
	// prettier-ignore
	const _10n = BigInt(10), _20n = BigInt(20), _40n = BigInt(40), _80n = BigInt(80);
	const P = ed25519_CURVE_p;
	const x2 = (x * x) % P;
	const b2 = (x2 * x) % P; // x^3, 11
	const b4 = (pow2(b2, ed25519_2n, P) * b2) % P; // x^15, 1111
	const b5 = (pow2(b4, ed25519_1n, P) * x) % P; // x^31
	const b10 = (pow2(b5, ed25519_5n, P) * b5) % P;
	const b20 = (pow2(b10, _10n, P) * b10) % P;
	const b40 = (pow2(b20, _20n, P) * b20) % P;
	const b80 = (pow2(b40, _40n, P) * b40) % P;
	const b160 = (pow2(b80, _80n, P) * b80) % P;
	const b240 = (pow2(b160, _80n, P) * b80) % P;
	const b250 = (pow2(b240, _10n, P) * b10) % P;
	const pow_p_5_8 = (pow2(b250, ed25519_2n, P) * x) % P;
	// ^ This is x^((p-5)/8); multiply by x once more to get x^((p+3)/8).
	return { pow_p_5_8, b2 };
}
// Mutates and returns the provided 32-byte buffer in place.
function adjustScalarBytes(bytes) {
	// Section 5: For X25519, in order to decode 32 random bytes as an integer scalar,
	// set the three least significant bits of the first byte
	bytes[0] &= 248; // 0b1111_1000
	// and the most significant bit of the last to zero,
	bytes[31] &= 127; // 0b0111_1111
	// set the second most significant bit of the last byte to 1
	bytes[31] |= 64; // 0b0100_0000
	return bytes;
}
// \u221a(-1) aka \u221a(a) aka 2^((p-1)/4)
// Fp.sqrt(Fp.neg(1))
const ED25519_SQRT_M1 = /* @__PURE__ */ BigInt('19681161376707505956807079304988542015446066515923890162744021073123829784752');
// sqrt(u/v). Returns `{ isValid, value }`; on non-squares `value` is still a
// dummy root-shaped field element so callers can stay constant-time.
function uvRatio(u, v) {
	const P = ed25519_CURVE_p;
	const v3 = modular_mod(v * v * v, P); // v\u00b3
	const v7 = modular_mod(v3 * v3 * v, P); // v\u2077
	// (p+3)/8 and (p-5)/8
	const pow = ed25519_pow_2_252_3(u * v7).pow_p_5_8;
	let x = modular_mod(u * v3 * pow, P); // (uv\u00b3)(uv\u2077)^(p-5)/8
	const vx2 = modular_mod(v * x * x, P); // vx\u00b2
	const root1 = x; // First root candidate
	const root2 = modular_mod(x * ED25519_SQRT_M1, P); // Second root candidate
	const useRoot1 = vx2 === u; // If vx\u00b2 = u (mod p), x is a square root
	const useRoot2 = vx2 === modular_mod(-u, P); // If vx\u00b2 = -u, set x <-- x * 2^((p-1)/4)
	const noRoot = vx2 === modular_mod(-u * ED25519_SQRT_M1, P); // There is no valid root, vx\u00b2 = -u\u221a(-1)
	if (useRoot1)
		x = root1;
	if (useRoot2 || noRoot)
		x = root2; // We return root2 anyway, for const-time
	if (isNegativeLE(x, P))
		x = modular_mod(-x, P);
	return { isValid: useRoot1 || useRoot2, value: x };
}
const ed25519_Point = /* @__PURE__ */ edwards(ed25519_CURVE, { uvRatio });
// Public field alias stays stricter than the RFC 8032 Appendix A sample code:
// `Fp.inv(0)` throws instead of returning `0`.
const Fp = /* @__PURE__ */ (() => ed25519_Point.Fp)();
function toMontgomery(point) {
	// Birational map from Ed25519 to Curve25519 / X25519:
	//   (u, v) = ((1 + y) / (1 - y), sqrt(-486664) * u / x)
	//   (x, y) = (sqrt(-486664) * u / v, (u - 1) / (u + 1))
	const { y } = point;
	return Fp.toBytes(Fp.div(ed25519_1n + y, ed25519_1n - y));
}
function toMontgomerySecret(secretKey) {
	const size = ed25519_Point.Fp.BYTES;
	utils_abytes(secretKey, size);
	return adjustScalarBytes(sha2_sha512(secretKey.subarray(0, size))).slice(0, size);
}
const Fn = /* @__PURE__ */ (() => ed25519_Point.Fn)();
// RFC 8032 `dom2` helper for ctx/ph variants only. Plain Ed25519 keeps the
// empty-domain path in `ed()` and would be wrong if routed through this helper.
function ed25519_domain(data, ctx, phflag) {
	if (ctx.length > 255)
		throw new RangeError('Context is too big');
	if (!phflag && ctx.length === 0)
		throw new RangeError('Ed25519ctx context must not be empty');
	return utils_concatBytes(utils_asciiToBytes('SigEd25519 no Ed25519 collisions'), new Uint8Array([phflag ? 1 : 0, ctx.length]), ctx, data);
}
function ed(opts) {
	// Ed25519 keeps ZIP-215 default verification semantics for consensus compatibility.
	return eddsa(ed25519_Point, sha2_sha512, Object.assign({ adjustScalarBytes, toMontgomery, toMontgomerySecret, zip215: true }, opts));
}
const ed25519 = /* @__PURE__ */ ed({});
const ed25519ctx = /* @__PURE__ */ ed({ domain: ed25519_domain });
const ed25519ph = /* @__PURE__ */ ed({ domain: ed25519_domain, prehash: sha2_sha512 });
const ed25519_FROST = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createFROST({
	name: 'FROST-ED25519-SHA512-v1',
	Point: ed25519_Point,
	validatePoint: (p) => {
		p.assertValidity();
		if (!p.isTorsionFree())
			throw new RangeError('bad point: not torsion-free');
	},
	hash: sha512,
	// RFC 9591 keeps H2 undecorated here for RFC 8032 compatibility. In createFROST(),
	// `H2: ''` becomes an empty DST prefix; the built-in hashToScalar fallback treats
	// that the same as omitted DST, even though custom hooks can still observe the empty bag.
	H2: '',
}))()));
const x25519 = /* @__PURE__ */ (() => {
	const P = ed25519_CURVE_p;
	const powPminus2 = (x) => {
		// x^(p-2) aka x^(2^255-21)
		const { pow_p_5_8, b2 } = ed25519_pow_2_252_3(x);
		return modular_mod(pow2(pow_p_5_8, ed25519_3n, P) * b2, P);
	};
	return montgomery({
		P,
		type: 'x25519',
		powPminus2,
		adjustScalarBytes,
		// ~3x faster fixed-base: [k]B on the birationally-equivalent Edwards curve using cached
		// base tables, mapped back via u = (1+y)/(1-y) = (Z+Y)/(Z-Y) with one Fermat inversion.
		// Same construction as libsodium's crypto_scalarmult_curve25519_base.
		scalarMultBase: (k) => {
			// Clamped k (\u22482^254) exceeds n, but B has prime order n, so [k]B == [k mod n]B.
			const kn = modular_mod(k, ed25519_Point.Fn.ORDER);
			// k \u2261 0 (mod n): [k]B is the point at infinity, whose u is 0 in the x-only ladder;
			// returning 0 makes montgomery() reject it exactly like the ladder path.
			if (kn === ed25519_0n)
				return ed25519_0n;
			const p = ed25519_Point.BASE.multiply(kn);
			// Z-Y == 0 only at the identity, which kn != 0 excludes.
			return modular_mod((p.Z + p.Y) * powPminus2(modular_mod(p.Z - p.Y, P)), P);
		},
	});
})();
// Hash To Curve Elligator2 Map (NOTE: different from ristretto255 elligator)
// RFC 9380 Appendix G.2.2 / Err4730 requires `sgn0(c1) = 0` for the Edwards
// map constant below, so use the even root explicitly.
// 1. c1 = (q + 3) / 8 # Integer arithmetic
const ELL2_C1 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => (ed25519_CURVE_p + ed25519_3n) / ed25519_8n)()));
const ELL2_C2 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => Fp.pow(ed25519_2n, ELL2_C1))())); // 2. c2 = 2^c1
const ELL2_C3 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => Fp.sqrt(Fp.neg(Fp.ONE)))())); // 3. c3 = sqrt(-1)
const ELL2_J = /* @__PURE__ */ (/* unused pure expression or super */ null && (BigInt(486662)));
// prettier-ignore
function _map_to_curve_elligator2_curve25519(u) {
	// 4. c4 = (q - 5) / 8: tv2^c4 below reuses the ed25519_pow_2_252_3 addition chain,
	// whose pow_p_5_8 output is exactly x^((p-5)/8).
	let tv1 = Fp.sqr(u); //  1.  tv1 = u^2
	tv1 = Fp.mul(tv1, ed25519_2n); //  2.  tv1 = 2 * tv1
	// 3. xd = tv1 + 1 # Nonzero: -1 is square (mod p), tv1 is not
	let xd = Fp.add(tv1, Fp.ONE);
	let x1n = Fp.neg(ELL2_J); //  4.  x1n = -J              # x1 = x1n / xd = -J / (1 + 2 * u^2)
	let tv2 = Fp.sqr(xd); //  5.  tv2 = xd^2
	let gxd = Fp.mul(tv2, xd); //  6.  gxd = tv2 * xd        # gxd = xd^3
	let gx1 = Fp.mul(tv1, ELL2_J); //  7.  gx1 = J * tv1         # x1n + J * xd
	gx1 = Fp.mul(gx1, x1n); //  8.  gx1 = gx1 * x1n       # x1n^2 + J * x1n * xd
	gx1 = Fp.add(gx1, tv2); //  9.  gx1 = gx1 + tv2       # x1n^2 + J * x1n * xd + xd^2
	gx1 = Fp.mul(gx1, x1n); //  10. gx1 = gx1 * x1n       # x1n^3 + J * x1n^2 * xd + x1n * xd^2
	let tv3 = Fp.sqr(gxd); //  11. tv3 = gxd^2
	tv2 = Fp.sqr(tv3); //  12. tv2 = tv3^2           # gxd^4
	tv3 = Fp.mul(tv3, gxd); //  13. tv3 = tv3 * gxd       # gxd^3
	tv3 = Fp.mul(tv3, gx1); //  14. tv3 = tv3 * gx1       # gx1 * gxd^3
	tv2 = Fp.mul(tv2, tv3); //  15. tv2 = tv2 * tv3       # gx1 * gxd^7
	let y11 = ed25519_pow_2_252_3(tv2).pow_p_5_8; //  16. y11 = tv2^c4  # (gx1 * gxd^7)^((p - 5) / 8)
	y11 = Fp.mul(y11, tv3); //  17. y11 = y11 * tv3       # gx1*gxd^3*(gx1*gxd^7)^((p-5)/8)
	let y12 = Fp.mul(y11, ELL2_C3); //  18. y12 = y11 * c3
	tv2 = Fp.sqr(y11); //  19. tv2 = y11^2
	tv2 = Fp.mul(tv2, gxd); //  20. tv2 = tv2 * gxd
	let e1 = Fp.eql(tv2, gx1); //  21.  e1 = tv2 == gx1
	// 22. y1 = CMOV(y12, y11, e1) # If g(x1) is square, this is its sqrt
	let y1 = Fp.cmov(y12, y11, e1);
	let x2n = Fp.mul(x1n, tv1); //  23. x2n = x1n * tv1       # x2 = x2n / xd = 2 * u^2 * x1n / xd
	let y21 = Fp.mul(y11, u); //  24. y21 = y11 * u
	y21 = Fp.mul(y21, ELL2_C2); //  25. y21 = y21 * c2
	let y22 = Fp.mul(y21, ELL2_C3); //  26. y22 = y21 * c3
	let gx2 = Fp.mul(gx1, tv1); //  27. gx2 = gx1 * tv1       # g(x2) = gx2 / gxd = 2 * u^2 * g(x1)
	tv2 = Fp.sqr(y21); //  28. tv2 = y21^2
	tv2 = Fp.mul(tv2, gxd); //  29. tv2 = tv2 * gxd
	let e2 = Fp.eql(tv2, gx2); //  30.  e2 = tv2 == gx2
	// 31. y2 = CMOV(y22, y21, e2) # If g(x2) is square, this is its sqrt
	let y2 = Fp.cmov(y22, y21, e2);
	tv2 = Fp.sqr(y1); //  32. tv2 = y1^2
	tv2 = Fp.mul(tv2, gxd); //  33. tv2 = tv2 * gxd
	let e3 = Fp.eql(tv2, gx1); //  34.  e3 = tv2 == gx1
	let xn = Fp.cmov(x2n, x1n, e3); //  35.  xn = CMOV(x2n, x1n, e3)  # If e3, x = x1, else x = x2
	let y = Fp.cmov(y2, y1, e3); //  36.   y = CMOV(y2, y1, e3)    # If e3, y = y1, else y = y2
	let e4 = Fp.isOdd(y); //  37.  e4 = sgn0(y) == 1        # Fix sign of y
	y = Fp.cmov(y, Fp.neg(y), e3 !== e4); //  38.   y = CMOV(y, -y, e3 XOR e4)
	return { xMn: xn, xMd: xd, yMn: y, yMd: ed25519_1n }; //  39. return (xn, xd, y, 1)
}
// sgn0(c1) MUST equal 0
const ELL2_C1_EDWARDS = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => FpSqrtEven(Fp, Fp.neg(BigInt(486664))))()));
function map_to_curve_elligator2_edwards25519(u) {
	// 1. (xMn, xMd, yMn, yMd) = map_to_curve_elligator2_curve25519(u)
	const { xMn, xMd, yMn, yMd } = _map_to_curve_elligator2_curve25519(u);
	// map_to_curve_elligator2_curve25519(u)
	let xn = Fp.mul(xMn, yMd); //  2.  xn = xMn * yMd
	xn = Fp.mul(xn, ELL2_C1_EDWARDS); //  3.  xn = xn * c1
	let xd = Fp.mul(xMd, yMn); //  4.  xd = xMd * yMn    # xn / xd = c1 * xM / yM
	let yn = Fp.sub(xMn, xMd); //  5.  yn = xMn - xMd
	// 6. yd = xMn + xMd # (n / d - 1) / (n / d + 1) = (n - d) / (n + d)
	let yd = Fp.add(xMn, xMd);
	let tv1 = Fp.mul(xd, yd); //  7. tv1 = xd * yd
	let e = Fp.eql(tv1, Fp.ZERO); //  8.   e = tv1 == 0
	xn = Fp.cmov(xn, Fp.ZERO, e); //  9.  xn = CMOV(xn, 0, e)
	xd = Fp.cmov(xd, Fp.ONE, e); //  10. xd = CMOV(xd, 1, e)
	yn = Fp.cmov(yn, Fp.ONE, e); //  11. yn = CMOV(yn, 1, e)
	yd = Fp.cmov(yd, Fp.ONE, e); //  12. yd = CMOV(yd, 1, e)
	const [xd_inv, yd_inv] = FpInvertBatch(Fp, [xd, yd], true); // batch division
	// Noble normalizes the RFC rational representation to affine `{ x, y }`
	// before returning from the internal helper.
	return { x: Fp.mul(xn, xd_inv), y: Fp.mul(yn, yd_inv) }; //  13. return (xn, xd, yn, yd)
}
const ed25519_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createHasher(ed25519_Point, (scalars) => map_to_curve_elligator2_edwards25519(scalars[0]), {
	DST: 'edwards25519_XMD:SHA-512_ELL2_RO_',
	encodeDST: 'edwards25519_XMD:SHA-512_ELL2_NU_',
	p: ed25519_CURVE_p,
	m: 1,
	k: 128,
	expand: 'xmd',
	hash: sha512,
}))()));
// \u221a(-1) aka \u221a(a) aka 2^((p-1)/4)
const SQRT_M1 = ED25519_SQRT_M1;
// \u221a(ad - 1)
const SQRT_AD_MINUS_ONE = /* @__PURE__ */ BigInt('25063068953384623474111414158702152701244531502492656460079210482610430750235');
// 1 / \u221a(a-d)
const INVSQRT_A_MINUS_D = /* @__PURE__ */ BigInt('54469307008909316920995813868745141605393597292927456921205312896311721017578');
// 1-d\u00b2
const ONE_MINUS_D_SQ = /* @__PURE__ */ BigInt('1159843021668779879193775521855586647937357759715417654439879720876111806838');
// (d-1)\u00b2
const D_MINUS_ONE_SQ = /* @__PURE__ */ BigInt('40440834346308536858101042469323190826248399146238708352240133220865137265952');
// `SQRT_RATIO_M1(1, number)` specialization. Returns `{ isValid, value }`,
// where non-squares get the nonnegative `sqrt(SQRT_M1 / number)` branch.
const invertSqrt = (number) => uvRatio(ed25519_1n, number);
const MAX_255B = /* @__PURE__ */ BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff');
// RFC 9496 \u00a74.3.4 MAP parser: masks bit 255 and reduces modulo p for element
// derivation. The decode path has the opposite contract and rejects that bit.
const bytes255ToNumberLE = (bytes) => Fp.create(bytesToNumberLE(bytes) & MAX_255B);
function calcElligatorRistrettoMap(r0) {
	const { d } = ed25519_CURVE;
	const r = Fp.mul(Fp.mulN(SQRT_M1, r0), r0); // 1
	const Ns = Fp.mul(Fp.addN(r, ed25519_1n), ONE_MINUS_D_SQ); // 2
	let c = BigInt(-1); // 3
	const D = Fp.mul(Fp.subN(c, Fp.mulN(d, r)), Fp.add(r, d)); // 4
	let { isValid: Ns_D_is_sq, value: s } = uvRatio(Ns, D); // 5
	let s_ = Fp.mul(s, r0); // 6
	if (!Fp.isOdd(s_))
		s_ = Fp.neg(s_);
	if (!Ns_D_is_sq)
		s = s_; // 7
	if (!Ns_D_is_sq)
		c = r; // 8
	const Nt = Fp.sub(Fp.mulN(Fp.mulN(c, Fp.subN(r, ed25519_1n)), D_MINUS_ONE_SQ), D); // 9
	const s2 = Fp.sqrN(s);
	const W0 = Fp.mul(Fp.addN(s, s), D); // 10
	const W1 = Fp.mul(Nt, SQRT_AD_MINUS_ONE); // 11
	const W2 = Fp.sub(ed25519_1n, s2); // 12
	const W3 = Fp.add(ed25519_1n, s2); // 13
	return new ed25519_Point(Fp.mul(W0, W3), Fp.mul(W2, W1), Fp.mul(W1, W3), Fp.mul(W0, W2));
}
class _RistrettoPoint extends PrimeEdwardsPoint {
	// Do NOT change syntax: the following gymnastics is done,
	// because typescript strips comments, which makes bundlers disable tree-shaking.
	// prettier-ignore
	static BASE = 
	/* @__PURE__ */ (() => new _RistrettoPoint(ed25519_Point.BASE))();
	// prettier-ignore
	static ZERO = 
	/* @__PURE__ */ (() => new _RistrettoPoint(ed25519_Point.ZERO))();
	// prettier-ignore
	static Fp = 
	/* @__PURE__ */ (() => Fp)();
	// prettier-ignore
	static Fn = 
	/* @__PURE__ */ (() => Fn)();
	constructor(ep) {
		super(ep);
	}
	static fromAffine(ap) {
		return new _RistrettoPoint(ed25519_Point.fromAffine(ap));
	}
	assertSame(other) {
		if (!(other instanceof _RistrettoPoint))
			throw new Error('RistrettoPoint expected');
	}
	init(ep) {
		return new _RistrettoPoint(ep);
	}
	static fromBytes(bytes) {
		utils_abytes(bytes, 32);
		const { a, d } = ed25519_CURVE;
		const s = bytes255ToNumberLE(bytes);
		// 1. Check that s_bytes is the canonical encoding of a field element, or else abort.
		// 3. Check that s is non-negative, or else abort
		if (!curves_utils_equalBytes(Fp.toBytes(s), bytes) || Fp.isOdd(s))
			throw new Error('invalid ristretto255 encoding 1');
		const s2 = Fp.sqr(s);
		const u1 = Fp.add(ed25519_1n, Fp.mulN(a, s2)); // 4 (a is -1)
		const u2 = Fp.sub(ed25519_1n, Fp.mulN(a, s2)); // 5
		const u1_2 = Fp.sqr(u1);
		const u2_2 = Fp.sqr(u2);
		const v = Fp.sub(Fp.mulN(Fp.mulN(a, d), u1_2), u2_2); // 6
		const { isValid, value: I } = invertSqrt(Fp.mul(v, u2_2)); // 7
		const Dx = Fp.mul(I, u2); // 8
		const Dy = Fp.mul(Fp.mulN(I, Dx), v); // 9
		let x = Fp.mul(Fp.addN(s, s), Dx); // 10
		if (Fp.isOdd(x))
			x = Fp.neg(x); // 10
		const y = Fp.mul(u1, Dy); // 11
		const t = Fp.mul(x, y); // 12
		if (!isValid || Fp.isOdd(t) || Fp.is0(y))
			throw new Error('invalid ristretto255 encoding 2');
		return new _RistrettoPoint(new ed25519_Point(x, y, Fp.ONE, t));
	}
	static fromHex(hex) {
		return _RistrettoPoint.fromBytes(hexToBytes(hex));
	}
	toBytes() {
		let { X, Y, Z, T } = this.ep;
		const u1 = Fp.mul(Fp.add(Z, Y), Fp.sub(Z, Y)); // 1
		const u2 = Fp.mul(X, Y); // 2
		// Square root always exists
		const u2sq = Fp.sqr(u2);
		const { value: invsqrt } = invertSqrt(Fp.mul(u1, u2sq)); // 3
		const D1 = Fp.mul(invsqrt, u1); // 4
		const D2 = Fp.mul(invsqrt, u2); // 5
		const zInv = Fp.mul(Fp.mulN(D1, D2), T); // 6
		let D; // 7
		if (Fp.isOdd(Fp.mul(T, zInv))) {
			let _x = Fp.mul(Y, SQRT_M1);
			let _y = Fp.mul(X, SQRT_M1);
			X = _x;
			Y = _y;
			D = Fp.mul(D1, INVSQRT_A_MINUS_D);
		}
		else {
			D = D2; // 8
		}
		if (Fp.isOdd(Fp.mul(X, zInv)))
			Y = Fp.neg(Y); // 9
		let s = Fp.mul(Fp.subN(Z, Y), D); // 10 (check footer's note, no sqrt(-a))
		if (Fp.isOdd(s))
			s = Fp.neg(s);
		return Fp.toBytes(s); // 11
	}
	equals(other) {
		this.assertSame(other);
		const { X: X1, Y: Y1 } = this.ep;
		const { X: X2, Y: Y2 } = other.ep;
		// (x1 * y2 == y1 * x2) | (y1 * y2 == x1 * x2)
		const one = Fp.eql(Fp.mul(X1, Y2), Fp.mul(Y1, X2));
		const two = Fp.eql(Fp.mul(Y1, Y2), Fp.mul(X1, X2));
		return one || two;
	}
	is0() {
		return this.equals(_RistrettoPoint.ZERO);
	}
}
const ristretto255 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	Object.freeze(_RistrettoPoint.BASE);
	Object.freeze(_RistrettoPoint.ZERO);
	Object.freeze(_RistrettoPoint.prototype);
	Object.freeze(_RistrettoPoint);
	return Object.freeze({ Point: _RistrettoPoint });
})()));
const ristretto255_hasher = 
/* @__PURE__ */ Object.freeze({
	Point: _RistrettoPoint,
	hashToCurve(msg, options) {
		// == 'hash_to_ristretto255'
		// Preserve explicit empty/invalid DST overrides so expand_message_xmd() can reject them.
		const DST = _getDST('ristretto255_XMD:SHA-512_R255MAP_RO_', options);
		const xmd = expand_message_xmd(msg, DST, 64, sha2_sha512, _getAllowEmptyDST(options));
		// NOTE: RFC 9380 incorrectly calls this function `ristretto255_map`.
		// In RFC 9496, `map` was the per-point function inside the construction.
		// That also led to confusion that `ristretto255_map` is `mapToCurve`.
		// It is not: it is the older hash-to-curve construction.
		return ristretto255_hasher.deriveToCurve(xmd);
	},
	hashToScalar(msg, options) {
		const DST = _getDST(_DST_scalar, options);
		const xmd = expand_message_xmd(msg, DST, 64, sha2_sha512, _getAllowEmptyDST(options));
		return Fn.create(bytesToNumberLE(xmd));
	},
	deriveToCurve(bytes) {
		// https://www.rfc-editor.org/rfc/rfc9496.html#name-element-derivation
		utils_abytes(bytes, 64);
		const r1 = bytes255ToNumberLE(bytes.subarray(0, 32));
		const R1 = calcElligatorRistrettoMap(r1);
		const r2 = bytes255ToNumberLE(bytes.subarray(32, 64));
		const R2 = calcElligatorRistrettoMap(r2);
		return new _RistrettoPoint(R1.add(R2));
	},
});
const ristretto255_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createOPRF({
	name: 'ristretto255-SHA512',
	Point: _RistrettoPoint,
	hash: sha512,
	hashToGroup: ristretto255_hasher.hashToCurve,
	hashToScalar: ristretto255_hasher.hashToScalar,
}))()));
const ristretto255_FROST = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createFROST({
	name: 'FROST-RISTRETTO255-SHA512-v1',
	Point: _RistrettoPoint,
	hash: sha512,
}))()));
const ED25519_TORSION_SUBGROUP = /* @__PURE__ */ (/* unused pure expression or super */ null && (Object.freeze([
	'0100000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a',
	'0000000000000000000000000000000000000000000000000000000000000080',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05',
	'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85',
	'0000000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa',
])));

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/der.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */

const der_0n = /* @__PURE__ */ BigInt(0);
class DERErr extends Error {
	constructor(m = '') {
		super(m);
	}
}
// Plain const so the freezes can live inside the pure initializer of the `DER` export below:
// bare top-level `Object.freeze(...)` calls would defeat tree-shaking for every importer.
const _DER = {
	// asn.1 DER encoding utils
	Err: DERErr,
	// Basic building block is TLV (Tag-Length-Value)
	_tlv: {
		encode: (tag, data) => {
			const { Err: E } = _DER;
			utils_asafenumber(tag, 'tag');
			if (tag < 0 || tag > 255)
				throw new E('tlv.encode: wrong tag');
			utils_astring(data, 'data');
			// Internal helper: callers hand this already-validated hex payload, so we only enforce
			// byte alignment here instead of re-validating every nibble.
			if (data.length & 1)
				throw new E('tlv.encode: unpadded data');
			const dataLen = data.length / 2;
			const len = numberToHexUnpadded(dataLen);
			if ((len.length / 2) & 0b1000_0000)
				throw new E('tlv.encode: long form length too big');
			// length of length with long form flag
			const lenLen = dataLen > 127 ? numberToHexUnpadded((len.length / 2) | 0b1000_0000) : '';
			const t = numberToHexUnpadded(tag);
			return t + lenLen + len + data;
		},
		// v - value, l - left bytes (unparsed)
		decode(tag, data) {
			const { Err: E } = _DER;
			data = curves_utils_abytes(data, undefined, 'DER data');
			let pos = 0;
			if (tag < 0 || tag > 255)
				throw new E('tlv.decode: wrong tag');
			if (data.length < 2 || data[pos++] !== tag)
				throw new E('tlv.decode: wrong tlv');
			const first = data[pos++];
			// First bit of first length byte is the short/long form flag.
			const isLong = !!(first & 0b1000_0000);
			let length = 0;
			if (!isLong)
				length = first;
			else {
				// Long form: [longFlag(1bit), lengthLength(7bit), length (BE)]
				const lenLen = first & 0b0111_1111;
				if (!lenLen)
					throw new E('tlv.decode(long): indefinite length not supported');
				// This would overflow u32 in JS.
				if (lenLen > 4)
					throw new E('tlv.decode(long): byte length is too big');
				const lengthBytes = data.subarray(pos, pos + lenLen);
				if (lengthBytes.length !== lenLen)
					throw new E('tlv.decode: length bytes not complete');
				if (lengthBytes[0] === 0)
					throw new E('tlv.decode(long): zero leftmost byte');
				for (const b of lengthBytes)
					length = (length << 8) | b;
				pos += lenLen;
				if (length < 128)
					throw new E('tlv.decode(long): not minimal encoding');
			}
			const v = data.subarray(pos, pos + length);
			if (v.length !== length)
				throw new E('tlv.decode: wrong value length');
			return { v, l: data.subarray(pos + length) };
		},
	},
	// https://crypto.stackexchange.com/a/57734 Leftmost bit of first byte is 'negative' flag,
	// since we always use positive integers here. It must always be empty:
	// - add zero byte if exists
	// - if next byte doesn't have a flag, leading zero is not allowed (minimal encoding)
	_int: {
		encode(num) {
			const { Err: E } = _DER;
			utils_abignumber(num);
			if (num < der_0n)
				throw new E('integer: negative integers are not allowed');
			let hex = numberToHexUnpadded(num);
			// Pad with zero byte if negative flag is present
			if (Number.parseInt(hex[0], 16) & 0b1000)
				hex = '00' + hex;
			if (hex.length & 1)
				throw new E('unexpected DER parsing assertion: unpadded hex');
			return hex;
		},
		decode(data) {
			const { Err: E } = _DER;
			if (data.length < 1)
				throw new E('invalid signature integer: empty');
			if (data[0] & 0b1000_0000)
				throw new E('invalid signature integer: negative');
			// Single-byte zero `00` is the canonical DER INTEGER encoding for zero.
			if (data.length > 1 && data[0] === 0x00 && !(data[1] & 0b1000_0000))
				throw new E('invalid signature integer: unnecessary leading zero');
			return curves_utils_bytesToNumberBE(data);
		},
	},
	toSig(bytes, maxScalarBytes) {
		// parse DER signature
		const { Err: E, _int: int, _tlv: tlv } = _DER;
		if (maxScalarBytes !== undefined) {
			curves_utils_anumber(maxScalarBytes, 'maxScalarBytes');
			if (maxScalarBytes < 1)
				throw new E('invalid signature: maxScalarBytes must be positive');
		}
		const data = curves_utils_abytes(bytes, undefined, 'signature');
		const { v: seqBytes, l: seqLeftBytes } = tlv.decode(0x30, data);
		if (seqLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		const { v: rBytes, l: rLeftBytes } = tlv.decode(0x02, seqBytes);
		const { v: sBytes, l: sLeftBytes } = tlv.decode(0x02, rLeftBytes);
		if (sLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		// Enforce curve-provided bounds before bytes-to-hex-to-BigInt conversion can amplify memory.
		if (maxScalarBytes !== undefined &&
			(rBytes.length > maxScalarBytes || sBytes.length > maxScalarBytes))
			throw new E('invalid signature: integer too large');
		return { r: int.decode(rBytes), s: int.decode(sBytes) };
	},
	hexFromSig(sig) {
		const { _tlv: tlv, _int: int } = _DER;
		curves_utils_validateObject(sig, { r: 'bigint', s: 'bigint' }, {}, 'sig');
		const rs = tlv.encode(0x02, int.encode(sig.r));
		const ss = tlv.encode(0x02, int.encode(sig.s));
		const seq = rs + ss;
		return tlv.encode(0x30, seq);
	},
};
const DER = /* @__PURE__ */ (() => {
	Object.freeze(_DER._tlv);
	Object.freeze(_DER._int);
	return Object.freeze(_DER);
})();

;// CONCATENATED MODULE: ./node_modules/@noble/curves/abstract/weierstrass.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */






// DER codec lives in der.ts; re-exported here because ECDSA signatures are its main consumer.

// We construct the basis so `den` is always positive and equals `n`,
// but the `num` sign depends on the basis, not on the secret value.
// Exact half-way cases round away from zero, which keeps the split symmetric
// around the reduced-basis boundaries used by endomorphism decomposition.
const divNearest = (num, den) => (num + (num >= 0 ? den : -den) / weierstrass_2n) / den;
function _splitEndoScalar(k, basis, n) {
	// Split scalar into two such that part is ~half bits: `abs(part) < sqrt(N)`
	// Since part can be negative, we need to do this on point.
	// Callers must provide a reduced GLV basis whose vectors satisfy
	// `a + b * lambda \u2261 0 (mod n)`; this helper only sees the basis and `n`.
	// Reject unreduced scalars instead of silently treating them mod n.
	aInRange('scalar', k, weierstrass_0n, n);
	// TODO: verifyScalar function which consumes lambda
	const [[a1, b1], [a2, b2]] = basis;
	const c1 = divNearest(b2 * k, n);
	const c2 = divNearest(-b1 * k, n);
	// |k1|/|k2| is < sqrt(N), but can be negative.
	// If we do `k1 mod N`, we'll get big scalar (`> sqrt(N)`): so, we do cheaper negation instead.
	let k1 = k - c1 * a1 - c2 * a2;
	let k2 = -c1 * b1 - c2 * b2;
	const k1neg = k1 < weierstrass_0n;
	const k2neg = k2 < weierstrass_0n;
	if (k1neg)
		k1 = -k1;
	if (k2neg)
		k2 = -k2;
	// Double check that resulting scalar is less than half bits of N: the wNAF pair walk
	// relies on the halves being short. This should only happen on wrong bases.
	// Also, the math inside is complex enough that this guard is worth keeping.
	const MAX_NUM = utils_bitMask(Math.ceil(utils_bitLen(n) / 2)) + weierstrass_1n; // Half bits of N
	if (k1 < weierstrass_0n || k1 >= MAX_NUM || k2 < weierstrass_0n || k2 >= MAX_NUM) {
		throw new Error('splitScalar (endomorphism): failed for k');
	}
	return { k1neg, k1, k2neg, k2 };
}
function validateSigFormat(format) {
	if (typeof format !== 'string')
		throw new TypeError('Signature format must be a string, got type=' + typeof format);
	if (!['compact', 'recovered', 'der'].includes(format))
		throw new RangeError('Signature format must be "compact", "recovered", or "der"');
	return format;
}
function weierstrass_validateSigOpts(opts, def) {
	curves_utils_validateObject(opts);
	const optsn = {};
	// Normalize only the declared option subset from `def`; unknown keys are
	// intentionally ignored so shared / superset option bags stay valid here too.
	// `extraEntropy` stays an opaque payload until the signing path consumes it.
	for (let optName of Object.keys(def)) {
		const value = curves_utils_getOwnOption(opts, optName);
		// @ts-ignore
		optsn[optName] = value === undefined ? def[optName] : value;
	}
	curves_utils_abool(optsn.lowS, 'lowS');
	curves_utils_abool(optsn.prehash, 'prehash');
	if (optsn.format !== undefined)
		validateSigFormat(optsn.format);
	return optsn;
}
// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const weierstrass_0n = /* @__PURE__ */ BigInt(0), weierstrass_1n = /* @__PURE__ */ BigInt(1), weierstrass_2n = /* @__PURE__ */ BigInt(2), weierstrass_3n = /* @__PURE__ */ BigInt(3), weierstrass_4n = /* @__PURE__ */ BigInt(4);
function weierstrass_weierstrass(params, extraOpts = {}) {
	const validated = createCurveFields('weierstrass', params, extraOpts);
	const Fp = validated.Fp;
	const Fn = validated.Fn;
	let CURVE = validated.CURVE;
	const { h: cofactor, n: CURVE_ORDER } = CURVE;
	curves_utils_validateObject(extraOpts, {}, {
		allowInfinityPoint: 'boolean',
		clearCofactor: 'function',
		isTorsionFree: 'function',
		fromBytes: 'function',
		toBytes: 'function',
		endo: 'object',
		randomBytes: 'function',
	});
	// Snapshot every hook and take an owned copy of nested GLV configuration. Later mutations of
	// the caller's options must not change arithmetic, subgroup, or codec policy.
	const endoOpts = curves_utils_getOwnOption(extraOpts, 'endo');
	const allowInfinityPoint = curves_utils_getOwnOption(extraOpts, 'allowInfinityPoint');
	const clearCofactor = curves_utils_getOwnOption(extraOpts, 'clearCofactor');
	const isTorsionFree = curves_utils_getOwnOption(extraOpts, 'isTorsionFree');
	const fromBytes = curves_utils_getOwnOption(extraOpts, 'fromBytes');
	const toBytes = curves_utils_getOwnOption(extraOpts, 'toBytes');
	const randomBytes = curves_utils_getOwnOption(extraOpts, 'randomBytes') ?? curves_utils_randomBytes;
	let endo;
	if (endoOpts) {
		const beta = curves_utils_getOwnOption(endoOpts, 'beta');
		const basises = curves_utils_getOwnOption(endoOpts, 'basises');
		if (!Fp.is0(CURVE.a) || typeof beta !== 'bigint' || !Array.isArray(basises)) {
			throw new Error('invalid endo: expected "beta": bigint and "basises": array');
		}
		endo = { beta, basises: basises.map((basis) => [...basis]) };
	}
	const lengths = getWLengths(Fp, Fn);
	function assertCompressionIsSupported() {
		if (!Fp.isOdd)
			throw new Error('compression is not supported: Field does not have .isOdd()');
	}
	// Implements IEEE P1363 point encoding
	function pointToBytes(_c, point, isCompressed) {
		// Handle infinity before toAffine(), which maps ZERO to (0, 0) silently: without this the
		// encoder would emit an all-zero byte string that decodes back as a different point. Only
		// curves that opt into infinity as a public point value get the SEC 1 byte form.
		if (point.is0()) {
			if (!allowInfinityPoint)
				throw new RangeError('bad point: ZERO');
			return Uint8Array.of(0); // SEC 1 v2.0 \u00a72.3.3
		}
		const { x, y } = point.toAffine();
		const bx = Fp.toBytes(x);
		curves_utils_abool(isCompressed, 'isCompressed');
		if (isCompressed) {
			assertCompressionIsSupported();
			const hasEvenY = !Fp.isOdd(y);
			return curves_utils_concatBytes(pprefix(hasEvenY), bx);
		}
		else {
			return curves_utils_concatBytes(Uint8Array.of(0x04), bx, Fp.toBytes(y));
		}
	}
	function pointFromBytes(bytes) {
		curves_utils_abytes(bytes, undefined, 'Point');
		const { publicKey: comp, publicKeyUncompressed: uncomp } = lengths; // e.g. for 32-byte: 33, 65
		const length = bytes.length;
		const head = bytes[0];
		const tail = bytes.subarray(1);
		// SEC 1 v2.0 \u00a72.3.4 decodes 0x00 as infinity, but \u00a73.2.2 rejects infinity as a public key.
		// Leaving 0x00 undecodable by default makes that rejection structural rather than a check:
		// callers reuse this parser as the strict key boundary, and infinity is simply not
		// expressible. Curves where infinity is a real wire value opt into the codec instead.
		// secp256k1 crosstests show OpenSSL raw point codecs accept 0x00 too.
		if (allowInfinityPoint && length === 1 && head === 0x00)
			return { x: Fp.ZERO, y: Fp.ZERO };
		// No actual validation is done here: use .assertValidity()
		if (length === comp && (head === 0x02 || head === 0x03)) {
			const x = Fp.fromBytes(tail);
			if (!Fp.isValid(x))
				throw new RangeError('bad point: is not on curve, wrong x');
			const y2 = weierstrassEquation(x); // y\u00b2 = x\u00b3 + ax + b
			let y;
			try {
				y = Fp.sqrt(y2); // y = y\u00b2 ^ (p+1)/4
			}
			catch (sqrtError) {
				const err = sqrtError instanceof Error ? ': ' + sqrtError.message : '';
				throw new RangeError('bad point: is not on curve, sqrt error' + err);
			}
			if (Fp.is0(y))
				throw new RangeError('bad point: y=0');
			assertCompressionIsSupported();
			const evenY = Fp.isOdd(y);
			const evenH = (head & 1) === 1; // ECDSA-specific
			if (evenH !== evenY)
				y = Fp.neg(y);
			return { x, y };
		}
		else if (length === uncomp && head === 0x04) {
			// TODO: more checks
			const L = Fp.BYTES;
			const x = Fp.fromBytes(tail.subarray(0, L));
			const y = Fp.fromBytes(tail.subarray(L, L * 2));
			if (!isValidXY(x, y))
				throw new RangeError('bad point: is not on curve');
			if (Fp.is0(y))
				throw new RangeError('bad point: y=0');
			return { x, y };
		}
		else {
			throw new RangeError(`bad point: got length ${length}, expected compressed=${comp} or uncompressed=${uncomp}`);
		}
	}
	const encodePoint = toBytes === undefined ? pointToBytes : toBytes;
	const decodePoint = fromBytes === undefined ? pointFromBytes : fromBytes;
	// Hoisted from double() / add(): curve params never change after construction.
	// Koblitz curves (a=0, e.g. secp256k1) skip the three a-multiplications per operation;
	// the selection depends only on public curve constants.
	const b3 = Fp.mul(CURVE.b, weierstrass_3n);
	const mulA = Fp.is0(CURVE.a) ? (_) => Fp.ZERO : (x) => Fp.mul(CURVE.a, x);
	// NIST curves (P256, P384, P521) have a = -3, which allows dedicated RCB formulas
	// (algorithms 4 and 6) that replace three a-multiplications with additions.
	// Intermediate add/sub results there stay unreduced (addN/subN): the next mul reduces them anyway;
	// only the final X3, Y3, Z3 are normalized.
	const isAm3 = Fp.eql(CURVE.a, Fp.neg(Fp.mul(Fp.ONE, weierstrass_3n)));
	const B = CURVE.b;
	function weierstrassEquation(x) {
		const x2 = Fp.sqr(x);
		const x3 = Fp.mul(x2, x);
		return Fp.add(Fp.add(x3, Fp.mul(x, CURVE.a)), CURVE.b); // x\u00b3 + a * x + b
	}
	// TODO: move top-level
	function isValidXY(x, y) {
		const left = Fp.sqr(y);
		const right = weierstrassEquation(x); // x\u00b3 + ax + b
		return Fp.eql(left, right);
	}
	// Keep constructor-time generator validation cheap: callers are responsible for supplying the
	// correct prime-order base point, while eager subgroup checks here would slow heavy module imports.
	// Test 1: equation y\u00b2 = x\u00b3 + ax + b should work for generator point.
	if (!isValidXY(CURVE.Gx, CURVE.Gy))
		throw new Error('bad curve params: generator point');
	// Test 2: discriminant \u0394 part should be non-zero: 4a\u00b3 + 27b\u00b2 != 0.
	// Guarantees curve is genus-1, smooth (non-singular).
	const _4a3 = Fp.mul(Fp.pow(CURVE.a, weierstrass_3n), weierstrass_4n);
	const _27b2 = Fp.mul(Fp.sqr(CURVE.b), BigInt(27));
	if (Fp.is0(Fp.add(_4a3, _27b2)))
		throw new Error('bad curve params: a or b');
	function acoord(title, n, banZero = false) {
		if (!Fp.isValid(n) || (banZero && Fp.is0(n)))
			throw new RangeError(`bad point coordinate ${title}`);
		// Extension-field elements are objects. Keep point coordinates detached from caller-owned
		// objects so their mutation cannot invalidate cached on-curve / subgroup checks. Primitive
		// field elements (bigints in shipped prime fields) are already immutable values.
		return typeof n === 'object' && n !== null ? Fp.create(n) : n;
	}
	function aprjpoint(other) {
		if (!(other instanceof Point))
			throw new Error('Weierstrass Point expected');
	}
	function splitEndoScalarN(k) {
		if (!endo || !endo.basises)
			throw new Error('no endo');
		return _splitEndoScalar(k, endo.basises, Fn.ORDER);
	}
	function pushWnafPair(points, scalars, p, k) {
		if (!Fn.isValid(k))
			throw new RangeError('invalid scalar: out of range'); // 0 is valid
		if (endo) {
			const { k1neg, k1, k2neg, k2 } = splitEndoScalarN(k);
			const psi = new Point(Fp.mul(p.X, endo.beta), p.Y, p.Z);
			points.push(k1neg ? p.negate() : p, k2neg ? psi.negate() : psi);
			scalars.push(k1, k2);
		}
		else {
			points.push(p);
			scalars.push(k);
		}
	}
	// Successful assertValidity() results are cached: Point instances are frozen at construction,
	// so on-curve + subgroup facts cannot change afterwards. Only success is cached \u2014 invalid
	// points re-throw on every call. This matters most for pairing curves, where subgroup checks
	// cost a scalar multiplication and the same instance is re-validated across layers
	// (signature fromBytes, pairingBatch) or across repeated verifies with a cached public key.
	const validityCache = new WeakSet();
	class Point {
		static BASE = new Point(CURVE.Gx, CURVE.Gy, Fp.ONE);
		static ZERO = new Point(Fp.ZERO, Fp.ONE, Fp.ZERO);
		static Fp = Fp;
		static Fn = Fn;
		X;
		Y;
		Z;
		constructor(X, Y, Z) {
			this.X = acoord('x', X);
			// This is not just about ZERO / infinity: ambient curves can have real
			// finite points with y=0. Those points are 2-torsion, so they cannot lie
			// in the odd prime-order subgroups this point type is meant to represent.
			this.Y = acoord('y', Y, true);
			this.Z = acoord('z', Z);
			Object.freeze(this);
		}
		static CURVE() {
			return CURVE;
		}
		static fromAffine(p) {
			const { x, y } = p || {};
			if (!p || !Fp.isValid(x) || !Fp.isValid(y))
				throw new Error('invalid affine point');
			if (p instanceof Point)
				throw new Error('projective point not allowed');
			// (0, 0) would've produced (0, 0, 1) - instead, we need (0, 1, 0)
			if (Fp.is0(x) && Fp.is0(y))
				return Point.ZERO;
			return new Point(x, y, Fp.ONE);
		}
		static fromBytes(bytes) {
			const P = Point.fromAffine(decodePoint(curves_utils_abytes(bytes, undefined, 'point')));
			P.assertValidity();
			return P;
		}
		static fromHex(hex) {
			return Point.fromBytes(curves_utils_hexToBytes(hex));
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 6, isLazy = true) {
			curves_utils_abool(isLazy, 'isLazy');
			wnaf.setWindowSize(this, windowSize);
			if (!isLazy)
				this.multiply(weierstrass_3n); // random number
			return this;
		}
		// TODO: return `this`
		assertValidity() {
			const p = this;
			if (p.is0()) {
				// (0, 1, 0) aka ZERO is invalid in most contexts.
				// In BLS, ZERO can be serialized, so we allow it.
				// The curve equation at Z = 0 requires X = 0. The constructor requires Y != 0,
				// so any (0, Y, 0) represents infinity and serializes to the same bytes.
				if (allowInfinityPoint && Fp.is0(p.X) && Fp.is0(p.Z))
					return;
				throw new RangeError('bad point: ZERO');
			}
			if (validityCache.has(p))
				return;
			// Check Y\u00b2Z = X\u00b3 + aXZ\u00b2 + bZ\u00b3 directly. Hash-to-curve calls this on
			// secret-derived points, so avoid the variable-time inversion in toAffine().
			const { X, Y, Z } = p;
			const Z2 = Fp.sqr(Z);
			const left = Fp.mul(Fp.sqr(Y), Z);
			const X3 = Fp.mul(Fp.sqr(X), X);
			const right = Fp.add(Fp.add(X3, mulA(Fp.mul(X, Z2))), Fp.mul(CURVE.b, Fp.mul(Z2, Z)));
			// Some 3rd-party test vectors require different wording between here & `fromCompressedHex`.
			if (!Fp.eql(left, right))
				throw new RangeError('bad point: equation left != right');
			if (!p.isTorsionFree())
				throw new RangeError('bad point: not in prime-order subgroup');
			validityCache.add(p);
		}
		hasEvenY() {
			const { y } = this.toAffine();
			if (!Fp.isOdd)
				throw new Error("Field doesn't support isOdd");
			return !Fp.isOdd(y);
		}
		equals(other) {
			aprjpoint(other);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const { X: X2, Y: Y2, Z: Z2 } = other;
			const U1 = Fp.eql(Fp.mul(X1, Z2), Fp.mul(X2, Z1));
			const U2 = Fp.eql(Fp.mul(Y1, Z2), Fp.mul(Y2, Z1));
			return U1 && U2;
		}
		negate() {
			return new Point(this.X, Fp.neg(this.Y), this.Z);
		}
		// Renes-Costello-Batina exception-free doubling formula.
		// There is 30% faster Jacobian formula, but it is not complete.
		// https://eprint.iacr.org/2015/1060, algorithm 3
		// Cost: 8M + 3S + 3*a + 2*b3 + 15add.
		double() {
			const { X: X1, Y: Y1, Z: Z1 } = this;
			if (isAm3) {
				// https://eprint.iacr.org/2015/1060, algorithm 6. Cost: 8M + 3S + 2*b + 21add.
				let t0 = Fp.sqr(X1), t1 = Fp.sqr(Y1), t2 = Fp.sqr(Z1); // prettier-ignore
				let t3 = Fp.mul(X1, Y1);
				t3 = Fp.addN(t3, t3); // step 5
				let Z3 = Fp.mul(X1, Z1);
				Z3 = Fp.addN(Z3, Z3);
				let Y3 = Fp.mul(B, t2);
				Y3 = Fp.subN(Y3, Z3);
				let X3 = Fp.addN(Y3, Y3); // step 10
				Y3 = Fp.addN(X3, Y3);
				X3 = Fp.subN(t1, Y3);
				Y3 = Fp.addN(t1, Y3);
				Y3 = Fp.mul(X3, Y3);
				X3 = Fp.mul(X3, t3); // step 15
				t3 = Fp.addN(t2, t2);
				t2 = Fp.addN(t2, t3);
				Z3 = Fp.mul(B, Z3);
				Z3 = Fp.subN(Z3, t2);
				Z3 = Fp.subN(Z3, t0); // step 20
				t3 = Fp.addN(Z3, Z3);
				Z3 = Fp.addN(Z3, t3);
				t3 = Fp.addN(t0, t0);
				t0 = Fp.addN(t3, t0);
				t0 = Fp.subN(t0, t2); // step 25
				t0 = Fp.mul(t0, Z3);
				Y3 = Fp.add(Y3, t0);
				t0 = Fp.mul(Y1, Z1);
				t0 = Fp.addN(t0, t0);
				Z3 = Fp.mul(t0, Z3); // step 30
				X3 = Fp.sub(X3, Z3);
				Z3 = Fp.mul(t0, t1);
				Z3 = Fp.add(Z3, Z3);
				Z3 = Fp.add(Z3, Z3);
				return new Point(X3, Y3, Z3);
			}
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			let t0 = Fp.mul(X1, X1); // step 1
			let t1 = Fp.mul(Y1, Y1);
			let t2 = Fp.mul(Z1, Z1);
			let t3 = Fp.mul(X1, Y1);
			t3 = Fp.add(t3, t3); // step 5
			Z3 = Fp.mul(X1, Z1);
			Z3 = Fp.add(Z3, Z3);
			X3 = mulA(Z3);
			Y3 = Fp.mul(b3, t2);
			Y3 = Fp.add(X3, Y3); // step 10
			X3 = Fp.sub(t1, Y3);
			Y3 = Fp.add(t1, Y3);
			Y3 = Fp.mul(X3, Y3);
			X3 = Fp.mul(t3, X3);
			Z3 = Fp.mul(b3, Z3); // step 15
			t2 = mulA(t2);
			t3 = Fp.sub(t0, t2);
			t3 = mulA(t3);
			t3 = Fp.add(t3, Z3);
			Z3 = Fp.add(t0, t0); // step 20
			t0 = Fp.add(Z3, t0);
			t0 = Fp.add(t0, t2);
			t0 = Fp.mul(t0, t3);
			Y3 = Fp.add(Y3, t0);
			t2 = Fp.mul(Y1, Z1); // step 25
			t2 = Fp.add(t2, t2);
			t0 = Fp.mul(t2, t3);
			X3 = Fp.sub(X3, t0);
			Z3 = Fp.mul(t2, t1);
			Z3 = Fp.add(Z3, Z3); // step 30
			Z3 = Fp.add(Z3, Z3);
			return new Point(X3, Y3, Z3);
		}
		// Renes-Costello-Batina exception-free addition formula.
		// There is 30% faster Jacobian formula, but it is not complete.
		// https://eprint.iacr.org/2015/1060, algorithm 1
		// Cost: 12M + 0S + 3*a + 3*b3 + 23add.
		add(other) {
			aprjpoint(other);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const { X: X2, Y: Y2, Z: Z2 } = other;
			if (isAm3) {
				// https://eprint.iacr.org/2015/1060, algorithm 4. Cost: 12M + 2*b + 29add.
				let t0 = Fp.mul(X1, X2), t1 = Fp.mul(Y1, Y2), t2 = Fp.mul(Z1, Z2); // prettier-ignore
				let t3 = Fp.addN(X1, Y1);
				let t4 = Fp.addN(X2, Y2); // step 5
				t3 = Fp.mul(t3, t4);
				t4 = Fp.addN(t0, t1);
				t3 = Fp.subN(t3, t4);
				t4 = Fp.addN(Y1, Z1);
				let X3 = Fp.addN(Y2, Z2); // step 10
				t4 = Fp.mul(t4, X3);
				X3 = Fp.addN(t1, t2);
				t4 = Fp.subN(t4, X3);
				X3 = Fp.addN(X1, Z1);
				let Y3 = Fp.addN(X2, Z2); // step 15
				X3 = Fp.mul(X3, Y3);
				Y3 = Fp.addN(t0, t2);
				Y3 = Fp.subN(X3, Y3);
				let Z3 = Fp.mul(B, t2);
				X3 = Fp.subN(Y3, Z3); // step 20
				Z3 = Fp.addN(X3, X3);
				X3 = Fp.addN(X3, Z3);
				Z3 = Fp.subN(t1, X3);
				X3 = Fp.addN(t1, X3);
				Y3 = Fp.mul(B, Y3); // step 25
				t1 = Fp.addN(t2, t2);
				t2 = Fp.addN(t1, t2);
				Y3 = Fp.subN(Y3, t2);
				Y3 = Fp.subN(Y3, t0);
				t1 = Fp.addN(Y3, Y3); // step 30
				Y3 = Fp.addN(t1, Y3);
				t1 = Fp.addN(t0, t0);
				t0 = Fp.addN(t1, t0);
				t0 = Fp.subN(t0, t2);
				t1 = Fp.mul(t4, Y3); // step 35
				t2 = Fp.mul(t0, Y3);
				Y3 = Fp.mul(X3, Z3);
				Y3 = Fp.add(Y3, t2);
				X3 = Fp.mul(t3, X3);
				X3 = Fp.sub(X3, t1); // step 40
				Z3 = Fp.mul(t4, Z3);
				t1 = Fp.mul(t3, t0);
				Z3 = Fp.add(Z3, t1);
				return new Point(X3, Y3, Z3);
			}
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			let t0 = Fp.mul(X1, X2); // step 1
			let t1 = Fp.mul(Y1, Y2);
			let t2 = Fp.mul(Z1, Z2);
			let t3 = Fp.add(X1, Y1);
			let t4 = Fp.add(X2, Y2); // step 5
			t3 = Fp.mul(t3, t4);
			t4 = Fp.add(t0, t1);
			t3 = Fp.sub(t3, t4);
			t4 = Fp.add(X1, Z1);
			let t5 = Fp.add(X2, Z2); // step 10
			t4 = Fp.mul(t4, t5);
			t5 = Fp.add(t0, t2);
			t4 = Fp.sub(t4, t5);
			t5 = Fp.add(Y1, Z1);
			X3 = Fp.add(Y2, Z2); // step 15
			t5 = Fp.mul(t5, X3);
			X3 = Fp.add(t1, t2);
			t5 = Fp.sub(t5, X3);
			Z3 = mulA(t4);
			X3 = Fp.mul(b3, t2); // step 20
			Z3 = Fp.add(X3, Z3);
			X3 = Fp.sub(t1, Z3);
			Z3 = Fp.add(t1, Z3);
			Y3 = Fp.mul(X3, Z3);
			t1 = Fp.add(t0, t0); // step 25
			t1 = Fp.add(t1, t0);
			t2 = mulA(t2);
			t4 = Fp.mul(b3, t4);
			t1 = Fp.add(t1, t2);
			t2 = Fp.sub(t0, t2); // step 30
			t2 = mulA(t2);
			t4 = Fp.add(t4, t2);
			t0 = Fp.mul(t1, t4);
			Y3 = Fp.add(Y3, t0);
			t0 = Fp.mul(t5, t4); // step 35
			X3 = Fp.mul(t3, X3);
			X3 = Fp.sub(X3, t0);
			t0 = Fp.mul(t3, t1);
			Z3 = Fp.mul(t5, Z3);
			Z3 = Fp.add(Z3, t0); // step 40
			return new Point(X3, Y3, Z3);
		}
		subtract(other) {
			// Validate before calling `negate()` so wrong inputs fail with the point guard
			// instead of leaking a foreign `negate()` error.
			aprjpoint(other);
			return this.add(other.negate());
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		multiply(scalar) {
			// Keep the subgroup-scalar contract strict instead of reducing 0 / n to ZERO.
			// In key/signature-style callers, those values usually mean broken hash/scalar plumbing,
			// and failing closed is safer than silently producing the identity point.
			if (!Fn.isValidNot0(scalar))
				throw new RangeError('invalid scalar: out of range'); // 0 is invalid
			const { p, f } = wnaf.mulSecret(this, scalar, cofactor, normalize);
			return normalize([p, f])[0];
		}
		multiplyUnsafe(scalar) {
			const p = this;
			const sc = scalar;
			// Public-scalar callers may need 0, but n and larger values stay rejected here too.
			// Reducing them mod n would turn bad caller input into an accidental identity point.
			if (!Fn.isValid(sc))
				throw new RangeError('invalid scalar: out of range'); // 0 is valid
			if (sc === weierstrass_0n || p.is0())
				return Point.ZERO;
			if (sc === weierstrass_1n)
				return p;
			if (wnaf.hasWindowSize(this))
				return wnaf.mulUnsafe(p, sc, normalize); // precomputes
			const points = [];
			const scalars = [];
			pushWnafPair(points, scalars, p, sc);
			return mulAddUnsafe(Point, points, scalars);
		}
		mulAddUnsafe(a, other, b) {
			aprjpoint(other);
			const points = [];
			const scalars = [];
			pushWnafPair(points, scalars, this, a);
			pushWnafPair(points, scalars, other, b);
			return mulAddUnsafe(Point, points, scalars);
		}
		toAffine(invertedZ) {
			const p = this;
			let iz = invertedZ;
			if (iz != null && !Fp.isValid(iz))
				throw new RangeError('"invertedZ" expected valid field element');
			const { X, Y, Z } = p;
			// Fast-path for normalized points
			if (Fp.eql(Z, Fp.ONE))
				return { x: X, y: Y };
			const is0 = p.is0();
			// If invZ was 0, we return zero point. However we still want to execute
			// all operations, so we replace invZ with a random number, 1.
			if (iz == null)
				iz = is0 ? Fp.ONE : Fp.inv(Z);
			const x = Fp.mul(X, iz);
			const y = Fp.mul(Y, iz);
			const zz = Fp.mul(Z, iz);
			if (is0)
				return { x: Fp.ZERO, y: Fp.ZERO };
			if (!Fp.eql(zz, Fp.ONE))
				throw new Error('invZ was invalid');
			return { x, y };
		}
		isTorsionFree() {
			if (cofactor === weierstrass_1n)
				return true;
			if (isTorsionFree)
				return isTorsionFree(Point, this);
			// unsafe() will use the uncached wNAF path internally, since CURVE_ORDER >= Fn.ORDER
			return wnaf.mulUnsafe(this, CURVE_ORDER).is0();
		}
		clearCofactor() {
			if (cofactor === weierstrass_1n)
				return this; // Fast-path
			if (clearCofactor)
				return clearCofactor(Point, this);
			// Cofactors can exceed Fn.ORDER, as with BN254 G2.
			return cofactor < Fn.ORDER
				? this.multiplyUnsafe(cofactor)
				: wnaf.mulUnsafe(this, cofactor, normalize);
		}
		isSmallOrder() {
			if (cofactor === weierstrass_1n)
				return this.is0(); // Fast-path
			return this.clearCofactor().is0();
		}
		toBytes(isCompressed = true) {
			curves_utils_abool(isCompressed, 'isCompressed');
			// assertValidity() covers on-curve and subgroup membership. The encoder below repeats the
			// infinity check rather than relying on this call, so it stays correct for any caller.
			this.assertValidity();
			return encodePoint(Point, this, isCompressed);
		}
		toHex(isCompressed = true) {
			return curves_utils_bytesToHex(this.toBytes(isCompressed));
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	const normalize = (points) => normalizeZ(Point, points);
	const wnaf = new ScalarMultiplier(Point, randomBytes);
	// Enable W=6 wNAF precomputes. Slows down first publicKey computation.
	// Disable for tiny toy curves, with scalar fields < 6 bits.
	if (wnaf.bits >= 6)
		Point.BASE.precompute(6);
	Object.freeze(Point.prototype);
	Object.freeze(Point);
	return Point;
}
// Points start with byte 0x02 when y is even; otherwise 0x03
function pprefix(hasEvenY) {
	return Uint8Array.of(hasEvenY ? 0x02 : 0x03);
}
function getWLengths(Fp, Fn) {
	return {
		secretKey: Fn.BYTES,
		publicKey: 1 + Fp.BYTES,
		publicKeyUncompressed: 1 + 2 * Fp.BYTES,
		publicKeyHasPrefix: true,
		// Raw compact `(r || s)` signature width; DER and recovered signatures use
		// different lengths outside this helper.
		signature: 2 * Fn.BYTES,
	};
}
function ecdh(Point, ecdhOpts = {}) {
	validatePointCons(Point);
	curves_utils_validateObject(ecdhOpts, {}, { randomBytes: 'function' });
	const { Fn } = Point;
	const randomBytes_ = curves_utils_getOwnOption(ecdhOpts, 'randomBytes') ?? curves_utils_randomBytes;
	// Keep the advertised seed length aligned with mapHashToField(), which keeps a hard 16-byte
	// minimum even on toy curves.
	const lengths = Object.assign(getWLengths(Point.Fp, Fn), {
		seed: Math.max(getMinHashLength(Fn.ORDER), 16),
	});
	function isValidSecretKey(secretKey) {
		try {
			const num = Fn.fromBytes(secretKey);
			return Fn.isValidNot0(num);
		}
		catch (error) {
			return false;
		}
	}
	function isValidPublicKey(publicKey, isCompressed) {
		const { publicKey: comp, publicKeyUncompressed } = lengths;
		// Misuse throws; only keys that fail validation return false.
		if (isCompressed !== undefined)
			curves_utils_abool(isCompressed, 'isCompressed');
		try {
			const l = publicKey.length;
			if (isCompressed === true && l !== comp)
				return false;
			if (isCompressed === false && l !== publicKeyUncompressed)
				return false;
			// SEC 1 \u00a73.2.2: the identity is never a valid public key, even on curves whose codec
			// can decode it.
			return !Point.fromBytes(publicKey).is0();
		}
		catch (error) {
			return false;
		}
	}
	function randomSecretKey(seed) {
		seed = seed === undefined ? randomBytes_(lengths.seed) : seed;
		return mapHashToField(curves_utils_abytes(seed, lengths.seed, 'seed'), Fn.ORDER);
	}
	function getPublicKey(secretKey, isCompressed = true) {
		return Point.BASE.multiply(Fn.fromBytes(secretKey)).toBytes(isCompressed);
	}
	function isProbPub(item) {
		const { secretKey, publicKey, publicKeyUncompressed } = lengths;
		const allowedLengths = Fn._lengths;
		if (!curves_utils_isBytes(item))
			return undefined;
		const l = curves_utils_abytes(item, undefined, 'key').length;
		const isPub = l === publicKey || l === publicKeyUncompressed;
		const isSec = l === secretKey || !!allowedLengths?.includes(l);
		// P-521 accepts both 65- and 66-byte secret keys, so overlapping lengths stay ambiguous.
		if (isPub && isSec)
			return undefined;
		return isPub;
	}
	function getSharedSecret(secretKeyA, publicKeyB, isCompressed = true) {
		if (isProbPub(secretKeyA) === true)
			throw new Error('first arg must be private key');
		if (isProbPub(publicKeyB) === false)
			throw new Error('second arg must be public key');
		const s = Fn.fromBytes(secretKeyA);
		const b = Point.fromBytes(publicKeyB); // checks for being on-curve
		if (b.is0())
			throw new Error('invalid public key: point at infinity');
		return b.multiply(s).toBytes(isCompressed);
	}
	const utils = {
		isValidSecretKey,
		isValidPublicKey,
		randomSecretKey,
	};
	const keygen = createKeygen(randomSecretKey, getPublicKey);
	Object.freeze(utils);
	Object.freeze(lengths);
	return Object.freeze({ getPublicKey, getSharedSecret, keygen, Point, utils, lengths });
}
function weierstrass_ecdsa(Point, hash, ecdsaOpts = {}) {
	validatePointCons(Point);
	// Custom hash / bits2int hooks are treated as pure functions over validated caller-owned bytes.
	const hash_ = hash;
	utils_ahash(hash_);
	curves_utils_validateObject(ecdsaOpts, {}, {
		hmac: 'function',
		lowS: 'boolean',
		randomBytes: 'function',
		bits2int: 'function',
		bits2int_modN: 'function',
	});
	// Snapshot only own option values: inherited Object.prototype keys (pollution) are ignored.
	const opts = Object.create(null);
	for (const k of ['hmac', 'lowS', 'randomBytes', 'bits2int', 'bits2int_modN']) {
		const v = curves_utils_getOwnOption(ecdsaOpts, k);
		if (v !== undefined)
			opts[k] = v;
	}
	const randomBytes = opts.randomBytes === undefined ? curves_utils_randomBytes : opts.randomBytes;
	const hmac = opts.hmac === undefined
		? (key, msg) => hmac_hmac(hash_, key, msg)
		: opts.hmac;
	const { Fp, Fn } = Point;
	const { ORDER: CURVE_ORDER, BITS: fnBits } = Fn;
	// Nonce-inversion blinding in k2sig draws `getMinHashLength(n)` bytes per sign. Probe the RNG
	// once (see {@link probeRandomBytes}, shared with ScalarMultiplier): in environments without
	// working randomness, signing downgrades to Fermat inversion (invertCt) instead of throwing on
	// every sign(). The shape of returned bytes is still validated (by mapHashToField) on every
	// blinded call, where breakage fails closed.
	const blindLength = getMinHashLength(CURVE_ORDER);
	const csprng = probeRandomBytes(randomBytes, blindLength);
	const { keygen, getPublicKey, getSharedSecret, utils, lengths } = ecdh(Point, opts);
	const defaultSigOpts = {
		prehash: true,
		lowS: typeof opts.lowS === 'boolean' ? opts.lowS : true,
		format: 'compact',
		extraEntropy: false,
	};
	// SEC 1 4.1.6 public-key recovery tries x = r + jn for j = 0..h. Our recovered-signature
	// format only stores one overflow bit, so it can only distinguish q.x = r from q.x = r + n.
	// A third lift would have the form q.x = r + 2n. Since valid ECDSA r is in 1..n-1, the
	// smallest such lift is 1 + 2n, not 2n.
	const hasLargeRecoveryLifts = CURVE_ORDER * weierstrass_2n + weierstrass_1n < Fp.ORDER;
	function isBiggerThanHalfOrder(number) {
		const HALF = CURVE_ORDER >> weierstrass_1n;
		return number > HALF;
	}
	function validateRS(title, num) {
		if (!Fn.isValidNot0(num))
			throw new Error(`invalid signature ${title}: out of range 1..Point.Fn.ORDER`);
		return num;
	}
	function assertFieldSignIsSupported() {
		if (!Fp.isOdd)
			throw new Error("Field doesn't support isOdd");
	}
	// Recovery id of an affine point (x, y) whose x reduces to signature `r` mod n:
	// bit 0 = y parity, bit 1 = x overflowed the group order (x = r + n).
	function getRecoveryBit(x, y, r) {
		assertFieldSignIsSupported();
		return (x === r ? 0 : 2) | Number(Fp.isOdd(y));
	}
	function assertRecoverableCurve() {
		// ECDSA recovery only supports curves where the current recovery id can distinguish
		// q.x = r and q.x = r + n; larger lifts may need additional `r + n*i` branches.
		// SEC 1 4.1.6 recovers candidates via x = r + jn, but this format only encodes j = 0 or 1.
		// The next possible candidate is q.x = r + 2n, and its smallest valid value is 1 + 2n.
		// To easily get i, we either need to:
		// a. increase amount of valid recid values (4, 5...); OR
		// b. prohibit recovered signatures for those curves.
		if (hasLargeRecoveryLifts)
			throw new Error('"recovered" sig type is not supported for cofactor >2 curves');
	}
	function validateSigLength(bytes, format) {
		validateSigFormat(format);
		const size = lengths.signature;
		const sizer = format === 'compact' ? size : format === 'recovered' ? size + 1 : undefined;
		return curves_utils_abytes(bytes, sizer);
	}
	class Signature {
		r;
		s;
		recovery;
		constructor(r, s, recovery) {
			this.r = validateRS('r', r); // r in [1..N-1];
			this.s = validateRS('s', s); // s in [1..N-1];
			if (recovery != null) {
				assertRecoverableCurve();
				if (![0, 1, 2, 3].includes(recovery))
					throw new Error('invalid recovery id');
				this.recovery = recovery;
			}
			Object.freeze(this);
		}
		static fromBytes(bytes, format = defaultSigOpts.format) {
			validateSigLength(bytes, format);
			let recid;
			if (format === 'der') {
				// Valid scalar INTEGERs use at most Fn.BYTES plus one DER sign-padding byte. Keep the
				// total bound conservative so malformed inputs are rejected before parsing any INTEGER.
				if (bytes.length > 2 * Fn.BYTES + 16)
					throw new DER.Err('invalid signature: DER signature too long');
				const { r, s } = DER.toSig(curves_utils_abytes(bytes), Fn.BYTES + 1);
				return new Signature(r, s);
			}
			if (format === 'recovered') {
				recid = bytes[0];
				format = 'compact';
				bytes = bytes.subarray(1);
			}
			const L = lengths.signature / 2;
			const r = bytes.subarray(0, L);
			const s = bytes.subarray(L, L * 2);
			return new Signature(Fn.fromBytes(r), Fn.fromBytes(s), recid);
		}
		static fromHex(hex, format) {
			return this.fromBytes(curves_utils_hexToBytes(hex), format);
		}
		assertRecovery() {
			const { recovery } = this;
			if (recovery == null)
				throw new Error('invalid recovery id: must be present');
			return recovery;
		}
		addRecoveryBit(recovery) {
			return new Signature(this.r, this.s, recovery);
		}
		// Unlike the top-level helper below, this method expects a digest that has
		// already been hashed to the curve's message representative.
		recoverPublicKey(messageHash) {
			const { r, s } = this;
			const recovery = this.assertRecovery();
			const radj = recovery === 2 || recovery === 3 ? r + CURVE_ORDER : r;
			if (!Fp.isValid(radj))
				throw new Error('invalid recovery id: sig.r+curve.n != R.x');
			const x = Fp.toBytes(radj);
			const R = Point.fromBytes(curves_utils_concatBytes(pprefix((recovery & 1) === 0), x));
			const ir = Fn.inv(radj); // r^-1
			const h = bits2int_modN(curves_utils_abytes(messageHash, undefined, 'msgHash')); // Truncate hash
			const u1 = Fn.create(-h * ir); // -hr^-1
			const u2 = Fn.create(s * ir); // sr^-1
			// (sr^-1)R-(hr^-1)G = -(hr^-1)G + (sr^-1). unsafe is fine: there is no private data.
			const Q = Point.BASE.mulAddUnsafe(u1, R, u2);
			if (Q.is0())
				throw new Error('invalid recovery: point at infinify');
			Q.assertValidity();
			return Q;
		}
		// Signatures should be low-s, to prevent malleability.
		hasHighS() {
			return isBiggerThanHalfOrder(this.s);
		}
		toBytes(format = defaultSigOpts.format) {
			validateSigFormat(format);
			if (format === 'der')
				return curves_utils_hexToBytes(DER.hexFromSig(this));
			const { r, s } = this;
			const rb = Fn.toBytes(r);
			const sb = Fn.toBytes(s);
			if (format === 'recovered') {
				assertRecoverableCurve();
				return curves_utils_concatBytes(Uint8Array.of(this.assertRecovery()), rb, sb);
			}
			return curves_utils_concatBytes(rb, sb);
		}
		toHex(format) {
			return curves_utils_bytesToHex(this.toBytes(format));
		}
	}
	Object.freeze(Signature.prototype);
	Object.freeze(Signature);
	// RFC6979: ensure ECDSA msg is X bytes and < N. RFC suggests optional truncating via bits2octets.
	// FIPS 186-4 4.6 suggests the leftmost min(nBitLen, outLen) bits, which matches bits2int.
	// bits2int can produce res>N, we can do mod(res, N) since the bitLen is the same.
	// int2octets can't be used; pads small msgs with 0: unacceptatble for trunc as per RFC vectors
	const bits2int = opts.bits2int === undefined
		? function bits2int_def(bytes) {
			// Our custom check "just in case", for protection against DoS
			if (bytes.length > 8192)
				throw new Error('input is too large');
			// For curves with nBitLength % 8 !== 0: bits2octets(bits2octets(m)) !== bits2octets(m)
			// for some cases, since bytes.length * 8 is not actual bitLength.
			const num = curves_utils_bytesToNumberBE(bytes); // check for == u8 done here
			const delta = bytes.length * 8 - fnBits; // truncate to nBitLength leftmost bits
			return delta > 0 ? num >> BigInt(delta) : num;
		}
		: opts.bits2int;
	const bits2int_modN = opts.bits2int_modN === undefined
		? function bits2int_modN_def(bytes) {
			return Fn.create(bits2int(bytes)); // can't use bytesToNumberBE here
		}
		: opts.bits2int_modN;
	const ORDER_MASK = utils_bitMask(fnBits);
	// Pads output with zero as per spec.
	function int2octets(num) {
		aInRange('num < 2^' + fnBits, num, weierstrass_0n, ORDER_MASK);
		return Fn.toBytes(num);
	}
	function validateMsgAndHash(message, prehash) {
		curves_utils_abytes(message, undefined, 'message');
		return (prehash ? curves_utils_abytes(hash_(message), undefined, 'prehashed message') : message);
	}
	function prepSig(message, secretKey, opts) {
		const { lowS, prehash, extraEntropy, format } = weierstrass_validateSigOpts(opts, defaultSigOpts);
		message = validateMsgAndHash(message, prehash); // RFC6979 3.2 A: h1 = H(m)
		// We can't later call bits2octets, since nested bits2int is broken for curves
		// with fnBits % 8 !== 0. Because of that, we unwrap it here as int2octets call.
		// const bits2octets = (bits) => int2octets(bits2int_modN(bits))
		const h1int = bits2int_modN(message);
		const d = Fn.fromBytes(secretKey); // validate secret key, convert to bigint
		if (!Fn.isValidNot0(d))
			throw new Error('invalid private key');
		const seedArgs = [int2octets(d), int2octets(h1int)];
		// extraEntropy. RFC6979 3.6: additional k' (optional).
		if (extraEntropy !== false) {
			// K = HMAC_K(V || 0x00 || int2octets(x) || bits2octets(h1) || k')
			// gen random bytes OR pass as-is
			const e = extraEntropy === true ? randomBytes(lengths.secretKey) : extraEntropy;
			seedArgs.push(curves_utils_abytes(e, undefined, 'extraEntropy')); // check for being bytes
		}
		const seed = curves_utils_concatBytes(...seedArgs); // Step D of RFC6979 3.2
		const m = h1int; // no need to call bits2int second time here, it is inside truncateHash!
		// Converts signature params into point w r/s, checks result for validity.
		// To transform k => Signature:
		// q = k\u22c5G
		// r = q.x mod n
		// s = k^-1(m + rd) mod n
		// The nonce inversion is blinded: with random b \u2208 [1,n\u22121], s = (bk)^-1(bm + bdr) per
		// https://tches.iacr.org/index.php/TCHES/article/view/7337/6509. Fn.inv()'s extended-Euclidean
		// loop count depends on its input (cf. Minerva), but here it only ever sees b\u00b7k \u2014 uniformly
		// random, independent of k \u2014 so its timing reveals nothing about the nonce; b also masks d in
		// the products. Without a CSPRNG (probed in ecdsa()) we fall back to Fermat inversion
		// (invertCt), whose control flow is data-independent, at ~4x the inversion cost.
		function k2sig(kBytes) {
			// RFC 6979 Section 3.2, step 3: k = bits2int(T)
			// Important: all mod() calls here must be done over N
			const k = bits2int(kBytes); // Cannot use fields methods, since it is group element
			if (!Fn.isValidNot0(k))
				return; // Valid scalars (including k) must be in 1..N-1
			const q = Point.BASE.multiply(k).toAffine(); // q = k\u22c5G
			const r = Fn.create(q.x); // r = q.x mod n
			if (r === weierstrass_0n)
				return;
			let s;
			if (csprng !== undefined) {
				// mapHashToField maps 1.5x-order-length uniform bytes into [1, n-1], negligible bias.
				const b = curves_utils_bytesToNumberBE(mapHashToField(csprng(blindLength), CURVE_ORDER));
				const ibk = Fn.inv(Fn.mul(b, k)); // (bk)^-1: inversion input is decorrelated from k
				const bm = Fn.mul(b, m);
				const bd = Fn.mul(b, d);
				s = Fn.create(ibk * Fn.create(bm + bd * r)); // s = (bk)^-1(bm + bdr) = k^-1(m + rd) mod n
			}
			else {
				const ik = invertCt(k, CURVE_ORDER); // k^-1 mod n with data-independent control flow
				s = Fn.create(ik * Fn.create(m + r * d)); // s = k^-1(m + rd) mod n
			}
			if (s === weierstrass_0n)
				return;
			let recovery = getRecoveryBit(q.x, q.y, r); // recovery bit (2 or 3 when q.x>n)
			let normS = s;
			if (lowS && isBiggerThanHalfOrder(s)) {
				normS = Fn.neg(s); // if lowS was passed, ensure s is always in the bottom half of N
				recovery ^= 1;
			}
			return new Signature(r, normS, hasLargeRecoveryLifts ? undefined : recovery);
		}
		return { seed, k2sig, format };
	}
	function sign(message, secretKey, opts = {}) {
		const { seed, k2sig, format } = prepSig(message, secretKey, opts); // Steps A, D of RFC6979 3.2.
		const drbg = createHmacDrbg(hash_.outputLen, Fn.BYTES, hmac);
		const sig = drbg(seed, k2sig); // Steps B, C, D, E, F, G
		return sig.toBytes(format);
	}
	// Lengths produced by the point codec, which may be custom. Includes the infinity encoding on
	// curves that allow it, so it decodes and is then rejected instead of throwing.
	let publicKeyLengths;
	function getPublicKeyLengths() {
		if (publicKeyLengths !== undefined)
			return publicKeyLengths;
		const res = [];
		const encodings = [
			[Point.BASE, true],
			[Point.BASE, false],
			[Point.ZERO, true],
		];
		for (const [p, isCompressed] of encodings) {
			try {
				const len = p.toBytes(isCompressed).length;
				if (!res.includes(len))
					res.push(len);
			}
			catch { }
		}
		return (publicKeyLengths = res);
	}
	function verify(signature, message, publicKey, opts = {}) {
		const { lowS, prehash, format } = weierstrass_validateSigOpts(opts, defaultSigOpts);
		publicKey = curves_utils_abytes(publicKey, undefined, 'publicKey');
		// Wrong-length keys are misuse and throw; correctly sized keys that fail to decode return false.
		const pubLens = getPublicKeyLengths();
		if (!pubLens.includes(publicKey.length))
			throw new RangeError(`"publicKey" expected Uint8Array of length ${pubLens.join(' or ')}, got length=${publicKey.length}`);
		message = validateMsgAndHash(message, prehash);
		if (!curves_utils_isBytes(signature)) {
			const end = signature instanceof Signature ? ', use sig.toBytes()' : '';
			throw new TypeError('verify expects Uint8Array signature' + end);
		}
		validateSigLength(signature, format); // execute this twice because we want loud error
		try {
			const sig = Signature.fromBytes(signature, format);
			const P = Point.fromBytes(publicKey);
			// SEC 1 verification keys must not be the identity, even when the generic point decoder
			// permits infinity for another protocol (for example, a pairing curve).
			if (P.is0())
				return false;
			if (lowS && sig.hasHighS())
				return false;
			const { r, s } = sig;
			const h = bits2int_modN(message); // mod n, not mod p
			const is = Fn.inv(s); // s^-1 mod n
			const u1 = Fn.create(h * is); // u1 = hs^-1 mod n
			const u2 = Fn.create(r * is); // u2 = rs^-1 mod n
			const R = Point.BASE.mulAddUnsafe(u1, P, u2); // u1\u22c5G + u2\u22c5P, joint Strauss\u2013Shamir
			if (R.is0())
				return false;
			const q = R.toAffine();
			const v = Fn.create(q.x); // v = R.x mod n
			if (v !== r)
				return false;
			// R is the exact point `recoverPublicKey(r, recid)` reconstructs (sR = hG + rP),
			// so binding the signature to its recovery id only needs R's parity/overflow bits.
			if (format === 'recovered' && sig.recovery !== getRecoveryBit(q.x, q.y, r))
				return false;
			return true;
		}
		catch (e) {
			return false;
		}
	}
	function recoverPublicKey(signature, message, opts = {}) {
		// Top-level recovery mirrors `sign()` / `verify()`: it hashes raw message
		// bytes first unless the caller passes `{ prehash: false }`.
		const { prehash } = weierstrass_validateSigOpts(opts, defaultSigOpts);
		message = validateMsgAndHash(message, prehash);
		return Signature.fromBytes(signature, 'recovered').recoverPublicKey(message).toBytes();
	}
	// utils.isValidPublicKey() already rejects the identity, so ECDSA needs no shadow copy.
	return Object.freeze({
		keygen,
		getPublicKey,
		getSharedSecret,
		utils,
		lengths,
		Point,
		sign,
		verify,
		recoverPublicKey,
		Signature,
		hash: hash_,
	});
}

;// CONCATENATED MODULE: ./node_modules/@noble/curves/nist.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */





// p = 2n**224n * (2n**32n-1n) + 2n**192n + 2n**96n - 1n
// a = Fp256.create(BigInt('-3'));
const p256_CURVE = /* @__PURE__ */ (() => ({
	p: BigInt('0xffffffff00000001000000000000000000000000ffffffffffffffffffffffff'),
	n: BigInt('0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551'),
	h: BigInt(1),
	a: BigInt('0xffffffff00000001000000000000000000000000fffffffffffffffffffffffc'),
	b: BigInt('0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b'),
	Gx: BigInt('0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296'),
	Gy: BigInt('0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5'),
}))();
// p = 2n**384n - 2n**128n - 2n**96n + 2n**32n - 1n
const p384_CURVE = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ({
	p: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000ffffffff'),
	n: BigInt('0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973'),
	h: BigInt(1),
	a: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000fffffffc'),
	b: BigInt('0xb3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aef'),
	Gx: BigInt('0xaa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7'),
	Gy: BigInt('0x3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5f'),
}))()));
// p = 2n**521n - 1n
const p521_CURVE = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ({
	p: BigInt('0x1ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff'),
	n: BigInt('0x01fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409'),
	h: BigInt(1),
	a: BigInt('0x1fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc'),
	b: BigInt('0x0051953eb9618e1c9a1f929a21a0b68540eea2da725b99b315f3b8b489918ef109e156193951ec7e937b1652c0bd3bb1bf073573df883d2c34f1ef451fd46b503f00'),
	Gx: BigInt('0x00c6858e06b70404e9cd9e3ecb662395b4429c648139053fb521f828af606b4d3dbaa14b5e77efe75928fe1dc127a2ffa8de3348b3c1856a429bf97e7e31c2e5bd66'),
	Gy: BigInt('0x011839296a789a3bc0045c8a5fb42c7d1bd998f54449579b446817afbd17273e662c97ee72995ef42640c550b9013fad0761353c7086a272c24088be94769fd16650'),
}))()));
function createSWU(Point, opts) {
	let map;
	// RFC 9380's NIST suites here all use m = 1, so createHasher passes one field element per map.
	// Building the SWU sqrt-ratio helper eagerly adds noticeable `nist.js` import cost, so defer it
	// to first use; after that the cached mapper is reused directly.
	// The SWU sign test requires the canonical representative of the field element.
	return (scalars) => (map || (map = mapToCurveSimpleSWU(Point.Fp, opts)))(Point.Fp.create(scalars[0]));
}
// NIST P256
const p256_Point = /* @__PURE__ */ weierstrass_weierstrass(p256_CURVE);
const nist_p256 = /* @__PURE__ */ weierstrass_ecdsa(p256_Point, sha2_sha256);
const p256_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p256_Point, createSWU(p256_Point, {
		A: p256_CURVE.a,
		B: p256_CURVE.b,
		Z: p256_Point.Fp.neg(BigInt(10)),
	}), {
		DST: 'P256_XMD:SHA-256_SSWU_RO_',
		encodeDST: 'P256_XMD:SHA-256_SSWU_NU_',
		p: p256_CURVE.p,
		m: 1,
		k: 128,
		expand: 'xmd',
		hash: sha256,
	});
})()));
const p256_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createOPRF({
	name: 'P256-SHA256',
	Point: p256_Point,
	hash: sha256,
	hashToGroup: p256_hasher.hashToCurve,
	hashToScalar: p256_hasher.hashToScalar,
}))()));
const p256_FROST = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createFROST({
	name: 'FROST-P256-SHA256-v1',
	Point: p256_Point,
	hashToScalar: p256_hasher.hashToScalar,
	hash: sha256,
}))()));
const p384_Point = /* @__PURE__ */ (/* unused pure expression or super */ null && (weierstrass(p384_CURVE)));
const nist_p384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (ecdsa(p384_Point, sha384)));
const p384_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p384_Point, createSWU(p384_Point, {
		A: p384_CURVE.a,
		B: p384_CURVE.b,
		Z: p384_Point.Fp.neg(BigInt(12)),
	}), {
		DST: 'P384_XMD:SHA-384_SSWU_RO_',
		encodeDST: 'P384_XMD:SHA-384_SSWU_NU_',
		p: p384_CURVE.p,
		m: 1,
		k: 192,
		expand: 'xmd',
		hash: sha384,
	});
})()));
const p384_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createOPRF({
	name: 'P384-SHA384',
	Point: p384_Point,
	hash: sha384,
	hashToGroup: p384_hasher.hashToCurve,
	hashToScalar: p384_hasher.hashToScalar,
}))()));
// NIST P521
// RFC 7518 fixes the canonical JWK/JOSE width at 66 bytes:
// - Section 3.4 says ECDSA octet strings must not omit leading zero octets
// - Sections 6.2.1.2/6.2.1.3 say P-521 coordinates "x"/"y" must be 66 octets
// - Section 6.2.2.1 says private scalar "d" must be ceil(log2(n)/8) octets, i.e. 66 for P-521
// NIST FIPS 186-5 Appendix A.3.3 also routes deterministic ECDSA private keys through Appendix
// B.2.3, whose Integer-to-Octet-String output has explicit fixed length L; for P-521 that is the
// same 66-byte order width.
// RFC 6979 matches that width too: private key x is an integer, while `int2octets(x)` uses
// rlen = 8 * ceil(qlen/8); for P-521, qlen = 521 so the canonical octet width is 66 bytes.
// Wycheproof ECDH stores private values as integers, not fixed-width scalar bytes, so it does not
// require a dedicated 65-byte parser path; the repo tests now normalize those integer fixtures to
// the canonical 66-byte width before use. There is no good standards or oracle reason to accept
// exactly 65 bytes here: the coherent choices are canonical 66 only, or a broader integer-style
// parser across many widths. Since this field parser is fixed-width, keep it canonical and use the
// default exact-66-byte scalar field path.
// A dedicated MersenneField primitive would allow speed-ups here: +40% getPublicKey, +23% sign,
// +53% verify, +53% getSharedSecret.
const p521_Point = /* @__PURE__ */ (/* unused pure expression or super */ null && (weierstrass(p521_CURVE)));
const p521 = /* @__PURE__ */ (/* unused pure expression or super */ null && (ecdsa(p521_Point, sha512)));
const p521_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p521_Point, createSWU(p521_Point, {
		A: p521_CURVE.a,
		B: p521_CURVE.b,
		Z: p521_Point.Fp.neg(BigInt(4)),
	}), {
		DST: 'P521_XMD:SHA-512_SSWU_RO_',
		encodeDST: 'P521_XMD:SHA-512_SSWU_NU_',
		p: p521_CURVE.p,
		m: 1,
		k: 256,
		expand: 'xmd',
		hash: sha512,
	});
})()));
const p521_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createOPRF({
	name: 'P521-SHA512',
	Point: p521_Point,
	hash: sha512,
	hashToGroup: p521_hasher.hashToCurve,
	hashToScalar: p521_hasher.hashToScalar, // produces L=98 just like in RFC
}))()));

;// CONCATENATED MODULE: ./node_modules/@noble/hashes/sha3.js
// prettier-ignore

// BEGIN generated SHA3 permutation
// Generated by test/misc/unrolled-sha3.js. Do not edit by hand.
// Every typed array read here is an Int32Array: JSC can speculate that Uint32Array loads fit
// in int32 and then keep deoptimizing on words with bit 31 set. XOR results are identical.
// FIPS 202 Algorithm 5 rc() directly in bit-interleaved form: bit 2^j - 1 is bit 0 of the
// even word for j = 0, and bit 2^(j-1) - 1 of the odd word for j = 1..6.
const SHA3_IOTA = /* @__PURE__ */ (() => {
	const t = new Int32Array(48);
	for (let round = 0, R = 1; round < 24; round++) {
		for (let j = 0; j < 7; j++) {
			R = ((R << 1) ^ ((R >> 7) * 0x71)) & 0xff;
			if (R & 2) {
				if (j === 0)
					t[round] ^= 1;
				else
					t[round + 24] ^= 1 << ((1 << (j - 1)) - 1);
			}
		}
	}
	return t;
})();
// Bit-interleaved, lane-complemented (lanes 1, 7, 8, 14, 17, 22) Keccak-p[1600].
// Caller converts state to/from bit-interleaved form, flips the 6 complemented lanes,
// and owns/wipes scratch `t`.
const sha3_rotl = (x, s) => (x << s) | (x >>> (32 - s));
// prettier-ignore
function _keccakP1600BI(s, t, rounds = 24) {
	let v;
	let c0, c1, c2, c3, c4;
	let c5, c6, c7, c8, c9;
	let d0, d1, d2, d3, d4;
	let d5, d6, d7, d8, d9;
	let e0, e1, e2, e3, e4;
	c0 = s[0] ^ s[10] ^ s[20] ^ s[30] ^ s[40];
	c1 = s[1] ^ s[11] ^ s[21] ^ s[31] ^ s[41];
	c2 = s[2] ^ s[12] ^ s[22] ^ s[32] ^ s[42];
	c3 = s[3] ^ s[13] ^ s[23] ^ s[33] ^ s[43];
	c4 = s[4] ^ s[14] ^ s[24] ^ s[34] ^ s[44];
	c5 = s[5] ^ s[15] ^ s[25] ^ s[35] ^ s[45];
	c6 = s[6] ^ s[16] ^ s[26] ^ s[36] ^ s[46];
	c7 = s[7] ^ s[17] ^ s[27] ^ s[37] ^ s[47];
	c8 = s[8] ^ s[18] ^ s[28] ^ s[38] ^ s[48];
	c9 = s[9] ^ s[19] ^ s[29] ^ s[39] ^ s[49];
	// Rounds run in pairs s -> t -> s; an odd count replaces the first half with a copy.
	// Both halves read `a` and write `b`: identical text, so gzip stores the second half as a
	// back-reference. The aliases are block-scoped constants and cost nothing at run time.
	const start = 24 - rounds;
	for (let round = start & ~1; round < 24; round++) {
		if (round < start)
			t.set(s);
		else {
			const a = s, b = t;
			// Theta \u03b8 column effects in bit-interleaved form (odd half needs no shift)
			d0 = sha3_rotl(c3, 1) ^ c8;
			d1 = c2 ^ c9;
			d2 = sha3_rotl(c5, 1) ^ c0;
			d3 = c4 ^ c1;
			d4 = sha3_rotl(c7, 1) ^ c2;
			d5 = c6 ^ c3;
			d6 = sha3_rotl(c9, 1) ^ c4;
			d7 = c8 ^ c5;
			d8 = sha3_rotl(c1, 1) ^ c6;
			d9 = c0 ^ c7;
			// Even-bit half of all 5 planes: Rho \u03c1, Pi \u03c0, Chi \u03c7
			e0 = a[0] ^ d0;
			e1 = sha3_rotl(a[12] ^ d2, 22);
			e2 = sha3_rotl(a[25] ^ d5, 22);
			e3 = sha3_rotl(a[37] ^ d7, 11);
			e4 = sha3_rotl(a[48] ^ d8, 7);
			v = e0 ^ (e1 & e2) ^ SHA3_IOTA[round];
			b[0] = v;
			c0 = v;
			v = e1 ^ (~e2 & e3);
			b[2] = v;
			c2 = v;
			v = ~e2 ^ (e3 | e4);
			b[4] = v;
			c4 = v;
			v = e3 ^ (e4 & e0);
			b[6] = v;
			c6 = v;
			v = e4 ^ (e0 | e1);
			b[8] = v;
			c8 = v;
			e0 = sha3_rotl(a[6] ^ d6, 14);
			e1 = sha3_rotl(a[18] ^ d8, 10);
			e2 = sha3_rotl(a[21] ^ d1, 2);
			e3 = sha3_rotl(a[33] ^ d3, 23);
			e4 = sha3_rotl(a[45] ^ d5, 31);
			v = e0 ^ (e1 & e2);
			b[10] = v;
			c0 ^= v;
			v = e1 ^ (e2 | e3);
			b[12] = v;
			c2 ^= v;
			v = e2 ^ (~e3 | e4);
			b[14] = v;
			c4 ^= v;
			v = e3 ^ (e4 & e0);
			b[16] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[18] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[3] ^ d3, 1);
			e1 = sha3_rotl(a[14] ^ d4, 3);
			e2 = sha3_rotl(a[27] ^ d7, 13);
			e3 = sha3_rotl(a[38] ^ d8, 4);
			e4 = sha3_rotl(a[40] ^ d0, 9);
			v = e0 ^ (e1 & e2);
			b[20] = v;
			c0 ^= v;
			v = e1 ^ (e2 | e3);
			b[22] = v;
			c2 ^= v;
			v = e2 ^ (e3 & e4);
			b[24] = v;
			c4 ^= v;
			v = e3 ^ (e4 | ~e0);
			b[26] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[28] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[9] ^ d9, 14);
			e1 = sha3_rotl(a[10] ^ d0, 18);
			e2 = sha3_rotl(a[22] ^ d2, 5);
			e3 = sha3_rotl(a[35] ^ d5, 8);
			e4 = sha3_rotl(a[46] ^ d6, 28);
			v = e0 ^ (e1 | e2);
			b[30] = v;
			c0 ^= v;
			v = e1 ^ (e2 & ~e3);
			b[32] = v;
			c2 ^= v;
			v = e2 ^ (e3 & e4);
			b[34] = v;
			c4 ^= v;
			v = e3 ^ (e4 | e0);
			b[36] = v;
			c6 ^= v;
			v = e4 ^ (e0 & e1);
			b[38] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[4] ^ d4, 31);
			e1 = sha3_rotl(a[17] ^ d7, 28);
			e2 = sha3_rotl(a[29] ^ d9, 20);
			e3 = sha3_rotl(a[31] ^ d1, 21);
			e4 = sha3_rotl(a[42] ^ d2, 1);
			v = e0 ^ (e1 & e2);
			b[40] = v;
			c0 ^= v;
			v = e1 ^ (e2 | ~e3);
			b[42] = v;
			c2 ^= v;
			v = e2 ^ (e3 | e4);
			b[44] = v;
			c4 ^= v;
			v = e3 ^ (e4 & e0);
			b[46] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[48] = v;
			c8 ^= v;
			// Odd-bit half of all 5 planes: Rho \u03c1, Pi \u03c0, Chi \u03c7
			e0 = a[1] ^ d1;
			e1 = sha3_rotl(a[13] ^ d3, 22);
			e2 = sha3_rotl(a[24] ^ d4, 21);
			e3 = sha3_rotl(a[36] ^ d6, 10);
			e4 = sha3_rotl(a[49] ^ d9, 7);
			v = e0 ^ (e1 & e2) ^ SHA3_IOTA[round + 24];
			b[1] = v;
			c1 = v;
			v = e1 ^ (~e2 & e3);
			b[3] = v;
			c3 = v;
			v = ~e2 ^ (e3 | e4);
			b[5] = v;
			c5 = v;
			v = e3 ^ (e4 & e0);
			b[7] = v;
			c7 = v;
			v = e4 ^ (e0 | e1);
			b[9] = v;
			c9 = v;
			e0 = sha3_rotl(a[7] ^ d7, 14);
			e1 = sha3_rotl(a[19] ^ d9, 10);
			e2 = sha3_rotl(a[20] ^ d0, 1);
			e3 = sha3_rotl(a[32] ^ d2, 22);
			e4 = sha3_rotl(a[44] ^ d4, 30);
			v = e0 ^ (e1 & e2);
			b[11] = v;
			c1 ^= v;
			v = e1 ^ (e2 | e3);
			b[13] = v;
			c3 ^= v;
			v = e2 ^ (~e3 | e4);
			b[15] = v;
			c5 ^= v;
			v = e3 ^ (e4 & e0);
			b[17] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[19] = v;
			c9 ^= v;
			e0 = a[2] ^ d2;
			e1 = sha3_rotl(a[15] ^ d5, 3);
			e2 = sha3_rotl(a[26] ^ d6, 12);
			e3 = sha3_rotl(a[39] ^ d9, 4);
			e4 = sha3_rotl(a[41] ^ d1, 9);
			v = e0 ^ (e1 & e2);
			b[21] = v;
			c1 ^= v;
			v = e1 ^ (e2 | e3);
			b[23] = v;
			c3 ^= v;
			v = e2 ^ (e3 & e4);
			b[25] = v;
			c5 ^= v;
			v = e3 ^ (e4 | ~e0);
			b[27] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[29] = v;
			c9 ^= v;
			e0 = sha3_rotl(a[8] ^ d8, 13);
			e1 = sha3_rotl(a[11] ^ d1, 18);
			e2 = sha3_rotl(a[23] ^ d3, 5);
			e3 = sha3_rotl(a[34] ^ d4, 7);
			e4 = sha3_rotl(a[47] ^ d7, 28);
			v = e0 ^ (e1 | e2);
			b[31] = v;
			c1 ^= v;
			v = e1 ^ (e2 & ~e3);
			b[33] = v;
			c3 ^= v;
			v = e2 ^ (e3 & e4);
			b[35] = v;
			c5 ^= v;
			v = e3 ^ (e4 | e0);
			b[37] = v;
			c7 ^= v;
			v = e4 ^ (e0 & e1);
			b[39] = v;
			c9 ^= v;
			e0 = sha3_rotl(a[5] ^ d5, 31);
			e1 = sha3_rotl(a[16] ^ d6, 27);
			e2 = sha3_rotl(a[28] ^ d8, 19);
			e3 = sha3_rotl(a[30] ^ d0, 20);
			e4 = sha3_rotl(a[43] ^ d3, 1);
			v = e0 ^ (e1 & e2);
			b[41] = v;
			c1 ^= v;
			v = e1 ^ (e2 | ~e3);
			b[43] = v;
			c3 ^= v;
			v = e2 ^ (e3 | e4);
			b[45] = v;
			c5 ^= v;
			v = e3 ^ (e4 & e0);
			b[47] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[49] = v;
			c9 ^= v;
		}
		round++;
		{
			const a = t, b = s;
			// Theta \u03b8 column effects in bit-interleaved form (odd half needs no shift)
			d0 = sha3_rotl(c3, 1) ^ c8;
			d1 = c2 ^ c9;
			d2 = sha3_rotl(c5, 1) ^ c0;
			d3 = c4 ^ c1;
			d4 = sha3_rotl(c7, 1) ^ c2;
			d5 = c6 ^ c3;
			d6 = sha3_rotl(c9, 1) ^ c4;
			d7 = c8 ^ c5;
			d8 = sha3_rotl(c1, 1) ^ c6;
			d9 = c0 ^ c7;
			// Even-bit half of all 5 planes: Rho \u03c1, Pi \u03c0, Chi \u03c7
			e0 = a[0] ^ d0;
			e1 = sha3_rotl(a[12] ^ d2, 22);
			e2 = sha3_rotl(a[25] ^ d5, 22);
			e3 = sha3_rotl(a[37] ^ d7, 11);
			e4 = sha3_rotl(a[48] ^ d8, 7);
			v = e0 ^ (e1 & e2) ^ SHA3_IOTA[round];
			b[0] = v;
			c0 = v;
			v = e1 ^ (~e2 & e3);
			b[2] = v;
			c2 = v;
			v = ~e2 ^ (e3 | e4);
			b[4] = v;
			c4 = v;
			v = e3 ^ (e4 & e0);
			b[6] = v;
			c6 = v;
			v = e4 ^ (e0 | e1);
			b[8] = v;
			c8 = v;
			e0 = sha3_rotl(a[6] ^ d6, 14);
			e1 = sha3_rotl(a[18] ^ d8, 10);
			e2 = sha3_rotl(a[21] ^ d1, 2);
			e3 = sha3_rotl(a[33] ^ d3, 23);
			e4 = sha3_rotl(a[45] ^ d5, 31);
			v = e0 ^ (e1 & e2);
			b[10] = v;
			c0 ^= v;
			v = e1 ^ (e2 | e3);
			b[12] = v;
			c2 ^= v;
			v = e2 ^ (~e3 | e4);
			b[14] = v;
			c4 ^= v;
			v = e3 ^ (e4 & e0);
			b[16] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[18] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[3] ^ d3, 1);
			e1 = sha3_rotl(a[14] ^ d4, 3);
			e2 = sha3_rotl(a[27] ^ d7, 13);
			e3 = sha3_rotl(a[38] ^ d8, 4);
			e4 = sha3_rotl(a[40] ^ d0, 9);
			v = e0 ^ (e1 & e2);
			b[20] = v;
			c0 ^= v;
			v = e1 ^ (e2 | e3);
			b[22] = v;
			c2 ^= v;
			v = e2 ^ (e3 & e4);
			b[24] = v;
			c4 ^= v;
			v = e3 ^ (e4 | ~e0);
			b[26] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[28] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[9] ^ d9, 14);
			e1 = sha3_rotl(a[10] ^ d0, 18);
			e2 = sha3_rotl(a[22] ^ d2, 5);
			e3 = sha3_rotl(a[35] ^ d5, 8);
			e4 = sha3_rotl(a[46] ^ d6, 28);
			v = e0 ^ (e1 | e2);
			b[30] = v;
			c0 ^= v;
			v = e1 ^ (e2 & ~e3);
			b[32] = v;
			c2 ^= v;
			v = e2 ^ (e3 & e4);
			b[34] = v;
			c4 ^= v;
			v = e3 ^ (e4 | e0);
			b[36] = v;
			c6 ^= v;
			v = e4 ^ (e0 & e1);
			b[38] = v;
			c8 ^= v;
			e0 = sha3_rotl(a[4] ^ d4, 31);
			e1 = sha3_rotl(a[17] ^ d7, 28);
			e2 = sha3_rotl(a[29] ^ d9, 20);
			e3 = sha3_rotl(a[31] ^ d1, 21);
			e4 = sha3_rotl(a[42] ^ d2, 1);
			v = e0 ^ (e1 & e2);
			b[40] = v;
			c0 ^= v;
			v = e1 ^ (e2 | ~e3);
			b[42] = v;
			c2 ^= v;
			v = e2 ^ (e3 | e4);
			b[44] = v;
			c4 ^= v;
			v = e3 ^ (e4 & e0);
			b[46] = v;
			c6 ^= v;
			v = e4 ^ (e0 | e1);
			b[48] = v;
			c8 ^= v;
			// Odd-bit half of all 5 planes: Rho \u03c1, Pi \u03c0, Chi \u03c7
			e0 = a[1] ^ d1;
			e1 = sha3_rotl(a[13] ^ d3, 22);
			e2 = sha3_rotl(a[24] ^ d4, 21);
			e3 = sha3_rotl(a[36] ^ d6, 10);
			e4 = sha3_rotl(a[49] ^ d9, 7);
			v = e0 ^ (e1 & e2) ^ SHA3_IOTA[round + 24];
			b[1] = v;
			c1 = v;
			v = e1 ^ (~e2 & e3);
			b[3] = v;
			c3 = v;
			v = ~e2 ^ (e3 | e4);
			b[5] = v;
			c5 = v;
			v = e3 ^ (e4 & e0);
			b[7] = v;
			c7 = v;
			v = e4 ^ (e0 | e1);
			b[9] = v;
			c9 = v;
			e0 = sha3_rotl(a[7] ^ d7, 14);
			e1 = sha3_rotl(a[19] ^ d9, 10);
			e2 = sha3_rotl(a[20] ^ d0, 1);
			e3 = sha3_rotl(a[32] ^ d2, 22);
			e4 = sha3_rotl(a[44] ^ d4, 30);
			v = e0 ^ (e1 & e2);
			b[11] = v;
			c1 ^= v;
			v = e1 ^ (e2 | e3);
			b[13] = v;
			c3 ^= v;
			v = e2 ^ (~e3 | e4);
			b[15] = v;
			c5 ^= v;
			v = e3 ^ (e4 & e0);
			b[17] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[19] = v;
			c9 ^= v;
			e0 = a[2] ^ d2;
			e1 = sha3_rotl(a[15] ^ d5, 3);
			e2 = sha3_rotl(a[26] ^ d6, 12);
			e3 = sha3_rotl(a[39] ^ d9, 4);
			e4 = sha3_rotl(a[41] ^ d1, 9);
			v = e0 ^ (e1 & e2);
			b[21] = v;
			c1 ^= v;
			v = e1 ^ (e2 | e3);
			b[23] = v;
			c3 ^= v;
			v = e2 ^ (e3 & e4);
			b[25] = v;
			c5 ^= v;
			v = e3 ^ (e4 | ~e0);
			b[27] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[29] = v;
			c9 ^= v;
			e0 = sha3_rotl(a[8] ^ d8, 13);
			e1 = sha3_rotl(a[11] ^ d1, 18);
			e2 = sha3_rotl(a[23] ^ d3, 5);
			e3 = sha3_rotl(a[34] ^ d4, 7);
			e4 = sha3_rotl(a[47] ^ d7, 28);
			v = e0 ^ (e1 | e2);
			b[31] = v;
			c1 ^= v;
			v = e1 ^ (e2 & ~e3);
			b[33] = v;
			c3 ^= v;
			v = e2 ^ (e3 & e4);
			b[35] = v;
			c5 ^= v;
			v = e3 ^ (e4 | e0);
			b[37] = v;
			c7 ^= v;
			v = e4 ^ (e0 & e1);
			b[39] = v;
			c9 ^= v;
			e0 = sha3_rotl(a[5] ^ d5, 31);
			e1 = sha3_rotl(a[16] ^ d6, 27);
			e2 = sha3_rotl(a[28] ^ d8, 19);
			e3 = sha3_rotl(a[30] ^ d0, 20);
			e4 = sha3_rotl(a[43] ^ d3, 1);
			v = e0 ^ (e1 & e2);
			b[41] = v;
			c1 ^= v;
			v = e1 ^ (e2 | ~e3);
			b[43] = v;
			c3 ^= v;
			v = e2 ^ (e3 | e4);
			b[45] = v;
			c5 ^= v;
			v = e3 ^ (e4 & e0);
			b[47] = v;
			c7 ^= v;
			v = e4 ^ (e0 | e1);
			b[49] = v;
			c9 ^= v;
		}
	}
}
// END generated SHA3 permutation
// Constant-time SWAR conversion between standard split-32 (lo, hi) and bit-interleaved (even, odd)
// lane words. Converts `words` (even, 2 per lane) in place.
function sha3_unshuffle32(x) {
	let t = (x ^ (x >>> 1)) & 0x22222222;
	x ^= t ^ (t << 1);
	t = (x ^ (x >>> 2)) & 0x0c0c0c0c;
	x ^= t ^ (t << 2);
	t = (x ^ (x >>> 4)) & 0x00f000f0;
	x ^= t ^ (t << 4);
	t = (x ^ (x >>> 8)) & 0x0000ff00;
	return x ^ t ^ (t << 8);
}
function shuffle32(x) {
	let t = (x ^ (x >>> 8)) & 0x0000ff00;
	x ^= t ^ (t << 8);
	t = (x ^ (x >>> 4)) & 0x00f000f0;
	x ^= t ^ (t << 4);
	t = (x ^ (x >>> 2)) & 0x0c0c0c0c;
	x ^= t ^ (t << 2);
	t = (x ^ (x >>> 1)) & 0x22222222;
	return x ^ t ^ (t << 1);
}
function toBI(s, words) {
	for (let i = 0; i < words; i += 2) {
		const lo = sha3_unshuffle32(s[i]);
		const hi = sha3_unshuffle32(s[i + 1]);
		s[i] = (lo & 0xffff) | (hi << 16);
		s[i + 1] = (lo >>> 16) | (hi & 0xffff0000);
	}
}
function fromBI(s, words) {
	for (let i = 0; i < words; i += 2) {
		const ev = s[i];
		const od = s[i + 1];
		s[i] = shuffle32((ev & 0xffff) | (od << 16));
		s[i + 1] = shuffle32((ev >>> 16) | (od & 0xffff0000));
	}
}
// Toggle the 6 lane-complemented lanes (1, 7, 8, 14, 17, 22) around _keccakP1600BI.
function flipLC(s) {
	s[2] = ~s[2];
	s[3] = ~s[3];
	s[14] = ~s[14];
	s[15] = ~s[15];
	s[16] = ~s[16];
	s[17] = ~s[17];
	s[28] = ~s[28];
	s[29] = ~s[29];
	s[34] = ~s[34];
	s[35] = ~s[35];
	s[44] = ~s[44];
	s[45] = ~s[45];
}
// Rounds alternate between the caller state and this buffer. The permutation never runs
// caller code, so sharing it is reentrancy-safe; callers zero it before returning.
const SHA3_SCRATCH = /* @__PURE__ */ new Int32Array(50);
function wipeScratch() {
	for (let i = 0; i < 50; i++)
		SHA3_SCRATCH[i] = 0;
}
function keccakP1600(s, rounds) {
	toBI(s, 50);
	flipLC(s);
	_keccakP1600BI(s, SHA3_SCRATCH, rounds);
	flipLC(s);
	fromBI(s, 50);
	wipeScratch();
}
// Keep multi-block absorbs in bit-interleaved, lane-complemented form across blocks so the full
// 25-lane state converts only once per update() call and only rate lanes convert per block.
// XOR commutes with bitwise NOT, so lane complementation stays intact across XOR absorbs.
function absorbBlocksBI(s, data, offset, blocks, rateWords, rounds) {
	toBI(s, 50);
	flipLC(s);
	for (let b = 0; b < blocks; b++, offset += rateWords) {
		for (let i = 0; i < rateWords; i += 2) {
			const lo = sha3_unshuffle32(data[offset + i]);
			const hi = sha3_unshuffle32(data[offset + i + 1]);
			s[i] ^= (lo & 0xffff) | (hi << 16);
			s[i + 1] ^= (lo >>> 16) | (hi & 0xffff0000);
		}
		_keccakP1600BI(s, SHA3_SCRATCH, rounds);
	}
	flipLC(s);
	fromBI(s, 50);
	wipeScratch();
}
// Never pass a view of the sponge state to a destination-defined set method.
const setBytes = Uint8Array.prototype.set;
const checkRounds = (rounds) => {
	anumber(rounds, 'rounds');
	if (rounds < 1 || rounds > 24)
		throw new Error('"rounds" expected integer 1..24');
};
function keccakP(s, rounds = 24) {
	if (!(s instanceof Uint32Array))
		throw new TypeError('"s" expected Uint32Array(50), got type=' + typeof s);
	if (s.length !== 50)
		throw new RangeError('"s" expected Uint32Array(50), got length=' + s.length);
	checkRounds(rounds);
	keccakP1600(_i32(s), rounds);
}
class Keccak {
	state;
	pos = 0;
	posOut = 0;
	finished = false;
	state32;
	// Int32Array view of `stateI32Src` (normally `state32`) that the permutation runs on.
	stateI32;
	stateI32Src;
	destroyed = false;
	blockLen;
	suffix;
	outputLen;
	canXOF;
	enableXOF = false;
	rounds;
	// NOTE: we accept arguments in bytes instead of bits here.
	constructor(blockLen, suffix, outputLen, enableXOF = false, rounds = 24) {
		anumber(blockLen, 'blockLen');
		anumber(suffix, 'suffix');
		anumber(rounds, 'rounds');
		abool(enableXOF, 'enableXOF');
		this.blockLen = blockLen;
		this.suffix = suffix;
		this.outputLen = outputLen;
		this.enableXOF = enableXOF;
		this.canXOF = enableXOF;
		this.rounds = rounds;
		// Can be passed from user as dkLen
		anumber(outputLen, 'outputLen');
		// Only keccak-f1600 is supported: 1600 bits (5x5 matrix of 64bit) === 200 bytes of state.
		if (!(0 < blockLen && blockLen < 200))
			throw new Error('"blockLen" must be 1..199');
		// One buffer with three views is cheaper than deriving views from a Uint8Array.
		const buffer = new ArrayBuffer(200);
		this.state = new Uint8Array(buffer);
		this.state32 = this.stateI32Src = new Uint32Array(buffer);
		this.stateI32 = new Int32Array(buffer);
	}
	clone() {
		return this._cloneInto();
	}
	keccak() {
		const { state32, rounds } = this;
		// Subclasses can replace `state` / `state32` (as `_KMAC` clone does); follow them.
		if (this.stateI32Src !== state32) {
			this.stateI32 = _i32(state32);
			this.stateI32Src = state32;
		}
		checkRounds(rounds);
		swap32IfBE(state32);
		keccakP1600(this.stateI32, rounds);
		swap32IfBE(state32);
		this.posOut = 0;
		this.pos = 0;
	}
	update(data) {
		aexists(this);
		abytes(data);
		const { blockLen, state, state32 } = this;
		const len = data.length;
		// Absorb full blocks with Int32Array views when both sides are 4-byte aligned.
		// XOR of same-position words equals XOR of same-position bytes, so this is endianness-safe.
		const canUseI32 = blockLen % 4 === 0 && data.byteOffset % 4 === 0;
		const blockLen32 = blockLen >>> 2;
		const dataI32 = canUseI32 && len >= blockLen ? _i32(data) : undefined;
		const canBatchBI = isLE && blockLen % 8 === 0 && this.keccak === Keccak.prototype.keccak;
		for (let pos = 0; pos < len;) {
			if (dataI32 !== undefined && this.pos === 0 && pos % 4 === 0 && len - pos >= blockLen) {
				if (this.stateI32Src !== state32) {
					this.stateI32 = _i32(state32);
					this.stateI32Src = state32;
				}
				const stateI32 = this.stateI32;
				const blocks = Math.floor((len - pos) / blockLen);
				if (canBatchBI && blocks >= 2) {
					checkRounds(this.rounds);
					absorbBlocksBI(stateI32, dataI32, pos / 4, blocks, blockLen32, this.rounds);
					pos += blocks * blockLen;
					this.posOut = 0;
					continue;
				}
				for (let i = 0, o = pos / 4; i < blockLen32; i++)
					stateI32[i] ^= dataI32[o + i];
				pos += blockLen;
				// Subclasses (_KeccakPRG) read `this.pos` inside their `keccak()` override,
				// so it must reflect the fully-absorbed block before the permutation fires.
				this.pos = blockLen;
				this.keccak();
				continue;
			}
			const take = Math.min(blockLen - this.pos, len - pos);
			for (let i = 0; i < take; i++)
				state[this.pos++] ^= data[pos++];
			if (this.pos === blockLen)
				this.keccak();
		}
		return this;
	}
	finish() {
		if (this.finished)
			return;
		this.finished = true;
		const { state, suffix, pos, blockLen } = this;
		// FIPS 202 appends the SHA3/SHAKE domain-separation suffix before pad10*1.
		// These byte values already include the first padding bit, while the
		// final `0x80` below supplies the closing `1` bit in the last rate byte.
		state[pos] ^= suffix;
		// If that combined suffix lands in the last rate byte and already sets
		// bit 7, absorb it first so the final pad10*1 bit can be xored into a
		// fresh block.
		if ((suffix & 0x80) !== 0 && pos === blockLen - 1)
			this.keccak();
		state[blockLen - 1] ^= 0x80;
		this.keccak();
	}
	writeInto(out, length) {
		aexists(this, false);
		abytes(out);
		this.finish();
		const bufferOut = this.state;
		const { blockLen } = this;
		for (let pos = 0, len = length ?? out.length; pos < len;) {
			if (this.posOut >= blockLen)
				this.keccak();
			const take = Math.min(blockLen - this.posOut, len - pos);
			setBytes.call(out, bufferOut.subarray(this.posOut, this.posOut + take), pos);
			this.posOut += take;
			pos += take;
		}
		return out;
	}
	xofInto(out) {
		// Plain SHA3/Keccak usage with XOF is probably a mistake, but this base
		// class is also reused by SHAKE/cSHAKE/KMAC/TupleHash/ParallelHash/
		// TurboSHAKE/KangarooTwelve wrappers that intentionally enable XOF.
		if (!this.enableXOF)
			throw new Error('XOF is not enabled');
		return this.writeInto(out);
	}
	xof(bytes) {
		return this.xofInto(new Uint8Array(_checkOutputLength(bytes, 'bytes')));
	}
	digestInto(out) {
		aoutput(out, this);
		if (this.finished)
			throw new Error('digest() was already called');
		// `aoutput(...)` allows oversized buffers; digestInto() must fill only the advertised digest.
		this.writeInto(out, this.outputLen);
		this.destroy();
	}
	digest() {
		aexists(this);
		return _digestOutput(this);
	}
	destroy() {
		this.destroyed = true;
		this.state.fill(0);
	}
	_cloneInto(to) {
		const { blockLen, suffix, outputLen, rounds, enableXOF } = this;
		to ||= new Keccak(blockLen, suffix, outputLen, enableXOF, rounds);
		// Reused destinations can come from a different rate/capacity variant, so clone must rewrite
		// the sponge geometry as well as the state words.
		to.blockLen = blockLen;
		to.state32.set(this.state32);
		// Sponge padding and XOF output are positional, so both offsets are part of the clone state.
		to.pos = this.pos;
		to.posOut = this.posOut;
		to.finished = this.finished;
		to.rounds = rounds;
		// Suffix can change in cSHAKE
		to.suffix = suffix;
		to.outputLen = outputLen;
		to.enableXOF = enableXOF;
		// Clones must preserve the public capability bit too; `_KMAC` reuses this path and deep clone
		// tests compare instance fields directly, so leaving `canXOF` behind makes the clone lie.
		to.canXOF = this.canXOF;
		to.destroyed = this.destroyed;
		return to;
	}
}
function keccakOneShotCore(input, len, suffix, blockLen, outputLen, state, state32, stateI32) {
	for (let i = 0; i < len; i++)
		state[i] = input[i];
	state[len] ^= suffix;
	// Only lanes covering 0..len (plus the closing 0x80 at bit 63 of the last rate lane) are
	// non-zero. Bit 63 maps to bit 31 of the odd BI word, so when len < blockLen - 8 we inject
	// it directly in BI space without converting the last rate lane.
	const inWords = ((len >>> 3) + 1) << 1;
	const lastInTail = len >= blockLen - 8;
	if (lastInTail)
		state[blockLen - 1] ^= 0x80;
	swap32IfBE(state32);
	toBI(stateI32, inWords);
	if (!lastInTail)
		stateI32[(blockLen >>> 2) - 1] = -0x80000000;
	flipLC(stateI32);
	_keccakP1600BI(stateI32, SHA3_SCRATCH, 24);
	flipLC(stateI32);
	fromBI(stateI32, ((outputLen + 7) >>> 3) << 1);
	swap32IfBE(state32);
	wipeScratch();
	const out = new Uint8Array(outputLen);
	for (let i = 0; i < outputLen; i++)
		out[i] = state[i];
	return out;
}
// Fixed-output 24-round sponge for built-in SHA3 / Keccak hashes. Keeps XOF, custom round counts,
// and public constructor validation on `Keccak` so tree-shaken SHA3 bundles skip them.
class KeccakFixed {
	state;
	pos = 0;
	posOut = 0;
	finished = false;
	state32;
	stateI32;
	destroyed = false;
	blockLen;
	suffix;
	outputLen;
	canXOF = false;
	constructor(blockLen, suffix, outputLen) {
		this.blockLen = blockLen;
		this.suffix = suffix;
		this.outputLen = outputLen;
		const buffer = new ArrayBuffer(200);
		this.state = new Uint8Array(buffer);
		this.state32 = new Uint32Array(buffer);
		this.stateI32 = new Int32Array(buffer);
	}
	clone() {
		return this._cloneInto();
	}
	keccak() {
		const { state32 } = this;
		swap32IfBE(state32);
		keccakP1600(this.stateI32, 24);
		swap32IfBE(state32);
		this.posOut = 0;
		this.pos = 0;
	}
	update(data) {
		aexists(this);
		abytes(data);
		const { blockLen, state, stateI32 } = this;
		const len = data.length;
		const blockLen32 = blockLen >>> 2;
		const dataI32 = data.byteOffset % 4 === 0 && len >= blockLen ? _i32(data) : undefined;
		for (let pos = 0; pos < len;) {
			if (dataI32 !== undefined && this.pos === 0 && pos % 4 === 0 && len - pos >= blockLen) {
				const blocks = Math.floor((len - pos) / blockLen);
				if (isLE && blocks >= 2) {
					absorbBlocksBI(stateI32, dataI32, pos / 4, blocks, blockLen32, 24);
					pos += blocks * blockLen;
					this.posOut = 0;
					continue;
				}
				for (let i = 0, o = pos / 4; i < blockLen32; i++)
					stateI32[i] ^= dataI32[o + i];
				pos += blockLen;
				this.keccak();
				continue;
			}
			const take = Math.min(blockLen - this.pos, len - pos);
			for (let i = 0; i < take; i++)
				state[this.pos++] ^= data[pos++];
			if (this.pos === blockLen)
				this.keccak();
		}
		return this;
	}
	digestInto(out) {
		aexists(this);
		aoutput(out, this);
		this.finished = true;
		const { state, suffix, pos, blockLen, outputLen } = this;
		state[pos] ^= suffix;
		state[blockLen - 1] ^= 0x80;
		this.keccak();
		for (let i = 0; i < outputLen; i++)
			out[i] = state[i];
		this.destroy();
	}
	digest() {
		aexists(this);
		const out = new Uint8Array(this.outputLen);
		this.digestInto(out);
		return out;
	}
	destroy() {
		this.destroyed = true;
		this.state.fill(0);
	}
	_cloneInto(to) {
		const { blockLen, suffix, outputLen } = this;
		to ||= new KeccakFixed(blockLen, suffix, outputLen);
		to.blockLen = blockLen;
		to.state32.set(this.state32);
		to.pos = this.pos;
		to.posOut = this.posOut;
		to.finished = this.finished;
		to.suffix = suffix;
		to.outputLen = outputLen;
		to.destroyed = this.destroyed;
		return to;
	}
}
const genKeccak = (suffix, blockLen, outputLen, info) => {
	const stateful = _createHasher(() => new KeccakFixed(blockLen, suffix, outputLen), info);
	// Fixed-output calls that fit in one rate block skip stateful sponge setup. Keep all scratch
	// inside this factory so SHAKE-only and raw-permutation bundles do not retain the path.
	const buf = new ArrayBuffer(200);
	const sharedState = new Uint8Array(buf);
	const sharedState32 = new Uint32Array(buf);
	const sharedStateI32 = new Int32Array(buf);
	let busy = false;
	const hashOneShot = (input, len) => {
		const shared = !busy;
		const b = shared ? buf : new ArrayBuffer(200);
		const state = shared ? sharedState : new Uint8Array(b);
		const state32 = shared ? sharedState32 : new Uint32Array(b);
		const stateI32 = shared ? sharedStateI32 : new Int32Array(b);
		if (shared)
			busy = true;
		try {
			return keccakOneShotCore(input, len, suffix, blockLen, outputLen, state, state32, stateI32);
		}
		finally {
			for (let i = 0; i < 50; i++)
				stateI32[i] = 0;
			if (shared)
				busy = false;
		}
	};
	return _wrapShortHash(stateful, blockLen - 1, hashOneShot);
};
const sha3_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 144, 28, 
/* @__PURE__ */ oidNist(0x07))));
const sha3_sha3_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 136, 32, 
/* @__PURE__ */ oidNist(0x08))));
const sha3_384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 104, 48, 
/* @__PURE__ */ oidNist(0x09))));
const sha3_512 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 72, 64, 
/* @__PURE__ */ oidNist(0x0a))));
const keccak_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 144, 28)));
const keccak_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 136, 32)));
const keccak_384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 104, 48)));
const keccak_512 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 72, 64)));
const genShake = (suffix, blockLen, outputLen, info = {}) => _createXOFHasher((opts = {}) => {
	opts = checkOpts({}, opts, 'opts', ['dkLen']);
	return new Keccak(blockLen, suffix, opts.dkLen === undefined ? outputLen : opts.dkLen, true);
}, info);
const shake128 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 168, 16, /* @__PURE__ */ oidNist(0x0b))));
const sha3_shake256 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 136, 32, /* @__PURE__ */ oidNist(0x0c))));
const shake128_32 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 168, 32, /* @__PURE__ */ oidNist(0x0b))));
const shake256_64 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 136, 64, /* @__PURE__ */ oidNist(0x0c))));

;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/_hashes.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */



const KECCAK_LC_MASK = 0x424182;
function _hashes_unshuffle32(x) {
	let t = (x ^ (x >>> 1)) & 0x22222222;
	x ^= t ^ (t << 1);
	t = (x ^ (x >>> 2)) & 0x0c0c0c0c;
	x ^= t ^ (t << 2);
	t = (x ^ (x >>> 4)) & 0x00f000f0;
	x ^= t ^ (t << 4);
	t = (x ^ (x >>> 8)) & 0x0000ff00;
	return x ^ t ^ (t << 8);
}
function _hashes_shuffle32(x) {
	let t = (x ^ (x >>> 8)) & 0x0000ff00;
	x ^= t ^ (t << 8);
	t = (x ^ (x >>> 4)) & 0x00f000f0;
	x ^= t ^ (t << 4);
	t = (x ^ (x >>> 2)) & 0x0c0c0c0c;
	x ^= t ^ (t << 2);
	t = (x ^ (x >>> 1)) & 0x22222222;
	return x ^ t ^ (t << 1);
}
function initLCState(s) {
	s.fill(0);
	s[2] = -1;
	s[3] = -1;
	s[14] = -1;
	s[15] = -1;
	s[16] = -1;
	s[17] = -1;
	s[28] = -1;
	s[29] = -1;
	s[34] = -1;
	s[35] = -1;
	s[44] = -1;
	s[45] = -1;
}
function xorBytesBI(s, dstWord, src, srcOff, lanes) {
	for (let i = 0; i < lanes; i++, dstWord += 2, srcOff += 8) {
		const lo = _hashes_unshuffle32(src[srcOff] | (src[srcOff + 1] << 8) | (src[srcOff + 2] << 16) | (src[srcOff + 3] << 24));
		const hi = _hashes_unshuffle32(src[srcOff + 4] | (src[srcOff + 5] << 8) | (src[srcOff + 6] << 16) | (src[srcOff + 7] << 24));
		s[dstWord] ^= (lo & 0xffff) | (hi << 16);
		s[dstWord + 1] ^= (lo >>> 16) | (hi & 0xffff0000);
	}
}
function writeBILane(dst, dstOff, ev, od) {
	const lo = _hashes_shuffle32((ev & 0xffff) | (od << 16));
	const hi = _hashes_shuffle32((ev >>> 16) | (od & 0xffff0000));
	dst[dstOff] = lo;
	dst[dstOff + 1] = lo >>> 8;
	dst[dstOff + 2] = lo >>> 16;
	dst[dstOff + 3] = lo >>> 24;
	dst[dstOff + 4] = hi;
	dst[dstOff + 5] = hi >>> 8;
	dst[dstOff + 6] = hi >>> 16;
	dst[dstOff + 7] = hi >>> 24;
}
function writeBIState(dst, dstOff, s, nLanes) {
	writeBILane(dst, dstOff, s[0], s[1]);
	writeBILane(dst, dstOff + 8, ~s[2], ~s[3]);
	if (nLanes >= 3)
		writeBILane(dst, dstOff + 16, s[4], s[5]);
	if (nLanes === 4)
		writeBILane(dst, dstOff + 24, s[6], s[7]);
}
function _hashes_unpackBILanes(dst, dstOff, s, lanes) {
	for (let lane = 0; lane < lanes; lane++) {
		const m = (KECCAK_LC_MASK >>> lane) & 1 ? -1 : 0;
		writeBILane(dst, dstOff + (lane << 3), s[lane << 1] ^ m, s[(lane << 1) + 1] ^ m);
	}
}
function keccakAbsorbBI(s, t, buf, rate, ds, in1, in2 = null, in3 = null, in4 = null, in5 = null) {
	const rateLanes = rate >>> 3;
	initLCState(s);
	let pos = 0;
	const absorb = (src) => {
		let off = 0;
		const len = src.length;
		if (pos > 0) {
			const need = rate - pos;
			if (len < need) {
				buf.set(src, pos);
				pos += len;
				return;
			}
			buf.set(src.subarray(0, need), pos);
			xorBytesBI(s, 0, buf, 0, rateLanes);
			_keccakP1600BI(s, t);
			off = need;
			pos = 0;
		}
		while (off + rate <= len) {
			xorBytesBI(s, 0, src, off, rateLanes);
			_keccakP1600BI(s, t);
			off += rate;
		}
		if (off < len) {
			buf.set(src.subarray(off), 0);
			pos = len - off;
		}
	};
	absorb(in1);
	if (in2 !== null)
		absorb(in2);
	if (in3 !== null)
		absorb(in3);
	if (in4 !== null)
		absorb(in4);
	if (in5 !== null)
		absorb(in5);
	const tailLanes = (pos + 8) >>> 3;
	buf.fill(0, pos, tailLanes << 3);
	buf[pos] = pos === rate - 1 ? ds | 0x80 : ds;
	xorBytesBI(s, 0, buf, 0, tailLanes);
	if (pos < rate - 1)
		s[(rateLanes << 1) - 1] ^= 0x80000000 | 0;
	_keccakP1600BI(s, t);
}
function keccakSqueezeBytesBI(s, t, rateLanes, out) {
	let pos = 0;
	const len = out.length;
	while (pos < len) {
		if (pos > 0)
			_keccakP1600BI(s, t);
		for (let lane = 0; lane < rateLanes && pos < len; lane++) {
			const m = (KECCAK_LC_MASK >>> lane) & 1 ? -1 : 0;
			const ev = s[lane << 1] ^ m;
			const od = s[(lane << 1) + 1] ^ m;
			if (len - pos >= 8) {
				writeBILane(out, pos, ev, od);
				pos += 8;
			}
			else {
				const lo = _hashes_shuffle32((ev & 0xffff) | (od << 16));
				const hi = _hashes_shuffle32((ev >>> 16) | (od & 0xffff0000));
				for (let b = 0; pos < len; b++, pos++) {
					out[pos] = b < 4 ? lo >>> (b << 3) : hi >>> ((b - 4) << 3);
				}
			}
		}
	}
}
// ---------------------------------------------------------------------------
// Scalar-register 4\u00d716-round SHA-256 compression (FIPS 180-4)
// ---------------------------------------------------------------------------
// BEGIN generated SLH-DSA SHA-256 compression
// Generated by test/misc/unrolled-slhdsa.js from FIPS 180-4. Do not edit by hand.
// Binary `| 0` additions keep JSC in int32; summing H + K + m + Ch before Sigma1(E) keeps them
// off E's critical path.
// prettier-ignore
const _hashes_SHA256_K = /* @__PURE__ */ _primeRoots(/* @__PURE__ */ new Int32Array(64), Math.cbrt, -366505483);
// prettier-ignore
function _hashes_sha256Compress(S, W) {
	let A = S[0], B = S[1], C = S[2], D = S[3], E = S[4], F = S[5], G = S[6], H = S[7];
	let m0 = W[0], m1 = W[1], m2 = W[2], m3 = W[3], m4 = W[4], m5 = W[5], m6 = W[6], m7 = W[7];
	let m8 = W[8], m9 = W[9], m10 = W[10], m11 = W[11], m12 = W[12], m13 = W[13], m14 = W[14], m15 = W[15];
	const K = _hashes_SHA256_K;
	let t, u;
	for (let r = 0; r < 64; r += 16) {
		if (r > 0) {
			m0 = (((m0 + (((m1 >>> 7) | (m1 << 25)) ^ ((m1 >>> 18) | (m1 << 14)) ^ (m1 >>> 3))) | 0) + ((m9 + (((m14 >>> 17) | (m14 << 15)) ^ ((m14 >>> 19) | (m14 << 13)) ^ (m14 >>> 10))) | 0)) | 0;
			m1 = (((m1 + (((m2 >>> 7) | (m2 << 25)) ^ ((m2 >>> 18) | (m2 << 14)) ^ (m2 >>> 3))) | 0) + ((m10 + (((m15 >>> 17) | (m15 << 15)) ^ ((m15 >>> 19) | (m15 << 13)) ^ (m15 >>> 10))) | 0)) | 0;
			m2 = (((m2 + (((m3 >>> 7) | (m3 << 25)) ^ ((m3 >>> 18) | (m3 << 14)) ^ (m3 >>> 3))) | 0) + ((m11 + (((m0 >>> 17) | (m0 << 15)) ^ ((m0 >>> 19) | (m0 << 13)) ^ (m0 >>> 10))) | 0)) | 0;
			m3 = (((m3 + (((m4 >>> 7) | (m4 << 25)) ^ ((m4 >>> 18) | (m4 << 14)) ^ (m4 >>> 3))) | 0) + ((m12 + (((m1 >>> 17) | (m1 << 15)) ^ ((m1 >>> 19) | (m1 << 13)) ^ (m1 >>> 10))) | 0)) | 0;
			m4 = (((m4 + (((m5 >>> 7) | (m5 << 25)) ^ ((m5 >>> 18) | (m5 << 14)) ^ (m5 >>> 3))) | 0) + ((m13 + (((m2 >>> 17) | (m2 << 15)) ^ ((m2 >>> 19) | (m2 << 13)) ^ (m2 >>> 10))) | 0)) | 0;
			m5 = (((m5 + (((m6 >>> 7) | (m6 << 25)) ^ ((m6 >>> 18) | (m6 << 14)) ^ (m6 >>> 3))) | 0) + ((m14 + (((m3 >>> 17) | (m3 << 15)) ^ ((m3 >>> 19) | (m3 << 13)) ^ (m3 >>> 10))) | 0)) | 0;
			m6 = (((m6 + (((m7 >>> 7) | (m7 << 25)) ^ ((m7 >>> 18) | (m7 << 14)) ^ (m7 >>> 3))) | 0) + ((m15 + (((m4 >>> 17) | (m4 << 15)) ^ ((m4 >>> 19) | (m4 << 13)) ^ (m4 >>> 10))) | 0)) | 0;
			m7 = (((m7 + (((m8 >>> 7) | (m8 << 25)) ^ ((m8 >>> 18) | (m8 << 14)) ^ (m8 >>> 3))) | 0) + ((m0 + (((m5 >>> 17) | (m5 << 15)) ^ ((m5 >>> 19) | (m5 << 13)) ^ (m5 >>> 10))) | 0)) | 0;
			m8 = (((m8 + (((m9 >>> 7) | (m9 << 25)) ^ ((m9 >>> 18) | (m9 << 14)) ^ (m9 >>> 3))) | 0) + ((m1 + (((m6 >>> 17) | (m6 << 15)) ^ ((m6 >>> 19) | (m6 << 13)) ^ (m6 >>> 10))) | 0)) | 0;
			m9 = (((m9 + (((m10 >>> 7) | (m10 << 25)) ^ ((m10 >>> 18) | (m10 << 14)) ^ (m10 >>> 3))) | 0) + ((m2 + (((m7 >>> 17) | (m7 << 15)) ^ ((m7 >>> 19) | (m7 << 13)) ^ (m7 >>> 10))) | 0)) | 0;
			m10 = (((m10 + (((m11 >>> 7) | (m11 << 25)) ^ ((m11 >>> 18) | (m11 << 14)) ^ (m11 >>> 3))) | 0) + ((m3 + (((m8 >>> 17) | (m8 << 15)) ^ ((m8 >>> 19) | (m8 << 13)) ^ (m8 >>> 10))) | 0)) | 0;
			m11 = (((m11 + (((m12 >>> 7) | (m12 << 25)) ^ ((m12 >>> 18) | (m12 << 14)) ^ (m12 >>> 3))) | 0) + ((m4 + (((m9 >>> 17) | (m9 << 15)) ^ ((m9 >>> 19) | (m9 << 13)) ^ (m9 >>> 10))) | 0)) | 0;
			m12 = (((m12 + (((m13 >>> 7) | (m13 << 25)) ^ ((m13 >>> 18) | (m13 << 14)) ^ (m13 >>> 3))) | 0) + ((m5 + (((m10 >>> 17) | (m10 << 15)) ^ ((m10 >>> 19) | (m10 << 13)) ^ (m10 >>> 10))) | 0)) | 0;
			m13 = (((m13 + (((m14 >>> 7) | (m14 << 25)) ^ ((m14 >>> 18) | (m14 << 14)) ^ (m14 >>> 3))) | 0) + ((m6 + (((m11 >>> 17) | (m11 << 15)) ^ ((m11 >>> 19) | (m11 << 13)) ^ (m11 >>> 10))) | 0)) | 0;
			m14 = (((m14 + (((m15 >>> 7) | (m15 << 25)) ^ ((m15 >>> 18) | (m15 << 14)) ^ (m15 >>> 3))) | 0) + ((m7 + (((m12 >>> 17) | (m12 << 15)) ^ ((m12 >>> 19) | (m12 << 13)) ^ (m12 >>> 10))) | 0)) | 0;
			m15 = (((m15 + (((m0 >>> 7) | (m0 << 25)) ^ ((m0 >>> 18) | (m0 << 14)) ^ (m0 >>> 3))) | 0) + ((m8 + (((m13 >>> 17) | (m13 << 15)) ^ ((m13 >>> 19) | (m13 << 13)) ^ (m13 >>> 10))) | 0)) | 0;
		}
		t = (((((H + K[r + 0]) | 0) + m0) | 0) + (G ^ (E & (F ^ G)))) | 0;
		t = (t + (((E >>> 6) | (E << 26)) ^ ((E >>> 11) | (E << 21)) ^ ((E >>> 25) | (E << 7)))) | 0;
		u = ((((A >>> 2) | (A << 30)) ^ ((A >>> 13) | (A << 19)) ^ ((A >>> 22) | (A << 10))) + ((A & B) ^ (C & (A ^ B)))) | 0;
		D = (D + t) | 0;
		H = (t + u) | 0;
		t = (((((G + K[r + 1]) | 0) + m1) | 0) + (F ^ (D & (E ^ F)))) | 0;
		t = (t + (((D >>> 6) | (D << 26)) ^ ((D >>> 11) | (D << 21)) ^ ((D >>> 25) | (D << 7)))) | 0;
		u = ((((H >>> 2) | (H << 30)) ^ ((H >>> 13) | (H << 19)) ^ ((H >>> 22) | (H << 10))) + ((H & A) ^ (B & (H ^ A)))) | 0;
		C = (C + t) | 0;
		G = (t + u) | 0;
		t = (((((F + K[r + 2]) | 0) + m2) | 0) + (E ^ (C & (D ^ E)))) | 0;
		t = (t + (((C >>> 6) | (C << 26)) ^ ((C >>> 11) | (C << 21)) ^ ((C >>> 25) | (C << 7)))) | 0;
		u = ((((G >>> 2) | (G << 30)) ^ ((G >>> 13) | (G << 19)) ^ ((G >>> 22) | (G << 10))) + ((G & H) ^ (A & (G ^ H)))) | 0;
		B = (B + t) | 0;
		F = (t + u) | 0;
		t = (((((E + K[r + 3]) | 0) + m3) | 0) + (D ^ (B & (C ^ D)))) | 0;
		t = (t + (((B >>> 6) | (B << 26)) ^ ((B >>> 11) | (B << 21)) ^ ((B >>> 25) | (B << 7)))) | 0;
		u = ((((F >>> 2) | (F << 30)) ^ ((F >>> 13) | (F << 19)) ^ ((F >>> 22) | (F << 10))) + ((F & G) ^ (H & (F ^ G)))) | 0;
		A = (A + t) | 0;
		E = (t + u) | 0;
		t = (((((D + K[r + 4]) | 0) + m4) | 0) + (C ^ (A & (B ^ C)))) | 0;
		t = (t + (((A >>> 6) | (A << 26)) ^ ((A >>> 11) | (A << 21)) ^ ((A >>> 25) | (A << 7)))) | 0;
		u = ((((E >>> 2) | (E << 30)) ^ ((E >>> 13) | (E << 19)) ^ ((E >>> 22) | (E << 10))) + ((E & F) ^ (G & (E ^ F)))) | 0;
		H = (H + t) | 0;
		D = (t + u) | 0;
		t = (((((C + K[r + 5]) | 0) + m5) | 0) + (B ^ (H & (A ^ B)))) | 0;
		t = (t + (((H >>> 6) | (H << 26)) ^ ((H >>> 11) | (H << 21)) ^ ((H >>> 25) | (H << 7)))) | 0;
		u = ((((D >>> 2) | (D << 30)) ^ ((D >>> 13) | (D << 19)) ^ ((D >>> 22) | (D << 10))) + ((D & E) ^ (F & (D ^ E)))) | 0;
		G = (G + t) | 0;
		C = (t + u) | 0;
		t = (((((B + K[r + 6]) | 0) + m6) | 0) + (A ^ (G & (H ^ A)))) | 0;
		t = (t + (((G >>> 6) | (G << 26)) ^ ((G >>> 11) | (G << 21)) ^ ((G >>> 25) | (G << 7)))) | 0;
		u = ((((C >>> 2) | (C << 30)) ^ ((C >>> 13) | (C << 19)) ^ ((C >>> 22) | (C << 10))) + ((C & D) ^ (E & (C ^ D)))) | 0;
		F = (F + t) | 0;
		B = (t + u) | 0;
		t = (((((A + K[r + 7]) | 0) + m7) | 0) + (H ^ (F & (G ^ H)))) | 0;
		t = (t + (((F >>> 6) | (F << 26)) ^ ((F >>> 11) | (F << 21)) ^ ((F >>> 25) | (F << 7)))) | 0;
		u = ((((B >>> 2) | (B << 30)) ^ ((B >>> 13) | (B << 19)) ^ ((B >>> 22) | (B << 10))) + ((B & C) ^ (D & (B ^ C)))) | 0;
		E = (E + t) | 0;
		A = (t + u) | 0;
		t = (((((H + K[r + 8]) | 0) + m8) | 0) + (G ^ (E & (F ^ G)))) | 0;
		t = (t + (((E >>> 6) | (E << 26)) ^ ((E >>> 11) | (E << 21)) ^ ((E >>> 25) | (E << 7)))) | 0;
		u = ((((A >>> 2) | (A << 30)) ^ ((A >>> 13) | (A << 19)) ^ ((A >>> 22) | (A << 10))) + ((A & B) ^ (C & (A ^ B)))) | 0;
		D = (D + t) | 0;
		H = (t + u) | 0;
		t = (((((G + K[r + 9]) | 0) + m9) | 0) + (F ^ (D & (E ^ F)))) | 0;
		t = (t + (((D >>> 6) | (D << 26)) ^ ((D >>> 11) | (D << 21)) ^ ((D >>> 25) | (D << 7)))) | 0;
		u = ((((H >>> 2) | (H << 30)) ^ ((H >>> 13) | (H << 19)) ^ ((H >>> 22) | (H << 10))) + ((H & A) ^ (B & (H ^ A)))) | 0;
		C = (C + t) | 0;
		G = (t + u) | 0;
		t = (((((F + K[r + 10]) | 0) + m10) | 0) + (E ^ (C & (D ^ E)))) | 0;
		t = (t + (((C >>> 6) | (C << 26)) ^ ((C >>> 11) | (C << 21)) ^ ((C >>> 25) | (C << 7)))) | 0;
		u = ((((G >>> 2) | (G << 30)) ^ ((G >>> 13) | (G << 19)) ^ ((G >>> 22) | (G << 10))) + ((G & H) ^ (A & (G ^ H)))) | 0;
		B = (B + t) | 0;
		F = (t + u) | 0;
		t = (((((E + K[r + 11]) | 0) + m11) | 0) + (D ^ (B & (C ^ D)))) | 0;
		t = (t + (((B >>> 6) | (B << 26)) ^ ((B >>> 11) | (B << 21)) ^ ((B >>> 25) | (B << 7)))) | 0;
		u = ((((F >>> 2) | (F << 30)) ^ ((F >>> 13) | (F << 19)) ^ ((F >>> 22) | (F << 10))) + ((F & G) ^ (H & (F ^ G)))) | 0;
		A = (A + t) | 0;
		E = (t + u) | 0;
		t = (((((D + K[r + 12]) | 0) + m12) | 0) + (C ^ (A & (B ^ C)))) | 0;
		t = (t + (((A >>> 6) | (A << 26)) ^ ((A >>> 11) | (A << 21)) ^ ((A >>> 25) | (A << 7)))) | 0;
		u = ((((E >>> 2) | (E << 30)) ^ ((E >>> 13) | (E << 19)) ^ ((E >>> 22) | (E << 10))) + ((E & F) ^ (G & (E ^ F)))) | 0;
		H = (H + t) | 0;
		D = (t + u) | 0;
		t = (((((C + K[r + 13]) | 0) + m13) | 0) + (B ^ (H & (A ^ B)))) | 0;
		t = (t + (((H >>> 6) | (H << 26)) ^ ((H >>> 11) | (H << 21)) ^ ((H >>> 25) | (H << 7)))) | 0;
		u = ((((D >>> 2) | (D << 30)) ^ ((D >>> 13) | (D << 19)) ^ ((D >>> 22) | (D << 10))) + ((D & E) ^ (F & (D ^ E)))) | 0;
		G = (G + t) | 0;
		C = (t + u) | 0;
		t = (((((B + K[r + 14]) | 0) + m14) | 0) + (A ^ (G & (H ^ A)))) | 0;
		t = (t + (((G >>> 6) | (G << 26)) ^ ((G >>> 11) | (G << 21)) ^ ((G >>> 25) | (G << 7)))) | 0;
		u = ((((C >>> 2) | (C << 30)) ^ ((C >>> 13) | (C << 19)) ^ ((C >>> 22) | (C << 10))) + ((C & D) ^ (E & (C ^ D)))) | 0;
		F = (F + t) | 0;
		B = (t + u) | 0;
		t = (((((A + K[r + 15]) | 0) + m15) | 0) + (H ^ (F & (G ^ H)))) | 0;
		t = (t + (((F >>> 6) | (F << 26)) ^ ((F >>> 11) | (F << 21)) ^ ((F >>> 25) | (F << 7)))) | 0;
		u = ((((B >>> 2) | (B << 30)) ^ ((B >>> 13) | (B << 19)) ^ ((B >>> 22) | (B << 10))) + ((B & C) ^ (D & (B ^ C)))) | 0;
		E = (E + t) | 0;
		A = (t + u) | 0;
	}
	S[0] = (A + S[0]) | 0;
	S[1] = (B + S[1]) | 0;
	S[2] = (C + S[2]) | 0;
	S[3] = (D + S[3]) | 0;
	S[4] = (E + S[4]) | 0;
	S[5] = (F + S[5]) | 0;
	S[6] = (G + S[6]) | 0;
	S[7] = (H + S[7]) | 0;
}
// END generated SLH-DSA SHA-256 compression
function copyN(dst, dstOff, src, srcOff, n) {
	for (let i = 0; i < n; i++)
		dst[dstOff + i] = src[srcOff + i];
}
function readWordBE(src, off) {
	return (src[off] << 24) | (src[off + 1] << 16) | (src[off + 2] << 8) | src[off + 3];
}
function writeWordBE(dst, off, w) {
	dst[off] = w >>> 24;
	dst[off + 1] = w >>> 16;
	dst[off + 2] = w >>> 8;
	dst[off + 3] = w;
}
function writeWordsBE(dst, dstOff, S, words) {
	for (let i = 0, p = dstOff; i < words; i++, p += 4)
		writeWordBE(dst, p, S[i]);
}
function copyState8(dst, src) {
	for (let i = 0; i < 8; i++)
		dst[i] = src[i];
}
function sha256Midstate(seed, words) {
	const S = new Int32Array(SHA256_IV);
	const W = new Int32Array(16);
	for (let i = 0; i < words; i++)
		W[i] = readWordBE(seed, i << 2);
	_hashes_sha256Compress(S, W);
	W.fill(0);
	return S;
}
function packAdrs22Words(W, addr, S, words, bits) {
	W[0] = readWordBE(addr, 0);
	W[1] = readWordBE(addr, 4);
	W[2] = readWordBE(addr, 8);
	W[3] = readWordBE(addr, 12);
	W[4] = readWordBE(addr, 16);
	let prev = (addr[20] << 24) | (addr[21] << 16);
	for (let i = 0; i < words; i++) {
		const w = S[i];
		W[5 + i] = prev | (w >>> 16);
		prev = w << 16;
	}
	W[5 + words] = prev | 0x8000;
	for (let i = 6 + words; i < 15; i++)
		W[i] = 0;
	W[15] = bits;
}
function packAdrs22Bytes(W, addr, inp, inpOff, words, bits) {
	let prev = 0;
	if (addr !== null) {
		W[0] = readWordBE(addr, 0);
		W[1] = readWordBE(addr, 4);
		W[2] = readWordBE(addr, 8);
		W[3] = readWordBE(addr, 12);
		W[4] = readWordBE(addr, 16);
		prev = (addr[20] << 24) | (addr[21] << 16);
	}
	for (let i = 0; i < words; i++) {
		const w = readWordBE(inp, inpOff + (i << 2));
		W[5 + i] = prev | (w >>> 16);
		prev = w << 16;
	}
	W[5 + words] = prev | 0x8000;
	for (let i = 6 + words; i < 15; i++)
		W[i] = 0;
	W[15] = bits;
}

;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/utils.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */

const abytesDoc = utils_abytes;

const concatBytesDoc = (/* unused pure expression or super */ null && (concatBytes));

const post_quantum_utils_randomBytes = utils_randomBytes;
function post_quantum_utils_aarray(item, title, inner = () => { }) {
	if (!Array.isArray(item))
		throw new TypeError(`"${title}" expected array, got type=${typeof item}`);
	for (let i = 0; i < item.length; i++)
		inner(item[i], `${title}[${i}]`);
	return item;
}
function post_quantum_utils_aobject(value, title = 'object') {
	// Brand check via the built-in tag: plain, null-prototype, class-instance, cross-realm and Proxy
	// objects all report "[object Object]"; exotic built-ins (Date, Map, RegExp, Error, Promise, boxed
	// primitives, ArrayBuffer, typed arrays, arguments...) report their own tag and are rejected
	// instead of being silently treated as an empty options object.
	if (value === null ||
		typeof value !== 'object' ||
		Array.isArray(value) ||
		Object.prototype.toString.call(value) !== '[object Object]')
		throw new TypeError(title === 'object'
			? 'expected valid options object'
			: `"${title}" expected object, got type=${typeof value}`);
	return value;
}
function post_quantum_utils_equalBytes(a, b) {
	a = utils_abytes(a);
	b = utils_abytes(b);
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
function post_quantum_utils_copyBytes(bytes) {
	// The typed-array constructor copies a typed-array source through its internal byte storage.
	// Unlike `Uint8Array.from`, it does not invoke a subclass-overridden iterator. Keep the explicit
	// validation because the constructor itself would also accept arrays and other typed arrays.
	return new Uint8Array(utils_abytes(bytes));
}
function byteSwap64(arr) {
	const bytes = new Uint8Array(arr.buffer, arr.byteOffset, arr.byteLength);
	for (let i = 0; i < bytes.length; i += 8) {
		const a0 = bytes[i + 0];
		const a1 = bytes[i + 1];
		const a2 = bytes[i + 2];
		const a3 = bytes[i + 3];
		bytes[i + 0] = bytes[i + 7];
		bytes[i + 1] = bytes[i + 6];
		bytes[i + 2] = bytes[i + 5];
		bytes[i + 3] = bytes[i + 4];
		bytes[i + 4] = a3;
		bytes[i + 5] = a2;
		bytes[i + 6] = a1;
		bytes[i + 7] = a0;
	}
	return arr;
}
const baswap64If = (/* unused pure expression or super */ null && (isLE
	? (arr) => arr
	: byteSwap64));
function utils_validateOpts(opts) {
	// Arrays silently passed here before, but these call sites expect named option-bag fields.
	if (isBytes(opts))
		throw new TypeError('"opts" expected object, got Uint8Array');
	if (ArrayBuffer.isView(opts))
		throw new TypeError('"opts" expected object, got ArrayBuffer view');
	post_quantum_utils_aobject(opts, 'opts');
}
const post_quantum_utils_hasOwn = (o, k) => Object.prototype.hasOwnProperty.call(o, k);
function getOwnOption(opts, key) {
	if (post_quantum_utils_hasOwn(opts, key))
		return opts[key];
	if (!(key in opts))
		return undefined;
	for (let p = Object.getPrototypeOf(opts); p !== null; p = Object.getPrototypeOf(p)) {
		if (!post_quantum_utils_hasOwn(p, key))
			continue;
		if (p === Object.prototype)
			return undefined; // pollution: ignore
		throw new TypeError(`"${key}" option must be an own property`);
	}
	return undefined;
}
// Frozen because they are exported: an unfrozen array export lets anything in the
// process push a key onto the accepted set and silently re-open exactly the hole this
// validation closes.
const VER_OPT_KEYS = /* @__PURE__ */ (/* unused pure expression or super */ null && (Object.freeze([
	'context',
])));
const SIG_OPT_KEYS = /* @__PURE__ */ (/* unused pure expression or super */ null && (Object.freeze([
	'context',
	'extraEntropy',
])));
function checkOptKeys(opts, allowed) {
	utils_validateOpts(opts);
	for (const k of Object.keys(opts)) {
		if (allowed.includes(k))
			continue;
		// `undefined` means unset everywhere else in these validators, and building an options bag by
		// spread is a normal way to reach these calls, so present-but-undefined stays equivalent to
		// omission. An own `__proto__` key (e.g. from JSON.parse) is unknown and rejected here.
		if (opts[k] === undefined)
			continue;
		throw new TypeError('unexpected option "' + String(k) + '"; expected one of: ' + allowed.join(', '));
	}
	const normalized = Object.create(null);
	for (const k of allowed) {
		const v = getOwnOption(opts, k);
		if (v !== undefined)
			normalized[k] = v;
	}
	return Object.freeze(normalized);
}
function utils_validateVerOpts(opts, allowed = VER_OPT_KEYS) {
	const normalized = checkOptKeys(opts, allowed);
	if (normalized.context !== undefined)
		abytes(normalized.context, undefined, 'opts.context');
	return normalized;
}
function utils_validateSigOpts(opts, allowed = SIG_OPT_KEYS) {
	const normalized = checkOptKeys(opts, allowed);
	if (normalized.context !== undefined)
		abytes(normalized.context, undefined, 'opts.context');
	if (normalized.extraEntropy !== false && normalized.extraEntropy !== undefined)
		abytes(normalized.extraEntropy, undefined, 'opts.extraEntropy');
	return normalized;
}
function splitCoder(label, ...lengths) {
	const getLength = (c) => typeof c === 'number' ? c : c.bytesLen;
	for (let i = 0; i < lengths.length; i++)
		utils_anumber(getLength(lengths[i]), `lengths[${i}]`);
	const bytesLen = lengths.reduce((sum, a) => sum + getLength(a), 0);
	return {
		bytesLen,
		encode: (bufs) => {
			const res = new Uint8Array(bytesLen);
			for (let i = 0, pos = 0; i < lengths.length; i++) {
				const c = lengths[i];
				const l = getLength(c);
				const b = typeof c === 'number' ? bufs[i] : c.encode(bufs[i]);
				utils_abytes(b, l, label);
				res.set(b, pos);
				if (typeof c !== 'number')
					b.fill(0); // clean
				pos += l;
			}
			return res;
		},
		decode: (buf) => {
			utils_abytes(buf, bytesLen, label);
			const res = [];
			for (const c of lengths) {
				const l = getLength(c);
				const b = buf.subarray(0, l);
				res.push(typeof c === 'number' ? b : c.decode(b));
				buf = buf.subarray(l);
			}
			return res;
		},
	};
}
// nano-packed.array (fixed size)
function vecCoder(c, vecLen) {
	const coder = c;
	anumber(vecLen, 'vecLen');
	anumber(coder.bytesLen, 'c.bytesLen');
	const bytesLen = vecLen * coder.bytesLen;
	return {
		bytesLen,
		encode: (u) => {
			const uArr = post_quantum_utils_aarray(u, 'u');
			if (uArr.length !== vecLen)
				throw new RangeError(`vecCoder.encode: wrong length=${uArr.length}. Expected: ${vecLen}`);
			const res = new Uint8Array(bytesLen);
			for (let i = 0, pos = 0; i < uArr.length; i++) {
				const b = coder.encode(uArr[i]);
				res.set(b, pos);
				b.fill(0); // clean
				pos += b.length;
			}
			return res;
		},
		decode: (a) => {
			abytes_(a, bytesLen);
			const r = [];
			for (let i = 0; i < a.length; i += coder.bytesLen)
				r.push(coder.decode(a.subarray(i, i + coder.bytesLen)));
			return r;
		},
	};
}
function utils_cleanBytes(...list) {
	for (const t of list) {
		if (Array.isArray(t))
			for (const b of t)
				b.fill(0);
		else if (t)
			t.fill(0);
	}
}
function utils_getMask(bits) {
	anumber(bits, 'bits');
	if (bits > 32)
		throw new RangeError('"bits" expected <= 32, got ' + bits);
	// JS shifts are modulo 32, so bit 32 needs an explicit full-width mask.
	return bits === 32 ? 0xffffffff : ~(-1 << bits) >>> 0;
}
const EMPTY = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint8Array.of()));
function getMessage(msg, ctx = EMPTY) {
	abytes_(msg, undefined, 'msg');
	abytes_(ctx, undefined, 'ctx');
	if (ctx.length > 255)
		throw new RangeError('context should be 255 bytes or less');
	return concatBytes(new Uint8Array([0, ctx.length]), ctx, msg);
}
// DER tag+length plus the shared NIST hash OID arc 2.16.840.1.101.3.4.2.* used by the
// FIPS 204 / FIPS 205 pre-hash wrappers; the final byte selects SHA-256, SHA-512, SHAKE128,
// SHAKE256, or another approved hash/XOF under that subtree.
// 06 09 60 86 48 01 65 03 04 02
const oidNistP = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint8Array.from([6, 9, 0x60, 0x86, 0x48, 1, 0x65, 3, 4, 2])));
const XOF_OID_OUTPUT_LEN = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ({
	'060960864801650304020b': 32, // id-shake128, SHAKE128(M, 256)
	'060960864801650304020c': 64, // id-shake256, SHAKE256(M, 512)
}))()));
function checkHash(hash, requiredStrength = 0) {
	if (typeof hash !== 'function' || typeof hash.create !== 'function')
		throw new TypeError('"hash" expected hash function, got type=' + typeof hash);
	ahash_(hash);
	anumber(requiredStrength, 'requiredStrength');
	const oid = hash.oid;
	abytes_(oid, undefined, 'hash.oid');
	if (!post_quantum_utils_equalBytes(oid.subarray(0, 10), oidNistP))
		throw new Error('"hash.oid" is invalid: expected NIST hash');
	// FIPS 204 / FIPS 205 require both collision and second-preimage strength; for approved NIST
	// hashes/XOFs under this OID subtree, the collision bound from the configured digest length is
	// the tighter runtime check, so enforce that lower bound here.
	// XOFs under this arc are identified by an OID that fixes their output length:
	// FIPS 204 \u00a75.4.1 (SHAKE128) and FIPS 205 \u00a710.2.2 (both SHAKEs), matching RFC 8702, pair
	// id-shake128 with SHAKE128(M, 256) and id-shake256 with SHAKE256(M, 512). getMessagePrehash embeds
	// hash.oid beside hash(msg), so a shorter digest signs an M' that claims a length
	// it does not have: noble-hashes' bare shake256 defaults to 32 bytes and cleared
	// the collision bound at the 128-bit level, producing signatures a conformant
	// verifier rejects because it recomputes 512 bits. Check the length the OID
	// denotes rather than the generic bound.
	const xofLen = XOF_OID_OUTPUT_LEN[bytesToHex(oid)];
	if (xofLen !== undefined && hash.outputLen !== xofLen) {
		throw new Error('Pre-hash XOF output length must be ' + xofLen + ' bytes for this OID, got: ' + hash.outputLen);
	}
	const collisionResistance = (hash.outputLen * 8) / 2;
	if (requiredStrength > collisionResistance) {
		throw new Error('Pre-hash security strength too low: ' +
			collisionResistance +
			', required: ' +
			requiredStrength);
	}
}
function getMessagePrehash(hash, msg, ctx = EMPTY) {
	checkHash(hash);
	abytes_(msg, undefined, 'msg');
	abytes_(ctx, undefined, 'ctx');
	if (ctx.length > 255)
		throw new RangeError('context should be 255 bytes or less');
	const { outputLen, oid } = hash;
	const hashed = abytes_(hash(msg), outputLen, 'hash(msg)');
	return concatBytes(new Uint8Array([1, ctx.length]), ctx, oid, hashed);
}
function post_quantum_utils_astring(value, title = '') {
	if (typeof value !== 'string') {
		const prefix = title && `"${title}" `;
		throw new TypeError(prefix + 'expected string, got type=' + typeof value);
	}
	return value;
}

;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/ml-kem.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */


const N = 256; // Kyber (not FIPS-203) supports different lengths, but all std modes were using 256
const Q = 3329; // 13*(2**8)+1, modulo prime
const Q_HALF = 1664; // (Q - 1) / 2
const F = 3303; // 3303 \u2261 128**(\u22121) mod q (FIPS-203)
const ROOT_OF_UNITY = 17; // \u03b6 = 17 \u2208 Zq is a primitive 256-th root of unity modulo Q. \u03b6**128 \u2261\u22121
const QINV = -3327; // Q * QINV \u2261 1 (mod 2^16) for 16-bit Montgomery reduction
const F_MONT = 512; // F * 2^16 mod\u00b1 Q = 3303 * 65536 mod 3329 = 512
// prettier-ignore
const PARAMS = /* @__PURE__ */ (() => Object.freeze({
	512: Object.freeze({ N, Q, K: 2, ETA1: 3, ETA2: 2, du: 10, dv: 4, RBGstrength: 128 }),
	768: Object.freeze({ N, Q, K: 3, ETA1: 2, ETA2: 2, du: 10, dv: 4, RBGstrength: 192 }),
	1024: Object.freeze({ N, Q, K: 4, ETA1: 2, ETA2: 2, du: 11, dv: 5, RBGstrength: 256 }),
}))();
// Treeshake: keep NTT/Montgomery tables inside a pure IIFE so PARAMS-only bundles drop them.
const NTT_TABLES = /* @__PURE__ */ (() => {
	const cmodQ = (x) => {
		const r = ((x % Q) + Q) % Q;
		return r > Q_HALF ? r - Q : r;
	};
	const pows = new Uint16Array(128);
	let p = 1;
	for (let i = 0; i < 128; i++) {
		pows[i] = p;
		p = (p * ROOT_OF_UNITY) % Q;
	}
	const zetasMont = new Int16Array(128);
	let z1 = 0;
	for (let i = 0; i < 128; i++) {
		let brv = 0;
		for (let b = 0, x = i; b < 7; b++, x >>= 1)
			brv = (brv << 1) | (x & 1);
		const z = pows[brv];
		if (i === 1)
			z1 = z;
		zetasMont[i] = cmodQ(z * 65536);
	}
	// Precompute signed Montgomery base-case gammas: \u00b1zetas[64 + (i >> 1)] * 2^16 mod\u00b1 Q.
	const gammasMont = new Int16Array(128);
	for (let i = 0; i < 128; i++) {
		const zm = zetasMont[64 + (i >> 1)];
		gammasMont[i] = i & 1 ? -zm : zm;
	}
	const z1fMont = cmodQ(z1 * F * 65536);
	return { zetasMont, gammasMont, z1fMont };
})();
// BEGIN generated ML-KEM NTT
// Generated by test/misc/unrolled-mlkem.js from FIPS 203 Algorithms 9 & 10. Do not edit by hand.
// prettier-ignore
function nttForward(a, off) {
	const { zetasMont } = NTT_TABLES;
	let k = 0;
	for (let len = 128; len >= 8; len >>= 2) {
		const half = len >> 1, step = len << 1;
		for (let start = 0; start < N; start += step) {
			const z0 = zetasMont[++k], k1 = k << 1;
			const z1 = zetasMont[k1], z2 = zetasMont[k1 + 1];
			for (let j = off + start, end = off + start + half; j < end; j++) {
				const j1 = j + half, j2 = j + len, j3 = j2 + half;
				const x0 = a[j], x1 = a[j1], x2 = a[j2], x3 = a[j3];
				const p2 = Math.imul(x2, z0);
				const t2 = (p2 - Math.imul((Math.imul(p2, QINV) << 16) >> 16, Q)) >> 16;
				const p3 = Math.imul(x3, z0);
				const t3 = (p3 - Math.imul((Math.imul(p3, QINV) << 16) >> 16, Q)) >> 16;
				const y0 = (x0 + t2) | 0, y2 = (x0 - t2) | 0, y1 = (x1 + t3) | 0, y3 = (x1 - t3) | 0;
				const q1 = Math.imul(y1, z1);
				const u1 = (q1 - Math.imul((Math.imul(q1, QINV) << 16) >> 16, Q)) >> 16;
				const q3 = Math.imul(y3, z2);
				const u3 = (q3 - Math.imul((Math.imul(q3, QINV) << 16) >> 16, Q)) >> 16;
				a[j] = (y0 + u1) | 0;
				a[j1] = (y0 - u1) | 0;
				a[j2] = (y2 + u3) | 0;
				a[j3] = (y2 - u3) | 0;
			}
		}
		k += N / len;
	}
	// Final Radix-2 stage (len = 2, k = 64..127).
	for (let start = 0; start < N; start += 4) {
		const z = zetasMont[++k], j = off + start;
		const x0 = a[j], x2 = a[j + 2], p0 = Math.imul(x2, z);
		const t0 = (p0 - Math.imul((Math.imul(p0, QINV) << 16) >> 16, Q)) >> 16;
		a[j] = (x0 + t0) | 0;
		a[j + 2] = (x0 - t0) | 0;
		const x1 = a[j + 1], x3 = a[j + 3], p1 = Math.imul(x3, z);
		const t1 = (p1 - Math.imul((Math.imul(p1, QINV) << 16) >> 16, Q)) >> 16;
		a[j + 1] = (x1 + t1) | 0;
		a[j + 3] = (x1 - t1) | 0;
	}
}
// prettier-ignore
function nttInverse(a, off) {
	const { zetasMont, z1fMont } = NTT_TABLES;
	// First Radix-2 stage (len = 2, k = 127..64).
	let k = 127;
	for (let start = 0; start < N; start += 4) {
		const z = zetasMont[k--], j = off + start;
		const x0 = a[j], x2 = a[j + 2], d0 = (x2 - x0) | 0, p0 = Math.imul(d0, z);
		a[j] = (x0 + x2) | 0;
		a[j + 2] = (p0 - Math.imul((Math.imul(p0, QINV) << 16) >> 16, Q)) >> 16;
		const x1 = a[j + 1], x3 = a[j + 3], d1 = (x3 - x1) | 0, p1 = Math.imul(d1, z);
		a[j + 1] = (x1 + x3) | 0;
		a[j + 3] = (p1 - Math.imul((Math.imul(p1, QINV) << 16) >> 16, Q)) >> 16;
	}
	// Middle Radix-4 pairs: (len = 4, 8) and (len = 16, 32).
	for (let len = 4; len <= 16; len <<= 2) {
		const dbl = len << 1, step = len << 2;
		for (let start = 0, kp = 128 / len - 1; start < N; start += step, kp--) {
			const kR = kp << 1, kL = kR + 1;
			const zL = zetasMont[kL], zR = zetasMont[kR], zP = zetasMont[kp];
			for (let j = off + start, end = off + start + len; j < end; j++) {
				const j1 = j + len, j2 = j + dbl, j3 = j2 + len;
				const x0 = a[j], x1 = a[j1], x2 = a[j2], x3 = a[j3];
				const y0 = (x0 + x1) | 0, d0 = (x1 - x0) | 0, p0 = Math.imul(d0, zL);
				const y1 = (p0 - Math.imul((Math.imul(p0, QINV) << 16) >> 16, Q)) >> 16;
				const y2 = (x2 + x3) | 0, d1 = (x3 - x2) | 0, p1 = Math.imul(d1, zR);
				const y3 = (p1 - Math.imul((Math.imul(p1, QINV) << 16) >> 16, Q)) >> 16;
				a[j] = (y0 + y2) | 0;
				const d2 = (y2 - y0) | 0, p2 = Math.imul(d2, zP);
				a[j2] = (p2 - Math.imul((Math.imul(p2, QINV) << 16) >> 16, Q)) >> 16;
				a[j1] = (y1 + y3) | 0;
				const d3 = (y3 - y1) | 0, p3 = Math.imul(d3, zP);
				a[j3] = (p3 - Math.imul((Math.imul(p3, QINV) << 16) >> 16, Q)) >> 16;
			}
		}
	}
	// Final fused pair (len = 64, 128) with normalization factor F_MONT = 512 folded in.
	const zL = zetasMont[3], zR = zetasMont[2];
	for (let j = off, end = off + 64; j < end; j++) {
		const j1 = j + 64, j2 = j + 128, j3 = j + 192;
		const x0 = a[j], x1 = a[j1], x2 = a[j2], x3 = a[j3];
		const y0 = (x0 + x1) | 0, d0 = (x1 - x0) | 0, p0 = Math.imul(d0, zL);
		const y1 = (p0 - Math.imul((Math.imul(p0, QINV) << 16) >> 16, Q)) >> 16;
		const y2 = (x2 + x3) | 0, d1 = (x3 - x2) | 0, p1 = Math.imul(d1, zR);
		const y3 = (p1 - Math.imul((Math.imul(p1, QINV) << 16) >> 16, Q)) >> 16;
		const s0 = (y0 + y2) | 0, pS0 = Math.imul(s0, F_MONT);
		a[j] = (pS0 - Math.imul((Math.imul(pS0, QINV) << 16) >> 16, Q)) >> 16;
		const d2 = (y2 - y0) | 0, pD2 = Math.imul(d2, z1fMont);
		a[j2] = (pD2 - Math.imul((Math.imul(pD2, QINV) << 16) >> 16, Q)) >> 16;
		const s1 = (y1 + y3) | 0, pS1 = Math.imul(s1, F_MONT);
		a[j1] = (pS1 - Math.imul((Math.imul(pS1, QINV) << 16) >> 16, Q)) >> 16;
		const d3 = (y3 - y1) | 0, pD3 = Math.imul(d3, z1fMont);
		a[j3] = (pD3 - Math.imul((Math.imul(pD3, QINV) << 16) >> 16, Q)) >> 16;
	}
}
// END generated ML-KEM NTT
// BEGIN generated ML-KEM bit-packers
// Generated by test/misc/unrolled-mlkem.js from FIPS 203 ByteEncode/Compress. Do not edit.
// prettier-ignore
function pack12(out, outOff, p, pOff) {
	for (let i = 0; i < 128; i++) {
		const j = pOff + (i << 1), o = outOff + i * 3;
		const t0 = p[j], t1 = p[j + 1];
		out[o] = t0;
		out[o + 1] = (t0 >> 8) | (t1 << 4);
		out[o + 2] = t1 >> 4;
	}
}
// prettier-ignore
function unpack12(out, outOff, src, srcOff) {
	for (let i = 0; i < 128; i++) {
		const j = outOff + (i << 1), o = srcOff + i * 3;
		const b0 = src[o], b1 = src[o + 1], b2 = src[o + 2];
		const d0 = ((b0 | ((b1 & 0xf) << 8))) - Q, d1 = (((b1 >> 4) | (b2 << 4))) - Q;
		out[j] = d0 + ((d0 >> 31) & Q);
		out[j + 1] = d1 + ((d1 >> 31) & Q);
	}
}
// prettier-ignore
function unpack12Checked(out, outOff, src, srcOff, fn) {
	for (let i = 0; i < 128; i++) {
		const j = outOff + (i << 1), o = srcOff + i * 3;
		const b0 = src[o], b1 = src[o + 1], b2 = src[o + 2];
		const t0 = (b0 | ((b1 & 0xf) << 8)), t1 = ((b1 >> 4) | (b2 << 4));
		if (t0 >= Q || t1 >= Q)
			throw new Error(`ML-KEM.${fn}: wrong publicKey modulus`);
		out[j] = t0;
		out[j + 1] = t1;
	}
}
// prettier-ignore
function compressPack1(out, outOff, p) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = outOff + i;
		const t0 = (((p[j] - 833) ^ (p[j] - 2497)) >>> 31), t1 = (((p[j + 1] - 833) ^ (p[j + 1] - 2497)) >>> 31), t2 = (((p[j + 2] - 833) ^ (p[j + 2] - 2497)) >>> 31), t3 = (((p[j + 3] - 833) ^ (p[j + 3] - 2497)) >>> 31), t4 = (((p[j + 4] - 833) ^ (p[j + 4] - 2497)) >>> 31), t5 = (((p[j + 5] - 833) ^ (p[j + 5] - 2497)) >>> 31), t6 = (((p[j + 6] - 833) ^ (p[j + 6] - 2497)) >>> 31), t7 = (((p[j + 7] - 833) ^ (p[j + 7] - 2497)) >>> 31);
		out[o] = t0 | (t1 << 1) | (t2 << 2) | (t3 << 3) | (t4 << 4) | (t5 << 5) | (t6 << 6) | (t7 << 7);
	}
}
// prettier-ignore
function unpackDecompress1(out, src, srcOff) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = srcOff + i;
		const b0 = src[o];
		out[j] = -(b0 & 0x1) & 1665;
		out[j + 1] = -(((b0 >> 1)) & 0x1) & 1665;
		out[j + 2] = -(((b0 >> 2)) & 0x1) & 1665;
		out[j + 3] = -(((b0 >> 3)) & 0x1) & 1665;
		out[j + 4] = -(((b0 >> 4)) & 0x1) & 1665;
		out[j + 5] = -(((b0 >> 5)) & 0x1) & 1665;
		out[j + 6] = -(((b0 >> 6)) & 0x1) & 1665;
		out[j + 7] = -(b0 >> 7) & 1665;
	}
}
// prettier-ignore
function compressPack4(out, outOff, p) {
	for (let i = 0; i < 128; i++) {
		const j = i << 1, o = outOff + i;
		const t0 = (((Math.imul(p[j], 1260) + 131068) >>> 18) & 0xf), t1 = (((Math.imul(p[j + 1], 1260) + 131068) >>> 18) & 0xf);
		out[o] = t0 | (t1 << 4);
	}
}
// prettier-ignore
function unpackDecompress4(out, src, srcOff) {
	for (let i = 0; i < 128; i++) {
		const j = i << 1, o = srcOff + i;
		const b0 = src[o];
		out[j] = (Math.imul(b0 & 0xf, Q) + 8) >>> 4;
		out[j + 1] = (Math.imul(b0 >> 4, Q) + 8) >>> 4;
	}
}
// prettier-ignore
function compressPack5(out, outOff, p) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = outOff + i * 5;
		const t0 = (((Math.imul(p[j], 2520) + 131068) >>> 18) & 0x1f), t1 = (((Math.imul(p[j + 1], 2520) + 131068) >>> 18) & 0x1f), t2 = (((Math.imul(p[j + 2], 2520) + 131068) >>> 18) & 0x1f), t3 = (((Math.imul(p[j + 3], 2520) + 131068) >>> 18) & 0x1f), t4 = (((Math.imul(p[j + 4], 2520) + 131068) >>> 18) & 0x1f), t5 = (((Math.imul(p[j + 5], 2520) + 131068) >>> 18) & 0x1f), t6 = (((Math.imul(p[j + 6], 2520) + 131068) >>> 18) & 0x1f), t7 = (((Math.imul(p[j + 7], 2520) + 131068) >>> 18) & 0x1f);
		out[o] = t0 | (t1 << 5);
		out[o + 1] = (t1 >> 3) | (t2 << 2) | (t3 << 7);
		out[o + 2] = (t3 >> 1) | (t4 << 4);
		out[o + 3] = (t4 >> 4) | (t5 << 1) | (t6 << 6);
		out[o + 4] = (t6 >> 2) | (t7 << 3);
	}
}
// prettier-ignore
function unpackDecompress5(out, src, srcOff) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = srcOff + i * 5;
		const b0 = src[o], b1 = src[o + 1], b2 = src[o + 2], b3 = src[o + 3], b4 = src[o + 4];
		out[j] = (Math.imul(b0 & 0x1f, Q) + 16) >>> 5;
		out[j + 1] = (Math.imul(((b0 >> 5) | ((b1 & 0x3) << 3)), Q) + 16) >>> 5;
		out[j + 2] = (Math.imul(((b1 >> 2)) & 0x1f, Q) + 16) >>> 5;
		out[j + 3] = (Math.imul(((b1 >> 7) | ((b2 & 0xf) << 1)), Q) + 16) >>> 5;
		out[j + 4] = (Math.imul(((b2 >> 4) | ((b3 & 0x1) << 4)), Q) + 16) >>> 5;
		out[j + 5] = (Math.imul(((b3 >> 1)) & 0x1f, Q) + 16) >>> 5;
		out[j + 6] = (Math.imul(((b3 >> 6) | ((b4 & 0x7) << 2)), Q) + 16) >>> 5;
		out[j + 7] = (Math.imul(b4 >> 3, Q) + 16) >>> 5;
	}
}
// prettier-ignore
function compress10(x) {
	const u = (x << 10) + 1664, q = Math.imul(u >> 7, 20158) >> 19;
	return (q + ((3328 - (u - Math.imul(q, Q))) >>> 31)) & 0x3ff;
}
// prettier-ignore
function compressPack10(out, outOff, p) {
	for (let i = 0; i < 64; i++) {
		const j = i << 2, o = outOff + i * 5;
		const t0 = compress10(p[j]), t1 = compress10(p[j + 1]), t2 = compress10(p[j + 2]), t3 = compress10(p[j + 3]);
		out[o] = t0;
		out[o + 1] = (t0 >> 8) | (t1 << 2);
		out[o + 2] = (t1 >> 6) | (t2 << 4);
		out[o + 3] = (t2 >> 4) | (t3 << 6);
		out[o + 4] = t3 >> 2;
	}
}
// prettier-ignore
function unpackDecompress10(out, src, srcOff) {
	for (let i = 0; i < 64; i++) {
		const j = i << 2, o = srcOff + i * 5;
		const b0 = src[o], b1 = src[o + 1], b2 = src[o + 2], b3 = src[o + 3], b4 = src[o + 4];
		out[j] = (Math.imul((b0 | ((b1 & 0x3) << 8)), Q) + 512) >>> 10;
		out[j + 1] = (Math.imul(((b1 >> 2) | ((b2 & 0xf) << 6)), Q) + 512) >>> 10;
		out[j + 2] = (Math.imul(((b2 >> 4) | ((b3 & 0x3f) << 4)), Q) + 512) >>> 10;
		out[j + 3] = (Math.imul(((b3 >> 6) | (b4 << 2)), Q) + 512) >>> 10;
	}
}
// prettier-ignore
function compress11(x) {
	const u = (x << 11) + 1664, q = Math.imul(u >> 8, 20158) >> 18;
	return (q + ((3328 - (u - Math.imul(q, Q))) >>> 31)) & 0x7ff;
}
// prettier-ignore
function compressPack11(out, outOff, p) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = outOff + i * 11;
		const t0 = compress11(p[j]), t1 = compress11(p[j + 1]), t2 = compress11(p[j + 2]), t3 = compress11(p[j + 3]), t4 = compress11(p[j + 4]), t5 = compress11(p[j + 5]), t6 = compress11(p[j + 6]), t7 = compress11(p[j + 7]);
		out[o] = t0;
		out[o + 1] = (t0 >> 8) | (t1 << 3);
		out[o + 2] = (t1 >> 5) | (t2 << 6);
		out[o + 3] = t2 >> 2;
		out[o + 4] = (t2 >> 10) | (t3 << 1);
		out[o + 5] = (t3 >> 7) | (t4 << 4);
		out[o + 6] = (t4 >> 4) | (t5 << 7);
		out[o + 7] = t5 >> 1;
		out[o + 8] = (t5 >> 9) | (t6 << 2);
		out[o + 9] = (t6 >> 6) | (t7 << 5);
		out[o + 10] = t7 >> 3;
	}
}
// prettier-ignore
function unpackDecompress11(out, src, srcOff) {
	for (let i = 0; i < 32; i++) {
		const j = i << 3, o = srcOff + i * 11;
		const b0 = src[o], b1 = src[o + 1], b2 = src[o + 2], b3 = src[o + 3], b4 = src[o + 4], b5 = src[o + 5], b6 = src[o + 6], b7 = src[o + 7], b8 = src[o + 8], b9 = src[o + 9], b10 = src[o + 10];
		out[j] = (Math.imul((b0 | ((b1 & 0x7) << 8)), Q) + 1024) >>> 11;
		out[j + 1] = (Math.imul(((b1 >> 3) | ((b2 & 0x3f) << 5)), Q) + 1024) >>> 11;
		out[j + 2] = (Math.imul(((b2 >> 6) | (b3 << 2) | ((b4 & 0x1) << 10)), Q) + 1024) >>> 11;
		out[j + 3] = (Math.imul(((b4 >> 1) | ((b5 & 0xf) << 7)), Q) + 1024) >>> 11;
		out[j + 4] = (Math.imul(((b5 >> 4) | ((b6 & 0x7f) << 4)), Q) + 1024) >>> 11;
		out[j + 5] = (Math.imul(((b6 >> 7) | (b7 << 1) | ((b8 & 0x3) << 9)), Q) + 1024) >>> 11;
		out[j + 6] = (Math.imul(((b8 >> 2) | ((b9 & 0x1f) << 6)), Q) + 1024) >>> 11;
		out[j + 7] = (Math.imul(((b9 >> 5) | (b10 << 3)), Q) + 1024) >>> 11;
	}
}
// END generated ML-KEM bit-packers
// Branchless Barrett canonicalizer: maps any |v| <= 50,000 strictly to [0, Q - 1].
// Verified exhaustively over [-50000, 50000] by test/misc/unrolled-mlkem.js.
function barrettCanon(v) {
	const q = (Math.imul(v, 20159) + 33554432) >> 26;
	const r = (v - Math.imul(q, Q)) | 0;
	return (r + ((r >> 31) & Q)) | 0;
}
// Pure-int32 branchless 2-step Barrett reducer for accumulated base-mul values (|v| <= 6e8).
// Maps strictly to [-1664, 1664] with zero floating-point arithmetic.
function barrettLarge(v) {
	const q1 = (Math.imul(v >> 14, 20159) + 2048) >> 12;
	const r1 = (v - Math.imul(q1, Q)) | 0;
	const q2 = (Math.imul(r1, 20159) + 33554432) >> 26;
	return (r1 - Math.imul(q2, Q)) | 0;
}
// Pure-int32 branchless canonicalizer for large accumulated values (|v| <= 6e8) -> [0, Q - 1].
function canonModQ(v) {
	const r = barrettLarge(v);
	return (r + ((r >> 31) & Q)) | 0;
}
// Read-only base-case NTT multiply-accumulate: acc += a \u25e6 b (mod Q), deferred reduction.
// Requires |a| < Q and |b| < 6.3*Q; up to K <= 4 terms accumulate safely within int32.
function baseMulAccum(acc, a, aOff, b, bOff) {
	const { gammasMont } = NTT_TABLES;
	for (let i = 0; i < 128; i++) {
		const i2 = i << 1;
		const a0 = a[aOff + i2];
		const a1 = a[aOff + i2 + 1];
		const b0 = b[bOff + i2];
		const b1 = b[bOff + i2 + 1];
		const p1 = Math.imul(a1, b1);
		const t1 = (p1 - Math.imul((Math.imul(p1, QINV) << 16) >> 16, Q)) >> 16;
		acc[i2] = (acc[i2] + Math.imul(a0, b0) + Math.imul(t1, gammasMont[i])) | 0;
		acc[i2 + 1] = (acc[i2 + 1] + Math.imul(a0, b1) + Math.imul(a1, b0)) | 0;
	}
}
// Precompute b1 * gamma * 2^-16 (Montgomery) once per vector poly so matrix-vector products
// avoid all Montgomery reductions in the K^2 inner loop.
function precomputeBaseMulG(vec, outG, K) {
	const { gammasMont } = NTT_TABLES;
	for (let j = 0; j < K; j++) {
		const vOff = j * N;
		const gOff = j * 128;
		for (let i = 0; i < 128; i++) {
			const p = Math.imul(vec[vOff + (i << 1) + 1], gammasMont[i]);
			outG[gOff + i] = (p - Math.imul((Math.imul(p, QINV) << 16) >> 16, Q)) >> 16;
		}
	}
}
// Zero-Montgomery multiply-accumulate using precomputed bG = mont(b1 * gamma).
function baseMulAccumG(acc, a, b, bOff, bG, bGOff) {
	for (let i = 0; i < 128; i++) {
		const i2 = i << 1;
		const a0 = a[i2];
		const a1 = a[i2 + 1];
		const b0 = b[bOff + i2];
		const b1 = b[bOff + i2 + 1];
		acc[i2] = (acc[i2] + Math.imul(a0, b0) + Math.imul(a1, bG[bGOff + i])) | 0;
		acc[i2 + 1] = (acc[i2 + 1] + Math.imul(a0, b1) + Math.imul(a1, b0)) | 0;
	}
}
// Fused dot product of K contiguous NTT polynomials with precomputed bG, reduced to [-Q/2, Q/2].
function baseMulDotG(out, a, aBase, b, bG, K) {
	for (let i = 0; i < 128; i++) {
		const i2 = i << 1;
		let c0 = 0;
		let c1 = 0;
		for (let j = 0; j < K; j++) {
			const aj = aBase + j * N + i2;
			const bj = j * N + i2;
			const a0 = a[aj];
			const a1 = a[aj + 1];
			const b0 = b[bj];
			const b1 = b[bj + 1];
			c0 = (c0 + Math.imul(a0, b0) + Math.imul(a1, bG[j * 128 + i])) | 0;
			c1 = (c1 + Math.imul(a0, b1) + Math.imul(a1, b0)) | 0;
		}
		out[i2] = barrettLarge(c0);
		out[i2 + 1] = barrettLarge(c1);
	}
}
// Reduce accumulated base-mul polynomial into [-Q/2, Q/2] for nttInverse().
function reducePolyForINTT(acc) {
	for (let i = 0; i < N; i++)
		acc[i] = barrettLarge(acc[i]);
}
function newSponge() {
	return {
		s: new Int32Array(50),
		t: new Int32Array(50),
		tpl: new Int32Array(50),
		b: new Uint8Array(192),
	};
}
function cleanSponge(sp) {
	utils_cleanBytes(sp.s, sp.t, sp.tpl, sp.b);
}
// Write first 64 bytes (8 lanes) from BI+LC state `s`; lanes 1 and 7 are complemented in 0..7.
function writeBIState64(dst, s) {
	writeBILane(dst, 0, s[0], s[1]);
	writeBILane(dst, 8, ~s[2], ~s[3]);
	writeBILane(dst, 16, s[4], s[5]);
	writeBILane(dst, 24, s[6], s[7]);
	writeBILane(dst, 32, s[8], s[9]);
	writeBILane(dst, 40, s[10], s[11]);
	writeBILane(dst, 48, s[12], s[13]);
	writeBILane(dst, 56, ~s[14], ~s[15]);
}
// G(seed || k) = SHA3-512(33 bytes) -> 64 bytes (rate = 72 = 9 lanes, end bit at word 17 bit 31).
function hashG33(sp, seed, k, out) {
	const { s, t } = sp;
	initLCState(s);
	xorBytesBI(s, 0, seed, 0, 4);
	const lo4 = _hashes_unshuffle32(k | 0x0600);
	s[8] ^= lo4 & 0xffff;
	s[9] ^= lo4 >>> 16;
	s[17] ^= 0x80000000 | 0;
	_keccakP1600BI(s, t);
	writeBIState64(out, s);
}
// G(m || h) = SHA3-512(64 bytes) -> 64 bytes (rate = 72 = 9 lanes; byte 64 = 0x06 -> ev 2, od 1).
function hashG64(sp, m, h, out) {
	const { s, t } = sp;
	initLCState(s);
	xorBytesBI(s, 0, m, 0, 4);
	xorBytesBI(s, 8, h, 0, 4);
	s[16] ^= 0x2;
	s[17] ^= 0x80000001 | 0;
	_keccakP1600BI(s, t);
	writeBIState64(out, s);
}
// H(ek) = SHA3-256(ek) -> 32 bytes directly on the BI+LC sponge (no Keccak object allocation).
function hashH(sp, ek, out) {
	keccakAbsorbBI(sp.s, sp.t, sp.b, 136, 0x06, ek);
	writeBIState(out, 0, sp.s, 4);
}
// J(z || ct) = SHAKE256(z || ct, 32) directly on the BI+LC sponge.
function hashJ(sp, z, ct, out) {
	keccakAbsorbBI(sp.s, sp.t, sp.b, 136, 0x1f, z, ct);
	writeBIState(out, 0, sp.s, 4);
}
// Precompute BI+LC template for a 32-byte seed with final 0x80 pad bit at `endWord` (41 for
// SHAKE128 rate=168, 33 for SHAKE256 rate=136).
function initTpl32(tpl, seed, endWord) {
	initLCState(tpl);
	xorBytesBI(tpl, 0, seed, 0, 4);
	tpl[endWord] ^= 0x80000000 | 0;
}
// FIPS 203 Algorithm 7: SampleNTT(SHAKE128(rho || x || y)) directly from BI+LC state.
// Unpacks 16 x 12-bit candidates per 3 lanes (24 bytes) with branchless rejection for j <= 240.
function sampleNTTFromTpl(sp, tpl, out, off, x, y) {
	const { s, t } = sp;
	s.set(tpl);
	const lo4 = _hashes_unshuffle32(x | (y << 8) | 0x1f0000);
	s[8] ^= lo4 & 0xffff;
	s[9] ^= lo4 >>> 16;
	let j = 0;
	while (j < N) {
		_keccakP1600BI(s, t);
		for (let lane = 0; lane < 21 && j < N; lane += 3) {
			const i0 = lane << 1;
			const m0 = (KECCAK_LC_MASK >>> lane) & 1 ? -1 : 0;
			const e0 = s[i0] ^ m0, o0 = s[i0 + 1] ^ m0;
			const m1 = (KECCAK_LC_MASK >>> (lane + 1)) & 1 ? -1 : 0;
			const e1 = s[i0 + 2] ^ m1, o1 = s[i0 + 3] ^ m1;
			const m2 = (KECCAK_LC_MASK >>> (lane + 2)) & 1 ? -1 : 0;
			const e2 = s[i0 + 4] ^ m2, o2 = s[i0 + 5] ^ m2;
			if (j <= 240) {
				const w0 = _hashes_shuffle32((e0 & 0xffff) | (o0 << 16));
				const w1 = _hashes_shuffle32((e0 >>> 16) | (o0 & 0xffff0000));
				const w2 = _hashes_shuffle32((e1 & 0xffff) | (o1 << 16));
				const w3 = _hashes_shuffle32((e1 >>> 16) | (o1 & 0xffff0000));
				const w4 = _hashes_shuffle32((e2 & 0xffff) | (o2 << 16));
				const w5 = _hashes_shuffle32((e2 >>> 16) | (o2 & 0xffff0000));
				let d;
				d = w0 & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w0 >>> 12) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = ((w0 >>> 24) | (w1 << 8)) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w1 >>> 4) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w1 >>> 16) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = ((w1 >>> 28) | (w2 << 4)) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w2 >>> 8) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = w2 >>> 20;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = w3 & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w3 >>> 12) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = ((w3 >>> 24) | (w4 << 8)) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w4 >>> 4) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w4 >>> 16) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = ((w4 >>> 28) | (w5 << 4)) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = (w5 >>> 8) & 0xfff;
				out[off + j] = d;
				j += (d - Q) >>> 31;
				d = w5 >>> 20;
				out[off + j] = d;
				j += (d - Q) >>> 31;
			}
			else {
				const b = sp.b;
				writeBILane(b, 0, e0, o0);
				writeBILane(b, 8, e1, o1);
				writeBILane(b, 16, e2, o2);
				for (let p = 0; p < 24 && j < N; p += 3) {
					const d1 = b[p] | ((b[p + 1] & 0x0f) << 8);
					if (d1 < Q)
						out[off + j++] = d1;
					const d2 = (b[p + 1] >> 4) | (b[p + 2] << 4);
					if (d2 < Q && j < N)
						out[off + j++] = d2;
				}
			}
		}
	}
}
function sampleNTT(sp, out, off, rho, x, y) {
	initTpl32(sp.tpl, rho, 41);
	sampleNTTFromTpl(sp, sp.tpl, out, off, x, y);
}
// FIPS 203 Algorithm 8: SWAR SamplePolyCBD_2 (128 bytes -> 256 signed coeffs in [-2, 2]).
// prettier-ignore
function cbd2(out, off, buf) {
	for (let i = 0; i < 32; i++) {
		const o = i << 2, j = off + (i << 3);
		const t = buf[o] | (buf[o + 1] << 8) | (buf[o + 2] << 16) | (buf[o + 3] << 24);
		const d = (t & 0x55555555) + ((t >>> 1) & 0x55555555);
		out[j] = (d & 3) - ((d >>> 2) & 3);
		out[j + 1] = ((d >>> 4) & 3) - ((d >>> 6) & 3);
		out[j + 2] = ((d >>> 8) & 3) - ((d >>> 10) & 3);
		out[j + 3] = ((d >>> 12) & 3) - ((d >>> 14) & 3);
		out[j + 4] = ((d >>> 16) & 3) - ((d >>> 18) & 3);
		out[j + 5] = ((d >>> 20) & 3) - ((d >>> 22) & 3);
		out[j + 6] = ((d >>> 24) & 3) - ((d >>> 26) & 3);
		out[j + 7] = ((d >>> 28) & 3) - ((d >>> 30) & 3);
	}
}
// FIPS 203 Algorithm 8: SWAR SamplePolyCBD_3 (192 bytes -> 256 signed coeffs in [-3, 3]).
// prettier-ignore
function cbd3(out, off, buf) {
	for (let i = 0; i < 64; i++) {
		const o = i * 3, j = off + (i << 2);
		const t = buf[o] | (buf[o + 1] << 8) | (buf[o + 2] << 16);
		const d = (t & 0x00249249) + ((t >>> 1) & 0x00249249) + ((t >>> 2) & 0x00249249);
		out[j] = (d & 7) - ((d >>> 3) & 7);
		out[j + 1] = ((d >>> 6) & 7) - ((d >>> 9) & 7);
		out[j + 2] = ((d >>> 12) & 7) - ((d >>> 15) & 7);
		out[j + 3] = ((d >>> 18) & 7) - ((d >>> 21) & 7);
	}
}
function sampleCBD2(sp, tpl, out, off, nonce) {
	const { s, t, b } = sp;
	s.set(tpl);
	const lo4 = _hashes_unshuffle32(nonce | 0x1f00);
	s[8] ^= lo4 & 0xffff;
	s[9] ^= lo4 >>> 16;
	_keccakP1600BI(s, t);
	_hashes_unpackBILanes(b, 0, s, 16);
	cbd2(out, off, b);
}
function sampleCBD3(sp, tpl, out, off, nonce) {
	const { s, t, b } = sp;
	s.set(tpl);
	const lo4 = unshuffle32(nonce | 0x1f00);
	s[8] ^= lo4 & 0xffff;
	s[9] ^= lo4 >>> 16;
	keccakP1600BI(s, t);
	unpackBILanes(b, 0, s, 17);
	keccakP1600BI(s, t);
	unpackBILanes(b, 136, s, 7);
	cbd3(out, off, b);
}
// Constant-time select between Khat (when cipherText == cipherText2) and Kbar (otherwise).
function selectKey(cipherText, cipherText2, Khat, Kbar) {
	let diff = 0;
	for (let i = 0; i < cipherText.length; i++)
		diff |= cipherText[i] ^ cipherText2[i];
	const mask = ((diff - 1) >> 31) & 0xff;
	const out = new Uint8Array(32);
	for (let i = 0; i < 32; i++)
		out[i] = Kbar[i] ^ (mask & (Khat[i] ^ Kbar[i]));
	return out;
}
function createKyber(params, coders) {
	const { K, du, dv } = params;
	const { cPackU, uDecompU, cPackV, uDecompV, cbd1 } = coders;
	const dkPkeLen = 384 * K;
	const pkLen = dkPkeLen + 32;
	const skLen = 2 * dkPkeLen + 96;
	const duBytes = 32 * du;
	const dvBytes = 32 * dv;
	const ctLen = K * duBytes + dvBytes;
	const msgLen = 32;
	const seedLen = 64;
	// Algorithm 14 (K-PKE.Encrypt) core with read-only tHat and optional cached A.
	// Neither tHat nor A is mutated, allowing prepared keys to reuse them without copying.
	const encryptCore = (tHat, A, rho, msg, seed, sponge) => {
		// Single Int32Array slab: rHat (K*N) | rHatG (K*128) | tmp (N) | polyE (N) | tplSeed (50) | [polyA (N) | tplA (50)]
		const rHatLen = K * N;
		const rHatGLen = K * 128;
		const baseTmp = rHatLen + rHatGLen;
		const basePolyE = baseTmp + N;
		const baseTplSeed = basePolyE + N;
		const slabLen = A === null ? baseTplSeed + 50 + N + 50 : baseTplSeed + 50;
		const slab = new Int32Array(slabLen);
		const rHat = slab.subarray(0, rHatLen);
		const rHatG = slab.subarray(rHatLen, baseTmp);
		const tmp = slab.subarray(baseTmp, basePolyE);
		const polyE = slab.subarray(basePolyE, baseTplSeed);
		const tplSeed = slab.subarray(baseTplSeed, baseTplSeed + 50);
		const polyA = A === null ? slab.subarray(baseTplSeed + 50, baseTplSeed + 50 + N) : null;
		const tplA = A === null ? slab.subarray(baseTplSeed + 50 + N, slabLen) : null;
		try {
			initTpl32(tplSeed, seed, 33);
			if (tplA !== null)
				initTpl32(tplA, rho, 41);
			for (let i = 0; i < K; i++) {
				cbd1(sponge, tplSeed, rHat, i * N, i);
				nttForward(rHat, i * N);
			}
			precomputeBaseMulG(rHat, rHatG, K);
			const cipherText = new Uint8Array(ctLen);
			// u = NTT^-1(A^T \u25e6 rHat) + e1
			for (let i = 0; i < K; i++) {
				if (A !== null) {
					baseMulDotG(tmp, A, i * K * N, rHat, rHatG, K);
				}
				else {
					tmp.fill(0);
					for (let j = 0; j < K; j++) {
						sampleNTTFromTpl(sponge, tplA, polyA, 0, i, j);
						baseMulAccumG(tmp, polyA, rHat, j * N, rHatG, j * 128);
					}
					reducePolyForINTT(tmp);
				}
				nttInverse(tmp, 0);
				sampleCBD2(sponge, tplSeed, polyE, 0, K + i);
				for (let m = 0; m < N; m++)
					tmp[m] = barrettCanon((tmp[m] + polyE[m]) | 0);
				cPackU(cipherText, i * duBytes, tmp);
			}
			// v = NTT^-1(tHat^T \u25e6 rHat) + e2 + Decompress_1(msg)
			baseMulDotG(tmp, tHat, 0, rHat, rHatG, K);
			nttInverse(tmp, 0);
			sampleCBD2(sponge, tplSeed, polyE, 0, 2 * K);
			for (let m = 0; m < N; m++)
				tmp[m] = (tmp[m] + polyE[m]) | 0;
			unpackDecompress1(polyE, msg, 0);
			for (let m = 0; m < N; m++)
				tmp[m] = barrettCanon((tmp[m] + polyE[m]) | 0);
			cPackV(cipherText, K * duBytes, tmp);
			return cipherText;
		}
		finally {
			slab.fill(0);
		}
	};
	// Algorithm 15 (K-PKE.Decrypt) core.
	const decryptCore = (cipherText, privateKey) => {
		const slab = new Int32Array(3 * N);
		const tmp = slab.subarray(0, N);
		const polyU = slab.subarray(N, 2 * N);
		const polyS = slab.subarray(2 * N, 3 * N);
		try {
			for (let i = 0; i < K; i++) {
				uDecompU(polyU, cipherText, i * duBytes);
				nttForward(polyU, 0);
				unpack12(polyS, 0, privateKey, i * 384);
				baseMulAccum(tmp, polyS, 0, polyU, 0);
			}
			reducePolyForINTT(tmp);
			nttInverse(tmp, 0);
			uDecompV(polyU, cipherText, K * duBytes);
			for (let m = 0; m < N; m++)
				polyU[m] = barrettCanon((polyU[m] - tmp[m]) | 0);
			const msg = new Uint8Array(msgLen);
			compressPack1(msg, 0, polyU);
			return msg;
		}
		finally {
			slab.fill(0);
		}
	};
	const decapsCore = (cipherText, secretKey, tHat, A, rho, pkHash, sponge) => {
		const z = secretKey.subarray(skLen - 32, skLen);
		const kr = new Uint8Array(64);
		const Kbar = new Uint8Array(32);
		let msg;
		let cipherText2;
		try {
			msg = decryptCore(cipherText, secretKey);
			hashG64(sponge, msg, pkHash, kr);
			cipherText2 = encryptCore(tHat, A, rho, msg, kr.subarray(32, 64), sponge);
			hashJ(sponge, z, cipherText, Kbar);
			return selectKey(cipherText, cipherText2, kr.subarray(0, 32), Kbar);
		}
		finally {
			utils_cleanBytes(kr, Kbar, msg, cipherText2);
		}
	};
	const kemLengths = Object.freeze({
		secretKey: skLen,
		publicKey: pkLen,
		cipherText: ctLen,
		seed: seedLen,
		msg: msgLen,
		msgRand: msgLen,
	});
	return Object.freeze({
		info: Object.freeze({ type: 'ml-kem' }),
		lengths: kemLengths,
		keygen: (seed) => {
			// A generated seed carries z (the implicit-rejection secret) and must be wiped once the
			// secret key holds a copy, matching ml-dsa / slh-dsa / falcon keygen. A caller-supplied
			// seed is the caller's to manage (and the immutability test requires it stay untouched).
			const ownSeed = seed === undefined;
			const s = ownSeed ? post_quantum_utils_randomBytes(seedLen) : seed;
			const sponge = newSponge();
			const seedHash = new Uint8Array(64);
			const sHatLen = K * N;
			const sHatGLen = K * 128;
			const slab = new Int32Array(sHatLen + sHatGLen + 3 * N + 100);
			const sHat = slab.subarray(0, sHatLen);
			const sHatG = slab.subarray(sHatLen, sHatLen + sHatGLen);
			const polyE = slab.subarray(sHatLen + sHatGLen, sHatLen + sHatGLen + N);
			const polyA = slab.subarray(sHatLen + sHatGLen + N, sHatLen + sHatGLen + 2 * N);
			const acc = slab.subarray(sHatLen + sHatGLen + 2 * N, sHatLen + sHatGLen + 3 * N);
			const tplSigma = slab.subarray(sHatLen + sHatGLen + 3 * N, sHatLen + sHatGLen + 3 * N + 50);
			const tplRho = slab.subarray(sHatLen + sHatGLen + 3 * N + 50);
			const publicKeyHash = new Uint8Array(32);
			try {
				abytesDoc(s, seedLen, 'seed');
				// FIPS 203 Algorithm 13 appends parameter-set byte `k` before `G(d || k)`.
				hashG33(sponge, s.subarray(0, 32), K, seedHash);
				const rho = seedHash.subarray(0, 32);
				const sigma = seedHash.subarray(32, 64);
				initTpl32(tplSigma, sigma, 33);
				initTpl32(tplRho, rho, 41);
				const publicKey = new Uint8Array(pkLen);
				const secretKey = new Uint8Array(skLen);
				for (let i = 0; i < K; i++) {
					cbd1(sponge, tplSigma, sHat, i * N, i);
					nttForward(sHat, i * N);
					// Canonicalize sHat[i] into [0, Q - 1] for ByteEncode_12(dkPKE) and reuse as sHat.
					const base = i * N;
					for (let m = 0; m < N; m++)
						sHat[base + m] = barrettCanon(sHat[base + m]);
					pack12(secretKey, i * 384, sHat, base);
				}
				precomputeBaseMulG(sHat, sHatG, K);
				for (let i = 0; i < K; i++) {
					cbd1(sponge, tplSigma, polyE, 0, K + i);
					nttForward(polyE, 0);
					acc.fill(0);
					for (let j = 0; j < K; j++) {
						sampleNTTFromTpl(sponge, tplRho, polyA, 0, j, i);
						baseMulAccumG(acc, polyA, sHat, j * N, sHatG, j * 128);
					}
					for (let m = 0; m < N; m++)
						acc[m] = canonModQ((acc[m] + polyE[m]) | 0);
					pack12(publicKey, i * 384, acc, 0);
				}
				publicKey.set(rho, dkPkeLen);
				hashH(sponge, publicKey, publicKeyHash);
				// secretKey = dkPKE || ek || H(ek) || z
				secretKey.set(publicKey, dkPkeLen);
				secretKey.set(publicKeyHash, dkPkeLen + pkLen);
				secretKey.set(s.subarray(32, 64), skLen - 32);
				return { publicKey, secretKey };
			}
			finally {
				cleanSponge(sponge);
				utils_cleanBytes(seedHash, slab, publicKeyHash);
				if (ownSeed)
					s.fill(0);
			}
		},
		getPublicKey: (secretKey) => {
			abytesDoc(secretKey, skLen, 'secretKey');
			return Uint8Array.from(secretKey.subarray(dkPkeLen, dkPkeLen + pkLen));
		},
		encapsulate: (publicKey, msg) => {
			// A generated message is the preimage of the shared secret (K = G(m || H(ek))[0:32]) and
			// must be wiped. A caller-supplied message is the deterministic-randomness hook and the
			// caller's to manage (the immutability test requires it stay untouched).
			const ownMsg = msg === undefined;
			const m = ownMsg ? post_quantum_utils_randomBytes(msgLen) : msg;
			const sponge = newSponge();
			const kr = new Uint8Array(64);
			const pkHash = new Uint8Array(32);
			const tHat = new Int32Array(K * N);
			try {
				// Validate, hash and encrypt with the same public key bytes.
				publicKey = post_quantum_utils_copyBytes(abytesDoc(publicKey, pkLen, 'publicKey'));
				abytesDoc(m, msgLen, 'message');
				// FIPS 203 \u00a77.2 modulus check fused with ByteDecode_12(ek[0 : 384*k]).
				for (let i = 0; i < K; i++)
					unpack12Checked(tHat, i * N, publicKey, i * 384, 'encapsulate');
				hashH(sponge, publicKey, pkHash);
				hashG64(sponge, m, pkHash, kr);
				const cipherText = encryptCore(tHat, null, publicKey.subarray(dkPkeLen), m, kr.subarray(32, 64), sponge);
				return {
					cipherText,
					sharedSecret: post_quantum_utils_copyBytes(kr.subarray(0, 32)),
				};
			}
			finally {
				cleanSponge(sponge);
				utils_cleanBytes(kr, pkHash, tHat);
				if (ownMsg)
					m.fill(0);
			}
		},
		decapsulate: (cipherText, secretKey) => {
			abytesDoc(secretKey, skLen, 'secretKey'); // 768*k + 96
			// Decrypt, compare and derive the implicit-rejection key from one snapshot.
			cipherText = post_quantum_utils_copyBytes(abytesDoc(cipherText, ctLen, 'cipherText'));
			const ek = secretKey.subarray(dkPkeLen, dkPkeLen + pkLen);
			const storedHash = secretKey.subarray(dkPkeLen + pkLen, skLen - 32);
			const sponge = newSponge();
			const ekHash = new Uint8Array(32);
			const tHat = new Int32Array(K * N);
			try {
				// If H(dk[384k : 768k+32]) != dk[768k+32 : 768k+64], input checking fails.
				hashH(sponge, ek, ekHash);
				if (!post_quantum_utils_equalBytes(ekHash, storedHash))
					throw new Error('invalid secretKey: hash check failed');
				for (let i = 0; i < K; i++)
					unpack12(tHat, i * N, ek, i * 384);
				return decapsCore(cipherText, secretKey, tHat, null, ek.subarray(dkPkeLen), storedHash, sponge);
			}
			finally {
				cleanSponge(sponge);
				utils_cleanBytes(ekHash, tHat);
			}
		},
		prepare: (publicKey) => {
			abytesDoc(publicKey, pkLen, 'publicKey');
			const ek = post_quantum_utils_copyBytes(publicKey); // detach from the caller before caching
			const tHat = new Int32Array(K * N);
			for (let i = 0; i < K; i++)
				unpack12Checked(tHat, i * N, ek, i * 384, 'prepare');
			const publicKeyHash = new Uint8Array(32);
			const A = new Int32Array(K * K * N);
			const rho = ek.subarray(dkPkeLen);
			const prepSponge = newSponge();
			try {
				hashH(prepSponge, ek, publicKeyHash);
				initTpl32(prepSponge.tpl, rho, 41);
				for (let i = 0; i < K; i++)
					for (let j = 0; j < K; j++)
						sampleNTTFromTpl(prepSponge, prepSponge.tpl, A, (i * K + j) * N, i, j);
			}
			finally {
				cleanSponge(prepSponge);
			}
			let cleaned = false;
			return Object.freeze({
				publicKey: ek,
				encapsulate: (msg) => {
					if (cleaned)
						throw new Error('ML-KEM.encapsulate: prepared key used after clean()');
					const ownMsg = msg === undefined;
					const m = ownMsg ? post_quantum_utils_randomBytes(msgLen) : msg;
					const sponge = newSponge();
					const kr = new Uint8Array(64);
					try {
						abytesDoc(m, msgLen, 'message');
						hashG64(sponge, m, publicKeyHash, kr);
						const cipherText = encryptCore(tHat, A, null, m, kr.subarray(32, 64), sponge);
						return {
							cipherText,
							sharedSecret: post_quantum_utils_copyBytes(kr.subarray(0, 32)),
						};
					}
					finally {
						cleanSponge(sponge);
						kr.fill(0);
						if (ownMsg)
							m.fill(0);
					}
				},
				decapsulate: (cipherText, secretKey) => {
					if (cleaned)
						throw new Error('ML-KEM.decapsulate: prepared key used after clean()');
					abytesDoc(secretKey, skLen, 'secretKey');
					cipherText = post_quantum_utils_copyBytes(abytesDoc(cipherText, ctLen, 'cipherText'));
					const ekEmbedded = secretKey.subarray(dkPkeLen, dkPkeLen + pkLen);
					const storedHash = secretKey.subarray(dkPkeLen + pkLen, skLen - 32);
					// Under KEMPrepared's read-only publicKey contract, bind dk to the prepared key.
					// Together with publicKeyHash = H(ek) computed in prepare(), this is equivalent to (and
					// stronger than) FIPS 203 \u00a77.3's `H(dk[384k : 768k+32]) == dk[768k+32 : 768k+64]`.
					if (!post_quantum_utils_equalBytes(ekEmbedded, ek) || !post_quantum_utils_equalBytes(storedHash, publicKeyHash))
						throw new Error('ML-KEM.decapsulate: secretKey does not match prepared publicKey');
					const sponge = newSponge();
					try {
						return decapsCore(cipherText, secretKey, tHat, A, null, publicKeyHash, sponge);
					}
					finally {
						cleanSponge(sponge);
					}
				},
				clean: () => {
					if (!cleaned) {
						utils_cleanBytes(tHat, A);
						cleaned = true;
					}
				},
			});
		},
	});
}
const ml_kem512 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createKyber(PARAMS[512], {
	cPackU: compressPack10,
	uDecompU: unpackDecompress10,
	cPackV: compressPack4,
	uDecompV: unpackDecompress4,
	cbd1: sampleCBD3,
}))()));
const ml_kem_ml_kem768 = /* @__PURE__ */ (() => createKyber(PARAMS[768], {
	cPackU: compressPack10,
	uDecompU: unpackDecompress10,
	cPackV: compressPack4,
	uDecompV: unpackDecompress4,
	cbd1: sampleCBD2,
}))();
const ml_kem_ml_kem1024 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createKyber(PARAMS[1024], {
	cPackU: compressPack11,
	uDecompU: unpackDecompress11,
	cPackV: compressPack5,
	uDecompV: unpackDecompress5,
	cbd1: sampleCBD2,
}))()));
// NOTE: for tests only, don't use. This keeps the exact internal ML-KEM math surfaces available
// without re-implementing them in separate test code.
const __tests = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => Object.freeze({
	Compress_d: (x, d) => {
		if (d < 1 || d > 11)
			throw new Error(`Compress_d: expected d in [1..11], got ${d}`);
		return ((((x << d) + Q_HALF) / Q) | 0) & getMask(d);
	},
	Decompress_d: (y, d) => {
		if (d < 1 || d > 11)
			throw new Error(`Decompress_d: expected d in [1..11], got ${d}`);
		return (Math.imul(y, Q) + (1 << (d - 1))) >>> d;
	},
	ByteEncode_d: (F_, d) => {
		if (d < 1 || d > 12)
			throw new Error(`ByteEncode_d: expected d in [1..12], got ${d}`);
		if (F_.length !== N)
			throw new Error(`ByteEncode_d: expected ${N} coeffs, got ${F_.length}`);
		const out = new Uint8Array((N * d) / 8);
		let bitPos = 0;
		for (let i = 0; i < N; i++) {
			const v = F_[i];
			for (let b = 0; b < d; b++, bitPos++) {
				if ((v >>> b) & 1)
					out[bitPos >> 3] |= 1 << (bitPos & 7);
			}
		}
		return out;
	},
	ByteDecode_d: (B, d) => {
		if (d < 1 || d > 12)
			throw new Error(`ByteDecode_d: expected d in [1..12], got ${d}`);
		abytes(B, (N * d) / 8, 'B');
		const out = new Uint16Array(N);
		let bitPos = 0;
		for (let i = 0; i < N; i++) {
			let v = 0;
			for (let b = 0; b < d; b++, bitPos++) {
				if ((B[bitPos >> 3] >>> (bitPos & 7)) & 1)
					v |= 1 << b;
			}
			out[i] = d === 12 && v >= Q ? v - Q : v;
		}
		return out;
	},
	NTT: (f) => {
		const p = Int32Array.from(f);
		nttForward(p, 0);
		const out = new Uint16Array(N);
		for (let i = 0; i < N; i++)
			out[i] = barrettCanon(p[i]);
		return out;
	},
	NTT_inv: (fHat) => {
		const p = Int32Array.from(fHat);
		nttInverse(p, 0);
		const out = new Uint16Array(N);
		for (let i = 0; i < N; i++)
			out[i] = barrettCanon(p[i]);
		return out;
	},
	MultiplyNTTs: (fHat, gHat) => {
		const a = Int32Array.from(fHat);
		const b = Int32Array.from(gHat);
		const acc = new Int32Array(N);
		baseMulAccum(acc, a, 0, b, 0);
		const out = new Uint16Array(N);
		for (let i = 0; i < N; i++)
			out[i] = canonModQ(acc[i]);
		return out;
	},
	SamplePolyCBD: (B, eta) => {
		abytes(B, 64 * eta, 'B');
		const p = new Int32Array(N);
		if (eta === 2)
			cbd2(p, 0, B);
		else if (eta === 3)
			cbd3(p, 0, B);
		else {
			let bitPos = 0;
			for (let i = 0; i < N; i++) {
				let x = 0;
				let y = 0;
				for (let j = 0; j < eta; j++, bitPos++)
					x += (B[bitPos >> 3] >>> (bitPos & 7)) & 1;
				for (let j = 0; j < eta; j++, bitPos++)
					y += (B[bitPos >> 3] >>> (bitPos & 7)) & 1;
				p[i] = x - y;
			}
		}
		const out = new Uint16Array(N);
		for (let i = 0; i < N; i++)
			out[i] = p[i] + ((p[i] >> 31) & Q);
		return out;
	},
	SampleNTT: (B) => {
		abytes(B, 34, 'B');
		const s = newSponge();
		const out = new Int32Array(N);
		try {
			sampleNTT(s, out, 0, B.subarray(0, 32), B[32], B[33]);
			return Uint16Array.from(out);
		}
		finally {
			cleanSponge(s);
		}
	},
	// Raw lazy-arithmetic kernels and packers for seam / contract tests.
	nttForward,
	nttInverse,
	baseMulAccum,
	precomputeBaseMulG,
	baseMulAccumG,
	baseMulDotG,
	reducePolyForINTT,
	barrettCanon,
	barrettLarge,
	canonModQ,
	pack12,
	unpack12,
	unpack12Checked,
	compressPack1,
	unpackDecompress1,
	compressPack4,
	unpackDecompress4,
	compressPack5,
	unpackDecompress5,
	compressPack10,
	unpackDecompress10,
	compressPack11,
	unpackDecompress11,
	newSponge,
	cleanSponge,
	sampleNTT,
	cbd2,
	cbd3,
	selectKey,
}))()));

;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/hybrid.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */













const validateKEM = (kem, title) => {
	const k = post_quantum_utils_aobject(kem, title);
	post_quantum_utils_aobject(k.lengths, `${title}.lengths`);
	utils_afunction(k.keygen, `${title}.keygen`);
	utils_afunction(k.getPublicKey, `${title}.getPublicKey`);
	utils_afunction(k.encapsulate, `${title}.encapsulate`);
	utils_afunction(k.decapsulate, `${title}.decapsulate`);
	return k;
};
const validateSigner = (signer, title) => {
	const s = aobject(signer, title);
	aobject(s.lengths, `${title}.lengths`);
	afunction(s.keygen, `${title}.keygen`);
	afunction(s.getPublicKey, `${title}.getPublicKey`);
	afunction(s.sign, `${title}.sign`);
	afunction(s.verify, `${title}.verify`);
	return s;
};
// Can re-use if decide to signatures support, on other hand getSecretKey is specific and ugly
function ecKeygen(curve, allowZeroKey = false) {
	const c = post_quantum_utils_aobject(curve, 'curve');
	post_quantum_utils_aobject(c.lengths, 'curve.lengths');
	utils_afunction(c.keygen, 'curve.keygen');
	utils_afunction(c.getPublicKey, 'curve.getPublicKey');
	curves_utils_abool(allowZeroKey, 'allowZeroKey');
	const lengths = curve.lengths;
	let keygen = curve.keygen;
	if (allowZeroKey) {
		// Only the ECDSA/Weierstrass branch uses raw scalar-byte secret keys here. Edwards seeds are
		// hashed/pruned and Montgomery keys are clamped byte strings, so forcing Point.Fn semantics on
		// those curves would change key construction instead of just relaxing scalar range handling.
		if (!('getSharedSecret' in curve && 'sign' in curve && 'verify' in curve))
			throw new Error('allowZeroKey requires a Weierstrass curve');
		// This legacy flag is really "skip the +1 shift" for vector matching, not "accept scalar 0".
		// It swaps seeded Weierstrass keygen from reduction into [1, ORDER) to direct reduction into
		// [0, ORDER), which preserves exact reduced bytes but still leaves scalar 0 invalid.
		// This is ugly, but we need to return exact results here.
		const wCurve = curve;
		const Fn = wCurve.Point.Fn;
		// Unlike noble-curves' seeded Weierstrass keygen, this path removes the post-reduction +1.
		// That is enough to match exact reduced-vector bytes, but an all-zero seed still reduces to
		// scalar 0 here and getPublicKey(secretKey) throws instead of "allowing zero".
		keygen = (seed = post_quantum_utils_randomBytes(lengths.seed)) => {
			utils_abytes(seed, lengths.seed, 'seed');
			const seedScalar = Fn.isLE ? bytesToNumberLE(seed) : curves_utils_bytesToNumberBE(seed);
			// Reduce directly into [0, ORDER); scalar 0 still stays invalid.
			const secretKey = Fn.toBytes(Fn.create(seedScalar));
			return {
				secretKey: secretKey,
				publicKey: curve.getPublicKey(secretKey),
			};
		};
	}
	return {
		lengths: { secretKey: lengths.secretKey, publicKey: lengths.publicKey, seed: lengths.seed },
		keygen: (seed) => {
			const keys = keygen(seed);
			// Edwards/Montgomery curve.keygen(seed) hand back the caller's seed storage as secretKey.
			// Detach it so the exported secretKey never aliases caller-owned seed bytes (same rule as
			// combineKeys): later caller mutation of the seed must not silently change the secret key.
			const aliasesSeed = seed !== undefined && keys.secretKey.buffer === seed.buffer;
			return {
				secretKey: aliasesSeed ? post_quantum_utils_copyBytes(keys.secretKey) : keys.secretKey,
				publicKey: keys.publicKey,
			};
		},
		getPublicKey: (secretKey) => curve.getPublicKey(secretKey),
	};
}
function _ecdhKem(curve, allowZeroKey = false) {
	const kg = ecKeygen(curve, allowZeroKey);
	if (!curve.getSharedSecret)
		throw new Error('wrong curve'); // ed25519 doesn't have one!
	// Resolve once, from an own field: Montgomery `lengths` has no such key, and a value inherited
	// from a polluted Object.prototype must not change the shared-secret layout.
	const hasPrefix = Object.prototype.hasOwnProperty.call(curve.lengths, 'publicKeyHasPrefix') &&
		curve.lengths.publicKeyHasPrefix === true;
	// Standalone (not `this.decapsulate`) so encapsulate works even when methods are destructured.
	const decapsulate = (cipherText, secretKey) => {
		const res = curve.getSharedSecret(secretKey, cipherText);
		return (hasPrefix ? res.subarray(1) : res);
	};
	return {
		lengths: { ...kg.lengths, msg: kg.lengths.seed, cipherText: kg.lengths.publicKey },
		keygen: kg.keygen,
		getPublicKey: kg.getPublicKey,
		encapsulate(publicKey, rand = post_quantum_utils_randomBytes(curve.lengths.seed)) {
			// Some curve.keygen(seed) paths reuse the provided seed buffer as secretKey; detach caller
			// randomness first so cleanBytes() only wipes wrapper-owned material.
			const seed = post_quantum_utils_copyBytes(rand);
			let ek = undefined;
			try {
				const keys = kg.keygen(seed);
				ek = keys.secretKey;
				const sharedSecret = decapsulate(publicKey, ek);
				const pk = keys.publicKey;
				const cipherText = (pk.buffer === seed.buffer || pk.buffer === ek.buffer ? post_quantum_utils_copyBytes(pk) : pk);
				return { sharedSecret, cipherText };
			}
			finally {
				// Invalid peer public keys can make decapsulation throw; wipe both the detached seed and
				// derived ephemeral secret key even when encapsulation aborts before returning.
				utils_cleanBytes(seed);
				if (ek)
					utils_cleanBytes(ek);
			}
		},
		decapsulate,
	};
}
function ecSigner(curve, allowZeroKey = false) {
	const kg = ecKeygen(curve, allowZeroKey);
	if (!curve.sign || !curve.verify)
		throw new Error('wrong curve'); // ed25519 doesn't have one!
	return {
		lengths: { ...kg.lengths, signature: curve.lengths.signature, signRand: 0 },
		keygen: kg.keygen,
		getPublicKey: kg.getPublicKey,
		sign: (message, secretKey, opts = {}) => {
			opts = validateSigOpts(opts);
			// This generic wrapper intentionally keeps the Signer contract to message + key only.
			// Backend-specific knobs like ECDSA extraEntropy or Ed25519ctx context cannot be forwarded
			// uniformly through combineSigners(), so callers that need them must use the curve directly.
			if (opts.extraEntropy !== undefined)
				throw new Error('ecSigner does not support extraEntropy; use the underlying curve directly');
			if (opts.context !== undefined)
				throw new Error('ecSigner does not support context; use the underlying curve directly');
			return curve.sign(message, secretKey);
		},
		verify: (signature, message, publicKey, opts = {}) => {
			opts = validateVerOpts(opts);
			if (opts.context !== undefined)
				throw new Error('ecSigner does not support context; use the underlying curve directly');
			return abool(curve.verify(signature, message, publicKey), 'curve.verify()');
		},
	};
}
function positiveLength(value, title) {
	const length = utils_anumber(value, title);
	if (length === 0)
		throw new RangeError(`"${title}" expected integer greater than 0, got 0`);
	return length;
}
function splitLengths(lst, name) {
	// Preserve caller order exactly; raw numeric fields still decode as splitCoder() subarray views.
	const coder = splitCoder(name, ...lst.map((i) => {
		if (typeof i.lengths[name] !== 'number')
			throw new Error('wrong length: ' + name);
		return positiveLength(i.lengths[name], name);
	}));
	positiveLength(coder.bytesLen, name);
	return coder;
}
// It is XOF for most cases, but can be more complex!
function expandSeedXof(xof) {
	// Forward the caller seed directly: XOFs are expected to treat inputs as read-only, and this
	// adapter only translates the requested byte length into the hash API's `dkLen` option.
	return (seed, seedLen) => xof(seed, {
		dkLen: anumber(seedLen, 'seedLen'),
	});
}
function combineKeys(realSeedLen, // how much bytes expandSeed expects
expandSeed_, ...ck_) {
	const expandSeed = expandSeed_;
	const ck = ck_;
	const seedCoder = splitLengths(ck, 'seed');
	const pkCoder = splitLengths(ck, 'publicKey');
	// Allows to use identity functions for combiner/expandSeed
	const rootSeedLen = positiveLength(realSeedLen === undefined ? seedCoder.bytesLen : realSeedLen, 'realSeedLen');
	function expandDecapsulationKey(seed) {
		utils_abytes(seed, rootSeedLen);
		const expandedRaw = expandSeed(seed, seedCoder.bytesLen);
		// Identity/subarray expanders can hand back caller-owned seed storage. Detach those outputs so
		// later cleanup can wipe the expanded schedule without mutating the caller's root seed bytes.
		const expandedSeed = expandedRaw.buffer === seed.buffer ? post_quantum_utils_copyBytes(expandedRaw) : expandedRaw;
		const expanded = [];
		const keySecret = [];
		const secretKey = [];
		const publicKey = [];
		let ok = false;
		try {
			// seedCoder.decode() returns zero-copy slices into expandedSeed and can throw before child
			// keygen() runs, so keep the raw expanded buffer separate and copy each child seed before any
			// later cleanup wipes the shared backing bytes.
			for (const part of seedCoder.decode(expandedSeed))
				expanded.push(post_quantum_utils_copyBytes(part));
			for (let i = 0; i < ck.length; i++) {
				const keys = ck[i].keygen(expanded[i]);
				keySecret.push(keys.secretKey);
				secretKey.push(post_quantum_utils_copyBytes(keys.secretKey));
				publicKey.push(keys.publicKey);
			}
			ok = true;
			return { secretKey, publicKey };
		}
		finally {
			// Child keygen() can throw after deriving only a prefix of the composite key schedule. Keep
			// the exported copies on success, but wipe all temporary and partially built secret material
			// on either path so failures do not strand derived child seeds in memory.
			utils_cleanBytes(expandedSeed, expanded, keySecret);
			if (!ok)
				utils_cleanBytes(secretKey);
		}
	}
	// Standalone (not a method) so getPublicKey / destructured usage never depends on `this`.
	const keygen = (seed) => {
		// Detach the root: the exported secretKey must not alias caller-owned seed bytes, so later
		// caller mutation of the seed cannot silently change the secret key (and vice versa).
		const root = seed === undefined ? post_quantum_utils_randomBytes(rootSeedLen) : post_quantum_utils_copyBytes(seed);
		let res;
		try {
			const { publicKey: pk, secretKey } = expandDecapsulationKey(root);
			try {
				res = {
					secretKey: root,
					publicKey: pkCoder.encode(pk),
				};
			}
			finally {
				// The exported secretKey is the (detached) root seed; child secret keys are internal
				// expansion outputs that are cleaned whether encoding succeeds or throws.
				utils_cleanBytes(pk, secretKey);
			}
			return res;
		}
		finally {
			if (!res)
				utils_cleanBytes(root);
		}
	};
	return {
		info: { lengths: { seed: rootSeedLen, publicKey: pkCoder.bytesLen, secretKey: rootSeedLen } },
		// Composite secret keys are root seeds, so public-key derivation reruns key expansion from
		// that seed instead of decoding a packed child-secret-key structure.
		getPublicKey: (secretKey) => {
			// keygen() treats a missing seed as "generate one"; a missing secret key must throw instead.
			utils_abytes(secretKey, rootSeedLen, 'secretKey');
			const keys = keygen(secretKey);
			// keygen detaches its exported root; getPublicKey discards that half of the result.
			utils_cleanBytes(keys.secretKey);
			return keys.publicKey;
		},
		keygen,
		expandDecapsulationKey,
		realSeedLen: rootSeedLen,
	};
}
// This generic function that combines multiple KEMs into single one
function combineKEMS(realSeedLen, // how much bytes expandSeed expects
realMsgLen, // how much bytes combiner returns
expandSeed, combiner, ...kems) {
	if (realSeedLen !== undefined)
		positiveLength(realSeedLen, 'realSeedLen');
	if (realMsgLen !== undefined)
		positiveLength(realMsgLen, 'realMsgLen');
	if (typeof expandSeed !== 'function')
		throw new TypeError('"expandSeed" expected function, got type=' + typeof expandSeed);
	if (typeof combiner !== 'function')
		throw new TypeError('"combiner" expected function, got type=' + typeof combiner);
	const rawCombiner = combiner;
	const rawKems = kems;
	if (rawKems.length === 0)
		throw new RangeError('combineKEMS requires at least one KEM');
	for (let i = 0; i < rawKems.length; i++)
		validateKEM(rawKems[i], `kems[${i}]`);
	const keys = combineKeys(realSeedLen, expandSeed, ...rawKems);
	const ctCoder = splitLengths(rawKems, 'cipherText');
	const pkCoder = splitLengths(rawKems, 'publicKey');
	const msgCoder = splitLengths(rawKems, 'msg');
	const sharedSecretLen = positiveLength(realMsgLen === undefined ? msgCoder.bytesLen : realMsgLen, 'realMsgLen');
	const lengths = Object.freeze({
		...keys.info.lengths,
		msg: sharedSecretLen,
		msgRand: msgCoder.bytesLen,
		cipherText: ctCoder.bytesLen,
	});
	const combine = (publicKeys, cipherTexts, sharedSecrets) => {
		const combined = rawCombiner(publicKeys, cipherTexts, sharedSecrets);
		try {
			return post_quantum_utils_copyBytes(utils_abytes(combined, sharedSecretLen, 'sharedSecret'));
		}
		catch (error) {
			if (utils_isBytes(combined)) {
				// A combiner may return any callback argument. Public keys during encapsulation and
				// ciphertexts during decapsulation are views into caller-owned inputs, so wipe an invalid
				// byte result only when its range does not overlap either public argument vector. Child
				// shared-secret aliases are already wiped by the operation's outer finally block.
				const overlaps = (value) => combined.buffer === value.buffer &&
					combined.byteOffset < value.byteOffset + value.byteLength &&
					value.byteOffset < combined.byteOffset + combined.byteLength;
				const aliasesPublicInput = publicKeys.some(overlaps) ||
					cipherTexts.some(overlaps);
				if (!aliasesPublicInput)
					utils_cleanBytes(combined);
			}
			throw error;
		}
	};
	return Object.freeze({
		lengths,
		getPublicKey: keys.getPublicKey,
		keygen: keys.keygen,
		encapsulate(pk, randomness = post_quantum_utils_randomBytes(msgCoder.bytesLen)) {
			const pks = pkCoder.decode(pk);
			const rand = msgCoder.decode(randomness);
			const sharedSecret = [];
			const cipherText = [];
			try {
				for (let i = 0; i < rawKems.length; i++) {
					const enc = rawKems[i].encapsulate(pks[i], rand[i]);
					sharedSecret.push(enc.sharedSecret);
					cipherText.push(enc.cipherText);
				}
				// Validate and detach public ciphertexts before deriving a final secret from them. This
				// also ensures a malformed child cannot make us allocate and then strand a combined key.
				const encodedCipherText = ctCoder.encode(cipherText);
				return {
					// Detach the combiner result before cleanup: a caller-provided combiner may alias one of
					// the child sharedSecret buffers, and those child buffers are zeroized immediately below.
					sharedSecret: combine(pks, cipherText, sharedSecret),
					cipherText: encodedCipherText,
				};
			}
			finally {
				// Child encapsulation or combiner failures can happen after some components already
				// returned secret material; zeroize whatever was produced before propagating the error.
				utils_cleanBytes(sharedSecret, cipherText);
			}
		},
		decapsulate(ct, seed) {
			const cts = ctCoder.decode(ct);
			const { publicKey, secretKey } = keys.expandDecapsulationKey(seed);
			const sharedSecret = [];
			try {
				// Child decapsulate() is inside the try: it can throw on an attacker-supplied ciphertext
				// (e.g. a low-order X25519 point), and by then the expanded child secret keys \u2014 plus any
				// child shared secrets already produced \u2014 are live and must still be wiped.
				for (let i = 0; i < rawKems.length; i++)
					sharedSecret.push(rawKems[i].decapsulate(cts[i], secretKey[i]));
				// Detach the decapsulation result before cleanup: the combiner may hand back one of the
				// child shared-secret buffers, and those temporary buffers are zeroized below.
				return combine(publicKey, cts, sharedSecret);
			}
			finally {
				// Decapsulation only needs the expanded child secret keys and child shared secrets for this
				// call; keep the caller/root seed intact, but wipe all derived material even on errors.
				utils_cleanBytes(secretKey, sharedSecret);
			}
		},
	});
}
// There is no specs for this, but can be useful
// realSeedLen: how much bytes expandSeed expects.
function combineSigners(realSeedLen, expandSeed, ...signers) {
	if (realSeedLen !== undefined)
		positiveLength(realSeedLen, 'realSeedLen');
	if (typeof expandSeed !== 'function')
		throw new TypeError('"expandSeed" expected function, got type=' + typeof expandSeed);
	const rawSigners = signers;
	if (rawSigners.length === 0)
		throw new RangeError('combineSigners requires at least one signer');
	for (let i = 0; i < rawSigners.length; i++)
		validateSigner(rawSigners[i], `signers[${i}]`);
	const keys = combineKeys(realSeedLen, expandSeed, ...rawSigners);
	const sigCoder = splitLengths(rawSigners, 'signature');
	const pkCoder = splitLengths(rawSigners, 'publicKey');
	return {
		lengths: { ...keys.info.lengths, signature: sigCoder.bytesLen, signRand: 0 },
		getPublicKey: keys.getPublicKey,
		keygen: keys.keygen,
		sign(message, seed, opts = {}) {
			opts = validateSigOpts(opts);
			// This generic wrapper intentionally keeps the composite signer contract to message + root
			// seed only. Per-signer opts like context or extraEntropy cannot be preserved uniformly
			// across mixed backends, so callers that need them must use the underlying signer directly.
			if (opts.extraEntropy !== undefined)
				throw new Error('combineSigners does not support extraEntropy; use the underlying signer directly');
			if (opts.context !== undefined)
				throw new Error('combineSigners does not support context; use the underlying signer directly');
			const { secretKey } = keys.expandDecapsulationKey(seed);
			try {
				const sigs = rawSigners.map((i, j) => i.sign(message, secretKey[j]));
				return sigCoder.encode(sigs);
			}
			finally {
				// Composite secret keys are root seeds; the per-signer child secret keys are temporary
				// expansion outputs and must not stay live after the combined signature is produced.
				cleanBytes(secretKey);
			}
		},
		verify: (signature, message, publicKey, opts = {}) => {
			opts = validateVerOpts(opts);
			if (opts.context !== undefined)
				throw new Error('combineSigners does not support context; use the underlying signer directly');
			// Wrong aggregate lengths are API misuse and throw, consistent with ml-dsa / slh-dsa:
			// TypeError for non-byte arguments, RangeError for a wrong length.
			abytes(signature, undefined, 'signature');
			const pks = pkCoder.decode(publicKey);
			abytes(signature, sigCoder.bytesLen, 'signature');
			const sigs = sigCoder.decode(signature);
			for (let i = 0; i < rawSigners.length; i++) {
				const valid = rawSigners[i].verify(sigs[i], message, pks[i]);
				if (!abool(valid, `signers[${i}].verify()`))
					return false;
			}
			return true;
		},
	};
}
function QSF(label, pqc, curveKEM, xof, kdf) {
	astring(label, 'label');
	validateKEM(pqc, 'pqc');
	validateKEM(curveKEM, 'curveKEM');
	if (typeof xof !== 'function' || typeof xof.create !== 'function')
		throw new TypeError('"xof" expected hash function, got type=' + typeof xof);
	ahash(xof);
	if (typeof kdf !== 'function' || typeof kdf.create !== 'function')
		throw new TypeError('"kdf" expected hash function, got type=' + typeof kdf);
	ahash(kdf);
	return combineKEMS(32, kdf.outputLen, expandSeedXof(xof), (pk, ct, ss) => kdf(concatBytes(ss[0], ss[1], ct[1], pk[1], asciiToBytes(label))), pqc, curveKEM);
}
const QSF_ml_kem768_p256 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => QSF('QSF-KEM(ML-KEM-768,P-256)-XOF(SHAKE256)-KDF(SHA3-256)', ml_kem768, _ecdhKem(p256, true), shake256, sha3_256))()));
const QSF_ml_kem1024_p384 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => QSF('QSF-KEM(ML-KEM-1024,P-384)-XOF(SHAKE256)-KDF(SHA3-256)', ml_kem1024, _ecdhKem(p384, true), shake256, sha3_256))()));
function createKitchenSink(label, pqc, curveKEM, xof, hash) {
	astring(label, 'label');
	validateKEM(pqc, 'pqc');
	validateKEM(curveKEM, 'curveKEM');
	if (typeof xof !== 'function' || typeof xof.create !== 'function')
		throw new TypeError('"xof" expected hash function, got type=' + typeof xof);
	ahash(xof);
	if (typeof hash !== 'function' || typeof hash.create !== 'function')
		throw new TypeError('"hash" expected hash function, got type=' + typeof hash);
	ahash(hash);
	return combineKEMS(32, 32, expandSeedXof(xof), (pk, ct, ss) => {
		const preimage = concatBytes(ss[0], ss[1], ct[0], pk[0], ct[1], pk[1], asciiToBytes(label));
		const len = 32;
		const ikm = concatBytes(asciiToBytes('hybrid_prk'), preimage);
		const prk = extract(hash, ikm);
		const info = concatBytes(numberToBytesBE(len, 2), asciiToBytes('shared_secret'), asciiToBytes(''));
		const res = expand(hash, prk, info, len);
		cleanBytes(prk, info, ikm, preimage);
		return res;
	}, pqc, curveKEM);
}
// Internal alias only: this stays exactly `_ecdhKem(x25519)`
// and inherits that wrapper's mutation/oracle behavior.
const x25519kem = /* @__PURE__ */ _ecdhKem(x25519);
const KitchenSink_ml_kem768_x25519 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createKitchenSink('KitchenSink-KEM(ML-KEM-768,X25519)-XOF(SHAKE256)-KDF(HKDF-SHA-256)', ml_kem768, x25519kem, shake256, sha256))()));
// Minimal BI+LC SHAKE256 / SHA3-256 helpers over `_hashes.ts` so built-in ML-KEM hybrid presets
// reuse the Keccak core already bundled by `ml-kem.ts` and stream combiner inputs without
// allocating an unwiped `concatBytes(ss0, ss1, ...)` buffer.
function shake256BI(seed, seedLen) {
	const dkLen = utils_anumber(seedLen, 'seedLen');
	const s = new Int32Array(50);
	const t = new Int32Array(50);
	const buf = new Uint8Array(136);
	const out = new Uint8Array(dkLen);
	try {
		keccakAbsorbBI(s, t, buf, 136, 0x1f, seed);
		keccakSqueezeBytesBI(s, t, 17, out);
		return out;
	}
	finally {
		utils_cleanBytes(s, t, buf);
	}
}
function sha3_256BI5(in1, in2, in3, in4, in5) {
	const s = new Int32Array(50);
	const t = new Int32Array(50);
	const buf = new Uint8Array(136);
	const out = new Uint8Array(32);
	try {
		keccakAbsorbBI(s, t, buf, 136, 0x06, in1, in2, in3, in4, in5);
		keccakSqueezeBytesBI(s, t, 17, out);
		return out;
	}
	finally {
		utils_cleanBytes(s, t, buf);
	}
}
// Always X25519 and ML-KEM - 768, no point to export
const ml_kem768_x25519 = /* @__PURE__ */ (() => {
	// Awesome label, so much escaping hell in a single line.
	const labelBytes = utils_asciiToBytes('\\.//^\\');
	return combineKEMS(32, 32, shake256BI, (pk, ct, ss) => sha3_256BI5(ss[0], ss[1], ct[1], pk[1], labelBytes), ml_kem_ml_kem768, x25519kem);
})();
function nistCurveKem(curve, scalarLen, elemLen, nseed) {
	const Fn = curve.Point.Fn;
	if (!Fn)
		throw new Error('no Point.Fn');
	// Scan scalar-sized windows until one decodes to a nonzero scalar in `[1, n-1]`; if every
	// window is zero or out of range, fail instead of silently reducing modulo `n`.
	function rejectionSampling(seed) {
		let sk;
		for (let start = 0, end = scalarLen;; start = end, end += scalarLen) {
			if (end > seed.length)
				throw new Error('rejection sampling failed');
			sk = Fn.fromBytes(seed.subarray(start, end), true);
			if (Fn.isValidNot0(sk))
				break;
		}
		const secretKey = Fn.toBytes(Fn.create(sk));
		const publicKey = curve.getPublicKey(secretKey, false);
		return { secretKey, publicKey };
	}
	// Standalone (not `this.decapsulate`) so encapsulate works even when methods are destructured.
	const decapsulate = (cipherText, secretKey) => {
		const full = curve.getSharedSecret(secretKey, cipherText);
		return full.subarray(1);
	};
	return {
		lengths: {
			secretKey: scalarLen,
			publicKey: elemLen,
			seed: nseed,
			msg: nseed,
			cipherText: elemLen,
		},
		keygen(seed = post_quantum_utils_randomBytes(nseed)) {
			utils_abytes(seed, nseed, 'seed');
			return rejectionSampling(seed);
		},
		getPublicKey(secretKey) {
			return curve.getPublicKey(secretKey, false);
		},
		encapsulate(publicKey, rand = post_quantum_utils_randomBytes(nseed)) {
			utils_abytes(rand, nseed, 'rand');
			let ek = undefined;
			try {
				const keys = rejectionSampling(rand);
				ek = keys.secretKey;
				const sharedSecret = decapsulate(publicKey, ek);
				return { sharedSecret, cipherText: keys.publicKey };
			}
			finally {
				// Rejection-sampled NIST-curve ephemeral secret keys are temporary encapsulation state and
				// must be wiped even if peer-key validation or shared-secret derivation throws.
				if (ek)
					utils_cleanBytes(ek);
			}
		},
		decapsulate,
	};
}
function concreteHybridKem(label, mlkem, curve, nseed) {
	const { secretKey: scalarLen, publicKeyUncompressed: elemLen } = curve.lengths;
	if (!scalarLen || !elemLen)
		throw new Error('wrong curve');
	const curveKem = nistCurveKem(curve, scalarLen, elemLen, nseed);
	const mlkemSeedLen = 64;
	const totalSeedLen = mlkemSeedLen + nseed;
	const labelBytes = utils_asciiToBytes(label);
	return combineKEMS(32, 32, (seed) => {
		utils_abytes(seed, 32);
		// One SHAKE256 stream split by the seed coder as mlkemSeed (64) || curveSeed (nseed).
		// Returned directly: the previous concatBytes of two adjacent subarrays produced an
		// identical copy while leaving this original buffer unwiped; expandDecapsulationKey
		// wipes the returned buffer after the child seeds are copied out.
		return shake256BI(seed, totalSeedLen);
	}, (pk, ct, ss) => sha3_256BI5(ss[0], ss[1], ct[1], pk[1], labelBytes), mlkem, curveKem);
}
const ml_kem768_p256 = /* @__PURE__ */ (() => concreteHybridKem('MLKEM768-P256', ml_kem_ml_kem768, nist_p256, 128))();
const ml_kem1024_p384 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => concreteHybridKem('MLKEM1024-P384', ml_kem1024, p384, 48))()));

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/x25519.js

const exportable = false;
let webCryptoOff = false;
function forceWebCryptoOff(off) {
	webCryptoOff = off;
}
async function webCryptoFallback(func, fallback) {
	if (webCryptoOff) {
		return await fallback();
	}
	// We can't reliably detect X25519 support in WebCrypto in a performant way
	// because Bun implemented importKey, but not deriveBits.
	// https://github.com/oven-sh/bun/issues/20148
	try {
		return await func();
	}
	catch (error) {
		if (error instanceof ReferenceError ||
			error instanceof DOMException && error.name === "NotSupportedError") {
			return await fallback();
		}
		else {
			throw error;
		}
	}
}
async function scalarMult(scalar, u) {
	return await webCryptoFallback(async () => {
		const key = isCryptoKey(scalar) ? scalar : await importX25519Key(scalar);
		const peer = await crypto.subtle.importKey("raw", domBuffer(u), { name: "X25519" }, exportable, []);
		// 256 bits is the fixed size of a X25519 shared secret. It's kind of
		// worrying that the WebCrypto API encourages truncating it.
		return new Uint8Array(await crypto.subtle.deriveBits({ name: "X25519", public: peer }, key, 256));
	}, () => {
		if (isCryptoKey(scalar)) {
			throw new Error("CryptoKey provided but X25519 WebCrypto is not supported");
		}
		return x25519.scalarMult(scalar, u);
	});
}
async function scalarMultBase(scalar) {
	return await webCryptoFallback(async () => {
		// The WebCrypto API simply doesn't support deriving public keys from
		// private keys. importKey returns only a CryptoKey (unlike generateKey
		// which returns a CryptoKeyPair) despite deriving the public key internally
		// (judging from the banchmarks, at least on Node.js). Our options are
		// exporting as JWK, deleting jwk.d, and re-importing (which only works for
		// exportable keys), or (re-)doing a scalar multiplication by the basepoint
		// manually. Here we do the latter.
		return scalarMult(scalar, x25519.GuBytes);
	}, () => {
		if (isCryptoKey(scalar)) {
			throw new Error("CryptoKey provided but X25519 WebCrypto is not supported");
		}
		return x25519.scalarMultBase(scalar);
	});
}
const pkcs8Prefix = /* @__PURE__ */ new Uint8Array([
	0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06,
	0x03, 0x2b, 0x65, 0x6e, 0x04, 0x22, 0x04, 0x20
]);
async function importX25519Key(key) {
	// For some reason, the WebCrypto API only supports importing X25519 private
	// keys as PKCS #8 or JWK (even if it supports importing public keys as raw).
	// Thankfully since they are always the same length, we can just prepend a
	// fixed ASN.1 prefix for PKCS #8.
	if (key.length !== 32) {
		throw new Error("X25519 private key must be 32 bytes");
	}
	const pkcs8 = new Uint8Array([...pkcs8Prefix, ...key]);
	// Annoyingly, importKey (at least on Node.js) computes the public key, which
	// is a waste if we're only going to run deriveBits.
	return crypto.subtle.importKey("pkcs8", pkcs8, { name: "X25519" }, exportable, ["deriveBits"]);
}
function isCryptoKey(key) {
	return typeof CryptoKey !== "undefined" && key instanceof CryptoKey;
}
// TypeScript 5.9+ made Uint8Array generic, defaulting to Uint8Array<ArrayBufferLike>.
// DOM APIs like crypto.subtle require Uint8Array<ArrayBuffer> (no SharedArrayBuffer).
// This helper narrows the type while still catching non-Uint8Array arguments.
function domBuffer(arr) {
	return arr;
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/io.js

class LineReader {
	s;
	transcript = [];
	buf = new Uint8Array(0);
	limit;
	remaining;
	// limit caps the total bytes consumed across all readLine calls (including
	// newlines), without limiting unread payload bytes remaining in the stream.
	constructor(stream, limit) {
		this.s = stream.getReader();
		this.limit = limit;
		this.remaining = limit;
	}
	consume(n) {
		if (n > this.remaining) {
			throw Error(`header is larger than ${this.limit.toString()} bytes`);
		}
		this.remaining -= n;
	}
	async readLine() {
		const line = [];
		while (true) {
			const i = this.buf.indexOf("\n".charCodeAt(0));
			if (i >= 0) {
				this.consume(i + 1);
				line.push(this.buf.subarray(0, i));
				this.transcript.push(this.buf.subarray(0, i + 1));
				this.buf = this.buf.subarray(i + 1);
				return asciiString(flatten(line));
			}
			if (this.buf.length > 0) {
				this.consume(this.buf.length);
				line.push(this.buf);
				this.transcript.push(this.buf);
			}
			const next = await this.s.read();
			if (next.done) {
				this.buf = flatten(line);
				return null;
			}
			this.buf = next.value;
		}
	}
	close() {
		this.s.releaseLock();
		return { rest: this.buf, transcript: flatten(this.transcript) };
	}
}
function asciiString(bytes) {
	bytes.forEach((b) => {
		if (b < 32 || b > 126) {
			throw Error("invalid non-ASCII byte in header");
		}
	});
	return new TextDecoder().decode(bytes);
}
function flatten(arr) {
	const len = arr.reduce(((sum, line) => sum + line.length), 0);
	const out = new Uint8Array(len);
	let n = 0;
	for (const a of arr) {
		out.set(a, n);
		n += a.length;
	}
	return out;
}
function prepend(s, ...prefixes) {
	return s.pipeThrough(new TransformStream({
		start(controller) {
			for (const p of prefixes) {
				controller.enqueue(p);
			}
		}
	}));
}
function stream(a) {
	// https://developer.mozilla.org/en-US/docs/Web/API/ReadableStream/from_static
	return new ReadableStream({
		start(controller) {
			controller.enqueue(a);
			controller.close();
		}
	});
}
async function readAll(stream) {
	if (!(stream instanceof ReadableStream)) {
		throw new Error("readAll expects a ReadableStream<Uint8Array>");
	}
	return new Uint8Array(await new Response(stream).arrayBuffer());
}
async function readAllString(stream) {
	if (!(stream instanceof ReadableStream)) {
		throw new Error("readAllString expects a ReadableStream<Uint8Array>");
	}
	return await new Response(stream).text();
}
async function read(stream, n) {
	const reader = stream.getReader();
	const chunks = [];
	let readBytes = 0;
	while (readBytes < n) {
		const { done, value } = await reader.read();
		if (done) {
			throw Error("stream ended before reading " + n.toString() + " bytes");
		}
		chunks.push(value);
		readBytes += value.length;
	}
	reader.releaseLock();
	const buf = flatten(chunks);
	const data = buf.subarray(0, n);
	const rest = prepend(stream, buf.subarray(n));
	return { data, rest };
}
function randomBytesStream(n, chunk) {
	return new ReadableStream({
		start(controller) {
			for (let i = 0; i < n; i += chunk) {
				controller.enqueue(randomBytes(Math.min(chunk, n - i)));
			}
			controller.close();
		}
	});
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/format.js


class format_Stanza {
	args;
	body;
	constructor(args, body) {
		this.args = args;
		this.body = body;
	}
}
async function parseNextStanza(hdr) {
	const argsLine = await hdr.readLine();
	if (argsLine === null) {
		throw Error("invalid stanza");
	}
	const args = argsLine.split(" ");
	if (args.length < 2 || args.shift() !== "->") {
		return { next: argsLine };
	}
	if (args.length > 1 + maxArgs) {
		throw Error("invalid stanza");
	}
	for (const arg of args) {
		if (arg.length === 0) {
			throw Error("invalid stanza");
		}
	}
	const bodyLines = [];
	for (;;) {
		const nextLine = await hdr.readLine();
		if (nextLine === null) {
			throw Error("invalid stanza");
		}
		const line = base/* base64nopad */._H.decode(nextLine);
		if (line.length > 48) {
			throw Error("invalid stanza");
		}
		bodyLines.push(line);
		if (line.length < 48) {
			break;
		}
	}
	const body = flatten(bodyLines);
	return { s: new format_Stanza(args, body) };
}
async function parseHeader(header) {
	const hdr = new LineReader(header, maxHeaderSize);
	const versionLine = await hdr.readLine();
	if (versionLine !== "age-encryption.org/v1") {
		throw Error("invalid version " + (versionLine ?? "line"));
	}
	const stanzas = [];
	for (;;) {
		const { s, next: macLine } = await parseNextStanza(hdr);
		if (s !== undefined) {
			if (stanzas.length === maxStanzas) {
				throw Error(`header has more than ${maxStanzas.toString()} recipient stanzas`);
			}
			stanzas.push(s);
			continue;
		}
		if (!macLine.startsWith("--- ")) {
			throw Error("invalid header");
		}
		if (stanzas.length === 0) {
			throw Error("no recipient stanzas");
		}
		const MAC = base/* base64nopad */._H.decode(macLine.slice(4));
		const { rest, transcript } = hdr.close();
		const headerNoMAC = transcript.slice(0, transcript.length - 1 - macLine.length + 3);
		return { stanzas, headerNoMAC, MAC, headerSize: transcript.length, rest: prepend(header, rest) };
	}
}
// Header limits enforced on both parsing and encoding, matching age v1.3.2+.
const maxHeaderSize = 2097152; // 2 MiB, including the MAC line
const maxStanzas = 1024;
const maxArgs = 128; // excluding the stanza type
// Non-empty printable ASCII without spaces.
function isValidArg(s) {
	return /^[\x21-\x7e]+$/.test(s);
}
function encodeHeaderNoMAC(recipients) {
	if (recipients.length === 0) {
		throw Error("no recipient stanzas");
	}
	if (recipients.length > maxStanzas) {
		throw Error(`too many recipient stanzas: maximum is ${maxStanzas.toString()}`);
	}
	for (const s of recipients) {
		if (s.args.length === 0 || s.args.length > 1 + maxArgs || !s.args.every(isValidArg)) {
			throw Error("invalid stanza arguments");
		}
	}
	const lines = [];
	lines.push("age-encryption.org/v1\n");
	for (const s of recipients) {
		lines.push("-> " + s.args.join(" ") + "\n");
		for (let i = 0; i < s.body.length; i += 48) {
			let end = i + 48;
			if (end > s.body.length)
				end = s.body.length;
			lines.push(base/* base64nopad */._H.encode(s.body.subarray(i, end)) + "\n");
		}
		if (s.body.length % 48 === 0)
			lines.push("\n");
	}
	lines.push("---");
	return new TextEncoder().encode(lines.join(""));
}
function encodeHeader(recipients, MAC) {
	const header = flatten([
		encodeHeaderNoMAC(recipients),
		new TextEncoder().encode(" " + base/* base64nopad */._H.encode(MAC) + "\n")
	]);
	if (header.length > maxHeaderSize) {
		throw Error(`header is larger than ${maxHeaderSize.toString()} bytes`);
	}
	return header;
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/recipients.js












function generateIdentity() {
	return generateHybridIdentity();
}
function generateX25519Identity() {
	const scalar = utils_randomBytes(32);
	const identity = base/* bech32 */.I.encodeFromBytes("AGE-SECRET-KEY-", scalar).toUpperCase();
	return Promise.resolve(identity);
}
function generateHybridIdentity() {
	const scalar = randomBytes(32);
	const identity = bech32.encodeFromBytes("AGE-SECRET-KEY-PQ-", scalar).toUpperCase();
	return Promise.resolve(identity);
}
async function identityToRecipient(identity) {
	let scalar;
	if (recipients_isCryptoKey(identity)) {
		scalar = identity;
	}
	else if (identity.startsWith("AGE-SECRET-KEY-PQ-1")) {
		const res = recipients_decodeBech32(identity);
		if (res.prefix.toUpperCase() !== "AGE-SECRET-KEY-PQ-" ||
			res.bytes.length !== 32) {
			throw Error("invalid identity");
		}
		const recipient = ml_kem768_x25519.getPublicKey(res.bytes);
		// Use encode directly to disable the 90 character bech32 limit.
		return base/* bech32 */.I.encode("age1pq", base/* bech32 */.I.toWords(recipient), false);
	}
	else {
		const res = recipients_decodeBech32(identity);
		if (!identity.startsWith("AGE-SECRET-KEY-1") ||
			res.prefix.toUpperCase() !== "AGE-SECRET-KEY-" ||
			res.bytes.length !== 32) {
			throw Error("invalid identity");
		}
		scalar = res.bytes;
	}
	const recipient = await scalarMultBase(scalar);
	return base/* bech32 */.I.encodeFromBytes("age", recipient);
}
class HybridRecipient {
	recipient;
	constructor(s) {
		const { prefix, bytes } = recipients_decodeBech32(s);
		if (!s.startsWith("age1pq1") ||
			prefix.toLowerCase() !== "age1pq" ||
			bytes.length !== 1216) {
			throw Error("invalid recipient");
		}
		this.recipient = bytes;
	}
	wrapFileKey(fileKey) {
		const { cipherText: encapsulatedKey, sharedSecret } = ml_kem768_x25519.encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/mlkem768x25519");
		const { key, nonce } = hpkeContext(hpkeMLKEM768X25519, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["mlkem768x25519", base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class HybridIdentity {
	identity;
	constructor(s) {
		const res = recipients_decodeBech32(s);
		if (!s.startsWith("AGE-SECRET-KEY-PQ-1") ||
			res.prefix.toUpperCase() !== "AGE-SECRET-KEY-PQ-" ||
			res.bytes.length !== 32) {
			throw Error("invalid identity");
		}
		this.identity = res.bytes;
	}
	unwrapFileKey(stanzas) {
		for (const s of stanzas) {
			if (s.args.length < 1 || s.args[0] !== "mlkem768x25519") {
				continue;
			}
			if (s.args.length !== 2) {
				throw Error("invalid mlkem768x25519 stanza");
			}
			const share = base/* base64nopad */._H.decode(s.args[1]);
			if (share.length !== 1120) {
				throw Error("invalid mlkem768x25519 stanza");
			}
			if (s.body.length !== 32) {
				throw Error("invalid mlkem768x25519 stanza");
			}
			const sharedSecret = ml_kem768_x25519.decapsulate(share, this.identity);
			const label = new TextEncoder().encode("age-encryption.org/mlkem768x25519");
			const { key, nonce } = hpkeContext(hpkeMLKEM768X25519, sharedSecret, label);
			try {
				return chacha20poly1305(key, nonce).decrypt(s.body);
			}
			catch {
				continue;
			}
		}
		return null;
	}
}
const hpkeMLKEM768X25519 = 0x647a;
const hpkeMLKEM768P256 = 0x0050;
const hpkeDHKEMP256 = 0x0010;
function hpkeContext(kemID, sharedSecret, info) {
	const suiteID = hpkeSuiteID(kemID);
	const pskIDHash = hpkeLabeledExtract(suiteID, undefined, "psk_id_hash", new Uint8Array(0));
	const infoHash = hpkeLabeledExtract(suiteID, undefined, "info_hash", info);
	const ksContext = new Uint8Array(1 + pskIDHash.length + infoHash.length);
	ksContext[0] = 0x00; // mode_base
	ksContext.set(pskIDHash, 1);
	ksContext.set(infoHash, 1 + pskIDHash.length);
	const secret = hpkeLabeledExtract(suiteID, sharedSecret, "secret", new Uint8Array(0));
	const key = hpkeLabeledExpand(suiteID, secret, "key", ksContext, 32);
	const nonce = hpkeLabeledExpand(suiteID, secret, "base_nonce", ksContext, 12);
	return { key, nonce };
}
function hpkeSuiteID(kemID) {
	const suiteID = new Uint8Array(10);
	suiteID.set(new TextEncoder().encode("HPKE"), 0);
	suiteID[4] = (kemID >> 8) & 0xff;
	suiteID[5] = kemID & 0xff;
	// KDF ID for HKDF-SHA256 is 0x0001
	suiteID[6] = 0x00;
	suiteID[7] = 0x01;
	// AEAD ID for ChaCha20Poly1305 is 0x0003
	suiteID[8] = 0x00;
	suiteID[9] = 0x03;
	return suiteID;
}
function hpkeLabeledExtract(suiteID, salt, label, ikm) {
	const labeledIKM = new Uint8Array(7 + suiteID.length + label.length + ikm.length);
	let offset = 0;
	labeledIKM.set(new TextEncoder().encode("HPKE-v1"), offset);
	offset += "HPKE-v1".length;
	labeledIKM.set(suiteID, offset);
	offset += suiteID.length;
	labeledIKM.set(new TextEncoder().encode(label), offset);
	offset += label.length;
	labeledIKM.set(ikm, offset);
	return hkdf_extract(sha2_sha256, labeledIKM, salt);
}
function hpkeLabeledExpand(suiteID, prk, label, info, length) {
	const labeledInfo = new Uint8Array(2 + 7 + suiteID.length + label.length + info.length);
	let offset = 0;
	labeledInfo[offset] = (length >> 8) & 0xff;
	labeledInfo[offset + 1] = length & 0xff;
	offset += 2;
	labeledInfo.set(new TextEncoder().encode("HPKE-v1"), offset);
	offset += "HPKE-v1".length;
	labeledInfo.set(suiteID, offset);
	offset += suiteID.length;
	labeledInfo.set(new TextEncoder().encode(label), offset);
	offset += label.length;
	labeledInfo.set(info, offset);
	return hkdf_expand(sha2_sha256, prk, labeledInfo, length);
}
function hpkeDHKEMP256Encapsulate(recipient) {
	if (recipient.length !== nist_p256.lengths.publicKeyUncompressed) {
		recipient = nist_p256.Point.fromBytes(recipient).toBytes(false);
	}
	const ephemeral = nist_p256.utils.randomSecretKey();
	const encapsulatedKey = nist_p256.getPublicKey(ephemeral, false);
	const ss = nist_p256.getSharedSecret(ephemeral, recipient, true).subarray(1);
	const kemContext = new Uint8Array(encapsulatedKey.length + recipient.length);
	kemContext.set(encapsulatedKey, 0);
	kemContext.set(recipient, encapsulatedKey.length);
	const suiteID = new Uint8Array(5);
	suiteID.set(new TextEncoder().encode("KEM"), 0);
	suiteID[3] = hpkeDHKEMP256 >> 8;
	suiteID[4] = hpkeDHKEMP256 & 0xff;
	const eaePRK = hpkeLabeledExtract(suiteID, undefined, "eae_prk", ss);
	const sharedSecret = hpkeLabeledExpand(suiteID, eaePRK, "shared_secret", kemContext, 32);
	return { encapsulatedKey, sharedSecret };
}
// Computes the 4-byte tag for p256tagv2 and mlkem768p256tagv2 stanzas over the
// raw Bech32 recipient bytes.
function tagV2(label, encapsulatedKey, recipient) {
	const recipientHash = sha2_sha256(recipient);
	const ikm = new Uint8Array(encapsulatedKey.length + recipientHash.length);
	ikm.set(encapsulatedKey, 0);
	ikm.set(recipientHash, encapsulatedKey.length);
	return hkdf_extract(sha2_sha256, ikm, label).subarray(0, 4);
}
class TagRecipient {
	recipient;
	constructor(s) {
		const res = recipients_decodeBech32(s);
		if (!s.startsWith("age1tag1") ||
			res.prefix.toLowerCase() !== "age1tag" ||
			res.bytes.length !== 33) {
			throw Error("invalid recipient");
		}
		this.recipient = res.bytes;
	}
	wrapFileKey(fileKey) {
		const { encapsulatedKey, sharedSecret } = hpkeDHKEMP256Encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/p256tagv2");
		const tag = tagV2(label, encapsulatedKey, this.recipient);
		const { key, nonce } = hpkeContext(hpkeDHKEMP256, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["p256tagv2", base/* base64nopad */._H.encode(tag), base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class HybridTagRecipient {
	recipient;
	constructor(s) {
		const { prefix, bytes } = recipients_decodeBech32(s);
		if (!s.startsWith("age1tagpq1") ||
			prefix.toLowerCase() !== "age1tagpq" ||
			bytes.length !== 1249) {
			throw Error("invalid recipient");
		}
		this.recipient = bytes;
	}
	wrapFileKey(fileKey) {
		const { cipherText: encapsulatedKey, sharedSecret } = ml_kem768_p256.encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/mlkem768p256tagv2");
		const tag = tagV2(label, encapsulatedKey, this.recipient);
		const { key, nonce } = hpkeContext(hpkeMLKEM768P256, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["mlkem768p256tagv2", base/* base64nopad */._H.encode(tag), base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class X25519Recipient {
	recipient;
	constructor(s) {
		const res = recipients_decodeBech32(s);
		if (!s.startsWith("age1") ||
			res.prefix.toLowerCase() !== "age" ||
			res.bytes.length !== 32) {
			throw Error("invalid recipient");
		}
		this.recipient = res.bytes;
	}
	async wrapFileKey(fileKey) {
		const ephemeral = utils_randomBytes(32);
		const share = await scalarMultBase(ephemeral);
		const secret = await scalarMult(ephemeral, this.recipient);
		const salt = new Uint8Array(share.length + this.recipient.length);
		salt.set(share);
		salt.set(this.recipient, share.length);
		const label = new TextEncoder().encode("age-encryption.org/v1/X25519");
		const key = hkdf(sha2_sha256, secret, salt, label, 32);
		return [new format_Stanza(["X25519", base/* base64nopad */._H.encode(share)], recipients_encryptFileKey(fileKey, key))];
	}
}
class X25519Identity {
	identity;
	recipient;
	constructor(s) {
		if (recipients_isCryptoKey(s)) {
			this.identity = s;
			this.recipient = scalarMultBase(s);
			return;
		}
		const res = recipients_decodeBech32(s);
		if (!s.startsWith("AGE-SECRET-KEY-1") ||
			res.prefix.toUpperCase() !== "AGE-SECRET-KEY-" ||
			res.bytes.length !== 32) {
			throw Error("invalid identity");
		}
		this.identity = res.bytes;
		this.recipient = scalarMultBase(res.bytes);
	}
	async unwrapFileKey(stanzas) {
		for (const s of stanzas) {
			if (s.args.length < 1 || s.args[0] !== "X25519") {
				continue;
			}
			if (s.args.length !== 2) {
				throw Error("invalid X25519 stanza");
			}
			const share = base/* base64nopad */._H.decode(s.args[1]);
			if (share.length !== 32) {
				throw Error("invalid X25519 stanza");
			}
			const secret = await scalarMult(this.identity, share);
			const recipient = await this.recipient;
			const salt = new Uint8Array(share.length + recipient.length);
			salt.set(share);
			salt.set(recipient, share.length);
			const label = new TextEncoder().encode("age-encryption.org/v1/X25519");
			const key = hkdf(sha2_sha256, secret, salt, label, 32);
			const fileKey = recipients_decryptFileKey(s.body, key);
			if (fileKey !== null)
				return fileKey;
		}
		return null;
	}
}
class ScryptRecipient {
	passphrase;
	logN;
	constructor(passphrase, logN) {
		this.passphrase = passphrase;
		this.logN = logN;
	}
	wrapFileKey(fileKey) {
		const salt = utils_randomBytes(16);
		const label = "age-encryption.org/v1/scrypt";
		const labelAndSalt = new Uint8Array(label.length + 16);
		labelAndSalt.set(new TextEncoder().encode(label));
		labelAndSalt.set(salt, label.length);
		const key = scrypt(this.passphrase, labelAndSalt, { N: 2 ** this.logN, r: 8, p: 1, dkLen: 32 });
		return [new format_Stanza(["scrypt", base/* base64nopad */._H.encode(salt), this.logN.toString()], recipients_encryptFileKey(fileKey, key))];
	}
}
class ScryptIdentity {
	passphrase;
	constructor(passphrase) {
		this.passphrase = passphrase;
	}
	unwrapFileKey(stanzas) {
		for (const s of stanzas) {
			if (s.args.length < 1 || s.args[0] !== "scrypt") {
				continue;
			}
			if (stanzas.length !== 1) {
				throw Error("scrypt recipient is not the only one in the header");
			}
			if (s.args.length !== 3) {
				throw Error("invalid scrypt stanza");
			}
			if (!/^[1-9][0-9]*$/.test(s.args[2])) {
				throw Error("invalid scrypt stanza");
			}
			const salt = base/* base64nopad */._H.decode(s.args[1]);
			if (salt.length !== 16) {
				throw Error("invalid scrypt stanza");
			}
			const logN = Number(s.args[2]);
			if (logN > 20) {
				throw Error("scrypt work factor is too high");
			}
			const label = "age-encryption.org/v1/scrypt";
			const labelAndSalt = new Uint8Array(label.length + 16);
			labelAndSalt.set(new TextEncoder().encode(label));
			labelAndSalt.set(salt, label.length);
			const key = scrypt(this.passphrase, labelAndSalt, { N: 2 ** logN, r: 8, p: 1, dkLen: 32 });
			const fileKey = recipients_decryptFileKey(s.body, key);
			if (fileKey !== null)
				return fileKey;
		}
		return null;
	}
}
function recipients_encryptFileKey(fileKey, key) {
	const nonce = new Uint8Array(12);
	return chacha20poly1305(key, nonce).encrypt(fileKey);
}
function recipients_decryptFileKey(body, key) {
	if (body.length !== 32) {
		throw Error("invalid stanza");
	}
	const nonce = new Uint8Array(12);
	try {
		return chacha20poly1305(key, nonce).decrypt(body);
	}
	catch {
		return null;
	}
}
function recipients_decodeBech32(s) {
	// Reject non-ASCII before decoding: @scure/base uses toLowerCase/toUpperCase,
	// which folds characters like U+212A (Kelvin sign) into valid Bech32 letters.
	if (!/^[\x21-\x7e]+$/.test(s)) {
		throw Error("invalid Bech32 string");
	}
	try {
		// Pass false to disable the 90-character Bech32 length limit.
		const { prefix, words } = base/* bech32 */.I.decode(s, false);
		return { prefix, bytes: base/* bech32 */.I.fromWords(words) };
	}
	catch {
		// Avoid leaking malformed private keys from @scure/base error messages.
		throw Error("invalid Bech32 string");
	}
}
function recipients_isCryptoKey(key) {
	return typeof CryptoKey !== "undefined" && key instanceof CryptoKey;
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/stream.js

const chacha20poly1305Overhead = 16;
const chunkSize = /* @__PURE__ */ (() => 64 * 1024)();
const chunkSizeWithOverhead = /* @__PURE__ */ (() => chunkSize + chacha20poly1305Overhead)();
function decryptSTREAM(key) {
	const streamNonce = new Uint8Array(12);
	const incNonce = () => {
		for (let i = streamNonce.length - 2; i >= 0; i--) {
			streamNonce[i]++;
			if (streamNonce[i] !== 0)
				break;
		}
	};
	let firstChunk = true;
	const ciphertextBuffer = new Uint8Array(chunkSizeWithOverhead);
	let ciphertextBufferUsed = 0;
	return new TransformStream({
		transform(chunk, controller) {
			while (chunk.length > 0) {
				if (ciphertextBufferUsed === ciphertextBuffer.length) {
					const decryptedChunk = chacha20poly1305(key, streamNonce)
						.decrypt(ciphertextBuffer);
					controller.enqueue(decryptedChunk);
					incNonce();
					ciphertextBufferUsed = 0;
					firstChunk = false;
				}
				const n = Math.min(ciphertextBuffer.length - ciphertextBufferUsed, chunk.length);
				ciphertextBuffer.set(chunk.subarray(0, n), ciphertextBufferUsed);
				ciphertextBufferUsed += n;
				chunk = chunk.subarray(n);
			}
		},
		flush(controller) {
			streamNonce[11] = 1; // Last chunk flag.
			const decryptedChunk = chacha20poly1305(key, streamNonce)
				.decrypt(ciphertextBuffer.subarray(0, ciphertextBufferUsed));
			if (!firstChunk && decryptedChunk.length === 0) {
				// The final chunk can only be empty if it's the first one.
				throw new Error("final chunk is empty");
			}
			controller.enqueue(decryptedChunk);
		},
	});
}
function plaintextSize(ciphertextSize) {
	if (ciphertextSize < chacha20poly1305Overhead) {
		throw Error("ciphertext is too small");
	}
	if (ciphertextSize === chacha20poly1305Overhead) {
		return 0; // Empty plaintext.
	}
	const fullChunks = Math.floor(ciphertextSize / chunkSizeWithOverhead);
	const lastChunk = ciphertextSize % chunkSizeWithOverhead;
	if (0 < lastChunk && lastChunk <= chacha20poly1305Overhead) {
		throw Error("ciphertext size is invalid");
	}
	let size = ciphertextSize;
	size -= fullChunks * chacha20poly1305Overhead;
	size -= lastChunk > 0 ? chacha20poly1305Overhead : 0;
	return size;
}
function encryptSTREAM(key) {
	const streamNonce = new Uint8Array(12);
	const incNonce = () => {
		for (let i = streamNonce.length - 2; i >= 0; i--) {
			streamNonce[i]++;
			if (streamNonce[i] !== 0)
				break;
		}
	};
	const plaintextBuffer = new Uint8Array(chunkSize);
	let plaintextBufferUsed = 0;
	return new TransformStream({
		transform(chunk, controller) {
			while (chunk.length > 0) {
				if (plaintextBufferUsed === plaintextBuffer.length) {
					const encryptedChunk = chacha20poly1305(key, streamNonce)
						.encrypt(plaintextBuffer);
					controller.enqueue(encryptedChunk);
					incNonce();
					plaintextBufferUsed = 0;
				}
				const n = Math.min(plaintextBuffer.length - plaintextBufferUsed, chunk.length);
				plaintextBuffer.set(chunk.subarray(0, n), plaintextBufferUsed);
				plaintextBufferUsed += n;
				chunk = chunk.subarray(n);
			}
		},
		flush(controller) {
			streamNonce[11] = 1; // Last chunk flag.
			const encryptedChunk = chacha20poly1305(key, streamNonce)
				.encrypt(plaintextBuffer.subarray(0, plaintextBufferUsed));
			controller.enqueue(encryptedChunk);
		},
	});
}
function ciphertextSize(plaintextSize) {
	const chunks = Math.max(1, Math.ceil(plaintextSize / chunkSize));
	return plaintextSize + chacha20poly1305Overhead * chunks;
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/armor.js

// eslint-disable-next-line @typescript-eslint/no-unused-vars

function encode(file) {
	const lines = [];
	lines.push("-----BEGIN AGE ENCRYPTED FILE-----\n");
	for (let i = 0; i < file.length; i += 48) {
		let end = i + 48;
		if (end > file.length)
			end = file.length;
		lines.push(base64.encode(file.subarray(i, end)) + "\n");
	}
	lines.push("-----END AGE ENCRYPTED FILE-----\n");
	return lines.join("");
}
function decode(file) {
	const lines = file.trim().replaceAll("\r\n", "\n").split("\n");
	if (lines.shift() !== "-----BEGIN AGE ENCRYPTED FILE-----") {
		throw Error("invalid header");
	}
	if (lines.pop() !== "-----END AGE ENCRYPTED FILE-----") {
		throw Error("invalid footer");
	}
	function isLineLengthValid(i, l) {
		if (i === lines.length - 1) {
			return l.length > 0 && l.length <= 64 && l.length % 4 === 0;
		}
		return l.length === 64;
	}
	if (!lines.every((l, i) => isLineLengthValid(i, l))) {
		throw Error("invalid line length");
	}
	if (!lines.every((l) => /^[A-Za-z0-9+/=]+$/.test(l))) {
		throw Error("invalid base64");
	}
	return base64.decode(lines.join(""));
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/webauthn.js








// We don't actually use the public key, so declare support for all default
// algorithms that might be supported by authenticators.
const defaultAlgorithms = [
	{ type: "public-key", alg: -8 }, // Ed25519
	{ type: "public-key", alg: -7 }, // ECDSA with P-256 and SHA-256
	{ type: "public-key", alg: -257 }, // RSA PKCS#1 v1.5 with SHA-256
];
async function createCredential(options) {
	const cred = await navigator.credentials.create({
		publicKey: {
			rp: { name: "", id: options.rpId },
			user: {
				name: options.keyName,
				id: webauthn_domBuffer(randomBytes(8)), // avoid overwriting existing keys
				displayName: "",
			},
			pubKeyCredParams: defaultAlgorithms,
			authenticatorSelection: {
				requireResidentKey: options.type !== "security-key",
				residentKey: options.type !== "security-key" ? "required" : "discouraged",
				userVerification: "required", // prf requires UV
			},
			hints: options.type === "security-key" ? ["security-key"] : [],
			extensions: { prf: {} },
			challenge: new Uint8Array([0]).buffer, // unused without attestation
		},
	});
	if (!cred.getClientExtensionResults().prf?.enabled) {
		throw Error("PRF extension not available (need macOS 15+, Chrome 132+)");
	}
	// Annoyingly, it doesn't seem possible to get the RP ID from the
	// credential, so we have to hope we get the default right.
	const rpId = options.rpId ?? new URL(window.origin).hostname;
	return encodeIdentity(cred, rpId);
}
const prefix = "AGE-PLUGIN-FIDO2PRF-";
function encodeIdentity(credential, rpId) {
	const res = credential.response;
	const version = cbor.encodeUint(1);
	const credId = cbor.encodeByteString(new Uint8Array(credential.rawId));
	const rp = cbor.encodeTextString(rpId);
	const transports = cbor.encodeArray(res.getTransports());
	const identityData = new Uint8Array([...version, ...credId, ...rp, ...transports]);
	return bech32.encode(prefix, bech32.toWords(identityData), false).toUpperCase();
}
function decodeIdentity(identity) {
	const { bytes } = decodeBech32(identity);
	if (!identity.startsWith(prefix + "1")) {
		throw Error("invalid identity");
	}
	const [version, rest1] = cbor.readUint(bytes);
	if (version !== 1) {
		throw Error("unsupported identity version");
	}
	const [credId, rest2] = cbor.readByteString(rest1);
	const [rpId, rest3] = cbor.readTextString(rest2);
	const [transports,] = cbor.readArray(rest3);
	return [credId, rpId, transports];
}
const label = "age-encryption.org/fido2prf";
class WebAuthnInternal {
	credId;
	transports;
	rpId;
	constructor(options) {
		if (options?.identity) {
			const [credId, rpId, transports] = decodeIdentity(options.identity);
			this.credId = credId;
			this.transports = transports;
			this.rpId = rpId;
		}
		else {
			this.rpId = options?.rpId;
		}
	}
	async getCredential(nonce) {
		const assertion = await navigator.credentials.get({
			publicKey: {
				allowCredentials: this.credId ? [{
						id: webauthn_domBuffer(this.credId),
						transports: this.transports,
						type: "public-key"
					}] : [],
				challenge: webauthn_domBuffer(randomBytes(16)),
				extensions: { prf: { eval: prfInputs(nonce) } },
				userVerification: "required", // prf requires UV
				rpId: this.rpId,
			},
		});
		const results = assertion.getClientExtensionResults().prf?.results;
		if (results === undefined) {
			throw Error("PRF extension not available (need macOS 15+, Chrome 132+)");
		}
		return results;
	}
}
// For the WebAuthnRecipient and WebAuthnIdentity TSDoc links.
// eslint-disable-next-line @typescript-eslint/no-unused-vars

class WebAuthnRecipient extends (/* unused pure expression or super */ null && (WebAuthnInternal)) {
	async wrapFileKey(fileKey) {
		const nonce = randomBytes(16);
		const results = await this.getCredential(nonce);
		const key = deriveKey(results);
		return [new Stanza([label, base64nopad.encode(nonce)], encryptFileKey(fileKey, key))];
	}
}
class WebAuthnIdentity extends (/* unused pure expression or super */ null && (WebAuthnInternal)) {
	async unwrapFileKey(stanzas) {
		for (const s of stanzas) {
			if (s.args.length < 1 || s.args[0] !== label) {
				continue;
			}
			if (s.args.length !== 2) {
				throw Error("invalid prf stanza");
			}
			const nonce = base64nopad.decode(s.args[1]);
			if (nonce.length !== 16) {
				throw Error("invalid prf stanza");
			}
			const results = await this.getCredential(nonce);
			const key = deriveKey(results);
			const fileKey = decryptFileKey(s.body, key);
			if (fileKey !== null)
				return fileKey;
		}
		return null;
	}
}
// We use both first and second to prevent an attacker from decrypting two files
// at once with a single user presence check.
function prfInputs(nonce) {
	const prefix = new TextEncoder().encode(label);
	const first = new Uint8Array(prefix.length + nonce.length + 1);
	first.set(prefix, 0);
	first[prefix.length] = 0x01;
	first.set(nonce, prefix.length + 1);
	const second = new Uint8Array(prefix.length + nonce.length + 1);
	second.set(prefix, 0);
	second[prefix.length] = 0x02;
	second.set(nonce, prefix.length + 1);
	return { first, second };
}
function deriveKey(results) {
	if (results.second === undefined) {
		throw Error("Missing second PRF result");
	}
	const first = prfResultToBytes(results.first);
	const second = prfResultToBytes(results.second);
	const prf = new Uint8Array(first.byteLength + second.byteLength);
	prf.set(first, 0);
	prf.set(second, first.byteLength);
	return extract(sha256, prf, new TextEncoder().encode(label));
}
function prfResultToBytes(result) {
	if (result instanceof ArrayBuffer) {
		return new Uint8Array(result);
	}
	if (ArrayBuffer.isView(result)) {
		return new Uint8Array(result.buffer, result.byteOffset, result.byteLength);
	}
	// This is for the noncompliant 1Password browser extension that returns a number
	// array instead of a BufferSource. See https://github.com/FiloSottile/typage/pull/50.
	if (Array.isArray(result)) {
		return Uint8Array.from(result);
	}
	throw Error("PRF result is not a BufferSource");
}
// TypeScript 5.9+ made Uint8Array generic, defaulting to Uint8Array<ArrayBufferLike>.
// DOM APIs like WebAuthn require Uint8Array<ArrayBuffer> (no SharedArrayBuffer).
// This helper narrows the type while still catching non-Uint8Array arguments.
function webauthn_domBuffer(arr) {
	return arr;
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/index.js















// eslint-disable-next-line @typescript-eslint/no-deprecated

// Stanza types known not to be post-quantum (from age's internal/inspect).
// Anything not listed here, including unknown custom recipients, is treated as
// post-quantum so we don't reject future post-quantum types.
const classicStanzaTypes = [
	"X25519",
	"ssh-ed25519",
	"ssh-rsa",
	"p256tagv2",
	"p256tag",
	"piv-p256", // age-plugin-yubikey, age-plugin-se
	"tpm-ecc", // age-plugin-tpm
	"tlock", // tlock, age-plugin-tlock
	"ledger-k256", // age-plugin-ledger
	"gpg-v1", // age-plugin-gpg
	"resign-pkesk-v1", // age-plugin-resign
];
class Encrypter {
	passphrase = null;
	scryptWorkFactor = 18;
	recipients = [];
	setPassphrase(s) {
		if (this.passphrase !== null) {
			throw new Error("can encrypt to at most one passphrase");
		}
		if (this.recipients.length !== 0) {
			throw new Error("can't encrypt to both recipients and passphrases");
		}
		this.passphrase = s;
	}
	setScryptWorkFactor(logN) {
		this.scryptWorkFactor = logN;
	}
	addRecipient(s) {
		if (this.passphrase !== null) {
			throw new Error("can't encrypt to both recipients and passphrases");
		}
		if (typeof s === "string") {
			if (s.startsWith("age1pq1")) {
				this.recipients.push(new HybridRecipient(s));
			}
			else if (s.startsWith("age1tag1")) {
				this.recipients.push(new TagRecipient(s));
			}
			else if (s.startsWith("age1tagpq1")) {
				this.recipients.push(new HybridTagRecipient(s));
			}
			else if (s.startsWith("age1")) {
				this.recipients.push(new X25519Recipient(s));
			}
			else {
				throw new Error("unrecognized recipient type");
			}
		}
		else {
			this.recipients.push(s);
		}
	}
	async encrypt(file) {
		const fileKey = utils_randomBytes(16);
		const stanzas = [];
		let recipients = this.recipients;
		if (this.passphrase !== null) {
			recipients = [new ScryptRecipient(this.passphrase, this.scryptWorkFactor)];
		}
		if (recipients.length === 0) {
			throw new Error("no recipients specified");
		}
		let classic = 0;
		for (const recipient of recipients) {
			const wrapped = await recipient.wrapFileKey(fileKey);
			if (wrapped.some((s) => classicStanzaTypes.includes(s.args[0])))
				classic++;
			stanzas.push(...wrapped);
		}
		if (classic > 0 && classic < recipients.length) {
			throw new Error("incompatible recipients: can't mix post-quantum and classic recipients, or the file would be vulnerable to quantum computers");
		}
		const labelHeader = new TextEncoder().encode("header");
		const hmacKey = hkdf(sha2_sha256, fileKey, undefined, labelHeader, 32);
		const mac = hmac_hmac(sha2_sha256, hmacKey, encodeHeaderNoMAC(stanzas));
		const header = encodeHeader(stanzas, mac);
		const nonce = utils_randomBytes(16);
		const labelPayload = new TextEncoder().encode("payload");
		const streamKey = hkdf(sha2_sha256, fileKey, nonce, labelPayload, 32);
		const encrypter = encryptSTREAM(streamKey);
		if (!(file instanceof ReadableStream)) {
			if (typeof file === "string")
				file = new TextEncoder().encode(file);
			return await readAll(prepend(stream(file).pipeThrough(encrypter), header, nonce));
		}
		return Object.assign(prepend(file.pipeThrough(encrypter), header, nonce), {
			size: (size) => ciphertextSize(size) + header.length + nonce.length
		});
	}
}
class Decrypter {
	identities = [];
	addPassphrase(s) {
		this.identities.push(new ScryptIdentity(s));
	}
	addIdentity(s) {
		if (dist_isCryptoKey(s)) {
			this.identities.push(new X25519Identity(s));
		}
		else if (typeof s === "string") {
			if (s.startsWith("AGE-SECRET-KEY-1")) {
				this.identities.push(new X25519Identity(s));
			}
			else if (s.startsWith("AGE-SECRET-KEY-PQ-1")) {
				this.identities.push(new HybridIdentity(s));
			}
			else {
				throw new Error("unrecognized identity type");
			}
		}
		else {
			this.identities.push(s);
		}
	}
	async decrypt(file, outputFormat) {
		const s = file instanceof ReadableStream ? file : stream(file);
		const { fileKey, headerSize, rest } = await this.decryptHeaderInternal(s);
		const { data: nonce, rest: payload } = await read(rest, 16);
		const label = new TextEncoder().encode("payload");
		const streamKey = hkdf(sha2_sha256, fileKey, nonce, label, 32);
		const decrypter = decryptSTREAM(streamKey);
		const out = payload.pipeThrough(decrypter);
		const outWithSize = Object.assign(out, {
			size: (size) => plaintextSize(size - headerSize - nonce.length)
		});
		if (file instanceof ReadableStream)
			return outWithSize;
		if (outputFormat === "text")
			return await readAllString(out);
		return await readAll(out);
	}
	async decryptHeader(header) {
		return (await this.decryptHeaderInternal(stream(header))).fileKey;
	}
	async decryptHeaderInternal(file) {
		const h = await parseHeader(file);
		const fileKey = await this.unwrapFileKey(h.stanzas);
		if (fileKey === null)
			throw Error("no identity matched any of the file's recipients");
		const label = new TextEncoder().encode("header");
		const hmacKey = hkdf(sha2_sha256, fileKey, undefined, label, 32);
		const mac = hmac_hmac(sha2_sha256, hmacKey, h.headerNoMAC);
		if (!compareBytes(h.MAC, mac))
			throw Error("invalid header HMAC");
		return { fileKey, headerSize: h.headerSize, rest: h.rest };
	}
	async unwrapFileKey(stanzas) {
		for (const identity of this.identities) {
			const fileKey = await identity.unwrapFileKey(stanzas);
			if (fileKey !== null)
				return fileKey;
		}
		return null;
	}
}
function compareBytes(a, b) {
	if (a.length !== b.length) {
		return false;
	}
	let acc = 0;
	for (let i = 0; i < a.length; i++) {
		acc |= a[i] ^ b[i];
	}
	return acc === 0;
}
function dist_isCryptoKey(key) {
	return typeof CryptoKey !== "undefined" && key instanceof CryptoKey;
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
