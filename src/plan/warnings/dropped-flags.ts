/**
 * `etcd-args` is the complete list of a cluster's extra flags, so a list removes any flag that it lacks. That
 * is easy to miss in a copied workflow, or if a cluster's list replaces the list in `defaults`.
 */
import { type Desired, desiredFor, type EtcdFlag } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { matchingRules } from '../../etcd/flags/catalogue.js'
import { checkFlag } from '../../etcd/flags/check-flag.js'
import { unitFlags } from '../../etcd/flags/flags.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { ALLOWED_CN } from '../../etcd/settings/peer-names.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { settingsUnderDropIn } from '../adopted/differences.js'
import type { ReadyPlan } from '../plan.js'
import { hostOf } from '../state/hosts.js'

/** A flag that a member runs with, and its value after the run; undefined if it is gone then. */
interface DroppedFlag extends EtcdFlag {
  readonly after: string | undefined
}

/**
 * Returns the flags that a member runs with, that `etcd-args` does not name, and that the run removes or sets
 * back to a default. Leaves out risky ones, and those that `etcd-args` would not accept.
 */
export const flagsDroppedFrom = (
  runDesired: Desired,
  observed: Observed,
  member: Member,
): readonly DroppedFlag[] => {
  const [desired, host] = [desiredFor(runDesired, member), hostOf(observed, member)]
  const running = runningSettings(host)?.all ?? []
  if (running.length === 0 || host.container !== undefined) return []
  const underDropIn = settingsUnderDropIn(desired, observed, member)
  const flagsAfter = underDropIn ?? unitFlags(desired, member)
  if (flagsAfter === undefined) return []
  const keepsOtherUnit = underDropIn !== undefined
  return running.flatMap(({ name, value, from }) => {
    // Our unit has only flags, and leaves the variables around it as they are.
    if (value === undefined || (!keepsOtherUnit && from !== 'flag')) return []
    const flag = { name, value }
    const after = flagsAfter.find((other) => other.name === name)?.value
    const isUnnoticed =
      after !== value &&
      !desired.etcd.args.some((other) => other.name === name) &&
      // In our unit, this flag follows the members' common name, and only `etcd-args` can replace it.
      (keepsOtherUnit || name !== ALLOWED_CN) &&
      // An upgrade lowers this value only for one step.
      !(name === TEMPORARY_SNAPSHOT_COUNT.name && value === TEMPORARY_SNAPSHOT_COUNT.value) &&
      !matchingRules(flag).some(({ isRisky }) => isRisky === true) &&
      checkFlag(desired.release.version, flag)?.verdict !== 'refused'
    return isUnnoticed ? [{ ...flag, after }] : []
  })
}

export const withDroppedFlagWarnings = (
  plan: ReadyPlan,
  runDesired: Desired,
  observed: Observed,
): ReadyPlan => {
  if (runDesired.operation !== 'deploy' || plan.stages.length === 0 || runDesired.etcd.clearsArgs) return plan
  const warnings = runDesired.members.flatMap((member) =>
    flagsDroppedFrom(runDesired, observed, member).map(({ name, value, after }) => {
      const effect = after === undefined ? 'drops it' : `changes it to ${redactValue(`--${name}`, after)}`
      const flag = `--${name}=${redactValue(`--${name}`, value)}`
      return {
        subject: member.name,
        text: `etcd runs with ${flag}, and this plan ${effect}; to keep it, add it to etcd-args`,
        advisedFlags: [name],
      }
    }),
  )
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
