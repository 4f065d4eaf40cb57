/** Checks which runs Gitea starts and cancels for the deploy workflow that `init` writes. Needs no hosts. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { renderWorkflows, type WorkflowSettings } from '../../../src/init/workflows.js'
import { holds, type Workflow } from '../../workflows/workflow.js'
import { findTool } from '../support/tools.js'
import { PATIENCE, registerRunner, type Task } from './repository.js'
import { type Gitea, startGitea } from './server.js'

const tool = findTool('gitea')
let gitea: Gitea | undefined
let count = 0

beforeAll(async () => {
  if (!('missing' in tool)) gitea = await startGitea(tool.path)
})
afterAll(() => gitea?.stop())
beforeEach(({ skip }) => {
  if ('missing' in tool) skip(tool.missing)
})

const repositoryWithWorkflowFor = async (server: WorkflowSettings['server']) => {
  const name = `trigger-${++count}`
  const call = <T>(method: string, path: string, body?: object) =>
    gitea!.call<T>('ada', method, `repos/ada/${name}/${path}`, body)
  const settings = { root: '/', configPath: '/etcd-clusters.yml', branches: ['main'], cluster: 'production' }
  const { deploy } = renderWorkflows(
    { ...settings, ci: 'github-review', server, environment: 'etcd', runsOn: 'lab', actionRef: 'a/b@v1' },
    {},
  )
  await gitea!.call('ada', 'POST', 'user/repos', { name, auto_init: true, default_branch: 'main' })
  await call('POST', 'contents/.gitea/workflows/deploy.yml', { content: btoa(deploy) })
  const { token } = await call<{ token: string }>('POST', 'actions/runners/registration-token')
  const runner = await registerRunner(gitea!, token)
  let branches = 0

  /** Opens a pull request that adds a file, and returns its number. */
  const propose = async (path = `production/file-${branches}`): Promise<number> => {
    const head = `change-${++branches}`
    await call('POST', `contents/${path}`, { branch: 'main', new_branch: head, content: btoa(head) })
    return (await call<{ number: number }>('POST', 'pulls', { title: head, head, base: 'main' })).number
  }
  return {
    call,
    runner,
    propose,
    /** Returns the commit of main after the merge. Gitea refuses it until it has checked for conflicts. */
    merge: async (pull: number, style = 'squash'): Promise<string> => {
      const body = { Do: style, delete_branch_after_merge: true }
      await vi.waitFor(() => call('POST', `pulls/${pull}/merge`, body), PATIENCE)
      return (await call<{ merge_commit_sha: string }>('GET', `pulls/${pull}`)).merge_commit_sha
    },
    /** A runner evaluates the job's `if` itself, with the context that the server sends. */
    isPlanned: ({ context }: Task): boolean =>
      holds((parse(deploy) as Workflow).jobs['plan']!.if, (path) => {
        const value = path
          .split('.')
          .reduce<unknown>((at, key) => (at as Record<string, unknown> | undefined)?.[key], {
            github: context,
          })
        return value === true ? 'true' : typeof value === 'string' ? value : ''
      }),
  }
}

test.each([
  ['does not cancel', 'gitea', 'in_progress'],
  // This shows that the test detects a cancellation. GitHub's workflow starts on a push.
  ['cancels', 'github.com', 'cancelled'],
] as const)(
  'on Gitea, a second merge %s a running deploy of the workflow for %s',
  async (_, server, state) => {
    const { call, runner, propose, merge } = await repositoryWithWorkflowFor(server)
    const [first, second] = [await propose(), await propose()]
    await merge(first)
    await runner.finish(await runner.nextTask())
    const { context } = await runner.nextTask()
    expect(context['job']).toBe('deploy')

    const commit = await merge(second)
    expect((await runner.nextTask()).context).toMatchObject({ job: 'plan', sha: commit })
    const run = await call<{ status: string; conclusion?: string }>(
      'GET',
      `actions/runs/${context['run_id']}`,
    )
    expect(run.conclusion || run.status).toBe(state)
  },
)

test.each(['merge', 'rebase', 'rebase-merge', 'squash', 'fast-forward-only'])(
  'on Gitea, the deploy workflow runs for the new commit of main after the merge style %s',
  async (style) => {
    const { call, runner, propose, merge, isPlanned } = await repositoryWithWorkflowFor('gitea')
    await call('PATCH', '', { has_pull_requests: true, allow_fast_forward_only_merge: true })
    const sha = await merge(await propose('etcd-clusters.yml'), style)
    const task = await runner.nextTask()
    expect(task.context).toMatchObject({ job: 'plan', ref: 'refs/heads/main', sha })
    expect(isPlanned(task)).toBe(true)
  },
)

test('on Gitea, a manual run of the deploy workflow asks for a new cluster only if the user does', async () => {
  const { call, runner } = await repositoryWithWorkflowFor('gitea')
  const dispatch = async (inputs: object): Promise<unknown> => {
    await call('POST', 'actions/workflows/deploy.yml/dispatches', { ref: 'main', inputs })
    return (await runner.nextTask()).context.event
  }
  expect(await dispatch({})).toMatchObject({ inputs: { 'cluster-state': 'existing' } })
  expect(await dispatch({ 'cluster-state': 'new' })).toMatchObject({ inputs: { 'cluster-state': 'new' } })
})

test('on Gitea, the deploy workflow skips other files, a pull request that is closed unmerged, and other branches', async () => {
  const { call, runner, propose, merge, isPlanned } = await repositoryWithWorkflowFor('gitea')
  await merge(await propose('notes.txt'))
  const abandoned = await propose()
  await call('PATCH', `pulls/${abandoned}`, { state: 'closed' })
  const closed = await runner.nextTask()
  expect(closed.context.event).toMatchObject({ number: abandoned })
  const dispatch = async (ref: string): Promise<Task> => {
    await call('POST', 'actions/workflows/deploy.yml/dispatches', { ref })
    return runner.nextTask()
  }
  expect([closed, await dispatch('change-2'), await dispatch('main')].map(isPlanned)).toEqual([
    false,
    false,
    true,
  ])
})
