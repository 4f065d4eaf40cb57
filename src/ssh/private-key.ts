import { createPrivateKey, randomBytes, type KeyObject } from 'node:crypto'
import type { ParsedKey } from 'ssh2'
import { keyParser } from './library.js'
import { encodeSshString, keyIdOf, type KeyId } from './wire.js'

/**
 * Converts a PKCS#8 key, as OpenSSL 3 writes it, to a format that ssh2 reads. Returns undefined for key types
 * that SSH lacks. Throws node:crypto's errors for a wrong or missing passphrase.
 */
export const fromPkcs8 = (pem: string, passphrase: string): string | undefined => {
  const key = createPrivateKey({ key: pem, format: 'pem', ...(passphrase === '' ? {} : { passphrase }) })
  const type = key.asymmetricKeyType
  if (type === 'rsa') return key.export({ format: 'pem', type: 'pkcs1' }).toString()
  if (type === 'ec') return key.export({ format: 'pem', type: 'sec1' }).toString()
  return type === 'ed25519' ? openSshEd25519(key) : undefined
}

/** Writes an Ed25519 key in OpenSSH's own format (PROTOCOL.key), unencrypted. */
const openSshEd25519 = (key: KeyObject): string => {
  const { d = '', x = '' } = key.export({ format: 'jwk' })
  const publicKey = Buffer.from(x, 'base64url')
  const publicBlob = Buffer.concat([encodeSshString('ssh-ed25519'), encodeSshString(publicKey)])
  const check = randomBytes(4)
  const secret = Buffer.concat([
    check,
    check,
    publicBlob,
    encodeSshString(Buffer.concat([Buffer.from(d, 'base64url'), publicKey])),
    encodeSshString(''),
  ])
  const padding = Buffer.from([1, 2, 3, 4, 5, 6, 7].slice(0, (8 - (secret.length % 8)) % 8))
  const container = Buffer.concat([
    Buffer.from('openssh-key-v1\0'),
    encodeSshString('none'),
    encodeSshString('none'),
    encodeSshString(''),
    Buffer.from([0, 0, 0, 1]),
    encodeSshString(publicBlob),
    encodeSshString(Buffer.concat([secret, padding])),
  ])
  const lines = container.toString('base64').match(/.{1,70}/g) ?? []
  return ['-----BEGIN OPENSSH PRIVATE KEY-----', ...lines, '-----END OPENSSH PRIVATE KEY-----', ''].join('\n')
}

/** A private key ready for use, decrypted, in memory only. */
export interface UsableKey extends KeyId {
  readonly key: ParsedKey
}

export type PrivateKeyCheck =
  | { readonly ok: true; readonly key: UsableKey }
  /** `problem` and `next` are one clause each: the reason and the advice. Neither quotes the key. */
  | { readonly ok: false; readonly kind: PrivateKeyProblem; readonly problem: string; readonly next: string }

export type PrivateKeyProblem =
  | 'empty'
  | 'no-key'
  | 'several'
  | 'public'
  | 'needs-passphrase'
  | 'wrong-passphrase'
  | 'unsupported'

/**
 * Reads a private key (OpenSSH, PEM, PKCS#8 or PuTTY 2), or returns why it cannot be used. Ignores public
 * keys and certificates next to it, but rejects a second private key.
 */
export const checkPrivateKey = (given: string, passphrase = ''): PrivateKeyCheck => {
  const text = given.trim()
  if (text === '')
    return unusableKeyResult('empty', 'it is empty', 'check that its secret or variable is set')
  const keys = splitPrivateKeys(text)
  if (keys.length > 1) {
    return unusableKeyResult(
      'several',
      `it contains ${keys.length} private keys`,
      'keep the key that the hosts accept and remove the others',
    )
  }
  const key = keys[0] ?? text
  return rejectOtherFormats(key) ?? decryptKey(key, passphrase)
}

const decryptKey = (key: string, passphrase: string): PrivateKeyCheck => {
  try {
    const parsed = parseKeyWithSsh2(`${key}\n`, passphrase)
    if (parsed instanceof Error) return classifyKeyError(parsed.message, key, passphrase)
    if (!parsed.isPrivateKey())
      return unusableKeyResult('public', 'it is a public key', 'use the private key')
    return { ok: true, key: { key: parsed, ...keyIdOf(parsed.getPublicSSH()) } }
  } catch (error) {
    return classifyKeyError(error instanceof Error ? error.message : '', key, passphrase)
  }
}

