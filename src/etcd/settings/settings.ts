/** A member's settings as etcd resolves them from its flags, its variables and its config file. */
import { localUrl, alternateBindAddress } from '../../cluster/addresses.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import { bareHost, isIpAddress, type Member, portOf } from '../../cluster/member.js'
import type { ConfigText, HostObserved } from '../../cluster/observed-host.js'
import { withoutTrailingSlashes } from '../../cluster/paths.js'
import { FLAG_CATALOGUE } from '../flags/catalogue.js'
import { valueAfterRepeat } from '../flags/repeated.js'
import { quoteArgument, quoteBinaryPath, parseExecStart } from '../unit/parse-unit.js'
import type { SettingsFormat } from './config-file.js'
import { flagsInConfig } from './config-keys.js'
import {
  flagForVariable,
  type Variable,
  nextStartVariables,
  processVariables,
  specifiersIn,
} from './environment.js'
import { QUOTA_FLAG, quotaFor } from './quota.js'

/** One setting, named like its flag without dashes. */
export interface Setting {
  readonly name: string
  /** Undefined for a default, and if it is unknown: it may be secret, or its config file was not read. */
  readonly value: string | undefined
  /** `expansion` is a flag that only the process shows, for example from `$DAEMON_ARGS`. */
  readonly from: 'flag' | 'expansion' | 'variable' | 'config file' | 'default'
  /** The flag, the file or the line that sets it, for messages; empty for a default. */
  readonly source: string
}

/** The settings of one start of etcd. They include functions, so they must not go into a plan or a report. */
export interface Settings {
  readonly program: string
  /** Every setting that is not left to its default. With a config file, only those in the file. */
  readonly all: readonly Setting[]
  /** Those of `all` whose value is known. */
  readonly knownFlags: readonly EtcdFlag[]
  /** The file that replaces flags and variables, if any. `source` also tells which variable names it. */
  readonly configFile:
    | { readonly path: string; readonly source: string; readonly isRead: boolean }
    | undefined
  readonly get: (name: string) => Setting
  /** Returns the value of a setting; empty for a default and if it is unknown. */
  readonly value: (name: string) => string
  /** Returns a value as a path without a trailing slash; absolute if the working directory is known. */
  readonly path: (name: string) => string
  /** Returns the URLs in settings that are lists of URLs. */
  readonly urls: (...names: readonly string[]) => readonly string[]
  /** Returns the ports of the HTTP and HTTPS URLs in a setting. */
  readonly ports: (name: string) => readonly number[]
  /** The path of the data directory, which is `NAME.etcd` by default (server/etcdmain/etcd.go). */
  readonly dataDir: string
  /** The quota of the database in bytes; Infinity if there is none. */
  readonly quota: number
}

/** What etcd is started with. */
export interface SettingSources {
  readonly argv: readonly string[]
  /** The flags, if they are known better than from `argv`. */
  readonly flags?: readonly Setting[]
  readonly variables?: readonly Variable[]
  /** Returns the settings in the config file at a path, or undefined if it was not read. */
  readonly readConfig?: (path: string) => readonly EtcdFlag[] | undefined
  /** Falls back to flags and variables if the config file was not read. */
  readonly ignoresUnreadConfig?: boolean
  /** The working directory, if it is known. */
  readonly workingDir?: string | undefined
}

/**
 * Resolves settings in the order of etcd 3.4 to 3.7 (server/etcdmain/config.go parse, pkg/flags/flag.go):
 * flag, non-empty variable, default. A config file replaces all flags and variables, unless it was not read
 * and `ignoresUnreadConfig` is set. etcd does not start with both a flag and its variable.
 */
