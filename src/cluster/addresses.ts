/** A member's addresses: the one that it advertises to clients, and those of `listen=` and `peer=`. */
import { bareHost, isIpAddress, type Member, urlHostname } from './member.js'

/** What a line of `hosts` says of a member's addresses. */
export type Addressing = Pick<Member, 'address' | 'listen' | 'peer'>

export const LOOPBACK = '127.0.0.1'

/** In Go, this covers IPv4 and IPv6. */
export const EVERY_ADDRESS = '0.0.0.0'

/** An IPv6 address needs brackets in a URL. */
export const inUrl = (address: string): string => (address.includes(':') ? `[${address}]` : address)

/** Returns a URL of the form `SCHEME://HOST:PORT` with another address. */
export const withAddress = (url: string, address: string): string =>
  `${url.slice(0, url.indexOf('//'))}//${inUrl(address)}${url.slice(url.lastIndexOf(':'))}`

export const peerAddressOf = ({ peerUrl }: Pick<Member, 'peerUrl'>): string => bareHost(urlHostname(peerUrl))

/** Returns the address to bind for an advertised one. etcd binds no name but localhost (embed/config.go). */
const bindable = (address: string): string =>
  isIpAddress(address) || address === 'localhost' ? address : EVERY_ADDRESS

/** Returns those of `listen=` and `peer=` that say something else than their defaults. */
export const unusualAddresses = ({ address, listen, peer }: Addressing): Omit<Addressing, 'address'> => ({
  ...(listen && listen.join() !== bindable(address) && { listen }),
  ...(peer !== undefined && peer !== address && { peer }),
})

/** Returns the words of a line of `hosts` for a member's unusual addresses; empty if it has none. */
export const addressWords = (member: Addressing): string => {
  const { listen, peer } = unusualAddresses(member)
  return [listen ? `listen=${listen.join('+')}` : [], peer ? `peer=${peer}` : []].flat().join(' ')
}

export const hasAddressWords = ({ listen, peer }: Addressing): boolean => (listen ?? peer) !== undefined

/**
 * Returns the address at which a member listens in place of the advertised one, as behind NAT; undefined if
 * it binds the advertised one itself.
 */
export const standInAddress = (member: Addressing): string | undefined => {
  const { listen } = unusualAddresses(member)
  if (listen === undefined || listen.includes(member.address)) return undefined
  return listen.find((address) => !isLoopbackAddress(address))
}

export const isLoopbackAddress = (address: string): boolean =>
  address === 'localhost' || address === '::1' || (isIpAddress(address) && address.startsWith('127.'))

/** Returns the one address of its host that stands for a member's advertised one, where that is known. */
export const localAddress = (member: Addressing): string => {
  const standIn = standInAddress(member)
  return standIn === undefined || standIn === EVERY_ADDRESS ? member.address : standIn
}

/**
 * Returns the addresses that a member binds in this action's layout. One that does not bind its advertised
 * address also binds loopback: its own host asks it there, whatever becomes of the others.
 */
export const bindAddresses = (member: Addressing): Record<'client' | 'peer', readonly string[]> => {
  const { listen = [bindable(member.address)], peer } = unusualAddresses(member)
  const standIn = standInAddress(member)
  const more = standIn === undefined || standIn === EVERY_ADDRESS ? [] : [LOOPBACK]
  return {
    client: [...new Set([...listen, ...more])],
    peer: peer === undefined ? [standIn ?? bindable(member.address), ...more] : [bindable(peer)],
  }
}

/** Returns the URL that a member binds for its peer URL or its client URL, if it binds a single address. */
export const localUrl = (member: Addressing, url: string): string =>
  bareHost(urlHostname(url)) === member.address && localAddress(member) !== member.address
    ? withAddress(url, localAddress(member))
    : url

/** Returns all addresses by which clients reach a member, and peers reach it or see it. */
export const allAddressesOf = (member: Addressing & Pick<Member, 'sources'>): readonly string[] => {
  const { address, listen = [], peer = address, sources = [] } = member
  return [...new Set([address, ...listen, peer, ...sources])].filter((one) => one !== EVERY_ADDRESS)
}

/** Returns the way at which its own host reaches a member that does not bind its advertised address. */
export const detoursTo = (member: Addressing): Pick<Member, 'detours'> => {
  const standIn = standInAddress(member)
  if (standIn === undefined) return {}
  return { detours: [{ to: member.address, via: standIn === EVERY_ADDRESS ? LOOPBACK : standIn }] }
}

/** Returns the address to which a member's host connects in order to reach `address`. */
export const throughDetours = (detours: Member['detours'], address: string): string =>
  detours?.find(({ to }) => to === address)?.via ?? address

/** What a host says of its network. */
export interface HostNetwork {
  readonly member: string
  /** For each IP address of a peer, the address from which the host connects to it. */
  readonly routes: readonly { readonly to: string; readonly from: string }[]
}

/** A name that the host of `member` cannot resolve. */
export interface UnresolvedName {
  readonly member: string
  readonly name: string
  readonly timedOut: boolean
}
