import {
  type ClusterAnswers,
  type EndpointAnswers,
  type Expectations,
  type StatusEntry,
  type MemberListed,
  type AlarmEntry,
  type Answer,
  type HealthEntry,
  type MemberListReply,
  authenticationRefusal,
  isLockedOut,
} from '../cluster/answers.js'
import { describeDivergence, DIVERGED, type Divergence } from '../cluster/divergence.js'
import { hasPeerUrl } from '../cluster/member.js'
import type { AtOdds } from '../cluster/raft-members.js'
import { lowestVersion, minorIfBelow } from '../cluster/version.js'
import { isUnasked } from './metrics-port.js'
import {
  describeEndpoint,
  checkAgreement,
  alarmProblems,
  latencyProblems,
  problemKindOfError,
  type EndpointHealth,
  type HealthProblem,
  type HealthVerdict,
  problemsOfKind,
  type Unchecked,
  whoAnswered,
} from './verdict.js'

type ExpectedMembers = NonNullable<Expectations['members']>

/**
 * Returns a sentence for each problem of the member list; none if the list is unread. All must be started
 * voters. With `expected`, names and peer URLs must match it exactly, and each must answer at its own
 * endpoint.
 */
export const membershipProblems = (
  answers: ClusterAnswers,
  expected: ExpectedMembers | undefined,
): string[] => {
  if (!answers.members.ok) return []
  const listed = answers.members.value.members
  return [
    ...(expected ? expectedMemberProblems(listed, expected) : []),
    ...listed.flatMap((member) => memberStateProblems(member, answers)),
    ...(expected ? misplacedProblems(answers, listed, expected) : []),
  ]
}

/**
 * Returns a note for each voter that answered at none of the endpoints. That is not a failure: the user
 * chooses the endpoints, and may check a cluster through a load balancer.
 */
export const membershipNotes = (answers: ClusterAnswers): string[] => {
  if (!answers.members.ok) return []
  const checked = new Set(answers.endpoints.map((endpoint) => whoAnswered(endpoint)?.memberId))
  return answers.members.value.members
    .filter((member) => isStarted(member) && !member.isLearner && !checked.has(member.id))
    .map((member) => `${describeListedMember(member)} is not covered by any of the checked endpoints`)
}

/** Returns a sentence for each member that is missing, unexpected, or has another name or peer URL. */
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

/** Returns a sentence if a listed member has no name, is a learner, or advertises no client URL. */
const memberStateProblems = (member: MemberListed, answers: ClusterAnswers): string[] => {
  if (!isStarted(member)) {
    const serves = endpointStatuses(answers).some(({ status }) => status.memberId === member.id)
    return [
      serves
        ? `${describeListedMember(member)} serves, but etcd 3.6 does not know its name, because 3.5 left the member list in its database incomplete: run operation deploy, which completes it`
        : `${describeListedMember(member)} was added but has never started`,
    ]
  }
  if (member.isLearner) return [`${describeListedMember(member)} is a learner, not a voter`]
  return member.clientUrls.length === 0 ? [`${describeListedMember(member)} advertises no client URL`] : []
}

/**
 * Returns a sentence for each endpoint at which the wrong member answers, as after an address was reassigned.
 */
const misplacedProblems = (
  answers: ClusterAnswers,
  listed: readonly MemberListed[],
  expected: ExpectedMembers,
): string[] =>
  endpointStatuses(answers).flatMap(({ from, status }) => {
    const wanted = expected.find(({ name }) => name === from.name)
    const right = wanted && findExpected(listed, wanted)
    if (!right || right.id === status.memberId) return []
    const actual = listed.find(({ id }) => id === status.memberId)
    const who = actual
      ? describeListedMember(actual)
      : `member ${status.memberId}, which is not in the member list`
    return [`${describeEndpoint(from)} is answered by ${who}`]
  })

/** Returns the endpoints that returned a status, each with that status. */
const endpointStatuses = (answers: ClusterAnswers): { from: EndpointAnswers; status: StatusEntry }[] =>
  answers.endpoints.flatMap((from) => (from.status.ok ? [{ from, status: from.status.value }] : []))

/** Checks whether a member has ever started. Until then it has no name in the list. */
const isStarted = ({ name }: MemberListed): boolean => name !== ''

/** Names a listed member for messages, by its peer URLs if it has no name. */
const describeListedMember = ({ name, id, peerUrls }: MemberListed): string =>
  name === '' ? `the member ${id} at ${peerUrls.join(', ')}` : `member ${name} (${id})`

/**
 * Judges a cluster's health from raw answers. Every endpoint must be healthy, and all must agree on leader,
 * cluster ID and raft term. The members must be the expected ones, and started voters. There must be no
 * alarm, and every limit must hold.
 *
 * Alarms are judged here for all versions, because `endpoint health` checks them only since 3.5.0
 * (etcdctl/ctlv3/command/ep_command.go).
 */
