// The `ClusterDriver` through which a rollout acts on real hosts. `sshDriver`, at the end, maps each call to
// a host script or to etcdctl. A `Site` is an SSH session to a member's host, with the member's paths there.

import { setTimeout as pause } from 'node:timers/promises'
import { hasPeerUrl, type Member, portOf } from '../cluster/member.js'
import { spaceForDefragment, inMebibytes } from '../cluster/sizes.js'
import { type MemberListed, stepOnAuthenticationError } from '../cluster/status/answers.js'
import { findRaftMismatch } from '../cluster/status/raft-members.js'
import type { Successor, ClusterDriver, TurnMarkers, WriteGap } from '../engine/driver.js'
import {
  defrag,
  moveLeader,
  type EtcdctlCommand,
  consensusTimeoutMs,
  memberAdd,
  memberList,
  memberPromote,
  memberRemove,
  memberUpdate,
} from '../etcd/api/etcdctl.js'
import { toAnswer, parseMemberList } from '../etcd/api/replies.js'
import { NO_EXIT_REASON, type ExitReason } from '../etcd/exit-reason.js'
import { Failure, type NextStep, retryAfter } from '../failure.js'
import { countConnectedAddresses } from '../host/connections.js'
import { runEtcdctl } from '../host/etcdctl.js'
import { armRollbackTimer, disarmRollbackTimer, rollBackNow } from '../host/rollback-timer.js'
import { readUnconfirmedChange, HOST_DIRS, swapStaged } from '../host/staged-files.js'
import {
  writeAuditEntry,
  type AuditEntry,
  auditLine,
  enableAndStart,
  restartService,
} from '../host/service.js'
import { siteDataDir, type Site } from '../host/site.js'
import { queryFreeSpace } from '../host/snapshot.js'
import { readMemberHistory } from '../host/start-history.js'
import { syncDatabase } from '../host/sync-database.js'
import { checkData, compareAllKeys, dataSourceOn } from '../observe/data.js'
import type { GatewayReader } from '../observe/gateway.js'
import type { KeepAliveClient } from '../observe/metrics-client.js'
import { fetchAndObserveRaft } from '../observe/raft-members.js'
import { untilAborted } from '../time/abort.js'
import type { ObservationTargets } from './query-member.js'
import { sshHealthHosts } from './health-hosts.js'
import { observeOverSsh } from './observe-members.js'
import { readStatusOn } from './snapshot.js'

const defragmentFailure = (name: string, why: string, step?: NextStep): Failure =>
  new Failure({ what: 'cannot defragment it', where: name, why, ...step })

/** Throws Failure unless a member's new database file would fit, because etcd exits on a full disk. */
const requireRoomOn = async (site: Site, { name, clientUrl }: Member): Promise<void> => {
  const status = await readStatusOn(site, { endpoint: clientUrl })
  if (!status.ok) throw defragmentFailure(name, status.reason)
  const dataDir = siteDataDir(site)
  const needed = spaceForDefragment(status.value.dbSizeInUse)
  const free = await queryFreeSpace(site, dataDir)
  if (free < needed) {
    throw defragmentFailure(
      name,
      `${dataDir} has ${inMebibytes(free)} free, and ${inMebibytes(needed)} are needed, because etcd writes the new database beside the old one`,
      { next: 'free some space there' },
    )
  }
}

/**
 * Defragments a member with etcdctl on its host, and waits until etcd is done or `wake` aborts. Returns a
 * warning if the new file could not be synced into place. Throws Failure.
 */
