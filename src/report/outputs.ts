import { ageAt } from '../cluster/data/snapshots.js'
import { isPlanOnly, checksHealth } from '../cluster/operations.js'
import { failureText } from '../failure.js'
import { findingMessage, type ReportedFinding } from '../health/finding.js'
import type { HealthVerdict } from '../health/verdict.js'
import { planKind } from '../plan/plan-kind.js'
import { planJson } from './json.js'
import type { Outcome } from './outcome.js'
import { renderMetrics } from './prometheus.js'
import { withoutInternalFields } from './publish.js'
import { renderSummary } from './summary.js'
import { totalMs } from './summary/heading.js'

/** A GitHub comment holds 65,536 characters, and the workflow may add its own text. */
const COMMENT_BYTES = 60_000

/** Every output of the action; a run sets all of them, whether it passes or fails. */
export const OUTPUT_NAMES = [
  'healthy',
  'latencies',
  'max-latency-ms',
  'commit-latencies',
  'endpoints',
  'cluster-id',
  'leader',
  'version',
  'members',
  'changed',
  'plan',
  'plan-kind',
  'plan-digest',
  'plan-summary',
  'plan-markdown',
  'max-write-gap-ms',
  'failed-writes',
  'snapshot',
  'snapshot-sha256',
  'snapshot-revision',
  'snapshot-file',
  'snapshots',
  'restored-revision',
  'data-age-s',
  'lost-revisions',
  'restore-time-s',
  'downtime-ms',
  'certificate-days-left',
  'clusters',
  'waves',
  'remaining',
  'diagnosis',
  'findings',
  'metrics',
  'report',
  'failure',
] as const

export type OutputName = (typeof OUTPUT_NAMES)[number]

/**
 * Renders the outputs of a run. Unknown values are empty, or `{}`, `[]` or `null` in JSON outputs, so that
 * `fromJSON` also works after a failure. IDs are lower-case hexadecimal.
 */
export const renderOutputs = (outcome: Outcome): Readonly<Record<OutputName, string>> => ({
  // Plans and backups run no health check.
  healthy: checksHealth(outcome.operation) ? String(outcome.healthy) : '',
  latencies: JSON.stringify(Object.fromEntries(latencyEntries(outcome))),
  'max-latency-ms': maxLatencyText(outcome),
  'commit-latencies': JSON.stringify(
    Object.fromEntries(
      outcome.commitLatencies.map(({ endpoint, p50, p99, max, isUpperBound }) => [
        endpoint,
        { p50, p99, max, ...(isUpperBound && { isUpperBound }) },
      ]),
    ),
  ),
  endpoints: JSON.stringify((outcome.verdict?.endpoints ?? []).map(endpointFields)),
  'cluster-id': outcome.verdict?.clusterId ?? plannedClusterId(outcome.plan),
  leader: outcome.verdict?.leader ?? '',
  version: outcome.verdict?.version ?? '',
  members: JSON.stringify(withoutInternalFields('MemberListed', outcome.verdict?.members ?? [])),
  changed: String(outcome.changed),
  plan: JSON.stringify(outcome.plan ? planJson(outcome.plan) : null),
  'plan-kind': outcome.plan ? planKind(outcome.plan) : '',
  'plan-digest': outcome.planDigest ?? '',
  'plan-summary': outcome.plan?.summary ?? '',
  'plan-markdown': isPlanOnly(outcome.operation) ? renderSummary(outcome, COMMENT_BYTES) : '',
  'max-write-gap-ms': numberText(outcome.writeGap && Math.ceil(outcome.writeGap.longestMs)),
  'failed-writes': numberText(outcome.writeGap?.failed),
  snapshot: outcome.snapshot?.path ?? '',
  'snapshot-sha256': outcome.snapshot?.sha256 ?? '',
  'snapshot-revision': outcome.snapshot?.revision ?? '',
  'snapshot-file': outcome.snapshot?.copy ?? '',
  snapshots: JSON.stringify(withoutInternalFields('StoredSnapshot', outcome.snapshots?.found ?? [])),
  ...restoreOutputs(outcome),
  'certificate-days-left': numberText(outcome.certificateDaysLeft),
  // Only the operation `clusters` has them.
  clusters: '',
  waves: '',
  // New outputs go here: GitLab's limit on variables drops empty ones from the end.
  remaining: remainingText(outcome),
  diagnosis:
    outcome.operation === 'diagnose'
      ? JSON.stringify(withoutInternalFields('Diagnosis', outcome.diagnosis ?? null))
      : '',
  findings: JSON.stringify((outcome.findings ?? outcome.verdict?.findings ?? []).flatMap(findingEntries)),
  metrics: renderMetrics(outcome),
  report: outcome.reportPath ?? '',
  failure: outcome.failure ? failureText(outcome.failure) : '',
})

/** An unknown list is `null`, because `[]` would report the rollout as complete. */
const remainingText = ({ operation, remaining }: Outcome): string =>
  operation === 'deploy' || operation === 'plan' ? JSON.stringify(remaining ?? null) : ''

const restoreOutputs = (outcome: Outcome) => {
  const { restored, startedAt, changed, failure } = outcome
  const seconds = (ms: number): string => String(Math.ceil(ms / 1000))
  return {
    'restored-revision': restored?.revision ?? '',
    'data-age-s': restored?.snapshot.time ? seconds(ageAt(restored.snapshot, startedAt)) : '',
    'lost-revisions': restored?.lostRevisions ?? '',
    'restore-time-s': restored && changed && !failure ? seconds(totalMs(outcome)) : '',
    'downtime-ms': numberText(outcome.downtimeMs),
  }
}

/** Each member gets its own entry, so that its alert does not change when another member recovers. */
const findingEntries = (finding: ReportedFinding) => {
  const { kind, severity, members } = finding
  return (members.length > 0 ? members : ['']).map((member) => ({
    kind,
    severity,
    member,
    message: findingMessage(finding),
  }))
}

const plannedClusterId = (plan: Outcome['plan']): string => (plan?.kind === 'ready' && plan.clusterId) || ''

/** A member that was not asked has no entry. */
const latencyEntries = ({ verdict }: Outcome): readonly (readonly [string, number])[] =>
  (verdict?.endpoints ?? []).flatMap(({ endpoint, tookMs, latencyMs = tookMs }) =>
    latencyMs === undefined ? [] : [[endpoint, latencyMs]],
  )

const numberText = (value: number | undefined): string => (value === undefined ? '' : String(value))

const maxLatencyText = (outcome: Outcome): string => {
  const took = latencyEntries(outcome).map(([, ms]) => ms)
  return took.length === 0 ? '' : String(Math.max(...took))
}

const endpointFields = (health: HealthVerdict['endpoints'][number]) => ({
  endpoint: health.endpoint,
  name: health.name,
  memberId: health.memberId,
  healthy: health.healthy,
  // JSON drops undefined; a reader of the list should find the same keys in every row.
  tookMs: health.tookMs ?? null,
  latencyMethod: health.latencyMethod ?? null,
  isLeader: health.isLeader,
  isLearner: health.isLearner,
  version: health.version,
  dbSize: health.dbSize,
  raftTerm: health.raftTerm,
  raftIndex: health.raftIndex,
  alarms: health.alarms,
  error: health.error,
})
