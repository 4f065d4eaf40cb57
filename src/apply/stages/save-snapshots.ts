import { shell } from '../../advised-command.js'
import { type Answer, type StatusEntry, stepOnAuthenticationError } from '../../cluster/status/answers.js'
import { sameRaftMembers } from '../../cluster/status/raft-members.js'
import { formatVersion, minorOf, parseVersion } from '../../cluster/version.js'
import {
  downgradeCancel,
  downgradeEnable,
  downgradeValidate,
  type EtcdctlAccess,
  type EtcdctlCommand,
} from '../../etcd/api/etcdctl.js'
import { toAnswer } from '../../etcd/api/replies.js'
import { snapshotIndex, membersInSnapshot } from '../../etcd/storage/wal.js'
import { errorClause, Failure, type FailureFacts, RETRY, retryAfter } from '../../failure.js'
import { runEtcdctl } from '../../host/etcdctl.js'
import { removeDowngradeMarker, writeDowngradeMarker } from '../../host/files.js'
import { readRaftSnapshot } from '../../host/raft-members.js'
import type { Site } from '../../host/site.js'
import type { Item } from '../../plan/stage.js'
import { currentMemberOn } from '../../plan/state/current-member.js'
import { hostOf } from '../../plan/state/hosts.js'
import { mustHurry, waitAtMost } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import { pollEach, pollUntil } from '../../time/poll.js'
import { type ApplyContext, type HostContext, itemsWithHosts, withState } from '../context.js'
import { readStatusOn } from '../snapshot.js'

/*
 * Members of etcd 3.6 save raft snapshots when the cluster version goes down
 * (server/etcdserver/apply/apply.go, ClusterVersionSet). So this file enables a downgrade by one minor
 * version, and cancels it a moment later. No older etcd is started. In between, the cluster serves but
 * accepts no new members.
 */

/** Time between two observations, in milliseconds. */
const POLL_INTERVAL_MS = 250
/**
 * The shortest time limit for a wait. etcd updates the cluster version only every 4 s
 * (server/etcdserver/server.go, monitorVersionInterval).
 */
const MIN_TIMEOUT_MS = 30_000
/** Time for cancelling the downgrade after the run was cancelled, which then has 6 s in total. */
const AFTER_CANCEL_MS = 2500

/** A member, with sites that outlive a cancel of the run: an enabled downgrade must still be cancelled. */
export interface QueriedMember {
  readonly name: string
  readonly site: Site
  /** The sites of the other members, whose etcdctl can reach this member too. */
  readonly others: readonly Site[]
  readonly access: EtcdctlAccess
}

/** Returns the minor version before the first member's, as X.Y.0; 3.5.0 if that one is unknown. */
export const previousMinor = (statuses: readonly StatusEntry[]): string => {
  const { major, minor } = parseVersion(statuses[0]?.version ?? '') ?? { major: 3, minor: 6 }
  return formatVersion({ major, minor: minor - 1, patch: 0 })
}

export const raftSnapshotFailure = (facts: Omit<FailureFacts, 'what'>): Failure =>
  new Failure({ what: 'not every member has saved a raft snapshot', ...facts })

/**
 * Runs etcdctl against a member from its own host, or from the other hosts if that etcdctl does not know the
 * command. Returns undefined if none does: an upgrade by hand may have left an older etcdctl.
 */
const runFromAnyHost = async ({ site, others }: QueriedMember, command: EtcdctlCommand) => {
  for (const from of [site, ...others]) {
    const answer = toAnswer(await runEtcdctl(from, command), () => undefined)
    if (answer.ok || !answer.reason.includes('unknown command')) return answer
  }
  return undefined
}

/** Runs a subcommand of `etcdctl downgrade`. Throws Failure if no host's etcdctl has it. */
export const runDowngradeCommand = async (target: QueriedMember, command: EtcdctlCommand) => {
  const answer = await runFromAnyHost(target, command)
  if (answer) return answer
  throw new Failure({
    what: 'etcdctl has no command downgrade, which this change needs',
    where: [target.site, ...target.others].map(({ member }) => member).join(', '),
    why: 'it is from before 3.6, although etcd was upgraded',
    ...retryAfter('replace etcdctl on each host with that of the running etcd release'),
  })
}

export const readStatuses = (targets: readonly QueriedMember[]): Promise<readonly Answer<StatusEntry>[]> =>
  Promise.all(targets.map(({ site, access }) => readStatusOn(site, access)))

const enableBriefly = async (target: QueriedMember, olderVersion: string): Promise<void> => {
  const answer = await runDowngradeCommand(target, downgradeEnable(target.access, olderVersion))
  if (answer.ok) return
  throw raftSnapshotFailure({
    where: target.name,
    why: `the temporary downgrade to ${minorOf(olderVersion)} that triggers them could not be enabled: ${answer.reason}`,
    ...(stepOnAuthenticationError(answer.reason) ?? RETRY),
  })
}

/**
 * Waits until the cluster version on every member matches the running release, with no downgrade enabled. The
 * test is that etcd would accept a downgrade to `olderVersion`. Throws Failure on timeout.
 */
