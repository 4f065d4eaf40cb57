/** The SSH login, address and port of a host. */
export interface SshTarget {
  readonly user: string
  readonly host: string
  readonly port: number
}

/** One etcd member as the `hosts` input asks for it. */
export interface Member {
  /** etcd's `--name`, unique in the cluster. */
  readonly name: string
  /** The address that etcd advertises to clients: IPv4, IPv6 (no brackets) or a DNS name. */
  readonly address: string
  /** The IP addresses at which it listens for clients; absent: at `address`, or as its unit has it. */
  readonly listen?: readonly string[]
  /** Its address for the other members; absent: `address`, or as its unit has it. */
  readonly peer?: string
  /** Advertised addresses that its own host may not reach, as behind NAT, each with the one to use there. */
  readonly detours?: readonly { readonly to: string; readonly via: string }[]
  /** Further addresses from which its host connects to the others. Only a `Target` has them. */
  readonly sources?: readonly string[]
  /** `https://ADDRESS:CLIENT_PORT`, IPv6 in brackets. */
  readonly clientUrl: string
  /** `https://ADDRESS:PEER_PORT` with `peer` as the address if it has one, IPv6 in brackets. */
  readonly peerUrl: string
  readonly ssh: SshTarget
}

export const nameWithAddress = (member: Member): string =>
  member.name.includes(member.address) ? member.name : `${member.name} (${member.address})`

export const bareHost = (hostname: string): string => hostname.replace(/^\[|\]$/g, '')

/** Returns a URL's normalized, lower-case hostname (IPv6 in brackets), or the text if it is not a URL. */
export const urlHostname = (url: string): string =>
  URL.canParse(url) ? new URL(url).hostname.toLowerCase() : url

/** Checks whether a member has this peer URL, in any spelling of its IPv6 address or host name. */
export const hasPeerUrl = ({ peerUrls }: { readonly peerUrls: readonly string[] }, url: string): boolean =>
  peerUrls.some((peer) => canonicalUrl(peer) === canonicalUrl(url))

export const isPlainUrl = (url: string): boolean => url.startsWith('http:')

/** Returns an HTTP or HTTPS URL with this scheme. Any other, such as that of a Unix socket, is unchanged. */
export const withScheme = (url: string, scheme: 'http' | 'https'): string =>
  isPlainUrl(url) || url.startsWith('https:') ? scheme + url.slice(url.indexOf(':')) : url

/** Checks whether a member has the address and port of this peer URL, with or without TLS. */
export const hasPeerAddress = (row: { readonly peerUrls: readonly string[] }, url: string): boolean =>
  hasPeerUrl(row, withScheme(url, 'http')) || hasPeerUrl(row, withScheme(url, 'https'))

/** Normalises a URL, so that its spellings compare equal. Any other text is unchanged. */
const canonicalUrl = (url: string): string => (URL.canParse(url) ? new URL(url).href : url)

/** `URL.port` is empty for the default port of the scheme. */
export const portOf = (url: string | URL): number => {
  const { port, protocol } = new URL(url)
  return Number(port || (protocol === 'http:' ? 80 : 443))
}

/** Ignores anything that is not a URL, because the list may come from a host. */
export const hasUrlWithPort = (urls: readonly string[], port: number): boolean =>
  urls.some((url) => URL.canParse(url) && portOf(url) === port)

/** Returns scheme, host and port of a URL. Unlike `URL.origin` it keeps 443 and 80: etcd demands a port. */
export const originOf = (url: URL, hostname = url.hostname): string =>
  `${url.protocol}//${hostname}:${portOf(url)}`

/** Tells an IP address (IPv6 without brackets) from a DNS name by its form, without validating it. */
export const isIpAddress = (host: string): boolean => /^\d+(?:\.\d+){3}$/.test(host) || host.includes(':')

/** Returns how many of `voters` must be up for the cluster to accept writes. */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1

/** Returns how many voters may be down while writes continue: 0 of 1 or 2, 1 of 3 or 4, 2 of 5. */
export const faultTolerance = (voters: number): number => Math.max(0, voters - quorumOf(voters))

/** IPv6 colons become dashes, to keep `--initial-cluster` readable. */
export const defaultMemberName = (address: string): string => `etcd-${address.replaceAll(':', '-')}`

/** Normalises an IPv6 address, which has several spellings. Other addresses are unchanged. */
export const canonicalAddress = (address: string): string => {
  const url = `http://[${address}]`
  return URL.canParse(url) ? bareHost(new URL(url).hostname) : address
}

export interface Socket {
  readonly address: string
  readonly port: number
}
