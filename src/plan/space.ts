import type { Desired } from '../cluster/desired.js'
import type { HostObserved, DirectoryFact } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { snapshotRoom } from '../cluster/sizes.js'
import type { Finding } from './plan.js'

/** A finding before it is known whose host it is. */
export type HostFinding = Omit<Finding, 'about'>

/**
 * What is about to be done on a host. `found`: its member is founded, or its bootstrap finished. `restart`: a roll stops its member and
 * starts it anew, or starts one that is down. `start`: a member that is stopped is started on the files that are there. `install`: a
 * release goes there. `renew`: key and certificate change, without a restart. `correct`: modes, owners, enablement and the unit's text,
 * without a restart. `backup`: a snapshot is taken, and nothing else.
 */
export type Work = 'found' | 'restart' | 'start' | 'install' | 'renew' | 'correct' | 'backup'

/** One host, and what is about to be done there. */
export interface WorkOnHost {
  readonly desired: Desired
  readonly observed: Observed
  readonly host: HostObserved
  readonly works: ReadonlySet<Work>
  /** Bytes of the database whose snapshot is taken there; absent: none is. */
  readonly snapshotOf?: number
  /** How many releases, one after the other, are brought there in this run; absent: one at most. */
  readonly legs?: number
}

/** One question to a host. */
export interface Check {
  readonly name: string
  /** The works that are not begun where it finds something; any other goes on. */
  readonly stops: readonly Work[]
  readonly find: (of: WorkOnHost) => readonly HostFinding[]
}

/** A directory that a work writes to, and the room it takes there. */
export interface Place {
  readonly path: string
  readonly fact: DirectoryFact
  readonly bytes: number
  readonly inodes: number
  /** What takes it, where that is not plain; else empty. */
  readonly why: string
}

const MIB = 1024 * 1024

/** Three binaries of up to 80 MiB unpacked and their archive of up to 30; an upgrade later keeps the old ones beside them. */
const RELEASE = 200 * MIB
/** Of several releases that follow each other, those before the last two are deleted on the way (plan/stages/change.ts). */
const MAX_RELEASES = 2
/** Two log segments of 64 MB that are allocated at once, the database, snapshots: the least a small cluster lives with. */
const NEW_DATA = 512 * MIB
/** The log keeps five segments of 64 MB unless told otherwise. */
const NEW_LOG = 320 * MIB
/**
 * At each start etcd cuts the log's last segment off where it ends and allocates it again to 64 MB, and the one after it beside it
 * (server/storage/wal/wal.go SegmentSizeBytes, ReadAll with fileutil.ZeroToEnd, file_pipeline.go); where either fails it ends.
 */
const LOG_AT_START = 128 * MIB
/** The database grows by 16 MiB at a time (bbolt db.go AllocSize), and a snapshot of the store is written every `snapshot-count` entries. */
const DATA_AT_START = 64 * MIB
/** Certificates, units and small scratch files. */
const SMALL = MIB
/** A key and a certificate, each written beside the one that it replaces. */
const PAIR = 64 * 1024

const FEW_FILES = 16

const START = 'at each start etcd allocates two segments of its log, 64 MB each, before it serves'

