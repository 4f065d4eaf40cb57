import { describe, expect, it } from 'vitest'
import { DEFRAGMENT_RULES, defragmentEngine } from '../../src/engine/defragment.js'
import type { RollListener } from '../../src/engine/port.js'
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
