import { describeAlarm } from '../cluster/alarms.js'
import {
  type AlarmEntry,
  type MemberListed,
  type ClusterAnswers,
  type EndpointAnswers,
  type StatusEntry,
  authenticationRefusal,
} from '../cluster/answers.js'
import type { Divergence } from '../cluster/divergence.js'
import type { AtOdds } from '../cluster/raft-members.js'

/** The health and status of one endpoint, as etcd reported them. */
export interface EndpointHealth {
  readonly endpoint: string
  readonly name: string
  /** Lower-case hex without leading zeros; empty if it did not answer. */
  readonly memberId: string
  readonly healthy: boolean
  /** etcdctl's own duration text, e.g. "2.210885ms"; empty if it gave none. */
  readonly took: string
  /** `took` in milliseconds; undefined if etcdctl gave none. */
  readonly tookMs: number | undefined
  readonly isLeader: boolean
  readonly isLearner: boolean
  readonly version: string
  readonly dbSize: number
  /** Bytes; undefined before 3.6. */
  readonly dbSizeQuota?: number | undefined
  readonly raftTerm: string
  readonly raftIndex: string
  readonly alarms: readonly string[]
  /** The reason why it is unhealthy; empty if healthy. */
  readonly error: string
  /** True if it is unhealthy, and not merely for an alarm or a refused login, with which it still runs. */
  readonly down: boolean
}

/**
 * The kind of a health problem, which selects the advice. `down`: an endpoint does not answer, or is
 * unhealthy. `authentication` and `tls`: etcd rejects the client or its connection. `status` and `unread`: an
 * answer is missing. `raft`: a member works with old members.
 */
export type ProblemKind =
  | 'endpoints'
  | 'down'
  | 'authentication'
  | 'tls'
  | 'status'
  | 'unread'
  | 'leader'
  | 'cluster'
  | 'term'
  | 'members'
  | 'alarm'
  | 'latency'
  | 'data'
  | 'raft'

export interface HealthProblem {
  readonly kind: ProblemKind
  /** One sentence without full stop. */
  readonly text: string
}

export const problemsOfKind = (kind: ProblemKind, texts: readonly string[]): readonly HealthProblem[] =>
  texts.map((text) => ({ kind, text }))

export const problemTexts = (problems: readonly HealthProblem[]): readonly string[] =>
  problems.map(({ text }) => text)

/** Something that a health check could not see, usually for lack of rights. */
export interface Unchecked {
  readonly kind:
    | 'client-port'
    | 'cluster'
    | 'members'
    | 'leader'
    | 'quorum'
    | 'alarm'
    | 'status'
    | 'data'
    | 'certificates'
    | 'settings'
    | 'during-run'
  /** What it is, as words that follow "not checked:". */
  readonly text: string
}

/** Returns the IDs of the member that answered at an endpoint and of its cluster; undefined if unknown. */
export const whoAnswered = ({
  status,
  identity,
}: EndpointAnswers): Pick<StatusEntry, 'memberId' | 'clusterId'> | undefined =>
  status.ok ? status.value : identity?.ok ? identity.value : undefined

/** The verdict over the whole cluster: healthy only when every endpoint is and all agree. */
export interface HealthVerdict {
  readonly healthy: boolean
  /** In the order of `hosts` (or `endpoints`). */
  readonly endpoints: readonly EndpointHealth[]
  /** Every reason why the cluster is not healthy; empty when healthy. */
  readonly problems: readonly HealthProblem[]
  /** Remarks that do not make the cluster unhealthy; absent if there are none. */
  readonly notes?: readonly string[]
  /** What the rights of this run did not let it check; absent if there is nothing. */
  readonly unchecked?: readonly Unchecked[]
  readonly clusterId: string
  /** Member ID of the agreed leader; empty if there is none. */
  readonly leader: string
  /** Lowest version any endpoint serves; empty if none answered. */
  readonly version: string
  readonly members: readonly MemberListed[]
  /** Raised alarms; absent if there are none, or they could not be read. */
  readonly alarms?: readonly AlarmEntry[]
  /** Proof that members hold different data; absent if none was found. */
  readonly divergence?: Divergence
  /**
   * Members whose raft is at odds with the member list, now or after their next restart; absent: none is
   * known to be.
   */
  readonly atOdds?: readonly AtOdds[]
  /** The target (X.Y.Z) of `etcdctl downgrade enable`; absent if no downgrade is enabled. */
  readonly downgradeTo?: string
  /** The cluster version (X.Y); absent unless a member runs a later minor. */
  readonly heldAt?: string
}

export interface Agreement {
  /** The one ID that all agree on; empty if they do not, or none answered. */
  readonly clusterId: string
  readonly leader: string
  readonly problems: readonly HealthProblem[]
}

/** Names an endpoint for messages: its URL, after the member's name if that is known. */
export const describeEndpoint = ({ endpoint, name }: { endpoint: string; name: string }): string =>
  name === '' ? endpoint : `${name} (${endpoint})`

/**
 * Checks that all answering endpoints agree on cluster, raft term and a leader that is in the member list,
 * and that the cluster is the expected one, if any. Returns the agreed IDs (else empty) and the problems.
 */
