/**
 * A gRPC client that logs in once and keeps its token. etcdctl logs in for every command, twice for some, and
 * each login costs the member a bcrypt comparison and a raft entry. An etcdctl that is older than the member
 * also drops the fields that it does not know. The JSON gateway is no alternative: it can be disabled, and it
 * rejects client certificates that have a common name.
 */
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from 'node:http2'
import { connect as connectTcp, isIP, Socket } from 'node:net'
import { unescape } from 'node:querystring'
import type { Duplex } from 'node:stream'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import type { EtcdLogin } from '../cluster/auth/access.js'
import { bareHost, isPlainUrl, portOf } from '../cluster/member.js'
import {
  authenticationRefusal,
  DEADLINE_EXCEEDED,
  type HealthEntry,
  ALARM_LIST_ERROR,
} from '../cluster/status/answers.js'
import { alarmEntries, asString, type Fields } from '../etcd/api/replies.js'
import {
  ALARMS_RPC,
  authenticateRpc,
  decodeMessage,
  READ_RPC,
  type Rpc,
  STATUS_RPC,
} from '../etcd/api/rpc.js'
import { healthError } from '../health/state.js'
import type { HostSession } from '../ssh/host-session.js'

/** An error that etcd returned, or a timeout. Any other error is a connection error. */
export class RpcError extends Error {
  readonly failedAt: HealthEntry['failedAt']

  constructor(message: string, failedAt?: HealthEntry['failedAt']) {
    super(message)
    this.failedAt = failedAt
  }
}

/** Each call opens a new connection. `timeoutMs` applies to the connection, the login and each request. */
export interface TokenClient {
  /**
   * Makes the requests of `etcdctl endpoint health`. Absent without a login, because etcdctl gives the best
   * explanation of why an etcd client cannot connect.
   */
  health?(timeoutMs: number): Promise<HealthEntry>
  call(rpc: Rpc, timeoutMs: number): Promise<Fields>
  /** Makes several requests over one connection. Repeats `action` if it rejects because of the token. */
  withConnection<T>(timeoutMs: number, action: (send: Send) => Promise<T>): Promise<T>
}

type Send = (rpc: Rpc) => Promise<Fields>

/** Connects from this machine, or from the host `via` through SSH forwarding. */
export const tokenClient = (
  endpoint: string,
  tls: ConnectionOptions,
  login?: EtcdLogin,
  via?: Pick<HostSession, 'openTcp'>,
): TokenClient => {
  let token: Promise<string> | undefined
  const withConnection: TokenClient['withConnection'] = async (timeoutMs, action) => {
    const tunnel = await via?.openTcp(bareHost(new URL(endpoint).hostname), portOf(endpoint), timeoutMs)
    try {
      return await useAndClose(await openHttp2(endpoint, tls, timeoutMs, tunnel), timeoutMs, action)
    } finally {
      tunnel?.destroy()
    }
  }
  const useAndClose = async <T>(
    session: ClientHttp2Session,
    timeoutMs: number,
    action: (send: Send) => Promise<T>,
  ): Promise<T> => {
    const logIn = (): Promise<string> =>
      (token ??= requestToken(session, login, timeoutMs).catch((error: unknown) => {
        // Cache only the error of a wrong password. Other errors, as during an election, may be temporary.
        if (refusalCauseOf(error) !== 'password') token = undefined
        throw error
      }))
    const runWithToken = (value: string): Promise<T> =>
      action((rpc) => sendRpc(session, rpc, value, timeoutMs))
    try {
      const usedToken = logIn()
      return await runWithToken(await usedToken).catch(async (error: unknown) => {
        // Tokens expire, and a member forgets them when it restarts.
        if (refusalCauseOf(error) !== 'token') throw error
        if (token === usedToken) token = undefined
        return runWithToken(await logIn())
      })
    } finally {
      session.destroy()
    }
  }
  const health = async (timeoutMs: number): Promise<HealthEntry> => {
    try {
      return await withConnection(timeoutMs, (send) => checkReadAndAlarms(endpoint, send))
    } catch (error) {
      if (!(error instanceof RpcError)) throw error
      const { message, failedAt } = error
      return { endpoint, healthy: false, took: '', tookMs: undefined, error: message, cause: '', failedAt }
    }
  }
  const call: TokenClient['call'] = (rpc, timeoutMs) => withConnection(timeoutMs, (send) => send(rpc))
  return { call, withConnection, ...(login && { health }) }
}

/** Opens a connection, and returns its error worded like a Go error. Empty if it opens or times out. */
export const connectionError = (client: TokenClient, timeoutMs: number): Promise<string> =>
  client.call(STATUS_RPC, timeoutMs).then(
    () => '',
    ({ code, syscall, reason, message }: NodeJS.ErrnoException & { reason?: string }) => {
      if (code === undefined || code.startsWith('ERR_HTTP2')) return ''
      return syscall || code === 'ECONNRESET' ? message : `tls: ${reason ?? message}`
    },
  )

