import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { makeToolCache, passed, shownLog, succeeded } from '../support/shape.js'
import { findTool } from '../support/tools.js'
import { createRepository, type Repository } from './repository.js'
import { type Account, type Gitea, startGitea } from './server.js'

const HOSTS = [1, 2, 3]
const PULL = 1
const tool = findTool('gitea')

let lab: Lab
let gitea: Gitea | undefined
let cache: Awaited<ReturnType<typeof makeToolCache>> | undefined
let repository: Repository
let clusterFile: (gibibytes: number) => string

beforeAll(async () => {
  if ('missing' in tool) return
  ;[lab, gitea, cache] = await Promise.all([e2eLab(3), startGitea(tool.path), makeToolCache()])
  await resetHosts(lab, HOSTS)
})
afterAll(() => Promise.all([gitea?.stop(), cache?.remove()]))

beforeEach(async ({ skip }) => {
  if ('missing' in tool) return skip(tool.missing)
  const { hosts, ...secrets } = await lab.inputs(HOSTS, VERSION)
  clusterFile = (gibibytes) =>
    JSON.stringify({
      clusters: { production: { hosts, 'etcd-args': `--quota-backend-bytes=${gibibytes * 2 ** 30}` } },
    })
  repository = await createRepository(gitea!, secrets, cache!.options)
})

const plan = async (): Promise<RunResult> => succeeded(await repository.runJob('plan', { notify: 'comment' }))

const openPullRequest = async (): Promise<RunResult> => {
  await repository.push('ada', clusterFile(1), { branch: 'main', new_branch: 'change' })
  await repository.as('ada', 'POST', 'pulls', { title: 'Add a cluster', head: 'change', base: 'main' })
  return plan()
}

const pushAgain = async (account: Account): Promise<RunResult> => {
  await repository.push(account, clusterFile(3), { branch: 'change' })
  return plan()
}

const approve = (account: Account): Promise<void> => repository.approve(account, PULL)

const mergeAndDeploy = async (): Promise<RunResult> => {
  await repository.merge(PULL)
  return repository.runJob('deploy', { 'expect-plan': 'pull-request' })
}

const expectRefusal = ({ exitCode, outputs }: RunResult, reason: string): void => {
  expect(outputs['failure']).toContain(reason)
  expect([exitCode, outputs['changed'], outputs['plan-kind']]).toEqual([1, 'false', ''])
}

test('on Gitea, an approved pull request deploys, and an outage keeps one issue open until it ends', async () => {
  onTestFinished(() => resetHosts(lab, HOSTS))
  const protection = { rule_name: 'main', required_approvals: 1, dismiss_stale_approvals: true }
  await repository.as('ada', 'POST', 'branch_protections', protection)
  const first = await openPullRequest()
  const [posted] = await repository.comments(PULL)
  expect(posted?.body, shownLog(first)).toContain(first.outputs['plan-digest'])

  const { outputs } = await pushAgain('ada')
  expect(outputs['plan-digest']).not.toBe(first.outputs['plan-digest'])
  expect(await repository.comments(PULL)).toMatchObject([
    {
      id: posted?.id,
      user: { login: 'gitea-actions' },
      body: expect.stringContaining(`${outputs['plan-digest']} -->`),
    },
  ])

  // The server's pages have two items, so the approval is on the second.
  for (const body of ['Why 3 GiB?', 'I see.'])
    await repository.as('bob', 'POST', `pulls/${PULL}/reviews`, { event: 'COMMENT', body })
  await approve('bob')
  const deployed = await mergeAndDeploy()
  passed(deployed)
  expect(shownLog(deployed)).toContain(`bob approved the plan in pull request #1: ${outputs['plan-digest']}`)
  expect(deployed.warnings.filter((text) => text.includes('protection'))).toEqual([])
  expect(await lab.on(1, 'cat /etc/systemd/system/etcd.service')).toContain(`bytes=${3 * 2 ** 30}`)

  const check = async (timeout = '3s'): Promise<RunResult> => {
    await repository.as('ada', 'POST', 'actions/workflows/health.yml/dispatches', { ref: 'main' })
    return repository.runJob('health', { notify: 'issue', 'health-timeout': timeout })
  }
  passed(await check('60s'))
  expect(await repository.issues()).toEqual([])

  const follower =
    (JSON.parse(deployed.outputs['endpoints']!) as { isLeader: boolean }[]).findIndex(
      ({ isLeader }) => !isLeader,
    ) + 1
  await lab.on(follower, 'systemctl stop etcd')
  expect((await check()).exitCode).toBe(1)
  const [issue] = await repository.issues()
  expect(issue).toMatchObject({ title: 'etcd production health check failed', state: 'open' })
  expect(issue?.body).toContain(`error stopped etcd-${lab.hosts[follower - 1]?.address}`)
  expect(shownLog(await check())).toContain('The issue already reports this')
  expect(await repository.comments(issue!.number)).toEqual([])

  const second = (follower % HOSTS.length) + 1
  await lab.on(second, 'systemctl stop etcd')
  await check()
  await Promise.all([follower, second].map((host) => lab.on(host, 'systemctl start etcd')))
  passed(await check('60s'))
  expect(await repository.issues()).toMatchObject([{ number: issue?.number, state: 'closed' }])
  expect((await repository.comments(issue!.number)).map(({ body }) => body)).toEqual([
    expect.stringContaining(`error stopped etcd-${lab.hosts[second - 1]?.address}`),
    expect.stringMatching(/^Recovered: /),
  ])
})

