/**
 * Decides which older snapshots to delete after a new one. Only this cluster's snapshots on the host of the
 * new one are counted and deleted. Each snapshot has a record, a metadata file beside it, which stores the
 * input `snapshot-keep`. If that input is not set, its latest value on any host applies. All lists of
 * snapshots here are sorted newest first.
 */
import type { KeepSetting, StoredSnapshot } from '../../cluster/data/snapshots.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { count } from '../../text.js'

/** A snapshot that is deleted once the new one is verified. */
export interface Deletion {
  readonly path: string
  /** One clause. */
  readonly reason: string
}

/** What happens to the snapshots that are there. */
export interface Retention {
  /** Absent if none is deleted. */
  readonly deletes?: readonly Deletion[]
  /** The value of an earlier run, which is recorded again with the new snapshot; absent if none counts. */
  readonly keeps?: KeepSetting // The last `snapshot-keep`, if that input is not set now.
}

/**
 * Returns the older snapshots on the host of `member` to delete after a new one. If `snapshot-keep` is not
 * set, also returns its earlier value, to be recorded again. Deletes nothing if no snapshots were listed.
 */
export const planRetention = (
  { operation, snapshot }: Pick<TargetState, 'operation' | 'snapshot'>,
  { snapshots, cluster }: Pick<Observed, 'snapshots' | 'cluster'>,
  member: string,
): Retention => {
  if (snapshots === undefined || cluster === undefined) return {}
  const ofCluster = snapshots.found.filter(({ clusterId }) => clusterId === cluster.clusterId)
  const lastSetting = snapshot.isKeepOmitted ? lastKeepSetting(ofCluster) : undefined
  const configuredRule = snapshot.isKeepOmitted
    ? lastSetting && { keep: lastSetting.count, reason: `snapshot-keep was last set to ${lastSetting.count}` }
    : { keep: snapshot.keep, reason: `snapshot-keep is ${snapshot.keep}` }
  const countsAll = configuredRule !== undefined || operation === 'backup'
  const rule =
    configuredRule ??
    (operation === 'backup'
      ? defaultKeepForBackup(snapshots.found, ofCluster, snapshot.keep)
      : {
          keep: snapshot.keep,
          reason: `snapshot-keep was never set, so ${snapshot.keep} of those that deploys took are kept`,
        })
  // The new snapshot always stays, even if the clock of another runner was ahead.
  const surplus = ofCluster
    .filter((stored) => stored.member === member && (countsAll || stored.takenBy === 'deploy'))
    .slice(rule.keep - 1)
    .filter(({ inUse }) => !inUse)
    .reverse()
  // While members have diverged, an older snapshot may be the only correct one, so none is deleted. An unread
  // host or a lost record may hide a larger `snapshot-keep`, so at most one is deleted then.
  const unrecorded = snapshot.isKeepOmitted ? snapshotWithLostRecord(ofCluster, lastSetting) : undefined
  const isUnsure =
    unrecorded !== undefined || (snapshot.isKeepOmitted && snapshots.hostsRead < snapshots.hosts)
  const reason = unrecorded
    ? `${rule.reason} (the record of ${unrecorded.name} is lost; if that run changed snapshot-keep, set it again)`
    : rule.reason
  const toDelete = cluster.divergence ? [] : isUnsure ? surplus.slice(0, 1) : surplus
  return {
    ...(toDelete.length > 0 && { deletes: toDelete.map(({ path }) => ({ path, reason })) }),
    ...(lastSetting && { keeps: lastSetting }),
  }
}

/**
 * Returns a snapshot whose record is missing or empty, and may have held a newer `snapshot-keep`. A power
 * loss can drop a record that was not synced. Snapshots from before the first record never had one.
 */
const snapshotWithLostRecord = (
  ofCluster: readonly StoredSnapshot[],
  lastSetting: KeepSetting | undefined,
): StoredSnapshot | undefined => {
  // A snapshot's etcd release is known only from its record.
  const hasRecord = ({ release }: StoredSnapshot): boolean => release !== ''
  const since = lastSetting?.time ?? ofCluster.findLast(hasRecord)?.time
  if (since === undefined) return undefined
  return ofCluster.find((stored) => !hasRecord(stored) && Date.parse(stored.time) > Date.parse(since))
}

const lastKeepSetting = (snapshots: readonly StoredSnapshot[]): KeepSetting | undefined =>
  snapshots.flatMap(({ keep }) => keep ?? []).sort((a, b) => Date.parse(b.time) - Date.parse(a.time))[0]

/**
 * Returns how many snapshots a backup keeps, and why, if `snapshot-keep` was never given for this cluster ID.
 * That is `defaultKeep`, or the last number given for a former ID if larger, because a restore changes the
 * ID. An ID is former if it has no snapshot newer than this cluster's oldest.
 */
const defaultKeepForBackup = (
  all: readonly StoredSnapshot[],
  ofCluster: readonly StoredSnapshot[],
  defaultKeep: number,
) => {
  const since = ofCluster.at(-1)?.time ?? ''
  const currentIds = new Set(all.filter(({ time }) => time > since).map(({ clusterId }) => clusterId))
  const former = lastKeepSetting(all.filter(({ clusterId }) => !currentIds.has(clusterId)))
  return former !== undefined && former.count > defaultKeep
    ? {
        keep: former.count,
        reason: `snapshot-keep was last set to ${former.count}, for a former cluster ID`,
      }
    : { keep: defaultKeep, reason: `snapshot-keep was never set, so ${defaultKeep} are kept` }
}

/** Returns a note if the hosts have snapshots that no backup of this cluster will ever delete. */
export const otherClustersNotes = ({ snapshots, cluster }: Observed): readonly string[] => {
  const others = snapshots?.found.filter(({ clusterId }) => clusterId !== cluster?.clusterId) ?? []
  if (others.length === 0) return []
  const ids = [...new Set(others.map(({ clusterId }) => clusterId))].join(', ')
  return [
    `the hosts also have ${count(others.length, 'snapshot')} of other cluster IDs (${ids}), such as those from before a restore; snapshot-keep never deletes them, and the snapshots operation lists them`,
  ]
}
