/** Runs one step of a chain: the operation, its fault, the follow-up runs, and the checks. */
import type { Step } from './chains.js'
import type { Cluster } from './cluster.js'
import { type Disturbance, disturbJob, type FaultName, FAULTS } from './faults.js'
import { Harm } from './violations.js'
import { eventually, reinstall, startDependent } from './hosts.js'
import {
  advisedFirst,
  asAdvised,
  DEPLOY,
  finishJob,
  isRefused,
  type Job,
  runJob,
  WITHOUT_PLAN,
} from './jobs.js'
import { judgeService, judgeStep } from './checkers.js'
import { type Operation, type OperationName, OPERATIONS } from './operations.js'
import { type Random, randomOf } from './random.js'
import { backTo, hasOwnLayout, HOSTS, type Wanted } from './desired-state.js'

/**
 * What actually ran in a step. It can differ from the chain if an operation does not apply to the cluster.
 */
export interface Played {
  operation: OperationName | 'bootstrap'
  also?: OperationName
  fault?: FaultName
  point?: string
  next?: Step['next']
  runs: number
  seconds: number
}

/** The host's rollback timer runs for `health-timeout` plus a minute. */
const REVERT_MS = 150_000

const fits = (cluster: Cluster, name: OperationName): boolean => OPERATIONS[name].fits?.(cluster) ?? true

/** Returns the operation if it applies to the cluster, or else one that makes more operations applicable. */
const fitting = (cluster: Cluster, name: OperationName): OperationName => {
  const { length } = cluster.wanted.members
  const instead = length < 3 ? 'grow' : length === HOSTS.length ? 'shrink' : 'setting'
  return ([name, 'tls', 'own-layout'] as const).find((one) => fits(cluster, one)) ?? instead
}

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
    plan = asAdvised(cluster, plan, result)
    if (!plan) throw new Harm('stuck', `plan of ${operation}: ${result.outputs['failure']}`)
  }
}

/**
 * Runs a job with its fault. If the job is refused with advice to set an input, retries it with that input.
 */
const disturb = async (cluster: Cluster, job: Job, disturbance: Disturbance) => {
  const disturbed = await disturbJob(cluster, job, disturbance)
  const advised = disturbed.point === undefined ? asAdvised(cluster, job, disturbed.result) : undefined
  return advised
    ? { job: advised, ...(await disturbJob(cluster, advised, disturbance)) }
    : { job, ...disturbed }
}

/**
 * Runs the jobs of another operation after an interruption. They may be refused, but must cause no damage.
 */
