/**
 * Plans two kinds of move: of members' data and WAL directories to the requested paths (`move-data`), and of
 * an entry in etcd's member list to the address at which its member already serves.
 */
import { shell } from '../../advised-command.js'
import { type Desired, stayingAndLeavingMembers, layoutOf } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import { type Member, hasPeerUrl, isPlainUrl } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import { type DirectoryMove, walDirFlag } from '../../cluster/paths.js'
import { countVoters } from '../../cluster/status/answers.js'
import { lowestVersion } from '../../cluster/version.js'
import { listensAt, runningSettings, serviceSettings } from '../../etcd/settings/settings.js'
import { urlsInEffect } from '../../etcd/settings/tls.js'
import type { AdvisedRun } from '../../failure.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { dataChangeFindings } from '../checks/checks.js'
import { flagValueFindings } from '../checks/environment.js'
import { foreignDataFindings, memberIdentityFindings } from '../checks/identity.js'
import { linksFixedByRestartOf } from '../checks/links.js'
import { copiesOfMove } from '../checks/member-copies.js'
import { pruneAdvice } from '../checks/surplus-members.js'
import { unitChange } from '../differences/text-diff.js'
import { unitForExistingMember } from '../differences/unit.js'
import { downtimeFindings } from '../downtime.js'
import { when, withSubject } from '../findings.js'
import { clusterSummary, aboutMembers, type Finding, type Plan, type Remedy } from '../plan.js'
import { outdatedListRiskFindings } from '../release/raft-snapshots.js'
import { NO_WORK, type MemberDataMove } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { largestDatabase } from '../state/database.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember, oldPortAdvice, matchesNameOrAddress } from '../state/member-list.js'
import { changesOnlyScheme, type MovedMember } from '../state/moved-members.js'
import { currentVersionOf } from '../state/versions.js'
import { unknownFlagFindings } from '../unset-inputs/release-and-token.js'
import { memberChangeFindings } from './plan-members.js'
import { membershipChange } from './membership-change.js'

interface Directories {
  readonly data: string
  /** Empty if the WAL is inside the data directory. */
  readonly wal: string
}

/**
 * Returns the members whose data or WAL must move to the requested directories; none without `move-data`.
 * Members that an interrupted run moved and left stopped are included with no moves, because they must serve
 * again before another member is stopped. Returns none if no member has anything left to move.
 */
export const findDataMoves = (desired: Desired, observed: Observed): readonly MemberDataMove[] => {
  const { cluster } = observed
  if (cluster === undefined || desired.moveData !== true) return []
  const to: Directories = { data: desired.layout.dataDir, wal: walDirFlag(desired.layout) }
  const candidates = desired.members.flatMap((member) => {
    const host = hostOf(observed, member)
    // The refusal for a member whose directories cannot move advises `layout: own`.
    const from = policyOf(layoutOf(desired, member)).setsDirectories ? currentDirectories(host) : undefined
    if (from === undefined || findListedMember(cluster, member.peerUrl) === undefined) return []
    const moves = movesBetween(from, to)
    const isLeftStopped =
      host.service.activeState === 'inactive' && hasOwnData(desired, cluster, member, host)
    return when(moves.length > 0 || isLeftStopped, { member, moves })
  })
  return candidates.some(({ moves }) => moves.length > 0) ? candidates : []
}

/**
 * Refuses a run that lacks `move-data` although running members use other directories than requested. Other
 * checks report the plain case. This one covers data directories that also differ from each other, and added
 * or removed members, unless `membershipChange` can plan that. Call this only if `move-data` is not set.
 */
