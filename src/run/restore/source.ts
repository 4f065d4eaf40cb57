/**
 * Turns the input `restore-from` into one verified snapshot that can be copied to any host. It selects a file
 * on the runner or on a host, a snapshot in `snapshot-dir`, or old data (a renamed data directory).
 */
import { withState } from '../../apply/context.js'
import { makeSnapshotSource } from '../../apply/snapshot-source.js'
import { parseOldDataDirectory } from '../../cluster/data/old-data.js'
import {
  ageAt,
  type ChosenSnapshot,
  type RestoreRequest,
  type SnapshotFileFacts,
  type StoredSnapshot,
} from '../../cluster/data/snapshots.js'
import { parentOf } from '../../cluster/paths.js'
import { byteOrderMismatch } from '../../etcd/storage/byte-order.js'
import { membersInDatabase } from '../../etcd/storage/database.js'
import {
  ANOTHER_COPY,
  isBigEndianSnapshot,
  snapshotFileProblem,
  minorOfDatabase,
} from '../../etcd/storage/snapshot-file.js'
import { Failure, NOTHING_CHANGED, type StateFacts } from '../../failure.js'
import { inspectSnapshot, readStoredSnapshot, type SnapshotSource } from '../../host/stored-snapshots.js'
import {
  chooseDownloadedSnapshot,
  chooseSnapshot,
  parseSnapshotName,
  newestSnapshotsOfLaterClusters,
  type RestoredPeers,
  refuseSnapshotOfNeighbour,
  refuseSnapshotOfSuccessor,
  type SnapshotSelector,
} from '../../plan/restore/choose-snapshot.js'
import { describeChosenSnapshot } from '../../report/snapshots.js'
import { findSnapshotFiles, openSnapshotFile, unusableSnapshotFailure } from '../../runner/snapshot-file.js'
import type { HostSession } from '../../ssh/host-session.js'
import { formatAge } from '../../time/format.js'
import { storedSnapshotsOn } from '../backup/snapshots.js'
import type { Run } from '../run.js'
import { findByPath, findInOldData, namedHost } from './source-on-host.js'

export type { SnapshotSource }

/** The facts from the hosts that decide which snapshot is meant. */
export interface SourceContext {
  /** The run with the members' real names, if they differ from those in the inputs. */
  readonly locatedRun?: Run
  /** The cluster that is on the hosts now; empty if there is none. */
  readonly clusterId: string
  /** The cluster that was destroyed on the hosts; absent if none was. */
  readonly destroyedId?: string | undefined
  /** `uname -m` of each host. */
  readonly machines?: readonly string[]
  /** The peer URLs and addresses of the cluster to restore. Absent if only some keys are restored. */
  readonly restoredPeers?: RestoredPeers
  /** The snapshot that an earlier run of the same restore chose. */
  readonly earlierChoice?: Pick<ChosenSnapshot, 'name' | 'sha256' | 'member' | 'path'> | undefined
}

/** Chooses and verifies the snapshot, and changes nothing. Throws Failure. */
export type ChooseSource = (
  sessions: readonly HostSession[],
  context: SourceContext,
) => Promise<SnapshotSource>

type FoundFile = Pick<ChosenSnapshot, 'name' | 'member' | 'path' | 'release' | 'sha256'>

/**
 * Returns the description of a snapshot file that was read. Throws Failure if the file is unusable, or
 * differs from the SHA-256 that was recorded for it, if there is one.
 */
const requireIntactSnapshot = (
  found: FoundFile,
  facts: SnapshotFileFacts,
  { allowUnhashed }: RestoreRequest,
): ChosenSnapshot => {
  const { name, member, path, release } = found
  const { sha256, size, digestMatches: hasHash } = facts
  const isReplaced = found.sha256 !== '' && found.sha256 !== sha256
  const problem =
    snapshotFileProblem(facts, allowUnhashed) ??
    (isReplaced && { why: 'it is not the file that was saved under this name', next: ANOTHER_COPY })
  if (problem) throw unusableSnapshotFailure(path, problem).withFacts({ where: member || undefined })
  const minor = minorOfDatabase(facts.pages)
  const snapshot = { name, member, path, sha256, size, hasHash, minor, release, ...parseSnapshotName(name) }
  return { ...snapshot, ...(isBigEndianSnapshot(facts) && { isBigEndian: true }) }
}

/** etcd reports a database with the other byte order as invalid, which would look like damage. */
const requireSameByteOrder = (snapshot: ChosenSnapshot, { machines = [] }: SourceContext): void => {
  const why = machines
    .map((machine) => byteOrderMismatch(snapshot.isBigEndian === true, machine))
    .find(Boolean)
  const next = 'restore it on hosts with the architecture that it was taken on'
  if (why) throw unusableSnapshotFailure(snapshot.path, { why, next })
}

