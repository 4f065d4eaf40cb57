import { describe, expect, it } from 'vitest'
import { readCertificate } from '../../src/pki/certificate.js'
import { clientTls } from '../../src/run/certificates/client-tls.js'
import { ca, client, deploy, now, otherCa, readWith, type Texts } from '../inputs/setting.js'

const given = { 'client-cert': client.certPem, 'client-key': client.keyPem }
const tlsOf = async (texts: Texts, memberCas: readonly string[]) => {
  const inputs = readWith({ ...deploy, ...texts })
  const tls = await clientTls(
    { inputs, desired: inputs.desired, startedAt: now, maskSecret: () => undefined },
    memberCas,
    [],
  )
  const issuer = readCertificate(tls?.cert ?? '')?.issuer.find(([key]) => key === 'CN')?.[1]
  return tls && { trusts: tls.ca, issuer }
}

describe('the client certificate of a run', () => {
  const young = { 'ca-cert': otherCa.certPem, 'ca-key': otherCa.keyPem }
  const both = otherCa.certPem + ca.certPem

  it('is issued by the CA, and only that CA is trusted', async () => {
    expect(await tlsOf({}, [ca.certPem, ca.certPem])).toEqual({ trusts: ca.certPem, issuer: 'test-ca' })
    expect(await tlsOf({}, [])).toEqual({ trusts: ca.certPem, issuer: 'test-ca' })
  })

  it('also trusts the old CA while members may still have certificates from it', async () => {
    expect(await tlsOf(young, [both, both, ''])).toEqual({ trusts: both, issuer: 'other' })
  })

  it('is the given client-cert, if any, while a member does not trust the new CA yet', async () => {
    expect(await tlsOf({ ...young, ...given }, [both, ca.certPem])).toEqual({
      trusts: both,
      issuer: 'test-ca',
    })
    expect(await tlsOf(young, [both, ca.certPem])).toBeUndefined()
  })

  it('is not a given client-cert that a member would reject', async () => {
    expect(await tlsOf({ ...young, ...given }, [otherCa.certPem, ca.certPem])).toBeUndefined()
  })
})
