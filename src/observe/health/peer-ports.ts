/**
 * Tests whether the members' hosts can open new connections to the peer ports. Existing connections survive a
 * new firewall rule or a failed name server, so the metrics show neither problem until a member restarts.
 */
import { isLoopbackAddress, peerAddressOf } from '../../cluster/addresses.js'
import { type Member, portOf } from '../../cluster/member.js'
import type { PeerPortAttempt } from '../../cluster/status/peer-links.js'
import type { EndpointHealth } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { type PortAttempt, tryPortWithBash } from '../../host/try-port.js'
import { connectWithFallback, sourceHosts } from './client-port.js'

type Endpoints = readonly Pick<EndpointHealth, 'name' | 'down' | 'memberId'>[]

/** The errors of getaddrinfo(3) in glibc. */
const UNRESOLVED = /name or service not known|failure in name resolution|no address associated/i

const classifyAttempt = (
  { outcome, reason }: PortAttempt,
  { discovery }: Site,
): PeerPortAttempt['result'] => {
  if (outcome === 'open') return 'open'
  // A container may resolve names that its host does not know.
  const isUnresolved = UNRESOLVED.test(reason) && !discovery?.process?.container
  return outcome !== 'unknown' || isUnresolved ? 'failed' : 'untested'
}

const startAttempt = (site: Site, member: Pick<Member, 'name' | 'peerUrl'>) => {
  const [address, port] = [peerAddressOf(member), portOf(member.peerUrl)]
  const route = { from: site.member, to: member.name }
  const first = isLoopbackAddress(address) ? undefined : connectWithFallback(site, address, port)
  return async (endpoints: Endpoints): Promise<PeerPortAttempt> => {
    if (first === undefined)
      return { ...route, result: 'untested', reason: 'a peer URL is a loopback address' }
    // A member that is down but reports its status is tested, because it may be cut off from the leader.
    const silent = endpoints.filter(({ down, memberId }) => down && memberId === '')
    if (silent.some(({ name }) => name === route.from || name === route.to))
      return { ...route, result: 'untested', reason: 'a member is down' }
    // The member may have been starting. bash times the retry on the host, so slow SSH cannot fail it.
    const last = (await first).outcome === 'open' ? await first : await tryPortWithBash(site, address, port)
    return { ...route, result: classifyAttempt(last, site), reason: last.reason }
  }
}

/** Starts the attempts now. Call the returned function with the probe's results. It never rejects. */
export const startPeerPortChecks = (
  members: readonly Pick<Member, 'name' | 'peerUrl'>[],
  sites: readonly Site[],
): ((endpoints: Endpoints) => Promise<readonly PeerPortAttempt[]>) => {
  const attempts = members.flatMap((member) =>
    sourceHosts(member.name, sites).map((site) => startAttempt(site, member)),
  )
  return (endpoints) => Promise.all(attempts.map((finish) => finish(endpoints)))
}
