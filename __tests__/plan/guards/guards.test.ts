import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { type Operation, OPERATIONS } from '../../../src/cluster/operations.js'
import { GUARDS, refusalByGuards } from '../../../src/plan/guards/guards.js'
import type { UnfinishedWork } from '../../../src/plan/guards/unfinished-work.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { type Plan, aboutMembers } from '../../../src/plan/plan.js'
import { refusalOfWrites } from '../../../src/plan/restore/keys.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import { requireNoAlarms } from '../../../src/run/deploy/requirements.js'
import { stagesOf } from '../acts.js'
import { type Change, changed, cluster, service } from '../change/fixtures.js'
import { expectWording } from '../findings.js'
import { lost, stopped, waits, withoutQuorum } from '../recovery/fixtures.js'
import { findingsIn, interrupted, record } from '../restore/fixtures.js'
import * as w from '../fixtures.js'

const ALL = Object.keys(OPERATIONS) as Operation[]
const { clusterId } = cluster

const asking = (operation: Operation, expectClusterId = '', more: Partial<Desired> = {}): Desired => ({
  ...w.desired,
  operation,
  health: { ...w.desired.health, expectClusterId },
  ...(operation === 'reboot' && { reboot: { when: 'always', timeoutMs: 1000 } }),
  ...more,
})

const serving = (change: Change = () => ({})): Observed =>
  changed(
    { 1: change },
    {
      cluster: {
        ...cluster,
        statuses: cluster.statuses!.map((status) => ({ ...status, raft: { term: '2', index: '9' } })),
      },
      boots: w.names.map((member) => ({
        member,
        bootId: member,
        isShuttingDown: false,
        missing: [],
        fleeting: [],
        services: [],
      })),
    },
  )

/** Uses the operation's own planner if that needs only an observation. e2e/data/guards runs all of them. */
const decide = (desired: Desired, observed: Observed): Plan | undefined =>
  ['deploy', 'backup', 'defrag', 'restart', 'reboot'].includes(desired.operation)
    ? makePlan(desired, observed, { now: w.now })
    : (desired.operation === 'restore-keys' ? refusalOfWrites : refusalByGuards)(desired, observed)

const kindsOf = (plan: Plan | undefined) => (plan ? findingsIn(plan).map(({ kind }) => kind) : [])

const full = { ...serving().cluster!, alarms: [{ memberId: cluster.members[0]!.id, alarm: 'NOSPACE' }] }

const DISRUPTIVE = ['defrag', 'restart', 'reboot'] as const

/** Each kind of work: its marker, the stage that finishes it, and the operations that must refuse it. */
const WORK: Record<UnfinishedWork, { marker: Change; stage: string; refusedBy?: readonly Operation[] }> = {
  restore: {
    marker: () => ({ restoring: true, unfinishedRestore: record('begun') }),
    stage: 'restore-cancel',
    refusedBy: DISRUPTIVE,
  },
  'data-move': {
    marker: () => ({ isMovingData: true, unconfirmed: true }),
    stage: 'revert-leftovers',
    refusedBy: [...DISRUPTIVE, 'restore', 'destroy'],
  },
  'member-change': {
    marker: () => ({ unconfirmed: true }),
    stage: 'revert-leftovers',
    refusedBy: [...DISRUPTIVE, 'restore'],
  },
  'authentication-switch': {
    marker: () => ({ unverifiedAuthClusterId: clusterId }),
    stage: 'revert-authentication',
    refusedBy: DISRUPTIVE,
  },
  bootstrap: { marker: () => ({ bootstrapMarker: w.marker }), stage: 'confirm' },
  downgrade: { marker: () => ({ hasDowngradeMarker: true }), stage: 'cancel-downgrade' },
  'user-change': { marker: () => ({ hasUnverifiedUsers: true }), stage: 'logins' },
  'stopped-dependents': { marker: service({ notedDependents: ['app.service'] }), stage: 'resume' },
}

describe.each(Object.keys(WORK) as UnfinishedWork[])(
  'an interrupted run that left work unfinished (%s)',
  (kind) => {
    const { marker, stage, refusedBy = [] } = WORK[kind]
    const observed = serving(marker)
    const inputs = { cancelRestore: true } as const

    it.each(refusedBy)('blocks the %s operation, with advice on what to run', (operation) => {
      expect(findingsIn(decide(asking(operation), observed)!)).toMatchObject([
        { about: { names: [w.names[1]] }, advice: { set: expect.anything() as unknown } },
      ])
    })

    if (kind === 'restore' || kind === 'authentication-switch')
      it('can be finished by a deploy while the database is full', () => {
        const alarmed = { ...observed, cluster: full }
        const stages = stagesOf(decide(asking('deploy', '', inputs), alarmed)!)
        expect(stages[0]?.kind).toBe(stage)
        expect(() => requireNoAlarms(alarmed, { stages })).not.toThrow()
      })

    it.each(ALL.filter((one) => !refusedBy.includes(one)))('does not block the %s operation', (operation) => {
      const plan = decide(asking(operation, clusterId, inputs), observed)
      expect(kindsOf(plan)).toEqual([])
      // Logins are verified only for declared users (plan/users/users.test.ts).
      if (plan === undefined || kind === 'user-change') return
      const isFinished = stagesOf(plan).some((planned) => planned.kind === stage)
      expect(isFinished ? 'finish' : 'proceed').toBe(GUARDS[operation].work[kind])
    })

    it.each(ALL.filter((one) => GUARDS[one].identity === 'guard'))(
      'does not let the %s operation skip the expect-cluster-id check',
      (operation) =>
        expect(kindsOf(decide(asking(operation, 'abc', inputs), observed))).toEqual(['unexpected-cluster']),
    )
  },
)