export const defragmentOn = async (
  site: Site,
  { name, clientUrl }: Member,
  { timeoutMs, wake }: { readonly timeoutMs: number; readonly wake: AbortSignal },
): Promise<string | undefined> => {
  const command = defrag({ endpoint: clientUrl, commandTimeoutMs: timeoutMs })
  const answer = toAnswer(await untilAborted(runEtcdctl(site, command), wake), () => undefined)
  if (!answer.ok) throw defragmentFailure(name, answer.reason, stepOnAuthenticationError(answer.reason))
  const unsynced = await syncDatabase(site, siteDataDir(site))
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
  site: Site,
  from: Member,
  to: Successor,
  requestMs: number,
): Promise<void> => {
  const access = { endpoint: from.clientUrl, commandTimeoutMs: consensusTimeoutMs(requestMs) }
  const failure = (why: string): Failure =>
    new Failure({
      what: `cannot transfer leadership to ${to.name}`,
      where: from.name,
      why,
      state: 'no member was restarted for it',
      ...(stepOnAuthenticationError(why) ?? retryAfter('check the health of both members')),
    })

  const moved = toAnswer(await runEtcdctl(site, moveLeader(access, to.id)), () => undefined)
  if (moved.ok) return
  const status = await readStatusOn(site, access)
  if (!status.ok || status.value.leader !== to.id) throw failure(moved.reason)
}

/** A responding member, and the site from which it is queried. */
export interface MemberAccess {
  readonly site: Site
  readonly member: Member
  /** Time that etcd works on a request before it gives up. */
  readonly requestMs: number
  /** An open connection to the member, which can confirm a change without another etcdctl. */
  readonly gateway?: GatewayReader | undefined
}

/**
 * Returns the operations on the member list, which run etcdctl against one serving member. Each checks the
 * list afterwards, because an answer can be lost, and etcd has several errors for a change that is already
 * made. All throw Failure with etcd's reason.
 */
export const memberListEditor = (coordinator: MemberAccess) => ({
  /** Adds a member as a learner, and returns its ID. */
  add: async ({ name, peerUrl }: Pick<Member, 'name' | 'peerUrl'>): Promise<string> => {
    const findRow = (rows: readonly MemberListed[]) => rows.find((listed) => hasPeerUrl(listed, peerUrl))
    const rows = await changeMemberList(
      coordinator,
      memberAdd(accessTo(coordinator), name, peerUrl),
      (all) => findRow(all) !== undefined,
    )
    return findRow(rows)!.id
  },
  promote: async (id: string): Promise<void> => {
    await changeMemberList(coordinator, memberPromote(accessTo(coordinator), id), (rows) =>
      rows.some((row) => row.id === id && !row.isLearner),
    )
  },
  readdress: async (id: string, peerUrls: string): Promise<void> => {
    await changeMemberList(coordinator, memberUpdate(accessTo(coordinator), id, peerUrls), (rows) =>
      rows.some((row) => row.id === id && peerUrls.split(',').every((url) => hasPeerUrl(row, url))),
    )
  },
  /** Makes every member write this member's entry to its database again. Nothing else changes. */
  rewrite: async ({ id, peerUrls }: Pick<MemberListed, 'id' | 'peerUrls'>): Promise<void> => {
    await changeMemberList(coordinator, memberUpdate(accessTo(coordinator), id, peerUrls.join(',')), (rows) =>
      rows.some((row) => row.id === id),
    )
  },
  remove: async (id: string): Promise<void> => {
    await changeMemberList(
      coordinator,
      memberRemove(accessTo(coordinator), id),
      (rows) => !rows.some((row) => row.id === id),
    )
  },
})

/** The timeout lets the cluster agree on the change. */
const accessTo = ({ member, requestMs }: MemberAccess) => ({
  endpoint: member.clientUrl,
  commandTimeoutMs: consensusTimeoutMs(requestMs),
})

/**
 * Runs a command that changes the member list, and returns the new list. Throws Failure if etcd is not ready
 * for the change, or the list fails `isDone`. Other errors of the command are ignored.
 */
const changeMemberList = async (
  coordinator: MemberAccess,
  command: EtcdctlCommand,
  isDone: (rows: readonly MemberListed[]) => boolean,
): Promise<readonly MemberListed[]> => {
  const list = async (): Promise<readonly MemberListed[]> => {
    const listed = toAnswer(
      await runEtcdctl(coordinator.site, memberList(accessTo(coordinator))),
      parseMemberList,
    )
    if (!listed.ok) throw memberListChangeFailure(coordinator, listed.reason)
    return listed.value.members
  }
  const changed = toAnswer(await runEtcdctl(coordinator.site, command), () => undefined)
  if (!changed.ok && TEMPORARY_REJECTION.test(changed.reason))
    throw memberListChangeFailure(coordinator, changed.reason)
  // The gateway returns the member's local list, which has the change only if the command succeeded.
  const localList = changed.ok ? await coordinator.gateway?.members(GATEWAY_MS) : undefined
  if (localList?.ok && isDone(localList.value.members)) return localList.value.members
  const rows = await list()
  if (!isDone(rows))
    throw memberListChangeFailure(coordinator, changed.ok ? 'the member list did not change' : changed.reason)
  return rows
}

