import ipaddr from 'ipaddr.js'
import type forge from 'node-forge'
import asn1 from 'node-forge/lib/asn1.js'
import { isIP } from 'node:net'
import { canonicalAddress } from '../cluster/member.js'
import { Failure } from '../failure.js'

// Only the ASN.1 part of node-forge is imported, because the rest would slow down every start.

const { UNIVERSAL, CONTEXT_SPECIFIC } = asn1.Class
const { Type } = asn1

/** A DER value as node-forge models it. Only this file creates and reads one. */
export type Der = forge.asn1.Asn1

/** Converts bytes to node-forge's "binary string", which has one character for each octet. */
const toBinaryString = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')
const universal = (type: forge.asn1.Type, value: string): Der => asn1.create(UNIVERSAL, type, false, value)

export const sequence = (...items: readonly Der[]): Der =>
  asn1.create(UNIVERSAL, Type.SEQUENCE, true, [...items])
/** Creates an ASN.1 SET, in the given order. */
export const set = (...items: readonly Der[]): Der => asn1.create(UNIVERSAL, Type.SET, true, [...items])
/** Creates an OBJECT IDENTIFIER from its dotted form. */
export const oid = (dotted: string): Der => universal(Type.OID, asn1.oidToDer(dotted).getBytes())
/** Creates an INTEGER from big-endian two's complement: a first octet from 0x80 makes it negative. */
export const derInteger = (bytes: Uint8Array): Der => universal(Type.INTEGER, toBinaryString(bytes))
export const boolean = (value: boolean): Der => universal(Type.BOOLEAN, value ? '\xff' : '\x00')
export const nullValue = (): Der => universal(Type.NULL, '')
export const octets = (bytes: Uint8Array): Der => universal(Type.OCTETSTRING, toBinaryString(bytes))
/** Creates a BIT STRING. `unused` is the number of padding bits in the last octet, 0 to 7. */
export const bits = (bytes: Uint8Array, unused = 0): Der =>
  universal(Type.BITSTRING, String.fromCharCode(unused) + toBinaryString(bytes))
export const utf8 = (text: string): Der => universal(Type.UTF8, toBinaryString(Buffer.from(text, 'utf8')))
/** Creates a PrintableString. The caller checks its characters. */
export const printable = (text: string): Der => universal(Type.PRINTABLESTRING, text)
/** Creates an IA5String from ASCII text. */
export const ia5 = (text: string): Der => universal(Type.IA5STRING, text)
/** Wraps an ASN.1 value in a context-specific tag: `[tag] EXPLICIT inner`. */
export const explicit = (tag: number, inner: Der): Der => asn1.create(CONTEXT_SPECIFIC, tag, true, [inner])
/** Creates a primitive ASN.1 value with a context-specific tag in place of its own: `[tag] IMPLICIT`. */
export const implicit = (tag: number, bytes: Uint8Array): Der =>
  asn1.create(CONTEXT_SPECIFIC, tag, false, toBinaryString(bytes))

/** Creates a time in whole seconds: UTCTime through 2049, then GeneralizedTime (RFC 5280 4.1.2.5). */
export const time = (date: Date): Der =>
  date.getUTCFullYear() < 2050
    ? universal(Type.UTCTIME, asn1.dateToUtcTime(date))
    : universal(Type.GENERALIZEDTIME, asn1.dateToGeneralizedTime(date))

export const encodeDer = (node: Der): Buffer => Buffer.from(asn1.toDer(node).getBytes(), 'latin1')

// The published types know only `strict`; without the other two, forge guesses that some BIT STRINGs hold
// more ASN.1.
const fromDer = asn1.fromDer as unknown as (
  bytes: string,
  options: { strict: boolean; parseAllBytes: boolean; decodeBitStrings: boolean },
) => Der

/** Decodes exactly one DER value. Throws Error for anything else. */
export const decodeDer = (bytes: Uint8Array): Der =>
  fromDer(toBinaryString(bytes), { strict: true, parseAllBytes: true, decodeBitStrings: false })

/** Returns the items of a constructed value, or none for a primitive one. */
export const childrenOf = (node: Der | undefined): readonly Der[] =>
  node !== undefined && typeof node.value !== 'string' ? node.value : []

/** Returns the octets of a primitive value, or none for a constructed one. */
export const contentOf = (node: Der | undefined): Buffer =>
  node !== undefined && typeof node.value === 'string' ? Buffer.from(node.value, 'latin1') : Buffer.alloc(0)

/**
 * Returns the text of an ASN.1 string of any type that X.509 names use. Empty for a missing or constructed
 * value.
 */
