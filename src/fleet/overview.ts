/** Evaluates the reports of many clusters, and renders them as a table and a summary page. */
import { isPlanOnly, operationAndMode, OPERATIONS } from '../cluster/operations.js'
import { inMebibytes, isNearQuota, shortSize } from '../cluster/sizes.js'
import { Failure } from '../failure.js'
import { RENEWAL_DUE_DAYS } from '../health/status.js'
import { when } from '../plan/findings.js'
import { alignedColumns } from '../report/columns.js'
import { block, escapeMarkdown, layOut, list, type Piece, table } from '../report/markdown.js'
import { count, visibleLine } from '../text.js'
import { formatAge, formatTimestamp } from '../time/format.js'
import type { Reports, ReportSummary, UnreadableReport } from './reports.js'

/** From the worst to the best. Only `red` fails the run. */
const STATES = ['red', 'yellow', 'green'] as const
type State = (typeof STATES)[number]

/** One cluster in the overview, as `--json` prints it. A value that no report contains is null. */
export interface ClusterRow {
  readonly name: string
  readonly wave: number
  readonly state: State
  /** The reasons for the state `red`. */
  readonly problems: readonly string[]
  /** The reasons for the state `yellow`. */
  readonly concerns: readonly string[]
  /** The warnings of its runs. They do not change its state. */
  readonly warnings: readonly string[]
  readonly versions: readonly string[] | null
  // `well` is the number of healthy members, and `all` the number of members.
  readonly health: NonNullable<ReportSummary['health']> | null
  /** Whether the cluster differs from its inputs, according to the newest `plan` or `deploy`. */
  readonly drift: 'none' | 'changes' | 'refused' | null
  readonly certificateDaysLeft: number | null
  /** The time of the newest snapshot in ISO 8601, or `none`. */
  readonly backup: string | null
  readonly size: NonNullable<ReportSummary['size']> | null
  /** The start of the newest run, in ISO 8601. */
  readonly reportedAt: string | null
  readonly runUrl: string | null
}

export interface Overview {
  /** ISO 8601. */
  readonly at: string
  /** The worst state first, and otherwise in the order of the cluster file. */
  readonly clusters: readonly ClusterRow[]
  readonly unreadable: readonly UnreadableReport[]
}

/** A cluster that the overview must show. */
export interface ExpectedCluster {
  readonly name: string
  readonly wave: number
  /** A failure that is in no report, such as a run that was not started. */
  readonly problem?: string | undefined
}

const DAY_MS = 86_400_000

/** Evaluates each expected cluster from its reports. Reports of other clusters are left out. */
export const makeOverview = (expected: readonly ExpectedCluster[], reports: Reports, now: Date): Overview => {
  const byCluster = new Map(expected.map(({ name }) => [name, [] as ReportSummary[]]))
  for (const summary of reports.summaries.toSorted((a, b) => b.at - a.at))
    byCluster.get(summary.cluster)?.push(summary)
  const rows = expected.map((cluster) => evaluateCluster(cluster, byCluster.get(cluster.name) ?? [], now))
  const rank = ({ state, health }: ClusterRow): number =>
    2 * STATES.indexOf(state) + (health?.healthy === false ? 0 : 1)
  return {
    at: formatTimestamp(now),
    clusters: rows.sort((a, b) => rank(a) - rank(b)),
    unreadable: reports.unreadable,
  }
}

/**
 * Returns the reports that still apply: the newest of each operation. A plan is superseded by a later run of
 * its operation, and a check that found the cluster unhealthy by any later run that found it healthy.
 */
const currentReports = (newestFirst: readonly ReportSummary[]): readonly ReportSummary[] => {
  const seen = new Set<string>()
  let isHealthySince = false
  return newestFirst.filter(({ operation: operationName, health }) => {
    const { operation } = operationAndMode(operationName)
    const hasRecovered = isHealthySince && health?.healthy === false && !OPERATIONS[operation].reportsChange
    const isReplaced = seen.has(operationName) || (isPlanOnly(operationName) && seen.has(operation))
    seen.add(operationName)
    isHealthySince ||= health?.healthy === true
    return !isReplaced && !hasRecovered
  })
}

