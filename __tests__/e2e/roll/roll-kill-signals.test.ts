import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { Fate } from '../../../lab/gate.js'
import { CANCEL, cancel, type RunResult, type StartedRun } from '../../../lab/runner.js'
import type { Lab } from '../../../lab/lab.js'
import { longUnless } from '../../long.js'
import { reportOf } from '../support/findings.js'
import { e2eLab } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { makeVictims, type Victims } from '../support/roll-kill.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const TRY_LOCK = 'flock -n /run/etcd-deploy/etcd.lock true || echo locked'

/** On a busy machine the few seconds that a cancel allows may be too short, so the test tries again. */
const TRIES = 2

describe('a rolling change cancelled while it updates the second member', () => {
  let lab: Lab
  let victims: Victims

  shareUntilFailure(async () => {
    lab = await e2eLab()
    victims = await makeVictims(lab, HOSTS)
    return () => victims.close()
  })

  const pids = (): Promise<readonly string[]> =>
    Promise.all(HOSTS.map(async (host) => (await lab.on(host, 'pidof etcd || true')).trim()))
  /** Returns for each host whether its lock is held. */
  const locked = async (): Promise<readonly string[]> =>
    Promise.all(HOSTS.map((host) => lab.on(host, TRY_LOCK)))

  interface Ended {
    readonly result: RunResult
    /** From the signal to the end of the run. */
    readonly tookMs: number
    readonly host: number
    /** The hosts whose etcd was restarted. */
    readonly restarted: readonly number[]
  }

  /** Calls `act` on the run, `afterMs` after it sends `command` to its second member. */
  const signalled = async (
    command: string,
    afterMs: number,
    act: (started: StartedRun) => Promise<unknown>,
  ): Promise<Ended> => {
    const before = await pids()
    let at = 0
    let host = 0
    const disturb = (started: StartedRun, its: number): Fate => {
      host = its
      void sleep(afterMs).then(() => {
        at = Date.now()
        return act(started)
      })
      return 'run'
    }
    const result = await victims.disturb({ command, turn: 2, act: disturb })
    expect(at, `it never came to its second "${command}":\n${shownLog(result)}`).toBeGreaterThan(0)
    const after = await pids()
    const restarted = HOSTS.filter((_, index) => before[index] !== after[index])
    return { result, tookMs: result.endedAt - at, host, restarted }
  }

  for (const [when, command, afterMs] of [
    ['when its timer is to be set', 'set the rollback timer', 0],
    ['when its files are replaced', 'put the new files of the member in place', 0],
    ['when it restarts', 'restart etcd', 0],
    ['while it becomes healthy', 'restart etcd', 400],
    ['when it is confirmed', 'confirm the change', 0],
  ] as const)
    test(
      `${when}: finishes or rolls back that member, skips the third, and releases the locks`,
      longUnless(when === 'while it becomes healthy'),
      async () => {
        let tries = 0
        let isOverdue = true
        const once = async (): Promise<void> => {
          const { result, tookMs, host, restarted } = await signalled(command, afterMs, cancel)
          const { failure } = failed(result)
          expect(result.signal).toBe(null)
          const report = reportOf(result)
          expect(report.cancelled).toBe(true)
          expect(report.failed?.why).toMatch(/SIGINT.*"Roll 3 members"/)
          expect(report.next).toContain('run again')
          expect(restarted.length).toBeLessThan(3)
          isOverdue = failure.includes('not everything could be')
          if (isOverdue) {
            // Even then the run reports what it left, and `endure` verifies that the next run converges.
            expect(failure, shownLog(result)).toMatch(/still in progress: \S.*change was not/s)
            expect(tookMs, shownLog(result)).toBeLessThan(CANCEL.sigkillAfterMs)
            return
          }
          expect(tookMs, shownLog(result)).toBeLessThan(CANCEL.sigtermAfterMs)
          expect(failure, shownLog(result)).toMatch(/it was rolled back|updated and confirmed: \S+, \S+/)
          expect(result.post).toMatchObject({
            exitCode: 0,
            log: expect.not.stringContaining('::warning') as unknown,
          })
          expect(await locked()).toEqual(['', '', ''])
          expect(await lab.on(host, 'ls -A /var/lib/etcd-deploy/etcd')).toBe('outcome\n')
        }
        while (isOverdue && tries++ < TRIES)
          expect((await victims.endure(once, 'at once')).problems).toEqual([])
      },
    )

  test(
    'exits at once on a second signal, the post step warns, and the next run finishes the change',
    { tags: ['long'] },
    async () => {
      const endured = await victims.endure(async () => {
        const { result, tookMs } = await signalled('restart etcd', 200, async (started) => {
          started.signal('SIGINT')
          await started.sees('SIGINT: cancelling.')
          started.signal('SIGTERM')
        })
        expect(result.exitCode, shownLog(result)).toBe(130)
        expect(tookMs).toBeLessThan(CANCEL.sigtermAfterMs)
        expect(result.post.log).toMatch(/^::warning::.*killed.*"Roll 3 members"/m)
      }, 'at once')
      expect(endured.problems).toEqual([])
    },
  )
})
