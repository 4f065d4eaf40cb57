import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { makeCa } from '../../pki/openssl.js'
import { findingsOf, readyOf } from '../acts.js'
import { type Situation, situation } from '../adopted/plain-cluster.js'
import { advice, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const now = new Date(w.now.getTime() + 2 * 86_400_000)
const copyFor = (days: number): string =>
  makeCa({ keyPem: w.testCa.keyPem, subject: '/CN=plan', days }).certPem
const [expired, due, lasting] = [copyFor(1), copyFor(10), copyFor(200)]

const planWith = ([desired, observed]: Situation, change: (host: HostObserved) => Partial<HostObserved>) =>
  makePlan(
    desired,
    { ...observed, hosts: observed.hosts.map((host) => ({ ...host, ...change(host) })) },
    { now },
  )
const caFile =
  (text: string) =>
  ({ files }: HostObserved) => ({ files: { ...files, ca: { ...files.ca!, text } } })
const peerCaFile =
  (peerCaPem: string) =>
  ({ adopted }: HostObserved) => ({ adopted: { ...adopted!, peerCaPem } })

describe('an adopted cluster whose CA was reissued', () => {
  const adopted = situation({}, { clients: 'https', peers: 'https' })

  it('gets an empty plan and a warning while the old CA is not due', () => {
    const plan = readyOf(planWith(adopted, caFile(lasting)))
    expect(planKind(plan)).toBe('none')
    expect(plan.warnings).toContainEqual(mentioning('CN=plan in /tls/ca.crt', 'reissued'))
  })

  it.each([
    ['clients', caFile],
    ['peers', peerCaFile],
  ])('is refused once the CA for %s is due or expired', (_, file) => {
    expect(findingsOf(planWith(adopted, file(due)))).toEqual(
      w.names.map((name) => advice('adopted-ca-differs', name, '/tls/ca.crt', 'the restart operation')),
    )
    expect(findingsOf(planWith(adopted, file(expired)))).toEqual(
      w.names.map((name) => advice('issuer-not-trusted', name, 'stop etcd on all hosts', '/tls/ca.crt')),
    )
  })

  it('gets no warning if its CA file has the expired copy beside the new one', () => {
    const { warnings = [] } = readyOf(planWith(adopted, caFile(expired + w.testCa.certPem)))
    expect(warnings.join()).not.toContain('reissued')
  })

  it('gets advice to restart after the CA file was replaced', () => {
    const plan = readyOf(
      planWith(adopted, ({ process }) => ({ process: { ...process!, caChangedSince: true } })),
    )
    expect(planKind(plan)).toBe('none')
    expect(plan.warnings).toContainEqual(mentioning('CA file changed', 'the restart operation'))
  })
})

describe("a reissued CA in this action's layout", () => {
  const own: Situation = [w.desired, w.convergedState]

  it('is installed before the old one expires', () => {
    expect(planKind(planWith(own, caFile(due)))).toBe('change')
  })

  it('is refused after the old CA expires, even if the certificates are still valid', () => {
    expect(findingsOf(planWith(own, caFile(expired)))).toEqual(
      w.names.map((name) => advice('issuer-not-trusted', name, 'stop etcd on all hosts', 'ca.pem')),
    )
  })
})
