import { createPublicKey } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { CertificateKey } from '../../src/cluster/desired.js'
import {
  type CertificateRequest,
  type CertificateTemplate,
  type GeneratedKey,
  generateKey,
  issueCertificate,
  memberCertificateRequest,
  signingRequest,
} from '../../src/pki/issue.js'
import { checkIssuer, type Issuer } from '../../src/pki/issuer.js'
import { readSignedCertificate, reviewCertificate } from '../../src/pki/review.js'
import { daysLeft, expiresSoon, sameCaBundle } from '../../src/pki/trust.js'
import { ec, farAhead, intermediate, now, root } from './cas.js'
import { authorityOf, desiredCertificates, memberAt } from './members.js'
import { fileWith, makeCa, makeKey, openssl, type TestCa } from './openssl.js'

const DAY = 86_400_000
const publicKey = createPublicKey(makeKey('P-256'))
const rsaKey = createPublicKey(makeKey('rsa-2048'))
const authority = authorityOf(root, now)
/** Another CA with the same name, like a recreated CA. Only the signature distinguishes them. */
const namesake = makeCa({
  key: 'rsa-2048',
  subject: '/CN=root',
  extensions: ['basicConstraints=critical,CA:TRUE', 'subjectKeyIdentifier=none'],
})

/** The same key under another name. */
const renamed = makeCa({ keyPem: root.keyPem, subject: '/CN=renamed' })

const wanted: CertificateRequest = {
  subject: [
    ['O', 'k8s'],
    ['CN', 'etcd'],
  ],
  sans: { dns: ['localhost'], ips: ['10.0.0.1', 'fd00::1'] },
  key: 'ecdsa-p256',
}

/** A certificate from another tool, with anyExtendedKeyUsage. */
const anyUsage = makeCa({
  issuer: root,
  subject: '/O=k8s/CN=etcd',
  extensions: ['subjectAltName=DNS:localhost,IP:10.0.0.1,IP:fd00::1', 'extendedKeyUsage=anyExtendedKeyUsage'],
}).certPem

const inDays = (days: number): Date => new Date(now.getTime() + days * DAY)
const made = (change: Partial<CertificateTemplate> = {}): string =>
  issueCertificate(authority, { ...wanted, notBefore: now, notAfter: inDays(365), publicKey, ...change })

const review = (
  pem: string,
  change: Partial<Parameters<typeof reviewCertificate>[0]> = {},
): readonly string[] =>
  reviewCertificate({ pem, caPem: root.certPem, wanted, now, renewBeforeMs: 30 * DAY, ...change })

describe("the check of a member's existing certificate finds no problem", () => {
  it.each([
    ['in a certificate that matches the request', made(), {}],
    [
      'in the same names in another order',
      made({ sans: { dns: ['localhost'], ips: ['fd00::1', '10.0.0.1'] } }),
      {},
    ],
    ['in the same subject in another order', made({ subject: [...wanted.subject].reverse() }), {}],
    [
      'in names with a different spelling',
      made(),
      { wanted: { ...wanted, sans: { dns: ['LOCALHOST'], ips: ['FD00:0:0::1', '10.0.0.1'] } } },
    ],
    [
      'in a certificate with CRLF and an appended chain',
      (made() + root.certPem).replaceAll('\n', '\r\n'),
      {},
    ],
    ['in a certificate from another tool with anyExtendedKeyUsage', anyUsage, {}],
    ['when any CA of a bundle issued it', made(), { caPem: ec.certPem + root.certPem }],
    ['with exactly the renewal period left', made(), { now: inDays(335) }],
    [
      'near the expiry of a certificate that expires with its CA',
      made({ notAfter: authority.issuer.notAfter }),
      { now: new Date(authority.issuer.notAfter.getTime() - DAY) },
    ],
  ])('%s', (_, pem, change) => {
    expect(review(pem, change)).toEqual([])
  })
})

