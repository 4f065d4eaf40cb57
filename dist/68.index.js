"use strict";
exports.id = 68;
exports.ids = [68];
exports.modules = {

/***/ 87068:
/***/ (function(__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  wrapAnsi: function() { return /* binding */ wrapAnsi; }
});

;// CONCATENATED MODULE: ./node_modules/fast-string-truncated-width/dist/utils.js
/* MAIN */
const getCodePointsLength = (() => {
	const SURROGATE_PAIR_RE = /[\uD800-\uDBFF][\uDC00-\uDFFF]/g;
	return (input) => {
		let surrogatePairsNr = 0;
		SURROGATE_PAIR_RE.lastIndex = 0;
		while (SURROGATE_PAIR_RE.test(input)) {
			surrogatePairsNr += 1;
		}
		return input.length - surrogatePairsNr;
	};
})();
const isFullWidth = (x) => {
	return x === 0x3000 || x >= 0xFF01 && x <= 0xFF60 || x >= 0xFFE0 && x <= 0xFFE6;
};
const isWideNotCJKTNotEmoji = (x) => {
	return x === 0x231B || x === 0x2329 || x >= 0x2FF0 && x <= 0x2FFF || x >= 0x3001 && x <= 0x303E || x >= 0x3099 && x <= 0x30FF || x >= 0x3105 && x <= 0x312F || x >= 0x3131 && x <= 0x318E || x >= 0x3190 && x <= 0x31E3 || x >= 0x31EF && x <= 0x321E || x >= 0x3220 && x <= 0x3247 || x >= 0x3250 && x <= 0x4DBF || x >= 0xFE10 && x <= 0xFE19 || x >= 0xFE30 && x <= 0xFE52 || x >= 0xFE54 && x <= 0xFE66 || x >= 0xFE68 && x <= 0xFE6B || x >= 0x1F200 && x <= 0x1F202 || x >= 0x1F210 && x <= 0x1F23B || x >= 0x1F240 && x <= 0x1F248 || x >= 0x20000 && x <= 0x2FFFD || x >= 0x30000 && x <= 0x3FFFD;
};
/* EXPORT */


;// CONCATENATED MODULE: ./node_modules/fast-string-truncated-width/dist/index.js
/* IMPORT */

/* HELPERS */
const ANSI_RE = /[\u001b\u009b][[()#;?]*(?:[0-9]{1,4}(?:;[0-9]{0,4})*)?[0-9A-ORZcf-nqry=><]|\u001b\]8;[^;]*;.*?(?:\u0007|\u001b\u005c)/y;
const CONTROL_RE = /[\x00-\x08\x0A-\x1F\x7F-\x9F]{1,1000}/y;
const CJKT_WIDE_RE = /(?:(?![\uFF61-\uFF9F\uFF00-\uFFEF])[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Tangut}]){1,1000}/yu;
const TAB_RE = /\t{1,1000}/y;
const EMOJI_RE = /[\u{1F1E6}-\u{1F1FF}]{2}|\u{1F3F4}[\u{E0061}-\u{E007A}]{2}[\u{E0030}-\u{E0039}\u{E0061}-\u{E007A}]{1,3}\u{E007F}|(?:\p{Emoji}\uFE0F\u20E3?|\p{Emoji_Modifier_Base}\p{Emoji_Modifier}?|\p{Emoji_Presentation})(?:\u200D(?:\p{Emoji_Modifier_Base}\p{Emoji_Modifier}?|\p{Emoji_Presentation}|\p{Emoji}\uFE0F\u20E3?))*/yu;
const LATIN_RE = /(?:[\x20-\x7E\xA0-\xFF](?!\uFE0F)){1,1000}/y;
const MODIFIER_RE = /\p{M}+/gu;
const NO_TRUNCATION = { limit: Infinity, ellipsis: '' };
/* MAIN */
const getStringTruncatedWidth = (input, truncationOptions = {}, widthOptions = {}) => {
	/* CONSTANTS */
	const LIMIT = truncationOptions.limit ?? Infinity;
	const ELLIPSIS = truncationOptions.ellipsis ?? '';
	const ELLIPSIS_WIDTH = truncationOptions?.ellipsisWidth ?? (ELLIPSIS ? getStringTruncatedWidth(ELLIPSIS, NO_TRUNCATION, widthOptions).width : 0);
	const ANSI_WIDTH = 0;
	const CONTROL_WIDTH = widthOptions.controlWidth ?? 0;
	const TAB_WIDTH = widthOptions.tabWidth ?? 8;
	const EMOJI_WIDTH = widthOptions.emojiWidth ?? 2;
	const FULL_WIDTH_WIDTH = 2;
	const REGULAR_WIDTH = widthOptions.regularWidth ?? 1;
	const WIDE_WIDTH = widthOptions.wideWidth ?? FULL_WIDTH_WIDTH;
	const PARSE_BLOCKS = [
		[LATIN_RE, REGULAR_WIDTH],
		[ANSI_RE, ANSI_WIDTH],
		[CONTROL_RE, CONTROL_WIDTH],
		[TAB_RE, TAB_WIDTH],
		[EMOJI_RE, EMOJI_WIDTH],
		[CJKT_WIDE_RE, WIDE_WIDTH],
	];
	/* STATE */
	let indexPrev = 0;
	let index = 0;
	let length = input.length;
	let lengthExtra = 0;
	let truncationEnabled = false;
	let truncationIndex = length;
	let truncationLimit = Math.max(0, LIMIT - ELLIPSIS_WIDTH);
	let unmatchedStart = 0;
	let unmatchedEnd = 0;
	let width = 0;
	let widthExtra = 0;
	/* PARSE LOOP */
	outer: while (true) {
		/* UNMATCHED */
		if ((unmatchedEnd > unmatchedStart) || (index >= length && index > indexPrev)) {
			const unmatched = input.slice(unmatchedStart, unmatchedEnd) || input.slice(indexPrev, index);
			lengthExtra = 0;
			for (const char of unmatched.replaceAll(MODIFIER_RE, '')) {
				const codePoint = char.codePointAt(0) || 0;
				if (isFullWidth(codePoint)) {
					widthExtra = FULL_WIDTH_WIDTH;
				}
				else if (isWideNotCJKTNotEmoji(codePoint)) {
					widthExtra = WIDE_WIDTH;
				}
				else {
					widthExtra = REGULAR_WIDTH;
				}
				if ((width + widthExtra) > truncationLimit) {
					truncationIndex = Math.min(truncationIndex, Math.max(unmatchedStart, indexPrev) + lengthExtra);
				}
				if ((width + widthExtra) > LIMIT) {
					truncationEnabled = true;
					break outer;
				}
				lengthExtra += char.length;
				width += widthExtra;
			}
			unmatchedStart = unmatchedEnd = 0;
		}
		/* EXITING */
		if (index >= length) {
			break outer;
		}
		/* PARSE BLOCKS */
		for (let i = 0, l = PARSE_BLOCKS.length; i < l; i++) {
			const [BLOCK_RE, BLOCK_WIDTH] = PARSE_BLOCKS[i];
			BLOCK_RE.lastIndex = index;
			if (BLOCK_RE.test(input)) {
				lengthExtra = BLOCK_RE === CJKT_WIDE_RE ? getCodePointsLength(input.slice(index, BLOCK_RE.lastIndex)) : BLOCK_RE === EMOJI_RE ? 1 : BLOCK_RE.lastIndex - index;
				widthExtra = lengthExtra * BLOCK_WIDTH;
				if ((width + widthExtra) > truncationLimit) {
					truncationIndex = Math.min(truncationIndex, index + Math.floor((truncationLimit - width) / BLOCK_WIDTH));
				}
				if ((width + widthExtra) > LIMIT) {
					truncationEnabled = true;
					break outer;
				}
				width += widthExtra;
				unmatchedStart = indexPrev;
				unmatchedEnd = index;
				index = indexPrev = BLOCK_RE.lastIndex;
				continue outer;
			}
		}
		/* UNMATCHED INDEX */
		index += 1;
	}
	/* RETURN */
	return {
		width: truncationEnabled ? truncationLimit : width,
		index: truncationEnabled ? truncationIndex : length,
		truncated: truncationEnabled,
		ellipsed: truncationEnabled && LIMIT >= ELLIPSIS_WIDTH
	};
};
/* EXPORT */
/* harmony default export */ var dist = (getStringTruncatedWidth);

;// CONCATENATED MODULE: ./node_modules/fast-string-width/dist/index.js
/* IMPORT */

/* HELPERS */
const dist_NO_TRUNCATION = {
	limit: Infinity,
	ellipsis: '',
	ellipsisWidth: 0,
};
/* MAIN */
const fastStringWidth = (input, options = {}) => {
	return dist(input, dist_NO_TRUNCATION, options).width;
};
/* EXPORT */
/* harmony default export */ var fast_string_width_dist = (fastStringWidth);

;// CONCATENATED MODULE: ./node_modules/fast-wrap-ansi/lib/main.js

const ESC = '\x1B';
const CSI = '\x9B';
const END_CODE = 39;
const ANSI_ESCAPE_BELL = '\u0007';
const ANSI_CSI = '[';
const ANSI_OSC = ']';
const ANSI_SGR_TERMINATOR = 'm';
const ANSI_ESCAPE_LINK = `${ANSI_OSC}8;;`;
const GROUP_REGEX = new RegExp(`(?:\\${ANSI_CSI}(?<code>\\d+)m|\\${ANSI_ESCAPE_LINK}(?<uri>[^${ANSI_ESCAPE_BELL}]*)${ANSI_ESCAPE_BELL})`, 'y');
const ESC_REGEX = new RegExp(`[${ESC}${CSI}\n]`, 'g');
const getClosingCode = (openingCode) => {
	if (openingCode >= 30 && openingCode <= 37)
		return 39;
	if (openingCode >= 90 && openingCode <= 97)
		return 39;
	if (openingCode >= 40 && openingCode <= 47)
		return 49;
	if (openingCode >= 100 && openingCode <= 107)
		return 49;
	if (openingCode === 1 || openingCode === 2)
		return 22;
	if (openingCode === 3)
		return 23;
	if (openingCode === 4)
		return 24;
	if (openingCode === 7)
		return 27;
	if (openingCode === 8)
		return 28;
	if (openingCode === 9)
		return 29;
	if (openingCode === 0)
		return 0;
	return undefined;
};
const wrapAnsiCode = (code) => `${ESC}${ANSI_CSI}${code}${ANSI_SGR_TERMINATOR}`;
const wrapAnsiHyperlink = (url) => `${ESC}${ANSI_ESCAPE_LINK}${url}${ANSI_ESCAPE_BELL}`;
// TODO (jg): one day just expect `Intl.Segmenter` to exist
const hasSegmenter = typeof Intl !== 'undefined' && typeof Intl.Segmenter === 'function';
const segmenter = hasSegmenter ? new Intl.Segmenter() : undefined;
const NON_ASCII_REGEX = /\P{ASCII}/u;
const wrapWord = (rows, word, columns) => {
	// Iterate grapheme clusters, so a combining mark is never pushed to the
	// start of a new row (issue #124). ASCII-only words keep the code point
	// iterator, so the common path stays unchanged.
	const characters = (segmenter && NON_ASCII_REGEX.test(word)
		? Array.from(segmenter.segment(word), (segment) => segment.segment)
		: word)[Symbol.iterator]();
	let isInsideEscape = false;
	let isInsideLinkEscape = false;
	let lastRow = rows.at(-1);
	let visible = lastRow === undefined ? 0 : fast_string_width_dist(lastRow);
	let currentCharacter = characters.next();
	let nextCharacter = characters.next();
	let rawCharacterIndex = 0;
	while (!currentCharacter.done) {
		const character = currentCharacter.value;
		const characterLength = fast_string_width_dist(character);
		if (visible + characterLength <= columns) {
			rows[rows.length - 1] += character;
		}
		else {
			rows.push(character);
			visible = 0;
		}
		if (character === ESC || character === CSI) {
			isInsideEscape = true;
			isInsideLinkEscape = word.startsWith(ANSI_ESCAPE_LINK, rawCharacterIndex + 1);
		}
		if (isInsideEscape) {
			if (isInsideLinkEscape) {
				if (character === ANSI_ESCAPE_BELL) {
					isInsideEscape = false;
					isInsideLinkEscape = false;
				}
				// A cluster can start with the terminator when a combining mark
				// follows an SGR escape, e.g. 'm' + U+0E31
			}
			else if (character[0] === ANSI_SGR_TERMINATOR) {
				isInsideEscape = false;
			}
		}
		else {
			visible += characterLength;
			if (visible === columns && !nextCharacter.done) {
				rows.push('');
				visible = 0;
			}
		}
		currentCharacter = nextCharacter;
		nextCharacter = characters.next();
		rawCharacterIndex += character.length;
	}
	lastRow = rows.at(-1);
	if (!visible && lastRow !== undefined && lastRow.length && rows.length > 1) {
		rows[rows.length - 2] += rows.pop();
	}
};
const NON_PRINTABLE_ASCII_REGEX = /[^\x20-\x7E]/;
const stringVisibleTrimSpacesRight = (string) => {
	if (!NON_PRINTABLE_ASCII_REGEX.test(string)) {
		let end = string.length;
		while (end && string.charCodeAt(end - 1) === 32) {
			end--;
		}
		return end === string.length ? string : string.slice(0, end);
	}
	const words = string.split(' ');
	let last = words.length;
	while (last) {
		if (fast_string_width_dist(words[last - 1])) {
			break;
		}
		last--;
	}
	if (last === words.length) {
		return string;
	}
	return words.slice(0, last).join(' ') + words.slice(last).join('');
};
const exec = (string, columns, options = {}) => {
	if (options.trim !== false && string.trim() === '') {
		return '';
	}
	let returnValue = '';
	let escapeCode;
	let escapeUrl;
	const words = string.split(' ');
	let rows = [''];
	let rowLength = 0;
	for (let index = 0; index < words.length; index++) {
		const word = words[index];
		if (options.trim !== false) {
			const row = rows.at(-1) ?? '';
			const trimmed = row.trimStart();
			if (row.length !== trimmed.length) {
				rows[rows.length - 1] = trimmed;
				rowLength = fast_string_width_dist(trimmed);
			}
		}
		if (index !== 0) {
			if (rowLength >= columns &&
				(options.wordWrap === false || options.trim === false)) {
				rows.push('');
				rowLength = 0;
			}
			if (rowLength || options.trim === false) {
				rows[rows.length - 1] += ' ';
				rowLength++;
			}
		}
		const wordLength = fast_string_width_dist(word);
		if (options.hard && wordLength > columns) {
			const remainingColumns = columns - rowLength;
			const breaksStartingThisLine = 1 + Math.floor((wordLength - remainingColumns - 1) / columns);
			const breaksStartingNextLine = Math.floor((wordLength - 1) / columns);
			if (breaksStartingNextLine < breaksStartingThisLine) {
				rows.push('');
			}
			wrapWord(rows, word, columns);
			rowLength = fast_string_width_dist(rows.at(-1) ?? '');
			continue;
		}
		if (rowLength + wordLength > columns && rowLength && wordLength) {
			if (options.wordWrap === false && rowLength < columns) {
				wrapWord(rows, word, columns);
				rowLength = fast_string_width_dist(rows.at(-1) ?? '');
				continue;
			}
			rows.push('');
			rowLength = 0;
		}
		if (rowLength + wordLength > columns && options.wordWrap === false) {
			wrapWord(rows, word, columns);
			rowLength = fast_string_width_dist(rows.at(-1) ?? '');
			continue;
		}
		rows[rows.length - 1] += word;
		rowLength += wordLength;
	}
	if (options.trim !== false) {
		rows = rows.map((row) => stringVisibleTrimSpacesRight(row));
	}
	const preString = rows.join('\n');
	const length = preString.length;
	const close = () => {
		if (escapeUrl) {
			returnValue += wrapAnsiHyperlink('');
		}
		const closingCode = escapeCode ? getClosingCode(escapeCode) : undefined;
		if (escapeCode && closingCode) {
			returnValue += wrapAnsiCode(closingCode);
		}
	};
	const reopen = () => {
		if (escapeCode && getClosingCode(escapeCode)) {
			returnValue += wrapAnsiCode(escapeCode);
		}
		if (escapeUrl) {
			returnValue += wrapAnsiHyperlink(escapeUrl);
		}
	};
	let i = 0;
	while (i < length) {
		ESC_REGEX.lastIndex = i;
		const special = ESC_REGEX.exec(preString);
		if (special === null) {
			returnValue += preString.slice(i);
			break;
		}
		const index = special.index;
		if (index > i) {
			returnValue += preString.slice(i, index);
			if (preString[index] === '\n') {
				close();
			}
		}
		const character = preString[index];
		returnValue += character;
		if (character === '\n') {
			if (preString[index + 1] === '\n') {
				close();
			}
			else {
				reopen();
			}
			i = index + 1;
			continue;
		}
		// ESC or CSI
		let end = index;
		GROUP_REGEX.lastIndex = index + 1;
		const groupsResult = GROUP_REGEX.exec(preString);
		if (groupsResult) {
			const groups = groupsResult.groups;
			if (groups?.code !== undefined) {
				const code = Number.parseFloat(groups.code);
				escapeCode = code === END_CODE ? undefined : code;
			}
			else if (groups?.uri !== undefined) {
				escapeUrl = groups.uri.length === 0 ? undefined : groups.uri;
			}
			returnValue += groupsResult[0];
			end += groupsResult[0].length;
		}
		if (preString[end + 1] === '\n') {
			close();
		}
		i = end + 1;
	}
	return returnValue;
};
const CRLF_OR_LF = /\r?\n/;
function wrapAnsi(string, columns, options) {
	return String(string)
		.normalize()
		.split(CRLF_OR_LF)
		.map((line) => exec(line, columns, options))
		.join('\n');
}


/***/ })

};
;
if (globalThis.etcdDeployBuild !== 'aa9cbc0be772f312765f13b61e37b7956add92869ac99f7a20c2bbab7eaa38fb') throw new Error('etcd-deploy was updated during this run; run it again');
