/**
 * The health check of a deploy with nothing to change takes a single round trip, because most of its reads
 * begin before the plan is known. A plan that has stages never uses them: they would be out of date.
 */
import { setImmediate } from 'node:timers/promises'
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import type { Site } from '../host/site.js'
import { type HealthProbe, withReadsAhead } from '../observe/health/probe.js'
import type { FirstPass } from '../observe/observe.js'
import { probeFromHosts } from './health/client-collector.js'
import { earlyReadTimer, giveHeadStart, type TimedReads } from './health/read-latency.js'
import type { Run } from './run.js'

interface EarlyReads {
  /** A probe for one health check, whose status and member list are already requested. */
  readonly probe: HealthProbe | undefined
  readonly latencies: TimedReads | undefined
}

/** The reads that one observation makes for the final check. */
export interface ReadAhead {
  /** Sends the queries, which the hosts answer during planning, if every member serves the right release. */
  start(run: Run, observed: Observed): Promise<void>
  /** Starts timing reads over the connections that are already open, and returns all that was begun. */
  take(): Promise<EarlyReads>
}

/**
 * Opens the connections for timing reads, so call it before the observation is completed. Undefined unless
 * the operation is `deploy`.
 */
export const openReadAhead = (
  desired: Desired,
  sites: readonly Site[],
  firstPass: FirstPass,
): ReadAhead | undefined => {
  if (desired.operation !== 'deploy') return undefined
  const timeReads = earlyReadTimer(desired, sites, firstPass.observed)
  let probe: HealthProbe | undefined
  return {
    start: async (run, observed) => {
      if (!allServeRelease(desired, observed)) return
      probe = withReadsAhead(probeFromHosts(run, sites), firstPass.recentReads)
      // Planning blocks the event loop, so the commands must be sent first.
      await setImmediate()
    },
    take: async () => {
      const latencies = timeReads?.()
      if (latencies) await giveHeadStart(latencies)
      return { probe, latencies }
    },
  }
}

const allServeRelease = ({ members, release }: Desired, { cluster, hosts }: Observed): boolean => {
  const serving = cluster?.statuses?.filter(({ version }) => ['', version].includes(release.version)) ?? []
  return [serving, hosts, cluster?.members].every((list) => list?.length === members.length)
}
