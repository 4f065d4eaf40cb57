/** SSH's wire format for public keys and certificates. */

import { createHash } from 'node:crypto'
import type { ServerHostKeyAlgorithm } from 'ssh2'
import { formatTimestamp } from '../time/format.js'

/** Encodes a string in SSH's wire format: its length in four bytes, then its bytes. */
export const encodeSshString = (data: string | Uint8Array): Buffer => {
  const bytes = Buffer.from(data)
  const length = Buffer.alloc(4)
  length.writeUInt32BE(bytes.length)
  return Buffer.concat([length, bytes])
}

/** Returns a reader for consecutive SSH wire fields. Its methods throw RangeError past the end. */
export const fieldReader = (bytes: Buffer) => {
  let offset = 0
  const take = (length: number): Buffer => {
    if (offset + length > bytes.length) throw new RangeError('cut off')
    offset += length
    return bytes.subarray(offset - length, offset)
  }
  const string = (): Buffer => take(take(4).readUInt32BE())
  return {
    string,
    uint32: () => take(4).readUInt32BE(),
    uint64: () => take(8).readBigUInt64BE(),
    /** Reads all remaining fields as strings. */
    rest: (): readonly Buffer[] => {
      const all: Buffer[] = []
      while (offset < bytes.length) all.push(string())
      return all
    },
  }
}

/** The type and fingerprint by which users identify a public key. */
export interface KeyId {
  /** `ssh-ed25519`, `ecdsa-sha2-nistp256`, `ssh-rsa`, ... */
  readonly type: string
  /** `SHA256:...` */
  readonly fingerprint: string
}

/** SHA-1 signatures (`ssh-rsa`) and DSA are left out, as OpenSSH does since 8.8. */
const ALGORITHMS_OF_TYPE: Readonly<Record<string, readonly ServerHostKeyAlgorithm[]>> = {
  'ssh-ed25519': ['ssh-ed25519'],
  'ecdsa-sha2-nistp256': ['ecdsa-sha2-nistp256'],
  'ecdsa-sha2-nistp384': ['ecdsa-sha2-nistp384'],
  'ecdsa-sha2-nistp521': ['ecdsa-sha2-nistp521'],
  'ssh-rsa': ['rsa-sha2-512', 'rsa-sha2-256'],
}

/**
 * Returns the type of a public key in SSH's wire format, such as `ssh-ed25519`, or an empty text if the bytes
 * are not a key.
 */
export const keyTypeOf = (blob: Buffer): string => {
  if (blob.length < 4) return ''
  const length = blob.readUInt32BE(0)
  return length > 0 && length < 64 && blob.length > 4 + length ? blob.toString('latin1', 4, 4 + length) : ''
}

/** The lengths of the fields after the type, if they are fixed (RFC 8709, RFC 5656, RFC 4253). */
const FIELD_BYTES: Readonly<Record<string, readonly (number | undefined)[]>> = {
  'ssh-rsa': [undefined, undefined],
  'ssh-ed25519': [32],
  'ecdsa-sha2-nistp256': [8, 65],
  'ecdsa-sha2-nistp384': [8, 97],
  'ecdsa-sha2-nistp521': [8, 133],
}

/** Checks that a public key in SSH's wire format has all its fields and was not truncated. */
export const isCompleteKey = (blob: Buffer): boolean => {
  const lengths: number[] = []
  let offset = 0
  while (offset + 4 <= blob.length) {
    const length = blob.readUInt32BE(offset)
    lengths.push(length)
    offset += 4 + length
  }
  const [, ...fields] = lengths
  const expected = FIELD_BYTES[keyTypeOf(blob)]
  return (
    offset === blob.length &&
    fields.length > 0 &&
    (!expected ||
      (fields.length === expected.length &&
        fields.every((field, index) => field === (expected[index] ?? field))))
  )
}

/** Returns a key's fingerprint as `ssh-keygen -l` prints it: `SHA256:` and base64 without padding. */
export const fingerprintOf = (blob: Uint8Array): string =>
  `SHA256:${createHash('sha256').update(blob).digest('base64').replaceAll('=', '')}`

export const keyIdOf = (blob: Buffer): KeyId => ({
  type: keyTypeOf(blob),
  fingerprint: fingerprintOf(blob),
})

/**
 * Returns the host key algorithms to offer, those of `knownTypes` first. Otherwise a known server with
 * several keys could show one that known_hosts lacks (OpenSSH sshconnect2.c order_hostkeyalgs).
 */
export const hostKeyAlgorithms = (knownTypes: readonly string[]): ServerHostKeyAlgorithm[] => {
  const types = Object.keys(ALGORITHMS_OF_TYPE)
  const ordered = [...types.filter((type) => knownTypes.includes(type)), ...types]
  return [...new Set(ordered.flatMap((type) => ALGORITHMS_OF_TYPE[type] ?? []))]
}

