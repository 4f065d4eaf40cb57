import { discardUnrecordedData } from '../host/restore.js'
import { clearStaged } from '../host/roll.js'
import { removeTemporary } from '../host/temporary.js'
import type { Stage, StageItems, StageKind, StageOf } from '../plan/stage.js'
import { type Chapter, chaptersOf, type StageKindOf, STAGES, touchedBy } from '../plan/stages/planners.js'
import { waitAtMost } from '../time/abort.js'
import {
  type ApplyContext,
  awaitAllThenThrowFirst,
  type StageContext,
  type VerifyingContext,
} from './context.js'
import { settleDependents } from './dependents.js'
import type { RestoreContext } from './restore-work.js'
import * as bootstrap from './stages/bootstrap.js'
import { cancelRestore } from './stages/cancel-restore.js'
import * as change from './stages/change.js'
import * as defrag from './stages/defrag.js'
import * as destroy from './stages/destroy.js'
import { type KeysContext, writeKeys } from './stages/keys.js'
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

/** The context that each operation gives to its stages. */
interface Contexts {
  readonly deploy: VerifyingContext
  readonly backup: ApplyContext
  readonly defrag: VerifyingContext
  readonly restore: RestoreContext
  readonly 'restore-keys': KeysContext
  readonly destroy: StageContext
}

type Executors<Kinds extends StageKind, C> = {
  readonly [K in Kinds]: (items: readonly StageItems[K][], context: C) => Promise<void>
}

const verify = (_: unknown, context: VerifyingContext): Promise<void> => context.verify()

/** The executor of each stage of each operation. All throw a Failure that names the state of the hosts. */
const EXECUTORS: { readonly [O in keyof Contexts]: Executors<StageKindOf<O>, Contexts[O]> } = {
  deploy: {
    'restore-cancel': cancelRestore,
    'revert-leftovers': settleLeftovers,
    // `carryOut` does this work after any stage that starts a member.
    resume: () => Promise.resolve(),
    disband: members.disband,
    force: members.force,
    fetch: bootstrap.fetch,
    prepare: bootstrap.prepare,
    bootstrap: bootstrap.found,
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
    verify,
    confirm: bootstrap.confirm,
  },
  backup: { snapshot: change.snapshot, 'remove-old-data': removeOldData },
  defrag: { compact: defrag.compact, defragment: defrag.defragment, disarm: defrag.disarm, verify },
  restore: {
    fetch: bootstrap.fetch,
    'restore-prepare': restore.prepare,
    'restore-build': restore.build,
    'restore-stop': restore.stop,
    'restore-set-aside': restore.setAside,
    'restore-prove': restore.prove,
    'restore-commit': restore.commit,
    'restore-install': bootstrap.prepare,
    'restore-open': restore.open,
    verify,
    snapshot: change.snapshot,
    'restore-finish': restore.finish,
  },
  'restore-keys': { 'write-keys': writeKeys, verify },
  destroy: { 'shut-down': destroy.shutDown, dispose: destroy.dispose },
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
export const carryOut = async <O extends keyof Contexts>(
  operation: O,
  stages: readonly Stage[],
  context: Contexts[O],
): Promise<void> => {
  // The chapters below let only the stages of this operation through.
  const executors = EXECUTORS[operation] as Executors<StageKind, Contexts[O]>
  const call = <K extends StageKind>({ kind, items }: StageOf<K>): Promise<void> =>
    executors[kind](items, context)
  const execute = (stage: Stage): Promise<void> => {
    if (touchedBy(stage).length > 0) context.markChanged()
    return call(stage)
  }
  for (const chapter of chaptersOf(operation)) {
    const planned = stages.filter(({ kind }) => chapter.stages.some((record) => record.kind === kind))
    if (planned.length > 0) await carryOutChapter(chapter, planned, context, execute)
  }
  await settleDependents(stages, context)
}

/** Carries out the planned stages of one chapter, in its log group. */
const carryOutChapter = (
  { title, parallel }: Chapter,
  stages: readonly Stage[],
  context: StageContext,
  execute: (stage: Stage) => Promise<void>,
): Promise<void> => {
  const work = async (): Promise<void> => {
    if (parallel) return awaitAllThenThrowFirst(stages.map(execute))
    for (const stage of stages) await execute(stage)
  }
  const part = (): Promise<void> => (title ? context.part(title(stages[0]?.items.length ?? 0), work) : work())
  // The cleanup wraps the whole part, because a cancelled run fails before the part's work begins.
  return stages.some(({ kind }) => STAGES[kind].stagesFiles) ? clearStagedOnFailure(context, part) : part()
}
