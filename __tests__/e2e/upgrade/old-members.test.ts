import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, LATEST, missingIn } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { health, keysOn, putKeys } from '../support/lost-disks.js'
import { bringBackOldMembers, restartInTurn, votersByRaft } from './old-members.js'
import { failed } from '../support/refusal.js'
import { passed } from '../support/shape.js'

const [, VERSION] = LATEST
const missing = missingIn(await e2eLab(), [VERSION])

describe.skipIf(missing.length > 0)('an etcd 3.6 member that restarted with an outdated member list', () => {
  let cluster: RunningCluster
  beforeEach(async () => {
    cluster = await runningCluster(3, VERSION)
    await bringBackOldMembers(cluster)
  })
  afterEach(() => cluster?.leave())

  test('is reported by health, is repaired by deploy while it leads, and stays repaired across restarts', async () => {
    const [old, ...sound] = await votersByRaft(cluster)
    expect(sound).toEqual([sound[0], sound[0]])
    expect(old).not.toBe(sound[0])
    const unhealthy = failed(await health(cluster, VERSION))
    expect(kindsOf(unhealthy)).toContain('raft')
    expect(reportOf(unhealthy).verdict?.atOdds).toContainEqual({
      member: cluster.name(1),
      works: 'no',
      says: expect.stringContaining(`leaves out ${cluster.name(3)}`) as string,
    })
    expect(reportOf(unhealthy).next).toContain('run deploy')

    // Deploy does nothing else before the repair.
    await putKeys(cluster, 'kept/', 20, 2)
    await moveLeaderTo(cluster, 1)
    const before = await cluster.starts()
    const plan = await cluster.go(VERSION, { operation: 'plan' })
    expect(plan.outputs['plan-summary']).toMatch(/uses an outdated member list$/)
    expect(plan.outputs['plan-summary']).toContain(`replace ${cluster.name(1)},`)
    const deployed = await cluster.go(VERSION)
    passed(deployed)
    expect(deployed.outputs['failed-writes']).toBe('0')
    const [first, ...others] = await cluster.starts()
    expect(first).toBeGreaterThan(before[0]!)
    expect(others).toEqual(before.slice(1))
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
    passed(await health(cluster, VERSION))

    // All are restarted three times, and each one leads in between.
    for (let round = 1; round <= 3; round++) {
      await restartInTurn(cluster)
      for (const host of cluster.hosts) {
        await moveLeaderTo(cluster, host)
        await putKeys(cluster, `round${round}/${host}/`, 1, host)
      }
      const voters = await votersByRaft(cluster)
      expect(new Set(voters).size, `after round ${round}`).toBe(1)
      expect(voters[0]?.split(' ')).toHaveLength(3)
    }
    expect(await keysOn(cluster, 'round')).toEqual([9, 9, 9])
    passed(await health(cluster, VERSION))
  })

  test(
    'can be the survivor for force-new-cluster if all other disks are lost',
    { tags: ['long'] },
    async () => {
      const { lab, hosts, name, onAll } = cluster
      await putKeys(cluster, 'last/', 20)
      const id = (await health(cluster, VERSION)).outputs['cluster-id'] ?? ''
      await onAll('systemctl stop etcd')
      for (const host of [2, 3]) await lab.on(host, 'rm -rf /var/lib/etcd/member')
      await lab.on(1, 'systemctl start --no-block etcd')
      passed(await cluster.go(VERSION, { 'force-new-cluster': name(1), confirm: id }))
      await restartInTurn(cluster)
      expect(await keysOn(cluster, 'last/')).toEqual(hosts.map(() => 20))
      passed(await health(cluster, VERSION))
    },
  )
})
