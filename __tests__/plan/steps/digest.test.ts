import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Desired, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planChange } from '../../../src/plan/change/change.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { approvedDeletions } from '../../../src/plan/steps/approval.js'
import { restoreInputsDigest } from '../../../src/plan/steps/digest.js'
import { actsOf, readyOf, shortly } from '../acts.js'
import { situation } from '../adopted/plain-cluster.js'
import { changed, cluster, down, running, service, statuses, unit } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import * as w from '../fixtures.js'

const digestOf = (observed: Observed, desired: Desired = w.desired, now = w.now): string =>
  digestFor(planChange(desired, observed, { now }), desired)

const OBSERVED_STATES: readonly [name: string, world: Observed][] = [
  ['nothing', changed({})],
  ['a version', running('3.6.13', '3.6.13', '3.6.13')],
  ['another version', running('3.6.12', '3.6.12', '3.6.12')],
  ['a version, half way', running('3.6.14', '3.6.13', '3.6.13')],
  ['a unit', changed({ 0: unit('RestartSec=15', 'RestartSec=1') })],
  ['the same unit otherwise', changed({ 0: unit('RestartSec=15', 'RestartSec=2') })],
  ['the unit of another', changed({ 1: unit('RestartSec=15', 'RestartSec=1') })],
  ['a certificate', changed({ 0: w.files({ certificate: undefined }) })],
  ['the certificate of another', changed({ 1: w.files({ certificate: undefined }) })],
  ['a mode', changed({ 0: service({ unitFileState: 'disabled' }) })],
  ['a member down', changed({ 0: down })],
  ['another cluster', changed({}, { cluster: { ...cluster, clusterId: 'ff' } })],
]

describe('the digest of a plan', () => {
  it('has 64 hexadecimal digits, and differs for each plan', () => {
    const digests = OBSERVED_STATES.map(([, observed]) => digestOf(observed))
    for (const digest of digests) expect(digest).toMatch(/^[0-9a-f]{64}$/)
    expect(new Set(digests).size).toBe(OBSERVED_STATES.length)
  })

  it('changes if and only if the planned work changes', async () => {
    const essence = (observed: Observed) => {
      const plan = planChange(w.desired, observed, { now: w.now })
      return JSON.stringify([
        actsOf(plan).map(shortly),
        readyOf(plan).files,
        readyOf(plan).upgrade,
        readyOf(plan).clusterId,
      ])
    }
    // Each state is planned twice.
    const seen = [...OBSERVED_STATES, ...OBSERVED_STATES].map(([, observed]) => ({
      digest: digestOf(observed),
      essence: essence(observed),
    }))
    await fc.assert(
      fc.property(fc.constantFrom(...seen), fc.constantFrom(...seen), (a, b) => {
        expect(a.digest === b.digest).toBe(a.essence === b.essence)
      }),
    )
  })

  it('does not depend on the leader, the time, clock offsets or restart counts', async () => {
    const observed = (leader: number, restarts: number): Observed => {
      const versions = ['3.6.13', '3.6.13', '3.6.13']
      const base = running(...versions)
      return {
        ...base,
        hosts: base.hosts.map((host) => ({
          ...host,
          clockSkewMs: restarts,
          service: { ...host.service, restarts },
        })),
        cluster: { ...cluster, statuses: statuses(leader, versions) },
      }
    }
    const first = digestOf(observed(0, 0))
    await fc.assert(
      fc.property(fc.nat(2), fc.nat(999), fc.nat(86_400_000), (leader, restarts, ms) => {
        expect(digestOf(observed(leader, restarts), w.desired, new Date(w.now.getTime() + ms))).toBe(first)
      }),
      { numRuns: 20 },
    )
  })

  it('does not change as a certificate approaches its expiry', () => {
    const desired = {
      ...w.desired,
      certificates: { ...w.desired.certificates, renewBeforeMs: 3700 * 86_400_000 },
    }
    const near = { ...desired, certificates: { ...desired.certificates, days: 10_000 } }
    const at = (days: number) =>
      digestOf(
        changed({ 0: w.files({ certificate: undefined }) }),
        near,
        new Date(w.now.getTime() + days * 86_400_000),
      )
    expect(at(0)).toBe(at(3))
  })

  it('changes with the inputs', () => {
    const observed = running('3.6.13')
    const digests = [
      w.desired,
      { ...w.desired, release: { ...w.desired.release, version: '3.6.12' } },
      { ...w.desired, etcd: { ...w.desired.etcd, args: [{ name: 'pre-vote', value: 'true' }] } },
      { ...w.desired, snapshot: { ...w.desired.snapshot, when: 'never' as const } },
    ].map((desired) => digestOf(observed, desired))
    expect(new Set(digests).size).toBe(digests.length)
  })

  it('exists for a bootstrap, and is empty for a blocked plan', () => {
    const plan = makePlan(w.desired, w.freshState, { now: w.now })
    expect(digestFor(plan, w.desired)).toMatch(/^[0-9a-f]{64}$/)
    expect(digestOf(running('3.5.16'))).toBe('')
  })
})

