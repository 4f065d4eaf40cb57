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
  type RollTask,
  notYet,
  type Refusal,
} from './port.js'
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
  /** The PID from before the restart, which must be gone. */
  readonly notPid?: number | undefined
  /** The process that was first seen healthy, which must still run. */
  readonly process?: { readonly pid: number; readonly restarts: number } | undefined
  /** The leader's raft index at an earlier observation, which the member must have applied. */
  readonly index?: string | undefined
}

/**
 * Returns the first health check that a member fails, or a pass. With `vouchedFor`, only the service and the
 * process are checked. Otherwise an active service is not sufficient: etcd also sends READY=1 when it stops
 * before it has joined (server/etcdmain/etcd.go).
 */
export const judgeMember = (view: ClusterView, want: MemberRequirements): Verdict => {
  const refusal = (condition: MemberCondition, reason: string, final: boolean): Verdict => {
    return { ok: false, reason, member: want.name, final, condition }
  }
  const waiting = (condition: MemberCondition, reason: string): Verdict => refusal(condition, reason, false)
  const finalRefusal = (condition: MemberCondition, reason: string): Verdict =>
    refusal(condition, reason, true)
  const member = findMember(view, want.name)
  if (!member || member.activeState === '')
    return waiting('host answers', member?.reason || 'its host does not answer')
  const { activeState, subState, mainPid, restarts, status } = member
  const old = want.notPid !== undefined && want.notPid !== 0 && mainPid === want.notPid
  if (old) return waiting('restarted', 'its service has not been restarted yet')
  if (activeState === 'failed')
    return finalRefusal('service runs', `systemd reports ${activeState}/${subState}`)
  if (subState.startsWith('auto-restart'))
    return finalRefusal('service runs', `etcd exited; systemd reports ${activeState}/${subState}`)
  if (want.process && (mainPid !== want.process.pid || restarts !== want.process.restarts)) {
    return finalRefusal('same process', 'etcd has restarted since it was first seen healthy')
  }
  if (activeState !== 'active') return waiting('service runs', `systemd reports ${activeState}/${subState}`)
  if (member.vouchedFor) return PASSED
  if (!status) return waiting('answers', member.reason || 'etcd does not answer')
  if (want.clusterId !== '' && status.clusterId !== want.clusterId) {
    return finalRefusal(
      'same cluster and id',
      `it is in ${clusterNamed(status.clusterId)}, expected ${clusterNamed(want.clusterId)}`,
    )
  }
  if (want.memberId !== undefined && status.memberId !== want.memberId) {
    return finalRefusal(
      'same cluster and id',
      `its member id is ${status.memberId}, it was ${want.memberId} before`,
    )
  }
  // Waiting helps: a member reports itself as a learner until it has applied its promotion. A voter never
  // becomes a learner again.
  if (status.isLearner) return waiting('voter', 'it is a learner, not a voter')
  if (want.version !== undefined && want.version !== '' && status.version !== want.version) {
    return finalRefusal('version', `it serves version ${status.version}, expected ${want.version}`)
  }
  const alarm = view.alarms?.find(({ memberId }) => memberId === status.memberId)
  if (alarm) return finalRefusal('no alarm', `it raised the alarm ${alarm.alarm}`)
  if (status.leader === '') return waiting('sees a leader', 'it sees no leader')
  if (!member.ready) return waiting('ready', 'it is not ready: it serves no linearizable reads')
  if (want.index !== undefined && BigInt(status.raftAppliedIndex) < BigInt(want.index)) {
    return waiting(
      'caught up',
      `it has applied ${status.raftAppliedIndex} of the ${want.index} entries of the leader`,
    )
  }
  return PASSED
}

export interface LinkRequirements {
  readonly members: RollTask['members']
  /** Member IDs by name, from before the roll. */
  readonly ids: ReadonlyMap<string, string>
  /** Members that must reach all others by now: up to date, finished, or just restarted. */
  readonly done: readonly string[]
  /** Members that are not checked. */
  readonly except: readonly string[]
  /** Limits the check to connections from and to this member. */
  readonly of?: string
}

