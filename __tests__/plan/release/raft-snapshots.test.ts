import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { MemberStatus, Observed } from '../../../src/cluster/observed.js'
import { raftMembersOf } from '../../../src/cluster/status/raft-members.js'
import { computeClusterId } from '../../../src/etcd/storage/data.js'
import type { AdvisedRun } from '../../../src/failure.js'
import { renderMessage } from '../../../src/message.js'
import { checkTrust } from '../../../src/plan/certificates/trust.js'
import { memberChange } from '../../../src/plan/change/member.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { allStages, type Plan, stepsIn } from '../../../src/plan/plan.js'
import {
  raftSnapshotsNeeded,
  snapshotObstacle,
  limitChangesUntilRaftSnapshots,
} from '../../../src/plan/release/raft-snapshots.js'
import { membersIn } from '../../../src/plan/stage.js'
import { predictObservedAfter } from '../../../src/plan/steps/forecast.js'
import { findingsOf, readyOf } from '../acts.js'
import { planOf as planForPlainCluster } from '../adopted/plain-cluster.js'
import { running } from '../change/fixtures.js'
import { expectWording } from '../findings.js'
import { planOf, rows, stopped, toldBy, observedCluster } from '../members/fixtures.js'
import * as w from '../fixtures.js'
import { planFor, RESTART } from '../restart/restart.fixture.js'

const NOW = raftMembersOf(rows)
const OLD = { voters: [rows[0]!.id, rows[1]!.id, 'c'], learners: [] }
/** The contents of a member's newest raft snapshot. */
const RIGHT = { raftMembers: { snapshot: { raft: NOW, listed: NOW } } }
const BEFORE_CHANGE = { raftMembers: { snapshot: { raft: OLD, listed: OLD } } }
const UNTIL_RESTART = { raftMembers: { snapshot: { raft: OLD, listed: NOW }, now: NOW } }
const NO_SNAPSHOT = { raftMembers: {} }
const OLD_ALREADY = { raftMembers: { snapshot: { raft: OLD, listed: NOW }, now: OLD } }

const ALL = 'save-snapshots: 1 2 3'
const RESTARTS: Partial<Desired> = { etcd: { ...w.desired.etcd, args: [{ name: 'max-wals', value: '9' }] } }

/** Three serving members, with extra facts for each host and for all statuses. */
const three = (
  [first = {}, second = first, third = second]: readonly Partial<HostObserved>[],
  status: Partial<MemberStatus> = {},
): Observed => {
  const observed = observedCluster(rows)
  const more = [first, second, third]
  return {
    ...observed,
    hosts: observed.hosts.map((host, index) => ({ ...host, ...more[index] })),
    cluster: {
      ...observed.cluster!,
      statuses: observed.cluster!.statuses!.map((of) => ({ ...of, ...status })),
    },
  }
}
const warningsOf = (plan: Plan): string => readyOf(plan).warnings?.join('\n') ?? ''

