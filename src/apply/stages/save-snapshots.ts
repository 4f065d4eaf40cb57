import { setTimeout as sleep } from 'node:timers/promises'
import { type Answer, type StatusEntry, adviceOnRefusal } from '../../cluster/answers.js'
import { areSame } from '../../cluster/raft-members.js'
import { formatVersion, minorOf, parseVersion } from '../../cluster/version.js'
import {
  downgradeCancel,
  downgradeEnable,
  downgradeValidate,
  type EtcdctlAccess,
  type EtcdctlCommand,
} from '../../etcd/etcdctl.js'
import { answerOf } from '../../etcd/replies.js'
import { runningSettings, settingOf } from '../../etcd/settings.js'
import { lastEntryIn, membersInSnapshot } from '../../etcd/wal.js'
import { clauseOf, Failure, type FailureFacts } from '../../failure.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import { removeDowngradeNote, writeDowngradeNote } from '../../host/files.js'
import { readRaftSnapshot } from '../../host/raft-members.js'
import { accessOf } from '../../observe/cluster.js'
import { isLeftByUs } from '../../plan/raft-snapshots.js'
import type { Item } from '../../plan/stage.js'
import type { HostSession } from '../../ssh/port.js'
import { pause, atMost } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import { type ApplyContext, type HostContext, hostsOf, withState } from '../context.js'
import { statusFrom } from '../snapshot.js'

/*
 * etcd 3.6 has members save raft snapshots when the version of the cluster goes down (server/etcdserver/apply/apply.go, ClusterVersionSet). So it is told to go
 * back a minor version, which starts no older etcd, and that is cancelled a moment later. Meanwhile the cluster serves, but accepts no new members.
 */

/** Time between two looks, milliseconds. */
const LOOK_EVERY_MS = 250
/** etcd changes the version of a cluster every 4 s (server/etcdserver/server.go, monitorVersionInterval); milliseconds. */
const MIN_PATIENCE_MS = 30_000
/** How long a cancel of the downgrade is tried after a cancel of the run, of the 6 s there are in all; milliseconds. */
const AFTER_CANCEL_MS = 2500

/** A member, and how it is asked, also after a cancel of the run: a downgrade that was enabled has to be cancelled. */
export interface Saver {
  readonly name: string
  readonly session: HostSession
  /** Of the other members, whose etcdctl can ask this one too. */
  readonly others: readonly HostSession[]
  readonly access: EtcdctlAccess
  readonly dataDir: string
}

/** X.Y.0 of the minor version before the one that members run. */
export const minorBefore = (statuses: readonly StatusEntry[]): string => {
  const { major, minor } = parseVersion(statuses[0]?.version ?? '') ?? { major: 3, minor: 6 }
  return formatVersion({ major, minor: minor - 1, patch: 0 })
}

export const notSaved = (facts: Omit<FailureFacts, 'what'>): Failure =>
  new Failure({ what: 'not every member has saved a raft snapshot', ...facts })

/** Whoever exchanged etcd by hand may have left an older etcdctl beside it, which does not know the command. */
const run = async ({ session, others }: Saver, { argv, timeoutMs }: EtcdctlCommand) => {
  const ask = async (through: HostSession) =>
    answerOf(await etcdctlOn(through)(argv, timeoutMs), () => undefined)
  let answer = await ask(session)
  for (const other of others) {
    if (answer.ok || !answer.reason.includes('unknown command')) break
    answer = await ask(other)
  }
  return answer
}

export const statusesOf = (savers: readonly Saver[]): Promise<readonly Answer<StatusEntry>[]> =>
  Promise.all(savers.map(({ session, access }) => statusFrom(session, access)))

/** Throws Failure if etcd rejects it. */
export const enableDowngrade = async (saver: Saver, before: string): Promise<void> => {
  const answer = await run(saver, downgradeEnable(saver.access, before))
  if (answer.ok) return
  throw notSaved({
    where: saver.name,
    why: `the temporary downgrade to ${minorOf(before)} that triggers them could not be enabled: ${answer.reason}`,
    next: adviceOnRefusal(answer.reason) ?? 'run again',
  })
}

/** Waits until every member knows the cluster at the minor version that they all run, without a downgrade. */
export const untilAtOneVersion = (
  context: ApplyContext,
  savers: readonly Saver[],
  before: string,
): Promise<void> =>
  untilAll(context, savers, {
    doing: 'waiting for the cluster version to be updated on',
    check: async (saver) => {
      const answer = await run(saver, downgradeValidate(saver.access, before))
      return answer.ok ? undefined : `its cluster version does not match its release yet: ${answer.reason}`
    },
  })

