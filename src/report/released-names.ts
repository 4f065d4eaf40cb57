/** Fields of `Desired` and `Observed` that the report's `recorded` has under their released names. */
import type { Desired } from '../cluster/desired.js'
import type { HandshakeFact, HostObserved } from '../cluster/observed-host.js'
import type { Observed, OfflineData } from '../cluster/observed.js'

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

interface Facts {
  readonly desired: object
  readonly observed: RecordedObservation
}

/** The result is only for writing the report, because its type still has the names of the code. */
export const toReleasedNames = <T extends Facts>(facts: T): T => renameFacts(facts, RELEASED_FIELD_NAMES)

export const fromReleasedNames = <T extends Facts>(facts: T): T => renameFacts(facts, NAMES_IN_CODE)

const renameFacts = <T extends Facts>(facts: T, names: NewNames): T => {
  const { desired, observed } = facts
  const renameHost = <Host extends HostObserved>(host: Host): Host =>
    renameFields({ ...host, ...(host.destination && { destination: renameHost(host.destination) }) }, names)
  return {
    ...facts,
    desired: renameFields(desired, names),
    observed: renameFields({ ...observed, hosts: observed.hosts.map(renameHost) }, names),
  }
}

export const renameFields = <T extends object>(value: T, names: NewNames): T =>
  Object.fromEntries(Object.entries(value).map(([name, field]) => [names[name] ?? name, field])) as T

interface RecordedHost extends HostObserved {
  readonly handshake?: never
  /** The result of a TLS handshake with the member. */
  readonly wire?: HandshakeFact
}

/** An observation of the hosts and the cluster. Two fields have the names that reports were released with. */
export type RecordedObservation = Omit<Observed, 'hosts' | 'offlineData'> & {
  readonly hosts: readonly RecordedHost[]
  /** The members' data after a loss of quorum; absent if there is a quorum, or no cluster yet. */
  readonly remains?: readonly OfflineData[]
}

/** Renames `handshake` to `wire` and `offlineData` to `remains`, as reports have them. */
export const toRecordedObservation = ({ hosts, offlineData, ...others }: Observed): RecordedObservation => ({
  ...others,
  hosts: hosts.map(({ handshake, ...host }) => ({ ...host, ...(handshake && { wire: handshake }) })),
  ...(offlineData && { remains: offlineData }),
})

export const fromRecordedObservation = ({ hosts, remains, ...others }: RecordedObservation): Observed => ({
  ...others,
  hosts: hosts.map(({ wire, ...host }) => ({ ...host, ...(wire && { handshake: wire }) })),
  ...(remains && { offlineData: remains }),
})
