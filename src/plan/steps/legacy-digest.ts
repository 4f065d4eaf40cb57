/*
 * Reads the plan digests of etcd-deploy 1.1.0 and earlier. Such a digest is one SHA-256 over the work and the
 * housekeeping: deletions, and the stage `member-rows`, which completes the member list in a member's
 * database. Housekeeping may have changed since the approval, so it is found by hashing each candidate.
 */
import type { Observed } from '../../cluster/observed.js'
import { sha256 } from '../differences/text-diff.js'
import type { ReadyPlan } from '../plan.js'
import { membersIn, type Stage } from '../stage.js'
import { canonicalJson } from './canonical-json.js'
import { type Deletions, deletionsOf, possibleEarlierRemovals } from './deletions.js'
import { digestedStages, workFingerprint } from './digest.js'

/** The most snapshots that a plan can delete from a host, given the maximum of `snapshot-keep`. */
const MAX_DELETIONS = 1000

/** The most snapshot deletions to try for an unlikely candidate. More would delay a refusal by seconds. */
const USUAL_DELETIONS = 10

/** Returns the deletions that `digest` approves; undefined if it is the digest of another plan. */
export const deletionsInLegacyDigest = (
  digest: string,
  plan: ReadyPlan,
  digestedFacts: object,
  observed: Observed,
): Deletions | undefined => {
  const planned = deletionsOf(plan)
  const candidateCounts = (most: number): readonly number[] =>
    membersIn(plan.stages, 'snapshot').length > 0
      ? [planned.snapshotCount, ...Array<undefined>(most + 1).keys()]
      : [0]
  for (const [index, members] of memberRowsChoices(plan, observed).entries()) {
    // Only the first two choices are likely, so only they get the full search.
    const counts = candidateCounts(index < 2 ? planned.snapshotCount + MAX_DELETIONS : USUAL_DELETIONS)
    for (const oldData of possibleEarlierRemovals(planned.oldData, observed)) {
      const stages = workFingerprint(withHousekeeping(digestedStages(plan), members, oldData))
      // Serialize once, and insert each count. A count of 0 was hashed without its key.
      const [head, tail] = canonicalJson({ ...digestedFacts, stages, deletions: 0 }).split('"deletions":0,')
      const snapshotCount = counts.find(
        (n) => sha256(`${head}${n > 0 ? `"deletions":${n},` : ''}${tail}`) === digest,
      )
      if (snapshotCount !== undefined) return { snapshotCount, oldData }
    }
  }
  return undefined
}

/**
 * Lists the sets of members that may have had the stage `member-rows`, which a member also gets if its
 * database is too busy to be read. The two likely sets come first: the current one, and the empty one.
 */
const memberRowsChoices = (plan: ReadyPlan, { upgrade }: Observed): readonly (readonly string[])[] => [
  membersIn(plan.stages, 'member-rows'),
  ...(plan.upgrade?.minor && upgrade?.rows
    ? upgrade.rows.reduce<readonly (readonly string[])[]>(
        (subsets, { member }) => [...subsets, ...subsets.map((subset) => [...subset, member])],
        [[]],
      )
    : []),
]

const withHousekeeping = (
  work: readonly Stage[],
  members: readonly string[],
  oldData: Deletions['oldData'],
): readonly Stage[] => {
  const position = work.findIndex(({ kind }) => kind === 'snapshot' || kind === 'staging')
  const items = members.map((member) => ({ member, reason: '' }))
  const stages: readonly Stage[] = [
    ...work.toSpliced(position, 0, { kind: 'member-rows', items }),
    { kind: 'remove-old-data', items: oldData },
  ]
  return stages.filter((stage) => stage.items.length > 0)
}
