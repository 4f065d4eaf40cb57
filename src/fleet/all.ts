/** `--all`: runs one operation for every cluster in the cluster file. Changes go in waves, lowest first. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import {
  isOperationName,
  isPlanOnly,
  operationAndMode,
  operationName,
  type OperationName,
  OPERATIONS,
} from '../cluster/operations.js'
import { AT_TERMINAL, isStartedAtTerminal } from '../ci/port.js'
import { NEVER_FOR_ALL } from '../command-line/arguments.js'
import { Failure, NOTHING_CHANGED } from '../failure.js'
import type { ClusterEntry } from '../inputs/clusters-file.js'
import { readTextFile } from '../inputs/source.js'
import {
  inputsWhere,
  type InputName,
  type InputProblem,
  PLANNED_OPERATION_VARIABLE,
  variableOf,
} from '../inputs/table.js'
import { count, jsonFields } from '../text.js'
import { checkClusters, groupByWave } from './check.js'
import { printOverview, type FleetResult, type FleetJob, openFleet, requireNoProblems } from './job.js'
import { makeOverview, groupedMessages, formatClusterNames } from './overview.js'
import { parseReportSummary, type ReportSummary } from './reports.js'
import { type Launcher, type Concurrency, openLauncher } from './launcher.js'

export interface AllJob extends FleetJob {
  /** The arguments with which Node.js starts this program. */
  readonly program: readonly string[]
  /** Each cluster writes its results to a subdirectory of this one. If undefined, none are written. */
  readonly resultsDir: string | undefined
  /** Asks a yes or no question. Undefined if there is no terminal. */
  readonly confirm: ((question: string) => Promise<boolean>) | undefined
}

const SINGLE_CLUSTER_INPUTS = inputsWhere(({ isClusterSpecific }) => isClusterSpecific)

/** An operation that may disrupt a cluster needs approval first, and stops at a failed wave. */
const runsInWaves = (operation: OperationName): boolean =>
  !isPlanOnly(operation) && OPERATIONS[operationAndMode(operation).operation].reportsChange

const problemsWithAll = ({ source, commandLine, confirm }: AllJob): readonly InputProblem[] => {
  const problem = (input: string, rule: string, example = '') => ({ input, value: '', rule, example })
  const operation = source.read('operation')
  const problems = SINGLE_CLUSTER_INPUTS.filter((name) => source.setByInvocation.includes(name)).map((name) =>
    problem(source.variables[name] ?? name, 'is about one cluster, and cannot be used with --all'),
  )
  if (!isOperationName(operation)) return [...problems, problem('operation', 'is unknown', 'status')]
  if (NEVER_FOR_ALL.includes(operationAndMode(operation).operation))
    problems.push(
      problem(
        '--all',
        `cannot be used with ${operation}; name one cluster`,
        `etcd-deploy ${operation} staging`,
      ),
    )
  else if (runsInWaves(operation) && !commandLine.yes && confirm === undefined)
    problems.push(
      problem('--all', `asks before ${operation} changes anything, and there is no terminal; add --yes`),
    )
  return problems
}

/** The state of an `--all` run, which starts child runs. */
interface Fleet {
  readonly job: AllJob
  readonly launcher: Launcher
  /** The flags that every child run gets. */
  readonly flags: readonly string[]
  readonly summaries: ReportSummary[]
  /** The whole report of each cluster's last run. */
  readonly reports: Map<string, unknown>
  /** By cluster, a failure that is in no report, such as a child run that crashed or never started. */
  readonly problems: Map<string, string>
}

/** Runs the operation for every cluster, and prints the overview. Throws Failure if it cannot start. */
export const runForAll = async (job: AllJob): Promise<FleetResult> => {
  const { ci, source, env, startedAt: now } = job
  const refusals = problemsWithAll(job)
  if (refusals.length > 0) requireNoProblems([...source.problems, ...refusals])
  const operation = source.read('operation') as OperationName
  // For other operations, an error in one cluster's inputs fails only that cluster.
  const { file, clusters } = openFleet(job, (opened) =>
    runsInWaves(operation) ? checkClusters(opened, { env, readFile: readTextFile, now }) : [],
  )
  const forwarded = forwardInputs(job)
  const launcher = openLauncher(ci, forwarded.env)
  // This process asks once for all waves. A backup has its own prompt, so it gets `--yes` only from the user.
  const yesFlag = runsInWaves(operation) || job.commandLine.yes ? ['--yes'] : []
  const flags = [...forwarded.flags, `--config=${file.path}`, '--json', ...yesFlag]
  const fleet: Fleet = { job, launcher, flags, summaries: [], reports: new Map(), problems: new Map() }
  const ordered = groupByWave(clusters).flat()
  try {
    if (runsInWaves(operation)) await changeWaveByWave(fleet, operation, ordered)
    else await runClusters(fleet, operation, ordered, { isQuiet: operation === 'status' })
  } finally {
    launcher.close()
  }
  const expected = ordered.map(({ name, wave }) => ({ name, wave, problem: fleet.problems.get(name) }))
  const overview = makeOverview(expected, { summaries: fleet.summaries, unreadable: [] }, new Date())
  if (operation === 'status')
    for (const warning of groupedMessages(overview.clusters, 'warnings')) ci.warning(warning)
  const result = await ci.group('Overview', () => Promise.resolve(printOverview(job, overview)))
  return {
    ...result,
    outputs: { ...result.outputs, changed: String(fleet.summaries.some(({ changed }) => changed)) },
    document: { ...overview, reports: Object.fromEntries(fleet.reports) },
    plansChange: isPlanOnly(operation) && fleet.summaries.some(hasWork),
  }
}

const hasWork = ({ plan }: ReportSummary): boolean => plan !== undefined && plan.kind !== 'none'

