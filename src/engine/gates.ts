// The health checks that must pass before a rollout continues. They are pure functions of a cluster view.

import { hasPeerUrl, quorumOf } from '../cluster/member.js'
import { clusterNamed } from '../cluster/observed.js'
import { type MemberCondition, CLUSTER_CONDITIONS, type ClusterCondition } from '../cluster/roll/phase.js'
import { isNearQuota, shortSize } from '../cluster/sizes.js'
import type { LinksFixedByRestart } from '../cluster/status/peer-links.js'
import { compareMinors, minorOf } from '../cluster/version.js'
import {
  type ClusterView,
  PASSED,
  type Verdict,
  type MemberView,
  type RolloutTask,
  notYet,
  type FailedCheck,
} from './driver.js'
import { findMember, voterNames, isOutsideCluster } from './view.js'

/** The requirements for one member. Undefined fields are not checked. */
export interface MemberRequirements {
  readonly name: string
  /** The cluster ID; empty accepts any, because it was unknown. */
  readonly clusterId: string
  /** The ID that the member had before; undefined if unknown. */
  readonly memberId: string | undefined
  /** The version, X.Y.Z; empty accepts any. */
  readonly version?: string | undefined
  /** The PID from before the restart. The member must no longer have it. */
  readonly oldPid?: number | undefined
  /** The process that was first seen healthy, which must still run. */
  readonly process?: { readonly pid: number; readonly restarts: number } | undefined
  /** The leader's raft index at an earlier observation, which the member must have applied. */
  readonly leaderIndex?: string | undefined
}

/**
 * Returns the first condition that the member fails, or a pass. If only its peers can reach the member, etcd
 * cannot be queried, so only the service and the process are checked. Otherwise an active service is not
 * sufficient: etcd also sends READY=1 when it stops before it has joined (server/etcdmain/etcd.go).
 */
export const checkMember = (view: ClusterView, required: MemberRequirements): Verdict => {
  const waiting = (condition: MemberCondition, reason: string): FailedCheck => {
    return { ok: false, reason, member: required.name, isPermanent: false, condition }
  }
  const failed = (condition: MemberCondition, reason: string): FailedCheck => {
    return { ...waiting(condition, reason), isPermanent: true }
  }
  const member = findMember(view, required.name)
  if (!member || member.activeState === '')
    return waiting('host answers', member?.reason || 'its host does not answer')
  const { activeState, subState, mainPid, restarts, status } = member
  const isOldProcess = required.oldPid !== undefined && required.oldPid !== 0 && mainPid === required.oldPid
  if (isOldProcess) return waiting('restarted', 'its service has not been restarted yet')
  if (activeState === 'failed') return failed('service runs', `systemd reports ${activeState}/${subState}`)
  if (subState.startsWith('auto-restart'))
    return failed('service runs', `etcd exited; systemd reports ${activeState}/${subState}`)
  if (required.process && (mainPid !== required.process.pid || restarts !== required.process.restarts)) {
    return failed('same process', 'etcd has restarted since it was first seen healthy')
  }
  if (activeState !== 'active') return waiting('service runs', `systemd reports ${activeState}/${subState}`)
  if (member.isReachedOnlyByPeers) return PASSED
  if (!status) return waiting('answers', member.reason || 'etcd does not answer')
  if (required.clusterId !== '' && status.clusterId !== required.clusterId) {
    return failed(
      'same cluster and id',
      `it is in ${clusterNamed(status.clusterId)}, expected ${clusterNamed(required.clusterId)}`,
    )
  }
  if (required.memberId !== undefined && status.memberId !== required.memberId) {
    return failed(
      'same cluster and id',
      `its member id is ${status.memberId}, it was ${required.memberId} before`,
    )
  }
  // Waiting helps: a member reports itself as a learner until it has applied its promotion. A voter never
  // becomes a learner again.
  if (status.isLearner) return waiting('voter', 'it is a learner, not a voter')
  if (required.version !== undefined && required.version !== '' && status.version !== required.version) {
    return failed('version', `it serves version ${status.version}, expected ${required.version}`)
  }
  const alarm = view.alarms?.find(({ memberId }) => memberId === status.memberId)
  if (alarm) return failed('no alarm', `it raised the alarm ${alarm.alarm}`)
  if (status.leader === '') return waiting('sees a leader', 'it sees no leader')
  if (!member.ready) return waiting('ready', 'it is not ready: it serves no linearizable reads')
  if (required.leaderIndex !== undefined && BigInt(status.raftAppliedIndex) < BigInt(required.leaderIndex)) {
    return waiting(
      'caught up',
      `it has applied ${status.raftAppliedIndex} of the ${required.leaderIndex} entries of the leader`,
    )
  }
  return PASSED
}

