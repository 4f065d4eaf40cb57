/*
 * `expect-plan` approves a plan by its digest. The digest's part `work` hashes the plan without its
 * deletions, and must match. Two other parts only limit the deletions: `snapshots` is the number of snapshots
 * in hexadecimal, and `oldData` is a hash of the old data directories.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { ReadyPlan } from '../plan.js'
import { type Deletions, deletionsOf, possibleEarlierRemovals, oldDataHash } from './deletions.js'
import { toDigestPart, parseDigest } from './digest-format.js'
import { type FirstStepTarget, workHash } from './digest.js'

/** Returns what a plan may delete if `digest` (from `expect-plan`) approves it; undefined if it does not. */
export const approvedDeletions = (
  digest: string,
  { plan, target }: { readonly plan: ReadyPlan; readonly target: FirstStepTarget },
  runDesired: Desired,
  observed: Observed,
): Deletions | undefined => {
  const work = workHash(plan, target, { runDesired, hosts: observed.hosts })
  const parts = parseDigest(digest)
  if (parts?.work !== toDigestPart('work', work)) return undefined
  // More directories may have expired since the approval, so look for the subset that was approved.
  const oldData = possibleEarlierRemovals(deletionsOf(plan).oldData, observed).find(
    (removals) => toDigestPart('oldData', oldDataHash(removals)) === parts.oldData,
  )
  // No subset matches if another run has deleted some of those directories. Then none is deleted.
  return { snapshotCount: parseInt(parts.snapshots, 16), oldData: oldData ?? [] }
}
