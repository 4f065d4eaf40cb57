import type { Desired, Target } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import type { Operation } from '../cluster/operations.js'
import { planContainers, refusalOfIncompleteAdopted } from './adopted/not-ours.js'
import { blockedIfAny, refusalOfDivergence, blocked } from './blocked.js'
import { planBootstrap } from './bootstrap/bootstrap.js'
import { refusalOfClusterState } from './bootstrap/cluster-state.js'
import { evidenceOf } from './bootstrap/evidence.js'
import { judgeSituation } from './bootstrap/situation.js'
import {
  clientNameFindings,
  explainNameStep,
  nameListFindings,
  NAMES_REFUSED,
  nextNameStep,
  peerNameFindings,
} from './certificates/common-name.js'
import { refusalOfExpiredCa } from './certificates/outdated-ca.js'
import { planChange } from './change/change.js'
import { refusalOfLockedOut } from './checks/authentication.js'
import { planBackup } from './data/backup.js'
import { planDefrag } from './data/defrag.js'
import { when } from './findings.js'
import { planCertificatesBeforeJoins, planRejectedCertificatesFirst } from './members/certificates-first.js'
import {
  planAddressCorrection,
  planDataMoves,
  refusalWithoutMoveData,
  findDataMoves,
  withRunningRelease,
} from './members/move-data.js'
import { refusalInOtherLayout } from './members/needs-our-unit.js'
import { networkFindings, withSourcesKept } from './members/networks.js'
import {
  hasOldAddress,
  movedWithoutCertificate,
  refusalWithoutCertificate,
  refusalOfClonedData,
  withNewAddresses,
  withOldAddresses,
  refusalOfMoving,
} from './members/new-address.js'
import { planOutdatedListRepair } from './members/outdated-list.js'
import { planMembers } from './members/plan-members.js'
import {
  distrustsCa,
  learnerOf,
  planUnfinishedMoves,
  planLearnersAndLostMembers,
} from './members/unfinished.js'
import {
  refusalOfBootstrap,
  membershipChange,
  withPresentMembersOnly,
} from './members/who-joins-and-leaves.js'
import { planNewLayout } from './new-layout/new-layout.js'
import { bringsMembersBack, type Plan, type PlanOptions } from './plan.js'
import { refusalIfCannotStart } from './recovery/cannot-start.js'
import { planForceNewCluster } from './recovery/force.js'
import { planStartElsewhere } from './recovery/start-elsewhere.js'
import { planStart, withAdviceToDeploy } from './recovery/stopped.js'
import { snapshotsMustWait } from './release/raft-snapshots.js'
import { planRestart } from './restart/restart.js'
import { membersIn } from './stage.js'
import { certifiedIn } from './stages/planners.js'
import { type Moved, findMovedMembers } from './state/moved-members.js'
import { type Waypoints, waypointsTo } from './steps/waypoints.js'
import { inPresentLayout, openTlsSteps, planTlsStep, refusalOfTls } from './tls/steps.js'
import {
  unknownFlagFindings,
  resolveRelease,
  NEW_TOKEN,
  withBegunToken,
  withKeptFlags,
  withNewToken,
} from './unset-inputs/release-and-token.js'
import { planUnprovenSwitch } from './users/plan-users.js'

/** A plan, and the target of its first step. */
export interface PlanFor {
  readonly plan: Plan
  /** If the plan is blocked, the target is filled in only as far as it is known. */
  readonly target: Target
  /** Log lines that say what was chosen for inputs that are not set. */
  readonly logLines: readonly string[]
}

interface Options extends PlanOptions {
  /** Members that `observed` already lists at the address to which their restart will bring them. */
  readonly moved?: readonly Moved[]
}

/** The facts on which every decision is based. */
interface Question extends Options {
  /** The inputs as they were given. */
  readonly asked: Desired
  /** The inputs with the cluster token filled in. */
  readonly desired: Desired
  readonly observed: Observed
}

/**
 * Plans the next step of a run, and returns its plan and target. A run that would end among members that
 * refuse its login is refused.
 */
export const planNextStep = (asked: Desired, observed: Observed, options: Options): PlanFor => {
  const step = planWithAdmittedNames(withSourcesKept(asked, observed), observed, options)
  const { plan, target } = step
  if (plan.kind === 'ready' && !target.isFinal) return step
  const refusal = refusalOfLockedOut(observed, plan.kind === 'ready' && certifiedIn(plan.stages).length > 0)
  return refusal ? finalStep(refusal, target) : step
}

/**
 * Plans the next step so that all members admit each other at their peer ports throughout, or refuses. While
 * their common name changes, that step follows other inputs than `asked`, whatever else it does.
 */