describe('the inputs for certificates', () => {
  const CHANGES: readonly Partial<Desired['certificates']>[] = [
    { sans: ['a.example'] },
    { sans: ['b.example'] },
    { key: 'rsa-2048' },
    { subject: [['CN', 'root']] },
    { sans: ['a.example'], days: 400 },
  ]
  const asking = (change: (typeof CHANGES)[number]): Desired => ({
    ...w.desired,
    certificates: { ...w.desired.certificates, ...change },
  })

  it('change the digest of a renewal', () =>
    expect(new Set(CHANGES.map((change) => digestOf(changed({}), asking(change)))).size).toBe(CHANGES.length))

  it('include renew-before for adopted members, whose two certificates may be due separately', () => {
    const [soon, later] = [30, 90].map((days) => {
      const { certificates } = asking({ sans: ['a.example'], renewBeforeMs: days * 86_400_000 })
      const [asked, observed] = situation(
        {
          mode: 'plan',
          certificates,
          unsetInputs: RETAINED_INPUTS.filter((input) => input !== 'certificate-sans'),
        },
        { clients: 'https', peers: 'https' },
      )
      return digestFor(readyOf(makePlan(asked, observed, { now: w.now })), asked)
    })
    expect(soon).not.toBe(later)
  })

  it('do not change the digest of a plan that issues no certificate', () =>
    expect(digestOf(running('3.6.13'), asking({ days: 400 }))).toBe(digestOf(running('3.6.13'))))
})

it('plan digests from release 1.3.0 still approve an empty plan, an upgrade and a unit change', () => {
  const desired: Desired = { ...w.desired, snapshot: { ...w.desired.snapshot, isKeepOmitted: true } }
  // The test CA is new in each run.
  const withoutCa = { ...desired, certificates: { ...desired.certificates, caPem: '' } }
  const worlds = [
    changed({}),
    running('3.6.13', '3.6.13', '3.6.13'),
    changed({ 0: unit('RestartSec=15', 'RestartSec=1') }),
  ]
  const digests = [
    '4321aaf54e38b17d9d78cb0a6b0dd8fc8cc72d4d0004f53c045c834b862521e6',
    '268ef58db7e2a98e83fcc3f5ec3c39bdb4c28b7e0004f53c045c834b86257cd8',
    'd9e664ee93a70b2d2a5e8184d25125a38fbea6fe0004f53c045c834b8625d247',
  ]
  for (const [index, observed] of worlds.entries()) {
    const planned = { plan: readyOf(makePlan(desired, observed, { now: w.now })), target: withoutCa }
    expect(approvedDeletions(digests[index]!, planned, withoutCa, observed)).toBeDefined()
  }
})

it('the approval of a resumed restore depends on listen= and snapshot, but not on a lost host', () => {
  const members = w.desired.members.map((member) => ({ ...member, listen: ['0.0.0.0'] }))
  const approved = restoreInputsDigest({ ...w.desired, members })
  const snapshot = { ...w.desired.snapshot, when: 'always' } as const
  expect(restoreInputsDigest(w.desired)).not.toBe(approved)
  expect(restoreInputsDigest({ ...w.desired, members, snapshot })).not.toBe(approved)
  expect(restoreInputsDigest({ ...w.desired, members: members.slice(1) })).toBe(approved)
})
