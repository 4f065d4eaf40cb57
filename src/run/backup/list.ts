import { oldDataLines, snapshotLines } from '../../report/snapshots.js'
import { findOldData } from '../locate/old-data.js'
import type { Run } from '../run.js'
import { withReachableHosts } from '../sessions.js'
import { collectSnapshots, startSnapshotLists } from './snapshots.js'

/** The operation `snapshots`: lists the snapshots and renamed data directories on all reachable hosts. */
export const listSnapshotsAndOldData = (run: Run): Promise<void> =>
  withReachableHosts(run, async (sessions) => {
    // A pipe gets one line for each row, so that it can be searched.
    const width = process.stdout.isTTY ? process.stdout.columns || undefined : Infinity
    const found = await run.group('List the snapshots', () =>
      collectSnapshots(run, startSnapshotLists(run, sessions)),
    )
    for (const line of snapshotLines(found, width)) run.ci.info(line)
    const { found: oldData } = await run.group('List the old data', () => findOldData(run, sessions))
    run.progress.oldData = oldData
    for (const line of oldDataLines(oldData, width)) run.ci.info(line)
  })
