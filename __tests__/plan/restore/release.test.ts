import { describe, expect, it } from 'vitest'
import type { ChosenSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { Desired } from '../../../src/cluster/desired.js'
import { releaseFindings, restoreVersion } from '../../../src/plan/restore/release.js'
import { planRestore, preflightFindings, withRestoreTarget } from '../../../src/plan/restore/restore.js'
import { pointsOfNoReturn } from '../../../src/report/overview.js'
import { readyOf } from '../acts.js'
import { runs } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { proven, situation, snapshot } from './fixtures.js'

const [OLD, NEW, LOST] = ['3.5.33', '3.6.14', 'lost']
/** An upgraded member took it while the cluster version was still 3.5. */
const FROM_PAUSE = { ...snapshot, minor: '3.5', release: NEW }

const restoring = (
  versions: readonly string[],
  { version = '', ...more }: { readonly version?: string } & Partial<Desired> = {},
  from: ChosenSnapshot = FROM_PAUSE,
  clusterVersion = '3.5.0',
) => {
  const seen = situation({ desired: { release: { ...w.desired.release, version }, ...more } })
  const hosts = seen.observed.hosts.map((host, at) =>
    versions[at] === LOST ? w.bareHost(w.members[at]!) : { ...host, ...runs(versions[at]!)(host) },
  )
  const paused = { ...seen, observed: { ...seen.observed, hosts, clusterVersion } }
  const target = withRestoreTarget(paused, { version: restoreVersion(paused, from), token: 'a' })
  return {
    desired: target.desired,
    version: target.desired.release.version,
    findings: preflightFindings(target, from, w.now),
    plan: readyOf(planRestore(target, { ...proven, snapshot: from }, w.now)),
  }
}

describe('a restore during a paused upgrade', () => {
  it.each([
    [[NEW, OLD, OLD], OLD],
    [[NEW, NEW, LOST], '3.5.37'],
    [[OLD, '3.5.30', OLD], '3.5.30'],
  ])('upgrades no member of %j without version', (versions, expected) => {
    const { version, findings, plan } = restoring(versions, { stopAfter: 1 })
    expect([version, findings, pointsOfNoReturn(plan)]).toEqual([expected, [], []])
  })

  it('uses the newer release if the snapshot requires it, and says that this completes the upgrade', () => {
    const { version, plan } = restoring([NEW, OLD, OLD], {}, snapshot)
    expect([version, pointsOfNoReturn(plan)]).toEqual([NEW, [mentioning('no longer accepts members on 3.5')]])
  })

  it('says that the new version completes the upgrade', () =>
    expect(pointsOfNoReturn(restoring([NEW, OLD, OLD], { version: NEW }).plan)).toEqual([
      mentioning('no longer accepts members on 3.5'),
    ]))

  it('is refused with the new version and stop-after', () => {
    const { findings } = restoring([NEW, OLD, OLD], { version: NEW, stopAfter: 1 })
    expect(findings).toMatchObject([{ kind: 'stage-crosses-minor', problem: mentioning('upgrade to 3.6') }])
    expect(findings[0]!.next).toContain(`restore with version ${OLD}`)
  })

  it('is refused with a new patch and stop-after', () =>
    expect(restoring([OLD, '3.5.30', '3.5.30'], { version: OLD, stopAfter: 1 }).findings).toMatchObject([
      { kind: 'stage-cannot-pause', next: mentioning('restore with version 3.5.30') },
    ]))

  it('advises a release of 3.4 that can restore, and accepts that release', () => {
    const from = { ...snapshot, minor: '3.4', release: '3.4.23' }
    const findingsWith = (version: string) =>
      restoring([OLD, '3.4.23', '3.4.23'], { version, stopAfter: 1 }, from, '3.4.0').findings
    expect(findingsWith(OLD)).toMatchObject([{ next: mentioning('restore with version 3.4.45') }])
    expect(findingsWith('3.4.45')).toEqual([])
  })

  it('has the same digest with and without stop-after', () => {
    const [limited, unlimited] = [{ stopAfter: 1 }, {}].map((more) => restoring([NEW, OLD, OLD], more))
    expect(digestFor(limited!.plan, limited!.desired)).toBe(digestFor(unlimited!.plan, unlimited!.desired))
  })

  it('calls only a release of the same minor version a later patch', () => {
    const warningsFor = (release: string) =>
      restoring(['3.5.30', OLD, OLD], {}, { ...FROM_PAUSE, release }).plan.warnings
    expect(warningsFor(NEW)).not.toContainEqual(mentioning('later patch'))
    expect(warningsFor(OLD)).toContainEqual(mentioning('later patch'))
  })
})

it('a restore of an older snapshot after a completed upgrade keeps the installed release', () => {
  const { version, findings, plan } = restoring([NEW, NEW, LOST], { stopAfter: 1 }, FROM_PAUSE, '3.6.0')
  expect([version, findings, pointsOfNoReturn(plan)]).toEqual([NEW, [], []])
})

it('a snapshot from etcd 3.2 gets no advice to install 3.3', () =>
  expect(releaseFindings(OLD, { minor: '3.2' }).map(({ next }) => next)).toEqual([
    mentioning('restore it manually with etcd 3.2'),
  ]))
