/** Enforces the inputs `cluster-state` and `expect-cluster-id` before a bootstrap or a change. */
import { firstDestroyedMember } from '../../cluster/data/history.js'
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { visibleLine } from '../../text.js'
import { blocked } from '../blocked.js'
import { type Plan, aboutMembers } from '../plan.js'
import type { Evidence } from './evidence.js'

export const refusalOfClusterState = (
  { etcd, health }: Desired,
  observed: Observed,
  situation: { readonly kind: 'fresh' | 'unfinished' | 'existing'; readonly evidence: readonly Evidence[] },
): Plan | undefined => {
  const refuse = (summary: string, next: string): Plan =>
    blocked(summary, {
      findings: situation.evidence.map(({ member, clause }) => ({
        kind: 'ruled-out-by-inputs',
        about: aboutMembers(member),
        problem: clause,
        next,
      })),
    })
  if (situation.kind === 'existing') {
    return etcd.clusterState === 'new'
      ? refuse(
          'cluster-state is new, but there is a cluster already',
          'set cluster-state to auto, or give other hosts',
        )
      : undefined
  }
  const actualState = situation.kind === 'fresh' ? 'there is no cluster' : 'its bootstrap was never finished'
  if (etcd.clusterState === 'existing') {
    return refuse(
      `cluster-state is existing, but ${actualState}`,
      'set cluster-state to auto to bootstrap, or check hosts',
    )
  }
  if (health.expectClusterId === '' || observed.cluster !== undefined) return undefined
  const destroyed = firstDestroyedMember(observed.hosts)
  return destroyed?.clusterId === health.expectClusterId
    ? refuse(
        `expect-cluster-id is set to cluster ${destroyed.clusterId}, which was destroyed`,
        `run the restore operation to bring it back, or leave expect-cluster-id out to bootstrap an empty cluster; unless it was deleted, its last data is in ${visibleLine(destroyed.dataDir)}/member.removed-${destroyed.clusterId}-*`,
      )
    : refuse(
        `expect-cluster-id is set to cluster ${health.expectClusterId}, but ${actualState}`,
        'leave expect-cluster-id out to bootstrap, or check hosts',
      )
}
