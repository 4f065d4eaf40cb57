import { type KeyObject, X509Certificate, createHash } from 'node:crypto'
import {
  childrenOf,
  contentOf,
  decodeDer,
  encodeDer,
  isTrue,
  hasContextTag,
  oidOf,
  type DistinguishedName,
  decodeName,
  ANY_EXTENDED_USAGE,
  EXTENDED_USAGE,
  type ExtendedUsage,
  EXTENSION,
  type SubjectAltNames,
  decodeSans,
} from './der.js'

/** One `-----BEGIN LABEL-----` ... `-----END LABEL-----` block of a PEM text. */
export interface PemBlock {
  /** "CERTIFICATE", "RSA PRIVATE KEY", ... */
  readonly label: string
  /** The decoded content; empty if the block is encrypted or damaged. */
  readonly der: Buffer
  /** True for legacy encryption with `Proc-Type: 4,ENCRYPTED`. PKCS#8 has its own label instead. */
  readonly encrypted: boolean
  /** A clause that describes the damage, if there is any. */
  readonly damage: string | undefined
}

const BEGIN = '-----BEGIN '
const DASHES = '-----'

/**
 * Returns all blocks of a PEM text, in order. Ignores text between blocks and whitespace inside them. Never
 * throws, and never quotes the text.
 */
export const readPem = (text: string): readonly PemBlock[] => {
  const blocks: PemBlock[] = []
  // Each piece starts right after a BEGIN, so a block without END cannot swallow the next one.
  for (const piece of text.split(BEGIN).slice(1)) {
    const labelEnd = piece.indexOf(DASHES)
    const label = labelEnd < 0 ? '' : piece.slice(0, labelEnd)
    const end = labelEnd < 0 ? -1 : piece.indexOf(`${DASHES}END ${label}${DASHES}`, labelEnd)
    if (end < 0) blocks.push(damagedBlock(label, 'has no END line, so it was probably cut off'))
    else blocks.push(readPemBody(label, piece.slice(labelEnd + DASHES.length, end)))
  }
  return blocks
}

/** Writes one PEM block with lines of 64 columns and a final newline. */
export const writePem = (label: string, der: Uint8Array): string => {
  const lines =
    Buffer.from(der)
      .toString('base64')
      .match(/.{1,64}/g) ?? []
  return [`${BEGIN}${label}${DASHES}`, ...lines, `${DASHES}END ${label}${DASHES}`, ''].join('\n')
}

const readPemBody = (label: string, body: string): PemBlock => {
  if (/Proc-Type:\s*4,\s*ENCRYPTED/.test(body)) {
    return { label, der: Buffer.alloc(0), encrypted: true, damage: undefined }
  }
  const packed = body.replace(/\s+/g, '')
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(packed) || packed.length % 4 !== 0) {
    return damagedBlock(label, 'is not valid base64, so part of it is missing or was changed')
  }
  return { label, der: Buffer.from(packed, 'base64'), encrypted: false, damage: undefined }
}

const damagedBlock = (label: string, damage: string): PemBlock => ({
  label,
  der: Buffer.alloc(0),
  encrypted: false,
  damage,
})

/** An X.509 extension: its dotted OID and the DER of its value. */
export interface Extension {
  readonly id: string
  readonly critical: boolean
  readonly value: Buffer
}

/** A parsed X.509 certificate. */
export interface CertificateFacts {
  /** Only this certificate, as canonical PEM. */
  readonly pem: string
  readonly x509: X509Certificate
  readonly subject: DistinguishedName
  /** The subject's DER, by which Go matches issuers. */
  readonly subjectDer: Buffer
  readonly issuer: DistinguishedName
  readonly issuerDer: Buffer
  /** X.509 version 1 has no extensions. */
  readonly isVersion1: boolean
  /** All extensions in their order, repeated ones included. */
  readonly extensions: readonly Extension[]
  /** Lower-case hex. */
  readonly serial: string
  readonly sans: SubjectAltNames
  readonly notBefore: Date
  readonly notAfter: Date
  /** Dotted OIDs; undefined where the extension is missing (then every use is allowed). */
  readonly extendedUsages: readonly string[] | undefined
  /** basicConstraints; undefined where the extension is missing. */
  readonly isCa: boolean | undefined
  /** keyUsage has keyCertSign; undefined where the extension is missing. */
  readonly maySignCertificates: boolean | undefined
  /** `rsa-2048`, `ecdsa-p256`, `ed25519`, ... */
  readonly key: string
  /** The subject key identifier, computed from the public key if the extension is missing. */
  readonly keyIdentifier: Buffer
  /** True if the certificate is signed with its own key. */
  readonly selfSigned: boolean
}

