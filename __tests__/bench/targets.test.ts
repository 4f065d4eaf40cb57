import { expect, it } from 'vitest'
import type { Result, Upgrade } from '../../bench/result.js'
import { targetsTable } from '../../bench/targets.js'
import { CLIENT, upgrade } from './upgrade.fixture.js'

const rowsOf = (upgrades: readonly Upgrade[], measured: Result['measured'] = []): readonly string[] =>
  targetsTable({ upgrades, measured, against: '1.2.0' }).split('\n').slice(2)

const withHangs = (hung: number, forced: number): Upgrade => ({
  ...upgrade('ours', 900),
  fast: { ...CLIENT, failed: hung, hung, leaderChanges: 1, atLeaderChange: { failed: forced, hung: forced } },
})

it.each([
  [40, '2.50: 100 to 40 ms, during: Restart | 3 | met'],
  [25, '4.00: 100 to 25 ms, during: Restart | 3 | missed'],
])('compares the longest write gap with an idle gap of %i ms, and shows its stage', (idleGapMs, cells) => {
  expect(rowsOf([{ ...withHangs(0, 0), idleGapMs, gapStage: 'Restart' }])[0]).toBe(
    `| Longest write gap, to an idle cluster | patch upgrade, small database | ${cells} |`,
  )
})

it.each([
  [0, 0, 'met'],
  [2, 2, 'forced by etcd'],
  [2, 1, 'missed'],
])('rates %i hung writes, %i of them at a leader change, as: %s', (hung, forced, result) => {
  expect(rowsOf([{ ...withHangs(hung, forced), minor: true, databaseMb: 1000 }])).toEqual([
    `| Writes that hang | minor upgrade, 1000 MB database | ${hung} of ${10 + hung}; upgrades: 1, leader changes: 1 | only at a leader change | ${result} |`,
  ])
})

it("compares a member's time unavailable with the last release's in the same kind of upgrade", () => {
  const minor = [upgrade('ours', 3000), upgrade('against', 2000)].map((one) => ({
    ...one,
    minor: true as const,
  }))
  expect(rowsOf([upgrade('ours', 1000), upgrade('against', 1000), ...minor])).toEqual([
    '| Member unavailable, to 1.2.0 | patch upgrade, small database | 1.00: 1000 to 1000 ms | 1.1 | met |',
    '| Member unavailable, to 1.2.0 | minor upgrade, small database | 1.50: 3000 to 2000 ms | 1.1 | missed |',
  ])
})

it('compares the time and the peak memory of a deploy with the last release', () => {
  const peakMib = { ours: [120], against: [100] }
  const deploy = { members: 3, ours: [1050], against: [1000], floor: [], gaps: [], peakMib }
  expect(
    rowsOf(
      [],
      [
        { ...deploy, case: 'fresh' },
        { ...deploy, case: 'health' },
      ],
    ),
  ).toEqual([
    '| Time, to 1.2.0 | fresh deploy | 1.05: 1050 to 1000 ms | 1.1 | met |',
    '| Peak memory, to 1.2.0 | fresh deploy | 1.20: 120 to 100 MiB | 1.1 | missed |',
  ])
})
