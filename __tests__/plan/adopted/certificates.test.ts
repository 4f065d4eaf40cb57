import { expect, it } from 'vitest'
import type { DesiredCertificates, RetainedInput } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { adoptedRenewal, withPredictedRenewal } from '../../../src/plan/adopted/certificates.js'
import { makeCa } from '../../pki/openssl.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'

const leaf = (usage: string, issuer = w.testCa, names = 'DNS:a,IP:10.0.0.1'): string =>
  makeCa({
    key: 'P-256',
    subject: '/O=them/CN=a',
    issuer,
    days: 100,
    extensions: ['basicConstraints=CA:FALSE', `extendedKeyUsage=${usage}`, `subjectAltName=${names}`],
  }).certPem
const [SERVER, PEER] = [leaf('serverAuth'), leaf('serverAuth,clientAuth')]

const hostWith = (
  peer = PEER,
  peerCaPem = w.testCa.certPem,
  keyPath = '/peer.key',
  mode = '600',
): HostObserved => {
  const file = (path: string, text = '') => ({ path, mode, owner: 'etcd', text })
  return {
    ...w.runningHost(w.members[0]!),
    adopted: {
      layout: w.desired.layout,
      units: [],
      program: { path: '', version: '' },
      override: {},
      peerCaPem,
    },
    files: {
      ca: file('/ca.crt', w.testCa.certPem),
      serverCertificate: file('/server.crt', SERVER),
      serverKey: file('/server.key'),
      peerCertificate: file('/peer.crt', peer),
      peerKey: file(keyPath),
    },
  }
}

const decide = (
  given: Partial<DesiredCertificates>,
  host = hostWith(),
  others: HostObserved[] = [],
  mode: 'plan' | 'do' = 'do',
) => {
  const { issuerPem, ...certificates } = w.desired.certificates
  const leftOut = (['sans', 'subject', 'key', 'mode'] as const)
    .filter((name) => !(name in given))
    .map((name): RetainedInput => `certificate-${name}`)
  const desired = { ...w.desired, mode, unsetInputs: leftOut, certificates: { ...certificates, ...given } }
  return adoptedRenewal(desired, host, [host, ...others], new Date())
}
const SIGNS = { issuerPem: w.testCa.certPem }
const DUE = { renewBeforeMs: 200 * 86_400_000 }
const NOTHING = { pairs: [], renewalReasons: [], findings: [], notes: [], warnings: [] }
const timeless = (texts: readonly string[]) =>
  texts.map((text) => text.replace(/in \d+ days, at [^,]+/, 'soon'))

it("a deploy does not renew an adopted cluster's certificates that are not due, even with the CA key", () =>
  expect(decide(SIGNS)).toEqual(NOTHING))

it('a deploy that cannot sign certificates only warns about an adopted certificate that is due', () => {
  const { warnings, ...rest } = decide(DUE, hostWith(), [], 'plan')
  expect({ ...rest, warnings: [] }).toEqual(NOTHING)
  expect(timeless(warnings)).toMatchInlineSnapshot(`
    [
      "/server.crt expires soon, and is not renewed, because this run cannot sign; set ca-key or ca-sign-command",
      "/peer.crt expires soon, and is not renewed, because this run cannot sign; set ca-key or ca-sign-command",
    ]
  `)
})

it('a deploy renews due adopted certificates once, and keeps their subject, names, key type and usages', () => {
  const same = {
    subject: [
      ['O', 'them'],
      ['CN', 'a'],
    ],
    sans: { dns: ['a'], ips: ['10.0.0.1'] },
    key: 'ecdsa-p256',
  }
  expect(decide({ ...SIGNS, ...DUE }).pairs.map(({ request }) => request)).toEqual([
    { ...same, usages: ['serverAuth'] },
    { ...same, usages: ['serverAuth', 'clientAuth'] },
  ])
  const host = hostWith()
  expect(decide({ ...SIGNS, ...DUE }, { ...host, files: withPredictedRenewal(host.files) })).toEqual(NOTHING)
})

