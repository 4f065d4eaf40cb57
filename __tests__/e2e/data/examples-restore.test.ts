import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { execFileSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { IS_LONG_RUN } from '../../long.js'
import { type Context, example, filledIn, inputsOf, ourSteps, type Step } from '../../workflows/workflow.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { contextOf, exampleSettings, runDescribed } from '../support/example-settings.js'
import { LATEST, missingIn, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { etcdctl, passed, shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

const IDENTITY = await generateX25519Identity()
const KEYS = {
  'secrets.SNAPSHOT_IDENTITY': IDENTITY,
  'vars.SNAPSHOT_ENCRYPT_TO': await identityToRecipient(IDENTITY),
}
const [PRODUCTION, SPARE] = [1, 2]
/** A later drill starts from what the previous one left on the spare host. */
const WEEKS = IS_LONG_RUN ? 2 : 1
const PATHS = { binDir: '/usr/local/bin', caDir: '/etc/etcd/pki' }

let at: RunningCluster
/** Replaces the artifact or object store that carries the etcd-backup directory between jobs. */
let store: string

beforeAll(async () => {
  const inputs = { 'bin-dir': PATHS.binDir, 'ca-dir': PATHS.caDir, 'certificate-subject': 'CN=etcd' }
  at = await runningCluster(1, VERSION, inputs)
  store = await mkdtemp(join(tmpdir(), 'etcd-store-'))
})
afterAll(async () => {
  await rm(store, { recursive: true, force: true })
  await at.leave()
})

const stepsOf = (name: string, job: string): readonly Step[] => ourSteps(example(name).jobs[job]!)

const runStep = async (step: Step | undefined, host: number, more: Context = {}): Promise<RunResult> => {
  const usual = await exampleSettings(at.lab, [host], VERSION)
  // As the header of drill.yml says, the spare host's cluster has no version.
  const described = Object.entries({ ...usual.described, 'archive-sha256': mirrorDigests(at.lab) }).filter(
    ([name]) => name !== 'version' || host !== SPARE,
  )
  const settings = { ...usual, described: Object.fromEntries(described) }
  const inputs = Object.entries(
    inputsOf(step!, { ...contextOf(settings), ...KEYS, 'inputs.restore-leases': '', ...more }),
  )
  const inStore = inputs.map(([name, text]) => [name, text === 'etcd-backup' ? store : text] as const)
  return runDescribed(settings, Object.fromEntries(inStore), at.options)
}

const outputsOf = (result: RunResult): RunResult['outputs'] => {
  expect(result.exitCode, shownLog(result)).toBe(0)
  return result.outputs
}

const put = (value: string) =>
  at.lab.on(PRODUCTION, `${etcdctl({ ...PATHS, url: `https://${at.addresses[0]}:2379` })} put k/ ${value}`)
const valueOn = async (host: number) =>
  (await readBack(at.lab.hosts[host - 1]!.address, at.client, 'k/')).get('k/')?.value

/** Runs an example's backup while the key has `value`, and overwrites the key afterwards. */
const backUp = async (name: string, value: string): Promise<RunResult['outputs']> => {
  await rm(store, { recursive: true, force: true })
  await put(value)
  const outputs = outputsOf(await runStep(stepsOf(name, 'backup')[0], PRODUCTION))
  await put('later')
  return outputs
}

test('drill example: restores to the spare host, checks, destroys and reports, and refuses the production host', async () => {
  const backup = await backUp('backup', 'drill')
  const [restore, check, destroy] = stepsOf('drill', 'drill')
  const report = example('drill').jobs['drill']!.steps.find(({ name }) => name?.startsWith('Report'))!
  for (let week = 1; week <= WEEKS; week++) {
    const outputs = Object.entries(outputsOf(await runStep(restore, SPARE)))
    const context = Object.fromEntries(outputs.map(([name, text]) => [`steps.restore.outputs.${name}`, text]))
    expect(await valueOn(SPARE), `week ${week}`).toBe('drill')
    passed(await runStep(check, SPARE))
    outputsOf(await runStep(destroy, SPARE, context))
    const left = `pgrep -x etcd; find /var/lib/etcd* /var/lib/.etcd* /var/backups -name db -o -name '*.db' -o -name '*.wal'`
    expect(await at.lab.on(SPARE, `${left} 2>/dev/null; true`)).toBe('')
    const variables = Object.entries(report.env!).map(
      ([name, text]) => [name, filledIn(text, context)] as const,
    )
    const env = { ...Object.fromEntries(variables), GITHUB_STEP_SUMMARY: '/dev/null' }
    expect(execFileSync('bash', ['--norc', '-ec', report.run!], { env, encoding: 'utf8' })).toMatch(
      new RegExp(`^Revision ${backup['snapshot-revision']} was restored in \\d+ s`),
    )
  }
  expect(failed(await runStep(restore, PRODUCTION)).outputs['changed']).toBe('false')
  expect(await valueOn(PRODUCTION)).toBe('later')
})

test(
  'restore example: the approval stays valid after writes, but not after a newer snapshot',
  { tags: ['long'] },
  async () => {
    const { 'cluster-id': confirm = '' } = await backUp('backup', 'first')
    const asked = { 'inputs.restore-from': 'etcd-backup', 'inputs.confirm': confirm }
    const approve = async (): Promise<Context> => {
      const planned = outputsOf(await runStep(stepsOf('restore', 'plan')[0], PRODUCTION, asked))
      return { ...asked, 'needs.plan.outputs.digest': planned['plan-digest']! }
    }
    const [restore] = stepsOf('restore', 'restore')
    const outdated = await approve()
    await backUp('backup', 'second')
    expect(failed(await runStep(restore, PRODUCTION, outdated)).failure).toContain('expect-plan')
    const approved = await approve()
    await put('even-later')
    passed(await runStep(restore, PRODUCTION, approved))
    expect(await valueOn(PRODUCTION)).toBe('second')
  },
)

for (const name of ['s3', 'gcs', 'azure']) {
  test(`${name} example: restores the file that it uploaded`, { tags: ['long'] }, async () => {
    const { 'cluster-id': confirm = '' } = await backUp(name, name)
    const dispatch = (operation: string, digest = ''): Promise<RunResult> =>
      runStep(stepsOf(name, 'restore')[0], PRODUCTION, {
        'inputs.operation': operation,
        'inputs.digest': digest,
        'inputs.confirm': confirm,
      })
    passed(await dispatch('restore', outputsOf(await dispatch('plan-restore'))['plan-digest']))
    expect(await valueOn(PRODUCTION)).toBe(name)
  })
}

test(
  "two-runs example: deploys and restores with the digest from the plan's summary page",
  { tags: ['long'] },
  async () => {
    const [step] = stepsOf('two-runs', 'run')
    const dispatch = (given: Context): Promise<RunResult> => {
      const texts = { digest: '', 'restore-from': '', confirm: '', ...given }
      const named = Object.entries(texts).map(([name, text]) => [`inputs.${name}`, text] as const)
      return runStep(step, PRODUCTION, Object.fromEntries(named))
    }
    const approve = async (given: Context): Promise<string> => {
      const planned = await dispatch(given)
      const { 'plan-digest': digest = 'none' } = outputsOf(planned)
      expect(planned.summary).toContain(digest)
      return digest
    }
    await at.lab.on(PRODUCTION, 'systemctl disable etcd')
    const deployDigest = await approve({ operation: 'plan' })
    passed(await dispatch({ operation: 'deploy', digest: deployDigest }))
    await put('approved')
    const { 'cluster-id': confirm = '' } = outputsOf(await at.go(VERSION, { operation: 'backup' }))
    await put('later')
    const asked = { 'restore-from': 'latest', confirm }
    const refused = await dispatch({ ...asked, operation: 'restore', digest: deployDigest })
    expect(failed(refused).failure).toContain('expect-plan')
    const digest = await approve({ ...asked, operation: 'plan-restore' })
    passed(await dispatch({ ...asked, operation: 'restore', digest }))
    expect(await valueOn(PRODUCTION)).toBe('approved')
  },
)

test('drill example: follows a minor upgrade of production without an edit', async ({ skip }) => {
  const [, newer] = LATEST
  skip(missingIn(at.lab, [newer]).length > 0, `the lab's mirror lacks ${newer}`)
  const [restore, , destroy] = stepsOf('drill', 'drill')
  const drill = async (): Promise<string | undefined> => {
    const { 'cluster-id': id = '', version } = outputsOf(await runStep(restore, SPARE))
    outputsOf(await runStep(destroy, SPARE, { 'steps.restore.outputs.cluster-id': id }))
    return version
  }
  await backUp('backup', 'before')
  expect(await drill()).toMatch(/^3\.5\./)
  passed(await at.go(newer, { 'allow-downtime': 'true' }))
  // The directory keeps the earlier backup, as that of a cron job does.
  outputsOf(await runStep(stepsOf('backup', 'backup')[0], PRODUCTION))
  expect(await drill()).toBe(newer)
})
