/** @module-tag long */
import { afterEach, describe, expect, test } from 'vitest'
import { finding, findingsOf } from '../support/findings.js'
import { BEST_OF_35, newestIn, resetHosts, VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { type Restorable, restorable } from '../support/restoring.js'
import { etcdctl } from '../support/roll-faults.js'

describe('a restore', { timeout: 600_000 }, () => {
  let cluster: Restorable
  afterEach(() => cluster?.leave())

  const lines = (...hosts: readonly number[]): string => hosts.map(cluster.address).join('\n')
  const expectEmptyPlan = async (inputs: Record<string, string> = {}): Promise<void> =>
    expect((await cluster.succeed(inputs)).outputs['changed']).toBe('false')
  const revision = async (): Promise<number> =>
    Number(/"revision":(\d+)/.exec(await cluster.ctl('get x -w json'))?.[1])

  test('recovers a stopped cluster, and one that lost two or all disks, with a separate wal-dir', async () => {
    cluster = await restorable('3.5.16', { 'wal-dir': '/srv/log' })
    for (const lost of [[], [2, 3], [1, 2, 3]]) {
      await putKeys(cluster, 'later/', 3)
      const before = await revision()
      await cluster.onAll('systemctl stop etcd')
      for (const host of lost) await cluster.lab.on(host, 'rm -rf /var/lib/etcd /srv/log')
      if (lost.length === 2) await cluster.lab.on(1, 'systemctl start --no-block etcd')
      await cluster.underWrites(() => cluster.succeed(cluster.asking()))
      await cluster.expectRestored()
      expect(await revision()).toBeGreaterThan(before + 500_000_000)
      await expectEmptyPlan()
    }
  })

  test('creates a clone on blank hosts, which can grow and be upgraded', async () => {
    cluster = await restorable(BEST_OF_35)
    const clone = cluster.asking({
      'restore-from': await cluster.download(),
      confirm: '',
      hosts: lines(4),
      version: BEST_OF_35,
    })
    const source = cluster.state.id
    expect((await cluster.succeed(clone)).warnings.join()).toContain('its own CA')
    await expectEmptyPlan(clone)
    await expectEmptyPlan({ hosts: lines(4) })
    await expectEmptyPlan({ 'expect-cluster-id': source })
    await resetHosts(cluster.lab, [1, 2, 3])
    await cluster.succeed({ hosts: lines(3, 4, 5) })
    await cluster.succeed({ hosts: lines(3, 4, 5), version: newestIn(cluster.lab) })
    await cluster.expectRestored([3, 4, 5])
  })

  test('changes the number of members, if the old ones leave or are gone', async () => {
    cluster = await restorable()
    const from = { 'restore-from': await cluster.download() }
    await cluster.underWrites(() => cluster.succeed(cluster.asking({ ...from, hosts: lines(1, 2, 3, 4, 5) })))
    await cluster.expectRestored([1, 2, 3, 4, 5])
    await resetHosts(cluster.lab, [5])
    const hosts = `${lines(1, 2, 3, 4)} leave`
    const refusal = failed(await cluster.go('', cluster.asking({ ...from, hosts })))
    expect(findingsOf(refusal)).toContainEqual(
      finding('member-may-return', `etcd-${lines(5)}`, 'gone-members'),
    )
    await cluster.underWrites(() =>
      cluster.succeed(cluster.asking({ ...from, hosts, 'gone-members': `etcd-${lines(5)}` })),
    )
    expect(await cluster.lab.on(4, 'systemctl is-enabled etcd; pgrep -x etcd; ls /var/lib/etcd')).toMatch(
      /^disabled\nmember\.removed-\S+\n$/,
    )
    await expectEmptyPlan({ hosts })
    for (const version of [BEST_OF_35, newestIn(cluster.lab)]) await cluster.succeed({ version })
    await cluster.expectRestored()
  })

  test('upgrades from 3.5 to 3.6, after which a member can be replaced', async () => {
    cluster = await restorable()
    const version = newestIn(cluster.lab)
    await cluster.underWrites(() => cluster.succeed(cluster.asking({ version })))
    expect(await cluster.versions()).toEqual([version, version, version])
    await expectEmptyPlan({ version })
    await cluster.underWrites(() => cluster.succeed(cluster.asking({ 'restore-from': 'latest' })))
    await cluster.succeed({ hosts: `${lines(1, 2, 4, 3)} leave` })
    await cluster.succeed({ hosts: lines(1, 2, 4), 'etcd-args': '--snapshot-count=20000' })
    await cluster.expectRestored([1, 2, 4])
  })

  test('clears the NOSPACE alarm of a full database', async () => {
    cluster = await restorable(VERSION, { 'etcd-args': '--quota-backend-bytes=8388608' })
    await cluster.lab.on(
      1,
      `for n in $(seq 30); do head -c 900000 /dev/zero | ${etcdctl(cluster.lab, 1)} put big || break; sleep 0.1; done`,
    )
    expect(await cluster.ctl('alarm list')).toContain('NOSPACE')
    await cluster.backUp()
    await cluster.underWrites(async () =>
      expect((await cluster.succeed(cluster.asking())).warnings.join()).toContain('NOSPACE'),
    )
    expect(await cluster.ctl('alarm list')).toBe('')
    await cluster.expectRestored()
  })

  test('restores authentication, and a short lease expires afterwards', async () => {
    cluster = await restorable('3.5.16')
    const { ctl, lab } = cluster
    for (const user of ['root', 'etcd']) {
      await ctl(`user add ${user} --no-password`)
      await ctl(`user grant-role ${user} root`)
    }
    await ctl('auth enable')
    const ask = etcdctl(lab, 1)
    await lab.on(
      1,
      `id=$(${ask} lease grant 2 | cut -d' ' -f2); systemd-run -q env ${ask} lease keep-alive $id; ${ask} put --lease=$id leased 1`,
    )
    await cluster.backUp()
    await lab.on(1, "systemctl stop 'run-*.service'")
    await ctl('auth disable')
    expect((await cluster.succeed(cluster.asking())).warnings.join()).toContain('authentication is on')
    expect(await ctl('auth status')).toContain('Status: true')
    expect(await ctl('get kept/20')).toBe('kept/20\nkept\n')
    await expect.poll(() => ctl('get leased'), { timeout: 15_000 }).toBe('')
  })
})
