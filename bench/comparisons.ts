import { count } from '../src/text.js'
import { isRegression, ratios } from './figures.js'
import {
  CASES,
  CHANGES,
  type Compared,
  type Measured,
  type Result,
  type Upgrade,
  type UpgradeCase,
} from './result.js'
import { casesIn, describeCase, roundsOf, UPGRADE_TIMES } from './upgrade-figures.js'

export interface Comparison extends Pick<Measured, 'ours' | 'against' | 'gaps'>, Compared {
  readonly title: string
  /** The part of the benchmark that measures it. */
  readonly part: string
  /** In an upgrade with clients, the longest time in which a member was unavailable. */
  readonly unavailableMs?: Readonly<Record<'ours' | 'against', readonly number[]>>
}

/** The names under which the checkpoint saves the parts that both bundles run. */
export const PARTS = {
  members: (members: number): string => `${members} members`,
  delay: (rttMs: number): string => `round trip ${rttMs} ms`,
  changes: 'membership changes',
  clients: (upgrade: UpgradeCase): string => `${describeCase(upgrade)}, with clients`,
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
    ...casesIn(upgrades).map((one) => compareUpgrades(upgrades, one)),
  ]
  return rows.filter(({ against }) => against.length > 0)
}

const compareUpgrades = (upgrades: readonly Upgrade[], upgrade: UpgradeCase): Comparison => {
  const ours = roundsOf(upgrades, 'ours', upgrade)
  const against = roundsOf(upgrades, 'against', upgrade)
  const unavailable = UPGRADE_TIMES['Member unavailable']
  return {
    part: PARTS.clients(upgrade),
    title: PARTS.clients(upgrade),
    unavailableMs: { ours: ours.map(unavailable), against: against.map(unavailable) },
    ours: ours.map(({ tookMs }) => tookMs),
    against: against.map(({ tookMs }) => tookMs),
    gaps: ours.map(({ all }) => all.gapMs),
    againstGaps: against.map(({ all }) => all.gapMs),
  }
}

const regressionsIn = (figures: Figures): readonly Pick<Comparison, 'title' | 'part'>[] =>
  comparisons(figures)
    .flatMap(({ title, part, ours, against, peakMib, unavailableMs }) => [
      { title, part, ours, against },
      ...(peakMib ? [{ title: `${title}: peak memory`, part, ...peakMib }] : []),
      ...(unavailableMs ? [{ title: `${title}: member unavailable`, part, ...unavailableMs }] : []),
    ])
    .filter(({ ours, against }) => isRegression(ratios(ours, against)))

/**
 * The rounds of the second run. On a shared machine, the median of five ratios varies by 10% and more, so two
 * such runs often report a case that is only 5% slower.
 */
const CONFIRMING_ROUNDS = 15

/** Returns the titles of the cases that regress both in `first` and when their parts are measured again. */
export const confirmedRegressions = async (
  first: Figures,
  measureAgain: (parts: readonly string[], rounds: number) => Promise<Figures>,
): Promise<readonly string[]> => {
  const suspects = regressionsIn(first)
  if (suspects.length === 0) return []
  const parts = [...new Set(suspects.map(({ part }) => part))]
  const again = regressionsIn(await measureAgain(parts, CONFIRMING_ROUNDS))
  return suspects.map(({ title }) => title).filter((title) => again.some((one) => one.title === title))
}
