/*
 * Plans a whole run as a list of steps. A step is the work between two observations of the hosts, and its
 * target is the state that it must reach. The planner plans a step (phases.ts), predicts the state after it
 * (steps/forecast.ts), and repeats until no work is left.
 */
import { type Desired, lastFlag, stayingAndLeavingMembers } from '../cluster/desired.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import type { TargetState, Target } from '../cluster/target.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../etcd/releases/upgrade-flags.js'
import { ALLOWED_CN } from '../etcd/settings/peer-names.js'
import { withHiddenEditFindings } from './adopted/hidden-edits.js'
import { withRecordedArgs } from './adopted/recorded-args.js'
import { describeFinding } from './blocked.js'
import { refuseAmbiguousArgs, withRetainedArgsWarning } from './change/omitted-args.js'
import { blockEmptyHosts } from './checks/empty-hosts.js'
import { withWorkingFirstRun } from './first-run-advice.js'
import { refusalByGuards } from './guards/guards.js'
import { withUnfinishedRestore } from './guards/unfinished-restore.js'
import { membersWithOutdatedList } from './members/outdated-list.js'
import { planNextStep } from './phases.js'
import { refuseCompletionWithStopAfter } from './phases/point-of-no-return.js'
import {
  type BlockedPlan,
  bringsMembersBack,
  describeRemaining,
  type Plan,
  type PlanOptions,
  type ReadyPlan,
  type RunStep,
} from './plan.js'
import { refusalOfUnknownSurvivor } from './recovery/force.js'
import { withRecoveryOptions } from './recovery/lost-quorum.js'
import { withStuckMembers } from './recovery/stuck-members.js'
import { withLeftoverDowngradeCancelled } from './release/downgrade.js'
import { describeIntermediateStep } from './release/upgrade.js'
import { planUnfinishedRestore } from './restore/cancel.js'
import { membersIn } from './stage.js'
import type { PlanWithTarget } from './step.js'
import { workFingerprint } from './steps/digest.js'
import { predictObservedAfter } from './steps/forecast.js'
import { inputsAfterTlsStep, tlsNotes } from './tls/steps.js'
import { blockNewUnsafeFlags } from './unset-inputs/release-and-token.js'
import { withDroppedFlagWarnings } from './warnings/dropped-flags.js'
import { checkSystemdSettings } from './warnings/systemd-settings.js'
import { withWeaknessWarnings } from './warnings/weaknesses.js'

/** Returns the plan of a whole run. Pure. Throws Failure if the inputs contradict each other. */
export const makePlan = (runDesired: Desired, observed: Observed, options: PlanOptions): Plan =>
  planRun(runDesired, observed, options).plan

/** Returns the plan of a whole run, with the target and the log lines of its first step. */
export const planRun = (runDesired: Desired, unsorted: Observed, options: PlanOptions): PlanWithTarget => {
  const observed = withLeftoverDowngradeCancelled(sortObserved(runDesired, unsorted))
  const earlyPlan =
    refusalByGuards(runDesired, observed) ??
    (runDesired.operation === 'deploy' &&
      (refusalOfUnknownSurvivor(runDesired) ?? planUnfinishedRestore(runDesired, observed)))
  if (earlyPlan)
    return { plan: earlyPlan, target: { ...runDesired, laterTargets: [], isFinal: false }, logLines: [] }
  const first = planNextStep(runDesired, observed, options)
  const context = { target: first.target, options }
  return {
    ...first,
    plan: PASSES.reduce((plan, pass) => pass(plan, runDesired, observed, context), first.plan),
  }
}

type Pass<P extends Plan = Plan> = (
  plan: P,
  runDesired: Desired,
  observed: Observed,
  first: { readonly target: Target; readonly options: PlanOptions },
) => Plan

const ifReady =
  (pass: Pass<ReadyPlan>): Pass =>
  (plan, ...rest) =>
    plan.kind === 'ready' ? pass(plan, ...rest) : plan

const withClientNotes = (plan: ReadyPlan, runDesired: Desired, observed: Observed): ReadyPlan => {
  const { clients = [] } = runDesired.certificates
  const notes = [
    ...clients.map(({ name, folder }) => `${name} gets a client certificate at the end, in ${folder}`),
    ...tlsNotes(runDesired, observed),
  ]
  return notes.length === 0 ? plan : { ...plan, notes: [...(plan.notes ?? []), ...notes] }
}

