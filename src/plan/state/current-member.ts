/** The current state of a host's member. Nothing here depends on what a run requests. */
import type { HostObserved } from '../../cluster/observed-host.js'
import { nextStartVariables, processVariables, type Variable } from '../../etcd/settings/environment.js'
import { memoizeByObject, serviceSettings } from '../../etcd/settings/settings.js'
import {
  type EtcdLocations,
  locationsOf,
  locationsFromSettings,
  UNKNOWN_LOCATIONS,
} from '../../etcd/unit/found-start.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { installationOn } from './installation.js'

/** What manages a member. A deploy changes `other-tool` through a drop-in, and never changes `container`. */
export type Manager = 'etcd-deploy' | 'other-tool' | 'container'

/** A member with the directories and URLs of its process, or else of its next start. */
export interface CurrentMember extends EtcdLocations {
  readonly managedBy: Manager
  /** The member runs, or has data in its current directories. `hasMemberData` covers the requested ones. */
  readonly holdsData: boolean
}

/** Returns undefined if the host has neither a service nor a container for the member. */
export const currentMemberOn = memoizeByObject((host: HostObserved): CurrentMember | undefined => {
  const { container, process, service, stoppedUnitDataDirs = [] } = host
  const { foundLayout, unitText } = installationOn(host)
  if (!(foundLayout ?? container ?? process ?? service.unit) && service.loadState !== 'loaded')
    return undefined
  return {
    managedBy: container ? 'container' : isOurUnit(unitText) ? 'etcd-deploy' : 'other-tool',
    holdsData: process !== undefined || (foundLayout ? host.hasMemberData : stoppedUnitDataDirs.length > 0),
    ...(pathsAndPortsOf(host) ?? UNKNOWN_LOCATIONS),
  }
})

export const managerOf = (host: HostObserved): Manager | undefined => currentMemberOn(host)?.managedBy

/** Checks whether a member of this action runs or has data, whichever directories the inputs name. */
export const ourMemberHoldsData = (host: HostObserved): boolean => {
  const current = currentMemberOn(host)
  return current?.managedBy === 'etcd-deploy' && current.holdsData
}

const pathsAndPortsOf = (host: HostObserved): EtcdLocations | undefined => {
  const { process, service, environment } = host
  const { foundLayout } = installationOn(host)
  if (foundLayout) {
    const settings = serviceSettings(host)
    const { dataDir, walDir } = foundLayout
    return { ...(settings ? locationsFromSettings(settings) : UNKNOWN_LOCATIONS), dataDir, walDir }
  }
  if (process)
    return locationsOf({
      argv: process.argv,
      variables: variableValuesByName(environment && processVariables(environment)),
    })
  const unitText = service.unit?.text
  if (unitText === undefined) return undefined
  return locationsOf({
    argv: [],
    unitText,
    variables: variableValuesByName(environment && nextStartVariables(environment)),
  })
}

export const variableValuesByName = (variables: readonly Variable[] = []): Readonly<Record<string, string>> =>
  Object.fromEntries(variables.map(({ name, value = '' }) => [name, value]))
