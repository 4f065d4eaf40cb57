import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findingsOf, readyOf } from '../acts.js'
import { advice, expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'
import {
  base,
  type Build,
  deployedWith,
  disabled,
  withDataDir,
  observeWith,
  NEW,
  newCa,
  OLD,
  one,
  outline,
  own,
  planFor,
  POINTS,
  three,
  trustingBoth,
  two,
  REQUESTED_CHANGES,
  withThird,
} from './interrupted.js'
import { rows, stopped, observedCluster } from './fixtures.js'

describe('unfinished work first: a run after an interrupted membership change or data move', () => {
  it('promotes a learner in its old directory, and then moves its data with the others', () => {
    const plan = readyOf(planFor(withDataDir(NEW), POINTS['learner runs']))
    expect(outline(plan)).toBe('join 3, relocate 123')
    expect(plan.units[0]?.text).toContain(`--data-dir=${OLD}`)
  })

  it('re-adds a learner whose first start left a damaged database', () =>
    expect(outline(planFor(base, POINTS['learner cut off']))).toBe('take-out 3, join 3'))

  it('requires move-data if a move was interrupted between two members', () => {
    expect(findingsOf(planFor(base, POINTS['one moved']))).toEqual([
      advice('identity-flag-differs', three.name, 'different directories', 'move-data', OLD),
    ])
    expect(outline(planFor(withDataDir(OLD), POINTS['one moved']))).toBe('relocate 3')
  })

  it('plans only to resolve an unconfirmed data move, and leaves the rest for later', () => {
    const plan = readyOf(planFor(base, POINTS['move on record']))
    expect(outline(plan)).toBe('revert-leftovers 3')
    expect(plan.openEnd).toBeDefined()
  })
})

describe('an existing member directory at the destination of a data move', () => {
  const planWith = (build: Build) => {
    const { hosts, ...observed } = observeWith(withDataDir(NEW), observedCluster(rows, build))
    const third = { ...hosts[2]!, existingDataDirs: [`${NEW}/member`] }
    return {
      third,
      plan: (host = third) =>
        makePlan(withDataDir(NEW), { ...observed, hosts: hosts.with(2, host) }, { now: w.now }),
    }
  }

  it.each([
    ['runs', w.runningHost],
    ['is stopped', stopped(own)],
  ])('is refused in the plan if the member %s with its data in the old directory', (_, build) => {
    expect(findingsOf(planWith(build).plan())).toEqual([
      finding('move-target-exists', three.name, `${NEW}/member`),
    ])
  })

  it("is treated as the member's data after a move that left no marker file", () => {
    const { third, plan } = planWith(stopped())
    expect(outline(plan({ ...third, hasMemberData: true, dataIdentity: own }))).toBe('relocate 123')
  })
})

describe('a host whose member has left the cluster', () => {
  const before = (change: Partial<Desired['layout']>): Desired => ({
    ...base,
    layout: { ...base.layout, ...change },
  })
  const left = (desired: Desired, build = stopped()) =>
    withThird(undefined, deployedWith(desired, disabled(build)))

  it.each<[string, Desired]>([
    ['data-dir', before({ dataDir: '/srv/etcd' })],
    ['wal-dir', before({ walDir: '/fast' })],
    ['service-user', before({ serviceUser: 'root', dataDir: '/srv/etcd' })],
    ['bin-dir and ca-dir', before({ binDir: '/usr/local/bin', caDir: '/etc/etcd' })],
    ['peer-port', REQUESTED_CHANGES['new port']],
  ])('joins again although %s changed since', (_, desired) => {
    const plan = readyOf(planFor(base, left(desired)))
    expect(outline(plan)).toBe('join 3')
    expect(plan.stages.flatMap(({ items }) => items)).toContainEqual(
      expect.objectContaining({ act: 'write-unit' }),
    )
  })

  it('joins again although service-name changed since', () => {
    const unitText = wantedUnit(base, three)
    const unit = {
      kind: 'unit',
      name: 'old.service',
      state: 'inactive',
      enabled: false,
      dataIn: [],
      argv: [],
    } as const
    const observed = withThird(undefined, w.but(w.bareHost, { otherStoppedEtcds: [{ ...unit, unitText }] }))
    expect(outline(planFor(base, observed))).toBe('join 3')
  })

  it('is refused, with only that problem, if its unit still has data in another directory', () => {
    const plan = planFor(base, left(before({ dataDir: '/srv/etcd' }), stopped(own)))
    expect(findingsOf(plan)).toEqual([advice('other-etcd', three.name, 'mv /srv/etcd/member')])
  })
})

describe('actionable advice: a deploy with a lost disk and a new CA that the members do not trust yet', () => {
  const lost = observedCluster(rows, w.bareHost)

  it('is refused with two alternatives, and both work', async () => {
    const findings = findingsOf(planFor(newCa, lost))
    expect(findings[0]).toEqual(
      advice('new-ca-not-trusted', one.name, 'previous ca-cert', 'prune', 'allow-downtime'),
    )
    await expectWording('new-ca-and-lost-disk', findings)
    expect(outline(planFor(base, lost))).toBe('take-out 3, join 3')
    expect(outline(planFor({ ...newCa, members: [one, two], prune: true }, lost))).toBe('take-out 3, roll 12')
    expect(
      outline(planFor(newCa, observedCluster(rows.slice(0, 2), trustingBoth, trustingBoth, w.bareHost))),
    ).toBe('join 3')
  })
})

describe('a restored cluster of one member, and a host that returns with the old data', () => {
  const former = { clusterId: 'c0ffee', memberId: 'ab' }
  const restored = (second: Build, third: Build) =>
    planFor(base, observedCluster(rows.slice(0, 1), second, third))

  it.each<[string, Build, Build]>([
    ['runs', disabled(stopped()), w.but(w.waitingHost, { dataIdentity: former, bootstrapMarker: undefined })],
    ['is stopped', disabled(stopped()), stopped(former)],
    ['is listed beside a new host', w.bareHost, stopped(former)],
  ])('causes a refusal only for that host if it %s', (_, second, third) => {
    const plan = restored(second, third)
    expect(plan.summary).not.toContain('quorum')
    expect(findingsOf(plan)).toEqual([finding('data-of-other-cluster', three.name, 'c0ffee')])
    expect(findingsOf(plan)).toEqual([
      advice('data-of-other-cluster', three.name, 'disable --now', `mv ${OLD}/member`),
    ])
  })

  it('grows again once that data is moved away', () => {
    expect(outline(restored(disabled(stopped()), disabled(stopped())))).toBe('join 23')
  })
})
