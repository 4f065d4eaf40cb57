import type { ClusterAnswers } from '../../cluster/status/answers.js'
import type { DataCompared } from '../../cluster/status/divergence.js'
import { canQuery } from '../../host/as-member.js'
import { prefetchingEtcdctl, etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { compareData } from '../../observe/data.js'
import { dataQueries, comparableMembers, type HealthProbe, probeHealth } from '../../observe/health/probe.js'
import type { Run } from '../run.js'
import type { HealthCollector } from './check.js'

const POLL_INTERVAL_MS = 250

/** Returns a probe that queries each endpoint from its own host, with the etcdctl and certificate there. */
export const probeFromHosts = (
  { inputs: { desired }, progress }: Run,
  sites: readonly Site[],
): HealthProbe => {
  const usable = sites.filter(canQuery)
  return {
    endpoints: desired.members.map(({ name, clientUrl }) => {
      const ownRunner = usable.findIndex(({ member }) => member === name)
      const isHostUp =
        sites.some(({ member }) => member === name) || progress.hostsDenyingLogin?.includes(name)
      return {
        name,
        endpoint: clientUrl,
        ...(ownRunner >= 0 ? { localEtcdctlIndex: ownRunner } : isHostUp && { isHostUp }),
      }
    }),
    etcdctls: usable.map(etcdctlOn),
    mayHaveOldEtcdctl: usable.some(({ discovery }) => discovery !== undefined),
    prefetch: (runner, commands) => prefetchingEtcdctl(usable[runner]!, commands),
  }
}

export interface ClientCollectorOptions extends Partial<Pick<HealthCollector, 'readDetails' | 'isStopped'>> {
  /** The result of a data comparison earlier in this run, if nothing has changed since. */
  readonly compared?: DataCompared | undefined
}

/** Returns a collector that queries the client URLs. It compares the members' data while `details` runs. */
export const clientCollector = (
  run: Run,
  probe: HealthProbe,
  { compared, readDetails, isStopped }: ClientCollectorOptions,
): HealthCollector => {
  let attempts = 0
  let answers: ClusterAnswers | undefined
  return {
    from: run.inputs.desired.endpoints.length > 0 ? 'endpoints' : 'hosts',
    everyMs: POLL_INTERVAL_MS,
    probe: async () => {
      answers = await probeHealth(probe, attempts++)
      return { answers }
    },
    readDetails: async (probeResult) => {
      const [others, data] = await Promise.all([
        readDetails?.(probeResult),
        // Data is compared only once: waiting does not fix a difference, and hashing all keys is expensive.
        compared ??
          probeResult.detailsBeforeWait?.data ??
          (answers && compareData(comparableMembers(answers), dataQueries(probe, answers))),
      ])
      return { ...others, data }
    },
    ...(isStopped && { isStopped }),
  }
}
