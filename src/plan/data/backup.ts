/** Plans the `backup` operation, and chooses the member from which the snapshot is taken. */
import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import {
  clusterNamed,
  type ClusterObserved,
  type MemberStatus,
  type Observed,
} from '../../cluster/observed.js'
import { countVoters } from '../../cluster/status/answers.js'
import { describeAlarm } from '../../cluster/status/alarms.js'
import { describeDivergence, DIVERGED, highestRevision } from '../../cluster/status/divergence.js'
import { OUTDATED_LIST_ADVICE } from '../../cluster/status/raft-members.js'
import { describeMixedVersions, isDowngrade, minorOf } from '../../cluster/version.js'
import { canBumpRevision, BUMPS_SINCE } from '../../etcd/releases/upgrade.js'
import { count } from '../../text.js'
import { refusalOfDivergence, blocked, describeFinding } from '../blocked.js'
import { alarmFindings } from '../checks/alarms.js'
import { authenticationFindings, deniesAccess } from '../checks/authentication.js'
import { checkHost } from '../checks/checks.js'
import { deletedDataFindings, preferringIntactData } from '../checks/database.js'
import { when, withSubject } from '../findings.js'
import { membersWithOutdatedList } from '../members/outdated-list.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { snapshotToolFindings } from '../release/upgrade.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { otherClustersNotes } from '../stages/retention.js'
import { inBackupOrder } from '../stages/snapshot-host.js'
import { findListedMember } from '../state/member-list.js'
import { planOldDataRemoval } from './old-data.js'

const REFUSED = 'no snapshot can be taken'
const PURPOSE = 'take a snapshot'

interface SnapshotSource {
  readonly member: Member
  readonly host: HostObserved
  readonly status: MemberStatus
  readonly isLeader: boolean
}

/**
 * Plans a snapshot on the next healthy member whose host can store it, and the deletions of
 * `remove-old-data`. A member that is down or a NOSPACE alarm does not block it. If the members' data has
 * diverged, the snapshot comes from the majority, and is refused if there is none.
 */
export const planBackup = (desired: Desired, observed: Observed): Plan => {
  const { cluster } = observed
  const agreeing = cluster && agreeingMajority(cluster)
  const refusal = agreeing ? undefined : refusalOfDivergence(observed)
  if (refusal !== undefined) return refusal
  const outdated = membersWithOutdatedList(observed)
  const healthy = (cluster ? snapshotSources(desired, observed, cluster) : []).filter(
    ({ member }) => agreeing?.includes(member.name) ?? true,
  )
  // A member whose raft uses an outdated member list may have missed writes.
  const isOutdated = ({ member }: SnapshotSource) => outdated.some((entry) => entry.member === member.name)
  const sources = inBackupOrder(preferringIntactData(healthy), observed).toSorted(
    (a, b) => Number(isOutdated(a)) - Number(isOutdated(b)),
  )
  if (cluster === undefined || sources.length === 0) {
    const ifDown = 'there is no healthy member to take a snapshot from'
    return refusalWithoutSource(desired, observed, { purpose: PURPOSE, ifDenied: REFUSED, ifDown })
  }
  const obstacles = sources.map((one) => snapshotHostFindings(desired, observed, one))
  const chosen = obstacles.findIndex((ofHost) => ofHost.length === 0)
  const source = sources[chosen]
  const findings = [...snapshotClusterFindings(observed, cluster), ...(source ? [] : obstacles.flat())]
  if (source === undefined || findings.length > 0) return blocked(REFUSED, { findings })
  const { name } = source.member
  const others = sources.filter((one) => one !== source)
  const snapshotOn = {
    member: name,
    reason: !source.isLeader
      ? 'it is a follower'
      : others.length === 0
        ? 'no other member is healthy'
        : others.every(isOutdated)
          ? 'all others use an outdated member list'
          : chosen > 0
            ? 'a follower cannot store it'
            : 'the previous snapshot is on the follower',
  }
  const { removals, ...oldDataPlan } = planOldDataRemoval(desired, observed)
  const warnings = [
    ...oldDataPlan.warnings,
    ...obstacles
      .slice(0, chosen)
      .flat()
      .map((finding) => `the backup goes to ${name} instead: ${describeFinding(finding)}`),
    ...backupWarnings(observed, cluster),
    ...divergenceWarnings(cluster, agreeing ?? []),
    ...restoreReleaseWarnings(source.status.version),
    ...outdated.map(({ member, says }) => `${member} ${says}; ${OUTDATED_LIST_ADVICE}`),
  ]
  const notes = [...comparisonNotes(observed, name), ...otherClustersNotes(observed)]
  return {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, snapshotOn, removals, skipsVerify: false }),
    summary: `take a snapshot of ${clusterNamed(cluster.clusterId)} on ${name}, without a restart`,
    units: [],
    clusterId: cluster.clusterId,
    ...(notes.length > 0 && { notes }),
    ...(warnings.length > 0 && { warnings }),
  }
}

