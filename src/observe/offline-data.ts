/**
 * Reads the members' state from the WAL and database files on their hosts, if the cluster has no quorum. A
 * `site` is the SSH session to a member's host, and `host` has the facts that were already read there.
 */
import { bareHost, hasPeerUrl, portOf, urlHostname } from '../cluster/member.js'
import type { ClusterObserved, OfflineData } from '../cluster/observed.js'
import type { MemberListed } from '../cluster/status/answers.js'
import { minorOf } from '../cluster/version.js'
import { appliedIndex } from '../etcd/storage/commit-mark.js'
import { parseSnapshotStatus, snapshotStatus } from '../etcd/storage/data.js'
import { membersInDatabase } from '../etcd/storage/database.js'
import {
  lastWalEntry,
  peerUrlsInLogEntry,
  peerUrlsInRaftSnapshot,
  type MemberPeerUrls,
  walIdentity,
} from '../etcd/storage/wal.js'
import { type DataExcerpts, databasePath, readDataExcerpts } from '../host/data.js'
import { runEtcdctlOffline } from '../host/etcdctl.js'
import type { HostSession } from '../ssh/host-session.js'
import { isLayoutKnown } from './discovered.js'
import { type ObservedMember, tryConnection } from './links.js'
import { revisionFromMetrics } from './metrics-client.js'
import type { HostWithRaftSnapshot } from './v2-keys.js'

/**
 * Reads from disk what each member still holds of a cluster without a quorum. Returns undefined if there is a
 * quorum, an unfinished bootstrap, or no data at all. Changes nothing.
 */
export const observeOfflineData = async (
  hosts: readonly HostWithRaftSnapshot[],
  cluster: ClusterObserved | undefined,
): Promise<readonly OfflineData[] | undefined> => {
  const withData = hosts.filter(({ host, site }) => host.hasMemberData && isLayoutKnown(site))
  const isBootstrapping = hosts.some(({ host }) => host.bootstrapMarker !== undefined)
  if (isBootstrapping || withData.length === 0 || !hasNoLeader(cluster)) return undefined
  return (await Promise.all(withData.map((observed) => readOfflineData(observed, hosts)))).flat()
}

/** etcd 3.4 lists members even without a quorum, so the statuses are checked for a leader too. */
const hasNoLeader = (cluster: ClusterObserved | undefined): boolean =>
  cluster === undefined || cluster.statuses?.every(({ raft }) => raft === undefined) === true

/**
 * Reads identity, WAL position, revision and known members from one host's data, and tries to connect to
 * those members outside `hosts`. Empty if the WAL is unreadable.
 */
const readOfflineData = async (
  observed: HostWithRaftSnapshot,
  hosts: readonly ObservedMember[],
): Promise<readonly OfflineData[]> => {
  const { site, host } = observed
  const [excerpts, revision] = await Promise.all([
    readDataExcerpts(site).catch(() => undefined),
    readRevision(observed).catch(() => undefined),
  ])
  const identity = excerpts && walIdentity(excerpts.walHead)
  if (identity === undefined) return []
  const { walTail, databasePages, startedMemberIds } = excerpts!
  const lastEntry = lastWalEntry(walTail)
  const lastPosition = lastEntry ?? host.raftSnapshot
  const applied = appliedIndex(databasePages)
  // A snapshot from the leader advances the WAL position without adding an entry.
  const isAppliedBeyondWal =
    lastEntry && applied > BigInt(lastEntry.index) && applied > BigInt(host.raftSnapshot?.index ?? 0)
  // Uncertain members are those that the database lists, but raft's configuration does not.
  const peerUrlUpdates = newerPeerUrls(observed, excerpts!)
  const { members, uncertainMembers } = membersInDatabase(databasePages, identity.memberId, peerUrlUpdates)
  // The ID identifies a member on one of our hosts even if its address or port is about to change.
  const membersOutsideHosts = [...members, ...uncertainMembers].filter(
    ({ id, peerUrls }) =>
      !hosts.some(
        ({ host, member }) => host.dataIdentity?.memberId === id || hasPeerUrl({ peerUrls }, member.peerUrl),
      ),
  )
  const reachableIds = (await Promise.all(membersOutsideHosts.map((row) => idIfReachable(site, row)))).flat()
  return [
    {
      member: host.member,
      of: identity,
      members,
      ...(startedMemberIds.length === 0 ? {} : { published: startedMemberIds }),
      ...(uncertainMembers.length === 0 ? {} : { perhaps: uncertainMembers }),
      ...(lastPosition === undefined ? {} : { last: lastPosition }),
      ...(isAppliedBeyondWal && { appliedBeyondLog: String(applied) }),
      ...(revision === undefined ? {} : { revision }),
      ...(reachableIds.length === 0 ? {} : { answering: reachableIds }),
    },
  ]
}

/**
 * Returns the peer URLs in a member's raft snapshot and then in its WAL, if its database may have older ones.
 * etcd 3.5.1 to 3.5.19 never updates a member's row there (etcd issue 19557), and later patches keep the
 * stale row.
 */
const newerPeerUrls = (
  { host, raftSnapshot }: HostWithRaftSnapshot,
  { peerUrlEntries }: DataExcerpts,
): readonly MemberPeerUrls[] =>
  minorOf(host.binaries.etcd?.version ?? '') === '3.5'
    ? [...peerUrlsInRaftSnapshot(raftSnapshot), ...peerUrlEntries.flatMap(peerUrlsInLogEntry)]
    : []

/**
 * Returns a member's ID if one of its peer URLs accepts a connection from this host, or else nothing. Such a
 * member may still be serving together with others.
 */
export const idIfReachable = async (
  session: HostSession,
  { id, peerUrls }: MemberListed,
): Promise<readonly string[]> => {
  const results = await Promise.all(
    peerUrls
      .filter((text) => URL.canParse(text))
      .map((url) => tryConnection(session, bareHost(urlHostname(url)), portOf(url), undefined)),
  )
  return results.some(({ outcome }) => outcome === 'reached') ? [id] : []
}

const METRICS_TIMEOUT_MS = 3000

/**
 * A running member without a quorum answers no client and locks its database, so only its metrics have the
 * revision. The metrics also cover a stopped member whose database is open in another service's etcd.
 */
const readRevision = async (observed: ObservedMember): Promise<string | undefined> =>
  (observed.host.process === undefined ? await revisionFromDatabase(observed) : undefined) ??
  revisionFromMetrics(observed.site, METRICS_TIMEOUT_MS)

/** Reads the revision in a stopped member's database, which may lack the last commits of the WAL. */
const revisionFromDatabase = async ({ site, host }: ObservedMember): Promise<string | undefined> => {
  const version = host.binaries.etcd?.version ?? ''
  const database = databasePath(site.layout)
  const { code, stdout } = await runEtcdctlOffline(site, database, snapshotStatus(version, database))
  return code === 0 ? parseSnapshotStatus(stdout).revision : undefined
}
