import {
  type ClusterAnswers,
  type EndpointAnswers,
  type AlarmEntry,
  authenticationRefusal,
  DEADLINE_EXCEEDED,
  isLockedOut,
  NO_ALARM_LIST,
  stepOnAuthenticationError,
} from '../../cluster/status/answers.js'
import type { Cause } from '../../failure.js'
import { adviceOnDownMembers, adviceOnTls, SLOW_LOGIN, diagnoseSlowness, SLOW_LOGIN_STEP } from '../advice.js'
import { type HealthFinding, type HealthStep, memberCause } from '../finding.js'
import type { HealthKind } from '../kind.js'
import { areUnaskedDown, isUnasked, type MetricsAnswers, NO_FORWARDING, NO_SESSION } from '../metrics-port.js'
import { clusterErrors, clusterRule, type RuleInput } from '../rule.js'
import { knownSignal } from '../signal.js'
import { ALARM_PREFIX, healthError, withoutStatus } from '../state.js'
import { describeEndpoint, type EndpointHealth, type HealthProblem, type Unchecked } from '../verdict.js'

export const SERVING = clusterRule({
  kind: 'down',
  title: 'Every endpoint is healthy',
  narrowerTitles: { metrics: 'Every member reports at its metrics port that it is healthy' },
  subject: 'the health of the endpoints',
  // A missing answer is what this rule reports.
  signal: ({ members }) => knownSignal(members),
  evaluate: (members, input) => {
    const { answers, ports, state } = input
    if (members.length === 0)
      return clusterErrors('endpoints', ['there is no endpoint to check'], { next: 'set hosts or endpoints' })
    return members.flatMap(({ name, health }, index) =>
      (answers
        ? answerProblems(answers.endpoints[index]!, state.alarms ?? [], areAllRejected(answers))
        : selfCheckProblems(health, ports![index]!, ports!)
      ).map((problem) => withAdvice(problem, [name], input)),
    )
  },
  gaps: (_, { answers, ports }) => [
    ...(ports ? uncheckedAtMetricsPorts(ports) : []),
    ...withoutStatus(answers).map((whose) => ({
      kind: 'status',
      text: `the version and the database size of ${whose}: etcd denies their status to a user without the role root`,
    })),
  ],
})

export const READABLE = clusterRule({
  kind: 'unread',
  title: 'The member list and the alarms are readable',
  subject: 'the member list and the alarms',
  signal: ({ answers }) =>
    answers?.endpoints.some(({ health }) => health.ok && health.value.healthy)
      ? knownSignal(answers)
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
  ...(stepOnAuthenticationError(text) ?? adviceOnFailedQuery({ ...problem, text }, input)),
})

const adviceOnFailedQuery = (problem: HealthProblem, { from, state }: RuleInput): HealthStep => {
  const surroundings = {
    askedFrom: from === 'endpoints' ? 'runner' : 'hosts',
    endpoints: state.endpoints,
  } as const
  if (problem.kind === 'tls') return { next: adviceOnTls(surroundings) }
  if (problem.symptom === 'slow-login') return SLOW_LOGIN_STEP
  if (problem.kind === 'latency')
    return diagnoseSlowness((clause) => `check the load on the hosts, and the MTU between them; ${clause}`)
  if (problem.symptom === 'no-forwarding') return { next: 'let the login forward to the metrics port' }
  return problem.kind === 'down' || problem.symptom === 'host-unreachable'
    ? adviceOnDownMembers([{ ...problem, kind: 'down' }], surroundings)
    : diagnoseSlowness((clause) => `check the load on the hosts, and run again; ${clause}`)
}

const textAbout = (endpoint: Pick<EndpointHealth, 'name' | 'endpoint'>, predicate: string): Cause => {
  const { cause: text, subject } = memberCause(describeEndpoint(endpoint), predicate)
  return { text, subject }
}

const selfCheckProblems = (
  health: EndpointHealth,
  { report }: MetricsAnswers,
  all: readonly MetricsAnswers[],
): readonly HealthProblem[] => {
  if (!health.down) return []
  const state = isUnasked(health.error) ? 'cannot be checked' : 'is unhealthy'
  const mayBeUp = [NO_SESSION, NO_FORWARDING].includes(health.error) && !areUnaskedDown(all)
  return [
    {
      kind: mayBeUp ? 'status' : 'down',
      ...textAbout(health, `${state}: ${health.error}`),
      ...(health.error === NO_SESSION && { symptom: 'host-unreachable' }),
      ...(health.error === NO_FORWARDING && { symptom: 'no-forwarding' }),
      ...(report.ok && !report.value.hasLeader && { symptom: 'no-leader' }),
    },
  ]
}

