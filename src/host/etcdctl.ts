import type { CommandResult, HostSession } from '../ssh/port.js'
import { formatDuration } from '../time/format.js'
import { mustSucceed } from './refusal.js'
import sh from './sh.json'

/** A text that a script printed in base64; empty where it printed none. */
export const decoded = (coded: string | undefined): string =>
  Buffer.from(coded ?? '', 'base64').toString('utf8')

/** Of `/proc/PID/cmdline`, in base64. */
export const argvOf = (coded: string | undefined): readonly string[] =>
  decoded(coded).replace(/\0$/, '').split('\0')

/** What `timeout` ends with where the time was over, and where the program had to be killed. */
const KILLED_IN_TIME = 124
const KILLED_HARD = 137

/** Room for the answer to travel, on top of the deadline that the host itself keeps. */
const GRACE_MS = 5_000

/**
 * An executor of etcdctl (or etcdutl) on a host: runs an argv whose first word is the program's path, within `timeoutMs`
 * (exit 124 or 137 where it took longer), stdout and stderr apart. Throws Failure only where the session is lost.
 */
export const etcdctlOn =
  (session: HostSession) =>
  (argv: readonly string[], timeoutMs: number): Promise<CommandResult> =>
    timed(session, sh.etcdctl, argv, timeoutMs, [])

/** The same for what reads the database of a member that does not run: nothing is run, and exit 21, where some process has it after all. */
export const etcdctlAtRest =
  (session: HostSession, database: string) =>
  (argv: readonly string[], timeoutMs: number): Promise<CommandResult> =>
    timed(session, sh['etcdctl-at-rest'], argv, timeoutMs, [database])

const timed = async (
  session: HostSession,
  script: string,
  argv: readonly string[],
  timeoutMs: number,
  before: readonly string[],
): Promise<CommandResult> => {
  const result = await session.run({
    label: labelOf(argv),
    script,
    args: [...before, secondsOf(timeoutMs), ...argv],
    timeoutMs: timeoutMs + GRACE_MS,
  })
  return { ...result, stderr: result.stderr + lateWords(result, timeoutMs) }
}

/**
 * The same for who knows what will be asked: where the first of `commands` succeeds, the others are run behind it, side by side and all in one
 * trip to the host, and their answers wait for whoever asks for them next.
 */
export const etcdctlAhead = (session: HostSession, commands: readonly TimedCommand[]) => {
  const run = etcdctlOn(session)
  const [first] = commands
  const waiting = new Map<string, CommandResult>()
  const inTurn = async (): Promise<CommandResult | undefined> => {
    const { stdout } = await session.run({
      label: 'run etcdctl',
      script: sh['etcdctl-in-turn'],
      args: wordsInTurn(commands),
      timeoutMs: commands.reduce((sum, { timeoutMs }) => sum + timeoutMs, GRACE_MS),
    })
    const [answer, ...others] = toldInTurn(commands, rowsIn(stdout))
    others.forEach((other, index) => waiting.set(nameOf(commands[index + 1]!.argv), other))
    return answer
  }
  return async (argv: readonly string[], timeoutMs: number): Promise<CommandResult> => {
    const name = nameOf(argv)
    const told = first && name === nameOf(first.argv) ? await inTurn() : waiting.get(name)
    // An answer is one to the question that is asked next, and no later one.
    waiting.delete(name)
    return told ?? run(argv, timeoutMs)
  }
}

const nameOf = (argv: readonly string[]): string => argv.join('\0')

/** Program and its words, and how long it may take. */
export interface TimedCommand {
  readonly argv: readonly string[]
  readonly timeoutMs: number
}

/** Arguments of a script that runs several in one trip (sh/lib/ask-etcdctl.sh). */
export const wordsInTurn = (commands: readonly TimedCommand[]): readonly string[] =>
  commands.flatMap(({ argv, timeoutMs }) => [secondsOf(timeoutMs), String(argv.length), ...argv])

