/**
 * Adds the members' metrics to a health check. They are downloaded once when the check starts. After a sign
 * of trouble they are downloaded again, and the difference shows what happened in that "window".
 */
import { roundTripLimitMs } from '../../cluster/status/diagnosis.js'
import type { PeerReport } from '../../cluster/status/peer-links.js'
import {
  DEFAULT_TIMEOUTS,
  hasHadSlowSync,
  memberIdIn,
  parseVitalMetrics,
  type RaftTimeouts,
} from '../../etcd/api/vital-signs.js'
import type { ReadLatency } from '../../health/latency.js'
import type { Reading } from '../../health/reading.js'
import type { MemberReadings, WindowedMetrics } from '../../health/readings.js'
import { isSuspicious, mayHaveBecomeSlow, needsLongerWindow } from '../../health/suspicion.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { type MetricsReading, noMetrics } from '../../observe/health/metrics.js'
import { areAllLinked, withRaftStreamPeers } from '../../observe/links.js'
import { parseActivePeers } from '../../observe/metrics-client.js'
import { pause } from '../../time/abort.js'
import { pollUntil } from '../../time/poll.js'
import type { Run } from '../run.js'
import type { HealthCollector, ProbeResult } from './check.js'
import type { MetricsSource } from './metrics-sources.js'

/** Longer than two default election timeouts, after which a member notices that its leader is gone. */
const SHORT_WINDOW_MS = 2500

/** Long enough to contain a disk sync of up to 8 s. A slower sync shows anyway, because reads then fail. */
const LONG_WINDOW_MS = 10_000

/** A member that just started needs time to connect, and a silently dropped connection takes time to show. */
const LINK_WAIT_MS = 5000
const LINK_POLL_MS = 250

/** One download of the metrics from each member. */
type Downloads = readonly Reading<MetricsReading>[]

export interface MetricsRequest {
  /** In the order of the probed endpoints. */
  readonly sources: readonly MetricsSource[]
  /** The hosts whose journals can confirm a missing peer connection. */
  readonly sites?: readonly Site[]
  /** Watch for this long, even if the cluster looks healthy. */
  readonly windowMs?: number | undefined
}

/** Adds the members' metrics, and the peer connections that they show, to the readings of a collector. */
export const withMetrics = <Base extends HealthCollector>(
  run: Run,
  collector: Base,
  request: MetricsRequest,
): Base => ({
  ...collector,
  readDetails: async (probeResult: ProbeResult) => {
    try {
      const [details, afterProbe] = await Promise.all([
        collector.readDetails(probeResult),
        readAfterProbe(probeResult, request),
      ])
      return {
        ...details,
        ...(await collectMetrics(run, probeResult, details.members ?? [], request, afterProbe)),
      }
    } finally {
      for (const source of request.sources) source.close?.()
    }
  },
})

/**
 * Downloads the metrics again right after the health probe if a member has ever had a slow sync; otherwise
 * returns none. This uses the open connections, so it costs neither an extra round trip nor a process.
 */
const readAfterProbe = async (
  { passedFirstProbe }: ProbeResult,
  { sources }: MetricsRequest,
): Promise<Downloads> => {
  const first = await Promise.all(sources.map((source) => source.initialReading()))
  const downloads = valuesOf(first)
  const isCheap = !downloads.some(({ wasReadOnHost }) => wasReadOnHost)
  if (!passedFirstProbe || !isCheap || !downloads.some(({ text }) => hasHadSlowSync(text))) return []
  return Promise.all(
    sources.map(async (source, index) => (first[index]!.ok ? source.readAgain() : first[index]!)),
  )
}

