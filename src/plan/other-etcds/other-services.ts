/** Keeps a member from taking the data or the ports of another service on its host, running or not. */
import type { Desired } from '../../cluster/desired.js'
import type { EtcdStart } from '../../cluster/facts/etcds.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { hasUrlWithPort, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { unitName } from '../../cluster/paths.js'
import { locationsOf } from '../../etcd/unit/found-start.js'
import type { HostFinding } from '../findings.js'
import { currentMemberOn } from '../state/current-member.js'
import { conflictsWithMember, stoppedOtherEtcds, runningOtherEtcds } from './other-etcds.js'

/**
 * Checks whether the member's service has the requested ports already, so that it cannot take them from
 * another service. An adopted member always has, because it keeps its ports.
 */
const hasRequestedPorts = ({ etcd }: Desired, host: HostObserved): boolean => {
  const { clientUrls = [], peerUrls = [] } = currentMemberOn(host) ?? {}
  return (
    !policyOn(host).setsAddresses ||
    (hasUrlWithPort(clientUrls, etcd.clientPort) && hasUrlWithPort(peerUrls, etcd.peerPort))
  )
}

/**
 * Reports the other etcds on a host whose directories or ports a member would use. `desired` must have that
 * member's layout. If the member already uses the requested ports, only a shared data directory can conflict.
 * Disabled units are then ignored, because a migration to a new layout leaves one behind.
 */
export const otherServiceFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const { layout } = desired
  const keepsPorts = hasRequestedPorts(desired, host)
  const sharesData = (other: EtcdStart): boolean => locationsOf(other)?.dataDir === layout.dataDir
  // A path inside a container is not that of the host.
  const running = host.otherRunningEtcds.filter(
    (other) => !keepsPorts || (!other.container && sharesData(other)),
  )
  const stopped = (host.otherStoppedEtcds ?? []).filter(
    (other) => other.name !== unitName(layout) && (!keepsPorts || (other.enabled && sharesData(other))),
  )
  return [
    ...runningOtherEtcds(desired, member, { ...host, otherRunningEtcds: running }),
    ...stoppedOtherEtcds(desired, member, { ...host, otherStoppedEtcds: stopped, foundData: [] }),
  ]
    .filter(conflictsWithMember)
    .map(({ clause }) => ({
      kind: 'other-etcd',
      problem: `${clause}, whose directory or ports ${unitName(layout)} would take`,
      next: keepsPorts
        ? 'find out which of the two is meant to run there, and disable the other'
        : 'if that is the cluster you mean, set service-name to the name of its service; for a cluster beside it, set a data-dir, client-port and peer-port of its own',
    }))
}
