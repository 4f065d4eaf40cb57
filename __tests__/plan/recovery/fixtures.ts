import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import * as w from '../fixtures.js'

const { clusterId, members: rows } = w.cluster
export type Build = (member: (typeof w.members)[number]) => HostObserved

const down = { process: undefined, listeners: [] }
export const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
  down,
)
/** Its unit is a link to /dev/null. */
export const masked = w.butService(stopped, {
  loadState: 'masked',
  unitFileState: 'masked',
  unit: w.publicFile(''),
})
export const waits = w.butService(w.runningHost, { activeState: 'activating', subState: 'start' })
export const lost = w.butService(w.but(stopped, { hasMemberData: false }), { startRefused: 'assert' })

export const remainsOf = (index: number, more: Partial<OfflineData> = {}): OfflineData => ({
  member: w.names[index]!,
  of: { clusterId, memberId: rows[index]!.id },
  last: { term: '4', index: '120' },
  members: rows,
  revision: '61',
  ...more,
})

/** Hosts without a quorum. Each host with data reports its offline data. */
export const withoutQuorum = (...builds: readonly Build[]): Observed => {
  const hosts = w.hostsOf(...builds).slice(0, builds.length)
  return w.observedState(hosts, {
    offlineData: hosts.flatMap((host, index) => (host.hasMemberData ? [remainsOf(index)] : [])),
  })
}
export const planOf = (observed: Observed, more: Partial<Desired> = {}, now = w.now) =>
  makePlan({ ...w.desired, ...more }, observed, { now })
