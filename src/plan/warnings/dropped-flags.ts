/**
 * `etcd-args` is the whole list of a cluster's extra flags. A run whose list lacks one takes it away, which
 * nobody has written down anywhere: a copied workflow, or a cluster's list that replaces that of `defaults`.
 */
import { type Desired, desiredFor, type EtcdFlag } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { keepsOtherLayout } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { matchingRules } from '../../etcd/flags/catalogue.js'
import { judgeFlag } from '../../etcd/flags/check-flag.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { redactValue } from '../../etcd/settings/hidden.js'
import { ALLOWED_CN } from '../../etcd/settings/peer-names.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { settingsAfterRun } from '../adopted/differences.js'
import type { ReadyPlan } from '../plan.js'
import { isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { servedVersion } from '../state/versions.js'

/** A flag that a member runs with, and its value after the run; undefined if it is gone then. */
interface DroppedFlag extends EtcdFlag {
  readonly after: string | undefined
}

/**
 * Returns the flags that a member runs with, that `etcd-args` does not name, and that the run removes or sets
 * back to a default. Leaves out risky ones, and those that `etcd-args` would not accept.
 */
export const flagsDroppedFrom = (
  asked: Desired,
  observed: Observed,
  member: Member,
): readonly DroppedFlag[] => {
  const [desired, host] = [desiredFor(asked, member), hostOf(observed, member)]
  const running = runningSettings(host)?.all ?? []
  const isTheirs = isAdopted(host) && keepsOtherLayout(desired, host)
  if (running.length === 0 || host.runBy !== undefined || (desired.layout.adopted && !isTheirs)) return []
  const flagsAfter = isTheirs
    ? settingsAfterRun(desired, member, host, servedVersion(host, observed.cluster))
    : memberFlags(desired, member)
  return running.flatMap(({ name, value, from }) => {
    // Our unit has only flags, and leaves the variables around it as they are.
    if (value === undefined || (!isTheirs && from !== 'flag')) return []
    const flag = { name, value }
    const after = flagsAfter.find((other) => other.name === name)?.value
    const isUnnoticed =
      after !== value &&
      !desired.etcd.args.some((other) => other.name === name) &&
      // In our unit it follows the members' name, and goes only if `etcd-args` says whom to admit instead.
      (isTheirs || name !== ALLOWED_CN) &&
      !(name === SNAPSHOT_COUNT.name && value === SNAPSHOT_COUNT.value) &&
      !matchingRules(flag).some(({ risk }) => risk === true) &&
      judgeFlag(desired.release.version, flag)?.verdict !== 'refused'
    return isUnnoticed ? [{ ...flag, after }] : []
  })
}

export const withDroppedFlags = (plan: ReadyPlan, asked: Desired, observed: Observed): ReadyPlan => {
  if (asked.operation !== 'deploy' || plan.stages.length === 0) return plan
  const warnings = asked.members.flatMap((member) =>
    flagsDroppedFrom(asked, observed, member).map(({ name, value, after }) => {
      const fate = after === undefined ? 'drops it' : `sets it back to ${redactValue(`--${name}`, after)}`
      const flag = `--${name}=${redactValue(`--${name}`, value)}`
      return {
        subject: member.name,
        text: `etcd runs with ${flag}, and this plan ${fate}; to keep it, add it to etcd-args`,
        setsFlags: [name],
      }
    }),
  )
  return warnings.length === 0 ? plan : { ...plan, warnings: [...(plan.warnings ?? []), ...warnings] }
}
