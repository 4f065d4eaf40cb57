import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { loseDisks, putKeys } from '../support/lost-disks.js'
import { passed } from '../support/shape.js'

/** This release's database keeps the peer URL with which a member joined, and no name. */
const RELEASE = '3.5.16'

test('force-new-cluster finds the host of each member, also of members that joined later and then changed their peer port', async () => {
  const cluster = await runningCluster(3, RELEASE, { 'etcd-args': '--snapshot-count=10' }, 1)
  onTestFinished(() => cluster.leave())
  const moved = await cluster.go(RELEASE, { 'peer-port': '2480' })
  passed(moved)
  await putKeys(cluster, 'kept/', 30)
  await loseDisks(cluster, [2, 3])
  const force = { 'force-new-cluster': cluster.name(1), confirm: moved.outputs['cluster-id'] ?? '' }
  // Once the WAL is purged, only the raft snapshot has the URLs. This hides the WAL entries temporarily.
  const replace = (one: string, other: string) =>
    cluster.lab.on(1, `LC_ALL=C sed -i 's/"${one}":/"${other}":/g' /var/lib/etcd/member/wal/*.wal`)
  await cluster.lab.on(1, 'systemctl stop etcd')
  await replace('peerURLs', 'peerURLz')
  const plan = await cluster.go(RELEASE, { ...force, operation: 'plan' })
  expect(plan.exitCode, plan.outputs['failure']).toBe(0)
  await replace('peerURLz', 'peerURLs')
  passed(await cluster.go(RELEASE, force))
}, 300_000)