export interface LinkRequirements {
  readonly members: RolloutTask['members']
  /** Member IDs by name, from before the rollout. */
  readonly ids: ReadonlyMap<string, string>
  /** Members that must reach all others by now: up to date, finished, or just restarted. */
  readonly mustBeConnected: readonly string[]
  /** Members that are not checked. */
  readonly except: readonly string[]
  /** Limits the check to connections from and to this member. */
  readonly onlyMember?: string
}

/**
 * Checks that every two responding members are connected in both directions, unless a pending restart will
 * repair the connection. The source is `etcd_network_active_peers`, which is 0 for a peer that a member
 * cannot dial, even while that peer reaches the member. Members without metrics pass.
 */
export const checkLinks = (view: ClusterView, required: LinkRequirements): Verdict => {
  const responding = view.members.filter(
    ({ name, status }) => status !== undefined && !required.except.includes(name),
  )
  for (const from of responding) {
    for (const to of responding) {
      const isInScope =
        required.onlyMember === undefined || [from.name, to.name].includes(required.onlyMember)
      if (from === to || !isInScope) continue
      if (isLinked(from, to, required) || isMissingLinkExcused(from, to, responding, required)) continue
      return {
        ok: false,
        reason:
          `it has no outgoing connection to ${to.name}; search its journal for "dial", then check firewalls and routes to ` +
          `the peer port of ${to.name}, and proxy variables in its environment`,
        member: from.name,
        isPermanent: false,
      }
    }
  }
  return PASSED
}

/** Checks whether `from` has an outgoing connection to `to`; true if that is unknown. */
const isLinked = (from: MemberView, to: MemberView, { ids }: LinkRequirements): boolean => {
  const id = to.status?.memberId ?? ids.get(to.name)
  return from.connectedPeerIds === undefined || id === undefined || from.connectedPeerIds.includes(id)
}

/**
 * Checks whether a missing connection is tolerated because a coming restart will repair it. Until then the
 * opposite direction is enough. Two members that both await their restart need no connection at all, as long
 * as some member reaches a quorum.
 */
const isMissingLinkExcused = (
  from: MemberView,
  to: MemberView,
  responding: readonly MemberView[],
  required: LinkRequirements,
): boolean => {
  const [fromRepair, toRepair] = [pendingLinkRepair(from, required), pendingLinkRepair(to, required)]
  if (fromRepair !== undefined && toRepair !== undefined && someoneReachesQuorum(responding, required))
    return true
  return (fromRepair !== undefined || toRepair === 'both-ways') && isLinked(to, from, required)
}

/**
 * Returns which of the member's missing peer connections its coming restart will repair: the `outgoing` ones,
 * or those `both-ways`. Undefined if there are none, or if the member must be connected by now.
 */
const pendingLinkRepair = (
  { name: member }: MemberView,
  { members, mustBeConnected }: LinkRequirements,
): LinksFixedByRestart | undefined =>
  mustBeConnected.includes(member) ? undefined : linksRepairedBy(members.find(({ name }) => name === member))

/** As in the plan, a member that was down is expected to come back with its outgoing connections. */
export const linksRepairedBy = (
  member: RolloutTask['members'][number] | undefined,
): LinksFixedByRestart | undefined =>
  member?.linksFixedByRestart ?? (member?.wasDown ? 'outgoing' : undefined)

const someoneReachesQuorum = (responding: readonly MemberView[], required: LinkRequirements): boolean => {
  const voters = voterNames(required)
  return responding.some((one) => {
    const reached = responding.filter(
      (other) =>
        voters.includes(other.name) &&
        (other === one || isLinked(one, other, required) || isLinked(other, one, required)),
    )
    return reached.length >= quorumOf(voters.length)
  })
}

export interface ClusterRequirements {
  readonly task: RolloutTask
  /** Member IDs by name, from before the rollout. */
  readonly ids: ReadonlyMap<string, string>
  /** Members that are up to date, and so must serve their target version. */
  readonly upToDate: readonly string[]
  /** Members that are not checked: the current one, and those known to be unhealthy. */
  readonly except: readonly string[]
  /** The leader's raft index at an earlier observation. */
  readonly leaderIndex?: string | undefined
}