/** Turns the first step's plan into the run's plan. Each pass receives the result of the previous pass. */
const PASSES: readonly Pass[] = [
  // Refusals of the first step. They check the hosts as they are, so they never see a predicted state. The
  // first refusal provides the summary, and a lost quorum matters more than a flag.
  withRecoveryOptions,
  blockNewUnsafeFlags,
  // These explain or replace the findings above. A restore is last, because it also explains stuck members.
  (plan, runDesired, observed, { options }) => withStuckMembers(plan, runDesired, observed, options.now),
  (plan, _, observed) => withUnfinishedRestore(plan, observed),
  // Warnings and notes, in the order in which they are printed. They must be on the first step before it is
  // copied into `steps`. `checkSystemdSettings` may also refuse the run.
  ifReady(withRetainedArgsWarning),
  ifReady(withDroppedFlagWarnings),
  ifReady(checkSystemdSettings),
  ifReady(withWeaknessWarnings),
  ifReady(withClientNotes),
  ifReady((plan, runDesired, observed, { target, options }) =>
    planRemainingSteps(runDesired, { plan, target, observed }, options),
  ),
  // Any step may complete an upgrade or change flags or members, so these passes need all steps.
  ifReady(refuseCompletionWithStopAfter),
  ifReady(refuseAmbiguousArgs),
  blockEmptyHosts,
  withWorkingFirstRun,
  // These come last, because they complete the findings and warnings of every step.
  (plan, _, observed) => withHiddenEditFindings(plan, observed),
  withRecordedArgs,
]

/** A step, and the observed state in which it begins. */
interface PlannedStep {
  readonly plan: ReadyPlan
  readonly target: Target
  readonly observed: Observed
}

type Steps = readonly [PlannedStep, ...PlannedStep[]]

/**
 * Plans further steps from predicted states, and returns the plan of the whole run. It stops when nothing is
 * left, no prediction is possible, or a step repeats. If a later step is refused, so is the whole run. But a
 * prediction must not block a repair, so a run with a repair only warns, unless it would complete an upgrade.
 */
const planRemainingSteps = (runDesired: Desired, first: PlannedStep, options: PlanOptions): Plan => {
  const steps: [PlannedStep, ...PlannedStep[]] = [first]
  const withOpenEnd = (reason: string): ReadyPlan => ({ ...joinSteps(steps), openEnd: reason })
  for (let desired = runDesired; ;) {
    const { plan, target, observed } = steps.at(-1)!
    const { cluster } = observed
    if (target.isFinal) return withHeldBackMembers(joinSteps(steps), plan)
    if (cluster === undefined || bringsMembersBack(plan) || membersIn(plan.stages, 'force').length > 0)
      return withOpenEnd('the state of the members is known only once they serve again')
    if (observed.hosts.some(({ isMovingData }) => isMovingData))
      return withOpenEnd('the data of a member is being moved')
    if (membersWithOutdatedList(observed).length > 0)
      return withOpenEnd('the members must agree on the member list first')
    const unsorted = predictObservedAfter({ ...observed, cluster }, { ...plan, target })
    const predicted = sortObserved(desired, unsorted)
    desired = inputsAfterTlsStep(desired, target, predicted)
    const next = planNextStep(desired, predicted, options)
    if (next.plan.kind === 'blocked') {
      return steps.some(isRepair) && !steps.some(({ plan }) => plan.completesUpgrade)
        ? withExpectedRefusal(joinSteps(steps), next.plan)
        : refusalOfLaterStep(next.plan, steps)
    }
    if (next.plan.stages.length === 0) return withHeldBackMembers(joinSteps(steps), next.plan)
    const step = { plan: next.plan, target: next.target, observed: predicted }
    if (steps.some((earlier) => isSameWork(earlier, step)))
      return withOpenEnd('only the hosts can show whether these changes are enough')
    steps.push(step)
  }
}

const withHeldBackMembers = (plan: ReadyPlan, { rollout }: ReadyPlan): ReadyPlan =>
  rollout === undefined
    ? plan
    : {
        ...plan,
        remaining: rollout.remaining,
        summary: `${plan.summary}; ${describeRemaining(rollout.remaining)}`,
      }

/** Two flags are compared too, because consecutive steps may differ only in their temporary values. */
const isSameWork = (a: PlannedStep, b: PlannedStep): boolean =>
  workFingerprint(a.plan.stages) === workFingerprint(b.plan.stages) &&
  isSameTarget(a.target, b.target) &&
  [ALLOWED_CN, TEMPORARY_SNAPSHOT_COUNT.name].every(
    (flag) => lastFlag(a.target.etcd.args, flag) === lastFlag(b.target.etcd.args, flag),
  )

const REPAIR_STAGES = [
  'revert-leftovers', // Confirms or rolls back an earlier run's change.
  'revert-authentication',
  'cancel-downgrade',
  'take-out', // Removes members that are down.
  'readdress', // Corrects a peer URL in the member list.
] as const

/** Checks whether a step restores or replaces a member that is down, or completes an interrupted change. */
const isRepair = ({ plan: { stages }, observed: { hosts, cluster } }: PlannedStep): boolean => {
  const hasRepairStage = membersIn(stages, ...REPAIR_STAGES).length > 0
  const hasLearner = cluster?.members.some(({ isLearner }) => isLearner) === true
  // `cutOff`: its peers reject the member's certificate. A member has the first turn if it is down.
  const worksOnDownMember = stages.some(({ items }) =>
    items.some((item) => 'cutOff' in item || ('turn' in item && item.turn === 'first')),
  )
  const movedOrJoining = membersIn(stages, 'relocate', 'join')
  const startsStoppedMember = hosts.some(
    ({ member, process, service }) =>
      process === undefined && service.unit !== undefined && movedOrJoining.includes(member),
  )
  return hasRepairStage || hasLearner || worksOnDownMember || startsStoppedMember
}

