import { setTimeout as pause } from 'node:timers/promises'
import { adviceOnRefusal, type Answer, type MemberListed } from '../cluster/answers.js'
import { type Desired, layoutOf } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { dataDirOnHost, layoutOn } from '../cluster/places.js'
import { findRaftMismatch } from '../cluster/raft-members.js'
import { spaceForDefragment, inMebibytes } from '../cluster/sizes.js'
import type { Successor, RollWorld, WriteGap } from '../engine/port.js'
import {
  defrag,
  endpointStatus,
  moveLeader,
  type EtcdctlCommand,
  type EtcdctlResult,
  consensusTimeoutMs,
  memberAdd,
  memberList,
  memberPromote,
  memberRemove,
  memberUpdate,
} from '../etcd/etcdctl.js'
import { NO_WORDS, type LastWords } from '../etcd/last-words.js'
import { toAnswer, statusAnswer, parseMemberList } from '../etcd/replies.js'
import { Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { preloadDatabase } from '../host/read-ahead.js'
import { armRevert, disarm, revertNow } from '../host/revert.js'
import { readUnconfirmedChange, swapStaged } from '../host/roll.js'
import { audit, type AuditEntry, auditLine, enableAndStart, restartService } from '../host/service.js'
import { queryFreeSpace } from '../host/snapshot.js'
import { syncDatabase } from '../host/sync-database.js'
import { etcdctlAccess } from '../observe/cluster.js'
import { queryKeyHashes } from '../observe/data.js'
import type { GatewayReader } from '../observe/gateway.js'
import type { KeptLoopback } from '../observe/loopback.js'
import { askRaftMembers } from '../observe/raft-members.js'
import type { HostSession } from '../ssh/port.js'
import { untilAborted } from '../time/abort.js'
import { type LookTargets, lookOverSsh } from './look.js'
import { readStatusOn } from './snapshot.js'

/**
 * Defragments a member with etcdctl on its host, and resolves when etcd is done. Checks first that the new
 * file fits next to the old one, because etcd exits on a full disk. Returns a warning if the new file could
 * not be synced into place. Throws Failure.
 */
export const defragmentOn = async (
  desired: Pick<Desired, 'layout'>,
  session: HostSession,
  { name, clientUrl }: Member,
  { timeoutMs, wake }: { readonly timeoutMs: number; readonly wake: AbortSignal },
): Promise<string | undefined> => {
  const failure = (why: string, next?: string): Failure =>
    new Failure({ what: 'cannot defragment it', where: name, why, next })
  const status = await readStatusOn(session, etcdctlAccess(desired, clientUrl))
  if (!status.ok) throw failure(status.reason)
  const dataDir = session.places ? dataDirOnHost(session.places) : desired.layout.dataDir
  const need = spaceForDefragment(status.value.dbSizeInUse)
  const free = await queryFreeSpace(session, dataDir)
  if (free < need) {
    throw failure(
      `${dataDir} has ${inMebibytes(free)} free, and ${inMebibytes(need)} are needed, because etcd writes the new database beside the old one`,
      'free some space there',
    )
  }
  const { argv, timeoutMs: processMs } = defrag({
    ...etcdctlAccess(desired, clientUrl),
    commandTimeoutMs: timeoutMs,
  })
  const answer = toAnswer(await untilAborted(etcdctlOn(session)(argv, processMs), wake), () => undefined)
  if (!answer.ok) throw failure(answer.reason, adviceOnRefusal(answer.reason))
  const unsynced = await syncDatabase(session, dataDir)
  return (
    unsynced &&
    `${name}: its new database file could not be synced into place (${unsynced}); run sync on that host, so that a power failure cannot bring the old one back`
  )
}

/**
 * Moves the leadership with `etcdctl move-leader` at the leader's endpoint. An error is ignored if the target
 * leads afterwards. Throws Failure with etcd's reason.
 */
export const moveLeadership = async (
  { desired, requestMs }: { readonly desired: Pick<Desired, 'layout'>; readonly requestMs: number },
  session: HostSession,
  from: Member,
  to: Successor,
): Promise<void> => {
  const access = etcdctlAccess(desired, from.clientUrl, consensusTimeoutMs(requestMs))
  const call = async <T>(
    { argv, timeoutMs }: EtcdctlCommand,
    read: (result: EtcdctlResult) => Answer<T>,
  ): Promise<Answer<T>> => read(await etcdctlOn(session)(argv, timeoutMs))
  const failure = (why: string): Failure =>
    new Failure({
      what: `cannot move the leadership to ${to.name}`,
      where: from.name,
      why,
      state: 'no member was restarted for it',
      next: adviceOnRefusal(why) ?? 'look at the health of both members, then run again',
    })

  const moved = await call(moveLeader(access, to.id), (result) => toAnswer(result, () => undefined))
  if (moved.ok) return
  const status = await call(endpointStatus(access), (result) => statusAnswer(result, from.clientUrl))
  if (!status.ok || status.value.leader !== to.id) throw failure(moved.reason)
}

/** A member that answers, and the session to its host. */
export interface MemberAccess {
  readonly desired: Pick<Desired, 'layout'>
  readonly session: HostSession
  readonly member: Member
  /** Time that etcd works on a request before it gives up. */
  readonly requestMs: number
}

/**
 * Returns the operations on the member list, which run etcdctl against one serving member. Each checks the
 * list afterwards, because an answer can be lost, and etcd has several errors for a change that is already
 * made. All throw Failure with etcd's reason.
 */
export const memberListEditor = (through: MemberAccess) => ({
  /** Adds a member as a learner, and returns its ID. */
  add: async ({ name, peerUrl }: Pick<Member, 'name' | 'peerUrl'>): Promise<string> => {
    const row = (rows: readonly MemberListed[]) => rows.find(({ peerUrls }) => peerUrls.includes(peerUrl))
    const rows = await changeMemberList(
      through,
      memberAdd(accessTo(through), name, peerUrl),
      (all) => row(all) !== undefined,
    )
    return row(rows)!.id
  },
  promote: async (id: string): Promise<void> => {
    await changeMemberList(through, memberPromote(accessTo(through), id), (rows) =>
      rows.some((row) => row.id === id && !row.isLearner),
    )
  },
  readdress: async (id: string, peerUrl: string): Promise<void> => {
    await changeMemberList(through, memberUpdate(accessTo(through), id, peerUrl), (rows) =>
      rows.some((row) => row.id === id && row.peerUrls.includes(peerUrl)),
    )
  },
  /** Makes every member write this member's entry to its database again. Nothing else changes. */
  rewrite: async ({ id, peerUrls }: Pick<MemberListed, 'id' | 'peerUrls'>): Promise<void> => {
    await changeMemberList(through, memberUpdate(accessTo(through), id, peerUrls.join(',')), (rows) =>
      rows.some((row) => row.id === id),
    )
  },
  remove: async (id: string): Promise<void> => {
    await changeMemberList(
      through,
      memberRemove(accessTo(through), id),
      (rows) => !rows.some((row) => row.id === id),
    )
  },
})

/** Returns etcdctl's access to a member, with enough time for the cluster to agree on a change. */
const accessTo = ({ desired, member, requestMs }: MemberAccess) =>
  etcdctlAccess(desired, member.clientUrl, consensusTimeoutMs(requestMs))

/** Runs a command that changes the member list, and returns the new list. Throws Failure unless `isDone`. */
const changeMemberList = async (
  through: MemberAccess,
  command: EtcdctlCommand,
  isDone: (rows: readonly MemberListed[]) => boolean,
): Promise<readonly MemberListed[]> => {
  const call = async <T>(
    { argv, timeoutMs }: EtcdctlCommand,
    read: (stdout: string) => T,
  ): Promise<Answer<T>> => toAnswer(await etcdctlOn(through.session)(argv, timeoutMs), read)
  const list = async (): Promise<readonly MemberListed[]> => {
    const listed = await call(memberList(accessTo(through)), parseMemberList)
    if (!listed.ok) throw failure(through, listed.reason)
    return listed.value.members
  }
  const changed = await call(command, () => undefined)
  if (!changed.ok && NOT_YET.test(changed.reason)) throw failure(through, changed.reason)
  const rows = await list()
  if (!isDone(rows)) throw failure(through, changed.ok ? 'the member list did not change' : changed.reason)
  return rows
}

/** Temporary rejections by etcd. Nothing has changed after one, so the list need not be read. */
const NOT_YET = /unhealthy cluster|not enough started members|in sync with leader/

/** Returns the Failure for a change of the member list that was not made. */
const failure = ({ member }: MemberAccess, why: string): Failure =>
  new Failure({
    what: 'cannot change the member list',
    where: member.name,
    why,
    next: adviceOnRefusal(why) ?? 'look at the health of the members, then run again',
  })

export interface SshWorld {
  readonly desired: Pick<Desired, 'layout' | 'layouts' | 'members'>
  /** Members that are down and being removed. Hooks run for them, but their health is not checked. */
  readonly gone?: readonly Member[]
  /** Members with the address that they answer at until their restart, if it is not the desired one. */
  readonly places?: readonly Member[]
  /** The sessions, in any order. A member without one cannot be changed, and is observed from other hosts. */
  readonly sessions: readonly HostSession[]
  /** Time that etcd works on a request before it gives up. */
  readonly requestMs: number
  /** Returns a member's HTTP gateway, if it can be used. The gateway is faster than etcdctl. */
  readonly gatewayOf?: (name: string) => GatewayReader | undefined
  /** Returns open connections to a member's metrics port, if there are any. */
  readonly loopbackOf?: (name: string) => KeptLoopback | undefined
  /** The job and the user who started it, for the hosts' journals; empty if unknown. */
  readonly run: { readonly url: string; readonly actor: string }
  /** Runs the user's hook on the runner, and returns whether there is one. Throws if the hook fails. */
  readonly hook: (when: 'before' | 'after', member: Member) => Promise<boolean>
  /** Returns the canary's figures, or undefined if no canary runs. */
  readonly writeGap: () => WriteGap | undefined
  /** Logs the member's journal since its last start, and returns the main error in it. */
  readonly lastWords?: (session: HostSession) => Promise<LastWords>
  readonly say: (line: string) => void
}

/**
 * Implements the engine's RollWorld on real hosts over SSH. Files to swap in must already be staged on each
 * host. All calls throw Failure.
 */
export const sshWorld = ({
  desired,
  gone = [],
  places = [],
  sessions,
  requestMs,
  gatewayOf = () => undefined,
  loopbackOf = () => undefined,
  run,
  hook,
  writeGap,
  lastWords,
  say,
}: SshWorld): RollWorld => {
  const { layout, members } = desired
  const byName = new Map(sessions.map((session) => [session.member, session]))
  const sessionOf = (name: string): HostSession => {
    const session = byName.get(name)
    if (!session) throw new Error(`there is no session for ${name}`)
    return session
  }
  /** The old addresses of members that have not been restarted yet. */
  const oldAddresses = new Map(places.map((member) => [member.name, member]))
  const onRestarted = (name: string): void => {
    oldAddresses.delete(name)
    loopbackOf(name)?.renew()
  }
  const onReverted = (name: string): void => {
    const place = places.find((member) => member.name === name)
    if (place) oldAddresses.set(name, place)
    loopbackOf(name)?.renew()
  }
  const currentMembers = (): readonly Member[] =>
    members.map((member) => oldAddresses.get(member.name) ?? member)
  const memberOf = (name: string): Member => {
    const member = [...currentMembers(), ...gone].find((candidate) => candidate.name === name)
    if (!member) throw new Error(`there is no member ${name}`)
    return member
  }
  // A member without a session is asked from another host.
  const through = (name: string) =>
    memberListEditor({
      desired,
      requestMs,
      session: byName.get(name) ?? sessions[0]!,
      member: memberOf(name),
    })
  const auditEntry = (what: string): AuditEntry => ({ what, run: run.url, actor: run.actor })
  const lookAt: Omit<LookTargets, 'desired'> = {
    // Gateways connect to the desired addresses, so they cannot reach a member at its old one.
    gatewayOf: (name) => (oldAddresses.has(name) ? undefined : gatewayOf(name)),
    sessionOf: (name) => byName.get(name),
    loopbackOf: (name) => loopbackOf(name)?.ask,
  }
  return {
    now: () => performance.now(),
    sleep: (ms, wake) => pause(ms, undefined, wake ? { signal: wake } : {}).catch(() => undefined),
    look: (closely) => lookOverSsh({ ...lookAt, desired: { layout, members: currentMembers() } }, closely),
    hashKv: (revision, pace) =>
      queryKeyHashes(
        currentMembers().map(({ name, clientUrl }) => ({
          name,
          run: etcdctlOn(sessionOf(name)),
          access: etcdctlAccess(desired, clientUrl),
          preloadDatabase: () => preloadDatabase(sessionOf(name), layoutOn(sessionOf(name), layout).dataDir),
        })),
        revision,
        pace,
      ),
    moveLeader: (from, to) =>
      moveLeadership({ desired, requestMs }, byName.get(from) ?? sessionOf(to.name), memberOf(from), to),
    arm: (name, seconds) => armRevert(sessionOf(name), layoutOf(desired, { name }), Math.ceil(seconds)),
    swap: (name) => swapStaged(sessionOf(name), layoutOf(desired, { name })),
    restart: (name) =>
      restartService(sessionOf(name), layoutOf(desired, { name }).serviceName).finally(() =>
        onRestarted(name),
      ),
    disarm: async (name, done) => {
      const session = sessionOf(name)
      const line = done === undefined ? '' : auditLine(session, auditEntry(done))
      const outcome = await disarm(session, layoutOf(desired, { name }), line)
      if (outcome === 'reverted') onReverted(name)
      return outcome
    },
    revert: async (name) => {
      await revertNow(sessionOf(name), layoutOf(desired, { name })).finally(() => onReverted(name))
    },
    leftChange: (name) => readUnconfirmedChange(sessionOf(name), layoutOf(desired, { name })),
    defragment: async (name, timeoutMs, wake) => {
      const warning = await defragmentOn(desired, sessionOf(name), memberOf(name), { timeoutMs, wake })
      if (warning !== undefined) say(warning)
    },
    addLearner: (name, by) => through(by).add(memberOf(name)),
    found: (name) => enableAndStart(sessionOf(name), layoutOf(desired, { name }).serviceName),
    promote: (_, id, by) => through(by).promote(id),
    readdress: (id, peerUrl, by) => through(by).readdress(id, peerUrl),
    remove: (id, by) => through(by).remove(id),
    oldMembers: async (name, version, listed) => {
      const seen = await askRaftMembers(sessionOf(name), layoutOn(sessionOf(name), layout), version)
      const found = findRaftMismatch(name, seen, listed)
      return found?.works === 'no' ? found.says : undefined
    },
    lastWords: (name) => lastWords?.(sessionOf(name)) ?? Promise.resolve(NO_WORDS),
    hook: (when, name) => hook(when, memberOf(name)),
    audit: (name, what) => audit(sessionOf(name), auditEntry(what)),
    writeGap,
    say,
  }
}
