import { expect, onTestFinished, test } from 'vitest'
import { clusterAtWork } from '../support/cluster-at-work.js'
import { VERSION } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { loseDisks, settledDown } from '../support/lost-disks.js'
import { passed, succeeded } from '../support/shape.js'

test('the next backup on a host deletes the snapshots that a rebuild left beyond snapshot-keep', async () => {
  const cluster = await clusterAtWork(3, VERSION, { 'snapshot-keep': '1' })
  onTestFinished(() => cluster.leave())
  const storedOnFirst = async () => (await cluster.lab.on(1, 'ls /var/backups/etcd/*.db')).trim().split('\n')
  const backUpFirst = async () => {
    // A backup uses the first follower.
    await moveLeaderTo(cluster, 2)
    return succeeded(await cluster.go(VERSION, { operation: 'backup' })).outputs
  }

  const before = await backUpFirst()
  await loseDisks(cluster, [2, 3])
  await settledDown(cluster, [1], [2, 3])
  passed(
    await cluster.go(VERSION, { 'force-new-cluster': cluster.name(1), confirm: before['cluster-id'] ?? '' }),
  )
  expect(await storedOnFirst()).toEqual([before['snapshot'], expect.any(String)])

  const after = await backUpFirst()
  expect(await storedOnFirst()).toEqual([after['snapshot']])
}, 300_000)
