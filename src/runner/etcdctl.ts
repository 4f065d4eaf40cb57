import { spawn } from 'node:child_process'
import { constants } from 'node:fs'
import { access, stat, mkdir } from 'node:fs/promises'
import { constants as system } from 'node:os'
import { delimiter, isAbsolute, join } from 'node:path'
import type * as Exec from '@actions/exec'
import { type EtcdLogin, withLoginDialTimeout } from '../cluster/auth/access.js'
import type { EtcdctlResult } from '../etcd/api/etcdctl.js'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { withPartialFile } from './archive.js'

/** @actions/exec is loaded on first use. */
const getExecOutput: typeof Exec.getExecOutput = async (name, ...rest) => {
  // Given a bare name, @actions/exec prints a line to stdout for each directory on PATH that it cannot
  // search. It parses its first argument as a command line, so the path is quoted.
  const path = (await programOnPath(name, process.env['PATH'])) ?? name
  const exec = await import('@actions/exec')
  return exec.getExecOutput(`"${path.replaceAll('"', '\\"')}"`, ...rest)
}

/** Child processes get no inputs, no tokens, and no ETCDCTL_*, which etcdctl rejects together with flags. */
const INHERITED_VARIABLES = ['PATH', 'HOME', 'TMPDIR', 'LANG', 'LC_ALL']

/** The time between SIGTERM and SIGKILL. */
const KILL_AFTER_S = 2

/** The exit statuses of coreutils' timeout after it sent SIGTERM or SIGKILL. */
const TIMED_OUT: readonly number[] = [124, 137]

/** The status for a failure of timeout itself. uutils 0.0.30 also uses it after SIGTERM. */
const TIMEOUT_FAILED = 125

export const childEnvironment = (env: NodeJS.ProcessEnv): Record<string, string> =>
  Object.fromEntries(
    INHERITED_VARIABLES.flatMap((name) => {
      const value = env[name]
      return value === undefined ? [] : [[name, value]]
    }),
  )

/**
 * Runs etcdctl on the runner without logging, and returns its output and exit status, zero or not. Throws
 * Failure if it cannot be started, times out or is killed. A login goes into its environment, because other
 * users could read an argument.
 */
export const runLocalEtcdctl = async (
  argv: readonly string[],
  timeoutMs: number,
  login?: EtcdLogin,
  stdin?: string,
): Promise<EtcdctlResult> => {
  const program = argv[0] ?? ''
  // @actions/exec cannot kill a process that hangs, so coreutils' timeout does.
  const limit = ['-k', String(KILL_AFTER_S), String(Math.ceil(timeoutMs / 1000))]
  const args = login ? withLoginDialTimeout(argv) : argv
  const startedAt = Date.now()
  const { exitCode, stdout, stderr } = await getExecOutput('timeout', [...limit, ...args], {
    silent: true,
    ignoreReturnCode: true,
    env: etcdctlEnvironment(login),
    ...(stdin && { input: Buffer.from(stdin) }),
  }).catch((cause: unknown) => {
    throw new Failure({ what: `cannot run ${program} on this machine`, why: messageOfThrown(cause), cause })
  })
  // A killed timeout (it may kill itself together with the command) has no exit code, whatever the types say.
  const killed = typeof exitCode !== 'number'
  const isLate = Date.now() - startedAt >= timeoutMs
  if (TIMED_OUT.includes(exitCode) || (isLate && (killed || exitCode === TIMEOUT_FAILED))) {
    throw unfinishedFailure(argv, `it did not end within ${timeoutMs} ms`)
  }
  if (killed) throw unfinishedFailure(argv, 'it was killed')
  return { code: exitCode, stdout, stderr }
}

const etcdctlEnvironment = (login: EtcdLogin | undefined): Record<string, string> => ({
  ...childEnvironment(process.env),
  ...(login && { ETCDCTL_USER: login.user, ETCDCTL_PASSWORD: login.password() }),
})

/**
 * Runs etcdctl with the standard streams of this process, until it ends or `signal` is aborted. Returns its
 * exit status as a shell would. Throws Failure if it cannot be started.
 */
export const attachLocalEtcdctl = (
  [program = '', ...args]: readonly string[],
  login: EtcdLogin | undefined,
  signal: AbortSignal,
): Promise<number> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const child = spawn(program, args, { stdio: 'inherit', env: etcdctlEnvironment(login) })
    signal.addEventListener('abort', () => child.kill(), { once: true })
    child.once('exit', (code, name) => resolve(code ?? 128 + system.signals[name!]))
    child.once('error', (cause) =>
      reject(new Failure({ what: `cannot run ${program}`, why: cause.message, cause })),
    )
  })

