/** Checks and plans the step that adds, replaces and removes members, so that the list matches `hosts`. */
import { shell } from '../../advised-command.js'
import {
  type Desired,
  desiredFor,
  type EtcdFlag,
  layoutOf,
  withIndividualLayouts,
} from '../../cluster/desired.js'
import { policyAfter, policyOf } from '../../cluster/layout-policy.js'
import { type Member, quorumOf } from '../../cluster/member.js'
import { type Observed, hasDowngradeMarker } from '../../cluster/observed.js'
import { countVoters } from '../../cluster/status/answers.js'
import type { TargetState } from '../../cluster/target.js'
import { lowestVersion, minorOf } from '../../cluster/version.js'
import { checkUpgrade } from '../../etcd/releases/upgrade.js'
import { renderUnit } from '../../etcd/unit/unit.js'
import { caNamesMissingFrom } from '../../pki/trust.js'
import { isLoneMemberUnreachable } from '../adopted/lone-member.js'
import { blocked } from '../blocked.js'
import { newMemberFindings, reachabilityFindings } from '../bootstrap/bootstrap.js'
import { differentCaCause } from '../change/quorum.js'
import type { MembershipChange, JoiningMember } from '../changes.js'
import { restartFindings } from '../checks/checks.js'
import { foreignDataFindings } from '../checks/identity.js'
import { mustKeepCertificate } from '../checks/issuer-change.js'
import { linkFindings } from '../checks/links.js'
import { inheritedListenerFindings } from '../checks/plain-listeners.js'
import { storageNotes } from '../checks/space.js'
import { differencesOf } from '../differences/differences.js'
import { when, withSubject } from '../findings.js'
import { isLocalUrl } from '../locate/choose-cluster.js'
import {
  clusterSummary,
  aboutInput,
  aboutMembers,
  type Finding,
  type Plan,
  type PlannedUnit,
  type RunRemedy,
} from '../plan.js'
import { enabledDowngradeFindings } from '../release/downgrade.js'
import { oldestAcceptedMinor } from '../release/point-of-no-return.js'
import { type FirstStartHost, NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { memberForSnapshot, snapshotStorageFindings } from '../stages/snapshot-host.js'
import { hostOf } from '../state/hosts.js'
import { installedVersion, isDowngradeEnabled, currentVersionOf } from '../state/versions.js'
import type { PlannerResult } from '../step.js'
import { caChangeSteps } from '../steps/intermediate-targets.js'
import {
  unknownFlagFindings,
  releaseOfCluster,
  type ResolvedRelease,
} from '../unset-inputs/release-and-token.js'
import { missingDropInWarnings } from '../warnings/missing-drop-ins.js'
import { riskWarnings } from '../warnings/risks.js'
import {
  copiedFileChanges,
  membershipWarnings,
  type PlannedSetup,
  planSetup,
  setupDifferences,
  unverifiedMemberFindings,
} from './adopted.js'
import { joinSourceFindings } from './networks.js'
import { removedFirst, describeMembershipChange, endpointEffects, joiningFlags } from './membership-change.js'

interface ChangeToCheck extends MembershipChange {
  /** Leaving members that still serve. They are removed after the new ones are added. */
  readonly serving?: readonly Member[]
  /** X.Y.Z, or empty if `version` is not set. */
  readonly requestedVersion: string
}

/** Finds every reason why members cannot be added, removed or moved now. */
export const memberChangeFindings = (
  desired: Desired,
  observed: Observed,
  { staying, joining, leaving, findings, serving: servingLeavers = [], requestedVersion }: ChangeToCheck,
): readonly Finding[] => {
  const newMembers = joining.map(({ member }) => member)
  const existing = [...staying, ...servingLeavers]
  return [
    ...findings,
    ...quorumFindings(observed, { joining, leaving }),
    ...staying.flatMap((member) => stayingMemberFindings(desiredFor(desired, member), observed, member)),
    ...(newMembers.some((member) => policyOf(layoutOf(desired, member)).setsCa)
      ? existing.flatMap((member) =>
          trustFindings(desired, observed, member, adviceOnNewCa(existing, joining)),
        )
      : []),
    ...linkFindings({ ...desired, members: existing }, observed, /* fixedByRestart */ new Map()),
    ...restartFindings(desired, observed),
    ...joining.flatMap(({ member, replaces, addedId }) =>
      newMemberFindings(desiredFor(desired, member), observed, member, {
        // A replaced member, or an interrupted run that already added this one (`addedId`), leaves files.
        expectsFiles: (replaces ?? addedId) !== undefined,
      }),
    ),
    ...staying.flatMap((member) => localPeerFindings(observed, member, newMembers)),
    ...reachabilityFindings([...existing, ...newMembers], observed),
    ...joinSourceFindings(desired, observed, existing, newMembers),
    ...takenNameFindings(newMembers, leaving),
    ...(joining.length > 0 ? enabledDowngradeFindings(observed, 'no new member can start meanwhile') : []),
    ...(joining.length > 0 ? joinReleaseFindings(desired, requestedVersion) : []),
  ]
}

const quorumFindings = (
  { cluster }: Observed,
  change: Pick<MembershipChange, 'joining' | 'leaving'>,
): readonly Finding[] => {
  const down = removedFirst(change).flatMap(({ member, isVoter, isServing }) =>
    isVoter && isServing !== true ? [member.name] : [],
  )
  const voters = countVoters(cluster?.members ?? [])
  const [votersLeft, quorum] = [voters - down.length, quorumOf(voters)]
  return when(down.length > 0 && votersLeft < quorum, {
    kind: 'too-few-voters-to-replace',
    about: aboutMembers(...down),
    problem: `${down.length === 1 ? 'is' : 'are'} down or without data, which leaves ${votersLeft} of ${voters} voters: fewer than the quorum of ${quorum}, without which no member can be replaced`,
    next: 'bring back any disks or hosts that you can, and start etcd there; see docs/lost-quorum.md',
  })
}

/** Reports a member that accepts peers only on loopback. A new member on another host could not start. */
const localPeerFindings = (
  observed: Observed,
  member: Member,
  newMembers: readonly Member[],
): readonly Finding[] => {
  if (newMembers.every(({ peerUrl }) => isLocalUrl(peerUrl))) return []
  // An earlier phase normally restarts it with an open port. This guards the cases in which it does not.
  const awaitsRestart = observed.cluster?.members.length === 1 && isLoneMemberUnreachable([member], observed)
  return when(awaitsRestart || isLocalUrl(member.peerUrl), {
    kind: 'peer-url-is-local',
    about: aboutMembers(member.name),
    problem: 'accepts peers only on loopback, where new members cannot reach it',
    next: 'set listen-peer-urls and initial-advertise-peer-urls in its settings to an address of its host, restart it, and give etcdctl member update the same URL',
  })
}

/** Reports a staying member that has foreign data, or is down: etcd adds no member while one is down. */
const stayingMemberFindings = (desired: Desired, observed: Observed, member: Member): readonly Finding[] => {
  const about = aboutMembers(member.name)
  const host = hostOf(observed, member)
  const { activeState } = host.service
  const isAnswering = observed.cluster?.statuses?.some((status) => status.member === member.name) ?? true
  const memberDesired = desiredFor(desired, member)
  const foreignData = withSubject(about, foreignDataFindings(memberDesired, member, host, observed.cluster))
  if (activeState === 'active' && isAnswering) return foreignData
  return [
    ...foreignData,
    {
      kind: 'member-down',
      about,
      problem: `${activeState === 'active' ? 'does not answer at its client URL' : `its service is ${activeState}`}, and members are changed only while all that stay are healthy`,
      next: `check its journal and start it (${shell`systemctl start ${layoutOf(desired, member).serviceName}`}); if its disk is permanently lost, stop the service and empty its data directory to have the member replaced`,
      ...differentCaCause(memberDesired, host, observed.hosts),
      down: true,
    },
  ]
}

const trustFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  fix: RunRemedy,
): readonly Finding[] => {
  const { files } = hostOf(observed, member)
  const distrusted = caNamesMissingFrom(desired.certificates.issuerPem ?? '', files.ca?.text ?? '')
  return when(distrusted.length > 0, {
    kind: 'new-ca-not-trusted',
    about: aboutMembers(member.name),
    problem: `does not trust ${distrusted.join(', ')}, from which new members would get their certificates`,
    ...fix,
  })
}