test('on Gitea, the plan comment links to its own run, whose ID is not its number', async () => {
  // Its first run takes an ID.
  await createRepository(gitea!, {}, {})
  const { summary } = await openPullRequest()
  const { workflow_runs: runs } = await repository.as<{ workflow_runs: { id: number; html_url: string }[] }>(
    'ada',
    'GET',
    'actions/runs',
  )
  expect(runs[0]?.html_url).toBe(`${repository.url}/actions/runs/2`)
  expect(runs[0]?.id).not.toBe(2)
  expect((await repository.comments(PULL))[0]?.body).toContain(`[log](${runs[0]?.html_url})`)
  expect(summary).toContain(`[run](${repository.url}/actions)`)
})

test('on Gitea, neither the author, the last pusher nor a reader can approve a deploy', async () => {
  await openPullRequest()
  await pushAgain('bob')
  await expect(approve('ada')).rejects.toThrow(/422.*your own pull/)
  await approve('bob')
  await approve('eve')
  expectRefusal(
    await mergeAndDeploy(),
    '- bob pushed the commit that they approved\n- eve has no write access',
  )
})

test('on Gitea, an approval is stale after a push', async () => {
  await openPullRequest()
  await approve('bob')
  await pushAgain('ada')
  expectRefusal(await mergeAndDeploy(), 'bob approved an earlier commit')
})

test('on Gitea, an approval is stale after an edit of the plan comment', async () => {
  const { outputs } = await openPullRequest()
  await approve('bob')
  const [comment] = await repository.comments(PULL)
  const body = comment?.body.replace(outputs['plan-digest']!, 'e'.repeat(64))
  await repository.as('ada', 'PATCH', `issues/comments/${comment?.id}`, { body })
  expectRefusal(await mergeAndDeploy(), 'bob approved before the plan comment was last changed')
})

test("on Gitea, a person's copy of a plan comment approves nothing", async () => {
  await openPullRequest()
  const [comment] = await repository.comments(PULL)
  await repository.as('ada', 'POST', `issues/${PULL}/comments`, { body: comment?.body })
  await repository.as('ada', 'DELETE', `issues/comments/${comment?.id}`)
  await approve('bob')
  expectRefusal(await mergeAndDeploy(), 'has no comment by gitea-actions with the production plan')
})

test('on Gitea, a direct push deploys nothing', async () => {
  await repository.push('ada', clusterFile(1), { branch: 'main' })
  const result = await repository.runJob('deploy', { 'expect-plan': 'pull-request' })
  expectRefusal(result, 'is not from a pull request that was merged into main')
})
