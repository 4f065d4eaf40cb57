/** The performance targets for three members, each with its measured figure. */
import { table } from '../script/generators/between.js'
import { MAX_RATIO, median, ratios, spread } from './figures.js'
import { CASES, type Result, type Upgrade } from './result.js'
import { casesIn, describeCase, fastWritesOf, roundsOf, UPGRADE_TIMES } from './upgrade-figures.js'

const MAX_GAP_RATIO = 3

type Row = readonly [target: string, measuredIn: string, figure: string, limit: string, result: string]

const ratioRow = (
  target: string,
  measuredIn: string,
  { ours, other, unit }: { ours: readonly number[]; other: readonly number[]; unit: string },
  limit = MAX_RATIO,
): readonly Row[] => {
  const found = ratios(ours, other)
  if (found.length === 0) return []
  const figure = `${spread(found, 2)}: ${median(ours).toFixed(0)} to ${median(other).toFixed(0)} ${unit}`
  return [[target, measuredIn, figure, String(limit), median(found) <= limit ? 'met' : 'missed']]
}

const gapRow = (measuredIn: string, rounds: readonly Upgrade[]): readonly Row[] => {
  const ours = rounds.flatMap(({ fast }) => fast?.gapMs ?? [])
  const other = rounds.flatMap(({ idleGapMs }) => idleGapMs ?? [])
  const stages = [...new Set(rounds.map(({ gapStage }) => gapStage))].join('; ')
  const unit = `ms, during: ${stages}`
  return ratioRow('Longest write gap, to an idle cluster', measuredIn, { ours, other, unit }, MAX_GAP_RATIO)
}

const hangRow = (measuredIn: string, rounds: readonly Upgrade[]): readonly Row[] => {
  const { sent, hung, hungAtLeaderChange, leaderChanges } = fastWritesOf(rounds)
  if (sent === 0) return []
  const figure = `${hung} of ${sent}; upgrades: ${rounds.length}, leader changes: ${leaderChanges}`
  const result = hung === 0 ? 'met' : hung === hungAtLeaderChange ? 'forced by etcd' : 'missed'
  return [['Writes that hang', measuredIn, figure, 'only at a leader change', result]]
}

/** Returns a row for each target and case that was measured, or an empty string if there is none. */
export const targetsTable = ({
  upgrades,
  measured,
  against,
}: Pick<Result, 'upgrades' | 'measured' | 'against'>): string => {
  const cases = casesIn(upgrades).map((one) => ({
    title: describeCase(one),
    ours: roundsOf(upgrades, 'ours', one),
    other: roundsOf(upgrades, 'against', one),
  }))
  const unavailable = UPGRADE_TIMES['Member unavailable']
  const deploys = measured.filter(
    (one) => ['fresh', 'nothing'].includes(one.case) && one.members === 3 && one.rttMs === undefined,
  )
  const rows = [
    ...cases.flatMap(({ title, ours }) => gapRow(title, ours)),
    ...cases.flatMap(({ title, ours }) => hangRow(title, ours)),
    ...cases.flatMap(({ title, ours, other }) =>
      ratioRow(`Member unavailable, to ${against}`, title, {
        ours: ours.map(unavailable),
        other: other.map(unavailable),
        unit: 'ms',
      }),
    ),
    ...deploys.flatMap(({ case: name, ours, against: other, peakMib }) => [
      ...ratioRow(`Time, to ${against}`, CASES[name], { ours, other, unit: 'ms' }),
      ...ratioRow(`Peak memory, to ${against}`, CASES[name], {
        ours: peakMib?.ours ?? [],
        other: peakMib?.against ?? [],
        unit: 'MiB',
      }),
    ]),
  ]
  return rows.length === 0 ? '' : table(['Target', 'Case', 'Figure', 'Limit', 'Result'], rows)
}
