/** Finds SSH keys in local files and in the agent. An encrypted key is unlocked only when it is needed. */
import { shell } from '../advised-command.js'
import { memoize } from '../cluster/memoize.js'
import { Failure, errorSentence } from '../failure.js'
import { readTextFile } from '../inputs/source.js'
import { agentIdentities, signByAgent, signWithKey } from '../ssh/agent.js'
import { type LoginKeys, type Identity, KeyLocked } from '../ssh/keyring.js'
import { checkPrivateKey, type UsableKey } from '../ssh/private-key.js'
import {
  fieldReader,
  keyTypeOf,
  parseSshCertificate,
  readSshCertificate,
  type SshCertificate,
  whySshCertificateUnusable,
} from '../ssh/wire.js'
import type { Prompt } from './question.js'
import { withTilde } from './ssh-config.js'

/** Returns the text of a file, or undefined if there is none. Throws Failure if it cannot be read. */
export const readFileIfExists = (path: string): string | undefined => {
  try {
    return readTextFile(path)
  } catch (error) {
    const { code = errorSentence(error) } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined
    throw new Failure({ what: `cannot read ${path}`, why: code })
  }
}

/** Like ssh, skips a public key or a certificate that cannot be read, because the login may not need it. */
const readPublicFile = (path: string, env: NodeJS.ProcessEnv): { text: string; problem?: string } => {
  try {
    return { text: readFileIfExists(path) ?? '' }
  } catch (error) {
    return { text: '', problem: `${withTilde(path, env)} ${cannotBeRead(error)}` }
  }
}

const cannotBeRead = (error: unknown): string => `cannot be read (${(error as Failure).facts.why})`

const PASSPHRASE_TRIES = 3

/** Prompts for a key's passphrase. Returns undefined after an empty answer or three wrong answers. */
export const askPassphraseOf = async (prompt: Prompt, name: string, text: string) => {
  for (let tries = 0; tries < PASSPHRASE_TRIES; tries++) {
    const passphrase = await prompt(`${tries > 0 ? 'That was wrong. ' : ''}Passphrase of ${name}: `, 'secret')
    if (passphrase === '') break
    const check = checkPrivateKey(text, passphrase)
    if (check.ok) return { passphrase, key: check.key }
  }
  return undefined
}

/** A private key file. The optional fields depend on how much of it could be read. */
interface KeyFile {
  readonly path: string
  /** The path as messages show it. */
  readonly name: string
  publicKey?: Buffer | undefined
  key?: UsableKey | undefined
  /** Set while the key is encrypted, and its passphrase has not been asked for. */
  unlock?: (() => Promise<void>) | undefined
  /** Why there is no `key`, as a clause after the name. Undefined if the file does not exist. */
  problem?: string | undefined
}

/** The key types that ssh2 can sign with. It does not support hardware tokens. */
const USABLE_TYPE = /^(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d{3})$/

const OPENSSH_MAGIC = 'openssh-key-v1\0'

/** Reads the public key from a `.pub` file, or from the unencrypted part of an OpenSSH key (PROTOCOL.key). */
const parsePublicKey = (text = ''): Buffer | undefined => {
  const [type, encoded = ''] = text.trim().split(' ')
  const blob = Buffer.from(encoded, 'base64')
  if (type !== '' && keyTypeOf(blob) === type) return blob
  const bytes = Buffer.from(text.split('-----')[2] ?? '', 'base64')
  if (bytes.toString('latin1', 0, OPENSSH_MAGIC.length) !== OPENSSH_MAGIC) return undefined
  try {
    const fields = fieldReader(bytes.subarray(OPENSSH_MAGIC.length))
    // Skip the cipher name, the KDF name, the KDF options and the number of keys.
    for (const skip of [fields.string, fields.string, fields.string, fields.uint32]) skip()
    return fields.string()
  } catch {
    return undefined
  }
}

/** The keys of an agent, or why it has none. */
interface AgentKeys {
  readonly identities: readonly Identity[]
  readonly problem?: string
}

/** Lists the usable keys and valid certificates of an agent, certificates first. */
const readAgent = async (socket: string | undefined): Promise<AgentKeys> => {
  if (socket === undefined) return { identities: [], problem: 'there is no SSH agent (SSH_AUTH_SOCK)' }
  try {
    const all = (await agentIdentities(socket)).map((blob): Identity => {
      const certificate = parseSshCertificate(blob)
      const publicKey = certificate?.key ?? blob
      return { publicKey, certificate, sign: (data) => signByAgent(socket, publicKey, blob, data) }
    })
    const usable = all.filter(
      ({ publicKey, certificate }) => USABLE_TYPE.test(keyTypeOf(publicKey)) && isValid(certificate),
    )
    const identities = usable.toSorted((a, b) => Number(!a.certificate) - Number(!b.certificate))
    if (usable.length < all.length)
      return { identities, problem: "the agent's hardware tokens and expired certificates cannot be used" }
    return { identities, ...(all.length === 0 && { problem: 'the agent has no key' }) }
  } catch (error) {
    return { identities: [], problem: `the agent does not answer (${errorSentence(error)})` }
  }
}

