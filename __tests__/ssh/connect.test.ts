import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { afterEach, describe, expect, it } from 'vitest'
import { type OpenOptions, openSession } from '../../src/ssh/session.js'
import { fingerprint, openSshKey, parsed } from './keys.js'
import { failureOf, open } from './open.js'
import { lineFor, startServer, type TestServer, type TestServerOptions, userKey } from './server.js'

const cleanups: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
})

const serve = async (options?: TestServerOptions): Promise<TestServer> => {
  const server = await startServer(options)
  cleanups.push(() => server.close())
  return server
}

const opened = async (server: TestServer, more: Partial<OpenOptions> = {}, user?: string) => {
  const session = await open(server, more, user)
  cleanups.push(() => session.close())
  return session
}

describe('an SSH connection that checks host keys', () => {
  it.each(['ed25519', 'ecdsa', 'rsa'] as const)('connects to a host whose %s key is listed', async (type) => {
    const server = await serve({ hostKeys: [openSshKey(type)] })
    expect((await opened(server)).target).toBe(`root@127.0.0.1:${server.port}`)
  })

  it.each([0, 1])('negotiates the only listed key of a host that has several (%i)', async (index) => {
    const hostKeys = [openSshKey('ed25519'), openSshKey('ecdsa')]
    const server = await serve({ hostKeys })
    await opened(server, { knownHosts: lineFor(`[127.0.0.1]:${server.port}`, hostKeys[index] ?? '') })
  })

  it('rejects an unknown host before login, and prints the known_hosts line to add', async () => {
    const server = await serve()
    const key = server.hostKeys[0] ?? ''
    const elsewhere = lineFor('[127.0.0.1]:1', key)
    const failure = await failureOf(open(server, { knownHosts: elsewhere }))
    expect(failure.message).toContain(`etcd-a (root@127.0.0.1:${server.port}): cannot connect over SSH`)
    expect(failure.facts.why).toBe(
      `the host is not in ssh-known-hosts; it presented the ssh-ed25519 key ${fingerprint(key)}`,
    )
    const line = failure.facts.next?.split(': ').at(-1) ?? ''
    await opened(server, { knownHosts: line })
  })

  it('rejects a changed key in both modes, and prints both fingerprints', async () => {
    const server = await serve()
    const before = openSshKey('ed25519')
    const knownHosts = lineFor(`[127.0.0.1]:${server.port}`, before)
    for (const hostKeyChecking of ['strict', 'accept-new'] as const) {
      const failure = await failureOf(open(server, { knownHosts, hostKeyChecking }))
      expect(failure.facts.why).toMatch(/^DANGER: its host key has changed/)
      expect(failure.facts.why).toContain(fingerprint(before))
      expect(failure.facts.why).toContain(fingerprint(server.hostKeys[0] ?? ''))
    }
  })

  it('refuses a key of another type than the listed one', async () => {
    const server = await serve()
    const knownHosts = lineFor(`[127.0.0.1]:${server.port}`, openSshKey('ecdsa'))
    const failure = await failureOf(open(server, { knownHosts, hostKeyChecking: 'accept-new' }))
    expect(failure.facts.why).toMatch(/lists only the ecdsa-sha2-nistp256 key/)
  })

  it('refuses a revoked key', async () => {
    const server = await serve()
    const knownHosts = `${server.knownHosts}\n@revoked ${lineFor('*', server.hostKeys[0] ?? '')}`
    expect((await failureOf(open(server, { knownHosts }))).facts.why).toMatch(/@revoked/)
  })

  it('with accept-new, accepts an unknown key and reports a working known_hosts line', async () => {
    const server = await serve()
    const accepted: string[][] = []
    const onAcceptedKey = (...facts: string[]): void => void accepted.push(facts)
    await opened(server, { knownHosts: '', hostKeyChecking: 'accept-new', onAcceptedKey })
    expect(accepted).toEqual([[server.knownHosts, fingerprint(server.hostKeys[0] ?? ''), '127.0.0.1']])
    await opened(server, { knownHosts: accepted[0]?.[0] ?? '', onAcceptedKey })
    expect(accepted).toHaveLength(1)
  })

  it('sends no authentication request to a rejected host', async () => {
    const server = await serve()
    let attempts = 0
    const debug = (line: string): void => void (attempts += line.includes('USERAUTH_REQUEST') ? 1 : 0)
    await failureOf(open(server, { knownHosts: '', debug }))
    expect(attempts).toBe(0)
    await opened(server, { debug })
    expect(attempts).toBeGreaterThan(0)
  })
})

