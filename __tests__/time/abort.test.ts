import { describe, expect, it } from 'vitest'
import { pause, rejectIfLate, waitAtMost, untilAborted } from '../../src/time/abort.js'

const reason = new Error('enough')
const never = new Promise<never>(() => {})

describe('an abortable pause', () => {
  it('waits, with and without a signal', async () => {
    const start = performance.now()
    await pause(15)
    await pause(15, new AbortController().signal)
    expect(performance.now() - start).toBeGreaterThan(25)
  })

  it.each([
    ['before it starts', 0],
    ['while it waits', 10],
  ])('rejects with the abort reason if it is aborted %s', async (_, afterMs) => {
    const controller = new AbortController()
    if (afterMs === 0) controller.abort(reason)
    else setTimeout(() => controller.abort(reason), afterMs)
    await expect(pause(60_000, controller.signal)).rejects.toBe(reason)
  })
})

describe('waiting for work until a signal aborts', () => {
  it('passes on the result or the error of the work', async () => {
    const { signal } = new AbortController()
    const failure = new Error('no')
    expect(await untilAborted(Promise.resolve(7), signal)).toBe(7)
    expect(await untilAborted(Promise.resolve(7))).toBe(7)
    await expect(untilAborted(Promise.reject(failure), signal)).rejects.toBe(failure)
    await expect(untilAborted(Promise.reject(failure))).rejects.toBe(failure)
  })

  it('stops waiting on abort, and ignores a later failure of the work', async () => {
    const controller = new AbortController()
    let fail: (error: Error) => void = () => {}
    const waiting = untilAborted(new Promise((_, reject) => (fail = reject)), controller.signal)
    controller.abort(reason)
    await expect(waiting).rejects.toBe(reason)
    fail(new Error('late'))
    await expect(untilAborted(never, controller.signal)).rejects.toBe(reason)
  })
})

describe('waiting for work with a time limit', () => {
  it('returns after the time limit at the latest, and passes on a failure', async () => {
    expect(await waitAtMost(never, 10)).toBeUndefined()
    expect(await waitAtMost(Promise.resolve(7), 60_000)).toBe(7)
    await expect(waitAtMost(Promise.reject(reason), 60_000)).rejects.toBe(reason)
  })

  it('distinguishes a timeout from a result that is undefined', async () => {
    await expect(rejectIfLate(never, 10)).rejects.toThrow('no answer within')
    expect(await rejectIfLate(Promise.resolve(undefined), 60_000)).toBeUndefined()
  })
})