/** Plans every cluster, asks once, and then applies exactly those plans until a cluster fails. */
const changeWaveByWave = async (
  fleet: Fleet,
  operation: OperationName,
  clusters: readonly ClusterEntry[],
): Promise<void> => {
  const { ci, commandLine, confirm } = fleet.job
  const planOperation = operationName({ ...operationAndMode(operation), mode: 'plan' })
  let failed = await runClusters(fleet, planOperation, clusters)
  if (failed.length > 0)
    return ci.info(`Nothing was changed: there is no plan for ${formatClusterNames(failed)}.`)
  const plans = new Map(fleet.summaries.map((summaries) => [summaries.cluster, summaries]))
  await ci.group('The plans', async () => {
    for (const { name, wave } of clusters) ci.info(`wave ${wave}, ${name}: ${plans.get(name)?.plan?.summary}`)
  })
  const clustersToChange = new Set(fleet.summaries.filter(hasWork).map(({ cluster }) => cluster))
  const changesPerWave = groupByWave(clusters).map(
    (wave) => wave.filter(({ name }) => clustersToChange.has(name)).length,
  )
  const atOnce = Math.min(Math.max(...changesPerWave), commandLine.parallel)
  const pace = atOnce > 1 ? `up to ${atOnce} at the same time` : 'wave by wave'
  const question = `Change ${clustersToChange.size} of ${count(clusters.length, 'cluster')}, ${pace}?`
  if (clustersToChange.size > 0 && !commandLine.yes && !(await confirm?.(question)))
    throw new Failure({ what: `${operation} was not approved`, ...NOTHING_CHANGED })
  // A cluster without work is run too: its health check decides whether the next wave starts.
  const approval = (name: string): readonly string[] => [
    `--expect-plan=${plans.get(name)?.plan?.digest ?? ''}`,
  ]
  for (const wave of groupByWave(clusters)) {
    if (failed.length === 0)
      failed = await runClusters(fleet, operation, wave, { stopsAtFailure: true, approval })
    else for (const { name } of wave) fleet.problems.set(name, whyNotStarted(fleet, operation, failed))
  }
}

const whyNotStarted = ({ launcher }: Fleet, operation: OperationName, failed: readonly string[]): string =>
  `${operation} was not started, because ${launcher.isCancelled() ? 'the run was cancelled' : `it failed for ${formatClusterNames(failed)}`}`

/** Runs an operation for clusters in parallel. Returns those that failed, or else those not started. */
const runClusters = async (
  fleet: Fleet,
  operation: OperationName,
  clusters: readonly ClusterEntry[],
  {
    approval,
    ...concurrency
  }: Partial<Concurrency> & { approval?: (name: string) => readonly string[] } = {},
): Promise<readonly string[]> => {
  const { program, resultsDir, commandLine, ci } = fleet.job
  const calls = clusters.map(({ name, wave }) => ({
    title: `${name} (wave ${wave}): ${operation}`,
    args: [
      ...program,
      operation,
      `--cluster=${name}`,
      ...fleet.flags,
      ...(approval?.(name) ?? []),
      ...(resultsDir === undefined ? [] : [`--results-dir=${join(resultsDir, name)}`]),
    ],
  }))
  const limit = commandLine.parallel
  const results = await fleet.launcher.run(calls, {
    limit,
    stopsAtFailure: false,
    isQuiet: false,
    ...concurrency,
  })
  const failed = clusters.flatMap(({ name }, index) => {
    const result = results[index]
    if (result === undefined) return []
    const summary = parseReportSummary(result.stdout)
    if (typeof summary !== 'string') {
      fleet.summaries.push(summary)
      fleet.reports.set(name, jsonFields(result.stdout))
      if (summary.failure !== undefined) return name
      if (result.exitProblem === undefined) return []
    }
    for (const line of result.log) ci.info(`${name}: ${line}`)
    const why = result.exitProblem ?? `gave a report that cannot be used: ${String(summary)}`
    fleet.problems.set(
      name,
      `${operation} ${why}; run it for this cluster alone to see what state that is in`,
    )
    return name
  })
  const notStarted = clusters.filter((_, index) => results[index] === undefined).map(({ name }) => name)
  for (const name of notStarted) fleet.problems.set(name, whyNotStarted(fleet, operation, failed))
  return failed.length > 0 ? failed : notStarted
}

/** Returns the flags and variables that pass this run's inputs to the child runs. */
const forwardInputs = ({ commandLine, source, env: parentEnv }: AllJob) => {
  // Child runs log plain text to this process, and must not write to the CI system.
  const { GITHUB_ACTIONS, GITLAB_CI, DRONE, ...others } = parentEnv
  const env: NodeJS.ProcessEnv = {
    ...others,
    NO_COLOR: '1',
    [PLANNED_OPERATION_VARIABLE]: source.read('operation'),
  }
  if (GITHUB_ACTIONS || GITLAB_CI || DRONE) env['CI'] = 'true'
  if (isStartedAtTerminal(parentEnv)) env[AT_TERMINAL] = 'true'
  const flags = [...commandLine.flags].flatMap(([name, values]) => {
    if (name === 'operation' || name === 'config') return []
    if (!values.some(isStreamPath)) return values.map((value) => `--${name}=${value}`)
    env[variableOf(name)] = source.read(name as InputName)
    // An empty variable is treated as not set, which would silently disable a safeguard.
    return env[variableOf(name)] === '' ? [`--${name}=`] : []
  })
  return { env, flags }
}

/** Checks whether a value names a file that only this process can read: `@<(command)`, `@/dev/stdin`. */
const isStreamPath = (value: string): boolean =>
  value.startsWith('@/dev/') ||
  (value.startsWith('@') && statSync(value.slice(1), { throwIfNoEntry: false })?.isFIFO() === true)