const planWithAdmittedNames = (asked: Desired, observed: Observed, options: Options): PlanFor => {
  const stop = nextNameStep(asked, observed)
  const step = firstDecisionThatApplies(stop?.desired ?? asked, observed, options)
  if (asked.operation !== 'deploy' || step.plan.kind === 'blocked') return step
  const hasWork = step.plan.stages.length > 0
  const findings = [...peerNameFindings(asked, observed), ...clientNameFindings(asked, observed)]
  const refusal = blockedIfAny(
    NAMES_REFUSED,
    findings.length === 0 && hasWork ? nameListFindings(asked, step.target) : findings,
  )
  if (refusal) return finalStep(refusal, asked)
  if (stop === undefined) return step
  const explained = { ...step, plan: explainNameStep(step.plan, stop, asked) }
  return hasWork ? asInterim(explained) : explained
}

/** Tries the numbered decisions in order, and returns the plan and target of the first that applies. */
const firstDecisionThatApplies = (asked: Desired, observed: Observed, options: Options): PlanFor => {
  const { now } = options
  const desired = withBegunToken(asked, observed)
  const question = { ...options, asked, desired, observed }
  const answer = (plan: Plan | undefined) => plan && interimStep({ plan, desired })
  return (
    // 1. The operation configures no member, such as a backup: plan that, and leave their files as they are.
    planOtherOperation(question) ??
    //    A host has a move of data on record: finish or undo it. Until then its member may look lost.
    answer(planUnfinishedMoves(desired, observed)) ??
    //    Authentication is enabled, and no run has verified the logins: disable it. It may lock this run out.
    answer(planUnprovenSwitch(observed)) ??
    //    Members cannot have the addresses that hosts gives them: refuse. They may seem down for that.
    answer(blockedIfAny('the members cannot have these addresses', networkFindings(desired, observed))) ??
    // 2. Members run in containers, or cannot start for a reason that only a person can fix: leave them.
    stepForContainers(question) ??
    answer(refusalOfExpiredCa(desired, observed, now)) ??
    //    tls asks for what the members cannot get: refuse. If our layout needs it, they get it first (13).
    answer(refusalOfTls(desired, observed, now)) ??
    planTlsBeforeLayout(question) ??
    //    Members must get our layout, or other places in it: that comes before all other changes.
    interimStep(planNewLayout(withKeptFlags(desired, asked, observed), observed, now)) ??
    answer(refusalOfIncompleteAdopted(asked, observed)) ??
    answer(refusalIfCannotStart(asked, observed)) ??
    answer(refusalInOtherLayout(asked, observed)) ??
    // 3. The quorum is lost and force-new-cluster is set: rebuild the cluster from one member.
    interimStep(planForceNewCluster(asked, observed)) ??
    // 4. The members' data has diverged, or a disk was cloned: refuse.
    answer(refusalOfDivergence(observed)) ??
    answer(refusalOfClonedData(desired, observed)) ??
    // 5. The quorum needs a stopped member that has a new address: start it there. The old one may be gone.
    answer(planStartElsewhere(withKeptFlags(desired, asked, observed), observed, now)) ??
    // 6. The quorum, or a replacement, needs members that are stopped: start them as they are.
    answer(planStart(desired, observed, now)) ??
    // 7. The members must change while the certificates of some are rejected: renew those.
    answer(planRejectedCertificatesFirst(desired, observed, now)) ??
    //    The same for those that a joining member would reject, because they lack a source address.
    interimStep(planCertificatesBeforeJoins(desired, observed, now)) ??
    // 8. A member's raft works with old members: replace that member.
    interimStep(planOutdatedListRepair(desired, observed, now)) ??
    //    In 9 to 11, a learner or a lost member is dealt with first if it is in the way of the rest.
    // 9. Members have new addresses: move their data first (10), then restart them there (12).
    planNewAddresses(question) ??
    // 10. Data belongs in other directories: move it if move-data is set, else refuse.
    planNewDirectories(question) ??
    answer(refusalWithoutMoveData(desired, observed)) ??
    // 11. The member list differs from hosts: add, replace and remove members.
    planMembershipStep(question) ??
    // 12. Otherwise: bootstrap a cluster, or change release, CA and settings of the one that exists.
    // 13. Once nothing else is left, members that serve plain HTTP take their next step toward TLS.
    thenTls(planCluster(question), question)
  )
}

/** Wraps a plan as a step after which the run looks again and goes on. Passes undefined through. */
const interimStep = (
  planned: { readonly plan: Plan; readonly desired: Desired } | undefined,
): PlanFor | undefined => planned && asInterim(finalStep(planned.plan, planned.desired))

