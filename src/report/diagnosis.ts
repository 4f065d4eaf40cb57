/** Renders the result of `diagnose` for the log and for the summary page. Both show the same tables. */
import { punctuate } from '../advised-command.js'
import { shortSize } from '../cluster/sizes.js'
import {
  type Diagnosis,
  type Latency,
  type MemberExamined,
  type MemberSpeed,
  RECOMMENDED_MS,
  roundTripLimitMs,
} from '../cluster/status/diagnosis.js'
import { describeCompaction, describePrefix } from '../health/causes.js'
import { shortMs, withCommas } from '../health/format.js'
import { count, type StyledText } from '../text.js'
import { formatAge } from '../time/format.js'
import { TABLE_WIDTH } from './columns.js'
import { block, escapeMarkdown, list, type Piece, table } from './markdown.js'
import type { Outcome } from './outcome.js'
import { labelledLines } from './status-table.js'

/** A table: its heading, then its rows. */
type Grid = readonly (readonly string[])[]

const SHARING_WARNING =
  'The JSON report contains key names, but no values. Key names can be sensitive, so review the report before you share it.'

export const diagnosisHeadline = ({ diagnosis }: Outcome): string => {
  if (diagnosis === undefined) return 'there is no diagnosis'
  const [first, ...more] = diagnosis.findings
  if (first) return `${first.cause}${more.length > 0 ? `; ${count(more.length, 'more finding')}` : ''}`
  const gaps = diagnosis.unchecked.length
  return gaps === 0
    ? 'nothing is wrong'
    : `nothing is wrong in what could be checked, ${count(gaps, 'check')} skipped`
}

const BAR_WIDTH = 20
const BAR_LEGEND = '█ live ░ history'

const prefixGrid = ({ prefixes }: Diagnosis): Grid => {
  const maxBytes = Math.max(1, ...prefixes.map((row) => row.liveBytes + row.historyBytes))
  const cells = (bytes: number): number => Math.round((BAR_WIDTH * bytes) / maxBytes)
  const rows = prefixes.map((row) => [
    '█'.repeat(cells(row.liveBytes)).padEnd(cells(row.liveBytes + row.historyBytes), '░'),
    shortSize(row.liveBytes),
    shortSize(row.historyBytes),
    withCommas(row.keys),
    describePrefix(row),
  ])
  return [[BAR_LEGEND, 'Live', 'History', 'Keys', 'Prefix'], ...rows]
}

const spaceGrids = (diagnosis: Diagnosis): readonly Grid[] => {
  const { mostRewritten = [], largestValues = [] } = diagnosis.database ?? {}
  const rewrittenRows = mostRewritten.map(({ key, revisions, bytes }) => [
    withCommas(revisions),
    shortSize(bytes),
    key,
  ])
  return [
    prefixGrid(diagnosis),
    [['Revisions', 'In all', 'Most often rewritten'], ...rewrittenRows],
    [['Size', 'Largest values'], ...largestValues.map(({ key, bytes }) => [shortSize(bytes), key])],
  ].filter((grid) => grid.length > 1)
}

const databaseFacts = (diagnosis: Diagnosis): readonly (readonly [string, string])[] => {
  const { database, members } = diagnosis
  if (database === undefined) return []
  const { member, liveBytes, historyBytes, keys, leases } = database
  const { dbSize, dbSizeInUse = 0 } = members.find(({ name }) => name === member) ?? {}
  const overheadBytes = Math.max(0, dbSizeInUse - liveBytes - historyBytes)
  const spaceClause = dbSize
    ? `, ${shortSize(dbSize - dbSizeInUse)} free, ${shortSize(overheadBytes)} of overhead`
    : ''
  const leaseClause = `, ${withCommas(leases.withoutKeys)} without keys; the longest lasts ${formatAge(leases.longestTtlSeconds * 1000)}`
  return [
    [
      'Database',
      `${member} has ${shortSize(liveBytes)} live in ${withCommas(keys)} ${keys === 1 ? 'key' : 'keys'}, ${shortSize(historyBytes)} of history${spaceClause}`,
    ],
    ['Compaction', describeCompaction(diagnosis)],
    ['Leases', leases.count === 0 ? 'none' : `${withCommas(leases.count)}${leaseClause}`],
  ]
}

