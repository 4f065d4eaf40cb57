import { fileTimestamp } from '../time/format.js'

/** gitignore patterns for snapshots on the runner, including those that are still being written. */
export const SNAPSHOT_PATTERNS: readonly string[] = ['', '.part', '.age', '.age.part'].map(
  (suffix) => `etcd-*Z-rev*.db${suffix}`,
)

const TIMESTAMP = /(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)/
const MAX_NAMES = 30

/**
 * Returns a snapshot's name, followed by the names to use if it is taken. These have the following seconds
 * instead of a suffix, so that every release can list, restore and delete them.
 */
export const candidateSnapshotNames = (name: string): readonly string[] => {
  const timestamp = TIMESTAMP.exec(name)?.[0]
  if (timestamp === undefined) return [name]
  const time = Date.parse(timestamp.replace(TIMESTAMP, '$1-$2-$3:$4:$5'))
  return Array.from({ length: MAX_NAMES }, (_, seconds) =>
    name.replace(timestamp, fileTimestamp(new Date(time + seconds * 1000))),
  )
}
