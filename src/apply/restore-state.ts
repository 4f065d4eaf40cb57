import type { RestoreRecord } from '../cluster/data/restore-record.js'
import type { SnapshotContents } from '../cluster/keys/keys.js'
import type { Member } from '../cluster/member.js'
import { timeForDatabase } from '../cluster/sizes.js'
import type { SharedRecord } from '../plan/restore/restore.js'
import type { VerifyingContext } from './context.js'

export interface RestoreContext extends VerifyingContext {
  readonly restore: RestoreState
}

/**
 * The state that the stages of a restore share. In order, they build new data from the snapshot, run the
 * user's `before-member` hook, stop the members, and verify the new data in a trial start that no client can
 * reach. Then they commit, after which the restore cannot be cancelled, and start the members.
 */
export interface RestoreState {
  /** The record to store on the hosts. It gets the old data's revision once the members are stopped. */
  record: SharedRecord
  /** Set once members may have been stopped, by this run or by an interrupted one. */
  hasBegun: boolean
  /** The members for which `before-member` has succeeded; absent until the first hook is about to run. */
  membersPastBeforeHook?: Member[]
  /** The moment at which this run began to stop a cluster that served, by `performance.now()`. */
  stoppedAt?: number
  /** Returns the suffix for the member's renamed old data directories, and whether its etcd was running. */
  readonly stateBeforeRestore: (member: string) => Pick<RestoreRecord, 'suffix' | 'wasRunning'>
  /** Absent if the restore is committed already. */
  readonly source?: RestoreSource
  /** What the trial start must find in the new data; absent until that data is built. */
  expectedContents?: SnapshotContents
}

/** The snapshot, and the means to build and verify new data from it. */
export interface RestoreSource {
  readonly contents: SnapshotContents
  /** The amount by which the revision was raised for the hash in `contents`. */
  readonly testedBump: string
  /** The smallest quota of the restored members, in bytes. */
  readonly quota: number
  /** Keeps backups from deleting the snapshot. */
  readonly protectFromDeletion: () => Promise<void>
  /** Copies the snapshot to the host of each member, and returns the paths in their order. */
  readonly copyToHosts: () => Promise<readonly string[]>
  /** Deletes those copies. Never rejects. */
  readonly deleteCopies: () => Promise<void>
  /** Reads the snapshot with its revision raised by `bump`, using etcd in `binDir` on the first host. */
  readonly readBumpedContents: (bump: string, binDir: string) => Promise<SnapshotContents>
  /** Returns a CA, a certificate and a key as PEM, which only the trial start and this run use. */
  readonly trialPems: () => readonly string[]
}

/**
 * Returns the context for starting restored members, whose `health-timeout` includes the time to load the
 * snapshot's data. Even a limit that the user has set grows with the data, because clients are already
 * stopped, and giving up brings nothing back sooner.
 */
export const withTimeToLoadSnapshot = (context: RestoreContext): RestoreContext => {
  const { isTimeoutOmitted, ...health } = context.desired.health
  const loadMs =
    timeForDatabase(context.restore.record.snapshot.size) - (isTimeoutOmitted ? 0 : timeForDatabase(0))
  return {
    ...context,
    desired: { ...context.desired, health: { ...health, timeoutMs: health.timeoutMs + loadMs } },
  }
}

/**
 * Calls `scope`, a with-style function that provides a resource, for all items at once, and runs `work` with
 * all those resources. They are released together when `work` calls `release`, or before the promise settles.
 */
export const withAllScopes = async <I, V, T>(
  items: readonly I[],
  scope: (item: I, use: (value: V) => Promise<void>) => Promise<void>,
  work: (values: readonly V[], release: () => Promise<void>) => Promise<T>,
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
  const release = async (): Promise<void> => {
    close()
    await Promise.all(scopes)
  }
  try {
    return await work(await Promise.all(items.map(open)), release)
  } finally {
    await release()
  }
}
