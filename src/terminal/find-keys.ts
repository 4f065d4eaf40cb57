/**
 * Finds on this machine what a cluster of etcd-clusters.yml needs and neither the run nor the file gives:
 * keys, host keys, and the way to the hosts.
 */
import { basename, dirname, join } from 'node:path'
import { bareHost, type SshTarget, urlHostname } from '../cluster/member.js'
import { isHealthCheck, isOperationName, operationAndMode, OPERATIONS } from '../cluster/operations.js'
import { KEY_FILE_NAMES, type KeyNote, keyNotesFolder } from '../init/key-notes.js'
import { parseList } from '../inputs/list.js'
import { parseHostLine } from '../inputs/parse-host.js'
import { parseEndpoint } from '../inputs/parse.js'
import { cleanPem } from '../inputs/secret-text.js'
import { secretTexts } from '../inputs/secrets.js'
import { type ReadInput, type Source } from '../inputs/source.js'
import { cleanKnownHosts, cleanSshCertificate } from '../inputs/ssh.js'
import { defaultOf, type InputName } from '../inputs/table.js'
import { expandTilde } from '../inputs/tilde.js'
import type { Keyring } from '../ssh/keyring.js'
import { formatTarget, parseKnownHosts } from '../ssh/known-hosts.js'
import { checkPrivateKey } from '../ssh/private-key.js'
import { askPassphraseOf, identityFinder, type KeyFinder, textIfThere } from './identities.js'
import {
  isKeyOf,
  isPlainFile,
  type KeptFile,
  type KeptInput,
  notesOfCluster,
  pathsOfKept,
  readKept,
} from './kept-keys.js'
import { DEFAULT_KEY_FILES, SSH_CONFIG, withTilde } from './ssh-config.js'
import { findRoute, hostKeyLines, type Route, type Stop } from './ssh-route.js'

export interface FoundKeys {
  /** The inputs with all that was found. */
  readonly source: Source
  /** The SSH keys for each host; undefined if the run logs in nowhere. */
  readonly keyring: Keyring | undefined
  /** One line on what was found where; empty if nothing was. */
  readonly line: string
  /** A clause on where the CA's key was looked for in vain; undefined if it was not. */
  readonly caKeyLack: string | undefined
}

interface Search extends Omit<KeyFinder, 'passphrase'> {
  /** Reads an input as the run or the file sets it. Empty if neither does. */
  readonly said: ReadInput
  /** True also for an input that is set to nothing, which is then not looked for. */
  readonly isSaid: (name: InputName) => boolean
  readonly notes: readonly KeyNote[]
  /** The first member's address, which names the usual folder of keys. */
  readonly address: string
  readonly texts: Partial<Record<InputName, string>>
  readonly from: Partial<Record<InputName, string>>
  /** The parts of the line. */
  readonly sources: string[]
  readonly warnings: string[]
}

const newSearch = (known: Omit<Search, 'texts' | 'from' | 'sources'>): Search => ({
  ...known,
  texts: {},
  from: {},
  sources: [],
})

/**
 * Completes the inputs of a cluster from the file. May ask for a passphrase. Throws Failure if ~/.ssh/config
 * cannot be followed, or a file that `init` has left cannot be read.
 */
export const findKeys = async (source: Source, around: Omit<KeyFinder, 'passphrase'>): Promise<FoundKeys> => {
  const isSaid = (name: InputName): boolean => source.given.includes(name) || name in source.origins
  const said: ReadInput = (name) => (isSaid(name) ? source.read(name) : '')
  const addresses = [
    ...parseList(said('hosts'), parseHostLine).values.map(({ address }) => address),
    ...parseList(said('endpoints'), parseEndpoint).values.map((url) => bareHost(urlHostname(url))),
  ]
  const { notes, damaged } = notesOfCluster(addresses, said('ca-cert'), around.env)
  const warnings = damaged.map((path) => `${path} is not a note that init has written, and is ignored`)
  const search = newSearch({ ...around, said, isSaid, notes, address: addresses[0] ?? 'ADDRESS', warnings })
  const { keyring } = await findLogins(search)
  const caKeyLack = findCertificates(search, source)
  const read: ReadInput = (name) => search.texts[name]?.trim() ?? source.read(name)
  secretTexts(read).forEach(around.keepSecret)
  return {
    source: {
      ...source,
      read,
      from: { ...source.from, ...search.from },
      warnings: [...source.warnings, ...warnings],
    },
    keyring,
    line: search.sources.length > 0 ? `Using ${search.sources.join('; ')}.` : '',
    caKeyLack,
  }
}

