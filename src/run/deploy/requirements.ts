/** Checks what a plan needs beyond the planner's own checks: no alarm, a CA, its releases, and progress. */
import { withState } from '../../apply/context.js'
import { policyAfter } from '../../cluster/layout-policy.js'
import type { Observed } from '../../cluster/observed.js'
import {
  Failure,
  kindsOf,
  FIX_LISTED_PROBLEMS,
  retryAfter,
  NOTHING_CHANGED,
  type StateFacts,
} from '../../failure.js'
import { invalidInputFacts } from '../../inputs/table.js'
import { describeFinding, findingsAsProblems } from '../../plan/blocked.js'
import { alarmsAfterRepair, alarmFindings } from '../../plan/checks/alarms.js'
import { allStages, type ReadyPlan } from '../../plan/plan.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { membersWithNewCertificate } from '../../plan/stages/planners.js'
import { runsWithoutCa } from '../../plan/state/adopted.js'
import { workFingerprint } from '../../plan/steps/digest.js'
import { loadExecutors } from '../load-executors.js'
import type { Observation } from '../observation.js'
import type { Run } from '../run.js'
import { testsCertificateLogins } from './credentials.js'

/** Makes a run that only plans fail wherever the deploy would. Throws Failure. */
export const requireDeployToPass = async (observation: Observation, plan: ReadyPlan): Promise<void> => {
  const { run, observed } = observation
  requireCaInputs(run, observed, allStages(plan))
  const { missingKeyWarning } = run.inputs
  if (missingKeyWarning && needsSigner(run, observed.hosts, allStages(plan)))
    run.ci.warning(missingKeyWarning)
  requireNoAlarms(observed, plan)
  if (membersIn(plan.stages, ...UNBLOCKS_DEFRAG).length > 0)
    for (const warning of alarmsAfterRepair(observed.cluster)) run.ci.warning(warning)
  await prefetchReleases(observation, plan, { next: [], state: NOTHING_CHANGED })
}

/** Stages that finish work which blocks `defrag`, and which cannot be left to a rollback timer. */
const UNBLOCKS_DEFRAG = ['restore-cancel', 'revert-authentication'] as const

/**
 * Throws Failure if an alarm is raised that the plan does not disarm. A deploy without restarts would go
 * ahead and end with an unhealthy cluster, so `plan` must fail too. A plan that starts stopped members or
 * unblocks `defrag` passes with a warning, because the alarm cannot be cleared before that.
 */
export const requireNoAlarms = ({ cluster }: Observed, { stages }: Pick<ReadyPlan, 'stages'>): void => {
  if (membersIn(stages, 'disarm', 'start', ...UNBLOCKS_DEFRAG).length > 0) return
  const findings = alarmFindings(cluster)
  if (findings.length === 0) return
  throw new Failure({
    what: 'the cluster is not healthy, and would not be after a deploy',
    ...NOTHING_CHANGED,
    next: FIX_LISTED_PROBLEMS,
    each: findings.map(describeFinding),
    problems: findingsAsProblems(findings),
    kinds: kindsOf(findings),
  })
}

/**
 * Fetches and checks the releases that any step of a plan needs. Leaves out those that the
 * stages in `next` fetch anyway. Throws Failure, with `state` as the state of the hosts.
 */
export const prefetchReleases = async (
  { run, observed, sites }: Observation,
  plan: ReadyPlan,
  { next, state }: { next: readonly Stage[]; state: StateFacts },
): Promise<void> => {
  const itemsIn = (stages: readonly Stage[]) =>
    stages.flatMap((stage) => (stage.kind === 'fetch' ? stage.items : []))
  const stages = allStages(plan)
  const items = itemsIn(stages).filter(
    ({ member, version }) =>
      !itemsIn(next).some((other) => other.member === member && other.version === version),
  )
  if (items.length === 0) return
  const { createFileProvider, fetchRelease } = await loadExecutors()
  const request = { desired: run.desired, observed, plan: { stages }, fileProvider: createFileProvider(run) }
  const siteOf = (name: string) => sites.find(({ member }) => member === name)!
  await run.group('Check the releases', () =>
    Promise.all(items.map(({ member, version }) => fetchRelease(request, siteOf(member), version))).catch(
      (error: unknown) => {
        throw withState(error, state)
      },
    ),
  )
}

/**
 * Throws Failure if a run lacks `ca-cert`, or a deploy has nothing to sign certificates with. This action's
 * own clusters always need both, so that a lost secret is noticed long before a certificate is due. Adopted
 * clusters need `ca-cert` only if they have a CA, and a signer only if `stages` issue a certificate.
 */
export const requireCaInputs = (
  { desired, inputs, progress }: Run,
  { hosts }: Observed,
  stages: readonly Stage[] = [],
): void => {
  const problems = [
    runsWithoutCa(hosts) ? undefined : inputs.missingCa,
    needsSigner({ desired }, hosts, stages) ? inputs.missingKey : undefined,
  ].filter((problem) => problem !== undefined)
  if (problems.length === 0) return
  if (!progress.changed) progress.hasInvalidInput = true
  throw new Failure(invalidInputFacts(problems.length, problems, NOTHING_CHANGED.state))
}

const needsSigner = (
  { desired }: Pick<Run, 'desired'>,
  hosts: Observed['hosts'],
  stages: readonly Stage[],
): boolean => {
  return (
    hosts.every((host) => policyAfter(desired, host).setsCertificate) ||
    membersWithNewCertificate(stages).length > 0 ||
    testsCertificateLogins({ desired }, stages)
  )
}

/** The same work may be tried this often. A cluster without a quorum can be slow to show its effect. */
const MAX_ATTEMPTS = 3

/**
 * Returns a check that is called with the stages of each step, and throws Failure when it gets the same ones
 * for the fourth time.
 */
export const createLoopGuard = (): ((stages: readonly Stage[]) => void) => {
  const attempts = new Map<string, number>()
  return (stages) => {
    const fingerprint = workFingerprint(stages)
    const times = attempts.get(fingerprint) ?? 0
    if (times === MAX_ATTEMPTS) {
      throw new Failure({
        what: 'the planned changes were made, but the same changes are still needed',
        ...retryAfter('check the journals of all members'),
      })
    }
    attempts.set(fingerprint, times + 1)
  }
}
