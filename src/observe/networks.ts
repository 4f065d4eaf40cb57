/** Inspects the hosts' routes in a cluster whose members are in several networks. */
import { isIPv4, isIPv6 } from 'node:net'
import { hasAddressOptions, type HostNetwork, peerAddressOf } from '../cluster/addresses.js'
import type { Desired } from '../cluster/desired.js'
import { hasPeerUrl, isIpAddress } from '../cluster/member.js'
import type { ClusterObserved } from '../cluster/observed.js'
import { operationNeeds } from '../cluster/operations.js'
import { askForRoutes } from '../host/network.js'
import type { SeenHost } from './links.js'

/**
 * Returns each host's routes to where the members are and are asked to be, if a member has `listen=` or
 * `peer=`, or `hosts` has both IPv4 and IPv6. Otherwise, or if the operation configures no member, it asks
 * nothing and returns undefined.
 */
export const observeNetworks = async (
  desired: Desired,
  hosts: readonly SeenHost[],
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
  return Promise.all(hosts.map(({ site }) => askForRoutes(site, peers)))
}

/** Checks whether a member with `listen=` or `peer=` is to move to a peer URL that nobody has tried yet. */
export const movesToUntriedAddress = (
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
): boolean =>
  cluster !== undefined &&
  hosts.some(
    ({ member }) =>
      hasAddressOptions(member) && !cluster.members.some((row) => hasPeerUrl(row, member.peerUrl)),
  )