/** Finds the login for `init`, as later commands will once `init` has recorded `keyFile`. Throws Failure. */
export const findLoginForInit = async (
  read: ReadInput,
  keyFile: string | undefined,
  finder: Omit<KeyFinder, 'passphrase'>,
) => {
  const files = keyFile === undefined ? {} : { 'ssh-private-key': keyFile }
  const notes = [{ hosts: [], folder: keyNotesFolder(finder.env), files }]
  const isSaid = (name: InputName): boolean => read(name) !== ''
  const search = newSearch({ ...finder, said: read, isSaid, notes, address: '', warnings: [] })
  return { ...(await findLogins(search)), texts: search.texts, warnings: search.warnings }
}

/**
 * Finds the CA, the client's pair and the passwords. The CA's key is read only if the operation signs.
 * Returns where that key was looked for, if in vain. `plan` checks only whether its file exists.
 */
const findCertificates = (search: Search, source: Source): string | undefined => {
  const { said, isSaid, notes, texts, env } = search
  const taken: string[] = []
  const take = (input: KeptInput, file: KeptFile | undefined): void => {
    if (file === undefined) return
    texts[input] = file.text
    search.from[input] = withTilde(file.path, env)
    // A file with a name of the user's choice does not show what it contains.
    if (basename(file.path) === KEY_FILE_NAMES[input]) taken.push(file.path)
    else search.sources.push(`${input} from ${withTilde(file.path, env)}`)
  }
  const candidates = (input: KeptInput) => (isSaid(input) ? [] : readKept(notes, input))
  const known = (input: InputName): string => texts[input] ?? said(input)
  const authorities = candidates('ca-cert')
  if (new Set(authorities.map(({ text }) => text.trim())).size <= 1) take('ca-cert', authorities[0])
  else {
    const paths = authorities.map(({ path }) => withTilde(path, env)).join(', ')
    search.warnings.push(`init has left several CAs for these hosts, so none is used: ${paths}; set ca-cert`)
  }
  const lacksSigner = !isSaid('ca-key') && said('ca-sign-command') === ''
  const wantsCaKey = lacksSigner && signsCertificates(source)
  if (wantsCaKey && known('ca-cert') !== '')
    take(
      'ca-key',
      candidates('ca-key').find(({ text }) => isKeyOf(known('ca-cert'), text)),
    )
  const [clientKeys, clientCerts] = [candidates('client-key'), candidates('client-cert')]
  const keyFor = (certificate: string) => clientKeys.find(({ text }) => isKeyOf(certificate, text))
  take(
    'client-cert',
    clientCerts.find(({ text }) => keyFor(text) ?? isKeyOf(text, said('client-key'))),
  )
  if (known('client-cert') !== '') take('client-key', keyFor(known('client-cert')))
  if (said('hosts') !== '') take('sudo-password', candidates('sudo-password')[0])
  if (said('etcd-user') !== '') take('etcd-password', candidates('etcd-password')[0])
  if (said('users') !== '') take('user-passwords', candidates('user-passwords')[0])
  for (const folder of new Set(taken.map(dirname))) {
    const names = taken.filter((path) => dirname(path) === folder).map((path) => basename(path))
    search.sources.push(`${names.join(', ')} in ${withTilde(folder, env)}`)
  }
  const usual = { hosts: [], folder: join(keyNotesFolder(env), search.address), files: {} }
  const lookedIn = (input: KeptInput): string =>
    pathsOfKept(notes.length > 0 ? notes : [usual], input)
      .map((path) => withTilde(path, env))
      .join(', ')
  for (const input of [
    'ca-cert',
    'ca-key',
    'client-cert',
    'client-key',
    'etcd-password',
    'user-passwords',
  ] as const)
    if (!isSaid(input)) search.from[input] ??= `looked for in ${lookedIn(input)}`
  const isKeyMissing =
    source.read('operation') === 'plan'
      ? lacksSigner && !pathsOfKept(notes, 'ca-key').some(isPlainFile)
      : wantsCaKey && texts['ca-key'] === undefined
  return isKeyMissing ? `the key of ca-cert is not in ${lookedIn('ca-key')}` : undefined
}

