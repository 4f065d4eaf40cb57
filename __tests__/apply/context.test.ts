import { describe, expect, it } from 'vitest'
import { unconfirmedChangesTask, memberTask, renewalTask, rollingRestartTask } from '../../src/apply/tasks.js'
import type { Observed } from '../../src/cluster/observed.js'
import { planRun } from '../../src/plan/make-plan.js'
import type { Stage } from '../../src/plan/stage.js'
import { readyOf } from '../plan/acts.js'
import { changed, running, statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'

const [first, second, third] = w.names as [string, string, string]
const observed = changed({ 1: () => ({ unconfirmed: true }) })
const stages: readonly Stage[] = [
  { kind: 'roll', items: [{ member: third, parts: ['unit'], reason: 'as asked' }] },
]

describe('the task that a plan hands to the rolling restart', () => {
  it('marks the members that the plan restarts and the members left unconfirmed', () => {
    const { members, kind } = rollingRestartTask({ desired: w.desired, observed, plan: { stages } })
    expect(members.map(({ name, needsChange, unconfirmed }) => [name, needsChange, unconfirmed])).toEqual([
      [first, false, false],
      [second, false, true],
      [third, true, false],
    ])
    expect(kind).toBeUndefined()
  })

  it('marks the members that the plan saw down, for a restart and for a renewal', () => {
    const seen = changed({}, { cluster: { ...w.cluster, statuses: statuses().slice(0, 2) } })
    const input = { desired: w.desired, observed: seen, plan: { stages } }
    for (const { members } of [
      rollingRestartTask(input),
      renewalTask(input, [{ member: third, reason: '' }]),
    ])
      expect(members.filter(({ wasDown }) => wasDown).map(({ name }) => name)).toEqual([third])
  })

  it('marks the members that a later stage restarts', () => {
    const plan = { stages, rollout: { updated: [first], remaining: [second] } }
    const { members } = rollingRestartTask({ desired: w.desired, observed, plan })
    expect(members.filter(({ heldBack }) => heldBack).map(({ name }) => name)).toEqual([second])
  })

  it('marks every member except learners as a voter', () => {
    const [listed, ...others] = w.cluster.members
    const cluster = { ...w.cluster, members: [{ ...listed!, isLearner: true }, ...others] }
    const votes = (seen: Observed) =>
      rollingRestartTask({ desired: w.desired, observed: seen, plan: { stages } }).members.map(
        (of) => of.isVoter,
      )
    expect(votes({ ...observed, cluster })).toEqual([false, true, true])
    expect(votes({ ...observed, cluster: undefined })).toEqual([true, true, true])
  })

  it('expects no quorum if the plan renews certificates to restore it', () => {
    const items = [{ member: first, reason: '', cutOff: true }]
    const actWith = (...kinds: readonly ('certificates' | 'verify')[]) =>
      unconfirmedChangesTask({
        desired: w.desired,
        observed,
        plan: { stages: kinds.map((kind) => ({ kind, items })) },
      }).kind
    expect([actWith('certificates'), actWith('certificates', 'verify')]).toEqual(['renew', undefined])
  })
})

it('a certificate renewal does not require the version that members ran before an earlier restart', () => {
  const renewals = [
    { member: first, reason: 'it is due', cutOff: true },
    { member: second, reason: 'it is due' },
  ]
  const { members } = renewalTask({ desired: w.desired, observed }, renewals)
  expect(
    members.map(({ name, version, needsChange, isCertRejected }) => [
      name,
      version,
      needsChange,
      isCertRejected,
    ]),
  ).toEqual([
    [first, '', true, true],
    [second, '', true, false],
    [third, '', false, false],
  ])
})

describe('the health requirements during a membership change', () => {
  const { members, release } = w.desired
  const versions = (act: 'join' | 'remove', secondRuns: string) => {
    const statuses = members.map(({ name }, at) => ({
      member: name,
      storageVersion: '',
      isLeader: at === 0,
      version: at === 1 ? secondRuns : release.version,
    }))
    const input = { desired: w.desired, observed: { ...observed, cluster: { ...w.cluster, statuses } } }
    const task = memberTask(input, act, { staying: members.slice(0, 2), changing: [{ member: members[2]! }] })
    return task.members.map(({ version }) => version)
  }

  it('include the common version for every member', () =>
    expect(versions('join', release.version)).toEqual(members.map(() => release.version)))

  it('include a version only for the new member during a partial upgrade or downgrade', () => {
    expect(versions('join', '3.7.1')).toEqual(['', '', release.version])
    expect(versions('remove', '3.7.1')).toEqual(['', '', ''])
  })
})

describe('the task of a rolling upgrade', () => {
  const taskFor = (seen: Observed) => {
    const { plan, target } = planRun(w.desired, seen, { now: w.now })
    return rollingRestartTask({ desired: target, observed: seen, plan: readyOf(plan) })
  }

  it('has the engine watch the members that an earlier run upgraded for crashes', () => {
    const { members, upgradesFrom } = taskFor(running(w.desired.release.version, '3.6.11', '3.6.11'))
    expect(upgradesFrom).toBe('3.6.11')
    expect(members.map(({ processAtPlan }) => processAtPlan)).toEqual([
      { pid: 4711, restarts: 0 },
      undefined,
      undefined,
    ])
  })

  it('is not irreversible for a patch release, and tolerates no unlisted member', () => {
    const { minorUpgrade, ignoredMemberIds: leftOut } = taskFor(running('3.6.11', '3.6.11', '3.6.11'))
    expect([minorUpgrade, leftOut]).toEqual([false, undefined])
  })
})
