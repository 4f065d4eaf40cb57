/** Collects the unparsed text of each input from flags, variables, etcd-clusters.yml and fallback files. */
import { closeSync, openSync, readSync } from 'node:fs'
import { basename, dirname, isAbsolute, join } from 'node:path'
import { firstMinorWith } from '../etcd/flags/check-flag.js'
import { parseKnownHosts } from '../ssh/known-hosts.js'
import {
  selectCluster,
  referencedFiles,
  isForPullRequest,
  leavesCheckout,
  openClustersFile,
} from './chosen-cluster.js'
import { type ClustersFile, type ClusterEntry, DISCOURAGED_IN_FILE } from './clusters-file.js'
import { hostsAsList, type HostsPart } from './hosts-text.js'
import { containsMirrorLogin } from './mirror.js'
import { looksLikePath, pathWithoutAt, secretOnCommandLine } from './misplaced-values.js'
import {
  DEFAULTED_BY_RUNNER,
  DEFAULTS,
  type GivenFlags,
  didYouMean,
  closestWord,
  type InputProblem,
  MASKED_INPUTS,
  INPUT_NAMES,
  inputsOfType,
  isFleetOperation,
  isInputName,
  type InputName,
  VARIABLE_PREFIX,
  variableOf,
  FILE_CONTENT_INPUTS,
  GUARD_INPUTS,
  OMITTED,
  specOf,
} from './table.js'
import { expandTilde } from './tilde.js'
import { actionVariable, emptyVariableOf, PLUGIN, pluginVariables } from './variables.js'

/** Returns the trimmed text of an input with its line ends, or an empty string if it is not set. */
export type ReadInput = (name: InputName) => string

/** The unparsed inputs, and where each one came from. */
export interface Source {
  readonly read: ReadInput
  /** Problems with the command line, variables or files that the inputs came from. */
  readonly problems: readonly InputProblem[]
  /** The fallback files that unset inputs were read from, by input name. */
  readonly fallbackFiles: Readonly<Partial<Record<string, string>>>
  /** By input name, the ETCD_DEPLOY_* variable that supplied the input. */
  readonly variables: Readonly<Partial<Record<string, string>>>
  /** The inputs that are given but empty. An empty variable is treated as not set, except for a guard. */
  readonly empty: readonly InputName[]
  /** By the name of a guard, the empty variable that was meant to supply it, outside the action. */
  readonly emptyVariables: Readonly<Partial<Record<string, string>>>
  /** Warnings about empty flags and files, single-run inputs in the cluster file, and unknown variables. */
  readonly warnings: readonly string[]
  /** Warnings about what is ignored in an Ansible inventory. They are in `warnings` too. */
  readonly inventoryWarnings: readonly string[]
  /** The file that describes the cluster, if the run uses one. Its problems are in `problems` too. */
  readonly clustersFile: ClustersFile | undefined
  /** The selected cluster of that file. Undefined if none is selected, or the name is not in the file. */
  readonly cluster: ClusterEntry | undefined
  /** The location of each input that came from that file, such as `etcd-clusters.yml:12`. */
  readonly clusterFileLines: Readonly<Partial<Record<InputName, string>>>
  /** The inputs that the invocation sets: with a flag, an input of the CI step or a variable. */
  readonly setByInvocation: readonly InputName[]
}

/**
 * Returns a reader of inputs from a record: trimmed, as in CI systems, and empty if missing. A guard that is
 * `none` is empty too.
 */
export const inputReaderFor =
  (texts: Readonly<Partial<Record<string, string>>>) =>
  (name: string): string => {
    const text = (Object.hasOwn(texts, name) ? (texts[name] ?? '') : '').trim()
    const isDisabled = isInputName(name) && specOf(name).guard?.optOut === 'none' && /^none$/i.test(text)
    return isDisabled ? '' : text
  }

/** A file on this machine that supplies an input that is not set. */
export interface FallbackFile {
  readonly path: string
  readonly text: string
}

