import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { renderSummary } from '../../src/report/summary.js'
import { IS_LONG_RUN } from '../long.js'
import { diagramsIn, parseDiagram } from '../report/mermaid-parser.js'
import { OUTCOMES, rolledBackUpgrade, rolled, spansOf } from '../report/outcomes.js'

describe('the diagrams of the summary, parsed by mermaid,', () => {
  it.each(Object.keys(OUTCOMES))('are valid for %s', async (name) => {
    for (const text of diagramsIn(renderSummary(OUTCOMES[name]!))) {
      expect((await parseDiagram(text)).kind).toBe('gantt')
      // mermaid refuses longer texts.
      expect(text.length).toBeLessThan(50_000)
    }
  })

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

  it('end with the rollback after a failure', async () => {
    const [gantt = ''] = diagramsIn(renderSummary(rolledBackUpgrade()))
    expect((await parseDiagram(gantt)).tasks.at(-1)?.name).toBe('roll back · 2.5 s')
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
      fc.property(name, name, async (member, label) => {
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
