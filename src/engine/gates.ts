import type { KeysHash } from '../cluster/divergence.js'
import { quorumOf } from '../cluster/member.js'
import { clusterNamed } from '../cluster/observed.js'
import { type MemberCondition, CLUSTER_CONDITIONS, type ClusterCondition } from '../cluster/roll-phase.js'
import { isNearQuota } from '../cluster/sizes.js'
import type { MendsLinks } from '../cluster/verdict.js'
import { minorOf } from '../cluster/version.js'
import {
  type ClusterView,
  PASSED,
  type Verdict,
  type MemberView,
  type RollTask,
  notYet,
  type Refusal,
} from './port.js'
import { memberOf, votersOf, isMoving } from './view.js'

/** What one member has to be to pass; undefined fields are not looked at. */
export interface MemberWant {
  readonly name: string
  /** Empty: any, as nobody could tell it. */
  readonly clusterId: string
  /** Id that it had before; undefined where nobody knew it. */
  readonly memberId: string | undefined
  /** X.Y.Z; empty: any. */
  readonly version?: string | undefined
  /** The process from before our restart: it must be gone. */
  readonly notPid?: number | undefined
  /** The process that it was first seen healthy with: it must still be the same. */
  readonly process?: { readonly pid: number; readonly restarts: number } | undefined
  /** The leader's raft index at an earlier look: it must have applied all up to it. */
  readonly index?: string | undefined
}

/**
 * Is this member, by itself, what it has to be? From the outside in: service, process, identity, version, leader, ready, caught
 * up (etcd's READY=1 alone is no proof: it is also sent when the server stops before it has joined, server/etcdmain/etcd.go).
 */
