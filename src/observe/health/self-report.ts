/** Asks a member's metrics port about the member itself, which needs only a forwarded connection. */
import type { Answer } from '../../cluster/status/answers.js'
import { compareMinors, parseVersion } from '../../cluster/version.js'
import { activeLabel, metricValue } from '../../etcd/api/metrics.js'
import { memberIdIn } from '../../etcd/api/vital-signs.js'
import {
  type MetricsAnswers,
  NO_FORWARDING,
  NOBODY_LISTENS,
  type SelfCheck,
  type SelfReport,
} from '../../health/metrics-port.js'
import { jsonFields, visibleLine } from '../../text.js'
import { type AskLoopback, type LoopbackReply, parseActivePeers, parseClusterVersion } from '../loopback.js'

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

/** Reads a member's metrics, and has it check itself. Never rejects. */
export const askMemberItself = async (
  ask: AskLoopback,
  timeoutMs: number,
): Promise<Pick<MetricsAnswers, 'report' | 'check'>> => {
  const report = reportIn(await ask({ path: '/metrics', timeoutMs, compressed: true }))
  return { report, check: report.ok ? await runSelfCheck(ask, report.value.version, timeoutMs) : undefined }
}

const reportIn = (reply: LoopbackReply): Answer<SelfReport> => {
  if (reply.kind !== 'answered') return { ok: false, reason: whyUnanswered(reply) }
  const value = reply.status === 200 ? parseSelfReport(reply.body) : undefined
  return value
    ? { ok: true, value }
    : { ok: false, reason: `its answer (HTTP ${reply.status}) is not the metrics of an etcd member` }
}

export const whyUnanswered = (reply: Exclude<LoopbackReply, { kind: 'answered' }>): string => {
  if (reply.kind === 'failed') return visibleLine(reply.reason)
  return reply.kind === 'nobody' ? NOBODY_LISTENS : NO_FORWARDING
}

/**
 * Has a member do a linearizable read. Since 3.5 that is `/health`, which alone also shows the alarm NOSPACE
 * (etcd server/etcdserver/api/etcdhttp/health.go). On 3.4 it would harm the log (see `isReady`), so
 * `/readyz` is asked there. Returns undefined for a release that lacks it.
 */
const runSelfCheck = async (
  ask: AskLoopback,
  version: string,
  timeoutMs: number,
): Promise<SelfCheck | undefined> => {
  const hasHealth = parseVersion(version) !== undefined && compareMinors(version, '3.5.0') >= 0
  const began = performance.now()
  const reply = await ask({ path: hasHealth ? '/health' : '/readyz', timeoutMs })
  const tookMs = Math.round((performance.now() - began) * 1000) / 1000
  if (reply.kind !== 'answered')
    return { tookMs, error: whyUnanswered(reply), alarm: hasHealth ? '' : undefined }
  if (!hasHealth && reply.status === 404) return undefined
  const said = jsonFields(reply.body)['reason']
  const reason = visibleLine(typeof said === 'string' ? said : reply.body)
  const alarm = reason.startsWith(ALARM_REASON) ? reason.slice(ALARM_REASON.length) : ''
  const error = reply.status === 200 || alarm !== '' ? '' : reason || `HTTP ${reply.status}`
  return { tookMs, error, alarm: hasHealth ? alarm : undefined }
}

const ALARM_REASON = 'ALARM '
