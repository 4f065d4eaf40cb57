import { spawn, type ChildProcess } from 'node:child_process'
import { connect as netConnect, type AddressInfo, type Socket } from 'node:net'
import ssh2, {
  type AuthenticationType,
  type CipherAlgorithm,
  type Connection,
  type ParsedKey,
  type ServerChannel,
} from 'ssh2'
import { ROOT_PATH } from './as-root.js'
import { openSshKey, parsed } from './keys.js'
import { closeSession, passComplaints, refuse, sayAndClose } from './server-messages.js'

export interface TestServerOptions {
  readonly hostKeys?: readonly string[]
  /** Users and their authorized keys. The default is root with `userKey`. */
  readonly users?: Readonly<Record<string, ParsedKey>>
  readonly port?: number
  /** The only cipher that the server allows. */
  readonly cipher?: CipherAlgorithm
  /** Concurrent sessions per connection, like sshd's MaxSessions. */
  readonly maxSessions?: number
  readonly forwarding?: 'allowed' | 'prohibited'
  /** Prepended to PATH of the commands. */
  readonly path?: string
  /** The delay between the end of a command's output and its exit status, as on a busy sshd. */
  readonly exitDelayMs?: number
  /** Commands with this label are not run. The exec reply, this exit status and the close arrive together. */
  readonly instantExit?: { readonly label: string; readonly code: number }
  /** The login shell, which receives `-c` and the command line. The default is sh. */
  readonly loginShell?: readonly string[]
  /** Environment variables that the login sets. */
  readonly env?: Readonly<Record<string, string>>
  /** Refuses every exec request. */
  readonly refuseExec?: true
  /**
   * Rejects keys and accepts logins without one, as Tailscale does for clients that its network identifies.
   */
  readonly keyless?: true
  /** Answers every login with a partial success and no further method, as Tailscale SSH denies access. */
  readonly deniesAll?: true
  /** The methods that the server requires after accepting the key. No login succeeds. */
  readonly secondFactor?: readonly AuthenticationType[]
  /** `banner` is sent before the login. `farewell` is sent after the key, just before disconnecting. */
  readonly banner?: string
  readonly farewell?: string
}

/** A real SSH server on loopback that runs commands with sh, as sshd does. */
export interface TestServer {
  readonly port: number
  readonly hostKeys: readonly string[]
  /** The known_hosts lines for all host keys. */
  readonly knownHosts: string
  readonly userKey: string
  /**
   * The attempted authentication methods, in order. `signature` means a key that was sent with a signature.
   */
  readonly attempts: readonly string[]
  /** The command lines that the server received. */
  readonly commands: string[]
  connections(): number
  mostSessions(): number
  /** How many sessions were refused. */
  refusedSessions(): number
  /** The number of open sessions, and the number that have not run a command yet. */
  sessions(): number
  idleSessions(): number
  /** Closes every session that has not run a command yet, like sshd's ChannelTimeout. */
  closeIdle(): void
  forwarded(): readonly string[]
  /** Drops every connection, as a crash would. */
  cut(): void
  /** Resets every connection (ECONNRESET at the client). */
  reset(): void
  close(): Promise<void>
}

export const userKey = openSshKey('ed25519')

