/** Chooses the next step to advise after a failed health check. */

import { alarmAdvice, describeAlarm, alarmStep } from '../cluster/status/alarms.js'
import {
  type AlarmEntry,
  authenticationRefusal,
  isLockedOut,
  stepOnAuthenticationError,
} from '../cluster/status/answers.js'
import { DIVERGED_STEP } from '../cluster/status/divergence.js'
import { OUTDATED_LIST_STEP } from '../cluster/status/raft-members.js'
import { type NextStep, advisedRun, joinSteps } from '../failure.js'
import { type HealthStep, mergedSteps } from './finding.js'
import type { HealthKind } from './kind.js'
import { type HealthProblem, type HealthVerdict, type EndpointHealth, problemTexts } from './verdict.js'

export interface RaisedAlarm extends AlarmEntry {
  readonly by: string
}

/** Lists all alarms of a verdict, even those without a member or of a member that was not checked. */
export const raisedAlarms = ({ endpoints, members, alarms = [] }: HealthVerdict): readonly RaisedAlarm[] => {
  const ofEndpoints = endpoints.flatMap(({ name, endpoint, memberId, alarms: raised }) =>
    raised.map((alarm) => ({ by: name || endpoint, memberId, alarm })),
  )
  const others = alarms.filter(
    ({ memberId }) => memberId === '' || !endpoints.some((checked) => checked.memberId === memberId),
  )
  const raiserName = ({ memberId }: AlarmEntry): string =>
    memberId === '' ? 'the cluster' : members.find(({ id }) => id === memberId)?.name || memberId
  return [...ofEndpoints, ...others.map((entry) => ({ by: raiserName(entry), ...entry }))]
}

export interface AdviceContext {
  /** Where the queries ran: on the hosts with their own certificates, or on the runner with `client-cert`. */
  readonly queriedFrom: 'hosts' | 'runner'
}

export const firstDownEndpoint = ({ endpoints }: HealthVerdict): EndpointHealth | undefined =>
  endpoints.find(({ down }) => down)

const memberWithOutdatedRaft = ({ atOdds: raftMismatches }: HealthVerdict): string | undefined =>
  raftMismatches?.find(({ works: agreesWithList }) => agreesWithList === 'no')?.member

export const hasOutdatedRaftConfig = (verdict: HealthVerdict): boolean =>
  memberWithOutdatedRaft(verdict) !== undefined

/**
 * Returns the member to investigate first, if any. A member with an outdated raft configuration takes
 * precedence over a member that is down, because it may have caused that outage.
 */
export const memberToBlame = (verdict: HealthVerdict): string | undefined =>
  memberWithOutdatedRaft(verdict) ?? firstDownEndpoint(verdict)?.name

/**
 * Checks whether authentication errors prevent the health check. A healthy endpoint does not rule that out,
 * because some etcd releases answer the probe without a login.
 */
export const isBlockedByAuthentication = ({ endpoints, problems }: HealthVerdict): boolean =>
  endpoints.some(({ healthy }) => healthy)
    ? problems.length > 0 && problems.every(({ text }) => isLockedOut(text))
    : endpoints.some(({ error }) => isLockedOut(error))

/** Removes repeated authentication errors. All members share the same users, so they fail in the same way. */
export const distinctProblems = (problems: readonly HealthProblem[]): readonly HealthProblem[] => {
  const causes = problems.map(({ text }) => isLockedOut(text) && authenticationRefusal(text)?.cause)
  return problems.filter((_, index) => !causes[index] || causes.indexOf(causes[index]) === index)
}

/** The words after a member's name in the message about a login that timed out. */
export const SLOW_LOGIN = 'did not finish the login in time'

export const SLOW_LOGIN_ADVICE =
  'a login needs CPU time for the password hash, and a write by a quorum: check the load on that host and --bcrypt-cost, and run the diagnose operation; a client certificate instead of etcd-password needs no login'

export const SLOW_LOGIN_STEP: NextStep = { next: SLOW_LOGIN_ADVICE, nextRun: advisedRun('diagnose') }

/** Returns the advice for a member that is running but has no leader. */
export const noLeaderAdvice = (othersHaveLeader: boolean): string =>
  othersHaveLeader
    ? 'the others have a leader, so check the peer port of that member: firewalls, routes, its certificate and the MTU'
    : 'start the members that are down, and check the peer port between the others'

/** `endpoints` lists every checked endpoint, because a healthy endpoint rules out some causes. */
type CheckContext = AdviceContext & Pick<HealthVerdict, 'endpoints'>

