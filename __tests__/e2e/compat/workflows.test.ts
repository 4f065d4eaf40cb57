/** Runs the workflows that the `init` of 1.3.0 writes, against real hosts and GitHub's API on loopback. */
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { mirrorDigests } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { TOKEN } from '../../forge/github-server.js'
import { MERGE, PULL, startJob } from '../../forge/job.fixture.js'
import { gitIn } from '../../workflows/git.js'
import {
  type Context,
  filledIn,
  holds,
  inputsOf,
  OUR_ACTION,
  type Workflow,
} from '../../workflows/workflow.js'
import { blankHosts, VERSION } from '../support/lab.js'
import { passed, succeeded } from '../support/shape.js'
import { INITIAL_VERSION, THREE, useReleases } from './releases.js'

const execute = promisify(execFile)

const releases = useReleases()

const expandAll = (values: Context = {}, context: Context): Context =>
  Object.fromEntries(Object.entries(values).map(([name, text]) => [name, filledIn(text, context)]))

/** Has 1.3.0 write the files for a new cluster into a new repository. They are not committed yet. */
const initRepository = async (ci: 'github' | 'github-review') => {
  const { lab, released } = releases
  await blankHosts(lab)
  const { github, env, folder: home } = await startJob()
  const [workspace, keys] = [join(home, 'repository'), join(home, 'keys')]
  const shell = { cwd: workspace, env: { PATH: process.env['PATH'], HOME: home } }
  mkdirSync(workspace)
  const git = gitIn(workspace)
  git('init', '--initial-branch=main')
  git('commit', '--allow-empty', '--message=Start')
  const flags = Object.entries({
    ci,
    'keys-dir': keys,
    hosts: THREE.map((host) => lab.hosts[host - 1]!.address).join(),
    'ssh-private-key': `@${lab.ssh.keyFile}`,
    'ssh-known-hosts': `@${lab.ssh.knownHostsFile}`,
    version: INITIAL_VERSION,
    'download-base-url': lab.mirror.url,
    'archive-sha256': mirrorDigests(lab),
    soak: '0s',
  }).map(([name, value]) => `--${name}=${value}`)
  await execute(NODE, [join(released.dist, 'index.js'), 'init', 'production', ...flags], shell)

  const workflows = Object.fromEntries(
    ['', '-plan', '-health', '-backup'].map((suffix) => [
      suffix.slice(1) || 'deploy',
      parse(
        readFileSync(join(workspace, `.github/workflows/etcd-production${suffix}.yml`), 'utf8'),
      ) as Workflow,
    ]),
  )
  const context: Record<string, string> = {
    'github.token': TOKEN,
    'github.ref_name': 'main',
    'github.repository': env.GITHUB_REPOSITORY,
    'github.event.repository.default_branch': 'main',
    'github.event.pull_request.head.repo.full_name': env.GITHUB_REPOSITORY,
    'secrets.SSH_PRIVATE_KEY': readFileSync(lab.ssh.keyFile, 'utf8'),
    'secrets.CA_KEY': readFileSync(join(keys, 'ca-key.pem'), 'utf8'),
    'secrets.HEALTH_HEARTBEAT_URL': '',
    'secrets.BACKUP_HEARTBEAT_URL': '',
  }
  const applies = (condition?: string): boolean => holds(condition, (name) => context[name] ?? '')

  /** Runs a workflow with a release, and returns the result of each job that ran. Every step must succeed. */
  const runWorkflow = async (name: string, release: StartOptions): Promise<Record<string, RunResult>> => {
    const results: Record<string, RunResult> = {}
    for (const [id, job] of Object.entries(workflows[name]!.jobs)) {
      if (!applies(job.if)) continue
      for (const step of job.steps) {
        if (step.uses?.startsWith('actions/checkout@') || !applies(step.if)) continue
        let outputs: Context
        if (step.run === undefined) {
          expect(step.uses).toBe(OUR_ACTION)
          const options = { ...release, workspace, env: { ...release.env, ...env } }
          results[id] = succeeded(await run(inputsOf(step, context), options))
          outputs = results[id].outputs
        } else outputs = await runScript(step.run, expandAll(step.env, context))
        for (const [key, value] of Object.entries(outputs)) context[`steps.${step.id}.outputs.${key}`] = value
      }
      for (const [key, value] of Object.entries(expandAll(job.outputs, context)))
        context[`needs.${id}.outputs.${key}`] = value
    }
    return results
  }

  const runScript = async (script: string, variables: Context): Promise<Context> => {
    const file = join(home, 'outputs')
    writeFileSync(file, '')
    await execute('bash', ['-ec', script], {
      ...shell,
      env: { ...shell.env, ...variables, GITHUB_OUTPUT: file },
    })
    const lines = [...readFileSync(file, 'utf8').matchAll(/^(\w+)=(.*)$/gm)]
    return Object.fromEntries(lines.map(([, name, value]) => [name!, value!]))
  }

  /** Proposes the uncommitted files in a pull request, and returns a function that merges it. */
  const openPullRequest = () => {
    git('switch', '--detach')
    git('add', '--all')
    git('commit', '--message=Change')
    const head = git('rev-parse', 'HEAD').trim()
    git('switch', 'main')
    context['github.event.pull_request.head.sha'] = head
    writeFileSync(
      env.GITHUB_EVENT_PATH,
      JSON.stringify({ pull_request: { number: PULL, head: { sha: head } } }),
    )
    github.pulls.push({ number: PULL, author: 'ada', head, commit: MERGE })
    github.pushes.push({ after: head, by: 'ada' })
    return { head, merge: () => void git('merge', '--ff-only', head) }
  }

  /** Runs the plan workflow for the open pull request, and then cleans the workspace as a checkout does. */
  const planPullRequest = async (release: StartOptions): Promise<void> => {
    const { outputs } = (await runWorkflow('plan', release))['plan']!
    git('worktree', 'remove', '--force', 'proposed')
    expect(github.comments).toMatchObject([{ body: expect.stringContaining(outputs['plan-digest']!) }])
  }

  return {
    github,
    git,
    clusterFile: join(workspace, 'etcd-clusters.yml'),
    runWorkflow,
    openPullRequest,
    planPullRequest,
  }
}

