import { ONE_RANGE_BYTES } from '../../cluster/keys/ranges.js'
import { countVoters } from '../../cluster/status/answers.js'
import { describeDivergence, DIVERGED, DIVERGED_STEP } from '../../cluster/status/divergence.js'
import {
  clusterErrors,
  clusterRule,
  UNAVAILABLE_AT_METRICS_PORT,
  uncheckedPart,
  type RuleInput,
} from '../rule.js'
import { type MissingReading, unavailable, readingOf } from '../reading.js'
import { describeStatusDenied } from '../state.js'

const DATA = { kind: 'data', subject: 'whether the members hold the same data' } as const

const OLDER_KEYS = { ...DATA, subject: "whether the members' older keys are the same" }
const ONLY_NEWEST = unavailable(
  `their revisions and newest changes agree; above ${ONE_RANGE_BYTES / 1024 ** 2} MiB, backup compares every key`,
)

const DENIED = unavailable('etcd denies their status to a user without the role root')

export const SAME_DATA = clusterRule({
  ...DATA,
  title: 'The members hold the same data in every key',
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
  uncheckedParts: (data, input) => {
    if (data.matching === undefined) return []
    const { matching, unread, isPartial, isUnexpected = false } = data
    const ofMembers =
      unread === undefined ? missingMembers(matching, input) : [{ ...unavailable(unread), isUnexpected }]
    return [
      ...(isPartial ? [uncheckedPart(OLDER_KEYS, ONLY_NEWEST)] : []),
      ...ofMembers.map((missing) => uncheckedPart(DATA, missing)),
    ]
  },
})

const missingMembers = (
  matching: readonly string[],
  { state, from }: RuleInput,
): readonly MissingReading[] => {
  const compared = state.endpoints.filter(
    ({ name, endpoint }) => matching.includes(name) || matching.includes(endpoint),
  )
  const others = state.members
    .filter(({ id, isLearner }) => !isLearner && !compared.some(({ memberId }) => memberId === id))
    .map(({ name, id }) => name || id)
  const advice = from === 'endpoints' ? '; each member needs its own URL in endpoints' : ''
  return others.length > 0 ? [unavailable(`the keys of ${others.join(', ')} were not read${advice}`)] : []
}
