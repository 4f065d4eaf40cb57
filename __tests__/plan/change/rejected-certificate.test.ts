/** Certificates that have not expired, and that the member's peers reject all the same. */
import { describe, expect, it } from 'vitest'
import type { Observed } from '../../../src/cluster/observed.js'
import { adoptedRenewal } from '../../../src/plan/adopted/certificates.js'
import { hasUnusableCertificate } from '../../../src/plan/checks/links.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { makeCa } from '../../pki/openssl.js'
import { actsOf, findingsOf, shortly } from '../acts.js'
import { type Made, situation } from '../adopted/plain-cluster.js'
import * as w from '../fixtures.js'
import { type Change, changed, service } from './fixtures.js'

const ADDRESSES = w.members.map(({ address }) => `IP:${address}`).join()

const leaf = (usages: string, names = ADDRESSES, issuer = w.testCa): string =>
  makeCa({
    subject: '/CN=etcd',
    issuer,
    days: 100,
    extensions: ['basicConstraints=CA:FALSE', `extendedKeyUsage=${usages}`, `subjectAltName=${names}`],
  }).certPem

const SERVER_ONLY = leaf('serverAuth')
const serverCa = makeCa({
  subject: '/CN=servers',
  issuer: w.testCa,
  extensions: ['basicConstraints=critical,CA:TRUE', 'keyUsage=keyCertSign', 'extendedKeyUsage=serverAuth'],
})

/** All members have this certificate, so none accepts the etcdctl on its host. */
const withoutAnswers = (pem: string, more: Change = () => ({})): Observed => {
  const change: Change = (host) => ({ ...w.files({ certificate: w.publicFile(pem) })(host), ...more(host) })
  const silent = w.names.map((member) => ({
    member,
    reason: 'bad certificate',
    statusTimedOut: true as const,
  }))
  return changed({ 0: change, 1: change, 2: change }, { cluster: undefined, silentMembers: silent })
}

const stepsOf = (observed: Observed) => actsOf(makePlan(w.desired, observed, { now: w.now })).map(shortly)
const RENEWALS = w.names.map((name) => `certificates ${name}`)

describe.each([
  ['lack clientAuth', SERVER_ONLY],
  ['lack serverAuth', leaf('clientAuth')],
  ['come from a CA for servers only', leaf('serverAuth,clientAuth', ADDRESSES, serverCa) + serverCa.certPem],
  ['are for another address', leaf('serverAuth,clientAuth', 'IP:10.9.9.9,IP:127.0.0.1')],
])('members whose certificates all %s', (_, pem) => {
  it('get new certificates without a quorum or a restart', () =>
    expect(stepsOf(withoutAnswers(pem))).toEqual(RENEWALS))

  it('get new certificates after they were restarted', () => {
    const waiting = service({ activeState: 'activating', subState: 'start' })
    expect(stepsOf(withoutAnswers(pem, waiting))).toEqual(RENEWALS)
  })

  it('cause a refused restart to advise a deploy, and no manual restart', () => {
    const empty = { missing: [], fleeting: [], services: [] }
    const boots = w.names.map((member) => ({ member, bootId: 'a', isShuttingDown: false, ...empty }))
    const observed = { ...withoutAnswers(pem), boots }
    const plan = makePlan({ ...w.desired, operation: 'restart' }, observed, { now: w.now })
    const advice = findingsOf(plan).map(({ next }) => next)
    expect(advice.join('\n')).not.toMatch(/systemctl restart/)
    expect(advice).toContain('run deploy, which renews it without a restart')
  })
})

it('a missing usage isolates a member whichever CA its peers have loaded', () => {
  const { hosts } = withoutAnswers(SERVER_ONLY, ({ process }) => ({
    process: { ...process!, caChangedSince: true },
  }))
  expect(hasUnusableCertificate(hosts[0]!, hosts, w.now)).toBe(true)
})

describe('an adopted member whose certificate has only serverAuth', () => {
  const decide = (
    made: Made,
    roles: readonly ('server' | 'peer')[] = ['server', 'peer'],
    text = SERVER_ONLY,
  ) => {
    const [asked, observed] = situation({}, { clients: 'https', peers: 'https', ...made })
    const hosts = observed.hosts.map((host) => {
      const files = { ...host.files }
      for (const name of roles.map((role) => `${role}Certificate` as const))
        files[name] = { ...files[name]!, text }
      return { ...host, files }
    })
    const desired = { ...asked, certificates: { ...asked.certificates, issuerPem: w.testCa.certPem } }
    const { pairs, renewalReasons, warnings } = adoptedRenewal(desired, hosts[0]!, hosts, w.now)
    const usages = pairs.map(({ role, request }) => `${role}: ${request.usages?.join()}`)
    const aboutUsages = warnings.filter((warning) => warning.includes('usage'))
    return {
      isCutOff: hasUnusableCertificate(hosts[0]!, hosts, w.now),
      usages,
      renew: renewalReasons,
      warnings: aboutUsages,
    }
  }
  const renew = ['/tls/a.crt lacks the extended key usage clientAuth']

  it('gets one certificate with both usages if both ports share it', () =>
    expect(decide({})).toEqual({
      isCutOff: true,
      usages: ['server: serverAuth,clientAuth', 'peer: serverAuth,clientAuth'],
      renew,
      warnings: [],
    }))

  it('gets only a new peer certificate if that is a separate file', () =>
    expect(decide({ more: { 'cert-file': '/tls/b.crt', 'key-file': '/tls/b.key' } }, ['peer'])).toMatchObject(
      {
        isCutOff: true,
        usages: ['peer: serverAuth,clientAuth'],
        renew,
      },
    ))

  it("gets a warning, and no clientAuth, for another server's certificate", () => {
    const { usages, warnings } = decide({}, undefined, leaf('serverAuth', 'DNS:api.example.com'))
    expect(usages).toEqual([])
    expect(warnings).toEqual([
      "/tls/a.crt lacks the extended key usage clientAuth, which is not added, because the certificate is not valid for the member's peer address; do not restart the member until you have replaced the file with the tool that issued it",
    ])
  })

  it.each<[string, Made, ['server']?]>([
    ['it has a separate peer certificate', {}, ['server']],
    [
      'it has a separate certificate for dialing its peers',
      { more: { 'peer-client-cert-file': '/tls/c.crt' } },
    ],
    ['its peers verify no certificates', { more: { 'peer-trusted-ca-file': '' } }],
    ['its peers use plain HTTP', { more: { 'listen-peer-urls': 'http://ADDRESS:2380' } }],
    ['it has no peers', { members: w.members.slice(0, 1) }],
  ])('keeps it if %s', (_, made, roles) =>
    expect(decide(made, roles)).toEqual({ isCutOff: false, usages: [], renew: [], warnings: [] }),
  )
})
