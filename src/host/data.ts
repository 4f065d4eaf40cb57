/**
 * Work on a member's data directory: forcing a new cluster from it, reading excerpts of its WAL and database,
 * renaming it after the member's removal, and measuring the speed of its disk.
 */

import type { Layout } from '../cluster/desired.js'
import { parentOf, effectiveWalDir, hasForeignDirectories, walDirFlag } from '../cluster/paths.js'
import { RETRY, retryAfter } from '../failure.js'
import { formatDuration, fileTimestamp } from '../time/format.js'
import { nonEmptyLines } from './etcdctl.js'
import { explainStderr, runScript, commandFailure } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'
import { MARKER_DIR } from './temporary.js'

export interface ForceNewClusterOptions {
  /** The member's ID, in hex. */
  readonly id: string
  readonly at: Date
  /** Time limit for each start of the member. */
  readonly timeoutMs: number
  /**
   * Only for etcd 3.6: whether the member list in the newest raft snapshot is correct (`right`) or outdated.
   * With either value, the member is not restarted, because 3.6 must save a new raft snapshot first.
   */
  readonly raftSnapshotState?: 'right' | 'old' | undefined
  /** A record to append to the newest WAL file. It raises the commit index, so no applied entry is lost. */
  readonly commitRecord?: { readonly offset: number; readonly record: Buffer } | undefined
}

/** Time limit for copying a large database on a slow disk. */
const COPY_MS = 900_000

/**
 * Rebuilds a cluster from one member, which keeps its IDs and data. Stops the member, copies its data, starts
 * it with `--force-new-cluster`, enables it, and restarts it unless `raftSnapshotState` is set. The other
 * members must stay down meanwhile. Returns the paths of the copies. Throws Failure.
 */
export const forceNewCluster = async (
  site: Site,
  { id, at, timeoutMs, raftSnapshotState, commitRecord }: ForceNewClusterOptions,
): Promise<readonly string[]> => {
  const { serviceName, serviceUser, dataDir, ...layout } = site.layout
  const failureAfterStart = {
    state: 'its data is still there, with a copy from before this attempt next to it',
    next: 'fix the error that etcd reports, then run again with the same inputs',
    nextRun: {},
    // The member's name lets the diagnosis add etcd's own error from the journal.
    member: site.member,
  }
  const { stdout } = await runScript(site, {
    label: 'rebuild the cluster from this member',
    script: sh['force-new-cluster'],
    args: [
      serviceName,
      serviceUser,
      dataDir,
      walDirFlag(layout),
      `kept-${id}-${fileTimestamp(at)}`,
      String(Math.ceil(timeoutMs / 1000)),
      raftSnapshotState ?? '',
      String(commitRecord?.offset ?? ''),
      commitRecord?.record.toString('base64') ?? '',
      ...(layout.inheritsDirectories ? ['inherited'] : []),
    ],
    timeoutMs: COPY_MS + 2 * timeoutMs,
    failures: ({ stderr }) => ({
      21: {
        why: `its data could not be copied first: ${stderr.trim()}`,
        state: 'the member is unchanged',
        ...(explainStderr(stderr)?.step ?? retryAfter('remove that cause')),
      },
      24: {
        why: 'its log has changed since it was read, or cannot be written',
        ...failureAfterStart,
        ...RETRY,
      },
      22: { why: 'etcd did not start as a single-member cluster', ...failureAfterStart },
      23: {
        why: `the single-member cluster was not ready within ${formatDuration(timeoutMs)} (health-timeout)`,
        ...failureAfterStart,
      },
    }),
  })
  return nonEmptyLines(stdout)
}

/** Stops the member that a cluster is to be rebuilt from, so that its WAL is complete. Throws Failure. */
export const stopSurvivor = (site: Site): Promise<unknown> =>
  runScript(site, {
    label: 'stop the member to rebuild from',
    script: sh['stop-survivor'],
    args: [site.layout.serviceName],
    timeoutMs: COPY_MS,
  })

/** Raw excerpts of a member's WAL and database. */
export interface DataExcerpts {
  /** The first and the last written bytes of the newest WAL file. Empty without a WAL. */
  readonly walHead: Buffer
  readonly walTail: Buffer
  /** The offset of `walTail` in that file. */
  readonly walTailOffset: number
  /** IDs of members that have been up, according to the WAL. Empty if etcd 3.6 wrote it. */
  readonly startedMemberIds: readonly string[]
  /** The JSON of the newest WAL entries that give a member its peer URLs, oldest first. */
  readonly peerUrlEntries: readonly string[]
  /** Database pages, in the form that readDatabase parses. */
  readonly databasePages: readonly string[]
}

/**
 * Reads the database pages that hold the member list, in the form that readDatabase parses. Returns none if
 * the database keeps changing while it is read. With `quick`, reads only the smallest buckets, such as
 * `cluster`, but also from a busy database. Throws Failure.
 */