/** A plan never issues certificates. */
const signsCertificates = ({ read, given }: Source): boolean => {
  const word = read('operation')
  if (!isOperationName(word)) return false
  const { operation, mode } = operationAndMode(word, read('restore-keys') !== '')
  const hasClients = isHealthCheck(operation) && given.includes('client-certificates')
  return mode === 'do' && (OPERATIONS[operation].configuresMembers || hasClients)
}

/** Finds the route, the host keys and the SSH keys. There is no keyring if the run has no `hosts`. */
const findLogins = async (
  search: Search,
): Promise<{ keyring: Keyring | undefined; stops: readonly Stop[] }> => {
  const { said, notes, env } = search
  // init writes no user into the file if it is the default. It is still the one that its key is for.
  const user = said('ssh-user') || (notes[0]?.user === defaultOf('ssh-user') ? notes[0].user : '')
  const route = await findRoute((name) => (name === 'ssh-user' ? user : said(name)), env)
  // The inputs are refused then, and a key that was not looked for is not among their problems.
  if (route === undefined) return { keyring: said('hosts') === '' ? undefined : () => undefined, stops: [] }
  Object.assign(search.texts, route.texts)
  if (route.texts['ssh-proxy-command']) search.from['ssh-proxy-command'] = `the ProxyCommand of ${SSH_CONFIG}`
  const keyring = await findSshKeys(search, route.stops)
  findHostKeys(search, route.stops)
  tellRoute(search, route)
  return { keyring, stops: route.stops }
}

const tellRoute = ({ sources }: Search, { stops, texts }: Route): void => {
  const changed = [
    ...(texts.hosts ? ['logins'] : []),
    ...(texts['ssh-jump'] ? [`jump host ${texts['ssh-jump'].replaceAll('\n', ', ')}`] : []),
    ...(texts['ssh-proxy-command'] ? ['ProxyCommand'] : []),
  ]
  if (changed.length > 0) sources.push(`${changed.join(' and ')} of ${SSH_CONFIG}`)
  const ignored = [...new Set(stops.flatMap((stop) => stop.ignored))]
  if (ignored.length > 0) sources.push(`ignoring in ${SSH_CONFIG}: ${ignored.join(', ')}`)
}

/**
 * Finds the keys for each stop. A stop without any is still tried, because it may need none. A given
 * `ssh-private-key` is the only one for every stop that the inputs name.
 */
