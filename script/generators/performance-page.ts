import { median } from '../../bench/figures.js'
import { type Case, CASES, type Measured, type Result } from '../../bench/result.js'
import { tablesOf } from '../../bench/tables.js'
import { count } from '../../src/text.js'
import { between, table } from './between.js'
import { type Line, lineChart } from './line-chart.js'

const MADE = 'made from docs/performance.json by script/generate'

const fill = (page: string, sections: Readonly<Record<string, string>>): string =>
  Object.entries(sections).reduce((text, [name, content]) => between(text, name, MADE, content), page)

/** Fills in the tables of docs/performance.md. Throws if a marker is missing. */
export const withPerformance = (page: string, result: Result): string =>
  fill(page, { durations: durationTable(result), gaps: writeGapTable(result), setup: setup(result) })

/** Fills in the tables of docs/develop/benchmarks.md. Throws if a marker is missing. */
export const withBenchmarks = (page: string, result: Result): string => {
  // The other sizes are in the chart.
  const measured = result.measured.filter(({ members }) => members === 3)
  const { floor, delay, changes, downtime, database } = tablesOf({ ...result, measured })
  const rounds = count(result.database.filter(({ bundle }) => bundle === 'ours').length, 'round')
  return fill(page, {
    floor,
    delay,
    changes,
    downtime,
    database: database && `${database}\n\nThis table comes from ${rounds}, and the write counts are totals.`,
  })
}

const medianSeconds = ({ ours }: Measured): string => (median(ours) / 1000).toFixed(1)

const durationTable = ({ measured }: Result): string => {
  const direct = measured.filter(({ rttMs }) => rttMs === undefined)
  const sizes = [...new Set(direct.map(({ members }) => members))]
  const cell = (name: string, size: number): string => {
    const found = direct.find((one) => one.case === name && one.members === size)
    return found ? `${medianSeconds(found)} s` : '–'
  }
  return table(
    ['Operation', ...sizes.map((size) => count(size, 'member'))],
    Object.entries(CASES).map(([name, title]) => [title, ...sizes.map((size) => cell(name, size))]),
  )
}

const writeGapTable = ({ measured, database }: Result): string => {
  const row = (cluster: string, gaps: readonly number[]): readonly string[] => [
    cluster,
    ...[median(gaps), Math.max(...gaps)].map((gap) => `${gap.toFixed(0)} ms`),
  ]
  // A delay of 0 ms only measures the overhead of the proxy.
  const rolls = measured.filter((one) => one.case === 'roll' && one.rttMs !== 0)
  const large = database.filter(({ bundle }) => bundle === 'ours')
  return table(
    ['Cluster', 'Median', 'Longest'],
    [
      ...rolls.map(({ members, rttMs, gaps }) =>
        row(`${count(members, 'member')}${rttMs ? `, ${rttMs} ms round trip from the runner` : ''}`, gaps),
      ),
      ...(large[0]
        ? [
            row(
              `3 members, ${large[0].databaseMb} MB database`,
              large.map(({ gapMs }) => gapMs),
            ),
          ]
        : []),
    ],
  )
}

/** The headline figures in a sentence, for each language that has a README. */
const HEADLINES = {
  en: (fresh: string, nothing: string, roll: string, gap: string): string =>
    `With three members, a new cluster takes ${fresh} s, and a run with nothing to change takes ${nothing} s.\nA patch upgrade takes ${roll} s, not counting the time that it watches each restarted member (\`soak\`). Writes paused for at most ${gap} ms.`,
  zh: (fresh: string, nothing: string, roll: string, gap: string): string =>
    `三个成员时，新建集群需要 ${fresh} 秒，无需改动的运行需要 ${nothing} 秒。\n补丁版本升级共需 ${roll} 秒，另加每个成员一次 \`soak\` 等待；写入中断最长为 ${gap} 毫秒。`,
} as const

/** Fills in the headline figures between a README's markers. Throws if a marker or a figure is missing. */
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
  const seconds = (name: Case): string => medianSeconds(ofThree(name))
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
