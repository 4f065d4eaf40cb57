import { parseAlarms } from '../../cluster/status/alarms.js'
import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
  type ClusterAnswers,
  type EndpointAnswers,
  type HealthEntry,
  NO_ALARM_LIST,
} from '../../cluster/status/answers.js'
import type { EtcdctlCommand, RunEtcdctl } from '../../etcd/api/etcdctl.js'
import { type EndpointHealth, type HealthVerdict, problemTexts, whoAnswered } from '../../health/verdict.js'
import { pause, untilAborted } from '../../time/abort.js'
import {
  ALARMS,
  askEndpoint,
  COMMIT,
  type EndpointRoute,
  hashAt,
  HEALTH,
  MEMBERS,
  type Question,
  STATUS,
} from '../ask.js'
import type { DataQueries, DataMember } from '../data.js'
import { connectionError, type TokenClient } from '../token-client.js'

/** A client URL, with the name of the expected member (empty: any). */
interface ProbedEndpoint {
  readonly endpoint: string
  readonly name: string
  /** The index in `from` of the runner on the member's own host. Absent: another runner asks. */
  readonly own?: number
  readonly client?: TokenClient | undefined
}

export interface HealthProbe {
  /** In the order of the verdict. */
  readonly endpoints: readonly ProbedEndpoint[]
  /** etcdctl runners: on hosts of the cluster, or the one on the CI runner. */
  readonly from: readonly RunEtcdctl[]
  /**
   * Returns a variant of the runner with this index that fetches all `commands` in one trip. Absent: a trip
   * for each.
   */
  readonly prefetch?: (runner: number, commands: readonly EtcdctlCommand[]) => RunEtcdctl
  /** The limit for each question, and so for the wait for a dead endpoint. Absent: etcdctl's own. */
  readonly commandTimeoutMs?: number | undefined
  /** True if etcd may deny the status. The member list and the alarm list then tell what they can. */
  readonly mayLackRights?: boolean
  /** True if etcdctl need not be of the member's release. */
  readonly mayHaveOldEtcdctl?: boolean
}

/**
 * Collects health, status and alarms of every endpoint, and the member list. A query that is slow is never
 * repeated, because that would add load to an overloaded member. Failed queries are answers, not thrown.
 * `attempt` counts the earlier probes, so that each one picks another host if a member's own cannot ask.
 */
export const probeHealth = async (probe: HealthProbe, attempt = 0): Promise<ClusterAnswers> => {
  const { endpoints, from, prefetch } = probe
  if (from.length === 0) return noAnswers(endpoints)
  const runners = from.map((run, index) => prefetch?.(index, commandsIfHealthy(probe, index)) ?? run)
  const checks = endpoints.map((target) => checkEndpoint({ ...probe, from: runners }, target, attempt))
  const row = async ({ endpoint, name, own }: ProbedEndpoint, index: number): Promise<EndpointAnswers> => {
    const check = await checks[index]!
    const { runner } = check
    const status = await askIfReached(check, STATUS)
    const mayLackWriteTest = probe.mayHaveOldEtcdctl || (status.ok && status.value.version.startsWith('3.4.'))
    const health = mayLackWriteTest ? await withWriteTested(check) : check.health
    const isDenied = !status.ok && authenticationRefusal(status.reason)?.cause === 'no-role'
    const identity = isDenied && probe.mayLackRights && (await askIfReached(check, MEMBERS))
    return {
      endpoint,
      name,
      health,
      status,
      ...(identity && { identity }),
      ...(runner !== own && { askedBy: runner }),
    }
  }
  const checked = Promise.all(checks)
  const listed = checked.then((all) =>
    askIfReached(
      all.find(({ health }) => isHealthy(health)) ?? all.find(({ health }) => isReached(health)) ?? all[0]!,
      MEMBERS,
    ),
  )
  const [members, ...rows] = await Promise.all([listed, ...endpoints.map(row)])
  const inStatuses = alarmsFromStatuses(rows)
  const denying = (await checked).find((_, index) => rows[index]!.identity?.ok)
  const alarms = inStatuses.ok || !denying ? inStatuses : await askIfReached(denying, ALARMS)
  return { endpoints: await withOwnLists(rows, await checked), members, alarms }
}

