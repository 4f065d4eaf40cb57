import { type KeyObject, X509Certificate, createHash } from 'node:crypto'
import {
  childrenOf,
  contentOf,
  decode,
  encode,
  isTrue,
  isContext,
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
  /** What the base64 stands for; empty where the block is encrypted or damaged. */
  readonly der: Buffer
  /** Encrypted in the old way, with `Proc-Type: 4,ENCRYPTED` (PKCS#8 says it in the label instead). */
  readonly encrypted: boolean
  /** What is wrong with the block, as a clause; undefined where nothing is. */
  readonly damage: string | undefined
}

const BEGIN = '-----BEGIN '
const DASHES = '-----'

/**
 * All blocks of a PEM text, in order; empty where there is none. Text around and between blocks is passed over, and so are blanks
 * within them; what else became of an input on its way is undone where it is read (src/inputs/secret-text.ts). Never throws; never puts
 * any of the text into a message.
 */
export const readPem = (text: string): readonly PemBlock[] => {
  const blocks: PemBlock[] = []
  // Each piece after the first starts right behind a BEGIN, so a block without END cannot swallow the next one.
  for (const piece of text.split(BEGIN).slice(1)) {
    const labelEnd = piece.indexOf(DASHES)
    const label = labelEnd < 0 ? '' : piece.slice(0, labelEnd)
    const end = labelEnd < 0 ? -1 : piece.indexOf(`${DASHES}END ${label}${DASHES}`, labelEnd)
    if (end < 0) blocks.push(damaged(label, 'has no END line, so it was probably cut off'))
    else blocks.push(readBody(label, piece.slice(labelEnd + DASHES.length, end)))
  }
  return blocks
}

/** One block as PEM text: 64 columns, `\n`, a newline at the end. */
export const writePem = (label: string, der: Uint8Array): string => {
  const lines =
    Buffer.from(der)
      .toString('base64')
      .match(/.{1,64}/g) ?? []
  return [`${BEGIN}${label}${DASHES}`, ...lines, `${DASHES}END ${label}${DASHES}`, ''].join('\n')
}

const readBody = (label: string, body: string): PemBlock => {
  if (/Proc-Type:\s*4,\s*ENCRYPTED/.test(body)) {
    return { label, der: Buffer.alloc(0), encrypted: true, damage: undefined }
  }
  const packed = body.replace(/\s+/g, '')
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(packed) || packed.length % 4 !== 0) {
    return damaged(label, 'is not valid base64, so part of it is missing or was changed')
  }
  return { label, der: Buffer.from(packed, 'base64'), encrypted: false, damage: undefined }
}

