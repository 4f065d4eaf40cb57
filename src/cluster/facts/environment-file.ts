/**
 * A unit's EnvironmentFile=, as systemd reads it (src/basic/env-file.c, parse_env_file_internal): lines of
 * `NAME=VALUE` with comments, quotes, escapes and continuations.
 */
import { trimEndMatching } from '../../text.js'

interface Assignment {
  readonly name: string
  readonly value: string
  /** The file and the line, for messages. */
  readonly source: string
}

/** Returns an environment file's assignments in order, each with `file` and its line as source. */
export const parseEnvironmentFile = (text: string, file: string): readonly Assignment[] => {
  const found: Assignment[] = []
  const lineAt = lineCounter(text)
  let at = offsetAfterMatch(BLANK, text, 0)
  while (at < text.length) {
    const start = at
    const end = offsetAfterMatch(COMMENT, text, at)
    const equals = offsetAfterMatch(NAME, text, at)
    if (end > at || text[equals] !== '=') at = Math.max(end, equals)
    else {
      const value = parseValueAt(text, equals + 1)
      const source = `${file}, line ${lineAt(start)}`
      // systemd does not skip a byte order mark: it becomes part of the first name.
      found.push({ name: trimEndMatching(text.slice(start, equals), SPACES), value: value.text, source })
      at = value.end
    }
    at = offsetAfterMatch(BLANK, text, at)
  }
  return found
}

const BLANK = /[ \t\n\r]*/y
const COMMENT = /(?:[#;](?:\\[^]|[^\\\n\r])*\\?)?/y
const NAME = /[^=\n\r]*/y
const SPACE = /[ \t]*/y
const SPACES = /[ \t]/
const SINGLE = /'[^']*'?/y
const DOUBLE = /"(?:\\[^]|[^"\\])*\\?"?/y
/** The unquoted rest of a value, in which quotes are ordinary characters. */
const UNQUOTED = /(?:\\[^]|[^\\\n\r])*\\?/y

/** Returns the offset after a match of a sticky pattern at `at`, or `at` if it does not match. */
const offsetAfterMatch = (pattern: RegExp, text: string, at: number): number => {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : at
}

/**
 * Decodes the value that starts at the offset `from` of an environment file: its quoted pieces, joined, and
 * then the rest of the line. Returns it with the offset of its end.
 */
const parseValueAt = (text: string, from: number): { readonly text: string; readonly end: number } => {
  const pieces: string[] = []
  let at = offsetAfterMatch(SPACE, text, from)
  while (text[at] === '"' || text[at] === "'") {
    const end = offsetAfterMatch(text[at] === '"' ? DOUBLE : SINGLE, text, at)
    pieces.push(
      text[at] === '"' ? unescapeDoubleQuoted(text.slice(at, end)) : stripQuotes(text.slice(at, end)),
    )
    at = offsetAfterMatch(SPACE, text, end)
  }
  const end = offsetAfterMatch(UNQUOTED, text, at)
  return { text: [...pieces, unescapeUnquoted(text.slice(at, end))].join(''), end }
}

/** The closing quote may be missing at the end of the file. */
const stripQuotes = (quoted: string): string =>
  quoted.slice(1, quoted.length > 1 && quoted.endsWith(quoted[0] ?? '') ? -1 : undefined)

/**
 * Decodes a double-quoted text of an environment file. A backslash joins lines, or escapes a double quote,
 * backslash, backtick or dollar sign. Before any other character it is kept.
 */
const unescapeDoubleQuoted = (quoted: string): string =>
  (/^"((?:\\[^]|[^"\\])*)/.exec(quoted)?.[1] ?? '').replace(/\\([^])/g, (all, next: string) =>
    next === '\n' ? '' : '"\\`$'.includes(next) ? next : all,
  )

/** Decodes an unquoted value. A backslash joins lines and escapes any character, even a trailing blank. */
const unescapeUnquoted = (text: string): string => {
  const parts = text.match(/\\[^]|[^\\]+/g) ?? []
  const last = parts.at(-1) ?? ''
  const end = last.startsWith('\\') ? last : trimEndMatching(last, /[ \t]/)
  return [...parts.slice(0, -1), end]
    .map((part) => (part.startsWith('\\') ? part.slice(1).replace(/[\n\r]/, '') : part))
    .join('')
}

/** Returns a function that maps an offset to its line number, from 1. Offsets must come in rising order. */
const lineCounter = (text: string): ((at: number) => number) => {
  let line = 1
  let offset = 0
  return (at) => {
    for (; offset < at; offset++) if (text[offset] === '\n') line++
    return line
  }
}
