import type {
  AlarmEntry,
  Answer,
  ClusterAnswers,
  EndpointAnswers,
  HealthEntry,
  MemberListReply,
} from '../cluster/answers.js'
import { parseAlarms, type HealthVerdict, problemTexts } from '../cluster/health.js'
import { memberList, type EtcdctlCommand, type RunEtcdctl } from '../etcd/etcdctl.js'
import { toAnswer, parseMemberList } from '../etcd/replies.js'
import { undefinedIfLate, untilAborted } from '../time/abort.js'
import { pollUntil } from '../time/poll.js'
import {
  askEndpoint,
  askTogether,
  runAndParse,
  type EndpointRoute,
  joinEndpoints,
  hashAt,
  HEALTH,
  type Question,
  STATUS,
} from './ask.js'
import type { DataQueries, DataMember } from './data.js'

export interface HealthProbe {
  /** Client URLs in the order of the verdict, each with the name of the expected member (empty: any). */
  readonly endpoints: readonly { readonly endpoint: string; readonly name: string }[]
  /** etcdctl runners, the preferred one first: on hosts of the cluster, or the one on the CI runner. */
  readonly from: readonly RunEtcdctl[]
  /**
   * Returns a variant of the first runner that fetches all `commands` in one trip. Absent: a trip for each.
   */
  readonly prefetch?: (commands: readonly EtcdctlCommand[]) => RunEtcdctl
  /** The limit for each question, and so for the wait for a dead endpoint. Absent: etcdctl's own. */
  readonly commandTimeoutMs?: number
}

/**
 * Collects health, status and alarms of every endpoint, and the member list, with `probe.prefetch` or the
 * first etcdctl in `probe.from`. If that finds no healthy endpoint in time, the others ask too, and the best
 * result wins. Failed queries are answers, not thrown.
 */
export const probeHealth = async (probe: HealthProbe): Promise<ClusterAnswers> => {
  const [first, ...further] = probe.from
  if (!first) throw new Error('there is no place to ask from')
  const asked = startHealthQueries(probe.prefetch?.(commandsIfHealthy(probe)) ?? first, probe)
  const others = further.map((run) => () => startHealthQueries(run, probe))
  if (others.length === 0 || (await undefinedIfLate(asked.healthy, SLOW_MS)) !== undefined)
    return asked.answers
  const views = await Promise.all([asked, ...others.map((ask) => ask())].map(({ answers }) => answers))
  return views.reduce((best, view) => (scoreView(view) > scoreView(best) ? view : best))
}

/**
 * Starts the queries for status and member list now, and returns a copy of `probe` that uses their answers,
 * for one health check. `endpoint health` is not started early, because it lists the alarms, which adds an
 * entry to the raft log.
 */
export const withReadsAhead = ({ prefetch, ...probe }: HealthProbe): HealthProbe => {
  const [run, ...further] = probe.from
  if (!run) return probe
  const [, ...reads] = commandsIfHealthy(probe)
  const ahead = new Map(
    reads.map(({ argv, timeoutMs }) => [argv.join('\0'), run(argv, timeoutMs).catch(() => undefined)]),
  )
  const first: RunEtcdctl = async (argv, timeoutMs) =>
    (await ahead.get(argv.join('\0'))) ?? run(argv, timeoutMs)
  return { ...probe, from: [first, ...further] }
}

/**
 * Returns the etcdctl commands of a health check in which every endpoint is healthy, in order: health, status
 * and member list.
 */
