/**
 * etcd 3.5.1 to 3.5.19 keeps a member that joined in its database without a name, and at its first peer URL.
 */
import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { secondAddress } from '../support/second-address.js'
import { passed } from '../support/shape.js'

const VERSION = '3.5.16'
const KEYS = 5
const LOSE_DATA = 'systemctl stop etcd && rm -r /var/lib/etcd/member'
const RESTORE = { operation: 'restore', 'restore-from': 'latest' }

type Addresses = Record<'own' | 'extra', string>

/**
 * Returns a cluster of two with a backup. Its second host has an extra address, and has had each of `lines`
 * in `hosts`: it joined with the first one, and then moved.
 */
const joinedAndMoved = async (lines: (addresses: Addresses) => readonly string[]) => {
  const cluster = await runningCluster(1, VERSION, { 'allow-downtime': 'true', 'allow-even-members': 'true' })
  onTestFinished(() => cluster.leave())
  await putKeys(cluster, 'old/', KEYS)
  const [first = '', own = ''] = cluster.lab.hosts.map(({ address }) => address)
  const extra = secondAddress(own)
  await cluster.lab.on(2, `ip address replace ${extra}/24 dev eth0`)
  const inputs = { ...(await cluster.lab.inputs([1, 2], VERSION)), 'certificate-sans': `${own}\n${extra}` }
  let hosts = ''
  const go = (more: Readonly<Record<string, string>>) => cluster.go(VERSION, { ...inputs, hosts, ...more })
  for (const line of lines({ own, extra })) {
    hosts = `${first}\n${line} name=second ssh=${own}`
    passed(await go({}))
  }
  const backup = await go({ operation: 'backup' })
  expect(backup.exitCode, backup.outputs['failure']).toBe(0)
  const keys = () => keysOn({ ...cluster, addresses: [first, own] }, 'old/')
  return { lab: cluster.lab, first, extra, go, confirm: backup.outputs['cluster-id']!, keys }
}

test('a restore after the loss of all data finds a member whose host no longer has its first address', async () => {
  const { lab, extra, go, keys } = await joinedAndMoved(({ own, extra }) => [extra, own])
  await lab.on(2, `ip address del ${extra}/24 dev eth0`)
  await Promise.all([1, 2].map((host) => lab.on(host, LOSE_DATA)))
  passed(await go(RESTORE))
  expect(await keys()).toEqual([KEYS, KEYS])
}, 400_000)

test('a destroy and a restore find a member that got another peer address and lost its data', async () => {
  const { lab, first, go, confirm, keys } = await joinedAndMoved(({ own, extra }) => [
    own,
    `${own} peer=${extra}`,
  ])
  await lab.on(2, LOSE_DATA)
  const destroy = { operation: 'destroy', confirm }
  expect(kindsOf(await go({ ...destroy, hosts: first }))).toEqual(['destroy-unlisted'])
  const destroyed = await go(destroy)
  expect(destroyed.exitCode, destroyed.outputs['failure']).toBe(0)
  passed(await go(RESTORE))
  expect(await keys()).toEqual([KEYS, KEYS])
}, 400_000)
