/*
 * Plans a whole run: plan a step (phases.ts), forecast the observed state after it (steps/forecast.ts),
 * and plan again until nothing is left. A forecast never blocks a repair.
 */
import { type Desired, lastFlag, stayingAndLeavingMembers } from '../cluster/desired.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import type { TargetState, Target } from '../cluster/target.js'
import { SNAPSHOT_COUNT } from '../etcd/releases/upgrade-flags.js'
import { ALLOWED_CN } from '../etcd/settings/peer-names.js'
import { withHiddenEdits } from './adopted/hidden-edits.js'
import { withRecordedArgs } from './adopted/recorded-args.js'
import { describeFinding } from './blocked.js'
import { blockEmptyHosts } from './checks/empty-hosts.js'
import { refusalByGuards } from './guards/guards.js'
import { withUnfinishedRestore } from './guards/unfinished-restore.js'
import { membersWithOutdatedList } from './members/outdated-list.js'
import { planNextStep } from './phases.js'
import { refuseCompletionWithLimit } from './phases/point-of-no-return.js'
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
import { withoutOurDowngrade } from './release/downgrade.js'
import { describeWaypoint } from './release/upgrade.js'
import { planUnfinishedRestore } from './restore/cancel.js'
import { membersIn } from './stage.js'
import type { PlanFor } from './step.js'
import { workFingerprint } from './steps/digest.js'
import { observedAfter } from './steps/forecast.js'
import { inputsAfterTlsStep, tlsNotes } from './tls/steps.js'
import { blockNewRisks } from './unset-inputs/release-and-token.js'
import { withDroppedFlags } from './warnings/dropped-flags.js'
import { withWeaknesses } from './warnings/weaknesses.js'

/** Returns the plan of a whole run. Pure. Throws Failure if the inputs contradict each other. */
export const makePlan = (asked: Desired, observed: Observed, options: PlanOptions): Plan =>
  planRun(asked, observed, options).plan

/** Returns the plan of a whole run, with the target and the log lines of its first step. */
export const planRun = (asked: Desired, seen: Observed, options: PlanOptions): PlanFor => {
  const observed = withoutOurDowngrade(sortObserved(asked, seen))
  const early =
    refusalByGuards(asked, observed) ??
    (asked.operation === 'deploy' &&
      (refusalOfUnknownSurvivor(asked) ?? planUnfinishedRestore(asked, observed)))
  if (early) return { plan: early, target: { ...asked, waypoints: [], isFinal: false }, logLines: [] }
  const first = planNextStep(asked, observed, options)
  const context = { target: first.target, options }
  return { ...first, plan: PASSES.reduce((plan, pass) => pass(plan, asked, observed, context), first.plan) }
}

type Pass<P extends Plan = Plan> = (
  plan: P,
  asked: Desired,
  observed: Observed,
  first: { readonly target: Target; readonly options: PlanOptions },
) => Plan

const ifReady =
  (pass: Pass<ReadyPlan>): Pass =>
  (plan, ...rest) =>
    plan.kind === 'ready' ? pass(plan, ...rest) : plan

const withClientNotes = (plan: ReadyPlan, asked: Desired, observed: Observed): ReadyPlan => {
  const { clients = [] } = asked.certificates
  const notes = [
    ...clients.map(({ name, folder }) => `${name} gets a client certificate at the end, in ${folder}`),
    ...tlsNotes(asked, observed),
  ]
  return notes.length === 0 ? plan : { ...plan, notes: [...(plan.notes ?? []), ...notes] }
}

