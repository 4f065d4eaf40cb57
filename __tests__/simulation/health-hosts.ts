import type { HealthBaseline } from '../../src/cluster/roll/restarts.js'
import type { HealthHosts, HostSample, ClusterDriver } from '../../src/engine/driver.js'

export const portReading = (
  isOpen: boolean,
  address = '10.0.0.2:2379',
  listeners = [address],
): HostSample => ({
  readings: {
    clientPort: {
      ok: true,
      value: { address, isOpen, evidence: isOpen ? '' : 'from etcd-3: no route to host' },
    },
  },
  listeners,
})

/** Each call goes through `world.audit`, so that it takes time and suffers the run's faults. */
export const simulatedHealthHosts = (
  driver: ClusterDriver,
  markers: Map<string, HealthBaseline>,
  read: (member: string) => HostSample,
): HealthHosts => ({
  read: (member) =>
    driver.audit(member, '').then(
      () => read(member),
      () => ({ readings: { clientPort: { ok: false, reason: 'the connection was lost' } } }),
    ),
  load: () => driver.audit('', '').then(() => new Map(markers)),
  save: (member, baseline) => driver.audit(member, '').then(() => void markers.set(member, baseline)),
  delete: (member) => driver.audit(member, '').then(() => void markers.delete(member)),
  markerPath: () => '/var/lib/etcd-deploy/etcd/health-before',
})
