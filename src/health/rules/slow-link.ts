import { roundTripLimitMs } from '../../cluster/status/diagnosis.js'
import { type CheckedMember, type HealthRule, memberRule } from '../rule.js'
import type { WindowedMetrics } from '../readings.js'
import { shortMs } from '../format.js'

/**
 * Returns a member's slow round trips to its peers. Uses the kernel's current round trip time, or else the
 * median of etcd's probes. That median is the upper bound of a histogram bucket, and each bucket is twice the
 * previous one, so half of it is the lower bound.
 */
export const slowRoundTrips = (
  metrics: WindowedMetrics,
): readonly { readonly to: string; readonly ms: number }[] =>
  metrics.speed.roundTrips
    .map(({ to, nowMs: kernelMs, sinceStart }) => ({ to, ms: kernelMs ?? (sinceStart.medianMs ?? 0) / 2 }))
    .filter(({ ms }) => ms > roundTripLimitMs(metrics))

export const FAST_LINKS: HealthRule = memberRule({
  kind: 'slow-link',
  title: 'The network is fast enough for the election timeout',
  subject: 'network speed',
  // A cluster across regions may be tuned for long round trips, so etcd's default timeouts cannot be assumed.
  // `knowsTimeouts` is true if the real ones were read from the member's settings and added to its metrics.
  reading: ({ metrics, settingRisks }): CheckedMember['metrics'] => {
    if (!metrics?.ok || metrics.value.knowsTimeouts) return metrics
    // Report the rule as not checked. If reading the settings failed, `settingRisks` has the reason.
    return settingRisks?.ok === false
      ? settingRisks
      : { ok: false, reason: 'the election timeout is unknown' }
  },
  evaluate: (members) => {
    const links = members.flatMap(({ name, reading }) =>
      slowRoundTrips(reading).map((trip) => ({ from: name, metrics: reading, ...trip })),
    )
    if (links.length === 0) return []
    const { metrics } = links[0]!
    const linkEnds = [...new Set(links.flatMap(({ from, to }) => [from, to]))]
    const inAllLinks = linkEnds.filter((name) => links.every(({ from, to }) => from === name || to === name))
    // etcd wants a heartbeat of about one round trip, and accepts an election timeout of 50 s at most.
    const heartbeatMs = Math.min(5000, 100 * Math.ceil(Math.max(...links.map(({ ms }) => ms)) / 100))
    return [
      {
        severity: 'warning',
        members: inAllLinks.length === 1 ? inAllLinks : linkEnds,
        cause: `the network ${inAllLinks.length === 1 ? `to ${inAllLinks[0]}` : `between ${linkEnds.join(', ')}`} is too slow for this cluster's timeouts`,
        evidence: `a round trip takes ${links.map(({ from, to, ms }) => `${shortMs(ms)} from ${from} to ${to}`).join(', ')}; an election timeout of ${metrics.electionMs} ms allows ${shortMs(roundTripLimitMs(metrics))}`,
        next: `look for other traffic on that link; if it is the distance, deploy with the lines --heartbeat-interval=${heartbeatMs} and --election-timeout=${10 * heartbeatMs} in etcd-args`,
      },
    ]
  },
})
