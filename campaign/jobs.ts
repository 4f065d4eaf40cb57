/** Runs the action as a workflow would, and follows the advice of refused runs. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type RunResult, shownLog, start, type StartedRun, type StartOptions } from '../lab/runner.js'
import type { Cluster } from './cluster.js'
import { Violation } from './violations.js'
import {
  clusterVersion,
  HOSTS,
  isPaused,
  type Texts,
  type DesiredState,
  withInputs,
  withoutPause,
} from './desired-state.js'
import { checkNotFinal, readAvailableStatuses } from './paused-rollout.js'

/** One job of a workflow. */
export interface Job {
  readonly operation: string
  /** Inputs for this job only. */
  readonly inputs?: Texts
  /** Set if the run must fail: the pattern that its failure must match. */
  readonly mustFail?: RegExp
  /** The job that completes the operation after this one, such as a restore after `destroy`. */
  readonly followedBy?: Job
  /** Called once, before the job's first run. */
  before?(): Promise<unknown>
  /** Checks whether a run succeeded but reports unfinished work. After a fault, such a run is repeated. */
  isPartial?(result: RunResult): boolean
  /** Called after the successful run. */
  after?(result: RunResult): Promise<unknown>
}

export const DEPLOY: Job = { operation: 'deploy' }

export const WITHOUT_PLAN = ['health', 'status', 'diagnose', 'snapshots']

/** The inputs that jobs other than a deploy get, as they would in a real workflow. */
const SHARED_INPUTS =
  /^(?:hosts|ssh-|ca-(?:cert|key)|download-|archive-|snapshot-|service-name|soak|health-|allow-)/

const jobInputs = async (cluster: Cluster, { operation, inputs }: Job): Promise<Texts> => {
  const all = Object.entries(await cluster.inputs())
  const given = ['deploy', 'plan'].includes(operation)
    ? all
    : all.filter(([input]) => SHARED_INPUTS.test(input))
  const merged: Record<string, string> = { ...Object.fromEntries(given), operation, ...inputs }
  for (const input of cluster.context.rejectsNone ? ['etcd-args', 'systemd-settings'] : [])
    if (merged[input] === 'none') delete merged[input]
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== ''))
}

/** More than twice the longest run, even on a busy machine and with a fault. */
const LONGEST_RUN_MS = 300_000

/**
 * Starts one run of a job, logging to the chain's directory. Throws a Violation if the run passes wrongly or
 * times out.
 */
export const startJob = async (cluster: Cluster, job: Job, more: StartOptions = {}): Promise<StartedRun> => {
  const inputs = await jobInputs(cluster, job)
  const mayUpgrade = ['deploy', 'restore'].includes(job.operation)
  // If advice has led to a run with the new version and no limit, the rollout is no longer paused.
  if (mayUpgrade && inputs['version'] === cluster.desired.inputs['version'] && !inputs['stop-after'])
    cluster.desired = withoutPause(cluster.desired)
  const file = join(cluster.dir, `run-${String(++cluster.runs).padStart(3, '0')}-${job.operation}.log`)
  const started = await start(inputs, { ...cluster.context.options, ...more })
  const shown = Object.entries(inputs).filter(
    ([input]) => !/^(?:ssh-|ca-(?:cert|key)|client-(?:cert|key)|archive-)/.test(input),
  )
  const limit = setTimeout(() => started.signal('SIGKILL'), LONGEST_RUN_MS)
  const done = started.done.then(async (result) => {
    clearTimeout(limit)
    const end = `exit ${result.exitCode ?? result.signal}`
    await writeFile(file, [JSON.stringify(Object.fromEntries(shown)), shownLog(result), end, ''].join('\n'))
    if (result.exitCode === 0 && job.mustFail) throw new Violation('false-green', job.operation)
    if (result.tookMs >= LONGEST_RUN_MS)
      throw new Violation(
        'endless',
        `${job.operation}, and the members ${(await cluster.serves()) ? 'serve' : 'do not serve'}`,
      )
    // A later run of the step may end the pause, and would hide that this one has completed the upgrade.
    if (mayUpgrade && isPaused(cluster.desired))
      checkNotFinal(cluster.desired, await readAvailableStatuses(cluster))
    return result
  })
  return { ...started, done }
}

export const runJob = async (cluster: Cluster, job: Job): Promise<RunResult> =>
  (await startJob(cluster, job)).done

/** A run that a refusal advises. docs/report.schema.json describes it. */
interface AdvisedRun {
  readonly set?: Texts
  readonly asBefore?: readonly string[]
  readonly onlyHosts?: readonly string[]
  readonly isFirst?: true
}

const failureOf = ({ report }: RunResult) =>
  (report as { failed?: { kinds?: readonly string[]; advice?: readonly AdvisedRun[] } } | undefined)?.failed

/** Checks whether a run was refused, as opposed to failing partway through. */
export const isRefused = (result: RunResult): boolean => (failureOf(result)?.kinds?.length ?? 0) > 0

