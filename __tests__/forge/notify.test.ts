import { writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type Notification, notify } from '../../src/forge/notify.js'
import { withServer } from '../runner/mirror.fixture.js'
import { BOT, deny, type Reply, TOKEN } from './github-server.js'
import { DIGEST, EARLIER, HEAD, PULL, releasedComment, RUN_URL, startJob } from './job.fixture.js'

const plan = (markdown = '## Plan'): Notification => ({
  kind: 'comment',
  cluster: 'production',
  subjects: ['production plan'],
  digest: DIGEST,
  markdown,
})
const PASSED = { kind: 'issue', cluster: 'production', subjects: ['production health check'] } as const
const failed = (fingerprint = 'down'): Notification => ({
  ...PASSED,
  problem: { fingerprint, markdown: `It is ${fingerprint}.` },
})
const RELEASED_ISSUE = '<!-- etcd production health check: 2716413571 36 -->\n\n[This run](…) failed'

describe('the plan comment', () => {
  it('is posted once, and then updated in place', async () => {
    const { github, access, warnings } = await startJob()
    await notify(plan('first'), access)
    await notify(plan('second'), access)
    expect(github.comments.map(({ issue, body }) => [issue, body])).toEqual([
      [
        PULL,
        `<!-- etcd production plan: ${HEAD} ${DIGEST} -->\n\nCluster \`production\` after merging ${HEAD} ([log](${RUN_URL})):\n\nsecond`,
      ],
    ])
    expect(warnings).toEqual([])
  })

  it("replaces the comment of 1.1.0's workflow, also on the third page", async () => {
    const { github, access } = await startJob()
    for (let count = 0; count < 230; count++) github.addComment(PULL, 'ada', 'Looks good.')
    const released = github.addComment(PULL, BOT, releasedComment(EARLIER, ''))
    await notify(plan(), access)
    expect(github.comments).toHaveLength(231)
    expect(released.body).toContain(`${HEAD} ${DIGEST} -->`)
  })

  it.each([
    ['another account', 'mallory', releasedComment(HEAD, DIGEST)],
    ['another cluster', BOT, releasedComment(HEAD, DIGEST).replace('production', 'production-2')],
    ['a workflow that quotes the marker', BOT, `> ${releasedComment(HEAD, DIGEST)}`],
  ])('leaves the comment of %s alone', async (_, login, body) => {
    const { github, access } = await startJob()
    github.addComment(PULL, login, body)
    await notify(plan(), access)
    expect(github.comments.map((comment) => comment.body)).toEqual([body, expect.stringContaining('## Plan')])
  })

  it.each([
    ['a personal token', 'release-account', ''],
    ["an app's token", 'deployer[bot]', ''],
    ["an app's token on GitHub Enterprise Server", 'deployer[bot]', '/api/v3'],
  ])('is updated, not duplicated, if it was posted with %s', async (_, login, prefix) => {
    const { github, access } = await startJob(prefix)
    github.login = login
    await notify(plan(), access)
    await notify(plan(), access)
    expect(github.comments.map(({ user }) => user?.login)).toEqual([login])
  })

  it('is skipped with a warning if no pull request started the run', async () => {
    const { github, access, env, warnings } = await startJob()
    writeFileSync(env.GITHUB_EVENT_PATH, '{"ref":"refs/heads/main"}')
    await notify(plan(), access)
    expect(warnings).toEqual(['No plan comment was posted, because no pull request started this run.'])
    expect(github.requests).toEqual([])
  })
})

describe('the alert issue', () => {
  it('opens once, gets a comment when the problem changes, and closes on recovery', async () => {
    const { github, access } = await startJob()
    for (const each of [PASSED, failed(), failed(), failed('worse'), PASSED, PASSED])
      await notify(each, access)
    const worse = `<!-- etcd production health check: worse -->\n\n[This run](${RUN_URL}) failed, and its log has the full output:\n\nIt is worse.`
    expect(github.issues).toMatchObject([
      { title: 'etcd production health check failed', state: 'closed', body: worse },
    ])
    expect(github.comments.map(({ body }) => body)).toEqual([
      worse,
      `Recovered: [this run](${RUN_URL}) passed.`,
    ])
  })

  it("continues and closes the issue of 1.1.0's workflow, also on the second page", async () => {
    const { github, access } = await startJob()
    const released = github.addIssue(BOT, 'etcd production health check failed', RELEASED_ISSUE)
    for (let count = 0; count < 120; count++) github.addIssue(BOT, 'Other', 'text')
    await notify(failed(), access)
    expect(github.issues).toHaveLength(121)
    expect(released.body).toContain('It is down.')
    await notify(PASSED, access)
    expect(github.issues.filter(({ state }) => state === 'closed')).toEqual([released])
  })

  it("leaves other accounts' issues, other workflows' issues and pull requests open", async () => {
    const { github, access } = await startJob()
    github.addIssue('mallory', 'Forged', RELEASED_ISSUE)
    github.addIssue(BOT, 'Other', RELEASED_ISSUE.replace('check:', 'check without root:'))
    github.addIssue(BOT, 'A pull request', RELEASED_ISSUE).pull_request = {}
    await notify(PASSED, access)
    expect(github.issues.map(({ state }) => state)).toEqual(['open', 'open', 'open'])
    expect(github.comments).toEqual([])
  })

  it('is not opened twice if the response to its creation is lost', async () => {
    const { github, access, warnings } = await startJob()
    github.hooks.intercept = ({ method, path }, proceed) => {
      const reply = proceed()
      return method === 'POST' && path.endsWith('/issues') ? { status: 502 } : reply
    }
    await notify(failed(), access)
    expect(github.issues).toHaveLength(1)
    expect(warnings).toEqual([])
  })
})

