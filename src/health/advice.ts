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
import type { HealthStep } from './finding.js'
import type { HealthKind } from './kind.js'
import { type HealthProblem, type HealthVerdict, type EndpointHealth, problemTexts } from './verdict.js'

export interface RaisedAlarm extends AlarmEntry {
  readonly by: string
}

/**
 * Lists all alarms of a verdict, including those without a member and those of members that were not checked.
 */
export const raisedAlarms = ({ endpoints, members, alarms = [] }: HealthVerdict): readonly RaisedAlarm[] => {
  const own = endpoints.flatMap(({ name, endpoint, memberId, alarms: raised }) =>
    raised.map((alarm) => ({ by: name || endpoint, memberId, alarm })),
  )
  const others = alarms.filter(
    ({ memberId }) => memberId === '' || !endpoints.some((checked) => checked.memberId === memberId),
  )
  const raiserName = ({ memberId }: AlarmEntry): string =>
    memberId === '' ? 'the cluster' : members.find(({ id }) => id === memberId)?.name || memberId
  return [...own, ...others.map((entry) => ({ by: raiserName(entry), ...entry }))]
}

export interface AdviceContext {
  /** `hosts`: asked on a node, with its own certificate; `runner`: asked with `client-cert`. */
  readonly askedFrom: 'hosts' | 'runner'
}

export const firstDownEndpoint = ({ endpoints }: HealthVerdict): EndpointHealth | undefined =>
  endpoints.find(({ down }) => down)

const memberWithOldRaft = ({ atOdds }: HealthVerdict): string | undefined =>
  atOdds?.find(({ works }) => works === 'no')?.member

export const worksWithOldMembers = (verdict: HealthVerdict): boolean =>
  memberWithOldRaft(verdict) !== undefined

/**
 * Names the member to investigate first: one whose raft configuration is outdated, which may be why another
 * one is down, or else the first that is down. Undefined if there is neither.
 */
export const memberToBlame = (verdict: HealthVerdict): string | undefined =>
  memberWithOldRaft(verdict) ?? firstDownEndpoint(verdict)?.name

/**
 * Checks whether a cluster's health is unknown because it refuses the action: at every endpoint or, as some
 * releases let anybody pass the probe, in everything that went wrong.
 */
export const cannotBeJudged = ({ endpoints, problems }: HealthVerdict): boolean =>
  endpoints.some(({ healthy }) => healthy)
    ? problems.length > 0 && problems.every(({ text }) => isLockedOut(text))
    : endpoints.some(({ error }) => isLockedOut(error))

/** Leaves out each refusal of the action's login that repeats an earlier one. All members share the users. */
export const distinctProblems = (problems: readonly HealthProblem[]): readonly HealthProblem[] => {
  const causes = problems.map(({ text }) => isLockedOut(text) && authenticationRefusal(text)?.cause)
  return problems.filter((_, at) => !causes[at] || causes.indexOf(causes[at]) === at)
}

/** Follows the name of a member in the problem of a login that timed out. */
export const SLOW_LOGIN = 'did not finish the login in time'

export const SLOW_LOGIN_ADVICE =
  'a login needs CPU time for the password hash, and a write by a quorum: check the load on that host and --bcrypt-cost, and run the diagnose operation; a client certificate instead of etcd-password needs no login'

export const SLOW_LOGIN_STEP: NextStep = { next: SLOW_LOGIN_ADVICE, nextRun: advisedRun('diagnose') }

/** Returns the advice for a member that runs, but sees no leader. */
export const adviceOnNoLeader = (othersHaveLeader: boolean): string =>
  othersHaveLeader
    ? 'the others have a leader, so check the peer port of that member: firewalls, its certificate and the MTU'
    : 'start the members that are down, and check the peer port between the others'

/** `endpoints` are all that were checked, because a healthy one rules out some causes. */
type Surroundings = AdviceContext & Pick<HealthVerdict, 'endpoints'>

