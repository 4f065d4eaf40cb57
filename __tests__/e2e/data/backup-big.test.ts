/** @module-tag long */
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type RunResult, start } from '../../../lab/runner.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { fill } from '../support/fill.js'
import { VERSION } from '../support/lab.js'
import { withPeakMemory } from './peak-memory.js'

const MIB = 1 << 20
const DATABASE_MIB = 1024
/** More of its memory than with an empty database, and it holds what it should pass on. */
const GROWTH_MIB = 200

let at: AtWork
let folder: string

beforeAll(async () => {
  at = await clusterAtWork(1, VERSION)
  folder = await mkdtemp(join(tmpdir(), 'etcd-backup-'))
})
afterAll(async () => {
  await rm(folder, { recursive: true, force: true })
  await at.leave()
})

/** A backup with a copy on the runner, and the most memory that it had, MiB. */
const backup = async (): Promise<{ readonly result: RunResult; readonly peakMib: number }> => {
  const inputs = { ...(await at.inputs('')), operation: 'backup', 'snapshot-keep': '1' }
  const started = await start({ ...inputs, 'snapshot-download': folder }, at.options)
  return withPeakMemory(started)
}

test('1 GiB goes to the runner, and no more memory is needed for it', { timeout: 1_800_000 }, async () => {
  const small = await backup()
  await fill(at.addresses[0]!, at.client, DATABASE_MIB)
  const { result, peakMib } = await backup()
  expect((await stat(result.outputs['snapshot-file'] ?? '')).size).toBeGreaterThan(DATABASE_MIB * MIB)
  expect(peakMib - small.peakMib).toBeLessThan(GROWTH_MIB)
})
