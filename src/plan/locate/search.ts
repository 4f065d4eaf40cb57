/**
 * Decides from a first observation whether the cluster may be another tool's, so that the hosts must be
 * searched.
 */
import { type Desired, stayingAndLeavingMembers, isInputSet } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { isRestartOperation } from '../../cluster/operations.js'
import { type GivenPaths, overridePaths } from '../../cluster/paths.js'
import { dormantOtherEtcds, runningOtherEtcds } from '../other-etcds/other-etcds.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'

const hostHasOurUnit = (host: HostObserved): boolean => managerOf(host) === 'etcd-deploy'

const hasOtherUnit = (host: HostObserved): boolean =>
  host.service.loadState === 'loaded' && !hostHasOurUnit(host)

/**
 * Checks whether the inputs imply that another tool's members get our unit, although `layout: own` is not
 * set. Their binary and certificate must be at our paths already. Also, one member must have our unit, or an
 * input such as `service-user` or `bin-dir` must be given.
 */
export const inputsImplyLayoutMigration = (desired: Desired, hosts: readonly HostObserved[]): boolean => {
  const { layout, migrateLayout } = desired
  const withOtherUnit = hosts.filter(hasOtherUnit)
  const isAnyGiven = (...inputs: Parameters<typeof isInputSet>[1][]) =>
    inputs.some((input) => isInputSet(desired, input))
  const isAtOurPaths = ({ files, binaries, service: { dropIns = [] } }: HostObserved): boolean =>
    files.serverCertificate !== undefined &&
    binaries.etcd !== undefined &&
    !dropIns.includes(overridePaths(layout).dropIn)
  const hasOurUser = withOtherUnit.every(({ dataDir }) => dataDir.owner === layout.serviceUser)
  const isRequested =
    hosts.some(hostHasOurUnit) ||
    isAnyGiven('service-user') ||
    (hasOurUser && isAnyGiven('bin-dir', 'ca-dir', 'hardening'))
  return (
    !migrateLayout &&
    !layout.inheritsDirectories &&
    isRequested &&
    withOtherUnit.length > 0 &&
    withOtherUnit.every(isAtOurPaths)
  )
}

/**
 * Checks whether a port but no `service-name` is given, and an etcd outside the observed service has a
 * member's address and port.
 */
const portsMatchOtherService = (desired: Desired, observed: Observed, given: GivenPaths): boolean =>
  given.serviceName === undefined &&
  (given.peerPort ?? given.clientPort) !== undefined &&
  stayingAndLeavingMembers(desired).some((member) =>
    [runningOtherEtcds, dormantOtherEtcds].some((others) =>
      others(desired, member, hostOf(observed, member)).some(({ relation }) => relation === 'member'),
    ),
  )

/**
 * Returns the service name, ports and directories by which to search the hosts for the members; undefined if
 * the observation shows no need for a search.
 */
export const searchCriteria = (
  desired: Desired,
  observed: Observed,
  given: GivenPaths,
): GivenPaths | undefined => {
  const { hosts } = observed
  if (portsMatchOtherService(desired, observed, given)) return given
  if (!isRestartOperation(desired.operation) && inputsImplyLayoutMigration(desired, hosts)) return undefined
  if (hosts.some(hostHasOurUnit))
    return hosts.some(hasOtherUnit) ? { ...given, serviceName: desired.layout.serviceName } : undefined
  const hasEtcd = (host: HostObserved): boolean =>
    hasOtherUnit(host) || host.otherRunningEtcds.length > 0 || (host.otherStoppedEtcds ?? []).length > 0
  return hosts.some(hasEtcd) ? given : undefined
}
