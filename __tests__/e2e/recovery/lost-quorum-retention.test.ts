import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { loseDisks, settledDown } from '../support/lost-disks.js'
import { passed, succeeded } from '../support/shape.js'

const INCOMPLETE_COPY = '/var/lib/etcd/member.kept-1-20260101T000000Z.part'

test('force-new-cluster lists in its plan, and deletes, the snapshots beyond snapshot-keep', async () => {
  const cluster = await runningCluster(3, VERSION, { 'snapshot-keep': '1' })
  onTestFinished(() => cluster.leave())
  const storedOnFirst = async () => (await cluster.lab.on(1, 'ls /var/backups/etcd/*.db')).trim().split('\n')

  // A backup uses the first follower.
  await moveLeaderTo(cluster, 2)
  const before = succeeded(await cluster.go(VERSION, { operation: 'backup' })).outputs
  // A power loss during an earlier rebuild has left an incomplete copy of the data.
  await cluster.lab.on(1, `install -d -o etcd -g etcd ${INCOMPLETE_COPY}`)
  await loseDisks(cluster, [2, 3])
  await settledDown(cluster, [1], [2, 3])
  const rebuilt = await cluster.go(VERSION, {
    'force-new-cluster': cluster.name(1),
    confirm: before['cluster-id'] ?? '',
  })
  passed(rebuilt)
  expect(await cluster.lab.on(1, 'ls -d /var/lib/etcd/*')).not.toContain(INCOMPLETE_COPY)
  const stored = await storedOnFirst()
  expect(stored).toHaveLength(1)
  expect(stored).not.toContain(before['snapshot'])
  expect(JSON.stringify(reportOf(rebuilt).plan)).toContain(before['snapshot'])
}, 300_000)
