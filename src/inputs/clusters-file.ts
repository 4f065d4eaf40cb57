/** Parses etcd-clusters.yml and checks its structure. The values are validated later, like any input. */
import { joinItems } from './list.js'
import { looksSecret } from './looks-secret.js'
import { containsMirrorLogin } from './mirror.js'
import {
  CLUSTER_NAME,
  didYouMean,
  MASKED_INPUTS,
  INPUT_NAMES,
  type InputName,
  type InputProblem,
  inputsOfType,
  inputsWhere,
  isInputName,
  quoted,
  specOf,
  variableOf,
} from './table.js'
import { unusualSpacesIn } from './yaml-errors.js'
import { readYamlTree, type Tree, type TreeEntry } from './yaml-tree.js'

export const CLUSTERS_FILE = 'etcd-clusters.yml'

/** The value of an input in the file. */
export interface FileValue {
  /** The value as input text: a list has one item per line. `@path` is not yet expanded. */
  readonly text: string
  readonly line: number
  readonly inDefaults: boolean
}

export interface ClusterEntry {
  readonly name: string
  readonly line: number
  /** The cluster's position in the order of `deploy --all`. The clusters of a wave change together. */
  readonly wave: number
  /** The cluster's own values, and those of `defaults` that it does not replace. */
  readonly values: ReadonlyMap<InputName, FileValue>
}

export interface ClustersFile {
  readonly path: string
  readonly clusters: readonly ClusterEntry[]
  readonly problems: readonly InputProblem[]
}

/** The single-run inputs that the file accepts with a warning, and the effect of setting each there. */
export const DISCOURAGED_IN_FILE: ReadonlyMap<InputName, string> = new Map(
  INPUT_NAMES.flatMap((name) => {
    const { inClusterFile } = specOf(name)
    return typeof inClusterFile === 'object' ? [[name, inClusterFile.warning] as const] : []
  }),
)

/** The inputs that are executed on the runner, with access to its secrets. */
export const COMMAND_INPUTS: readonly InputName[] = [...inputsOfType('command')]

export const FILE_KEYS = inputsWhere(({ inClusterFile }) => inClusterFile !== false)

export const isFileKey = (name: string): name is InputName => FILE_KEYS.includes(name as InputName)

export const MAX_CLUSTERS = 10_000
export const MAX_WAVE = 1000

/** Further problems are counted, but not listed. */
export const MAX_PROBLEMS = 100

/** Records a problem at a line. `key` is empty if the problem concerns the whole line. */
type ReportProblem = (line: number, key: string, rule: string, example?: string) => void

interface FileContext {
  readonly report: ReportProblem
  readonly isPullRequest: boolean
}

/**
 * Parses the cluster file. Collects all problems, each with its line and key but never its value. In a pull
 * or merge request, inputs that are commands are rejected too.
 */
export const parseClustersFile = (
  path: string,
  text: string,
  { isPullRequest = false }: { readonly isPullRequest?: boolean } = {},
): ClustersFile => {
  // An error in an anchor is repeated at each of its aliases.
  const found = new Map<string, InputProblem & { readonly line: number }>()
  const report: ReportProblem = (line, key, rule, example = '') => {
    const input = key === '' ? `${path}:${line}` : `${path}:${line}: ${showYamlKey(key)}`
    found.set(`${input} ${rule}`, { input, value: '', rule, example, line })
  }
  const { tree, errors } = readYamlTree(text)
  for (const { line, rule } of errors) report(line, '', rule)
  const clusters = tree === undefined ? [] : readTopLevel(tree, { report, isPullRequest })
  // YAML reads a non-ASCII space as part of a key, so the file parses, but the problems would be misleading.
  const spaces = tree !== undefined && found.size > 0 ? unusualSpacesIn(text) : []
  if (spaces.length > 0) found.clear()
  for (const { line, rule } of spaces) report(line, '', rule)
  const problems: InputProblem[] = [...found.values()]
    .sort((a, b) => a.line - b.line)
    .slice(0, MAX_PROBLEMS)
    .map(({ input, value, rule, example }) => ({ input, value, rule, example }))
  if (found.size > MAX_PROBLEMS)
    problems.push({
      input: path,
      value: '',
      rule: `has ${found.size - MAX_PROBLEMS} more problems`,
      example: '',
    })
  return { path, clusters, problems }
}