export const describeExtent = ({ keys }: { readonly keys?: number | undefined }): string =>
  keys === undefined ? '' : ` (compared ${count(keys, 'key')})`

/** Describes the result of comparing the data of the snapshot's member with that of the others. */
export const comparisonNotes = ({ source: comparison }: Pick<Observed, 'source'>, member: string) => [
  ...(comparison?.kind === 'same'
    ? [`${comparison.members.join(', ')} hold the same data${describeExtent(comparison)}`]
    : []),
  ...(comparison?.kind === 'unknown'
    ? [`the data of ${member} cannot be compared: ${comparison.reason}`]
    : []),
]

/**
 * Returns the members that agree with each other in a diverged cluster, if they are more than half of its
 * voters. Returns undefined if another member may have writes that they lack, as when most members have lost
 * their disks and started anew.
 */
export const agreeingMajority = (cluster: ClusterObserved): readonly string[] | undefined => {
  const { divergence, statuses = [] } = cluster
  const majority = divergence?.sides.find(
    ({ members }) => 2 * members.length > countVoters(cluster.members),
  )?.members
  const hasEntriesUnknownToLeader = divergence?.shownBy === 'log'
  if (majority === undefined || hasEntriesUnknownToLeader) return undefined
  if (divergence?.shownBy === 'hashes' && !divergence.historiesDiffer) return majority
  const topRevision = (inMajority: boolean): bigint => {
    const side = statuses.filter(({ member }) => majority.includes(member) === inMajority)
    return BigInt(highestRevision(side.map(({ revision = '0' }) => revision)))
  }
  return topRevision(true) > topRevision(false) ? majority : undefined
}

export const divergenceWarnings = (
  { divergence }: ClusterObserved,
  agreeing: readonly string[],
): readonly string[] => {
  if (divergence === undefined) return []
  const outvoted = divergence.sides
    .flatMap(({ members }) => members)
    .filter((name) => !agreeing.includes(name))
  return [
    `${DIVERGED}: ${describeDivergence(divergence)}; the backup skips ${outvoted.join(', ')} and has the data of the majority, and no older snapshot is deleted until the members agree; see docs/troubleshooting.md, "The members hold different data"`,
  ]
}

/** Warns if a restore will need another release than the one that the cluster runs. */
export const restoreReleaseWarnings = (version: string): readonly string[] =>
  when(
    !canBumpRevision(version),
    `restore cannot use etcd ${version}, whose tools cannot raise the revision: restoring this snapshot will need etcd ${BUMPS_SINCE[minorOf(version)]} or later`,
  )

/**
 * Returns the voters that see a leader. A learner serves no snapshot
 * (server/etcdserver/api/v3rpc/interceptor.go).
 */
export const snapshotSources = (
  { members }: Desired,
  { hosts }: Observed,
  cluster: ClusterObserved,
): readonly SnapshotSource[] =>
  members.flatMap((member) => {
    const host = hosts.find((one) => one.member === member.name)
    const status = cluster.statuses?.find((one) => one.member === member.name)
    const inOtherCluster = cluster.elsewhere?.some((one) => one.member === member.name) === true
    const isLearner = findListedMember(cluster, member.peerUrl)?.isLearner === true
    const seesLeader = status?.raft !== undefined
    if (host === undefined || !seesLeader || inOtherCluster || isLearner) return []
    return { member, host, status, isLeader: status.isLeader }
  })

