/**
 * Converts between flags and the keys of a config file (etcd server/embed/config.go, 3.4 to 3.7). Most keys
 * are named like their flags, but their values are typed. etcd silently ignores a key that it does not know.
 */
import type { Scalar, YAMLSeq } from 'yaml'
import type { EtcdFlag } from '../../cluster/desired.js'
import { FLAG_CATALOGUE, isGoFalse } from '../flags/catalogue.js'
import { DURATION_UNITS, parseGoBoolean, parseDurationNs } from '../flags/go-syntax.js'
import { configFile, isNestedTooDeeply, YAML_OPTIONS } from './config-file.js'
import { ALLOWED_CN, NAME_LISTS_SINCE, supportsAllowedCnList } from './peer-names.js'
import { yaml } from './yaml.js'

const CLIENT = 'client-transport-security'
const PEER = 'peer-transport-security'

/** The keys that `configFile.nameOf` cannot derive from their flags. Empty if a flag has no key. */
const IRREGULAR_KEYS: ReadonlyMap<string, string> = new Map([
  ['client-cert-allowed-hostname', `${CLIENT}.allowed-hostname`],
  ['client-cert-file', `${CLIENT}.client-cert-file`],
  ['client-key-file', `${CLIENT}.client-key-file`],
  ['peer-cert-allowed-cn', `${PEER}.allowed-cn`],
  ['peer-cert-allowed-hostname', `${PEER}.allowed-hostname`],
  ['peer-client-cert-file', `${PEER}.client-cert-file`],
  ['peer-client-key-file', `${PEER}.client-key-file`],
  ['peer-skip-client-san-verification', `${PEER}.skip-client-san-verification`],
  ['socket-reuse-address', 'socket-options.reuse-address'],
  ['socket-reuse-port', 'socket-options.reuse-port'],
  ['experimental-snapshot-catchup-entries', 'experimental-snapshot-catch-up-entries'],
  ['client-crl-file', ''],
  ['peer-crl-file', ''],
  ['raft-read-timeout', ''],
  ['raft-write-timeout', ''],
  ['config-file', ''],
  ['version', ''],
])

/** Returns a flag's key in a config file, as `group.name` if it is nested. Empty if it has none. */
const configKeyForFlag = (flag: string): string => IRREGULAR_KEYS.get(flag) ?? configFile.nameOf(flag)

const TYPES = {
  duration:
    /-(?:time|duration)$|(?:batch|sleep|notify|keepalive)-interval$|^(?:grpc|raft|discovery)-.*timeout$/,
  number:
    /^(?:max|proxy)-|-(?:entries|count|limit|rate|ttl|cost|megabytes|bytes|validity|timeout)$|^heartbeat-interval$/,
  list: /^(?:cipher-suites|log-outputs?)$|-allowed-/,
  boolean:
    /enable(?!-v2v3)|^(?:debug|pre-vote|force-new-cluster)$|-(?:check|advance|mlock|defrag|buffer|fsync|auth|tls|verification|compatible)$|^(?:socket|discovery-insecure)-/,
} as const

/** Infers the type of a flag's value from its name. The first pattern that matches takes precedence. */
export const flagValueType = (flag: string) =>
  (['duration', 'number', 'list', 'boolean'] as const).find((type) => TYPES[type].test(flag)) ?? 'string'

export const isBooleanFlag = (flag: string): boolean => flagValueType(flag) === 'boolean'

/** Converts a Go duration such as `1m30s` to nanoseconds, which a config file needs. NaN if it is invalid. */
const parseNanoseconds = (text: string): number => Number(parseDurationNs(text))

/**
 * Normalises the value of a boolean or duration flag, so that equal values compare equal: `True` and `1`
 * become `true`, `60s` becomes `1m`. Other values are unchanged.
 */
export const canonicalValue = ({ name, value }: EtcdFlag): string => {
  const type = flagValueType(name)
  if (type === 'boolean') return String(parseGoBoolean(value) ?? value)
  const time = type === 'duration' ? parseNanoseconds(value) : NaN
  if (time === 0) return '0s'
  const unit = [...DURATION_UNITS].find(([, size]) => time % size === 0)
  return unit === undefined ? value : `${time / unit[1]}${unit[0]}`
}

/** Returns a config file's settings as flags, without empty values and keys that no release knows. */
export const flagsInConfig = (text: string): readonly EtcdFlag[] => {
  const flags = new Map([...FLAG_CATALOGUE.keys()].map((flag) => [configKeyForFlag(flag), flag]))
  return configFile.read(text, '').flatMap(({ name: key, value = '' }) => {
    const name = key === '' ? undefined : flags.get(key)
    return name === undefined || value === '' ? [] : [{ name, value: asFlagValue(name, value) }]
  })
}

/**
 * Converts a value in a config file to the form that the flag `name` has on a command line: nanoseconds get a
 * unit, and booleans become `true` or `false`. etcd reads YAML 1.1, in which `yes` and `on` are true.
 */
