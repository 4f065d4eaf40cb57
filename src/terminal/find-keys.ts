/**
 * Looks up what the inputs omit for a cluster in etcd-clusters.yml: SSH keys, host keys, jump hosts,
 * certificates and passwords. They come from the files of `init`, ~/.ssh and the SSH agent.
 */
import { basename, dirname, join } from 'node:path'
import { bareHost, type SshTarget, urlHostname } from '../cluster/member.js'
import { isHealthCheck, isOperationName, operationAndMode, OPERATIONS } from '../cluster/operations.js'
import { isPlainFile } from '../init/files.js'
import {
  DEFAULT_KEY_FILES,
  KEY_FILE_NAMES,
  type KeyRecord,
  keyRecordsDirectory,
} from '../init/key-records.js'
import type { KeyChoice } from '../init/types.js'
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
import { askPassphraseOf, makeIdentityFinder, type KeyFinderOptions, readFileIfExists } from './identities.js'
import {
  isKeyOf,
  type SavedFile,
  type SavedInput,
  findKeyRecords,
  savedPathsOf,
  readSaved,
} from './saved-keys.js'
import { SSH_CONFIG, withTilde } from './ssh-config.js'
import { findRoute, hostKeyLines, type Route, type Hop } from './ssh-route.js'

export interface FoundKeys {
  /** The inputs, completed with everything that was found. */
  readonly source: Source
  /** The SSH keys for each host; undefined if the run does not use SSH. */
  readonly keyring: Keyring | undefined
  /** A log line that lists what was found and where; empty if nothing was found. */
  readonly logLine: string
  /** Lists the paths that were searched for the CA key. Undefined unless the key is needed and missing. */
  readonly missingCaKeyHint: string | undefined
}

interface KeySearch extends Omit<KeyFinderOptions, 'passphrase'> {
  /** Reads an input without its default: empty unless the invocation or the cluster file sets it. */
  readonly readInput: ReadInput
  /** Also true for an input that is set to the empty string, which disables the search for it. */
  readonly isSet: (name: InputName) => boolean
  /** The files in which `init` has recorded where it saved the keys for these hosts. */
  readonly records: readonly KeyRecord[]
  /** The first member's address, which is the name of the default key directory. */
  readonly address: string
  /** The values that were found. */
  readonly values: Partial<Record<InputName, string>>
  /** Where each value was found or searched for, for error messages. */
  readonly fallbackFiles: Partial<Record<InputName, string>>
  readonly logLineParts: string[]
  readonly warnings: string[]
}

const newSearch = (fields: Omit<KeySearch, 'values' | 'fallbackFiles' | 'logLineParts'>): KeySearch => ({
  ...fields,
  values: {},
  fallbackFiles: {},
  logLineParts: [],
})

/**
 * Completes the inputs of a cluster in etcd-clusters.yml. May prompt for a passphrase. Throws Failure if
 * ~/.ssh/config cannot be applied, or if a file that `init` saved cannot be read.
 */
export const findKeys = async (
  source: Source,
  context: Omit<KeyFinderOptions, 'passphrase'>,
): Promise<FoundKeys> => {
  const isSet = (name: InputName): boolean =>
    source.setByInvocation.includes(name) || source.empty.includes(name) || name in source.clusterFileLines
  const readInput: ReadInput = (name) => (isSet(name) ? source.read(name) : '')
  const addresses = [
    ...parseList(readInput('hosts'), parseHostLine).values.map(({ address }) => address),
    ...parseList(readInput('endpoints'), parseEndpoint).values.map((url) => bareHost(urlHostname(url))),
  ]
  const { records, damaged } = findKeyRecords(addresses, readInput('ca-cert'), context.env)
  const warnings = damaged.map((path) => `${path} is not a note that init has written, and is ignored`)
  const address = addresses[0] ?? 'ADDRESS'
  const search = newSearch({ ...context, readInput, isSet, records, address, warnings })
  const { keyring } = await findLogins(search)
  const missingCaKeyHint = findCredentials(search, source)
  const read: ReadInput = (name) => search.values[name]?.trim() ?? source.read(name)
  secretTexts(read).forEach(context.maskSecret)
  return {
    source: {
      ...source,
      read,
      fallbackFiles: { ...source.fallbackFiles, ...search.fallbackFiles },
      warnings: [...source.warnings, ...warnings],
    },
    keyring,
    logLine: search.logLineParts.length > 0 ? `Using ${search.logLineParts.join('; ')}.` : '',
    missingCaKeyHint,
  }
}

