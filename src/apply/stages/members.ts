// The stages that change the membership: add and remove members, retire removed ones (disable the service and
// rename the data), and rebuild a cluster from one member. A host's planned unit has an `adoptedSetup` if the
// member follows the layout (unit, paths and user) of another tool, which installed the cluster.

import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { firstStartPaths } from '../../cluster/facts/paths.js'
import { hasPeerUrl, type Member } from '../../cluster/member.js'
import { withLayouts } from '../../cluster/request.js'
import { JOINS_ROLLOUT_ENTRY, ONLY_MEMBER_ENTRY } from '../../cluster/roll/history.js'
import { sameRaftMembers, hasStaleRaftBug } from '../../cluster/status/raft-members.js'
import { createJoinEngine, removeEngine, MEMBER_RULES } from '../../engine/members.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import {
  appliedIndex,
  type CommitRecord,
  dropsAppliedEntries,
  missingCommitRecord,
} from '../../etcd/storage/commit-mark.js'
import { retireRemovedMember, forceNewCluster, readDataExcerpts, stopSurvivor } from '../../host/data.js'
import { removeJoinDropIn } from '../../host/entries.js'
import { putUnit } from '../../host/files.js'
import { restartService } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { layoutInUnit } from '../../plan/bootstrap/evidence.js'
import { joinsDuringRollout } from '../../plan/release/staged-settings.js'
import { type Item, membersIn, type StageItems } from '../../plan/stage.js'
import { ourMemberHoldsData } from '../../plan/state/current-member.js'
import { hostOf } from '../../plan/state/hosts.js'
import { layoutOn } from '../../plan/state/installation.js'
import { findListedMember } from '../../plan/state/member-list.js'
import { memberOfListEntry, peerUrlsAfterMove } from '../../plan/state/moved-members.js'
import {
  type ApplyContext,
  type WatchedMembers,
  type HostContext,
  hostsOfItems,
  logDuration,
  onAllHosts,
  itemsWithHosts,
} from '../context.js'
import { setUpMember } from '../member-setup.js'
import { waitUntilActive } from '../serving.js'
import { timeToStart } from '../start-queue.js'
import { memberListEditor } from '../ssh-driver.js'
import { memberTask } from '../tasks.js'
import { prepareHosts } from './bootstrap.js'
import { saveRaftSnapshots } from './save-snapshots.js'

type Removal = StageItems['remove']

/** Removes members that are down or need repair from the member list, one at a time. Throws Failure. */
export const removeFaultyMembers = async (
  items: readonly Removal[],
  context: ApplyContext,
): Promise<void> => {
  const staying = membersBeforeJoin(context)
  const statuses = context.observed.cluster?.statuses ?? []
  const responds = ({ name }: Member): boolean => statuses.some(({ member }) => member === name)
  const leaving = leavingMembers(context, items)
  await removeFromMemberList(items, context, {
    staying,
    watched: {
      checked: [...staying, ...leaving.filter(responds)],
      down: leaving.filter((each) => !responds(each)),
    },
  })
}

/** Removes running members one at a time, after all new ones have joined. Throws Failure. */
export const removeRunningMembers = async (
  items: readonly Removal[],
  context: ApplyContext,
): Promise<void> => {
  const { members } = context.desired
  await removeFromMemberList(items, context, {
    staying: members,
    watched: { checked: [...members, ...leavingMembers(context, items)] },
  })
}

interface RemovalScope {
  readonly staying: readonly Member[]
  readonly watched: WatchedMembers
}

const removeFromMemberList = async (
  items: readonly Removal[],
  context: ApplyContext,
  { staying, watched }: RemovalScope,
): Promise<void> => {
  const leaving = leavingMembers(context, items)
  const changing = leaving.map((member, index) => ({ member, leavingId: items[index]!.id }))
  const task = memberTask(context, 'remove', { staying, changing })
  await context.runEngine(task, removeEngine, MEMBER_RULES, watched)
}

/**
 * Adds new members one at a time: each starts as a learner, and is promoted once it has caught up. In another
 * tool's layout, also removes the systemd drop-in with the flags for its first start. In ours, makes its unit
 * require the WAL. Throws Failure.
 */