export interface SourceOptions {
  readonly env: NodeJS.ProcessEnv
  readonly commandLine: GivenFlags
  /** True if the program runs as a plugin, whose settings are the variables PLUGIN_*. */
  readonly plugin: boolean
  /** Returns the text of a file. Throws if it cannot be read. */
  readonly readFile: (path: string) => string
  /** Look-ups for inputs that are not set. They take precedence over the defaults. */
  readonly fallbacks?: Readonly<Partial<Record<InputName, (known: KnownInputs) => FallbackFile | undefined>>>
  /** Determines how etcd-clusters.yml is found. If absent, no cluster file is used. */
  readonly where?: 'ci' | 'terminal'
  /** A file that is already parsed, and the cluster to take from it. */
  readonly file?: ClustersFile
  readonly cluster?: ClusterEntry
}

/** What is known before any fallback is looked up. */
export interface KnownInputs {
  /** Reads an input without its default: empty unless the invocation or the cluster file sets it. */
  readonly read: ReadInput
  readonly cluster: ClusterEntry | undefined
}

const RUNNER_PATHS = inputsOfType('local-path')

/** The ETCD_DEPLOY_* variables that are not inputs: settings, variables for hooks, and outputs. */
const NON_INPUT_VARIABLE = /^ETCD_DEPLOY_(?:RESULTS_DIR|DEBUG|PLANS_FOR|MEMBER|ENDPOINT|STEP|OUTPUT_\w+)$/

/** The input texts from one source. An input that the source does not set has no key. */
type Texts = Readonly<Partial<Record<InputName, string>>>

/** Accumulates problems and warnings while the input texts are collected. */
interface Collector {
  readonly problems: InputProblem[]
  /** Empty files and flags. Each is a warning, because the command that fills it may have failed. */
  readonly blanks: { readonly name: InputName; readonly warning: string }[]
  /** The flags and files that `hosts` consists of. */
  readonly hostsParts: HostsPart[]
  /** Returns the text of a file for an input, or an empty string after recording why it cannot be read. */
  readonly readInputFile: (name: InputName, label: string, path: string) => string
}

/**
 * Collects the text of each input. In order of precedence, it comes from the invocation, the cluster in
 * etcd-clusters.yml, that file's `defaults`, a fallback file, or the built-in default.
 */
export const collectInputTexts = (options: SourceOptions): Source => {
  const { env, fallbacks = {} } = options
  const collector = createCollector(options)
  const { problems, blanks, hostsParts } = collector
  const { texts: given, variables } = readInvocationTexts(options, collector)
  const { clustersFile, cluster } = loadFileAndCluster(options, inputReaderFor(given), problems)
  const fromFile = readClusterTexts({ clustersFile, cluster, given, env }, collector)
  const { clusterFileLines } = fromFile
  const explicit = { ...fromFile.texts, ...given }
  const flagOrInput = options.commandLine.flags.has('hosts') ? '--hosts' : 'hosts'
  const hosts = hostsAsList(hostsParts.length > 0 ? hostsParts : [{ text: explicit.hosts ?? '' }], {
    label: clusterFileLines.hosts === undefined ? flagOrInput : `${clusterFileLines.hosts}: hosts`,
    given: inputReaderFor(explicit),
    readFile: options.readFile,
  })
  problems.push(...hosts.problems)
  explicit.hosts = hosts.text
  const knownInputs = { read: inputReaderFor(explicit), cluster }
  const fallbackFiles: Partial<Record<string, string>> = {}
  const fallbackText = (name: InputName): string | undefined => {
    const found = fallbacks[name]?.(knownInputs)
    if (found !== undefined) fallbackFiles[name] = found.path
    return found?.text
  }
  const texts = Object.fromEntries(
    INPUT_NAMES.map((name) => {
      const text = explicit[name] ?? fallbackText(name) ?? DEFAULTS.get(name) ?? ''
      return [name, RUNNER_PATHS.has(name) ? expandTilde(text.trim(), env) : text]
    }),
  )
  const read = inputReaderFor(texts)
  const emptyVariables = GUARD_INPUTS.flatMap((name) => {
    const isOverridden = options.commandLine.flags.has(name) || Boolean(given[name]?.trim())
    const variable = isOverridden ? undefined : emptyVariableOf(name, options)
    return variable === undefined ? [] : [[name, variable] as const]
  })
  return {
    read,
    problems: [...problems, ...unknownFlagsAndSettings(options)],
    fallbackFiles,
    variables,
    empty: [
      ...blanks.map(({ name }) => name).filter((name) => read(name) === ''),
      ...emptyVariables.map(([name]) => name),
    ],
    emptyVariables: Object.fromEntries(emptyVariables.filter(([name, one]) => one !== actionVariable(name))),
    inventoryWarnings: hosts.warnings,
    warnings: [
      ...hosts.warnings,
      ...blanks.map(({ warning }) => warning),
      ...singleRunWarnings(clusterFileLines, read),
      ...unknownVariables(env, VARIABLE_PREFIX, variableOf)
        .filter((name) => !NON_INPUT_VARIABLE.test(name))
        .map((name) => `${name} matches no input and is ignored${suggestVariable(name) || '.'}`),
    ],
    clustersFile,
    cluster,
    clusterFileLines,
    setByInvocation: INPUT_NAMES.filter((name) => name in given),
  }
}

