import { describe, expect, it } from 'vitest'
import { rollingRestartTask } from '../../../src/apply/tasks.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { describeStateBeforeStep } from '../../../src/plan/blocked.js'
import { makePlan, planRun } from '../../../src/plan/make-plan.js'
import { allStages, type Plan, stepsIn } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { pointsOfNoReturn } from '../../../src/report/overview.js'
import { findingsOf, readyOf } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import { clusterBefore, inputsFor, observeModel } from '../steps/model.js'
import * as w from '../fixtures.js'

const NOW = { now: w.now }
const LOST = 'lost'
const name = (number: number): string => `etcd-10.0.0.${number}`

/** Inputs for a cluster of `size` members, of which the first `staying` stay. */
const asking = (version: string, more: Partial<Desired> = {}, size = 3, staying = size): Desired => ({
  ...inputsFor({ size: [size, staying] }),
  release: { ...w.desired.release, version },
  roll: w.desired.roll,
  ...more,
})
const WITH_DOWNTIME = { roll: { ...w.desired.roll, allowDowntime: true } }

/** Members on these versions. A lost one is still listed, and its host is blank. */
const paused = async (asked: Desired, versions: readonly string[], clusterVersion?: string) => {
  const size = [versions.length, versions.length] as const
  const model = await Promise.all(
    versions.map(async (runs, at) => (await clusterBefore({ size, ...(runs !== LOST && { runs }) }))[at]!),
  )
  const left = observeModel(
    model.filter((_, at) => versions[at] !== LOST),
    asked,
  )
  const cluster = { ...left.cluster!, members: observeModel(model, asked).cluster!.members }
  return { ...left, cluster, ...(clusterVersion && { clusterVersion }) } satisfies Observed
}

const planOf = async (asked: Desired, ...state: [readonly string[], string?]): Promise<Plan> =>
  makePlan(asked, await paused(asked, ...state), NOW)

const pointsOfNoReturnIn = (plan: Plan): readonly string[] => pointsOfNoReturn(readyOf(plan))

/** Returns each step's version, and the members that it restarts or adds. */
const stepsOf = (plan: Plan) =>
  readyOf(plan).steps?.map(({ version, stages }) => [version, ...membersIn(stages, 'roll', 'join')])

describe.each([
  ['3.4.23', '3.5.33', '3.4'],
  ['3.5.33', '3.6.14', '3.5'],
  ['3.6.14', '3.7.1', '3.6'],
])('an upgrade from %s to %s whose last old member is lost', (old, next, minor) => {
  const state: [string[], string] = [[next, next, LOST], `${minor}.0`]

  it.each([2, 'all-but-one'] as const)('is not completed by a deploy with stop-after %s', async (stopAfter) =>
    expect(findingsOf(await planOf(asking(next, { stopAfter }), ...state))).toEqual([
      finding('stage-removes-old-member', name(3), `no member on ${minor}`),
    ]),
  )

  it('is not completed by a deploy without version', async () =>
    expect(findingsOf(await planOf(asking(''), ...state))).toEqual([
      finding('version-ambiguous', name(3), `no member on ${minor}`),
    ]))

  it('is completed by a deploy without a limit, whose plan says so', async () =>
    expect(pointsOfNoReturnIn(await planOf(asking(next), ...state))).toEqual([
      mentioning(`removing ${name(3)} completes the upgrade`, `no longer accepts members on ${minor}`),
    ]))

  it('is undone by rolling one member back before the lost one is replaced', async () => {
    const plan = await planOf(asking(old, WITH_DOWNTIME), ...state)
    expect(stepsOf(plan)).toEqual([
      [old, name(1)],
      [old, name(3)],
      [old, name(2)],
    ])
    expect(pointsOfNoReturnIn(plan)).toEqual([])
    expect(readyOf(plan).quorum?.note).toContain('writes stop')
    expect(describeStateBeforeStep(readyOf(plan)).state).not.toContain('every member runs')
  })

  it('is not undone without allow-downtime, because that restart stops writes', async () =>
    expect(findingsOf(await planOf(asking(old), ...state))).toEqual([
      finding('downtime-not-allowed', name(1), '2 of 3 voters up'),
    ]))

  it('is undone without downtime if five members keep their quorum', async () =>
    expect(
      stepsOf(await planOf(asking(old, {}, 5), [next, next, next, next, LOST], `${minor}.0`))?.[0],
    ).toEqual([old, name(1)]))

  it('stays paused if another old member is left', async () => {
    const plan = await planOf(asking(next, { stopAfter: 1 }), [next, old, LOST], `${minor}.0`)
    expect(pointsOfNoReturnIn(plan)).toEqual([])
    expect(planRun(asking(next), await paused(asking(next), [next, old, LOST]), NOW).target.release).toEqual(
      asking(old).release,
    )
    expect(membersIn(allStages(readyOf(plan)), 'roll', 'late-save-snapshots')).toEqual([])
  })
})