const GATEWAY_MS = 2000

/** Temporary rejections by etcd. Nothing has changed after one, so the list need not be read. */
const TEMPORARY_REJECTION = /unhealthy cluster|not enough started members|in sync with leader/

const memberListChangeFailure = ({ member }: MemberAccess, why: string): Failure =>
  new Failure({
    what: 'cannot change the member list',
    where: member.name,
    why,
    ...(stepOnAuthenticationError(why) ?? retryAfter('check the health of the members')),
  })

export interface SshDriverOptions {
  readonly members: readonly Member[]
  /** Members that are down and being removed. Hooks run for them, but their health is not checked. */
  readonly down?: readonly Member[]
  /** Members whose address changes, at the old address where they respond until their restart. */
  readonly atOldAddresses?: readonly Member[]
  /** The sites, in any order. A member without one cannot be changed, and is observed from other hosts. */
  readonly sites: readonly Site[]
  /** Time that etcd works on a request before it gives up. */
  readonly requestMs: number
  /** Returns a member's HTTP gateway, if it can be used. The gateway is faster than etcdctl. */
  readonly gatewayOf?: (name: string) => GatewayReader | undefined
  /** Returns open connections to a member's metrics port, if there are any. */
  readonly metricsClientOf?: (name: string) => KeepAliveClient | undefined
  /** The job and the user who started it, for the hosts' journals; empty if unknown. */
  readonly run: { readonly url: string; readonly actor: string }
  /** Runs the user's hook on the runner, and returns whether there is one. Throws if the hook fails. */
  readonly runHook: (when: 'before' | 'after', member: Member) => Promise<boolean>
  readonly turnMarkers: TurnMarkers
  /** Returns the write probe's measurements, or undefined if no write probe runs. */
  readonly writeGap: () => WriteGap | undefined
  /** Logs the member's journal since its last start, and returns the main error in it. */
  readonly readExitReason?: (site: Site) => Promise<ExitReason>
  readonly say: (line: string) => void
}

/**
 * Implements the engine's ClusterDriver on real hosts over SSH. Files to swap in must already be staged on
 * each host. All calls throw Failure.
 */