/** Parses the first certificate of a PEM text. Returns undefined if it is missing or unreadable. */
export const readCertificate = (pem: string): CertificateFacts | undefined => {
  const block = readPem(pem).find(({ label }) => isCertificateLabel(label))
  return block === undefined ? undefined : parseCertificate(block.der)
}

/** Returns all readable certificates of a PEM text, in order. */
export const certificatesIn = (pem: string): readonly CertificateFacts[] =>
  readPem(pem)
    .filter(({ label }) => isCertificateLabel(label))
    .flatMap(({ der }) => parseCertificate(der) ?? [])

/** Checks for the same subject and key. Either certificate then verifies everything that the CA signs. */
export const isSameCa = (a: CertificateFacts, b: CertificateFacts): boolean =>
  a.subjectDer.equals(b.subjectDer) && a.x509.publicKey.equals(b.x509.publicKey)

/** Returns the certificate of the same CA in `bundle` that is already valid and expires last, or `ca`. */
export const latestReissue = (
  ca: CertificateFacts,
  bundle: readonly CertificateFacts[],
  now: Date,
): CertificateFacts =>
  bundle
    .filter((other) => isSameCa(other, ca) && other.notBefore <= now)
    .reduce((latest, other) => (other.notAfter > latest.notAfter ? other : latest), ca)

/** A certificate without the extended key usage extension allows every usage. */
export const allowsUsage = (
  { extendedUsages }: Pick<CertificateFacts, 'extendedUsages'>,
  usage: ExtendedUsage,
): boolean => extendedUsages?.some((id) => id === ANY_EXTENDED_USAGE || id === EXTENDED_USAGE[usage]) ?? true

/** Returns the DER value of the last extension with this OID, or undefined if there is none. */
export const extensionValue = (extensions: readonly Extension[], oid: string): Buffer | undefined =>
  extensions.findLast(({ id }) => id === oid)?.value

export const isCertificateLabel = (label: string): boolean =>
  label === 'CERTIFICATE' || label === 'X509 CERTIFICATE'

/** Parses one X.509 certificate in DER, with a cache. Returns undefined for other bytes, and never throws. */
export const parseCertificate = (der: Buffer): CertificateFacts | undefined => {
  const key = der.toString('latin1')
  if (!CACHE.has(key)) {
    if (CACHE.size >= MAX_CACHED) CACHE.clear()
    CACHE.set(key, parseCertificateUncached(der))
  }
  return CACHE.get(key)
}

/** A plan parses the same few certificates many times, and each parse takes a millisecond. */
const CACHE = new Map<string, CertificateFacts | undefined>()
const MAX_CACHED = 128

const parseCertificateUncached = (der: Buffer): CertificateFacts | undefined => {
  try {
    return extractCertificateFacts(new X509Certificate(der))
  } catch {
    return undefined
  }
}

/** Computes a key identifier: the SHA-1 of the public key's bits (RFC 5280 4.2.1.2, method 1). */
export const keyIdentifierOf = (publicKey: KeyObject): Buffer => {
  const [, subjectPublicKey] = childrenOf(decodeDer(publicKey.export({ type: 'spki', format: 'der' })))
  return createHash('sha1').update(contentOf(subjectPublicKey).subarray(1)).digest()
}

