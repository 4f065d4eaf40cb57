/** Queries the endpoints for a health check, and waits for the cluster to become healthy. */

import { parseAlarms } from '../../cluster/status/alarms.js'
import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
  type ClusterAnswers,
  type EndpointAnswers,
  type HealthEntry,
  ALARM_LIST_ERROR,
} from '../../cluster/status/answers.js'
import type { EtcdctlCommand, RunEtcdctl } from '../../etcd/api/etcdctl.js'
import { type EndpointHealth, type HealthVerdict, problemTexts, responderIds } from '../../health/verdict.js'
import { pause, untilAborted } from '../../time/abort.js'
import {
  ALARMS,
  queryEndpoint,
  WRITE_TEST,
  type EndpointRoute,
  HEALTH,
  MEMBERS,
  type Query,
  STATUS,
} from '../query.js'
import type { DataMember } from '../data.js'
import { connectionError, type TokenClient } from '../token-client.js'

/** A client URL, with the name of the expected member. An empty name accepts any member. */
interface ProbedEndpoint {
  readonly endpoint: string
  readonly name: string
  /** The index in `etcdctls` for the member's own host. If absent, another host runs the queries. */
  readonly localEtcdctlIndex?: number
  /** Set if the member's host cannot run etcdctl, although it has answered over SSH. */
  readonly isHostUp?: boolean
  /** Set if the search of that host has found the member stopped. */
  readonly isStopped?: boolean
  readonly client?: TokenClient | undefined
}

export interface HealthProbe {
  /** In the order of the verdict. */
  readonly endpoints: readonly ProbedEndpoint[]
  /** Functions that run etcdctl: one for each host of the cluster, or a single one on the CI machine. */
  readonly etcdctls: readonly RunEtcdctl[]
  /** Returns a variant of `etcdctls[etcdctlIndex]` that fetches all `commands` in one round trip. */
  readonly prefetch?: (etcdctlIndex: number, commands: readonly EtcdctlCommand[]) => RunEtcdctl
  /** The timeout of each query, which also limits the wait for a dead endpoint. Defaults to etcdctl's. */
  readonly commandTimeoutMs?: number | undefined
  /** True if etcd may deny the status request. The member list and the alarm list are then used instead. */
  readonly mayLackPermissions?: boolean
  /** True if etcdctl may be from an older release than the member. */
  readonly mayHaveOldEtcdctl?: boolean
}

/**
 * Collects the health, status and alarms of every endpoint, and the member list. A slow query is never
 * repeated, because that would add load to an overloaded member. Failed queries are returned, not thrown.
 * `attempt` counts the earlier probes, so that each probe falls back to a different host.
 */
export const probeHealth = async (probe: HealthProbe, attempt = 0): Promise<ClusterAnswers> => {
  const { endpoints, etcdctls, prefetch } = probe
  if (etcdctls.length === 0) return noAnswers(endpoints)
  const prefetching = etcdctls.map((run, index) => prefetch?.(index, commandsIfHealthy(probe, index)) ?? run)
  const checks = endpoints.map((target) =>
    checkEndpoint({ ...probe, etcdctls: prefetching }, target, attempt),
  )
  const collectAnswers = async (
    { endpoint, name, localEtcdctlIndex }: ProbedEndpoint,
    index: number,
  ): Promise<EndpointAnswers> => {
    const check = await checks[index]!
    const { etcdctlIndex } = check
    const status = await queryIfReached(check, STATUS)
    const mayLackWriteTest = probe.mayHaveOldEtcdctl || (status.ok && status.value.version.startsWith('3.4.'))
    const health = mayLackWriteTest ? await withWriteTested(check) : check.health
    const isDenied = !status.ok && authenticationRefusal(status.reason)?.cause === 'no-role'
    const listInsteadOfStatus = isDenied && probe.mayLackPermissions && (await queryIfReached(check, MEMBERS))
    return {
      endpoint,
      name,
      health,
      status,
      ...(listInsteadOfStatus && { listInsteadOfStatus }),
      ...(etcdctlIndex !== localEtcdctlIndex && { fallbackEtcdctlIndex: etcdctlIndex }),
    }
  }
  const pendingChecks = Promise.all(checks)
  const pendingMembers = pendingChecks.then((all) =>
    queryIfReached(
      all.find(({ health }) => isHealthy(health)) ?? all.find(({ health }) => isReached(health)) ?? all[0]!,
      MEMBERS,
    ),
  )
  const [members, ...rows] = await Promise.all([pendingMembers, ...endpoints.map(collectAnswers)])
  const statusAlarms = alarmsFromStatuses(rows)
  const deniedCheck = (await pendingChecks).find((_, index) => rows[index]!.listInsteadOfStatus?.ok)
  const alarms = statusAlarms.ok || !deniedCheck ? statusAlarms : await queryIfReached(deniedCheck, ALARMS)
  return { endpoints: await withListsOfDuplicateIds(rows, await pendingChecks), members, alarms }
}

