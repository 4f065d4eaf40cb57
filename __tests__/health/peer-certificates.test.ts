import { describe, expect, it } from 'vitest'
import type { MemberPems } from '../../src/cluster/paths.js'
import type { TargetCertificates } from '../../src/cluster/target.js'
import { findingMessage } from '../../src/health/finding.js'
import type { MemberReadings } from '../../src/health/readings.js'
import { good, nameOf, unhealthy } from '../cluster/answers.fixture.js'
import { makeCa } from '../pki/openssl.js'
import { verdictOn } from './readings.fixture.js'

const [ca, otherCa] = [makeCa(), makeCa({ subject: '/CN=other' })]
const ADDRESSES = good.endpoints.map(({ endpoint }) => `IP:${new URL(endpoint).hostname}`).join()

const leaf = (usages: string, issuer = ca, subject = '/CN=etcd'): string =>
  makeCa({
    subject,
    issuer,
    days: 100,
    extensions: ['basicConstraints=CA:FALSE', `extendedKeyUsage=${usages}`, `subjectAltName=${ADDRESSES}`],
  }).certPem
const BOTH = 'serverAuth,clientAuth'
const [VALID, SERVER_ONLY] = [leaf(BOTH), leaf('serverAuth')]

const SETTINGS = {
  'listen-peer-urls': 'https://0.0.0.0:2380',
  'cert-file': '/etcd.pem',
  'peer-cert-file': '/etcd.pem',
  'trusted-ca-file': '/ca.pem',
  'peer-trusted-ca-file': '/ca.pem',
}

const memberWith = (certificate: string, flags = {}, more: Partial<MemberPems> = {}): MemberReadings => ({
  certificates: { ok: true, value: { certificate, ca: ca.certPem, ...more } },
  settings: Object.entries({ ...SETTINGS, ...flags }).map(([name, value]) => ({ name, value })),
})

const withPeerFile = (certificate: string, peer: string, flags = {}, peerCa = ca.certPem): MemberReadings =>
  memberWith(
    certificate,
    { 'peer-cert-file': '/peer.pem', ...flags },
    { peer: { certificate: peer, ca: peerCa } },
  )

const findingsOn = (members: readonly MemberReadings[], answers = good) => {
  const renewal = { now: new Date(), inputs: { caPem: '', renewBeforeMs: 0 } as TargetCertificates }
  return verdictOn({ members, certificateCheck: renewal }, answers).findings
}

describe("a certificate that the member's peers reject", () => {
  it('is a warning with the cause and the advice to deploy while the member serves', () => {
    const findings = findingsOn([memberWith(VALID), memberWith(VALID), memberWith(SERVER_ONLY)])
    expect(findings).toMatchObject([{ kind: 'certificates', severity: 'warning', members: [nameOf(2)] }])
    expect(findingMessage(findings[0]!)).toBe(
      `${nameOf(2)} has a certificate that its peers reject on new connections (it lacks the extended key usage clientAuth): do not restart the member; run the deploy operation with ca-cert and ca-key, which issues a new one`,
    )
  })

  it('is the cause of an outage, and its advice replaces that of the symptoms', () => {
    const endpoints = good.endpoints.map((one) => unhealthy(one, 'context deadline exceeded', 'broken pipe'))
    const findings = findingsOn(Array(3).fill(memberWith(SERVER_ONLY)), { ...good, endpoints })
    expect(findings[0]).toMatchObject({ kind: 'certificates', severity: 'error', isRootCause: true })
    const advice = findings.filter(({ members }) => members.length > 0).map(({ next }) => next)
    expect([...new Set(advice)]).toEqual([expect.stringContaining('run the deploy operation')])
  })

  const ALLOWS = { 'peer-cert-allowed-cn': 'etcd' }
  it.each([
    [leaf('clientAuth'), /lacks the extended key usage serverAuth.*deploy/],
    [leaf(BOTH, otherCa), /issued by CN=other, which is not among the trusted.*adopted/],
    [leaf(BOTH, ca, '/CN=web'), /common name that --peer-cert-allowed-cn.*adopted/],
  ])('is found in a separate peer certificate (%#)', (pem, message) => {
    const members = [VALID, VALID, pem].map((peer) => withPeerFile(VALID, peer, ALLOWS))
    expect(findingsOn(members).map(findingMessage)).toEqual([expect.stringMatching(message)])
  })
})

it.each([
  ['it has a separate peer certificate', withPeerFile(SERVER_ONLY, VALID)],
  ['it dials its peers with another one', memberWith(SERVER_ONLY, { 'peer-client-cert-file': '/c.pem' })],
  ['its peers verify no certificates', withPeerFile(VALID, SERVER_ONLY, { 'peer-trusted-ca-file': '' }, '')],
  ['no port has a CA', memberWith(SERVER_ONLY, { 'trusted-ca-file': '', 'peer-trusted-ca-file': '' })],
  ['its peers use plain HTTP', memberWith(SERVER_ONLY, { 'listen-peer-urls': 'http://0.0.0.0:2380' })],
  ['its peers use auto-TLS', memberWith(SERVER_ONLY, { 'peer-cert-file': '', 'peer-auto-tls': 'true' })],
  ['its settings are unknown', { ...memberWith(SERVER_ONLY), settings: undefined }],
])('a certificate with only serverAuth is no finding if %s', (_, member) =>
  expect(findingsOn([member, member, member])).toEqual([]),
)
