import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { ReadyPlan } from '../plan.js'
import { type Deletions, deletionsOf, earlierRemovals, oldDataHash } from './deletions.js'
import { fitted, parseDigest } from './digest-format.js'
import { digestedFacts, type FirstTarget, workHash } from './digest.js'
import { deletionsInPlainDigest } from './plain-digest.js'

/** Returns what a plan may delete under the approval `digest`; undefined if that approves other work. */
export const approvedDeletions = (
  digest: string,
  { plan, target }: { readonly plan: ReadyPlan; readonly target: FirstTarget },
  asked: Desired,
  observed: Observed,
): Deletions | undefined => {
  const facts = digestedFacts(plan, target, { asked, hosts: observed.hosts })
  const work = workHash(facts, asked)
  // One plain digest in 65,536 has a valid checksum by chance.
  const parts = digest === work ? undefined : parseDigest(digest)
  if (parts?.work !== fitted('work', work)) return deletionsInPlainDigest(digest, plan, facts, observed)
  const oldData = earlierRemovals(deletionsOf(plan).oldData, observed).find(
    (removals) => fitted('oldData', oldDataHash(removals)) === parts.oldData,
  )
  // Nothing matches if another backup has deleted some of the approved directories.
  return { snapshots: parseInt(parts.snapshots, 16), oldData: oldData ?? [] }
}
