import { parseAlarms } from '../../cluster/alarms.js'
import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
  type ClusterAnswers,
  type EndpointAnswers,
  type HealthEntry,
  type MemberListReply,
} from '../../cluster/answers.js'
import type { EtcdctlCommand, RunEtcdctl } from '../../etcd/etcdctl.js'
import { HOST_MAY_BE_OFF } from '../../health/advice.js'
import { type HealthVerdict, problemTexts } from '../../health/verdict.js'
import { undefinedIfLate, untilAborted } from '../../time/abort.js'
import { pollUntil } from '../../time/poll.js'
import {
  ALARMS,
  askEndpoint,
  askTogether,
  type EndpointRoute,
  joinEndpoints,
  hashAt,
  HEALTH,
  MEMBERS,
  type Question,
  STATUS,
} from '../ask.js'
import type { RecentReads } from '../cluster.js'
import type { DataQueries, DataMember } from '../data.js'

/** A client URL, with the name of the expected member (empty: any). */
interface ProbedEndpoint {
  readonly endpoint: string
  readonly name: string
  /** The index in `from` of the runner on the member's own host. Absent: the first runner asks. */
  readonly own?: number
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
  readonly commandTimeoutMs?: number
  /** True if etcd may deny the status. The member list and the alarm list then tell what they can. */
  readonly mayLackRights?: boolean
}

/**
 * Collects health, status and alarms of every endpoint, and the member list. Each endpoint is asked from its
 * own host, and from the others only if that brings no good answer in time. Health is asked first and by
 * itself, so that the starts of other etcdctl processes do not inflate its latency. Failed queries are
 * answers, not thrown.
 */
export const probeHealth = async (probe: HealthProbe): Promise<ClusterAnswers> => {
  const { endpoints, from, prefetch, commandTimeoutMs } = probe
  if (from.length === 0) throw new Error('there is no place to ask from')
  const runners = from.map((run, index) => prefetch?.(index, commandsIfHealthy(probe, index)) ?? run)
  const routes = endpoints.map(({ endpoint, own = 0 }) => ({
    run: runners[own]!,
    access: { endpoint, commandTimeoutMs },
  }))
  const orElsewhere = <T>(index: number, question: Question<T>, first: Promise<Answer<T>>) => {
    const others = from.filter((_, runner) => runner !== (endpoints[index]!.own ?? 0))
    const routesFromOthers = others.map((run) => ({ ...routes[index]!, run }))
    return firstOrOthers(first, routesFromOthers, question)
  }
  const healths = askTogether(routes, HEALTH).map(async (asked, index) => {
    const { name, own } = endpoints[index]!
    const answer = await orElsewhere(index, HEALTH, asked)
    // An endpoint without a name is asked from the runner.
    if (!answer.ok || answer.value.healthy || name === '') return answer
    const first = own === undefined ? undefined : await asked
    return first?.ok ? answer : withFirewallNamed(answer.value, first?.reason)
  })
  const early = await Promise.all(healths.map((health) => undefinedIfLate(health, SLOW_MS)))
  // Healthy endpoints can share a command, because none of them will hold up the others.
  const serving = routes.filter((_, index) => isHealthy(early[index]))
  const statuses = askTogether(serving, STATUS)
  const row = async ({ endpoint, name }: ProbedEndpoint, index: number): Promise<EndpointAnswers> => {
    const route = routes[index]!
    const asked = statuses[serving.indexOf(route)] ?? askEndpoint(route, STATUS)
    const status = await orElsewhere(index, STATUS, asked)
    const isDenied = !status.ok && authenticationRefusal(status.reason)?.cause === 'no-role'
    const identity = isDenied && probe.mayLackRights && (await askEndpoint(route, MEMBERS))
    return { endpoint, name, health: await healths[index]!, status, ...(identity && { identity }) }
  }
  const listAt = (index: number) => orElsewhere(index, MEMBERS, askEndpoint(routes[index]!, MEMBERS))
  const listMembers = async (): Promise<Answer<MemberListReply>> => {
    const found = await listAt(Math.max(0, early.findIndex(isHealthy)))
    if (found.ok || serving.length > 0) return found
    const later = (await Promise.all(healths)).findIndex(isHealthy)
    return later < 0 ? found : listAt(later)
  }
  const [members, ...rows] = await Promise.all([listMembers(), ...endpoints.map(row)])
  const inStatuses = alarmsFromStatuses(rows)
  const denying = routes.find((_, index) => rows[index]!.identity?.ok)
  const alarms = inStatuses.ok || !denying ? inStatuses : await askEndpoint(denying, ALARMS)
  return { endpoints: rows, members, alarms }
}

/**
 * The wait for an answer, before other questions and runners go ahead without it. A healthy endpoint has
 * answered by then, even if it shared a command with a dead one and was asked again.
 */
const SLOW_MS = 1600

/** Adds to what another host found of an unhealthy endpoint that a firewall may be all that it has met. */
const withFirewallNamed = (entry: HealthEntry, ownReason: string | undefined): Answer<HealthEntry> => {
  const own = `its own host could not ask it${ownReason === undefined ? '' : `: ${ownReason}`}`
  const causes = [entry.cause, own, HOST_MAY_BE_OFF]
  return { ok: true, value: { ...entry, cause: causes.filter((cause) => cause !== '').join('; ') } }
}

/**
 * Returns the answer `first`. If that is bad or slow, asks on the other routes too, and returns the first
 * good answer, else any answer, with `first` preferred. They get no more time than a slow `first` takes, so
 * that a dead endpoint is waited for once.
 */
