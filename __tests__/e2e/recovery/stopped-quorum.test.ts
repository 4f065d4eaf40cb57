import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { membersIn } from '../../../src/plan/stage.js'
import type { FindingDocument } from '../../../src/report/json.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { advisedInputs, finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { keysOn, loseDisks, putKeys, settledDown } from '../support/lost-disks.js'
import { failed, tracesOf } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { secondAddress } from '../support/second-address.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

/** A release that never updates a member's database row, so promoted learners stay learners there. */
const OLD_ROWS = '3.5.16'

const RUNNING = 'timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.2; done"'

/** Returns the findings of a run that must be refused without touching a host. */
const refusal = async (
  cluster: RunningCluster,
  version: string,
  more: Readonly<Record<string, string>>,
): Promise<readonly FindingDocument[]> => {
  const before = await tracesOf(cluster.lab, cluster.hosts)
  const result = failed(await cluster.go(version, more))
  expect(await tracesOf(cluster.lab, cluster.hosts)).toEqual(before)
  return findingsOf(result)
}

describe('a stopped cluster that added members on an early 3.5 release', () => {
  let cluster: RunningCluster
  let force: Readonly<Record<string, string>>

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, OLD_ROWS, {}, 1)
    const grown = await cluster.go(OLD_ROWS)
    passed(grown)
    await putKeys(cluster, 'kept/', 20)
    force = { 'force-new-cluster': cluster.name(1), confirm: grown.outputs['cluster-id'] ?? '' }
    await cluster.onAll('systemctl stop etcd')
    return () => cluster.leave()
  })

  test('refuses force-new-cluster while a majority still has its data', async () => {
    expect(await refusal(cluster, OLD_ROWS, force)).toContainEqual(
      finding('force-not-needed', undefined, '2 of them'),
    )
    const asked = { ...force, operation: 'plan' }
    const advised = advisedInputs(await cluster.go(OLD_ROWS, asked), 'force-not-needed')
    const plan = await cluster.go(OLD_ROWS, { ...asked, ...advised })
    expect([plan.exitCode, plan.log]).toEqual([0, expect.stringContaining('start 3 stopped members')])
  })

  test('refuses force-new-cluster if the other members are merely omitted from hosts', async () => {
    const findings = await refusal(cluster, OLD_ROWS, { ...force, hosts: cluster.addresses[0]! })
    for (const address of cluster.addresses.slice(1)) {
      expect(findings).toContainEqual(
        expect.objectContaining({ kind: 'member-may-return', member: expect.stringContaining(address) }),
      )
    }
  })

  test('reports the recovery options after losing two disks, and is rebuilt even after a failed start', async () => {
    await cluster.onAll('systemctl start --no-block etcd')
    await cluster.onAll(RUNNING)
    await loseDisks(cluster, [2, 3])
    await settledDown(cluster, [1], [2, 3])
    const findings = await refusal(cluster, OLD_ROWS, {})
    expect(findings).toContainEqual(
      finding('option-bring-members-back', 'the cluster', 'quorum of 2', '1 more member'),
    )
    expect(findings).toContainEqual(
      finding('option-force-new-cluster', cluster.name(1), `force-new-cluster: ${cluster.name(1)}`),
    )

    const dir = '/etc/systemd/system/etcd.service.d'
    await cluster.lab.on(
      1,
      `mkdir ${dir}; printf '[Service]\\nEnvironment=ETCD_MAX_WALS=many\\n' >${dir}/wrong.conf; systemctl daemon-reload`,
    )
    const { failure } = failed(await cluster.go(OLD_ROWS, force))
    expect(failure).toContain('did not start as')
    expect(failure).toContain('many')
    await cluster.lab.on(1, `rm -r ${dir}; systemctl daemon-reload`)
    passed(await cluster.go(OLD_ROWS, force))
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
  })
})

