import { isIPv6, isIP } from 'node:net'
import { withoutEnds } from '../text.js'
import { type Fault, type Parser, bad, good, type Parsed } from './table.js'

/** A `#` at the start of a line or after a blank or a separator begins a comment, which ends with the line. */
const COMMENT = /(^|[\s,;，；、])#([^]*)/

export const withoutComment = (line: string): string => line.replace(COMMENT, '$1').trim()

/** What is known of the list in which a comment stands. */
interface CommentContext<T> {
  /** Is its line the only one of the list? */
  readonly alone: boolean
  /** What stands before comments. */
  readonly items: ReadonlySet<string>
  readonly beginnings: ReadonlySet<string>
  readonly parse: Parser<T>
}

/**
 * An item that is inside a comment because line ends were lost, as YAML's `>` and every tool that joins lines does it. Words like "was 10.0.0.9"
 * are the usual content of a comment, so there have to be signs of a joined line: it is the only one, or has a further comment behind the item.
 */
export const hiddenItem = <T>(
  line: string,
  { alone, items, beginnings, parse }: CommentContext<T>,
): Fault | undefined => {
  const [, before = '', comment = ''] = COMMENT.exec(line) ?? []
  const words = comment.split(/[\s\p{Cf},;，；、"'`“”„‘’]+/u).filter((word) => word !== '')
  // An item that was taken out by the # before it: `# 10.0.0.9`.
  const takenOut = line.startsWith('#') && before === '' && words.length === 1
  if (takenOut) return undefined
  const at = words.findIndex(
    (word, index) =>
      (beginnings.has(word.slice(0, -1)) && !items.has(word)) ||
      [word, `${word} ${words[index + 1] ?? ''}`].some((text) => isTelling(text) && parse(text).ok),
  )
  // What stands before a second comment on the only line ended a line once.
  const ended = alone ? words.indexOf('#', 1) - 1 : -1
  const word = words[at] ?? words[ended]
  const joined = alone || words.slice(at).some((later) => /^#(?!\d)/.test(later))
  return word === undefined || !joined ? undefined : { value: word, rule: HIDDEN, example: '' }
}

const HIDDEN =
  'is after a #, so it is part of a comment, which ends with the line; ' +
  'write each item on its own line (in YAML with |, not with >), or remove the comments'

/** A line that is a comment to other programs: what is behind its sign was meant to be left out, or is no item at all. */
export const foreignComment = (line: string): Fault | undefined => {
  const [sign] = /^(?:\/\/|;(?=.*[^\s,;]))/.exec(line) ?? []
  return sign === undefined
    ? undefined
    : {
        value: line,
        rule: `begins with ${sign}, which does not start a comment here; write # instead`,
        example: '',
      }
}

/** Addresses, flags, URLs and keys are told from the words of a sentence. */
export const isTelling = (text: string): boolean => /[.:=]|^--|^\S{30}|\s\S{30}/.test(text)

/** All but the last letter of each item. Names are plain words, and known by that: etcd-b is an item like etcd-a. */
export const beginningsOf = (items: readonly string[]): ReadonlySet<string> =>
  new Set(items.filter((item) => item.length > 3).map((item) => item.slice(0, -1)))

const EXAMPLE = '["192.168.1.1", "192.168.1.2"]'

/** What is left where a program writes a list or an object as a text. */
const LOST = /^(?:Array|Object|\[object \w+\](?:,\[object \w+\])*|System\.Object\[\])$/

/** Lines around a list that hold nothing of it: a fence of Markdown, the marks of a YAML document, the separator that a file tells Excel. */
const MARK = /^\s*(?:`{3,}[\w-]*|~{3,}[\w-]*|---|\.{3}|sep=.?)\s*$/i

/**
 * A list as other programs print it, with its items on lines: JSON (`toJSON(...)`, `terraform output -json`), Terraform's own form, YAML on one
 * line. Any other text is returned as it is, without lines that only mark where it begins or ends.
 */
export const unpacked = (given: string): Parsed<string> => {
  const text = given
    .split(/\r\n|\r|\n/)
    .filter((line) => !MARK.test(line))
    .join('\n')
  const whole = /^to(?:list|set)\(([^]*)\)$/.exec(text.trim())?.[1]?.trim() ?? text.trim()
  if (LOST.test(whole)) {
    return bad(
      whole,
      'is a list that lost its items when it was converted to a string; on GitHub, write toJSON(...) around it',
      EXAMPLE,
    )
  }
  if (!/^[[{]/.test(whole)) return good(text)
  const value = fromJson(whole.replace(/,\s*\]$/, ']'))
  if (value === undefined) return severalIn(whole) ?? good(withoutBrackets(whole) ?? text)
  return Array.isArray(value) && value.every((item) => typeof item === 'string' || typeof item === 'number')
    ? good(value.join('\n'))
    : bad(whole, 'is JSON, but not a list of strings', EXAMPLE)
}

/** A list on each line, as from a flag that was given several times. */
const severalIn = (text: string): Parsed<string> | undefined => {
  const lists = text.split('\n').map((line) => line.trim())
  if (lists.length < 2 || !lists.every((list) => list.startsWith('[') && list.endsWith(']'))) return undefined
  const plain = lists.map(unpacked)
  const faults = plain.flatMap((one) => (one.ok ? [] : one.faults))
  return faults.length > 0
    ? { ok: false, faults }
    : good(plain.flatMap((one) => (one.ok ? [one.value] : [])).join('\n'))
}

const fromJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** `[a, b]` as YAML writes it; a single IPv6 address may stand in brackets too. */
const withoutBrackets = (text: string): string | undefined => {
  const inside = /^\[([^[\]]*)\]$/.exec(text)?.[1]
  return inside === undefined || isIPv6(inside) ? undefined : inside
}

/** Titles of columns that hold addresses or names. */
const TITLE =
  /^(?:ips?|ip[ _-]?address(?:es)?|address(?:es)?|host(?:s|name|names|[ _-]names?)?|nodes?|servers?|names?|machines?|domains?|url|IP地址|地址|主机|主机名|主机地址|节点|服务器)$/i

/** Some machines really have these names. */
const ALSO_A_NAME = /^(?:host|node|server|machine)$/

/** The title of a pasted list, which would be taken for one more item, and how many items it takes up. */
export const titleOf = <T>(
  rows: readonly (readonly string[])[],
  parse: Parser<T>,
): { readonly faults: readonly [Fault]; readonly length: number } | undefined => {
  // On one line, only the first item can be one.
  const [titles = [], ...others] = rows.length > 1 ? rows : (rows[0] ?? []).map((item) => [item])
  const [first = ''] = titles
  if (others.length === 0) return undefined
  const allTelling = others.every(([item = '']) => isTelling(item))
  const isColumn = TITLE.test(first) && (allTelling || !ALSO_A_NAME.test(first))
  const isHeading =
    allTelling && titles.length === 1 && !isTelling(first.replace(/:$/, '')) && !parse(first).ok
  return isColumn || isHeading
    ? {
        faults: [{ value: titles.join(), rule: 'looks like a title; delete that line', example: '' }],
        length: titles.length,
      }
    : undefined
}

/** Rows of an address and a name, or of an address and remarks, which would be taken for several members each. */
export const columnsIn = (rows: readonly (readonly string[])[]): Fault | undefined => {
  const [head = [], ...below] = rows
  const table = TITLE.test(head[0] ?? '') ? below : rows
  const named = table.flatMap((row) => {
    const [ip, ...more] = row.filter((cell) => isIP(cell) !== 0)
    // A whole name stands beside its short one: db-1.example.com, db-1.
    const address = ip ?? row.find((whole) => row.some((short) => whole.startsWith(`${short}.`)))
    const name = row.find((cell) => cell !== address && isIP(cell) === 0)
    return address === undefined || name === undefined || more.length > 0 ? [] : [{ address, name, row }]
  })
  const [first] = named
  return rows.length < 2 || first === undefined || named.length < table.length
    ? undefined
    : {
        value: first.row.join(),
        rule: 'is an address and a name, which would be two members; write the name of a member after name=',
        example: `${first.address} name=${first.name}`,
      }
}

/** Stands between items on one line: a comma, or what a Chinese keyboard or a spreadsheet gives instead. */
const BETWEEN_ITEMS = /[,;，；、]/

/** Values of etcd's flags may hold commas, so that only one before the next flag ends a flag. */
export const BETWEEN_FLAGS = /[,，、]\s*(?=--[a-z])/

/** No item begins or ends with these: blanks, characters that nobody sees and that are copied along, what stood between items. */
const AROUND = /[\s\p{Cf},;，；、]/u

/** More than any cluster has of anything; reading them one by one would only take long. */
const MAX_ITEMS = 10_000

/** What a list holds: the items that are right, and what is wrong with the others. */
export interface ParsedList<T> {
  readonly values: readonly T[]
  readonly faults: readonly Fault[]
  /** How many items it has, right or wrong. */
  readonly count: number
}

/**
 * Reads a list: items on lines of their own or with `between` between them, with comments behind a `#`, as JSON, as YAML, in quotes. All faults
 * are reported together, and so is an item that ended up inside a comment, as it would be missing without a word.
 */
export const parseList = <T>(
  text: string,
  parse: Parser<T>,
  between: RegExp = BETWEEN_ITEMS,
): ParsedList<T> => {
  const plain = unpacked(text)
  if (!plain.ok) return { values: [], faults: plain.faults, count: 0 }
  const lines = linesOf(plain.value)
  const rows = lines.map((line) => itemsIn(withoutComment(line), between)).filter((row) => row.length > 0)
  const items = rows.flat()
  if (items.length > MAX_ITEMS) {
    const rule = `has ${items.length} items, and at most ${MAX_ITEMS} are allowed`
    return { values: [], faults: [{ value: '', rule, example: '' }], count: items.length }
  }
  const around = { alone: lines.length === 1, items: new Set(items), beginnings: beginningsOf(items), parse }
  const hidden = lines.flatMap((line) => hiddenItem(line, around) ?? [])
  const foreign = lines.flatMap((line) => foreignComment(line) ?? [])
  if (foreign.length > 0) return { values: [], faults: foreign, count: 0 }
  const title = titleOf(rows, parse)
  const parsed = items.slice(title?.length ?? 0).map(parse)
  return {
    values: parsed.flatMap((one) => (one.ok ? [one.value] : [])),
    count: parsed.length,
    faults: [...hidden, ...(title?.faults ?? []), ...parsed.flatMap((one) => (one.ok ? [] : one.faults))],
  }
}

/** A parser of whole lists from a parser of their items. */
export const listOf =
  <T>(parse: Parser<T>): Parser<readonly T[]> =>
  (text) => {
    const { values, faults } = parseList(text, parse)
    return faults.length === 0 ? { ok: true, value: values } : ({ ok: false, faults } satisfies Parsed<never>)
  }

/** The lines of a list whose items have separators in them; without what is around each, comments and all. */
export const linesIn = (text: string): readonly string[] => {
  const plain = unpacked(text)
  return linesOf(plain.ok ? plain.value : text).map(unquoted)
}

/** The items of each line, for whoever has to know how they stood. */
export const rowsOf = (text: string): readonly (readonly string[])[] => {
  const plain = unpacked(text)
  return linesOf(plain.ok ? plain.value : text)
    .map((line) => itemsIn(withoutComment(line), BETWEEN_ITEMS))
    .filter((row) => row.length > 0)
}

const BLANK = /[\s\p{Cf}]/u

/** Lines that hold anything, without the dash that YAML puts before an item. */
const linesOf = (text: string): readonly string[] =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => withoutEnds(line, BLANK).replace(/^[-*•]\s+/, ''))
    .filter((line) => line !== '')

const itemsIn = (line: string, between: RegExp): readonly string[] =>
  unquoted(line)
    .split(between)
    .map(unquoted)
    .filter((item) => item !== '')

/** Without what is around it, and without quotes, also those of a word processor. */
const unquoted = (text: string): string => {
  const bare = withoutEnds(text, AROUND)
  const inside = /^(["'`])([^"'`]*)\1$|^[“”„]([^“”]*)[“”]$|^[‘’]([^‘’]*)[‘’]$/.exec(bare)
  return inside === null ? bare : withoutEnds(inside[2] ?? inside[3] ?? inside[4] ?? '', AROUND)
}
