/*
 * Checks "moved" members, whose address or port in `hosts` differs from their entry in etcd's member list. A
 * line of `hosts` may have the options `listen=` (bind addresses) and `peer=` (a separate address for peers).
 * A `MovedMember` has `oldAddressing` only if these options are used before or after the move.
 */

import { shell } from '../../advised-command.js'
import { allAddressesOf, peerAddressOf, alternateBindAddress } from '../../cluster/addresses.js'
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { splitSansByKind } from '../../pki/der.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { namesOfCertificate } from '../certificates/predicted-certificate.js'
import { when } from '../findings.js'
import { type Finding, type Plan, aboutMembers } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember, matchesNameOrAddress } from '../state/member-list.js'
import {
  memberOfListEntry,
  type MovedMember,
  findMovedMembers,
  listEntryOfHost,
} from '../state/moved-members.js'

/**
 * Checks whether a member that gets a new address or port could still serve at its listed address: it is up,
 * or its host still has that address.
 */
export const hasOldAddress = (observed: Observed, { member, listEntry, isServing }: MovedMember): boolean => {
  const { address } = memberOfListEntry(listEntry)
  return (
    isServing ||
    address === peerAddressOf(member) ||
    hostOf(observed, member).addresses?.includes(address) === true
  )
}

/**
 * Refuses new addresses if a member has another name in `hosts`, is marked to leave, or keeps an old address
 * that its new certificate would lack. Its host still connects from the old address, which peers check
 * against the certificate (etcd client/pkg/transport/listener_tls.go, checkCertSAN).
 */
export const refusalOfAddressChange = (
  desired: Desired,
  observed: Observed,
  moved: readonly MovedMember[],
): Plan | undefined => {
  const findings = [
    ...moved.flatMap(otherNameFindings),
    ...oldAddressFindings(desired, observed, moved),
    ...leavingAtOtherUrlFindings(desired, observed),
  ]
  return blockedIfAny('member addresses cannot be changed now', findings)
}

const oldAddressFindings = (
  { certificates: { sans } }: Desired,
  { cluster, networks }: Observed,
  moved: readonly MovedMember[],
): readonly Finding[] => {
  if (cluster === undefined || cluster.members.length === 1) return []
  const uncovered = moved.flatMap(({ member, listEntry, isServing, oldAddressing }) => {
    // networks.ts derives the source addresses to cover from the routes, unless NAT changes them.
    const hasRoutes = networks?.some((one) => one.member === member.name && one.routes.length > 0)
    const isBehindNat =
      oldAddressing && oldAddressing.peer === undefined && alternateBindAddress(oldAddressing) !== undefined
    if (oldAddressing && hasRoutes && !isBehindNat) return []
    const [oldIp] = splitSansByKind([memberOfListEntry(listEntry).address]).ips
    const isCovered =
      oldIp === undefined || splitSansByKind([...allAddressesOf(member), ...sans]).ips.includes(oldIp)
    return isServing && !isCovered ? { member, oldIp } : []
  })
  return uncovered.map(({ member, oldIp }) => ({
    kind: 'old-address-not-in-certificate',
    about: { kind: 'requested-member', member },
    problem: `its host still has ${oldIp}, and will connect to the others from there; they would reject a certificate without that address`,
    next: `add ${oldIp} to certificate-sans, and remove it once the host no longer has that address`,
    advice: { set: { 'certificate-sans': [...sans, ...uncovered.map((one) => one.oldIp)].join() } },
  }))
}

const leavingAtOtherUrlFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const { cluster } = observed
  if (cluster === undefined || desired.prune) return []
  const presentMembers = stayingAndLeavingMembers(desired).filter(
    (member) =>
      cluster.members.some((entry) => matchesNameOrAddress(member, entry)) ||
      listEntryOfHost(desired, hostOf(observed, member), cluster),
  )
  return findMovedMembers({ ...desired, members: desired.leaving ?? [] }, observed).map(
    ({ member, listEntry }) => ({
      kind: 'leaving-member-moves',
      about: aboutMembers(member.name),
      problem: `is marked to leave, but is listed at ${listEntry.peerUrls.join(', ')}, not at ${member.peerUrl}`,
      next: 'remove it first, with its old address and peer-port, or first deploy with only the present members and without leave',
      advice: { onlyHosts: presentMembers.map(({ address }) => address), isFirst: true },
    }),
  )
}

const otherNameFindings = ({ member, listEntry }: MovedMember): readonly Finding[] =>
  when(listEntry.name !== member.name, {
    kind: 'moved-under-other-name',
    about: { kind: 'requested-member', member },
    problem: `holds the data of ${listEntry.name}, member ${listEntry.id}, which is listed at ${listEntry.peerUrls.join(', ')}`,
    next: `to move that member there, write name=${listEntry.name} after its new address`,
  })

export const withOldAddresses = (desired: Desired, moved: readonly MovedMember[]): Desired => ({
  ...desired,
  members: desired.members.map((member) => {
    const move = moved.find((one) => one.member.name === member.name)
    return move ? atListedAddress(move) : member
  }),
})

