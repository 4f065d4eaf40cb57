/** The figures of the upgrades with clients, their tables and their limits. */
import { table } from '../script/generators/between.js'
import type { ClientFigures } from './clients.js'
import { LEASE_SECONDS } from './etcd-client.js'
import { ratios, spread } from './figures.js'
import type { Upgrade, UpgradeCase } from './result.js'
import { stopsGracefully } from './versions.js'

type Figure = (round: Upgrade) => number

const worstOfOne =
  (name: 'gapMs' | 'watchDelayMs'): Figure =>
  ({ one }) =>
    Math.max(...one.map((client) => client[name]))

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

const clientsOf = ({ all, one, fast }: Upgrade): readonly ClientFigures[] => [
  all,
  ...one,
  ...(fast ? [fast] : []),
]

const ofAllClients =
  (name: 'missedEvents' | 'lostLeases'): Figure =>
  (round) =>
    sum(clientsOf(round).map((client) => client[name]))

/** Milliseconds in each round. */
export const UPGRADE_TIMES = {
  'Whole upgrade': ({ tookMs }) => tookMs,
  'Member unavailable': ({ unavailableMs }) => Math.max(...unavailableMs),
  'Write gap, all endpoints': ({ all }) => all.gapMs,
  'Write gap, one endpoint': worstOfOne('gapMs'),
  'Watch delay, all endpoints': ({ all }) => all.watchDelayMs,
  'Watch delay, one endpoint': worstOfOne('watchDelayMs'),
} satisfies Record<string, Figure>

const LOSSES = {
  'Failed writes, all endpoints': ({ all }) => all.failed,
  'Lost writes': ({ lostWrites }) => lostWrites,
  'Missed watch events': ofAllClients('missedEvents'),
  'Lost leases': ofAllClients('lostLeases'),
} satisfies Record<string, Figure>

/** etcd's client renews a lease after a third of its lifetime (client/v3/lease.go, recvKeepAlive). */
const SURVIVABLE_OUTAGE_MS = (LEASE_SECONDS * 1000 * 2) / 3

/** The losses that etcd does not force. They must be 0 for our bundle. */
const AVOIDABLE_LOSSES = {
  ...LOSSES,
  'Failed writes, all endpoints': (round) => {
    const counted = stopsGracefully(round) ? 'failed' : 'hung'
    return round.all[counted] - round.all.atLeaderChange[counted]
  },
  'Hung writes, fast client': ({ fast }) => (fast ? fast.hung - fast.atLeaderChange.hung : 0),
  // On a slow machine, etcd loads a large database for longer than the lease of that member's client lasts.
  'Lost leases': (round) =>
    ofAllClients('lostLeases')({
      ...round,
      one: round.one.filter(({ gapMs }) => gapMs < SURVIVABLE_OUTAGE_MS),
    }),
} satisfies Record<string, Figure>

const COUNTS = {
  'Writes, all endpoints': ({ all }) => all.written,
  ...LOSSES,
  'Writes, fast client': ({ fast }) => fast?.written ?? 0,
  'Failed writes, fast client': ({ fast }) => fast?.failed ?? 0,
  'Hung writes, fast client': ({ fast }) => fast?.hung ?? 0,
  'Leader changes': ({ fast }) => fast?.leaderChanges ?? 0,
} satisfies Record<string, Figure>

/** Returns the fast client's totals over the rounds. */
export const fastWritesOf = (rounds: readonly Upgrade[]) => {
  const clients = rounds.flatMap(({ fast }) => fast ?? [])
  return {
    sent: sum(clients.map(({ written, failed }) => written + failed)),
    failed: sum(clients.map(({ failed }) => failed)),
    hung: sum(clients.map(({ hung }) => hung)),
    hungAtLeaderChange: sum(clients.map(({ atLeaderChange }) => atLeaderChange.hung)),
    leaderChanges: sum(clients.map(({ leaderChanges }) => leaderChanges)),
  }
}

/** Returns the totals of our bundle's upgrades: the writes of the client with all endpoints, and the leases. */
export const totalsOf = (upgrades: readonly Upgrade[]) => {
  const rounds = upgrades.filter(({ by }) => by === 'ours')
  return {
    rounds: rounds.length,
    writes: sum(rounds.map(({ all }) => all.written + all.failed)),
    failedWrites: sum(rounds.map(LOSSES['Failed writes, all endpoints'])),
    leases: rounds.flatMap(clientsOf).length,
    lostLeases: sum(rounds.map(LOSSES['Lost leases'])),
    lostWrites: sum(rounds.map(LOSSES['Lost writes'])),
    missedEvents: sum(rounds.map(LOSSES['Missed watch events'])),
  }
}

const isSameCase = (a: UpgradeCase, b: UpgradeCase): boolean =>
  a.minor === b.minor && a.databaseMb === b.databaseMb

export const roundsOf = (
  upgrades: readonly Upgrade[],
  by: Upgrade['by'],
  wanted: UpgradeCase,
): readonly Upgrade[] => upgrades.filter((round) => round.by === by && isSameCase(round, wanted))

export const casesIn = (upgrades: readonly Upgrade[]): readonly UpgradeCase[] =>
  upgrades.filter((round) => upgrades.find((first) => isSameCase(first, round)) === round)

export const describeDatabase = (databaseMb: number): string =>
  databaseMb === 0 ? 'small database' : `${databaseMb} MB database`

export const describeCase = ({ minor, databaseMb }: UpgradeCase): string =>
  `${minor ? 'minor' : 'patch'} upgrade, ${describeDatabase(databaseMb)}`

/** Returns a table for each case. Times are `median (min-max)`, and counts are totals. */
export const upgradeTables = (upgrades: readonly Upgrade[], against = 'Other bundle'): string =>
  casesIn(upgrades)
    .map((one) => {
      const columns = (['ours', 'floor', 'against'] as const).map((by) => roundsOf(upgrades, by, one))
      const [ours = [], , other = []] = columns
      return table(
        [`Three members, ${describeCase(one)}`, 'etcd-deploy', 'Baseline', against, `Ratio to ${against}`],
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

/** Describes each kind of loss in our bundle's upgrades that etcd does not force. Any fails the benchmark. */
export const avoidableLossesIn = (upgrades: readonly Upgrade[]): readonly string[] =>
  Object.entries<Figure>(AVOIDABLE_LOSSES).flatMap(([title, figure]) => {
    const total = sum(upgrades.filter(({ by }) => by === 'ours').map(figure))
    return total === 0 ? [] : `${title}: ${total}`
  })

/** Returns the distinct errors that the clients with all endpoints got during our bundle's upgrades. */
export const writeErrorsIn = (upgrades: readonly Upgrade[]): readonly string[] => [
  ...new Set(
    upgrades.flatMap(({ by, all, fast }) => (by === 'ours' ? [...all.errors, ...(fast?.errors ?? [])] : [])),
  ),
]
