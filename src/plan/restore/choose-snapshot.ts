/** Decides which stored snapshot `restore-from` means, and whether the newest one is recent enough. */
import { basename } from 'node:path'
import {
  ageAt,
  type RestoreFrom,
  type SnapshotListed,
  type StoredSnapshot,
} from '../../cluster/data/snapshots.js'
import { bareHost } from '../../cluster/member.js'
import { hasDigestBySize } from '../../etcd/storage/snapshot-file.js'
import { Failure } from '../../failure.js'
import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'

const SNAPSHOT_NAME =
  /^etcd-([0-9a-f]{1,16})-(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)-rev(\d{1,20})\.db(?:\.age|\.gz){0,3}$/

/**
 * Returns the cluster ID, time and revision in the name that `backup` gave a snapshot. They are empty for any
 * other name.
 */
export const parseSnapshotName = (name: string): Pick<StoredSnapshot, 'clusterId' | 'time' | 'revision'> => {
  const [, clusterId = '', year, month, dayAndHour, minute, second, revision = ''] =
    SNAPSHOT_NAME.exec(name) ?? []
  const time = `${year}-${month}-${dayAndHour}:${minute}:${second}`
  return clusterId === '' || Number.isNaN(Date.parse(time))
    ? { clusterId: '', time: '', revision: '' }
    : { clusterId, time, revision }
}

export const storedSnapshot = (
  member: string,
  dir: string,
  { recordedSize, ...file }: SnapshotListed,
): StoredSnapshot => ({
  ...file,
  ...parseSnapshotName(file.name),
  member,
  path: `${dir}/${file.name}`,
  complete: hasDigestBySize(file.size) && file.size === recordedSize,
})

/** Returns the files that `backup` or `deploy` wrote, the newest first. */
export const backupsNewestFirst = (files: readonly StoredSnapshot[]): readonly StoredSnapshot[] =>
  files
    .filter(({ name, clusterId }) => clusterId !== '' && name.endsWith('.db'))
    .sort((a, b) => newerFirst(a, b) || Number(b.complete) - Number(a.complete))

type NamedSnapshot = Pick<StoredSnapshot, 'name' | 'clusterId' | 'time' | 'revision'>

const newerFirst = (a: NamedSnapshot, b: NamedSnapshot): number =>
  Date.parse(b.time) - Date.parse(a.time) || Number(BigInt(b.revision) - BigInt(a.revision))

/** `snapshots` must be sorted newest first. */
const describeClusters = (snapshots: readonly NamedSnapshot[]): readonly string[] =>
  [...new Set(snapshots.map(({ clusterId }) => clusterId))].map((id) => {
    const matches = snapshots.filter(({ clusterId }) => clusterId === id)
    return `cluster ${id} has ${count(matches.length, 'snapshot')} since ${matches.at(-1)!.time}, the newest is ${matches[0]!.name}`
  })

export interface SnapshotSelector {
  readonly from: Exclude<RestoreFrom, { kind: 'file' | 'path' }>
  /** The cluster that `latest` and a time select from. Empty if neither the inputs nor the hosts name one. */
  readonly clusterId: string
  /** The cluster that was destroyed on the hosts. Used if it has snapshots and `clusterId` is empty. */
  readonly destroyedId?: string | undefined
  readonly dir: string
}

/**
 * Returns the snapshot that `restore-from` refers to, even a damaged one, because an older one would lose
 * more data than expected. `latest` and a time select from the named cluster, or else from the destroyed
 * cluster or the only cluster. Throws Failure if no snapshot fits or the choice is ambiguous.
 */
export const chooseSnapshot = (
  files: readonly StoredSnapshot[],
  { from, clusterId: selectedId, destroyedId, dir }: SnapshotSelector,
): StoredSnapshot => {
  const snapshots = backupsNewestFirst(files)
  const clusterId = selectedId || (snapshots.find((one) => one.clusterId === destroyedId)?.clusterId ?? '')
  const defaultAdvice =
    snapshots.length === 0
      ? 'check snapshot-dir, or set restore-from to a file on this machine, or to old data that the snapshots operation lists'
      : 'set restore-from to one of the names that the snapshots operation lists'
  const refuse = (why: string, next = defaultAdvice): never => {
    throw new Failure({ what: 'cannot choose a snapshot', why, next, each: describeClusters(snapshots) })
  }
  if (from.kind === 'name') {
    const copies = files.filter(({ name }) => name === from.name)
    // Other tools give different snapshots the same name on each host.
    if (copies.length > 1 && copies[0]!.clusterId === '')
      refuse(
        `${copies.length} hosts have a file ${from.name}, and these may differ`,
        `choose one, as in restore-from: ${copies[0]!.member}:${copies[0]!.path}`,
      )
    const found = copies.find(({ complete }) => complete) ?? copies[0]
    return found ?? refuse(`${from.name} is neither a file on this machine nor in ${dir} on any host`)
  }
  const candidates = snapshots.filter((snapshot) => clusterId === '' || snapshot.clusterId === clusterId)
  if (candidates.some((snapshot) => snapshot.clusterId !== candidates[0]!.clusterId))
    refuse('the hosts have snapshots of several clusters')
  const limit = from.kind === 'time' ? ` from ${from.time} or earlier` : ''
  return (
    candidates.find(({ time }) => from.kind === 'latest' || time <= from.time) ??
    refuse(`no host has a snapshot${clusterId && ` of cluster ${clusterId}`}${limit} in ${dir}`)
  )
}

/**
 * Returns the newest of the backups in a directory on the runner. If they come from several clusters, only
 * those of `clusterId` count. Throws Failure if that leaves none.
 */