describe('a cluster that was restored by hand on all hosts', () => {
  let cluster: RunningCluster

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    const { lab, hosts, addresses, name, onAll } = cluster
    await putKeys(cluster, 'kept/', 20)
    await lab.on(1, `${etcdctl(lab, 1)} snapshot save /root/snapshot.db`)
    const snapshotOn = (host: number): string => join(lab.dir, `hosts/${host}/root/root/snapshot.db`)
    for (const host of [2, 3]) await copyFile(snapshotOn(1), snapshotOn(host))
    await onAll('systemctl stop etcd; mv /var/lib/etcd/member /root/before')
    const list = hosts.map((host) => `${name(host)}=https://${addresses[host - 1]}:2380`).join(',')
    for (const host of hosts) {
      await lab.on(
        host,
        `/opt/kube/bin/etcdutl snapshot restore /root/snapshot.db --data-dir=/var/lib/etcd/new --name=${name(host)} ` +
          `--initial-cluster=${list} --initial-advertise-peer-urls=https://${addresses[host - 1]}:2380 --initial-cluster-token=again && ` +
          'mv /var/lib/etcd/new/member /var/lib/etcd/ && rmdir /var/lib/etcd/new',
      )
    }
    return () => cluster.leave()
  })

  test('is refused with advice to chown the data that root owns, even with force-new-cluster', async () => {
    const { lab, hosts, name } = cluster
    await lab.on(1, 'chown -R etcd: /var/lib/etcd')
    for (const more of [{}, { 'force-new-cluster': name(1), confirm: 'c0ffee' }]) {
      const findings = await refusal(cluster, VERSION, more)
      for (const host of hosts.slice(1)) {
        expect(findings).toContainEqual(
          finding(
            'data-not-writable',
            name(host),
            '/var/lib/etcd/member',
            'root',
            'chown -R etcd: /var/lib/etcd',
          ),
        )
      }
      expect(findings.map(({ member }) => member)).not.toContain(name(1))
    }
  })

  test('has its quorum computed without the members from before the restore', async () => {
    const { name, onAll } = cluster
    await onAll('chown -R etcd: /var/lib/etcd; systemctl reset-failed etcd; systemctl start --no-block etcd')
    await onAll(RUNNING)
    const again = await cluster.go(VERSION)
    passed(again)
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
    await onAll('systemctl stop etcd')
    const force = { 'force-new-cluster': name(1), confirm: again.outputs['cluster-id'] ?? '' }
    expect(await refusal(cluster, VERSION, force)).toContainEqual(
      finding('force-not-needed', undefined, '2 of them'),
    )
    // If the members from before the restore were counted too, these three would not be a quorum.
    const { plan } = reportOf(await cluster.go(VERSION, { operation: 'plan' }))
    expect(membersIn(plan?.stages ?? [], 'start')).toEqual(cluster.hosts.map(name))
  })
})

describe('a cluster whose hosts all changed their addresses', () => {
  let cluster: RunningCluster
  let moved: readonly string[]
  let inputs: Readonly<Record<string, string>>
  const address = (what: 'add' | 'del', of: readonly string[]): Promise<unknown> =>
    Promise.all(
      cluster.hosts.map((host) => cluster.lab.on(host, `ip addr ${what} ${of[host - 1]}/24 dev eth0`)),
    )

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    const { addresses, name } = cluster
    moved = addresses.map(secondAddress)
    await putKeys(cluster, 'kept/', 20)
    const known = (await cluster.inputs(VERSION))['ssh-known-hosts'] ?? ''
    const renamed = addresses.reduce((text, of, index) => text.replaceAll(of, moved[index]!), known)
    inputs = {
      hosts: moved.map((of, index) => `${of} name=${name(index + 1)}`).join('\n'),
      'ssh-known-hosts': `${known}\n${renamed}`,
    }
    await address('add', moved)
    await address('del', addresses)
    // By default, Linux removes a secondary address together with the primary one of its subnet.
    await address('add', moved).catch(() => undefined)
    await cluster.onAll('timeout 20 systemctl restart etcd || true')
    return () => cluster.leave()
  })

  test('is refused with each old and new address, even with force-new-cluster, and its data stays in place', async () => {
    const { addresses, name } = cluster
    for (const more of [{}, { 'force-new-cluster': name(1), confirm: 'c0ffee' }]) {
      // systemd keeps restarting the members, so the hosts cannot be compared before and after.
      const result = failed(await cluster.go(VERSION, { ...inputs, ...more }))
      expect(result.outputs['changed']).toBe('false')
      expect(await cluster.onAll('ls /var/lib/etcd')).toEqual(addresses.map(() => 'member'))
      for (const [index, of] of addresses.entries()) {
        expect(findingsOf(result)).toContainEqual(
          finding('address-lost', name(index + 1), `${of}/`, moved[index]!),
        )
      }
    }
  })

  test('moves to the new addresses once the old ones are added back, as advised', async () => {
    await address('add', cluster.addresses)
    for (const host of cluster.hosts) {
      const own = cluster.addresses[host - 1]!
      await cluster.lab.on(host, `ip route replace ${own.replace(/\d+$/, '0')}/24 dev eth0 src ${own}`)
    }
    await cluster.onAll('systemctl reset-failed etcd; systemctl start --no-block etcd')
    await cluster.onAll(RUNNING)
    const asked = await cluster.inputs(VERSION, {
      ...inputs,
      'certificate-sans': [...cluster.addresses, ...moved].join('\n'),
    })
    passed(await run(asked, cluster.options))
    expect(await cluster.onAll('grep -o "listen-peer-urls=[^ ]*" /etc/systemd/system/etcd.service')).toEqual(
      moved.map((of) => `listen-peer-urls=https://${of}:2380`),
    )
  })
})
