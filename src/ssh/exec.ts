import { Readable, type Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientChannel } from 'ssh2'
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { inTime } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import type { Connection } from './connect.js'
import {
  newMark,
  type Mark,
  frameReader,
  type FrameReader,
  type FrameState,
  STATUS_BYTES,
  streamReader,
} from './frame.js'
import type { Command, CommandResult, HeldCommand } from './port.js'
import { REFUSED_COMMAND, type Ending, type StartedCommand } from './session-channel.js'
import { type FrameKind, commandLine } from './shell.js'

/** A command on its way on a host. */
export interface Execution {
  readonly channel: ClientChannel
  /** What its answer is framed with. */
  readonly mark: Mark
  /** Resolves at its end; rejects with Failure at once when the connection is lost or its input breaks off. */
  readonly ended: Promise<Ending>
  /** Lets go of it: its pipes close; what goes on all the same, the host ends at its limit (see `commandLine`). */
  abandon(): void
}

/** What commands need to know of their session. */
export interface ExecContext {
  readonly connection: Pick<Connection, 'sessions' | 'lost' | 'onLost' | 'exec'>
  /** "etcd-1 (root@10.0.0.1:22)". */
  readonly where: string
  readonly sudo: boolean
}

const REFUSED_WAIT_MS = 50
const UNKNOWN_STATE = 'it is not known whether it took effect'
const NOT_STARTED_STATE = 'it was not started'
const NEXT = 'check the host and its network, then run the job again: it looks at the host first'

/** The failure of a command that was started and whose outcome nobody knows. */
export const unknownOutcome = (context: ExecContext, label: string, why: string, cause?: unknown): Failure =>
  new Failure({
    what: `could not ${label}`,
    where: context.where,
    why,
    state: UNKNOWN_STATE,
    next: NEXT,
    cause,
  })

/**
 * Starts a command, waiting for a free session if need be; one that does not go on until it is released (`lines`) is ended by
 * the host itself soon after its `timeoutMs`. Rejects with Failure, saying that it was not started where that is sure.
 */
export const start = async (context: ExecContext, command: Command, kind: FrameKind): Promise<Execution> => {
  const { connection, sudo } = context
  const mark = newMark()
  // What goes on until it is released has no limit.
  const limit = kind === 'lines' ? {} : { limitMs: command.timeoutMs }
  const line = commandLine(command, { sudo, mark, kind, ...limit })
  const notStarted = (why: string, next = NEXT): Failure =>
    new Failure({
      what: `could not ${command.label}`,
      where: context.where,
      why,
      state: NOT_STARTED_STATE,
      next,
    })
  const giveBack = await connection.sessions.take(command.timeoutMs)
  if (!giveBack) {
    throw notStarted(`no session on the connection became free within ${formatDuration(command.timeoutMs)}`)
  }
  const lost = connection.lost()
  if (lost !== undefined) {
    giveBack()
    throw notStarted(`the SSH connection is lost (${lost})`)
  }
  try {
    const started = await openChannel(connection, line, command.timeoutMs)
    return executionOf(context, command, mark, started, giveBack)
  } catch (error) {
    giveBack()
    if (refusedCommand(error)) {
      throw notStarted(
        'its SSH server refuses to run commands',
        'let this login run commands there: it may be for file transfers or forwarding only',
      )
    }
    if (refusedSession(error)) {
      throw notStarted(
        `sshd kept refusing a new session for ${formatDuration(command.timeoutMs)} (${error.message})`,
        'set MaxSessions 10 or more in its sshd_config',
      )
    }
    const why = connection.lost() ?? (error instanceof Error ? error.message : String(error))
    throw unknownOutcome(
      context,
      command.label,
      `the SSH connection broke while the command was starting (${why})`,
      error,
    )
  }
}

/**
 * A channel that runs `line`. An sshd with a lower MaxSessions than usual refuses sessions while others of ours are open:
 * they are asked for again until one has ended.
 */
