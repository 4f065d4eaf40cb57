/** Draws commands and their screens as one SVG, in which the text stays text. */
import type { Scene, Scenes } from '../../lab/first-day.js'
import { COLUMNS, type ScreenLine, type Span, textOfLine } from '../../lab/screen.js'

/** Sizes in pixels. A character of a monospaced font is about 0.6 of the font's size wide. */
const FONT = 13
const CELL = 7.86
const LINE = 17
const MARGIN = 16

const FOREGROUND = '#e6edf3'
const FAINT = '#9198a1'
const COLOURS: Readonly<Record<number, string>> = {
  31: '#ff7b72',
  32: '#3fb950',
  33: '#d29922',
  36: '#39c5cf',
}

/** Returns the characters of a line from `start` up to `end`, with their styles. */
const sliceLine = (line: ScreenLine, start: number, end = Infinity): ScreenLine =>
  line.flatMap((span, at) => {
    const offset = textOfLine(line.slice(0, at)).length
    const text = span.text.slice(Math.max(start - offset, 0), Math.max(end - offset, 0))
    return text === '' ? [] : [{ ...span, text }]
  })

/** Breaks a long line between words. A terminal would break it at its edge, even inside an address. */
export const wrapLine = (line: ScreenLine): readonly ScreenLine[] => {
  const text = textOfLine(line)
  if (text.length <= COLUMNS) return [line]
  const space = text.lastIndexOf(' ', COLUMNS)
  const [end, next] = space > text.search(/\S/) ? [space, space + 1] : [COLUMNS, COLUMNS]
  return [sliceLine(line, 0, end), ...wrapLine(sliceLine(line, next))]
}

const drawSpan = ({ text, weight, colour }: Span): string => {
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
  const fill = COLOURS[colour] ?? (weight === 2 ? FAINT : undefined)
  const style = `${fill ? ` fill="${fill}"` : ''}${weight === 1 ? ' font-weight="bold"' : ''}`
  return style === '' ? escaped : `<tspan${style}>${escaped}</tspan>`
}

/** Keeps the lines that the patterns match, which may span several, and marks each gap. */
const abridged = ({ typed, screen }: Scene, ...patterns: readonly RegExp[]): Scene => {
  const text = screen.map(textOfLine).join('\n')
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length - 1
  const isKept = screen.map(() => false)
  for (const pattern of patterns) {
    const matches = [...text.matchAll(new RegExp(pattern, 'gm'))]
    if (matches.length === 0) throw new Error(`${typed} has printed nothing like ${String(pattern)}`)
    for (const { 0: match, index } of matches)
      isKept.fill(true, lineAt(index), lineAt(index + match.length) + 1)
  }
  const mark = [{ text: '…', weight: 2, colour: 0 }]
  return {
    typed,
    screen: screen.flatMap((line, at) => (isKept[at] ? [line] : isKept[at - 1] === false ? [] : [mark])),
  }
}

/** Returns the SVG of a terminal in which these commands have run. It is dark in both of GitHub's themes. */
const terminalPicture = (scenes: readonly Scene[]): string => {
  const rows = scenes
    .flatMap(({ typed, screen }) => [[{ text: `$ ${typed}`, weight: 1, colour: 36 }], ...screen])
    .flatMap(wrapLine)
  const [width, height] = [Math.ceil(COLUMNS * CELL) + 2 * MARGIN, rows.length * LINE + 2 * MARGIN]
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<rect width="100%" height="100%" rx="6" fill="#0d1117"/>`,
    `<g font-family="Menlo,Consolas,'DejaVu Sans Mono',monospace" font-size="${FONT}" fill="${FOREGROUND}">`,
    ...rows.map(
      (row, index) =>
        `<text x="${MARGIN}" y="${MARGIN + FONT + index * LINE}" xml:space="preserve">${row.map(drawSpan).join('')}</text>`,
    ),
    '</g>',
    '</svg>',
    '',
  ].join('\n')
}

const PLAN_STEPS =
  /^== Plan|^ {2}(?:Version|Cluster now|To go back|Restarts|Quorum|\d\. |(?: {3})?[-+~] ).*(?:\n {4,}(?:->|[^-+\s]).*)*/
const QUESTION = /^Plan for[^]*?\[y\/N\]/
const RESTARTS = /^\S+: stopped at[^]*?\)(?:;[^]*?\d\sm?s$)?/

/** Returns the picture on the README's first screen: a new user's first commands, with their main lines. */
export const firstDayPicture = (day: Scenes): string =>
  terminalPicture([
    abridged(day.init, /^(?:Name of|Addresses|Upload encrypted backups)/),
    abridged(day.create, QUESTION, /^Created cluster[^]*/),
    abridged(day.status, /^(?:MEMBER|etcd-)/),
    day.edit,
    abridged(day.upgrade, PLAN_STEPS, /^Do this\?/, RESTARTS, /^Upgraded[^]*/),
  ])
