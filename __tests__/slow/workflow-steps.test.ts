/** Runs the shell steps of the generated workflows with real bash, git and curl. */
import { execFile, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { gitIn } from '../workflows/git.js'
import { type Context, example, expand, holds, type Step } from '../workflows/workflow.js'

/** script/setup installs curl only where the lab can run. */
const lacks = (program: string): boolean => spawnSync(program, ['--version']).status !== 0

let cwd: string
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'etcd-deploy-steps-'))
})
afterEach(() => rmSync(cwd, { recursive: true }))

const stepOf = (file: string, part: string): Step =>
  Object.values(example(file).jobs)
    .flatMap(({ steps }) => steps)
    .find(({ run }) => run?.includes(part))!

const commitIn = (dir: string, files: Context): string => {
  const git = gitIn(dir)
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    writeFileSync(join(dir, name), text, { mode: 0o755 })
  }
  git('add', ...Object.keys(files))
  git('commit', '-m', 'change')
  return git('rev-parse', 'HEAD')
}

const runStep = (step: Step, context: Context = {}) => {
  const own = Object.entries(step.env ?? {}).map(
    ([name, text]) => [name, expand(text, (key) => context[key] ?? '')] as const,
  )
  const env = {
    PATH: process.env['PATH'],
    GITHUB_OUTPUT: join(cwd, '.git/outputs'),
    ...Object.fromEntries(own),
  }
  const args = ['--norc', ...(step.shell === 'bash' ? ['-o', 'pipefail'] : []), '-ec', step.run!]
  return new Promise<{ passed: boolean; log: string }>((done) =>
    execFile('bash', args, { cwd, env }, (error, stdout, stderr) =>
      done({ passed: !error, log: stdout + stderr }),
    ),
  )
}

describe('the merge step of the plan workflow', () => {
  const fileWith = (version: string, keep: number): string =>
    `version: ${version}\nsoak: 1s\nsnapshot-keep: ${keep}\n`

  /**
   * Commits these files to a branch that predates an upgrade on main. Returns a function that runs the step.
   */
  const propose = (proposed: Context) => {
    const git = gitIn(cwd)
    const commit = (files: Context): string => commitIn(cwd, files)
    git('init', '-b', 'main')
    commit({ file: fileWith('3.5.16', 5) })
    git('switch', '-c', 'topic')
    const head = commit(proposed)
    git('switch', 'main')
    commit({ file: fileWith('3.5.30', 5) })
    git('config', 'core.hooksPath', './')
    return (workflow = 'plan') =>
      runStep(stepOf(workflow, 'git worktree'), { 'github.event.pull_request.head.sha': head })
  }

  it('combines both branches outside the checkout, runs no hook, and works on a reused runner', async () => {
    const merge = propose({ file: fileWith('3.5.16', 14), 'post-index-change': '#!/bin/sh\ntouch ran\n' })
    expect(await merge()).toMatchObject({ passed: true })
    expect(readFileSync(join(cwd, 'proposed/file'), 'utf8')).toBe(fileWith('3.5.30', 14))
    expect(readFileSync(join(cwd, 'file'), 'utf8')).toBe(fileWith('3.5.30', 5))
    expect(existsSync(join(cwd, 'proposed/ran'))).toBe(false)
    gitIn(cwd)('clean', '-ffdx')
    expect(await merge()).toMatchObject({ passed: true })
  })

  it('fails on a conflict, and leaves no half-merged tree to plan', async () => {
    const { passed, log } = await propose({ file: fileWith('3.5.17', 5) })()
    expect([passed, log]).toEqual([false, expect.stringContaining('CONFLICT')])
    expect(existsSync(join(cwd, 'proposed'))).toBe(false)
  })

  it.each<readonly [string, Context, boolean]>([
    ['changes the cluster file', { 'etcd-clusters.yml': 'clusters: {}\n' }, true],
    ["changes one of the cluster's other files", { 'production/ca.pem': 'new' }, true],
    ['has a conflict', { file: fileWith('3.5.17', 5) }, true],
    ['changes only other files', { 'staging/ca.pem': 'new' }, false],
  ])('as a required check, decides whether to plan a pull request that %s', async (_, files, isPlanned) => {
    const merge = propose(files)
    const outputs = join(cwd, '.git/outputs')
    writeFileSync(outputs, '')
    const { passed } = await merge('plan-reviewed')
    const context: Context = {
      'steps.merge.outcome': passed ? 'success' : 'failure',
      'steps.merge.outputs.changed': /^changed=(.*)/.exec(readFileSync(outputs, 'utf8'))?.[1] ?? '',
    }
    const action = example('plan-reviewed').jobs['plan']!.steps.at(-1)!
    expect(holds(action.if, (name) => context[name]!)).toBe(isPlanned)
  })
})