/** Every place that the works on a host write to, with the room that all of them together take there. */
export const neededFor = (of: WorkOnHost): readonly Place[] => {
  const { desired, host, works, snapshotOf, legs = 1 } = of
  const { layout, snapshot } = desired
  const does = (...any: readonly Work[]): boolean => any.some((work) => works.has(work))
  const small = does('found', 'restart') ? SMALL : does('renew', 'install') ? PAIR : 0
  const files = does('found', 'restart', 'renew', 'install') ? FEW_FILES : 0
  const place = (
    path: string,
    fact: DirectoryFact | undefined,
    isUsed: boolean,
    bytes: number,
    inodes = files,
    why = '',
  ): readonly Place[] => (fact === undefined || !isUsed ? [] : [{ path, fact, bytes, inodes, why }])
  const { data, log } = dataOf(of)
  const why = does('restart', 'start') ? START : ''
  const inOne = host.walDir === undefined
  return [
    ...place(
      layout.binDir,
      host.binDir,
      does('found', 'install'),
      does('install') ? RELEASE * Math.min(legs, MAX_RELEASES) : 0,
    ),
    ...place(layout.caDir, host.caDir, does('found', 'restart', 'renew', 'correct'), small),
    ...place(
      'the directory of systemd units',
      host.unitDir,
      does('found', 'restart', 'start', 'correct'),
      small,
    ),
    ...place(
      'the directory for temporary files',
      host.tempDir,
      does('found', 'restart', 'renew', 'install'),
      small,
    ),
    ...place("the action's state directory", host.stateDir, does('found', 'restart'), small),
    ...place(
      layout.dataDir,
      host.dataDir,
      does('found', 'restart', 'start', 'correct'),
      inOne ? data + log : data,
      files,
      inOne ? why : '',
    ),
    ...place(layout.walDir, host.walDir, does('found', 'restart', 'start', 'correct'), log, files, why),
    ...place(
      snapshot.dir,
      host.snapshotDir,
      snapshotOf !== undefined,
      snapshotRoom(snapshotOf ?? 0, snapshot.verify) +
        (snapshotOf ?? 0) * (Math.min(legs, snapshot.keep) - 1),
      2,
      whySnapshot(of),
    ),
  ]
}

const whySnapshot = ({ works, desired: { snapshot }, legs = 1 }: WorkOnHost): string => {
  const taken = legs > 1 ? 'before each minor' : 'before the first restart'
  const it = works.has('backup') ? 'it holds the snapshot' : `a snapshot is taken ${taken}`
  return snapshot.verify === 'restore' ? `${it}, and a test restore of it` : it
}

/** A member that is founded, one that is started on its data, and one that goes on as it runs. */
const dataOf = ({ host, works }: WorkOnHost): { readonly data: number; readonly log: number } => {
  if (works.has('restart') || works.has('start')) return { data: DATA_AT_START, log: LOG_AT_START }
  if (!works.has('found') || (host.hasMemberData && host.process !== undefined)) return { data: 0, log: 0 }
  if (host.hasMemberData) return { data: DATA_AT_START, log: LOG_AT_START }
  // What a new member needs counts its log in where that is in the same place.
  return { data: NEW_DATA, log: host.walDir === undefined ? 0 : NEW_LOG }
}

/** Directories that cannot be written to, and file systems without the room, in bytes or in inodes, that the work needs. */
export const space: Check = {
  name: 'space',
  stops: ['found', 'restart', 'start', 'install', 'renew', 'correct', 'backup'],
  find: (of) => {
    const places = neededFor(of)
    const down = of.host.service.activeState !== 'active' && of.works.has('restart') ? { down: true } : {}
    return [
      ...places.filter(({ fact }) => !fact.writable).map(unwritable),
      ...byFileSystem(places.filter(({ fact }) => fact.writable)).flatMap(lacking),
    ].map((finding) => ({ ...finding, ...down }))
  },
}

const unwritable = ({ path }: Place): HostFinding => ({
  kind: 'not-writable',
  problem: `${path} cannot be written to`,
  next: 'mount its file system read-write, or choose another directory',
})

/** Places that share a file system share its room; where it is not known which one it is, each stands for itself. */
const byFileSystem = (places: readonly Place[]): readonly (readonly Place[])[] => {
  const groups = new Map<string, Place[]>()
  for (const place of places) {
    if (place.bytes === 0 && place.inodes === 0) continue
    const id = place.fact.mount?.device ?? place.path
    groups.set(id, [...(groups.get(id) ?? []), place])
  }
  return [...groups.values()]
}

const lacking = (places: readonly Place[]): readonly HostFinding[] => {
  const all = sumOf(places)
  // What is enough for each alone but not for all of them is said of all of them.
  const alone = places.filter((place) => isShort(sumOf([place])))
  return alone.length > 0
    ? alone.flatMap((place) => describe(sumOf([place])))
    : isShort(all)
      ? describe(all)
      : []
}

interface Sum {
  readonly paths: readonly string[]
  readonly bytes: number
  readonly inodes: number
  readonly why: string
  readonly free: Pick<DirectoryFact, 'availableBytes' | 'availableInodes'>
}

