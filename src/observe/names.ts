/** Checks that the hosts can resolve the names that new and moving members will advertise. */
import { peerAddressOf, locallyReachableAddress, type UnresolvedName } from '../cluster/addresses.js'
import { policyOn } from '../cluster/layout-policy.js'
import { hasPeerUrl, isIpAddress, urlHostname } from '../cluster/member.js'
import type { ClusterObserved } from '../cluster/observed.js'
import { operationNeeds } from '../cluster/operations.js'
import type { RunSettings } from '../cluster/request.js'
import { serviceSettings } from '../etcd/settings/settings.js'
import { findUnresolvedNames } from '../host/resolve-names.js'
import type { ObservedMember } from './links.js'

const isNewOrMoving = ({ member, host }: ObservedMember, cluster: ClusterObserved | undefined): boolean => {
  // etcd-deploy never changes a member that runs in a container.
  if (host.container !== undefined) return false
  if (!host.hasMemberData) return true
  if (cluster?.members.some((row) => hasPeerUrl(row, member.peerUrl)) === false) return true
  if (!policyOn(host).setsAddresses) return false
  const advertised = serviceSettings(host)?.urls('advertise-client-urls')
  return advertised?.every((url) => urlHostname(url) !== urlHostname(member.clientUrl)) ?? false
}

/**
 * Returns the failed lookups. Every host that stays must resolve a member's peer name, but only the member's
 * own host must resolve its client name. IP addresses and members that do not move are not looked up.
 */
export const observeUnresolvedNames = async (
  desired: RunSettings,
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
): Promise<readonly UnresolvedName[]> => {
  if (operationNeeds(desired)?.configuresMembers === false) return []
  // An observed member has the URLs at which it answers now, so it is replaced with the desired member.
  const staying = desired.members.flatMap((member) =>
    hosts.filter((each) => each.member.name === member.name).map((each) => ({ ...each, member })),
  )
  const changing = staying.filter((each) => isNewOrMoving(each, cluster))
  const peerAddresses = changing.map(({ member }) => peerAddressOf(member))
  const lookups = staying.map((each) => {
    const { site, member } = each
    // Behind NAT, a host reaches its own member at another address (a detour) than the advertised one.
    const ownAddress = changing.includes(each) ? [locallyReachableAddress(site.detours, member.address)] : []
    const names = [...new Set([...peerAddresses, ...ownAddress])].filter((name) => !isIpAddress(name))
    return findUnresolvedNames(site, names)
  })
  return (await Promise.all(lookups)).flat()
}
