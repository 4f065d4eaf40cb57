import type {
  ClusterAnswers,
  EndpointAnswers,
  Expectations,
  StatusEntry,
  MemberListed,
  AlarmEntry,
  Answer,
  HealthEntry,
  MemberListReply,
} from './answers.js'
import { describeDivergence, DIVERGED, type Divergence } from './divergence.js'
import {
  describeEndpoint,
  agreementOf,
  alarmProblems,
  latencyProblems,
  kindOfAnswer,
  type EndpointHealth,
  type HealthProblem,
  type HealthVerdict,
  problemsOf,
} from './health.js'
import type { AtOdds } from './raft-members.js'
import { lowestVersion } from './version.js'

type ExpectedMembers = NonNullable<Expectations['members']>

/**
 * Are the members what they have to be? Each one started and a voter; where it is known who is expected: exactly those,
 * under their names and peer URLs, each behind its own endpoint.
 */
export const membershipProblems = (
  answers: ClusterAnswers,
  expected: ExpectedMembers | undefined,
): string[] => {
  if (!answers.members.ok) return []
  const listed = answers.members.value.members
  return [
    ...(expected ? expectedProblems(listed, expected) : []),
    ...listed.flatMap((member) => stateProblems(member, answers)),
    ...(expected ? misplacedProblems(answers, listed, expected) : []),
  ]
}

/**
 * Where only endpoints are given, a voter behind none of them is worth a word but no failure: whoever lists endpoints
 * decides which ones are checked, and a cluster may well be watched through a load balancer.
 */
export const membershipNotes = (answers: ClusterAnswers): string[] => {
  if (!answers.members.ok) return []
  const checked = new Set(statusesOf(answers).map(({ status }) => status.memberId))
  return answers.members.value.members
    .filter((member) => isStarted(member) && !member.isLearner && !checked.has(member.id))
    .map((member) => `${describeMember(member)} is not covered by any of the checked endpoints`)
}

const expectedProblems = (listed: readonly MemberListed[], expected: ExpectedMembers): string[] => {
  const found = expected.map((wanted) => ({ wanted, member: findExpected(listed, wanted) }))
  const known = new Set(found.map(({ member }) => member?.id))
  const others = listed.filter(({ id }) => !known.has(id))
  return [
    ...found.flatMap(({ wanted: { name, peerUrl }, member }) => {
      if (!member) return [`member ${name} (${peerUrl}) is not in the member list`]
      if (!servesAt(member, peerUrl)) {
        return [`member ${name} has the peer URL ${member.peerUrls.join(', ')}, expected ${peerUrl}`]
      }
      const renamed = isStarted(member) && member.name !== name
      return renamed ? [`the member at ${peerUrl} is named ${member.name}, expected ${name}`] : []
    }),
    ...others.map((member) => `${describeMember(member)} is in the member list but not expected`),
  ]
}

/** By peer URL first: an unstarted member has no name, and a restart can change a name. */
const findExpected = (
  listed: readonly MemberListed[],
  { name, peerUrl }: ExpectedMembers[number],
): MemberListed | undefined =>
  listed.find((member) => servesAt(member, peerUrl)) ?? listed.find((member) => member.name === name)

const servesAt = ({ peerUrls }: MemberListed, url: string): boolean =>
  peerUrls.some((peer) => sameUrl(peer, url))

const stateProblems = (member: MemberListed, answers: ClusterAnswers): string[] => {
  if (!isStarted(member)) {
    const serves = statusesOf(answers).some(({ status }) => status.memberId === member.id)
    return [
      serves
        ? `${describeMember(member)} serves, but etcd 3.6 does not know its name, because 3.5 left the member list in its database incomplete: run operation deploy, which completes it`
        : `${describeMember(member)} was added but has never started`,
    ]
  }
  if (member.isLearner) return [`${describeMember(member)} is a learner, not a voter`]
  return member.clientUrls.length === 0 ? [`${describeMember(member)} advertises no client URL`] : []
}

