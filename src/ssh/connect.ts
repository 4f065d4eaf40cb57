import { NodeSSH } from 'node-ssh'
import type { Duplex } from 'node:stream'
import type { Client } from 'ssh2'
import type { SshTarget } from '../cluster/member.js'
import { visibleLine } from '../text.js'
import type { Credentials } from './agent.js'
import { type FirstWords, hearFirstWords } from './connect-failure.js'
import type { Dial } from './dial.js'
import type { HostKeyPolicy } from './host-key.js'
import { knownHostsLine } from './known-hosts.js'
import { recordLogin } from './login.js'
import type { UsableKey } from './private-key.js'
import { commandStarter, type StartedCommand, keyAlone, signAtOnce } from './session-channel.js'
import { TroubleError, type ConnectTrouble, type LoginEnding, type Stage } from './trouble.js'
import { nameOfKey } from './wire.js'

/** A fixed number of places; whoever finds none waits in line. */
export interface Slots {
  /** Resolves with the function that gives the place back, or with undefined when none came free in time. */
  take(timeoutMs: number): Promise<(() => void) | undefined>
}

export const slots = (count: number): Slots => {
  let free = count
  const line: (() => void)[] = []

  const place = (): (() => void) => {
    let given = true
    return () => {
      if (!given) return
      given = false
      const next = line.shift()
      if (next) next()
      else free += 1
    }
  }
  return {
    take: (timeoutMs) => {
      if (free > 0) {
        free -= 1
        return Promise.resolve(place())
      }
      return new Promise((resolve) => {
        const turn = (): void => {
          clearTimeout(timer)
          resolve(place())
        }
        const timer = setTimeout(() => {
          line.splice(line.indexOf(turn), 1)
          resolve(undefined)
        }, timeoutMs)
        line.push(turn)
      })
    },
  }
}

/** sshd takes 10 sessions on one connection (MaxSessions); a dying one may still count, so some are left free. */
const MAX_SESSIONS = 8

/** How long a farewell may take before the socket is cut. */
const GOODBYE_MS = 2000

/** A logged-in SSH connection that tells everyone who uses it when it is lost. */
export interface Connection {
  readonly client: Client
  /** Sessions (commands) at once; forwarded TCP connections do not count for sshd. */
  readonly sessions: Slots
  /** Why it is over, one clause; undefined while it is up. */
  lost(): string | undefined
  /** Calls back once when it is over (at once if it is); the answer takes the listener away again. */
  onLost(listener: (reason: string) => void): () => void
  /** Runs `line` in a session of its own; rejects with ssh2's error, or one that says the connection is lost. */
  exec(line: string): Promise<StartedCommand>
  close(): Promise<void>
}

/** Watches over a client from its first event on: no error event of it goes unheard. */
export const guard = (client: Client, sock: Duplex): Connection => {
  const listeners = new Set<(reason: string) => void>()
  let over: string | undefined
  let reason = 'the other side closed the connection'
  const end = (): void => {
    if (over !== undefined) return
    over = reason
    // Nothing more comes of it, and a half-closed socket would keep the process alive.
    sock.destroy()
    for (const listener of [...listeners]) listener(over)
    listeners.clear()
  }
  client.on('error', (error: Error) => {
    reason = error.message === 'Keepalive timeout' ? 'no response for 20 s' : error.message
    end()
  })
  client.once('end', end)
  client.once('close', end)

  return {
    client,
    sessions: slots(MAX_SESSIONS),
    lost: () => over,
    onLost: (listener) => {
      if (over !== undefined) listener(over)
      else listeners.add(listener)
      return () => listeners.delete(listener)
    },
    exec: commandStarter(client, () => over),
    close: async () => {
      if (over !== undefined) return
      reason = 'the connection was closed by this run'
      const closed = new Promise<void>((resolve) => client.once('close', () => resolve()))
      const timer = setTimeout(() => sock.destroy(), GOODBYE_MS)
      client.end()
      await closed
      clearTimeout(timer)
    },
  }
}

export interface ConnectRequest {
  readonly target: SshTarget
  readonly dial: Dial
  readonly credentials: Credentials
  readonly hostKeys: HostKeyPolicy
  /** For all of it: TCP, handshake, login. */
  readonly timeoutMs: number
  readonly debug?: ((line: string) => void) | undefined
}

/** A dead peer is noticed after 20 s. */
const KEEPALIVE = { keepaliveInterval: 5000, keepaliveCountMax: 3 }

/**
 * Reaches a host, proves that it is the right one, and logs in; rejects with TroubleError. A key is shown at once, with nothing asked before,
 * which saves two round trips wherever it is taken. Where it is not, a second connection asks first, so as to know why.
 */
export const connect = async (request: ConnectRequest): Promise<Connection> => {
  const until = Date.now() + request.timeoutMs
  const { key, certificate } = request.credentials
  if (key && !certificate) {
    try {
      return await attempt(request, until, key)
    } catch (error) {
      if (!isAboutLogin(error)) throw error
    }
  }
  return attempt(request, until)
}

