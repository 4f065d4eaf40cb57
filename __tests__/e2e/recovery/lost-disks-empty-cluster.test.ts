import { describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import {
  bringBack,
  health,
  keysOn,
  processes,
  putKeys,
  refusedAlike,
  refusedStart,
  UNGUARDED,
} from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const VERSION = '3.5.16'
const UNIT = '/etc/systemd/system/etcd.service'

/** Checksums of all of a member's data. */
const DATA = 'find /var/lib/etcd -type f -exec sha256sum {} + | sort'

/** Hand-written units and those of older releases do not prevent this. */
describe('an empty cluster with the old IDs, formed by a majority that lost its disks', () => {
  let cluster: RunningCluster
  let before: string

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    const { lab, onAll } = cluster
    await onAll(UNGUARDED)
    await putKeys(cluster, 'old/', 60)
    await onAll('systemctl stop etcd')
    for (const host of [2, 3]) {
      await lab.on(host, 'mkdir -p /root/disk && mv /var/lib/etcd/member /root/disk/')
      await lab.on(host, 'systemctl start --no-block etcd')
    }
    for (const host of [2, 3]) {
      await lab.on(host, 'timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.2; done"')
    }
    // The new cluster accepts more writes than the old one ever had.
    await putKeys(cluster, 'new/', 200, 2)
    before = await lab.on(1, DATA)
    return () => cluster.leave()
  })

  test('is refused by deploy, which does not start the member that still holds the old data', async () => {
    const { lab, name } = cluster
    expect(findingsOf(await refusedAlike(cluster, VERSION))).toContainEqual(
      finding('data-of-unstarted-member', name(1), 'keep /var/lib/etcd'),
    )
    const ill = failed(await health(cluster, VERSION))
    expect(kindsOf(ill)).toContain('members')
    expect(ill.failure).toContain('no client URL')
    expect(await lab.on(1, 'systemctl is-active etcd || true')).toBe('inactive\n')
    expect(await lab.on(1, DATA)).toBe(before)
  })

  test('is still refused by deploy after all members were stopped', async () => {
    await cluster.onAll('systemctl stop etcd')
    expect(findingsOf(await refusedAlike(cluster, VERSION))).toContainEqual(
      finding('data-of-unstarted-member', cluster.name(1)),
    )
  })

  test('is undone by bringing the old disks back, which restores all keys', async () => {
    await cluster.onAll('systemctl stop etcd')
    await bringBack(cluster, [2, 3])
    passed(await cluster.go(VERSION))
    expect(await keysOn(cluster, 'old/')).toEqual([60, 60, 60])
    expect(await keysOn(cluster, 'new/')).toEqual([0, 0, 0])
  })
})

describe('one member that lost its disk', { tags: ['long'] }, () => {
  let cluster: RunningCluster

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    await putKeys(cluster, 'old/', 60)
    await cluster.lab.on(3, 'rm -rf /var/lib/etcd/member; kill -9 $(pidof etcd)')
    // systemd starts it again by itself, 15 s later.
    await cluster.lab.on(
      3,
      'timeout 60 sh -c \'until [ "$(systemctl show -P AssertResult etcd)" = no ]; do sleep 0.2; done\'',
    )
    return () => cluster.leave()
  })

  test('stays down until a deploy replaces it, without restarting the others', async () => {
    const { name } = cluster
    const others = (await processes(cluster)).slice(0, 2)
    expect(await refusedStart(cluster, 3)).toBe('inactive no 0 ')
    const ill = failed(await health(cluster, VERSION))
    expect(ill.failure).toContain(`${name(3)} without /var/lib/etcd/member/wal`)
    const result = await cluster.go(VERSION)
    passed(result)
    expect(result.outputs['plan-summary']).toContain(`replace ${name(3)}`)
    expect((await processes(cluster)).slice(0, 2), shownLog(result)).toEqual(others)
    expect(await cluster.lab.on(3, `grep -E 'Assert|cluster-state' ${UNIT}`)).toMatch(
      /^AssertPathExists=\S+\n.*--initial-cluster-state=existing/,
    )
    expect(await keysOn(cluster, 'old/')).toEqual([60, 60, 60])
  })
})
