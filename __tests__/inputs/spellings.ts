import * as fc from 'fast-check'

/** A format in which a person, a program or a spreadsheet writes a list. */
export interface Spelling {
  /** Wraps each item. */
  readonly item: (item: string) => string
  readonly between: string
  /** Wraps the whole list. */
  readonly whole: (list: string, items: readonly string[]) => string
  readonly lineEnd: string
}

/** The name appears in the report of a failing test. */
type Named<T> = readonly [name: string, value: T]

const ITEMS: readonly Named<Spelling['item']>[] = [
  ['plain', (item) => item],
  ['surrounding whitespace', (item) => `  ${item}\t`],
  ['non-breaking spaces', (item) => `\u00a0${item}\u3000`],
  ['invisible characters', (item) => `\u202a${item}\u200b`],
  ['a byte order mark', (item) => `\ufeff${item}`],
  ['double quotes', (item) => `"${item}"`],
  ['single quotes', (item) => `'${item}'`],
  ["a word processor's quotes", (item) => `“${item}”`],
  ['backquotes', (item) => `\`${item}\``],
]

const LINES: readonly Named<Spelling['item']>[] = [
  ['plain', (item) => item],
  ['a dash', (item) => `- ${item}`],
  ['a star', (item) => `* ${item}`],
  ['a comment', (item) => `${item} # rack A, see #12`],
  ['a comment line', (item) => `# Zürich\n${item}`],
  ['an empty line', (item) => `${item}\n \n`],
  ['an empty column', (item) => `${item},`],
  ["an empty column of Excel's", (item) => `${item};`],
]

const SEPARATORS = [',', ', ', ' ,', ';', '; ', '，', '、', '；', ',\n', '\n,', ' \n\n']

const WHOLES: readonly Named<Spelling['whole']>[] = [
  ['plain', (list) => list],
  ['surrounding whitespace', (list) => `\n\n  ${list}\n \n`],
  ['a byte order mark', (list) => `\ufeff${list}`],
  ['JSON', (_, items) => JSON.stringify(items)],
  ['JSON in lines', (_, items) => JSON.stringify(items, null, 2)],
  ["Terraform's set", (_, items) => `toset([\n${items.map((item) => `  "${item}",\n`).join('')}])`],
  ['YAML', (_, items) => `---\n${items.map((item) => `- ${item}\n`).join('')}...\n`],
  ['a Markdown code fence', (list) => `\`\`\`text\n${list}\n\`\`\`\n`],
  ['a title', (list) => `IP\n${list}`],
  ['a title and a column', (_, items) => `Name,Remark\n${items.map((item) => `${item},checked\n`).join('')}`],
  ['a heading', (list) => `Hosts of rack A\n\n${list}`],
  ["Excel's separator", (list) => `sep=;\n${list}`],
  ['folded lines', (list) => list.replaceAll('\n', ' ')],
]

const one = <T>(all: readonly Named<T>[]): fc.Arbitrary<Named<T>> => fc.constantFrom(...all)

/** A random combination of the formats, as a function that renders a list of items. */
export const anySpelling: fc.Arbitrary<(items: readonly string[]) => string> = fc
  .record({
    item: one(ITEMS),
    line: one(LINES),
    whole: one(WHOLES),
    between: fc.option(fc.constantFrom(...SEPARATORS), { nil: '\n' }),
    lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  })
  .map(({ item, line, whole, between, lineEnd }) => {
    // Line decorations, such as dashes and comments, apply only with one item per line.
    const written = (text: string): string => (between === '\n' ? line[1](item[1](text)) : item[1](text))
    const spelled = (items: readonly string[]): string =>
      whole[1](items.map(written).join(between), items).replaceAll('\n', lineEnd)
    return Object.assign(spelled, {
      [fc.toStringMethod]: () => JSON.stringify([item[0], line[0], whole[0], between, lineEnd]),
    })
  })