/** Finds the login for `init`, as later commands will once `init` has recorded `key.file`. Throws Failure. */
export const findLoginForInit = async (
  read: ReadInput,
  key: KeyChoice,
  finder: Omit<KeyFinderOptions, 'passphrase'>,
) => {
  const files = key.file === undefined ? {} : { 'ssh-private-key': key.file }
  const records = [{ hosts: [], folder: keyRecordsDirectory(finder.env), files }]
  const isSet = (name: InputName): boolean => (name === 'ssh-private-key' ? key.isGiven : read(name) !== '')
  const search = newSearch({ ...finder, readInput: read, isSet, records, address: '', warnings: [] })
  return { ...(await findLogins(search)), texts: search.values, warnings: search.warnings }
}

const PEM_INPUTS = ['ca-cert', 'ca-key', 'client-cert', 'client-key'] as const

/**
 * Finds the CA, the client certificate and key, the passwords, and the key for backups. Reads the CA key only
 * if the operation signs certificates; `plan` only checks that its file exists. Returns a hint if the CA key
 * is missing.
 */
const findCredentials = (search: KeySearch, source: Source): string | undefined => {
  const { readInput, isSet, records, values, env } = search
  const standardPaths: string[] = []
  const useFile = (input: SavedInput, file: SavedFile | undefined): void => {
    if (file === undefined) return
    values[input] = file.text
    search.fallbackFiles[input] = withTilde(file.path, env)
    // A file name that the user chose does not show which input the file contains.
    if (basename(file.path) === KEY_FILE_NAMES[input]) standardPaths.push(file.path)
    else search.logLineParts.push(`${input} from ${withTilde(file.path, env)}`)
  }
  const candidates = (input: SavedInput) => (isSet(input) ? [] : readSaved(records, input))
  const valueOf = (input: InputName): string => values[input] ?? readInput(input)
  const caFiles = candidates('ca-cert')
  if (new Set(caFiles.map(({ text }) => text.trim())).size <= 1) useFile('ca-cert', caFiles[0])
  else {
    const paths = caFiles.map(({ path }) => withTilde(path, env)).join(', ')
    search.warnings.push(`init has left several CAs for these hosts, so none is used: ${paths}; set ca-cert`)
  }
  const lacksSigner = !isSet('ca-key') && readInput('ca-sign-command') === ''
  const wantsCaKey = lacksSigner && signsCertificates(source)
  if (wantsCaKey && valueOf('ca-cert') !== '')
    useFile(
      'ca-key',
      candidates('ca-key').find(({ text }) => isKeyOf(valueOf('ca-cert'), text)),
    )
  const [clientKeys, clientCerts] = [candidates('client-key'), candidates('client-cert')]
  const keyFor = (certificate: string) => clientKeys.find(({ text }) => isKeyOf(certificate, text))
  useFile(
    'client-cert',
    clientCerts.find(({ text }) => keyFor(text) ?? isKeyOf(text, readInput('client-key'))),
  )
  if (valueOf('client-cert') !== '') useFile('client-key', keyFor(valueOf('client-cert')))
  if (readInput('hosts') !== '') useFile('sudo-password', candidates('sudo-password')[0])
  if (readInput('etcd-user') !== '') useFile('etcd-password', candidates('etcd-password')[0])
  if (readInput('users') !== '') useFile('user-passwords', candidates('user-passwords')[0])
  if (readInput('restore-from') !== '') {
    // age tries each identity, so the keys of every `init` for these hosts are offered.
    const identities = candidates('snapshot-identity')
    useFile(
      'snapshot-identity',
      identities[0] && { ...identities[0], text: identities.map(({ text }) => text).join('\n') },
    )
  }
  for (const directory of new Set(standardPaths.map(dirname))) {
    const names = standardPaths.filter((path) => dirname(path) === directory).map((path) => basename(path))
    search.logLineParts.push(`${names.join(', ')} in ${withTilde(directory, env)}`)
  }
  const defaultRecord = { hosts: [], folder: join(keyRecordsDirectory(env), search.address), files: {} }
  const searchedPaths = (input: SavedInput): string =>
    savedPathsOf(records.length > 0 ? records : [defaultRecord], input)
      .map((path) => withTilde(path, env))
      .join(', ')
  for (const input of [...PEM_INPUTS, 'etcd-password', 'user-passwords'] as const)
    if (!isSet(input)) search.fallbackFiles[input] ??= `looked for in ${searchedPaths(input)}`
  const isKeyMissing =
    source.read('operation') === 'plan'
      ? lacksSigner && !savedPathsOf(records, 'ca-key').some(isPlainFile)
      : wantsCaKey && values['ca-key'] === undefined
  return isKeyMissing ? `the key of ca-cert is not in ${searchedPaths('ca-key')}` : undefined
}