/** The result if no host can run etcdctl. An adopted member's TLS files are known only while etcd runs. */
const noAnswers = (endpoints: readonly ProbedEndpoint[]): ClusterAnswers => {
  const none = { ok: false, reason: 'etcd runs on no host that was reached' } as const
  return {
    endpoints: endpoints.map(({ endpoint, name }) => ({ endpoint, name, health: none, status: none })),
    members: none,
    alarms: none,
  }
}

/** `endpoint health` commits a request only since etcdctl 3.5.0 (etcdctl/ctlv3/command/ep_command.go). */
const withWriteTested = async ({ health, route }: EndpointCheck): Promise<Answer<HealthEntry>> => {
  if (!health.ok || !health.value.healthy) return health
  // The test lists the alarms, which etcd commits through raft, as a newer `endpoint health` does.
  const writeTest = await queryEndpoint(route, WRITE_TEST)
  if (writeTest.ok) return health
  const error = authenticationRefusal(writeTest.reason) ? writeTest.reason : ALARM_LIST_ERROR
  return { ok: true, value: { ...health.value, healthy: false, error } }
}

/**
 * Queries the endpoints that share a member ID for their own member lists. etcd derives its IDs from the peer
 * URLs and the token, so separate clusters have the same IDs if they were started with the defaults
 * (server/etcdserver/api/membership/member.go).
 */
const withListsOfDuplicateIds = (
  rows: readonly EndpointAnswers[],
  checks: readonly EndpointCheck[],
): Promise<readonly EndpointAnswers[]> =>
  Promise.all(
    rows.map(async (row, index) => {
      const id = responderIds(row)?.memberId
      const isShared = id && rows.some((other) => other !== row && responderIds(other)?.memberId === id)
      return isShared ? { ...row, listIfDuplicateId: await queryIfReached(checks[index]!, MEMBERS) } : row
    }),
  )

interface EndpointCheck {
  readonly health: Answer<HealthEntry>
  readonly route: EndpointRoute
  readonly etcdctlIndex: number
}

const routeVia = (
  { etcdctls, commandTimeoutMs }: HealthProbe,
  { endpoint, client }: ProbedEndpoint,
  etcdctlIndex: number,
): EndpointRoute => ({ run: etcdctls[etcdctlIndex]!, access: { endpoint, commandTimeoutMs }, client })

/** A member that its own host cannot reach is almost always down, so a second host waits only briefly. */
const SECOND_HOST_MS = 2000

/**
 * Queries an endpoint's health from its own host. If that host cannot run etcdctl or cannot connect, the
 * next host that can run etcdctl is used.
 */
