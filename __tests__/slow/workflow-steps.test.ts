/** Runs the shell steps of the generated workflows with real bash, git, jq and curl. */
import { execFile, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { approvalOf, gitIn, recordingGitHub } from '../workflows/recording-github.js'
import { type Context, evaluate, example, expand, type Step } from '../workflows/workflow.js'

const HEAD = 'c'.repeat(40)
const DIGEST = 'd'.repeat(64)
const COMMENTS = 'issues/5/comments'
const BOT = { login: 'github-actions[bot]' }
const CONTEXT: Context = {
  'github.token': 'token',
  'github.api_url': 'http://127.0.0.1',
  'github.repository': 'octo/clusters',
  'github.event.pull_request.number': '5',
  'github.event.pull_request.head.sha': HEAD,
}

/** script/setup installs jq and curl only where the lab can run. */
const lacks = (program: string): boolean => spawnSync(program, ['--version']).status !== 0

let cwd: string
let github: ReturnType<typeof recordingGitHub>
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'etcd-deploy-steps-'))
  github = recordingGitHub(join(cwd, 'github'))
})
afterEach(() => rmSync(cwd, { recursive: true }))

const stepOf = (file: string, start: string): Step =>
  Object.values(example(file).jobs)
    .flatMap(({ steps }) => steps)
    .find(({ name }) => name?.startsWith(start))!

const runStep = (step: Step, context: Context = {}, more: Context = {}) => {
  const own = Object.entries(step.env ?? {}).map(
    ([name, text]) => [name, expand(text, (key) => context[key] ?? CONTEXT[key] ?? '')] as const,
  )
  const env = { ...github.env, ...Object.fromEntries(own), ...more }
  const args = ['--norc', ...(step.shell === 'bash' ? ['-o', 'pipefail'] : []), '-ec', step.run!]
  return new Promise<{ passed: boolean; log: string }>((done) =>
    execFile('bash', args, { cwd, env }, (error, stdout, stderr) =>
      done({ passed: !error, log: stdout + stderr }),
    ),
  )
}

const writesOf = async (step: Step, context: Context): Promise<readonly string[]> => {
  expect(await runStep(step, context)).toEqual({ passed: true, log: '' })
  return github.takeWrites()
}

describe('the merge step of the plan workflow', () => {
  const fileWith = (version: string, keep: number): string =>
    `version: ${version}\nsoak: 1s\nsnapshot-keep: ${keep}\n`

  /**
   * Commits these files to a branch that predates an upgrade on main. Returns a function that runs the step.
   */
  const propose = (proposed: Context) => {
    const git = gitIn(cwd)
    const commit = (files: Context): string => {
      for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text, { mode: 0o755 })
      git('add', ...Object.keys(files))
      git('commit', '-m', 'change')
      return git('rev-parse', 'HEAD')
    }
    git('init', '-b', 'main')
    commit({ file: fileWith('3.5.16', 5) })
    git('switch', '-c', 'topic')
    const head = commit(proposed)
    git('switch', 'main')
    commit({ file: fileWith('3.5.30', 5) })
    git('config', 'core.hooksPath', './')
    return () => runStep(stepOf('plan', 'Merge'), { 'github.event.pull_request.head.sha': head })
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

  it('fails on a conflict', async () => {
    const { passed, log } = await propose({ file: fileWith('3.5.17', 5) })()
    expect([passed, log]).toEqual([false, expect.stringContaining('CONFLICT')])
  })
})