describe('a notification that cannot be sent', () => {
  it('causes a warning that names the missing permission', async () => {
    const { github, access, warnings } = await startJob()
    deny(github, /^POST .*comments/)
    expect(await notify(plan(), access)).toBe(true)
    expect(warnings).toEqual([
      [
        'The plan comment could not be posted.',
        `  Cause: POST ${github.url}/repos/org/repo/issues/7/comments returned 403 (Resource not accessible by integration).`,
        "  State: the operation's result is not affected.",
        '  Next:  add "pull-requests: write" to the job\'s permissions.',
      ].join('\n'),
    ])
  })

  const inAnHour = {
    'x-ratelimit-remaining': '0',
    'x-ratelimit-reset': String(Math.ceil(Date.now() / 1000) + 3600),
  }
  it.each<[string, Reply, RegExp, number]>([
    ['the token lacks the permission', { status: 404 }, /add "issues: write"/, 1],
    ['issues are disabled', { status: 410 }, /enable issues/, 1],
    ['issues are disabled on Gitea', { status: 404 }, /permissions, or enable issues/, 1],
    ['the token is invalid', { status: 401 }, /check that github-token is valid/, 1],
    [
      'the rate limit lasts too long',
      { status: 403, headers: inAnHour },
      /rate limit ends in[^]*again later/,
      1,
    ],
    ['the server keeps failing', { status: 503 }, /returned 503[^]*again later/, 3],
    ['the reply is not JSON', { status: 200 }, /without JSON[^]*GITHUB_API_URL/, 1],
  ])('explains what to do if %s', async (_, reply, expected, attempts) => {
    const { github, access, warnings } = await startJob()
    deny(github, /issues$/, reply)
    await notify(failed(), access)
    expect(warnings).toEqual([expect.stringMatching(expected)])
    expect(github.requests.filter((line) => line.endsWith('issues'))).toHaveLength(attempts)
  })

  it.each<Reply>([
    { status: 403, headers: { 'retry-after': '1' } },
    { status: 429, headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1' } },
  ])('is retried after a rate limit response with status $status and headers $headers', async (limit) => {
    const { github, access, lines } = await startJob()
    github.hooks.intercept = (_, proceed) => (github.requests.length === 1 ? limit : proceed())
    await notify(failed(), access)
    expect(lines).toEqual([
      expect.stringMatching(/rate limit.*Retrying in 1/),
      expect.stringMatching(/^Opened/),
    ])
  })

  it('is left to the post step if the run is cancelled during a wait', async () => {
    const { github, access, warnings } = await startJob()
    deny(github, /user/, { status: 403, body: { message: 'You have exceeded a secondary rate limit.' } })
    const cancel = new AbortController()
    const ci = { ...access.ci, info: () => cancel.abort() }
    expect(await notify(failed(), { ...access, ci, signal: cancel.signal })).toBe(false)
    expect([github.requests, warnings]).toEqual([['GET user'], []])
  })
})

describe('an API request with github-token', () => {
  it.each([301, 302, 307])('does not follow a %d redirect to another server', (status) =>
    withServer(
      (_, response) => response.end('[]'),
      async (other) => {
        const { github, access, warnings } = await startJob()
        deny(github, /issues/, { status, headers: { location: `${other.url}/issues` } })
        await notify(failed(), access)
        expect(other.requests).toEqual([])
        expect(warnings).toEqual([expect.stringContaining('a redirect to another server')])
        expect(warnings[0]).not.toContain(TOKEN)
      },
    ),
  )

  it('follows the redirect of a renamed repository, with the method and the body', async () => {
    const { github, access, env } = await startJob()
    github.hooks.intercept = ({ method, path, query }, proceed) => {
      const location = `/${path.replace('/old/', '/repo/')}?${query.toString()}`
      return path.includes('/old/')
        ? { status: method === 'GET' ? 301 : 307, headers: { location } }
        : proceed()
    }
    await notify(failed(), { ...access, env: { ...env, GITHUB_REPOSITORY: 'org/old' } })
    expect(github.issues).toMatchObject([{ body: expect.stringContaining('It is down.') }])
  })
})
