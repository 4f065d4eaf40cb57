import { createHmac } from 'node:crypto'
import type { SshTarget } from '../cluster/member.js'
import { isCompleteKey, keyTypeOf, keyIdOf, type KeyId } from './wire.js'

/**
 * Checks whether an OpenSSH pattern with `*` and `?` matches a whole name, ignoring case. Backtracks only to
 * the last star, which gives the same result as OpenSSH's full search (match.c match_pattern).
 */
export const globMatches = (pattern: string, name: string): boolean => {
  const [glob, text] = [pattern.toLowerCase(), name.toLowerCase()]
  let [globAt, textAt] = [0, 0]
  /** The position after the last star, and the first character that this star has not consumed. */
  let star: { readonly globAt: number; textAt: number } | undefined
  while (textAt < text.length) {
    if (glob[globAt] === '*') star = { globAt: ++globAt, textAt }
    else if (glob[globAt] === '?' || (globAt < glob.length && glob[globAt] === text[textAt])) {
      globAt++
      textAt++
    } else if (star) {
      globAt = star.globAt
      textAt = ++star.textAt
    } else return false
  }
  while (glob[globAt] === '*') globAt++
  return globAt === glob.length
}

/** One usable line of known_hosts. */
export interface KnownHost {
  readonly revoked: boolean
  /** Checks whether the line applies to a name (see `knownHostsName`). */
  readonly matches: (name: string) => boolean
  /** The names in the line, in lower case. Absent if it is hashed, or has a wildcard or a negation. */
  readonly plainNames?: readonly string[]
  readonly type: string
  /** The public key in SSH's wire form. */
  readonly blob: Buffer
}

/** A line `@cert-authority`: the hosts whose certificates the authority vouches for. */
export interface HostAuthority {
  /** Counted from 1. */
  readonly line: number
  readonly matches: KnownHost['matches']
}

/** A line that is neither a key, a comment nor empty. */
export interface KnownHostsProblem {
  /** Counted from 1. */
  readonly line: number
  readonly problem: string
}

export type HostKeyVerdict =
  | { readonly kind: 'known' }
  /** `authority`: the line of a certificate authority that vouches for it, where there is one. */
  | { readonly kind: 'unknown'; readonly authority?: number }
  | { readonly kind: 'revoked' }
  /** The host is listed, but not with the key that it presented. */
  | { readonly kind: 'mismatch'; readonly expected: readonly KeyId[] }
  /** The host presented a different key on an earlier connection of this run. */
  | { readonly kind: 'not-the-first'; readonly first: KeyId }

/** Returns a host's name in known_hosts, in lower case: plain for port 22, otherwise `[host]:port`. */
export const knownHostsName = (host: string, port: number): string =>
  (port === 22 ? host : `[${host}]:${port}`).toLowerCase()

export const knownHostsLine = (host: string, port: number, blob: Buffer): string =>
  `${knownHostsName(host, port)} ${keyTypeOf(blob)} ${blob.toString('base64')}`

/** Parses known_hosts. Invalid lines are returned as problems, and do not affect the other lines. */
export const parseKnownHosts = (
  text: string,
): { entries: KnownHost[]; authorities: HostAuthority[]; problems: KnownHostsProblem[] } => {
  const entries: KnownHost[] = []
  const authorities: HostAuthority[] = []
  const problems: KnownHostsProblem[] = []
  for (const [index, line] of text.split(/\r\n|\n|\r/).entries()) {
    const parsed = parseKnownHostsLine(line.trim())
    if (typeof parsed === 'string') problems.push({ line: index + 1, problem: parsed })
    else if (parsed?.marker === '@cert-authority')
      authorities.push({ line: index + 1, matches: parsed.host.matches })
    else if (parsed) entries.push(parsed.host)
  }
  return { entries, authorities, problems }
}

/**
 * Checks a host's key against known_hosts. A revoked key is rejected even if another line lists it. An
 * unlisted key is a mismatch only if another is listed for this very port.
 */
export const checkHostKey = (
  entries: readonly KnownHost[],
  host: string,
  port: number,
  blob: Buffer,
): HostKeyVerdict => {
  const forHost = entriesForHost(entries, host, port)
  const same = forHost.filter((entry) => entry.blob.equals(blob))
  if (same.some(({ revoked }) => revoked)) return { kind: 'revoked' }
  if (same.length > 0) return { kind: 'known' }
  const expected = forHost.filter(({ revoked }) => !revoked).map((entry) => keyIdOf(entry.blob))
  const isListed = expected.length > 0 && forHost.some((entry) => entry.matches(knownHostsName(host, port)))
  return isListed ? { kind: 'mismatch', expected } : { kind: 'unknown' }
}

