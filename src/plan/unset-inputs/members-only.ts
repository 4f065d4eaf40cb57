/** Decides whether the peer port admits only members, unless `etcd-args` does. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { flagForVariable, nextStartVariables } from '../../etcd/environment.js'
import { ALLOWED_CN, ALLOWED_HOSTNAME, canBeAllowed, commonNameIn } from '../../etcd/peer-names.js'
import { mostCommon, type Present } from './present.js'

/**
 * Returns `{ membersOnly: true }` if most members have the flag for it, and for a new cluster whose subject
 * has a common name. Otherwise returns `{}`.
 */
export const keptMembersOnly = (
  { subject }: Desired['certificates'],
  hosts: readonly HostObserved[],
  present: readonly Present[],
): Pick<Desired['etcd'], 'membersOnly'> => {
  const isNew = present.length === 0 && hosts.every(leavesPeerPortToUs)
  const kept = present.map(({ settings }) => settings.value(ALLOWED_CN) !== '')
  return mostCommon(kept, isNew && canBeAllowed(commonNameIn(subject))) ? { membersOnly: true } : {}
}

/** Checks that a host has no member, and no variable with which etcd would refuse the flag. */
const leavesPeerPortToUs = ({ hasMemberData, process, unitHolds = [], environment }: HostObserved): boolean =>
  !hasMemberData &&
  process === undefined &&
  unitHolds.length === 0 &&
  !(environment ? nextStartVariables(environment) : []).some(({ name }) =>
    [ALLOWED_CN, ALLOWED_HOSTNAME].includes(flagForVariable(name) ?? ''),
  )