interface Awaited {
  readonly doing: string
  /** Why a member is still waited for, one clause; undefined: it is not. */
  readonly check: (saver: Saver) => Promise<string | undefined>
}

/** Throws Failure when the time is over, and what a cancel of the run throws. */
export const untilAll = async (
  { desired: { health }, live, signal }: ApplyContext,
  savers: readonly Saver[],
  { doing, check }: Awaited,
): Promise<void> => {
  const patience = Math.max(health.timeoutMs, MIN_PATIENCE_MS)
  const end = performance.now() + patience
  for (let waiting = savers; ; await pause(LOOK_EVERY_MS, signal)) {
    signal.throwIfAborted()
    const why = await Promise.all(waiting.map(check))
    const first = why.find((reason) => reason !== undefined)
    waiting = waiting.filter((_, index) => why[index] !== undefined)
    if (first === undefined) return live.clear(KEY)
    const names = waiting.map(({ name }) => name).join(', ')
    live.set(`${doing} ${names}`, KEY)
    if (performance.now() < end) continue
    live.clear(KEY)
    throw notSaved({
      where: names,
      why: `${first}, after ${formatDuration(patience)}`,
      next: adviceOnRefusal(first) ?? 'look at the journals of all members, then run again',
      member: waiting[0]!.name,
    })
  }
}

const KEY = 'raft snapshots'

/** Cancels the downgrade through whichever member does it, also after a cancel of the run. Throws Failure if it is still enabled. */
export const cancelDowngrade = async (
  { desired: { health }, signal }: ApplyContext,
  savers: readonly Saver[],
): Promise<void> => {
  const end = performance.now() + (signal.aborted ? AFTER_CANCEL_MS : health.timeoutMs)
  let why = ''
  for (let turn = 0; turn === 0 || performance.now() < end; turn++) {
    const saver = savers[turn % savers.length]!
    try {
      await run(saver, downgradeCancel(saver.access))
      const answers = await statusesOf(savers)
      const told = answers.flatMap((answer) => (answer.ok ? [answer.value] : []))
      const isQuorum = told.length > savers.length / 2
      if (isQuorum && told.every(({ downgradeTo }) => downgradeTo === undefined)) return
      why = answers.flatMap((answer) => (answer.ok ? [] : [answer.reason]))[0] ?? 'it is still enabled'
    } catch (error) {
      why = clauseOf(error)
    }
    await sleep(LOOK_EVERY_MS)
  }
  throw new Failure({
    what: 'a downgrade of the cluster is still enabled',
    why: `it was enabled so that members save raft snapshots, and could not be cancelled: ${why}`,
    state: 'the cluster keeps serving, but accepts no new members',
    next: 'run again, which cancels it first, or run etcdctl downgrade cancel on a member',
  })
}

const NOTES_AFTER_CANCEL_MS = 1200

/** What etcd says if somebody else was quicker (api/v3rpc/rpctypes/error.go, ErrGRPCDowngradeInProcess). */
const BY_OTHERS = /downgrade job in progress/

/**
 * Has every member save a raft snapshot, without a restart. etcd does so when the version of the cluster goes down (server/etcdserver/apply/apply.go,
 * ClusterVersionSet): it is told to go back a minor version, and that is cancelled as soon as all have saved one. A snapshot counts if it reaches
 * further than all that was committed before, and has the members that are in the member list. Throws Failure; no downgrade stays enabled then,
 * unless it says so.
 */
