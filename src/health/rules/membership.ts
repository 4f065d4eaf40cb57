/**
 * The rules on the member list. A rule's `reading` selects its input: `unavailable` reports the rule as not
 * checked, and undefined omits it. A check has either etcdctl's `answers` or, without root, `metricsAnswers`.
 */
import { hasPeerUrl } from '../../cluster/member.js'
import type { ClusterAnswers, Expectations, MemberListed } from '../../cluster/status/answers.js'
import { OUTDATED_LIST_STEP } from '../../cluster/status/raft-members.js'
import { compareMinors, parseVersion } from '../../cluster/version.js'
import { advisedRun } from '../../failure.js'
import { type FindingCause, type HealthFinding, memberCause } from '../finding.js'
import type { MetricsAnswers } from '../metrics-port.js'
import {
  clusterErrors,
  clusterRule,
  unavailableIfNoneAnswers,
  unavailableWithoutRoot,
  UNAVAILABLE_AT_METRICS_PORT,
  uncheckedPart,
  type UncheckedPart,
} from '../rule.js'
import { unavailable, readingOf } from '../reading.js'
import { endpointStatuses } from '../state.js'
import { describeEndpoint, responderIds } from '../verdict.js'
import { majorityClusterId } from './agreement.js'

export const MEMBERSHIP = clusterRule({
  kind: 'members',
  title: 'The members are the expected voters',
  titleBySource: { endpoints: 'Every listed member is a voter that has started' },
  subject: 'the member list',
  reading: (input) => {
    const list = input.answers?.members
    if (!list?.ok)
      return (
        unavailableIfNoneAnswers(input) ??
        (input.metricsAnswers ? readingOf(input) : unavailable('no member returns it'))
      )
    // The list of a stray member would blame all the others. The gates of a rollout pass no ID with theirs.
    const { clusterId } = list.value
    const isFromStray = clusterId !== '' && (majorityClusterId(input) ?? clusterId) !== clusterId
    return isFromStray ? unavailable('it came from a member of another cluster') : readingOf(input)
  },
  evaluate: ({ answers, metricsAnswers = [], expected, members }) => {
    // A learner has a status, but rejects linearizable reads (etcd server/etcdserver/api/v3rpc/util.go).
    const learners = members.filter(({ health }) => health.isLearner).map(({ name }) => name)
    const errors = clusterErrors(
      'members',
      answers ? membershipProblems(answers, expected.members) : membershipProblemsFromMetrics(metricsAnswers),
      {
        next: 'if hosts lists the right members, the plan operation shows how a deploy repairs the member list',
        nextRun: advisedRun('plan'),
      },
    )
    return learners.length === 0
      ? errors
      : errors.map((error) => ({
          ...error,
          rootCauseOf: { kinds: ['down', 'failed-requests'], members: learners },
        }))
  },
  uncheckedParts: ({ metricsAnswers }) => (metricsAnswers ? uncheckedAtMetricsPorts(metricsAnswers) : []),
})

/**
 * Before 3.6, `etcd_server_is_learner` is set only when the process itself applies the membership change, so
 * it is 0 after a restart from a raft snapshot (etcd server/etcdserver/server.go).
 */
const mayHideLearner = ({ report }: MetricsAnswers): boolean =>
  report.ok &&
  !report.value.isLeader &&
  !report.value.isLearner &&
  (parseVersion(report.value.version) === undefined || compareMinors(report.value.version, '3.6.0') < 0)

const uncheckedAtMetricsPorts = (answers: readonly MetricsAnswers[]): readonly UncheckedPart[] =>
  [
    'the member list, and so a member that is down and is not in hosts',
    ...(answers.some(mayHideLearner) ? ['whether a member is a learner, before etcd 3.6'] : []),
  ].map((subject) => uncheckedPart({ kind: 'members', subject }, UNAVAILABLE_AT_METRICS_PORT))

const RAFT = { kind: 'raft', subject: 'whether raft uses the listed members' } as const

/** Only a current mismatch is an error. It may also be the reason why another member is down. */
export const RAFT_MEMBERS = clusterRule({
  ...RAFT,
  title: 'Raft uses the listed members',
  reading: ({ raftMismatches, from }) => {
    if (raftMismatches) return readingOf(raftMismatches)
    // A check as root on the hosts could read raft's members, so this run has not requested them.
    return from === 'hosts' ? undefined : unavailableWithoutRoot(from)
  },
  evaluate: (mismatches) =>
    mismatches.flatMap(({ member, works: agreesWithList, says: description }): HealthFinding | [] => {
      const finding = { kind: 'raft', members: [member], ...memberCause(member, description) } as const
      if (agreesWithList === 'no') return { ...finding, severity: 'error', ...OUTDATED_LIST_STEP }
      const next = 'to prevent that, run deploy before you restart it, and complete any paused upgrade'
      return agreesWithList === 'until-restart'
        ? { ...finding, severity: 'warning', next, nextRun: advisedRun('deploy') }
        : []
    }),
  uncheckedParts: (_, { membersWithUnreadRaft: names = [] }) => {
    const reason = `the raft snapshot of ${names.join(', ')} could not be read`
    return names.length === 0 ? [] : [uncheckedPart(RAFT, unavailable(reason))]
  },
})

type ExpectedMembers = NonNullable<Expectations['members']>

