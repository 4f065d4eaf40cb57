/** The copies of a member's own directories that `move-data` and `force-new-cluster` make. */
import type { Layout } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { type DirectoryMove } from '../../cluster/paths.js'
import { WAL_AT_START } from '../../cluster/sizes.js'
import { type Copies, type DataCopy, directoryOfWal } from './copies.js'

/** The size of the WAL is not observed. Every member has two segments, and the reserve covers others. */
const databaseAndWal = (layout: Layout, host: HostObserved, dbSize: number, why: string) => {
  const database: DataCopy = { path: layout.dataDir, fact: host.dataDir, bytes: dbSize, why }
  return { database, wal: { ...directoryOfWal(layout, host), bytes: WAL_AT_START, why } }
}

/** Returns the mount point of a directory that moves; undefined if it was not observed. */
const mountPointOfSource = (layout: Layout, host: HostObserved, from: string): string | undefined =>
  // This WAL has arrived with the data, if the data moves too.
  from === `${layout.dataDir}/member/wal`
    ? host.dataDir.mount?.point
    : host.unitDataMounts?.find(({ path }) => path === from)?.point

/** A move within one mount is a rename, so only a source outside the destination's mount counts. */
export const copiesOfMove = (
  layout: Layout,
  host: HostObserved,
  dbSize: number,
  moves: readonly DirectoryMove[],
): Copies => {
  const { database, wal } = databaseAndWal(layout, host, dbSize, "it gets a copy of the member's data")
  const copies = moves.flatMap(([from, to]) => {
    const isDatabase = to === `${layout.dataDir}/member`
    const point = (isDatabase ? database : wal).fact?.mount?.point ?? '/'
    const sourcePoint = mountPointOfSource(layout, host, from)
    const isRename = sourcePoint ? sourcePoint === point : point === '/' || from.startsWith(`${point}/`)
    if (isRename) return []
    return isDatabase ? [database, { ...database, bytes: wal.bytes }] : [wal]
  })
  return { steps: [copies], dbSize }
}

/** On these file systems, `cp --reflink=auto` may need no space. */
const COPY_ON_WRITE = /^(?:xfs|btrfs|zfs|bcachefs)$/

/** The cluster has no quorum, so only a disk that would really fill blocks its recovery. */
export const copiesOfForcedCluster = (layout: Layout, host: HostObserved): Copies => {
  const dbSize = host.databaseBytes ?? 0
  const { database, wal } = databaseAndWal(layout, host, dbSize, "a copy of the member's data is kept")
  const copies = [database, wal].filter(({ fact }) => !COPY_ON_WRITE.test(fact?.mount?.type ?? ''))
  return { steps: [copies], dbSize, mayUseReserve: true }
}