/** Nobody can read the journal of a host that is off, so such hosts get different advice. */
export const adviceOnDownMembers = (
  problems: readonly HealthProblem[],
  { askedFrom, endpoints }: Surroundings,
): NextStep => {
  const down = problems.filter(({ kind }) => kind === 'down')
  if (down.length > 0 && down.every(({ symptom }) => symptom === 'slow-login')) return SLOW_LOGIN_STEP
  const leaderless = problems.filter(({ symptom }) => symptom === 'no-leader')
  // A member that reports this is running, so its service is not the problem.
  if (down.length > 0 && leaderless.length >= down.length)
    return { next: adviceOnNoLeader(endpoints.some(({ isLeader }) => isLeader)) }
  const areOff = down.map(({ symptom }) => symptom === 'host-unreachable')
  const onJournals = 'check systemctl status and journalctl of the'
  if (askedFrom === 'runner')
    return {
      next: `${onJournals} members named here, and check that their hosts are up and that no firewall blocks the client port`,
    }
  if (!areOff.includes(true)) return { next: `${onJournals} members named here` }
  const onHosts = 'check that each host that could not run the check is powered on and reachable'
  return { next: areOff.includes(false) ? `${onHosts}; ${onJournals} other members named here` : onHosts }
}

export const adviceOnTls = ({ askedFrom, endpoints }: Surroundings): string => {
  if (askedFrom === 'hosts') return 'check the certificates in ca-dir of the members named here'
  return endpoints.some(({ healthy }) => healthy)
    ? 'TLS works with other endpoints, so check the certificate, key and CA of the members named here, and whether etcd can read those files'
    : 'check that ca-cert, client-cert and client-key belong to this cluster'
}

/** Advises `diagnose` for a slow disk or network. `around` puts that clause into a longer sentence. */
export const diagnoseSlowness = (around = (clause: string): string => clause): HealthStep => ({
  next: around('the diagnose operation shows whether a disk or the network is too slow'),
  nextRun: advisedRun('diagnose'),
  nextInDiagnosis: around('check the figures of the disks and the network in this diagnosis'),
})

/** Members can fail for different reasons, so each gets the advice on its own first root cause. */
const rootCauseAdvice = ({ findings }: HealthVerdict): NextStep => {
  const causes = findings.filter(({ isRootCause }) => isRootCause)
  const firstOf = (member: string) => causes.find(({ members }) => members.includes(member))
  const first = causes.filter(
    (cause, index) =>
      index === 0 || cause.members.length === 0 || cause.members.some((member) => firstOf(member) === cause),
  )
  return joinSteps(first)
}

/** Returns advice on the most serious problem of an unhealthy verdict. */
export const healthNextStep = (verdict: HealthVerdict, { askedFrom }: AdviceContext): NextStep => {
  if (verdict.divergence !== undefined) return DIVERGED_STEP
  if (worksWithOldMembers(verdict)) return OUTDATED_LIST_STEP
  const hasProblem = (kind: HealthKind): boolean => verdict.problems.some((problem) => problem.kind === kind)
  const alarms = raisedAlarms(verdict).map(({ alarm }) => alarm)
  const onLogin = stepOnAuthenticationError(problemTexts(verdict.problems).join('\n'))
  if (onLogin !== undefined) return onLogin
  const onRootCauses = rootCauseAdvice(verdict)
  if (onRootCauses.next !== '') return onRootCauses
  const surroundings = { askedFrom, endpoints: verdict.endpoints }
  if (hasProblem('tls')) return { next: adviceOnTls(surroundings) }
  if (hasProblem('down')) return adviceOnDownMembers(verdict.problems, surroundings)
  const alarm = ['CORRUPT', 'NOSPACE'].find((name) => alarms.includes(name))
  if (alarm !== undefined) return alarmStep(alarm)
  const steps = verdict.findings.filter(({ severity, next }) => severity === 'error' && next !== '')
  return steps.length > 0 ? joinSteps(steps) : { next: 'fix the problems named here' }
}

export const healthAdvice = (verdict: HealthVerdict, context: AdviceContext): string =>
  healthNextStep(verdict, context).next

/** Warns of each alarm. The advice on how to clear it is long, so a run gives it once. */
export const alarmWarnings = (verdict: HealthVerdict, lastAdvice: string): readonly string[] =>
  raisedAlarms(verdict).map((raised, _, all) => {
    const cause = verdict.findings.find(({ alarm, isRootCause }) => alarm === raised.alarm && isRootCause)
    const advice = cause?.next ?? alarmAdvice(raised.alarm)
    const isNew = advice !== lastAdvice && raised === all.find(({ alarm }) => alarm === raised.alarm)
    return `${raised.by} has raised ${describeAlarm(raised)}${isNew ? `; ${advice}` : ''}`
  })
