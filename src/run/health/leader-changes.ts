import { changesLeaderOften } from '../../cluster/diagnosis.js'
import type { PeerReport } from '../../cluster/peer-links.js'
import type { Site } from '../../host/site.js'
import { readStartTime } from '../../observe/loopback.js'
import { formatAge } from '../../time/format.js'
import type { Run } from '../run.js'

const METRICS_MS = 3000

/**
 * Warns if the leader changes often, by the member that has seen most changes. Only if those are many is it
 * asked how long it has run.
 */
export const warnOfLeaderChanges = async (
  run: Run,
  sites: readonly Site[],
  reports: readonly PeerReport[],
): Promise<void> => {
  const [most] = reports.toSorted((a, b) => (b.leaderChanges ?? 0) - (a.leaderChanges ?? 0))
  const [changes = 0, site] = [most?.leaderChanges, sites.find(({ member }) => member === most?.name)]
  if (site === undefined || !changesLeaderOften(changes, 0)) return
  const uptimeMs = Date.now() - ((await readStartTime(site, METRICS_MS)) ?? 0)
  if (!changesLeaderOften(changes, uptimeMs)) return
  run.ci.warning(
    `the leader has changed ${changes} times in the ${formatAge(uptimeMs)} since ${site.member} started: operation: diagnose shows whether a disk or the network is too slow`,
  )
}