const sumOf = (places: readonly Place[]): Sum => {
  const bytes = places.reduce((sum, place) => sum + place.bytes, 0)
  const inodes = places.reduce((sum, place) => sum + place.inodes, 0)
  const why = [...new Set(places.map((place) => place.why).filter((reason) => reason !== ''))].join('; ')
  const free = places.reduce(
    (least, { fact }) => (fact.availableBytes < least.availableBytes ? fact : least),
    places[0]!.fact,
  )
  return { paths: places.map(({ path }) => path), bytes, inodes, why, free }
}

const isShort = ({ bytes, inodes, free }: Sum): boolean =>
  free.availableBytes < bytes || (free.availableInodes ?? Infinity) < inodes

const describe = ({ paths, bytes, inodes, why, free }: Sum): readonly HostFinding[] => {
  const has = paths.length > 1 ? `${list(paths)} share a file system that has` : `${paths[0]} has`
  const because = why === '' ? '' : `: ${why}`
  if (free.availableBytes < bytes) {
    const [left, needed] = amounts(free.availableBytes, bytes)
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
      next: 'delete files there that nobody needs (df -i), or choose another directory',
    },
  ]
}

/** In MiB, and in bytes where that would show one number twice. */
const amounts = (left: number, needed: number): readonly [string, string] =>
  needed < MIB
    ? [`${left} bytes`, `${needed} bytes`]
    : [`${Math.floor(left / MIB)} MiB`, `${Math.ceil(needed / MIB)} MiB`]

const list = (paths: readonly string[]): string =>
  `${paths.slice(0, -1).join(', ')} and ${paths.at(-1) ?? ''}`

/** Programs cannot be started from everywhere; scripts that we run come over the connection and need no such place. */
export const executable: Check = {
  name: 'bin-dir can be executed from',
  stops: ['found', 'restart', 'start', 'install'],
  find: ({ desired: { layout }, host: { binDir } }) =>
    binDir.mount?.noexec === true
      ? [
          {
            kind: 'noexec',
            problem: `${layout.binDir} is on a file system that is mounted noexec (${binDir.mount.point}), and no program can be started there`,
            next: `mount it without noexec (mount -o remount,exec ${binDir.mount.point}, and in /etc/fstab), or choose another bin-dir`,
          },
        ]
      : [],
}

/** A member on the wrong disk is hidden once the right one is mounted, and the one that is on that comes back. */
export const mounted: Check = {
  name: 'disks are mounted',
  stops: ['found', 'start'],
  find: ({ host: { unmounted = [] } }) =>
    unmounted.map((point) => ({
      kind: 'disk-not-mounted',
      problem: `${point} is listed in /etc/fstab, but is not mounted`,
      next: `mount it (mount ${point}) and run again: the member's data may be on it; if that disk is gone, correct /etc/fstab`,
    })),
}

const IN_MEMORY = /^(?:tmpfs|ramfs)$/
const OVER_NETWORK =
  /^(?:nfs\d?|cifs|smb\d?|smbfs|9p|ceph|afs|lustre|glusterfs|gfs2|ocfs2|fuse\.(?:glusterfs|ceph|sshfs|s3fs|rclone))$/

/** Places where etcd runs, but not as its data deserves: worth a word, and no reason to stop. */
export const storageNotes = (host: HostObserved, { dataDir, walDir }: Paths): readonly string[] =>
  [
    { path: dataDir, mount: host.dataDir.mount },
    { path: walDir, mount: host.walDir?.mount },
  ].flatMap(({ path, mount }) => {
    if (mount === undefined) return []
    if (IN_MEMORY.test(mount.type))
      return [
        `${host.member}: ${path} is on ${mount.type}, in memory: the member's data is lost when the host restarts`,
      ]
    return OVER_NETWORK.test(mount.type)
      ? [
          `${host.member}: ${path} is on ${mount.type}: etcd waits for its disk at every write, and storage over a network is slow and fails when the network does`,
        ]
      : []
  })

interface Paths {
  readonly dataDir: string
  readonly walDir: string
}
