/** Tests the connections between the hosts, and reads which peers each member is connected to. */

import { randomBytes } from 'node:crypto'
import { isIP } from 'node:net'
import type { Duplex } from 'node:stream'
import { bindAddresses, EVERY_ADDRESS, peerAddressOf, locallyReachableAddress } from '../cluster/addresses.js'
import type { Desired } from '../cluster/desired.js'
import { bareHost, hasPeerUrl, type Member, portOf, urlHostname } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { PeerLink, ClusterObserved } from '../cluster/observed.js'
import type { MemberListed } from '../cluster/status/answers.js'
import { deadLinks, type PeerReport } from '../cluster/status/peer-links.js'
import { Failure } from '../failure.js'
import { connectFromHost, holdProbeListener } from '../host/network.js'
import { peersWithOpenStream } from '../host/service.js'
import type { Site } from '../host/site.js'
import { OpenFailure, type HeldCommand, type HostSession } from '../ssh/host-session.js'
import { waitAtMost } from '../time/abort.js'
import { pollUntil } from '../time/poll.js'
import { type MemberMetrics, readMemberMetrics } from './metrics-client.js'

const CONNECT_TIMEOUT_MS = 3000
const GREETING_TIMEOUT_MS = 1000

type LinkResult = Pick<PeerLink, 'outcome' | 'reason'>

/**
 * Tries a TCP connection from a host to `address:port` through its SSH server, or with bash if forwarding is
 * prohibited. `token` is the greeting of this run's temporary listener on that port, if there is one.
 */
export const tryConnection = async (
  session: HostSession,
  address: string,
  port: number,
  token: string | undefined,
): Promise<LinkResult> => {
  try {
    const stream = await session.openTcp(address, port, CONNECT_TIMEOUT_MS)
    const greeting = token === undefined ? '' : await firstLine(stream)
    stream.destroy()
    return classifyConnection(greeting, token)
  } catch (error) {
    if (!(error instanceof OpenFailure)) throw error
    switch (error.kind) {
      case 'refused':
        return { outcome: 'refused', reason: '' }
      case 'prohibited':
        return await tryWithBash(session, address, port, token)
      case 'timeout':
      case 'failed':
        return { outcome: 'failed', reason: error.message }
    }
  }
}

/** The fallback for an SSH server that does not allow port forwarding. */
const tryWithBash = async (
  session: HostSession,
  address: string,
  port: number,
  token: string | undefined,
): Promise<LinkResult> => {
  const reach = await connectFromHost(session, address, port, { timeoutSeconds: 4, readSeconds: 1 })
  switch (reach.kind) {
    case 'connected':
      return classifyConnection(reach.greeting, token)
    case 'refused':
      return { outcome: 'refused', reason: '' }
    case 'timeout':
    case 'failed':
      return { outcome: 'failed', reason: reach.reason }
    case 'no-tool':
      return { outcome: 'not-checked', reason: reach.reason }
  }
}

const classifyConnection = (greeting: string, token: string | undefined): LinkResult => ({
  outcome: token !== undefined && greeting === token ? 'probed' : 'reached',
  reason: '',
})

/** Reads the first line from a stream, for at most a second. Returns an empty string if nothing arrives. */
const firstLine = (stream: Duplex): Promise<string> =>
  new Promise((resolve) => {
    let text = ''
    const done = (): void => {
      clearTimeout(timer)
      resolve(text.split('\n')[0] ?? '')
    }
    const timer = setTimeout(done, GREETING_TIMEOUT_MS)
    stream.on('data', (chunk: Buffer) => {
      text += chunk.toString('utf8')
      if (text.includes('\n') || text.length > 1000) done()
    })
    stream.once('end', done)
    stream.once('close', done)
    stream.once('error', done)
  })

/** A member with the session to its host and the facts that were observed there. */
export interface ObservedMember {
  readonly member: Member
  readonly site: Site
  readonly host: HostObserved
}

export const isHostOf = ({ host, member }: ObservedMember, row: MemberListed): boolean =>
  host.dataIdentity?.memberId === row.id || hasPeerUrl(row, member.peerUrl)

/** A probe listener, and the random greeting that identifies it. */
interface ProbeListener {
  readonly token: string
  readonly held: HeldCommand
}