describe('a lost member of a cluster whose other members run 3.5', () => {
  const [asked, versions] = [asking('3.5.33', { stopAfter: 'all-but-one' }), ['3.5.33', '3.5.33', LOST]]

  it('is replaced in spite of stop-after if the cluster version is 3.5', async () =>
    expect(pointsOfNoReturnIn(await planOf(asked, versions, '3.5.0'))).toEqual([]))

  it.each([undefined, '3.0.0'])('counts as old if the cluster version is %s', async (clusterVersion) =>
    expect(findingsOf(makePlan(asked, await paused(asked, versions, clusterVersion), NOW))).toEqual([
      finding('stage-removes-old-member', name(3), 'no member on 3.4', 'could not be read'),
    ]),
  )

  it('causes no restart on 3.4 if the cluster version is unknown', async () =>
    expect(findingsOf(await planOf(asking('3.4.23', WITH_DOWNTIME), versions))).toEqual([
      finding('release-unreachable', 'version', 'could not be read'),
    ]))

  it('is replaced with an older patch if the run asks for that', async () =>
    expect(stepsOf(await planOf(asking('3.5.30'), versions, '3.5.0'))?.[0]).toEqual(['3.5.30', name(3)]))

  it('gets its older patch back if stop-after holds it there', async () => {
    const observed = await paused(asked, versions, '3.5.0')
    const binaries = { etcd: { version: '3.5.30', sha256: 'aa' } }
    const hosts = observed.hosts.map((host) => (host.member === name(3) ? { ...host, binaries } : host))
    const { plan, target } = planRun(asked, { ...observed, hosts }, NOW)
    expect([target.release.version, readyOf(plan).remaining]).toEqual(['3.5.30', [name(3)]])
  })
})

describe('removing the old members of a paused upgrade', () => {
  const [OLD, NEW] = ['3.5.33', '3.6.14']
  const versions = [NEW, NEW, NEW, OLD, OLD]

  it('is refused although stop-after includes every member that stays', async () =>
    expect(findingsOf(await planOf(asking(NEW, { stopAfter: 3 }, 5, 3), versions))).toEqual([
      finding('stage-removes-old-member', `${name(4)}, ${name(5)}`, 'no member on 3.5'),
    ]))

  it('is refused if the smaller cluster would then be upgraded completely', async () =>
    expect(findingsOf(await planOf(asking(NEW, { stopAfter: 4 }, 5, 4), versions))).toEqual([
      finding('stage-crosses-minor', 'stop-after', 'completes the upgrade to 3.6'),
    ]))

  it('is announced without stop-after', async () =>
    expect(pointsOfNoReturnIn(await planOf(asking(NEW, {}, 5, 3), versions))).toEqual([
      `removing ${name(4)}, ${name(5)} completes the upgrade to 3.6: after that, etcd no longer accepts members on 3.5`,
    ]))

  it('follows the rollback of one member if the run asks for the old version', async () =>
    expect(stepsOf(await planOf(asking(OLD, {}, 5, 3), versions))).toEqual([
      [OLD, name(1)],
      [OLD],
      [OLD, name(2), name(3)],
    ]))
})