/** Returns the members' readings with their metrics added, and their peer connections. */
const collectMetrics = async (
  run: Run,
  { verdict, passedFirstProbe, readLatencies }: ProbeResult,
  members: readonly MemberReadings[],
  { sources, sites = [], windowMs }: MetricsRequest,
  afterProbe: Downloads,
): Promise<{ readonly members: readonly MemberReadings[]; readonly links: readonly PeerReport[] }> => {
  let first: Downloads = await Promise.all(sources.map((source) => source.initialReading()))
  // Returns each member's metrics for the window from `first` to `last`.
  const windowUpTo = (last: Downloads, roundTrips: readonly (TcpRoundTripsMs | undefined)[] = []) =>
    last.map((download, index) => {
      const metrics = metricsBetween(first[index]!, download, members[index]?.timeouts)
      return withNamedRoundTrips(metrics, peersInReadings(run, verdict, last), roundTrips[index])
    })
  // A member that did not respond and is still down would only cost another timeout.
  const readAgain = (): Promise<Downloads> =>
    Promise.all(
      sources.map((source, index) =>
        !first[index]!.ok && verdict.endpoints[index]!.down ? source.initialReading() : source.readAgain(),
      ),
    )

  let last = first
  let windows = windowUpTo(first)
  const latencies = await readLatencies
  // The counters of a member that has run for months hardly move when it becomes slow, but its reads do.
  const wasSlow = verdict.endpoints.some(({ tookMs = 0 }, index) => {
    const timeouts = members[index]?.timeouts ?? DEFAULT_TIMEOUTS
    // A slow link can also keep the reads from being timed. etcdctl's check takes two round trips or more.
    const readMs = latencies?.[index]?.latencyMs ?? tookMs / 2
    return tookMs >= timeouts.electionMs || readMs >= roundTripLimitMs(timeouts)
  })
  const hasTrouble =
    windowMs !== undefined ||
    !passedFirstProbe ||
    wasSlow ||
    windows.some((one) => (one.ok ? isSuspicious(one.value) : one.isUnexpected))
  const probeWindows = windowUpTo(afterProbe)
  const mayHaveSlowDisk = probeWindows.some(
    (one, index) =>
      one.ok &&
      mayHaveBecomeSlow(one.value, valuesOf(probeWindows), readDelayMs(verdict, index, latencies?.[index])),
  )
  if (hasTrouble || mayHaveSlowDisk) {
    const elapsedMs = () =>
      performance.now() - Math.max(...valuesOf(first).map(({ receivedAt }) => receivedAt))
    let lengthMs = windowMs ?? SHORT_WINDOW_MS
    do {
      await pause(Math.max(0, lengthMs - elapsedMs()), run.signal)
      last = await readAgain()
      // A member's window begins with its first reading that succeeds.
      first = first.map((reading, index) => (reading.ok ? reading : last[index]!))
      lengthMs = Math.max(lengthMs, elapsedMs()) + SHORT_WINDOW_MS
    } while (lengthMs < LONG_WINDOW_MS + SHORT_WINDOW_MS && isInconclusive(verdict, windowUpTo(last)))
    // Measuring round trips starts a process on each host, and is useless if only a disk is suspected.
    const roundTrips = sources.map(async (source, index) =>
      hasTrouble && last[index]!.ok ? source.roundTrips?.() : undefined,
    )
    windows = windowUpTo(last, await Promise.all(roundTrips))
  }

  // The first poll reuses the last download, and later polls download again.
  const reusable = [last]
  const siteOf = (name: string) => sites.find(({ member }) => member === name)
  const links = await pollUntil(
    async () =>
      withRaftStreamPeers(peersInReadings(run, verdict, reusable.pop() ?? (await readAgain())), siteOf),
    areAllLinked,
    {
      // An unhealthy cluster has been waited for already.
      timeoutMs: verdict.healthy ? Math.min(run.desired.health.timeoutMs, LINK_WAIT_MS) : 0,
      everyMs: LINK_POLL_MS,
      signal: run.signal,
    },
  )
  return { members: windows.map((metrics, index) => ({ ...members[index], metrics })), links }
}

const valuesOf = <Value>(readings: readonly Reading<Value>[]): readonly Value[] =>
  readings.flatMap((reading) => (reading.ok ? [reading.value] : []))