const openChannel = async (
  connection: ExecContext['connection'],
  line: string,
  timeoutMs: number,
): Promise<StartedCommand> => {
  const end = Date.now() + timeoutMs
  for (;;) {
    const opening = connection.exec(line)
    try {
      return await inTime(opening, timeoutMs)
    } catch (error) {
      void opening.then((late) => late.channel.close()).catch(() => {})
      if (!refusedSession(error) || Date.now() + REFUSED_WAIT_MS >= end) throw error
      await sleep(REFUSED_WAIT_MS)
    }
  }
}

/** ssh2 gives the reason code of a channel that the server refused (RFC 4254 5.1). */
const refusedSession = (error: unknown): error is Error =>
  typeof (error as { reason?: unknown }).reason === 'number'

/** The server gave a session and refused the request to run a command in it. */
const refusedCommand = (error: unknown): boolean =>
  error instanceof Error && error.message === REFUSED_COMMAND

const executionOf = (
  context: ExecContext,
  { label, stdin }: Command,
  mark: Mark,
  { channel, ending }: StartedCommand,
  giveBack: () => void,
): Execution => {
  const abandon = (): void => {
    // A channel is closed only once all of it has been read.
    channel.removeAllListeners('data').resume()
    channel.close()
  }
  const ended = new Promise<Ending>((resolve, reject) => {
    const stopListening = context.connection.onLost((reason) => {
      giveBack()
      reject(unknownOutcome(context, label, `the SSH connection was lost while it ran (${reason})`))
    })
    channel.on('close', () => {
      stopListening()
      giveBack()
      if (stdin instanceof Readable) stdin.destroy()
      resolve(ending())
    })
    // A command may end before it has read all its input; what is written after that is nobody's error.
    channel.on('error', () => {})
    if (stdin instanceof Readable) {
      stdin.once('error', (error) => {
        abandon()
        reject(unknownOutcome(context, label, `reading its input failed (${error.message})`, error))
      })
      channel.once('close', () => stdin.unpipe(channel))
    }
  })
  // Heard by whoever awaits it; not awaited yet, it must not end the process.
  ended.catch(() => {})
  return { channel, mark, ended, abandon }
}

/** Hands a command its input; `keepOpen` leaves the input open for more. */
export const feed = ({ channel }: Execution, stdin: Command['stdin'], keepOpen: boolean): void => {
  if (stdin instanceof Readable) stdin.pipe(channel, { end: !keepOpen })
  else {
    if (stdin !== undefined)
      channel.write(typeof stdin === 'string' ? Buffer.from(stdin) : Buffer.from(stdin))
    if (!keepOpen) channel.end()
  }
}

/** What a command may print on stdout where it says nothing else, and on stderr, in bytes. */
export const MAX_BYTES = 1024 * 1024

/** How long a session may stay open once its answer is here: something that the login has started may hold it. */
const LINGER_MS = 250

/** What came of a command: its answer, or why there is none, as a clause, and what was said outside of any frame. */
export type Exchange =
  | { readonly kind: 'answer'; readonly result: CommandResult }
  | { readonly kind: 'none'; readonly why: string; readonly said: string; readonly began: boolean }

/** Runs a command and takes its answer out of its frame. Rejects with Failure where it could not be started or the connection is lost. */
export const exchange = async (context: ExecContext, command: Command): Promise<Exchange> => {
  const { mostBytes = MAX_BYTES, stdout: sink, timeoutMs } = command
  const execution = await start(context, command, sink ? 'stream' : 'answer')
  const { channel } = execution
  const texts: Partial<Record<'stdout' | 'stderr', Buffer>> = {}
  // The status, or the dot, stands behind the text (see boot.ts).
  const answered = (text: Buffer): void => void (texts.stdout ??= text)
  const stdout = sink
    ? streamReader(execution.mark, passOn(execution, sink), answered)
    : frameReader(execution.mark, mostBytes + STATUS_BYTES, answered)
  const stderr = frameReader(execution.mark, MAX_BYTES + STATUS_BYTES, (text) => (texts.stderr ??= text))
  let deadline: NodeJS.Timeout | undefined
  const over = await new Promise<Over>((resolve, reject) => {
    deadline = setTimeout(() => resolve({ kind: 'late' }), timeoutMs)
    const heard = (): void => {
      if (texts.stdout && texts.stderr) resolve({ kind: 'whole' })
      else if (broken(stdout) || broken(stderr)) resolve({ kind: 'broken' })
    }
    channel.on('data', (chunk: Buffer) => {
      stdout.take(chunk)
      heard()
    })
    channel.stderr.on('data', (chunk: Buffer) => {
      stderr.take(chunk)
      heard()
    })
    feed(execution, command.stdin, false)
    execution.ended.then((ending) => resolve({ kind: 'ended', ending }), reject)
  }).finally(() => clearTimeout(deadline))
  if (over.kind !== 'ended') letGo(execution, over)
  const result = texts.stdout && texts.stderr ? resultOf(texts.stdout, texts.stderr) : undefined
  const killed = result && KILLED[result.code]
  if (result && killed === undefined) return { kind: 'answer', result }
  return {
    kind: 'none',
    why:
      killed === undefined
        ? whyNone(over, [stdout, stderr], mostBytes, timeoutMs)
        : `it was killed by ${killed}`,
    said: result ? result.stderr : `${stderr.noise()}\n${stdout.noise()}`,
    began: stdout.state() !== 'before',
  }
}

