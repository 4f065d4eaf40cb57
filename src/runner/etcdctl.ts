import { getExecOutput } from '@actions/exec'
import { constants } from 'node:fs'
import { access, stat, mkdir } from 'node:fs/promises'
import { delimiter, isAbsolute, join } from 'node:path'
import type { RunEtcdctl } from '../etcd/etcdctl.js'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { withPartialFile } from './archive.js'

/** What a child of ours may see of the environment: nothing of ETCDCTL_* (fatal beside flags), no inputs, no tokens. */
const PASSED_ON = ['PATH', 'HOME', 'TMPDIR', 'LANG', 'LC_ALL']

/** How long a process has, after it was asked to end, until it is killed. */
const KILL_AFTER_S = 2

/** coreutils timeout: the command was ended by TERM, or had to be killed. */
const TIMED_OUT: readonly number[] = [124, 137]

export const childEnvironment = (env: NodeJS.ProcessEnv): Record<string, string> =>
  Object.fromEntries(
    PASSED_ON.flatMap((name) => {
      const value = env[name]
      return value === undefined ? [] : [[name, value]]
    }),
  )

/** Runs etcdctl on the runner itself, silently, within its time. */
export const runEtcdctlHere: RunEtcdctl = async (argv, timeoutMs) => {
  const program = argv[0] ?? ''
  // @actions/exec cannot end a process that hangs; coreutils' timeout does it from inside.
  const limit = ['-k', String(KILL_AFTER_S), String(Math.ceil(timeoutMs / 1000))]
  const startedAt = Date.now()
  const { exitCode, stdout, stderr } = await getExecOutput('timeout', [...limit, ...argv], {
    silent: true,
    ignoreReturnCode: true,
    env: childEnvironment(process.env),
  }).catch((cause: unknown) => {
    throw new Failure({ what: `cannot run ${program} on the runner`, why: messageOf(cause), cause })
  })
  // A killed timeout (it may kill itself together with the command) has no exit code, whatever the types say.
  const killed = typeof exitCode !== 'number'
  if (TIMED_OUT.includes(exitCode) || (killed && Date.now() - startedAt >= timeoutMs)) {
    throw unfinished(argv, `it did not end within ${timeoutMs} ms`)
  }
  if (killed) throw unfinished(argv, 'it was killed')
  return { code: exitCode, stdout, stderr }
}

const unfinished = (argv: readonly string[], why: string): Failure =>
  new Failure({
    what: `${argv
      .filter((word) => !word.startsWith('-'))
      .slice(0, 3)
      .join(' ')} was not finished on the runner`,
    why,
    state: 'its outcome is unknown',
    next: 'check that the runner reaches the endpoint, and has processor time and memory to spare',
  })

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Where a program is by this search path, absolute; undefined where it is in none of its folders. */
export const programOnPath = async (
  name: string,
  searchPath: string | undefined,
): Promise<string | undefined> => {
  for (const folder of (searchPath ?? '').split(delimiter)) {
    const candidate = join(folder, name)
    if (isAbsolute(folder) && (await isProgram(candidate))) return candidate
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

/** Throws Failure where the runner lacks any of these, which is then said of the runner and not of a member. */
export const insistOnTools = async (
  tools: readonly Tool[],
  searchPath: string | undefined,
): Promise<void> => {
  const found = await Promise.all(tools.map((tool) => programOnPath(tool, searchPath)))
  const missing = tools.filter((_, index) => found[index] === undefined)
  if (missing.length === 0) return
  throw new Failure({
    what: `the runner lacks ${missing.join(' and ')}`,
    why: `no folder of its PATH (${searchPath ?? ''}) has ${missing.length === 1 ? 'it' : 'them'}`,
    state: 'no endpoint was asked',
    next: `install ${[...new Set(missing.map((tool) => PACKAGES[tool]))].join(' and ')} on the runner, or correct its PATH`,
  })
}

/** The etcdctl of the runner's PATH, absolute; undefined where there is none. */
export const etcdctlOnPath = (searchPath: string | undefined): Promise<string | undefined> =>
  programOnPath('etcdctl', searchPath)

/**
 * Why an etcdctl is of no use here, as a clause: made for another machine, without its libraries, no etcdctl at all. undefined where it
 * says its version. Throws Failure where nothing can be run.
 */
export const whyNoEtcdctl = async (etcdctl: string): Promise<string | undefined> => {
  const { code, stdout, stderr } = await runEtcdctlHere([etcdctl, 'version'], VERSION_TIMEOUT_MS)
  if (/^etcdctl version: \d/m.test(stdout)) return undefined
  const said = visibleLine(`${stderr}\n${stdout}`)
  return `"etcdctl version" ended with exit status ${code}${said === '' ? '' : `: ${said}`}`
}

const VERSION_TIMEOUT_MS = 10_000

/**
 * The etcdctl inside a release archive that was checked a moment ago, unpacked into the cache beside it. Each time anew: what an earlier job left
 * there nobody has checked, and anybody who had that runner may have put there. Throws Failure where the archive holds none or cannot be unpacked.
 */
export const etcdctlFromArchive = async (
  archive: { readonly path: string; readonly sha256: string },
  cacheDir: string,
): Promise<string> => {
  await insistOnTools(['tar', 'gzip'], process.env['PATH'])
  const listing = await tar(archive.path, ['-tzf', archive.path])
  const member = listing.split('\n').find((name) => /(?:^|\/)etcdctl$/.test(name))
  if (member === undefined) {
    throw new Failure({
      what: `no etcdctl in ${archive.path}`,
      next: 'give a whole etcd release as archive, or install etcdctl on the runner',
    })
  }
  return withPartialFile(cacheDir, async (folder, keep) => {
    await mkdir(folder, { mode: 0o700 })
    await tar(archive.path, ['-xzf', archive.path, '-C', folder, '--no-same-owner', '--', member])
    return keep(archive.sha256, 'etcdctl', member)
  })
}

const tar = async (archive: string, args: readonly string[]): Promise<string> => {
  const { exitCode, stdout, stderr } = await getExecOutput('tar', [...args], {
    silent: true,
    ignoreReturnCode: true,
    env: childEnvironment(process.env),
  }).catch((cause: unknown) => ({ exitCode: -1, stdout: '', stderr: String(cause) }))
  if (exitCode === 0) return stdout
  throw new Failure({
    what: `cannot unpack ${archive} on the runner`,
    why: stderr.trim().split('\n')[0] || `tar ended with exit code ${exitCode}`,
    next: 'check the archive, the space in the cache folder, and that tar and gzip are there',
  })
}
