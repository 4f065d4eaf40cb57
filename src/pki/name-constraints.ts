/**
 * Name constraints of a CA (RFC 5280 4.2.1.10), for DNS names and IP addresses. The action requests no other
 * kind of name, so constraints on mail addresses and URIs are left to etcd (see verify.ts).
 */
import { type CertificateFacts, extensionValue } from './certificate.js'
import {
  childrenOf,
  contentOf,
  decodeDer,
  type Der,
  EXTENSION,
  ipOctets,
  ipText,
  hasContextTag,
  type SubjectAltNames,
  TAG_DNS,
  TAG_IP,
} from './der.js'

/** Names that violate the same constraint. */
export interface ForbiddenNames {
  readonly names: readonly string[]
  /** A clause that follows the CA's name: "permits only 192.168.0.0/16". */
  readonly limit: string
}

/** One permitted or excluded network or domain. */
interface Subtree {
  readonly text: string
  readonly contains: (name: string) => boolean
}

const PERMITTED = 0
const EXCLUDED = 1

/**
 * Returns the names that `ca` may not sign for. Go checks every name of a certificate, whichever one is
 * dialled (crypto/x509 verify.go). A kind of name that has no permitted subtree is unrestricted. IPv4 and
 * IPv6 count as one kind.
 */
export const forbiddenNames = (
  { dns, ips }: SubjectAltNames,
  ca: CertificateFacts,
): readonly ForbiddenNames[] => {
  const lists = constraintLists(ca)
  const bases = (list: number, tag: number): readonly Buffer[] =>
    lists
      .filter((node) => hasContextTag(node, list))
      .flatMap(subtreeBaseNames)
      .filter((base) => hasContextTag(base, tag))
      .map(contentOf)
  return [
    ...nameConstraintViolations(
      ips,
      bases(PERMITTED, TAG_IP).flatMap(parseIpConstraint),
      bases(EXCLUDED, TAG_IP).flatMap(parseIpConstraint),
    ),
    ...nameConstraintViolations(
      dns,
      bases(PERMITTED, TAG_DNS).map(parseDnsConstraint),
      bases(EXCLUDED, TAG_DNS).map(parseExcludedDnsConstraint),
    ),
  ]
}

const TAG_EMAIL = 1
const TAG_URI = 6

/** Checks for a constraint on a kind of name that Go cannot compare, such as a directory name. */
export const constrainsUnknownNames = (ca: CertificateFacts): boolean =>
  constraintLists(ca)
    .flatMap(subtreeBaseNames)
    .some((base) => ![TAG_DNS, TAG_IP, TAG_EMAIL, TAG_URI].some((tag) => hasContextTag(base, tag)))

/** Returns the base, a GeneralName, of each subtree in a list of permitted or excluded name constraints. */
const subtreeBaseNames = (list: Der): readonly Der[] =>
  childrenOf(list).flatMap((subtree) => childrenOf(subtree).slice(0, 1))

/**
 * Returns a CA's lists of permitted and excluded subtrees, or none if its nameConstraints extension is
 * missing or malformed.
 */
const constraintLists = ({ extensions }: CertificateFacts): readonly Der[] => {
  const value = extensionValue(extensions, EXTENSION.nameConstraints)
  try {
    return value === undefined ? [] : childrenOf(decodeDer(value))
  } catch {
    return []
  }
}

/** `names` are of one kind, DNS or IP. Without a permitted subtree, every name is permitted. */
const nameConstraintViolations = (
  names: readonly string[],
  permitted: readonly Subtree[],
  excluded: readonly Subtree[],
): readonly ForbiddenNames[] => {
  const list = (subtrees: readonly Subtree[]): string => subtrees.map(({ text }) => text).join(', ')
  const isPermitted = (name: string): boolean =>
    permitted.length === 0 || permitted.some(({ contains }) => contains(name))
  const isExcluded = (name: string): boolean => excluded.some(({ contains }) => contains(name))
  const distinct = [...new Set(names)]
  return [
    { names: distinct.filter((name) => !isPermitted(name)), limit: `permits only ${list(permitted)}` },
    { names: distinct.filter(isPermitted).filter(isExcluded), limit: `excludes ${list(excluded)}` },
  ].filter((violation) => violation.names.length > 0)
}

/**
 * Parses a CA's name constraint for IP addresses, an address followed by its mask, into a list of one
 * network. The list is empty unless there are 8 or 32 octets.
 */
const parseIpConstraint = (octets: Buffer): readonly Subtree[] => {
  if (octets.length !== 8 && octets.length !== 32) return []
  const address = octets.subarray(0, octets.length / 2)
  const mask = octets.subarray(octets.length / 2)
  const prefix = mask.reduce((sum, byte) => sum + byte.toString(2).replaceAll('0', '').length, 0)
  const contains = (name: string): boolean => {
    const ip = ipOctets(name)
    return (
      ip?.length === mask.length &&
      mask.every((bits, at) => ((ip.readUInt8(at) ^ address.readUInt8(at)) & bits) === 0)
    )
  }
  return [{ text: `${ipText(address)}/${prefix}`, contains }]
}

/**
 * Reads a DNS constraint. `example.com` contains itself and its subdomains, `.example.com` only the
 * subdomains, and the empty constraint every name.
 */
const parseDnsConstraint = (octets: Buffer): Subtree => {
  const text = octets.toString('latin1')
  const base = text.toLowerCase()
  const suffix = base === '' || base.startsWith('.') ? base : `.${base}`
  const contains = (name: string): boolean =>
    name.toLowerCase() === base || name.toLowerCase().endsWith(suffix)
  return { text: text || 'every name', contains }
}

/** Reads an excluded DNS constraint. Excluding `etcd.example.com` also excludes `*.example.com` (Go 1.26). */
const parseExcludedDnsConstraint = (octets: Buffer): Subtree => {
  const { text, contains } = parseDnsConstraint(octets)
  const wildcard = text.includes('.') ? `*${text.slice(text.indexOf('.')).toLowerCase()}` : undefined
  return { text, contains: (name) => contains(name) || name.toLowerCase() === wildcard }
}
