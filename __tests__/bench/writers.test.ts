import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { startOfLongestGap, type Write, writeFast, writeFigures } from '../../bench/writers.js'

const ok = (endedAt: number, term: number): Write => ({ key: '', startedAt: endedAt - 1, endedAt, term })
const failed = (startedAt: number, ms: number, error = 'timed out'): Write => ({
  key: '',
  startedAt,
  endedAt: startedAt + ms,
  error,
})

/** The leader changes between 3000 and 3040 ms. A member that lags answers once more in the old term. */
const PROGRESS = [ok(1000, 2), ok(3000, 2), ok(3040, 3), ok(3041, 2), ok(3042, 3), ok(9000, 3)]
const runWith = (...failures: Write[]) => ({
  startedAt: 0,
  stoppedAt: 9500,
  writes: [...failures, ...PROGRESS],
})

it('attributes to a leader change only the failed writes that began close to it', () => {
  const run = runWith(failed(3001, 1, 'dropped'), failed(3002, 7000), failed(500, 7000), failed(6000, 1))
  expect(writeFigures(run)).toMatchObject({
    written: 6,
    failed: 4,
    hung: 2,
    leaderChanges: 1,
    atLeaderChange: { failed: 2, hung: 1 },
    errors: ['dropped', 'timed out'],
  })
})

it('finds the longest write gap and its start, which a failed write does not end', () => {
  const run = runWith(failed(6000, 1))
  expect([startOfLongestGap(run), writeFigures(run).gapMs]).toEqual([3042, 5958])
})

it('the fast writer continues while a write hangs, and reports that write when it ends', async () => {
  let timeOut: (error: Error) => void = () => {}
  const hanging = new Promise<number>((_, reject) => (timeOut = reject))
  const keys: string[] = []
  const stop = writeFast((key) => (keys.push(key) === 1 ? hanging : sleep(1, 2)), 'k/')
  await expect.poll(() => keys.length, { timeout: 10_000 }).toBeGreaterThan(3)
  const stopped = stop()
  timeOut(new Error('timed out'))
  expect(writeFigures(await stopped)).toMatchObject({ failed: 1, written: keys.length - 1 })
})
