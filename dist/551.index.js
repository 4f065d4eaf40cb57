"use strict";
exports.id = 551;
exports.ids = [551];
exports.modules = {

/***/ 99932:
/***/ (function(__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  E: function() { return /* binding */ diffArrays; }
});

// UNUSED EXPORTS: arrayDiff

;// CONCATENATED MODULE: ./node_modules/diff/libesm/util/yield.js
let enqueueTaskCalls = 0;
let lastSetTimeoutTime = 0;
// Adds `callback` to the event queue as a macrotask, much like setTimeout(callback, 0) would.
// Unlike setTimeout(callback, 0), this MessageChannel-based approach isn't delayed by timer
// clamping (at least 4ms per nested timer in browsers, 1ms per timer in Node). We want to avoid
// timer clamping because it would make jsdiff's async mode much much slower than sync mode for
// no good reason.
function enqueueTask(callback) {
	// The occasional setTimeout calls are a compromise to mitigate
	// https://bugs.webkit.org/show_bug.cgi?id=327531.
	// Without this workaround, async mode would be effectively sync inside a web worker in Safari.
	// Instead, we very occasionally yield just so that really long-running async diffs will
	// occasionally yield in Safari. We do it on every 10th call, but at most once per 50ms, so the
	// clamping adds at most a few percent to the time a diff takes in all environments.
	if (++enqueueTaskCalls % 10 == 0 && Date.now() - lastSetTimeoutTime >= 50) {
		lastSetTimeoutTime = Date.now();
		setTimeout(callback, 0);
		return;
	}
	const { port1, port2 } = new MessageChannel();
	port1.onmessage = () => {
		// An open port would keep a Node process alive
		port1.close();
		callback();
	};
	port2.postMessage(undefined);
}
//# sourceMappingURL=yield.js.map
;// CONCATENATED MODULE: ./node_modules/diff/libesm/diff/base.js

class Diff {
	diff(oldStr, newStr, 
	// Type below is not accurate/complete - see above for full possibilities - but it compiles
	options = {}) {
		let callback;
		if (typeof options === 'function') {
			callback = options;
			options = {};
		}
		else if ('callback' in options) {
			callback = options.callback;
		}
		// Allow subclasses to massage the input prior to running
		const oldString = this.castInput(oldStr, options);
		const newString = this.castInput(newStr, options);
		const oldTokens = this.removeEmpty(this.tokenize(oldString, options));
		const newTokens = this.removeEmpty(this.tokenize(newString, options));
		return this.diffWithOptionsObj(oldTokens, newTokens, options, callback);
	}
	diffWithOptionsObj(oldTokens, newTokens, options, callback) {
		var _a;
		const done = (lastComponent) => {
			// The main Myers algorithm loop (henceforth "the main loop", implemented below via repeated
			// calls to execEditLength) produced components for the skeleton of the rump only (the rump
			// being each input minus its cut common prefix, and the skeleton the rump minus its dropped
			// tokens), as a back-to-front linked list. Walk it into an array in output order (detaching
			// the links as we go, so the components end up as plain objects), then reinstate the dropped
			// tokens and the cut prefix with expandDiscarded, before buildValues (which slices the
			// *original* token arrays by component count).
			let components = [];
			for (let component = lastComponent; component;) {
				const previous = component.previousComponent;
				delete component.previousComponent;
				components.push(component);
				component = previous;
			}
			components.reverse();
			if (plan) {
				components = this.expandDiscarded(components, plan, options);
			}
			let value = this.buildValues(components, newTokens, oldTokens);
			value = this.postProcess(value, options);
			if (callback) {
				enqueueTask(function () { callback(value); });
				return undefined;
			}
			else {
				return value;
			}
		};
		let editLength = 1;
		let maxEditLength = oldTokens.length + newTokens.length;
		if (options.maxEditLength != null) {
			maxEditLength = Math.min(maxEditLength, options.maxEditLength);
		}
		const maxExecutionTime = (_a = options.timeout) !== null && _a !== void 0 ? _a : Infinity;
		const abortAfterTimestamp = Date.now() + maxExecutionTime;
		// Tokens are compared in normalized form, but the returned change objects are built from the
		// original tokens.
		const oldNormalizedAll = oldTokens.map(token => this.normalizeToken(token, options)), newNormalizedAll = newTokens.map(token => this.normalizeToken(token, options));
		// A token that occurs (post-normalization) on only one side must be an insertion or a
		// deletion: no common subsequence can contain it, since every token of a common
		// subsequence occurs on both sides. Dropping such tokens before diffing therefore leaves
		// every possible match intact while shrinking the N and the D of the O(ND) main loop; the
		// dropped tokens are reinstated afterwards. The maximal common prefix is cut first so that
		// the occurrence scan only has to look at the part that changed - the unoptimised algorithm
		// consumes a common prefix in linear time anyway, so cutting it is not itself a speedup.
		// The common suffix is deliberately left in place - see the comment at the cut in
		// buildDiscardPlan.
		const plan = this.buildDiscardPlan(oldTokens, newTokens, oldNormalizedAll, newNormalizedAll, options);
		// So long as we were able to generate a `plan`, the main loop then runs on the skeleton.
		// All lengths from here on are skeleton lengths.
		const oldNormalized = plan
			? (plan.discard.oldSkNorm)
			: oldNormalizedAll;
		const newNormalized = plan
			? (plan.discard.newSkNorm)
			: newNormalizedAll;
		const newLen = newNormalized.length, oldLen = oldNormalized.length;
		if (plan) {
			// The dropped tokens (representing guaranteed insertions or deletions) cost one edit each:
			maxEditLength -= plan.discard.discardedOld + plan.discard.discardedNew;
		}
		// If the discard step has ALREADY used our full quota of edits - or if the maxEditLength
		// provided by the caller was negative, for some reason - then abort immediately:
		if (maxEditLength < 0) {
			if (callback) {
				enqueueTask(function () { callback(undefined); });
			}
			return undefined;
		}
		// Seed editLength = 0, i.e. the content starts with the same values
		const initialPath = { oldPos: -1, lastComponent: undefined };
		let newPos = this.extractCommon(initialPath, newNormalized, oldNormalized, 0, options);
		if (initialPath.oldPos + 1 >= oldLen && newPos + 1 >= newLen) {
			// The main loop's inputs are unchanged; the full inputs differ only by dropped tokens.
			return done(initialPath.lastComponent);
		}
		// bestPath[offset + k] holds the furthest-reaching path on diagonal k = oldPos - newPos.
		// Positions range over -1 <= oldPos < oldLen and -1 <= newPos < newLen, so the edit graph has
		// the oldLen + newLen + 1 diagonals -newLen..oldLen, and the loop below never leaves them: a
		// path that reaches an edge of the graph stops the exploration beyond it (see
		// minDiagonalToConsider and maxDiagonalToConsider). The loop also reads k - 1 and k + 1, hence
		// one spare slot on each side. Diagonals go negative, and JavaScript engines store negative
		// array indices as ordinary named properties rather than as array elements, which would make
		// every lookup in the loop a slow dictionary access; the offset keeps every index within
		// [0, oldLen + newLen + 2].
		const offset = newLen + 1;
		const bestPath = new Array(oldLen + newLen + 3);
		bestPath[offset] = initialPath;
		// Once we hit the right edge of the edit graph on some diagonal k, we can
		// definitely reach the end of the edit graph in no more than k edits, so
		// there's no point in considering any moves to diagonal k+1 any more (from
		// which we're guaranteed to need at least k+1 more edits).
		// Similarly, once we've reached the bottom of the edit graph, there's no
		// point considering moves to lower diagonals.
		// We record this fact by setting minDiagonalToConsider and
		// maxDiagonalToConsider to some finite value once we've hit the edge of
		// the edit graph.
		// This optimization is not faithful to the original algorithm presented in
		// Myers's paper, which instead pointlessly extends D-paths off the end of
		// the edit graph - see page 7 of Myers's paper which notes this point
		// explicitly and illustrates it with a diagram. This has major performance
		// implications for some common scenarios. For instance, to compute a diff
		// where the new text simply appends d characters on the end of the
		// original text of length n, the true Myers algorithm will take O(n+d^2)
		// time while this optimization needs only O(n+d) time.
		let minDiagonalToConsider = -Infinity, maxDiagonalToConsider = Infinity;
		// The seed path may already sit on an edge of the graph (one text empty, or a prefix of the
		// other). Apply the same rule as the loop below; otherwise the first iteration would read one
		// slot before the start of bestPath when the new text is empty.
		if (initialPath.oldPos + 1 >= oldLen) {
			maxDiagonalToConsider = -1;
		}
		if (newPos + 1 >= newLen) {
			minDiagonalToConsider = 1;
		}
		// Main worker method. checks all permutations of a given edit length for acceptance.
		const execEditLength = () => {
			// k here represents the number of a diagonal in the edit graph
			// (The variable name k is chosen to match the Myers diff paper)
			for (let k = Math.max(minDiagonalToConsider, -editLength); k <= Math.min(maxDiagonalToConsider, editLength); k += 2) {
				let basePath;
				const removePath = bestPath[offset + k - 1], addPath = bestPath[offset + k + 1];
				if (removePath) {
					// No one else is going to attempt to use this value, clear it
					// @ts-expect-error - perf optimisation. This type-violating value will never be read.
					bestPath[offset + k - 1] = undefined;
				}
				const canAdd = addPath && addPath.oldPos - k < newLen;
				const canRemove = removePath && removePath.oldPos + 1 < oldLen;
				if (!canAdd && !canRemove) {
					// If this path is a terminal then prune
					// @ts-expect-error - perf optimisation. This type-violating value will never be read.
					bestPath[offset + k] = undefined;
					continue;
				}
				// Select the diagonal that we want to branch from. We select the prior
				// path whose position in the old string is the farthest from the origin
				// and does not pass the bounds of the diff graph
				if (!canRemove || (canAdd && removePath.oldPos < addPath.oldPos)) {
					basePath = this.addToPath(addPath, true, false, 0, options);
				}
				else {
					basePath = this.addToPath(removePath, false, true, 1, options);
				}
				newPos = this.extractCommon(basePath, newNormalized, oldNormalized, k, options);
				if (basePath.oldPos + 1 >= oldLen && newPos + 1 >= newLen) {
					// If we have hit the end of both strings, then we are done
					return done(basePath.lastComponent) || true;
				}
				else {
					bestPath[offset + k] = basePath;
					if (basePath.oldPos + 1 >= oldLen) {
						maxDiagonalToConsider = Math.min(maxDiagonalToConsider, k - 1);
					}
					if (newPos + 1 >= newLen) {
						minDiagonalToConsider = Math.max(minDiagonalToConsider, k + 1);
					}
				}
			}
			editLength++;
		};
		// Performs the length of edit iteration. Is a bit fugly as this has to support the
		// sync and async mode which is never fun. Loops over execEditLength until a value
		// is produced, or until the edit length exceeds options.maxEditLength (if given),
		// in which case it will return undefined.
		if (callback) {
			(function exec() {
				enqueueTask(function () {
					if (editLength > maxEditLength || Date.now() > abortAfterTimestamp) {
						return callback(undefined);
					}
					if (!execEditLength()) {
						exec();
					}
				});
			}());
		}
		else {
			while (editLength <= maxEditLength && Date.now() <= abortAfterTimestamp) {
				const ret = execEditLength();
				if (ret) {
					return ret;
				}
			}
		}
	}
	addToPath(path, added, removed, oldPosInc, options) {
		const last = path.lastComponent;
		if (last && !options.oneChangePerToken && last.added === added && last.removed === removed) {
			return {
				oldPos: path.oldPos + oldPosInc,
				lastComponent: { count: last.count + 1, added: added, removed: removed, previousComponent: last.previousComponent }
			};
		}
		else {
			return {
				oldPos: path.oldPos + oldPosInc,
				lastComponent: { count: 1, added: added, removed: removed, previousComponent: last }
			};
		}
	}
	extractCommon(basePath, newTokens, oldTokens, k, options) {
		const newLen = newTokens.length, oldLen = oldTokens.length;
		let oldPos = basePath.oldPos, newPos = oldPos - k, commonCount = 0;
		while (newPos + 1 < newLen && oldPos + 1 < oldLen && this.equals(oldTokens[oldPos + 1], newTokens[newPos + 1], options)) {
			newPos++;
			oldPos++;
			commonCount++;
			if (options.oneChangePerToken) {
				basePath.lastComponent = { count: 1, previousComponent: basePath.lastComponent, added: false, removed: false };
			}
		}
		if (commonCount && !options.oneChangePerToken) {
			basePath.lastComponent = { count: commonCount, previousComponent: basePath.lastComponent, added: false, removed: false };
		}
		basePath.oldPos = oldPos;
		return newPos;
	}
	// Receives tokens that have already been through normalizeToken().
	equals(left, right, options) {
		if (options.comparator) {
			return options.comparator(left, right);
		}
		else {
			return left === right;
		}
	}
	// Maps a token to the form it should be compared in (e.g. lowercased). Called once per token up
	// front, rather than on every call to equals(), which the diff loop makes many times per token.
	// Subclasses that override this should build on super.normalizeToken() so that ignoreCase keeps
	// working.
	normalizeToken(token, options) {
		// Only strings have a case. Tokens can be any value in diffArrays, which has no ignoreCase
		// option but may still be passed one, so leave other tokens alone rather than throwing.
		if (options.ignoreCase && typeof token === 'string') {
			return token.toLowerCase();
		}
		return token;
	}
	buildDiscardPlan(oldTokens, newTokens, oldNormalized, newNormalized, options) {
		if (options.comparator) {
			return undefined;
		}
		if (this.equals !== Diff.prototype.equals) {
			return undefined;
		}
		// Cut the maximal common prefix, so that the occurrence scan below only looks at the part
		// that changed after it. The comparison here is the same one the main loop's seed path uses
		// to consume the prefix, so this cuts exactly the unoptimised algorithm's first equal run.
		// Note that the common *suffix* cannot be cut the same way: the unoptimised algorithm's final
		// equal run is whatever its chosen alignment matches last, which is not necessarily the
		// maximal common suffix (e.g. diffChars('aa', 'ba') produces [insert 'b'][equal 'a']
		// [delete 'a'], matching the old leading 'a' against the new trailing 'a' and deleting the
		// old trailing 'a' - cutting the suffix would force [delete 'a'][insert 'b'][equal 'a']
		// instead), so forcing the suffix to the ends would change which minimal edit script gets
		// picked.
		const minLen = Math.min(oldNormalized.length, newNormalized.length);
		let prefixLen = 0;
		while (prefixLen < minLen && oldNormalized[prefixLen] === newNormalized[prefixLen]) {
			prefixLen++;
		}
		// The values occurring anywhere in each side's rump; a rump token whose value is absent from
		// the other side's set is dropped.
		const oldValues = new Set();
		for (let i = prefixLen; i < oldNormalized.length; i++) {
			oldValues.add(oldNormalized[i]);
		}
		const newValues = new Set();
		for (let i = prefixLen; i < newNormalized.length; i++) {
			newValues.add(newNormalized[i]);
		}
		// Set equality agrees with === except for NaN, which never matches and must be dropped even
		// if it occurs on both sides. Remember where each retained token sat in its input.
		function buildSkeleton(norm, otherValues) {
			const skNorm = [];
			const skToOrig = [];
			for (let i = prefixLen; i < norm.length; i++) {
				if (!Number.isNaN(norm[i]) && otherValues.has(norm[i])) {
					skNorm.push(norm[i]);
					skToOrig.push(i);
				}
			}
			return { skNorm, skToOrig };
		}
		const oldS = buildSkeleton(oldNormalized, newValues);
		const newS = buildSkeleton(newNormalized, oldValues);
		return {
			prefixLen,
			discard: {
				oldSkNorm: oldS.skNorm,
				newSkNorm: newS.skNorm,
				oldSkToOrig: oldS.skToOrig,
				newSkToOrig: newS.skToOrig,
				discardedOld: oldNormalized.length - prefixLen - oldS.skNorm.length,
				discardedNew: newNormalized.length - prefixLen - newS.skNorm.length
			}
		};
	}
	expandDiscarded(components, plan, options) {
		const { prefixLen, discard } = plan;
		const endOld = prefixLen + discard.discardedOld + discard.oldSkNorm.length;
		const endNew = prefixLen + discard.discardedNew + discard.newSkNorm.length;
		const out = [];
		function emit(count, added, removed) {
			if (options.oneChangePerToken) {
				for (let i = 0; i < count; i++) {
					out.push({ added, removed, count: 1 });
				}
			}
			else if (count) {
				out.push({ added, removed, count });
			}
		}
		emit(prefixLen, false, false);
		// Next skeleton index unconsumed on each side.
		let skOld = 0, skNew = 0;
		// Each "gap" between matches (i.e. conserved/equal/unchanged tokens) begins just after the
		// previous match on each side.
		let oldGapStart = prefixLen, newGapStart = prefixLen;
		for (const component of components) {
			if (component.added) {
				skNew += component.count;
			}
			else if (component.removed) {
				skOld += component.count;
			}
			else {
				let equalCount = 0;
				for (let i = 0; i < component.count; i++) {
					const oldGapEnd = discard.oldSkToOrig[skOld++];
					const newGapEnd = discard.newSkToOrig[skNew++];
					if (oldGapEnd !== oldGapStart || newGapEnd !== newGapStart) {
						// Everything since the previous match is an edit, whether it came from the skeleton
						// or was discarded. Emit removals first, as in the unoptimised diff.
						emit(equalCount, false, false);
						equalCount = 0;
						emit(oldGapEnd - oldGapStart, false, true);
						emit(newGapEnd - newGapStart, true, false);
					}
					equalCount++;
					oldGapStart = oldGapEnd + 1;
					newGapStart = newGapEnd + 1;
				}
				emit(equalCount, false, false);
			}
		}
		emit(endOld - oldGapStart, false, true);
		emit(endNew - newGapStart, true, false);
		return out;
	}
	removeEmpty(array) {
		const ret = [];
		for (let i = 0; i < array.length; i++) {
			if (array[i]) {
				ret.push(array[i]);
			}
		}
		return ret;
	}
	// eslint-disable-next-line @typescript-eslint/no-unused-vars
	castInput(value, options) {
		return value;
	}
	// eslint-disable-next-line @typescript-eslint/no-unused-vars
	tokenize(value, options) {
		return Array.from(value);
	}
	join(chars) {
		// Assumes ValueT is string, which is the case for most subclasses.
		// When it's false, e.g. in diffArrays, this method needs to be overridden (e.g. with a no-op)
		// Yes, the casts are verbose and ugly, because this pattern - of having the base class SORT OF
		// assume tokens and values are strings, but not completely - is weird and janky.
		return chars.join('');
	}
	postProcess(changeObjects, 
	// eslint-disable-next-line @typescript-eslint/no-unused-vars
	options) {
		return changeObjects;
	}
	get useLongestToken() {
		return false;
	}
	buildValues(components, newTokens, oldTokens) {
		// The components arrive in output order, covering the full inputs (the dropped tokens and the
		// cut prefix have already been reinstated), so walking them in order walks both token arrays.
		const componentLen = components.length;
		let componentPos = 0, newPos = 0, oldPos = 0;
		for (; componentPos < componentLen; componentPos++) {
			const component = components[componentPos];
			if (!component.removed) {
				if (!component.added && this.useLongestToken) {
					let value = newTokens.slice(newPos, newPos + component.count);
					value = value.map(function (value, i) {
						const oldValue = oldTokens[oldPos + i];
						return oldValue.length > value.length ? oldValue : value;
					});
					component.value = this.join(value);
				}
				else {
					component.value = this.join(newTokens.slice(newPos, newPos + component.count));
				}
				newPos += component.count;
				// Common case
				if (!component.added) {
					oldPos += component.count;
				}
			}
			else {
				component.value = this.join(oldTokens.slice(oldPos, oldPos + component.count));
				oldPos += component.count;
			}
		}
		return components;
	}
}
//# sourceMappingURL=base.js.map
;// CONCATENATED MODULE: ./node_modules/diff/libesm/diff/array.js

class ArrayDiff extends Diff {
	tokenize(value) {
		return value.slice();
	}
	join(value) {
		return value;
	}
	removeEmpty(value) {
		return value;
	}
}
const arrayDiff = new ArrayDiff();
function diffArrays(oldArr, newArr, options) {
	return arrayDiff.diff(oldArr, newArr, options);
}
//# sourceMappingURL=array.js.map

/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