describe.skipIf(lacks('jq'))('the plan comment', () => {
  const step = stepOf('plan', 'Post')
  const planned = (text: string): Context => ({
    'steps.etcd.outputs.plan-markdown': text,
    'steps.etcd.outputs.plan-digest': DIGEST,
  })

  it('is updated in place, fits the largest plan, and leaves other comments alone', async () => {
    const others = [
      { user: { login: 'octocat' }, body: '<!-- etcd production plan: -->', url: 'a' },
      { user: BOT, body: '<!-- etcd staging plan: -->\n<!-- etcd production plan: -->', url: 'b' },
    ]
    github.set({ [COMMENTS]: others })
    expect(await writesOf(step, planned('x'.repeat(60_000)))).toEqual([`POST ${COMMENTS}`])
    const text = '$(echo a) `echo b` "%s" \\n'
    expect(await writesOf(step, planned(text))).toEqual([`PATCH ${COMMENTS}/3`])
    expect(github.get(COMMENTS)).toMatchObject([...others, { body: expect.stringContaining(text) as string }])
  })

  it.each([
    ['failure', 'Resolve any conflicts'],
    ['success', 'did not finish'],
  ])('withdraws the old plan if there is no new one (merge: %s)', async (outcome, reason) => {
    await writesOf(step, planned('old'))
    await writesOf(step, { 'steps.merge.outcome': outcome })
    expect(github.get(COMMENTS)[0]?.body).toContain(reason)
    expect(github.get(COMMENTS)[0]?.body).not.toContain(DIGEST)
  })

  it('is not duplicated if the comments cannot be listed', async () => {
    expect(await runStep(step, {}, { STUB_GH_FAILS: 'GET' })).toMatchObject({ passed: false })
    expect(github.takeWrites()).toEqual([])
  })
})

describe.skipIf(lacks('jq'))('approval by review', () => {
  const step = stepOf('deploy-reviewed', 'Find')
  const reviews = (...changes: readonly object[]) => ({
    'pulls/5/reviews': changes.map((change) => ({ ...approvalOf(HEAD), ...change })),
  })
  const comment = (change: object) => ({
    [COMMENTS]: [
      {
        user: BOT,
        body: `<!-- etcd production plan: ${HEAD} ${DIGEST} -->`,
        updated_at: '2026-01-02T00:00:00Z',
        ...change,
      },
    ],
  })
  const find = (changed: object) => {
    github.set({
      'commits/merge/pulls': [{ number: 5, merged_at: '2026-01-03T00:00:00Z', head: { sha: HEAD } }],
      'collaborators/maintainer/permission': { permission: 'write' },
      ...comment({}),
      ...reviews({}),
      ...changed,
    })
    return runStep(step, {}, { GITHUB_SHA: 'merge', GITHUB_OUTPUT: 'output' })
  }

  it('exports the digest from the plan comment', async () => {
    await writesOf(stepOf('plan', 'Post'), { 'steps.etcd.outputs.plan-digest': DIGEST })
    const history = reviews(
      { state: 'CHANGES_REQUESTED' },
      { state: 'COMMENTED' },
      {},
      { state: 'COMMENTED' },
    )
    expect(await find({ [COMMENTS]: github.get(COMMENTS), ...history })).toEqual({ passed: true, log: '' })
    expect(readFileSync(join(cwd, 'output'), 'utf8')).toBe(`digest=${DIGEST}\n`)
  })

  it.each([
    ['a direct push', { 'commits/merge/pulls': [{ number: 6, merged_at: null }] }, 'not from a pull request'],
    ["a user's copy of the comment", comment({ user: { login: 'octocat' } }), 'has no plan'],
    [
      'the plan of an older commit',
      comment({ body: `<!-- etcd production plan: abc ${DIGEST} -->` }),
      'has no plan',
    ],
    [
      'a blocked plan',
      comment({ body: `<!-- etcd production plan: ${HEAD}  -->\n${DIGEST}` }),
      'has no plan',
    ],
    ['a merge without a review', reviews(), 'Nobody'],
    ['a review of an older commit', reviews({ commit_id: 'abc' }), 'Nobody'],
    ['a review from before the plan', reviews({ submitted_at: '2026-01-01T00:00:00Z' }), 'Nobody'],
    ['a withdrawn approval', reviews({}, { state: 'CHANGES_REQUESTED' }), 'Nobody'],
    [
      'a reviewer with read access',
      { 'collaborators/maintainer/permission': { permission: 'read' } },
      'Nobody',
    ],
  ])('refuses %s', async (_, changed, reason) => {
    expect(await find(changed)).toEqual({ passed: false, log: expect.stringContaining(reason) as string })
    expect(existsSync(join(cwd, 'output'))).toBe(false)
  })
})

