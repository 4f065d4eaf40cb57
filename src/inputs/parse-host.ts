import { EVERY_ADDRESS, isLoopbackAddress } from '../cluster/addresses.js'
import { defaultMemberName } from '../cluster/member.js'
import { parseAddress, type Address, portParser, parseMemberName } from './parse.js'
import { bad, type Parsed, good, type ParseError } from './table.js'

const MEMBER_EXAMPLE = '192.168.1.1'

/** Parses an address that etcd can listen on and that other members and clients can reach. */
export const parseMemberAddress = (text: string): Parsed<Address> => {
  if (!text.includes('://') && text.includes('@')) {
    return bad(
      text,
      'contains a user name; write the login after the address',
      `${MEMBER_EXAMPLE} ssh=admin@${MEMBER_EXAMPLE}`,
    )
  }
  if (/^[^:]*:\d+$|^\[.*\]:\d+$/.test(text)) {
    return bad(
      text,
      "contains a port; set the SSH port after ssh= or in ssh-port, and etcd's ports in client-port and peer-port",
      MEMBER_EXAMPLE,
    )
  }
  const parsed = parseAddress(text)
  if (!parsed.ok) return parsed
  const rule = whyUnreachable(parsed.value)
  return rule === undefined
    ? parsed
    : bad(text, rule, parsed.value.kind === 'ipv6' ? 'fd00::1' : MEMBER_EXAMPLE)
}

export const isLoopbackAddressOrName = ({ address, kind }: Address): boolean =>
  kind === 'ipv4'
    ? address.startsWith('127.')
    : address === '::1' || address === 'localhost' || address.endsWith('.localhost')

/** Returns why a member cannot use an IP address, as a clause. Loopback addresses and names pass. */
const whyUnreachable = ({ address, kind }: Address): string | undefined => {
  if (kind === 'ipv4') return whyUnreachableIpv4(address)
  if (kind === 'ipv6') return whyUnreachableIpv6(address)
  return undefined
}

const whyUnreachableIpv4 = (address: string): string | undefined => {
  const first = Number(address.split('.')[0])
  if (address === '0.0.0.0') return 'is the wildcard address, which other hosts cannot connect to'
  if (first === 0) return 'is in the network 0.0.0.0/8, which no host can have'
  if (first >= 224 && first <= 239) return 'is a multicast address, which no single host can have'
  if (first >= 240) return 'is a reserved or broadcast address, which no host can have'
  return undefined
}

const whyUnreachableIpv6 = (address: string): string | undefined => {
  if (address === '::') return 'is the wildcard address, which other hosts cannot connect to'
  if (/^ff/.test(address)) return 'is a multicast address, which no single host can have'
  if (/^fe[89ab]/.test(address)) return 'is a link-local address, which means something else on every host'
  if (address.startsWith('::ffff:')) return 'is an IPv4 address in IPv6 form; write it as IPv4'
  return undefined
}

/** An SSH login as written. A missing user or port comes from ssh-user and ssh-port. */
export interface PartialTarget {
  readonly user: string | undefined
  /** The host in the normal form of `parseAddress`. */
  readonly host: string
  readonly port: number | undefined
}

const TARGET_EXAMPLE = 'admin@bastion.example.com:2222'

/** Parses `[USER@]HOST[:PORT]`, with or without `ssh://`. An IPv6 address with a port needs brackets. */
export const parseSshTarget = (given: string): Parsed<PartialTarget> => {
  const text = given.replace(/^ssh:\/\/([^/]*)\/?$/, '$1')
  if (text.includes('://')) return bad(text, 'is a URL; write it as [USER@]HOST[:PORT]', TARGET_EXAMPLE)
  const at = text.lastIndexOf('@')
  const user = at < 0 ? undefined : text.slice(0, at)
  if (user !== undefined && !isLogin(user)) {
    return bad(text, 'has no login name in front of the @', TARGET_EXAMPLE)
  }
  const { host, portText } = splitPort(text.slice(at + 1))
  const address = parseAddress(host)
  if (!address.ok) return bad(text, address.errors[0]?.rule ?? 'is not a host', TARGET_EXAMPLE)
  if (portText === undefined) return good({ user, host: address.value.address, port: undefined })
  const port = portParser('22')(portText)
  return port.ok
    ? good({ user, host: address.value.address, port: port.value })
    : bad(text, 'does not end in a port, a whole number from 1 to 65535', TARGET_EXAMPLE)
}

/** A bare IPv6 address has no port. */
const splitPort = (hostAndPort: string): { readonly host: string; readonly portText: string | undefined } => {
  const [, host, portText] = /^(\[.*\]|[^:]*):([^:]*)$/s.exec(hostAndPort) ?? []
  return host === undefined ? { host: hostAndPort, portText: undefined } : { host, portText }
}

/**
 * Checks whether a text can be a login name. LDAP and the like allow far more than POSIX, and the name goes
 * only to the SSH server. Separators of list items are excluded.
 */
export const isLogin = (text: string): boolean => /^[^\s:/,;|\p{C}-][^\s:/,;|\p{C}]*$/u.test(text)

export const parseLoginName = (text: string): Parsed<string> =>
  isLogin(text)
    ? good(text)
    : bad(text, 'is not a login name: no spaces, none of : / , ; |, no leading dash', 'root')

export interface HostLine {
  /** The address in the normal form of `parseAddress`. */
  readonly address: string
  readonly loopback: boolean
  readonly name: string
  /** Absent if the line has no `listen=`. `['0.0.0.0']` means every address, including IPv6. */
  readonly listen?: readonly string[]
  /** Absent if the line has no `peer=`. */
  readonly peer?: string
  /** Undefined if the line has no `ssh=`. */
  readonly ssh: PartialTarget | undefined
  /** The member is marked to be removed. */
  readonly leaves: boolean
}

