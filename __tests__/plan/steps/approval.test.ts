import { describe, expect, it } from 'vitest'
import { version } from '../../../package.json'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { failureFacts } from '../../../src/failure.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { ReadyPlan } from '../../../src/plan/plan.js'
import { approvedDeletions } from '../../../src/plan/steps/approval.js'
import { limitDeletions } from '../../../src/plan/steps/deletions.js'
import { formatDigest, parseDigest } from '../../../src/plan/steps/digest-format.js'
import { digestOrigin } from '../../../src/plan/steps/digest-origin.js'
import { predictObservedAfter } from '../../../src/plan/steps/forecast.js'
import { renderReportJson } from '../../../src/report/json.js'
import { replay } from '../../../src/report/replay.js'
import { type Decision, decideNextStep } from '../../../src/run/deploy/decide.js'
import type { Run } from '../../../src/run/run.js'
import { outcome } from '../../report/samples.js'
import { requestOf } from '../../request.fixture.js'
import { readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import * as w from '../fixtures.js'
import { backup, clusterWith, type Housekeeping, upgrade, withoutCa } from './housekeeping.fixture.js'

const decide = (desired: Desired, observed: Observed, given = desired, previous?: Decision) => {
  const ci = { info: () => {}, debug: () => {}, warning: () => {} }
  const run = {
    ci,
    desired,
    inputs: { request: requestOf(given) },
    progress: {},
    startedAt: w.now,
  } as unknown as Run
  return { ...decideNextStep(run, observed, previous), progress: run.progress }
}

const digestOf = (desired: Desired, observed: Observed): string =>
  decide({ ...desired, mode: 'plan' }, observed).progress.planDigest!

const applied = (desired: Desired, then: Housekeeping, now: Housekeeping) =>
  decide({ ...desired, expectPlan: digestOf(desired, clusterWith(then)) }, clusterWith(now))

const deletedBy = ({ stages }: Pick<ReadyPlan, 'stages'>): readonly string[] =>
  stages.flatMap((stage) => {
    if (stage.kind === 'remove-old-data') return stage.items.flatMap(({ paths }) => paths)
    return stage.kind === 'snapshot'
      ? stage.items.flatMap(({ deletes = [] }) => deletes.map(({ path }) => path))
      : []
  })

describe('an approved plan stays valid when housekeeping changes, and deletes no more than it showed', () => {
  it.each<[string, Housekeeping, Housekeeping, readonly string[]]>([
    ['the snapshot moves to a host with backups', { snapshots: [2] }, { snapshots: [2], leader: 2 }, []],
    ['a backup fills the host', { snapshots: [0, 1] }, { snapshots: [0, 2] }, []],
    ['more snapshots are due', { snapshots: [0, 2] }, { snapshots: [0, 4] }, ['/snapshots/1.db']],
    ['fewer snapshots are due', { snapshots: [0, 900] }, { snapshots: [0, 2] }, ['/snapshots/1.db']],
    ['other databases are busy', { busy: [0], snapshots: [0, 50] }, { busy: [1, 2] }, []],
  ])('of the snapshots if %s', (_, then, now, deleted) =>
    expect(deletedBy(applied(upgrade, then, now).plan)).toEqual(deleted),
  )

  it.each<[string, Housekeeping, Housekeeping, readonly string[]]>([
    ['nothing changes', { oldData: [1, 2] }, { oldData: [1, 2] }, ['/old/1', '/old/2']],
    ['more has expired', { oldData: [1, 2, 5] }, { oldData: [1, 2, 5], today: 20 }, ['/old/1', '/old/2']],
    ['none had expired', { oldData: [5] }, { oldData: [5], today: 20 }, []],
    ['another backup has deleted it', { oldData: [1, 5] }, { oldData: [5], today: 20 }, []],
  ])('of old data if %s', (_, then, now, deleted) =>
    expect(deletedBy(applied(backup, then, now).plan)).toEqual(deleted),
  )

  it('and the report lists only the remaining deletions', () => {
    const { progress } = applied(backup, { oldData: [5] }, { oldData: [5], today: 20, snapshots: [0, 3, 3] })
    const shown = progress.plan as ReadyPlan
    expect(shown.stages.map(({ kind }) => kind)).toEqual(['snapshot'])
    expect(deletedBy(shown)).toEqual([])
    expect(shown.notes).toContain(
      'this run keeps 2 older snapshots and 1 folder of old data that the approved plan does not delete',
    )
    expect(replay(renderReportJson(outcome(progress))).lines.at(-1)).toBe(
      'The plan is the same as in the report.',
    )
  })

  it('but is invalid for another value of remove-old-data', () => {
    const observed = clusterWith({ oldData: [1, 5] })
    const expectPlan = digestOf(backup, observed)
    expect(() => decide({ ...backup, removeOldDataMs: 1, expectPlan }, observed)).toThrow('the inputs differ')
  })
})

describe('a run in which several steps take a snapshot', () => {
  const older = (snapshots: number): Observed => ({
    ...running('3.5.16', '3.5.16', '3.5.16'),
    snapshots: clusterWith({ snapshots: [0, snapshots] }).snapshots!,
  })
  const deletionsByStep = (desired: Desired, observed: Observed) =>
    decide(desired, observed).plan.steps!.map(deletedBy)

  it('lists the deletions of every step', () =>
    expect(deletionsByStep(upgrade, older(3))).toEqual([
      ['/snapshots/1.db', '/snapshots/2.db'],
      ['/snapshots/3.db'],
    ]))

  it('never deletes the snapshot of an earlier step', () => {
    const keepOne = { ...w.desired, snapshot: { ...w.desired.snapshot, keep: 1 } }
    expect(deletionsByStep(keepOne, older(1))).toEqual([['/snapshots/1.db'], []])
  })

  it.each<[string, string, readonly string[]]>([
    ['without an approval', '', ['/snapshots/1.db']],
    ['whose first step has used up its approval', digestOf(upgrade, older(2)), []],
  ])('deletes no more in a later step than was shown for it, in a run %s', (_, expectPlan, deleted) => {
    const asked = { ...upgrade, expectPlan }
    const before = older(4)
    const first = decide(asked, before)
    const after = predictObservedAfter(
      { ...before, cluster: before.cluster! },
      { ...first.plan, target: first.target },
    )
    const second = decide(asked, { ...after, snapshots: older(9).snapshots! }, asked, first)
    expect(second.wasPlanPrinted).toBeUndefined()
    expect(deletedBy(second.plan)).toEqual(deleted)
  })

  it('deletes no more in all steps together than its approved plan', () => {
    const approved = { ...upgrade, expectPlan: digestOf(upgrade, older(2)) }
    expect(deletionsByStep(approved, older(2))).toEqual([['/snapshots/1.db'], ['/snapshots/2.db']])
    expect(deletionsByStep(approved, older(4))).toEqual([['/snapshots/1.db', '/snapshots/2.db'], []])
  })
})

describe('a plan digest that etcd-deploy 1.3.0 has printed', () => {
  const TWO_DELETIONS = '1329330691fa8621798b4536184db33d2a960edc0024f53c045c834b86252344'
  const BACKUP_ONE_DELETION_TWO_FOLDERS = 'd4c0eead94319f1574ca741b9aba4617c5268a8e001759ea045c834b8be44b81'

  const countDeletions = (digest: string, desired: Desired, observed: Observed): number | undefined => {
    const plan = readyOf(makePlan(desired, observed, { now: w.now }))
    const asked = withoutCa(desired)
    const approved = approvedDeletions(digest, { plan, target: asked }, asked, observed)
    return approved && deletedBy(limitDeletions(plan, approved)).length
  }

  it('approves the same upgrade after more snapshots have become due', () =>
    expect(countDeletions(TWO_DELETIONS, upgrade, clusterWith({ snapshots: [0, 5] }))).toBe(2))

  it('approves the same backup after more old data has expired', () => {
    const observed = clusterWith({ snapshots: [0, 4, 4], oldData: [1, 2, 5], today: 20 })
    expect(countDeletions(BACKUP_ONE_DELETION_TWO_FOLDERS, backup, observed)).toBe(3)
  })

  it('does not approve other work', () =>
    expect(countDeletions(TWO_DELETIONS, upgrade, running('3.6.13', '3.6.13', '3.6.13'))).toBeUndefined())
})

describe('the error for an expect-plan digest that does not match the current plan', () => {
  const before = running('3.6.13', '3.6.13', '3.6.13')
  const halfway = running('3.6.14', '3.6.13', '3.6.13')
  const approved = digestOf(upgrade, before)
  const ofOtherRelease = formatDigest({
    ...parseDigest(approved)!,
    release: digestOrigin(requestOf(upgrade), `${version}1`).release,
  })
  const args = { etcd: { ...upgrade.etcd, args: [{ name: 'max-txn-ops', value: '256' }] } }

  const refusal = (
    expectPlan: string,
    observed: Observed,
    change: Partial<Desired> = {},
    given?: Desired,
  ) => {
    try {
      decide({ ...upgrade, ...change, expectPlan }, observed, given)
    } catch (error) {
      return failureFacts(error)
    }
    throw new Error('the digest was accepted')
  }
  const causeOf = (...given: Parameters<typeof refusal>): string =>
    refusal(...given).why!.split('; this plan has')[0]!

  it('has a kind that programs can match, and the digest has 64 hexadecimal digits', () => {
    expect(approved).toMatch(/^[0-9a-f]{64}$/)
    expect(refusal(approved, halfway).kinds).toEqual(['plan-not-approved'])
  })

  it('reports which inputs differ', () => {
    const release = { ...upgrade.release, version: '3.6.15' }
    expect(causeOf(approved, before, { release })).toBe(
      'the inputs differ from those of the approved plan (version)',
    )
    expect(causeOf(approved, before, args)).toContain('(an input other than version and hosts)')
    expect(refusal(approved, before, args).next).toMatch(
      /^use the approved plan's inputs, or run the plan operation/,
    )
  })

  it('reports a change of the cluster', () =>
    expect(causeOf(approved, halfway)).toBe(
      'the cluster has changed since the approval, for example because an earlier run did some or all of the work',
    ))

  it('blames the cluster if an omitted input takes a changed value from it', () =>
    expect(causeOf(approved, before, args, upgrade)).toMatch(/^the cluster has changed/))

  it('reports that nothing is left to do', () => {
    const { why, next } = refusal(approved, running('3.6.14', '3.6.14', '3.6.14'))
    expect(why).toMatch(/^nothing is left to do with these inputs; the cluster has changed/)
    expect(next).toMatch(/^if you expected changes, run the plan operation/)
  })

  it('reports an update of etcd-deploy, which by itself does not invalidate a digest', () => {
    expect(causeOf(ofOtherRelease, halfway)).toMatch(
      /^the inputs are the same, but another release of etcd-deploy/,
    )
    expect(decide({ ...upgrade, expectPlan: ofOtherRelease }, before).wasPlanPrinted).toBe(true)
  })

  it('guesses no cause if any one digit is mistyped', () => {
    for (let at = 0; at < 64; at += 3) {
      const mistyped = approved.slice(0, at) + (approved[at] === '0' ? '1' : '0') + approved.slice(at + 1)
      expect(causeOf(mistyped, before)).toMatch(/^expect-plan is mistyped or is not a plan digest/)
    }
  })
})
