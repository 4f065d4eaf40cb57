/** Runs one step of a chain: the operation, its fault, the follow-up runs, and the checks. */
import type { Step } from './chains.js'
import type { Cluster } from './cluster.js'
import { type FaultInjection, runJobWithFault, type FaultName, FAULTS } from './faults.js'
import { acceptChanges, recordForeignFiles } from './foreign-files.js'
import { Violation } from './violations.js'
import { eventually, mirroredReleases, reinstall, removeUnusedTlsFiles, startDependent } from './hosts.js'
import {
  advisedFirst,
  advisedJob,
  followAdvice,
  DEPLOY,
  runUntilDone,
  isRefused,
  type Job,
  runJob,
  WITHOUT_PLAN,
} from './jobs.js'
import { checkEveryMemberAnswered, checkStep, waitUntilServing } from './checkers.js'
import { applicableOperation, fits } from './mix.js'
import { checkStage, readStatus } from './paused-rollout.js'
import { type Operation, type OperationName, OPERATIONS } from './operations.js'
import { isReadOnly, runBesideWriters } from './read-only-runs.js'
import { type Random, seededRandom } from './random.js'
import {
  rollBackTo,
  hasOwnLayout,
  HOSTS,
  isPaused,
  minorOf,
  type DesiredState,
  type Texts,
  withoutPause,
} from './desired-state.js'

/**
 * What actually ran in a step. It can differ from the chain if an operation does not apply to the cluster.
 */
export interface StepRecord {
  operation: OperationName | 'bootstrap'
  /** The cluster's version when the step began. */
  readonly release: string
  also?: OperationName
  fault?: FaultName
  point?: string
  next?: Step['next']
  /** Set if the step began on a paused rollout. */
  isPaused?: true
  runs: number
  seconds: number
}

/** The host's rollback timer runs for `health-timeout` plus a minute. */
const ROLLBACK_MS = 150_000

const fitsCluster = ({ desired, lab }: Cluster, name: OperationName): boolean =>
  fits(name, desired, mirroredReleases(lab))

/**
 * Runs the plan of a job, if it has one. If the job should pass, the plan must pass or advise another run
 * first.
 */
const planFirst = async (cluster: Cluster, { operation, inputs = {}, mustFail }: Job): Promise<void> => {
  if (mustFail || WITHOUT_PLAN.includes(operation)) return
  let plan: Job | undefined = { operation: operation === 'deploy' ? 'plan' : `plan-${operation}`, inputs }
  while (plan) {
    const result = await runJob(cluster, plan)
    if (result.exitCode === 0 || advisedFirst(result)) return
    plan = followAdvice(cluster, plan, result)
    if (!plan) throw new Violation('stuck', `plan of ${operation}: ${result.outputs['failure']}`)
  }
}

/**
 * Runs a job with its fault. If the job is refused before the fault, follows the advice and tries once more, so
 * that a refusal, such as that of a stage after a crash, does not cost the step its fault.
 */
const runWithFaultAndAdvice = async (
  cluster: Cluster,
  job: Job,
  injection: FaultInjection,
  earlier: DesiredState,
) => {
  const faulted = await runJobWithFault(cluster, job, injection)
  if (faulted.point !== undefined) return { job, ...faulted }
  const [advised, first] = [followAdvice(cluster, job, faulted.result), advisedFirst(faulted.result)]
  if (advised) return { job: advised, ...(await runJobWithFault(cluster, advised, injection)) }
  if (!first || job.mustFail) return { job, ...faulted }
  const context = { isDisrupted: false, earlier }
  await runUntilDone(cluster, advisedJob(cluster, job, first, context), context, [first])
  return { job, ...(await runJobWithFault(cluster, job, injection)) }
}

/**
 * Runs the jobs of another operation after an interruption. They may be refused, but must cause no damage.
 */
const tryOtherOperation = async (
  cluster: Cluster,
  name: OperationName,
  random: Random,
): Promise<Job | undefined> => {
  for (const job of await OPERATIONS[name].begin(cluster, random)) {
    if (job.operation === 'deploy') return undefined
    await job.before?.()
    const result = await runJob(cluster, job)
    if (result.exitCode !== 0 && !job.mustFail) return job.operation === 'restore' ? job : undefined
    await job.after?.(result)
  }
  return undefined
}

/** Returns the operations that a step has run so far. */
const operationsIn = ({ operation, also, next }: StepRecord): readonly Operation[] =>
  [operation, also, next].flatMap((name) => OPERATIONS[name as OperationName] ?? [])