/** Writes what comes to `sink`, and has the host wait where that is full. */
const passOn = ({ channel, abandon }: Execution, sink: Writable): ((bytes: Buffer) => void) => {
  if (sink.destroyed) abandon()
  else sink.once('close', abandon)
  sink.on('drain', () => channel.resume())
  return (bytes) => {
    if (!sink.destroyed && !sink.write(bytes)) channel.pause()
  }
}

/** How the waiting was over. */
type Over =
  | { readonly kind: 'whole' }
  | { readonly kind: 'late' }
  | { readonly kind: 'broken' }
  | { readonly kind: 'ended'; readonly ending: Ending }

/** A shell's statuses for a script that a signal ended which no script of ours ends itself with. */
const KILLED: Readonly<Record<number, string>> = {
  134: 'SIGABRT',
  135: 'SIGBUS',
  137: 'SIGKILL',
  139: 'SIGSEGV',
}

const broken = (reader: FrameReader): boolean => BROKEN.includes(reader.state())
const BROKEN: readonly FrameState[] = ['mangled', 'too-much']

/**
 * The host closes a session when it is over, which nobody has to wait for; we do where nothing more is to come. Until then it counts as one of
 * the sessions that a connection may have.
 */
const letGo = (execution: Execution, { kind }: Over): void => {
  if (kind !== 'whole') {
    execution.abandon()
    return
  }
  const lingered = setTimeout(() => execution.abandon(), LINGER_MS)
  void execution.ended.catch(() => {}).finally(() => clearTimeout(lingered))
}

const resultOf = (answer: Buffer, said: Buffer): CommandResult | undefined => {
  const colon = answer.lastIndexOf(':')
  const status = answer.toString('latin1', colon + 1)
  if (colon < 0 || !/^\d{1,3}$/.test(status)) return undefined
  return {
    code: Number(status),
    stdout: answer.toString('utf8', 0, colon),
    stderr: said.toString('utf8', 0, said.length - 1),
  }
}

const whyNone = (
  over: Over,
  [out, err]: readonly [FrameReader, FrameReader],
  mostBytes: number,
  timeoutMs: number,
): string => {
  const [stdout, stderr] = [out.state(), err.state()]
  if (stdout === 'too-much') return `it printed more than ${formatBytes(mostBytes)}`
  if (stderr === 'too-much') return `it printed more than ${formatBytes(MAX_BYTES)} of errors`
  if (stdout === 'mangled' || stderr === 'mangled') return 'its answer was mixed up with other output'
  if (over.kind === 'late') return `it did not end within ${formatDuration(timeoutMs)}`
  if (over.kind !== 'ended') return 'its answer came without its status'
  const { code, signal } = over.ending
  if (stdout !== stderr && (signal === undefined || OUT_OF_MEMORY.includes(signal))) {
    // One of the two shells that collect there has come to its own limit (see boot.ts), and was ended by that.
    return `it printed more than ${formatBytes(stdout === 'whole' ? MAX_BYTES : mostBytes)}`
  }
  if (signal !== undefined) return `it was killed by ${signal}`
  if (code === undefined) return 'its session ended without an exit status'
  return `its session ended with exit status ${code} and no answer`
}

