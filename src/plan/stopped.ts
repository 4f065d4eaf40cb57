import { type Desired, everyoneIn } from '../cluster/desired.js'
import { type Member, quorumOf } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { clusterNamed, type Observed, type OfflineData } from '../cluster/observed.js'
import { toolPath, unitName } from '../cluster/places.js'
import { unitSettings, settingOf } from '../etcd/settings.js'
import { count } from '../text.js'
import { blocked, refusalOfOtherCluster } from './blocked.js'
import { identityFindings, anotherLifeFindings } from './change/identity.js'
import { isCutOff } from './change/links.js'
import { findingsFor, restartFindings } from './checks.js'
import { nextStartOf } from './environment.js'
import { hostOf } from './evidence.js'
import { type Standing, isEnough, standingOf } from './lost-quorum.js'
import { membershipChange } from './members/seats.js'
import { inTheWay, runningOthers } from './other-etcds.js'
import { aboutMembers, type Finding, type Plan } from './plan.js'
import type { HostFinding } from './space.js'
import { NOTHING } from './stages/facts.js'
import { stagesFor } from './stages/planners.js'

/** Why no member of a stopped cluster may be started: there are data of another one, or of another life of it, and nobody knows which are meant. */
export const unsafeFindings = (standing: Standing, { remains = [] }: Observed): readonly Finding[] => {
  const { others, answering, clusterId } = standing
  const rivals = rivalsOf(standing, remains)
  const unknown = unknownToOthers(standing)
  return [
    ...others.map(({ member, of }) => ({
      about: aboutMembers(member),
      problem: `has data of another one, ${clusterNamed(of.clusterId)}, and the other hosts have data of ${clusterNamed(clusterId)}`,
      next: 'take its host out of hosts',
    })),
    ...answering.map((name) => ({
      about: aboutMembers(name),
      problem:
        'is a member of this cluster, is not in hosts, and its peer address answers: it may serve with others that have replaced the members in hosts',
      next: 'add its host to hosts, so that it can be asked; if something else answers there, stop that',
    })),
    ...unknown.map((name) => ({
      about: aboutMembers(name),
      problem:
        'has data, and for most other members it has never started: they bootstrapped the cluster again without this data, and one that is started with it would mix both',
      next: 'decide which data to keep, move the other data elsewhere on its hosts, and run again',
    })),
    ...(rivals.length === 0
      ? []
      : [
          {
            about: aboutMembers(...rivals),
            problem: `could serve without ${standing.holders.map(({ member }) => member).join(', ')}, whose newer data does not have them as members: that was made a cluster of its own, and there are two versions of the data`,
            next: 'decide which version to keep, move the other data elsewhere on its hosts, and run again',
          },
        ]),
  ]
}

/** Was that member up, by the data of this one? etcd 3.5.1 to 3.5.19 writes it into the log alone, and 3.6 into the database alone. */
const knowsUp = ({ members, published = [] }: OfflineData, memberId: string): boolean =>
  published.includes(memberId) ||
  members.some(({ id, clientUrls }) => id === memberId && clientUrls.length > 0)

/**
 * Members that have been up by their own data, and never by that of others. Members that lost their disks get the ids of the old cluster when they bootstrap
 * it again, so that ids do not tell the two apart (see change/another-life.ts).
 */
const unknownToOthers = ({ holders }: Standing): readonly string[] =>
  holders
    .filter((own) => {
      const { memberId } = own.of
      // A member publishes its client URLs once it is up. One that was down then may not know of it, but it is not alone with the others.
      const saysUp = (by: OfflineData, isUp: boolean): boolean =>
        by.members.some(({ id }) => id === memberId) && knowsUp(by, memberId) === isUp
      const count = (isUp: boolean): number => holders.filter((of) => saysUp(of, isUp)).length
      // Members that bootstrapped it again know each other.
      const others = holders.filter((of) => saysUp(of, false))
      const areTogether = others.every((one) => others.every(({ of }) => knowsUp(one, of.memberId)))
      return saysUp(own, true) && areTogether && count(false) >= count(true)
    })
    .map(({ member }) => member)

/**
 * Members with data that are a quorum of the membership they know, and no members for whoever has the newest data: somebody has made that a cluster of its
 * own (`--force-new-cluster`). Those that were removed one by one are no quorum of what they know.
 */
const rivalsOf = ({ holders, clusterId }: Standing, remains: readonly OfflineData[]): readonly string[] => {
  const left = remains.filter((of) => of.of.clusterId === clusterId && !holders.includes(of))
  const known = ({ members }: OfflineData): string =>
    members
      .flatMap(({ id, isLearner }) => (isLearner ? [] : [id]))
      .sort()
      .join()
  return left
    .filter((of) => {
      const voters = known(of).split(',')
      const same = left.filter((other) => known(other) === known(of) && voters.includes(other.of.memberId))
      return voters.includes(of.of.memberId) && same.length >= quorumOf(voters.length)
    })
    .map(({ member }) => member)
}

