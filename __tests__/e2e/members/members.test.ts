import { describe, expect, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { membersIn } from '../../../src/plan/stage.js'
import { brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { processes, putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack } from '../support/writers.js'
import { fewestVoters } from './voters.js'

/** On a busy machine, a slow answer does not mean that a member is down. */
const PATIENCE = { answerMs: 2000 }

let cluster: RunningCluster
const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address
const nameOf = (host: number): string => `etcd-${addressOf(host)}`
/** Changes one letter in the log, of the first key under `damaged/`. */
const DAMAGE = `
systemctl stop etcd
set -- $(grep -abo damaged/ /var/lib/etcd/member/wal/*.wal | head -1 | tr : ' ')
case $# in 3) file=$1; shift ;; *) file=$(ls /var/lib/etcd/member/wal/*.wal) ;; esac
printf W | dd of="$file" bs=1 seek="$1" conv=notrunc status=none
systemctl start --no-block etcd
until systemctl show -p SubState etcd | grep -q auto-restart; do sleep 0.2; done`

const lines = (hosts: readonly number[], ...more: readonly string[]): string =>
  [...hosts.map(addressOf), ...more].join('\n')

const go = async (hosts: string, more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  run(await cluster.inputs(VERSION, { hosts, ...more }), cluster.options)

/** Changes the membership to `hosts` while clients write through `by`. No write may fail or be lost. */
const changes = async (
  by: readonly number[],
  hosts: string,
  more: Readonly<Record<string, string>> = {},
): Promise<RunResult> => {
  const { client } = cluster
  const addresses = by.map(addressOf)
  const work = () => attend({ addresses, client }, () => go(hosts, more), PATIENCE)
  const { fewest, result: seen } = await fewestVoters(addresses[0]!, client, work)
  const { free, result } = seen
  const { quorum } = JSON.parse(result.outputs['plan'] ?? '{}') as { quorum?: { voters: number } }
  passed(result)
  expect(fewest).toBeGreaterThanOrEqual(quorum?.voters ?? Infinity)
  expect(free.failed, shownLog(result)).toEqual([])
  expect(brokenSafety(seen)).toEqual([])
  return result
}

/** Names of the voters, as the member on a host lists them. */
const votersBy = async (host: number): Promise<readonly string[]> => {
  const list = await cluster.lab.on(host, `${etcdctl(cluster.lab, host)} member list`)
  return list
    .trim()
    .split('\n')
    .filter((row) => row.endsWith('false'))
    .map((row) => row.split(', ')[2]!.replace('etcd-', ''))
    .sort()
}

/** Makes these hosts, which include host 1, the members. Does nothing if they already are. */
const beginWith = async (hosts: readonly number[]): Promise<void> => {
  const voters = await votersBy(1).catch(() => [])
  if (voters.join() === hosts.map(addressOf).sort().join()) return
  if (voters.length !== 1) {
    await cluster.leave()
    cluster = await runningCluster(1, VERSION)
  }
  if (hosts.length > 1) passed(await go(lines(hosts)))
}

// Each test starts with the members that the previous one left, so that all share one cluster.
describe('membership changes', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(1, VERSION)
    return () => cluster.leave()
  })

  test('grows from one member to three without restarting the first', async () => {
    await beginWith([1])
    const before = await processes(cluster)
    const planned = await go(lines([1, 2, 3]), { operation: 'plan' })
    expect(planned.exitCode, shownLog(planned)).toBe(0)
    expect(membersIn(reportOf(planned).plan?.stages ?? [], 'join')).toEqual([2, 3].map(nameOf))
    await changes([1], lines([1, 2, 3]), { 'expect-plan': planned.outputs['plan-digest'] ?? '' })
    expect(await votersBy(3)).toEqual([1, 2, 3].map(addressOf).sort())
    expect(await processes(cluster)).toEqual(before)
    expect((await go(lines([1, 2, 3]))).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  })

  test('grows to five, shrinks to three without the leader, and replaces a dead host with a removed one', async () => {
    await beginWith([1, 2, 3])
    await changes([1, 2, 3], lines([1, 2, 3, 4, 5]))
    expect(await votersBy(5)).toHaveLength(5)
    await changes([3, 4, 5], lines([3, 4, 5], `${addressOf(1)} leave`, `${addressOf(2)} leave`))
    expect(await votersBy(5)).toEqual([3, 4, 5].map(addressOf).sort())
    for (const host of [1, 2]) {
      expect(
        await cluster.lab.on(host, 'systemctl is-enabled etcd; systemctl is-active etcd; ls /var/lib/etcd'),
      ).toMatch(/^disabled\ninactive\nmember\.removed-[0-9a-f]+-\d{8}T\d{6}Z\n$/)
    }

    // The dead host is no longer in `hosts`, so its member is removed by name only.
    await cluster.lab.on(5, 'systemctl disable --now etcd')
    expect(findingsOf(await go(lines([1, 3, 4])))).toContainEqual(
      expect.objectContaining({ kind: 'not-in-hosts', member: expect.stringContaining(nameOf(5)) }),
    )
    await changes([3, 4], lines([1, 3, 4]), { prune: 'true' })
    expect(await votersBy(1)).toEqual([1, 3, 4].map(addressOf).sort())
  })

  test('replaces a member with an empty disk, but not one whose disk is not mounted', async () => {
    await beginWith([1, 3, 4])
    await cluster.lab.on(4, 'systemctl stop etcd; rm -rf /var/lib/etcd/member')
    await cluster.lab.on(4, 'echo /dev/gone /var/lib/etcd ext4 defaults 0 0 >>/etc/fstab')
    expect(findingsOf(await go(lines([1, 3, 4])))).toContainEqual(
      finding('disk-not-mounted', nameOf(4), '/var/lib/etcd', '/etc/fstab'),
    )
    await cluster.lab.on(4, "sed -i '$d' /etc/fstab")
    await changes([1, 3], lines([1, 3, 4]))
    expect(await votersBy(4)).toEqual([1, 3, 4].map(addressOf).sort())
  })

  test('replaces a member with a corrupt WAL, and sets its data aside', { tags: ['long'] }, async () => {
    await beginWith([1, 3, 4])
    await putKeys(cluster, 'damaged/', 20)
    await cluster.lab.on(4, DAMAGE)
    const planned = await go(lines([1, 3, 4]), { operation: 'plan' })
    expect(planned.log).toContain('damaged (walpb: crc mismatch)')
    await changes([1, 3], lines([1, 3, 4]))
    expect(await votersBy(3)).toEqual([1, 3, 4].map(addressOf).sort())
    expect(await cluster.lab.on(4, 'ls /var/lib/etcd')).toMatch(/^member\nmember\.removed-\S+\n/)
  })

  test('moves the whole cluster to a new host', async () => {
    await beginWith([1, 3, 4])
    const { client, lab } = cluster
    await putKeys(cluster, 'kept/', 20)
    const keysOf = (host: number) =>
      Promise.all(['kept/', 'writers/'].map((prefix) => readBack(addressOf(host), client, prefix)))
    const before = await keysOf(1)
    const result = await go(lines([2], ...[1, 3, 4].map((host) => `${addressOf(host)} leave`)))
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    expect(await votersBy(2)).toEqual([addressOf(2)])
    expect(await keysOf(2)).toEqual(before)
    expect(await lab.on(1, 'systemctl is-enabled etcd; systemctl is-active etcd; true')).toBe(
      'disabled\ninactive\n',
    )
  })
})
