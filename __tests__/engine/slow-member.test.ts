import { describe, expect, it } from 'vitest'
import type { RolloutListener, ClusterDriver } from '../../src/engine/driver.js'
import { RESTART_RULES, restartEngine } from '../../src/engine/restart.js'
import { mentioning } from '../plan/findings.js'
import { defaultAdvice, failureOf, POLICY, setUp } from './rolling.fixture.js'

/** Three members. The leader, etcd-1, answers but serves no reads while `isSlow` returns true. */
const withSlowLeader = (isSlow: (calls: readonly string[], looks: number) => boolean) => {
  const setting = setUp(['good', 'good', 'good'])
  const { run, task, calls } = setting
  let looks = 0
  const observe: ClusterDriver['observe'] = async (queryHosts) => {
    const view = await run.driver.observe(queryHosts)
    const ready = !isSlow(calls(), ++looks)
    return {
      ...view,
      members: view.members.map((one) =>
        one.name === 'etcd-1' ? { ...one, ready: one.ready && ready } : one,
      ),
    }
  }
  const restart = (listener: RolloutListener = {}, more: Partial<ClusterDriver> = {}, closed = () => {}) =>
    restartEngine({
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: () => Promise.resolve(),
      restartFrozen: (member) => run.driver.restart(member),
      reboot: () => Promise.resolve(),
      markTurnEnded: () => Promise.resolve(closed()).then(() => undefined),
    })(
      { ...task, kind: 'restart', members: task.members.map((one) => ({ ...one, version: '' })) },
      POLICY,
      { ...run.driver, observe, ...more },
      run.signal,
      RESTART_RULES,
      listener,
    )
  return { ...setting, observe, restart }
}

describe('a failed health check between member restarts', () => {
  it.each<[string, (calls: readonly string[]) => boolean]>([
    ['before the first turn', () => true],
    ['after a turn', (calls) => calls.includes('restart etcd-2')],
  ])('suggests diagnose if a member is slow %s', async (_, isSlow) => {
    const { facts } = await failureOf(withSlowLeader(isSlow).restart())
    expect(facts.next).toEqual(mentioning('etcd-1', 'diagnose'))
  })

  it('suggests diagnose for a slow member after a rollback too', async () => {
    const { go, observe } = withSlowLeader((calls) => calls.includes('swap etcd-2'))
    expect((await failureOf(go({ observe }))).facts.next).toEqual(mentioning('etcd-1', 'diagnose'))
  })

  it('does not suggest diagnose if the member is down', async () => {
    const { restart, cluster } = withSlowLeader(() => false)
    cluster.takeDown(cluster.hosts[2]!, 'other', true)
    expect((await failureOf(restart())).facts.next).toBe(defaultAdvice())
  })
})

describe("verified success: the comparison of the members' data before the first restart", () => {
  it('is reported as skipped, with the unhealthy member that goes first and the reason', async () => {
    const { go, observe } = withSlowLeader((calls) => !calls.includes('restart etcd-1'))
    const said: string[] = []
    const { rolled } = await go({ observe }, {}, undefined, { checkSkipped: (text) => said.push(text) })
    expect(rolled[0]).toBe('etcd-1')
    expect(said).toEqual([mentioning('not compared', 'etcd-1', 'goes first', 'linearizable')])
  })

  it('still runs if the unhealthy member recovers by itself', async () => {
    const { restart, calls } = withSlowLeader((_, looks) => looks < 3)
    const said: string[] = []
    await restart({ checkSkipped: (text) => said.push(text) })
    expect([calls()[0], said]).toEqual(['compareData', []])
  })
})

it('the wait for dependent services is shown as its own phase, not as after-member', async () => {
  let phase = ''
  const during = new Set<string>()
  const note = () => void during.add(phase)
  const dependentsDown = () => Promise.resolve(note()).then(() => [])
  const listener: RolloutListener = { began: (_, name) => (phase = name) }
  await withSlowLeader(() => false).restart(listener, {}, note)
  await setUp(['good', 'good', 'good']).go({ awaitDependents: dependentsDown }, {}, undefined, listener)
  expect([...during]).toEqual(['other services'])
})
