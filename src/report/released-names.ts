/**
 * Fields of `Desired` and `Observed` that the report's `recorded` has under their released names. `wire` and
 * `remains` are renamed earlier, in plan/record.ts, because the report's schema is generated from its types.
 */
import type { Desired } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import type { RecordedFacts } from '../plan/record.js'

type NewNames = Readonly<Record<string, string>>

/** The released name of each field, by its name in the code. */
export const RELEASED_FIELD_NAMES: NewNames = {
  adoptedLayouts: 'layouts',
  explicitLayout: 'givenLayout',
  forceNewCluster: 'force',
  migrateLayout: 'ownLayout',
  unsetInputs: 'leftOut',

  deniedAccess: 'refused',
  silentMembers: 'silent',

  capabilities: 'offers',
  connectedPeerIds: 'peers',
  container: 'runBy',
  dataIdentity: 'dataOf',
  deletedOpenFile: 'deleted',
  existingDataDirs: 'dataFolders',
  exposedParents: 'exposed',
  hasDowngradeMarker: 'downgradeNote',
  hasLeftoverFiles: 'abandoned',
  hasUnverifiedUsers: 'unprovenUsers',
  inaccessibleData: 'locked',
  isMovingData: 'moving',
  keyPairError: 'pairRefused',
  otherRunningEtcds: 'foreignEtcd',
  otherStoppedEtcds: 'dormantEtcd',
  stoppedUnitDataDirs: 'unitHolds',
  unverifiedAuthClusterId: 'unprovenSwitch',
} satisfies Partial<Record<keyof Desired | keyof Observed | keyof HostObserved, string>>

const NAMES_IN_CODE: NewNames = Object.fromEntries(
  Object.entries(RELEASED_FIELD_NAMES).map(([inCode, released]) => [released, inCode]),
)

/** The result is only for writing the report, because its type still has the names of the code. */
export const toReleasedNames = (facts: RecordedFacts): RecordedFacts =>
  renameFacts(facts, RELEASED_FIELD_NAMES)

export const fromReleasedNames = (facts: RecordedFacts): RecordedFacts => renameFacts(facts, NAMES_IN_CODE)

const renameFacts = (facts: RecordedFacts, names: NewNames): RecordedFacts => {
  const { desired, observed } = facts
  const renameHost = <T extends HostObserved>(host: T): T =>
    renameFields({ ...host, ...(host.destination && { destination: renameHost(host.destination) }) }, names)
  return {
    ...facts,
    desired: renameFields(desired, names),
    observed: renameFields({ ...observed, hosts: observed.hosts.map(renameHost) }, names),
  }
}

export const renameFields = <T extends object>(value: T, names: NewNames): T =>
  Object.fromEntries(Object.entries(value).map(([name, field]) => [names[name] ?? name, field])) as T
