/**
 * Parses the key prefixes of `restore-keys`. An etcd key may contain commas, quotes or `#`, so a line such as
 * `/a/, /b/` is ambiguous. The parser keeps each line as written, and lists its other possible readings.
 * Strings in a JSON list are never ambiguous.
 */
import type { LineReading, AmbiguousLine } from '../cluster/keys/prefixes.js'
import { trimMatching } from '../text.js'
import { BETWEEN_ITEMS, FRAMING_LINE, MAX_ITEMS, tryParseJson, unpackList } from './list.js'
import { bad, good, type Parsed } from './table.js'

export const PREFIX_EXAMPLE = '/registry/secrets/shop/'

const BLANK = /[\s\p{Cf}]/u
const trimBlanksAndInvisibles = (text: string): string => trimMatching(text, BLANK)

const QUOTED = /"[^"]*"|'[^']*'|`[^`]*`|[“”„][^“”„]*[“”]|[‘’][^‘’]*[‘’]/.source
const QUOTED_ITEMS = new RegExp(`(?<=^|[\\s[,;，；、])(?:${QUOTED})`, 'g')
const ONLY_QUOTED = new RegExp(`^(?:${QUOTED})$`)

/**
 * Replaces every character of each quoted item with `"`, so that a search for separators skips the item. The
 * text keeps its length.
 */
const maskQuotedItems = (text: string): string =>
  text.replace(QUOTED_ITEMS, (item) => '"'.repeat(item.length))

const withoutEnclosingQuotes = (text: string): string => (ONLY_QUOTED.test(text) ? text.slice(1, -1) : text)

/** Returns the inside of YAML's `[a, b]`, or undefined for other text. */
const inBrackets = (text: string): string | undefined =>
  /^\[[^[\]]*\]$/.test(maskQuotedItems(text)) ? text.slice(1, -1) : undefined

/** Returns the strings of a list in JSON or as Terraform prints it, or undefined for other text. */
const jsonStrings = (text: string): readonly string[] | undefined => {
  const list = /^to(?:list|set)\(([^]*)\)$/.exec(text)?.[1]?.trim() ?? text
  const value = list.startsWith('[') && tryParseJson(list.replace(/,\s*\]$/, ']'))
  return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : undefined
}

/** Splits a text at the separators outside of quotes. The pieces keep their blanks. */
const splitOutsideQuotes = (text: string): readonly string[] => {
  let end = -1
  return maskQuotedItems(text)
    .split(BETWEEN_ITEMS)
    .map(({ length }) => text.slice(end + 1, (end += length + 1)))
}

const startsWithSlash = (prefix: string): boolean => prefix.startsWith('/')
const endsWithSlash = (prefix: string): boolean => prefix.endsWith('/')

/**
 * Rates whether a line is a list of key prefixes (`/a/, /b/`) rather than one prefix (`/cn=a,ou=b/`).
 * The rating is `plain` (clearly a list), `possible` or `unlikely`. `pieces` is the line split at its
 * separators; `prefixes` are the non-empty pieces without blanks and quotes.
 */
const rateAsList = (pieces: readonly string[], prefixes: readonly string[]): LineReading['fit'] => {
  const [first = '', ...rest] = prefixes
  if (pieces.map(trimBlanksAndInvisibles).every((piece) => piece === '' || ONLY_QUOTED.test(piece)))
    return 'plain'
  if (pieces.length > 1 && prefixes.includes('/')) return 'unlikely'
  if (rest.length === 0)
    return endsWithSlash(first) || (pieces.length === 1 && first.includes('/')) ? 'plain' : 'unlikely'
  if (
    prefixes.every(endsWithSlash) &&
    prefixes.every((prefix) => startsWithSlash(prefix) === startsWithSlash(first))
  )
    return 'plain'
  if (prefixes.slice(0, -1).every(endsWithSlash) || pieces.slice(1).every((piece) => /^(?:\s|$)/.test(piece)))
    return prefixes.every(startsWithSlash) ? 'plain' : 'possible'
  const haveSameStyle = rest.every(
    (prefix) => startsWithSlash(prefix) === startsWithSlash(first) && !first.startsWith(prefix),
  )
  if (!haveSameStyle) return 'unlikely'
  // `/k,/j` is a list, but `/k,/j/` may be one directory with a comma in its path.
  return startsWithSlash(first) && !endsWithSlash(rest.at(-1)!) ? 'plain' : 'possible'
}

/**
 * Splits a line of `restore-keys`, given without its `#` comment, into key prefixes. Also rates how likely
 * the user meant such a list.
 */
const readAsPrefixList = (text: string): LineReading => {
  const strings = jsonStrings(text)
  if (strings) return { prefixes: strings.filter((prefix) => prefix !== ''), fit: 'plain' }
  const pieces = splitOutsideQuotes(inBrackets(text) ?? withoutEnclosingQuotes(text))
  const prefixes = pieces
    .map((piece) => withoutEnclosingQuotes(trimBlanksAndInvisibles(piece)))
    .filter((prefix) => prefix !== '')
  return { prefixes, fit: rateAsList(pieces, prefixes) }
}