test("1.3.0's workflows plan, upgrade, back up and check its cluster with the current action", async () => {
  const { released, current } = releases
  const { git, clusterFile, runWorkflow, openPullRequest, planPullRequest } = await initRepository('github')
  git('add', '--all')
  git('commit', '--message=Add the cluster')
  passed((await runWorkflow('deploy', released))['deploy']!)
  expect(Object.keys(await runWorkflow('deploy', current))).toEqual(['plan'])

  const text = readFileSync(clusterFile, 'utf8')
  writeFileSync(clusterFile, text.replace(`version: ${INITIAL_VERSION}`, `version: ${VERSION}`))
  const { merge } = openPullRequest()
  await planPullRequest(current)
  merge()
  const { deploy } = await runWorkflow('deploy', current)
  expect(deploy?.outputs).toMatchObject({ healthy: 'true', changed: 'true', version: VERSION })

  expect((await runWorkflow('backup', current))['backup']?.outputs['snapshot']).toMatch(/\.db$/)
  passed((await runWorkflow('health', current))['health']!)
})

test("1.3.0's reviewed workflows create a cluster with the current action from a plan that 1.3.0 posted", async () => {
  const { released, current } = releases
  const { github, runWorkflow, openPullRequest, planPullRequest } = await initRepository('github-review')
  github.permissions = { ada: 'write', bob: 'write' }
  const { head, merge } = openPullRequest()
  await planPullRequest(current)
  await planPullRequest(released)
  github.addReview('bob', 'APPROVED', head)
  merge()

  const { deploy } = await runWorkflow('deploy', current)
  expect(deploy?.outputs).toMatchObject({ healthy: 'true', changed: 'true', version: INITIAL_VERSION })
  expect(deploy?.log).toContain('bob approved the plan')
})