/**
 * Tests the connections that members need: between their peer ports, and from each host without data to its
 * own client port, where etcd-deploy queries the member. No host needs another host's client port.
 */
export const observeLinks = async (
  desired: Pick<Desired, 'etcd'>,
  hosts: readonly ObservedMember[],
): Promise<readonly PeerLink[]> => {
  const clientPortTests = hosts.filter(({ host }) => !host.hasMemberData).map(testOwnClientPort)
  return (await Promise.all([observePeerLinks(desired, hosts), ...clientPortTests])).flat()
}

/**
 * Returns a failed link if a host cannot connect to its own client port. If the peer port fails too, the
 * address itself is wrong, which other checks report.
 */
const testOwnClientPort = async ({ member, site }: ObservedMember): Promise<readonly PeerLink[]> => {
  const address = locallyReachableAddress(site.detours, member.address)
  const tryPort = (url: string) => tryConnection(site, address, portOf(url), undefined)
  const result = await tryPort(member.clientUrl)
  if (result.outcome !== 'failed' || (await tryPort(member.peerUrl)).outcome === 'failed') return []
  return [{ from: member.name, to: member.name, ...result }]
}

/**
 * Tests whether every host can connect to the peer address of every other one, all in parallel. A free port
 * gets a temporary listener, which is gone when this resolves. Without a listener, "connection refused" also
 * shows that the route is open. A connection that cannot be tested is returned as `not-checked`.
 */
const observePeerLinks = async (
  { etcd }: Pick<Desired, 'etcd'>,
  hosts: readonly ObservedMember[],
): Promise<readonly PeerLink[]> => {
  if (hosts.length < 2) return []
  const listeners = new Map<string, ProbeListener>()
  try {
    await Promise.all(
      hosts.map(async (observed) => {
        const listener = await startProbeListener(observed, etcd.peerPort)
        if (listener) listeners.set(observed.member.name, listener)
      }),
    )
    const pairs = hosts.flatMap((from) => hosts.filter((to) => to !== from).map((to) => ({ from, to })))
    return await Promise.all(
      pairs.map(async ({ from, to }) => {
        const token = listeners.get(to.member.name)?.token
        const result = await tryConnection(from.site, peerAddressOf(to.member), etcd.peerPort, token)
        return { from: from.member.name, to: to.member.name, ...result }
      }),
    )
  } finally {
    await Promise.all([...listeners.values()].map(({ held }) => held.release()))
  }
}

/**
 * Starts a temporary listener on a host's peer port, which greets each connection with a random token.
 * Returns undefined if the port is in use, the member is running or starting, the host has no systemd, or the
 * listener fails to start.
 */
const startProbeListener = async (
  { member, site, host }: ObservedMember,
  port: number,
): Promise<ProbeListener | undefined> => {
  const isPortTaken = host.listeners.some((listener) => listener.port === port)
  // A member in a restart loop may need its port at any moment.
  const isMemberRunning = host.process !== undefined || host.service.activeState === 'activating'
  if (isPortTaken || isMemberRunning || host.init !== 'systemd') return undefined
  const token = randomBytes(16).toString('hex')
  try {
    const [bound = ''] = bindAddresses(member).peer
    const address = isIP(bound) === 0 || bound === EVERY_ADDRESS ? '' : bound
    return { token, held: await holdProbeListener(site, address, port, token) }
  } catch (error) {
    // A connection attempt shows whether the route is open even without a listener.
    if (error instanceof Failure) return undefined
    throw error
  }
}

/** Time limit for metrics. A live member returns them in milliseconds. */
const METRICS_TIMEOUT_MS = 3000
const POLL_INTERVAL_MS = 250
/** How long it takes newly started members to connect, or a silently lost connection to be noticed. */
const LINK_TIMEOUT_MS = 5000

/** The IDs of a member's connected peers; undefined if its metrics were not read. */
type Peers = readonly string[] | undefined

export const metricsForObservation = (site: Site): Promise<MemberMetrics> =>
  readMemberMetrics(site, METRICS_TIMEOUT_MS)

