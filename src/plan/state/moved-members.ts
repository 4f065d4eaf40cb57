/** Finds the members whose peer URL in `hosts` differs from the member list. */
import { type Addressing, hasAddressOptions } from '../../cluster/addresses.js'
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import {
  bareHost,
  hasPeerAddress,
  hasPeerUrl,
  isPlainUrl,
  type Member,
  withScheme,
} from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import { walDirFlag } from '../../cluster/paths.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { listensAt, runningSettings, unitSettings } from '../../etcd/settings/settings.js'
import { inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { when } from '../findings.js'
import { findListedMember } from './member-list.js'

/** Converts an entry of the member list to a `Member`. The result has no usable SSH login. */
export const memberOfListEntry = ({ id, name, peerUrls, clientUrls }: MemberListed): Member => {
  const [peerUrl = ''] = peerUrls
  const host = URL.canParse(peerUrl) ? bareHost(new URL(peerUrl).hostname) : ''
  return {
    name: name || id,
    address: host,
    clientUrl: clientUrls[0] ?? '',
    peerUrl,
    ssh: { user: '', host, port: 0 },
  }
}

/** A voter that has its data, and whose address, peer port or scheme in `hosts` is not the listed one. */
export interface MovedMember {
  readonly member: Member
  readonly listEntry: MemberListed
  /** The member still serves, at the old address. */
  readonly isServing: boolean
  /** Its old addresses, from its unit. Set only if the unit or `hosts` uses `listen=` or `peer=`. */
  readonly oldAddressing?: Addressing
}

/** Returns a reason to restart a member whose entry in the member list has another peer URL. */
export const movedReason = ({ member: { peerUrl }, listEntry }: MovedMember): readonly string[] =>
  when(
    !hasPeerUrl(listEntry, peerUrl),
    `listed at ${listEntry.peerUrls.join(', ') || 'no URL'}, expected ${peerUrl}`,
  )

/** Checks whether a member keeps its address and port, so that its peer URL only gains or loses TLS. */
export const changesOnlyScheme = ({
  member,
  listEntry,
}: Pick<MovedMember, 'member' | 'listEntry'>): boolean => hasPeerAddress(listEntry, member.peerUrl)

/** Returns a moved member's new peer URLs, comma-separated. If only the scheme changes, all URLs are kept. */
export const peerUrlsAfterMove = ({
  member,
  listEntry,
}: Pick<MovedMember, 'member' | 'listEntry'>): string => {
  if (!changesOnlyScheme({ member, listEntry })) return member.peerUrl
  const scheme = isPlainUrl(member.peerUrl) ? 'http' : 'https'
  return [...new Set(listEntry.peerUrls.map((url) => withScheme(url, scheme)))].join()
}

/**
 * Finds the voters whose address or peer port in `hosts` differs from the member list. Learners are removed
 * and added again instead. Before 3.5.31 and 3.6.12, and in all of 3.4, `etcdctl member update` would list a
 * learner as a voter (etcd server/etcdserver/api/membership/cluster.go, UpdateRaftAttributes).
 */
export const findMovedMembers = (desired: Desired, observed: Observed): readonly MovedMember[] => {
  const { cluster, hosts } = observed
  if (cluster === undefined) return []
  return desired.members.flatMap((member) => {
    const host = hosts.find((candidate) => candidate.member === member.name)
    const listEntry = host && listEntryOfHost(desired, host, cluster)
    if (listEntry === undefined || listEntry.isLearner) return []
    if (findListedMember(cluster, member.peerUrl)) return []
    // The only member of a cluster has no peers that could show it to be up.
    const answers = cluster.statuses?.some((status) => status.member === member.name) === true
    const isServing =
      answers || hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(listEntry.id) === true)
    const { address, addressOptions } = inputsFromUnit(host?.service.unit?.text ?? '')
    const oldAddressing =
      host && address !== undefined && policyOn(host).setsAddresses
        ? { address, ...addressOptions }
        : undefined
    const usesOptions = oldAddressing && [oldAddressing, member].some(hasAddressOptions)
    return { member, listEntry, isServing, ...(usesOptions && { oldAddressing }) }
  })
}

/**
 * Returns the member list entry of a host's member, found by the IDs in its data; undefined if the host has
 * lost its data. IDs are read only from the requested directories. If the service uses other directories,
 * the entry is found by name and peer URL.
 */
export const listEntryOfHost = (
  { layout }: Desired,
  host: HostObserved,
  { clusterId, members }: ClusterObserved,
): MemberListed | undefined => {
  const { dataIdentity, stoppedUnitDataDirs } = host
  if (dataIdentity)
    return members.find(({ id }) => id === dataIdentity.memberId && clusterId === dataIdentity.clusterId)
  const settings = runningSettings(host) ?? (stoppedUnitDataDirs?.length ? unitSettings(host) : undefined)
  if (settings === undefined) return undefined
  const usesRequestedDirs =
    settings.value('data-dir') === layout.dataDir && settings.value('wal-dir') === walDirFlag(layout)
  return usesRequestedDirs
    ? undefined
    : members.find(
        ({ name, peerUrls }) => name === host.member && peerUrls.some((url) => listensAt(settings, url)),
      )
}
