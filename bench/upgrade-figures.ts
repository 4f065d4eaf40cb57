/** The figures of the upgrades with clients, their tables and their limits. */
import { table } from '../script/generators/between.js'
import type { ClientFigures } from './clients.js'
import { ratios, spread } from './figures.js'
import type { Upgrade } from './result.js'

type Figure = (round: Upgrade) => number

const worstOfOne =
  (name: keyof ClientFigures): Figure =>
  ({ one }) =>
    Math.max(...one.map((client) => client[name]))

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

const ofAllClients =
  (name: keyof ClientFigures): Figure =>
  ({ all, one }) =>
    sum([all, ...one].map((client) => client[name]))

/** Milliseconds in each round. */
export const UPGRADE_TIMES = {
  'Whole upgrade': ({ tookMs }) => tookMs,
  'Member unavailable': ({ unavailableMs }) => Math.max(...unavailableMs),
  'Write gap, all endpoints': ({ all }) => all.gapMs,
  'Write gap, one endpoint': worstOfOne('gapMs'),
  'Watch delay, all endpoints': ({ all }) => all.watchDelayMs,
  'Watch delay, one endpoint': worstOfOne('watchDelayMs'),
} satisfies Record<string, Figure>

/** Counts that must be 0 for our bundle. */
const LOSSES = {
  'Failed writes, all endpoints': ({ all }) => all.failed,
  'Lost writes': ({ lostWrites }) => lostWrites,
  'Missed watch events': ofAllClients('missedEvents'),
  'Lost leases': ofAllClients('lostLeases'),
} satisfies Record<string, Figure>

const COUNTS = { 'Writes, all endpoints': ({ all }) => all.written, ...LOSSES } satisfies Record<
  string,
  Figure
>

export const roundsOf = (
  upgrades: readonly Upgrade[],
  by: Upgrade['by'],
  databaseMb: number,
): readonly Upgrade[] => upgrades.filter((round) => round.by === by && round.databaseMb === databaseMb)

export const databaseSizesIn = (upgrades: readonly Upgrade[]): readonly number[] => [
  ...new Set(upgrades.map(({ databaseMb }) => databaseMb)),
]

export const describeDatabase = (databaseMb: number): string =>
  databaseMb === 0 ? 'small database' : `${databaseMb} MB database`

/** Returns a table for each database size. Times are `median (min-max)`, and counts are totals. */
export const upgradeTables = (upgrades: readonly Upgrade[], against = 'Other bundle'): string =>
  databaseSizesIn(upgrades)
    .map((size) => {
      const columns = (['ours', 'floor', 'against'] as const).map((by) => roundsOf(upgrades, by, size))
      const [ours = [], , other = []] = columns
      return table(
        [
          `Three members, ${describeDatabase(size)}`,
          'etcd-deploy',
          'Baseline',
          against,
          `Ratio to ${against}`,
        ],
        [
          ...Object.entries<Figure>(UPGRADE_TIMES).map(([title, figure]) => [
            `${title} (s)`,
            ...columns.map((rounds) =>
              spread(
                rounds.map((round) => figure(round) / 1000),
                2,
              ),
            ),
            spread(ratios(ours.map(figure), other.map(figure)), 2),
          ]),
          ...Object.entries<Figure>(COUNTS).map(([title, figure]) => [
            title,
            ...columns.map((rounds) => (rounds.length === 0 ? '–' : String(sum(rounds.map(figure))))),
            '–',
          ]),
        ],
      )
    })
    .join('\n\n')

/** Describes each kind of loss that clients had during our bundle's upgrades. */
export const lossesIn = (upgrades: readonly Upgrade[]): readonly string[] =>
  Object.entries<Figure>(LOSSES).flatMap(([title, figure]) => {
    const total = sum(upgrades.filter(({ by }) => by === 'ours').map(figure))
    return total === 0 ? [] : `${title}: ${total}`
  })
