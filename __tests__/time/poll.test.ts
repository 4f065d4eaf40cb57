import { describe, expect, it } from 'vitest'
import { pollEach, pollUntil } from '../../src/time/poll.js'

const PATIENT = { timeoutMs: 60_000, everyMs: 1 }
const counter = () => {
  let looks = 0
  return () => Promise.resolve(++looks)
}

describe('polling until a condition holds', () => {
  it('returns the awaited result, and reports the earlier ones to onWaiting', async () => {
    const before: number[] = []
    const onWaiting = (looks: number) => void before.push(looks)
    expect(await pollUntil(counter(), (looks) => looks === 3, { ...PATIENT, onWaiting })).toBe(3)
    expect(before).toEqual([1, 2])
  })

  it('polls once even with a zero timeout', async () => {
    expect(await pollUntil(counter(), () => false, { ...PATIENT, timeoutMs: 0 })).toBe(1)
  })

  it('rejects with the abort reason', async () => {
    const reason = new Error('cancelled')
    const signal = AbortSignal.abort(reason)
    await expect(pollUntil(counter(), () => false, { ...PATIENT, signal })).rejects.toBe(reason)
  })
})

describe('polling several items', () => {
  it('polls only the items that are not done yet', async () => {
    const asked: number[] = []
    const isDone = (needs: number) => {
      asked.push(needs)
      return Promise.resolve(asked.filter((one) => one === needs).length === needs)
    }
    expect(await pollEach([1, 3, 2], isDone, PATIENT)).toEqual([])
    expect(asked).toEqual([1, 3, 2, 3, 2, 3])
  })

  it('returns the unfinished items on timeout', async () => {
    const isDone = (name: string) => Promise.resolve(name === 'a')
    expect(await pollEach(['a', 'b'], isDone, { ...PATIENT, timeoutMs: 0 })).toEqual(['b'])
  })
})