export const resolveSettings = (sources: SettingSources): Settings => {
  const flags = mergeRepeated(sources.flags ?? flagSettings(sources.argv))
  const variables = (sources.variables ?? []).flatMap(variableSetting)
  const given = [...variables, ...flags]
  const configSetting = given.findLast(({ name, value }) => name === 'config-file' && value !== '')
  if (configSetting === undefined) return buildSettings(sources, given, undefined)
  const { value: path = 'its config file' } = configSetting
  const configSettings = sources
    .readConfig?.(path)
    ?.map((key): Setting => ({ ...key, from: 'config file', source: path }))
  return buildSettings(sources, configSettings ?? (sources.ignoresUnreadConfig ? given : []), {
    path: resolvePath(sources.workingDir, path),
    source: configSetting.from === 'variable' ? `${path} (${configSetting.source})` : path,
    isRead: configSettings !== undefined,
  })
}

/** If a name occurs twice in `given`, the last one takes precedence. */
const buildSettings = (
  { argv, workingDir }: SettingSources,
  given: readonly Setting[],
  configFile: Settings['configFile'],
): Settings => {
  const byName = new Map(given.map((setting) => [setting.name, setting]))
  const all = [...byName.values()]
  const unset = configFile
    ? ({ value: undefined, from: 'config file', source: configFile.path } as const)
    : ({ value: undefined, from: 'default', source: '' } as const)
  const value = (name: string): string => byName.get(name)?.value ?? ''
  const urls = (...names: readonly string[]): readonly string[] =>
    names.flatMap((name) => value(name).split(',')).flatMap((url) => url.trim() || [])
  return {
    program: argv[0] ?? '',
    all,
    knownFlags: all.flatMap(({ name, value }) => (value === undefined ? [] : { name, value })),
    configFile,
    get: (name) => byName.get(name) ?? { name, ...unset },
    value,
    path: (name) => resolvePath(workingDir, value(name)),
    urls,
    ports: (name) =>
      urls(name).flatMap((url) => (/^https?:/.test(url) && URL.canParse(url) ? portOf(url) : [])),
    dataDir: resolvePath(workingDir, value('data-dir') || `${value('name') || 'default'}.etcd`),
    quota: quotaFor(value(QUOTA_FLAG)),
  }
}

/**
 * Resolves a relative path against `directory`, if that is known. An absolute result has no trailing slash.
 * `..` is kept, because it may follow a symbolic link.
 */
const resolvePath = (directory: string | undefined, path: string): string => {
  if (path.startsWith('/')) return withoutTrailingSlashes(path) || '/'
  if (path === '' || directory === undefined) return path
  const parts = `${directory}/${path}`.split('/').filter((part) => part !== '' && part !== '.')
  return `/${parts.join('/')}`
}

const flagSettings = (argv: readonly string[]): readonly Setting[] =>
  execStart
    .read(argv, '')
    .map(({ name, value, source }) => ({ name: name.slice(2), value, from: 'flag', source }))

/** Returns the setting that a variable makes. etcd ignores one that is empty, or that belongs to no flag. */
const variableSetting = ({ name: variable, value, source }: Variable): readonly Setting[] => {
  const name = flagForVariable(variable) ?? ''
  const isFlag = (FLAG_CATALOGUE.has(name) && name !== 'version') || name.startsWith('experimental-')
  return isFlag && value !== '' ? [{ name, value, from: 'variable', source }] : []
}

/** Returns one flag for each name, with the value that etcd ends up with. */
export const mergeRepeated = (flags: readonly Setting[]): readonly Setting[] => {
  const merged = new Map<string, Setting>()
  for (const flag of flags) {
    const { name, value } = flag
    const before = merged.get(name)?.value
    const isKnown = before !== undefined && value !== undefined
    merged.set(name, isKnown ? { ...flag, value: valueAfterRepeat(before, { name, value }) } : flag)
  }
  return [...merged.values()]
}

/**
 * Returns the values of each flag in an argv, by its name with two dashes. Understands `--name=value`,
 * `--name value` and `--name`, which means `true`. A positional argument gets a key that `isPositional`
 * recognizes.
 */
