/** Inspects the hosts' routes in a cluster whose members are in several networks. */
import { isIPv4, isIPv6 } from 'node:net'
import { hasAddressOptions, type HostNetwork, peerAddressOf } from '../cluster/addresses.js'
import { hasPeerUrl, isIpAddress } from '../cluster/member.js'
import type { ClusterObserved } from '../cluster/observed.js'
import { operationNeeds } from '../cluster/operations.js'
import type { RunSettings } from '../cluster/request.js'
import { readRoutes } from '../host/network.js'
import type { ObservedMember } from './links.js'

/**
 * Returns each host's routes to the members' current and requested peer addresses. The routes matter only if
 * the operation configures members, and a member has `listen=` or `peer=` or the hosts mix IPv4 and IPv6.
 * Otherwise no host is queried, and the result is undefined.
 */
export const observeNetworks = async (
  desired: RunSettings,
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
): Promise<readonly HostNetwork[] | undefined> => {
  const configures = operationNeeds(desired)?.configuresMembers !== false
  const addresses = hosts.map(({ member }) => member.address)
  const isMixed = addresses.some(isIPv4) && addresses.some(isIPv6)
  if (!configures || !(isMixed || hosts.some(({ member }) => hasAddressOptions(member)))) return undefined
  const urls = [
    ...hosts.map(({ member }) => member.peerUrl),
    ...(cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls).filter((url) => URL.canParse(url)),
  ]
  const peers = [...new Set(urls.map((peerUrl) => peerAddressOf({ peerUrl })))].filter(isIpAddress).sort()
  return Promise.all(hosts.map(({ site }) => readRoutes(site, peers)))
}

/** Checks whether a member with `listen=` or `peer=` is moving to a peer URL that the cluster never used. */
export const movesToNewAddress = (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
): boolean =>
  cluster !== undefined &&
  hosts.some(
    ({ member }) =>
      hasAddressOptions(member) && !cluster.members.some((row) => hasPeerUrl(row, member.peerUrl)),
  )
