import {
  type AlarmEntry,
  type MemberListed,
  type ClusterAnswers,
  type EndpointAnswers,
  type StatusEntry,
  authenticationRefusal,
} from './answers.js'
import { type Divergence, DIVERGED_NEXT } from './divergence.js'
import type { AtOdds } from './raft-members.js'

/** One endpoint as it answered, in etcd's words. */
export interface EndpointHealth {
  readonly endpoint: string
  readonly name: string
  /** Lower-case hex without leading zeros; empty where it did not answer. */
  readonly memberId: string
  readonly healthy: boolean
  /** etcdctl's own duration text, e.g. "2.210885ms"; empty where it gave none. */
  readonly took: string
  /** The same in milliseconds; undefined where it gave none. */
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
  /** Why it is unhealthy; empty where healthy. */
  readonly error: string
  /** It is unhealthy for another reason than an alarm: whoever raised one, or suffers from it, runs well itself. */
  readonly down: boolean
}

/**
 * What a cluster is sick of, by which advice is chosen. `down`: an endpoint does not answer, or not well; `authentication` and `tls`: etcd
 * refuses who asks, or its connection; `status` and `unread`: something is not told; `raft`: a member works with old members.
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

/** The same kind for each. */
export const problemsOf = (kind: ProblemKind, texts: readonly string[]): readonly HealthProblem[] =>
  texts.map((text) => ({ kind, text }))

/** What people read of them. */
export const textsOf = (problems: readonly HealthProblem[]): readonly string[] =>
  problems.map(({ text }) => text)

/** The verdict over the whole cluster: healthy only when every endpoint is and all agree. */
export interface HealthVerdict {
  readonly healthy: boolean
  /** In the order of `hosts` (or `endpoints`). */
  readonly endpoints: readonly EndpointHealth[]
  /** Every reason why the cluster is not healthy; empty when healthy. */
  readonly problems: readonly HealthProblem[]
  /** What is worth a word but makes nothing unhealthy; absent where there is nothing. */
  readonly notes?: readonly string[]
  readonly clusterId: string
  /** Member id of the agreed leader; empty where there is none. */
  readonly leader: string
  /** Lowest version any endpoint serves; empty where none answered. */
  readonly version: string
  readonly members: readonly MemberListed[]
  /** Absent where none is raised, or none can be told. */
  readonly alarms?: readonly AlarmEntry[]
  /** Its members hold different data; absent where that is not known. */
  readonly divergence?: Divergence
  /** Members whose raft is at odds with the member list, now or after their next restart; absent: none is known to be. */
  readonly atOdds?: readonly AtOdds[]
  /** X.Y.Z that the cluster was told to go back to (`etcdctl downgrade enable`); absent: it was not. */
  readonly downgradeTo?: string
}

interface AlarmWords {
  /** What it means, a clause. */
  readonly meaning: string
  /** The same where it names no member. */
  readonly ofNobody?: string
  /** What to do, a clause, in the order that works. */
  readonly next: string
}

/** As tried on real clusters; any other order is refused, or raises the alarm anew with the next write. */
const WORDS: Readonly<Record<string, AlarmWords>> = {
  NOSPACE: {
    meaning: 'its database has reached the quota and the cluster accepts no writes',
    next:
      'run operation: defrag with recover-space: true, which compacts, defragments every member and disarms the alarm; or, if keys must be deleted, ' +
      'use etcdctl on one member, in this order: delete what is not needed (deletes still work), compact to the revision that endpoint status shows, ' +
      'defrag every member, one after the other, the leader last, then alarm disarm; if nothing can be deleted, stop the clients that write, run ' +
      'alarm disarm and deploy with a larger --quota-backend-bytes in etcd-args',
  },
  CORRUPT: {
    meaning: 'its data differs from that of the other members',
    ofNobody: 'the data of its members differs, and etcd does not know which copy is right',
    next: DIVERGED_NEXT,
  },
}

/** What an alarm means; empty for one that is not known. */
export const alarmMeaning = ({ alarm, memberId }: AlarmEntry): string => {
  const { meaning = '', ofNobody = meaning } = WORDS[alarm] ?? {}
  return memberId === '' ? ofNobody : meaning
}

/** "the alarm CORRUPT: its data differs from ...". */
export const describeAlarm = (entry: AlarmEntry): string =>
  [`the alarm ${entry.alarm}`, alarmMeaning(entry)].filter(Boolean).join(': ')

/** What to do about an alarm. */
export const alarmAdvice = (alarm: string): string =>
  WORDS[alarm]?.next ??
  'look at the journal of that member, and run etcdctl alarm disarm once the cause is gone'

/**
 * Alarms in what members complain of in their status: `memberID:11417610130673999598 alarm:NOSPACE`; protobuf's text form, whose blanks
 * are not fixed (server/etcdserver/api/v3rpc/maintenance.go Status). Every member tells those of all: each of them once, ordered. A check for
 * corruption that knows of no culprit names member 0 (server/etcdserver/corrupt.go, 3.4.23, 3.5.7), which that form leaves out: `alarm:CORRUPT`.
 */
