/**
 * The budget for copies of the database, such as snapshots and restored data. It adds up the copies that
 * exist at the same time on each file system, and leaves the member its reserve.
 */
import type { Layout } from '../../cluster/desired.js'
import type { DirectoryFact } from '../../cluster/facts/files.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { walDirFlag } from '../../cluster/paths.js'
import { memberReserve, WAL_AT_START } from '../../cluster/sizes.js'

const MIB = 1024 * 1024

export interface DataCopy {
  /** The directory that gets it. */
  readonly path: string
  /** Absent if the directory was not observed, so that the copy cannot be checked. */
  readonly fact: DirectoryFact | undefined
  readonly bytes: number
  /** What the directory holds, as a clause. */
  readonly why: string
}

export interface Copies {
  /** The copies that exist at each step of the work. */
  readonly steps: readonly (readonly DataCopy[])[]
  /** The size of the member's database, on which its reserve depends. */
  readonly dbSize: number
  /** Leaves only the space without which etcd exits, for work that a low disk must not block. */
  readonly mayUseReserve?: boolean
}

/** Without `wal-dir`, the WAL is in the data directory. */
export const directoryOfWal = (layout: Layout, host: HostObserved): Pick<DataCopy, 'path' | 'fact'> =>
  host.walDir ? { path: walDirFlag(layout), fact: host.walDir } : { path: layout.dataDir, fact: host.dataDir }

/** The database may grow before it is copied, and other programs may use the same disk. */
const MARGIN_BYTES = 64 * MIB

/** If a mount is unknown, the directories are assumed to share it. */
const sharesFileSystem = (a: DirectoryFact, b: DirectoryFact): boolean =>
  !a.mount || !b.mount || a.mount.device === b.mount.device

/** Returns the bytes that copies of the database must leave free in a directory. */
export const reserveIn = (
  fact: DirectoryFact,
  { dataDir, walDir }: HostObserved,
  { dbSize, mayUseReserve }: Omit<Copies, 'steps'>,
): number => {
  const memberDir = [dataDir, walDir].find((dir) => dir && sharesFileSystem(dir, fact))
  if (memberDir === undefined) return MARGIN_BYTES
  return mayUseReserve ? WAL_AT_START : memberReserve(memberDir === dataDir ? dbSize : 0, memberDir)
}

type CheckedCopy = DataCopy & { readonly fact: DirectoryFact }

const totalBytes = (needs: readonly Pick<DataCopy, 'bytes'>[]): number =>
  needs.reduce((sum, { bytes }) => sum + bytes, 0)

/**
 * Returns one need for each file system that gets a copy: that of its fullest step, plus the reserve. What
 * `memberNeeds` demand on the same file system is part of the reserve, and counts once.
 */
export const needsOfCopies = (
  host: HostObserved,
  copies: Copies,
  memberNeeds: readonly CheckedCopy[],
): readonly CheckedCopy[] => {
  const steps = copies.steps.map((step) =>
    step.filter((copy): copy is CheckedCopy => copy.fact !== undefined),
  )
  const deviceOf = ({ fact }: CheckedCopy): string => (fact.mount ?? host.dataDir.mount)?.device ?? ''
  return [...new Set(steps.flat().map(deviceOf))].map((device) => {
    const fullest = steps
      .map((step) => step.filter((copy) => deviceOf(copy) === device))
      .filter(({ length }) => length > 0)
      .reduce((most, step) => (totalBytes(step) > totalBytes(most) ? step : most))
    const { path, fact } = fullest.reduce((least, copy) =>
      copy.fact.availableBytes < least.fact.availableBytes ? copy : least,
    )
    const reserve = reserveIn(fact, host, copies)
    const counted = memberNeeds.filter((need) => fact.mount && need.fact.mount?.device === fact.mount.device)
    const contents = [...new Set(fullest.map(({ why }) => why))].join(', ')
    return {
      path,
      fact,
      bytes: totalBytes(fullest) + Math.max(0, reserve - totalBytes(counted)),
      why: `${contents}, and ${Math.ceil(reserve / MIB)} MiB must stay free`,
    }
  })
}
