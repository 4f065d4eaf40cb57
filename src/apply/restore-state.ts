import type { RestoreRecord } from '../cluster/data/restore-record.js'
import type { SnapshotContents } from '../cluster/keys/keys.js'
import type { Member } from '../cluster/member.js'
import type { SharedRecord } from '../plan/restore/restore.js'
import type { VerifyingContext } from './context.js'

export interface RestoreContext extends VerifyingContext {
  readonly restore: RestoreState
}

/** The state that the stages of a restore share. */
export interface RestoreState {
  /** Replaced once the revision of the stopped data is known. */
  record: SharedRecord
  /** Set once members may have been stopped, by this run or by an interrupted one. */
  hasBegun: boolean
  /** The members whose `before-member` has passed; absent until the snapshot is protected and hooks begin. */
  membersPastBeforeHook?: Member[]
  /** The moment at which this run began to stop a cluster that served, by `performance.now()`. */
  stoppedAt?: number
  readonly stateBeforeRestore: (member: string) => Pick<RestoreRecord, 'suffix' | 'wasRunning'>
  /** Absent if the restore is committed already. */
  readonly source?: RestoreSource
  /** The snapshot's contents after the new data's revision bump; absent until that data is built. */
  expectedContents?: SnapshotContents
}

/** The snapshot, and the means to build and verify new data from it. */
export interface RestoreSource {
  readonly contents: SnapshotContents
  /** The smallest quota of the restored members, in bytes. */
  readonly quota: number
  /** Keeps backups from deleting the snapshot. */
  readonly protectFromDeletion: () => Promise<void>
  /** Copies the snapshot to the host of each member, and returns the paths in their order. */
  readonly copyToHosts: () => Promise<readonly string[]>
  /** Opens the snapshot in a temporary etcd, with its revision bumped. `binDir` is on the first host. */
  readonly readBumpedContents: (bump: string, binDir: string) => Promise<SnapshotContents>
  /** Returns a CA, a certificate and a key as PEM, which only the trial start and this run use. */
  readonly trialPems: () => readonly string[]
}

/**
 * Calls `scope`, a with-style function that provides a resource, for all items at once, and runs `work` with
 * all those resources. They are released together, and before the promise settles.
 */
export const withAllScopes = async <I, V, T>(
  items: readonly I[],
  scope: (item: I, use: (value: V) => Promise<void>) => Promise<void>,
  work: (values: readonly V[]) => Promise<T>,
): Promise<T> => {
  let close = (): void => {}
  const closing = new Promise<void>((resolve) => (close = resolve))
  const scopes: Promise<void>[] = []
  const open = (item: I) =>
    new Promise<V>((resolve, reject) => {
      const use = (value: V): Promise<void> => {
        resolve(value)
        return closing
      }
      scopes.push(scope(item, use).catch(reject))
    })
  try {
    return await work(await Promise.all(items.map(open)))
  } finally {
    close()
    await Promise.all(scopes)
  }
}