/** Nobody can read the journal of a host that is off, so such hosts get different advice. */
export const downMembersAdvice = (
  problems: readonly HealthProblem[],
  { queriedFrom, endpoints }: CheckContext,
): NextStep => {
  const down = problems.filter(({ kind }) => kind === 'down')
  if (down.length > 0 && down.every(({ symptom }) => symptom === 'slow-login')) return SLOW_LOGIN_STEP
  const leaderless = problems.filter(({ symptom }) => symptom === 'no-leader')
  // A member that reports this is running, so its service is not the problem.
  if (down.length > 0 && leaderless.length >= down.length)
    return { next: noLeaderAdvice(endpoints.some(({ isLeader }) => isLeader)) }
  const unreachable = down.map(({ symptom }) => symptom === 'host-unreachable')
  const checkJournals = 'check systemctl status and journalctl of the'
  if (queriedFrom === 'runner')
    return {
      next: `${checkJournals} members named here, and check that their hosts are up and that no firewall blocks the client port`,
    }
  if (!unreachable.includes(true)) return { next: `${checkJournals} members named here` }
  const checkHosts = 'check that each host that could not run the check is powered on and reachable'
  return {
    next: unreachable.includes(false)
      ? `${checkHosts}; ${checkJournals} other members named here`
      : checkHosts,
  }
}

export const tlsAdvice = ({ queriedFrom, endpoints }: CheckContext): string => {
  if (queriedFrom === 'hosts') return 'check the certificates in ca-dir of the members named here'
  return endpoints.some(({ healthy }) => healthy)
    ? 'TLS works with other endpoints, so check the certificate, key and CA of the members named here, and whether etcd can read those files'
    : 'check that ca-cert, client-cert and client-key belong to this cluster'
}

/** Advises `diagnose` for a slow disk or network. `embed` puts that clause into a longer sentence. */
export const slownessAdvice = (embed = (clause: string): string => clause): HealthStep => ({
  next: embed('the diagnose operation shows whether a disk or the network is too slow'),
  nextRun: advisedRun('diagnose'),
  nextInDiagnosis: embed('check the figures of the disks and the network in this diagnosis'),
})

/** Members can fail for different reasons, so each gets the advice on its own first root cause. */
const rootCauseAdvice = ({ findings }: HealthVerdict): NextStep => {
  const causes = findings.filter(({ isRootCause }) => isRootCause)
  const firstCauseFor = (member: string) => causes.find(({ members }) => members.includes(member))
  const firstCauses = causes.filter(
    (cause, index) =>
      index === 0 ||
      cause.members.length === 0 ||
      cause.members.some((member) => firstCauseFor(member) === cause),
  )
  return joinSteps(mergedSteps(firstCauses))
}

/** Returns advice on the most serious problem of an unhealthy verdict. */
export const healthNextStep = (verdict: HealthVerdict, { queriedFrom }: AdviceContext): NextStep => {
  if (verdict.divergence !== undefined) return DIVERGED_STEP
  if (hasOutdatedRaftConfig(verdict)) return OUTDATED_LIST_STEP
  const hasProblem = (kind: HealthKind): boolean => verdict.problems.some((problem) => problem.kind === kind)
  const alarms = raisedAlarms(verdict).map(({ alarm }) => alarm)
  const loginStep = stepOnAuthenticationError(problemTexts(verdict.problems).join('\n'))
  if (loginStep !== undefined) return loginStep
  const rootCauseStep = rootCauseAdvice(verdict)
  if (rootCauseStep.next !== '') return rootCauseStep
  const context = { queriedFrom, endpoints: verdict.endpoints }
  if (hasProblem('tls')) return { next: tlsAdvice(context) }
  if (hasProblem('down')) return downMembersAdvice(verdict.problems, context)
  const alarm = ['CORRUPT', 'NOSPACE'].find((name) => alarms.includes(name))
  if (alarm !== undefined) return alarmStep(alarm)
  const steps = verdict.findings.filter(({ severity, next }) => severity === 'error' && next !== '')
  return steps.length > 0 ? joinSteps(steps) : { next: 'fix the problems named here' }
}

export const healthAdvice = (verdict: HealthVerdict, context: AdviceContext): string =>
  healthNextStep(verdict, context).next

/** Returns a warning for each alarm. The advice on clearing an alarm is long, so it is included only once. */
export const alarmWarnings = (verdict: HealthVerdict, lastAdvice: string): readonly string[] =>
  raisedAlarms(verdict).map((raised, _, all) => {
    const cause = verdict.findings.find(({ alarm, isRootCause }) => alarm === raised.alarm && isRootCause)
    const advice = cause?.next ?? alarmAdvice(raised.alarm)
    const isNew = advice !== lastAdvice && raised === all.find(({ alarm }) => alarm === raised.alarm)
    return `${raised.by} has raised ${describeAlarm(raised)}${isNew ? `; ${advice}` : ''}`
  })
