import { describe, expect, it } from 'vitest'
import { DEFRAGMENT_RULES, defragmentEngine } from '../../src/engine/defragment.js'
import type { RollListener } from '../../src/engine/port.js'
import { WIND_UP_MS } from '../../src/run/ending/cancel.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

/** Returns a signal that is aborted once the member's soak has begun, and the listener that does so. */
const cancelInSoak = (member: string) => {
  const controller = new AbortController()
  const listener: RollListener = {
    began: (name, phase) => {
      if (name === member && phase === 'soak') controller.abort()
    },
  }
  return { signal: controller.signal, listener }
}

describe("a run that is cancelled during a member's soak time", () => {
  it.each([
    ['in CI', { soakMs: 120_000 }],
    ['at a terminal, although the soak would end in time', { soakMs: 10_000, cancelGraceMs: 60_000 }],
  ])('rolls the member back %s', async (_, policy) => {
    const { go, calls, cluster } = setUp(['good', 'good', 'good'], '3.5.30', false)
    const { signal, listener } = cancelInSoak('etcd-2')
    const { result, cancelled } = await failureOf(go({}, policy, signal, listener))
    expect(result).toEqual({ rolled: [], reverted: 'etcd-2', untouched: ['etcd-1', 'etcd-3'] })
    expect(cancelled).toBe(true)
    expect(calls()).not.toContain('disarm etcd-2')
    expect(cluster.hosts.map(({ files }) => files.id)).toEqual(['old', 'old', 'old'])
  })

  it('reports a slow rollback before the deadline for the report, although the member is not healthy yet', async () => {
    const { go, run } = setUp(['good', 'good', 'good'], '3.5.30', false)
    const { world } = run
    const { signal, listener } = cancelInSoak('etcd-2')
    let cancelledAt = NaN
    signal.addEventListener('abort', () => (cancelledAt = world.now()))
    let isStarting = false
    const revert = async (member: string) => {
      await world.revert(member)
      await world.sleep(cancelledAt + 4000 - world.now())
      isStarting = true
    }
    const observe = async () => {
      const view = await world.observe()
      const members = view.members.map((one) =>
        isStarting && one.name === 'etcd-2' ? { ...one, ready: false } : one,
      )
      return { ...view, members }
    }
    const { facts } = await failureOf(
      go({ revert, observe }, { soakMs: 120_000, pollMs: 100 }, signal, listener),
    )
    expect(facts.state).toContain('it was rolled back, but is not healthy yet')
    expect(world.now() - cancelledAt).toBeLessThan(WIND_UP_MS)
  })

  it('does not report a member as finished if its soak after a defragmentation was cut short', async () => {
    const { task, run } = setUp(['good', 'good', 'good'], '3.5.16', false)
    const { signal, listener } = cancelInSoak('etcd-2')
    const policy = { ...POLICY, soakMs: 120_000 }
    const { result, cancelled } = await failureOf(
      defragmentEngine({ ...task, act: 'defragment' }, policy, run.world, signal, DEFRAGMENT_RULES, listener),
    )
    expect([result.rolled, cancelled]).toEqual([[], true])
  })
})
