/** The SSH keys of this machine: in files and in the agent. An encrypted one is unlocked when needed. */
import { shell } from '../advised-command.js'
import { memoize } from '../cluster/memoize.js'
import { Failure, errorSentence } from '../failure.js'
import { readTextFile } from '../inputs/source.js'
import { agentIdentities, signByAgent, signWithKey } from '../ssh/agent.js'
import { type HostIdentities, type Identity, KeyLocked } from '../ssh/keyring.js'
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
export const textIfThere = (path: string): string | undefined => {
  try {
    return readTextFile(path)
  } catch (error) {
    const { code = errorSentence(error) } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined
    throw new Failure({ what: `cannot read ${path}`, why: code })
  }
}

const TRIES = 3

/** Asks for a key's passphrase until it fits. Undefined after an empty answer, or three wrong ones. */
export const askPassphraseOf = async (prompt: Prompt, name: string, text: string) => {
  for (let tries = 0; tries < TRIES; tries++) {
    const passphrase = await prompt(`${tries > 0 ? 'That was wrong. ' : ''}Passphrase of ${name}: `, 'secret')
    if (passphrase === '') break
    const check = checkPrivateKey(text, passphrase)
    if (check.ok) return { passphrase, key: check.key }
  }
  return undefined
}

/** A file with a key, as far as it could be read. */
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

/** The types that can be signed with. ssh2 has no hardware tokens. */
const USABLE_TYPE = /^(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d{3})$/

const OPENSSH_MAGIC = 'openssh-key-v1\0'

