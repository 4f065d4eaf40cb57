/** The result of a health check (its "verdict"), with the state that the members reported. */
import { groupBy } from '../cluster/group-by.js'
import type { AlarmEntry, MemberListed, EndpointAnswers, StatusEntry } from '../cluster/status/answers.js'
import type { Divergence } from '../cluster/status/divergence.js'
import type { RaftMismatch } from '../cluster/status/raft-members.js'
import type { Cause } from '../failure.js'
import { type HealthFinding, type ReportedFinding, type Symptom, withoutUnreportedFields } from './finding.js'
import type { HealthKind } from './kind.js'

/**
 * `reads`: the median of several linearizable reads on an open connection. `batch`: their mean, with a share
 * of the path from the runner, because the responses arrived together. `etcdctl`: one read on a new
 * connection. `request`: a request from the runner, with its path. `timeout`: the time until the check
 * failed.
 */
export type LatencyMethod = 'reads' | 'batch' | 'etcdctl' | 'request' | 'timeout'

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
  /** The read latency in milliseconds; absent without `tookMs`. */
  readonly latencyMs?: number | undefined
  readonly latencyMethod?: LatencyMethod | undefined
  /** The slowest read that was timed in any attempt; absent if none was served. */
  readonly slowestReadMs?: number | undefined
  readonly isLeader: boolean
  readonly isLearner: boolean
  readonly version: string
  readonly dbSize: number
  /** Bytes; undefined before 3.6, unless the metrics were read. */
  readonly dbSizeQuota?: number | undefined
  readonly raftTerm: string
  readonly raftIndex: string
  readonly alarms: readonly string[]
  /** The reason why it is unhealthy; empty if healthy. */
  readonly error: string
  /** True if it is unhealthy, and not merely for an alarm or a refused login, with which it still runs. */
  readonly down: boolean
}

/** A finding with the severity `error`, as the failure and the report list it. */
export interface HealthProblem extends Cause {
  readonly kind: HealthKind
  /** One sentence without full stop. */
  readonly text: string
  readonly symptom?: Symptom
}

export const problemTexts = (problems: readonly HealthProblem[]): readonly string[] =>
  problems.map(({ text }) => text)

/** Something that a health check could not see, usually for lack of permissions. */
export interface Unchecked {
  /** The `kind` of a rule, or a part of one, such as `client-port`. */
  readonly kind: string
  /** What it is, as words that follow "not checked:". */
  readonly text: string
  /** The two parts of `text`, so that items with the same reason can share a line. */
  readonly subject?: string
  readonly reason?: string
  /** The members that lack the reading; absent if it is one of the whole cluster. */
  readonly members?: readonly string[]
  /** A read has failed that should work. */
  readonly isUnexpected?: true
}

/** Returns the IDs of the member that answered at an endpoint and of its cluster; undefined if unknown. */
export const responderIds = ({
  status,
  listInsteadOfStatus,
}: EndpointAnswers): Pick<StatusEntry, 'memberId' | 'clusterId'> | undefined =>
  status.ok ? status.value : listInsteadOfStatus?.ok ? listInsteadOfStatus.value : undefined

export const describeEndpoint = ({ endpoint, name }: { endpoint: string; name: string }): string =>
  name === '' ? endpoint : `${name} (${endpoint})`

/** What the members report about themselves and their cluster. */
export interface ReportedState {
  /** In the order of `hosts` (or `endpoints`). */
  readonly endpoints: readonly EndpointHealth[]
  /** Empty unless all agree. */
  readonly clusterId: string
  /** Member ID of the agreed leader; empty if there is none. */
  readonly leader: string
  /** Lowest version any endpoint serves; empty if none answered. */
  readonly version: string
  readonly members: readonly MemberListed[]
  /** Raised alarms; absent if there are none, or they could not be read. */
  readonly alarms?: readonly AlarmEntry[]
  /** The target (X.Y.Z) of `etcdctl downgrade enable`; absent if no downgrade is enabled. */
  readonly downgradeTo?: string
  /** The cluster version (X.Y); absent unless a member runs a later minor. */
  readonly heldAt?: string
}

export interface RuleResult {
  readonly kind: string
  readonly title: string
  readonly result: 'passed' | 'warning' | 'error' | 'not checked'
}

export interface HealthVerdict extends ReportedState, RulesVerdict {
  readonly findings: readonly HealthFinding[]
  /** The time from the start of the check to the end of its last failed attempt. */
  readonly waitedMs?: number
}

/** Checks whether an endpoint belongs to a different cluster than the majority. It may still be `healthy`. */
export const isInOtherCluster = ({ findings }: HealthVerdict, { name, endpoint }: EndpointHealth): boolean =>
  findings.some(
    ({ kind, members }) => kind === 'cluster' && (members.includes(name) || members.includes(endpoint)),
  )

export const reportedVerdict = (verdict: HealthVerdict): HealthVerdict => ({
  ...verdict,
  findings: verdict.findings.map(withoutUnreportedFields),
})

/** The result of all health rules. */
export interface RulesVerdict {
  readonly healthy: boolean
  /** Every reason why the cluster is not healthy; empty when healthy. */
  readonly problems: readonly HealthProblem[]
  readonly findings: readonly ReportedFinding[]
  readonly rules: readonly RuleResult[]
  /** Remarks that are not findings; absent if there are none. */
  readonly notes?: readonly string[]
  /** What this run could not check; absent if there is nothing. */
  readonly unchecked?: readonly Unchecked[]
  /** Evidence that members hold different data; absent if none was found. */
  readonly divergence?: Divergence
  /** Members whose raft differs from the member list, now or after a restart; absent if none is known. */
  readonly atOdds?: readonly RaftMismatch[]
}

/** Lists what was not checked, with one item for all rules that share a reason. */
export const uncheckedItems = ({ unchecked = [] }: Pick<HealthVerdict, 'unchecked'>): readonly string[] =>
  groupBy(unchecked, ({ reason, text }) => reason ?? text).map((group) =>
    group[0].reason === undefined
      ? group[0].text
      : `${group.map(({ subject }) => subject).join('; ')} (${group[0].reason})`,
  )
