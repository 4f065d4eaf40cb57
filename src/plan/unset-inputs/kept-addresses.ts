/** Fills in `listen=` and `peer=` where a line of `hosts` leaves them out. */
import {
  type Addressing,
  detoursTo,
  EVERY_ADDRESS,
  LOOPBACK,
  substituteAddress,
  withAddress,
} from '../../cluster/addresses.js'
import { type Desired, stayingAndLeavingMembers, withMembersReplaced } from '../../cluster/desired.js'
import { bareHost, type Member, urlHostname } from '../../cluster/member.js'
import type { ClusterObserved } from '../../cluster/observed.js'
import { socketsIn } from '../../etcd/settings/in-force.js'
import type { Settings } from '../../etcd/settings/settings.js'
import { isLocalUrl } from '../locate/places.js'
import type { PresentUnit } from '../state/present-members.js'

/**
 * Returns the inputs with the addresses that each member keeps, and with its host's ways to it. `units` is in
 * the order of `hosts`. The member list has the peer address of a member whose host was wiped.
 */
export const withKeptAddresses = (
  asked: Desired,
  units: readonly (PresentUnit | undefined)[],
  cluster?: ClusterObserved,
): Desired =>
  withMembersReplaced(
    asked,
    stayingAndLeavingMembers(asked).map((member, index) => {
      const unit = units[index]
      if (unit?.isOurs) return withAddressesOfUnit(member, unit)
      const listed = (cluster?.members ?? []).map(
        ({ clientUrls, peerUrls }) => [clientUrls, peerUrls] as const,
      )
      const advertised = unit && ([unit.settings.urls(CLIENT_URLS), unit.settings.urls(PEER_URLS)] as const)
      const peer = (advertised ? [advertised] : listed)
        .map((urls) => separatePeer(member, ...urls))
        .find(Boolean)
      return withWayToListeners(withPeer(member, member.peer ?? peer), unit?.settings)
    }),
  )

/**
 * Returns a member that its host asks at its address, if the present `settings` bind that and `listen=` asks
 * for every address. Another tool's member may not listen at loopback until it has this action's unit.
 */
export const withWayToListeners = (member: Member, settings: Pick<Settings, 'urls'> | undefined): Member => {
  const { detours, ...direct } = member
  const bound = socketsIn(settings?.urls('listen-client-urls').join() ?? '')
  const bindsAddress = bound.some(({ address }) => address === member.address)
  return bindsAddress && substituteAddress(member) === EVERY_ADDRESS ? direct : member
}

const [CLIENT_URLS, PEER_URLS] = ['advertise-client-urls', 'initial-advertise-peer-urls']

/** Returns the peer address in these URLs, if they have the member's address only for clients. */
const separatePeer = (
  { address }: Member,
  clientUrls: readonly string[],
  peerUrls: readonly string[],
): string | undefined => {
  const addressesIn = (urls: readonly string[]) =>
    urls.filter((url) => URL.canParse(url) && !isLocalUrl(url)).map((url) => bareHost(urlHostname(url)))
  const peers = addressesIn(peerUrls)
  return addressesIn(clientUrls).includes(address) && !peers.includes(address) ? peers[0] : undefined
}

const withPeer = (member: Member, peer: string | undefined): Member =>
  peer === undefined ? member : { ...member, peer, peerUrl: withAddress(member.peerUrl, peer) }

/**
 * Returns a member with what its line leaves out taken from this action's unit on its host. A unit with
 * another address and another name does not count, because it may be on a copy of another member's disk.
 */
const withAddressesOfUnit = (given: Member, { address, name, words }: PresentUnit): Member => {
  if (address === undefined || (address !== given.address && name !== given.name)) return given
  const { detours, ...member } = given
  const listen = member.listen ?? words.listen?.map((one) => (one === address ? member.address : one))
  const kept = withPeer({ ...member, ...(listen && { listen }) }, member.peer ?? words.peer)
  return { ...kept, ...detoursDuringChange({ address, ...words }, kept) }
}

/** Returns the ways to a member that work both before and after its restart with `next`. */
const detoursDuringChange = (now: Addressing, next: Addressing): Pick<Member, 'detours'> => {
  const [from, to] = [substituteAddress(now), substituteAddress(next)]
  const viaLoopback = { to: now.address, via: LOOPBACK }
  if (now.address !== next.address)
    return from === undefined
      ? detoursTo(next)
      : { detours: [viaLoopback, ...(detoursTo(next).detours ?? [])] }
  if (from === undefined) return to === EVERY_ADDRESS ? {} : detoursTo(next)
  return to === undefined ? {} : { detours: [viaLoopback] }
}

/**
 * Returns the inputs for an operation that changes no member: each is asked where its unit has it listen,
 * whatever a deploy would make of it. `units` is by member name.
 */
export const withAddressesInForce = (
  asked: Desired,
  units: ReadonlyMap<string, PresentUnit | undefined>,
): Desired => ({
  ...asked,
  members: asked.members.map((given) => {
    const unit = units.get(given.name)
    const { listen, ...member } = given
    return unit?.address === given.address ? withAddressesOfUnit(member, unit) : given
  }),
})
