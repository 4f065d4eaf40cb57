/** Downloads a member's metrics for the health rules. Nothing here rejects. */
import { bareHost, canonicalAddress, type Member, urlHostname } from '../../cluster/member.js'
import { memberIdIn, METRICS_PATTERN, parseSocketRoundTrips } from '../../etcd/api/vital-signs.js'
import { errorClause } from '../../failure.js'
import type { MissingReading, Reading } from '../../health/reading.js'
import { downloadMetrics, readPeerSockets } from '../../host/diagnosis.js'
import type { Site } from '../../host/site.js'
import { visibleLine } from '../../text.js'
import {
  type MetricsGetter,
  metricsGetter,
  type MetricsReply,
  type MetricsRequest,
} from '../metrics-client.js'
import { noReplyReason } from './self-report.js'

export interface MetricsReading {
  readonly text: string
  /** Seconds since 1970, by the member's clock if its reply has a date. */
  readonly now: number
  /** `performance.now()` when the reply arrived. */
  readonly receivedAt: number
  /** The host downloaded the metrics itself, which required starting a process there. */
  readonly wasReadOnHost?: true
}

export const ALL_METRICS: MetricsRequest = { path: '/metrics', timeoutMs: 5000, compressed: true }

export const noMetrics = (why: string, { isUnexpected = false } = {}): MissingReading => ({
  ok: false,
  reason: `no metrics: ${why}`,
  ...(isUnexpected && { isUnexpected }),
})

export const toMetricsReading = (reply: MetricsReply): Reading<MetricsReading> => {
  if (reply.kind !== 'answered')
    return noMetrics(noReplyReason(reply), {
      isUnexpected: reply.kind === 'failed' && !reply.wasNotForwarded,
    })
  if (reply.status !== 200 || memberIdIn(reply.body) === '')
    return noMetrics(`the reply to /metrics, HTTP ${reply.status}, is not from an etcd member`)
  const now = (Date.parse(reply.date ?? '') || Date.now()) / 1000
  return { ok: true, value: { text: reply.body, now, receivedAt: performance.now() } }
}

/** Reads the forwarded metrics port. Without that port or forwarding, the host downloads the metrics. */
export const readMetricsAsRoot = async (
  site: Site,
  { clientUrl }: Pick<Member, 'clientUrl'>,
  get: MetricsGetter,
): Promise<Reading<MetricsReading>> => {
  const reply = await get(ALL_METRICS)
  const forwarded = toMetricsReading(reply)
  // A second attempt would only wait for a silent member again.
  if (forwarded.ok || reply.kind === 'failed') return forwarded
  const atPort =
    reply.kind === 'no-forwarding' && site.metricsUrl ? await readOnHost(site, site.metricsUrl) : undefined
  if (atPort?.ok) return atPort
  // The TLS files of an adopted member are only known from its process.
  const isStopped = site.discovery !== undefined && site.discovery.process === undefined
  return isStopped ? noMetrics('the member is stopped') : readOnHost(site, clientUrl)
}

/** Returns the metrics from whichever port serves them; empty if none does. */
export const readMetricsText = async (site: Site, clientUrl: string): Promise<string> => {
  const reading = await readMetricsAsRoot(site, { clientUrl }, metricsGetter(site))
  return reading.ok ? reading.value.text : ''
}

const readOnHost = async (site: Site, url: string): Promise<Reading<MetricsReading>> => {
  try {
    const { text, lastError } = await downloadMetrics(site, url, METRICS_PATTERN)
    const date = text.startsWith('Date: ') ? text.slice('Date: '.length, text.indexOf('\n')) : undefined
    const reading = toMetricsReading({ kind: 'answered', status: 200, body: text, date })
    if (reading.ok) return { ok: true, value: { ...reading.value, wasReadOnHost: true } }
    // bash prints the error's text, and openssl its number.
    if (lastError.includes('Connection refused') || lastError.includes('errno=111'))
      return noMetrics('the member refuses connections')
    return noMetrics(
      `the host could not download them${lastError ? `: ${visibleLine(lastError, 160)}` : ''}; that takes bash for http, and openssl for https or else an http URL in --listen-metrics-urls`,
    )
  } catch (error) {
    return noMetrics(errorClause(error), { isUnexpected: true })
  }
}

/** Reads the kernel's round trips from a member to `members`, in milliseconds and in their order. */
export const readRoundTrips = async (
  site: Site,
  from: Member,
  members: readonly Member[],
): Promise<readonly (number | undefined)[]> => {
  const byAddress = parseSocketRoundTrips(await readPeerSockets(site, from).catch(() => ''))
  return members.map(({ peerUrl }) => byAddress.get(canonicalAddress(bareHost(urlHostname(peerUrl)))))
}
