/** The operations `clusters` and `overview`, and what `--all` shares with them. */
import { type Ci, isInCi } from '../ci/port.js'
import type { CommandLine } from '../command-line/arguments.js'
import { Failure } from '../failure.js'
import { clusterOfName, openClustersFile } from '../inputs/chosen-cluster.js'
import { type ClustersFile, type DescribedCluster, MAX_PROBLEMS } from '../inputs/clusters-file.js'
import { readTextFile, type Source } from '../inputs/source.js'
import { type InputProblem, renderProblem, invalidInputFacts } from '../inputs/table.js'
import { block, escapeMarkdown, layOut, table } from '../report/markdown.js'
import type { OutputName } from '../report/outputs.js'
import { count } from '../text.js'
import { checkClusters, inWaves, matrixLists } from './check.js'
import {
  MAX_PAGE_BYTES,
  makeOverview,
  type Overview,
  overviewFailure,
  overviewHeadline,
  overviewLines,
  overviewPage,
  someClusters,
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

export interface FleetEnd {
  /** The last line of the log if there is no failure. */
  readonly sentence: string
  readonly failure?: string | undefined
  readonly error?: unknown
  readonly page: string
  readonly outputs?: Partial<Record<OutputName, string>>
  /** What `--json` prints, besides the operation and the failure. */
  readonly document?: object
  readonly hasInvalidInput?: boolean
  /** True if a plan would change something. */
  readonly plansChange?: boolean
}

/** The failure of a run that did not begin, because of its inputs. */
export class InvalidFleetInput extends Failure {}

export const requireNoProblems = (problems: readonly InputProblem[]): void => {
  if (problems.length === 0) return
  const more = problems.length > MAX_PROBLEMS ? [`and ${problems.length - MAX_PROBLEMS} more`] : []
  const each = [...problems.slice(0, MAX_PROBLEMS).map(renderProblem), ...more]
  throw new InvalidFleetInput({ ...invalidInputFacts(problems.length), each })
}

/**
 * Opens the file. Returns it with all its clusters, or with the one that the input `cluster` names. Throws
 * Failure with the problems of the run's inputs, of the file's form, and those that `check` finds.
 */
export const openFleet = (
  { source, env }: FleetJob,
  check: (file: ClustersFile) => readonly InputProblem[] = () => [],
): { readonly file: ClustersFile; readonly clusters: readonly DescribedCluster[] } => {
  const name = source.read('cluster')
  // A request for any cluster always returns a file, even if that file only reports the problem that it is
  // missing.
  const wish = {
    config: source.read('config'),
    cluster: name || 'all',
    hasHosts: false,
    isTerminal: !isInCi(env),
  }
  const file = openClustersFile({ ...wish, env, readFile: readTextFile })!
  const choice = name === '' || file.clusters.length === 0 ? undefined : clusterOfName(file, name)
  const unknown = choice && 'problem' in choice ? [choice.problem] : []
  requireNoProblems([...source.problems, ...unknown, ...file.problems, ...check(file)])
  return { file, clusters: choice && 'cluster' in choice ? [choice.cluster] : file.clusters }
}

/** Runs the operation `clusters`: checks the whole file, and names its clusters wave by wave. */
export const listClusters = (job: FleetJob): FleetEnd => {
  const setting = {
    env: job.env,
    readFile: readTextFile,
    now: job.startedAt,
    warn: (text: string) => job.ci.warning(text),
  }
  const { file, clusters } = openFleet(job, (opened) => checkClusters(opened, setting))
  const waves = inWaves(clusters).map(
    (wave) => [String(wave[0]!.wave), wave.map(({ name }) => name)] as const,
  )
  for (const [number, names] of waves) job.ci.info(`wave ${number}: ${names.join(', ')}`)
  const lists = matrixLists(clusters)
  if (lists.length > waves.length)
    job.ci.notice('a matrix has at most 256 entries, so the output waves has several lists for a larger wave')
  const size = `${count(file.clusters.length, 'cluster')} in ${count(inWaves(file.clusters).length, 'wave')}`
  const sentence = `${file.path} is valid: ${size}`
  const rows = waves.map(([number, names]) => [number, String(names.length), someClusters(names, 25)])
  const document = { clusters: lists.flat(), waves: lists }
  return {
    sentence: `${sentence}. No host was contacted.`,
    page: layOut(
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
export const showOverview = (job: FleetJob): FleetEnd => {
  const { file, clusters } = openFleet(job)
  const folder = job.source.read('reports')
  if (folder === '')
    requireNoProblems([{ input: 'reports', value: '', rule: 'is empty', example: 'reports' }])
  const reports = readReports(folder)
  job.ci.info(
    `Read ${count(reports.summaries.length + reports.unreadable.length, 'report')} below ${folder}.`,
  )
  const known = new Set(file.clusters.map(({ name }) => name))
  const strangers = [...new Set(reports.summaries.map(({ cluster }) => cluster))].filter(
    (name) => !known.has(name),
  )
  if (strangers.length > 0)
    job.ci.warning(`the reports of ${someClusters(strangers)} are left out: ${file.path} has no such cluster`)
  const overview = makeOverview(clusters, reports, job.startedAt)
  return {
    ...endWithOverview(job, overview),
    plansChange: overview.clusters.some(({ drift }) => drift === 'changes'),
  }
}

export const endWithOverview = ({ ci }: FleetJob, overview: Overview): FleetEnd => {
  for (const line of overviewLines(overview)) ci.info(line)
  const error = overviewFailure(overview)
  const failure = error?.message
  const isAllSeen = overview.clusters.every(({ health }) => health?.healthy)
  return {
    sentence: `${overviewHeadline(overview)}.`,
    failure,
    error,
    page: overviewPage(overview),
    outputs: { healthy: failure ? 'false' : isAllSeen ? 'true' : '' },
    document: overview,
  }
}
