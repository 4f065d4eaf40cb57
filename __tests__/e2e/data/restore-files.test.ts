import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { altered } from '../../etcd/snapshot.fixture.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { newestIn, OLD, resetHosts, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

type Texts = Readonly<Record<string, string>>

let at: RunningCluster
let tempDir: string
let confirm: string

beforeAll(async () => {
  at = await runningCluster(1, VERSION)
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-files-'))
})
afterAll(async () => {
  await rm(tempDir, { recursive: true, force: true })
  await at.leave()
})

const put = (value: string, host = 1) => at.lab.on(host, `${etcdctl(at.lab, host)} put k/ ${value}`)

/** Takes a snapshot in which the key has `value`, and overwrites the key afterwards. */
const backUp = async (value: string, more: Texts = {}) => {
  await put(value)
  const { outputs } = await at.go('', { operation: 'backup', 'snapshot-download': tempDir, ...more })
  expect(outputs['failure']).toBe('')
  await put('later')
  confirm = outputs['cluster-id']!
  return { onHost: outputs['snapshot']!, onRunner: outputs['snapshot-file']! }
}

const fileWith = async (bytes: Uint8Array | string): Promise<string> => {
  await writeFile(join(tempDir, 'given.db'), bytes)
  return join(tempDir, 'given.db')
}

const inputsFor = (from: string, more: Texts = {}) =>
  at.inputs(VERSION, { operation: 'restore', 'restore-from': from, confirm, ...more })

/** Runs a restore that must be refused, and leave no trace on the host. */
const refusedRestore = async (from: string, more?: Texts) => refused(at.lab, await inputsFor(from, more), [1])
const refusalOf = async (from: string, more?: Texts): Promise<string> =>
  (await refusedRestore(from, more)).failure

const expectRestored = async (value: string, from: string, more?: Texts): Promise<RunResult> => {
  const result = await run(await inputsFor(from, more), at.options)
  passed(result)
  expect((await readBack(at.addresses[0]!, at.client, 'k/')).get('k/')?.value).toBe(value)
  confirm = result.outputs['cluster-id']!
  return result
}

test('restore rejects a truncated, altered, empty or missing file without changing anything', async () => {
  const { onHost, onRunner } = await backUp('first')
  const whole = await readFile(onRunner)
  expect(await refusalOf(await fileWith(whole.subarray(0, -4096)))).toMatch(/cut off.*no host was contacted/)
  expect(await refusalOf(await fileWith(altered(whole, 9000)))).toMatch(/altered.*no host was contacted/)
  expect(await refusalOf(await fileWith(''))).toMatch(/is empty.*no host was contacted/)
  expect(await refusalOf(`${onRunner}x`)).toContain('no such file on this machine')
  expect(await refusalOf('etcd.db')).toContain(`the newest is ${basename(onHost)}`)
  await at.lab.on(1, `truncate --size=-4096 ${onHost}`)
  expect(await refusalOf('latest')).toMatch(new RegExp(`${onHost}.*cut off`))
})

test('restore needs snapshot-identity for an encrypted file, and never prints it', async () => {
  const [identity, other] = [await generateX25519Identity(), await generateX25519Identity()]
  const { onRunner } = await backUp('sealed', { 'snapshot-encrypt-to': await identityToRecipient(identity) })
  expect(await refusalOf(onRunner)).toContain('set snapshot-identity')
  expect(await refusalOf(onRunner, { 'snapshot-identity': other })).toContain('encrypted for another key')
  const result = await expectRestored('sealed', onRunner, {
    'snapshot-identity': btoa(`# a key\n${identity}\n`),
  })
  expect(result.masked).toContain(identity)
  expect(JSON.stringify([shownLog(result), result.summary, result.report])).not.toContain(identity)
})

test(
  'restore-from with a time selects the snapshot before it, and repeating a restore of latest changes nothing',
  { tags: ['long'] },
  async () => {
    await backUp('before')
    const time = Date.now()
    // The names of snapshots have whole seconds.
    await expect.poll(Date.now, { timeout: 5000 }).toBeGreaterThan(time + 1000)
    await backUp('after')
    const { log } = await expectRestored('before', new Date(time).toISOString())
    expect(log).toMatch(/\.db was taken .+ before 2/)
    await backUp('newest')
    const same = { confirm }
    await expectRestored('newest', 'latest')
    await backUp('since')
    expect((await expectRestored('later', 'latest', same)).outputs['changed']).toBe('false')
  },
)

test(
  'a gzipped copy of a database file is restored only with allow-unhashed-snapshot',
  { tags: ['long'] },
  async () => {
    await backUp('copied')
    const copy = await at.lab.on(
      1,
      'systemctl stop etcd; base64 /var/lib/etcd/member/snap/db; systemctl start etcd',
    )
    await put('even-later')
    const file = await fileWith(gzipSync(Buffer.from(copy, 'base64')))
    expect(await refusalOf(file)).toContain('set allow-unhashed-snapshot: true')
    await expectRestored('later', file, { 'allow-unhashed-snapshot': 'true' })
  },
)

/** Returns a snapshot of another cluster that runs `version`, in which the key has that value. */
const snapshotOf = async (version: string): Promise<string> => {
  await resetHosts(at.lab, [2])
  const inputs = await at.lab.inputs([2], version)
  passed(await run(inputs, at.options))
  await put(version, 2)
  const { outputs } = await run({ ...inputs, operation: 'backup', 'snapshot-download': tempDir }, at.options)
  return outputs['snapshot-file']!
}

test(
  'restore refuses a snapshot from a newer minor version, or from two minor versions back',
  { tags: ['long'] },
  async ({ skip }) => {
    const newest = newestIn(at.lab)
    if (newest === VERSION) skip()
    await backUp('present')
    expect(findingsOf(await refusedRestore(await snapshotOf(newest)))).toContainEqual(
      finding('snapshot-too-new', 'version', 'etcd 3.6'),
    )
    const old = await snapshotOf(OLD)
    expect(findingsOf(await refusedRestore(old, await at.inputs(newest)))).toContainEqual(
      finding('snapshot-too-old', 'version', 'etcd 3.4'),
    )
    const { warnings } = await expectRestored(OLD, old)
    expect(warnings.join()).toContain('not from cluster')
  },
)
