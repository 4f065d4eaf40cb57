import { describe, expect, it } from 'vitest'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { NOTHING_CHANGED } from '../../../src/failure.js'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { classifySituation } from '../../../src/plan/bootstrap/situation.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, blockedOf, findingsOf } from '../acts.js'
import { advice, expectWording, finding, mentioning } from '../findings.js'
import { advises, DESTROYS } from '../other-etcds/destroys.js'
import * as w from '../fixtures.js'

const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
  { process: undefined, listeners: [] },
)
/** Its unit requires a WAL, and there is none. */
const lost = w.but(stopped, { hasMemberData: false })
const refusedByHost = w.butService(lost, { startRefused: 'assert' })
const marked = w.but(lost, { bootstrapMarker: w.marker })
const unlinked = w.but(w.runningHost, { hasMemberData: false })
/** A host as an older deploy left it, without any sign that it once had a WAL. */
const unguarded = w.but(w.readyHost, {})
const elsewhere = (member: Member): HostObserved => {
  const host = lost(member)
  const text = wantedUnit(w.desired, member).replaceAll('/var/lib/etcd', '/data')
  return { ...host, service: { ...host.service, unit: { ...host.service.unit!, text } } }
}
const answers = { cluster: w.cluster }
const hosts = w.hostsOf
const findingsIn = (observed: Observed) => findingsOf(makePlan(w.desired, observed, { now: w.now }))
const sentence = (observed: Observed): string =>
  blockedFailure(blockedOf(makePlan(w.desired, observed, { now: w.now }))).message

