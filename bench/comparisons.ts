import { count } from '../src/text.js'
import type { Bundle } from './bundles.js'
import { isRegression, ratios } from './figures.js'
import { CASES, CHANGES, type Compared, type Measured, type Result } from './result.js'

export interface Comparison extends Pick<Measured, 'ours' | 'against' | 'gaps'>, Compared {
  readonly title: string
}

/** Returns the cases that both bundles ran, with their figures by round. */
export const comparisons = ({ measured, database, changes = [] }: Result): readonly Comparison[] => {
  const bigRolls = (bundle: Bundle, figure: 'tookMs' | 'gapMs') =>
    database.filter((roll) => roll.bundle === bundle).map((roll) => roll[figure])
  const rows = [
    ...measured.map((one) => ({
      ...one,
      title: `${CASES[one.case]}, ${count(one.members, 'member')}${one.rttMs === undefined ? '' : `, round trip ${one.rttMs} ms`}`,
    })),
    ...changes.map((one) => ({ ...one, title: CHANGES[one.change], against: one.against ?? [] })),
    {
      title: 'roll with a big database',
      ours: bigRolls('ours', 'tookMs'),
      against: bigRolls('against', 'tookMs'),
      gaps: bigRolls('ours', 'gapMs'),
      againstGaps: bigRolls('against', 'gapMs'),
    },
  ]
  return rows.filter(({ against }) => against.length > 0)
}

/** Checks whether our bundle is slower in this case, by more than the spread. */
export const hasRegressed = ({ ours, against }: Comparison): boolean => isRegression(ratios(ours, against))
