import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { loseDisks, putKeys } from '../support/lost-disks.js'
import { passed } from '../support/shape.js'
import { readBack } from '../support/writers.js'

/**
 * With `--force-new-cluster`, this release drops entries that its WAL does not mark as committed, even
 * applied ones.
 */
const RELEASE = '3.5.16'

test('force-new-cluster from a crashed member keeps its last write on all members', async () => {
  const cluster = await runningCluster(3, RELEASE)
  onTestFinished(() => cluster.leave())
  const confirm = (await cluster.go(RELEASE)).outputs['cluster-id'] ?? ''
  await putKeys(cluster, 'kept/', 5)
  // The last entry reaches the database within 100 ms, but the WAL marks it as committed only with the next
  // one.
  await cluster.onAll('sleep 0.5; systemctl kill -s KILL etcd; systemctl stop etcd')
  await loseDisks(cluster, [2, 3])
  const rebuilt = await cluster.go(RELEASE, { 'force-new-cluster': cluster.name(1), confirm })
  passed(rebuilt)
  for (const address of cluster.addresses)
    expect((await readBack(address, cluster.client, 'kept/')).size).toBe(5)
  expect(rebuilt.log).toContain('marked as committed')
}, 300_000)
