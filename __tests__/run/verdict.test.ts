import { describe, expect, it } from 'vitest'
import { expiryWarning } from '../../src/run/verdict.js'
import { now } from '../pki/now.js'
import { makeCa, makeKey } from '../pki/openssl.js'

const keyPem = makeKey('P-256')
const ca = makeCa({ keyPem, days: 20 })
/** The same CA, made anew to last. */
const renewed = makeCa({ keyPem, days: 3650 })
const ofDays = (days: number): string => makeCa({ issuer: ca, subject: '/CN=etcd', days }).certPem
const pems = (days: number, caPem = ca.certPem) => [{ certificate: ofDays(days), ca: caPem }]
const certificates = { renewBeforeMs: 30 * 86_400_000, caPem: '' }

const DEPLOY = /^A certificate expires in \d+ days: deploy with ca-cert and ca-key renews it\.$/
const REPLACE =
  /^The CA of the members expires in \d+ days, .* replace the CA before that \(docs\/ca-rotation\.md\)\.$/

describe('a certificate that is due is warned of, with what renews it:', () => {
  it('a deploy, where its CA lasts longer', () => {
    expect(expiryWarning(pems(10), certificates, now)).toMatch(DEPLOY)
    expect(expiryWarning(pems(29, renewed.certPem), certificates, now)).toMatch(DEPLOY)
    expect(expiryWarning(pems(60, renewed.certPem), certificates, now)).toBeUndefined()
    expect(expiryWarning([{ certificate: '', ca: '' }], certificates, now)).toBeUndefined()
  })

  it('another CA, where it ends with its own, or was made to outlive it', () => {
    expect(expiryWarning(pems(20), certificates, now)).toMatch(REPLACE)
    expect(expiryWarning(pems(3650), certificates, now)).toMatch(REPLACE)
    expect(expiryWarning([...pems(3650, renewed.certPem), ...pems(20)], certificates, now)).toMatch(REPLACE)
  })

  it('a deploy, where ca-cert is the CA that follows', () => {
    const other = makeCa({ subject: '/CN=other', days: 3650 })
    for (const { certPem } of [renewed, other]) {
      expect(expiryWarning(pems(20), { ...certificates, caPem: certPem }, now)).toMatch(DEPLOY)
    }
  })

  it('the end of a change of the CA that pauses, as no deploy renews it meanwhile', () => {
    const caChange = { step: 'trust', oldPem: ca.certPem } as const
    for (const days of [10, 20]) {
      expect(expiryWarning(pems(days), { ...certificates, caChange }, now)).toMatch(
        /finish the change of the CA before that/,
      )
    }
  })
})
