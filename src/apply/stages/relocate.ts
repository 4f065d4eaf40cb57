import { type DirectoryMove, effectiveWalDir } from '../../cluster/paths.js'
import { DATA_MOVED_ENTRY, STARTED_AFTER_MOVE_ENTRY } from '../../cluster/roll/history.js'
import { timeForDatabase } from '../../cluster/sizes.js'
import { MEMBER_RULES, createDataMoveEngine } from '../../engine/members.js'
import { Failure, errorSentence } from '../../failure.js'
import { ensureDirectories } from '../../host/files.js'
import { moveData, type MoveLimits, finishOrRollBackMove } from '../../host/move.js'
import type { StageItems } from '../../plan/stage.js'
import { largestDatabase } from '../../plan/state/database.js'
import { hostOf } from '../../plan/state/hosts.js'
import { type ApplyContext, type HostContext, itemsWithHosts, withState } from '../context.js'
import { withDependentUnitChecks } from '../dependents.js'
import { checkDisk } from '../disk.js'
import { waitUntilActive } from '../serving.js'
import { timeToStart } from '../start-queue.js'
import { memberTask } from '../tasks.js'
import { resolveUnconfirmedChanges } from './change.js'
import { otherListedMembers } from './members.js'

/** Moves data to other directories, one member at a time. Throws Failure. */
export const relocate = async (
  items: readonly StageItems['relocate'][],
  context: ApplyContext,
): Promise<void> => {
  const { cleanupSites, runEngine } = context
  const relocating = itemsWithHosts(context, items)
  const staying = otherListedMembers(context, items)
  const changing = relocating.map(({ host: { member } }) => ({ member }))
  const move = (name: string): Promise<void> => {
    const { item, host } = relocating.find(({ host }) => host.member.name === name)!
    // A cancelled run still waits for the move that has begun, as long as it can.
    const site = cleanupSites.find(({ member }) => member === name) ?? host.site
    return relocateMemberData(context, { ...host, site }, item.moves)
  }
  const engine = withDependentUnitChecks(context, createDataMoveEngine(move))
  await runEngine(memberTask(context, 'move', { staying, changing }), engine, MEMBER_RULES, {
    checked: [...staying, ...changing.map(({ member }) => member)],
  })
}

const HOST_CONTINUES =
  'its host keeps trying to finish or roll back the move, and the next run waits for that'

/**
 * Moves one member's data to other directories and starts it there with its new unit. First checks the disk
 * if the WAL moves. Throws Failure; the host undoes a move that fails.
 */
const relocateMemberData = async (
  context: ApplyContext,
  host: HostContext,
  moves: readonly DirectoryMove[],
): Promise<void> => {
  const { startedAt: at, say } = context
  const { member, site } = host

  await ensureDirectories(site)
  if (moves.some(([, to]) => `${effectiveWalDir(site.layout)}/`.startsWith(`${to}/`))) {
    await checkDisk(context, host)
  }
  let failure: unknown = new Failure({ what: 'etcd exited right after its start in the new directories' })
  const move = { ...dataMoveTimeLimits(context), moves, at, unit: host.unit().text }
  const originals = await moveData(site, move).catch((error: unknown) => {
    failure = error
    return undefined
  })
  const isMoved = await finishOrUndoDataMove(context, host).catch((error: unknown) => {
    if (originals === undefined) say(`${member.name}: ${errorSentence(failure)}`)
    throw error
  })
  if (!isMoved) {
    const dataState = moves.length === 0 ? 'its data was not moved' : 'its data is in the old directory'
    const serves = await waitForMemberAfterUndo(context, host)
    throw withState(failure, `${dataState}, ${serves ? 'and it serves from there' : 'but it does not serve'}`)
  }
  for (const path of originals ?? [])
    say(`${member.name}: the original data stays in ${path}; delete it when you no longer need it`)
  const moved = moves.map(([from, to]) => `${from} to ${to}`).join(', ')
  await context.audit(host, moved === '' ? STARTED_AFTER_MOVE_ENTRY : `${DATA_MOVED_ENTRY} ${moved}`)
}

/**
 * Confirms or rolls back the changes that an earlier run left unconfirmed. If data moves are among them, only
 * finishes or undoes the moves: the state of a member is unknown while its data moves. Throws Failure.
 */
export const resolveEarlierChanges = async (
  items: readonly StageItems['revert-leftovers'][],
  context: ApplyContext,
): Promise<void> => {
  const { observed, say, activity } = context
  const interrupted = itemsWithHosts(context, items).filter(
    ({ host }) => hostOf(observed, host.member).isMovingData,
  )
  if (interrupted.length === 0) return resolveUnconfirmedChanges(items, context)
  for (const { host } of interrupted) {
    const { name } = host.member
    activity.set(`waiting for the host of ${name} to finish or roll back the move of its data`)
    if (await finishOrUndoDataMove(context, host)) {
      say(`${name}: the move of an earlier run is finished, and it serves from the new directory`)
      continue
    }
    context.record.rolledBack([name])
    const serves = await waitForMemberAfterUndo(context, host)
    say(
      `${name}: the move of an earlier run is rolled back, ${serves ? 'and it serves' : 'but it does not serve'}`,
    )
  }
  activity.clear()
}

const dataMoveTimeLimits = (context: ApplyContext): MoveLimits => ({
  copyMs: timeForDatabase(largestDatabase(context.observed)),
  startMs: timeToStart(context),
})

/**
 * Waits until a host has finished or undone the move of its member's data, and returns true if it was
 * finished. Throws Failure.
 */
const finishOrUndoDataMove = (context: ApplyContext, { site }: HostContext): Promise<boolean> =>
  finishOrRollBackMove(site, dataMoveTimeLimits(context)).catch((error: unknown) => {
    throw withState(error, HOST_CONTINUES)
  })

/**
 * Waits for a member whose move of data was undone, even after a cancel. Returns whether its service became
 * active in time.
 */
const waitForMemberAfterUndo = (context: ApplyContext, host: HostContext): Promise<boolean> => {
  const waiting = { ...context, hosts: [host], signal: new AbortController().signal }
  return waitUntilActive(waiting, () => undefined).then(
    () => true,
    () => false,
  )
}
