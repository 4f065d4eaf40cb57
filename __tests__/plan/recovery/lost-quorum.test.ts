import { describe, expect, it } from 'vitest'
import type { ForceNewCluster } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { recoveryOptions } from '../../../src/plan/recovery/lost-quorum.js'
import { findingsOf, readyOf, told } from '../acts.js'
import { advice, expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const { clusterId, members } = w.cluster
const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
  { process: undefined, listeners: [] },
)
const lost = w.but(stopped, { hasMemberData: false })
const waits = w.but(w.waitingHost, { bootstrapMarker: undefined })

const offlineData = (
  index: number,
  term: string,
  entry: string,
  more: Partial<OfflineData> = {},
): OfflineData => ({
  member: w.names[index]!,
  of: { clusterId, memberId: members[index]!.id },
  last: { term, index: entry },
  members,
  revision: '61',
  ...more,
})
const left = (hosts: readonly HostObserved[], ...of: readonly OfflineData[]): Observed =>
  w.observedState(hosts, { offlineData: of })
const oneIsLeft = left(w.hostsOf(waits, lost, lost), offlineData(0, '3', '120'))
const optionsFor = (observed: Observed) => recoveryOptions(w.desired, observed).map(told)

describe('the recovery options for a cluster without a quorum', () => {
  it('are each listed with their data loss and their steps', async () => {
    const expected = [
      finding('option-bring-members-back', 'the cluster'),
      finding('option-force-new-cluster', one),
      finding('option-restore-snapshot', 'the cluster'),
    ]
    await expectWording('lost-quorum', optionsFor(oneIsLeft))
    expect(optionsFor(oneIsLeft)).toEqual(expected)
    const plan = makePlan(w.desired, oneIsLeft, { now: w.now })
    expect(findingsOf(plan).slice(-3)).toEqual(expected)
  })

  it('advise gone-members for members whose hosts are not reached', () => {
    const hosts = w.hostsOf(waits, lost).slice(0, 2)
    expect(optionsFor(left(hosts, offlineData(0, '3', '120')))[1]?.next).toContain(`gone-members: ${three}`)
  })

  it('are not offered if enough members have their data', () => {
    expect(
      optionsFor(left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '1'), offlineData(1, '3', '1'))),
    ).toEqual([])
    expect(optionsFor(w.convergedState)).toEqual([])
    // Two members that are not in hosts still serve without this one.
    const answering = members.slice(1).map(({ id }) => id)
    expect(optionsFor(left(w.hostsOf(waits).slice(0, 1), offlineData(0, '3', '1', { answering })))).toEqual(
      [],
    )
    // The data of the second member could not be read.
    expect(optionsFor(left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '1')))).toEqual([])
  })

  it("count two copies of one member's data as one vote", () => {
    const copy = offlineData(1, '3', '120', { of: offlineData(0, '', '').of })
    expect(
      optionsFor(left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '121'), copy))[0]?.next,
    ).toContain(`${two} or ${three}`)
  })

  it('do not count damaged data', () => {
    const broken = w.but(stopped, { damaged: 'walpb: crc mismatch' })
    const both = [offlineData(0, '3', '120'), offlineData(1, '3', '121')] as const
    expect(optionsFor(left(w.hostsOf(stopped, broken, lost), ...both))[1]).toEqual(
      finding('option-force-new-cluster', one),
    )
    expect(optionsFor(left(w.hostsOf(broken, broken, lost), ...both)).map(({ kind }) => kind)).toEqual([
      'option-bring-members-back',
      'option-restore-snapshot',
    ])
  })

  it('report no data loss if the missing member was added and never started', async () => {
    const added = { ...members[1]!, name: '', clientUrls: [] }
    const seen = left(
      w.hostsOf(waits, w.bareHost),
      offlineData(0, '3', '120', { members: [members[0]!, added] }),
    )
    expect(optionsFor(seen)[0]).toEqual(
      finding('option-start-added-member', 'the cluster', 'quorum of 2', two),
    )
    expect(optionsFor(seen)[1]).toEqual(finding('option-force-new-cluster', one, 'nothing is lost'))
    await expectWording('lost-quorum-added', optionsFor(seen).slice(0, 1))
  })

  it('block a deploy that would otherwise find nothing to change on the remaining hosts', () => {
    const desired = { ...w.desired, members: w.members.slice(0, 1) }
    const seen = { ...left([w.runningHost(w.members[0]!)], offlineData(0, '3', '120')) }
    expect(makePlan(desired, seen, { now: w.now }).summary).toBe('the cluster has lost its quorum')
    expect(makePlan(desired, { ...seen, offlineData: [] }, { now: w.now }).kind).toBe('ready')
  })

  it.each([
    ['first by the term of the last entry', ['9', '200'], ['10', '100'], 'ahead of'],
    ['then by the index of the last entry', ['10', '99'], ['10', '100'], 'ahead of'],
    ['and report a tie', ['10', '100'], ['10', '100'], 'level with'],
  ] as const)('rank members as raft does: %s', (_, less, most, word) => {
    const five = { ...w.cluster.members[0]!, id: 'e5', name: 'etcd-5' }
    const of = { members: [...members, { ...five, id: 'e4', name: 'etcd-4' }, five] }
    const seen = left(
      w.hostsOf(stopped, stopped, lost),
      offlineData(0, less[0], less[1], of),
      offlineData(1, most[0], most[1], of),
    )
    const [best, other] = word === 'ahead of' ? [two, one] : [one, two]
    expect(optionsFor(seen)[1]).toEqual(finding('option-force-new-cluster', best, `${word} ${other}`))
  })
})

