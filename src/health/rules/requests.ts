/** The rules on slow and failed requests, from etcd's metrics. */

import type { Watched } from '../../cluster/status/diagnosis.js'
import { combinedFinding, occursAtLeastEvery, metricsRule, MINUTE_MS, SPAN_TEXT } from '../metrics.js'
import { type HealthRule, memberRule, type RuleInput } from '../rule.js'
import { unavailable } from '../reading.js'
import type { WindowedMetrics } from '../readings.js'
import { withCommas } from '../format.js'
import { slowDiskEvidence } from './slow-disk.js'
import { slowRoundTrips } from './slow-link.js'

interface ErrorRate {
  readonly bad: Watched<number>
  readonly all: Watched<number>
  readonly noun: string
  readonly verb: string
}

const slowApplies = ({ speed }: WindowedMetrics): ErrorRate => ({
  bad: speed.slowApplies,
  all: speed.requests,
  noun: 'requests',
  verb: 'took over 100 ms',
})
const failedProposals = (metrics: WindowedMetrics): ErrorRate => ({
  bad: metrics.failedProposals,
  all: metrics.proposals,
  noun: 'proposals',
  verb: 'failed',
})
const failedCalls = (metrics: WindowedMetrics): ErrorRate => ({
  bad: metrics.failedCalls,
  all: metrics.calls,
  noun: 'requests',
  verb: 'ended with a server error',
})

const MIN_EVENTS = { window: 10, sinceStart: 100 } as const

/** Requests also fail during a restart or an election, so only `diagnose` reports past failures. */
const rateEvidence = (
  { bad, all, noun, verb }: ErrorRate,
  { isDiagnosis }: RuleInput,
): string | undefined => {
  const spans = isDiagnosis ? (['window', 'sinceStart'] as const) : (['window'] as const)
  const span = spans.find((name) => bad[name] >= Math.max(MIN_EVENTS[name], all[name] / 100))
  return (
    span &&
    `${withCommas(bad[span])} of about ${withCommas(Math.max(bad[span], all[span]))} ${noun} ${SPAN_TEXT[span]} ${verb}`
  )
}

/** Checks whether slow or failed requests have been so frequent since the start that they may continue. */
export const hasFrequentFailures = (metrics: WindowedMetrics): boolean =>
  [slowApplies(metrics), failedProposals(metrics), failedCalls(metrics)].some(
    ({ bad, all }) =>
      bad.sinceStart >= Math.max(MIN_EVENTS.window, all.sinceStart / 1000) &&
      occursAtLeastEvery(bad.sinceStart, metrics, MINUTE_MS),
  )

/** True if the window has slow requests, but too few to report. The slower they are, the fewer finish. */
export const hasUnconfirmedSlowness = (metrics: WindowedMetrics): boolean => {
  const { bad, all } = slowApplies(metrics)
  return bad.window >= Math.max(1, all.window / 100) && bad.window < MIN_EVENTS.window
}

const isBehindSlowLinks = (metrics: WindowedMetrics): boolean =>
  metrics.knowsTimeouts && slowRoundTrips(metrics).length >= Math.max(1, metrics.speed.roundTrips.length)

export const FAST_REQUESTS: HealthRule = metricsRule({
  kind: 'slow-requests',
  title: 'Few requests are slow',
  subject: 'slow requests',
  evaluate: (members, input) =>
    combinedFinding(
      // etcd also counts the reads that wait for a slow disk, a slow link or a leader.
      members.filter(
        (member) =>
          slowDiskEvidence(member, input) === undefined &&
          member.reading.role !== 'no leader' &&
          !isBehindSlowLinks(member.reading),
      ),
      ({ reading }) => rateEvidence(slowApplies(reading), input),
      (names) => ({
        severity: 'warning',
        cause: `requests are slow on ${names}, although its disk keeps up`,
        next: 'search its journal for "took too long", which names each request: clients may read large ranges without a limit, the host may lack processor time or memory, or its link to the leader may be slow',
      }),
    ),
})

/** A lagging watcher is usually a problem of its client, so only `diagnose` reports it. */
export const WATCHERS_KEEP_UP: HealthRule = memberRule({
  kind: 'slow-requests',
  title: 'Every watcher keeps up',
  subject: 'slow watchers',
  reading: ({ metrics }, { isDiagnosis }) => (isDiagnosis ? metrics : undefined),
  evaluate: (members) =>
    combinedFinding(
      members,
      ({ reading: { watchers } }) =>
        watchers.behind > 0 &&
        `${withCommas(watchers.behind)} of ${withCommas(Math.max(watchers.all, watchers.behind))} watchers have unsent events`,
      (names) => ({
        severity: 'warning',
        cause: `watchers on ${names} have fallen behind, so their clients act on old data`,
        next: 'find the client that reads its watch events too slowly, and fix or restart it; etcd cancels a watch once its revision is compacted',
      }),
    ),
})

export const PROPOSALS_SUCCEED: HealthRule = metricsRule({
  kind: 'failed-proposals',
  title: 'Few proposals fail',
  subject: 'failed proposals',
  evaluate: (members, input) =>
    combinedFinding(
      members.filter(({ health }) => !health.down),
      ({ reading }) => rateEvidence(failedProposals(reading), input),
      (names) => ({
        severity: 'warning',
        cause: `writes through ${names} time out or are dropped before they are committed`,
        next: 'search the journal for "lost leader" and "slow fdatasync"; if neither appears, give the clients longer timeouts',
      }),
    ),
})

/** These releases export the gRPC counters of only one client listener (etcdserver/api/v3rpc/grpc.go). */
const COUNTS_ONE_LISTENER = /^3\.6\.[0-5]$/

export const REQUESTS_SUCCEED: HealthRule = memberRule({
  kind: 'failed-requests',
  title: 'Few requests fail',
  subject: 'failed requests',
  reading: ({ metrics, health }, input) =>
    metrics?.ok &&
    COUNTS_ONE_LISTENER.test(health.version) &&
    !rateEvidence(failedCalls(metrics.value), input)
      ? unavailable('etcd 3.6.0 to 3.6.5 counts the requests of only one client listener')
      : metrics,
  evaluate: (members, input) =>
    combinedFinding(
      // An outage or an alarm already explains the failures, which then include this check's own requests.
      members.filter(({ health }) => !health.down && input.state.alarms === undefined),
      ({ reading }) => rateEvidence(failedCalls(reading), input),
      (names) => ({
        severity: 'warning',
        cause: `client requests fail on ${names}`,
        next: "look for the errors in the clients' logs; the metric grpc_server_handled_total lists them by method and code",
      }),
    ),
})
