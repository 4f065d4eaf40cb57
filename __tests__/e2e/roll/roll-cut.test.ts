import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { Fate } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { longUnless } from '../../long.js'
import { e2eLab } from '../support/lab.js'
import { waitForPeerConnections } from '../support/peer-connections.js'
import { failed } from '../support/refusal.js'
import { makeVictims, type Victims } from '../support/roll-kill.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const HOSTS = [1, 2, 3]
const ARM = 'set the rollback timer'
const SWAP = 'put the new files of the member in place'
const RESTART = 'restart etcd'
const CONFIRM = 'confirm the change'

describe('a rolling change that loses the network', () => {
  let lab: Lab
  let victims: Victims

  shareUntilFailure(async () => {
    lab = await e2eLab()
    victims = await makeVictims(lab, HOSTS)
    return async () => {
      await lab.command('mend', ...HOSTS.map(String))
      await victims.close()
    }
  })

  const mend = async (host: number): Promise<void> => {
    await lab.command('mend', String(host))
    // This can take longer than the health-timeout of these runs.
    await waitForPeerConnections(lab, HOSTS)
  }

  for (const [when, command] of [
    ['before its timer is set', ARM],
    ['when its files are to be replaced', SWAP],
    ['while it restarts', RESTART],
    ['before it is confirmed', CONFIRM],
  ] as const)
    test(
      `fails if the second member is cut off ${when}, and that host keeps or rolls back the change by itself`,
      longUnless(command === RESTART),
      async () => {
        const endured = await victims.endure(async () => {
          let host = 0
          const act = async (_started: unknown, its: number): Promise<Fate> => {
            host = its
            await lab.command('cut', String(its))
            return 'run'
          }
          const result = failed(await victims.disturb({ command, turn: 2, act }))
          expect(result.failure).toContain(lab.hosts[host - 1]!.address)
          await expect
            .poll(() => lab.on(host, 'ls -A /var/lib/etcd-deploy/etcd'), { timeout: 100_000, interval: 500 })
            .not.toContain('previous')
          await mend(host)
        }, 'healed')
        expect(endured.problems).toEqual([])
      },
    )

  for (const [when, command] of [
    ['before its timer is set', ARM],
    ['when it is to be restarted', RESTART],
    ['before it is confirmed', CONFIRM],
  ] as const)
    test(
      `continues if the second member is cut off only briefly ${when}`,
      longUnless(command === CONFIRM),
      async () => {
        const endured = await victims.endure(async () => {
          const act = async (_started: unknown, its: number): Promise<Fate> => {
            await lab.command('cut', String(its))
            void sleep(2500).then(() => lab.command('mend', String(its)))
            return 'run'
          }
          const result = await victims.disturb({ command, turn: 2, act })
          expect(result.outputs).toMatchObject({ failure: '', healthy: 'true', changed: 'true' })
        }, 'at once')
        expect(endured.problems).toEqual([])
      },
    )

  test(
    'fails if another member is cut off while the second one restarts, and the cluster recovers',
    { tags: ['long'] },
    async () => {
      const endured = await victims.endure(async () => {
        let other = 0
        const act = async (_started: unknown, host: number): Promise<Fate> => {
          other = HOSTS.find((candidate) => candidate !== host)!
          await lab.command('cut', String(other))
          return 'run'
        }
        failed(await victims.disturb({ command: RESTART, turn: 2, act }))
        await mend(other)
      }, 'healed')
      expect(endured.problems.filter((problem) => !problem.includes('were down at the same time'))).toEqual(
        [],
      )
    },
  )
})
