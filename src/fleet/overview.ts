/** Builds one result, one page and one table from the reports of many clusters. Has no side effects. */
import { isPlanOnly, operationAndMode, OPERATIONS } from '../cluster/operations.js'
import { inMebibytes, isNearQuota, shortSize } from '../cluster/sizes.js'
import { Failure } from '../failure.js'
import { RENEWAL_DUE_DAYS } from '../health/status.js'
import { when } from '../plan/findings.js'
import { alignedColumns } from '../report/columns.js'
import { block, escapeMarkdown, layOut, list, type Piece, table } from '../report/markdown.js'
import { count, visibleLine } from '../text.js'
import { formatAge, formatTimestamp } from '../time/format.js'
import type { Reports, ReportSummary, Unreadable } from './reports.js'

/** From the worst to the best. Only `red` fails the run. */
const STATES = ['red', 'yellow', 'green'] as const
type State = (typeof STATES)[number]

/** One cluster in the overview. What no report tells is null. */
export interface ClusterRow {
  readonly name: string
  readonly wave: number
  readonly state: State
  /** Why it is red, a sentence each. */
  readonly problems: readonly string[]
  /** Why it is yellow, if it is not red. */
  readonly concerns: readonly string[]
  /** The warnings of its runs. They do not change its state. */
  readonly warnings: readonly string[]
  readonly versions: readonly string[] | null
  readonly health: NonNullable<ReportSummary['health']> | null
  /** How it differs from its inputs, by the newest `plan` or `deploy`. */
  readonly drift: 'none' | 'changes' | 'refused' | null
  readonly certificateDaysLeft: number | null
  /** The time of the newest snapshot in ISO 8601, or `none`. */
  readonly backup: string | null
  readonly size: NonNullable<ReportSummary['size']> | null
  /** The start of its newest run in ISO 8601, and that run's page. */
  readonly reportedAt: string | null
  readonly runUrl: string | null
}

export interface Overview {
  /** ISO 8601. */
  readonly at: string
  /** The worst first; equal ones in the order of the file. */
  readonly clusters: readonly ClusterRow[]
  readonly unreadable: readonly Unreadable[]
}

/** A cluster that the overview must show. */
export interface Expected {
  readonly name: string
  readonly wave: number
  /** A reason to be red that no report can tell, such as that its run was not started. */
  readonly problem?: string | undefined
}

const DAY_MS = 86_400_000

/** Evaluates each expected cluster from its reports. Reports of other clusters are left out. */
export const makeOverview = (expected: readonly Expected[], reports: Reports, now: Date): Overview => {
  const byCluster = new Map(expected.map(({ name }) => [name, [] as ReportSummary[]]))
  for (const summaries of reports.summaries.toSorted((a, b) => b.at - a.at))
    byCluster.get(summaries.cluster)?.push(summaries)
  const rows = expected.map((cluster) => judgeByReports(cluster, byCluster.get(cluster.name) ?? [], now))
  const rank = ({ state, health }: ClusterRow): number =>
    2 * STATES.indexOf(state) + (health?.healthy === false ? 0 : 1)
  return {
    at: formatTimestamp(now),
    clusters: rows.sort((a, b) => rank(a) - rank(b)),
    unreadable: reports.unreadable,
  }
}

/**
 * Returns the reports that count: the newest of each operation. A plan gives way to a later run that carries
 * one out, and a check that found the cluster unhealthy to a later run that found it healthy.
 */
const standingReports = (newestFirst: readonly ReportSummary[]): readonly ReportSummary[] => {
  const seen = new Set<string>()
  let isHealthySince = false
  return newestFirst.filter(({ operation: word, health }) => {
    const { operation } = operationAndMode(word)
    const isCured = isHealthySince && health?.healthy === false && !OPERATIONS[operation].reportsChange
    const isReplaced = seen.has(word) || (isPlanOnly(word) && seen.has(operation))
    seen.add(word)
    isHealthySince ||= health?.healthy === true
    return !isReplaced && !isCured
  })
}

