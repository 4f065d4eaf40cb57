/** An HTTP client for a member's metrics port, which is usually on loopback and so is reached through SSH. */

import { type Agent, request } from 'node:http'
import type { Duplex } from 'node:stream'
import { bareHost, portOf } from '../cluster/member.js'
import { activeLabel, completeLinePattern, metricValue, samplesOf } from '../etcd/api/metrics.js'
import { METRICS_URL } from '../etcd/flags/flags.js'
import type { Site } from '../host/site.js'
import { forwardedAgent } from '../ssh/forward.js'
import { OpenFailure } from '../ssh/host-session.js'
import { waitAtMost } from '../time/abort.js'
import { readResponse } from './http-response.js'

/**
 * The response of a member's metrics port. `nobody` means that nothing listens there, and `no-forwarding`
 * that the SSH server forbids port forwarding.
 */
export type MetricsReply =
  | {
      readonly kind: 'answered'
      readonly status: number
      readonly body: string
      readonly date?: string | undefined
    }
  | { readonly kind: 'not-listening' }
  | { readonly kind: 'no-forwarding' }
  | {
      readonly kind: 'failed'
      readonly reason: string
      /** The SSH server failed to open the channel. Some servers report a ban on forwarding in this way. */
      readonly wasNotForwarded?: true
    }

export interface MetricsRequest {
  /** A whole URL if the agent connects directly. */
  readonly path: string
  readonly timeoutMs: number
  /** As soon as the response matches this pattern, the rest of it is not awaited. */
  readonly stopAt?: RegExp
  /** Asks for gzip, which shrinks all metrics to a tenth, and adds the server's `date` to the reply. */
  readonly compressed?: boolean
  /** The part of `timeoutMs` that an earlier attempt has used. */
  readonly spentMs?: number
}

type MetricsRoute = Pick<Site, 'openTcp' | 'metricsUrl'>

/** Sends a GET to the metrics port of one member. Never rejects. */
export type MetricsGetter = (request: MetricsRequest) => Promise<MetricsReply>

/**
 * Returns an HTTP agent that reaches a member's metrics port through its host, and can keep connections open.
 * Without `metricsUrl` it refuses every connection.
 */
export const metricsAgent = (site: MetricsRoute): Agent =>
  forwardedAgent(site.metricsUrl ? site : NO_METRICS, ...metricsSocket(site))

const metricsSocket = ({ metricsUrl }: MetricsRoute): readonly [address: string, port: number] => {
  const url = new URL(metricsUrl ?? METRICS_URL)
  return [bareHost(url.hostname), portOf(url)]
}

/** The route to a discovered member without metrics. The default port may belong to another cluster. */
const NO_METRICS: Pick<Site, 'openTcp'> = {
  openTcp: () => Promise.reject(new OpenFailure('refused', 'the member serves no metrics')),
}

/**
 * Returns a function that sends each GET to a member's metrics port over a new forwarded connection. That
 * takes a few milliseconds, and starts no process on the host.
 */
export const metricsGetter =
  (site: MetricsRoute): MetricsGetter =>
  async (request) => {
    const agent = metricsAgent(site)
    try {
      return await startMetricsRequest(agent, request).reply
    } finally {
      agent.destroy()
    }
  }

/** How long a connection that was opened in advance waits for its request. */
const MAX_IDLE_MS = 5000

/**
 * Returns a function that connects to a member's metrics port. Its first connection is opened now, which
 * saves a round trip if it is needed within seconds. It is replaced if it has failed or ended by then.
 */
export const preconnect = (site: MetricsRoute, timeoutMs: number): (() => Promise<Duplex>) => {
  const connect = (limitMs: number) => site.openTcp(...metricsSocket(site), limitMs)
  // Nothing arrives before a request, but only a stream that is read notices its end.
  const spare = [
    connect(MAX_IDLE_MS).then(
      (stream) => stream.resume(),
      () => undefined,
    ),
  ]
  setTimeout(() => void spare.pop()?.then((stream) => stream?.destroy()), MAX_IDLE_MS).unref()
  return async () => {
    const stream = await spare.pop()
    return stream?.destroyed === false ? stream : connect(timeoutMs)
  }
}

/** A request in progress. `reused` is true if it uses a connection that an earlier request left open. */
export interface PendingRequest {
  readonly reply: Promise<MetricsReply>
  reused(): boolean
}

