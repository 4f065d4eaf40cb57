/**
 * Stops a rollout if a member has crashed with its new version or settings. To continue anyway, the user
 * accepts the crash by restarting that member with the restart operation.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import {
  ACCEPT_CRASH,
  crashAdvice,
  describeCrashes,
  type MemberHistory,
  ROLL_BACK_SETTINGS,
  rollBackVersion,
} from '../../cluster/roll/history.js'
import { isDowngrade, lowestVersion } from '../../cluster/version.js'
import { blockedIfAny } from '../blocked.js'
import { aboutMembers, type Finding, type ReadyPlan, type RunRemedy, type UpgradePlan } from '../plan.js'
import { membersIn, stagesBeforeReplan } from '../stage.js'
import { hostOf } from '../state/hosts.js'
import { whyStartIsUnsafe } from '../state/versions.js'
import type { PlanWithTarget } from '../step.js'
import {
  membersWithNewVersion,
  membersWithSettingsToRollOut,
  hasFlagThatOthersLack,
} from './staged-settings.js'

/** A member that already has the change, so that its crashes block the step. */
interface ChangedMember {
  readonly history: MemberHistory
  readonly change: 'the upgrade' | 'its settings changed'
  /** The advice on how to roll the change back. */
  readonly rollBack: string
}

/**
 * Refuses a step that continues a rollout after a crash. A step that first finishes interrupted work is not
 * checked, because the run plans again after that work.
 */
export const refuseRolloutAfterCrash = (
  step: PlanWithTarget,
  runDesired: Desired,
  observed: Observed,
): PlanWithTarget => {
  const { plan } = step
  if (plan.kind === 'blocked' || stagesBeforeReplan(plan.stages).length < plan.stages.length) return step
  // A rollback is never refused. A leaving member that is down is ignored, because it cannot be restarted.
  const isRelevant = ({ member, version }: MemberHistory): boolean =>
    !isDowngrade([version], runDesired.release.version) &&
    (runDesired.members.some(({ name }) => name === member) ||
      observed.cluster?.statuses?.some((status) => status.member === member) === true)
  const upgraded = (observed.histories ?? [])
    .filter(isRelevant)
    .flatMap((history) => asUpgradedMember(history, plan, observed) ?? [])
  const reconfigured = reconfiguredMembers(plan, runDesired, observed).filter(({ history }) =>
    isRelevant(history),
  )
  const findingsOf = (members: readonly ChangedMember[]): readonly Finding[] =>
    members.flatMap((changed) => crashFindings(changed, plan, observed))
  const refusal =
    blockedIfAny('the upgrade cannot continue', findingsOf(upgraded)) ??
    blockedIfAny('the rollout cannot continue', findingsOf(reconfigured))
  if (refusal) return { ...step, plan: refusal }
  const partialHistories = [...upgraded, ...reconfigured].flatMap(({ history }) =>
    history.isPartial ? `${history.member}: ${describeCrashes(history)}` : [],
  )
  const warnings = [...(plan.warnings ?? []), ...new Set(partialHistories)]
  return partialHistories.length === 0 ? step : { ...step, plan: { ...plan, warnings } }
}

/**
 * Returns the member if its crashes must block this step; otherwise undefined. They do if the step gives its
 * new version to other members, makes a minor upgrade final, or removes a member during an upgrade.
 */
const asUpgradedMember = (
  history: MemberHistory,
  plan: ReadyPlan,
  observed: Observed,
): ChangedMember | undefined => {
  const { upgrade, rollout, stages, completesUpgrade } = plan
  const { member, version } = history
  const changedMember = (previous?: string): ChangedMember => ({
    history,
    change: 'the upgrade',
    rollBack: rollBackVersion(previous),
  })
  const previous = upgrade && versionBeforeUpgrade(upgrade)
  if (upgrade && previous !== undefined) {
    // A crashed member that was replaced with the old version may be upgraded again, if `stop-after` spares
    // all others. But a scheduled deploy must not undo somebody's rollback.
    const upgradesNoOther = membersWithNewVersion(plan).every((name) => name === member && !history.isUndone)
    if (rollout && upgradesNoOther) return undefined
    if (version === upgrade.to) return changedMember(previous)
    // The requested version may be the fix, so the crashes block only if all members run the crashed one.
    return upgrade.from.every((other) => other.version === version) ? changedMember() : undefined
  }
  const { statuses = [] } = observed.cluster ?? {}
  const oldest = lowestVersion(statuses.map((status) => status.version))
  // The step may remove the last old member. Without a leader, or if the upgrade may be complete already,
  // there is no rollback to protect.
  const makesUpgradeFinal =
    completesUpgrade !== undefined &&
    !completesUpgrade.isMinorGuessed &&
    statuses.some(({ isLeader }) => isLeader)
  if (makesUpgradeFinal)
    return changedMember(version === oldest ? `the previous ${completesUpgrade.from} release` : oldest)
  // A removal must neither discard an upgraded member's history, nor complete a patch upgrade.
  const removed = voluntaryRemovals(plan, observed)
  const leavesNoOldMember =
    membersIn(stages, 'join').length === 0 &&
    statuses.every((status) => status.version !== oldest || removed.includes(status.member))
  return version !== oldest && removed.length > 0 && (removed.includes(member) || leavesNoOldMember)
    ? changedMember(oldest)
    : undefined
}