describe('force-new-cluster', () => {
  const planFor = (observed: Observed, force: Partial<ForceNewCluster> = {}) =>
    makePlan({ ...w.desired, forceNewCluster: { member: one, clusterId, gone: [], ...force } }, observed, {
      now: w.now,
    })

  it('is refused if hosts has empty items', () => {
    const force = { member: one, clusterId, gone: [] }
    const plan = makePlan(
      { ...w.desired, forceNewCluster: force, emptyHosts: 'item 4 of 4 is empty' },
      oneIsLeft,
      {
        now: w.now,
      },
    )
    expect(plan.summary).toBe(`hosts has empty items, and this run would remove every member except ${one}`)
  })

  it('disables the other members first, and plans the rest afterwards', () => {
    const plan = readyOf(planFor(oneIsLeft))
    expect(plan.stages.map(({ kind, items }) => [kind, ...items.map(({ member }) => member)])).toEqual([
      ['disband', two, three],
      ['force', one],
    ])
    expect(plan).toMatchObject({ openEnd: expect.any(String) as string, clusterId })
    expect(planKind(plan)).toBe('change')
  })

  it('does not touch a blank host', () => {
    const plan = readyOf(planFor(left(w.hostsOf(waits, lost, w.bareHost), offlineData(0, '3', '120'))))
    expect(plan.stages[0]).toMatchObject({ kind: 'disband', items: [{ member: two }] })
  })

  it('does nothing if there is a quorum', () => {
    expect(planKind(planFor(w.convergedState))).toBe('none')
  })

  it('is never planned unless it is requested', () => {
    expect(makePlan(w.desired, oneIsLeft, { now: w.now }).kind).toBe('blocked')
  })

  const elsewhere = offlineData(1, '3', '1', { of: { clusterId: 'c0ffee', memberId: 'ab' } })
  const foreign = w.but(w.bareHost, {
    otherRunningEtcds: [{ pid: 9, unit: '', argv: ['etcd', '--listen-peer-urls=https://10.0.0.3:2380'] }],
  })
  const refusals: readonly [string, Observed, Partial<ForceNewCluster>, unknown][] = [
    [
      'if the data of another member cannot be read',
      left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '9')),
      {},
      finding('data-unreadable', two),
    ],
    [
      'if confirm is the ID of another cluster',
      oneIsLeft,
      { clusterId: 'c0ffee' },
      finding('confirm-mismatch', 'confirm', 'c0ffee'),
    ],
    ['for a member without data', oneIsLeft, { member: two }, finding('data-missing', two)],
    [
      'for a member that is behind another one',
      left(
        w.hostsOf(stopped, lost, lost),
        offlineData(0, '3', '1', { members: [...members, ...members, ...members] }),
        {
          ...offlineData(1, '3', '2', { members: [...members, ...members, ...members] }),
        },
      ),
      {},
      finding('survivor-not-newest', one, 'index 1', two, 'index 2'),
    ],
    [
      'if enough members have their data',
      left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '1'), offlineData(1, '3', '1')),
      {},
      finding('force-not-needed', `${one}, ${two}`),
    ],
    [
      'for damaged data',
      left(
        w.hostsOf(w.but(stopped, { damaged: 'walpb: crc mismatch' }), stopped, lost),
        offlineData(0, '3', '9'),
        offlineData(1, '3', '1'),
      ),
      {},
      finding('data-damaged', one, 'walpb: crc mismatch'),
    ],
    [
      'if the member list is unknown',
      left(w.hostsOf(stopped, lost, lost), offlineData(0, '3', '9', { members: [] })),
      {},
      finding('member-list-unknown', one),
    ],
    [
      'for a member that uses a config file',
      left(
        w.hostsOf(
          w.butService(stopped, {
            unit: w.publicFile('[Service]\nExecStart=/opt/kube/bin/etcd --config-file=/etc/etcd.yml\n'),
          }),
          lost,
          lost,
        ),
        offlineData(0, '3', '9'),
      ),
      {},
      finding('config-file', one, '/etc/etcd.yml'),
    ],
    [
      'if another host has the data of another cluster',
      left(w.hostsOf(stopped, stopped, lost), offlineData(0, '3', '9'), elsewhere),
      {},
      finding('data-of-other-cluster', two, 'c0ffee'),
    ],
    [
      'if another host runs an unrelated etcd',
      left(w.hostsOf(waits, lost, foreign), offlineData(0, '3', '1')),
      {},
      finding('other-etcd', three, 'pid 9'),
    ],
  ]
  it.each(refusals)('is refused %s', (_, observed, force, expected) => {
    expect(findingsOf(planFor(observed, force))).toContainEqual(expected)
  })

  it('has the expected wording for its refusals', () =>
    expectWording(
      'force',
      refusals
        .flatMap(([, observed, force]) => findingsOf(planFor(observed, force)))
        .filter(({ kind }) => kind !== 'other-etcd'),
    ))

  it('requires gone-members for a member whose host is not listed and so cannot be stopped', async () => {
    const desired = { ...w.desired, members: w.members.slice(0, 2) }
    const seen = left(w.hostsOf(waits, lost).slice(0, 2), offlineData(0, '3', '120'))
    const force = { member: one, clusterId, gone: [] }
    const plan = (gone: readonly string[]) =>
      makePlan({ ...desired, forceNewCluster: { ...force, gone } }, seen, { now: w.now })
    expect(findingsOf(plan([]))).toEqual([advice('member-may-return', three, 'gone-members')])
    await expectWording('force-gone', findingsOf(plan([])))
    expect(plan([three]).kind).toBe('ready')
  })
})
