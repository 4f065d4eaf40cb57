import type { Member } from '../cluster/member.js'
import type { ClusterObserved, MemberStatus, SilentMember, AccessRefused } from '../cluster/observed.js'
import { parseAlarms } from '../cluster/status/alarms.js'
import type { MemberListed, StatusEntry } from '../cluster/status/answers.js'
import { mostCompleteList } from '../cluster/status/raft-members.js'
import { electionTimeoutMs, memberList, type EtcdctlCommand } from '../etcd/api/etcdctl.js'
import { toAnswer, parseMemberList } from '../etcd/api/replies.js'
import { commonNameOf } from '../etcd/common-name.js'
import { etcdctlOn, runEtcdctl } from '../host/etcdctl.js'
import type { CommandResult } from '../ssh/host-session.js'
import { pollUntil } from '../time/poll.js'
import { probeRootAccess, STATUS } from './query.js'
import { checkData, dataSourceOn } from './data.js'
import { isHostOf, type ObservedMember } from './links.js'

/** A short limit: a live member answers in milliseconds, and a dead one must not hold up the others. */
const COMMAND_TIMEOUT_MS = 3000

/** etcdctl also reports a timeout for a closed port or a rejected certificate, and then adds that cause. */
const isUnexplainedTimeout = (reason: string): boolean =>
  reason.includes('deadline exceeded') && !/x509|tls:|refused|unreachable|no route/.test(reason)

/** A host with the results of the commands of `memberCommands`. */
export interface HostWithResults extends ObservedMember {
  readonly results: readonly CommandResult[]
}

/**
 * Returns the etcdctl commands that an observation runs for each running member: member list and status. A
 * member without a quorum answers only the status request.
 */
export const memberCommands = ({ clientUrl }: Pick<Member, 'clientUrl'>): readonly EtcdctlCommand[] => {
  const access = { endpoint: clientUrl, commandTimeoutMs: COMMAND_TIMEOUT_MS }
  return [memberList(access), STATUS.command(access)]
}

/**
 * Returns the results of `memberCommands`, and retries while the member has no leader and an election may be
 * in progress. The first attempt has already outlasted an election, unless the election timeout is long.
 */
export const resultsAfterElection = async (observed: HostWithResults): Promise<readonly CommandResult[]> => {
  const timeoutMs = 2 * electionTimeoutMs(observed.host) - COMMAND_TIMEOUT_MS
  if (timeoutMs <= 0 || !isWithoutLeader(observed.results)) return observed.results
  const query = () =>
    Promise.all(memberCommands(observed.member).map((command) => runEtcdctl(observed.site, command)))
  const last = await pollUntil(query, (results) => !isWithoutLeader(results), { timeoutMs, everyMs: 200 })
  // Query once more, because a status taken while the list request was waiting still has the old leader.
  return isWithoutLeader(last) ? last : query()
}

const isWithoutLeader = ([list, status]: readonly CommandResult[]): boolean =>
  status?.code === 0 && list?.code !== 0 && /deadline exceeded|no leader|leader changed/.test(list!.stderr)

export interface ClusterObservation {
  /** Undefined if no member runs or none answers. */
  readonly cluster: ClusterObserved | undefined
  /** The members whose service is active, but whose etcd did not answer. */
  readonly silent: readonly SilentMember[]
  /** The members that returned a member list, each with its status. */
  readonly serving: readonly ServingMember[]
}

export interface ServingMember {
  readonly observed: ObservedMember
  readonly status: StatusEntry
}

/**
 * Combines the members' answers into one view of the cluster. The most frequent cluster ID wins, and members
 * of other clusters are listed in `elsewhere`.
 */
export const observeCluster = (hosts: readonly HostWithResults[]): ClusterObservation => {
  const replies = hosts.flatMap((observed) => {
    const [list, status] = observed.results
    if (!list || !status) return []
    const { name: member, clientUrl } = observed.member
    return [
      { observed, member, answer: toAnswer(list, parseMemberList), status: STATUS.parse(status, clientUrl) },
    ]
  })
  const silent = replies.flatMap(({ member, answer, status }) => {
    const failed = [answer, status].find(({ ok }) => !ok)
    const timedOut = !status.ok && isUnexplainedTimeout(status.reason) && { statusTimedOut: true as const }
    return failed?.ok === false ? [{ member, reason: failed.reason, ...timedOut }] : []
  })
  const lists = replies.flatMap(({ member, answer }) => (answer.ok ? [{ member, ...answer.value }] : []))
  const ids = lists.map(({ clusterId }) => clusterId)
  const votes = (id: string): number => ids.filter((other) => other === id).length
  // The first in the order of `hosts` wins a tie.
  const clusterId = ids.reduce<string | undefined>(
    (best, id) => (best === undefined || votes(id) > votes(best) ? id : best),
    undefined,
  )
  const reply = mostCompleteList(lists.filter((candidate) => candidate.clusterId === clusterId))
  if (!reply) return { cluster: undefined, silent, serving: [] }
  const elsewhere = lists
    .filter((candidate) => candidate.clusterId !== clusterId)
    .map(({ member, clusterId: other }) => ({ member, clusterId: other }))
  const withStatus = replies.flatMap(({ observed, answer, status }) =>
    status.ok ? [{ observed, answer, status: status.value }] : [],
  )
  const statuses = withStatus.map(({ observed, status }) => toMemberStatus(observed.member.name, status))
  const alarms = parseAlarms(withStatus.flatMap(({ status }) => status.errors))
  const cluster = {
    clusterId: reply.clusterId,
    members: reply.members,
    ...(elsewhere.length > 0 ? { elsewhere } : {}),
    // Omitted if empty: that would suggest that all members are down, but etcd may only have denied the call.
    ...(statuses.length > 0 ? { statuses } : {}),
    ...(alarms.length > 0 ? { alarms } : {}),
  }
  return { cluster, silent, serving: withStatus.filter(({ answer }) => answer.ok) }
}

