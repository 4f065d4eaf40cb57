/** Reads the user's repository for `init`, and builds the cluster file and the public files next to it. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { publicUrl } from '../etcd/releases/release.js'
import { Failure, errorSentence } from '../failure.js'
import { queryGit, repositoryRoot } from '../git.js'
import {
  CLUSTERS_FILE,
  type ClusterEntry,
  FILE_KEYS,
  parseClustersFile,
  COMMAND_INPUTS,
} from '../inputs/clusters-file.js'
import { containsMirrorLogin } from '../inputs/mirror.js'
import { parseHttpUrl } from '../inputs/parse.js'
import { collectInputTexts, readTextFile } from '../inputs/source.js'
import { specOf, CLUSTER_NAME, DEFAULTS, inputFailure, type InputName } from '../inputs/table.js'
import { addCluster } from './add-cluster.js'
import { type ChangedFile, isTaken, type NewFile } from './files.js'
import type { InitRequest, InputTexts } from './types.js'
import { readOnlyEnvironment } from './workflows.js'

/** Returns the nearest etcd-clusters.yml from `directory` up to `root`, or else its path in `root`. */
export const defaultConfigPath = (directory: string, root: string): string => {
  const path = join(directory, CLUSTERS_FILE)
  return directory === root || existsSync(path) ? path : defaultConfigPath(dirname(directory), root)
}

const ORIGIN = 'refs/remotes/origin/'

export interface Remotes {
  /** The default branch of `origin`, or the two usual names if git has not recorded it. */
  readonly branches: readonly string[]
  readonly host: 'github.com' | 'other' | 'none'
}

/** Runs git instead of reading `.git`, which is only a file in a linked worktree or a submodule. */
export const readRemotes = async (root: string, print: (line: string) => void): Promise<Remotes> => {
  const usualBranches = ['main', 'master']
  const urls = repositoryRoot(root) === undefined ? '' : await queryGit(root, 'remote', '--verbose')
  if (urls === undefined)
    print(`Warning: git cannot read ${root}, so init assumes that its default branch is main or master`)
  const head = urls === undefined ? '' : await queryGit(root, 'symbolic-ref', `${ORIGIN}HEAD`)
  return {
    branches: head?.startsWith(ORIGIN) ? [head.slice(ORIGIN.length)] : usualBranches,
    host: !urls ? 'none' : /\bgithub\.com[:/]/i.test(urls) ? 'github.com' : 'other',
  }
}

/**
 * Returns the file's text, including any byte order mark, and its encoding. The text is empty if there is no
 * file. Throws Failure if the file cannot be read, or could not be written back byte for byte.
 */
export const readConfig = (path: string): Pick<ChangedFile, 'path' | 'text' | 'encoding'> => {
  if (!isTaken(path)) return { path, text: '', encoding: 'utf8' }
  let bytes: Buffer
  try {
    // Throws for a file that is too large or binary.
    readTextFile(path)
    bytes = readFileSync(path)
  } catch (cause) {
    const { code = errorSentence(cause) } = cause as NodeJS.ErrnoException
    throw new Failure({ what: `cannot read ${path}`, why: code, cause })
  }
  const encoding = bytes[0] === 0xff ? 'utf16le' : 'utf8'
  const text = bytes.toString(encoding)
  if (!text.includes('\0') && Buffer.from(text, encoding).equals(bytes)) return { path, text, encoding }
  throw new Failure({ what: `cannot extend ${path} in the encoding that it has`, next: 'save it as UTF-8' })
}

/** Returns the clusters in a file that need not exist. Throws Failure if it cannot be read. */
export const existingClusters = (path: string): readonly ClusterEntry[] =>
  parseClustersFile(path, readConfig(path).text).clusters

export const clusterNamesIn = (path: string): readonly string[] =>
  existingClusters(path).map(({ name }) => name)

/**
 * Names are compared without regard to case, because GitHub ignores it. Throws Failure if the name cannot be
 * used.
 */
export const checkNewName = (name: string, others: readonly string[]): void => {
  const next = 'choose another name (--cluster)'
  if (!CLUSTER_NAME.test(name))
    throw new Failure({ what: 'the name of a cluster has up to 63 letters, digits, ".", "_" or "-"', next })
  if (name === 'defaults') throw new Failure({ what: 'defaults is a word of the file itself', next })
  const environments = (cluster: string) => [
    cluster.toLowerCase(),
    readOnlyEnvironment(cluster.toLowerCase()),
  ]
  const other = others.find((one) => environments(one).some((its) => environments(name).includes(its)))
  if (other === undefined) return
  throw new Failure({
    what:
      other.toLowerCase() === name.toLowerCase()
        ? `the file already has a cluster named ${other}, and init replaces none`
        : `${name} would share a GitHub environment with the cluster ${other}`,
    next,
  })
}