export const startServer = async (options: TestServerOptions = {}): Promise<TestServer> => {
  const hostKeys = options.hostKeys ?? [openSshKey('ed25519')]
  const users = options.users ?? { root: parsed(userKey) }
  const sockets = new Set<Socket>()
  const children = new Set<ChildProcess>()
  const attempts: string[] = []
  const commands: string[] = []
  const forwarded: string[] = []
  const idle = new Map<object, () => void>()
  let sessions = 0
  let mostSessions = 0
  let refusedSessions = 0

  const onConnection = (client: Connection): void => {
    let own = 0
    client.on('error', () => {})
    client.on('authentication', (context) => {
      attempts.push(context.method === 'publickey' && context.signature ? 'signature' : context.method)
      if (options.deniesAll) return context.reject([], true)
      if (options.keyless) return context.method === 'none' ? context.accept() : context.reject(['publickey'])
      const allowed = users[context.username]
      if (context.method !== 'publickey' || !allowed) return context.reject(['publickey'])
      const same = context.key.data.equals(allowed.getPublicSSH())
      const signed =
        !context.signature ||
        allowed.verify(context.blob ?? Buffer.alloc(0), context.signature, context.hashAlgo)
      if (!same || !signed) return context.reject(['publickey'])
      if (options.secondFactor) return context.reject([...options.secondFactor], true)
      if (options.farewell !== undefined && context.signature) return sayAndClose(client, options.farewell)
      context.accept()
    })
    client.on('session', (accept, reject) => {
      if (own >= (options.maxSessions ?? 10)) {
        refusedSessions += 1
        return reject()
      }
      sessions += 1
      own += 1
      mostSessions = Math.max(mostSessions, sessions)
      const session = accept()
      idle.set(session, () => {
        own -= 1
        closeSession(client, session)
      })
      session.on('close', () => {
        idle.delete(session)
        sessions -= 1
        own -= 1
      })
      session.on('exec', (acceptExec, refuseExec, info) => {
        commands.push(info.command)
        idle.delete(session)
        if (options.refuseExec) return refuseExec()
        const { instantExit } = options
        if (instantExit && info.command.includes(`etcd-deploy: ${instantExit.label}'`)) {
          return exitAtOnce(acceptExec, instantExit.code, sockets)
        }
        const child = runShell(info.command, acceptExec(), options)
        children.add(child)
      })
    })
    client.on('tcpip', (accept, reject, { destIP, destPort }) => {
      forwarded.push(`${destIP}:${destPort}`)
      if (options.forwarding === 'prohibited') return refuse(client, reject, 1, 'open failed')
      const upstream = netConnect({ host: destIP, port: destPort, noDelay: true })
      upstream.once('error', () => refuse(client, reject, 2, 'Connection refused'))
      upstream.once('connect', () => {
        const channel = accept()
        upstream.on('error', () => channel.close())
        channel.on('error', () => upstream.destroy())
        channel.on('close', () => upstream.destroy())
        // After a clean close, the pipe still has to flush the data that it received.
        upstream.on('close', (hadError: boolean) => hadError && channel.close())
        channel.pipe(upstream).pipe(channel)
      })
    })
  }
  const { banner, cipher } = options
  const server = new ssh2.Server(
    {
      hostKeys: [...hostKeys],
      ...(banner === undefined ? {} : { banner }),
      ...(cipher && { algorithms: { cipher: [cipher] } }),
    },
    onConnection,
  )
  const listener = (server as unknown as { _srv: NodeJS.EventEmitter })._srv
  listener.on('connection', (socket: Socket) => {
    socket.setNoDelay(true)
    sockets.add(socket)
    socket.on('error', () => {})
    socket.on('close', () => sockets.delete(socket))
  })
  await new Promise<void>((resolve) => server.listen(options.port ?? 0, '127.0.0.1', () => resolve()))
  const { port } = server.address() as AddressInfo

  return {
    port,
    hostKeys,
    knownHosts: hostKeys.map((key) => lineFor(`[127.0.0.1]:${port}`, key)).join('\n'),
    userKey,
    attempts,
    commands,
    connections: () => sockets.size,
    mostSessions: () => mostSessions,
    refusedSessions: () => refusedSessions,
    sessions: () => sessions,
    idleSessions: () => idle.size,
    closeIdle: () => {
      for (const close of idle.values()) close()
      sessions -= idle.size
      idle.clear()
    },
    forwarded: () => forwarded,
    cut: () => sockets.forEach((socket) => socket.destroy()),
    reset: () => sockets.forEach((socket) => socket.resetAndDestroy()),
    close: async () => {
      for (const child of children)
        if (child.pid !== undefined && child.exitCode === null) killGroup(child.pid)
      sockets.forEach((socket) => socket.destroy())
      await new Promise<void>((resolve) => server.close(() => resolve()))
    },
  }
}

/** The known_hosts line of a host key. */
export const lineFor = (name: string, privateKey: string): string => {
  const key = parsed(privateKey)
  return `${name} ${key.type} ${key.getPublicSSH().toString('base64')}`
}

const runShell = (
  asked: string,
  channel: ServerChannel,
  { path = '', exitDelayMs = 0, loginShell, env = {} }: TestServerOptions,
): ChildProcess => {
  // `exec` matches what bash does for the last command, so a signal ends the session and not only the inner
  // shell.
  const [shell = '', ...flags] = loginShell ?? ['/bin/sh']
  // The action sets its own PATH for scripts, so the stub `id` must be added there.
  const command = asked.replaceAll('PATH=/usr/', `PATH=${ROOT_PATH}/usr/`)
  const child = spawn(shell, [...flags, '-c', loginShell ? command : `exec ${command}`], {
    detached: true,
    env: { PATH: `${path === '' ? '' : `${path}:`}${process.env['PATH'] ?? ''}`, ...env },
  })
  channel.on('error', () => {})
  child.stdin.on('error', () => {})
  channel.pipe(child.stdin)
  child.stdout.pipe(channel, { end: false })
  const said = passComplaints(child.stderr, channel)
  const close = (code: number | null, signal: NodeJS.Signals | null): void => {
    if (exitDelayMs > 0) return exitLate(channel, code ?? 0, exitDelayMs)
    if (signal) channel.exit(signal.replace(/^SIG/, ''), false, '')
    else channel.exit(code ?? 0)
    channel.end()
  }
  child.on('close', (code, signal) => void said.then(() => close(code, signal)))
  return child
}

const exitAtOnce = (accept: () => ServerChannel, code: number, sockets: ReadonlySet<Socket>): void => {
  for (const socket of sockets) socket.cork()
  const channel = accept()
  channel.exit(code)
  channel.end()
  channel.close()
  for (const socket of sockets) process.nextTick(() => socket.uncork())
}

/**
 * Sends EOF first, and the exit status and close later. As with sshd, a client that closes in between gets no
 * status.
 */
const exitLate = (channel: ServerChannel, code: number, delayMs: number): void => {
  const { outgoing, _client } = channel as unknown as {
    outgoing: { id: number; state: string }
    _client: { _protocol: { exitStatus: (id: number, code: number) => void } }
  }
  channel.eof()
  setTimeout(() => {
    if (outgoing.state !== 'eof') return
    _client._protocol.exitStatus(outgoing.id, code)
    channel.close()
  }, delayMs)
}

const killGroup = (pid: number): void => {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch {
    // The process has already exited.
  }
}
