/** Decides whether `--peer-cert-allowed-cn` restricts the peer port, unless `etcd-args` sets that flag. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { flagForVariable, nextStartVariables } from '../../etcd/settings/environment.js'
import {
  ALLOWED_CN,
  ALLOWED_HOSTNAME,
  isValidAllowedCn,
  clientsNamed,
  commonNameIn,
} from '../../etcd/settings/peer-names.js'
import { mostCommon, type PresentMember } from '../state/present-members.js'

/**
 * Returns `{ membersOnly: true }` if most members have that flag, or for a new cluster whose subject has a
 * common name that no client certificate shares. Otherwise returns `{}`.
 */
export const peerPortRestriction = (
  { subject, clients = [] }: Desired['certificates'],
  hosts: readonly HostObserved[],
  present: readonly PresentMember[],
): Pick<Desired['etcd'], 'membersOnly'> => {
  const isNew = present.length === 0 && hosts.every(canRestrictPeerPort)
  const membersHaveFlag = present.map(({ settings }) => settings.value(ALLOWED_CN) !== '')
  const name = commonNameIn(subject)
  const isNameExclusive = isValidAllowedCn(name) && clientsNamed(clients, [name]).length === 0
  return mostCommon(membersHaveFlag, isNew && isNameExclusive) ? { membersOnly: true } : {}
}

/** Checks that a host has no member, and no variable with which etcd would refuse the flag. */
const canRestrictPeerPort = ({
  hasMemberData,
  process,
  stoppedUnitDataDirs = [],
  environment,
}: HostObserved): boolean =>
  !hasMemberData &&
  process === undefined &&
  stoppedUnitDataDirs.length === 0 &&
  !(environment ? nextStartVariables(environment) : []).some(({ name }) =>
    [ALLOWED_CN, ALLOWED_HOSTNAME].includes(flagForVariable(name) ?? ''),
  )
