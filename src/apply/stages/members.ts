import { everyoneIn } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { type FolderMove, logDirectory } from '../../cluster/places.js'
import { areSame, canLoseMembers } from '../../cluster/raft-members.js'
import { timeBySize } from '../../cluster/sizes.js'
import { joinWith, remove as removeEngine, MEMBER_RULES, moveWith } from '../../engine/members.js'
import { requestMsOf } from '../../etcd/etcdctl.js'
import { setAside, forceNewCluster, type DataMove, moveData } from '../../host/data.js'
import { putUnit, ensureDirectories } from '../../host/files.js'
import { restartService, enableAndStart, stopService } from '../../host/service.js'
import { memberOfRow } from '../../plan/members/moved.js'
import { listedAt } from '../../plan/membership.js'
import { type Item, membersIn, type StageItems } from '../../plan/stage.js'
import {
  type ApplyContext,
  type HostContext,
  hostsOf,
  memberTask,
  onAll,
  logDuration,
  withState,
} from '../context.js'
import { askDisk } from '../disk.js'
import { waitUntilActive } from '../serving.js'
import { membershipOver } from '../world.js'
import { prepare } from './found.js'
import { saveSnapshots } from './save-snapshots.js'

type Removal = StageItems['remove']

/** Removes members from the member list that are down, or are to be repaired, one at a time. Throws Failure. */
export const takeOut = async (items: readonly Removal[], context: ApplyContext): Promise<void> => {
  const staying = beforeOthersCome(context)
  const statuses = context.observed.cluster?.statuses ?? []
  const answers = ({ name }: Member): boolean => statuses.some(({ member }) => member === name)
  const going = leaving(context, items)
  await removeAll(items, context, {
    staying,
    around: { asked: [...staying, ...going.filter(answers)], gone: going.filter((of) => !answers(of)) },
  })
}

/** Removes members that serve, one at a time, once all new ones are there. Throws Failure. */
export const remove = async (items: readonly Removal[], context: ApplyContext): Promise<void> => {
  const { members } = context.desired
  await removeAll(items, context, {
    staying: members,
    around: { asked: [...members, ...leaving(context, items)] },
  })
}

interface RemovalScope {
  readonly staying: readonly Member[]
  readonly around: Parameters<ApplyContext['conduct']>[3]
}

const removeAll = async (
  items: readonly Removal[],
  context: ApplyContext,
  { staying, around }: RemovalScope,
): Promise<void> => {
  const moving = leaving(context, items).map((member, index) => ({ member, leaves: items[index]!.id }))
  await context.conduct(
    memberTask(context, 'remove', { staying, moving }),
    removeEngine,
    MEMBER_RULES,
    around,
  )
  for (const { member, id } of items) context.say(`${member} (${id}) is not a member any more`)
}

/** Brings new members in, one at a time. Throws Failure. */
export const join = async (items: readonly StageItems['join'][], context: ApplyContext): Promise<void> => {
  const { desired, conduct, say } = context
  const coming = hostsOf(context, items).map(({ host }) => host)
  const staying = beforeOthersCome(context)
  const moving = coming.map(({ member }) => ({ member, joins: member.peerUrl }))
  const settle = async (name: string): Promise<void> => {
    const { session, unit } = coming.find(({ member }) => member.name === name)!
    say(`${name} is a member, and votes`)
    // From now on it is never started without its log.
    await putUnit(session, desired.layout, unit().settled)
  }
  await conduct(memberTask(context, 'join', { staying, moving }), joinWith(settle), MEMBER_RULES, {
    asked: [...staying, ...coming.map(({ member }) => member)],
  })
}

/** Ends the services of members that are out of the list, on hosts that are reached; what those have left is kept, under another name. Throws Failure. */
export const retire = async (
  items: readonly StageItems['retire'][],
  context: ApplyContext,
): Promise<void> => {
  const clear = (host: HostContext): Promise<void> => {
    const { id } = items.find(({ member }) => member === host.member.name)!
    return logDuration(context, host, 'stopped and disabled', () => clearHost(context, host, id))
  }
  const hosts = hostsOf(context, items).map(({ host }) => host)
  await onAll(hosts, 'the removed members are no longer in the member list', clear, context.signal)
}

