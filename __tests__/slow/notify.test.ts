/** The bundle and its post step against GitHub's API on loopback. No host answers, so every run fails. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { cancel, run, type RunResult, start } from '../../lab/runner.js'
import { BOT, deny, TOKEN } from '../forge/github-server.js'
import { DIGEST, EARLIER, HEAD, MERGE, PULL, releasedComment, startJob } from '../forge/job.fixture.js'
import { deploy, setIn } from '../inputs/setting.js'

const UNREACHABLE = {
  ...setIn(deploy),
  'github-token': TOKEN,
  'ssh-proxy-command': 'false %h',
  'health-timeout': '1s',
}
const ALERT = { ...UNREACHABLE, operation: 'health', notify: 'issue' }

const shown = ({ log, post, summary, outputs, report }: RunResult): string =>
  JSON.stringify([log.replace(/^::add-mask::.*/gm, ''), post.log, summary, outputs, report])

/** Starts a run that waits for its connection. `saw` returns the environment of its proxy command. */
const startHanging = async (inputs: Record<string, string>, env: Record<string, string>, dir: string) => {
  const file = join(dir, 'environment')
  const started = await start(
    { ...inputs, 'ssh-proxy-command': `env >>${file}; cat >/dev/null; : %h` },
    { env },
  )
  const saw = (): string => readFileSync(file, 'utf8')
  await vi.waitFor(() => expect(saw()).toContain('PATH='), { timeout: 40_000 })
  return { started, saw }
}

it('the action makes no API request without notify or expect-plan: pull-request', async () => {
  const { github, env } = await startJob()
  const result = await run({ ...ALERT, notify: '' }, { env: { ...env, GITEA_ACTIONS: 'true' } })
  expect([result.exitCode, github.requests]).toEqual([1, []])
})

it('notify: issue reports invalid inputs once, without a secret', async () => {
  const { github, env } = await startJob()
  const result = await run({ ...ALERT, 'ssh-port': '70000', 'max-latency': TOKEN }, { env })
  expect(github.issues).toMatchObject([{ body: expect.stringContaining('ssh-port "70000" is not') }])
  expect(github.requests.filter((line) => line === 'GET user')).toHaveLength(1)
  expect(result.masked).toContain(TOKEN)
  expect(shown(result) + JSON.stringify(github.issues)).not.toContain(TOKEN)
})

it.each([
  ['issue', 'health'],
  ['comment', 'plan'],
])(
  "notify: %s hides a secret in a command's error, as the log and the outputs do",
  async (notify, operation) => {
    const { github, env } = await startJob()
    const secret = 'correcthorsebattery'
    const result = await run(
      {
        ...UNREACHABLE,
        operation,
        notify,
        'sudo-password': secret,
        'ssh-proxy-command': `echo denied for ${secret} >&2; false %h`,
      },
      { env },
    )
    const posts = [...github.issues, ...github.comments].map(({ body }) => body.replaceAll('&#42;', '*'))
    expect(posts).toEqual([expect.stringMatching(/denied\s+for\s+\*\*\*/)])
    expect(shown(result) + posts.join()).not.toContain(secret)
  },
)

it("a failed notification keeps the operation's error, and hides a token that the server echoes", async () => {
  const { github, env } = await startJob()
  deny(github, /issues/, { status: 403, body: { message: `${TOKEN} may not\n::error::do that` } })
  const result = await run(ALERT, { env })
  expect(result.errors).toEqual([expect.stringContaining('cannot connect')])
  expect(result.warnings).toContainEqual(expect.stringMatching(/^The issue could not be.*\n.*\*\*\* may not/))
  expect(shown(result)).not.toContain(TOKEN)
})

it('the post step opens the issue of a cancelled run, whose commands never see the token', async () => {
  const { github, env, folder: dir } = await startJob()
  const { started, saw } = await startHanging(ALERT, { ...env, GITHUB_TOKEN: TOKEN }, dir)
  const result = await cancel(started)
  expect(result.post).toEqual({ exitCode: 0, log: expect.stringContaining('Opened an issue') })
  expect(github.issues).toMatchObject([{ body: expect.stringContaining('the run was cancelled') }])
  expect(saw() + shown(result)).not.toContain(TOKEN)
})

it('the post step removes the digest from the comment of a killed plan', async () => {
  const { github, env, folder: dir } = await startJob()
  const inputs = { ...UNREACHABLE, operation: 'plan', notify: 'comment' }
  await run(inputs, { env })
  const [comment] = github.comments
  comment!.body = comment!.body.replace(`${HEAD}  -->`, `${EARLIER} ${DIGEST} -->`)
  const { started } = await startHanging(inputs, env, dir)
  started.signal('SIGKILL')
  await started.done
  expect(github.comments.map(({ body }) => body)).toEqual([
    expect.stringMatching(new RegExp(`^<!-- etcd cluster-\\w+ plan: ${HEAD}  -->[^]*No plan.*timed out`)),
  ])
})

it('expect-plan: pull-request refuses an unapproved deploy before it connects', async () => {
  const { github, env } = await startJob()
  github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
  const result = await run({ ...UNREACHABLE, 'expect-plan': 'pull-request' }, { env })
  expect(result.errors).toEqual([
    [
      'expect-plan found no approved plan.',
      '  Cause: commit ccccccc is not from a pull request that was merged into main.',
      '  State: nothing was changed on any host.',
      '  Next:  open a pull request that edits the cluster file, wait for its plan comment, have a second person approve it, and merge it.',
    ].join('\n'),
  ])
  expect(result.report).toMatchObject({ failed: { kinds: ['plan-not-approved'] }, timings: [] })
})

it.each(['clusters/etcd.yml', 'clusters/production/args', '.github/workflows/deploy.yml'])(
  'expect-plan: pull-request refuses a re-run after a later commit has changed %s',
  async (changed) => {
    const { github, env, folder: dir } = await startJob()
    const config = join(dir, 'clusters/etcd.yml')
    mkdirSync(join(dir, 'clusters/production'), { recursive: true })
    writeFileSync(config, "clusters: { production: { etcd-args: '@production/args' } }")
    writeFileSync(join(dir, 'clusters/production/args'), '--auto-compaction-retention=8h')
    github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
    github.permissions = { bob: 'write' }
    github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
    github.addReview('bob', 'APPROVED', HEAD)
    github.tip = 'e'.repeat(40)
    github.files[MERGE] = { 'clusters/etcd.yml': 'same', [changed]: 'approved' }
    github.files[github.tip] = { 'clusters/etcd.yml': 'same', [changed]: 'reverted' }
    const rerun = {
      GITHUB_RUN_ATTEMPT: '2',
      GITHUB_WORKFLOW_REF: 'org/repo/.github/workflows/deploy.yml@refs/heads/main',
    }
    const inputs = { ...UNREACHABLE, config, cluster: 'production', 'expect-plan': 'pull-request' }
    const result = await run(inputs, { workspace: dir, env: { ...env, ...rerun } })
    expect(result.errors).toEqual([
      [
        'expect-plan found no approved plan.',
        `  Cause: the approval is for commit ccccccc, and a later commit has changed ${changed}.`,
        '  State: nothing was changed on any host.',
        '  Next:  do nothing if the deploy of commit eeeeeee succeeds; otherwise, open a pull request that edits the cluster file, wait for its plan comment, have a second person approve it, and merge it.',
      ].join('\n'),
    ])
    expect(result.report).toMatchObject({ failed: { kinds: ['plan-not-approved'] }, timings: [] })
  },
)