/** An address that was given to another machine answers, and answers well, for the wrong member. */
const misplacedProblems = (
  answers: ClusterAnswers,
  listed: readonly MemberListed[],
  expected: ExpectedMembers,
): string[] =>
  statusesOf(answers).flatMap(({ from, status }) => {
    const wanted = expected.find(({ name }) => name === from.name)
    const right = wanted && findExpected(listed, wanted)
    if (!right || right.id === status.memberId) return []
    const actual = listed.find(({ id }) => id === status.memberId)
    const who = actual ? describeMember(actual) : `member ${status.memberId}, which is not in the member list`
    return [`${describeEndpoint(from)} is answered by ${who}`]
  })

const statusesOf = (answers: ClusterAnswers): { from: EndpointAnswers; status: StatusEntry }[] =>
  answers.endpoints.flatMap((from) => (from.status.ok ? [{ from, status: from.status.value }] : []))

const isStarted = ({ name }: MemberListed): boolean => name !== ''

const describeMember = ({ name, id, peerUrls }: MemberListed): string =>
  name === '' ? `the member ${id} at ${peerUrls.join(', ')}` : `member ${name} (${id})`

/** IPv6 addresses have several spellings, and host names do not care for case. */
const sameUrl = (a: string, b: string): boolean => canonical(a) === canonical(b)

const canonical = (url: string): string => (URL.canParse(url) ? new URL(url).href : url)

/**
 * The verdict over a cluster, from raw answers. Healthy only when every endpoint is healthy, all agree on one leader,
 * one cluster id and one raft term, the members are the expected ones (each started, none a learner), there is no alarm
 * and every limit holds. Alarms are judged here for all versions alike: `endpoint health` looks at them since 3.5.0 only
 * (etcdctl/ctlv3/command/ep_command.go).
 */
export const judge = (answers: ClusterAnswers, expected: Expectations): HealthVerdict => {
  const listed = answers.members.ok ? answers.members.value.members : []
  const alarms = answers.alarms.ok ? answers.alarms.value : []
  const endpoints = answers.endpoints.map((endpoint) => endpointHealth(endpoint, listed, alarms))
  const agreement = agreementOf(answers, expected.clusterId)
  const problems = [
    ...answers.endpoints.flatMap((endpoint) => answerProblems(endpoint, alarms)),
    ...agreement.problems,
    ...problemsOf('members', membershipProblems(answers, expected.members)),
    ...problemsOf('alarm', alarmProblems(answers, listed)),
    ...unreadProblems(answers),
    ...problemsOf('latency', latencyProblems(endpoints, expected.maxLatencyMs)),
  ]
  const notes = expected.members ? [] : membershipNotes(answers)
  const downgradeTo = answers.endpoints
    .map(({ status }) => (status.ok ? status.value.downgradeTo : undefined))
    .find((version) => version !== undefined)
  return {
    healthy: problems.length === 0 && endpoints.length > 0 && endpoints.every(({ healthy }) => healthy),
    endpoints,
    problems: endpoints.length > 0 ? problems : problemsOf('endpoints', ['there is no endpoint to check']),
    ...(notes.length > 0 ? { notes } : {}),
    clusterId: agreement.clusterId,
    leader: agreement.leader,
    version: lowestVersion(endpoints.map(({ version }) => version).filter((version) => version !== '')),
    members: listed,
    ...(alarms.length > 0 ? { alarms } : {}),
    ...(downgradeTo === undefined ? {} : { downgradeTo }),
  }
}

/** The verdict with what comparing the members' data came to: where they differ, nothing else matters as much. */
export const withData = (
  verdict: HealthVerdict,
  { divergence, unknown }: { readonly divergence?: Divergence; readonly unknown?: string },
): HealthVerdict => {
  if (divergence !== undefined) {
    const problem = { kind: 'data' as const, text: `${DIVERGED}: ${describeDivergence(divergence)}` }
    return { ...verdict, healthy: false, problems: [problem, ...verdict.problems], divergence }
  }
  if (unknown === undefined) return verdict
  const note = `it is not known whether all members hold the same data (${unknown})`
  return { ...verdict, notes: [...(verdict.notes ?? []), note] }
}

