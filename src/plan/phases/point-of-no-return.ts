/**
 * Keeps a run from completing a minor upgrade by accident. That is the point of no return: once no member
 * runs the old minor version, etcd rejects it (release/point-of-no-return.ts).
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { blocked } from '../blocked.js'
import { planFirstRollback, restartStopsWrites, servingVoters } from '../change/first-rollback.js'
import { membersWithOutdatedList } from '../members/outdated-list.js'
import {
  aboutInput,
  aboutMembers,
  type CompletedUpgrade,
  type Plan,
  type ReadyPlan,
  stepsIn,
} from '../plan.js'
import {
  completedUpgrades,
  describeCompletionEffect,
  holdsMembersBack,
  stopAfterExceededFinding,
  upgradeCompletedBy,
} from '../release/point-of-no-return.js'
import { finalStep, interimStep, type PlanWithTarget } from '../step.js'
import { type ChangePhase, planPhase, runState, targetWithRetainedFlags } from './phase.js'

/**
 * Marks a step that completes a minor upgrade. If the deploy requests the older version, the step is replaced
 * by one that keeps a rollback possible, or by a refusal. A deploy without `version` is refused as ambiguous
 * while a rollback is still possible.
 */
export const withPointOfNoReturn = (
  step: PlanWithTarget,
  runDesired: Desired,
  observed: Observed,
  now: Date,
): PlanWithTarget => {
  const { plan, target } = step
  const upgrade = plan.kind === 'ready' && upgradeCompletedBy({ ...plan, target }, observed)
  if (!upgrade) return step
  const markedStep = { ...step, plan: { ...plan, completesUpgrade: upgrade } }
  const { version } = runDesired.release
  if (runDesired.operation !== 'deploy' || mayBeRolledBackFirst(observed)) return markedStep
  if (version === '')
    return canRollBack(upgrade, observed)
      ? finalStep(refusalWithoutVersion(upgrade, observed), runDesired)
      : markedStep
  if (compareMinors(version, upgrade.to) >= 0) return markedStep
  // Plan the rollback with the requested release, but the current members, addresses and directories.
  const rollback =
    canRollBack(upgrade, observed) &&
    minorOf(version) === upgrade.from &&
    planPhase({ plan: rollBackFirst, applies: ['release'] }, runState(runDesired, observed, { now }))
  return rollback || finalStep(refusalOfOldVersion(upgrade, version), runDesired)
}

/** A host may still roll back an earlier run's change. The checks then apply to the plan after that. */
const mayBeRolledBackFirst = ({ hosts }: Observed): boolean => hosts.some(({ unconfirmed }) => unconfirmed)

/**
 * A rollback is possible only if a removal, not a restart, would complete the upgrade, and the old minor is
 * known. It restarts members, so it also needs a quorum, and members that agree on the member list.
 */
const canRollBack = ({ removed, isMinorGuessed }: CompletedUpgrade, observed: Observed): boolean =>
  removed.length > 0 &&
  !isMinorGuessed &&
  observed.cluster?.statuses?.some(({ isLeader }) => isLeader) === true &&
  membersWithOutdatedList(observed).length === 0

/** Plans a step that rolls back a serving voter, after which the run observes the hosts and plans again. */
const rollBackFirst: ChangePhase = (input) => {
  const { target, observed, now } = input
  const members = target.members.filter(({ name }) => servingVoters(observed).includes(name))
  const rollbackTarget = targetWithRetainedFlags({ ...target, members }, input)
  return interimStep(planFirstRollback(rollbackTarget, observed, now), rollbackTarget)
}

const undoAdvice = ({ from }: CompletedUpgrade, observed: Observed): string =>
  `deploy the previous ${from} version without stop-after${restartStopsWrites(observed) ? ', and with allow-downtime' : ''}`

const refusalWithoutVersion = (upgrade: CompletedUpgrade, observed: Observed): Plan =>
  blocked('version is not set, and an upgrade is staged or unfinished', {
    findings: [
      {
        kind: 'version-ambiguous',
        about: aboutMembers(...upgrade.removed),
        problem: `would be removed, which ${describeCompletionEffect(upgrade)}`,
        next: `to complete the upgrade, deploy version ${upgrade.to} without stop-after; to undo it, ${undoAdvice(upgrade, observed)}`,
        advice: { set: { version: upgrade.to, 'stop-after': '' } },
      },
    ],
  })

const refusalOfOldVersion = (upgrade: CompletedUpgrade, version: string): Plan =>
  blocked(`the members cannot return to ${version}`, {
    findings: [
      {
        kind: 'release-unreachable',
        about: aboutInput('version'),
        problem: `is ${version}, but this run ${describeCompletionEffect(upgrade)}`,
        next: `to continue on ${minorOf(upgrade.to)}, deploy version ${upgrade.to} without stop-after; to return to ${version}, restore a snapshot with that version (docs/restore.md)`,
        advice: { set: { version: upgrade.to, 'stop-after': '' } },
      },
    ],
  })

/** Refuses a run that would complete a minor upgrade in spite of `stop-after`. */
export const refuseCompletionWithStopAfter = (
  plan: ReadyPlan,
  runDesired: Desired,
  observed: Observed,
): Plan => {
  const [upgrade] = completedUpgrades(stepsIn(plan))
  if (upgrade === undefined || !holdsMembersBack(runDesired, observed) || mayBeRolledBackFirst(observed))
    return plan
  const undo = canRollBack(upgrade, observed) ? undoAdvice(upgrade, observed) : undefined
  return blocked('this change cannot be rolled out in stages', {
    findings: [stopAfterExceededFinding(upgrade, runDesired.release.version, undo)],
  })
}