const clearHost = async (context: ApplyContext, host: HostContext, id: string): Promise<void> => {
  const { desired, startedAt, say } = context
  const paths = await setAside(host.session, desired.layout, { id, at: startedAt })
  for (const path of paths) say(`${host.member.name}: the data of member ${id} is kept in ${path}`)
  await context.audit(host, `member ${id}, which was removed: service stopped and disabled, data set aside`)
}

/** Members that stay, and those that serve until new ones are there. */
const beforeOthersCome = (context: ApplyContext): readonly Member[] => {
  const { desired, plan } = context
  const coming = membersIn(plan.stages, 'join')
  const later = plan.stages.flatMap((stage) => (stage.kind === 'remove' ? stage.items : []))
  return [...desired.members.filter(({ name }) => !coming.includes(name)), ...leaving(context, later)]
}

/** Members that stay as they are; whoever is only to become one is none of them. */
export const othersThere = (
  { desired, observed: { cluster } }: ApplyContext,
  items: readonly Item[],
): readonly Member[] =>
  everyoneIn(desired).filter(
    ({ name, peerUrl }) =>
      !items.some(({ member }) => member === name) && cluster !== undefined && listedAt(cluster, peerUrl),
  )

/** Those that go, in the order of `items`: as `hosts` has them, else as the member list does. */
export const leaving = ({ desired, observed }: ApplyContext, items: readonly Removal[]): readonly Member[] =>
  items.map(({ member, id }) => {
    const row = observed.cluster?.members.find((of) => of.id === id)
    if (!row) throw new Error(`${member} (${id}) is in no member list`)
    return everyoneIn(desired).find(({ peerUrl }) => row.peerUrls.includes(peerUrl)) ?? memberOfRow(row)
  })

/** Sees to it that no other host comes back as a member of the old cluster. Throws Failure; what was set aside by then stays so. */
export const disband = async (
  items: readonly StageItems['disband'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, startedAt, say, signal } = context
  const disbanding = hostsOf(context, items)
  const state = 'the cluster was not rebuilt yet; the other hosts still have their data, possibly set aside'
  await onAll(
    disbanding.map(({ host }) => host),
    state,
    (host) =>
      logDuration(context, host, 'stopped and disabled', async () => {
        const { id } = disbanding.find((of) => of.host === host)!.item
        const paths = await setAside(host.session, desired.layout, { id, at: startedAt })
        for (const path of paths) say(`${host.member.name}: its data is kept in ${path}`)
        await context.audit(
          host,
          `its cluster lost its quorum: service stopped and disabled, data of member ${id} set aside`,
        )
      }),
    signal,
  )
}

/** Makes a member the cluster again. Throws Failure. */
export const force = async (items: readonly StageItems['force'][], context: ApplyContext): Promise<void> => {
  const { desired, startedAt, say, notice } = context
  for (const { item, host } of hostsOf(context, items)) {
    const members = snapshotMembers(context, item)
    const kept = await forceNewCluster(host.session, desired.layout, {
      id: item.id,
      at: startedAt,
      timeoutMs: desired.health.timeoutMs,
      members,
    })
    for (const path of kept) say(`${host.member.name}: a copy of its original data is in ${path}`)
    if (members !== undefined) {
      // Its next start would bring the others back, and wait for them.
      await saveSnapshots([item], context)
      await restartService(host.session, desired.layout.serviceName)
      await waitUntilActive({ ...context, hosts: [host] }, () => undefined)
    }
    await context.audit(
      host,
      `made the only member of its cluster (--force-new-cluster), as member ${item.id}`,
    )
    notice(`the cluster runs again from ${host.member.name}, with all of its data; adding the other members`)
  }
}

/** undefined: its etcd is not of 3.6, and loses no change of members when it starts. */
const snapshotMembers = ({ observed }: ApplyContext, { member }: Item): 'right' | 'old' | undefined => {
  const { binaries, raftMembers } = observed.hosts.find((host) => host.member === member)!
  if (!canLoseMembers(binaries.etcd?.version ?? '')) return undefined
  const { snapshot } = raftMembers ?? {}
  return snapshot === undefined || areSame(snapshot.raft, snapshot.listed) ? 'right' : 'old'
}

