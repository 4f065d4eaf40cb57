/** Turns the members' metrics into health signals. They are watched over time only if trouble shows. */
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

/** Covers a whole disk sync of 8 s. A longer sync also fails the reads on its member. */
const LONG_WINDOW_MS = 10_000

/** A member that just started needs time to connect, and a silently dropped connection takes time to show. */
const LINK_WAIT_MS = 5000
const LINK_POLL_MS = 250

type Readings = readonly Reading<MetricsReading>[]

export interface MetricsRequest {
  /** In the order of the probed endpoints. */
  readonly sources: readonly MetricsSource[]
  /** The hosts whose journals can confirm a missing peer connection. */
  readonly sites?: readonly Site[]
  /** Watch for this long, even if the cluster looks healthy. */
  readonly windowMs?: number | undefined
}

/** Adds the members' metrics, and the peer connections that they show, to the signals of a collector. */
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
 * Reads the metrics again if a member has ever had a slow sync. This uses the open connections while the
 * other details are read, so it costs neither a round trip nor a process.
 */
const readAfterProbe = async (
  { passedFirstProbe }: ProbeResult,
  { sources }: MetricsRequest,
): Promise<Readings> => {
  const first = await Promise.all(sources.map((source) => source.initialReading()))
  const readings = valuesOf(first)
  const isCheap = !readings.some(({ wasReadOnHost }) => wasReadOnHost)
  if (!passedFirstProbe || !isCheap || !readings.some(({ text }) => hasHadSlowSync(text))) return []
  return Promise.all(
    sources.map(async (source, index) => (first[index]!.ok ? source.readAgain() : first[index]!)),
  )
}

/**
 * Returns the members' signals with their metrics, and their peer connections. If there is a sign of trouble,
 * reads the metrics again for a few seconds (the window), and compares them with the first reading.
 */
const collectMetrics = async (
  run: Run,
  { verdict, passedFirstProbe, readLatencies }: ProbeResult,
  members: readonly MemberReadings[],
  { sources, sites = [], windowMs }: MetricsRequest,
  afterProbe: Readings,
): Promise<{ readonly members: readonly MemberReadings[]; readonly links: readonly PeerReport[] }> => {
  let first: Readings = await Promise.all(sources.map((source) => source.initialReading()))
  const signalsUpTo = (last: Readings, roundTrips: readonly (KernelTimes | undefined)[] = []) =>
    last.map((reading, index) => {
      const signal = metricsSignal(first[index]!, reading, members[index]?.timeouts)
      return withNamedRoundTrips(signal, peersInReadings(run, verdict, last), roundTrips[index])
    })
  // A member that did not respond and is still down would only cost another timeout.
  const readAgain = (): Promise<Readings> =>
    Promise.all(
      sources.map((source, index) =>
        !first[index]!.ok && verdict.endpoints[index]!.down ? source.initialReading() : source.readAgain(),
      ),
    )

  let [last, signals]: [Readings, readonly Reading<WindowedMetrics>[]] = [first, signalsUpTo(first)]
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
    signals.some((one) => (one.ok ? isSuspicious(one.value) : one.isUnexpected))
  const duringProbe = signalsUpTo(afterProbe)
  const mayHaveSlowDisk = duringProbe.some(
    (one, index) =>
      one.ok &&
      mayHaveBecomeSlow(one.value, valuesOf(duringProbe), readDelayMs(verdict, index, latencies?.[index])),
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
    } while (lengthMs < LONG_WINDOW_MS + SHORT_WINDOW_MS && isInconclusive(verdict, signalsUpTo(last)))
    // Measuring round trips starts a process on each host, and is useless if only a disk is suspected.
    const roundTrips = sources.map(async (source, index) =>
      hasTrouble && last[index]!.ok ? source.roundTrips?.() : undefined,
    )
    signals = signalsUpTo(last, await Promise.all(roundTrips))
  }

  // The first poll reuses the last reading.
  const unused = [last]
  const siteOf = (name: string) => sites.find(({ member }) => member === name)
  const links = await pollUntil(
    async () =>
      withRaftStreamPeers(peersInReadings(run, verdict, unused.pop() ?? (await readAgain())), siteOf),
    areAllLinked,
    {
      // An unhealthy cluster has been waited for already.
      timeoutMs: verdict.healthy ? Math.min(run.inputs.desired.health.timeoutMs, LINK_WAIT_MS) : 0,
      everyMs: LINK_POLL_MS,
      signal: run.signal,
    },
  )
  return { members: signals.map((metrics, index) => ({ ...members[index], metrics })), links }
}

const valuesOf = <Value>(signals: readonly Reading<Value>[]): readonly Value[] =>
  signals.flatMap((signal) => (signal.ok ? [signal.value] : []))

/** Compares a member's probe with the fastest one, and its slowest timed read with the median. */
const readDelayMs = ({ endpoints }: HealthVerdict, index: number, timed: ReadLatency | undefined): number => {
  const { tookMs = 0 } = endpoints[index]!
  const fastestMs = Math.min(...endpoints.map((one) => one.tookMs ?? Infinity))
  return Math.max(
    tookMs - fastestMs,
    timed?.slowestReadMs === undefined ? 0 : timed.slowestReadMs - timed.latencyMs,
  )
}

/** A check that fails anyway is not prolonged. */
const isInconclusive = (
  { healthy }: HealthVerdict,
  signals: readonly Reading<WindowedMetrics>[],
): boolean => {
  const read = valuesOf(signals)
  return healthy && read.some((signal) => needsLongerWindow(signal, read))
}

const metricsSignal = (
  first: Reading<MetricsReading>,
  last: Reading<MetricsReading>,
  knownTimeouts: RaftTimeouts | undefined,
): Reading<WindowedMetrics> => {
  if (!last.ok) return last
  const [before, after] = [first.ok ? first.value : last.value, last.value]
  const timeouts = knownTimeouts ?? DEFAULT_TIMEOUTS
  const texts = before === after ? [after.text] : [before.text, after.text]
  const read = parseVitalMetrics(texts, { now: after.now, ...timeouts })
  if (read === undefined) return noMetrics('they lack the start time of the process')
  const windowMs = after.receivedAt - before.receivedAt
  return { ok: true, value: { ...read, ...timeouts, knowsTimeouts: knownTimeouts !== undefined, windowMs } }
}

type KernelTimes = readonly (number | undefined)[]

/** Labels round-trip times with member names, and drops removed members, which etcd still reports. */
const withNamedRoundTrips = (
  signal: Reading<WindowedMetrics>,
  peers: readonly PeerReport[],
  kernelTimes: KernelTimes = [],
): Reading<WindowedMetrics> => {
  if (!signal.ok) return signal
  const { id, speed } = signal.value
  const roundTrips = peers.flatMap(({ name, memberId }, index) => {
    const nowMs = kernelTimes[index]
    const sinceStart = speed.roundTrips.find(({ to }) => to === memberId)?.sinceStart ?? {
      samples: 0,
      overHeartbeat: 0,
    }
    return memberId === id ? [] : { to: name, ...(nowMs !== undefined && { nowMs }), sinceStart }
  })
  return { ok: true, value: { ...signal.value, speed: { ...speed, roundTrips } } }
}

/**
 * Behind a load balancer, the metrics and the status at one URL can come from different members, and several
 * URLs can lead to one member. So the ID in the metrics takes precedence.
 */
const peersInReadings = (
  run: Run,
  { endpoints, members, healthy }: HealthVerdict,
  readings: Readings,
): readonly PeerReport[] => {
  const isByUrl = run.inputs.desired.endpoints.length > 0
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
