import { describe, expect, it } from 'vitest'
import { ca, deploy, otherCa, problemsIn, readWith } from './setting.js'

describe('ca-sign-command', () => {
  const command = 'vault write -field=certificate pki/sign/etcd csr=-'

  it('replaces ca-key, signs for the first CA in ca-cert, and stays out of plans and reports', () => {
    const bundle = ca.certPem + otherCa.certPem
    const texts = { ...deploy, 'ca-key': '', 'ca-cert': bundle, 'ca-sign-command': command }
    const { authority, issuer, commands, desired } = readWith(texts)
    expect([authority, commands.caSign]).toEqual([undefined, command])
    expect(issuer?.issuer.pem).toBe(desired.certificates.issuerPem)
    expect(desired.certificates.caPem.startsWith(desired.certificates.issuerPem ?? 'none')).toBe(true)
    expect(JSON.stringify(desired)).not.toContain('vault')
  })

  it('is rejected if ca-key is also set', () =>
    expect(problemsIn({ ...deploy, 'ca-sign-command': command })).toEqual([
      `ca-sign-command "${command}" is set together with ca-key; set only the one that signs`,
    ]))
})
