import { layoutOn } from '../cluster/places.js'
import { serviceState, type ServiceState } from '../host/service.js'
import type { HostSession } from '../ssh/port.js'
import type { Run } from './run.js'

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
 * Checks whether so many members are stopped that waiting cannot bring a quorum. Fewer may be part of a
 * rolling restart. Never rejects.
 */
export const isClusterStopped = async (
  { inputs: { desired } }: Run,
  sessions: readonly HostSession[],
): Promise<boolean> => {
  // A container engine may start its containers at any moment.
  const services = sessions.filter(({ places }) => places === undefined || places.serviceName !== undefined)
  const stopped = await Promise.all(
    services.map((session) =>
      serviceState(session, layoutOn(session, desired.layout).serviceName).then(staysStopped, () => false),
    ),
  )
  return 2 * stopped.filter(Boolean).length > desired.members.length
}