export const alarmsOf = (errors: readonly string[]): readonly AlarmEntry[] => [
  ...new Map(
    errors
      .flatMap(alarmIn)
      .map((entry) => [`${entry.memberId} ${entry.alarm}`, entry] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  ).values(),
]

/** One whose kind protobuf does not know has its number. */
const alarmIn = (text: string): readonly AlarmEntry[] => {
  const alarm = /\balarm:\s{0,4}([A-Za-z]\w{0,63}|\d{1,9})/.exec(text)?.[1]
  const id = /\bmemberID:\s{0,4}(\d{1,20})/.exec(text)?.[1]
  if (alarm === undefined || alarm === 'NONE') return []
  const memberId = id === undefined || /^0+$/.test(id) ? '' : BigInt(id).toString(16)
  return [{ memberId, alarm: /^\d/.test(alarm) ? `alarm ${alarm}` : alarm }]
}

export interface Agreement {
  /** The one id that all agree on; empty where they do not, or none answered. */
  readonly clusterId: string
  readonly leader: string
  readonly problems: readonly HealthProblem[]
}

/** How sentences name an endpoint: its URL, with the member's name where the URL does not tell it. */
export const describeEndpoint = ({ endpoint, name }: { endpoint: string; name: string }): string =>
  name === '' ? endpoint : `${name} (${endpoint})`

/** Do all endpoints that answered see one leader, one cluster and one raft term, and the expected cluster at that? */
export const agreementOf = (answers: ClusterAnswers, expectedClusterId: string): Agreement => {
  const seen = answers.endpoints.flatMap((from) =>
    from.status.ok ? [{ from, status: from.status.value }] : [],
  )
  const without = seen.filter(({ status }) => status.leader === '')
  const led = seen.filter(({ status }) => status.leader !== '')
  const leaders = valuesOf(led, ({ leader }) => leader)
  const clusters = valuesOf(seen, ({ clusterId }) => clusterId)
  const terms = valuesOf(seen, ({ raftTerm }) => raftTerm)
  const clusterId =
    single(clusters) ?? (seen.length === 0 && answers.members.ok ? answers.members.value.clusterId : '')
  const leader = without.length === 0 ? (single(leaders) ?? '') : ''
  return {
    clusterId,
    leader,
    problems: [
      ...problemsOf(
        'leader',
        without.map(({ from }) => `${describeEndpoint(from)} sees no leader`),
      ),
      ...problemsOf('cluster', disagreement('do not belong to one cluster', clusters)),
      // Each cluster has a leader and a term of its own.
      ...(clusters.size > 1 ? [] : problemsOf('leader', disagreement('do not agree on a leader', leaders))),
      ...(clusters.size > 1 ? [] : problemsOf('term', disagreement('disagree on the raft term', terms))),
      ...problemsOf('leader', unlistedLeader(leader, answers)),
      ...problemsOf('cluster', wrongCluster(clusterId, clusters.size, expectedClusterId)),
    ],
  }
}

/** Alarms by the member that raised them. */
export const alarmProblems = ({ alarms }: ClusterAnswers, listed: readonly MemberListed[]): string[] =>
  alarms.ok
    ? alarms.value.map((entry) => `${raiserOf(entry, listed)} has raised ${describeAlarm(entry)}`)
    : []

export const latencyProblems = (
  endpoints: readonly EndpointHealth[],
  limitMs: number | undefined,
): string[] =>
  endpoints.flatMap((endpoint) =>
    limitMs !== undefined && endpoint.tookMs !== undefined && endpoint.tookMs > limitMs
      ? [`${describeEndpoint(endpoint)} took ${endpoint.took}, longer than the limit of ${limitMs}ms`]
      : [],
  )

type Seen = { readonly from: EndpointAnswers; readonly status: StatusEntry }

/** Each value with the endpoints that gave it. */
const valuesOf = (seen: readonly Seen[], pick: (status: StatusEntry) => string): Map<string, string[]> => {
  const values = new Map<string, string[]>()
  for (const { from, status } of seen) {
    const value = pick(status)
    values.set(value, [...(values.get(value) ?? []), describeEndpoint(from)])
  }
  return values
}

const single = (values: Map<string, string[]>): string | undefined =>
  values.size === 1 ? [...values.keys()][0] : undefined

const disagreement = (what: string, values: Map<string, string[]>): string[] => {
  if (values.size < 2) return []
  const sides = [...values].map(([value, endpoints]) => `${endpoints.join(', ')}: ${value || 'none'}`)
  return [`the endpoints ${what} (${sides.join('; ')})`]
}

const unlistedLeader = (leader: string, { members }: ClusterAnswers): string[] =>
  leader !== '' && members.ok && !members.value.members.some(({ id }) => id === leader)
    ? [`the leader ${leader} is not in the member list`]
    : []

/** Silent where nothing answered: that is said already, and says nothing about which cluster it is. */
const wrongCluster = (clusterId: string, differing: number, expected: string): string[] =>
  expected === '' || (clusterId === '' && differing === 0) || clusterId === expected
    ? []
    : [`this is cluster ${clusterId || 'unclear'}, expected cluster ${expected}`]

const raiserOf = ({ memberId }: AlarmEntry, listed: readonly MemberListed[]): string =>
  memberId === '' ? 'the cluster' : `member ${listed.find(({ id }) => id === memberId)?.name || memberId}`

/** As Go says it, and etcdctl after it (crypto/tls, crypto/x509); the kernel, where etcd ends a handshake at once. */
const OF_TLS = /(?:tls|x509): |connection reset by peer/

/** What an answer of etcd or etcdctl that is no good complains of; `otherwise` where its words tell nothing more. */
export const kindOfAnswer = (said: string, otherwise: ProblemKind): ProblemKind => {
  if (authenticationRefusal(said) !== undefined) return 'authentication'
  return OF_TLS.test(said) ? 'tls' : otherwise
}