/**
 * Returns a moved member at its old addresses. With `listen=` or `peer=`, the new addresses become `sources`,
 * which its certificate must cover too: its host connects from them to members that have already moved.
 */
const atListedAddress = ({ member, listEntry, oldAddressing }: MovedMember): Member => {
  const fromList = { ...memberOfListEntry(listEntry), name: member.name, ssh: member.ssh }
  if (oldAddressing === undefined) return fromList
  // `detours` are the local addresses through which a host behind NAT reaches its own advertised ones.
  const { detours } = member
  const peer = fromList.address === oldAddressing.address ? {} : { peer: fromList.address }
  const listen = oldAddressing.listen ? { listen: oldAddressing.listen } : {}
  return {
    ...fromList,
    address: oldAddressing.address,
    ...listen,
    ...peer,
    ...(detours && { detours }),
    sources: allAddressesOf(member),
  }
}

export const isInPeerCertificate = (observed: Observed, member: Member, address: string): boolean =>
  namesOfCertificate(hostOf(observed, member).files.peerCertificate).includes(address)

/** Returns the moved members with `listen=` or `peer=` whose certificates lack their new peer address. */
export const movedWithoutCertificate = (
  observed: Observed,
  moved: readonly MovedMember[],
): readonly MovedMember[] =>
  observed.cluster?.members.length === 1 || !moved.every(({ isServing }) => isServing)
    ? []
    : moved.filter(
        ({ member, oldAddressing }) =>
          oldAddressing && !isInPeerCertificate(observed, member, peerAddressOf(member)),
      )

export const refusalWithoutCertificate = (moved: readonly MovedMember[]): Plan =>
  blocked('member addresses cannot be changed now', {
    findings: moved.map(({ member }) => ({
      kind: 'new-address-not-in-certificate',
      about: aboutMembers(member.name),
      problem: `needs a certificate for ${peerAddressOf(member)} first, and none is renewed during a CA rotation`,
      next: 'first finish the CA rotation (ca-rotation: finish), with the earlier addresses',
      advice: { asBefore: ['hosts'], set: { 'ca-rotation': 'finish' }, isFirst: true },
    })),
  })

/** Returns `observed` with the moved members listed at their new peer URLs, as after their restart. */
export const withNewAddresses = (observed: Observed, moved: readonly MovedMember[]): Observed => {
  const { cluster } = observed
  if (cluster === undefined || moved.length === 0) return observed
  const members = cluster.members.map((entry) => {
    const move = moved.find(({ listEntry }) => listEntry.id === entry.id)
    return move ? { ...entry, peerUrls: [move.member.peerUrl] } : entry
  })
  return { ...observed, cluster: { ...cluster, members } }
}

/**
 * Refuses the run if a stopped host has a copy of another member's data, for example from a cloned disk. etcd
 * takes its member ID from its data, so that member would vote twice. The cluster could then have two
 * leaders, and lose acknowledged writes.
 */
export const refusalOfClonedData = (desired: Desired, observed: Observed): Plan | undefined =>
  blockedIfAny('a member would be in two places at once', clonedDataFindings(desired, observed))

const clonedDataFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  stayingAndLeavingMembers(desired).flatMap((member) => {
    const host = hostOf(observed, member)
    const cloneClause =
      host.service.activeState === 'active' ? undefined : describeClonedData(observed, member, host)
    const { dataDir, walDir } = desired.layout
    if (cloneClause === undefined) return []
    return [
      {
        kind: 'data-copied',
        about: aboutMembers(member.name),
        problem: `${cloneClause}; if started, it would vote a second time for that member`,
        next: `run ${shell`systemctl stop ${desired.layout.serviceName}`} there, move what is in ${dataDir}${walDir && ` and ${walDir}`} elsewhere, and run again`,
      },
    ]
  })

/** Describes whose data a host has a copy of. Returns undefined unless that member also exists elsewhere. */
const describeClonedData = (
  { cluster, hosts }: Observed,
  member: Member,
  { dataIdentity }: HostObserved,
): string | undefined => {
  if (dataIdentity === undefined) return undefined
  const twin = hosts.find(
    (other) =>
      other.member !== member.name &&
      other.dataIdentity?.memberId === dataIdentity.memberId &&
      other.dataIdentity.clusterId === dataIdentity.clusterId,
  )
  if (cluster === undefined) return twin && `holds the data of the same member as ${twin.member}`
  const owner = cluster.members.find(({ id }) => id === dataIdentity.memberId)
  const entryAtUrl = findListedMember(cluster, member.peerUrl)
  if (owner === undefined || owner === entryAtUrl || dataIdentity.clusterId !== cluster.clusterId)
    return undefined
  // The data's owner may have moved here, unless this address is another member's or the owner is elsewhere.
  const isOwnerConnected = hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(owner.id))
  if (entryAtUrl === undefined && twin === undefined && !isOwnerConnected) return undefined
  return `holds a copy of the data of ${owner.name || owner.id}, which is at ${owner.peerUrls.join(', ')}`
}
