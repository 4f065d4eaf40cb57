import type { Duplex } from 'node:stream'
import type { Client } from 'ssh2'
import type { SshTarget } from '../cluster/member.js'
import { visibleLine } from '../text.js'
import type { Credentials } from './agent.js'
import { type Greeting, lacksEd25519, recordGreeting } from './connect-failure.js'
import type { Dial } from './dial.js'
import type { HostKeyPolicy } from './host-key.js'
import { KeyLocked } from './keyring.js'
import { knownHostsLine } from './known-hosts.js'
import { CHACHA, loadCiphers, nodeSsh } from './library.js'
import { createLoginRecorder } from './login.js'
import type { UsableKey } from './private-key.js'
import { commandStarter, type StartedCommand, offerOnlyKey, sendSignatureWithKey } from './session-channel.js'
import { ConnectError, type ConnectProblem, type LoginEnding, type ConnectStage } from './failure-kinds.js'
import { keyIdOf } from './wire.js'

/** The time for an orderly disconnect, after which the socket is destroyed. */
const DISCONNECT_MS = 2000

/** A logged-in SSH connection that notifies its users when it is lost. */
export interface Connection {
  readonly client: Client
  /** The stream that carries the connection. */
  readonly socket: Duplex
  /** Returns why the connection ended, as a clause, or undefined while it is up. */
  lost(): string | undefined
  /** Calls the listener once when the connection has ended. Returns a function that removes it. */
  onLost(listener: (reason: string) => void): () => void
  /** Runs `line` in its own session. Rejects with ssh2's error, or with the reason for a lost connection. */
  exec(line: string, input?: Buffer): Promise<StartedCommand>
  close(): Promise<void>
}

