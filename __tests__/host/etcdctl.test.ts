import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  explainExecError,
  prefetchingEtcdctl,
  runEtcdctlOffline,
  etcdctlOn,
  saveSnapshotPaced,
} from '../../src/host/etcdctl.js'
import { commandFailure } from '../../src/host/run-script.js'
import type { Command, HostSession } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf, siteThatRuns } from './site.js'

describe.each(SHELLS)('running etcdctl on a host under $name', ({ argv }) => {
  const session = localSession(argv, {
    ...process.env,
    ETCDCTL_ENDPOINTS: 'elsewhere',
    https_proxy: 'http://proxy',
  })
  const run = etcdctlOn(siteThatRuns(session))

  it("passes arguments unchanged, without the host's environment variables", async () => {
    const words = ['a b', "c'd", '$HOME', '--', '', '"x"', 'ü']
    const { code, stdout } = await run(
      ['etcdctl', '/bin/sh', '-c', 'printf "%s|" "$@"; env', 'x', ...words],
      20_000,
    )
    expect(code).toBe(0)
    expect(stdout.startsWith(`${words.join('|')}|`)).toBe(true)
    expect(stdout).not.toMatch(/ETCDCTL_ENDPOINTS|proxy/)
    expect(stdout).toContain('ETCDCTL_API=3')
  })

  it('returns stdout, stderr and the exit status separately', async () => {
    expect(await run(['etcdctl', '/bin/sh', '-c', 'echo out; echo err >&2; exit 5'], 20_000)).toEqual({
      code: 5,
      stdout: 'out\n',
      stderr: 'err\n',
    })
  })

  it('syncs a large snapshot while it is being saved, and stops when etcdctl exits', async () => {
    const dir = await mkdtemp(join(tmpdir(), 'paced '))
    onTestFinished(() => rm(dir, { recursive: true }))
    const [path, log] = [join(dir, 'snapshot.db'), join(dir, 'log')]
    await writeFile(join(dir, 'sync'), `#!/bin/sh\necho "$PPID $*" >>'${log}'\n`, { mode: 0o755 })
    const site = siteThatRuns(localSession(argv, { PATH: `${dir}:${process.env['PATH']}` }))
    const save = ': >"$0.part"; until [ "$(wc -l <"$1")" -ge 2 ]; do sleep 0.02; done 2>/dev/null; exit 5'
    const command = { argv: ['etcdctl', '/bin/sh', '-c', save, path, log], timeoutMs: 20_000 }
    expect((await saveSnapshotPaced(site, path, command)).code).toBe(5)
    const [, pid, args] = /^(\d+) (.*)/.exec(readFileSync(log, 'utf8'))!
    expect(args).toBe(`-- ${path}.part`)
    await expect.poll(() => existsSync(`/proc/${pid}/exe`), { timeout: 20_000 }).toBe(false)
  })

  it('reports a timeout', async () => {
    const { code, stderr } = await run(['etcdctl', '/bin/sleep', '30'], 200)
    expect(code).toBe(124)
    expect(stderr).toMatch(/Error: no answer within 200 ms/)
  })

  it('also treats exit status 125 as a timeout, as returned by uutils 0.0.30', async () => {
    const { stderr } = await run(['etcdctl', '/bin/sh', '-c', 'exit 125'], 20_000)
    expect(stderr).toMatch(/Error: no answer within 20/)
  })
})

