import type { MemberRows } from '../cluster/observed.js'
import {
  sameRaftMembers,
  canLoseMembers,
  type RaftMembers,
  type RaftMembersSeen,
} from '../cluster/status/raft-members.js'
import { rejectedPeers } from '../etcd/exit-reason.js'
import { knownMembers } from '../etcd/storage/database.js'
import { membersInSnapshot, parseConfigSwitch, type SnapshotMembers } from '../etcd/storage/wal.js'
import { readMemberRows } from '../host/data.js'
import { type RaftNow, readRaftNow, readRaftSnapshot } from '../host/raft-members.js'
import { rejectedConnections } from '../host/service.js'
import type { Site } from '../host/site.js'
import type { SeenHost } from './links.js'

export interface RaftSource {
  /** X.Y.Z that it runs, or would start with. */
  readonly version: string
  readonly runs: boolean
  /** The newest raft snapshot; empty if it has none yet, undefined if there is no member. */
  readonly snapshotFile: Buffer | undefined
}

/**
 * Returns the member IDs in one etcd's newest raft snapshot and, as `now`, those that its running raft works
 * with. Raft gets outdated members only from a snapshot that contradicts its own member list, and later
 * snapshots inherit that. So the journal, slow to search, is read for `now` only if the snapshot does so or
 * is unreadable. `{}` without a snapshot: the whole log is replayed. Undefined if unknown, and for every
 * minor but 3.6: 3.5 writes no such snapshot, and 3.7 starts from its database (etcd pull request 21138).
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

const currentRaftMembers = (
  evidence: RaftNow,
  snapshot: SnapshotMembers | undefined,
): RaftMembers | undefined => {
  if (evidence === 'snapshot') return snapshot?.raft
  return evidence === 'unknown' ? undefined : parseConfigSwitch(evidence.line)
}

/**
 * Reads the member list from a member's database, even while it runs. Never throws: an error gives no rows.
 * The quick reading shows up to about six members. The other one needs a pause between two commits.
 */
export const memberRowsOn = async (site: Site): Promise<MemberRows> => {
  const read = async (...how: readonly 'quick'[]) =>
    knownMembers(await readMemberRows(site, ...how).catch(() => []), '').rows
  const rows = await read('quick')
  return { member: site.member, rows: rows.length > 0 ? rows : await read() }
}

/**
 * Returns, for each of `hosts`, the source addresses from which other members rejected its connections in the
 * last minute, because its certificate lacks them. Reads the others' journals, since the rejected member only
 * sees a closed connection. A certificate counts as that of the member whose address it contains.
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
