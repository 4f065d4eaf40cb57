/** Everyday sequences of pull requests, with the branch protection that the setup steps of `init` ask for. */
import { X509Certificate } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { makeToolCache, passed, shownLog, succeeded } from '../support/shape.js'
import { findTool } from '../support/tools.js'
import { createRepository, type JobResult, type Repository } from './repository.js'
import { type Account, type Gitea, startGitea } from './server.js'

const HOSTS = [1]
const [ARGS, NAMES] = ['args.txt', 'names.txt']
const retention = (hours: number): string => `--auto-compaction-retention=${hours}h`
const REVIEWED = { 'expect-plan': 'pull-request' }
const PROTECTION = {
  rule_name: 'main',
  required_approvals: 1,
  dismiss_stale_approvals: true,
  block_on_outdated_branch: true,
  enable_status_check: true,
  status_check_contexts: ['etcd production plan / *'],
  // Lets a test add an unrelated commit without a pull request.
  enable_push: true,
}
const tool = findTool('gitea')

let lab: Lab
let gitea: Gitea | undefined
let cache: Awaited<ReturnType<typeof makeToolCache>> | undefined
let repository: Repository
let inputs: Record<string, string>

beforeAll(async () => {
  if ('missing' in tool) return
  ;[lab, gitea, cache] = await Promise.all([e2eLab(3), startGitea(tool.path), makeToolCache()])
  await resetHosts(lab, HOSTS)
  inputs = { ...(await lab.inputs(HOSTS, VERSION)), 'allow-downtime': 'true', soak: '0s' }
})
afterAll(() => Promise.all([gitea?.stop(), cache?.remove()]))

const deployDirectly = async (args: string): Promise<void> =>
  passed(await run({ ...inputs, 'etcd-args': args, 'certificate-sans': 'old.example.com' }, cache!.options))

beforeEach(async ({ skip }) => {
  if ('missing' in tool) return skip(tool.missing)
  const { hosts, ...secrets } = inputs
  const triggers = { deploy: '{ pull_request_target: { types: [closed] } }' }
  ;[repository] = await Promise.all([
    createRepository(gitea!, secrets, cache!.options, triggers),
    deployDirectly(retention(1)),
  ])
  const production = { hosts, 'etcd-args': `@${ARGS}`, 'certificate-sans': `@${NAMES}` }
  await repository.push('ada', JSON.stringify({ clusters: { production } }), { branch: 'main' })
  await repository.push('ada', retention(1), { branch: 'main' }, ARGS)
  await repository.push('ada', 'old.example.com', { branch: 'main' }, NAMES)
  await repository.as('ada', 'POST', 'branch_protections', PROTECTION)
})

const plan = (): Promise<JobResult> => repository.runJob('plan', { ...REVIEWED, notify: 'comment' })
const deploy = (): Promise<JobResult> => repository.runJob('deploy', REVIEWED)
const unit = (): Promise<string> => lab.on(1, 'cat /etc/systemd/system/etcd.service')

let branches = 0

/** Opens ada's pull request, runs its plan, and lets bob approve it. Returns its number. */
const openApproved = async (file: string, text: string): Promise<number> => {
  const head = `change-${++branches}`
  await repository.push('ada', text, { branch: 'main', new_branch: head }, file)
  const { number } = await repository.as<{ number: number }>('ada', 'POST', 'pulls', {
    title: head,
    head,
    base: 'main',
  })
  succeeded(await plan())
  await repository.approve('bob', number)
  return number
}

const mergeAndDeploy = async (pull: number): Promise<JobResult> => {
  await repository.merge(pull)
  return deploy()
}

const updateBranch = (account: Account, pull: number): Promise<unknown> =>
  repository.as(account, 'POST', `pulls/${pull}/update`)

/** Until Gitea has checked the pull request, it refuses with another reason. */
const expectMergeBlocked = (pull: number, reason: RegExp): Promise<void> =>
  vi.waitFor(
    () =>
      expect(repository.as('ada', 'POST', `pulls/${pull}/merge`, { Do: 'squash' })).rejects.toThrow(reason),
    { timeout: 120_000, interval: 250 },
  )

const expectRefusal = (result: RunResult, reason: string): void => {
  expect(result.outputs['failure'], shownLog(result)).toContain(reason)
  expect(result).toMatchObject({
    exitCode: 1,
    outputs: { changed: 'false' },
    report: { failed: { kinds: ['plan-not-approved'] } },
  })
}

test('on Gitea, the second of two approved pull requests can be merged only once its deploy would pass', async () => {
  const first = await openApproved(ARGS, retention(2))
  const second = await openApproved(NAMES, 'new.example.com')
  passed(await mergeAndDeploy(first))
  await expectMergeBlocked(second, /behind the base branch/)

  // Gitea keeps bob's approval, although the plan now includes the first change.
  await updateBranch('ada', second)
  const blocked = await plan()
  expect(blocked.exitCode).toBe(1)
  expect(blocked.errors).toEqual([
    expect.stringMatching(/would be refused after the merge[^]*bob approved before the plan comment/),
  ])
  await expectMergeBlocked(second, /status checks/)

  await repository.approve('bob', second)
  await blocked.rerun()
  succeeded(await plan())
  passed(await mergeAndDeploy(second))
  expect(await unit()).toContain(retention(2))
  expect(await lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem')).toSatisfy(
    (pem: string) => new X509Certificate(pem).checkHost('new.example.com') !== undefined,
  )
})

test('on Gitea, an approval survives "Update branch" by the author and by the reviewer', async () => {
  const pull = await openApproved(ARGS, retention(2))
  const comments = await repository.comments(pull)
  for (const account of ['ada', 'bob'] as const) {
    await repository.push('ada', `For ${account}`, { branch: 'main' }, 'README.md')
    await updateBranch(account, pull)
    expect(shownLog(succeeded(await plan()))).toContain('The plan is unchanged')
  }
  expect(await repository.comments(pull)).toEqual(comments)
  passed(await mergeAndDeploy(pull))
  expect(await unit()).toContain(retention(2))
})

test('on Gitea, a re-run does not apply a change that was reverted', async () => {
  const changed = await mergeAndDeploy(await openApproved(ARGS, retention(2)))
  passed(changed)
  passed(await mergeAndDeploy(await openApproved(ARGS, retention(1))))
  await changed.rerun()
  expectRefusal(await deploy(), `a later commit has changed ${ARGS}`)
  expect(await unit()).toContain(retention(1))
})

test('on Gitea, an approved plan is refused if the cluster has changed since', async () => {
  const pull = await openApproved(ARGS, retention(2))
  await deployDirectly(retention(3))
  const refused = await mergeAndDeploy(pull)
  expect(shownLog(refused)).toContain('bob approved the plan')
  expectRefusal(refused, 'the plan is not the one that expect-plan names')
  expect(refused.outputs['failure']).toContain('open a pull request')
  expect(await unit()).toContain(retention(3))
})
