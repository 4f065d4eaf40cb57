/** The part of a restore's source that writes to hosts. A plan only delivers to a scratch folder. */
import { folderOf } from '../cluster/places.js'
import type { ChosenSnapshot } from '../cluster/snapshots.js'
import { deliverSnapshot, protectSnapshot, type SnapshotSource } from '../host/stored-snapshots.js'
import type { HostSession } from '../ssh/port.js'
import { formatByteProgress } from '../time/format.js'
import type { Live } from '../time/live.js'

/**
 * Returns a verified snapshot with the functions that copy it to hosts and keep backups from deleting it.
 * `holder` is its host, if it is in `snapshot-dir`; otherwise there is nothing to protect.
 */
export const makeSnapshotSource = (
  snapshot: ChosenSnapshot,
  read: () => AsyncIterable<Uint8Array>,
  live: Live,
  holder?: HostSession,
): SnapshotSource => {
  async function* readWithProgress() {
    let bytes = 0
    for await (const chunk of read()) {
      live.set(`copying the snapshot: ${formatByteProgress((bytes += chunk.length), snapshot.size)}`)
      yield chunk
    }
  }
  return {
    snapshot,
    deliver: (to) => deliverSnapshot(snapshot, to, readWithProgress).finally(() => live.clear()),
    protect: async () => holder && protectSnapshot(holder, folderOf(snapshot.path), snapshot.name),
  }
}
