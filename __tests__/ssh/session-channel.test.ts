import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, expect, it, vi } from 'vitest'
import { delayProxy } from '../../bench/delay-proxy.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { openSshKey, parsed } from './keys.js'
import { failureOf, open } from './open.js'
import { startServer, type TestServer, type TestServerOptions } from './server.js'

/** The number of sessions that are opened in advance. */
const SPARES = 5

let server: TestServer
afterEach(() => server.close())

const serve = async (options: TestServerOptions): Promise<TestServer> => (server = await startServer(options))

it.each(['ed25519', 'ecdsa', 'rsa'] as const)(
  'the SSH client logs in with an %s key in a single authentication request',
  async (type) => {
    const privateKey = openSshKey(type)
    const session = await open(await serve({ users: { root: parsed(privateKey) } }), { auth: { privateKey } })
    await session.close()
    expect(server.attempts).toEqual(['signature'])
  },
)

it('the SSH client queries the accepted methods on a second connection if the key is rejected', async () => {
  const other = parsed(openSshKey('ed25519'))
  const failure = await failureOf(open(await serve({ users: { root: other } })))
  expect(failure.facts.why).toMatch(/login as root was refused: .*; the server accepts publickey/)
  expect(server.attempts).toEqual(['signature', 'none', 'publickey'])
})

it('the SSH client falls back to a login without a key if the server allows it', async () => {
  const session = await open(await serve({ keyless: true }))
  await session.close()
  expect(server.attempts).toEqual(['signature', 'none'])
})

const cleanups: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean()
})

/** Waits until everything that the server has sent so far has arrived. The server replies in order. */
const roundTrip = (session: HostSession): Promise<unknown> =>
  session.openTcp('127.0.0.1', 1, 5000).catch(() => undefined)

/** Waits until no command is running. */
const quiet = (server: TestServer): Promise<void> =>
  vi.waitFor(() => expect(server.sessions()).toBe(server.idleSessions()), { timeout: 15_000 })

/**
 * Waits until both sides have exactly `count` spare sessions and no others. A command's session closes only
 * after its result.
 */
const spare = async (server: TestServer, session: HostSession, count: number): Promise<void> => {
  await vi.waitFor(() => expect([server.idleSessions(), server.sessions()]).toEqual([count, count]), {
    timeout: 15_000,
  })
  await roundTrip(session)
}

/** Returns a server with an adjustable session limit, and a connection whose spare sessions are open. */
const logged = async (
  limit: number,
): Promise<{ server: TestServer; session: HostSession; limits: { maxSessions: number } }> => {
  const limits: TestServerOptions & { maxSessions: number } = { maxSessions: limit }
  const server = await startServer(limits)
  const session = await open(server)
  cleanups.push(server.close, session.close)
  await (limit > 2 ? spare(server, session, SPARES) : quiet(server))
  return { server, session, limits }
}

const echo = (text: string, more: object = {}) => ({
  label: 'echo',
  script: `echo ${text}`,
  timeoutMs: 20_000,
  ...more,
})

it('the SSH client runs commands in spare sessions that it opened in advance', async () => {
  const { session, limits } = await logged(10)
  limits.maxSessions = 0
  const texts = Array.from({ length: SPARES }, (_, index) => String(index))
  const results = await Promise.all(texts.map((text) => session.run(echo(text))))
  expect(results.map(({ stdout }) => stdout.trim())).toEqual(texts)
  const failure = await failureOf(session.run(echo('one more', { timeoutMs: 2000 })))
  expect(failure.facts.why).toMatch(/^sshd kept refusing a new session/)
})

it('the SSH client sends short input together with its command, in one round trip', async () => {
  const server = await startServer({})
  const trips = { count: 0 }
  const proxy = await delayProxy({ host: '127.0.0.1', port: server.port }, 100, trips)
  const session = await open({ ...server, port: proxy.port }, { hostKeyChecking: 'accept-new' })
  cleanups.push(server.close, proxy.close, session.close)
  for (const stdin of ['', 'short']) {
    await spare(server, session, SPARES)
    const before = trips.count
    expect((await session.run(echo('"$(cat)"', { stdin }))).stdout).toBe(`${stdin}\n`)
    expect(trips.count - before).toBe(1)
  }
})

it('the SSH client replaces its pre-opened sessions after using them', async () => {
  const { server, session, limits } = await logged(10)
  await session.run(echo('1'))
  await spare(server, session, SPARES)
  limits.maxSessions = 0
  expect((await session.run(echo('2'))).stdout).toBe('2\n')
  expect(server.mostSessions()).toBe(SPARES + 1)
})

it.each([1, 2])(
  'the SSH client runs commands if the server allows only %i sessions, and stops opening sessions in advance',
  async (limit) => {
    const { server, session } = await logged(limit)
    for (const text of ['1', '2', '3', '4']) {
      expect((await session.run(echo(text))).stdout).toBe(`${text}\n`)
      await quiet(server)
      await roundTrip(session)
    }
    expect(server.mostSessions()).toBe(limit)
    expect(server.refusedSessions()).toBeLessThanOrEqual(SPARES)
  },
)

it('the SSH client opens a new session if the server has closed the idle pre-opened ones', async () => {
  const { server, session } = await logged(10)
  server.closeIdle()
  await roundTrip(session)
  expect((await session.run(echo('1'))).stdout).toBe('1\n')
})

it('the SSH client reports an unknown outcome, and does not resend, if a pre-opened session closes during a command', async () => {
  const { server, session } = await logged(10)
  const before = server.commands.length
  server.closeIdle()
  const failure = await failureOf(session.run(echo('1')))
  expect(failure.facts).toMatchObject({
    why: 'the SSH connection broke while the command was starting (the server closed its session)',
    state: 'it is not known whether it took effect',
  })
  await sleep(100)
  expect(server.commands.length).toBeLessThanOrEqual(before + 1)
})

it('the SSH client reports a lost connection as such while it has pre-opened sessions', async () => {
  const { server, session } = await logged(10)
  server.cut()
  expect((await failureOf(session.run(echo('1')))).facts.why).toMatch(/connection/)
})
