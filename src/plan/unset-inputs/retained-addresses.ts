/**
 * Fills in the options `listen=` (bind addresses) and `peer=` (peer address) where a line of `hosts` omits
 * them, from the member's present systemd unit (`PresentUnit`). Behind NAT, a member binds an "alternate"
 * address instead of its advertised one (`to`), so its own host must connect to a local address (`via`). Such
 * a pair is a local route, and is stored in the member's `detours`.
 */
import {
  type Addressing,
  localRoutesTo,
  EVERY_ADDRESS,
  LOOPBACK,
  alternateBindAddress,
  withAddress,
} from '../../cluster/addresses.js'
import { type Desired, stayingAndLeavingMembers, withMembersReplaced } from '../../cluster/desired.js'
import { bareHost, type Member, urlHostname } from '../../cluster/member.js'
import type { ClusterObserved } from '../../cluster/observed.js'
import { socketsIn } from '../../etcd/settings/in-force.js'
import type { Settings } from '../../etcd/settings/settings.js'
import { isLocalUrl } from '../locate/choose-cluster.js'
import type { PresentUnit } from '../state/present-members.js'

/**
 * Returns the inputs with the addresses that each member keeps. `units` is in the order of `hosts`. If a host
 * was wiped, the member list has its peer address.
 */
export const withRetainedAddresses = (
  inputs: Desired,
  units: readonly (PresentUnit | undefined)[],
  cluster?: ClusterObserved,
): Desired =>
  withMembersReplaced(
    inputs,
    stayingAndLeavingMembers(inputs).map((member, index) => {
      const unit = units[index]
      if (unit?.hasOurUnit) return withAddressesOfUnit(member, unit)
      const listed = (cluster?.members ?? []).map(
        ({ clientUrls, peerUrls }) => [clientUrls, peerUrls] as const,
      )
      const advertised = unit && ([unit.settings.urls(CLIENT_URLS), unit.settings.urls(PEER_URLS)] as const)
      const peer = (advertised ? [advertised] : listed)
        .map((urls) => separatePeerAddress(member, ...urls))
        .find(Boolean)
      return withUsableLocalRoutes(withPeer(member, member.peer ?? peer), unit?.settings)
    }),
  )

/**
 * Removes a member's route via loopback if that would not work yet: `listen=` requests every address, but
 * the current `settings` still bind the advertised one. That happens with a unit that another tool wrote.
 */
export const withUsableLocalRoutes = (
  member: Member,
  settings: Pick<Settings, 'urls'> | undefined,
): Member => {
  const { detours, ...withoutDetours } = member
  const bound = socketsIn(settings?.urls('listen-client-urls').join() ?? '')
  const bindsAddress = bound.some(({ address }) => address === member.address)
  return bindsAddress && alternateBindAddress(member) === EVERY_ADDRESS ? withoutDetours : member
}

const [CLIENT_URLS, PEER_URLS] = ['advertise-client-urls', 'initial-advertise-peer-urls']

/** Returns the host of `peerUrls`, if the member's address is in `clientUrls` but not in `peerUrls`. */
const separatePeerAddress = (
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
 * Copies `listen=` and `peer=` from our unit on a member's host, unless `hosts` sets them. A unit with
 * another address and another name is ignored, because it may be on a copy of another member's disk.
 */
const withAddressesOfUnit = (requested: Member, { address, name, addressOptions }: PresentUnit): Member => {
  if (address === undefined || (address !== requested.address && name !== requested.name)) return requested
  const { detours, ...member } = requested
  const listen =
    member.listen ?? addressOptions.listen?.map((one) => (one === address ? member.address : one))
  const retained = withPeer({ ...member, ...(listen && { listen }) }, member.peer ?? addressOptions.peer)
  return { ...retained, ...detoursDuringChange({ address, ...addressOptions }, retained) }
}

/** Returns the local routes that reach a member both before and after its restart with `next`. */
const detoursDuringChange = (current: Addressing, next: Addressing): Pick<Member, 'detours'> => {
  // Each is undefined if the member binds its advertised address, and so needs no local route.
  const [oldAlternate, newAlternate] = [alternateBindAddress(current), alternateBindAddress(next)]
  // Any member that has an alternate bind address also listens on loopback. If its advertised address
  // changes, the old and the new address may each need a route.
  const viaLoopback = { to: current.address, via: LOOPBACK }
  if (current.address !== next.address)
    return oldAlternate === undefined
      ? localRoutesTo(next)
      : { detours: [viaLoopback, ...(localRoutesTo(next).detours ?? [])] }
  // Binding every address includes the advertised one, which then works before and after.
  if (oldAlternate === undefined) return newAlternate === EVERY_ADDRESS ? {} : localRoutesTo(next)
  return newAlternate === undefined ? {} : { detours: [viaLoopback] }
}

/**
 * Returns the inputs for an operation that changes no member. Each member is queried at the addresses in its
 * current unit, even if a deploy would change them. `units` is keyed by member name.
 */
export const withCurrentAddresses = (
  inputs: Desired,
  units: ReadonlyMap<string, PresentUnit | undefined>,
): Desired => ({
  ...inputs,
  members: inputs.members.map((requested) => {
    const unit = units.get(requested.name)
    const { listen, ...member } = requested
    return unit?.address === requested.address ? withAddressesOfUnit(member, unit) : requested
  }),
})