describe('a run that would complete an upgrade by replacing a member', () => {
  it('is refused as a whole if a later step would be refused', async () => {
    const asked = asking('3.6.14')
    const v2 = [{ member: name(1), kind: 'found', reason: 'the v2store has 1 key' } as const]
    const planWith = async (clusterVersion: string) =>
      makePlan(
        asked,
        { ...(await paused(asked, ['3.5.33', '3.5.33', LOST], clusterVersion)), upgrade: { v2 } },
        NOW,
      )
    expect(findingsOf(await planWith('3.4.0'))).toEqual([finding('release-unreachable', 'version', 'v2')])
    expect(stepsIn(readyOf(await planWith('3.5.0')))).toHaveLength(1)
  })
})

describe('a rebuild from an upgraded member with force-new-cluster', () => {
  const planRebuild = async (version: string, more: Partial<Desired> = {}): Promise<Plan> => {
    const force = { member: name(1), clusterId: w.cluster.clusterId, gone: [] }
    const asked = asking(version, { forceNewCluster: force, ...more })
    const { hosts, cluster } = await paused(asked, ['3.6.14', LOST, LOST])
    const offlineData = [{ member: name(1), of: hosts[0]!.dataIdentity!, members: cluster.members }]
    return makePlan(asked, w.observedState(hosts, { offlineData, clusterVersion: '3.5.0' }), NOW)
  }

  it('says that it completes the upgrade', async () =>
    expect(pointsOfNoReturnIn(await planRebuild(''))).toEqual([mentioning('completes the upgrade to 3.6')]))

  it('is refused with stop-after or the old version', async () => {
    const plans = await Promise.all([planRebuild('3.6.14', { stopAfter: 1 }), planRebuild('3.5.33')])
    expect(plans.flatMap(findingsOf).map(({ kind }) => kind)).toEqual([
      'stage-removes-old-member',
      'release-unreachable',
    ])
  })

  it('has the expected wording for each refusal', async () =>
    expectWording('point-of-no-return', [
      ...findingsOf(await planRebuild('3.6.14', { stopAfter: 1 })),
      ...findingsOf(await planRebuild('3.5.33')),
      ...findingsOf(await planOf(asking('3.5.33', { stopAfter: 2 }), ['3.5.33', '3.5.33', LOST], '3.4.0')),
      ...findingsOf(await planOf(asking(''), ['3.5.33', '3.5.33', LOST], '3.4.0')),
    ]))
})

it('the first rollback tolerates the lost member, and expects the other one on the new version', async () => {
  const asked = asking('3.5.33', WITH_DOWNTIME)
  const observed = await paused(asked, ['3.6.14', '3.6.14', LOST], '3.5.0')
  const { plan, target } = planRun(asked, observed, NOW)
  expect(rollingRestartTask({ desired: target, observed, plan: readyOf(plan) })).toMatchObject({
    ignoredMemberIds: [observed.cluster.members[2]!.id],
    members: [
      { version: '3.5.33', needsChange: true },
      { version: '3.6.14', needsChange: false },
    ],
  })
})

it.each([
  [{ stopAfter: 1 }, 1],
  [{ stopAfter: 3 }, 0],
  [{}, 0],
])('a replacement with %j has %i warnings that the limit does not apply to it', async (limit, count) => {
  const { warnings = [] } = readyOf(
    await planOf(asking('3.6.14', limit), ['3.6.14', '3.5.33', LOST], '3.5.0'),
  )
  expect(warnings.filter((text) => text.includes('does not limit new members'))).toHaveLength(count)
})