/**
 * Advises how to make the members trust a new CA. Installing it needs restarts, which are impossible while a
 * joining member is already listed (lost, or still a learner). That member must first join with the old CA.
 */
const adviceOnNewCa = (existing: readonly Member[], joining: readonly JoiningMember[]): RunRemedy => {
  const listed = joining.filter(
    ({ replaces, addedId }) => replaces?.isListed === true || addedId !== undefined,
  )
  if (listed.length === 0) {
    return {
      next: 'deploy that CA first, with hosts as the member list is now',
      advice: { onlyHosts: existing.map(({ address }) => address), isFirst: true },
    }
  }
  const names = listed.map(({ member }) => member.name).join(' and ')
  const requiredInputs = [
    'prune',
    ...when(existing.length % 2 === 0, 'allow-even-members'),
    ...when(existing.length <= 2, 'allow-downtime'),
  ]
  const next =
    `deploy once with the previous ca-cert and its key, which brings ${names} into the cluster, and rotate the CA after that; ` +
    `if that key is gone, deploy the new CA with only ${existing.map(({ name }) => name).join(' and ')} in hosts and with ${requiredInputs.join(', ')} set to true, then add ${names} again`
  // `advice` is `next` as data: a run that comes before this one, with these inputs set as they were before.
  return { next, advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true } }
}

