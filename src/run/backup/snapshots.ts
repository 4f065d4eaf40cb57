/** Lists the snapshots on the hosts, and checks `max-snapshot-age`. Neither needs a running etcd. */
import { ageAt, type SnapshotListing, type StoredSnapshot } from '../../cluster/data/snapshots.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { errorSentence } from '../../failure.js'
import type { SnapshotSearch } from '../../health/status.js'
import { listSnapshots } from '../../host/stored-snapshots.js'
import {
  newestCompleteSnapshot,
  backupsNewestFirst,
  requireRecentSnapshot,
  storedSnapshot,
} from '../../plan/restore/choose-snapshot.js'
import type { HostSession } from '../../ssh/host-session.js'
import { waitAtMost } from '../../time/abort.js'
import { formatAge } from '../../time/format.js'
import type { Run } from '../run.js'

export const storedSnapshotsOn = async (
  session: HostSession,
  dir: string,
): Promise<readonly StoredSnapshot[]> =>
  (await listSnapshots(session, dir)).map((file) => storedSnapshot(session.member, dir, file))

/**
 * Lists the snapshots for a plan that may delete some. Those that earlier steps of this deploy took count as
 * in use. A host that cannot be read is only logged.
 */
export const snapshotsForPlan = async (
  { ci, desired, signal, startedAt }: Run,
  sessions: readonly HostSession[],
): Promise<SnapshotListing> => {
  const answers = await Promise.allSettled(
    sessions.map((session) => storedSnapshotsOn(session, desired.snapshot.dir)),
  )
  signal.throwIfAborted()
  for (const answer of answers) if (answer.status === 'rejected') ci.info(errorSentence(answer.reason))
  const lists = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
  // A snapshot's name has the start time of its run, in whole seconds.
  const isFromThisRun = ({ takenBy, time }: StoredSnapshot): boolean =>
    takenBy === 'deploy' && Date.parse(time) === Math.floor(startedAt.getTime() / 1000) * 1000
  return {
    found: backupsNewestFirst(
      lists.flat().map((stored) => (isFromThisRun(stored) ? { ...stored, inUse: true } : stored)),
    ),
    hostsRead: lists.length,
    hosts: stayingAndLeavingMembers(desired).length,
  }
}

/** The snapshots of each host, or why it could not list them. None rejects. */
type SnapshotLists = readonly Promise<PromiseSettledResult<readonly StoredSnapshot[]>>[]

/** Starts listing each host's snapshots, and does not wait for the results. */
export const startSnapshotLists = ({ desired }: Run, sessions: readonly HostSession[]): SnapshotLists =>
  sessions.map(
    async (session) => (await Promise.allSettled([storedSnapshotsOn(session, desired.snapshot.dir)]))[0],
  )

/** How long a finished health check waits for a list: a network file system may hang. */
const LIST_TIMEOUT_MS = 2000

/**
 * Finds the newest complete snapshot of the checked cluster, or of any cluster if the verdict has no ID. A
 * host that fails or is late counts as not read. Never rejects.
 */
export const findNewestSnapshot = async (
  { desired, progress, startedAt, signal }: Run,
  lists: SnapshotLists,
): Promise<SnapshotSearch> => {
  const timeoutMs = signal.aborted ? 0 : LIST_TIMEOUT_MS
  const answers = await Promise.all(lists.map((list) => waitAtMost(list, timeoutMs)))
  const read = answers.flatMap((answer) => (answer?.status === 'fulfilled' ? [answer.value] : []))
  const found = newestCompleteSnapshot(
    read.flat(),
    progress.verdict?.clusterId ?? '',
    startedAt.toISOString(),
  )
  return {
    dir: desired.snapshot.dir,
    hosts: desired.members.length,
    hostsRead: read.length,
    newest: found
      ? {
          time: found.time,
          member: found.member,
          path: found.path,
          size: found.size,
          clusterId: found.clusterId,
        }
      : null,
  }
}

/** Lists the snapshots for the report. Warns of hosts that cannot be read, and throws Failure if none can. */
export const collectSnapshots = async (
  { ci, desired, progress, signal }: Run,
  pending: SnapshotLists,
): Promise<readonly StoredSnapshot[]> => {
  const answers = await Promise.all(pending)
  signal.throwIfAborted()
  const lists = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
  for (const answer of answers) {
    if (answer.status === 'fulfilled') continue
    if (lists.length === 0) throw answer.reason
    ci.warning(errorSentence(answer.reason))
  }
  const found = backupsNewestFirst(lists.flat())
  progress.snapshots = { found, hostsRead: lists.length, hosts: desired.members.length }
  return found
}

/**
 * If `max-snapshot-age` is set, logs the cluster's newest snapshot, and lists all for the report. Throws
 * Failure if the cluster of the health verdict has none within that age.
 */
export const checkSnapshotAge = async (run: Run, lists: SnapshotLists): Promise<void> => {
  const { maxSnapshotAgeMs: maxAgeMs, snapshot } = run.desired
  if (maxAgeMs === undefined) return
  await run.group('Check the age of the snapshots', async () => {
    const now = run.startedAt.toISOString()
    const wanted = { clusterId: run.progress.verdict?.clusterId ?? '', dir: snapshot.dir, maxAgeMs, now }
    const newest = requireRecentSnapshot(await collectSnapshots(run, lists), wanted)
    run.ci.info(
      `the newest snapshot is ${formatAge(ageAt(newest, now))} old: ${newest.path} on ${newest.member}`,
    )
  })
}
