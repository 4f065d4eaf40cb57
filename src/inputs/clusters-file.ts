import { joinItems } from './list.js'
import { looksSecret } from './looks-secret.js'
import { holdsMirrorLogin } from './mirror.js'
import {
  CLUSTER_NAME,
  didYouMean,
  HIDDEN_INPUTS,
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
  /** The text as an input would have it: a list has one item in each line. `@path` is not yet read. */
  readonly text: string
  readonly line: number
  readonly inDefaults: boolean
}

export interface DescribedCluster {
  readonly name: string
  readonly line: number
  readonly wave: number
  /** The cluster's own values, and those of `defaults` that it does not replace. */
  readonly values: ReadonlyMap<InputName, FileValue>
}

/** The file, with all problems of its form. The values are checked where inputs are. */
export interface ClustersFile {
  readonly path: string
  readonly clusters: readonly DescribedCluster[]
  readonly problems: readonly InputProblem[]
}

/** The single-run inputs that the file accepts with a warning, and the effect of setting each there. */
export const DISCOURAGED_IN_FILE: ReadonlyMap<InputName, string> = new Map(
  INPUT_NAMES.flatMap((name) => {
    const { file } = specOf(name)
    return typeof file === 'object' ? [[name, file.warning] as const] : []
  }),
)

/** The inputs that are run on the runner, where the secrets are. */
export const RUN_BESIDE_SECRETS: readonly InputName[] = [...inputsOfType('command')]

export const FILE_KEYS = inputsWhere(({ file }) => file !== false)

export const isFileKey = (name: string): name is InputName => FILE_KEYS.includes(name as InputName)

export const MAX_CLUSTERS = 10_000
export const MAX_WAVE = 1000

/** More problems than these are only counted. */
export const MAX_PROBLEMS = 100

/** Records a problem of a line. `key` is empty for one of the line as a whole. */
type Complain = (line: number, key: string, rule: string, example?: string) => void

interface FileContext {
  readonly complain: Complain
  readonly isPullRequest: boolean
}

/**
 * Parses the text of the file at `path`. Returns all problems, each with its line and key, and never with a
 * value. In a pull or merge request, commands are problems too.
 */
