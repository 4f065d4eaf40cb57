/** Finds git work trees on the runner, and keeps keys and snapshots from being committed to them. */
import { execFile } from 'node:child_process'
import { constants, existsSync, realpathSync } from 'node:fs'
import { appendFile, readFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { syncFile } from './durable.js'
import { errorClause, Failure } from './failure.js'

/** Resolves the symbolic links in an absolute path whose last parts may not exist yet. */
export const realPath = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(realPath(dirname(path)), basename(path))

/** Returns the root of the Git work tree that an absolute path is in, or undefined if it is in none. */
export const repositoryRoot = (path: string): string | undefined => {
  for (let directory = realPath(path); ; directory = dirname(directory)) {
    if (existsSync(join(directory, '.git'))) return directory
    if (directory === dirname(directory)) return undefined
  }
}

const HEADING = '# Keys and snapshots written by etcd-deploy'

const addIgnoreRules = async (path: string, rules: readonly string[]): Promise<void> => {
  // git does not read a .gitignore that is a symbolic link.
  const { O_APPEND, O_CREAT, O_NOFOLLOW, O_WRONLY } = constants
  const text = existsSync(path) ? await readFile(path, { encoding: 'utf8', flag: O_NOFOLLOW }) : ''
  const lines = text.split(/\r?\n/)
  const missing = rules.filter((rule) => !lines.includes(rule))
  if (missing.length === 0) return
  const added = `${text && '\n'}${[HEADING, ...missing].join('\n')}\n`
  await appendFile(path, added, { flag: O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW })
  // The rules must not be lost in a power loss that the key survives.
  syncFile(path)
}

/** Returns the output of a git command that only reads, or undefined if it fails or git cannot run. */
export const queryGit = (directory: string, ...args: readonly string[]): Promise<string | undefined> =>
  new Promise((done) => {
    const options = { env: { PATH: process.env['PATH'], HOME: process.env['HOME'] }, timeout: 10_000 }
    // core.fsmonitor would run a command from the repository's configuration.
    execFile('git', ['-C', directory, '-c', 'core.fsmonitor=', ...args], options, (error, stdout) =>
      done(error ? undefined : stdout.trimEnd()),
    )
  })

/** Returns a file that is tracked although a rule ignores it. Empty if there is none, or git cannot run. */
const findTrackedFile = async (directory: string, patterns: readonly string[]): Promise<string> => {
  const args = ['ls-files', '--cached', '--ignored', '--exclude-standard', '--', ...patterns]
  return (await queryGit(directory, ...args))?.split('\n')[0] ?? ''
}

/**
 * Makes git ignore the files that match `patterns` directly in an existing directory, if it is in a work
 * tree. Call it before writing them. The rules go into the directory's own .gitignore, which takes
 * precedence over every other ignore file. Warns if such a file is already tracked. Throws Failure.
 */
export const ignoreInGit = async (
  directory: string,
  patterns: readonly string[],
  warn?: (message: string) => void,
): Promise<void> => {
  if (patterns.length === 0 || repositoryRoot(resolve(directory)) === undefined) return
  const path = join(directory, '.gitignore')
  await addIgnoreRules(
    path,
    patterns.map((pattern) => `/${pattern}`),
  ).catch((cause: unknown) => {
    throw new Failure({ what: `cannot update ${path}`, why: errorClause(cause), cause })
  })
  const tracked = await findTrackedFile(directory, patterns)
  if (tracked !== '')
    warn?.(
      `git already tracks ${join(directory, tracked)}, and ${path} only ignores new files; untrack it with git rm --cached, or add a "!" rule at the end of that .gitignore if you commit such files on purpose`,
    )
}
