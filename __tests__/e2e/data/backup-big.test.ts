/** @module-tag long */
import { execFile } from 'node:child_process'
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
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
const ROUNDS = 2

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

/** The same with the bare tools, and no check of any kind; seconds. */
const bare = async (): Promise<number> => {
  const { ssh } = at.lab
  const login = ['-i', ssh.keyFile, '-o', `UserKnownHostsFile=${ssh.knownHostsFile}`, '-o', 'BatchMode=yes']
  const [host, file] = [`root@${at.addresses[0]}`, '/var/backups/bare.db']
  const tls =
    '--cacert=/etc/kubernetes/ssl/ca.pem --cert=/etc/kubernetes/ssl/etcd.pem --key=/etc/kubernetes/ssl/etcd-key.pem'
  const began = performance.now()
  const save = `/opt/kube/bin/etcdctl --endpoints=https://${at.addresses[0]}:2379 ${tls} snapshot save ${file}`
  await promisify(execFile)('ssh', [...login, host, save])
  await promisify(execFile)('scp', [...login, `${host}:${file}`, join(folder, 'bare.db')])
  return (performance.now() - began) / 1000
}

test('1 GiB goes to the runner, and no more memory is needed for it', { timeout: 1_800_000 }, async () => {
  const small = await backup()
  await fill(at.addresses[0]!, at.client, DATABASE_MIB)
  const [ours, theirs, peaks]: [number[], number[], number[]] = [[], [], []]
  for (let round = 0; round < ROUNDS; round++) {
    theirs.push(await bare())
    const { result, peakMib } = await backup()
    ours.push(result.tookMs / 1000)
    peaks.push(peakMib)
    const copy = result.outputs['snapshot-file'] ?? ''
    expect((await stat(copy)).size).toBeGreaterThan(DATABASE_MIB * MIB)
    await rm(copy)
  }
  const show = (values: readonly number[], unit: string): string =>
    values.map((value) => `${value.toFixed(1)} ${unit}`).join(', ')
  const ratios = ours.map((seconds, round) => seconds / theirs[round]!)
  console.log(
    `backup of ${DATABASE_MIB} MiB with a copy on the runner: ${show(ours, 's')}; etcdctl snapshot save and scp: ${show(theirs, 's')}; ` +
      `that is ${show(ratios, 'times')} as long; ` +
      `most memory: ${show(peaks, 'MiB')}, with an empty database ${show([small.peakMib], 'MiB')}`,
  )
  expect(Math.max(...peaks) - small.peakMib).toBeLessThan(GROWTH_MIB)
})