it('the refusals for unfinished work keep their wording and their released problem kinds', () =>
  expectWording(
    'guards',
    (['defrag', 'restore'] as const).flatMap((operation) =>
      Object.values(WORK).flatMap(
        ({ marker }) => refusalByGuards(asking(operation), serving(marker))?.findings ?? [],
      ),
    ),
  ))

describe('expect-cluster-id', () => {
  const dataOf = { clusterId, memberId: 'a1' }

  it.each<[string, Operation, Partial<Desired>, Observed]>([
    [
      'compacting a full database',
      'defrag',
      { defrag: { ...w.desired.defrag, recoverSpace: true } },
      { ...serving(), cluster: full },
    ],
    [
      'rebuilding from one member',
      'deploy',
      { forceNewCluster: { member: w.names[0]!, clusterId, gone: [] } },
      withoutQuorum(waits, lost, lost),
    ],
    ['starting stopped members', 'deploy', {}, withoutQuorum(stopped, stopped, stopped)],
    [
      'finishing a data move while no member answers',
      'deploy',
      {},
      withoutQuorum(w.but(stopped, { isMovingData: true, unconfirmed: true }), stopped, stopped),
    ],
    [
      'disabling authentication while etcd denies access',
      'deploy',
      {},
      {
        ...serving(() => ({ dataIdentity: dataOf, unverifiedAuthClusterId: clusterId })),
        cluster: undefined,
        silentMembers: w.names.map((member) => ({ member, reason: 'etcdserver: permission denied' })),
      },
    ],
  ])('is checked before %s', (_, operation, more, observed) => {
    expect(stagesOf(decide(asking(operation, clusterId, more), observed)!)).not.toEqual([])
    expect(kindsOf(decide(asking(operation, 'abc', more), observed))).toEqual(['unexpected-cluster'])
  })

  it('may be the old or the new cluster ID when a restore is resumed, but no other', () => {
    const committed = record('committed')
    const kindsFor = (id: string) => {
      const hosts = interrupted(['committed', 'committed', 'committed'], { desired: asking('restore', id) })
      return kindsOf(planResumedRestore(hosts, committed, w.now))
    }
    expect([committed.oldClusterId, committed.clusterId, 'abc'].map(kindsFor)).toEqual([
      [],
      [],
      ['unexpected-cluster'],
    ])
  })

  it('must match when a restore to blank hosts is resumed', () => {
    const kindsFor = (id: string) => {
      const hosts = interrupted(['committed', 'committed', 'committed'], {
        confirm: '',
        desired: asking('restore', id),
      })
      const committed = { ...record('committed'), oldClusterId: '', expectClusterId: 'def' }
      return kindsOf(planResumedRestore(hosts, committed, w.now))
    }
    expect([clusterId, 'def', 'abc'].map(kindsFor)).toEqual([[], [], ['unexpected-cluster']])
  })

  it.each([
    { unverifiedAuthClusterId: 'def' },
    { unconfirmed: true },
    { isMovingData: true, unconfirmed: true },
  ] as const)(
    "is checked before finishing another cluster's interrupted work on one listed host: %o",
    (marker) => {
      const observed = serving(() => ({ ...marker, dataIdentity: { ...dataOf, clusterId: 'def' } }))
      const { member } = observed.hosts.find((host) => host.dataIdentity?.clusterId === 'def')!
      for (const expected of [clusterId, '']) {
        expect(decide(asking('deploy', expected), observed)).toMatchObject({
          findings: [{ kind: 'unexpected-cluster', about: aboutMembers(member) }],
        })
      }
    },
  )

  it("is checked before finishing another cluster's interrupted work while no member answers", () => {
    const foreign = w.but(stopped, {
      isMovingData: true,
      unconfirmed: true,
      dataIdentity: { ...dataOf, clusterId: 'def' },
    })
    expect(decide(asking('deploy', clusterId), withoutQuorum(stopped, stopped, foreign))).toMatchObject({
      findings: [{ kind: 'unexpected-cluster', about: aboutMembers(w.names[2]!) }],
    })
  })

  it('is not reported as mismatched while a restore is changing the ID', () => {
    const unfinishedRestore = record('committed')
    const observed = serving(() => ({ restoring: true, unfinishedRestore }))
    const restored = { ...observed, cluster: { ...cluster, clusterId: unfinishedRestore.clusterId } }
    expect(kindsOf(decide(asking('deploy', clusterId), restored))).toEqual(['restore-unfinished'])
  })
})