/** Returns the larger lag: a member's probe behind the fastest, or its slowest read behind its median. */
const readDelayMs = ({ endpoints }: HealthVerdict, index: number, timed: ReadLatency | undefined): number => {
  const { tookMs = 0 } = endpoints[index]!
  const fastestMs = Math.min(...endpoints.map((one) => one.tookMs ?? Infinity))
  return Math.max(
    tookMs - fastestMs,
    timed?.slowestReadMs === undefined ? 0 : timed.slowestReadMs - timed.latencyMs,
  )
}

/** Checks whether a longer window is needed. A check that fails anyway is not prolonged. */
const isInconclusive = (
  { healthy }: HealthVerdict,
  windows: readonly Reading<WindowedMetrics>[],
): boolean => {
  const all = valuesOf(windows)
  return healthy && all.some((metrics) => needsLongerWindow(metrics, all))
}

const metricsBetween = (
  first: Reading<MetricsReading>,
  last: Reading<MetricsReading>,
  knownTimeouts: RaftTimeouts | undefined,
): Reading<WindowedMetrics> => {
  if (!last.ok) return last
  const [before, after] = [first.ok ? first.value : last.value, last.value]
  const timeouts = knownTimeouts ?? DEFAULT_TIMEOUTS
  const texts = before === after ? [after.text] : [before.text, after.text]
  const vitals = parseVitalMetrics(texts, { now: after.now, ...timeouts })
  if (vitals === undefined) return noMetrics('they lack the start time of the process')
  const windowMs = after.receivedAt - before.receivedAt
  return { ok: true, value: { ...vitals, ...timeouts, knowsTimeouts: knownTimeouts !== undefined, windowMs } }
}

/** The current TCP round-trip time from one member to each member, as its kernel measures it. */
type TcpRoundTripsMs = readonly (number | undefined)[]

/** Labels round-trip times with member names, and drops removed members, which etcd still reports. */
const withNamedRoundTrips = (
  metrics: Reading<WindowedMetrics>,
  peers: readonly PeerReport[],
  tcpRoundTripsMs: TcpRoundTripsMs = [],
): Reading<WindowedMetrics> => {
  if (!metrics.ok) return metrics
  const { id, speed } = metrics.value
  const roundTrips = peers.flatMap(({ name, memberId }, index) => {
    const nowMs = tcpRoundTripsMs[index]
    const noSamples = { samples: 0, overHeartbeat: 0 }
    const sinceStart = speed.roundTrips.find(({ to }) => to === memberId)?.sinceStart ?? noSamples
    return memberId === id ? [] : { to: name, ...(nowMs !== undefined && { nowMs }), sinceStart }
  })
  return { ok: true, value: { ...metrics.value, speed: { ...speed, roundTrips } } }
}

/**
 * Returns the peers that each member is connected to. The ID in the metrics takes precedence: behind a load
 * balancer, metrics and status can come from different members, and several URLs can lead to one member.
 */
const peersInReadings = (
  run: Run,
  { endpoints, members, healthy }: HealthVerdict,
  readings: Downloads,
): readonly PeerReport[] => {
  const isByUrl = run.desired.endpoints.length > 0
  const reports = endpoints.map(({ name, endpoint, memberId }, index) => {
    const reading = readings[index]!
    const text = reading.ok ? reading.value.text : ''
    return {
      name: isByUrl ? endpoint : name,
      memberId: memberIdIn(text) || memberId,
      peers: parseActivePeers(text),
    }
  })
  if (!isByUrl) return reports
  // `endpoints` need not list every member. One without a name has never started.
  const listed = members
    .filter(({ name }) => healthy && name !== '')
    .map(({ name, id }) => ({ name, memberId: id, peers: undefined }))
  return [...reports, ...listed].filter(
    ({ memberId }, index, all) =>
      memberId === '' || all.findIndex((one) => one.memberId === memberId) === index,
  )
}