export const readMemberPages = async (
  site: Site,
  ...mode: readonly 'quick'[]
): Promise<readonly string[]> => {
  const { stdout } = await runScript(site, {
    label: 'read the members in its database',
    script: sh['member-list-pages'],
    args: [databasePath(site.layout), ...mode],
    timeoutMs: 60_000,
    maxBytes: 4 * 1024 * 1024,
  })
  return nonEmptyLines(stdout)
}

export const databasePath = ({ dataDir }: Pick<Layout, 'dataDir'>): string => `${dataDir}/member/snap/db`

/**
 * Reads the parts of a member's WAL and database that show its IDs, last raft entry and member list. The
 * member may be stopped. Throws Failure.
 */
export const readDataExcerpts = async (site: Site): Promise<DataExcerpts> => {
  const { stdout } = await runScript(site, {
    label: 'read the log position of its member',
    script: sh['data-excerpts'],
    args: [effectiveWalDir(site.layout), databasePath(site.layout)],
    timeoutMs: 120_000,
    maxBytes: 4 * 1024 * 1024,
  })
  const [hexHead = '', tailLine = '', attributeKeys = '', peerUrlLine = '', ...pages] = stdout.split('\n')
  const [offset, base64Tail = ''] = tailLine.split(' ')
  return {
    walTailOffset: Number(offset),
    walHead: Buffer.from(hexHead, 'hex'),
    walTail: Buffer.from(base64Tail, 'base64'),
    // A member that is up publishes the key /0/members/ID/attributes.
    startedMemberIds: attributeKeys.split(' ').flatMap((key) => key.split('/')[3] ?? []),
    peerUrlEntries: peerUrlLine.split(' ').filter((entry) => entry !== ''),
    databasePages: pages.filter((line) => line !== ''),
  }
}

export interface RemovedMember {
  /** The member's ID. It must be out of the member list, so that stopping it does not weaken the cluster. */
  readonly id: string
  readonly at: Date
}

/**
 * Stops and disables the service of a removed member, and renames its data to `member.removed-ID-TIME`.
 * Deletes nothing. Returns the new paths, or none if there was no data. Throws Failure.
 */
export const retireRemovedMember = async (
  site: Site,
  { id, at }: RemovedMember,
): Promise<readonly string[]> => {
  const { layout } = site
  const { stdout } = await runScript(site, {
    label: 'rename the data directory of a removed member',
    script: sh['set-aside'],
    args: hasForeignDirectories(layout)
      ? [layout.serviceName, layout.dataDir, walDirFlag(layout), id, fileTimestamp(at), 'adopted']
      : [layout.serviceName, layout.dataDir, layout.walDir, id, fileTimestamp(at)],
    timeoutMs: 120_000,
    what: 'cannot rename the data directory of the removed member',
  })
  return nonEmptyLines(stdout)
}

/** Enough samples for p99 to ignore one outlier. A disk that needs more than MAX_SECONDS for them is slow. */
const ENOUGH_WRITES = 100
const MAX_SECONDS = 2

/**
 * Measures synchronous writes on the disk of a member's WAL, and returns the milliseconds of each: at most a
 * hundred, in two seconds. The directory and the service user must exist. Leaves no file. Throws Failure.
 */
export const measureSyncTimes = async (site: Site, markerDir = MARKER_DIR): Promise<readonly number[]> => {
  const { layout } = site
  const { serviceUser, dataDir, walDir } = layout
  const limits = [String(ENOUGH_WRITES), String(MAX_SECONDS)]
  const result = await site.run({
    label: 'check how fast its disk is',
    script: sh['sync-times'],
    args: hasForeignDirectories(layout)
      ? [serviceUser, parentOf(walDirFlag(layout)) || dataDir, ...limits, 'adopted', markerDir]
      : [serviceUser, walDir || dataDir, ...limits, '', markerDir],
    timeoutMs: 30_000,
  })
  const times = parseSyncTimes(result.stdout)
  if (result.code === 0 && times.length > 0) return times
  const stderr = times.length === 0 ? `${result.stdout}${result.stderr}` : ''
  const failed = { ...result, stderr, code: result.code || 1 }
  throw commandFailure(site, 'cannot measure the speed of its disk', failed)
}

/**
 * Parses the duration of each write, in milliseconds, from dd's summary lines:
 * `8192 bytes (8.2 kB, 8.0 KiB) copied, 6.9815e-05 s, 117 MB/s`.
 */
export const parseSyncTimes = (text: string): readonly number[] =>
  text.split('\n').flatMap((line) => {
    const [, seconds] = /^8192 bytes .{0,40}copied, ([\d.e-]{1,20}) s/.exec(line) ?? []
    return Number(seconds) >= 0 ? [Number(seconds) * 1000] : []
  })
