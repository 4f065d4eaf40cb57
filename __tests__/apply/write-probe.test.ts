import * as fc from 'fast-check'
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import {
  type WriteProbe,
  writeProbeInterval,
  type WriteProbeOptions,
  startWriteProbe,
} from '../../src/apply/write-probe.js'
import {
  writeGapSoFar,
  newWriteGaps,
  withTurnGapReset,
  longestGapInTurn,
  withAcknowledgedWrite,
  withFailedWrite,
  type WriteGaps,
} from '../../src/apply/write-gaps.js'

const running: WriteProbe[] = []
afterEach(() => Promise.all(running.splice(0).map((probe) => probe.stop())))

/** An in-memory cluster of leases and keys, whose members can refuse requests or hang. */
const cluster = (size: number) => {
  const leases = new Map<string, Set<string>>()
  const keys = new Map<string, string>()
  const state = { granted: 0, most: 0, error: '', closed: 0 }
  const members = Array.from({ length: size }, (_, index) => ({
    name: `etcd-${index + 1}`,
    how: 'well' as 'well' | 'refuses' | 'hangs',
    puts: 0,
    queue: Promise.resolve(),
  }))
  const call = async <T>(member: (typeof members)[number], work: () => T): Promise<T> => {
    await new Promise((done) => setTimeout(done, 1))
    if (member.how === 'hangs') return new Promise<never>(() => {})
    if (member.how === 'refuses') throw new Error('connection refused')
    if (state.error !== '') throw new Error(state.error)
    return work()
  }
  const endpoints: WriteProbeOptions['endpoints'] = members.map((member) => ({
    member: member.name,
    ping: () => member.queue,
    close: () => (state.closed += 1),
    writer: {
      grant: () =>
        call(member, () => {
          const lease = String(++state.granted)
          leases.set(lease, new Set())
          state.most = Math.max(state.most, leases.size)
          return lease
        }),
      put: (key, _value, lease) =>
        call(member, () => {
          if (!leases.has(lease)) throw new Error('etcdserver: requested lease not found')
          leases.get(keys.get(key) ?? '')?.delete(key)
          leases.get(lease)?.add(key)
          keys.set(key, lease)
          member.puts += 1
        }),
      revoke: (lease) =>
        call(member, () => {
          for (const key of leases.get(lease) ?? []) keys.delete(key)
          if (!leases.delete(lease)) throw new Error('etcdserver: requested lease not found')
        }),
    },
  }))
  return { leases, keys, members, endpoints, state }
}

const begin = async (options: WriteProbeOptions): Promise<WriteProbe> => {
  const start = await startWriteProbe({ everyMs: 2, tryMs: 200, ...options })
  if (start.kind !== 'running') throw new Error(`${start.kind}: ${start.reason}`)
  running.push(start.writeProbe)
  return start.writeProbe
}
const puts = (member: { readonly puts: number } | undefined, count: number): Promise<void> =>
  vi.waitFor(() => expect(member?.puts ?? 0).toBeGreaterThanOrEqual(count), 10_000)

