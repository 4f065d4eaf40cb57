import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import {
  sameRaftMembers,
  hasStaleRaftBug,
  raftMembersOf,
  judgeRaftAgreement,
} from '../../cluster/status/raft-members.js'
import { highestVersion, minorOf } from '../../cluster/version.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { MINOR_UPGRADES, oldWalObstacle } from '../../etcd/releases/upgrade-rules.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { computeClusterId } from '../../etcd/storage/data.js'
import type { AdvisedRun } from '../../failure.js'
import type { MemberChange } from '../changes.js'
import { authenticationFindings } from '../checks/authentication.js'
import { when } from '../findings.js'
import { aboutMembers, subjectName, type Finding, type UpgradePlan } from '../plan.js'
import { findListedMember } from '../state/member-list.js'
import { enabledDowngradeFindings } from './downgrade.js'

export { hasStaleRaftBug }

/*
 * After restarts, an etcd 3.6 member can return to the member list from before a membership change, and
 * acknowledged writes can then be lost. At startup, the member replays its WAL from its newest raft snapshot.
 * If the WAL sets an older cluster version, the member saves a snapshot in the middle of the replay
 * (server/etcdserver/apply/apply.go, ClusterVersionSet). That snapshot has the raft configuration of that
 * point, but the current member list. The next start begins from it, and rejects the later membership changes
 * as already applied. A raft snapshot of each member, taken after the last change, prevents this.
 */

/** Why running members must save raft snapshots before any member is restarted. */
export interface RaftSnapshotNeed {
  /** One clause. */
  readonly reason: string
  /** Members that would use an outdated member list after one restart; empty if it would take two. */
  readonly atRisk: readonly string[]
}

/**
 * Returns why members must save raft snapshots before a restart, and which members one restart would affect;
 * undefined if there is no known need.
 */
export const raftSnapshotsNeeded = ({ hosts, cluster }: Observed): RaftSnapshotNeed | undefined => {
  if (cluster === undefined) return undefined
  const { members, statuses = [] } = cluster
  const affected = hosts.filter(({ member }) =>
    statuses.some((status) => status.member === member && hasStaleRaftBug(status.version)),
  )
  const atRisk = affected.filter(
    ({ raftMembers }) => judgeRaftAgreement(raftMembers, members) === 'until-restart',
  )
  if (atRisk.length > 0) {
    const names = atRisk.map(({ member }) => member)
    return {
      atRisk: names,
      reason: `after its next restart ${names.join(', ')} would use the member list from before a change (a bug in etcd 3.6)`,
    }
  }
  return affected.some((host) => replaysMembershipChange(host, cluster))
    ? {
        atRisk: [],
        reason:
          'members were changed since the last raft snapshot, and restarts could bring the old ones back (a bug in etcd 3.6)',
      }
    : undefined
}

/**
 * Checks whether a member has the current member list, but would replay its WAL at a restart from before the
 * last change of members.
 */
const replaysMembershipChange = ({ raftMembers }: HostObserved, cluster: ClusterObserved): boolean => {
  if (judgeRaftAgreement(raftMembers, cluster.members) !== 'yes') return false
  const listed = raftMembersOf(cluster.members)
  // Without a snapshot the WAL begins with the members of the bootstrap.
  return raftMembers?.snapshot === undefined
    ? listed.learners.length > 0 || computeClusterId(listed.voters) !== cluster.clusterId
    : !sameRaftMembers(raftMembers.snapshot.raft, listed)
}

/** Returns the first reason why members cannot save raft snapshots now, if any. */
export const snapshotObstacle = (desired: Desired, observed: Observed): Finding | undefined => {
  const { hosts, cluster } = observed
  const [authFinding] = authenticationFindings(observed, 'make members save raft snapshots')
  if (authFinding) return authFinding
  const { statuses = [], members = [] } = cluster ?? {}
  const silentMembers = members.flatMap((entry) => {
    const member = desired.members.find(
      ({ peerUrl }) => cluster && findListedMember(cluster, peerUrl) === entry,
    )
    const name = member?.name ?? (entry.name || entry.id)
    return when(!statuses.some((status) => status.member === name), name)
  })
  if (silentMembers.length > 0) {
    return {
      kind: 'member-down',
      about: aboutMembers(...silentMembers),
      problem: 'does not answer, and members can save raft snapshots only while all of them are up',
      next: 'bring it back, then run deploy again',
    }
  }
  const outdatedHosts = hosts.filter(({ raftMembers }) => judgeRaftAgreement(raftMembers, members) === 'no')
  if (outdatedHosts.length > 0) {
    return {
      kind: 'old-members',
      about: aboutMembers(...outdatedHosts.map(({ member }) => member)),
      problem: 'already uses an outdated member list, and would save it in its raft snapshot',
      next: 'repair that first',
    }
  }
  const otherMinors = statuses.filter(({ version }) => !hasStaleRaftBug(version))
  if (otherMinors.length > 0) {
    const newest = highestVersion(statuses.map(({ version }) => version))!
    return {
      kind: 'mixed-minors',
      about: aboutMembers(...otherMinors.map(({ member }) => member)),
      problem:
        'does not run etcd 3.6 yet, and members save raft snapshots only if all run the same minor version',
      next: `complete the upgrade to ${newest} first`,
      advice: { set: { version: newest, 'stop-after': '' } },
    }
  }
  return enabledDowngradeFindings(observed)[0]
}

