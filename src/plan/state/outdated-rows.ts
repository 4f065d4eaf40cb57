/**
 * Matches the member list in a database or snapshot with hosts that have lost their data. Such a list may
 * have a member at a former peer URL and without its name, because etcd 3.5.1 to 3.5.19 never updates a
 * member's row (etcd issue 19557), and later patches keep it.
 */
import { allAddressesOf, peerAddressOf } from '../../cluster/addresses.js'
import { canonicalAddress, type Member } from '../../cluster/member.js'
import type { MemberListed } from '../../cluster/status/answers.js'

/** A listed host without the WAL that would show the ID of its member. */
export interface HostWithoutData {
  readonly member: Member
  /** A unit or a record on the host confirms that the member of that name ran there. */
  readonly hasRecordOfName: boolean
  /** The addresses that the host has, or is known to have had. */
  readonly addresses: readonly string[]
}

const peerAddressesOf = ({ peerUrls }: MemberListed): readonly string[] =>
  peerUrls.map((peerUrl) => canonicalAddress(peerAddressOf({ peerUrl })))

/** `membersInDatabase` puts the ID or the peer address in place of a missing name. */
const isNameless = (row: MemberListed): boolean => ['', row.id, ...peerAddressesOf(row)].includes(row.name)

/**
 * Checks whether `row`, one of `rows`, is the member that ran on a host. An address is a match only if no
 * other row could be that host's member, because a second member on the host might still have its data.
 */
export const ranOnHost = (
  { member, hasRecordOfName, addresses }: HostWithoutData,
  row: MemberListed,
  rows: readonly MemberListed[],
): boolean => {
  if (hasRecordOfName && row.name === member.name) return true
  const hostAddresses = [...allAddressesOf(member), peerAddressOf(member), ...addresses].map(canonicalAddress)
  const isAtHost = (one: MemberListed): boolean =>
    peerAddressesOf(one).some((at) => hostAddresses.includes(at))
  const alsoMatches = (other: MemberListed): boolean =>
    other.id !== row.id && (other.name === member.name || isAtHost(other))
  return isNameless(row) && isAtHost(row) && !rows.some(alsoMatches)
}

export const isInGoneMembers = (gone: readonly string[], { id, name }: MemberListed): boolean =>
  gone.includes(name) || gone.includes(id)

/**
 * Advises adding a row to `gone-members`. That input rejects a name that is in `hosts`, so the ID is advised
 * instead. The record of an interrupted restore has no IDs, so the member in `hosts` then needs a new name.
 */
export const goneMembersAdvice = (listed: readonly Member[], { id, name }: MemberListed): string => {
  const isNameTaken = listed.some((member) => member.name === name)
  const rename = isNameTaken && id === '' ? `give ${name} a new name= in hosts and ` : ''
  const entry = isNameTaken ? id || name : name || id
  return `if its host is permanently lost, or is already in hosts with a new address, ${rename}add ${entry} to gone-members`
}
