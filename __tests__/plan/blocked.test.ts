import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Member } from '../../src/cluster/member.js'
import type { Observed } from '../../src/cluster/observed.js'
import { DIVERGED, type Divergence } from '../../src/cluster/status/divergence.js'
import { blockedFailure } from '../../src/plan/blocked.js'
import { refusedDigestFailure } from '../../src/plan/steps/refused-digest.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import { actsOf, blockedOf, findingsOf } from './acts.js'
import { changed, cluster, down, runs, unit } from './change/fixtures.js'
import { expectWording, finding, mentioning } from './findings.js'
import * as w from './fixtures.js'

describe('the error for a refused plan', () => {
  it('lists the differences, the state and the next step for a running unfinished bootstrap', () => {
    const marked = w.but(w.runningHost, { bootstrapMarker: w.marker })
    const broken = (member: Member) => ({ ...marked(member), ...w.files({ key: undefined })(marked(member)) })
    const observed = w.observedState(w.hostsOf(marked, broken, w.waitingHost))
    const plan = blockedOf(makePlan(w.desired, observed, { now: w.now }))
    expect(plan.differences).toMatchObject([
      { member: w.names[1], aspect: 'certificate', detail: mentioning('/etc/kubernetes/ssl/etcd-key.pem') },
    ])
    expect(blockedFailure(plan).message.replace(plan.differences[0]!.detail, 'DETAIL'))
      .toMatchInlineSnapshot(`
  "the members of an unfinished bootstrap are already running, but do not match the inputs; nothing was changed on any host; finish the bootstrap with its original inputs, then deploy the changes:
  - etcd-10.0.0.2: certificate: DETAIL"
`)
  })

  it('identifies the member whose journal may show the cause', () => {
    const down = w.butService(w.runningHost, { activeState: 'failed', subState: 'failed' })
    const observed = w.observedState(w.hostsOf(w.runningHost, down, down))
    expect(blockedFailure(blockedOf(makePlan(w.desired, observed, { now: w.now }))).facts.member).toBe(
      'etcd-10.0.0.1',
    )
  })

  it("prints each host's problem together with its fix", () => {
    const observed = w.observedState(w.hostsOf(w.but(w.bareHost, { init: 'init' })))
    const plan = blockedOf(makePlan(w.desired, observed, { now: w.now }))
    expect(findingsOf(plan)).toEqual([finding('no-systemd', w.names[0]!)])
    const findings = plan.findings.map((one) => ({ ...one, problem: 'PROBLEM', next: 'REMEDY' }))
    expect(blockedFailure({ ...plan, summary: 'SUMMARY', findings }).message).toMatchInlineSnapshot(`
  "SUMMARY; nothing was changed on any host; fix the problems listed here, then run again:
  - etcd-10.0.0.1: PROBLEM (REMEDY)"
`)
  })
})

const divergence: Divergence = {
  shownBy: 'hashes',
  sides: [
    { members: ['etcd-10.0.0.1'], holds: 'hashes to 7 at revision 61' },
    { members: ['etcd-10.0.0.2', 'etcd-10.0.0.3'], holds: 'hash to 8 at revision 61' },
  ],
}
const diverged = { cluster: { ...cluster, divergence } }
const planOf = (observed: Observed, desired: Desired = w.desired) =>
  makePlan(desired, observed, { now: w.now })

describe('a cluster whose members hold different data', () => {
  it.each<[string, Observed]>([
    ['it otherwise matches the inputs', changed({}, diverged)],
    ['it needs a rolling change', changed({ 0: runs('3.6.13') }, diverged)],
    [
      'a unit differs only in a comment',
      changed({ 1: unit('Description=', '# once\nDescription=') }, diverged),
    ],
    ['a member is down', changed({ 2: down }, diverged)],
  ])('is refused even if %s', (_name, observed) => {
    const plan = planOf(observed)
    expect(planKind(plan)).toBe('blocked')
    expect(actsOf(plan)).toEqual([])
    expect(plan.summary).toBe(DIVERGED)
    expect(findingsOf(plan)).toEqual([
      finding(
        'data-diverged',
        'the cluster',
        ...divergence.sides.flatMap(({ members, holds }) => [...members, holds]),
      ),
    ])
  })

  it('has the expected wording for the refusal', async () => {
    const plan = planOf(changed({}, diverged))
    expect(plan.summary).toMatchInlineSnapshot(`"the members hold different data"`)
    await expectWording('diverged', findingsOf(plan))
  })

  it('is planned normally if no divergence was observed', () => {
    expect(planKind(planOf(changed({}, { cluster })))).toBe('none')
  })

  it('is refused for an unexpected cluster ID before the divergence is reported', () => {
    const desired = { ...w.desired, health: { ...w.desired.health, expectClusterId: 'abc' } }
    const plan = planOf(changed({}, diverged), desired)
    expect(findingsOf(plan)).toMatchObject([
      { kind: 'unexpected-cluster', problem: mentioning(cluster.clusterId, 'abc') },
    ])
    expect(plan.summary).toMatchInlineSnapshot(`"the hosts belong to a different cluster than expected"`)
  })
})

it.each([
  ['deploy', 'plan'],
  ['defrag', 'plan-defrag'],
  ['restore', 'plan-restore'],
  ['restore-keys', 'plan-restore-keys'],
  ['destroy', 'plan-destroy'],
] as const)('an outdated expect-plan digest for %s gets the advice to run %s again', (operation, plan) => {
  const empty = { kind: 'ready', stages: [], units: [], summary: '' } as const
  const asked = { ...w.desired, operation, expectPlan: 'b'.repeat(64) }
  expect(refusedDigestFailure(empty, 'a'.repeat(64), asked).facts.next).toContain(
    `run the ${plan} operation again`,
  )
})
