import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it, onTestFinished } from 'vitest'
import { openAllSessions } from '../../src/ssh/session.js'
import { parsed } from './keys.js'
import { failureOf, optionsFor, targetOf } from './open.js'
import { startServer, type TestServer, type TestServerOptions, userKey } from './server.js'

const servers: TestServer[] = []
afterEach(async () => {
  for (const server of servers.splice(0)) await server.close()
})
const serve = async (options?: TestServerOptions): Promise<TestServer> => {
  const server = await startServer(options)
  servers.push(server)
  return server
}
const bastions = { users: { ops: parsed(userKey) } }
const together = (...all: TestServer[]): string => all.map(({ knownHosts }) => knownHosts).join('\n')
const members = (...all: TestServer[]) =>
  all.map((server, index) => ({ name: `etcd-${index + 1}`, ssh: targetOf(server) }))

const none = async (server: TestServer): Promise<void> => {
  while (server.connections() > 0) await sleep(10)
}

describe('jump hosts', () => {
  it('are traversed in order, shared by all hosts, and disconnected with the last session', async () => {
    const [first, second, a, b] = [await serve(bastions), await serve(bastions), await serve(), await serve()]
    const jumps = [targetOf(first, 'ops'), targetOf(second, 'ops')]
    const knownHosts = together(first, second, a, b)
    const sessions = await openAllSessions(members(a, b), optionsFor(a, { jumps, knownHosts }))
    expect(first.connections()).toBe(1)
    expect(second.connections()).toBe(1)
    expect(first.forwarded()).toEqual([`127.0.0.1:${second.port}`])
    expect([...second.forwarded()].sort()).toEqual([`127.0.0.1:${a.port}`, `127.0.0.1:${b.port}`].sort())
    const said = await Promise.all(
      sessions.map((session) =>
        session.run({ label: 'x', script: 'cat', stdin: session.member, timeoutMs: 20_000 }),
      ),
    )
    expect(said.map(({ stdout }) => stdout)).toEqual(['etcd-1', 'etcd-2'])
    await sessions[0]?.close()
    expect(first.connections()).toBe(1)
    await sessions[1]?.close()
    await Promise.all(servers.map(none))
  })

  it('have their host keys verified, and are identified in errors', async () => {
    const [first, second, a] = [await serve(bastions), await serve(bastions), await serve()]
    const jumps = [targetOf(first, 'ops'), targetOf(second, 'ops')]
    const failure = await failureOf(
      openAllSessions(members(a), optionsFor(a, { jumps, knownHosts: together(first, a) })),
    )
    expect(failure.message).toMatch(
      new RegExp(
        `^ops@127.0.0.1:${second.port}: cannot connect to jump host 2 of 2: the host is not in ssh-known`,
      ),
    )
    expect(a.connections()).toBe(0)
    await none(first)
  })

  it('that forbid forwarding are distinguished from targets that are down', async () => {
    const [jump, a] = [await serve({ ...bastions, forwarding: 'prohibited' }), await serve()]
    const options = optionsFor(a, { jumps: [targetOf(jump, 'ops')], knownHosts: together(jump, a) })
    expect((await failureOf(openAllSessions(members(a), options))).facts.why).toMatch(
      /does not allow forwarding/,
    )

    const open = await serve(bastions)
    await a.close()
    servers.splice(servers.indexOf(a), 1)
    const failure = await failureOf(
      openAllSessions(members(a), {
        ...options,
        jumps: [targetOf(open, 'ops')],
        knownHosts: together(open, a),
      }),
    )
    expect(failure.facts.why).toBe(
      `connection refused by 127.0.0.1:${a.port}, when connecting from jump host ops@127.0.0.1:${open.port}`,
    )
    expect(failure.facts.where).toContain(`through ops@127.0.0.1:${open.port}`)
    await none(open)
  })

  it('fail the running commands if their connection is lost', async () => {
    const [jump, a] = [await serve(bastions), await serve()]
    const options = optionsFor(a, { jumps: [targetOf(jump, 'ops')], knownHosts: together(jump, a) })
    const [session] = await openAllSessions(members(a), options)
    const running = failureOf(
      session?.run({ label: 'x', script: 'sleep 60', timeoutMs: 60_000 }) ?? Promise.resolve(),
    )
    while (a.commands.length === 0) await sleep(10)
    jump.reset()
    expect((await running).facts.why).toMatch(
      /connection (was lost while it ran|broke while the command was starting)/,
    )
    await session?.close()
  })
})

describe('connecting to all hosts', () => {
  it('lists all failed hosts in one error, and closes the other connections', async () => {
    const [good, wrongKey, unknown] = [await serve(), await serve(bastions), await serve()]
    const options = optionsFor(good, { knownHosts: together(good, wrongKey) })
    const failure = await failureOf(openAllSessions(members(good, wrongKey, unknown), options))
    expect(failure.message).toMatch(
      /^2 of 3 hosts are unusable:\n- etcd-2 .*refused.*\n- etcd-3 .*not in ssh-kn/,
    )
    expect(failure.message).not.toContain('etcd-1')
    await none(good)
  })

  it('records the name and address of a host that fails, so that similar errors can be merged', async () => {
    const [known, unknown] = [await serve(), await serve()]
    const { facts } = await failureOf(openAllSessions(members(unknown), optionsFor(known)))
    expect(facts.hosts).toEqual([{ where: facts.where, name: 'etcd-1', address: '127.0.0.1' }])
  })
})

describe('a command that is run ahead of time during the SSH login', () => {
  const open = async (script: string) => {
    const dir = await mkdtemp(join(tmpdir(), 'first-command-'))
    onTestFinished(() => rm(dir, { recursive: true }))
    const file = join(dir, 'a file')
    const firstCommand = { label: 'read', script, args: [file], timeoutMs: 9000 }
    await writeFile(file, 'at login')
    const server = await serve()
    const [session] = await openAllSessions(members(server), optionsFor(server, { firstCommand }))
    onTestFinished(() => session!.close())
    await writeFile(file, 'later')
    return async (changed = {}) => (await session!.run({ ...firstCommand, ...changed })).stdout
  }

  it('returns its stored result on the first request, and runs again on the second', async () => {
    const run = await open('cat "$1"')
    expect([await run(), await run()]).toEqual(['at login', 'later'])
  })

  it('does not share its result with another command, and is discarded after one', async () => {
    const run = await open('cat "$1"')
    expect([await run({ args: ['/dev/null'] }), await run()]).toEqual(['', 'later'])
  })

  it.each(['exit 1', 'sleep 60'])(
    'does not fail the login if it hits "%s", and runs again on request',
    async (trouble) => {
      const run = await open(`grep later "$1" || ${trouble}`)
      expect(await run()).toBe('later\n')
    },
  )
})
