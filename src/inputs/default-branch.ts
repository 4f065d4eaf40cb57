/** Reads a cluster's inputs as the default branch has them, from the git objects of a CI job's checkout. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { Failure } from '../failure.js'
import { parseClustersFile } from './clusters-file.js'
import { collectInputTexts, decodeUtf8OrUtf16, type ReadInput, type Source } from './source.js'

/** An input's file has at most 4 MiB. */
const MAX_OUTPUT_BYTES = 5 * 1024 * 1024

const git = (root: string, args: readonly string[], input = ''): Buffer =>
  execFileSync('git', ['-C', root, ...args], {
    env: { PATH: process.env['PATH'], HOME: process.env['HOME'] },
    input,
    stdio: 'pipe',
    timeout: 10_000,
    maxBuffer: MAX_OUTPUT_BYTES,
  })

/** Follows no links, so that a pull request cannot select another file of the default branch. */
const workTreeOf = (path: string): string => {
  const parent = dirname(path)
  if (parent === path) throw new Error('it is in no git repository')
  return existsSync(join(parent, '.git')) ? parent : workTreeOf(parent)
}

/** Returns a reader for the files of `origin`'s branch, by their paths in the work tree of `path`. */
const openBranch = (path: string, branch: string): ((path: string) => string) => {
  const root = workTreeOf(resolve(path))
  // Unlike rev-parse, show-ref does not fall back to a tag of that name, which any author could push.
  const commit = git(root, ['show-ref', '--verify', '--hash', `refs/remotes/origin/${branch}`])
  return (file) => {
    const name = `${commit.toString().trim()}:${relative(root, resolve(file))}\n`
    const output = git(root, ['cat-file', '--batch=%(objecttype)', '--follow-symlinks'], name)
    const header = 'blob\n'
    if (output.toString('latin1', 0, header.length) !== header) throw new Error(`it has no file ${file}`)
    return decodeUtf8OrUtf16(output.subarray(header.length, -1))
  }
}

/**
 * Returns the inputs that this invocation would have with the cluster file of `branch`. An input whose file
 * is not on that branch is empty. Throws Failure if the branch, the file or the cluster is missing.
 */
export const readOnDefaultBranch = (
  source: Source,
  path: string,
  name: string,
  branch: string,
): ReadInput => {
  const what = `cannot read ${path} on the default branch`
  let readFile: ReturnType<typeof openBranch>
  try {
    readFile = openBranch(path, branch)
  } catch (cause) {
    throw new Failure({
      what,
      why: `git does not find origin/${branch} in the checkout`,
      next: 'install git, and fetch the default branch before this step, such as with fetch-depth: 0 in actions/checkout',
      cause,
    })
  }
  const file = parseClustersFile(
    path,
    textOrEmpty(() => readFile(path)),
  )
  const cluster = file.clusters.find((one) => one.name === name)
  if (cluster === undefined) {
    throw new Failure({
      what,
      why: `origin/${branch} has no such file with the cluster ${name}`,
      next: 'plan the new cluster at a terminal, and merge it without this plan',
    })
  }
  const { read } = collectInputTexts({
    env: {},
    commandLine: { flags: new Map(), errors: [] },
    plugin: false,
    readFile,
    file,
    cluster,
  })
  // The workflow and the runner supply the same values for every branch.
  const isFromJob = (input: Parameters<ReadInput>[0]): boolean =>
    source.setByInvocation.includes(input) || (input in source.fallbackFiles && read(input) === '')
  return (input) => (isFromJob(input) ? source.read(input) : read(input))
}

const textOrEmpty = (read: () => string): string => {
  try {
    return read()
  } catch {
    return ''
  }
}
