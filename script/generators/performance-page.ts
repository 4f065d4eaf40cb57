import { median, ratios, spread } from '../../bench/figures.js'
import { type Case, CASES, type Measured, type Result } from '../../bench/result.js'
import { tablesOf } from '../../bench/tables.js'
import {
  casesIn,
  describeDatabase,
  fastWritesOf,
  roundsOf,
  totalsOf,
  UPGRADE_TIMES,
} from '../../bench/upgrade-figures.js'
import { count } from '../../src/text.js'
import { formatDuration } from '../../src/time/format.js'
import { between, table } from './between.js'

const MADE = 'made from docs/performance.json by script/generate'

const fill = (page: string, sections: Readonly<Record<string, string>>): string =>
  Object.entries(sections).reduce((text, [name, content]) => between(text, name, MADE, content), page)

/** Fills in the tables of docs/performance.md. Throws if a marker is missing. */
export const withPerformance = (page: string, result: Result): string =>
  fill(page, {
    durations: durationTable(result),
    clients: [...clientsTables(result), describeLosses(result), ...describeFastWrites(result)].join('\n\n'),
    setup: setup(result),
  })

/** Fills in the tables of docs/develop/benchmarks.md. Throws if a marker is missing. */
export const withBenchmarks = (page: string, result: Result): string => {
  const { delay, changes, downtime, targets } = tablesOf(result)
  return fill(page, {
    gaps: writeGapTable(result),
    floor: overheadTable(result),
    upgrades: clientsBaselineTables(result).join('\n\n'),
    targets: result.upgrades.some(({ fast }) => fast)
      ? targets
      : 'The published run did not measure the targets.',
    delay,
    changes,
    downtime,
  })
}

const baselineAndRatio = (ours: readonly number[], baseline: readonly number[]): readonly string[] =>
  baseline.length === 0 ? ['–', '–'] : [formatDuration(median(baseline)), spread(ratios(ours, baseline), 2)]

const overheadTable = ({ measured, restore }: Result): string =>
  table(
    ['Three members', 'Baseline', 'Ratio'],
    [
      ...measured
        .filter(({ members, rttMs }) => members === 3 && rttMs === undefined)
        .map((one) => [CASES[one.case], ...baselineAndRatio(one.ours, one.floor)]),
      ...(restore ? [['restore', ...baselineAndRatio(restore.ours, restore.floor)]] : []),
    ],
  )

/** Returns the patch and the minor upgrade, each with its versions as a title and its measured cases. */
const upgradeKinds = ({ upgrades, versions, minorVersions }: Result, by: 'ours' | 'floor') =>
  [
    { pair: versions, minor: undefined },
    { pair: minorVersions, minor: true },
  ]
    .map(({ pair, minor }) => ({
      title: `Three members, ${pair?.join(' to ')}`,
      cases: casesIn(upgrades.filter((round) => round.by === by && round.minor === minor)),
    }))
    .filter(({ cases }) => cases.length > 0)

const clientsBaselineTables = (result: Result): readonly string[] =>
  upgradeKinds(result, 'floor').map(({ title, cases }) =>
    table(
      [title, ...cases.flatMap(({ databaseMb }) => [`Baseline, ${describeDatabase(databaseMb)}`, 'Ratio'])],
      Object.entries(UPGRADE_TIMES).map(([name, figure]) => [
        name,
        ...cases.flatMap((one) =>
          baselineAndRatio(
            roundsOf(result.upgrades, 'ours', one).map(figure),
            roundsOf(result.upgrades, 'floor', one).map(figure),
          ),
        ),
      ]),
    ),
  )

/** More members than this overload a small machine, so their figures do not describe etcd-deploy. */
const MOST_MEMBERS = 5

const withoutDelay = ({ measured }: Result): readonly Measured[] =>
  measured.filter(({ members, rttMs }) => rttMs === undefined && members <= MOST_MEMBERS)

const medianSeconds = ({ ours }: Measured): string => `${(median(ours) / 1000).toFixed(1)} s`

const durationTable = (result: Result): string => {
  const direct = withoutDelay(result)
  const sizes = [...new Set(direct.map(({ members }) => members))]
  const cell = (name: string, size: number): string => {
    const found = direct.find((one) => one.case === name && one.members === size)
    return found ? medianSeconds(found) : '–'
  }
  return table(
    ['Operation', ...sizes.map((size) => count(size, 'member'))],
    Object.entries(CASES)
      // The page shows the upgrade with clients instead.
      .filter(([name]) => name !== 'roll')
      .map(([name, title]) => [title, ...sizes.map((size) => cell(name, size))]),
  )
}

const medianAndLongest = (times: readonly number[]): readonly string[] =>
  [median(times), Math.max(...times)].map(formatDuration)

const clientsTables = (result: Result): readonly string[] =>
  upgradeKinds(result, 'ours').map(({ title, cases }) =>
    table(
      [title, ...cases.flatMap(({ databaseMb }) => [`Median, ${describeDatabase(databaseMb)}`, 'Longest'])],
      Object.entries(UPGRADE_TIMES).map(([name, figure]) => [
        name,
        ...cases.flatMap((one) => medianAndLongest(roundsOf(result.upgrades, 'ours', one).map(figure))),
      ]),
    ),
  )

const describeFastWrites = ({ upgrades }: Result): readonly string[] => {
  const rounds = upgrades.filter(({ by, fast }) => by === 'ours' && fast)
  if (rounds.length === 0) return []
  const { sent, failed, hung } = fastWritesOf(rounds)
  return [
    `A fifth client with all endpoints wrote as fast as it could. In ${count(rounds.length, 'upgrade')}, ${failed} of its ${sent} writes failed, ${hung} of them after hanging until a timeout.`,
  ]
}

