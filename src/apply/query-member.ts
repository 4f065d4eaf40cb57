/** The queries that make up one observation of a member. Each uses the fastest method that works. */
import { isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Member, portOf } from '../cluster/member.js'
import type { Answer, HealthEntry, MemberListReply, StatusEntry } from '../cluster/status/answers.js'
import { mostCompleteList } from '../cluster/status/raft-members.js'
import { errorClause } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { readMemberState, type MemberState } from '../host/staged-files.js'
import type { Site } from '../host/site.js'
import { HEALTH, MEMBERS, type Query, STATUS } from '../observe/query.js'
import type { GatewayReader } from '../observe/gateway.js'
import {
  type MetricsGetter,
  metricsGetter,
  isReady,
  type MemberMetrics,
  readMetricsPort,
} from '../observe/metrics-client.js'
import { OpenFailure } from '../ssh/host-session.js'

/** The members to observe, and the connections to them. */
export interface ObservationTargets {
  readonly members: readonly Member[]
  /** Returns a member's site, if there is a session to its host. */
  readonly siteOf: (name: string) => Site | undefined
  /** Returns a member's HTTP gateway, if it can be used. The gateway is faster than etcdctl. */
  readonly gatewayOf?: (name: string) => GatewayReader | undefined
  /** Returns open connections to a member's metrics port, if there are any. */
  readonly metricsClientOf?: (name: string) => MetricsGetter | undefined
}

const NO_SESSION = 'there is no SSH connection to its host'

/** A timer that does not keep the process alive. */
const UNREF = { ref: false } as const

/** Time limits: for etcdctl's request, for its process, and for any answer during an observation. */
const COMMAND_MS = 2000
const PROCESS_MS = 3000
const ANSWER_MS = 3500
/** A member that has taken this long to respond is not queried again in the same observation. */
export const SLOW_ANSWER_MS = 1500
/** The time within which a member that serves usually answers. */
export const USUAL_ANSWER_MS = 500

export const readServiceState = (
  { siteOf }: ObservationTargets,
  { name }: Member,
): Promise<Answer<MemberState>> => {
  const site = siteOf(name)
  return answerInTime(
    site && readMemberState(site, ANSWER_MS).then((value) => ({ ok: true as const, value })),
  )
}

/** Returns undefined if the metrics are not available. */
export const readMetrics = async (
  targets: ObservationTargets,
  member: Member,
): Promise<MemberMetrics | undefined> => {
  const metrics = metricsClientFor(targets, member)
  return metrics && readMetricsPort(metrics, COMMAND_MS, { withStart: true })
}

/** Returns undefined if there is no session to the member's host. */
const metricsClientFor = (
  { siteOf, metricsClientOf }: ObservationTargets,
  { name }: Member,
): MetricsGetter | undefined => {
  const site = siteOf(name)
  return site && (metricsClientOf?.(name) ?? metricsGetter(site))
}

/**
 * Checks whether a member serves linearizable reads. A learner never does, and a request to it may hang until
 * its timeout (etcd server/etcdserver/api/v3rpc/interceptor.go). So a status that shows a learner ends the
 * check at once.
 */
export const checkReady = (
  targets: ObservationTargets,
  member: Member,
  status: Promise<Answer<StatusEntry>>,
): Promise<boolean> => {
  const isLearner = status.then((reported) => reported.ok && reported.value.isLearner)
  const ready = servesReads(targets, member, isLearner)
  return Promise.race([ready, isLearner.then((is) => (is ? false : ready))])
}

/**
 * Checks whether a member serves linearizable reads, through its metrics port. If that is inconclusive, uses
 * etcdctl, unless the member is a learner or its port is closed. Without a session, queries from other hosts.
 */
const servesReads = async (
  targets: ObservationTargets,
  member: Member,
  isLearner: Promise<boolean>,
): Promise<boolean> => {
  const site = targets.siteOf(member.name)
  const metrics = metricsClientFor(targets, member)
  if (!site || !metrics) {
    const health = await queryFromOtherHosts(targets, member, HEALTH)
    return health.ok && readSucceeded(health.value)
  }
  const ready = await isReady(metrics, COMMAND_MS)
  if (ready !== undefined) return ready
  if (await Promise.race([isClientPortClosed(site, member), sleep(COMMAND_MS, false, UNREF)])) return false
  if (await Promise.race([isLearner, sleep(USUAL_ANSWER_MS, false, UNREF)])) return false
  const health = await runEtcdctlFrom(targets, member, member, HEALTH)
  return health.ok && readSucceeded(health.value)
}

/**
 * Checks whether the test read of `etcdctl endpoint health` succeeded. An alarm counts as success: the
 * command checks alarms only after its read (etcdctl/ctlv3/command/ep_command.go), and the engine checks them
 * separately.
 */
export const readSucceeded = ({ healthy, error }: HealthEntry): boolean =>
  healthy || error.startsWith('Active Alarm')