/** A parsed OpenSSH certificate (PROTOCOL.certkeys). */
export interface SshCertificate {
  readonly blob: Buffer
  /** The public key that it is for, in SSH's wire form. */
  readonly key: Buffer
  readonly kind: 'user' | 'host'
  /** The key ID that the signer chose. */
  readonly id: string
  /** Logins, or names that sshd maps to logins (AuthorizedPrincipalsFile). */
  readonly principals: readonly string[]
  readonly validAfter: Date
  /** The expiry; undefined if the certificate never expires. */
  readonly validBefore: Date | undefined
  /** The networks from which the certificate may be used. Undefined if there is no restriction. */
  readonly sourceAddresses: string | undefined
  readonly authority: KeyId
}

/** The number of fields in the public key of each type. */
const KEY_FIELDS: Readonly<Record<string, number>> = {
  'ssh-ed25519': 1,
  'ssh-rsa': 2,
  'ecdsa-sha2-nistp256': 2,
  'ecdsa-sha2-nistp384': 2,
  'ecdsa-sha2-nistp521': 2,
}

const SUFFIX = '-cert-v01@openssh.com'

/** The last second that a Date can represent. A certificate that never expires has a later one. */
const LAST_SECOND = 8_640_000_000_000n

/**
 * Parses an OpenSSH certificate in SSH's wire format. Returns undefined if it is malformed or of an unknown
 * type.
 */
export const parseSshCertificate = (blob: Buffer): SshCertificate | undefined => {
  try {
    return decodeSshCertificate(blob)
  } catch {
    return undefined
  }
}

/** Decodes a certificate. Returns undefined for an unknown type, and throws if it is truncated. */
const decodeSshCertificate = (blob: Buffer): SshCertificate | undefined => {
  const reader = fieldReader(blob)
  const type = reader.string().toString('latin1')
  const keyType = type.endsWith(SUFFIX) ? type.slice(0, -SUFFIX.length) : ''
  const count = Object.hasOwn(KEY_FIELDS, keyType) ? KEY_FIELDS[keyType] : undefined
  if (count === undefined) return undefined
  reader.string() // nonce
  const key = Buffer.concat([keyType, ...Array.from({ length: count }, reader.string)].map(encodeSshString))
  reader.uint64() // serial
  const kind = reader.uint32()
  const id = reader.string().toString('utf8')
  const principals = fieldReader(reader.string()).rest()
  const [after, before] = [reader.uint64(), reader.uint64()]
  const options = fieldReader(reader.string()).rest()
  reader.string() // extensions
  reader.string() // reserved
  const authority = reader.string()
  reader.string() // signature
  if (kind !== 1 && kind !== 2) return undefined
  // Names and values alternate.
  const sourceAddresses = options.find(
    (_, offset) => offset % 2 === 1 && options[offset - 1]?.toString() === 'source-address',
  )
  return {
    blob,
    key,
    id,
    kind: kind === 1 ? 'user' : 'host',
    principals: principals.map((name) => name.toString('utf8')),
    validAfter: fromUnixSeconds(after < LAST_SECOND ? after : LAST_SECOND),
    validBefore: before < LAST_SECOND ? fromUnixSeconds(before) : undefined,
    sourceAddresses: sourceAddresses && fieldReader(sourceAddresses).string().toString('latin1'),
    authority: keyIdOf(authority),
  }
}

const fromUnixSeconds = (seconds: bigint): Date => new Date(Number(seconds) * 1000)

/**
 * Parses the first certificate in the text of a `*-cert.pub` file. Returns undefined if there is none, or if
 * it is malformed.
 */
export const readSshCertificate = (text: string): SshCertificate | undefined => {
  const [, base64] = /(?:^|[\s"'])[a-z0-9-]+-cert-v01@openssh\.com\s+([A-Za-z0-9+/]+={0,2})/.exec(text) ?? []
  return base64 === undefined ? undefined : parseSshCertificate(Buffer.from(base64, 'base64'))
}

/**
 * Returns why no server can accept a certificate for a login at `now`: it is a host's, has expired, or is not
 * valid yet. Returns undefined otherwise.
 */
export const whySshCertificateUnusable = (
  { kind, validAfter, validBefore }: SshCertificate,
  now: Date,
): string | undefined => {
  if (kind === 'host') return 'is a host certificate; a login needs a user certificate'
  if (validBefore !== undefined && validBefore <= now) return `expired at ${formatTimestamp(validBefore)}`
  return validAfter > now ? `is not valid before ${formatTimestamp(validAfter)}` : undefined
}

/** Formats a certificate: `"deploy" for root, ops, by the CA SHA256:..., until 2025-11-23T10:00:00Z`. */
export const describeCertificate = ({
  id,
  principals,
  authority,
  validBefore,
  sourceAddresses,
}: SshCertificate) =>
  [
    `"${id}" for ${principals.length > 0 ? principals.join(', ') : 'no principal'}`,
    `by the CA ${authority.fingerprint}`,
    ...(sourceAddresses === undefined ? [] : [`from ${sourceAddresses} only`]),
    ...(validBefore === undefined ? [] : [`until ${formatTimestamp(validBefore)}`]),
  ].join(', ')
