/** The operation `snapshots`, and the check of `max-snapshot-age`. Neither needs a running etcd. */
import { stayingAndLeavingMembers } from '../cluster/desired.js'
import { ageAt, type SnapshotListing, type StoredSnapshot } from '../cluster/snapshots.js'
import { errorSentence } from '../failure.js'
import { listSnapshots } from '../host/stored-snapshots.js'
import {
  ownSnapshotsNewestFirst,
  requireRecentSnapshot,
  storedSnapshot,
} from '../plan/restore/choose-snapshot.js'
import { oldDataLines, snapshotLines } from '../report/snapshots.js'
import type { HostSession } from '../ssh/port.js'
import { formatAge } from '../time/format.js'
import { findOldData } from './locate/old-data.js'
import type { Run } from './run.js'
import { withReachable } from './sessions.js'

/** Returns the snapshots in `dir` on one host. Throws Failure. */
export const storedSnapshotsOn = async (
  session: HostSession,
  dir: string,
): Promise<readonly StoredSnapshot[]> =>
  (await listSnapshots(session, dir)).map((file) => storedSnapshot(session.member, dir, file))

/** Lists the snapshots for a plan that may delete some. A host that cannot be read is only logged. */
export const snapshotsForPlan = async (
  { ci, inputs: { desired }, signal }: Run,
  sessions: readonly HostSession[],
): Promise<SnapshotListing> => {
  const answers = await Promise.allSettled(
    sessions.map((session) => storedSnapshotsOn(session, desired.snapshot.dir)),
  )
  signal.throwIfAborted()
  for (const answer of answers) if (answer.status === 'rejected') ci.info(errorSentence(answer.reason))
  const lists = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
  return {
    found: ownSnapshotsNewestFirst(lists.flat()),
    hostsRead: lists.length,
    hosts: stayingAndLeavingMembers(desired).length,
  }
}

/** Lists the snapshots for the report. Warns of hosts that cannot be read, and throws Failure if none can. */
const collectSnapshots = async (
  { ci, inputs: { desired }, progress, signal }: Run,
  sessions: readonly HostSession[],
): Promise<readonly StoredSnapshot[]> => {
  const answers = await Promise.allSettled(
    sessions.map((session) => storedSnapshotsOn(session, desired.snapshot.dir)),
  )
  signal.throwIfAborted()
  const lists = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
  for (const answer of answers) {
    if (answer.status === 'fulfilled') continue
    if (lists.length === 0) throw answer.reason
    ci.warning(errorSentence(answer.reason))
  }
  const found = ownSnapshotsNewestFirst(lists.flat())
  progress.snapshots = { found, hostsRead: lists.length, hosts: desired.members.length }
  return found
}

/**
 * Runs the operation `snapshots`: logs and reports the snapshots and the data that was set aside, on all
 * hosts that can be reached. Changes nothing.
 */
export const listSnapshotsAndOldData = (run: Run): Promise<void> =>
  withReachable(run, async (sessions) => {
    const found = await run.part('List the snapshots', () => collectSnapshots(run, sessions))
    for (const line of snapshotLines(found)) run.ci.info(line)
    const { found: oldData } = await run.part('List the old data', () => findOldData(run, sessions))
    run.progress.oldData = oldData
    for (const line of oldDataLines(oldData)) run.ci.info(line)
  })

/**
 * If `max-snapshot-age` is set, logs the cluster's newest snapshot, and lists all for the report. Throws
 * Failure if the cluster of the health verdict has none within that age.
 */
export const checkSnapshotAge = async (run: Run, sessions: readonly HostSession[]): Promise<void> => {
  const { maxSnapshotAgeMs: maxAgeMs, snapshot } = run.inputs.desired
  if (maxAgeMs === undefined) return
  await run.part('Check the age of the snapshots', async () => {
    const now = run.startedAt.toISOString()
    const wanted = { clusterId: run.progress.verdict?.clusterId ?? '', dir: snapshot.dir, maxAgeMs, now }
    const newest = requireRecentSnapshot(await collectSnapshots(run, sessions), wanted)
    run.ci.info(
      `the newest snapshot is ${formatAge(ageAt(newest, now))} old: ${newest.path} on ${newest.member}`,
    )
  })
}
