import type { RunSettings } from '../../cluster/request.js'
import { Failure, NOTHING_CHANGED } from '../../failure.js'
import { PLAN_NOT_APPROVED, planAgainAdvice } from '../blocked.js'
import { allStages, type ReadyPlan } from '../plan.js'
import { type DigestParts, parseDigest } from './digest-format.js'

/** Explains why `expect-plan` does not approve a plan whose own digest is `digest`. */
export const refusedDigestFailure = (plan: ReadyPlan, digest: string, desired: RunSettings): Failure => {
  const [approved, present] = [parseDigest(desired.expectPlan), parseDigest(digest)]
  const isDone = allStages(plan).every(({ kind }) => kind === 'verify')
  const inputs = approved && present ? changedInputs(approved, present) : []
  const cause =
    approved === undefined || present === undefined
      ? UNKNOWN_CAUSE
      : describeCause(inputs, approved.release !== present.release, desired)
  const advice = planAgainAdvice(desired.operation)
  const condition =
    inputs.length > 0 ? "use the approved plan's inputs, or " : isDone ? 'if you expected changes, ' : ''
  return new Failure({
    what: 'the plan is not the one that expect-plan names',
    why: [
      ...(isDone ? ['nothing is left to do with these inputs'] : []),
      cause,
      `this plan has the digest ${digest}, expect-plan is ${desired.expectPlan}`,
    ].join('; '),
    ...NOTHING_CHANGED,
    ...advice,
    next: `${condition}${advice.next}`,
    kinds: [PLAN_NOT_APPROVED],
  })
}

const UNKNOWN_CAUSE = 'expect-plan is mistyped or is not a plan digest, because its checksum does not match'

const INPUT_PARTS = [
  ['version', 'version'],
  ['hosts', 'hosts'],
  ['otherInputs', 'an input other than version and hosts'],
] as const

const changedInputs = (approved: DigestParts, present: DigestParts): readonly string[] =>
  INPUT_PARTS.filter(([part]) => approved[part] !== present[part]).map(([, name]) => name)

const describeCause = (inputs: readonly string[], isOtherRelease: boolean, desired: RunSettings): string => {
  const release = 'another release of etcd-deploy made the approved plan'
  if (inputs.length > 0)
    return `the inputs differ from those of the approved plan (${inputs.join(', ')})${isOtherRelease ? `, and ${release}` : ''}`
  // The digest has no hash of these, although they affect the plan.
  const changed = desired.restore
    ? 'the cluster or the snapshot'
    : desired.users?.some(({ usesPassword }) => usesPassword)
      ? 'the cluster or user-passwords'
      : 'the cluster'
  return isOtherRelease
    ? `the inputs are the same, but ${release}, so either the update or a change of ${changed} has altered the plan`
    : `${changed} has changed since the approval, for example because an earlier run did some or all of the work`
}
