/** Renders a health check in the Prometheus text format. docs/prometheus.md describes the metrics. */
import { isHealthCheck, checksHealth, operationAndMode } from '../cluster/operations.js'
import { HEALTH_KINDS, RISK_KINDS } from '../health/kind.js'
import { hasServedRead, latencyOverhead } from '../health/latency.js'
import { isLastingRisk } from '../health/risks.js'
import { clusterStatus, type MemberAtAGlance } from '../health/status.js'
import { type EndpointHealth, type HealthVerdict, isInOtherCluster } from '../health/verdict.js'
import type { CommitLatency, Outcome } from './outcome.js'

const UNNAMED_CLUSTER = 'default'

interface MemberSample {
  readonly labels: { readonly member: string; readonly endpoint: string }
  /** Absent if the run reached no verdict. */
  readonly isHealthy?: boolean
  /** Absent unless the member served a read that was timed. */
  readonly read?: (EndpointHealth & { readonly latencyMs: number }) | undefined
  readonly commit?: CommitLatency | undefined
  readonly status?: MemberAtAGlance | undefined
}

/** A gauge's name after `etcd_deploy_`, its help text, and its value. Without a value, it has no sample. */
type Gauge<T> = readonly [name: string, help: string, value: (of: T) => number | boolean | undefined]

const seconds = (ms: number | undefined): number | undefined =>
  ms === undefined ? undefined : Number((ms / 1000).toFixed(6))

/** Prometheus names use base units, and `promtool check metrics` rejects days. */
const daysInSeconds = (days: number | null = null): number | undefined =>
  days === null ? undefined : days * 86_400

const CLUSTER_GAUGES: readonly Gauge<Outcome>[] = [
  ['healthy', 'Whether the run passed.', ({ healthy }) => healthy],
  ['last_run_timestamp_seconds', 'When the run started.', ({ startedAt }) => seconds(Date.parse(startedAt))],
  [
    'warnings',
    'Number of warnings of the health rules.',
    ({ verdict }) => verdict?.findings.filter(({ severity }) => severity === 'warning').length,
  ],
  [
    'wait_seconds',
    'Time until the end of the last failed attempt.',
    ({ verdict }) => seconds(verdict?.waitedMs),
  ],
]

/** An upper bound has its own gauge, because a label would start a new series whenever it changes. */
const MEMBER_GAUGES: readonly Gauge<MemberSample>[] = [
  ['member_healthy', 'Whether the member was found healthy.', ({ isHealthy = false }) => isHealthy],
  ['read_latency_seconds', 'Time of a linearizable read.', ({ read }) => seconds(read?.latencyMs)],
  [
    'read_latency_max_seconds',
    'Slowest read that was timed in any attempt.',
    ({ read }) => seconds(read?.slowestReadMs),
  ],
  [
    'read_latency_is_upper_bound',
    'Whether the read latency includes connection setup or the network path to the member.',
    ({ read }) => read && latencyOverhead(read.latencyMethod) !== undefined,
  ],
  [
    'commit_latency_seconds',
    'Median time of the writes of commit-probe.',
    ({ commit }) => seconds(commit?.p50),
  ],
  [
    'commit_latency_is_upper_bound',
    'Whether the commit latency includes process startup or the network path to the member.',
    ({ commit }) => commit && commit.isUpperBound === true,
  ],
  [
    'certificate_remaining_seconds',
    'Time until a certificate or CA of the member expires, rounded down to whole days.',
    ({ status }) => daysInSeconds(status?.certificateDaysLeft),
  ],
  ['database_size_bytes', 'Size of the database file.', ({ status }) => status?.dbSize ?? undefined],
  // A disabled quota is 0, which would make every database look full.
  ['database_quota_bytes', 'Quota of the database.', ({ status }) => status?.quota || undefined],
]