/** A plan never issues certificates. */
const signsCertificates = ({ read, setByInvocation }: Source): boolean => {
  const subcommand = read('operation')
  if (!isOperationName(subcommand)) return false
  const { operation, mode } = operationAndMode(subcommand, read('restore-keys') !== '')
  const hasClients = isHealthCheck(operation) && setByInvocation.includes('client-certificates')
  return mode === 'do' && (OPERATIONS[operation].configuresMembers || hasClients)
}

/** Finds the route, the host keys and the SSH keys. There is no keyring if the run has no `hosts`. */
const findLogins = async (
  search: KeySearch,
): Promise<{ keyring: Keyring | undefined; hops: readonly Hop[] }> => {
  const { readInput, records, env } = search
  // `init` omits the default user from the cluster file, but the saved key still belongs to that user.
  const user = readInput('ssh-user') || (records[0]?.user === defaultOf('ssh-user') ? records[0].user : '')
  const route = await findRoute((name) => (name === 'ssh-user' ? user : readInput(name)), env)
  // The run has no hosts, or its inputs are malformed. A stub keyring then avoids a "missing key" error.
  if (route === undefined)
    return { keyring: readInput('hosts') === '' ? undefined : () => undefined, hops: [] }
  Object.assign(search.values, route.overrides)
  if (route.overrides['ssh-proxy-command'])
    search.fallbackFiles['ssh-proxy-command'] = `the ProxyCommand of ${SSH_CONFIG}`
  const keyring = await findSshKeys(search, route.hops)
  findHostKeys(search, route.hops)
  logRoute(search, route)
  return { keyring, hops: route.hops }
}

const logRoute = ({ logLineParts }: KeySearch, { hops, overrides }: Route): void => {
  const applied = [
    ...(overrides.hosts ? ['logins'] : []),
    ...(overrides['ssh-jump'] ? [`jump host ${overrides['ssh-jump'].replaceAll('\n', ', ')}`] : []),
    ...(overrides['ssh-proxy-command'] ? ['ProxyCommand'] : []),
  ]
  if (applied.length > 0) logLineParts.push(`${applied.join(' and ')} of ${SSH_CONFIG}`)
  const ignored = [...new Set(hops.flatMap((hop) => hop.ignored))]
  if (ignored.length > 0) logLineParts.push(`ignoring in ${SSH_CONFIG}: ${ignored.join(', ')}`)
}

/**
 * Finds the keys for each hop. A hop without keys is still tried, because it may need none. If
 * `ssh-private-key` is set, no key is searched for the hosts and jump hosts in the inputs. That includes an
 * empty value, which is usually an unset variable and must not select another key.
 */
