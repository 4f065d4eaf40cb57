/** Enforces `expect-cluster-id`, whether or not the cluster is running. */
import { isRestoredFrom } from '../../cluster/data/history.js'
import type { Desired } from '../../cluster/desired.js'
import { clusterNamed } from '../../cluster/observed.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { when } from '../findings.js'
import { type BlockedPlan, aboutMembers, aboutInput, type Finding } from '../plan.js'
import { mostCommon } from '../state/present-members.js'
import type { GuardedState } from './state.js'
import { refusalOfUnfinishedRestore } from './unfinished-restore.js'
import type { UnfinishedWork } from './unfinished-work.js'

/** Refuses hosts that belong to another cluster than the expected one. Hosts without a cluster pass. */
export const refusalOfOtherCluster = (desired: Desired, state: GuardedState): BlockedPlan | undefined => {
  const expected = desired.health.expectClusterId
  const found = observedClusterId(desired, state)
  if (expected === '' || found === undefined || found === expected) return undefined
  // The ID changes in the middle of a restore, so the input may well be correct.
  const isBeingRestored = state.hosts.some(({ unfinishedRestore: record }) =>
    [record?.oldClusterId, record?.clusterId].includes(expected),
  )
  const unfinished = isBeingRestored && refusalOfUnfinishedRestore(state.hosts)
  if (unfinished) return unfinished
  const problem = `${found || 'unknown'}, expected ${expected}`
  const [summary, next] = isRestoredFrom(state.hosts, found, expected)
    ? ['a restore has given the expected cluster a new ID', `set expect-cluster-id to ${found}`]
    : ['the hosts belong to a different cluster than expected', 'check hosts, or correct expect-cluster-id']
  return blocked(summary, {
    findings: [{ kind: 'unexpected-cluster', about: { kind: 'cluster-id' }, problem, next }],
  })
}

/** A cluster that is stopped, has expired certificates or denies access is identified by its data on disk. */
const observedClusterId = (
  { forceNewCluster }: Desired,
  { cluster, hosts, offlineData = [] }: GuardedState,
): string | undefined => {
  // `of` has the IDs in a member's WAL. `force-new-cluster` names its cluster, so that ID is preferred.
  const confirmedId = forceNewCluster?.clusterId
  if (offlineData.some(({ of }) => of.clusterId === confirmedId)) return confirmedId
  const onDisks = hosts.flatMap(({ member, unfinishedRestore, dataIdentity }) => {
    const data = dataIdentity ?? offlineData.find((entry) => entry.member === member)?.of
    return unfinishedRestore?.oldClusterId || data?.clusterId || []
  })
  return cluster?.clusterId ?? mostCommon(onDisks, undefined)
}

/**
 * Refuses to finish an interrupted run's work on a host that belongs to another cluster. Unfinished work is
 * planned before the hosts are compared with the member list, so one wrongly listed host would otherwise be
 * changed.
 */
export const refusalOfForeignWork = (
  { health: { expectClusterId } }: Desired,
  { cluster, hosts }: GuardedState,
  planFinishes: (work: UnfinishedWork) => boolean,
): BlockedPlan | undefined => {
  const ourId = expectClusterId || cluster?.clusterId
  // During and after a restore, hosts of one cluster have different IDs.
  if (!ourId || hosts.some(({ unfinishedRestore }) => unfinishedRestore)) return undefined
  const findings = hosts.flatMap((host) => {
    const idOnHost = host.dataIdentity?.clusterId
    if (!idOnHost || idOnHost === ourId || isRestoredFrom(hosts, ourId, idOnHost)) return []
    const wouldChange =
      (host.isMovingData && planFinishes('data-move')) ||
      (host.unconfirmed && planFinishes('member-change')) ||
      (host.unverifiedAuthClusterId === idOnHost && planFinishes('authentication-switch'))
    if (!wouldChange) return []
    return {
      kind: 'unexpected-cluster' as const,
      about: aboutMembers(host.member),
      problem: `has the data and an unfinished change of ${clusterNamed(idOnHost)}, not of ${clusterNamed(ourId)}`,
      next: 'remove it from hosts, and finish that change with a deploy of its own cluster',
    }
  })
  return blockedIfAny('a host belongs to another cluster', findings)
}

export const confirmFindings = (confirm: string, clusterId: string): readonly Finding[] =>
  when(confirm !== '' && confirm !== clusterId, {
    kind: 'confirm-mismatch',
    about: aboutInput('confirm'),
    problem: `is set to cluster ${confirm}, but the hosts have cluster ${clusterId}`,
    next: 'check hosts, and set service-name if they have several clusters',
  })