const singleRunWarnings = (lines: Source['clusterFileLines'], read: ReadInput): readonly string[] =>
  [...DISCOURAGED_IN_FILE]
    .filter(([name]) => name in lines && !['', 'false'].includes(read(name).toLowerCase()))
    .map(
      ([name, effect]) =>
        `${lines[name]}: ${name} is meant for a single run, but in this file it ${effect}; remove it, and pass it to the run that needs it`,
    )

const createCollector = ({ commandLine, readFile }: SourceOptions): Collector => {
  const problems = commandLine.errors.map(({ argument, rule }) =>
    problemWithoutValue(argument || 'the command line', rule),
  )
  const blanks: Collector['blanks'] = []
  const hostsParts: HostsPart[] = []
  const readInputFile: Collector['readInputFile'] = (name, label, path) => {
    try {
      const text = readFile(path)
      if (text.trim() === '') blanks.push({ name, warning: `${label} refers to an empty file: ${path}` })
      if (name === 'hosts') hostsParts.push({ text, path })
      return text
    } catch (error) {
      const { code = String(error) } = error as NodeJS.ErrnoException
      problems.push(
        problemWithoutValue(
          label,
          `refers to a file that cannot be read: ${path}: ${code}${code === 'ENOENT' ? ' (no such file)' : ''}`,
        ),
      )
      return ''
    }
  }
  return { problems, blanks, hostsParts, readInputFile }
}

/**
 * Returns the inputs that the invocation sets: on the command line, else in INPUT_NAME (GitHub, Gitea,
 * Forgejo), PLUGIN_NAME (Woodpecker, Drone) or ETCD_DEPLOY_NAME. An empty variable is treated as not set.
 * A runner sets INPUT_NAME for every input, so even an empty INPUT_NAME hides the other two variables.
 */
const readInvocationTexts = ({ env, commandLine, plugin }: SourceOptions, collector: Collector) => {
  const { problems, blanks, hostsParts, readInputFile } = collector
  const flagText = (name: InputName, value: string): string => {
    if (value.startsWith('@')) return readInputFile(name, `--${name}`, expandTilde(value.slice(1), env))
    if (FILE_CONTENT_INPUTS.has(name) && looksLikePath(value)) {
      problems.push(pathWithoutAt(`--${name}`, `--${name} @FILE`))
      return ''
    }
    if (value.trim() === '') blanks.push({ name, warning: `--${name} is given, but empty` })
    const isSecret = MASKED_INPUTS.has(name) ? value !== '' : containsMirrorLogin(name, value)
    if (isSecret) problems.push(secretOnCommandLine(name))
    if (name === 'hosts') hostsParts.push({ text: value })
    return value
  }
  const variableText = (name: InputName, variable = variableOf(name)): string | undefined => {
    const value = env[variable]
    // GitLab's variables of type File: the value is the path of a file that is named as the variable.
    return value && isAbsolute(value) && basename(value) === variable
      ? readInputFile(name, variable, value)
      : value
  }
  const variables: Partial<Record<string, string>> = {}
  const etcdDeployVariable = (name: InputName): string | undefined => {
    // Hooks receive ETCD_DEPLOY_VERSION as the member's version. An etcd-deploy run inside a hook must not
    // take it as a request to upgrade.
    if (name === 'version' && env['ETCD_DEPLOY_STEP']) return undefined
    const text = variableText(name)
    if (text) variables[name] = variableOf(name)
    return text || undefined
  }
  const pluginSetting = (name: InputName): string | undefined =>
    (plugin ? pluginVariables(name) : []).map((variable) => variableText(name, variable)).find(Boolean)
  const textOf = (name: InputName): string | undefined => {
    const flags = commandLine.flags.get(name)
    if (flags !== undefined) return flags.map((value) => flagText(name, value)).join('\n')
    const input = env[actionVariable(name)]
    if (input === undefined) return pluginSetting(name) ?? etcdDeployVariable(name)
    return input.trim() !== '' || DEFAULTED_BY_RUNNER.has(name) ? input : undefined
  }
  const texts: Texts = Object.fromEntries(
    INPUT_NAMES.map((name) => [name, textOf(name)] as const).filter(
      ([name, text]) => text !== undefined && !(GUARD_INPUTS.includes(name) && text.trim() === OMITTED),
    ),
  )
  return { texts, variables }
}

