import { count } from '../src/text.js'
import { isRegression, ratios } from './figures.js'
import { CASES, CHANGES, type Compared, type Measured, type Result, type Upgrade } from './result.js'
import { databaseSizesIn, describeDatabase, roundsOf } from './upgrade-figures.js'

export interface Comparison extends Pick<Measured, 'ours' | 'against' | 'gaps'>, Compared {
  readonly title: string
}

/** Returns the cases that both bundles ran, with their figures by round. */
export const comparisons = ({ measured, upgrades, changes = [] }: Result): readonly Comparison[] => {
  const rows = [
    ...measured.map((one) => ({
      ...one,
      title: `${CASES[one.case]}, ${count(one.members, 'member')}${one.rttMs === undefined ? '' : `, round trip ${one.rttMs} ms`}`,
    })),
    ...changes.map((one) => ({ ...one, title: CHANGES[one.change], against: one.against ?? [] })),
    ...databaseSizesIn(upgrades).map((size) => compareUpgrades(upgrades, size)),
  ]
  return rows.filter(({ against }) => against.length > 0)
}

const compareUpgrades = (upgrades: readonly Upgrade[], databaseMb: number): Comparison => {
  const ours = roundsOf(upgrades, 'ours', databaseMb)
  const against = roundsOf(upgrades, 'against', databaseMb)
  return {
    title: `upgrade with clients, ${describeDatabase(databaseMb)}`,
    ours: ours.map(({ tookMs }) => tookMs),
    against: against.map(({ tookMs }) => tookMs),
    gaps: ours.map(({ all }) => all.gapMs),
    againstGaps: against.map(({ all }) => all.gapMs),
  }
}

/** Checks whether our bundle is slower in this case, by more than the spread. */
export const hasRegressed = ({ ours, against }: Comparison): boolean => isRegression(ratios(ours, against))
