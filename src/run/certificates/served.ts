import type { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { connect, type SecureContextOptions } from 'node:tls'
import { bareHost, portOf } from '../../cluster/member.js'
import { isTrustedBy } from '../../pki/trust.js'
import { withTrustAnchors } from '../../ssh/trust-anchors.js'

const HANDSHAKE_MS = 2000

/**
 * Returns the certificate chain that an endpoint presents, as PEM. Returns an empty string for plain
 * HTTP, if there is no handshake in time, and for a chain that is not from `ca`. It may have expired.
 * Never rejects.
 */
export const certificateAtEndpoint = (
  endpoint: string,
  client: SecureContextOptions & { readonly ca: string },
): Promise<string> =>
  new Promise<string>((resolve) => {
    const url = new URL(endpoint)
    if (url.protocol !== 'https:') return resolve('')
    const host = bareHost(url.hostname)
    const socket = connect({
      ...client,
      ca: withTrustAnchors(client.ca),
      // Nothing is sent on this connection, and the issuer is checked below.
      rejectUnauthorized: false,
      host,
      port: portOf(url),
      ...(isIP(host) === 0 && { servername: host }),
    })
    socket.setTimeout(HANDSHAKE_MS, () => socket.destroy())
    socket.once('secureConnect', () => {
      const chain = chainAsPem(socket.getPeerX509Certificate())
      resolve(socket.authorized || isTrustedBy(chain, client.ca) ? chain : '')
      socket.end().resume()
    })
    socket.on('error', () => resolve('')).once('close', () => resolve(''))
  }).catch(() => '')

const chainAsPem = (certificate: X509Certificate | undefined): string =>
  certificate ? certificate.toString() + chainAsPem(certificate.issuerCertificate) : ''