describe.skipIf(lacks('jq'))('the GitHub issue for a failed run', () => {
  const step = stepOf('health', 'Open')
  const UPDATED = ['POST issues/1/comments', 'PATCH issues/1']
  const PASSED = { 'job.status': 'success' }
  const failed = (message: string, ...changes: readonly object[]): Context => ({
    'job.status': 'failure',
    'steps.etcd.outputs.failure': message,
    'steps.etcd.outputs.findings': JSON.stringify(
      changes.map((change) => ({ kind: 'down', severity: 'error', member: 'a', message, ...change })),
    ),
  })

  it('is not updated if only the messages or order of findings change, and is closed on recovery', async () => {
    expect(await writesOf(step, failed('after 5 s', {}, { member: 'b' }))).toEqual(['POST issues'])
    expect(await writesOf(step, failed('after 6 s', { member: 'b' }, {}, {}))).toEqual([])
    expect(await writesOf(step, PASSED)).toEqual(UPDATED)
    expect(await writesOf(step, PASSED)).toEqual([])
    expect(github.get('issues')).toMatchObject([
      { title: 'etcd production health check failed', state: 'closed' },
    ])
  })

  it.each([{ kind: 'alarm' }, { member: 'b' }, { severity: 'warning' }])(
    'is updated once for %j',
    async (change) => {
      await writesOf(step, failed('', {}))
      expect(await writesOf(step, failed('', change))).toEqual(UPDATED)
      expect(await writesOf(step, failed('', change))).toEqual([])
    },
  )

  it('reports failures without findings, and is updated if an outage follows a missed backup', async () => {
    const reached = { 'steps.etcd.outputs.cluster-id': 'abc' }
    expect(await writesOf(step, { ...failed('31h old'), ...reached })).toEqual(['POST issues'])
    expect(await writesOf(step, { ...failed('32h old'), ...reached })).toEqual([])
    expect(await writesOf(step, failed('SSH timed out'))).toEqual(UPDATED)
  })

  it('belongs to one workflow, and is opened after a timeout', async () => {
    github.set({
      issues: [
        { user: { login: 'octocat' }, body: '<!-- etcd production health check:', url: 'a' },
        { user: BOT, body: null },
      ],
    })
    const backup = stepOf('backup-on-host', 'Open')
    expect(await writesOf(backup, { 'job.status': 'cancelled' })).toEqual(['POST issues'])
    expect(github.get('issues')[2]?.body).toContain('timed out')
    for (const other of [step, stepOf('s3', 'Open')]) expect(await writesOf(other, PASSED)).toEqual([])
    expect(await writesOf(backup, PASSED)).toContain('PATCH issues/3')
  })

  it("keeps a host's text in a code block of limited size", async () => {
    const text = '@octocat\r# a\n\n```\n<img> $(echo a) `echo b`'
    await writesOf(step, failed(text, { member: text, message: 'x'.repeat(100_000) }))
    const lines = github
      .get('issues')[0]!
      .body.split(/[\r\n]/)
      .slice(4)
    expect(lines).toContain('    <img> $(echo a) `echo b`')
    expect(lines.filter((line) => !line.startsWith('    '))).toEqual([])
  })

  it('is neither duplicated nor left outdated after an API error', async () => {
    await writesOf(step, failed(''))
    for (const STUB_GH_FAILS of ['GET', 'POST'])
      expect(await runStep(step, failed('', {}), { STUB_GH_FAILS })).toMatchObject({ passed: false })
    expect(await writesOf(step, failed('', {}))).toEqual(UPDATED)
  })
})

it.skipIf(lacks('curl'))(
  'sends a heartbeat if its secret is set, and fails if the monitor rejects it',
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
      results.push((await runStep(stepOf('health', 'Send'), { 'secrets.HEALTH_HEARTBEAT_URL': url })).passed)
    expect({ results, paths }).toEqual({ results: [true, true, false], paths: ['/ping?a=1&b=2', '/gone'] })
  },
)

it('refuses to deploy in a re-run', async () => {
  const step = stepOf('deploy', 'Refuse')
  expect(['1', '2'].map((attempt) => evaluate(step.if!, () => attempt))).toEqual([false, true])
  expect(await runStep(step)).toEqual({
    passed: false,
    log: expect.stringContaining('"Run workflow"') as string,
  })
})
