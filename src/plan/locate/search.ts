/**
 * Decides from a first look whether the cluster may be another tool's, so that the hosts must be searched.
 */
import { type Desired, everyoneIn, isGiven } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { type GivenPlaces, overridePaths } from '../../cluster/places.js'
import { isOurUnit } from '../../etcd/unit.js'
import { hostOf } from '../bootstrap/evidence.js'
import { dormantOthers, runningOthers } from '../other-etcds/other-etcds.js'

const runsOurUnit = ({ service }: HostObserved): boolean => isOurUnit(service.unit?.text ?? '')

const hasOtherUnit = (host: HostObserved): boolean =>
  host.service.loadState === 'loaded' && !runsOurUnit(host)

/**
 * Checks whether the inputs take over members whose files are already at our places, which needs no
 * `layout: own`. Such a workflow describes their unit, or has already replaced one of them.
 */
const isTakeOverByInputs = (desired: Desired, hosts: readonly HostObserved[]): boolean => {
  const { layout, ownLayout } = desired
  const theirs = hosts.filter(hasOtherUnit)
  const gives = (...inputs: Parameters<typeof isGiven>[1][]) =>
    inputs.some((input) => isGiven(desired, input))
  const isAtOurPlaces = ({ files, binaries, service: { dropIns = [] } }: HostObserved): boolean =>
    files.serverCertificate !== undefined &&
    binaries.etcd !== undefined &&
    !dropIns.includes(overridePaths(layout).dropIn)
  const hasOurUser = theirs.every(({ dataDir }) => dataDir.owner === layout.serviceUser)
  const isAsked =
    hosts.some(runsOurUnit) ||
    gives('service-user') ||
    (hasOurUser && gives('bin-dir', 'ca-dir', 'hardening'))
  return (
    !ownLayout && !layout.inheritsDirectories && isAsked && theirs.length > 0 && theirs.every(isAtOurPlaces)
  )
}

/** Checks whether a given port belongs to another service than the one that was looked at. */
const isOtherServiceMeant = (desired: Desired, observed: Observed, given: GivenPlaces): boolean =>
  given.serviceName === undefined &&
  (given.peerPort ?? given.clientPort) !== undefined &&
  everyoneIn(desired).some((member) =>
    [runningOthers, dormantOthers].some((others) =>
      others(desired, member, hostOf(observed, member)).some(({ relation }) => relation === 'member'),
    ),
  )

/** Returns what to search the hosts for, or undefined if the look has shown all that matters. */
export const searchAfter = (
  desired: Desired,
  observed: Observed,
  given: GivenPlaces,
): GivenPlaces | undefined => {
  const { hosts } = observed
  if (isOtherServiceMeant(desired, observed, given)) return given
  if (isTakeOverByInputs(desired, hosts)) return undefined
  if (hosts.some(runsOurUnit))
    return hosts.some(hasOtherUnit) ? { ...given, serviceName: desired.layout.serviceName } : undefined
  const hasEtcd = (host: HostObserved): boolean =>
    hasOtherUnit(host) || host.foreignEtcd.length > 0 || (host.dormantEtcd ?? []).length > 0
  return hosts.some(hasEtcd) ? given : undefined
}
