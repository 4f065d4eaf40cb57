/** The operations `clusters` and `overview`, and what `--all` shares with them. */
import { type Ci, isInCi } from '../ci/port.js'
import type { CommandLine } from '../command-line/arguments.js'
import { Failure } from '../failure.js'
import { selectCluster, openClustersFile } from '../inputs/chosen-cluster.js'
import { type ClustersFile, type ClusterEntry, MAX_PROBLEMS } from '../inputs/clusters-file.js'
import { readTextFile, type Source } from '../inputs/source.js'
import { type InputProblem, renderProblem, invalidInputFacts } from '../inputs/table.js'
import { block, escapeMarkdown, layOut, table } from '../report/markdown.js'
import type { OutputName } from '../report/outputs.js'
import { count } from '../text.js'
import { checkClusters, groupByWave, matrixLists } from './check.js'
import {
  MAX_PAGE_BYTES,
  makeOverview,
  type Overview,
  overviewFailure,
  overviewHeadline,
  overviewLines,
  overviewPage,
  formatClusterNames,
} from './overview.js'
import { readReports } from './reports.js'

export interface FleetJob {
  readonly ci: Ci
  readonly commandLine: CommandLine
  /** The inputs of the run itself, without those of any cluster. */
  readonly source: Source
  readonly env: NodeJS.ProcessEnv
  readonly startedAt: Date
  readonly redact: (text: string) => string
}

export interface FleetResult {
  /** The last line of the log if there is no failure. */
  readonly finalSentence: string
  readonly failure?: string | undefined
  readonly error?: unknown
  readonly summaryPage: string
  readonly outputs?: Partial<Record<OutputName, string>>
  /** What `--json` prints, besides the operation and the failure. */
  readonly document?: object
  readonly hasInvalidInput?: boolean
  /** True if a plan would change something. */
  readonly plansChange?: boolean
}

/** Invalid inputs prevented the run from starting. */
export class InvalidFleetInput extends Failure {}

export const requireNoProblems = (problems: readonly InputProblem[]): void => {
  if (problems.length === 0) return
  const more = problems.length > MAX_PROBLEMS ? [`and ${problems.length - MAX_PROBLEMS} more`] : []
  const each = [...problems.slice(0, MAX_PROBLEMS).map(renderProblem), ...more]
  throw new InvalidFleetInput({ ...invalidInputFacts(problems.length), each })
}

/**
 * Opens the cluster file. Returns all its clusters, or only the one in the input `cluster`. Throws Failure
 * with the problems of the run's inputs, of the file's structure, and those that `check` finds.
 */
export const openFleet = (
  { source, env }: FleetJob,
  check: (file: ClustersFile) => readonly InputProblem[] = () => [],
): { readonly file: ClustersFile; readonly clusters: readonly ClusterEntry[] } => {
  const name = source.read('cluster')
  // With any cluster name, `openClustersFile` always returns a file, and reports a missing one as a problem.
  const request = {
    config: source.read('config'),
    cluster: name || 'all',
    hasHosts: false,
    isTerminal: !isInCi(env),
  }
  const file = openClustersFile({ ...request, env, readFile: readTextFile })!
  const choice = name === '' || file.clusters.length === 0 ? undefined : selectCluster(file, name)
  const unknown = choice && 'problem' in choice ? [choice.problem] : []
  requireNoProblems([...source.problems, ...unknown, ...file.problems, ...check(file)])
  return { file, clusters: choice && 'cluster' in choice ? [choice.cluster] : file.clusters }
}

/** Runs the operation `clusters`: validates the file, and lists its clusters by wave (their deploy order). */
export const listClusters = (job: FleetJob): FleetResult => {
  const options = {
    env: job.env,
    readFile: readTextFile,
    now: job.startedAt,
    warn: (text: string) => job.ci.warning(text),
  }
  const { file, clusters } = openFleet(job, (opened) => checkClusters(opened, options))
  const waves = groupByWave(clusters).map(
    (wave) => [String(wave[0]!.wave), wave.map(({ name }) => name)] as const,
  )
  for (const [number, names] of waves) job.ci.info(`wave ${number}: ${names.join(', ')}`)
  const lists = matrixLists(clusters)
  if (lists.length > waves.length)
    job.ci.notice('a matrix has at most 256 entries, so the output waves has several lists for a larger wave')
  const size = `${count(file.clusters.length, 'cluster')} in ${count(groupByWave(file.clusters).length, 'wave')}`
  const sentence = `${file.path} is valid: ${size}`
  const rows = waves.map(([number, names]) => [number, String(names.length), formatClusterNames(names, 25)])
  const document = { clusters: lists.flat(), waves: lists }
  return {
    finalSentence: `${sentence}. No host was contacted.`,
    summaryPage: layOut(
      [block(`## ✅ ${escapeMarkdown(sentence)}`), table(['Wave', 'Clusters', 'Names'], rows)],
      MAX_PAGE_BYTES,
    ),
    outputs: { clusters: JSON.stringify(document.clusters), waves: JSON.stringify(lists) },
    document,
  }
}

/**
 * Runs the operation `overview`: evaluates the clusters of the file from the reports in the `reports`
 * directory.
 */
export const showOverview = (job: FleetJob): FleetResult => {
  const { file, clusters } = openFleet(job)
  const directory = job.source.read('reports')
  if (directory === '')
    requireNoProblems([{ input: 'reports', value: '', rule: 'is empty', example: 'reports' }])
  const reports = readReports(directory)
  job.ci.info(
    `Read ${count(reports.summaries.length + reports.unreadable.length, 'report')} below ${directory}.`,
  )
  const known = new Set(file.clusters.map(({ name }) => name))
  const unknownClusters = [...new Set(reports.summaries.map(({ cluster }) => cluster))].filter(
    (name) => !known.has(name),
  )
  if (unknownClusters.length > 0)
    job.ci.warning(
      `the reports of ${formatClusterNames(unknownClusters)} are left out: ${file.path} has no such cluster`,
    )
  const overview = makeOverview(clusters, reports, job.startedAt)
  return {
    ...printOverview(job, overview),
    plansChange: overview.clusters.some(({ drift }) => drift === 'changes'),
  }
}

export const printOverview = ({ ci }: FleetJob, overview: Overview): FleetResult => {
  for (const line of overviewLines(overview)) ci.info(line)
  const error = overviewFailure(overview)
  const failure = error?.message
  const areAllHealthy = overview.clusters.every(({ health }) => health?.healthy)
  return {
    finalSentence: `${overviewHeadline(overview)}.`,
    failure,
    error,
    summaryPage: overviewPage(overview),
    outputs: { healthy: failure ? 'false' : areAllHealthy ? 'true' : '' },
    document: overview,
  }
}
