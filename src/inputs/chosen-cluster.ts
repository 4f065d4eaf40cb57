import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { shell } from '../advised-command.js'
import { CLUSTERS_FILE, type ClustersFile, type ClusterEntry, parseClustersFile } from './clusters-file.js'
import { looksSecret } from './looks-secret.js'
import { didYouMean, type InputProblem } from './table.js'

/** The inputs and environment that determine which cluster file a run uses. */
export interface ClusterFileOptions {
  /** The inputs `config`, with `~` expanded, and `cluster`. */
  readonly config: string
  readonly cluster: string
  /** True if `hosts` or `endpoints` is given as an input. */
  readonly hasHosts: boolean
  /** True outside CI, where the file is found without `config`, also in parent directories. */
  readonly isTerminal: boolean
  readonly env: NodeJS.ProcessEnv
  readonly readFile: (path: string) => string
}

/** In a run for a pull or merge request, the cluster file is untrusted: the request's author wrote it. */
export const isForPullRequest = (env: NodeJS.ProcessEnv): boolean =>
  ['GITHUB_EVENT_NAME', 'CI_PIPELINE_EVENT', 'DRONE_BUILD_EVENT'].some((name) =>
    env[name]?.startsWith('pull_request'),
  ) ||
  // GitLab merge requests, GitLab pipelines for GitHub pull requests, and Jenkins.
  ['CI_MERGE_REQUEST_IID', 'CI_EXTERNAL_PULL_REQUEST_IID', 'CHANGE_ID'].some((name) => Boolean(env[name]))

const MISNAMED = 'etcd-clusters.yaml'

/**
 * Finds and parses the cluster file. Returns undefined if the run uses none. If the file cannot be read, the
 * result has the reason in `problems`.
 */
export const openClustersFile = (request: ClusterFileOptions): ClustersFile | undefined => {
  const { config, cluster, hasHosts, isTerminal, env, readFile } = request
  const foundPath = config === '' && isTerminal && (cluster !== '' || !hasHosts) ? findUpwards() : undefined
  const usesDefaultPath = config === '' && (cluster !== '' || (isTerminal && !hasHosts))
  const isMisnamed = usesDefaultPath && !existsSync(foundPath ?? CLUSTERS_FILE) && existsSync(MISNAMED)
  if (config === '' && cluster === '' && foundPath === undefined && !isMisnamed) return undefined
  const path = config || (foundPath ?? CLUSTERS_FILE)
  const withProblem = (rule: string): ClustersFile => ({
    path,
    clusters: [],
    problems: [{ input: looksSecret(path) ? 'config' : path, value: '', rule, example: '' }],
  })
  if (isMisnamed) return withProblem(`does not exist; rename ${MISNAMED} to that, or set config to it`)
  if (foundPath?.startsWith('..') && isOwnedByAnotherUser(foundPath, env))
    return withProblem(
      'belongs to another user, and could run commands; if you trust it, pass it with --config',
    )
  // The workflow chooses the path, but the author of a pull request could make it a link.
  if (isForPullRequest(env) && !relative('.', path).startsWith('..') && leavesCheckout(path))
    return withProblem('is a link that leaves the checkout, which is not allowed in a pull request')
  let text: string
  try {
    text = readFile(path)
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT') return withProblem(`cannot be read: ${code}`)
    if (!isTerminal)
      return withProblem('does not exist; check out the repository first, or set config to its path')
    return withProblem(
      config
        ? 'does not exist'
        : `was not found in this directory or its parents; to create it, run ${shell`etcd-deploy init`}`,
    )
  }
  return parseClustersFile(path, text, { isPullRequest: isForPullRequest(env) })
}

const findUpwards = (): string | undefined => {
  for (let directory = process.cwd(); ; directory = dirname(directory)) {
    const path = join(directory, CLUSTERS_FILE)
    if (existsSync(path)) return relative('.', path)
    if (dirname(directory) === directory) return undefined
  }
}

/** The trusted owners are root, the current user, and the user who called sudo. */
const isOwnedByAnotherUser = (path: string, env: NodeJS.ProcessEnv): boolean =>
  ![0, process.getuid?.(), Number(env['SUDO_UID'])].includes(statSync(path).uid)

const MAX_NAMES_SHOWN = 12

/**
 * Returns the cluster with this name, or the only cluster if the name is empty. Otherwise returns a problem.
 * The problem never quotes the name, because that CLI argument may be a secret whose flag was omitted.
 */
export const selectCluster = (
  { path, clusters }: ClustersFile,
  name: string,
): { readonly cluster: ClusterEntry } | { readonly problem: InputProblem } => {
  const cluster = clusters.find((one) => (name === '' ? clusters.length === 1 : one.name === name))
  if (cluster !== undefined) return { cluster }
  const names = clusters.map((one) => one.name)
  const more = names.length > MAX_NAMES_SHOWN ? ` and ${names.length - MAX_NAMES_SHOWN} more` : ''
  const listed = `${names.slice(0, MAX_NAMES_SHOWN).join(', ')}${more}`
  const rule =
    name === ''
      ? `is not set, and ${path} has several clusters; choose one of ${listed}`
      : `is not in ${path}${didYouMean(name, names) || didYouMean(name, ['all'], '--') || `, which has ${listed}`}`
  return { problem: { input: name === '' ? 'cluster' : 'the cluster name', value: '', rule, example: '' } }
}

/**
 * Returns the paths of a value that consists of `@path` lines, as written. Empty for any other value,
 * including known_hosts lines that begin with `@cert-authority` or `@revoked`.
 */
export const referencedFiles = (text: string): readonly string[] => {
  const isFile = (line: string): boolean => /^@(?!cert-authority\s|revoked\s)/.test(line)
  // Every cluster may inherit a long value, which is not split if its first line decides.
  if (!isFile(text.trim())) return []
  const lines = text.trim().split('\n')
  return lines.every(isFile) ? lines.map((line) => line.slice(1)) : []
}

/**
 * Checks whether a path, with links resolved, is outside the checkout or inside `.git`. A pull request could
 * use such a path to get the file quoted in the log.
 */
export const leavesCheckout = (path: string): boolean => {
  const parts = relative(realpathSync('.'), existsSync(path) ? realpathSync(path) : resolve(path)).split(sep)
  return parts.includes('..') || parts.includes('.git')
}