const tryInstead = async (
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

/** Returns the operations that a step has had so far. */
const operationsIn = ({ operation, also, next }: Played): readonly Operation[] =>
  [operation, also, next].flatMap((name) => OPERATIONS[name as OperationName] ?? [])

/** Returns what can follow the interruption of an operation. */
const nextAfter = async (cluster: Cluster, { next }: Step, played: Played): Promise<Step['next']> => {
  const allowed = operationsIn(played).map(({ allows }) => allows)
  if (next === 'same' || allowed.includes(undefined)) return 'same'
  if (next === 'back') return allowed.includes('others') ? 'same' : next
  // A second member that is down would cost the quorum.
  const isSafe = next !== 'lost-disk' || (cluster.wanted.leaving.length === 0 && (await cluster.serves()))
  // A backup or a new restore must know which cluster it works on.
  const isClear = played.operation !== 'restore' || !['backup', 'restore', 'lost-disk'].includes(next)
  return isSafe && isClear && fits(cluster, next) ? next : 'same'
}

/** Runs the last job of an operation with a fault, and then the runs that complete the step. */
const playDisturbed = async (
  cluster: Cluster,
  { step, played, earlier }: { readonly step: Step; readonly played: Played; readonly earlier: Wanted },
  first: Job,
): Promise<void> => {
  const disturbance = { name: step.fault!, random: randomOf(step.seed), point: step.point }
  const { job, result, point } = await disturb(cluster, first, disturbance)
  if (point !== undefined) Object.assign(played, { fault: step.fault, point })
  const isShaken = point !== undefined
  if (result.exitCode === 0 && isShaken && job.isPartial?.(result))
    return finishJob(cluster, job, { isShaken, earlier })
  if (result.exitCode === 0) return void (await job.after?.(result))
  if (job.mustFail && isShaken) {
    const isLeftAlone = played.fault === 'killed' || played.fault === 'cancelled'
    if (isLeftAlone && !(await eventually(() => cluster.serves(), REVERT_MS))) throw new Harm('revert', point)
    return
  }
  // Without a fault, a run may fail only with a refusal, which has advice.
  const failure = result.outputs['failure'] ?? ''
  if (job.mustFail?.test(failure)) return
  if (!isShaken && !isRefused(result)) throw new Harm('stuck', `${job.operation}: ${failure}`)
  if (!isShaken) return finishJob(cluster, job, { isShaken, earlier })
  const next = (played.next = await nextAfter(cluster, step, played))
  if (next === 'same') return finishJob(cluster, job, { isShaken, earlier })
  if (next === 'back') cluster.wanted = backTo(earlier, cluster.wanted)
  const failed = next === 'back' ? undefined : await tryInstead(cluster, next, randomOf(`${step.seed} next`))
  await finishJob(cluster, DEPLOY, {
    isShaken,
    earlier,
    restore: failed ?? (job.operation === 'restore' ? job : undefined),
  })
}

/** Runs a step, and records its progress in `played`. Throws Harm. */
export const playStep = async (cluster: Cluster, step: Step, played: Played): Promise<void> => {
  const [earlier, random] = [cluster.wanted, randomOf(step.seed)]
  const operation = OPERATIONS[(played.operation = fitting(cluster, step.operation))]
  const jobs = await operation.begin(cluster, random)
  if (step.also && step.also !== played.operation && fits(cluster, step.also))
    await OPERATIONS[(played.also = step.also)].begin(cluster, randomOf(`${step.seed} also`))
  const [last, { leaving: marked }] = [jobs.at(-1)!, cluster.wanted]
  for (const job of jobs) {
    await job.before?.()
    if (job === last && random.share('plan') < 1 / 3) await planFirst(cluster, job)
    if (job === last && step.fault) await playDisturbed(cluster, { step, played, earlier }, job)
    else await finishJob(cluster, job, { isShaken: false, earlier })
  }
  const isShaken = played.fault !== undefined
  if (last.followedBy) {
    await last.followedBy.before?.()
    await finishJob(cluster, last.followedBy, { isShaken })
  }
  const hasHit = played.fault !== undefined && FAULTS[played.fault].hitsMembers
  // A successful deploy leaves nothing to do. If a fault came after its last check, the members recover on
  // their own. The first deploy of an adopted cluster may have extra work, such as installing etcdutl.
  const isDone =
    last.operation === 'deploy'
      ? !last.mustFail
      : !isShaken && !operation.hitsMembers && !cluster.isNewlyAdopted
  cluster.isNewlyAdopted = false
  // This deploy also removes the address of a removed member from the certificates.
  if (!isDone || cluster.hasAdvisedSans) await finishJob(cluster, DEPLOY, { isShaken })
  cluster.hasAdvisedSans = false
  await judgeService(cluster)
  const { outputs } = await runJob(cluster, { operation: 'plan' })
  if (outputs['plan-kind'] !== 'none')
    throw new Harm('job-done', outputs['failure'] || `the next plan is: ${outputs['plan-summary']}`)

  const { members } = cluster.wanted
  const staying = members.filter((host) => earlier.members.includes(host) && !marked.includes(host))
  const hasAccident = operationsIn(played).some(({ hitsMembers }) => hitsMembers)
  const isCalm = !hasHit && !hasAccident
  // A member may have been removed before its line in `hosts` was restored, and a full disk can corrupt data.
  const mayReplace =
    hasAccident ||
    played.fault === 'disk-full' ||
    operationsIn(played).some(({ inputs }) => inputs?.includes('hosts'))
  const keepsUnits = isCalm || (played.operation === 'restore' && !hasHit)
  await judgeStep(cluster, {
    steady: isCalm ? staying : [],
    withDependent: keepsUnits ? staying : [],
    kept: mayReplace ? [] : staying,
  })
  // Another tool's files remain on a removed host, and the action does not update them, so reinstall the
  // host.
  const { leaving } = cluster.wanted
  if (!hasOwnLayout(earlier) && leaving.length > 0) await reinstall(cluster.lab, leaving)
  cluster.wanted = { ...cluster.wanted, leaving: [] }
  await Promise.all(members.map((host) => startDependent(cluster.lab, host, cluster.service)))
}
