import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import type { StoredSnapshot } from '../../../src/cluster/data/snapshots.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed, tracesOf } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'

let at: RunningCluster
beforeAll(async () => {
  at = await runningCluster(3, VERSION)
})
afterAll(() => at.leave())

const go = (operation: string, more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  at.go('', { operation, 'ca-cert': '', 'ca-key': '', ...more })

const listed = (result: RunResult): readonly StoredSnapshot[] => {
  expect(result.exitCode, shownLog(result)).toBe(0)
  return JSON.parse(result.outputs['snapshots'] ?? '') as StoredSnapshot[]
}

test('a snapshot-dir on an unmounted disk is neither written nor read', async () => {
  const share = { 'snapshot-dir': '/mnt/share/etcd' }
  await at.onAll('echo /dev/gone /mnt/share ext4 nofail 0 0 >>/etc/fstab')
  for (const operation of ['plan-backup', 'backup'])
    expect(kindsOf(await go(operation, share))).toEqual(['disk-not-mounted'])
  for (const [operation, more] of [['snapshots'], ['plan-restore', { 'restore-from': 'latest' }]] as const)
    expect((await go(operation, { ...share, ...more })).outputs['failure']).toContain(
      'not mounted: /mnt/share',
    )
  expect(await at.onAll("sed -i '$d' /etc/fstab; ls /mnt")).toEqual(['', '', ''])
})

test('health fails until there is a recent snapshot, and snapshots are listed even while the cluster is down', async () => {
  expect(listed(await go('snapshots'))).toEqual([])
  const limit = { 'max-snapshot-age': '26h' }
  expect(failed(await go('health', limit)).failure).toContain('no complete one')
  const { outputs } = await go('backup', { 'snapshot-verify': 'restore' })
  const health = await go('health', limit)
  passed(health)
  expect(listed(health)).toMatchObject([
    {
      path: outputs['snapshot'],
      clusterId: outputs['cluster-id'],
      revision: outputs['snapshot-revision'],
      sha256: outputs['snapshot-sha256'],
      release: VERSION,
      proven: true,
    },
  ])
  expect(failed(await go('health', { 'max-snapshot-age': '1ms' })).failure).toContain('max-snapshot-age is')

  // The second snapshot is on another host, which later does not answer.
  await go('backup', { hosts: at.addresses.toReversed().join('\n') })
  await at.onAll('systemctl kill -s KILL etcd; systemctl stop etcd')
  const before = await tracesOf(at.lab, at.hosts)
  const all = await go('snapshots')
  const [newer, older] = listed(all)
  expect([newer?.proven, older?.proven]).toEqual([false, true])
  for (const text of [all.log, all.summary]) expect(text).toContain(older!.name)

  const hosts = at.addresses.map((address) =>
    `etcd-${address}` === newer!.member ? `${address} ssh=${address}:9` : address,
  )
  const some = await go('snapshots', { hosts: hosts.join('\n'), 'ssh-host-key-checking': 'accept-new' })
  expect(listed(some)).toEqual([older])
  expect(some.log).toContain('2 of 3 hosts')
  expect(some.warnings.join()).toContain(newer!.member)
  expect(await tracesOf(at.lab, at.hosts)).toEqual(before)
})