const checkEndpoint = async (
  probe: HealthProbe,
  target: ProbedEndpoint,
  attempt: number,
): Promise<EndpointCheck> => {
  const checkFrom = async (
    etcdctlIndex: number,
    commandTimeoutMs = probe.commandTimeoutMs,
  ): Promise<EndpointCheck> => {
    const route = routeVia({ ...probe, commandTimeoutMs }, target, etcdctlIndex)
    const health = await withConnectionError(await queryEndpoint(route, HEALTH), route)
    return { health, route, etcdctlIndex }
  }
  const ownCheck =
    target.localEtcdctlIndex === undefined ? undefined : await checkFrom(target.localEtcdctlIndex)
  if (ownCheck && isReached(ownCheck.health)) return ownCheck
  const others = [...probe.etcdctls.keys()].filter((index) => index !== target.localEtcdctlIndex)
  let firstFailure = ownCheck
  for (const offset of others.keys()) {
    const etcdctlIndex = others[(attempt + offset) % others.length]!
    const other = await checkFrom(etcdctlIndex, ownCheck?.health.ok ? SECOND_HOST_MS : undefined)
    firstFailure ??= other
    // `ok` only means that etcdctl gave a result. `value.healthy` is that result.
    if (!other.health.ok) continue
    // An endpoint without a name is queried from the CI machine.
    if (other.health.value.healthy || target.name === '') return other
    const ownHealth = ownCheck?.health
    if (ownHealth?.ok) break
    return { ...other, health: withFirewallHint(other.health.value, target, ownHealth) }
  }
  return firstFailure!
}

/** Some builds of etcdctl 3.4 do not log why they could not connect, which hides a TLS error. */
const withConnectionError = async (
  health: Answer<HealthEntry>,
  { client }: EndpointRoute,
): Promise<Answer<HealthEntry>> =>
  client && health.ok && health.value.failedAt === 'connection' && health.value.cause === ''
    ? { ok: true, value: { ...health.value, cause: await connectionError(client, SECOND_HOST_MS) } }
    : health

const isReached = (health: Answer<HealthEntry>): boolean =>
  health.ok && health.value.failedAt !== 'connection'

/** Skips an endpoint that accepts no connection, because each query would wait for its whole timeout. */
const queryIfReached = async <T>({ health, route }: EndpointCheck, query: Query<T>): Promise<Answer<T>> => {
  if (!health.ok) return health
  const { error, cause } = health.value
  return isReached(health)
    ? queryEndpoint(route, query)
    : { ok: false, reason: cause === '' ? error : `${error} (${cause})` }
}

const FIREWALL_HINT = 'a firewall may close its client port to the other hosts'

/** Adds that a firewall may explain why another host could not reach an endpoint. */
const withFirewallHint = (
  entry: HealthEntry,
  { isHostUp, isStopped }: ProbedEndpoint,
  ownFailure: Extract<Answer<HealthEntry>, { ok: false }> | undefined,
): Answer<HealthEntry> => {
  const ownCause = `its own host could not query it${ownFailure ? `: ${ownFailure.reason}` : ''}`
  const withHint = (hint = '') => ({
    ...entry,
    cause: [entry.cause, ownCause, hint].filter(Boolean).join('; '),
  })
  // A host without etcdctl has probably lost etcd too.
  if (isStopped || ownFailure?.isEtcdctlMissing) return { ok: true, value: withHint() }
  if (isHostUp) return { ok: true, value: withHint(FIREWALL_HINT) }
  return { ok: true, value: { ...withHint(`${FIREWALL_HINT}, or the host is off`), isHostUnreachable: true } }
}

/**
 * Returns the etcdctl commands of one host in a health check in which every endpoint is healthy, in order:
 * health, status, the member list for the first endpoint, and the write test that etcdctl may lack.
 */
const commandsIfHealthy = (
  { endpoints, commandTimeoutMs, mayHaveOldEtcdctl }: HealthProbe,
  etcdctlIndex: number,
): readonly EtcdctlCommand[] => {
  const target = endpoints.find(({ localEtcdctlIndex }) => localEtcdctlIndex === etcdctlIndex)
  if (target === undefined) return []
  const reads = target === endpoints[0] ? [HEALTH, STATUS, MEMBERS] : [HEALTH, STATUS]
  const queries = mayHaveOldEtcdctl ? [...reads, WRITE_TEST] : reads
  return queries.map(({ command }) => command({ endpoint: target.endpoint, commandTimeoutMs }))
}

/**
 * Returns the healthy members, whose data can be compared. A member's applied index is only known to match
 * its data after it has served a linearizable read.
 */