const kindGauges = ({ findings, unchecked = [] }: HealthVerdict): readonly Gauge<string>[] => {
  const countOf = (kind: string, items: readonly { readonly kind: string }[]): number =>
    items.filter((item) => item.kind === kind).length
  // Each known kind has a series in every check, so that its first finding is a change from 0.
  const countAmong = (kinds: readonly string[], items: typeof findings) => (kind: string) =>
    kinds.includes(kind) ? countOf(kind, items) : undefined
  return [
    ['findings', 'Number of errors and warnings of this kind.', countAmong(HEALTH_KINDS, findings)],
    [
      'risks',
      'Number of lasting risks of this kind.',
      countAmong(RISK_KINDS, findings.filter(isLastingRisk)),
    ],
    [
      'unchecked_rules',
      'Number of rules of this kind, or parts of them, that were not checked.',
      (kind) => countOf(kind, unchecked) || undefined,
    ],
  ]
}

/** Returns an empty string for an operation without a health check. */
export const renderMetrics = (outcome: Outcome): string => {
  if (!checksHealth(outcome.operation)) return ''
  const cluster = outcome.clusterName ?? UNNAMED_CLUSTER
  const members = memberSamples(outcome)
  const { verdict } = outcome
  const kinds = [...new Set([...HEALTH_KINDS, ...(verdict?.unchecked ?? []).map(({ kind }) => kind)])]
  return [
    ...CLUSTER_GAUGES.map((gauge) => gaugeText(gauge, [outcome], () => ({ cluster }))),
    ...MEMBER_GAUGES.map((gauge) => gaugeText(gauge, members, ({ labels }) => ({ cluster, ...labels }))),
    ...(verdict ? kindGauges(verdict) : []).map((gauge) =>
      gaugeText(gauge, kinds, (kind) => ({ cluster, kind })),
    ),
  ].join('')
}

const memberSamples = (outcome: Outcome): readonly MemberSample[] => {
  const { verdict, statusDetails, targets = [], commitLatencies } = outcome
  // Another operation can fail before its check, and then knows nothing about the members.
  if (!verdict)
    return isHealthCheck(operationAndMode(outcome.operation).operation)
      ? targets.map(({ name, endpoint }) => ({ labels: { member: name, endpoint } }))
      : []
  const statuses = clusterStatus(verdict, statusDetails ?? { from: 'hosts', members: [] }).members
  return verdict.endpoints.map((health, index) => {
    // Without root, the verdict has the URL of the metrics port instead of the client URL.
    const { endpoint } = (statusDetails?.from === 'metrics' && targets[index]) || health
    // With `endpoints`, only the member list has the name of a member that is down.
    const member =
      health.name || verdict.members.find(({ clientUrls }) => clientUrls.includes(endpoint))?.name
    const { latencyMs } = health
    return {
      labels: { member: member ?? '', endpoint },
      isHealthy: health.healthy && !isInOtherCluster(verdict, health),
      read: latencyMs !== undefined && hasServedRead(health) ? { ...health, latencyMs } : undefined,
      commit: commitLatencies.find((commit) => commit.endpoint === endpoint),
      status: statuses[index],
    }
  })
}

const gaugeText = <T>(
  [suffix, help, valueOf]: Gauge<T>,
  sources: readonly T[],
  labelsOf: (of: T) => Readonly<Record<string, string>>,
): string => {
  const name = `etcd_deploy_${suffix}`
  const samples = sources.flatMap((source) => {
    const value = valueOf(source)
    const labels = Object.entries(labelsOf(source)).map(([label, text]) => `${label}="${escapeLabel(text)}"`)
    return value === undefined ? [] : `${name}{${labels.join(',')}} ${Number(value)}\n`
  })
  return samples.length === 0 ? '' : `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${samples.join('')}`
}

/** The format has escapes only for these three characters. */
const escapeLabel = (text: string): string =>
  text
    .replace(/["\\]/g, '\\$&')
    .replaceAll('\n', '\\n')
    .replace(/\p{Cc}/gu, ' ')
