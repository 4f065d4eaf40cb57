/** Finds the unit that a member left on its host before the cluster's service was renamed. */
import type { Layout } from '../../cluster/desired.js'
import type { DormantEtcdFact } from '../../cluster/facts/etcds.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { parentOf, unitName } from '../../cluster/paths.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { isOurUnit } from '../../etcd/unit/unit.js'

const isRetired = ({ unitText = '', state, enabled, dataIn }: DormantEtcdFact): boolean =>
  isOurUnit(unitText) && ['inactive', 'failed'].includes(state) && !enabled && dataIn.length === 0

/**
 * Returns the names of the retired units that a new member replaces: those with its data directory, `ca-dir`
 * or peer URL. If such a unit stayed, it could be started on the member's data, and later runs would mistake
 * it for a second cluster.
 */
export const replacedUnits = (
  layout: Layout,
  member: Member,
  { otherStoppedEtcds = [] }: HostObserved,
): readonly string[] => {
  const isReplaced = (unit: DormantEtcdFact): boolean => {
    const settings = startSettings(unit)
    return (
      settings !== undefined &&
      (settings.path('data-dir') === layout.dataDir ||
        parentOf(settings.path('cert-file')) === layout.caDir ||
        settings.urls('initial-advertise-peer-urls').includes(member.peerUrl))
    )
  }
  return (policyOf(layout).managesService ? otherStoppedEtcds : [])
    .filter((unit) => unit.name !== unitName(layout) && isRetired(unit) && isReplaced(unit))
    .map(({ name }) => name)
}
