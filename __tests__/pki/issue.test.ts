import * as fc from 'fast-check'
import { createHash, createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto'
import 'node:tls'
import { describe, expect, it } from 'vitest'
import { type Authority, checkAuthority } from '../../src/pki/authority.js'
import { checkCaBundle } from '../../src/pki/ca-bundle.js'
import { readCertificate, writePem } from '../../src/pki/certificate.js'
import { checkSubject } from '../../src/pki/der.js'
import {
  type CertificateTemplate,
  issueCertificate,
  issueClientCertificate,
  issueForRequest,
  memberCertificateRequest,
} from '../../src/pki/issue.js'
import { intermediate, now, root } from './cas.js'
import { cn, craft, type Craft, type Crafted, ecKeys, EXT, ext, hex, NAME, rsaKeys, seq } from './craft.js'
import { authorityOf, desiredCertificates, memberAt } from './members.js'
import { makeCa, makeKey, openssl, textOfCertificate, verifyWithOpenssl } from './openssl.js'

const inOneYear = new Date(now.getTime() + 365 * 86_400_000)
const rsaKey = createPublicKey(makeKey('rsa-2048'))
const ecKey = createPublicKey(makeKey('P-256'))

const template: CertificateTemplate = {
  subject: [
    ['C', 'CN'],
    ['ST', 'HangZhou'],
    ['CN', 'etcd'],
  ],
  sans: { dns: ['localhost', 'etcd-1.example'], ips: ['127.0.0.1', 'fd00::1'] },
  notBefore: now,
  notAfter: inOneYear,
  publicKey: rsaKey,
}

describe('an issued certificate passes openssl verify', () => {
  it.each([
    ['RSA', root, 'sha256WithRSAEncryption'],
    ['P-256', makeCa({ key: 'P-256' }), 'ecdsa-with-SHA256'],
    ['P-384', makeCa({ key: 'P-384' }), 'ecdsa-with-SHA384'],
    ['P-521', makeCa({ key: 'P-521' }), 'ecdsa-with-SHA512'],
    ['Ed25519', makeCa({ key: 'ed25519' }), 'ED25519'],
  ])('under a CA with an %s key', (_, ca, algorithm) => {
    for (const publicKey of [rsaKey, ecKey]) {
      const pem = issueCertificate(authorityOf(ca, now), { ...template, publicKey })
      verifyWithOpenssl(pem, ca.certPem)
      expect(textOfCertificate(pem)).toContain(`Signature Algorithm: ${algorithm}`)
    }
  })

  it('under an intermediate, with the root in the bundle', () => {
    const bundle = intermediate.certPem + root.certPem
    const pem = issueCertificate(authorityOf({ ...intermediate, certPem: bundle }, now), template)
    verifyWithOpenssl(pem, bundle)
    expect(() => verifyWithOpenssl(pem, root.certPem)).toThrow(/unable to get local issuer/)
  })

  it.each([
    ['in T61String and BMPString', '/C=CN/O=Gr\u00fc\u00dfe/CN=\u6570\u636e\u5e93', 'T61STRING|BMPSTRING'],
    ['with a multi-valued RDN', '/C=CN/OU=a+CN=b', 'CN ?= ?b'],
    ['only an unusual attribute', '/UID=7', 'userId'],
  ])('under a CA whose name is %s, and copies that name byte for byte', (_, subject, mark) => {
    const ca = makeCa({ subject, stringMask: 'default' })
    const authority = authorityOf(ca, now)
    const pem = issueCertificate(authority, template)
    verifyWithOpenssl(pem, ca.certPem)
    expect(new X509Certificate(pem).raw.includes(authority.issuer.subjectDer)).toBe(true)
    expect(openssl(['asn1parse'], pem) + openssl(['x509', '-noout', '-issuer'], pem)).toMatch(
      new RegExp(mark),
    )
  })
})

describe('an issued certificate has', () => {
  const authority = authorityOf(root, now)

  it('the fields that etcd needs, according to openssl', () => {
    const text = textOfCertificate(issueCertificate(authority, template)).replace(/ +\n/g, '\n')
    expect(text).toContain('Version: 3 (0x2)')
    expect(text).toContain('Issuer: CN=root')
    expect(text).toContain('Subject: CN=etcd,ST=HangZhou,C=CN')
    expect(text).toMatch(/X509v3 Basic Constraints: critical\n\s+CA:FALSE\n/)
    expect(text).toMatch(/X509v3 Key Usage: critical\n\s+Digital Signature, Key Encipherment\n/)
    expect(text).toMatch(
      /X509v3 Extended Key Usage:\n\s+TLS Web Server Authentication, TLS Web Client Authentication\n/,
    )
    expect(text).toMatch(
      /X509v3 Subject Alternative Name:\n\s+DNS:localhost, DNS:etcd-1.example, IP Address:127.0.0.1, IP Address:FD00:0:0:0:0:0:0:1\n/,
    )
  })

  it('the same RSA signature algorithm with NULL parameters in both places (RFC 4055)', () => {
    const hex = new X509Certificate(issueCertificate(authority, template)).raw.toString('hex')
    expect(hex.split('300d06092a864886f70d01010b0500')).toHaveLength(3)
  })

  it('no key encipherment usage for an EC key', () => {
    const text = textOfCertificate(issueCertificate(authority, { ...template, publicKey: ecKey }))
    expect(text).toMatch(/X509v3 Key Usage: critical\n\s+Digital Signature\n/)
  })

  it('only clientAuth if requested, and no SAN extension without names', () => {
    const pem = issueCertificate(authority, {
      ...template,
      usages: ['clientAuth'],
      sans: { dns: [], ips: [] },
    })
    const text = textOfCertificate(pem)
    expect(text).toMatch(/Extended Key Usage: ?\n\s+TLS Web Client Authentication\n/)
    expect(text).not.toContain('Subject Alternative Name')
  })

  it('a critical SAN extension if the subject is empty', () => {
    const pem = issueCertificate(authority, { ...template, subject: [] })
    verifyWithOpenssl(pem, root.certPem)
    expect(textOfCertificate(pem)).toContain('X509v3 Subject Alternative Name: critical')
  })

  it.each([
    ['the CA that has an identifier', root],
    [
      'a CA that has none',
      makeCa({ extensions: ['basicConstraints=critical,CA:TRUE', 'subjectKeyIdentifier=none'] }),
    ],
    [
      'a CA with an identifier of its own making',
      makeCa({ extensions: ['basicConstraints=critical,CA:TRUE', 'subjectKeyIdentifier=01:02:03:04:05'] }),
    ],
  ])('the authority key identifier of %s', (name, ca) => {
    const pem = issueCertificate(authorityOf(ca, now), template)
    verifyWithOpenssl(pem, ca.certPem, [])
    const [own, issuers] = ['subjectKeyIdentifier', 'authorityKeyIdentifier'].map((extension) =>
      (/(?:keyid:)?\s*([0-9A-F:]{8,})/.exec(openssl(['x509', '-noout', '-ext', extension], pem))?.[1] ?? '')
        .replaceAll(':', '')
        .toLowerCase(),
    )
    expect(own).toBe(bitsDigest(rsaKey.export({ type: 'spki', format: 'der' }), 24))
    expect(issuers).toBe(
      name.includes('own making')
        ? '0102030405'
        : name.includes('none')
          ? bitsDigest(
              createPublicKey(createPrivateKey(ca.keyPem)).export({ type: 'spki', format: 'der' }),
              26,
            )
          : readCertificate(root.certPem)?.keyIdentifier.toString('hex'),
    )
  })

  it('the two time encodings of RFC 5280 for dates before and after 2050', () => {
    const ca = makeCa({ days: 20_000 })
    const ends = [
      new Date('2049-12-31T23:59:59Z'),
      new Date('2050-01-01T00:00:00Z'),
      new Date('2071-06-01T12:30:00Z'),
    ]
    const pems = ends.map((notAfter) => issueCertificate(authorityOf(ca, now), { ...template, notAfter }))
    expect(pems.map((pem) => new Date(new X509Certificate(pem).validTo))).toEqual(ends)
    const forms = pems.map((pem) => openssl(['asn1parse'], pem).match(/UTCTIME|GENERALIZEDTIME/g)?.[1])
    expect(forms).toEqual(['UTCTIME', 'GENERALIZEDTIME', 'GENERALIZEDTIME'])
    pems.forEach((pem) => verifyWithOpenssl(pem, ca.certPem))
  })

  it('a unique, positive 128-bit serial number', () => {
    const serials = Array.from(
      { length: 60 },
      () => readCertificate(issueCertificate(authority, template))?.serial,
    )
    expect(new Set(serials).size).toBe(60)
    // The highest bit of the first octet is the sign.
    expect(serials.filter((serial) => !/^[4-7][0-9a-f]{31}$/.test(serial ?? ''))).toEqual([])
  })
})

describe('a certificate with arbitrary names and subject', () => {
  const authority = authorityOf(makeCa({ key: 'P-256' }), now)
  const label = fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,10}[a-z0-9])?$/)
  const dns = fc.array(label, { minLength: 1, maxLength: 4 }).map((labels) => labels.join('.'))
  const value = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 12 })
  const pair = fc
    .tuple(fc.constantFrom('ST', 'L', 'O', 'OU', 'CN'), value)
    .filter((one) => checkSubject([one]).length === 0)

  it('is read back unchanged by node:crypto', async () => {
    const sans = fc.record({
      dns: fc.uniqueArray(dns, { maxLength: 6 }),
      ips: fc.uniqueArray(fc.oneof(fc.ipV4(), fc.ipV6()), { maxLength: 6 }),
    })
    const subjects = fc.uniqueArray(pair, { maxLength: 5, selector: ([name]) => name })
    await fc.assert(
      fc.property(sans, subjects, (names, subject) => {
        const pem = issueCertificate(authority, { ...template, publicKey: ecKey, subject, sans: names })
        const x509 = new X509Certificate(pem)
        names.dns.forEach((name) => expect(x509.checkHost(name, { subject: 'never' })).toBe(name))
        names.ips.forEach((ip) => expect(x509.checkIP(ip)).toBeDefined())
        const count = x509.subjectAltName?.split(', ').length ?? 0
        expect(count).toBe(names.dns.length + names.ips.length)
        expect({ ...x509.toLegacyObject().subject }).toEqual(Object.fromEntries(subject))
        expect(x509.verify(authority.issuer.x509.publicKey)).toBe(true)
      }),
      { numRuns: 60 },
    )
  })
})

