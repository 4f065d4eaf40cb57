/**
 * A repository with workflows, and a runner for them. Gitea decides which jobs start, and provides their
 * events and tokens. The runner speaks act_runner's protocol, but ignores a job's steps and runs the action.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { shownLog } from '../support/shape.js'
import type { Account, Gitea } from './server.js'

const FILE = 'etcd-clusters.yml'
export const PATIENCE = { timeout: 120_000, interval: 250 }
const TRIGGERS = {
  ready: '{ push: { branches: [main], paths: [.gitea/workflows/ready.yml] } }',
  plan: 'pull_request_target',
  deploy: `{ push: { branches: [main], paths: [${FILE}] } }`,
  health: 'workflow_dispatch',
}

export interface Task {
  readonly id: string
  readonly context: Readonly<Record<string, string>> & {
    readonly event: { readonly pull_request?: { readonly head: { readonly sha: string } } }
  }
}

export interface JobResult extends RunResult {
  /** Selects "Re-run all jobs" for this job's run. */
  readonly rerun: () => Promise<void>
}

export interface Post {
  readonly id: number
  readonly body: string
  readonly user: { readonly login: string }
  readonly updated_at: string
}

export const registerRunner = async ({ url }: Gitea, token: string) => {
  const send = async <T>(method: string, body: object, headers = {}): Promise<T> => {
    const response = await fetch(`${url}/api/actions/runner.v1.RunnerService/${method}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body),
    })
    if (!response.ok) throw new Error(`${method}: ${response.status} ${await response.text()}`)
    return (await response.json()) as T
  }
  const { runner } = await send<{ runner: { uuid: string; token: string } }>('Register', {
    name: 'test',
    token,
    labels: ['lab'],
  })
  const login = { 'x-runner-uuid': runner.uuid, 'x-runner-token': runner.token }
  return {
    nextTask: (): Promise<Task> =>
      vi.waitUntil(async () => (await send<{ task?: Task }>('FetchTask', {}, login)).task, PATIENCE),
    finish: ({ id }: Task, result = 'RESULT_SUCCESS') =>
      send('UpdateTask', { state: { id, result, stoppedAt: new Date().toISOString() } }, login),
  }
}

const VARIABLES =
  'api_url server_url repository run_id run_number run_attempt actor sha ref event_name'.split(' ')

const environmentOf = ({ context }: Task, eventPath: string): Record<string, string> => ({
  ...Object.fromEntries(VARIABLES.map((name) => [`GITHUB_${name.toUpperCase()}`, context[name]!])),
  GITEA_ACTIONS: 'true',
  GITHUB_EVENT_PATH: eventPath,
})

let count = 0

/** Creates a private repository. `secrets` are the inputs that every job gets besides the cluster file. */
export const createRepository = async (
  gitea: Gitea,
  secrets: Record<string, string>,
  options: StartOptions,
  triggers: Partial<typeof TRIGGERS> = {},
) => {
  const name = `infra-${++count}`
  const as = <T>(account: Account, method: string, path: string, body?: object) =>
    gitea.call<T>(account, method, `repos/ada/${name}/${path}`, body)
  const base64 = (text: string): string => Buffer.from(text).toString('base64')
  await gitea.call('ada', 'POST', 'user/repos', {
    name,
    private: true,
    auto_init: true,
    default_branch: 'main',
  })
  await as('ada', 'PUT', 'collaborators/bob', { permission: 'write' })
  await as('ada', 'PUT', 'collaborators/eve', { permission: 'read' })
  const files = Object.entries({ ...TRIGGERS, ...triggers }).map(([job, on]) => ({
    operation: 'create',
    path: `.gitea/workflows/${job}.yml`,
    content: base64(
      `name: etcd production ${job}\non: ${on}\njobs: { ${job}: { runs-on: lab, steps: [{ run: 'true' }] } }\n`,
    ),
  }))
  await as('ada', 'POST', 'contents', { files })
  const { token } = await as<{ token: string }>('ada', 'POST', 'actions/runners/registration-token')
  const runner = await registerRunner(gitea, token)
  // Gitea handles a push later, with the branch's commit at that time. If the next push came first, both would
  // start a deploy, and the second would cancel the first.
  await runner.finish(await runner.nextTask())
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-checkout-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  const fileAt = (ref: string, file: string) =>
    as<{ sha: string; content: string }>('ada', 'GET', `contents/${file}?ref=${ref}`)
  const checkOut = async (commit: string): Promise<void> => {
    const entries = await as<{ name: string; type: string }[]>('ada', 'GET', `contents?ref=${commit}`)
    for (const entry of entries.filter(({ type }) => type === 'file'))
      await writeFile(join(dir, entry.name), (await fileAt(commit, entry.name)).content, 'base64')
  }

  /** Runs the action in the next job that Gitea starts, which must be `job`. */
  const runJob = async (job: keyof typeof TRIGGERS, inputs: Record<string, string>): Promise<JobResult> => {
    const task = await runner.nextTask()
    const { context } = task
    expect(context['job']).toBe(job)
    const [config, eventPath] = [join(dir, FILE), join(dir, 'event.json')]
    await checkOut((job === 'plan' && context.event.pull_request?.head.sha) || context['sha']!)
    await writeFile(eventPath, JSON.stringify(context.event))
    const result = await run(
      {
        ...secrets,
        operation: job,
        config,
        cluster: 'production',
        'github-token': context['token']!,
        ...inputs,
      },
      { workspace: dir, env: { ...options.env, ...environmentOf(task, eventPath) } },
    )
    await runner.finish(task, result.exitCode === 0 ? 'RESULT_SUCCESS' : 'RESULT_FAILURE')
    const { post, summary, outputs, report } = result
    expect(JSON.stringify([shownLog(result), post, summary, outputs, report])).not.toContain(context['token'])
    return {
      ...result,
      rerun: () => gitea.select('ada', `ada/${name}/actions/runs/${context['run_number']}/rerun`),
    }
  }

  const comments = (issue: number) => as<Post[]>('ada', 'GET', `issues/${issue}/comments`)

  return {
    url: `${gitea.url}/ada/${name}`,
    as,
    runJob,
    /** Commits a file to `branch`, or to a new branch from it. */
    push: async (
      account: Account,
      text: string,
      target: { branch: string; new_branch?: string },
      file = FILE,
    ) => {
      const sha = (await fileAt(target.branch, file).catch(() => undefined))?.sha
      await as(account, sha ? 'PUT' : 'POST', `contents/${file}`, { ...target, sha, content: base64(text) })
    },
    /** Times have whole seconds, and an approval must be later than the comment. */
    approve: async (account: Account, pull: number): Promise<void> => {
      const times = (await comments(pull)).map(({ updated_at }) => Date.parse(updated_at))
      await vi.waitUntil(() => Date.now() >= Math.max(...times) + 1000, { timeout: 10_000 })
      await as(account, 'POST', `pulls/${pull}/reviews`, { event: 'APPROVED' })
    },
    /** Gitea refuses the merge until it has checked for conflicts. */
    merge: (pull: number) =>
      vi.waitFor(
        () => as('ada', 'POST', `pulls/${pull}/merge`, { Do: 'squash', delete_branch_after_merge: true }),
        PATIENCE,
      ),
    comments,
    issues: () =>
      as<(Post & { number: number; state: string; title: string })[]>(
        'ada',
        'GET',
        'issues?type=issues&state=all',
      ),
  }
}

export type Repository = Awaited<ReturnType<typeof createRepository>>
