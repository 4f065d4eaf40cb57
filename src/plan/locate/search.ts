/**
 * A run first observes only the service that the inputs name. This file decides whether the cluster may be in
 * another service or at another tool's paths, so that the hosts must be searched for it.
 */
import { type Desired, stayingAndLeavingMembers, isInputSet } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { isRestartOperation } from '../../cluster/operations.js'
import { type GivenPaths, overridePaths } from '../../cluster/paths.js'
import { stoppedOtherEtcds, runningOtherEtcds } from '../other-etcds/other-etcds.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'

const hostHasOurUnit = (host: HostObserved): boolean => managerOf(host) === 'etcd-deploy'

const hasOtherUnit = (host: HostObserved): boolean =>
  host.service.loadState === 'loaded' && !hostHasOurUnit(host)

/**
 * Checks whether the inputs imply that another tool's members get our unit, although `layout: own` is not
 * set. Their binary and certificate must be at our paths already, and they must not have our drop-in. Also,
 * one member must have our unit, or `service-user` must be set, or our user must own their data while an
 * input such as `bin-dir` is set. Never true for a layout that retains another tool's data directories.
 */
export const inputsImplyLayoutMigration = (desired: Desired, hosts: readonly HostObserved[]): boolean => {
  const { layout, migrateLayout } = desired
  const withOtherUnit = hosts.filter(hasOtherUnit)
  const isAnySet = (...inputs: Parameters<typeof isInputSet>[1][]) =>
    inputs.some((input) => isInputSet(desired, input))
  const isAtOurPaths = ({ files, binaries, service: { dropIns = [] } }: HostObserved): boolean =>
    files.serverCertificate !== undefined &&
    binaries.etcd !== undefined &&
    !dropIns.includes(overridePaths(layout).dropIn)
  const ourUserOwnsData = withOtherUnit.every(({ dataDir }) => dataDir.owner === layout.serviceUser)
  const isRequested =
    hosts.some(hostHasOurUnit) ||
    isAnySet('service-user') ||
    (ourUserOwnsData && isAnySet('bin-dir', 'ca-dir', 'hardening'))
  return (
    !migrateLayout &&
    !layout.inheritsDirectories &&
    isRequested &&
    withOtherUnit.length > 0 &&
    withOtherUnit.every(isAtOurPaths)
  )
}

/**
 * Checks whether a port but no `service-name` is given, and an etcd in another service is a requested member:
 * it has that member's address and port.
 */
const portsMatchOtherService = (desired: Desired, observed: Observed, explicit: GivenPaths): boolean =>
  explicit.serviceName === undefined &&
  (explicit.peerPort ?? explicit.clientPort) !== undefined &&
  stayingAndLeavingMembers(desired).some((member) =>
    [runningOtherEtcds, stoppedOtherEtcds].some((others) =>
      others(desired, member, hostOf(observed, member)).some(({ relation }) => relation === 'member'),
    ),
  )

/**
 * Returns the service name, ports and directories by which to search the hosts for the members; undefined if
 * the observation shows no need for a search. `explicit` has those that the inputs set.
 */
export const searchCriteria = (
  desired: Desired,
  observed: Observed,
  explicit: GivenPaths,
): GivenPaths | undefined => {
  const { hosts } = observed
  if (portsMatchOtherService(desired, observed, explicit)) return explicit
  // Members that get our unit are at our paths already. A restart or reboot changes no unit, so it searches.
  if (!isRestartOperation(desired.operation) && inputsImplyLayoutMigration(desired, hosts)) return undefined
  // Our unit identifies the service. Only hosts that still have another tool's unit need a search.
  if (hosts.some(hostHasOurUnit))
    return hosts.some(hasOtherUnit) ? { ...explicit, serviceName: desired.layout.serviceName } : undefined
  const hasEtcd = (host: HostObserved): boolean =>
    hasOtherUnit(host) || host.otherRunningEtcds.length > 0 || (host.otherStoppedEtcds ?? []).length > 0
  return hosts.some(hasEtcd) ? explicit : undefined
}
