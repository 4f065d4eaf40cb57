/** A piece of a page: it may be cut between two of its `rows`, nowhere else. */
export interface Block {
  readonly before: readonly string[]
  readonly rows: readonly string[]
  readonly after: readonly string[]
}

/** Pieces that are folded away below a line. */
export interface Fold {
  /** Escaped already. */
  readonly title: string
  readonly pieces: readonly Piece[]
}

export type Piece = Block | Fold

/** Lines that stay together. */
export const block = (...lines: readonly string[]): Block => ({ before: lines, rows: [], after: [] })

const LEFT_OUT = '*Some of this was left out to keep the page small; the report holds all of it.*'

/**
 * The pieces one below the other, within so many bytes of UTF-8, whatever is in them: none takes more than half of the room that is
 * left, so that those after it have some too, and whatever was opened is closed. Says so where something was left out.
 */
export const layOut = (pieces: readonly Piece[], mostBytes: number): string => {
  const { lines, isWhole } = within(pieces, mostBytes - sizeOf(['', LEFT_OUT]))
  return `${[...lines, ...(isWhole ? [] : ['', LEFT_OUT])].join('\n').replace(/^\n+/, '')}\n`
}

interface LaidOut {
  readonly lines: readonly string[]
  readonly isWhole: boolean
}

const within = (pieces: readonly Piece[], mostBytes: number): LaidOut => {
  const all: LaidOut[] = []
  let left = mostBytes
  for (const piece of pieces) {
    const laid = 'pieces' in piece ? fold(piece, left / 2) : cut(piece, left / 2)
    all.push(laid)
    left -= sizeOf(laid.lines)
  }
  return { lines: all.flatMap(({ lines }) => lines), isWhole: all.every(({ isWhole }) => isWhole) }
}

const fold = ({ title, pieces }: Fold, mostBytes: number): LaidOut => {
  const head = ['', '<details>', `<summary>${title}</summary>`]
  const tail = ['', '</details>']
  const inside = within(pieces, mostBytes - sizeOf([...head, ...tail]))
  if (inside.lines.length === 0) return inside
  return { lines: [...head, ...inside.lines, ...tail], isWhole: inside.isWhole }
}

const cut = ({ before, rows, after }: Block, mostBytes: number): LaidOut => {
  const more = ['', `… and ${rows.length} more.`]
  let room = mostBytes - sizeOf(['', ...before, ...after, ...more])
  if (room < 0) return { lines: [], isWhole: false }
  const kept: string[] = []
  for (const row of rows) {
    room -= sizeOf([row])
    if (room < 0) break
    kept.push(row)
  }
  const dropped = rows.length - kept.length
  const lines = ['', ...before, ...kept, ...after]
  if (dropped === 0) return { lines, isWhole: true }
  return { lines: [...lines, '', `… and ${dropped} more.`], isWhole: false }
}

/** With a line end each. */
const sizeOf = (lines: readonly string[]): number =>
  lines.reduce((bytes, line) => bytes + Buffer.byteLength(line) + 1, 0)

/** Longest text of one cell or paragraph; what hosts say can be of any length. */
const MAX_LENGTH = 2000

/**
 * A text as it is, for a table cell or a paragraph: all that GitHub's markdown, tables or HTML would take for a sign is
 * written as a character reference, also what makes a link of an address or a mention of a name; line ends become blanks, and very
 * long text is cut.
 */
export const escaped = (text: string): string =>
  // A table row is split at pipes before anything else is read, even inside code: references are safe everywhere.
  cutAt(text, MAX_LENGTH)
    .replace(/\s+/gu, ' ')
    .trim()
    // `$` begins a formula, `:` an emoji or, before `//`, the rest of an address.
    .replace(/[&<>|`*_[\]~#\\@$]|:(?=\S)|(?<=\bwww)\.|^[-+=](?=\s|$|[-=])|^\d+(?=[.)](?:\s|$))/giu, (sign) =>
      [...sign].map((letter) => `&#${letter.codePointAt(0)};`).join(''),
    )

/** Whole characters, as many as fit. */
const cutAt = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most).replace(/[\ud800-\udbff]$/, '')}…`

/** A table with a heading; every cell is escaped. It can be cut between rows. */
export const table = (head: readonly string[], body: readonly (readonly string[])[]): Block => ({
  before: [row(head), `|${' --- |'.repeat(head.length)}`],
  rows: body.map(row),
  after: [],
})

const row = (cells: readonly string[]): string => `| ${cells.map(escaped).join(' | ')} |`

/** A list; every item is escaped. */
export const list = (items: readonly string[]): Block => ({
  before: [],
  rows: items.map((item) => `- ${escaped(item)}`),
  after: [],
})

/** Lines as they are, with nothing in them taken for markdown: the fence is longer than any in the lines. */
export const codeBlock = (language: string, lines: readonly string[]): Block => {
  const rows = lines.map((line) => cutAt(line, MAX_LENGTH).replace(/[\r\n\u2028\u2029]+/g, ' '))
  const longest = rows
    .flatMap((row) => row.match(/`+/g) ?? [])
    .reduce((most, { length }) => Math.max(most, length), 2)
  const fence = '`'.repeat(longest + 1)
  return { before: [`${fence}${language}`], rows, after: [fence] }
}

/** Longest name in a chart. */
const MAX_LABEL_LENGTH = 40

/** A name as mermaid takes it anywhere: what could be a sign of its languages, or of HTML, is left out. */
export const plainName = (text: string): string => {
  const plain = text
    .normalize('NFC')
    .replace(/[^\p{L}\p{N} ._/()+-]+/gu, ' ')
    .replace(/-{2,}/g, '-')
    .replace(/\s+/g, ' ')
    .trim()
  const letters = [...plain]
  return letters.length === 0
    ? '?'
    : letters.length <= MAX_LABEL_LENGTH
      ? plain
      : `${letters.slice(0, MAX_LABEL_LENGTH - 1).join('')}…`
}

/** A diagram; GitHub draws it. `config`: YAML of mermaid's own settings, indented by two. */
export const diagram = (config: readonly string[], lines: readonly string[]): Block => {
  const { before, rows, after } = codeBlock('mermaid', ['---', 'config:', ...config, '---', ...lines])
  // A diagram that is cut is none.
  return { before: [...before, ...rows, ...after], rows: [], after: [] }
}
