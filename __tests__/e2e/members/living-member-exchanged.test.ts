import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

/** The member's host is no longer in `hosts`, so only etcd's API can provide information about it. */
describe('replacing a running member by editing hosts and setting prune', () => {
  let cluster: RunningCluster

  beforeEach(async () => {
    cluster = await runningCluster(3, VERSION)
    await putKeys(cluster, 'old/', 20)
  })
  afterEach(() => cluster?.leave())

  const exchanged = async (): Promise<void> => {
    const { lab, options, client } = cluster
    const hosts = [1, 2, 4].map((host) => lab.hosts[host - 1]!.address)
    const inputs = await cluster.inputs(VERSION, { hosts: hosts.join('\n'), prune: 'true' })
    const result = await run(inputs, options)
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    const rows = (await lab.on(1, `${etcdctl(lab, 1)} member list`)).trim().split('\n')
    expect(rows.map((row) => row.split(', ').filter((_, at) => [1, 2, 5].includes(at))).sort()).toEqual(
      hosts.map((address) => ['started', `etcd-${address}`, 'false']).sort(),
    )
    for (const address of hosts) expect((await readBack(address, client, 'old/')).size).toBe(20)
    expect((await run(inputs, options)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  }

  test('removes the old member only after the new one votes', exchanged)

  test('works if the old member serves clients only on loopback', async () => {
    await cluster.lab.on(
      3,
      'sed -i "s|--listen-client-urls=[^ ]*|--listen-client-urls=https://127.0.0.1:2379|" /etc/systemd/system/etcd.service && systemctl daemon-reload && systemctl restart etcd',
    )
    await exchanged()
  })

  test('refuses to prune for empty items in hosts, and compares the data before a removal', async () => {
    const { lab, options } = cluster
    const { address } = lab.hosts[0]!
    const pruneTo = async (hosts: readonly string[]) =>
      run(await cluster.inputs(VERSION, { hosts: JSON.stringify(hosts), prune: 'true' }), options)
    expect(kindsOf(await pruneTo([address, '', '']))).toEqual(['ruled-out-by-inputs'])
    expect((await lab.on(1, `${etcdctl(lab, 1)} member list`)).trim().split('\n')).toHaveLength(3)

    const removal = await pruneTo([address])
    passed(removal)
    expect(shownLog(removal)).toContain(`etcd-${address} had the same data as etcd-`)
  })

  test('replaces a stopped member too', async () => {
    await cluster.lab.on(3, 'systemctl stop etcd')
    await exchanged()
  })
})