describe("the check of a member's existing certificate reports", () => {
  it.each([
    ['text that is not a certificate', 'rubbish', {}, ['cannot be read']],
    ['an empty file', '', {}, ['cannot be read']],
    ['another CA', made(), { caPem: ec.certPem }, ['was issued by another CA (CN=root)']],
    [
      'another CA of the same name',
      made(),
      { caPem: namesake.certPem },
      ['was issued by another CA (CN=root)'],
    ],
    [
      'an issuer with the same key but another name',
      made(),
      { caPem: renamed.certPem },
      ['was issued by another CA (CN=root)'],
    ],
    [
      'a shared certificate if one per member is requested',
      made({ isShared: true }),
      {},
      ['is for all members, expected one of its own'],
    ],
    ['an unknown issuer if no CA is given', made(), { caPem: '' }, ['was issued by another CA (CN=root)']],
    [
      'missing names',
      made({ sans: { dns: [], ips: ['10.0.0.1'] } }),
      {},
      ['does not cover localhost, fd00::1'],
    ],
    [
      'extra names',
      made({ sans: { dns: ['localhost', 'x'], ips: ['10.0.0.1', '10.0.0.2', 'fd00::1'] } }),
      {},
      ['also covers x, 10.0.0.2, which is not requested'],
    ],
    [
      'another subject',
      made({ subject: [['CN', 'other']] }),
      {},
      ['has the subject CN=other, expected O=k8s,CN=etcd'],
    ],
    [
      'a missing clientAuth usage',
      made({ usages: ['serverAuth'] }),
      {},
      ['lacks the extended key usage clientAuth'],
    ],
    [
      'a missing serverAuth usage',
      made({ usages: ['clientAuth'] }),
      {},
      ['lacks the extended key usage serverAuth'],
    ],
    [
      'another key type',
      made({ publicKey: rsaKey }),
      {},
      ['has a key of type rsa-2048, expected ecdsa-p256'],
    ],
    [
      'an upcoming expiry',
      made(),
      { now: inDays(340) },
      [expect.stringMatching(/^expires in 2[45] days, at 20/)],
    ],
    [
      'an expiry within a day',
      made(),
      { now: inDays(364) },
      [expect.stringMatching(/^expires in [01] days?, at 20/)],
    ],
    ['an expired certificate', made(), { now: inDays(366) }, [expect.stringMatching(/^expired at 20/)]],
    [
      'a certificate that is not valid yet',
      made({ notBefore: inDays(2) }),
      {},
      [expect.stringMatching(/^is not valid before 20/)],
    ],
    [
      'all problems at once',
      made({ subject: [], usages: ['clientAuth'], publicKey: rsaKey }),
      { caPem: ec.certPem, now: farAhead },
      [
        expect.stringContaining('another CA'),
        expect.stringContaining('expired'),
        expect.stringContaining('serverAuth'),
        expect.stringContaining('subject'),
        expect.stringContaining('rsa-2048'),
      ],
    ],
  ])('%s', (_, pem, change, reasons) => {
    expect(review(pem, change)).toEqual(reasons)
  })

  it('a CA certificate in place of a member certificate', () => {
    expect(review(root.certPem)).toContain('is a CA certificate, which no member may use')
  })
})

describe('whether a certificate is due for renewal', () => {
  it.each([
    ['is true for a one-year certificate with ten days left', 365, 355, true],
    ['is false for a one-year certificate with forty days left', 365, 325, false],
    ['is true for an expired one-year certificate', 365, 366, true],
    ['is false for a one-day certificate halfway through its lifetime', 1, 0.5, false],
  ])('%s', (_, madeFor, age, soon) =>
    expect(expiresSoon(made({ notAfter: inDays(madeFor) }), inDays(age), 30 * DAY)).toBe(soon),
  )

  it('is false for text without a certificate', () => {
    expect(expiresSoon('rubbish', now, DAY)).toBe(false)
  })
})