export const parseClustersFile = (
  path: string,
  text: string,
  { isPullRequest = false }: { readonly isPullRequest?: boolean } = {},
): ClustersFile => {
  // An error in an anchor is repeated at each of its aliases.
  const found = new Map<string, InputProblem & { readonly line: number }>()
  const complain: Complain = (line, key, rule, example = '') => {
    const input = key === '' ? `${path}:${line}` : `${path}:${line}: ${showYamlKey(key)}`
    found.set(`${input} ${rule}`, { input, value: '', rule, example, line })
  }
  const { tree, faults } = readYamlTree(text)
  for (const { line, rule } of faults) complain(line, '', rule)
  const clusters = tree === undefined ? [] : readTopLevel(tree, { complain, isPullRequest })
  // YAML reads such a space as part of a key, so the file parses, but with misleading problems.
  const spaces = tree !== undefined && found.size > 0 ? unusualSpacesIn(text) : []
  if (spaces.length > 0) found.clear()
  for (const { line, rule } of spaces) complain(line, '', rule)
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

/** Returns a key as a message shows it: in quotes if it is not a plain word, and never a pasted secret. */
const showYamlKey = (key: string): string => {
  if (looksSecret(key)) return 'a key'
  return /^[\w.-]{1,63}$/.test(key) ? key : quoted(key)
}

const CLUSTERS_EXAMPLE = 'clusters: { production: { hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3] } }'

/** Reads `defaults` and `clusters`. Keys that begin with `x-` are only there to hold anchors. */
const readTopLevel = (tree: Tree, context: FileContext): readonly DescribedCluster[] => {
  const { complain } = context
  const entries = tree.kind === 'mapping' ? tree.entries : []
  const parts = ['defaults', 'clusters']
  for (const { key, line } of entries) {
    if (parts.includes(key) || key.startsWith('x-')) continue
    const hint = isFileKey(key) ? '; indent it below a cluster or below defaults' : didYouMean(key, parts)
    complain(line, key, `is not allowed at the top level, where the keys are defaults and clusters${hint}`)
  }
  const [defaults, clusters] = parts.map((part) => entries.find(({ key }) => key === part))
  const common = readSection(defaults, true, context)
  const listed = clusters?.value.kind === 'mapping' ? clusters.value.entries : []
  if (listed.length === 0 || listed.length > MAX_CLUSTERS) {
    const rule = `must have from 1 to ${MAX_CLUSTERS} names, each with the inputs of that cluster`
    complain(clusters?.line ?? 1, 'clusters', clusters ? rule : 'is missing', CLUSTERS_EXAMPLE)
    return []
  }
  checkClusterNames(listed, complain)
  return listed.map((entry) => {
    const { wave, values } = readSection(entry, false, context)
    const all = new Map([...common.values, ...values])
    return { name: entry.key, line: entry.line, wave: wave ?? common.wave ?? 1, values: all }
  })
}

/** Reports names that are malformed, or would have an environment of another cluster on GitHub. */
const checkClusterNames = (clusters: readonly TreeEntry[], complain: Complain): void => {
  const lines = new Map<string, number>()
  for (const { key, line } of clusters) {
    const earlier = lines.get(key.toLowerCase())
    lines.set(key.toLowerCase(), line)
    if (!CLUSTER_NAME.test(key))
      complain(line, key, 'is not a valid cluster name: up to 63 letters, digits, ".", "_" or "-"', 'eu-1')
    else if (earlier !== undefined)
      complain(
        line,
        key,
        `differs from the name in line ${earlier} only in letter case, which GitHub ignores`,
      )
  }
  for (const { key, line } of clusters) {
    const other = lines.get(key.toLowerCase().replace(/-read$/, ''))
    if (/-read$/i.test(key) && other !== undefined)
      complain(line, key, `would share an environment with the cluster in line ${other}; choose another name`)
  }
}

const readSection = (section: TreeEntry | undefined, inDefaults: boolean, context: FileContext) => {
  const { complain } = context
  const values = new Map<InputName, FileValue>()
  let wave: number | undefined
  if (section === undefined) return { wave, values }
  if (section.value.kind !== 'mapping') {
    const hint = isFileKey(section.key) ? ': it is an input itself, so indent it below its cluster' : ''
    if (!inDefaults || section.value.kind !== 'nothing')
      complain(section.line, section.key, `must have inputs below it, each as "key: value"${hint}`)
    return { wave, values }
  }
  if (!inDefaults && section.key === 'defaults')
    complain(section.line, section.key, 'would be a cluster here; move it to the top level, next to clusters')
  for (const entry of section.value.entries) {
    const { key, line } = entry
    const refusal = whyNotInFile(entry, context.isPullRequest)
    if (refusal !== undefined) complain(line, key, refusal)
    const text = refusal === undefined ? textOfEntry(entry, complain) : undefined
    if (text === undefined) continue
    if (isFileKey(key)) values.set(key, { text, line, inDefaults })
    else if (/^(?:[1-9]\d*)?$/.test(text) && Number(text) <= MAX_WAVE) wave = Number(text || 1)
    else complain(line, key, `is not a whole number from 1 to ${MAX_WAVE}`, '2')
  }
  return { wave, values }
}

const whyNotInFile = ({ key, value }: TreeEntry, isPullRequest: boolean): string | undefined => {
  const secret = `must not be in this file, which others can read; pass it as an input, or as ${variableOf(key)}`
  if (HIDDEN_INPUTS.has(key as InputName)) return secret
  if (value.kind === 'text' && holdsMirrorLogin(key, value.text)) return `has a login, which ${secret}`
  if (isInputName(key) && specOf(key).file === false)
    return 'applies to a single run and is not allowed in this file; pass it as an input'
  if (isPullRequest && RUN_BESIDE_SECRETS.includes(key as InputName))
    return 'is a command, which a pull or merge request must not be able to change; pass it as an input'
  if (key === 'wave' || isFileKey(key)) return undefined
  const suggestion = didYouMean(key, ['wave', ...INPUT_NAMES])
  if (value.kind === 'mapping' || (value.kind === 'nothing' && suggestion === ''))
    return 'is not an input; if it is a cluster, indent it like the other clusters'
  return `is not an input${suggestion}`
}

/** Writes a value as JSON, which is YAML too, and has every text in quotes. */
const jsonOfTree = (tree: Tree): string => {
  if (tree.kind === 'list') return `[${tree.items.map(jsonOfTree).join(', ')}]`
  if (tree.kind !== 'mapping') return JSON.stringify(tree.kind === 'text' ? tree.text : null)
  return `{${tree.entries.map(({ key, value }) => `${JSON.stringify(key)}: ${jsonOfTree(value)}`).join(', ')}}`
}

/**
 * Returns the text of a value, with a line for each item of a list. Only `users` may be a mapping. Undefined
 * after a problem is recorded.
 */
const textOfEntry = ({ key, line, value }: TreeEntry, complain: Complain): string | undefined => {
  if (isInputName(key) && specOf(key).type === 'mapping' && value.kind === 'mapping') return jsonOfTree(value)
  const items: string[] = []
  // Lists nest where one includes another by its alias.
  const left = [value]
  for (let tree = left.pop(); tree !== undefined; tree = left.pop()) {
    if (tree.kind === 'text') items.push(tree.text)
    else if (tree.kind === 'list') for (const item of tree.items.toReversed()) left.push(item)
    else {
      const at = tree === value ? line : tree.line
      if (tree.kind === 'mapping') complain(at, key, ...mappingProblem(key))
      else
        complain(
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
  if (key === 'hosts')
    return [
      'must be a list of addresses, not a mapping',
      'hosts: [10.0.0.1 name=etcd-1, 10.0.0.2 name=etcd-2, 10.0.0.3 name=etcd-3]',
    ]
  const expected = isInputName(key) && specOf(key).type === 'list' ? 'a list' : 'a single value'
  return [`must be ${expected}, not a mapping; if a value contains ": ", put it in quotes`]
}