export const joinMembers = async (
  items: readonly StageItems['join'][],
  context: ApplyContext,
): Promise<void> => {
  const { runEngine } = context
  const joining = hostsOfItems(context, items)
  context.record.joining(items.map(({ member }) => member))
  // This journal entry tells later runs that the member belongs to a partial rollout, so its crashes count.
  if (joinsDuringRollout(context.desired, context.observed))
    await Promise.all(joining.map((host) => context.audit(host, JOINS_ROLLOUT_ENTRY)))
  const staying = membersBeforeJoin(context)
  const changing = joining.map(({ member }) => ({ member, joiningPeerUrl: member.peerUrl }))
  const afterPromotion = async (name: string): Promise<void> => {
    const { site, unit } = joining.find(({ member }) => member.name === name)!
    // From now on the unit does not start the member without its WAL.
    if (!unit().adoptedSetup) await putUnit(site, unit().text)
  }
  const beforePromotion = async (name: string): Promise<void> => {
    const { site, unit } = joining.find(({ member }) => member.name === name)!
    const { adoptedSetup } = unit()
    if (adoptedSetup?.firstStart) await removeJoinDropIn(site, firstStartPaths(adoptedSetup.layout))
  }
  await runEngine(
    memberTask(context, 'join', { staying, changing }),
    createJoinEngine(afterPromotion, beforePromotion),
    MEMBER_RULES,
    { checked: [...staying, ...joining.map(({ member }) => member)] },
  )
}

/** Stops and disables the services of removed members, and keeps their data as old data. Throws Failure. */
export const retireRemovedMembers = async (
  items: readonly StageItems['retire'][],
  context: ApplyContext,
): Promise<void> => {
  const retire = (host: HostContext): Promise<void> => {
    const { id } = items.find(({ member }) => member === host.member.name)!
    return logDuration(context, host, 'stopped and disabled', () => retireMemberOnHost(context, host, id))
  }
  const hosts = hostsOfItems(context, items)
  await onAllHosts(hosts, 'the removed members are no longer in the member list', retire, context.signal)
}

const retireMemberOnHost = async (context: ApplyContext, host: HostContext, id: string): Promise<void> => {
  const { desired, observed, startedAt, say } = context
  const facts = hostOf(observed, host.member)
  // A leaving member stays in its old layout when the others move to a new one.
  const layout = ourMemberHoldsData(facts)
    ? layoutOn(facts, layoutInUnit(withLayouts(desired), facts))
    : host.site.layout
  const paths = await retireRemovedMember({ ...host.site, layout }, { id, at: startedAt })
  for (const path of paths) say(`${host.member.name}: the data of member ${id} is kept in ${path}`)
  await context.audit(host, `member ${id}, which was removed: service stopped and disabled, data set aside`)
}

/** Returns the members before any new one joins: those that stay, and those that are removed afterwards. */
const membersBeforeJoin = (context: ApplyContext): readonly Member[] => {
  const { desired, plan } = context
  const joining = membersIn(plan.stages, 'join')
  const removals = plan.stages.flatMap((stage) => (stage.kind === 'remove' ? stage.items : []))
  return [
    ...desired.members.filter(({ name }) => !joining.includes(name)),
    ...leavingMembers(context, removals),
  ]
}

/**
 * Returns the members of the input `hosts`, staying or leaving, that are in etcd's member list but not in
 * `items`.
 */
export const otherListedMembers = (
  { desired, observed: { cluster } }: ApplyContext,
  items: readonly Item[],
): readonly Member[] =>
  stayingAndLeavingMembers(desired).filter(
    ({ name, peerUrl }) =>
      !items.some(({ member }) => member === name) &&
      cluster !== undefined &&
      findListedMember(cluster, peerUrl),
  )

/**
 * Returns the members that these items remove, as `hosts` describes them or else as the member list does.
 * Throws Error if one is not in the member list.
 */
export const leavingMembers = (
  { desired, observed }: ApplyContext,
  items: readonly Removal[],
): readonly Member[] =>
  items.map(({ member, id }) => {
    const row = observed.cluster?.members.find((each) => each.id === id)
    if (!row) throw new Error(`${member} (${id}) is in no member list`)
    return (
      stayingAndLeavingMembers(desired).find(({ peerUrl }) => hasPeerUrl(row, peerUrl)) ??
      memberOfListEntry(row)
    )
  })

/**
 * Stops and disables the other members of a cluster that is being rebuilt, and renames their data, so that
 * they cannot come back. Throws Failure, and undoes nothing.
 */
export const retireOtherMembers = async (
  items: readonly StageItems['disband'][],
  context: ApplyContext,
): Promise<void> => {
  const { startedAt, say, signal } = context
  const retiring = itemsWithHosts(context, items)
  const state =
    'the cluster was not rebuilt yet; the other hosts still have their data, possibly in a renamed directory'
  await onAllHosts(
    retiring.map(({ host }) => host),
    state,
    (host) =>
      logDuration(context, host, 'stopped and disabled', async () => {
        const { id } = retiring.find((each) => each.host === host)!.item
        const paths = await retireRemovedMember(host.site, { id, at: startedAt })
        for (const path of paths) say(`${host.member.name}: its data is kept in ${path}`)
        await context.audit(
          host,
          `its cluster lost its quorum: service stopped and disabled, data of member ${id} set aside`,
        )
      }),
    signal,
  )
}

