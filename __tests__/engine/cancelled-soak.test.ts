import { describe, expect, it } from 'vitest'
import { DEFRAGMENT_RULES, defragmentEngine } from '../../src/engine/defragment.js'
import type { RolloutListener } from '../../src/engine/driver.js'
import { rolloutPolicy } from '../../src/run/context/context.js'
import { SHUTDOWN_MS } from '../../src/run/ending/cancel.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

/** Returns a signal that is aborted once the member's soak has begun, and the listener that does so. */
const cancelInSoak = (member: string) => {
  const controller = new AbortController()
  const listener: RolloutListener = {
    began: (name, phase) => {
      if (name === member && phase === 'soak') controller.abort()
    },
  }
  return { signal: controller.signal, listener }
}

const cancelPolicy = (signal: AbortSignal) => {
  const desired = { health: { timeoutMs: 3000 }, roll: {} }
  const { pollMs, cancelGraceMs, cancelDeadlineMs } = rolloutPolicy(
    { desired, signal } as never,
    { hosts: [] } as never,
  )
  return { pollMs, cancelGraceMs, cancelDeadlineMs }
}

/** The rollback takes 4 s, and the member is healthy 2.5 s later. `kind` is the signal that sets the policy. */
const cancelWithSlowRollback = async (kind: AbortSignal) => {
  const { go, run } = setUp(['good', 'good', 'good'], '3.5.30', false)
  const { driver } = run
  const { signal, listener } = cancelInSoak('etcd-2')
  let cancelledAt = NaN
  signal.addEventListener('abort', () => (cancelledAt = driver.now()))
  let healthyAt = 0
  const revert = async (member: string) => {
    await driver.rollBack(member)
    await driver.sleep(cancelledAt + 4000 - driver.now())
    healthyAt = driver.now() + 2500
  }
  const observe = async () => {
    const view = await driver.observe()
    const members = view.members.map((one) =>
      driver.now() < healthyAt && one.name === 'etcd-2' ? { ...one, ready: false } : one,
    )
    return { ...view, members }
  }
  const policy = { soakMs: 120_000, ...cancelPolicy(kind) }
  const { facts } = await failureOf(go({ rollBack: revert, observe }, policy, signal, listener))
  return { state: facts.state, tookMs: driver.now() - cancelledAt }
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
    const { state, tookMs } = await cancelWithSlowRollback(AbortSignal.abort())
    expect(state).toContain('it was rolled back, but is not healthy yet')
    expect(tookMs).toBeLessThan(SHUTDOWN_MS)
  })

  it('stops resending a lost confirmation before the deadline for the report', async () => {
    const { go, run } = setUp(['good', 'good', 'good'], '3.5.30', false)
    const controller = new AbortController()
    let cancelledAt: number | undefined
    const disarm = () => {
      cancelledAt ??= run.driver.now()
      controller.abort()
      return Promise.reject(new Error('connection lost'))
    }
    await failureOf(go({ confirmChange: disarm }, cancelPolicy(AbortSignal.abort()), controller.signal))
    expect(run.driver.now() - cancelledAt!).toBeLessThan(SHUTDOWN_MS)
  })

  it('waits the whole health-timeout for a slowly rolled-back member after Ctrl-C at a terminal', async () => {
    const { state } = await cancelWithSlowRollback(AbortSignal.abort({ hasNoDeadline: true }))
    expect(state).toContain('it was rolled back and is healthy')
  })

  it('does not report a member as finished if its soak after a defragmentation was cut short', async () => {
    const { task, run } = setUp(['good', 'good', 'good'], '3.5.16', false)
    const { signal, listener } = cancelInSoak('etcd-2')
    const policy = { ...POLICY, soakMs: 120_000 }
    const { result, cancelled } = await failureOf(
      defragmentEngine(
        { ...task, kind: 'defragment' },
        policy,
        run.driver,
        signal,
        DEFRAGMENT_RULES,
        listener,
      ),
    )
    expect([result.rolled, cancelled]).toEqual([[], true])
  })
})