const withExpectedRefusal = (plan: ReadyPlan, { summary, findings }: BlockedPlan): ReadyPlan => ({
  ...plan,
  openEnd: `the next step will probably be refused (${summary})`,
  warnings: [
    ...(plan.warnings ?? []),
    ...findings.map((finding) => ({
      text: `the run will probably stop after the repair: ${describeFinding(finding)}`,
      advisedFlags: finding.advisedFlags,
    })),
  ],
})

const refusalOfLaterStep = (refusal: BlockedPlan, before: Steps): BlockedPlan => ({
  ...refusal,
  summary: `step ${before.length + 1} of this run would be refused: ${refusal.summary}`,
})

/** Returns the first step's plan. If more follow, it gets all `steps` and a joint summary. */
const joinSteps = ([first, ...laterSteps]: Steps): ReadyPlan => {
  const { shortSummary, laterSummaries = [], ...plan } = first.plan
  // `laterSummaries` describes a step's `laterTargets`, such as the next releases of an upgrade. It assumes
  // that all members get there, so each step is described by itself if `stop-after` holds members back.
  const holdsMembersBack = laterSteps.some((step) => step.plan.rollout)
  const summaries = [plan.summary, ...(holdsMembersBack ? [] : laterSummaries)]
  const steps = laterSteps.map(({ plan, target }, index) => {
    const previous = (laterSteps[index - 1] ?? first).target
    const isAlreadyDescribed = previous.laterTargets.some((later) => isSameTarget(later, target))
    const summary =
      isAlreadyDescribed && !plan.rollout
        ? describeIntermediateStep(previous, target)
        : (plan.shortSummary ?? plan.summary)
    if (holdsMembersBack) summaries.push(summary)
    else if (!isAlreadyDescribed) summaries.push(summary, ...(plan.laterSummaries ?? []))
    return { ...toRunStep(plan, target), summary }
  })
  return {
    ...plan,
    summary: summaries.join('; then '),
    ...(steps.length > 0 && { steps: [toRunStep(plan, first.target), ...steps] }),
  }
}

const isSameTarget = (a: TargetState, b: TargetState): boolean =>
  a.release.version === b.release.version &&
  a.tlsStep === b.tlsStep &&
  a.certificates.caChange?.step === b.certificates.caChange?.step

/** Returns a run's first step as it is shown and compared. A plan without `steps` is its own only step. */
export const firstStep = (plan: ReadyPlan, target: Target): RunStep =>
  plan.steps?.[0] ?? toRunStep(plan, target)

/** Drops the unit texts and the fields about the whole run, and adds the release and members of `target`. */
const toRunStep = (
  { kind, units, steps, openEnd, remaining, shortSummary, laterSummaries, ...step }: ReadyPlan,
  target: Target,
): RunStep => ({
  ...step,
  version: target.release.version,
  members: target.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`),
})

/** Sorts an observation, so that the order of replies does not matter. Hosts get the order of the inputs. */
export const sortObserved = (desired: Pick<Desired, 'members' | 'leaving'>, observed: Observed): Observed => {
  const members = stayingAndLeavingMembers(desired)
  const positions = new Map(members.map(({ name }, index) => [name, index]))
  const positionOf = (name: string): number => positions.get(name) ?? members.length
  const byMember = <T extends { readonly member: string }>(rows: readonly T[]): readonly T[] =>
    [...rows].sort((a, b) => positionOf(a.member) - positionOf(b.member))
  const clusterInOrder = (cluster: ClusterObserved): ClusterObserved => ({
    ...cluster,
    members: sortedBy(cluster.members, ({ id }) => id),
    ...(cluster.elsewhere && { elsewhere: byMember(cluster.elsewhere) }),
    ...(cluster.statuses && { statuses: byMember(cluster.statuses) }),
    ...(cluster.alarms && {
      alarms: sortedBy(cluster.alarms, ({ memberId, alarm }) => `${memberId} ${alarm}`),
    }),
  })
  const { cluster, silentMembers, deniedAccess, upgrade, offlineData } = observed
  return {
    ...observed,
    hosts: byMember(observed.hosts),
    links: [...observed.links].sort(
      (a, b) => positionOf(a.from) - positionOf(b.from) || positionOf(a.to) - positionOf(b.to),
    ),
    cluster: cluster && clusterInOrder(cluster),
    ...(silentMembers && { silentMembers: byMember(silentMembers) }),
    ...(deniedAccess && { deniedAccess: sortedBy(deniedAccess, ({ members: [first = ''] }) => first) }),
    ...(upgrade && {
      upgrade: {
        ...upgrade,
        ...(upgrade.v2 && { v2: byMember(upgrade.v2) }),
        ...(upgrade.rows && { rows: byMember(upgrade.rows) }),
      },
    }),
    ...(offlineData && { offlineData: byMember(offlineData) }),
  }
}

/** The order does not depend on the locale. */
const sortedBy = <T>(rows: readonly T[], keyOf: (row: T) => string): readonly T[] =>
  [...rows].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : keyOf(a) > keyOf(b) ? 1 : 0))