describe('issuing a certificate', () => {
  const authority = authorityOf(root, now)
  const { notBefore, notAfter } = authority.issuer
  const later = (date: Date, ms: number): Date => new Date(date.getTime() + ms)

  it.each([
    ["a notAfter later than the CA's", { notAfter: later(notAfter, 1000) }, /after the CA itself/],
    ["a notBefore earlier than the CA's", { notBefore: later(notBefore, -1000) }, /before the CA itself/],
    ['a notAfter earlier than notBefore', { notAfter: later(now, -1000) }, /before it begins/],
    ['a subject with an unknown attribute', { subject: [['X', 'y']] as const }, /"X" is unknown/],
    ['an invalid IP address', { sans: { dns: [], ips: ['1.2.3'] } }, /"1.2.3"/],
  ])('refuses %s', (_, change, message) => {
    expect(() => issueCertificate(authority, { ...template, ...change })).toThrow(message)
  })

  it("allows exactly the CA's validity period", () => {
    const pem = issueCertificate(authority, { ...template, notBefore, notAfter })
    expect(readCertificate(pem)).toMatchObject({ notBefore, notAfter })
  })
})

/** Computes SHA-1 over the key bits, which have a fixed offset in this kind of SubjectPublicKeyInfo. */
const bitsDigest = (spki: Buffer, offset: number): string =>
  createHash('sha1').update(spki.subarray(offset)).digest('hex')