const asFlagValue = (name: string, value: string): string => {
  const type = flagValueType(name)
  if (type === 'boolean') return String(/^(?:y|yes|on|true)$/i.test(value))
  const number = Number(value.replaceAll('_', ''))
  if (!Number.isSafeInteger(number)) return value
  if (type === 'duration') return canonicalValue({ name, value: `${number}ns` })
  return type === 'number' ? String(number) : value
}

/**
 * Returns why a flag cannot be set through the config file of a release, as a clause: it has no key that is
 * known to be read, or its value has the wrong type. Undefined if it can.
 */
export const whyNotInConfigFile = (flag: EtcdFlag, version: string): string | undefined => {
  // Older releases ignore the key, or exit because it is a list.
  if (flag.name === ALLOWED_CN)
    return supportsAllowedCnList(version)
      ? undefined
      : `can be set there only with etcd ${NAME_LISTS_SINCE} or later`
  const key = configKeyForFlag(flag.name)
  if (key === '') return 'has no key in a config file'
  const isNested = IRREGULAR_KEYS.has(flag.name) && key.includes('.')
  if (isNested || !FLAG_CATALOGUE.has(flag.name) || flag.name.endsWith('-san-verification')) {
    return 'has no key that every release reads from a config file'
  }
  const type = flagValueType(flag.name)
  const form = { duration: /^\d+$/, number: /^(?:0|-?[1-9]\d*)$/, boolean: /^(?:true|false)$/ }
  return type === 'list' || type === 'string' || form[type].test(unquotedConfigValue(flag))
    ? undefined
    : `must be a ${type}`
}

/**
 * Returns a flag's value as it is written without quotes in a config file: a duration in nanoseconds, a
 * boolean as `true` or `false`.
 */
const unquotedConfigValue = (flag: EtcdFlag): string =>
  flagValueType(flag.name) === 'duration' ? String(parseNanoseconds(flag.value)) : canonicalValue(flag)

const yamlScalar = (text: string, type: Scalar.Type): Scalar =>
  Object.assign(new (yaml().Scalar)(text), { type })

/** Strings are quoted, because etcd rejects a number in their place. */
const yamlNodeForFlag = (flag: EtcdFlag): Scalar | YAMLSeq => {
  const type = flagValueType(flag.name)
  if (type === 'string') return yamlScalar(flag.value, 'QUOTE_DOUBLE')
  if (type !== 'list') return yamlScalar(unquotedConfigValue(flag), 'PLAIN')
  const items = flag.value.split(',').filter((item) => item !== '')
  return Object.assign(new (yaml().YAMLSeq)(), {
    items: items.map((item) => yamlScalar(item, 'QUOTE_DOUBLE')),
  })
}

/**
 * Returns a config file with the flags in `set`, and without the top-level keys of those named in `removed`.
 * Other keys and comments stay. Returns undefined if the text is not a YAML map that can be edited.
 */
export const editConfigText = (
  text: string,
  set: readonly EtcdFlag[],
  removed: readonly string[] = [],
): string | undefined => {
  if (isNestedTooDeeply(text)) return undefined
  const [document] = yaml().parseAllDocuments(text, YAML_OPTIONS)
  if (document === undefined || document.errors.length > 0 || !yaml().isMap(document.contents))
    return undefined
  const replaced = new Set([...removed, ...set.map(({ name }) => name)].map(configKeyForFlag))
  // A group whose keys are all commented out is an empty value, which can take no key.
  const isEmptyGroup = (name: string, value: unknown): boolean =>
    yaml().isScalar(value) && value.value === '' && [...replaced].some((key) => key.startsWith(`${name}.`))
  document.contents.items = document.contents.items.filter(({ key, value }) => {
    const name = yaml().isScalar(key) ? String(key.value).toLowerCase() : undefined
    return name === undefined || !(replaced.has(name) || isEmptyGroup(name, value))
  })
  try {
    for (const flag of set) document.setIn(configKeyForFlag(flag.name).split('.'), yamlNodeForFlag(flag))
    return document.toString({ lineWidth: 0 })
  } catch {
    // An alias refers to a value that was replaced, or a group is not a map.
    return undefined
  }
}

/**
 * Defaults that flags have, and a config file before etcd 3.6 lacks, by the setting that needs them (compare
 * NewConfig in server/embed/config.go with server/etcdmain/config.go). Without a mode, etcd exits at a
 * retention of `1h`, and never compacts at one of `1`.
 */
const FLAG_DEFAULTS: ReadonlyMap<string, readonly EtcdFlag[]> = new Map([
  ['auto-compaction-retention', [{ name: 'auto-compaction-mode', value: 'periodic' }]],
  [
    'experimental-enable-distributed-tracing',
    [
      { name: 'experimental-distributed-tracing-address', value: 'localhost:4317' },
      { name: 'experimental-distributed-tracing-service-name', value: 'etcd' },
    ],
  ],
])

/**
 * Returns the settings that a flag needs beside it in a config file, such as `auto-compaction-mode` for
 * `auto-compaction-retention`. Before etcd 3.6, only the command line has defaults for them. None if the flag
 * is empty or off.
 */
export const configDefaultsNeededBy = ({ name, value }: EtcdFlag): readonly EtcdFlag[] =>
  value === '' || isGoFalse(value) ? [] : (FLAG_DEFAULTS.get(name) ?? [])
