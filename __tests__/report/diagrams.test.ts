import { describe, expect, it } from 'vitest'
import { mermaidLabel } from '../../src/report/markdown.js'
import { renderSummary } from '../../src/report/summary.js'
import { diagramsIn } from './mermaid-parser.js'
import { OUTCOMES, rolledBackUpgrade, rolled } from './outcomes.js'

describe('the mermaid diagrams of the summary', () => {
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

  it('show a failure in red, followed by the rollback', () => {
    const [gantt = ''] = diagramsIn(renderSummary(rolledBackUpgrade()))
    expect(gantt).toContain('become healthy (failed) · 3.0 s :crit, ')
    expect(gantt).toContain('roll back · 2.5 s :done, ')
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
})

describe('text for a mermaid diagram label', () => {
  const cases: readonly [text: string, plain: string][] = [
    ['etcd-10.0.0.1', 'etcd-10.0.0.1'],
    ['a:b;c#d"e`f', 'a b c d e f'],
    ['--> x', '- x'],
    ['', '?'],
    ['<b>', 'b'],
    ['x'.repeat(50), `${'x'.repeat(39)}…`],
  ]
  it.each(cases)('is sanitized from %j to %j', (text, plain) => expect(mermaidLabel(text)).toBe(plain))
})
