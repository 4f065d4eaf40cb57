/** Looks for keys of the v2 API. A member is queried only if its settings may enable that API. */
import type { Desired } from '../cluster/desired.js'
import type { V2Keys } from '../cluster/keys/v2-keys.js'
import type { ClusterObserved } from '../cluster/observed.js'
import type { Operation } from '../cluster/operations.js'
import { ENABLE_V2, hasV2Store, servesV2, tallyStoredV2Keys } from '../etcd/storage/v2-keys.js'
import { listV2Keys } from '../host/v2-keys.js'
import { discoveredSettings } from './discovered.js'
import type { ObservedMember } from './links.js'

/** A host, with the beginning of its member's newest raft snapshot. */
export interface HostWithRaftSnapshot extends ObservedMember {
  readonly raftSnapshot?: Buffer | undefined
}

/** The operations that take a snapshot, replace the data, or change settings. */
const AFFECTED_OPERATIONS: readonly Operation[] = ['backup', 'restore', 'deploy']

/** etcdctl's error if a member has no v2 API, and so answers with a plain "404 page not found". */
const NOT_SERVED = 'response is invalid json'

/**
 * Returns whether a member's settings enable the v2 API, and whether they keep v2 keys in the v3 database.
 * `isUncertain` is true if the member's config file was not read.
 */
const v2SettingsOf = ({ host, site }: ObservedMember, version: string) => {
  const settings = discoveredSettings(site, host)
  return {
    isEnabled: servesV2(version, settings?.get(ENABLE_V2).value),
    isUncertain: settings?.configFile?.isRead === false,
    usesDatabase: Boolean(settings?.value('experimental-enable-v2v3')),
  }
}

/**
 * Returns which members enable the v2 API, and the cluster's v2 keys as listed by that API or found in a raft
 * snapshot. Returns undefined if no member enables it and no raft snapshot has such keys, and for operations
 * other than backup, restore and deploy. Changes nothing.
 */
export const observeV2Keys = async (
  desired: Pick<Desired, 'operation'>,
  hosts: readonly HostWithRaftSnapshot[],
  cluster: ClusterObserved | undefined,
): Promise<V2Keys | undefined> => {
  if (!AFFECTED_OPERATIONS.includes(desired.operation)) return undefined
  const members = hosts.flatMap((observed) => {
    const status = cluster?.statuses?.find(({ member }) => member === observed.member.name)
    const version = status?.version ?? observed.host.binaries.etcd?.version ?? ''
    const hasStore = observed.host.hasMemberData && hasV2Store(version)
    return hasStore ? { ...observed, ...v2SettingsOf(observed, version), status } : []
  })
  const candidates = members.filter(
    ({ status, isEnabled, isUncertain }) => status && (isEnabled || isUncertain),
  )
  // A member without a leader may be out of date.
  const target = candidates.find(({ status }) => status?.raft) ?? candidates[0]
  const answer = target && (await listV2Keys(target.site, target.member.clientUrl))
  const isServed = answer !== undefined && (answer.ok || !answer.reason.includes(NOT_SERVED))
  const enabled = members.filter(({ isEnabled, isUncertain }) => isEnabled || (isUncertain && isServed))
  const apiFacts = {
    enabledOn: enabled.map(({ member }) => member.name),
    ...(enabled.some(({ usesDatabase }) => usesDatabase) && { areInDatabase: true as const }),
  }
  if (answer?.ok) return { ...apiFacts, listed: answer.value }
  const stored = members
    .flatMap(({ raftSnapshot }) => (raftSnapshot ? tallyStoredV2Keys(raftSnapshot) : []))
    .find(({ keys }) => keys > 0)
  if (enabled.length === 0) return stored && { ...apiFacts, stored }
  return { ...apiFacts, ...(answer && { error: answer.reason }), ...(stored && { stored }) }
}