describe('the write probe that runs during a rolling restart', () => {
  it('writes one key through one member, and leaves nothing behind', async () => {
    const { endpoints, members, keys, leases, state } = cluster(3)
    const probe = await begin({ endpoints })
    await puts(members[0], 10)
    expect(keys.size).toBe(1)
    await probe.stop()
    expect([keys.size, leases.size, state.closed]).toEqual([0, 0, 3])
    expect(probe.gap().failed).toBe(0)
    expect([members[1]?.puts, members[2]?.puts]).toEqual([0, 0])
  })

  it.each(['refuses', 'hangs'] as const)(
    'fails over to the next member and stays there if its member %s',
    async (how) => {
      const { endpoints, members } = cluster(3)
      const probe = await begin({ endpoints })
      await puts(members[0], 3)
      members[0]!.how = how
      await puts(members[1], 3)
      members[0]!.how = 'well'
      const before = members[0]!.puts
      await puts(members[1], 10)
      expect(members[0]!.puts).toBe(before)
      expect(probe.gap().failed).toBe(0)
      if (how === 'hangs') expect(probe.gap().longestMs).toBeGreaterThanOrEqual(195)
    },
  )

  it('counts only the part of a gap after the preparation toward max-write-gap', async () => {
    const { endpoints, members } = cluster(2)
    const probe = await begin({ endpoints })
    for (const member of members) member.how = 'hangs'
    await vi.waitFor(() => expect(probe.gap().longestMs).toBeGreaterThan(300), 10_000)
    probe.endPreparation()
    await probe.stop()
    expect(probe.gap().longestMs - probe.gapSincePreparation().longestMs).toBeGreaterThan(300)
  })

  it('counts an outage that never ends toward max-write-gap', async () => {
    const { endpoints, members } = cluster(2)
    const probe = await begin({ endpoints })
    for (const member of members) member.how = 'refuses'
    probe.endPreparation()
    await vi.waitFor(() => expect(probe.gapSincePreparation().longestMs).toBeGreaterThan(200), 10_000)
  })

  it('ignores the time in which its writes wait behind an upload, but not a later stall of etcd', async () => {
    const { endpoints, members } = cluster(2)
    const probe = await begin({ endpoints })
    let drain = () => {}
    await probe.beginPreparation()
    const queue = new Promise((resolve) => (drain = () => resolve(undefined)))
    for (const member of members) Object.assign(member, { how: 'hangs', queue })
    await vi.waitFor(() => expect(probe.ignoredMs()).toBeGreaterThan(1500), 10_000)
    for (const member of members) member.how = 'well'
    const written = () => members[0]!.puts + members[1]!.puts
    const before = written()
    await vi.waitFor(() => expect(written()).toBeGreaterThan(before + 1), 10_000)
    drain()
    expect(probe.gap().failed).toBe(0)
    expect(probe.gap().longestMs).toBeLessThan(probe.ignoredMs() / 2)

    for (const member of members) member.how = 'hangs'
    await vi.waitFor(() => expect(probe.gap().failed).toBeGreaterThan(1), 20_000)
    expect(probe.gap().longestMs).toBeGreaterThan(400)
  })

  it.each([
    ['that it does not use', 1, 0],
    ['that it has left', 0, 1],
  ])('reports a stall of etcd although a link %s is congested', async (_, congested, used) => {
    const { endpoints, members } = cluster(2)
    const probe = await begin({ endpoints, tryMs: 1000 })
    await probe.beginPreparation()
    Object.assign(members[congested]!, { how: 'hangs', queue: new Promise(() => {}) })
    await puts(members[used], 5)
    const { writer } = endpoints[used]!
    vi.spyOn(writer, 'put').mockImplementation(() => new Promise((resolve) => setTimeout(resolve, 600)))
    // An open gap still includes the congestion, so read the figure only after a slow write has ended.
    await vi.waitFor(() => expect(writer.put).toHaveBeenCalledTimes(3), 10_000)
    await probe.stop()
    expect(probe.gap().longestMs).toBeGreaterThan(300)
  })

  it('counts a write that no member accepts as failed, and keeps extending the open gap', async () => {
    const { endpoints, members } = cluster(2)
    const probe = await begin({ endpoints })
    await puts(members[0], 3)
    for (const member of members) member.how = 'refuses'
    await vi.waitFor(() => expect(probe.gap().failed).toBeGreaterThanOrEqual(2), 10_000)
    const { longestMs } = probe.gap()
    await vi.waitFor(() => expect(probe.gap().longestMs).toBeGreaterThan(longestMs + 20), 10_000)
    for (const member of members) member.how = 'well'
    const written = members.map((member) => member.puts)
    await vi.waitFor(
      () => expect(members.some((member, index) => member.puts > written[index]! + 1)).toBe(true),
      10_000,
    )
    await probe.stop()
    const atEnd = probe.gap()
    await new Promise((done) => setTimeout(done, 30))
    expect(probe.gap()).toEqual(atEnd)
  })

  it('replaces its lease before it expires, and revokes the old lease without losing the key', async () => {
    const { endpoints, members, keys, leases, state } = cluster(1)
    const probe = await begin({ endpoints, leaseSeconds: 0.06 })
    await vi.waitFor(() => expect(state.granted).toBeGreaterThan(4), 10_000)
    await puts(members[0], members[0]!.puts + 3)
    expect(keys.size).toBe(1)
    expect(state.most).toBeLessThanOrEqual(3)
    await probe.stop()
    expect([keys.size, leases.size]).toEqual([0, 0])
  })

  it('gets a new lease if its lease has expired', async () => {
    const { endpoints, members, leases, keys } = cluster(2)
    const probe = await begin({ endpoints })
    leases.clear()
    await puts(members[0], members[0]!.puts + 3)
    expect([keys.size, probe.gap().failed]).toEqual([1, 0])
  })

  it.each([
    ['etcdserver: permission denied', 'denied'],
    ['etcdserver: user name is empty', 'denied'],
    ['its JSON gateway is disabled', 'unusable'],
  ])('does not start after the error "%s" (%s)', async (error, kind) => {
    const { endpoints, state } = cluster(2)
    state.error = error
    const start = await startWriteProbe({ endpoints })
    expect(start).toMatchObject({ kind, reason: expect.stringContaining(`etcd-1: ${error}`) as unknown })
    expect(state.closed).toBe(2)
  })

  it.each(['refuses', 'hangs'] as const)(
    'starts through the next member if the first one %s',
    async (how) => {
      const { endpoints, members } = cluster(3)
      members[0]!.how = how
      await begin({ endpoints })
      await puts(members[1], 2)
    },
  )

  it('stops within a few seconds even if no member answers', async () => {
    const { endpoints, members } = cluster(3)
    const probe = await begin({ endpoints })
    for (const member of members) member.how = 'hangs'
    await probe.stop()
    expect(probe.gap().failed).toBeLessThanOrEqual(1)
  })

  it('does not keep the Node process alive', () => {
    const module = resolve(import.meta.dirname, '../../src/apply/write-probe.ts')
    const code = `import { startWriteProbe } from ${JSON.stringify(module)}
      const writer = { grant: async () => '1', put: async () => {}, revoke: async () => {} }
      const main = async () => console.log((await startWriteProbe({ endpoints: [{ member: 'm', writer, close: () => {} }] })).kind)
      void main()`
    const tsx = resolve(import.meta.dirname, '../../node_modules/.bin/tsx')
    const { stdout, status } = spawnSync(tsx, ['-e', code], { encoding: 'utf8', timeout: 60_000 })
    expect([stdout.trim(), status]).toEqual(['running', 0])
  })
})

