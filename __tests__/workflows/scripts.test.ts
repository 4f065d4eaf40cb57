/** Runs the examples' scripts for actions/github-script against responses in the form of GitHub's API. */
import { runInNewContext } from 'node:vm'
import { describe, expect, it } from 'vitest'
import { evaluate, example, type Step } from './workflow.js'

const scriptStepOf = (name: string): Step =>
  Object.values(example(name).jobs)
    .flatMap(({ steps }) => steps)
    .find(({ uses }) => uses?.startsWith('actions/github-script@'))!

const runScript = (step: Step, github: object): Promise<unknown> =>
  runInNewContext(`(async () => {${step.with?.['script']}})()`, {
    github,
    process: { env: { APPROVAL: 'approve-etcd' } },
    context: { workflow: 'etcd backup', repo: { owner: 'org', repo: 'repo' } },
  }) as Promise<unknown>

describe.each(['restore', 'drill'])('the search for the newest backup in %s.yml', (name) => {
  const BACKUP = { name: 'etcd-backup', expired: false }

  /** The runs are listed newest first, with IDs from 1. A run without `artifacts` causes an API error. */
  const findIn = (
    ...runs: readonly { event?: string; head_sha?: string; conclusion?: string; artifacts?: object[] }[]
  ) =>
    runScript(scriptStepOf(name), {
      request: (route: string, parameters: object) => {
        expect(Object.keys(parameters), 'a filter').toEqual(['owner', 'repo', 'per_page'])
        if (route === 'GET /repos/{owner}/{repo}/commits')
          return { data: [{ sha: 'latest' }, { sha: 'merged' }] }
        const [, base] = /^GET \/repos\/{owner}\/{repo}\/compare\/(\w+)\.{3}latest$/.exec(route) ?? []
        if (base) return { data: { behind_by: base === 'merged' ? 0 : 1 } }
        if (route === 'GET /repos/{owner}/{repo}/actions/workflows/etcd-production-backup.yml/runs')
          return {
            data: { workflow_runs: runs.map((run, at) => ({ id: at + 1, event: 'schedule', ...run })) },
          }
        const [, id] = /^GET \/repos\/{owner}\/{repo}\/actions\/runs\/(\d+)\/artifacts$/.exec(route) ?? []
        const { artifacts } = runs[Number(id) - 1]!
        if (!artifacts) throw new Error('HTTP 502')
        return { data: { artifacts } }
      },
    })

  it('finds a run that failed after its upload', async () => {
    const runs = ['failure', 'success'].map((conclusion) => ({ conclusion, artifacts: [BACKUP] }))
    expect(await findIn(...runs)).toBe(1)
  })

  it('finds a run that a timer started on the default branch', async () => {
    const timed = { event: 'workflow_dispatch', head_sha: 'merged', artifacts: [BACKUP] }
    expect(await findIn(timed, { artifacts: [BACKUP] })).toBe(1)
  })

  it.each([
    ['has no artifact', { artifacts: [] }],
    ['has another artifact', { artifacts: [{ ...BACKUP, name: 'log' }] }],
    ['has an expired artifact', { artifacts: [{ ...BACKUP, expired: true }] }],
    ['comes from another branch', { event: 'workflow_dispatch', head_sha: 'unmerged', artifacts: [BACKUP] }],
    ['a pull request started', { event: 'pull_request', head_sha: 'merged', artifacts: [BACKUP] }],
  ])('skips a run that %s', async (_, newest) => {
    expect(await findIn(newest, { artifacts: [BACKUP] })).toBe(2)
  })

  it('fails if there is no backup', () =>
    expect(findIn()).rejects.toThrow('No run of etcd-production-backup.yml'))

  it('does not fall back to an older backup after an API error', () =>
    expect(findIn({}, { artifacts: [BACKUP] })).rejects.toThrow('HTTP 502'))
})

it('restore.yml restores the artifact that it has planned with', () => {
  const { plan, restore } = example('restore').jobs
  const [planned, restored] = [plan, restore].map(
    (job) => job!.steps.find(({ uses }) => uses?.includes('download-artifact'))?.with?.['run-id'],
  )
  expect([planned, restored]).toEqual([plan!.outputs!['backup-run'], '${{ needs.plan.outputs.backup-run }}'])
})

describe.each(['backup', 'backup-and-upload', 's3', 'gcs', 'azure'])(
  'the issue for a failed upload in %s.yml',
  (name) => {
    const step = scriptStepOf(name)

    it.each([
      ['success', 'success', false],
      ['success', 'failure', true],
      ['success', 'cancelled', true],
      ['failure', 'failure', false],
    ])(
      'is opened only if the job fails or is cancelled after a successful backup: backup %s, job %s, opened: %s',
      (outcome, status, isOpened) => {
        expect(evaluate(step.if!, (key) => (key === 'job.status' ? status : outcome))).toBe(isOpened)
      },
    )

    it('is opened only once', async () => {
      const issues = [{ title: 'etcd production backup failed' }]
      const github = {
        paginate: () => issues,
        request: (_: string, { title }: { title: string }) => issues.push({ title }),
      }
      await runScript(step, github)
      await runScript(step, github)
      expect(issues.slice(1)).toEqual([{ title: 'etcd backup: the upload failed' }])
    })
  },
)

it('drill.yml opens an issue if any of its steps fails', () => {
  const step = example('drill').jobs['drill']!.steps.at(-1)!
  const results = ['success', 'failure', 'cancelled'].map((status) => evaluate(step.if!, () => status))
  expect(results).toEqual([false, true, true])
})

it.each([
  ['drill', 'drill'],
  ['fleet-jobs', 'clusters'],
  ['fleet-jobs', 'each'],
])('the last step in %s.yml of the job %s opens its issue only once', async (name, job) => {
  const step = example(name).jobs[job]!.steps.at(-1)!
  const issues: object[] = []
  const github = { paginate: () => issues, request: (_: string, issue: object) => issues.push(issue) }
  await runScript(step, github)
  await runScript(step, github)
  expect(issues).toHaveLength(1)
})

describe("the fleet's approval", () => {
  const approveWith = (environment: Promise<object>) =>
    runScript(example('fleet-jobs').jobs['approve']!.steps[0]!, {
      request: (_: string, { name }: { name: string }) => {
        expect(name).toBe('approve-etcd')
        return environment.then((data) => ({ data }))
      },
    })
  const withRules = (...rules: readonly object[]) => approveWith(Promise.resolve({ protection_rules: rules }))

  it('passes if the environment has required reviewers', () =>
    expect(withRules({ type: 'required_reviewers', reviewers: [{ type: 'User' }] })).resolves.toBeUndefined())

  it.each([[[]], [[{ type: 'branch_policy' }]], [[{ type: 'required_reviewers', reviewers: [] }]]])(
    'fails if the environment has the rules %j',
    (rules) => expect(withRules(...rules)).rejects.toThrow('approve-etcd has no required reviewers'),
  )

  it('fails if the environment cannot be read', () =>
    expect(approveWith(Promise.reject(new Error('HTTP 403')))).rejects.toThrow(/HTTP 403.*actions: read/))
})