/**
 * Copies one member's data, then makes it the only member of its cluster with `--force-new-cluster`. With
 * etcd 3.6, the member also saves a raft snapshot and is restarted. Throws Failure.
 */
export const rebuildFromOneMember = async (
  items: readonly StageItems['force'][],
  context: ApplyContext,
): Promise<void> => {
  const { startedAt, say, notice } = context
  for (const { item, host } of itemsWithHosts(context, items)) {
    const raftSnapshotState = checkRaftSnapshotMembers(context, item)
    const commitRecord = await findMissingCommitRecord(context, host.site)
    const copies = await forceNewCluster(host.site, {
      id: item.id,
      at: startedAt,
      timeoutMs: timeToStart(context),
      raftSnapshotState,
      commitRecord,
    })
    if (commitRecord)
      say(`${host.member.name}: the last log entries that it had applied were marked as committed`)
    for (const path of copies) say(`${host.member.name}: a copy of its original data is in ${path}`)
    if (raftSnapshotState !== undefined) {
      // Without a new raft snapshot, the next start would bring back the old members and wait for them.
      await saveRaftSnapshots([item], context)
      await restartService(host.site)
      await waitUntilActive({ ...context, hosts: [host] }, () => undefined)
    }
    await context.audit(host, `${ONLY_MEMBER_ENTRY} (--force-new-cluster), as member ${item.id}`)
    notice(`the cluster runs again from ${host.member.name}, with all of its data; adding the other members`)
  }
}

/**
 * Returns the commit record that a member's WAL needs so that `--force-new-cluster` keeps all applied
 * entries. If one is needed, stops the member first, because only then is the end of the WAL certain. Throws
 * Failure.
 */
const findMissingCommitRecord = async (
  { observed }: ApplyContext,
  site: Site,
): Promise<CommitRecord | undefined> => {
  const read = async (): Promise<CommitRecord | undefined> => {
    const { walTail, walTailOffset, databasePages } = await readDataExcerpts(site)
    const commitRecord = missingCommitRecord(walTail, appliedIndex(databasePages))
    return commitRecord && { ...commitRecord, offset: walTailOffset + commitRecord.offset }
  }
  const { binaries } = observed.hosts.find(({ member }) => member === site.member)!
  if (!dropsAppliedEntries(binaries.etcd?.version ?? '') || (await read()) === undefined) return undefined
  await stopSurvivor(site)
  return read()
}

/**
 * Returns `old` if a member's raft snapshot is inconsistent: its raft configuration differs from the member
 * list stored with it. Otherwise returns `right`. Returns undefined unless the member has etcd 3.6, the only
 * release that can lose membership changes at a start.
 */
const checkRaftSnapshotMembers = (
  { observed }: ApplyContext,
  { member }: Item,
): 'right' | 'old' | undefined => {
  const { binaries, raftMembers } = observed.hosts.find((host) => host.member === member)!
  if (!hasStaleRaftBug(binaries.etcd?.version ?? '')) return undefined
  const { snapshot } = raftMembers ?? {}
  return snapshot === undefined || sameRaftMembers(snapshot.raft, snapshot.listed) ? 'right' : 'old'
}

/**
 * Prepares the hosts of new members, in our layout or another tool's. First retires any removed member there
 * (the items with `act: 'clear'`). Throws Failure.
 */
export const prepareJoiningHosts = async (
  items: readonly StageItems['make-ready'][],
  context: ApplyContext,
): Promise<void> => {
  await retireRemovedMembers(
    items.flatMap((item) => (item.act === 'clear' ? [item] : [])),
    context,
  )
  const joining = itemsWithHosts(context, items)
  await prepareHosts(
    joining.flatMap(({ item, host }) => (item.act === 'clear' || host.unit().adoptedSetup ? [] : [item])),
    context,
  )
  const setUp = async (host: HostContext): Promise<void> => {
    const { adoptedSetup } = host.unit()
    if (adoptedSetup)
      await logDuration(context, host, 'prepared in the layout of the others', () =>
        setUpMember(context, host, adoptedSetup),
      )
  }
  const hosts = [...new Set(joining.map(({ host }) => host))]
  await onAllHosts(hosts, 'no member was started by this run', setUp, context.signal)
}

/** Updates the member list with the peer URLs that these members already serve at. Throws Failure. */
export const updatePeerUrls = async (
  items: readonly StageItems['readdress'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, observed, say } = context
  const requestMs = requestTimeoutMs(desired, observed.hosts)
  for (const { item, host } of itemsWithHosts(context, items)) {
    const { member, site } = host
    const row = observed.cluster!.members.find(({ id }) => id === item.id)!
    await memberListEditor({ requestMs, site, member }).readdress(
      row.id,
      peerUrlsAfterMove({ member, listEntry: row }),
    )
    say(`${member.name} is listed at ${member.peerUrl}`)
    await context.audit(host, `listed at ${member.peerUrl}`)
  }
}
