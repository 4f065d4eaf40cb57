import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { VERSION } from '../support/lab.js'

test('a run that starts during a long election does not report quorum loss', async () => {
  const cluster = await runningCluster(3, VERSION, {
    'etcd-args': '--election-timeout=8000\n--heartbeat-interval=250',
  })
  onTestFinished(() => cluster.leave())
  const leader = await cluster.leaderNow()
  await cluster.lab.on(leader, 'systemctl kill -s KILL etcd; systemctl stop etcd')
  const plan = await cluster.go(VERSION, { operation: 'plan' })
  expect(plan.outputs['failure'] ?? '').toBe('')
  expect(plan.log).toMatch(/^cluster [0-9a-f]+ answers$/m)
}, 300_000)