export const waitForClusterVersion = (
  context: ApplyContext,
  targets: readonly QueriedMember[],
  olderVersion: string,
): Promise<void> =>
  waitForEachMember(context, targets, {
    what: 'the cluster version has not risen',
    doing: 'waiting for the cluster version to be updated on',
    check: async (target) => {
      const answer = await runDowngradeCommand(target, downgradeValidate(target.access, olderVersion))
      return answer.ok ? undefined : `its cluster version does not match its release yet: ${answer.reason}`
    },
  })

interface WaitCondition {
  /** What has failed if the time runs out; by default, the raft snapshots. */
  readonly what?: string
  /** The progress text, which the names of the pending members follow. */
  readonly doing: string
  /** Returns why a member must still be waited for as one clause, or undefined once it is done. */
  readonly check: (target: QueriedMember) => Promise<string | undefined>
}

/** Returns the options for polling a change that etcd makes in the background. */
export const etcdPollOptions = ({ desired: { health }, signal }: ApplyContext) => ({
  timeoutMs: Math.max(health.timeoutMs, MIN_TIMEOUT_MS),
  everyMs: POLL_INTERVAL_MS,
  signal,
})

/** Polls the members until each passes the check. Throws Failure on timeout, or the reason of a cancel. */
export const waitForEachMember = async (
  context: ApplyContext,
  targets: readonly QueriedMember[],
  { what, doing, check }: WaitCondition,
): Promise<void> => {
  const { activity, signal } = context
  const pollOptions = etcdPollOptions(context)
  const reasons = new Map<QueriedMember, string | undefined>()
  const isDone = async (target: QueriedMember): Promise<boolean> => {
    signal.throwIfAborted()
    return reasons.set(target, await check(target)).get(target) === undefined
  }
  const namesOf = (some: readonly QueriedMember[]): string => some.map(({ name }) => name).join(', ')
  const onWaiting = (waiting: readonly QueriedMember[]): void =>
    activity.set(`${doing} ${namesOf(waiting)}`, PROGRESS_KEY)
  const late = await pollEach(targets, isDone, { ...pollOptions, onWaiting })
  activity.clear(PROGRESS_KEY)
  const why = late[0] && reasons.get(late[0])
  if (why === undefined) return
  throw raftSnapshotFailure({
    where: namesOf(late),
    why: `${why}, after ${formatDuration(pollOptions.timeoutMs)} (health-timeout)`,
    ...(stepOnAuthenticationError(why) ?? retryAfter('check the journals of all members')),
    member: late[0]?.name,
  }).withFacts(what === undefined ? {} : { what })
}

const PROGRESS_KEY = 'raft snapshots'

/**
 * Cancels the cluster's downgrade, even after the run was cancelled. Tries one member after another, and
 * throws Failure unless a majority shows in time that the downgrade is gone.
 */
export const cancelDowngrade = async (
  { desired: { health }, signal }: ApplyContext,
  targets: readonly QueriedMember[],
): Promise<void> => {
  let attempt = 0
  /** Returns why the downgrade may still be enabled, or undefined once it is not. */
  const cancel = async (): Promise<string | undefined> => {
    const target = targets[attempt++ % targets.length]!
    await runFromAnyHost(target, downgradeCancel(target.access))
    const answers = await readStatuses(targets)
    const statuses = answers.flatMap((answer) => (answer.ok ? [answer.value] : []))
    const isQuorum = statuses.length > targets.length / 2
    if (isQuorum && statuses.every(({ downgradeTo }) => downgradeTo === undefined)) return undefined
    return answers.flatMap((answer) => (answer.ok ? [] : [answer.reason]))[0] ?? 'it is still enabled'
  }
  const pollOptions = {
    timeoutMs: mustHurry(signal) ? AFTER_CANCEL_MS : health.timeoutMs,
    everyMs: POLL_INTERVAL_MS,
  }
  const why = await pollUntil(
    () => cancel().catch(errorClause),
    (reason) => reason === undefined,
    pollOptions,
  )
  if (why === undefined) return
  throw new Failure({
    what: 'a downgrade of the cluster is still enabled',
    why: `this action enabled it, and could not cancel it: ${why}`,
    state: 'the cluster keeps serving, but accepts no new members',
    next: `run again, which cancels it first, or run ${shell`etcdctl downgrade cancel`} on a member`,
    nextRun: {},
  })
}

const MARKERS_AFTER_CANCEL_MS = 1200

/**
 * etcd's error if a downgrade is already enabled (api/v3rpc/rpctypes/error.go, ErrGRPCDowngradeInProcess).
 */
const ALREADY_ENABLED = /downgrade job in progress/

/**
 * Makes every member save a raft snapshot without a restart, by enabling a downgrade and cancelling it. Waits
 * until each snapshot is past all entries committed before, and agrees with the member list. Throws Failure.
 * No downgrade stays enabled, unless the Failure reports that.
 */
