import { authenticationRefusal } from '../../cluster/status/answers.js'
import { describeDivergence, DIVERGED, DIVERGED_STEP } from '../../cluster/status/divergence.js'
import { clusterErrors, type HealthRule, type RuleInput } from '../rule.js'
import { withoutStatus } from '../state.js'

export const SAME_DATA: HealthRule = {
  kind: 'data',
  title: 'The members hold the same data',
  applies: (input) => uncomparedDataNotes(input).length === 0,
  evaluate: ({ data }) =>
    clusterErrors(
      'data',
      data?.divergence ? [`${DIVERGED}: ${describeDivergence(data.divergence)}`] : [],
      DIVERGED_STEP,
    ),
  unchecked: ({ answers, ports, data, members }) => {
    const text = 'whether the members hold the same data'
    if (ports || members.every(({ health }) => !health.healthy)) return [{ kind: 'data', text }]
    if (authenticationRefusal(data?.unknown ?? '') !== undefined)
      return [{ kind: 'data', text: `${text}: etcd denies their hashes to a user without the role root` }]
    return withoutStatus(answers).map((whose) => ({
      kind: 'data',
      text: `whether ${whose} hold the same data`,
    }))
  },
}

export const uncomparedDataNotes = ({ data: { unknown, divergence } = {} }: RuleInput): readonly string[] =>
  unknown === undefined || divergence !== undefined || authenticationRefusal(unknown) !== undefined
    ? []
    : [`it is not known whether all members hold the same data (${unknown})`]