/** How shells end that get no more memory: dash and busybox by a fault, bash by itself. */
const OUT_OF_MEMORY: readonly string[] = ['SIGSEGV', 'SIGABRT', 'SEGV', 'ABRT']

const formatBytes = (bytes: number): string =>
  bytes % MAX_BYTES === 0 ? `${bytes / MAX_BYTES} MiB` : `${bytes} bytes`

/** How long a held command may take to end after its stdin was closed; then its channel is closed. */
const RELEASE_MS = 5000

/** What one of its lines may have, and what is kept of all of them before it is ready, in bytes. */
const MAX_KEPT_BYTES = 64 * 1024

/** See `HostSession.hold`. */
export const holdCommand = async (context: ExecContext, command: Command): Promise<HeldCommand> => {
  const execution = await start(context, command, 'lines')
  const ended = execution.ended.then(
    () => {},
    () => {},
  )
  try {
    await readiness(context, command, execution)
  } catch (error) {
    execution.abandon()
    throw error
  }
  return {
    ended,
    release: async () => {
      execution.channel.end()
      const timer = setTimeout(execution.abandon, RELEASE_MS)
      await ended
      clearTimeout(timer)
    },
  }
}

/** Resolves at the line `ready`; its lines come framed one by one, stdout and stderr together (see boot.ts). */
const readiness = (context: ExecContext, command: Command, execution: Execution): Promise<void> =>
  new Promise((resolve, reject) => {
    const { label, timeoutMs } = command
    const said: string[] = []
    let kept = 0
    let status: string | undefined
    let strange = ''
    const settle = (action: () => void): void => {
      clearTimeout(timer)
      action()
    }
    const refuse = (why: string): void => settle(() => reject(unknownOutcome(context, label, why + noise())))
    const timer = setTimeout(() => refuse(`it was not ready within ${formatDuration(timeoutMs)}`), timeoutMs)
    const end = `${execution.mark.text}=`
    const lines = frameReader(execution.mark, MAX_KEPT_BYTES, (bytes) => {
      const [line = '', ending] = bytes.toString('utf8').split(end)
      status ??= ending
      if (line === 'ready') return settle(resolve)
      kept += bytes.length
      if (line.trim() !== '' && kept < MAX_KEPT_BYTES) said.push(line.trim())
    })
    const noise = (): string => {
      const text = visibleLine(`${strange}\n${lines.noise()}`)
      return text === '' ? '' : `; the host said: ${text}`
    }
    // Both are read to the end, ready or not: a full pipe would block the command.
    execution.channel.on('data', (chunk: Buffer) => {
      lines.take(chunk)
      if (lines.state() === 'mangled') refuse('its answer was mixed up with other output')
      if (lines.state() === 'too-much') refuse(`it printed more than ${MAX_KEPT_BYTES} bytes`)
    })
    execution.channel.stderr.on('data', (chunk: Buffer) => {
      if (strange.length < MAX_KEPT_BYTES) strange += chunk.toString('utf8')
    })
    feed(execution, command.stdin, true)
    execution.ended.then(
      ({ code, signal }) =>
        settle(() => {
          const how =
            status === undefined && code === undefined
              ? `by ${signal ?? 'a lost session'}`
              : `with exit code ${status ?? code}`
          const why = said.length > 0 ? said.join('; ') : `it ended ${how} and printed nothing${noise()}`
          reject(new Failure({ what: `could not ${label}`, where: context.where, why }))
        }),
      (error: unknown) => settle(() => reject(error as Error)),
    )
  })

/** See `HostSession.run`. */
export const runCommand = async (context: ExecContext, command: Command): Promise<CommandResult> => {
  const outcome = await exchange(context, command)
  if (outcome.kind === 'answer') return outcome.result
  const said = visibleLine(outcome.said)
  throw unknownOutcome(
    context,
    command.label,
    said === '' ? outcome.why : `${outcome.why}; the host said: ${said}`,
  )
}
