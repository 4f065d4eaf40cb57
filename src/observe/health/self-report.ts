/** Queries a member's metrics port for the member's own state, which needs only a forwarded connection. */
import type { Answer } from '../../cluster/status/answers.js'
import { compareMinors, parseVersion } from '../../cluster/version.js'
import { activeLabel, metricValue } from '../../etcd/api/metrics.js'
import { memberIdIn } from '../../etcd/api/vital-signs.js'
import {
  type MetricsAnswers,
  NO_FORWARDING,
  METRICS_PORT_CLOSED,
  type SelfCheck,
  type SelfReport,
} from '../../health/metrics-port.js'
import { jsonFields, visibleLine } from '../../text.js'
import {
  type MetricsGetter,
  type MetricsReply,
  parseActivePeers,
  parseClusterVersion,
} from '../metrics-client.js'

/** Parses a member's metrics (etcd server/etcdserver/metrics.go). Undefined if they are not etcd's. */
export const parseSelfReport = (metrics: string): SelfReport | undefined => {
  const gauge = (name: string): number | undefined => metricValue(metrics, name)
  const memberId = memberIdIn(metrics)
  const version = /^[\w.+-]{1,40}$/.exec(activeLabel(metrics, 'etcd_server_version', 'server_version'))?.[0]
  const hasLeader = gauge('etcd_server_has_leader')
  if (memberId === '' || version === undefined || hasLeader === undefined) return undefined
  return {
    memberId,
    version,
    clusterVersion: parseClusterVersion(metrics),
    hasLeader: hasLeader === 1,
    isLeader: gauge('etcd_server_is_leader') === 1,
    isLearner: gauge('etcd_server_is_learner') === 1,
    dbSize: gauge('etcd_mvcc_db_total_size_in_bytes') ?? 0,
    dbSizeQuota: gauge('etcd_server_quota_backend_bytes') || undefined,
    peers: parseActivePeers(metrics) ?? [],
  }
}

/** Reads a member's metrics, and runs its own health check. Never rejects. */
export const querySelfReport = async (
  get: MetricsGetter,
  timeoutMs: number,
): Promise<Pick<MetricsAnswers, 'report' | 'check'>> => {
  const report = toSelfReport(await get({ path: '/metrics', timeoutMs, compressed: true }))
  return { report, check: report.ok ? await runSelfCheck(get, report.value.version, timeoutMs) : undefined }
}

const toSelfReport = (reply: MetricsReply): Answer<SelfReport> => {
  if (reply.kind !== 'answered') return { ok: false, reason: noReplyReason(reply) }
  const value = reply.status === 200 ? parseSelfReport(reply.body) : undefined
  return value
    ? { ok: true, value }
    : { ok: false, reason: `its answer (HTTP ${reply.status}) is not the metrics of an etcd member` }
}

export const noReplyReason = (reply: Exclude<MetricsReply, { kind: 'answered' }>): string => {
  if (reply.kind === 'failed') return visibleLine(reply.reason)
  return reply.kind === 'not-listening' ? METRICS_PORT_CLOSED : NO_FORWARDING
}

/**
 * Makes a member perform a linearizable read. Since 3.5 this uses `/health`, the only endpoint that also
 * shows the NOSPACE alarm (etcd server/etcdserver/api/etcdhttp/health.go). On 3.4 that would damage the log
 * (see `isReady`), so `/readyz` is used instead. Returns undefined for a release without `/readyz`.
 */
const runSelfCheck = async (
  get: MetricsGetter,
  version: string,
  timeoutMs: number,
): Promise<SelfCheck | undefined> => {
  const hasHealth = parseVersion(version) !== undefined && compareMinors(version, '3.5.0') >= 0
  const began = performance.now()
  const reply = await get({ path: hasHealth ? '/health' : '/readyz', timeoutMs })
  const tookMs = Math.round((performance.now() - began) * 1000) / 1000
  if (reply.kind !== 'answered')
    return { tookMs, error: noReplyReason(reply), alarm: hasHealth ? '' : undefined }
  if (!hasHealth && reply.status === 404) return undefined
  const jsonReason = jsonFields(reply.body)['reason']
  const reason = visibleLine(typeof jsonReason === 'string' ? jsonReason : reply.body)
  const alarm = reason.startsWith(ALARM_REASON) ? reason.slice(ALARM_REASON.length) : ''
  const error = reply.status === 200 || alarm !== '' ? '' : reason || `HTTP ${reply.status}`
  return { tookMs, error, alarm: hasHealth ? alarm : undefined }
}

const ALARM_REASON = 'ALARM '
