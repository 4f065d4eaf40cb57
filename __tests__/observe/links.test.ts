import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { holdProbeListener } from '../../src/host/network.js'
import { tryConnection, withoutDeadPeers } from '../../src/observe/links.js'
import { type HostSession, OpenFailure } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { siteOf } from '../host/site.js'
import { members, runningHost } from '../plan/fixtures.js'

const servers: Server[] = []
afterEach(() => servers.splice(0).forEach((server) => server.close()))

const serve = async (greet: (socket: Socket) => void): Promise<number> => {
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    greet(socket)
  })
  servers.push(server)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}
const freePort = async (): Promise<number> => {
  const port = await serve(() => undefined)
  await new Promise((done) => servers.pop()!.close(done))
  return port
}

const session = localSession()
/** A host whose SSH server forbids forwarding. */
const prohibited = (of: HostSession): HostSession => ({
  ...of,
  openTcp: () => Promise.reject(new OpenFailure('prohibited', 'open failed')),
})
const failing = (kind: 'failed' | 'timeout', message: string): HostSession => ({
  ...session,
  openTcp: () => Promise.reject(new OpenFailure(kind, message)),
})

describe.each([
  ['through the SSH server', session],
  ['using bash on the host', prohibited(session)],
])('the connection test between hosts %s', (_name, from) => {
  it("recognizes this action's temporary listener by its token", async () => {
    const port = await serve((socket) => socket.end('the word\n'))
    expect(await tryConnection(from, '127.0.0.1', port, 'the word')).toEqual({
      outcome: 'probed',
      reason: '',
    })
  })

  it.each([
    ['sends something else', (socket: Socket) => socket.end('hello\n')],
    ['sends nothing', () => undefined],
    ['disconnects', (socket: Socket) => socket.destroy()],
  ])('recognizes an unrelated listener that %s', async (_manner, greet) => {
    const port = await serve(greet)
    expect((await tryConnection(from, '127.0.0.1', port, 'the word')).outcome).toBe('reached')
  })

  it('accepts any listener if no temporary listener is expected', async () => {
    const port = await serve(() => undefined)
    expect((await tryConnection(from, '127.0.0.1', port, undefined)).outcome).toBe('reached')
  })

  it('reports a refused connection', async () => {
    const port = await freePort()
    expect(await tryConnection(from, '127.0.0.1', port, undefined)).toEqual({
      outcome: 'refused',
      reason: '',
    })
  })
})

describe('the connection test between hosts', () => {
  it.each([
    ['failed', 'No route to host'],
    ['timeout', 'no answer within 3000 ms'],
  ] as const)('passes on the reason for a connection error of kind %s', async (kind, message) => {
    expect(await tryConnection(failing(kind, message), '10.0.0.1', 2380, 'w')).toEqual({
      outcome: 'failed',
      reason: message,
    })
  })

  it('reports that it could not check without forwarding or bash', async () => {
    const bare = localSession(['/bin/sh'], { PATH: '/nonexistent' })
    expect(await tryConnection(prohibited(bare), '127.0.0.1', 1, undefined)).toMatchObject({
      outcome: 'not-checked',
      reason: expect.stringContaining('no bash') as string,
    })
  })

  it('rejects if the SSH session is lost', async () => {
    const lost = { ...session, openTcp: () => Promise.reject(new Error('gone')) }
    await expect(tryConnection(lost, '127.0.0.1', 1, undefined)).rejects.toThrow('gone')
  })
})

describe("the list of a member's connected peers", () => {
  const member = members[0]!
  const row = (id: string, url: string) => ({
    id,
    name: id,
    peerUrls: [url],
    clientUrls: [],
    isLearner: false,
  })
  const kept = async (from: HostSession, answering: string[] = []) => {
    const rows = [
      row('own', member.peerUrl),
      row('live', `https://127.0.0.1:${await serve(() => undefined)}`),
      row('dead', `https://127.0.0.1:${await freePort()}`),
    ]
    const seen = { member, host: runningHost(member), site: siteOf(from) }
    const cluster = { clusterId: 'c', members: rows, answering }
    return withoutDeadPeers([seen, seen], cluster, [['live', 'dead'], undefined])
  }

  it('drops a peer that the metrics list but that is unreachable', async () => {
    expect(await kept(session)).toEqual([['live'], undefined])
    expect(await kept(failing('timeout', 'no answer'))).toEqual([[], undefined])
  })

  it('keeps a peer that responds to clients, or that cannot be tested', async () => {
    const bare = prohibited(localSession(['/bin/sh'], { PATH: '/nonexistent' }))
    expect(await kept(session, ['dead'])).toEqual([['live', 'dead'], undefined])
    expect(await kept(bare)).toEqual([['live', 'dead'], undefined])
  })
})

describe.skipIf(!existsSync('/usr/bin/systemd-socket-activate')).each(SHELLS)(
  'the temporary listener for connection tests, under $name,',
  ({ argv }) => {
    const host = localSession(argv)

    it('sends its token on every connection, and frees the port on release', async () => {
      const port = await freePort()
      const held = await holdProbeListener(host, '127.0.0.1', port, 'w0rd')
      for (let time = 0; time < 3; time++) {
        expect((await tryConnection(session, '127.0.0.1', port, 'w0rd')).outcome).toBe('probed')
      }
      await held.release()
      expect((await tryConnection(session, '127.0.0.1', port, 'w0rd')).outcome).toBe('refused')
      const server = createServer().listen(port, '127.0.0.1')
      servers.push(server)
      await once(server, 'listening')
    })

    it('fails if the address does not belong to the host', async () => {
      await expect(holdProbeListener(host, '192.0.2.1', await freePort(), 'w')).rejects.toThrow(
        /does not listen/,
      )
    })
  },
)