/** A member that another tool installed is queried with the files of a running etcd. */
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
  const commit = await askEndpoint(route, COMMIT)
  if (commit.ok) return health
  const error = authenticationRefusal(commit.reason) ? commit.reason : NO_ALARM_LIST
  return { ok: true, value: { ...health.value, healthy: false, error } }
}

/**
 * Asks the endpoints that share a member ID for their own member lists. etcd derives its IDs from the peer
 * URLs and the token, so separate clusters have the same ones if they were started with the defaults
 * (server/etcdserver/api/membership/member.go).
 */
const withOwnLists = (
  rows: readonly EndpointAnswers[],
  checks: readonly EndpointCheck[],
): Promise<readonly EndpointAnswers[]> =>
  Promise.all(
    rows.map(async (row, index) => {
      const id = whoAnswered(row)?.memberId
      const isShared = id && rows.some((other) => other !== row && whoAnswered(other)?.memberId === id)
      return isShared ? { ...row, ownList: await askIfReached(checks[index]!, MEMBERS) } : row
    }),
  )

interface EndpointCheck {
  readonly health: Answer<HealthEntry>
  readonly route: EndpointRoute
  readonly runner: number
}

const routeVia = (
  { from, commandTimeoutMs }: HealthProbe,
  { endpoint, client }: ProbedEndpoint,
  runner: number,
): EndpointRoute => ({ run: from[runner]!, access: { endpoint, commandTimeoutMs }, client })

/** A member that its own host cannot connect to is almost always down, so a second host waits briefly. */
const SECOND_HOST_MS = 2000

/**
 * Asks for an endpoint's health from its own host. If that host cannot run etcdctl or cannot connect, the
 * next host that can run etcdctl asks.
 */
const checkEndpoint = async (
  probe: HealthProbe,
  target: ProbedEndpoint,
  attempt: number,
): Promise<EndpointCheck> => {
  const checkFrom = async (
    runner: number,
    commandTimeoutMs = probe.commandTimeoutMs,
  ): Promise<EndpointCheck> => {
    const route = routeVia({ ...probe, commandTimeoutMs }, target, runner)
    return { health: await withCause(await askEndpoint(route, HEALTH), route), route, runner }
  }
  const own = target.own === undefined ? undefined : await checkFrom(target.own)
  if (own && isReached(own.health)) return own
  const others = [...probe.from.keys()].filter((runner) => runner !== target.own)
  let failed = own
  for (const turn of others.keys()) {
    const runner = others[(attempt + turn) % others.length]!
    const other = await checkFrom(runner, own?.health.ok ? SECOND_HOST_MS : undefined)
    failed ??= other
    if (!other.health.ok) continue
    // An endpoint without a name is asked from the CI runner.
    if (other.health.value.healthy || target.name === '') return other
    const ownHealth = own?.health
    if (ownHealth?.ok) break
    return { ...other, health: withFirewallNamed(other.health.value, ownHealth?.reason) }
  }
  return failed!
}

/** Some builds of etcdctl 3.4 do not log why they could not connect, which hides a TLS error. */
const withCause = async (
  health: Answer<HealthEntry>,
  { client }: EndpointRoute,
): Promise<Answer<HealthEntry>> =>
  client && health.ok && health.value.failedAt === 'connection' && health.value.cause === ''
    ? { ok: true, value: { ...health.value, cause: await connectionError(client, SECOND_HOST_MS) } }
    : health

const isReached = (health: Answer<HealthEntry>): boolean =>
  health.ok && health.value.failedAt !== 'connection'

/** Skips an endpoint that accepts no connection, because each query would wait for its whole timeout. */
const askIfReached = async <T>(
  { health, route }: EndpointCheck,
  question: Question<T>,
): Promise<Answer<T>> => {
  if (!health.ok) return health
  const { error, cause } = health.value
  return isReached(health)
    ? askEndpoint(route, question)
    : { ok: false, reason: cause === '' ? error : `${error} (${cause})` }
}

const HOST_MAY_BE_OFF = 'a firewall may close its client port to the other hosts, or the host is off'