const latencyText = ({ samples, p99Ms }: Latency): string =>
  p99Ms === undefined ? 'no samples' : `≤ ${shortMs(p99Ms)} (${withCommas(samples)})`

const timeLegend = ({ windowMs }: Diagnosis): string =>
  `Now is a window of ${formatAge(windowMs)}. A time with ≤ is the p99 of one of etcd's histograms, with the number of samples. Of round trips, the slowest is shown.`

/** Returns the members side by side, with the limit of each figure. Rows that no member has are left out. */
const memberGrid = ({ members }: Diagnosis): Grid => {
  const row = (title: string, cell: (one: MemberExamined) => string | undefined, limit = '') => {
    const cells = members.map(cell)
    return cells.some(Boolean) ? [[title, ...cells.map((text) => text ?? '-'), limit]] : []
  }
  const speedRow = (title: string, cell: (speed: MemberSpeed) => string | undefined, limit = '') =>
    row(title, ({ speed }) => speed && cell(speed), limit)
  const size = (bytes: number | undefined) => (bytes === undefined ? undefined : shortSize(bytes))
  const tripLimit = shortMs(Math.min(...members.filter(({ speed }) => speed).map(roundTripLimitMs)))
  const syncRows = (title: string, metric: keyof typeof RECOMMENDED_MS) => [
    ...speedRow(
      `${title}, now`,
      (speed) => latencyText(speed[metric].window),
      `${RECOMMENDED_MS[metric]} ms`,
    ),
    ...speedRow(
      '… since start',
      (speed) => latencyText(speed[metric].sinceStart),
      `${RECOMMENDED_MS[metric]} ms`,
    ),
  ]
  const countRows = (title: string, counter: 'leaderChanges' | 'slowApplies') => [
    ...speedRow(`${title}, now`, (speed) => withCommas(speed[counter].window)),
    ...speedRow('… since start', (speed) => withCommas(speed[counter].sinceStart)),
  ]
  const slowestNow = ({ roundTrips }: MemberSpeed) => {
    const times = roundTrips.flatMap(({ nowMs }) => nowMs ?? [])
    return times.length === 0 ? undefined : shortMs(Math.max(...times))
  }
  const slowestProbed = ({ roundTrips }: MemberSpeed) =>
    roundTrips
      .map(({ sinceStart }) => sinceStart)
      .sort((a, b) => (b.p99Ms ?? 0) - (a.p99Ms ?? 0))
      .map(latencyText)[0]
  return [
    ['Member', ...members.map(({ name }) => name), 'Limit'],
    ...row('Role', ({ role }) => role),
    ...row('Version', ({ version }) => version),
    ...speedRow('Running for', ({ uptimeMs }) => formatAge(uptimeMs)),
    ...row('Database file', ({ dbSize }) => size(dbSize)),
    ...row('… in use', ({ dbSizeInUse }) => size(dbSizeInUse)),
    ...row('… quota', ({ quota }) => (quota === 0 ? 'none' : size(quota))),
    ...row('Free disk', ({ diskFreeBytes }) => size(diskFreeBytes)),
    ...row('Heartbeat', (one) => one.version && `${one.heartbeatMs} ms`),
    ...row('Election timeout', (one) => one.version && `${one.electionMs} ms`),
    ...syncRows('Log sync', 'logSyncs'),
    ...syncRows('Commit', 'databaseCommits'),
    ...speedRow('Round trip, now', slowestNow, tripLimit),
    ...speedRow('Probes since start', slowestProbed, tripLimit),
    ...countRows('New leaders', 'leaderChanges'),
    ...countRows('Slow applies', 'slowApplies'),
  ]
}

