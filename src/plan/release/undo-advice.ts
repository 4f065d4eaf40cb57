import { isDowngrade, lowestVersion, minorOf } from '../../cluster/version.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import { checkUpgrade } from '../../etcd/releases/upgrade.js'
import { allStages, type ReadyPlan, stepsIn, type UpgradePlan } from '../plan.js'
import { membersIn } from '../stage.js'

/** Tells how to undo a change of the version, the settings or the members. Undefined for other plans. */
export const describeWayBack = (plan: Omit<ReadyPlan, 'units'>): string | undefined => {
  const completed = stepsIn(plan).flatMap(({ completesUpgrade, upgrade }) =>
    completesUpgrade && !completesUpgrade.isMinorGuessed ? [{ minor: completesUpgrade.from, upgrade }] : [],
  )
  if (completed.some(({ minor }) => minor === '3.4'))
    return 'restore a snapshot from before the upgrade, which loses all writes since'
  if (completed.length > 0) {
    const versions = completed.toReversed().map(({ minor, upgrade }) => {
      const previous = upgrade ? versionBefore(upgrade) : ''
      return minorOf(previous) === minor ? previous : BEST_PATCH[minor]
    })
    return `deploy version ${versions.join(' and then ')} with allow-downgrade`
  }
  const upgrade = stepsIn(plan).findLast((step) => step.upgrade)?.upgrade
  const change = upgrade ? versionToReturnTo(upgrade) : otherChangeToUndo(plan)
  return change && `deploy ${change}${plan.remaining?.length ? ' without stop-after' : ''}`
}

const versionBefore = ({ from, to }: UpgradePlan): string =>
  lowestVersion(from.map(({ version }) => version).filter((version) => version !== to))

/** Undefined if the plan is itself the rollback of some members, or the old patch is refused as unsafe. */
const versionToReturnTo = (upgrade: UpgradePlan): string | undefined => {
  const { from, to } = upgrade
  const previous = versionBefore(upgrade)
  if (previous === '' || (isDowngrade([previous], to) && from.some(({ version }) => version === to)))
    return undefined
  const request = { from: [{ member: '', version: to }], to: previous, flags: [] }
  return minorOf(previous) !== minorOf(to) || checkUpgrade(request).ok ? `version ${previous}` : undefined
}

const otherChangeToUndo = (plan: Omit<ReadyPlan, 'units'>): string | undefined => {
  const stages = allStages(plan)
  const causes = stages
    .flatMap((stage) => (stage.kind === 'roll' ? stage.items : []))
    .flatMap(({ parts }) => parts)
  const [added, removed] = [membersIn(stages, 'join'), membersIn(stages, 'remove')]
  if (membersIn(stages, 'take-out', 'force', 'relocate').length > 0) return undefined
  if (added.length + removed.length === 0)
    return causes.includes('unit') && causes.every((cause) => cause === 'unit' || cause === 'process')
      ? 'the previous value of each changed setting'
      : undefined
  // A member whose data is replaced is added and removed under one name.
  if (causes.length > 0 || removed.some((name) => added.includes(name))) return undefined
  return `the previous hosts${added.length > 0 ? `, and list ${added.join(' and ')} with leave` : ''}`
}