const EXAMPLE = '192.168.1.1 name=etcd-1 ssh=admin@10.0.0.1:22'
/** The word at the end of a line that marks its member to be removed. */
const LEAVE = 'leave'

/** Parses a line of `hosts`: `ADDRESS [name=…] [ssh=…] [listen=…] [peer=…] [leave]`. */
export const parseHostLine = (text: string): Parsed<HostLine> => {
  const [addressText = '', ...attributes] = text.split(/\s+/)
  if (/^(?:name|ssh|listen|peer)=/.test(addressText))
    return bad(text, 'does not begin with the address', EXAMPLE)
  if (text.startsWith('@'))
    return bad(
      text,
      'refers to a file, which works only in a flag, or in etcd-clusters.yml if every item is a file',
      "hosts: '@inventory.ini'",
    )
  const address = parseMemberAddress(addressText)
  const errors: ParseError[] = address.ok ? [] : [...address.errors]
  const valueOrRecordErrors = <T>(parsed: Parsed<T> | undefined): T | undefined => {
    if (parsed?.ok) return parsed.value
    errors.push(...(parsed?.errors ?? []))
    return undefined
  }

  const given = new Map<string, string>()
  const leaves = attributes.at(-1) === LEAVE
  for (const attribute of leaves ? attributes.slice(0, -1) : attributes) {
    const [, key, value] = /^(name|ssh|listen|peer)=(.*)$/s.exec(attribute) ?? []
    if (key === undefined || value === undefined) errors.push(unexpectedWordError(attribute))
    else if (given.has(key))
      errors.push({ value: attribute, rule: `is a second ${key}= on one line`, example: EXAMPLE })
    else given.set(key, value)
  }

  const nameText = given.get('name')
  const sshText = given.get('ssh')
  const ssh = valueOrRecordErrors(sshText === undefined ? undefined : parseSshTarget(sshText))
  const name = valueOrRecordErrors(nameText === undefined ? undefined : parseMemberName(nameText))
  const [listenText, peerText] = [given.get('listen'), given.get('peer')]
  const listen = valueOrRecordErrors(listenText === undefined ? undefined : parseListenAddresses(listenText))
  const peer = valueOrRecordErrors(peerText === undefined ? undefined : parsePeerAddress(peerText))
  if (!address.ok || errors.length > 0) return { ok: false, errors }
  const fallback =
    nameText === undefined ? parseMemberName(defaultMemberName(address.value.address)) : undefined
  if (fallback?.ok === false) {
    return bad(text, 'is too long to be the member name as well; set name=', `${EXAMPLE}`)
  }
  if (listen?.every(isLoopbackAddress) && !listen.includes(address.value.address))
    return bad(
      `listen=${listenText}`,
      'has only loopback, so nobody would reach the address that the member advertises; to keep clients out, use a firewall',
      LISTEN_EXAMPLE,
    )
  return good({
    address: address.value.address,
    ...(listen && { listen }),
    ...(peer && { peer: peer.address }),
    loopback: isLoopbackAddressOrName(address.value),
    name: name ?? fallback?.value ?? '',
    ssh,
    leaves,
  })
}

const LISTEN_EXAMPLE = '192.168.1.1 listen=192.168.1.1+10.0.0.1'
const PEER_EXAMPLE = '192.168.1.1 peer=10.0.0.1'

/** More than any host needs. Each address becomes a SAN in the member's certificate. */
const MAX_LISTEN_ADDRESSES = 16

const parseListenAddresses = (text: string): Parsed<readonly string[]> => {
  const refuse = (rule: string) => bad(`listen=${text}`, rule, LISTEN_EXAMPLE)
  const words = text.split('+')
  if (words.includes('')) return refuse('lacks an address; remove any space after = or around +')
  if (words.length > MAX_LISTEN_ADDRESSES) return refuse(`has more than ${MAX_LISTEN_ADDRESSES} addresses`)
  if (words.some((word) => [EVERY_ADDRESS, '::', '[::]'].includes(word)))
    return words.length === 1
      ? good([EVERY_ADDRESS])
      : refuse('combines a wildcard address with other addresses')
  const addresses = new Set<string>()
  for (const word of words) {
    const parsed = parseMemberAddress(word)
    if (!parsed.ok) return refuse(`has ${word}, which ${parsed.errors[0]?.rule}`)
    if (parsed.value.kind === 'name') return refuse('has a name, and etcd listens only at IP addresses')
    addresses.add(parsed.value.address)
  }
  return good([...addresses])
}

const parsePeerAddress = (text: string): Parsed<Address> => {
  const refuse = (rule: string | undefined) => bad(`peer=${text}`, rule ?? 'is not an address', PEER_EXAMPLE)
  if (text === '') return refuse('lacks an address; remove any space after =')
  if (text.includes('+')) return refuse('has several addresses, but a member has only one peer address')
  const parsed = parseMemberAddress(text)
  return parsed.ok ? parsed : refuse(parsed.errors[0]?.rule)
}

const unexpectedWordError = (word: string): ParseError => {
  if (word === LEAVE)
    return { value: word, rule: 'must be the last word of its line', example: `192.168.1.4 ${LEAVE}` }
  return word.includes('=')
    ? {
        // The line may come from an inventory, whose variables can be secrets.
        value: word.slice(0, word.indexOf('=') + 1),
        rule: 'is unknown: only name=, ssh=, listen=, peer= and leave can follow an address',
        example: EXAMPLE,
      }
    : {
        value: word,
        rule: 'is not name=, ssh=, listen=, peer= or leave; separate hosts with line breaks or commas',
        example: EXAMPLE,
      }
}
