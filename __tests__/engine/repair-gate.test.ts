import { describe, expect, it } from 'vitest'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { createRenewalEngine, RENEW_RULES } from '../../src/engine/renew.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { failureOf, missingLink, POLICY, setUp, withoutLink } from './rolling.fixture.js'

describe.each(['roll', 'renew'] as const)(
  'the %s of a member that was down at planning time, but serves again',
  (act) => {
    const repairing = (wasDown = true) => {
      const { cluster, run, task, calls } = setUp(['good', 'good', 'good'], '3.5.16')
      const [first, , third] = cluster.hosts
      const members = task.members.map((member) =>
        member.name === third!.name ? { ...member, wasDown } : member,
      )
      const go = (driver: Partial<ClusterDriver>) => {
        const args = [
          { ...task, kind: act, members },
          POLICY,
          { ...run.driver, ...driver },
          run.signal,
        ] as const
        return act === 'roll'
          ? rollingRestartEngine(...args)
          : createRenewalEngine(async () => {})(...args, RENEW_RULES)
      }
      /** Returns an `observe` in which `from` cannot connect to etcd-1 until etcd-3 has its new files. */
      const cutUntilRepair = (from: string) => () =>
        third!.files.id === 'old' ? withoutLink(run.driver, from, first!.memberId)() : run.driver.observe()
      return { cluster, run, third: third!, calls, go, cutUntilRepair }
    }

    it('goes first, although that member lacks an outgoing connection', async () => {
      const { go, cutUntilRepair } = repairing()
      expect((await go({ observe: cutUntilRepair('etcd-3') })).rolled).toEqual(['etcd-3', 'etcd-2', 'etcd-1'])
    })

    it('goes ahead if that member fails again after it was chosen', async () => {
      const { go, cluster, run, third } = repairing()
      const observe: ClusterDriver['observe'] = (queryHosts) => {
        // Before the gate of a restart comes a hook. The gate of a renewal is the only one to query one host.
        const isAtGate =
          act === 'roll' ? run.done.some(({ name }) => name === 'hook-before') : queryHosts?.length === 1
        if (isAtGate && third.files.id === 'old' && third.process) cluster.takeDown(third, 'other', true)
        return run.driver.observe(queryHosts)
      }
      expect((await go({ observe })).rolled).toEqual(['etcd-3', 'etcd-2', 'etcd-1'])
    })

    it.each([
      ['another member', true, 'etcd-2'],
      ['a member that the plan saw healthy', false, 'etcd-3'],
    ])('does not excuse a missing connection of %s', async (_, wasDown, from) => {
      const { go, cutUntilRepair, calls } = repairing(wasDown)
      const { facts } = await failureOf(go({ observe: cutUntilRepair(from) }))
      expect(facts).toMatchObject({ where: from, why: missingLink('etcd-1') })
      expect(calls().filter((call) => call.startsWith('swap'))).toEqual([])
    })
  },
)
