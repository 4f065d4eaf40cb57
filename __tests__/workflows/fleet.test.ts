import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { readAction } from '../../script/generators/action-tables.js'
import { isOperationName, OPERATIONS } from '../../src/cluster/operations.js'
import { NEVER_FOR_ALL } from '../../src/command-line/arguments.js'
import { isFileKey } from '../../src/inputs/clusters-file.js'
import { DEFAULTS, MASKED_INPUTS, INPUT_NAMES, variableOf } from '../../src/inputs/table.js'
import { example, expand, namesUsed, OUR_ACTION, type Step, textOf, type Workflow } from './workflow.js'

const fleet = parse(textOf('.github/workflows/fleet.yml')) as Workflow
const { workflow_call: takes } = fleet.on as {
  workflow_call: { inputs: Record<string, { required?: true }>; secrets: object }
}
const action = readAction(textOf('action.yml'))
const stepOf = (job: string, id: string): Step => fleet.jobs[job]!.steps.find((step) => step.id === id)!

/** Runs the script of a step as GitHub does, with these results of other jobs. */
const runStep = ({ run = '' }: Step, env: object, results: Readonly<Record<string, string>> = {}) => {
  const temp = mkdtempSync(join(tmpdir(), 'etcd-deploy-step-'))
  onTestFinished(() => rmSync(temp, { recursive: true }))
  mkdirSync(join(temp, 'etcd-results'))
  for (const [name, text] of Object.entries(results)) writeFileSync(join(temp, 'etcd-results', name), text)
  const files = { GITHUB_OUTPUT: join(temp, 'outputs'), GITHUB_STEP_SUMMARY: join(temp, 'page') }
  writeFileSync(files.GITHUB_OUTPUT, '')
  const { status, stdout } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', run], {
    env: { PATH: process.env['PATH'], RUNNER_TEMP: temp, ...files, ...env },
    encoding: 'utf8',
  })
  return { status, stdout, outputs: readFileSync(files.GITHUB_OUTPUT, 'utf8') }
}

describe('the fleet workflow', () => {
  const jobs = Object.entries(fleet.jobs)
  const waves = jobs.filter(([id]) => id.startsWith('wave-'))

  it.each(jobs)(
    "%s runs the action from the workflow's own commit, with known inputs and outputs",
    (_, job) => {
      const ours = job.steps.filter(({ uses }) => uses === './.etcd-deploy')
      for (const step of ours) {
        expect(INPUT_NAMES).toEqual(expect.arrayContaining(Object.keys(step.with ?? {})))
        const before = job.steps.slice(0, job.steps.indexOf(step))
        expect(before.find((other) => other.with?.['path'] === '.etcd-deploy')?.with).toMatchObject({
          repository: '${{ job.workflow_repository }}',
          ref: '${{ job.workflow_sha }}',
        })
        const used = namesUsed(job, `steps.${step.id}.outputs`).map((name) => name.split('.')[3])
        expect(Object.keys(action.outputs)).toEqual(expect.arrayContaining(used))
      }
      for (const { run = '' } of job.steps) expect(run).not.toContain('${{')
    },
  )

  it('can pass every input that is not allowed in the cluster file', () => {
    const given = Object.keys(stepOf('each', 'operation').with ?? {})
    const wanted = INPUT_NAMES.filter((name) => !['reports', 'github-token'].includes(name))
    expect(wanted.filter((name) => !isFileKey(name) && !given.includes(name))).toEqual([])
    expect(Object.keys(takes.secrets)).toEqual(
      expect.arrayContaining(
        wanted.filter((name) => MASKED_INPUTS.has(name)).map((name) => variableOf(name, '')),
      ),
    )
  })

  it('opens issues by default, with permissions that the example grants but that no caller has to', () => {
    expect(takes.inputs['notify']).toMatchObject({ default: 'issue' })
    expect(stepOf('each', 'operation').with).toMatchObject({ notify: '${{ env.NOTIFY }}' })
    expect(example('fleet').jobs['fleet']!.permissions).toEqual({
      actions: 'read',
      contents: 'read',
      issues: 'write',
    })
    expect(fleet).not.toHaveProperty('permissions')
    for (const [id, { permissions, steps }] of jobs) {
      if (id === 'approve' || JSON.stringify(steps).includes('env.NOTIFY'))
        expect(permissions, id).toBeUndefined()
      else expect([{}, { contents: 'read' }], id).toContainEqual(permissions)
    }
  })

  it('never passes an empty value for an input with a default, which the action would reject', () => {
    const mayBeEmpty = Object.entries(takes.inputs).filter(
      ([, input]) => !('default' in input || input.required),
    )
    expect(mayBeEmpty.length).toBeGreaterThan(0)
    expect(mayBeEmpty.filter(([name]) => DEFAULTS.get(name))).toEqual([])
  })

  it('runs the waves in order, each with its own clusters and without fail-fast', () => {
    expect(waves).toHaveLength(5)
    waves.forEach(([, job], at) => {
      expect(job).toMatchObject({
        needs: ['clusters', 'plans', at === 0 ? 'approve' : `wave-${at}`],
        if: `fromJSON(needs.clusters.outputs.waves || '[]')[${at}]`,
        environment: 'etcd-${{ matrix.cluster }}',
        strategy: { 'fail-fast': false, matrix: { cluster: expect.stringContaining(`[${at}]`) as string } },
        env: { STAGE: 'change' },
      })
    })
    expect(fleet.jobs['overview']?.needs).toEqual(Object.keys(fleet.jobs).slice(0, -1))
  })

  it("has a copy for the user's repository, which differs only in where the action comes from", () => {
    const withPublishedAction = jobs.map(([id, job]) => {
      const steps = job.steps
        .filter((step) => step.with?.['path'] !== '.etcd-deploy')
        .map((step) => (step.uses === './.etcd-deploy' ? { ...step, uses: OUR_ACTION } : step))
      return [id, { ...job, steps }]
    })
    const copy = example('fleet-jobs')
    expect(copy.jobs).toEqual(Object.fromEntries(withPublishedAction))
    expect(copy.on).toEqual({
      workflow_call: { ...takes, secrets: { ...takes.secrets, ACTION_TOKEN: undefined } },
    })
  })

  it('is called by the example with known inputs and secrets', () => {
    const { jobs: calls } = parse(textOf('docs/examples/fleet.yml')) as {
      jobs: { fleet: { uses: string; with: object; secrets: object } }
    }
    expect(calls.fleet.uses).toBe('./.github/workflows/fleet-jobs.yml')
    expect(Object.keys(takes.inputs)).toEqual(expect.arrayContaining(Object.keys(calls.fleet.with)))
    expect(Object.keys(takes.secrets)).toEqual(expect.arrayContaining(Object.keys(calls.fleet.secrets)))
  })

  it('is scheduled by the example to back up and to check the clusters, in separate concurrency groups', () => {
    const { on, concurrency, jobs } = parse(textOf('docs/examples/fleet.yml')) as {
      on: { schedule: readonly { cron: string }[] }
      concurrency: { group: string }
      jobs: { fleet: { with: { operation: string } } }
    }
    const onEachSchedule = (text: string): readonly string[] =>
      on.schedule.map(({ cron }) => expand(text, (name) => (name === 'github.event.schedule' ? cron : '')))
    expect(onEachSchedule(jobs.fleet.with.operation)).toEqual(['backup', 'health'])
    expect(onEachSchedule(concurrency.group)).toEqual(['etcd-fleet-backup', 'etcd-fleet-health'])
  })
})

