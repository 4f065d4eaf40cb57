import { expect, onTestFinished, test } from 'vitest'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { runningCluster } from '../support/running-cluster.js'
import { runningArgv, succeeded } from '../support/shape.js'

const HISTORY = '--auto-compaction-retention=72h'
const TXN = '--max-txn-ops=256'

test('a cluster keeps its flags through repairs and a restore that omit etcd-args, until it is none', async () => {
  const cluster = await runningCluster(3, VERSION, { 'etcd-args': HISTORY, soak: '0s' })
  onTestFinished(cluster.leave)
  const go = (more: Record<string, string> = {}) => cluster.go(VERSION, { 'etcd-args': '', ...more })
  const whoHas = (flag: string): Promise<boolean[]> =>
    Promise.all(cluster.hosts.map(async (host) => (await runningArgv(cluster.lab, host)).includes(flag)))
  const pids = () => cluster.onAll('systemctl show -p MainPID --value etcd')

  const { outputs, warnings } = succeeded(await go())
  expect(outputs['changed']).toBe('false')
  expect(warnings).toContainEqual(expect.stringContaining(`the members keep ${HISTORY}`))

  const before = await pids()
  await cluster.lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member /etc/systemd/system/etcd.service')
  succeeded(await go())
  expect((await pids()).slice(0, 2)).toEqual(before.slice(0, 2))
  expect(await whoHas(HISTORY)).toEqual([true, true, true])

  succeeded(await go({ operation: 'backup' }))
  succeeded(await go({ operation: 'destroy', confirm: outputs['cluster-id']! }))
  succeeded(await go({ operation: 'restore', 'restore-from': 'latest' }))
  expect(await whoHas(HISTORY)).toEqual([true, true, true])

  await moveLeaderTo(cluster, 3)
  succeeded(await go({ 'etcd-args': `${HISTORY}\n${TXN}`, 'stop-after': '1' }))
  expect(kindsOf(await go())).toEqual(['flags-ambiguous'])
  await cluster.lab.on(1, 'systemctl stop etcd')
  succeeded(await go({ 'stop-after': '0' }))
  expect(await whoHas(TXN)).toEqual([true, false, false])

  succeeded(await go({ 'etcd-args': 'none' }))
  expect([...(await whoHas(HISTORY)), ...(await whoHas(TXN))]).not.toContain(true)
}, 600_000)
