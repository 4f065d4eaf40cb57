import { inspect } from 'node:util'
import type { ClientPair } from './client-pair.js'
import { containsPrivateKey } from './looks-secret.js'
import { mirrorSecretsIn, parseBaseUrl } from './mirror.js'
import { ageIdentitiesIn } from './restore.js'
import { cleanPem, decodeKeyFile, passwordLinesIn } from './secret-text.js'
import type { ReadInput } from './source.js'
import { cleanSshCertificate } from './ssh.js'
import { MASKED_INPUTS, INPUT_NAMES, type InputName } from './table.js'

/**
 * The credentials of a run. The fields are non-enumerable getters, so printing, spreading or serializing the
 * object shows nothing. The CA's key is not here: only `Authority.sign` has it.
 */
export interface Secrets {
  /** The decoded key. Empty if the agent is used. */
  readonly sshPrivateKey: string
  readonly sshPassphrase: string
  readonly sudoPassword: string
  /** The public certificate for `sshPrivateKey`, or for a key in the agent. */
  readonly sshCertificate: string
  /** The client's certificate and key in PEM. Both are empty if they are not set. */
  readonly clientCert: string
  readonly clientKey: string
  /** The password of `etcd-user`; empty if it is not set. */
  readonly etcdPassword: string
  /** The passwords in `user-passwords`, by the names of their users. */
  readonly userPasswords: ReadonlyMap<string, string>
  /** The age identities in `snapshot-identity`. */
  readonly snapshotIdentities: readonly string[]
  /** `download-base-url` with its login. The request has the URL without it. */
  readonly downloadBaseUrl: string
}

/** A shorter secret protects nothing, and masking it would garble every line of the log. */
const MIN_LENGTH = 4

export const gatherSecrets = (read: (input: InputName) => string, client: ClientPair | undefined): Secrets =>
  makeUnprintable({
    sshPrivateKey: cleanPem(read('ssh-private-key')),
    sshPassphrase: read('ssh-passphrase'),
    sudoPassword: read('sudo-password'),
    sshCertificate: cleanSshCertificate(read('ssh-certificate')),
    clientCert: client?.certificatePem ?? '',
    clientKey: client?.keyPem ?? '',
    etcdPassword: read('etcd-password'),
    userPasswords: new Map(
      passwordLinesIn(read('user-passwords')).map(({ name, password }) => [name, password]),
    ),
    snapshotIdentities: ageIdentitiesIn(read('snapshot-identity')),
    downloadBaseUrl: normalBaseUrl(read('download-base-url')),
  })

const normalBaseUrl = (text: string): string => {
  const parsed = parseBaseUrl(text)
  return parsed.ok ? parsed.value : ''
}

/**
 * Returns the texts to mask: each secret input as given, decoded from base64, and as plain PEM, and any
 * other input that holds a private key. Very short texts are left out. The inputs need not be valid, because
 * masking comes first.
 */
export const secretTexts = (read: ReadInput): readonly string[] => {
  const encodings = [...MASKED_INPUTS]
    .map(read)
    .flatMap((given) => [given, decodeKeyFile(given), cleanPem(given)])
  // A key in the wrong input is still a secret.
  const misplacedKeys = INPUT_NAMES.filter((input) => !MASKED_INPUTS.has(input))
    .map(read)
    .filter(containsPrivateKey)
  const passwords = [
    ...passwordLinesIn(read('user-passwords')).map(({ password }) => password),
    ...mirrorSecretsIn(read('download-base-url')),
  ]
  return [
    ...new Set(
      [...encodings, ...passwords, ...ageIdentitiesIn(read('snapshot-identity')), ...misplacedKeys].map(
        (text) => text.trim(),
      ),
    ),
  ].filter((text) => text.length >= MIN_LENGTH)
}

/** Returns a frozen copy whose fields can be read, but which prints and serializes as "(secrets)". */
const makeUnprintable = (fields: Secrets): Secrets => {
  const shown = '(secrets)'
  const getters = Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, { get: () => value as unknown, enumerable: false }]),
  )
  const object = Object.create(null, {
    ...getters,
    toString: { value: () => shown },
    toJSON: { value: () => shown },
    [inspect.custom]: { value: () => shown },
  }) as Secrets
  return Object.freeze(object)
}