it.each<[Partial<DesiredCertificates>, object]>([
  [{ sans: ['b'] }, { sans: { dns: ['a', 'b'] } }],
  [{ key: 'rsa-3072' }, { key: 'rsa-3072' }],
  [{ subject: [['CN', 'b']] }, { subject: [['CN', 'b']] }],
])("an adopted cluster's certificates are reissued to match the certificate input %j", (given, request) =>
  expect(decide({ ...SIGNS, ...given }).pairs).toMatchObject([{ request }, { request }]),
)

it('plan shows a requested change of adopted certificates without the CA key', () =>
  expect(decide({ sans: ['b'] }, hostWith(), [], 'plan').pairs).toHaveLength(2))

it('shared and world-readable keys cause a warning, and each member gets its own key on request', () => {
  const host = hostWith(PEER, undefined, undefined, '644')
  const others = [{ ...host, member: 'other' }]
  expect(decide(SIGNS, host, others).warnings.slice(0, 2)).toMatchInlineSnapshot(`
    [
      "/server.key has mode 0644, which lets every user read it; change that, or set layout to own",
      "other members have the same key as /server.key; set certificate-mode to per-member to give each its own",
    ]
  `)
  expect(decide({ ...SIGNS, mode: 'per-member' }, host, others).pairs).toHaveLength(2)
})

it('if server and peer CAs differ, a deploy renews only the certificates of the given CA', () => {
  const caPem = w.otherCa.certPem
  const host = hostWith(leaf('serverAuth,clientAuth', w.otherCa), caPem)
  const first = decide({ ...SIGNS, ...DUE }, host)
  expect(first).toMatchObject({ pairs: [{ role: 'server' }], findings: [] })
  expect(timeless(first.warnings)).toMatchInlineSnapshot(`
    [
      "/peer.crt expires soon, and is not renewed, because it comes from another CA (CN=other); run again with that CA in ca-cert and ca-key",
    ]
  `)
  expect(decide({ caPem, issuerPem: caPem, ...DUE }, host)).toMatchObject({
    pairs: [{ role: 'peer' }],
    findings: [],
  })
})

it('a deploy to an adopted cluster refuses a CA rotation and impossible certificate changes', () => {
  const asked = { ...SIGNS, sans: ['b'] }
  const refused = [
    decide({ caPem: w.otherCa.certPem }),
    decide({ caPem: w.otherCa.certPem + w.testCa.certPem }),
    decide({ sans: ['b'] }),
    decide(asked, hostWith(leaf('serverAuth', w.testCa, 'URI:spiffe://a/b'))),
    decide(asked, hostWith(PEER, undefined, '/peer.crt')),
  ].map(({ findings }) => findings)
  expect(refused.map(({ length }) => length)).toEqual([1, 1, 2, 1, 1])
  return expectWording('adopted-certificates', refused.flat())
})

it.each([
  ['peerCertificate', 'content', 'it is in one file with a private key'],
  ['peerKey', 'content', 'it has no PEM key in /peer.key'],
  ['peerKey', 'link', 'it depends on a link at /peer.key that users other than root can change'],
  ['peerKey', 'name-taken', 'is not a private directory owned by root; remove it'],
] as const)(
  'an adopted peer certificate is not renewed if the file %s has a problem with its %s',
  (file, obstacle, why) => {
    const { files, ...rest } = hostWith()
    const host = { ...rest, files: { ...files, [file]: { ...files[file], obstacle } } }
    expect(decide({ ...SIGNS, ...DUE }, host)).toMatchObject({
      pairs: [{ role: 'server' }],
      warnings: [expect.stringContaining(why)],
    })
    expect(decide({ sans: ['b'] }, host, [], 'plan').findings).toMatchObject([
      { kind: 'adopted-pair-not-renewable' },
    ])
  },
)

it("the renewal of expired certificates notes once that the clients' certificates may have expired too", () => {
  const desired = { ...w.desired, certificates: { ...w.desired.certificates, ...SIGNS } }
  const later = new Date(Date.now() + 101 * 86_400_000)
  expect(adoptedRenewal(desired, hostWith(), [], later).notes).toEqual([
    "the certificates of etcd's clients are not renewed, and may have expired too; renew them with the tool that issued them",
  ])
  expect(decide({ ...SIGNS, ...DUE }).notes).toEqual([])
})
