/** The types that all host checks share, and the checks of disk space and mounts. */

import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import type { DirectoryFact } from '../../cluster/facts/files.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { DATA_AT_START, spaceForSnapshot, WAL_AT_START } from '../../cluster/sizes.js'
import { type Message, ofMember } from '../../message.js'
import { type HostFinding, when } from '../findings.js'
import { type Copies, needsOfCopies, reserveIn } from './copies.js'
import { oldDataAdvice } from './old-data-advice.js'
import { unmountedDataDiskFinding, unmountedDiskFinding } from './unmounted.js'

/**
 * A kind of task on a host.
 * - `bootstrap`: start its member for the first time, or finish that.
 * - `restart`: restart its member in a rolling restart, even if it is down.
 * - `start`: start a stopped member with the files that it has.
 * - `install`: install a release.
 * - `renew`: replace key and certificate, without a restart.
 * - `fix-files`: fix modes, owners, the start at boot or the unit's text, without a restart.
 * - `backup`: only take a snapshot.
 * - `restore`: build its member's data from a snapshot. The start that follows is a separate task.
 * - `cancel-restore`: delete the data of an unfinished restore, and rename the old data back.
 * - `move-or-rewrite-data`: move its member's data, or rewrite it for `force-new-cluster`.
 */
export type HostTask =
  | 'bootstrap'
  | 'restart'
  | 'start'
  | 'install'
  | 'renew'
  | 'fix-files'
  | 'backup'
  | 'restore'
  | 'cancel-restore'
  | 'move-or-rewrite-data'

/** One host, and what is about to be done there. */
export interface WorkOnHost {
  readonly desired: Desired
  readonly observed: Observed
  readonly host: HostObserved
  readonly tasks: ReadonlySet<HostTask>
  /** The size in bytes of the database whose snapshot is taken on this host; absent if none is taken. */
  readonly snapshotDbSize?: number | undefined
  /** The copies of the database that the work writes, for work that does more than take a snapshot. */
  readonly copies?: Copies
  /** The number of rolling restarts in this run, one for each release that it installs. Defaults to 1. */
  readonly rollingRestarts?: number
}

export interface HostCheck {
  readonly name: string
  /** The tasks that a finding blocks. */
  readonly blocks: readonly HostTask[]
  readonly find: (planned: WorkOnHost) => readonly HostFinding[]
}

/** A directory that is written to, and the space that is needed there. */
export interface SpaceNeed {
  readonly path: string
  readonly fact: DirectoryFact
  readonly bytes: number
  readonly inodes: number
  /** The reason for the need; empty if it is obvious. */
  readonly why: string
  /** True for copies of the database, whose figure relies on the other needs of their file system. */
  readonly isCopy?: true
}

const MIB = 1024 * 1024

/** Three binaries of up to 80 MiB, and their archive of up to 30 MiB. An upgrade keeps the old ones too. */
const RELEASE_BYTES = 200 * MIB
/** An upgrade over several releases keeps only the last two (the stage `prune`). */
const MAX_RELEASES = 2
/** The minimum for a small cluster: two preallocated WAL segments of 64 MB, the database, and snapshots. */
const NEW_DATA_BYTES = 512 * MIB
/** The WAL keeps five segments of 64 MB by default. */
const NEW_WAL_BYTES = 320 * MIB
/** Certificates, units and small scratch files. */
const SMALL_FILES_BYTES = MIB
/** A key and a certificate, each written beside the one that it replaces. */
const KEY_PAIR_BYTES = 64 * 1024

const MIN_FREE_INODES = 16

const START_REASON = 'at each start etcd allocates two segments of its log, 64 MB each, before it serves'