const uncheckedAtMetricsPorts = (ports: readonly MetricsAnswers[]): readonly Unchecked[] => {
  const unread = ports.filter(({ report, check }) => report.ok && check === undefined).map(({ name }) => name)
  const quorum = `a read through ${unread.join(', ')}: before etcd 3.4.29 the metrics port only shows that there is a leader`
  return [
    ...(unread.length > 0 ? [{ kind: 'quorum', text: quorum }] : []),
    { kind: 'client-port', text: 'whether clients can connect: the client port and its TLS' },
    { kind: 'writes', text: 'whether a write succeeds: the metrics port only serves a read' },
  ]
}

/**
 * Returns at most one problem for an endpoint: it is unhealthy, or else its status is missing and nothing
 * stands in for it. Alarms are reported separately.
 */
const answerProblems = (
  answers: EndpointAnswers,
  alarms: readonly AlarmEntry[],
  isResetTls: boolean,
): readonly HealthProblem[] => {
  const { health } = answers
  const status = answers.identity ?? answers.status
  const ownError = healthError(health, [])
  if (isLoginSlow(answers))
    return [{ kind: 'down', ...textAbout(answers, `${SLOW_LOGIN}: ${ownError}`), symptom: 'slow-login' }]
  if (ownError === NO_ALARM_LIST)
    return [
      {
        kind: 'latency',
        ...textAbout(answers, `serves reads, but a write through it timed out: ${ownError}`),
      },
    ]
  if (ownError !== '') {
    const cause = health.ok && health.value.cause !== '' ? ` (${health.value.cause})` : ''
    const message = `${ownError}${cause}`
    return alarms.length > 0 && ownError.startsWith(ALARM_PREFIX)
      ? []
      : [
          {
            kind: problemKindOfError(message, 'down', isResetTls),
            ...textAbout(
              answers,
              `${isLockedOut(message) ? 'refuses the login' : 'is unhealthy'}: ${message}`,
            ),
            ...(health.ok && health.value.isHostUnreachable && { symptom: 'host-unreachable' }),
          },
        ]
  }
  if (status.ok) return []
  const isSlow = isStatusLoginSlow(status.reason)
  const reason = isSlow ? `${SLOW_LOGIN}, so it ` : ''
  return [
    {
      kind: problemKindOfError(status.reason, 'status', isResetTls),
      ...textAbout(answers, `${reason}did not return its status: ${status.reason}`),
      ...(isSlow && { symptom: 'slow-login' }),
    },
  ]
}

/** A login also times out without a leader, which is then the cause to report. */
const isLoginSlow = ({ health, status }: EndpointAnswers): boolean => {
  if (!health.ok || health.value.error !== DEADLINE_EXCEEDED) return false
  const { failedAt, took } = health.value
  return status.ok ? status.value.leader !== '' && took === '' : failedAt === 'login'
}

/**
 * etcdctl prints the bare error if its first login times out, and names getToken for the second one before
 * 3.6 (client/v3/maintenance.go). The error of the request itself begins with "Failed to get the status".
 */
const isStatusLoginSlow = (reason: string): boolean =>
  reason === DEADLINE_EXCEEDED ||
  (reason.includes('failed to getToken') && reason.includes(DEADLINE_EXCEEDED))

/** TLS errors of Go (crypto/tls, crypto/x509). */
const TLS_ERROR = /(?:tls|x509): /

/** The kernel's error when etcd aborts a handshake, but also when etcd crashes. */
const CONNECTION_RESET = 'connection reset by peer'

/** A client certificate that is wrong for the cluster fails at every endpoint. */
const areAllRejected = ({ endpoints }: ClusterAnswers): boolean =>
  endpoints.every(
    ({ health }) =>
      problemKindOfError(
        health.ok ? `${health.value.error} ${health.value.cause}` : health.reason,
        'down',
      ) === 'tls',
  )

export const problemKindOfError = (message: string, otherwise: HealthKind, isResetTls = true): HealthKind => {
  if (authenticationRefusal(message) !== undefined) return 'authentication'
  return TLS_ERROR.test(message) || (isResetTls && message.includes(CONNECTION_RESET)) ? 'tls' : otherwise
}
