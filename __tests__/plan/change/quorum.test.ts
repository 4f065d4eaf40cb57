import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import { members } from '../states/hosts.js'
import { type Hosts, buildFixture } from '../states/fixtures.js'
import * as w from '../fixtures.js'
import { changed, cluster, down, planOf, runs, service, statuses, unit } from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const older = runs('3.6.13')
/** The third member does not answer, though its service runs. */
const silent = { cluster: { ...cluster, statuses: statuses(0).slice(0, 2) } }

/** The inputs for only the first `count` members. */
const few = (count: number, allowDowntime: boolean): Desired => ({
  ...w.desired,
  members: w.members.slice(0, count),
  roll: { ...w.desired.roll, allowDowntime },
})
const fewSeen = (count: number, observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.slice(0, count),
  cluster: observed.cluster && {
    ...observed.cluster,
    members: observed.cluster.members.slice(0, count),
    statuses: observed.cluster.statuses?.slice(0, count) ?? [],
  },
})
/** The units list all three members in initial-cluster, which is ignored after the bootstrap. */
const restartAll = (count: number): Observed =>
  fewSeen(
    count,
    changed({ 0: unit('Restart=always', 'Restart=no'), 1: unit('Restart=always', 'Restart=no') }),
  )

describe('a deploy while a member is down', () => {
  it('repairs that member before it touches the others, and takes no snapshot there', () => {
    const rest = statuses(0).filter(({ member }) => member !== three)
    const observed = changed(
      { 0: older, 1: older, 2: (host) => ({ ...older(host), ...down(host) }) },
      { cluster: { ...cluster, statuses: rest } },
    )
    expect(actsOf(planOf(observed)).map(shortly)).toEqual([
      `snapshot ${two}`,
      ...[one, two, three].map((name) => `staging ${name}`),
      `roll ${three} release,process`,
      `roll ${two} release`,
      `roll ${one} release`,
    ])
  })

  it('restarts only that member if nothing else differs', () => {
    const plan = planOf(changed({ 1: down }))
    expect(actsOf(plan).map(shortly)).toEqual([`staging ${two}`, `roll ${two} process`])
    expect(actsOf(plan)[1]).toMatchObject({ reason: 'etcd.service is failed (failed)', turn: 'first' })
  })

  it('refuses restarts if a second member is down, because there is no quorum', () => {
    const plan = planOf(changed({ 1: down, 2: down }, { cluster: undefined }))
    expect(plan.summary).toMatchInlineSnapshot(`"restarting members now is not safe"`)
    expect(findingsOf(plan)).toContainEqual({
      kind: 'no-quorum',
      member: two,
      problem: mentioning('failed', '0 of 3', 'quorum of 2'),
      next: mentioning('systemctl start etcd'),
      down: true,
    })
  })

  it('refuses to restart the others even if its service runs, but allows changes without a restart', () => {
    const findings = findingsOf(planOf(changed({ 0: older }, silent)))
    expect(findings).toMatchObject([{ kind: 'restart-while-member-down', member: three, down: true }])
    const why = [{ member: three, reason: '/opt/kube/bin/etcdctl: not found' }]
    expect(
      findingsOf(planOf(changed({ 0: older }, { ...silent, silentMembers: why })))[0]?.problem,
    ).toContain('(/opt/kube/bin/etcdctl: not found)')
    expect(actsOf(planOf(changed({ 2: older }, silent))).map(shortly)).toContain(`roll ${three} release`)
    expect(
      actsOf(planOf(changed({ 0: service({ unitFileState: 'disabled' }) }, silent))).map(shortly),
    ).toEqual([`correct ${one}`])
    expect(planKind(planOf(changed({}, silent)))).toBe('none')
  })

  it('refuses restarts if no member answers, since it cannot tell which one is down', () => {
    expect(planKind(planOf(changed({ 0: older }, { cluster: undefined })))).toBe('blocked')
    // A new certificate needs no restart, and may be what brings the cluster back.
    expect(
      planKind(planOf(changed({ 0: w.files({ certificate: undefined }) }, { cluster: undefined }))),
    ).toBe('change')
  })
})

describe('clusters with one or two voters', () => {
  it.each([
    [1, '1 voter, quorum 1: writes stop once, for as long as a restart takes: some seconds'],
    [2, '2 voters, quorum 2: writes stop 2 times, each time for as long as a restart takes: some seconds'],
  ])('require allow-downtime for restarts (%i voters)', (count, note) => {
    const refused = planOf(restartAll(count), few(count, false))
    expect(refused).toMatchObject({ kind: 'blocked' })
    expect(findingsOf(refused)[0]).toMatchObject({
      kind: 'downtime-not-allowed',
      next: expect.stringContaining('allow-downtime'),
    })
    const plan = planOf(restartAll(count), few(count, true))
    expect(planKind(plan)).toBe('change')
    expect(readyOf(plan).quorum?.note).toContain(note)
    // The upper bound comes from health-timeout.
    expect(readyOf(plan).quorum?.note).toContain('up to 1 min 0 s (health-timeout) more')
  })

  it.each([1, 2])('refuse to restart a failed member if no member answers (%i voters)', (count) => {
    const observed = fewSeen(count, changed({ 0: down }, { cluster: undefined }))
    const plan = planOf(observed, few(count, true))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)[0]).toEqual(finding('no-quorum', one))
  })

  it('accept a change without a restart even without allow-downtime', () => {
    const observed = fewSeen(1, changed({ 0: w.files({ certificate: undefined }) }))
    expect(actsOf(planOf(observed, few(1, false))).map(shortly)).toEqual([`certificates ${one}`])
  })
})

const findingsOfLast = (states: Hosts) => {
  const { desired, observed } = buildFixture(states)
  const last = members[states.length - 1]!.name
  return findingsOf(makePlan(desired, observed, { now: w.now })).filter(({ member }) => member === last)
}

it('the refusals to restart members have the expected wording', () =>
  expectWording('quorum', [
    ...findingsOfLast(['healthy', 'damaged', 'otherCa']),
    ...findingsOf(planOf(changed({ 1: down, 2: down }, { cluster: undefined }))),
    ...findingsOf(planOf(restartAll(1), few(1, false))),
    ...findingsOf(planOf(changed({ 0: older }, silent))),
    ...findingsOf(planOf(changed({ 0: () => ({ handshake: { kind: 'served', serial: 'abc' } }) }, silent))),
  ]))

it.each<[string, Hosts]>([
  ['without a quorum', ['healthy', 'damaged', 'otherCa']],
  ['if data was also lost', ['healthy', 'wiped', 'otherCa']],
  ['if another member must be replaced', ['healthy', 'healthy', 'healthy', 'damaged', 'otherCa']],
])('a member that all others reject because of its CA gets advice on the fix %s', (_, states) => {
  expect(findingsOfLast(states)).toMatchObject([
    { kind: 'different-ca', next: mentioning('/etc/kubernetes/ssl/ca.pem', 'systemctl restart etcd') },
  ])
})
