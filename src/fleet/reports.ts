/** Reads the JSON reports of other runs. They are untrusted, so the type of every field is checked. */
import { opendirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isOperationName, operationAndMode, OPERATIONS, type OperationName } from '../cluster/operations.js'
import { Failure } from '../failure.js'
import { decodeUtf8OrUtf16 } from '../inputs/source.js'
import { REPORT_SCHEMA } from '../report/json.js'
import { visibleLine } from '../text.js'

/** What the overview needs from one report. Missing values are undefined, and every text is a single line. */
export interface ReportSummary {
  readonly cluster: string
  readonly operation: OperationName
  /** The start of its run, in milliseconds since 1970. */
  readonly at: number
  readonly runUrl: string | undefined
  readonly failure: string | undefined
  /** True if the run changed the cluster. Taking a snapshot is not a change. */
  readonly changed: boolean
  readonly warnings: readonly string[]
  /** `well` is the number of healthy members, and `all` the total. `--json` prints these names. */
  readonly health: { readonly healthy: boolean; readonly well: number; readonly all: number } | undefined
  /** The releases that members serve, each once. */
  readonly versions: readonly string[] | undefined
  readonly plan: { readonly kind: string; readonly summary: string; readonly digest: string } | undefined
  /** The causes that `diagnose` has found. */
  readonly causes: readonly string[] | undefined
  readonly certificateDays: number | undefined
  /** The time of the newest snapshot, like `at`; `none` if the run searched and found no snapshot. */
  readonly backupAt: number | 'none' | undefined
  /** The largest database and its quota, in bytes. The quota is 0 if unknown. */
  readonly size: { readonly bytes: number; readonly quota: number } | undefined
}

/** A file that should be a report and cannot be used. `why` is a clause. */
export interface UnreadableReport {
  readonly path: string
  readonly why: string
}

export interface Reports {
  readonly summaries: readonly ReportSummary[]
  readonly unreadable: readonly UnreadableReport[]
}

const MAX_REPORT_BYTES = 16 * 1024 * 1024
/**
 * The maximum number of files and directories to inspect, so that a home directory that is given by mistake
 * is rejected quickly.
 */
const MAX_ENTRIES = 50_000
/** Enough for a failure with its advice, which `status --all` shows nowhere else. */
const MAX_SENTENCE = 2000
const MAX_WARNINGS = 20

/**
 * Reads every `*.json` below a directory, without following links to directories. A missing directory has no
 * reports, because downloading zero artifacts creates none. Throws Failure if there are too many files.
 */
export const readReports = (directory: string): Reports => {
  const summaries: ReportSummary[] = []
  const unreadable: UnreadableReport[] = []
  const refuse = (path: string, why: string): void =>
    void unreadable.push({ path: visibleLine(relative(directory, path) || directory), why })
  for (const path of jsonFilesBelow(directory, refuse)) {
    const report = readOneReport(path)
    if (typeof report === 'string') refuse(path, report)
    else summaries.push(report)
  }
  return { summaries, unreadable }
}

const whyUnread = (error: unknown): string =>
  `it cannot be read: ${(error as NodeJS.ErrnoException).code ?? String(error)}`

const jsonFilesBelow = (top: string, refuse: (path: string, why: string) => void): readonly string[] => {
  const [directories, files] = [[top], [] as string[]]
  let entries = 0
  for (const directory of directories) {
    try {
      const listing = opendirSync(directory)
      for (let entry = listing.readSync(); entry && ++entries <= MAX_ENTRIES; entry = listing.readSync()) {
        if (entry.isDirectory()) directories.push(join(directory, entry.name))
        else if (entry.name.toLowerCase().endsWith('.json')) files.push(join(directory, entry.name))
      }
      listing.closeSync()
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') refuse(directory, whyUnread(error))
    }
    if (entries > MAX_ENTRIES) {
      const why = `it contains more than ${MAX_ENTRIES} files and directories`
      const next = 'set reports to a directory that contains only reports'
      throw new Failure({ what: `the directory ${visibleLine(top)} is not read`, why, next })
    }
  }
  return files.sort()
}

const readOneReport = (path: string): ReportSummary | string => {
  try {
    const stats = statSync(path)
    if (!stats.isFile()) return 'it is not a regular file'
    if (stats.size > MAX_REPORT_BYTES) return 'it is larger than 16 MiB, the limit for a report'
    return parseReportSummary(decodeUtf8OrUtf16(readFileSync(path)))
  } catch (error) {
    return whyUnread(error)
  }
}

type Fields = Readonly<Record<string, unknown>>