export const refusalWithoutMoveData = (desired: Desired, observed: Observed): Plan | undefined => {
  const { cluster } = observed
  if (cluster === undefined) return undefined
  const { members, leaving = [], prune, layout } = desired
  const neededMoves = findDataMoves({ ...desired, moveData: true }, observed).filter(
    ({ member }) => hostOf(observed, member).process !== undefined,
  )
  if (neededMoves.length === 0 || membershipChange(desired, observed)) return undefined
  const changesMembers =
    prune === true || leaving.length > 0 || members.some(({ peerUrl }) => !findListedMember(cluster, peerUrl))
  const dataDirs = members
    .filter(({ peerUrl }) => findListedMember(cluster, peerUrl))
    .flatMap((member) => currentDirectories(hostOf(observed, member))?.data ?? [])
  // The directories differ from each other, and some member has no data in the requested one.
  const hasMixedDirs =
    new Set(dataDirs).size > 1 && neededMoves.some(({ member }) => !hostOf(observed, member).hasMemberData)
  if (!changesMembers && !hasMixedDirs) return undefined
  const next = `the members have different directories: set move-data to true, which brings the data of all to ${layout.dataDir}`
  const findings = neededMoves.flatMap(({ member }) =>
    memberIdentityFindings(desired, member, hostOf(observed, member), /* isListKnown */ true).map(
      (finding) => ({
        about: aboutMembers(member.name),
        ...finding,
        ...(hasMixedDirs && finding.advice?.set?.['move-data'] !== undefined && { next }),
      }),
    ),
  )
  return blockedIfAny('members keep their data in directories that differ from the inputs', findings)
}

/** Checks that a host has the complete data of its own member, so that it may be started. */
const hasOwnData = (
  desired: Desired,
  cluster: ClusterObserved,
  member: Member,
  host: HostObserved,
): boolean =>
  host.hasMemberData &&
  host.damaged === undefined &&
  host.dataIdentity?.clusterId === cluster.clusterId &&
  host.dataIdentity.memberId === findListedMember(cluster, member.peerUrl)?.id &&
  foreignDataFindings(desired, member, host, cluster).length === 0

const currentDirectories = (host: HostObserved): Directories | undefined => {
  const settings = serviceSettings(host)
  if (settings?.get('data-dir').from !== 'flag') return undefined
  return { data: settings.value('data-dir'), wal: settings.value('wal-dir') }
}

/** A WAL inside the data directory moves with the data. */
const movesBetween = (from: Directories, to: Directories): readonly DirectoryMove[] => {
  const defaultWal = `${to.data}/member/wal`
  const [oldWal, newWal] = [from.wal || defaultWal, to.wal || defaultWal]
  return [
    ...(from.data === to.data ? [] : [[`${from.data}/member`, `${to.data}/member`] as const]),
    ...(oldWal === newWal ? [] : [[oldWal, newWal] as const]),
  ]
}

/** Plans or refuses the step that moves data, one member at a time. It also applies other unit changes. */
export const planDataMoves = (
  desired: Desired,
  observed: Observed,
  dataMoves: readonly MemberDataMove[],
): Plan => {
  const cluster = observed.cluster!
  const namesToStop = dataMoves.map(({ member }) => member.name)
  const namesWithMoves = dataMoves.flatMap(({ member, moves }) => (moves.length > 0 ? [member.name] : []))
  const staying = stayingAndLeavingMembers(desired).filter(
    ({ name, peerUrl }) => !namesToStop.includes(name) && findListedMember(cluster, peerUrl) !== undefined,
  )
  const hosts = dataMoves.map(({ member }) => hostOf(observed, member))
  const runningVersion = lowestVersion(hosts.map((host) => currentVersionOf(host, observed.cluster)))
  const findings = [
    ...hosts.flatMap((host) => missingDataFindings(desired, host)),
    ...dataMoves.flatMap(({ member, moves }) => {
      const copies = copiesOfMove(desired.layout, hostOf(observed, member), largestDatabase(observed), moves)
      return moves.length > 0 ? dataChangeFindings(desired, observed, member, copies) : []
    }),
    ...dataMoves.flatMap((one) => moveTargetExistsFindings(one, hostOf(observed, one.member))),
    ...learnerDuringMoveFindings(cluster),
    ...listedElsewhereFindings(desired, observed),
    // The members are started again on the release that they had.
    ...(runningVersion === ''
      ? []
      : unknownFlagFindings(desired, runningVersion, 'move the data first, and set it in a run after that')),
    ...dataMoves.flatMap(({ member }) =>
      withSubject(aboutMembers(member.name), flagValueFindings(desired, member, hostOf(observed, member))),
    ),
    ...memberChangeFindings(desired, observed, {
      staying,
      joining: [],
      leaving: [],
      findings: [],
      requestedVersion: '',
    }),
    ...notInHostsDuringMoveFindings(desired, observed, cluster),
    ...outdatedListRiskFindings(desired, observed, namesToStop, DEPLOY_WITH_OLD_DIRECTORIES).map(
      (finding) => ({
        ...finding,
        next: `${finding.next}, and move the data after that`,
      }),
    ),
    ...downtimeFindings(desired.roll, {
      members: namesToStop,
      voters: countVoters(cluster.members),
      cause: 'must be stopped',
    }),
  ]
  if (findings.length > 0) return blocked('the data of members cannot be moved now', { findings })
  const { clusterId } = cluster
  const units = dataMoves.map(({ member }) => {
    const host = { ...hostOf(observed, member), hasMemberData: true }
    return { member: member.name, text: unitForExistingMember(desired, member, host, observed.cluster) }
  })
  return {
    kind: 'ready',
    clusterId,
    units,
    files: units
      .map(({ member, text }) => unitChange(desired, hostOf(observed, { name: member }), text))
      .filter(({ before, after }) => before !== after),
    stages: planStages({ ...NO_WORK, desired, observed, skipsVerify: true, dataMoves }),
    ...clusterSummary(
      clusterId,
      `move the data of ${namesWithMoves.join(' and ')}${namesWithMoves.length > 1 ? ', one at a time' : ''}`,
    ),
    notes: [
      'each member is stopped while its data is moved; if it then fails to start, its host moves the data back',
    ],
  }
}

