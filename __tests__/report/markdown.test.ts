import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { block, escapeMarkdown, layOut, list, type Piece, table } from '../../src/report/markdown.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderSummary } from '../../src/report/summary.js'
import { IS_LONG_RUN } from '../long.js'
import { expectBounded, expectHarmless } from './harmless.js'
import { OUTCOMES } from './outcomes.js'

/** Replaces every string that may come from hosts or inputs. Keeps our own keywords and numbers. */
const tainted = (value: unknown, taint: () => string, key = ''): unknown => {
  if (typeof value === 'string') return OURS.has(key) ? value : taint()
  if (Array.isArray(value)) return value.map((item) => tainted(item, taint, key))
  if (value === null || typeof value !== 'object') return value
  return Object.fromEntries(Object.entries(value).map(([name, of]) => [name, tainted(of, taint, name)]))
}
const OURS = new Set(['operation', 'kind', 'phase', 'parts', 'startedAt'])

const hostile = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.constantFrom(
    '<script>alert(1)</script>',
    '</details><img src=x onerror=y>',
    '[a](javascript:x)',
    '![a](http://evil.example/x.png)',
    'see https://evil.example or www.evil.example, a@evil.example',
    '\n\n# head\n',
    '| a | b |\n|---|---|',
    '\n```\n\n# out of the block\n```mermaid\ngraph',
    '<!-- ',
    '```',
    '`````',
    '<a href="x">',
    '&lt;b&gt; &#60;b&#62;',
    '    indented',
    '- item\n1. one',
    '***',
    '[x]: http://evil.example',
    '$$\\href{x}{y}$$',
    '@octocat #1 :tada:',
    '~~~\n',
    '<https://evil.example>',
    '\\',
  ),
)

describe('the summary page', () => {
  it('never renders text from hosts or inputs as markup', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...Object.values(OUTCOMES)),
        fc.array(hostile, { minLength: 1 }),
        (of, texts) => {
          let at = 0
          const taint = () => texts[at++ % texts.length]!
          expectHarmless(renderSummary(tainted(of, taint) as Outcome))
        },
      ),
      { numRuns: IS_LONG_RUN ? 200 : 80 },
    )
  })

  // slow/large-summaries.test.ts tries larger ones.
  it('stays below 1 MiB and well-formed if the results are larger', () => {
    const few = { text: '| |', many: 30 }
    expectBounded(few, few, { text: 'x'.repeat(3000), many: 400 })
  })
})

describe('fitting Markdown into a size limit', () => {
  const ten = table(
    ['a'],
    Array.from({ length: 10 }, (_, at) => [`row ${at}`]),
  )

  it('separates blocks with a blank line, and omits nothing if everything fits', () => {
    expect(layOut([block('one'), list(['two']), { title: 'more', pieces: [block('three')] }], 10_000)).toBe(
      'one\n\n- two\n\n<details>\n<summary>more</summary>\n\nthree\n\n</details>\n',
    )
  })

  it('truncates between rows, reports how many are omitted, and closes open tags', () => {
    const page = layOut([{ title: 'fold', pieces: [ten] }, block('end')], 460)
    expect(page).toMatch(
      /\| row \d \|\n\n… and \d more\.\n\n<\/details>\n\nend\n\n\*Some of this was left out/,
    )
    expect(Buffer.byteLength(page)).toBeLessThanOrEqual(460)
  })

  it('omits a block that does not fit, and continues with smaller ones', () => {
    expect(layOut([block('x'.repeat(500)), block('small')], 400)).toMatch(/^small\n\n\*Some/)
  })

  it('never exceeds the size limit', async () => {
    const piece = fc.constantFrom<Piece>(ten, block('ü'.repeat(30)), {
      title: 't',
      pieces: [ten, block('y')],
    })
    await fc.assert(
      fc.property(fc.array(piece), fc.integer({ min: 200, max: 2000 }), (pieces, most) => {
        expect(Buffer.byteLength(layOut(pieces, most))).toBeLessThanOrEqual(most + 1)
      }),
    )
  })
})

describe('a Markdown table', () => {
  it('keeps its columns and rows whatever is in the cells', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ unit: 'binary' }), fc.string()), { minLength: 1 }),
        (body) => {
          const { before, rows, after } = table(['a', 'b'], body)
          expect(rows.length).toBe(body.length)
          for (const line of [...before, ...rows, ...after]) {
            expect(line).not.toMatch(/[\n\r]/)
            expect(line.split('|').length).toBe(4)
          }
        },
      ),
    )
  })
})

describe('escapeMarkdown', () => {
  it('splits mentions and issue numbers, which GitHub finds even in character references', () => {
    expect(escapeMarkdown('@octocat a/b#1 GH-2 root@host')).toBe(
      '&#64;<!-- -->octocat a/b&#35;<!-- -->1 GH-<!-- -->2 root&#64;host',
    )
  })

  it('returns the original text once character references are decoded', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), hostile), (text) => {
        const read = escapeMarkdown(text)
          .replaceAll('<!-- -->', '')
          .replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
        expect(read).toBe(text.replace(/\s+/gu, ' ').trim())
      }),
    )
  })
})
