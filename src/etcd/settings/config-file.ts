import type { Document, YAMLMap } from 'yaml'
import { trimMatching } from '../../text.js'
import { yaml } from './yaml.js'

/** One setting as it is written in a command line, an environment or a config file. */
export interface RawSetting {
  /** The name in that format: `--data-dir`, `ETCD_DATA_DIR`, `data-dir`. */
  readonly name: string
  /** Undefined if the value may be secret and was not read. */
  readonly value: string | undefined
  /** The location that messages show: `--data-dir`, `/etc/default/etcd, line 3`, `/etc/etcd.yml`. */
  readonly source: string
}

/** A format in which etcd accepts settings: a command line, an environment file or a config file. */
export interface SettingsFormat<Written> {
  /** Returns the settings in order, each with `file` as its source. The last of a repeated name wins. */
  readonly read: (written: Written, file: string) => readonly RawSetting[]
  /** Returns the name that a flag (without dashes) has in this format. */
  readonly nameOf: (flag: string) => string
}

/** The groups of a config file, with the prefix of their flags (etcd server/embed/config.go, configYAML). */
const GROUPS: Readonly<Record<string, string>> = {
  'client-transport-security': '',
  'peer-transport-security': 'peer-',
}

/** Flags that a config file accepts only inside a group, by their names there. */
const GROUPED_FLAGS = ['cert-file', 'key-file', 'client-cert-auth', 'trusted-ca-file', 'auto-tls'] as const

/**
 * The format of --config-file: YAML or JSON as etcd 3.4 to 3.7 read it (sigs.k8s.io/yaml, then
 * encoding/json). Only the first document counts. Names are case-insensitive, the last duplicate wins, and
 * null means not set. Values stay as written, and lists are joined with commas. An excerpt of a file may not
 * be valid YAML, and is then read line by line.
 */
export const configFile: SettingsFormat<string> = {
  read: (text, file) => {
    const whole = parseSettings(text)
    const settings =
      whole ?? text.split('\n').flatMap((line) => parseSettings(trimMatching(line, /[\s{},]/)) ?? [])
    return settings.map(([name, value]) => ({ name, value, source: file }))
  },
  nameOf: (flag) => {
    const group = flag.startsWith('peer-') ? 'peer-transport-security' : 'client-transport-security'
    const name = flag.slice(GROUPS[group]?.length)
    return GROUPED_FLAGS.some((one) => one === name) ? `${group}.${name}` : flag
  },
}

type Entries = readonly (readonly [name: string, value: string])[]

/** The options with which a config file is parsed. */
export const YAML_OPTIONS = {
  // Values stay strings, because their type depends on the flag.
  schema: 'failsafe',
  uniqueKeys: false,
  logLevel: 'silent',
  // Only the number of errors matters, and formatting each one takes a pass over the whole text.
  prettyErrors: false,
} as const

/**
 * Returns the pairs of name and value in the first document of a YAML text. Undefined if that is invalid, not
 * a map, or nested too deeply.
 */
const parseSettings = (text: string): Entries | undefined => {
  if (isNestedTooDeeply(text)) return undefined
  const [document] = yaml().parseAllDocuments(text, YAML_OPTIONS)
  if (document === undefined || !('contents' in document) || document.errors.length > 0) return undefined
  return yaml().isMap(document.contents) ? flattenSettings(document, document.contents) : undefined
}

/** This nesting is far deeper than etcd's settings need. */
const MAX_DEPTH = 20
const NESTED_ITEMS = new RegExp(`^[ \\t]*(?:[-?:][ \\t]+){${MAX_DEPTH}}`, 'm')

/**
 * Checks whether a YAML text is nested more deeply than any real config file. Such a text must not be parsed:
 * the parser recurses for each level, and Node.js can exit silently when the stack runs out. Brackets inside
 * strings count too.
 */
export const isNestedTooDeeply = (text: string): boolean => {
  let depth = 0
  for (const character of text) {
    if (character === '[' || character === '{') depth++
    if ((character === ']' || character === '}') && depth > 0) depth--
    if (depth > MAX_DEPTH) return true
  }
  return NESTED_ITEMS.test(text)
}

/**
 * Returns a YAML map as pairs of lower-case name and text, in etcd's order: keys written in upper case first.
 * Lists are joined by commas. A nested map gives `group.name`. Deeper maps are skipped: they are
 * not settings, and may be aliases of their parent.
 */
const flattenSettings = (document: Document, map: YAMLMap, isNested = false): Entries =>
  map.items
    .map(
      ({ key, value }) => [scalarText(key), yaml().isAlias(value) ? value.resolve(document) : value] as const,
    )
    .sort(([one = ''], [other = '']) => (one < other ? -1 : one > other ? 1 : 0))
    .flatMap(([key, value]): Entries => {
      const name = key?.toLowerCase()
      if (name === undefined) return []
      if (yaml().isMap(value)) {
        if (isNested) return []
        return flattenSettings(document, value, true).map(
          ([inner, text]) => [`${name}.${inner}`, text] as const,
        )
      }
      const text = yaml().isSeq(value)
        ? value.items.map((item) => scalarText(item) ?? '').join(',')
        : scalarText(value)
      return text === undefined ? [] : [[name, text]]
    })

const scalarText = (node: unknown): string | undefined =>
  yaml().isScalar(node) && typeof node.value === 'string' && !(node.type === 'PLAIN' && NULL.test(node.value))
    ? node.value
    : undefined

const NULL = /^(?:|~|null|Null|NULL)$/