/**
 * Returns the IDs of the members in the member list that are on none of `hosts`, but answer a status request
 * from the host of a serving member.
 */
export const observeMembersOutsideHosts = async (
  hosts: readonly ObservedMember[],
  { cluster, serving }: Pick<ClusterObservation, 'cluster' | 'serving'>,
): Promise<readonly string[]> => {
  const responds = async ({ clientUrls: [clientUrl = ''] }: MemberListed): Promise<boolean> => {
    const command = STATUS.command({ endpoint: clientUrl, commandTimeoutMs: COMMAND_TIMEOUT_MS })
    // All hosts ask in parallel, because a dead member costs each of them the full timeout.
    const results = await Promise.all(
      serving.map(({ observed }) => runEtcdctl(observed.site, command).catch(() => undefined)),
    )
    return results.some((result) => result !== undefined && STATUS.parse(result, clientUrl).ok)
  }
  const others = (cluster?.members ?? []).filter(
    (row) => row.clientUrls.length > 0 && !hosts.some((observed) => isHostOf(observed, row)),
  )
  const respondingIds = await Promise.all(others.map(async (row) => ((await responds(row)) ? [row.id] : [])))
  return respondingIds.flat()
}

/**
 * Compares the members' data. Each member must have applied its log (see findDivergence), which is certain
 * once it has returned a member list: the list is linearizable since 3.5, and older releases serve no client
 * before they have applied their log (server/embed/serve.go).
 */
export const observeData = async (
  members: readonly ServingMember[],
): Promise<Pick<ClusterObserved, 'divergence' | 'dataUnknown' | 'dataCompared'>> => {
  const dataCompared = await checkData(
    members.map(({ observed: { site, member }, status }) => ({ ...dataSourceOn(site, member), status })),
  )
  const { divergence, unknown } = dataCompared
  return {
    dataCompared,
    ...(divergence === undefined ? {} : { divergence }),
    ...(unknown === undefined ? {} : { dataUnknown: unknown }),
  }
}

const toMemberStatus = (member: string, entry: StatusEntry): MemberStatus => ({
  member,
  version: entry.version,
  storageVersion: entry.storageVersion,
  isLeader: entry.leader !== '' && entry.leader === entry.memberId,
  ...(entry.dbSize > 0 ? { dbSize: entry.dbSize } : {}),
  ...(entry.dbSizeInUse > 0 ? { dbSizeInUse: entry.dbSizeInUse } : {}),
  ...(entry.revision === '0' ? {} : { revision: entry.revision }),
  ...(entry.downgradeTo === undefined ? {} : { downgradeTo: entry.downgradeTo }),
  ...(entry.leader === '' ? {} : { raft: { term: entry.raftTerm, index: entry.raftIndex } }),
})

/**
 * Finds the active members on which etcd-deploy lacks etcd's root role. Tests one member for each user name.
 * A member that does not answer is not reported.
 */
export const observeAccess = async (hosts: readonly ObservedMember[]): Promise<readonly AccessRefused[]> => {
  const byName = new Map<string, ObservedMember[]>()
  for (const observed of hosts.filter(({ host }) => host.service.activeState === 'active')) {
    const user = observed.site.login?.user ?? commonNameOf(observed.host.files.serverCertificate?.text ?? '')
    byName.set(user, [...(byName.get(user) ?? []), observed])
  }
  const refusals = await Promise.all(
    [...byName].map(async ([user, group]): Promise<readonly AccessRefused[]> => {
      const { member: first, site } = group[0]!
      const reason = await probeRootAccess(etcdctlOn(site), first.clientUrl)
      return reason === undefined ? [] : [{ members: group.map(({ member }) => member.name), user, reason }]
    }),
  )
  return refusals.flat()
}
