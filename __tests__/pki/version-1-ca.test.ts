import { createPublicKey } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { checkAuthority } from '../../src/pki/authority.js'
import { checkCaBundle } from '../../src/pki/ca-bundle.js'
import { issueCertificate } from '../../src/pki/issue.js'
import { isTrustedBy } from '../../src/pki/trust.js'
import { now } from './cas.js'
import { asVersion1, makeCa, makeKey, textOfCertificate, verifyWithOpenssl } from './openssl.js'

const root = asVersion1(makeCa({ subject: '/CN=old-ca' }))

describe('a certificate of X.509 version 1', () => {
  it('is accepted as ca-cert if it is self-signed', () => {
    expect(textOfCertificate(root.certPem)).toContain('Version: 1')
    expect(checkCaBundle(root.certPem, now)).toEqual({ caPem: root.certPem, problems: [], warnings: [] })
  })

  it('signs certificates that OpenSSL verifies', () => {
    const { authority, problems } = checkAuthority(root.certPem, root.keyPem, now)
    expect(problems).toEqual([])
    const certificatePem = issueCertificate(authority!, {
      subject: [['CN', 'etcd']],
      sans: { dns: [], ips: ['10.0.0.1'] },
      publicKey: createPublicKey(makeKey('P-256')),
      notBefore: now,
      notAfter: new Date(now.getTime() + 86_400_000),
    })
    verifyWithOpenssl(certificatePem, root.certPem, [])
    expect(isTrustedBy(certificatePem, root.certPem)).toBe(true)
  })

  it('is refused as ca-cert if another CA has signed it', () => {
    const { certPem } = asVersion1(makeCa({ subject: '/CN=leaf', issuer: root }), root.keyPem)
    expect(checkCaBundle(certPem, now).problems).toEqual([
      { input: 'ca-cert', rule: expect.stringContaining('CN=leaf has no basicConstraints') },
    ])
  })
})