/** Takes each value from the newest report that has it. `reports` are sorted newest first. */
const evaluateCluster = (
  { name, wave, problem }: ExpectedCluster,
  reports: readonly ReportSummary[],
  now: Date,
): ClusterRow => {
  const applicable = currentReports(reports)
  const newestWith = (fact: keyof ReportSummary) => reports.find((report) => report[fact] !== undefined)
  // Ignores reports from before the last change, which are out of date.
  const newestSinceChange = (fact: keyof ReportSummary) =>
    reports.find((report) => report[fact] !== undefined || report.changed)
  const health = newestSinceChange('health')?.health
  const versions = newestSinceChange('versions')?.versions
  const size = newestWith('size')?.size
  const days = certificateDaysAt(newestWith('certificateDays'), now)
  const lastDeploy = reports.find(({ operation }) => operationAndMode(operation).operation === 'deploy')
  const drift = driftOf(lastDeploy)
  const backup = newestBackupOf(reports)
  const failures = applicable.flatMap(({ operation, failure }) =>
    failure === undefined ? [] : `${operation} failed: ${failure}`,
  )
  const problems = [
    ...(problem === undefined
      ? when(reports.length === 0, 'there is no report: its run did not start, or did not end')
      : [problem]),
    ...failures,
    ...when(failures.length === 0 && health?.healthy === false, 'it is not healthy'),
    ...when(days !== undefined && days < 0, 'a certificate has expired'),
  ]
  const concerns = [
    ...when(health === undefined && reports.length > 0, 'no run has checked its health'),
    ...when(drift === 'changes', `deploy would change it: ${lastDeploy?.plan?.summary}`),
    ...when((versions?.length ?? 0) > 1, 'its members run different releases'),
    ...(days !== undefined && days >= 0 && days < RENEWAL_DUE_DAYS
      ? [`a certificate expires in ${count(days, 'day')}`]
      : []),
    ...when(backup === 'none', 'there is no snapshot on its hosts'),
    ...when(size !== undefined && isNearQuota(size.bytes, size.quota), 'its database is near the quota'),
    ...(newestSinceChange('causes')?.causes ?? []).map((cause) => `diagnose found that ${cause}`),
  ]
  return {
    name,
    wave,
    state: problems.length > 0 ? 'red' : concerns.length > 0 ? 'yellow' : 'green',
    problems,
    concerns,
    warnings: [...new Set(applicable.flatMap(({ warnings }) => warnings))],
    versions: versions ?? null,
    health: health ?? null,
    drift,
    certificateDaysLeft: days ?? null,
    backup,
    size: size ?? null,
    reportedAt: reports[0] ? formatTimestamp(new Date(reports[0].at)) : null,
    runUrl: reports[0]?.runUrl ?? null,
  }
}

/** Returns the days left according to a report, minus the whole days since that report. */
const certificateDaysAt = (report: ReportSummary | undefined, now: Date): number | undefined =>
  report?.certificateDays === undefined
    ? undefined
    : report.certificateDays - Math.max(0, Math.floor((now.getTime() - report.at) / DAY_MS))

/** A `deploy` that failed may have applied any part of its plan, so the drift is then unknown. */
const driftOf = (report: ReportSummary | undefined): ClusterRow['drift'] => {
  if (report?.plan === undefined) return null
  if (report.plan.kind === 'blocked') return 'refused'
  if (report.plan.kind === 'none') return 'none'
  if (isPlanOnly(report.operation)) return 'changes'
  return report.failure === undefined ? 'none' : null
}

const newestBackupOf = (reports: readonly ReportSummary[]): ClusterRow['backup'] => {
  const times = reports.flatMap(({ backupAt }) => (typeof backupAt === 'number' ? backupAt : []))
  if (times.length > 0) return formatTimestamp(new Date(times.reduce((a, b) => Math.max(a, b))))
  return reports.some(({ backupAt }) => backupAt === 'none') ? 'none' : null
}

export const overviewHeadline = ({ clusters, unreadable }: Overview): string => {
  const counts = STATES.flatMap((state) => {
    const { length } = clusters.filter((row) => row.state === state)
    return length === 0 ? [] : `${length} ${state}`
  })
  const unread = unreadable.length === 0 ? '' : `; ${count(unreadable.length, 'report')} cannot be used`
  return `${count(clusters.length, 'cluster')}: ${counts.join(', ')}${unread}`
}

/** The maximum number of items in the run's final error message. */
const MAX_ITEMS = 20

/** Returns the failure of an overview that has a red cluster or an unreadable report, else undefined. */
export const overviewFailure = (overview: Overview): Failure | undefined => {
  const items = problemItems(overview)
  if (items.length === 0) return undefined
  const more = items.length > MAX_ITEMS ? [`and ${items.length - MAX_ITEMS} more`] : []
  return new Failure({ what: overviewHeadline(overview), each: [...items.slice(0, MAX_ITEMS), ...more] })
}

const problemItems = ({ clusters, unreadable }: Overview): readonly string[] => [
  ...groupedMessages(clusters, 'problems'),
  ...unreadable.map(({ path, why }) => `${path} cannot be used: ${why}`),
]

/** Lists the first names, and counts the rest: "a, b, c, d, e and 4 more". */
export const formatClusterNames = (names: readonly string[], shown = 5): string =>
  names.length <= shown + 1
    ? names.join(', ')
    : `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`

