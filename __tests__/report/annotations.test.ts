import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { limitedAnnotations, failureDetails } from '../../src/report/annotations.js'

const shownOf = (messages: readonly string[]): readonly string[] => {
  const shown: string[] = []
  const { add, end } = limitedAnnotations((message) => void shown.push(message))
  messages.forEach(add)
  end()
  return shown
}
const numbered = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `warning ${index + 1}`)

describe('the limit on the number of CI annotations', () => {
  it.each([0, 1, 9, 10])('lets all of %d messages through unchanged', (count) => {
    expect(shownOf(numbered(count))).toEqual(numbered(count))
  })

  it('merges the excess messages into the last annotation', () => {
    const shown = shownOf(numbered(12))
    expect(shown).toHaveLength(10)
    expect(shown.at(-1)).toBe('3 more:\n- warning 10\n- warning 11\n- warning 12')
  })

  it('deduplicates messages', () => expect(shownOf(['a', 'a', 'b'])).toEqual(['a', 'b']))

  it('shows messages within the limit immediately, and never twice', () => {
    const shown: string[] = []
    const { add, end, all } = limitedAnnotations((message) => void shown.push(message), 2)
    add('a')
    expect(shown).toEqual(['a'])
    add('b')
    end()
    end()
    expect(shown).toEqual(['a', 'b'])
    expect(all).toEqual(['a', 'b'])
  })

  it('is never exceeded, and loses no message', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 60 }), (count) => {
        const shown = shownOf(numbered(count))
        expect(shown.length).toBeLessThanOrEqual(10)
        const text = `${shown.join('\n')}\n`
        for (const message of numbered(count)) expect(text).toContain(`${message}\n`)
      }),
    )
  })
})

const details = (status: string, journal: string) =>
  failureDetails({ member: 'etcd-1', serviceName: 'etcd', status, journal })

describe('the service status and journal of a failed member in the log', () => {
  it('appear under the systemctl and journalctl commands that printed them', () => {
    expect(details('● etcd.service\n   Active: failed\n', 'bind: address already in use\n')).toEqual([
      'systemctl status etcd on etcd-1:',
      '  | ● etcd.service',
      '  |    Active: failed',
      'journalctl -u etcd on etcd-1, last lines:',
      '  | bind: address already in use',
    ])
  })

  it('include only the last lines of a long journal', () => {
    const lines = details('', Array.from({ length: 200 }, (_, index) => `line ${index}`).join('\n'))
    expect(lines).toContain('  | line 199')
    expect(lines).toContain('  | line 150')
    expect(lines).not.toContain('  | line 149')
    expect(lines).toContain('  | (no output)')
  })

  const steering: readonly [name: string, line: string, shown: string][] = [
    ['a workflow command', '::set-output name=x::y', '  | {U+003A}:set-output name=x::y'],
    ['a workflow command after a carriage return', 'a\r::error::b', '  | a{U+000D}::error::b'],
    ['a legacy workflow command', 'x ##[add-mask]e', '  | x ##{U+005B}add-mask]e'],
    [
      'a legacy workflow command hidden by color codes',
      'x #\u001b[1m#[add-mask]e',
      '  | x ##{U+005B}add-mask]e',
    ],
    ['cursor movement codes', 'a\u001b[2Kb\u009b1A', '  | a{U+001B}[2Kb{U+009B}1A'],
    ['a right-to-left override', 'a\u202eb', '  | a{U+202E}b'],
    ['colours', '\u001b[31mred\u001b[0m', '  | red'],
  ]
  it.each(steering)('are printed harmlessly if they contain %s', (_, line, shown) => {
    expect(details(line, '')[1]).toBe(shown)
  })
})