const firstOrOthers = async <T>(
  first: Promise<Answer<T>>,
  others: readonly EndpointRoute[],
  question: Question<T>,
): Promise<Answer<T>> => {
  const isGood = (answer: Answer<T>): boolean => answer.ok && question.isWhole?.(answer.value) !== false
  const early = await undefinedIfLate(first, SLOW_MS)
  if (early && isGood(early)) return early
  const asked = others.map((route) => askEndpoint(route, question))
  const best = Promise.any(
    asked.map(async (one) => {
      if (!isGood(await one)) throw new Error('no good answer')
      return one
    }),
  ).catch(async () => (await Promise.all([first, ...asked])).find(({ ok }) => ok) ?? first)
  return early ? best : Promise.race([best, first])
}

/**
 * Starts the queries for status and member list now, and returns a copy of `probe` that uses their answers,
 * for one health check. `endpoint health` is not started early, because it lists the alarms, which adds an
 * entry to the raft log. What `recent` has is not asked again.
 */
export const withReadsAhead = ({ prefetch, ...probe }: HealthProbe, recent?: RecentReads): HealthProbe => ({
  ...probe,
  from: probe.from.map((run, index) => {
    const [, ...reads] = commandsIfHealthy(probe, index)
    const ahead = new Map(
      reads.map(({ argv, timeoutMs }) => [
        argv.join('\0'),
        recent?.(argv) ?? run(argv, timeoutMs).catch(() => undefined),
      ]),
    )
    return async (argv, timeoutMs) => (await ahead.get(argv.join('\0'))) ?? run(argv, timeoutMs)
  }),
})

/**
 * Returns the etcdctl commands of one runner in a health check in which every endpoint is healthy, in order:
 * health, status and, for the first endpoint, the member list.
 */
const commandsIfHealthy = (
  { endpoints, commandTimeoutMs }: HealthProbe,
  runner: number,
): readonly EtcdctlCommand[] => {
  const asked = endpoints.filter(({ own = 0 }) => own === runner)
  const accesses = asked.map(({ endpoint }) => ({ endpoint, commandTimeoutMs }))
  if (asked.length === 0) return []
  return [
    joinEndpoints(accesses, HEALTH.command),
    joinEndpoints(accesses, STATUS.command),
    ...(asked[0] === endpoints[0] ? [MEMBERS.command(accesses[0]!)] : []),
  ]
}

/**
 * Returns the healthy members, whose data can be compared. A member's applied index is only known to match
 * its data after it has served a linearizable read.
 */
export const comparableMembers = ({ endpoints, members }: ClusterAnswers): readonly DataMember[] =>
  endpoints.flatMap(({ endpoint, name, health, status }) => {
    if (!status.ok || !isHealthy(health)) return []
    const listed = members.ok ? members.value.members : []
    const known = name || listed.find(({ id }) => id === status.value.memberId)?.name
    return [{ name: known || endpoint, status: status.value }]
  })

/**
 * Returns the status and hash queries for comparing the members' data. A member that does not answer the
 * etcdctl on its own host is asked with the next in `from`.
 */
export const dataQueries = ({ endpoints, from, commandTimeoutMs }: HealthProbe): DataQueries => {
  const askAll = async <T>(
    members: readonly DataMember[],
    question: Question<T>,
    turn = 0,
  ): Promise<readonly Answer<T>[]> => {
    const routes = members.map(({ status: { endpoint } }) => {
      const own = endpoints.find((probed) => probed.endpoint === endpoint)?.own ?? 0
      return { run: from[(own + turn) % from.length]!, access: { endpoint, commandTimeoutMs } }
    })
    const answers = await Promise.all(askTogether(routes, question))
    const silent = members.filter((_, index) => !answers[index]!.ok)
    if (silent.length === 0 || turn + 1 === from.length) return answers
    const elsewhere = await askAll(silent, question, turn + 1)
    return members.map((member, index) => {
      const other = elsewhere[silent.indexOf(member)]
      return other?.ok ? other : answers[index]!
    })
  }
  return {
    statuses: (members) => askAll(members, STATUS),
    hashes: (members, revision) => askAll(members, hashAt(revision)),
  }
}

const isHealthy = (health: Answer<HealthEntry> | undefined): boolean =>
  health?.ok === true && health.value.healthy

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
  /** Asks and judges once. */
  readonly look: () => Promise<HealthVerdict>
  /** Time limit for becoming healthy. The last check may end after it. */
  readonly timeoutMs: number
  /** Pause between two checks. */
  readonly everyMs: number
  /** Called with the problems at the first unhealthy verdict, and whenever they change. */
  readonly onWaiting: (text: string) => void
  /** Checks after an unhealthy verdict whether waiting is of no use. */
  readonly isHopeless?: (verdict: HealthVerdict) => Promise<boolean>
  readonly signal?: AbortSignal | undefined
}

/**
 * Repeats the health check until it passes, `isHopeless` accepts its verdict, or the time is up. Returns the
 * last verdict, and checks at least once. An abort rejects with the signal's reason.
 */
export const waitHealthy = async ({
  look,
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
  const lookUnlessAborted = (): Promise<HealthVerdict> => {
    signal?.throwIfAborted()
    return untilAborted(look(), signal)
  }
  const isSettled = async (verdict: HealthVerdict) =>
    verdict.healthy || (await isHopeless?.(verdict)) === true
  return pollUntil(lookUnlessAborted, isSettled, { timeoutMs, everyMs, signal, onWaiting: report })
}