/** Why a member cannot be started on the files that are there. */
export const startFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const missing = missingFindings(desired, host)
  return missing.length > 0
    ? missing
    : [
        ...identityFindings(desired, member, host, true),
        ...findingsFor({ desired, observed, host, works: new Set(['start'] as const) }),
        ...forcedFindings(desired, host),
      ]
}

const missingFindings = (
  { layout }: Desired,
  { service, binaries }: HostObserved,
): readonly HostFinding[] => [
  ...(service.loadState === 'not-found'
    ? [
        {
          problem: `has no ${unitName(layout)}, so nothing there can start its member`,
          next: `restore that unit from a backup, or copy it from another member and change name and addresses; then run systemctl daemon-reload`,
        },
      ]
    : []),
  ...(binaries.etcd === undefined
    ? [
        {
          problem: `has no ${toolPath(layout, 'etcd')}`,
          next: 'install the release there that its member has run',
        },
      ]
    : []),
]

/** What somebody has used to repair a cluster once, and left in place. */
const forcedFindings = (desired: Desired, host: HostObserved): readonly HostFinding[] => {
  const start = nextStartOf(desired, host)
  // A drop-in may start another command than the unit.
  const settings = start?.replaced ? { ...start, argv: start.replaced.argv } : unitSettings(host)
  const { value = '', source } =
    settings === undefined ? { source: '' } : settingOf('force-new-cluster', settings)
  return /^(?:1|t|true)$/i.test(value)
    ? [
        {
          problem: `is started with force-new-cluster (${source}), which removes all other members from the cluster`,
          next: 'remove that setting there, then run systemctl daemon-reload',
        },
      ]
    : []
}

/** Members to start, or why none may be started. */
type Judgement =
  | {
      readonly kind: 'start'
      readonly clusterId: string
      readonly members: readonly Member[]
      /** Why they are started before anything else, one clause. */
      readonly reason: string
    }
  | { readonly kind: 'blocked'; readonly plan: Plan }

/**
 * The plan that starts members which are stopped, on the files that they have: the cluster has no quorum without them, or another member has to be
 * replaced, which takes all others. What else there is to do is planned once they serve. undefined: nobody has to be started, or that would
 * not be enough. Pure.
 */
export const planStart = (desired: Desired, observed: Observed, now: Date): Plan | undefined => {
  const judged = judge(desired, observed, now)
  if (judged?.kind !== 'start') return judged?.plan
  const { clusterId, members, reason } = judged
  const stopped = members.map(({ name }) => ({ member: name, reason }))
  return {
    kind: 'ready',
    clusterId,
    units: [],
    stages: stagesFor({ ...NOTHING, desired, observed, stopped, first: true }),
    summary: `start ${count(members.length, 'stopped member')} of ${clusterNamed(clusterId)}`,
  }
}

/**
 * The refusal of an operation that starts nothing: of members that are stopped it says that a deploy starts them, where that is so.
 */
export const withDeployStarts = (plan: Plan, desired: Desired, observed: Observed, now: Date): Plan => {
  if (plan.kind !== 'blocked') return plan
  const names = startedByDeploy(desired, observed, now)
  const isStarted = ({ about, down }: Finding): boolean =>
    down === true && about.kind === 'members' && about.names.every((name) => names.includes(name))
  return {
    ...plan,
    findings: plan.findings.map((finding) =>
      isStarted(finding) ? { ...finding, next: 'operation deploy starts it with its data' } : finding,
    ),
  }
}

/** Names of the members that are stopped and that a deploy would start; none where something is in the way. */
export const startedByDeploy = (desired: Desired, observed: Observed, now: Date): readonly string[] => {
  // A deploy needs every host in hosts.
  if (everyoneIn(desired).some(({ name }) => !observed.hosts.some(({ member }) => member === name))) return []
  const judged = judge(desired, observed, now)
  if (judged?.kind === 'blocked') return []
  return (judged?.members ?? startableIn(desired, observed, desired.members, now)).map(({ name }) => name)
}

const judge = (desired: Desired, observed: Observed, now: Date): Judgement | undefined => {
  if (desired.etcd.clusterState === 'new' || isRunByOthers(desired, observed)) return undefined
  const standing = standingOf(desired, observed)
  return standing === undefined
    ? judgeBesideReplaced(desired, observed, now)
    : judgeWithoutQuorum(desired, observed, standing, now)
}

/** Does an etcd outside of the service run at the place of a member? Then that member is not stopped, whatever its service is. */
const isRunByOthers = (desired: Desired, observed: Observed): boolean =>
  everyoneIn(desired).some((member) =>
    runningOthers(desired, member, hostOf(observed, member)).some(inTheWay),
  )