export const textOf = (node: Der | undefined): string => {
  if (node === undefined || typeof node.value !== 'string') return ''
  if (node.type === Type.BMPSTRING) return node.value
  return contentOf(node).toString(node.type === Type.UTF8 ? 'utf8' : 'latin1')
}

export const oidOf = (node: Der | undefined): string =>
  node !== undefined && typeof node.value === 'string' ? asn1.derToOid(node.value) : ''

export const hasContextTag = (node: Der, tag: number): boolean =>
  node.tagClass === CONTEXT_SPECIFIC && (node.type as number) === tag

export const isTrue = (node: Der | undefined): boolean =>
  node?.tagClass === UNIVERSAL && node.type === Type.BOOLEAN && contentOf(node)[0] !== 0

/** A distinguished name as its attributes in order: [["C","CN"],["CN","etcd"]]. */
export type DistinguishedName = readonly (readonly [string, string])[]

interface Attribute {
  readonly oid: string
  readonly encode: (text: string) => Der
  /** Upper bound of RFC 5280 appendix A.1, in characters. */
  readonly max: number
  readonly form: RegExp
  readonly rule: string
}

/**
 * `max` is the maximum length, and `rule` describes `form` in words. The default is UTF-8 text without
 * control characters.
 */
const defineSubjectAttribute = (
  dotted: string,
  max: number,
  encode = utf8,
  form = /^[^\p{Cc}\p{Cs}]+$/u,
  rule = 'no control characters',
): Attribute => ({ oid: dotted, encode, max, form, rule })