describe("the required check of a fork's pull request", () => {
  const TOKEN = 'ghs_token'

  /** Serves a repository as a private one, over git's dumb HTTP protocol. Returns its URL. */
  const serve = async (repository: string): Promise<string> => {
    gitIn(repository)('update-server-info')
    const server = createServer(({ url = '', headers }, response) => {
      const path = join(repository, '.git', url.split('?')[0]!)
      if (headers.authorization !== `Basic ${btoa(`x-access-token:${TOKEN}`)}`)
        response.writeHead(401, { 'www-authenticate': 'Basic' }).end()
      else if (existsSync(path)) response.end(readFileSync(path))
      else response.writeHead(404).end()
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  }

  /** Runs the job after its checkout, for a fork that predates a change to the cluster on main. */
  const check = async (proposed: Context, token = TOKEN) => {
    const origin = mkdtempSync(join(tmpdir(), 'etcd-deploy-origin-'))
    onTestFinished(() => rmSync(origin, { recursive: true }))
    const git = gitIn(origin)
    git('init', '-b', 'main')
    commitIn(origin, { 'etcd-clusters.yml': 'old' })
    git('switch', '--detach')
    const head = commitIn(origin, proposed)
    git('update-ref', 'refs/pull/5/head', head)
    git('switch', 'main')
    commitIn(origin, { 'etcd-clusters.yml': 'new' })
    gitIn(cwd)('clone', '--no-local', origin, '.')
    gitIn(cwd)('remote', 'set-url', 'origin', await serve(origin))

    const context: Context = {
      'github.event_name': 'pull_request_target',
      'github.repository': 'org/repo',
      'github.event.pull_request.head.repo.full_name': 'stranger/repo',
      'github.event.pull_request.head.sha': head,
      'github.token': token,
    }
    const runs = (each: Pick<Step, 'if'>): boolean => holds(each.if, (name) => context[name] ?? '')
    const job = example('plan-reviewed').jobs['plan']!
    const steps = runs(job) ? job.steps.slice(1).filter(runs) : []
    expect(steps.filter(({ uses }) => uses)).toEqual([])
    const results = []
    for (const step of steps) results.push(await runStep(step, context))
    expect(readdirSync(cwd).sort()).toEqual(['.git', 'etcd-clusters.yml'])
    expect(readFileSync(join(cwd, '.git/config'), 'utf8')).not.toContain(token)
    return { passed: results.every(({ passed }) => passed), log: results.map(({ log }) => log).join('') }
  }

  it.each(['etcd-clusters.yml', 'production/known_hosts'])('fails if it changes %s', async (path) => {
    const { passed, log } = await check({ [path]: 'theirs' })
    expect([passed, log]).toEqual([false, expect.stringMatching(/^::error::.*branch of this repository/)])
  })

  it('passes if it changes only other files', async () => {
    expect(await check({ 'staging/ca.pem': 'theirs' })).toEqual({ passed: true, log: '' })
  })

  it('fails if its commits cannot be fetched', async () => {
    expect(await check({ 'staging/ca.pem': 'theirs' }, 'expired')).toMatchObject({ passed: false })
  })
})

it.skipIf(lacks('curl'))(
  'the heartbeat step of the workflows pings the monitor if its secret is set, and fails if the monitor rejects it',
  async () => {
    const paths: unknown[] = []
    const server = createServer(({ url }, response) => {
      paths.push(url)
      response.writeHead(url === '/gone' ? 404 : 200).end()
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const results = []
    for (const url of ['', `${origin}/ping?a=1&b=2\n`, `${origin}/gone`])
      results.push((await runStep(stepOf('health', 'curl'), { 'secrets.HEALTH_HEARTBEAT_URL': url })).passed)
    expect({ results, paths }).toEqual({ results: [true, true, false], paths: ['/ping?a=1&b=2', '/gone'] })
  },
)
