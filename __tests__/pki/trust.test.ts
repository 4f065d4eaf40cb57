import { describe, expect, it } from 'vitest'
import { writePem } from '../../src/pki/certificate.js'
import {
  bundleContains,
  casMissingFrom,
  isFromSameAuthority,
  isTrustedBy,
  issuerIn,
  otherCasInAll,
} from '../../src/pki/trust.js'
import { cn, craft, ecKeys } from './craft.js'
import { makeCa } from './openssl.js'

it.each([
  ['TRUE', true],
  ['FALSE', false],
])('a leaf is trusted through an intermediate with CA:%s: %s', (isCa, trusted) => {
  const root = makeCa({ key: 'P-256', subject: '/CN=root' })
  const extensions = [`basicConstraints=CA:${isCa}`]
  const middle = makeCa({ key: 'P-256', subject: '/CN=middle', issuer: root, extensions })
  const leaf = makeCa({ key: 'P-256', subject: '/CN=leaf', issuer: middle })
  expect(isTrustedBy(leaf.certPem + middle.certPem, root.certPem)).toBe(trusted)
})

describe('a CA that has only the name of another one', () => {
  const ours = craft()
  const [ca, namesake, third, leaf] = [
    ours,
    craft({ keys: ecKeys('P-384') }),
    craft({ subject: cn('third'), keys: ecKeys('P-521') }),
    craft({ subject: cn('leaf'), issuer: ours }),
  ].map(({ der }) => writePem('CERTIFICATE', der)) as [string, string, string, string]

  it("is not taken for the issuer of that one's certificates", () => {
    const isIssuer = (caPem: string) => [
      isTrustedBy(leaf, caPem),
      issuerIn(leaf, caPem) !== undefined,
      isFromSameAuthority(leaf, { caPem }, ca + namesake),
    ]
    expect([isIssuer(ca), isIssuer(namesake)]).toEqual([
      [true, true, true],
      [false, false, false],
    ])
  })

  it('does not stand in for it in a bundle', () => {
    expect([bundleContains(third + ca, ca), bundleContains(third + namesake, ca)]).toEqual([true, false])
    expect(casMissingFrom(ca + third, namesake + third)).toMatchObject([{ pem: ca }])
  })

  it('is trusted beside ca-cert only if every member trusts it', () => {
    expect(otherCasInAll([ca + namesake + third, ca + third, ''], ca)).toMatchObject([{ pem: third }])
  })
})
