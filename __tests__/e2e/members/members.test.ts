import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { brokenSafety } from '../../laws/outside.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { VERSION } from '../support/lab.js'
import { processes } from '../support/lost-disks.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'
import { fewestVoters } from './voters.js'
import { readBack } from '../support/writers.js'

/** On a busy machine a slow answer does not tell that a member is down. */
const PATIENCE = { answerMs: 2000 }

let cluster: AtWork
const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address
/** One letter of what was written is another one. */
const DAMAGE = `
systemctl stop etcd
set -- $(grep -abo writers/ /var/lib/etcd/member/wal/*.wal | head -1 | tr : ' ')
case $# in 3) file=$1; shift ;; *) file=$(ls /var/lib/etcd/member/wal/*.wal) ;; esac
printf W | dd of="$file" bs=1 seek="$1" conv=notrunc status=none
systemctl start --no-block etcd
until systemctl show -p SubState etcd | grep -q auto-restart; do sleep 0.2; done`

const lines = (hosts: readonly number[], ...more: readonly string[]): string =>
  [...hosts.map(addressOf), ...more].join('\n')

const go = async (hosts: string, more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  run(await cluster.inputs(VERSION, { hosts, ...more }), cluster.options)

/** Has the members become those in `hosts` while others write through `by`; nothing of what was written may fail, or be lost. */
const changes = async (
  what: string,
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
  console.log(
    `${what}: ${(result.tookMs / 1000).toFixed(1)} s, longest gap ${Math.round(free.longestGap.ms)} ms of ${free.acknowledged.length} writes ${free.longestGap.why}, ` +
      `${fewest} voters at the least, ${quorum?.voters} by the plan`,
  )
  passed(result)
  expect(fewest).toBeGreaterThanOrEqual(quorum?.voters ?? Infinity)
  expect(free.failed, shownLog(result)).toEqual([])
  expect(brokenSafety(seen)).toEqual([])
  return result
}

/** Names of the voters, as the member on a host lists them. */
const votersBy = async (host: number): Promise<readonly string[]> => {
  const pki = '/etc/kubernetes/ssl'
  const list = await cluster.lab.on(
    host,
    `/opt/kube/bin/etcdctl --endpoints=https://${addressOf(host)}:2379 --cacert=${pki}/ca.pem --cert=${pki}/etcd.pem --key=${pki}/etcd-key.pem member list`,
  )
  return list
    .trim()
    .split('\n')
    .filter((row) => row.endsWith('false'))
    .map((row) => row.split(', ')[2]!.replace('etcd-', ''))
    .sort()
}

describe('members', () => {
  beforeAll(async () => {
    cluster = await clusterAtWork(1, VERSION)
  })
  afterAll(() => cluster?.leave())

  test('grow from one to three, and nothing is done to the first', async () => {
    const before = await processes(cluster)
    const planned = await go(lines([1, 2, 3]), { operation: 'plan' })
    expect(planned.exitCode, shownLog(planned)).toBe(0)
    expect(planned.outputs['plan-summary']).toContain(`add etcd-${addressOf(2)} and etcd-${addressOf(3)}`)
    await changes('1 -> 3', [1], lines([1, 2, 3]), { 'expect-plan': planned.outputs['plan-digest'] ?? '' })
    expect(await votersBy(3)).toEqual([1, 2, 3].map(addressOf).sort())
    expect(await processes(cluster)).toEqual(before)
    expect((await go(lines([1, 2, 3]))).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  })

  test('grow to five, and shrink to three with the leader among those that go', async () => {
    await changes('3 -> 5', [1, 2, 3], lines([1, 2, 3, 4, 5]))
    expect(await votersBy(5)).toHaveLength(5)
    await changes('5 -> 3', [3, 4, 5], lines([3, 4, 5], `${addressOf(1)} leave`, `${addressOf(2)} leave`))
    expect(await votersBy(5)).toEqual([3, 4, 5].map(addressOf).sort())
    for (const host of [1, 2]) {
      expect(
        await cluster.lab.on(host, 'systemctl is-enabled etcd; systemctl is-active etcd; ls /var/lib/etcd'),
      ).toMatch(/^disabled\ninactive\nmember\.removed-[0-9a-f]+-\d{8}T\d{6}Z\n$/)
    }
  })

  test('come back to a host that holds the data of a removed one, and take the place of an empty disk', async () => {
    await cluster.lab.on(4, 'systemctl stop etcd; rm -rf /var/lib/etcd/member')
    await cluster.lab.on(4, 'echo /dev/gone /var/lib/etcd ext4 defaults 0 0 >>/etc/fstab')
    const refused = await go(lines([3, 4, 5]))
    expect(refused.outputs['failure']).toContain('/var/lib/etcd is listed in /etc/fstab')
    await cluster.lab.on(4, "sed -i '$d' /etc/fstab")
    await changes('an empty disk', [3, 5], lines([3, 4, 5]))
    expect(await votersBy(4)).toEqual([3, 4, 5].map(addressOf).sort())
  })

  test('are replaced where their log is damaged, and what it holds is kept', { tags: ['long'] }, async () => {
    await cluster.lab.on(4, DAMAGE)
    const planned = await go(lines([3, 4, 5]), { operation: 'plan' })
    expect(planned.log).toContain('its data is damaged (walpb: crc mismatch)')
    await changes('a damaged log', [3, 5], lines([3, 4, 5]))
    expect(await votersBy(5)).toEqual([3, 4, 5].map(addressOf).sort())
    expect(await cluster.lab.on(4, 'ls /var/lib/etcd')).toMatch(/^member\nmember\.removed-\S+\n/)
  })

  test('are taken out by name alone where their host is gone', async () => {
    await cluster.lab.on(5, 'systemctl disable --now etcd')
    const refused = await go(lines([1, 3, 4]))
    expect(refused.outputs['failure']).toContain('is in the member list but not in hosts')
    await changes('a dead host', [3, 4], lines([1, 3, 4]), { prune: 'true' })
    expect(await votersBy(1)).toEqual([1, 3, 4].map(addressOf).sort())
  })

  test('all go to a host that was none of theirs', async () => {
    const { client, lab } = cluster
    const before = await readBack(addressOf(1), client, 'writers/')
    const result = await go(lines([2], ...[1, 3, 4].map((host) => `${addressOf(host)} leave`)))
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    expect(await votersBy(2)).toEqual([addressOf(2)])
    expect(await readBack(addressOf(2), client, 'writers/')).toEqual(before)
    expect(await lab.on(1, 'systemctl is-enabled etcd; systemctl is-active etcd; true')).toBe(
      'disabled\ninactive\n',
    )
  })
})