/**
 * Checks that the responding members outside `except` are connected in both directions, unless a coming
 * restart repairs that. With `of`, only that member's links count. `etcd_network_active_peers` is 0 for a
 * peer that a member cannot dial, even while that peer reaches it. Members without metrics pass.
 */
export const judgeLinks = (view: ClusterView, want: LinkRequirements): Verdict => {
  const up = view.members.filter(({ name, status }) => status !== undefined && !want.except.includes(name))
  for (const from of up) {
    for (const to of up) {
      if (from === to || (want.of !== undefined && want.of !== from.name && want.of !== to.name)) continue
      if (isLinked(from, to, want) || isMissingLinkExcused(from, to, up, want)) continue
      return {
        ok: false,
        reason:
          `it has no outgoing connection to ${to.name}; search its journal for "dial", then check firewalls and routes to ` +
          `the peer port of ${to.name}, and proxy variables in its environment`,
        member: from.name,
        final: false,
      }
    }
  }
  return PASSED
}

/** Checks whether `from` has an outgoing connection to `to`; true if that is unknown. */
const isLinked = (from: MemberView, to: MemberView, { ids }: LinkRequirements): boolean => {
  const id = to.status?.memberId ?? ids.get(to.name)
  return from.peers === undefined || id === undefined || from.peers.includes(id)
}

/**
 * Checks whether a missing connection is tolerated because a coming restart will repair it. Until then the
 * opposite direction is enough. Two members that both await their restart need no connection at all, as long
 * as some member reaches a quorum.
 */
const isMissingLinkExcused = (
  from: MemberView,
  to: MemberView,
  up: readonly MemberView[],
  want: LinkRequirements,
): boolean => {
  const [own, other] = [pendingLinkRepair(from, want), pendingLinkRepair(to, want)]
  if (own !== undefined && other !== undefined && someoneReachesQuorum(up, want)) return true
  return (own !== undefined || other === 'all') && isLinked(to, from, want)
}

/**
 * Returns which missing peer connections the member's coming restart will repair. Undefined if there are
 * none, or if the member is in `done`.
 */
const pendingLinkRepair = (
  { name: of }: MemberView,
  { members, done }: LinkRequirements,
): LinksFixedByRestart | undefined =>
  done.includes(of) ? undefined : linksRepairedBy(members.find(({ name }) => name === of))

/** As in the plan, a member that was down is expected to come back with its outgoing connections. */
export const linksRepairedBy = (
  member: RollTask['members'][number] | undefined,
): LinksFixedByRestart | undefined => member?.mendsLinks ?? (member?.wasDown ? 'own' : undefined)

const someoneReachesQuorum = (up: readonly MemberView[], want: LinkRequirements): boolean => {
  const voters = voterNames(want)
  return up.some((one) => {
    const reached = up.filter(
      (other) =>
        voters.includes(other.name) &&
        (other === one || isLinked(one, other, want) || isLinked(other, one, want)),
    )
    return reached.length >= quorumOf(voters.length)
  })
}

export interface ClusterRequirements {
  readonly task: RollTask
  /** Member ids by name, as before the roll. */
  readonly ids: ReadonlyMap<string, string>
  /** Members that are up to date, and so must serve their target version. */
  readonly done: readonly string[]
  /** Members that are not checked: the current one, and those known to be unhealthy. */
  readonly except: readonly string[]
  /** The leader's raft index at an earlier observation. */
  readonly index?: string | undefined
}

/**
 * Checks the cluster's health and returns the first refusal: unchanged member list, healthy members, one
 * leader, no alarm, free quota, no revert timer, peer connections, cluster version. To allow a repair, passes
 * unchecked if no member returned the member list and the voters outside `except` are no quorum.
 */
export const judgeCluster = (view: ClusterView, asked: ClusterRequirements): Verdict => {
  const want = forCurrentMembers(asked)
  if (isQuorumLost(view, want)) return PASSED
  for (const condition of CLUSTER_CONDITIONS) {
    const verdict = JUDGES[condition](view, want)
    if (!verdict.ok) return { ...verdict, condition }
  }
  return PASSED
}

