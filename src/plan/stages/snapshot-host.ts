/** Chooses the member on whose host a snapshot is taken. */
import { desiredFor } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { preferringIntactData } from '../checks/database.js'
import { snapshotMountCheck, spaceCheck, type WorkOnHost } from '../checks/space.js'
import { withSubject } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'

interface Candidate {
  readonly member: Member
  readonly host: HostObserved
  readonly isLeader: boolean
}

/** The leader is busier, so it comes last. */
export const followersFirst = <T extends Pick<Candidate, 'isLeader'>>(
  candidates: readonly T[],
): readonly T[] => candidates.toSorted((a, b) => Number(a.isLeader) - Number(b.isLeader))

/**
 * Sorts the candidates for a backup. Followers take turns: the one whose newest snapshot is oldest comes
 * first. The host of the cluster's newest snapshot comes last, even after the leader, so that the loss of one
 * host never costs two backups in a row.
 */
export const inBackupOrder = <T extends Candidate>(
  candidates: readonly T[],
  { snapshots, cluster }: Observed,
): readonly T[] => {
  const holders = (snapshots?.found ?? [])
    .filter(({ clusterId, complete }) => complete && clusterId === cluster?.clusterId)
    .map(({ member }) => member)
  const newerSnapshots = ({ member: { name } }: T): number =>
    holders.includes(name) ? holders.indexOf(name) : holders.length
  const hasNewest = ({ member }: T): number => Number(member.name === holders[0])
  const oldestFirst = candidates.toSorted((a, b) => newerSnapshots(b) - newerSnapshots(a))
  return followersFirst(oldestFirst).toSorted((a, b) => hasNewest(a) - hasNewest(b))
}

/**
 * Returns the member for the snapshot before a change: the first without obstacles. If all have some, returns
 * the first, whose obstacles must refuse the plan.
 */
export const memberForSnapshot = <T extends Candidate>(
  candidates: readonly T[],
  obstaclesOf: (candidate: T) => readonly Finding[],
): T | undefined => {
  const inOrder = followersFirst(preferringIntactData(candidates))
  return inOrder.find((candidate) => obstaclesOf(candidate).length === 0) ?? inOrder[0]
}

/** Reports why a host cannot store a snapshot, for a step that checks no other disk space on that host. */
export const snapshotStorageFindings = (
  desired: TargetState,
  observed: Observed,
  { member, host }: Omit<Candidate, 'isLeader'>,
): readonly Finding[] => {
  const planned: WorkOnHost = {
    desired: desiredFor(desired, member),
    observed,
    host,
    tasks: new Set(['backup']),
    snapshotDbSize: observed.cluster?.statuses?.find((status) => status.member === member.name)?.dbSize ?? 0,
  }
  return withSubject(
    aboutMembers(member.name),
    [spaceCheck, snapshotMountCheck].flatMap(({ find }) => find(planned)),
  )
}
