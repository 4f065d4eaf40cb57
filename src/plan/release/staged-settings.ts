/*
 * Settings are "staged" while `stop-after` has given them to only some members. Units cannot show that,
 * because a member also differs from the others before a rollback, and after a manual edit. So a restart
 * records in the journal that its settings are staged, and the run that ends the rollout records the end on
 * every host.
 */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import type { RolloutChange, SettingsHistory } from '../../cluster/roll/history.js'
import { currentFlags } from '../../etcd/settings/settings.js'
import type { ReadyPlan } from '../plan.js'
import { membersIn, type RestartCause, type Stage } from '../stage.js'
import { installationOn } from '../state/installation.js'

/** Returns the members that a rolling restart (the stage `roll`) restarts for this cause. */
export const membersRestartedFor = (stages: readonly Stage[], cause: RestartCause): readonly string[] =>
  stages.flatMap((stage) =>
    stage.kind === 'roll'
      ? stage.items.filter(({ parts: causes }) => causes.includes(cause)).map(({ member }) => member)
      : [],
  )

/** Returns the members that get all requested settings. A data move and a new layout write the unit too. */
export const membersWithNewUnit = (stages: readonly Stage[]): readonly string[] => [
  ...membersRestartedFor(stages, 'unit'),
  ...membersRestartedFor(stages, 'layout'),
  ...membersIn(stages, 'relocate'),
]

/** Omits members that also get a new release, which may change their unit too and counts as an upgrade. */
const membersRestartedForSettings = (stages: readonly Stage[]): readonly string[] =>
  membersRestartedFor(stages, 'unit').filter(
    (member) => !membersRestartedFor(stages, 'release').includes(member),
  )

type Step = Pick<ReadyPlan, 'stages' | 'rollout' | 'upgrade'>

/** Returns the members that a step gives another version. A package may have installed its binary already. */
export const membersWithNewVersion = ({ stages, rollout, upgrade }: Step): readonly string[] =>
  membersIn(stages, 'roll').filter(
    (name) =>
      membersRestartedFor(stages, 'release').includes(name) ||
      (!rollout?.remaining.includes(name) &&
        upgrade?.from.some(({ member, version }) => member === name && version !== upgrade.to)),
  )

const isStaged = ({ state }: SettingsHistory): boolean => state === 'staged'

/**
 * Returns the histories of the members that an unfinished rollout has already updated, if this step continues
 * that rollout. `next` names the members that get new settings in this step, and `later` the other members
 * that lack them. A rollback does not continue a rollout: it changes only members whose settings are staged.
 */
export const historiesOfUpdatedMembers = (
  { hosts, settingsHistories: histories = [] }: Observed,
  next: readonly string[],
  later: readonly string[] = [],
): readonly SettingsHistory[] => {
  const notReached = histories.filter((history) => next.includes(history.member) && !isStaged(history))
  return histories.filter(({ member, state, upgradedAgoMs: settingsAgeMs = 0 }) => {
    if (state === 'staged') return notReached.length > 0
    const isUpToDate = !next.includes(member) && !later.includes(member)
    const isUntouched = hosts.some((host) => host.member === member && installationOn(host).isUntouched)
    // If the journal does not show whether a member's settings are staged, their age decides: a rollout has
    // given it newer settings than a member that is still waiting.
    const wasChangedLater = notReached.some((other) => (other.upgradedAgoMs ?? Infinity) > settingsAgeMs)
    return state === 'unknown' && isUpToDate && !isUntouched && wasChangedLater
  })
}

/** Checks whether `member` has one of the requested flags, and one of the `others` does not. */
export const hasFlagThatOthersLack = (
  { hosts }: Observed,
  member: string,
  others: readonly string[],
  requested: readonly EtcdFlag[],
): boolean => {
  const has = (name: string, flag: EtcdFlag): boolean =>
    hosts.some((host) => host.member === name && lastFlag(currentFlags(host), flag.name) === flag.value)
  return requested.some((flag) => has(member, flag) && others.some((other) => !has(other, flag)))
}

/** Returns the members whose staged settings a step rolls out to another member. */
export const membersWithSettingsToRollOut = (
  { stages, rollout }: Step,
  observed: Observed,
  requested: readonly EtcdFlag[],
): readonly SettingsHistory[] => {
  const changing = membersWithNewUnit(stages)
  const outdated = [...changing, ...(rollout?.remaining ?? [])]
  const updated = historiesOfUpdatedMembers(observed, membersRestartedForSettings(stages), outdated)
  return (observed.settingsHistories ?? []).filter((history) => {
    if (updated.includes(history) && !outdated.includes(history.member)) return true
    // A staged member that changes again is being rolled back or fixed. It still counts if it already has a
    // requested flag that this step gives to another member.
    return isStaged(history) && hasFlagThatOthersLack(observed, history.member, changing, requested)
  })
}

/** Checks whether the settings that a step gives to members belong to a staged rollout. */
export const hasStagedSettings = (plan: Step, { settingsHistories = [] }: Observed): boolean =>
  membersRestartedFor(plan.stages, 'unit').length > 0 &&
  (plan.rollout !== undefined || settingsHistories.some(isStaged))

/** Checks whether a member that joins now may replace one that has crashed in an unfinished rollout. */
export const joinsDuringRollout = (
  { stopAfter }: RunSettings,
  { settingsHistories = [] }: Observed,
): boolean => stopAfter !== undefined || settingsHistories.some(isStaged)

/** Checks whether a step completes staged settings, or rolls them back. */
export const endsStagedSettings = (plan: Step, observed: Observed): boolean =>
  plan.rollout === undefined && hasStagedSettings(plan, observed)

/**
 * Checks whether a step begins a rollout that would leave every member staged. The earlier rollout then has
 * no recorded end, because its run was interrupted or the members that it spared have left. That end must be
 * recorded first, or the following stages would look like a rollback.
 */
export const followsUnrecordedEnd = (
  { stages, rollout }: Step,
  observed: Observed,
  requested: readonly EtcdFlag[],
): boolean => {
  const { settingsHistories: histories = [] } = observed
  const changing = membersRestartedForSettings(stages)
  const members = histories.map(({ member }) => member)
  return (
    rollout?.updated.length === 0 &&
    changing.length > 0 &&
    histories.some(isStaged) &&
    histories.every((history) => isStaged(history) || changing.includes(history.member)) &&
    // A rollout whose flag is still on its way to other members has not ended.
    !members.some((member) => hasFlagThatOthersLack(observed, member, members, requested))
  )
}

/** Returns what the journal records about the restart of a member. */
export const changesToRecord = (plan: Step, observed: Observed, member: string): readonly RolloutChange[] => {
  if (membersWithNewVersion(plan).includes(member)) return ['version']
  if (!membersRestartedFor(plan.stages, 'unit').includes(member)) return []
  return [hasStagedSettings(plan, observed) ? 'staged-settings' : 'settings']
}
