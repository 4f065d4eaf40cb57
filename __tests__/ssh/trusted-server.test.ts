import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { createServer, type Server, type TlsOptions } from 'node:tls'
import { afterEach, beforeAll, describe, expect, it } from 'vitest'
import { verifyServer } from '../../src/ssh/tls.js'
import { localSession } from '../host/local-session.js'
import { testCertificates, type TestCertificates } from './certificates.js'

let certificates: TestCertificates
const servers: Server[] = []
beforeAll(() => {
  certificates = testCertificates()
})
afterEach(() => servers.splice(0).forEach((server) => server.close()))

/** Starts a server that requires a client certificate from the other CA. */
const serving = async (options: TlsOptions = {}): Promise<number> => {
  const server = createServer({
    ...certificates.server,
    ca: certificates.otherCa,
    requestCert: true,
    rejectUnauthorized: true,
    ...options,
  })
  servers.push(server.on('tlsClientError', () => undefined))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}
const ask = (port: number, ca = certificates.ca, address = '127.0.0.1'): Promise<void> =>
  verifyServer(localSession(), { address, port }, ca)

describe("verifying a server's TLS certificate", () => {
  it.each<TlsOptions>([{}, { maxVersion: 'TLSv1.2' }])(
    'accepts a trusted server, whichever clients that server accepts (%j)',
    async (options) => {
      await expect(ask(await serving(options))).resolves.toBeUndefined()
    },
  )

  it('rejects a certificate from another CA', async () => {
    await expect(ask(await serving(), certificates.otherCa)).rejects.toThrow(/certificate/)
  })

  it('rejects a certificate for another name', async () => {
    await expect(ask(await serving({ ...certificates.elsewhere }))).rejects.toThrow(/altnames/)
  })

  it('fails if nothing listens on the port', async () => {
    const port = await serving()
    for (const server of servers.splice(0)) await new Promise((done) => server.close(done))
    await expect(ask(port)).rejects.toThrow(/refused/i)
  })
})
