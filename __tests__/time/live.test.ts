import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { formatByteProgress } from '../../src/time/format.js'
import { type ActivityReporter, makeActivityReporter, makeDownloadLogger } from '../../src/time/live.js'

/** Returns the distinct progress messages during `work`. Each tick advances a fake clock by 1000 ms. */
const toldDuring = async (work: (live: ActivityReporter, tick: () => Promise<void>) => Promise<void>) => {
  let now = 0
  const told: string[] = []
  const live = makeActivityReporter((text, ms) => void told.push(`${text} ${ms}`), {
    now: () => now,
    everyMs: 5,
  })
  const tick = async (): Promise<void> => {
    now += 1000
    const before = told.length
    while (told.length === before) await sleep(1)
  }
  await live.during('Plan', () => work(live, tick))
  return [...new Set(told)]
}

describe('the progress line of a running phase', () => {
  it('reports the phase title and its duration if no activity is set', async () => {
    expect(
      await toldDuring(async (_, tick) => {
        await tick()
        await tick()
      }),
    ).toEqual(['Plan 1000', 'Plan 2000'])
  })

  it('reports the current activity and the time since it started', async () => {
    const told = await toldDuring(async (live, tick) => {
      await tick()
      live.set('etcd-1: restarting')
      await tick()
      live.set('etcd-1: restarting: no leader')
      await tick()
      live.clear()
      await tick()
    })
    expect(told).toEqual([
      'Plan 1000',
      'etcd-1: restarting 1000',
      'etcd-1: restarting: no leader 2000',
      'Plan 4000',
    ])
  })

  it('reports concurrent activities together', async () => {
    const told = await toldDuring(async (live, tick) => {
      live.set('to a', 'a')
      live.set('to b', 'b')
      expect(live.describe()).toBe('to a; to b')
      await tick()
      live.clear('a')
      await tick()
    })
    expect(told).toEqual(['to a; to b 1000', 'to b 2000'])
  })

  it('reports only the innermost phase, and times the outer one from the end of the inner', async () => {
    const told = await toldDuring(async (live, tick) => {
      await tick()
      await live.during('Compare', () => tick().then(tick))
      await tick()
    })
    expect(told).toEqual(['Plan 1000', 'Compare 1000', 'Compare 2000'])
  })

  it('forgets uncleared activities when a phase ends, and passes failures on', async () => {
    const told: string[] = []
    const live = makeActivityReporter((text) => void told.push(text), { everyMs: 2 })
    await expect(
      live.during('one', () => {
        live.set('left over')
        return Promise.reject(new Error('it failed'))
      }),
    ).rejects.toThrow('it failed')
    await live.during('two', () => sleep(20))
    expect(new Set(told)).toEqual(new Set(['two']))
  })
})

describe('the progress of a transfer', () => {
  const cases: readonly [bytes: number, total: number | undefined, text: string][] = [
    [12_340_000, 22_500_000, '12.3 of 22.5 MB (54 %)'],
    [12_340_000, undefined, '12.3 MB'],
    [0, 0, '0.0 MB'],
  ]
  it.each(cases)('is formatted correctly for %s of %s bytes', (bytes, total, text) =>
    expect(formatByteProgress(bytes, total)).toBe(text),
  )
})

it('a download logs its progress every five seconds, not for every chunk', () => {
  const lines: string[] = []
  let now = 0
  const tell = makeDownloadLogger(
    'etcd.tar.gz',
    (line) => lines.push(line),
    () => now,
  )
  for (const [at, bytes, total] of [
    [100, 1, 100],
    [4999, 2, 100],
    [5000, 11_250_000, 22_500_000],
    [9999, 3, 100],
    [10_001, 12_340_000, undefined],
  ] as const) {
    now = at
    tell(bytes, total)
  }
  expect(lines).toEqual(['etcd.tar.gz: 11.3 of 22.5 MB (50 %)', 'etcd.tar.gz: 12.3 MB'])
})