/**
 * Guesses whether a `#` begins a comment (`/a/ # lost`) or is part of a key (`/team #1/`). A comment has two
 * of three signs: a blank after the `#`, a slash or quote before it, and text that does not look like a key.
 */
const looksLikeComment = (before: string, comment: string): boolean =>
  [/^#(?:\s|$)/.test(comment), /[/"'`”’\]]$/.test(before), !/^#\d|\//.test(comment)].filter(Boolean).length >
  1

const splitOffComment = (line: string): { readonly body: string; readonly comment: string } => {
  const item = line.replace(/^[-*•]\s+/, '')
  const at = maskQuotedItems(item).search(/(?<=^|[\s,;，；、])#/)
  return at < 0
    ? { body: item, comment: '' }
    : { body: trimBlanksAndInvisibles(item.slice(0, at)), comment: item.slice(at) }
}

/**
 * Returns what a line may mean other than one literal key prefix: a prefix without bullet, quotes and
 * comment, or a list. Empty if the line is unambiguous, undefined if it holds no prefix.
 */
const otherReadingsOf = (line: string): readonly LineReading[] | undefined => {
  const { body, comment } = splitOffComment(line)
  const list = readAsPrefixList(body)
  if (list.prefixes.length === 0) return undefined
  const asOnePrefix: LineReading = { prefixes: [withoutEnclosingQuotes(body)], fit: 'plain' }
  const isOnePrefix = list.prefixes.length === 1 && list.prefixes[0] === withoutEnclosingQuotes(body)
  return [
    ...(withoutEnclosingQuotes(body) === line ? [] : [asOnePrefix]),
    ...(isOnePrefix ? [] : [list]),
  ].map((reading) =>
    comment === '' || looksLikeComment(body, comment) ? reading : { ...reading, fit: 'unlikely' },
  )
}

/** The lines of a list of prefixes. */
export interface PrefixList {
  /** Each line as written, and each string of a JSON list, without empty ones and duplicates. */
  readonly keys: readonly string[]
  /** The lines that have other possible readings. */
  readonly unclear: readonly AmbiguousLine[]
  /** Words of a comment that are probably prefixes, because YAML's `>` has joined the lines. */
  readonly prefixesInComment: readonly string[]
}

const contentLines = (text: string): readonly string[] =>
  text
    .split(/\r\n|\r|\n/)
    .map(trimBlanksAndInvisibles)
    .filter((line) => line !== '' && !FRAMING_LINE.test(line))

/** The error for a prefix that is written like a glob pattern. */
export const ENDS_WITH_STAR =
  'ends with a star; remove the star, or use a JSON list if it is part of the keys'

/** Parses `restore-keys`. The list may be empty. Rejects a prefix that ends in `*`, except in a JSON list. */
export const parsePrefixes = (text: string): Parsed<PrefixList> => {
  const allLines = contentLines(text)
  const uncommented = allLines.filter((line) => !line.startsWith('#'))
  const whole = uncommented.join('\n')
  const unpacked = unpackList(whole)
  if (!unpacked.ok)
    return { ok: false, errors: unpacked.errors.map((error) => ({ ...error, example: '["/a/", "/b/"]' })) }
  const lines =
    uncommented.length > 1 && !jsonStrings(whole) ? contentLines(inBrackets(whole) ?? whole) : [whole]
  const entries = [...new Set(lines)].flatMap((line): readonly AmbiguousLine[] => {
    const strings = jsonStrings(line)
    if (strings) return strings.filter((one) => one !== '').map((one) => ({ line: one, readings: [] }))
    const readings = otherReadingsOf(line)
    return readings ? [{ line, readings }] : []
  })
  const maxCount = entries.reduce((sum, { readings }) => sum + (readings.at(-1)?.prefixes.length ?? 1), 0)
  if (maxCount > MAX_ITEMS) return bad('', `has ${maxCount} items, and at most ${MAX_ITEMS} are allowed`, '')
  const plainLines = lines.filter((line) => !jsonStrings(line)).map(splitOffComment)
  const starred = plainLines
    .flatMap(({ body }) => readAsPrefixList(body).prefixes)
    .find((prefix) => prefix.endsWith('*'))
  if (starred !== undefined) return bad(starred, ENDS_WITH_STAR, PREFIX_EXAMPLE)
  return good({
    keys: [...new Set(entries.map(({ line }) => line))],
    unclear: entries.filter(({ readings }) => readings.length > 0),
    prefixesInComment:
      allLines.length === 1 ? (plainLines[0]?.comment.split(/\s+/).filter(startsWithSlash) ?? []) : [],
  })
}