/**
 * Sends a GET to a member's metrics port through `agent`. The reply never rejects, and its body ends once
 * `stopAt` matches. With `keepAlive`, the rest is drained so that the connection stays open.
 */
export const startMetricsRequest = (
  agent: Agent,
  { path, timeoutMs, stopAt, compressed, spentMs = 0 }: MetricsRequest,
  keepAlive = false,
): PendingRequest => {
  const call = request(new URL(path, METRICS_URL), {
    agent,
    headers: {
      Connection: keepAlive ? 'keep-alive' : 'close',
      ...(compressed && { 'Accept-Encoding': 'gzip' }),
    },
  })
  const reply = readResponse(call.end(), {
    timeoutMs: Math.max(1, timeoutMs - spentMs),
    timeoutMessage: `no answer within ${Math.round(timeoutMs)} ms`,
    stopAt,
    keepAlive,
  }).then(
    ({ status, headers, body }): MetricsReply => ({
      kind: 'answered',
      status,
      body,
      ...(compressed && { date: headers.date }),
    }),
    errorReply,
  )
  return { reply, reused: () => call.reusedSocket }
}

const errorReply = (error: unknown): MetricsReply => {
  if (error instanceof OpenFailure && error.kind === 'refused') return { kind: 'not-listening' }
  if (error instanceof OpenFailure && error.kind === 'prohibited') return { kind: 'no-forwarding' }
  if (error instanceof OpenFailure && error.kind === 'failed')
    return { kind: 'failed', reason: error.message, wasNotForwarded: true }
  return { kind: 'failed', reason: error instanceof Error ? error.message : String(error) }
}

/**
 * Checks that a member serves linearizable reads: `/readyz` answers 200 (etcd
 * server/etcdserver/api/etcdhttp/health.go). Returns undefined if SSH forwarding is off, if nothing listens
 * (as in clusters of other tools), and before 3.4.29 and 3.5.11, which have no `/readyz`.
 *
 * `/health` must never be used instead. On 3.4 each call goes through raft as a v2 QGET and stays in the log,
 * and 3.6 panics when it replays such an entry (etcd issues 20809, 21849).
 *
 * The request excludes the check for the alarm CORRUPT; every release with `/readyz` supports that exclusion.
 * The check fails on all members once one has raised the alarm, and alarms are evaluated separately.
 */
export const isReady = async (get: MetricsGetter, timeoutMs: number): Promise<boolean | undefined> => {
  const reply = await get({ path: '/readyz?exclude=data_corruption', timeoutMs })
  const unavailable =
    reply.kind === 'no-forwarding' ||
    reply.kind === 'not-listening' ||
    (reply.kind === 'answered' && reply.status === 404)
  return unavailable ? undefined : reply.kind === 'answered' && reply.status === 200
}

/**
 * Parses the cluster version, as X.Y.0, from a member's metrics (etcd
 * server/etcdserver/api/membership/metrics.go). Returns undefined if they do not have it.
 */
export const parseClusterVersion = (metrics: string): string | undefined => {
  const version = activeLabel(metrics, 'etcd_cluster_version', 'cluster_version')
  const minor = /^(\d+\.\d+)(?:\.\d+)?$/.exec(version)?.[1]
  return minor === undefined ? undefined : `${minor}.0`
}

/** A client for one member's metrics port, whose connections stay open. */
export interface KeepAliveClient {
  readonly get: MetricsGetter
  /** Closes the open connections, so that later requests use new ones. Call it when the member restarts. */
  reconnect(): void
  close(): void
}

/**
 * Returns a client for a member's metrics port that keeps its connections open, which saves a round trip for
 * each request. If a reused connection fails, or is silent for half of the timeout, the request is repeated
 * on a new one: the member may be fine.
 */
export const keepAliveClient = (site: MetricsRoute): KeepAliveClient => {
  let agent: Agent = metricsAgent(site)
  const reconnect = (): void => {
    agent.destroy()
    agent = metricsAgent(site)
  }
  return {
    get: async (request) => {
      const began = performance.now()
      const first = startMetricsRequest(agent, request, true)
      const earlyReply = await waitAtMost(first.reply, request.timeoutMs / 2)
      if (earlyReply?.kind === 'answered' || !first.reused()) return first.reply
      const second = metricsGetter(site)({ ...request, spentMs: performance.now() - began })
      return Promise.any([first.reply, second].map(requireAnswer)).catch(() => second)
    },
    reconnect,
    close: () => agent.destroy(),
  }
}