export const parseFlags = (argv: readonly string[]): ReadonlyMap<string, readonly string[]> => {
  const pairs: (readonly [string, string])[] = []
  for (let at = 1; at < argv.length; at++) {
    const arg = argv[at] ?? ''
    const equals = arg.indexOf('=')
    const next = argv[at + 1]
    if (!arg.startsWith('-')) pairs.push([positionalKey(arg), ''])
    else if (equals > 0) pairs.push([normalizeDashes(arg.slice(0, equals)), arg.slice(equals + 1)])
    else if (next !== undefined && !/^-(?!\d)/.test(next)) {
      pairs.push([normalizeDashes(arg), next])
      at++
    } else pairs.push([normalizeDashes(arg), 'true'])
  }
  return groupValues(pairs)
}

/** Go's flag package accepts one dash as well as two. */
const normalizeDashes = (arg: string): string => `--${arg.replace(/^-+/, '')}`

export const groupValues = (
  pairs: readonly (readonly [name: string, value: string])[],
): ReadonlyMap<string, readonly string[]> => {
  const groups = new Map<string, string[]>()
  for (const [name, value] of pairs) {
    const group = groups.get(name)
    if (group === undefined) groups.set(name, [value])
    else group.push(value)
  }
  return groups
}

/** The key prefix for an argument that is neither a flag nor a value. Such an argument may be a secret. */
const POSITIONAL = 'word '

const positionalKey = (arg: string): string => `${POSITIONAL}${arg}`

export const isPositional = (name: string): boolean => name.startsWith(POSITIONAL)

interface ExecStart extends SettingsFormat<readonly string[]> {
  /** Renders a unit's ExecStart= for a binary, with each flag on its own line. */
  readonly render: (program: string, flags: readonly EtcdFlag[]) => string
}

/** The format of a command line, with the binary first. The source of a setting is the flag itself. */
export const execStart: ExecStart = {
  read: (argv) =>
    [...parseFlags(argv)].flatMap(([name, values]) =>
      isPositional(name) ? [] : values.map((value) => ({ name, value, source: name })),
    ),
  nameOf: (flag) => `--${flag}`,
  render: (program, flags) => {
    const args = flags.map(({ name, value }) => quoteArgument(`--${name}=${value}`))
    return `ExecStart=${[quoteBinaryPath(program), ...args].join(' \\\n  ')}`
  },
}

/** Wraps a function so that it computes its result only once for each object. The objects must not change. */
export const memoizeByObject = <Facts extends object, Result>(compute: (facts: Facts) => Result) => {
  const results = new WeakMap<Facts, Result>()
  return (facts: Facts): Result => {
    if (!results.has(facts)) results.set(facts, compute(facts))
    return results.get(facts) as Result
  }
}

export const settingsInConfig = memoizeByObject(({ lines }: ConfigText) => flagsInConfig(lines))

interface ConfigFacts extends Pick<HostObserved, 'environment' | 'adopted'> {
  /** The settings in the member's config file. They take the place of the files in `adopted`. */
  readonly config?: readonly EtcdFlag[] | undefined
}

interface ProcessFacts extends ConfigFacts {
  readonly process?: Pick<NonNullable<HostObserved['process']>, 'argv'> | undefined
}

type UnitFacts = ConfigFacts & Pick<HostObserved, 'service'>

/**
 * Returns the settings in a member's config file, unless `config` supplies them. A member that another tool
 * installed (`adopted`) reads either that tool's file, or etcd-deploy's changed copy of it (`override`).
 */
const configAt = (path: string, { config, adopted }: ConfigFacts): readonly EtcdFlag[] | undefined => {
  const file = adopted?.override.config?.path === path ? adopted.override.config : adopted?.config
  return config ?? (file && settingsInConfig(file))
}

/** Returns the settings of a member's process, or undefined if none runs. */
export const runningSettings = memoizeByObject(
  (host: ProcessFacts): Settings | undefined =>
    host.process &&
    resolveSettings({
      argv: host.process.argv,
      variables: (host.environment && processVariables(host.environment)) ?? [],
      readConfig: (path) => configAt(path, host),
    }),
)

/** Returns the settings of the unit on disk, or undefined if it starts nothing. */
export const unitSettings = memoizeByObject((host: UnitFacts): Settings | undefined => {
  const argv = host.service.unit && parseExecStart(host.service.unit.text, specifiersIn(host.environment))
  return (
    argv &&
    resolveSettings({
      argv,
      variables: host.environment ? nextStartVariables(host.environment) : [],
      readConfig: (path) => configAt(path, host),
    })
  )
})

