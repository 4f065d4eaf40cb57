import { describe, expect, it } from 'vitest'
import { readCertificate } from '../../src/pki/certificate.js'
import { clientTls } from '../../src/run/certificates/client-tls.js'
import { ca, client, deploy, now, otherCa, readWith, type Texts } from '../inputs/setting.js'

const given = { 'client-cert': client.certPem, 'client-key': client.keyPem }
const tlsOf = async (texts: Texts, memberCas: readonly string[]) => {
  const inputs = readWith({ ...deploy, ...texts })
  const tls = await clientTls({ inputs, startedAt: now, keepSecret: () => undefined }, memberCas, [])
  const issuer = readCertificate(tls?.cert ?? '')?.issuer.find(([key]) => key === 'CN')?.[1]
  return tls && { trusts: tls.ca, issuer }
}

describe('the client certificate of a run', () => {
  const young = { 'ca-cert': otherCa.certPem, 'ca-key': otherCa.keyPem }
  const both = otherCa.certPem + ca.certPem

  it('is made from the CA, and trusts nobody else', async () => {
    expect(await tlsOf({}, [ca.certPem, ca.certPem])).toEqual({ trusts: ca.certPem, issuer: 'test-ca' })
    expect(await tlsOf({}, [])).toEqual({ trusts: ca.certPem, issuer: 'test-ca' })
  })

  it('trusts the old CA too while members may show certificates of it', async () => {
    expect(await tlsOf(young, [both, both, ''])).toEqual({ trusts: both, issuer: 'other' })
  })

  it('is the one that was given while some member does not trust the new CA yet, and else none', async () => {
    expect(await tlsOf({ ...young, ...given }, [both, ca.certPem])).toEqual({
      trusts: both,
      issuer: 'test-ca',
    })
    expect(await tlsOf(young, [both, ca.certPem])).toBeUndefined()
  })
})
