/** Members that are frozen, or that serve but could not start again. Each test follows the advice. */
import { describe, expect, test } from 'vitest'
import { membersIn } from '../../../src/plan/stage.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { turnsIn } from '../support/readable-log.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const KEYS = 'kept/'
const DATABASE = '/var/lib/etcd/member/snap/db'
const PID = '$(systemctl show -p MainPID --value etcd)'
const SUSPEND = `kill -STOP ${PID}`
// systemd refuses to freeze a unit on the hybrid cgroup hierarchy.
const FREEZE =
  'systemctl freeze etcd || echo 1 >/sys/fs/cgroup/unified/system.slice/etcd.service/cgroup.freeze'
const EXHAUST_DESCRIPTORS = `runuser -u etcd -- prlimit --pid ${PID} --nofile=3:3`
const DOWNTIME = { 'allow-downtime': 'true' }

let cluster: RunningCluster

const operate = (operation: string, more: Readonly<Record<string, string>> = {}) =>
  cluster.go(VERSION, { operation, ...more })
const expectKeys = async () => expect(await keysOn(cluster, KEYS)).toEqual(cluster.hosts.map(() => 20))
const firstFollower = async (): Promise<number> => ((await cluster.leaderNow()) === 1 ? 2 : 1)

const shareCluster = (size: number): void =>
  shareUntilFailure(async () => {
    // Without a raft snapshot, etcd would rebuild its database from the WAL.
    cluster = await runningCluster(size, VERSION, { 'etcd-args': '--snapshot-count=10' })
    await putKeys(cluster, KEYS, 20)
    return () => cluster.leave()
  })

const expectRestartedFirst = async (host: number): Promise<void> => {
  const before = await cluster.starts()
  const result = await operate('restart')
  passed(result)
  expect(turnsIn(result)[0]?.member).toBe(cluster.name(host))
  expect((await cluster.starts()).filter((start) => before.includes(start))).toEqual([])
  expect(await cluster.lab.on(host, 'journalctl -u etcd _PID=1')).not.toContain('timed out')
  await expectKeys()
}

describe('stuck members in a cluster of three', () => {
  shareCluster(3)

  test('deploy advises restart for a frozen member, which restarts it first', async () => {
    await cluster.lab.on(3, FREEZE)
    expect(failed(await operate('deploy')).failure).toMatch(/cgroup freezer.*run the restart operation/)
    await expectRestartedFirst(3)
  })

  test('restart revives a leader that has no file descriptors left', { tags: ['long'] }, async () => {
    const leader = await cluster.leaderNow()
    await cluster.lab.on(leader, EXHAUST_DESCRIPTORS)
    await expectRestartedFirst(leader)
  })

  test('restart resumes two suspended members, and stops none', async () => {
    const before = await cluster.starts()
    await Promise.all([cluster.lab.on(1, SUSPEND), cluster.lab.on(2, FREEZE)])
    passed(await operate('restart'))
    expect(await cluster.starts()).toEqual(before)
    await expectKeys()
  })

  test('no operation stops a member whose database file was deleted, and a deploy replaces it once it is stopped by hand', async () => {
    const [host, before] = [await firstFollower(), await cluster.starts()]
    await cluster.lab.on(host, `rm ${DATABASE}`)
    for (const [operation, more] of [
      ['restart', {}],
      ['plan', {}],
      ['deploy', { 'etcd-args': '--snapshot-count=11' }],
      ['deploy', { 'data-dir': '/srv/etcd', 'move-data': 'true' }],
    ] as const) {
      expect(findingsOf(await operate(operation, more))).toEqual([
        finding('data-missing', cluster.name(host), DATABASE),
      ])
    }
    expect(await cluster.starts()).toEqual(before)
    const backup = await operate('backup')
    expect(backup.exitCode, shownLog(backup)).toBe(0)
    expect(membersIn(reportOf(backup).plan!.stages!, 'snapshot')).not.toContain(cluster.name(host))
    await cluster.lab.on(host, 'systemctl stop etcd')
    passed(await operate('deploy'))
    await expectKeys()
  })

  test('deploy replaces a member that crashed without its database', async () => {
    await cluster.lab.on(await firstFollower(), `rm ${DATABASE} && ! systemctl restart etcd`)
    passed(await operate('deploy'))
    await expectKeys()
  })
})

describe('a stuck single member', () => {
  shareCluster(1)

  test('gets its deleted database back from defrag', async () => {
    await cluster.lab.on(1, `rm ${DATABASE}`)
    expect(failed(await operate('restart', DOWNTIME)).failure).toContain(
      'defrag operation with allow-downtime',
    )
    passed(await operate('defrag', DOWNTIME))
    passed(await operate('restart', DOWNTIME))
    await expectKeys()
  })

  test('is restarted if it hangs', async () => {
    await cluster.lab.on(1, EXHAUST_DESCRIPTORS)
    passed(await operate('restart', DOWNTIME))
    await expectKeys()
  })

  test('is restored from its own backup if its raft snapshots are gone too', { tags: ['long'] }, async () => {
    await cluster.lab.on(1, 'rm -r /var/lib/etcd/member/snap')
    expect(failed(await operate('restart', DOWNTIME)).failure).toContain('backup operation now, then restore')
    const backup = await operate('backup')
    expect(backup.exitCode, shownLog(backup)).toBe(0)
    passed(await operate('restore', { 'restore-from': 'latest', confirm: backup.outputs['cluster-id']! }))
    await expectKeys()
  })
})