/** Returns the public key of a `.pub` file, or that which OpenSSH's format has in clear (PROTOCOL.key). */
const publicKeyIn = (text = ''): Buffer | undefined => {
  const [type, encoded = ''] = text.trim().split(' ')
  const listed = Buffer.from(encoded, 'base64')
  if (type !== '' && keyTypeOf(listed) === type) return listed
  const bytes = Buffer.from(text.split('-----')[2] ?? '', 'base64')
  if (bytes.toString('latin1', 0, OPENSSH_MAGIC.length) !== OPENSSH_MAGIC) return undefined
  try {
    const fields = fieldReader(bytes.subarray(OPENSSH_MAGIC.length))
    // The cipher, the function that derives its key, that function's options, and the number of keys.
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

/** Where the keys for one login are looked for. Paths are absolute. */
export interface KeyPlaces {
  /** The files that `init` or ~/.ssh/config name for this host, the likeliest first. */
  readonly named: readonly string[]
  /** ssh's default files. */
  readonly usual: readonly string[]
  readonly agentSocket: string | undefined
  /** True if the agent only signs for the keys of these files. */
  readonly filesOnly: boolean
  /** The texts of certificates, besides those next to the keys. */
  readonly certificates: readonly string[]
}

/** The keys that were found for one login. */
export interface FoundIdentities {
  /** Returns what is offered now. That changes when a key is unlocked or given up. */
  readonly current: () => HostIdentities
  /** The places that have a key, as messages show them. */
  readonly places: readonly string[]
  /** A clause for each place that has none. */
  readonly lacks: readonly string[]
  /** A sentence for each named file that is there, but gives no key. */
  readonly unusable: readonly string[]
}

export interface KeyFinder {
  readonly env: NodeJS.ProcessEnv
  readonly prompt: Prompt | undefined
  /** The input `ssh-passphrase`, which is tried before anybody is asked. */
  readonly passphrase: string
  readonly keepSecret: (secret: string) => void
}

/** Returns a function that finds the keys for a login. Each file and agent is read, and asked about, once. */
export const identityFinder = (finder: KeyFinder): ((places: KeyPlaces) => Promise<FoundIdentities>) => {
  let lastQuestion = Promise.resolve()
  const inTurn = (ask: () => Promise<void>): Promise<void> => (lastQuestion = lastQuestion.then(ask))
  const fileAt = memoize((path: string) => readKeyFile(path, finder, inTurn))
  const agentAt = memoize(readAgent)
  return async (places) => {
    const agent = await agentAt(places.agentSocket)
    const [named, usual] = [places.named.map(fileAt), places.usual.map(fileAt)]
    // An encrypted PEM file hides its public key too, so no host can be asked whether it is needed.
    const hasOthers = agent.identities.length > 0 || [...named, ...usual].some(({ publicKey }) => publicKey)
    for (const file of hasOthers ? named : [...named, ...usual]) if (!file.publicKey) await file.unlock?.()
    const certificates = [
      ...places.certificates,
      ...[...named, ...usual].map(({ path }) => textIfThere(`${path}-cert.pub`) ?? ''),
    ].flatMap((text) => readSshCertificate(text) ?? [])
    const offer = () => arrangeKeys({ named, usual, agent, certificates, filesOnly: places.filesOnly })
    return { ...offer(), current: () => offer().forHost }
  }
}

/** Reads a key file. `inTurn` keeps two questions from being asked at once. */
const readKeyFile = (
  path: string,
  { env, prompt, passphrase, keepSecret }: KeyFinder,
  inTurn: (ask: () => Promise<void>) => Promise<void>,
): KeyFile => {
  const file: KeyFile = { path, name: withTilde(path, env) }
  let text: string | undefined
  try {
    text = textIfThere(path)
    file.publicKey = publicKeyIn(text) ?? publicKeyIn(textIfThere(`${path}.pub`))
  } catch (error) {
    return { ...file, problem: `cannot be read (${(error as Failure).facts.why})` }
  }
  if (text === undefined) return file
  const plain = checkPrivateKey(text)
  const isEncrypted = !plain.ok && plain.kind === 'needs-passphrase'
  const check = isEncrypted && passphrase !== '' ? checkPrivateKey(text, passphrase) : plain
  if (check.ok) return { ...file, key: check.key, publicKey: check.key.key.getPublicSSH() }
  if (!isEncrypted) return { ...file, problem: `cannot be used (${check.problem})` }
  file.problem = `is encrypted, and needs its passphrase or "${shell`ssh-add ${path}`}"`
  if (prompt === undefined) return file
  const encrypted = text
  let asking: Promise<void> | undefined
  file.unlock = () =>
    (asking ??= inTurn(async () => {
      const opened = await askPassphraseOf(prompt, file.name, encrypted)
      file.unlock = undefined
      if (opened === undefined) return
      keepSecret(opened.passphrase)
      file.key = opened.key
      file.publicKey = opened.key.key.getPublicSSH()
    }))
  return file
}

interface KeysAtHand {
  readonly named: readonly KeyFile[]
  readonly usual: readonly KeyFile[]
  readonly agent: AgentKeys
  readonly certificates: readonly SshCertificate[]
  readonly filesOnly: boolean
}

/**
 * Puts the keys for a login in order: the named files, the agent, the default files. Among files, those that
 * need no question come first. Each key is offered once, after its certificates.
 */
const arrangeKeys = ({ named, usual, agent, certificates, filesOnly }: KeysAtHand) => {
  const heldFor = ({ publicKey }: KeyFile) =>
    agent.identities.filter((held) => publicKey?.equals(held.publicKey))
  const identitiesOf = (file: KeyFile): readonly Identity[] => {
    const { publicKey, key, unlock } = file
    const held = heldFor(file)
    if (publicKey && key)
      return [
        ...held.filter(({ certificate }) => certificate),
        { publicKey, sign: (data) => signWithKey(key.key, data) },
      ]
    if (held.length > 0 || !publicKey || !unlock || !USABLE_TYPE.test(keyTypeOf(publicKey))) return held
    return [{ publicKey, sign: () => Promise.reject(new KeyLocked(unlock)) }]
  }
  const needsQuestion = (file: KeyFile): number => Number(!file.key && heldFor(file).length === 0)
  const offersOf = (files: readonly KeyFile[]) =>
    files
      .toSorted((a, b) => needsQuestion(a) - needsQuestion(b))
      .flatMap((file) => identitiesOf(file).map((identity) => ({ identity, place: file.name })))
  const offers = [
    ...offersOf(named),
    ...(filesOnly ? [] : agent.identities.map((identity) => ({ identity, place: 'the agent' }))),
    ...offersOf(usual),
  ]
  const blobOf = ({ publicKey, certificate }: Identity): Buffer => certificate?.blob ?? publicKey
  const distinct = offers
    .flatMap(({ identity, place }) => [
      ...certificates
        .filter((certificate) => certificate.key.equals(identity.publicKey) && isValid(certificate))
        .map((certificate) => ({ identity: { ...identity, certificate }, place })),
      { identity, place },
    ])
    .filter(
      ({ identity }, at, all) => all.findIndex((one) => blobOf(one.identity).equals(blobOf(identity))) === at,
    )
  const identities = distinct.map(({ identity }) => identity)
  const places = [...new Set(distinct.map(({ place }) => place))]
  const unused = [...named, ...usual].filter((file) => identitiesOf(file).length === 0)
  const missing = unused.filter(({ problem }) => problem === undefined).map(({ name }) => name)
  const problems = [
    ...unused.flatMap(({ name, problem }) => (problem === undefined ? [] : `${name} ${problem}`)),
    ...certificates.flatMap((certificate) =>
      isValid(certificate) ? [] : `a certificate ${whySshCertificateUnusable(certificate, new Date())}`,
    ),
    ...(agent.problem === undefined ? [] : [agent.problem]),
  ]
  const lacks = [...problems, ...(missing.length > 0 ? [`there is no ${missing.join(', ')}`] : [])]
  const tried =
    places.length > 0 ? `the server rejected the keys from ${places.join(', ')}` : 'no key is left'
  const likely = identities[0]?.certificate ? undefined : named.find(({ key }) => key)?.key
  const forHost: HostIdentities = { identities, likely, account: [tried, ...lacks].join('; ') }
  const unusable = unused.flatMap((file) =>
    named.includes(file) && file.problem ? `${file.name} ${file.problem}` : [],
  )
  return { forHost, places, lacks, unusable }
}
