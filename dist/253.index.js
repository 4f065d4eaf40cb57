"use strict";
exports.id = 253;
exports.ids = [253];
exports.modules = {

/***/ 24253:
/***/ (function(__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Decrypter: function() { return /* binding */ Decrypter; },
  Encrypter: function() { return /* binding */ Encrypter; },
  generateX25519Identity: function() { return /* reexport */ generateX25519Identity; },
  identityToRecipient: function() { return /* reexport */ identityToRecipient; }
});

// UNUSED EXPORTS: Stanza, armor, generateHybridIdentity, generateIdentity, webauthn

;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/utils.js
/*! noble-hashes - MIT License (c) 2022 Paul Miller (paulmillr.com) */
function utils_isBytes(a) {
	return a instanceof Uint8Array || (ArrayBuffer.isView(a) && a.constructor.name === 'Uint8Array');
}
function utils_anumber(n, title = '') {
	if (!Number.isSafeInteger(n) || n < 0) {
		const prefix = title && `"${title}" `;
		throw new Error(`${prefix}expected integer >= 0, got ${n}`);
	}
}
function utils_abytes(value, length, title = '') {
	const bytes = utils_isBytes(value);
	const len = value?.length;
	const needsLen = length !== undefined;
	if (!bytes || (needsLen && len !== length)) {
		const prefix = title && `"${title}" `;
		const ofLen = needsLen ? ` of length ${length}` : '';
		const got = bytes ? `length=${len}` : `type=${typeof value}`;
		throw new Error(prefix + 'expected Uint8Array' + ofLen + ', got ' + got);
	}
	return value;
}
function ahash(h) {
	if (typeof h !== 'function' || typeof h.create !== 'function')
		throw new Error('Hash must wrapped by utils.createHasher');
	utils_anumber(h.outputLen);
	utils_anumber(h.blockLen);
}
function utils_aexists(instance, checkFinished = true) {
	if (instance.destroyed)
		throw new Error('Hash instance has been destroyed');
	if (checkFinished && instance.finished)
		throw new Error('Hash#digest() has already been called');
}
function utils_aoutput(out, instance) {
	utils_abytes(out, undefined, 'digestInto() output');
	const min = instance.outputLen;
	if (out.length < min) {
		throw new Error('"digestInto() output" expected to be of length >=' + min);
	}
}
function u8(arr) {
	return new Uint8Array(arr.buffer, arr.byteOffset, arr.byteLength);
}
function utils_u32(arr) {
	return new Uint32Array(arr.buffer, arr.byteOffset, Math.floor(arr.byteLength / 4));
}
function utils_clean(...arrays) {
	for (let i = 0; i < arrays.length; i++) {
		arrays[i].fill(0);
	}
}
function utils_createView(arr) {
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
	: (n) => byteSwap(n)));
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
function bytesToHex(bytes) {
	utils_abytes(bytes);
	// @ts-ignore
	if (hasHexBuiltin)
		return bytes.toHex();
	// pre-caching improves the speed 6x
	let hex = '';
	for (let i = 0; i < bytes.length; i++) {
		hex += hexes[bytes[i]];
	}
	return hex;
}
// We use optimized technique to convert hex string to byte array
const asciis = { _0: 48, _9: 57, A: 65, F: 70, a: 97, f: 102 };
function asciiToBase16(ch) {
	if (ch >= asciis._0 && ch <= asciis._9)
		return ch - asciis._0; // '2' => 50-48
	if (ch >= asciis.A && ch <= asciis.F)
		return ch - (asciis.A - 10); // 'B' => 66-(65-10)
	if (ch >= asciis.a && ch <= asciis.f)
		return ch - (asciis.a - 10); // 'b' => 98-(97-10)
	return;
}
function hexToBytes(hex) {
	if (typeof hex !== 'string')
		throw new Error('hex string expected, got ' + typeof hex);
	// @ts-ignore
	if (hasHexBuiltin)
		return Uint8Array.fromHex(hex);
	const hl = hex.length;
	const al = hl / 2;
	if (hl % 2)
		throw new Error('hex string expected, got unpadded hex of length ' + hl);
	const array = new Uint8Array(al);
	for (let ai = 0, hi = 0; ai < al; ai++, hi += 2) {
		const n1 = asciiToBase16(hex.charCodeAt(hi));
		const n2 = asciiToBase16(hex.charCodeAt(hi + 1));
		if (n1 === undefined || n2 === undefined) {
			const char = hex[hi] + hex[hi + 1];
			throw new Error('hex string expected, got non-hex character "' + char + '" at index ' + hi);
		}
		array[ai] = n1 * 16 + n2; // multiply first octet, e.g. 'a3' => 10*16+3 => 160 + 3 => 163
	}
	return array;
}
const nextTick = async () => { };
async function utils_asyncLoop(iters, tick, cb) {
	let ts = Date.now();
	for (let i = 0; i < iters; i++) {
		cb(i);
		// Date.now() is not monotonic, so in case if clock goes backwards we return return control too
		const diff = Date.now() - ts;
		if (diff >= 0 && diff < tick)
			continue;
		await nextTick();
		ts += diff;
	}
}
function utf8ToBytes(str) {
	if (typeof str !== 'string')
		throw new Error('string expected');
	return new Uint8Array(new TextEncoder().encode(str)); // https://bugzil.la/1681809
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
function utils_checkOpts(defaults, opts) {
	if (opts !== undefined && {}.toString.call(opts) !== '[object Object]')
		throw new Error('options must be object or undefined');
	const merged = Object.assign(defaults, opts);
	return merged;
}
function utils_createHasher(hashCons, info = {}) {
	const hashC = (msg, opts) => hashCons(opts).update(msg).digest();
	const tmp = hashCons(undefined);
	hashC.outputLen = tmp.outputLen;
	hashC.blockLen = tmp.blockLen;
	hashC.create = (opts) => hashCons(opts);
	Object.assign(hashC, info);
	return Object.freeze(hashC);
}
function utils_randomBytes(bytesLength = 32) {
	const cr = typeof globalThis === 'object' ? globalThis.crypto : null;
	if (typeof cr?.getRandomValues !== 'function')
		throw new Error('crypto.getRandomValues must be defined');
	return cr.getRandomValues(new Uint8Array(bytesLength));
}
const utils_oidNist = (suffix) => ({
	oid: Uint8Array.from([0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, suffix]),
});
//# sourceMappingURL=utils.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/hmac.js

class _HMAC {
	oHash;
	iHash;
	blockLen;
	outputLen;
	finished = false;
	destroyed = false;
	constructor(hash, key) {
		ahash(hash);
		utils_abytes(key, undefined, 'key');
		this.iHash = hash.create();
		if (typeof this.iHash.update !== 'function')
			throw new Error('Expected instance of class which extends utils.Hash');
		this.blockLen = this.iHash.blockLen;
		this.outputLen = this.iHash.outputLen;
		const blockLen = this.blockLen;
		const pad = new Uint8Array(blockLen);
		// blockLen can be bigger than outputLen
		pad.set(key.length > blockLen ? hash.create().update(key).digest() : key);
		for (let i = 0; i < pad.length; i++)
			pad[i] ^= 0x36;
		this.iHash.update(pad);
		// By doing update (processing of first block) of outer hash here we can re-use it between multiple calls via clone
		this.oHash = hash.create();
		// Undo internal XOR && apply outer XOR
		for (let i = 0; i < pad.length; i++)
			pad[i] ^= 0x36 ^ 0x5c;
		this.oHash.update(pad);
		utils_clean(pad);
	}
	update(buf) {
		utils_aexists(this);
		this.iHash.update(buf);
		return this;
	}
	digestInto(out) {
		utils_aexists(this);
		utils_abytes(out, this.outputLen, 'output');
		this.finished = true;
		this.iHash.digestInto(out);
		this.oHash.update(out);
		this.oHash.digestInto(out);
		this.destroy();
	}
	digest() {
		const out = new Uint8Array(this.oHash.outputLen);
		this.digestInto(out);
		return out;
	}
	_cloneInto(to) {
		// Create new instance without calling constructor since key already in state and we don't know it.
		to ||= Object.create(Object.getPrototypeOf(this), {});
		const { oHash, iHash, finished, destroyed, blockLen, outputLen } = this;
		to = to;
		to.finished = finished;
		to.destroyed = destroyed;
		to.blockLen = blockLen;
		to.outputLen = outputLen;
		to.oHash = oHash._cloneInto(to.oHash);
		to.iHash = iHash._cloneInto(to.iHash);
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
const hmac_hmac = (hash, key, message) => new _HMAC(hash, key).update(message).digest();
hmac_hmac.create = (hash, key) => new _HMAC(hash, key);
//# sourceMappingURL=hmac.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/hkdf.js


function hkdf_extract(hash, ikm, salt) {
	ahash(hash);
	// NOTE: some libraries treat zero-length array as 'not provided';
	// we don't, since we have undefined as 'not provided'
	// https://github.com/RustCrypto/KDFs/issues/15
	if (salt === undefined)
		salt = new Uint8Array(hash.outputLen);
	return hmac_hmac(hash, salt, ikm);
}
const HKDF_COUNTER = /* @__PURE__ */ Uint8Array.of(0);
const EMPTY_BUFFER = /* @__PURE__ */ Uint8Array.of();
function expand(hash, prk, info, length = 32) {
	ahash(hash);
	utils_anumber(length, 'length');
	const olen = hash.outputLen;
	if (length > 255 * olen)
		throw new Error('Length must be <= 255*HashLen');
	const blocks = Math.ceil(length / olen);
	if (info === undefined)
		info = EMPTY_BUFFER;
	else
		utils_abytes(info, undefined, 'info');
	// first L(ength) octets of T
	const okm = new Uint8Array(blocks * olen);
	// Re-use HMAC instance between blocks
	const HMAC = hmac_hmac.create(hash, prk);
	const HMACTmp = HMAC._cloneInto();
	const T = new Uint8Array(HMAC.outputLen);
	for (let counter = 0; counter < blocks; counter++) {
		HKDF_COUNTER[0] = counter + 1;
		// T(0) = empty string (zero length)
		// T(N) = HMAC-Hash(PRK, T(N-1) | info | N)
		HMACTmp.update(counter === 0 ? EMPTY_BUFFER : T)
			.update(info)
			.update(HKDF_COUNTER)
			.digestInto(T);
		okm.set(T, olen * counter);
		HMAC._cloneInto(HMACTmp);
	}
	HMAC.destroy();
	HMACTmp.destroy();
	utils_clean(T, HKDF_COUNTER);
	return okm.slice(0, length);
}
const hkdf = (hash, ikm, salt, info, length) => expand(hash, hkdf_extract(hash, ikm, salt), info, length);
//# sourceMappingURL=hkdf.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/_md.js

function Chi(a, b, c) {
	return (a & b) ^ (~a & c);
}
function Maj(a, b, c) {
	return (a & b) ^ (a & c) ^ (b & c);
}
class HashMD {
	blockLen;
	outputLen;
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
		this.blockLen = blockLen;
		this.outputLen = outputLen;
		this.padOffset = padOffset;
		this.isLE = isLE;
		this.buffer = new Uint8Array(blockLen);
		this.view = utils_createView(this.buffer);
	}
	update(data) {
		utils_aexists(this);
		utils_abytes(data);
		const { view, buffer, blockLen } = this;
		const len = data.length;
		for (let pos = 0; pos < len;) {
			const take = Math.min(blockLen - this.pos, len - pos);
			// Fast path: we have at least one block in input, cast it to view and process
			if (take === blockLen) {
				const dataView = utils_createView(data);
				for (; blockLen <= len - pos; pos += blockLen)
					this.process(dataView, pos);
				continue;
			}
			buffer.set(data.subarray(pos, pos + take), this.pos);
			this.pos += take;
			pos += take;
			if (this.pos === blockLen) {
				this.process(view, 0);
				this.pos = 0;
			}
		}
		this.length += data.length;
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
		// append the bit '1' to the message
		buffer[pos++] = 0b10000000;
		utils_clean(this.buffer.subarray(pos));
		// we have less than padOffset left in buffer, so we cannot put length in
		// current block, need process it and pad again
		if (this.padOffset > blockLen - pos) {
			this.process(view, 0);
			pos = 0;
		}
		// Pad until full block byte with zeros
		for (let i = pos; i < blockLen; i++)
			buffer[i] = 0;
		// Note: sha512 requires length to be 128bit integer, but length in JS will overflow before that
		// You need to write around 2 exabytes (u64_max / 8 / (1024**6)) for this to happen.
		// So we just write lowest 64 bits of that value.
		view.setBigUint64(blockLen - 8, BigInt(this.length * 8), isLE);
		this.process(view, 0);
		const oview = utils_createView(out);
		const len = this.outputLen;
		// NOTE: we do division by 4 later, which must be fused in single op with modulo by JIT
		if (len % 4)
			throw new Error('_sha2: outputLen must be aligned to 32bit');
		const outLen = len / 4;
		const state = this.get();
		if (outLen > state.length)
			throw new Error('_sha2: outputLen bigger than state');
		for (let i = 0; i < outLen; i++)
			oview.setUint32(4 * i, state[i], isLE);
	}
	digest() {
		const { buffer, outputLen } = this;
		this.digestInto(buffer);
		const res = buffer.slice(0, outputLen);
		this.destroy();
		return res;
	}
	_cloneInto(to) {
		to ||= new this.constructor();
		to.set(...this.get());
		const { blockLen, buffer, length, finished, destroyed, pos } = this;
		to.destroyed = destroyed;
		to.finished = finished;
		to.length = length;
		to.pos = pos;
		if (length % blockLen)
			to.buffer.set(buffer);
		return to;
	}
	clone() {
		return this._cloneInto();
	}
}
const SHA256_IV = /* @__PURE__ */ Uint32Array.from([
	0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
]);
const SHA224_IV = /* @__PURE__ */ Uint32Array.from([
	0xc1059ed8, 0x367cd507, 0x3070dd17, 0xf70e5939, 0xffc00b31, 0x68581511, 0x64f98fa7, 0xbefa4fa4,
]);
const SHA384_IV = /* @__PURE__ */ Uint32Array.from([
	0xcbbb9d5d, 0xc1059ed8, 0x629a292a, 0x367cd507, 0x9159015a, 0x3070dd17, 0x152fecd8, 0xf70e5939,
	0x67332667, 0xffc00b31, 0x8eb44a87, 0x68581511, 0xdb0c2e0d, 0x64f98fa7, 0x47b5481d, 0xbefa4fa4,
]);
const SHA512_IV = /* @__PURE__ */ Uint32Array.from([
	0x6a09e667, 0xf3bcc908, 0xbb67ae85, 0x84caa73b, 0x3c6ef372, 0xfe94f82b, 0xa54ff53a, 0x5f1d36f1,
	0x510e527f, 0xade682d1, 0x9b05688c, 0x2b3e6c1f, 0x1f83d9ab, 0xfb41bd6b, 0x5be0cd19, 0x137e2179,
]);
//# sourceMappingURL=_md.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/_u64.js
const U32_MASK64 = /* @__PURE__ */ BigInt(2 ** 32 - 1);
const _32n = /* @__PURE__ */ BigInt(32);
function fromBig(n, le = false) {
	if (le)
		return { h: Number(n & U32_MASK64), l: Number((n >> _32n) & U32_MASK64) };
	return { h: Number((n >> _32n) & U32_MASK64) | 0, l: Number(n & U32_MASK64) | 0 };
}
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
const toBig = (h, l) => (BigInt(h >>> 0) << _32n) | BigInt(l >>> 0);
// for Shift in [0, 32)
const shrSH = (h, _l, s) => h >>> s;
const shrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// Right rotate for Shift in [1, 32)
const rotrSH = (h, l, s) => (h >>> s) | (l << (32 - s));
const rotrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// Right rotate for Shift in (32, 64), NOTE: 32 is special case.
const rotrBH = (h, l, s) => (h << (64 - s)) | (l >>> (s - 32));
const rotrBL = (h, l, s) => (h >>> (s - 32)) | (l << (64 - s));
// Right rotate for shift===32 (just swaps l&h)
const rotr32H = (_h, l) => l;
const rotr32L = (h, _l) => h;
// Left rotate for Shift in [1, 32)
const rotlSH = (h, l, s) => (h << s) | (l >>> (32 - s));
const rotlSL = (h, l, s) => (l << s) | (h >>> (32 - s));
// Left rotate for Shift in (32, 64), NOTE: 32 is special case.
const rotlBH = (h, l, s) => (l << (s - 32)) | (h >>> (64 - s));
const rotlBL = (h, l, s) => (h << (s - 32)) | (l >>> (64 - s));
// JS uses 32-bit signed integers for bitwise operations which means we cannot
// simple take carry out of low bit sum by shift, we need to use division.
function add(Ah, Al, Bh, Bl) {
	const l = (Al >>> 0) + (Bl >>> 0);
	return { h: (Ah + Bh + ((l / 2 ** 32) | 0)) | 0, l: l | 0 };
}
// Addition with more than 2 elements
const add3L = (Al, Bl, Cl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0);
const add3H = (low, Ah, Bh, Ch) => (Ah + Bh + Ch + ((low / 2 ** 32) | 0)) | 0;
const add4L = (Al, Bl, Cl, Dl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0);
const add4H = (low, Ah, Bh, Ch, Dh) => (Ah + Bh + Ch + Dh + ((low / 2 ** 32) | 0)) | 0;
const add5L = (Al, Bl, Cl, Dl, El) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0) + (El >>> 0);
const add5H = (low, Ah, Bh, Ch, Dh, Eh) => (Ah + Bh + Ch + Dh + Eh + ((low / 2 ** 32) | 0)) | 0;
// prettier-ignore

// prettier-ignore
const u64 = {
	fromBig, split, toBig,
	shrSH, shrSL,
	rotrSH, rotrSL, rotrBH, rotrBL,
	rotr32H, rotr32L,
	rotlSH, rotlSL, rotlBH, rotlBL,
	add, add3L, add3H, add4L, add4H, add5H, add5L,
};
/* harmony default export */ var _u64 = ((/* unused pure expression or super */ null && (u64)));
//# sourceMappingURL=_u64.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/sha2.js



// prettier-ignore
const SHA256_K = /* @__PURE__ */ Uint32Array.from([
	0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
	0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
	0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
	0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
	0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
	0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
	0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
	0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2
]);
const SHA256_W = /* @__PURE__ */ new Uint32Array(64);
class SHA2_32B extends HashMD {
	constructor(outputLen) {
		super(64, outputLen, 8, false);
	}
	get() {
		const { A, B, C, D, E, F, G, H } = this;
		return [A, B, C, D, E, F, G, H];
	}
	// prettier-ignore
	set(A, B, C, D, E, F, G, H) {
		this.A = A | 0;
		this.B = B | 0;
		this.C = C | 0;
		this.D = D | 0;
		this.E = E | 0;
		this.F = F | 0;
		this.G = G | 0;
		this.H = H | 0;
	}
	process(view, offset) {
		// Extend the first 16 words into the remaining 48 words w[16..63] of the message schedule array
		for (let i = 0; i < 16; i++, offset += 4)
			SHA256_W[i] = view.getUint32(offset, false);
		for (let i = 16; i < 64; i++) {
			const W15 = SHA256_W[i - 15];
			const W2 = SHA256_W[i - 2];
			const s0 = rotr(W15, 7) ^ rotr(W15, 18) ^ (W15 >>> 3);
			const s1 = rotr(W2, 17) ^ rotr(W2, 19) ^ (W2 >>> 10);
			SHA256_W[i] = (s1 + SHA256_W[i - 7] + s0 + SHA256_W[i - 16]) | 0;
		}
		// Compression function main loop, 64 rounds
		let { A, B, C, D, E, F, G, H } = this;
		for (let i = 0; i < 64; i++) {
			const sigma1 = rotr(E, 6) ^ rotr(E, 11) ^ rotr(E, 25);
			const T1 = (H + sigma1 + Chi(E, F, G) + SHA256_K[i] + SHA256_W[i]) | 0;
			const sigma0 = rotr(A, 2) ^ rotr(A, 13) ^ rotr(A, 22);
			const T2 = (sigma0 + Maj(A, B, C)) | 0;
			H = G;
			G = F;
			F = E;
			E = (D + T1) | 0;
			D = C;
			C = B;
			B = A;
			A = (T1 + T2) | 0;
		}
		// Add the compressed chunk to the current hash value
		A = (A + this.A) | 0;
		B = (B + this.B) | 0;
		C = (C + this.C) | 0;
		D = (D + this.D) | 0;
		E = (E + this.E) | 0;
		F = (F + this.F) | 0;
		G = (G + this.G) | 0;
		H = (H + this.H) | 0;
		this.set(A, B, C, D, E, F, G, H);
	}
	roundClean() {
		utils_clean(SHA256_W);
	}
	destroy() {
		this.set(0, 0, 0, 0, 0, 0, 0, 0);
		utils_clean(this.buffer);
	}
}
class _SHA256 extends SHA2_32B {
	// We cannot use array here since array allows indexing by variable
	// which means optimizer/compiler cannot use registers.
	A = SHA256_IV[0] | 0;
	B = SHA256_IV[1] | 0;
	C = SHA256_IV[2] | 0;
	D = SHA256_IV[3] | 0;
	E = SHA256_IV[4] | 0;
	F = SHA256_IV[5] | 0;
	G = SHA256_IV[6] | 0;
	H = SHA256_IV[7] | 0;
	constructor() {
		super(32);
	}
}
class _SHA224 extends SHA2_32B {
	A = SHA224_IV[0] | 0;
	B = SHA224_IV[1] | 0;
	C = SHA224_IV[2] | 0;
	D = SHA224_IV[3] | 0;
	E = SHA224_IV[4] | 0;
	F = SHA224_IV[5] | 0;
	G = SHA224_IV[6] | 0;
	H = SHA224_IV[7] | 0;
	constructor() {
		super(28);
	}
}
// SHA2-512 is slower than sha256 in js because u64 operations are slow.
// Round contants
// First 32 bits of the fractional parts of the cube roots of the first 80 primes 2..409
// prettier-ignore
const K512 = /* @__PURE__ */ (() => split([
	'0x428a2f98d728ae22', '0x7137449123ef65cd', '0xb5c0fbcfec4d3b2f', '0xe9b5dba58189dbbc',
	'0x3956c25bf348b538', '0x59f111f1b605d019', '0x923f82a4af194f9b', '0xab1c5ed5da6d8118',
	'0xd807aa98a3030242', '0x12835b0145706fbe', '0x243185be4ee4b28c', '0x550c7dc3d5ffb4e2',
	'0x72be5d74f27b896f', '0x80deb1fe3b1696b1', '0x9bdc06a725c71235', '0xc19bf174cf692694',
	'0xe49b69c19ef14ad2', '0xefbe4786384f25e3', '0x0fc19dc68b8cd5b5', '0x240ca1cc77ac9c65',
	'0x2de92c6f592b0275', '0x4a7484aa6ea6e483', '0x5cb0a9dcbd41fbd4', '0x76f988da831153b5',
	'0x983e5152ee66dfab', '0xa831c66d2db43210', '0xb00327c898fb213f', '0xbf597fc7beef0ee4',
	'0xc6e00bf33da88fc2', '0xd5a79147930aa725', '0x06ca6351e003826f', '0x142929670a0e6e70',
	'0x27b70a8546d22ffc', '0x2e1b21385c26c926', '0x4d2c6dfc5ac42aed', '0x53380d139d95b3df',
	'0x650a73548baf63de', '0x766a0abb3c77b2a8', '0x81c2c92e47edaee6', '0x92722c851482353b',
	'0xa2bfe8a14cf10364', '0xa81a664bbc423001', '0xc24b8b70d0f89791', '0xc76c51a30654be30',
	'0xd192e819d6ef5218', '0xd69906245565a910', '0xf40e35855771202a', '0x106aa07032bbd1b8',
	'0x19a4c116b8d2d0c8', '0x1e376c085141ab53', '0x2748774cdf8eeb99', '0x34b0bcb5e19b48a8',
	'0x391c0cb3c5c95a63', '0x4ed8aa4ae3418acb', '0x5b9cca4f7763e373', '0x682e6ff3d6b2b8a3',
	'0x748f82ee5defb2fc', '0x78a5636f43172f60', '0x84c87814a1f0ab72', '0x8cc702081a6439ec',
	'0x90befffa23631e28', '0xa4506cebde82bde9', '0xbef9a3f7b2c67915', '0xc67178f2e372532b',
	'0xca273eceea26619c', '0xd186b8c721c0c207', '0xeada7dd6cde0eb1e', '0xf57d4f7fee6ed178',
	'0x06f067aa72176fba', '0x0a637dc5a2c898a6', '0x113f9804bef90dae', '0x1b710b35131c471b',
	'0x28db77f523047d84', '0x32caab7b40c72493', '0x3c9ebe0a15c9bebc', '0x431d67c49c100d4c',
	'0x4cc5d4becb3e42b6', '0x597f299cfc657e2a', '0x5fcb6fab3ad6faec', '0x6c44198c4a475817'
].map(n => BigInt(n))))();
const SHA512_Kh = /* @__PURE__ */ (() => K512[0])();
const SHA512_Kl = /* @__PURE__ */ (() => K512[1])();
// Reusable temporary buffers
const SHA512_W_H = /* @__PURE__ */ new Uint32Array(80);
const SHA512_W_L = /* @__PURE__ */ new Uint32Array(80);
class SHA2_64B extends HashMD {
	constructor(outputLen) {
		super(128, outputLen, 16, false);
	}
	// prettier-ignore
	get() {
		const { Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl } = this;
		return [Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl];
	}
	// prettier-ignore
	set(Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl) {
		this.Ah = Ah | 0;
		this.Al = Al | 0;
		this.Bh = Bh | 0;
		this.Bl = Bl | 0;
		this.Ch = Ch | 0;
		this.Cl = Cl | 0;
		this.Dh = Dh | 0;
		this.Dl = Dl | 0;
		this.Eh = Eh | 0;
		this.El = El | 0;
		this.Fh = Fh | 0;
		this.Fl = Fl | 0;
		this.Gh = Gh | 0;
		this.Gl = Gl | 0;
		this.Hh = Hh | 0;
		this.Hl = Hl | 0;
	}
	process(view, offset) {
		// Extend the first 16 words into the remaining 64 words w[16..79] of the message schedule array
		for (let i = 0; i < 16; i++, offset += 4) {
			SHA512_W_H[i] = view.getUint32(offset);
			SHA512_W_L[i] = view.getUint32((offset += 4));
		}
		for (let i = 16; i < 80; i++) {
			// s0 := (w[i-15] rightrotate 1) xor (w[i-15] rightrotate 8) xor (w[i-15] rightshift 7)
			const W15h = SHA512_W_H[i - 15] | 0;
			const W15l = SHA512_W_L[i - 15] | 0;
			const s0h = rotrSH(W15h, W15l, 1) ^ rotrSH(W15h, W15l, 8) ^ shrSH(W15h, W15l, 7);
			const s0l = rotrSL(W15h, W15l, 1) ^ rotrSL(W15h, W15l, 8) ^ shrSL(W15h, W15l, 7);
			// s1 := (w[i-2] rightrotate 19) xor (w[i-2] rightrotate 61) xor (w[i-2] rightshift 6)
			const W2h = SHA512_W_H[i - 2] | 0;
			const W2l = SHA512_W_L[i - 2] | 0;
			const s1h = rotrSH(W2h, W2l, 19) ^ rotrBH(W2h, W2l, 61) ^ shrSH(W2h, W2l, 6);
			const s1l = rotrSL(W2h, W2l, 19) ^ rotrBL(W2h, W2l, 61) ^ shrSL(W2h, W2l, 6);
			// SHA256_W[i] = s0 + s1 + SHA256_W[i - 7] + SHA256_W[i - 16];
			const SUMl = add4L(s0l, s1l, SHA512_W_L[i - 7], SHA512_W_L[i - 16]);
			const SUMh = add4H(SUMl, s0h, s1h, SHA512_W_H[i - 7], SHA512_W_H[i - 16]);
			SHA512_W_H[i] = SUMh | 0;
			SHA512_W_L[i] = SUMl | 0;
		}
		let { Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl } = this;
		// Compression function main loop, 80 rounds
		for (let i = 0; i < 80; i++) {
			// S1 := (e rightrotate 14) xor (e rightrotate 18) xor (e rightrotate 41)
			const sigma1h = rotrSH(Eh, El, 14) ^ rotrSH(Eh, El, 18) ^ rotrBH(Eh, El, 41);
			const sigma1l = rotrSL(Eh, El, 14) ^ rotrSL(Eh, El, 18) ^ rotrBL(Eh, El, 41);
			//const T1 = (H + sigma1 + Chi(E, F, G) + SHA256_K[i] + SHA256_W[i]) | 0;
			const CHIh = (Eh & Fh) ^ (~Eh & Gh);
			const CHIl = (El & Fl) ^ (~El & Gl);
			// T1 = H + sigma1 + Chi(E, F, G) + SHA512_K[i] + SHA512_W[i]
			// prettier-ignore
			const T1ll = add5L(Hl, sigma1l, CHIl, SHA512_Kl[i], SHA512_W_L[i]);
			const T1h = add5H(T1ll, Hh, sigma1h, CHIh, SHA512_Kh[i], SHA512_W_H[i]);
			const T1l = T1ll | 0;
			// S0 := (a rightrotate 28) xor (a rightrotate 34) xor (a rightrotate 39)
			const sigma0h = rotrSH(Ah, Al, 28) ^ rotrBH(Ah, Al, 34) ^ rotrBH(Ah, Al, 39);
			const sigma0l = rotrSL(Ah, Al, 28) ^ rotrBL(Ah, Al, 34) ^ rotrBL(Ah, Al, 39);
			const MAJh = (Ah & Bh) ^ (Ah & Ch) ^ (Bh & Ch);
			const MAJl = (Al & Bl) ^ (Al & Cl) ^ (Bl & Cl);
			Hh = Gh | 0;
			Hl = Gl | 0;
			Gh = Fh | 0;
			Gl = Fl | 0;
			Fh = Eh | 0;
			Fl = El | 0;
			({ h: Eh, l: El } = add(Dh | 0, Dl | 0, T1h | 0, T1l | 0));
			Dh = Ch | 0;
			Dl = Cl | 0;
			Ch = Bh | 0;
			Cl = Bl | 0;
			Bh = Ah | 0;
			Bl = Al | 0;
			const All = add3L(T1l, sigma0l, MAJl);
			Ah = add3H(All, T1h, sigma0h, MAJh);
			Al = All | 0;
		}
		// Add the compressed chunk to the current hash value
		({ h: Ah, l: Al } = add(this.Ah | 0, this.Al | 0, Ah | 0, Al | 0));
		({ h: Bh, l: Bl } = add(this.Bh | 0, this.Bl | 0, Bh | 0, Bl | 0));
		({ h: Ch, l: Cl } = add(this.Ch | 0, this.Cl | 0, Ch | 0, Cl | 0));
		({ h: Dh, l: Dl } = add(this.Dh | 0, this.Dl | 0, Dh | 0, Dl | 0));
		({ h: Eh, l: El } = add(this.Eh | 0, this.El | 0, Eh | 0, El | 0));
		({ h: Fh, l: Fl } = add(this.Fh | 0, this.Fl | 0, Fh | 0, Fl | 0));
		({ h: Gh, l: Gl } = add(this.Gh | 0, this.Gl | 0, Gh | 0, Gl | 0));
		({ h: Hh, l: Hl } = add(this.Hh | 0, this.Hl | 0, Hh | 0, Hl | 0));
		this.set(Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl);
	}
	roundClean() {
		utils_clean(SHA512_W_H, SHA512_W_L);
	}
	destroy() {
		utils_clean(this.buffer);
		this.set(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
	}
}
class _SHA512 extends SHA2_64B {
	Ah = SHA512_IV[0] | 0;
	Al = SHA512_IV[1] | 0;
	Bh = SHA512_IV[2] | 0;
	Bl = SHA512_IV[3] | 0;
	Ch = SHA512_IV[4] | 0;
	Cl = SHA512_IV[5] | 0;
	Dh = SHA512_IV[6] | 0;
	Dl = SHA512_IV[7] | 0;
	Eh = SHA512_IV[8] | 0;
	El = SHA512_IV[9] | 0;
	Fh = SHA512_IV[10] | 0;
	Fl = SHA512_IV[11] | 0;
	Gh = SHA512_IV[12] | 0;
	Gl = SHA512_IV[13] | 0;
	Hh = SHA512_IV[14] | 0;
	Hl = SHA512_IV[15] | 0;
	constructor() {
		super(64);
	}
}
class _SHA384 extends SHA2_64B {
	Ah = SHA384_IV[0] | 0;
	Al = SHA384_IV[1] | 0;
	Bh = SHA384_IV[2] | 0;
	Bl = SHA384_IV[3] | 0;
	Ch = SHA384_IV[4] | 0;
	Cl = SHA384_IV[5] | 0;
	Dh = SHA384_IV[6] | 0;
	Dl = SHA384_IV[7] | 0;
	Eh = SHA384_IV[8] | 0;
	El = SHA384_IV[9] | 0;
	Fh = SHA384_IV[10] | 0;
	Fl = SHA384_IV[11] | 0;
	Gh = SHA384_IV[12] | 0;
	Gl = SHA384_IV[13] | 0;
	Hh = SHA384_IV[14] | 0;
	Hl = SHA384_IV[15] | 0;
	constructor() {
		super(48);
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
	Ah = T224_IV[0] | 0;
	Al = T224_IV[1] | 0;
	Bh = T224_IV[2] | 0;
	Bl = T224_IV[3] | 0;
	Ch = T224_IV[4] | 0;
	Cl = T224_IV[5] | 0;
	Dh = T224_IV[6] | 0;
	Dl = T224_IV[7] | 0;
	Eh = T224_IV[8] | 0;
	El = T224_IV[9] | 0;
	Fh = T224_IV[10] | 0;
	Fl = T224_IV[11] | 0;
	Gh = T224_IV[12] | 0;
	Gl = T224_IV[13] | 0;
	Hh = T224_IV[14] | 0;
	Hl = T224_IV[15] | 0;
	constructor() {
		super(28);
	}
}
class _SHA512_256 extends SHA2_64B {
	Ah = T256_IV[0] | 0;
	Al = T256_IV[1] | 0;
	Bh = T256_IV[2] | 0;
	Bl = T256_IV[3] | 0;
	Ch = T256_IV[4] | 0;
	Cl = T256_IV[5] | 0;
	Dh = T256_IV[6] | 0;
	Dl = T256_IV[7] | 0;
	Eh = T256_IV[8] | 0;
	El = T256_IV[9] | 0;
	Fh = T256_IV[10] | 0;
	Fl = T256_IV[11] | 0;
	Gh = T256_IV[12] | 0;
	Gl = T256_IV[13] | 0;
	Hh = T256_IV[14] | 0;
	Hl = T256_IV[15] | 0;
	constructor() {
		super(32);
	}
}
const sha2_sha256 = /* @__PURE__ */ utils_createHasher(() => new _SHA256(), 
/* @__PURE__ */ utils_oidNist(0x01));
const sha224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new _SHA224(), 
/* @__PURE__ */ oidNist(0x04))));
const sha2_sha512 = /* @__PURE__ */ utils_createHasher(() => new _SHA512(), 
/* @__PURE__ */ utils_oidNist(0x03));
const sha2_sha384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new _SHA384(), 
/* @__PURE__ */ oidNist(0x02))));
const sha512_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new _SHA512_256(), 
/* @__PURE__ */ oidNist(0x06))));
const sha512_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new _SHA512_224(), 
/* @__PURE__ */ oidNist(0x05))));
//# sourceMappingURL=sha2.js.map
// EXTERNAL MODULE: ./node_modules/@scure/base/index.js
var base = __webpack_require__(64929);
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/pbkdf2.js

// prettier-ignore

// Common start and end for sync/async functions
function pbkdf2Init(hash, _password, _salt, _opts) {
	ahash(hash);
	const opts = utils_checkOpts({ dkLen: 32, asyncTick: 10 }, _opts);
	const { c, dkLen, asyncTick } = opts;
	utils_anumber(c, 'c');
	utils_anumber(dkLen, 'dkLen');
	utils_anumber(asyncTick, 'asyncTick');
	if (c < 1)
		throw new Error('iterations (c) must be >= 1');
	const password = kdfInputToBytes(_password, 'password');
	const salt = kdfInputToBytes(_salt, 'salt');
	// DK = PBKDF2(PRF, Password, Salt, c, dkLen);
	const DK = new Uint8Array(dkLen);
	// U1 = PRF(Password, Salt + INT_32_BE(i))
	const PRF = hmac_hmac.create(hash, password);
	const PRFSalt = PRF._cloneInto().update(salt);
	return { c, dkLen, asyncTick, DK, PRF, PRFSalt };
}
function pbkdf2Output(PRF, PRFSalt, DK, prfW, u) {
	PRF.destroy();
	PRFSalt.destroy();
	if (prfW)
		prfW.destroy();
	utils_clean(u);
	return DK;
}
function pbkdf2(hash, password, salt, opts) {
	const { c, dkLen, DK, PRF, PRFSalt } = pbkdf2Init(hash, password, salt, opts);
	let prfW; // Working copy
	const arr = new Uint8Array(4);
	const view = utils_createView(arr);
	const u = new Uint8Array(PRF.outputLen);
	// DK = T1 + T2 + \u22ef + Tdklen/hlen
	for (let ti = 1, pos = 0; pos < dkLen; ti++, pos += PRF.outputLen) {
		// Ti = F(Password, Salt, c, i)
		const Ti = DK.subarray(pos, pos + PRF.outputLen);
		view.setInt32(0, ti, false);
		// F(Password, Salt, c, i) = U1 ^ U2 ^ \u22ef ^ Uc
		// U1 = PRF(Password, Salt + INT_32_BE(i))
		(prfW = PRFSalt._cloneInto(prfW)).update(arr).digestInto(u);
		Ti.set(u.subarray(0, Ti.length));
		for (let ui = 1; ui < c; ui++) {
			// Uc = PRF(Password, Uc\u22121)
			PRF._cloneInto(prfW).update(u).digestInto(u);
			for (let i = 0; i < Ti.length; i++)
				Ti[i] ^= u[i];
		}
	}
	return pbkdf2Output(PRF, PRFSalt, DK, prfW, u);
}
async function pbkdf2Async(hash, password, salt, opts) {
	const { c, dkLen, asyncTick, DK, PRF, PRFSalt } = pbkdf2Init(hash, password, salt, opts);
	let prfW; // Working copy
	const arr = new Uint8Array(4);
	const view = createView(arr);
	const u = new Uint8Array(PRF.outputLen);
	// DK = T1 + T2 + \u22ef + Tdklen/hlen
	for (let ti = 1, pos = 0; pos < dkLen; ti++, pos += PRF.outputLen) {
		// Ti = F(Password, Salt, c, i)
		const Ti = DK.subarray(pos, pos + PRF.outputLen);
		view.setInt32(0, ti, false);
		// F(Password, Salt, c, i) = U1 ^ U2 ^ \u22ef ^ Uc
		// U1 = PRF(Password, Salt + INT_32_BE(i))
		(prfW = PRFSalt._cloneInto(prfW)).update(arr).digestInto(u);
		Ti.set(u.subarray(0, Ti.length));
		await asyncLoop(c - 1, asyncTick, () => {
			// Uc = PRF(Password, Uc\u22121)
			PRF._cloneInto(prfW).update(u).digestInto(u);
			for (let i = 0; i < Ti.length; i++)
				Ti[i] ^= u[i];
		});
	}
	return pbkdf2Output(PRF, PRFSalt, DK, prfW, u);
}
//# sourceMappingURL=pbkdf2.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/hashes/scrypt.js


// prettier-ignore

// The main Scrypt loop: uses Salsa extensively.
// Six versions of the function were tried, this is the fastest one.
// prettier-ignore
function XorAndSalsa(prev, pi, input, ii, out, oi) {
	// Based on https://cr.yp.to/salsa20.html
	// Xor blocks
	let y00 = prev[pi++] ^ input[ii++], y01 = prev[pi++] ^ input[ii++];
	let y02 = prev[pi++] ^ input[ii++], y03 = prev[pi++] ^ input[ii++];
	let y04 = prev[pi++] ^ input[ii++], y05 = prev[pi++] ^ input[ii++];
	let y06 = prev[pi++] ^ input[ii++], y07 = prev[pi++] ^ input[ii++];
	let y08 = prev[pi++] ^ input[ii++], y09 = prev[pi++] ^ input[ii++];
	let y10 = prev[pi++] ^ input[ii++], y11 = prev[pi++] ^ input[ii++];
	let y12 = prev[pi++] ^ input[ii++], y13 = prev[pi++] ^ input[ii++];
	let y14 = prev[pi++] ^ input[ii++], y15 = prev[pi++] ^ input[ii++];
	// Save state to temporary variables (salsa)
	let x00 = y00, x01 = y01, x02 = y02, x03 = y03, x04 = y04, x05 = y05, x06 = y06, x07 = y07, x08 = y08, x09 = y09, x10 = y10, x11 = y11, x12 = y12, x13 = y13, x14 = y14, x15 = y15;
	// Main loop (salsa)
	for (let i = 0; i < 8; i += 2) {
		x04 ^= rotl(x00 + x12 | 0, 7);
		x08 ^= rotl(x04 + x00 | 0, 9);
		x12 ^= rotl(x08 + x04 | 0, 13);
		x00 ^= rotl(x12 + x08 | 0, 18);
		x09 ^= rotl(x05 + x01 | 0, 7);
		x13 ^= rotl(x09 + x05 | 0, 9);
		x01 ^= rotl(x13 + x09 | 0, 13);
		x05 ^= rotl(x01 + x13 | 0, 18);
		x14 ^= rotl(x10 + x06 | 0, 7);
		x02 ^= rotl(x14 + x10 | 0, 9);
		x06 ^= rotl(x02 + x14 | 0, 13);
		x10 ^= rotl(x06 + x02 | 0, 18);
		x03 ^= rotl(x15 + x11 | 0, 7);
		x07 ^= rotl(x03 + x15 | 0, 9);
		x11 ^= rotl(x07 + x03 | 0, 13);
		x15 ^= rotl(x11 + x07 | 0, 18);
		x01 ^= rotl(x00 + x03 | 0, 7);
		x02 ^= rotl(x01 + x00 | 0, 9);
		x03 ^= rotl(x02 + x01 | 0, 13);
		x00 ^= rotl(x03 + x02 | 0, 18);
		x06 ^= rotl(x05 + x04 | 0, 7);
		x07 ^= rotl(x06 + x05 | 0, 9);
		x04 ^= rotl(x07 + x06 | 0, 13);
		x05 ^= rotl(x04 + x07 | 0, 18);
		x11 ^= rotl(x10 + x09 | 0, 7);
		x08 ^= rotl(x11 + x10 | 0, 9);
		x09 ^= rotl(x08 + x11 | 0, 13);
		x10 ^= rotl(x09 + x08 | 0, 18);
		x12 ^= rotl(x15 + x14 | 0, 7);
		x13 ^= rotl(x12 + x15 | 0, 9);
		x14 ^= rotl(x13 + x12 | 0, 13);
		x15 ^= rotl(x14 + x13 | 0, 18);
	}
	// Write output (salsa)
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
function BlockMix(input, ii, out, oi, r) {
	// The block B is r 128-byte chunks (which is equivalent of 2r 64-byte chunks)
	let head = oi + 0;
	let tail = oi + 16 * r;
	for (let i = 0; i < 16; i++)
		out[tail + i] = input[ii + (2 * r - 1) * 16 + i]; // X \u2190 B[2r\u22121]
	for (let i = 0; i < r; i++, head += 16, ii += 16) {
		// We write odd & even Yi at same time. Even: 0bXXXXX0 Odd:  0bXXXXX1
		XorAndSalsa(out, tail, input, ii, out, head); // head[i] = Salsa(blockIn[2*i] ^ tail[i-1])
		if (i > 0)
			tail += 16; // First iteration overwrites tmp value in tail
		XorAndSalsa(out, head, input, (ii += 16), out, tail); // tail[i] = Salsa(blockIn[2*i+1] ^ head[i])
	}
}
// Common prologue and epilogue for sync/async functions
function scryptInit(password, salt, _opts) {
	// Maxmem - 1GB+1KB by default
	const opts = utils_checkOpts({
		dkLen: 32,
		asyncTick: 10,
		maxmem: 1024 ** 3 + 1024,
	}, _opts);
	const { N, r, p, dkLen, asyncTick, maxmem, onProgress } = opts;
	utils_anumber(N, 'N');
	utils_anumber(r, 'r');
	utils_anumber(p, 'p');
	utils_anumber(dkLen, 'dkLen');
	utils_anumber(asyncTick, 'asyncTick');
	utils_anumber(maxmem, 'maxmem');
	if (onProgress !== undefined && typeof onProgress !== 'function')
		throw new Error('progressCb must be a function');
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
	if (dkLen < 1 || dkLen > (pow32 - 1) * 32)
		throw new Error('"dkLen" expected integer 1..(2^32 - 1) * 32');
	const memUsed = blockSize * (N + p);
	if (memUsed > maxmem)
		throw new Error('"maxmem" limit was hit, expected 128*r*(N+p) <= "maxmem"=' + maxmem);
	// [B0...Bp\u22121] \u2190 PBKDF2HMAC-SHA256(Passphrase, Salt, 1, blockSize*ParallelizationFactor)
	// Since it has only one iteration there is no reason to use async variant
	const B = pbkdf2(sha2_sha256, password, salt, { c: 1, dkLen: blockSize * p });
	const B32 = utils_u32(B);
	// Re-used between parallel iterations. Array(iterations) of B
	const V = utils_u32(new Uint8Array(blockSize * N));
	const tmp = utils_u32(new Uint8Array(blockSize));
	let blockMixCb = () => { };
	if (onProgress) {
		const totalBlockMix = 2 * N * p;
		// Invoke callback if progress changes from 10.01 to 10.02
		// Allows to draw smooth progress bar on up to 8K screen
		const callbackPer = Math.max(Math.floor(totalBlockMix / 10000), 1);
		let blockMixCnt = 0;
		blockMixCb = () => {
			blockMixCnt++;
			if (onProgress && (!(blockMixCnt % callbackPer) || blockMixCnt === totalBlockMix))
				onProgress(blockMixCnt / totalBlockMix);
		};
	}
	return { N, r, p, dkLen, blockSize32, V, B32, B, tmp, blockMixCb, asyncTick };
}
function scryptOutput(password, dkLen, B, V, tmp) {
	const res = pbkdf2(sha2_sha256, password, B, { c: 1, dkLen });
	utils_clean(B, V, tmp);
	return res;
}
function scrypt(password, salt, opts) {
	const { N, r, p, dkLen, blockSize32, V, B32, B, tmp, blockMixCb } = scryptInit(password, salt, opts);
	utils_swap32IfBE(B32);
	for (let pi = 0; pi < p; pi++) {
		const Pi = blockSize32 * pi;
		for (let i = 0; i < blockSize32; i++)
			V[i] = B32[Pi + i]; // V[0] = B[i]
		for (let i = 0, pos = 0; i < N - 1; i++) {
			BlockMix(V, pos, V, (pos += blockSize32), r); // V[i] = BlockMix(V[i-1]);
			blockMixCb();
		}
		BlockMix(V, (N - 1) * blockSize32, B32, Pi, r); // Process last element
		blockMixCb();
		for (let i = 0; i < N; i++) {
			// First u32 of the last 64-byte block (u32 is LE)
			// & (N - 1) is % N as N is a power of 2, N & (N - 1) = 0 is checked above; >>> 0 for unsigned, input fits in u32
			const j = (B32[Pi + blockSize32 - 16] & (N - 1)) >>> 0; // j = Integrify(X) % iterations
			for (let k = 0; k < blockSize32; k++)
				tmp[k] = B32[Pi + k] ^ V[j * blockSize32 + k]; // tmp = B ^ V[j]
			BlockMix(tmp, 0, B32, Pi, r); // B = BlockMix(B ^ V[j])
			blockMixCb();
		}
	}
	utils_swap32IfBE(B32);
	return scryptOutput(password, dkLen, B, V, tmp);
}
async function scryptAsync(password, salt, opts) {
	const { N, r, p, dkLen, blockSize32, V, B32, B, tmp, blockMixCb, asyncTick } = scryptInit(password, salt, opts);
	swap32IfBE(B32);
	for (let pi = 0; pi < p; pi++) {
		const Pi = blockSize32 * pi;
		for (let i = 0; i < blockSize32; i++)
			V[i] = B32[Pi + i]; // V[0] = B[i]
		let pos = 0;
		await asyncLoop(N - 1, asyncTick, () => {
			BlockMix(V, pos, V, (pos += blockSize32), r); // V[i] = BlockMix(V[i-1]);
			blockMixCb();
		});
		BlockMix(V, (N - 1) * blockSize32, B32, Pi, r); // Process last element
		blockMixCb();
		await asyncLoop(N, asyncTick, () => {
			// First u32 of the last 64-byte block (u32 is LE)
			// & (N - 1) is % N as N is a power of 2, N & (N - 1) = 0 is checked above; >>> 0 for unsigned, input fits in u32
			const j = (B32[Pi + blockSize32 - 16] & (N - 1)) >>> 0; // j = Integrify(X) % iterations
			for (let k = 0; k < blockSize32; k++)
				tmp[k] = B32[Pi + k] ^ V[j * blockSize32 + k]; // tmp = B ^ V[j]
			BlockMix(tmp, 0, B32, Pi, r); // B = BlockMix(B ^ V[j])
			blockMixCb();
		});
	}
	swap32IfBE(B32);
	return scryptOutput(password, dkLen, B, V, tmp);
}
//# sourceMappingURL=scrypt.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/ciphers/utils.js
/*! noble-ciphers - MIT License (c) 2023 Paul Miller (paulmillr.com) */
function aarray(item, title, inner = () => { }) {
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
const atitle = (title) => (title ? `"${title}" ` : '');
function utils_abool(value, title = '') {
	if (typeof value !== 'boolean')
		throw new TypeError(atitle(title) + 'expected boolean, got type=' + typeof value);
	return value;
}
function ciphers_utils_anumber(n, title = '') {
	if (typeof n !== 'number')
		throw new TypeError(atitle(title) + 'expected number, got ' + typeof n);
	if (!Number.isSafeInteger(n) || n < 0)
		throw new RangeError(atitle(title) + 'expected integer >= 0, got ' + n);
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
	const message = atitle(title) + 'expected Uint8Array' + ofLen + ', got ' + got;
	if (!bytes)
		throw new TypeError(message);
	throw new RangeError(message);
}
// Brand check via the built-in tag: plain, null-prototype, class-instance, cross-realm and Proxy
// objects all report "[object Object]"; exotic built-ins (Date, Map, RegExp, Error, Promise, boxed
// primitives, ArrayBuffer, typed arrays, arguments...) report their own tag and are rejected
// instead of being silently treated as an empty options object.
const aobject = (value, label) => {
	if (value === null ||
		typeof value !== 'object' ||
		Array.isArray(value) ||
		ArrayBuffer.isView(value) ||
		Object.prototype.toString.call(value) !== '[object Object]')
		throw new TypeError(label === 'object'
			? 'expected valid options object'
			: `"${label}" expected object, got ${value === null ? 'null' : 'type=' + typeof value}`);
};
const hasOwn = (o, k) => Object.prototype.hasOwnProperty.call(o, k);
function _getOwnOption(opts, key) {
	if (hasOwn(opts, key))
		return opts[key];
	if (!(key in opts))
		return undefined;
	for (let p = Object.getPrototypeOf(opts); p !== null; p = Object.getPrototypeOf(p)) {
		if (!hasOwn(p, key))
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
function ciphers_utils_createView(arr) {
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
function utils_bytesToHex(bytes) {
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
	return hexToNumber(utils_bytesToHex(bytes));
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
function numberToBytesBE(n, len) {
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
	aobject(defaults, 'defaults');
	aobject(opts, 'opts');
	// Assigning an own "__proto__" key would hit the legacy prototype setter on `defaults` and let
	// inherited option values be injected into the merged object.
	if (hasOwn(opts, '__proto__'))
		throw new TypeError('"opts.__proto__" is not allowed');
	// Mutates defaults by design. Known keys (the defaults' own keys) are read through
	// _getOwnOption: own values win, Object.prototype pollution is ignored (the default stays an
	// own property of `defaults`, so it is never read from the prototype), and values inherited
	// from any other prototype throw. Unknown own enumerable keys are copied as before.
	const merged = defaults;
	const known = Object.keys(defaults);
	for (const k of known) {
		const v = _getOwnOption(opts, k);
		if (hasOwn(opts, k))
			merged[k] = v;
	}
	for (const k of Object.keys(opts))
		if (!hasOwn(defaults, k))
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
			args[0] = utils_copyBytes(nonce);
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
	utils_abool(onlyAligned, 'onlyAligned');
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
	utils_abool(isLE);
	const num = new Uint8Array(16);
	const view = ciphers_utils_createView(num);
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
function utils_copyBytes(bytes) {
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

;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/utils.js
/*! noble-hashes - MIT License (c) 2022 Paul Miller (paulmillr.com) */
function hashes_utils_isBytes(a) {
	return a instanceof Uint8Array || (ArrayBuffer.isView(a) && a.constructor.name === 'Uint8Array');
}
function hashes_utils_anumber(n, title = '') {
	if (!Number.isSafeInteger(n) || n < 0) {
		const prefix = title && `"${title}" `;
		throw new Error(`${prefix}expected integer >= 0, got ${n}`);
	}
}
function hashes_utils_abytes(value, length, title = '') {
	const bytes = hashes_utils_isBytes(value);
	const len = value?.length;
	const needsLen = length !== undefined;
	if (!bytes || (needsLen && len !== length)) {
		const prefix = title && `"${title}" `;
		const ofLen = needsLen ? ` of length ${length}` : '';
		const got = bytes ? `length=${len}` : `type=${typeof value}`;
		throw new Error(prefix + 'expected Uint8Array' + ofLen + ', got ' + got);
	}
	return value;
}
function utils_ahash(h) {
	if (typeof h !== 'function' || typeof h.create !== 'function')
		throw new Error('Hash must wrapped by utils.createHasher');
	hashes_utils_anumber(h.outputLen);
	hashes_utils_anumber(h.blockLen);
}
function hashes_utils_aexists(instance, checkFinished = true) {
	if (instance.destroyed)
		throw new Error('Hash instance has been destroyed');
	if (checkFinished && instance.finished)
		throw new Error('Hash#digest() has already been called');
}
function hashes_utils_aoutput(out, instance) {
	hashes_utils_abytes(out, undefined, 'digestInto() output');
	const min = instance.outputLen;
	if (out.length < min) {
		throw new Error('"digestInto() output" expected to be of length >=' + min);
	}
}
function hashes_utils_u8(arr) {
	return new Uint8Array(arr.buffer, arr.byteOffset, arr.byteLength);
}
function hashes_utils_u32(arr) {
	return new Uint32Array(arr.buffer, arr.byteOffset, Math.floor(arr.byteLength / 4));
}
function hashes_utils_clean(...arrays) {
	for (let i = 0; i < arrays.length; i++) {
		arrays[i].fill(0);
	}
}
function hashes_utils_createView(arr) {
	return new DataView(arr.buffer, arr.byteOffset, arr.byteLength);
}
function utils_rotr(word, shift) {
	return (word << (32 - shift)) | (word >>> shift);
}
function utils_rotl(word, shift) {
	return (word << shift) | ((word >>> (32 - shift)) >>> 0);
}
const hashes_utils_isLE = /* @__PURE__ */ (() => new Uint8Array(new Uint32Array([0x11223344]).buffer)[0] === 0x44)();
function hashes_utils_byteSwap(word) {
	return (((word << 24) & 0xff000000) |
		((word << 8) & 0xff0000) |
		((word >>> 8) & 0xff00) |
		((word >>> 24) & 0xff));
}
const hashes_utils_swap8IfBE = (/* unused pure expression or super */ null && (hashes_utils_isLE
	? (n) => n
	: (n) => hashes_utils_byteSwap(n)));
function hashes_utils_byteSwap32(arr) {
	for (let i = 0; i < arr.length; i++) {
		arr[i] = hashes_utils_byteSwap(arr[i]);
	}
	return arr;
}
const hashes_utils_swap32IfBE = hashes_utils_isLE
	? (u) => u
	: hashes_utils_byteSwap32;
// Built-in hex conversion https://caniuse.com/mdn-javascript_builtins_uint8array_fromhex
const hashes_utils_hasHexBuiltin = /* @__PURE__ */ (() => 
// @ts-ignore
typeof Uint8Array.from([]).toHex === 'function' && typeof Uint8Array.fromHex === 'function')();
// Array where index 0xf0 (240) is mapped to string 'f0'
const hashes_utils_hexes = /* @__PURE__ */ Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, '0'));
function hashes_utils_bytesToHex(bytes) {
	hashes_utils_abytes(bytes);
	// @ts-ignore
	if (hashes_utils_hasHexBuiltin)
		return bytes.toHex();
	// pre-caching improves the speed 6x
	let hex = '';
	for (let i = 0; i < bytes.length; i++) {
		hex += hashes_utils_hexes[bytes[i]];
	}
	return hex;
}
// We use optimized technique to convert hex string to byte array
const utils_asciis = { _0: 48, _9: 57, A: 65, F: 70, a: 97, f: 102 };
function hashes_utils_asciiToBase16(ch) {
	if (ch >= utils_asciis._0 && ch <= utils_asciis._9)
		return ch - utils_asciis._0; // '2' => 50-48
	if (ch >= utils_asciis.A && ch <= utils_asciis.F)
		return ch - (utils_asciis.A - 10); // 'B' => 66-(65-10)
	if (ch >= utils_asciis.a && ch <= utils_asciis.f)
		return ch - (utils_asciis.a - 10); // 'b' => 98-(97-10)
	return;
}
function hashes_utils_hexToBytes(hex) {
	if (typeof hex !== 'string')
		throw new Error('hex string expected, got ' + typeof hex);
	// @ts-ignore
	if (hashes_utils_hasHexBuiltin)
		return Uint8Array.fromHex(hex);
	const hl = hex.length;
	const al = hl / 2;
	if (hl % 2)
		throw new Error('hex string expected, got unpadded hex of length ' + hl);
	const array = new Uint8Array(al);
	for (let ai = 0, hi = 0; ai < al; ai++, hi += 2) {
		const n1 = hashes_utils_asciiToBase16(hex.charCodeAt(hi));
		const n2 = hashes_utils_asciiToBase16(hex.charCodeAt(hi + 1));
		if (n1 === undefined || n2 === undefined) {
			const char = hex[hi] + hex[hi + 1];
			throw new Error('hex string expected, got non-hex character "' + char + '" at index ' + hi);
		}
		array[ai] = n1 * 16 + n2; // multiply first octet, e.g. 'a3' => 10*16+3 => 160 + 3 => 163
	}
	return array;
}
const utils_nextTick = async () => { };
async function hashes_utils_asyncLoop(iters, tick, cb) {
	let ts = Date.now();
	for (let i = 0; i < iters; i++) {
		cb(i);
		// Date.now() is not monotonic, so in case if clock goes backwards we return return control too
		const diff = Date.now() - ts;
		if (diff >= 0 && diff < tick)
			continue;
		await utils_nextTick();
		ts += diff;
	}
}
function hashes_utils_utf8ToBytes(str) {
	if (typeof str !== 'string')
		throw new Error('string expected');
	return new Uint8Array(new TextEncoder().encode(str)); // https://bugzil.la/1681809
}
function utils_kdfInputToBytes(data, errorTitle = '') {
	if (typeof data === 'string')
		return hashes_utils_utf8ToBytes(data);
	return hashes_utils_abytes(data, undefined, errorTitle);
}
function hashes_utils_concatBytes(...arrays) {
	let sum = 0;
	for (let i = 0; i < arrays.length; i++) {
		const a = arrays[i];
		hashes_utils_abytes(a);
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
function hashes_utils_checkOpts(defaults, opts) {
	if (opts !== undefined && {}.toString.call(opts) !== '[object Object]')
		throw new Error('options must be object or undefined');
	const merged = Object.assign(defaults, opts);
	return merged;
}
function hashes_utils_createHasher(hashCons, info = {}) {
	const hashC = (msg, opts) => hashCons(opts).update(msg).digest();
	const tmp = hashCons(undefined);
	hashC.outputLen = tmp.outputLen;
	hashC.blockLen = tmp.blockLen;
	hashC.create = (opts) => hashCons(opts);
	Object.assign(hashC, info);
	return Object.freeze(hashC);
}
function hashes_utils_randomBytes(bytesLength = 32) {
	const cr = typeof globalThis === 'object' ? globalThis.crypto : null;
	if (typeof cr?.getRandomValues !== 'function')
		throw new Error('crypto.getRandomValues must be defined');
	return cr.getRandomValues(new Uint8Array(bytesLength));
}
const hashes_utils_oidNist = (suffix) => ({
	oid: Uint8Array.from([0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, suffix]),
});
//# sourceMappingURL=utils.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/_md.js

function _md_Chi(a, b, c) {
	return (a & b) ^ (~a & c);
}
function _md_Maj(a, b, c) {
	return (a & b) ^ (a & c) ^ (b & c);
}
class _md_HashMD {
	blockLen;
	outputLen;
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
		this.blockLen = blockLen;
		this.outputLen = outputLen;
		this.padOffset = padOffset;
		this.isLE = isLE;
		this.buffer = new Uint8Array(blockLen);
		this.view = hashes_utils_createView(this.buffer);
	}
	update(data) {
		hashes_utils_aexists(this);
		hashes_utils_abytes(data);
		const { view, buffer, blockLen } = this;
		const len = data.length;
		for (let pos = 0; pos < len;) {
			const take = Math.min(blockLen - this.pos, len - pos);
			// Fast path: we have at least one block in input, cast it to view and process
			if (take === blockLen) {
				const dataView = hashes_utils_createView(data);
				for (; blockLen <= len - pos; pos += blockLen)
					this.process(dataView, pos);
				continue;
			}
			buffer.set(data.subarray(pos, pos + take), this.pos);
			this.pos += take;
			pos += take;
			if (this.pos === blockLen) {
				this.process(view, 0);
				this.pos = 0;
			}
		}
		this.length += data.length;
		this.roundClean();
		return this;
	}
	digestInto(out) {
		hashes_utils_aexists(this);
		hashes_utils_aoutput(out, this);
		this.finished = true;
		// Padding
		// We can avoid allocation of buffer for padding completely if it
		// was previously not allocated here. But it won't change performance.
		const { buffer, view, blockLen, isLE } = this;
		let { pos } = this;
		// append the bit '1' to the message
		buffer[pos++] = 0b10000000;
		hashes_utils_clean(this.buffer.subarray(pos));
		// we have less than padOffset left in buffer, so we cannot put length in
		// current block, need process it and pad again
		if (this.padOffset > blockLen - pos) {
			this.process(view, 0);
			pos = 0;
		}
		// Pad until full block byte with zeros
		for (let i = pos; i < blockLen; i++)
			buffer[i] = 0;
		// Note: sha512 requires length to be 128bit integer, but length in JS will overflow before that
		// You need to write around 2 exabytes (u64_max / 8 / (1024**6)) for this to happen.
		// So we just write lowest 64 bits of that value.
		view.setBigUint64(blockLen - 8, BigInt(this.length * 8), isLE);
		this.process(view, 0);
		const oview = hashes_utils_createView(out);
		const len = this.outputLen;
		// NOTE: we do division by 4 later, which must be fused in single op with modulo by JIT
		if (len % 4)
			throw new Error('_sha2: outputLen must be aligned to 32bit');
		const outLen = len / 4;
		const state = this.get();
		if (outLen > state.length)
			throw new Error('_sha2: outputLen bigger than state');
		for (let i = 0; i < outLen; i++)
			oview.setUint32(4 * i, state[i], isLE);
	}
	digest() {
		const { buffer, outputLen } = this;
		this.digestInto(buffer);
		const res = buffer.slice(0, outputLen);
		this.destroy();
		return res;
	}
	_cloneInto(to) {
		to ||= new this.constructor();
		to.set(...this.get());
		const { blockLen, buffer, length, finished, destroyed, pos } = this;
		to.destroyed = destroyed;
		to.finished = finished;
		to.length = length;
		to.pos = pos;
		if (length % blockLen)
			to.buffer.set(buffer);
		return to;
	}
	clone() {
		return this._cloneInto();
	}
}
const _md_SHA256_IV = /* @__PURE__ */ Uint32Array.from([
	0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
]);
const _md_SHA224_IV = /* @__PURE__ */ Uint32Array.from([
	0xc1059ed8, 0x367cd507, 0x3070dd17, 0xf70e5939, 0xffc00b31, 0x68581511, 0x64f98fa7, 0xbefa4fa4,
]);
const _md_SHA384_IV = /* @__PURE__ */ Uint32Array.from([
	0xcbbb9d5d, 0xc1059ed8, 0x629a292a, 0x367cd507, 0x9159015a, 0x3070dd17, 0x152fecd8, 0xf70e5939,
	0x67332667, 0xffc00b31, 0x8eb44a87, 0x68581511, 0xdb0c2e0d, 0x64f98fa7, 0x47b5481d, 0xbefa4fa4,
]);
const _md_SHA512_IV = /* @__PURE__ */ Uint32Array.from([
	0x6a09e667, 0xf3bcc908, 0xbb67ae85, 0x84caa73b, 0x3c6ef372, 0xfe94f82b, 0xa54ff53a, 0x5f1d36f1,
	0x510e527f, 0xade682d1, 0x9b05688c, 0x2b3e6c1f, 0x1f83d9ab, 0xfb41bd6b, 0x5be0cd19, 0x137e2179,
]);
//# sourceMappingURL=_md.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/_u64.js
const _u64_U32_MASK64 = /* @__PURE__ */ BigInt(2 ** 32 - 1);
const _u64_32n = /* @__PURE__ */ BigInt(32);
function _u64_fromBig(n, le = false) {
	if (le)
		return { h: Number(n & _u64_U32_MASK64), l: Number((n >> _u64_32n) & _u64_U32_MASK64) };
	return { h: Number((n >> _u64_32n) & _u64_U32_MASK64) | 0, l: Number(n & _u64_U32_MASK64) | 0 };
}
function _u64_split(lst, le = false) {
	const len = lst.length;
	let Ah = new Uint32Array(len);
	let Al = new Uint32Array(len);
	for (let i = 0; i < len; i++) {
		const { h, l } = _u64_fromBig(lst[i], le);
		[Ah[i], Al[i]] = [h, l];
	}
	return [Ah, Al];
}
const _u64_toBig = (h, l) => (BigInt(h >>> 0) << _u64_32n) | BigInt(l >>> 0);
// for Shift in [0, 32)
const _u64_shrSH = (h, _l, s) => h >>> s;
const _u64_shrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// Right rotate for Shift in [1, 32)
const _u64_rotrSH = (h, l, s) => (h >>> s) | (l << (32 - s));
const _u64_rotrSL = (h, l, s) => (h << (32 - s)) | (l >>> s);
// Right rotate for Shift in (32, 64), NOTE: 32 is special case.
const _u64_rotrBH = (h, l, s) => (h << (64 - s)) | (l >>> (s - 32));
const _u64_rotrBL = (h, l, s) => (h >>> (s - 32)) | (l << (64 - s));
// Right rotate for shift===32 (just swaps l&h)
const _u64_rotr32H = (_h, l) => l;
const _u64_rotr32L = (h, _l) => h;
// Left rotate for Shift in [1, 32)
const _u64_rotlSH = (h, l, s) => (h << s) | (l >>> (32 - s));
const _u64_rotlSL = (h, l, s) => (l << s) | (h >>> (32 - s));
// Left rotate for Shift in (32, 64), NOTE: 32 is special case.
const _u64_rotlBH = (h, l, s) => (l << (s - 32)) | (h >>> (64 - s));
const _u64_rotlBL = (h, l, s) => (h << (s - 32)) | (l >>> (64 - s));
// JS uses 32-bit signed integers for bitwise operations which means we cannot
// simple take carry out of low bit sum by shift, we need to use division.
function _u64_add(Ah, Al, Bh, Bl) {
	const l = (Al >>> 0) + (Bl >>> 0);
	return { h: (Ah + Bh + ((l / 2 ** 32) | 0)) | 0, l: l | 0 };
}
// Addition with more than 2 elements
const _u64_add3L = (Al, Bl, Cl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0);
const _u64_add3H = (low, Ah, Bh, Ch) => (Ah + Bh + Ch + ((low / 2 ** 32) | 0)) | 0;
const _u64_add4L = (Al, Bl, Cl, Dl) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0);
const _u64_add4H = (low, Ah, Bh, Ch, Dh) => (Ah + Bh + Ch + Dh + ((low / 2 ** 32) | 0)) | 0;
const _u64_add5L = (Al, Bl, Cl, Dl, El) => (Al >>> 0) + (Bl >>> 0) + (Cl >>> 0) + (Dl >>> 0) + (El >>> 0);
const _u64_add5H = (low, Ah, Bh, Ch, Dh, Eh) => (Ah + Bh + Ch + Dh + Eh + ((low / 2 ** 32) | 0)) | 0;
// prettier-ignore

// prettier-ignore
const _u64_u64 = {
	fromBig: _u64_fromBig, split: _u64_split, toBig: _u64_toBig,
	shrSH: _u64_shrSH, shrSL: _u64_shrSL,
	rotrSH: _u64_rotrSH, rotrSL: _u64_rotrSL, rotrBH: _u64_rotrBH, rotrBL: _u64_rotrBL,
	rotr32H: _u64_rotr32H, rotr32L: _u64_rotr32L,
	rotlSH: _u64_rotlSH, rotlSL: _u64_rotlSL, rotlBH: _u64_rotlBH, rotlBL: _u64_rotlBL,
	add: _u64_add, add3L: _u64_add3L, add3H: _u64_add3H, add4L: _u64_add4L, add4H: _u64_add4H, add5H: _u64_add5H, add5L: _u64_add5L,
};
/* harmony default export */ var hashes_u64 = ((/* unused pure expression or super */ null && (_u64_u64)));
//# sourceMappingURL=_u64.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/sha2.js



// prettier-ignore
const sha2_SHA256_K = /* @__PURE__ */ Uint32Array.from([
	0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
	0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
	0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
	0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
	0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
	0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
	0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
	0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2
]);
const sha2_SHA256_W = /* @__PURE__ */ new Uint32Array(64);
class sha2_SHA2_32B extends _md_HashMD {
	constructor(outputLen) {
		super(64, outputLen, 8, false);
	}
	get() {
		const { A, B, C, D, E, F, G, H } = this;
		return [A, B, C, D, E, F, G, H];
	}
	// prettier-ignore
	set(A, B, C, D, E, F, G, H) {
		this.A = A | 0;
		this.B = B | 0;
		this.C = C | 0;
		this.D = D | 0;
		this.E = E | 0;
		this.F = F | 0;
		this.G = G | 0;
		this.H = H | 0;
	}
	process(view, offset) {
		// Extend the first 16 words into the remaining 48 words w[16..63] of the message schedule array
		for (let i = 0; i < 16; i++, offset += 4)
			sha2_SHA256_W[i] = view.getUint32(offset, false);
		for (let i = 16; i < 64; i++) {
			const W15 = sha2_SHA256_W[i - 15];
			const W2 = sha2_SHA256_W[i - 2];
			const s0 = utils_rotr(W15, 7) ^ utils_rotr(W15, 18) ^ (W15 >>> 3);
			const s1 = utils_rotr(W2, 17) ^ utils_rotr(W2, 19) ^ (W2 >>> 10);
			sha2_SHA256_W[i] = (s1 + sha2_SHA256_W[i - 7] + s0 + sha2_SHA256_W[i - 16]) | 0;
		}
		// Compression function main loop, 64 rounds
		let { A, B, C, D, E, F, G, H } = this;
		for (let i = 0; i < 64; i++) {
			const sigma1 = utils_rotr(E, 6) ^ utils_rotr(E, 11) ^ utils_rotr(E, 25);
			const T1 = (H + sigma1 + _md_Chi(E, F, G) + sha2_SHA256_K[i] + sha2_SHA256_W[i]) | 0;
			const sigma0 = utils_rotr(A, 2) ^ utils_rotr(A, 13) ^ utils_rotr(A, 22);
			const T2 = (sigma0 + _md_Maj(A, B, C)) | 0;
			H = G;
			G = F;
			F = E;
			E = (D + T1) | 0;
			D = C;
			C = B;
			B = A;
			A = (T1 + T2) | 0;
		}
		// Add the compressed chunk to the current hash value
		A = (A + this.A) | 0;
		B = (B + this.B) | 0;
		C = (C + this.C) | 0;
		D = (D + this.D) | 0;
		E = (E + this.E) | 0;
		F = (F + this.F) | 0;
		G = (G + this.G) | 0;
		H = (H + this.H) | 0;
		this.set(A, B, C, D, E, F, G, H);
	}
	roundClean() {
		hashes_utils_clean(sha2_SHA256_W);
	}
	destroy() {
		this.set(0, 0, 0, 0, 0, 0, 0, 0);
		hashes_utils_clean(this.buffer);
	}
}
class sha2_SHA256 extends sha2_SHA2_32B {
	// We cannot use array here since array allows indexing by variable
	// which means optimizer/compiler cannot use registers.
	A = _md_SHA256_IV[0] | 0;
	B = _md_SHA256_IV[1] | 0;
	C = _md_SHA256_IV[2] | 0;
	D = _md_SHA256_IV[3] | 0;
	E = _md_SHA256_IV[4] | 0;
	F = _md_SHA256_IV[5] | 0;
	G = _md_SHA256_IV[6] | 0;
	H = _md_SHA256_IV[7] | 0;
	constructor() {
		super(32);
	}
}
class sha2_SHA224 extends sha2_SHA2_32B {
	A = _md_SHA224_IV[0] | 0;
	B = _md_SHA224_IV[1] | 0;
	C = _md_SHA224_IV[2] | 0;
	D = _md_SHA224_IV[3] | 0;
	E = _md_SHA224_IV[4] | 0;
	F = _md_SHA224_IV[5] | 0;
	G = _md_SHA224_IV[6] | 0;
	H = _md_SHA224_IV[7] | 0;
	constructor() {
		super(28);
	}
}
// SHA2-512 is slower than sha256 in js because u64 operations are slow.
// Round contants
// First 32 bits of the fractional parts of the cube roots of the first 80 primes 2..409
// prettier-ignore
const sha2_K512 = /* @__PURE__ */ (() => _u64_split([
	'0x428a2f98d728ae22', '0x7137449123ef65cd', '0xb5c0fbcfec4d3b2f', '0xe9b5dba58189dbbc',
	'0x3956c25bf348b538', '0x59f111f1b605d019', '0x923f82a4af194f9b', '0xab1c5ed5da6d8118',
	'0xd807aa98a3030242', '0x12835b0145706fbe', '0x243185be4ee4b28c', '0x550c7dc3d5ffb4e2',
	'0x72be5d74f27b896f', '0x80deb1fe3b1696b1', '0x9bdc06a725c71235', '0xc19bf174cf692694',
	'0xe49b69c19ef14ad2', '0xefbe4786384f25e3', '0x0fc19dc68b8cd5b5', '0x240ca1cc77ac9c65',
	'0x2de92c6f592b0275', '0x4a7484aa6ea6e483', '0x5cb0a9dcbd41fbd4', '0x76f988da831153b5',
	'0x983e5152ee66dfab', '0xa831c66d2db43210', '0xb00327c898fb213f', '0xbf597fc7beef0ee4',
	'0xc6e00bf33da88fc2', '0xd5a79147930aa725', '0x06ca6351e003826f', '0x142929670a0e6e70',
	'0x27b70a8546d22ffc', '0x2e1b21385c26c926', '0x4d2c6dfc5ac42aed', '0x53380d139d95b3df',
	'0x650a73548baf63de', '0x766a0abb3c77b2a8', '0x81c2c92e47edaee6', '0x92722c851482353b',
	'0xa2bfe8a14cf10364', '0xa81a664bbc423001', '0xc24b8b70d0f89791', '0xc76c51a30654be30',
	'0xd192e819d6ef5218', '0xd69906245565a910', '0xf40e35855771202a', '0x106aa07032bbd1b8',
	'0x19a4c116b8d2d0c8', '0x1e376c085141ab53', '0x2748774cdf8eeb99', '0x34b0bcb5e19b48a8',
	'0x391c0cb3c5c95a63', '0x4ed8aa4ae3418acb', '0x5b9cca4f7763e373', '0x682e6ff3d6b2b8a3',
	'0x748f82ee5defb2fc', '0x78a5636f43172f60', '0x84c87814a1f0ab72', '0x8cc702081a6439ec',
	'0x90befffa23631e28', '0xa4506cebde82bde9', '0xbef9a3f7b2c67915', '0xc67178f2e372532b',
	'0xca273eceea26619c', '0xd186b8c721c0c207', '0xeada7dd6cde0eb1e', '0xf57d4f7fee6ed178',
	'0x06f067aa72176fba', '0x0a637dc5a2c898a6', '0x113f9804bef90dae', '0x1b710b35131c471b',
	'0x28db77f523047d84', '0x32caab7b40c72493', '0x3c9ebe0a15c9bebc', '0x431d67c49c100d4c',
	'0x4cc5d4becb3e42b6', '0x597f299cfc657e2a', '0x5fcb6fab3ad6faec', '0x6c44198c4a475817'
].map(n => BigInt(n))))();
const sha2_SHA512_Kh = /* @__PURE__ */ (() => sha2_K512[0])();
const sha2_SHA512_Kl = /* @__PURE__ */ (() => sha2_K512[1])();
// Reusable temporary buffers
const sha2_SHA512_W_H = /* @__PURE__ */ new Uint32Array(80);
const sha2_SHA512_W_L = /* @__PURE__ */ new Uint32Array(80);
class sha2_SHA2_64B extends _md_HashMD {
	constructor(outputLen) {
		super(128, outputLen, 16, false);
	}
	// prettier-ignore
	get() {
		const { Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl } = this;
		return [Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl];
	}
	// prettier-ignore
	set(Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl) {
		this.Ah = Ah | 0;
		this.Al = Al | 0;
		this.Bh = Bh | 0;
		this.Bl = Bl | 0;
		this.Ch = Ch | 0;
		this.Cl = Cl | 0;
		this.Dh = Dh | 0;
		this.Dl = Dl | 0;
		this.Eh = Eh | 0;
		this.El = El | 0;
		this.Fh = Fh | 0;
		this.Fl = Fl | 0;
		this.Gh = Gh | 0;
		this.Gl = Gl | 0;
		this.Hh = Hh | 0;
		this.Hl = Hl | 0;
	}
	process(view, offset) {
		// Extend the first 16 words into the remaining 64 words w[16..79] of the message schedule array
		for (let i = 0; i < 16; i++, offset += 4) {
			sha2_SHA512_W_H[i] = view.getUint32(offset);
			sha2_SHA512_W_L[i] = view.getUint32((offset += 4));
		}
		for (let i = 16; i < 80; i++) {
			// s0 := (w[i-15] rightrotate 1) xor (w[i-15] rightrotate 8) xor (w[i-15] rightshift 7)
			const W15h = sha2_SHA512_W_H[i - 15] | 0;
			const W15l = sha2_SHA512_W_L[i - 15] | 0;
			const s0h = _u64_rotrSH(W15h, W15l, 1) ^ _u64_rotrSH(W15h, W15l, 8) ^ _u64_shrSH(W15h, W15l, 7);
			const s0l = _u64_rotrSL(W15h, W15l, 1) ^ _u64_rotrSL(W15h, W15l, 8) ^ _u64_shrSL(W15h, W15l, 7);
			// s1 := (w[i-2] rightrotate 19) xor (w[i-2] rightrotate 61) xor (w[i-2] rightshift 6)
			const W2h = sha2_SHA512_W_H[i - 2] | 0;
			const W2l = sha2_SHA512_W_L[i - 2] | 0;
			const s1h = _u64_rotrSH(W2h, W2l, 19) ^ _u64_rotrBH(W2h, W2l, 61) ^ _u64_shrSH(W2h, W2l, 6);
			const s1l = _u64_rotrSL(W2h, W2l, 19) ^ _u64_rotrBL(W2h, W2l, 61) ^ _u64_shrSL(W2h, W2l, 6);
			// SHA256_W[i] = s0 + s1 + SHA256_W[i - 7] + SHA256_W[i - 16];
			const SUMl = _u64_add4L(s0l, s1l, sha2_SHA512_W_L[i - 7], sha2_SHA512_W_L[i - 16]);
			const SUMh = _u64_add4H(SUMl, s0h, s1h, sha2_SHA512_W_H[i - 7], sha2_SHA512_W_H[i - 16]);
			sha2_SHA512_W_H[i] = SUMh | 0;
			sha2_SHA512_W_L[i] = SUMl | 0;
		}
		let { Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl } = this;
		// Compression function main loop, 80 rounds
		for (let i = 0; i < 80; i++) {
			// S1 := (e rightrotate 14) xor (e rightrotate 18) xor (e rightrotate 41)
			const sigma1h = _u64_rotrSH(Eh, El, 14) ^ _u64_rotrSH(Eh, El, 18) ^ _u64_rotrBH(Eh, El, 41);
			const sigma1l = _u64_rotrSL(Eh, El, 14) ^ _u64_rotrSL(Eh, El, 18) ^ _u64_rotrBL(Eh, El, 41);
			//const T1 = (H + sigma1 + Chi(E, F, G) + SHA256_K[i] + SHA256_W[i]) | 0;
			const CHIh = (Eh & Fh) ^ (~Eh & Gh);
			const CHIl = (El & Fl) ^ (~El & Gl);
			// T1 = H + sigma1 + Chi(E, F, G) + SHA512_K[i] + SHA512_W[i]
			// prettier-ignore
			const T1ll = _u64_add5L(Hl, sigma1l, CHIl, sha2_SHA512_Kl[i], sha2_SHA512_W_L[i]);
			const T1h = _u64_add5H(T1ll, Hh, sigma1h, CHIh, sha2_SHA512_Kh[i], sha2_SHA512_W_H[i]);
			const T1l = T1ll | 0;
			// S0 := (a rightrotate 28) xor (a rightrotate 34) xor (a rightrotate 39)
			const sigma0h = _u64_rotrSH(Ah, Al, 28) ^ _u64_rotrBH(Ah, Al, 34) ^ _u64_rotrBH(Ah, Al, 39);
			const sigma0l = _u64_rotrSL(Ah, Al, 28) ^ _u64_rotrBL(Ah, Al, 34) ^ _u64_rotrBL(Ah, Al, 39);
			const MAJh = (Ah & Bh) ^ (Ah & Ch) ^ (Bh & Ch);
			const MAJl = (Al & Bl) ^ (Al & Cl) ^ (Bl & Cl);
			Hh = Gh | 0;
			Hl = Gl | 0;
			Gh = Fh | 0;
			Gl = Fl | 0;
			Fh = Eh | 0;
			Fl = El | 0;
			({ h: Eh, l: El } = _u64_add(Dh | 0, Dl | 0, T1h | 0, T1l | 0));
			Dh = Ch | 0;
			Dl = Cl | 0;
			Ch = Bh | 0;
			Cl = Bl | 0;
			Bh = Ah | 0;
			Bl = Al | 0;
			const All = _u64_add3L(T1l, sigma0l, MAJl);
			Ah = _u64_add3H(All, T1h, sigma0h, MAJh);
			Al = All | 0;
		}
		// Add the compressed chunk to the current hash value
		({ h: Ah, l: Al } = _u64_add(this.Ah | 0, this.Al | 0, Ah | 0, Al | 0));
		({ h: Bh, l: Bl } = _u64_add(this.Bh | 0, this.Bl | 0, Bh | 0, Bl | 0));
		({ h: Ch, l: Cl } = _u64_add(this.Ch | 0, this.Cl | 0, Ch | 0, Cl | 0));
		({ h: Dh, l: Dl } = _u64_add(this.Dh | 0, this.Dl | 0, Dh | 0, Dl | 0));
		({ h: Eh, l: El } = _u64_add(this.Eh | 0, this.El | 0, Eh | 0, El | 0));
		({ h: Fh, l: Fl } = _u64_add(this.Fh | 0, this.Fl | 0, Fh | 0, Fl | 0));
		({ h: Gh, l: Gl } = _u64_add(this.Gh | 0, this.Gl | 0, Gh | 0, Gl | 0));
		({ h: Hh, l: Hl } = _u64_add(this.Hh | 0, this.Hl | 0, Hh | 0, Hl | 0));
		this.set(Ah, Al, Bh, Bl, Ch, Cl, Dh, Dl, Eh, El, Fh, Fl, Gh, Gl, Hh, Hl);
	}
	roundClean() {
		hashes_utils_clean(sha2_SHA512_W_H, sha2_SHA512_W_L);
	}
	destroy() {
		hashes_utils_clean(this.buffer);
		this.set(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
	}
}
class sha2_SHA512 extends sha2_SHA2_64B {
	Ah = _md_SHA512_IV[0] | 0;
	Al = _md_SHA512_IV[1] | 0;
	Bh = _md_SHA512_IV[2] | 0;
	Bl = _md_SHA512_IV[3] | 0;
	Ch = _md_SHA512_IV[4] | 0;
	Cl = _md_SHA512_IV[5] | 0;
	Dh = _md_SHA512_IV[6] | 0;
	Dl = _md_SHA512_IV[7] | 0;
	Eh = _md_SHA512_IV[8] | 0;
	El = _md_SHA512_IV[9] | 0;
	Fh = _md_SHA512_IV[10] | 0;
	Fl = _md_SHA512_IV[11] | 0;
	Gh = _md_SHA512_IV[12] | 0;
	Gl = _md_SHA512_IV[13] | 0;
	Hh = _md_SHA512_IV[14] | 0;
	Hl = _md_SHA512_IV[15] | 0;
	constructor() {
		super(64);
	}
}
class sha2_SHA384 extends sha2_SHA2_64B {
	Ah = _md_SHA384_IV[0] | 0;
	Al = _md_SHA384_IV[1] | 0;
	Bh = _md_SHA384_IV[2] | 0;
	Bl = _md_SHA384_IV[3] | 0;
	Ch = _md_SHA384_IV[4] | 0;
	Cl = _md_SHA384_IV[5] | 0;
	Dh = _md_SHA384_IV[6] | 0;
	Dl = _md_SHA384_IV[7] | 0;
	Eh = _md_SHA384_IV[8] | 0;
	El = _md_SHA384_IV[9] | 0;
	Fh = _md_SHA384_IV[10] | 0;
	Fl = _md_SHA384_IV[11] | 0;
	Gh = _md_SHA384_IV[12] | 0;
	Gl = _md_SHA384_IV[13] | 0;
	Hh = _md_SHA384_IV[14] | 0;
	Hl = _md_SHA384_IV[15] | 0;
	constructor() {
		super(48);
	}
}
const sha2_T224_IV = /* @__PURE__ */ Uint32Array.from([
	0x8c3d37c8, 0x19544da2, 0x73e19966, 0x89dcd4d6, 0x1dfab7ae, 0x32ff9c82, 0x679dd514, 0x582f9fcf,
	0x0f6d2b69, 0x7bd44da8, 0x77e36f73, 0x04c48942, 0x3f9d85a8, 0x6a1d36c8, 0x1112e6ad, 0x91d692a1,
]);
const sha2_T256_IV = /* @__PURE__ */ Uint32Array.from([
	0x22312194, 0xfc2bf72c, 0x9f555fa3, 0xc84c64c2, 0x2393b86b, 0x6f53b151, 0x96387719, 0x5940eabd,
	0x96283ee2, 0xa88effe3, 0xbe5e1e25, 0x53863992, 0x2b0199fc, 0x2c85b8aa, 0x0eb72ddc, 0x81c52ca2,
]);
class sha2_SHA512_224 extends sha2_SHA2_64B {
	Ah = sha2_T224_IV[0] | 0;
	Al = sha2_T224_IV[1] | 0;
	Bh = sha2_T224_IV[2] | 0;
	Bl = sha2_T224_IV[3] | 0;
	Ch = sha2_T224_IV[4] | 0;
	Cl = sha2_T224_IV[5] | 0;
	Dh = sha2_T224_IV[6] | 0;
	Dl = sha2_T224_IV[7] | 0;
	Eh = sha2_T224_IV[8] | 0;
	El = sha2_T224_IV[9] | 0;
	Fh = sha2_T224_IV[10] | 0;
	Fl = sha2_T224_IV[11] | 0;
	Gh = sha2_T224_IV[12] | 0;
	Gl = sha2_T224_IV[13] | 0;
	Hh = sha2_T224_IV[14] | 0;
	Hl = sha2_T224_IV[15] | 0;
	constructor() {
		super(28);
	}
}
class sha2_SHA512_256 extends sha2_SHA2_64B {
	Ah = sha2_T256_IV[0] | 0;
	Al = sha2_T256_IV[1] | 0;
	Bh = sha2_T256_IV[2] | 0;
	Bl = sha2_T256_IV[3] | 0;
	Ch = sha2_T256_IV[4] | 0;
	Cl = sha2_T256_IV[5] | 0;
	Dh = sha2_T256_IV[6] | 0;
	Dl = sha2_T256_IV[7] | 0;
	Eh = sha2_T256_IV[8] | 0;
	El = sha2_T256_IV[9] | 0;
	Fh = sha2_T256_IV[10] | 0;
	Fl = sha2_T256_IV[11] | 0;
	Gh = sha2_T256_IV[12] | 0;
	Gl = sha2_T256_IV[13] | 0;
	Hh = sha2_T256_IV[14] | 0;
	Hl = sha2_T256_IV[15] | 0;
	constructor() {
		super(32);
	}
}
const hashes_sha2_sha256 = /* @__PURE__ */ hashes_utils_createHasher(() => new sha2_SHA256(), 
/* @__PURE__ */ hashes_utils_oidNist(0x01));
const sha2_sha224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new sha2_SHA224(), 
/* @__PURE__ */ oidNist(0x04))));
const hashes_sha2_sha512 = /* @__PURE__ */ hashes_utils_createHasher(() => new sha2_SHA512(), 
/* @__PURE__ */ hashes_utils_oidNist(0x03));
const hashes_sha2_sha384 = /* @__PURE__ */ hashes_utils_createHasher(() => new sha2_SHA384(), 
/* @__PURE__ */ hashes_utils_oidNist(0x02));
const sha2_sha512_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new sha2_SHA512_256(), 
/* @__PURE__ */ oidNist(0x06))));
const sha2_sha512_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createHasher(() => new sha2_SHA512_224(), 
/* @__PURE__ */ oidNist(0x05))));
//# sourceMappingURL=sha2.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/utils.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */


const utils_0n = /* @__PURE__ */ BigInt(0);
const _1n = /* @__PURE__ */ BigInt(1);
function curves_utils_abool(value, title = '') {
	if (typeof value !== 'boolean') {
		const prefix = title && `"${title}" `;
		throw new Error(prefix + 'expected boolean, got type=' + typeof value);
	}
	return value;
}
// Used in weierstrass, der
function utils_abignumber(n) {
	if (typeof n === 'bigint') {
		if (!isPosBig(n))
			throw new Error('positive bigint expected, got ' + n);
	}
	else
		hashes_utils_anumber(n);
	return n;
}
function utils_asafenumber(value, title = '') {
	if (!Number.isSafeInteger(value)) {
		const prefix = title && `"${title}" `;
		throw new Error(prefix + 'expected safe integer, got type=' + typeof value);
	}
}
function numberToHexUnpadded(num) {
	const hex = utils_abignumber(num).toString(16);
	return hex.length & 1 ? '0' + hex : hex;
}
function utils_hexToNumber(hex) {
	if (typeof hex !== 'string')
		throw new Error('hex string expected, got ' + typeof hex);
	return hex === '' ? utils_0n : BigInt('0x' + hex); // Big Endian
}
// BE: Big Endian, LE: Little Endian
function curves_utils_bytesToNumberBE(bytes) {
	return utils_hexToNumber(hashes_utils_bytesToHex(bytes));
}
function bytesToNumberLE(bytes) {
	return utils_hexToNumber(hashes_utils_bytesToHex(curves_utils_copyBytes(hashes_utils_abytes(bytes)).reverse()));
}
function utils_numberToBytesBE(n, len) {
	hashes_utils_anumber(len);
	n = utils_abignumber(n);
	const res = hashes_utils_hexToBytes(n.toString(16).padStart(len * 2, '0'));
	if (res.length !== len)
		throw new Error('number too large');
	return res;
}
function numberToBytesLE(n, len) {
	return utils_numberToBytesBE(n, len).reverse();
}
// Unpadded, rarely used
function numberToVarBytesBE(n) {
	return hexToBytes_(numberToHexUnpadded(utils_abignumber(n)));
}
// Compares 2 u8a-s in kinda constant time
function curves_utils_equalBytes(a, b) {
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
function curves_utils_copyBytes(bytes) {
	return Uint8Array.from(bytes);
}
function utils_asciiToBytes(ascii) {
	return Uint8Array.from(ascii, (c, i) => {
		const charCode = c.charCodeAt(0);
		if (c.length !== 1 || charCode > 127) {
			throw new Error(`string contains non-ASCII character "${ascii[i]}" with code ${charCode} at position ${i}`);
		}
		return charCode;
	});
}
// Is positive bigint
const isPosBig = (n) => typeof n === 'bigint' && utils_0n <= n;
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
		throw new Error('expected valid ' + title + ': ' + min + ' <= n < ' + max + ', got ' + n);
}
// Bit operations
function utils_bitLen(n) {
	let len;
	for (len = 0; n > utils_0n; n >>= _1n, len += 1)
		;
	return len;
}
function bitGet(n, pos) {
	return (n >> BigInt(pos)) & _1n;
}
function bitSet(n, pos, value) {
	return n | ((value ? _1n : utils_0n) << BigInt(pos));
}
const utils_bitMask = (n) => (_1n << BigInt(n)) - _1n;
function createHmacDrbg(hashLen, qByteLen, hmacFn) {
	hashes_utils_anumber(hashLen, 'hashLen');
	hashes_utils_anumber(qByteLen, 'qByteLen');
	if (typeof hmacFn !== 'function')
		throw new Error('hmacFn must be a function');
	const u8n = (len) => new Uint8Array(len); // creates Uint8Array
	const NULL = Uint8Array.of();
	const byte0 = Uint8Array.of(0x00);
	const byte1 = Uint8Array.of(0x01);
	const _maxDrbgIters = 1000;
	// Step B, Step C: set hashLen to 8*ceil(hlen/8)
	let v = u8n(hashLen); // Minimal non-full-spec HMAC-DRBG from NIST 800-90 for RFC6979 sigs.
	let k = u8n(hashLen); // Steps B and C of RFC6979 3.2: set hashLen, in our case always same
	let i = 0; // Iterations counter, will throw when over 1000
	const reset = () => {
		v.fill(1);
		k.fill(0);
		i = 0;
	};
	const h = (...msgs) => hmacFn(k, hashes_utils_concatBytes(v, ...msgs)); // hmac(k)(v, ...values)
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
		return hashes_utils_concatBytes(...out);
	};
	const genUntil = (seed, pred) => {
		reset();
		reseed(seed); // Steps D-G
		let res = undefined; // Step H: grind until k is in [1..n-1]
		while (!(res = pred(gen())))
			reseed();
		reset();
		return res;
	};
	return genUntil;
}
function utils_validateObject(object, fields = {}, optFields = {}) {
	if (!object || typeof object !== 'object')
		throw new Error('expected valid options object');
	function checkField(fieldName, expectedType, isOpt) {
		const val = object[fieldName];
		if (isOpt && val === undefined)
			return;
		const current = typeof val;
		if (current !== expectedType || val === null)
			throw new Error(`param "${fieldName}" is invalid: expected ${expectedType}, got ${current}`);
	}
	const iter = (f, isOpt) => Object.entries(f).forEach(([k, v]) => checkField(k, v, isOpt));
	iter(fields, false);
	iter(optFields, true);
}
const notImplemented = () => {
	throw new Error('not implemented');
};
function memoized(fn) {
	const map = new WeakMap();
	return (arg, ...args) => {
		const val = map.get(arg);
		if (val !== undefined)
			return val;
		const computed = fn(arg, ...args);
		map.set(arg, computed);
		return computed;
	};
}
//# sourceMappingURL=utils.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/modular.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */

// Numbers aren't used in x25519 / x448 builds
// prettier-ignore
const modular_0n = /* @__PURE__ */ BigInt(0), modular_1n = /* @__PURE__ */ BigInt(1), _2n = /* @__PURE__ */ BigInt(2);
// prettier-ignore
const _3n = /* @__PURE__ */ BigInt(3), _4n = /* @__PURE__ */ BigInt(4), _5n = /* @__PURE__ */ BigInt(5);
// prettier-ignore
const _7n = /* @__PURE__ */ BigInt(7), _8n = /* @__PURE__ */ BigInt(8), _9n = /* @__PURE__ */ BigInt(9);
const _16n = /* @__PURE__ */ BigInt(16);
// Calculates a modulo b
function modular_mod(a, b) {
	const result = a % b;
	return result >= modular_0n ? result : b + result;
}
function pow(num, power, modulo) {
	return FpPow(Field(modulo), num, power);
}
function pow2(x, power, modulo) {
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
	if (modulo <= modular_0n)
		throw new Error('invert: expected positive modulus, got ' + modulo);
	// Fermat's little theorem "CT-like" version inv(n) = n^(m-2) mod m is 30x slower.
	let a = modular_mod(number, modulo);
	let b = modulo;
	// prettier-ignore
	let x = modular_0n, y = modular_1n, u = modular_1n, v = modular_0n;
	while (a !== modular_0n) {
		// JIT applies optimization if those two lines follow each other
		const q = b / a;
		const r = b % a;
		const m = x - u * q;
		const n = y - v * q;
		// prettier-ignore
		b = a, a = r, x = u, y = v, u = m, v = n;
	}
	const gcd = b;
	if (gcd !== modular_1n)
		throw new Error('invert: does not exist');
	return modular_mod(x, modulo);
}
function assertIsSquare(Fp, root, n) {
	if (!Fp.eql(Fp.sqr(root), n))
		throw new Error('Cannot find square root');
}
// Not all roots are possible! Example which will throw:
// const NUM =
// n = 72057594037927816n;
// Fp = Field(BigInt('0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab'));
function sqrt3mod4(Fp, n) {
	const p1div4 = (Fp.ORDER + modular_1n) / _4n;
	const root = Fp.pow(n, p1div4);
	assertIsSquare(Fp, root, n);
	return root;
}
function sqrt5mod8(Fp, n) {
	const p5div8 = (Fp.ORDER - _5n) / _8n;
	const n2 = Fp.mul(n, _2n);
	const v = Fp.pow(n2, p5div8);
	const nv = Fp.mul(n, v);
	const i = Fp.mul(Fp.mul(nv, _2n), v);
	const root = Fp.mul(nv, Fp.sub(i, Fp.ONE));
	assertIsSquare(Fp, root, n);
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
	return (Fp, n) => {
		let tv1 = Fp.pow(n, c4); //  1. tv1 = x^c4
		let tv2 = Fp.mul(tv1, c1); //  2. tv2 = c1 * tv1
		const tv3 = Fp.mul(tv1, c2); //  3. tv3 = c2 * tv1
		const tv4 = Fp.mul(tv1, c3); //  4. tv4 = c3 * tv1
		const e1 = Fp.eql(Fp.sqr(tv2), n); //  5.  e1 = (tv2^2) == x
		const e2 = Fp.eql(Fp.sqr(tv3), n); //  6.  e2 = (tv3^2) == x
		tv1 = Fp.cmov(tv1, tv2, e1); //  7. tv1 = CMOV(tv1, tv2, e1)  # Select tv2 if (tv2^2) == x
		tv2 = Fp.cmov(tv4, tv3, e2); //  8. tv2 = CMOV(tv4, tv3, e2)  # Select tv3 if (tv3^2) == x
		const e3 = Fp.eql(Fp.sqr(tv2), n); //  9.  e3 = (tv2^2) == x
		const root = Fp.cmov(tv1, tv2, e3); // 10.  z = CMOV(tv1, tv2, e3)   # Select sqrt from tv1 & tv2
		assertIsSquare(Fp, root, n);
		return root;
	};
}
function tonelliShanks(P) {
	// Initialization (precomputation).
	// Caching initialization could boost perf by 7%.
	if (P < _3n)
		throw new Error('sqrt is not defined for small field');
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
		if (Fp.is0(n))
			return n;
		// Check if n is a quadratic residue using Legendre symbol
		if (FpLegendre(Fp, n) !== 1)
			throw new Error('Cannot find square root');
		// Initialize variables for the main loop
		let M = S;
		let c = Fp.mul(Fp.ONE, cc); // c = z^Q, move cc from field _Fp into field Fp
		let t = Fp.pow(n, Q); // t = n^Q, first guess at the fudge factor
		let R = Fp.pow(n, Q1div2); // R = n^((Q+1)/2), first guess at the square root
		// Main loop
		// while t != 1
		while (!Fp.eql(t, Fp.ONE)) {
			if (Fp.is0(t))
				return Fp.ZERO; // if t=0 return R=0
			let i = 1;
			// Find the smallest i >= 1 such that t^(2^i) \u2261 1 (mod P)
			let t_tmp = Fp.sqr(t); // t^(2^1)
			while (!Fp.eql(t_tmp, Fp.ONE)) {
				i++;
				t_tmp = Fp.sqr(t_tmp); // t^(2^2)...
				if (i === M)
					throw new Error('Cannot find square root');
			}
			// Calculate the exponent for b: 2^(M - i - 1)
			const exponent = modular_1n << BigInt(M - i - 1); // bigint is important
			const b = Fp.pow(c, exponent); // b = 2^(M - i - 1)
			// Update variables
			M = i;
			c = Fp.sqr(b); // c = b^2
			t = Fp.mul(t, c); // t = (t * b^2)
			R = Fp.mul(R, b); // R = R*b
		}
		return R;
	};
}
function FpSqrt(P) {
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
// Little-endian check for first LE bit (last BE bit);
const isNegativeLE = (num, modulo) => (modular_mod(num, modulo) & modular_1n) === modular_1n;
// prettier-ignore
const FIELD_FIELDS = [
	'create', 'isValid', 'is0', 'neg', 'inv', 'sqrt', 'sqr',
	'eql', 'add', 'sub', 'mul', 'pow', 'div',
	'addN', 'subN', 'mulN', 'sqrN'
];
function modular_validateField(field) {
	const initial = {
		ORDER: 'bigint',
		BYTES: 'number',
		BITS: 'number',
	};
	const opts = FIELD_FIELDS.reduce((map, val) => {
		map[val] = 'function';
		return map;
	}, initial);
	utils_validateObject(field, opts);
	// const max = 16384;
	// if (field.BYTES < 1 || field.BYTES > max) throw new Error('invalid field');
	// if (field.BITS < 1 || field.BITS > 8 * max) throw new Error('invalid field');
	return field;
}
// Generic field functions
function FpPow(Fp, num, power) {
	if (power < modular_0n)
		throw new Error('invalid exponent, negatives unsupported');
	if (power === modular_0n)
		return Fp.ONE;
	if (power === modular_1n)
		return num;
	let p = Fp.ONE;
	let d = num;
	while (power > modular_0n) {
		if (power & modular_1n)
			p = Fp.mul(p, d);
		d = Fp.sqr(d);
		power >>= modular_1n;
	}
	return p;
}
function modular_FpInvertBatch(Fp, nums, passZero = false) {
	const inverted = new Array(nums.length).fill(passZero ? Fp.ZERO : undefined);
	// Walk from first to last, multiply them by each other MOD p
	const multipliedAcc = nums.reduce((acc, num, i) => {
		if (Fp.is0(num))
			return acc;
		inverted[i] = acc;
		return Fp.mul(acc, num);
	}, Fp.ONE);
	// Invert last element
	const invertedAcc = Fp.inv(multipliedAcc);
	// Walk from last to first, multiply them by inverted each other MOD p
	nums.reduceRight((acc, num, i) => {
		if (Fp.is0(num))
			return acc;
		inverted[i] = Fp.mul(acc, inverted[i]);
		return Fp.mul(acc, num);
	}, invertedAcc);
	return inverted;
}
// TODO: remove
function FpDiv(Fp, lhs, rhs) {
	return Fp.mul(lhs, typeof rhs === 'bigint' ? invert(rhs, Fp.ORDER) : Fp.inv(rhs));
}
function FpLegendre(Fp, n) {
	// We can use 3rd argument as optional cache of this value
	// but seems unneeded for now. The operation is very fast.
	const p1mod2 = (Fp.ORDER - modular_1n) / _2n;
	const powered = Fp.pow(n, p1mod2);
	const yes = Fp.eql(powered, Fp.ONE);
	const zero = Fp.eql(powered, Fp.ZERO);
	const no = Fp.eql(powered, Fp.neg(Fp.ONE));
	if (!yes && !zero && !no)
		throw new Error('invalid Legendre symbol result');
	return yes ? 1 : zero ? 0 : -1;
}
// This function returns True whenever the value x is a square in the field F.
function FpIsSquare(Fp, n) {
	const l = FpLegendre(Fp, n);
	return l === 1;
}
// CURVE.n lengths
function nLength(n, nBitLength) {
	// Bit size, byte size of CURVE.n
	if (nBitLength !== undefined)
		hashes_utils_anumber(nBitLength);
	const _nBitLength = nBitLength !== undefined ? nBitLength : n.toString(2).length;
	const nByteLength = Math.ceil(_nBitLength / 8);
	return { nBitLength: _nBitLength, nByteLength };
}
class _Field {
	ORDER;
	BITS;
	BYTES;
	isLE;
	ZERO = modular_0n;
	ONE = modular_1n;
	_lengths;
	_sqrt; // cached sqrt
	_mod;
	constructor(ORDER, opts = {}) {
		if (ORDER <= modular_0n)
			throw new Error('invalid field: expected ORDER > 0, got ' + ORDER);
		let _nbitLength = undefined;
		this.isLE = false;
		if (opts != null && typeof opts === 'object') {
			if (typeof opts.BITS === 'number')
				_nbitLength = opts.BITS;
			if (typeof opts.sqrt === 'function')
				this.sqrt = opts.sqrt;
			if (typeof opts.isLE === 'boolean')
				this.isLE = opts.isLE;
			if (opts.allowedLengths)
				this._lengths = opts.allowedLengths?.slice();
			if (typeof opts.modFromBytes === 'boolean')
				this._mod = opts.modFromBytes;
		}
		const { nBitLength, nByteLength } = nLength(ORDER, _nbitLength);
		if (nByteLength > 2048)
			throw new Error('invalid field: expected ORDER of <= 2048 bytes');
		this.ORDER = ORDER;
		this.BITS = nBitLength;
		this.BYTES = nByteLength;
		this._sqrt = undefined;
		Object.preventExtensions(this);
	}
	create(num) {
		return modular_mod(num, this.ORDER);
	}
	isValid(num) {
		if (typeof num !== 'bigint')
			throw new Error('invalid field element: expected bigint, got ' + typeof num);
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
		return FpPow(this, num, power);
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
		// Caching _sqrt speeds up sqrt9mod16 by 5x and tonneli-shanks by 10%
		if (!this._sqrt)
			this._sqrt = FpSqrt(this.ORDER);
		return this._sqrt(this, num);
	}
	toBytes(num) {
		return this.isLE ? numberToBytesLE(num, this.BYTES) : utils_numberToBytesBE(num, this.BYTES);
	}
	fromBytes(bytes, skipValidation = false) {
		hashes_utils_abytes(bytes);
		const { _lengths: allowedLengths, BYTES, isLE, ORDER, _mod: modFromBytes } = this;
		if (allowedLengths) {
			if (!allowedLengths.includes(bytes.length) || bytes.length > BYTES) {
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
		// NOTE: we don't validate scalar here, please use isValid. This done such way because some
		// protocol may allow non-reduced scalar that reduced later or changed some other way.
		return scalar;
	}
	// TODO: we don't need it here, move out to separate fn
	invertBatch(lst) {
		return modular_FpInvertBatch(this, lst);
	}
	// We can't move this out because Fp6, Fp12 implement it
	// and it's unclear what to return in there.
	cmov(a, b, condition) {
		return condition ? b : a;
	}
}
function Field(ORDER, opts = {}) {
	return new _Field(ORDER, opts);
}
// Generic random scalar, we can do same for other fields if via Fp2.mul(Fp2.ONE, Fp2.random)?
// This allows unsafe methods like ignore bias or zero. These unsafe, but often used in different protocols (if deterministic RNG).
// which mean we cannot force this via opts.
// Not sure what to do with randomBytes, we can accept it inside opts if wanted.
// Probably need to export getMinHashLength somewhere?
// random(bytes?: Uint8Array, unsafeAllowZero = false, unsafeAllowBias = false) {
//   const LEN = !unsafeAllowBias ? getMinHashLength(ORDER) : BYTES;
//   if (bytes === undefined) bytes = randomBytes(LEN); // _opts.randomBytes?
//   const num = isLE ? bytesToNumberLE(bytes) : bytesToNumberBE(bytes);
//   // `mod(x, 11)` can sometimes produce 0. `mod(x, 10) + 1` is the same, but no 0
//   const reduced = unsafeAllowZero ? mod(num, ORDER) : mod(num, ORDER - _1n) + _1n;
//   return reduced;
// },
function FpSqrtOdd(Fp, elm) {
	if (!Fp.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = Fp.sqrt(elm);
	return Fp.isOdd(root) ? root : Fp.neg(root);
}
function modular_FpSqrtEven(Fp, elm) {
	if (!Fp.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = Fp.sqrt(elm);
	return Fp.isOdd(root) ? Fp.neg(root) : root;
}
function getFieldBytesLength(fieldOrder) {
	if (typeof fieldOrder !== 'bigint')
		throw new Error('field order must be bigint');
	const bitLength = fieldOrder.toString(2).length;
	return Math.ceil(bitLength / 8);
}
function getMinHashLength(fieldOrder) {
	const length = getFieldBytesLength(fieldOrder);
	return length + Math.ceil(length / 2);
}
function mapHashToField(key, fieldOrder, isLE = false) {
	hashes_utils_abytes(key);
	const len = key.length;
	const fieldLen = getFieldBytesLength(fieldOrder);
	const minLen = getMinHashLength(fieldOrder);
	// No small numbers: need to understand bias story. No huge numbers: easier to detect JS timings.
	if (len < 16 || len < minLen || len > 1024)
		throw new Error('expected ' + minLen + '-1024 bytes of input, got ' + len);
	const num = isLE ? bytesToNumberLE(key) : curves_utils_bytesToNumberBE(key);
	// `mod(x, 11)` can sometimes produce 0. `mod(x, 10) + 1` is the same, but no 0
	const reduced = modular_mod(num, fieldOrder - modular_1n) + modular_1n;
	return isLE ? numberToBytesLE(reduced, fieldLen) : utils_numberToBytesBE(reduced, fieldLen);
}
//# sourceMappingURL=modular.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/curve.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */


const curve_0n = /* @__PURE__ */ BigInt(0);
const curve_1n = /* @__PURE__ */ BigInt(1);
function negateCt(condition, item) {
	const neg = item.negate();
	return condition ? neg : item;
}
function normalizeZ(c, points) {
	const invertedZs = modular_FpInvertBatch(c.Fp, points.map((p) => p.Z));
	return points.map((p, i) => c.fromAffine(p.toAffine(invertedZs[i])));
}
function validateW(W, bits) {
	if (!Number.isSafeInteger(W) || W <= 0 || W > bits)
		throw new Error('invalid window size, expected [1..' + bits + '], got W=' + W);
}
function calcWOpts(W, scalarBits) {
	validateW(W, scalarBits);
	const windows = Math.ceil(scalarBits / W) + 1; // W=8 33. Not 32, because we skip zero
	const windowSize = 2 ** (W - 1); // W=8 128. Not 256, because we skip zero
	const maxNumber = 2 ** W; // W=8 256
	const mask = utils_bitMask(W); // W=8 255 == mask 0b11111111
	const shiftBy = BigInt(W); // W=8 8
	return { windows, windowSize, mask, maxNumber, shiftBy };
}
function calcOffsets(n, window, wOpts) {
	const { windowSize, mask, maxNumber, shiftBy } = wOpts;
	let wbits = Number(n & mask); // extract W bits.
	let nextN = n >> shiftBy; // shift number by W bits.
	// What actually happens here:
	// const highestBit = Number(mask ^ (mask >> 1n));
	// let wbits2 = wbits - 1; // skip zero
	// if (wbits2 & highestBit) { wbits2 ^= Number(mask); // (~);
	// split if bits > max: +224 => 256-32
	if (wbits > windowSize) {
		// we skip zero, which means instead of `>= size-1`, we do `> size`
		wbits -= maxNumber; // -32, can be maxNumber - wbits, but then we need to set isNeg here.
		nextN += curve_1n; // +256 (carry)
	}
	const offsetStart = window * windowSize;
	const offset = offsetStart + Math.abs(wbits) - 1; // -1 because we skip zero
	const isZero = wbits === 0; // is current window slice a 0?
	const isNeg = wbits < 0; // is current window slice negative?
	const isNegF = window % 2 !== 0; // fake random statement for noise
	const offsetF = offsetStart; // fake offset for noise
	return { nextN, offset, isZero, isNeg, isNegF, offsetF };
}
function validateMSMPoints(points, c) {
	if (!Array.isArray(points))
		throw new Error('array expected');
	points.forEach((p, i) => {
		if (!(p instanceof c))
			throw new Error('invalid point at index ' + i);
	});
}
function validateMSMScalars(scalars, field) {
	if (!Array.isArray(scalars))
		throw new Error('array of scalars expected');
	scalars.forEach((s, i) => {
		if (!field.isValid(s))
			throw new Error('invalid scalar at index ' + i);
	});
}
// Since points in different groups cannot be equal (different object constructor),
// we can have single place to store precomputes.
// Allows to make points frozen / immutable.
const pointPrecomputes = new WeakMap();
const pointWindowSizes = new WeakMap();
function getW(P) {
	// To disable precomputes:
	// return 1;
	return pointWindowSizes.get(P) || 1;
}
function assert0(n) {
	if (n !== curve_0n)
		throw new Error('invalid wNAF');
}
class wNAF {
	BASE;
	ZERO;
	Fn;
	bits;
	// Parametrized with a given Point class (not individual point)
	constructor(Point, bits) {
		this.BASE = Point.BASE;
		this.ZERO = Point.ZERO;
		this.Fn = Point.Fn;
		this.bits = bits;
	}
	// non-const time multiplication ladder
	_unsafeLadder(elm, n, p = this.ZERO) {
		let d = elm;
		while (n > curve_0n) {
			if (n & curve_1n)
				p = p.add(d);
			d = d.double();
			n >>= curve_1n;
		}
		return p;
	}
	precomputeWindow(point, W) {
		const { windows, windowSize } = calcWOpts(W, this.bits);
		const points = [];
		let p = point;
		let base = p;
		for (let window = 0; window < windows; window++) {
			base = p;
			points.push(base);
			// i=1, bc we skip 0
			for (let i = 1; i < windowSize; i++) {
				base = base.add(p);
				points.push(base);
			}
			p = base.double();
		}
		return points;
	}
	wNAF(W, precomputes, n) {
		// Scalar should be smaller than field order
		if (!this.Fn.isValid(n))
			throw new Error('invalid scalar');
		// Accumulators
		let p = this.ZERO;
		let f = this.BASE;
		// This code was first written with assumption that 'f' and 'p' will never be infinity point:
		// since each addition is multiplied by 2 ** W, it cannot cancel each other. However,
		// there is negate now: it is possible that negated element from low value
		// would be the same as high element, which will create carry into next window.
		// It's not obvious how this can fail, but still worth investigating later.
		const wo = calcWOpts(W, this.bits);
		for (let window = 0; window < wo.windows; window++) {
			// (n === _0n) is handled and not early-exited. isEven and offsetF are used for noise
			const { nextN, offset, isZero, isNeg, isNegF, offsetF } = calcOffsets(n, window, wo);
			n = nextN;
			if (isZero) {
				// bits are 0: add garbage to fake point
				// Important part for const-time getPublicKey: add random "noise" point to f.
				f = f.add(negateCt(isNegF, precomputes[offsetF]));
			}
			else {
				// bits are 1: add to result point
				p = p.add(negateCt(isNeg, precomputes[offset]));
			}
		}
		assert0(n);
		// Return both real and fake points: JIT won't eliminate f.
		// At this point there is a way to F be infinity-point even if p is not,
		// which makes it less const-time: around 1 bigint multiply.
		return { p, f };
	}
	wNAFUnsafe(W, precomputes, n, acc = this.ZERO) {
		const wo = calcWOpts(W, this.bits);
		for (let window = 0; window < wo.windows; window++) {
			if (n === curve_0n)
				break; // Early-exit, skip 0 value
			const { nextN, offset, isZero, isNeg } = calcOffsets(n, window, wo);
			n = nextN;
			if (isZero) {
				// Window bits are 0: skip processing.
				// Move to next window.
				continue;
			}
			else {
				const item = precomputes[offset];
				acc = acc.add(isNeg ? item.negate() : item); // Re-using acc allows to save adds in MSM
			}
		}
		assert0(n);
		return acc;
	}
	getPrecomputes(W, point, transform) {
		// Calculate precomputes on a first run, reuse them after
		let comp = pointPrecomputes.get(point);
		if (!comp) {
			comp = this.precomputeWindow(point, W);
			if (W !== 1) {
				// Doing transform outside of if brings 15% perf hit
				if (typeof transform === 'function')
					comp = transform(comp);
				pointPrecomputes.set(point, comp);
			}
		}
		return comp;
	}
	cached(point, scalar, transform) {
		const W = getW(point);
		return this.wNAF(W, this.getPrecomputes(W, point, transform), scalar);
	}
	unsafe(point, scalar, transform, prev) {
		const W = getW(point);
		if (W === 1)
			return this._unsafeLadder(point, scalar, prev); // For W=1 ladder is ~x2 faster
		return this.wNAFUnsafe(W, this.getPrecomputes(W, point, transform), scalar, prev);
	}
	// We calculate precomputes for elliptic curve point multiplication
	// using windowed method. This specifies window size and
	// stores precomputed values. Usually only base point would be precomputed.
	createCache(P, W) {
		validateW(W, this.bits);
		pointWindowSizes.set(P, W);
		pointPrecomputes.delete(P);
	}
	hasCache(elm) {
		return getW(elm) !== 1;
	}
}
function mulEndoUnsafe(Point, point, k1, k2) {
	let acc = point;
	let p1 = Point.ZERO;
	let p2 = Point.ZERO;
	while (k1 > curve_0n || k2 > curve_0n) {
		if (k1 & curve_1n)
			p1 = p1.add(acc);
		if (k2 & curve_1n)
			p2 = p2.add(acc);
		acc = acc.double();
		k1 >>= curve_1n;
		k2 >>= curve_1n;
	}
	return { p1, p2 };
}
function pippenger(c, points, scalars) {
	// If we split scalars by some window (let's say 8 bits), every chunk will only
	// take 256 buckets even if there are 4096 scalars, also re-uses double.
	// TODO:
	// - https://eprint.iacr.org/2024/750.pdf
	// - https://tches.iacr.org/index.php/TCHES/article/view/10287
	// 0 is accepted in scalars
	const fieldN = c.Fn;
	validateMSMPoints(points, c);
	validateMSMScalars(scalars, fieldN);
	const plength = points.length;
	const slength = scalars.length;
	if (plength !== slength)
		throw new Error('arrays of points and scalars must have equal length');
	// if (plength === 0) throw new Error('array must be of length >= 2');
	const zero = c.ZERO;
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
function precomputeMSMUnsafe(c, points, windowSize) {
	const fieldN = c.Fn;
	validateW(windowSize, fieldN.BITS);
	validateMSMPoints(points, c);
	const zero = c.ZERO;
	const tableSize = 2 ** windowSize - 1; // table size (without zero)
	const chunks = Math.ceil(fieldN.BITS / windowSize); // chunks of item
	const MASK = bitMask(windowSize);
	const tables = points.map((p) => {
		const res = [];
		for (let i = 0, acc = p; i < tableSize; i++) {
			res.push(acc);
			acc = acc.add(p);
		}
		return res;
	});
	return (scalars) => {
		validateMSMScalars(scalars, fieldN);
		if (scalars.length > points.length)
			throw new Error('array of scalars must be smaller than array of points');
		let res = zero;
		for (let i = 0; i < chunks; i++) {
			// No need to double if accumulator is still zero.
			if (res !== zero)
				for (let j = 0; j < windowSize; j++)
					res = res.double();
			const shiftBy = BigInt(chunks * windowSize - (i + 1) * windowSize);
			for (let j = 0; j < scalars.length; j++) {
				const n = scalars[j];
				const curr = Number((n >> shiftBy) & MASK);
				if (!curr)
					continue; // skip zero scalars chunks
				res = res.add(tables[j][curr - 1]);
			}
		}
		return res;
	};
}
function createField(order, field, isLE) {
	if (field) {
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
	if (FpFnLE === undefined)
		FpFnLE = type === 'edwards';
	if (!CURVE || typeof CURVE !== 'object')
		throw new Error(`expected valid ${type} CURVE object`);
	for (const p of ['p', 'n', 'h']) {
		const val = CURVE[p];
		if (!(typeof val === 'bigint' && val > curve_0n))
			throw new Error(`CURVE.${p} must be positive bigint`);
	}
	const Fp = createField(CURVE.p, curveOpts.Fp, FpFnLE);
	const Fn = createField(CURVE.n, curveOpts.Fn, FpFnLE);
	const _b = type === 'weierstrass' ? 'b' : 'd';
	const params = ['Gx', 'Gy', 'a', _b];
	for (const p of params) {
		// @ts-ignore
		if (!Fp.isValid(CURVE[p]))
			throw new Error(`CURVE.${p} must be valid field element of CURVE.Fp`);
	}
	CURVE = Object.freeze(Object.assign({}, CURVE));
	return { CURVE, Fp, Fn };
}
function createKeygen(randomSecretKey, getPublicKey) {
	return function keygen(seed) {
		const secretKey = randomSecretKey(seed);
		return { secretKey, publicKey: getPublicKey(secretKey) };
	};
}
//# sourceMappingURL=curve.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/edwards.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const edwards_0n = BigInt(0), edwards_1n = BigInt(1), edwards_2n = BigInt(2), edwards_8n = BigInt(8);
function isEdValidXY(Fp, CURVE, x, y) {
	const x2 = Fp.sqr(x);
	const y2 = Fp.sqr(y);
	const left = Fp.add(Fp.mul(CURVE.a, x2), y2);
	const right = Fp.add(Fp.ONE, Fp.mul(CURVE.d, Fp.mul(x2, y2)));
	return Fp.eql(left, right);
}
function edwards(params, extraOpts = {}) {
	const validated = createCurveFields('edwards', params, extraOpts, extraOpts.FpFnLE);
	const { Fp, Fn } = validated;
	let CURVE = validated.CURVE;
	const { h: cofactor } = CURVE;
	utils_validateObject(extraOpts, {}, { uvRatio: 'function' });
	// Important:
	// There are some places where Fp.BYTES is used instead of nByteLength.
	// So far, everything has been tested with curves of Fp.BYTES == nByteLength.
	// TODO: test and find curves which behave otherwise.
	const MASK = edwards_2n << (BigInt(Fn.BYTES * 8) - edwards_1n);
	const modP = (n) => Fp.create(n); // Function overrides
	// sqrt(u/v)
	const uvRatio = extraOpts.uvRatio ||
		((u, v) => {
			try {
				return { isValid: true, value: Fp.sqrt(Fp.div(u, v)) };
			}
			catch (e) {
				return { isValid: false, value: edwards_0n };
			}
		});
	// Validate whether the passed curve params are valid.
	// equation ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2 should work for generator point.
	if (!isEdValidXY(Fp, CURVE, CURVE.Gx, CURVE.Gy))
		throw new Error('bad curve params: generator point');
	function acoord(title, n, banZero = false) {
		const min = banZero ? edwards_1n : edwards_0n;
		aInRange('coordinate ' + title, n, min, MASK);
		return n;
	}
	function aedpoint(other) {
		if (!(other instanceof Point))
			throw new Error('EdwardsPoint expected');
	}
	// Converts Extended point to default (x, y) coordinates.
	// Can accept precomputed Z^-1 - for example, from invertBatch.
	const toAffineMemo = memoized((p, iz) => {
		const { X, Y, Z } = p;
		const is0 = p.is0();
		if (iz == null)
			iz = is0 ? edwards_8n : Fp.inv(Z); // 8 was chosen arbitrarily
		const x = modP(X * iz);
		const y = modP(Y * iz);
		const zz = Fp.mul(Z, iz);
		if (is0)
			return { x: edwards_0n, y: edwards_1n };
		if (zz !== edwards_1n)
			throw new Error('invZ was invalid');
		return { x, y };
	});
	const assertValidMemo = memoized((p) => {
		const { a, d } = CURVE;
		if (p.is0())
			throw new Error('bad point: ZERO'); // TODO: optimize, with vars below?
		// Equation in affine coordinates: ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2
		// Equation in projective coordinates (X/Z, Y/Z, Z):  (aX\u00b2 + Y\u00b2)Z\u00b2 = Z\u2074 + dX\u00b2Y\u00b2
		const { X, Y, Z, T } = p;
		const X2 = modP(X * X); // X\u00b2
		const Y2 = modP(Y * Y); // Y\u00b2
		const Z2 = modP(Z * Z); // Z\u00b2
		const Z4 = modP(Z2 * Z2); // Z\u2074
		const aX2 = modP(X2 * a); // aX\u00b2
		const left = modP(Z2 * modP(aX2 + Y2)); // (aX\u00b2 + Y\u00b2)Z\u00b2
		const right = modP(Z4 + modP(d * modP(X2 * Y2))); // Z\u2074 + dX\u00b2Y\u00b2
		if (left !== right)
			throw new Error('bad point: equation left != right (1)');
		// In Extended coordinates we also have T, which is x*y=T/Z: check X*Y == Z*T
		const XY = modP(X * Y);
		const ZT = modP(Z * T);
		if (XY !== ZT)
			throw new Error('bad point: equation left != right (2)');
		return true;
	});
	// Extended Point works in extended coordinates: (X, Y, Z, T) \u220b (x=X/Z, y=Y/Z, T=xy).
	// https://en.wikipedia.org/wiki/Twisted_Edwards_curve#Extended_coordinates
	class Point {
		// base / generator point
		static BASE = new Point(CURVE.Gx, CURVE.Gy, edwards_1n, modP(CURVE.Gx * CURVE.Gy));
		// zero / infinity / identity point
		static ZERO = new Point(edwards_0n, edwards_1n, edwards_1n, edwards_0n); // 0, 1, 1, 0
		// math field
		static Fp = Fp;
		// scalar field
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
			return new Point(x, y, edwards_1n, modP(x * y));
		}
		// Uses algo from RFC8032 5.1.3.
		static fromBytes(bytes, zip215 = false) {
			const len = Fp.BYTES;
			const { a, d } = CURVE;
			bytes = curves_utils_copyBytes(hashes_utils_abytes(bytes, len, 'point'));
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
			const y2 = modP(y * y); // denominator is always non-0 mod p.
			const u = modP(y2 - edwards_1n); // u = y\u00b2 - 1
			const v = modP(d * y2 - a); // v = d y\u00b2 + 1.
			let { isValid, value: x } = uvRatio(u, v); // \u221a(u/v)
			if (!isValid)
				throw new Error('bad point: invalid y coordinate');
			const isXOdd = (x & edwards_1n) === edwards_1n; // There are 2 square roots. Use x_0 bit to select proper
			const isLastByteOdd = (lastByte & 0x80) !== 0; // x_0, last bit
			if (!zip215 && x === edwards_0n && isLastByteOdd)
				// if x=0 and x_0 = 1, fail
				throw new Error('bad point: x=0 and x_0=1');
			if (isLastByteOdd !== isXOdd)
				x = modP(-x); // if x_0 != x mod 2, set x = p-x
			return Point.fromAffine({ x, y });
		}
		static fromHex(hex, zip215 = false) {
			return Point.fromBytes(hashes_utils_hexToBytes(hex), zip215);
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 8, isLazy = true) {
			wnaf.createCache(this, windowSize);
			if (!isLazy)
				this.multiply(edwards_2n); // random number
			return this;
		}
		// Useful in fromAffine() - not for fromBytes(), which always created valid points.
		assertValidity() {
			assertValidMemo(this);
		}
		// Compare one point to another.
		equals(other) {
			aedpoint(other);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const { X: X2, Y: Y2, Z: Z2 } = other;
			const X1Z2 = modP(X1 * Z2);
			const X2Z1 = modP(X2 * Z1);
			const Y1Z2 = modP(Y1 * Z2);
			const Y2Z1 = modP(Y2 * Z1);
			return X1Z2 === X2Z1 && Y1Z2 === Y2Z1;
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		negate() {
			// Flips point sign to a negative one (-x, y in affine coords)
			return new Point(modP(-this.X), this.Y, this.Z, modP(-this.T));
		}
		// Fast algo for doubling Extended Point.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#doubling-dbl-2008-hwcd
		// Cost: 4M + 4S + 1*a + 6add + 1*2.
		double() {
			const { a } = CURVE;
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const A = modP(X1 * X1); // A = X12
			const B = modP(Y1 * Y1); // B = Y12
			const C = modP(edwards_2n * modP(Z1 * Z1)); // C = 2*Z12
			const D = modP(a * A); // D = a*A
			const x1y1 = X1 + Y1;
			const E = modP(modP(x1y1 * x1y1) - A - B); // E = (X1+Y1)2-A-B
			const G = D + B; // G = D+B
			const F = G - C; // F = G-C
			const H = D - B; // H = D-B
			const X3 = modP(E * F); // X3 = E*F
			const Y3 = modP(G * H); // Y3 = G*H
			const T3 = modP(E * H); // T3 = E*H
			const Z3 = modP(F * G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		// Fast algo for adding 2 Extended Points.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#addition-add-2008-hwcd
		// Cost: 9M + 1*a + 1*d + 7add.
		add(other) {
			aedpoint(other);
			const { a, d } = CURVE;
			const { X: X1, Y: Y1, Z: Z1, T: T1 } = this;
			const { X: X2, Y: Y2, Z: Z2, T: T2 } = other;
			const A = modP(X1 * X2); // A = X1*X2
			const B = modP(Y1 * Y2); // B = Y1*Y2
			const C = modP(T1 * d * T2); // C = T1*d*T2
			const D = modP(Z1 * Z2); // D = Z1*Z2
			const E = modP((X1 + Y1) * (X2 + Y2) - A - B); // E = (X1+Y1)*(X2+Y2)-A-B
			const F = D - C; // F = D-C
			const G = D + C; // G = D+C
			const H = modP(B - a * A); // H = B-a*A
			const X3 = modP(E * F); // X3 = E*F
			const Y3 = modP(G * H); // Y3 = G*H
			const T3 = modP(E * H); // T3 = E*H
			const Z3 = modP(F * G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		subtract(other) {
			return this.add(other.negate());
		}
		// Constant-time multiplication.
		multiply(scalar) {
			// 1 <= scalar < L
			if (!Fn.isValidNot0(scalar))
				throw new Error('invalid scalar: expected 1 <= sc < curve.n');
			const { p, f } = wnaf.cached(this, scalar, (p) => normalizeZ(Point, p));
			return normalizeZ(Point, [p, f])[0];
		}
		// Non-constant-time multiplication. Uses double-and-add algorithm.
		// It's faster, but should only be used when you don't care about
		// an exposed private key e.g. sig verification.
		// Does NOT allow scalars higher than CURVE.n.
		// Accepts optional accumulator to merge with multiply (important for sparse scalars)
		multiplyUnsafe(scalar, acc = Point.ZERO) {
			// 0 <= scalar < L
			if (!Fn.isValid(scalar))
				throw new Error('invalid scalar: expected 0 <= sc < curve.n');
			if (scalar === edwards_0n)
				return Point.ZERO;
			if (this.is0() || scalar === edwards_1n)
				return this;
			return wnaf.unsafe(this, scalar, (p) => normalizeZ(Point, p), acc);
		}
		// Checks if point is of small order.
		// If you add something to small order point, you will have "dirty"
		// point with torsion component.
		// Multiplies point by cofactor and checks if the result is 0.
		isSmallOrder() {
			return this.multiplyUnsafe(cofactor).is0();
		}
		// Multiplies point by curve order and checks if the result is 0.
		// Returns `false` is the point is dirty.
		isTorsionFree() {
			return wnaf.unsafe(this, CURVE.n).is0();
		}
		// Converts Extended point to default (x, y) coordinates.
		// Can accept precomputed Z^-1 - for example, from invertBatch.
		toAffine(invertedZ) {
			return toAffineMemo(this, invertedZ);
		}
		clearCofactor() {
			if (cofactor === edwards_1n)
				return this;
			return this.multiplyUnsafe(cofactor);
		}
		toBytes() {
			const { x, y } = this.toAffine();
			// Fp.toBytes() allows non-canonical encoding of y (>= p).
			const bytes = Fp.toBytes(y);
			// Each y has 2 valid points: (x, y), (x,-y).
			// When compressing, it's enough to store y and use the last byte to encode sign of x
			bytes[bytes.length - 1] |= x & edwards_1n ? 0x80 : 0;
			return bytes;
		}
		toHex() {
			return hashes_utils_bytesToHex(this.toBytes());
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	const wnaf = new wNAF(Point, Fn.BITS);
	Point.BASE.precompute(8); // Enable precomputes. Slows down first publicKey computation by 20ms.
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
		// no-op for prime-order groups
		return this;
	}
	assertValidity() {
		this.ep.assertValidity();
	}
	toAffine(invertedZ) {
		return this.ep.toAffine(invertedZ);
	}
	toHex() {
		return hashes_utils_bytesToHex(this.toBytes());
	}
	toString() {
		return this.toHex();
	}
	isTorsionFree() {
		return true;
	}
	isSmallOrder() {
		return false;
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
		return this.init(this.ep.precompute(windowSize, isLazy));
	}
}
function eddsa(Point, cHash, eddsaOpts = {}) {
	if (typeof cHash !== 'function')
		throw new Error('"hash" function param is required');
	utils_validateObject(eddsaOpts, {}, {
		adjustScalarBytes: 'function',
		randomBytes: 'function',
		domain: 'function',
		prehash: 'function',
		mapToCurve: 'function',
	});
	const { prehash } = eddsaOpts;
	const { BASE, Fp, Fn } = Point;
	const randomBytes = eddsaOpts.randomBytes || hashes_utils_randomBytes;
	const adjustScalarBytes = eddsaOpts.adjustScalarBytes || ((bytes) => bytes);
	const domain = eddsaOpts.domain ||
		((data, ctx, phflag) => {
			curves_utils_abool(phflag, 'phflag');
			if (ctx.length || phflag)
				throw new Error('Contexts/pre-hash are not supported');
			return data;
		}); // NOOP
	// Little-endian SHA512 with modulo n
	function modN_LE(hash) {
		return Fn.create(bytesToNumberLE(hash)); // Not Fn.fromBytes: it has length limit
	}
	// Get the hashed private scalar per RFC8032 5.1.5
	function getPrivateScalar(key) {
		const len = lengths.secretKey;
		hashes_utils_abytes(key, lengths.secretKey, 'secretKey');
		// Hash private key with curve's hash function to produce uniformingly random input
		// Check byte lengths: ensure(64, h(ensure(32, key)))
		const hashed = hashes_utils_abytes(cHash(key), 2 * len, 'hashedSecretKey');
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
	// int('LE', SHA512(dom2(F, C) || msgs)) mod N
	function hashDomainToScalar(context = Uint8Array.of(), ...msgs) {
		const msg = hashes_utils_concatBytes(...msgs);
		return modN_LE(cHash(domain(msg, hashes_utils_abytes(context, undefined, 'context'), !!prehash)));
	}
	function sign(msg, secretKey, options = {}) {
		msg = hashes_utils_abytes(msg, undefined, 'message');
		if (prehash)
			msg = prehash(msg); // for ed25519ph etc.
		const { prefix, scalar, pointBytes } = getExtendedPublicKey(secretKey);
		const r = hashDomainToScalar(options.context, prefix, msg); // r = dom2(F, C) || prefix || PH(M)
		const R = BASE.multiply(r).toBytes(); // R = rG
		const k = hashDomainToScalar(options.context, R, pointBytes, msg); // R || A || PH(M)
		const s = Fn.create(r + k * scalar); // S = (r + k * s) mod L
		if (!Fn.isValid(s))
			throw new Error('sign failed: invalid s'); // 0 <= s < L
		const rs = hashes_utils_concatBytes(R, Fn.toBytes(s));
		return hashes_utils_abytes(rs, lengths.signature, 'result');
	}
	// verification rule is either zip215 or rfc8032 / nist186-5. Consult fromHex:
	const verifyOpts = { zip215: true };
	function verify(sig, msg, publicKey, options = verifyOpts) {
		const { context, zip215 } = options;
		const len = lengths.signature;
		sig = hashes_utils_abytes(sig, len, 'signature');
		msg = hashes_utils_abytes(msg, undefined, 'message');
		publicKey = hashes_utils_abytes(publicKey, lengths.publicKey, 'publicKey');
		if (zip215 !== undefined)
			curves_utils_abool(zip215, 'zip215');
		if (prehash)
			msg = prehash(msg); // for ed25519ph, etc
		const mid = len / 2;
		const r = sig.subarray(0, mid);
		const s = bytesToNumberLE(sig.subarray(mid, len));
		let A, R, SB;
		try {
			// zip215=true is good for consensus-critical apps. =false follows RFC8032 / NIST186-5.
			// zip215=true:  0 <= y < MASK (2^256 for ed25519)
			// zip215=false: 0 <= y < P (2^255-19 for ed25519)
			A = Point.fromBytes(publicKey, zip215);
			R = Point.fromBytes(r, zip215);
			SB = BASE.multiplyUnsafe(s); // 0 <= s < l is done inside
		}
		catch (error) {
			return false;
		}
		if (!zip215 && A.isSmallOrder())
			return false; // zip215 allows public keys of small order
		const k = hashDomainToScalar(context, R.toBytes(), A.toBytes(), msg);
		const RkA = R.add(A.multiplyUnsafe(k));
		// Extended group equation
		// [8][S]B = [8]R + [8][k]A'
		return RkA.subtract(SB).clearCofactor().is0();
	}
	const _size = Fp.BYTES; // 32 for ed25519, 57 for ed448
	const lengths = {
		secretKey: _size,
		publicKey: _size,
		signature: 2 * _size,
		seed: _size,
	};
	function randomSecretKey(seed = randomBytes(lengths.seed)) {
		return hashes_utils_abytes(seed, lengths.seed, 'seed');
	}
	function isValidSecretKey(key) {
		return hashes_utils_isBytes(key) && key.length === Fn.BYTES;
	}
	function isValidPublicKey(key, zip215) {
		try {
			return !!Point.fromBytes(key, zip215);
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
			const { y } = Point.fromBytes(publicKey);
			const size = lengths.publicKey;
			const is25519 = size === 32;
			if (!is25519 && size !== 57)
				throw new Error('only defined for 25519 and 448');
			const u = is25519 ? Fp.div(edwards_1n + y, edwards_1n - y) : Fp.div(y - edwards_1n, y + edwards_1n);
			return Fp.toBytes(u);
		},
		toMontgomerySecret(secretKey) {
			const size = lengths.secretKey;
			hashes_utils_abytes(secretKey, size);
			const hashed = cHash(secretKey.subarray(0, size));
			return adjustScalarBytes(hashed).subarray(0, size);
		},
	};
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
//# sourceMappingURL=edwards.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/hash-to-curve.js


// Octet Stream to Integer. "spec" implementation of os2ip is 2.5x slower vs bytesToNumberBE.
const os2ip = (/* unused pure expression or super */ null && (bytesToNumberBE));
// Integer to Octet Stream (numberToBytesBE)
function i2osp(value, length) {
	utils_asafenumber(value);
	utils_asafenumber(length);
	if (value < 0 || value >= 1 << (8 * length))
		throw new Error('invalid I2OSP input: ' + value);
	const res = Array.from({ length }).fill(0);
	for (let i = length - 1; i >= 0; i--) {
		res[i] = value & 0xff;
		value >>>= 8;
	}
	return new Uint8Array(res);
}
function strxor(a, b) {
	const arr = new Uint8Array(a.length);
	for (let i = 0; i < a.length; i++) {
		arr[i] = a[i] ^ b[i];
	}
	return arr;
}
// User can always use utf8 if they want, by passing Uint8Array.
// If string is passed, we treat it as ASCII: other formats are likely a mistake.
function normDST(DST) {
	if (!hashes_utils_isBytes(DST) && typeof DST !== 'string')
		throw new Error('DST must be Uint8Array or ascii string');
	return typeof DST === 'string' ? utils_asciiToBytes(DST) : DST;
}
function expand_message_xmd(msg, DST, lenInBytes, H) {
	hashes_utils_abytes(msg);
	utils_asafenumber(lenInBytes);
	DST = normDST(DST);
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	if (DST.length > 255)
		DST = H(hashes_utils_concatBytes(utils_asciiToBytes('H2C-OVERSIZE-DST-'), DST));
	const { outputLen: b_in_bytes, blockLen: r_in_bytes } = H;
	const ell = Math.ceil(lenInBytes / b_in_bytes);
	if (lenInBytes > 65535 || ell > 255)
		throw new Error('expand_message_xmd: invalid lenInBytes');
	const DST_prime = hashes_utils_concatBytes(DST, i2osp(DST.length, 1));
	const Z_pad = i2osp(0, r_in_bytes);
	const l_i_b_str = i2osp(lenInBytes, 2); // len_in_bytes_str
	const b = new Array(ell);
	const b_0 = H(hashes_utils_concatBytes(Z_pad, msg, l_i_b_str, i2osp(0, 1), DST_prime));
	b[0] = H(hashes_utils_concatBytes(b_0, i2osp(1, 1), DST_prime));
	for (let i = 1; i <= ell; i++) {
		const args = [strxor(b_0, b[i - 1]), i2osp(i + 1, 1), DST_prime];
		b[i] = H(hashes_utils_concatBytes(...args));
	}
	const pseudo_random_bytes = hashes_utils_concatBytes(...b);
	return pseudo_random_bytes.slice(0, lenInBytes);
}
function expand_message_xof(msg, DST, lenInBytes, k, H) {
	abytes(msg);
	asafenumber(lenInBytes);
	DST = normDST(DST);
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	// DST = H('H2C-OVERSIZE-DST-' || a_very_long_DST, Math.ceil((lenInBytes * k) / 8));
	if (DST.length > 255) {
		const dkLen = Math.ceil((2 * k) / 8);
		DST = H.create({ dkLen }).update(asciiToBytes('H2C-OVERSIZE-DST-')).update(DST).digest();
	}
	if (lenInBytes > 65535 || DST.length > 255)
		throw new Error('expand_message_xof: invalid lenInBytes');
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
	});
	const { p, k, m, hash, expand, DST } = options;
	asafenumber(hash.outputLen, 'valid hash');
	abytes(msg);
	asafenumber(count);
	const log2p = p.toString(2).length;
	const L = Math.ceil((log2p + k) / 8); // section 5.1 of ietf draft link above
	const len_in_bytes = count * m * L;
	let prb; // pseudo_random_bytes
	if (expand === 'xmd') {
		prb = expand_message_xmd(msg, DST, len_in_bytes, hash);
	}
	else if (expand === 'xof') {
		prb = expand_message_xof(msg, DST, len_in_bytes, k, hash);
	}
	else if (expand === '_internal_pass') {
		// for internal tests only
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
	// Make same order as in spec
	const coeff = map.map((i) => Array.from(i).reverse());
	return (x, y) => {
		const [xn, xd, yn, yd] = coeff.map((val) => val.reduce((acc, i) => field.add(field.mul(acc, x), i)));
		// 6.6.3
		// Exceptional cases of iso_map are inputs that cause the denominator of
		// either rational function to evaluate to zero; such cases MUST return
		// the identity point on E.
		const [xd_inv, yd_inv] = FpInvertBatch(field, [xd, yd], true);
		x = field.mul(xn, xd_inv); // xNum / xDen
		y = field.mul(y, field.mul(yn, yd_inv)); // y * (yNum / yDev)
		return { x, y };
	};
}
const _DST_scalar = utils_asciiToBytes('HashToScalar-');
function hash_to_curve_createHasher(Point, mapToCurve, defaults) {
	if (typeof mapToCurve !== 'function')
		throw new Error('mapToCurve() must be defined');
	function map(num) {
		return Point.fromAffine(mapToCurve(num));
	}
	function clear(initial) {
		const P = initial.clearCofactor();
		if (P.equals(Point.ZERO))
			return Point.ZERO; // zero will throw in assert
		P.assertValidity();
		return P;
	}
	return {
		defaults: Object.freeze(defaults),
		Point,
		hashToCurve(msg, options) {
			const opts = Object.assign({}, defaults, options);
			const u = hash_to_field(msg, 2, opts);
			const u0 = map(u[0]);
			const u1 = map(u[1]);
			return clear(u0.add(u1));
		},
		encodeToCurve(msg, options) {
			const optsDst = defaults.encodeDST ? { DST: defaults.encodeDST } : {};
			const opts = Object.assign({}, defaults, optsDst, options);
			const u = hash_to_field(msg, 1, opts);
			const u0 = map(u[0]);
			return clear(u0);
		},
		mapToCurve(scalars) {
			// Curves with m=1 accept only single scalar
			if (defaults.m === 1) {
				if (typeof scalars !== 'bigint')
					throw new Error('expected bigint (m=1)');
				return clear(map([scalars]));
			}
			if (!Array.isArray(scalars))
				throw new Error('expected array of bigints');
			for (const i of scalars)
				if (typeof i !== 'bigint')
					throw new Error('expected array of bigints');
			return clear(map(scalars));
		},
		// hash_to_scalar can produce 0: https://www.rfc-editor.org/errata/eid8393
		// RFC 9380, draft-irtf-cfrg-bbs-signatures-08
		hashToScalar(msg, options) {
			// @ts-ignore
			const N = Point.Fn.ORDER;
			const opts = Object.assign({}, defaults, { p: N, m: 1, DST: _DST_scalar }, options);
			return hash_to_field(msg, 1, opts)[0][0];
		},
	};
}
//# sourceMappingURL=hash-to-curve.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/montgomery.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



const montgomery_0n = BigInt(0);
const montgomery_1n = BigInt(1);
const montgomery_2n = BigInt(2);
function validateOpts(curve) {
	utils_validateObject(curve, {
		adjustScalarBytes: 'function',
		powPminus2: 'function',
	});
	return Object.freeze({ ...curve });
}
function montgomery(curveDef) {
	const CURVE = validateOpts(curveDef);
	const { P, type, adjustScalarBytes, powPminus2, randomBytes: rand } = CURVE;
	const is25519 = type === 'x25519';
	if (!is25519 && type !== 'x448')
		throw new Error('invalid type');
	const randomBytes_ = rand || hashes_utils_randomBytes;
	const montgomeryBits = is25519 ? 255 : 448;
	const fieldLen = is25519 ? 32 : 56;
	const Gu = is25519 ? BigInt(9) : BigInt(5);
	// RFC 7748 #5:
	// The constant a24 is (486662 - 2) / 4 = 121665 for curve25519/X25519 and
	// (156326 - 2) / 4 = 39081 for curve448/X448
	// const a = is25519 ? 156326n : 486662n;
	const a24 = is25519 ? BigInt(121665) : BigInt(39081);
	// RFC: x25519 "the resulting integer is of the form 2^254 plus
	// eight times a value between 0 and 2^251 - 1 (inclusive)"
	// x448: "2^447 plus four times a value between 0 and 2^445 - 1 (inclusive)"
	const minScalar = is25519 ? montgomery_2n ** BigInt(254) : montgomery_2n ** BigInt(447);
	const maxAdded = is25519
		? BigInt(8) * montgomery_2n ** BigInt(251) - montgomery_1n
		: BigInt(4) * montgomery_2n ** BigInt(445) - montgomery_1n;
	const maxScalar = minScalar + maxAdded + montgomery_1n; // (inclusive)
	const modP = (n) => modular_mod(n, P);
	const GuBytes = encodeU(Gu);
	function encodeU(u) {
		return numberToBytesLE(modP(u), fieldLen);
	}
	function decodeU(u) {
		const _u = curves_utils_copyBytes(hashes_utils_abytes(u, fieldLen, 'uCoordinate'));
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
		return bytesToNumberLE(adjustScalarBytes(curves_utils_copyBytes(hashes_utils_abytes(scalar, fieldLen, 'scalar'))));
	}
	function scalarMult(scalar, u) {
		const pu = montgomeryLadder(decodeU(u), decodeScalar(scalar));
		// Some public keys are useless, of low-order. Curve author doesn't think
		// it needs to be validated, but we do it nonetheless.
		// https://cr.yp.to/ecdh.html#validate
		if (pu === montgomery_0n)
			throw new Error('invalid private or public key received');
		return encodeU(pu);
	}
	// Computes public key from private. By doing scalar multiplication of base point.
	function scalarMultBase(scalar) {
		return scalarMult(scalar, GuBytes);
	}
	const getPublicKey = scalarMultBase;
	const getSharedSecret = scalarMult;
	// cswap from RFC7748 "example code"
	function cswap(swap, x_2, x_3) {
		// dummy = mask(swap) AND (x_2 XOR x_3)
		// Where mask(swap) is the all-1 or all-0 word of the same length as x_2
		// and x_3, computed, e.g., as mask(swap) = 0 - swap.
		const dummy = modP(swap * (x_2 - x_3));
		x_2 = modP(x_2 - dummy); // x_2 = x_2 XOR dummy
		x_3 = modP(x_3 + dummy); // x_3 = x_3 XOR dummy
		return { x_2, x_3 };
	}
	function montgomeryLadder(u, scalar) {
		aInRange('u', u, montgomery_0n, P);
		aInRange('scalar', scalar, minScalar, maxScalar);
		const k = scalar;
		const x_1 = u;
		let x_2 = montgomery_1n;
		let z_2 = montgomery_0n;
		let x_3 = u;
		let z_3 = montgomery_1n;
		let swap = montgomery_0n;
		for (let t = BigInt(montgomeryBits - 1); t >= montgomery_0n; t--) {
			const k_t = (k >> t) & montgomery_1n;
			swap ^= k_t;
			({ x_2, x_3 } = cswap(swap, x_2, x_3));
			({ x_2: z_2, x_3: z_3 } = cswap(swap, z_2, z_3));
			swap = k_t;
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
		({ x_2, x_3 } = cswap(swap, x_2, x_3));
		({ x_2: z_2, x_3: z_3 } = cswap(swap, z_2, z_3));
		const z2 = powPminus2(z_2); // `Fp.pow(x, P - _2n)` is much slower equivalent
		return modP(x_2 * z2); // Return x_2 * (z_2^(p - 2))
	}
	const lengths = {
		secretKey: fieldLen,
		publicKey: fieldLen,
		seed: fieldLen,
	};
	const randomSecretKey = (seed = randomBytes_(fieldLen)) => {
		hashes_utils_abytes(seed, lengths.seed, 'seed');
		return seed;
	};
	const utils = { randomSecretKey };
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
//# sourceMappingURL=montgomery.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/ed25519.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */









// prettier-ignore
const ed25519_0n = /* @__PURE__ */ BigInt(0), ed25519_1n = BigInt(1), ed25519_2n = BigInt(2), ed25519_3n = /* @__PURE__ */ BigInt(3);
// prettier-ignore
const ed25519_5n = BigInt(5), ed25519_8n = BigInt(8);
// P = 2n**255n - 19n
const ed25519_CURVE_p = BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed');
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
	// ^ To pow to (p+3)/8, multiply it by x.
	return { pow_p_5_8, b2 };
}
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
// sqrt(u/v)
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
const Fp = /* @__PURE__ */ (() => ed25519_Point.Fp)();
const Fn = /* @__PURE__ */ (() => ed25519_Point.Fn)();
function ed25519_domain(data, ctx, phflag) {
	if (ctx.length > 255)
		throw new Error('Context is too big');
	return hashes_utils_concatBytes(utils_asciiToBytes('SigEd25519 no Ed25519 collisions'), new Uint8Array([phflag ? 1 : 0, ctx.length]), ctx, data);
}
function ed(opts) {
	return eddsa(ed25519_Point, hashes_sha2_sha512, Object.assign({ adjustScalarBytes }, opts));
}
const ed25519 = /* @__PURE__ */ ed({});
const ed25519ctx = /* @__PURE__ */ ed({ domain: ed25519_domain });
const ed25519ph = /* @__PURE__ */ ed({ domain: ed25519_domain, prehash: hashes_sha2_sha512 });
const x25519 = /* @__PURE__ */ (() => {
	const P = ed25519_CURVE_p;
	return montgomery({
		P,
		type: 'x25519',
		powPminus2: (x) => {
			// x^(p-2) aka x^(2^255-21)
			const { pow_p_5_8, b2 } = ed25519_pow_2_252_3(x);
			return modular_mod(pow2(pow_p_5_8, ed25519_3n, P) * b2, P);
		},
		adjustScalarBytes,
	});
})();
// Hash To Curve Elligator2 Map (NOTE: different from ristretto255 elligator)
// NOTE: very important part is usage of FpSqrtEven for ELL2_C1_EDWARDS, since
// SageMath returns different root first and everything falls apart
const ELL2_C1 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => (ed25519_CURVE_p + ed25519_3n) / ed25519_8n)())); // 1. c1 = (q + 3) / 8       # Integer arithmetic
const ELL2_C2 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => Fp.pow(ed25519_2n, ELL2_C1))())); // 2. c2 = 2^c1
const ELL2_C3 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => Fp.sqrt(Fp.neg(Fp.ONE)))())); // 3. c3 = sqrt(-1)
// prettier-ignore
function _map_to_curve_elligator2_curve25519(u) {
	const ELL2_C4 = (ed25519_CURVE_p - ed25519_5n) / ed25519_8n; // 4. c4 = (q - 5) / 8       # Integer arithmetic
	const ELL2_J = BigInt(486662);
	let tv1 = Fp.sqr(u); //  1.  tv1 = u^2
	tv1 = Fp.mul(tv1, ed25519_2n); //  2.  tv1 = 2 * tv1
	let xd = Fp.add(tv1, Fp.ONE); //  3.   xd = tv1 + 1         # Nonzero: -1 is square (mod p), tv1 is not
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
	let y11 = Fp.pow(tv2, ELL2_C4); //  16. y11 = tv2^c4        # (gx1 * gxd^7)^((p - 5) / 8)
	y11 = Fp.mul(y11, tv3); //  17. y11 = y11 * tv3       # gx1*gxd^3*(gx1*gxd^7)^((p-5)/8)
	let y12 = Fp.mul(y11, ELL2_C3); //  18. y12 = y11 * c3
	tv2 = Fp.sqr(y11); //  19. tv2 = y11^2
	tv2 = Fp.mul(tv2, gxd); //  20. tv2 = tv2 * gxd
	let e1 = Fp.eql(tv2, gx1); //  21.  e1 = tv2 == gx1
	let y1 = Fp.cmov(y12, y11, e1); //  22.  y1 = CMOV(y12, y11, e1)  # If g(x1) is square, this is its sqrt
	let x2n = Fp.mul(x1n, tv1); //  23. x2n = x1n * tv1       # x2 = x2n / xd = 2 * u^2 * x1n / xd
	let y21 = Fp.mul(y11, u); //  24. y21 = y11 * u
	y21 = Fp.mul(y21, ELL2_C2); //  25. y21 = y21 * c2
	let y22 = Fp.mul(y21, ELL2_C3); //  26. y22 = y21 * c3
	let gx2 = Fp.mul(gx1, tv1); //  27. gx2 = gx1 * tv1       # g(x2) = gx2 / gxd = 2 * u^2 * g(x1)
	tv2 = Fp.sqr(y21); //  28. tv2 = y21^2
	tv2 = Fp.mul(tv2, gxd); //  29. tv2 = tv2 * gxd
	let e2 = Fp.eql(tv2, gx2); //  30.  e2 = tv2 == gx2
	let y2 = Fp.cmov(y22, y21, e2); //  31.  y2 = CMOV(y22, y21, e2)  # If g(x2) is square, this is its sqrt
	tv2 = Fp.sqr(y1); //  32. tv2 = y1^2
	tv2 = Fp.mul(tv2, gxd); //  33. tv2 = tv2 * gxd
	let e3 = Fp.eql(tv2, gx1); //  34.  e3 = tv2 == gx1
	let xn = Fp.cmov(x2n, x1n, e3); //  35.  xn = CMOV(x2n, x1n, e3)  # If e3, x = x1, else x = x2
	let y = Fp.cmov(y2, y1, e3); //  36.   y = CMOV(y2, y1, e3)    # If e3, y = y1, else y = y2
	let e4 = Fp.isOdd(y); //  37.  e4 = sgn0(y) == 1        # Fix sign of y
	y = Fp.cmov(y, Fp.neg(y), e3 !== e4); //  38.   y = CMOV(y, -y, e3 XOR e4)
	return { xMn: xn, xMd: xd, yMn: y, yMd: ed25519_1n }; //  39. return (xn, xd, y, 1)
}
const ELL2_C1_EDWARDS = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => FpSqrtEven(Fp, Fp.neg(BigInt(486664))))())); // sgn0(c1) MUST equal 0
function map_to_curve_elligator2_edwards25519(u) {
	const { xMn, xMd, yMn, yMd } = _map_to_curve_elligator2_curve25519(u); //  1.  (xMn, xMd, yMn, yMd) =
	// map_to_curve_elligator2_curve25519(u)
	let xn = Fp.mul(xMn, yMd); //  2.  xn = xMn * yMd
	xn = Fp.mul(xn, ELL2_C1_EDWARDS); //  3.  xn = xn * c1
	let xd = Fp.mul(xMd, yMn); //  4.  xd = xMd * yMn    # xn / xd = c1 * xM / yM
	let yn = Fp.sub(xMn, xMd); //  5.  yn = xMn - xMd
	let yd = Fp.add(xMn, xMd); //  6.  yd = xMn + xMd    # (n / d - 1) / (n / d + 1) = (n - d) / (n + d)
	let tv1 = Fp.mul(xd, yd); //  7. tv1 = xd * yd
	let e = Fp.eql(tv1, Fp.ZERO); //  8.   e = tv1 == 0
	xn = Fp.cmov(xn, Fp.ZERO, e); //  9.  xn = CMOV(xn, 0, e)
	xd = Fp.cmov(xd, Fp.ONE, e); //  10. xd = CMOV(xd, 1, e)
	yn = Fp.cmov(yn, Fp.ONE, e); //  11. yn = CMOV(yn, 1, e)
	yd = Fp.cmov(yd, Fp.ONE, e); //  12. yd = CMOV(yd, 1, e)
	const [xd_inv, yd_inv] = FpInvertBatch(Fp, [xd, yd], true); // batch division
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
// Calculates 1/\u221a(number)
const invertSqrt = (number) => uvRatio(ed25519_1n, number);
const MAX_255B = /* @__PURE__ */ BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff');
const bytes255ToNumberLE = (bytes) => Fp.create(bytesToNumberLE(bytes) & MAX_255B);
function calcElligatorRistrettoMap(r0) {
	const { d } = ed25519_CURVE;
	const P = ed25519_CURVE_p;
	const mod = (n) => Fp.create(n);
	const r = mod(SQRT_M1 * r0 * r0); // 1
	const Ns = mod((r + ed25519_1n) * ONE_MINUS_D_SQ); // 2
	let c = BigInt(-1); // 3
	const D = mod((c - d * r) * mod(r + d)); // 4
	let { isValid: Ns_D_is_sq, value: s } = uvRatio(Ns, D); // 5
	let s_ = mod(s * r0); // 6
	if (!isNegativeLE(s_, P))
		s_ = mod(-s_);
	if (!Ns_D_is_sq)
		s = s_; // 7
	if (!Ns_D_is_sq)
		c = r; // 8
	const Nt = mod(c * (r - ed25519_1n) * D_MINUS_ONE_SQ - D); // 9
	const s2 = s * s;
	const W0 = mod((s + s) * D); // 10
	const W1 = mod(Nt * SQRT_AD_MINUS_ONE); // 11
	const W2 = mod(ed25519_1n - s2); // 12
	const W3 = mod(ed25519_1n + s2); // 13
	return new ed25519_Point(mod(W0 * W3), mod(W2 * W1), mod(W1 * W3), mod(W0 * W2));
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
		hashes_utils_abytes(bytes, 32);
		const { a, d } = ed25519_CURVE;
		const P = ed25519_CURVE_p;
		const mod = (n) => Fp.create(n);
		const s = bytes255ToNumberLE(bytes);
		// 1. Check that s_bytes is the canonical encoding of a field element, or else abort.
		// 3. Check that s is non-negative, or else abort
		if (!curves_utils_equalBytes(Fp.toBytes(s), bytes) || isNegativeLE(s, P))
			throw new Error('invalid ristretto255 encoding 1');
		const s2 = mod(s * s);
		const u1 = mod(ed25519_1n + a * s2); // 4 (a is -1)
		const u2 = mod(ed25519_1n - a * s2); // 5
		const u1_2 = mod(u1 * u1);
		const u2_2 = mod(u2 * u2);
		const v = mod(a * d * u1_2 - u2_2); // 6
		const { isValid, value: I } = invertSqrt(mod(v * u2_2)); // 7
		const Dx = mod(I * u2); // 8
		const Dy = mod(I * Dx * v); // 9
		let x = mod((s + s) * Dx); // 10
		if (isNegativeLE(x, P))
			x = mod(-x); // 10
		const y = mod(u1 * Dy); // 11
		const t = mod(x * y); // 12
		if (!isValid || isNegativeLE(t, P) || y === ed25519_0n)
			throw new Error('invalid ristretto255 encoding 2');
		return new _RistrettoPoint(new ed25519_Point(x, y, ed25519_1n, t));
	}
	static fromHex(hex) {
		return _RistrettoPoint.fromBytes(hashes_utils_hexToBytes(hex));
	}
	toBytes() {
		let { X, Y, Z, T } = this.ep;
		const P = ed25519_CURVE_p;
		const mod = (n) => Fp.create(n);
		const u1 = mod(mod(Z + Y) * mod(Z - Y)); // 1
		const u2 = mod(X * Y); // 2
		// Square root always exists
		const u2sq = mod(u2 * u2);
		const { value: invsqrt } = invertSqrt(mod(u1 * u2sq)); // 3
		const D1 = mod(invsqrt * u1); // 4
		const D2 = mod(invsqrt * u2); // 5
		const zInv = mod(D1 * D2 * T); // 6
		let D; // 7
		if (isNegativeLE(T * zInv, P)) {
			let _x = mod(Y * SQRT_M1);
			let _y = mod(X * SQRT_M1);
			X = _x;
			Y = _y;
			D = mod(D1 * INVSQRT_A_MINUS_D);
		}
		else {
			D = D2; // 8
		}
		if (isNegativeLE(X * zInv, P))
			Y = mod(-Y); // 9
		let s = mod((Z - Y) * D); // 10 (check footer's note, no sqrt(-a))
		if (isNegativeLE(s, P))
			s = mod(-s);
		return Fp.toBytes(s); // 11
	}
	equals(other) {
		this.assertSame(other);
		const { X: X1, Y: Y1 } = this.ep;
		const { X: X2, Y: Y2 } = other.ep;
		const mod = (n) => Fp.create(n);
		// (x1 * y2 == y1 * x2) | (y1 * y2 == x1 * x2)
		const one = mod(X1 * Y2) === mod(Y1 * X2);
		const two = mod(Y1 * Y2) === mod(X1 * X2);
		return one || two;
	}
	is0() {
		return this.equals(_RistrettoPoint.ZERO);
	}
}
const ristretto255 = { Point: _RistrettoPoint };
const ristretto255_hasher = {
	Point: _RistrettoPoint,
	hashToCurve(msg, options) {
		// == 'hash_to_ristretto255'
		const DST = options?.DST || 'ristretto255_XMD:SHA-512_R255MAP_RO_';
		const xmd = expand_message_xmd(msg, DST, 64, hashes_sha2_sha512);
		// NOTE: RFC 9380 incorrectly calls this function 'ristretto255_map', in RFC 9496 map was function inside (per point)
		// That also lead to confustion that ristretto255_map is mapToCurve (it is not! it is old hashToCurve)
		return ristretto255_hasher.deriveToCurve(xmd);
	},
	hashToScalar(msg, options = { DST: _DST_scalar }) {
		const xmd = expand_message_xmd(msg, options.DST, 64, hashes_sha2_sha512);
		return Fn.create(bytesToNumberLE(xmd));
	},
	deriveToCurve(bytes) {
		// https://www.rfc-editor.org/rfc/rfc9496.html#name-element-derivation
		hashes_utils_abytes(bytes, 64);
		const r1 = bytes255ToNumberLE(bytes.subarray(0, 32));
		const R1 = calcElligatorRistrettoMap(r1);
		const r2 = bytes255ToNumberLE(bytes.subarray(32, 64));
		const R2 = calcElligatorRistrettoMap(r2);
		return new _RistrettoPoint(R1.add(R2));
	},
};
const ristretto255_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'ristretto255-SHA512',
	Point: _RistrettoPoint,
	hash: sha512,
	hashToGroup: ristretto255_hasher.hashToCurve,
	hashToScalar: ristretto255_hasher.hashToScalar,
}))()));
const ED25519_TORSION_SUBGROUP = (/* unused pure expression or super */ null && ([
	'0100000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a',
	'0000000000000000000000000000000000000000000000000000000000000080',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05',
	'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85',
	'0000000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa',
]));
//# sourceMappingURL=ed25519.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/hmac.js

class hmac_HMAC {
	oHash;
	iHash;
	blockLen;
	outputLen;
	finished = false;
	destroyed = false;
	constructor(hash, key) {
		utils_ahash(hash);
		hashes_utils_abytes(key, undefined, 'key');
		this.iHash = hash.create();
		if (typeof this.iHash.update !== 'function')
			throw new Error('Expected instance of class which extends utils.Hash');
		this.blockLen = this.iHash.blockLen;
		this.outputLen = this.iHash.outputLen;
		const blockLen = this.blockLen;
		const pad = new Uint8Array(blockLen);
		// blockLen can be bigger than outputLen
		pad.set(key.length > blockLen ? hash.create().update(key).digest() : key);
		for (let i = 0; i < pad.length; i++)
			pad[i] ^= 0x36;
		this.iHash.update(pad);
		// By doing update (processing of first block) of outer hash here we can re-use it between multiple calls via clone
		this.oHash = hash.create();
		// Undo internal XOR && apply outer XOR
		for (let i = 0; i < pad.length; i++)
			pad[i] ^= 0x36 ^ 0x5c;
		this.oHash.update(pad);
		hashes_utils_clean(pad);
	}
	update(buf) {
		hashes_utils_aexists(this);
		this.iHash.update(buf);
		return this;
	}
	digestInto(out) {
		hashes_utils_aexists(this);
		hashes_utils_abytes(out, this.outputLen, 'output');
		this.finished = true;
		this.iHash.digestInto(out);
		this.oHash.update(out);
		this.oHash.digestInto(out);
		this.destroy();
	}
	digest() {
		const out = new Uint8Array(this.oHash.outputLen);
		this.digestInto(out);
		return out;
	}
	_cloneInto(to) {
		// Create new instance without calling constructor since key already in state and we don't know it.
		to ||= Object.create(Object.getPrototypeOf(this), {});
		const { oHash, iHash, finished, destroyed, blockLen, outputLen } = this;
		to = to;
		to.finished = finished;
		to.destroyed = destroyed;
		to.blockLen = blockLen;
		to.outputLen = outputLen;
		to.oHash = oHash._cloneInto(to.oHash);
		to.iHash = iHash._cloneInto(to.iHash);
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
const hashes_hmac_hmac = (hash, key, message) => new hmac_HMAC(hash, key).update(message).digest();
hashes_hmac_hmac.create = (hash, key) => new hmac_HMAC(hash, key);
//# sourceMappingURL=hmac.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/weierstrass.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */





// We construct basis in such way that den is always positive and equals n, but num sign depends on basis (not on secret value)
const divNearest = (num, den) => (num + (num >= 0 ? den : -den) / weierstrass_2n) / den;
function _splitEndoScalar(k, basis, n) {
	// Split scalar into two such that part is ~half bits: `abs(part) < sqrt(N)`
	// Since part can be negative, we need to do this on point.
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
	// Double check that resulting scalar less than half bits of N: otherwise wNAF will fail.
	// This should only happen on wrong basises. Also, math inside is too complex and I don't trust it.
	const MAX_NUM = utils_bitMask(Math.ceil(utils_bitLen(n) / 2)) + weierstrass_1n; // Half bits of N
	if (k1 < weierstrass_0n || k1 >= MAX_NUM || k2 < weierstrass_0n || k2 >= MAX_NUM) {
		throw new Error('splitScalar (endomorphism): failed, k=' + k);
	}
	return { k1neg, k1, k2neg, k2 };
}
function validateSigFormat(format) {
	if (!['compact', 'recovered', 'der'].includes(format))
		throw new Error('Signature format must be "compact", "recovered", or "der"');
	return format;
}
function validateSigOpts(opts, def) {
	const optsn = {};
	for (let optName of Object.keys(def)) {
		// @ts-ignore
		optsn[optName] = opts[optName] === undefined ? def[optName] : opts[optName];
	}
	curves_utils_abool(optsn.lowS, 'lowS');
	curves_utils_abool(optsn.prehash, 'prehash');
	if (optsn.format !== undefined)
		validateSigFormat(optsn.format);
	return optsn;
}
class DERErr extends Error {
	constructor(m = '') {
		super(m);
	}
}
const DER = {
	// asn.1 DER encoding utils
	Err: DERErr,
	// Basic building block is TLV (Tag-Length-Value)
	_tlv: {
		encode: (tag, data) => {
			const { Err: E } = DER;
			if (tag < 0 || tag > 256)
				throw new E('tlv.encode: wrong tag');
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
			const { Err: E } = DER;
			let pos = 0;
			if (tag < 0 || tag > 256)
				throw new E('tlv.encode: wrong tag');
			if (data.length < 2 || data[pos++] !== tag)
				throw new E('tlv.decode: wrong tlv');
			const first = data[pos++];
			const isLong = !!(first & 0b1000_0000); // First bit of first length byte is flag for short/long form
			let length = 0;
			if (!isLong)
				length = first;
			else {
				// Long form: [longFlag(1bit), lengthLength(7bit), length (BE)]
				const lenLen = first & 0b0111_1111;
				if (!lenLen)
					throw new E('tlv.decode(long): indefinite length not supported');
				if (lenLen > 4)
					throw new E('tlv.decode(long): byte length is too big'); // this will overflow u32 in js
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
			const { Err: E } = DER;
			if (num < weierstrass_0n)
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
			const { Err: E } = DER;
			if (data[0] & 0b1000_0000)
				throw new E('invalid signature integer: negative');
			if (data[0] === 0x00 && !(data[1] & 0b1000_0000))
				throw new E('invalid signature integer: unnecessary leading zero');
			return curves_utils_bytesToNumberBE(data);
		},
	},
	toSig(bytes) {
		// parse DER signature
		const { Err: E, _int: int, _tlv: tlv } = DER;
		const data = hashes_utils_abytes(bytes, undefined, 'signature');
		const { v: seqBytes, l: seqLeftBytes } = tlv.decode(0x30, data);
		if (seqLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		const { v: rBytes, l: rLeftBytes } = tlv.decode(0x02, seqBytes);
		const { v: sBytes, l: sLeftBytes } = tlv.decode(0x02, rLeftBytes);
		if (sLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		return { r: int.decode(rBytes), s: int.decode(sBytes) };
	},
	hexFromSig(sig) {
		const { _tlv: tlv, _int: int } = DER;
		const rs = tlv.encode(0x02, int.encode(sig.r));
		const ss = tlv.encode(0x02, int.encode(sig.s));
		const seq = rs + ss;
		return tlv.encode(0x30, seq);
	},
};
// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const weierstrass_0n = BigInt(0), weierstrass_1n = BigInt(1), weierstrass_2n = BigInt(2), weierstrass_3n = BigInt(3), weierstrass_4n = BigInt(4);
function weierstrass_weierstrass(params, extraOpts = {}) {
	const validated = createCurveFields('weierstrass', params, extraOpts);
	const { Fp, Fn } = validated;
	let CURVE = validated.CURVE;
	const { h: cofactor, n: CURVE_ORDER } = CURVE;
	utils_validateObject(extraOpts, {}, {
		allowInfinityPoint: 'boolean',
		clearCofactor: 'function',
		isTorsionFree: 'function',
		fromBytes: 'function',
		toBytes: 'function',
		endo: 'object',
	});
	const { endo } = extraOpts;
	if (endo) {
		// validateObject(endo, { beta: 'bigint', splitScalar: 'function' });
		if (!Fp.is0(CURVE.a) || typeof endo.beta !== 'bigint' || !Array.isArray(endo.basises)) {
			throw new Error('invalid endo: expected "beta": bigint and "basises": array');
		}
	}
	const lengths = getWLengths(Fp, Fn);
	function assertCompressionIsSupported() {
		if (!Fp.isOdd)
			throw new Error('compression is not supported: Field does not have .isOdd()');
	}
	// Implements IEEE P1363 point encoding
	function pointToBytes(_c, point, isCompressed) {
		const { x, y } = point.toAffine();
		const bx = Fp.toBytes(x);
		curves_utils_abool(isCompressed, 'isCompressed');
		if (isCompressed) {
			assertCompressionIsSupported();
			const hasEvenY = !Fp.isOdd(y);
			return hashes_utils_concatBytes(pprefix(hasEvenY), bx);
		}
		else {
			return hashes_utils_concatBytes(Uint8Array.of(0x04), bx, Fp.toBytes(y));
		}
	}
	function pointFromBytes(bytes) {
		hashes_utils_abytes(bytes, undefined, 'Point');
		const { publicKey: comp, publicKeyUncompressed: uncomp } = lengths; // e.g. for 32-byte: 33, 65
		const length = bytes.length;
		const head = bytes[0];
		const tail = bytes.subarray(1);
		// No actual validation is done here: use .assertValidity()
		if (length === comp && (head === 0x02 || head === 0x03)) {
			const x = Fp.fromBytes(tail);
			if (!Fp.isValid(x))
				throw new Error('bad point: is not on curve, wrong x');
			const y2 = weierstrassEquation(x); // y\u00b2 = x\u00b3 + ax + b
			let y;
			try {
				y = Fp.sqrt(y2); // y = y\u00b2 ^ (p+1)/4
			}
			catch (sqrtError) {
				const err = sqrtError instanceof Error ? ': ' + sqrtError.message : '';
				throw new Error('bad point: is not on curve, sqrt error' + err);
			}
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
				throw new Error('bad point: is not on curve');
			return { x, y };
		}
		else {
			throw new Error(`bad point: got length ${length}, expected compressed=${comp} or uncompressed=${uncomp}`);
		}
	}
	const encodePoint = extraOpts.toBytes || pointToBytes;
	const decodePoint = extraOpts.fromBytes || pointFromBytes;
	function weierstrassEquation(x) {
		const x2 = Fp.sqr(x); // x * x
		const x3 = Fp.mul(x2, x); // x\u00b2 * x
		return Fp.add(Fp.add(x3, Fp.mul(x, CURVE.a)), CURVE.b); // x\u00b3 + a * x + b
	}
	// TODO: move top-level
	function isValidXY(x, y) {
		const left = Fp.sqr(y); // y\u00b2
		const right = weierstrassEquation(x); // x\u00b3 + ax + b
		return Fp.eql(left, right);
	}
	// Validate whether the passed curve params are valid.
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
			throw new Error(`bad point coordinate ${title}`);
		return n;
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
	// Memoized toAffine / validity check. They are heavy. Points are immutable.
	// Converts Projective point to affine (x, y) coordinates.
	// Can accept precomputed Z^-1 - for example, from invertBatch.
	// (X, Y, Z) \u220b (x=X/Z, y=Y/Z)
	const toAffineMemo = memoized((p, iz) => {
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
	});
	// NOTE: on exception this will crash 'cached' and no value will be set.
	// Otherwise true will be return
	const assertValidMemo = memoized((p) => {
		if (p.is0()) {
			// (0, 1, 0) aka ZERO is invalid in most contexts.
			// In BLS, ZERO can be serialized, so we allow it.
			// (0, 0, 0) is invalid representation of ZERO.
			if (extraOpts.allowInfinityPoint && !Fp.is0(p.Y))
				return;
			throw new Error('bad point: ZERO');
		}
		// Some 3rd-party test vectors require different wording between here & `fromCompressedHex`
		const { x, y } = p.toAffine();
		if (!Fp.isValid(x) || !Fp.isValid(y))
			throw new Error('bad point: x or y not field elements');
		if (!isValidXY(x, y))
			throw new Error('bad point: equation left != right');
		if (!p.isTorsionFree())
			throw new Error('bad point: not in prime-order subgroup');
		return true;
	});
	function finishEndo(endoBeta, k1p, k2p, k1neg, k2neg) {
		k2p = new Point(Fp.mul(k2p.X, endoBeta), k2p.Y, k2p.Z);
		k1p = negateCt(k1neg, k1p);
		k2p = negateCt(k2neg, k2p);
		return k1p.add(k2p);
	}
	class Point {
		// base / generator point
		static BASE = new Point(CURVE.Gx, CURVE.Gy, Fp.ONE);
		// zero / infinity / identity point
		static ZERO = new Point(Fp.ZERO, Fp.ONE, Fp.ZERO); // 0, 1, 0
		// math field
		static Fp = Fp;
		// scalar field
		static Fn = Fn;
		X;
		Y;
		Z;
		constructor(X, Y, Z) {
			this.X = acoord('x', X);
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
			const P = Point.fromAffine(decodePoint(hashes_utils_abytes(bytes, undefined, 'point')));
			P.assertValidity();
			return P;
		}
		static fromHex(hex) {
			return Point.fromBytes(hashes_utils_hexToBytes(hex));
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 8, isLazy = true) {
			wnaf.createCache(this, windowSize);
			if (!isLazy)
				this.multiply(weierstrass_3n); // random number
			return this;
		}
		// TODO: return `this`
		assertValidity() {
			assertValidMemo(this);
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
			const { a, b } = CURVE;
			const b3 = Fp.mul(b, weierstrass_3n);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			let t0 = Fp.mul(X1, X1); // step 1
			let t1 = Fp.mul(Y1, Y1);
			let t2 = Fp.mul(Z1, Z1);
			let t3 = Fp.mul(X1, Y1);
			t3 = Fp.add(t3, t3); // step 5
			Z3 = Fp.mul(X1, Z1);
			Z3 = Fp.add(Z3, Z3);
			X3 = Fp.mul(a, Z3);
			Y3 = Fp.mul(b3, t2);
			Y3 = Fp.add(X3, Y3); // step 10
			X3 = Fp.sub(t1, Y3);
			Y3 = Fp.add(t1, Y3);
			Y3 = Fp.mul(X3, Y3);
			X3 = Fp.mul(t3, X3);
			Z3 = Fp.mul(b3, Z3); // step 15
			t2 = Fp.mul(a, t2);
			t3 = Fp.sub(t0, t2);
			t3 = Fp.mul(a, t3);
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
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			const a = CURVE.a;
			const b3 = Fp.mul(CURVE.b, weierstrass_3n);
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
			Z3 = Fp.mul(a, t4);
			X3 = Fp.mul(b3, t2); // step 20
			Z3 = Fp.add(X3, Z3);
			X3 = Fp.sub(t1, Z3);
			Z3 = Fp.add(t1, Z3);
			Y3 = Fp.mul(X3, Z3);
			t1 = Fp.add(t0, t0); // step 25
			t1 = Fp.add(t1, t0);
			t2 = Fp.mul(a, t2);
			t4 = Fp.mul(b3, t4);
			t1 = Fp.add(t1, t2);
			t2 = Fp.sub(t0, t2); // step 30
			t2 = Fp.mul(a, t2);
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
			return this.add(other.negate());
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		multiply(scalar) {
			const { endo } = extraOpts;
			if (!Fn.isValidNot0(scalar))
				throw new Error('invalid scalar: out of range'); // 0 is invalid
			let point, fake; // Fake point is used to const-time mult
			const mul = (n) => wnaf.cached(this, n, (p) => normalizeZ(Point, p));
			if (endo) {
				const { k1neg, k1, k2neg, k2 } = splitEndoScalarN(scalar);
				const { p: k1p, f: k1f } = mul(k1);
				const { p: k2p, f: k2f } = mul(k2);
				fake = k1f.add(k2f);
				point = finishEndo(endo.beta, k1p, k2p, k1neg, k2neg);
			}
			else {
				const { p, f } = mul(scalar);
				point = p;
				fake = f;
			}
			// Normalize `z` for both points, but return only real one
			return normalizeZ(Point, [point, fake])[0];
		}
		multiplyUnsafe(sc) {
			const { endo } = extraOpts;
			const p = this;
			if (!Fn.isValid(sc))
				throw new Error('invalid scalar: out of range'); // 0 is valid
			if (sc === weierstrass_0n || p.is0())
				return Point.ZERO; // 0
			if (sc === weierstrass_1n)
				return p; // 1
			if (wnaf.hasCache(this))
				return this.multiply(sc); // precomputes
			// We don't have method for double scalar multiplication (aP + bQ):
			// Even with using Strauss-Shamir trick, it's 35% slower than na\u00efve mul+add.
			if (endo) {
				const { k1neg, k1, k2neg, k2 } = splitEndoScalarN(sc);
				const { p1, p2 } = mulEndoUnsafe(Point, p, k1, k2); // 30% faster vs wnaf.unsafe
				return finishEndo(endo.beta, p1, p2, k1neg, k2neg);
			}
			else {
				return wnaf.unsafe(p, sc);
			}
		}
		toAffine(invertedZ) {
			return toAffineMemo(this, invertedZ);
		}
		isTorsionFree() {
			const { isTorsionFree } = extraOpts;
			if (cofactor === weierstrass_1n)
				return true;
			if (isTorsionFree)
				return isTorsionFree(Point, this);
			return wnaf.unsafe(this, CURVE_ORDER).is0();
		}
		clearCofactor() {
			const { clearCofactor } = extraOpts;
			if (cofactor === weierstrass_1n)
				return this; // Fast-path
			if (clearCofactor)
				return clearCofactor(Point, this);
			return this.multiplyUnsafe(cofactor);
		}
		isSmallOrder() {
			// can we use this.clearCofactor()?
			return this.multiplyUnsafe(cofactor).is0();
		}
		toBytes(isCompressed = true) {
			curves_utils_abool(isCompressed, 'isCompressed');
			this.assertValidity();
			return encodePoint(Point, this, isCompressed);
		}
		toHex(isCompressed = true) {
			return hashes_utils_bytesToHex(this.toBytes(isCompressed));
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	const bits = Fn.BITS;
	const wnaf = new wNAF(Point, extraOpts.endo ? Math.ceil(bits / 2) : bits);
	Point.BASE.precompute(8); // Enable precomputes. Slows down first publicKey computation by 20ms.
	return Point;
}
// Points start with byte 0x02 when y is even; otherwise 0x03
function pprefix(hasEvenY) {
	return Uint8Array.of(hasEvenY ? 0x02 : 0x03);
}
function SWUFpSqrtRatio(Fp, Z) {
	// Generic implementation
	const q = Fp.ORDER;
	let l = weierstrass_0n;
	for (let o = q - weierstrass_1n; o % weierstrass_2n === weierstrass_0n; o /= weierstrass_2n)
		l += weierstrass_1n;
	const c1 = l; // 1. c1, the largest integer such that 2^c1 divides q - 1.
	// We need 2n ** c1 and 2n ** (c1-1). We can't use **; but we can use <<.
	// 2n ** c1 == 2n << (c1-1)
	const _2n_pow_c1_1 = weierstrass_2n << (c1 - weierstrass_1n - weierstrass_1n);
	const _2n_pow_c1 = _2n_pow_c1_1 * weierstrass_2n;
	const c2 = (q - weierstrass_1n) / _2n_pow_c1; // 2. c2 = (q - 1) / (2^c1)  # Integer arithmetic
	const c3 = (c2 - weierstrass_1n) / weierstrass_2n; // 3. c3 = (c2 - 1) / 2            # Integer arithmetic
	const c4 = _2n_pow_c1 - weierstrass_1n; // 4. c4 = 2^c1 - 1                # Integer arithmetic
	const c5 = _2n_pow_c1_1; // 5. c5 = 2^(c1 - 1)                  # Integer arithmetic
	const c6 = Fp.pow(Z, c2); // 6. c6 = Z^c2
	const c7 = Fp.pow(Z, (c2 + weierstrass_1n) / weierstrass_2n); // 7. c7 = Z^((c2 + 1) / 2)
	let sqrtRatio = (u, v) => {
		let tv1 = c6; // 1. tv1 = c6
		let tv2 = Fp.pow(v, c4); // 2. tv2 = v^c4
		let tv3 = Fp.sqr(tv2); // 3. tv3 = tv2^2
		tv3 = Fp.mul(tv3, v); // 4. tv3 = tv3 * v
		let tv5 = Fp.mul(u, tv3); // 5. tv5 = u * tv3
		tv5 = Fp.pow(tv5, c3); // 6. tv5 = tv5^c3
		tv5 = Fp.mul(tv5, tv2); // 7. tv5 = tv5 * tv2
		tv2 = Fp.mul(tv5, v); // 8. tv2 = tv5 * v
		tv3 = Fp.mul(tv5, u); // 9. tv3 = tv5 * u
		let tv4 = Fp.mul(tv3, tv2); // 10. tv4 = tv3 * tv2
		tv5 = Fp.pow(tv4, c5); // 11. tv5 = tv4^c5
		let isQR = Fp.eql(tv5, Fp.ONE); // 12. isQR = tv5 == 1
		tv2 = Fp.mul(tv3, c7); // 13. tv2 = tv3 * c7
		tv5 = Fp.mul(tv4, tv1); // 14. tv5 = tv4 * tv1
		tv3 = Fp.cmov(tv2, tv3, isQR); // 15. tv3 = CMOV(tv2, tv3, isQR)
		tv4 = Fp.cmov(tv5, tv4, isQR); // 16. tv4 = CMOV(tv5, tv4, isQR)
		// 17. for i in (c1, c1 - 1, ..., 2):
		for (let i = c1; i > weierstrass_1n; i--) {
			let tv5 = i - weierstrass_2n; // 18.    tv5 = i - 2
			tv5 = weierstrass_2n << (tv5 - weierstrass_1n); // 19.    tv5 = 2^tv5
			let tvv5 = Fp.pow(tv4, tv5); // 20.    tv5 = tv4^tv5
			const e1 = Fp.eql(tvv5, Fp.ONE); // 21.    e1 = tv5 == 1
			tv2 = Fp.mul(tv3, tv1); // 22.    tv2 = tv3 * tv1
			tv1 = Fp.mul(tv1, tv1); // 23.    tv1 = tv1 * tv1
			tvv5 = Fp.mul(tv4, tv1); // 24.    tv5 = tv4 * tv1
			tv3 = Fp.cmov(tv2, tv3, e1); // 25.    tv3 = CMOV(tv2, tv3, e1)
			tv4 = Fp.cmov(tvv5, tv4, e1); // 26.    tv4 = CMOV(tv5, tv4, e1)
		}
		return { isValid: isQR, value: tv3 };
	};
	if (Fp.ORDER % weierstrass_4n === weierstrass_3n) {
		// sqrt_ratio_3mod4(u, v)
		const c1 = (Fp.ORDER - weierstrass_3n) / weierstrass_4n; // 1. c1 = (q - 3) / 4     # Integer arithmetic
		const c2 = Fp.sqrt(Fp.neg(Z)); // 2. c2 = sqrt(-Z)
		sqrtRatio = (u, v) => {
			let tv1 = Fp.sqr(v); // 1. tv1 = v^2
			const tv2 = Fp.mul(u, v); // 2. tv2 = u * v
			tv1 = Fp.mul(tv1, tv2); // 3. tv1 = tv1 * tv2
			let y1 = Fp.pow(tv1, c1); // 4. y1 = tv1^c1
			y1 = Fp.mul(y1, tv2); // 5. y1 = y1 * tv2
			const y2 = Fp.mul(y1, c2); // 6. y2 = y1 * c2
			const tv3 = Fp.mul(Fp.sqr(y1), v); // 7. tv3 = y1^2; 8. tv3 = tv3 * v
			const isQR = Fp.eql(tv3, u); // 9. isQR = tv3 == u
			let y = Fp.cmov(y2, y1, isQR); // 10. y = CMOV(y2, y1, isQR)
			return { isValid: isQR, value: y }; // 11. return (isQR, y) isQR ? y : y*c2
		};
	}
	// No curves uses that
	// if (Fp.ORDER % _8n === _5n) // sqrt_ratio_5mod8
	return sqrtRatio;
}
function weierstrass_mapToCurveSimpleSWU(Fp, opts) {
	validateField(Fp);
	const { A, B, Z } = opts;
	if (!Fp.isValid(A) || !Fp.isValid(B) || !Fp.isValid(Z))
		throw new Error('mapToCurveSimpleSWU: invalid opts');
	const sqrtRatio = SWUFpSqrtRatio(Fp, Z);
	if (!Fp.isOdd)
		throw new Error('Field does not have .isOdd()');
	// Input: u, an element of F.
	// Output: (x, y), a point on E.
	return (u) => {
		// prettier-ignore
		let tv1, tv2, tv3, tv4, tv5, tv6, x, y;
		tv1 = Fp.sqr(u); // 1.  tv1 = u^2
		tv1 = Fp.mul(tv1, Z); // 2.  tv1 = Z * tv1
		tv2 = Fp.sqr(tv1); // 3.  tv2 = tv1^2
		tv2 = Fp.add(tv2, tv1); // 4.  tv2 = tv2 + tv1
		tv3 = Fp.add(tv2, Fp.ONE); // 5.  tv3 = tv2 + 1
		tv3 = Fp.mul(tv3, B); // 6.  tv3 = B * tv3
		tv4 = Fp.cmov(Z, Fp.neg(tv2), !Fp.eql(tv2, Fp.ZERO)); // 7.  tv4 = CMOV(Z, -tv2, tv2 != 0)
		tv4 = Fp.mul(tv4, A); // 8.  tv4 = A * tv4
		tv2 = Fp.sqr(tv3); // 9.  tv2 = tv3^2
		tv6 = Fp.sqr(tv4); // 10. tv6 = tv4^2
		tv5 = Fp.mul(tv6, A); // 11. tv5 = A * tv6
		tv2 = Fp.add(tv2, tv5); // 12. tv2 = tv2 + tv5
		tv2 = Fp.mul(tv2, tv3); // 13. tv2 = tv2 * tv3
		tv6 = Fp.mul(tv6, tv4); // 14. tv6 = tv6 * tv4
		tv5 = Fp.mul(tv6, B); // 15. tv5 = B * tv6
		tv2 = Fp.add(tv2, tv5); // 16. tv2 = tv2 + tv5
		x = Fp.mul(tv1, tv3); // 17.   x = tv1 * tv3
		const { isValid, value } = sqrtRatio(tv2, tv6); // 18. (is_gx1_square, y1) = sqrt_ratio(tv2, tv6)
		y = Fp.mul(tv1, u); // 19.   y = tv1 * u  -> Z * u^3 * y1
		y = Fp.mul(y, value); // 20.   y = y * y1
		x = Fp.cmov(x, tv3, isValid); // 21.   x = CMOV(x, tv3, is_gx1_square)
		y = Fp.cmov(y, value, isValid); // 22.   y = CMOV(y, y1, is_gx1_square)
		const e1 = Fp.isOdd(u) === Fp.isOdd(y); // 23.  e1 = sgn0(u) == sgn0(y)
		y = Fp.cmov(Fp.neg(y), y, e1); // 24.   y = CMOV(-y, y, e1)
		const tv4_inv = FpInvertBatch(Fp, [tv4], true)[0];
		x = Fp.mul(x, tv4_inv); // 25.   x = x / tv4
		return { x, y };
	};
}
function getWLengths(Fp, Fn) {
	return {
		secretKey: Fn.BYTES,
		publicKey: 1 + Fp.BYTES,
		publicKeyUncompressed: 1 + 2 * Fp.BYTES,
		publicKeyHasPrefix: true,
		signature: 2 * Fn.BYTES,
	};
}
function ecdh(Point, ecdhOpts = {}) {
	const { Fn } = Point;
	const randomBytes_ = ecdhOpts.randomBytes || hashes_utils_randomBytes;
	const lengths = Object.assign(getWLengths(Point.Fp, Fn), { seed: getMinHashLength(Fn.ORDER) });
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
		try {
			const l = publicKey.length;
			if (isCompressed === true && l !== comp)
				return false;
			if (isCompressed === false && l !== publicKeyUncompressed)
				return false;
			return !!Point.fromBytes(publicKey);
		}
		catch (error) {
			return false;
		}
	}
	function randomSecretKey(seed = randomBytes_(lengths.seed)) {
		return mapHashToField(hashes_utils_abytes(seed, lengths.seed, 'seed'), Fn.ORDER);
	}
	function getPublicKey(secretKey, isCompressed = true) {
		return Point.BASE.multiply(Fn.fromBytes(secretKey)).toBytes(isCompressed);
	}
	function isProbPub(item) {
		const { secretKey, publicKey, publicKeyUncompressed } = lengths;
		if (!hashes_utils_isBytes(item))
			return undefined;
		if (('_lengths' in Fn && Fn._lengths) || secretKey === publicKey)
			return undefined;
		const l = hashes_utils_abytes(item, undefined, 'key').length;
		return l === publicKey || l === publicKeyUncompressed;
	}
	function getSharedSecret(secretKeyA, publicKeyB, isCompressed = true) {
		if (isProbPub(secretKeyA) === true)
			throw new Error('first arg must be private key');
		if (isProbPub(publicKeyB) === false)
			throw new Error('second arg must be public key');
		const s = Fn.fromBytes(secretKeyA);
		const b = Point.fromBytes(publicKeyB); // checks for being on-curve
		return b.multiply(s).toBytes(isCompressed);
	}
	const utils = {
		isValidSecretKey,
		isValidPublicKey,
		randomSecretKey,
	};
	const keygen = createKeygen(randomSecretKey, getPublicKey);
	return Object.freeze({ getPublicKey, getSharedSecret, keygen, Point, utils, lengths });
}
function weierstrass_ecdsa(Point, hash, ecdsaOpts = {}) {
	utils_ahash(hash);
	utils_validateObject(ecdsaOpts, {}, {
		hmac: 'function',
		lowS: 'boolean',
		randomBytes: 'function',
		bits2int: 'function',
		bits2int_modN: 'function',
	});
	ecdsaOpts = Object.assign({}, ecdsaOpts);
	const randomBytes = ecdsaOpts.randomBytes || hashes_utils_randomBytes;
	const hmac = ecdsaOpts.hmac || ((key, msg) => hashes_hmac_hmac(hash, key, msg));
	const { Fp, Fn } = Point;
	const { ORDER: CURVE_ORDER, BITS: fnBits } = Fn;
	const { keygen, getPublicKey, getSharedSecret, utils, lengths } = ecdh(Point, ecdsaOpts);
	const defaultSigOpts = {
		prehash: true,
		lowS: typeof ecdsaOpts.lowS === 'boolean' ? ecdsaOpts.lowS : true,
		format: 'compact',
		extraEntropy: false,
	};
	const hasLargeCofactor = CURVE_ORDER * weierstrass_2n < Fp.ORDER; // Won't CURVE().h > 2n be more effective?
	function isBiggerThanHalfOrder(number) {
		const HALF = CURVE_ORDER >> weierstrass_1n;
		return number > HALF;
	}
	function validateRS(title, num) {
		if (!Fn.isValidNot0(num))
			throw new Error(`invalid signature ${title}: out of range 1..Point.Fn.ORDER`);
		return num;
	}
	function assertSmallCofactor() {
		// ECDSA recovery is hard for cofactor > 1 curves.
		// In sign, `r = q.x mod n`, and here we recover q.x from r.
		// While recovering q.x >= n, we need to add r+n for cofactor=1 curves.
		// However, for cofactor>1, r+n may not get q.x:
		// r+n*i would need to be done instead where i is unknown.
		// To easily get i, we either need to:
		// a. increase amount of valid recid values (4, 5...); OR
		// b. prohibit non-prime-order signatures (recid > 1).
		if (hasLargeCofactor)
			throw new Error('"recovered" sig type is not supported for cofactor >2 curves');
	}
	function validateSigLength(bytes, format) {
		validateSigFormat(format);
		const size = lengths.signature;
		const sizer = format === 'compact' ? size : format === 'recovered' ? size + 1 : undefined;
		return hashes_utils_abytes(bytes, sizer);
	}
	class Signature {
		r;
		s;
		recovery;
		constructor(r, s, recovery) {
			this.r = validateRS('r', r); // r in [1..N-1];
			this.s = validateRS('s', s); // s in [1..N-1];
			if (recovery != null) {
				assertSmallCofactor();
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
				const { r, s } = DER.toSig(hashes_utils_abytes(bytes));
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
			return this.fromBytes(hashes_utils_hexToBytes(hex), format);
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
		recoverPublicKey(messageHash) {
			const { r, s } = this;
			const recovery = this.assertRecovery();
			const radj = recovery === 2 || recovery === 3 ? r + CURVE_ORDER : r;
			if (!Fp.isValid(radj))
				throw new Error('invalid recovery id: sig.r+curve.n != R.x');
			const x = Fp.toBytes(radj);
			const R = Point.fromBytes(hashes_utils_concatBytes(pprefix((recovery & 1) === 0), x));
			const ir = Fn.inv(radj); // r^-1
			const h = bits2int_modN(hashes_utils_abytes(messageHash, undefined, 'msgHash')); // Truncate hash
			const u1 = Fn.create(-h * ir); // -hr^-1
			const u2 = Fn.create(s * ir); // sr^-1
			// (sr^-1)R-(hr^-1)G = -(hr^-1)G + (sr^-1). unsafe is fine: there is no private data.
			const Q = Point.BASE.multiplyUnsafe(u1).add(R.multiplyUnsafe(u2));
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
				return hashes_utils_hexToBytes(DER.hexFromSig(this));
			const { r, s } = this;
			const rb = Fn.toBytes(r);
			const sb = Fn.toBytes(s);
			if (format === 'recovered') {
				assertSmallCofactor();
				return hashes_utils_concatBytes(Uint8Array.of(this.assertRecovery()), rb, sb);
			}
			return hashes_utils_concatBytes(rb, sb);
		}
		toHex(format) {
			return hashes_utils_bytesToHex(this.toBytes(format));
		}
	}
	// RFC6979: ensure ECDSA msg is X bytes and < N. RFC suggests optional truncating via bits2octets.
	// FIPS 186-4 4.6 suggests the leftmost min(nBitLen, outLen) bits, which matches bits2int.
	// bits2int can produce res>N, we can do mod(res, N) since the bitLen is the same.
	// int2octets can't be used; pads small msgs with 0: unacceptatble for trunc as per RFC vectors
	const bits2int = ecdsaOpts.bits2int ||
		function bits2int_def(bytes) {
			// Our custom check "just in case", for protection against DoS
			if (bytes.length > 8192)
				throw new Error('input is too large');
			// For curves with nBitLength % 8 !== 0: bits2octets(bits2octets(m)) !== bits2octets(m)
			// for some cases, since bytes.length * 8 is not actual bitLength.
			const num = curves_utils_bytesToNumberBE(bytes); // check for == u8 done here
			const delta = bytes.length * 8 - fnBits; // truncate to nBitLength leftmost bits
			return delta > 0 ? num >> BigInt(delta) : num;
		};
	const bits2int_modN = ecdsaOpts.bits2int_modN ||
		function bits2int_modN_def(bytes) {
			return Fn.create(bits2int(bytes)); // can't use bytesToNumberBE here
		};
	// Pads output with zero as per spec
	const ORDER_MASK = utils_bitMask(fnBits);
	function int2octets(num) {
		// IMPORTANT: the check ensures working for case `Fn.BYTES != Fn.BITS * 8`
		aInRange('num < 2^' + fnBits, num, weierstrass_0n, ORDER_MASK);
		return Fn.toBytes(num);
	}
	function validateMsgAndHash(message, prehash) {
		hashes_utils_abytes(message, undefined, 'message');
		return prehash ? hashes_utils_abytes(hash(message), undefined, 'prehashed message') : message;
	}
	function prepSig(message, secretKey, opts) {
		const { lowS, prehash, extraEntropy } = validateSigOpts(opts, defaultSigOpts);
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
		if (extraEntropy != null && extraEntropy !== false) {
			// K = HMAC_K(V || 0x00 || int2octets(x) || bits2octets(h1) || k')
			// gen random bytes OR pass as-is
			const e = extraEntropy === true ? randomBytes(lengths.secretKey) : extraEntropy;
			seedArgs.push(hashes_utils_abytes(e, undefined, 'extraEntropy')); // check for being bytes
		}
		const seed = hashes_utils_concatBytes(...seedArgs); // Step D of RFC6979 3.2
		const m = h1int; // no need to call bits2int second time here, it is inside truncateHash!
		// Converts signature params into point w r/s, checks result for validity.
		// To transform k => Signature:
		// q = k\u22c5G
		// r = q.x mod n
		// s = k^-1(m + rd) mod n
		// Can use scalar blinding b^-1(bm + bdr) where b \u2208 [1,q\u22121] according to
		// https://tches.iacr.org/index.php/TCHES/article/view/7337/6509. We've decided against it:
		// a) dependency on CSPRNG b) 15% slowdown c) doesn't really help since bigints are not CT
		function k2sig(kBytes) {
			// RFC 6979 Section 3.2, step 3: k = bits2int(T)
			// Important: all mod() calls here must be done over N
			const k = bits2int(kBytes); // Cannot use fields methods, since it is group element
			if (!Fn.isValidNot0(k))
				return; // Valid scalars (including k) must be in 1..N-1
			const ik = Fn.inv(k); // k^-1 mod n
			const q = Point.BASE.multiply(k).toAffine(); // q = k\u22c5G
			const r = Fn.create(q.x); // r = q.x mod n
			if (r === weierstrass_0n)
				return;
			const s = Fn.create(ik * Fn.create(m + r * d)); // s = k^-1(m + rd) mod n
			if (s === weierstrass_0n)
				return;
			let recovery = (q.x === r ? 0 : 2) | Number(q.y & weierstrass_1n); // recovery bit (2 or 3 when q.x>n)
			let normS = s;
			if (lowS && isBiggerThanHalfOrder(s)) {
				normS = Fn.neg(s); // if lowS was passed, ensure s is always in the bottom half of N
				recovery ^= 1;
			}
			return new Signature(r, normS, hasLargeCofactor ? undefined : recovery);
		}
		return { seed, k2sig };
	}
	function sign(message, secretKey, opts = {}) {
		const { seed, k2sig } = prepSig(message, secretKey, opts); // Steps A, D of RFC6979 3.2.
		const drbg = createHmacDrbg(hash.outputLen, Fn.BYTES, hmac);
		const sig = drbg(seed, k2sig); // Steps B, C, D, E, F, G
		return sig.toBytes(opts.format);
	}
	function verify(signature, message, publicKey, opts = {}) {
		const { lowS, prehash, format } = validateSigOpts(opts, defaultSigOpts);
		publicKey = hashes_utils_abytes(publicKey, undefined, 'publicKey');
		message = validateMsgAndHash(message, prehash);
		if (!hashes_utils_isBytes(signature)) {
			const end = signature instanceof Signature ? ', use sig.toBytes()' : '';
			throw new Error('verify expects Uint8Array signature' + end);
		}
		validateSigLength(signature, format); // execute this twice because we want loud error
		try {
			const sig = Signature.fromBytes(signature, format);
			const P = Point.fromBytes(publicKey);
			if (lowS && sig.hasHighS())
				return false;
			const { r, s } = sig;
			const h = bits2int_modN(message); // mod n, not mod p
			const is = Fn.inv(s); // s^-1 mod n
			const u1 = Fn.create(h * is); // u1 = hs^-1 mod n
			const u2 = Fn.create(r * is); // u2 = rs^-1 mod n
			const R = Point.BASE.multiplyUnsafe(u1).add(P.multiplyUnsafe(u2)); // u1\u22c5G + u2\u22c5P
			if (R.is0())
				return false;
			const v = Fn.create(R.x); // v = r.x mod n
			return v === r;
		}
		catch (e) {
			return false;
		}
	}
	function recoverPublicKey(signature, message, opts = {}) {
		const { prehash } = validateSigOpts(opts, defaultSigOpts);
		message = validateMsgAndHash(message, prehash);
		return Signature.fromBytes(signature, 'recovered').recoverPublicKey(message).toBytes();
	}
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
		hash,
	});
}
//# sourceMappingURL=weierstrass.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/nist.js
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
const p384_CURVE = /* @__PURE__ */ (() => ({
	p: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000ffffffff'),
	n: BigInt('0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973'),
	h: BigInt(1),
	a: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000fffffffc'),
	b: BigInt('0xb3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aef'),
	Gx: BigInt('0xaa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7'),
	Gy: BigInt('0x3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5f'),
}))();
// p = 2n**521n - 1n
const p521_CURVE = /* @__PURE__ */ (() => ({
	p: BigInt('0x1ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff'),
	n: BigInt('0x01fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409'),
	h: BigInt(1),
	a: BigInt('0x1fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc'),
	b: BigInt('0x0051953eb9618e1c9a1f929a21a0b68540eea2da725b99b315f3b8b489918ef109e156193951ec7e937b1652c0bd3bb1bf073573df883d2c34f1ef451fd46b503f00'),
	Gx: BigInt('0x00c6858e06b70404e9cd9e3ecb662395b4429c648139053fb521f828af606b4d3dbaa14b5e77efe75928fe1dc127a2ffa8de3348b3c1856a429bf97e7e31c2e5bd66'),
	Gy: BigInt('0x011839296a789a3bc0045c8a5fb42c7d1bd998f54449579b446817afbd17273e662c97ee72995ef42640c550b9013fad0761353c7086a272c24088be94769fd16650'),
}))();
function createSWU(Point, opts) {
	const map = mapToCurveSimpleSWU(Point.Fp, opts);
	return (scalars) => map(scalars[0]);
}
// NIST P256
const p256_Point = /* @__PURE__ */ weierstrass_weierstrass(p256_CURVE);
const p256 = /* @__PURE__ */ weierstrass_ecdsa(p256_Point, hashes_sha2_sha256);
const p256_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p256_Point, createSWU(p256_Point, {
		A: p256_CURVE.a,
		B: p256_CURVE.b,
		Z: p256_Point.Fp.create(BigInt('-10')),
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
const p256_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P256-SHA256',
	Point: p256_Point,
	hash: sha256,
	hashToGroup: p256_hasher.hashToCurve,
	hashToScalar: p256_hasher.hashToScalar,
}))()));
// NIST P384
const p384_Point = /* @__PURE__ */ weierstrass_weierstrass(p384_CURVE);
const nist_p384 = /* @__PURE__ */ weierstrass_ecdsa(p384_Point, hashes_sha2_sha384);
const p384_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p384_Point, createSWU(p384_Point, {
		A: p384_CURVE.a,
		B: p384_CURVE.b,
		Z: p384_Point.Fp.create(BigInt('-12')),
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
const p384_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P384-SHA384',
	Point: p384_Point,
	hash: sha384,
	hashToGroup: p384_hasher.hashToCurve,
	hashToScalar: p384_hasher.hashToScalar,
}))()));
// NIST P521
const Fn521 = /* @__PURE__ */ (() => Field(p521_CURVE.n, { allowedLengths: [65, 66] }))();
const p521_Point = /* @__PURE__ */ weierstrass_weierstrass(p521_CURVE, { Fn: Fn521 });
const p521 = /* @__PURE__ */ (/* unused pure expression or super */ null && (ecdsa(p521_Point, sha512)));
const p521_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(p521_Point, createSWU(p521_Point, {
		A: p521_CURVE.a,
		B: p521_CURVE.b,
		Z: p521_Point.Fp.create(BigInt('-4')),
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
const p521_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P521-SHA512',
	Point: p521_Point,
	hash: sha512,
	hashToGroup: p521_hasher.hashToCurve,
	hashToScalar: p521_hasher.hashToScalar, // produces L=98 just like in RFC
}))()));
//# sourceMappingURL=nist.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/hkdf.js


function hashes_hkdf_extract(hash, ikm, salt) {
	utils_ahash(hash);
	// NOTE: some libraries treat zero-length array as 'not provided';
	// we don't, since we have undefined as 'not provided'
	// https://github.com/RustCrypto/KDFs/issues/15
	if (salt === undefined)
		salt = new Uint8Array(hash.outputLen);
	return hashes_hmac_hmac(hash, salt, ikm);
}
const hkdf_HKDF_COUNTER = /* @__PURE__ */ Uint8Array.of(0);
const hkdf_EMPTY_BUFFER = /* @__PURE__ */ Uint8Array.of();
function hkdf_expand(hash, prk, info, length = 32) {
	utils_ahash(hash);
	hashes_utils_anumber(length, 'length');
	const olen = hash.outputLen;
	if (length > 255 * olen)
		throw new Error('Length must be <= 255*HashLen');
	const blocks = Math.ceil(length / olen);
	if (info === undefined)
		info = hkdf_EMPTY_BUFFER;
	else
		hashes_utils_abytes(info, undefined, 'info');
	// first L(ength) octets of T
	const okm = new Uint8Array(blocks * olen);
	// Re-use HMAC instance between blocks
	const HMAC = hashes_hmac_hmac.create(hash, prk);
	const HMACTmp = HMAC._cloneInto();
	const T = new Uint8Array(HMAC.outputLen);
	for (let counter = 0; counter < blocks; counter++) {
		hkdf_HKDF_COUNTER[0] = counter + 1;
		// T(0) = empty string (zero length)
		// T(N) = HMAC-Hash(PRK, T(N-1) | info | N)
		HMACTmp.update(counter === 0 ? hkdf_EMPTY_BUFFER : T)
			.update(info)
			.update(hkdf_HKDF_COUNTER)
			.digestInto(T);
		okm.set(T, olen * counter);
		HMAC._cloneInto(HMACTmp);
	}
	HMAC.destroy();
	HMACTmp.destroy();
	hashes_utils_clean(T, hkdf_HKDF_COUNTER);
	return okm.slice(0, length);
}
const hkdf_hkdf = (hash, ikm, salt, info, length) => hkdf_expand(hash, hashes_hkdf_extract(hash, ikm, salt), info, length);
//# sourceMappingURL=hkdf.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/hashes/sha3.js

// prettier-ignore

// No __PURE__ annotations in sha3 header:
// EVERYTHING is in fact used on every export.
// Various per round constants calculations
const sha3_0n = BigInt(0);
const sha3_1n = BigInt(1);
const sha3_2n = BigInt(2);
const sha3_7n = BigInt(7);
const _256n = BigInt(256);
const _0x71n = BigInt(0x71);
const SHA3_PI = [];
const SHA3_ROTL = [];
const _SHA3_IOTA = []; // no pure annotation: var is always used
for (let round = 0, R = sha3_1n, x = 1, y = 0; round < 24; round++) {
	// Pi
	[x, y] = [y, (2 * x + 3 * y) % 5];
	SHA3_PI.push(2 * (5 * y + x));
	// Rotational
	SHA3_ROTL.push((((round + 1) * (round + 2)) / 2) % 64);
	// Iota
	let t = sha3_0n;
	for (let j = 0; j < 7; j++) {
		R = ((R << sha3_1n) ^ ((R >> sha3_7n) * _0x71n)) % _256n;
		if (R & sha3_2n)
			t ^= sha3_1n << ((sha3_1n << BigInt(j)) - sha3_1n);
	}
	_SHA3_IOTA.push(t);
}
const IOTAS = _u64_split(_SHA3_IOTA, true);
const SHA3_IOTA_H = IOTAS[0];
const SHA3_IOTA_L = IOTAS[1];
// Left rotation (without 0, 32, 64)
const rotlH = (h, l, s) => (s > 32 ? _u64_rotlBH(h, l, s) : _u64_rotlSH(h, l, s));
const rotlL = (h, l, s) => (s > 32 ? _u64_rotlBL(h, l, s) : _u64_rotlSL(h, l, s));
function keccakP(s, rounds = 24) {
	const B = new Uint32Array(5 * 2);
	// NOTE: all indices are x2 since we store state as u32 instead of u64 (bigints to slow in js)
	for (let round = 24 - rounds; round < 24; round++) {
		// Theta \u03b8
		for (let x = 0; x < 10; x++)
			B[x] = s[x] ^ s[x + 10] ^ s[x + 20] ^ s[x + 30] ^ s[x + 40];
		for (let x = 0; x < 10; x += 2) {
			const idx1 = (x + 8) % 10;
			const idx0 = (x + 2) % 10;
			const B0 = B[idx0];
			const B1 = B[idx0 + 1];
			const Th = rotlH(B0, B1, 1) ^ B[idx1];
			const Tl = rotlL(B0, B1, 1) ^ B[idx1 + 1];
			for (let y = 0; y < 50; y += 10) {
				s[x + y] ^= Th;
				s[x + y + 1] ^= Tl;
			}
		}
		// Rho (\u03c1) and Pi (\u03c0)
		let curH = s[2];
		let curL = s[3];
		for (let t = 0; t < 24; t++) {
			const shift = SHA3_ROTL[t];
			const Th = rotlH(curH, curL, shift);
			const Tl = rotlL(curH, curL, shift);
			const PI = SHA3_PI[t];
			curH = s[PI];
			curL = s[PI + 1];
			s[PI] = Th;
			s[PI + 1] = Tl;
		}
		// Chi (\u03c7)
		for (let y = 0; y < 50; y += 10) {
			for (let x = 0; x < 10; x++)
				B[x] = s[y + x];
			for (let x = 0; x < 10; x++)
				s[y + x] ^= ~B[(x + 2) % 10] & B[(x + 4) % 10];
		}
		// Iota (\u03b9)
		s[0] ^= SHA3_IOTA_H[round];
		s[1] ^= SHA3_IOTA_L[round];
	}
	hashes_utils_clean(B);
}
class Keccak {
	state;
	pos = 0;
	posOut = 0;
	finished = false;
	state32;
	destroyed = false;
	blockLen;
	suffix;
	outputLen;
	enableXOF = false;
	rounds;
	// NOTE: we accept arguments in bytes instead of bits here.
	constructor(blockLen, suffix, outputLen, enableXOF = false, rounds = 24) {
		this.blockLen = blockLen;
		this.suffix = suffix;
		this.outputLen = outputLen;
		this.enableXOF = enableXOF;
		this.rounds = rounds;
		// Can be passed from user as dkLen
		hashes_utils_anumber(outputLen, 'outputLen');
		// 1600 = 5x5 matrix of 64bit.  1600 bits === 200 bytes
		// 0 < blockLen < 200
		if (!(0 < blockLen && blockLen < 200))
			throw new Error('only keccak-f1600 function is supported');
		this.state = new Uint8Array(200);
		this.state32 = hashes_utils_u32(this.state);
	}
	clone() {
		return this._cloneInto();
	}
	keccak() {
		hashes_utils_swap32IfBE(this.state32);
		keccakP(this.state32, this.rounds);
		hashes_utils_swap32IfBE(this.state32);
		this.posOut = 0;
		this.pos = 0;
	}
	update(data) {
		hashes_utils_aexists(this);
		hashes_utils_abytes(data);
		const { blockLen, state } = this;
		const len = data.length;
		for (let pos = 0; pos < len;) {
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
		// Do the padding
		state[pos] ^= suffix;
		if ((suffix & 0x80) !== 0 && pos === blockLen - 1)
			this.keccak();
		state[blockLen - 1] ^= 0x80;
		this.keccak();
	}
	writeInto(out) {
		hashes_utils_aexists(this, false);
		hashes_utils_abytes(out);
		this.finish();
		const bufferOut = this.state;
		const { blockLen } = this;
		for (let pos = 0, len = out.length; pos < len;) {
			if (this.posOut >= blockLen)
				this.keccak();
			const take = Math.min(blockLen - this.posOut, len - pos);
			out.set(bufferOut.subarray(this.posOut, this.posOut + take), pos);
			this.posOut += take;
			pos += take;
		}
		return out;
	}
	xofInto(out) {
		// Sha3/Keccak usage with XOF is probably mistake, only SHAKE instances can do XOF
		if (!this.enableXOF)
			throw new Error('XOF is not possible for this instance');
		return this.writeInto(out);
	}
	xof(bytes) {
		hashes_utils_anumber(bytes);
		return this.xofInto(new Uint8Array(bytes));
	}
	digestInto(out) {
		hashes_utils_aoutput(out, this);
		if (this.finished)
			throw new Error('digest() was already called');
		this.writeInto(out);
		this.destroy();
		return out;
	}
	digest() {
		return this.digestInto(new Uint8Array(this.outputLen));
	}
	destroy() {
		this.destroyed = true;
		hashes_utils_clean(this.state);
	}
	_cloneInto(to) {
		const { blockLen, suffix, outputLen, rounds, enableXOF } = this;
		to ||= new Keccak(blockLen, suffix, outputLen, enableXOF, rounds);
		to.state32.set(this.state32);
		to.pos = this.pos;
		to.posOut = this.posOut;
		to.finished = this.finished;
		to.rounds = rounds;
		// Suffix can change in cSHAKE
		to.suffix = suffix;
		to.outputLen = outputLen;
		to.enableXOF = enableXOF;
		to.destroyed = this.destroyed;
		return to;
	}
}
const genKeccak = (suffix, blockLen, outputLen, info = {}) => hashes_utils_createHasher(() => new Keccak(blockLen, suffix, outputLen), info);
const sha3_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 144, 28, 
/* @__PURE__ */ oidNist(0x07))));
const sha3_256 = /* @__PURE__ */ genKeccak(0x06, 136, 32, 
/* @__PURE__ */ hashes_utils_oidNist(0x08));
const sha3_384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x06, 104, 48, 
/* @__PURE__ */ oidNist(0x09))));
const sha3_512 = /* @__PURE__ */ genKeccak(0x06, 72, 64, 
/* @__PURE__ */ hashes_utils_oidNist(0x0a));
const keccak_224 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 144, 28)));
const keccak_256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 136, 32)));
const keccak_384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 104, 48)));
const keccak_512 = /* @__PURE__ */ (/* unused pure expression or super */ null && (genKeccak(0x01, 72, 64)));
const genShake = (suffix, blockLen, outputLen, info = {}) => hashes_utils_createHasher((opts = {}) => new Keccak(blockLen, suffix, opts.dkLen === undefined ? outputLen : opts.dkLen, true), info);
const shake128 = 
/* @__PURE__ */
genShake(0x1f, 168, 16, /* @__PURE__ */ hashes_utils_oidNist(0x0b));
const sha3_shake256 = 
/* @__PURE__ */
genShake(0x1f, 136, 32, /* @__PURE__ */ hashes_utils_oidNist(0x0c));
const shake128_32 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 168, 32, /* @__PURE__ */ oidNist(0x0b))));
const shake256_64 = 
/* @__PURE__ */
(/* unused pure expression or super */ null && (genShake(0x1f, 136, 64, /* @__PURE__ */ oidNist(0x0c))));
//# sourceMappingURL=sha3.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/node_modules/@noble/curves/abstract/fft.js
function checkU32(n) {
	// 0xff_ff_ff_ff
	if (!Number.isSafeInteger(n) || n < 0 || n > 0xffffffff)
		throw new Error('wrong u32 integer:' + n);
	return n;
}
function isPowerOfTwo(x) {
	checkU32(x);
	return (x & (x - 1)) === 0 && x !== 0;
}
function nextPowerOfTwo(n) {
	checkU32(n);
	if (n <= 1)
		return 1;
	return (1 << (log2(n - 1) + 1)) >>> 0;
}
function reverseBits(n, bits) {
	checkU32(n);
	let reversed = 0;
	for (let i = 0; i < bits; i++, n >>>= 1)
		reversed = (reversed << 1) | (n & 1);
	return reversed;
}
function log2(n) {
	checkU32(n);
	return 31 - Math.clz32(n);
}
function bitReversalInplace(values) {
	const n = values.length;
	if (n < 2 || !isPowerOfTwo(n))
		throw new Error('n must be a power of 2 and greater than 1. Got ' + n);
	const bits = log2(n);
	for (let i = 0; i < n; i++) {
		const j = reverseBits(i, bits);
		if (i < j) {
			const tmp = values[i];
			values[i] = values[j];
			values[j] = tmp;
		}
	}
	return values;
}
function bitReversalPermutation(values) {
	return bitReversalInplace(values.slice());
}
const fft_1n = /** @__PURE__ */ BigInt(1);
function findGenerator(field) {
	let G = BigInt(2);
	for (; field.eql(field.pow(G, field.ORDER >> fft_1n), field.ONE); G++)
		;
	return G;
}
function rootsOfUnity(field, generator) {
	// Factor field.ORDER-1 as oddFactor * 2^powerOfTwo
	let oddFactor = field.ORDER - fft_1n;
	let powerOfTwo = 0;
	for (; (oddFactor & fft_1n) !== fft_1n; powerOfTwo++, oddFactor >>= fft_1n)
		;
	// Find non quadratic residue
	let G = generator !== undefined ? BigInt(generator) : findGenerator(field);
	// Powers of generator
	const omegas = new Array(powerOfTwo + 1);
	omegas[powerOfTwo] = field.pow(G, oddFactor);
	for (let i = powerOfTwo; i > 0; i--)
		omegas[i - 1] = field.sqr(omegas[i]);
	// Compute all roots of unity for powers up to maxPower
	const rootsCache = [];
	const checkBits = (bits) => {
		checkU32(bits);
		if (bits > 31 || bits > powerOfTwo)
			throw new Error('rootsOfUnity: wrong bits ' + bits + ' powerOfTwo=' + powerOfTwo);
		return bits;
	};
	const precomputeRoots = (maxPower) => {
		checkBits(maxPower);
		for (let power = maxPower; power >= 0; power--) {
			if (rootsCache[power])
				continue; // Skip if we've already computed roots for this power
			const rootsAtPower = [];
			for (let j = 0, cur = field.ONE; j < 2 ** power; j++, cur = field.mul(cur, omegas[power]))
				rootsAtPower.push(cur);
			rootsCache[power] = rootsAtPower;
		}
		return rootsCache[maxPower];
	};
	const brpCache = new Map();
	const inverseCache = new Map();
	// NOTE: we use bits instead of power, because power = 2**bits,
	// but power is not neccesary isPowerOfTwo(power)!
	return {
		info: { G, powerOfTwo, oddFactor },
		roots: (bits) => {
			const b = checkBits(bits);
			return precomputeRoots(b);
		},
		brp(bits) {
			const b = checkBits(bits);
			if (brpCache.has(b))
				return brpCache.get(b);
			else {
				const res = bitReversalPermutation(this.roots(b));
				brpCache.set(b, res);
				return res;
			}
		},
		inverse(bits) {
			const b = checkBits(bits);
			if (inverseCache.has(b))
				return inverseCache.get(b);
			else {
				const res = field.invertBatch(this.roots(b));
				inverseCache.set(b, res);
				return res;
			}
		},
		omega: (bits) => omegas[checkBits(bits)],
		clear: () => {
			rootsCache.splice(0, rootsCache.length);
			brpCache.clear();
		},
	};
}
const FFTCore = (F, coreOpts) => {
	const { N, roots, dit, invertButterflies = false, skipStages = 0, brp = true } = coreOpts;
	const bits = log2(N);
	if (!isPowerOfTwo(N))
		throw new Error('FFT: Polynomial size should be power of two');
	const isDit = dit !== invertButterflies;
	isDit;
	return (values) => {
		if (values.length !== N)
			throw new Error('FFT: wrong Polynomial length');
		if (dit && brp)
			bitReversalInplace(values);
		for (let i = 0, g = 1; i < bits - skipStages; i++) {
			// For each stage s (sub-FFT length m = 2^s)
			const s = dit ? i + 1 + skipStages : bits - i;
			const m = 1 << s;
			const m2 = m >> 1;
			const stride = N >> s;
			// Loop over each subarray of length m
			for (let k = 0; k < N; k += m) {
				// Loop over each butterfly within the subarray
				for (let j = 0, grp = g++; j < m2; j++) {
					const rootPos = invertButterflies ? (dit ? N - grp : grp) : j * stride;
					const i0 = k + j;
					const i1 = k + j + m2;
					const omega = roots[rootPos];
					const b = values[i1];
					const a = values[i0];
					// Inlining gives us 10% perf in kyber vs functions
					if (isDit) {
						const t = F.mul(b, omega); // Standard DIT butterfly
						values[i0] = F.add(a, t);
						values[i1] = F.sub(a, t);
					}
					else if (invertButterflies) {
						values[i0] = F.add(b, a); // DIT loop + inverted butterflies (Kyber decode)
						values[i1] = F.mul(F.sub(b, a), omega);
					}
					else {
						values[i0] = F.add(a, b); // Standard DIF butterfly
						values[i1] = F.mul(F.sub(a, b), omega);
					}
				}
			}
		}
		if (!dit && brp)
			bitReversalInplace(values);
		return values;
	};
};
function FFT(roots, opts) {
	const getLoop = (N, roots, brpInput = false, brpOutput = false) => {
		if (brpInput && brpOutput) {
			// we cannot optimize this case, but lets support it anyway
			return (values) => FFTCore(opts, { N, roots, dit: false, brp: false })(bitReversalInplace(values));
		}
		if (brpInput)
			return FFTCore(opts, { N, roots, dit: true, brp: false });
		if (brpOutput)
			return FFTCore(opts, { N, roots, dit: false, brp: false });
		return FFTCore(opts, { N, roots, dit: true, brp: true }); // all natural
	};
	return {
		direct(values, brpInput = false, brpOutput = false) {
			const N = values.length;
			if (!isPowerOfTwo(N))
				throw new Error('FFT: Polynomial size should be power of two');
			const bits = log2(N);
			return getLoop(N, roots.roots(bits), brpInput, brpOutput)(values.slice());
		},
		inverse(values, brpInput = false, brpOutput = false) {
			const N = values.length;
			const bits = log2(N);
			const res = getLoop(N, roots.inverse(bits), brpInput, brpOutput)(values.slice());
			const ivm = opts.inv(BigInt(values.length)); // scale
			// we can get brp output if we use dif instead of dit!
			for (let i = 0; i < res.length; i++)
				res[i] = opts.mul(res[i], ivm);
			// Allows to re-use non-inverted roots, but is VERY fragile
			// return [res[0]].concat(res.slice(1).reverse());
			// inverse calculated as pow(-1), which transforms into \u03c9^{-kn} (-> reverses indices)
			return res;
		},
	};
}
function poly(field, roots, create, fft, length) {
	const F = field;
	const _create = create ||
		((len, elm) => new Array(len).fill(elm ?? F.ZERO));
	const isPoly = (x) => Array.isArray(x) || ArrayBuffer.isView(x);
	const checkLength = (...lst) => {
		if (!lst.length)
			return 0;
		for (const i of lst)
			if (!isPoly(i))
				throw new Error('poly: not polynomial: ' + i);
		const L = lst[0].length;
		for (let i = 1; i < lst.length; i++)
			if (lst[i].length !== L)
				throw new Error(`poly: mismatched lengths ${L} vs ${lst[i].length}`);
		if (length !== undefined && L !== length)
			throw new Error(`poly: expected fixed length ${length}, got ${L}`);
		return L;
	};
	function findOmegaIndex(x, n, brp = false) {
		const bits = log2(n);
		const omega = brp ? roots.brp(bits) : roots.roots(bits);
		for (let i = 0; i < n; i++)
			if (F.eql(x, omega[i]))
				return i;
		return -1;
	}
	// TODO: mutating versions for mlkem/mldsa
	return {
		roots,
		create: _create,
		length,
		extend: (a, len) => {
			checkLength(a);
			const out = _create(len, F.ZERO);
			for (let i = 0; i < a.length; i++)
				out[i] = a[i];
			return out;
		},
		degree: (a) => {
			checkLength(a);
			for (let i = a.length - 1; i >= 0; i--)
				if (!F.is0(a[i]))
					return i;
			return -1;
		},
		add: (a, b) => {
			const len = checkLength(a, b);
			const out = _create(len);
			for (let i = 0; i < len; i++)
				out[i] = F.add(a[i], b[i]);
			return out;
		},
		sub: (a, b) => {
			const len = checkLength(a, b);
			const out = _create(len);
			for (let i = 0; i < len; i++)
				out[i] = F.sub(a[i], b[i]);
			return out;
		},
		dot: (a, b) => {
			const len = checkLength(a, b);
			const out = _create(len);
			for (let i = 0; i < len; i++)
				out[i] = F.mul(a[i], b[i]);
			return out;
		},
		mul: (a, b) => {
			if (isPoly(b)) {
				const len = checkLength(a, b);
				if (fft) {
					const A = fft.direct(a, false, true);
					const B = fft.direct(b, false, true);
					for (let i = 0; i < A.length; i++)
						A[i] = F.mul(A[i], B[i]);
					return fft.inverse(A, true, false);
				}
				else {
					// NOTE: this is quadratic and mostly for compat tests with FFT
					const res = _create(len);
					for (let i = 0; i < len; i++) {
						for (let j = 0; j < len; j++) {
							const k = (i + j) % len; // wrap mod length
							res[k] = F.add(res[k], F.mul(a[i], b[j]));
						}
					}
					return res;
				}
			}
			else {
				const out = _create(checkLength(a));
				for (let i = 0; i < out.length; i++)
					out[i] = F.mul(a[i], b);
				return out;
			}
		},
		convolve(a, b) {
			const len = nextPowerOfTwo(a.length + b.length - 1);
			return this.mul(this.extend(a, len), this.extend(b, len));
		},
		shift(p, factor) {
			const out = _create(checkLength(p));
			out[0] = p[0];
			for (let i = 1, power = F.ONE; i < p.length; i++) {
				power = F.mul(power, factor);
				out[i] = F.mul(p[i], power);
			}
			return out;
		},
		clone: (a) => {
			checkLength(a);
			const out = _create(a.length);
			for (let i = 0; i < a.length; i++)
				out[i] = a[i];
			return out;
		},
		eval: (a, basis) => {
			checkLength(a);
			let acc = F.ZERO;
			for (let i = 0; i < a.length; i++)
				acc = F.add(acc, F.mul(a[i], basis[i]));
			return acc;
		},
		monomial: {
			basis: (x, n) => {
				const out = _create(n);
				let pow = F.ONE;
				for (let i = 0; i < n; i++) {
					out[i] = pow;
					pow = F.mul(pow, x);
				}
				return out;
			},
			eval: (a, x) => {
				checkLength(a);
				// Same as eval(a, monomialBasis(x, a.length)), but it is faster this way
				let acc = F.ZERO;
				for (let i = a.length - 1; i >= 0; i--)
					acc = F.add(F.mul(acc, x), a[i]);
				return acc;
			},
		},
		lagrange: {
			basis: (x, n, brp = false, weights) => {
				const bits = log2(n);
				const cache = weights || brp ? roots.brp(bits) : roots.roots(bits); // [\u03c9\u2070, \u03c9\u00b9, ..., \u03c9\u207f\u207b\u00b9]
				const out = _create(n);
				// Fast Kronecker-\u03b4 shortcut
				const idx = findOmegaIndex(x, n, brp);
				if (idx !== -1) {
					out[idx] = F.ONE;
					return out;
				}
				const tm = F.pow(x, BigInt(n));
				const c = F.mul(F.sub(tm, F.ONE), F.inv(BigInt(n))); // c = (x\u207f - 1)/n
				const denom = _create(n);
				for (let i = 0; i < n; i++)
					denom[i] = F.sub(x, cache[i]);
				const inv = F.invertBatch(denom);
				for (let i = 0; i < n; i++)
					out[i] = F.mul(c, F.mul(cache[i], inv[i]));
				return out;
			},
			eval(a, x, brp = false) {
				checkLength(a);
				const idx = findOmegaIndex(x, a.length, brp);
				if (idx !== -1)
					return a[idx]; // fast path
				const L = this.basis(x, a.length, brp); // L\u1d62(x)
				let acc = F.ZERO;
				for (let i = 0; i < a.length; i++)
					if (!F.is0(a[i]))
						acc = F.add(acc, F.mul(a[i], L[i]));
				return acc;
			},
		},
		vanishing(roots) {
			checkLength(roots);
			const out = _create(roots.length + 1, F.ZERO);
			out[0] = F.ONE;
			for (const r of roots) {
				const neg = F.neg(r);
				for (let j = out.length - 1; j > 0; j--)
					out[j] = F.add(F.mul(out[j], neg), out[j - 1]);
				out[0] = F.mul(out[0], neg);
			}
			return out;
		},
	};
}
//# sourceMappingURL=fft.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/utils.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */



const post_quantum_utils_randomBytes = hashes_utils_randomBytes;
// Compares 2 u8a-s in kinda constant time
function post_quantum_utils_equalBytes(a, b) {
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
// copy bytes to new u8a (aligned). Because Buffer.slice is broken.
function post_quantum_utils_copyBytes(bytes) {
	return Uint8Array.from(bytes);
}
function utils_validateOpts(opts) {
	// We try to catch u8a, since it was previously valid argument at this position
	if (typeof opts !== 'object' || opts === null || isBytes(opts))
		throw new Error('expected opts to be an object');
}
function validateVerOpts(opts) {
	utils_validateOpts(opts);
	if (opts.context !== undefined)
		abytes(opts.context, undefined, 'opts.context');
}
function utils_validateSigOpts(opts) {
	validateVerOpts(opts);
	if (opts.extraEntropy !== false && opts.extraEntropy !== undefined)
		abytes(opts.extraEntropy, undefined, 'opts.extraEntropy');
}
function splitCoder(label, ...lengths) {
	const getLength = (c) => (typeof c === 'number' ? c : c.bytesLen);
	const bytesLen = lengths.reduce((sum, a) => sum + getLength(a), 0);
	return {
		bytesLen,
		encode: (bufs) => {
			const res = new Uint8Array(bytesLen);
			for (let i = 0, pos = 0; i < lengths.length; i++) {
				const c = lengths[i];
				const l = getLength(c);
				const b = typeof c === 'number' ? bufs[i] : c.encode(bufs[i]);
				hashes_utils_abytes(b, l, label);
				res.set(b, pos);
				if (typeof c !== 'number')
					b.fill(0); // clean
				pos += l;
			}
			return res;
		},
		decode: (buf) => {
			hashes_utils_abytes(buf, bytesLen, label);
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
	const bytesLen = vecLen * c.bytesLen;
	return {
		bytesLen,
		encode: (u) => {
			if (u.length !== vecLen)
				throw new Error(`vecCoder.encode: wrong length=${u.length}. Expected: ${vecLen}`);
			const res = new Uint8Array(bytesLen);
			for (let i = 0, pos = 0; i < u.length; i++) {
				const b = c.encode(u[i]);
				res.set(b, pos);
				b.fill(0); // clean
				pos += b.length;
			}
			return res;
		},
		decode: (a) => {
			hashes_utils_abytes(a, bytesLen);
			const r = [];
			for (let i = 0; i < a.length; i += c.bytesLen)
				r.push(c.decode(a.subarray(i, i + c.bytesLen)));
			return r;
		},
	};
}
// cleanBytes(Uint8Array.of(), [Uint16Array.of(), Uint32Array.of()])
function cleanBytes(...list) {
	for (const t of list) {
		if (Array.isArray(t))
			for (const b of t)
				b.fill(0);
		else
			t.fill(0);
	}
}
function getMask(bits) {
	return (1 << bits) - 1; // 4 -> 0b1111
}
const EMPTY = Uint8Array.of();
function getMessage(msg, ctx = EMPTY) {
	abytes_(msg);
	abytes_(ctx);
	if (ctx.length > 255)
		throw new Error('context should be less than 255 bytes');
	return concatBytes(new Uint8Array([0, ctx.length]), ctx, msg);
}
// 06 09 60 86 48 01 65 03 04 02
const oidNistP = /* @__PURE__ */ (/* unused pure expression or super */ null && (Uint8Array.from([6, 9, 0x60, 0x86, 0x48, 1, 0x65, 3, 4, 2])));
function checkHash(hash, requiredStrength = 0) {
	if (!hash.oid || !post_quantum_utils_equalBytes(hash.oid.subarray(0, 10), oidNistP))
		throw new Error('hash.oid is invalid: expected NIST hash');
	const collisionResistance = (hash.outputLen * 8) / 2;
	if (requiredStrength > collisionResistance) {
		throw new Error('Pre-hash security strength too low: ' +
			collisionResistance +
			', required: ' +
			requiredStrength);
	}
}
function getMessagePrehash(hash, msg, ctx = EMPTY) {
	abytes_(msg);
	abytes_(ctx);
	if (ctx.length > 255)
		throw new Error('context should be less than 255 bytes');
	const hashed = hash(msg);
	return concatBytes(new Uint8Array([1, ctx.length]), ctx, hash.oid, hashed);
}
//# sourceMappingURL=utils.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/_crystals.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */



const genCrystals = (opts) => {
	// isKyber: true means Kyber, false means Dilithium
	const { newPoly, N, Q, F, ROOT_OF_UNITY, brvBits, isKyber } = opts;
	const mod = (a, modulo = Q) => {
		const result = a % modulo | 0;
		return (result >= 0 ? result | 0 : (modulo + result) | 0) | 0;
	};
	// -(Q-1)/2 < a <= (Q-1)/2
	const smod = (a, modulo = Q) => {
		const r = mod(a, modulo) | 0;
		return (r > modulo >> 1 ? (r - modulo) | 0 : r) | 0;
	};
	// Generate zettas (different from roots of unity, negacyclic uses phi, where acyclic uses omega)
	function getZettas() {
		const out = newPoly(N);
		for (let i = 0; i < N; i++) {
			const b = reverseBits(i, brvBits);
			const p = BigInt(ROOT_OF_UNITY) ** BigInt(b) % BigInt(Q);
			out[i] = Number(p) | 0;
		}
		return out;
	}
	const nttZetas = getZettas();
	// Number-Theoretic Transform
	// Explained: https://electricdusk.com/ntt.html
	// Kyber has slightly different params, since there is no 512th primitive root of unity mod q,
	// only 256th primitive root of unity mod. Which also complicates MultiplyNTT.
	const field = {
		add: (a, b) => mod((a | 0) + (b | 0)) | 0,
		sub: (a, b) => mod((a | 0) - (b | 0)) | 0,
		mul: (a, b) => mod((a | 0) * (b | 0)) | 0,
		inv: (_a) => {
			throw new Error('not implemented');
		},
	};
	const nttOpts = {
		N,
		roots: nttZetas,
		invertButterflies: true,
		skipStages: isKyber ? 1 : 0,
		brp: false,
	};
	const dif = FFTCore(field, { dit: false, ...nttOpts });
	const dit = FFTCore(field, { dit: true, ...nttOpts });
	const NTT = {
		encode: (r) => {
			return dif(r);
		},
		decode: (r) => {
			dit(r);
			// kyber uses 128 here, because brv && stuff
			for (let i = 0; i < r.length; i++)
				r[i] = mod(F * r[i]);
			return r;
		},
	};
	// Encode polynominal as bits
	const bitsCoder = (d, c) => {
		const mask = getMask(d);
		const bytesLen = d * (N / 8);
		return {
			bytesLen,
			encode: (poly) => {
				const r = new Uint8Array(bytesLen);
				for (let i = 0, buf = 0, bufLen = 0, pos = 0; i < poly.length; i++) {
					buf |= (c.encode(poly[i]) & mask) << bufLen;
					bufLen += d;
					for (; bufLen >= 8; bufLen -= 8, buf >>= 8)
						r[pos++] = buf & getMask(bufLen);
				}
				return r;
			},
			decode: (bytes) => {
				const r = newPoly(N);
				for (let i = 0, buf = 0, bufLen = 0, pos = 0; i < bytes.length; i++) {
					buf |= bytes[i] << bufLen;
					bufLen += 8;
					for (; bufLen >= d; bufLen -= d, buf >>= d)
						r[pos++] = c.decode(buf & mask);
				}
				return r;
			},
		};
	};
	return { mod, smod, nttZetas, NTT, bitsCoder };
};
const createXofShake = (shake) => (seed, blockLen) => {
	if (!blockLen)
		blockLen = shake.blockLen;
	// Optimizations that won't mater:
	// - cached seed update (two .update(), on start and on the end)
	// - another cache which cloned into working copy
	// Faster than multiple updates, since seed less than blockLen
	const _seed = new Uint8Array(seed.length + 2);
	_seed.set(seed);
	const seedLen = seed.length;
	const buf = new Uint8Array(blockLen); // == shake128.blockLen
	let h = shake.create({});
	let calls = 0;
	let xofs = 0;
	return {
		stats: () => ({ calls, xofs }),
		get: (x, y) => {
			_seed[seedLen + 0] = x;
			_seed[seedLen + 1] = y;
			h.destroy();
			h = shake.create({}).update(_seed);
			calls++;
			return () => {
				xofs++;
				return h.xofInto(buf);
			};
		},
		clean: () => {
			h.destroy();
			cleanBytes(buf, _seed);
		},
	};
};
const XOF128 = /* @__PURE__ */ createXofShake(shake128);
const XOF256 = /* @__PURE__ */ (/* unused pure expression or super */ null && (createXofShake(shake256)));
//# sourceMappingURL=_crystals.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/ml-kem.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */




const N = 256; // Kyber (not FIPS-203) supports different lengths, but all std modes were using 256
const Q = 3329; // 13*(2**8)+1, modulo prime
const F = 3303; // 3303 \u2261 128**(\u22121) mod q (FIPS-203)
const ROOT_OF_UNITY = 17; // \u03b6 = 17 \u2208 Zq is a primitive 256-th root of unity modulo Q. \u03b6**128 \u2261\u22121
const { mod: ml_kem_mod, nttZetas, NTT, bitsCoder } = genCrystals({
	N,
	Q,
	F,
	ROOT_OF_UNITY,
	newPoly: (n) => new Uint16Array(n),
	brvBits: 7,
	isKyber: true,
});
// prettier-ignore
const PARAMS = {
	512: { N, Q, K: 2, ETA1: 3, ETA2: 2, du: 10, dv: 4, RBGstrength: 128 },
	768: { N, Q, K: 3, ETA1: 2, ETA2: 2, du: 10, dv: 4, RBGstrength: 192 },
	1024: { N, Q, K: 4, ETA1: 2, ETA2: 2, du: 11, dv: 5, RBGstrength: 256 },
};
// FIPS-203: compress/decompress
const compress = (d) => {
	// Special case, no need to compress, pass as is, but strip high bytes on compression
	if (d >= 12)
		return { encode: (i) => i, decode: (i) => i };
	// NOTE: we don't use float arithmetic (forbidden by FIPS-203 and high chance of bugs).
	// Comments map to python implementation in RFC (draft-cfrg-schwabe-kyber)
	// const round = (i: number) => Math.floor(i + 0.5) | 0;
	const a = 2 ** (d - 1);
	return {
		// const compress = (i: number) => round((2 ** d / Q) * i) % 2 ** d;
		encode: (i) => ((i << d) + Q / 2) / Q,
		// const decompress = (i: number) => round((Q / 2 ** d) * i);
		decode: (i) => (i * Q + a) >>> d,
	};
};
// NOTE: we merge encoding and compress because it is faster, also both require same d param
// Converts between bytes and d-bits compressed representation. Kinda like convertRadix2 from @scure/base
// decode(encode(t)) == t, but there is loss of information on encode(decode(t))
const polyCoder = (d) => bitsCoder(d, compress(d));
function polyAdd(a, b) {
	for (let i = 0; i < N; i++)
		a[i] = ml_kem_mod(a[i] + b[i]); // a += b
}
function polySub(a, b) {
	for (let i = 0; i < N; i++)
		a[i] = ml_kem_mod(a[i] - b[i]); // a -= b
}
// FIPS-203: Computes the product of two degree-one polynomials with respect to a quadratic modulus
function BaseCaseMultiply(a0, a1, b0, b1, zeta) {
	const c0 = ml_kem_mod(a1 * b1 * zeta + a0 * b0);
	const c1 = ml_kem_mod(a0 * b1 + a1 * b0);
	return { c0, c1 };
}
// FIPS-203: Computes the product (in the ring Tq) of two NTT representations. NOTE: works inplace for f
// NOTE: since multiply defined only for NTT representation, we need to convert to NTT, multiply and convert back
function MultiplyNTTs(f, g) {
	for (let i = 0; i < N / 2; i++) {
		let z = nttZetas[64 + (i >> 1)];
		if (i & 1)
			z = -z;
		const { c0, c1 } = BaseCaseMultiply(f[2 * i + 0], f[2 * i + 1], g[2 * i + 0], g[2 * i + 1], z);
		f[2 * i + 0] = c0;
		f[2 * i + 1] = c1;
	}
	return f;
}
// Return poly in NTT representation
function SampleNTT(xof) {
	const r = new Uint16Array(N);
	for (let j = 0; j < N;) {
		const b = xof();
		if (b.length % 3)
			throw new Error('SampleNTT: unaligned block');
		for (let i = 0; j < N && i + 3 <= b.length; i += 3) {
			const d1 = ((b[i + 0] >> 0) | (b[i + 1] << 8)) & 0xfff;
			const d2 = ((b[i + 1] >> 4) | (b[i + 2] << 4)) & 0xfff;
			if (d1 < Q)
				r[j++] = d1;
			if (j < N && d2 < Q)
				r[j++] = d2;
		}
	}
	return r;
}
// Sampling from the centered binomial distribution
// Returns poly with small coefficients (noise/errors)
function sampleCBD(PRF, seed, nonce, eta) {
	const buf = PRF((eta * N) / 4, seed, nonce);
	const r = new Uint16Array(N);
	const b32 = hashes_utils_u32(buf);
	let len = 0;
	for (let i = 0, p = 0, bb = 0, t0 = 0; i < b32.length; i++) {
		let b = b32[i];
		for (let j = 0; j < 32; j++) {
			bb += b & 1;
			b >>= 1;
			len += 1;
			if (len === eta) {
				t0 = bb;
				bb = 0;
			}
			else if (len === 2 * eta) {
				r[p++] = ml_kem_mod(t0 - bb);
				bb = 0;
				len = 0;
			}
		}
	}
	if (len)
		throw new Error(`sampleCBD: leftover bits: ${len}`);
	return r;
}
// K-PKE
// As per FIPS-203, it doesn't perform any input validation and can't be used in standalone fashion.
const genKPKE = (opts) => {
	const { K, PRF, XOF, HASH512, ETA1, ETA2, du, dv } = opts;
	const poly1 = polyCoder(1);
	const polyV = polyCoder(dv);
	const polyU = polyCoder(du);
	const publicCoder = splitCoder('publicKey', vecCoder(polyCoder(12), K), 32);
	const secretCoder = vecCoder(polyCoder(12), K);
	const cipherCoder = splitCoder('ciphertext', vecCoder(polyU, K), polyV);
	const seedCoder = splitCoder('seed', 32, 32);
	return {
		secretCoder,
		lengths: {
			secretKey: secretCoder.bytesLen,
			publicKey: publicCoder.bytesLen,
			cipherText: cipherCoder.bytesLen,
		},
		keygen: (seed) => {
			hashes_utils_abytes(seed, 32, 'seed');
			const seedDst = new Uint8Array(33);
			seedDst.set(seed);
			seedDst[32] = K;
			const seedHash = HASH512(seedDst);
			const [rho, sigma] = seedCoder.decode(seedHash);
			const sHat = [];
			const tHat = [];
			for (let i = 0; i < K; i++)
				sHat.push(NTT.encode(sampleCBD(PRF, sigma, i, ETA1)));
			const x = XOF(rho);
			for (let i = 0; i < K; i++) {
				const e = NTT.encode(sampleCBD(PRF, sigma, K + i, ETA1));
				for (let j = 0; j < K; j++) {
					const aji = SampleNTT(x.get(j, i)); // A[j][i], inplace
					polyAdd(e, MultiplyNTTs(aji, sHat[j]));
				}
				tHat.push(e); // t \u2190 A \u25e6 s + e
			}
			x.clean();
			const res = {
				publicKey: publicCoder.encode([tHat, rho]),
				secretKey: secretCoder.encode(sHat),
			};
			cleanBytes(rho, sigma, sHat, tHat, seedDst, seedHash);
			return res;
		},
		encrypt: (publicKey, msg, seed) => {
			const [tHat, rho] = publicCoder.decode(publicKey);
			const rHat = [];
			for (let i = 0; i < K; i++)
				rHat.push(NTT.encode(sampleCBD(PRF, seed, i, ETA1)));
			const x = XOF(rho);
			const tmp2 = new Uint16Array(N);
			const u = [];
			for (let i = 0; i < K; i++) {
				const e1 = sampleCBD(PRF, seed, K + i, ETA2);
				const tmp = new Uint16Array(N);
				for (let j = 0; j < K; j++) {
					const aij = SampleNTT(x.get(i, j)); // A[i][j], inplace
					polyAdd(tmp, MultiplyNTTs(aij, rHat[j])); // t += aij * rHat[j]
				}
				polyAdd(e1, NTT.decode(tmp)); // e1 += tmp
				u.push(e1);
				polyAdd(tmp2, MultiplyNTTs(tHat[i], rHat[i])); // t2 += tHat[i] * rHat[i]
				cleanBytes(tmp);
			}
			x.clean();
			const e2 = sampleCBD(PRF, seed, 2 * K, ETA2);
			polyAdd(e2, NTT.decode(tmp2)); // e2 += tmp2
			const v = poly1.decode(msg); // encode plaintext m into polynomial v
			polyAdd(v, e2); // v += e2
			cleanBytes(tHat, rHat, tmp2, e2);
			return cipherCoder.encode([u, v]);
		},
		decrypt: (cipherText, privateKey) => {
			const [u, v] = cipherCoder.decode(cipherText);
			const sk = secretCoder.decode(privateKey); // s  \u2190 ByteDecode_12(dkPKE)
			const tmp = new Uint16Array(N);
			for (let i = 0; i < K; i++)
				polyAdd(tmp, MultiplyNTTs(sk[i], NTT.encode(u[i]))); // tmp += sk[i] * u[i]
			polySub(v, NTT.decode(tmp)); // v += tmp
			cleanBytes(tmp, sk, u);
			return poly1.encode(v);
		},
	};
};
function createKyber(opts) {
	const KPKE = genKPKE(opts);
	const { HASH256, HASH512, KDF } = opts;
	const { secretCoder: KPKESecretCoder, lengths } = KPKE;
	const secretCoder = splitCoder('secretKey', lengths.secretKey, lengths.publicKey, 32, 32);
	const msgLen = 32;
	const seedLen = 64;
	return {
		info: { type: 'ml-kem' },
		lengths: {
			...lengths,
			seed: 64,
			msg: msgLen,
			msgRand: msgLen,
			secretKey: secretCoder.bytesLen,
		},
		keygen: (seed = post_quantum_utils_randomBytes(seedLen)) => {
			hashes_utils_abytes(seed, seedLen, 'seed');
			const { publicKey, secretKey: sk } = KPKE.keygen(seed.subarray(0, 32));
			const publicKeyHash = HASH256(publicKey);
			// (dkPKE||ek||H(ek)||z)
			const secretKey = secretCoder.encode([sk, publicKey, publicKeyHash, seed.subarray(32)]);
			cleanBytes(sk, publicKeyHash);
			return { publicKey, secretKey };
		},
		getPublicKey: (secretKey) => {
			const [_sk, publicKey, _publicKeyHash, _z] = secretCoder.decode(secretKey);
			return Uint8Array.from(publicKey);
		},
		encapsulate: (publicKey, msg = post_quantum_utils_randomBytes(msgLen)) => {
			hashes_utils_abytes(publicKey, lengths.publicKey, 'publicKey');
			hashes_utils_abytes(msg, msgLen, 'message');
			// FIPS-203 includes additional verification check for modulus
			const eke = publicKey.subarray(0, 384 * opts.K);
			const ek = KPKESecretCoder.encode(KPKESecretCoder.decode(post_quantum_utils_copyBytes(eke))); // Copy because of inplace encoding
			// (Modulus check.) Perform the computation ek \u2190 ByteEncode12(ByteDecode12(eke)).
			// If ek = \u0338 eke, the input is invalid. (See Section 4.2.1.)
			if (!post_quantum_utils_equalBytes(ek, eke)) {
				cleanBytes(ek);
				throw new Error('ML-KEM.encapsulate: wrong publicKey modulus');
			}
			cleanBytes(ek);
			const kr = HASH512.create().update(msg).update(HASH256(publicKey)).digest(); // derive randomness
			const cipherText = KPKE.encrypt(publicKey, msg, kr.subarray(32, 64));
			cleanBytes(kr.subarray(32));
			return { cipherText, sharedSecret: kr.subarray(0, 32) };
		},
		decapsulate: (cipherText, secretKey) => {
			hashes_utils_abytes(secretKey, secretCoder.bytesLen, 'secretKey'); // 768*k + 96
			hashes_utils_abytes(cipherText, lengths.cipherText, 'cipherText'); // 32(du*k + dv)
			// test \u2190 H(dk[384\ud835\udc58 \u2236 768\ud835\udc58 + 32])) .
			const k768 = secretCoder.bytesLen - 96;
			const start = k768 + 32;
			const test = HASH256(secretKey.subarray(k768 / 2, start));
			// If test \u2260 dk[768\ud835\udc58 + 32 \u2236 768\ud835\udc58 + 64], then input checking has failed.
			if (!post_quantum_utils_equalBytes(test, secretKey.subarray(start, start + 32)))
				throw new Error('invalid secretKey: hash check failed');
			const [sk, publicKey, publicKeyHash, z] = secretCoder.decode(secretKey);
			const msg = KPKE.decrypt(cipherText, sk);
			const kr = HASH512.create().update(msg).update(publicKeyHash).digest(); // derive randomness, Khat, rHat = G(mHat || h)
			const Khat = kr.subarray(0, 32);
			const cipherText2 = KPKE.encrypt(publicKey, msg, kr.subarray(32, 64)); // re-encrypt using the derived randomness
			const isValid = post_quantum_utils_equalBytes(cipherText, cipherText2); // if ciphertexts do not match, \u201cimplicitly reject\u201d
			const Kbar = KDF.create({ dkLen: 32 }).update(z).update(cipherText).digest();
			cleanBytes(msg, cipherText2, !isValid ? Khat : Kbar);
			return isValid ? Khat : Kbar;
		},
	};
}
function shakePRF(dkLen, key, nonce) {
	return sha3_shake256
		.create({ dkLen })
		.update(key)
		.update(new Uint8Array([nonce]))
		.digest();
}
const opts = {
	HASH256: sha3_256,
	HASH512: sha3_512,
	KDF: sha3_shake256,
	XOF: XOF128,
	PRF: shakePRF,
};
const ml_kem512 = /* @__PURE__ */ createKyber({
	...opts,
	...PARAMS[512],
});
const ml_kem768 = /* @__PURE__ */ createKyber({
	...opts,
	...PARAMS[768],
});
const ml_kem_ml_kem1024 = /* @__PURE__ */ createKyber({
	...opts,
	...PARAMS[1024],
});
//# sourceMappingURL=ml-kem.js.map
;// CONCATENATED MODULE: ./node_modules/@noble/post-quantum/hybrid.js
/*! noble-post-quantum - MIT License (c) 2024 Paul Miller (paulmillr.com) */












// Can re-use if decide to signatures support, on other hand getSecretKey is specific and ugly
function ecKeygen(curve, allowZeroKey = false) {
	const lengths = curve.lengths;
	let keygen = curve.keygen;
	if (allowZeroKey) {
		// This is ugly, but we need to return exact results here.
		const wCurve = curve;
		const Fn = wCurve.Point.Fn;
		if (!Fn)
			throw new Error('No Point.Fn');
		keygen = (seed = post_quantum_utils_randomBytes(lengths.seed)) => {
			hashes_utils_abytes(seed, lengths.seed, 'seed');
			const seedScalar = Fn.isLE ? bytesToNumberLE(seed) : curves_utils_bytesToNumberBE(seed);
			const secretKey = Fn.toBytes(Fn.create(seedScalar)); // Fixes modulo bias, but not zero
			return { secretKey, publicKey: curve.getPublicKey(secretKey) };
		};
	}
	return {
		lengths: { secretKey: lengths.secretKey, publicKey: lengths.publicKey, seed: lengths.seed },
		keygen,
		getPublicKey: (secretKey) => curve.getPublicKey(secretKey),
	};
}
function ecdhKem(curve, allowZeroKey = false) {
	const kg = ecKeygen(curve, allowZeroKey);
	if (!curve.getSharedSecret)
		throw new Error('wrong curve'); // ed25519 doesn't have one!
	return {
		lengths: { ...kg.lengths, msg: kg.lengths.seed, cipherText: kg.lengths.publicKey },
		keygen: kg.keygen,
		getPublicKey: kg.getPublicKey,
		encapsulate(publicKey, rand = post_quantum_utils_randomBytes(curve.lengths.seed)) {
			const ek = this.keygen(rand).secretKey;
			const sharedSecret = this.decapsulate(publicKey, ek);
			const cipherText = curve.getPublicKey(ek);
			cleanBytes(ek);
			return { sharedSecret, cipherText };
		},
		decapsulate(cipherText, secretKey) {
			const res = curve.getSharedSecret(secretKey, cipherText);
			return curve.lengths.publicKeyHasPrefix ? res.subarray(1) : res;
		},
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
		sign: (message, secretKey) => curve.sign(message, secretKey),
		verify: (signature, message, publicKey) => curve.verify(signature, message, publicKey),
	};
}
function splitLengths(lst, name) {
	return splitCoder(name, ...lst.map((i) => {
		if (typeof i.lengths[name] !== 'number')
			throw new Error('wrong length: ' + name);
		return i.lengths[name];
	}));
}
// It is XOF for most cases, but can be more complex!
function expandSeedXof(xof) {
	return (seed, seedLen) => xof(seed, { dkLen: seedLen });
}
function combineKeys(realSeedLen, // how much bytes expandSeed expects
expandSeed, ...ck) {
	const seedCoder = splitLengths(ck, 'seed');
	const pkCoder = splitLengths(ck, 'publicKey');
	// Allows to use identity functions for combiner/expandSeed
	if (realSeedLen === undefined)
		realSeedLen = seedCoder.bytesLen;
	hashes_utils_anumber(realSeedLen);
	function expandDecapsulationKey(seed) {
		hashes_utils_abytes(seed, realSeedLen);
		const expanded = seedCoder.decode(expandSeed(seed, seedCoder.bytesLen));
		const keys = ck.map((i, j) => i.keygen(expanded[j]));
		const secretKey = keys.map((i) => i.secretKey);
		const publicKey = keys.map((i) => i.publicKey);
		return { secretKey, publicKey };
	}
	return {
		info: { lengths: { seed: realSeedLen, publicKey: pkCoder.bytesLen, secretKey: realSeedLen } },
		getPublicKey(secretKey) {
			return this.keygen(secretKey).publicKey;
		},
		keygen(seed = post_quantum_utils_randomBytes(realSeedLen)) {
			const { publicKey: pk, secretKey } = expandDecapsulationKey(seed);
			const publicKey = pkCoder.encode(pk);
			cleanBytes(pk);
			cleanBytes(secretKey);
			return { secretKey: seed, publicKey };
		},
		expandDecapsulationKey,
		realSeedLen,
	};
}
// This generic function that combines multiple KEMs into single one
function combineKEMS(realSeedLen, // how much bytes expandSeed expects
realMsgLen, // how much bytes combiner returns
expandSeed, combiner, ...kems) {
	const keys = combineKeys(realSeedLen, expandSeed, ...kems);
	const ctCoder = splitLengths(kems, 'cipherText');
	const pkCoder = splitLengths(kems, 'publicKey');
	const msgCoder = splitLengths(kems, 'msg');
	if (realMsgLen === undefined)
		realMsgLen = msgCoder.bytesLen;
	hashes_utils_anumber(realMsgLen);
	return {
		lengths: {
			...keys.info.lengths,
			msg: realMsgLen,
			msgRand: msgCoder.bytesLen,
			cipherText: ctCoder.bytesLen,
		},
		getPublicKey: keys.getPublicKey,
		keygen: keys.keygen,
		encapsulate(pk, randomness = post_quantum_utils_randomBytes(msgCoder.bytesLen)) {
			const pks = pkCoder.decode(pk);
			const rand = msgCoder.decode(randomness);
			const enc = kems.map((i, j) => i.encapsulate(pks[j], rand[j]));
			const sharedSecret = enc.map((i) => i.sharedSecret);
			const cipherText = enc.map((i) => i.cipherText);
			const res = {
				sharedSecret: combiner(pks, cipherText, sharedSecret),
				cipherText: ctCoder.encode(cipherText),
			};
			cleanBytes(sharedSecret, cipherText);
			return res;
		},
		decapsulate(ct, seed) {
			const cts = ctCoder.decode(ct);
			const { publicKey, secretKey } = keys.expandDecapsulationKey(seed);
			const sharedSecret = kems.map((i, j) => i.decapsulate(cts[j], secretKey[j]));
			return combiner(publicKey, cts, sharedSecret);
		},
	};
}
// There is no specs for this, but can be useful
// realSeedLen: how much bytes expandSeed expects.
function combineSigners(realSeedLen, expandSeed, ...signers) {
	const keys = combineKeys(realSeedLen, expandSeed, ...signers);
	const sigCoder = splitLengths(signers, 'signature');
	const pkCoder = splitLengths(signers, 'publicKey');
	return {
		lengths: { ...keys.info.lengths, signature: sigCoder.bytesLen, signRand: 0 },
		getPublicKey: keys.getPublicKey,
		keygen: keys.keygen,
		sign(message, seed) {
			const { secretKey } = keys.expandDecapsulationKey(seed);
			// NOTE: we probably can make different hashes for different algorithms
			// same way as we do for kem, but not sure if this a good idea.
			const sigs = signers.map((i, j) => i.sign(message, secretKey[j]));
			return sigCoder.encode(sigs);
		},
		verify: (signature, message, publicKey) => {
			const pks = pkCoder.decode(publicKey);
			const sigs = sigCoder.decode(signature);
			for (let i = 0; i < signers.length; i++) {
				if (!signers[i].verify(sigs[i], message, pks[i]))
					return false;
			}
			return true;
		},
	};
}
function QSF(label, pqc, curveKEM, xof, kdf) {
	utils_ahash(xof);
	utils_ahash(kdf);
	return combineKEMS(32, 32, expandSeedXof(xof), (pk, ct, ss) => kdf(hashes_utils_concatBytes(ss[0], ss[1], ct[1], pk[1], utils_asciiToBytes(label))), pqc, curveKEM);
}
const QSF_ml_kem768_p256 = QSF('QSF-KEM(ML-KEM-768,P-256)-XOF(SHAKE256)-KDF(SHA3-256)', ml_kem768, ecdhKem(p256, true), sha3_shake256, sha3_256);
const QSF_ml_kem1024_p384 = QSF('QSF-KEM(ML-KEM-1024,P-384)-XOF(SHAKE256)-KDF(SHA3-256)', ml_kem_ml_kem1024, ecdhKem(nist_p384, true), sha3_shake256, sha3_256);
function createKitchenSink(label, pqc, curveKEM, xof, hash) {
	utils_ahash(xof);
	utils_ahash(hash);
	return combineKEMS(32, 32, expandSeedXof(xof), (pk, ct, ss) => {
		const preimage = hashes_utils_concatBytes(ss[0], ss[1], ct[0], pk[0], ct[1], pk[1], utils_asciiToBytes(label));
		const len = 32;
		const ikm = hashes_utils_concatBytes(utils_asciiToBytes('hybrid_prk'), preimage);
		const prk = hashes_hkdf_extract(hash, ikm);
		const info = hashes_utils_concatBytes(utils_numberToBytesBE(len, 2), utils_asciiToBytes('shared_secret'), utils_asciiToBytes(''));
		const res = hkdf_expand(hash, prk, info, len);
		cleanBytes(prk, info, ikm, preimage);
		return res;
	}, pqc, curveKEM);
}
const x25519kem = ecdhKem(x25519);
const KitchenSink_ml_kem768_x25519 = createKitchenSink('KitchenSink-KEM(ML-KEM-768,X25519)-XOF(SHAKE256)-KDF(HKDF-SHA-256)', ml_kem768, x25519kem, sha3_shake256, hashes_sha2_sha256);
// Always X25519 and ML-KEM - 768, no point to export
const ml_kem768_x25519 = /* @__PURE__ */ (() => combineKEMS(32, 32, expandSeedXof(sha3_shake256), 
// Awesome label, so much escaping hell in a single line.
(pk, ct, ss) => sha3_256(hashes_utils_concatBytes(ss[0], ss[1], ct[1], pk[1], utils_asciiToBytes('\\.//^\\'))), ml_kem768, x25519kem))();
function nistCurveKem(curve, scalarLen, elemLen, nseed) {
	const Fn = curve.Point.Fn;
	if (!Fn)
		throw new Error('no Point.Fn');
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
	return {
		lengths: {
			secretKey: scalarLen,
			publicKey: elemLen,
			seed: nseed,
			msg: nseed,
			cipherText: elemLen,
		},
		keygen(seed = post_quantum_utils_randomBytes(nseed)) {
			hashes_utils_abytes(seed, nseed, 'seed');
			return rejectionSampling(seed);
		},
		getPublicKey(secretKey) {
			return curve.getPublicKey(secretKey, false);
		},
		encapsulate(publicKey, rand = post_quantum_utils_randomBytes(nseed)) {
			hashes_utils_abytes(rand, nseed, 'rand');
			const { secretKey: ek } = rejectionSampling(rand);
			const sharedSecret = this.decapsulate(publicKey, ek);
			const cipherText = curve.getPublicKey(ek, false);
			cleanBytes(ek);
			return { sharedSecret, cipherText };
		},
		decapsulate(cipherText, secretKey) {
			const full = curve.getSharedSecret(secretKey, cipherText);
			return full.subarray(1);
		},
	};
}
function concreteHybridKem(label, mlkem, curve, nseed) {
	const { secretKey: scalarLen, publicKeyUncompressed: elemLen } = curve.lengths;
	if (!scalarLen || !elemLen)
		throw new Error('wrong curve');
	const curveKem = nistCurveKem(curve, scalarLen, elemLen, nseed);
	const mlkemSeedLen = 64;
	const totalSeedLen = mlkemSeedLen + nseed;
	return combineKEMS(32, 32, (seed) => {
		hashes_utils_abytes(seed, 32);
		const expanded = sha3_shake256(seed, { dkLen: totalSeedLen });
		const mlkemSeed = expanded.subarray(0, mlkemSeedLen);
		const curveSeed = expanded.subarray(mlkemSeedLen, totalSeedLen);
		return hashes_utils_concatBytes(mlkemSeed, curveSeed);
	}, (pk, ct, ss) => sha3_256(hashes_utils_concatBytes(ss[0], ss[1], ct[1], pk[1], utils_asciiToBytes(label))), mlkem, curveKem);
}
const ml_kem768_p256 = /* @__PURE__ */ (() => concreteHybridKem('MLKEM768-P256', ml_kem768, p256, 128))();
const ml_kem1024_p384 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => concreteHybridKem('MLKEM1024-P384', ml_kem1024, p384, 48))()));
// Legacy aliases
const XWing = (/* unused pure expression or super */ null && (ml_kem768_x25519));
const MLKEM768X25519 = ml_kem768_x25519;
const MLKEM768P256 = ml_kem768_p256;
const MLKEM1024P384 = (/* unused pure expression or super */ null && (ml_kem1024_p384));
const QSFMLKEM768P256 = (/* unused pure expression or super */ null && (QSF_ml_kem768_p256));
const QSFMLKEM1024P384 = (/* unused pure expression or super */ null && (QSF_ml_kem1024_p384));
const KitchenSinkMLKEM768X25519 = (/* unused pure expression or super */ null && (KitchenSink_ml_kem768_x25519));
//# sourceMappingURL=hybrid.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/utils.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */


const curves_utils_0n = /* @__PURE__ */ BigInt(0);
const utils_1n = /* @__PURE__ */ BigInt(1);
function _noble_curves_utils_abool(value, title = '') {
	if (typeof value !== 'boolean') {
		const prefix = title && `"${title}" `;
		throw new Error(prefix + 'expected boolean, got type=' + typeof value);
	}
	return value;
}
// Used in weierstrass, der
function curves_utils_abignumber(n) {
	if (typeof n === 'bigint') {
		if (!utils_isPosBig(n))
			throw new Error('positive bigint expected, got ' + n);
	}
	else
		utils_anumber(n);
	return n;
}
function curves_utils_asafenumber(value, title = '') {
	if (!Number.isSafeInteger(value)) {
		const prefix = title && `"${title}" `;
		throw new Error(prefix + 'expected safe integer, got type=' + typeof value);
	}
}
function utils_numberToHexUnpadded(num) {
	const hex = curves_utils_abignumber(num).toString(16);
	return hex.length & 1 ? '0' + hex : hex;
}
function curves_utils_hexToNumber(hex) {
	if (typeof hex !== 'string')
		throw new Error('hex string expected, got ' + typeof hex);
	return hex === '' ? curves_utils_0n : BigInt('0x' + hex); // Big Endian
}
// BE: Big Endian, LE: Little Endian
function _noble_curves_utils_bytesToNumberBE(bytes) {
	return curves_utils_hexToNumber(bytesToHex(bytes));
}
function utils_bytesToNumberLE(bytes) {
	return curves_utils_hexToNumber(bytesToHex(_noble_curves_utils_copyBytes(utils_abytes(bytes)).reverse()));
}
function curves_utils_numberToBytesBE(n, len) {
	utils_anumber(len);
	n = curves_utils_abignumber(n);
	const res = hexToBytes(n.toString(16).padStart(len * 2, '0'));
	if (res.length !== len)
		throw new Error('number too large');
	return res;
}
function utils_numberToBytesLE(n, len) {
	return curves_utils_numberToBytesBE(n, len).reverse();
}
// Unpadded, rarely used
function utils_numberToVarBytesBE(n) {
	return hexToBytes_(utils_numberToHexUnpadded(curves_utils_abignumber(n)));
}
// Compares 2 u8a-s in kinda constant time
function _noble_curves_utils_equalBytes(a, b) {
	if (a.length !== b.length)
		return false;
	let diff = 0;
	for (let i = 0; i < a.length; i++)
		diff |= a[i] ^ b[i];
	return diff === 0;
}
function _noble_curves_utils_copyBytes(bytes) {
	return Uint8Array.from(bytes);
}
function curves_utils_asciiToBytes(ascii) {
	return Uint8Array.from(ascii, (c, i) => {
		const charCode = c.charCodeAt(0);
		if (c.length !== 1 || charCode > 127) {
			throw new Error(`string contains non-ASCII character "${ascii[i]}" with code ${charCode} at position ${i}`);
		}
		return charCode;
	});
}
// Is positive bigint
const utils_isPosBig = (n) => typeof n === 'bigint' && curves_utils_0n <= n;
function utils_inRange(n, min, max) {
	return utils_isPosBig(n) && utils_isPosBig(min) && utils_isPosBig(max) && min <= n && n < max;
}
function utils_aInRange(title, n, min, max) {
	// Why min <= n < max and not a (min < n < max) OR b (min <= n <= max)?
	// consider P=256n, min=0n, max=P
	// - a for min=0 would require -1:          `inRange('x', x, -1n, P)`
	// - b would commonly require subtraction:  `inRange('x', x, 0n, P - 1n)`
	// - our way is the cleanest:               `inRange('x', x, 0n, P)
	if (!utils_inRange(n, min, max))
		throw new Error('expected valid ' + title + ': ' + min + ' <= n < ' + max + ', got ' + n);
}
// Bit operations
function curves_utils_bitLen(n) {
	let len;
	for (len = 0; n > curves_utils_0n; n >>= utils_1n, len += 1)
		;
	return len;
}
function utils_bitGet(n, pos) {
	return (n >> BigInt(pos)) & utils_1n;
}
function utils_bitSet(n, pos, value) {
	return n | ((value ? utils_1n : curves_utils_0n) << BigInt(pos));
}
const curves_utils_bitMask = (n) => (utils_1n << BigInt(n)) - utils_1n;
function utils_createHmacDrbg(hashLen, qByteLen, hmacFn) {
	utils_anumber(hashLen, 'hashLen');
	utils_anumber(qByteLen, 'qByteLen');
	if (typeof hmacFn !== 'function')
		throw new Error('hmacFn must be a function');
	const u8n = (len) => new Uint8Array(len); // creates Uint8Array
	const NULL = Uint8Array.of();
	const byte0 = Uint8Array.of(0x00);
	const byte1 = Uint8Array.of(0x01);
	const _maxDrbgIters = 1000;
	// Step B, Step C: set hashLen to 8*ceil(hlen/8)
	let v = u8n(hashLen); // Minimal non-full-spec HMAC-DRBG from NIST 800-90 for RFC6979 sigs.
	let k = u8n(hashLen); // Steps B and C of RFC6979 3.2: set hashLen, in our case always same
	let i = 0; // Iterations counter, will throw when over 1000
	const reset = () => {
		v.fill(1);
		k.fill(0);
		i = 0;
	};
	const h = (...msgs) => hmacFn(k, utils_concatBytes(v, ...msgs)); // hmac(k)(v, ...values)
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
		return utils_concatBytes(...out);
	};
	const genUntil = (seed, pred) => {
		reset();
		reseed(seed); // Steps D-G
		let res = undefined; // Step H: grind until k is in [1..n-1]
		while (!(res = pred(gen())))
			reseed();
		reset();
		return res;
	};
	return genUntil;
}
function curves_utils_validateObject(object, fields = {}, optFields = {}) {
	if (!object || typeof object !== 'object')
		throw new Error('expected valid options object');
	function checkField(fieldName, expectedType, isOpt) {
		const val = object[fieldName];
		if (isOpt && val === undefined)
			return;
		const current = typeof val;
		if (current !== expectedType || val === null)
			throw new Error(`param "${fieldName}" is invalid: expected ${expectedType}, got ${current}`);
	}
	const iter = (f, isOpt) => Object.entries(f).forEach(([k, v]) => checkField(k, v, isOpt));
	iter(fields, false);
	iter(optFields, true);
}
const utils_notImplemented = () => {
	throw new Error('not implemented');
};
function utils_memoized(fn) {
	const map = new WeakMap();
	return (arg, ...args) => {
		const val = map.get(arg);
		if (val !== undefined)
			return val;
		const computed = fn(arg, ...args);
		map.set(arg, computed);
		return computed;
	};
}
//# sourceMappingURL=utils.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/modular.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */

// Numbers aren't used in x25519 / x448 builds
// prettier-ignore
const abstract_modular_0n = /* @__PURE__ */ BigInt(0), abstract_modular_1n = /* @__PURE__ */ BigInt(1), modular_2n = /* @__PURE__ */ BigInt(2);
// prettier-ignore
const modular_3n = /* @__PURE__ */ BigInt(3), modular_4n = /* @__PURE__ */ BigInt(4), modular_5n = /* @__PURE__ */ BigInt(5);
// prettier-ignore
const modular_7n = /* @__PURE__ */ BigInt(7), modular_8n = /* @__PURE__ */ BigInt(8), modular_9n = /* @__PURE__ */ BigInt(9);
const modular_16n = /* @__PURE__ */ BigInt(16);
// Calculates a modulo b
function abstract_modular_mod(a, b) {
	const result = a % b;
	return result >= abstract_modular_0n ? result : b + result;
}
function modular_pow(num, power, modulo) {
	return modular_FpPow(abstract_modular_Field(modulo), num, power);
}
function modular_pow2(x, power, modulo) {
	let res = x;
	while (power-- > abstract_modular_0n) {
		res *= res;
		res %= modulo;
	}
	return res;
}
function modular_invert(number, modulo) {
	if (number === abstract_modular_0n)
		throw new Error('invert: expected non-zero number');
	if (modulo <= abstract_modular_0n)
		throw new Error('invert: expected positive modulus, got ' + modulo);
	// Fermat's little theorem "CT-like" version inv(n) = n^(m-2) mod m is 30x slower.
	let a = abstract_modular_mod(number, modulo);
	let b = modulo;
	// prettier-ignore
	let x = abstract_modular_0n, y = abstract_modular_1n, u = abstract_modular_1n, v = abstract_modular_0n;
	while (a !== abstract_modular_0n) {
		// JIT applies optimization if those two lines follow each other
		const q = b / a;
		const r = b % a;
		const m = x - u * q;
		const n = y - v * q;
		// prettier-ignore
		b = a, a = r, x = u, y = v, u = m, v = n;
	}
	const gcd = b;
	if (gcd !== abstract_modular_1n)
		throw new Error('invert: does not exist');
	return abstract_modular_mod(x, modulo);
}
function modular_assertIsSquare(Fp, root, n) {
	if (!Fp.eql(Fp.sqr(root), n))
		throw new Error('Cannot find square root');
}
// Not all roots are possible! Example which will throw:
// const NUM =
// n = 72057594037927816n;
// Fp = Field(BigInt('0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab'));
function modular_sqrt3mod4(Fp, n) {
	const p1div4 = (Fp.ORDER + abstract_modular_1n) / modular_4n;
	const root = Fp.pow(n, p1div4);
	modular_assertIsSquare(Fp, root, n);
	return root;
}
function modular_sqrt5mod8(Fp, n) {
	const p5div8 = (Fp.ORDER - modular_5n) / modular_8n;
	const n2 = Fp.mul(n, modular_2n);
	const v = Fp.pow(n2, p5div8);
	const nv = Fp.mul(n, v);
	const i = Fp.mul(Fp.mul(nv, modular_2n), v);
	const root = Fp.mul(nv, Fp.sub(i, Fp.ONE));
	modular_assertIsSquare(Fp, root, n);
	return root;
}
// Based on RFC9380, Kong algorithm
// prettier-ignore
function modular_sqrt9mod16(P) {
	const Fp_ = abstract_modular_Field(P);
	const tn = modular_tonelliShanks(P);
	const c1 = tn(Fp_, Fp_.neg(Fp_.ONE)); //  1. c1 = sqrt(-1) in F, i.e., (c1^2) == -1 in F
	const c2 = tn(Fp_, c1); //  2. c2 = sqrt(c1) in F, i.e., (c2^2) == c1 in F
	const c3 = tn(Fp_, Fp_.neg(c1)); //  3. c3 = sqrt(-c1) in F, i.e., (c3^2) == -c1 in F
	const c4 = (P + modular_7n) / modular_16n; //  4. c4 = (q + 7) / 16        # Integer arithmetic
	return (Fp, n) => {
		let tv1 = Fp.pow(n, c4); //  1. tv1 = x^c4
		let tv2 = Fp.mul(tv1, c1); //  2. tv2 = c1 * tv1
		const tv3 = Fp.mul(tv1, c2); //  3. tv3 = c2 * tv1
		const tv4 = Fp.mul(tv1, c3); //  4. tv4 = c3 * tv1
		const e1 = Fp.eql(Fp.sqr(tv2), n); //  5.  e1 = (tv2^2) == x
		const e2 = Fp.eql(Fp.sqr(tv3), n); //  6.  e2 = (tv3^2) == x
		tv1 = Fp.cmov(tv1, tv2, e1); //  7. tv1 = CMOV(tv1, tv2, e1)  # Select tv2 if (tv2^2) == x
		tv2 = Fp.cmov(tv4, tv3, e2); //  8. tv2 = CMOV(tv4, tv3, e2)  # Select tv3 if (tv3^2) == x
		const e3 = Fp.eql(Fp.sqr(tv2), n); //  9.  e3 = (tv2^2) == x
		const root = Fp.cmov(tv1, tv2, e3); // 10.  z = CMOV(tv1, tv2, e3)   # Select sqrt from tv1 & tv2
		modular_assertIsSquare(Fp, root, n);
		return root;
	};
}
function modular_tonelliShanks(P) {
	// Initialization (precomputation).
	// Caching initialization could boost perf by 7%.
	if (P < modular_3n)
		throw new Error('sqrt is not defined for small field');
	// Factor P - 1 = Q * 2^S, where Q is odd
	let Q = P - abstract_modular_1n;
	let S = 0;
	while (Q % modular_2n === abstract_modular_0n) {
		Q /= modular_2n;
		S++;
	}
	// Find the first quadratic non-residue Z >= 2
	let Z = modular_2n;
	const _Fp = abstract_modular_Field(P);
	while (modular_FpLegendre(_Fp, Z) === 1) {
		// Basic primality test for P. After x iterations, chance of
		// not finding quadratic non-residue is 2^x, so 2^1000.
		if (Z++ > 1000)
			throw new Error('Cannot find square root: probably non-prime P');
	}
	// Fast-path; usually done before Z, but we do "primality test".
	if (S === 1)
		return modular_sqrt3mod4;
	// Slow-path
	// TODO: test on Fp2 and others
	let cc = _Fp.pow(Z, Q); // c = z^Q
	const Q1div2 = (Q + abstract_modular_1n) / modular_2n;
	return function tonelliSlow(Fp, n) {
		if (Fp.is0(n))
			return n;
		// Check if n is a quadratic residue using Legendre symbol
		if (modular_FpLegendre(Fp, n) !== 1)
			throw new Error('Cannot find square root');
		// Initialize variables for the main loop
		let M = S;
		let c = Fp.mul(Fp.ONE, cc); // c = z^Q, move cc from field _Fp into field Fp
		let t = Fp.pow(n, Q); // t = n^Q, first guess at the fudge factor
		let R = Fp.pow(n, Q1div2); // R = n^((Q+1)/2), first guess at the square root
		// Main loop
		// while t != 1
		while (!Fp.eql(t, Fp.ONE)) {
			if (Fp.is0(t))
				return Fp.ZERO; // if t=0 return R=0
			let i = 1;
			// Find the smallest i >= 1 such that t^(2^i) \u2261 1 (mod P)
			let t_tmp = Fp.sqr(t); // t^(2^1)
			while (!Fp.eql(t_tmp, Fp.ONE)) {
				i++;
				t_tmp = Fp.sqr(t_tmp); // t^(2^2)...
				if (i === M)
					throw new Error('Cannot find square root');
			}
			// Calculate the exponent for b: 2^(M - i - 1)
			const exponent = abstract_modular_1n << BigInt(M - i - 1); // bigint is important
			const b = Fp.pow(c, exponent); // b = 2^(M - i - 1)
			// Update variables
			M = i;
			c = Fp.sqr(b); // c = b^2
			t = Fp.mul(t, c); // t = (t * b^2)
			R = Fp.mul(R, b); // R = R*b
		}
		return R;
	};
}
function modular_FpSqrt(P) {
	// P \u2261 3 (mod 4) => \u221an = n^((P+1)/4)
	if (P % modular_4n === modular_3n)
		return modular_sqrt3mod4;
	// P \u2261 5 (mod 8) => Atkin algorithm, page 10 of https://eprint.iacr.org/2012/685.pdf
	if (P % modular_8n === modular_5n)
		return modular_sqrt5mod8;
	// P \u2261 9 (mod 16) => Kong algorithm, page 11 of https://eprint.iacr.org/2012/685.pdf (algorithm 4)
	if (P % modular_16n === modular_9n)
		return modular_sqrt9mod16(P);
	// Tonelli-Shanks algorithm
	return modular_tonelliShanks(P);
}
// Little-endian check for first LE bit (last BE bit);
const modular_isNegativeLE = (num, modulo) => (abstract_modular_mod(num, modulo) & abstract_modular_1n) === abstract_modular_1n;
// prettier-ignore
const modular_FIELD_FIELDS = [
	'create', 'isValid', 'is0', 'neg', 'inv', 'sqrt', 'sqr',
	'eql', 'add', 'sub', 'mul', 'pow', 'div',
	'addN', 'subN', 'mulN', 'sqrN'
];
function abstract_modular_validateField(field) {
	const initial = {
		ORDER: 'bigint',
		BYTES: 'number',
		BITS: 'number',
	};
	const opts = modular_FIELD_FIELDS.reduce((map, val) => {
		map[val] = 'function';
		return map;
	}, initial);
	curves_utils_validateObject(field, opts);
	// const max = 16384;
	// if (field.BYTES < 1 || field.BYTES > max) throw new Error('invalid field');
	// if (field.BITS < 1 || field.BITS > 8 * max) throw new Error('invalid field');
	return field;
}
// Generic field functions
function modular_FpPow(Fp, num, power) {
	if (power < abstract_modular_0n)
		throw new Error('invalid exponent, negatives unsupported');
	if (power === abstract_modular_0n)
		return Fp.ONE;
	if (power === abstract_modular_1n)
		return num;
	let p = Fp.ONE;
	let d = num;
	while (power > abstract_modular_0n) {
		if (power & abstract_modular_1n)
			p = Fp.mul(p, d);
		d = Fp.sqr(d);
		power >>= abstract_modular_1n;
	}
	return p;
}
function abstract_modular_FpInvertBatch(Fp, nums, passZero = false) {
	const inverted = new Array(nums.length).fill(passZero ? Fp.ZERO : undefined);
	// Walk from first to last, multiply them by each other MOD p
	const multipliedAcc = nums.reduce((acc, num, i) => {
		if (Fp.is0(num))
			return acc;
		inverted[i] = acc;
		return Fp.mul(acc, num);
	}, Fp.ONE);
	// Invert last element
	const invertedAcc = Fp.inv(multipliedAcc);
	// Walk from last to first, multiply them by inverted each other MOD p
	nums.reduceRight((acc, num, i) => {
		if (Fp.is0(num))
			return acc;
		inverted[i] = Fp.mul(acc, inverted[i]);
		return Fp.mul(acc, num);
	}, invertedAcc);
	return inverted;
}
// TODO: remove
function modular_FpDiv(Fp, lhs, rhs) {
	return Fp.mul(lhs, typeof rhs === 'bigint' ? modular_invert(rhs, Fp.ORDER) : Fp.inv(rhs));
}
function modular_FpLegendre(Fp, n) {
	// We can use 3rd argument as optional cache of this value
	// but seems unneeded for now. The operation is very fast.
	const p1mod2 = (Fp.ORDER - abstract_modular_1n) / modular_2n;
	const powered = Fp.pow(n, p1mod2);
	const yes = Fp.eql(powered, Fp.ONE);
	const zero = Fp.eql(powered, Fp.ZERO);
	const no = Fp.eql(powered, Fp.neg(Fp.ONE));
	if (!yes && !zero && !no)
		throw new Error('invalid Legendre symbol result');
	return yes ? 1 : zero ? 0 : -1;
}
// This function returns True whenever the value x is a square in the field F.
function modular_FpIsSquare(Fp, n) {
	const l = modular_FpLegendre(Fp, n);
	return l === 1;
}
// CURVE.n lengths
function modular_nLength(n, nBitLength) {
	// Bit size, byte size of CURVE.n
	if (nBitLength !== undefined)
		utils_anumber(nBitLength);
	const _nBitLength = nBitLength !== undefined ? nBitLength : n.toString(2).length;
	const nByteLength = Math.ceil(_nBitLength / 8);
	return { nBitLength: _nBitLength, nByteLength };
}
class modular_Field {
	ORDER;
	BITS;
	BYTES;
	isLE;
	ZERO = abstract_modular_0n;
	ONE = abstract_modular_1n;
	_lengths;
	_sqrt; // cached sqrt
	_mod;
	constructor(ORDER, opts = {}) {
		if (ORDER <= abstract_modular_0n)
			throw new Error('invalid field: expected ORDER > 0, got ' + ORDER);
		let _nbitLength = undefined;
		this.isLE = false;
		if (opts != null && typeof opts === 'object') {
			if (typeof opts.BITS === 'number')
				_nbitLength = opts.BITS;
			if (typeof opts.sqrt === 'function')
				this.sqrt = opts.sqrt;
			if (typeof opts.isLE === 'boolean')
				this.isLE = opts.isLE;
			if (opts.allowedLengths)
				this._lengths = opts.allowedLengths?.slice();
			if (typeof opts.modFromBytes === 'boolean')
				this._mod = opts.modFromBytes;
		}
		const { nBitLength, nByteLength } = modular_nLength(ORDER, _nbitLength);
		if (nByteLength > 2048)
			throw new Error('invalid field: expected ORDER of <= 2048 bytes');
		this.ORDER = ORDER;
		this.BITS = nBitLength;
		this.BYTES = nByteLength;
		this._sqrt = undefined;
		Object.preventExtensions(this);
	}
	create(num) {
		return abstract_modular_mod(num, this.ORDER);
	}
	isValid(num) {
		if (typeof num !== 'bigint')
			throw new Error('invalid field element: expected bigint, got ' + typeof num);
		return abstract_modular_0n <= num && num < this.ORDER; // 0 is valid element, but it's not invertible
	}
	is0(num) {
		return num === abstract_modular_0n;
	}
	// is valid and invertible
	isValidNot0(num) {
		return !this.is0(num) && this.isValid(num);
	}
	isOdd(num) {
		return (num & abstract_modular_1n) === abstract_modular_1n;
	}
	neg(num) {
		return abstract_modular_mod(-num, this.ORDER);
	}
	eql(lhs, rhs) {
		return lhs === rhs;
	}
	sqr(num) {
		return abstract_modular_mod(num * num, this.ORDER);
	}
	add(lhs, rhs) {
		return abstract_modular_mod(lhs + rhs, this.ORDER);
	}
	sub(lhs, rhs) {
		return abstract_modular_mod(lhs - rhs, this.ORDER);
	}
	mul(lhs, rhs) {
		return abstract_modular_mod(lhs * rhs, this.ORDER);
	}
	pow(num, power) {
		return modular_FpPow(this, num, power);
	}
	div(lhs, rhs) {
		return abstract_modular_mod(lhs * modular_invert(rhs, this.ORDER), this.ORDER);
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
		return modular_invert(num, this.ORDER);
	}
	sqrt(num) {
		// Caching _sqrt speeds up sqrt9mod16 by 5x and tonneli-shanks by 10%
		if (!this._sqrt)
			this._sqrt = modular_FpSqrt(this.ORDER);
		return this._sqrt(this, num);
	}
	toBytes(num) {
		return this.isLE ? utils_numberToBytesLE(num, this.BYTES) : curves_utils_numberToBytesBE(num, this.BYTES);
	}
	fromBytes(bytes, skipValidation = false) {
		utils_abytes(bytes);
		const { _lengths: allowedLengths, BYTES, isLE, ORDER, _mod: modFromBytes } = this;
		if (allowedLengths) {
			if (!allowedLengths.includes(bytes.length) || bytes.length > BYTES) {
				throw new Error('Field.fromBytes: expected ' + allowedLengths + ' bytes, got ' + bytes.length);
			}
			const padded = new Uint8Array(BYTES);
			// isLE add 0 to right, !isLE to the left.
			padded.set(bytes, isLE ? 0 : padded.length - bytes.length);
			bytes = padded;
		}
		if (bytes.length !== BYTES)
			throw new Error('Field.fromBytes: expected ' + BYTES + ' bytes, got ' + bytes.length);
		let scalar = isLE ? utils_bytesToNumberLE(bytes) : _noble_curves_utils_bytesToNumberBE(bytes);
		if (modFromBytes)
			scalar = abstract_modular_mod(scalar, ORDER);
		if (!skipValidation)
			if (!this.isValid(scalar))
				throw new Error('invalid field element: outside of range 0..ORDER');
		// NOTE: we don't validate scalar here, please use isValid. This done such way because some
		// protocol may allow non-reduced scalar that reduced later or changed some other way.
		return scalar;
	}
	// TODO: we don't need it here, move out to separate fn
	invertBatch(lst) {
		return abstract_modular_FpInvertBatch(this, lst);
	}
	// We can't move this out because Fp6, Fp12 implement it
	// and it's unclear what to return in there.
	cmov(a, b, condition) {
		return condition ? b : a;
	}
}
function abstract_modular_Field(ORDER, opts = {}) {
	return new modular_Field(ORDER, opts);
}
// Generic random scalar, we can do same for other fields if via Fp2.mul(Fp2.ONE, Fp2.random)?
// This allows unsafe methods like ignore bias or zero. These unsafe, but often used in different protocols (if deterministic RNG).
// which mean we cannot force this via opts.
// Not sure what to do with randomBytes, we can accept it inside opts if wanted.
// Probably need to export getMinHashLength somewhere?
// random(bytes?: Uint8Array, unsafeAllowZero = false, unsafeAllowBias = false) {
//   const LEN = !unsafeAllowBias ? getMinHashLength(ORDER) : BYTES;
//   if (bytes === undefined) bytes = randomBytes(LEN); // _opts.randomBytes?
//   const num = isLE ? bytesToNumberLE(bytes) : bytesToNumberBE(bytes);
//   // `mod(x, 11)` can sometimes produce 0. `mod(x, 10) + 1` is the same, but no 0
//   const reduced = unsafeAllowZero ? mod(num, ORDER) : mod(num, ORDER - _1n) + _1n;
//   return reduced;
// },
function modular_FpSqrtOdd(Fp, elm) {
	if (!Fp.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = Fp.sqrt(elm);
	return Fp.isOdd(root) ? root : Fp.neg(root);
}
function abstract_modular_FpSqrtEven(Fp, elm) {
	if (!Fp.isOdd)
		throw new Error("Field doesn't have isOdd");
	const root = Fp.sqrt(elm);
	return Fp.isOdd(root) ? Fp.neg(root) : root;
}
function modular_getFieldBytesLength(fieldOrder) {
	if (typeof fieldOrder !== 'bigint')
		throw new Error('field order must be bigint');
	const bitLength = fieldOrder.toString(2).length;
	return Math.ceil(bitLength / 8);
}
function modular_getMinHashLength(fieldOrder) {
	const length = modular_getFieldBytesLength(fieldOrder);
	return length + Math.ceil(length / 2);
}
function modular_mapHashToField(key, fieldOrder, isLE = false) {
	utils_abytes(key);
	const len = key.length;
	const fieldLen = modular_getFieldBytesLength(fieldOrder);
	const minLen = modular_getMinHashLength(fieldOrder);
	// No small numbers: need to understand bias story. No huge numbers: easier to detect JS timings.
	if (len < 16 || len < minLen || len > 1024)
		throw new Error('expected ' + minLen + '-1024 bytes of input, got ' + len);
	const num = isLE ? utils_bytesToNumberLE(key) : _noble_curves_utils_bytesToNumberBE(key);
	// `mod(x, 11)` can sometimes produce 0. `mod(x, 10) + 1` is the same, but no 0
	const reduced = abstract_modular_mod(num, fieldOrder - abstract_modular_1n) + abstract_modular_1n;
	return isLE ? utils_numberToBytesLE(reduced, fieldLen) : curves_utils_numberToBytesBE(reduced, fieldLen);
}
//# sourceMappingURL=modular.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/curve.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */


const abstract_curve_0n = /* @__PURE__ */ BigInt(0);
const abstract_curve_1n = /* @__PURE__ */ BigInt(1);
function curve_negateCt(condition, item) {
	const neg = item.negate();
	return condition ? neg : item;
}
function curve_normalizeZ(c, points) {
	const invertedZs = abstract_modular_FpInvertBatch(c.Fp, points.map((p) => p.Z));
	return points.map((p, i) => c.fromAffine(p.toAffine(invertedZs[i])));
}
function curve_validateW(W, bits) {
	if (!Number.isSafeInteger(W) || W <= 0 || W > bits)
		throw new Error('invalid window size, expected [1..' + bits + '], got W=' + W);
}
function curve_calcWOpts(W, scalarBits) {
	curve_validateW(W, scalarBits);
	const windows = Math.ceil(scalarBits / W) + 1; // W=8 33. Not 32, because we skip zero
	const windowSize = 2 ** (W - 1); // W=8 128. Not 256, because we skip zero
	const maxNumber = 2 ** W; // W=8 256
	const mask = curves_utils_bitMask(W); // W=8 255 == mask 0b11111111
	const shiftBy = BigInt(W); // W=8 8
	return { windows, windowSize, mask, maxNumber, shiftBy };
}
function curve_calcOffsets(n, window, wOpts) {
	const { windowSize, mask, maxNumber, shiftBy } = wOpts;
	let wbits = Number(n & mask); // extract W bits.
	let nextN = n >> shiftBy; // shift number by W bits.
	// What actually happens here:
	// const highestBit = Number(mask ^ (mask >> 1n));
	// let wbits2 = wbits - 1; // skip zero
	// if (wbits2 & highestBit) { wbits2 ^= Number(mask); // (~);
	// split if bits > max: +224 => 256-32
	if (wbits > windowSize) {
		// we skip zero, which means instead of `>= size-1`, we do `> size`
		wbits -= maxNumber; // -32, can be maxNumber - wbits, but then we need to set isNeg here.
		nextN += abstract_curve_1n; // +256 (carry)
	}
	const offsetStart = window * windowSize;
	const offset = offsetStart + Math.abs(wbits) - 1; // -1 because we skip zero
	const isZero = wbits === 0; // is current window slice a 0?
	const isNeg = wbits < 0; // is current window slice negative?
	const isNegF = window % 2 !== 0; // fake random statement for noise
	const offsetF = offsetStart; // fake offset for noise
	return { nextN, offset, isZero, isNeg, isNegF, offsetF };
}
function curve_validateMSMPoints(points, c) {
	if (!Array.isArray(points))
		throw new Error('array expected');
	points.forEach((p, i) => {
		if (!(p instanceof c))
			throw new Error('invalid point at index ' + i);
	});
}
function curve_validateMSMScalars(scalars, field) {
	if (!Array.isArray(scalars))
		throw new Error('array of scalars expected');
	scalars.forEach((s, i) => {
		if (!field.isValid(s))
			throw new Error('invalid scalar at index ' + i);
	});
}
// Since points in different groups cannot be equal (different object constructor),
// we can have single place to store precomputes.
// Allows to make points frozen / immutable.
const curve_pointPrecomputes = new WeakMap();
const curve_pointWindowSizes = new WeakMap();
function curve_getW(P) {
	// To disable precomputes:
	// return 1;
	return curve_pointWindowSizes.get(P) || 1;
}
function curve_assert0(n) {
	if (n !== abstract_curve_0n)
		throw new Error('invalid wNAF');
}
class curve_wNAF {
	BASE;
	ZERO;
	Fn;
	bits;
	// Parametrized with a given Point class (not individual point)
	constructor(Point, bits) {
		this.BASE = Point.BASE;
		this.ZERO = Point.ZERO;
		this.Fn = Point.Fn;
		this.bits = bits;
	}
	// non-const time multiplication ladder
	_unsafeLadder(elm, n, p = this.ZERO) {
		let d = elm;
		while (n > abstract_curve_0n) {
			if (n & abstract_curve_1n)
				p = p.add(d);
			d = d.double();
			n >>= abstract_curve_1n;
		}
		return p;
	}
	precomputeWindow(point, W) {
		const { windows, windowSize } = curve_calcWOpts(W, this.bits);
		const points = [];
		let p = point;
		let base = p;
		for (let window = 0; window < windows; window++) {
			base = p;
			points.push(base);
			// i=1, bc we skip 0
			for (let i = 1; i < windowSize; i++) {
				base = base.add(p);
				points.push(base);
			}
			p = base.double();
		}
		return points;
	}
	wNAF(W, precomputes, n) {
		// Scalar should be smaller than field order
		if (!this.Fn.isValid(n))
			throw new Error('invalid scalar');
		// Accumulators
		let p = this.ZERO;
		let f = this.BASE;
		// This code was first written with assumption that 'f' and 'p' will never be infinity point:
		// since each addition is multiplied by 2 ** W, it cannot cancel each other. However,
		// there is negate now: it is possible that negated element from low value
		// would be the same as high element, which will create carry into next window.
		// It's not obvious how this can fail, but still worth investigating later.
		const wo = curve_calcWOpts(W, this.bits);
		for (let window = 0; window < wo.windows; window++) {
			// (n === _0n) is handled and not early-exited. isEven and offsetF are used for noise
			const { nextN, offset, isZero, isNeg, isNegF, offsetF } = curve_calcOffsets(n, window, wo);
			n = nextN;
			if (isZero) {
				// bits are 0: add garbage to fake point
				// Important part for const-time getPublicKey: add random "noise" point to f.
				f = f.add(curve_negateCt(isNegF, precomputes[offsetF]));
			}
			else {
				// bits are 1: add to result point
				p = p.add(curve_negateCt(isNeg, precomputes[offset]));
			}
		}
		curve_assert0(n);
		// Return both real and fake points: JIT won't eliminate f.
		// At this point there is a way to F be infinity-point even if p is not,
		// which makes it less const-time: around 1 bigint multiply.
		return { p, f };
	}
	wNAFUnsafe(W, precomputes, n, acc = this.ZERO) {
		const wo = curve_calcWOpts(W, this.bits);
		for (let window = 0; window < wo.windows; window++) {
			if (n === abstract_curve_0n)
				break; // Early-exit, skip 0 value
			const { nextN, offset, isZero, isNeg } = curve_calcOffsets(n, window, wo);
			n = nextN;
			if (isZero) {
				// Window bits are 0: skip processing.
				// Move to next window.
				continue;
			}
			else {
				const item = precomputes[offset];
				acc = acc.add(isNeg ? item.negate() : item); // Re-using acc allows to save adds in MSM
			}
		}
		curve_assert0(n);
		return acc;
	}
	getPrecomputes(W, point, transform) {
		// Calculate precomputes on a first run, reuse them after
		let comp = curve_pointPrecomputes.get(point);
		if (!comp) {
			comp = this.precomputeWindow(point, W);
			if (W !== 1) {
				// Doing transform outside of if brings 15% perf hit
				if (typeof transform === 'function')
					comp = transform(comp);
				curve_pointPrecomputes.set(point, comp);
			}
		}
		return comp;
	}
	cached(point, scalar, transform) {
		const W = curve_getW(point);
		return this.wNAF(W, this.getPrecomputes(W, point, transform), scalar);
	}
	unsafe(point, scalar, transform, prev) {
		const W = curve_getW(point);
		if (W === 1)
			return this._unsafeLadder(point, scalar, prev); // For W=1 ladder is ~x2 faster
		return this.wNAFUnsafe(W, this.getPrecomputes(W, point, transform), scalar, prev);
	}
	// We calculate precomputes for elliptic curve point multiplication
	// using windowed method. This specifies window size and
	// stores precomputed values. Usually only base point would be precomputed.
	createCache(P, W) {
		curve_validateW(W, this.bits);
		curve_pointWindowSizes.set(P, W);
		curve_pointPrecomputes.delete(P);
	}
	hasCache(elm) {
		return curve_getW(elm) !== 1;
	}
}
function curve_mulEndoUnsafe(Point, point, k1, k2) {
	let acc = point;
	let p1 = Point.ZERO;
	let p2 = Point.ZERO;
	while (k1 > abstract_curve_0n || k2 > abstract_curve_0n) {
		if (k1 & abstract_curve_1n)
			p1 = p1.add(acc);
		if (k2 & abstract_curve_1n)
			p2 = p2.add(acc);
		acc = acc.double();
		k1 >>= abstract_curve_1n;
		k2 >>= abstract_curve_1n;
	}
	return { p1, p2 };
}
function curve_pippenger(c, points, scalars) {
	// If we split scalars by some window (let's say 8 bits), every chunk will only
	// take 256 buckets even if there are 4096 scalars, also re-uses double.
	// TODO:
	// - https://eprint.iacr.org/2024/750.pdf
	// - https://tches.iacr.org/index.php/TCHES/article/view/10287
	// 0 is accepted in scalars
	const fieldN = c.Fn;
	curve_validateMSMPoints(points, c);
	curve_validateMSMScalars(scalars, fieldN);
	const plength = points.length;
	const slength = scalars.length;
	if (plength !== slength)
		throw new Error('arrays of points and scalars must have equal length');
	// if (plength === 0) throw new Error('array must be of length >= 2');
	const zero = c.ZERO;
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
function curve_precomputeMSMUnsafe(c, points, windowSize) {
	const fieldN = c.Fn;
	curve_validateW(windowSize, fieldN.BITS);
	curve_validateMSMPoints(points, c);
	const zero = c.ZERO;
	const tableSize = 2 ** windowSize - 1; // table size (without zero)
	const chunks = Math.ceil(fieldN.BITS / windowSize); // chunks of item
	const MASK = bitMask(windowSize);
	const tables = points.map((p) => {
		const res = [];
		for (let i = 0, acc = p; i < tableSize; i++) {
			res.push(acc);
			acc = acc.add(p);
		}
		return res;
	});
	return (scalars) => {
		curve_validateMSMScalars(scalars, fieldN);
		if (scalars.length > points.length)
			throw new Error('array of scalars must be smaller than array of points');
		let res = zero;
		for (let i = 0; i < chunks; i++) {
			// No need to double if accumulator is still zero.
			if (res !== zero)
				for (let j = 0; j < windowSize; j++)
					res = res.double();
			const shiftBy = BigInt(chunks * windowSize - (i + 1) * windowSize);
			for (let j = 0; j < scalars.length; j++) {
				const n = scalars[j];
				const curr = Number((n >> shiftBy) & MASK);
				if (!curr)
					continue; // skip zero scalars chunks
				res = res.add(tables[j][curr - 1]);
			}
		}
		return res;
	};
}
function curve_createField(order, field, isLE) {
	if (field) {
		if (field.ORDER !== order)
			throw new Error('Field.ORDER must match order: Fp == p, Fn == n');
		abstract_modular_validateField(field);
		return field;
	}
	else {
		return abstract_modular_Field(order, { isLE });
	}
}
function curve_createCurveFields(type, CURVE, curveOpts = {}, FpFnLE) {
	if (FpFnLE === undefined)
		FpFnLE = type === 'edwards';
	if (!CURVE || typeof CURVE !== 'object')
		throw new Error(`expected valid ${type} CURVE object`);
	for (const p of ['p', 'n', 'h']) {
		const val = CURVE[p];
		if (!(typeof val === 'bigint' && val > abstract_curve_0n))
			throw new Error(`CURVE.${p} must be positive bigint`);
	}
	const Fp = curve_createField(CURVE.p, curveOpts.Fp, FpFnLE);
	const Fn = curve_createField(CURVE.n, curveOpts.Fn, FpFnLE);
	const _b = type === 'weierstrass' ? 'b' : 'd';
	const params = ['Gx', 'Gy', 'a', _b];
	for (const p of params) {
		// @ts-ignore
		if (!Fp.isValid(CURVE[p]))
			throw new Error(`CURVE.${p} must be valid field element of CURVE.Fp`);
	}
	CURVE = Object.freeze(Object.assign({}, CURVE));
	return { CURVE, Fp, Fn };
}
function curve_createKeygen(randomSecretKey, getPublicKey) {
	return function keygen(seed) {
		const secretKey = randomSecretKey(seed);
		return { secretKey, publicKey: getPublicKey(secretKey) };
	};
}
//# sourceMappingURL=curve.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/weierstrass.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */





// We construct basis in such way that den is always positive and equals n, but num sign depends on basis (not on secret value)
const weierstrass_divNearest = (num, den) => (num + (num >= 0 ? den : -den) / abstract_weierstrass_2n) / den;
function weierstrass_splitEndoScalar(k, basis, n) {
	// Split scalar into two such that part is ~half bits: `abs(part) < sqrt(N)`
	// Since part can be negative, we need to do this on point.
	// TODO: verifyScalar function which consumes lambda
	const [[a1, b1], [a2, b2]] = basis;
	const c1 = weierstrass_divNearest(b2 * k, n);
	const c2 = weierstrass_divNearest(-b1 * k, n);
	// |k1|/|k2| is < sqrt(N), but can be negative.
	// If we do `k1 mod N`, we'll get big scalar (`> sqrt(N)`): so, we do cheaper negation instead.
	let k1 = k - c1 * a1 - c2 * a2;
	let k2 = -c1 * b1 - c2 * b2;
	const k1neg = k1 < abstract_weierstrass_0n;
	const k2neg = k2 < abstract_weierstrass_0n;
	if (k1neg)
		k1 = -k1;
	if (k2neg)
		k2 = -k2;
	// Double check that resulting scalar less than half bits of N: otherwise wNAF will fail.
	// This should only happen on wrong basises. Also, math inside is too complex and I don't trust it.
	const MAX_NUM = curves_utils_bitMask(Math.ceil(curves_utils_bitLen(n) / 2)) + abstract_weierstrass_1n; // Half bits of N
	if (k1 < abstract_weierstrass_0n || k1 >= MAX_NUM || k2 < abstract_weierstrass_0n || k2 >= MAX_NUM) {
		throw new Error('splitScalar (endomorphism): failed, k=' + k);
	}
	return { k1neg, k1, k2neg, k2 };
}
function weierstrass_validateSigFormat(format) {
	if (!['compact', 'recovered', 'der'].includes(format))
		throw new Error('Signature format must be "compact", "recovered", or "der"');
	return format;
}
function weierstrass_validateSigOpts(opts, def) {
	const optsn = {};
	for (let optName of Object.keys(def)) {
		// @ts-ignore
		optsn[optName] = opts[optName] === undefined ? def[optName] : opts[optName];
	}
	_noble_curves_utils_abool(optsn.lowS, 'lowS');
	_noble_curves_utils_abool(optsn.prehash, 'prehash');
	if (optsn.format !== undefined)
		weierstrass_validateSigFormat(optsn.format);
	return optsn;
}
class weierstrass_DERErr extends Error {
	constructor(m = '') {
		super(m);
	}
}
const weierstrass_DER = {
	// asn.1 DER encoding utils
	Err: weierstrass_DERErr,
	// Basic building block is TLV (Tag-Length-Value)
	_tlv: {
		encode: (tag, data) => {
			const { Err: E } = weierstrass_DER;
			if (tag < 0 || tag > 256)
				throw new E('tlv.encode: wrong tag');
			if (data.length & 1)
				throw new E('tlv.encode: unpadded data');
			const dataLen = data.length / 2;
			const len = utils_numberToHexUnpadded(dataLen);
			if ((len.length / 2) & 0b1000_0000)
				throw new E('tlv.encode: long form length too big');
			// length of length with long form flag
			const lenLen = dataLen > 127 ? utils_numberToHexUnpadded((len.length / 2) | 0b1000_0000) : '';
			const t = utils_numberToHexUnpadded(tag);
			return t + lenLen + len + data;
		},
		// v - value, l - left bytes (unparsed)
		decode(tag, data) {
			const { Err: E } = weierstrass_DER;
			let pos = 0;
			if (tag < 0 || tag > 256)
				throw new E('tlv.encode: wrong tag');
			if (data.length < 2 || data[pos++] !== tag)
				throw new E('tlv.decode: wrong tlv');
			const first = data[pos++];
			const isLong = !!(first & 0b1000_0000); // First bit of first length byte is flag for short/long form
			let length = 0;
			if (!isLong)
				length = first;
			else {
				// Long form: [longFlag(1bit), lengthLength(7bit), length (BE)]
				const lenLen = first & 0b0111_1111;
				if (!lenLen)
					throw new E('tlv.decode(long): indefinite length not supported');
				if (lenLen > 4)
					throw new E('tlv.decode(long): byte length is too big'); // this will overflow u32 in js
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
			const { Err: E } = weierstrass_DER;
			if (num < abstract_weierstrass_0n)
				throw new E('integer: negative integers are not allowed');
			let hex = utils_numberToHexUnpadded(num);
			// Pad with zero byte if negative flag is present
			if (Number.parseInt(hex[0], 16) & 0b1000)
				hex = '00' + hex;
			if (hex.length & 1)
				throw new E('unexpected DER parsing assertion: unpadded hex');
			return hex;
		},
		decode(data) {
			const { Err: E } = weierstrass_DER;
			if (data[0] & 0b1000_0000)
				throw new E('invalid signature integer: negative');
			if (data[0] === 0x00 && !(data[1] & 0b1000_0000))
				throw new E('invalid signature integer: unnecessary leading zero');
			return _noble_curves_utils_bytesToNumberBE(data);
		},
	},
	toSig(bytes) {
		// parse DER signature
		const { Err: E, _int: int, _tlv: tlv } = weierstrass_DER;
		const data = utils_abytes(bytes, undefined, 'signature');
		const { v: seqBytes, l: seqLeftBytes } = tlv.decode(0x30, data);
		if (seqLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		const { v: rBytes, l: rLeftBytes } = tlv.decode(0x02, seqBytes);
		const { v: sBytes, l: sLeftBytes } = tlv.decode(0x02, rLeftBytes);
		if (sLeftBytes.length)
			throw new E('invalid signature: left bytes after parsing');
		return { r: int.decode(rBytes), s: int.decode(sBytes) };
	},
	hexFromSig(sig) {
		const { _tlv: tlv, _int: int } = weierstrass_DER;
		const rs = tlv.encode(0x02, int.encode(sig.r));
		const ss = tlv.encode(0x02, int.encode(sig.s));
		const seq = rs + ss;
		return tlv.encode(0x30, seq);
	},
};
// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const abstract_weierstrass_0n = BigInt(0), abstract_weierstrass_1n = BigInt(1), abstract_weierstrass_2n = BigInt(2), abstract_weierstrass_3n = BigInt(3), abstract_weierstrass_4n = BigInt(4);
function abstract_weierstrass_weierstrass(params, extraOpts = {}) {
	const validated = curve_createCurveFields('weierstrass', params, extraOpts);
	const { Fp, Fn } = validated;
	let CURVE = validated.CURVE;
	const { h: cofactor, n: CURVE_ORDER } = CURVE;
	curves_utils_validateObject(extraOpts, {}, {
		allowInfinityPoint: 'boolean',
		clearCofactor: 'function',
		isTorsionFree: 'function',
		fromBytes: 'function',
		toBytes: 'function',
		endo: 'object',
	});
	const { endo } = extraOpts;
	if (endo) {
		// validateObject(endo, { beta: 'bigint', splitScalar: 'function' });
		if (!Fp.is0(CURVE.a) || typeof endo.beta !== 'bigint' || !Array.isArray(endo.basises)) {
			throw new Error('invalid endo: expected "beta": bigint and "basises": array');
		}
	}
	const lengths = weierstrass_getWLengths(Fp, Fn);
	function assertCompressionIsSupported() {
		if (!Fp.isOdd)
			throw new Error('compression is not supported: Field does not have .isOdd()');
	}
	// Implements IEEE P1363 point encoding
	function pointToBytes(_c, point, isCompressed) {
		const { x, y } = point.toAffine();
		const bx = Fp.toBytes(x);
		_noble_curves_utils_abool(isCompressed, 'isCompressed');
		if (isCompressed) {
			assertCompressionIsSupported();
			const hasEvenY = !Fp.isOdd(y);
			return utils_concatBytes(weierstrass_pprefix(hasEvenY), bx);
		}
		else {
			return utils_concatBytes(Uint8Array.of(0x04), bx, Fp.toBytes(y));
		}
	}
	function pointFromBytes(bytes) {
		utils_abytes(bytes, undefined, 'Point');
		const { publicKey: comp, publicKeyUncompressed: uncomp } = lengths; // e.g. for 32-byte: 33, 65
		const length = bytes.length;
		const head = bytes[0];
		const tail = bytes.subarray(1);
		// No actual validation is done here: use .assertValidity()
		if (length === comp && (head === 0x02 || head === 0x03)) {
			const x = Fp.fromBytes(tail);
			if (!Fp.isValid(x))
				throw new Error('bad point: is not on curve, wrong x');
			const y2 = weierstrassEquation(x); // y\u00b2 = x\u00b3 + ax + b
			let y;
			try {
				y = Fp.sqrt(y2); // y = y\u00b2 ^ (p+1)/4
			}
			catch (sqrtError) {
				const err = sqrtError instanceof Error ? ': ' + sqrtError.message : '';
				throw new Error('bad point: is not on curve, sqrt error' + err);
			}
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
				throw new Error('bad point: is not on curve');
			return { x, y };
		}
		else {
			throw new Error(`bad point: got length ${length}, expected compressed=${comp} or uncompressed=${uncomp}`);
		}
	}
	const encodePoint = extraOpts.toBytes || pointToBytes;
	const decodePoint = extraOpts.fromBytes || pointFromBytes;
	function weierstrassEquation(x) {
		const x2 = Fp.sqr(x); // x * x
		const x3 = Fp.mul(x2, x); // x\u00b2 * x
		return Fp.add(Fp.add(x3, Fp.mul(x, CURVE.a)), CURVE.b); // x\u00b3 + a * x + b
	}
	// TODO: move top-level
	function isValidXY(x, y) {
		const left = Fp.sqr(y); // y\u00b2
		const right = weierstrassEquation(x); // x\u00b3 + ax + b
		return Fp.eql(left, right);
	}
	// Validate whether the passed curve params are valid.
	// Test 1: equation y\u00b2 = x\u00b3 + ax + b should work for generator point.
	if (!isValidXY(CURVE.Gx, CURVE.Gy))
		throw new Error('bad curve params: generator point');
	// Test 2: discriminant \u0394 part should be non-zero: 4a\u00b3 + 27b\u00b2 != 0.
	// Guarantees curve is genus-1, smooth (non-singular).
	const _4a3 = Fp.mul(Fp.pow(CURVE.a, abstract_weierstrass_3n), abstract_weierstrass_4n);
	const _27b2 = Fp.mul(Fp.sqr(CURVE.b), BigInt(27));
	if (Fp.is0(Fp.add(_4a3, _27b2)))
		throw new Error('bad curve params: a or b');
	function acoord(title, n, banZero = false) {
		if (!Fp.isValid(n) || (banZero && Fp.is0(n)))
			throw new Error(`bad point coordinate ${title}`);
		return n;
	}
	function aprjpoint(other) {
		if (!(other instanceof Point))
			throw new Error('Weierstrass Point expected');
	}
	function splitEndoScalarN(k) {
		if (!endo || !endo.basises)
			throw new Error('no endo');
		return weierstrass_splitEndoScalar(k, endo.basises, Fn.ORDER);
	}
	// Memoized toAffine / validity check. They are heavy. Points are immutable.
	// Converts Projective point to affine (x, y) coordinates.
	// Can accept precomputed Z^-1 - for example, from invertBatch.
	// (X, Y, Z) \u220b (x=X/Z, y=Y/Z)
	const toAffineMemo = utils_memoized((p, iz) => {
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
	});
	// NOTE: on exception this will crash 'cached' and no value will be set.
	// Otherwise true will be return
	const assertValidMemo = utils_memoized((p) => {
		if (p.is0()) {
			// (0, 1, 0) aka ZERO is invalid in most contexts.
			// In BLS, ZERO can be serialized, so we allow it.
			// (0, 0, 0) is invalid representation of ZERO.
			if (extraOpts.allowInfinityPoint && !Fp.is0(p.Y))
				return;
			throw new Error('bad point: ZERO');
		}
		// Some 3rd-party test vectors require different wording between here & `fromCompressedHex`
		const { x, y } = p.toAffine();
		if (!Fp.isValid(x) || !Fp.isValid(y))
			throw new Error('bad point: x or y not field elements');
		if (!isValidXY(x, y))
			throw new Error('bad point: equation left != right');
		if (!p.isTorsionFree())
			throw new Error('bad point: not in prime-order subgroup');
		return true;
	});
	function finishEndo(endoBeta, k1p, k2p, k1neg, k2neg) {
		k2p = new Point(Fp.mul(k2p.X, endoBeta), k2p.Y, k2p.Z);
		k1p = curve_negateCt(k1neg, k1p);
		k2p = curve_negateCt(k2neg, k2p);
		return k1p.add(k2p);
	}
	class Point {
		// base / generator point
		static BASE = new Point(CURVE.Gx, CURVE.Gy, Fp.ONE);
		// zero / infinity / identity point
		static ZERO = new Point(Fp.ZERO, Fp.ONE, Fp.ZERO); // 0, 1, 0
		// math field
		static Fp = Fp;
		// scalar field
		static Fn = Fn;
		X;
		Y;
		Z;
		constructor(X, Y, Z) {
			this.X = acoord('x', X);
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
			const P = Point.fromAffine(decodePoint(utils_abytes(bytes, undefined, 'point')));
			P.assertValidity();
			return P;
		}
		static fromHex(hex) {
			return Point.fromBytes(hexToBytes(hex));
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 8, isLazy = true) {
			wnaf.createCache(this, windowSize);
			if (!isLazy)
				this.multiply(abstract_weierstrass_3n); // random number
			return this;
		}
		// TODO: return `this`
		assertValidity() {
			assertValidMemo(this);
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
			const { a, b } = CURVE;
			const b3 = Fp.mul(b, abstract_weierstrass_3n);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			let t0 = Fp.mul(X1, X1); // step 1
			let t1 = Fp.mul(Y1, Y1);
			let t2 = Fp.mul(Z1, Z1);
			let t3 = Fp.mul(X1, Y1);
			t3 = Fp.add(t3, t3); // step 5
			Z3 = Fp.mul(X1, Z1);
			Z3 = Fp.add(Z3, Z3);
			X3 = Fp.mul(a, Z3);
			Y3 = Fp.mul(b3, t2);
			Y3 = Fp.add(X3, Y3); // step 10
			X3 = Fp.sub(t1, Y3);
			Y3 = Fp.add(t1, Y3);
			Y3 = Fp.mul(X3, Y3);
			X3 = Fp.mul(t3, X3);
			Z3 = Fp.mul(b3, Z3); // step 15
			t2 = Fp.mul(a, t2);
			t3 = Fp.sub(t0, t2);
			t3 = Fp.mul(a, t3);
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
			let X3 = Fp.ZERO, Y3 = Fp.ZERO, Z3 = Fp.ZERO; // prettier-ignore
			const a = CURVE.a;
			const b3 = Fp.mul(CURVE.b, abstract_weierstrass_3n);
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
			Z3 = Fp.mul(a, t4);
			X3 = Fp.mul(b3, t2); // step 20
			Z3 = Fp.add(X3, Z3);
			X3 = Fp.sub(t1, Z3);
			Z3 = Fp.add(t1, Z3);
			Y3 = Fp.mul(X3, Z3);
			t1 = Fp.add(t0, t0); // step 25
			t1 = Fp.add(t1, t0);
			t2 = Fp.mul(a, t2);
			t4 = Fp.mul(b3, t4);
			t1 = Fp.add(t1, t2);
			t2 = Fp.sub(t0, t2); // step 30
			t2 = Fp.mul(a, t2);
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
			return this.add(other.negate());
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		multiply(scalar) {
			const { endo } = extraOpts;
			if (!Fn.isValidNot0(scalar))
				throw new Error('invalid scalar: out of range'); // 0 is invalid
			let point, fake; // Fake point is used to const-time mult
			const mul = (n) => wnaf.cached(this, n, (p) => curve_normalizeZ(Point, p));
			if (endo) {
				const { k1neg, k1, k2neg, k2 } = splitEndoScalarN(scalar);
				const { p: k1p, f: k1f } = mul(k1);
				const { p: k2p, f: k2f } = mul(k2);
				fake = k1f.add(k2f);
				point = finishEndo(endo.beta, k1p, k2p, k1neg, k2neg);
			}
			else {
				const { p, f } = mul(scalar);
				point = p;
				fake = f;
			}
			// Normalize `z` for both points, but return only real one
			return curve_normalizeZ(Point, [point, fake])[0];
		}
		multiplyUnsafe(sc) {
			const { endo } = extraOpts;
			const p = this;
			if (!Fn.isValid(sc))
				throw new Error('invalid scalar: out of range'); // 0 is valid
			if (sc === abstract_weierstrass_0n || p.is0())
				return Point.ZERO; // 0
			if (sc === abstract_weierstrass_1n)
				return p; // 1
			if (wnaf.hasCache(this))
				return this.multiply(sc); // precomputes
			// We don't have method for double scalar multiplication (aP + bQ):
			// Even with using Strauss-Shamir trick, it's 35% slower than na\u00efve mul+add.
			if (endo) {
				const { k1neg, k1, k2neg, k2 } = splitEndoScalarN(sc);
				const { p1, p2 } = curve_mulEndoUnsafe(Point, p, k1, k2); // 30% faster vs wnaf.unsafe
				return finishEndo(endo.beta, p1, p2, k1neg, k2neg);
			}
			else {
				return wnaf.unsafe(p, sc);
			}
		}
		toAffine(invertedZ) {
			return toAffineMemo(this, invertedZ);
		}
		isTorsionFree() {
			const { isTorsionFree } = extraOpts;
			if (cofactor === abstract_weierstrass_1n)
				return true;
			if (isTorsionFree)
				return isTorsionFree(Point, this);
			return wnaf.unsafe(this, CURVE_ORDER).is0();
		}
		clearCofactor() {
			const { clearCofactor } = extraOpts;
			if (cofactor === abstract_weierstrass_1n)
				return this; // Fast-path
			if (clearCofactor)
				return clearCofactor(Point, this);
			return this.multiplyUnsafe(cofactor);
		}
		isSmallOrder() {
			// can we use this.clearCofactor()?
			return this.multiplyUnsafe(cofactor).is0();
		}
		toBytes(isCompressed = true) {
			_noble_curves_utils_abool(isCompressed, 'isCompressed');
			this.assertValidity();
			return encodePoint(Point, this, isCompressed);
		}
		toHex(isCompressed = true) {
			return bytesToHex(this.toBytes(isCompressed));
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	const bits = Fn.BITS;
	const wnaf = new curve_wNAF(Point, extraOpts.endo ? Math.ceil(bits / 2) : bits);
	Point.BASE.precompute(8); // Enable precomputes. Slows down first publicKey computation by 20ms.
	return Point;
}
// Points start with byte 0x02 when y is even; otherwise 0x03
function weierstrass_pprefix(hasEvenY) {
	return Uint8Array.of(hasEvenY ? 0x02 : 0x03);
}
function weierstrass_SWUFpSqrtRatio(Fp, Z) {
	// Generic implementation
	const q = Fp.ORDER;
	let l = abstract_weierstrass_0n;
	for (let o = q - abstract_weierstrass_1n; o % abstract_weierstrass_2n === abstract_weierstrass_0n; o /= abstract_weierstrass_2n)
		l += abstract_weierstrass_1n;
	const c1 = l; // 1. c1, the largest integer such that 2^c1 divides q - 1.
	// We need 2n ** c1 and 2n ** (c1-1). We can't use **; but we can use <<.
	// 2n ** c1 == 2n << (c1-1)
	const _2n_pow_c1_1 = abstract_weierstrass_2n << (c1 - abstract_weierstrass_1n - abstract_weierstrass_1n);
	const _2n_pow_c1 = _2n_pow_c1_1 * abstract_weierstrass_2n;
	const c2 = (q - abstract_weierstrass_1n) / _2n_pow_c1; // 2. c2 = (q - 1) / (2^c1)  # Integer arithmetic
	const c3 = (c2 - abstract_weierstrass_1n) / abstract_weierstrass_2n; // 3. c3 = (c2 - 1) / 2            # Integer arithmetic
	const c4 = _2n_pow_c1 - abstract_weierstrass_1n; // 4. c4 = 2^c1 - 1                # Integer arithmetic
	const c5 = _2n_pow_c1_1; // 5. c5 = 2^(c1 - 1)                  # Integer arithmetic
	const c6 = Fp.pow(Z, c2); // 6. c6 = Z^c2
	const c7 = Fp.pow(Z, (c2 + abstract_weierstrass_1n) / abstract_weierstrass_2n); // 7. c7 = Z^((c2 + 1) / 2)
	let sqrtRatio = (u, v) => {
		let tv1 = c6; // 1. tv1 = c6
		let tv2 = Fp.pow(v, c4); // 2. tv2 = v^c4
		let tv3 = Fp.sqr(tv2); // 3. tv3 = tv2^2
		tv3 = Fp.mul(tv3, v); // 4. tv3 = tv3 * v
		let tv5 = Fp.mul(u, tv3); // 5. tv5 = u * tv3
		tv5 = Fp.pow(tv5, c3); // 6. tv5 = tv5^c3
		tv5 = Fp.mul(tv5, tv2); // 7. tv5 = tv5 * tv2
		tv2 = Fp.mul(tv5, v); // 8. tv2 = tv5 * v
		tv3 = Fp.mul(tv5, u); // 9. tv3 = tv5 * u
		let tv4 = Fp.mul(tv3, tv2); // 10. tv4 = tv3 * tv2
		tv5 = Fp.pow(tv4, c5); // 11. tv5 = tv4^c5
		let isQR = Fp.eql(tv5, Fp.ONE); // 12. isQR = tv5 == 1
		tv2 = Fp.mul(tv3, c7); // 13. tv2 = tv3 * c7
		tv5 = Fp.mul(tv4, tv1); // 14. tv5 = tv4 * tv1
		tv3 = Fp.cmov(tv2, tv3, isQR); // 15. tv3 = CMOV(tv2, tv3, isQR)
		tv4 = Fp.cmov(tv5, tv4, isQR); // 16. tv4 = CMOV(tv5, tv4, isQR)
		// 17. for i in (c1, c1 - 1, ..., 2):
		for (let i = c1; i > abstract_weierstrass_1n; i--) {
			let tv5 = i - abstract_weierstrass_2n; // 18.    tv5 = i - 2
			tv5 = abstract_weierstrass_2n << (tv5 - abstract_weierstrass_1n); // 19.    tv5 = 2^tv5
			let tvv5 = Fp.pow(tv4, tv5); // 20.    tv5 = tv4^tv5
			const e1 = Fp.eql(tvv5, Fp.ONE); // 21.    e1 = tv5 == 1
			tv2 = Fp.mul(tv3, tv1); // 22.    tv2 = tv3 * tv1
			tv1 = Fp.mul(tv1, tv1); // 23.    tv1 = tv1 * tv1
			tvv5 = Fp.mul(tv4, tv1); // 24.    tv5 = tv4 * tv1
			tv3 = Fp.cmov(tv2, tv3, e1); // 25.    tv3 = CMOV(tv2, tv3, e1)
			tv4 = Fp.cmov(tvv5, tv4, e1); // 26.    tv4 = CMOV(tv5, tv4, e1)
		}
		return { isValid: isQR, value: tv3 };
	};
	if (Fp.ORDER % abstract_weierstrass_4n === abstract_weierstrass_3n) {
		// sqrt_ratio_3mod4(u, v)
		const c1 = (Fp.ORDER - abstract_weierstrass_3n) / abstract_weierstrass_4n; // 1. c1 = (q - 3) / 4     # Integer arithmetic
		const c2 = Fp.sqrt(Fp.neg(Z)); // 2. c2 = sqrt(-Z)
		sqrtRatio = (u, v) => {
			let tv1 = Fp.sqr(v); // 1. tv1 = v^2
			const tv2 = Fp.mul(u, v); // 2. tv2 = u * v
			tv1 = Fp.mul(tv1, tv2); // 3. tv1 = tv1 * tv2
			let y1 = Fp.pow(tv1, c1); // 4. y1 = tv1^c1
			y1 = Fp.mul(y1, tv2); // 5. y1 = y1 * tv2
			const y2 = Fp.mul(y1, c2); // 6. y2 = y1 * c2
			const tv3 = Fp.mul(Fp.sqr(y1), v); // 7. tv3 = y1^2; 8. tv3 = tv3 * v
			const isQR = Fp.eql(tv3, u); // 9. isQR = tv3 == u
			let y = Fp.cmov(y2, y1, isQR); // 10. y = CMOV(y2, y1, isQR)
			return { isValid: isQR, value: y }; // 11. return (isQR, y) isQR ? y : y*c2
		};
	}
	// No curves uses that
	// if (Fp.ORDER % _8n === _5n) // sqrt_ratio_5mod8
	return sqrtRatio;
}
function abstract_weierstrass_mapToCurveSimpleSWU(Fp, opts) {
	validateField(Fp);
	const { A, B, Z } = opts;
	if (!Fp.isValid(A) || !Fp.isValid(B) || !Fp.isValid(Z))
		throw new Error('mapToCurveSimpleSWU: invalid opts');
	const sqrtRatio = weierstrass_SWUFpSqrtRatio(Fp, Z);
	if (!Fp.isOdd)
		throw new Error('Field does not have .isOdd()');
	// Input: u, an element of F.
	// Output: (x, y), a point on E.
	return (u) => {
		// prettier-ignore
		let tv1, tv2, tv3, tv4, tv5, tv6, x, y;
		tv1 = Fp.sqr(u); // 1.  tv1 = u^2
		tv1 = Fp.mul(tv1, Z); // 2.  tv1 = Z * tv1
		tv2 = Fp.sqr(tv1); // 3.  tv2 = tv1^2
		tv2 = Fp.add(tv2, tv1); // 4.  tv2 = tv2 + tv1
		tv3 = Fp.add(tv2, Fp.ONE); // 5.  tv3 = tv2 + 1
		tv3 = Fp.mul(tv3, B); // 6.  tv3 = B * tv3
		tv4 = Fp.cmov(Z, Fp.neg(tv2), !Fp.eql(tv2, Fp.ZERO)); // 7.  tv4 = CMOV(Z, -tv2, tv2 != 0)
		tv4 = Fp.mul(tv4, A); // 8.  tv4 = A * tv4
		tv2 = Fp.sqr(tv3); // 9.  tv2 = tv3^2
		tv6 = Fp.sqr(tv4); // 10. tv6 = tv4^2
		tv5 = Fp.mul(tv6, A); // 11. tv5 = A * tv6
		tv2 = Fp.add(tv2, tv5); // 12. tv2 = tv2 + tv5
		tv2 = Fp.mul(tv2, tv3); // 13. tv2 = tv2 * tv3
		tv6 = Fp.mul(tv6, tv4); // 14. tv6 = tv6 * tv4
		tv5 = Fp.mul(tv6, B); // 15. tv5 = B * tv6
		tv2 = Fp.add(tv2, tv5); // 16. tv2 = tv2 + tv5
		x = Fp.mul(tv1, tv3); // 17.   x = tv1 * tv3
		const { isValid, value } = sqrtRatio(tv2, tv6); // 18. (is_gx1_square, y1) = sqrt_ratio(tv2, tv6)
		y = Fp.mul(tv1, u); // 19.   y = tv1 * u  -> Z * u^3 * y1
		y = Fp.mul(y, value); // 20.   y = y * y1
		x = Fp.cmov(x, tv3, isValid); // 21.   x = CMOV(x, tv3, is_gx1_square)
		y = Fp.cmov(y, value, isValid); // 22.   y = CMOV(y, y1, is_gx1_square)
		const e1 = Fp.isOdd(u) === Fp.isOdd(y); // 23.  e1 = sgn0(u) == sgn0(y)
		y = Fp.cmov(Fp.neg(y), y, e1); // 24.   y = CMOV(-y, y, e1)
		const tv4_inv = FpInvertBatch(Fp, [tv4], true)[0];
		x = Fp.mul(x, tv4_inv); // 25.   x = x / tv4
		return { x, y };
	};
}
function weierstrass_getWLengths(Fp, Fn) {
	return {
		secretKey: Fn.BYTES,
		publicKey: 1 + Fp.BYTES,
		publicKeyUncompressed: 1 + 2 * Fp.BYTES,
		publicKeyHasPrefix: true,
		signature: 2 * Fn.BYTES,
	};
}
function weierstrass_ecdh(Point, ecdhOpts = {}) {
	const { Fn } = Point;
	const randomBytes_ = ecdhOpts.randomBytes || utils_randomBytes;
	const lengths = Object.assign(weierstrass_getWLengths(Point.Fp, Fn), { seed: modular_getMinHashLength(Fn.ORDER) });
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
		try {
			const l = publicKey.length;
			if (isCompressed === true && l !== comp)
				return false;
			if (isCompressed === false && l !== publicKeyUncompressed)
				return false;
			return !!Point.fromBytes(publicKey);
		}
		catch (error) {
			return false;
		}
	}
	function randomSecretKey(seed = randomBytes_(lengths.seed)) {
		return modular_mapHashToField(utils_abytes(seed, lengths.seed, 'seed'), Fn.ORDER);
	}
	function getPublicKey(secretKey, isCompressed = true) {
		return Point.BASE.multiply(Fn.fromBytes(secretKey)).toBytes(isCompressed);
	}
	function isProbPub(item) {
		const { secretKey, publicKey, publicKeyUncompressed } = lengths;
		if (!utils_isBytes(item))
			return undefined;
		if (('_lengths' in Fn && Fn._lengths) || secretKey === publicKey)
			return undefined;
		const l = utils_abytes(item, undefined, 'key').length;
		return l === publicKey || l === publicKeyUncompressed;
	}
	function getSharedSecret(secretKeyA, publicKeyB, isCompressed = true) {
		if (isProbPub(secretKeyA) === true)
			throw new Error('first arg must be private key');
		if (isProbPub(publicKeyB) === false)
			throw new Error('second arg must be public key');
		const s = Fn.fromBytes(secretKeyA);
		const b = Point.fromBytes(publicKeyB); // checks for being on-curve
		return b.multiply(s).toBytes(isCompressed);
	}
	const utils = {
		isValidSecretKey,
		isValidPublicKey,
		randomSecretKey,
	};
	const keygen = curve_createKeygen(randomSecretKey, getPublicKey);
	return Object.freeze({ getPublicKey, getSharedSecret, keygen, Point, utils, lengths });
}
function abstract_weierstrass_ecdsa(Point, hash, ecdsaOpts = {}) {
	ahash(hash);
	curves_utils_validateObject(ecdsaOpts, {}, {
		hmac: 'function',
		lowS: 'boolean',
		randomBytes: 'function',
		bits2int: 'function',
		bits2int_modN: 'function',
	});
	ecdsaOpts = Object.assign({}, ecdsaOpts);
	const randomBytes = ecdsaOpts.randomBytes || utils_randomBytes;
	const hmac = ecdsaOpts.hmac || ((key, msg) => hmac_hmac(hash, key, msg));
	const { Fp, Fn } = Point;
	const { ORDER: CURVE_ORDER, BITS: fnBits } = Fn;
	const { keygen, getPublicKey, getSharedSecret, utils, lengths } = weierstrass_ecdh(Point, ecdsaOpts);
	const defaultSigOpts = {
		prehash: true,
		lowS: typeof ecdsaOpts.lowS === 'boolean' ? ecdsaOpts.lowS : true,
		format: 'compact',
		extraEntropy: false,
	};
	const hasLargeCofactor = CURVE_ORDER * abstract_weierstrass_2n < Fp.ORDER; // Won't CURVE().h > 2n be more effective?
	function isBiggerThanHalfOrder(number) {
		const HALF = CURVE_ORDER >> abstract_weierstrass_1n;
		return number > HALF;
	}
	function validateRS(title, num) {
		if (!Fn.isValidNot0(num))
			throw new Error(`invalid signature ${title}: out of range 1..Point.Fn.ORDER`);
		return num;
	}
	function assertSmallCofactor() {
		// ECDSA recovery is hard for cofactor > 1 curves.
		// In sign, `r = q.x mod n`, and here we recover q.x from r.
		// While recovering q.x >= n, we need to add r+n for cofactor=1 curves.
		// However, for cofactor>1, r+n may not get q.x:
		// r+n*i would need to be done instead where i is unknown.
		// To easily get i, we either need to:
		// a. increase amount of valid recid values (4, 5...); OR
		// b. prohibit non-prime-order signatures (recid > 1).
		if (hasLargeCofactor)
			throw new Error('"recovered" sig type is not supported for cofactor >2 curves');
	}
	function validateSigLength(bytes, format) {
		weierstrass_validateSigFormat(format);
		const size = lengths.signature;
		const sizer = format === 'compact' ? size : format === 'recovered' ? size + 1 : undefined;
		return utils_abytes(bytes, sizer);
	}
	class Signature {
		r;
		s;
		recovery;
		constructor(r, s, recovery) {
			this.r = validateRS('r', r); // r in [1..N-1];
			this.s = validateRS('s', s); // s in [1..N-1];
			if (recovery != null) {
				assertSmallCofactor();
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
				const { r, s } = weierstrass_DER.toSig(utils_abytes(bytes));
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
			return this.fromBytes(hexToBytes(hex), format);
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
		recoverPublicKey(messageHash) {
			const { r, s } = this;
			const recovery = this.assertRecovery();
			const radj = recovery === 2 || recovery === 3 ? r + CURVE_ORDER : r;
			if (!Fp.isValid(radj))
				throw new Error('invalid recovery id: sig.r+curve.n != R.x');
			const x = Fp.toBytes(radj);
			const R = Point.fromBytes(utils_concatBytes(weierstrass_pprefix((recovery & 1) === 0), x));
			const ir = Fn.inv(radj); // r^-1
			const h = bits2int_modN(utils_abytes(messageHash, undefined, 'msgHash')); // Truncate hash
			const u1 = Fn.create(-h * ir); // -hr^-1
			const u2 = Fn.create(s * ir); // sr^-1
			// (sr^-1)R-(hr^-1)G = -(hr^-1)G + (sr^-1). unsafe is fine: there is no private data.
			const Q = Point.BASE.multiplyUnsafe(u1).add(R.multiplyUnsafe(u2));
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
			weierstrass_validateSigFormat(format);
			if (format === 'der')
				return hexToBytes(weierstrass_DER.hexFromSig(this));
			const { r, s } = this;
			const rb = Fn.toBytes(r);
			const sb = Fn.toBytes(s);
			if (format === 'recovered') {
				assertSmallCofactor();
				return utils_concatBytes(Uint8Array.of(this.assertRecovery()), rb, sb);
			}
			return utils_concatBytes(rb, sb);
		}
		toHex(format) {
			return bytesToHex(this.toBytes(format));
		}
	}
	// RFC6979: ensure ECDSA msg is X bytes and < N. RFC suggests optional truncating via bits2octets.
	// FIPS 186-4 4.6 suggests the leftmost min(nBitLen, outLen) bits, which matches bits2int.
	// bits2int can produce res>N, we can do mod(res, N) since the bitLen is the same.
	// int2octets can't be used; pads small msgs with 0: unacceptatble for trunc as per RFC vectors
	const bits2int = ecdsaOpts.bits2int ||
		function bits2int_def(bytes) {
			// Our custom check "just in case", for protection against DoS
			if (bytes.length > 8192)
				throw new Error('input is too large');
			// For curves with nBitLength % 8 !== 0: bits2octets(bits2octets(m)) !== bits2octets(m)
			// for some cases, since bytes.length * 8 is not actual bitLength.
			const num = _noble_curves_utils_bytesToNumberBE(bytes); // check for == u8 done here
			const delta = bytes.length * 8 - fnBits; // truncate to nBitLength leftmost bits
			return delta > 0 ? num >> BigInt(delta) : num;
		};
	const bits2int_modN = ecdsaOpts.bits2int_modN ||
		function bits2int_modN_def(bytes) {
			return Fn.create(bits2int(bytes)); // can't use bytesToNumberBE here
		};
	// Pads output with zero as per spec
	const ORDER_MASK = curves_utils_bitMask(fnBits);
	function int2octets(num) {
		// IMPORTANT: the check ensures working for case `Fn.BYTES != Fn.BITS * 8`
		utils_aInRange('num < 2^' + fnBits, num, abstract_weierstrass_0n, ORDER_MASK);
		return Fn.toBytes(num);
	}
	function validateMsgAndHash(message, prehash) {
		utils_abytes(message, undefined, 'message');
		return prehash ? utils_abytes(hash(message), undefined, 'prehashed message') : message;
	}
	function prepSig(message, secretKey, opts) {
		const { lowS, prehash, extraEntropy } = weierstrass_validateSigOpts(opts, defaultSigOpts);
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
		if (extraEntropy != null && extraEntropy !== false) {
			// K = HMAC_K(V || 0x00 || int2octets(x) || bits2octets(h1) || k')
			// gen random bytes OR pass as-is
			const e = extraEntropy === true ? randomBytes(lengths.secretKey) : extraEntropy;
			seedArgs.push(utils_abytes(e, undefined, 'extraEntropy')); // check for being bytes
		}
		const seed = utils_concatBytes(...seedArgs); // Step D of RFC6979 3.2
		const m = h1int; // no need to call bits2int second time here, it is inside truncateHash!
		// Converts signature params into point w r/s, checks result for validity.
		// To transform k => Signature:
		// q = k\u22c5G
		// r = q.x mod n
		// s = k^-1(m + rd) mod n
		// Can use scalar blinding b^-1(bm + bdr) where b \u2208 [1,q\u22121] according to
		// https://tches.iacr.org/index.php/TCHES/article/view/7337/6509. We've decided against it:
		// a) dependency on CSPRNG b) 15% slowdown c) doesn't really help since bigints are not CT
		function k2sig(kBytes) {
			// RFC 6979 Section 3.2, step 3: k = bits2int(T)
			// Important: all mod() calls here must be done over N
			const k = bits2int(kBytes); // Cannot use fields methods, since it is group element
			if (!Fn.isValidNot0(k))
				return; // Valid scalars (including k) must be in 1..N-1
			const ik = Fn.inv(k); // k^-1 mod n
			const q = Point.BASE.multiply(k).toAffine(); // q = k\u22c5G
			const r = Fn.create(q.x); // r = q.x mod n
			if (r === abstract_weierstrass_0n)
				return;
			const s = Fn.create(ik * Fn.create(m + r * d)); // s = k^-1(m + rd) mod n
			if (s === abstract_weierstrass_0n)
				return;
			let recovery = (q.x === r ? 0 : 2) | Number(q.y & abstract_weierstrass_1n); // recovery bit (2 or 3 when q.x>n)
			let normS = s;
			if (lowS && isBiggerThanHalfOrder(s)) {
				normS = Fn.neg(s); // if lowS was passed, ensure s is always in the bottom half of N
				recovery ^= 1;
			}
			return new Signature(r, normS, hasLargeCofactor ? undefined : recovery);
		}
		return { seed, k2sig };
	}
	function sign(message, secretKey, opts = {}) {
		const { seed, k2sig } = prepSig(message, secretKey, opts); // Steps A, D of RFC6979 3.2.
		const drbg = utils_createHmacDrbg(hash.outputLen, Fn.BYTES, hmac);
		const sig = drbg(seed, k2sig); // Steps B, C, D, E, F, G
		return sig.toBytes(opts.format);
	}
	function verify(signature, message, publicKey, opts = {}) {
		const { lowS, prehash, format } = weierstrass_validateSigOpts(opts, defaultSigOpts);
		publicKey = utils_abytes(publicKey, undefined, 'publicKey');
		message = validateMsgAndHash(message, prehash);
		if (!utils_isBytes(signature)) {
			const end = signature instanceof Signature ? ', use sig.toBytes()' : '';
			throw new Error('verify expects Uint8Array signature' + end);
		}
		validateSigLength(signature, format); // execute this twice because we want loud error
		try {
			const sig = Signature.fromBytes(signature, format);
			const P = Point.fromBytes(publicKey);
			if (lowS && sig.hasHighS())
				return false;
			const { r, s } = sig;
			const h = bits2int_modN(message); // mod n, not mod p
			const is = Fn.inv(s); // s^-1 mod n
			const u1 = Fn.create(h * is); // u1 = hs^-1 mod n
			const u2 = Fn.create(r * is); // u2 = rs^-1 mod n
			const R = Point.BASE.multiplyUnsafe(u1).add(P.multiplyUnsafe(u2)); // u1\u22c5G + u2\u22c5P
			if (R.is0())
				return false;
			const v = Fn.create(R.x); // v = r.x mod n
			return v === r;
		}
		catch (e) {
			return false;
		}
	}
	function recoverPublicKey(signature, message, opts = {}) {
		const { prehash } = weierstrass_validateSigOpts(opts, defaultSigOpts);
		message = validateMsgAndHash(message, prehash);
		return Signature.fromBytes(signature, 'recovered').recoverPublicKey(message).toBytes();
	}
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
		hash,
	});
}
//# sourceMappingURL=weierstrass.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/nist.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */





// p = 2n**224n * (2n**32n-1n) + 2n**192n + 2n**96n - 1n
// a = Fp256.create(BigInt('-3'));
const nist_p256_CURVE = /* @__PURE__ */ (() => ({
	p: BigInt('0xffffffff00000001000000000000000000000000ffffffffffffffffffffffff'),
	n: BigInt('0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551'),
	h: BigInt(1),
	a: BigInt('0xffffffff00000001000000000000000000000000fffffffffffffffffffffffc'),
	b: BigInt('0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b'),
	Gx: BigInt('0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296'),
	Gy: BigInt('0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5'),
}))();
// p = 2n**384n - 2n**128n - 2n**96n + 2n**32n - 1n
const nist_p384_CURVE = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ({
	p: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000ffffffff'),
	n: BigInt('0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973'),
	h: BigInt(1),
	a: BigInt('0xfffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffeffffffff0000000000000000fffffffc'),
	b: BigInt('0xb3312fa7e23ee7e4988e056be3f82d19181d9c6efe8141120314088f5013875ac656398d8a2ed19d2a85c8edd3ec2aef'),
	Gx: BigInt('0xaa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7'),
	Gy: BigInt('0x3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5f'),
}))()));
// p = 2n**521n - 1n
const nist_p521_CURVE = /* @__PURE__ */ (() => ({
	p: BigInt('0x1ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff'),
	n: BigInt('0x01fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409'),
	h: BigInt(1),
	a: BigInt('0x1fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc'),
	b: BigInt('0x0051953eb9618e1c9a1f929a21a0b68540eea2da725b99b315f3b8b489918ef109e156193951ec7e937b1652c0bd3bb1bf073573df883d2c34f1ef451fd46b503f00'),
	Gx: BigInt('0x00c6858e06b70404e9cd9e3ecb662395b4429c648139053fb521f828af606b4d3dbaa14b5e77efe75928fe1dc127a2ffa8de3348b3c1856a429bf97e7e31c2e5bd66'),
	Gy: BigInt('0x011839296a789a3bc0045c8a5fb42c7d1bd998f54449579b446817afbd17273e662c97ee72995ef42640c550b9013fad0761353c7086a272c24088be94769fd16650'),
}))();
function nist_createSWU(Point, opts) {
	const map = mapToCurveSimpleSWU(Point.Fp, opts);
	return (scalars) => map(scalars[0]);
}
// NIST P256
const nist_p256_Point = /* @__PURE__ */ abstract_weierstrass_weierstrass(nist_p256_CURVE);
const nist_p256 = /* @__PURE__ */ abstract_weierstrass_ecdsa(nist_p256_Point, sha2_sha256);
const nist_p256_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(nist_p256_Point, nist_createSWU(nist_p256_Point, {
		A: nist_p256_CURVE.a,
		B: nist_p256_CURVE.b,
		Z: nist_p256_Point.Fp.create(BigInt('-10')),
	}), {
		DST: 'P256_XMD:SHA-256_SSWU_RO_',
		encodeDST: 'P256_XMD:SHA-256_SSWU_NU_',
		p: nist_p256_CURVE.p,
		m: 1,
		k: 128,
		expand: 'xmd',
		hash: sha256,
	});
})()));
const nist_p256_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P256-SHA256',
	Point: nist_p256_Point,
	hash: sha256,
	hashToGroup: nist_p256_hasher.hashToCurve,
	hashToScalar: nist_p256_hasher.hashToScalar,
}))()));
// NIST P384
const nist_p384_Point = /* @__PURE__ */ (/* unused pure expression or super */ null && (weierstrass(nist_p384_CURVE)));
const curves_nist_p384 = /* @__PURE__ */ (/* unused pure expression or super */ null && (ecdsa(nist_p384_Point, sha384)));
const nist_p384_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(nist_p384_Point, nist_createSWU(nist_p384_Point, {
		A: nist_p384_CURVE.a,
		B: nist_p384_CURVE.b,
		Z: nist_p384_Point.Fp.create(BigInt('-12')),
	}), {
		DST: 'P384_XMD:SHA-384_SSWU_RO_',
		encodeDST: 'P384_XMD:SHA-384_SSWU_NU_',
		p: nist_p384_CURVE.p,
		m: 1,
		k: 192,
		expand: 'xmd',
		hash: sha384,
	});
})()));
const nist_p384_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P384-SHA384',
	Point: nist_p384_Point,
	hash: sha384,
	hashToGroup: nist_p384_hasher.hashToCurve,
	hashToScalar: nist_p384_hasher.hashToScalar,
}))()));
// NIST P521
const nist_Fn521 = /* @__PURE__ */ (() => abstract_modular_Field(nist_p521_CURVE.n, { allowedLengths: [65, 66] }))();
const nist_p521_Point = /* @__PURE__ */ abstract_weierstrass_weierstrass(nist_p521_CURVE, { Fn: nist_Fn521 });
const nist_p521 = /* @__PURE__ */ (/* unused pure expression or super */ null && (ecdsa(nist_p521_Point, sha512)));
const nist_p521_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => {
	return createHasher(nist_p521_Point, nist_createSWU(nist_p521_Point, {
		A: nist_p521_CURVE.a,
		B: nist_p521_CURVE.b,
		Z: nist_p521_Point.Fp.create(BigInt('-4')),
	}), {
		DST: 'P521_XMD:SHA-512_SSWU_RO_',
		encodeDST: 'P521_XMD:SHA-512_SSWU_NU_',
		p: nist_p521_CURVE.p,
		m: 1,
		k: 256,
		expand: 'xmd',
		hash: sha512,
	});
})()));
const nist_p521_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'P521-SHA512',
	Point: nist_p521_Point,
	hash: sha512,
	hashToGroup: nist_p521_hasher.hashToCurve,
	hashToScalar: nist_p521_hasher.hashToScalar, // produces L=98 just like in RFC
}))()));
//# sourceMappingURL=nist.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/edwards.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



// Be friendly to bad ECMAScript parsers by not using bigint literals
// prettier-ignore
const abstract_edwards_0n = BigInt(0), abstract_edwards_1n = BigInt(1), abstract_edwards_2n = BigInt(2), abstract_edwards_8n = BigInt(8);
function edwards_isEdValidXY(Fp, CURVE, x, y) {
	const x2 = Fp.sqr(x);
	const y2 = Fp.sqr(y);
	const left = Fp.add(Fp.mul(CURVE.a, x2), y2);
	const right = Fp.add(Fp.ONE, Fp.mul(CURVE.d, Fp.mul(x2, y2)));
	return Fp.eql(left, right);
}
function edwards_edwards(params, extraOpts = {}) {
	const validated = curve_createCurveFields('edwards', params, extraOpts, extraOpts.FpFnLE);
	const { Fp, Fn } = validated;
	let CURVE = validated.CURVE;
	const { h: cofactor } = CURVE;
	curves_utils_validateObject(extraOpts, {}, { uvRatio: 'function' });
	// Important:
	// There are some places where Fp.BYTES is used instead of nByteLength.
	// So far, everything has been tested with curves of Fp.BYTES == nByteLength.
	// TODO: test and find curves which behave otherwise.
	const MASK = abstract_edwards_2n << (BigInt(Fn.BYTES * 8) - abstract_edwards_1n);
	const modP = (n) => Fp.create(n); // Function overrides
	// sqrt(u/v)
	const uvRatio = extraOpts.uvRatio ||
		((u, v) => {
			try {
				return { isValid: true, value: Fp.sqrt(Fp.div(u, v)) };
			}
			catch (e) {
				return { isValid: false, value: abstract_edwards_0n };
			}
		});
	// Validate whether the passed curve params are valid.
	// equation ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2 should work for generator point.
	if (!edwards_isEdValidXY(Fp, CURVE, CURVE.Gx, CURVE.Gy))
		throw new Error('bad curve params: generator point');
	function acoord(title, n, banZero = false) {
		const min = banZero ? abstract_edwards_1n : abstract_edwards_0n;
		utils_aInRange('coordinate ' + title, n, min, MASK);
		return n;
	}
	function aedpoint(other) {
		if (!(other instanceof Point))
			throw new Error('EdwardsPoint expected');
	}
	// Converts Extended point to default (x, y) coordinates.
	// Can accept precomputed Z^-1 - for example, from invertBatch.
	const toAffineMemo = utils_memoized((p, iz) => {
		const { X, Y, Z } = p;
		const is0 = p.is0();
		if (iz == null)
			iz = is0 ? abstract_edwards_8n : Fp.inv(Z); // 8 was chosen arbitrarily
		const x = modP(X * iz);
		const y = modP(Y * iz);
		const zz = Fp.mul(Z, iz);
		if (is0)
			return { x: abstract_edwards_0n, y: abstract_edwards_1n };
		if (zz !== abstract_edwards_1n)
			throw new Error('invZ was invalid');
		return { x, y };
	});
	const assertValidMemo = utils_memoized((p) => {
		const { a, d } = CURVE;
		if (p.is0())
			throw new Error('bad point: ZERO'); // TODO: optimize, with vars below?
		// Equation in affine coordinates: ax\u00b2 + y\u00b2 = 1 + dx\u00b2y\u00b2
		// Equation in projective coordinates (X/Z, Y/Z, Z):  (aX\u00b2 + Y\u00b2)Z\u00b2 = Z\u2074 + dX\u00b2Y\u00b2
		const { X, Y, Z, T } = p;
		const X2 = modP(X * X); // X\u00b2
		const Y2 = modP(Y * Y); // Y\u00b2
		const Z2 = modP(Z * Z); // Z\u00b2
		const Z4 = modP(Z2 * Z2); // Z\u2074
		const aX2 = modP(X2 * a); // aX\u00b2
		const left = modP(Z2 * modP(aX2 + Y2)); // (aX\u00b2 + Y\u00b2)Z\u00b2
		const right = modP(Z4 + modP(d * modP(X2 * Y2))); // Z\u2074 + dX\u00b2Y\u00b2
		if (left !== right)
			throw new Error('bad point: equation left != right (1)');
		// In Extended coordinates we also have T, which is x*y=T/Z: check X*Y == Z*T
		const XY = modP(X * Y);
		const ZT = modP(Z * T);
		if (XY !== ZT)
			throw new Error('bad point: equation left != right (2)');
		return true;
	});
	// Extended Point works in extended coordinates: (X, Y, Z, T) \u220b (x=X/Z, y=Y/Z, T=xy).
	// https://en.wikipedia.org/wiki/Twisted_Edwards_curve#Extended_coordinates
	class Point {
		// base / generator point
		static BASE = new Point(CURVE.Gx, CURVE.Gy, abstract_edwards_1n, modP(CURVE.Gx * CURVE.Gy));
		// zero / infinity / identity point
		static ZERO = new Point(abstract_edwards_0n, abstract_edwards_1n, abstract_edwards_1n, abstract_edwards_0n); // 0, 1, 1, 0
		// math field
		static Fp = Fp;
		// scalar field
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
			return new Point(x, y, abstract_edwards_1n, modP(x * y));
		}
		// Uses algo from RFC8032 5.1.3.
		static fromBytes(bytes, zip215 = false) {
			const len = Fp.BYTES;
			const { a, d } = CURVE;
			bytes = _noble_curves_utils_copyBytes(utils_abytes(bytes, len, 'point'));
			_noble_curves_utils_abool(zip215, 'zip215');
			const normed = _noble_curves_utils_copyBytes(bytes); // copy again, we'll manipulate it
			const lastByte = bytes[len - 1]; // select last byte
			normed[len - 1] = lastByte & ~0x80; // clear last bit
			const y = utils_bytesToNumberLE(normed);
			// zip215=true is good for consensus-critical apps. =false follows RFC8032 / NIST186-5.
			// RFC8032 prohibits >= p, but ZIP215 doesn't
			// zip215=true:  0 <= y < MASK (2^256 for ed25519)
			// zip215=false: 0 <= y < P (2^255-19 for ed25519)
			const max = zip215 ? MASK : Fp.ORDER;
			utils_aInRange('point.y', y, abstract_edwards_0n, max);
			// Ed25519: x\u00b2 = (y\u00b2-1)/(dy\u00b2+1) mod p. Ed448: x\u00b2 = (y\u00b2-1)/(dy\u00b2-1) mod p. Generic case:
			// ax\u00b2+y\u00b2=1+dx\u00b2y\u00b2 => y\u00b2-1=dx\u00b2y\u00b2-ax\u00b2 => y\u00b2-1=x\u00b2(dy\u00b2-a) => x\u00b2=(y\u00b2-1)/(dy\u00b2-a)
			const y2 = modP(y * y); // denominator is always non-0 mod p.
			const u = modP(y2 - abstract_edwards_1n); // u = y\u00b2 - 1
			const v = modP(d * y2 - a); // v = d y\u00b2 + 1.
			let { isValid, value: x } = uvRatio(u, v); // \u221a(u/v)
			if (!isValid)
				throw new Error('bad point: invalid y coordinate');
			const isXOdd = (x & abstract_edwards_1n) === abstract_edwards_1n; // There are 2 square roots. Use x_0 bit to select proper
			const isLastByteOdd = (lastByte & 0x80) !== 0; // x_0, last bit
			if (!zip215 && x === abstract_edwards_0n && isLastByteOdd)
				// if x=0 and x_0 = 1, fail
				throw new Error('bad point: x=0 and x_0=1');
			if (isLastByteOdd !== isXOdd)
				x = modP(-x); // if x_0 != x mod 2, set x = p-x
			return Point.fromAffine({ x, y });
		}
		static fromHex(hex, zip215 = false) {
			return Point.fromBytes(hexToBytes(hex), zip215);
		}
		get x() {
			return this.toAffine().x;
		}
		get y() {
			return this.toAffine().y;
		}
		precompute(windowSize = 8, isLazy = true) {
			wnaf.createCache(this, windowSize);
			if (!isLazy)
				this.multiply(abstract_edwards_2n); // random number
			return this;
		}
		// Useful in fromAffine() - not for fromBytes(), which always created valid points.
		assertValidity() {
			assertValidMemo(this);
		}
		// Compare one point to another.
		equals(other) {
			aedpoint(other);
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const { X: X2, Y: Y2, Z: Z2 } = other;
			const X1Z2 = modP(X1 * Z2);
			const X2Z1 = modP(X2 * Z1);
			const Y1Z2 = modP(Y1 * Z2);
			const Y2Z1 = modP(Y2 * Z1);
			return X1Z2 === X2Z1 && Y1Z2 === Y2Z1;
		}
		is0() {
			return this.equals(Point.ZERO);
		}
		negate() {
			// Flips point sign to a negative one (-x, y in affine coords)
			return new Point(modP(-this.X), this.Y, this.Z, modP(-this.T));
		}
		// Fast algo for doubling Extended Point.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#doubling-dbl-2008-hwcd
		// Cost: 4M + 4S + 1*a + 6add + 1*2.
		double() {
			const { a } = CURVE;
			const { X: X1, Y: Y1, Z: Z1 } = this;
			const A = modP(X1 * X1); // A = X12
			const B = modP(Y1 * Y1); // B = Y12
			const C = modP(abstract_edwards_2n * modP(Z1 * Z1)); // C = 2*Z12
			const D = modP(a * A); // D = a*A
			const x1y1 = X1 + Y1;
			const E = modP(modP(x1y1 * x1y1) - A - B); // E = (X1+Y1)2-A-B
			const G = D + B; // G = D+B
			const F = G - C; // F = G-C
			const H = D - B; // H = D-B
			const X3 = modP(E * F); // X3 = E*F
			const Y3 = modP(G * H); // Y3 = G*H
			const T3 = modP(E * H); // T3 = E*H
			const Z3 = modP(F * G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		// Fast algo for adding 2 Extended Points.
		// https://hyperelliptic.org/EFD/g1p/auto-twisted-extended.html#addition-add-2008-hwcd
		// Cost: 9M + 1*a + 1*d + 7add.
		add(other) {
			aedpoint(other);
			const { a, d } = CURVE;
			const { X: X1, Y: Y1, Z: Z1, T: T1 } = this;
			const { X: X2, Y: Y2, Z: Z2, T: T2 } = other;
			const A = modP(X1 * X2); // A = X1*X2
			const B = modP(Y1 * Y2); // B = Y1*Y2
			const C = modP(T1 * d * T2); // C = T1*d*T2
			const D = modP(Z1 * Z2); // D = Z1*Z2
			const E = modP((X1 + Y1) * (X2 + Y2) - A - B); // E = (X1+Y1)*(X2+Y2)-A-B
			const F = D - C; // F = D-C
			const G = D + C; // G = D+C
			const H = modP(B - a * A); // H = B-a*A
			const X3 = modP(E * F); // X3 = E*F
			const Y3 = modP(G * H); // Y3 = G*H
			const T3 = modP(E * H); // T3 = E*H
			const Z3 = modP(F * G); // Z3 = F*G
			return new Point(X3, Y3, Z3, T3);
		}
		subtract(other) {
			return this.add(other.negate());
		}
		// Constant-time multiplication.
		multiply(scalar) {
			// 1 <= scalar < L
			if (!Fn.isValidNot0(scalar))
				throw new Error('invalid scalar: expected 1 <= sc < curve.n');
			const { p, f } = wnaf.cached(this, scalar, (p) => curve_normalizeZ(Point, p));
			return curve_normalizeZ(Point, [p, f])[0];
		}
		// Non-constant-time multiplication. Uses double-and-add algorithm.
		// It's faster, but should only be used when you don't care about
		// an exposed private key e.g. sig verification.
		// Does NOT allow scalars higher than CURVE.n.
		// Accepts optional accumulator to merge with multiply (important for sparse scalars)
		multiplyUnsafe(scalar, acc = Point.ZERO) {
			// 0 <= scalar < L
			if (!Fn.isValid(scalar))
				throw new Error('invalid scalar: expected 0 <= sc < curve.n');
			if (scalar === abstract_edwards_0n)
				return Point.ZERO;
			if (this.is0() || scalar === abstract_edwards_1n)
				return this;
			return wnaf.unsafe(this, scalar, (p) => curve_normalizeZ(Point, p), acc);
		}
		// Checks if point is of small order.
		// If you add something to small order point, you will have "dirty"
		// point with torsion component.
		// Multiplies point by cofactor and checks if the result is 0.
		isSmallOrder() {
			return this.multiplyUnsafe(cofactor).is0();
		}
		// Multiplies point by curve order and checks if the result is 0.
		// Returns `false` is the point is dirty.
		isTorsionFree() {
			return wnaf.unsafe(this, CURVE.n).is0();
		}
		// Converts Extended point to default (x, y) coordinates.
		// Can accept precomputed Z^-1 - for example, from invertBatch.
		toAffine(invertedZ) {
			return toAffineMemo(this, invertedZ);
		}
		clearCofactor() {
			if (cofactor === abstract_edwards_1n)
				return this;
			return this.multiplyUnsafe(cofactor);
		}
		toBytes() {
			const { x, y } = this.toAffine();
			// Fp.toBytes() allows non-canonical encoding of y (>= p).
			const bytes = Fp.toBytes(y);
			// Each y has 2 valid points: (x, y), (x,-y).
			// When compressing, it's enough to store y and use the last byte to encode sign of x
			bytes[bytes.length - 1] |= x & abstract_edwards_1n ? 0x80 : 0;
			return bytes;
		}
		toHex() {
			return bytesToHex(this.toBytes());
		}
		toString() {
			return `<Point ${this.is0() ? 'ZERO' : this.toHex()}>`;
		}
	}
	const wnaf = new curve_wNAF(Point, Fn.BITS);
	Point.BASE.precompute(8); // Enable precomputes. Slows down first publicKey computation by 20ms.
	return Point;
}
class edwards_PrimeEdwardsPoint {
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
		utils_notImplemented();
	}
	static fromHex(_hex) {
		utils_notImplemented();
	}
	get x() {
		return this.toAffine().x;
	}
	get y() {
		return this.toAffine().y;
	}
	// Common implementations
	clearCofactor() {
		// no-op for prime-order groups
		return this;
	}
	assertValidity() {
		this.ep.assertValidity();
	}
	toAffine(invertedZ) {
		return this.ep.toAffine(invertedZ);
	}
	toHex() {
		return bytesToHex(this.toBytes());
	}
	toString() {
		return this.toHex();
	}
	isTorsionFree() {
		return true;
	}
	isSmallOrder() {
		return false;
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
		return this.init(this.ep.precompute(windowSize, isLazy));
	}
}
function edwards_eddsa(Point, cHash, eddsaOpts = {}) {
	if (typeof cHash !== 'function')
		throw new Error('"hash" function param is required');
	curves_utils_validateObject(eddsaOpts, {}, {
		adjustScalarBytes: 'function',
		randomBytes: 'function',
		domain: 'function',
		prehash: 'function',
		mapToCurve: 'function',
	});
	const { prehash } = eddsaOpts;
	const { BASE, Fp, Fn } = Point;
	const randomBytes = eddsaOpts.randomBytes || utils_randomBytes;
	const adjustScalarBytes = eddsaOpts.adjustScalarBytes || ((bytes) => bytes);
	const domain = eddsaOpts.domain ||
		((data, ctx, phflag) => {
			_noble_curves_utils_abool(phflag, 'phflag');
			if (ctx.length || phflag)
				throw new Error('Contexts/pre-hash are not supported');
			return data;
		}); // NOOP
	// Little-endian SHA512 with modulo n
	function modN_LE(hash) {
		return Fn.create(utils_bytesToNumberLE(hash)); // Not Fn.fromBytes: it has length limit
	}
	// Get the hashed private scalar per RFC8032 5.1.5
	function getPrivateScalar(key) {
		const len = lengths.secretKey;
		utils_abytes(key, lengths.secretKey, 'secretKey');
		// Hash private key with curve's hash function to produce uniformingly random input
		// Check byte lengths: ensure(64, h(ensure(32, key)))
		const hashed = utils_abytes(cHash(key), 2 * len, 'hashedSecretKey');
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
	// int('LE', SHA512(dom2(F, C) || msgs)) mod N
	function hashDomainToScalar(context = Uint8Array.of(), ...msgs) {
		const msg = utils_concatBytes(...msgs);
		return modN_LE(cHash(domain(msg, utils_abytes(context, undefined, 'context'), !!prehash)));
	}
	function sign(msg, secretKey, options = {}) {
		msg = utils_abytes(msg, undefined, 'message');
		if (prehash)
			msg = prehash(msg); // for ed25519ph etc.
		const { prefix, scalar, pointBytes } = getExtendedPublicKey(secretKey);
		const r = hashDomainToScalar(options.context, prefix, msg); // r = dom2(F, C) || prefix || PH(M)
		const R = BASE.multiply(r).toBytes(); // R = rG
		const k = hashDomainToScalar(options.context, R, pointBytes, msg); // R || A || PH(M)
		const s = Fn.create(r + k * scalar); // S = (r + k * s) mod L
		if (!Fn.isValid(s))
			throw new Error('sign failed: invalid s'); // 0 <= s < L
		const rs = utils_concatBytes(R, Fn.toBytes(s));
		return utils_abytes(rs, lengths.signature, 'result');
	}
	// verification rule is either zip215 or rfc8032 / nist186-5. Consult fromHex:
	const verifyOpts = { zip215: true };
	function verify(sig, msg, publicKey, options = verifyOpts) {
		const { context, zip215 } = options;
		const len = lengths.signature;
		sig = utils_abytes(sig, len, 'signature');
		msg = utils_abytes(msg, undefined, 'message');
		publicKey = utils_abytes(publicKey, lengths.publicKey, 'publicKey');
		if (zip215 !== undefined)
			_noble_curves_utils_abool(zip215, 'zip215');
		if (prehash)
			msg = prehash(msg); // for ed25519ph, etc
		const mid = len / 2;
		const r = sig.subarray(0, mid);
		const s = utils_bytesToNumberLE(sig.subarray(mid, len));
		let A, R, SB;
		try {
			// zip215=true is good for consensus-critical apps. =false follows RFC8032 / NIST186-5.
			// zip215=true:  0 <= y < MASK (2^256 for ed25519)
			// zip215=false: 0 <= y < P (2^255-19 for ed25519)
			A = Point.fromBytes(publicKey, zip215);
			R = Point.fromBytes(r, zip215);
			SB = BASE.multiplyUnsafe(s); // 0 <= s < l is done inside
		}
		catch (error) {
			return false;
		}
		if (!zip215 && A.isSmallOrder())
			return false; // zip215 allows public keys of small order
		const k = hashDomainToScalar(context, R.toBytes(), A.toBytes(), msg);
		const RkA = R.add(A.multiplyUnsafe(k));
		// Extended group equation
		// [8][S]B = [8]R + [8][k]A'
		return RkA.subtract(SB).clearCofactor().is0();
	}
	const _size = Fp.BYTES; // 32 for ed25519, 57 for ed448
	const lengths = {
		secretKey: _size,
		publicKey: _size,
		signature: 2 * _size,
		seed: _size,
	};
	function randomSecretKey(seed = randomBytes(lengths.seed)) {
		return utils_abytes(seed, lengths.seed, 'seed');
	}
	function isValidSecretKey(key) {
		return utils_isBytes(key) && key.length === Fn.BYTES;
	}
	function isValidPublicKey(key, zip215) {
		try {
			return !!Point.fromBytes(key, zip215);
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
			const { y } = Point.fromBytes(publicKey);
			const size = lengths.publicKey;
			const is25519 = size === 32;
			if (!is25519 && size !== 57)
				throw new Error('only defined for 25519 and 448');
			const u = is25519 ? Fp.div(abstract_edwards_1n + y, abstract_edwards_1n - y) : Fp.div(y - abstract_edwards_1n, y + abstract_edwards_1n);
			return Fp.toBytes(u);
		},
		toMontgomerySecret(secretKey) {
			const size = lengths.secretKey;
			utils_abytes(secretKey, size);
			const hashed = cHash(secretKey.subarray(0, size));
			return adjustScalarBytes(hashed).subarray(0, size);
		},
	};
	return Object.freeze({
		keygen: curve_createKeygen(randomSecretKey, getPublicKey),
		getPublicKey,
		sign,
		verify,
		utils,
		Point,
		lengths,
	});
}
//# sourceMappingURL=edwards.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/hash-to-curve.js


// Octet Stream to Integer. "spec" implementation of os2ip is 2.5x slower vs bytesToNumberBE.
const hash_to_curve_os2ip = (/* unused pure expression or super */ null && (bytesToNumberBE));
// Integer to Octet Stream (numberToBytesBE)
function hash_to_curve_i2osp(value, length) {
	curves_utils_asafenumber(value);
	curves_utils_asafenumber(length);
	if (value < 0 || value >= 1 << (8 * length))
		throw new Error('invalid I2OSP input: ' + value);
	const res = Array.from({ length }).fill(0);
	for (let i = length - 1; i >= 0; i--) {
		res[i] = value & 0xff;
		value >>>= 8;
	}
	return new Uint8Array(res);
}
function hash_to_curve_strxor(a, b) {
	const arr = new Uint8Array(a.length);
	for (let i = 0; i < a.length; i++) {
		arr[i] = a[i] ^ b[i];
	}
	return arr;
}
// User can always use utf8 if they want, by passing Uint8Array.
// If string is passed, we treat it as ASCII: other formats are likely a mistake.
function hash_to_curve_normDST(DST) {
	if (!utils_isBytes(DST) && typeof DST !== 'string')
		throw new Error('DST must be Uint8Array or ascii string');
	return typeof DST === 'string' ? curves_utils_asciiToBytes(DST) : DST;
}
function hash_to_curve_expand_message_xmd(msg, DST, lenInBytes, H) {
	utils_abytes(msg);
	curves_utils_asafenumber(lenInBytes);
	DST = hash_to_curve_normDST(DST);
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	if (DST.length > 255)
		DST = H(utils_concatBytes(curves_utils_asciiToBytes('H2C-OVERSIZE-DST-'), DST));
	const { outputLen: b_in_bytes, blockLen: r_in_bytes } = H;
	const ell = Math.ceil(lenInBytes / b_in_bytes);
	if (lenInBytes > 65535 || ell > 255)
		throw new Error('expand_message_xmd: invalid lenInBytes');
	const DST_prime = utils_concatBytes(DST, hash_to_curve_i2osp(DST.length, 1));
	const Z_pad = hash_to_curve_i2osp(0, r_in_bytes);
	const l_i_b_str = hash_to_curve_i2osp(lenInBytes, 2); // len_in_bytes_str
	const b = new Array(ell);
	const b_0 = H(utils_concatBytes(Z_pad, msg, l_i_b_str, hash_to_curve_i2osp(0, 1), DST_prime));
	b[0] = H(utils_concatBytes(b_0, hash_to_curve_i2osp(1, 1), DST_prime));
	for (let i = 1; i <= ell; i++) {
		const args = [hash_to_curve_strxor(b_0, b[i - 1]), hash_to_curve_i2osp(i + 1, 1), DST_prime];
		b[i] = H(utils_concatBytes(...args));
	}
	const pseudo_random_bytes = utils_concatBytes(...b);
	return pseudo_random_bytes.slice(0, lenInBytes);
}
function hash_to_curve_expand_message_xof(msg, DST, lenInBytes, k, H) {
	abytes(msg);
	asafenumber(lenInBytes);
	DST = hash_to_curve_normDST(DST);
	// https://www.rfc-editor.org/rfc/rfc9380#section-5.3.3
	// DST = H('H2C-OVERSIZE-DST-' || a_very_long_DST, Math.ceil((lenInBytes * k) / 8));
	if (DST.length > 255) {
		const dkLen = Math.ceil((2 * k) / 8);
		DST = H.create({ dkLen }).update(asciiToBytes('H2C-OVERSIZE-DST-')).update(DST).digest();
	}
	if (lenInBytes > 65535 || DST.length > 255)
		throw new Error('expand_message_xof: invalid lenInBytes');
	return (H.create({ dkLen: lenInBytes })
		.update(msg)
		.update(hash_to_curve_i2osp(lenInBytes, 2))
		// 2. DST_prime = DST || I2OSP(len(DST), 1)
		.update(DST)
		.update(hash_to_curve_i2osp(DST.length, 1))
		.digest());
}
function hash_to_curve_hash_to_field(msg, count, options) {
	validateObject(options, {
		p: 'bigint',
		m: 'number',
		k: 'number',
		hash: 'function',
	});
	const { p, k, m, hash, expand, DST } = options;
	asafenumber(hash.outputLen, 'valid hash');
	abytes(msg);
	asafenumber(count);
	const log2p = p.toString(2).length;
	const L = Math.ceil((log2p + k) / 8); // section 5.1 of ietf draft link above
	const len_in_bytes = count * m * L;
	let prb; // pseudo_random_bytes
	if (expand === 'xmd') {
		prb = hash_to_curve_expand_message_xmd(msg, DST, len_in_bytes, hash);
	}
	else if (expand === 'xof') {
		prb = hash_to_curve_expand_message_xof(msg, DST, len_in_bytes, k, hash);
	}
	else if (expand === '_internal_pass') {
		// for internal tests only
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
			e[j] = mod(hash_to_curve_os2ip(tv), p);
		}
		u[i] = e;
	}
	return u;
}
function hash_to_curve_isogenyMap(field, map) {
	// Make same order as in spec
	const coeff = map.map((i) => Array.from(i).reverse());
	return (x, y) => {
		const [xn, xd, yn, yd] = coeff.map((val) => val.reduce((acc, i) => field.add(field.mul(acc, x), i)));
		// 6.6.3
		// Exceptional cases of iso_map are inputs that cause the denominator of
		// either rational function to evaluate to zero; such cases MUST return
		// the identity point on E.
		const [xd_inv, yd_inv] = FpInvertBatch(field, [xd, yd], true);
		x = field.mul(xn, xd_inv); // xNum / xDen
		y = field.mul(y, field.mul(yn, yd_inv)); // y * (yNum / yDev)
		return { x, y };
	};
}
const hash_to_curve_DST_scalar = curves_utils_asciiToBytes('HashToScalar-');
function abstract_hash_to_curve_createHasher(Point, mapToCurve, defaults) {
	if (typeof mapToCurve !== 'function')
		throw new Error('mapToCurve() must be defined');
	function map(num) {
		return Point.fromAffine(mapToCurve(num));
	}
	function clear(initial) {
		const P = initial.clearCofactor();
		if (P.equals(Point.ZERO))
			return Point.ZERO; // zero will throw in assert
		P.assertValidity();
		return P;
	}
	return {
		defaults: Object.freeze(defaults),
		Point,
		hashToCurve(msg, options) {
			const opts = Object.assign({}, defaults, options);
			const u = hash_to_curve_hash_to_field(msg, 2, opts);
			const u0 = map(u[0]);
			const u1 = map(u[1]);
			return clear(u0.add(u1));
		},
		encodeToCurve(msg, options) {
			const optsDst = defaults.encodeDST ? { DST: defaults.encodeDST } : {};
			const opts = Object.assign({}, defaults, optsDst, options);
			const u = hash_to_curve_hash_to_field(msg, 1, opts);
			const u0 = map(u[0]);
			return clear(u0);
		},
		mapToCurve(scalars) {
			// Curves with m=1 accept only single scalar
			if (defaults.m === 1) {
				if (typeof scalars !== 'bigint')
					throw new Error('expected bigint (m=1)');
				return clear(map([scalars]));
			}
			if (!Array.isArray(scalars))
				throw new Error('expected array of bigints');
			for (const i of scalars)
				if (typeof i !== 'bigint')
					throw new Error('expected array of bigints');
			return clear(map(scalars));
		},
		// hash_to_scalar can produce 0: https://www.rfc-editor.org/errata/eid8393
		// RFC 9380, draft-irtf-cfrg-bbs-signatures-08
		hashToScalar(msg, options) {
			// @ts-ignore
			const N = Point.Fn.ORDER;
			const opts = Object.assign({}, defaults, { p: N, m: 1, DST: hash_to_curve_DST_scalar }, options);
			return hash_to_curve_hash_to_field(msg, 1, opts)[0][0];
		},
	};
}
//# sourceMappingURL=hash-to-curve.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/abstract/montgomery.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */



const abstract_montgomery_0n = BigInt(0);
const abstract_montgomery_1n = BigInt(1);
const abstract_montgomery_2n = BigInt(2);
function montgomery_validateOpts(curve) {
	curves_utils_validateObject(curve, {
		adjustScalarBytes: 'function',
		powPminus2: 'function',
	});
	return Object.freeze({ ...curve });
}
function montgomery_montgomery(curveDef) {
	const CURVE = montgomery_validateOpts(curveDef);
	const { P, type, adjustScalarBytes, powPminus2, randomBytes: rand } = CURVE;
	const is25519 = type === 'x25519';
	if (!is25519 && type !== 'x448')
		throw new Error('invalid type');
	const randomBytes_ = rand || utils_randomBytes;
	const montgomeryBits = is25519 ? 255 : 448;
	const fieldLen = is25519 ? 32 : 56;
	const Gu = is25519 ? BigInt(9) : BigInt(5);
	// RFC 7748 #5:
	// The constant a24 is (486662 - 2) / 4 = 121665 for curve25519/X25519 and
	// (156326 - 2) / 4 = 39081 for curve448/X448
	// const a = is25519 ? 156326n : 486662n;
	const a24 = is25519 ? BigInt(121665) : BigInt(39081);
	// RFC: x25519 "the resulting integer is of the form 2^254 plus
	// eight times a value between 0 and 2^251 - 1 (inclusive)"
	// x448: "2^447 plus four times a value between 0 and 2^445 - 1 (inclusive)"
	const minScalar = is25519 ? abstract_montgomery_2n ** BigInt(254) : abstract_montgomery_2n ** BigInt(447);
	const maxAdded = is25519
		? BigInt(8) * abstract_montgomery_2n ** BigInt(251) - abstract_montgomery_1n
		: BigInt(4) * abstract_montgomery_2n ** BigInt(445) - abstract_montgomery_1n;
	const maxScalar = minScalar + maxAdded + abstract_montgomery_1n; // (inclusive)
	const modP = (n) => abstract_modular_mod(n, P);
	const GuBytes = encodeU(Gu);
	function encodeU(u) {
		return utils_numberToBytesLE(modP(u), fieldLen);
	}
	function decodeU(u) {
		const _u = _noble_curves_utils_copyBytes(utils_abytes(u, fieldLen, 'uCoordinate'));
		// RFC: When receiving such an array, implementations of X25519
		// (but not X448) MUST mask the most significant bit in the final byte.
		if (is25519)
			_u[31] &= 127; // 0b0111_1111
		// RFC: Implementations MUST accept non-canonical values and process them as
		// if they had been reduced modulo the field prime.  The non-canonical
		// values are 2^255 - 19 through 2^255 - 1 for X25519 and 2^448 - 2^224
		// - 1 through 2^448 - 1 for X448.
		return modP(utils_bytesToNumberLE(_u));
	}
	function decodeScalar(scalar) {
		return utils_bytesToNumberLE(adjustScalarBytes(_noble_curves_utils_copyBytes(utils_abytes(scalar, fieldLen, 'scalar'))));
	}
	function scalarMult(scalar, u) {
		const pu = montgomeryLadder(decodeU(u), decodeScalar(scalar));
		// Some public keys are useless, of low-order. Curve author doesn't think
		// it needs to be validated, but we do it nonetheless.
		// https://cr.yp.to/ecdh.html#validate
		if (pu === abstract_montgomery_0n)
			throw new Error('invalid private or public key received');
		return encodeU(pu);
	}
	// Computes public key from private. By doing scalar multiplication of base point.
	function scalarMultBase(scalar) {
		return scalarMult(scalar, GuBytes);
	}
	const getPublicKey = scalarMultBase;
	const getSharedSecret = scalarMult;
	// cswap from RFC7748 "example code"
	function cswap(swap, x_2, x_3) {
		// dummy = mask(swap) AND (x_2 XOR x_3)
		// Where mask(swap) is the all-1 or all-0 word of the same length as x_2
		// and x_3, computed, e.g., as mask(swap) = 0 - swap.
		const dummy = modP(swap * (x_2 - x_3));
		x_2 = modP(x_2 - dummy); // x_2 = x_2 XOR dummy
		x_3 = modP(x_3 + dummy); // x_3 = x_3 XOR dummy
		return { x_2, x_3 };
	}
	function montgomeryLadder(u, scalar) {
		utils_aInRange('u', u, abstract_montgomery_0n, P);
		utils_aInRange('scalar', scalar, minScalar, maxScalar);
		const k = scalar;
		const x_1 = u;
		let x_2 = abstract_montgomery_1n;
		let z_2 = abstract_montgomery_0n;
		let x_3 = u;
		let z_3 = abstract_montgomery_1n;
		let swap = abstract_montgomery_0n;
		for (let t = BigInt(montgomeryBits - 1); t >= abstract_montgomery_0n; t--) {
			const k_t = (k >> t) & abstract_montgomery_1n;
			swap ^= k_t;
			({ x_2, x_3 } = cswap(swap, x_2, x_3));
			({ x_2: z_2, x_3: z_3 } = cswap(swap, z_2, z_3));
			swap = k_t;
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
		({ x_2, x_3 } = cswap(swap, x_2, x_3));
		({ x_2: z_2, x_3: z_3 } = cswap(swap, z_2, z_3));
		const z2 = powPminus2(z_2); // `Fp.pow(x, P - _2n)` is much slower equivalent
		return modP(x_2 * z2); // Return x_2 * (z_2^(p - 2))
	}
	const lengths = {
		secretKey: fieldLen,
		publicKey: fieldLen,
		seed: fieldLen,
	};
	const randomSecretKey = (seed = randomBytes_(fieldLen)) => {
		utils_abytes(seed, lengths.seed, 'seed');
		return seed;
	};
	const utils = { randomSecretKey };
	return Object.freeze({
		keygen: curve_createKeygen(randomSecretKey, getPublicKey),
		getSharedSecret,
		getPublicKey,
		scalarMult,
		scalarMultBase,
		utils,
		GuBytes: GuBytes.slice(),
		lengths,
	});
}
//# sourceMappingURL=montgomery.js.map
;// CONCATENATED MODULE: ./node_modules/age-encryption/node_modules/@noble/curves/ed25519.js
/*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) */









// prettier-ignore
const curves_ed25519_0n = /* @__PURE__ */ BigInt(0), curves_ed25519_1n = BigInt(1), curves_ed25519_2n = BigInt(2), curves_ed25519_3n = /* @__PURE__ */ BigInt(3);
// prettier-ignore
const curves_ed25519_5n = BigInt(5), curves_ed25519_8n = BigInt(8);
// P = 2n**255n - 19n
const ed25519_ed25519_CURVE_p = BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed');
// N = 2n**252n + 27742317777372353535851937790883648493n
// a = Fp.create(BigInt(-1))
// d = -121665/121666 a.k.a. Fp.neg(121665 * Fp.inv(121666))
const ed25519_ed25519_CURVE = /* @__PURE__ */ (() => ({
	p: ed25519_ed25519_CURVE_p,
	n: BigInt('0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed'),
	h: curves_ed25519_8n,
	a: BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec'),
	d: BigInt('0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3'),
	Gx: BigInt('0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d608f25d51a'),
	Gy: BigInt('0x6666666666666666666666666666666666666666666666666666666666666658'),
}))();
function ed25519_ed25519_pow_2_252_3(x) {
	// prettier-ignore
	const _10n = BigInt(10), _20n = BigInt(20), _40n = BigInt(40), _80n = BigInt(80);
	const P = ed25519_ed25519_CURVE_p;
	const x2 = (x * x) % P;
	const b2 = (x2 * x) % P; // x^3, 11
	const b4 = (modular_pow2(b2, curves_ed25519_2n, P) * b2) % P; // x^15, 1111
	const b5 = (modular_pow2(b4, curves_ed25519_1n, P) * x) % P; // x^31
	const b10 = (modular_pow2(b5, curves_ed25519_5n, P) * b5) % P;
	const b20 = (modular_pow2(b10, _10n, P) * b10) % P;
	const b40 = (modular_pow2(b20, _20n, P) * b20) % P;
	const b80 = (modular_pow2(b40, _40n, P) * b40) % P;
	const b160 = (modular_pow2(b80, _80n, P) * b80) % P;
	const b240 = (modular_pow2(b160, _80n, P) * b80) % P;
	const b250 = (modular_pow2(b240, _10n, P) * b10) % P;
	const pow_p_5_8 = (modular_pow2(b250, curves_ed25519_2n, P) * x) % P;
	// ^ To pow to (p+3)/8, multiply it by x.
	return { pow_p_5_8, b2 };
}
function ed25519_adjustScalarBytes(bytes) {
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
const ed25519_ED25519_SQRT_M1 = /* @__PURE__ */ BigInt('19681161376707505956807079304988542015446066515923890162744021073123829784752');
// sqrt(u/v)
function ed25519_uvRatio(u, v) {
	const P = ed25519_ed25519_CURVE_p;
	const v3 = abstract_modular_mod(v * v * v, P); // v\u00b3
	const v7 = abstract_modular_mod(v3 * v3 * v, P); // v\u2077
	// (p+3)/8 and (p-5)/8
	const pow = ed25519_ed25519_pow_2_252_3(u * v7).pow_p_5_8;
	let x = abstract_modular_mod(u * v3 * pow, P); // (uv\u00b3)(uv\u2077)^(p-5)/8
	const vx2 = abstract_modular_mod(v * x * x, P); // vx\u00b2
	const root1 = x; // First root candidate
	const root2 = abstract_modular_mod(x * ed25519_ED25519_SQRT_M1, P); // Second root candidate
	const useRoot1 = vx2 === u; // If vx\u00b2 = u (mod p), x is a square root
	const useRoot2 = vx2 === abstract_modular_mod(-u, P); // If vx\u00b2 = -u, set x <-- x * 2^((p-1)/4)
	const noRoot = vx2 === abstract_modular_mod(-u * ed25519_ED25519_SQRT_M1, P); // There is no valid root, vx\u00b2 = -u\u221a(-1)
	if (useRoot1)
		x = root1;
	if (useRoot2 || noRoot)
		x = root2; // We return root2 anyway, for const-time
	if (modular_isNegativeLE(x, P))
		x = abstract_modular_mod(-x, P);
	return { isValid: useRoot1 || useRoot2, value: x };
}
const ed25519_ed25519_Point = /* @__PURE__ */ edwards_edwards(ed25519_ed25519_CURVE, { uvRatio: ed25519_uvRatio });
const ed25519_Fp = /* @__PURE__ */ (() => ed25519_ed25519_Point.Fp)();
const ed25519_Fn = /* @__PURE__ */ (() => ed25519_ed25519_Point.Fn)();
function ed25519_ed25519_domain(data, ctx, phflag) {
	if (ctx.length > 255)
		throw new Error('Context is too big');
	return utils_concatBytes(curves_utils_asciiToBytes('SigEd25519 no Ed25519 collisions'), new Uint8Array([phflag ? 1 : 0, ctx.length]), ctx, data);
}
function ed25519_ed(opts) {
	return edwards_eddsa(ed25519_ed25519_Point, sha2_sha512, Object.assign({ adjustScalarBytes: ed25519_adjustScalarBytes }, opts));
}
const ed25519_ed25519 = /* @__PURE__ */ ed25519_ed({});
const ed25519_ed25519ctx = /* @__PURE__ */ ed25519_ed({ domain: ed25519_ed25519_domain });
const ed25519_ed25519ph = /* @__PURE__ */ ed25519_ed({ domain: ed25519_ed25519_domain, prehash: sha2_sha512 });
const ed25519_x25519 = /* @__PURE__ */ (() => {
	const P = ed25519_ed25519_CURVE_p;
	return montgomery_montgomery({
		P,
		type: 'x25519',
		powPminus2: (x) => {
			// x^(p-2) aka x^(2^255-21)
			const { pow_p_5_8, b2 } = ed25519_ed25519_pow_2_252_3(x);
			return abstract_modular_mod(modular_pow2(pow_p_5_8, curves_ed25519_3n, P) * b2, P);
		},
		adjustScalarBytes: ed25519_adjustScalarBytes,
	});
})();
// Hash To Curve Elligator2 Map (NOTE: different from ristretto255 elligator)
// NOTE: very important part is usage of FpSqrtEven for ELL2_C1_EDWARDS, since
// SageMath returns different root first and everything falls apart
const ed25519_ELL2_C1 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => (ed25519_ed25519_CURVE_p + curves_ed25519_3n) / curves_ed25519_8n)())); // 1. c1 = (q + 3) / 8       # Integer arithmetic
const ed25519_ELL2_C2 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ed25519_Fp.pow(curves_ed25519_2n, ed25519_ELL2_C1))())); // 2. c2 = 2^c1
const ed25519_ELL2_C3 = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => ed25519_Fp.sqrt(ed25519_Fp.neg(ed25519_Fp.ONE)))())); // 3. c3 = sqrt(-1)
// prettier-ignore
function ed25519_map_to_curve_elligator2_curve25519(u) {
	const ELL2_C4 = (ed25519_ed25519_CURVE_p - curves_ed25519_5n) / curves_ed25519_8n; // 4. c4 = (q - 5) / 8       # Integer arithmetic
	const ELL2_J = BigInt(486662);
	let tv1 = ed25519_Fp.sqr(u); //  1.  tv1 = u^2
	tv1 = ed25519_Fp.mul(tv1, curves_ed25519_2n); //  2.  tv1 = 2 * tv1
	let xd = ed25519_Fp.add(tv1, ed25519_Fp.ONE); //  3.   xd = tv1 + 1         # Nonzero: -1 is square (mod p), tv1 is not
	let x1n = ed25519_Fp.neg(ELL2_J); //  4.  x1n = -J              # x1 = x1n / xd = -J / (1 + 2 * u^2)
	let tv2 = ed25519_Fp.sqr(xd); //  5.  tv2 = xd^2
	let gxd = ed25519_Fp.mul(tv2, xd); //  6.  gxd = tv2 * xd        # gxd = xd^3
	let gx1 = ed25519_Fp.mul(tv1, ELL2_J); //  7.  gx1 = J * tv1         # x1n + J * xd
	gx1 = ed25519_Fp.mul(gx1, x1n); //  8.  gx1 = gx1 * x1n       # x1n^2 + J * x1n * xd
	gx1 = ed25519_Fp.add(gx1, tv2); //  9.  gx1 = gx1 + tv2       # x1n^2 + J * x1n * xd + xd^2
	gx1 = ed25519_Fp.mul(gx1, x1n); //  10. gx1 = gx1 * x1n       # x1n^3 + J * x1n^2 * xd + x1n * xd^2
	let tv3 = ed25519_Fp.sqr(gxd); //  11. tv3 = gxd^2
	tv2 = ed25519_Fp.sqr(tv3); //  12. tv2 = tv3^2           # gxd^4
	tv3 = ed25519_Fp.mul(tv3, gxd); //  13. tv3 = tv3 * gxd       # gxd^3
	tv3 = ed25519_Fp.mul(tv3, gx1); //  14. tv3 = tv3 * gx1       # gx1 * gxd^3
	tv2 = ed25519_Fp.mul(tv2, tv3); //  15. tv2 = tv2 * tv3       # gx1 * gxd^7
	let y11 = ed25519_Fp.pow(tv2, ELL2_C4); //  16. y11 = tv2^c4        # (gx1 * gxd^7)^((p - 5) / 8)
	y11 = ed25519_Fp.mul(y11, tv3); //  17. y11 = y11 * tv3       # gx1*gxd^3*(gx1*gxd^7)^((p-5)/8)
	let y12 = ed25519_Fp.mul(y11, ed25519_ELL2_C3); //  18. y12 = y11 * c3
	tv2 = ed25519_Fp.sqr(y11); //  19. tv2 = y11^2
	tv2 = ed25519_Fp.mul(tv2, gxd); //  20. tv2 = tv2 * gxd
	let e1 = ed25519_Fp.eql(tv2, gx1); //  21.  e1 = tv2 == gx1
	let y1 = ed25519_Fp.cmov(y12, y11, e1); //  22.  y1 = CMOV(y12, y11, e1)  # If g(x1) is square, this is its sqrt
	let x2n = ed25519_Fp.mul(x1n, tv1); //  23. x2n = x1n * tv1       # x2 = x2n / xd = 2 * u^2 * x1n / xd
	let y21 = ed25519_Fp.mul(y11, u); //  24. y21 = y11 * u
	y21 = ed25519_Fp.mul(y21, ed25519_ELL2_C2); //  25. y21 = y21 * c2
	let y22 = ed25519_Fp.mul(y21, ed25519_ELL2_C3); //  26. y22 = y21 * c3
	let gx2 = ed25519_Fp.mul(gx1, tv1); //  27. gx2 = gx1 * tv1       # g(x2) = gx2 / gxd = 2 * u^2 * g(x1)
	tv2 = ed25519_Fp.sqr(y21); //  28. tv2 = y21^2
	tv2 = ed25519_Fp.mul(tv2, gxd); //  29. tv2 = tv2 * gxd
	let e2 = ed25519_Fp.eql(tv2, gx2); //  30.  e2 = tv2 == gx2
	let y2 = ed25519_Fp.cmov(y22, y21, e2); //  31.  y2 = CMOV(y22, y21, e2)  # If g(x2) is square, this is its sqrt
	tv2 = ed25519_Fp.sqr(y1); //  32. tv2 = y1^2
	tv2 = ed25519_Fp.mul(tv2, gxd); //  33. tv2 = tv2 * gxd
	let e3 = ed25519_Fp.eql(tv2, gx1); //  34.  e3 = tv2 == gx1
	let xn = ed25519_Fp.cmov(x2n, x1n, e3); //  35.  xn = CMOV(x2n, x1n, e3)  # If e3, x = x1, else x = x2
	let y = ed25519_Fp.cmov(y2, y1, e3); //  36.   y = CMOV(y2, y1, e3)    # If e3, y = y1, else y = y2
	let e4 = ed25519_Fp.isOdd(y); //  37.  e4 = sgn0(y) == 1        # Fix sign of y
	y = ed25519_Fp.cmov(y, ed25519_Fp.neg(y), e3 !== e4); //  38.   y = CMOV(y, -y, e3 XOR e4)
	return { xMn: xn, xMd: xd, yMn: y, yMd: curves_ed25519_1n }; //  39. return (xn, xd, y, 1)
}
const ed25519_ELL2_C1_EDWARDS = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => FpSqrtEven(ed25519_Fp, ed25519_Fp.neg(BigInt(486664))))())); // sgn0(c1) MUST equal 0
function ed25519_map_to_curve_elligator2_edwards25519(u) {
	const { xMn, xMd, yMn, yMd } = ed25519_map_to_curve_elligator2_curve25519(u); //  1.  (xMn, xMd, yMn, yMd) =
	// map_to_curve_elligator2_curve25519(u)
	let xn = ed25519_Fp.mul(xMn, yMd); //  2.  xn = xMn * yMd
	xn = ed25519_Fp.mul(xn, ed25519_ELL2_C1_EDWARDS); //  3.  xn = xn * c1
	let xd = ed25519_Fp.mul(xMd, yMn); //  4.  xd = xMd * yMn    # xn / xd = c1 * xM / yM
	let yn = ed25519_Fp.sub(xMn, xMd); //  5.  yn = xMn - xMd
	let yd = ed25519_Fp.add(xMn, xMd); //  6.  yd = xMn + xMd    # (n / d - 1) / (n / d + 1) = (n - d) / (n + d)
	let tv1 = ed25519_Fp.mul(xd, yd); //  7. tv1 = xd * yd
	let e = ed25519_Fp.eql(tv1, ed25519_Fp.ZERO); //  8.   e = tv1 == 0
	xn = ed25519_Fp.cmov(xn, ed25519_Fp.ZERO, e); //  9.  xn = CMOV(xn, 0, e)
	xd = ed25519_Fp.cmov(xd, ed25519_Fp.ONE, e); //  10. xd = CMOV(xd, 1, e)
	yn = ed25519_Fp.cmov(yn, ed25519_Fp.ONE, e); //  11. yn = CMOV(yn, 1, e)
	yd = ed25519_Fp.cmov(yd, ed25519_Fp.ONE, e); //  12. yd = CMOV(yd, 1, e)
	const [xd_inv, yd_inv] = FpInvertBatch(ed25519_Fp, [xd, yd], true); // batch division
	return { x: ed25519_Fp.mul(xn, xd_inv), y: ed25519_Fp.mul(yn, yd_inv) }; //  13. return (xn, xd, yn, yd)
}
const ed25519_ed25519_hasher = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createHasher(ed25519_ed25519_Point, (scalars) => ed25519_map_to_curve_elligator2_edwards25519(scalars[0]), {
	DST: 'edwards25519_XMD:SHA-512_ELL2_RO_',
	encodeDST: 'edwards25519_XMD:SHA-512_ELL2_NU_',
	p: ed25519_ed25519_CURVE_p,
	m: 1,
	k: 128,
	expand: 'xmd',
	hash: sha512,
}))()));
// \u221a(-1) aka \u221a(a) aka 2^((p-1)/4)
const ed25519_SQRT_M1 = ed25519_ED25519_SQRT_M1;
// \u221a(ad - 1)
const ed25519_SQRT_AD_MINUS_ONE = /* @__PURE__ */ BigInt('25063068953384623474111414158702152701244531502492656460079210482610430750235');
// 1 / \u221a(a-d)
const ed25519_INVSQRT_A_MINUS_D = /* @__PURE__ */ BigInt('54469307008909316920995813868745141605393597292927456921205312896311721017578');
// 1-d\u00b2
const ed25519_ONE_MINUS_D_SQ = /* @__PURE__ */ BigInt('1159843021668779879193775521855586647937357759715417654439879720876111806838');
// (d-1)\u00b2
const ed25519_D_MINUS_ONE_SQ = /* @__PURE__ */ BigInt('40440834346308536858101042469323190826248399146238708352240133220865137265952');
// Calculates 1/\u221a(number)
const ed25519_invertSqrt = (number) => ed25519_uvRatio(curves_ed25519_1n, number);
const ed25519_MAX_255B = /* @__PURE__ */ BigInt('0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff');
const ed25519_bytes255ToNumberLE = (bytes) => ed25519_Fp.create(utils_bytesToNumberLE(bytes) & ed25519_MAX_255B);
function ed25519_calcElligatorRistrettoMap(r0) {
	const { d } = ed25519_ed25519_CURVE;
	const P = ed25519_ed25519_CURVE_p;
	const mod = (n) => ed25519_Fp.create(n);
	const r = mod(ed25519_SQRT_M1 * r0 * r0); // 1
	const Ns = mod((r + curves_ed25519_1n) * ed25519_ONE_MINUS_D_SQ); // 2
	let c = BigInt(-1); // 3
	const D = mod((c - d * r) * mod(r + d)); // 4
	let { isValid: Ns_D_is_sq, value: s } = ed25519_uvRatio(Ns, D); // 5
	let s_ = mod(s * r0); // 6
	if (!modular_isNegativeLE(s_, P))
		s_ = mod(-s_);
	if (!Ns_D_is_sq)
		s = s_; // 7
	if (!Ns_D_is_sq)
		c = r; // 8
	const Nt = mod(c * (r - curves_ed25519_1n) * ed25519_D_MINUS_ONE_SQ - D); // 9
	const s2 = s * s;
	const W0 = mod((s + s) * D); // 10
	const W1 = mod(Nt * ed25519_SQRT_AD_MINUS_ONE); // 11
	const W2 = mod(curves_ed25519_1n - s2); // 12
	const W3 = mod(curves_ed25519_1n + s2); // 13
	return new ed25519_ed25519_Point(mod(W0 * W3), mod(W2 * W1), mod(W1 * W3), mod(W0 * W2));
}
class ed25519_RistrettoPoint extends edwards_PrimeEdwardsPoint {
	// Do NOT change syntax: the following gymnastics is done,
	// because typescript strips comments, which makes bundlers disable tree-shaking.
	// prettier-ignore
	static BASE = 
	/* @__PURE__ */ (() => new ed25519_RistrettoPoint(ed25519_ed25519_Point.BASE))();
	// prettier-ignore
	static ZERO = 
	/* @__PURE__ */ (() => new ed25519_RistrettoPoint(ed25519_ed25519_Point.ZERO))();
	// prettier-ignore
	static Fp = 
	/* @__PURE__ */ (() => ed25519_Fp)();
	// prettier-ignore
	static Fn = 
	/* @__PURE__ */ (() => ed25519_Fn)();
	constructor(ep) {
		super(ep);
	}
	static fromAffine(ap) {
		return new ed25519_RistrettoPoint(ed25519_ed25519_Point.fromAffine(ap));
	}
	assertSame(other) {
		if (!(other instanceof ed25519_RistrettoPoint))
			throw new Error('RistrettoPoint expected');
	}
	init(ep) {
		return new ed25519_RistrettoPoint(ep);
	}
	static fromBytes(bytes) {
		utils_abytes(bytes, 32);
		const { a, d } = ed25519_ed25519_CURVE;
		const P = ed25519_ed25519_CURVE_p;
		const mod = (n) => ed25519_Fp.create(n);
		const s = ed25519_bytes255ToNumberLE(bytes);
		// 1. Check that s_bytes is the canonical encoding of a field element, or else abort.
		// 3. Check that s is non-negative, or else abort
		if (!_noble_curves_utils_equalBytes(ed25519_Fp.toBytes(s), bytes) || modular_isNegativeLE(s, P))
			throw new Error('invalid ristretto255 encoding 1');
		const s2 = mod(s * s);
		const u1 = mod(curves_ed25519_1n + a * s2); // 4 (a is -1)
		const u2 = mod(curves_ed25519_1n - a * s2); // 5
		const u1_2 = mod(u1 * u1);
		const u2_2 = mod(u2 * u2);
		const v = mod(a * d * u1_2 - u2_2); // 6
		const { isValid, value: I } = ed25519_invertSqrt(mod(v * u2_2)); // 7
		const Dx = mod(I * u2); // 8
		const Dy = mod(I * Dx * v); // 9
		let x = mod((s + s) * Dx); // 10
		if (modular_isNegativeLE(x, P))
			x = mod(-x); // 10
		const y = mod(u1 * Dy); // 11
		const t = mod(x * y); // 12
		if (!isValid || modular_isNegativeLE(t, P) || y === curves_ed25519_0n)
			throw new Error('invalid ristretto255 encoding 2');
		return new ed25519_RistrettoPoint(new ed25519_ed25519_Point(x, y, curves_ed25519_1n, t));
	}
	static fromHex(hex) {
		return ed25519_RistrettoPoint.fromBytes(hexToBytes(hex));
	}
	toBytes() {
		let { X, Y, Z, T } = this.ep;
		const P = ed25519_ed25519_CURVE_p;
		const mod = (n) => ed25519_Fp.create(n);
		const u1 = mod(mod(Z + Y) * mod(Z - Y)); // 1
		const u2 = mod(X * Y); // 2
		// Square root always exists
		const u2sq = mod(u2 * u2);
		const { value: invsqrt } = ed25519_invertSqrt(mod(u1 * u2sq)); // 3
		const D1 = mod(invsqrt * u1); // 4
		const D2 = mod(invsqrt * u2); // 5
		const zInv = mod(D1 * D2 * T); // 6
		let D; // 7
		if (modular_isNegativeLE(T * zInv, P)) {
			let _x = mod(Y * ed25519_SQRT_M1);
			let _y = mod(X * ed25519_SQRT_M1);
			X = _x;
			Y = _y;
			D = mod(D1 * ed25519_INVSQRT_A_MINUS_D);
		}
		else {
			D = D2; // 8
		}
		if (modular_isNegativeLE(X * zInv, P))
			Y = mod(-Y); // 9
		let s = mod((Z - Y) * D); // 10 (check footer's note, no sqrt(-a))
		if (modular_isNegativeLE(s, P))
			s = mod(-s);
		return ed25519_Fp.toBytes(s); // 11
	}
	equals(other) {
		this.assertSame(other);
		const { X: X1, Y: Y1 } = this.ep;
		const { X: X2, Y: Y2 } = other.ep;
		const mod = (n) => ed25519_Fp.create(n);
		// (x1 * y2 == y1 * x2) | (y1 * y2 == x1 * x2)
		const one = mod(X1 * Y2) === mod(Y1 * X2);
		const two = mod(Y1 * Y2) === mod(X1 * X2);
		return one || two;
	}
	is0() {
		return this.equals(ed25519_RistrettoPoint.ZERO);
	}
}
const ed25519_ristretto255 = { Point: ed25519_RistrettoPoint };
const ed25519_ristretto255_hasher = {
	Point: ed25519_RistrettoPoint,
	hashToCurve(msg, options) {
		// == 'hash_to_ristretto255'
		const DST = options?.DST || 'ristretto255_XMD:SHA-512_R255MAP_RO_';
		const xmd = hash_to_curve_expand_message_xmd(msg, DST, 64, sha2_sha512);
		// NOTE: RFC 9380 incorrectly calls this function 'ristretto255_map', in RFC 9496 map was function inside (per point)
		// That also lead to confustion that ristretto255_map is mapToCurve (it is not! it is old hashToCurve)
		return ed25519_ristretto255_hasher.deriveToCurve(xmd);
	},
	hashToScalar(msg, options = { DST: hash_to_curve_DST_scalar }) {
		const xmd = hash_to_curve_expand_message_xmd(msg, options.DST, 64, sha2_sha512);
		return ed25519_Fn.create(utils_bytesToNumberLE(xmd));
	},
	deriveToCurve(bytes) {
		// https://www.rfc-editor.org/rfc/rfc9496.html#name-element-derivation
		utils_abytes(bytes, 64);
		const r1 = ed25519_bytes255ToNumberLE(bytes.subarray(0, 32));
		const R1 = ed25519_calcElligatorRistrettoMap(r1);
		const r2 = ed25519_bytes255ToNumberLE(bytes.subarray(32, 64));
		const R2 = ed25519_calcElligatorRistrettoMap(r2);
		return new ed25519_RistrettoPoint(R1.add(R2));
	},
};
const ed25519_ristretto255_oprf = /* @__PURE__ */ (/* unused pure expression or super */ null && ((() => createORPF({
	name: 'ristretto255-SHA512',
	Point: ed25519_RistrettoPoint,
	hash: sha512,
	hashToGroup: ed25519_ristretto255_hasher.hashToCurve,
	hashToScalar: ed25519_ristretto255_hasher.hashToScalar,
}))()));
const ed25519_ED25519_TORSION_SUBGROUP = (/* unused pure expression or super */ null && ([
	'0100000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a',
	'0000000000000000000000000000000000000000000000000000000000000080',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05',
	'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
	'26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85',
	'0000000000000000000000000000000000000000000000000000000000000000',
	'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa',
]));
//# sourceMappingURL=ed25519.js.map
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
		return ed25519_x25519.scalarMult(scalar, u);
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
		return scalarMult(scalar, ed25519_x25519.GuBytes);
	}, () => {
		if (isCryptoKey(scalar)) {
			throw new Error("CryptoKey provided but X25519 WebCrypto is not supported");
		}
		return ed25519_x25519.scalarMultBase(scalar);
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
	constructor(stream) {
		this.s = stream.getReader();
	}
	async readLine() {
		const line = [];
		while (true) {
			const i = this.buf.indexOf("\n".charCodeAt(0));
			if (i >= 0) {
				line.push(this.buf.subarray(0, i));
				this.transcript.push(this.buf.subarray(0, i + 1));
				this.buf = this.buf.subarray(i + 1);
				return asciiString(flatten(line));
			}
			if (this.buf.length > 0) {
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
	const hdr = new LineReader(header);
	const versionLine = await hdr.readLine();
	if (versionLine !== "age-encryption.org/v1") {
		throw Error("invalid version " + (versionLine ?? "line"));
	}
	const stanzas = [];
	for (;;) {
		const { s, next: macLine } = await parseNextStanza(hdr);
		if (s !== undefined) {
			stanzas.push(s);
			continue;
		}
		if (!macLine.startsWith("--- ")) {
			throw Error("invalid header");
		}
		const MAC = base/* base64nopad */._H.decode(macLine.slice(4));
		const { rest, transcript } = hdr.close();
		const headerNoMAC = transcript.slice(0, transcript.length - 1 - macLine.length + 3);
		return { stanzas, headerNoMAC, MAC, headerSize: transcript.length, rest: prepend(header, rest) };
	}
}
function encodeHeaderNoMAC(recipients) {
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
	return flatten([
		encodeHeaderNoMAC(recipients),
		new TextEncoder().encode(" " + base/* base64nopad */._H.encode(MAC) + "\n")
	]);
}

;// CONCATENATED MODULE: ./node_modules/age-encryption/dist/recipients.js












function generateIdentity() {
	return generateX25519Identity();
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
		const res = base/* bech32 */.I.decodeToBytes(identity);
		if (res.prefix.toUpperCase() !== "AGE-SECRET-KEY-PQ-" ||
			res.bytes.length !== 32) {
			throw Error("invalid identity");
		}
		const recipient = MLKEM768X25519.getPublicKey(res.bytes);
		// Use encode directly to disable the 90 character bech32 limit.
		return base/* bech32 */.I.encode("age1pq", base/* bech32 */.I.toWords(recipient), false);
	}
	else {
		const res = base/* bech32 */.I.decodeToBytes(identity);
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
		const { prefix, words } = base/* bech32 */.I.decode(s, false);
		const bytes = base/* bech32 */.I.fromWords(words);
		if (!s.startsWith("age1pq1") ||
			prefix.toLowerCase() !== "age1pq" ||
			bytes.length !== 1216) {
			throw Error("invalid recipient");
		}
		this.recipient = bytes;
	}
	wrapFileKey(fileKey) {
		const { cipherText: encapsulatedKey, sharedSecret } = MLKEM768X25519.encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/mlkem768x25519");
		const { key, nonce } = hpkeContext(hpkeMLKEM768X25519, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["mlkem768x25519", base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class HybridIdentity {
	identity;
	constructor(s) {
		const res = base/* bech32 */.I.decodeToBytes(s);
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
			const sharedSecret = MLKEM768X25519.decapsulate(share, this.identity);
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
	return expand(sha2_sha256, prk, labeledInfo, length);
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
class TagRecipient {
	recipient;
	constructor(s) {
		const res = base/* bech32 */.I.decodeToBytes(s);
		if (!s.startsWith("age1tag1") ||
			res.prefix.toLowerCase() !== "age1tag" ||
			res.bytes.length !== 33) {
			throw Error("invalid recipient");
		}
		this.recipient = res.bytes;
	}
	wrapFileKey(fileKey) {
		const { encapsulatedKey, sharedSecret } = hpkeDHKEMP256Encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/p256tag");
		const tag = (() => {
			const recipientHash = sha2_sha256(this.recipient).subarray(0, 4);
			const ikm = new Uint8Array(encapsulatedKey.length + recipientHash.length);
			ikm.set(encapsulatedKey, 0);
			ikm.set(recipientHash, encapsulatedKey.length);
			return hkdf_extract(sha2_sha256, ikm, label).subarray(0, 4);
		})();
		const { key, nonce } = hpkeContext(hpkeDHKEMP256, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["p256tag", base/* base64nopad */._H.encode(tag), base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class HybridTagRecipient {
	recipient;
	constructor(s) {
		const { prefix, words } = base/* bech32 */.I.decode(s, false);
		const bytes = base/* bech32 */.I.fromWords(words);
		if (!s.startsWith("age1tagpq1") ||
			prefix.toLowerCase() !== "age1tagpq" ||
			bytes.length !== 1249) {
			throw Error("invalid recipient");
		}
		this.recipient = bytes;
	}
	wrapFileKey(fileKey) {
		const { cipherText: encapsulatedKey, sharedSecret } = MLKEM768P256.encapsulate(this.recipient);
		const label = new TextEncoder().encode("age-encryption.org/mlkem768p256tag");
		const tag = (() => {
			const recipientHash = sha2_sha256(this.recipient.subarray(1184)).subarray(0, 4);
			const ikm = new Uint8Array(encapsulatedKey.length + recipientHash.length);
			ikm.set(encapsulatedKey, 0);
			ikm.set(recipientHash, encapsulatedKey.length);
			return hkdf_extract(sha2_sha256, ikm, label).subarray(0, 4);
		})();
		const { key, nonce } = hpkeContext(hpkeMLKEM768P256, sharedSecret, label);
		const ciphertext = chacha20poly1305(key, nonce).encrypt(fileKey);
		return [new format_Stanza(["mlkem768p256tag", base/* base64nopad */._H.encode(tag), base/* base64nopad */._H.encode(encapsulatedKey)], ciphertext)];
	}
}
class X25519Recipient {
	recipient;
	constructor(s) {
		const res = base/* bech32 */.I.decodeToBytes(s);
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
		const res = base/* bech32 */.I.decodeToBytes(s);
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
	const { words } = bech32.decode(identity, false);
	const bytes = bech32.fromWords(words);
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
		for (const recipient of recipients) {
			stanzas.push(...await recipient.wrapFileKey(fileKey));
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
if (globalThis.etcdDeployBuild !== 'cb52d9acfe1e670e9bf664f88245d4a01ee70be77f767eac5db2a936a6a624c1') throw new Error('etcd-deploy was updated during this run; run it again');
