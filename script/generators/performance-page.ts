import { median } from '../../bench/figures.js'
import { type Case, CASES, type Measured, type Result } from '../../bench/result.js'
import { tablesOf } from '../../bench/tables.js'
import { count } from '../../src/text.js'
import { between } from './between.js'
import { type Line, lineChart } from './line-chart.js'
import { releaseComparison } from './release-comparison.js'

const MADE = 'made from docs/performance.json by script/generate'

/** The page on performance with what was measured between its markers. Throws where a marker is missing. */
export const withPerformance = (page: string, result: Result): string => {
  // The other sizes are in the chart.
  const measured = result.measured.filter(({ members }) => members === 3)
  const { floor, delay, changes, downtime, database } = tablesOf({ ...result, measured })
  const rounds = count(result.database.filter(({ bundle }) => bundle === 'ours').length, 'round')
  const sections = {
    setup: setup(result),
    floor,
    comparison: releaseComparison(result),
    delay,
    changes,
    downtime,
    database: database && `${database}\n\nThis table comes from ${rounds}, and the write counts are totals.`,
  }
  return Object.entries(sections).reduce((text, [name, content]) => between(text, name, MADE, content), page)
}

/** The headline figures in a sentence, for each language that has a README. */
const HEADLINES = {
  en: (fresh: string, nothing: string, roll: string, gap: string): string =>
    `With three members, a new cluster takes ${fresh} s and a run with nothing to change takes ${nothing} s. A rolling upgrade takes ${roll} s plus the \`soak\` time for each member.\nDuring those upgrades, the longest interruption of writes was ${gap} ms.`,
  zh: (fresh: string, nothing: string, roll: string, gap: string): string =>
    `三个成员：新建集群 ${fresh} 秒，无需改动的运行 ${nothing} 秒，滚动升级 ${roll} 秒（不含 \`soak\` 的等待时间）。在这些升级中，客户端写入的最长等待为 ${gap} 毫秒。`,
} as const

/** A README with the headline figures between its markers. Throws where a marker or a figure is missing. */
export const withHeadline = (
  page: string,
  { measured }: Result,
  language: keyof typeof HEADLINES,
): string => {
  const ofThree = (name: Case): Measured => {
    const found = measured.find((one) => one.case === name && one.members === 3 && one.rttMs === undefined)
    if (found === undefined) throw new Error(`nothing was measured of ${name} with three members`)
    return found
  }
  const seconds = (name: Case): string => (median(ofThree(name).ours) / 1000).toFixed(0)
  const gap = Math.max(...ofThree('roll').gaps).toFixed(0)
  return between(
    page,
    'figures',
    MADE,
    HEADLINES[language](seconds('fresh'), seconds('nothing'), seconds('roll'), gap),
  )
}

const setup = ({ date, machine, versions, rounds }: Result): string =>
  [
    `- Date: ${date}, with ${rounds} rounds per operation`,
    `- Machine: ${machine.cores} cores and ${machine.memoryGib} GiB of memory`,
    ...(machine.processor ? [`- Processor: ${machine.processor}`, `- Disk: ${machine.disk}`] : []),
    `- Software: Node.js ${machine.node}, etcd ${versions.join(' and ')}`,
    `- Load average at the start: ${machine.load}${machine.load > 1 ? ' (the machine was also doing other work)' : ''}`,
    ...(machine.stolen ? [`- CPU steal time: ${machine.stolen}%`] : []),
  ].join('\n')

/** Seconds of each case by the number of members. */
export const membersChart = ({ measured }: Result): string =>
  lineChart({
    title: 'Duration by cluster size',
    xTitle: 'members',
    yTitle: 'seconds',
    lines: linesBy(
      measured.filter(({ rttMs }) => rttMs === undefined),
      ({ members }) => members,
    ),
  })

/** Seconds of each case, three members, by the round trip between runner and hosts. */
export const delayChart = ({ measured }: Result): string =>
  lineChart({
    title: 'Duration by network latency, 3 members',
    xTitle: 'round trip between runner and hosts, ms',
    yTitle: 'seconds',
    lines: linesBy(
      measured.filter(({ rttMs }) => rttMs !== undefined),
      ({ rttMs = 0 }) => rttMs,
    ),
  })

const linesBy = (measured: readonly Measured[], x: (one: Measured) => number): readonly Line[] =>
  (Object.keys(CASES) as Case[]).map((name) => ({
    name: CASES[name],
    points: measured
      .filter((one) => one.case === name)
      .map((one) => ({
        x: x(one),
        y: median(one.ours) / 1000,
        least: Math.min(...one.ours) / 1000,
        most: Math.max(...one.ours) / 1000,
      })),
  }))