const asRecord = (value: unknown): Fields | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : undefined
const asRows = (value: unknown): readonly Fields[] =>
  Array.isArray(value) ? value.map((row) => asRecord(row) ?? {}) : []
const asLine = (value: unknown, max = MAX_SENTENCE): string =>
  typeof value === 'string' ? visibleLine(value, max) : ''
const asWhole = (value: unknown): number | undefined =>
  Number.isSafeInteger(value) ? (value as number) : undefined
const asTime = (value: unknown): number | undefined => asWhole(Date.parse(asLine(value, 40)))

/** Parses a report. Returns a string with the reason if the report cannot be used. */
export const parseReportSummary = (text: string): ReportSummary | string => {
  let report: Fields | undefined
  try {
    report = asRecord(JSON.parse(text.trim()))
  } catch {
    return text.trim() === '' ? 'it is empty' : 'it is not JSON, or is cut off'
  }
  if (report?.['schema'] === undefined) return 'it is not a report of etcd-deploy'
  if (report['schema'] !== REPORT_SCHEMA) return `its schema is not ${REPORT_SCHEMA}`
  const [cluster, operation] = [asLine(report['clusterName']), asLine(report['operation'])]
  const [at, failure] = [asTime(report['startedAt']), report['failure']]
  if (cluster === '') return 'it has no cluster name, because its run did not use a cluster file'
  if (!isOperationName(operation)) return 'its operation is unknown'
  if (at === undefined) return 'it has no start time'
  if (failure !== null && asLine(failure) === '') return 'it has no valid failure field'
  const verdict = asRecord(report['verdict'])
  const plan = asRecord(report['plan'])
  const diagnosis = asRecord(report['diagnosis'])
  const changed =
    report['changed'] === true && OPERATIONS[operationAndMode(operation).operation].reportsChange
  // After a change, the member states from before it are out of date.
  const members = asRows(verdict?.['endpoints'] ?? (changed ? report['lastSeen'] : report['before']))
  const versions = [...new Set(members.map(({ version }) => asLine(version, 20)))].filter(Boolean)
  const warnings = Array.isArray(report['warnings']) ? report['warnings'].slice(0, MAX_WARNINGS) : []
  return {
    cluster,
    operation,
    at,
    runUrl: asLine(report['runUrl']) || undefined,
    // Join the failure's list items into one line.
    failure:
      typeof failure === 'string'
        ? asLine(failure.replace(':\n- ', ': ').replaceAll('\n- ', '; '))
        : undefined,
    changed,
    warnings: warnings.map((warning) => asLine(warning)).filter(Boolean),
    health: verdict && {
      healthy: verdict['healthy'] === true,
      well: members.filter(({ healthy }) => healthy === true).length,
      all: members.length,
    },
    versions: versions.length === 0 ? undefined : versions.slice(0, 9).sort(),
    plan: plan && {
      kind: asLine(plan['kind'], 20),
      summary: asLine(plan['summary']),
      digest: asLine(report['planDigest'], 64),
    },
    causes:
      diagnosis &&
      asRows(diagnosis['findings'])
        .slice(0, MAX_WARNINGS)
        .flatMap(({ cause }) => asLine(cause) || []),
    certificateDays: asWhole(report['certificateDaysLeft']),
    backupAt: newestBackupIn(report, at),
    size: largestDatabase([...asRows(asRecord(report['status'])?.['members']), ...members]),
  }
}

const largestDatabase = (members: readonly Fields[]): ReportSummary['size'] =>
  members
    .map((row) => ({
      bytes: asWhole(row['dbSize']) ?? 0,
      quota: asWhole(row['quota'] ?? row['dbSizeQuota']) ?? 0,
    }))
    .filter(({ bytes }) => bytes > 0)
    .sort((a, b) => b.bytes - a.bytes)[0]

/** Returns the time of the run's own snapshot, or else of the cluster's newest complete snapshot. */
const newestBackupIn = (report: Fields, at: number): ReportSummary['backupAt'] => {
  if (asRecord(report['snapshot'])) return at
  const search = asRecord(asRecord(report['status'])?.['snapshots'])
  if (search?.['hostsRead']) return asTime(asRecord(search['newest'])?.['time']) ?? 'none'
  const listing = asRecord(report['snapshots'])
  if (!listing?.['hostsRead']) return undefined
  const id = asRecord(report['verdict'])?.['clusterId']
  const times = asRows(listing['found'])
    .filter(({ complete, clusterId }) => complete === true && (!id || clusterId === id))
    .flatMap(({ time }) => asTime(time) ?? [])
  return times.length === 0 ? 'none' : times.reduce((a, b) => Math.max(a, b))
}
