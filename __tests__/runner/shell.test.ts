import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Failure } from '../../src/failure.js'
import {
  safeEnvironment,
  type Hook,
  hookEnvironment,
  runSigner,
  runHook,
  type SignerOptions,
  environmentWithCredentials,
} from '../../src/runner/shell.js'

it("a command that calls an external service gets that tool's credentials, but not the action's or the job's", () => {
  const tools = {
    AWS_SESSION_TOKEN: 'a',
    GOOGLE_APPLICATION_CREDENTIALS: '/c.json',
    CLOUDSDK_AUTH_CREDENTIAL_FILE_OVERRIDE: '/c.json',
    TUNNEL_SERVICE_TOKEN_SECRET: 'b',
    VAULT_TOKEN: 'c',
    STEPPATH: '/step',
    https_proxy: 'http://proxy',
    SSH_AUTH_SOCK: '/agent',
  }
  const env = {
    PATH: '/bin',
    ...tools,
    'INPUT_CA-KEY': 'secret',
    'INPUT_SSH-PRIVATE-KEY': 'secret',
    ETCD_DEPLOY_CA_KEY: 'secret',
    INPUT_AWS_KEY: 'secret',
    GITHUB_TOKEN: 'secret',
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: 'secret',
    CI_JOB_TOKEN: 'secret',
    MY_PASSWORD: 'secret',
  }
  expect(environmentWithCredentials(env)).toEqual({ PATH: '/bin', ...tools })
  expect(safeEnvironment(env)).toEqual({ PATH: '/bin' })
})

describe('a hook command', () => {
  let dir: string
  let lines: string[]

  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-hook-'))
    lines = []
  })
  afterEach(() => rm(dir, { recursive: true }))

  const hook = (more: Partial<Hook> = {}): Hook => ({
    name: 'before-member',
    member: 'etcd-1',
    endpoint: 'https://10.0.0.1:2379',
    step: 'roll',
    version: '3.6.14',
    timeoutMs: 30_000,
    log: (line) => lines.push(line),
    env: { ...process.env, GITHUB_WORKSPACE: dir },
    ...more,
  })
  const aliveIn = async (file: string): Promise<boolean> => {
    const pid = Number(await readFile(join(dir, file), 'utf8'))
    try {
      return process.kill(pid, 0) && !(await readFile(`/proc/${pid}/stat`, 'utf8')).includes(') Z ')
    } catch {
      return false
    }
  }

  it("runs in the workspace, receives the member's details, and has its output logged", async () => {
    await runHook(
      'pwd; echo "$ETCD_DEPLOY_MEMBER $ETCD_DEPLOY_ENDPOINT $ETCD_DEPLOY_STEP $ETCD_DEPLOY_VERSION"; printf "no end" >&2',
      hook(),
    )
    expect([...lines].sort()).toEqual(
      [
        `before-member etcd-1 | ${dir}`,
        'before-member etcd-1 | etcd-1 https://10.0.0.1:2379 roll 3.6.14',
        'before-member etcd-1 | no end',
      ].sort(),
    )
  })

  it.each<[string, string, string]>([
    [
      'a non-zero exit status',
      'echo first; echo "the pager is away"; exit 7',
      'it ended with exit status 7: the pager is away;',
    ],
    ['a failed command in the middle', 'false\necho on', 'it ended with exit status 1;'],
    ['a failed command in a pipeline', '(echo gone >&2; exit 3) | cat', 'it ended with exit status 3: gone;'],
    ['a signal', 'kill -KILL $$', 'it was ended by SIGKILL;'],
    ['an unknown command', 'no-such-command-here', 'it ended with exit status 127: '],
  ])(
    'fails on %s, with an error that has the hook, the member and the last output line',
    async (_, command, why) => {
      const error: unknown = await runHook(command, hook()).catch((caught: unknown) => caught)
      expect(error).toBeInstanceOf(Failure)
      expect((error as Failure).message.startsWith(`etcd-1: the hook before-member failed: ${why}`)).toBe(
        true,
      )
      expect(lines.join('\n')).not.toContain('| on')
    },
  )

  it('ends without waiting for its background processes', async () => {
    await runHook('sleep 30 & echo $! >pid; echo up', hook())
    expect(lines).toEqual(['before-member etcd-1 | up'])
    process.kill(Number(await readFile(join(dir, 'pid'), 'utf8')))
  })

  it('is terminated on timeout with all its children, even those that ignore SIGTERM', async () => {
    const command =
      '(trap "" TERM; echo $BASHPID >deaf; while :; do sleep 0.1; done) & sleep 60 & echo $! >quiet; echo waiting; wait'
    await expect(runHook(command, hook({ timeoutMs: 3000 }))).rejects.toThrow(
      'etcd-1: the hook before-member failed: it did not end within 3.0 s: waiting',
    )
    await vi.waitFor(
      async () => expect([await aliveIn('deaf'), await aliveIn('quiet')]).toEqual([false, false]),
      10_000,
    )
  })

  it('is terminated with its children when the run is cancelled, and no further hook starts', async () => {
    const controller = new AbortController()
    const reason = new Failure({ what: 'the run was cancelled' })
    const running = runHook('sleep 60 & echo $! >pid; echo up; wait', hook({ signal: controller.signal }))
    await vi.waitFor(() => expect(lines).toHaveLength(1), 10_000)
    controller.abort(reason)
    await expect(running).rejects.toBe(reason)
    await vi.waitFor(async () => expect(await aliveIn('pid')).toBe(false), 10_000)
    await expect(runHook('touch started', hook({ signal: controller.signal }))).rejects.toBe(reason)
    await expect(readFile(join(dir, 'started'))).rejects.toThrow()
  })

  it("does not inherit the action's inputs or a tool's credentials", async () => {
    const env = { PATH: process.env['PATH'], ETCD_DEPLOY_CA_KEY: 'k', VAULT_TOKEN: 'v' }
    await runHook('echo "${ETCD_DEPLOY_CA_KEY-none} ${VAULT_TOKEN-none}"', hook({ env }))
    expect(lines).toEqual(['before-member etcd-1 | none none'])
  })

  it('has its output prefixed, so that it cannot issue workflow commands', async () => {
    await runHook('echo "::set-env name=A::b"', hook())
    expect(lines).toEqual(['before-member etcd-1 | ::set-env name=A::b'])
  })

  it('falls back to sh if bash is not installed', async () => {
    await symlink('/bin/sh', join(dir, 'sh'))
    await runHook(
      'echo "${BASH_VERSION:-plain}"; false || echo on',
      hook({ env: { PATH: dir, GITHUB_WORKSPACE: dir } }),
    )
    expect(lines.map((line) => line.split(' | ')[1])).toEqual(['plain', 'on'])
    await expect(
      runHook('false; echo on', hook({ env: { PATH: dir, GITHUB_WORKSPACE: dir } })),
    ).rejects.toThrow('exit status 1')
  })

  it('fails with an explanation if the workspace directory is missing', async () => {
    await writeFile(join(dir, 'file'), '')
    const env = { PATH: process.env['PATH'], GITHUB_WORKSPACE: join(dir, 'none') }
    await expect(runHook('true', hook({ env }))).rejects.toThrow(
      `neither bash nor sh could be started in ${join(dir, 'none')}`,
    )
  })
})

