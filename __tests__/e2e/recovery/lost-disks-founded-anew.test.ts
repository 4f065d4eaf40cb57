import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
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

const VERSION = '3.5.16'
const UNIT = '/etc/systemd/system/etcd.service'

/** All that a member holds, whatever else is on its host. */
const DATA = 'find /var/lib/etcd -type f -exec sha256sum {} + | sort'

/** Units of an older deploy, or of a person, do not keep etcd from this. */
describe('a majority that lost its disks and founded an empty cluster with the ids of the old one', () => {
  let cluster: AtWork
  let before: string

  beforeAll(async () => {
    cluster = await clusterAtWork(3, VERSION)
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
    // It takes writes like any other, more than the old one ever had.
    await putKeys(cluster, 'new/', 200, 2)
    before = await lab.on(1, DATA)
  })
  afterAll(() => cluster?.leave())

  test('is not joined by the member that still holds the data of the old one', async () => {
    const { lab, name } = cluster
    const failure = await refusedAlike(cluster, VERSION)
    expect(failure).toMatch(
      new RegExp(
        `- ${name(1)}: holds data in /var/lib/etcd, but its entry in the member list, member [0-9a-f]+ of cluster [0-9a-f]+, has never started: ` +
          'the members that answer bootstrapped that cluster again, without this data \\(keep /var/lib/etcd as it is: it may be the only copy ' +
          'of what was written, and this action will not start etcd on it; decide first whether you need this data',
      ),
    )
    const ill = failed(await health(cluster, VERSION))
    expect(ill.failure).toContain('advertises no client URL')
    expect(await lab.on(1, 'systemctl is-active etcd || true')).toBe('inactive\n')
    expect(await lab.on(1, DATA)).toBe(before)
  })

  test('is not started beside that member either, once all are stopped', async () => {
    await cluster.onAll('systemctl stop etcd')
    const failure = await refusedAlike(cluster, VERSION)
    expect(failure).toContain(
      `- ${cluster.name(1)}: has data, but according to most other members it has never started`,
    )
  })

  test('can be undone: with the old disks back all keys are there', async () => {
    await cluster.onAll('systemctl stop etcd')
    await bringBack(cluster, [2, 3])
    passed(await cluster.go(VERSION))
    expect(await keysOn(cluster, 'old/')).toEqual([60, 60, 60])
    expect(await keysOn(cluster, 'new/')).toEqual([0, 0, 0])
  })
})

describe('one member that lost its disk', { tags: ['long'] }, () => {
  let cluster: AtWork

  beforeAll(async () => {
    cluster = await clusterAtWork(3, VERSION)
    await putKeys(cluster, 'old/', 60)
    await cluster.lab.on(3, 'rm -rf /var/lib/etcd/member; kill -9 $(pidof etcd)')
    // systemd starts it again by itself, 15 s later.
    await cluster.lab.on(
      3,
      'timeout 60 sh -c \'until [ "$(systemctl show -P AssertResult etcd)" = no ]; do sleep 0.2; done\'',
    )
  })
  afterAll(() => cluster?.leave())

  test('stays down until a deploy gives its place to one that begins empty, and leaves the others alone', async () => {
    const { name } = cluster
    const others = (await processes(cluster)).slice(0, 2)
    expect(await refusedStart(cluster, 3)).toBe('inactive no 0 ')
    const ill = failed(await health(cluster, VERSION))
    expect(ill.failure).toContain(
      `systemd refuses to start etcd.service on ${name(3)} without /var/lib/etcd/member/wal`,
    )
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
