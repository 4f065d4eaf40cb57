/** What a deploy says if `etcd-args` is omitted, and the cluster has flags from an earlier run. */
import { type Desired, type EtcdFlag, setsEtcdArgs } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { blocked } from '../blocked.js'
import { aboutInput, allStages, type Plan, type ReadyPlan } from '../plan.js'
import { membersWithNewUnit } from '../release/staged-settings.js'
import { presentMembers } from '../state/present-members.js'
import { argsByMember, describeFlags } from '../unset-inputs/retained-args.js'

/**
 * Refuses a deploy without `etcd-args` that would change a member's flags if no majority shows the right
 * ones. During a paused rollout, following the majority would either finish the rollout or undo it.
 */
export const refuseAmbiguousArgs = (plan: ReadyPlan, desired: Desired, observed: Observed): Plan => {
  if (desired.operation !== 'deploy' || setsEtcdArgs(desired.etcd)) return plan
  // The run plans again after it has confirmed or rolled back such a change.
  if (observed.hosts.some((host) => host.unconfirmed)) return plan
  const members = argsByMember(desired, presentMembers(desired, observed.hosts))
  const sorted = (args: readonly EtcdFlag[]): string =>
    JSON.stringify(args.toSorted((a, b) => a.name.localeCompare(b.name)))
  if (new Set(members.map(({ args }) => sorted(args))).size < 2) return plan
  const others = members.filter(({ args }) => sorted(args) !== sorted(desired.etcd.args))
  const isPaused = observed.settingsHistories?.some(({ state }) => state === 'staged') === true
  const rewritten = membersWithNewUnit(allStages(plan))
  const isAmbiguous = isPaused || 2 * others.length >= members.length
  if (!isAmbiguous || !others.some(({ member }) => rewritten.includes(member))) return plan
  const each = members.map(({ member, args }) => `${member} has ${describeFlags(args) || 'none'}`)
  return blocked('etcd-args is not set, and the members have different flags', {
    findings: [
      {
        kind: 'flags-ambiguous',
        about: aboutInput('etcd-args'),
        problem: each.join('; '),
        next: 'set etcd-args to the flags that every member should have, or to none; to start a stopped member and change no flags, set stop-after to 0',
      },
    ],
  })
}

/** A user who has deleted `etcd-args` must not believe that the flags are gone. */
export const withRetainedArgsWarning = (plan: ReadyPlan, { operation, etcd }: Desired): ReadyPlan => {
  if (operation !== 'deploy' || !etcd.areArgsRetained) return plan
  const warning = `etcd-args is not set, so the members keep ${describeFlags(etcd.args)}; list the flags that you want there, or set it to none to remove them`
  return { ...plan, warnings: [...(plan.warnings ?? []), warning] }
}
