/**
 * Replaces the text between a page's markers `<!-- NAME: MADE -->` and `<!-- /NAME -->`. `made` describes the
 * source of the text. Throws if a marker is missing.
 */
export const between = (page: string, name: string, made: string, content: string): string => {
  const [start, end] = [`<!-- ${name}: ${made} -->`, `<!-- /${name} -->`]
  const [from, to] = [page.indexOf(start), page.indexOf(end)]
  if (from < 0 || to < from) throw new Error(`there is no ${start} ... ${end} in the page`)
  // The formatter would pad every cell to the width of the longest one.
  const ignored = `<!-- prettier-ignore-start -->\n\n${content}\n\n<!-- prettier-ignore-end -->`
  return `${page.slice(0, from + start.length)}\n\n${ignored}\n\n${page.slice(to)}`
}

/** Renders a Markdown table. Whitespace inside a cell collapses to one space. */
export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [row(head), row(head.map(() => '---')), ...rows.map(row)].join('\n')

const row = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.trim().replaceAll('|', '\\|').replace(/\s+/g, ' ')).join(' | ')} |`
