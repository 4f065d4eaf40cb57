/**
 * Decides whether the peer port accepts only the members' common name (`--peer-cert-allowed-cn`). A value in
 * `etcd-args` takes precedence later, when the flags are rendered (etcd/flags/flags.ts).
 */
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
  members: readonly PresentMember[],
): Pick<Desired['etcd'], 'membersOnly'> => {
  const isNewCluster = members.length === 0 && hosts.every(canRestrictPeerPort)
  const membersHaveFlag = members.map(({ settings }) => settings.value(ALLOWED_CN) !== '')
  const name = commonNameIn(subject)
  const isNameExclusive = isValidAllowedCn(name) && clientsNamed(clients, [name]).length === 0
  return mostCommon(membersHaveFlag, isNewCluster && isNameExclusive) ? { membersOnly: true } : {}
}

/** Checks that a host has no member, and no variable with which etcd would refuse the flag. */
const canRestrictPeerPort = (host: HostObserved): boolean =>
  !host.hasMemberData &&
  host.process === undefined &&
  !host.stoppedUnitDataDirs?.length &&
  !(host.environment ? nextStartVariables(host.environment) : []).some(({ name }) =>
    [ALLOWED_CN, ALLOWED_HOSTNAME].includes(flagForVariable(name) ?? ''),
  )