/** Takes each fact from the newest report that tells it. */
const judgeByReports = (
  { name, wave, problem }: Expected,
  reports: readonly ReportSummary[],
  now: Date,
): ClusterRow => {
  const standing = standingReports(reports)
  const telling = (fact: keyof ReportSummary) => reports.find((summaries) => summaries[fact] !== undefined)
  // What was seen before the last change is no longer true.
  const current = (fact: keyof ReportSummary) =>
    reports.find((summaries) => summaries[fact] !== undefined || summaries.changed)
  const health = current('health')?.health
  const versions = current('versions')?.versions
  const size = telling('size')?.size
  const days = certificateDaysAt(telling('certificateDays'), now)
  const deployed = reports.find(({ operation }) => operationAndMode(operation).operation === 'deploy')
  const drift = driftOf(deployed)
  const backup = newestBackupOf(reports)
  const failures = standing.flatMap(({ operation, failure }) =>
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
    ...when(drift === 'changes', `deploy would change it: ${deployed?.plan?.summary}`),
    ...when((versions?.length ?? 0) > 1, 'its members run different releases'),
    ...(days !== undefined && days >= 0 && days < RENEWAL_DUE_DAYS
      ? [`a certificate expires in ${count(days, 'day')}`]
      : []),
    ...when(backup === 'none', 'there is no snapshot on its hosts'),
    ...when(size !== undefined && isNearQuota(size.bytes, size.quota), 'its database is near the quota'),
    ...(current('causes')?.causes ?? []).map((cause) => `diagnose found that ${cause}`),
  ]
  return {
    name,
    wave,
    state: problems.length > 0 ? 'red' : concerns.length > 0 ? 'yellow' : 'green',
    problems,
    concerns,
    warnings: [...new Set(standing.flatMap(({ warnings }) => warnings))],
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

/** Returns the days that a report counted, less the whole days since. */
const certificateDaysAt = (summaries: ReportSummary | undefined, now: Date): number | undefined =>
  summaries?.certificateDays === undefined
    ? undefined
    : summaries.certificateDays - Math.max(0, Math.floor((now.getTime() - summaries.at) / DAY_MS))

/** A `deploy` that failed may have applied any part of its plan, so the drift is then unknown. */
const driftOf = (summaries: ReportSummary | undefined): ClusterRow['drift'] => {
  if (summaries?.plan === undefined) return null
  if (summaries.plan.kind === 'blocked') return 'refused'
  if (summaries.plan.kind === 'none') return 'none'
  if (isPlanOnly(summaries.operation)) return 'changes'
  return summaries.failure === undefined ? 'none' : null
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

/** The most items that the last message of a run lists. */
const MAX_ITEMS = 20

/** Returns the failure of an overview that has a red cluster or an unreadable report, else undefined. */
export const overviewFailure = (overview: Overview): Failure | undefined => {
  const items = problemItems(overview)
  if (items.length === 0) return undefined
  const more = items.length > MAX_ITEMS ? [`and ${items.length - MAX_ITEMS} more`] : []
  return new Failure({ what: overviewHeadline(overview), each: [...items.slice(0, MAX_ITEMS), ...more] })
}

const problemItems = ({ clusters, unreadable }: Overview): readonly string[] => [
  ...sharedSentences(clusters, 'problems'),
  ...unreadable.map(({ path, why }) => `${path} cannot be used: ${why}`),
]

/** Names some clusters, and counts the rest: "a, b, c, d, e and 4 more". */
export const someClusters = (names: readonly string[], shown = 5): string =>
  names.length <= shown + 1
    ? names.join(', ')
    : `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`

/** Lists each sentence once, after the clusters that it is about. */
export const sharedSentences = (
  rows: readonly ClusterRow[],
  kind: 'problems' | 'concerns' | 'warnings',
): readonly string[] => {
  const about = new Map<string, string[]>()
  for (const row of rows)
    for (const sentence of row[kind])
      if (about.get(sentence)?.push(row.name) === undefined) about.set(sentence, [row.name])
  return [...about].map(([sentence, names]) => `${someClusters(names)}: ${sentence}`)
}

const HEAD = ['Cluster', 'Wave', 'Version', 'Health', 'Drift', 'Certificate', 'Backup', 'Size', 'Reported']
const UNTOLD = 'unknown'

const quotaShare = (size: ClusterRow['size']): string =>
  size?.quota ? ` (${Math.floor((100 * size.bytes) / size.quota)} %)` : ''

const overviewCells = (row: ClusterRow, now: string): readonly string[] => {
  const { health, certificateDaysLeft: days, backup, size } = row
  const ago = (time: string): string => `${formatAge(Math.max(0, Date.parse(now) - Date.parse(time)))} ago`
  return [
    row.name,
    String(row.wave),
    row.versions?.join(', ') ?? UNTOLD,
    health ? `${health.healthy ? 'healthy' : 'unhealthy'} ${health.well}/${health.all}` : UNTOLD,
    row.drift ?? UNTOLD,
    days === null ? UNTOLD : days < 0 ? 'expired' : count(days, 'day'),
    backup === null ? UNTOLD : backup === 'none' ? backup : ago(backup),
    size ? `${inMebibytes(size.bytes)}${quotaShare(size)}` : UNTOLD,
    row.reportedAt === null ? 'never' : ago(row.reportedAt),
  ]
}

/** Runs that are more recent than this, like those of `--all`, need no column for their age. */
const RECENT_MS = 600_000

/** Returns the cells for a terminal by their headings, shorter than on the page. Unknown ones are null. */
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

/** Renders the table for a log, and below it why clusters are yellow. The failure says why they are red. */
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
    ...sharedSentences(clusters, 'concerns').map((sentence) => `note: ${visibleLine(sentence)}`),
  ]
}

const LIGHTS: Readonly<Record<State, string>> = { red: '🔴', yellow: '🟡', green: '🟢' }

/** GitHub rejects a step summary above 1 MiB. */
export const MAX_PAGE_BYTES = 900 * 1024

/** Renders the overview as markdown. If the page would be too large, the best clusters are left out. */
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
      ...section('Needs attention', sharedSentences(clusters, 'concerns')),
      { title: 'Warnings of the runs', pieces: section('Warnings', sharedSentences(clusters, 'warnings')) },
      block(`<sub>As of ${at}. A value is "${UNTOLD}" if no report contains it.</sub>`),
    ],
    MAX_PAGE_BYTES,
  )
}