export const hasTemporarySnapshotCount = (host: HostObserved): boolean =>
  runningSettings(host)?.value(TEMPORARY_SNAPSHOT_COUNT.name) === TEMPORARY_SNAPSHOT_COUNT.value

/**
 * Decides what to do about WAL entries of 3.5, which the first 3.7 releases cannot read. No host shows
 * whether any remain. Returns `save` if members can save a raft snapshot before the upgrade, or else a note
 * for the plan. Returns undefined if nothing is needed, as after a step with a low `--snapshot-count`.
 */
export const oldWalPrecaution = (
  desired: Desired,
  observed: Observed,
  upgrade: UpgradePlan | undefined,
): 'save' | { readonly note: string } | undefined => {
  const minorUpgrade = MINOR_UPGRADES.find(({ from }) =>
    upgrade?.from.every(({ version }) => minorOf(version) === from),
  )
  const note = minorUpgrade && upgrade?.minor && oldWalObstacle(minorUpgrade, upgrade.to)?.warning
  if (!note || observed.hosts.every(hasTemporarySnapshotCount)) return undefined
  // Before 3.6, etcdctl cannot enable the downgrade that triggers the snapshots. The version of another
  // tool's etcdctl is unknown, and is taken to match its etcd.
  const hasTools = !observed.hosts.some(({ binaries }) =>
    ['3.4', '3.5'].includes(minorOf(binaries.etcdctl?.version ?? '')),
  )
  return hasTools && snapshotObstacle(desired, observed) === undefined ? 'save' : { note }
}

export const describeSnapshotObstacle = (
  { reason }: RaftSnapshotNeed,
  { about, problem, next }: Finding,
): string =>
  `${reason}. Members cannot save new raft snapshots now, which would prevent it: ${subjectName(about)} ${problem}; ${next}`

export const snapshotsMustWait = (desired: Desired, observed: Observed): boolean =>
  raftSnapshotsNeeded(observed) !== undefined && snapshotObstacle(desired, observed) !== undefined

/**
 * Reports that starting these running members again on 3.6 would bring back an old member list. Every plan
 * that restarts members must ask this. `firstRun` turns the advised deploy into a run before the refused one.
 */
export const outdatedListRiskFindings = (
  desired: Desired,
  observed: Observed,
  names: readonly string[],
  firstRun?: AdvisedRun,
): readonly Finding[] => {
  const need = raftSnapshotsNeeded(observed)
  const obstacle = need?.atRisk.some((name) => names.includes(name)) && snapshotObstacle(desired, observed)
  if (!need || !obstacle) return []
  const { problem, advice } = obstacle
  return [
    {
      ...obstacle,
      kind: 'raft-snapshots-needed',
      problem: `${problem}; and ${need.reason}`,
      ...(advice && firstRun && { advice: { ...firstRun, set: { ...advice.set, ...firstRun.set } } }),
    },
  ]
}

export interface SnapshotLimitedChanges {
  /** The changes that may be made now. */
  readonly changes: readonly MemberChange[]
  /** The changes that are left to a later step. */
  readonly postponed?: readonly MemberChange[]
  /** Reasons why no member may be restarted. */
  readonly findings: readonly Finding[]
  readonly notes: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * Limits restarts while raft snapshots are needed and cannot be saved. If a planned restart would bring back
 * an old member list, only the restarts that may let members save one stay; without any, a finding blocks the
 * step. If no restart would bring it back, all changes stay, with a warning.
 */
export const limitChangesUntilRaftSnapshots = (
  desired: Desired,
  observed: Observed,
  changes: readonly MemberChange[],
): SnapshotLimitedChanges => {
  const unlimited = { changes, findings: [], notes: [], warnings: [] }
  const need = raftSnapshotsNeeded(observed)
  const obstacle = need && snapshotObstacle(desired, observed)
  if (need === undefined || obstacle === undefined) return unlimited
  const restarted = changes.filter(({ restartCauses }) => restartCauses.size > 0)
  const endsOnAffected = ({ keepsVersion, version }: MemberChange): boolean =>
    hasStaleRaftBug(keepsVersion ? version : desired.release.version)
  // One more restart is harmless for members that leave 3.6.
  const names = restarted.flatMap((change) =>
    !change.down && endsOnAffected(change) ? change.member.name : [],
  )
  const findings = outdatedListRiskFindings(desired, observed, names)
  if (findings.length === 0) return { ...unlimited, warnings: [describeSnapshotObstacle(need, obstacle)] }
  const older = changes.filter(({ version }) => !hasStaleRaftBug(version))
  // A rolling restart ends only when every member runs the requested release, so the others must have it.
  const completesUpgrade =
    obstacle.kind === 'mixed-minors' &&
    changes.every((change) =>
      older.includes(change)
        ? names.includes(change.member.name)
        : change.version === desired.release.version,
    )
  const first = completesUpgrade ? older : restarted.filter(({ down }) => down)
  if (first.length === 0) return { ...unlimited, findings }
  return {
    ...unlimited,
    postponed: restarted.filter((change) => !first.includes(change)),
    changes: changes.map((change) =>
      first.includes(change) ? change : { ...change, restartCauses: new Map(), unitFiles: [] },
    ),
    notes: [
      `the others are restarted once all members ${completesUpgrade ? 'run 3.6' : 'are up'} and have saved a raft snapshot`,
    ],
  }
}
