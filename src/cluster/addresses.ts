/** A member's addresses: the one that it advertises to clients, and those of `listen=` and `peer=`. */
import { bareHost, isIpAddress, type Member, urlHostname } from './member.js'

/** What a line of `hosts` says of a member's addresses. */
export type Addressing = Pick<Member, 'address' | 'listen' | 'peer'>

export const LOOPBACK = '127.0.0.1'

/** In Go, this covers IPv4 and IPv6. */
export const EVERY_ADDRESS = '0.0.0.0'

/** An IPv6 address needs brackets in a URL. */
export const urlHost = (address: string): string => (address.includes(':') ? `[${address}]` : address)

/** Returns a URL of the form `SCHEME://HOST:PORT` with another address. */
export const withAddress = (url: string, address: string): string =>
  `${url.slice(0, url.indexOf('//'))}//${urlHost(address)}${url.slice(url.lastIndexOf(':'))}`

export const peerAddressOf = ({ peerUrl }: Pick<Member, 'peerUrl'>): string => bareHost(urlHostname(peerUrl))

/** Returns the address to bind for an advertised one. etcd binds no name but localhost (embed/config.go). */
const bindAddressFor = (address: string): string =>
  isIpAddress(address) || address === 'localhost' ? address : EVERY_ADDRESS

/** Returns `listen=` and `peer=` if they differ from their defaults. */
export const nonDefaultAddresses = ({ address, listen, peer }: Addressing): Omit<Addressing, 'address'> => ({
  ...(listen && listen.join() !== bindAddressFor(address) && { listen }),
  ...(peer !== undefined && peer !== address && { peer }),
})

/** Formats `listen=` and `peer=` for a line of `hosts`. Empty if both have their defaults. */
export const formatAddressOptions = (member: Addressing): string => {
  const { listen, peer } = nonDefaultAddresses(member)
  return [listen ? `listen=${listen.join('+')}` : [], peer ? `peer=${peer}` : []].flat().join(' ')
}

export const hasAddressOptions = ({ listen, peer }: Addressing): boolean => (listen ?? peer) !== undefined

/**
 * Returns the address at which a member listens in place of the advertised one, as behind NAT; undefined if
 * it binds the advertised one itself.
 */
export const alternateBindAddress = (member: Addressing): string | undefined => {
  const { listen } = nonDefaultAddresses(member)
  if (listen === undefined || listen.includes(member.address)) return undefined
  return listen.find((address) => !isLoopbackAddress(address))
}

export const isLoopbackAddress = (address: string): boolean =>
  address === 'localhost' || address === '::1' || (isIpAddress(address) && address.startsWith('127.'))

/** Returns the address on a member's host that corresponds to its advertised address, if that is known. */
export const localAddress = (member: Addressing): string => {
  const substitute = alternateBindAddress(member)
  return substitute === undefined || substitute === EVERY_ADDRESS ? member.address : substitute
}

/**
 * Returns the addresses that a member binds in etcd-deploy's layout. A member that does not bind its
 * advertised address also binds loopback, so that its own host can query it even if the other addresses
 * change.
 */
export const bindAddresses = (member: Addressing): Record<'client' | 'peer', readonly string[]> => {
  const { listen = [bindAddressFor(member.address)], peer } = nonDefaultAddresses(member)
  const substitute = alternateBindAddress(member)
  const loopback = substitute === undefined || substitute === EVERY_ADDRESS ? [] : [LOOPBACK]
  return {
    client: [...new Set([...listen, ...loopback])],
    peer:
      peer === undefined
        ? [substitute ?? bindAddressFor(member.address), ...loopback]
        : [bindAddressFor(peer)],
  }
}

/** Returns the URL that a member binds for its peer URL or its client URL, if it binds a single address. */
export const localUrl = (member: Addressing, url: string): string =>
  bareHost(urlHostname(url)) === member.address && localAddress(member) !== member.address
    ? withAddress(url, localAddress(member))
    : url

/** Returns every address at which clients or peers reach a member, or from which it connects to peers. */
export const allAddressesOf = (member: Addressing & Pick<Member, 'sources'>): readonly string[] => {
  const { address, listen = [], peer = address, sources = [] } = member
  return [...new Set([address, ...listen, peer, ...sources])].filter((one) => one !== EVERY_ADDRESS)
}

/** If a member does not bind its advertised address, returns the one that its own host must use instead. */
export const localRoutesTo = (member: Addressing): Pick<Member, 'detours'> => {
  const substitute = alternateBindAddress(member)
  if (substitute === undefined) return {}
  return { detours: [{ to: member.address, via: substitute === EVERY_ADDRESS ? LOOPBACK : substitute }] }
}

/** Returns the address to which a member's host connects in order to reach `address`. */
export const locallyReachableAddress = (detours: Member['detours'], address: string): string =>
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
