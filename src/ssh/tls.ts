/** Tests a member's TLS port from its host: the served certificate, and whether it accepts a client's. */

import { request } from 'node:https'
import { isIP } from 'node:net'
import { checkServerIdentity, connect, createSecureContext, type SecureContext } from 'node:tls'
import { NoAnswer } from '../failure.js'
import type { HostSession } from './host-session.js'
import { withTrustAnchors } from './trust-anchors.js'

/** The time limit for opening a connection, and again for the exchange on it. */
const TIMEOUT_MS = 5000

/** A TLS client's certificate, key and trusted CAs, as PEM. */
export interface TlsClient {
  readonly cert: string
  readonly key: string
  /** The CA that must have certified the server for its address. Without it, any server is accepted. */
  readonly ca?: string
}

/**
 * Returns the status of a GET over a new TLS connection from the host of `session`. Verifies the server only
 * with `ca`. Only a response confirms that the client's certificate is accepted, because TLS 1.3 rejects a
 * certificate after the handshake. Rejects on any error.
 */
export const httpsStatus = async (
  session: Pick<HostSession, 'openTcp'>,
  { address, port, path }: { readonly address: string; readonly port: number; readonly path: string },
  { cert, key, ca }: TlsClient,
): Promise<number> => {
  const stream = await session.openTcp(address, port, TIMEOUT_MS)
  const socket = connect({
    socket: stream,
    cert,
    key,
    ALPNProtocols: ['http/1.1'],
    // An IP address is not allowed in SNI (RFC 6066); it is checked against the certificate all the same.
    ...(isIP(address) === 0 ? { servername: address } : {}),
    ...(ca === undefined
      ? { rejectUnauthorized: false }
      : {
          ca: withTrustAnchors(ca),
          checkServerIdentity: (_host, certificate) => checkServerIdentity(address, certificate),
        }),
  })
  try {
    return await new Promise<number>((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new NoAnswer(`no answer at ${address}:${port} within ${TIMEOUT_MS / 1000} s`)),
        TIMEOUT_MS,
      )
      socket.once('close', () => {
        clearTimeout(timer)
        reject(new Error(`${address}:${port} closed the connection`))
      })
      socket.on('error', reject)
      const call = request({ path, headers: { Host: `${address}:${port}` }, createConnection: () => socket })
      call.on('error', reject)
      call.once('response', (response) => {
        resolve(response.statusCode ?? 0)
        response.resume()
      })
      call.end()
    })
  } finally {
    socket.destroy()
    stream.destroy()
  }
}

/** The PEM texts for a TLS context. */
interface TlsMaterial {
  readonly ca: string | never[]
  readonly cert?: string
  readonly key?: string
}

const contexts = new WeakMap<TlsMaterial, SecureContext>()

/**
 * Returns the TLS context for `material`, created once for each such object: parsing its PEM texts takes
 * longer than a handshake.
 */
export const cachedTlsContext = (material: TlsMaterial): SecureContext => {
  const cached = contexts.get(material)
  if (cached) return cached
  const { ca, cert, key } = material
  const context = createSecureContext({ ca: typeof ca === 'string' ? withTrustAnchors(ca) : ca, cert, key })
  contexts.set(material, context)
  return context
}

const SERIAL_TIMEOUT_MS = 5000
const NO_TRUST = { ca: [] }

/** Checks for the TLS alert "internal error" (80). Go sends it if its key does not match its certificate. */
export const isInternalErrorAlert = (error: unknown): boolean =>
  error instanceof Error && /alert internal error|SSL alert number 80/.test(error.message)

/**
 * Returns the serial number of the certificate that `address:port` serves to the host of `session`, in
 * lower-case hex without leading zeros. Verifies nothing and sends no request. Rejects with OpenFailure or
 * node:tls's error.
 */
export const servedSerial = async (
  session: Pick<HostSession, 'openTcp'>,
  address: string,
  port: number,
): Promise<string> => {
  const stream = await session.openTcp(address, port, SERIAL_TIMEOUT_MS)
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`no TLS handshake at ${address}:${port} within ${SERIAL_TIMEOUT_MS} ms`)),
      SERIAL_TIMEOUT_MS,
    )
    const peerSerial = (): string => socket.getPeerX509Certificate()?.serialNumber ?? ''
    const done = (serial: string): void => resolve(serial.toLowerCase().replace(/^0+/, ''))
    // The serial is only compared, so no CA is needed, and loading Node's own CAs would be slow.
    const socket = connect(
      { socket: stream, rejectUnauthorized: false, secureContext: cachedTlsContext(NO_TRUST) },
      () => {
        done(peerSerial())
        socket.destroy()
      },
    )
    // Before TLS 1.3, a server that requires a client certificate aborts after showing its own.
    socket.on('error', (error) => {
      // The socket returns the peer's certificate only once.
      const serial = peerSerial()
      if (serial === '') reject(error)
      else done(serial)
    })
    socket.once('close', () => clearTimeout(timer))
  }).finally(() => stream.destroy()) as Promise<string>
}

/**
 * Connects from the host of `session` to `address:port`, and verifies that the server's certificate is from
 * `ca` and for that address. Offers no client certificate, so any TLS alert but "internal error" counts as
 * success. Rejects with OpenFailure or node:tls's error.
 */
export const verifyServer = async (
  session: Pick<HostSession, 'openTcp'>,
  { address, port }: { readonly address: string; readonly port: number },
  ca: string,
): Promise<void> => {
  const stream = await session.openTcp(address, port, TIMEOUT_MS)
  return new Promise<void>((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`no TLS handshake at ${address}:${port} within ${TIMEOUT_MS} ms`)),
      TIMEOUT_MS,
    )
    const options = {
      socket: stream,
      ca: withTrustAnchors(ca),
      ALPNProtocols: ['http/1.1'],
      // An IP address is not allowed in SNI (RFC 6066); it is checked against the certificate all the same.
      ...(isIP(address) === 0 ? { servername: address } : {}),
      checkServerIdentity: (_host: string, certificate: Parameters<typeof checkServerIdentity>[1]) =>
        checkServerIdentity(address, certificate),
    }
    const socket = connect(options, () => {
      resolve()
      socket.destroy()
    })
    socket.on('error', (error) => {
      if (isAlert(error) && !isInternalErrorAlert(error)) resolve()
      else reject(error)
    })
    socket.once('close', () => {
      clearTimeout(timer)
      reject(new Error(`${address}:${port} closed the connection`))
    })
  }).finally(() => stream.destroy())
}

const isAlert = (error: Error): boolean => /SSL alert number \d+|tlsv1\d? alert/.test(error.message)