/** Formats a key for a message: quoted unless it is a plain word, and hidden if it looks like a secret. */
const showYamlKey = (key: string): string => {
  if (looksSecret(key)) return 'a key'
  return /^[\w.-]{1,63}$/.test(key) ? key : quoted(key)
}

const CLUSTERS_EXAMPLE = 'clusters: { production: { hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3] } }'

/** Reads `defaults` and `clusters`. Keys that begin with `x-` are only there to hold anchors. */
const readTopLevel = (tree: Tree, context: FileContext): readonly ClusterEntry[] => {
  const { report } = context
  const entries = tree.kind === 'mapping' ? tree.entries : []
  const parts = ['defaults', 'clusters']
  for (const { key, line } of entries) {
    if (parts.includes(key) || key.startsWith('x-')) continue
    const hint = isFileKey(key) ? '; indent it below a cluster or below defaults' : didYouMean(key, parts)
    report(line, key, `is not allowed at the top level, where the keys are defaults and clusters${hint}`)
  }
  const [defaults, clusters] = parts.map((part) => entries.find(({ key }) => key === part))
  const common = readSection(defaults, true, context)
  const listed = clusters?.value.kind === 'mapping' ? clusters.value.entries : []
  if (listed.length === 0 || listed.length > MAX_CLUSTERS) {
    const rule = `must have from 1 to ${MAX_CLUSTERS} names, each with the inputs of that cluster`
    report(clusters?.line ?? 1, 'clusters', clusters ? rule : 'is missing', CLUSTERS_EXAMPLE)
    return []
  }
  checkClusterNames(listed, report)
  return listed.map((entry) => {
    const { wave, values } = readSection(entry, false, context)
    const all = new Map([...common.values, ...values])
    return { name: entry.key, line: entry.line, wave: wave ?? common.wave ?? 1, values: all }
  })
}

/** Reports names that are malformed, or that would share a GitHub environment with another cluster. */
const checkClusterNames = (clusters: readonly TreeEntry[], report: ReportProblem): void => {
  const lines = new Map<string, number>()
  for (const { key, line } of clusters) {
    const earlier = lines.get(key.toLowerCase())
    lines.set(key.toLowerCase(), line)
    if (!CLUSTER_NAME.test(key))
      report(line, key, 'is not a valid cluster name: up to 63 letters, digits, ".", "_" or "-"', 'eu-1')
    else if (earlier !== undefined)
      report(line, key, `differs from the name in line ${earlier} only in letter case, which GitHub ignores`)
  }
  for (const { key, line } of clusters) {
    const other = lines.get(key.toLowerCase().replace(/-read$/, ''))
    if (/-read$/i.test(key) && other !== undefined)
      report(line, key, `would share an environment with the cluster in line ${other}; choose another name`)
  }
}

const readSection = (section: TreeEntry | undefined, inDefaults: boolean, context: FileContext) => {
  const { report } = context
  const values = new Map<InputName, FileValue>()
  let wave: number | undefined
  if (section === undefined) return { wave, values }
  if (section.value.kind !== 'mapping') {
    const hint = isFileKey(section.key) ? ': it is an input itself, so indent it below its cluster' : ''
    if (!inDefaults || section.value.kind !== 'nothing')
      report(section.line, section.key, `must have inputs below it, each as "key: value"${hint}`)
    return { wave, values }
  }
  if (!inDefaults && section.key === 'defaults')
    report(section.line, section.key, 'would be a cluster here; move it to the top level, next to clusters')
  for (const entry of section.value.entries) {
    const { key, line } = entry
    const refusal = whyNotInFile(entry, context.isPullRequest)
    if (refusal !== undefined) report(line, key, refusal)
    const text = refusal === undefined ? textOfEntry(entry, report) : undefined
    if (text === undefined) continue
    if (isFileKey(key)) values.set(key, { text, line, inDefaults })
    else if (/^(?:[1-9]\d*)?$/.test(text) && Number(text) <= MAX_WAVE) wave = Number(text || 1)
    else report(line, key, `is not a whole number from 1 to ${MAX_WAVE}`, '2')
  }
  return { wave, values }
}