/**
 * Returns the inputs that a new cluster inherits from `defaults`, with `@path` values expanded. Throws
 * Failure if the file has problems.
 */
export const inheritedInputs = (path: string, name: string, env: NodeJS.ProcessEnv): InputTexts => {
  const { cluster } = addCluster(readConfig(path), name, { hosts: '' })
  const source = collectInputTexts({
    env: { HOME: env['HOME'] },
    commandLine: { flags: new Map(), errors: [] },
    plugin: false,
    readFile: readTextFile,
    file: { path, clusters: [cluster], problems: [] },
    cluster,
  })
  if (source.problems.length > 0) throw inputFailure(source.problems)
  return Object.fromEntries(
    FILE_KEYS.filter((key) => key in source.clusterFileLines).map((key) => [key, source.read(key)]),
  )
}

/** The public inputs that are written to their own files, in a directory named after the cluster. */
const PUBLIC_FILES: InputTexts = {
  'ssh-known-hosts': 'known_hosts',
  'ca-cert': 'ca.pem',
  'client-cert': 'client.pem',
}

/** Splits a `uses:` that is not a local path. `server` is only set for a URL, and ends with a slash. */
const splitActionRef = (text: string) => {
  const [, server, repository, ref] = /^(\w+:\/\/[^/]+\/)?([^/@]+\/[^/@]+)(?:\/[^@]*)?@(.+)$/.exec(text) ?? []
  return { server, repository, ref }
}

/** Returns the URL or path of the cluster file's JSON schema, for the version of the action in use. */
const schemaUrl = ({ actionRef, root, configPath }: InitRequest): string => {
  const schema = 'docs/clusters.schema.json'
  if (actionRef.startsWith('./')) return relative(dirname(configPath), join(root, actionRef, schema))
  const { server, repository, ref } = splitActionRef(actionRef)
  return server
    ? `${server}${repository}/raw/${ref}/${schema}`
    : `https://raw.githubusercontent.com/${repository}/${ref}/${schema}`
}

/** Returns the URL of a page of the manual, which the installed CLI does not include. */
export const manualPageUrl = ({ actionRef }: InitRequest, page: string): string => {
  if (actionRef.startsWith('./')) return join(actionRef, 'docs', page)
  const { server, repository, ref } = splitActionRef(actionRef)
  return server
    ? `${server}${repository}/src/${ref}/docs/${page}`
    : `https://github.com/${repository}/blob/${ref}/docs/${page}`
}

/**
 * Returns etcd-clusters.yml with the cluster added, and the public files that it refers to. Omits values that
 * equal `defaults` or the built-in default. Reads the file again, because it may have been edited during the
 * prompts. Throws Failure.
 */
export const repositoryFiles = (
  request: InitRequest,
  inputs: InputTexts,
): { readonly config: ChangedFile; readonly files: readonly NewFile[] } => {
  const { cluster, configPath, inherited, cwd } = request
  const directory = dirname(configPath)
  const files: NewFile[] = []
  const values: Partial<Record<InputName, string>> = {}
  for (const name of new Set(['hosts', 'version', ...FILE_KEYS] as const)) {
    const given = inputs[name]?.trim()
    const text =
      given && containsMirrorLogin(name, given) ? publicUrl(parseHttpUrl(given)?.href ?? '') : given
    // A certificate for the user's personal key is of no use to anybody else.
    if (text === undefined || name === 'ssh-certificate' || COMMAND_INPUTS.includes(name)) continue
    if (text === (inherited[name] ?? DEFAULTS.get(name))) continue
    const file = text && PUBLIC_FILES[name]
    if (file) files.push({ path: join(directory, cluster, file), text: `${text}\n`, isPrivate: false })
    const isRelative = text !== '' && specOf(name).type === 'local-path' && !isAbsolute(text)
    values[name] = file
      ? `@${cluster}/${file}`
      : isRelative
        ? relative(directory, resolve(cwd, text)) || '.'
        : text
  }
  const old = readConfig(configPath)
  const text = old.text || `# yaml-language-server: $schema=${schemaUrl(request)}\n`
  return { config: { ...old, text: addCluster({ ...old, text }, cluster, values, request.wave).text }, files }
}
