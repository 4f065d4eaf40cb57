import type { EtcdFlag } from '../cluster/desired.js'
import { bareHost, isAddress, type Member } from '../cluster/member.js'
import type { ConfigText, HostObserved } from '../cluster/observed-host.js'
import type { SettingsFormat, GivenSetting } from './config-file.js'
import { flagsInConfig } from './config-keys.js'
import {
  flagForVariable,
  variableForFlag,
  type Variable,
  givenVariables,
  processVariables,
} from './environment.js'
import { quoteArgument, quoteProgram, parseExecStart } from './parse-unit.js'
import { valueAfter } from './repeated-flags.js'

/** Returns the values of each flag in an argv. Understands `--name=value`, `--name value` and `--name`. */
export const flagsIn = (argv: readonly string[]): ReadonlyMap<string, readonly string[]> => {
  const pairs: (readonly [string, string])[] = []
  for (let at = 1; at < argv.length; at++) {
    const word = argv[at] ?? ''
    const equals = word.indexOf('=')
    const next = argv[at + 1]
    if (!word.startsWith('-')) pairs.push([strayWord(word), ''])
    else if (equals > 0) pairs.push([normalizeDashes(word.slice(0, equals)), word.slice(equals + 1)])
    else if (next !== undefined && !next.startsWith('-')) {
      pairs.push([normalizeDashes(word), next])
      at++
    } else pairs.push([normalizeDashes(word), 'true'])
  }
  return groupValues(pairs)
}

/** Returns a flag's name with two dashes. Go's flag package accepts one as well. */
const normalizeDashes = (word: string): string => `--${word.replace(/^-+/, '')}`

/** Groups values by name, keeping their order. */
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

/** The prefix that marks a word of a command line that is neither a flag nor a value. It may be a secret. */
const STRAY = 'word '

/** Returns the key under which `flagsIn` lists a word that is neither a flag nor a value. */
const strayWord = (word: string): string => `${STRAY}${word}`

/** Checks whether a key from `flagsIn` stands for a word that is neither a flag nor a value. */
export const isStray = (name: string): boolean => name.startsWith(STRAY)

interface ExecStart extends SettingsFormat<readonly string[]> {
  /** Renders a unit's ExecStart= for a program, with each flag on its own line. */
  readonly render: (program: string, flags: readonly EtcdFlag[]) => string
}

/** The format of a command line, with the program first. The source of a setting is the flag itself. */
export const execStart: ExecStart = {
  read: (argv) =>
    [...flagsIn(argv)].flatMap(([name, values]) =>
      isStray(name) ? [] : values.map((value) => ({ name, value, source: name })),
    ),
  nameOf: (flag) => `--${flag}`,
  render: (program, flags) => {
    const words = flags.map(({ name, value }) => quoteArgument(`--${name}=${value}`))
    return `ExecStart=${[quoteProgram(program), ...words].join(' \\\n  ')}`
  },
}

/** The command line and environment that etcd runs with, or will run with. */
export interface Sources {
  readonly argv: readonly string[]
  readonly variables: readonly Variable[]
  /** The settings in its config file, which is read only for an adopted member. */
  readonly config?: readonly EtcdFlag[]
}

/** A setting as etcd resolves it. `value` is undefined for a default, an unread file or a possible secret. */
export interface Setting {
  readonly value: string | undefined
  readonly from: 'config file' | 'flag' | 'variable' | 'default'
  /** Path of the config file, the flag, or where the variable is set; empty for the default. */
  readonly source: string
}

/** Returns etcd's config file as a source of settings, if it has one. etcd then reads no other source. */
export const configFileOf = ({ argv, variables }: Sources): Setting | undefined => {
  const flag = lastSetting(argvSettings(argv), execStart.nameOf(CONFIG_FILE))
  if (flag?.value) return { value: undefined, from: 'config file', source: flag.value }
  const variable = lastSetting(variables, variableForFlag(CONFIG_FILE))
  if (!variable?.value) return undefined
  return { value: undefined, from: 'config file', source: `${variable.value} (${variable.source})` }
}

const CONFIG_FILE = 'config-file'

/**
 * Resolves a setting, named like its flag without dashes, as etcd 3.4 to 3.7 do (server/etcdmain/config.go
 * parse, pkg/flags/flag.go). If there is a config file, only that counts. Otherwise the order is the flag, a
 * variable that is not empty, and the default. etcd does not start if both a flag and its variable are set.
 */
export const effectiveSetting = (name: string, sources: Sources): Setting => {
  const file = configFileOf(sources)
  if (file === undefined) return settingIgnoringConfigFile(name, sources)
  return { ...file, value: sources.config?.findLast((flag) => flag.name === name)?.value }
}

/** Resolves a setting only from flags and variables. An etcd with a config file does not use this value. */
export const settingIgnoringConfigFile = (name: string, sources: Sources): Setting => {
  const source = execStart.nameOf(name)
  const values = argvSettings(sources.argv).flatMap((given) =>
    given.name === source ? (given.value ?? '') : [],
  )
  if (values.length > 0)
    return {
      value: values.reduce((before, value) => valueAfter(before, { name, value })),
      from: 'flag',
      source,
    }
  const variable = lastSetting(sources.variables, variableForFlag(name))
  return variable !== undefined && variable.value !== ''
    ? { value: variable.value, from: 'variable', source: variable.source }
    : { value: undefined, from: 'default', source: '' }
}

