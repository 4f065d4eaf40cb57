/**
 * The rules that every endpoint serves requests, and that the member list and alarms can be read. A check has
 * either `answers`, from etcdctl at the client ports, or `metricsAnswers`, from the metrics ports of a login
 * without root. The finding kind `status` means that a member may be up, but its state could not be read.
 */
import {
  type ClusterAnswers,
  type EndpointAnswers,
  type AlarmEntry,
  authenticationRefusal,
  DEADLINE_EXCEEDED,
  isLockedOut,
  ALARM_LIST_ERROR,
  stepOnAuthenticationError,
} from '../../cluster/status/answers.js'
import type { Cause } from '../../failure.js'
import { downMembersAdvice, tlsAdvice, SLOW_LOGIN, slownessAdvice, SLOW_LOGIN_STEP } from '../advice.js'
import { type HealthFinding, type HealthStep, memberCause } from '../finding.js'
import type { HealthKind } from '../kind.js'
import {
  mustInaccessibleBeDown,
  isPortInaccessible,
  type MetricsAnswers,
  NO_FORWARDING,
  NO_SESSION,
} from '../metrics-port.js'
import { clusterErrors, clusterRule, type RuleInput } from '../rule.js'
import { readingOf } from '../reading.js'
import { ALARM_PREFIX, healthError, describeStatusDenied } from '../state.js'
import { describeEndpoint, type EndpointHealth, type HealthProblem, type Unchecked } from '../verdict.js'

export const SERVING = clusterRule({
  kind: 'down',
  title: 'Every endpoint is healthy',
  titleBySource: { metrics: 'Every member reports at its metrics port that it is healthy' },
  subject: 'the health of the endpoints',
  // A missing answer is what this rule reports.
  reading: ({ members }) => readingOf(members),
  evaluate: (members, input) => {
    const { answers, metricsAnswers, state } = input
    if (members.length === 0)
      return clusterErrors('endpoints', ['there is no endpoint to check'], { next: 'set hosts or endpoints' })
    return members.flatMap(({ name, health }, index) =>
      (answers
        ? answerProblems(answers.endpoints[index]!, state.alarms ?? [], failsTlsEverywhere(answers))
        : metricsPortProblems(health, metricsAnswers![index]!, metricsAnswers!)
      ).map((problem) => withAdvice(problem, [name], input)),
    )
  },
  uncheckedParts: (_, { answers, metricsAnswers }) => [
    ...(metricsAnswers ? uncheckedAtMetricsPorts(metricsAnswers) : []),
    ...describeStatusDenied(answers).map((names) => ({
      kind: 'status',
      text: `the version and the database size of ${names}: etcd denies their status to a user without the role root`,
    })),
  ],
})

export const READABLE = clusterRule({
  kind: 'unread',
  title: 'The member list and the alarms are readable',
  subject: 'the member list and the alarms',
  reading: ({ answers }) =>
    answers?.endpoints.some(({ health }) => health.ok && health.value.healthy)
      ? readingOf(answers)
      : undefined,
  evaluate: ({ members, alarms }, input) =>
    Object.entries({ 'the member list': members, 'the alarms': alarms }).flatMap(([what, answer]) => {
      if (answer.ok) return []
      const kind = problemKindOfError(answer.reason, 'unread', false)
      return withAdvice({ kind, text: `${what} could not be read: ${answer.reason}` }, [], input)
    }),
})

const withAdvice = (
  { text, ...problem }: HealthProblem,
  members: readonly string[],
  input: RuleInput,
): HealthFinding => ({
  ...problem,
  severity: 'error',
  members,
  cause: text,
  ...(stepOnAuthenticationError(text) ?? failedQueryAdvice({ ...problem, text }, input)),
})

const failedQueryAdvice = (problem: HealthProblem, { from, state }: RuleInput): HealthStep => {
  const context = {
    queriedFrom: from === 'endpoints' ? 'runner' : 'hosts',
    endpoints: state.endpoints,
  } as const
  if (problem.kind === 'tls') return { next: tlsAdvice(context) }
  if (problem.symptom === 'slow-login') return SLOW_LOGIN_STEP
  if (problem.kind === 'latency')
    return slownessAdvice((clause) => `check the load on the hosts, and the MTU between them; ${clause}`)
  if (problem.symptom === 'no-forwarding') return { next: 'let the login forward to the metrics port' }
  return problem.kind === 'down' || problem.symptom === 'host-unreachable'
    ? downMembersAdvice([{ ...problem, kind: 'down' }], context)
    : slownessAdvice((clause) => `check the load on the hosts, and run again; ${clause}`)
}

const endpointCause = (endpoint: Pick<EndpointHealth, 'name' | 'endpoint'>, predicate: string): Cause => {
  const { cause: text, subject } = memberCause(describeEndpoint(endpoint), predicate)
  return { text, subject }
}

