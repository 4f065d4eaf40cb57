import { describe, expect, it } from 'vitest'
import type { RestorePhase } from '../../../src/cluster/data/restore-record.js'
import type { Desired } from '../../../src/cluster/desired.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import * as w from '../fixtures.js'
import { findingsIn, holding, OLD_ID, record, shared } from './fixtures.js'

type Host = typeof w.bareHost

const recording = (host: Host, phase: RestorePhase, wasRunning = true): Host =>
  w.but(host, { restoring: true, unfinishedRestore: { ...record(phase), wasRunning } })

const OLD = holding(OLD_ID)
const FENCED = recording(OLD, 'begun')
const ASIDE = recording(w.readyHost, 'begun')
const COMMITTED = recording(w.readyHost, 'committed')
const BLANK = w.bareHost

/** Plans for as many members as there are hosts. The restore has three. */
const planFor = (hosts: readonly Host[], inputs: Partial<Desired> = { cancelRestore: true }): Plan => {
  const desired = { ...w.desired, members: w.members.slice(0, hosts.length), ...inputs }
  const seen = hosts.map((host, index) => host(w.members[index]!))
  return makePlan(desired, w.observedState(seen), { now: w.now })
}

describe('cancel-restore', () => {
  it.each<[string, readonly Host[], readonly (boolean | undefined)[]]>([
    ['all hosts have set their data aside', [ASIDE, ASIDE, ASIDE], [true, true, true]],
    ['two hosts were already rolled back', [OLD, OLD, ASIDE], [undefined, undefined, true]],
    ['one host is fenced while its member runs', [FENCED, OLD, OLD], [true, undefined, undefined]],
    ['one host has become blank', [ASIDE, ASIDE, BLANK], [true, true, undefined]],
    [
      'one host was blank before the restore',
      [ASIDE, ASIDE, recording(BLANK, 'begun', false)],
      [true, true, false],
    ],
    ['one host is not listed, and another has its old data in place', [ASIDE, FENCED], [true, true]],
    [
      'only the new data was built',
      [w.but(OLD, { hasNewData: true }), OLD, OLD],
      [false, undefined, undefined],
    ],
  ])('is the whole first step if %s', (_, hosts, starts) => {
    const items = starts.flatMap((one, index) =>
      one === undefined ? [] : { member: w.names[index], starts: one },
    )
    expect(planFor(hosts)).toMatchObject({
      stages: [{ kind: 'restore-cancel', items }],
      openEnd: expect.any(String) as unknown,
    })
  })

  const opened = w.but(w.readyHost, { restored: { clusterId: shared.clusterId, oldClusterId: OLD_ID } })
  it.each<[string, string, readonly Host[]]>([
    ['one host has committed the restore', 'restore-committed', [ASIDE, COMMITTED, ASIDE]],
    ['one host has opened the restored cluster to clients', 'restore-committed', [ASIDE, ASIDE, opened]],
    [
      'one host has the new data and no record',
      'restore-committed',
      [ASIDE, ASIDE, holding(shared.clusterId)],
    ],
    ['one host is not listed', 'restore-host-unseen', [ASIDE, ASIDE]],
    ['most hosts are not listed', 'restore-host-unseen', [FENCED]],
    [
      'the other hosts now belong to another cluster',
      'several-clusters',
      [ASIDE, holding('beef'), holding('beef')],
    ],
    ['a record is damaged', 'restore-record-unreadable', [ASIDE, ASIDE, w.but(BLANK, { restoring: true })]],
    ['a disk is not mounted', 'disk-not-mounted', [ASIDE, ASIDE, w.but(ASIDE, { unmounted: ['/var/lib'] })]],
  ])('is refused if %s', (_, kind, hosts) =>
    expect([...new Set(findingsIn(planFor(hosts)).map((one) => one.kind))]).toEqual([kind]),
  )

  it('needs setpriv or runuser only on hosts where it runs commands as the service user', () => {
    const without = (host: Host, lacks = ['runuser', 'setpriv']) =>
      w.but(host, { capabilities: { lacks, closed: [] } })
    const refusal = [{ kind: 'program-missing', problem: expect.stringContaining('setpriv') as unknown }]
    const hosts = [ASIDE, ASIDE, without(ASIDE)]
    expect(findingsIn(planFor(hosts))).toMatchObject(refusal)
    // The unit's user takes precedence over the input.
    const layout = { ...w.desired.layout, serviceUser: 'root' }
    expect(findingsIn(planFor(hosts, { cancelRestore: true, layout }))).toMatchObject(refusal)
    for (const third of [without(ASIDE, ['setpriv']), without(OLD), without(recording(BLANK, 'begun'))])
      expect(planFor([ASIDE, ASIDE, third]).kind).toBe('ready')
  })

  describe('with a different peer= than the restore used', () => {
    const inSecondNetwork = (text: string): string => text.replace('10.0.0.', '10.9.0.')
    const members = w.members.map((one) => ({
      ...one,
      peer: inSecondNetwork(one.address),
      peerUrl: inSecondNetwork(one.peerUrl),
    }))
    const there = Object.fromEntries(members.map(({ name, peerUrl }) => [name, peerUrl]))
    const discardedThere = w.but(ASIDE, { unfinishedRestore: { ...record('begun'), members: there } })
    const asideThere = w.but(discardedThere, { hasNewData: true })
    const withSecondAddress =
      (host: Host): Host =>
      (member) => ({ ...host(member), addresses: [member.address, inSecondNetwork(member.address)] })

    it('identifies hosts without a restore marker file by their addresses in hosts', () =>
      expect(planFor([OLD, ASIDE, OLD], { cancelRestore: true, members }).kind).toBe('ready'))

    it('identifies hosts by the addresses on their interfaces, even blank hosts', () =>
      expect(planFor([BLANK, asideThere, BLANK].map(withSecondAddress)).kind).toBe('ready'))

    it('does not match one host to two members of the restore', () => {
      const withThird = w.but(ASIDE, { hasNewData: true, addresses: [w.members[2]!.address] })
      expect(findingsIn(planFor([ASIDE, withThird]))).toMatchObject([{ kind: 'restore-host-unseen' }])
    })

    it("does not match another host to a member because it has that member's floating address", () => {
      const spare = { ...w.members[2]!, name: 'spare', address: '10.0.0.9', peerUrl: 'https://10.0.0.9:2380' }
      const seen = [
        ...w.members.slice(0, 2).map(ASIDE),
        w.but(BLANK, { addresses: [spare.address, w.members[2]!.address] })(spare),
      ]
      const desired: Desired = {
        ...w.desired,
        cancelRestore: true,
        members: [...w.members.slice(0, 2), spare],
      }
      expect(findingsIn(makePlan(desired, w.observedState(seen), { now: w.now }))).toMatchObject([
        { kind: 'restore-host-unseen' },
      ])
    })

    it('requires the original peer= once a cancel has deleted the new data, and then continues', () => {
      const hosts = w.members.map(() => discardedThere)
      expect(findingsIn(planFor(hosts))[0]).toMatchObject({
        problem: expect.stringContaining(members[0]!.peer) as unknown,
        next: expect.stringContaining('with that address or peer=') as unknown,
      })
      expect(planFor(hosts, { cancelRestore: true, members }).kind).toBe('ready')
    })

    it('does not match a leaving host to the new member that took its name or address', () => {
      const recorded = { ...shared.members, [w.names[2]!]: 'https://10.0.0.4:2380' }
      const leaves = w.but(ASIDE, { unfinishedRestore: { ...record('begun'), members: recorded } })
      const stays = w.but(leaves, { hasNewData: true })
      for (const third of [leaves, w.but(leaves, { addresses: ['10.0.0.4'] })])
        expect(findingsIn(planFor([stays, stays, third]))).toMatchObject([{ kind: 'restore-host-unseen' }])
    })

    it('does not match a host to a member by name alone', () =>
      expect(findingsIn(planFor([OLD, asideThere, OLD]))).toMatchObject([
        { kind: 'restore-host-unseen' },
        { kind: 'restore-host-unseen' },
      ]))
  })

  it('is refused if the cluster does not match expect-cluster-id', () => {
    const health = { ...w.desired.health, expectClusterId: 'beef' }
    expect(findingsIn(planFor([ASIDE, ASIDE, ASIDE], { cancelRestore: true, health }))).toMatchObject([
      { kind: 'unexpected-cluster' },
    ])
  })

  it('changes no plan if there is nothing to cancel', () => {
    const plan = (desired: Desired) => makePlan(desired, w.convergedState, { now: w.now })
    expect(plan({ ...w.desired, cancelRestore: true })).toEqual(plan(w.desired))
  })

  describe.each(['deploy', 'backup', 'defrag'] as const)(
    'is advised when an unfinished restore blocks %s',
    (operation) => {
      it.each([
        ['while nothing is committed', ASIDE, true],
        ['but not after a commit', COMMITTED, false],
      ])('%s', (_, third, isAdvised) => {
        const findings = findingsIn(planFor([ASIDE, ASIDE, third], { operation }))
        expect(findings.map(({ kind, next }) => [kind, next.includes('cancel-restore')])).toEqual([
          ['restore-unfinished', isAdvised],
        ])
      })
    },
  )
})
