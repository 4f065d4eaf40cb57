import { createHash } from 'node:crypto'
import type { ServerHostKeyAlgorithm } from 'ssh2'
import { toTheSecond } from '../time/format.js'

/** A text in SSH's wire form: its length, then its bytes. */
export const field = (data: string | Uint8Array): Buffer => {
  const bytes = Buffer.from(data)
  const length = Buffer.alloc(4)
  length.writeUInt32BE(bytes.length)
  return Buffer.concat([length, bytes])
}

/** Reads fields one after the other; throws RangeError at the end of the bytes. */
export const fieldsOf = (bytes: Buffer) => {
  let at = 0
  const take = (length: number): Buffer => {
    if (at + length > bytes.length) throw new RangeError('cut off')
    at += length
    return bytes.subarray(at - length, at)
  }
  const string = (): Buffer => take(take(4).readUInt32BE())
  return {
    string,
    uint32: () => take(4).readUInt32BE(),
    uint64: () => take(8).readBigUInt64BE(),
    /** All that is left, as strings. */
    rest: (): readonly Buffer[] => {
      const all: Buffer[] = []
      while (at < bytes.length) all.push(string())
      return all
    },
  }
}

/** A public key as people compare it. */
export interface KeyName {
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

/** The type named inside a public key in SSH's wire form; empty where the bytes are no key. */
export const keyTypeOf = (blob: Buffer): string => {
  if (blob.length < 4) return ''
  const length = blob.readUInt32BE(0)
  return length > 0 && length < 64 && blob.length > 4 + length ? blob.toString('latin1', 4, 4 + length) : ''
}

/** Bytes of the fields behind the type, where they are fixed (RFC 8709, RFC 5656, RFC 4253). */
const FIELD_BYTES: Readonly<Record<string, readonly (number | undefined)[]>> = {
  'ssh-rsa': [undefined, undefined],
  'ssh-ed25519': [32],
  'ecdsa-sha2-nistp256': [8, 65],
  'ecdsa-sha2-nistp384': [8, 97],
  'ecdsa-sha2-nistp521': [8, 133],
}

/** Does a public key in SSH's wire form have all its fields, to the last byte? One that was cut off has not. */
export const isWhole = (blob: Buffer): boolean => {
  const lengths: number[] = []
  let at = 0
  while (at + 4 <= blob.length) {
    const length = blob.readUInt32BE(at)
    lengths.push(length)
    at += 4 + length
  }
  const [, ...fields] = lengths
  const expected = FIELD_BYTES[keyTypeOf(blob)]
  return (
    at === blob.length &&
    fields.length > 0 &&
    (!expected ||
      (fields.length === expected.length &&
        fields.every((field, index) => field === (expected[index] ?? field))))
  )
}

/** As `ssh-keygen -l` prints it: `SHA256:` and base64 without padding. */
export const fingerprintOf = (blob: Uint8Array): string =>
  `SHA256:${createHash('sha256').update(blob).digest('base64').replaceAll('=', '')}`

/** Type and fingerprint of a public key in SSH's wire form. */
export const nameOfKey = (blob: Buffer): KeyName => ({
  type: keyTypeOf(blob),
  fingerprint: fingerprintOf(blob),
})

/**
 * Host key algorithms to offer, those of `knownTypes` first. Without that order a server that has several keys shows
 * one that known_hosts may not list, and is refused although it is known (OpenSSH sshconnect2.c order_hostkeyalgs).
 */
export const hostKeyAlgorithms = (knownTypes: readonly string[]): ServerHostKeyAlgorithm[] => {
  const types = Object.keys(ALGORITHMS_OF_TYPE)
  const ordered = [...types.filter((type) => knownTypes.includes(type)), ...types]
  return [...new Set(ordered.flatMap((type) => ALGORITHMS_OF_TYPE[type] ?? []))]
}

/** What an OpenSSH certificate says (PROTOCOL.certkeys), its own bytes first. */
export interface SshCertificate {
  readonly blob: Buffer
  /** The public key that it is for, in SSH's wire form. */
  readonly key: Buffer
  readonly kind: 'user' | 'host'
  /** What whoever signed it calls it. */
  readonly id: string
  /** Logins, or names that sshd maps to logins (AuthorizedPrincipalsFile). */
  readonly principals: readonly string[]
  readonly validAfter: Date
  /** undefined: without end. */
  readonly validBefore: Date | undefined
  /** Networks that it may be used from; undefined: any. */
  readonly sources: string | undefined
  readonly authority: KeyName
}

/** How many fields the public key of each type has. */
const KEY_FIELDS: Readonly<Record<string, number>> = {
  'ssh-ed25519': 1,
  'ssh-rsa': 2,
  'ecdsa-sha2-nistp256': 2,
  'ecdsa-sha2-nistp384': 2,
  'ecdsa-sha2-nistp521': 2,
}

const SUFFIX = '-cert-v01@openssh.com'

/** Later moments are none that Date has; a certificate without end has the last one there is. */
const LAST_SECOND = 8_640_000_000_000n

/** The certificate in wire form; undefined where the bytes are none of a kind that we know. Never throws. */
export const parseCertificate = (blob: Buffer): SshCertificate | undefined => {
  try {
    return read(blob)
  } catch {
    return undefined
  }
}

const read = (blob: Buffer): SshCertificate | undefined => {
  const from = fieldsOf(blob)
  const type = from.string().toString('latin1')
  const plain = type.endsWith(SUFFIX) ? type.slice(0, -SUFFIX.length) : ''
  const count = Object.hasOwn(KEY_FIELDS, plain) ? KEY_FIELDS[plain] : undefined
  if (count === undefined) return undefined
  from.string() // nonce
  const key = Buffer.concat([plain, ...Array.from({ length: count }, from.string)].map(field))
  from.uint64() // serial
  const kind = from.uint32()
  const id = from.string().toString('utf8')
  const principals = fieldsOf(from.string()).rest()
  const [after, before] = [from.uint64(), from.uint64()]
  const options = fieldsOf(from.string()).rest()
  from.string() // extensions
  from.string() // reserved
  const authority = from.string()
  from.string() // signature
  if (kind !== 1 && kind !== 2) return undefined
  // Names and values by turns.
  const sources = options.find((_, at) => at % 2 === 1 && options[at - 1]?.toString() === 'source-address')
  return {
    blob,
    key,
    id,
    kind: kind === 1 ? 'user' : 'host',
    principals: principals.map((name) => name.toString('utf8')),
    validAfter: dateOf(after < LAST_SECOND ? after : LAST_SECOND),
    validBefore: before < LAST_SECOND ? dateOf(before) : undefined,
    sources: sources && fieldsOf(sources).string().toString('latin1'),
    authority: nameOfKey(authority),
  }
}

const dateOf = (seconds: bigint): Date => new Date(Number(seconds) * 1000)

/** The first certificate in the text of a `*-cert.pub` file; undefined where there is none. */
export const readCertificate = (text: string): SshCertificate | undefined => {
  const [, code] = /(?:^|[\s"'])[a-z0-9-]+-cert-v01@openssh\.com\s+([A-Za-z0-9+/]+={0,2})/.exec(text) ?? []
  return code === undefined ? undefined : parseCertificate(Buffer.from(code, 'base64'))
}

/** Why nobody takes it now, whatever the host says; a clause, undefined where that is not known. */
export const whyUseless = (
  { kind, validAfter, validBefore }: SshCertificate,
  now: Date,
): string | undefined => {
  if (kind === 'host') return 'is the certificate of a host; a login needs that of a user'
  if (validBefore !== undefined && validBefore <= now) return `expired at ${toTheSecond(validBefore)}`
  return validAfter > now ? `is not valid before ${toTheSecond(validAfter)}` : undefined
}

/** `"deploy" for root, ops, by the CA SHA256:..., until 2025-11-23T10:00:00Z` */
export const describeCertificate = ({ id, principals, authority, validBefore, sources }: SshCertificate) =>
  [
    `"${id}" for ${principals.length > 0 ? principals.join(', ') : 'no principal'}`,
    `by the CA ${authority.fingerprint}`,
    ...(sources === undefined ? [] : [`from ${sources} only`]),
    ...(validBefore === undefined ? [] : [`until ${toTheSecond(validBefore)}`]),
  ].join(', ')