describe('the environment of a hook', () => {
  it("has the job's context, but nothing that could be a secret", () => {
    const secret = 's3cret'
    const env = {
      PATH: '/bin',
      HOME: '/home/ci',
      CI: 'true',
      GITHUB_REPOSITORY: 'org/repo',
      GITHUB_RUN_ID: '42',
      RUNNER_TEMP: '/tmp/r',
      RUNNER_TRACKING_ID: 'github_1',
      'INPUT_CA-KEY': secret,
      INPUT_GITHUB_REPOSITORY: secret,
      GITHUB_TOKEN: secret,
      GITHUB_OUTPUT: '/files/output',
      ACTIONS_RUNTIME_TOKEN: secret,
      ACTIONS_ID_TOKEN_REQUEST_TOKEN: secret,
      ETCDCTL_PASSWORD: secret,
      SSH_AUTH_SOCK: '/agent',
      HTTPS_PROXY: `http://u:${secret}@proxy`,
      STATE_at: 'x',
      CI_PIPELINE_URL: 'https://gitlab.example/p/1',
      CI_JOB_TOKEN: secret,
      CI_REPOSITORY_URL: `https://ci:${secret}@gitlab.example/p.git`,
      PLUGIN_SSH_KEY: secret,
      BUILD_URL: 'https://jenkins.example/1',
    }
    expect(hookEnvironment(env, { member: 'm', endpoint: 'e', step: 'roll', version: '3.6.14' })).toEqual({
      PATH: '/bin',
      HOME: '/home/ci',
      CI: 'true',
      GITHUB_REPOSITORY: 'org/repo',
      GITHUB_RUN_ID: '42',
      RUNNER_TEMP: '/tmp/r',
      RUNNER_TRACKING_ID: 'github_1',
      CI_PIPELINE_URL: 'https://gitlab.example/p/1',
      BUILD_URL: 'https://jenkins.example/1',
      ETCD_DEPLOY_MEMBER: 'm',
      ETCD_DEPLOY_ENDPOINT: 'e',
      ETCD_DEPLOY_STEP: 'roll',
      ETCD_DEPLOY_VERSION: '3.6.14',
    })
  })
})

const signing = (more: Partial<SignerOptions> = {}): SignerOptions => ({
  request: 'a request\n',
  holder: { member: 'etcd-1' },
  days: 90,
  timeoutMs: 30_000,
  signal: new AbortController().signal,
  env: { PATH: process.env['PATH'], VAULT_TOKEN: 'v', CA_KEY: 'k' },
  ...more,
})

describe('ca-sign-command', () => {
  it('gets the request on stdin, the member and validity as variables, and only its own credentials', async () => {
    const command =
      'cat; echo "$ETCD_DEPLOY_MEMBER $ETCD_DEPLOY_CERTIFICATE_DAYS $VAULT_TOKEN ${CA_KEY-none}"; echo x >&2'
    expect(await runSigner(command, signing())).toBe('a request\netcd-1 90 v none\n')
  })

  it.each<[string, string, Partial<SignerOptions>, string]>([
    [
      'exits with an error',
      'cat >/dev/null; echo "permission denied" >&2; exit 2',
      {},
      'exit status 2; it printed: permission denied;',
    ],
    ['does not read its request', 'exit 5', { request: 'x'.repeat(1e6) }, 'it ended with exit status 5;'],
    ['times out', 'sleep 60', { timeoutMs: 300 }, 'it did not end within 300 ms;'],
    ['prints endless output', 'cat /dev/zero', {}, 'it printed more than 1 MiB;'],
  ])('fails with an explanation if it %s', async (_, command, more, why) => {
    await expect(runSigner(command, signing(more))).rejects.toThrow(
      `etcd-1: ca-sign-command returned no usable certificate: ${why.startsWith('exit') ? 'it ended with ' : ''}${why}`,
    )
  })

  it('is terminated when the run is cancelled', async () => {
    const controller = new AbortController()
    const reason = new Failure({ what: 'the run was cancelled' })
    const running = runSigner('sleep 60', signing({ signal: controller.signal }))
    setTimeout(() => controller.abort(reason), 100)
    await expect(running).rejects.toBe(reason)
  })
})
