import { count } from '../src/text.js'
import { isRegression, ratios } from './figures.js'
import { CASES, CHANGES, type Compared, type Measured, type Result, type Upgrade } from './result.js'
import { databaseSizesIn, describeDatabase, roundsOf } from './upgrade-figures.js'

export interface Comparison extends Pick<Measured, 'ours' | 'against' | 'gaps'>, Compared {
  readonly title: string
  /** The part of the benchmark that measures it. */
  readonly part: string
}

/** The names under which the checkpoint saves the parts that both bundles run. */
export const PARTS = {
  members: (members: number): string => `${members} members`,
  delay: (rttMs: number): string => `round trip ${rttMs} ms`,
  changes: 'membership changes',
  clients: (databaseMb: number): string => `upgrade with clients, ${databaseMb} MB`,
} as const

type Figures = Pick<Result, 'measured' | 'upgrades' | 'changes'>

/** Returns the cases that both bundles ran, with their figures by round. */
export const comparisons = ({ measured, upgrades, changes = [] }: Figures): readonly Comparison[] => {
  const rows = [
    ...measured.map((one) => ({
      ...one,
      part: one.rttMs === undefined ? PARTS.members(one.members) : PARTS.delay(one.rttMs),
      title: `${CASES[one.case]}, ${count(one.members, 'member')}${one.rttMs === undefined ? '' : `, round trip ${one.rttMs} ms`}`,
    })),
    ...changes.map((one) => ({
      ...one,
      part: PARTS.changes,
      title: CHANGES[one.change],
      against: one.against ?? [],
    })),
    ...databaseSizesIn(upgrades).map((size) => compareUpgrades(upgrades, size)),
  ]
  return rows.filter(({ against }) => against.length > 0)
}

const compareUpgrades = (upgrades: readonly Upgrade[], databaseMb: number): Comparison => {
  const ours = roundsOf(upgrades, 'ours', databaseMb)
  const against = roundsOf(upgrades, 'against', databaseMb)
  return {
    part: PARTS.clients(databaseMb),
    title: `upgrade with clients, ${describeDatabase(databaseMb)}`,
    ours: ours.map(({ tookMs }) => tookMs),
    against: against.map(({ tookMs }) => tookMs),
    gaps: ours.map(({ all }) => all.gapMs),
    againstGaps: against.map(({ all }) => all.gapMs),
  }
}

const regressionsIn = (figures: Figures): readonly Comparison[] =>
  comparisons(figures).filter(({ ours, against }) => isRegression(ratios(ours, against)))

/** Returns the titles of the cases that regress both in `first` and when their parts are measured again. */
export const confirmedRegressions = async (
  first: Figures,
  measureAgain: (parts: readonly string[]) => Promise<Figures>,
): Promise<readonly string[]> => {
  const suspects = regressionsIn(first)
  if (suspects.length === 0) return []
  const again = regressionsIn(await measureAgain([...new Set(suspects.map(({ part }) => part))]))
  return suspects.map(({ title }) => title).filter((title) => again.some((one) => one.title === title))
}
