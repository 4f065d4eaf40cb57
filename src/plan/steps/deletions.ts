/*
 * The snapshots and old data that a plan deletes. They change with backups, elections and time while a plan
 * awaits approval. So the approved deletions are an upper limit, and a difference does not void the approval.
 */
import type { Observed } from '../../cluster/observed.js'
import { count } from '../../text.js'
import { allStages, type ReadyPlan, type RunStep, stepsIn } from '../plan.js'
import type { Stage } from '../stage.js'
import type { OldDataRemoval } from '../stages/old-data.js'
import { hashOf } from './canonical-json.js'

export interface Deletions {
  /** Only the number counts, because each backup changes which snapshots are the oldest. */
  readonly snapshotCount: number
  readonly oldData: readonly OldDataRemoval[]
}

export const deletionsOf = (plan: ReadyPlan): Deletions => deletionsIn(allStages(plan))

const deletionsIn = (stages: readonly Stage[]): Deletions => ({
  snapshotCount: stages.flatMap((stage) =>
    stage.kind === 'snapshot' ? stage.items.flatMap(({ deletes = [] }) => deletes) : [],
  ).length,
  oldData: stages.flatMap((stage) => (stage.kind === 'remove-old-data' ? stage.items : [])),
})

export const oldDataHash = (removals: readonly OldDataRemoval[]): string =>
  hashOf(removals.flatMap(({ member, paths }) => paths.map((path) => `${member} ${path}`)).sort())

/**
 * Returns each list of removals that an earlier plan could have had. More directories expire as time passes,
 * so the lists range from none of `removals` to all of them.
 */
export const possibleEarlierRemovals = (
  removals: readonly OldDataRemoval[],
  { oldData }: Pick<Observed, 'oldData'>,
): readonly (readonly OldDataRemoval[])[] => {
  const found = (oldData?.found ?? []).filter(({ member, path }) =>
    removals.some((removal) => removal.member === member && removal.paths.includes(path)),
  )
  const expiredBy = (latest: string): readonly OldDataRemoval[] =>
    removals.flatMap((removal) => {
      const expired = found.filter(({ member, time }) => member === removal.member && time <= latest)
      const paths = removal.paths.filter((path) => expired.some((data) => data.path === path))
      if (paths.length === removal.paths.length) return removal
      const reason = `${count(paths.length, 'folder')} that the approved plan lists`
      return paths.length === 0 ? [] : { ...removal, paths, reason }
    })
  return [[], ...[...new Set(found.map(({ time }) => time))].map(expiredBy)]
}

/** Returns the plan without the deletions that go beyond `approved`. Earlier steps take precedence. */
export const limitDeletions = (plan: ReadyPlan, approved: Deletions): ReadyPlan => {
  let { snapshotCount } = approved
  const stagesOfSteps = stepsIn(plan).map((step) => {
    const stages = step.stages.flatMap((stage) => limitedStage(stage, { ...approved, snapshotCount }))
    snapshotCount -= deletionsIn(stages).snapshotCount
    return stages
  })
  return withStages(plan, stagesOfSteps, 'the approved plan')
}

/** Returns the plan with no more deletions in its first step than were listed for that step in advance. */
export const limitDeletionsToShown = (plan: ReadyPlan, shown: RunStep | undefined): ReadyPlan => {
  const listed = deletionsIn(shown?.stages ?? [])
  const first = plan.stages.flatMap((stage) => limitedStage(stage, listed))
  const stagesOfSteps = stepsIn(plan).map(({ stages }) => stages)
  return withStages(plan, stagesOfSteps.with(0, first), 'its plan')
}

/** Replaces the stages of each step, and adds a note about what they no longer delete. */
const withStages = (
  plan: ReadyPlan,
  stagesOfSteps: readonly (readonly Stage[])[],
  planName: string,
): ReadyPlan => {
  const [before, after] = [deletionsOf(plan), deletionsIn(stagesOfSteps.flat())]
  const snapshots = before.snapshotCount - after.snapshotCount
  const directories = countDirectories(before) - countDirectories(after)
  const spared = [
    ...(snapshots > 0 ? [count(snapshots, 'older snapshot')] : []),
    ...(directories > 0 ? [`${count(directories, 'folder')} of old data`] : []),
  ]
  if (spared.length === 0) return plan
  const note = `this run keeps ${spared.join(' and ')} that ${planName} does not delete`
  const first = { stages: stagesOfSteps[0]!, notes: [...(plan.notes ?? []), note] }
  const steps = plan.steps?.map((step, index) => ({
    ...step,
    ...(index === 0 ? first : { stages: stagesOfSteps[index]! }),
  }))
  return { ...plan, ...first, ...(steps && { steps }) }
}

const countDirectories = ({ oldData }: Deletions): number => oldData.flatMap(({ paths }) => paths).length

const limitedStage = (stage: Stage, { snapshotCount, oldData }: Deletions): readonly Stage[] => {
  if (stage.kind === 'remove-old-data') return oldData.length > 0 ? [{ ...stage, items: oldData }] : []
  if (stage.kind !== 'snapshot') return [stage]
  // The oldest snapshots are listed first.
  const items = stage.items.map(({ deletes, ...item }) =>
    deletes && snapshotCount > 0 ? { ...item, deletes: deletes.slice(0, snapshotCount) } : item,
  )
  return [{ ...stage, items }]
}