const findSshKeys = async (search: KeySearch, hops: readonly Hop[]): Promise<Keyring> => {
  const { readInput, isSet, records, env } = search
  await askPassphraseOfKeyInput(search)
  const find = makeIdentityFinder({ ...search, passphrase: readInput('ssh-passphrase') })
  const savedPaths = savedPathsOf(records, 'ssh-private-key').filter(isPlainFile)
  const savedCertificates = savedPathsOf(records, 'ssh-certificate').filter(isPlainFile)
  const hopsToSearch = hops.filter(({ isJumpFromConfig }) => isJumpFromConfig || !isSet('ssh-private-key'))
  const recordedPaths = (target: SshTarget) =>
    records.flatMap((record) => record.identityFiles?.[formatTarget(target)] ?? [])
  const found = await Promise.all(
    hopsToSearch.map(
      ({ target, identityFiles, identitiesOnly, agentSocket, certificateFiles, isJumpFromConfig }) =>
        find({
          configuredFiles: [
            ...new Set(
              isJumpFromConfig ? identityFiles : [...savedPaths, ...identityFiles, ...recordedPaths(target)],
            ),
          ],
          defaultFiles: [
            ...(identityFiles.length > 0 ? [] : DEFAULT_KEY_FILES.map((path) => expandTilde(path, env))),
            ...(isJumpFromConfig ? savedPaths : []),
          ],
          agentSocket,
          identitiesOnly,
          certificate: cleanSshCertificate(readInput('ssh-certificate')),
          certificateFiles: [...savedCertificates, ...certificateFiles],
        }),
    ),
  )
  const locations = [...new Set(found.flatMap((one) => one.locations))]
  if (locations.length > 0) search.logLineParts.push(`SSH keys from ${locations.join(', ')}`)
  search.warnings.push(...new Set(found.flatMap(({ unusable }) => unusable)))
  const noSavedKey =
    savedPaths.length > 0
      ? []
      : [`init has left no key in ${withTilde(records[0]?.folder ?? keyRecordsDirectory(env), env)}`]
  const byLogin = new Map(hopsToSearch.map(({ target }, at) => [formatTarget(target), found[at]!]))
  return (target) => {
    const keys = byLogin.get(formatTarget(target))
    if (keys?.locations.length !== 0) return keys?.keysToOffer()
    const reasons = [...noSavedKey, ...keys.missingReasons].join('; ')
    return { identities: [], keySummary: `ssh-private-key is not set, and no key was found: ${reasons}` }
  }
}

const askPassphraseOfKeyInput = async ({ readInput, prompt, values }: KeySearch): Promise<void> => {
  const text = cleanPem(readInput('ssh-private-key'))
  if (prompt === undefined || text === '' || readInput('ssh-passphrase') !== '') return
  const check = checkPrivateKey(text)
  if (check.ok || check.kind !== 'needs-passphrase') return
  values['ssh-passphrase'] = (await askPassphraseOf(prompt, 'ssh-private-key', text))?.passphrase ?? ''
}

/**
 * Finds the host keys of each hop in the known_hosts files of `init` and of ssh. If `ssh-known-hosts` is set,
 * those files are searched only for the jump hosts that ~/.ssh/config adds.
 */
const findHostKeys = (search: KeySearch, hops: readonly Hop[]): void => {
  const { readInput, isSet, records, env } = search
  const given = cleanKnownHosts(readInput('ssh-known-hosts'))
  const [lines, searchedFiles, usedFiles] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const hop of hops) {
    const givenLines = hostKeyLines(hop, given, /* underAlias */ true)
    if (hop.alias !== hop.target.host) lines.add(givenLines)
    if (givenLines !== '' || (isSet('ssh-known-hosts') && !hop.isJumpFromConfig)) continue
    const savedPaths = savedPathsOf(records, 'ssh-known-hosts')
    for (const path of [...savedPaths, ...hop.knownHostsFiles]) {
      const text = isPlainFile(path) ? (readFileIfExists(path) ?? '') : ''
      const matching = hostKeyLines(hop, text, savedPaths.includes(path))
      if (text !== '' || !path.startsWith('/etc/')) searchedFiles.add(withTilde(path, env))
      if (matching !== '' && !lines.has(matching)) usedFiles.add(withTilde(path, env))
      for (const line of [matching, ...revocationsIn(text)]) lines.add(line)
    }
  }
  search.values['ssh-known-hosts'] = [given, ...lines].filter((text) => text !== '').join('\n')
  if (searchedFiles.size > 0 && !isSet('ssh-known-hosts'))
    search.fallbackFiles['ssh-known-hosts'] = `looked for in ${[...searchedFiles].join(', ')}`
  if (usedFiles.size > 0) search.logLineParts.push(`host keys of ${[...usedFiles].join(', ')}`)
}

/** The `@revoked` lines of one known_hosts file apply to the keys in all files. */
const revocationsIn = (text: string): readonly string[] =>
  text
    .split('\n')
    .filter((line) => line.trim().startsWith('@revoked') && parseKnownHosts(line).problems.length === 0)