/** Renders a diagnosis for the summary page: the findings first, then the figures. */
export const diagnosisSection = ({ diagnosis }: Outcome): readonly Piece[] => {
  if (diagnosis === undefined) return []
  const toTable = ([head = [], ...rows]: Grid): Piece => table(head, rows)
  const [prefixes, ...keys] = spaceGrids(diagnosis)
  const facts = databaseFacts(diagnosis).map(([label, text]) => `${label}: ${text}`)
  const listSection = (title: string, items: readonly string[]) =>
    items.length > 0 ? [block(title), list(items)] : []
  return [
    ...diagnosis.findings.flatMap(({ cause, evidence, next }) => [
      block(`**Cause:** ${escapeMarkdown(`${cause}.`)}`),
      ...(evidence || next
        ? [
            list(
              [evidence && `Evidence: ${evidence}.`, next && `Next: ${punctuate(next, '.')}`].filter(Boolean),
            ),
          ]
        : []),
    ]),
    ...listSection('### Not checked', diagnosis.unchecked),
    ...listSection('### Space', facts),
    ...(prefixes ? [toTable(prefixes)] : []),
    { title: '<b>Single keys</b>', pieces: keys.map(toTable) },
    block('### Members'),
    toTable(memberGrid(diagnosis)),
    block(escapeMarkdown(timeLegend(diagnosis))),
    ...listSection('### Notes', diagnosis.notes),
    block(SHARING_WARNING),
  ]
}

type Lines = readonly (readonly StyledText[])[]

const gridLines = (grid: Grid, isNumber: (column: number) => boolean): Lines => {
  const widths = grid[0]!.map((_, at) => Math.max(...grid.map((row) => row[at]!.length)))
  const padded = (cell: string, at: number): string =>
    isNumber(at) ? cell.padStart(widths[at]!) : cell.padEnd(widths[at]!)
  return [
    ...grid.map((row, index): readonly StyledText[] => [
      { text: row.map(padded).join('  ').trimEnd(), ...(index === 0 && { tone: 'strong' }) },
    ]),
    [],
  ]
}

const memberGridLines = (diagnosis: Diagnosis): Lines => {
  const { members } = diagnosis
  const render = (some: readonly MemberExamined[]): Lines =>
    gridLines(memberGrid({ ...diagnosis, members: some }), () => false)
  const groups: MemberExamined[][] = []
  for (const member of members) {
    const last = groups.at(-1)
    const fits =
      last && render([...last, member]).every(([piece]) => (piece?.text.length ?? 0) <= TABLE_WIDTH)
    if (fits) last.push(member)
    else groups.push([member])
  }
  return groups.flatMap(render)
}

const findingLines = ({ findings }: Diagnosis): Lines =>
  findings.flatMap(({ cause, evidence, next }) => [
    [],
    ...labelledLines('Cause', { text: cause, tone: 'bad' }),
    ...(evidence ? labelledLines('Evidence', { text: evidence }) : []),
    ...(next ? labelledLines('Next', { text: next }) : []),
  ])

/** Renders the findings and figures of the members, which are known before the scan of the database. */
export const earlyDiagnosisLines = (diagnosis: Diagnosis): readonly string[] =>
  [...memberGridLines(diagnosis), ...findingLines(diagnosis).slice(1)].map((pieces) =>
    pieces.map(({ text }) => text).join(''),
  )

/** Renders a diagnosis for the log: the figures first, so that it ends with the findings. */
export const diagnosisLines = ({ diagnosis }: Outcome): Lines => {
  if (diagnosis === undefined) return []
  const faint = (label: string, texts: readonly string[]): Lines =>
    texts.flatMap((text) => labelledLines(label, { text, tone: 'faint' }))
  return [
    [],
    // Names of keys come last in their rows, because they may be long.
    ...spaceGrids(diagnosis).flatMap((grid) =>
      gridLines(grid, (at) => at < grid[0]!.length - 1 && grid[0]![at] !== BAR_LEGEND),
    ),
    ...memberGridLines(diagnosis),
    ...databaseFacts(diagnosis).flatMap(([label, text]) => labelledLines(label, { text })),
    ...faint('Note', [timeLegend(diagnosis), ...diagnosis.notes, SHARING_WARNING]),
    ...diagnosis.unchecked.flatMap((text) => labelledLines('Not checked', { text, tone: 'warning' })),
    ...findingLines(diagnosis),
    [],
  ]
}
