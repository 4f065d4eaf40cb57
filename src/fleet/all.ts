/** `--all`: one operation for every cluster of the file. */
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
import type { DescribedCluster } from '../inputs/clusters-file.js'
import { readTextFile } from '../inputs/source.js'
import { inputsWhere, type InputName, type InputProblem, PLANS_FOR, variableOf } from '../inputs/table.js'
import { count, jsonFields } from '../text.js'
import { checkClusters, inWaves } from './check.js'
import { endWithOverview, type FleetEnd, type FleetJob, openFleet, requireNoProblems } from './job.js'
import { makeOverview, sharedSentences, someClusters } from './overview.js'
import { parseReportSummary, type ReportSummary } from './reports.js'
import { type Launcher, type Concurrency, openLauncher } from './side-by-side.js'

export interface AllJob extends FleetJob {
  /** The arguments of Node that start this program. */
  readonly program: readonly string[]
  /** The folder for results, in which each cluster gets a folder of its name; undefined writes none. */
  readonly resultsDir: string | undefined
  /** Asks a question with the answers yes and no. Undefined if there is nobody to ask. */
  readonly confirm: ((question: string) => Promise<boolean>) | undefined
}

const OF_ONE_CLUSTER = inputsWhere(({ oneCluster }) => oneCluster)

/** An operation that may disrupt a cluster needs approval first, and stops at a failed wave. */
const goesByWaves = (word: OperationName): boolean =>
  !isPlanOnly(word) && OPERATIONS[operationAndMode(word).operation].reportsChange

const problemsWithAll = ({ source, commandLine, confirm }: AllJob): readonly InputProblem[] => {
  const problem = (input: string, rule: string, example = '') => ({ input, value: '', rule, example })
  const word = source.read('operation')
  const problems = OF_ONE_CLUSTER.filter((name) => source.given.includes(name)).map((name) =>
    problem(source.variables[name] ?? name, 'is about one cluster, and cannot be used with --all'),
  )
  if (!isOperationName(word)) return [...problems, problem('operation', 'is unknown', 'status')]
  if (NEVER_FOR_ALL.includes(operationAndMode(word).operation))
    problems.push(
      problem('--all', `cannot be used with ${word}; name one cluster`, `etcd-deploy ${word} staging`),
    )
  else if (goesByWaves(word) && !commandLine.yes && confirm === undefined)
    problems.push(
      problem('--all', `asks before ${word} changes anything, and there is no terminal; add --yes`),
    )
  return problems
}

/** The runs of one command so far. */
interface Fleet {
  readonly job: AllJob
  readonly launcher: Launcher
  /** The flags that every run gets. */
  readonly flags: readonly string[]
  readonly summaries: ReportSummary[]
  /** The whole report of each cluster's last run. */
  readonly reports: Map<string, unknown>
  /** Why a cluster is red although no report says so. */
  readonly problems: Map<string, string>
}

/** Runs the operation for every cluster, and ends with their overview. Throws Failure if it cannot begin. */
export const runForAll = async (job: AllJob): Promise<FleetEnd> => {
  const { ci, source, env, startedAt: now } = job
  const refusals = problemsWithAll(job)
  if (refusals.length > 0) requireNoProblems([...source.problems, ...refusals])
  const word = source.read('operation') as OperationName
  // For other operations, an error in one cluster's inputs fails only that cluster.
  const { file, clusters } = openFleet(job, (opened) =>
    goesByWaves(word) ? checkClusters(opened, { env, readFile: readTextFile, now }) : [],
  )
  const handed = handOverInputs(job)
  const launcher = openLauncher(ci, handed.env)
  // We ask for the runs that go by waves. A backup that would ask by itself must not get an answer from us.
  const approved = goesByWaves(word) || job.commandLine.yes ? ['--yes'] : []
  const flags = [...handed.flags, `--config=${file.path}`, '--json', ...approved]
  const fleet: Fleet = { job, launcher, flags, summaries: [], reports: new Map(), problems: new Map() }
  const ordered = inWaves(clusters).flat()
  try {
    if (goesByWaves(word)) await changeWaveByWave(fleet, word, ordered)
    else await runClusters(fleet, word, ordered, { isQuiet: word === 'status' })
  } finally {
    launcher.close()
  }
  const expected = ordered.map(({ name, wave }) => ({ name, wave, problem: fleet.problems.get(name) }))
  const overview = makeOverview(expected, { summaries: fleet.summaries, unreadable: [] }, new Date())
  if (word === 'status')
    for (const warning of sharedSentences(overview.clusters, 'warnings')) ci.warning(warning)
  const end = await ci.group('Overview', () => Promise.resolve(endWithOverview(job, overview)))
  return {
    ...end,
    outputs: { ...end.outputs, changed: String(fleet.summaries.some(({ changed }) => changed)) },
    document: { ...overview, reports: Object.fromEntries(fleet.reports) },
    plansChange: isPlanOnly(word) && fleet.summaries.some(hasWork),
  }
}

const hasWork = ({ plan }: ReportSummary): boolean => plan !== undefined && plan.kind !== 'none'

