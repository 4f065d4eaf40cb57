import type { Desired } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import { areSame, canLoseMembers, raftMembersOf, worksWithListed } from '../cluster/raft-members.js'
import { minorOf } from '../cluster/version.js'
import { clusterIdOf } from '../etcd/data.js'
import type { MemberChange } from './change/member.js'
import { authenticationFindings } from './checks.js'
import { listedAt } from './membership.js'
import { aboutMembers, nameOfAbout, type Finding } from './plan.js'

export { canLoseMembers }

/*
 * After restarts, a member of etcd 3.6 can work with the members from before a change, and acknowledged writes can be lost then. It replays its
 * log from its newest raft snapshot on. If that log holds an older version of the cluster, it saves a snapshot half-way
 * (server/etcdserver/apply/apply.go, ClusterVersionSet), with the members of that point and the member list of now. The next start begins with
 * that one, and rejects the later changes as already done. A raft snapshot of each member from after the last change prevents it.
 */

/** Members that run have to save raft snapshots, before any of them is restarted. */
export interface OwedSnapshots {
  /** One clause. */
  readonly reason: string
  /** Members that would work with old members after their very next restart; empty: it would take two restarts. */
  readonly next: readonly string[]
}

/** undefined: a restart would lose no change, as far as anybody knows. */
export const owedSnapshots = ({ hosts, cluster }: Observed): OwedSnapshots | undefined => {
  if (cluster === undefined) return undefined
  const { members, statuses = [] } = cluster
  const seen = hosts.filter(({ member }) =>
    statuses.some((status) => status.member === member && canLoseMembers(status.version)),
  )
  const next = seen.filter(({ raftMembers }) => worksWithListed(raftMembers, members) === 'until-restart')
  if (next.length > 0) {
    const names = next.map(({ member }) => member)
    return {
      next: names,
      reason: `after its next restart ${names.join(', ')} would work with the members from before a change (a fault of etcd 3.6)`,
    }
  }
  return seen.some((host) => beginsBeforeChange(host, cluster))
    ? {
        next: [],
        reason:
          'members were changed since the last raft snapshot, and restarts could bring the old ones back (a fault of etcd 3.6)',
      }
    : undefined
}

/** Would the log of a member that works with the right members be replayed from a point on at which the cluster had others? */
const beginsBeforeChange = ({ raftMembers }: HostObserved, cluster: ClusterObserved): boolean => {
  if (worksWithListed(raftMembers, cluster.members) !== 'yes') return false
  const now = raftMembersOf(cluster.members)
  // Without a snapshot the log begins with the founders.
  return raftMembers?.snapshot === undefined
    ? now.learners.length > 0 || clusterIdOf(now.voters) !== cluster.clusterId
    : !areSame(raftMembers.snapshot.raft, now)
}

/** Why members cannot save raft snapshots now; undefined: they can. */
export const snapshotsHindered = (desired: Desired, observed: Observed): Finding | undefined => {
  const { hosts, cluster } = observed
  const [refused] = authenticationFindings(observed, 'have members save raft snapshots')
  if (refused) return refused
  const { statuses = [], members = [] } = cluster ?? {}
  const silent = members.flatMap((row) => {
    const member = desired.members.find(({ peerUrl }) => cluster && listedAt(cluster, peerUrl) === row)
    const name = member?.name ?? (row.name || row.id)
    return statuses.some((status) => status.member === name) ? [] : [name]
  })
  if (silent.length > 0) {
    return {
      about: aboutMembers(...silent),
      problem: 'does not answer, and etcd has members save raft snapshots only while all of them are up',
      next: 'bring it back, then run deploy again',
    }
  }
  const old = hosts.filter(({ raftMembers }) => worksWithListed(raftMembers, members) === 'no')
  if (old.length > 0) {
    return {
      about: aboutMembers(...old.map(({ member }) => member)),
      problem: 'works with old members already, and would save those',
      next: 'repair that first',
    }
  }
  const others = statuses.filter(({ version }) => !canLoseMembers(version))
  if (others.length > 0) {
    return {
      about: aboutMembers(...others.map(({ member }) => member)),
      problem:
        'does not run etcd 3.6 yet, and members save raft snapshots only if all run the same minor version',
      next: 'finish the upgrade first, without any other change',
    }
  }
  const to = downgradeIn(cluster)
  return to === undefined
    ? undefined
    : {
        about: { kind: 'cluster' },
        problem: `was told to go back to ${minorOf(to)}, and members save no other raft snapshots until that has ended`,
        next: 'finish the downgrade, or run etcdctl downgrade cancel',
      }
}