const damaged = (label: string, damage: string): PemBlock => ({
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

/** What a certificate says. */
export interface CertificateFacts {
  /** This certificate alone, as PEM in its canonical form. */
  readonly pem: string
  readonly x509: X509Certificate
  readonly subject: DistinguishedName
  /** The subject's own octets: issuers are matched by them. */
  readonly subjectDer: Buffer
  readonly issuer: DistinguishedName
  readonly issuerDer: Buffer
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
  /** From the extension, else computed from the public key. */
  readonly keyIdentifier: Buffer
  /** Signed with its own key. */
  readonly selfSigned: boolean
}

/** Facts of the first certificate in a PEM text; undefined where there is none that can be read. */
export const readCertificate = (pem: string): CertificateFacts | undefined => {
  const block = readPem(pem).find(({ label }) => isCertificateLabel(label))
  return block === undefined ? undefined : parseCertificate(block.der)
}

/** Returns all readable certificates of a PEM text, in order. */
export const certificatesIn = (pem: string): readonly CertificateFacts[] =>
  readPem(pem)
    .filter(({ label }) => isCertificateLabel(label))
    .flatMap(({ der }) => parseCertificate(der) ?? [])

/** Checks whether two certificates have the same name and key. Either then verifies all that the CA signs. */
export const isSameCa = (a: CertificateFacts, b: CertificateFacts): boolean =>
  a.subjectDer.equals(b.subjectDer) && a.x509.publicKey.equals(b.x509.publicKey)

/** Checks for an extended key usage. A certificate without the extension allows every usage. */
export const allowsUsage = (
  { extendedUsages }: Pick<CertificateFacts, 'extendedUsages'>,
  usage: ExtendedUsage,
): boolean => extendedUsages?.some((id) => id === ANY_EXTENDED_USAGE || id === EXTENDED_USAGE[usage]) ?? true

/** Returns the DER value of the extension with this OID, or undefined if there is none. */
export const extensionValue = (extensions: readonly Extension[], oid: string): Buffer | undefined =>
  extensions.findLast(({ id }) => id === oid)?.value

export const isCertificateLabel = (label: string): boolean =>
  label === 'CERTIFICATE' || label === 'X509 CERTIFICATE'

/** Facts of one certificate; undefined where the bytes are none. Never throws: the bytes may come from anywhere. */
export const parseCertificate = (der: Buffer): CertificateFacts | undefined => {
  const key = der.toString('latin1')
  if (!READ.has(key)) {
    if (READ.size >= MAX_READ) READ.clear()
    READ.set(key, factsOrNone(der))
  }
  return READ.get(key)
}

/** A plan asks for the same few certificates over and over, and reading one takes a millisecond. */
const READ = new Map<string, CertificateFacts | undefined>()
const MAX_READ = 128

const factsOrNone = (der: Buffer): CertificateFacts | undefined => {
  try {
    return factsOf(new X509Certificate(der))
  } catch {
    return undefined
  }
}

/** RFC 5280 4.2.1.2 (1): SHA-1 of the public key's bits. */
export const keyIdentifierOf = (publicKey: KeyObject): Buffer => {
  const [, subjectPublicKey] = childrenOf(decode(publicKey.export({ type: 'spki', format: 'der' })))
  return createHash('sha1').update(contentOf(subjectPublicKey).subarray(1)).digest()
}

const CURVES: Readonly<Record<string, string>> = {
  prime256v1: 'ecdsa-p256',
  secp384r1: 'ecdsa-p384',
  secp521r1: 'ecdsa-p521',
}

/** `rsa-2048`, `ecdsa-p256`, `ed25519`; other EC curves by their own name. */
export const kindOf = (key: KeyObject): string => {
  const details = key.asymmetricKeyDetails
  if (key.asymmetricKeyType === 'rsa') return `rsa-${details?.modulusLength ?? 0}`
  if (key.asymmetricKeyType === 'ec') return CURVES[details?.namedCurve ?? ''] ?? details?.namedCurve ?? 'ec'
  return key.asymmetricKeyType ?? 'unknown'
}

const factsOf = (x509: X509Certificate): CertificateFacts => {
  const [tbs] = childrenOf(decode(x509.raw))
  const fields = childrenOf(tbs)
  // A certificate of version 1 has no version field.
  const [, , issuer, , subject] = fields[0] && isContext(fields[0], 0) ? fields.slice(1) : fields
  const extensions = extensionsOf(fields.find((field) => isContext(field, 3)))
  const sans = extensionValue(extensions, EXTENSION.subjectAltName)
  const usages = extensionValue(extensions, EXTENSION.extendedKeyUsage)
  const constraints = extensionValue(extensions, EXTENSION.basicConstraints)
  const keyUsage = extensionValue(extensions, EXTENSION.keyUsage)
  const keyIdentifier = extensionValue(extensions, EXTENSION.subjectKeyIdentifier)
  return {
    pem: writePem('CERTIFICATE', x509.raw),
    x509,
    subject: decodeName(subject),
    subjectDer: subject === undefined ? Buffer.alloc(0) : encode(subject),
    issuer: decodeName(issuer),
    issuerDer: issuer === undefined ? Buffer.alloc(0) : encode(issuer),
    extensions,
    serial: x509.serialNumber.toLowerCase(),
    sans: sans === undefined ? { dns: [], ips: [] } : decodeSans(decode(sans)),
    notBefore: dateOf(x509.validFrom),
    notAfter: dateOf(x509.validTo),
    extendedUsages: usages === undefined ? undefined : childrenOf(decode(usages)).map(oidOf),
    isCa: constraints === undefined ? undefined : saysCa(constraints),
    maySignCertificates: keyUsage === undefined ? undefined : saysKeyCertSign(keyUsage),
    key: kindOf(x509.publicKey),
    keyIdentifier:
      keyIdentifier === undefined ? keyIdentifierOf(x509.publicKey) : contentOf(decode(keyIdentifier)),
    selfSigned: x509.checkIssued(x509) && x509.verify(x509.publicKey),
  }
}

/** Throws where it is no date: Go reads no such certificate either (crypto/x509 parseTime). */
const dateOf = (text: string): Date => {
  const date = new Date(text)
  if (Number.isNaN(date.getTime())) throw new Error('no date')
  return date
}

const extensionsOf = (field: Parameters<typeof childrenOf>[0]): readonly Extension[] =>
  childrenOf(childrenOf(field)[0]).map((extension) => {
    const parts = childrenOf(extension)
    return { id: oidOf(parts[0]), critical: isTrue(parts[1]), value: contentOf(parts.at(-1)) }
  })

const saysCa = (basicConstraints: Buffer): boolean => {
  const [first] = childrenOf(decode(basicConstraints))
  return isTrue(first)
}

/** keyCertSign is bit 5, counted from the highest bit of the first octet. */
const saysKeyCertSign = (keyUsage: Buffer): boolean =>
  ((contentOf(decode(keyUsage))[1] ?? 0) & 0b0000_0100) !== 0