/** Marks a planned step as one after which the run goes on. */
const asInterim = (step: PlanFor): PlanFor => ({ ...step, target: { ...step.target, isFinal: false } })

/** Wraps a plan with which the run ends. */
const finalStep = (plan: Plan, desired: Desired): PlanFor => ({
  plan,
  target: { ...desired, waypoints: [], isFinal: true },
  logLines: [],
})

/** The planners of operations that leave the members as they are. */
const OPERATION_PLANNERS: Readonly<
  Record<Operation, ((desired: Desired, observed: Observed, now: Date) => Plan) | undefined>
> = {
  deploy: undefined,
  health: undefined,
  status: undefined,
  diagnose: undefined,
  backup: planBackup,
  defrag: planDefrag,
  restart: planRestart,
  reboot: planRestart,
  snapshots: undefined,
  restore: undefined,
  'restore-keys': undefined,
  destroy: undefined,
}

/** Plans such an operation as the only step of a run; undefined for any other. */
const planOtherOperation = ({ asked, observed, now }: Question): PlanFor | undefined => {
  const plan = OPERATION_PLANNERS[asked.operation]?.(asked, observed, now)
  return plan && finalStep(withAdviceToDeploy(plan, asked, observed, now), asked)
}

/**
 * Returns the only step of a run whose members are in containers: it changes nothing, or is a refusal.
 * Returns undefined if no member is in one.
 */
