/** The rules that all endpoints belong to one cluster and agree on one leader. */

import { groupBy } from '../../cluster/group-by.js'
import type { EndpointAnswers } from '../../cluster/status/answers.js'
import { advisedRun } from '../../failure.js'
import { noLeaderAdvice, slownessAdvice } from '../advice.js'
import { type HealthFinding, memberCause } from '../finding.js'
import {
  clusterErrors,
  clusterRule,
  unavailableIfNoneAnswers,
  UNAVAILABLE_AT_METRICS_PORT,
  uncheckedPart,
  type RuleInput,
} from '../rule.js'
import { unavailable, readingOf } from '../reading.js'
import { describeStatusDenied } from '../state.js'
import { type ReportedState, describeEndpoint, responderIds } from '../verdict.js'

/** Without a majority, nothing shows which of the clusters holds the real data. */
const COMPARE_CLUSTERS =
  'compare the member list and the keys of each cluster before you remove a member from the inputs: a member that has lost its data can start an empty cluster of its own'

export const ONE_CLUSTER = clusterRule({
  kind: 'cluster',
  title: 'All agree on one cluster',
  subject: 'the ID of the cluster',
  reading: (input) => {
    if (input.metricsAnswers) return UNAVAILABLE_AT_METRICS_PORT
    // The member list also has the ID.
    return (
      (input.state.clusterId === '' && unavailableIfNoneAnswers(input)) || readingOf(input.state.clusterId)
    )
  },
  evaluate: (actualId, input) => {
    const expectedId = input.expected.clusterId
    const conflicts = clusterIdConflicts(input)
    const ids = clusterIds(input)
    const isWrong = expectedId !== '' && actualId !== expectedId && !ids.includes(expectedId)
    const wrongCluster = actualId
      ? `this is cluster ${actualId}, expected cluster ${expectedId}`
      : `no endpoint reports the expected cluster ${expectedId}`
    const strays = strayMembers(input)
    const errors = clusterErrors('cluster', [...conflicts, ...(isWrong ? [wrongCluster] : [])], {
      next:
        conflicts.length > 0
          ? COMPARE_CLUSTERS
          : 'list the members of one cluster, and check expect-cluster-id',
    }).map((error) => ({
      ...error,
      ...(conflicts.length > 0 && { rootCauseOf: { kinds: ['members', 'peer-link'] as const, members: [] } }),
      ...(strays.length > 0 && strayMemberAdvice(strays, input)),
    }))
    return [...errors, ...splitWithEqualIds(input)]
  },
})

/**
 * Detects separate clusters that have the same IDs. If two endpoints really lead to the same member, both
 * list the same name and client URLs for it.
 */
const splitWithEqualIds = ({ answers }: RuleInput): readonly HealthFinding[] => {
  const causes = groupBy(
    answers?.endpoints ?? [],
    (endpoint) => responderIds(endpoint)?.memberId ?? '',
  ).flatMap((endpoints) =>
    describeDisagreement(
      endpoints,
      'are separate clusters with the same IDs, as they list one member differently',
      selfListing,
    ),
  )
  return clusterErrors('cluster', causes, {
    next: 'each of them was bootstrapped on its own, so take a snapshot of each (etcdctl snapshot save) and decide which data to keep; then stop the others, move their data directories aside, and add them as new members',
    nextRun: null,
  }).map((error) => ({ ...error, rootCauseOf: { kinds: ['members', 'peer-link'], members: [] } }))
}

const selfListing = (endpoint: EndpointAnswers): string | undefined => {
  const listed = endpoint.listIfDuplicateId?.ok ? endpoint.listIfDuplicateId.value.members : []
  const entry = listed.find(({ id }) => id === responderIds(endpoint)?.memberId)
  return entry && `${entry.name} at ${entry.clientUrls.join(', ')}`
}

const clusterIds = ({ answers }: RuleInput): readonly (string | undefined)[] =>
  answers?.endpoints.map((endpoint) => responderIds(endpoint)?.clusterId) ?? []