const commandsIfHealthy = ({ endpoints, commandTimeoutMs }: HealthProbe): readonly EtcdctlCommand[] => {
  const accesses = endpoints.map(({ endpoint }) => ({ endpoint, commandTimeoutMs }))
  return [
    joinEndpoints(accesses, HEALTH.command),
    joinEndpoints(accesses, STATUS.command),
    memberList(accesses[0]!),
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
 * Returns the status and hash queries for comparing the members' data. A member that does not answer one
 * etcdctl in `from` is asked with the next.
 */
export const dataQueries = ({ from, commandTimeoutMs }: HealthProbe): DataQueries => {
  const askAll = async <T>(
    members: readonly DataMember[],
    question: Question<T>,
    [run, ...others] = from,
  ): Promise<readonly Answer<T>[]> => {
    if (!run) return members.map(() => ({ ok: false, reason: 'there is no place to ask from' }))
    const routes = members.map(({ status }) => ({
      run,
      access: { endpoint: status.endpoint, commandTimeoutMs },
    }))
    const answers = await Promise.all(askTogether(routes, question))
    const silent = members.filter((_, index) => !answers[index]!.ok)
    if (silent.length === 0 || others.length === 0) return answers
    const elsewhere = await askAll(silent, question, others)
    return members.map((member, index) => elsewhere[silent.indexOf(member)] ?? answers[index]!)
  }
  return {
    statuses: (members) => askAll(members, STATUS),
    hashes: (members, revision) => askAll(members, hashAt(revision)),
  }
}

const isHealthy = (health: Answer<HealthEntry> | undefined): boolean =>
  health?.ok === true && health.value.healthy

/**
 * Rates the answers that one etcdctl got from the cluster; higher is better. Healthy endpoints count most,
 * then any answers.
 */
const scoreView = ({ endpoints }: ClusterAnswers): number =>
  endpoints.reduce((sum, { health, status }) => {
    const healthy = isHealthy(health) ? 1000 : 0
    return sum + healthy + (health.ok ? 1 : 0) + (status.ok ? 1 : 0)
  }, 0)

/**
 * The wait for an endpoint's health, before the other questions and runners go ahead without it. A healthy
 * endpoint has answered by then, even if it shared a command with a dead one and was asked again.
 */
const SLOW_MS = 1600

interface PendingView {
  /** The first endpoint that turned out healthy; undefined once it is known that none is. */
  readonly healthy: Promise<string | undefined>
  readonly answers: Promise<ClusterAnswers>
}

/**
 * Starts the queries of a health check with the etcdctl `run`, and returns promises of the first healthy
 * endpoint and of all answers. Health is asked first and by itself, so that the starts of other etcdctl
 * processes do not inflate its latency.
 */
const startHealthQueries = (run: RunEtcdctl, { endpoints, commandTimeoutMs }: HealthProbe): PendingView => {
  const routes = endpoints.map(({ endpoint }): EndpointRoute => ({
    run,
    access: { endpoint, commandTimeoutMs },
  }))
  const healths = askTogether(routes, HEALTH)
  const healthy = Promise.any(
    healths.map(async (asked, index) => {
      if (!isHealthy(await asked)) throw new Error('not healthy')
      return endpoints[index]?.endpoint
    }),
  ).catch(() => undefined)

  const listMembersAt = (endpoint: string): Promise<Answer<MemberListReply>> =>
    runAndParse(run, memberList({ endpoint, commandTimeoutMs }), (result) =>
      toAnswer(result, parseMemberList),
    )
  const members = async (): Promise<Answer<MemberListReply>> => {
    const best = await undefinedIfLate(healthy, SLOW_MS)
    const found = await listMembersAt(best ?? endpoints[0]?.endpoint ?? '')
    const later = best === undefined && !found.ok ? await healthy : undefined
    return later === undefined ? found : listMembersAt(later)
  }
  const collectAnswers = async (): Promise<ClusterAnswers> => {
    const earlyHealths = await Promise.all(healths.map((health) => undefinedIfLate(health, SLOW_MS)))
    // Healthy endpoints can share a command, because none of them will hold up the others.
    const serving = routes.filter((_, index) => isHealthy(earlyHealths[index]))
    const statuses = askTogether(serving, STATUS)
    const row = async (
      { endpoint, name }: HealthProbe['endpoints'][number],
      index: number,
    ): Promise<EndpointAnswers> => {
      const route = routes[index]!
      const status = await (statuses[serving.indexOf(route)] ?? askEndpoint(route, STATUS))
      return { endpoint, name, health: await healths[index]!, status }
    }
    const [found, ...rows] = await Promise.all([members(), ...endpoints.map(row)])
    return { endpoints: rows, members: found, alarms: alarmsFromStatuses(rows) }
  }
  return { healthy, answers: collectAnswers() }
}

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