const isValid = (certificate: SshCertificate | undefined): boolean =>
  certificate === undefined || whySshCertificateUnusable(certificate, new Date()) === undefined

/** Where to search for the keys of one login. Paths are absolute. */
export interface KeyLocations {
  /** The files that `init` or ~/.ssh/config specify for this host, the most likely first. */
  readonly configuredFiles: readonly string[]
  readonly defaultFiles: readonly string[]
  readonly agentSocket: string | undefined
  /** `IdentitiesOnly`: the agent is used only for the keys of these files. */
  readonly identitiesOnly: boolean
  /** The input `ssh-certificate`. */
  readonly certificate: string
  /** In addition to the `-cert.pub` files next to the keys. */
  readonly certificateFiles: readonly string[]
}

/** The keys that were found for one login. */
export interface FoundIdentities {
  /** Returns the keys to offer now. The result changes when a key is unlocked, or unlocking it fails. */
  readonly keysToOffer: () => LoginKeys
  /** The files and agents that have a key, as messages show them. */
  readonly locations: readonly string[]
  /** A clause for each location without a usable key. */
  readonly missingReasons: readonly string[]
  /** A sentence for each configured file that exists but has no usable key. */
  readonly unusable: readonly string[]
}

export interface KeyFinderOptions {
  readonly env: NodeJS.ProcessEnv
  readonly prompt: Prompt | undefined
  /** The input `ssh-passphrase`, which is tried before prompting. */
  readonly passphrase: string
  readonly maskSecret: (secret: string) => void
}

/** Returns a function that finds the keys for a login. It reads and unlocks each file and agent only once. */
export const makeIdentityFinder = (
  options: KeyFinderOptions,
): ((locations: KeyLocations) => Promise<FoundIdentities>) => {
  let lastQuestion = Promise.resolve()
  const queuePrompt = (ask: () => Promise<void>): Promise<void> => (lastQuestion = lastQuestion.then(ask))
  const fileAt = memoize((path: string) => readKeyFile(path, options, queuePrompt))
  const agentAt = memoize(readAgent)
  return async (locations) => {
    const agent = await agentAt(locations.agentSocket)
    const [configuredFiles, defaultFiles] = [
      locations.configuredFiles.map(fileAt),
      locations.defaultFiles.map(fileAt),
    ]
    // An encrypted PEM file also hides its public key, so it must be unlocked before it can be offered.
    const hasPublicKey =
      agent.identities.length > 0 || [...configuredFiles, ...defaultFiles].some(({ publicKey }) => publicKey)
    for (const file of hasPublicKey ? configuredFiles : [...configuredFiles, ...defaultFiles])
      if (!file.publicKey) await file.unlock?.()
    const besideKeys = [...configuredFiles, ...defaultFiles].map(({ path }) => `${path}-cert.pub`)
    const certificateFiles = [...new Set([...locations.certificateFiles, ...besideKeys])].map((path) =>
      readPublicFile(path, options.env),
    )
    const certificates = [locations.certificate, ...certificateFiles.map(({ text }) => text)].flatMap(
      (text) => readSshCertificate(text) ?? [],
    )
    const arrange = () =>
      arrangeKeys({
        configuredFiles,
        defaultFiles,
        agent,
        certificates,
        certificateProblems: certificateFiles.flatMap(({ problem }) => problem ?? []),
        identitiesOnly: locations.identitiesOnly,
      })
    return { ...arrange(), keysToOffer: () => arrange().forHost }
  }
}

/** Reads a key file. `queuePrompt` prevents two prompts from being open at once. */
const readKeyFile = (
  path: string,
  { env, prompt, passphrase, maskSecret }: KeyFinderOptions,
  queuePrompt: (ask: () => Promise<void>) => Promise<void>,
): KeyFile => {
  const file: KeyFile = { path, name: withTilde(path, env) }
  let text: string | undefined
  try {
    text = readFileIfExists(path)
  } catch (error) {
    return { ...file, problem: cannotBeRead(error) }
  }
  file.publicKey = parsePublicKey(text) ?? parsePublicKey(readPublicFile(`${path}.pub`, env).text)
  if (text === undefined) return file
  const firstCheck = checkPrivateKey(text)
  const isEncrypted = !firstCheck.ok && firstCheck.kind === 'needs-passphrase'
  const check = isEncrypted && passphrase !== '' ? checkPrivateKey(text, passphrase) : firstCheck
  if (check.ok) return { ...file, key: check.key, publicKey: check.key.key.getPublicSSH() }
  if (!isEncrypted) return { ...file, problem: `cannot be used (${check.problem})` }
  file.problem = `is encrypted, and needs its passphrase or "${shell`ssh-add ${path}`}"`
  if (prompt === undefined) return file
  const encrypted = text
  let unlocking: Promise<void> | undefined
  file.unlock = () =>
    (unlocking ??= queuePrompt(async () => {
      const unlocked = await askPassphraseOf(prompt, file.name, encrypted)
      file.unlock = undefined
      if (unlocked === undefined) return
      maskSecret(unlocked.passphrase)
      file.key = unlocked.key
      file.publicKey = unlocked.key.key.getPublicSSH()
    }))
  return file
}

