import { marked, type Token, type Tokens } from 'marked'
import { expect } from 'vitest'
import { renderSummary } from '../../src/report/summary.js'
import { diagramsIn } from './mermaid-parser.js'
import { rolledBackUpgrade, rolled } from './outcomes.js'
import { problemsOfKind } from './samples.js'

const walk = (tokens: readonly Token[]): readonly Token[] =>
  tokens.flatMap((token): readonly Token[] => {
    const cells =
      token.type === 'table'
        ? [...(token as Tokens.Table).header, ...(token as Tokens.Table).rows.flat()]
        : []
    const inside = [
      ...('tokens' in token ? (token.tokens ?? []) : []),
      ...(token.type === 'list' ? (token as Tokens.List).items : []),
      ...cells.flatMap((cell) => cell.tokens),
    ]
    return [token, ...walk(inside)]
  })

const HEADINGS = /^(?:Problems|Warnings|Notes|Checks|Commits, ms|Snapshot|Plan|Changes|Space|Members)$/

/** Asserts that a page contains only our own markup, whatever text was inserted into it. */
export const expectHarmless = (page: string): void => {
  const tokens = walk(marked.lexer(page))
  const html = tokens.filter(({ type }) => type === 'html').map(({ raw }) => raw.trim())
  for (const raw of html) {
    const tags = raw.match(/<[^>]*>/g) ?? []
    expect(tags.filter((tag) => !/^<(?:\/?(?:details|summary|b)|!-- --)>$/.test(tag))).toEqual([])
  }
  const opened = html.join('\n').match(/<details>/g)?.length ?? 0
  expect(html.join('\n').match(/<\/details>/g)?.length ?? 0).toBe(opened)
  expect(tokens.filter(({ type }) => type === 'link' || type === 'image')).toEqual([])
  const texts = tokens.filter(({ type }) => type === 'text').map(({ raw }) => raw)
  expect([...texts, ...html].filter((raw) => /(?<!\w)(?:@|&#64;)\w/.test(raw))).toEqual([])
  const headings = tokens.filter(({ type }) => type === 'heading') as Tokens.Heading[]
  expect(headings[0]?.depth).toBe(2)
  for (const { text } of headings.slice(1)) expect(text).toMatch(HEADINGS)
  // Every table is parsed as a table.
  const tables = tokens.filter(({ type }) => type === 'table')
  expect(tables.length).toBe(page.match(/^\| (?:--- \| ?)+$/gm)?.length ?? 0)
  expect(tokens.filter(({ type, raw }) => type === 'paragraph' && raw.startsWith('|'))).toEqual([])
  // Every mermaid block is one that we generated.
  const code = tokens.filter(({ type }) => type === 'code') as Tokens.Code[]
  const drawn = code.filter(({ lang }) => lang === 'mermaid')
  expect(drawn.every(({ text }) => /^gantt$/m.test(text))).toBe(true)
  expect(code.every(({ lang }) => ['mermaid', 'diff', 'text'].includes(lang ?? ''))).toBe(true)
  expect(tokens.filter(({ type }) => type === 'hr' || type === 'blockquote' || type === 'del')).toEqual([])
}

/** A line of text that is repeated `many` times. */
export interface Lines {
  readonly text: string
  readonly many: number
}

/** Asserts that the page of a run with these lines in all its lists is well-formed and below 1 MiB. */
export const expectBounded = (a: Lines, b: Lines, c: Lines): void => {
  const lines = ({ text, many }: Lines) => Array<string>(many).fill(text)
  const base = rolledBackUpgrade()
  const items = lines(a).map((reason) => ({ member: 'm', reason }))
  const stages = [{ kind: 'correct' as const, items }]
  const files = lines(b).map((path) => ({ member: 'm', path, before: '', after: '', diff: lines(c) }))
  const page = renderSummary({
    ...base,
    failure: { what: 'it failed', each: lines(c) },
    warnings: lines(a),
    plan: { ...base.plan!, kind: 'ready', stages, files: files.slice(0, 200), notes: lines(b) },
    phases: [
      ...base.phases!,
      ...rolled(7).phases!,
      ...lines(b).map((member) => ({ ...base.phases![3]!, member })),
    ],
    verdict: { ...rolled(3).verdict!, problems: problemsOfKind('down', lines(b)), notes: lines(c) },
  })
  expect(Buffer.byteLength(page)).toBeLessThan(1024 * 1024)
  expect(page.split('\n')[0]).toMatch(/^## ❌/)
  expect(page).toContain('**Failed:** it failed')
  expectHarmless(page)
  expect(diagramsIn(page).every((text) => text.length < 50_000)).toBe(true)
}
