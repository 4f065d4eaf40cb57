/** What `init` reads of the repository, and writes there besides workflows: the file and the public keys. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { publicUrl } from '../etcd/releases/release.js'
import { Failure, errorSentence } from '../failure.js'
import { askGit, repositoryRoot } from '../git.js'
import {
  CLUSTERS_FILE,
  type DescribedCluster,
  FILE_KEYS,
  parseClustersFile,
  RUN_BESIDE_SECRETS,
} from '../inputs/clusters-file.js'
import { holdsMirrorLogin } from '../inputs/mirror.js'
import { parseHttpUrl } from '../inputs/parse.js'
import { collectInputTexts, readTextFile } from '../inputs/source.js'
import { specOf, CLUSTER_NAME, DEFAULTS, inputFailure, type InputName } from '../inputs/table.js'
import { addCluster } from './add-cluster.js'
import { type ChangedFile, isTaken, type NewFile } from './files.js'
import type { InitRequest, InputTexts } from './decisions.js'
import { readOnlyEnvironment } from './workflows.js'

/** Returns the nearest etcd-clusters.yml from `folder` up to `root`, or else the place for one in `root`. */
export const usualConfigPath = (folder: string, root: string): string => {
  const path = join(folder, CLUSTERS_FILE)
  return folder === root || existsSync(path) ? path : usualConfigPath(dirname(folder), root)
}

const ORIGIN = 'refs/remotes/origin/'

export interface Remotes {
  /** The default branch of `origin`, or the two usual names if git has not recorded it. */
  readonly branches: readonly string[]
  readonly host: 'github.com' | 'other' | 'none'
}

/** Asks git, because `.git` is only a file in a linked worktree or a submodule. */
export const readRemotes = async (root: string, print: (line: string) => void): Promise<Remotes> => {
  const usual = ['main', 'master']
  const urls = repositoryRoot(root) === undefined ? '' : await askGit(root, 'remote', '--verbose')
  if (urls === undefined)
    print(`Warning: git cannot read ${root}, so init assumes that its default branch is main or master`)
  const head = urls === undefined ? '' : await askGit(root, 'symbolic-ref', `${ORIGIN}HEAD`)
  return {
    branches: head?.startsWith(ORIGIN) ? [head.slice(ORIGIN.length)] : usual,
    host: !urls ? 'none' : /\bgithub\.com[:/]/i.test(urls) ? 'github.com' : 'other',
  }
}

/**
 * Returns the text of the file with its byte order mark, and the encoding that gives its bytes back. The text
 * is empty if there is no file. Throws Failure if it cannot be read, or not be written back as it is.
 */
const readConfig = (path: string): Pick<ChangedFile, 'path' | 'text' | 'encoding'> => {
  if (!isTaken(path)) return { path, text: '', encoding: 'utf8' }
  let bytes: Buffer
  try {
    // This refuses what is too large, or no text.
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
export const existingClusters = (path: string): readonly DescribedCluster[] =>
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
 * Returns the inputs that a new cluster of this name gets from `defaults`, with the files that they name
 * read. Throws Failure if the file has problems.
 */
export const inheritedInputs = (path: string, name: string, env: NodeJS.ProcessEnv): InputTexts => {
  const { cluster } = addCluster(readConfig(path), name, { hosts: '' })
  const source = collectInputTexts({
    env: { HOME: env['HOME'] },
    commandLine: { flags: new Map(), faults: [] },
    plugin: false,
    readFile: readTextFile,
    file: { path, clusters: [cluster], problems: [] },
    cluster,
  })
  if (source.problems.length > 0) throw inputFailure(source.problems)
  return Object.fromEntries(
    FILE_KEYS.filter((key) => key in source.origins).map((key) => [key, source.read(key)]),
  )
}

/** The public inputs that get a file of their own, in a folder with the cluster's name. */
const PUBLIC_FILES: InputTexts = {
  'ssh-known-hosts': 'known_hosts',
  'ca-cert': 'ca.pem',
  'client-cert': 'client.pem',
}

/** Splits a `uses` that is not a local path. `server` is only set for a URL, and ends with a slash. */
const splitUses = (uses: string) => {
  const [, server, repository, ref] = /^(\w+:\/\/[^/]+\/)?([^/@]+\/[^/@]+)(?:\/[^@]*)?@(.+)$/.exec(uses) ?? []
  return { server, repository, ref }
}

/** Returns where editors find the file's schema, for the version of the action in `uses`. */
const schemaAddress = ({ uses, root, configPath }: InitRequest): string => {
  const schema = 'docs/clusters.schema.json'
  if (uses.startsWith('./')) return relative(dirname(configPath), join(root, uses, schema))
  const { server, repository, ref } = splitUses(uses)
  return server
    ? `${server}${repository}/raw/${ref}/${schema}`
    : `https://raw.githubusercontent.com/${repository}/${ref}/${schema}`
}

/** Returns the address of a page of the manual, which the installed CLI does not include. */
export const pageAddress = ({ uses }: InitRequest, page: string): string => {
  if (uses.startsWith('./')) return join(uses, 'docs', page)
  const { server, repository, ref } = splitUses(uses)
  return server
    ? `${server}${repository}/src/${ref}/docs/${page}`
    : `https://github.com/${repository}/blob/${ref}/docs/${page}`
}

/**
 * Returns etcd-clusters.yml with the cluster added, and the public files that it names. It leaves out what
 * equals `defaults` or the built-in default. Reads the file anew, which somebody may have edited during the
 * questions. Throws Failure.
 */
export const describeInRepository = (
  request: InitRequest,
  inputs: InputTexts,
): { readonly config: ChangedFile; readonly files: readonly NewFile[] } => {
  const { cluster, configPath, inherited, cwd } = request
  const folder = dirname(configPath)
  const files: NewFile[] = []
  const values: Partial<Record<InputName, string>> = {}
  for (const name of new Set(['hosts', 'version', ...FILE_KEYS] as const)) {
    const given = inputs[name]?.trim()
    const text = given && holdsMirrorLogin(name, given) ? publicUrl(parseHttpUrl(given)?.href ?? '') : given
    // A certificate for the person's own key is of no use to anybody else.
    if (text === undefined || name === 'ssh-certificate' || RUN_BESIDE_SECRETS.includes(name)) continue
    if (text === (inherited[name] ?? DEFAULTS.get(name))) continue
    const file = text && PUBLIC_FILES[name]
    if (file) files.push({ path: join(folder, cluster, file), text: `${text}\n`, isPrivate: false })
    const isRelative = text !== '' && specOf(name).type === 'local-path' && !isAbsolute(text)
    values[name] = file
      ? `@${cluster}/${file}`
      : isRelative
        ? relative(folder, resolve(cwd, text)) || '.'
        : text
  }
  const old = readConfig(configPath)
  const text = old.text || `# yaml-language-server: $schema=${schemaAddress(request)}\n`
  return { config: { ...old, text: addCluster({ ...old, text }, cluster, values, request.wave).text }, files }
}