/** The server has proved who it is, and did not let us in. */
const isAboutLogin = (error: unknown): boolean =>
  error instanceof TroubleError &&
  (error.trouble.kind === 'login' || (error.trouble.kind === 'closed' && error.trouble.stage === 'login'))

/** `atOnce`: the only thing to log in with. */
const attempt = async (request: ConnectRequest, until: number, atOnce?: UsableKey): Promise<Connection> => {
  const leftMs = (): number => Math.max(1000, until - Date.now())
  const sock = await request.dial(request.target, leftMs())
  try {
    return await handshake(request, sock, leftMs(), atOnce)
  } catch (error) {
    sock.destroy()
    throw error
  }
}

const handshake = async (
  request: ConnectRequest,
  sock: Duplex,
  readyTimeout: number,
  atOnce: UsableKey | undefined,
): Promise<Connection> => {
  const { host, port, user } = request.target
  let stage: Stage = 'handshake'
  let refusedKey: ConnectTrouble | undefined
  let said = ''
  let reportAccepted = (): void => {}

  const verifyHostKey = (blob: Buffer): boolean => {
    const { verdict, accepted } = request.hostKeys.check(host, port, blob)
    if (accepted) reportAccepted = accepted
    if (verdict.kind === 'known') return true
    refusedKey = { kind: 'host-key', verdict, key: nameOfKey(blob), line: knownHostsLine(host, port, blob) }
    return false
  }

  const ssh = new NodeSSH()
  const login = recordLogin(user, request.credentials, () => ssh.connection)
  const ready = ssh.connect({
    sock,
    username: user,
    hostVerifier: verifyHostKey,
    algorithms: { serverHostKey: request.hostKeys.algorithms(host, port) },
    authHandler: atOnce ? keyAlone(user, atOnce) : login.handler,
    readyTimeout,
    ...KEEPALIVE,
    ...(request.debug ? { debug: request.debug } : {}),
  })
  const client = ssh.connection
  if (client && atOnce) signAtOnce(client, atOnce)
  // At once: node-ssh takes its own listener away on success, and an error event that nobody hears ends the process.
  const connection = client ? guard(client, sock) : undefined
  const first = hearFirstWords(sock)
  // What comes before is a legal text for everybody.
  client?.on('banner', (text: string) => {
    if (login.keyShown()) said = `${said}${text}\n`.slice(0, MAX_SAID)
  })
  client?.once('handshake', () => {
    stage = 'login'
    first.stop()
    // Not earlier: only now has the host proved that it holds the key it showed.
    reportAccepted()
  })
  try {
    await ready
  } catch (error) {
    if (refusedKey) throw new TroubleError(refusedKey)
    const refused = (ending: LoginEnding): Promise<ConnectTrouble> =>
      login.attempt().then((attempt) => ({ kind: 'login', attempt, ending, said: visibleLine(said) }))
    throw new TroubleError(
      await troubleOf(
        error,
        { stage, first: first.words() },
        request.timeoutMs,
        refused,
        login.keyShown() && said.trim() !== '',
      ),
    )
  }
  const lost = connection?.lost()
  if (!connection || lost !== undefined) {
    throw new TroubleError({ kind: 'closed', stage, message: lost ?? 'no connection', said: '' })
  }
  return connection
}

/** What is kept of a server's words, in characters. */
const MAX_SAID = 4096

/** ssh2 marks its errors with a `level`, and with the SSH disconnect reason as `code`. `answered`: the server had words for our key. */
const troubleOf = async (
  error: unknown,
  { stage, first }: { readonly stage: Stage; readonly first: FirstWords },
  timeoutMs: number,
  refused: (ending: LoginEnding) => Promise<ConnectTrouble>,
  answered: boolean,
): Promise<ConnectTrouble> => {
  if (error instanceof TroubleError) return error.trouble
  const { message, level, code } = error as Error & { level?: string; code?: string | number }
  if (level === 'client-timeout') return { kind: 'timeout', stage, afterMs: timeoutMs }
  if (level === 'client-authentication') return refused('refused')
  if (level === 'agent') return { kind: 'agent', message }
  if (/no matching/.test(message))
    return {
      kind: 'algorithms',
      message: message.replace(/^Handshake failed: /, ''),
      exchanges: first.exchanges,
    }
  if (stage === 'login' && /too many authentication failures/i.test(message)) return refused('too-many')
  // PAM lets sshd say why an account may not log in, and close the connection at once.
  if (stage === 'login' && answered) return refused('closed')
  return {
    kind: 'closed',
    stage,
    message: code === 'ETIMEDOUT' ? 'it closed the connection' : visibleLine(message),
    said: stage === 'handshake' ? first.said : '',
  }
}
