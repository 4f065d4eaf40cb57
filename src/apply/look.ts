import { isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type {
  Answer,
  HealthEntry,
  MemberListReply,
  StatusEntry,
  AlarmEntry,
  MemberListed,
} from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import { alarmsOf } from '../cluster/health.js'
import type { Member } from '../cluster/member.js'
import { fullestOf } from '../cluster/raft-members.js'
import { compareVersions, formatVersion, parseVersion } from '../cluster/version.js'
import type { ClusterView, MemberView } from '../engine/port.js'
import { endpointHealth, endpointStatus, memberList, type EtcdctlCommand } from '../etcd/etcdctl.js'
import { answerOf, healthAnswer, statusAnswer, parseMemberList } from '../etcd/replies.js'
import { clauseOf, Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { memberState, type MemberState } from '../host/roll.js'
import { accessOf } from '../observe/cluster.js'
import type { GatewayReader } from '../observe/gateway.js'
import {
  type AskLoopback,
  askLoopback,
  isReady,
  type MetricsTold,
  toldByMetrics,
} from '../observe/loopback.js'
import { OpenFailure, type HostSession } from '../ssh/port.js'
import { within } from '../time/abort.js'

/** Hosts and what is on them. */
export interface LookAt {
  readonly desired: Pick<Desired, 'layout' | 'members'>
  /** The session to the host of a member; undefined where there is none. */
  readonly sessionOf: (name: string) => HostSession | undefined
  /** A quicker way to ask a member than etcdctl on its host; undefined where there is none. */
  readonly gatewayOf?: (name: string) => GatewayReader | undefined
  /** Its metrics port over connections that are open already; undefined where there are none. */
  readonly loopbackOf?: (name: string) => AskLoopback | undefined
}

const NO_SESSION = 'there is no SSH connection to its host'

/** A timer that does not keep the process alive. */
const UNHELD = { ref: false } as const

/** etcdctl's own limit, the host's limit for its process, and how long a look waits for anything at all; milliseconds. */
const COMMAND_MS = 2000
const PROCESS_MS = 3000
const LOOK_MS = 3500
/** A member that has not told its status to its own host by then is asked from another one too. */
export const SLOW_MS = 1500
/** What has not answered by then may still do so, but is asked in another way as well. */
export const QUICK_MS = 500

/** What systemd says of it, and whether its change is confirmed. */
export const stateOf = ({ desired, sessionOf }: LookAt, { name }: Member): Promise<Answer<MemberState>> => {
  const session = sessionOf(name)
  return answered(
    session && memberState(session, desired.layout, LOOK_MS).then((value) => ({ ok: true as const, value })),
  )
}

/** What its metrics tell; undefined where they do not. */
export const metricsOf = async (at: LookAt, member: Member): Promise<MetricsTold | undefined> => {
  const ask = loopbackTo(at, member)
  return ask && toldByMetrics(ask, COMMAND_MS)
}

const loopbackTo = ({ sessionOf, loopbackOf }: LookAt, { name }: Member): AskLoopback | undefined => {
  const session = sessionOf(name)
  return session && (loopbackOf?.(name) ?? askLoopback(session))
}

/**
 * Does it serve? A learner serves no linearizable reads (etcd server/etcdserver/api/v3rpc/interceptor.go): whoever asks it for one may
 * wait for as long as they do at all, so that its status answers that as well, and no etcdctl is started for one that says what it is.
 */
export const readyOf = (
  at: LookAt,
  member: Member,
  status: Promise<Answer<StatusEntry>>,
): Promise<boolean> => {
  const isLearner = status.then((told) => told.ok && told.value.isLearner)
  const ready = servesReads(at, member, isLearner)
  return Promise.race([ready, isLearner.then((is) => (is ? false : ready))])
}

const servesReads = async (at: LookAt, member: Member, isLearner: Promise<boolean>): Promise<boolean> => {
  const session = at.sessionOf(member.name)
  const ask = loopbackTo(at, member)
  if (!session || !ask) {
    const health = await fromOthers(at, member, endpointHealth, (result) =>
      healthAnswer(result, member.clientUrl),
    )
    return health.ok && isRead(health.value)
  }
  const ready = await isReady(ask, COMMAND_MS)
  if (ready !== undefined) return ready
  if (await Promise.race([nobodyListens(session, member), sleep(COMMAND_MS, false, UNHELD)])) return false
  if (await Promise.race([isLearner, sleep(QUICK_MS, false, UNHELD)])) return false
  const health = await answered(
    askFrom(at, member, member, endpointHealth, (result) => healthAnswer(result, member.clientUrl)),
  )
  return health.ok && isRead(health.value)
}

/** It reads first, and fails for an alarm after that (etcdctl/ctlv3/command/ep_command.go): alarms have a gate of their own. */
const isRead = ({ healthy, error }: HealthEntry): boolean => healthy || error.startsWith('Active Alarm')

/** What a member says to which no session leads: the hosts of the others are asked to ask it, one after the other. */
const fromOthers = async <T>(
  at: LookAt,
  member: Member,
  command: (access: ReturnType<typeof accessOf>) => EtcdctlCommand,
  read: (result: { code: number; stdout: string; stderr: string }) => Answer<T>,
): Promise<Answer<T>> => {
  const others = at.desired.members.filter(({ name }) => name !== member.name && at.sessionOf(name))
  let answer: Answer<T> = { ok: false, reason: NO_SESSION }
  for (const other of others) {
    answer = await answered(askFrom(at, other, member, command, read))
    if (answer.ok) return answer
  }
  return answer
}

/** Its status, by the quickest way that gives it. */
export const statusOf = (at: LookAt, member: Member): Promise<Answer<StatusEntry>> =>
  gatewayOrEtcdctl(at.gatewayOf?.(member.name)?.status(COMMAND_MS), () => statusByEtcdctl(at, member))

/** What the gateway answers; where it fails or is slow, what etcdctl does, if that is sooner. A reason is always that of etcdctl. */
const gatewayOrEtcdctl = async <T>(
  quick: Promise<Answer<T>> | undefined,
  byEtcdctl: () => Promise<Answer<T>>,
): Promise<Answer<T>> => {
  if (!quick) return byEtcdctl()
  const early = await Promise.race([quick, sleep(QUICK_MS, undefined, UNHELD)])
  if (early?.ok) return early
  return firstGood(byEtcdctl(), quick)
}

/** Waiting for an answer from a port where nobody listens would cost etcdctl's whole timeout. */
const statusByEtcdctl = async (at: LookAt, member: Member): Promise<Answer<StatusEntry>> => {
  const session = at.sessionOf(member.name)
  if (!session) {
    return fromOthers(at, member, endpointStatus, (result) => statusAnswer(result, member.clientUrl))
  }
  if (await Promise.race([nobodyListens(session, member), sleep(COMMAND_MS, false, UNHELD)])) {
    return { ok: false, reason: `nothing listens on ${member.clientUrl}` }
  }
  const ask = (from: Member): Promise<Answer<StatusEntry>> =>
    answered(askFrom(at, from, member, endpointStatus, (result) => statusAnswer(result, member.clientUrl)))
  const own = ask(member)
  const { members } = at.desired
  const index = members.indexOf(member)
  const other = [...members.slice(index + 1), ...members.slice(0, index)].find(({ name }) =>
    at.sessionOf(name),
  )
  const early = await Promise.race([own, sleep(SLOW_MS, undefined, UNHELD)])
  if (early?.ok || !other) return own
  return firstGood(own, ask(other))
}

/** Whichever of them has an answer first; where neither has, the reason that the preferred one gives. */
const firstGood = <T>(preferred: Promise<Answer<T>>, other: Promise<Answer<T>>): Promise<Answer<T>> =>
  Promise.any([preferred, other].map(orThrow)).catch(() => preferred)

const orThrow = async <T>(asked: Promise<Answer<T>>): Promise<Answer<T>> => {
  const answer = await asked
  if (!answer.ok) throw new Error(answer.reason)
  return answer
}

const nobodyListens = async (session: HostSession, { address, clientUrl }: Member): Promise<boolean> => {
  // sshd would resolve a name while everything else on the connection waits.
  if (isIP(address) === 0) return false
  try {
    const stream = await session.openTcp(address, Number(new URL(clientUrl).port), COMMAND_MS)
    stream.destroy()
    return false
  } catch (error) {
    return error instanceof OpenFailure && error.kind === 'refused'
  }
}

/** From the first member that turns out ready; where that one fails after all, from the next. */
export const listOf = async (
  at: LookAt,
  readiness: readonly Promise<boolean>[],
): Promise<MemberListReply | undefined> => {
  const asked = new Set<Member>()
  const lists: MemberListReply[] = []
  for (;;) {
    const found = await Promise.any(
      at.desired.members.map(async (member, index) => {
        if (asked.has(member) || !(await readiness[index]!)) throw new Error('not that one')
        return member
      }),
    ).catch(() => undefined)
    if (!found) return fullestOf(lists)
    asked.add(found)
    const listed = await gatewayOrEtcdctl(at.gatewayOf?.(found.name)?.members(COMMAND_MS), () =>
      answered(askFrom(at, found, found, memberList, (result) => answerOf(result, parseMemberList))),
    )
    // Where a member seems never to have been up, others may know better.
    if (listed.ok && listed.value.members.every(({ clientUrls }) => clientUrls.length > 0))
      return listed.value
    if (listed.ok) lists.push(listed.value)
  }
}

const askFrom = <T>(
  { desired, sessionOf }: LookAt,
  from: Member,
  to: Member,
  command: (access: ReturnType<typeof accessOf>) => EtcdctlCommand,
  read: (result: { code: number; stdout: string; stderr: string }) => Answer<T>,
): Promise<Answer<T>> | undefined => {
  const session = sessionOf(from.name)
  const { argv } = command(accessOf(desired, to.clientUrl, COMMAND_MS))
  return session && etcdctlOn(session)(argv, PROCESS_MS).then(read)
}

/** An answer within the time a look has, whatever happens to the connection; undefined: there is no session. */
const answered = async <T>(work: Promise<Answer<T>> | undefined): Promise<Answer<T>> => {
  if (!work) return { ok: false, reason: NO_SESSION }
  const late = sleep(LOOK_MS, { ok: false as const, reason: 'its host does not answer' }, UNHELD)
  try {
    return await Promise.race([work, late])
  } catch (error) {
    return { ok: false, reason: clauseOf(error) }
  }
}

/**
 * The cluster now: every member asked for itself on its own host, all at once; its members from the first one that turns
 * out ready. `closely`: as RollWorld.look has it. Bounded in time whatever hangs. Throws Failure where no host can be asked for anything.
 */
export const lookOverSsh = async (at: LookAt, closely?: readonly string[]): Promise<ClusterView> => {
  const { members } = at.desired
  const asked = members.map((member) => askFor(at, member))
  const asking = Promise.all(
    members.map((member, index) => {
      const close = closely?.includes(member.name) ?? true
      return freshViewOf(at, member, asked[index]!, close)
    }),
  )
  const readiness = asked.map(({ ready }) => ready)
  const [seen, list] = await Promise.all([asking, listOf(at, readiness)])
  if (seen.every(({ view }) => view.activeState === '' && view.status === undefined)) {
    throw new Failure({
      what: 'no host reports the state of its member',
      each: seen.map(({ view, why }) => `${view.name}: ${why}`),
      next: 'check the network between the runner and the hosts, then run again',
    })
  }
  const clusterVersion = highest(seen.map((each) => each.clusterVersion))
  const views = seen.map(({ view }) => view)
  const shown = views.map((view) =>
    at.sessionOf(view.name) || view.status ? view : vouched(view, views, list?.members),
  )
  return { members: shown, listed: list?.members, alarms: alarmsTold(shown), clusterVersion }
}

/** How a member is that nobody can ask, by the connections that the others have to it. */
const vouched = (
  view: MemberView,
  views: readonly MemberView[],
  listed: readonly MemberListed[] = [],
): MemberView => {
  const id = listed.find((row) => [row.name, row.id].includes(view.name))?.id
  const told = views.flatMap(({ status, peers }) => (status && peers ? [peers] : []))
  return id !== undefined && told.length > 0 && told.every((peers) => peers.includes(id))
    ? { ...view, ...SERVING_STATE, ready: true, vouchedFor: true }
    : view
}

/**
 * A member tells the alarms of all with its status. One that is not ready may not have heard yet that an alarm was disarmed, so that it is
 * listened to only where no other one tells. undefined: none that is ready tells, and no other one knows of an alarm.
 */
const alarmsTold = (members: readonly MemberView[]): readonly AlarmEntry[] | undefined => {
  const told = members.filter(({ status }) => status !== undefined)
  const ready = told.filter((member) => member.ready)
  const alarms = alarmsOf((ready.length > 0 ? ready : told).flatMap(({ status }) => status?.errors ?? []))
  return ready.length === 0 && alarms.length === 0 ? undefined : alarms
}

const highest = (versions: readonly (string | undefined)[]): string | undefined => {
  const known = versions.map((text) => parseVersion(text ?? '')).filter((version) => version !== undefined)
  const last = known.sort(compareVersions).at(-1)
  return last && formatVersion(last)
}

/** What a member has been asked for itself. */
interface Asked {
  readonly status: Promise<Answer<StatusEntry>>
  readonly ready: Promise<boolean>
}

const askFor = (at: LookAt, member: Member): Asked => {
  const status = statusOf(at, member)
  return { status, ready: readyOf(at, member, status) }
}

interface Seen {
  readonly view: MemberView
  /** Why its host did not answer; empty where it did. */
  readonly why: string
  /** `etcd_cluster_version`, X.Y.0; undefined where it does not tell. */
  readonly clusterVersion: string | undefined
}

/**
 * etcd listens before it serves, and answers for its status when it does: what the host said of a member that was just starting, a
 * moment before that answer, is of the past then, so the member is looked at once more.
 */
const freshViewOf = async (at: LookAt, member: Member, asked: Asked, close: boolean): Promise<Seen> => {
  const began = performance.now()
  const seen = await viewOf(at, member, asked, close)
  const { status, activeState, ready } = seen.view
  const isPast = status !== undefined && (activeState === 'activating' || !(ready || status.isLearner))
  return isPast && performance.now() - began < SLOW_MS ? viewOf(at, member, askFor(at, member), close) : seen
}

/**
 * What systemd says of a member that serves is known: its service is active, as a member that is being stopped closes its ports first of
 * all (server/embed/etcd.go Close). Nor is a change of it unconfirmed: those that an earlier run had left were settled when this one
 * began, those of this one are confirmed before the next member's turn, and the locks keep everybody else out. To ask for it would cost
 * every host some processes for each member that is rolled.
 */
const SERVING_STATE = { activeState: 'active', subState: 'running', restarts: 0, mainPid: 0 } as const
const SERVING = { ...SERVING_STATE, unconfirmed: false } as const

const stateUnlessServing = async (
  at: LookAt,
  member: Member,
  { ready, status }: Asked,
): Promise<Answer<Pick<MemberState, keyof typeof SERVING>>> => {
  const serving = Promise.all([ready, status]).then(([isReady, told]) => isReady && told.ok)
  const isServing = at.sessionOf(member.name) ? within(serving, QUICK_MS) : serving
  return (await isServing) === true ? { ok: true, value: SERVING } : stateOf(at, member)
}

const viewOf = async (at: LookAt, member: Member, asked: Asked, close: boolean): Promise<Seen> => {
  const [state, isUp, status, told] = await Promise.all([
    // Without a session to its host, that it serves is all there is to know.
    close && at.sessionOf(member.name) ? stateOf(at, member) : stateUnlessServing(at, member, asked),
    asked.ready,
    asked.status,
    metricsOf(at, member),
  ])
  const service = state.ok ? state.value : undefined
  const { peers, clusterVersion } = told ?? {}
  return {
    why: state.ok ? '' : state.reason,
    clusterVersion,
    view: {
      name: member.name,
      activeState: service?.activeState ?? '',
      subState: service?.subState ?? '',
      restarts: service?.restarts ?? 0,
      mainPid: service?.mainPid ?? 0,
      armed: service?.unconfirmed ?? false,
      ready: isUp,
      status: status.ok ? status.value : undefined,
      reason: status.ok ? '' : status.reason,
      ...(peers === undefined ? {} : { peers }),
    },
  }
}
