/** Plain-text tables that fit a standard terminal. */

export const TABLE_WIDTH = 80
const INDENT = '  '

/**
 * Aligns rows below a heading. If the table is too wide, the gap between columns shrinks. If that is not
 * enough, each row continues on indented lines. No cell is truncated, because users copy names from it.
 */
export const alignedColumns = (
  heading: readonly string[],
  cells: readonly (readonly string[])[],
  maxWidth = TABLE_WIDTH,
): readonly string[] => {
  if (cells.length === 0) return []
  const rows = [heading, ...cells]
  const widths = heading.map((_, at) => rows.reduce((width, row) => Math.max(width, row[at]!.length), 0))
  const gap = columnsByLine(widths, 1, maxWidth).length < columnsByLine(widths, 2, maxWidth).length ? 1 : 2
  const lines = columnsByLine(widths, gap, maxWidth)
  return rows.flatMap((row) =>
    lines.map((columns, index) => {
      const text = columns.map((at) => row[at]!.padEnd(widths[at]!)).join(' '.repeat(gap))
      return (index === 0 ? text : INDENT + text).trimEnd()
    }),
  )
}

const columnsByLine = (
  widths: readonly number[],
  gap: number,
  maxWidth: number,
): readonly (readonly number[])[] => {
  const lines: number[][] = []
  let used = 0
  widths.forEach((width, at) => {
    used += gap + width
    if (at === 0 || used > maxWidth) {
      used = (at === 0 ? 0 : INDENT.length) + width
      lines.push([])
    }
    lines.at(-1)!.push(at)
  })
  return lines
}