const describeLosses = ({ upgrades }: Result): string => {
  if (upgrades.length === 0) return 'No upgrade with clients was measured.'
  const { rounds, writes, failedWrites, leases, lostLeases, lostWrites, missedEvents } = totalsOf(upgrades)
  return [
    `In ${count(rounds, 'upgrade')}, ${failedWrites} of the ${writes} writes of the client with all endpoints failed, and ${lostLeases} of the clients' ${leases} leases expired.`,
    lostWrites + missedEvents === 0
      ? 'No acknowledged write or watch event was lost.'
      : `Clients lost ${count(lostWrites, 'acknowledged write')} and ${count(missedEvents, 'watch event')}.`,
  ].join(' ')
}

const writeGapTable = ({ measured }: Result): string =>
  table(
    ['Cluster', 'Median', 'Longest'],
    measured
      // A delay of 0 ms only measures the overhead of the proxy.
      .filter((one) => one.case === 'roll' && one.rttMs !== 0 && one.members <= MOST_MEMBERS)
      .map(({ members, rttMs, gaps }) => [
        `${count(members, 'member')}${rttMs ? `, ${rttMs} ms round trip from the runner` : ''}`,
        ...medianAndLongest(gaps),
      ]),
  )

interface Headline extends ReturnType<typeof totalsOf> {
  readonly fresh: string
  readonly nothing: string
  readonly unavailable: string
  readonly gap: string
  /** The largest database, if one was measured, and the longest time that a member with it was unavailable. */
  readonly large: { readonly megabytes: number; readonly unavailable: string } | undefined
}

/** The sentences with the headline figures, for each language that has a README. */
const HEADLINES = {
  en: ({ fresh, nothing, unavailable, gap, large, rounds, writes, failedWrites }: Headline) => [
    `With three members and a small database, a new cluster takes ${fresh}, and a run with nothing to change takes ${nothing}.`,
    `In a patch upgrade, each member was unavailable for at most ${unavailable}, and the writes of a client with all endpoints paused for at most ${gap}.`,
    large &&
      `With a ${large.megabytes} MB database, a member was unavailable for up to ${large.unavailable}.`,
    `In all ${count(rounds, 'measured upgrade')}, ${failedWrites} of that client's ${writes} writes failed, so clients must retry.`,
  ],
  zh: ({ fresh, nothing, unavailable, gap, large, rounds, writes, failedWrites }: Headline) => [
    `三个成员且数据库较小时，新建集群需要 ${fresh}，无需改动的运行需要 ${nothing}。`,
    `补丁升级时，每个成员不可用的时间最长为 ${unavailable}；配置了全部端点的客户端，写入中断最长为 ${gap}。`,
    large && `数据库为 ${large.megabytes} MB 时，成员不可用的时间最长为 ${large.unavailable}。`,
    `在实测的全部 ${rounds} 次升级中，该客户端的 ${writes} 次写入有 ${failedWrites} 次失败，因此客户端必须重试。`,
  ],
} as const

/** Fills in the headline figures between a README's markers. Throws if a marker or a figure is missing. */
export const withHeadline = (
  page: string,
  { measured, upgrades }: Result,
  language: keyof typeof HEADLINES,
): string => {
  const ofThree = (name: Case): Measured => {
    const found = measured.find((one) => one.case === name && one.members === 3 && one.rttMs === undefined)
    if (found === undefined) throw new Error(`nothing was measured of ${name} with three members`)
    return found
  }
  if (roundsOf(upgrades, 'ours', { databaseMb: 0 }).length === 0)
    throw new Error('no upgrade with clients and a small database was measured')
  const longest = (name: keyof typeof UPGRADE_TIMES, databaseMb: number): string =>
    formatDuration(Math.max(...roundsOf(upgrades, 'ours', { databaseMb }).map(UPGRADE_TIMES[name])))
  const patches = upgrades.filter(({ by, minor }) => by === 'ours' && !minor)
  const megabytes = Math.max(...patches.map(({ databaseMb }) => databaseMb))
  const sentences = HEADLINES[language]({
    ...totalsOf(upgrades),
    fresh: medianSeconds(ofThree('fresh')),
    nothing: medianSeconds(ofThree('nothing')),
    unavailable: longest('Member unavailable', 0),
    gap: longest('Write gap, all endpoints', 0),
    large: megabytes > 0 ? { megabytes, unavailable: longest('Member unavailable', megabytes) } : undefined,
  })
  return between(page, 'figures', MADE, sentences.filter(Boolean).join('\n'))
}

const describeFewerRounds = (upgrades: Result['upgrades'], rounds: number): string => {
  const fewest = Math.min(...casesIn(upgrades).map((one) => roundsOf(upgrades, 'ours', one).length))
  return fewest < rounds ? `, and ${fewest} with a large database` : ''
}

const setup = ({ date, machine, versions, minorVersions = versions, rounds, upgrades }: Result): string =>
  [
    `- Date: ${date}, with ${rounds} rounds per operation${describeFewerRounds(upgrades, rounds)}`,
    `- Machine: ${machine.cores} cores and ${machine.memoryGib} GiB of memory`,
    ...(machine.processor ? [`- Processor: ${machine.processor}`, `- Disk: ${machine.disk}`] : []),
    `- Software: Node.js ${machine.node}, etcd ${new Intl.ListFormat('en').format(new Set([...versions, ...minorVersions]))}`,
    `- Load average at the start: ${machine.load}${machine.load > 1 ? ' (the machine was also doing other work)' : ''}`,
    ...(machine.stolen ? [`- CPU steal time: ${machine.stolen}%`] : []),
  ].join('\n')