/**
 * Returns the members that a step removes by choice. Their crashes must be checked, because a removal drops
 * the history. Returns none while a member is down: the removal may be the repair, and no restart is allowed.
 */
const voluntaryRemovals = ({ stages }: ReadyPlan, observed: Observed): readonly string[] =>
  isAnyStatusMissing(observed) ? [] : membersIn(stages, 'remove')

const isAnyStatusMissing = ({ cluster }: Observed): boolean =>
  cluster?.statuses === undefined || cluster.statuses.length < cluster.members.length

/** Returns the members with settings from an unfinished rollout, if the step continues it or removes them. */
const reconfiguredMembers = (
  plan: ReadyPlan,
  runDesired: Desired,
  observed: Observed,
): readonly ChangedMember[] => {
  const updated = membersWithSettingsToRollOut(plan, observed, runDesired.etcd.args)
  const removed = voluntaryRemovals(plan, observed)
  const staying = runDesired.members.map(({ name }) => name)
  // A removal counts only if the member has a requested flag that others lack. Otherwise it is a rollback.
  const updatedAndRemoved = (observed.settingsHistories ?? []).filter(
    ({ member, state }) =>
      state === 'staged' &&
      removed.includes(member) &&
      hasFlagThatOthersLack(observed, member, staying, runDesired.etcd.args),
  )
  return [...new Set([...updated, ...updatedAndRemoved])].map((history) => ({
    history,
    change: 'its settings changed',
    rollBack: ROLL_BACK_SETTINGS,
  }))
}

const crashFindings = (
  { history, change, rollBack }: ChangedMember,
  plan: ReadyPlan,
  observed: Observed,
): Finding[] => {
  const { member, version, crashes = 0, unread: readError } = history
  const about = aboutMembers(member)
  if (readError !== undefined)
    return [{ kind: 'crashes-unknown', about, problem: readError, next: 'run again once its host responds' }]
  if (crashes === 0) return []
  const what = history.isUndone
    ? `etcd has crashed since the upgrade to ${version}, which was undone on its host`
    : `etcd ${version} has crashed since ${change}`
  const problem = `${what}: ${describeCrashes(history)}`
  return [{ kind: 'crashed-since-change', about, problem, ...crashRemedy(member, rollBack, plan, observed) }]
}

/**
 * Advises how to accept or undo a crash. `advice` is a run that comes first (`isFirst`), with the inputs in
 * `asBefore` set back. The restart operation needs every member to be up, and to start as it runs.
 */
const crashRemedy = (member: string, rollBack: string, plan: ReadyPlan, observed: Observed): RunRemedy => {
  const next = crashAdvice(member, rollBack)
  const whyUnsafe = whyStartIsUnsafe(observed, hostOf(observed, { name: member }))
  const first = isAnyStatusMissing(observed)
    ? 'start the members that are down'
    : whyUnsafe && `repair ${member}, which ${whyUnsafe}`
  if (first === undefined) return { next, advice: ACCEPT_CRASH }
  if (plan.completesUpgrade?.removed.length)
    return {
      next: `find the cause in the journal of ${member}; then roll back by ${rollBack} and removing stop-after, and repeat the upgrade once all members are up`,
      advice: { set: { 'stop-after': '' }, asBefore: ['version'], isFirst: true },
    }
  return {
    next: `first deploy with stop-after 0 to ${first}; ${next}`,
    advice: { set: { 'stop-after': '0' }, isFirst: true },
  }
}

/** Returns the version of the members that are not upgraded yet; undefined for a downgrade or rollback. */
export const versionBeforeUpgrade = ({ from, to }: UpgradePlan): string | undefined => {
  const versions = from.map(({ version }) => version)
  return isDowngrade(versions, to) ? undefined : versions.find((version) => version !== '' && version !== to)
}