/**
 * Refuses an operation that no member can serve, with a finding for each member that denies access or is
 * down. The summary is `ifDenied` if any member denies access, and `ifDown` otherwise.
 */
export const refusalWithoutSource = (
  { members }: Desired,
  observed: Observed,
  { purpose, ifDenied, ifDown }: Readonly<Record<'purpose' | 'ifDenied' | 'ifDown', string>>,
): Plan => {
  const denied = authenticationFindings(observed, purpose)
  const down = members.flatMap(({ name }) =>
    deniesAccess(observed, name) ? [] : downFinding(observed, name),
  )
  return blocked(denied.length > 0 ? ifDenied : ifDown, { findings: [...denied, ...down] })
}

const downFinding = ({ hosts, silentMembers = [] }: Observed, name: string): Finding => {
  const state = hosts.find(({ member }) => member === name)?.service.activeState
  const reason = silentMembers.find(({ member }) => member === name)?.reason
  const problem =
    state === undefined
      ? 'its host could not be reached'
      : state === 'active'
        ? `does not answer, or sees no leader${reason === undefined ? '' : `: ${reason}`}`
        : `its service is ${state}`
  const next = 'bring it back first'
  return { kind: 'member-down', about: aboutMembers(name), problem, next, down: state !== undefined }
}

/**
 * Reports what blocks a snapshot on any host: members of several clusters, a CORRUPT alarm, and denied
 * access. `purpose` names the operation in the message about denied access.
 */
export const snapshotClusterFindings = (
  observed: Observed,
  cluster: ClusterObserved,
  purpose = PURPOSE,
): readonly Finding[] => [
  ...(cluster.elsewhere ?? []).map(({ member, clusterId }) => ({
    kind: 'several-clusters' as const,
    about: aboutMembers(member),
    problem: `belongs to ${clusterNamed(clusterId)}, and the others to ${clusterNamed(cluster.clusterId)}`,
    next: 'list only the members of one cluster in hosts',
  })),
  ...alarmFindings({ ...cluster, alarms: cluster.alarms?.filter(({ alarm }) => alarm === 'CORRUPT') ?? [] }),
  ...authenticationFindings(observed, purpose),
]

/** Checks whether a release can send a snapshot of a deleted database file, as 3.5.30+ and 3.6.15+ can. */
const sendsDeletedDatabase = (version: string): boolean =>
  !isDowngrade([minorOf(version) === '3.6' ? '3.6.15' : '3.5.30'], version)

const snapshotHostFindings = (
  desired: Desired,
  observed: Observed,
  { member, host, status: { dbSize = 0, version } }: SnapshotSource,
): readonly Finding[] =>
  withSubject(aboutMembers(member.name), [
    ...checkHost({ desired, observed, host, tasks: new Set(['backup']), snapshotDbSize: dbSize }),
    // `isRewritable`: the database file was deleted under the running etcd, but the WAL was not.
    ...(host.deletedOpenFile?.isRewritable && !sendsDeletedDatabase(version)
      ? deletedDataFindings(desired, observed, host)
      : []),
    // A backup installs no release, so the host must already have the tool that verifies snapshots.
    ...snapshotToolFindings(
      { ...desired, release: { ...desired.release, isRetained: true } },
      { host, version },
      `run deploy with version ${version}, which installs it`,
    ),
  ])

/** Neither an alarm reported here nor a member that is down or silent blocks a backup. */
const backupWarnings = (
  { hosts, silentMembers = [] }: Observed,
  { alarms = [], statuses = [] }: ClusterObserved,
): readonly string[] => [
  ...hosts
    .filter(
      ({ member, service }) =>
        service.activeState !== 'active' && !silentMembers.some((one) => one.member === member),
    )
    .map(({ member, service }) => `${member} is down: its service is ${service.activeState}`),
  ...silentMembers.map(({ member, reason }) => `${member} does not answer: ${reason}`),
  ...alarms.map((alarm) => `the cluster has raised ${describeAlarm(alarm)}`),
  ...[describeMixedVersions(statuses) ?? []].flat(),
]