/** Each key starts at its BEGIN line, so a truncated key counts too. */
const splitPrivateKeys = (text: string): readonly string[] =>
  text
    .split(/(?=-----BEGIN )/)
    .filter((part) => /^-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY-----/.test(part))
    .map((part) => part.trim())

/** Returns why a certificate, public key or unreadable PuTTY file is unusable. Otherwise undefined. */
const rejectOtherFormats = (text: string): PrivateKeyCheck | undefined => {
  if (/^\S+-cert-v01@openssh\.com AAAA/.test(text)) {
    return unusableKeyResult(
      'unsupported',
      'it is an SSH certificate',
      'put the private key here, and the certificate in ssh-certificate',
    )
  }
  if (isPublicKeyText(text)) {
    return unusableKeyResult('public', 'it is a public key', 'use the private key, the file without ".pub"')
  }
  const [, version] = /^PuTTY-User-Key-File-(\d+)/.exec(text) ?? []
  if (version === undefined) return undefined
  if (version === '2' && /\nPrivate-MAC: \S+$/.test(text)) return undefined
  return unusableKeyResult(
    'unsupported',
    version === '2'
      ? 'it is a PuTTY key (.ppk) that is truncated or has lost its line breaks'
      : `it is a PuTTY key (.ppk) of version ${version}`,
    'export it in PuTTYgen with "Conversions", "Export OpenSSH key"',
  )
}

/** Checks whether a text is a public key in OpenSSH, PEM or RFC 4716 format. */
const isPublicKeyText = (text: string): boolean =>
  /^(ssh-|ecdsa-sha2-|sk-)\S+ AAAA/.test(text) ||
  /-----BEGIN (RSA |EC )?PUBLIC KEY-----|---- ?BEGIN SSH2 PUBLIC KEY/.test(text)

/**
 * Parses a key with ssh2, after converting it if it is PKCS#8. ssh2's errors are returned, but those of the
 * conversion are thrown.
 */
const parseKeyWithSsh2 = (text: string, passphrase: string): ParsedKey | Error => {
  const pkcs8 = /-----BEGIN (ENCRYPTED )?PRIVATE KEY-----/.test(text)
  if (!pkcs8) return keyParser().parseKey(text, passphrase === '' ? undefined : passphrase)
  const converted = fromPkcs8(text, passphrase)
  return converted === undefined ? new Error('Unsupported key type') : keyParser().parseKey(converted)
}

const unusableKeyResult = (kind: PrivateKeyProblem, problem: string, next: string): PrivateKeyCheck => ({
  ok: false,
  kind,
  problem,
  next,
})

/** Classifies a parse error of ssh2 or node:crypto. Its message is never passed on. */
const classifyKeyError = (message: string, text: string, passphrase: string): PrivateKeyCheck => {
  if (/passphrase given|passphrase required|interrupted or cancelled/i.test(message)) {
    return unusableKeyResult(
      'needs-passphrase',
      'it is encrypted and no passphrase is given',
      'set ssh-passphrase',
    )
  }
  if (passphrase !== '' && /bad passphrase|bad decrypt|wrong final block/i.test(message)) {
    return unusableKeyResult('wrong-passphrase', 'the passphrase does not decrypt it', 'check ssh-passphrase')
  }
  if (/^unsupported (?!key format)/i.test(message)) {
    return unusableKeyResult(
      'unsupported',
      'its type is not supported (a hardware token, DSA, or a rare cipher)',
      'use an Ed25519, ECDSA or RSA key in OpenSSH or PEM format',
    )
  }
  return unusableKeyResult(
    'no-key',
    describeDamage(text),
    'use the whole file, from the BEGIN line to the END line',
  )
}

const describeDamage = (text: string): string => {
  const label = /-----BEGIN ([A-Z0-9 ]{1,40})-----/.exec(text)?.[1]
  if (!label) return 'it is not a private key: there is no line "-----BEGIN ... PRIVATE KEY-----"'
  if (!label.endsWith('PRIVATE KEY')) return `it is not a private key: it begins with "BEGIN ${label}"`
  if (!/-----END [A-Z0-9 ]+-----/.test(text)) return 'its end is missing'
  return 'it is damaged: it begins like a private key and cannot be read'
}
