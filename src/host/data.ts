import type { Layout } from '../cluster/desired.js'
import { type FolderMove, logDirectory, toolPath } from '../cluster/places.js'
import type { HostSession } from '../ssh/port.js'
import { formatDuration, dayAndTime } from '../time/format.js'
import { linesIn } from './etcdctl.js'
import { mustSucceed } from './refusal.js'
import sh from './sh.json'

export interface Forced {
  /** Of the member, hexadecimal. */
  readonly id: string
  readonly at: Date
  /** How long it may take to start. */
  readonly timeoutMs: number
  /** Of etcd 3.6: the members in its newest raft snapshot. It goes on as it was started then: only another one lets it be restarted. */
  readonly members?: 'right' | 'old' | undefined
}

/** To copy a large database takes a slow disk its time. */
const COPY_MS = 900_000

/**
 * Stops a member, copies its data beside themselves, and starts it once with `--force-new-cluster`, which leaves it alone in its cluster, with the same ids and
 * all that it holds; then as ever. No other member of that cluster may come back meanwhile. Gives the paths of the copies. Throws Failure.
 */
export const forceNewCluster = async (
  session: HostSession,
  { serviceName, serviceUser, dataDir, walDir }: Layout,
  { id, at, timeoutMs, members }: Forced,
): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'rebuild the cluster from this member',
    script: sh['force-new-cluster'],
    args: [
      serviceName,
      serviceUser,
      dataDir,
      walDir,
      `kept-${id}-${dayAndTime(at)}`,
      String(Math.ceil(timeoutMs / 1000)),
      members ?? '',
    ],
    timeoutMs: COPY_MS + 2 * timeoutMs,
  })
  const began = {
    state: 'its data is still there, with a copy from before this attempt next to it',
    next: 'fix the error that etcd reports, then run again with the same inputs',
    // Whoever shows this failure adds what etcd said.
    member: session.member,
  }
  mustSucceed(session, 'cannot rebuild the cluster from this member', result, {
    21: {
      why: `its data could not be copied first: ${result.stderr.trim()}`,
      state: 'the member is unchanged',
      next: 'free some space on that disk, then run again',
    },
    22: { why: 'etcd did not start as a single-member cluster', ...began },
    23: {
      why: `the single-member cluster was not ready within ${formatDuration(timeoutMs)} (health-timeout)`,
      ...began,
    },
  })
  return linesIn(result.stdout)
}

export interface DataMove {
  readonly moves: readonly FolderMove[]
  /** `back`: what did not leave its place stays there. */
  readonly way: 'there' | 'back'
  readonly at: Date
  readonly timeoutMs: number
}

/**
 * Gives folders of a member that does not run other places, each where it has not got there yet. Gives the paths of what was copied to another disk and stays
 * where it was, under another name. Throws Failure; what has been done then is done.
 */
export const moveData = async (
  session: HostSession,
  { serviceUser }: Pick<Layout, 'serviceUser'>,
  { moves, way, at, timeoutMs }: DataMove,
): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'move the data of the member',
    script: sh['move-data'],
    args: [serviceUser, dayAndTime(at), way, ...moves.flat()],
    timeoutMs,
  })
  mustSucceed(session, 'cannot move the data of the member', result)
  return linesIn(result.stdout)
}

/** What the files of a member hold of it. */
export interface RemainsTold {
  /** What the newest file of its log begins with, and what it ends with but for zeros; empty where there is none. */
  readonly head: Buffer
  readonly end: Buffer
  /** Ids of members that have been up, by its log; none where etcd 3.6 wrote it. */
  readonly published: readonly string[]
  /** What leads to the rows of its database: for readDatabase. */
  readonly database: readonly string[]
}

