import { NO_SESSION } from '../../health/metrics-port.js'
import type { Site } from '../../host/site.js'
import { askMemberItself } from '../../observe/health/self-report.js'
import { keptLoopback } from '../../observe/loopback.js'
import type { Run } from '../run.js'
import type { Collector } from './check.js'
import { commandTimeoutMs } from './client-collector.js'
import { metricsFromProbe, UNREACHED_SOURCE } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { readTimerOverSsh } from './read-latency.js'
import { withoutHostSignals } from './running-members.js'

/** Each observation reads all metrics of every member, some hundred kilobytes. */
const POLL_INTERVAL_MS = 1000

const UNREACHED = {
  report: { ok: false, reason: NO_SESSION },
  check: undefined,
  isHostUnreachable: true,
} as const

/** Returns the collector for a login that can only forward to `metricsUrl`. Call `close` after the check. */
export const metricsPortCollector = (
  run: Run,
  sites: readonly Site[],
  metricsUrl: string,
): Collector & { close(): void } => {
  const { members, health } = run.inputs.desired
  const ports = new Map(sites.map((site) => [site.member, keptLoopback(site)]))
  const timeoutMs = commandTimeoutMs(health.timeoutMs)
  const probed = new Map([...ports].map(([name, { ask }]) => [name, metricsFromProbe(ask)]))
  const sources = members.map(({ name }) => probed.get(name) ?? UNREACHED_SOURCE)
  const collector: Collector = {
    from: 'metrics',
    everyMs: POLL_INTERVAL_MS,
    probe: async () => ({
      ports: await Promise.all(
        members.map(async ({ name, address }) => {
          const port = probed.get(name)
          const answers = port ? await askMemberItself(port.ask, timeoutMs) : UNREACHED
          return { name, endpoint: `${metricsUrl} on ${address}`, ...answers }
        }),
      ),
    }),
    timeReads: readTimerOverSsh(run.inputs.desired, sites),
    details: () => Promise.resolve({ members: members.map(() => withoutHostSignals('this needs root')) }),
  }
  return {
    ...withMetrics(run, collector, { sources, sites }),
    close: () => ports.forEach((port) => port.close()),
  }
}
