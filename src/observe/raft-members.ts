import type { MemberRows } from '../cluster/observed.js'
import {
  sameRaftMembers,
  canLoseMembers,
  type RaftMembers,
  type RaftMembersSeen,
} from '../cluster/raft-members.js'
import { knownMembers } from '../etcd/database.js'
import { rejectedPeers } from '../etcd/last-words.js'
import { membersInSnapshot, membersSwitchedTo, type SnapshotMembers } from '../etcd/wal.js'
import { readMemberRows } from '../host/data.js'
import { type RaftNow, readRaftNow, readRaftSnapshot } from '../host/raft-members.js'
import { rejectedConnections } from '../host/service.js'
import type { Site } from '../host/site.js'
import type { SeenHost } from './links.js'

/** The facts about a member that observeRaftMembers starts from. */
export interface RaftSource {
  /** X.Y.Z that it runs, or would start with. */
  readonly version: string
  readonly runs: boolean
  /** The newest raft snapshot; empty if it has none yet, undefined if there is no member. */
  readonly snapshotFile: Buffer | undefined
}

/**
 * Finds out which members one member's raft works with. Returns undefined if that is unknown, and for every
 * minor but 3.6: 3.5 writes no inconsistent snapshot, and 3.7 starts with the members in its database (etcd
 * pull request 21138).
 *
 * The journal may take seconds to search, so it is read only if the newest snapshot is inconsistent or
 * unreadable. A member gets old members only from such a snapshot, and each one that it writes afterwards is
 * inconsistent too. So a consistent snapshot of any age proves the member right. So does a log without a
 * snapshot, which is replayed from its first entry.
 */
export const observeRaftMembers = async (
  site: Site,
  { version, runs, snapshotFile }: RaftSource,
): Promise<RaftMembersSeen | undefined> => {
  if (!canLoseMembers(version) || snapshotFile === undefined) return undefined
  if (snapshotFile.length === 0) return {}
  const snapshot = membersInSnapshot(snapshotFile)
  if (snapshot !== undefined && (!runs || sameRaftMembers(snapshot.raft, snapshot.listed)))
    return { snapshot }
  const evidence = runs ? await readRaftNow(site).catch(() => 'unknown' as const) : 'unknown'
  const now = currentRaftMembers(evidence, snapshot)
  if (snapshot === undefined) return now && { now }
  return now === undefined ? { snapshot } : { snapshot, now }
}

/**
 * Fetches a running member's raft snapshot, and finds out which members its raft works with. Returns
 * undefined like observeRaftMembers, and also if the host does not answer.
 */
export const askRaftMembers = async (site: Site, version: string): Promise<RaftMembersSeen | undefined> => {
  if (!canLoseMembers(version)) return undefined
  const snapshotFile = await readRaftSnapshot(site).catch(() => undefined)
  return observeRaftMembers(site, { version, runs: true, snapshotFile })
}

/**
 * Returns the members that raft works with now, from its journal line or from a snapshot that still applies.
 */
const currentRaftMembers = (
  evidence: RaftNow,
  snapshot: SnapshotMembers | undefined,
): RaftMembers | undefined => {
  if (evidence === 'snapshot') return snapshot?.raft
  return evidence === 'unknown' ? undefined : membersSwitchedTo(evidence.line)
}

/**
 * Reads the member list from a member's database, even while it runs. Never throws: an error gives no rows.
 */
export const memberRowsOn = async (site: Site): Promise<MemberRows> => {
  const lines = await readMemberRows(site).catch(() => [])
  return { member: site.member, rows: knownMembers(lines, '').rows }
}

/**
 * Returns, for each of `hosts`, the source addresses that other members rejected in the last minute because
 * its certificate lacks them. The rejected member only sees a closed connection, so the others' journals are
 * read. A certificate is attributed to the member whose address it contains.
 */
export const observeRejected = async (
  hosts: readonly SeenHost[],
): Promise<readonly (readonly string[])[]> => {
  const rejectionsByHost = await Promise.all(
    hosts.map(async ({ site, host }) =>
      host.process === undefined ? [] : rejectedPeers(await rejectedConnections(site)),
    ),
  )
  return hosts.map(({ member }) => {
    const rejected = rejectionsByHost.flatMap((rejections, index) =>
      hosts[index]?.member === member
        ? []
        : rejections.filter(({ holder }) => holder.includes(member.address)),
    )
    return [...new Set(rejected.map(({ from }) => from))]
  })
}
