import * as fc from 'fast-check'
import { spawnSync } from 'node:child_process'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { startLocalCommand } from '../../src/runner/shell.js'
import { proxyCommandFor, unknownTokens, unsafeTokenValues } from '../../src/ssh/dial.js'
import { openAllSessions, type OpenOptions } from '../../src/ssh/session.js'
import { failureOf, optionsFor, streamed, targetOf } from './open.js'
import { startServer, type TestServer } from './server.js'

const servers: TestServer[] = []
afterEach(async () => {
  for (const server of servers.splice(0)) await server.close()
})
const serve = async (): Promise<TestServer> => {
  const server = await startServer()
  servers.push(server)
  return server
}

/** Connects stdin and stdout to a port, like nc. */
const RELAY = `'${process.execPath}' -e '
  const socket = require("net").connect(%p, "%h")
  process.stdin.pipe(socket).pipe(process.stdout)
  socket.on("close", () => process.exit())'`

/** Returns options for this proxy command, and records the started process groups in `pids`. */
const by = (command: string, pids: number[] = []): Partial<OpenOptions> => ({
  proxy: {
    command,
    start: async (line) => {
      const env = { PATH: process.env['PATH'] ?? '' }
      const started = await startLocalCommand(`echo $$ >&2; ${line}`, { env })
      started.stderr.once('data', (text) => pids.push(Number(String(text).split('\n')[0])))
      return started
    },
  },
})
const alive = (pid: number): boolean => {
  try {
    return process.kill(-pid, 0)
  } catch {
    return false
  }
}
const members = (...all: TestServer[]) =>
  all.map((server, index) => ({ name: `etcd-${index + 1}`, ssh: targetOf(server) }))

describe('ssh-proxy-command', () => {
  it('carries the connection to each host, still verifies host keys, and exits with the session', async () => {
    const [a, b] = [await serve(), await serve()]
    const pids: number[] = []
    const knownHosts = `${a.knownHosts}\n${b.knownHosts}`
    const sessions = await openAllSessions(members(a, b), optionsFor(a, { knownHosts, ...by(RELAY, pids) }))
    const big = 'x'.repeat(3_000_000)
    const echo = { label: 'x', script: 'cat', stdin: big, timeoutMs: 60_000 }
    const [said] = await Promise.all(sessions.map((session) => streamed(session, echo)))
    expect(said?.stdout.length).toBe(big.length)
    expect(pids.map(alive)).toEqual([true, true])
    await Promise.all(sessions.map((session) => session.close()))
    await vi.waitFor(() => expect(pids.map(alive)).toEqual([false, false]), 10_000)
    const stranger = await failureOf(
      openAllSessions(members(a), optionsFor(a, { knownHosts: '', ...by(RELAY) })),
    )
    expect(stranger.message).toContain('the host is not in ssh-known-hosts')
  })

  it('connects to the first jump host if there is one', async () => {
    const [bastion, a] = [await serve(), await serve()]
    const options = optionsFor(a, {
      knownHosts: `${bastion.knownHosts}\n${a.knownHosts}`,
      jumps: [targetOf(bastion)],
      ...by(RELAY),
    })
    const [session] = await openAllSessions(members(a), options)
    expect(bastion.forwarded()).toEqual([`127.0.0.1:${a.port}`])
    await session?.close()
  })

  it.each<[string, string, RegExp]>([
    [
      'exits with an error',
      'echo "no credentials" >&2; printf "\\033[2J" >&2; exit 3',
      /: ssh-proxy-command failed: it ended with exit status 3; it printed: .*no credentials.*\{U\+001B\}/,
    ],
    ['exits successfully without connecting', 'true', /failed: it ended before an SSH server answered/],
    ['does not exist', 'no-such-tool %h', /exit status 127; it printed: .*no-such-tool/],
    ['never responds', 'sleep 60', /failed: no SSH server answered through it within 2\.0 s/],
    ['speaks another protocol', 'echo hello; sleep 60', /did not answer as an SSH server|no SSH handshake/],
  ])('is reported and terminated if it %s', async (_, command, says) => {
    const a = await serve()
    const pids: number[] = []
    // Only a command that never exits needs the timeout to expire.
    const connectTimeoutMs = command.endsWith('sleep 60') ? 2000 : 30_000
    const failure = await failureOf(
      openAllSessions(members(a), optionsFor(a, { connectTimeoutMs, ...by(command, pids) })),
    )
    expect(failure.message).toMatch(says)
    await vi.waitFor(() => expect(pids.map(alive)).toEqual([false]), 10_000)
  })

  it('fails the running command with its output if it exits later', async () => {
    const a = await serve()
    const pids: number[] = []
    const command = `trap 'echo "session expired" >&2; exit 9' USR1; ${RELAY} <&0 & wait`
    const [session] = await openAllSessions(members(a), optionsFor(a, by(command, pids)))
    const running = failureOf(
      session?.run({ label: 'wait', script: 'sleep 60', timeoutMs: 60_000 }) ?? Promise.resolve(),
    )
    process.kill(pids[0] ?? 0, 'SIGUSR1')
    expect((await running).message).toMatch(
      /ssh-proxy-command failed: it ended with exit status 9.*session expired/,
    )
  })
})

const target = { user: 'ops', host: 'fd00::7', port: 2222 }

describe('token expansion in ssh-proxy-command', () => {
  it.each([
    ['ssh -W %h:%p %r@gate', 'ssh -W fd00::7:2222 ops@gate'],
    ['date +%%s; nc %h %p', 'date +%s; nc fd00::7 2222'],
    ['echo %%h %%%h', 'echo %h %fd00::7'],
    ['fixed', 'fixed'],
  ])('expands the tokens in: %s', (command, line) => expect(proxyCommandFor(command, target)).toBe(line))

  it('lists unknown tokens, including a trailing percent sign', () =>
    expect(unknownTokens('%h %n %d %%x %d 100%')).toEqual(['%d', '%']))

  it('never substitutes a value that a shell would interpret', async () => {
    const nasty = fc.oneof(
      fc.string({ maxLength: 12, unit: fc.constantFrom(...'a1.-_:@$`"\'\\;&|<>(){}[]*?!~#= \n%') }),
      fc.constantFrom('$(id)', '`id`', '-oProxyCommand=id', 'a b', '~root', '{a,b}', ''),
    )
    await fc.assert(
      fc.property(nasty, fc.constantFrom('%r', '"%r"', "'%r'"), (user, quoted) => {
        const to = { ...target, user }
        const command = `printf "<%%s>" ${quoted}`
        if (unsafeTokenValues(command, to).length > 0) {
          expect(() => proxyCommandFor(command, to)).toThrow('not a safe command-line argument')
          return
        }
        const { stdout } = spawnSync('sh', ['-c', proxyCommandFor(command, to)], { encoding: 'utf8' })
        expect(stdout).toBe(`<${user}>`)
      }),
      { numRuns: 200 },
    )
    expect(unsafeTokenValues('%r', { ...target, user: 'first.last_1-x' })).toEqual([])
  })
})
