/**
 * Enforces the inputs `cluster-state` and `expect-cluster-id`. An empty cluster must never take the place of
 * a lost one unasked: it has the same CA, so the old clients would accept it.
 */
import { firstDestroyedMember } from '../../cluster/data/history.js'
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { visibleLine } from '../../text.js'
import { blocked } from '../blocked.js'
import { etcdsOn } from '../other-etcds/neighbours.js'
import { type Plan, aboutMembers, type Remedy } from '../plan.js'
import type { Evidence } from './evidence.js'

/** The value is for one run. In the cluster file, it would allow the next bootstrap too. */
export const RUN_AS_NEW =
  // eslint-disable-next-line no-restricted-syntax -- the advice is for both the CLI and workflows
  'deploy once with cluster-state set to new (--cluster-state new in the CLI, or the input cluster-state in a workflow)'

const RESTORE =
  'if these hosts are meant for a cluster that already existed, run the restore operation (docs/restore.md), or list its present hosts too'

interface HostsState {
  readonly kind: 'fresh' | 'unfinished' | 'existing'
  readonly evidence: readonly Evidence[]
}

export const refusalOfClusterState = (
  desired: Desired,
  observed: Observed,
  { kind, evidence }: HostsState,
): Plan | undefined => {
  const { clusterState } = desired.etcd
  if (kind === 'existing') {
    const next = 'set cluster-state to existing, or give other hosts'
    return clusterState === 'new'
      ? refuse('cluster-state is new, but there is a cluster already', evidence, { next })
      : undefined
  }
  // Only a run that was allowed to bootstrap writes markers.
  const hasBegun = observed.hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
  const actualState = hasBegun ? 'its bootstrap was never finished' : 'there is no cluster'
  const { expectClusterId } = desired.health
  if (expectClusterId !== '' && observed.cluster === undefined)
    return refusalOfExpectedId(expectClusterId, observed, evidence, actualState)
  // Members that all have data may have served clients, and finishing their bootstrap creates nothing.
  if (clusterState === 'existing' && evidence.some((host) => host.kind !== 'started')) {
    const remedy = hasBegun
      ? { next: `to finish it, ${RUN_AS_NEW}`, advice: { set: { 'cluster-state': 'new' } } }
      : RESTORE_OR_START_AGAIN
    return refuse(`cluster-state is existing, but ${actualState}`, evidence, remedy)
  }
  return clusterState === 'auto' && !hasBegun ? refusalOfFormerCluster(observed, evidence) : undefined
}

/** This has no `advice`, because the CLI would print it as the command to paste. */
const RESTORE_OR_START_AGAIN: Remedy = { next: `${RESTORE}; to create an empty cluster, ${RUN_AS_NEW}` }

const refuse = (summary: string, evidence: readonly Evidence[], remedy: Remedy): Plan =>
  blocked(summary, {
    findings: evidence.map(({ member, clause }) => ({
      kind: 'ruled-out-by-inputs',
      about: aboutMembers(member),
      problem: clause,
      ...remedy,
    })),
  })

const refusalOfExpectedId = (
  expected: string,
  { hosts }: Observed,
  evidence: readonly Evidence[],
  actualState: string,
): Plan => {
  const destroyed = firstDestroyedMember(hosts)
  const startAgain = `to create an empty cluster, remove expect-cluster-id, and ${RUN_AS_NEW}`
  return destroyed?.clusterId === expected
    ? refuse(`expect-cluster-id is set to cluster ${expected}, which was destroyed`, evidence, {
        next: `run the restore operation to bring it back; unless it was deleted, its last data is in ${visibleLine(destroyed.dataDir)}/member.removed-${expected}-*; ${startAgain}`,
      })
    : refuse(`expect-cluster-id is set to cluster ${expected}, but ${actualState}`, evidence, {
        next: `${RESTORE}; ${startAgain}`,
      })
}

/** A unit that has lost its data is refused earlier, whatever the inputs are (situation.ts). */
const refusalOfFormerCluster = (observed: Observed, evidence: readonly Evidence[]): Plan | undefined => {
  const withTraces = evidence.flatMap((entry) => {
    const host = observed.hosts.find(({ member }) => member === entry.member)
    const trace = host && traceOfFormerCluster(host, observed)
    return trace ? { ...entry, clause: `${entry.clause}, but ${trace}` } : []
  })
  return withTraces.length === 0
    ? undefined
    : refuse(
        'the hosts had a cluster before, and no empty one is bootstrapped in its place',
        withTraces,
        RESTORE_OR_START_AGAIN,
      )
}

const traceOfFormerCluster = (host: HostObserved, { snapshots }: Observed): string | undefined => {
  const { member, destroyed, destroyedOthers, oldData = [], stateDir, files } = host
  if (destroyed) return `cluster ${destroyed.clusterId} was destroyed there`
  if (oldData[0]) return `has old data in ${visibleLine(oldData[0])}`
  // The clusters on a host share snapshot-dir by default.
  const hasOtherCluster = etcdsOn(host).length > 0 || destroyedOthers !== undefined
  const snapshot = hasOtherCluster ? undefined : snapshots?.found.find((one) => one.member === member)
  if (snapshot) return `has a snapshot of cluster ${snapshot.clusterId}: ${visibleLine(snapshot.path)}`
  // A bootstrap creates the state directory before its marker, and installs the certificate after it.
  return stateDir?.exists && files.serverCertificate
    ? "has a former member's state directory and certificate"
    : undefined
}