/** The verdict with what the members' hosts tell of their raft: one that works with old members may be why another one is unhealthy, and comes first. */
export const withRaft = (verdict: HealthVerdict, atOdds: readonly AtOdds[]): HealthVerdict => {
  if (atOdds.length === 0) return verdict
  const old = atOdds.filter(({ works }) => works === 'no')
  const problems = problemsOf(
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

/** The document's own lines, one an endpoint (docs/setup/02-install_etcd.md of kubeasz). */
export const healthLines = (verdict: HealthVerdict): string[] =>
  verdict.endpoints.map(({ endpoint, healthy, took, error }) =>
    healthy
      ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
      : `${endpoint} is unhealthy: failed to commit proposal: ${error}`,
  )

const endpointHealth = (
  { endpoint, name, health, status }: EndpointAnswers,
  listed: MemberListReply['members'],
  alarms: readonly AlarmEntry[],
): EndpointHealth => {
  const entry = health.ok ? health.value : undefined
  const facts = status.ok ? status.value : undefined
  const memberId = facts?.memberId ?? ''
  const error = errorOf(health, alarms)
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
    down: error !== '' && !error.startsWith(ALARMED),
  }
}

/** Empty where healthy. An alarm anywhere makes every endpoint unhealthy, as etcdctl has done since 3.5.0. */
const errorOf = (health: Answer<HealthEntry>, alarms: readonly AlarmEntry[]): string => {
  if (!health.ok) return health.reason || 'it did not answer'
  if (!health.value.healthy) return health.value.error || 'etcdctl gave no reason'
  if (alarms.length === 0) return ''
  return `${ALARMED}(s): ${[...new Set(alarms.map(({ alarm }) => alarm))].join(' ')}`
}

/** One sentence an endpoint: a status that could not be read is no news where the endpoint is unhealthy anyway. */
const answerProblems = (
  answers: EndpointAnswers,
  alarms: readonly AlarmEntry[],
): readonly HealthProblem[] => {
  const { health, status } = answers
  const name = describeEndpoint(answers)
  const own = errorOf(health, [])
  if (own !== '') {
    const cause = health.ok && health.value.cause !== '' ? ` (${health.value.cause})` : ''
    const said = `${own}${cause}`
    return alarms.length > 0 && own.startsWith(ALARMED)
      ? []
      : [{ kind: kindOfAnswer(said, 'down'), text: `${name} is unhealthy: ${said}` }]
  }
  return status.ok
    ? []
    : [
        {
          kind: kindOfAnswer(status.reason, 'status'),
          text: `${name} did not return its status: ${status.reason}`,
        },
      ]
}

/** In etcdctl's words, where it looks at alarms itself (etcdctl/ctlv3/command/ep_command.go), and in ours. */
const ALARMED = 'Active Alarm'

/** Lists that could not be read, unless that only repeats that no endpoint works. */
const unreadProblems = ({ endpoints, members, alarms }: ClusterAnswers): readonly HealthProblem[] => {
  if (!endpoints.some(({ health }) => health.ok && health.value.healthy)) return []
  const unread = (what: string, reason: string): HealthProblem => ({
    kind: kindOfAnswer(reason, 'unread'),
    text: `${what} could not be read: ${reason}`,
  })
  return [
    ...(members.ok ? [] : [unread('the member list', members.reason)]),
    ...(alarms.ok ? [] : [unread('the alarms', alarms.reason)]),
  ]
}

/** Which missing links the restart of a member is to mend: those that it opens itself, or those to it as well, as it listens somewhere else until then. */
export type MendsLinks = 'own' | 'all'

/** What a member tells of its connections to others. */
export interface PeersTold {
  readonly name: string
  /** Lower-case hex; empty where it is not known. */
  readonly memberId: string
  /** Ids of members to which it has a live connection of its own; undefined where it does not tell. */
  readonly peers: readonly string[] | undefined
}

/** Members that have no live connection of their own to others, by those that tell. */
export const deadLinks = (
  told: readonly PeersTold[],
): readonly { readonly from: string; readonly to: readonly string[] }[] =>
  told.flatMap(({ name, peers }) => {
    const to = told
      .filter(
        (other) => other.name !== name && other.memberId !== '' && peers?.includes(other.memberId) === false,
      )
      .map((other) => other.name)
    return to.length === 0 ? [] : [{ from: name, to }]
  })
