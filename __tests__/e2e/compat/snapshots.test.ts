import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { ALL_ASIDE, killRun } from '../support/restoring.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, succeeded } from '../support/shape.js'
import {
  INITIAL_VERSION,
  type Inputs,
  newClusterInputs,
  runReleased,
  THREE,
  useReleases,
} from './releases.js'

const HOST = 1

const releases = useReleases()

const client = (command: string): Promise<string> =>
  releases.lab.on(HOST, `${etcdctl(releases.lab, HOST)} ${command}`)

/** Has 1.3.0 create a cluster and back it up. The key `key` is overwritten afterwards. */
const backedUpCluster = async (backupInputs: Inputs = {}) => {
  const inputs = await newClusterInputs(releases.lab, [HOST])
  const clusterId = (await runReleased(releases, inputs)).outputs['cluster-id']!
  await client('put key saved')
  const { outputs } = await runReleased(releases, { ...inputs, operation: 'backup', ...backupInputs })
  await client('put key overwritten')
  const restore = { ...inputs, operation: 'restore', 'restore-from': 'latest', confirm: clusterId }
  return { inputs, clusterId, backup: outputs, restore }
}

const expectRestoredBy = async (inputs: Inputs): Promise<void> => {
  passed(await run(inputs, releases.current))
  expect(await client('get key --print-value-only')).toBe('saved\n')
}

test('a snapshot of 1.3.0 is listed, keeps its snapshot-keep, and is restored from its encrypted copy', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'etcd-deploy-download-'))
  onTestFinished(() => rm(directory, { recursive: true }))
  const identity = await generateX25519Identity()
  const { inputs, clusterId, backup, restore } = await backedUpCluster({
    'snapshot-keep': '1',
    'snapshot-download': directory,
    'snapshot-encrypt-to': await identityToRecipient(identity),
  })
  const path = backup['snapshot']
  const outputOf = async (operation: string, name: string): Promise<unknown> =>
    JSON.parse(succeeded(await run({ ...inputs, operation }, releases.current)).outputs[name]!)

  expect(await outputOf('snapshots', 'snapshots')).toMatchObject([
    { path, clusterId, release: INITIAL_VERSION, complete: true },
  ])
  expect(await outputOf('plan-backup', 'plan')).toMatchObject({
    stages: [{ items: [{ deletes: [{ path }] }] }],
  })
  await expectRestoredBy({
    ...restore,
    'restore-from': backup['snapshot-file']!,
    'snapshot-identity': identity,
  })
})

test('backups leave the host that has all snapshots of 1.3.0, and then rotate those out', async () => {
  const inputs = await newClusterInputs(releases.lab, THREE)
  await runReleased(releases, inputs)
  const backup = { ...inputs, operation: 'backup' }
  const listed = async () => {
    const { outputs } = succeeded(await run({ ...inputs, operation: 'snapshots' }, releases.current))
    return JSON.parse(outputs['snapshots']!) as readonly { member: string; path: string }[]
  }
  for (let night = 1; night <= 2; night++) await runReleased(releases, { ...backup, 'snapshot-keep': '2' })
  const earlier = await listed()

  succeeded(await run(backup, releases.current))
  const [first, ...kept] = await listed()
  expect(kept).toEqual(earlier)
  expect(earlier.map(({ member }) => member)).not.toContain(first!.member)

  succeeded(await run(backup, releases.current))
  expect(await listed()).toMatchObject([{ member: earlier[0]!.member }, first!, earlier[0]!])
})

/** Has 1.3.0 plan a restore and begin it. Returns the inputs, with the digest of that plan. */
const interruptedRestore = async (restore: Inputs): Promise<Inputs> => {
  const { lab, released } = releases
  const plan = await runReleased(releases, { ...restore, operation: 'plan-restore' })
  const approved = { ...restore, 'expect-plan': plan.outputs['plan-digest']! }
  await killRun({ lab, hosts: [HOST], options: released }, approved, ALL_ASIDE)
  return approved
}

test("a restore in which 1.3.0 was killed is completed with the digest of 1.3.0's plan", async () => {
  const { restore } = await backedUpCluster()
  await expectRestoredBy(await interruptedRestore(restore))
})

test('a restore is completed if its snapshot has no record, and its own record no optional field', async () => {
  const { lab } = releases
  const { restore, backup } = await backedUpCluster()
  await lab.on(HOST, `rm ${dirname(backup['snapshot']!)}/.*.info`)
  const approved = await interruptedRestore(restore)
  const file = join(lab.dir, `hosts/${HOST}/root/var/lib/etcd-deploy/etcd/restore`)
  const record = JSON.parse(await readFile(file, 'utf8')) as object
  const omitted = { confirm: undefined, settings: undefined, expectClusterId: undefined }
  await writeFile(file, `${JSON.stringify({ ...record, ...omitted })}\n`)
  await expectRestoredBy(approved)
})