/** No process of its service is there: somebody stopped it, it ended, or systemd waits before it tries again. */
const isStopped = ({ process }: HostObserved): boolean => process === undefined

/** How many members have to come for the quorum to be back. */
export interface Missing {
  readonly quorum: number
  /** Members that run and wait for others. */
  readonly waiting: number
}

/** Who counts for the quorum of a cluster that has none: members with data, of which those that run are not cut off by their certificates. */
export const missingFor = (desired: Desired, observed: Observed, now: Date): Missing | undefined => {
  const standing = standingOf(desired, observed)
  if (standing === undefined) return undefined
  const waiting = holdersIn(desired, observed, standing, now).filter(({ host }) => !isStopped(host))
  return { quorum: standing.quorum, waiting: waiting.length }
}

interface Holder {
  readonly member: Member
  readonly host: HostObserved
}

/** Members with a vote and data, but for those whose certificates everybody refuses: these get others first, and are started with them. */
const holdersIn = (
  desired: Desired,
  observed: Observed,
  { holders }: Standing,
  now: Date,
): readonly Holder[] =>
  everyoneIn(desired)
    .map((member) => ({ member, host: hostOf(observed, member) }))
    .filter(({ member, host }) => {
      const remains = holders.find((of) => of.member === member.name)
      // Whoever has the newest data counts as a holder, even where that says that its member was removed.
      const votes =
        remains !== undefined &&
        (remains.members.length === 0 || remains.members.some(({ id }) => id === remains.of.memberId))
      return votes && !isCutOff(host, observed.hosts, now)
    })

const judgeWithoutQuorum = (
  desired: Desired,
  observed: Observed,
  standing: Standing,
  now: Date,
): Judgement | undefined => {
  const isAnyStopped = standing.holders.some(({ member }) =>
    observed.hosts.some((host) => host.member === member && isStopped(host)),
  )
  if (!isEnough(standing) || !isAnyStopped) return undefined
  const { clusterId, quorum } = standing
  const unsafe = unsafeFindings(standing, observed)
  if (unsafe.length > 0) return { kind: 'blocked', plan: blocked(NOT_STARTED, { findings: unsafe }) }
  const other = refusalOfOtherCluster(desired, { cluster: { clusterId, members: [] } })
  if (other !== undefined) return { kind: 'blocked', plan: other }
  const holders = holdersIn(desired, observed, standing, now)
  const waiting = holders.filter(({ host }) => !isStopped(host))
  const stopped = holders
    .filter(({ host }) => isStopped(host))
    .map(({ member, host }) => ({ member, findings: startFindings(desired, observed, member, host) }))
  const members = stopped.flatMap(({ member, findings }) => (findings.length === 0 ? [member] : []))
  if (waiting.length + members.length >= quorum) {
    const reason = `stopped, with its data; the cluster has no quorum: ${quorum} of its members must run`
    return members.length === 0 ? undefined : { kind: 'start', clusterId, members, reason }
  }
  // New certificates may bring back the others.
  if (waiting.length + stopped.length < quorum) return undefined
  const findings = stopped.flatMap((of) =>
    of.findings.map((finding) => ({ about: aboutMembers(of.member.name), ...finding })),
  )
  return { kind: 'blocked', plan: blocked(NOT_STARTED, { findings }) }
}

const NOT_STARTED = 'the cluster is stopped, and its members cannot be started now'

/** A member is replaced only while all others serve. */
const judgeBesideReplaced = (desired: Desired, observed: Observed, now: Date): Judgement | undefined => {
  const { cluster, hosts } = observed
  const seats = cluster && membershipChange(desired, observed)
  if (seats === undefined || seats.findings.length > 0) return undefined
  // A member that starts could not connect to these: they get other certificates first.
  if (hosts.some((host) => !isStopped(host) && isCutOff(host, hosts, now))) return undefined
  const { staying, joining, going } = seats
  const isReplaced =
    joining.some(({ instead, added }) => instead?.listed === true || added !== undefined) ||
    going.some(({ listed, up }) => listed && !up)
  const members = startableIn(desired, observed, staying, now)
  const reason = 'stopped, with its data; others are replaced or removed only while it serves'
  return isReplaced && members.length > 0
    ? { kind: 'start', clusterId: cluster!.clusterId, members, reason }
    : undefined
}

/** Of these members of a cluster that serves: those that are stopped, and can be started. None while an alarm is raised. */
const startableIn = (
  desired: Desired,
  observed: Observed,
  members: readonly Member[],
  now: Date,
): readonly Member[] => {
  if (observed.cluster === undefined || restartFindings(desired, observed).length > 0) return []
  return members.filter((member) => {
    const host = hostOf(observed, member)
    return (
      isStopped(host) &&
      !isCutOff(host, observed.hosts, now) &&
      anotherLifeFindings(desired, member, host, observed.cluster).length === 0 &&
      startFindings(desired, observed, member, host).length === 0
    )
  })
}
