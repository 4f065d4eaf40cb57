import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { mermaidLabel } from '../../src/report/markdown.js'
import { renderSummary } from '../../src/report/summary.js'
import { IS_LONG_RUN } from '../long.js'
import { diagramsIn, parseDiagram } from './mermaid-parser.js'
import { OUTCOMES, reverted, rolled, spansOf } from './outcomes.js'

describe('the mermaid diagrams of the summary', () => {
  it.each(Object.keys(OUTCOMES))('are valid for %s', async (name) => {
    for (const text of diagramsIn(renderSummary(OUTCOMES[name]!))) {
      expect((await parseDiagram(text)).kind).toBe('gantt')
      // mermaid refuses longer texts.
      expect(text.length).toBeLessThan(50_000)
    }
  })

  it.each(['a plan', 'health that passed', 'health that failed', 'commit latencies', 'nothing to do'])(
    'are omitted if no member was changed: %s',
    (name) => expect(diagramsIn(renderSummary(OUTCOMES[name]!))).toEqual([]),
  )

  it('come after the "What changed" section', () => {
    const page = renderSummary(rolled(3))
    expect(page.indexOf('<b>What changed</b>')).toBeGreaterThan(0)
    expect(page.indexOf('<b>What changed</b>')).toBeLessThan(page.indexOf('```mermaid'))
  })

  it('are collapsed', () =>
    expect(renderSummary(rolled(3))).toContain('<summary><b>Timeline</b></summary>\n\n```mermaid'))

  it("show one bar with the duration of each member's change", async () => {
    const [gantt = ''] = diagramsIn(renderSummary({ ...rolled(3), phases: spansOf(['a', 'b', 'a']) }))
    const { tasks } = await parseDiagram(gantt)
    expect([...new Set(tasks.map(({ section }) => section))]).toEqual(['Run', 'Members'])
    expect(tasks.filter(({ section }) => section === 'Members').map(({ name, ms }) => [name, ms])).toEqual([
      ['a · 8.2 s', 8230],
      ['b · 8.2 s', 8230],
      ['a · 8.2 s', 8230],
    ])
  })

  it('show a failure in red, followed by the rollback', async () => {
    const [gantt = ''] = diagramsIn(renderSummary(reverted()))
    expect(gantt).toContain('become healthy (failed) · 3.0 s :crit, ')
    expect(gantt).toContain('roll back · 2.5 s :done, ')
    expect((await parseDiagram(gantt)).tasks.at(-1)?.name).toBe('roll back · 2.5 s')
  })

  it('keep failures when rows are omitted to limit the size', () => {
    const spans = Array.from({ length: 300 }, (_, at) => ({
      member: `m${at}`,
      phase: 'soak' as const,
      from: at,
      to: at + 6,
      ok: at !== 250,
    }))
    const [gantt = ''] = diagramsIn(renderSummary({ ...rolled(1), phases: spans }))
    expect(gantt.split('\n').length).toBeLessThan(130)
    expect(gantt).toMatch(/m250 .*\n {2}soak \(failed\)/)
  })

  it('are valid with any member name and label', async () => {
    const name = fc.oneof(
      fc.string({ unit: 'binary', minLength: 1, maxLength: 60 }),
      fc.constantFrom(
        'end',
        'section x',
        '%%{init: {}}%%',
        '--- ',
        '"]',
        'click a',
        'a:b;c#d',
        'title',
        '\n```\n',
        '`',
      ),
    )
    await fc.assert(
      fc.asyncProperty(name, name, async (member, label) => {
        const base = rolled(3)
        const page = renderSummary({
          ...base,
          phases: base.phases!.map((span) => ({ ...span, member: span.member && member })),
          timings: base.timings.map((timing) => ({ ...timing, label })),
        })
        const diagrams = diagramsIn(page)
        expect(diagrams).toHaveLength(1)
        const kinds = await Promise.all(diagrams.map(parseDiagram))
        expect(kinds.map(({ kind }) => kind)).toEqual(['gantt'])
        expect(kinds[0]!.tasks).toHaveLength(2 + 1)
      }),
      { numRuns: IS_LONG_RUN ? 60 : 20 },
    )
  })
})

describe('mermaidLabel', () => {
  const cases: readonly [text: string, plain: string][] = [
    ['etcd-10.0.0.1', 'etcd-10.0.0.1'],
    ['a:b;c#d"e`f', 'a b c d e f'],
    ['--> x', '- x'],
    ['', '?'],
    ['<b>', 'b'],
    ['x'.repeat(50), `${'x'.repeat(39)}…`],
  ]
  it.each(cases)('converts %j to %j', (text, plain) => expect(mermaidLabel(text)).toBe(plain))
})
