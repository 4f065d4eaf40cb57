/** A piece of a page that can be shortened only by dropping `rows`. */
export interface Block {
  readonly before: readonly string[]
  readonly rows: readonly string[]
  readonly after: readonly string[]
}

/** Pieces that are collapsed under a title. A fold without content is omitted. */
export interface Fold {
  /** The title as HTML, escaped already. */
  readonly title: string
  readonly pieces: readonly Piece[]
}

export type Piece = Block | Fold

/** Returns a block of lines that are never split. */
export const block = (...lines: readonly string[]): Block => ({ before: lines, rows: [], after: [] })

const LEFT_OUT = '*Some of this was left out to keep the page small; the report holds all of it.*'

/**
 * Joins blocks and collapsible sections into a markdown page of at most `maxBytes` of UTF-8, with a note if
 * anything was left out. Code blocks and sections are always closed.
 */
export const layOut = (pieces: readonly Piece[], maxBytes: number): string => {
  const { lines, isWhole } = fitPieces(pieces, maxBytes - byteSize(['', LEFT_OUT]))
  return `${[...lines, ...(isWhole ? [] : ['', LEFT_OUT])].join('\n').replace(/^\n+/, '')}\n`
}

interface LaidOut {
  readonly lines: readonly string[]
  readonly isWhole: boolean
}

/**
 * Renders blocks and collapsible sections within `maxBytes`. Each gets at most half of the remaining space,
 * so that later ones get some too.
 */
const fitPieces = (pieces: readonly Piece[], maxBytes: number): LaidOut => {
  const all: LaidOut[] = []
  let left = maxBytes
  for (const piece of pieces) {
    const laid = 'pieces' in piece ? fitFold(piece, left / 2) : fitBlock(piece, left / 2)
    all.push(laid)
    left -= byteSize(laid.lines)
  }
  return { lines: all.flatMap(({ lines }) => lines), isWhole: all.every(({ isWhole }) => isWhole) }
}

const fitFold = ({ title, pieces }: Fold, maxBytes: number): LaidOut => {
  const head = ['', '<details>', `<summary>${title}</summary>`]
  const tail = ['', '</details>']
  const inside = fitPieces(pieces, maxBytes - byteSize([...head, ...tail]))
  if (inside.lines.length === 0) return inside
  return { lines: [...head, ...inside.lines, ...tail], isWhole: inside.isWhole }
}

/** Fits a block into `maxBytes`, counting the rows left out. No lines if even its frame is too large. */
const fitBlock = ({ before, rows, after }: Block, maxBytes: number): LaidOut => {
  const more = ['', `… and ${rows.length} more.`]
  let bytesLeft = maxBytes - byteSize(['', ...before, ...after, ...more])
  if (bytesLeft < 0) return { lines: [], isWhole: false }
  const kept: string[] = []
  for (const row of rows) {
    bytesLeft -= byteSize([row])
    if (bytesLeft < 0) break
    kept.push(row)
  }
  const dropped = rows.length - kept.length
  const lines = ['', ...before, ...kept, ...after]
  if (dropped === 0) return { lines, isWhole: true }
  return { lines: [...lines, '', `… and ${dropped} more.`], isWhole: false }
}

/** Returns the size of lines in UTF-8, including their line ends. */
const byteSize = (lines: readonly string[]): number =>
  lines.reduce((bytes, line) => bytes + Buffer.byteLength(line) + 1, 0)

/** The length limit of a cell or paragraph. Text from hosts can have any length. */
const MAX_LENGTH = 2000

/**
 * Escapes text for a table cell or paragraph. Anything that GitHub would read as markdown, HTML, a link or a
 * mention becomes a character reference. Line ends become spaces, and very long text is truncated.
 */
export const escapeMarkdown = (text: string): string =>
  // A table row is split at pipes before anything else is read, even inside code: references are safe
  // everywhere.
  truncateWithEllipsis(text, MAX_LENGTH)
    .replace(/\s+/gu, ' ')
    .trim()
    // `$` begins a formula, `:` an emoji or, before `//`, the rest of an address.
    .replace(/[&<>|`*_[\]~#\\@$]|:(?=\S)|(?<=\bwww)\.|^[-+=](?=\s|$|[-=])|^\d+(?=[.)](?:\s|$))/giu, (sign) =>
      [...sign].map((letter) => `&#${letter.codePointAt(0)};`).join(''),
    )
    // GitHub finds mentions and issue numbers after it has decoded references, but not across an HTML
    // comment: https://github.com/github/cmark-gfm/issues/181
    .replace(/(?<!\w)&#64;(?=\w)|(?:&#35;|\bGH-)(?=\d)/gi, '$&<!-- -->')

/** Shortens a text with an ellipsis, without splitting a surrogate pair. */
const truncateWithEllipsis = (text: string, max: number): string =>
  text.length <= max ? text : `${text.slice(0, max).replace(/[\ud800-\udbff]$/, '')}…`

/** Returns a table with escaped cells, which can be shortened between rows. */
export const table = (head: readonly string[], body: readonly (readonly string[])[]): Block => ({
  before: [tableRow(head), `|${' --- |'.repeat(head.length)}`],
  rows: body.map(tableRow),
  after: [],
})

const tableRow = (cells: readonly string[]): string => `| ${cells.map(escapeMarkdown).join(' | ')} |`

export const list = (items: readonly string[]): Block => ({
  before: [],
  rows: items.map((item) => `- ${escapeMarkdown(item)}`),
  after: [],
})

/**
 * Returns a code block whose fence is longer than any run of backticks in the lines. Very long lines are
 * truncated, and line ends within a line become spaces.
 */
export const codeBlock = (language: string, lines: readonly string[]): Block => {
  const rows = lines.map((line) =>
    truncateWithEllipsis(line, MAX_LENGTH).replace(/[\r\n\u2028\u2029]+/g, ' '),
  )
  const longest = rows
    .flatMap((row) => row.match(/`+/g) ?? [])
    .reduce((max, { length }) => Math.max(max, length), 2)
  const fence = '`'.repeat(longest + 1)
  return { before: [`${fence}${language}`], rows, after: [fence] }
}

/** Longest name in a chart. */
const MAX_LABEL_LENGTH = 40

/** Returns a short label that is safe anywhere in a mermaid diagram: without mermaid or HTML syntax. */
export const mermaidLabel = (text: string): string => {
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

/** Returns a mermaid diagram for GitHub to draw. `config` is mermaid's YAML settings, indented by two. */
export const mermaidDiagram = (config: readonly string[], lines: readonly string[]): Block => {
  const { before, rows, after } = codeBlock('mermaid', ['---', 'config:', ...config, '---', ...lines])
  // A diagram has no `rows`, because a shortened one would be invalid.
  return { before: [...before, ...rows, ...after], rows: [], after: [] }
}
