/** Parses list inputs. Accepts lists pasted from JSON, YAML or Terraform, and detects common mistakes. */
import { isIPv6, isIP } from 'node:net'
import { trimMatching } from '../text.js'
import { type ParseError, type Parser, bad, good, type Parsed } from './table.js'
import { findTerraformMistake } from './terraform-output.js'

/** A comment runs to the end of the line, from a `#` at its start or after a blank or a separator. */
const COMMENT = /(^|[\s,;，；、])#([^]*)/

/** Returns a trimmed line without its `#` comment. A `#` inside a word does not begin one. */
export const withoutComment = (line: string): string => line.replace(COMMENT, '$1').trim()

/** The list that a comment belongs to. */
interface CommentContext<T> {
  /** True if the list has only this line. */
  readonly isOnlyLine: boolean
  /** The items outside of comments. */
  readonly items: ReadonlySet<string>
  /** Each item without its last character, to recognize similar names (see `itemPrefixes`). */
  readonly prefixes: ReadonlySet<string>
  readonly parse: Parser<T>
}

/**
 * Returns an error if a line's `#` comment has swallowed a list item because lines were joined, as YAML's `>`
 * does. A real comment may say "was 10.0.0.9", so the error is returned only if the list has a single line,
 * or another `#` follows the item.
 */