/** Lists each sentence once, after the clusters that it is about. */
export const groupedMessages = (
  rows: readonly ClusterRow[],
  kind: 'problems' | 'concerns' | 'warnings',
): readonly string[] => {
  const namesBySentence = new Map<string, string[]>()
  for (const row of rows)
    for (const sentence of row[kind])
      if (namesBySentence.get(sentence)?.push(row.name) === undefined)
        namesBySentence.set(sentence, [row.name])
  return [...namesBySentence].map(([sentence, names]) => `${formatClusterNames(names)}: ${sentence}`)
}

const HEAD = ['Cluster', 'Wave', 'Version', 'Health', 'Drift', 'Certificate', 'Backup', 'Size', 'Reported']
const UNKNOWN = 'unknown'

const quotaShare = (size: ClusterRow['size']): string =>
  size?.quota ? ` (${Math.floor((100 * size.bytes) / size.quota)} %)` : ''

const overviewCells = (row: ClusterRow, now: string): readonly string[] => {
  const { health, certificateDaysLeft: days, backup, size } = row
  const ago = (time: string): string => `${formatAge(Math.max(0, Date.parse(now) - Date.parse(time)))} ago`
  return [
    row.name,
    String(row.wave),
    row.versions?.join(', ') ?? UNKNOWN,
    health ? `${health.healthy ? 'healthy' : 'unhealthy'} ${health.well}/${health.all}` : UNKNOWN,
    row.drift ?? UNKNOWN,
    days === null ? UNKNOWN : days < 0 ? 'expired' : count(days, 'day'),
    backup === null ? UNKNOWN : backup === 'none' ? backup : ago(backup),
    size ? `${inMebibytes(size.bytes)}${quotaShare(size)}` : UNKNOWN,
    row.reportedAt === null ? 'never' : ago(row.reportedAt),
  ]
}

/** Runs that are more recent than this, like those of `--all`, need no column for their age. */
const RECENT_MS = 600_000

/** Returns the short cells for a terminal, keyed by column heading. Unknown values are null. */
const compactCells = (row: ClusterRow, now: string): Readonly<Record<string, string | null>> => {
  const { health, certificateDaysLeft: days, backup, size, reportedAt } = row
  const age = (time: string): number => Math.max(0, Date.parse(now) - Date.parse(time))
  const ago = (time: string): string => `${formatAge(age(time)).split(' ', 2).join(' ')} ago`
  return {
    State: row.state,
    Cluster: row.name,
    Wave: String(row.wave),
    Version: row.versions?.join(', ') ?? null,
    Health: health && `${health.healthy ? 'ok' : 'bad'} ${health.well}/${health.all}`,
    Drift: row.drift,
    Cert: days === null ? null : days < 0 ? 'expired' : `${days} d`,
    Backup: backup === null || backup === 'none' ? backup : ago(backup),
    Size: size && `${shortSize(size.bytes)}${quotaShare(size)}`,
    Reported: reportedAt === null ? 'never' : age(reportedAt) < RECENT_MS ? 'recently' : ago(reportedAt),
  }
}

/** Renders the table for the log, and why clusters are yellow. `overviewFailure` explains the red ones. */
export const overviewLines = ({ clusters, at }: Overview): readonly string[] => {
  const rows = clusters.map((row) => compactCells(row, at))
  const heading = Object.keys(rows[0] ?? {}).filter((title) =>
    rows.some((row) => row[title] !== (title === 'Reported' ? 'recently' : null)),
  )
  return [
    ...alignedColumns(
      heading,
      rows.map((row) => heading.map((title) => row[title] ?? '?')),
    ),
    ...groupedMessages(clusters, 'concerns').map((sentence) => `note: ${visibleLine(sentence)}`),
  ]
}

const LIGHTS: Readonly<Record<State, string>> = { red: '🔴', yellow: '🟡', green: '🟢' }

/** GitHub rejects a step summary above 1 MiB. */
export const MAX_PAGE_BYTES = 900 * 1024

/** Renders the overview as Markdown. If the page would be too large, the healthiest clusters are omitted. */
export const overviewPage = (overview: Overview): string => {
  const { clusters, at } = overview
  const problems = problemItems(overview)
  const section = (title: string, items: readonly string[]): readonly Piece[] =>
    items.length === 0 ? [] : [{ ...list(items), before: [`### ${title}`, ''] }]
  const rows = clusters.map((row) => [`${LIGHTS[row.state]} ${row.state}`, ...overviewCells(row, at)])
  return layOut(
    [
      block(`## ${problems.length > 0 ? '❌' : '✅'} etcd: ${escapeMarkdown(overviewHeadline(overview))}`),
      table(['State', ...HEAD], rows),
      ...section('Problems', problems),
      ...section('Needs attention', groupedMessages(clusters, 'concerns')),
      { title: 'Warnings of the runs', pieces: section('Warnings', groupedMessages(clusters, 'warnings')) },
      block(`<sub>As of ${at}. A value is "${UNKNOWN}" if no report contains it.</sub>`),
    ],
    MAX_PAGE_BYTES,
  )
}