/** `--initial-cluster` could not tell a new member from a serving member with the same name. */
const takenNameFindings = (
  newMembers: readonly Member[],
  leaving: MembershipChange['leaving'],
): readonly Finding[] =>
  newMembers
    .filter(({ name }) => leaving.some(({ member, isServing }) => isServing && member.name === name))
    .map((member) => ({
      kind: 'name-in-use',
      about: { kind: 'requested-member', member },
      problem: 'has the name of a running member that will be removed',
      next: 'give it another name: write name=NAME after its address',
    }))

/** New members begin with the running release, so `etcd-args` and `archive` must fit that release. */
const joinReleaseFindings = (desired: Desired, requestedVersion: string): readonly Finding[] => {
  const { archive, version } = desired.release
  if (['', version].includes(requestedVersion)) return []
  const reason = `new members begin with ${version}, which the others run`
  return [
    ...unknownFlagFindings(desired, version, `${reason}: set it once all members run ${requestedVersion}`),
    ...when(archive !== '' && !archive.includes('{version}'), {
      kind: 'archive-of-other-release',
      about: aboutInput('archive'),
      problem: `contains etcd ${requestedVersion}, but ${reason}`,
      next: 'write {version} in its name, or change the release in a run of its own',
    }),
  ]
}

/**
 * Plans or refuses the step that makes the member list match `hosts`, after an optional snapshot. Members
 * that are down are removed first, which costs no fault tolerance. New members then join as learners, and
 * members that still serve are removed last. Also returns the state that this step reaches: `requested` with
 * the release, certificates and paths that new members start with.
 */