/** Advises a run before this one, with these two inputs set as they were before. */
const DEPLOY_WITH_OLD_DIRECTORIES: AdvisedRun = { asBefore: ['data-dir', 'wal-dir'], isFirst: true }

const CHANGE_ADDRESS_FIRST: Remedy = {
  next: 'its name is in hosts with another address: first deploy with the old data-dir and wal-dir, then move the data',
  advice: DEPLOY_WITH_OLD_DIRECTORIES,
}

/** Reports listed members that are not in `hosts`, which would fail the health checks of a data move. */
const notInHostsDuringMoveFindings = (
  desired: Desired,
  observed: Observed,
  cluster: ClusterObserved,
): readonly Finding[] =>
  cluster.members
    .filter(
      (row) =>
        !stayingAndLeavingMembers(desired).some(({ peerUrl }) => findListedMember(cluster, peerUrl) === row),
    )
    .map((row) => ({
      kind: 'unreached-during-move',
      about: { kind: 'listed-member', row },
      problem:
        'is in the member list but not in hosts, and data is moved only while every member can be checked',
      next: 'add its host to hosts; if it is permanently lost, first deploy with prune and the old data-dir and wal-dir',
      ...(stayingAndLeavingMembers(desired).some((member) => matchesNameOrAddress(member, row)) &&
        CHANGE_ADDRESS_FIRST),
      ...(desired.prune === true ? { advice: DEPLOY_WITH_OLD_DIRECTORIES } : pruneAdvice(observed, row)),
      ...oldPortAdvice(desired, row),
    }))

/**
 * Reports members that do not listen at their listed peer URL, because their restart at a new address was
 * rolled back. `both-ways` stands for that case: only a restart lets the other members reach them again.
 */
const listedElsewhereFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  desired.members
    .filter((member) => findListedMember(observed.cluster!, member.peerUrl))
    .filter((member) => linksFixedByRestartOf(desired, observed, member) === 'both-ways')
    .map(({ name, peerUrl }) => ({
      kind: 'old-address-during-move',
      about: aboutMembers(name),
      problem: `is listed at ${peerUrl} but does not listen there yet, and data is moved only while all members reach each other`,
      next: 'first deploy with the old data-dir and wal-dir, which restarts it there',
      advice: DEPLOY_WITH_OLD_DIRECTORIES,
    }))