/** Returns the number of the first `@cert-authority` line that applies to a host. */
export const certAuthorityLineNumber = (
  authorities: readonly HostAuthority[],
  host: string,
  port: number,
): number | undefined => authorities.find(({ matches }) => matches(knownHostsName(host, port)))?.line

/** Returns the types of the keys listed for a host. The handshake asks for these first. */
export const knownKeyTypes = (entries: readonly KnownHost[], host: string, port: number): string[] =>
  entriesForHost(entries, host, port)
    .filter(({ revoked }) => !revoked)
    .map(({ type }) => type)

/**
 * Returns the entries for a host and port, or else those for the host without a port. OpenSSH does the same
 * (sshconnect.c, check_host_key).
 */
const entriesForHost = (entries: readonly KnownHost[], host: string, port: number): KnownHost[] => {
  const listed = (name: string): KnownHost[] => entries.filter((entry) => entry.matches(name))
  const forHost = listed(knownHostsName(host, port))
  return forHost.length > 0 ? forHost : listed(knownHostsName(host, 22))
}

/**
 * Parses one line of known_hosts. Returns the reason as text if it is invalid, and undefined if it is empty
 * or a comment.
 */
const parseKnownHostsLine = (
  line: string,
): { readonly host: KnownHost; readonly marker?: string | undefined } | string | undefined => {
  if (line === '' || line.startsWith('#')) return undefined
  const fields = line.split(/[ \t]+/)
  const marker = fields[0]?.startsWith('@') ? fields.shift() : undefined
  if (marker !== undefined && marker !== '@revoked' && marker !== '@cert-authority')
    return `unknown marker ${marker}`
  const [names = '', type = '', base64 = ''] = fields
  if (names !== '' && keyTypeOf(Buffer.from(type, 'base64')) === names)
    return 'there is no host name before the key'
  const blob = /^[A-Za-z0-9+/]+={0,2}$/.test(base64) ? Buffer.from(base64, 'base64') : Buffer.alloc(0)
  if (base64 === '' || (keyTypeOf(blob) !== type && !/^(?:ssh|ecdsa|sk)-/.test(type)))
    return 'a line has the form "HOST KEY-TYPE BASE64-KEY"'
  if (keyTypeOf(blob) !== type || !isCompleteKey(blob))
    return `the key is not a ${type} key in base64 (cut off, or a line was broken?)`
  const matches = names.startsWith('|') ? hashedNameMatcher(names) : patternMatcher(names)
  if (!matches) return 'the hashed host name is damaged'
  const plainNames = /^\||[*?!]/.test(names) ? undefined : names.toLowerCase().split(',')
  const revoked = marker === '@revoked'
  return { host: { revoked, matches, ...(plainNames && { plainNames }), type, blob }, marker }
}

/** Returns a matcher for `|1|SALT|HASH`, the HMAC-SHA1 of a name, or undefined if the field is damaged. */
const hashedNameMatcher = (field: string): KnownHost['matches'] | undefined => {
  const [, version, salt = '', hash = ''] = field.split('|')
  const expected = Buffer.from(hash, 'base64')
  if (version !== '1' || expected.length !== 20) return undefined
  const key = Buffer.from(salt, 'base64')
  return (name) => createHmac('sha1', key).update(name).digest().equals(expected)
}

/** Returns a matcher for a comma-separated list of patterns. A matching `!pattern` overrides all others. */
const patternMatcher = (field: string): KnownHost['matches'] => {
  const patterns = field.split(',').map((text) => ({
    negated: text.startsWith('!'),
    pattern: text.startsWith('!') ? text.slice(1) : text,
  }))
  return (name) => {
    const hits = patterns.filter(({ pattern }) => globMatches(pattern, name))
    return hits.length > 0 && !hits.some(({ negated }) => negated)
  }
}

export const formatAddress = (host: string, port: number): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`

/** Formats `USER@HOST:PORT` for messages, with IPv6 in brackets. */
export const formatTarget = ({ user, host, port }: SshTarget): string =>
  `${user}@${formatAddress(host, port)}`
