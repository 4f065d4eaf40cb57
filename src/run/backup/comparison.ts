/** What the comparison of the members' data means for a backup, over SSH or from `endpoints`. */
import type { SourceCompared } from '../../cluster/data/snapshots.js'
import type { ClusterObserved } from '../../cluster/observed.js'
import {
  type DataCompared,
  describeDivergence,
  DIVERGED,
  DIVERGED_STEP,
} from '../../cluster/status/divergence.js'
import { Failure, NOTHING_CHANGED } from '../../failure.js'
import { comparisonOfSource } from '../../observe/snapshot-source.js'
import { agreeingMajority } from '../../plan/data/backup.js'
import type { Run } from '../run.js'

/**
 * Adds a comparison of all keys to the observed cluster. `source` is the result for `provider`, or, if the
 * data differs, for the majority, which then provides the snapshot.
 */
export const withComparison = (
  observed: ClusterObserved,
  provider: string,
  compared: DataCompared,
): { readonly cluster: ClusterObserved; readonly source: SourceCompared } => {
  const { divergence } = compared
  const cluster = { ...observed, ...(divergence && { divergence }) }
  const [member = provider] = (divergence && agreeingMajority(cluster)) ?? []
  return { cluster, source: comparisonOfSource(member, compared) }
}

/**
 * Throws Failure if the members' data differs. A backup calls this last, so that it keeps its snapshot: no
 * other scheduled run compares every key of a large database, and only a failure reaches a person.
 */
export const failIfDiverged = (
  { progress: { snapshot } }: Run,
  cluster: ClusterObserved | undefined,
): void => {
  if (cluster?.divergence === undefined) return
  throw new Failure({
    what: DIVERGED,
    why: describeDivergence(cluster.divergence),
    ...(snapshot
      ? {
          state: `the snapshot of ${snapshot.member}, which agrees with the majority, was kept as ${snapshot.path || snapshot.copy}`,
        }
      : NOTHING_CHANGED),
    ...DIVERGED_STEP,
    kinds: ['data-diverged'],
  })
}