/** The same with what is owed, as a sentence for people. */
export const hinderedWords = ({ reason }: OwedSnapshots, { about, problem, next }: Finding): string =>
  `${reason}. Members cannot save new raft snapshots now, which would prevent it: ${nameOfAbout(about)} ${problem}; ${next}`

/** X.Y.Z that the cluster was told to go back to; undefined: it was not. */
const downgradeIn = (cluster: ClusterObserved | undefined): string | undefined =>
  cluster?.statuses?.find(({ downgradeTo }) => downgradeTo !== undefined)?.downgradeTo

/**
 * Is a downgrade to X.Y.Z one that an earlier run of ours has left enabled? One without our note was enabled by somebody who means it, and so was
 * one to the very minor version that is asked for now.
 */
export const isLeftByUs = (
  downgradeTo: string | undefined,
  { release }: Pick<Desired, 'release'>,
  hosts: readonly Pick<HostObserved, 'downgradeNote'>[],
): boolean =>
  downgradeTo !== undefined &&
  minorOf(downgradeTo) !== minorOf(release.version) &&
  hosts.some(({ downgradeNote }) => downgradeNote)

/** What is seen, without a downgrade that an earlier run of ours has left enabled: it is cancelled before anything else is done. */
export const withoutOurDowngrade = (desired: Desired, observed: Observed): Observed => {
  const { hosts, cluster } = observed
  if (cluster?.statuses === undefined || !isLeftByUs(downgradeIn(cluster), desired, hosts)) return observed
  const statuses = cluster.statuses.map(({ downgradeTo, ...status }) => status)
  return { ...observed, cluster: { ...cluster, statuses } }
}

/** Checks whether the members owe raft snapshots and cannot save them now. */
export const snapshotsMustWait = (desired: Desired, observed: Observed): boolean =>
  owedSnapshots(observed) !== undefined && snapshotsHindered(desired, observed) !== undefined

export interface WhileSnapshotsWait {
  /** What may be done now. */
  readonly changes: readonly MemberChange[]
  /** Why no member may be restarted. */
  readonly findings: readonly Finding[]
  readonly notes: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * What of these changes may be done if members have to save raft snapshots first and cannot. Those that are down may be started, because that may be
 * what the others wait for.
 */
export const whileSnapshotsWait = (
  desired: Desired,
  observed: Observed,
  changes: readonly MemberChange[],
): WhileSnapshotsWait => {
  const nothing = { changes, findings: [], notes: [], warnings: [] }
  const owed = owedSnapshots(observed)
  const hindrance = owed && snapshotsHindered(desired, observed)
  if (owed === undefined || hindrance === undefined) return nothing
  const restarted = changes.filter(({ parts }) => parts.size > 0)
  const running = restarted.filter(({ down }) => !down)
  // The others can be restarted once more without harm, and so can whoever leaves 3.6.
  const isLost = running.some(({ member }) => owed.next.includes(member.name))
  if (!isLost || !canLoseMembers(desired.release.version)) {
    return { ...nothing, warnings: [hinderedWords(owed, hindrance)] }
  }
  if (running.length === restarted.length) {
    const { about, problem, next } = hindrance
    return { ...nothing, findings: [{ about, problem: `${problem}; and ${owed.reason}`, next }] }
  }
  return {
    ...nothing,
    changes: changes.map((change) =>
      change.down ? change : { ...change, parts: new Map(), rewritten: false },
    ),
    notes: ['the others are restarted once all members are up and have saved a raft snapshot'],
  }
}