describe('a plan makes etcd 3.6 members save a raft snapshot with the current member list', () => {
  it.each<[string, Observed, readonly string[]]>([
    ['not if their snapshots have the current member list', three([RIGHT]), []],
    ['not if their snapshots are unknown', three([{}]), []],
    [
      'if one snapshot predates a membership change',
      three([RIGHT, BEFORE_CHANGE, RIGHT]),
      [ALL, 'verify: 1 2 3'],
    ],
    [
      'if the next restart would bring back an outdated member list',
      three([UNTIL_RESTART, RIGHT]),
      [ALL, 'verify: 1 2 3'],
    ],
    [
      'if there is no snapshot and the membership has changed since the bootstrap',
      three([NO_SNAPSHOT]),
      [ALL, 'verify: 1 2 3'],
    ],
    [
      'only after the repair if one already uses an outdated member list',
      three([OLD_ALREADY, UNTIL_RESTART]),
      ['snapshot: 2', 'take-out: 1', 'make-ready: 1, cleared', 'join: 1', 'late-save-snapshots: 1 2 3'],
    ],
  ])('%s', (_, observed, stages) => {
    expect(toldBy(planOf(observed))).toEqual(stages)
  })

  it.each(['3.5.30', '3.7.1'])('not on etcd %s', (version) => {
    const observed = three([UNTIL_RESTART], { version })
    const told = toldBy(planOf(observed, { release: { ...w.desired.release, version } }))
    expect(told.filter((line) => line.includes('save'))).toEqual([])
  })

  it('not if there is no snapshot and the cluster still has its original members', () => {
    const observed = three([NO_SNAPSHOT])
    const clusterId = computeClusterId(rows.map(({ id }) => id))
    expect(toldBy(planOf({ ...observed, cluster: { ...observed.cluster!, clusterId } }))).toEqual([])
  })

  it('before any restart, and only if they need to', () => {
    const kinds = (observed: Observed): readonly string[] =>
      toldBy(planOf(observed, RESTARTS)).map((line) => line.replace(/:.*/, ''))
    const roll = ['staging', 'roll', 'verify']
    expect(kinds(three([RIGHT]))).toEqual(roll)
    expect(kinds(three([UNTIL_RESTART]))).toEqual(['save-snapshots', ...roll])
  })

  it('after an upgrade to 3.6, and not on the way to 3.7', () => {
    const old = three([{}], { version: '3.5.33' })
    const to = (version: string): Plan =>
      planOf(
        { ...old, upgrade: { v2: w.names.map((member) => ({ member, kind: 'none', reason: '' })) } },
        { release: { ...w.desired.release, version } },
      )
    expect(findingsOf(to('3.6.14'))).toEqual([])
    expect(toldBy(to('3.6.14'))).toContain('late-save-snapshots: 1 2 3')
    expect(toldBy(to('3.7.1')).filter((line) => line.includes('save'))).toEqual([])
  })

  const to37 = (version: string): Partial<Desired> => ({ release: { ...w.desired.release, version } })
  const oldLogNotes = (plan: Plan): readonly string[] =>
    stepsIn(readyOf(plan)).flatMap(({ notes = [] }) =>
      notes.map(renderMessage).filter((note) => note.includes('before-37')),
    )

  it.each([
    ['3.7.1', [ALL]],
    ['3.7.4', []],
  ])('before an upgrade to %s only if that cannot read the log of 3.5', (version, stages) => {
    const plan = planOf(three([RIGHT]), to37(version))
    expect([toldBy(plan).filter((line) => line.includes('save')), oldLogNotes(plan)]).toEqual([stages, []])
  })

  it('not before 3.7 if the same run has lowered snapshot-count, and asks for no check either', () => {
    const plan = planOf(running('3.5.33', '3.5.33', '3.5.33'), to37('3.7.1'))
    expect([membersIn(allStages(readyOf(plan)), 'save-snapshots'), oldLogNotes(plan)]).toEqual([[], []])
  })

  it('before 3.7 in an adopted cluster too', () => {
    const plan = planForPlainCluster(to37('3.7.1'), { runs: '3.6.14' })
    expect([membersIn(readyOf(plan).stages, 'save-snapshots'), oldLogNotes(plan)]).toEqual([w.names, []])
  })

  it('or mentions the log of 3.5 if an old etcdctl cannot', () => {
    const { binaries } = w.runningHost(w.members[0]!)
    const observed = three([{ binaries: { ...binaries, etcdctl: { sha256: 'old', version: '3.5.33' } } }])
    const plan = planOf(observed, to37('3.7.1'))
    expect([membersIn(readyOf(plan).stages, 'save-snapshots'), oldLogNotes(plan).length]).toEqual([[], 1])
  })

  it.each<[string, Observed]>([
    ['old-members', three([OLD_ALREADY, RIGHT])],
    ['mixed-minors', three([RIGHT], { version: '3.5.33' })],
    ['downgrade-enabled', three([RIGHT], { downgradeTo: '3.5.0' })],
  ])('not if the problem %s prevents it', (kind, observed) => {
    expect(snapshotObstacle(w.desired, observed)?.kind).toBe(kind)
  })

  it('or refuses restarts if the members cannot save one', async () => {
    const refused = [{ members: w.names, user: 'etcd', reason: 'etcdserver: permission denied' }]
    const observed = { ...three([UNTIL_RESTART]), deniedAccess: refused }
    const desired = { ...w.desired, ...RESTARTS }
    const context = { trust: checkTrust(desired, observed.hosts, w.now), now: w.now }
    const changes = w.members.map((member) => memberChange(desired, observed, member, context))
    expect(limitChangesUntilRaftSnapshots(desired, observed, changes).findings).toMatchObject([
      { kind: 'raft-snapshots-needed' },
    ])
    await expectWording('raft-snapshots', limitChangesUntilRaftSnapshots(desired, observed, changes).findings)
  })

  it('in a later step if a member is down, which is started first', () => {
    const observed = observedCluster(rows, stopped({ clusterId: w.cluster.clusterId, memberId: rows[2]!.id }))
    const hosts = observed.hosts.map((host) => ({ ...host, ...UNTIL_RESTART }))
    const plan = planOf({ ...observed, hosts }, RESTARTS)
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toContain('roll: 3')
    expect(readyOf(plan).steps).toHaveLength(2)
  })
})

