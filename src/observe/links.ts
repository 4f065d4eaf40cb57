import { randomBytes } from 'node:crypto'
import { isIP } from 'node:net'
import type { Duplex } from 'node:stream'
import { bindAddresses, EVERY_ADDRESS, peerAddressOf, applyDetours } from '../cluster/addresses.js'
import type { Desired } from '../cluster/desired.js'
import { bareHost, hasPeerUrl, type Member, portOf, urlHostname } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { PeerLink, ClusterObserved } from '../cluster/observed.js'
import type { MemberListed } from '../cluster/status/answers.js'
import { deadLinks, type PeerReport } from '../cluster/status/peer-links.js'
import { Failure } from '../failure.js'
import { reachFromHost, holdProbeListener } from '../host/network.js'
import { peersWithOpenStream } from '../host/service.js'
import type { Site } from '../host/site.js'
import { OpenFailure, type HeldCommand, type HostSession } from '../ssh/port.js'
import { undefinedIfLate } from '../time/abort.js'
import { pollUntil } from '../time/poll.js'
import { type MemberMetrics, readMemberMetrics } from './loopback.js'

const OPEN_MS = 3000
const WORD_MS = 1000

type LinkResult = Pick<PeerLink, 'outcome' | 'reason'>

/**
 * Tries a TCP connection from a host to `address:port` through its SSH server, or with bash if forwarding is
 * prohibited. `word` is the greeting of this run's temporary listener there, if any.
 */
