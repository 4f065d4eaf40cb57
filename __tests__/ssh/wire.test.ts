import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { explainCertificateLogin } from '../../src/ssh/login.js'
import {
  describeCertificate,
  fingerprintOf,
  parseSshCertificate,
  readSshCertificate,
  whySshCertificateUnusable,
} from '../../src/ssh/wire.js'
import { sshAuthority } from './certificates-signed.js'
import { parsed } from './keys.js'

const ca = sshAuthority()
const authority = fingerprintOf(Buffer.from(ca.publicKey.split(' ')[1] ?? '', 'base64'))
const RANGE = ['-n', 'root,ops', '-V', '20300101000000Z:20310101000000Z', '-O', 'source-address=10.0.0.0/8']

describe('an SSH certificate', () => {
  it.each(['ed25519', 'ecdsa', 'rsa'] as const)(
    'for a key of type %s is parsed into the fields that ssh-keygen wrote',
    (kind) => {
      const { certificate, privateKey } = ca.sign(kind, RANGE)
      const read = readSshCertificate(certificate)
      expect(read).toMatchObject({
        kind: 'user',
        id: 'a test',
        principals: ['root', 'ops'],
        validAfter: new Date('2030-01-01T00:00:00Z'),
        validBefore: new Date('2031-01-01T00:00:00Z'),
        sourceAddresses: '10.0.0.0/8',
        authority: { fingerprint: authority },
      })
      expect(read?.key).toEqual(parsed(privateKey).getPublicSSH())
      expect(read && describeCertificate(read)).toBe(
        `"a test" for root, ops, by the CA ${authority}, from 10.0.0.0/8 only, until 2031-01-01T00:00:00Z`,
      )
    },
  )

  it.each([
    ['2029-12-31T23:59:59Z', 'is not valid before 2030-01-01T00:00:00Z'],
    ['2030-06-01T00:00:00Z', undefined],
    ['2031-01-01T00:00:00Z', 'expired at 2031-01-01T00:00:00Z'],
  ])('has its validity checked at %s: %s', (at, why) => {
    const read = readSshCertificate(ca.sign('ed25519', RANGE).certificate)
    expect(read && whySshCertificateUnusable(read, new Date(at))).toBe(why)
  })

  it('without an expiry is always valid, and a host certificate cannot be used to log in', () => {
    const [user, host] = [ca.sign('ed25519'), ca.sign('ed25519', ['-h', '-n', 'a.example.com'])]
    const [ours, theirs] = [user, host].map(({ certificate }) => readSshCertificate(certificate))
    expect(ours?.validBefore).toBeUndefined()
    expect(ours && whySshCertificateUnusable(ours, new Date('9000-01-01'))).toBeUndefined()
    expect(theirs && whySshCertificateUnusable(theirs, new Date())).toContain('is a host certificate')
  })

  it('that is truncated is rejected, and one that is altered never makes the parser throw', async () => {
    const blob = Buffer.from(ca.sign('rsa').certificate.split(' ')[1] ?? '', 'base64')
    for (let length = 0; length < blob.length; length++) {
      expect(parseSshCertificate(blob.subarray(0, length))).toBeUndefined()
    }
    await fc.assert(
      fc.property(fc.nat(blob.length - 1), fc.nat(255), (at, byte) => {
        const altered = Buffer.from(blob)
        altered[at] = byte
        parseSshCertificate(altered)
      }),
    )
  })
})

describe('the error for a rejected SSH certificate', () => {
  const words = (more: readonly string[], user = 'root') => {
    const read = readSshCertificate(ca.sign('ed25519', more).certificate)
    return explainCertificateLogin({ user, certificates: read ? [read] : [] })
  }
  it.each<[string, readonly string[], RegExp]>([
    [
      'the CA may not be trusted',
      ['-n', 'root'],
      /^check that TrustedUserCAKeys .* points to a file with the CA SHA256:/,
    ],
    [
      'the certificate is for other users',
      ['-n', 'ops'],
      /^have the certificate signed for root, or let AuthorizedPrincipalsFile/,
    ],
    [
      'the certificate has no principals',
      [],
      /^have the certificate signed for root, because sshd accepts none without/,
    ],
  ])('gives advice if %s', (_, more, next) => {
    expect(words(more)?.tried).toMatch(
      /^the certificate was not accepted \("a test" for .*, by the CA SHA256:/,
    )
    expect(words(more)?.next).toMatch(next)
  })
})