describe('the validation step of the fleet workflow', () => {
  const course = (env: object) =>
    runStep(stepOf('clusters', 'course'), { CLUSTER: 'a', APPROVAL: 'approve-etcd', ...env })

  it.each(Object.entries(OPERATIONS))('plans %s first only if it changes a cluster', (OPERATION, needs) => {
    const [, isChange, first = ''] =
      /^is-change=(.*)\nfirst=(.*)\n$/.exec(course({ OPERATION }).outputs) ?? []
    expect(isChange).toBe(String(needs.reportsChange))
    expect(isOperationName(first)).toBe(true)
    expect(first.startsWith('plan')).toBe(needs.reportsChange)
  })

  it.each<readonly [object, string]>([
    [{ OPERATION: 'overview' }, 'operation must be one that works on a cluster'],
    [{ OPERATION: 'deploy\nis-change=false' }, 'operation must be one that works on a cluster'],
    [{ OPERATION: 'deploy', APPROVAL: ' ' }, 'approval is empty'],
    [{ OPERATION: 'health', CLUSTER_257: 'z' }, 'more than 256 clusters'],
    ...NEVER_FOR_ALL.map(
      (OPERATION) => [{ OPERATION, CLUSTER: '' }, 'is never run for all clusters'] as const,
    ),
    [{ OPERATION: 'defrag', WAVE_6: 'y, z' }, 'the sixth has y, z'],
  ])('fails with an explanation for the invalid request %o', (env, words) => {
    expect(course(env)).toEqual({ status: 1, stdout: expect.stringContaining(words) as string, outputs: '' })
  })

  it('does not limit the number of waves for a read-only operation', () => {
    expect(course({ OPERATION: 'plan-defrag', WAVE_6: 'z' }).outputs).toBe(
      'is-change=false\nfirst=plan-defrag\n',
    )
  })
})

describe('the step of the fleet workflow that collects plans', () => {
  const [A, B] = ['a'.repeat(64), 'b'.repeat(64)]
  const list = (second?: string) =>
    runStep(
      stepOf('plans', 'list'),
      { CLUSTERS: 'eu.1 us' },
      { 'eu.1.plan': `none ${A} Nothing to change\n`, ...(second && { 'us.plan': second }) },
    )

  it.each([
    ['none', false],
    ['change', true],
    ['bootstrap', true],
  ])("outputs each cluster's digest; with a plan of kind %s, has-changes is %s", (kind, asks) => {
    expect(list(`${kind} ${B} Some words\n`).outputs).toBe(
      `digests=${JSON.stringify({ 'eu.1': A, us: B })}\nhas-changes=${asks}\n`,
    )
  })

  it.each([undefined, '  \n', 'blocked  Some words\n'])(
    "fails if a cluster's plan is missing or unusable: %j",
    (text) => {
      expect(list(text)).toMatchObject({
        status: 1,
        stdout: expect.stringContaining('::error::The plan of us has not arrived.') as string,
        outputs: '',
      })
    },
  )
})
