/*
 * Plans `force-new-cluster`, which rebuilds a cluster from one member, the "survivor". `votersWithData` is
 * sorted with the most recent data first.
 */

import {
  type Desired,
  layoutOf,
  stayingAndLeavingMembers,
  type ForceNewCluster,
} from '../../cluster/desired.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { blocked } from '../blocked.js'
import { stoppedEtcdEvidence, type Evidence, classifyHost, FINDING_KINDS } from '../bootstrap/evidence.js'
import { dataChangeFindings } from '../checks/checks.js'
import { copiesOfForcedCluster } from '../checks/member-copies.js'
import { when } from '../findings.js'
import { clusterSummary, aboutInput, aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { databaseAheadFinding } from '../state/database-ahead.js'
import { hostOf } from '../state/hosts.js'
import { hasNewerLog, hasDataForQuorum, type Survivors, findSurvivors } from '../state/survivors.js'
import { describeExtent, describeLostWrites } from './lost-quorum.js'

/**
 * Returns a blocked plan if `force-new-cluster` is set to a name that no member in `hosts` has. The members'
 * names are known only after the first observation.
 */
export const refusalOfUnknownSurvivor = ({ forceNewCluster, members }: Desired): Plan | undefined => {
  const names = members.map(({ name }) => name)
  if (forceNewCluster === undefined || names.includes(forceNewCluster.member)) return undefined
  const finding = {
    kind: 'survivor-unknown' as const,
    about: aboutInput('force-new-cluster'),
    problem: `names ${forceNewCluster.member}, which is not a member in hosts`,
    next: `set it to one of ${names.join(', ')}, or remove it`,
  }
  return blocked('it is not clear from which member to rebuild the cluster', { findings: [finding] })
}

/**
 * Reports the first reason not to rebuild from the chosen member: the cluster is the wrong one, a quorum can
 * still return, the member cannot be used, or another has newer data.
 */
export const survivorFindings = (
  desired: Desired,
  { member, clusterId, gone }: ForceNewCluster,
  survivors: Survivors,
  { hosts }: Observed,
): readonly Finding[] => {
  const { votersWithData, quorum, majorities } = survivors
  const survivor = votersWithData.find((entry) => entry.member === member)
  const [newest] = votersWithData
  if (clusterId !== survivors.clusterId) {
    return [
      {
        kind: 'confirm-mismatch',
        about: aboutInput('confirm'),
        problem: `is set to cluster ${clusterId}, but the data on these hosts belongs to ${clusterNamed(survivors.clusterId)}`,
        next: 'check hosts and confirm',
      },
    ]
  }
  // An interrupted run may have made it the only member already. This run completes that.
  const isAlone = quorum === 1 && survivor !== undefined
  const otherMajority = majorities.find(({ members }) => members.some((name) => name !== member))
  if (otherMajority !== undefined || (hasDataForQuorum(survivors) && !isAlone)) {
    const majority = otherMajority ?? { members: votersWithData.map((entry) => entry.member), quorum }
    return [
      {
        kind: 'force-not-needed',
        about: aboutMembers(...majority.members),
        problem: `still hold their data, and ${majority.quorum} of them are a quorum: the cluster can recover without losing data`,
        next: 'remove force-new-cluster and run again; if a member has damaged data, first stop etcd on that host and move the data aside',
        advice: { set: { 'force-new-cluster': '', confirm: '', 'gone-members': '' } },
      },
    ]
  }
  if (newest === undefined || survivor === undefined) {
    const damaged = hosts.find((entry) => entry.member === member)?.damaged
    return [
      {
        kind: damaged === undefined ? 'data-missing' : 'data-damaged',
        about: aboutMembers(member),
        problem: damaged === undefined ? 'holds no data of that cluster' : `its data is damaged (${damaged})`,
        next: newest
          ? `set force-new-cluster to ${newest.member}, which has the most recent data`
          : 'restore a snapshot: see docs/restore.md',
      },
    ]
  }
  if (survivor.members.length === 0) {
    return [
      {
        kind: 'member-list-unknown',
        about: aboutMembers(member),
        problem: 'its database does not list the other members, so it is unknown which could come back',
        next: 'restore a snapshot: see docs/restore.md',
      },
    ]
  }
  const settings = unitSettings(hosts.find((entry) => entry.member === member)!)
  const file = settings?.configFile
  if (file !== undefined) {
    return [
      {
        kind: 'config-file',
        about: aboutMembers(member),
        problem: `reads its settings only from ${file.source}, so it would ignore --force-new-cluster`,
        next: 'write them as flags into its unit, or restore a snapshot: see docs/restore.md',
      },
    ]
  }
  const aheadFinding = databaseAheadFinding(desired, { survivor: newest, votersWithData, gone })
  if (aheadFinding) return [aheadFinding]
  return when(hasNewerLog(newest, survivor), {
    kind: 'survivor-not-newest',
    about: aboutMembers(member),
    problem: `holds older data (${describeExtent(survivor)}) than ${newest.member} (${describeExtent(newest)})`,
    next: `set force-new-cluster to ${newest.member}; if that member's data is damaged, first stop etcd there and move the data aside`,
  })
}

const ADVICE: Partial<Record<Evidence['kind'], string>> = {
  unlinked:
    'take a snapshot of it now (etcdctl snapshot save), because its data is lost when the process exits, and restore that: see docs/restore.md',
}

/**
 * Reports other members and etcds that make `force-new-cluster` unsafe. Every old member must be on a host
 * where it can be stopped, or be named in `gone-members`, and data of other clusters is never touched.
 */
export const otherMemberFindings = (
  desired: Desired,
  observed: Observed,
  { gone }: ForceNewCluster,
  { missing, unstarted, possibleMembers, otherClusters, unreadableHosts, answeringOutsiders }: Survivors,
): readonly Finding[] => [
  ...answeringOutsiders.map((name) => ({
    kind: 'unlisted-member-answers' as const,
    about: aboutMembers(name),
    problem:
      'is not listed in hosts, and something answers at its peer address: it is not gone, and may have a quorum with others',
    next: 'add its host to hosts; if something else answers there, stop that',
  })),
  ...unreadableHosts.map((name) => ({
    kind: 'data-unreadable' as const,
    about: aboutMembers(name),
    problem: 'holds data of a member that could not be read, and may be the most recent',
    next: 'run again; if the data is damaged, first stop etcd on that host and move the data aside',
  })),
  // A member that seems never to have started may have, so the user must confirm that it is gone.
  ...[...missing, ...unstarted, ...possibleMembers]
    .filter(
      (name) =>
        !gone.includes(name) &&
        !answeringOutsiders.includes(name) &&
        !observed.hosts.some(({ member }) => member === name),
    )
    .map((name) => ({
      kind: 'member-may-return' as const,
      about: aboutMembers(name),
      problem: 'is a member, and its host is not listed in hosts: it could come back with its data',
      next: 'add its host to hosts; if it is permanently lost, list it in gone-members',
    })),
  ...otherClusters.map(({ member, of }) => ({
    kind: 'data-of-other-cluster' as const,
    about: aboutMembers(member),
    problem: `holds data of a different cluster, ${clusterNamed(of.clusterId)}`,
    next: 'leave its host out of hosts',
  })),
  ...stayingAndLeavingMembers(desired).flatMap((member) => {
    const { kind, clause, next: ownAdvice } = classifyHost(desired, observed, member)
    const next = ownAdvice ?? ADVICE[kind] ?? 'leave its host out of hosts'
    if (hostOf(observed, member).hasMemberData) return []
    const about = aboutMembers(member.name)
    if (kind === 'foreign' || kind === 'unlinked')
      return [{ kind: FINDING_KINDS[kind], about, problem: clause, next }]
    // An etcd with data of the old cluster in another directory would start at the next boot.
    const stopped = stoppedEtcdEvidence(desired, observed, member)
    return stopped === undefined
      ? []
      : [{ kind: 'other-etcd' as const, about, problem: stopped.clause, next: stopped.next ?? next }]
  }),
]

/**
 * Plans `force-new-cluster`, or blocks it if unsafe; undefined if it is not set, or there is a quorum. The
 * other members are disabled first, or they could form a quorum of the old cluster and acknowledge writes
 * that are lost later. They rejoin in a later plan of the same run.
 */
export const planForceNewCluster = (
  requested: Desired,
  observed: Observed,
): { readonly plan: Plan; readonly desired: Desired } | undefined => {
  const { forceNewCluster } = requested
  const survivors = forceNewCluster && findSurvivors(requested, observed)
  if (forceNewCluster === undefined || survivors === undefined) return undefined
  const findings = [
    ...survivorFindings(requested, forceNewCluster, survivors, observed),
    ...requested.members
      .filter(({ name }) => name === forceNewCluster.member)
      .flatMap((member) => {
        const copies = copiesOfForcedCluster(layoutOf(requested, member), hostOf(observed, member))
        return dataChangeFindings(requested, observed, member, copies)
      }),
    ...otherMemberFindings(requested, observed, forceNewCluster, survivors),
  ]
  if (findings.length > 0) {
    return {
      desired: requested,
      plan: blocked(`the cluster cannot be rebuilt from ${forceNewCluster.member} now`, { findings }),
    }
  }
  const survivor = observed.hosts.find(({ member }) => member === forceNewCluster.member)
  const version = requested.release.version || (survivor?.binaries.etcd?.version ?? '')
  const desired = { ...requested, release: { ...requested.release, version } }
  const extent = describeExtent(
    survivors.votersWithData.find(({ member }) => member === forceNewCluster.member)!,
  )
  return {
    desired,
    plan: {
      kind: 'ready',
      clusterId: survivors.clusterId,
      units: [],
      stages: planStages({
        ...NO_WORK,
        desired,
        observed,
        skipsVerify: true,
        force: { survivor: forceNewCluster.member, reason: `it holds the most recent data (${extent})` },
      }),
      ...clusterSummary(
        survivors.clusterId,
        `rebuild it from ${forceNewCluster.member}, and rename and keep the data of the other members`,
      ),
      notes: [describeLostWrites(survivors.missing), 'the other hosts then rejoin with empty data'],
    },
  }
}