export const saveSnapshots = async (items: readonly Item[], context: ApplyContext): Promise<void> => {
  const { serviceName } = context.desired.layout
  const savers = saversOf(context, items)
  const began = performance.now()
  const statuses = await Promise.all(savers.map(askStatus))
  const committed = statuses.map(({ raftIndex }) => BigInt(raftIndex)).reduce((a, b) => (a > b ? a : b), 0n)
  const before = minorBefore(statuses)
  // After an upgrade it takes some seconds until the cluster has the new version.
  await untilAtOneVersion(context, savers, before)
  let enabling = false
  try {
    await Promise.all(savers.map(({ session }) => writeDowngradeNote(session, serviceName)))
    enabling = true
    await enableDowngrade(savers[0]!, before)
    await untilAll(context, savers, {
      doing: 'waiting for the raft snapshot of',
      check: (saver) => whyNotSaved(saver, committed),
    })
  } catch (error) {
    const isOthers = error instanceof Failure && BY_OTHERS.test(error.facts.why ?? '')
    if (enabling && !isOthers) await cancelDowngrade(context, savers)
    // On a host that is not reached it stays, and the next run removes it.
    await forget(context, savers).catch(() => undefined)
    throw withState(error, 'no member was restarted, and this run left no downgrade enabled')
  }
  await cancelDowngrade(context, savers)
  await forget(context, savers)
  // New members are rejected until then.
  await untilAtOneVersion(context, savers, before)
  for (const { host } of hostsOf(context, items)) void context.audit(host, 'raft snapshot saved')
  context.say(`every member has saved a raft snapshot, in ${formatDuration(performance.now() - began)}`)
}

/** Cancels a downgrade that an earlier run has left enabled, if it is still there. Throws Failure. */
export const cancelLeftDowngrade = async (_: readonly Item[], context: ApplyContext): Promise<void> => {
  const { desired, observed, hosts } = context
  const savers = saversOf(
    context,
    (observed.cluster?.statuses ?? []).filter((status) =>
      hosts.some(({ member }) => member.name === status.member),
    ),
  )
  const statuses = (await statusesOf(savers)).flatMap((answer) => (answer.ok ? [answer.value] : []))
  const to = statuses.find(({ downgradeTo }) => downgradeTo !== undefined)?.downgradeTo
  if (isLeftByUs(to, desired, observed.hosts)) {
    await cancelDowngrade(context, savers)
    context.say('the downgrade that an earlier run had left enabled is cancelled')
    // New members are rejected until then. While a member is down, the version stays.
    if (observed.cluster?.members.length === statuses.length) {
      await untilAtOneVersion(context, savers, minorBefore(statuses))
    }
  }
  await forget(context, hosts)
}

const saversOf = (context: ApplyContext, items: readonly Pick<Item, 'member'>[]): readonly Saver[] =>
  items.map(({ member: name }) => {
    const { member } = hostAt(context, name)
    return {
      name,
      session: steadyOn(context, name),
      others: items.flatMap((other) => (other.member === name ? [] : [steadyOn(context, other.member)])),
      access: accessOf(context.desired, member.clientUrl),
      dataDir: dataDirOf(context, name),
    }
  })

const hostAt = ({ hosts }: ApplyContext, name: string): HostContext =>
  hosts.find(({ member }) => member.name === name)!

/** The session that outlives a cancel of the run. */
const steadyOn = (context: ApplyContext, name: string): HostSession =>
  context.steady.find(({ member }) => member === name) ?? hostAt(context, name).session

/** Where the member that runs there has its data: they may be about to be moved. */
const dataDirOf = ({ desired, observed }: ApplyContext, name: string): string => {
  const host = observed.hosts.find(({ member }) => member === name)
  const settings = host && runningSettings(host)
  return (settings && settingOf('data-dir', settings)?.value) ?? desired.layout.dataDir
}

/** Removes our notes of the downgrade. After a cancel of the run one may stay, which the next run takes away. */
const forget = async (
  { desired: { layout }, signal }: ApplyContext,
  on: readonly Pick<Saver, 'session'>[],
): Promise<void> => {
  const done = Promise.all(on.map(({ session }) => removeDowngradeNote(session, layout.serviceName)))
  await (signal.aborted ? atMost(done, NOTES_AFTER_CANCEL_MS) : done)
}

const askStatus = async (saver: Saver): Promise<StatusEntry> => {
  const answer = await statusFrom(saver.session, saver.access)
  if (answer.ok) return answer.value
  throw notSaved({
    where: saver.name,
    why: `it does not return its status (${answer.reason}), and members can save one only while all of them are up`,
    next: adviceOnRefusal(answer.reason) ?? 'bring it back, then run again',
    member: saver.name,
  })
}

const whyNotSaved = async ({ session, dataDir }: Saver, committed: bigint): Promise<string | undefined> => {
  const file = await readRaftSnapshot(session, { dataDir })
  const last = (file && lastEntryIn(file)) ?? 0n
  if (last <= committed)
    return `its newest raft snapshot ends at entry ${last}, but must be newer than entry ${committed}`
  const members = membersInSnapshot(file!)
  return members && areSame(members.raft, members.listed)
    ? undefined
    : 'the members in its newest raft snapshot differ from the member list'
}
