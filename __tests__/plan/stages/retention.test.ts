import { describe, expect, it } from 'vitest'
import type { StoredSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { backupsNewestFirst } from '../../../src/plan/restore/choose-snapshot.js'
import { otherClustersNotes, planRetention } from '../../../src/plan/stages/retention.js'
import { planLines } from '../../../src/report/lines.js'
import { readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const seen = running('3.5.30', '3.5.30', '3.5.30')
const cluster = seen.cluster!
const [elsewhere, here] = w.names as [string, string, string]
const dayOf = (day: number): string => `2026-01-${String(day).padStart(2, '0')}T00:00:00Z`

/** A snapshot for each of these days, whose path is its day. */
const days = (from: number, to: number, more: Partial<StoredSnapshot> = {}): StoredSnapshot[] =>
  Array.from({ length: to - from + 1 }, (_, at) => ({
    name: `${from + at}.db`,
    path: String(from + at),
    member: here,
    clusterId: cluster.clusterId,
    revision: '1',
    time: dayOf(from + at),
    size: 544,
    release: '3.5.30',
    sha256: '',
    proven: false,
    complete: true,
    ...more,
  }))
const given = (count: number, day = 1) => ({ keep: { count, time: dayOf(day) } })
const holding = (files: readonly StoredSnapshot[], hostsRead = 3): Observed => ({
  ...seen,
  snapshots: { found: backupsNewestFirst(files), hosts: 3, hostsRead },
})
const asking = (operation: Desired['operation'], count?: number): Desired => ({
  ...w.desired,
  operation,
  snapshot: { ...w.desired.snapshot, ...(count ? { keep: count } : { isKeepOmitted: true }) },
})
const [backup, deploy] = [asking('backup'), asking('deploy')]

describe('snapshot retention', () => {
  it.each<readonly [string, Desired, Observed, readonly number[]]>([
    ['a backup keeps 5 by default', backup, holding(days(1, 6)), [1, 2]],
    ['a deploy deletes no backup by default', deploy, holding(days(1, 9, { takenBy: 'backup' })), []],
    ['a snapshot of unknown origin counts as a backup', deploy, holding(days(1, 9)), []],
    [
      'a deploy keeps 5 of its own snapshots',
      deploy,
      holding([...days(1, 2), ...days(3, 7, { takenBy: 'deploy' })]),
      [3],
    ],
    [
      'snapshot-keep takes precedence over the recorded number',
      asking('deploy', 2),
      holding(days(1, 3, given(7))),
      [1, 2],
    ],
    ['a deploy follows the recorded number', deploy, holding(days(1, 7, given(7))), [1]],
    ['a backup follows the recorded number', backup, holding(days(1, 6, given(7))), []],
    [
      'the most recently recorded number applies, from any host',
      backup,
      holding([...days(3, 9, given(3, 1)), ...days(2, 2, { member: elsewhere, ...given(7, 2) })]),
      [3],
    ],
    ['snapshots on other hosts are kept', backup, holding(days(1, 9, { member: elsewhere })), []],
    [
      'snapshots of other clusters are kept',
      asking('backup', 1),
      holding(days(1, 9, { clusterId: 'ab' })),
      [],
    ],
    [
      'a restored cluster keeps as many as before',
      backup,
      holding([...days(1, 1, { clusterId: 'ab', ...given(7) }), ...days(2, 8)]),
      [2],
    ],
    [
      'a smaller number recorded by another cluster is ignored',
      backup,
      holding([...days(1, 1, { clusterId: 'ab', ...given(1) }), ...days(2, 5)]),
      [],
    ],
    [
      'the number recorded by a neighboring cluster is ignored',
      backup,
      holding([...days(1, 5), ...days(6, 6, { clusterId: 'ab', ...given(7) })]),
      [1],
    ],
    ['at most one snapshot is deleted while a host cannot be read', backup, holding(days(1, 9), 2), [1]],
    [
      'at most one snapshot is deleted if a lost record may have had a larger number',
      backup,
      holding([...days(1, 3, given(2)), ...days(4, 4, { release: '' })]),
      [1],
    ],
    [
      'a lost record is ignored once the number is recorded again',
      backup,
      holding([...days(1, 1, { release: '' }), ...days(2, 3, given(2, 2))]),
      [1, 2],
    ],
    [
      'snapshots older than all records do not count as lost records',
      backup,
      holding(days(1, 6, { release: '' })),
      [1, 2],
    ],
    [
      'a snapshot that a restore is using is kept',
      backup,
      holding([...days(1, 1, { inUse: true }), ...days(2, 6)]),
      [2],
    ],
    [
      'nothing is deleted while the data of the members differs',
      backup,
      { ...holding(days(1, 9)), cluster: { ...cluster, divergence: { shownBy: 'hashes', sides: [] } } },
      [],
    ],
  ])('%s', (_, desired, observed, deleted) => {
    const { deletes = [] } = planRetention(desired, observed, here)
    expect(deletes.map(({ path }) => Number(path))).toEqual(deleted)
  })

  it('records the number to keep again with its original time, so that it outlasts older snapshots', () => {
    expect(planRetention(deploy, holding(days(3, 4, given(2))), here).keeps).toEqual(given(2).keep)
  })

  it('mentions snapshots of other cluster IDs in a single note', () => {
    expect(otherClustersNotes(holding(days(1, 3)))).toEqual([])
    expect(otherClustersNotes(holding(days(1, 3, { clusterId: 'ab' })))).toEqual([
      mentioning('3 snapshots', '(ab)'),
    ])
  })
})

describe('the plan of an upgrade', () => {
  const upgrade = { ...deploy, release: { ...deploy.release, version: '3.5.33' } }
  const onEachHost = (from: number, to: number): Observed =>
    holding(w.names.flatMap((member) => days(from, to, { member, ...given(7) })))
  const planOf = (observed: Observed) => readyOf(makePlan(upgrade, observed, { now: w.now }))
  const digestOf = (observed: Observed): string => digestFor(planOf(observed), upgrade)

  it('lists each snapshot that it deletes', () => {
    expect(planLines(planOf(onEachHost(1, 8))).filter((line) => /- delete \d/.test(line))).toEqual([
      mentioning('delete 1 on', 'snapshot-keep'),
      mentioning('delete 2 on', 'snapshot-keep'),
    ])
  })

  it('has the same digest with and without snapshots, if it deletes none', () => {
    expect(digestOf(onEachHost(1, 6))).toBe(digestOf(seen))
  })
})