const CURVES: Readonly<Record<string, string>> = {
  prime256v1: 'ecdsa-p256',
  secp384r1: 'ecdsa-p384',
  secp521r1: 'ecdsa-p521',
}

/** Names the type of a key: `rsa-2048`, `ecdsa-p256`, `ed25519`. Other EC curves keep OpenSSL's name. */
export const keyTypeName = (key: KeyObject): string => {
  const details = key.asymmetricKeyDetails
  if (key.asymmetricKeyType === 'rsa') return `rsa-${details?.modulusLength ?? 0}`
  if (key.asymmetricKeyType === 'ec') return CURVES[details?.namedCurve ?? ''] ?? details?.namedCurve ?? 'ec'
  return key.asymmetricKeyType ?? 'unknown'
}

/** Throws if a date or an extension that it reads is malformed. */
const extractCertificateFacts = (x509: X509Certificate): CertificateFacts => {
  const [tbs] = childrenOf(decodeDer(x509.raw))
  const fields = childrenOf(tbs)
  // A certificate of version 1 has no version field.
  const isVersion1 = !(fields[0] && hasContextTag(fields[0], 0))
  const [, , issuer, , subject] = isVersion1 ? fields : fields.slice(1)
  const extensions = listExtensions(fields.find((field) => hasContextTag(field, 3)))
  const sans = extensionValue(extensions, EXTENSION.subjectAltName)
  const usages = extensionValue(extensions, EXTENSION.extendedKeyUsage)
  const constraints = extensionValue(extensions, EXTENSION.basicConstraints)
  const keyUsage = extensionValue(extensions, EXTENSION.keyUsage)
  const keyIdentifier = extensionValue(extensions, EXTENSION.subjectKeyIdentifier)
  return {
    pem: writePem('CERTIFICATE', x509.raw),
    x509,
    subject: decodeName(subject),
    subjectDer: subject === undefined ? Buffer.alloc(0) : encodeDer(subject),
    issuer: decodeName(issuer),
    issuerDer: issuer === undefined ? Buffer.alloc(0) : encodeDer(issuer),
    isVersion1,
    extensions,
    serial: x509.serialNumber.toLowerCase(),
    sans: sans === undefined ? { dns: [], ips: [] } : decodeSans(decodeDer(sans)),
    notBefore: parseDate(x509.validFrom),
    notAfter: parseDate(x509.validTo),
    extendedUsages: usages === undefined ? undefined : childrenOf(decodeDer(usages)).map(oidOf),
    isCa: constraints === undefined ? undefined : hasCaFlag(constraints),
    maySignCertificates: keyUsage === undefined ? undefined : hasKeyCertSign(keyUsage),
    key: keyTypeName(x509.publicKey),
    keyIdentifier:
      keyIdentifier === undefined ? keyIdentifierOf(x509.publicKey) : contentOf(decodeDer(keyIdentifier)),
    selfSigned: x509.checkIssued(x509) && x509.verify(x509.publicKey),
  }
}

/** Parses a validity date, and throws if it is invalid. Go rejects those too (crypto/x509 parseTime). */
const parseDate = (text: string): Date => {
  const date = new Date(text)
  if (Number.isNaN(date.getTime())) throw new Error('no date')
  return date
}

/** Lists the extensions in the `[3]` field of a certificate. */
const listExtensions = (field: Parameters<typeof childrenOf>[0]): readonly Extension[] =>
  childrenOf(childrenOf(field)[0]).map((extension) => {
    const parts = childrenOf(extension)
    return { id: oidOf(parts[0]), critical: isTrue(parts[1]), value: contentOf(parts.at(-1)) }
  })

const hasCaFlag = (basicConstraints: Buffer): boolean => {
  const [first] = childrenOf(decodeDer(basicConstraints))
  return isTrue(first)
}

/** Checks a keyUsage value for keyCertSign: bit 5, counted from the highest bit of the first octet. */
const hasKeyCertSign = (keyUsage: Buffer): boolean =>
  ((contentOf(decodeDer(keyUsage))[1] ?? 0) & 0b0000_0100) !== 0