const metricsPortProblems = (
  health: EndpointHealth,
  { report }: MetricsAnswers,
  all: readonly MetricsAnswers[],
): readonly HealthProblem[] => {
  if (!health.down) return []
  const predicate = isPortInaccessible(health.error) ? 'cannot be checked' : 'is unhealthy'
  const mayBeUp = [NO_SESSION, NO_FORWARDING].includes(health.error) && !mustInaccessibleBeDown(all)
  return [
    {
      kind: mayBeUp ? 'status' : 'down',
      ...endpointCause(health, `${predicate}: ${health.error}`),
      ...(health.error === NO_SESSION && { symptom: 'host-unreachable' }),
      ...(health.error === NO_FORWARDING && { symptom: 'no-forwarding' }),
      ...(report.ok && !report.value.hasLeader && { symptom: 'no-leader' }),
    },
  ]
}

const uncheckedAtMetricsPorts = (answers: readonly MetricsAnswers[]): readonly Unchecked[] => {
  const withoutCheck = answers
    .filter(({ report, check }) => report.ok && check === undefined)
    .map(({ name }) => name)
  const quorumText = `a read through ${withoutCheck.join(', ')}: before etcd 3.4.29 the metrics port only shows that there is a leader`
  return [
    ...(withoutCheck.length > 0 ? [{ kind: 'quorum', text: quorumText }] : []),
    { kind: 'client-port', text: 'whether clients can connect: the client port and its TLS' },
    { kind: 'writes', text: 'whether a write succeeds: the metrics port only serves a read' },
  ]
}

/**
 * Returns at most one problem for an endpoint: it is unhealthy, or it returned neither its status nor its
 * identity. Alarms are reported separately.
 */
const answerProblems = (
  answers: EndpointAnswers,
  alarms: readonly AlarmEntry[],
  countResetAsTls: boolean,
): readonly HealthProblem[] => {
  const { health } = answers
  const status = answers.listInsteadOfStatus ?? answers.status
  const endpointError = healthError(health, [])
  if (isLoginSlow(answers))
    return [
      { kind: 'down', ...endpointCause(answers, `${SLOW_LOGIN}: ${endpointError}`), symptom: 'slow-login' },
    ]
  // After its read, etcdctl lists the alarms, which goes through raft like a write.
  if (endpointError === ALARM_LIST_ERROR)
    return [
      {
        kind: 'latency',
        ...endpointCause(answers, `serves reads, but a write through it timed out: ${endpointError}`),
      },
    ]
  if (endpointError !== '') {
    const cause = health.ok && health.value.cause !== '' ? ` (${health.value.cause})` : ''
    const message = `${endpointError}${cause}`
    if (alarms.length > 0 && endpointError.startsWith(ALARM_PREFIX)) return []
    const predicate = isLockedOut(message) ? 'refuses the login' : 'is unhealthy'
    return [
      {
        kind: problemKindOfError(message, 'down', countResetAsTls),
        ...endpointCause(answers, `${predicate}: ${message}`),
        ...(health.ok && health.value.isHostUnreachable && { symptom: 'host-unreachable' }),
      },
    ]
  }
  if (status.ok) return []
  const isSlow = isStatusLoginSlow(status.reason)
  const reason = isSlow ? `${SLOW_LOGIN}, so it ` : ''
  return [
    {
      kind: problemKindOfError(status.reason, 'status', countResetAsTls),
      ...endpointCause(answers, `${reason}did not return its status: ${status.reason}`),
      ...(isSlow && { symptom: 'slow-login' }),
    },
  ]
}

/** A login also times out without a leader, which is then the cause to report. */
const isLoginSlow = ({ health, status }: EndpointAnswers): boolean => {
  if (!health.ok || health.value.error !== DEADLINE_EXCEEDED) return false
  const { failedAt, took } = health.value
  // etcdctl starts its clock after the login, so it reports no duration (`took`) if the login timed out.
  return status.ok ? status.value.leader !== '' && took === '' : failedAt === 'login'
}

/**
 * etcdctl prints the bare error if its first login times out. Before 3.6, a timeout of its second login
 * mentions getToken (client/v3/maintenance.go). The request's own error starts "Failed to get the status".
 */
const isStatusLoginSlow = (reason: string): boolean =>
  reason === DEADLINE_EXCEEDED ||
  (reason.includes('failed to getToken') && reason.includes(DEADLINE_EXCEEDED))

/** TLS errors of Go (crypto/tls, crypto/x509). */
const TLS_ERROR = /(?:tls|x509): /

/** The kernel's error when etcd aborts a handshake, but also when etcd crashes. */
const CONNECTION_RESET = 'connection reset by peer'

/** Checks for a TLS error at every endpoint, as a client certificate for the wrong cluster would cause. */
const failsTlsEverywhere = ({ endpoints }: ClusterAnswers): boolean =>
  endpoints
    .map(({ health }) => (health.ok ? `${health.value.error} ${health.value.cause}` : health.reason))
    .every((message) => problemKindOfError(message, 'down') === 'tls')

export const problemKindOfError = (
  message: string,
  otherwise: HealthKind,
  countResetAsTls = true,
): HealthKind => {
  if (authenticationRefusal(message) !== undefined) return 'authentication'
  return TLS_ERROR.test(message) || (countResetAsTls && message.includes(CONNECTION_RESET))
    ? 'tls'
    : otherwise
}
