/*
 * Settings are "staged" while `stop-after` has given them to only some members. Units cannot show that,
 * because a member also differs from the others before a rollback, and after a manual edit. So a restart
 * records in the journal that its settings are staged, and the run that ends the rollout records the end on
 * every host.
 */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { RolloutChange, SettingsHistory } from '../../cluster/roll/history.js'
import { knownSettings, unitSettings } from '../../etcd/settings/settings.js'
import type { ReadyPlan } from '../plan.js'
import type { RestartCause, Stage } from '../stage.js'

/** Returns the members whose restart changes `part`. */
export const membersRestartedFor = (stages: readonly Stage[], part: RestartCause): readonly string[] =>
  stages.flatMap((stage) =>
    stage.kind === 'roll'
      ? stage.items.filter(({ parts }) => parts.includes(part)).map(({ member }) => member)
      : [],
  )

/** The new release of an adopted member also changes its unit. The history of the upgrade covers that. */
const membersRestartedForSettings = (stages: readonly Stage[]): readonly string[] =>
  membersRestartedFor(stages, 'unit').filter(
    (member) => !membersRestartedFor(stages, 'release').includes(member),
  )

type Step = Pick<ReadyPlan, 'stages' | 'rollout'>

const isStaged = ({ state }: SettingsHistory): boolean => state === 'staged'

/**
 * Returns the histories of the members that are ahead in a rollout: they already have the settings that the
 * members in `next` get in this step. `later` lists the other members that lack those settings. A rollback
 * changes only members that the rollout has reached, so none is ahead then.
 */
export const historiesOfUpdatedMembers = (
  { hosts, settingsHistories: histories = [] }: Observed,
  next: readonly string[],
  later: readonly string[] = [],
): readonly SettingsHistory[] => {
  const nextHistories = histories.filter(({ member }) => next.includes(member))
  const behind = nextHistories.filter((history) => !isStaged(history))
  return histories.filter((history) => {
    const { member, state, upgradedAgoMs = 0 } = history
    const isUpdated = !next.includes(member) && !later.includes(member)
    // If all members are staged, a run was interrupted before it recorded the end of an earlier rollout.
    if (state === 'staged')
      return (isUpdated && histories.every(isStaged) ? nextHistories : behind).length > 0
    // Without our drop-in, an adopted member has only the settings that it came with.
    const isUntouched = hosts.some(
      (host) => host.member === member && host.adopted && !host.adopted.override.unitText,
    )
    const isEarlier = (other: SettingsHistory): boolean => (other.upgradedAgoMs ?? Infinity) > upgradedAgoMs
    return state === 'unknown' && isUpdated && !isUntouched && behind.some(isEarlier)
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
    hosts
      .filter((host) => host.member === name)
      .some(
        (host) =>
          lastFlag(knownSettings(host) ?? unitSettings(host)?.knownFlags ?? [], flag.name) === flag.value,
      )
  return requested.some((flag) => has(member, flag) && others.some((other) => !has(other, flag)))
}

/** Returns the members whose staged settings a step rolls out to another member. */
export const membersWithSettingsToRollOut = (
  { stages, rollout }: Step,
  observed: Observed,
  requested: readonly EtcdFlag[],
): readonly SettingsHistory[] => {
  const changing = membersRestartedFor(stages, 'unit')
  const outdated = [...changing, ...(rollout?.remaining ?? [])]
  const ahead = historiesOfUpdatedMembers(observed, membersRestartedForSettings(stages), outdated)
  return (observed.settingsHistories ?? []).filter((history) => {
    if (ahead.includes(history) && !outdated.includes(history.member)) return true
    // Other settings for this member may be the rollback or the fix, unless they keep its staged flag.
    return isStaged(history) && hasFlagThatOthersLack(observed, history.member, changing, requested)
  })
}

/** Checks whether the settings that a step gives to members belong to a staged rollout. */
export const hasStagedSettings = (plan: Step, { settingsHistories = [] }: Observed): boolean =>
  membersRestartedFor(plan.stages, 'unit').length > 0 &&
  (plan.rollout !== undefined || settingsHistories.some(isStaged))

/** Checks whether a step completes staged settings, or rolls them back. */
export const endsStagedSettings = (plan: Step, observed: Observed): boolean =>
  plan.rollout === undefined && hasStagedSettings(plan, observed)

/** Returns what the journal records about the restart of a member. */
export const changesToRecord = (plan: Step, observed: Observed, member: string): readonly RolloutChange[] => {
  if (membersRestartedFor(plan.stages, 'release').includes(member)) return ['version']
  if (!membersRestartedFor(plan.stages, 'unit').includes(member)) return []
  return [hasStagedSettings(plan, observed) ? 'staged-settings' : 'settings']
}
