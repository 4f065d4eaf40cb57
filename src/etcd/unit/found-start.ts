/** Reads the command line, directories and URLs of an etcd that a search of a host has found. */

import { type EtcdStart, startsProxy } from '../../cluster/facts/etcds.js'
import { tlsFilePaths, parentOf } from '../../cluster/paths.js'
import { memoizeByObject, resolveSettings, type Settings, settingsInConfig } from '../settings/settings.js'
import { parseExecStart, parseUnit, splitWords } from './parse-unit.js'

const WRAPPERS = [
  'sh',
  'bash',
  'dash',
  'env',
  'nice',
  'ionice',
  'taskset',
  'numactl',
  'chrt',
  'timeout',
  'exec',
]
const CONTAINER_ENGINES = ['docker', 'podman', 'nerdctl', 'ctr', 'rkt']

/**
 * Extracts etcd's command line from that of a unit, also from inside a shell (as in CentOS's package) or a
 * container engine. Returns undefined if the unit starts no etcd. A directory named etcd does not count.
 */
export const etcdCommand = (argv: readonly string[]): readonly string[] | undefined => {
  const program = baseName(argv[0] ?? '')
  if (program === 'etcd') return argv
  const isContainer = CONTAINER_ENGINES.includes(program)
  if (!isContainer && !WRAPPERS.includes(program)) return undefined
  const words = argv.slice(1).flatMap((word) => word.replace(/["']/g, '').split(/\s+/))
  const at = words.findIndex((word, index) => {
    const name = isContainer ? withoutTag(word) : word
    const next = words[index + 1] ?? '-'
    return (
      /^(?!\/(?:var|etc)\/)(?:[\w.:@+/-]*\/)?etcd$/.test(name) &&
      (next.startsWith('-') || next.startsWith('$') || isContainer)
    )
  })
  if (at < 0) return undefined
  // Outside a script the words are already split, and may contain blanks and quotes.
  const indexInArgv = isContainer ? -1 : argv.indexOf(words[at]!)
  return indexInArgv < 0 ? words.slice(at) : argv.slice(indexInArgv)
}

const withoutTag = (image: string): string => {
  const last = image.lastIndexOf('/') + 1
  const mark = image.slice(last).search(/[:@]/)
  return mark < 0 ? image : image.slice(0, last + mark)
}

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The directories and URLs of an etcd, as its start settings give them. */
export interface EtcdLocations {
  /** Empty for etcd's default, which is below its working directory. */
  readonly dataDir: string
  /** Empty if the WAL is inside the data directory. */
  readonly walDir: string
  /** Advertised and listening peer URLs. Empty for etcd's defaults. */
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  /** The path of the config file, or empty if there is none. */
  readonly configFile: string
}

export const UNKNOWN_LOCATIONS: EtcdLocations = {
  dataDir: '',
  walDir: '',
  peerUrls: [],
  clientUrls: [],
  configFile: '',
}

/** Returns the settings of an etcd found on a host. Undefined if its unit starts no etcd member. */
export const startSettings = memoizeByObject((start: EtcdStart): Settings | undefined => {
  const { unitText, config, folder: workingDir } = start
  const command = unitText === undefined ? start.argv : etcdCommand(parseExecStart(unitText) ?? [])
  if (command === undefined) return undefined
  const values = new Map(Object.entries({ ...unitVariables(unitText ?? ''), ...start.variables }))
  const argv = command.flatMap((word) => expandVariables(word, values))
  if (startsProxy(argv)) return undefined
  const variables = [...values].map(([name, value]) => ({ name, value, source: name }))
  if (config !== undefined) {
    // The host has found the file, even if the command line shows it only through an unknown variable.
    const configArgv = [argv[0] ?? '', `--config-file=${config.path}`]
    return resolveSettings({
      argv: configArgv,
      workingDir,
      readConfig: () => settingsInConfig(config),
    })
  }
  // If no config file could be read, flags and variables are at least a hint.
  return resolveSettings({ argv, variables, workingDir, ignoresUnreadConfig: true })
})

/**
 * Expands the known variables in a word of a command line. A word that is only `$NAME` becomes as many words
 * as its value has (systemd.service(5), COMMAND LINES).
 */
const expandVariables = (word: string, values: ReadonlyMap<string, string>): readonly string[] => {
  const expanded = word.replace(
    /\$(?:\{(\w+)\}|(\w+))/g,
    (all, braced?: string, bare?: string) => values.get(braced ?? bare ?? '') ?? all,
  )
  return /^\$\w+$/.test(word) ? splitWords(expanded) : [expanded]
}

/** Returns a found etcd's directories, URLs and config file. Undefined if its unit starts no etcd. */
export const locationsOf = (start: EtcdStart): EtcdLocations | undefined => {
  const settings = startSettings(start)
  return settings && { ...locationsFromSettings(settings), configFile: start.config?.path ?? '' }
}

export const locationsFromSettings = (settings: Settings): EtcdLocations => {
  const urls = (...names: readonly string[]) => [...new Set(settings.urls(...names))]
  return {
    dataDir: settings.path('data-dir'),
    walDir: settings.path('wal-dir'),
    peerUrls: urls('initial-advertise-peer-urls', 'listen-peer-urls'),
    clientUrls: urls('advertise-client-urls', 'listen-client-urls'),
    configFile: settings.configFile?.path ?? '',
  }
}

const unitVariables = (unitText: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    parseUnit(unitText)
      .filter(({ section, key }) => section === 'Service' && key === 'Environment')
      .flatMap(({ value }) => splitWords(value))
      .map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]),
  )

/**
 * Derives the inputs `bin-dir`, `ca-dir`, `data-dir` and `wal-dir` from an etcd's settings. An input is
 * undefined if its path does not fit etcd-deploy's layout, and an unset `wal-dir` is empty. `hasOurTlsPaths`
 * tells whether all TLS files are named as etcd-deploy names them.
 */
export const directoryInputs = ({ program, value }: Settings) => {
  const binDir = /^(\/.+)\/etcd$/.exec(program)?.[1]
  const walDir = value('wal-dir') && /^(\/.+)\/wal\/?$/.exec(value('wal-dir'))?.[1]
  const caDir = parentOf(value('cert-file'))
  const expected = tlsFilePaths({ caDir })
  const hasOurTlsPaths = Object.entries({
    'cert-file': expected.serverCertificate,
    'key-file': expected.serverKey,
    'trusted-ca-file': expected.ca,
    'peer-cert-file': expected.peerCertificate,
    'peer-key-file': expected.peerKey,
    'peer-trusted-ca-file': expected.ca,
  }).every(([flag, file]) => value(flag) === file)
  const ifAbsolute = (dir: string) => (dir.startsWith('/') ? dir : undefined)
  return { binDir, caDir: ifAbsolute(caDir), dataDir: ifAbsolute(value('data-dir')), walDir, hasOurTlsPaths }
}

export const startsContainer = ({ unitText = '' }: EtcdStart): boolean =>
  CONTAINER_ENGINES.includes(baseName(parseExecStart(unitText)?.[0] ?? ''))
