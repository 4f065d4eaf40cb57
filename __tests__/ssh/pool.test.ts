import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { HostSession } from '../../src/ssh/host-session.js'
import { openSshKey, parsed } from './keys.js'
import { failureOf, open, targetOf } from './open.js'
import { lineFor, startServer, type TestServer, type TestServerOptions, userKey } from './server.js'

const serve = async (options: TestServerOptions): Promise<TestServer> => {
  const server = await startServer(options)
  onTestFinished(server.close)
  return server
}
const logIn = async (...how: Parameters<typeof open>): Promise<HostSession> => {
  const session = await open(...how)
  onTestFinished(session.close)
  return session
}
const hold = (session: HostSession) =>
  session.hold({ label: 'hold', script: 'echo ready; cat', timeoutMs: 20_000 })
const echo = async (session: HostSession, text: string, timeoutMs = 20_000): Promise<string> =>
  (await session.run({ label: 'echo', script: `printf ${text}`, timeoutMs })).stdout

/** Opens a loopback port that forwards its n-th connection to the server that `choose` returns. */
const relay = async (choose: (turn: number) => TestServer) => {
  const sockets: Socket[] = []
  const listener = createServer((socket) => {
    const upstream = connect(choose(sockets.push(socket)).port, '127.0.0.1')
    for (const side of [socket, upstream]) side.on('error', () => {})
    socket.once('close', () => upstream.destroy())
    socket.pipe(upstream).pipe(socket)
  })
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void listener.close())
  const { port } = listener.address() as AddressInfo
  const listing = (...servers: readonly TestServer[]): TestServer => ({
    ...choose(1),
    port,
    knownHosts: servers.map(({ hostKeys }) => lineFor(`[127.0.0.1]:${port}`, hostKeys[0]!)).join('\n'),
  })
  return { sockets, listing }
}

it('the SSH connection pool logs in only once if sshd allows the default of ten sessions', async () => {
  const server = await serve({})
  const session = await logIn(server)
  await Promise.all([hold(session), hold(session), hold(session)])
  await Promise.all(Array.from({ length: 12 }, () => echo(session, 'x')))
  expect(server.attempts).toEqual(['signature'])
})

it.each([1, 2, 3])(
  'the SSH connection pool runs commands alongside three long-running ones with MaxSessions %i',
  async (maxSessions) => {
    const server = await serve({ maxSessions })
    const session = await logIn(server)
    await Promise.all([hold(session), hold(session), hold(session)])
    const texts = Array.from({ length: 12 }, (_, index) => String(index))
    expect(await Promise.all(texts.map((text) => echo(session, text)))).toEqual(texts)
    expect(server.attempts.length).toBeLessThanOrEqual(8)
    await session.close()
    await vi.waitFor(() => expect(server.connections()).toBe(0), { timeout: 15_000 })
  },
)

it('the SSH connection pool adds a connection through the jump host without logging in to the jump host again', async () => {
  const [jump, server] = [await serve({ maxSessions: 0 }), await serve({ maxSessions: 1 })]
  const knownHosts = `${jump.knownHosts}\n${server.knownHosts}`
  const session = await logIn(server, { jumps: [targetOf(jump)], knownHosts })
  await hold(session)
  expect(await echo(session, 'ok')).toBe('ok')
  expect(jump.attempts).toEqual(['signature'])
  expect(jump.forwarded().length).toBe(server.attempts.length)
})

it('the SSH connection pool adds no connection to a server that allows no sessions', async () => {
  const limits = { maxSessions: 1 }
  const server = await serve(limits)
  const session = await logIn(server)
  limits.maxSessions = 0
  await vi.waitFor(() => expect(server.sessions()).toBe(0), { timeout: 15_000 })
  expect((await failureOf(echo(session, 'x', 1500))).facts).toMatchObject({
    state: 'it was not started',
    next: 'set MaxSessions 10 or more in its sshd_config',
  })
  expect(server.attempts).toEqual(['signature'])
})

it('the SSH connection pool reports a failed additional login, does not retry it, and uses the next free session', async () => {
  const users = { root: parsed(userKey) }
  const server = await serve({ maxSessions: 1, users })
  const session = await logIn(server)
  users.root = parsed(openSshKey('ed25519'))
  const held = await hold(session)
  const { why, state } = (await failureOf(echo(session, 'x', 1500))).facts
  expect(why).toMatch(
    /^sshd kept refusing .*, and an additional connection failed: login as root was refused/,
  )
  expect(state).toBe('it was not started')
  const waiting = echo(session, 'ok')
  await held.release()
  expect(await waiting).toBe('ok')
  expect(server.attempts).toEqual(['signature', 'signature', 'none', 'publickey'])
})

it('the SSH connection pool does not log in to another machine behind the same address, even if its key is listed', async () => {
  const [one, other] = [await serve({ maxSessions: 1 }), await serve({})]
  const { listing } = await relay((turn) => (turn === 1 ? one : other))
  const session = await logIn(listing(one, other))
  await hold(session)
  const { why } = (await failureOf(echo(session, 'x', 1500))).facts
  expect(why).toMatch(/it presented the ssh-ed25519 key \S+, and the ssh-ed25519 key \S+ earlier in this run/)
  expect(other.attempts).toEqual([])
})

it('the SSH connection pool replaces a lost additional connection, but never the first connection', async () => {
  const server = await serve({ maxSessions: 1 })
  const { sockets, listing } = await relay(() => server)
  const session = await logIn(listing(server))
  const held = [await hold(session), await hold(session)]
  for (const socket of sockets.slice(1)) socket.destroy()
  await Promise.race(held.map(({ ended }) => ended))
  expect(await echo(session, 'ok')).toBe('ok')
  sockets[0]!.destroy()
  await vi.waitFor(
    async () => expect((await failureOf(echo(session, 'x'))).facts.why).toMatch(/connection is lost/),
    { timeout: 15_000 },
  )
})
