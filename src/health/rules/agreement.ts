import { groupBy } from '../../cluster/group-by.js'
import type { EndpointAnswers } from '../../cluster/status/answers.js'
import { runOf } from '../../failure.js'
import { adviceOnNoLeader, diagnoseSlowness } from '../advice.js'
import { type HealthFinding, memberCause } from '../finding.js'
import { clusterErrors, clusterRule, gapIfSilent, NOT_AT_METRICS_PORT, type RuleInput } from '../rule.js'
import { knownSignal } from '../signal.js'
import { withoutStatus } from '../state.js'
import { type ReportedState, describeEndpoint, whoAnswered } from '../verdict.js'

export const ONE_CLUSTER = clusterRule({
  kind: 'cluster',
  title: 'All agree on one cluster',
  subject: 'the ID of the cluster',
  signal: (input) => {
    if (input.ports) return NOT_AT_METRICS_PORT
    // The member list also has the ID.
    return (input.state.clusterId === '' && gapIfSilent(input)) || knownSignal(input.state.clusterId)
  },
  evaluate: (actual, input) => {
    const expected = input.expected.clusterId
    const split = clusterSplit(input)
    const ids = input.answers?.endpoints.map((from) => whoAnswered(from)?.clusterId) ?? []
    const isWrong = expected !== '' && actual !== expected && !ids.includes(expected)
    const wrong = actual
      ? `this is cluster ${actual}, expected cluster ${expected}`
      : `no endpoint reports the expected cluster ${expected}`
    const strays = strayMembers(ids, input)
    return clusterErrors('cluster', [...split, ...(isWrong ? [wrong] : [])], {
      next: 'list the members of one cluster, and check expect-cluster-id',
    }).map((error) => (strays.length === 0 ? error : { ...error, ...blameOnStrays(strays, input) }))
  },
})

/** Returns the members outside the cluster of the majority, unless `expect-cluster-id` names another one. */
const strayMembers = (
  ids: readonly (string | undefined)[],
  { members, expected }: RuleInput,
): readonly string[] => {
  const main = ids.find((id) => ids.filter((other) => other === id).length > ids.length / 2)
  if (!main || ![main, ''].includes(expected.clusterId)) return []
  return members.flatMap(({ name }, index) => (ids[index] && ids[index] !== main ? name : []))
}

const blameOnStrays = (members: readonly string[], { from }: RuleInput): Partial<HealthFinding> => ({
  members,
  next: `if ${members.join(', ')} should be in another cluster, correct ${from === 'endpoints' ? 'endpoints' : 'hosts'}; otherwise stop etcd there, and move its data directory aside, which holds what clients wrote there; the plan operation then shows how a deploy adds it to this cluster again`,
  nextRun: runOf('plan'),
  explains: { kinds: ['members', 'peer-link'], members: [] },
})

export const ONE_LEADER = clusterRule({
  kind: 'leader',
  title: 'All agree on one leader',
  subject: 'the leader',
  signal: (input) => gapIfSilent(input) ?? knownSignal(input.state),
  evaluate: (state, input) => {
    const { answers, members } = input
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
            ...memberCause(describeEndpoint(from), 'sees no leader'),
            symptom: 'no-leader',
            next: adviceOnNoLeader(state.endpoints.some(({ isLeader }) => isLeader)),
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
  gaps: (_, { answers }) =>
    withoutStatus(answers).map((whose) => ({
      kind: 'leader',
      text: `whether ${whose} agree on the leader and the raft term`,
    })),
})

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
