/** Runs the action as a workflow would, and does what its refusals advise. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type RunResult, start, type StartedRun, type StartOptions } from '../lab/runner.js'
import type { Cluster } from './cluster.js'
import { Harm } from './harm.js'
import { HOSTS, type Texts, type Wanted, withInputs } from './wanted.js'

/** One job of a workflow. */
export interface Job {
  readonly operation: string
  /** Inputs for this job only. */
  readonly inputs?: Texts
  /** If a run that passes is wrong: what its failure must say. */
  readonly mustFail?: RegExp
  /** The job that completes the operation after this one, such as a restore after `destroy`. */
  readonly followedBy?: Job
  /** Done once, before its first run. */
  before?(): Promise<unknown>
  /** Checks whether a run has passed, but reports work that it could not do. After a fault, it is repeated. */
  isPartial?(result: RunResult): boolean
  /** Done after the run that passes. */
  after?(result: RunResult): Promise<unknown>
}

export const DEPLOY: Job = { operation: 'deploy' }

export const WITHOUT_PLAN = ['health', 'status', 'diagnose', 'snapshots']

/** Other jobs than a deploy get only the inputs that their workflows would have. */
const SHARED = /^(?:hosts|ssh-|ca-(?:cert|key)|download-|archive-|snapshot-|service-name|soak|health-|allow-)/

const inputsOf = async (cluster: Cluster, { operation, inputs }: Job): Promise<Texts> => {
  const all = Object.entries(await cluster.inputs())
  const given = ['deploy', 'plan'].includes(operation) ? all : all.filter(([input]) => SHARED.test(input))
  const merged = { ...Object.fromEntries(given), operation, ...inputs }
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== ''))
}

/** No run needs half of this, also on a busy machine and with a fault. */
const LONGEST_RUN_MS = 300_000

/** Starts one run of a job. Its log goes into the chain's folder. Its end throws Harm if it is falsely green or late. */
export const startJob = async (cluster: Cluster, job: Job, more: StartOptions = {}): Promise<StartedRun> => {
  const inputs = await inputsOf(cluster, job)
  const file = join(cluster.folder, `run-${String(++cluster.runs).padStart(3, '0')}-${job.operation}.log`)
  const started = await start(inputs, { ...cluster.ground.options, ...more })
  const shown = Object.entries(inputs).filter(([input]) => !/^(?:ssh-|ca-(?:cert|key)|archive-)/.test(input))
  const limit = setTimeout(() => started.signal('SIGKILL'), LONGEST_RUN_MS)
  const done = started.done.then(async (result) => {
    clearTimeout(limit)
    const log = result.log.split('\n').filter((line) => !line.startsWith('::add-mask::'))
    const end = `exit ${result.exitCode ?? result.signal}`
    await writeFile(file, [JSON.stringify(Object.fromEntries(shown)), ...log, end, ''].join('\n'))
    if (result.exitCode === 0 && job.mustFail) throw new Harm('false-green', job.operation)
    if (result.tookMs >= LONGEST_RUN_MS)
      throw new Harm(
        'endless',
        `${job.operation}, and the members ${(await cluster.serves()) ? 'serve' : 'do not serve'}`,
      )
    return result
  })
  return { ...started, done }
}

export const runJob = async (cluster: Cluster, job: Job): Promise<RunResult> =>
  (await startJob(cluster, job)).done

/** A run that a refusal asks for. docs/report.schema.json describes it. */
interface AdvisedRun {
  readonly set?: Texts
  readonly asBefore?: readonly string[]
  readonly onlyHosts?: readonly string[]
  readonly isFirst?: true
}

const failureOf = ({ report }: RunResult) =>
  (report as { failed?: { kinds?: readonly string[]; advice?: readonly AdvisedRun[] } } | undefined)?.failed

/** Checks whether a run has failed for findings, and not in the middle of its work. */
export const isRefused = (result: RunResult): boolean => (failureOf(result)?.kinds?.length ?? 0) > 0

/** The circumstances of a job. */
export interface Attempt {
  /** True if something was done to the cluster or to an earlier run, so that a run may fail for a while. */
  readonly isShaken: boolean
  /** The workflow before this step. */
  readonly earlier?: Wanted | undefined
  /** The restore that was interrupted, if any. */
  readonly restore?: Job | undefined
}

