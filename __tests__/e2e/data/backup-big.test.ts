/** @module-tag long */
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type RunResult, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { fill } from '../support/fill.js'
import { VERSION } from '../support/lab.js'
import { withPeakMemory } from './peak-memory.js'

const MIB = 1 << 20
const DATABASE_MIB = 1024
/** Memory growth beyond this, compared with an empty database, means that the snapshot is being buffered. */
const GROWTH_MIB = 200

let at: RunningCluster
let tempDir: string

beforeAll(async () => {
  at = await runningCluster(1, VERSION)
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-backup-'))
})
afterAll(async () => {
  await rm(tempDir, { recursive: true, force: true })
  await at.leave()
})

/** Runs a backup with a download to the runner, and measures its peak memory in MiB. */
const backup = async (): Promise<{ readonly result: RunResult; readonly peakMib: number }> => {
  const inputs = { ...(await at.inputs('')), operation: 'backup', 'snapshot-keep': '1' }
  const started = await start({ ...inputs, 'snapshot-download': tempDir }, at.options)
  return withPeakMemory(started)
}

test(
  'a backup downloads a 1 GiB snapshot without buffering it in memory',
  { timeout: 1_800_000 },
  async () => {
    const small = await backup()
    await fill(at.addresses[0]!, at.client, DATABASE_MIB)
    const { result, peakMib } = await backup()
    expect((await stat(result.outputs['snapshot-file'] ?? '')).size).toBeGreaterThan(DATABASE_MIB * MIB)
    expect(peakMib - small.peakMib).toBeLessThan(GROWTH_MIB)
  },
)