describe('the days until a certificate expires', () => {
  it.each([
    [0.5, 0],
    [1, 1],
    [30.9, 30],
    [-0.5, -1],
  ])('are rounded down from %d to %d', (ahead, days) => {
    const notAfter = inDays(400)
    const seconds = Math.floor(notAfter.getTime() / 1000) * 1000
    expect(daysLeft(made({ notAfter }), new Date(seconds - ahead * DAY))).toBe(days)
  })

  it('are undefined for text without a certificate', () => {
    expect(daysLeft('rubbish', now)).toBeUndefined()
  })
})

describe('the comparison of CA bundles', () => {
  const both = root.certPem + ec.certPem
  it.each([
    ['the same text', both, both, true],
    [
      'another order, CRLF and comments',
      both,
      `# ec\n${ec.certPem}# root\n${root.certPem}`.replaceAll('\n', '\r\n'),
      true,
    ],
    ['a duplicated certificate', root.certPem, root.certPem + root.certPem, true],
    ['an additional certificate', root.certPem, both, false],
    ['a missing certificate', both, ec.certPem, false],
    ['another certificate of the same name', root.certPem, namesake.certPem, false],
    ['another certificate', ec.certPem, intermediate.certPem, false],
    ['a damaged copy of a certificate', both, root.certPem + ec.certPem.slice(0, 200), false],
    ['an additional damaged certificate', root.certPem, root.certPem + ec.certPem.slice(0, 200), false],
    ['no certificates', '', '', false],
  ])('gives the expected result for %s', (_, a, b, same) => {
    expect(sameCaBundle(a, b)).toBe(same)
    expect(sameCaBundle(b, a)).toBe(same)
  })
})