/** The rows of such a script among the lines of its answer. */
export const rowsIn = (stdout: string): readonly (readonly string[])[] =>
  stdout
    .split('\n')
    .filter((line) => line.startsWith('etcdctl\t'))
    .map((line) => line.split('\t').slice(1))

/** What they tell, one for each command in their order, as `etcdctlOn` gives it. */
export const toldInTurn = (
  commands: readonly TimedCommand[],
  rows: readonly (readonly string[])[],
): readonly CommandResult[] =>
  rows.map(([code, stdout, stderr], index) => {
    const result = { code: Number(code), stdout: decoded(stdout), stderr: decoded(stderr) }
    return { ...result, stderr: result.stderr + lateWords(result, commands[index]?.timeoutMs ?? 0) }
  })

const labelOf = ([program = 'etcdctl']: readonly string[]): string => `run ${program.split('/').at(-1)}`

const secondsOf = (timeoutMs: number): string => (timeoutMs / 1000).toFixed(3)

const lateWords = ({ code }: Pick<CommandResult, 'code'>, timeoutMs: number): string =>
  code === KILLED_IN_TIME || code === KILLED_HARD
    ? `\nError: no answer within ${formatDuration(timeoutMs)}\n`
    : ''

/** Why a program that is there could not be started, and what to do; clauses. */
export interface CannotRun {
  readonly why: string
  readonly next: string
}

/**
 * What a host's words on a program that it could not start come from: the kernel's by way of timeout(1) or a shell, or those of the
 * program loader. undefined where they tell nothing of that.
 */
export const cannotRun = (said: string, binDir: string): CannotRun | undefined => {
  const found = REASONS.find(({ pattern }) => pattern.test(said))
  return found && { why: `${found.why} (${said})`, next: found.next(binDir) }
}

const REASONS: readonly {
  readonly pattern: RegExp
  readonly why: string
  readonly next: (binDir: string) => string
}[] = [
  {
    pattern: /permission denied|operation not permitted/i,
    why: 'the host does not permit running its etcd',
    next: (binDir) =>
      `check that ${binDir} is not on a file system that is mounted noexec (look at /proc/mounts), and that no security policy of the host forbids it (SELinux, AppArmor, fapolicyd)`,
  },
  {
    // Its loader says more than that of a file that is damaged.
    pattern: /cannot open shared object file/i,
    why: 'its etcd needs libraries that this host does not have',
    next: () => 'install them, or use an official etcd release archive, whose binaries need none',
  },
  {
    // Of a file that is there: its loader is not.
    pattern: /no such file or directory|required file not found/i,
    why: 'its etcd needs a program loader (ld.so) that this host does not have',
    next: () => 'use an official etcd release archive, whose binaries need none',
  },
  {
    pattern: /cannot allocate memory|out of memory/i,
    why: 'the host has no memory left to start etcd',
    next: () => 'look at free -m there',
  },
  {
    pattern: /text file busy/i,
    why: 'another process is writing to its etcd binary',
    next: () => 'run again when that process has finished',
  },
]

/** What a script has printed, line by line; none where it has printed nothing. */
export const linesIn = (stdout: string): readonly string[] => stdout.split('\n').filter((line) => line !== '')

/**
 * Has the v2 API of a member of etcd 3.4 any keys, as its latest raft snapshot tells? `none`: there is no snapshot yet. 3.4 has no tool that
 * could be asked. Only reads; throws Failure.
 */
export const v2Keys = async (session: HostSession, dataDir: string): Promise<'keys' | 'clean' | 'none'> => {
  const result = await session.run({
    label: 'look for keys of the v2 API',
    script: sh['v2-keys'],
    args: [dataDir],
    timeoutMs: 15_000,
  })
  mustSucceed(session, `cannot look for keys of the v2 API in ${dataDir}`, result)
  const told = result.stdout.trim()
  return told === 'keys' || told === 'clean' ? told : 'none'
}
