import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

test('actionable advice: changing service-name and a port at once is refused, and succeeds in the two advised runs', async () => {
  const cluster = await runningCluster(1, VERSION, { 'allow-downtime': 'true' })
  onTestFinished(() => cluster.leave())
  passed(await cluster.go(VERSION, { 'peer-port': '2480' }))
  const both = { 'service-name': 'other', 'client-port': '2379', 'peer-port': '2580' }
  const set = { 'client-port': '2379', 'peer-port': '2480' }
  const refusal = await cluster.go(VERSION, both)
  expect(reportOf(refusal).failed?.advice, refusal.outputs['failure']).toEqual([{ set, isFirst: true }])
  expect(refusal.outputs['failure']).toContain('peer-port to 2480')
  passed(await cluster.go(VERSION, { ...both, ...set }))
  passed(await cluster.go(VERSION, both))
  expect(await cluster.lab.on(1, 'systemctl cat other')).toMatch(/--listen-peer-urls=\S+:2580 /)
}, 300_000)

test('actionable advice: changing bin-dir and a port of a renamed service at once is refused, and succeeds in the two advised runs', async () => {
  const cluster = await runningCluster(1, VERSION, { 'allow-downtime': 'true' })
  onTestFinished(() => cluster.leave())
  passed(await cluster.go(VERSION, { 'service-name': 'other' }))
  const both = { 'service-name': 'other', 'bin-dir': '/opt/other/bin', 'client-port': '2479' }
  const refusal = await cluster.go(VERSION, both)
  const advice = reportOf(refusal).failed?.advice?.[0]
  expect(advice, refusal.outputs['failure']).toMatchObject({ isFirst: true })
  passed(await cluster.go(VERSION, { ...both, ...advice?.set }))
  passed(await cluster.go(VERSION, both))
  expect(await cluster.lab.on(1, 'systemctl cat other')).toMatch(/ExecStart=\/opt\/other\/bin\/etcd .*:2479/s)
}, 300_000)

const RENAMED = { 'service-name': 'other', 'peer-port': '2480' }

/** Returns a cluster that got a new service name and peer port after the second of its two hosts had left. */
const renamedAfterLeave = async () => {
  const cluster = await runningCluster(2, VERSION, { 'allow-downtime': 'true', 'allow-even-members': 'true' })
  onTestFinished(() => cluster.leave())
  const [first = '', second = ''] = cluster.lab.hosts.map(({ address }) => address)
  passed(await cluster.go(VERSION, { hosts: `${first}\n${second} leave` }))
  passed(await cluster.go(VERSION, { hosts: first, 'service-name': 'other' }))
  passed(await cluster.go(VERSION, { hosts: first, ...RENAMED }))
  return cluster
}

test('a host that rejoins after the service was renamed loses its old unit, so later runs see one cluster', async () => {
  const cluster = await renamedAfterLeave()
  passed(await cluster.go(VERSION, RENAMED))
  expect(await cluster.lab.on(2, 'systemctl show -p LoadState etcd')).toBe('LoadState=not-found\n')

  passed(await cluster.go(VERSION, { operation: 'health' }))
  passed(await cluster.go(VERSION, { ...RENAMED, 'service-name': 'etcd', 'service-user': 'other' }))
}, 400_000)

test('a restore onto a host that left before the service was renamed removes its old unit', async () => {
  const cluster = await renamedAfterLeave()
  const hosts = cluster.lab.hosts[0]!.address
  const backup = await cluster.go(VERSION, { ...RENAMED, hosts, operation: 'backup' })
  expect(backup.exitCode, backup.outputs['failure']).toBe(0)
  const restore = { 'restore-from': backup.outputs['snapshot']!, confirm: backup.outputs['cluster-id']! }
  passed(await cluster.go(VERSION, { ...RENAMED, ...restore, operation: 'restore' }))
  expect(await cluster.lab.on(2, 'systemctl show -p LoadState etcd')).toBe('LoadState=not-found\n')
  passed(await cluster.go(VERSION, { operation: 'health' }))
}, 400_000)

test('a new cluster on a host that left another one removes the old unit', async () => {
  const cluster = await renamedAfterLeave()
  const hosts = cluster.lab.hosts[1]!.address
  passed(await cluster.go(VERSION, { ...RENAMED, hosts, 'cluster-state': 'new' }))
  expect(await cluster.lab.on(2, 'systemctl show -p LoadState etcd')).toBe('LoadState=not-found\n')
  passed(await cluster.go(VERSION, { hosts, operation: 'health' }))
}, 400_000)

test("a host that rejoins after the service was renamed keeps its old unit if that overrides a package's unit", async () => {
  const cluster = await renamedAfterLeave()
  const hidden = '/usr/local/lib/systemd/system/etcd.service'
  await cluster.lab.on(
    2,
    `printf '[Service]\\nExecStart=/usr/bin/etcd\\n' | install -D -m 644 /dev/stdin ${hidden}`,
  )
  onTestFinished(async () => void (await cluster.lab.on(2, `rm ${hidden}`)))
  const joined = await cluster.go(VERSION, RENAMED)
  passed(joined)
  expect(joined.log).toContain(hidden)
  expect(await cluster.lab.on(2, 'systemctl show -p FragmentPath etcd')).toContain('=/etc/systemd/')
}, 400_000)