/** Runs etcdctl against a member that has no session, from one other host after another until it answers. */
const queryFromOtherHosts = async <T>(
  targets: ObservationTargets,
  member: Member,
  query: Query<T>,
): Promise<Answer<T>> => {
  const others = targets.members.filter(({ name }) => name !== member.name && targets.siteOf(name))
  let answer: Answer<T> = { ok: false, reason: NO_SESSION }
  for (const other of others) {
    answer = await runEtcdctlFrom(targets, other, member, query)
    if (answer.ok) return answer
  }
  return answer
}

export const readStatus = (targets: ObservationTargets, member: Member): Promise<Answer<StatusEntry>> =>
  gatewayOrEtcdctl(targets.gatewayOf?.(member.name)?.status(COMMAND_MS), () =>
    statusByEtcdctl(targets, member),
  )

const gatewayOrEtcdctl = async <T>(
  byGateway: Promise<Answer<T>> | undefined,
  byEtcdctl: () => Promise<Answer<T>>,
): Promise<Answer<T>> => {
  const answer = await answerInTime(byGateway)
  return answer.ok ? answer : byEtcdctl()
}

/**
 * Reads a member's status with etcdctl on its host, or on another host if that fails. A closed port fails at
 * once, because etcdctl would wait for its whole timeout.
 */
const statusByEtcdctl = async (targets: ObservationTargets, member: Member): Promise<Answer<StatusEntry>> => {
  const site = targets.siteOf(member.name)
  if (!site) return queryFromOtherHosts(targets, member, STATUS)
  const isClosed = await Promise.race([isClientPortClosed(site, member), sleep(COMMAND_MS, undefined, UNREF)])
  if (isClosed) return { ok: false, reason: `nothing listens on ${member.clientUrl}` }
  const queryFrom = (from: Member): Promise<Answer<StatusEntry>> =>
    runEtcdctlFrom(targets, from, member, STATUS)
  const { members } = targets
  const index = members.indexOf(member)
  const other = [...members.slice(index + 1), ...members.slice(0, index)].find(({ name }) =>
    targets.siteOf(name),
  )
  // A stalled host would cost a further timeout, and an observation must end well before a rollback timer
  // fires.
  if (isClosed === undefined && other) return queryFrom(other)
  const local = await queryFrom(member)
  // A timeout without a connection error means that the member is slow, so another host would do no better.
  if (local.ok || /deadline exceeded\)?$/.test(local.reason)) return local
  const remote = other && (await queryFrom(other))
  return remote?.ok ? remote : local
}

/** Checks whether a member's client port refuses connections. False if unknown, as for a host name. */
const isClientPortClosed = async (site: Site, { address, clientUrl }: Member): Promise<boolean> => {
  // sshd would resolve a name while everything else on the connection waits.
  if (isIP(address) === 0) return false
  try {
    const stream = await site.openTcp(address, portOf(clientUrl), ANSWER_MS)
    stream.destroy()
    return false
  } catch (error) {
    return error instanceof OpenFailure && error.kind === 'refused'
  }
}

/**
 * Reads the member list from the first member that is ready. Asks the next one if that fails or the list has
 * a member without client URLs, and in the end returns the most complete list, if any.
 */
export const readMemberList = async (
  targets: ObservationTargets,
  readiness: readonly Promise<boolean>[],
): Promise<MemberListReply | undefined> => {
  const queried = new Set<Member>()
  const lists: MemberListReply[] = []
  for (;;) {
    const source = await Promise.any(
      targets.members.map(async (member, index) => {
        if (queried.has(member) || !(await readiness[index]!)) throw new Error('not that one')
        return member
      }),
    ).catch(() => undefined)
    if (!source) return mostCompleteList(lists)
    queried.add(source)
    const listed = await gatewayOrEtcdctl(targets.gatewayOf?.(source.name)?.members(COMMAND_MS), () =>
      runEtcdctlFrom(targets, source, source, MEMBERS),
    )
    // If a member seems never to have started, another member's list may be more complete.
    if (listed.ok && listed.value.members.every(({ clientUrls }) => clientUrls.length > 0))
      return listed.value
    if (listed.ok) lists.push(listed.value)
  }
}

const runEtcdctlFrom = <T>(
  { siteOf }: ObservationTargets,
  from: Member,
  to: Member,
  { command, parse }: Query<T>,
): Promise<Answer<T>> => {
  const site = siteOf(from.name)
  const { argv } = command({ endpoint: to.clientUrl, commandTimeoutMs: COMMAND_MS })
  return answerInTime(site && etcdctlOn(site)(argv, PROCESS_MS).then((result) => parse(result, to.clientUrl)))
}

/** Waits for an answer, and turns a timeout, an error or a missing session (undefined) into a reason. */
const answerInTime = async <T>(pending: Promise<Answer<T>> | undefined): Promise<Answer<T>> => {
  if (!pending) return { ok: false, reason: NO_SESSION }
  const late = sleep(ANSWER_MS, { ok: false as const, reason: 'its host does not answer' }, UNREF)
  try {
    return await Promise.race([pending, late])
  } catch (error) {
    return { ok: false, reason: errorClause(error) }
  }
}