describe('the SSH login', () => {
  it('decrypts a key with its passphrase, and reports a wrong passphrase', async () => {
    const locked = openSshKey('ecdsa', 'pw')
    const server = await serve({ users: { root: parsed(locked, 'pw') } })
    await opened(server, { auth: { privateKey: locked, passphrase: 'pw' } })
    const failure = await failureOf(open(server, { auth: { privateKey: locked, passphrase: 'nope' } }))
    expect(failure.message).toBe(
      'cannot use ssh-private-key: the passphrase does not decrypt it; check ssh-passphrase.',
    )
  })

  it("reports the user, the key and the server's authentication methods if the key is rejected", async () => {
    const server = await serve()
    const wrong = openSshKey('ed25519')
    const failure = await failureOf(open(server, { auth: { privateKey: wrong } }))
    expect(failure.facts.why).toBe(
      `login as root was refused: the server did not accept the key (ssh-ed25519 ${fingerprint(wrong)}); the server accepts publickey`,
    )
    expect(failure.facts.next).toContain('~root/.ssh/authorized_keys')
    // No part of the key appears in the error, however deeply a logger prints it.
    const printed = inspect(failure, { depth: Infinity, showHidden: true })
    expect(printed).toContain('ConnectError')
    expect(printed).not.toContain('PRIVATE KEY')
    expect(printed).not.toContain(wrong.split('\n').slice(1, -2).join(''))
  })

  it('reports that neither a key nor an agent is available', async () => {
    const server = await serve()
    const failure = await failureOf(open(server, { auth: { privateKey: '', agentSocket: '' } }))
    expect(failure.facts.why).toContain('neither a private key nor an agent')
  })

  it('reports an agent that does not respond', async () => {
    const server = await serve()
    const failure = await failureOf(open(server, { auth: { agentSocket: '/nonexistent/agent' } }))
    expect(failure.facts.why).toMatch(/ssh-agent did not answer/)
  })

  it('reports a truncated key list from the agent', async () => {
    const dir = await mkdtemp(join(tmpdir(), 'agent-'))
    const agentSocket = join(dir, 'socket')
    const cutOff = Buffer.from([0, 0, 0, 9, 12, 0, 0, 0, 1, 0, 0, 1, 0])
    const agent = createServer((socket) => socket.once('data', () => socket.end(cutOff)))
    await once(agent.listen(agentSocket), 'listening')
    cleanups.push(
      () => rm(dir, { recursive: true }),
      () => Promise.resolve(agent.close()),
    )
    const failure = await failureOf(open(await serve(), { auth: { agentSocket } }))
    expect(failure.facts.why).toContain('its list of keys is malformed')
  })

  it("logs in with an agent's keys, and lists them if they are rejected", async () => {
    const said = execFileSync('ssh-agent', ['-s']).toString()
    const agentSocket = /SSH_AUTH_SOCK=([^;]+)/.exec(said)?.[1] ?? ''
    const pid = Number(/SSH_AGENT_PID=(\d+)/.exec(said)?.[1])
    try {
      const server = await serve()
      const empty = await failureOf(open(server, { auth: { agentSocket } }))
      expect(empty.facts.why).toContain('the ssh-agent has no key')
      const add = (key: string) =>
        execFileSync('ssh-add', ['-q', '-'], {
          input: key,
          env: { ...process.env, SSH_AUTH_SOCK: agentSocket },
        })
      const wrong = openSshKey('ecdsa')
      add(wrong)
      const failure = await failureOf(open(server, { auth: { agentSocket } }))
      expect(failure.facts.why).toContain(`(ecdsa-sha2-nistp256 ${fingerprint(wrong)})`)
      add(userKey)
      await opened(server, { auth: { agentSocket } })
    } finally {
      process.kill(pid)
    }
  })
})

describe('a failed SSH connection', () => {
  const listening = async (onConnection: Parameters<typeof createServer>[1]): Promise<number> => {
    const plain: Server = createServer(onConnection as never)
    await new Promise<void>((resolve) => plain.listen(0, '127.0.0.1', () => resolve()))
    cleanups.push(() => new Promise((resolve) => plain.close(resolve)))
    return (plain.address() as AddressInfo).port
  }
  const openAt = (host: string, port: number, connectTimeoutMs = 15_000) =>
    openSession({
      auth: { privateKey: userKey },
      knownHosts: '',
      hostKeyChecking: 'strict',
      jumps: [],
      member: 'etcd-a',
      target: { user: 'root', host, port },
      connectTimeoutMs,
    })

  it('reports a refused connection', async () => {
    const server = await startServer()
    await server.close()
    const failure = await failureOf(openAt('127.0.0.1', server.port))
    expect(failure.facts.why).toBe(`connection refused by 127.0.0.1:${server.port}`)
  })

  it('reports a name that cannot be resolved', async () => {
    // A DNS label has at most 63 characters, so this lookup fails without querying a name server.
    const name = `${'x'.repeat(64)}.invalid`
    const failure = await failureOf(openAt(name, 22))
    expect(failure.facts.why).toContain(`the name ${name} cannot be resolved`)
  })

  it('reports a port that sends no handshake', async () => {
    const port = await listening((socket) => cleanups.push(async () => socket.destroy()))
    const failure = await failureOf(openAt('127.0.0.1', port, 2000))
    expect(failure.facts.why).toMatch(/accepted the connection but sent no SSH handshake within/)
  })

  it('reports a server that closes the connection immediately', async () => {
    const port = await listening((socket) => socket.resume().end())
    expect((await failureOf(openAt('127.0.0.1', port))).facts.why).toMatch(/did not answer as an SSH server/)
  })

  it('reports a server that speaks another protocol', async () => {
    const port = await listening((socket) => {
      socket.on('error', () => {})
      socket.write('HTTP/1.1 400 Bad Request\r\n\r\n')
      socket.on('data', () => socket.end())
    })
    expect((await failureOf(openAt('127.0.0.1', port, 3000))).facts.why).toMatch(
      /did not answer as an SSH server|no SSH handshake/,
    )
  })
})