const requireAnswer = async (pending: Promise<MetricsReply>): Promise<MetricsReply> => {
  const reply = await pending
  if (reply.kind !== 'answered') throw new Error(reply.kind)
  return reply
}

/**
 * The header of the metric after the active peers; metrics are sorted by name. The pattern needs the whole
 * name, because an answer arrives in pieces.
 */
const AFTER_ACTIVE_PEERS = /^# HELP etcd_network_(?!active_peers )\w+ /m

/**
 * Reads a member's metrics, with the members to which it has a live connection (`etcd_network_active_peers`).
 * They are undefined if SSH forwarding is off, or nothing listens (as in clusters of other tools).
 *
 * Each sample shows one direction. It is 1 once a connection is open, whichever side opened it. It is 0 after
 * the member's next failed dial, and it dials ten times a second while it has no connection (etcd
 * server/etcdserver/api/rafthttp/peer_status.go, stream.go). So a member that cannot connect to a peer shows
 * 0 at once, even if the peer reaches it. Silent packet loss takes 2 to 5 s to show. A missing row means that
 * there never was a connection. This holds from 3.4 to 3.7.
 */
export const readMemberMetrics = (site: MetricsRoute, timeoutMs: number): Promise<MemberMetrics> =>
  readMetricsPort(metricsGetter(site), timeoutMs)

export interface MemberMetrics {
  readonly peers: readonly string[] | undefined
  readonly clusterVersion: string | undefined
  /** Whether users or roles have ever been created. Absent if the metrics do not show this. */
  readonly hasUsers?: boolean
  /** The start of the process in epoch seconds; absent unless it was asked for, and the metrics have it. */
  readonly startedAt?: number
}

/** Each change of users or roles raises this revision, which begins at 1 (etcd server/auth/store.go). */
const AUTH_REVISION = 'etcd_debugging_auth_revision'
const PROCESS_START = 'process_start_time_seconds'

/** Reads active peers and cluster version in one request. Each is undefined if unavailable. Never throws. */
export const readMetricsPort = async (
  get: MetricsGetter,
  timeoutMs: number,
  { withStart = false } = {},
): Promise<MemberMetrics> => {
  // Metrics are sorted by name, so the others have arrived before those of the network.
  const body = await fetchMetrics(
    get,
    timeoutMs,
    withStart ? completeLinePattern(PROCESS_START) : AFTER_ACTIVE_PEERS,
  )
  const startedAt = withStart ? metricValue(body, PROCESS_START) : undefined
  const authRevision = metricValue(body, AUTH_REVISION)
  return {
    peers: parseActivePeers(body),
    clusterVersion: parseClusterVersion(body),
    ...(authRevision !== undefined && { hasUsers: authRevision > 1 }),
    ...(startedAt !== undefined && { startedAt }),
  }
}

/**
 * Parses the IDs of connected peers, in lower-case hex without leading zeros. Returns undefined if the text
 * does not have etcd's network metrics.
 */
export const parseActivePeers = (metrics: string): readonly string[] | undefined =>
  AFTER_ACTIVE_PEERS.test(metrics)
    ? samplesOf(metrics, 'etcd_network_active_peers').flatMap(({ labels: { Remote: id = '' }, value }) =>
        value > 0 && /^[0-9a-f]+$/.test(id) ? [id.replace(/^0+(?=.)/, '')] : [],
      )
    : undefined

const fetchMetrics = async (get: MetricsGetter, timeoutMs: number, stopAt: RegExp): Promise<string> => {
  const reply = await get({ path: '/metrics', timeoutMs, stopAt })
  return reply.kind === 'answered' && reply.status === 200 ? reply.body : ''
}

/** Reads a member's revision as decimal text. Returns undefined without metrics. Never rejects. */
export const revisionFromMetrics = async (
  site: MetricsRoute,
  timeoutMs: number,
): Promise<string | undefined> => {
  const name = 'etcd_debugging_mvcc_current_revision'
  const revision =
    metricValue(await fetchMetrics(metricsGetter(site), timeoutMs, completeLinePattern(name)), name) ?? -1
  return Number.isSafeInteger(revision) && revision >= 0 ? String(revision) : undefined
}
