import { countVoters } from '../../cluster/status/answers.js'
import { describeDivergence, DIVERGED, DIVERGED_STEP } from '../../cluster/status/divergence.js'
import {
  clusterErrors,
  clusterRule,
  UNAVAILABLE_AT_METRICS_PORT,
  uncheckedPart,
  type RuleInput,
} from '../rule.js'
import { unavailable, readingOf } from '../reading.js'
import { describeStatusDenied } from '../state.js'

const DATA = { kind: 'data', subject: 'whether the members hold the same data' } as const

const DENIED = unavailable('etcd denies their hashes to a user without the role root')

export const SAME_DATA = clusterRule({
  ...DATA,
  title: 'The members hold the same data',
  reading: ({ answers, data, state }) => {
    if (!answers) return UNAVAILABLE_AT_METRICS_PORT
    if (data === undefined) return undefined
    if (data.unknown === undefined) return readingOf(data)
    // A single voter has nothing to differ from.
    if (countVoters(state.members) === 1) return undefined
    if (describeStatusDenied(answers).length > 0) return DENIED
    return { ok: false, reason: data.unknown, isUnexpected: data.isUnexpected === true }
  },
  evaluate: ({ divergence }) =>
    clusterErrors(
      'data',
      divergence ? [`${DIVERGED}: ${describeDivergence(divergence)}`] : [],
      DIVERGED_STEP,
    ),
  uncheckedParts: ({ matching }, input) =>
    (matching ? reasonsForPartialComparison(matching, input) : []).map((reason) =>
      uncheckedPart(DATA, unavailable(reason)),
    ),
})

const reasonsForPartialComparison = (
  matching: readonly string[],
  { state, from }: RuleInput,
): readonly string[] => {
  const hashed = state.endpoints.filter(
    ({ name, endpoint }) => matching.includes(name) || matching.includes(endpoint),
  )
  const others = state.members
    .filter(({ id, isLearner }) => !isLearner && !hashed.some(({ memberId }) => memberId === id))
    .map(({ name, id }) => name || id)
  const advice = from === 'endpoints' ? '; each member needs its own URL in endpoints' : ''
  return [
    ...(others.length > 0 ? [`there is no hash from ${others.join(', ')}${advice}`] : []),
    ...(new Set(hashed.map(({ version }) => version)).size > 1
      ? ['only members with the same release can be compared, so check again after the upgrade']
      : []),
  ]
}