const unfinishedFailure = (argv: readonly string[], why: string): Failure =>
  new Failure({
    what: `${argv
      .filter((word) => !word.startsWith('-'))
      .slice(0, 3)
      .join(' ')} was not finished on this machine`,
    why,
    state: 'its outcome is unknown',
    next: 'check that this machine reaches the endpoint, and has processor time and memory to spare',
  })

const messageOfThrown = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Returns a program's path in the absolute directories of a search path, or undefined if none has it. */
export const programOnPath = async (
  name: string,
  searchPath: string | undefined,
): Promise<string | undefined> => {
  for (const directory of (searchPath ?? '').split(delimiter)) {
    const candidate = join(directory, name)
    if (isAbsolute(directory) && (await isProgram(candidate))) return candidate
  }
  return undefined
}

export const isProgram = async (path: string): Promise<boolean> => {
  try {
    await access(path, constants.X_OK)
    return (await stat(path)).isFile()
  } catch {
    return false
  }
}

/** Debian's packages with the programs that are run on the runner. */
const PACKAGES = { timeout: 'coreutils', tar: 'tar', gzip: 'gzip' } as const

export type Tool = keyof typeof PACKAGES

/** Throws Failure if the runner lacks one of these tools, so that the error is not attributed to a member. */
export const requireTools = async (tools: readonly Tool[], searchPath: string | undefined): Promise<void> => {
  const found = await Promise.all(tools.map((tool) => programOnPath(tool, searchPath)))
  const missing = tools.filter((_, index) => found[index] === undefined)
  if (missing.length === 0) return
  throw new Failure({
    what: `this machine lacks ${missing.join(' and ')}`,
    why: `no directory in its PATH (${searchPath ?? ''}) has ${missing.length === 1 ? 'it' : 'them'}`,
    state: 'no endpoint was queried',
    next: `install ${[...new Set(missing.map((tool) => PACKAGES[tool]))].join(' and ')} on this machine, or correct its PATH`,
  })
}

/** The binaries of a release that are run on the runner. */
export type EtcdTool = 'etcdctl' | 'etcdutl'

/**
 * Returns why this file is not a usable `tool`, or undefined if `TOOL version` prints a version. The file may
 * be for another architecture, or lack libraries. Throws Failure if the call cannot start or finish.
 */
export const whyToolUnusable = async (
  path: string,
  tool: EtcdTool = 'etcdctl',
): Promise<string | undefined> => {
  const { code, stdout, stderr } = await runLocalEtcdctl([path, 'version'], VERSION_TIMEOUT_MS)
  if (/^(etcd[cu]tl) version: \d/m.exec(stdout)?.[1] === tool) return undefined
  const output = visibleLine(`${stderr}\n${stdout}`)
  return `"${tool} version" ended with exit status ${code}${output === '' ? '' : `: ${output}`}`
}

const VERSION_TIMEOUT_MS = 10_000

/**
 * Unpacks `tool` from a just verified archive into the cache, and returns its path. An earlier copy is never
 * reused, because any job on this runner could have replaced it. Throws Failure if the archive lacks it,
 * or cannot be unpacked.
 */
export const etcdctlFromArchive = async (
  archive: { readonly path: string; readonly sha256: string },
  cacheDir: string,
  tool: EtcdTool = 'etcdctl',
): Promise<string> => {
  await requireTools(['tar', 'gzip'], process.env['PATH'])
  const listing = await runTar(archive.path, ['-tzf', archive.path])
  const member = listing.split('\n').find((name) => `/${name}`.endsWith(`/${tool}`))
  if (member === undefined) {
    throw new Failure({
      what: `no ${tool} in ${archive.path}`,
      next: `give a whole etcd release as archive, or install ${tool} on this machine`,
    })
  }
  return withPartialFile(cacheDir, async (directory, keep) => {
    await mkdir(directory, { mode: 0o700 })
    await runTar(archive.path, ['-xzf', archive.path, '-C', directory, '--no-same-owner', '--', member])
    return keep(archive.sha256, tool, member)
  })
}

const runTar = async (archive: string, args: readonly string[]): Promise<string> => {
  const { exitCode, stdout, stderr } = await getExecOutput('tar', [...args], {
    silent: true,
    ignoreReturnCode: true,
    env: childEnvironment(process.env),
  }).catch((cause: unknown) => ({ exitCode: -1, stdout: '', stderr: String(cause) }))
  if (exitCode === 0) return stdout
  throw new Failure({
    what: `cannot unpack ${archive} on this machine`,
    why: stderr.trim().split('\n')[0] || `tar ended with exit code ${exitCode}`,
    next: 'check the archive, the space in the cache directory, and that tar and gzip are there',
  })
}
