/** Decides whether the peer port admits only members, unless `etcd-args` does. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { flagForVariable, nextStartVariables } from '../../etcd/settings/environment.js'
import {
  ALLOWED_CN,
  ALLOWED_HOSTNAME,
  canBeAllowed,
  clientsNamed,
  commonNameIn,
} from '../../etcd/settings/peer-names.js'
import { mostCommon, type Present } from '../state/present-members.js'

/**
 * Returns `{ membersOnly: true }` if most members have the flag for it, and for a new cluster whose subject
 * has a common name that no client is to get. Otherwise returns `{}`.
 */
export const keptMembersOnly = (
  { subject, clients = [] }: Desired['certificates'],
  hosts: readonly HostObserved[],
  present: readonly Present[],
): Pick<Desired['etcd'], 'membersOnly'> => {
  const isNew = present.length === 0 && hosts.every(leavesPeerPortToUs)
  const kept = present.map(({ settings }) => settings.value(ALLOWED_CN) !== '')
  const name = commonNameIn(subject)
  const isOnlyTheirs = canBeAllowed(name) && clientsNamed(clients, [name]).length === 0
  return mostCommon(kept, isNew && isOnlyTheirs) ? { membersOnly: true } : {}
}

/** Checks that a host has no member, and no variable with which etcd would refuse the flag. */
const leavesPeerPortToUs = ({ hasMemberData, process, unitHolds = [], environment }: HostObserved): boolean =>
  !hasMemberData &&
  process === undefined &&
  unitHolds.length === 0 &&
  !(environment ? nextStartVariables(environment) : []).some(({ name }) =>
    [ALLOWED_CN, ALLOWED_HOSTNAME].includes(flagForVariable(name) ?? ''),
  )
