/** Opens TCP, TLS and HTTP connections from a host, through SSH port forwarding. */

import { once } from 'node:events'
import { Agent as HttpAgent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import { isIP } from 'node:net'
import { Duplex } from 'node:stream'
import { checkServerIdentity, connect as tlsConnect } from 'node:tls'
import type { ClientChannel } from 'ssh2'
import { rejectIfLate } from '../time/abort.js'
import type { Connection } from './connect.js'
import { type HostSession, OpenFailure } from './host-session.js'
import { cachedTlsContext } from './tls.js'

/** PEM texts. */
export interface ForwardedTls {
  /** The authorities that are trusted, and no others. */
  readonly ca: string
  readonly cert?: string
  readonly key?: string
  /** The name or IP address that the server's certificate must have. The default is the address dialled. */
  readonly serverName?: string
}

const OPEN_TIMEOUT_MS = 10_000

/**
 * Creates a keep-alive agent for node:http, or with `tls` for node:https, which connects to `address:port`
 * from the host of `session`. Requests fail with OpenFailure if that port is unreachable, and with node:tls's
 * errors if the certificate is not trusted. Call `destroy()` when done.
 */
export const forwardedAgent = (
  session: Pick<HostSession, 'openTcp'>,
  address: string,
  port: number,
  tls?: ForwardedTls,
): HttpAgent => {
  const agent = tls ? new HttpsAgent({ keepAlive: true }) : new HttpAgent({ keepAlive: true })
  const open = async (): Promise<Duplex> => {
    const stream = await session.openTcp(address, port, OPEN_TIMEOUT_MS)
    return tls ? startTls(stream, address, tls) : withSocketMethods(stream)
  }
  agent.createConnection = (_options, callback) => {
    open().then(
      (stream) => callback?.(null, stream),
      // Node's typings require a stream with the error, but Node reads only the error.
      (error: Error) => (callback as ((error: Error) => void) | undefined)?.(error),
    )
    return undefined
  }
  return agent
}

/** Opens a TLS connection from the host of `session`, and waits for the handshake. Later errors close it. */
export const openForwardedTls = async (
  session: Pick<HostSession, 'openTcp'>,
  address: string,
  port: number,
  tls: ForwardedTls,
): Promise<Duplex> => {
  const stream = startTls(await session.openTcp(address, port, OPEN_TIMEOUT_MS), address, tls).on(
    'error',
    () => {},
  )
  await rejectIfLate(once(stream, 'secureConnect'), OPEN_TIMEOUT_MS).catch((error: unknown) => {
    stream.destroy()
    throw error
  })
  return stream
}

const startTls = (socket: Duplex, address: string, tls: ForwardedTls): Duplex => {
  const { serverName = address } = tls
  return tlsConnect({
    socket,
    secureContext: cachedTlsContext(tls),
    // An IP address is not allowed in SNI (RFC 6066); it is checked against the certificate all the same.
    ...(isIP(serverName) === 0 ? { servername: serverName } : {}),
    checkServerIdentity: (_host, certificate) => checkServerIdentity(serverName, certificate),
    ALPNProtocols: ['http/1.1'],
  })
}

/** Adds the socket methods that node:http calls. Those that mean nothing for a channel do nothing. */
const withSocketMethods = (stream: Duplex): Duplex => {
  let idle: NodeJS.Timeout | undefined
  const itself = () => stream
  const push = stream.push.bind(stream)
  stream.push = (chunk: unknown, encoding?: BufferEncoding) => {
    idle?.refresh()
    return push(chunk, encoding)
  }
  const setIdleTimeout = (ms: number, listener?: () => void): Duplex => {
    clearTimeout(idle)
    if (listener) stream.once('timeout', listener)
    if (ms > 0) {
      idle = setTimeout(() => stream.emit('timeout'), ms)
    }
    return stream
  }
  stream.once('close', () => clearTimeout(idle))
  return Object.assign(stream, {
    setKeepAlive: itself,
    setNoDelay: itself,
    ref: itself,
    unref: itself,
    setTimeout: setIdleTimeout,
    destroySoon: () => stream.end(() => stream.destroy()),
  })
}

export const CONNECTION_LOST = 'the SSH connection is lost'

/** SSH_OPEN_ADMINISTRATIVELY_PROHIBITED (RFC 4254 5.1). */
const PROHIBITED = 1

/** Opens a TCP connection from the far end of `connection`. Rejects with OpenFailure. */
export const openTcpOver = (
  connection: Connection,
  address: string,
  port: number,
  timeoutMs: number,
): Promise<Duplex> =>
  new Promise((resolve, reject) => {
    const lost = connection.lost()
    if (lost !== undefined) return reject(new OpenFailure('failed', `${CONNECTION_LOST}: ${lost}`))
    let isTimedOut = false
    const timer = setTimeout(() => {
      isTimedOut = true
      reject(new OpenFailure('timeout', `no answer within ${timeoutMs} ms`))
    }, timeoutMs)
    connection.client.forwardOut('127.0.0.1', 0, address, port, (error, channel) => {
      clearTimeout(timer)
      if (error) reject(toOpenFailure(error))
      else if (isTimedOut) channel.close()
      else resolve(channelStream(channel, connection))
    })
  })

const toOpenFailure = (error: Error & { reason?: unknown }): OpenFailure => {
  const reason = error.message.replace(/^\(SSH\) Channel open failure: /, '')
  if (error.reason === PROHIBITED) return new OpenFailure('prohibited', reason)
  return new OpenFailure(/connection refused/i.test(reason) ? 'refused' : 'failed', reason)
}

/**
 * Wraps a channel in a stream that follows Node's rules. ssh2's own stream never calls back writes after its
 * end, emits no close when destroyed, and ends without an error on a lost connection.
 */
const channelStream = (channel: ClientChannel, connection: Connection): Duplex => {
  let stopListening = (): void => {}
  const stream = new Duplex({
    // Like net.Socket, the stream ends its own side when the other side ends.
    allowHalfOpen: false,
    read: () => void channel.resume(),
    write: (chunk: Buffer, _encoding, done) => void channel.write(chunk, done),
    final: (done) => {
      channel.end()
      done()
    },
    destroy: (error, done) => {
      stopListening()
      channel.close()
      channel.resume()
      done(error)
    },
  })
  stopListening = connection.onLost((reason) => stream.destroy(new Error(`${CONNECTION_LOST}: ${reason}`)))
  channel.on('data', (chunk: Buffer) => {
    if (!stream.destroyed && !stream.push(chunk)) channel.pause()
  })
  channel.on('end', () => !stream.destroyed && connection.lost() === undefined && stream.push(null))
  channel.on('close', () => {
    // The owner must be able to read the remaining data first.
    if (stream.readableEnded) stream.destroy()
    else stream.once('end', () => stream.destroy())
  })
  channel.on('error', (error: Error) => stream.destroy(error))
  // The stream may break before its new owner listens.
  stream.on('error', () => {})
  if (/^20\.[0-7]\./.test(process.versions.node)) stream.once('close', () => ignoreLateWrites(stream))
  return stream
}

/**
 * node:tls may still write to or end a stream that has closed. Early Node 20 then crashes in the callback, on
 * a handle that it has released. Later releases skip these calls (js_stream_socket.js, kPendingClose).
 */
const ignoreLateWrites = (stream: Duplex): void => {
  stream.write = () => false
  stream.end = () => stream
}
