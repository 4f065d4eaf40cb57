import { describe, expect, it } from 'vitest'
import { certificateDaysLeft, hasUnloadedCa } from '../../src/health/certificate-expiry.js'
import { expiryWarning } from '../../src/run/certificates/expiry.js'
import { now } from '../pki/now.js'
import { makeCa, makeKey } from '../pki/openssl.js'

const keyPem = makeKey('P-256')
const ca = makeCa({ keyPem, days: 20 })
/** The same CA, reissued with a long lifetime. */
const renewed = makeCa({ keyPem, days: 3650 })
const ofDays = (days: number): string => makeCa({ issuer: ca, subject: '/CN=etcd', days }).certPem
const pems = (days: number, caPem = ca.certPem) => [{ certificate: ofDays(days), ca: caPem }]
const certificates = { renewBeforeMs: 30 * 86_400_000, caPem: '' }

const DEPLOY = /^A certificate expires in \d+ days: deploy with ca-cert and ca-key renews it\.$/
const REPLACE =
  /^The CA of the members expires in \d+ days, .* replace the CA before that \(docs\/ca-rotation\.md\)\.$/

describe('the warning about an expiring certificate', () => {
  it('advises a deploy if the CA outlives the certificate', () => {
    expect(expiryWarning(pems(10), certificates, now)).toMatch(DEPLOY)
    expect(expiryWarning(pems(29, renewed.certPem), certificates, now)).toMatch(DEPLOY)
    expect(expiryWarning(pems(60, renewed.certPem), certificates, now)).toBeUndefined()
    expect(expiryWarning([{ certificate: '', ca: '' }], certificates, now)).toBeUndefined()
  })

  it('advises replacing the CA if the CA expires at the same time or earlier', () => {
    expect(expiryWarning(pems(20), certificates, now)).toMatch(REPLACE)
    expect(expiryWarning(pems(3650), certificates, now)).toMatch(REPLACE)
    expect(expiryWarning([...pems(3650, renewed.certPem), ...pems(20)], certificates, now)).toMatch(REPLACE)
  })

  it('advises a deploy if ca-cert already has the new CA', () => {
    const other = makeCa({ subject: '/CN=other', days: 3650 })
    for (const { certPem } of [renewed, other]) {
      expect(expiryWarning(pems(20), { ...certificates, caPem: certPem }, now)).toMatch(
        /^The CA .* run deploy, which installs it/,
      )
    }
  })

  it('advises finishing a paused CA rotation, because deploys renew nothing during the pause', () => {
    const caChange = { step: 'trust', oldPem: ca.certPem } as const
    for (const days of [10, 20]) {
      expect(expiryWarning(pems(days), { ...certificates, caChange }, now)).toMatch(
        /finish the CA rotation before that/,
      )
    }
  })
})

it('the expiry warning covers the CA on the hosts even if ca-cert has a reissued one', () => {
  const reissued = { ...certificates, caPem: renewed.certPem }
  expect(expiryWarning(pems(3650), reissued, now)).toMatch(
    /^The CA of the members expires in 20 days, and they do not use/,
  )
  const later = new Date(now.getTime() + 25 * 86_400_000)
  expect(expiryWarning(pems(3650), reissued, later)).toMatch(/^The CA of the members expired at .*: run plan/)
})

describe("the number of days until a member's certificate expires", () => {
  const unused = makeCa({ subject: '/CN=unused', days: 2 }).certPem
  const middle = makeCa({ subject: '/CN=middle', issuer: ca, days: 50 })
  const direct = ofDays(100)
  const chain = makeCa({ subject: '/CN=etcd', issuer: middle, days: 100 }).certPem + middle.certPem

  it.each([
    ['is limited by the CA', direct, ca.certPem, 20],
    ['ignores an unused CA', direct, unused + renewed.certPem, 100],
    ['ignores the old copy of a reissued CA', direct, ca.certPem + renewed.certPem, 100],
    ['is limited by an intermediate in the certificate file', chain, renewed.certPem, 50],
    ['is limited by the root above an intermediate', chain, ca.certPem, 20],
    ['ignores the root above a trusted intermediate', chain, ca.certPem + middle.certPem, 50],
    ['uses the certificate file if the CA is unknown', chain, unused, 50],
    ['is unknown without a certificate', '', ca.certPem, undefined],
  ])('%s', (_, certificate, caPem, days) =>
    expect(certificateDaysLeft([{ certificate, ca: caPem }], now)).toBe(days),
  )

  it('includes the peer certificate', () => {
    const peer = { certificate: direct, ca: ca.certPem }
    expect(certificateDaysLeft([{ ...peer, ca: renewed.certPem, peer }], now)).toBe(20)
  })
})

it('a CA file that is newer than the etcd process counts as not loaded yet', () => {
  const [member] = pems(100)
  expect(hasUnloadedCa(member!, new Date(now.getTime() - 86_400_000))).toBe(true)
  expect(hasUnloadedCa(member!, now)).toBe(false)
})
