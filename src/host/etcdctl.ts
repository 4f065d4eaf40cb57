/** Runs etcdctl and etcdutl on a host, singly or in batches. */

import { PassThrough, type Readable, type Writable } from 'node:stream'
import type { NextStep, AdvisedRun } from '../failure.js'
import type { CommandResult, HostSession } from '../ssh/host-session.js'
import { formatDuration } from '../time/format.js'
import { commandOnHost, passwordLine, restoreRequestedEndpoint } from './as-member.js'
import { type Rows, rowsByKey } from './rows.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

export const fromBase64 = (encoded: string | undefined): string =>
  Buffer.from(encoded ?? '', 'base64').toString('utf8')

/** Decodes a base64 copy of `/proc/PID/cmdline` into its arguments. */
export const decodeArgv = (encoded: string | undefined): readonly string[] =>
  fromBase64(encoded).replace(/\0$/, '').split('\0')

/** Exit codes of timeout(1): the program ended on SIGTERM (125 with uutils 0.0.30), or it needed SIGKILL. */
const EXITS_TIMED_OUT = [124, 125, 137]

/** Time for the answer to travel, on top of the deadline that the host enforces. */
const GRACE_MS = 5_000

/**
 * Runs etcdctl or etcdutl on a host. A timeout gives exit code 124, 125 or 137. Throws Failure only if the
 * session is lost.
 */
export const runEtcdctl = (site: Site, { argv, timeoutMs }: TimedCommand): Promise<CommandResult> =>
  runWithTimeout(site, sh.etcdctl, argv, timeoutMs, [])

export const etcdctlOn =
  (site: Site) =>
  (argv: readonly string[], timeoutMs: number, digest?: DigestInput): Promise<CommandResult> =>
    digest
      ? runDigest(site, commandOnHost(site, argv), timeoutMs, {
          ...digest,
          stdin: passwordLine(site) + digest.stdin,
        })
      : runEtcdctl(site, { argv, timeoutMs })

/** etcdctl's stdin, and the revision argument of sh/etcdctl/digest-keys.sh. */
interface DigestInput {
  readonly stdin: string
  readonly watched: string
}

/** Returns the start of a command line that replaces the keys in etcdctl's output with a digest. */
export const digestPrefix = ({ watched }: DigestInput, timeoutMs: number): readonly string[] => [
  'sh',
  '-c',
  sh['digest-keys'],
  'sh',
  watched,
  formatSeconds(timeoutMs),
]

/** Runs a complete etcdctl command line on a host for its digest. Throws Failure if the session is lost. */
export const runDigest = (
  session: HostSession,
  command: readonly string[],
  timeoutMs: number,
  digest: DigestInput,
): Promise<CommandResult> =>
  session.run({
    label: 'read a digest of the keys',
    script: sh.etcdctl,
    args: [formatSeconds(timeoutMs + GRACE_MS), ...digestPrefix(digest, timeoutMs), ...command],
    stdin: digest.stdin,
    timeoutMs: timeoutMs + 2 * GRACE_MS,
  })

/**
 * Runs etcdctl or etcdutl on the database of a stopped member. If a process has locked the database, nothing
 * runs and the exit code is 21.
 */
export const runEtcdctlOffline = (
  site: Site,
  database: string,
  { argv, timeoutMs }: TimedCommand,
): Promise<CommandResult> => runWithTimeout(site, sh['etcdctl-offline'], argv, timeoutMs, [database])

/** Runs `etcdctl snapshot save` for `path`, and syncs the partial file in small pieces while it grows. */
export const saveSnapshotPaced = (
  site: Site,
  path: string,
  { argv, timeoutMs }: TimedCommand,
): Promise<CommandResult> => runWithTimeout(site, sh['etcdctl-paced'], argv, timeoutMs, [`${path}.part`])

/** Runs `etcdctl txn --interactive` with one request, and prints the time before and after it. */
export const runTimedTransaction = (
  site: Site,
  { argv, timeoutMs }: TimedCommand,
  request: string,
): Promise<CommandResult> => runWithTimeout(site, sh['time-write'], argv, timeoutMs, [request])

export interface Streams {
  readonly stdin: Readable
  readonly stdout: Writable
  readonly stderr: Writable
}

/** Effectively no limit. timeout(1) is still used because it forwards signals, even into a container. */
const TEN_YEARS_MS = 10 * 365 * 86_400_000

/** etcdctl 3.6 prints a warning about ETCDCTL_API at every call. 3.4 and 3.5 do not need the variable. */
const WITHOUT_API_VARIABLE = ['sh', '-c', 'unset ETCDCTL_API; exec "$@"', 'sh']

/**
 * Runs etcdctl on a host with a user's arguments and streams, until it exits or the session is closed, and
 * returns its exit status. Throws Failure if it is cut off.
 */
export const attachEtcdctl = async (
  site: Site,
  endpoints: string,
  args: readonly string[],
  { stdin, stdout, stderr }: Streams,
): Promise<number> => {
  const input = new PassThrough()
  input.write(passwordLine(site))
  const { code } = await site.run({
    label: 'run etcdctl',
    script: sh.etcdctl,
    // The user's arguments bypass `commandOnHost`, which would rewrite the path of a snapshot.
    args: [
      formatSeconds(TEN_YEARS_MS),
      ...WITHOUT_API_VARIABLE,
      ...commandOnHost(site, ['etcdctl', `--endpoints=${endpoints}`]),
      ...args,
    ],
    stdin: stdin.pipe(input),
    stdout,
    stderr,
    timeoutMs: 30_000,
  })
  return code
}