interface CurrentRequirements extends ClusterRequirements {
  /** Members that join or leave. The member list may or may not have them. */
  readonly changing: RollTask['members']
}

const forCurrentMembers = ({ task, except, ...want }: ClusterRequirements): CurrentRequirements => {
  const away = task.members.filter((member) => isOutsideCluster(member, want.done))
  const members = task.members.filter((member) => !away.includes(member))
  const changing = task.members.filter(({ joins, leaves }) => joins !== undefined || leaves !== undefined)
  return {
    ...want,
    changing,
    task: { ...task, members },
    except: [...except, ...away.map(({ name }) => name)],
  }
}

const isQuorumLost = ({ listed }: ClusterView, { task, except }: ClusterRequirements): boolean => {
  const voters = voterNames(task)
  const left = voters.filter((name) => !except.includes(name))
  return listed === undefined && left.length < quorumOf(voters.length)
}

const finalRefusal = (reason: string, member?: string): Refusal => ({
  ok: false,
  reason,
  member,
  final: true,
})

/**
 * Checks that the member list has exactly the expected members, all of them started voters. Members that are
 * joining or leaving may be listed or not.
 */
const judgeMemberList = (
  { listed }: ClusterView,
  { ids, task, changing, except }: CurrentRequirements,
): Verdict => {
  if (!listed) return notYet('no healthy member returned the member list')
  // etcd 3.6 may not know the name of a 3.5 member until that restarts (plan/release/upgrade.ts). Its ID
  // identifies it.
  const isUnnamed = (name: string, row: (typeof listed)[number]): boolean =>
    row.name === '' && ids.get(name) === row.id && except.includes(name)
  const isKnown = (name: string, id: string) =>
    task.members.some((member) => member.name === name) && (ids.get(name) ?? id) === id
  for (const row of listed) {
    const { name, id, isLearner, peerUrls, clientUrls } = row
    if (changing.some(({ leaves, joins = '' }) => leaves === id || hasPeerUrl({ peerUrls }, joins))) continue
    if (task.leftOut?.includes(id) === true || except.some((of) => isUnnamed(of, row))) continue
    if (name === '')
      return finalRefusal(`the member ${id} at ${peerUrls.join(', ')} was added but has never started`)
    if (isLearner) return finalRefusal(`member ${name} is a learner, not a voter`)
    if (!isKnown(name, id))
      return finalRefusal(`member ${name} (${id}) was not in the member list before this change`)
    // A member publishes its client URLs once it is up (etcd server/etcdserver/server.go, publishV3). Members
    // that lost their disks may have bootstrapped the cluster again, with the same IDs. A member with data
    // from before that must not be started.
    if (clientUrls.length === 0) {
      return finalRefusal(
        'it has never been up in the current cluster (no client URL in the member list), so its data is from before the cluster was re-created',
        name,
      )
    }
  }
  const missing = task.members.find(
    ({ name, leaves }) =>
      leaves === undefined && !listed.some((row) => row.name === name || isUnnamed(name, row)),
  )
  return missing ? finalRefusal('it is no longer in the member list', missing.name) : PASSED
}

const judgeEachMember = (
  view: ClusterView,
  { task, ids, done, except, index }: ClusterRequirements,
): Verdict => {
  for (const { name, version } of task.members) {
    if (except.includes(name)) continue
    const asked = done.includes(name) ? version : undefined
    const want = { name, clusterId: task.clusterId, memberId: ids.get(name), version: asked, index }
    const verdict = judgeMember(view, want)
    if (!verdict.ok) return verdict
  }
  return PASSED
}

const judgeLeader = ({ members, listed }: ClusterView): Verdict => {
  const answered = members.flatMap(({ status }) => (status ? [status] : []))
  const leaders = new Set(answered.map(({ leader }) => leader).filter((leader) => leader !== ''))
  const [leader] = leaders
  if (leader === undefined) return notYet('no member sees a leader')
  if (leaders.size > 1) return notYet(`members do not agree on a leader (${[...leaders].join(', ')})`)
  return listed?.some(({ id }) => id === leader)
    ? PASSED
    : notYet(`the leader ${leader} is not in the member list`)
}

