import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer, get } from 'node:https'
import { type AddressInfo, connect } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { certificateAtEndpoint } from '../../src/run/certificates/served.js'
import { connectToEndpoint, endpointAgent } from '../../src/runner/endpoint-connection.js'
import { forwardedAgent, openForwardedTls } from '../../src/ssh/forward.js'
import { httpsStatus, verifyServer } from '../../src/ssh/tls.js'
import { withTrustAnchors } from '../../src/ssh/trust-anchors.js'
import { type CaOptions, makeCa, type TestCa } from '../pki/openssl.js'

const address = '127.0.0.1'
const session = { openTcp: async (host: string, port: number) => connect(port, host) }
const root = makeCa({ subject: '/CN=root' })
const intermediate = (options: CaOptions = {}): TestCa =>
  makeCa({ subject: '/CN=intermediate', issuer: root, ...options })
const restricted = (extension: string): TestCa =>
  intermediate({ extensions: ['basicConstraints=critical,CA:TRUE', extension] })
const pairFrom = (issuer: TestCa, ip = address, days = 10) => {
  const { certPem, keyPem } = makeCa({
    subject: '/CN=etcd',
    issuer,
    days,
    extensions: [`subjectAltName=IP:${ip}`],
  })
  return { cert: certPem + issuer.certPem, key: keyPem }
}
const ours = intermediate()
const pair = pairFrom(ours)

const serve = async (served: typeof pair): Promise<number> => {
  const server = createServer(served, (_, response) => response.end()).listen(0, address)
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}

const servedBy = (ca: TestCa) => [ca, pairFrom(ca)] as const
const REJECTED = [
  ['a sibling CA', ours, pairFrom(intermediate({ subject: '/CN=sibling' })), /issuer/],
  ['another key with the same CA name', ours, pairFrom(intermediate()), /issuer|signature/],
  ['the root itself', ours, pairFrom(root), /self.signed/],
  ['another address', ours, pairFrom(ours, '127.0.0.2'), /altnames/],
  ['an expired certificate', ours, pairFrom(ours, address, 0), /expired/],
  ['an expired CA', ...servedBy(intermediate({ days: 0 })), /issuer|expired/],
  ['a CA for clients only', ...servedBy(restricted('extendedKeyUsage=clientAuth')), /issuer|purpose/],
  [
    'a violated name constraint',
    ...servedBy(restricted('nameConstraints=permitted;IP:10.0.0.0/255.0.0.0')),
    /subtree/,
  ],
  [
    'an issuer that is not a CA',
    ...servedBy(intermediate({ extensions: ['basicConstraints=CA:FALSE'] })),
    /issuer|purpose|invalid CA/,
  ],
] as const

describe.each<[string, (port: number, ca: string) => Promise<unknown>]>([
  ['httpsStatus', (port, ca) => httpsStatus(session, { address, port, path: '/' }, { ...pair, ca })],
  ['verifyServer', (port, ca) => verifyServer(session, { address, port }, ca)],
  [
    'openForwardedTls',
    async (port, ca) => (await openForwardedTls(session, address, port, { ca })).destroy(),
  ],
  [
    'connectToEndpoint',
    async (port, ca) =>
      (await connectToEndpoint(`https://${address}:${port}`, { ca: withTrustAnchors(ca) })).destroy(),
  ],
  [
    'endpointAgent',
    async (port, ca) => {
      const agent = endpointAgent(`https://${address}:${port}`, { ca: withTrustAnchors(ca) })
      onTestFinished(() => agent.destroy())
      const [response] = (await once(get({ host: address, port, agent }), 'response')) as [IncomingMessage]
      return once(response.resume(), 'end')
    },
  ],
  [
    'forwardedAgent',
    async (port, ca) => {
      const agent = forwardedAgent(session, address, port, { ca })
      onTestFinished(() => agent.destroy())
      const [response] = (await once(get({ host: address, port, agent }), 'response')) as [IncomingMessage]
      return once(response.resume(), 'end')
    },
  ],
])('%s, trusting only an intermediate CA,', (_, ask) => {
  it('accepts a certificate from that CA', async () => {
    await expect(ask(await serve(pair), ours.certPem).then(() => 'accepted')).resolves.toBe('accepted')
  })

  it.each(REJECTED)('rejects the server in the case of %s', async (_name, ca, served, reason) => {
    await expect(ask(await serve(served), ca.certPem)).rejects.toThrow(reason)
  })
})

it.each([
  ['intermediate', ours],
  ['root', root],
])("an endpoint's whole certificate chain is read if the %s CA is trusted", async (_, { certPem }) => {
  const endpoint = `https://${address}:${await serve(pair)}`
  expect(await certificateAtEndpoint(endpoint, { ca: certPem })).toBe(pair.cert)
})

it("an endpoint's expired certificate chain is still read, unless another CA has issued it", async () => {
  const expired = pairFrom(ours, address, 0)
  const endpoint = `https://${address}:${await serve(expired)}`
  expect(await certificateAtEndpoint(endpoint, { ca: ours.certPem })).toBe(expired.cert)
  expect(await certificateAtEndpoint(endpoint, { ca: intermediate().certPem })).toBe('')
})
