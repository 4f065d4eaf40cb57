import { COMMAND_TIMEOUT_MS } from '../../etcd/api/etcdctl.js'
import { type MetricsAnswers, NO_FORWARDING } from '../../health/metrics-port.js'
import { querySelfReport } from '../../observe/health/self-report.js'
import { keepAliveClient } from '../../observe/metrics-client.js'
import { waitAtMost } from '../../time/abort.js'
import type { Run } from '../run.js'
import type { HealthCollector } from './check.js'
import type { HostRoute } from './host-routes.js'
import { metricsFromProbe } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { latencyMeterOverSsh } from './read-latency.js'
import { withoutHostReadings } from './running-members.js'

/** Each probe reads all metrics of every member, some hundred kilobytes. */
const POLL_INTERVAL_MS = 1000

/**
 * Returns the collector for a login that can only forward to `metricsUrl`. `hosts` are in the order of the
 * members. Call `close` after the check.
 */
export const metricsPortCollector = (
  run: Run,
  hosts: readonly HostRoute[],
  metricsUrl: string,
): HealthCollector & { close(): void } => {
  const { members } = run.desired
  const routes = hosts.map((host) => ({ ...host, metricsUrl }))
  const clients = routes.map(keepAliveClient)
  const sources = clients.map(({ get }) => metricsFromProbe(get))
  let metricsAnswers: readonly MetricsAnswers[] | undefined
  const collector: HealthCollector = {
    from: 'metrics',
    everyMs: POLL_INTERVAL_MS,
    probe: async () => {
      const isRetry = metricsAnswers !== undefined
      metricsAnswers = await Promise.all(
        members.map(async ({ name, address }, index) => {
          // A slower login continues in the background, for a later probe.
          if (isRetry) await waitAtMost(hosts[index]!.reconnect(), COMMAND_TIMEOUT_MS)
          const answers = await querySelfReport(sources[index]!.get, COMMAND_TIMEOUT_MS)
          return { name, endpoint: `${metricsUrl} on ${address}`, ...answers }
        }),
      )
      return { metricsAnswers }
    },
    isRejected: () =>
      hosts.some((host) => host.isRejected()) ||
      metricsAnswers?.some(({ report }) => !report.ok && report.reason === NO_FORWARDING) === true,
    measureLatency: latencyMeterOverSsh(run.desired, routes),
    readDetails: () =>
      Promise.resolve({ members: members.map(() => withoutHostReadings('this needs root')) }),
  }
  return {
    ...withMetrics(run, collector, { sources }),
    close: () => clients.forEach((client) => client.close()),
  }
}