/** Returns every setting that etcd uses and whose value is known, named like its flag. */
export const effectiveSettings = (sources: Sources): readonly EtcdFlag[] => {
  const names = [
    ...argvSettings(sources.argv).map(({ name }) => name.slice(2)),
    ...sources.variables.flatMap(({ name }) => flagForVariable(name) ?? []),
    ...(sources.config ?? []).map(({ name }) => name),
  ]
  return [...new Set(names)].flatMap((name) => {
    const { value } = effectiveSetting(name, sources)
    return value === undefined ? [] : { name, value }
  })
}

/** Returns the last setting with this name, which is the one that counts. */
const lastSetting = (all: readonly GivenSetting[], name: string): GivenSetting | undefined =>
  all.findLast((given) => given.name === name)

/** A cache of parsed command lines, because callers look up many settings in the same one. */
const PARSED_ARGV = new WeakMap<readonly string[], readonly GivenSetting[]>()

/** Returns the settings in a command line, from the cache if possible. */
const argvSettings = (argv: readonly string[]): readonly GivenSetting[] => {
  const given = PARSED_ARGV.get(argv) ?? execStart.read(argv, '')
  PARSED_ARGV.set(argv, given)
  return given
}

const PARSED_CONFIG = new WeakMap<ConfigText, readonly EtcdFlag[]>()

/** Returns the settings in the config file that an adopted member's command line leads to. */
const configOf = (argv: readonly string[], adopted: HostObserved['adopted']): Pick<Sources, 'config'> => {
  const copy = adopted?.override.config
  const file = copy && argv.includes(`--${CONFIG_FILE}=${copy.path}`) ? copy : adopted?.config
  if (file === undefined) return {}
  const config = PARSED_CONFIG.get(file) ?? flagsInConfig(file.lines)
  PARSED_CONFIG.set(file, config)
  return { config }
}

type ProcessFacts = Pick<HostObserved, 'environment' | 'adopted'> & {
  readonly process?: Pick<NonNullable<HostObserved['process']>, 'argv'> | undefined
}

/** Returns the command line and environment of a member's process, or undefined if none runs. */
export const runningSettings = ({ process, environment, adopted }: ProcessFacts): Sources | undefined =>
  process && {
    argv: process.argv,
    variables: (environment && processVariables(environment)) ?? [],
    ...configOf(process.argv, adopted),
  }

/**
 * Returns all settings of a member's process. `config` is its config file, unless `adopted` has it. Returns
 * undefined if no process runs, or if it reads a config file that is not known.
 */
export const knownSettings = (
  host: ProcessFacts,
  config?: readonly EtcdFlag[],
): readonly EtcdFlag[] | undefined => {
  const running = runningSettings(host)
  const sources = running && { ...running, ...(config && { config }) }
  return sources && (sources.config || !configFileOf(sources)) ? effectiveSettings(sources) : undefined
}

/** Returns the command line and environment of the unit on disk, or undefined if it starts nothing. */
export const unitSettings = ({
  service,
  environment,
  adopted,
}: Pick<HostObserved, 'service' | 'environment' | 'adopted'>): Sources | undefined => {
  const argv = service.unit && parseExecStart(service.unit.text)
  return (
    argv && {
      argv,
      variables: (environment && givenVariables(environment)) ?? [],
      ...configOf(argv, adopted),
    }
  )
}

const WILDCARD_ADDRESSES = ['0.0.0.0', '::']

/**
 * Checks whether an etcd with these settings listens at a peer or client URL. Also true if that is unknown: a
 * host name may resolve to any address, and a config file is not read.
 */
export const listensAt = (sources: Sources, asked: string, to: 'peer' | 'client' = 'peer'): boolean => {
  const urls = effectiveSetting(`listen-${to}-urls`, sources).value?.split(',').map(hostAndPort)
  const place = hostAndPort(asked)
  if (urls === undefined || place === undefined) return true
  return urls.some(
    (url) =>
      url === undefined ||
      (url.port === place.port &&
        (url.host === place.host || WILDCARD_ADDRESSES.includes(url.host) || !isAddress(place.host))),
  )
}

/**
 * Returns the member with the address and URLs at which it responds now. They differ from `hosts` until it is
 * restarted with a new address or port. A member that does not run is returned unchanged.
 */
export const atCurrentAddress = (member: Member, host: Parameters<typeof runningSettings>[0]): Member =>
  atAddressIn(runningSettings(host), member)

/** Returns the member with the address and URLs at which these settings make it respond. */
export const atAddressIn = (settings: ReturnType<typeof runningSettings>, member: Member): Member => {
  if (settings === undefined) return member
  if (listensAt(settings, member.peerUrl) && listensAt(settings, member.clientUrl, 'client')) return member
  const first = (...flags: readonly string[]): string | undefined =>
    flags
      .flatMap((flag) => effectiveSetting(flag, settings).value?.split(',') ?? [])
      .find((url) => !WILDCARD_ADDRESSES.includes(hostAndPort(url)?.host ?? '0.0.0.0'))
  const clientUrl = first('advertise-client-urls', 'listen-client-urls') ?? member.clientUrl
  const peerUrl = first('initial-advertise-peer-urls', 'listen-peer-urls') ?? member.peerUrl
  return { ...member, address: hostAndPort(clientUrl)?.host ?? member.address, clientUrl, peerUrl }
}

/** Returns the host (without brackets) and port of a URL, or undefined if it is not a URL. */
const hostAndPort = (url: string): { readonly host: string; readonly port: string } | undefined => {
  if (!URL.canParse(url)) return undefined
  const { hostname, port } = new URL(url)
  return { host: bareHost(hostname), port }
}