/** Returns each directory that the planned work writes to, with the bytes and inodes that it needs. */
export const spaceNeeds = (planned: WorkOnHost): readonly SpaceNeed[] => {
  const { desired, host, tasks, rollingRestarts = 1 } = planned
  const { layout } = desired
  const hasTask = (...any: readonly HostTask[]): boolean => any.some((task) => tasks.has(task))
  const smallBytes = hasTask('bootstrap', 'restart')
    ? SMALL_FILES_BYTES
    : hasTask('renew', 'install')
      ? KEY_PAIR_BYTES
      : 0
  const smallInodes = hasTask('bootstrap', 'restart', 'renew', 'install') ? MIN_FREE_INODES : 0
  // Every start creates a WAL segment.
  const dataInodes = hasTask('start', 'move-or-rewrite-data') ? MIN_FREE_INODES : smallInodes
  const usesData = hasTask('bootstrap', 'restart', 'start', 'fix-files', 'move-or-rewrite-data')
  const need = (
    path: string,
    fact: DirectoryFact | undefined,
    isUsed: boolean,
    bytes: number,
    inodes = smallInodes,
    why = '',
  ): readonly SpaceNeed[] => (fact === undefined || !isUsed ? [] : [{ path, fact, bytes, inodes, why }])
  const { data, wal } = dataAndWalBytes(planned)
  const why = hasTask('restart', 'start') ? START_REASON : ''
  const isWalInDataDir = host.walDir === undefined
  const memberNeeds = [
    ...need(
      layout.dataDir,
      host.dataDir,
      usesData,
      isWalInDataDir ? data + wal : data,
      dataInodes,
      isWalInDataDir ? why : '',
    ),
    ...need(layout.walDir, host.walDir, usesData, wal, dataInodes, why),
  ]
  return [
    ...need(
      layout.binDir,
      host.binDir,
      hasTask('bootstrap', 'install'),
      hasTask('install') ? RELEASE_BYTES * Math.min(rollingRestarts, MAX_RELEASES) : 0,
    ),
    ...need(layout.caDir, host.caDir, hasTask('bootstrap', 'restart', 'renew', 'fix-files'), smallBytes),
    ...need(
      'the directory of systemd units',
      host.unitDir,
      hasTask('bootstrap', 'restart', 'start', 'fix-files'),
      smallBytes,
    ),
    ...need(
      'the directory for temporary files',
      host.tempDir,
      hasTask('bootstrap', 'restart', 'renew', 'install'),
      smallBytes,
    ),
    ...need("the action's state directory", host.stateDir, hasTask('bootstrap', 'restart'), smallBytes),
    ...memberNeeds,
    ...needsOfCopies(host, planned.copies ?? snapshotCopies(planned), memberNeeds).map((copy) => ({
      ...copy,
      inodes: 2,
      isCopy: true as const,
    })),
  ]
}

/** Returns the bytes that a snapshot must leave free in `snapshot-dir`. */
export const reserveBesideSnapshots = (host: HostObserved, dbSize: number): number =>
  reserveIn(host.snapshotDir ?? host.dataDir, host, { dbSize })

const snapshotCopies = (planned: WorkOnHost): Copies => {
  const { desired, host, snapshotDbSize: dbSize, rollingRestarts = 1 } = planned
  if (dbSize === undefined) return { steps: [], dbSize: 0 }
  const { dir: path, verify } = desired.snapshot
  const bytes = spaceForSnapshot(dbSize, verify) + dbSize * (rollingRestarts - 1)
  return { steps: [[{ path, fact: host.snapshotDir, bytes, why: whySnapshotNeedsSpace(planned) }]], dbSize }
}

const whySnapshotNeedsSpace = ({ tasks, desired: { snapshot }, rollingRestarts = 1 }: WorkOnHost): string => {
  const taken = rollingRestarts > 1 ? 'before each minor' : 'before the first restart'
  const reason = tasks.has('backup') ? 'it holds the snapshot' : `a snapshot is taken ${taken}`
  return snapshot.verify === 'restore' ? `${reason}, with a test restore` : reason
}

const dataAndWalBytes = ({ host, tasks }: WorkOnHost): { readonly data: number; readonly wal: number } => {
  if (tasks.has('restart') || tasks.has('start')) return { data: DATA_AT_START, wal: WAL_AT_START }
  if (!tasks.has('bootstrap') || (host.hasMemberData && host.process !== undefined))
    return { data: 0, wal: 0 }
  if (host.hasMemberData) return { data: DATA_AT_START, wal: WAL_AT_START }
  // NEW_DATA_BYTES includes the WAL, unless that has its own directory.
  return { data: NEW_DATA_BYTES, wal: host.walDir === undefined ? 0 : NEW_WAL_BYTES }
}

/** Checks that directories are writable, and that each file system has enough bytes and inodes. */
export const spaceCheck: HostCheck = {
  name: 'space',
  blocks: [
    'bootstrap',
    'restart',
    'start',
    'install',
    'renew',
    'fix-files',
    'backup',
    'move-or-rewrite-data',
  ],
  find: (planned) => {
    const unwritable = spaceNeeds(planned).filter(({ fact }) => !fact.writable)
    const down =
      planned.host.service.activeState !== 'active' && planned.tasks.has('restart') ? { down: true } : {}
    return [...unwritable.map((need) => unwritableFinding(planned.desired, need)), ...shortages(planned)].map(
      (finding) => ({ ...finding, ...down }),
    )
  },
}

