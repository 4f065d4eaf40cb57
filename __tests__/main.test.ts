import { existsSync, mkdirSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { Failure } from '../src/failure.js'
import { PLANNED_OPERATION_VARIABLE } from '../src/inputs/table.js'
import { decideNextStep } from '../src/run/deploy/decide.js'
import { CERTIFICATE_DIR_PREFIX } from '../src/run/ending/clean-up.js'
import * as etcdctl from '../src/run/etcdctl.js'
import { type Run, withDesired } from '../src/run/run.js'
import { BOT, deny, TOKEN } from './forge/github-server.js'
import { DIGEST, HEAD, MERGE, PULL, releasedComment, startJob } from './forge/job.fixture.js'
import { ca, type Texts } from './inputs/setting.js'
import { asVariables, onGitHub, runMain, SECRET } from './main.fixture.js'
import * as w from './plan/fixtures.js'
import { verdict } from './report/samples.js'
import { homeWith } from './terminal/home.js'

afterEach(() => void vi.restoreAllMocks())

const GENERATED = 'a key that the run has generated'
const WITH_SECRET = { 'sudo-password': SECRET }

const fail = (): never => {
  throw new Failure({ what: 'it failed' })
}

const leakSecrets = (run: Run): never => {
  run.maskSecret(GENERATED)
  run.ci.info(`a host printed ${SECRET} and ${GENERATED}`)
  run.ci.warning(`a hook printed ${SECRET} and ${GENERATED}`)
  throw new Failure({ what: `denied for ${SECRET} and ${GENERATED}` })
}
const ANY_SECRET = new RegExp(`${SECRET}|${GENERATED}`)

const planFor =
  (observed = w.freshState) =>
  (run: Run) =>
    decideNextStep(withDesired(run, { ...w.desired, mode: 'plan' }), observed)

describe('the secrets of a job', () => {
  it.each([
    ['GitHub', [], onGitHub(WITH_SECRET)],
    ['GitLab', ['deploy'], { GITLAB_CI: 'true', ...asVariables(WITH_SECRET) }],
    ['Woodpecker', ['deploy'], { CI: 'woodpecker', ...asVariables(WITH_SECRET) }],
    ['the CLI with --json', ['deploy', '--json'], asVariables(WITH_SECRET)],
  ])('are hidden in the log, the outputs and the files on %s', async (_, args, env) => {
    const { log, files } = await runMain({ args, env, operation: leakSecrets })
    for (const text of [log, files.join()]) {
      expect(text).toContain('denied for *** and ***')
      expect(text).not.toMatch(ANY_SECRET)
    }
  })

  it("are registered line by line with GitHub's runner", async () => {
    const { stdout } = await runMain({ env: onGitHub(WITH_SECRET), operation: leakSecrets })
    for (const secret of [SECRET, GENERATED, ca.keyPem.split('\n')[1]])
      expect(stdout).toContain(`::add-mask::${secret}\n`)
  })

  it('are hidden in the error for another input that repeats one', async () => {
    const { log, files } = await runMain({ env: onGitHub({ ...WITH_SECRET, soak: SECRET }) })
    expect(log).toContain('::error::')
    expect(log + files.join()).not.toContain(SECRET)
  })

  it.each([
    ['issue', 'health'],
    ['comment', 'plan'],
  ])('are hidden in the post of notify: %s', async (notify, operation) => {
    const { github, env } = await startJob()
    const texts = { ...WITH_SECRET, 'github-token': TOKEN, notify, operation }
    const { log } = await runMain({ env: { ...env, ...onGitHub(texts) }, operation: leakSecrets })
    const posts = [...github.issues, ...github.comments].map(({ body }) => body)
    expect(posts).toEqual([expect.stringContaining('denied for')])
    expect(log + posts.join()).not.toMatch(ANY_SECRET)
  })

  it('include those that the CLI finds in the files that init has saved', async () => {
    const { home, put } = homeWith({ '.config/etcd-deploy/192.168.1.1/ca-key.pem': ca.keyPem })
    const config = put('etcd.yml', 'clusters: { staging: { hosts: 192.168.1.1 } }')
    const { log } = await runMain({
      args: ['deploy', 'staging', '--yes', `--config=${config}`],
      env: { HOME: home, ...asVariables({ hosts: '', 'ca-key': '' }) },
      operation: ({ ci }) => ci.info(`a host printed ${ca.keyPem.split('\n')[1]}`),
    })
    expect(log).toContain('a host printed ***')
  })

  it('are hidden in the errors of the etcdctl subcommand', async () => {
    vi.spyOn(etcdctl, 'runUsersEtcdctl').mockImplementation(leakSecrets)
    const env = { CI: 'true', ...asVariables(WITH_SECRET) }
    const { log } = await runMain({ args: ['etcdctl', '--', 'get', 'a'], env })
    expect(log).toContain('denied for *** and ***')
    expect(log).not.toMatch(ANY_SECRET)
  })
})

describe('the exit status', () => {
  const findInvalidInput = (run: Run): never => {
    run.progress.hasInvalidInput = true
    return fail()
  }
  const planThenFail = (run: Run): never => {
    planFor()(run)
    return fail()
  }

  it.each([
    [0, 'a successful deploy', 'deploy', undefined],
    [1, 'a failed deploy', 'deploy', fail],
    [2, 'an invalid input', 'deploy --soak=soon', undefined],
    [2, 'an input that the hosts show to be invalid', 'deploy', findInvalidInput],
    [1, 'an invalid input with --exit-code', 'plan --exit-code --soak=soon', undefined],
    [0, 'a plan with changes', 'plan', planFor()],
    [2, 'a plan with changes and --exit-code', 'plan --exit-code', planFor()],
    [0, 'a plan without changes and --exit-code', 'plan --exit-code', planFor(w.convergedState)],
    [1, 'a failed plan with changes and --exit-code', 'plan --exit-code', planThenFail],
  ])('is %d for %s', async (expected, _, line, operation) => {
    const env = { CI: 'true', ...asVariables() }
    const { exitCode, log } = await runMain({ args: line.split(' '), env, ...(operation && { operation }) })
    expect(exitCode, log).toBe(expected)
  })

  it('is 2 for a cluster that is not in the cluster file, although the other inputs would do', async () => {
    const config = homeWith({}).put('etcd.yml', 'clusters: { staging: { soak: 1s } }')
    const args = ['deploy', 'production', `--config=${config}`]
    expect(await runMain({ args, env: { CI: 'true', ...asVariables() } })).toMatchObject({
      exitCode: 2,
      runs: [],
    })
  })

  it('is 1 for an invalid input on GitHub, and the operation does not start', async () => {
    expect(await runMain({ env: onGitHub({ soak: 'soon' }) })).toMatchObject({ exitCode: 1, runs: [] })
  })
})

describe('the report of a job', () => {
  const reportAfter = async (operation: (run: Run) => unknown): Promise<unknown> =>
    JSON.parse((await runMain({ args: ['deploy', '--json'], env: asVariables(), operation })).stdout)

  it.each([
    ['true', 'passes with a healthy verdict', true, () => {}],
    ['false', 'fails after a healthy verdict', true, fail],
    ['false', 'has an unhealthy verdict', false, () => {}],
  ])('has healthy=%s if the run %s', async (expected, _, healthy, end) => {
    const report = await reportAfter(({ progress }) => {
      progress.verdict = verdict({ healthy })
      end()
    })
    expect(report).toMatchObject({ outputs: { healthy: expected } })
  })

  it('gives the reason why the run aborted, and no further part of the run begins', async () => {
    const work = vi.fn<() => Promise<void>>()
    const report = await reportAfter((run) => {
      vi.spyOn(globalThis, 'setTimeout').mockReturnValueOnce(undefined as never)
      run.abort(new Failure({ what: 'the lock was lost' }))
      return run.group('Roll', work)
    })
    expect(work).not.toHaveBeenCalled()
    expect(report).toMatchObject({
      failure: expect.stringMatching(/^the lock was lost: before its first part; nothing was changed/),
    })
  })
})

it('the plan that --all makes before a deploy needs the inputs of the deploy, but only plans', async () => {
  const plan = (texts: Texts) =>
    runMain({
      args: ['plan'],
      env: { CI: 'true', [PLANNED_OPERATION_VARIABLE]: 'deploy', ...asVariables(texts) },
    })
  expect((await plan({})).runs).toMatchObject([{ desired: { mode: 'plan' } }])
  expect((await plan({ 'ca-key': '' })).runs[0]?.inputs.missingKey).toBeDefined()
})

it('a job without a post step removes the temporary files of killed runs', async () => {
  const { home } = homeWith({})
  const stale = join(home, 'etcd-deploy/temp', `${CERTIFICATE_DIR_PREFIX}old`)
  mkdirSync(stale, { recursive: true })
  utimesSync(stale, 0, 0)
  await runMain({ args: ['deploy'], env: { CI: 'true', XDG_CACHE_HOME: home, ...asVariables() } })
  expect(existsSync(stale)).toBe(false)
})

it('a job warns about a re-run on GitHub, and about risky inputs', async () => {
  const env = { ...onGitHub({ 'ssh-host-key-checking': 'accept-new' }), GITHUB_RUN_ATTEMPT: '2' }
  const { log } = await runMain({ env })
  expect(log).toContain('::warning::This is a re-run')
  expect(log).toContain('::warning::ssh-host-key-checking is accept-new')
})

describe('the state for the post step', () => {
  const savedStates = async (operation: () => void): Promise<readonly string[]> => {
    const { env } = await startJob()
    const texts = { 'github-token': TOKEN, notify: 'issue', operation: 'health' }
    const { stdout } = await runMain({ env: { ...env, ...onGitHub(texts) }, operation })
    return stdout.match(/(?<=^::save-state name=)(?:notification|finished).*/gm) ?? []
  }

  it('has a notification until one is sent, and marks the run as finished', async () => {
    expect(await savedStates(fail)).toEqual([
      expect.stringContaining('cancelled, timed out or crashed'),
      'finished::true',
      expect.stringContaining('it failed'),
      'notification::{}',
    ])
  })

  it('keeps the notification of a cancelled run, which has no time to send it', async () => {
    const states = await savedStates(() => {
      vi.spyOn(globalThis, 'setTimeout').mockReturnValueOnce(undefined as never)
      process.listeners('SIGTERM').at(-1)!('SIGTERM')
      fail()
    })
    expect(states.at(-1)).toContain('the run was cancelled')
  })
})

describe('expect-plan: pull-request', () => {
  const CONFIG = 'etcd.yml'
  const WORKFLOW = '.github/workflows/deploy.yml'

  /** Starts a job for a merged pull request whose plan bob has approved. */
  const startApproved = async () => {
    const { github, env } = await startJob()
    const { home } = homeWith({
      [CONFIG]: "clusters: { production: { etcd-args: '@args' }, staging: { soak: 1s } }",
      args: '--auto-compaction-retention=8h',
    })
    github.pulls.push({ number: PULL, author: 'ada', head: HEAD, commit: MERGE })
    github.pushes.push({ after: HEAD, by: 'ada' })
    github.permissions = { bob: 'write' }
    github.addComment(PULL, BOT, releasedComment(HEAD, DIGEST))
    github.addReview('bob', 'APPROVED', HEAD)
    const run = (texts: Texts = {}, operation: (run: Run) => unknown = () => {}, more = {}) => {
      const cluster = { config: join(home, CONFIG), cluster: 'production' }
      const inputs = onGitHub({ ...cluster, 'github-token': TOKEN, 'expect-plan': 'pull-request', ...texts })
      return runMain({ env: { ...env, ...inputs, GITHUB_WORKSPACE: home, ...more }, operation })
    }
    return { github, run }
  }

  it('gives the approved digest to the deploy, and warns about an unprotected branch', async () => {
    const { github, run } = await startApproved()
    github.isProtected = false
    const { runs, log } = await run()
    expect(runs, log).toMatchObject([{ desired: { mode: 'do', expectPlan: DIGEST } }])
    expect(log).toContain('::warning::The branch main requires no review')
  })

  it('starts no deploy that nobody approved', async () => {
    const { github, run } = await startApproved()
    github.reviews.pop()
    const { runs, exitCode, log } = await run()
    expect([runs, exitCode]).toEqual([[], 1])
    expect(log).toContain('nobody approved pull request #7')
  })

  it('starts no deploy if the approval cannot be read', async () => {
    const { github, run } = await startApproved()
    deny(github, /reviews/)
    const { runs, log } = await run()
    expect(runs).toEqual([])
    expect(log).toContain('could not verify the approval')
  })

  it.each<Texts>([{ operation: 'restart' }, { cluster: 'staging' }])(
    "does not take the approval of production's deploy for a run with %j",
    async (texts) => {
      const { runs, log } = await (await startApproved()).run(texts)
      expect(runs).toEqual([])
      expect(log).toContain('pull request #7 has no comment by')
    },
  )

  it.each([CONFIG, 'args', WORKFLOW])(
    'starts no re-run after a later commit has changed %s',
    async (file) => {
      const { github, run } = await startApproved()
      github.tip = 'e'.repeat(40)
      github.files[MERGE] = { [CONFIG]: 'same', [file]: 'approved' }
      github.files[github.tip] = { [CONFIG]: 'same', [file]: 'reverted' }
      const rerun = { GITHUB_RUN_ATTEMPT: '2', GITHUB_WORKFLOW_REF: `org/repo/${WORKFLOW}@refs/heads/main` }
      const { runs, log } = await run({}, undefined, rerun)
      expect(runs).toEqual([])
      expect(log).toContain(`a later commit has changed ${file}`)
    },
  )

  it('advises a new pull request if the approved plan is stale', async () => {
    const { run } = await startApproved()
    const { log } = await run({}, (started) =>
      decideNextStep(withDesired(started, { ...w.desired, expectPlan: DIGEST }), w.freshState),
    )
    expect(log).toMatch(/Next: +open a pull request/)
  })

  it.each([
    ['fails a plan that differs from the approved one', w.freshState, 1],
    ['passes a plan without changes', w.convergedState, 0],
  ])('%s before the merge', async (_, observed, expected) => {
    const { run } = await startApproved()
    const { exitCode, log } = await run({ operation: 'plan', notify: 'comment' }, planFor(observed))
    expect(exitCode, log).toBe(expected)
    expect(log.includes('the deploy would be refused after the merge')).toBe(expected === 1)
  })
})
