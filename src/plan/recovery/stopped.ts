/** Decides whether stopped members can safely be started before any other work, and plans their start. */
import { shell } from '../../advised-command.js'
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { toolPath, unitName } from '../../cluster/paths.js'
import { count } from '../../text.js'
import { blocked } from '../blocked.js'
import { alarmsAfterRepair } from '../checks/alarms.js'
import { authenticationFindings } from '../checks/authentication.js'
import { checkHost, restartFindings } from '../checks/checks.js'
import { memberIdentityFindings, foreignDataFindings } from '../checks/identity.js'
import { hasUnusableCertificate } from '../checks/links.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { unlistedVoterFindings } from '../members/adopted-limits.js'
import { unverifiedMemberFindings } from '../members/adopted.js'
import { membershipChange } from '../members/membership-change.js'
import { conflictsWithMember, runningOtherEtcds } from '../other-etcds/other-etcds.js'
import { otherServiceFindings } from '../other-etcds/other-services.js'
import { DEPLOY_FIRST_ADVICE, aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { hostOf } from '../state/hosts.js'
import { layoutOn } from '../state/installation.js'
import { findListedMember, membershipDifferences } from '../state/member-list.js'
import { type Survivors, hasDataForQuorum, findSurvivors } from '../state/survivors.js'
import { planReleaseForStart, whyNeedsOtherRelease } from './start-release.js'
import { unsafeStartFindings } from './unsafe-start.js'

export const startFindings = (
  requested: Desired,
  observed: Observed,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const desired = { ...requested, layout: layoutOn(host, requested.layout) }
  // Without a unit, the data that was found may be that of another service.
  const conflicts = host.service.loadState === 'not-found' ? otherServiceFindings(desired, member, host) : []
  const blockers = conflicts.length > 0 ? conflicts : missingUnitOrBinaryFindings(desired, host)
  if (blockers.length > 0) return blockers
  const release = planReleaseForStart(requested, observed, member)
  return [
    ...(policyOn(host).setsDirectories
      ? memberIdentityFindings(desired, member, host, /* isListKnown */ true)
      : incompleteDataFindings(desired, host)),
    ...(release?.findings ?? []),
    ...checkHost({
      desired,
      observed,
      host,
      tasks: new Set(['start', ...when(release !== undefined, 'install')] as const),
    }),
  ]
}

/** Reports an adopted member without its WAL or database. Its unit would bootstrap a cluster then. */
const incompleteDataFindings = (
  { layout }: Desired,
  { dataIdentity, dataDir }: HostObserved,
): readonly HostFinding[] =>
  when(dataIdentity === undefined || dataDir.empty, {
    kind: 'data-missing',
    problem: `holds no member data in ${layout.dataDir}`,
    next: 'bring its disk back (is it mounted?)',
  })

const missingUnitOrBinaryFindings = (
  { layout }: Desired,
  { service, binaries }: HostObserved,
): readonly HostFinding[] => [
  ...when(service.loadState === 'not-found', {
    kind: 'unit-missing',
    problem: `has no ${unitName(layout)}, so nothing there can start its member`,
    next: `restore that unit from a backup, or copy it from another member and change name and addresses; then run ${shell`systemctl daemon-reload`}`,
  }),
  ...when(binaries.etcd === undefined, {
    kind: 'binary-missing',
    problem: `has no ${toolPath(layout, 'etcd')}`,
    next: 'install the release that its member last ran',
  }),
]

/** Members to start, or why none may be started. */
type StartDecision =
  | {
      readonly kind: 'start'
      readonly clusterId: string
      readonly members: readonly Member[]
      /** A clause on why they are started first. */
      readonly reason: string
    }
  | { readonly kind: 'blocked'; readonly plan: Plan }

/**
 * Plans to start stopped members before any other work, with their present files if those can read their
 * data. The plan is blocked if that is unsafe. Returns undefined if none must be started first, or if that
 * would not restore a lost quorum.
 */
export const planStart = (desired: Desired, observed: Observed, now: Date): Plan | undefined => {
  const decision = decideStart(desired, observed, now)
  if (decision?.kind !== 'start') return decision?.plan
  const { clusterId, members, reason } = decision
  const releases = members.map((member) => planReleaseForStart(desired, observed, member)?.work)
  const stopped = members.map(({ name }, index) => releases[index]?.item ?? { member: name, reason })
  const files = releases.flatMap((work) => work?.files ?? [])
  const warnings = alarmsAfterRepair(observed.cluster)
  return {
    kind: 'ready',
    clusterId,
    units: releases.flatMap((work) => work?.unit ?? []),
    ...(files.length > 0 && { files }),
    stages: planStages({ ...NO_WORK, desired, observed, stopped, skipsVerify: true }),
    summary: `start ${count(members.length, 'stopped member')} of ${clusterNamed(clusterId)}`,
    shortSummary: `start ${count(members.length, 'stopped member')}`,
    ...(warnings.length > 0 && { warnings }),
  }
}

/** Changes the advice for stopped members in a blocked plan to "run deploy", if a deploy would start them. */
export const withAdviceToDeploy = (plan: Plan, desired: Desired, observed: Observed, now: Date): Plan => {
  if (plan.kind !== 'blocked') return plan
  const names = startedByDeploy(desired, observed, now)
  const wouldBeStarted = ({ about, down }: Finding): boolean =>
    down === true && about.kind === 'members' && about.names.every((name) => names.includes(name))
  return {
    ...plan,
    findings: plan.findings.map((finding) =>
      wouldBeStarted(finding)
        ? { ...finding, next: 'the deploy operation starts it with its data', advice: DEPLOY_FIRST_ADVICE }
        : finding,
    ),
  }
}

/** Returns the names of the stopped members that a deploy would start; none if it would be blocked. */
export const startedByDeploy = (desired: Desired, observed: Observed, now: Date): readonly string[] => {
  // A deploy needs every host in hosts.
  const isObserved = ({ name }: Member): boolean => observed.hosts.some(({ member }) => member === name)
  if (!stayingAndLeavingMembers(desired).every(isObserved)) return []
  const decision = decideStart(desired, observed, now)
  if (decision?.kind === 'blocked') return []
  const candidates = blocksRestarts(desired, observed) ? [] : desired.members
  return (decision?.members ?? startableMembers(desired, observed, candidates, now)).map(({ name }) => name)
}

/**
 * Decides which stopped members are started before anything else, or returns a blocked plan if that is
 * unsafe. Returns undefined if none must or can be started first.
 */
const decideStart = (desired: Desired, observed: Observed, now: Date): StartDecision | undefined => {
  if (desired.etcd.clusterState === 'new' || hasConflictingEtcd(desired, observed)) return undefined
  const survivors = findSurvivors(desired, observed) // Undefined if there is a quorum, or no readable data.
  return survivors === undefined
    ? (decideStartBeforeReplacement(desired, observed, now) ??
        decideStartWithoutRestart(desired, observed, now))
    : decideStartWithoutQuorum(desired, observed, survivors, now)
}

/**
 * Checks whether any host runs an etcd outside the member's service that has the member's address,
 * directories or ports. That member then does not count as stopped.
 */
const hasConflictingEtcd = (desired: Desired, observed: Observed): boolean =>
  stayingAndLeavingMembers(desired).some((member) =>
    runningOtherEtcds(desired, member, hostOf(observed, member)).some(conflictsWithMember),
  )

/** Also true if etcd has exited, or waits for systemd to restart it. */
const isStopped = ({ process }: HostObserved): boolean => process === undefined

export interface QuorumShortfall {
  readonly quorum: number
  /** Members that run and wait for others. */
  readonly waiting: number
}

/**
 * Returns the size of the quorum, and the number of voters that run with their data and a certificate that
 * the others accept. Returns undefined unless the quorum is lost.
 */
export const quorumShortfall = (
  desired: Desired,
  observed: Observed,
  now: Date,
): QuorumShortfall | undefined => {
  const survivors = findSurvivors(desired, observed)
  if (survivors === undefined) return undefined
  const waiting = usableVoters(desired, observed, survivors, now).filter(({ host }) => !isStopped(host))
  return { quorum: survivors.quorum, waiting: waiting.length }
}

interface VoterWithData {
  readonly member: Member
  readonly host: HostObserved
}

/** Returns the voters with data, except those whose certificates are rejected and must be replaced first. */
const usableVoters = (
  desired: Desired,
  observed: Observed,
  { votersWithData }: Survivors,
  now: Date,
): readonly VoterWithData[] =>
  stayingAndLeavingMembers(desired)
    .map((member) => ({ member, host: hostOf(observed, member) }))
    .filter(({ member, host }) => {
      const offlineData = votersWithData.find((entry) => entry.member === member.name)
      // `votersWithData` always includes the host with the newest data, even if its member was removed.
      const votes =
        offlineData !== undefined &&
        (offlineData.members.length === 0 ||
          offlineData.members.some(({ id }) => id === offlineData.of.memberId))
      return votes && !hasUnusableCertificate(host, observed.hosts, now)
    })

/**
 * Chooses the stopped members whose start restores a lost quorum, or returns a blocked plan if they cannot be
 * started safely. Returns undefined if none is stopped, or too few have usable data and certificates.
 */
const decideStartWithoutQuorum = (
  desired: Desired,
  observed: Observed,
  survivors: Survivors,
  now: Date,
): StartDecision | undefined => {
  const isAnyStopped = survivors.votersWithData.some(({ member }) =>
    observed.hosts.some((host) => host.member === member && isStopped(host)),
  )
  if (!hasDataForQuorum(survivors) || !isAnyStopped) return undefined
  const { clusterId, quorum } = survivors
  const unsafe = [
    ...unsafeStartFindings(survivors, observed),
    ...unlistedVoterFindings(desired, observed, survivors),
  ]
  if (unsafe.length > 0) return { kind: 'blocked', plan: blocked(NOT_STARTED, { findings: unsafe }) }
  const voters = usableVoters(desired, observed, survivors, now)
  const waiting = voters.filter(({ host }) => !isStopped(host))
  const stopped = voters
    .filter(({ host }) => isStopped(host))
    .map(({ member, host }) => ({ member, findings: startFindings(desired, observed, member, host) }))
  const members = stopped.flatMap(({ member, findings }) => (findings.length === 0 ? [member] : []))
  if (waiting.length + members.length >= quorum) {
    const reason = `stopped, with its data; the cluster has no quorum: ${quorum} of its members must run`
    return members.length === 0 ? undefined : { kind: 'start', clusterId, members, reason }
  }
  // New certificates may bring back the others.
  if (waiting.length + stopped.length < quorum) return undefined
  const findings = stopped.flatMap((entry) => withSubject(aboutMembers(entry.member.name), entry.findings))
  return { kind: 'blocked', plan: blocked(NOT_STARTED, { findings }) }
}

const NOT_STARTED = 'the cluster is stopped, and its members cannot be started now'

/**
 * Chooses the stopped members to start before another one is replaced or removed, which is done only while
 * all others serve. Returns undefined if there are none.
 */
const decideStartBeforeReplacement = (
  desired: Desired,
  observed: Observed,
  now: Date,
): StartDecision | undefined => {
  const { cluster, hosts } = observed
  const change = cluster && membershipChange(desired, observed)
  if (change === undefined || change.findings.length > 0) return undefined
  // A starting member could not connect to members whose certificates are rejected. Those are renewed first.
  if (hosts.some((host) => !isStopped(host) && hasUnusableCertificate(host, hosts, now))) return undefined
  const { staying, joining, leaving } = change
  const hasLostMember =
    joining.some(({ replaces, addedId }) => replaces?.isListed === true || addedId !== undefined) ||
    leaving.some(({ isListed, isServing }) => isListed && !isServing)
  const members = startableMembers(desired, observed, staying, now)
  const reason = 'stopped, with its data; others are replaced or removed only while it serves'
  return hasLostMember && members.length > 0
    ? { kind: 'start', clusterId: cluster!.clusterId, members, reason }
    : undefined
}

const blocksRestarts = (desired: Desired, observed: Observed): boolean =>
  restartFindings(desired, observed).length > 0

/**
 * Chooses stopped members of a running cluster that no rolling restart would start. These are inactive
 * adopted members (set up by another tool), and any stopped voter while restarts are blocked. For example, a
 * full database blocks restarts, and can be defragmented only once all members run. A member whose release
 * cannot read its data is chosen too, because a rolling restart would take it for one that awaits its
 * upgrade. Other failed members are left to the rolling restart, because they may need new files.
 */
const decideStartWithoutRestart = (
  desired: Desired,
  observed: Observed,
  now: Date,
): StartDecision | undefined => {
  const { cluster, hosts } = observed
  const hasUnconfirmedChange = hosts.some(({ unconfirmed }) => unconfirmed) // It may yet be rolled back.
  const spansSeveralClusters = cluster?.elsewhere !== undefined
  if (cluster === undefined || spansSeveralClusters || hasUnconfirmedChange) return undefined
  const isBlocked = blocksRestarts(desired, observed)
  const stopped = desired.members.filter((member) => {
    const host = hostOf(observed, member)
    const isVoter = findListedMember(cluster, member.peerUrl)?.isLearner === false
    return (
      (isBlocked ||
        (!policyOn(host).managesService && host.service.activeState === 'inactive') ||
        whyNeedsOtherRelease(desired, observed, host)) &&
      isVoter &&
      isStopped(host) &&
      unverifiedMemberFindings(observed, [member]).length === 0
    )
  })
  if (stopped.length === 0) return undefined
  const mismatches = membershipChange(desired, observed)?.findings ?? membershipDifferences(desired, cluster)
  const members = mismatches.length > 0 ? [] : startableMembers(desired, observed, stopped, now)
  const reason = 'stopped, with its data; it is started with its current configuration'
  return members.length > 0 ? { kind: 'start', clusterId: cluster.clusterId, members, reason } : undefined
}

/**
 * Returns the stopped `members` that can be started into the running cluster. A NOSPACE alarm is no obstacle,
 * because a start stops nothing and writes no key. Under any other alarm, their data may be corrupt.
 */
const startableMembers = (
  desired: Desired,
  observed: Observed,
  members: readonly Member[],
  now: Date,
): readonly Member[] => {
  const mayBeCorrupt = observed.cluster?.alarms?.some(({ alarm }) => alarm !== 'NOSPACE')
  if (observed.cluster === undefined || mayBeCorrupt || authenticationFindings(observed).length > 0) return []
  return members.filter((member) => {
    const host = hostOf(observed, member)
    return (
      isStopped(host) &&
      !hasUnusableCertificate(host, observed.hosts, now) &&
      foreignDataFindings(desired, member, host, observed.cluster).length === 0 &&
      startFindings(desired, observed, member, host).length === 0
    )
  })
}
