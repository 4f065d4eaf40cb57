import { execFileSync } from 'node:child_process'
import { createPrivateKey, sign } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readPem, writePem } from '../../src/pki/certificate.js'
import { bits, childrenOf, decodeDer, encodeDer, sequence, time } from '../../src/pki/der.js'

/** A throwaway CA created by openssl, which these tests use as an independent implementation. */
export interface TestCa {
  readonly certPem: string
  readonly keyPem: string
}

export type TestKey = 'rsa-2048' | 'rsa-1024' | 'P-256' | 'P-384' | 'P-521' | 'ed25519' | 'secp256k1'

export interface CaOptions {
  readonly key?: TestKey
  /** An existing key to use instead of a new one. */
  readonly keyPem?: string
  readonly subject?: string
  /** openssl extension lines. The default describes an ordinary CA. */
  readonly extensions?: readonly string[]
  readonly issuer?: TestCa
  readonly days?: number
  /** Which string types openssl may use in names; `default` allows the old T61String and BMPString. */
  readonly stringMask?: 'utf8only' | 'default'
}

const CA_EXTENSIONS = [
  'basicConstraints=critical,CA:TRUE',
  'keyUsage=critical,keyCertSign,cRLSign',
  'subjectKeyIdentifier=hash',
]

let tempDir: string | undefined
let files = 0

/** Writes the text to a temporary file that is deleted after the calling test file, and returns its path. */
export const fileWith = (text: string): string => {
  tempDir ??= mkdtempSync(join(tmpdir(), 'pki-test-'))
  const path = join(tempDir, `${++files}.pem`)
  writeFileSync(path, text, { mode: 0o600 })
  return path
}

/** Removes all files that `fileWith` has written. */
export const removeFiles = (): void => {
  if (tempDir !== undefined) rmSync(tempDir, { recursive: true, force: true })
  tempDir = undefined
}

/** Standard output of openssl; throws with its standard error. */
export const openssl = (args: readonly string[], input = ''): string =>
  execFileSync('openssl', args, { input, encoding: 'utf8', stdio: 'pipe' })

const GENPKEY: Readonly<Record<TestKey, readonly string[]>> = {
  'rsa-2048': ['RSA', '-pkeyopt', 'rsa_keygen_bits:2048'],
  'rsa-1024': ['RSA', '-pkeyopt', 'rsa_keygen_bits:1024'],
  'P-256': ['EC', '-pkeyopt', 'ec_paramgen_curve:P-256'],
  'P-384': ['EC', '-pkeyopt', 'ec_paramgen_curve:P-384'],
  'P-521': ['EC', '-pkeyopt', 'ec_paramgen_curve:P-521'],
  ed25519: ['ED25519'],
  secp256k1: ['EC', '-pkeyopt', 'ec_paramgen_curve:secp256k1'],
}

/** PKCS#8 key. */
export const makeKey = (key: TestKey): string => openssl(['genpkey', '-algorithm', ...GENPKEY[key]])

/**
 * Creates a CA, self-signed or under `issuer`. It is valid from an hour ago, so it also covers times that a
 * test read earlier.
 */
export const makeCa = ({
  key = 'P-256',
  keyPem = makeKey(key),
  subject = '/C=CN/O=k8s/CN=test-ca',
  extensions = CA_EXTENSIONS,
  issuer,
  days = 7300,
  stringMask = 'utf8only',
}: CaOptions = {}): TestCa => {
  const keyFile = fileWith(keyPem)
  const config = fileWith(
    `[req]\ndistinguished_name=dn\nutf8=yes\nstring_mask=${stringMask}\n[dn]\n[ext]\n${extensions.join('\n')}\n`,
  )
  const base = ['-config', config, '-key', keyFile, '-subj', subject]
  if (issuer === undefined) {
    const certPem = openssl(['req', '-x509', ...base, '-days', `${days}`, '-extensions', 'ext'])
    return { certPem: begun(certPem, keyPem), keyPem }
  }
  const request = openssl(['req', '-new', ...base])
  const signer = ['-CA', fileWith(issuer.certPem), '-CAkey', fileWith(issuer.keyPem), '-CAcreateserial']
  const extra = ['-days', `${days}`, '-extfile', config, '-extensions', 'ext']
  return { certPem: begun(openssl(['x509', '-req', ...signer, ...extra], request), issuer.keyPem), keyPem }
}

/** Re-signs the certificate as valid from an hour ago. openssl has an option for this only since 3.4. */
const begun = (certPem: string, signerPem: string): string => {
  const [body, algorithm] = childrenOf(decodeDer(readPem(certPem)[0]!.der))
  const parts = childrenOf(body)
  // Version, serial number, algorithm, issuer, validity (RFC 5280 4.1).
  const [, end] = childrenOf(parts[4])
  const begins = time(new Date(Date.now() - 3_600_000))
  const anew = sequence(...parts.slice(0, 4), sequence(begins, end!), ...parts.slice(5))
  const key = createPrivateKey(signerPem)
  const signature = sign(key.asymmetricKeyType === 'ed25519' ? null : 'sha256', encodeDer(anew), key)
  return writePem('CERTIFICATE', encodeDer(sequence(anew, algorithm!, bits(signature))))
}

/**
 * Runs `openssl verify` for both server and client use, and throws if it fails. It verifies at two minutes
 * from now, because a test certificate may become valid slightly in the future.
 */
export const verifyWithOpenssl = (
  certificatePem: string,
  caPem: string,
  flags: readonly string[] = ['-x509_strict'],
): void => {
  const atTime = `${Math.floor(Date.now() / 1000) + 120}`
  const [leaf, ca] = [fileWith(certificatePem), fileWith(caPem)]
  for (const purpose of ['sslserver', 'sslclient']) {
    openssl(['verify', ...flags, '-attime', atTime, '-purpose', purpose, '-CAfile', ca, leaf])
  }
}

export const textOfCertificate = (pem: string): string =>
  openssl(['x509', '-noout', '-text', '-nameopt', 'RFC2253,utf8,-esc_msb'], pem)

/**
 * Rewrites a P-256 certificate as X.509 version 1, which has no extensions. `openssl x509 -req -signkey`
 * writes that version only before OpenSSL 3.2.
 */
export const asVersion1 = ({ certPem, keyPem }: TestCa, signerPem = keyPem): TestCa => {
  const [body, algorithm] = childrenOf(decodeDer(readPem(certPem)[0]!.der))
  const anew = sequence(...childrenOf(body).slice(1, 7))
  const signature = sign('sha256', encodeDer(anew), createPrivateKey(signerPem))
  return { certPem: writePem('CERTIFICATE', encodeDer(sequence(anew, algorithm!, bits(signature)))), keyPem }
}