type ChosenCluster = Pick<Source, 'clustersFile' | 'cluster'>

const loadFileAndCluster = (
  { env, readFile, where, ...preselected }: SourceOptions,
  read: ReadInput,
  problems: InputProblem[],
): ChosenCluster => {
  if (preselected.cluster !== undefined)
    return { clustersFile: preselected.file, cluster: preselected.cluster }
  if (isFleetOperation(read('operation'))) return { clustersFile: undefined, cluster: undefined }
  const request = {
    config: expandTilde(read('config'), env),
    cluster: read('cluster'),
    hasHosts: read('hosts') !== '' || read('endpoints') !== '',
    isTerminal: where === 'terminal',
  }
  const file = where && openClustersFile({ ...request, env, readFile })
  problems.push(...(file?.problems ?? []))
  if (file === undefined || file.clusters.length === 0) return { clustersFile: file, cluster: undefined }
  const choice = selectCluster(file, request.cluster)
  if ('problem' in choice) problems.push(choice.problem)
  return { clustersFile: file, cluster: 'cluster' in choice ? choice.cluster : undefined }
}

/** `hosts` and `endpoints` exclude each other, so setting one also overrides the other in the file. */
const ALTERNATIVE: Readonly<Partial<Record<InputName, InputName>>> = {
  hosts: 'endpoints',
  endpoints: 'hosts',
}

/**
 * Returns the cluster's inputs that the invocation does not override, with their locations. Paths are
 * relative to the file, and `@path` is read. An empty value unsets the value from `defaults`.
 */
const readClusterTexts = (
  { clustersFile, cluster, given, env }: ChosenCluster & { given: Texts; env: NodeJS.ProcessEnv },
  { problems, readInputFile }: Collector,
) => {
  const texts: Partial<Record<InputName, string>> = {}
  const clusterFileLines: Partial<Record<InputName, string>> = {}
  if (clustersFile === undefined || cluster === undefined) return { texts, clusterFileLines }
  const resolveFromFile = (written: string): string => {
    const path = expandTilde(written.trim(), env)
    return isAbsolute(path) ? path : join(dirname(clustersFile.path), path)
  }
  for (const [name, { text, line }] of cluster.values) {
    if (name in given || given[ALTERNATIVE[name] ?? name] || text.trim() === '') continue
    clusterFileLines[name] = `${clustersFile.path}:${line}`
    const label = `${clusterFileLines[name]}: ${name}`
    const paths = referencedFiles(text).map(resolveFromFile)
    if (isForPullRequest(env) && paths.some(leavesCheckout))
      problems.push(
        problemWithoutValue(
          label,
          'refers to a file outside the checkout, which is not allowed in a pull request',
        ),
      )
    else if (FILE_CONTENT_INPUTS.has(name) && looksLikePath(text))
      problems.push(pathWithoutAt(label, "'@FILE'"))
    else if (paths.length > 0) texts[name] = paths.map((path) => readInputFile(name, label, path)).join('\n')
    else texts[name] = RUNNER_PATHS.has(name) ? resolveFromFile(text) : text
  }
  return { texts, clusterFileLines }
}

