import { describe, expect, it } from 'vitest'
import { commonNameOf } from '../../src/etcd/common-name.js'
import { authConfigsOf, neededUsers } from '../../src/plan/users/client-auth.js'
import { makeCa } from '../pki/openssl.js'
import * as w from '../plan/fixtures.js'

describe("a certificate's common name", () => {
  // Go reads every attribute of every RDN, and keeps the last CN (crypto/x509/pkix, FillFromRDNSequence).
  it.each([
    ['/O=x/CN=etcd', 'etcd'],
    ['/CN=a b=c', 'a b=c'],
    [String.raw`/CN=etcd\+prod`, 'etcd+prod'],
    ['/CN=etcd, "prod"', 'etcd, "prod"'],
    [String.raw`/CN=corp\\etcd`, String.raw`corp\etcd`],
    ['/CN=生产', '生产'],
    ['/CN=first/O=x/CN=last', 'last'],
    ['/O=x+CN=etcd', 'etcd'],
    ['/CN=e+O=longer', 'e'],
    ['/O=x', ''],
  ])('in the subject %s is "%s"', (subject, name) =>
    expect(commonNameOf(makeCa({ subject }).certPem)).toBe(name),
  )

  it.each(['', 'x'])('is empty for the text "%s", which is not a certificate', (text) =>
    expect(commonNameOf(text)).toBe(''),
  )

  it('is the user that a plan creates for the members, without escapes', () => {
    const certificate = w.publicFile(makeCa({ subject: String.raw`/CN=etcd\+prod` }).certPem)
    const hosts = w.convergedState.hosts.map((host) => ({ ...host, ...w.files({ certificate })(host) }))
    const certificates = { ...w.desired.certificates, subject: [['CN', 'etcd+prod']] as const }
    const desired = { ...w.desired, certificates, authentication: true }
    const users = neededUsers(desired, authConfigsOf(desired, { ...w.convergedState, hosts }))
    expect(users.map(({ name }) => name).sort()).toEqual(['etcd+prod', 'root'])
  })
})