export const tryConnection = async (
  session: HostSession,
  address: string,
  port: number,
  word: string | undefined,
): Promise<LinkResult> => {
  try {
    const stream = await session.openTcp(address, port, OPEN_MS)
    const greeting = word === undefined ? '' : await firstLine(stream)
    stream.destroy()
    return classifyConnection(greeting, word)
  } catch (error) {
    if (!(error instanceof OpenFailure)) throw error
    switch (error.kind) {
      case 'refused':
        return { outcome: 'refused', reason: '' }
      case 'prohibited':
        return await tryWithBash(session, address, port, word)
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
  word: string | undefined,
): Promise<LinkResult> => {
  const reach = await reachFromHost(session, address, port, { timeoutSeconds: 4, readSeconds: 1 })
  switch (reach.kind) {
    case 'connected':
      return classifyConnection(reach.word, word)
    case 'refused':
      return { outcome: 'refused', reason: '' }
    case 'timeout':
    case 'failed':
      return { outcome: 'failed', reason: reach.reason }
    case 'no-tool':
      return { outcome: 'not-checked', reason: reach.reason }
  }
}

const classifyConnection = (greeting: string, word: string | undefined): LinkResult => ({
  outcome: word !== undefined && greeting === word ? 'probed' : 'reached',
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
    const timer = setTimeout(done, WORD_MS)
    stream.on('data', (chunk: Buffer) => {
      text += chunk.toString('utf8')
      if (text.includes('\n') || text.length > 1000) done()
    })
    stream.once('end', done)
    stream.once('close', done)
    stream.once('error', done)
  })

export interface SeenHost {
  readonly member: Member
  readonly site: Site
  readonly host: HostObserved
}

export const isHostOf = ({ host, member }: SeenHost, row: MemberListed): boolean =>
  host.dataOf?.memberId === row.id || hasPeerUrl(row, member.peerUrl)

/** A probe listener, and the random greeting that identifies it. */
interface Listener {
  readonly word: string
  readonly held: HeldCommand
}

/**
 * Tests the connections that members need: between their peer ports, and from each host without data to its
 * own client port, where the action asks the member. No host needs the client port of another.
 */
export const observeLinks = async (
  desired: Pick<Desired, 'etcd'>,
  hosts: readonly SeenHost[],
): Promise<readonly PeerLink[]> => {
  const own = hosts.filter(({ host }) => !host.hasMemberData).map(blockedOwnPort)
  return (await Promise.all([observePeerLinks(desired, hosts), ...own])).flat()
}

/**
 * Returns the failed link of a host that cannot connect to its own client port. If its peer port fails too,
 * the address is at fault, which other checks report.
 */
const blockedOwnPort = async ({ member, site }: SeenHost): Promise<readonly PeerLink[]> => {
  const address = applyDetours(site.detours, member.address)
  const tryPort = (url: string) => tryConnection(site, address, portOf(url), undefined)
  const found = await tryPort(member.clientUrl)
  if (found.outcome !== 'failed' || (await tryPort(member.peerUrl)).outcome === 'failed') return []
  return [{ from: member.name, to: member.name, ...found }]
}

/**
 * Tests whether every host can connect to the peer address of every other one, all in parallel. A free port
 * gets a temporary listener, which is gone when this resolves. Without a listener, "connection refused" also
 * shows that the route is open. A connection that cannot be tested is returned as `not-checked`.
 */
const observePeerLinks = async (
  { etcd }: Pick<Desired, 'etcd'>,
  hosts: readonly SeenHost[],
): Promise<readonly PeerLink[]> => {
  if (hosts.length < 2) return []
  const listeners = new Map<string, Listener>()
  try {
    await Promise.all(
      hosts.map(async (seen) => {
        const listener = await listenOn(seen, etcd.peerPort)
        if (listener) listeners.set(seen.member.name, listener)
      }),
    )
    const pairs = hosts.flatMap((from) => hosts.filter((to) => to !== from).map((to) => ({ from, to })))
    return await Promise.all(
      pairs.map(async ({ from, to }) => {
        const word = listeners.get(to.member.name)?.word
        const found = await tryConnection(from.site, peerAddressOf(to.member), etcd.peerPort, word)
        return { from: from.member.name, to: to.member.name, ...found }
      }),
    )
  } finally {
    await Promise.all([...listeners.values()].map(({ held }) => held.release()))
  }
}

/**
 * Starts a temporary listener on a host's peer port, which greets with a random word, for testing
 * connections. Returns undefined if the port is in use, the member runs or is starting, the host has no
 * systemd, or the start fails.
 */
const listenOn = async ({ member, site, host }: SeenHost, port: number): Promise<Listener | undefined> => {
  const taken = host.listeners.some((listener) => listener.port === port)
  // A member in a restart loop may need its port at any moment.
  const ours = host.process !== undefined || host.service.activeState === 'activating'
  if (taken || ours || host.init !== 'systemd') return undefined
  const word = randomBytes(16).toString('hex')
  try {
    const [bound = ''] = bindAddresses(member).peer
    const address = isIP(bound) === 0 || bound === EVERY_ADDRESS ? '' : bound
    return { word, held: await holdProbeListener(site, address, port, word) }
  } catch (error) {
    // A connection attempt shows whether the route is open even without a listener.
    if (error instanceof Failure) return undefined
    throw error
  }
}

/** Time limit for metrics. A live member returns them in milliseconds. */
const METRICS_MS = 3000
const POLL_INTERVAL_MS = 250
/** The time within which a link of newly started members comes up, or a silently lost one is noticed. */
const PATIENCE_MS = 5000

type Peers = readonly string[] | undefined

export const metricsForObservation = (site: Site): Promise<MemberMetrics> =>
  readMemberMetrics(site, METRICS_MS)

/**
 * Returns the members' reports of connected peers, plus the missing peers to which a member's journal shows
 * an open raft stream. The metrics can miss those: one failed message marks a peer as inactive until the next
 * new connection (etcd server/etcdserver/api/rafthttp/pipeline.go, handle). That happens at a start, while a
 * member replays earlier peer URLs from its log.
 */
export const withOpenStreams = (
  reports: readonly PeerReport[],
  siteOf: (name: string) => Site | undefined,
): Promise<readonly PeerReport[]> => {
  const dead = deadLinks(reports)
  return Promise.all(
    reports.map(async (report) => {
      const to = dead.find(({ from }) => from === report.name)?.to
      const site = to && siteOf(report.name)
      if (!site) return report
      const ids = reports.flatMap(({ name, memberId }) => (to.includes(name) ? memberId : []))

      const open = (await undefinedIfLate(peersWithOpenStream(site, ids), METRICS_MS)) ?? []
      return { ...report, peers: [...(report.peers ?? []), ...open] }
    }),
  )
}

/**
 * Returns each member's connected peers, after polling until no connection is missing, for at most 5 s by
 * default. `peers` is the first reading. The wait is for members that have just started, and have not opened
 * all connections yet.
 */
export const waitForPeerLinks = async (
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
  patienceMs = PATIENCE_MS,
): Promise<readonly Peers[]> => {
  const siteOf = (name: string) => hosts.find(({ member }) => member.name === name)?.site
  const unused = [peers]
  const readAll = () =>
    Promise.all(
      hosts.map(async ({ site, host }) =>
        host.service.activeState === 'active' ? (await metricsForObservation(site)).peers : undefined,
      ),
    )
  const observe = async () =>
    withOpenStreams(peerReports(hosts, cluster, unused.pop() ?? (await readAll())), siteOf)
  const reports = await pollUntil(observe, areAllLinked, { timeoutMs: patienceMs, everyMs: POLL_INTERVAL_MS })
  return reports.map((report) => report.peers)
}

/**
 * Returns each host's connected peers without those that show no other sign of life, and to whose peer URL
 * the host cannot connect. The metrics can go on counting a dead peer: a member that catches up from a
 * snapshot may count a connection that it never takes back (etcd rafthttp/transport.go, AddRemote).
 */
export const withoutDeadPeers = (
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): Promise<readonly Peers[]> => {
  const doubtful = (cluster?.members ?? []).filter(
    (row) =>
      cluster?.answering?.includes(row.id) !== true &&
      !hosts.some((seen) => seen.host.process && isHostOf(seen, row)),
  )
  const mayBeUp = async (site: Site, id: string): Promise<boolean> => {
    const urls = doubtful.find((row) => row.id === id)?.peerUrls.filter((url) => URL.canParse(url)) ?? []
    const tried = await Promise.all(
      urls.map((url) => tryConnection(site, bareHost(urlHostname(url)), portOf(url), undefined)),
    )
    return urls.length === 0 || tried.some(({ outcome }) => outcome !== 'refused' && outcome !== 'failed')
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
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): boolean =>
  hosts.filter(({ host }) => host.process !== undefined).length > 1 &&
  (cluster === undefined || deadLinks(peerReports(hosts, cluster, peers)).length > 0)

/** A member whose service is not active gets no ID, so that `deadLinks` ignores a missing link to it. */
const peerReports = (
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
  peers: readonly Peers[],
): readonly PeerReport[] =>
  hosts.map(({ member: { name, peerUrl }, host }, index) => {
    const listed = cluster?.members.find((row) => hasPeerUrl(row, peerUrl))
    const runs = host.service.activeState === 'active'
    return { name, memberId: runs ? (listed?.id ?? '') : '', peers: peers[index] }
  })