/** Runs etcdctl or etcdutl as `commandOnHost` rewrites it, through a script that enforces the timeout. */
const runWithTimeout = async (
  site: Site,
  script: string,
  argv: readonly string[],
  timeoutMs: number,
  scriptArgs: readonly string[],
): Promise<CommandResult> => {
  const result = await site.run({
    label: commandLabel(argv),
    script,
    args: [...scriptArgs, formatSeconds(timeoutMs), ...commandOnHost(site, argv)],
    stdin: passwordLine(site),
    timeoutMs: timeoutMs + GRACE_MS,
  })
  const stdout = restoreRequestedEndpoint(site, argv, result.stdout)
  return { ...result, stdout, stderr: result.stderr + timeoutMessage(result, timeoutMs) }
}

/**
 * Returns a function that runs etcdctl on a host, and saves round trips. A call with the first of `commands`
 * also runs the others, in parallel, if the first succeeds. Each stored result answers one later call with
 * that command.
 */
export const prefetchingEtcdctl = (site: Site, commands: readonly TimedCommand[]) => {
  const run = etcdctlOn(site)
  const [first] = commands
  const prefetched = new Map<string, CommandResult>()
  const runBatch = async (): Promise<CommandResult | undefined> => {
    const { stdout } = await site.run({
      label: 'run etcdctl',
      script: sh['etcdctl-batch'],
      args: commands.flatMap((command) => batchArguments(site, [command], command !== first)),
      stdin: passwordLine(site),
      timeoutMs: commands.reduce((sum, { timeoutMs }) => sum + timeoutMs, GRACE_MS),
    })
    const [answer, ...others] = batchResults(site, commands, batchRows(stdout))
    others.forEach((other, index) => prefetched.set(commandKey(commands[index + 1]!.argv), other))
    return answer
  }
  return async (argv: readonly string[], timeoutMs: number): Promise<CommandResult> => {
    const name = commandKey(argv)
    const output = first && name === commandKey(first.argv) ? await runBatch() : prefetched.get(name)
    // A prefetched result is used only once: for a later call it would be stale.
    prefetched.delete(name)
    return output ?? run(argv, timeoutMs)
  }
}

const commandKey = (argv: readonly string[]): string => argv.join('\0')

export interface TimedCommand {
  readonly argv: readonly string[]
  readonly timeoutMs: number
}

/** Encodes a batch of commands as arguments for sh/lib/etcdctl-batch.sh. */
export const batchArguments = (
  site: Site,
  commands: readonly TimedCommand[],
  isPasswordVerified = false,
): readonly string[] =>
  commands.flatMap(({ argv, timeoutMs }) => {
    const args = commandOnHost(site, argv, isPasswordVerified)
    return [formatSeconds(timeoutMs), String(args.length), ...args]
  })

/** Picks the rows that sh/lib/etcdctl-batch.sh printed out of a script's output. */
export const batchRows = (stdout: string): Rows => rowsByKey(stdout)('etcdctl')

/** Decodes the rows of a batch into one result for each command that ran, in order. */
export const batchResults = (
  site: Site,
  commands: readonly TimedCommand[],
  rows: Rows,
): readonly CommandResult[] =>
  rows.map(([code, stdout, stderr], index) => {
    const json = restoreRequestedEndpoint(site, commands[index]?.argv ?? [], fromBase64(stdout))
    const result = { code: Number(code), stdout: json, stderr: fromBase64(stderr) }
    return { ...result, stderr: result.stderr + timeoutMessage(result, commands[index]?.timeoutMs ?? 0) }
  })

const commandLabel = ([program = 'etcdctl']: readonly string[]): string => `run ${program}`

const formatSeconds = (timeoutMs: number): string => (timeoutMs / 1000).toFixed(3)

const timeoutMessage = ({ code }: Pick<CommandResult, 'code'>, timeoutMs: number): string =>
  EXITS_TIMED_OUT.includes(code) ? `\nError: no answer within ${formatDuration(timeoutMs)}\n` : ''

/** The reason why an installed program could not be started, and the advice. Each is a clause. */
export interface CannotRun extends NextStep {
  readonly why: string
}

/**
 * Explains why a program could not be started, from the error of timeout(1), a shell or the program loader.
 * Returns undefined for an unknown error.
 */
export const explainExecError = (message: string, binDir: string): CannotRun | undefined => {
  const found = REASONS.find(({ pattern }) => pattern.test(message))
  return found && { why: `${found.why} (${message})`, next: found.next(binDir), nextRun: found.nextRun }
}

const REASONS: readonly {
  readonly pattern: RegExp
  readonly why: string
  readonly next: (binDir: string) => string
  readonly nextRun?: AdvisedRun
}[] = [
  {
    pattern: /permission denied|operation not permitted/i,
    why: 'the host does not permit running its etcd',
    next: (binDir) =>
      `check that ${binDir} is not on a file system that is mounted noexec (see /proc/mounts), and that no security policy of the host forbids it (SELinux, AppArmor, fapolicyd)`,
  },
  {
    // This must precede the next pattern, which the same error of the loader also matches.
    pattern: /cannot open shared object file/i,
    why: 'its etcd needs libraries that this host does not have',
    next: () => 'install them, or use an official etcd release archive, whose binaries need none',
  },
  {
    // The binary itself exists, so the missing file is its loader.
    pattern: /no such file or directory|required file not found/i,
    why: 'its etcd needs a program loader (ld.so) that this host does not have',
    next: () => 'use an official etcd release archive, whose binaries need none',
  },
  {
    pattern: /cannot allocate memory|out of memory/i,
    why: 'the host has no memory left to start etcd',
    next: () => 'check free -m there',
  },
  {
    pattern: /text file busy/i,
    why: 'another process is writing to its etcd binary',
    next: () => 'run again when that process has finished',
    nextRun: {},
  },
]

export const nonEmptyLines = (stdout: string): readonly string[] =>
  stdout.split('\n').filter((line) => line !== '')