interface StepContext {
  readonly step: Step
  readonly record: StepRecord
  /** The workflow before the step. */
  readonly earlier: DesiredState
}

/** Returns what can follow the interruption of an operation. */
const chooseFollowUp = async (
  cluster: Cluster,
  { step: { next }, record, earlier }: StepContext,
  mayBeUpgraded: boolean,
): Promise<Step['next']> => {
  const allowed = operationsIn(record).map(({ allows }) => allows)
  if (next === 'same' || allowed.includes(undefined)) return 'same'
  if (next === 'back') return allowed.includes('others') || mayBeUpgraded ? 'same' : next
  // A run goes back by at most one minor version.
  const hasLowerMinor = minorOf(cluster.desired.inputs['version']!) < minorOf(earlier.inputs['version']!)
  if (next === 'downgrade' && hasLowerMinor) return 'same'
  // A second member that is down would cost the quorum.
  const isSafe = next !== 'lost-disk' || (cluster.desired.leaving.length === 0 && (await cluster.serves()))
  // A backup or a new restore must know which cluster it works on.
  const isClusterKnown = record.operation !== 'restore' || !['backup', 'restore', 'lost-disk'].includes(next)
  return isSafe && isClusterKnown && fitsCluster(cluster, next) ? next : 'same'
}

/** Runs the last job of an operation with a fault, and then the runs that complete the step. */
const runInterruptedJob = async (cluster: Cluster, context: StepContext, first: Job): Promise<void> => {
  const { step, record, earlier } = context
  const injection = { name: step.fault!, random: seededRandom(step.seed), point: step.point }
  const wasPaused = isPaused(cluster.desired)
  const { job, result, point } = await runWithFaultAndAdvice(cluster, first, injection, earlier)
  if (point !== undefined) Object.assign(record, { fault: step.fault, point })
  const isDisrupted = point !== undefined
  if (result.exitCode === 0 && isDisrupted && job.isPartial?.(result))
    return runUntilDone(cluster, job, { isDisrupted, earlier })
  if (result.exitCode === 0) return void (await job.after?.(result))
  if (job.mustFail && isDisrupted) {
    const isRunnerGone = record.fault === 'killed' || record.fault === 'cancelled'
    if (isRunnerGone && !(await eventually(() => cluster.serves(), ROLLBACK_MS)))
      throw new Violation('revert', point)
    return
  }
  // Without a fault, a run may fail only with a refusal, which has advice.
  const failure = result.outputs['failure'] ?? ''
  if (job.mustFail?.test(failure)) return
  if (!isDisrupted && !isRefused(result)) throw new Violation('stuck', `${job.operation}: ${failure}`)
  if (!isDisrupted) return runUntilDone(cluster, job, { isDisrupted, earlier })
  // Advice may have completed the upgrade, by removing `stop-after` from this job or from one before it.
  const mayBeUpgraded = job.inputs?.['stop-after'] === '' || (wasPaused && !isPaused(cluster.desired))
  const next = (record.next = await chooseFollowUp(cluster, context, mayBeUpgraded))
  if (next === 'same') return runUntilDone(cluster, job, { isDisrupted, earlier })
  if (next === 'back') cluster.desired = rollBackTo(earlier, cluster.desired)
  const failed =
    next === 'back' ? undefined : await tryOtherOperation(cluster, next, seededRandom(`${step.seed} next`))
  await runUntilDone(cluster, DEPLOY, {
    isDisrupted,
    earlier,
    restore: failed ?? (job.operation === 'restore' ? job : undefined),
  })
}

const runWithoutFault = (cluster: Cluster, job: Job, earlier: DesiredState): Promise<void> => {
  const run = () => runUntilDone(cluster, job, { isDisrupted: false, earlier })
  return isReadOnly(job.operation) && !job.mustFail ? runBesideWriters(cluster, job.operation, run) : run()
}

/**
 * Runs a plan and one of the scheduled checks beside writers, and returns the plan's outputs. The check may
 * fail, because it reports what the step's fault has left in the journals, but it must reach every member.
 */
const planAndCheck = async (cluster: Cluster, random: Random): Promise<Texts> => {
  const run = (operation: string) =>
    runBesideWriters(cluster, operation, () => runJob(cluster, { operation }))
  const { outputs } = await run('plan')
  const check = random.pick('check', ['health', 'health', 'status', 'diagnose'])
  checkEveryMemberAnswered(check, await run(check), cluster.desired.members.length)
  return outputs
}