const judgeAlarms = ({ alarms, members }: ClusterView): Verdict => {
  if (!alarms) return notYet('no healthy member returned the alarms')
  const alarm = alarms[0]
  if (!alarm) return PASSED
  const raiser = members.find(({ status }) => status?.memberId === alarm.memberId)
  return finalRefusal(`the alarm ${alarm.alarm} is raised`, raiser?.name)
}

const judgeRoomInDatabase = ({ members }: ClusterView, { task }: ClusterRequirements): Verdict => {
  for (const { name, status } of members) {
    // The requested quota takes precedence: the roll may be raising one that is nearly reached.
    const quota = task.members.find((member) => member.name === name)?.quotaBytes ?? status?.dbSizeQuota
    if (status && quota !== undefined && quota > 0 && isNearQuota(status.dbSize, quota)) {
      return finalRefusal(
        `its database holds ${shortSize(status.dbSize)}, 80 % or more of the quota of ${shortSize(quota)}`,
        name,
      )
    }
  }
  return PASSED
}

const judgeTimers = ({ members }: ClusterView, { except }: ClusterRequirements): Verdict => {
  const armed = members.find((member) => member.armed && !except.includes(member.name))
  return armed
    ? finalRefusal('its host is about to roll it back automatically: the timer is armed', armed.name)
    : PASSED
}

/**
 * Checks that the cluster version has reached the target minor. Passes while a member still awaits its
 * change, or if that version is unknown. The leader raises it within seconds (etcd
 * server/etcdserver/version/monitor.go).
 */
const judgeClusterVersion = (view: ClusterView, { task, done }: ClusterRequirements): Verdict => {
  const asked = task.members.map(({ version }) => minorOf(version))
  const settled =
    task.members.every(({ name }) => done.includes(name)) && new Set(asked).size === 1 && asked[0] !== ''
  if (!settled || view.clusterVersion === undefined || minorOf(view.clusterVersion) === asked[0])
    return PASSED
  return notYet(`all members serve ${asked[0]}, but the cluster version is still ${view.clusterVersion}`)
}

/**
 * Returns why no member may be restarted with the release `target` now, if that is of an older minor than
 * some run. Their data must have its format, and keep it: the cluster version rises within seconds unless a
 * downgrade is enabled or some member holds it down. The flag alone says nothing, because a leader on 3.5
 * ends a downgrade while others still run 3.6 (server/etcdserver/cluster_util.go, isMatchedVersions).
 */
export const whyCannotGoBack = ({ members, listed }: ClusterView, target: string): string | undefined => {
  const ahead = members.flatMap(({ name, status }) =>
    target !== '' && status?.storageVersion && compareMinors(status.version, target) > 0
      ? [{ name, ...status }]
      : [],
  )
  const unready = ahead.find(({ storageVersion }) => compareMinors(storageVersion, target) > 0)
  if (unready) return `the data of ${unready.name} has the format of ${minorOf(unready.storageVersion)}`
  return ahead.length === (listed ?? members).length &&
    ahead.every(({ downgradeTo }) => downgradeTo === undefined)
    ? 'no downgrade is enabled any more, so the cluster version is about to rise'
    : undefined
}

const judgeAllLinks = (view: ClusterView, { task, ids, done, except }: ClusterRequirements): Verdict =>
  judgeLinks(view, { members: task.members, ids, done, except })

const JUDGES: Readonly<Record<ClusterCondition, (view: ClusterView, want: CurrentRequirements) => Verdict>> =
  {
    'member list': judgeMemberList,
    'members healthy': judgeEachMember,
    'one leader': judgeLeader,
    'no alarms': judgeAlarms,
    'room in the database': judgeRoomInDatabase,
    'no timer armed': judgeTimers,
    'links up': judgeAllLinks,
    'cluster version': judgeClusterVersion,
  }