export const findItemInComment = <T>(
  line: string,
  { isOnlyLine, items, prefixes, parse }: CommentContext<T>,
): ParseError | undefined => {
  const [, before = '', comment = ''] = COMMENT.exec(line) ?? []
  const words = comment.split(/[\s\p{Cf},;，；、"'`“”„‘’]+/u).filter((word) => word !== '')
  // `# 10.0.0.9` is an item that was commented out on purpose.
  const isCommentedOut = line.startsWith('#') && before === '' && words.length === 1
  if (isCommentedOut) return undefined
  const itemIndex = words.findIndex(
    (word, index) =>
      (prefixes.has(word.slice(0, -1)) && !items.has(word)) ||
      [word, `${word} ${words[index + 1] ?? ''}`].some((text) => looksLikeItem(text) && parse(text).ok),
  )
  // If the lines were joined into one, the word before a second `#` was the item of the next line.
  const beforeSecondHash = isOnlyLine ? words.indexOf('#', 1) - 1 : -1
  const word = words[itemIndex] ?? words[beforeSecondHash]
  const wasJoined = isOnlyLine || words.slice(itemIndex).some((next) => /^#(?!\d)/.test(next))
  return word === undefined || !wasJoined ? undefined : { value: word, rule: ITEM_IN_COMMENT, example: '' }
}

const ITEM_IN_COMMENT =
  'is after a #, so it is part of a comment, which ends with the line; ' +
  'write each item on its own line (in YAML with |, not with >), or remove the comments'

/** A user who starts a line with `//` or `;` means a comment, not an item. */
export const findWrongCommentSign = (line: string): ParseError | undefined => {
  const [sign] = /^(?:\/\/|;(?=.*[^\s,;]))/.exec(line) ?? []
  return sign === undefined
    ? undefined
    : {
        value: line,
        rule: `begins with ${sign}, which does not start a comment here; write # instead`,
        example: '',
      }
}

/** Checks whether a text looks like an address, a flag, a URL or a key rather than a word of a sentence. */
export const looksLikeItem = (text: string): boolean => /[.:=]|^--|^\S{30}|\s\S{30}/.test(text)

/**
 * Returns each item of more than three characters without its last character. With the item `etcd-a`, this
 * shows that `etcd-b` in a `#` comment is probably an item too.
 */
export const itemPrefixes = (items: readonly string[]): ReadonlySet<string> =>
  new Set(items.filter((item) => item.length > 3).map((item) => item.slice(0, -1)))

const EXAMPLE = '["192.168.1.1", "192.168.1.2"]'

/** The text that results when a program converts a list or an object to a string. */
const STRINGIFIED_OBJECT = /^(?:Array|Object|\[object \w+\](?:,\[object \w+\])*|System\.Object\[\])$/

/** Lines that only frame a list: a Markdown fence, YAML's document markers, Excel's `sep=`. */
export const FRAMING_LINE = /^\s*(?:`{3,}[\w-]*|~{3,}[\w-]*|---|\.{3}|sep=.?)\s*$/i

/** An empty item in a list that has one item per line. A blank line is only formatting. */
export const EMPTY_ITEM = '""'

/** Joins items one per line, and writes an empty item as `""`. Returns a blank text if all are empty. */
export const joinItems = (items: readonly string[]): string =>
  (items.every(isBlank) ? items : items.map(markIfEmpty)).join('\n')

const isBlank = (item: string): boolean => trimMatching(item, BLANK) === ''

const markIfEmpty = (item: string): string => (isBlank(item) ? EMPTY_ITEM : item)

/**
 * Converts a list in JSON (`toJSON(...)`, `terraform output -json`), Terraform's form or YAML's `[a, b]` to
 * plain text. Other JSON and texts like `[object Object]` are errors. Any other text is returned without
 * framing lines, such as Markdown fences.
 */
export const unpackList = (given: string): Parsed<string> => {
  const text = given
    .split(/\r\n|\r|\n/)
    .filter((line) => !FRAMING_LINE.test(line))
    .join('\n')
  const whole = /^to(?:list|set)\(([^]*)\)$/.exec(text.trim())?.[1]?.trim() ?? text.trim()
  if (STRINGIFIED_OBJECT.test(whole)) {
    return bad(
      whole,
      'is a list that lost its items when it was converted to a string; on GitHub, write toJSON(...) around it',
      EXAMPLE,
    )
  }
  if (!/^[[{]/.test(whole)) return unpackListPerLine(whole) ?? good(text)
  const value = tryParseJson(whole.replace(/,\s*\]$/, ']'))
  if (value === undefined) return unpackListPerLine(whole) ?? good(withoutBrackets(whole) ?? text)
  return Array.isArray(value) && value.every((item) => typeof item === 'string' || typeof item === 'number')
    ? good(value.map(String).map(markIfEmpty).join('\n'))
    : bad(whole, 'is JSON, but not a list of strings', EXAMPLE)
}

/**
 * Converts several lines that each hold a list in brackets, as from a repeated flag, to one plain list.
 * Undefined for any other text.
 */
const unpackListPerLine = (text: string): Parsed<string> | undefined => {
  const lists = text.split('\n').map((line) => line.trim())
  const isList = (line: string): boolean =>
    line === EMPTY_ITEM || (line.startsWith('[') && line.endsWith(']'))
  if (lists.length < 2 || !lists.every(isList)) return undefined
  const plain = lists.map(unpackList)
  const errors = plain.flatMap((one) => (one.ok ? [] : one.errors))
  return errors.length > 0
    ? { ok: false, errors }
    : good(plain.flatMap((one) => (one.ok ? [one.value] : [])).join('\n'))
}

export const tryParseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Returns the inside of YAML's `[a, b]`. Undefined for other text, including an IPv6 address in brackets. */
const withoutBrackets = (text: string): string | undefined => {
  const inside = /^\[([^[\]]*)\]$/.exec(text)?.[1]
  return inside === undefined || isIPv6(inside) ? undefined : inside
}

/** Titles of columns that hold addresses or names. */
const TITLE =
  /^(?:ips?|ip[ _-]?address(?:es)?|address(?:es)?|host(?:s|name|names|[ _-]names?)?|nodes?|servers?|names?|machines?|domains?|url|IP地址|地址|主机|主机名|主机地址|节点|服务器)$/i

/** Some machines really have these names. */
const ALSO_A_NAME = /^(?:host|node|server|machine)$/

/**
 * Detects a column title or heading at the start of a pasted list, which would count as an item. Returns an
 * error and the number of cells in the title, or undefined if there is no title.
 */
export const findTitle = <T>(
  rows: readonly (readonly string[])[],
  parse: Parser<T>,
): { readonly errors: readonly [ParseError]; readonly cellCount: number } | undefined => {
  // On a single line, only the first item can be a title.
  const [titles = [], ...others] = rows.length > 1 ? rows : (rows[0] ?? []).map((item) => [item])
  const [first = ''] = titles
  if (others.length === 0) return undefined
  const allLookLikeItems = others.every(([item = '']) => looksLikeItem(item))
  const isColumn = TITLE.test(first) && (allLookLikeItems || !ALSO_A_NAME.test(first))
  const isHeading =
    allLookLikeItems && titles.length === 1 && !looksLikeItem(first.replace(/:$/, '')) && !parse(first).ok
  return isColumn || isHeading
    ? {
        errors: [{ value: titles.join(), rule: 'looks like a title; delete that line', example: '' }],
        cellCount: titles.length,
      }
    : undefined
}

/**
 * Returns an error if `hosts` looks like a pasted table: each row has an address and a name or remark, which
 * would count as separate members.
 */
export const findNameColumn = (rows: readonly (readonly string[])[]): ParseError | undefined => {
  const [head = [], ...below] = rows
  const table = TITLE.test(head[0] ?? '') ? below : rows
  const namedRows = table.flatMap((row) => {
    const [ip, ...more] = row.filter((cell) => isIP(cell) !== 0)
    // A full name may stand next to its short form: db-1.example.com, db-1.
    const address = ip ?? row.find((whole) => row.some((short) => whole.startsWith(`${short}.`)))
    const name = row.find((cell) => cell !== address && isIP(cell) === 0)
    return address === undefined || name === undefined || more.length > 0 ? [] : [{ address, name, row }]
  })
  const [first] = namedRows
  return rows.length < 2 || first === undefined || namedRows.length < table.length
    ? undefined
    : {
        value: first.row.join(),
        rule: 'is an address and a name, which would be two members; write the name of a member after name=',
        example: `${first.address} name=${first.name}`,
      }
}

/** The separators within a line: a comma, or what a Chinese keyboard or a spreadsheet produces instead. */
export const BETWEEN_ITEMS = /[,;，；、]/

/** The separator of etcd's flags. Values may contain commas, so only a comma before `--` separates. */
export const BETWEEN_FLAGS = /[,，、]\s*(?=--[a-z])/

/** Characters that are trimmed from items: blanks, invisible characters and separators. */
const PADDING = /[\s\p{Cf},;，；、]/u

/** No real list is this long, and parsing a longer one would only waste time. */
export const MAX_ITEMS = 10_000

/** Checks whether `parseList` would refuse a list for its length. Stops counting at the limit. */
export const hasTooManyItems = (text: string): boolean => {
  const plain = unpackList(text)
  let count = 0
  for (const [line] of (plain.ok ? plain.value : text).matchAll(/[^\r\n]+/g)) {
    count += splitItems(withoutComment(nonEmptyLines(line)[0] ?? ''), BETWEEN_ITEMS).length
    if (count > MAX_ITEMS) return true
  }
  return false
}

/** The valid items of a list, and the errors of the others. */
export interface ParsedList<T> {
  readonly values: readonly T[]
  readonly errors: readonly ParseError[]
  /** The number of items, valid or not. */
  readonly count: number
}

/**
 * Parses a list whose items are separated by line ends or by `between`. Comments after `#`, JSON, YAML and
 * quotes are understood. Returns all errors together, including those for items that ended up in a comment
 * and would be lost silently.
 */
export const parseList = <T>(
  text: string,
  parse: Parser<T>,
  between: RegExp = BETWEEN_ITEMS,
): ParsedList<T> => {
  const list = parseItems(text, parse, between)
  const mistake = list.errors.length > 0 && between === BETWEEN_ITEMS && findTerraformMistake(text)
  return mistake ? { values: [], errors: [mistake], count: 0 } : list
}

/** With this many invalid items, and fewer valid ones, the whole value is probably of the wrong kind. */
const MANY_INVALID_ITEMS = 6

const parseItems = <T>(text: string, parse: Parser<T>, between: RegExp): ParsedList<T> => {
  const plain = unpackList(text)
  if (!plain.ok) return { values: [], errors: plain.errors, count: 0 }
  const lines = nonEmptyLines(plain.value)
  const rows = lines.map((line) => splitItems(withoutComment(line), between)).filter((row) => row.length > 0)
  const items = rows.flat()
  if (items.length > MAX_ITEMS) {
    const rule = `has ${items.length} items, and at most ${MAX_ITEMS} are allowed`
    return { values: [], errors: [{ value: '', rule, example: '' }], count: items.length }
  }
  const context = {
    isOnlyLine: lines.length === 1,
    items: new Set(items),
    prefixes: itemPrefixes(items),
    parse,
  }
  const commentErrors = lines.flatMap((line) => findItemInComment(line, context) ?? [])
  const wrongComments = lines.flatMap((line) => findWrongCommentSign(line) ?? [])
  if (wrongComments.length > 0) return { values: [], errors: wrongComments, count: 0 }
  const title = findTitle(rows, parse)
  const parsed = items.slice(title?.cellCount ?? 0).map(parse)
  const values = parsed.flatMap((one) => (one.ok ? [one.value] : []))
  const errors = [
    ...commentErrors,
    ...(title?.errors ?? []),
    ...parsed.flatMap((one) => (one.ok ? [] : one.errors)),
  ]
  const invalidCount = parsed.length - values.length
  if (invalidCount < MANY_INVALID_ITEMS || invalidCount <= values.length)
    return { values, errors, count: parsed.length }
  const first = errors[0]!
  const rule = `${first.rule}; ${invalidCount} of ${parsed.length} items are invalid, so this may be the wrong value`
  return { values: [], errors: [{ ...first, rule }], count: 0 }
}

export const listParser =
  <T>(parse: Parser<T>): Parser<readonly T[]> =>
  (text) => {
    const { values, errors } = parseList(text, parse)
    return errors.length === 0 ? { ok: true, value: values } : ({ ok: false, errors } satisfies Parsed<never>)
  }

/**
 * Returns a list's non-empty lines or JSON items, without bullets and quotes. Keeps commas and `#` comments.
 */
export const listLines = (text: string): readonly string[] => {
  const plain = unpackList(text)
  return nonEmptyLines(plain.ok ? plain.value : text).map(withoutPaddingAndQuotes)
}

/** Returns the unparsed items of a list, grouped by line, without comments. */
export const listRows = (text: string): readonly (readonly string[])[] => {
  const plain = unpackList(text)
  return nonEmptyLines(plain.ok ? plain.value : text)
    .map((line) => splitItems(withoutComment(line), BETWEEN_ITEMS))
    .filter((row) => row.length > 0)
}

/**
 * Returns the unparsed items of a list, including the empty ones that `parseList` skips. Blank lines, one
 * separator at a line break or at the end, and the unused columns of a spreadsheet are formatting, not items.
 */
export const itemsWithEmpty = (text: string, between: RegExp = BETWEEN_ITEMS): readonly string[] => {
  const plain = unpackList(text)
  const rows = nonEmptyLines(plain.ok ? plain.value : text)
    .map(withoutComment)
    .filter((line) => line !== '')
    .map((line) => (QUOTED_LINE.exec(line)?.[2] ?? line).split(between).map(withoutPaddingAndQuotes))
  const filledCells = rows.map((cells) => cells.filter((cell) => cell !== ''))
  const counts = filledCells.map(({ length }) => length).filter((length) => length > 0)
  const isColumn = counts.length > 1 && counts.every((length) => length === 1)
  return rows.flatMap((cells, row) => {
    if (isColumn && filledCells[row]!.length > 0) return filledCells[row]!
    if (cells.length === 1) return cells
    const hasLeadingSeparator = row > 0 && cells[0] === '' && cells[1] !== ''
    const hasTrailingSeparator = cells.at(-1) === '' && (cells.at(-2) !== '' || row < rows.length - 1)
    return cells.slice(hasLeadingSeparator ? 1 : 0, hasTrailingSeparator ? -1 : undefined)
  })
}

const QUOTED_LINE = /^(["'`])([^"'`]*)\1$/

const BLANK = /[\s\p{Cf}]/u

const nonEmptyLines = (text: string): readonly string[] =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => trimMatching(line, BLANK).replace(/^[-*•]\s+/, ''))
    .filter((line) => line !== '')

const splitItems = (line: string, between: RegExp): readonly string[] =>
  withoutPaddingAndQuotes(line)
    .split(between)
    .map(withoutPaddingAndQuotes)
    .filter((item) => item !== '')

/** Removes the blanks, separators and quotes around a text, including a word processor's curly quotes. */
export const withoutPaddingAndQuotes = (text: string): string => {
  const bare = trimMatching(text, PADDING)
  const inside = /^(["'`])([^"'`]*)\1$|^[“”„]([^“”]*)[“”]$|^[‘’]([^‘’]*)[‘’]$/.exec(bare)
  return inside === null ? bare : trimMatching(inside[2] ?? inside[3] ?? inside[4] ?? '', PADDING)
}