describe('a paused upgrade whose first member would restart with an outdated member list', () => {
  const [OLD_VERSION, NEW_VERSION] = ['3.5.33', w.desired.release.version]
  const mixed = running(NEW_VERSION, OLD_VERSION, OLD_VERSION)
  const paused: Observed = {
    ...mixed,
    hosts: mixed.hosts.map((host, at) => (at === 0 ? { ...host, ...UNTIL_RESTART } : host)),
    upgrade: { v2: w.names.map((member) => ({ member, kind: 'none', reason: '' })) },
  }
  const inVersion = (version: string) => ({ release: { ...w.desired.release, version } })
  const MOVE: Partial<Desired> = { layout: { ...w.desired.layout, dataDir: '/data/etcd' }, moveData: true }
  const COMPLETE = { version: NEW_VERSION, 'stop-after': '' }

  it.each<[string, Partial<Desired>, AdvisedRun]>([
    ['a setting without version', { ...RESTARTS, ...inVersion('') }, { set: COMPLETE }],
    ['a later patch release', inVersion('3.6.99'), { set: COMPLETE }],
    ['a data move', MOVE, { set: COMPLETE, asBefore: ['data-dir', 'wal-dir'], isFirst: true }],
  ])('refuses %s, and advises completing the upgrade', (_, inputs, advice) => {
    expect(findingsOf(planOf(paused, inputs))).toMatchObject([{ kind: 'raft-snapshots-needed', advice }])
  })

  it('expects that risk to outlast a renewal, so that a later step is refused before the first begins', () => {
    const certificates = { ...w.desired.certificates, sans: ['db.example.com'] }
    const { plan, target } = planRun({ ...w.desired, certificates, ...inVersion('') }, paused, { now: w.now })
    expect(toldBy(plan)).toContain('certificates: 2 3 1')
    const after = predictObservedAfter({ ...paused, cluster: paused.cluster! }, { ...readyOf(plan), target })
    expect(raftSnapshotsNeeded(after)?.atRisk).toEqual(w.names.slice(0, 1))
  })

  it('refuses the restart operation, and advises completing the upgrade', () => {
    const advice = { set: { ...COMPLETE, operation: 'deploy' }, isFirst: true }
    expect(findingsOf(planFor(RESTART, {}, paused))).toMatchObject([
      { kind: 'raft-snapshots-needed', advice },
    ])
  })

  it('restarts that member only after the others are upgraded and all have saved a snapshot', () => {
    const order = allStages(readyOf(planOf(paused, RESTARTS)))
      .filter(({ kind }) => /^roll$|save-snapshots|verify/.test(kind))
      .map(({ kind, items }) => (kind === 'roll' ? items.map(({ member }) => member).toSorted() : kind))
    expect(order).toEqual([w.names.slice(1), 'late-save-snapshots', 'verify', w.names.slice(0, 1), 'verify'])
  })

  it('lets that member go back to the old version', () => {
    expect(toldBy(planOf(paused, inVersion(OLD_VERSION)))).toContain('roll: 1')
  })
})

describe('a downgrade of the cluster', () => {
  const TOLD = { downgradeTo: '3.5.0' }

  it('is cancelled without other changes to the plan if a killed run left it enabled', () => {
    const left = { ...UNTIL_RESTART, hasDowngradeMarker: true as const }
    expect(toldBy(planOf(three([left], TOLD)))).toEqual(['cancel-downgrade: 1 2 3', ALL, 'verify: 1 2 3'])
    const settled = planOf(three([{ ...RIGHT, hasDowngradeMarker: true }], TOLD))
    expect(toldBy(settled)).toEqual(['cancel-downgrade: 1 2 3', 'verify: 1 2 3'])
    expect(readyOf(settled).summary).toContain('cancel the downgrade that an earlier run left enabled')
  })

  it('stays enabled if someone else enabled it, and a warning replaces the raft snapshots', () => {
    const plan = planOf(three([BEFORE_CHANGE], TOLD))
    expect(toldBy(plan)).toEqual([])
    expect(warningsOf(plan)).toContain('the cluster has a downgrade to 3.5 enabled')
  })

  it('to the requested version causes no advice to cancel it, even with a marker file', () => {
    const observed = three([{ hasDowngradeMarker: true }], TOLD)
    const asked = { ...w.desired, release: { ...w.desired.release, version: '3.5.30' } }
    const { plan } = planRun(asked, observed, { now: w.now })
    expect(JSON.stringify(findingsOf(plan))).not.toContain('downgrade cancel')
  })
})