describe.each(SHELLS)('etcdctl credentials under $name', ({ argv }) => {
  const password = ` it's \\ $HOME: "x" `
  const login = { user: 'root', password: () => password }
  /**
   * A stub etcdctl that prints its credentials and arguments. Like etcd, the endpoint `closed` rejects a call
   * without credentials.
   */
  const ETCDCTL = `#!/bin/sh
[ "$1\${ETCDCTL_USER-}" != --endpoints=http://closed ] || { echo '[]'; echo 'Error: etcdserver: user name is empty' >&2; exit 1; }
[ "$1" != --endpoints=http://down ] || { echo 'Error: no route' >&2; exit 3; }
printf '%s|' "\${ETCDCTL_USER-}" "\${ETCDCTL_PASSWORD-}" "$@"`
  const siteWithLogin = async () => {
    const binDir = await mkdtemp(join(tmpdir(), 'login-'))
    onTestFinished(() => rm(binDir, { recursive: true }))
    await writeFile(join(binDir, 'etcdctl'), ETCDCTL, { mode: 0o755 })
    return { ...siteOf(localSession(argv), { binDir }), login }
  }

  it.each([
    ['--endpoints=http://open member list', true],
    ['--endpoints=http://closed endpoint status', true],
    ['--endpoints=http://open endpoint status', false],
    ['--endpoints=http://open --user=other member list', false],
    ['snapshot status', false],
  ])('are passed only to commands that need them: "%s" gets them: %s', async (line, isUsed) => {
    const words = line.split(' ')
    const { code, stdout, stderr } = await etcdctlOn(await siteWithLogin())(['etcdctl', ...words], 20_000)
    const told = [...(isUsed ? ['root', password] : ['', '']), ...words, '']
    expect([code, stdout.trimEnd(), stderr]).toEqual([0, told.join('|'), ''])
  })

  it('do not hide an endpoint status error that is unrelated to authentication', async () => {
    const words = ['etcdctl', '--endpoints=http://down', 'endpoint', 'status']
    expect(await etcdctlOn(await siteWithLogin())(words, 20_000)).toMatchObject({
      code: 3,
      stderr: 'Error: no route\n',
    })
  })

  it('are passed to every command of a batch', async () => {
    const commands = ['a', 'b', 'c'].map((key) => ({
      argv: ['etcdctl', '--endpoints=http://closed', key],
      timeoutMs: 20_000,
    }))
    const run = prefetchingEtcdctl(await siteWithLogin(), commands)
    for (const { argv, timeoutMs } of commands)
      expect((await run(argv, timeoutMs)).stdout).toContain(password)
  })
})

describe.each(SHELLS)("an offline etcdctl command on a member's database under $name", ({ argv }) => {
  const says = ['etcdctl', '/bin/echo', 'read']

  it('runs only if the database exists and is not locked, and never creates it', async () => {
    const dir = await mkdtemp(join(tmpdir(), 'at-rest-'))
    const database = join(dir, 'db')
    const run = (words: string[], timeoutMs: number) =>
      runEtcdctlOffline(siteThatRuns(localSession(argv)), database, { argv: words, timeoutMs })
    expect((await run(says, 20_000)).code).not.toBe(0)
    expect(existsSync(database)).toBe(false)

    await writeFile(database, '')
    const etcd = spawn('sh', ['-c', 'exec 9<"$0"; flock 9; echo has it; exec sleep 60', database])
    await new Promise((has) => etcd.stdout.once('data', has))
    expect(await run(says, 20_000)).toMatchObject({ code: 21, stdout: '' })

    const ended = new Promise((done) => etcd.once('close', done))
    etcd.kill('SIGKILL')
    await ended
    expect(await run(says, 20_000)).toMatchObject({ code: 0, stdout: 'read\n' })
    await rm(dir, { recursive: true })
  })
})

