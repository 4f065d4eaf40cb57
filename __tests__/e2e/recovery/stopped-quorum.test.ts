import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { VERSION } from '../support/lab.js'
import { keysOn, loseDisks, putKeys, settledDown } from '../support/lost-disks.js'
import { failed, tracesOf } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'

/** A release that never writes a member's row a second time: promoted learners stay learners there. */
const OLD_ROWS = '3.5.16'

const RUNNING = 'timeout 60 sh -c "until systemctl is-active -q etcd; do sleep 0.2; done"'

/** What a run with these inputs is refused with; no host is touched. */
const refusal = async (
  cluster: AtWork,
  version: string,
  more: Readonly<Record<string, string>>,
): Promise<string> => {
  const before = await tracesOf(cluster.lab, cluster.hosts)
  const { failure } = failed(await cluster.go(version, more))
  expect(await tracesOf(cluster.lab, cluster.hosts)).toEqual(before)
  return failure
}

describe('a stopped cluster that has grown on an old 3.5', () => {
  let cluster: AtWork
  let force: Readonly<Record<string, string>>

  beforeAll(async () => {
    cluster = await clusterAtWork(3, OLD_ROWS, {}, 1)
    const grown = await cluster.go(OLD_ROWS)
    passed(grown)
    await putKeys(cluster, 'kept/', 20)
    force = { 'force-new-cluster': cluster.name(1), confirm: grown.outputs['cluster-id'] ?? '' }
    await cluster.onAll('systemctl stop etcd')
  })
  afterAll(() => cluster?.leave())

  test('is not given up for one of its members while a majority has its data', async () => {
    expect(await refusal(cluster, OLD_ROWS, force)).toContain('and 2 of them are a quorum')
  })

  test('is not given up either where the hosts of the others are left out', async () => {
    const failure = await refusal(cluster, OLD_ROWS, { ...force, hosts: cluster.addresses[0]! })
    for (const address of cluster.addresses.slice(1)) {
      expect(failure).toContain(
        `${address}: is a member, and its host is not listed in hosts: it could come back with its data`,
      )
    }
  })

  test('is told what is left of it once two disks are lost', async () => {
    await cluster.onAll('systemctl start --no-block etcd')
    await cluster.onAll(RUNNING)
    await loseDisks(cluster, [2, 3])
    await settledDown(cluster, [1], [2, 3])
    const failure = await refusal(cluster, OLD_ROWS, {})
    expect(failure).toContain('has lost its quorum of 2; no write is lost if 1 more member comes back')
    expect(failure).toContain(`deploy with force-new-cluster: ${cluster.name(1)}`)
  })

  test('says what etcd said where the one that is left does not start, and is gone on with', async () => {
    const folder = '/etc/systemd/system/etcd.service.d'
    await cluster.lab.on(
      1,
      `mkdir ${folder}; printf '[Service]\\nEnvironment=ETCD_MAX_WALS=many\\n' >${folder}/wrong.conf; systemctl daemon-reload`,
    )
    const { failure } = failed(await cluster.go(OLD_ROWS, force))
    expect(failure).toContain('etcd did not start as a single-member cluster')
    expect(failure).toContain('many')
    await cluster.lab.on(1, `rm -r ${folder}; systemctl daemon-reload`)
    passed(await cluster.go(OLD_ROWS, force))
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
  })
})

describe('a cluster that was restored from a snapshot on all hosts', () => {
  let cluster: AtWork

  beforeAll(async () => {
    cluster = await clusterAtWork(3, VERSION)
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
  })
  afterAll(() => cluster?.leave())

  test('is told what gives the data to etcd, before anything else', async () => {
    const { lab, hosts, name } = cluster
    await lab.on(1, 'chown -R etcd: /var/lib/etcd')
    for (const more of [{}, { 'force-new-cluster': name(1), confirm: 'c0ffee' }]) {
      const failure = await refusal(cluster, VERSION, more)
      for (const host of hosts.slice(1)) {
        expect(failure).toContain(
          `${name(host)}: /var/lib/etcd/member belongs to root, and etcd runs as etcd, who cannot write there (run chown -R etcd: /var/lib/etcd there)`,
        )
      }
      expect(failure).not.toContain(`${name(1)}:`)
    }
  })

  test('is counted by the members that it has since then', async () => {
    const { name, onAll } = cluster
    await onAll('chown -R etcd: /var/lib/etcd; systemctl reset-failed etcd; systemctl start --no-block etcd')
    await onAll(RUNNING)
    const again = await cluster.go(VERSION)
    passed(again)
    expect(await keysOn(cluster, 'kept/')).toEqual([20, 20, 20])
    await onAll('systemctl stop etcd')
    const force = { 'force-new-cluster': name(1), confirm: again.outputs['cluster-id'] ?? '' }
    expect(await refusal(cluster, VERSION, force)).toContain('and 2 of them are a quorum')
    expect((await cluster.go(VERSION, { operation: 'plan' })).log).not.toContain('quorum of 4')
  })
})

describe('a cluster whose hosts all have other addresses', () => {
  let cluster: AtWork
  let moved: readonly string[]
  let inputs: Readonly<Record<string, string>>
  const address = (what: 'add' | 'del', of: readonly string[]): Promise<unknown> =>
    Promise.all(
      cluster.hosts.map((host) => cluster.lab.on(host, `ip addr ${what} ${of[host - 1]}/24 dev eth0`)),
    )

  beforeAll(async () => {
    cluster = await clusterAtWork(3, VERSION)
    const { addresses, name } = cluster
    moved = addresses.map((of) => of.replace(/\d+$/, (last) => String(Number(last) + 100)))
    await putKeys(cluster, 'kept/', 20)
    const known = (await cluster.inputs(VERSION))['ssh-known-hosts'] ?? ''
    const renamed = addresses.reduce((text, of, index) => text.replaceAll(of, moved[index]!), known)
    inputs = {
      hosts: moved.map((of, index) => `${of} name=${name(index + 1)}`).join('\n'),
      'ssh-known-hosts': `${known}\n${renamed}`,
    }
    await address('add', moved)
    await address('del', addresses)
    // The network drops the second address of a network with the first one, unless it is told otherwise.
    await address('add', moved).catch(() => undefined)
    await cluster.onAll('timeout 20 systemctl restart etcd || true')
  })
  afterAll(() => cluster?.leave())

  test('is told so, and nobody is disarmed for one that could not start either', async () => {
    const { addresses, name } = cluster
    for (const more of [{}, { 'force-new-cluster': name(1), confirm: 'c0ffee' }]) {
      // systemd starts them again and again meanwhile, which leaves traces.
      const { failure, outputs } = failed(await cluster.go(VERSION, { ...inputs, ...more }))
      expect(outputs['changed']).toBe('false')
      expect(await cluster.onAll('ls /var/lib/etcd')).toEqual(addresses.map(() => 'member'))
      for (const [index, of] of addresses.entries()) {
        expect(failure).toContain(
          `${name(index + 1)}: its member listens on ${of}, which its host does not have any more (it has ${moved[index]}`,
        )
      }
    }
  })

  test('gets there with the old addresses beside the new ones, as it was told', async () => {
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
