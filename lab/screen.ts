/** A minimal terminal emulator. It supports only the escape sequences that our CLI writes. */

export const COLUMNS = 80

/** A piece of a line in one style. */
export interface Span {
  readonly text: string
  /** 1 is bold and 2 is faint, as in the sequence that selects it. 0 is neither. */
  readonly weight: number
  /** 30 to 37, or 0 for the terminal's own colour. */
  readonly colour: number
}

export type ScreenLine = readonly Span[]

type Style = Omit<Span, 'text'>

const PLAIN: Style = { weight: 0, colour: 0 }

const restyled = (style: Style, code: number): Style => {
  if (code === 0) return PLAIN
  if ([1, 2, 22].includes(code)) return { ...style, weight: code % 22 }
  if (code >= 30 && code <= 39) return { ...style, colour: code % 39 }
  throw new Error(`the style ${code} is not known`)
}

/** Joins neighbouring characters of one style. */
const joinSpans = (cells: readonly Span[]): ScreenLine =>
  cells.reduce<Span[]>((spans, cell) => {
    const last = spans.at(-1)
    return last?.weight === cell.weight && last.colour === cell.colour
      ? spans.with(-1, { ...last, text: last.text + cell.text })
      : [...spans, cell]
  }, [])

/** Returns the lines that stay on the screen, not yet wrapped. Throws for a sequence that it does not know. */
export const screenAfter = (written: string): readonly ScreenLine[] => {
  const lines: Span[][] = [[]]
  let column = 0
  let style = PLAIN
  // eslint-disable-next-line no-control-regex -- the escape character is meant
  for (const [text, numbers = '', command] of written.matchAll(/\x1b\[([\d;?]*)([A-Za-z])|[^]/gu)) {
    const line = lines.at(-1)!
    // A line that is longer than the screen is wide fills several rows.
    const rowStart = Math.floor(Math.max(column - 1, 0) / COLUMNS) * COLUMNS
    // Modes, such as that for pasting, show nothing.
    if (numbers.startsWith('?')) continue
    if (command === 'm') style = numbers.split(';').map(Number).reduce(restyled, style)
    else if (command === 'G') column = rowStart + Number(numbers || 1) - 1
    else if (command === 'K' || command === 'J') line.splice(numbers === '2' ? rowStart : column)
    else if (command !== undefined) throw new Error(`the sequence ${JSON.stringify(text)} is not known`)
    else if (text === '\r') column = rowStart
    else if (text === '\n') {
      lines.push([])
      column = 0
    } else {
      while (line.length < column) line.push({ ...PLAIN, text: ' ' })
      line[column++] = { ...style, text }
    }
  }
  return (lines.at(-1)!.length === 0 ? lines.slice(0, -1) : lines).map(joinSpans)
}

export const textOfLine = (line: ScreenLine): string => line.map(({ text }) => text).join('')
