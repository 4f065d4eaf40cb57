import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { findingsOf, kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { passed } from '../support/shape.js'

const DATA = '/var/lib/etcd/member'

test('force-new-cluster is refused if the database is ahead of the log, and the advice keeps all keys', async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(() => cluster.leave())
  const { lab } = cluster
  const confirm = (await cluster.go(VERSION)).outputs['cluster-id']!
  await lab.on(1, `cp -a ${DATA}/wal ${DATA}/older-wal`)
  await putKeys(cluster, 'kept/', 5)
  await cluster.onAll('systemctl stop etcd')
  await lab.on(1, `cd ${DATA} && rm -r wal && mv older-wal wal && systemctl start --no-block etcd`)
  for (const host of [2, 3]) await lab.on(host, `rm -r ${DATA}`)

  const refused = await cluster.go(VERSION, { 'force-new-cluster': cluster.name(1), confirm })
  expect(kindsOf(refused)).toEqual(['database-ahead-of-log'])
  expect(refused.outputs['changed']).toBe('false')

  const { next } = findingsOf(refused)[0]!
  const [, command = '', inputs = ''] = /run (.+) there, then run (.+)/.exec(next) ?? []
  await lab.on(1, command)
  const advised = inputs.split(', ').map((input) => input.split(': ') as [string, string])
  passed(await cluster.go(VERSION, Object.fromEntries(advised)))
  expect(await keysOn(cluster, 'kept/')).toEqual([5, 5, 5])
}, 300_000)