/**
 * Returns the members' reports of connected peers, plus the missing peers to which a member's journal shows
 * an open raft stream. The metrics can miss those: one failed message marks a peer as inactive until the next
 * new connection (etcd server/etcdserver/api/rafthttp/pipeline.go, handle). That happens at a start, while a
 * member replays earlier peer URLs from its log.
 */
export const withRaftStreamPeers = (
  reports: readonly PeerReport[],
  siteOf: (name: string) => Site | undefined,
): Promise<readonly PeerReport[]> => {
  const dead = deadLinks(reports)
  return Promise.all(
    reports.map(async (report) => {
      const missingPeers = dead.find(({ from }) => from === report.name)?.to
      const siteToQuery = missingPeers && siteOf(report.name)
      if (!siteToQuery) return report
      const ids = reports.flatMap(({ name, memberId }) => (missingPeers.includes(name) ? memberId : []))

      const streamingIds = (await waitAtMost(peersWithOpenStream(siteToQuery, ids), METRICS_TIMEOUT_MS)) ?? []
      return { ...report, peers: [...(report.peers ?? []), ...streamingIds] }
    }),
  )
}

/**
 * Returns each member's connected peers, after polling until no connection is missing, for at most 5 s by
 * default. `peers` is the first reading. The wait is for members that have just started, and have not opened
 * all connections yet.
 */
export const waitForPeerLinks = async (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
  timeoutMs = LINK_TIMEOUT_MS,
): Promise<readonly Peers[]> => {
  const siteOf = (name: string) => hosts.find(({ member }) => member.name === name)?.site
  const firstReading = [peers]
  const readAll = () =>
    Promise.all(
      hosts.map(async ({ site, host }) =>
        host.service.activeState === 'active' ? (await metricsForObservation(site)).peers : undefined,
      ),
    )
  const observe = async () =>
    withRaftStreamPeers(peerReports(hosts, cluster, firstReading.pop() ?? (await readAll())), siteOf)
  const reports = await pollUntil(observe, areAllLinked, { timeoutMs, everyMs: POLL_INTERVAL_MS })
  return reports.map((report) => report.peers)
}

/**
 * Removes dead peers from each host's list of connected peers. A peer is dead if it shows no other sign of
 * life and the host cannot connect to its peer URL. The metrics can keep counting such a peer, because a
 * member that catches up from a snapshot may never uncount a connection (rafthttp/transport.go, AddRemote).
 */
export const withoutDeadPeers = (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): Promise<readonly Peers[]> => {
  const unconfirmed = (cluster?.members ?? []).filter(
    (row) =>
      cluster?.answering?.includes(row.id) !== true &&
      !hosts.some((observed) => observed.host.process && isHostOf(observed, row)),
  )
  const mayBeUp = async (site: Site, id: string): Promise<boolean> => {
    const urls = unconfirmed.find((row) => row.id === id)?.peerUrls.filter((url) => URL.canParse(url)) ?? []
    const results = await Promise.all(
      urls.map((url) => tryConnection(site, bareHost(urlHostname(url)), portOf(url), undefined)),
    )
    return urls.length === 0 || results.some(({ outcome }) => outcome !== 'refused' && outcome !== 'failed')
  }
  return Promise.all(
    hosts.map(async ({ site }, index) => {
      const up = await Promise.all((peers[index] ?? []).map((id) => mayBeUp(site, id)))
      return peers[index]?.filter((_, at) => up[at])
    }),
  )
}

export const areAllLinked = (reports: readonly PeerReport[]): boolean => deadLinks(reports).length === 0

/**
 * Checks whether members may be cut off from each other: several run, and either no cluster answers or a
 * member lacks a connection to a peer.
 */
export const mayBePartitioned = (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): boolean =>
  hosts.filter(({ host }) => host.process !== undefined).length > 1 &&
  (cluster === undefined || deadLinks(peerReports(hosts, cluster, peers)).length > 0)

/** A member whose service is not active gets no ID, so that `deadLinks` ignores a missing link to it. */
const peerReports = (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): readonly PeerReport[] =>
  hosts.map(({ member: { name, peerUrl }, host }, index) => {
    const listed = cluster?.members.find((row) => hasPeerUrl(row, peerUrl))
    const isActive = host.service.activeState === 'active'
    return { name, memberId: isActive ? (listed?.id ?? '') : '', peers: peers[index] }
  })
