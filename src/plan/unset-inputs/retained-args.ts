/**
 * A cluster keeps its flags if `etcd-args` is omitted. This file reads them from etcd-deploy's own units. An
 * adopted member has them in its drop-in instead (etcd/drop-in/merge-overrides.ts).
 */
import { type Desired, type EtcdFlag, isInputSet } from '../../cluster/desired.js'
import { checkFlag } from '../../etcd/flags/check-flag.js'
import { TUNING } from '../../etcd/flags/flags.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { ALLOWED_CN } from '../../etcd/settings/peer-names.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { mostCommon, type PresentMember } from '../state/present-members.js'

/** Returns the flags of most members if `etcd-args` is omitted, so that an edited member is corrected. */
export const retainedArgs = (
  inputs: Desired,
  present: readonly PresentMember[],
): Partial<Pick<Desired['etcd'], 'args' | 'areArgsRetained'>> => {
  if (inputs.etcd.args.length > 0 || inputs.etcd.clearsArgs) return {}
  const lists = argsByMember(inputs, present).map(({ args }) => args)
  const args = mostCommon(lists, lists[0] ?? [])
  return args.length === 0 ? {} : { args, areArgsRetained: true }
}

/** Returns the `etcd-args` of each member. An unsafe flag counts only if all have it, so it never spreads. */
export const argsByMember = (inputs: Desired, present: readonly PresentMember[]) => {
  const members = present.filter(({ hasOurUnit }) => hasOurUnit)
  const canBeKept = (flag: EtcdFlag, _: number, all: readonly EtcdFlag[]): boolean =>
    checkFlag('', flag, all)?.verdict !== 'refused-if-new' ||
    members.every(({ settings }) => settings.value(flag.name) === flag.value)
  return members.map((unit) => ({ member: unit.host.member, args: argsIn(unit, inputs).filter(canBeKept) }))
}

/** Returns the `etcd-args` that a unit was written with: the reverse of `memberFlags`. */
const argsIn = ({ settings, inherited, host }: PresentMember, inputs: Desired): readonly EtcdFlag[] => {
  const flags = settings.knownFlags.map(({ name, value }) => ({ name, value }))
  const isAddedByUnit = ({ name, value }: EtcdFlag): boolean => {
    if (name === 'client-cert-auth' || inherited?.flags.some((flag) => flag.name === name)) return true
    if (name === TEMPORARY_SNAPSHOT_COUNT.name && value === TEMPORARY_SNAPSHOT_COUNT.value) return true
    // This flag follows the members' common name. The unit then has it last, with one name.
    if (name === ALLOWED_CN)
      return (
        isInputSet(inputs, 'certificate-subject') || (flags.at(-1)?.name === name && !value.includes(','))
      )
    const tuning = inherited ? undefined : TUNING.find((flag) => flag.name === name)
    return tuning !== undefined && [tuning.value, ...(tuning.formerDefaults ?? [])].includes(value)
  }
  // `etcd-args` refuses the flags of other inputs, and those that only an edit can have added.
  const version = host.binaries.etcd?.version ?? ''
  return flags.filter(
    (flag) => !isAddedByUnit(flag) && checkFlag(version, flag, flags)?.verdict !== 'refused',
  )
}

/** Lists flags for a message, without their secrets. */
export const describeFlags = (flags: readonly EtcdFlag[]): string =>
  [...new Set(flags.map(({ name, value }) => `--${name}=${redactValue(`--${name}`, value)}`))].join(' and ')