/** Returns the settings that a host's service runs with, or would start with; undefined if it has none. */
export const serviceSettings = (host: ProcessFacts & UnitFacts): Settings | undefined =>
  runningSettings(host) ?? unitSettings(host)

/**
 * Returns the settings of a member's process whose values are known. `config` supplies the settings of its
 * config file, if the host's facts lack them. Undefined if no process runs, or if its config file was not
 * read.
 */
export const knownSettings = (
  host: ProcessFacts,
  config?: readonly EtcdFlag[],
): readonly EtcdFlag[] | undefined => {
  const settings = runningSettings(config ? { ...host, config } : host)
  return settings?.configFile?.isRead === false ? undefined : settings?.knownFlags
}

/** Returns the known settings of a host's running etcd, or else those that its unit would start it with. */
export const currentFlags = (host: HostObserved): readonly EtcdFlag[] =>
  knownSettings(host) ?? unitSettings(host)?.knownFlags ?? []

const WILDCARD_ADDRESSES = ['0.0.0.0', '::']

/**
 * Checks whether an etcd with these settings may listen at a peer or client URL. For a host name, only the
 * port must match. True if a URL is unreadable or the settings show no listen URLs, as with a config file
 * that was not read.
 */
export const listensAt = (settings: Settings, target: string, to: 'peer' | 'client' = 'peer'): boolean => {
  const urls = settings.urls(`listen-${to}-urls`).map(hostAndPort)
  const wanted = hostAndPort(target)
  if (urls.length === 0 || wanted === undefined) return true
  return urls.some(
    (url) =>
      url === undefined ||
      (url.port === wanted.port &&
        (url.host === wanted.host || WILDCARD_ADDRESSES.includes(url.host) || !isIpAddress(wanted.host))),
  )
}

/** Checks whether an etcd with these settings may listen at a member's peer URL, also through NAT. */
export const listensForPeersOf = (settings: Settings, member: Member): boolean =>
  listensAt(settings, localUrl(member, member.peerUrl))

/** Checks whether an etcd with these settings may serve at a member's peer URL and client URL. */
export const isAtAddressesOf = (settings: Settings, member: Member): boolean =>
  listensForPeersOf(settings, member) &&
  listensAt(settings, localUrl(member, member.clientUrl), 'client') &&
  // Behind NAT, the addresses that it binds do not show which one it has.
  (alternateBindAddress(member) === undefined ||
    settings.urls('advertise-client-urls').some((url) => hostAndPort(url)?.host === member.address))

/**
 * Returns the member with the address and URLs at which it responds now. They differ from `hosts` until it is
 * restarted with a new address or port. A member that does not run is returned unchanged.
 */
export const atCurrentAddress = (member: Member, host: ProcessFacts): Member =>
  atAddressIn(runningSettings(host), member)

/**
 * Returns the member with the address and URLs that these settings advertise or listen at. Unchanged without
 * settings, or if they listen at the member's own URLs.
 */
export const atAddressIn = (settings: Settings | undefined, member: Member): Member => {
  if (settings === undefined) return member
  if (isAtAddressesOf(settings, member)) return member
  const firstUrl = (...flags: readonly string[]): string | undefined =>
    settings.urls(...flags).find((url) => !WILDCARD_ADDRESSES.includes(hostAndPort(url)?.host ?? '0.0.0.0'))
  const clientUrl = firstUrl('advertise-client-urls', 'listen-client-urls') ?? member.clientUrl
  const peerUrl = firstUrl('initial-advertise-peer-urls', 'listen-peer-urls') ?? member.peerUrl
  return { ...member, address: hostAndPort(clientUrl)?.host ?? member.address, clientUrl, peerUrl }
}

const hostAndPort = (url: string): { readonly host: string; readonly port: number } | undefined => {
  if (!URL.canParse(url)) return undefined
  return { host: bareHost(new URL(url).hostname), port: portOf(url) }
}
