import { alarmAdvice, describeAlarm } from '../cluster/alarms.js'
import {
  adviceOnAuthenticationError,
  type AlarmEntry,
  authenticationRefusal,
  isLockedOut,
} from '../cluster/answers.js'
import { DIVERGED_NEXT } from '../cluster/divergence.js'
import { OLD_MEMBERS_ADVICE } from '../cluster/raft-members.js'
import { isNearQuota } from '../cluster/sizes.js'
import { minorOf } from '../cluster/version.js'
import {
  type HealthProblem,
  type HealthVerdict,
  type EndpointHealth,
  type ProblemKind,
  problemTexts,
} from './verdict.js'

/** An alarm with the name of the member that raised it. */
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

/** The circumstances of a health check that affect the advice. */
export interface AdviceContext {
  /** `hosts`: asked on a node, with its own certificate; `runner`: asked with `client-cert`. */
  readonly askedFrom: 'hosts' | 'runner'
}

/** Returns the first endpoint that is unhealthy for another reason than an alarm, if any. */
export const firstDownEndpoint = ({ endpoints }: HealthVerdict): EndpointHealth | undefined =>
  endpoints.find(({ down }) => down)

/**
 * Returns the name of the first member whose raft configuration differs from the cluster's member list, if
 * any.
 */
const memberWithOldRaft = ({ atOdds }: HealthVerdict): string | undefined =>
  atOdds?.find(({ works }) => works === 'no')?.member

/** Checks whether any member's raft configuration differs from the cluster's member list. */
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

/** Ends the problem of a member that only other hosts could ask. */
export const HOST_MAY_BE_OFF = 'a firewall may close its client port to the other hosts, or the host is off'

/** Returns advice on members that are down. Nobody can read the journal of a host that is off. */
const adviceOnDownMembers = ({ problems }: HealthVerdict): string => {
  const areOff = problems.flatMap(({ kind, text }) => (kind === 'down' ? text.includes(HOST_MAY_BE_OFF) : []))
  const onJournals = 'look at systemctl status and journalctl of the'
  if (!areOff.includes(true)) return `${onJournals} members named here`
  const onHosts = 'check that each host that could not ask is switched on, and can be reached'
  return areOff.includes(false) ? `${onHosts}; ${onJournals} other members named here` : onHosts
}

/** Returns advice on the most serious problem of an unhealthy verdict, as a clause. */
export const healthAdvice = (verdict: HealthVerdict, { askedFrom }: AdviceContext): string => {
  if (verdict.divergence !== undefined) return DIVERGED_NEXT
  if (worksWithOldMembers(verdict)) return OLD_MEMBERS_ADVICE
  const hasProblem = (kind: ProblemKind): boolean => verdict.problems.some((problem) => problem.kind === kind)
  const alarms = raisedAlarms(verdict).map(({ alarm }) => alarm)
  const onLogin = adviceOnAuthenticationError(problemTexts(verdict.problems).join('\n'))
  if (onLogin !== undefined) return onLogin
  if (hasProblem('tls')) {
    return askedFrom === 'runner'
      ? 'check that ca-cert, client-cert and client-key belong to this cluster'
      : 'check the certificates in ca-dir of the members named here'
  }
  if (firstDownEndpoint(verdict)) return adviceOnDownMembers(verdict)
  const alarm = ['CORRUPT', 'NOSPACE'].find((name) => alarms.includes(name))
  if (alarm !== undefined) return alarmAdvice(alarm)
  const isSlow = hasProblem('leader') || hasProblem('term') || hasProblem('latency')
  return `every endpoint answers: fix the problems named here, or change the inputs to match the cluster${isSlow ? '; operation: diagnose shows whether a disk or the network is too slow' : ''}`
}

/** The facts that warnings need in addition to the verdict. */
export interface WarningContext {
  /** Returns the quota of a member that does not report it (before 3.6); undefined if unknown. */
  readonly quotaOf: (member: string) => number | undefined
  /** The members' listeners are warned of elsewhere, from their settings. */
  readonly knowsListeners?: boolean
  /** The run may just have changed the release, which the cluster version follows within seconds. */
  readonly changesRelease?: boolean
  /** The advice with which the run is about to fail. No warning repeats it. */
  readonly lastAdvice?: string | undefined
  /** Returns a warning about a release, or undefined if there is none. */
  readonly releaseWarning: (version: string) => string | undefined
}

