import { table } from '../script/generators/between.js'
import { comparisons } from './comparisons.js'
import { median, ratios, slope, spread, verdict } from './figures.js'
import {
  type Case,
  CASES,
  type Changed,
  CHANGES,
  type Downtime,
  type Measured,
  type Result,
} from './result.js'
import { targetsTable } from './targets.js'
import { upgradeTables } from './upgrade-figures.js'

/** Returns the result tables by name, empty if not measured. Times are in seconds, as `median (min-max)`. */
export const tablesOf = (result: Result): Readonly<Record<TableName, string>> => {
  const direct = result.measured.filter(({ rttMs }) => rttMs === undefined)
  const behind = result.measured.filter(({ rttMs }) => rttMs !== undefined)
  return {
    floor: floorTable(direct, result),
    members: membersTable(direct),
    delay: delayTable(behind),
    upgrades: upgradeTables(result.upgrades, result.against),
    changes: changesTable(result.changes ?? []),
    downtime: downtimeTable(result.restore?.downtime),
    against: againstTable(result),
    targets: targetsTable(result),
  }
}

export type TableName =
  | 'floor'
  | 'members'
  | 'delay'
  | 'upgrades'
  | 'changes'
  | 'downtime'
  | 'against'
  | 'targets'

const filled = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  rows.length === 0 ? '' : table(head, rows)

const floorTable = (measured: readonly Measured[], { restore }: Result): string =>
  filled(
    ['Operation', 'Members', 'etcd-deploy (s)', 'Baseline (s)', 'Ratio'],
    [
      ...measured.map((one) => ({ ...one, title: CASES[one.case] })),
      ...(restore ? [{ ...restore, title: 'restore', members: 3 }] : []),
    ]
      .filter(({ floor }) => floor.length > 0)
      .map(({ title, members, ours, floor }) => [
        title,
        String(members),
        seconds(ours),
        seconds(floor),
        spread(ratios(ours, floor), 2),
      ]),
  )

const downtimeTable = (found: Downtime | undefined): string =>
  filled(
    ['Operation', 'Downtime (s)', 'Restart of all members (s)', 'Ratio'],
    found === undefined
      ? []
      : Object.entries({ restore: found.whole, 'restore, one host gone': found.hostGone }).map(
          ([title, gaps]) => [
            title,
            seconds(gaps),
            seconds(found.restart),
            spread(ratios(gaps, found.restart), 2),
          ],
        ),
  )

const membersTable = (measured: readonly Measured[]): string => {
  const sizes = [...new Set(measured.map(({ members }) => members))]
  return filled(
    ['Members', ...Object.values(CASES).map((title) => `${title} (s)`), 'Upgrade write gap (ms)'],
    sizes.map((size) => {
      const of = (name: Case) => measured.find((one) => one.case === name && one.members === size)
      return [
        String(size),
        ...(Object.keys(CASES) as Case[]).map((name) => seconds(of(name)?.ours ?? [])),
        // With fewer than three members, a restart costs the quorum, so the gap is expected downtime.
        size < 3 ? 'downtime' : spread(of('roll')?.gaps ?? []),
      ]
    }),
  )
}

const seconds = (milliseconds: readonly number[]): string =>
  spread(
    milliseconds.map((value) => value / 1000),
    2,
  )

const delayTable = (measured: readonly Measured[]): string => {
  const rtts = [...new Set(measured.map(({ rttMs }) => rttMs))].filter((rtt) => rtt !== 0)
  const cases = (Object.keys(CASES) as Case[]).filter((name) => measured.some((one) => one.case === name))
  return filled(
    [
      'Operation (3 members)',
      ...rtts.map((rtt) => `Added by RTT ${rtt} ms (s)`),
      'Round trips (lower bound)',
    ],
    cases.map((name) => {
      const ofCase = measured.filter((one) => one.case === name)
      const trips = slope(ofCase.map(({ rttMs = 0, ours }) => ({ x: rttMs, y: median(ours) })))
      const medianAt = (rtt?: number) => median(ofCase.find(({ rttMs }) => rttMs === rtt)?.ours ?? [])
      return [
        CASES[name],
        ...rtts.map((rtt) => seconds([medianAt(rtt) - medianAt(0)].filter(Number.isFinite))),
        Number.isFinite(trips) ? trips.toFixed(0) : '–',
      ]
    }),
  )
}

const changesTable = (changes: readonly Changed[]): string =>
  filled(
    ['Change', 'etcd-deploy (s)', 'Baseline (s)', 'Ratio', 'Write gap (ms)', 'Baseline write gap (ms)'],
    changes.map(({ change, ours, floor, gaps, floorGaps }) => [
      CHANGES[change],
      seconds(ours),
      seconds(floor),
      spread(ratios(ours, floor), 2),
      spread(gaps),
      spread(floorGaps),
    ]),
  )

const bothMedians = (ours: readonly number[] = [], other: readonly number[] = []): string =>
  ours.length === 0 || other.length === 0 ? '–' : `${median(ours).toFixed(0)} / ${median(other).toFixed(0)}`

const againstTable = (result: Result): string =>
  filled(
    [
      'Operation',
      'This bundle (s)',
      'Other bundle (s)',
      'Ratio',
      'Result',
      'Peak memory, this / other (MiB)',
      'Write gap, this / other (ms)',
    ],
    comparisons(result).map(({ title, ours, against, peakMib, gaps, againstGaps }) => {
      const found = ratios(ours, against)
      return [
        title,
        seconds(ours),
        seconds(against),
        spread(found, 2),
        verdict(found),
        bothMedians(peakMib?.ours, peakMib?.against),
        bothMedians(gaps, againstGaps),
      ]
    }),
  )