/** Gives what leads to the rows of a member's database, for readDatabase; none where they do not stay the same for a moment. Throws Failure. */
export const readMemberRows = async (session: HostSession, layout: Layout): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'read the members in its database',
    script: sh['member-rows'],
    args: [databasePath(layout)],
    timeoutMs: 60_000,
    mostBytes: 4 * 1024 * 1024,
  })
  mustSucceed(session, 'cannot read the members in its database', result)
  return result.stdout.split('\n').filter((line) => line !== '')
}

/** Where a member has its keys. */
export const databasePath = ({ dataDir }: Pick<Layout, 'dataDir'>): string => `${dataDir}/member/snap/db`

/** Reads what tells how far a member is, whether it runs or not. Throws Failure. */
export const readRemains = async (session: HostSession, layout: Layout): Promise<RemainsTold> => {
  const result = await session.run({
    label: 'read the log position of its member',
    script: sh.remains,
    args: [logDirectory(layout), databasePath(layout)],
    timeoutMs: 120_000,
    mostBytes: 4 * 1024 * 1024,
  })
  mustSucceed(session, 'cannot read the log position of its member', result)
  const [head = '', end = '', published = '', ...database] = result.stdout.split('\n')
  return {
    head: Buffer.from(head, 'hex'),
    end: Buffer.from(end, 'base64'),
    published: published.split(' ').flatMap((path) => path.split('/')[3] ?? []),
    database: database.filter((line) => line !== ''),
  }
}

export interface RemovedMember {
  /** Of a member that is in no member list any more: others lose nothing by it. */
  readonly id: string
  readonly at: Date
}

/**
 * Stops and disables the service of a member that was removed, and gives its data another name in their place: `member.removed-ID-TIME`. Nothing is
 * deleted. Gives the paths that they have now; none where there were no data. Throws Failure.
 */
export const setAside = async (
  session: HostSession,
  { serviceName, dataDir, walDir }: Layout,
  { id, at }: RemovedMember,
): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'set the data of a removed member aside',
    script: sh['set-aside'],
    args: [serviceName, dataDir, walDir, id, dayAndTime(at)],
    timeoutMs: 120_000,
  })
  mustSucceed(session, 'cannot set the data of the removed member aside', result)
  return linesIn(result.stdout)
}

/** p99 bears one that something else has held up; and a disk on which so many take longer than the time that there is, is a slow one. */
const ENOUGH_WRITES = 100
const MAX_SECONDS = 2

/**
 * How long the disk that is to have the log of a member takes for each of some writes, milliseconds: as etcd writes them, and after everything else
 * that wants the processor. For two seconds while etcd is being sent there, no longer than a hundred writes take where it is there. Its directory and
 * the service user have to be there. Nothing is left of it. Throws Failure.
 */
export const syncTimes = async (
  session: HostSession,
  layout: Pick<Layout, 'serviceUser' | 'binDir' | 'dataDir' | 'walDir'>,
): Promise<readonly number[]> => {
  const { serviceUser, dataDir, walDir } = layout
  const amount = [String(ENOUGH_WRITES), String(MAX_SECONDS)]
  const result = await session.run({
    label: 'check how fast its disk is',
    script: sh['sync-times'],
    args: [serviceUser, walDir || dataDir, ...amount, toolPath(layout, 'etcd')],
    timeoutMs: 30_000,
  })
  const times = parseSyncTimes(result.stdout)
  const why = times.length === 0 ? `${result.stdout}${result.stderr}` : ''
  mustSucceed(session, 'cannot measure the speed of its disk', {
    ...result,
    stderr: why,
    code: result.code || (times.length === 0 ? 1 : 0),
  })
  return times
}

/** dd's last line for each write: `8192 bytes (8.2 kB, 8.0 KiB) copied, 6.9815e-05 s, 117 MB/s`. Gives milliseconds. */
export const parseSyncTimes = (text: string): readonly number[] =>
  text.split('\n').flatMap((line) => {
    const [, seconds] = /^8192 bytes .{0,40}copied, ([\d.e-]{1,20}) s/.exec(line) ?? []
    return Number(seconds) >= 0 ? [Number(seconds) * 1000] : []
  })