/** Reports each writable file system that lacks bytes or inodes. `next` replaces the usual advice. */
export const shortages = (planned: WorkOnHost, next?: string): readonly HostFinding[] =>
  byFileSystem(spaceNeeds(planned).filter(({ fact }) => fact.writable)).flatMap((group) => {
    const advice = oldDataAdvice(planned.host, planned.desired.layout, group[0]!.fact)
    return shortageFindings(group).map((finding) => ({
      ...finding,
      next: `${next ?? finding.next}${advice}`,
    }))
  })

const unwritableFinding = ({ layout, snapshot }: Desired, { path }: SpaceNeed): HostFinding => {
  const inputs = new Map([
    [layout.caDir, 'ca-dir'],
    [layout.dataDir, 'data-dir'],
    [layout.walDir, 'wal-dir'],
    [snapshot.dir, 'snapshot-dir'],
    // Flatcar's /usr is always read-only.
    [layout.binDir, path.startsWith('/usr/') ? 'bin-dir, such as /opt/bin' : 'bin-dir'],
  ])
  const input = inputs.get(path)
  return {
    kind: 'not-writable',
    problem: `${path} cannot be written to`,
    next: `mount its file system read-write${input ? `, or choose another ${input}` : ''}`,
  }
}

/** Groups needs by file system, and drops empty ones. An unknown file system counts as a separate one. */
const byFileSystem = (needs: readonly SpaceNeed[]): readonly (readonly SpaceNeed[])[] => {
  const groups = new Map<string, SpaceNeed[]>()
  for (const need of needs) {
    if (need.bytes === 0 && need.inodes === 0) continue
    const id = need.fact.mount?.device ?? need.path
    groups.set(id, [...(groups.get(id) ?? []), need])
  }
  return [...groups.values()]
}

const shortageFindings = (needs: readonly SpaceNeed[]): readonly HostFinding[] => {
  const all = totalNeed(needs)
  // Directories are reported together only if each would fit by itself, or if they get a copy.
  const tooLarge = needs.some(({ isCopy }) => isCopy)
    ? []
    : needs.filter((need) => isShort(totalNeed([need])))
  return tooLarge.length > 0
    ? tooLarge.flatMap((need) => bytesOrInodesFindings(totalNeed([need])))
    : isShort(all)
      ? bytesOrInodesFindings(all)
      : []
}

interface TotalNeed {
  readonly paths: readonly string[]
  readonly bytes: number
  readonly inodes: number
  readonly why: string
  readonly free: Pick<DirectoryFact, 'availableBytes' | 'availableInodes'>
}

const totalNeed = (needs: readonly SpaceNeed[]): TotalNeed => {
  const bytes = needs.reduce((sum, need) => sum + need.bytes, 0)
  const inodes = needs.reduce((sum, need) => sum + need.inodes, 0)
  const why = [...new Set(needs.map((need) => need.why).filter((reason) => reason !== ''))].join('; ')
  const free = needs.reduce(
    (least, { fact }) => (fact.availableBytes < least.availableBytes ? fact : least),
    needs[0]!.fact,
  )
  return { paths: [...new Set(needs.map(({ path }) => path))], bytes, inodes, why, free }
}

const isShort = ({ bytes, inodes, free }: TotalNeed): boolean =>
  free.availableBytes < bytes || (free.availableInodes ?? Infinity) < inodes

const bytesOrInodesFindings = ({ paths, bytes, inodes, why, free }: TotalNeed): readonly HostFinding[] => {
  const has = paths.length > 1 ? `${joinWithAnd(paths)} share a file system that has` : `${paths[0]} has`
  const because = why === '' ? '' : `: ${why}`
  if (free.availableBytes < bytes) {
    const [left, needed] = formatAmounts(free.availableBytes, bytes)
    return [
      {
        kind: 'no-space',
        problem: `${has} ${left} free, and ${needed} are needed${because}`,
        next: 'free up space there, or choose another directory',
      },
    ]
  }
  return [
    {
      kind: 'no-inodes',
      problem: `${has} ${free.availableInodes} inodes free, and ${inodes} are needed${because}`,
      next: `delete files there that nobody needs (${shell`df -i`}), or choose another directory`,
    },
  ]
}