export const planMembers = (
  requested: Desired,
  observed: Observed,
  change: MembershipChange,
  now: Date,
): PlannerResult => {
  const { staying, joining, leaving } = change
  const refuse = (plan: Plan): PlannerResult => ({ plan, desired: requested })
  const servingLeavers = leaving.flatMap(({ member, isServing, isInHosts }) =>
    isServing && isInHosts ? [member] : [],
  )
  const oldNames = [...staying, ...servingLeavers].map(({ name }) => name)
  const oldHosts = observed.hosts.filter(({ member }) => oldNames.includes(member))
  const oldRelease = runningRelease(requested, { ...observed, hosts: oldHosts })
  if (!oldRelease.ok)
    return refuse(blocked('version is not set, and the members run different releases', oldRelease))
  const version = versionForNewMembers(requested, observed, change, oldRelease.release.version)
  // During a CA rotation, new members get the certificate settings of its next step.
  const [certificates = requested.certificates] = caChangeSteps(requested, oldHosts, now) ?? []
  const target: TargetState = { ...requested, certificates, release: { ...requested.release, version } }
  const joiners = planJoiners(target, observed, change, now)
  const layouts = joiners.flatMap(({ member, setup }) =>
    setup ? [[member.name, setup.layout] as const] : [],
  )
  // New members of an adopted cluster (one that another tool installed) each have their own paths.
  const desired = withIndividualLayouts(target, layouts)
  const findings = [
    ...memberChangeFindings(desired, observed, {
      ...change,
      serving: servingLeavers,
      requestedVersion: requested.release.version,
    }),
    ...unverifiedMemberFindings(observed, [...staying, ...servingLeavers]),
    ...joiners.flatMap(({ member, findings = [] }) => withSubject(aboutMembers(member.name), findings)),
  ]
  if (findings.length > 0) return refuse(blocked('the members cannot be changed now', { findings }))

  const cluster = observed.cluster!
  const firstStartHosts = joiners.map((joiner) => planJoinerHost(desired, observed, joiner, now))
  const files = joiners.flatMap(({ member, setup }) => copiedFileChanges(member, setup))
  const warnings = [
    ...membershipWarnings(observed, change),
    ...joiners
      .filter(({ setup }) => setup?.installation === undefined)
      .flatMap(({ member }) => missingDropInWarnings(desired, oldHosts, hostOf(observed, member))),
    ...when(
      requested.stopAfter !== undefined && joining.length > 0,
      `stop-after does not limit new members, which get the requested settings and etcd ${version}: ${joining.map(({ member }) => member.name).join(', ')}`,
    ),
    ...staying
      .map((member) => hostOf(observed, member))
      .flatMap((host) => riskWarnings(desired, host, !policyAfter(desired, host).setsAllFlags)),
  ]
  const snapshotCandidates = (staying.length > 0 ? staying : servingLeavers).map((member) => ({
    member,
    host: hostOf(observed, member),
    isLeader: cluster.statuses?.some((status) => status.member === member.name && status.isLeader) === true,
  }))
  const snapshotSource =
    requested.snapshot.when === 'never'
      ? undefined
      : memberForSnapshot(snapshotCandidates, (one) => snapshotStorageFindings(desired, observed, one))
  const obstacles = snapshotSource ? snapshotStorageFindings(desired, observed, snapshotSource) : []
  if (obstacles.length > 0)
    return refuse(
      blocked('no host can store the snapshot before the members change', { findings: obstacles }),
    )
  const description = describeMembershipChange(cluster.members, change)
  const clientEffects = endpointEffects(cluster.members, change)
  return {
    desired,
    plan: {
      kind: 'ready',
      clusterId: cluster.clusterId,
      units: firstStartHosts.map(({ unit }) => unit),
      ...(files.length > 0 && { files }),
      ...(warnings.length > 0 && { warnings }),
      ...(clientEffects.length > 0 && { clientEffects }),
      stages: planStages({
        ...NO_WORK,
        desired,
        observed,
        skipsVerify: true,
        snapshotOn: snapshotSource && {
          member: snapshotSource.member.name,
          reason: 'before the first member is added or removed',
        },
        membership: { ...change, firstStartHosts },
      }),
      ...clusterSummary(cluster.clusterId, description.summary),
      quorum: description.quorum,
      notes: [
        ...joining.flatMap(({ member }) => storageNotes(hostOf(observed, member), layoutOf(desired, member))),
        ...leaving.flatMap(({ member, isServing, isInHosts }) =>
          when(
            isServing && !isInHosts,
            `${member.name} is running, but is not in hosts: its etcd will exit, and its service and data stay on that host (to clean up, add the host with leave, or run ${shell`systemctl disable --now ${layoutOf(desired, member).serviceName}`} there)`,
          ),
        ),
      ],
    },
  }
}

/** A joining member with its `--initial-cluster` flags. In an adopted cluster, `setup` has its files. */
type PlannedJoiner = JoiningMember & Partial<PlannedSetup> & { readonly joinFlags: readonly EtcdFlag[] }

