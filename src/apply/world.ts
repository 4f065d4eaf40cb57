import { setTimeout as pause } from 'node:timers/promises'
import { adviceOnRefusal, type Answer, type MemberListed } from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { atOddsOf } from '../cluster/raft-members.js'
import { defragmentRoom, inMebibytes } from '../cluster/sizes.js'
import type { Heir, RollWorld, WriteGap } from '../engine/port.js'
import {
  defrag,
  endpointStatus,
  moveLeader,
  type EtcdctlCommand,
  type EtcdctlResult,
  agreementMs,
  memberAdd,
  memberList,
  memberPromote,
  memberRemove,
  memberUpdate,
} from '../etcd/etcdctl.js'
import { NO_WORDS, type LastWords } from '../etcd/last-words.js'
import { answerOf, statusAnswer, parseMemberList } from '../etcd/replies.js'
import { Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { armRevert, disarm, revertNow } from '../host/revert.js'
import { leftChange, swapStaged } from '../host/roll.js'
import { audit, type AuditEntry, auditLine, enableAndStart, restartService } from '../host/service.js'
import { freeRoom } from '../host/snapshot.js'
import { accessOf } from '../observe/cluster.js'
import { hashKvOf } from '../observe/data.js'
import type { GatewayReader } from '../observe/gateway.js'
import type { KeptLoopback } from '../observe/loopback.js'
import { askRaftMembers } from '../observe/raft-members.js'
import type { HostSession } from '../ssh/port.js'
import { untilAborted } from '../time/abort.js'
import { type LookAt, lookOverSsh } from './look.js'
import { statusFrom } from './snapshot.js'

/**
 * Has a member write its database anew, with etcdctl on its own host, once there is room for the new file beside the old one: a disk that
 * fills up would end etcd. Resolves when etcd says that it is done. Throws Failure.
 */
export const defragmentOn = async (
  desired: Pick<Desired, 'layout'>,
  session: HostSession,
  { name, clientUrl }: Member,
  { timeoutMs, wake }: { readonly timeoutMs: number; readonly wake: AbortSignal },
): Promise<void> => {
  const failure = (why: string, next?: string): Failure =>
    new Failure({ what: 'cannot defragment it', where: name, why, next })
  const status = await statusFrom(session, accessOf(desired, clientUrl))
  if (!status.ok) throw failure(status.reason)
  const { dataDir } = desired.layout
  const need = defragmentRoom(status.value.dbSizeInUse)
  const free = await freeRoom(session, dataDir)
  if (free < need) {
    throw failure(
      `${dataDir} has ${inMebibytes(free)} free, and ${inMebibytes(need)} are needed, because etcd writes the new database beside the old one`,
      'free some space there',
    )
  }
  const { argv, timeoutMs: processMs } = defrag({
    ...accessOf(desired, clientUrl),
    commandTimeoutMs: timeoutMs,
  })
  const answer = answerOf(await untilAborted(etcdctlOn(session)(argv, processMs), wake), () => undefined)
  if (!answer.ok) throw failure(answer.reason, adviceOnRefusal(answer.reason))
}

/**
 * Hands leadership from one member to another with etcd's own move-leader, on the host and the endpoint of the one that leads;
 * etcd answers when it is done, or once the time for it is over. Nothing is wrong where the other one leads already. Throws Failure with etcd's reason.
 */
export const handOver = async (
  { desired, requestMs }: { readonly desired: Pick<Desired, 'layout'>; readonly requestMs: number },
  session: HostSession,
  from: Member,
  to: Heir,
): Promise<void> => {
  const access = accessOf(desired, from.clientUrl, agreementMs(requestMs))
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

  const moved = await call(moveLeader(access, to.id), (result) => answerOf(result, () => undefined))
  if (moved.ok) return
  const status = await call(endpointStatus(access), (result) => statusAnswer(result, from.clientUrl))
  if (!status.ok || status.value.leader !== to.id) throw failure(moved.reason)
}

/** A member that answers, and the session to its host. */
export interface Through {
  readonly desired: Pick<Desired, 'layout'>
  readonly session: HostSession
  readonly member: Member
  /** How long etcd works on a request before it gives up (`requestMsOf`), milliseconds. */
  readonly requestMs: number
}

/**
 * Changes the member list with etcdctl, on the host of a member that serves. Whether it is done is read off the list: an answer may have been
 * lost, and etcd refuses what is so already, in several words. All throw Failure with etcd's reason.
 */
export const membershipOver = (through: Through) => ({
  /** Gives the id of the learner at the peer URL of `member`. */
  add: async ({ name, peerUrl }: Pick<Member, 'name' | 'peerUrl'>): Promise<string> => {
    const row = (rows: readonly MemberListed[]) => rows.find(({ peerUrls }) => peerUrls.includes(peerUrl))
    const rows = await change(
      through,
      memberAdd(accessTo(through), name, peerUrl),
      (all) => row(all) !== undefined,
    )
    return row(rows)!.id
  },
  promote: async (id: string): Promise<void> => {
    await change(through, memberPromote(accessTo(through), id), (rows) =>
      rows.some((row) => row.id === id && !row.isLearner),
    )
  },
  readdress: async (id: string, peerUrl: string): Promise<void> => {
    await change(through, memberUpdate(accessTo(through), id, peerUrl), (rows) =>
      rows.some((row) => row.id === id && row.peerUrls.includes(peerUrl)),
    )
  },
  /** Has every member write to its database what it knows of this one; nothing else changes. */
  rewrite: async ({ id, peerUrls }: Pick<MemberListed, 'id' | 'peerUrls'>): Promise<void> => {
    await change(through, memberUpdate(accessTo(through), id, peerUrls.join(',')), (rows) =>
      rows.some((row) => row.id === id),
    )
  },
  remove: async (id: string): Promise<void> => {
    await change(through, memberRemove(accessTo(through), id), (rows) => !rows.some((row) => row.id === id))
  },
})

const accessTo = ({ desired, member, requestMs }: Through) =>
  accessOf(desired, member.clientUrl, agreementMs(requestMs))

const change = async (
  through: Through,
  command: EtcdctlCommand,
  isDone: (rows: readonly MemberListed[]) => boolean,
): Promise<readonly MemberListed[]> => {
  const call = async <T>(
    { argv, timeoutMs }: EtcdctlCommand,
    read: (stdout: string) => T,
  ): Promise<Answer<T>> => answerOf(await etcdctlOn(through.session)(argv, timeoutMs), read)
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

/** What etcd refuses for a reason that passes: nothing has changed, and the list need not be asked. */
const NOT_YET = /unhealthy cluster|not enough started members|in sync with leader/

const failure = ({ member }: Through, why: string): Failure =>
  new Failure({
    what: 'cannot change the member list',
    where: member.name,
    why,
    next: adviceOnRefusal(why) ?? 'look at the health of the members, then run again',
  })

export interface SshWorld {
  readonly desired: Pick<Desired, 'layout' | 'members'>
  /** Members that are down and go: hooks are told of them, and nobody is asked how they are. Absent: none. */
  readonly gone?: readonly Member[]
  /** Members that answer at another place than `desired` has for them, until they are restarted; absent: none. */
  readonly places?: readonly Member[]
  /** In any order; a member without one cannot be touched, and is seen as its neighbours see it. */
  readonly sessions: readonly HostSession[]
  /** How long etcd works on a request before it gives up (`requestMsOf`), milliseconds. */
  readonly requestMs: number
  /** A quicker way to ask a member how it is than etcdctl; undefined where there is none. */
  readonly gatewayOf?: (name: string) => GatewayReader | undefined
  /** The metrics port of a member over connections that stay open; undefined where there are none. */
  readonly loopbackOf?: (name: string) => KeptLoopback | undefined
  /** For the hosts' journals; empty where unknown. */
  readonly run: { readonly url: string; readonly actor: string }
  /** Runs the user's command on the runner, and gives whether there is one; throws where it fails. */
  readonly hook: (when: 'before' | 'after', member: Member) => Promise<boolean>
  /** The canary's figures; undefined where none runs. */
  readonly writeGap: () => WriteGap | undefined
  /** Shows what the member's process said since it was started last, and gives the gist of it; without it nothing is known. */
  readonly lastWords?: (session: HostSession) => Promise<LastWords>
  readonly say: (line: string) => void
}

/**
 * The real world of a roll: hosts over SSH. What is to be swapped in has to be staged on each host (`stageNext`). See RollWorld
 * for what each call means; all throw Failure.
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
  /** Where members answer that were not restarted yet. */
  const still = new Map(places.map((member) => [member.name, member]))
  const restarted = (name: string): void => {
    still.delete(name)
    loopbackOf(name)?.renew()
  }
  const takenBack = (name: string): void => {
    const place = places.find((member) => member.name === name)
    if (place) still.set(name, place)
    loopbackOf(name)?.renew()
  }
  const there = (): readonly Member[] => members.map((member) => still.get(member.name) ?? member)
  const memberOf = (name: string): Member => {
    const member = [...there(), ...gone].find((candidate) => candidate.name === name)
    if (!member) throw new Error(`there is no member ${name}`)
    return member
  }
  // A member whose host is not logged in to is asked from another one.
  const through = (name: string) =>
    membershipOver({ desired, requestMs, session: byName.get(name) ?? sessions[0]!, member: memberOf(name) })
  const noted = (what: string): AuditEntry => ({ what, run: run.url, actor: run.actor })
  const lookAt: Omit<LookAt, 'desired'> = {
    // Gateways are open to where members are to be.
    gatewayOf: (name) => (still.has(name) ? undefined : gatewayOf(name)),
    sessionOf: (name) => byName.get(name),
    loopbackOf: (name) => loopbackOf(name)?.ask,
  }
  return {
    now: () => performance.now(),
    sleep: (ms, wake) => pause(ms, undefined, wake ? { signal: wake } : {}).catch(() => undefined),
    look: (closely) => lookOverSsh({ ...lookAt, desired: { layout, members: there() } }, closely),
    hashKv: (revision, pace) =>
      hashKvOf(
        there().map(({ name, clientUrl }) => ({
          name,
          run: etcdctlOn(sessionOf(name)),
          access: accessOf(desired, clientUrl),
        })),
        revision,
        pace,
      ),
    moveLeader: (from, to) =>
      handOver({ desired, requestMs }, byName.get(from) ?? sessionOf(to.name), memberOf(from), to),
    arm: (name, seconds) => armRevert(sessionOf(name), layout, Math.ceil(seconds)),
    swap: (name) => swapStaged(sessionOf(name), layout),
    restart: (name) => restartService(sessionOf(name), layout.serviceName).finally(() => restarted(name)),
    disarm: async (name, done) => {
      const session = sessionOf(name)
      const line = done === undefined ? '' : auditLine(session, noted(done))
      const outcome = await disarm(session, layout, line)
      if (outcome === 'reverted') takenBack(name)
      return outcome
    },
    revert: async (name) => {
      await revertNow(sessionOf(name), layout).finally(() => takenBack(name))
    },
    leftChange: (name) => leftChange(sessionOf(name), layout),
    defragment: (name, timeoutMs, wake) =>
      defragmentOn(desired, sessionOf(name), memberOf(name), { timeoutMs, wake }),
    addLearner: (name, by) => through(by).add(memberOf(name)),
    found: (name) => enableAndStart(sessionOf(name), layout.serviceName),
    promote: (_, id, by) => through(by).promote(id),
    readdress: (id, peerUrl, by) => through(by).readdress(id, peerUrl),
    remove: (id, by) => through(by).remove(id),
    oldMembers: async (name, version, listed) => {
      const seen = await askRaftMembers(sessionOf(name), layout, version)
      const found = atOddsOf(name, seen, listed)
      return found?.works === 'no' ? found.says : undefined
    },
    lastWords: (name) => lastWords?.(sessionOf(name)) ?? Promise.resolve(NO_WORDS),
    hook: (when, name) => hook(when, memberOf(name)),
    audit: (name, what) => audit(sessionOf(name), noted(what)),
    writeGap,
    say,
  }
}