const sourceOnRunner = async (run: Run, request: RestoreRequest, path: string): Promise<SnapshotSource> => {
  const file = { path, identities: run.inputs.secrets.snapshotIdentities, signal: run.signal }
  const { name, facts, read } = await openSnapshotFile(file)
  const snapshot = requireIntactSnapshot({ name, member: '', path, release: '', sha256: '' }, facts, request)
  return makeSnapshotSource(snapshot, read, run.activity)
}

const peerUrlsInSnapshot = ({ pages }: SnapshotFileFacts): readonly string[] =>
  membersInDatabase(pages, '').rows.flatMap(({ peerUrls }) => peerUrls)

/**
 * Chooses the wanted snapshot in `snapshot-dir` on all hosts, and verifies it. Throws Failure, also if the
 * snapshot for a cluster's restore may be from the wrong cluster and was not selected by its name.
 */
const sourceInSnapshotDir = async (
  run: Run,
  request: RestoreRequest,
  sessions: readonly HostSession[],
  wanted: SnapshotSelector,
  { clusterId, destroyedId, restoredPeers }: SourceContext,
): Promise<SnapshotSource> => {
  const files = (await Promise.all(sessions.map((session) => storedSnapshotsOn(session, wanted.dir)))).flat()
  const holderOf = (file: StoredSnapshot) => sessions.find(({ member }) => member === file.member)!
  const stored = chooseSnapshot(files, wanted)
  const holder = holderOf(stored)
  const facts = await inspectSnapshot(holder, stored)
  if (restoredPeers && wanted.from.kind !== 'name') {
    // A snapshot with an unknown cluster ID may belong to a second cluster on the same hosts.
    if (![clusterId, destroyedId].includes(stored.clusterId))
      refuseSnapshotOfNeighbour(stored, peerUrlsInSnapshot(facts), restoredPeers)
    // Without a cluster ID, the destroyed cluster's snapshot is chosen. But a successor may have run on these
    // hosts since, and lost its data. Then the user must choose between the two clusters.
    const newer = wanted.clusterId === '' ? newestSnapshotsOfLaterClusters(files, stored.clusterId) : []
    for (const file of newer) {
      const peerUrls = peerUrlsInSnapshot(await inspectSnapshot(holderOf(file), file))
      refuseSnapshotOfSuccessor(file, peerUrls, restoredPeers)
    }
  }
  const snapshot = requireIntactSnapshot(stored, facts, request)
  return makeSnapshotSource(snapshot, () => readStoredSnapshot(holder, snapshot), run.activity, holder)
}

/**
 * Finds and verifies old data, or a snapshot file at a path on a host, and returns it as the source of a
 * restore. If `member` is given, only that member's host is inspected. Throws Failure.
 */
const sourceAtHostPath = async (
  run: Run,
  request: RestoreRequest,
  sessions: readonly HostSession[],
  { path, member }: { readonly path: string; readonly member?: string | undefined },
): Promise<SnapshotSource> => {
  const onlyHost = member === undefined ? undefined : namedHost(run, sessions, member)
  const oldDataDir = parseOldDataDirectory(path)
  const { holder, facts, found } = await (oldDataDir === ''
    ? findByPath(run, onlyHost ? [onlyHost] : sessions, path)
    : findInOldData(run, sessions, { folder: oldDataDir, member: onlyHost?.member }))
  // Old data never had a digest, and never left its disk. Its member would have started from this very file.
  const allowUnhashed = request.allowUnhashed || oldDataDir !== ''
  const snapshot = {
    ...requireIntactSnapshot({ ...found, release: '', sha256: '' }, facts, { ...request, allowUnhashed }),
    ...found,
  }
  // A backup may delete files in `snapshot-dir`, so such a file must be protected on its host.
  const protectOn = parentOf(snapshot.path) === run.desired.snapshot.dir ? holder : undefined
  return makeSnapshotSource(snapshot, () => readStoredSnapshot(holder, snapshot), run.activity, protectOn)
}

/**
 * Runs `open` in a log group of its own, then logs the snapshot that it returns and keeps it for the report.
 * A Failure gets `state` as the state of the hosts.
 */
const openAndLogSnapshotSource = (
  run: Run,
  state: string | StateFacts,
  open: () => Promise<SnapshotSource>,
): Promise<SnapshotSource> =>
  run.group('Check the snapshot', async () => {
    const source = await open().catch((error: unknown) => {
      throw withState(error, state)
    })
    const { snapshot } = source
    run.progress.restored = { snapshot }
    for (const line of describeChosenSnapshot(snapshot, run.startedAt.toISOString())) run.ci.info(line)
    return source
  })

const warnAboutChosenSnapshot = (
  { ci }: Run,
  { from }: RestoreRequest,
  snapshot: ChosenSnapshot,
  clusterId: string,
): void => {
  const { name } = snapshot
  if (from.kind === 'time')
    ci.notice(`${name} was taken ${formatAge(ageAt(snapshot, from.time))} before ${from.time}`)
  if (snapshot.isOldData)
    ci.warning(
      `${name} is not a snapshot: it has no checksum, and if etcd was killed, it may lack the last writes`,
    )
  else if (!snapshot.hasHash) ci.warning(`${name} has no checksum, so damage in it could go unnoticed`)
  if (clusterId !== '' && snapshot.clusterId !== '' && snapshot.clusterId !== clusterId)
    ci.warning(`${name} is from cluster ${snapshot.clusterId}, not from cluster ${clusterId}`)
}