export const judgeClusterHealth = (answers: ClusterAnswers, expected: Expectations): HealthVerdict => {
  const listed = answers.members.ok ? answers.members.value.members : []
  const alarms = answers.alarms.ok ? answers.alarms.value : []
  const endpoints = answers.endpoints.map((endpoint) => endpointVerdict(endpoint, listed, alarms))
  const agreement = checkAgreement(answers, expected.clusterId)
  const problems = [
    ...answers.endpoints.flatMap((endpoint) => answerProblems(endpoint, alarms)),
    ...agreement.problems,
    ...problemsOfKind('members', membershipProblems(answers, expected.members)),
    ...problemsOfKind('alarm', alarmProblems(answers, listed)),
    ...unreadProblems(answers),
    ...problemsOfKind('latency', latencyProblems(endpoints, expected.maxLatencyMs)),
  ]
  const notes = expected.members ? [] : membershipNotes(answers)
  const unchecked = uncheckedWithoutStatus(answers)
  const downgradeTo = answers.endpoints
    .map(({ status }) => (status.ok ? status.value.downgradeTo : undefined))
    .find((version) => version !== undefined)
  const [heldAt] = endpointStatuses(answers).flatMap(
    ({ status }) => minorIfBelow(status.storageVersion, status.version) ?? [],
  )
  return {
    healthy: problems.length === 0 && endpoints.length > 0 && endpoints.every(({ healthy }) => healthy),
    endpoints,
    problems:
      endpoints.length > 0 ? problems : problemsOfKind('endpoints', ['there is no endpoint to check']),
    ...(notes.length > 0 ? { notes } : {}),
    ...(unchecked.length > 0 ? { unchecked } : {}),
    clusterId: agreement.clusterId,
    leader: agreement.leader,
    version: lowestVersion(endpoints.map(({ version }) => version).filter((version) => version !== '')),
    members: listed,
    ...(alarms.length > 0 ? { alarms } : {}),
    ...(downgradeTo === undefined ? {} : { downgradeTo }),
    ...(heldAt && { heldAt }),
  }
}

/** Lists what is not known because etcd denied the status of endpoints; nothing if it denied none. */
const uncheckedWithoutStatus = ({ endpoints }: ClusterAnswers): readonly Unchecked[] => {
  const denied = endpoints.filter(({ identity }) => identity !== undefined)
  if (denied.length === 0) return []
  const whose = denied.length === endpoints.length ? 'the members' : denied.map(describeEndpoint).join(', ')
  return [
    {
      kind: 'status',
      text: `the version and the database size of ${whose}: etcd denies their status to a user without the role root`,
    },
    { kind: 'leader', text: `whether ${whose} agree on the leader and the raft term` },
    { kind: 'data', text: `whether ${whose} hold the same data` },
  ]
}

/**
 * Adds the result of comparing the members' data to a verdict. A divergence makes it unhealthy and becomes
 * its first problem. An `unknown` result only adds a note or, if etcd denied the hashes, an unchecked item.
 */
export const withDataComparison = (
  verdict: HealthVerdict,
  { divergence, unknown }: { readonly divergence?: Divergence; readonly unknown?: string },
): HealthVerdict => {
  if (divergence !== undefined) {
    const problem = { kind: 'data' as const, text: `${DIVERGED}: ${describeDivergence(divergence)}` }
    return { ...verdict, healthy: false, problems: [problem, ...verdict.problems], divergence }
  }
  if (unknown === undefined) return verdict
  if (authenticationRefusal(unknown) !== undefined) {
    const text = `whether the members hold the same data: etcd denies their hashes to a user without the role root`
    const others = (verdict.unchecked ?? []).filter(({ kind }) => kind !== 'data')
    return { ...verdict, unchecked: [...others, { kind: 'data', text }] }
  }
  const note = `it is not known whether all members hold the same data (${unknown})`
  return { ...verdict, notes: [...(verdict.notes ?? []), note] }
}

/** Adds to a verdict the checks that the run has left out before it. */
export const withChecksLeftOut = (verdict: HealthVerdict, texts: readonly string[] = []): HealthVerdict => {
  const more = texts.map((text): Unchecked => ({ kind: 'during-run', text }))
  return more.length === 0 ? verdict : { ...verdict, unchecked: [...(verdict.unchecked ?? []), ...more] }
}

/**
 * Adds to a verdict the members whose raft disagrees with the member list. Only a mismatch that exists now
 * makes it unhealthy, and becomes its first problem, as it may be why another member is down.
 */