/**
 * Returns the warnings about a cluster: risks that do not make it unhealthy, and advice on alarms. Each is a
 * sentence without a full stop.
 */
export const healthWarnings = (verdict: HealthVerdict, context: WarningContext): readonly string[] => [
  ...alarmWarnings(verdict, context),
  ...quotaWarnings(verdict, context),
  ...releaseWarnings(verdict, context),
  ...(context.knowsListeners ? [] : plaintextWarnings(verdict)),
  ...raftWarnings(verdict),
  ...downgradeWarnings(verdict, context),
]

/** Warns of each alarm. The advice on how to clear it is long, so a run gives it once. */
const alarmWarnings = (verdict: HealthVerdict, { lastAdvice }: WarningContext): readonly string[] =>
  raisedAlarms(verdict).map((raised, _, all) => {
    const advice = alarmAdvice(raised.alarm)
    const isNew = advice !== lastAdvice && raised === all.find(({ alarm }) => alarm === raised.alarm)
    return `${raised.by} has raised ${describeAlarm(raised)}${isNew ? `; ${advice}` : ''}`
  })

/** Warns of each database that is near its quota, unless NOSPACE is raised already. */
const quotaWarnings = ({ endpoints }: HealthVerdict, { quotaOf }: WarningContext): readonly string[] =>
  endpoints.flatMap(({ name, endpoint, dbSize, dbSizeQuota }) => {
    const raised = endpoints.flatMap(({ alarms }) => alarms)
    const quota = dbSizeQuota ?? quotaOf(name)
    if (quota === undefined || !isNearQuota(dbSize, quota) || raised.includes('NOSPACE')) return []
    const percent = Math.floor((100 * dbSize) / quota)
    return [
      `the database of ${name || endpoint} is at ${percent} % of its quota of ${(quota / 2 ** 20).toFixed(0)} MiB; when it is ` +
        'full, the cluster accepts no writes: operation: diagnose shows what fills it, and what helps',
    ]
  })

/** Warns once of each running release that has known problems. */
const releaseWarnings = (
  { endpoints }: HealthVerdict,
  { releaseWarning }: WarningContext,
): readonly string[] => {
  const versions = new Set(endpoints.map(({ version }) => version).filter((version) => version !== ''))
  return [...versions].flatMap((version) => releaseWarning(version) ?? [])
}

/**
 * Warns of members that advertise a client URL without TLS. Listeners that are not advertised go unnoticed.
 */
const plaintextWarnings = ({ members }: HealthVerdict): readonly string[] =>
  members.flatMap(({ name, clientUrls }) => {
    const urls = clientUrls.filter((url) => url.startsWith('http://'))
    return urls.length === 0
      ? []
      : [
          `${name} serves clients without TLS at ${urls.join(', ')}: anyone who can reach that address can read and write all data, unless authentication is on`,
        ]
  })

/** Warns of members that would come back from a restart with an outdated raft configuration. */
const raftWarnings = ({ atOdds = [] }: HealthVerdict): readonly string[] =>
  atOdds.flatMap(({ member, works, says }) =>
    works === 'until-restart' ? [`${member} ${says}: to prevent that, run deploy before you restart it`] : [],
  )

/** Warns of an enabled downgrade, and of a cluster version that is below what members run. */
const downgradeWarnings = (
  { downgradeTo, heldAt, endpoints }: HealthVerdict,
  { changesRelease }: WarningContext,
): readonly string[] => {
  const ahead = endpoints.filter(({ version }) => version !== '' && minorOf(version) !== heldAt)
  const held = `the cluster version stays at ${heldAt}, below the release of ${ahead.map(({ name, endpoint }) => name || endpoint).join(', ')}`
  if (downgradeTo !== undefined) {
    return [
      `a downgrade to etcd ${downgradeTo} is enabled, and the cluster accepts no new members until it is finished${heldAt === undefined ? '' : `; ${held}`}: to finish it, deploy that minor with allow-downgrade; to undo it, deploy the later one, after etcdctl downgrade cancel if a person enabled it`,
    ]
  }
  return heldAt === undefined || changesRelease
    ? []
    : [
        `${held}: it rises once all members are up and run that minor, and no downgrade is enabled; deploy the version that all should run`,
      ]
}