export const judgeMember = (view: ClusterView, want: MemberWant): Verdict => {
  const no = (condition: MemberCondition, reason: string, final: boolean): Verdict => {
    return { ok: false, reason, member: want.name, final, condition }
  }
  const waiting = (condition: MemberCondition, reason: string): Verdict => no(condition, reason, false)
  const lost = (condition: MemberCondition, reason: string): Verdict => no(condition, reason, true)
  const member = memberOf(view, want.name)
  if (!member || member.activeState === '')
    return waiting('host answers', member?.reason || 'its host does not answer')
  const { activeState, subState, mainPid, restarts, status } = member
  const old = want.notPid !== undefined && want.notPid !== 0 && mainPid === want.notPid
  if (old) return waiting('restarted', 'its service has not been restarted yet')
  if (activeState === 'failed') return lost('service runs', `systemd reports ${activeState}/${subState}`)
  if (subState.startsWith('auto-restart'))
    return lost('service runs', `etcd exited; systemd reports ${activeState}/${subState}`)
  if (want.process && (mainPid !== want.process.pid || restarts !== want.process.restarts)) {
    return lost('same process', 'etcd has restarted since it was first seen healthy')
  }
  if (activeState !== 'active') return waiting('service runs', `systemd reports ${activeState}/${subState}`)
  if (member.vouchedFor) return PASSED
  if (!status) return waiting('answers', member.reason || 'etcd does not answer')
  if (want.clusterId !== '' && status.clusterId !== want.clusterId) {
    return lost(
      'same cluster and id',
      `it is in ${clusterNamed(status.clusterId)}, expected ${clusterNamed(want.clusterId)}`,
    )
  }
  if (want.memberId !== undefined && status.memberId !== want.memberId) {
    return lost('same cluster and id', `its member id is ${status.memberId}, it was ${want.memberId} before`)
  }
  // A member says so until it has applied its promotion, which the others may have agreed on long before; no voter becomes a learner again.
  if (status.isLearner) return waiting('voter', 'it is a learner, not a voter')
  if (want.version !== undefined && want.version !== '' && status.version !== want.version) {
    return lost('version', `it serves version ${status.version}, expected ${want.version}`)
  }
  const alarm = view.alarms?.find(({ memberId }) => memberId === status.memberId)
  if (alarm) return lost('no alarm', `it raised the alarm ${alarm.alarm}`)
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

export interface LinkWant {
  readonly members: RollTask['members']
  /** As before the roll, by name. */
  readonly ids: ReadonlyMap<string, string>
  /** Members whose process is one that has to reach all others: found as asked, rolled, or restarted just now. */
  readonly done: readonly string[]
  /** Names of members that are not looked at. */
  readonly except: readonly string[]
  /** Only links from and to this member; undefined: all. */
  readonly of?: string
}

/**
 * Does every member that answers have a live connection of its own to each other one that does? A connection that the other one opened
 * is not enough: each of them is to last when the other is restarted. Where a member does not tell, nothing is known and nothing is asked.
 */
export const judgeLinks = (view: ClusterView, want: LinkWant): Verdict => {
  const up = view.members.filter(({ name, status }) => status !== undefined && !want.except.includes(name))
  for (const from of up) {
    for (const to of up) {
      if (from === to || (want.of !== undefined && want.of !== from.name && want.of !== to.name)) continue
      if (isLinked(from, to, want) || isExcused(from, to, up, want)) continue
      return {
        ok: false,
        reason:
          `it has no live connection of its own to ${to.name}; search its journal for "dial", then check firewalls and routes to ` +
          `the peer port of ${to.name}, and proxy variables in its environment`,
        member: from.name,
        final: false,
      }
    }
  }
  return PASSED
}

const isLinked = (from: MemberView, to: MemberView, { ids }: LinkWant): boolean => {
  const id = to.status?.memberId ?? ids.get(to.name)
  return from.peers === undefined || id === undefined || from.peers.includes(id)
}

/**
 * The restart of one of them is what is to mend it. Until then it is enough that the other end has a connection of its own; two that both wait for
 * their restart may have none at all, as long as somebody reaches a quorum of those that are left.
 */
const isExcused = (from: MemberView, to: MemberView, up: readonly MemberView[], want: LinkWant): boolean => {
  const [own, other] = [awaited(from, want), awaited(to, want)]
  if (own !== undefined && other !== undefined && someoneLeads(up, want)) return true
  return (own !== undefined || other === 'all') && isLinked(to, from, want)
}

/** Which links its restart, which is still to come, is to mend. */
const awaited = ({ name: of }: MemberView, { members, done }: LinkWant): MendsLinks | undefined =>
  done.includes(of) ? undefined : members.find(({ name }) => name === of)?.mendsLinks

const someoneLeads = (up: readonly MemberView[], want: LinkWant): boolean => {
  const voters = votersOf(want)
  return up.some((one) => {
    const reached = up.filter(
      (other) =>
        voters.includes(other.name) &&
        (other === one || isLinked(one, other, want) || isLinked(other, one, want)),
    )
    return reached.length >= quorumOf(voters.length)
  })
}

/** What the cluster has to be, besides one member or some that are known to be unhealthy. */
export interface ClusterWant {
  readonly task: RollTask
  /** Member ids by name, as before the roll. */
  readonly ids: ReadonlyMap<string, string>
  /** Names of members that are as asked already: they have to serve their version. */
  readonly done: readonly string[]
  /** Names of members that are not looked at: the one in hand, and those already known to be unhealthy. */
  readonly except: readonly string[]
  /** The leader's raft index at an earlier look. */
  readonly index?: string | undefined
}

/**
 * Is everything but the members in `except` healthy, and the cluster what it was before: same members, all started voters, no
 * alarm, room in the database, one leader for all that answer, nobody else's timer armed?
 */
export const judgeCluster = (view: ClusterView, asked: ClusterWant): Verdict => {
  const want = ofThoseThatStay(asked)
  if (isHelpless(view, want)) return PASSED
  for (const condition of CLUSTER_CONDITIONS) {
    const verdict = JUDGES[condition](view, want)
    if (!verdict.ok) return { ...verdict, condition }
  }
  return PASSED
}

interface Want extends ClusterWant {
  /** Members that come or go, before and after: whatever the list says of them is right. */
  readonly changing: RollTask['members']
}

const ofThoseThatStay = ({ task, except, ...want }: ClusterWant): Want => {
  const away = task.members.filter((member) => isMoving(member, want.done))
  const members = task.members.filter((member) => !away.includes(member))
  const changing = task.members.filter(({ joins, leaves }) => joins !== undefined || leaves !== undefined)
  return {
    ...want,
    changing,
    task: { ...task, members },
    except: [...except, ...away.map(({ name }) => name)],
  }
}

/** Without a quorum nobody tells the list, the alarms or a leader: then a member that is down may be repaired all the same. */
const isHelpless = ({ listed }: ClusterView, { task, except }: ClusterWant): boolean => {
  const voters = votersOf(task)
  const left = voters.filter((name) => !except.includes(name))
  return listed === undefined && left.length < quorumOf(voters.length)
}

const lost = (reason: string, member?: string): Refusal => ({ ok: false, reason, member, final: true })

const membership = ({ listed }: ClusterView, { ids, task, changing, except }: Want): Verdict => {
  if (!listed) return notYet('no healthy member returned the member list')
  // etcd 3.6 may not know the name of a member of 3.5 before that one is started again (plan/change/upgrade.ts): its id tells who it is.
  const isUnnamed = (name: string, row: (typeof listed)[number]): boolean =>
    row.name === '' && ids.get(name) === row.id && except.includes(name)
  const isKnown = (name: string, id: string) =>
    task.members.some((member) => member.name === name) && (ids.get(name) ?? id) === id
  for (const row of listed) {
    const { name, id, isLearner, peerUrls, clientUrls } = row
    if (changing.some(({ leaves, joins = '' }) => leaves === id || peerUrls.includes(joins))) continue
    if (except.some((of) => isUnnamed(of, row))) continue
    if (name === '') return lost(`the member ${id} at ${peerUrls.join(', ')} was added but has never started`)
    if (isLearner) return lost(`member ${name} is a learner, not a voter`)
    if (!isKnown(name, id))
      return lost(`member ${name} (${id}) was not in the member list before this change`)
    // A member publishes its client URLs when it is up (etcd server/etcdserver/server.go, publishV3). Members that lost their disks may
    // have founded the cluster once more, with the same ids: whoever holds data of the life before must not be started into it.
    if (clientUrls.length === 0) {
      return lost(
        'it has never been up in the current cluster (no client URL in the member list), so its data is from before the cluster was re-created',
        name,
      )
    }
  }
  const missing = task.members.find(
    ({ name, leaves }) =>
      leaves === undefined && !listed.some((row) => row.name === name || isUnnamed(name, row)),
  )
  return missing ? lost('it is no longer in the member list', missing.name) : PASSED
}

const health = (view: ClusterView, { task, ids, done, except, index }: ClusterWant): Verdict => {
  for (const { name, version } of task.members) {
    if (except.includes(name)) continue
    const asked = done.includes(name) ? version : undefined
    const want = { name, clusterId: task.clusterId, memberId: ids.get(name), version: asked, index }
    const verdict = judgeMember(view, want)
    if (!verdict.ok) return verdict
  }
  return PASSED
}

const leadership = ({ members, listed }: ClusterView): Verdict => {
  const answered = members.flatMap(({ status }) => (status ? [status] : []))
  const leaders = new Set(answered.map(({ leader }) => leader).filter((leader) => leader !== ''))
  const [leader] = leaders
  if (leader === undefined) return notYet('no member sees a leader')
  if (leaders.size > 1) return notYet(`members do not agree on a leader (${[...leaders].join(', ')})`)
  return listed?.some(({ id }) => id === leader)
    ? PASSED
    : notYet(`the leader ${leader} is not in the member list`)
}

const alarms = ({ alarms, members }: ClusterView): Verdict => {
  if (!alarms) return notYet('no healthy member returned the alarms')
  const alarm = alarms[0]
  if (!alarm) return PASSED
  const raiser = members.find(({ status }) => status?.memberId === alarm.memberId)
  return lost(`the alarm ${alarm.alarm} is raised`, raiser?.name)
}

const space = ({ members }: ClusterView, { task }: ClusterWant): Verdict => {
  for (const { name, status } of members) {
    // What is asked for comes first: a roll may be what raises a quota that is nearly reached.
    const quota = task.quotaBytes ?? status?.dbSizeQuota
    if (status && quota !== undefined && quota > 0 && isNearQuota(status.dbSize, quota)) {
      return lost(
        `its database holds ${status.dbSize} bytes, 80 % or more of the quota of ${quota} bytes`,
        name,
      )
    }
  }
  return PASSED
}

const timers = ({ members }: ClusterView, { except }: ClusterWant): Verdict => {
  const armed = members.find((member) => member.armed && !except.includes(member.name))
  return armed ? lost('its host is about to revert it on its own: the timer is armed', armed.name) : PASSED
}

/** The leader raises it within seconds once every member serves the new minor (server/etcdserver/version/monitor.go). */
const clusterVersion = (view: ClusterView, { task, done }: ClusterWant): Verdict => {
  const asked = task.members.map(({ version }) => minorOf(version))
  const settled =
    task.members.every(({ name }) => done.includes(name)) && new Set(asked).size === 1 && asked[0] !== ''
  if (!settled || view.clusterVersion === undefined || minorOf(view.clusterVersion) === asked[0])
    return PASSED
  return notYet(`all members serve ${asked[0]}, but the cluster version is still ${view.clusterVersion}`)
}

const links = (view: ClusterView, { task, ids, done, except }: ClusterWant): Verdict =>
  judgeLinks(view, { members: task.members, ids, done, except })

const JUDGES: Readonly<Record<ClusterCondition, (view: ClusterView, want: Want) => Verdict>> = {
  'member list': membership,
  'members healthy': health,
  'one leader': leadership,
  'no alarms': alarms,
  'room in the database': space,
  'no timer armed': timers,
  'links up': links,
  'cluster version': clusterVersion,
}

/**
 * Do members hold the same data? Only those of one version are compared, as what goes into the hash differs between minors, and only
 * at one compact revision: where that differs, a compaction is under way and one has to ask again (etcd
 * tests/robustness/client/kvhash.go).
 */
export const judgeHashes = (hashes: readonly KeysHash[], view: ClusterView): Verdict => {
  const firsts = new Map<string, KeysHash>()
  for (const hash of hashes) {
    const version = memberOf(view, hash.member)?.status?.version ?? ''
    const first = firsts.get(version)
    firsts.set(version, first ?? hash)
    if (!first) continue
    const differ = (what: string, final: boolean): Verdict => ({
      ok: false,
      member: hash.member,
      reason: `its ${what} differs from that of ${first.member}`,
      final,
    })
    if (hash.compactRevision !== first.compactRevision) return differ('compact revision', false)
    if (hash.hash !== first.hash) return differ('data (HashKV at one revision)', true)
  }
  return PASSED
}
