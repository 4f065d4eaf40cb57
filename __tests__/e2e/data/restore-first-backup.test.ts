import { expect, onTestFinished, test } from 'vitest'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { runningCluster } from '../support/running-cluster.js'
import { passed, succeeded } from '../support/shape.js'

/** 100 revisions then take 20 seconds to compact, as a large database does. */
const SLOW_COMPACTION = '--experimental-compaction-batch-limit=5\n--experimental-compaction-sleep-interval=1s'

test('the first backup of a restored cluster waits for its compaction, which would enlarge the database', async () => {
  const cluster = await runningCluster(1, VERSION, { 'etcd-args': SLOW_COMPACTION })
  onTestFinished(() => cluster.leave())
  await putKeys(cluster, 'k/', 100)
  const { 'cluster-id': confirm = '' } = succeeded(await cluster.go(VERSION, { operation: 'backup' })).outputs

  passed(await cluster.go(VERSION, { operation: 'restore', 'restore-from': 'latest', confirm }))
  const journal = await cluster.lab.on(1, 'journalctl -o cat _PID=$(systemctl show -p MainPID --value etcd)')
  expect(journal.match(/finished scheduled compaction|sending database snapshot to client/g)).toEqual([
    'finished scheduled compaction',
    'sending database snapshot to client',
  ])
}, 300_000)