describe('an externally signed certificate', () => {
  const now = new Date(Date.now() + 60_000)
  const root = makeCa({ subject: '/CN=root' })
  const ca = makeCa({ subject: '/CN=issuing', issuer: root })
  const stranger = makeCa({ subject: '/CN=stranger' })
  const member = memberAt('10.0.0.1')

  const issuer = ((): Issuer => {
    const check = checkIssuer(ca.certPem + root.certPem, now)
    if (!check.issuer) throw new Error(JSON.stringify(check.problems))
    return check.issuer
  })()

  const asked = (key: CertificateKey = 'ecdsa-p256') =>
    memberCertificateRequest({ member, members: [member], certificates: desiredCertificates({ key }) })

  /** Signs like a signer that copies the request's extensions. `more` holds arguments that change this. */
  const sign = (request: string, by: TestCa = ca, more: readonly string[] = []): string => {
    const signer = ['-CA', fileWith(by.certPem), '-CAkey', fileWith(by.keyPem), '-set_serial', '77']
    return openssl(
      ['x509', '-req', ...signer, '-days', '90', '-copy_extensions', 'copyall', ...more],
      request,
    )
  }
  const read = (printed: string, { publicKey }: GeneratedKey, key?: CertificateKey) =>
    readSignedCertificate(printed, {
      issuer,
      request: asked(key),
      publicKey,
      now,
      renewBeforeMs: 30 * 86_400_000,
    })

  it.each(['rsa-2048', 'ecdsa-p256', 'ecdsa-p384'] as const)(
    'is requested as PKCS#10 and accepted, with key type %s',
    async (kind) => {
      const key = await generateKey(kind)
      const request = signingRequest(asked(kind), key)
      expect(openssl(['req', '-verify', '-noout', '-text'], request)).toMatch(
        /DNS:localhost, IP Address:10\.0\.0\.1, IP Address:127\.0\.0\.1/,
      )
      expect(createPublicKey(openssl(['req', '-pubkey', '-noout'], request)).equals(key.publicKey)).toBe(true)
      // The appended chain comes from ca-cert, whatever the signer printed and in whatever order.
      const leaf = sign(request)
      for (const printed of [leaf, `notice\n${ca.certPem}${leaf}${root.certPem}`]) {
        const signed = read(printed, key, kind)
        expect(signed).toEqual({ certificatePem: expect.stringMatching(/^-----BEGIN/) as string })
        expect('certificatePem' in signed && signed.certificatePem.match(/BEGIN/g)).toHaveLength(2)
      }
    },
  )

  const key = generateKey('ecdsa-p256')
  const other = generateKey('ecdsa-p256')
  const extended = (lines: string): readonly string[] => ['-extfile', fileWith(lines)]
  const NAMES = 'subjectAltName=DNS:localhost,IP:10.0.0.1,IP:127.0.0.1\n'

  it.each([
    ['its common name as a SAN, as step-ca adds', 'DNS:monitor', undefined],
    ['an additional SAN', 'DNS:monitor,DNS:a', ['the certificate also covers a, which is not requested']],
  ])('for a client without requested names may have only its CN as a SAN: %s', async (_, names, wrong) => {
    const usages = ['clientAuth'] as const
    const subject = [['CN', 'Monitor']] as const
    const request = { subject, sans: { dns: [], ips: [] }, key: 'ecdsa-p256', usages } as const
    const { publicKey } = await key
    const extensions = extended(`subjectAltName=${names}\nextendedKeyUsage=serverAuth,clientAuth`)
    const printed = sign(signingRequest(request, await key), ca, ['-copy_extensions', 'none', ...extensions])
    const signed = readSignedCertificate(printed, { issuer, request, publicKey, now, renewBeforeMs: 0 })
    expect('wrong' in signed ? signed.wrong : undefined).toEqual(wrong)
  })

  it.each<[string, (request: string) => string | Promise<string>, RegExp]>([
    ['nothing', () => '', /^it printed no certificate in PEM$/],
    ['plain text', () => 'Success! Enabled', /^it printed no certificate in PEM$/],
    [
      'JSON',
      (request) => JSON.stringify({ c: sign(request) }),
      /^it printed a certificate that cannot be read$/,
    ],
    ['its own CA certificate', () => ca.certPem, /^the certificate does not match the key of the request$/],
    [
      'the certificate for another request',
      async () => sign(signingRequest(asked(), await other)),
      /^the certificate does not match the key/,
    ],
    [
      'a certificate from another CA',
      (request) => sign(request, stranger),
      /^the certificate was issued by another CA \(CN=stranger\)/,
    ],
    [
      'a certificate from the parent CA',
      (request) => sign(request, root),
      /^the certificate was issued by another CA \(CN=root\)/,
    ],
    [
      'a certificate for other names',
      (request) => sign(request, ca, ['-copy_extensions', 'none', ...extended('subjectAltName=DNS:a')]),
      /does not cover localhost, 10\.0\.0\.1, 127\.0\.0\.1; the certificate also covers a/,
    ],
    [
      'a server-only certificate',
      (request) =>
        sign(request, ca, ['-copy_extensions', 'none', ...extended(`${NAMES}extendedKeyUsage=serverAuth`)]),
      /^the certificate lacks the extended key usage clientAuth$/,
    ],
    [
      'a certificate that expires soon',
      (request) => sign(request, ca, ['-days', '2']),
      /^the certificate expires in \d days?, at /,
    ],
    [
      'a certificate with another subject',
      (request) => sign(request, ca, ['-subj', '/CN=x']),
      /^the certificate has the subject CN=x, expected C=CN/,
    ],
  ])('is refused if the signer prints %s', async (_, signer, wrong) => {
    const printed = await signer(signingRequest(asked(), await key))
    const signed = read(printed, await key)
    expect('wrong' in signed && signed.wrong.join('; ')).toMatch(wrong)
  })

  it('requires the first certificate in ca-cert to be a CA', () => {
    const leaf = makeCa({ issuer: ca, extensions: ['basicConstraints=CA:FALSE'] })
    expect(checkIssuer(leaf.certPem + ca.certPem, now).problems[0]?.rule).toContain(
      'is not the certificate of a CA',
    )
    expect(checkIssuer('x', now).problems).toHaveLength(1)
  })
})
