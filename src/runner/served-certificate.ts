import type { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { connect, type SecureContextOptions } from 'node:tls'
import { bareHost, portOf } from '../cluster/member.js'

const HANDSHAKE_MS = 2000

/**
 * Returns the certificate chain that an endpoint presents, as PEM. Returns an empty string for plain
 * HTTP, and if there is no trusted handshake in time. Never rejects.
 */
export const certificateAtEndpoint = (endpoint: string, client: SecureContextOptions): Promise<string> =>
  new Promise<string>((resolve) => {
    const url = new URL(endpoint)
    if (url.protocol !== 'https:') return resolve('')
    const host = bareHost(url.hostname)
    const socket = connect({
      ...client,
      host,
      port: portOf(url),
      ...(isIP(host) === 0 && { servername: host }),
    })
    socket.setTimeout(HANDSHAKE_MS, () => socket.destroy())
    socket.once('secureConnect', () => {
      resolve(chainAsPem(socket.getPeerX509Certificate()))
      socket.end().resume()
    })
    socket.on('error', () => resolve('')).once('close', () => resolve(''))
  }).catch(() => '')

const chainAsPem = (certificate: X509Certificate | undefined): string =>
  certificate ? certificate.toString() + chainAsPem(certificate.issuerCertificate) : ''
