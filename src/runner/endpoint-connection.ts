import { Agent as HttpAgent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import { connect, isIP, type Socket } from 'node:net'
import { connect as connectTls, type SecureContextOptions } from 'node:tls'
import { bareHost, isPlainUrl, portOf } from '../cluster/member.js'

const CONNECT_MS = 2000

/** Connects from the runner to a client URL. With https, it resolves with a TLSSocket after the handshake. */
export const connectToEndpoint = (endpoint: string, client: SecureContextOptions): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const url = new URL(endpoint)
    const [host, port] = [bareHost(url.hostname), portOf(url)]
    const ready = (): void => resolve(socket.setTimeout(0).setNoDelay())
    const socket: Socket = isPlainUrl(endpoint)
      ? connect({ host, port }, ready)
      : connectTls({ ...client, host, port, ...(isIP(host) === 0 && { servername: host }) }, ready)
    socket.setTimeout(CONNECT_MS, () => socket.destroy(new Error(`no connection within ${CONNECT_MS} ms`)))
    socket.on('error', reject)
  })

/** Returns an agent that keeps its connections to a client URL open until it is destroyed. */
export const endpointAgent = (endpoint: string, client: SecureContextOptions): HttpAgent =>
  isPlainUrl(endpoint) ? new HttpAgent({ keepAlive: true }) : new HttpsAgent({ keepAlive: true, ...client })