/**
 * Returns a sentence for each problem in the member list, if the list was read. Every member must be a voter
 * that has started. With `expected`, the names and peer URLs must match exactly, and each member must answer
 * at its own endpoint.
 */
const membershipProblems = (
  answers: ClusterAnswers,
  expected: ExpectedMembers | undefined,
): (string | FindingCause)[] => {
  if (!answers.members.ok) return []
  const listed = answers.members.value.members
  return [
    ...(expected ? expectedMemberProblems(listed, expected) : []),
    ...listed.flatMap((member) => memberStateProblems(member, answers)),
    ...(expected ? wrongEndpointProblems(answers, listed, expected) : []),
  ]
}

/**
 * Returns a note for each voter that answered at none of the endpoints. That is not a failure: the user
 * chooses the endpoints, and may check a cluster through a load balancer.
 */
export const membershipNotes = (answers: ClusterAnswers): string[] => {
  if (!answers.members.ok) return []
  const checked = new Set(answers.endpoints.map((endpoint) => responderIds(endpoint)?.memberId))
  return answers.members.value.members
    .filter((member) => isStarted(member) && !member.isLearner && !checked.has(member.id))
    .filter(
      ({ clientUrls }) =>
        !answers.endpoints.some((one) => !responderIds(one) && clientUrls.includes(one.endpoint)),
    )
    .map((member) => `${describeListedMember(member)} is not covered by any of the checked endpoints`)
}

const expectedMemberProblems = (listed: readonly MemberListed[], expected: ExpectedMembers): string[] => {
  const found = expected.map((wanted) => ({ wanted, member: findExpected(listed, wanted) }))
  const known = new Set(found.map(({ member }) => member?.id))
  const others = listed.filter(({ id }) => !known.has(id))
  return [
    ...found.flatMap(({ wanted: { name, peerUrl }, member }) => {
      if (!member) return [`member ${name} (${peerUrl}) is not in the member list`]
      if (!hasPeerUrl(member, peerUrl)) {
        return [`member ${name} has the peer URL ${member.peerUrls.join(', ')}, expected ${peerUrl}`]
      }
      const renamed = isStarted(member) && member.name !== name
      return renamed ? [`the member at ${peerUrl} is named ${member.name}, expected ${name}`] : []
    }),
    ...others.map((member) => `${describeListedMember(member)} is in the member list but not expected`),
  ]
}

/**
 * Finds an expected member in the list, by peer URL and then by name. An unstarted member has no name, and a
 * restart can change a name.
 */
const findExpected = (
  listed: readonly MemberListed[],
  { name, peerUrl }: ExpectedMembers[number],
): MemberListed | undefined =>
  listed.find((member) => hasPeerUrl(member, peerUrl)) ?? listed.find((member) => member.name === name)

const memberStateProblems = (member: MemberListed, answers: ClusterAnswers): string[] => {
  if (!isStarted(member)) {
    const serves = endpointStatuses(answers).some(({ status }) => status.memberId === member.id)
    return [
      serves
        ? `${describeListedMember(member)} serves, but etcd 3.6 does not know its name, because 3.5 left the member list in its database incomplete: run the deploy operation, which completes it`
        : `${describeListedMember(member)} was added but has never started`,
    ]
  }
  if (member.isLearner) return [`${describeListedMember(member)} is a learner, not a voter`]
  return member.clientUrls.length === 0 ? [`${describeListedMember(member)} advertises no client URL`] : []
}

/** The wrong member can answer at an endpoint after an address was reassigned. */
const wrongEndpointProblems = (
  answers: ClusterAnswers,
  listed: readonly MemberListed[],
  expected: ExpectedMembers,
): FindingCause[] =>
  endpointStatuses(answers).flatMap(({ from, status }) => {
    const wanted = expected.find(({ name }) => name === from.name)
    const expectedEntry = wanted && findExpected(listed, wanted)
    if (!expectedEntry || expectedEntry.id === status.memberId) return []
    const actual = listed.find(({ id }) => id === status.memberId)
    const who = actual
      ? describeListedMember(actual)
      : `member ${status.memberId}, which is not in the member list`
    return [memberCause(describeEndpoint(from), `is answered by ${who}`)]
  })

/** A member has no name in the list until its first start. */
const isStarted = ({ name }: MemberListed): boolean => name !== ''

const describeListedMember = ({ name, id, peerUrls }: MemberListed): string =>
  name === '' ? `the member ${id} at ${peerUrls.join(', ')}` : `member ${name} (${id})`

const membershipProblemsFromMetrics = (members: readonly MetricsAnswers[]): readonly string[] => {
  const reports = members.flatMap(({ name, report }) => (report.ok ? { name, ...report.value } : []))
  const nameOf = (id: string): string | undefined => reports.find(({ memberId }) => memberId === id)?.name
  // If a member does not answer, its ID is unknown and would be mistaken for an unexpected member.
  const peers = reports.length === members.length ? reports.flatMap((one) => one.peers) : []
  return [
    ...reports.flatMap(({ name, isLearner }) =>
      isLearner ? `member ${name} is a learner, not a voter` : [],
    ),
    ...reports.flatMap(({ name, memberId }) =>
      nameOf(memberId) === name ? [] : `${nameOf(memberId)} and ${name} are the same member, ${memberId}`,
    ),
    ...[...new Set(peers)].flatMap((id) =>
      nameOf(id) === undefined ? `the member ${id} is connected to the others, but is not in hosts` : [],
    ),
  ]
}