/** Wraps an ssh2 client as a Connection, and handles its error events from the start. */
export const watchClient = (client: Client, sock: Duplex): Connection => {
  const listeners = new Set<(reason: string) => void>()
  let endReason: string | undefined
  let reason = 'the other side closed the connection'
  const end = (): void => {
    if (endReason !== undefined) return
    endReason = reason
    // A half-closed socket would keep the process alive.
    sock.destroy()
    for (const listener of [...listeners]) listener(endReason)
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
    socket: sock,
    lost: () => endReason,
    onLost: (listener) => {
      if (endReason !== undefined) listener(endReason)
      else listeners.add(listener)
      return () => listeners.delete(listener)
    },
    exec: commandStarter(client, () => endReason),
    close: async () => {
      if (endReason !== undefined) return
      reason = 'the connection was closed by this run'
      const closed = new Promise<void>((resolve) => client.once('close', () => resolve()))
      const timer = setTimeout(() => sock.destroy(), DISCONNECT_MS)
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
  /** The limit for TCP, handshake and login together. */
  readonly timeoutMs: number
  /** Receives what a server with a verified host key has offered. */
  readonly onGreeting?: ((greeting: Greeting) => void) | undefined
  readonly debug?: ((line: string) => void) | undefined
}

/** A dead peer is noticed after 20 s. */
const KEEPALIVE = { keepaliveInterval: 5000, keepaliveCountMax: 3 }

/**
 * Counts all data from the host as a sign of life. ssh2 counts only the answers to its pings, which can wait
 * behind a transfer on a slow link. This uses a private field, like session-channel.ts.
 */
const stayAliveOnData = (client: Client, sock: Duplex): void => {
  const { _resetKA: resetKeepalive } = client as unknown as { readonly _resetKA: () => void }
  sock.on('data', resetKeepalive)
}

interface GlobalRequests {
  readonly _callbacks: (() => void)[]
  readonly _protocol: { ping(): void }
}

/** Sends a keepalive, and resolves with its response or the end of the connection. ssh2 has no public API. */
export const ping = (connection: Connection): Promise<void> =>
  new Promise((resolve) => {
    if (connection.lost() !== undefined) return resolve()
    const { _callbacks: callbacks, _protocol: protocol } = connection.client as unknown as GlobalRequests
    callbacks.push(() => resolve())
    protocol.ping()
  })

/**
 * Connects to a host, verifies its host key, and logs in. Rejects with ConnectError. A private key without a
 * certificate is first sent together with its signature, which saves two round trips. If that login fails, a
 * second connection logs in step by step to learn why. If the host would accept an encrypted key from the
 * keyring, the key is unlocked and the connection starts over.
 */
export const connect = async (request: ConnectRequest): Promise<Connection> => {
  const deadline = Date.now() + request.timeoutMs
  const loginKeys = request.credentials.keyring?.(request.target)
  const { key, certificate } = request.credentials
  const firstKey = loginKeys ? loginKeys.preferredKey : certificate ? undefined : key
  if (firstKey) {
    try {
      return await connectOnce(request, deadline, firstKey)
    } catch (error) {
      if (!isLoginFailure(error)) throw error
    }
  }
  try {
    return await connectOnce(loginKeys ? { ...request, credentials: { loginKeys } } : request, deadline)
  } catch (error) {
    if (!(error instanceof KeyLocked)) throw error
    await error.unlock()
    return connect(request)
  }
}

/** Checks whether a connection failed at the login, after the host key was verified. */
const isLoginFailure = (error: unknown): boolean =>
  error instanceof ConnectError &&
  (error.problem.kind === 'login' || (error.problem.kind === 'closed' && error.problem.stage === 'login'))

/** Dials and logs in once. If `onlyKey` is set, nothing else is offered. */
const connectOnce = async (
  request: ConnectRequest,
  deadline: number,
  onlyKey?: UsableKey,
): Promise<Connection> => {
  const leftMs = (): number => Math.max(1000, deadline - Date.now())
  const hasChaCha = await loadCiphers()
  const sock = await request.dial(request.target, leftMs())
  try {
    return await handshake(request, sock, leftMs(), { onlyKey, hasChaCha })
  } catch (error) {
    sock.destroy()
    throw error
  }
}

/** Verifies the host key and logs in, only with `onlyKey` if that is set. Rejects with ConnectError. */
const handshake = async (
  request: ConnectRequest,
  sock: Duplex,
  readyTimeout: number,
  { onlyKey, hasChaCha }: { readonly onlyKey: UsableKey | undefined; readonly hasChaCha: boolean },
): Promise<Connection> => {
  const { host, port, user } = request.target
  let stage: ConnectStage = 'handshake'
  let hostKeyProblem: ConnectProblem | undefined
  let reportAccepted = (): void => {}

  const verifyHostKey = (blob: Buffer): boolean => {
    const { verdict, accepted } = request.hostKeys.check(host, port, blob)
    if (accepted) reportAccepted = accepted
    if (verdict.kind === 'known') return true
    hostKeyProblem = { kind: 'host-key', verdict, key: keyIdOf(blob), line: knownHostsLine(host, port, blob) }
    return false
  }

  const ssh = new (nodeSsh().NodeSSH)()
  const login = createLoginRecorder(user, request.credentials, () => ssh.connection)
  const ready = ssh.connect({
    sock,
    username: user,
    hostVerifier: verifyHostKey,
    algorithms: {
      serverHostKey: request.hostKeys.algorithms(host, port),
      ...(hasChaCha ? {} : { cipher: { append: [], prepend: [], remove: [CHACHA] } }),
    },
    authHandler: onlyKey ? offerOnlyKey(user, onlyKey) : login.handler,
    readyTimeout,
    ...KEEPALIVE,
    ...(request.debug ? { debug: request.debug } : {}),
  })
  const client = ssh.connection
  if (client && onlyKey) sendSignatureWithKey(client, onlyKey)
  // node-ssh removes its error listener on success, and an unhandled error event ends the process.
  const connection = client ? watchClient(client, sock) : undefined
  const greeting = recordGreeting(sock)
  client?.on('banner', login.recordBanner)
  client?.once('ready', () => stayAliveOnData(client, sock))
  client?.once('handshake', () => {
    stage = 'login'
    greeting.stop()
    // Only the completed handshake verifies that the host has the key that it presented.
    reportAccepted()
    request.onGreeting?.(greeting.parse())
  })
  try {
    await ready
  } catch (error) {
    if (hostKeyProblem) throw new ConnectError(hostKeyProblem)
    if (error instanceof KeyLocked) throw error
    const loginProblem = async (ending: LoginEnding): Promise<ConnectProblem> => ({
      kind: 'login',
      attempt: { ...(await login.attempt()), lacksEd25519: lacksEd25519(greeting.parse()) },
      ending,
      banner: login.banner(),
    })
    throw new ConnectError(
      await classifyHandshakeError(
        error,
        { stage, greeting: greeting.parse() },
        request.timeoutMs,
        loginProblem,
        login.banner(),
      ),
    )
  }
  const lost = connection?.lost()
  if (!connection || lost !== undefined) {
    throw new ConnectError({ kind: 'closed', stage, message: lost ?? 'no connection', preamble: '' })
  }
  return connection
}

/**
 * Returns why a handshake or login failed, from the `level`, `code` and message of ssh2's error.
 * `loginProblem` builds the result for a rejected login, and `banner` is the server's response to that login.
 */
const classifyHandshakeError = async (
  error: unknown,
  { stage, greeting }: { readonly stage: ConnectStage; readonly greeting: Greeting },
  timeoutMs: number,
  loginProblem: (ending: LoginEnding) => Promise<ConnectProblem>,
  banner: string,
): Promise<ConnectProblem> => {
  if (error instanceof ConnectError) return error.problem
  const { message, level, code } = error as Error & { level?: string; code?: string | number }
  if (level === 'client-timeout') return { kind: 'timeout', stage, afterMs: timeoutMs, banner }
  if (level === 'client-authentication') return loginProblem('refused')
  if (level === 'agent') return { kind: 'agent', message }
  if (/no matching/.test(message))
    return {
      kind: 'algorithms',
      message: message.replace(/^Handshake failed: /, ''),
      exchanges: greeting.exchanges,
      lacksChaCha: !(await loadCiphers()),
    }
  if (stage === 'login' && /too many authentication failures/i.test(message)) return loginProblem('too-many')
  // With PAM, sshd sends the reason why an account may not log in, and closes the connection.
  if (stage === 'login' && banner !== '') return loginProblem('closed')
  return {
    kind: 'closed',
    stage,
    message: code === 'ETIMEDOUT' ? 'it closed the connection' : visibleLine(message),
    preamble: stage === 'handshake' ? greeting.preamble : '',
  }
}