type Event = { readonly kind: 'acknowledged' | 'failed'; readonly afterMs: number }

const events = fc.array(
  fc.record<Event>({
    kind: fc.constantFrom('acknowledged', 'failed'),
    afterMs: fc.integer({ min: 0, max: 5000 }),
  }),
  { maxLength: 40 },
)
const START = 1000

/**
 * Replays the events. Returns the gaps, the end time, and the times of the start and each acknowledgement.
 */
const played = (list: readonly Event[]): { gaps: WriteGaps; now: number; times: number[] } => {
  let now = START
  let gaps = newWriteGaps(now)
  const times = [now]
  for (const { kind, afterMs } of list) {
    now += afterMs
    if (kind === 'failed') gaps = withFailedWrite(gaps)
    else {
      gaps = withAcknowledgedWrite(gaps, now)
      times.push(now)
    }
  }
  return { gaps, now, times }
}

const widest = (times: readonly number[]): number =>
  Math.max(0, ...times.slice(1).map((time, index) => time - (times[index] ?? 0)))

describe("gaps between the write probe's successful writes", () => {
  it('the longest gap is the maximum interval between acknowledgements, including the open interval', async () => {
    await fc.assert(
      fc.property(events, fc.integer({ min: 0, max: 5000 }), (list, openMs) => {
        const { gaps, now, times } = played(list)
        expect(writeGapSoFar(gaps, now + openMs).longestMs).toBe(widest([...times, now + openMs]))
      }),
    )
  })

  it('each failed write is counted', async () => {
    await fc.assert(
      fc.property(events, (list) => {
        const { gaps, now } = played(list)
        const count = (kind: Event['kind']): number => list.filter((event) => event.kind === kind).length
        expect(writeGapSoFar(gaps, now).failed).toBe(count('failed'))
      }),
    )
  })

  it('the reported longest gap never decreases', async () => {
    await fc.assert(
      fc.property(events, events, (before, after) => {
        const early = played(before)
        const late = played([...before, ...after])
        expect(writeGapSoFar(late.gaps, late.now).longestMs).toBeGreaterThanOrEqual(
          writeGapSoFar(early.gaps, early.now).longestMs,
        )
      }),
    )
  })

  it('failed writes do not end a gap', () => {
    const gaps = withFailedWrite(withAcknowledgedWrite(newWriteGaps(0), 10))
    expect(writeGapSoFar(gaps, 510)).toEqual({ longestMs: 500, from: 10, failed: 1 })
  })

  it("the longest gap during each member's restart is tracked separately, including overlapping gaps", () => {
    let gaps = withAcknowledgedWrite(withAcknowledgedWrite(newWriteGaps(0), 500), 600)
    expect(longestGapInTurn(gaps, 650)).toBe(500)
    gaps = withAcknowledgedWrite(withTurnGapReset(gaps), 900)
    expect(longestGapInTurn(gaps, 950)).toBe(300)
    expect(longestGapInTurn(gaps, 1400)).toBe(500)
    expect(writeGapSoFar(gaps, 950).longestMs).toBe(500)
  })
})

it.each([
  [1, undefined, 25],
  [3, undefined, 25],
  [5, undefined, 42],
  [9, undefined, 75],
  [9, 2000, 25],
])('with %i members and max-write-gap %s, the write probe writes every %i ms', (size, maxWriteGapMs, ms) =>
  expect(writeProbeInterval({ members: Array(size), roll: { maxWriteGapMs } } as never)).toBe(ms),
)
