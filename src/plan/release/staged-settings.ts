/*
 * Which members have settings that a staged rollout is still trying out. Their units cannot show that: one
 * member also differs from the others before a rollback, and after a manual edit. So a restart records in the
 * journal that its settings are staged, and the run that ends the rollout records that on every host.
 */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { RolloutChange, SettingsHistory } from '../../cluster/roll/history.js'
import { knownSettings, unitSettings } from '../../etcd/settings/settings.js'
import type { ReadyPlan } from '../plan.js'
import type { Restarted, Stage } from '../stage.js'

export const membersGetting = (stages: readonly Stage[], part: Restarted): readonly string[] =>
  stages.flatMap((stage) =>
    stage.kind === 'roll'
      ? stage.items.filter(({ parts }) => parts.includes(part)).map(({ member }) => member)
      : [],
  )

/** The new release of an adopted member also changes its unit. The history of the upgrade covers that. */
const membersGettingOnlySettings = (stages: readonly Stage[]): readonly string[] =>
  membersGetting(stages, 'unit').filter((member) => !membersGetting(stages, 'release').includes(member))

type Step = Pick<ReadyPlan, 'stages' | 'rollout'>

const isStaged = ({ state }: SettingsHistory): boolean => state === 'staged'

/**
 * Returns the histories of the members that got their settings in a rollout which has not reached one of the
 * members in `next`. A rollback changes only members that the rollout has reached, so it finds none. `later`
 * are the other members that lack the requested settings.
 */
export const membersAhead = (
  { hosts, settingsHistories: histories = [] }: Observed,
  next: readonly string[],
  later: readonly string[] = [],
): readonly SettingsHistory[] => {
  const getsSettings = histories.filter(({ member }) => next.includes(member))
  const behind = getsSettings.filter((history) => !isStaged(history))
  return histories.filter((history) => {
    const { member, state, upgradedAgoMs = 0 } = history
    const isUpdated = !next.includes(member) && !later.includes(member)
    // If all members are staged, a run was interrupted before it recorded the end of an earlier rollout.
    if (state === 'staged') return (isUpdated && histories.every(isStaged) ? getsSettings : behind).length > 0
    // Without our drop-in, an adopted member has only the settings that it came with.
    const isUntouched = hosts.some(
      (host) => host.member === member && host.adopted && !host.adopted.override.unitText,
    )
    const isEarlier = (other: SettingsHistory): boolean => (other.upgradedAgoMs ?? Infinity) > upgradedAgoMs
    return state === 'unknown' && isUpdated && !isUntouched && behind.some(isEarlier)
  })
}

/** Checks whether `member` has one of the requested flags, and one of the `others` does not. */
export const triesOutFlag = (
  { hosts }: Observed,
  member: string,
  others: readonly string[],
  requested: readonly EtcdFlag[],
): boolean => {
  const has = (name: string, flag: EtcdFlag): boolean =>
    hosts
      .filter((host) => host.member === name)
      .some(
        (host) => lastFlag(knownSettings(host) ?? unitSettings(host)?.known ?? [], flag.name) === flag.value,
      )
  return requested.some((flag) => has(member, flag) && others.some((other) => !has(other, flag)))
}

/** Returns the members whose staged settings a step gives to a further member. */
export const membersWhoseSettingsSpread = (
  { stages, rollout }: Step,
  observed: Observed,
  requested: readonly EtcdFlag[],
): readonly SettingsHistory[] => {
  const changing = membersGetting(stages, 'unit')
  const outdated = [...changing, ...(rollout?.remaining ?? [])]
  const ahead = membersAhead(observed, membersGettingOnlySettings(stages), outdated)
  return (observed.settingsHistories ?? []).filter((history) => {
    if (ahead.includes(history) && !outdated.includes(history.member)) return true
    // Other settings for this member may be the rollback or the fix, unless they keep its staged flag.
    return isStaged(history) && triesOutFlag(observed, history.member, changing, requested)
  })
}

/** Checks whether the settings that a step gives to members belong to a staged rollout. */
export const stagesSettings = (plan: Step, { settingsHistories = [] }: Observed): boolean =>
  membersGetting(plan.stages, 'unit').length > 0 &&
  (plan.rollout !== undefined || settingsHistories.some(isStaged))

/** Checks whether a step completes staged settings, or rolls them back. */
export const endsStagedSettings = (plan: Step, observed: Observed): boolean =>
  plan.rollout === undefined && stagesSettings(plan, observed)

/** Returns what the journal records about the restart of a member. */
export const rolledChanges = (plan: Step, observed: Observed, member: string): readonly RolloutChange[] => {
  if (membersGetting(plan.stages, 'release').includes(member)) return ['version']
  if (!membersGetting(plan.stages, 'unit').includes(member)) return []
  return [stagesSettings(plan, observed) ? 'staged-settings' : 'settings']
}
