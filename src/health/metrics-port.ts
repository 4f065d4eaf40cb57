/** The health of a cluster as far as its members' metrics ports show it, which takes no rights at all. */
import { describeAlarm } from '../cluster/alarms.js'
import type { AlarmEntry, Answer } from '../cluster/answers.js'
import { lowestVersion, minorIfBelow } from '../cluster/version.js'
import {
  describeEndpoint,
  type EndpointHealth,
  type HealthProblem,
  type HealthVerdict,
  latencyProblems,
  problemsOfKind,
  type Unchecked,
} from './verdict.js'

/** What a member says about itself at its metrics port. IDs are lower-case hex without leading zeros. */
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
  /** Milliseconds, the way from the runner included. */
  readonly tookMs: number
  /** The first alarm of the cluster; empty if there is none, and undefined if this release does not tell. */
  readonly alarm: string | undefined
}

/** The answers of one member's metrics port. */
export interface MetricsAnswers {
  readonly name: string
  /** The port's URL and its host, for people. */
  readonly endpoint: string
  readonly report: Answer<SelfReport>
  /** Undefined without a report, and for a release that has no harmless check. */
  readonly check: SelfCheck | undefined
}

/** The reasons why a member's metrics port cannot be asked. They say nothing about the member. */
export const NO_FORWARDING = 'sshd does not let this login forward to the metrics port'
export const NO_SESSION = 'its host cannot be reached over SSH'
export const NO_LISTENER = 'nothing listens there, nor on any other host'

/** Checks whether an endpoint's error is one of those. */
export const isUnasked = (error: string): boolean => [NO_FORWARDING, NO_SESSION, NO_LISTENER].includes(error)

/** The reason for a member whose metrics port is closed. */
export const NOBODY_LISTENS = 'nothing listens there'

/** What no metrics port shows. */
const NEVER_SHOWN: readonly Unchecked[] = [
  { kind: 'client-port', text: 'whether clients can connect: the client port and its TLS' },
  { kind: 'certificates', text: 'when the certificates expire' },
  { kind: 'cluster', text: 'the ID of the cluster' },
  { kind: 'members', text: 'the member list, and so a member that is down and is not in hosts' },
  { kind: 'data', text: 'whether the members hold the same data' },
  { kind: 'settings', text: 'insecure or risky settings of the members' },
]

/**
 * Judges a cluster by its members' metrics ports. Each must answer as a voter of its own, see a leader and
 * serve a read. Exactly one must lead, none may be connected to a stranger, and there must be no alarm.
 */
export const judgeByMetrics = (
  members: readonly MetricsAnswers[],
  maxLatencyMs: number | undefined,
): HealthVerdict => {
  // Most other tools set up no metrics port, and that looks the same as a cluster that is stopped.
  const isMute = members.every(({ report }) => !report.ok && report.reason === NOBODY_LISTENS)
  const endpoints = members.map((member) =>
    endpointFromMetrics(isMute ? { ...member, report: { ok: false, reason: NO_LISTENER } } : member),
  )
  const leaders = endpoints.filter(({ isLeader }) => isLeader)
  // The metrics port does not say which member has raised an alarm.
  const alarms = [...new Set(members.flatMap(({ check }) => check?.alarm || []))].map(
    (alarm): AlarmEntry => ({ memberId: '', alarm }),
  )
  const problems = [
    ...problemsOfKind(
      'down',
      endpoints.flatMap((one) =>
        one.down
          ? `${describeEndpoint(one)} ${isUnasked(one.error) ? 'cannot be judged' : 'is unhealthy'}: ${one.error}`
          : [],
      ),
    ),
    ...leadershipProblems(endpoints),
    ...problemsOfKind('members', reportedMemberProblems(members)),
    ...problemsOfKind(
      'alarm',
      alarms.map((entry) => `the cluster has raised ${describeAlarm(entry)}`),
    ),
    ...problemsOfKind('latency', latencyProblems(endpoints, maxLatencyMs)),
  ]
  const [heldAt] = members.flatMap(({ report }) =>
    report.ok ? (minorIfBelow(report.value.clusterVersion ?? '', report.value.version) ?? []) : [],
  )
  return {
    healthy: problems.length === 0,
    endpoints,
    problems,
    unchecked: [...uncheckedInOldReleases(members), ...NEVER_SHOWN],
    clusterId: '',
    leader: leaders.length === 1 ? leaders[0]!.memberId : '',
    version: lowestVersion(endpoints.map(({ version }) => version)),
    members: [],
    ...(alarms.length > 0 && { alarms }),
    ...(heldAt && { heldAt }),
  }
}

/** Converts the answers of a metrics port to the member's row of the verdict. */
const endpointFromMetrics = ({ name, endpoint, report, check }: MetricsAnswers): EndpointHealth => {
  const self = report.ok ? report.value : undefined
  const fault = report.ok
    ? report.value.hasLeader
      ? (check?.error ?? '')
      : 'it sees no leader'
    : report.reason
  const error = fault || (check?.alarm ? `Active Alarm(s): ${check.alarm}` : '')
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
    down: fault !== '',
  }
}

/** Returns a problem if several members lead, or if none does although all serve. */
const leadershipProblems = (endpoints: readonly EndpointHealth[]): readonly HealthProblem[] => {
  const leaders = endpoints.filter(({ isLeader }) => isLeader).map(({ name }) => name)
  if (leaders.length > 1)
    return problemsOfKind('leader', [
      `${leaders.join(' and ')} each lead, so they may be of different clusters`,
    ])
  const isElsewhere = leaders.length === 0 && !endpoints.some(({ down }) => down)
  return problemsOfKind('leader', isElsewhere ? ['the leader is none of the members in hosts'] : [])
}

/** Returns a sentence for each learner, each member that answers twice, and each that `hosts` lacks. */
const reportedMemberProblems = (members: readonly MetricsAnswers[]): readonly string[] => {
  const seen = members.flatMap(({ name, report }) => (report.ok ? { name, ...report.value } : []))
  const nameOf = (id: string): string | undefined => seen.find(({ memberId }) => memberId === id)?.name
  // The ID of a member that does not answer is unknown, so it would pass for a stranger.
  const peers = seen.length === members.length ? seen.flatMap((one) => one.peers) : []
  return [
    ...seen.flatMap(({ name, isLearner }) => (isLearner ? `member ${name} is a learner, not a voter` : [])),
    ...seen.flatMap(({ name, memberId }) =>
      nameOf(memberId) === name ? [] : `${nameOf(memberId)} and ${name} are the same member, ${memberId}`,
    ),
    ...[...new Set(peers)].flatMap((id) =>
      nameOf(id) === undefined ? `the member ${id} is connected to the others, but is not in hosts` : [],
    ),
  ]
}

/** Lists what the members that answered cannot show because their release is too old. */
const uncheckedInOldReleases = (members: readonly MetricsAnswers[]): readonly Unchecked[] => {
  const answering = members.filter(({ report }) => report.ok)
  const unread = answering.filter(({ check }) => check === undefined).map(({ name }) => name)
  const quorum: Unchecked = {
    kind: 'quorum',
    text: `a read through ${unread.join(', ')}: before etcd 3.4.29 the metrics port only shows that there is a leader`,
  }
  const alarm: Unchecked = { kind: 'alarm', text: 'alarms, which the metrics port shows since etcd 3.5' }
  const knowsNoAlarms = answering.every(({ check }) => check?.alarm === undefined)
  return [...(unread.length > 0 ? [quorum] : []), ...(answering.length > 0 && knowsNoAlarms ? [alarm] : [])]
}
