/** Gathers the readings for a health check over SSH as root: from etcd, its ports, and its hosts. */
import type { Site } from '../../host/site.js'
import { startClientPortChecks } from '../../observe/health/client-port.js'
import { startPeerPortChecks } from '../../observe/health/peer-ports.js'
import { waitAtMost } from '../../time/abort.js'
import { findUnfinishedRestore } from '../restore/unfinished.js'
import type { Run } from '../run.js'
import type { HealthCollector } from './check.js'
import { clientCollector, probeFromHosts } from './client-collector.js'
import { metricsFromHosts } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { findRaftMismatches } from './raft-members.js'
import { type LatencyMeter, latencyMeterOverSsh } from './read-latency.js'
import { inspectRunningMembers, type HostInspection } from './running-members.js'
import { isClusterStopped } from './stopped.js'

const INSPECTION_WAIT_MS = 1000

export interface HostCollector extends HealthCollector {
  readonly measureLatency: LatencyMeter
  /** The latest inspection of the members' settings, certificates, journals and services. */
  readonly latestInspection: () => Promise<HostInspection>
}

/**
 * Starts to inspect the hosts at once, and again if the check has to wait for the cluster. With `windowMs`,
 * the collector watches the metrics for that long even if the cluster looks healthy.
 */
export const hostCollector = (run: Run, sites: readonly Site[], windowMs?: number): HostCollector => {
  const firstInspection = inspectRunningMembers(run, sites)
  let inspection = firstInspection
  let finishClientPorts = startClientPortChecks(run.desired.members, sites)
  const finishPeerPorts = startPeerPortChecks(run.desired.members, sites)
  const collector = clientCollector(run, probeFromHosts(run, sites), {
    isStopped: () => isClusterStopped(run, sites),
    readDetails: async ({ verdict, passedFirstProbe }) => {
      if (!passedFirstProbe) {
        inspection = inspectRunningMembers(run, sites)
        finishClientPorts = startClientPortChecks(run.desired.members, sites)
      }
      const serving = verdict.endpoints.flatMap(({ name, down }) => (down ? [] : name))
      const [{ members, lockHolder: currentHolder }, peerPorts, raft, unfinishedRestore] = await Promise.all([
        inspection,
        finishPeerPorts(verdict.endpoints),
        findRaftMismatches(verdict, sites),
        inspection.then(({ mayBeRestoring }) => (mayBeRestoring ? findUnfinishedRestore(sites) : undefined)),
      ])
      const ports = await finishClientPorts(serving)
      const withPorts = members.map((member, index) => ({ ...member, clientPort: ports[index] }))
      // Another etcd-deploy run may have held the cluster's lock when this check began. If that run has
      // ended, it explains why earlier probes failed, but not why the cluster is still unhealthy.
      const formerHolder = verdict.healthy ? (await firstInspection).lockHolder : undefined
      const lockHolder = currentHolder ?? formerHolder
      return { members: withPorts, peerPorts, ...raft, unfinishedRestore, lockHolder }
    },
  })
  return {
    ...withMetrics(run, collector, { sources: metricsFromHosts(run, sites), sites, windowMs }),
    // Reads are timed after the probe, and the inspection of the hosts would compete with them.
    probe: () => collector.probe().finally(() => waitAtMost(inspection, INSPECTION_WAIT_MS)),
    measureLatency: latencyMeterOverSsh(run.desired, sites),
    latestInspection: () => inspection,
  }
}
