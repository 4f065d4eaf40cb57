import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import {
  sameRaftMembers,
  canLoseMembers,
  raftMembersOf,
  judgeRaftAgreement,
} from '../../cluster/status/raft-members.js'
import { minorOf } from '../../cluster/version.js'
import { SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { HOPS, oldLogObstacle } from '../../etcd/releases/upgrade-rules.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { computeClusterId } from '../../etcd/storage/data.js'
import type { MemberChange } from '../changes.js'
import { authenticationFindings } from '../checks/authentication.js'
import { when } from '../findings.js'
import { aboutMembers, subjectName, type Finding, type UpgradePlan } from '../plan.js'
import { listedAt } from '../state/member-list.js'
import { enabledDowngradeFindings } from './downgrade.js'

export { canLoseMembers }

/*
 * After restarts, a member of etcd 3.6 can work with the members from before a change, and acknowledged
 * writes can be lost then. It replays its log from its newest raft snapshot on. If that log holds an older
 * version of the cluster, it saves a snapshot half-way (server/etcdserver/apply/apply.go, ClusterVersionSet),
 * with the members of that point and the member list of now. The next start begins with that one, and rejects
 * the later changes as already done. A raft snapshot of each member from after the last change prevents it.
 */

/** The need for running members to save raft snapshots before any is restarted. */
export interface OwedSnapshots {
  /** One clause. */
  readonly reason: string
  /** Members that would work with old members after one restart; empty if it would take two. */
  readonly next: readonly string[]
}

/**
 * Returns why members must save raft snapshots before a restart, and which members one restart would harm;
 * undefined if there is no known need. Without a recent raft snapshot, restarts of etcd 3.6 can bring back an
 * earlier member list.
 */
export const raftSnapshotsNeeded = ({ hosts, cluster }: Observed): OwedSnapshots | undefined => {
  if (cluster === undefined) return undefined
  const { members, statuses = [] } = cluster
  const seen = hosts.filter(({ member }) =>
    statuses.some((status) => status.member === member && canLoseMembers(status.version)),
  )
  const next = seen.filter(({ raftMembers }) => judgeRaftAgreement(raftMembers, members) === 'until-restart')
  if (next.length > 0) {
    const names = next.map(({ member }) => member)
    return {
      next: names,
      reason: `after its next restart ${names.join(', ')} would use the member list from before a change (a bug in etcd 3.6)`,
    }
  }
  return seen.some((host) => beginsBeforeChange(host, cluster))
    ? {
        next: [],
        reason:
          'members were changed since the last raft snapshot, and restarts could bring the old ones back (a bug in etcd 3.6)',
      }
    : undefined
}

/**
 * Checks whether a member has the current member list, but would replay its log at a restart from before the
 * last change of members.
 */
const beginsBeforeChange = ({ raftMembers }: HostObserved, cluster: ClusterObserved): boolean => {
  if (judgeRaftAgreement(raftMembers, cluster.members) !== 'yes') return false
  const now = raftMembersOf(cluster.members)
  // Without a snapshot the log begins with the members of the bootstrap.
  return raftMembers?.snapshot === undefined
    ? now.learners.length > 0 || computeClusterId(now.voters) !== cluster.clusterId
    : !sameRaftMembers(raftMembers.snapshot.raft, now)
}

/** Returns the first reason why members cannot save raft snapshots now, if any. */
export const snapshotObstacle = (desired: Desired, observed: Observed): Finding | undefined => {
  const { hosts, cluster } = observed
  const [refused] = authenticationFindings(observed, 'make members save raft snapshots')
  if (refused) return refused
  const { statuses = [], members = [] } = cluster ?? {}
  const silent = members.flatMap((row) => {
    const member = desired.members.find(({ peerUrl }) => cluster && listedAt(cluster, peerUrl) === row)
    const name = member?.name ?? (row.name || row.id)
    return when(!statuses.some((status) => status.member === name), name)
  })
  if (silent.length > 0) {
    return {
      kind: 'member-down',
      about: aboutMembers(...silent),
      problem: 'does not answer, and members can save raft snapshots only while all of them are up',
      next: 'bring it back, then run deploy again',
    }
  }
  const old = hosts.filter(({ raftMembers }) => judgeRaftAgreement(raftMembers, members) === 'no')
  if (old.length > 0) {
    return {
      kind: 'old-members',
      about: aboutMembers(...old.map(({ member }) => member)),
      problem: 'already uses an outdated member list, and would save it in its raft snapshot',
      next: 'repair that first',
    }
  }
  const others = statuses.filter(({ version }) => !canLoseMembers(version))
  if (others.length > 0) {
    return {
      kind: 'mixed-minors',
      about: aboutMembers(...others.map(({ member }) => member)),
      problem:
        'does not run etcd 3.6 yet, and members save raft snapshots only if all run the same minor version',
      next: 'finish the upgrade first, without any other change',
    }
  }
  return enabledDowngradeFindings(observed)[0]
}

export const runsWithTemporaryFlag = (host: HostObserved): boolean =>
  runningSettings(host)?.value(SNAPSHOT_COUNT.name) === SNAPSHOT_COUNT.value

/**
 * Decides about the log entries of 3.5, which the first 3.7 releases cannot read. No host shows whether they
 * are still there, so members save a raft snapshot before the first is upgraded. If they cannot, the plan
 * gets a note. Undefined if nothing is needed, as after a step with a low `--snapshot-count`.
 */
export const oldLogPrecaution = (
  desired: Desired,
  observed: Observed,
  upgrade: UpgradePlan | undefined,
): 'save' | { readonly note: string } | undefined => {
  const hop = HOPS.find(({ from }) => upgrade?.from.every(({ version }) => minorOf(version) === from))
  const note = hop && upgrade?.minor && oldLogObstacle(hop, upgrade.to)?.warning
  if (!note || observed.hosts.every(runsWithTemporaryFlag)) return undefined
  // Before 3.6, etcdctl cannot enable the downgrade that triggers the snapshots. The version of another
  // tool's etcdctl is unknown, and is taken to match its etcd.
  const hasTools = !observed.hosts.some(({ binaries }) =>
    ['3.4', '3.5'].includes(minorOf(binaries.etcdctl?.version ?? '')),
  )
  return hasTools && snapshotObstacle(desired, observed) === undefined ? 'save' : { note }
}

export const describeSnapshotObstacle = (
  { reason }: OwedSnapshots,
  { about, problem, next }: Finding,
): string =>
  `${reason}. Members cannot save new raft snapshots now, which would prevent it: ${subjectName(about)} ${problem}; ${next}`

export const snapshotsMustWait = (desired: Desired, observed: Observed): boolean =>
  raftSnapshotsNeeded(observed) !== undefined && snapshotObstacle(desired, observed) !== undefined

export interface WhileSnapshotsWait {
  /** The changes that may be made now. */
  readonly changes: readonly MemberChange[]
  /** Reasons why no member may be restarted. */
  readonly findings: readonly Finding[]
  readonly notes: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * Limits restarts while raft snapshots are needed and cannot be saved. If a planned restart would bring back
 * an old member list, it keeps only the restarts of members that are down, or returns a finding if there are
 * none. Otherwise it keeps all changes, with a warning.
 */
export const limitChangesUntilRaftSnapshots = (
  desired: Desired,
  observed: Observed,
  changes: readonly MemberChange[],
): WhileSnapshotsWait => {
  const nothing = { changes, findings: [], notes: [], warnings: [] }
  const owed = raftSnapshotsNeeded(observed)
  const hindrance = owed && snapshotObstacle(desired, observed)
  if (owed === undefined || hindrance === undefined) return nothing
  const restarted = changes.filter(({ parts }) => parts.size > 0)
  const running = restarted.filter(({ down }) => !down)
  // One more restart is harmless for members outside `owed.next`, and for those that leave 3.6.
  const isLost = running.some(({ member }) => owed.next.includes(member.name))
  if (!isLost || !canLoseMembers(desired.release.version)) {
    return { ...nothing, warnings: [describeSnapshotObstacle(owed, hindrance)] }
  }
  if (running.length === restarted.length) {
    const { about, problem, next } = hindrance
    return {
      ...nothing,
      findings: [{ kind: 'raft-snapshots-needed', about, problem: `${problem}; and ${owed.reason}`, next }],
    }
  }
  return {
    ...nothing,
    changes: changes.map((change) =>
      change.down ? change : { ...change, parts: new Map(), rewritten: false },
    ),
    notes: ['the others are restarted once all members are up and have saved a raft snapshot'],
  }
}