const requireUnchanged = (
  source: SnapshotSource,
  earlier: SourceContext['earlierChoice'],
): SnapshotSource => {
  if (earlier === undefined || earlier.sha256 === source.snapshot.sha256) return source
  const why = 'it has changed since an earlier run of this restore used it'
  throw unusableSnapshotFailure(source.snapshot.path, { why, next: ANOTHER_COPY })
}

const unreadMembers = (run: Run, sessions: readonly HostSession[]): readonly string[] =>
  run.desired.members
    .map(({ name }) => name)
    .filter((name) => !sessions.some(({ member }) => member === name))

const describeUnreadHosts = (members: readonly string[]): string =>
  `newer snapshots may be on hosts that cannot be read: ${members.join(', ')}`

/**
 * Throws Failure if keys would come from a snapshot that may not be the newest. A second run could not
 * correct that, because it skips the keys that exist.
 */
const refuseKeysOfOlderSnapshot = ({ name }: ChosenSnapshot, unread: readonly string[]): void => {
  if (unread.length === 0) return
  throw new Failure({
    what: 'cannot choose a snapshot',
    why: describeUnreadHosts(unread),
    next: `run again when those hosts are reachable, or set restore-from to ${name}, the best match on the other hosts`,
  })
}

/**
 * Returns the function that chooses and verifies the snapshot in `restore-from` once the hosts are known. A
 * single file on the runner is verified at once, so call this before any connection. Throws Failure.
 */
export const prepareSource = async (run: Run): Promise<ChooseSource> => {
  const { restore: request, health, snapshot: policy } = run.desired
  if (request === undefined) throw new Error('only a restore has a source')
  const { from } = request
  // The inputs `confirm` and `expect-cluster-id` come first: after a restore, the hosts have a new cluster
  // ID.
  const selectedClusterId = ({ clusterId }: SourceContext) =>
    request.confirm || health.expectClusterId || clusterId
  if (from.kind === 'file') {
    const state = 'no host was contacted and nothing was changed'
    const isBackup = (name: string): boolean => parseSnapshotName(name).clusterId !== ''
    const paths = await findSnapshotFiles(from.path, isBackup).catch((error: unknown) => {
      throw withState(error, state)
    })
    const onlyFile =
      paths.length === 1 &&
      (await openAndLogSnapshotSource(run, state, () => sourceOnRunner(run, request, paths[0]!)))
    const openNewest = async (context: SourceContext): Promise<SnapshotSource> => {
      const { earlierChoice, destroyedId = '' } = context
      const path =
        earlierChoice?.path ?? chooseDownloadedSnapshot(paths, selectedClusterId(context) || destroyedId)
      return requireUnchanged(await sourceOnRunner(run, request, path), earlierChoice)
    }
    return async (_, context) => {
      const source =
        onlyFile || (await openAndLogSnapshotSource(run, NOTHING_CHANGED, () => openNewest(context)))
      requireSameByteOrder(source.snapshot, context)
      warnAboutChosenSnapshot(run, request, source.snapshot, selectedClusterId(context))
      return source
    }
  }
  return (sessions, context) =>
    openAndLogSnapshotSource(run, NOTHING_CHANGED, async () => {
      const { locatedRun = run, earlierChoice, destroyedId } = context
      const clusterId = selectedClusterId(context)
      const open = (): Promise<SnapshotSource> => {
        if (from.kind === 'path')
          return sourceAtHostPath(locatedRun, request, sessions, earlierChoice ?? from)
        if (from.kind === 'name' && parseOldDataDirectory(from.name) !== '')
          return sourceAtHostPath(locatedRun, request, sessions, earlierChoice ?? { path: from.name })
        const choice = earlierChoice ? ({ kind: 'name', name: earlierChoice.name } as const) : from
        const wanted = { from: choice, clusterId, destroyedId, dir: policy.dir }
        return sourceInSnapshotDir(run, request, sessions, wanted, context)
      }
      // A snapshot stays on one host, so a choice by time depends on all of them.
      const choosesByTime = !earlierChoice && ['latest', 'time'].includes(from.kind)
      const unread = unreadMembers(locatedRun, sessions)
      const unreadOrGone = [...unread, ...request.gone]
      if (choosesByTime && unreadOrGone.length > 0) run.ci.warning(describeUnreadHosts(unreadOrGone))
      const source = await open()
      if (choosesByTime && request.keys.length > 0) refuseKeysOfOlderSnapshot(source.snapshot, unread)
      requireUnchanged(source, earlierChoice)
      requireSameByteOrder(source.snapshot, context)
      warnAboutChosenSnapshot(run, request, source.snapshot, earlierChoice ? '' : clusterId)
      return source
    })
}
