import { hasPeerUrl } from '../cluster/member.js'
import type { ClusterObserved, MemberRows } from '../cluster/observed.js'
import {
  sameRaftMembers,
  hasStaleRaftBug,
  type RaftMembers,
  type RaftMembersObserved,
} from '../cluster/status/raft-members.js'
import { rejectedPeers } from '../etcd/exit-reason.js'
import { membersInDatabase, removedMemberIdsIn } from '../etcd/storage/database.js'
import { membersInSnapshot, parseConfigSwitch, type SnapshotMembers } from '../etcd/storage/wal.js'
import { readMemberPages } from '../host/data.js'
import { type RaftConfigEvidence, readRaftConfig, readRaftSnapshot } from '../host/raft-members.js'
import { rejectedConnections } from '../host/service.js'
import type { Site } from '../host/site.js'
import type { ObservedMember } from './links.js'
/** Reads the member lists that a member keeps: raft's own, and etcd's in the snapshot and the database. */

export interface RaftSource {
  /** The version (X.Y.Z) that the member runs, or would start with. */
  readonly version: string
  readonly isRunning: boolean
  /** The newest raft snapshot; empty if it has none yet, undefined if there is no member. */
  readonly snapshotFile: Buffer | undefined
}

/**
 * Returns the members in a member's newest raft snapshot (`snapshot`) and in its running raft (`now`).
 * A snapshot has two member lists, raft's and etcd's. Raft can be outdated only if they differ, and later
 * snapshots inherit the error. The journal is slow to search, so it is read only if the lists differ or are
 * unreadable.
 *
 * Returns undefined if the members are unknown, and for every minor version but 3.6: 3.5 writes no such
 * snapshot, and 3.7 starts from its database (etcd pull request 21138).
 */
export const observeRaftMembers = async (
  site: Site,
  { version, isRunning, snapshotFile }: RaftSource,
): Promise<RaftMembersObserved | undefined> => {
  if (!hasStaleRaftBug(version) || snapshotFile === undefined) return undefined
  // Without a snapshot, etcd replays the whole log, so nothing can be outdated.
  if (snapshotFile.length === 0) return {}
  const snapshot = membersInSnapshot(snapshotFile)
  if (snapshot !== undefined && (!isRunning || sameRaftMembers(snapshot.raft, snapshot.listed)))
    return { snapshot }
  const evidence = isRunning ? await readRaftConfig(site).catch(() => 'unknown' as const) : 'unknown'
  const running = currentRaftMembers(evidence, snapshot)
  if (snapshot === undefined) return running && { now: running }
  return running === undefined ? { snapshot } : { snapshot, now: running }
}

/** Like `observeRaftMembers`, but first fetches the raft snapshot. Undefined if the host does not answer. */
export const fetchAndObserveRaft = async (
  site: Site,
  version: string,
): Promise<RaftMembersObserved | undefined> => {
  if (!hasStaleRaftBug(version)) return undefined
  const snapshotFile = await readRaftSnapshot(site).catch(() => undefined)
  return observeRaftMembers(site, { version, isRunning: true, snapshotFile })
}

const currentRaftMembers = (
  evidence: RaftConfigEvidence,
  snapshot: SnapshotMembers | undefined,
): RaftMembers | undefined => {
  if (evidence === 'snapshot') return snapshot?.raft
  return evidence === 'unknown' ? undefined : parseConfigSwitch(evidence.line)
}

/**
 * Reads the member list from a member's database, even while it runs. Returns no rows after an error. The
 * quick read covers up to about six members. The full read needs a pause between two commits.
 */
export const observeMemberRows = async (site: Site): Promise<MemberRows> => {
  const read = async (...mode: readonly 'quick'[]) =>
    membersInDatabase(await readMemberPages(site, ...mode).catch(() => []), '').rows
  const rows = await read('quick')
  return { member: site.member, rows: rows.length > 0 ? rows : await read() }
}

/**
 * Reads the IDs of removed members from the serving members' databases, because no API has them. They are
 * needed only if a member has never started, while its host has the data of another ID. Empty otherwise, or
 * after an error.
 */
export const observeRemovedIds = async (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  serving: readonly Site[],
): Promise<readonly string[]> => {
  const isNeeded = hosts.some(({ member, host: { dataIdentity } }) => {
    const row = cluster?.members.find((one) => hasPeerUrl(one, member.peerUrl))
    return row?.clientUrls.length === 0 && dataIdentity !== undefined && dataIdentity.memberId !== row.id
  })
  if (!isNeeded) return []
  const read = async (site: Site, ...mode: readonly 'quick'[]) =>
    removedMemberIdsIn(await readMemberPages(site, ...mode).catch(() => []))
  const lists = await Promise.all(serving.map(async (site) => (await read(site, 'quick')) ?? read(site)))
  return [...new Set(lists.flatMap((ids) => ids ?? []))].sort()
}

/**
 * Returns, for each host, the source addresses that other members rejected in the last minute because the
 * host's certificate does not include them. Reads the other members' journals, because the rejected member
 * only sees a closed connection. `holder` lists the addresses in the certificate, which identify the member.
 */
export const observeRejectedAddresses = async (
  hosts: readonly ObservedMember[],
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
        : rejections.filter(({ certificateNames }) => certificateNames.includes(member.address)),
    )
    return [...new Set(rejected.map(({ from }) => from))]
  })
}