/** The circumstances of a job. */
export interface JobContext {
  /** True if the cluster or an earlier run was disrupted, so that runs may fail temporarily. */
  readonly isDisrupted: boolean
  /** The workflow before this step. */
  readonly earlier?: DesiredState | undefined
  /** The restore that was interrupted, if any. */
  readonly restore?: Job | undefined
}

/** Returns the job with the inputs of the advised runs. */
const withAdvice = (cluster: Cluster, job: Job, runs: readonly AdvisedRun[], context: JobContext): Job => {
  const { earlier = cluster.desired, restore } = context
  const hosts = earlier.members.map((host) => cluster.hostLine(host, earlier)).join('\n')
  const before: Texts = { hosts, ...earlier.inputs, ...restore?.inputs, version: clusterVersion(earlier) }
  const inputsFor = ({ set, asBefore = [], onlyHosts }: AdvisedRun): Texts => ({
    ...Object.fromEntries(asBefore.map((input) => [input, before[input] ?? ''])),
    ...(onlyHosts && {
      hosts: HOSTS.filter((host) => onlyHosts.includes(cluster.address(host)))
        .map((host) => cluster.hostLine(host))
        .join('\n'),
    }),
    ...set,
  })
  const { operation = job.operation, ...inputs } = Object.assign({}, ...runs.map(inputsFor)) as Texts
  return { ...job, operation, inputs: { ...(operation === job.operation && job.inputs), ...inputs } }
}

/** The inputs that a host's state may prevent from changing. Every other change must succeed eventually. */
const BLOCKED_INPUT_BY_FINDING: Texts = {
  'data-owner-unsafe': 'service-user',
  'ca-dir-in-use': 'ca-dir',
  'unit-would-come-back': 'service-name',
}

/**
 * Returns the job with the inputs that a refusal advises, or undefined if it advises nothing new. If the
 * advice is to drop a requested change, it is also removed from the workflow.
 */
export const followAdvice = (cluster: Cluster, job: Job, result: RunResult): Job | undefined => {
  const runs = (failureOf(result)?.advice ?? []).filter(({ isFirst }) => !isFirst)
  const advised = withAdvice(cluster, job, runs, { isDisrupted: false })
  const blocked = (failureOf(result)?.kinds ?? []).flatMap((kind) => BLOCKED_INPUT_BY_FINDING[kind] ?? [])
  const withdrawn = runs
    .flatMap(({ set = {} }) => Object.entries(set))
    .filter(([input]) => blocked.includes(input))
  cluster.desired = withInputs(cluster.desired, Object.fromEntries(withdrawn))
  cluster.hasAdvisedSans ||= runs.some(({ set = {} }) => 'certificate-sans' in set)
  return isDeepStrictEqual(advised.inputs, { ...job.inputs }) ? undefined : advised
}

/** Returns the run that a refusal advises doing first, if any. */
export const advisedFirst = (result: RunResult): AdvisedRun | undefined =>
  failureOf(result)?.advice?.find(({ isFirst }) => isFirst)

/** Returns the job for a run that the refusal of `refused` advises doing first. */
export const advisedJob = (cluster: Cluster, refused: Job, run: AdvisedRun, context: JobContext): Job => {
  const { operation, inputs = {} } = withAdvice(cluster, refused, [run], context)
  return { operation, inputs }
}

/**
 * Retry delays. After a fault, members need time to start, and a lock outlives a lost connection by a minute.
 */
const RETRY_DELAYS_S = [3, 10, 20, 40]

/**
 * Runs a job until it passes, following the advice of each refusal. Throws a Violation if it cannot succeed.
 * `followed` is the advice that led to this job: receiving it again means that the advice is circular.
 */
export const runUntilDone = async (
  cluster: Cluster,
  given: Job,
  context: JobContext,
  followed: readonly AdvisedRun[] = [],
): Promise<void> => {
  const pauses = context.isDisrupted ? [...RETRY_DELAYS_S] : []
  const detours = [...followed]
  for (let job = given; ;) {
    const result = await runJob(cluster, job)
    if (result.exitCode === 0 && pauses.length > 0 && job.isPartial?.(result)) {
      await sleep(pauses.shift()! * 1000)
      continue
    }
    if (result.exitCode === 0) return void (await job.after?.(result))
    const failure = result.outputs['failure'] ?? result.log.slice(-500)
    const [advised, first] = [followAdvice(cluster, job, result), advisedFirst(result)]
    if (advised) job = advised
    else if (job.mustFail?.test(failure)) return
    else if (first && !detours.some((run) => isDeepStrictEqual(run, first))) {
      detours.push(first)
      await runUntilDone(cluster, advisedJob(cluster, job, first, context), context, detours)
    } else if (pauses.length > 0) await sleep(pauses.shift()! * 1000)
    else throw new Violation('stuck', `${job.operation}: ${failure}`)
  }
}
