import { describe, expect, it } from 'vitest'
import { NOTHING, type Part, summaryOf } from '../../script/lib/summary.js'

const part = (ok: boolean, results?: object): Part => ({
  name: 'unit',
  seconds: 61,
  ok,
  results: results && { ...NOTHING, ...results },
})

describe('the summary of script/test', () => {
  it.each([
    [
      'adds up the parts',
      [part(true), part(true, { passed: 9, skipped: 20 }), part(true, { passed: 2 })],
      '11 passed, 0 failed, 20 skipped',
      true,
    ],
    [
      'fails if a test fails',
      [part(false, { passed: 7, failed: 2 })],
      '7 passed, 2 failed, 0 skipped',
      false,
    ],
    [
      'fails if the setup of a suite fails',
      [part(false, { skipped: 30 })],
      '0 passed, 1 failed, 30 skipped',
      false,
    ],
    ['fails if a part fails without results', [part(false)], '0 passed, 1 failed, 0 skipped', false],
    [
      'fails if many tests were skipped',
      [part(true, { skipped: 21 })],
      '0 passed, 1 failed, 21 skipped',
      false,
    ],
  ])('%s', (_, parts, last, ok) => {
    const summary = summaryOf(parts)
    expect([summary.text.split('\n').at(-1), summary.ok]).toEqual([last, ok])
  })

  describe('with tests that this machine cannot run', () => {
    const explained = { ...part(true, { passed: 5, skipped: 300 }), skipReason: 'No root.' }

    it('passes, and gives each reason once', () => {
      const { text, ok } = summaryOf([explained, explained])
      expect(text).toMatch(/\n\nNo root\.\n10 passed, 0 failed, 600 skipped$/)
      expect(ok).toBe(true)
    })

    it('fails a strict run, which still allows a few other skips', () => {
      expect(summaryOf([explained], true).ok).toBe(false)
      expect(summaryOf([part(true, { skipped: 1 })], true).ok).toBe(true)
    })

    it('still fails if another part skips too many tests', () => {
      expect(summaryOf([explained, part(true, { skipped: 21 })]).ok).toBe(false)
    })
  })

  it('repeats the failures at the end of the log', () => {
    expect(summaryOf([part(false, { failed: 1, failures: ['a.test.ts > b: c'] })]).text).toContain(
      'a.test.ts > b: c',
    )
  })
})