/** Returns a job with the inputs of these runs. */
const withAdvice = (cluster: Cluster, job: Job, runs: readonly AdvisedRun[], attempt: Attempt): Job => {
  const { earlier = cluster.wanted, restore } = attempt
  const hosts = earlier.members.map((host) => cluster.lineOf(host, earlier)).join('\n')
  const before: Texts = { hosts, ...earlier.inputs, ...restore?.inputs }
  const inputsFor = ({ set, asBefore = [], onlyHosts }: AdvisedRun): Texts => ({
    ...Object.fromEntries(asBefore.map((input) => [input, before[input] ?? ''])),
    ...(onlyHosts && {
      hosts: HOSTS.filter((host) => onlyHosts.includes(cluster.address(host)))
        .map((host) => cluster.lineOf(host))
        .join('\n'),
    }),
    ...set,
  })
  const { operation = job.operation, ...inputs } = Object.assign({}, ...runs.map(inputsFor)) as Texts
  return { ...job, operation, inputs: { ...(operation === job.operation && job.inputs), ...inputs } }
}

/** The inputs that may keep their value because of what is on a host. Every other wish must be granted in the end. */
const MAY_STAY: Texts = {
  'data-owner-unsafe': 'service-user',
  'ca-dir-in-use': 'ca-dir',
  'unit-would-come-back': 'service-name',
}

/**
 * Returns the job with the inputs that a refusal asks for, or undefined if it asks for no new one. A wish that
 * the refusal takes back is given up in the workflow too.
 */
export const asAdvised = (cluster: Cluster, job: Job, result: RunResult): Job | undefined => {
  const runs = (failureOf(result)?.advice ?? []).filter(({ isFirst }) => !isFirst)
  const advised = withAdvice(cluster, job, runs, { isShaken: false })
  const staying = (failureOf(result)?.kinds ?? []).flatMap((kind) => MAY_STAY[kind] ?? [])
  const takenBack = runs
    .flatMap(({ set = {} }) => Object.entries(set))
    .filter(([input]) => staying.includes(input))
  cluster.wanted = withInputs(cluster.wanted, Object.fromEntries(takenBack))
  cluster.hasAdvisedSans ||= runs.some(({ set = {} }) => 'certificate-sans' in set)
  return isDeepStrictEqual(advised.inputs, { ...job.inputs }) ? undefined : advised
}

/** Returns the run that a refusal asks to be made first, if any. */
export const advisedFirst = (result: RunResult): AdvisedRun | undefined =>
  failureOf(result)?.advice?.find(({ isFirst }) => isFirst)

/** After a fault, members need a moment to start, and a lock lasts a minute beyond a cut link. */
const PAUSES_S = [3, 10, 20, 40]

/**
 * Runs a job until it passes, and follows the advice of each refusal. Throws Harm if that leads nowhere.
 * `followed` is the advice that has led to this job: to get it again is to go in a circle.
 */
export const finishJob = async (
  cluster: Cluster,
  given: Job,
  attempt: Attempt,
  followed: readonly AdvisedRun[] = [],
): Promise<void> => {
  const pauses = attempt.isShaken ? [...PAUSES_S] : []
  const detours = [...followed]
  for (let job = given; ;) {
    const result = await runJob(cluster, job)
    if (result.exitCode === 0 && pauses.length > 0 && job.isPartial?.(result)) {
      await sleep(pauses.shift()! * 1000)
      continue
    }
    if (result.exitCode === 0) return void (await job.after?.(result))
    const failure = result.outputs['failure'] ?? result.log.slice(-500)
    const [advised, first] = [asAdvised(cluster, job, result), advisedFirst(result)]
    if (advised) job = advised
    else if (job.mustFail?.test(failure)) return
    else if (first && !detours.some((run) => isDeepStrictEqual(run, first))) {
      detours.push(first)
      const { operation, inputs = {} } = withAdvice(cluster, job, [first], attempt)
      await finishJob(cluster, { operation, inputs }, attempt, detours)
    } else if (pauses.length > 0) await sleep(pauses.shift()! * 1000)
    else throw new Harm('stuck', `${job.operation}: ${failure}`)
  }
}