/** Returns the hosts that `stop-after` holds back. If none is left, removes that input from the workflow. */
const checkPausedRollout = async (
  cluster: Cluster,
  planOutputs: Texts,
  changesHosts: boolean,
): Promise<readonly number[]> => {
  const { desired } = cluster
  if (!isPaused(desired)) return []
  const statuses = await Promise.all(desired.members.map((host) => readStatus(cluster, host)))
  const remaining = JSON.parse(planOutputs['remaining']!) as readonly string[]
  const heldBack = checkStage(desired, statuses, { remaining, changesHosts })
  if (heldBack.length === 0) cluster.desired = withoutPause(desired)
  return heldBack
}

/** Runs a step, and records its progress in `record`. Throws a Violation. */
export const runStep = async (cluster: Cluster, step: Step, record: StepRecord): Promise<void> => {
  const [earlier, random] = [cluster.desired, seededRandom(step.seed)]
  record.operation = applicableOperation(step, earlier, mirroredReleases(cluster.lab))
  if (isPaused(earlier)) record.isPaused = true
  const operation = OPERATIONS[record.operation]
  const jobs = await operation.begin(cluster, random)
  if (step.also && step.also !== record.operation && fitsCluster(cluster, step.also))
    await OPERATIONS[(record.also = step.also)].begin(cluster, seededRandom(`${step.seed} also`))
  const [last, { leaving: marked }] = [jobs.at(-1)!, cluster.desired]
  for (const job of jobs) {
    await job.before?.()
    if (job === last && random.fraction('plan') < 1 / 3) await planFirst(cluster, job)
    if (job === last && step.fault) await runInterruptedJob(cluster, { step, record, earlier }, job)
    else await runWithoutFault(cluster, job, earlier)
  }
  const isDisrupted = record.fault !== undefined
  if (last.followedBy) {
    await last.followedBy.before?.()
    await runUntilDone(cluster, last.followedBy, { isDisrupted })
  }
  const faultHitMembers = record.fault !== undefined && FAULTS[record.fault].hitsMembers
  // A successful deploy leaves nothing to do. If a fault came after its last check, the members recover on
  // their own. The first deploy of an adopted cluster may have extra work, such as installing etcdutl.
  const isDone =
    last.operation === 'deploy'
      ? !last.mustFail
      : !isDisrupted && !operation.hitsMembers && !cluster.isNewlyAdopted
  cluster.isNewlyAdopted = false
  // This deploy also removes the address of a removed member from the certificates.
  if (!isDone || cluster.hasAdvisedSans) await runUntilDone(cluster, DEPLOY, { isDisrupted })
  cluster.hasAdvisedSans = false
  await waitUntilServing(cluster)
  const outputs = await planAndCheck(cluster, random)
  if (outputs['plan-kind'] !== 'none')
    throw new Violation('job-done', outputs['failure'] || `the next plan is: ${outputs['plan-summary']}`)

  const { members } = cluster.desired
  const staying = members.filter((host) => earlier.members.includes(host) && !marked.includes(host))
  const hasAccident = operationsIn(record).some(({ hitsMembers }) => hitsMembers)
  const isUndisturbed = !faultHitMembers && !hasAccident
  const changesHosts = operationsIn(record).some(({ inputs }) => inputs?.includes('hosts'))
  // A member may have been removed before its line in `hosts` was restored, and a full disk can corrupt data.
  const losesData = operationsIn(record).some(({ hitsMembers, keepsData }) => hitsMembers && !keepsData)
  const mayReplace = losesData || record.fault === 'disk-full' || changesHosts
  const keepsUnits = isUndisturbed || (record.operation === 'restore' && !faultHitMembers)
  await checkStep(cluster, {
    steady: isUndisturbed ? staying : [],
    withDependent: keepsUnits ? staying : [],
    kept: mayReplace ? [] : staying,
    heldBack: await checkPausedRollout(cluster, outputs, changesHosts),
  })
  // Another tool's files remain on a removed host, and the action does not update them, so reinstall the
  // host.
  const { leaving } = cluster.desired
  if (!hasOwnLayout(earlier) && leaving.length > 0) {
    await reinstall(cluster.lab, leaving)
    await recordForeignFiles(cluster, leaving)
  }
  if (operationsIn(record).some(({ inputs }) => inputs?.includes('ca-cert')))
    await Promise.all(
      HOSTS.map(async (host) => acceptChanges(cluster, host, await removeUnusedTlsFiles(cluster.lab, host))),
    )
  cluster.desired = { ...cluster.desired, leaving: [] }
  await Promise.all(members.map((host) => startDependent(cluster.lab, host, cluster.service)))
}
