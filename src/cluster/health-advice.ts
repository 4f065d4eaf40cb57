import type { AlarmEntry } from './answers.js'
import { DIVERGED_NEXT } from './divergence.js'
import {
  type HealthVerdict,
  alarmAdvice,
  type EndpointHealth,
  type ProblemKind,
  describeAlarm,
} from './health.js'
import { OLD_NEXT } from './raft-members.js'
import { isNearQuota } from './sizes.js'

/** An alarm with the name of who raised it. */
export interface Raised extends AlarmEntry {
  readonly by: string
}

/** Every alarm of a verdict, also one of no member, and one of a member that is none of its endpoints. */
export const raisedIn = ({ endpoints, members, alarms = [] }: HealthVerdict): readonly Raised[] => {
  const own = endpoints.flatMap(({ name, endpoint, memberId, alarms: raised }) =>
    raised.map((alarm) => ({ by: name || endpoint, memberId, alarm })),
  )
  const others = alarms.filter(
    ({ memberId }) => memberId === '' || !endpoints.some((of) => of.memberId === memberId),
  )
  const nameOf = ({ memberId }: AlarmEntry): string =>
    memberId === '' ? 'the cluster' : members.find(({ id }) => id === memberId)?.name || memberId
  return [...own, ...others.map((entry) => ({ by: nameOf(entry), ...entry }))]
}

/** Where a person looks for what a verdict complains of. */
export interface AdviceContext {
  /** `hosts`: asked on a node, with its own certificate; `runner`: asked with `client-cert`. */
  readonly askedFrom: 'hosts' | 'runner'
}

/** The member whose service and journal may tell why it is down; undefined where no member is. */
export const downMember = ({ endpoints }: HealthVerdict): EndpointHealth | undefined =>
  endpoints.find(({ down }) => down)

const oldMember = ({ atOdds }: HealthVerdict): string | undefined =>
  atOdds?.find(({ works }) => works === 'no')?.member

/** Does a member work with others than those in the member list? */
export const worksWithOldMembers = (verdict: HealthVerdict): boolean => oldMember(verdict) !== undefined

/** The name of the member that is to blame first: one with old members may be why another one is down. */
export const memberToBlame = (verdict: HealthVerdict): string | undefined =>
  oldMember(verdict) ?? downMember(verdict)?.name

/** What to do about an unhealthy verdict, as a clause. */
export const adviceOn = (verdict: HealthVerdict, { askedFrom }: AdviceContext): string => {
  if (verdict.divergence !== undefined) return DIVERGED_NEXT
  if (worksWithOldMembers(verdict)) return OLD_NEXT
  const isSickOf = (kind: ProblemKind): boolean => verdict.problems.some((problem) => problem.kind === kind)
  const alarms = raisedIn(verdict).map(({ alarm }) => alarm)
  if (isSickOf('authentication')) {
    return 'authentication is switched on in this cluster: a user named after the common name (CN) of the client certificate must exist and have the role root'
  }
  if (isSickOf('tls')) {
    return askedFrom === 'runner'
      ? 'check that ca-cert, client-cert and client-key belong to this cluster'
      : 'check the certificates in ca-dir of the members named here'
  }
  if (downMember(verdict)) return 'look at systemctl status and journalctl of the members named here'
  const alarm = ['CORRUPT', 'NOSPACE'].find((name) => alarms.includes(name))
  if (alarm !== undefined) return alarmAdvice(alarm)
  return 'every endpoint answers: fix the problems named here, or change the inputs to match the cluster'
}

/** What a cluster is held against. */
export interface WarnedOf {
  /** `--quota-backend-bytes`, for members that do not tell it (before 3.6); undefined: unknown. */
  readonly quotaBytes: number | undefined
  /** What is to be known of a release; undefined where there is nothing. */
  readonly adviceOnRelease: (version: string) => string | undefined
}

/** What does not make a cluster unhealthy, or says what to do where it does: one sentence each, without full stop. */
export const warningsOf = (verdict: HealthVerdict, of: WarnedOf): readonly string[] => [
  ...alarms(verdict),
  ...space(verdict, of),
  ...releases(verdict, of),
  ...plaintext(verdict),
  ...raft(verdict),
]

const alarms = (verdict: HealthVerdict): readonly string[] =>
  raisedIn(verdict).map(
    (raised) => `${raised.by} has raised ${describeAlarm(raised)}; ${alarmAdvice(raised.alarm)}`,
  )

const space = ({ endpoints }: HealthVerdict, { quotaBytes }: WarnedOf): readonly string[] =>
  endpoints.flatMap(({ name, endpoint, dbSize, dbSizeQuota, alarms: raised }) => {
    const quota = dbSizeQuota ?? quotaBytes
    if (quota === undefined || !isNearQuota(dbSize, quota) || raised.includes('NOSPACE')) return []
    const percent = Math.floor((100 * dbSize) / quota)
    return [
      `the database of ${name || endpoint} is at ${percent} % of its quota of ${(quota / 2 ** 20).toFixed(0)} MiB; when it is ` +
        'full, the cluster accepts no writes: compact and defragment, or raise --quota-backend-bytes',
    ]
  })

const releases = ({ endpoints }: HealthVerdict, { adviceOnRelease }: WarnedOf): readonly string[] => {
  const versions = new Set(endpoints.map(({ version }) => version).filter((version) => version !== ''))
  return [...versions].flatMap((version) => adviceOnRelease(version) ?? [])
}

/** What a member advertises; a listener that it does not advertise cannot be seen from there. */
const plaintext = ({ members }: HealthVerdict): readonly string[] =>
  members.flatMap(({ name, clientUrls }) => {
    const urls = clientUrls.filter((url) => url.startsWith('http://'))
    return urls.length === 0
      ? []
      : [
          `${name} serves clients without TLS at ${urls.join(', ')}: anyone who can reach that address can read and write all data`,
        ]
  })

const raft = ({ atOdds = [], downgradeTo }: HealthVerdict): readonly string[] => [
  ...atOdds.flatMap(({ member, works, says }) =>
    works === 'until-restart' ? [`${member} ${says}: to prevent that, run deploy before you restart it`] : [],
  ),
  ...(downgradeTo === undefined
    ? []
    : [
        `a downgrade to etcd ${downgradeTo} is enabled, and the cluster accepts no new members until it is finished: if it is not intended, run etcdctl downgrade cancel on a member (if an earlier deploy left it enabled, the next one cancels it)`,
      ]),
]