const findSshKeys = async (search: Search, stops: readonly Stop[]): Promise<Keyring> => {
  const { said, notes, env } = search
  await askForGivenKey(search)
  const find = identityFinder({ ...search, passphrase: said('ssh-passphrase') })
  const kept = pathsOfKept(notes, 'ssh-private-key').filter(isPlainFile)
  const certificates = [
    cleanSshCertificate(said('ssh-certificate')),
    ...readKept(notes, 'ssh-certificate').map(({ text }) => text),
  ]
  const open = stops.filter(({ isOwnJump }) => isOwnJump || said('ssh-private-key') === '')
  const noted = (target: SshTarget) =>
    notes.flatMap((note) => note.identityFiles?.[formatTarget(target)] ?? [])
  const found = await Promise.all(
    open.map(({ target, identityFiles, identitiesOnly, agentSocket, certificateFiles, isOwnJump }) =>
      find({
        named: [...new Set(isOwnJump ? identityFiles : [...kept, ...identityFiles, ...noted(target)])],
        usual: [
          ...(identityFiles.length > 0 ? [] : DEFAULT_KEY_FILES.map((path) => expandTilde(path, env))),
          ...(isOwnJump ? kept : []),
        ],
        agentSocket,
        filesOnly: identitiesOnly,
        certificates: [...certificates, ...certificateFiles.map((path) => textIfThere(path) ?? '')],
      }),
    ),
  )
  const places = [...new Set(found.flatMap((one) => one.places))]
  if (places.length > 0) search.sources.push(`SSH keys from ${places.join(', ')}`)
  search.warnings.push(...new Set(found.flatMap(({ unusable }) => unusable)))
  const ofInit =
    kept.length > 0
      ? []
      : [`init has left no key in ${withTilde(notes[0]?.folder ?? keyNotesFolder(env), env)}`]
  const byLogin = new Map(open.map(({ target }, at) => [formatTarget(target), found[at]!]))
  return (target) => {
    const keys = byLogin.get(formatTarget(target))
    if (keys?.places.length !== 0) return keys?.current()
    const lacks = [...ofInit, ...keys.lacks].join('; ')
    return { identities: [], account: `ssh-private-key is not set, and no key was found: ${lacks}` }
  }
}

const askForGivenKey = async ({ said, prompt, texts }: Search): Promise<void> => {
  const text = cleanPem(said('ssh-private-key'))
  if (prompt === undefined || text === '' || said('ssh-passphrase') !== '') return
  const check = checkPrivateKey(text)
  if (check.ok || check.kind !== 'needs-passphrase') return
  texts['ssh-passphrase'] = (await askPassphraseOf(prompt, 'ssh-private-key', text))?.passphrase ?? ''
}

/**
 * Finds the host keys of each stop, in the files of `init` and of ssh. A given `ssh-known-hosts` is the only
 * source for every stop that the inputs name, also if ~/.ssh/config has another `HostName` for it.
 */
const findHostKeys = (search: Search, stops: readonly Stop[]): void => {
  const { said, isSaid, notes, env } = search
  const given = cleanKnownHosts(said('ssh-known-hosts'))
  const [lines, looked, used] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const stop of stops) {
    const listed = hostKeyLines(stop, given, true)
    if (stop.alias !== stop.target.host) lines.add(listed)
    if (listed !== '' || (isSaid('ssh-known-hosts') && !stop.isOwnJump)) continue
    const ofInit = pathsOfKept(notes, 'ssh-known-hosts')
    for (const path of [...ofInit, ...stop.knownHostsFiles]) {
      const text = isPlainFile(path) ? (textIfThere(path) ?? '') : ''
      const own = hostKeyLines(stop, text, ofInit.includes(path))
      if (text !== '' || !path.startsWith('/etc/')) looked.add(withTilde(path, env))
      if (own !== '' && !lines.has(own)) used.add(withTilde(path, env))
      for (const line of [own, ...revocationsIn(text)]) lines.add(line)
    }
  }
  search.texts['ssh-known-hosts'] = [given, ...lines].filter((text) => text !== '').join('\n')
  if (looked.size > 0 && !isSaid('ssh-known-hosts'))
    search.from['ssh-known-hosts'] = `looked for in ${[...looked].join(', ')}`
  if (used.size > 0) search.sources.push(`host keys of ${[...used].join(', ')}`)
}

/** The `@revoked` lines of one known_hosts file count against the keys of all files. */
const revocationsIn = (text: string): readonly string[] =>
  text
    .split('\n')
    .filter((line) => line.trim().startsWith('@revoked') && parseKnownHosts(line).problems.length === 0)