const planJoiners = (
  desired: Desired,
  observed: Observed,
  { joining, leaving }: MembershipChange,
  now: Date,
): readonly PlannedJoiner[] => {
  const absentIds = [
    ...joining.flatMap(({ replaces, addedId }) => [replaces?.id, addedId]),
    ...leaving.flatMap(({ id, isServing }) => (isServing ? [] : id)),
  ]
  const present = observed.cluster!.members.filter(({ id }) => !absentIds.includes(id))
  return joiningFlags(present, joining).map((joinFlags, index) => {
    const joiner = { ...joining[index]!, joinFlags }
    const planned = planSetup(desired, observed, { ...joiner, now })
    return { ...joiner, ...(planned ?? { findings: inheritedListenerFindings(desired, joiner.member) }) }
  })
}

const planJoinerHost = (
  desired: Desired,
  observed: Observed,
  { member, replaces, setup, joinFlags }: PlannedJoiner,
  now: Date,
): FirstStartHost & { readonly unit: PlannedUnit } => {
  const observedHost = hostOf(observed, member)
  // The replaced member is stopped by then.
  const host = replaces ? { ...observedHost, process: undefined } : observedHost
  if (setup) {
    const unit = { member: member.name, text: '', adoptedSetup: setup }
    return { member, host, unit, differences: setupDifferences(desired, member, setup) }
  }
  const flagOverrides = new Map(joinFlags.map(({ name, value }) => [name, value]))
  // The final unit refuses to start without a WAL. The one for the first start cannot, as there is none yet.
  const render = (requiresWal: boolean): string => renderUnit(desired, member, { flagOverrides, requiresWal })
  const unit = { member: member.name, firstStartText: render(false), text: render(true) }
  const differences = differencesOf(desired, member, host, {
    phase: 'starting',
    unit: unit.firstStartText,
    now,
  }).filter(({ aspect }) => aspect !== 'certificate' || !mustKeepCertificate(desired, observed, member, now))
  return { member, host, unit, differences }
}

/**
 * Returns the release of the members. Mixed releases are expected during a downgrade, or if `version` is
 * set (an upgrade may be in progress), and the oldest is returned. Otherwise they are reported as findings.
 */
const runningRelease = (requested: Desired, observed: Observed): ResolvedRelease => {
  const { release } = requested
  const version = lowestVersion(observed.hosts.map((host) => currentVersionOf(host, observed.cluster)))
  return (release.version === '' && !hasDowngradeMarker(observed.hosts)) || version === ''
    ? releaseOfCluster({ ...requested, release: { ...release, version: '' } }, observed)
    : { ok: true, release: { ...release, version }, logLine: '' }
}

/**
 * Chooses the version that new members start with: normally the running one. During a downgrade, they start
 * with the older, requested version if the cluster accepts it, and so need no downgrade of their own. With
 * `stop-after`, a replaced member keeps its host's older patch version: the rollout has not reached it yet.
 */
const versionForNewMembers = (
  requested: Desired,
  observed: Observed,
  { joining }: MembershipChange,
  runningVersion: string,
): string => {
  const { release, stopAfter } = requested
  if (joining.length === 0 || release.version === '') return runningVersion
  const { minor, isMinorGuessed } = oldestAcceptedMinor(requested, observed)
  const isAccepted = minorOf(release.version) === minor && !isMinorGuessed && !isDowngradeEnabled(observed)
  const patches = joining
    .filter(({ replaces }) => stopAfter !== undefined && replaces?.isListed)
    .map(({ member }) => installedVersion(hostOf(observed, member)))
    .filter((version) => minorOf(version) === minorOf(runningVersion))
  // Checks as if one member still ran X.Y.0 of `to`, which keeps the cluster version at X.Y.
  const isSafe = (to: string): boolean =>
    checkUpgrade({
      from: [runningVersion, `${minorOf(to)}.0`].map((version) => ({ member: '', version })),
      to,
      flags: [],
    }).ok
  return lowestVersion([runningVersion, ...[...when(isAccepted, release.version), ...patches].filter(isSafe)])
}
