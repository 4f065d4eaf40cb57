import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { ReadyPlan } from '../plan.js'
import { type Deletions, deletionsOf, earlierRemovals, oldDataHash } from './deletions.js'
import { fitToWidth, parseDigest } from './digest-format.js'
import { digestedFacts, type FirstTarget, workHash } from './digest.js'
import { deletionsInPlainDigest } from './plain-digest.js'

/** Returns what a plan may delete if `digest` (from `expect-plan`) approves it; undefined if it does not. */
export const approvedDeletions = (
  digest: string,
  { plan, target }: { readonly plan: ReadyPlan; readonly target: FirstTarget },
  request: Desired,
  observed: Observed,
): Deletions | undefined => {
  const facts = digestedFacts(plan, target, { request, hosts: observed.hosts })
  const hashOfWork = workHash(facts, request)
  // A legacy digest (plain-digest.ts) has a valid checksum by chance once in 65,536 times.
  const parts = digest === hashOfWork ? undefined : parseDigest(digest)
  if (parts?.work !== fitToWidth('work', hashOfWork))
    return deletionsInPlainDigest(digest, plan, facts, observed)
  const oldData = earlierRemovals(deletionsOf(plan).oldData, observed).find(
    (removals) => fitToWidth('oldData', oldDataHash(removals)) === parts.oldData,
  )
  // Nothing matches if another backup has deleted some of the approved directories.
  return { snapshots: parseInt(parts.snapshots, 16), oldData: oldData ?? [] }
}
