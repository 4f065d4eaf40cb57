import { clearStaged } from '../host/roll.js'
import type { Stage, StageItems, StageKind, StageOf } from '../plan/stage.js'
import { type Chapter, chaptersOf, STAGES, touchedBy } from '../plan/stages/planners.js'
import { atMost } from '../time/abort.js'
import { type ApplyContext, awaitAllThenThrowFirst } from './context.js'
import * as change from './stages/change.js'
import * as defrag from './stages/defrag.js'
import * as bootstrap from './stages/found.js'
import { memberRows } from './stages/member-rows.js'
import * as members from './stages/members.js'
import * as raft from './stages/save-snapshots.js'
import { start } from './stages/start.js'

/** What it may take after a cancel: a host that went silent must not take the time of what is to be told. */
const LAST_MS = 1200

/**
 * Does work that stages something on hosts and then uses it. Where it fails, a cancel included, nothing of that stays, a new key perhaps: it
 * is cleared away by `steady`, as the other sessions take no more commands then. Rejects as `work` does.
 */
export const orNothingStaged = async <T>(
  { desired: { layout }, steady, signal }: Pick<ApplyContext, 'desired' | 'steady' | 'signal'>,
  work: () => Promise<T>,
): Promise<T> => {
  try {
    return await work()
  } catch (error) {
    const clearing = Promise.allSettled(steady.map((session) => clearStaged(session, layout)))
    await (signal.aborted ? atMost(clearing, LAST_MS) : clearing)
    throw error
  }
}

type Executor<K extends StageKind> = (items: readonly StageItems[K][], context: ApplyContext) => Promise<void>

/** How each stage is carried out; all throw Failure, which says what state the hosts are in. */
const EXECUTORS: { readonly [K in StageKind]: Executor<K> } = {
  'revert-leftovers': change.revertLeftovers,
  disband: members.disband,
  force: members.force,
  fetch: bootstrap.fetch,
  prepare: bootstrap.prepare,
  found: bootstrap.found,
  guard: bootstrap.guard,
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
  relocate: members.relocate,
  roll: change.roll,
  prune: change.prune,
  'late-save-snapshots': raft.saveSnapshots,
  'late-certificates': change.lateCertificates,
  verify: (_, context) => context.verify(),
  confirm: bootstrap.confirm,
  compact: defrag.compact,
  defragment: defrag.defragment,
  disarm: defrag.disarm,
}

/**
 * Carries out stages in the order of the table of contents, and nothing else. Throws the Failure of the first that fails; a later run goes on
 * from there.
 */
export const carryOut = async (stages: readonly Stage[], context: ApplyContext): Promise<void> => {
  for (const chapter of chaptersOf(context.desired.operation)) {
    const planned = stages.filter(({ kind }) => chapter.stages.some((record) => record.kind === kind))
    if (planned.length > 0) await carryOutChapter(chapter, planned, context)
  }
}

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
  // Around the whole part: a cancelled run does not begin another one.
  return stages.some(({ kind }) => STAGES[kind].stagesFiles) ? orNothingStaged(context, part) : part()
}

const execute = (stage: Stage, context: ApplyContext): Promise<void> => {
  if (touchedBy(stage).length > 0) context.touches()
  return callExecutor(stage, context)
}

const callExecutor = <K extends StageKind>(
  { kind, items }: StageOf<K>,
  context: ApplyContext,
): Promise<void> => EXECUTORS[kind](items, context)