const stepForContainers = ({ asked, observed }: Question): PlanFor | undefined => {
  const planned = planContainers(asked, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

/**
 * Plans the next step toward members' new addresses, or refuses them; undefined if no member has one.
 * Learners, lost members, data moves and joins may come first, at the old addresses.
 */
const planNewAddresses = ({ asked, desired, observed, ...options }: Question): PlanFor | undefined => {
  const moved = findMovedMembers(desired, observed)
  const refusal = refusalOfMoving(desired, observed, moved)
  if (refusal) return interimStep({ plan: refusal, desired })
  if (moved.length === 0) return undefined
  const plan = planAddressCorrection(desired, observed, moved)
  if (plan) return interimStep({ plan, desired })
  const whole =
    moved.every(({ up }) => up) &&
    planLearnersAndLostMembers(withOldAddresses(desired, moved), observed, options.now)
  if (whole) return interimStep(whole)
  const readdressed = withNewAddresses(observed, moved)
  const atOldAddresses = () => asInterim(planNextStep(withOldAddresses(asked, moved), observed, options))
  // Data is moved while its member still has the old address.
  if (findDataMoves(desired, readdressed).length > 0 && moved.every((one) => hasOldAddress(observed, one)))
    return atOldAddresses()
  const uncertified = movedWithoutCertificate(observed, moved)
  if (uncertified.length > 0) {
    const first = atOldAddresses()
    const isStuck = first.plan.kind === 'ready' && first.plan.stages.length === 0
    return isStuck ? finalStep(refusalWithoutCertificate(uncertified), desired) : first
  }
  const next = planNextStep(asked, readdressed, { ...options, moved })
  // Members that join before the restarts must look for the others where those are now.
  const joins = next.plan.kind === 'ready' && membersIn(next.plan.stages, 'join').length > 0
  if (joins) return atOldAddresses()
  // Once all have moved, certificates may lose the addresses that led to the old ones.
  return asked.members.some(({ sources }) => sources) ? asInterim(next) : next
}

/**
 * Plans the next step toward moving members' data or WAL to other directories; undefined if none is to be
 * moved. A learner or a lost member is dealt with first.
 */
const planNewDirectories = ({ asked, desired, observed, now }: Question): PlanFor | undefined => {
  const relocated = findDataMoves(desired, observed)
  if (relocated.length === 0) return undefined
  const whole = planLearnersAndLostMembers(desired, observed, now)
  if (whole) return interimStep(whole)
  const kept = withKeptFlags(desired, asked, observed)
  return interimStep({
    plan: planDataMoves(kept, observed, relocated),
    desired: withRunningRelease(kept, observed),
  })
}

/**
 * Plans the next step toward adding, replacing or removing members; undefined if the member list needs no
 * such change. Restarts that must come first are planned first.
 */
const planMembershipStep = ({ asked, desired, observed, ...options }: Question): PlanFor | undefined => {
  const change = membershipChange(desired, observed)
  if (change === undefined) return undefined
  const evidence = desired.members.map((member) => evidenceOf(desired, observed, member))
  const refusal = refusalOfClusterState(desired, observed, { kind: 'existing', evidence })
  if (refusal) return finalStep(refusal, desired)
  // A member that stays and is down, or has a new address, is restarted before the member list changes.
  const present = withPresentMembersOnly(asked, observed, change, options.moved)
  const restart = present && planNextStep(present, observed, options)
  if (restart?.plan.kind === 'ready' && restart.plan.stages.length > 0) return asInterim(restart)
  const planned = planMembers(desired, observed, change, options.now)
  // A learner has its certificate already, and no member can be restarted with a new CA until it votes.
  const whole =
    distrustsCa(planned) &&
    learnerOf(desired, observed) &&
    planLearnersAndLostMembers(desired, observed, options.now)
  return interimStep(whole || planned)
}

/** Plans the next step toward TLS in the members' present layout, if `layout: own` has to wait for that. */
const planTlsBeforeLayout = ({ asked, desired, observed, ...options }: Question): PlanFor | undefined => {
  const present = inPresentLayout(asked, observed)
  return present && { ...asInterim(planNextStep(present.asked, present.observed, options)), logLines: [] }
}

/** Lets a run go on toward `tls` after the step that would end it. The next step replaces an empty one. */
const thenTls = (last: PlanFor, { desired, observed, now }: Question): PlanFor => {
  const [step] = openTlsSteps(desired, observed)
  if (step === undefined || last.plan.kind === 'blocked' || !last.target.isFinal) return last
  if (last.plan.stages.length > 0) return asInterim(last)
  const planned = planTlsStep(last.target, withoutLeavingHosts(desired, observed), step, now)
  return { ...asInterim(finalStep(planned.plan, planned.desired)), logLines: last.logLines }
}

/** Plans or refuses a bootstrap, or the next change of a cluster whose members stay the same. */
const planCluster = ({ asked, desired, observed: allHosts, ...options }: Question): PlanFor => {
  const { now, newToken = NEW_TOKEN } = options
  const refuse = (plan: Plan): PlanFor => finalStep(plan, desired)
  const observed = withoutLeavingHosts(desired, allHosts)
  const situation = judgeSituation(desired, observed)
  if (situation.kind === 'mixed') return refuse(blocked(situation.summary, { findings: situation.findings }))
  const refusal = refusalOfClusterState(desired, observed, situation)
  if (refusal) return refuse(refusal)
  const chosen = resolveRelease(desired, observed, situation.kind)
  if (!chosen.ok)
    return refuse(blocked('version is not set, and the hosts do not show which release to keep', chosen))
  const { release } = chosen
  const logLines = when(chosen.logLine !== '', chosen.logLine)
  // The flags were checked with the inputs if `version` is set. Otherwise the release is known only now.
  const findings = asked.release.version === '' ? unknownFlagFindings(asked, release.version) : []
  if (findings.length > 0)
    return refuse(blocked(`etcd ${release.version} would not start with etcd-args`, { findings }))
  if (situation.kind === 'existing') {
    const waypoints = waypointsTo({ ...withKeptFlags(desired, asked, observed), release }, observed, now)
    return { ...planNextWaypoint(waypoints, observed, options), logLines }
  }
  const notFresh = situation.kind === 'fresh' ? refusalOfBootstrap(desired, allHosts) : undefined
  if (notFresh) return refuse(notFresh)
  const withRealToken = withNewToken({ ...desired, release }, newToken)
  const plan = planBootstrap({ ...desired, release }, observed, { now, kind: situation.kind, withRealToken })
  return { ...finalStep(plan, withRealToken), logLines }
}

const withoutLeavingHosts = ({ members }: Desired, observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.filter((host) => members.some(({ name }) => name === host.member)),
})

/**
 * Plans the change to the first waypoint (a release or a CA step on the way to the inputs) that is not
 * reached yet, or to the last one if all are.
 */
const planNextWaypoint = (
  [desired, ...waypoints]: Waypoints,
  observed: Observed,
  options: Options,
): PlanFor => {
  const plan = planChange(desired, observed, options, waypoints)
  if (plan.kind === 'blocked') return finalStep(plan, desired)
  const [next, ...others] = waypoints
  if (plan.stages.length === 0 && next) return planNextWaypoint([next, ...others], observed, options)
  if (bringsMembersBack(plan))
    return { plan, target: { ...desired, waypoints: [], isFinal: false }, logLines: [] }
  // Restarts may make the raft snapshots possible that the members owe.
  const savesNext = membersIn(plan.stages, 'roll').length > 0 && snapshotsMustWait(desired, observed)
  return { plan, target: { ...desired, waypoints, isFinal: next === undefined && !savesNext }, logLines: [] }
}