const refusalCauseOf = (error: unknown): string | undefined =>
  error instanceof RpcError ? authenticationRefusal(error.message)?.cause : undefined

/** Follows etcdctl/ctlv3/command/ep_command.go, where a read that is denied has still gone through raft. */
const checkReadAndAlarms = async (endpoint: string, send: Send): Promise<HealthEntry> => {
  const began = performance.now()
  await send(READ_RPC).catch((error: unknown) => {
    if (refusalCauseOf(error) !== 'no-role') throw error
  })
  const tookMs = Number((performance.now() - began).toFixed(6))
  const value = { endpoint, healthy: true, took: `${tookMs}ms`, tookMs, error: '', cause: '' }
  const error = await send(ALARMS_RPC).then(
    (reply) => healthError({ ok: true, value }, alarmEntries(reply)),
    (failure: unknown) => {
      if (failure instanceof RpcError && failure.message.endsWith(DEADLINE_EXCEEDED)) return ALARM_LIST_ERROR
      throw failure
    },
  )
  return { ...value, healthy: error === '', error }
}

/** The token is empty without a login, or if authentication is disabled (client/v3/client.go, getToken). */
const requestToken = async (
  session: ClientHttp2Session,
  login: EtcdLogin | undefined,
  timeoutMs: number,
): Promise<string> => {
  if (login === undefined) return ''
  const { user, password } = login
  try {
    return asString((await sendRpc(session, authenticateRpc(user, password()), '', timeoutMs))['token'])
  } catch (error) {
    if (!(error instanceof RpcError)) throw error
    if (error.message.endsWith('authentication is not enabled')) return ''
    // The health rules recognize a slow login by the bare error, which is what etcdctl prints.
    throw new RpcError(error.message.endsWith(DEADLINE_EXCEEDED) ? DEADLINE_EXCEEDED : error.message, 'login')
  }
}

const openHttp2 = (
  endpoint: string,
  tls: ConnectionOptions,
  timeoutMs: number,
  tunnel: Duplex | undefined,
): Promise<ClientHttp2Session> =>
  new Promise((resolve, reject) => {
    const url = new URL(endpoint)
    const address = { host: bareHost(url.hostname), port: portOf(url) }
    // An IP address is not allowed in SNI (RFC 6066). The certificate is still checked against it.
    const name = isIP(address.host) === 0 && { servername: address.host }
    const socket = isPlainUrl(endpoint)
      ? (tunnel ?? connectTcp(address))
      : connectTls({ ...tls, ...address, ...name, socket: tunnel, ALPNProtocols: ['h2'] })
    const session = connect(url, { createConnection: () => socket })
    const fail = (error: Error): void => {
      clearTimeout(timer)
      reject(error)
      // A session only ends its socket, which a frozen member would keep open.
      socket.destroy()
    }
    const timer = setTimeout(
      () => fail(new RpcError(`no connection: ${DEADLINE_EXCEEDED}`, 'connection')),
      timeoutMs,
    )
    session.on('error', fail).once('close', () => fail(new Error('the connection was closed')))
    session.once('remoteSettings', () => {
      clearTimeout(timer)
      // From here on, the timer of each request keeps the process alive.
      if (socket instanceof Socket) socket.unref()
      resolve(session)
    })
  })

/** A gRPC message is preceded by a compression flag and its length. */
const PREFIX_BYTES = 5
const MAX_REPLY_BYTES = 4 * 1024 * 1024

const sendRpc = async (
  session: ClientHttp2Session,
  { method, request, reply }: Rpc,
  token: string,
  timeoutMs: number,
): Promise<Fields> => {
  const stream = session.request({
    ':method': 'POST',
    ':path': `/etcdserverpb.${method}`,
    'content-type': 'application/grpc',
    te: 'trailers',
    ...(token !== '' && { token }),
  })
  const headers: IncomingHttpHeaders = {}
  for (const event of ['response', 'trailers'])
    stream.once(event, (more: IncomingHttpHeaders) => Object.assign(headers, more))
  const prefix = Buffer.alloc(PREFIX_BYTES)
  prefix.writeUInt32BE(request.length, 1)
  stream.end(Buffer.concat([prefix, request]))
  const timer = setTimeout(() => stream.destroy(new RpcError(`${method}: ${DEADLINE_EXCEEDED}`)), timeoutMs)
  const chunks: Buffer[] = []
  let size = 0
  try {
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      chunks.push(chunk)
      size += chunk.length
      if (size > MAX_REPLY_BYTES) throw new Error('the reply is too large')
    }
  } finally {
    clearTimeout(timer)
  }
  const { 'grpc-status': status, 'grpc-message': message } = headers
  if (status === undefined) throw new Error('the reply has no gRPC status')
  if (status !== '0') throw new RpcError(unescape(String(message || `gRPC status ${String(status)}`)))
  return decodeMessage(Buffer.concat(chunks).subarray(PREFIX_BYTES), reply)
}