export const sshDriver = ({
  members,
  down = [],
  atOldAddresses = [],
  sites,
  requestMs,
  gatewayOf = () => undefined,
  metricsClientOf = () => undefined,
  run,
  runHook,
  turnMarkers,
  writeGap,
  readExitReason,
  say,
}: SshDriverOptions): ClusterDriver => {
  const byName = new Map(sites.map((site) => [site.member, site]))
  const siteOf = (name: string): Site => {
    const site = byName.get(name)
    if (!site) throw new Error(`there is no site for ${name}`)
    return site
  }
  /** The old addresses of members that have not been restarted yet. */
  const oldAddresses = new Map(atOldAddresses.map((member) => [member.name, member]))
  const onRestarted = (name: string): void => {
    oldAddresses.delete(name)
    metricsClientOf(name)?.reconnect()
  }
  const onRolledBack = (name: string): void => {
    const atOldAddress = atOldAddresses.find((member) => member.name === name)
    if (atOldAddress) oldAddresses.set(name, atOldAddress)
    metricsClientOf(name)?.reconnect()
  }
  const currentMembers = (): readonly Member[] =>
    members.map((member) => oldAddresses.get(member.name) ?? member)
  const memberOf = (name: string): Member => {
    const member = [...currentMembers(), ...down].find((candidate) => candidate.name === name)
    if (!member) throw new Error(`there is no member ${name}`)
    return member
  }
  // A member without a session is queried from another host.
  const editorVia = (name: string) =>
    memberListEditor({
      requestMs,
      site: byName.get(name) ?? sites[0]!,
      member: memberOf(name),
      gateway: targets.gatewayOf?.(name),
    })
  const auditEntry = (what: string): AuditEntry => ({ what, run: run.url, actor: run.actor })
  const targets: Omit<ObservationTargets, 'members'> = {
    // Gateways connect to the desired addresses, so they cannot reach a member at its old one.
    gatewayOf: (name) => (oldAddresses.has(name) ? undefined : gatewayOf(name)),
    siteOf: (name) => byName.get(name),
    metricsClientOf: (name) => metricsClientOf(name)?.get,
  }
  return {
    now: () => performance.now(),
    sleep: (ms, wake) => pause(ms, undefined, wake ? { signal: wake } : {}).catch(() => undefined),
    observe: (queryHosts) => observeOverSsh({ ...targets, members: currentMembers() }, queryHosts),
    compareData: async (serving, signal, isRoutine) => {
      if (serving.length < 2) return { matching: serving.map(({ name }) => name) }
      const voters = serving.map(({ name, status }) => ({
        ...dataSourceOn(siteOf(name), memberOf(name)),
        status,
      }))
      return isRoutine ? untilAborted(checkData(voters), signal) : compareAllKeys(voters, { signal })
    },
    moveLeader: (from, to) =>
      moveLeadership(byName.get(from) ?? siteOf(to.name), memberOf(from), to, requestMs),
    startRollbackTimer: (name, seconds) => armRollbackTimer(siteOf(name), Math.ceil(seconds)),
    swapFiles: (name) => swapStaged(siteOf(name)),
    restart: (name) => restartService(siteOf(name)).finally(() => onRestarted(name)),
    rememberRestart: onRestarted,
    confirmChange: async (name, journalEntry, turn) => {
      const site = siteOf(name)
      const line = journalEntry === undefined ? '' : auditLine(site, auditEntry(journalEntry))
      const outcome = await disarmRollbackTimer(site, line, HOST_DIRS, turn)
      if (outcome === 'reverted') onRolledBack(name)
      return outcome
    },
    rollBack: async (name) => {
      await rollBackNow(siteOf(name)).finally(() => onRolledBack(name))
    },
    inspectUnconfirmed: (name) => readUnconfirmedChange(siteOf(name)),
    requireRoomToDefragment: (name) => requireRoomOn(siteOf(name), memberOf(name)),
    defragment: async (name, timeoutMs, wake) => {
      const warning = await defragmentOn(siteOf(name), memberOf(name), { timeoutMs, wake })
      if (warning !== undefined) say(warning)
    },
    addLearner: (name, coordinator) => editorVia(coordinator).add(memberOf(name)),
    startNewMember: (name) => enableAndStart(siteOf(name)),
    promote: (_, id, coordinator) => editorVia(coordinator).promote(id),
    updatePeerUrls: (id, peerUrl, coordinator) => editorVia(coordinator).readdress(id, peerUrl),
    connectedPeers: (name) => countConnectedAddresses(siteOf(name), portOf(memberOf(name).peerUrl)),
    remove: (id, coordinator) => editorVia(coordinator).remove(id),
    compareMembership: async (name, version, listed) => {
      const raftMembers = await fetchAndObserveRaft(siteOf(name), version)
      const { works: raftWorks, says: difference } = findRaftMismatch(name, raftMembers, listed) ?? {}
      return raftWorks === 'no' ? difference : undefined
    },
    hasCrashed: async (name, version) =>
      (await readMemberHistory(siteOf(name), version)).hasCrashedSinceRestart,
    health: sshHealthHosts(sites, memberOf),
    readExitReason: (name) => readExitReason?.(siteOf(name)) ?? Promise.resolve(NO_EXIT_REASON),
    turnMarkers,
    runHook: (when, name) => runHook(when, memberOf(name)),
    audit: (name, what) => writeAuditEntry(siteOf(name), auditEntry(what)),
    writeGap,
    say,
  }
}
