/** @module-tag long */
import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { fill } from '../support/fill.js'
import { resetHosts, VERSION } from '../support/lab.js'
import { withPeakMemory } from './peak-memory.js'
import { etcdctl } from '../support/roll-faults.js'

const DATABASE_MIB = 1024
/** A run that needs this much more memory than a deploy is buffering the snapshot. */
const GROWTH_MIB = 200
const HOSTS = [1, 2, 3]

let at: RunningCluster
let tempDir: string

beforeAll(async () => {
  at = await runningCluster(1, VERSION)
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-restore-'))
})
afterAll(async () => {
  await rm(tempDir, { recursive: true, force: true })
  await resetHosts(at.lab, HOSTS)
  await at.leave()
})

const measure = async (hosts: readonly number[], more: Readonly<Record<string, string>>) => {
  const inputs = { ...(await at.lab.inputs(hosts, VERSION)), ...more }
  return (await withPeakMemory(await start(inputs, at.options))).peakMib
}

test(
  'a 1 GiB database is backed up encrypted to the runner and restored to three hosts, in constant memory',
  { timeout: 1_800_000 },
  async () => {
    const identity = await generateX25519Identity()
    const usual = await measure([1], { operation: 'deploy' })
    await fill(at.addresses[0]!, at.client, DATABASE_MIB)
    const recipient = await identityToRecipient(identity)
    const backup = await measure([1], {
      operation: 'backup',
      'snapshot-download': tempDir,
      'snapshot-encrypt-to': recipient,
    })
    await resetHosts(at.lab, [1])
    const restore = await measure(HOSTS, {
      operation: 'restore',
      'restore-from': tempDir,
      'snapshot-identity': identity,
      snapshot: 'never',
    })
    for (const host of HOSTS) {
      const count = `${etcdctl(at.lab, host)} get bench-fill/ --prefix --count-only -w fields`
      expect(await at.lab.on(host, count)).toContain(`"Count" : ${DATABASE_MIB}\n`)
    }
    expect(Math.max(backup, restore) - usual).toBeLessThan(GROWTH_MIB)
  },
)
