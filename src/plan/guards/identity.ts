/** Enforces `expect-cluster-id`, whether or not the cluster is running. */
import type { Desired } from '../../cluster/desired.js'
import { isRestoredFrom } from '../../cluster/history.js'
import { blocked } from '../blocked.js'
import type { BlockedPlan } from '../plan.js'
import { mostCommon } from '../unset-inputs/present.js'
import type { GuardedState } from './state.js'
import { refusalOfUnfinishedRestore } from './unfinished-restore.js'

/** Refuses hosts that belong to another cluster than the expected one. Hosts without a cluster pass. */
export const refusalOfOtherCluster = (desired: Desired, state: GuardedState): BlockedPlan | undefined => {
  const expected = desired.health.expectClusterId
  const ids = [
    clusterIdToActOn(desired, state),
    ...(desired.operation === 'deploy' ? clusterIdsToRepair(state) : []),
  ]
  const found = ids.find((id) => id !== undefined && id !== expected)
  if (expected === '' || found === undefined) return undefined
  // The ID changes in the middle of a restore, so the input may well be correct.
  const isBeingRestored = state.hosts.some(({ unfinishedRestore: record }) =>
    [record?.oldClusterId, record?.clusterId].includes(expected),
  )
  const unfinished = isBeingRestored && refusalOfUnfinishedRestore(state.hosts)
  if (unfinished) return unfinished
  const problem = `${found || 'unknown'}, expected ${expected}`
  const [summary, next] = isRestoredFrom(state.hosts, found, expected)
    ? ['a restore has given the expected cluster a new ID', `set expect-cluster-id to ${found}`]
    : [
        'the hosts belong to another cluster than the expected one',
        'check hosts, or correct expect-cluster-id',
      ]
  return blocked(summary, {
    findings: [{ kind: 'unexpected-cluster', about: { kind: 'cluster-id' }, problem, next }],
  })
}

/** A cluster that is stopped, has expired certificates or denies access is identified by its data. */
const clusterIdToActOn = (
  { force }: Desired,
  { cluster, hosts, offlineData = [] }: GuardedState,
): string | undefined => {
  if (force && offlineData.some(({ of }) => of.clusterId === force.clusterId)) return force.clusterId
  const onDisks = hosts.flatMap(({ member, unfinishedRestore, dataOf }) => {
    const data = dataOf ?? offlineData.find((entry) => entry.member === member)?.of
    return unfinishedRestore?.oldClusterId || data?.clusterId || []
  })
  return cluster?.clusterId ?? mostCommon(onDisks, undefined)
}

/** A deploy finishes interrupted work first, before it notices that a single host is of another cluster. */
const clusterIdsToRepair = ({ hosts }: GuardedState): readonly string[] =>
  hosts.flatMap(({ dataOf, unconfirmed, unprovenSwitch }) =>
    dataOf && (unconfirmed === true || unprovenSwitch === dataOf.clusterId) ? dataOf.clusterId : [],
  )