describe.each(SHELLS)('batching etcdctl commands under $name', ({ argv: shell }) => {
  const counted = () => {
    const session = localSession(shell)
    let trips = 0
    return {
      session: siteThatRuns({ ...session, run: (command: Command) => (trips++, session.run(command)) }),
      trips: () => trips,
    }
  }
  const says = (word: string, code = 0) => ({
    argv: ['etcdctl', '/bin/sh', '-c', `echo ${word}; echo ${word}! >&2; exit ${code}`],
    timeoutMs: 20_000,
  })

  it('fetches all results in one round trip, and uses each result only once', async () => {
    const { session, trips } = counted()
    const commands = [says('one'), says('two'), says('three')]
    const run = prefetchingEtcdctl(session, commands)
    const answers = []
    for (const { argv, timeoutMs } of commands) answers.push(await run(argv, timeoutMs))
    expect(answers.map(({ code, stdout, stderr }) => [code, stdout, stderr])).toEqual([
      [0, 'one', 'one!'],
      [0, 'two', 'two!'],
      [0, 'three', 'three!'],
    ])
    expect(trips()).toBe(1)
    await run(commands[1]!.argv, 20_000)
    expect(trips()).toBe(2)
    await run(commands[0]!.argv, 20_000)
    await run(commands[2]!.argv, 20_000)
    expect(trips()).toBe(3)
  })

  it('stops the batch at a failed command, and runs later commands on request', async () => {
    const { session, trips } = counted()
    const commands = [says('one', 1), says('two')]
    const run = prefetchingEtcdctl(session, commands)
    expect(await run(commands[0]!.argv, 20_000)).toMatchObject({ code: 1, stdout: 'one' })
    expect(await run(commands[1]!.argv, 20_000)).toMatchObject({ code: 0, stdout: 'two\n' })
    expect(trips()).toBe(2)
  })
})

describe('the error for an etcd binary that cannot be executed', () => {
  // The messages of timeout(1), dash and ld.so.
  it.each([
    [
      "timeout: failed to run command '/opt/kube/bin/etcd': Permission denied",
      /does not permit running/,
      /noexec.*SELinux/,
    ],
    ['sh: 1: /opt/kube/bin/etcd: Operation not permitted', /does not permit running/, /noexec/],
    [
      "timeout: failed to run command '/opt/kube/bin/etcd': No such file or directory",
      /program loader/,
      /official etcd release archive/,
    ],
    [
      'bash: /opt/kube/bin/etcd: cannot execute: required file not found',
      /program loader/,
      /official etcd release archive/,
    ],
    [
      'etcd: error while loading shared libraries: libx.so.1: cannot open shared object file: No such file or directory',
      /libraries/,
      /install them/,
    ],
    [
      "timeout: failed to run command '/opt/kube/bin/etcd': Cannot allocate memory",
      /no memory left/,
      /free -m/,
    ],
    ["timeout: failed to run command '/opt/kube/bin/etcd': Text file busy", /is writing to/, /run again/],
  ])('gives a cause and a fix for: %s', (said, why, next) => {
    const reason = explainExecError(said, '/opt/kube/bin')
    expect(reason?.why).toMatch(why)
    expect(reason?.next).toMatch(next)
  })

  it.each([
    '/opt/kube/bin/etcd: 1: Syntax error: "(" unexpected',
    'Exec format error',
    'etcd: error while loading shared libraries: unexpected PLT reloc type 0xffffffff',
    'flag provided but not defined: -x',
    '',
  ])('has no explanation for: %s', (said) => expect(explainExecError(said, '/opt')).toBeUndefined())
})

describe('the error for a failed host command', () => {
  const session = { member: 'etcd-1', target: 'root@10.0.0.1:22' } as HostSession
  const of = (stderr: string) =>
    commandFailure(session, 'cannot do it', { code: 1, stdout: '', stderr }).message

  it.each([
    ['Error: etcdserver: permission denied', "etcd's authentication refuses it"],
    ['rpc error: code = Unknown desc = auth: user not found', "etcd's authentication refuses it"],
    ['cp: cannot create regular file: Permission denied', 'permission denied, even for root'],
    ['write: No space left on device', 'no space left on the disk'],
  ])('names the cause of the output: %s', (stderr, says) =>
    expect(of(stderr)).toContain(`cannot do it: ${says} (${stderr})`),
  )

  it('does not blame the disk if etcd denies permission', () => {
    expect(of('Error: etcdserver: permission denied')).not.toMatch(/lsattr|disk|even for root/)
  })
})
