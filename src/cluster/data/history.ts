/** What a host has recorded of earlier runs: destroyed and restored clusters, and unverified logins. */
import type { UnfinishedRestore } from './restore-record.js'

/** A member that `destroy` has stopped. Its service may run a new cluster by now. */
export interface DestroyedFact {
  readonly serviceName: string
  readonly clusterId: string
  /** The directory in which its data was set aside, unless that was deleted. */
  readonly dataDir: string
  /** The unit that this action had written; empty if the unit was another tool's. */
  readonly unitText: string
}

export interface HostHistory {
  /** The ID of the cluster in which a run enabled authentication, and has not verified the logins. */
  readonly unverifiedAuthClusterId?: string
  /** A run changed users while authentication was on, and has not seen their logins work. */
  readonly hasUnverifiedUsers?: true
  /** The member that was destroyed last in the service that was looked at; absent if there is none. */
  readonly destroyed?: DestroyedFact
  /** The same for the other services of the host; absent if there are none. */
  readonly destroyedOthers?: readonly DestroyedFact[]
  /** The cluster that the service's latest restore made, and the one that it replaced; absent if none. */
  readonly restored?: { readonly clusterId: string; readonly oldClusterId: string }
  /** The record of a restore that is unfinished on this host; absent if there is none, or it is damaged. */
  readonly unfinishedRestore?: UnfinishedRestore
  /** True if the data directory has new data of a restore, which is built before the record is written. */
  readonly hasNewData?: true
  /** The folders that were set aside in the member's directories; absent if there are none. */
  readonly oldData?: readonly string[]
}

/** Checks whether a restore has made the cluster `clusterId` in place of the cluster `oldClusterId`. */
export const isRestoredFrom = (
  hosts: readonly HostHistory[],
  clusterId: string,
  oldClusterId: string,
): boolean =>
  hosts.some(({ restored }) => restored?.clusterId === clusterId && restored.oldClusterId === oldClusterId)

export const firstDestroyedMember = (hosts: readonly HostHistory[]): DestroyedFact | undefined =>
  hosts.find(({ destroyed }) => destroyed)?.destroyed