/** Returns the cluster of most endpoints, unless `expect-cluster-id` names another one. */
export const majorityClusterId = (input: RuleInput): string | undefined => {
  const ids = clusterIds(input)
  const majorityId = ids.find((id) => ids.filter((other) => other === id).length > ids.length / 2)
  return [majorityId, ''].includes(input.expected.clusterId) ? majorityId : undefined
}

const strayMembers = (input: RuleInput): readonly string[] => {
  const [ids, majorityId] = [clusterIds(input), majorityClusterId(input)]
  return input.members.flatMap(({ name }, index) =>
    majorityId && ids[index] && ids[index] !== majorityId ? name : [],
  )
}

const strayMemberAdvice = (members: readonly string[], { from }: RuleInput): Partial<HealthFinding> => ({
  members,
  next: `if ${members.join(', ')} should be in another cluster, correct ${from === 'endpoints' ? 'endpoints' : 'hosts'}; otherwise stop etcd there, and move its data directory aside, which holds what clients wrote there; the plan operation then shows how a deploy adds it to this cluster again`,
  nextRun: advisedRun('plan'),
})

export const ONE_LEADER = clusterRule({
  kind: 'leader',
  title: 'All agree on one leader',
  titleBySource: { metrics: 'Exactly one member leads' },
  subject: 'the leader',
  reading: (input) => unavailableIfNoneAnswers(input) ?? readingOf(input.state),
  evaluate: (state, input) => {
    const { answers, members } = input
    if (!answers)
      return clusterErrors('leader', claimedLeaderProblems(state), {
        next: 'list all members of one cluster in hosts',
      })
    const leaderless = answers.endpoints.flatMap((endpoint, index): HealthFinding | [] =>
      endpoint.status.ok && endpoint.status.value.leader === ''
        ? {
            kind: 'leader',
            severity: 'error',
            members: [members[index]!.name],
            ...memberCause(describeEndpoint(endpoint), 'sees no leader'),
            symptom: 'no-leader',
            next: noLeaderAdvice(state.endpoints.some(({ isLeader }) => isLeader)),
          }
        : [],
    )
    // Each cluster has its own leader and term.
    if (isSplit(input)) return leaderless
    const disagreeOn = (what: string, field: 'leader' | 'raftTerm'): readonly string[] =>
      describeDisagreement(answers.endpoints, what, ({ status }) =>
        status.ok ? status.value[field] : undefined,
      )
    const isUnlisted =
      state.leader !== '' && answers.members.ok && !state.members.some(({ id }) => id === state.leader)
    const unlistedCauses = isUnlisted ? [`the leader ${state.leader} is not in the member list`] : []
    return [
      ...leaderless,
      ...clusterErrors(
        'leader',
        [...disagreeOn('do not agree on a leader', 'leader'), ...unlistedCauses],
        slownessAdvice(),
      ),
      ...clusterErrors('term', disagreeOn('disagree on the raft term', 'raftTerm'), slownessAdvice()),
    ]
  },
  uncheckedParts: (_, input) =>
    isSplit(input)
      ? [
          uncheckedPart(
            { kind: 'leader', subject: 'the leader' },
            unavailable('they belong to different clusters'),
          ),
        ]
      : describeStatusDenied(input.answers).map((deniedMembers) => ({
          kind: 'leader',
          text: `whether ${deniedMembers} agree on the leader and the raft term`,
        })),
})

const isSplit = (input: RuleInput): boolean =>
  clusterIdConflicts(input).length > 0 || splitWithEqualIds(input).length > 0

const clusterIdConflicts = ({ answers }: RuleInput): readonly string[] =>
  describeDisagreement(
    answers?.endpoints ?? [],
    'do not belong to one cluster',
    (endpoint) => responderIds(endpoint)?.clusterId,
  )

const describeDisagreement = (
  endpoints: readonly EndpointAnswers[],
  what: string,
  valueOf: (endpoint: EndpointAnswers) => string | undefined,
): readonly string[] => {
  const groups = groupBy(endpoints.filter(valueOf), (endpoint) => valueOf(endpoint) ?? '')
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