/** Turns the plan of the first step into the plan of the run. Each pass gets the result of the one before. */
const PASSES: readonly Pass[] = [
  // Refusals of the first step. They judge the hosts as they are, so they never see a forecast. The first
  // refusal provides the summary, and a lost quorum matters more than a flag.
  withRecoveryOptions,
  blockNewRisks,
  // These explain or replace the findings above. A restore is last, because it also explains stuck members.
  withStuckMembers,
  (plan, _, observed) => withUnfinishedRestore(plan, observed),
  // Warnings and notes, in the order in which they are printed. They must be on the first step before it is
  // copied into `steps`.
  ifReady(withDroppedFlags),
  ifReady(withWeaknesses),
  ifReady(withClientNotes),
  ifReady((plan, asked, observed, { target, options }) =>
    planToTheEnd(asked, { plan, target, observed }, options),
  ),
  // Any step may complete an upgrade, create a cluster or remove a member, so these need all of them.
  ifReady(refuseCompletionWithLimit),
  blockEmptyHosts,
  // Advice for adopted members comes last, because it completes the findings and warnings of every step.
  (plan, _, observed) => withHiddenEdits(plan, observed),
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
 * Plans further steps from forecasts, and returns the plan of the whole run. It stops when nothing is left,
 * no forecast is possible, or a step repeats. A refused step refuses the whole run, but is only a warning
 * after a repair, unless an upgrade would be completed before it.
 */
const planToTheEnd = (inputs: Desired, first: PlannedStep, options: PlanOptions): Plan => {
  const steps: [PlannedStep, ...PlannedStep[]] = [first]
  const endOpen = (openEnd: string): ReadyPlan => ({ ...joinSteps(steps), openEnd })
  for (let asked = inputs; ;) {
    const { plan, target, observed } = steps.at(-1)!
    const { cluster } = observed
    if (target.isFinal) return withRemaining(joinSteps(steps), plan)
    if (cluster === undefined || bringsMembersBack(plan) || membersIn(plan.stages, 'force').length > 0)
      return endOpen('the state of the members is known only once they serve again')
    if (observed.hosts.some(({ moving }) => moving)) return endOpen('the data of a member is being moved')
    if (membersWithOutdatedList(observed).length > 0)
      return endOpen('the members must agree on the member list first')
    const forecast = sortObserved(asked, observedAfter({ ...observed, cluster }, { ...plan, target }))
    asked = inputsAfterTlsStep(asked, target, forecast)
    const next = planNextStep(asked, forecast, options)
    if (next.plan.kind === 'blocked') {
      return steps.some(isRepair) && !steps.some(({ plan }) => plan.completesUpgrade)
        ? withExpectedRefusal(joinSteps(steps), next.plan)
        : refusalOfLaterStep(next.plan, steps)
    }
    if (next.plan.stages.length === 0) return withRemaining(joinSteps(steps), next.plan)
    const step = { plan: next.plan, target: next.target, observed: forecast }
    if (steps.some((earlier) => isSameWork(earlier, step)))
      return endOpen('only the hosts can show whether these changes are enough')
    steps.push(step)
  }
}

const withRemaining = (plan: ReadyPlan, { rollout }: ReadyPlan): ReadyPlan =>
  rollout === undefined
    ? plan
    : {
        ...plan,
        remaining: rollout.remaining,
        summary: `${plan.summary}; ${describeRemaining(rollout.remaining)}`,
      }

const isSameWork = (a: PlannedStep, b: PlannedStep): boolean =>
  workFingerprint(a.plan.stages) === workFingerprint(b.plan.stages) &&
  isSameWaypoint(a.target, b.target) &&
  [ALLOWED_CN, SNAPSHOT_COUNT.name].every(
    (flag) => lastFlag(a.target.etcd.args, flag) === lastFlag(b.target.etcd.args, flag),
  )

/** Checks whether a step restores or replaces a member that is down, or completes an interrupted change. */
const isRepair = ({ plan: { stages }, observed: { hosts, cluster } }: PlannedStep): boolean =>
  membersIn(stages, 'revert-leftovers', 'revert-authentication', 'cancel-downgrade', 'take-out', 'readdress')
    .length > 0 ||
  cluster?.members.some(({ isLearner }) => isLearner) === true ||
  stages.some(({ items }) =>
    items.some((item) => 'cutOff' in item || ('turn' in item && item.turn === 'first')),
  ) ||
  hosts.some(
    ({ member, process, service }) =>
      process === undefined &&
      service.unit !== undefined &&
      membersIn(stages, 'relocate', 'join').includes(member),
  )

const withExpectedRefusal = (plan: ReadyPlan, { summary, findings }: BlockedPlan): ReadyPlan => ({
  ...plan,
  openEnd: `the next step will probably be refused (${summary})`,
  warnings: [
    ...(plan.warnings ?? []),
    ...findings.map((finding) => ({
      text: `the run will probably stop after the repair: ${describeFinding(finding)}`,
      setsFlags: finding.setsFlags,
    })),
  ],
})

const refusalOfLaterStep = (refusal: BlockedPlan, before: Steps): BlockedPlan => ({
  ...refusal,
  summary: `step ${before.length + 1} of this run would be refused: ${refusal.summary}`,
})

/** Returns the first step's plan. If more follow, it gets all `steps` and a joint summary. */
const joinSteps = ([first, ...following]: Steps): ReadyPlan => {
  const { brief, followedBy = [], ...plan } = first.plan
  // The summary of a step names the waypoints that follow it, as if all members reached them.
  const isStaged = following.some((step) => step.plan.rollout)
  const summaries = [plan.summary, ...(isStaged ? [] : followedBy)]
  const steps = following.map(({ plan, target }, index) => {
    const previous = (following[index - 1] ?? first).target
    const isNamed = previous.waypoints.some((waypoint) => isSameWaypoint(waypoint, target))
    const summary =
      isNamed && !plan.rollout ? describeWaypoint(previous, target) : (plan.brief ?? plan.summary)
    if (isStaged) summaries.push(summary)
    else if (!isNamed) summaries.push(summary, ...(plan.followedBy ?? []))
    return { ...firstStep(plan, target), summary }
  })
  return {
    ...plan,
    summary: summaries.join('; then '),
    ...(steps.length > 0 && { steps: [firstStep(plan, first.target), ...steps] }),
  }
}

const isSameWaypoint = (a: TargetState, b: TargetState): boolean =>
  a.release.version === b.release.version &&
  a.tlsStep === b.tlsStep &&
  a.certificates.caChange?.step === b.certificates.caChange?.step

/**
 * Returns a plan's first step as it is shown and compared: `steps[0]` if it has steps, else the plan itself
 * without unit texts and with the release and members of `target`.
 */
export const firstStep = (
  { kind, units, steps, openEnd, remaining, brief, followedBy, ...step }: ReadyPlan,
  target: Target,
): RunStep =>
  steps?.[0] ?? {
    ...step,
    version: target.release.version,
    members: target.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`),
  }

/** Sorts what was observed, so that the order of answers does not matter. Hosts follow the inputs. */
export const sortObserved = (desired: Pick<Desired, 'members' | 'leaving'>, observed: Observed): Observed => {
  const members = stayingAndLeavingMembers(desired)
  const places = new Map(members.map(({ name }, place) => [name, place]))
  const placeOf = (name: string): number => places.get(name) ?? members.length
  const byMember = <T extends { readonly member: string }>(rows: readonly T[]): readonly T[] =>
    [...rows].sort((a, b) => placeOf(a.member) - placeOf(b.member))
  const clusterInOrder = (cluster: ClusterObserved): ClusterObserved => ({
    ...cluster,
    members: sortedBy(cluster.members, ({ id }) => id),
    ...(cluster.elsewhere && { elsewhere: byMember(cluster.elsewhere) }),
    ...(cluster.statuses && { statuses: byMember(cluster.statuses) }),
    ...(cluster.alarms && {
      alarms: sortedBy(cluster.alarms, ({ memberId, alarm }) => `${memberId} ${alarm}`),
    }),
  })
  const { cluster, silent, refused, upgrade, offlineData } = observed
  return {
    ...observed,
    hosts: byMember(observed.hosts),
    links: [...observed.links].sort(
      (a, b) => placeOf(a.from) - placeOf(b.from) || placeOf(a.to) - placeOf(b.to),
    ),
    cluster: cluster && clusterInOrder(cluster),
    ...(silent && { silent: byMember(silent) }),
    ...(refused && { refused: sortedBy(refused, ({ members: [first = ''] }) => first) }),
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