const pemOf = ({ der }: Crafted): string => writePem('CERTIFICATE', der)
const keyOf = ({ keys }: Crafted): string =>
  keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
const rulesFor = (ca: Craft, others: readonly Crafted[] = []): readonly string[] => {
  const root = craft(ca)
  const bundle = [root, ...others].map(pemOf).join('')
  const { authority, problems } = checkAuthority(bundle, keyOf(root), now)
  expect(authority === undefined).toBe(problems.length > 0)
  return problems.map(({ input, rule }) => `${input} ${rule}`)
}
const limitedTo = (...names: readonly Buffer[]): Authority => {
  const root = craft({ extensions: [EXT.ca(), EXT.certSign, EXT.constraints(names, [])] })
  const { authority } = checkAuthority(pemOf(root), keyOf(root), now)
  if (authority === undefined) throw new Error('refused')
  return authority
}

describe('checking whether etcd can use a CA', () => {
  it.each<[string, Craft, string]>([
    [
      'explicit EC parameters',
      { keys: ecKeys('P-384', 'explicit') },
      'has an EC key that spells out its curve',
    ],
    [
      'a duplicate extension',
      { extensions: [EXT.ca(), EXT.ca()] },
      'has the extension basicConstraints twice',
    ],
    ['a negative serial number', { serial: hex('0201ff') }, 'has a negative serial number'],
  ])('refuses a CA that Go cannot parse: %s', (_, ca, rule) => {
    expect(rulesFor(ca)).toEqual([expect.stringContaining(`ca-cert cannot be read by etcd: CN=`)])
    expect(rulesFor(ca)).toEqual([expect.stringContaining(rule)])
  })

  it.each<[string, Craft, string]>([
    [
      'an unknown critical extension',
      { extensions: [EXT.ca(), ext('1.2.3', hex('0500'), true)] },
      'has the critical extension 1.2.3, which Go rejects',
    ],
    [
      'critical constraints on directory names',
      { extensions: [EXT.ca(), EXT.constraints([NAME.directory('x')], [])] },
      'nameConstraints (on directory names',
    ],
    [
      'critical policy constraints',
      { extensions: [EXT.ca(), ext('2.5.29.36', seq(hex('800100')), true)] },
      '2.5.29.36',
    ],
  ])('refuses a CA whose certificates Go would reject: %s', (_, ca, rule) => {
    expect(rulesFor(ca)).toEqual([expect.stringContaining(`ca-cert cannot sign for etcd: CN=ca`)])
    expect(rulesFor(ca)).toEqual([expect.stringContaining(rule)])
  })

  it('refuses a bundle with another unparsable certificate, because etcd rejects the whole file', () => {
    const odd = craft({ subject: cn('odd'), serial: hex('0201ff') })
    const rule = expect.stringContaining(
      'cannot be read by etcd: CN=odd has a negative serial number',
    ) as string
    expect(rulesFor({}, [odd])).toEqual([expect.stringContaining('ca-cert cannot be read by etcd: CN=odd')])
    expect(checkCaBundle(pemOf(craft()) + pemOf(odd), now).problems).toEqual([{ input: 'ca-cert', rule }])
  })

  it('accepts unknown extensions and constraints that are not critical', () => {
    const extensions = [
      EXT.ca(),
      ext('1.2.3', hex('0500')),
      EXT.constraints([NAME.directory('x')], [], false),
    ]
    expect(rulesFor({ extensions })).toEqual([])
  })

  it('accepts a bundle with another certificate that only cannot sign', () => {
    expect(
      rulesFor({}, [craft({ subject: cn('odd'), extensions: [EXT.ca(), ext('1.2.3', hex('0500'), true)] })]),
    ).toEqual([])
  })

  it('refuses a 1023-bit RSA key in both ca-key and ca-cert', () => {
    expect(rulesFor({ keys: rsaKeys(1023) })).toEqual([
      expect.stringContaining('ca-key is an RSA key of 1023 bits'),
      expect.stringContaining('ca-cert cannot sign for etcd'),
    ])
  })
})

