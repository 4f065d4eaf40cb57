import { describe, expect, it } from 'vitest'
import { RESTART_RULES, restartEngine } from '../../src/engine/restart.js'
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