const whyNotInFile = ({ key, value }: TreeEntry, isPullRequest: boolean): string | undefined => {
  const secret = `must not be in this file, which others can read; pass it as an input, or as ${variableOf(key)}`
  if (MASKED_INPUTS.has(key as InputName)) return secret
  if (value.kind === 'text' && containsMirrorLogin(key, value.text)) return `has a login, which ${secret}`
  if (isInputName(key) && specOf(key).inClusterFile === false)
    return 'applies to a single run and is not allowed in this file; pass it as an input'
  if (isPullRequest && COMMAND_INPUTS.includes(key as InputName))
    return 'is a command, which a pull or merge request must not be able to change; pass it as an input'
  if (key === 'wave' || isFileKey(key)) return undefined
  const suggestion = didYouMean(key, ['wave', ...INPUT_NAMES])
  if (value.kind === 'mapping' || (value.kind === 'nothing' && suggestion === ''))
    return 'is not an input; if it is a cluster, indent it like the other clusters'
  return `is not an input${suggestion}`
}

/** Serializes a value as JSON, which is also YAML, so that every string is quoted. */
const treeToJson = (tree: Tree): string => {
  if (tree.kind === 'list') return `[${tree.items.map(treeToJson).join(', ')}]`
  if (tree.kind !== 'mapping') return JSON.stringify(tree.kind === 'text' ? tree.text : null)
  return `{${tree.entries.map(({ key, value }) => `${JSON.stringify(key)}: ${treeToJson(value)}`).join(', ')}}`
}

/**
 * Returns a value as input text, with one line per list item. Only `users` may be a mapping. Returns
 * undefined after reporting a problem.
 */
const textOfEntry = ({ key, line, value }: TreeEntry, report: ReportProblem): string | undefined => {
  if (isInputName(key) && specOf(key).type === 'mapping' && value.kind === 'mapping') return treeToJson(value)
  const items: string[] = []
  // Lists are nested if one includes another through an alias.
  const pending = [value]
  for (let tree = pending.pop(); tree !== undefined; tree = pending.pop()) {
    if (tree.kind === 'text') items.push(tree.text)
    else if (tree.kind === 'list') for (const item of tree.items.toReversed()) pending.push(item)
    else {
      const at = tree === value ? line : tree.line
      if (tree.kind === 'mapping') report(at, key, ...mappingProblem(key))
      else
        report(
          at,
          key,
          tree === value ? "has no value; delete the line, or write '' for none" : 'has an empty item',
        )
      return undefined
    }
  }
  return isInputName(key) && specOf(key).type === 'list' ? joinItems(items) : items.join('\n')
}

const mappingProblem = (key: string): readonly [rule: string, example?: string] => {
  if (key === 'etcd-args')
    return [
      'must be a list of --flag=value, not a mapping',
      'etcd-args: [--heartbeat-interval=200, --election-timeout=2000]',
    ]
  if (key === 'systemd-settings')
    return ['must be a list of Name=value, not a mapping', 'systemd-settings: [Nice=-5, MemoryMax=8G]']
  if (key === 'hosts')
    return [
      'must be a list of addresses, not a mapping',
      'hosts: [10.0.0.1 name=etcd-1, 10.0.0.2 name=etcd-2, 10.0.0.3 name=etcd-3]',
    ]
  const expected = isInputName(key) && specOf(key).type === 'list' ? 'a list' : 'a single value'
  return [`must be ${expected}, not a mapping; if a value contains ": ", put it in quotes`]
}