/** Makes the hosts of new members ready, all at once; what a removed member has left there goes aside first. Throws Failure. */
export const makeReady = async (
  items: readonly StageItems['make-ready'][],
  context: ApplyContext,
): Promise<void> => {
  await retire(
    items.flatMap((item) => (item.act === 'clear' ? [item] : [])),
    context,
  )
  await prepare(
    items.flatMap((item) => (item.act === 'clear' ? [] : [item])),
    context,
  )
}

/** Has the others look for members where these serve. Throws Failure. */
export const readdress = async (
  items: readonly StageItems['readdress'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, observed, say } = context
  const requestMs = requestMsOf(desired, observed.hosts)
  for (const { item, host } of hostsOf(context, items)) {
    const { member, session } = host
    await membershipOver({ desired, requestMs, session, member }).readdress(item.id, member.peerUrl)
    say(`${member.name} is listed at ${member.peerUrl}`)
    await context.audit(host, `listed at ${member.peerUrl}`)
  }
}

/** Gives members' data other directories, one member at a time. Throws Failure. */
export const relocate = async (
  items: readonly StageItems['relocate'][],
  context: ApplyContext,
): Promise<void> => {
  const { steady, conduct } = context
  const there = hostsOf(context, items)
  const staying = othersThere(context, items)
  const moving = there.map(({ host: { member } }) => ({ member }))
  const move = (name: string): Promise<void> => {
    const { item, host } = there.find(({ host }) => host.member.name === name)!
    // What was begun is finished, or put back, after a cancel too.
    const session = steady.find(({ member }) => member === name) ?? host.session
    return relocateOne(context, { ...host, session }, item.moves)
  }
  await conduct(memberTask(context, 'move', { staying, moving }), moveWith(move), MEMBER_RULES, {
    asked: [...staying, ...moving.map(({ member }) => member)],
  })
}

const relocateOne = async (
  context: ApplyContext,
  host: HostContext,
  moves: readonly FolderMove[],
): Promise<void> => {
  const { desired, observed } = context
  const { member, session, unit } = host
  const before =
    observed.hosts.find((seen) => seen.member === member.name)?.service.unit?.text ?? unit().settled
  await ensureDirectories(session, desired.layout)
  if (moves.some(([, to]) => `${logDirectory(desired.layout)}/`.startsWith(`${to}/`))) {
    await askDisk(context, host)()
  }
  try {
    await startIn(context, host, { moves, way: 'there', unit: unit().settled })
  } catch (error) {
    const back = moves.map(([from, to]) => [to, from] as const).reverse()
    try {
      await startIn(context, host, { moves: back, way: 'back', unit: before })
    } catch (second) {
      const state =
        moves.length === 0 ? 'its data was not moved' : 'its data was being moved back, and is complete'
      throw withState(second, `${state}; the next run continues from there`)
    }
    throw withState(error, 'its data is in the old directory, and it serves from there')
  }
  const moved = moves.map(([from, to]) => `${from} to ${to}`).join(', ')
  await context.audit(host, moved === '' ? 'started where its data had been moved' : `data moved: ${moved}`)
}

interface MoveStep extends Pick<DataMove, 'moves' | 'way'> {
  /** Text of the unit that goes with them. */
  readonly unit: string
}

const startIn = async (
  context: ApplyContext,
  host: HostContext,
  { moves, way, unit }: MoveStep,
): Promise<void> => {
  const { desired, observed, startedAt, say } = context
  const { member, session } = host
  const { layout } = desired
  const dbSize = Math.max(0, ...(observed.cluster?.statuses ?? []).map((status) => status.dbSize ?? 0))
  await stopService(session, layout.serviceName)
  const kept = await moveData(session, layout, { moves, way, at: startedAt, timeoutMs: timeBySize(dbSize) })
  for (const path of kept)
    say(`${member.name}: the original data stays in ${path}; delete it when you no longer need it`)
  await putUnit(session, layout, unit)
  await enableAndStart(session, layout.serviceName)
  await waitUntilActive({ ...context, hosts: [host], signal: new AbortController().signal }, () => undefined)
}
