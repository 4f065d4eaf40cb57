import { describe, expect, test } from 'vitest'
import { longUnless } from '../../long.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import {
  bringBack,
  growByHand,
  GUARD,
  guardOf,
  health,
  keysOn,
  loseDisks,
  processes,
  putKeys,
  refusedAlike,
  refusedStart,
  settledDown,
  UNGUARDED,
} from '../support/lost-disks.js'
import { failed, refused } from '../support/refusal.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const VERSION = '3.5.16'
const UNIT = '/etc/systemd/system/etcd.service'
const LOG = '/var/lib/etcd/member/wal'
const every = <T>(value: T): readonly T[] => [value, value, value]

/** The origins of a cluster. Each gets units that assert that the WAL exists, without a restart. */
const CLUSTERS: readonly [
  name: string,
  make: (cluster: RunningCluster) => Promise<unknown>,
  states: readonly string[],
][] = [
  ['created by a deploy', () => Promise.resolve(), ['new', 'new', 'new']],
  // As a deploy left it before units had that assertion.
  ['created by an older release', ({ onAll }) => onAll(UNGUARDED), ['new', 'new', 'new']],
  ['grown by hand from one member', growByHand, ['new', 'existing', 'existing']],
]

for (const [history, make, states] of CLUSTERS) {
  describe(`a cluster ${history}`, longUnless(history === 'grown by hand from one member'), () => {
    let cluster: RunningCluster

    shareUntilFailure(async () => {
      cluster = await runningCluster(3, VERSION)
      await make(cluster)
      return () => cluster.leave()
    })

    const isGuarded = async (): Promise<boolean> => (await guardOf(cluster)).every((line) => line === GUARD)
    const beginGuarded = async (): Promise<void> => {
      if (!(await isGuarded())) passed(await cluster.go(VERSION))
    }

    const expectWholeAgain = async (lost: readonly number[]): Promise<void> => {
      await bringBack(cluster, lost)
      const result = await cluster.go(VERSION)
      passed(result)
      expect(result.outputs['changed']).toBe('false')
    }

    test('gets units with AssertPathExists for the WAL, without a restart', async () => {
      const before = await processes(cluster)
      const guarded = await isGuarded()
      const { plan } = reportOf(await cluster.go(VERSION, { operation: 'plan' }))
      const corrected = plan?.stages.find(({ kind }) => kind === 'correct')?.items
      expect(corrected).toEqual(
        guarded
          ? undefined
          : every(expect.objectContaining({ reason: expect.stringContaining('AssertPathExists') })),
      )
      expect(plan?.stages.map(({ kind }) => kind)).not.toContain('roll')
      const deployed = await cluster.go(VERSION)
      passed(deployed)
      expect(deployed.outputs['changed']).toBe(String(!guarded))
      expect(await guardOf(cluster)).toEqual(every(GUARD))
      expect(await processes(cluster)).toEqual(before)
      expect(await cluster.onAll('systemctl show -P NeedDaemonReload etcd')).toEqual(every('no'))
      expect(
        await cluster.onAll(`sed -n 's/.*--initial-cluster-state=\\([a-z]*\\).*/\\1/p' ${UNIT}`),
      ).toEqual(states)
      const again = await cluster.go(VERSION)
      passed(again)
      expect(again.outputs['changed']).toBe('false')
    })

    test('does not bootstrap again if a majority boots without its disks, reports that, and recovers when they return', async () => {
      await beginGuarded()
      await putKeys(cluster, 'old/', 60)
      await loseDisks(cluster, [2, 3])
      await settledDown(cluster, [1], [2, 3])
      expect(await cluster.lab.on(1, 'systemctl show -P ActiveState etcd')).toBe('activating\n')
      for (const host of [2, 3]) expect(await refusedStart(cluster, host)).toBe('inactive no 0 ')
      const refusal = await refusedAlike(cluster, VERSION)
      expect(reportOf(refusal).failed?.what).toMatch(/2 of 3 hosts .*quorum of 2/)
      expect(findingsOf(refusal)).toContainEqual(finding('has-data', cluster.name(1), 'keep /var/lib/etcd'))
      for (const host of [2, 3]) {
        expect(findingsOf(refusal)).toContainEqual(
          finding('log-missing', cluster.name(host), LOG, 'systemd refuses'),
        )
      }
      const ill = failed(await health(cluster, VERSION))
      expect(ill.failure).toContain(`${cluster.name(2)}, ${cluster.name(3)} without ${LOG}`)
      expect(reportOf(ill).next).toContain('the plan operation')
      for (const host of [2, 3]) expect(await refusedStart(cluster, host)).toBe('inactive no 0 ')

      await expectWholeAgain([2, 3])
      expect(await keysOn(cluster, 'old/')).toEqual(every(60))
    })

    test('is not bootstrapped again if all disks are lost', async () => {
      await beginGuarded()
      const { lab, hosts, name, onAll } = cluster
      await onAll('systemctl stop etcd; mkdir -p /root/disk && mv /var/lib/etcd/member /root/disk/')
      expect(findingsOf(await refused(lab, await cluster.inputs(VERSION), hosts))).toEqual(
        hosts.map((host) => finding('log-missing', name(host), LOG, 'docs/restore.md')),
      )
      await expectWholeAgain(hosts)
    })
  })
}
