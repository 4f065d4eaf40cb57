import { canQuery } from '../../host/as-member.js'
import { readServiceState, type ServiceState } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import type { Run } from '../run.js'

/** Checks whether systemd will leave a service stopped. An enabled one may still be queued after a boot. */
export const staysStopped = ({
  activeState,
  downSince,
  startRefused,
  unitFileState,
}: ServiceState): boolean =>
  activeState === 'failed' ||
  (activeState === 'inactive' &&
    (downSince !== undefined || startRefused !== undefined || unitFileState !== 'enabled'))

/**
 * Checks whether more than half of the members are stopped and will stay so, so that waiting cannot bring a
 * quorum. Fewer may be part of a rolling restart. Containers and hosts that do not answer count as running.
 * Never rejects.
 */
export const isClusterStopped = async ({ desired }: Run, sites: readonly Site[]): Promise<boolean> => {
  // The search found no running member, so the check could not query one that starts later.
  if (!sites.some(canQuery)) return true
  // A container engine may start its containers at any moment.
  const services = sites.filter(
    ({ discovery }) => discovery === undefined || discovery.serviceName !== undefined,
  )
  const stopped = await Promise.all(
    services.map((site) => readServiceState(site).then(staysStopped, () => false)),
  )
  return 2 * stopped.filter(Boolean).length > desired.members.length
}
