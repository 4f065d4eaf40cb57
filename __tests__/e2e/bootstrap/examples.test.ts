import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { HEAD, MERGE, PULL, startJob } from '../../forge/job.fixture.js'
import {
  type Context,
  example,
  filledIn,
  inputsOf,
  isFleetExample,
  type Job,
  ourSteps,
  workflowsIn,
} from '../../workflows/workflow.js'
import { addHealthLogin, contextOf, exampleSettings, runDescribed } from '../support/example-settings.js'
import { kindsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'

const OLDER = '3.5.16'
const HOSTS = [1, 2, 3]
/** A public key; nobody has to decrypt what these tests encrypt. */
const AGE_KEY = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

/** Examples with one job: file, job, and whether it changes a host. */
const ONE_JOB = [
  ['plan', 'plan', 'false'],
  ['nightly', 'deploy', 'false'],
  ['health-without-root', 'health', 'false'],
  ['defrag', 'defrag', 'false'],
  ['backup', 'backup', 'false'],
] as const
/** Examples with the jobs `plan` and `deploy`. */
const WITH_APPROVAL = ['deploy', 'deploy-reviewed', 'upgrade-staged']

describe('the example workflows, run with their own inputs', () => {
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    await resetHosts(lab)
    const asked = { 'inputs.cluster-state': 'new' }
    const planned = await runJob(jobOf('deploy', 'plan'), { version: OLDER, more: asked })
    const more = { ...asked, 'needs.plan.outputs.digest': planned.outputs['plan-digest']! }
    passed(await runJob(jobOf('deploy', 'deploy'), { version: OLDER, more }))
    await addHealthLogin(lab, HOSTS)
  })

  afterAll(() => cache.remove())

  interface Use {
    readonly hosts?: readonly number[]
    readonly version: string
    /** Further values for the workflow's expressions. */
    readonly more?: Context
    /** The variables that lead to GitHub's API. Without them, `notify` only warns. */
    readonly env?: Context
  }

  /** Runs the step of a job that uses the action. */
  const runJob = async (
    job: Job,
    { hosts = HOSTS, version, more = {}, env = {} }: Use,
  ): Promise<RunResult> => {
    const settings = await exampleSettings(lab, hosts, version)
    const [step] = ourSteps(job)
    const inputs = inputsOf(step!, { ...contextOf(settings), ...more })
    return runDescribed(settings, inputs, { ...cache.options, env: { ...cache.options.env, ...env } })
  }

  const jobOf = (name: string, job: string): Job => example(name).jobs[job]!

  it('are all listed in this test file, with every step that uses the action', () => {
    const steps = Object.keys(workflowsIn('docs/examples/'))
      .filter((path) => !isFleetExample(path))
      .flatMap((path) => /([^/]+)\.yml$/.exec(path)?.[1] ?? [])
      .flatMap((name) =>
        Object.entries(example(name).jobs).flatMap(([id, job]) => ourSteps(job).map(() => `${name} ${id}`)),
      )
    const tested = [
      ...ONE_JOB.map(([name, id]) => `${name} ${id}`),
      'plan-reviewed plan',
      'health health',
      'backup-on-host backup',
      // The defaults shard runs this workflow as `init` writes it.
      'backup-and-upload backup',
      // examples-restore.test.ts runs these.
      ...['s3', 'gcs', 'azure'].flatMap((name) => [`${name} backup`, `${name} restore`]),
      'restore plan',
      'restore restore',
      'two-runs run',
      'drill drill',
      'drill drill',
      'drill drill',
      ...WITH_APPROVAL.flatMap((name) => [`${name} plan`, `${name} deploy`]),
    ]
    expect(steps.sort()).toEqual(tested.sort())
  })

  // The examples run unmodified. None may change a cluster that was created by following the README.
  it.each(ONE_JOB)('%s: succeeds as written', async (name, job, changed) => {
    const more = { 'vars.SNAPSHOT_ENCRYPT_TO': AGE_KEY }
    const done = await runJob(jobOf(name, job), { version: OLDER, more })
    expect(done.outputs, shownLog(done)).toMatchObject({ failure: '', changed })
    expect(done.exitCode).toBe(0)
  })

  it('health: opens an issue while there is no backup, and closes it after backup-on-host', async () => {
    const { github, env } = await startJob()
    const use = { version: OLDER, env }
    for (const host of HOSTS) await lab.on(host, 'rm -rf /var/backups/etcd')
    expect((await runJob(jobOf('health', 'health'), use)).exitCode).toBe(1)
    const backup = await runJob(jobOf('backup-on-host', 'backup'), use)
    expect(backup.exitCode, shownLog(backup)).toBe(0)
    expect(github.issues).toMatchObject([{ title: 'etcd production health check failed', state: 'open' }])
    passed(await runJob(jobOf('health', 'health'), use))
    expect(github.issues).toMatchObject([{ state: 'closed' }])
  })

  it('deploy: the plan is empty for the version that is already running', async () => {
    const planned = await runJob(jobOf('deploy', 'plan'), { version: OLDER })
    expect(planned.outputs).toMatchObject({ failure: '', 'plan-kind': 'none' })
    const more = { 'needs.plan.outputs.digest': planned.outputs['plan-digest']! }
    const done = await runJob(jobOf('deploy', 'deploy'), { version: OLDER, more })
    passed(done)
    expect(done.outputs['changed']).toBe('false')
  })

  it('deploy-reviewed: applies the plan that plan-reviewed.yml has posted, but only after an approval', async () => {
    const { github, env } = await startJob()
    const use = { version: OLDER, env: { ...env, GITHUB_EVENT_NAME: 'push' } }
    await lab.on(2, 'systemctl disable etcd')
    github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
    github.pushes.push({ after: HEAD, by: 'ada' })
    const proposed = await runJob(jobOf('plan-reviewed', 'plan'), {
      ...use,
      env: { ...env, GITHUB_EVENT_NAME: 'pull_request_target' },
    })
    expect(proposed.exitCode, shownLog(proposed)).toBe(0)
    expect(github.comments).toHaveLength(1)
    github.permissions = { bob: 'write' }
    const planned = await runJob(jobOf('deploy-reviewed', 'plan'), use)
    expect(planned.outputs).toMatchObject({ failure: '', 'plan-kind': 'change' })
    const refused = await runJob(jobOf('deploy-reviewed', 'deploy'), use)
    expect(refused).toMatchObject({ exitCode: 1, outputs: { changed: 'false' } })
    expect(github.issues).toMatchObject([{ title: 'etcd production deploy failed', state: 'open' }])
    expect(github.issues[0]?.body).toMatch(/nobody approved[^]*Next/)
    github.addReview('bob', 'APPROVED', HEAD)
    passed(await runJob(jobOf('deploy-reviewed', 'deploy'), use))
    expect(github.issues).toMatchObject([{ state: 'closed' }])
    expect(await lab.on(2, 'systemctl is-enabled etcd')).toBe('enabled\n')
  })

  it('nightly: corrects manual changes, and the next run changes nothing', async () => {
    const job = jobOf('nightly', 'deploy')
    await lab.on(2, 'chmod 644 /etc/etcd/pki/etcd-key.pem && systemctl disable etcd')
    const first = await runJob(job, { version: OLDER })
    passed(first)
    expect(first.outputs['changed']).toBe('true')
    expect(await lab.on(2, 'stat -c %a /etc/etcd/pki/etcd-key.pem; systemctl is-enabled etcd')).toBe(
      '600\nenabled\n',
    )
    const second = await runJob(job, { version: OLDER })
    passed(second)
    expect(second.outputs['changed']).toBe('false')
  })

  it('nightly: refuses to bootstrap on blank hosts', async () => {
    const run = await runJob(jobOf('nightly', 'deploy'), { hosts: [4], version: OLDER })
    expect(run.exitCode).toBe(1)
    expect(kindsOf(run)).toEqual(['ruled-out-by-inputs'])
    expect(await lab.on(4, 'ls /var/lib/etcd 2>/dev/null | wc -l')).toBe('0\n')
  })

  it('upgrade-staged: the first stage upgrades one member', async () => {
    const { plan, deploy } = example('upgrade-staged').jobs
    const stage = { 'inputs.stage': '1' }
    const more = { ...stage, ...jobOutputs(plan!, await runJob(plan!, { version: VERSION, more: stage })) }
    const done = await runJob(deploy!, { version: VERSION, more })
    passed(done)
    expect(JSON.parse(done.outputs['remaining']!)).toHaveLength(2)
  })

  it(
    'deploy: the second job applies the plan that the first job made without the CA key',
    { tags: ['long'] },
    async () => {
      const { plan, deploy } = example('deploy').jobs
      const planned = await runJob(plan!, { version: VERSION })
      expect(planned.outputs['failure']).toBe('')
      const more = jobOutputs(plan!, planned)
      expect(more).toMatchObject({
        'needs.plan.outputs.digest': expect.stringMatching(/^[0-9a-f]{64}$/) as string,
      })
      const done = await runJob(deploy!, { version: VERSION, more })
      passed(done)
      expect(done.outputs).toMatchObject({ version: VERSION, changed: 'true', 'failed-writes': '0' })
      // The approval covered only that plan, so it is stale now.
      const again = await runJob(deploy!, { version: VERSION, more })
      expect(again.outputs['failure']).toContain('expect-plan')
    },
  )

  /** Returns a job's step outputs as the next job sees them in `needs`. */
  const jobOutputs = (job: Job, { outputs }: RunResult): Context => {
    const context = Object.fromEntries(
      Object.entries(outputs).map(([name, value]) => [`steps.etcd.outputs.${name}`, value]),
    )
    return Object.fromEntries(
      Object.entries(job.outputs ?? {}).map(([name, text]) => [
        `needs.plan.outputs.${name}`,
        filledIn(text, context),
      ]),
    )
  }
})
