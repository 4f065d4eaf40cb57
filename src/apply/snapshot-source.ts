/** Copies the snapshot of a restore to hosts. A plan only copies it to a temporary directory. */
import type { ChosenSnapshot } from '../cluster/data/snapshots.js'
import { parentOf } from '../cluster/paths.js'
import { deliverSnapshot, protectSnapshot, type SnapshotSource } from '../host/stored-snapshots.js'
import type { HostSession } from '../ssh/host-session.js'
import { formatByteProgress } from '../time/format.js'
import type { ActivityReporter } from '../time/live.js'

/**
 * Bundles a verified snapshot with functions that copy it to hosts and keep backups from deleting it.
 * `holder` is the host that has the snapshot in `snapshot-dir`. Without a `holder`, protecting does nothing.
 */
export const makeSnapshotSource = (
  snapshot: ChosenSnapshot,
  read: () => AsyncIterable<Uint8Array>,
  activity: ActivityReporter,
  holder?: HostSession,
): SnapshotSource => {
  async function* readWithProgress() {
    let bytes = 0
    for await (const chunk of read()) {
      activity.set(`copying the snapshot: ${formatByteProgress((bytes += chunk.length), snapshot.size)}`)
      yield chunk
    }
  }
  return {
    snapshot,
    copyToHosts: (to) => deliverSnapshot(snapshot, to, readWithProgress).finally(() => activity.clear()),
    protectFromDeletion: async () =>
      holder && protectSnapshot(holder, parentOf(snapshot.path), snapshot.name),
  }
}
