import { describe, expect, it } from 'vitest'
import { writePem } from '../../src/pki/certificate.js'
import { reviewCertificate } from '../../src/pki/review.js'
import { now, root } from './cas.js'
import { cn, craft, hex } from './craft.js'
import { makeCa, type TestCa } from './openssl.js'

const wanted = {
  subject: [
    ['O', 'k8s'],
    ['CN', 'etcd'],
  ],
  sans: { dns: ['localhost'], ips: ['10.0.0.1', 'fd00::1'] },
  key: 'ecdsa-p256',
} as const

const review = (pem: string, caPem: string, trustedPem = caPem): readonly string[] =>
  reviewCertificate({ pem, caPem, trustedPem, wanted, now, renewBeforeMs: 30 * 86_400_000 })

describe("the check of whether etcd would reject a member's certificate", () => {
  const limited = makeCa({
    key: 'P-256',
    subject: '/CN=limited',
    extensions: [
      'basicConstraints=critical,CA:TRUE',
      'nameConstraints=permitted;DNS:localhost,permitted;IP:10.0.0.1/255.255.255.255',
    ],
  })
  const under = (issuer: TestCa, extensions: readonly string[], subject = '/O=k8s/CN=etcd'): string =>
    makeCa({ issuer, subject, extensions }).certPem
  const names = 'subjectAltName=DNS:localhost,IP:10.0.0.1,IP:fd00::1'

  it.each<[string, string, string, string[]]>([
    [
      "reports a name outside the CA's name constraints",
      under(limited, [names]),
      limited.certPem,
      [
        'would be rejected by etcd: it is for fd00::1, but CN=limited permits only 10.0.0.1/32 (name constraints)',
      ],
    ],
    ['reports nothing for a valid certificate', under(root, [names]), root.certPem, []],
  ])('%s', (_, pem, caPem, reasons) => {
    expect(review(pem, caPem)).toEqual(reasons)
  })

  it('reports an encoding that Go cannot parse', () => {
    const odd = writePem('CERTIFICATE', craft({ serial: hex('0201ff') }).der)
    expect(review(odd, root.certPem)).toContainEqual(expect.stringContaining('negative serial number'))
  })

  it('ignores problems in the CA file, because a renewal cannot fix them', () => {
    const odd = writePem('CERTIFICATE', craft({ subject: cn('odd'), serial: hex('0201ff') }).der)
    expect(review(under(root, [names]), root.certPem, root.certPem + odd)).toEqual([])
  })
})