/** Reports learners that no earlier step could promote or remove. They would fail a move's health checks. */
const learnerDuringMoveFindings = ({ members }: ClusterObserved): readonly Finding[] =>
  members
    .filter(({ isLearner }) => isLearner)
    .map((row) => ({
      kind: 'learner-during-move',
      about: { kind: 'listed-member', row },
      problem: 'is a learner, and data is moved only while every member votes',
      next: 'first deploy with the old data-dir and wal-dir: it is promoted if it is in hosts, and removed with leave or prune',
      advice: DEPLOY_WITH_OLD_DIRECTORIES,
    }))

/**
 * Reports a target directory that already exists. If a stopped member's data is no longer at the old path,
 * the target may be that data, and is not reported.
 */
const moveTargetExistsFindings = (
  { member, moves }: MemberDataMove,
  { process, stoppedUnitDataDirs = [], existingDataDirs = [] }: HostObserved,
): readonly Finding[] => {
  const isAtSource = (from: string): boolean =>
    process !== undefined || stoppedUnitDataDirs.some((dir) => from === dir || from === `${dir}/member`)
  return moves
    .filter(([from, to]) => existingDataDirs.includes(to) && isAtSource(from))
    .slice(0, 1)
    .map(([from, to]) => ({
      kind: 'move-target-exists',
      about: aboutMembers(member.name),
      problem: `${to} already exists, so ${from} cannot be moved there`,
      next: `choose another directory, or rename what is in the way: ${shell`mv -T ${to} ${to}.kept-1`}`,
    }))
}

// `stoppedUnitDataDirs` has the data directories of a stopped service; undefined if it runs or has no unit.
const missingDataFindings = (
  { layout }: Desired,
  { member, hasMemberData, stoppedUnitDataDirs }: HostObserved,
): readonly Finding[] =>
  when(!hasMemberData && stoppedUnitDataDirs !== undefined && stoppedUnitDataDirs.length === 0, {
    kind: 'no-data-to-move',
    about: aboutMembers(member),
    problem: `has no data in its old directory or in ${layout.dataDir}`,
    next: 'if a run was interrupted while it moved this data, repeat that run first; otherwise bring its disk back (is it mounted?); if it is permanently lost, deploy with the old data-dir and wal-dir, which replaces the member, and move the data after that',
    advice: DEPLOY_WITH_OLD_DIRECTORIES,
  })

/**
 * Plans the step that corrects the member list for members that already serve at a new address; undefined if
 * there are none. An interrupted run or a manual change can leave that state. Nothing is restarted.
 */
export const planAddressCorrection = (
  desired: Desired,
  observed: Observed,
  moved: readonly MovedMember[],
): Plan | undefined => {
  const listedAtOldAddress = moved.filter(({ member, listEntry, isServing }) => {
    const settings = runningSettings(hostOf(observed, member))
    if (!isServing || settings === undefined) return false
    // The host may have rolled back the restart with TLS, or the run may have ended before that restart.
    if (changesOnlyScheme({ member, listEntry })) {
      const listeners = urlsInEffect(settings.knownFlags, 'listen-peer-urls')
      return listeners.some((url) => isPlainUrl(url) === isPlainUrl(member.peerUrl))
    }
    const flagHasPeerUrl = (flag: string): boolean =>
      hasPeerUrl({ peerUrls: settings.urls(flag) }, member.peerUrl)
    // A member with TLS that listens on all addresses may not have a certificate for the new one yet.
    const isPlain = isPlainUrl(member.peerUrl) && flagHasPeerUrl('initial-advertise-peer-urls')
    return isPlain ? listensAt(settings, member.peerUrl) : flagHasPeerUrl('listen-peer-urls')
  })
  if (listedAtOldAddress.length === 0) return undefined
  const { clusterId } = observed.cluster!
  return {
    kind: 'ready',
    clusterId,
    units: [],
    stages: planStages({ ...NO_WORK, desired, observed, listedAtOldAddress, skipsVerify: true }),
    ...clusterSummary(
      clusterId,
      `correct the address of ${listedAtOldAddress.map(({ member }) => member.name).join(' and ')} in the member list`,
    ),
    notes: ['no member is restarted for that'],
  }
}
