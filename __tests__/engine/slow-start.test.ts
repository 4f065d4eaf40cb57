import { describe, expect, it } from 'vitest'
import { RESTART_RULES, restartEngine } from '../../src/engine/restart.js'
import type { Run } from '../../src/run/run.js'
import { rolloutPolicy } from '../../src/run/context/context.js'
import { statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

const SLOW_MS = 3 * POLICY.timeoutMs

describe('a member that is still starting when health-timeout ends', () => {
  it('is rolled back, with the advice to raise health-timeout and no command to rerun unchanged', async () => {
    const { cluster, go } = setUp(['good', 'good', 'good'])
    const host = cluster.hosts[1]!
    host.staged = { ...host.staged, startMs: SLOW_MS }
    const { message, facts } = await failureOf(go())
    expect(message).toMatchInlineSnapshot(
      `"etcd-2 did not become healthy after its restart within 20 s (health-timeout): systemd reports activating/start; it was rolled back and is healthy with 3.5.16; no member was updated; not touched: etcd-1, etcd-3; etcd-2 was still starting and had not exited: if it only needs more time, as with a large database, run again with a larger health-timeout, which does not change the plan digest; otherwise fix this problem and run again: the next run continues from here."`,
    )
    expect(facts.nextRun).toBe(null)
  })

  it('gets the advice to raise health-timeout in the restart operation too', async () => {
    const { cluster, task, run } = setUp(['good', 'good', 'good'], '3.5.16')
    const host = cluster.hosts[1]!
    host.files = { ...host.files, startMs: SLOW_MS }
    const restart = (member: string) => run.driver.restart(member)
    const engine = restartEngine({
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: () => Promise.resolve(),
      restartFrozen: restart,
      reboot: restart,
      markTurnEnded: () => Promise.resolve(undefined),
    })
    const { facts } = await failureOf(
      engine({ ...task, kind: 'restart' }, POLICY, run.driver, run.signal, RESTART_RULES),
    )
    expect(facts.next).toMatch(
      /^etcd-2 was still starting.*larger health-timeout.*; otherwise check its journal/,
    )
  })

  it.each(['no-start', 'deaf'] as const)(
    'is distinguished from a member with a broken build (%s)',
    async (behaviour) => {
      const { facts } = await failureOf(setUp(['good', behaviour, 'good']).go())
      expect(facts.next).not.toContain('health-timeout')
    },
  )
})

describe('without health-timeout', () => {
  const extraStartMs = 5 * POLICY.timeoutMs
  const startingIn = (startMs: number) => {
    const setup = setUp(['good', 'good', 'good'])
    const host = setup.cluster.hosts[1]!
    host.staged = { ...host.staged, startMs }
    return setup
  }

  it('the extra time follows the largest database, and a limit that is set gets none', () => {
    const sized = statuses().map((status, at) => ({ ...status, dbSize: at * 600 * 2 ** 20 }))
    const observed = { ...w.convergedState, cluster: { ...w.cluster, statuses: sized } }
    const extraMs = (more: object): number => {
      const desired = { ...w.desired, health: { ...w.desired.health, ...more } }
      return rolloutPolicy({ desired } as Run, observed).extraStartMs
    }
    expect([extraMs({ isTimeoutOmitted: true }), extraMs({})]).toEqual([360_000, 0])
  })

  it('neither the run nor the rollback timer rolls back a member that is still starting', async () => {
    const { rolled } = await startingIn(extraStartMs + POLICY.timeoutMs / 2).go({}, { extraStartMs })
    expect(rolled).toHaveLength(3)
  })

  it('a member whose service is active before it serves gets the extra time too', async () => {
    const { go, run } = startingIn(SLOW_MS)
    const observe: typeof run.driver.observe = async (hosts) => {
      const view = await run.driver.observe(hosts)
      const members = view.members.map((member) =>
        member.subState === 'start' ? { ...member, activeState: 'active', subState: 'running' } : member,
      )
      return { ...view, members }
    }
    const { rolled } = await go({ observe }, { extraStartMs, activeBeforeServing: ['etcd-2'] })
    expect(rolled).toHaveLength(3)
  })

  it('a member that never finishes its start is rolled back when the extra time ends', async () => {
    const { message } = await failureOf(startingIn(10 * extraStartMs).go({}, { extraStartMs }))
    expect(message).toContain('within 120 s (health-timeout, plus time to load its database)')
    expect(message).toContain('it was rolled back and is healthy')
  })

  it('a member that has started but does not answer gets no extra time', async () => {
    const { go, run } = setUp(['good', 'deaf', 'good'])
    const began = run.driver.now()
    expect((await failureOf(go({}, { extraStartMs }))).message).toContain('within 20 s (health-timeout)')
    expect(run.driver.now() - began).toBeLessThan(2 * POLICY.timeoutMs)
  })
})
