import { discardUnrecordedData } from '../host/restore.js'
import { clearStaged } from '../host/roll.js'
import { removeTemporary } from '../host/temporary.js'
import type { Stage, StageItems, StageKind, StageOf } from '../plan/stage.js'
import { type Chapter, chaptersOf, STAGES, touchedBy } from '../plan/stages/planners.js'
import { waitAtMost } from '../time/abort.js'
import { type ApplyContext, awaitAllThenThrowFirst } from './context.js'
import { settleDependents } from './dependents.js'
import * as bootstrap from './stages/bootstrap.js'
import { cancelRestore } from './stages/cancel-restore.js'
import * as change from './stages/change.js'
import * as defrag from './stages/defrag.js'
import * as destroy from './stages/destroy.js'
import { writeKeys } from './stages/keys.js'
import { memberRows } from './stages/member-rows.js'
import * as members from './stages/members.js'
import { newPlaces } from './stages/new-layout.js'
import { removeOldData } from './stages/old-data.js'
import { relocate, settleLeftovers } from './stages/relocate.js'
import * as restore from './stages/restore.js'
import * as raft from './stages/save-snapshots.js'
import { start } from './stages/start.js'

/** Time limit for cleaning up after a cancel. A silent host must not use up the time for the report. */
const CLEANUP_AFTER_CANCEL_MS = 1200

/**
 * Runs work that stages files on hosts. If the work fails or is cancelled, removes the staged files, which
 * may include a new key, and rethrows the error.
 */
export const clearStagedOnFailure = async <T>(
  { cleanupSites, signal }: Pick<ApplyContext, 'cleanupSites' | 'signal'>,
  work: () => Promise<T>,
): Promise<T> => {
  try {
    return await work()
  } catch (error) {
    const clearing = Promise.allSettled(cleanupSites.map((site) => clearStaged(site)))
    await (signal.aborted ? waitAtMost(clearing, CLEANUP_AFTER_CANCEL_MS) : clearing)
    throw error
  }
}

type Executor<K extends StageKind> = (items: readonly StageItems[K][], context: ApplyContext) => Promise<void>

/** The executor of each stage. All throw a Failure that names the state of the hosts. */
const EXECUTORS: { readonly [K in StageKind]: Executor<K> } = {
  'revert-leftovers': settleLeftovers,
  // `carryOut` does this work after any stage that starts a member.
  resume: () => Promise.resolve(),
  disband: members.disband,
  force: members.force,
  fetch: bootstrap.fetch,
  prepare: bootstrap.prepare,
  found: bootstrap.found,
  guard: bootstrap.guard,
  'new-places': newPlaces,
  correct: change.correct,
  tools: change.tools,
  certificates: change.certificates,
  start,
  'cancel-downgrade': raft.cancelLeftDowngrade,
  'save-snapshots': raft.saveSnapshots,
  'member-rows': memberRows,
  snapshot: change.snapshot,
  staging: change.staging,
  'take-out': members.takeOut,
  'make-ready': members.makeReady,
  join: members.join,
  remove: members.remove,
  retire: members.retire,
  readdress: members.readdress,
  relocate,
  roll: change.roll,
  prune: change.prune,
  'late-save-snapshots': raft.saveSnapshots,
  'late-certificates': change.lateCertificates,
  verify: (_, context) => context.verify(),
  confirm: bootstrap.confirm,
  'restore-prepare': restore.prepare,
  'restore-build': restore.build,
  'restore-stop': restore.stop,
  'restore-set-aside': restore.setAside,
  'restore-prove': restore.prove,
  'restore-commit': restore.commit,
  'restore-install': bootstrap.prepare,
  'restore-open': restore.open,
  'restore-finish': restore.finish,
  'restore-cancel': cancelRestore,
  'remove-old-data': removeOldData,
  'write-keys': writeKeys,
  'shut-down': destroy.shutDown,
  dispose: destroy.dispose,
  compact: defrag.compact,
  defragment: defrag.defragment,
  disarm: defrag.disarm,
}

/**
 * Removes the staged and temporary files of a dead run, and the new data of a restore that it had not begun.
 * They may hold a key or a snapshot. No member uses them, so this is no change, and a host that refuses keeps
 * them until the next run.
 */
export const clearAbandoned = async ({ desired, observed, cleanupSites }: ApplyContext): Promise<void> => {
  const isRestoring = observed.hosts.some(({ restoring }) => restoring)
  await Promise.allSettled(
    cleanupSites.flatMap((site) => {
      const { abandoned, hasNewData } = observed.hosts.find(({ member }) => member === site.member) ?? {}

      return [
        ...(abandoned ? [clearStaged(site), removeTemporary(site, desired.snapshot.dir)] : []),
        ...(hasNewData && !isRestoring ? [discardUnrecordedData(site)] : []),
      ]
    }),
  )
}

/**
 * Carries out the planned stages, in the order of their operation. Throws the Failure of the first one that
 * fails; a later run continues from there.
 */
export const carryOut = async (stages: readonly Stage[], context: ApplyContext): Promise<void> => {
  for (const chapter of chaptersOf(context.desired.operation)) {
    const planned = stages.filter(({ kind }) => chapter.stages.some((record) => record.kind === kind))
    if (planned.length > 0) await carryOutChapter(chapter, planned, context)
  }
  await settleDependents(stages, context)
}

/** Carries out the planned stages of one chapter, in its log group. */
const carryOutChapter = (
  { title, parallel }: Chapter,
  stages: readonly Stage[],
  context: ApplyContext,
): Promise<void> => {
  const work = async (): Promise<void> => {
    if (parallel) return awaitAllThenThrowFirst(stages.map((stage) => execute(stage, context)))
    for (const stage of stages) await execute(stage, context)
  }
  const part = (): Promise<void> => (title ? context.part(title(stages[0]?.items.length ?? 0), work) : work())
  // The cleanup wraps the whole part, because a cancelled run fails before the part's work begins.
  return stages.some(({ kind }) => STAGES[kind].stagesFiles) ? clearStagedOnFailure(context, part) : part()
}

/** Carries out one stage. If the stage writes, first marks the run as having changed hosts. */
const execute = (stage: Stage, context: ApplyContext): Promise<void> => {
  if (touchedBy(stage).length > 0) context.markChanged()
  return callExecutor(stage, context)
}

/** Calls the executor of a stage. The type parameter ties the items to their kind. */
const callExecutor = <K extends StageKind>(
  { kind, items }: StageOf<K>,
  context: ApplyContext,
): Promise<void> => EXECUTORS[kind](items, context)
