/** A rollout does not continue past a member that has crashed with its new version or settings. */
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
import { aboutMembers, type Finding, type ReadyPlan, type UpgradePlan } from '../plan.js'
import { membersIn, stagesBeforeReplan } from '../stage.js'
import type { PlanFor } from '../step.js'
import { membersAhead, membersGetting } from './staged-settings.js'

/** A member whose history decides whether a step may go ahead. */
interface Witness {
  readonly history: MemberHistory
  readonly change: 'the upgrade' | 'its settings changed'
  readonly rollBack: string
}

/** Refuses a step that continues a rollout. Unfinished work goes first, and a new plan follows it. */
export const withCrashesChecked = (step: PlanFor, observed: Observed): PlanFor => {
  const { plan } = step
  if (plan.kind === 'blocked' || stagesBeforeReplan(plan.stages).length < plan.stages.length) return step
  const ofRelease = [...ofUpgrade(plan, observed), ...ofRemovalInUpgrade(plan, observed)]
  const findings = ofRelease.flatMap((witness) => crashFindings(witness, plan, observed))
  const ofSettings = ofStagedSettings(plan, observed)
  const refusal =
    blockedIfAny('the upgrade cannot continue', findings) ??
    blockedIfAny(
      'the rollout cannot continue',
      ofSettings.flatMap((witness) => crashFindings(witness, plan, observed)),
    )
  if (refusal) return { ...step, plan: refusal }
  const unknown = [...ofRelease, ...ofSettings].flatMap(({ history }) =>
    history.isPartial ? `${history.member}: ${describeCrashes(history)}` : [],
  )
  const warnings = [...(plan.warnings ?? []), ...new Set(unknown)]
  return unknown.length === 0 ? step : { ...step, plan: { ...plan, warnings } }
}

const upgraded = (history: MemberHistory, previous: string | undefined): Witness => ({
  history,
  change: 'the upgrade',
  rollBack: rollBackVersion(previous),
})

const ofUpgrade = ({ upgrade, rollout, stages }: ReadyPlan, { histories = [] }: Observed): Witness[] => {
  const previous = upgrade && versionBeforeUpgrade(upgrade)
  if (upgrade === undefined || previous === undefined) return []
  return histories.flatMap((history) => {
    // After its replacement, a member may get the version again within its stage. Its crashes still count.
    if (rollout && membersGetting(stages, 'release').every((member) => member === history.member)) return []
    if (history.version === upgrade.to) return upgraded(history, previous)
    // In a cluster with mixed versions, a later release for the crashed member may be the fix.
    return upgrade.from.every(({ version }) => version === history.version)
      ? upgraded(history, undefined)
      : []
  })
}

/** Removing a crashed member would take its history along, and removing all old ones ends the upgrade. */
const ofRemovalInUpgrade = (plan: ReadyPlan, observed: Observed): Witness[] => {
  const { histories = [], cluster: { statuses = [] } = {} } = observed
  const removed = removedByChoice(plan, observed)
  const oldest = lowestVersion(statuses.map(({ version }) => version))
  const keepsOld =
    membersIn(plan.stages, 'join').length > 0 ||
    statuses.some(({ member, version }) => version === oldest && !removed.includes(member))
  return histories
    .filter(({ version }) => removed.length > 0 && version !== oldest)
    .filter(({ member }) => removed.includes(member) || !keepsOld)
    .map((history) => upgraded(history, oldest))
}

/** While a member is down, a removal may be the repair, and the restart operation cannot accept a crash. */
const removedByChoice = ({ stages }: ReadyPlan, observed: Observed): readonly string[] =>
  isMemberDown(observed) ? [] : membersIn(stages, 'remove')

const isMemberDown = ({ cluster }: Observed): boolean =>
  cluster?.statuses === undefined || cluster.statuses.length < cluster.members.length

const ofStagedSettings = (plan: ReadyPlan, observed: Observed): Witness[] => {
  // Going back to an older release is never refused, whichever flags change with it.
  if (plan.upgrade && versionBeforeUpgrade(plan.upgrade) === undefined) return []
  const ahead = membersAhead(observed, membersGetting(plan.stages, 'unit'), plan.rollout?.remaining)
  const removed = removedByChoice(plan, observed)
  return (observed.settingsHistories ?? [])
    .filter(
      (history) =>
        ahead.includes(history) || (history.state === 'staged' && removed.includes(history.member)),
    )
    .map((history) => ({ history, change: 'its settings changed', rollBack: ROLL_BACK_SETTINGS }))
}

const crashFindings = (
  { history, change, rollBack }: Witness,
  plan: ReadyPlan,
  observed: Observed,
): Finding[] => {
  const { member, version, crashes = 0, unread } = history
  const about = aboutMembers(member)
  if (unread !== undefined)
    return [{ kind: 'crashes-unknown', about, problem: unread, next: 'run again once its host responds' }]
  if (crashes === 0) return []
  const next = crashAdvice(member, rollBack)
  // The restart operation needs every member to be up, and every host to have a member.
  const remedy = isMemberDown(observed)
    ? {
        next: `${next}; before a restart, start the members that are down by deploying with stop-after 1`,
        advice: { set: { 'stop-after': '1' }, isFirst: true as const },
      }
    : membersIn(plan.stages, 'join', 'remove').length > 0
      ? {
          next: `${next}; for the restart, list the present members in hosts`,
          advice: { ...ACCEPT_CRASH, asBefore: ['hosts'] },
        }
      : { next, advice: ACCEPT_CRASH }
  const problem = `etcd ${version} has crashed since ${change}: ${describeCrashes(history)}`
  return [{ kind: 'crashed-since-change', about, problem, ...remedy }]
}

/** Returns the version of the members that are not upgraded yet; undefined for a downgrade or rollback. */
export const versionBeforeUpgrade = ({ from, to }: UpgradePlan): string | undefined => {
  const versions = from.map(({ version }) => version)
  return isDowngrade(versions, to) ? undefined : versions.find((version) => version !== '' && version !== to)
}