export const comparableMembers = (
  probe: HealthProbe,
  { endpoints, members }: ClusterAnswers,
): readonly DataMember[] =>
  endpoints.flatMap(({ endpoint, name, health, status, listIfDuplicateId, fallbackEtcdctlIndex }, index) => {
    if (!status.ok || !isHealthy(health)) return []
    // Endpoints with one member ID would get one name.
    const listed = members.ok && !listIfDuplicateId ? members.value.members : []
    const memberName = name || listed.find(({ id }) => id === status.value.memberId)?.name
    const target = probe.endpoints[index]!
    const route = routeVia(probe, target, fallbackEtcdctlIndex ?? target.localEtcdctlIndex!)
    return [{ name: memberName || endpoint, status: status.value, route }]
  })

const isHealthy = (health: Answer<HealthEntry>): boolean => health.ok && health.value.healthy

/**
 * Collects the alarms from the statuses, each of which has those of all members. `alarm list` would need a
 * raft proposal.
 */
const alarmsFromStatuses = (rows: readonly EndpointAnswers[]): Answer<readonly AlarmEntry[]> => {
  const statuses = rows.flatMap(({ status }) => (status.ok ? [status.value] : []))
  if (statuses.length > 0) return { ok: true, value: parseAlarms(statuses.flatMap(({ errors }) => errors)) }
  const [reason = 'there is no endpoint to ask'] = rows.flatMap(({ status }) =>
    status.ok ? [] : [status.reason],
  )
  return { ok: false, reason }
}

export interface WaitHealthyOptions {
  /** Queries the cluster and evaluates its health once. */
  readonly observe: () => Promise<HealthVerdict>
  /** Time limit for becoming healthy. The last check may end after it. */
  readonly timeoutMs: number
  /** The pause after the first check. It doubles after each further one, up to eight times as long. */
  readonly everyMs: number
  /** Called with the problems at the first unhealthy verdict, and whenever they change. */
  readonly onWaiting: (text: string) => void
  /** Called after an unhealthy verdict. Returns true to stop waiting, because the cluster cannot recover. */
  readonly isHopeless?: (verdict: HealthVerdict) => Promise<boolean>
  readonly signal?: AbortSignal | undefined
}

/**
 * Repeats the health check until it passes, `isHopeless` returns true, or the time is up. Returns the last
 * verdict. Even after the timeout, it checks up to three times if an election may be the cause. An abort
 * rejects with the signal's reason.
 */
export const waitHealthy = async ({
  observe,
  timeoutMs,
  everyMs,
  onWaiting,
  isHopeless,
  signal,
}: WaitHealthyOptions): Promise<HealthVerdict> => {
  let lastText = ''
  const report = ({ problems }: HealthVerdict): void => {
    const text = problemTexts(problems).join('; ')
    if (text !== lastText) onWaiting(text)
    lastText = text
  }
  const end = performance.now() + timeoutMs
  for (let checks = 1; ; checks++) {
    signal?.throwIfAborted()
    const verdict = await untilAborted(observe(), signal)
    if (verdict.healthy || (await isHopeless?.(verdict))) return verdict
    const leftMs = end - performance.now()
    if (leftMs <= 0 && checks >= checksToRuleOutElection(verdict)) return verdict
    if (leftMs > 0) report(verdict)
    const backOffMs = everyMs * Math.min(2 ** (checks - 1), 8)
    await pause(leftMs > 0 ? Math.min(backOffMs, leftMs) : backOffMs, signal)
  }
}

/**
 * During an election, members that are all running disagree on the leader and the term, and drop the requests
 * in flight. One dropped request is gone by the next check, but a split vote takes longer.
 */
const checksToRuleOutElection = ({ endpoints, problems }: HealthVerdict): number => {
  const isRunning = ({ healthy, memberId }: EndpointHealth): boolean => healthy || memberId !== ''
  if (endpoints.length < 2 || !endpoints.every(isRunning)) return 1
  const kinds = problems.map(({ kind }) => kind)
  // A dropped read shows as `down`, or as `status` or `unread` (something could not be read). A dropped write
  // shows as `latency` of an unhealthy endpoint.
  const droppedRequestKinds = [
    'down',
    'status',
    'unread',
    ...(endpoints.every(({ healthy }) => healthy) ? [] : ['latency']),
  ]
  if (!kinds.every((kind) => ['leader', 'term', ...droppedRequestKinds].includes(kind))) return 1
  return kinds.includes('leader') || kinds.includes('term') ? 3 : 2
}