/**
 * Runs `CLUSTER_CHECKS`, and returns the first failure. A cluster that has lost its quorum passes, so that a
 * repair can proceed.
 */
export const checkCluster = (view: ClusterView, requirements: ClusterRequirements): Verdict => {
  const required = forCurrentMembers(requirements)
  if (isQuorumLost(view, required)) return PASSED
  for (const condition of CLUSTER_CONDITIONS) {
    const verdict = CLUSTER_CHECKS[condition](view, required)
    if (!verdict.ok) return { ...verdict, condition }
  }
  return PASSED
}

interface CurrentRequirements extends ClusterRequirements {
  /** Members that join or leave. The member list may or may not have them. */
  readonly changing: RolloutTask['members']
}

const forCurrentMembers = ({ task, except, ...required }: ClusterRequirements): CurrentRequirements => {
  const nonMembers = task.members.filter((member) => isOutsideCluster(member, required.upToDate))
  const members = task.members.filter((member) => !nonMembers.includes(member))
  const changing = task.members.filter(
    ({ joiningPeerUrl, leavingId }) => joiningPeerUrl !== undefined || leavingId !== undefined,
  )
  return {
    ...required,
    changing,
    task: { ...task, members },
    except: [...except, ...nonMembers.map(({ name }) => name)],
  }
}

const isQuorumLost = ({ memberList }: ClusterView, { task, except }: ClusterRequirements): boolean => {
  const voters = voterNames(task)
  const remaining = voters.filter((name) => !except.includes(name))
  return memberList === undefined && remaining.length < quorumOf(voters.length)
}

const failPermanently = (reason: string, member?: string): FailedCheck => {
  return { ok: false, reason, member, isPermanent: true }
}

/**
 * Checks that the member list has exactly the expected members, all of them started voters. Members that are
 * joining or leaving may be listed or not.
 */
const checkMemberList = (
  { memberList }: ClusterView,
  { ids, task, changing, except }: CurrentRequirements,
): Verdict => {
  if (!memberList) return notYet('no healthy member returned the member list')
  // etcd 3.6 may not know the name of a 3.5 member until that restarts (plan/release/upgrade.ts). Its ID
  // identifies it.
  const isUnnamed = (name: string, row: (typeof memberList)[number]): boolean =>
    row.name === '' && ids.get(name) === row.id && except.includes(name)
  const isKnown = (name: string, id: string) =>
    task.members.some((member) => member.name === name) && (ids.get(name) ?? id) === id
  for (const row of memberList) {
    const { name, id, isLearner, peerUrls, clientUrls } = row
    const isJoiningOrLeaving = changing.some(
      ({ leavingId, joiningPeerUrl = '' }) => leavingId === id || hasPeerUrl({ peerUrls }, joiningPeerUrl),
    )
    if (isJoiningOrLeaving) continue
    if (task.ignoredMemberIds?.includes(id) === true || except.some((excepted) => isUnnamed(excepted, row)))
      continue
    if (name === '')
      return failPermanently(`the member ${id} at ${peerUrls.join(', ')} was added but has never started`)
    if (isLearner) return failPermanently(`member ${name} is a learner, not a voter`)
    if (!isKnown(name, id))
      return failPermanently(`member ${name} (${id}) was not in the member list before this change`)
    // A member publishes its client URLs once it is up (etcd server/etcdserver/server.go, publishV3). Members
    // that lost their disks may have bootstrapped the cluster again, with the same IDs. A member with data
    // from before that must not be started.
    if (clientUrls.length === 0) {
      return failPermanently(
        'it has never been up in the current cluster (no client URL in the member list), so its data is from before the cluster was re-created',
        name,
      )
    }
  }
  const missing = task.members.find(
    ({ name, leavingId }) =>
      leavingId === undefined && !memberList.some((row) => row.name === name || isUnnamed(name, row)),
  )
  return missing ? failPermanently('it is no longer in the member list', missing.name) : PASSED
}

const checkEachMember = (
  view: ClusterView,
  { task, ids, upToDate, except, leaderIndex }: ClusterRequirements,
): Verdict => {
  for (const { name, version: targetVersion } of task.members) {
    if (except.includes(name)) continue
    const version = upToDate.includes(name) ? targetVersion : undefined
    const required = { name, clusterId: task.clusterId, memberId: ids.get(name), version, leaderIndex }
    const verdict = checkMember(view, required)
    if (!verdict.ok) return verdict
  }
  return PASSED
}

