/** An upgrade does not continue past a member that has crashed on its new version. */
import type { Observed } from '../../cluster/observed.js'
import { ACCEPT_CRASH, crashAdvice, describeCrashes } from '../../cluster/roll/history.js'
import { isDowngrade } from '../../cluster/version.js'
import { blockedIfAny } from '../blocked.js'
import { aboutMembers, type Finding, type ReadyPlan, type UpgradePlan } from '../plan.js'
import { stagesBeforeReplan } from '../stage.js'
import type { PlanFor } from '../step.js'

/** Refuses a step that upgrades further members. Unfinished work goes first, and a new plan follows it. */
export const withCrashesChecked = (step: PlanFor, observed: Observed): PlanFor => {
  const { plan } = step
  if (plan.kind === 'blocked' || stagesBeforeReplan(plan.stages).length < plan.stages.length) return step
  const refusal = blockedIfAny('the upgrade cannot continue', crashFindings(plan, observed))
  return refusal ? { ...step, plan: refusal } : step
}

const crashFindings = ({ upgrade }: ReadyPlan, { histories = [] }: Observed): readonly Finding[] => {
  const previous = upgrade && versionBeforeUpgrade(upgrade)
  if (upgrade === undefined || previous === undefined) return []
  const { from, to } = upgrade
  const isMixed = from.some(({ version }) => version !== previous)
  return histories.flatMap((history): Finding[] => {
    const { member, version, crashes = 0, unread } = history
    // In a forecast, an earlier step may have replaced that version.
    const isCurrent = from.some((now) => now.member === member && now.version === version)
    // In a cluster with mixed versions, a later release for the crashed member may be the fix.
    if (!isCurrent || (isMixed && version !== to)) return []
    if (unread !== undefined)
      return [
        {
          kind: 'crashes-unknown',
          about: aboutMembers(member),
          problem: unread,
          next: 'run again once its host responds',
        },
      ]
    if (crashes === 0) return []
    return [
      {
        kind: 'crashed-since-change',
        about: aboutMembers(member),
        problem: `etcd ${version} has crashed since the upgrade: ${describeCrashes(history)}`,
        next: crashAdvice(member, isMixed ? previous : undefined),
        advice: ACCEPT_CRASH,
      },
    ]
  })
}

/** Returns the version of the members that are not upgraded yet; undefined for a downgrade or rollback. */
export const versionBeforeUpgrade = ({ from, to }: UpgradePlan): string | undefined => {
  const versions = from.map(({ version }) => version)
  return isDowngrade(versions, to) ? undefined : versions.find((version) => version !== '' && version !== to)
}