export const chooseDownloadedSnapshot = (paths: readonly string[], clusterId: string): string => {
  const snapshots = paths
    .map((path) => ({ path, name: basename(path), ...parseSnapshotName(basename(path)) }))
    .sort(newerFirst)
  const isOneCluster = new Set(snapshots.map((one) => one.clusterId)).size === 1
  const chosen = snapshots.find((one) => isOneCluster || one.clusterId === clusterId)
  if (chosen) return chosen.path
  throw new Failure({
    what: 'cannot choose a snapshot',
    why: `the directory has snapshots of several clusters${clusterId && `, and none of cluster ${clusterId}`}`,
    next: 'set restore-from to the path of one file',
    each: describeClusters(snapshots),
  })
}

/** The members that are to be restored: their peer URLs, and all known addresses of their hosts. */
export interface RestoredPeers {
  readonly peerUrls: readonly string[]
  readonly addresses: readonly string[]
  /** The peer URLs in the present units of their service. */
  readonly unitPeerUrls: readonly string[]
}

/**
 * Detects a snapshot of a neighbour: another cluster that shares the hosts and `snapshot-dir`. Returns one of
 * the snapshot's peer URLs (`inSnapshot`) that is on these hosts. Returns undefined if there is none, or if
 * the snapshot and the members to restore have a peer URL in common.
 */
const neighbourPeerUrl = (inSnapshot: readonly string[], peers: RestoredPeers): string | undefined => {
  const parse = (urls: readonly string[]) =>
    urls.filter((url) => URL.canParse(url)).map((url) => new URL(url))
  const [theirs, ours] = [parse(inSnapshot), parse(peers.peerUrls)]
  if (theirs.some(({ host }) => ours.some((url) => url.host === host))) return undefined
  return theirs.find(({ hostname }) => peers.addresses.includes(bareHost(hostname)))?.origin
}

/** Throws Failure if a snapshot is that of another cluster on the same hosts. */
export const refuseSnapshotOfNeighbour = (
  { name, clusterId }: Pick<StoredSnapshot, 'name' | 'clusterId'>,
  inSnapshot: readonly string[],
  peers: RestoredPeers,
): void => {
  const neighbourUrl = neighbourPeerUrl(inSnapshot, peers)
  if (neighbourUrl === undefined) return
  throw new Failure({
    what: 'cannot choose a snapshot',
    why: `${name} is of cluster ${clusterId}, which is another one on these hosts: its member was at ${neighbourUrl}`,
    next: 'check service-name, peer-port and snapshot-dir; to restore that snapshot here anyway, set restore-from to its name',
  })
}

/** Returns the newest snapshot of each cluster that was backed up after the last backup of `clusterId`. */
export const newestSnapshotsOfLaterClusters = (
  files: readonly StoredSnapshot[],
  clusterId: string,
): readonly StoredSnapshot[] => {
  const all = backupsNewestFirst(files)
  const newest = [...new Set(all.map((one) => one.clusterId))].map((id) =>
    all.find((one) => one.clusterId === id)!,
  )
  const position = newest.findIndex((one) => one.clusterId === clusterId)
  return newest.slice(0, Math.max(0, position))
}

/**
 * Call this for a snapshot newer than the destroyed cluster's. It may belong to a cluster that replaced
 * the destroyed one, so this throws Failure to let the user choose. A neighbour's snapshot is ignored.
 */
export const refuseSnapshotOfSuccessor = (
  { name, clusterId }: Pick<StoredSnapshot, 'name' | 'clusterId'>,
  inSnapshot: readonly string[],
  peers: RestoredPeers,
): void => {
  const peerUrls = [...peers.peerUrls, ...peers.unitPeerUrls]
  if (neighbourPeerUrl(inSnapshot, { ...peers, peerUrls }) !== undefined) return
  throw new Failure({
    what: 'cannot choose a snapshot',
    why: `cluster ${clusterId} has a newer snapshot than the cluster that was destroyed on these hosts`,
    next: `set restore-from to ${name}, or to another name that the snapshots operation lists`,
  })
}

/** A snapshot from further in the future was named by a wrong clock, and would hide that backups stopped. */
const CLOCK_TOLERANCE_MS = 600_000

/** Returns the newest complete snapshot of a cluster. Throws Failure if there is none within `maxAgeMs`. */
export const requireRecentSnapshot = (
  files: readonly StoredSnapshot[],
  { clusterId, dir, maxAgeMs, now }: { clusterId: string; dir: string; maxAgeMs: number; now: string },
): StoredSnapshot => {
  const newest = clusterId === '' ? undefined : newestCompleteSnapshot(files, clusterId, now)
  if (newest && ageAt(newest, now) <= maxAgeMs) return newest
  throw new Failure({
    what: `cluster ${clusterId} has no recent snapshot`,
    why: newest
      ? `the newest complete one, ${newest.name} on ${newest.member}, is ${formatAge(ageAt(newest, now))} old, and max-snapshot-age is ${formatAge(maxAgeMs)}`
      : `no complete one was found in ${dir}`,
    state: 'all endpoints are healthy',
    next: 'run the backup operation, and check that it runs on a schedule',
    isDiagnosed: true,
  })
}

/** An empty `clusterId` matches any cluster. Snapshots whose names have a future time are ignored. */
export const newestCompleteSnapshot = (
  files: readonly StoredSnapshot[],
  clusterId: string,
  now: string,
): StoredSnapshot | undefined =>
  backupsNewestFirst(files)
    .filter(({ time }) => Date.parse(time) <= Date.parse(now) + CLOCK_TOLERANCE_MS)
    .find((snapshot) => ['', snapshot.clusterId].includes(clusterId) && snapshot.complete)