/** Adds to what another host found of an unhealthy endpoint that a firewall may be all that it has met. */
const withFirewallNamed = (entry: HealthEntry, ownReason: string | undefined): Answer<HealthEntry> => {
  const own = `its own host could not query it${ownReason === undefined ? '' : `: ${ownReason}`}`
  const causes = [entry.cause, own, HOST_MAY_BE_OFF]
  return {
    ok: true,
    value: { ...entry, isHostUnreachable: true, cause: causes.filter((cause) => cause !== '').join('; ') },
  }
}

/**
 * Returns the etcdctl commands of one runner in a health check in which every endpoint is healthy, in order:
 * health, status, the member list for the first endpoint, and the write test that etcdctl may lack.
 */
const commandsIfHealthy = (
  { endpoints, commandTimeoutMs, mayHaveOldEtcdctl }: HealthProbe,
  runner: number,
): readonly EtcdctlCommand[] => {
  const target = endpoints.find(({ own }) => own === runner)
  if (target === undefined) return []
  const reads = target === endpoints[0] ? [HEALTH, STATUS, MEMBERS] : [HEALTH, STATUS]
  const questions = mayHaveOldEtcdctl ? [...reads, COMMIT] : reads
  return questions.map(({ command }) => command({ endpoint: target.endpoint, commandTimeoutMs }))
}

/**
 * Returns the healthy members, whose data can be compared. A member's applied index is only known to match
 * its data after it has served a linearizable read.
 */
export const comparableMembers = ({ endpoints, members }: ClusterAnswers): readonly DataMember[] =>
  endpoints.flatMap(({ endpoint, name, health, status, ownList }) => {
    if (!status.ok || !isHealthy(health)) return []
    // Endpoints with one member ID would get one name.
    const listed = members.ok && !ownList ? members.value.members : []
    const known = name || listed.find(({ id }) => id === status.value.memberId)?.name
    return [{ name: known || endpoint, status: status.value }]
  })

/** Returns the status and hash queries for comparing the members' data, on the routes that gave `answers`. */
export const dataQueries = (probe: HealthProbe, answers: ClusterAnswers): DataQueries => {
  const askAll = <T>(members: readonly DataMember[], question: Question<T>): Promise<readonly Answer<T>[]> =>
    Promise.all(
      members.map(({ status }) => {
        const index = probe.endpoints.findIndex(({ endpoint }) => endpoint === status.endpoint)
        const target = probe.endpoints[index]!
        return askEndpoint(
          routeVia(probe, target, answers.endpoints[index]!.askedBy ?? target.own!),
          question,
        )
      }),
    )
  return {
    statuses: (members) => askAll(members, STATUS),
    hashes: (members, revision) => askAll(members, hashAt(revision)),
  }
}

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

export interface WaitHealthy {
  /** Queries the cluster and evaluates its health once. */
  readonly observe: () => Promise<HealthVerdict>
  /** Time limit for becoming healthy. The last check may end after it. */
  readonly timeoutMs: number
  /** The pause after the first check. It doubles after each further one, up to eight times as long. */
  readonly everyMs: number
  /** Called with the problems at the first unhealthy verdict, and whenever they change. */
  readonly onWaiting: (text: string) => void
  /** Checks after an unhealthy verdict whether waiting is of no use. */
  readonly isHopeless?: (verdict: HealthVerdict) => Promise<boolean>
  readonly signal?: AbortSignal | undefined
}

/**
 * Repeats the health check until it passes, `isHopeless` accepts its verdict, or the time is up. Returns the
 * last verdict, and checks at least once, or more often if an election may be the cause. An abort rejects
 * with the signal's reason.
 */
export const waitHealthy = async ({
  observe,
  timeoutMs,
  everyMs,
  onWaiting,
  isHopeless,
  signal,
}: WaitHealthy): Promise<HealthVerdict> => {
  let reported = ''
  const report = ({ problems }: HealthVerdict): void => {
    const text = problemTexts(problems).join('; ')
    if (text !== reported) onWaiting(text)
    reported = text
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
  // A dropped write shows as `latency` of an unhealthy endpoint.
  const dropped = [
    'down',
    'status',
    'unread',
    ...(endpoints.every(({ healthy }) => healthy) ? [] : ['latency']),
  ]
  if (!kinds.every((kind) => ['leader', 'term', ...dropped].includes(kind))) return 1
  return kinds.includes('leader') || kinds.includes('term') ? 3 : 2
}