interface AvailableKeys {
  readonly configuredFiles: readonly KeyFile[]
  readonly defaultFiles: readonly KeyFile[]
  readonly agent: AgentKeys
  readonly certificates: readonly SshCertificate[]
  /** A clause for each certificate file that cannot be read. */
  readonly certificateProblems: readonly string[]
  readonly identitiesOnly: boolean
}

/**
 * Orders the keys for a login: configured files, the agent, then default files. Files that need no passphrase
 * prompt come before the others. Each key is offered once, after its certificates.
 */
const arrangeKeys = ({
  configuredFiles,
  defaultFiles,
  agent,
  certificates,
  certificateProblems,
  identitiesOnly,
}: AvailableKeys) => {
  const agentKeysFor = ({ publicKey }: KeyFile) =>
    agent.identities.filter((inAgent) => publicKey?.equals(inAgent.publicKey))
  const identitiesOf = (file: KeyFile): readonly Identity[] => {
    const { publicKey, key, unlock } = file
    const inAgent = agentKeysFor(file)
    if (publicKey && key)
      return [
        ...inAgent.filter(({ certificate }) => certificate),
        { publicKey, sign: (data) => signWithKey(key.key, data) },
      ]
    if (inAgent.length > 0 || !publicKey || !unlock || !USABLE_TYPE.test(keyTypeOf(publicKey))) return inAgent
    return [{ publicKey, sign: () => Promise.reject(new KeyLocked(unlock)) }]
  }
  const promptRank = (file: KeyFile): number => Number(!file.key && agentKeysFor(file).length === 0)
  const offersOf = (files: readonly KeyFile[]) =>
    files
      .toSorted((a, b) => promptRank(a) - promptRank(b))
      .flatMap((file) => identitiesOf(file).map((identity) => ({ identity, location: file.name })))
  const offers = [
    ...offersOf(configuredFiles),
    ...(identitiesOnly ? [] : agent.identities.map((identity) => ({ identity, location: 'the agent' }))),
    ...offersOf(defaultFiles),
  ]
  const blobOf = ({ publicKey, certificate }: Identity): Buffer => certificate?.blob ?? publicKey
  const distinct = offers
    .flatMap(({ identity, location }) => [
      ...certificates
        .filter((certificate) => certificate.key.equals(identity.publicKey) && isValid(certificate))
        .map((certificate) => ({ identity: { ...identity, certificate }, location })),
      { identity, location },
    ])
    .filter(
      ({ identity }, at, all) => all.findIndex((one) => blobOf(one.identity).equals(blobOf(identity))) === at,
    )
  const identities = distinct.map(({ identity }) => identity)
  const locations = [...new Set(distinct.map(({ location }) => location))]
  const keylessFiles = [...configuredFiles, ...defaultFiles].filter((file) => identitiesOf(file).length === 0)
  const missingFiles = keylessFiles.filter(({ problem }) => problem === undefined).map(({ name }) => name)
  const problems = [
    ...keylessFiles.flatMap(({ name, problem }) => (problem === undefined ? [] : `${name} ${problem}`)),
    ...certificateProblems,
    ...certificates.flatMap((certificate) =>
      isValid(certificate) ? [] : `a certificate ${whySshCertificateUnusable(certificate, new Date())}`,
    ),
    ...(agent.problem === undefined ? [] : [agent.problem]),
  ]
  const missingReasons = [
    ...problems,
    ...(missingFiles.length > 0 ? [`there is no ${missingFiles.join(', ')}`] : []),
  ]
  const outcome =
    locations.length > 0 ? `the server rejected the keys from ${locations.join(', ')}` : 'no key is left'
  const likelyKey = identities[0]?.certificate ? undefined : configuredFiles.find(({ key }) => key)?.key
  const forHost: LoginKeys = {
    identities,
    preferredKey: likelyKey,
    keySummary: [outcome, ...missingReasons].join('; '),
  }
  const unusable = keylessFiles.flatMap((file) =>
    configuredFiles.includes(file) && file.problem ? `${file.name} ${file.problem}` : [],
  )
  return { forHost, locations, missingReasons, unusable }
}