const checkLeader = ({ members, memberList }: ClusterView): Verdict => {
  const statuses = members.flatMap(({ status }) => (status ? [status] : []))
  const leaders = new Set(statuses.map(({ leader }) => leader).filter((leader) => leader !== ''))
  const [leader] = leaders
  if (leader === undefined) return notYet('no member sees a leader')
  if (leaders.size > 1) return notYet(`members do not agree on a leader (${[...leaders].join(', ')})`)
  return memberList?.some(({ id }) => id === leader)
    ? PASSED
    : notYet(`the leader ${leader} is not in the member list`)
}

const checkAlarms = ({ alarms, members }: ClusterView): Verdict => {
  if (!alarms) return notYet('no healthy member returned the alarms')
  const alarm = alarms[0]
  if (!alarm) return PASSED
  const alarmed = members.find(({ status }) => status?.memberId === alarm.memberId)
  return failPermanently(`the alarm ${alarm.alarm} is raised`, alarmed?.name)
}

const checkQuota = ({ members }: ClusterView, { task }: ClusterRequirements): Verdict => {
  for (const { name, status } of members) {
    // The requested quota takes precedence: the rollout may be raising one that is nearly reached.
    const quota = task.members.find((member) => member.name === name)?.quotaBytes ?? status?.dbSizeQuota
    if (status && quota !== undefined && quota > 0 && isNearQuota(status.dbSize, quota)) {
      return failPermanently(
        `its database holds ${shortSize(status.dbSize)}, 80 % or more of the quota of ${shortSize(quota)}`,
        name,
      )
    }
  }
  return PASSED
}

const checkNoRollbackTimer = ({ members }: ClusterView, { except }: ClusterRequirements): Verdict => {
  const withTimer = members.find((member) => member.hasRollbackTimer && !except.includes(member.name))
  return withTimer
    ? failPermanently('its host is about to roll it back automatically: the timer is armed', withTimer.name)
    : PASSED
}

/**
 * Checks that the cluster version has reached the target minor. Passes while a member still awaits its
 * change, or if that version is unknown. The leader raises it within seconds (etcd
 * server/etcdserver/version/monitor.go).
 */
const checkClusterVersion = (view: ClusterView, { task, upToDate }: ClusterRequirements): Verdict => {
  const minors = task.members.map(({ version }) => minorOf(version))
  const allUpgraded =
    task.members.every(({ name }) => upToDate.includes(name)) &&
    new Set(minors).size === 1 &&
    minors[0] !== ''
  if (!allUpgraded || view.clusterVersion === undefined || minorOf(view.clusterVersion) === minors[0])
    return PASSED
  return notYet(`all members serve ${minors[0]}, but the cluster version is still ${view.clusterVersion}`)
}

/**
 * Returns why a member cannot be restarted with the older minor version `target` now; undefined if it can.
 * The data of the newer members must be in the older format, and the cluster version must stay low. It rises
 * within seconds unless a downgrade is enabled or a member runs the older version. The downgrade flag alone
 * is not reliable, because a leader on 3.5 ends a downgrade while others still run 3.6
 * (server/etcdserver/cluster_util.go, isMatchedVersions).
 */
export const whyCannotDowngrade = (
  { members, memberList }: ClusterView,
  target: string,
): string | undefined => {
  const newerMembers = members.flatMap(({ name, status }) =>
    target !== '' && status?.storageVersion && compareMinors(status.version, target) > 0
      ? [{ name, ...status }]
      : [],
  )
  const unready = newerMembers.find(({ storageVersion }) => compareMinors(storageVersion, target) > 0)
  if (unready) return `the data of ${unready.name} has the format of ${minorOf(unready.storageVersion)}`
  return newerMembers.length === (memberList ?? members).length &&
    newerMembers.every(({ downgradeTo }) => downgradeTo === undefined)
    ? 'no downgrade is enabled any more, so the cluster version is about to rise'
    : undefined
}

const checkAllLinks = (view: ClusterView, { task, ids, upToDate, except }: ClusterRequirements): Verdict =>
  checkLinks(view, { members: task.members, ids, mustBeConnected: upToDate, except })

const CLUSTER_CHECKS: Readonly<
  Record<ClusterCondition, (view: ClusterView, required: CurrentRequirements) => Verdict>
> = {
  'member list': checkMemberList,
  'members healthy': checkEachMember,
  'one leader': checkLeader,
  'no alarms': checkAlarms,
  'room in the database': checkQuota,
  'no timer armed': checkNoRollbackTimer,
  'links up': checkAllLinks,
  'cluster version': checkClusterVersion,
}