const PRINTABLE = /^[A-Za-z0-9 '()+,\-./:=?]+$/
const ASCII = /^[\x20-\x7e]+$/

const ATTRIBUTES: Readonly<Record<string, Attribute>> = {
  C: defineSubjectAttribute('2.5.4.6', 2, printable, /^[A-Za-z]{2}$/, 'a country code of two letters'),
  ST: defineSubjectAttribute('2.5.4.8', 128),
  L: defineSubjectAttribute('2.5.4.7', 128),
  O: defineSubjectAttribute('2.5.4.10', 64),
  OU: defineSubjectAttribute('2.5.4.11', 64),
  CN: defineSubjectAttribute('2.5.4.3', 64),
  serialNumber: defineSubjectAttribute(
    '2.5.4.5',
    64,
    printable,
    PRINTABLE,
    "letters, digits and any of ' ( ) + , - . / : = ?",
  ),
  emailAddress: defineSubjectAttribute('1.2.840.113549.1.9.1', 255, ia5, ASCII, 'ASCII'),
  DC: defineSubjectAttribute('0.9.2342.19200300.100.1.25', 63, ia5, ASCII, 'ASCII'),
}

/** Attribute names that `certificate-subject` may use. */
export const SUBJECT_ATTRIBUTES: readonly string[] = Object.keys(ATTRIBUTES)

const NAME_OF_OID = new Map(Object.entries(ATTRIBUTES).map(([name, { oid }]) => [oid, name]))
const attributeNamed = (name: string): Attribute | undefined =>
  Object.hasOwn(ATTRIBUTES, name) ? ATTRIBUTES[name] : undefined

/** Returns a clause for each attribute of a subject that cannot be put into a certificate. */
export const checkSubject = (subject: DistinguishedName): readonly string[] =>
  subject.flatMap(([name, value]) => {
    const known = attributeNamed(name)
    if (known === undefined) {
      return [`attribute "${name}" is unknown; it may be one of ${SUBJECT_ATTRIBUTES.join(', ')}`]
    }
    if (value === '') return [`${name} is empty; give it a value or leave it out`]
    if (!known.form.test(value)) return [`${name}=${value} must be ${known.rule}`]
    if ([...value].length > known.max) return [`${name}=${value} is longer than ${known.max} characters`]
    return []
  })

/** Encodes a subject with one attribute in each RDN. Throws Failure with all that `checkSubject` finds. */
export const encodeName = (subject: DistinguishedName): Der => {
  const problems = checkSubject(subject)
  if (problems.length > 0) {
    throw new Failure({ what: 'cannot create a certificate with this subject', why: problems.join('; ') })
  }
  return sequence(
    ...subject.flatMap(([name, value]) => {
      const known = attributeNamed(name)
      return known === undefined ? [] : [set(sequence(oid(known.oid), known.encode(value)))]
    }),
  )
}

/**
 * Returns the attributes of a name in order. Multi-valued RDNs are flattened, and unknown attributes are
 * named by their dotted OID.
 */
export const decodeName = (node: Der | undefined): DistinguishedName =>
  childrenOf(node).flatMap((rdn) =>
    childrenOf(rdn).map((pair) => {
      const [type, value] = childrenOf(pair)
      const dotted = oidOf(type)
      return [NAME_OF_OID.get(dotted) ?? dotted, textOf(value)] as const
    }),
  )

/** Formats a name for messages: "C=CN,O=k8s,CN=etcd". */
export const formatName = (name: DistinguishedName): string =>
  name.map(([key, value]) => `${key}=${value}`).join(',')

/** Ignores the order of attributes: etcd reads only CN, and tools differ in how they order the rest. */
export const sameName = (a: DistinguishedName, b: DistinguishedName): boolean =>
  JSON.stringify(a.map(formatPair).sort()) === JSON.stringify(b.map(formatPair).sort())

const formatPair = ([key, value]: readonly [string, string]): string => `${key}=${value}`

/** Extensions, RFC 5280 4.2. */
export const EXTENSION = {
  subjectKeyIdentifier: '2.5.29.14',
  keyUsage: '2.5.29.15',
  subjectAltName: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  nameConstraints: '2.5.29.30',
  authorityKeyIdentifier: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
  /** Netscape's, which `openssl x509 -text` shows and no TLS library acts on. */
  comment: '2.16.840.1.113730.1.13',
} as const

/** Extended key usages that etcd's listeners and clients check. */
export const EXTENDED_USAGE = {
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
} as const

export type ExtendedUsage = keyof typeof EXTENDED_USAGE

export const ANY_EXTENDED_USAGE = '2.5.29.37.0'

/** Signature algorithms, RFC 4055, 5758 and 8410. */
export const SIGNATURE = {
  sha256WithRsa: '1.2.840.113549.1.1.11',
  ecdsaWithSha256: '1.2.840.10045.4.3.2',
  ecdsaWithSha384: '1.2.840.10045.4.3.3',
  ecdsaWithSha512: '1.2.840.10045.4.3.4',
  ed25519: '1.3.101.112',
} as const

/** The names a certificate is valid for; IP addresses in their shortest form ("10.0.0.1", "fd00::1"). */
export interface SubjectAltNames {
  readonly dns: readonly string[]
  readonly ips: readonly string[]
}

/** Tags of the two kinds of GeneralName that the action uses. */
export const TAG_DNS = 2
export const TAG_IP = 7

/** Returns the 4 or 16 octets of an IP address. Returns undefined for other text, or a zone like `%eth0`. */
export const ipOctets = (text: string): Buffer | undefined =>
  isIP(text) === 0 || text.includes('%')
    ? undefined
    : // ipaddr.js would read `::1.2.3.4` as `::ffff:1.2.3.4`.
      Buffer.from(ipaddr.parse(canonicalAddress(text)).toByteArray())

/** Returns the shortest text form of an IP address, or hexadecimal if it has neither 4 nor 16 octets. */
export const ipText = (octets: Uint8Array): string =>
  octets.length === 4 || octets.length === 16
    ? ipaddr.fromByteArray([...octets]).toString()
    : Buffer.from(octets).toString('hex')

/** Splits names into DNS names (lower case, no final dot) and IP addresses, and removes duplicates. */
export const splitSansByKind = (names: readonly string[]): SubjectAltNames => {
  const dns = new Set<string>()
  const ips = new Set<string>()
  for (const name of names) {
    const octets = ipOctets(name)
    if (octets === undefined) dns.add(name.toLowerCase().replace(/\.$/, ''))
    else ips.add(ipText(octets))
  }
  return { dns: [...dns], ips: [...ips] }
}

/** Encodes GeneralNames. Throws Failure for an invalid address and for a name that is not ASCII. */
export const encodeSans = ({ dns, ips }: SubjectAltNames): Der =>
  sequence(
    ...dns.map((name) => {
      if (!/^[\x21-\x7e]+$/.test(name))
        throw invalidNameFailure(name, 'a DNS name is ASCII; write it as xn--...')
      return implicit(TAG_DNS, Buffer.from(name, 'latin1'))
    }),
    ...ips.map((ip) => {
      const octets = ipOctets(ip)
      if (octets === undefined) throw invalidNameFailure(ip, 'it is not an IP address')
      return implicit(TAG_IP, octets)
    }),
  )

/** Returns the DNS names and addresses in GeneralNames. Ignores other kinds, such as mail and URI. */
export const decodeSans = (node: Der): SubjectAltNames => {
  const names = childrenOf(node)
  return {
    dns: names
      .filter((name) => hasContextTag(name, TAG_DNS))
      .map((name) => contentOf(name).toString('latin1')),
    ips: names.filter((name) => hasContextTag(name, TAG_IP)).map((name) => ipText(contentOf(name))),
  }
}

const invalidNameFailure = (name: string, why: string): Failure =>
  new Failure({ what: `cannot put "${name}" into a certificate`, why })
