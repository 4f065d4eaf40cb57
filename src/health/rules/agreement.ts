import { groupBy } from '../../cluster/group-by.js'
import type { EndpointAnswers } from '../../cluster/status/answers.js'
import { CUT_OFF_ADVICE, diagnoseSlowness } from '../advice.js'
import type { HealthFinding } from '../finding.js'
import { clusterErrors, type HealthRule, type RuleInput, uncheckedIfSilent } from '../rule.js'
import { withoutStatus } from '../state.js'
import { type ReportedState, describeEndpoint, whoAnswered } from '../verdict.js'

export const ONE_CLUSTER: HealthRule = {
  kind: 'cluster',
  title: 'All agree on one cluster',
  evaluate: (input) => {
    const [actual, expected] = [input.state.clusterId, input.expected.clusterId]
    const split = clusterSplit(input)
    // If no endpoint answers, that is reported elsewhere.
    const isWrong = expected !== '' && actual !== expected && (actual !== '' || split.length > 0)
    return clusterErrors(
      'cluster',
      [
        ...split,
        ...(isWrong ? [`this is cluster ${actual || 'unclear'}, expected cluster ${expected}`] : []),
      ],
      { next: 'list the members of one cluster, and check expect-cluster-id' },
    )
  },
  unchecked: (input) =>
    input.ports
      ? [{ kind: 'cluster', text: 'the ID of the cluster' }]
      : uncheckedIfSilent(input, 'cluster', 'the ID of the cluster'),
}

export const ONE_LEADER: HealthRule = {
  kind: 'leader',
  title: 'All agree on one leader',
  evaluate: (input) => {
    const { answers, state, members } = input
    if (!answers)
      return clusterErrors('leader', claimedLeaderProblems(state), {
        next: 'list all members of one cluster in hosts',
      })
    const leaderless = answers.endpoints.flatMap((from, index): HealthFinding | [] =>
      from.status.ok && from.status.value.leader === ''
        ? {
            kind: 'leader',
            severity: 'error',
            members: [members[index]!.name],
            cause: `${describeEndpoint(from)} sees no leader`,
            symptom: 'no-leader',
            next: state.endpoints.some(({ isLeader }) => isLeader)
              ? CUT_OFF_ADVICE
              : 'start the members that are down, and check the peer port between the others',
          }
        : [],
    )
    // Each cluster has its own leader and term.
    if (clusterSplit(input).length > 0) return leaderless
    const differ = (what: string, field: 'leader' | 'raftTerm'): readonly string[] =>
      disagreement(input, what, ({ status }) => (status.ok ? status.value[field] : undefined))
    const isUnlisted =
      state.leader !== '' && answers.members.ok && !state.members.some(({ id }) => id === state.leader)
    const unlisted = isUnlisted ? [`the leader ${state.leader} is not in the member list`] : []
    return [
      ...leaderless,
      ...clusterErrors(
        'leader',
        [...differ('do not agree on a leader', 'leader'), ...unlisted],
        diagnoseSlowness(),
      ),
      ...clusterErrors('term', differ('disagree on the raft term', 'raftTerm'), diagnoseSlowness()),
    ]
  },
  unchecked: (input) => [
    ...uncheckedIfSilent(input, 'leader', 'the leader'),
    ...withoutStatus(input.answers).map((whose) => ({
      kind: 'leader',
      text: `whether ${whose} agree on the leader and the raft term`,
    })),
  ],
}

const clusterSplit = (input: RuleInput): readonly string[] =>
  disagreement(input, 'do not belong to one cluster', (from) => whoAnswered(from)?.clusterId)

const disagreement = (
  { answers }: RuleInput,
  what: string,
  valueOf: (from: EndpointAnswers) => string | undefined,
): readonly string[] => {
  const groups = groupBy((answers?.endpoints ?? []).filter(valueOf), (from) => valueOf(from) ?? '')
  const sides = groups.map((group) => `${group.map(describeEndpoint).join(', ')}: ${valueOf(group[0])}`)
  return sides.length < 2 ? [] : [`the endpoints ${what} (${sides.join('; ')})`]
}

/** A metrics port only shows whether its own member leads. */
const claimedLeaderProblems = ({ endpoints }: ReportedState): readonly string[] => {
  const leaders = endpoints.filter(({ isLeader }) => isLeader).map(({ name }) => name)
  if (leaders.length > 1) return [`${leaders.join(' and ')} each lead, so they may be of different clusters`]
  const isElsewhere = leaders.length === 0 && !endpoints.some(({ down }) => down)
  return isElsewhere ? ['the leader is none of the members in hosts'] : []
}
