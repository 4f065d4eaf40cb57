/** Gathers the readings for a health check from the members' client URLs, with etcdctl. */
import type { ClusterAnswers } from '../../cluster/status/answers.js'
import type { DataCompared } from '../../cluster/status/divergence.js'
import { canQuery } from '../../host/as-member.js'
import { prefetchingEtcdctl, etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { checkData } from '../../observe/data.js'
import { comparableMembers, type HealthProbe, probeHealth } from '../../observe/health/probe.js'
import type { Run } from '../run.js'
import type { HealthCollector } from './check.js'

const POLL_INTERVAL_MS = 250

/** Returns a probe that queries each endpoint from its own host, with the etcdctl and certificate there. */
export const probeFromHosts = ({ desired, progress }: Run, sites: readonly Site[]): HealthProbe => {
  const hostsWithEtcdctl = sites.filter(canQuery)
  return {
    endpoints: desired.members.map(({ name, clientUrl }) => {
      const localEtcdctlIndex = hostsWithEtcdctl.findIndex(({ member }) => member === name)
      const site = sites.find(({ member }) => member === name)
      const isHostUp = site !== undefined || progress.hostsDenyingLogin?.includes(name)
      return {
        name,
        endpoint: clientUrl,
        ...(localEtcdctlIndex >= 0 ? { localEtcdctlIndex } : isHostUp && { isHostUp }),
        ...(site?.discovery?.owner && !site.discovery.process && { isStopped: true }),
      }
    }),
    etcdctls: hostsWithEtcdctl.map(etcdctlOn),
    // A discovered member may have been installed by another tool, with any release of etcdctl.
    mayHaveOldEtcdctl: hostsWithEtcdctl.some(({ discovery }) => discovery !== undefined),
    prefetch: (index, commands) => prefetchingEtcdctl(hostsWithEtcdctl[index]!, commands),
  }
}

export interface ClientCollectorOptions extends Partial<Pick<HealthCollector, 'readDetails' | 'isStopped'>> {
  /** The result of a data comparison earlier in this run, if nothing has changed since. */
  readonly earlierComparison?: DataCompared | undefined
}

/**
 * Returns a collector whose `probe` queries every endpoint once. After the last probe, the check calls
 * `readDetails`, which compares the members' data, and adds the readings of the option with that name.
 */
export const clientCollector = (
  run: Run,
  healthProbe: HealthProbe,
  { earlierComparison, readDetails: readOtherDetails, isStopped }: ClientCollectorOptions,
): HealthCollector => {
  let attempts = 0
  let answers: ClusterAnswers | undefined
  return {
    from: run.desired.endpoints.length > 0 ? 'endpoints' : 'hosts',
    everyMs: POLL_INTERVAL_MS,
    probe: async () => {
      answers = await probeHealth(healthProbe, attempts++)
      return { answers }
    },
    readDetails: async (probeResult) => {
      const [others, data] = await Promise.all([
        readOtherDetails?.(probeResult),
        // Data is compared only once: waiting does not fix a difference.
        earlierComparison ??
          probeResult.detailsBeforeWait?.data ??
          (answers && checkData(comparableMembers(healthProbe, answers))),
      ])
      return { ...others, data }
    },
    ...(isStopped && { isStopped }),
  }
}