const unknownFlagAdvice = (name: string): string =>
  firstMinorWith(name)
    ? `, but a flag of etcd; add it to etcd-args, as in --etcd-args=--${name}=VALUE`
    : '; etcd-deploy help inputs lists them'

const unknownFlagsAndSettings = ({ env, commandLine, plugin }: SourceOptions): readonly InputProblem[] => [
  ...[...commandLine.flags.keys()]
    .filter((name) => !isInputName(name))
    .map((name) =>
      problemWithoutValue(
        `--${name}`,
        `is not an input${didYouMean(name, INPUT_NAMES, '--') || unknownFlagAdvice(name)}`,
      ),
    ),
  ...(plugin ? unknownVariables(env, PLUGIN, pluginVariables) : []).map(pluginSettingName).map((setting) => {
    const rule = `is not a setting of this plugin; its settings are the inputs${didYouMean(setting, INPUT_NAMES)}`
    return problemWithoutValue(setting, rule)
  }),
]

const unknownVariables = (
  env: NodeJS.ProcessEnv,
  prefix: string,
  variablesOf: (name: InputName) => string | readonly string[],
): readonly string[] => {
  const known = INPUT_NAMES.flatMap((name) => variablesOf(name))
  return Object.keys(env).filter((name) => name.startsWith(prefix) && !known.includes(name))
}

const suggestVariable = (variable: string): string => {
  const name = variable.slice(VARIABLE_PREFIX.length).toLowerCase().replaceAll('_', '-')
  const suggestion = closestWord(name, INPUT_NAMES)
  return suggestion === undefined ? '' : `: did you mean ${variableOf(suggestion)}?`
}

const pluginSettingName = (variable: string): string =>
  variable.slice(PLUGIN.length).toLowerCase().replaceAll('_', '-')

const problemWithoutValue = (input: string, rule: string): InputProblem => ({
  input,
  value: '',
  rule,
  example: '',
})

/** No input is this large. A device or a disk image that is named by mistake is rejected at once. */
const MAX_BYTES = 4 * 1024 * 1024

/**
 * Reads an input's file in UTF-8, or in UTF-16 as PowerShell's `>` writes it. Throws if it cannot be read, is
 * not text, or is larger than 4 MiB.
 */
export const readTextFile = (path: string): string => {
  const file = openSync(path, 'r')
  try {
    const bytes = Buffer.alloc(MAX_BYTES + 1)
    let length = 0
    for (let read = -1; read !== 0 && length < bytes.length; length += read)
      read = readSync(file, bytes, length, bytes.length - length, null)
    if (length > MAX_BYTES)
      throw Object.assign(new Error('too large'), { code: 'larger than 4 MiB, the limit for an input' })
    const text = decodeUtf8OrUtf16(bytes.subarray(0, length))
    if (text.includes('\0')) throw Object.assign(new Error('not text'), { code: NO_TEXT })
    return text
  } finally {
    closeSync(file)
  }
}

const NO_TEXT = 'not a text file, or UTF-16 without a byte order mark; save it as text, in UTF-8'

const ENCODING_OF_MARK: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }

/** Decodes any bytes as UTF-8, or as UTF-16 if they begin with its byte order mark. The mark is kept. */
export const decodeUtf8OrUtf16 = (bytes: Buffer): string =>
  new TextDecoder(ENCODING_OF_MARK[bytes.toString('hex', 0, 2)], { ignoreBOM: true }).decode(bytes)

/**
 * Returns the valid lines of ~/.ssh/known_hosts, and its path. Invalid lines are skipped, as ssh does.
 * Undefined if the file is missing or has no valid line.
 */
export const userKnownHosts = (
  env: NodeJS.ProcessEnv,
  readFile: (path: string) => string,
): FallbackFile | undefined => {
  const path = expandTilde('~/.ssh/known_hosts', env)
  try {
    const lines = readFile(path)
      .split('\n')
      .map((line) => line.trim())
    const text = lines.filter((line) => line !== '' && parseKnownHosts(line).problems.length === 0).join('\n')
    return text === '' ? undefined : { path, text }
  } catch {
    return undefined
  }
}