/** Plans for all, asks once, and then carries out exactly those plans until a cluster fails. */
const changeWaveByWave = async (
  fleet: Fleet,
  word: OperationName,
  clusters: readonly DescribedCluster[],
): Promise<void> => {
  const { ci, commandLine, confirm } = fleet.job
  const planWord = operationName({ ...operationAndMode(word), mode: 'plan' })
  let failed = await runClusters(fleet, planWord, clusters)
  if (failed.length > 0) return ci.info(`Nothing was changed: there is no plan for ${someClusters(failed)}.`)
  const plans = new Map(fleet.summaries.map((summaries) => [summaries.cluster, summaries]))
  await ci.group('The plans', async () => {
    for (const { name, wave } of clusters) ci.info(`wave ${wave}, ${name}: ${plans.get(name)?.plan?.summary}`)
  })
  const changing = new Set(fleet.summaries.filter(hasWork).map(({ cluster }) => cluster))
  const sizes = inWaves(clusters).map((wave) => wave.filter(({ name }) => changing.has(name)).length)
  const atOnce = Math.min(Math.max(...sizes), commandLine.parallel)
  const pace = atOnce > 1 ? `up to ${atOnce} at the same time` : 'wave by wave'
  const question = `Change ${changing.size} of ${count(clusters.length, 'cluster')}, ${pace}?`
  if (changing.size > 0 && !commandLine.yes && !(await confirm?.(question)))
    throw new Failure({ what: `${word} was not approved`, ...NOTHING_CHANGED })
  // A cluster without work is run too: its health check decides whether the next wave starts.
  const approval = (name: string): readonly string[] => [
    `--expect-plan=${plans.get(name)?.plan?.digest ?? ''}`,
  ]
  for (const wave of inWaves(clusters)) {
    if (failed.length === 0) failed = await runClusters(fleet, word, wave, { stopsAtFailure: true, approval })
    else for (const { name } of wave) fleet.problems.set(name, whyNotStarted(fleet, word, failed))
  }
}

const whyNotStarted = ({ launcher }: Fleet, word: OperationName, failed: readonly string[]): string =>
  `${word} was not started, because ${launcher.isCancelled() ? 'the run was cancelled' : `it failed for ${someClusters(failed)}`}`

/** Runs an operation for some clusters side by side. Returns those that failed, else those not started. */
const runClusters = async (
  fleet: Fleet,
  word: OperationName,
  clusters: readonly DescribedCluster[],
  {
    approval,
    ...concurrency
  }: Partial<Concurrency> & { approval?: (name: string) => readonly string[] } = {},
): Promise<readonly string[]> => {
  const { program, resultsDir, commandLine, ci } = fleet.job
  const calls = clusters.map(({ name, wave }) => ({
    title: `${name} (wave ${wave}): ${word}`,
    words: [
      ...program,
      word,
      `--cluster=${name}`,
      ...fleet.flags,
      ...(approval?.(name) ?? []),
      ...(resultsDir === undefined ? [] : [`--results-dir=${join(resultsDir, name)}`]),
    ],
  }))
  const limit = commandLine.parallel
  const ends = await fleet.launcher.run(calls, {
    limit,
    stopsAtFailure: false,
    isQuiet: false,
    ...concurrency,
  })
  const failed = clusters.flatMap(({ name }, index) => {
    const end = ends[index]
    if (end === undefined) return []
    const summaries = parseReportSummary(end.stdout)
    if (typeof summaries !== 'string') {
      fleet.summaries.push(summaries)
      fleet.reports.set(name, jsonFields(end.stdout))
      if (summaries.failure !== undefined) return name
      if (end.fault === undefined) return []
    }
    for (const line of end.log) ci.info(`${name}: ${line}`)
    const why = end.fault ?? `gave a report that cannot be used: ${String(summaries)}`
    fleet.problems.set(name, `${word} ${why}; run it for this cluster alone to see what state that is in`)
    return name
  })
  const left = clusters.filter((_, index) => ends[index] === undefined).map(({ name }) => name)
  for (const name of left) fleet.problems.set(name, whyNotStarted(fleet, word, failed))
  return failed.length > 0 ? failed : left
}

/** Returns the flags and variables by which each run gets the inputs of this one. */
const handOverInputs = ({ commandLine, source, env: ours }: AllJob) => {
  // The runs report to us, in plain text, and not to the CI system.
  const { GITHUB_ACTIONS, GITLAB_CI, DRONE, ...others } = ours
  const env: NodeJS.ProcessEnv = { ...others, NO_COLOR: '1', [PLANS_FOR]: source.read('operation') }
  if (GITHUB_ACTIONS || GITLAB_CI || DRONE) env['CI'] = 'true'
  if (isStartedAtTerminal(ours)) env[AT_TERMINAL] = 'true'
  const flags = [...commandLine.flags].flatMap(([name, values]) => {
    if (name === 'operation' || name === 'config') return []
    if (!values.some(namesStream)) return values.map((value) => `--${name}=${value}`)
    env[variableOf(name)] = source.read(name as InputName)
    // An empty variable would count as not set, and so drop a safeguard without a word.
    return env[variableOf(name)] === '' ? [`--${name}=`] : []
  })
  return { env, flags }
}

/** Checks whether a value names a file that only this process can read: `@<(command)`, `@/dev/stdin`. */
const namesStream = (value: string): boolean =>
  value.startsWith('@/dev/') ||
  (value.startsWith('@') && statSync(value.slice(1), { throwIfNoEntry: false })?.isFIFO() === true)