describe('hosts that have lost their member data', () => {
  const LOST = 'log-missing'
  const DELETED = 'log-deleted-while-running'
  const NONE =
    'the cluster existed before, but no host has its data; no new cluster is bootstrapped in its place'
  const two =
    '2 of 3 hosts hold no data of their members, and the 1 that does is fewer than the quorum of 2; no new cluster is bootstrapped in its place'
  const one = '1 of 3 hosts holds no data of its member; the 2 that do are enough for the quorum of 2'
  const cases: readonly [name: string, observed: Observed, summary: string, kinds: readonly string[]][] = [
    ['all hosts lost it', w.observedState(hosts(lost, lost, lost)), NONE, [LOST, LOST, LOST]],
    [
      'all hosts lost it, and still have the marker of a bootstrap that became healthy',
      w.observedState(hosts(marked, marked, marked)),
      NONE,
      [LOST, LOST, LOST],
    ],
    [
      'all hosts lost it, and one was reinstalled',
      w.observedState(hosts(lost, w.bareHost, lost)),
      NONE,
      [LOST, 'no-data', LOST],
    ],
    [
      'a majority lost it, and the other member is stopped',
      w.observedState(hosts(stopped, refusedByHost, lost)),
      two,
      ['has-data', LOST, LOST],
    ],
    [
      'a majority lost it, and the other member waits for a quorum',
      w.observedState(hosts(w.but(w.waitingHost, { bootstrapMarker: undefined }), lost, lost)),
      two,
      ['has-data', LOST, LOST],
    ],
    [
      'a majority lost it, and all have the bootstrap marker',
      w.observedState(hosts(w.but(stopped, { bootstrapMarker: w.marker }), marked, marked)),
      two,
      ['data-of-this-bootstrap', LOST, LOST],
    ],
    [
      'a majority lost it, and their units do not require a WAL',
      w.observedState(hosts(stopped, unguarded, unguarded)),
      two,
      ['has-data', 'no-data', 'no-data'],
    ],
    [
      'it was deleted under one running member',
      w.observedState(hosts(w.runningHost, w.runningHost, unlinked), answers),
      one,
      ['has-data', 'has-data', DELETED],
    ],
    [
      'it was deleted under all running members',
      w.observedState(hosts(unlinked, unlinked, unlinked), answers),
      NONE,
      [DELETED, DELETED, DELETED],
    ],
  ]
  it.each(cases)('block the deploy if %s', (_, observed, summary, kinds) => {
    expect(classifySituation(w.desired, observed).kind).toBe('mixed')
    const text = sentence(observed)
    expect(text.startsWith(summary)).toBe(true)
    expect(findingsIn(observed)).toEqual(kinds.map((kind, at) => finding(kind, w.names[at]!)))
    expect(text).toContain(NOTHING_CHANGED.state)
  })

  it('get advice that fits the remaining data', () =>
    expectWording(
      'lost-members',
      cases.flatMap(([, observed]) => findingsIn(observed)),
    ))

  it('are counted according to the member IDs in the remaining data', () => {
    const of = (memberId: string, clusterId = w.cluster.clusterId) =>
      w.but(stopped, { dataIdentity: { clusterId, memberId } })
    const [first] = w.cluster.members
    const offlineData = ['8e9e05c521646940', 'dead'].map((memberId, at) => ({
      member: w.names[at]!,
      of: { clusterId: w.cluster.clusterId, memberId },
      members: [first!, w.cluster.members[2]!],
    }))
    const removed = w.observedState(hosts(of('8e9e05c521646940'), of('dead'), lost), { offlineData })
    expect(sentence(removed)).toContain(two)
    expect(findingsIn(removed)).toContainEqual(finding('data-of-non-voter', w.names[1]!, 'dead'))
    expect(findingsIn(w.observedState(hosts(stopped, stopped, lost)))).toContainEqual(
      advice('has-data', w.names[0]!, 'systemctl start etcd'),
    )
  })

  it.each<[string, Partial<HostObserved>, string]>([
    ['data-damaged', { damaged: 'crc mismatch' }, 'crc mismatch'],
    ['data-of-other-cluster', { dataIdentity: { clusterId: 'c0ffee', memberId: 'ab' } }, 'c0ffee'],
  ])('do not count %s toward the quorum', (kind, change, fact) => {
    const observed = w.observedState(hosts(w.runningHost, w.but(stopped, change), lost), answers)
    expect(classifySituation(w.desired, observed)).toMatchObject({
      summary: two,
      findings: [{ kind: 'has-data' }, { kind, problem: mentioning(fact) }, { kind: LOST }],
    })
  })

  it('never get advice to delete data, or to stop a member unless its WAL is gone and a snapshot was taken', () => {
    for (const { kind, next } of cases.flatMap(([, observed]) => findingsIn(observed))) {
      // A unit holds no data.
      const rest = next.replace('delete /etc/systemd/system/etcd.service', '')
      const unsaved = kind === DELETED ? rest.replace(/etcdctl snapshot save(.*)systemctl stop/, '$1') : rest
      expect(advises(unsaved), next).not.toMatch(DESTROYS)
    }
  })

  it.each([
    [
      'the unit requires a WAL in another directory',
      w.observedState(hosts(elsewhere, elsewhere, elsewhere)),
      'another etcd is on the hosts',
    ],
  ])('are not reported if %s', (_, observed, summary) => {
    expect(sentence(observed).startsWith(summary)).toBe(true)
  })

  it('are not reported for hosts that were prepared and never started', () => {
    const ready = w.but(w.readyHost, { bootstrapMarker: w.marker })
    expect(classifySituation(w.desired, w.observedState(hosts(ready, ready, w.bareHost))).kind).toBe('fresh')
    expect(classifySituation(w.desired, w.observedState(hosts(w.waitingHost, ready, ready))).kind).toBe(
      'unfinished',
    )
  })
})

describe('a bootstrap that was interrupted in its final step', () => {
  const confirmed = w.but(w.runningHost, { bootstrapMarker: w.marker })
  it.each([
    ['the unit on one host already requires a WAL', hosts(confirmed, w.waitingHost, w.waitingHost)],
    ['the units on all hosts already require a WAL', hosts(confirmed, confirmed, confirmed)],
  ])('continues if %s', (_, all) => {
    const plan = makePlan(w.desired, w.observedState(all), { now: w.now })
    expect(planKind(plan)).toBe('bootstrap')
    expect(actsOf(plan)).toEqual([])
  })

  it('continues without a restart if that step was done on only some hosts', () => {
    const before = (member: Member): HostObserved => {
      const host = confirmed(member)
      const unit = w.readyHost(member).service.unit
      return { ...host, service: { ...host.service, unit } }
    }
    const plan = makePlan(w.desired, w.observedState(hosts(w.runningHost, before, before), answers), {
      now: w.now,
    })
    expect(plan).toMatchObject({ kind: 'ready', summary: expect.stringContaining('without a restart') })
    expect(actsOf(plan).map((step) => step.kind)).toEqual(['correct', 'correct'])
  })
})
