/** How full the members' databases are, and what a defragmentation would free. */
import type { Desired, DefragThreshold, HealthPolicy } from '../../cluster/desired.js'
import type { Observed, MemberStatus } from '../../cluster/observed.js'
import { inMebibytes, timeForDatabase } from '../../cluster/sizes.js'
import { highestRevision } from '../../cluster/status/divergence.js'

type ClusterFacts = Pick<Observed, 'cluster'>

/** The alarm NOSPACE means that a database is full, and that the cluster accepts no writes. */
export const hasNoSpaceAlarm = ({ cluster }: ClusterFacts): boolean =>
  cluster?.alarms?.some(({ alarm }) => alarm === 'NOSPACE') === true

export const recoversFromNoSpace = ({ defrag }: Pick<Desired, 'defrag'>, observed: ClusterFacts): boolean =>
  defrag.recoverSpace && hasNoSpaceAlarm(observed)

/** Returns the newest revision that any member reported, or 0 if none did. */
export const newestReportedRevision = ({ cluster }: ClusterFacts): bigint =>
  BigInt(highestRevision((cluster?.statuses ?? []).flatMap(({ revision }) => revision ?? [])))

/** Returns the size of the largest database that a member reported, or 0 if none did. */
export const largestDatabase = ({ cluster }: ClusterFacts): number =>
  Math.max(0, ...(cluster?.statuses ?? []).map(({ dbSize = 0 }) => dbSize))

/**
 * Returns the milliseconds beyond `health-timeout` that a member may take to start. etcd reads its whole
 * database before it serves, which no fixed default can allow for. A limit that the user has set is exact.
 */
export const extraTimeToStart = ({ isTimeoutOmitted }: HealthPolicy, observed: Observed): number => {
  const files = observed.hosts.map(({ databaseBytes = 0 }) => databaseBytes)
  return isTimeoutOmitted ? timeForDatabase(largestDatabase(observed) || Math.max(0, ...files)) : 0
}

/** The space that defragmenting a database would free, and whether that is worthwhile. */
export interface DefragGain {
  readonly member: string
  readonly isLeader: boolean
  readonly isWorthwhile: boolean
  /** "300.0 of 512.0 MiB (58 %) are unused" */
  readonly clause: string
}

/**
 * Evaluates whether a database is worth defragmenting, and describes its unused space for the plan. The
 * unused space must reach both limits of the threshold. A member that reports no sizes is skipped.
 */
export const estimateDefragGain = (
  { unusedShare, unusedBytes }: DefragThreshold,
  { member, isLeader, dbSize, dbSizeInUse }: MemberStatus,
): DefragGain => {
  if (dbSize === undefined || dbSizeInUse === undefined) {
    const clause = 'it does not report how much of its database is in use'
    return { member, isLeader, isWorthwhile: false, clause }
  }
  const unused = Math.max(0, dbSize - dbSizeInUse)
  return {
    member,
    isLeader,
    isWorthwhile: unused > 0 && unused >= unusedBytes && unused >= unusedShare * dbSize,
    clause: `${inMebibytes(unused)} of ${inMebibytes(dbSize)} (${Math.floor((unused / dbSize) * 100)} %) are unused`,
  }
}