describe('a newly signed certificate', () => {
  const member = memberAt('10.0.0.1')
  const certificates = desiredCertificates()
  const request = memberCertificateRequest({ member, members: [member], certificates })

  it('is discarded if etcd would reject it', async () => {
    const authority = limitedTo(NAME.ip(10, 0, 0, 1, 255, 255, 255, 255), NAME.dns('localhost'))
    await expect(issueForRequest(authority, request, { days: 10, now })).rejects.toThrow(
      /^created a certificate that etcd would reject, and discarded it: at 20.*Z it is for 127\.0\.0\.1, but CN=ca permits only 10\.0\.0\.1\/32 \(name constraints\); it was not sent to any host; set ca-cert and ca-key to a CA/,
    )
  })

  it("is returned if it satisfies the name constraints, as is the runner's client certificate", async () => {
    const authority = limitedTo(NAME.ip(10, 0, 0, 1, 255, 255, 255, 255), NAME.ip(127, 0, 0, 0, 255, 0, 0, 0))
    const { certificatePem } = await issueForRequest(authority, request, { days: 10, now })
    expect(certificatePem).toContain('BEGIN CERTIFICATE')
    // A client certificate has no names, so name constraints do not apply.
    const client = await issueClientCertificate(limitedTo(NAME.dns('x')), { hours: 1, now })
    expect(client.certificatePem).toContain('BEGIN CERTIFICATE')
  })
})