export const checkAgreement = (answers: ClusterAnswers, expectedClusterId: string): Agreement => {
  const seen = answers.endpoints.flatMap((from) =>
    from.status.ok ? [{ from, status: from.status.value }] : [],
  )
  const leaderless = seen.filter(({ status }) => status.leader === '')
  const withLeader = seen.filter(({ status }) => status.leader !== '')
  const leaders = endpointsByValue(withLeader, ({ leader }) => leader)
  const identified = answers.endpoints.flatMap((from) => {
    const status = whoAnswered(from)
    return status ? [{ from, status }] : []
  })
  const clusters = endpointsByValue(identified, ({ clusterId }) => clusterId)
  const terms = endpointsByValue(seen, ({ raftTerm }) => raftTerm)
  const clusterId =
    agreedValue(clusters) ??
    (clusters.size === 0 && answers.members.ok ? answers.members.value.clusterId : '')
  const leader = leaderless.length === 0 ? (agreedValue(leaders) ?? '') : ''
  return {
    clusterId,
    leader,
    problems: [
      ...problemsOfKind(
        'leader',
        leaderless.map(({ from }) => `${describeEndpoint(from)} sees no leader`),
      ),
      ...problemsOfKind('cluster', disagreementProblems('do not belong to one cluster', clusters)),
      // Each cluster has a leader and a term of its own.
      ...(clusters.size > 1
        ? []
        : problemsOfKind('leader', disagreementProblems('do not agree on a leader', leaders))),
      ...(clusters.size > 1
        ? []
        : problemsOfKind('term', disagreementProblems('disagree on the raft term', terms))),
      ...problemsOfKind('leader', unlistedLeaderProblems(leader, answers)),
      ...problemsOfKind('cluster', wrongClusterProblems(clusterId, clusters.size, expectedClusterId)),
    ],
  }
}

/** Returns a sentence for each alarm that names who raised it; none if the alarms are unknown. */
export const alarmProblems = ({ alarms }: ClusterAnswers, listed: readonly MemberListed[]): string[] =>
  alarms.ok
    ? alarms.value.map((entry) => `${describeAlarmRaiser(entry, listed)} has raised ${describeAlarm(entry)}`)
    : []

/** Returns a sentence for each endpoint whose health check took longer than the limit. */
export const latencyProblems = (
  endpoints: readonly EndpointHealth[],
  limitMs: number | undefined,
): string[] =>
  endpoints.flatMap((endpoint) =>
    limitMs !== undefined && endpoint.tookMs !== undefined && endpoint.tookMs > limitMs
      ? [`${describeEndpoint(endpoint)} took ${endpoint.took}, longer than the limit of ${limitMs}ms`]
      : [],
  )

/**
 * Maps each value that `pick` reads from a status to the endpoints that reported it, named as in messages.
 */
const endpointsByValue = <Status>(
  seen: readonly { readonly from: EndpointAnswers; readonly status: Status }[],
  pick: (status: Status) => string,
): Map<string, string[]> => {
  const values = new Map<string, string[]>()
  for (const { from, status } of seen) {
    const value = pick(status)
    values.set(value, [...(values.get(value) ?? []), describeEndpoint(from)])
  }
  return values
}

/** Returns the value that all endpoints reported, or undefined unless there is exactly one. */
const agreedValue = (values: Map<string, string[]>): string | undefined =>
  values.size === 1 ? [...values.keys()][0] : undefined

/**
 * Returns the sentence "the endpoints `what` (...)", which lists who reported which value, or none if all
 * agree.
 */
const disagreementProblems = (what: string, values: Map<string, string[]>): string[] => {
  if (values.size < 2) return []
  const sides = [...values].map(([value, endpoints]) => `${endpoints.join(', ')}: ${value || 'none'}`)
  return [`the endpoints ${what} (${sides.join('; ')})`]
}

/** Returns a sentence if the agreed leader is missing from the member list. */
const unlistedLeaderProblems = (leader: string, { members }: ClusterAnswers): string[] =>
  leader !== '' && members.ok && !members.value.members.some(({ id }) => id === leader)
    ? [`the leader ${leader} is not in the member list`]
    : []

/**
 * Returns a sentence if the cluster ID is not the expected one. Returns none if `expected` is empty, or if no
 * endpoint answered, which is reported elsewhere.
 */
const wrongClusterProblems = (clusterId: string, clusterCount: number, expected: string): string[] =>
  expected === '' || (clusterId === '' && clusterCount === 0) || clusterId === expected
    ? []
    : [`this is cluster ${clusterId || 'unclear'}, expected cluster ${expected}`]

/** Names the member that raised an alarm, or "the cluster" if the alarm has none. */
const describeAlarmRaiser = ({ memberId }: AlarmEntry, listed: readonly MemberListed[]): string =>
  memberId === '' ? 'the cluster' : `member ${listed.find(({ id }) => id === memberId)?.name || memberId}`

/** TLS errors of Go (crypto/tls, crypto/x509), and the kernel's error when etcd aborts a handshake. */
const TLS_ERROR = /(?:tls|x509): |connection reset by peer/

/** Classifies an error of etcd or etcdctl as `authentication` or `tls`, or else returns `otherwise`. */
export const problemKindOfError = (message: string, otherwise: ProblemKind): ProblemKind => {
  if (authenticationRefusal(message) !== undefined) return 'authentication'
  return TLS_ERROR.test(message) ? 'tls' : otherwise
}
