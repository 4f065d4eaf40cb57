import type { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:tls'
import { CLIENT_PORT, type ClientTls } from '../support/member-gateway.js'

/** Returns the certificate that each member serves. Rejects if the client does not trust one. */
export const servedCertificates = (
  addresses: readonly string[],
  tls: ClientTls,
): Promise<readonly X509Certificate[]> =>
  Promise.all(
    addresses.map(async (host) => {
      const socket = connect({ host, port: CLIENT_PORT, ...tls })
      await once(socket, 'secureConnect')
      const certificate = socket.getPeerX509Certificate()!
      socket.destroy()
      return certificate
    }),
  )
