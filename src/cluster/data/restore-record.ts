/** The record that a restore keeps on each host, so that a later run knows how far it got. */
import type { AdvisedRun } from '../../failure.js'
import type { AuthState } from '../auth/access.js'
import type { ChosenSnapshot } from './snapshots.js'

/**
 * The phases of a restore on one host, in order.
 * - `begun`: the service cannot start, and the old data may have been renamed. A rollback is still possible.
 * - `committed`: the new data was verified on all hosts. If any host has this phase, there is no rollback.
 * - `open`: the service was started on the new data.
 * - `done`: the hooks have run, and a new backup was taken.
 */
export const RESTORE_PHASES = ['begun', 'committed', 'open', 'done'] as const
export type RestorePhase = (typeof RESTORE_PHASES)[number]

export interface RestoreRecord {
  readonly phase: RestorePhase
  /** The random cluster token, which identifies this attempt. */
  readonly token: string
  /** The ID of the restored cluster. */
  readonly clusterId: string
  /** The ID of the cluster that it replaces; empty if there was none. */
  readonly oldClusterId: string
  /** The input `confirm`. A stored record may lack it. */
  readonly confirm?: string
  /** `restore-from` as JSON, or the digest of a file on the runner. */
  readonly from: string
  readonly snapshot: ChosenSnapshot
  /** The digest of the plan, so that its approval also covers the run that continues it. */
  readonly digest: string
  /** The digest of the settings that were approved with it. A stored record may lack it. */
  readonly settings?: string
  /** The input `expect-cluster-id`. A stored record may lack it. */
  readonly expectClusterId?: string
  /** X.Y.Z of the restored members. */
  readonly version: string
  /** The peer URL of each restored member, by name. */
  readonly members: Readonly<Record<string, string>>
  /** The snapshot's revision, in decimal. */
  readonly revision: string
  /** The highest revision that was found in the old cluster, in decimal; empty if none was. */
  readonly oldRevision: string
  /** True if the snapshot's leases are revoked before the commit. */
  readonly revokesLeases?: true
  /** The ending of the names under which this host's old data is kept. */
  readonly suffix: string
  /** This host's member was running before. */
  readonly wasRunning: boolean
}

/** Decodes what a record says about the cluster that it replaces. Records store absent values as `''`. */
export const originOfRestore = ({ oldClusterId, confirm }: RestoreRecord) => ({
  /** Undefined if the hosts were blank, or the ID was unreadable. */
  replacedId: oldClusterId || undefined,
  // If the record lacks `confirm`, the restore had it exactly if it replaced a cluster.
  wasConfirmed: (confirm ?? oldClusterId) !== '',
})

/** The facts of a host that only a restore needs. */
export interface RestoreHostFacts {
  readonly member: string
  /** The record of its latest restore; absent if it had none. */
  readonly record?: RestoreRecord
  /** Directories with old data that cannot be renamed, because they are links or mount points. */
  readonly unrenamable: readonly string[]
  /** Directories in which the service user cannot create the new data. */
  readonly unwritable: readonly string[]
  /** The size of new data that an interrupted run has left. It is deleted first. */
  readonly leftoverBytes: number
  /** The time since its restored member was started, and whether the host got a backup of it later. */
  readonly sinceRestore?: { readonly ms: number; readonly hasBackup: boolean }
  /** A revision that a destroyed cluster had reached, in decimal; absent or empty if none is known. */
  readonly destroyedRevision?: string
  /** The authentication in its old data; absent if it has none that can be read. */
  readonly oldAuthState?: AuthState
}

/** Checks whether a host is in the middle of a restore, so that its service cannot start. */
export const isRestoreUnfinished = (record: RestoreRecord | undefined): boolean =>
  record?.phase === 'begun' || record?.phase === 'committed'

/** What an observation shows of the record of an unfinished restore. It leaves out the cluster token. */
export type UnfinishedRestore = Pick<
  RestoreRecord,
  'phase' | 'clusterId' | 'oldClusterId' | 'members' | 'suffix' | 'wasRunning'
>

export const RESTORE_PAGE = 'docs/restore.md#an-interrupted-restore'

export const FINISH_RESTORE = `run the restore operation again with the same inputs; see ${RESTORE_PAGE}`

/** Advice on an unfinished restore, as text and as the inputs of the next run. */
interface RestoreAdvice {
  readonly next: string
  readonly advice: AdvisedRun
}

export const FINISH_COMMITTED_RESTORE: RestoreAdvice = {
  next: `the restore is committed, so it can only be finished, which loses all writes since the snapshot: ${FINISH_RESTORE}`,
  advice: {
    set: { operation: 'restore', 'cancel-restore': '' },
    asBefore: ['restore-from', 'confirm'],
    isFirst: true,
  },
}

export const CANCEL_OR_FINISH_RESTORE: RestoreAdvice = {
  next:
    'to keep the old cluster, which is possible while no host has committed the restore, run deploy with cancel-restore: true; ' +
    `to finish the restore, which loses all writes since the snapshot, ${FINISH_RESTORE}`,
  advice: { set: { operation: 'deploy', 'cancel-restore': 'true' }, isFirst: true },
}

/** etcd's guide to disaster recovery recommends this: more than a week of 1,500 writes a second. */
const BUMP_STEP = 1_000_000_000n
/** A database lacks the last entries of its WAL, and members that are gone may have been further ahead. */
const UNSEEN_REVISIONS = 500_000_000n

/**
 * Returns the number to add to a snapshot's revision, so that no client sees the revision go backwards. It is
 * rounded up to whole billions, so that further writes to the old cluster rarely change it. All values are
 * decimal.
 */
export const revisionBump = ({
  revision,
  oldRevision,
}: Pick<RestoreRecord, 'revision' | 'oldRevision'>): string => {
  const ahead = BigInt(oldRevision) - BigInt(revision)
  return String(((ahead > 0n ? ahead + UNSEEN_REVISIONS : 0n) / BUMP_STEP + 1n) * BUMP_STEP)
}

export const revisionAfterRestore = (record: Pick<RestoreRecord, 'revision' | 'oldRevision'>): string =>
  String(BigInt(record.revision) + BigInt(revisionBump(record)))

/** Returns the highest of some decimal revisions, or an empty string if none is known. */
export const highestKnownRevision = (revisions: readonly (string | undefined)[]): string =>
  revisions.reduce<string>((highest, one) => (one && BigInt(one) >= BigInt(highest) ? one : highest), '')

/**
 * Returns how many revisions the old cluster had beyond the snapshot, in decimal. Undefined if its revision
 * or ID is unknown, or if the snapshot is from another cluster, whose revisions cannot be compared.
 */
export const lostRevisions = ({
  snapshot: { clusterId },
  oldClusterId,
  revision,
  oldRevision,
}: Pick<RestoreRecord, 'snapshot' | 'oldClusterId' | 'revision' | 'oldRevision'>): string | undefined => {
  if (oldRevision === '' || oldClusterId === '' || (clusterId !== '' && clusterId !== oldClusterId))
    return undefined
  return String(BigInt(highestKnownRevision([oldRevision, revision])) - BigInt(revision))
}
