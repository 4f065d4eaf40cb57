/** The state of a cluster as its members' metrics ports show it. Reading them needs no permissions. */
import type { AlarmEntry, Answer } from '../cluster/status/answers.js'
import { lowestVersion, minorIfBelow } from '../cluster/version.js'
import type { EndpointHealth, ReportedState } from './verdict.js'

/** What a member reports about itself at its metrics port. IDs are lower-case hex without leading zeros. */
export interface SelfReport {
  readonly memberId: string
  readonly version: string
  /** X.Y.0; undefined if it reports none. */
  readonly clusterVersion?: string | undefined
  readonly hasLeader: boolean
  readonly isLeader: boolean
  readonly isLearner: boolean
  /** Bytes. */
  readonly dbSize: number
  /** Bytes; undefined if it reports none. */
  readonly dbSizeQuota: number | undefined
  /** The IDs of the members to which it has a live connection. */
  readonly peers: readonly string[]
}

/** The result of a member's own health check, which reads through the leader. */
export interface SelfCheck {
  /** Why the read failed; empty if it succeeded, or was not tried because of an alarm. */
  readonly error: string
  /** Includes the round trip from the runner. */
  readonly tookMs: number
  /** The cluster's first alarm. Empty if there is none, and undefined if this release does not report it. */
  readonly alarm: string | undefined
}

/** The answers of one member's metrics port. */
export interface MetricsAnswers {
  readonly name: string
  /** The port's URL and its host, for display. */
  readonly endpoint: string
  readonly report: Answer<SelfReport>
  /** Undefined if there is no report, or if this release has no check without side effects. */
  readonly check: SelfCheck | undefined
}

/** The reasons why a metrics port cannot be queried. None of them implies that the member is down. */
export const NO_FORWARDING = 'sshd does not let this login forward to the metrics port'
export const NO_SESSION = 'its host cannot be reached over SSH'
export const NO_METRICS_PORTS = 'nothing listens there, nor on any other host'

export const isPortInaccessible = (error: string): boolean =>
  [NO_FORWARDING, NO_SESSION, NO_METRICS_PORTS].includes(error)

/**
 * Checks whether the members with an inaccessible metrics port must be down. That is the case if other
 * members answer, and are connected only to each other.
 */
export const mustInaccessibleBeDown = (members: readonly MetricsAnswers[]): boolean => {
  const reports = members.flatMap(({ report }) => (report.ok ? report.value : []))
  const ids = reports.map(({ memberId }) => memberId)
  return reports.length > 0 && reports.every(({ peers }) => peers.every((id) => ids.includes(id)))
}

export const METRICS_PORT_CLOSED = 'nothing listens there'

export const stateFromMetricsPorts = (members: readonly MetricsAnswers[]): ReportedState => {
  // Most other tools configure no metrics port, which is indistinguishable from a stopped cluster.
  const areAllClosed = members.every(({ report }) => !report.ok && report.reason === METRICS_PORT_CLOSED)
  const endpoints = members.map((member) =>
    endpointFromMetrics(
      areAllClosed ? { ...member, report: { ok: false, reason: NO_METRICS_PORTS } } : member,
    ),
  )
  const leaders = endpoints.filter(({ isLeader }) => isLeader)
  // The metrics port does not say which member has raised an alarm.
  const alarms = [...new Set(members.flatMap(({ check }) => check?.alarm || []))].map(
    (alarm): AlarmEntry => ({ memberId: '', alarm }),
  )
  // The cluster version (X.Y), if it is still below the minor version of a member's binary.
  const [heldAt] = members.flatMap(({ report }) =>
    report.ok ? (minorIfBelow(report.value.clusterVersion ?? '', report.value.version) ?? []) : [],
  )
  return {
    endpoints,
    clusterId: '',
    leader: leaders.length === 1 ? leaders[0]!.memberId : '',
    version: lowestVersion(endpoints.map(({ version }) => version)),
    members: [],
    ...(alarms.length > 0 && { alarms }),
    ...(heldAt && { heldAt }),
  }
}

const endpointFromMetrics = ({ name, endpoint, report, check }: MetricsAnswers): EndpointHealth => {
  const self = report.ok ? report.value : undefined
  const downReason = report.ok
    ? report.value.hasLeader
      ? (check?.error ?? '')
      : 'it sees no leader'
    : report.reason
  const error = downReason || (check?.alarm ? `Active Alarm(s): ${check.alarm}` : '')
  return {
    endpoint,
    name,
    memberId: self?.memberId ?? '',
    healthy: error === '',
    took: check ? `${check.tookMs}ms` : '',
    tookMs: check?.tookMs,
    isLeader: self?.isLeader ?? false,
    isLearner: self?.isLearner ?? false,
    version: self?.version ?? '',
    dbSize: self?.dbSize ?? 0,
    dbSizeQuota: self?.dbSizeQuota,
    raftTerm: '',
    raftIndex: '',
    alarms: [],
    error,
    down: downReason !== '',
  }
}