const formatAmounts = (left: number, needed: number): readonly [string, string] =>
  needed < MIB
    ? [`${left} bytes`, `${needed} bytes`]
    : [`${Math.floor(left / MIB)} MiB`, `${Math.ceil(needed / MIB)} MiB`]

/** Joins two or more paths: "a, b and c". */
const joinWithAnd = (paths: readonly string[]): string =>
  `${paths.slice(0, -1).join(', ')} and ${paths.at(-1) ?? ''}`

/** Checks that `bin-dir` is not mounted noexec. Our scripts come over SSH, and need no such directory. */
export const noexecCheck: HostCheck = {
  name: 'bin-dir can be executed from',
  blocks: ['bootstrap', 'restart', 'start', 'install'],
  find: ({ desired: { layout }, host: { binDir } }) =>
    when(binDir.mount?.noexec, {
      kind: 'noexec',
      problem: `${layout.binDir} is on a file system that is mounted noexec (${binDir.mount?.point}), and no binary can be started there`,
      next: `mount it without noexec, now (${shell`mount -o remount,exec ${binDir.mount?.point ?? ''}`}) and in /etc/fstab, or choose another bin-dir`,
    }),
}

/**
 * Checks that the data disks in /etc/fstab are mounted, because a later mount would hide the new data and
 * bring back the old. Also checks that a new member gets a disk at all.
 */
export const mountCheck: HostCheck = {
  name: 'disks are mounted',
  blocks: ['bootstrap', 'start'],
  find: (planned) => [
    ...(planned.host.unmounted ?? []).map((point) => unmountedDataDiskFinding(point, "the member's data")),
    ...(createsMember(planned) ? inMemoryFindings(planned) : []),
  ],
}

/** A restore has the task `bootstrap` on every host, also where it only gives a member its data back. */
const createsMember = ({ desired, host, tasks }: WorkOnHost): boolean =>
  tasks.has('bootstrap') &&
  !host.hasMemberData &&
  !(desired.operation === 'restore' && host.service.unit !== undefined)

const inMemoryFindings = ({ desired: { layout }, host }: WorkOnHost): readonly HostFinding[] =>
  memberStorage(host, layout).flatMap(({ input, path, mount }) =>
    when(IN_MEMORY.test(mount.type), {
      kind: 'lost-at-boot',
      problem: `${path} is on ${mount.type} (${mount.point}), in memory, so a reboot would erase the member's data`,
      next: `mount a disk there and add it to /etc/fstab, or set ${input} to a directory on a disk`,
    }),
  )

/** Checks that a snapshot goes to the disk that is meant for it. A later mount would hide it. */
export const snapshotMountCheck: HostCheck = {
  name: 'the disk for snapshots is mounted',
  blocks: spaceCheck.blocks,
  find: ({ host: { snapshotDir: { unmounted: point = '' } = {} }, snapshotDbSize }) =>
    when(
      point !== '' && snapshotDbSize !== undefined,
      unmountedDiskFinding(point, ', or choose another snapshot-dir'),
    ),
}

const IN_MEMORY = /^(?:tmpfs|ramfs)$/
const OVER_NETWORK =
  /^(?:nfs\d?|cifs|smb\d?|smbfs|9p|ceph|afs|lustre|glusterfs|gfs2|ocfs2|fuse\.(?:glusterfs|ceph|sshfs|s3fs|rclone))$/

/** Returns the member's data and WAL directories, if their mounts are known. */
const memberStorage = (host: HostObserved, { dataDir, walDir }: Paths) =>
  [
    { input: 'data-dir', path: dataDir, mount: host.dataDir.mount },
    { input: 'wal-dir', path: walDir, mount: host.walDir?.mount },
  ].flatMap(({ mount, ...directory }) => (mount ? { ...directory, mount } : []))

/** Returns notes on data that is on a network file system, or that an existing member keeps in memory. */
export const storageNotes = (host: HostObserved, paths: Paths): readonly Message[] =>
  memberStorage(host, paths).flatMap(({ path, mount }) => {
    const note = (text: string) => ofMember(host.member, `${path} is on ${mount.type}${text}`)
    if (IN_MEMORY.test(mount.type))
      return [note(", in memory: the member's data is lost when the host restarts")]
    return when(
      OVER_NETWORK.test(mount.type),
      note(
        ': etcd waits for its disk at every write, and storage over a network is slow and fails when the network does',
      ),
    )
  })

interface Paths {
  readonly dataDir: string
  readonly walDir: string
}
