import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { runningCluster } from '../support/running-cluster.js'
import { passed, succeeded } from '../support/shape.js'

/** 100 revisions then take 20 seconds to compact, as a large database does. */
const SLOW_COMPACTION = '--experimental-compaction-batch-limit=5\n--experimental-compaction-sleep-interval=1s'

test('the first backup of a restored cluster waits for its compaction, which would enlarge the database', async () => {
  const cluster = await runningCluster(1, VERSION, { 'etcd-args': SLOW_COMPACTION })
  const directory = mkdtempSync(join(tmpdir(), 'etcd-deploy-hook-'))
  onTestFinished(() => cluster.leave().finally(() => rmSync(directory, { recursive: true })))
  await putKeys(cluster, 'k/', 100)
  const { 'cluster-id': confirm = '' } = succeeded(await cluster.go(VERSION, { operation: 'backup' })).outputs

  // A small database is already compacted by the trial start, so the test starts a compaction during a hook.
  const paused = join(directory, 'paused')
  const restoring = cluster.go(VERSION, {
    operation: 'restore',
    'restore-from': 'latest',
    confirm,
    'after-member': `touch ${paused}; while [ -e ${paused} ]; do sleep 0.1; done`,
  })
  await expect.poll(() => existsSync(paused), { timeout: 120_000 }).toBe(true)
  const client = etcdctl(cluster.lab, 1)
  const [, revision] = /"revision":(\d+)/.exec(await cluster.lab.on(1, `${client} put k/1 new -w json`))!
  await cluster.lab.on(1, `${client} compact ${revision}`)
  rmSync(paused)
  passed(await restoring)

  const journal = await cluster.lab.on(1, 'journalctl -o cat _PID=$(systemctl show -p MainPID --value etcd)')
  expect(journal.match(/finished scheduled compaction|sending database snapshot to client/g)).toEqual([
    'finished scheduled compaction',
    'sending database snapshot to client',
  ])
}, 300_000)
