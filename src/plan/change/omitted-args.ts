/** What a deploy says if `etcd-args` or `systemd-settings` is omitted, and was set in an earlier run. */
import { type Desired, type EtcdFlag, setsEtcdArgs, setsSystemdSettings } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { describeSystemdSettings } from '../../etcd/unit/settings-block.js'
import { blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutInput, allStages, type Plan, type ReadyPlan } from '../plan.js'
import { membersWithNewUnit } from '../release/staged-settings.js'
import { presentMembers } from '../state/present-members.js'
import { argsByMember, describeFlags } from '../unset-inputs/retained-args.js'

/** What the members have of an omitted input. `key` is equal for equal values, and may hold secrets. */
interface OmittedList {
  readonly input: 'etcd-args' | 'systemd-settings'
  readonly noun: string
  readonly members: readonly { readonly member: string; readonly key: string; readonly shown: string }[]
  /** The key of the value that the run would give to all members. */
  readonly chosen: string
}

const omittedLists = (desired: Desired, { hosts }: Observed): readonly OmittedList[] => {
  const { etcd } = desired
  const present = presentMembers(desired, hosts)
  const sorted = (args: readonly EtcdFlag[]): string =>
    JSON.stringify(args.toSorted((a, b) => a.name.localeCompare(b.name)))
  return [
    ...when(!setsEtcdArgs(etcd), {
      input: 'etcd-args' as const,
      noun: 'flags',
      members: argsByMember(desired, present).map(({ member, args }) => ({
        member,
        key: sorted(args),
        shown: describeFlags(args),
      })),
      chosen: sorted(etcd.args),
    }),
    ...when(!setsSystemdSettings(etcd), {
      input: 'systemd-settings' as const,
      noun: 'settings',
      members: present.map(({ host, systemdSettings }) => ({
        member: host.member,
        key: systemdSettings.join('\n'),
        shown: describeSystemdSettings(systemdSettings),
      })),
      chosen: etcd.systemdSettings?.join('\n') ?? '',
    }),
  ]
}

/**
 * Refuses a deploy without `etcd-args` or `systemd-settings` that would change a member's list if no majority
 * shows the right one. During a paused rollout, following the majority would either finish it or undo it.
 */
export const refuseAmbiguousArgs = (plan: ReadyPlan, desired: Desired, observed: Observed): Plan => {
  // The run plans again after it has confirmed or rolled back such a change.
  if (desired.operation !== 'deploy' || observed.hosts.some((host) => host.unconfirmed)) return plan
  const isPaused = observed.settingsHistories?.some(({ state }) => state === 'staged') === true
  const rewritten = membersWithNewUnit(allStages(plan))
  const ambiguous = omittedLists(desired, observed).filter(({ members, chosen }) => {
    const others = members.filter(({ key }) => key !== chosen)
    return (
      new Set(members.map(({ key }) => key)).size > 1 &&
      (isPaused || 2 * others.length >= members.length) &&
      others.some(({ member }) => rewritten.includes(member))
    )
  })
  const [first] = ambiguous
  if (first === undefined) return plan
  return blocked(`${first.input} is not set, and the members have different ${first.noun}`, {
    findings: ambiguous.map(({ input, noun, members }) => ({
      kind: 'flags-ambiguous',
      about: aboutInput(input),
      problem: members.map(({ member, shown }) => `${member} has ${shown || 'none'}`).join('; '),
      next: `set ${input} to the ${noun} that every member should have, or to none; to start a stopped member and change no ${noun}, set stop-after to 0`,
    })),
  })
}

/** A user who has deleted `etcd-args` must not believe that the flags are gone. */
export const withRetainedArgsWarning = (plan: ReadyPlan, { operation, etcd }: Desired): ReadyPlan => {
  if (operation !== 'deploy' || !etcd.areArgsRetained) return plan
  const warning = `etcd-args is not set, so the members keep ${describeFlags(etcd.args)}; list the flags that you want there, or set it to none to remove them`
  return { ...plan, warnings: [...(plan.warnings ?? []), warning] }
}
