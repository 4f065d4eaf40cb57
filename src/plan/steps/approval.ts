import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { ReadyPlan } from '../plan.js'
import { type Deletions, deletionsOf, possibleEarlierRemovals, oldDataHash } from './deletions.js'
import { toDigestPart, parseDigest } from './digest-format.js'
import { digestedFacts, type FirstStepTarget, workHash } from './digest.js'
import { deletionsInLegacyDigest } from './plain-digest.js'

/** Returns what a plan may delete if `digest` (from `expect-plan`) approves it; undefined if it does not. */
export const approvedDeletions = (
  digest: string,
  { plan, target }: { readonly plan: ReadyPlan; readonly target: FirstStepTarget },
  request: Desired,
  observed: Observed,
): Deletions | undefined => {
  const facts = digestedFacts(plan, target, { runDesired: request, hosts: observed.hosts })
  const hashOfWork = workHash(facts, request)
  // A legacy digest (plain-digest.ts) has a valid checksum by chance once in 65,536 times.
  const parts = digest === hashOfWork ? undefined : parseDigest(digest)
  if (parts?.work !== toDigestPart('work', hashOfWork))
    return deletionsInLegacyDigest(digest, plan, facts, observed)
  const oldData = possibleEarlierRemovals(deletionsOf(plan).oldData, observed).find(
    (removals) => toDigestPart('oldData', oldDataHash(removals)) === parts.oldData,
  )
  // Nothing matches if another backup has deleted some of the approved directories.
  return { snapshotCount: parseInt(parts.snapshots, 16), oldData: oldData ?? [] }
}