export const withRaftMismatches = (verdict: HealthVerdict, atOdds: readonly AtOdds[]): HealthVerdict => {
  if (atOdds.length === 0) return verdict
  const old = atOdds.filter(({ works }) => works === 'no')
  const problems = problemsOfKind(
    'raft',
    old.map(({ member, says }) => `${member} ${says}`),
  )
  return {
    ...verdict,
    healthy: verdict.healthy && old.length === 0,
    problems: [...problems, ...verdict.problems],
    atOdds,
  }
}

/** Returns a line for each endpoint, worded as in docs/setup/02-install_etcd.md of kubeasz. */
export const healthLines = (verdict: HealthVerdict): string[] =>
  verdict.endpoints.map(({ endpoint, healthy, took, error }) =>
    healthy
      ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
      : `${endpoint} ${isLockedOut(error) || isUnasked(error) ? 'cannot be judged' : 'is unhealthy: failed to commit proposal'}: ${error}`,
  )

/** Combines the health, status and alarms of one endpoint into its row of the verdict. */
const endpointVerdict = (
  answers: EndpointAnswers,
  listed: MemberListReply['members'],
  alarms: readonly AlarmEntry[],
): EndpointHealth => {
  const { endpoint, name, health, status } = answers
  const entry = health.ok ? health.value : undefined
  const facts = status.ok ? status.value : undefined
  const memberId = whoAnswered(answers)?.memberId ?? ''
  const error = healthError(health, alarms)
  return {
    endpoint,
    name: name || (listed.find(({ id }) => id === memberId)?.name ?? ''),
    memberId,
    healthy: error === '',
    took: entry?.took ?? '',
    tookMs: entry?.tookMs,
    isLeader: memberId !== '' && facts?.leader === memberId,
    isLearner: facts?.isLearner ?? false,
    version: facts?.version ?? '',
    dbSize: facts?.dbSize ?? 0,
    dbSizeQuota: facts?.dbSizeQuota,
    raftTerm: facts?.raftTerm ?? '',
    raftIndex: facts?.raftIndex ?? '',
    alarms: alarms
      .filter((alarm) => memberId !== '' && alarm.memberId === memberId)
      .map(({ alarm }) => alarm),
    error,
    down: error !== '' && !error.startsWith(ALARM_PREFIX) && !isLockedOut(error),
  }
}

/**
 * Returns why an endpoint is unhealthy, or an empty string. Any alarm makes every endpoint unhealthy, as in
 * etcdctl since 3.5.0.
 */
const healthError = (health: Answer<HealthEntry>, alarms: readonly AlarmEntry[]): string => {
  if (!health.ok) return health.reason || 'it did not answer'
  if (!health.value.healthy) return health.value.error || 'etcdctl gave no reason'
  if (alarms.length === 0) return ''
  return `${ALARM_PREFIX}(s): ${[...new Set(alarms.map(({ alarm }) => alarm))].join(' ')}`
}

/**
 * Returns at most one problem for an endpoint: it is unhealthy, or else its status is missing and nothing
 * stands in for it. Alarms are reported separately.
 */
const answerProblems = (
  answers: EndpointAnswers,
  alarms: readonly AlarmEntry[],
): readonly HealthProblem[] => {
  const { health } = answers
  const status = answers.identity ?? answers.status
  const name = describeEndpoint(answers)
  const ownError = healthError(health, [])
  if (ownError !== '') {
    const cause = health.ok && health.value.cause !== '' ? ` (${health.value.cause})` : ''
    const message = `${ownError}${cause}`
    return alarms.length > 0 && ownError.startsWith(ALARM_PREFIX)
      ? []
      : [
          {
            kind: problemKindOfError(message, 'down'),
            text: `${name} ${isLockedOut(message) ? 'refuses the login' : 'is unhealthy'}: ${message}`,
          },
        ]
  }
  return status.ok
    ? []
    : [
        {
          kind: problemKindOfError(status.reason, 'status'),
          text: `${name} did not return its status: ${status.reason}`,
        },
      ]
}

/** The start of etcdctl's error for an alarm (etcdctl/ctlv3/command/ep_command.go), which ours shares. */
const ALARM_PREFIX = 'Active Alarm'

/** Reports a member list or alarms that could not be read, unless no endpoint is healthy anyway. */
const unreadProblems = ({ endpoints, members, alarms }: ClusterAnswers): readonly HealthProblem[] => {
  if (!endpoints.some(({ health }) => health.ok && health.value.healthy)) return []
  const unread = (what: string, reason: string): HealthProblem => ({
    kind: problemKindOfError(reason, 'unread'),
    text: `${what} could not be read: ${reason}`,
  })
  return [
    ...(members.ok ? [] : [unread('the member list', members.reason)]),
    ...(alarms.ok ? [] : [unread('the alarms', alarms.reason)]),
  ]
}