export const saveRaftSnapshots = async (items: readonly Item[], context: ApplyContext): Promise<void> => {
  const targets = membersToQuery(context, items)
  const began = performance.now()
  const statuses = await Promise.all(targets.map(requireStatusBeforeSave))
  const committed = statuses.map(({ raftIndex }) => BigInt(raftIndex)).reduce((a, b) => (a > b ? a : b), 0n)
  const olderVersion = previousMinor(statuses)
  // After an upgrade it takes some seconds until the cluster has the new version.
  await waitForClusterVersion(context, targets, olderVersion)
  let mayBeEnabled = false
  try {
    await Promise.all(targets.map(({ site }) => writeDowngradeMarker(site)))
    mayBeEnabled = true
    await enableBriefly(targets[0]!, olderVersion)
    await waitForEachMember(context, targets, {
      doing: 'waiting for the raft snapshot of',
      check: (target) => whyNotSaved(target, committed),
    })
  } catch (error) {
    const enabledByOthers = error instanceof Failure && ALREADY_ENABLED.test(error.facts.why ?? '')
    if (mayBeEnabled && !enabledByOthers) await cancelDowngrade(context, targets)
    // The marker file stays on a host that cannot be reached, and the next run removes it.
    await removeDowngradeMarkers(context, targets).catch(() => undefined)
    throw withState(error, 'no member was restarted, and this run left no downgrade enabled')
  }
  await cancelDowngrade(context, targets)
  await removeDowngradeMarkers(context, targets)
  // etcd rejects new members until the cluster version has risen.
  await waitForClusterVersion(context, targets, olderVersion)
  for (const { host } of itemsWithHosts(context, items)) void context.audit(host, 'raft snapshot saved')
  context.detail(`every member has saved a raft snapshot, in ${formatDuration(performance.now() - began)}`)
}

/**
 * Returns what is needed to query each item's member: its current endpoint, its site, and the other members'
 * sites. The sessions of these sites keep working after a cancel.
 */
export const membersToQuery = (
  context: ApplyContext,
  items: readonly Pick<Item, 'member'>[],
): readonly QueriedMember[] =>
  items.map(({ member: name }) => {
    const { clientUrl } = hostOfMemberNamed(context, name).currentMember
    return {
      name,
      site: withDataInUse(context, cleanupSiteOf(context, name)),
      others: items.flatMap((other) => (other.member === name ? [] : [cleanupSiteOf(context, other.member)])),
      access: { endpoint: clientUrl },
    }
  })

const hostOfMemberNamed = ({ hosts }: ApplyContext, name: string): HostContext =>
  hosts.find(({ member }) => member.name === name)!

/** Returns a member's site with the session that keeps working after a cancel of the run. */
const cleanupSiteOf = (context: ApplyContext, name: string): Site =>
  context.cleanupSites.find(({ member }) => member === name) ?? hostOfMemberNamed(context, name).site

/**
 * Returns the site with the data directory that its member uses now. If a data move is planned, the directory
 * in the site's layout is still empty. A host without data keeps the site's directory, whatever its old unit
 * says, because its member joins with that directory.
 */
const withDataInUse = ({ observed }: ApplyContext, site: Site): Site => {
  const current = site.discovery ? undefined : currentMemberOn(hostOf(observed, { name: site.member }))
  const dataDir = current?.holdsData ? current.dataDir : undefined
  return dataDir?.startsWith('/') ? { ...site, layout: { ...site.layout, dataDir } } : site
}

/**
 * Removes the marker files which record that this action has enabled a downgrade. After a cancel it waits
 * only briefly, so a file may stay until the next run.
 */
export const removeDowngradeMarkers = async (
  { signal }: ApplyContext,
  hosts: readonly Pick<QueriedMember, 'site'>[],
): Promise<void> => {
  const done = Promise.all(hosts.map(({ site }) => removeDowngradeMarker(site)))
  await (mustHurry(signal) ? waitAtMost(done, MARKERS_AFTER_CANCEL_MS) : done)
}

const requireStatusBeforeSave = async (target: QueriedMember): Promise<StatusEntry> => {
  const answer = await readStatusOn(target.site, target.access)
  if (answer.ok) return answer.value
  throw raftSnapshotFailure({
    where: target.name,
    why: `it does not return its status (${answer.reason}), and members can save one only while all of them are up`,
    ...(stepOnAuthenticationError(answer.reason) ?? retryAfter('bring it back')),
    member: target.name,
  })
}

/**
 * Returns why a member must still save a raft snapshot, or undefined if its newest one is past the entry
 * `committed` and agrees with the member list.
 */
const whyNotSaved = async ({ site }: QueriedMember, committed: bigint): Promise<string | undefined> => {
  const file = await readRaftSnapshot(site)
  const last = (file && snapshotIndex(file)) ?? 0n
  if (last <= committed)
    return `its newest raft snapshot ends at entry ${last}, but must be newer than entry ${committed}`
  const members = membersInSnapshot(file!)
  return members && sameRaftMembers(members.raft, members.listed)
    ? undefined
    : 'the members in its newest raft snapshot differ from the member list'
}
