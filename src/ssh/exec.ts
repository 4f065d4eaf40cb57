/** Runs a command over SSH. Its output arrives in frames, which separate it from login output (frame.ts). */

import { Readable, type Writable } from 'node:stream'
import { Failure, type NextStep } from '../failure.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'
import type { Execution } from './execution.js'
import {
  countedReader,
  newMark,
  type Mark,
  frameReader,
  type FrameReader,
  type FrameState,
  STATUS_BYTES,
  streamReader,
} from './frame.js'
import { type ConnectionPool, type PooledCommand, SessionRefused } from './pool.js'
import type { Command, CommandResult } from './host-session.js'
import { REFUSED_COMMAND, type ExitStatus } from './session-channel.js'
import { type FrameKind, type LineOptions, commandLine, MAX_COLLECTED_BYTES } from './shell.js'
import { streamInput } from './stream-input.js'
import { rejectedPasswordFailure } from './sudo-failure.js'
import { authenticateToSudo, type SudoLogin } from './sudo-password.js'

/** The parts of a session that commands need. */
export interface ExecContext {
  readonly pool: ConnectionPool
  /** "etcd-1 (root@10.0.0.1:22)". */
  readonly where: string
  readonly sudo: boolean
  /** Set if there is a password for sudo. */
  readonly sudoLogin?: SudoLogin | undefined
}

const UNKNOWN_STATE = 'it is not known whether it took effect'
const NOT_STARTED_STATE = 'it was not started'
const CHECK_HOST: NextStep = {
  next: 'check the host and its network, then run again: every run checks the state of the host first',
  nextRun: {},
}

/** Returns the failure of a command that was started and whose outcome is unknown. */
export const unknownOutcomeFailure = (
  context: ExecContext,
  label: string,
  why: string,
  cause?: unknown,
): Failure =>
  new Failure({
    what: `could not ${label}`,
    where: context.where,
    why,
    state: UNKNOWN_STATE,
    ...CHECK_HOST,
    cause,
  })

/**
 * Starts a command on a host, after waiting for a free session if necessary. The host ends it soon after
 * `timeoutMs`, unless `kind` is `lines` or `live`, which run until they are released. Rejects with Failure,
 * whose state is "not started" only if that is certain.
 */
export const startRemoteCommand = async (
  context: ExecContext,
  command: Command,
  kind: FrameKind,
): Promise<Execution> => {
  const { sudo, sudoLogin, where } = context
  if (!sudo || !sudoLogin) return sendCommandLine(context, command, kind, sudo)
  if (sudoLogin.isRejected) throw rejectedPasswordFailure(sudoLogin.user, where, sudoLogin.account)
  return authenticateToSudo(await sendCommandLine(context, command, kind, 'password'), sudoLogin, where)
}

const sendCommandLine = async (
  context: ExecContext,
  command: Command,
  kind: FrameKind,
  sudo: LineOptions['sudo'],
): Promise<Execution> => {
  const { pool } = context
  const mark = newMark()
  const runsUntilReleased = kind === 'lines' || kind === 'live'
  const limit = runsUntilReleased ? {} : { limitMs: command.timeoutMs }
  const line = commandLine(command, { sudo, mark, kind, ...limit })
  const notStarted = (why: string, step = CHECK_HOST): Failure =>
    new Failure({
      what: `could not ${command.label}`,
      where: context.where,
      why,
      state: NOT_STARTED_STATE,
      ...step,
    })
  const releaseSlot = await pool.sessions.take(command.timeoutMs)
  if (!releaseSlot) {
    throw notStarted(`no session on the connection became free within ${formatDuration(command.timeoutMs)}`)
  }
  const lostReason = pool.lost()
  if (lostReason !== undefined) {
    releaseSlot()
    throw notStarted(`the SSH connection is lost (${lostReason})`)
  }
  try {
    const { stdin = '' } = command
    const input =
      sudo === 'password' || kind === 'lines' || stdin instanceof Readable ? undefined : Buffer.from(stdin)
    const started = await pool.exec(line, command.timeoutMs, input)
    return trackExecution(context, command, mark, started, releaseSlot)
  } catch (error) {
    releaseSlot()
    if (isRefusedCommand(error)) {
      throw notStarted('its SSH server refuses to run commands', {
        next: 'let this login run commands there: it may be for file transfers or forwarding only',
      })
    }
    if (error instanceof SessionRefused) {
      const connectDetail =
        error.connectError instanceof Failure
          ? `, and an additional connection failed: ${error.connectError.facts.why}`
          : ''
      throw notStarted(
        `sshd kept refusing a new session for ${formatDuration(error.waitedMs)} (${error.message})${connectDetail}`,
        { next: 'set MaxSessions 10 or more in its sshd_config' },
      )
    }
    const why = error instanceof Error ? error.message : String(error)
    throw unknownOutcomeFailure(
      context,
      command.label,
      `the SSH connection broke while the command was starting (${why})`,
      error,
    )
  }
}

/** Checks whether the server opened a session but refused to run a command in it. */
const isRefusedCommand = (error: unknown): boolean =>
  error instanceof Error && error.message === REFUSED_COMMAND

/** Tracks a started command, and releases its slot when it ends or the connection is lost. */
const trackExecution = (
  context: ExecContext,
  { label, stdin }: Command,
  mark: Mark,
  { channel, socket, exitStatus, onLost, wasInputSent = false }: PooledCommand,
  releaseSlot: () => void,
): Execution => {
  const abandon = (): void => {
    // A channel is closed only once all of it has been read.
    channel.removeAllListeners('data').resume()
    channel.close()
  }
  const ended = new Promise<ExitStatus>((resolve, reject) => {
    const stopListening = onLost((reason) => {
      releaseSlot()
      reject(unknownOutcomeFailure(context, label, `the SSH connection was lost while it ran (${reason})`))
    })
    channel.on('close', () => {
      stopListening()
      releaseSlot()
      if (stdin instanceof Readable) stdin.destroy()
      resolve(exitStatus())
    })
    // A command may end before it has read all its input. Later writes then fail harmlessly.
    channel.on('error', () => {})
    if (stdin instanceof Readable) {
      stdin.once('error', (error) => {
        abandon()
        reject(unknownOutcomeFailure(context, label, `reading its input failed (${error.message})`, error))
      })
    }
  })
  // A rejection before the caller awaits this promise must not end the process.
  ended.catch(() => {})
  const read: Execution['read'] = (onStdout, onStderr) => {
    channel.on('data', onStdout)
    channel.stderr.on('data', onStderr)
  }
  return { channel, socket, mark, wasInputSent, ended, read, abandon }
}

/** Sends a command's input unless it was sent with the command, and closes stdin unless `keepOpen` is set. */
export const sendInput = (
  { channel, socket, wasInputSent }: Execution,
  stdin: Command['stdin'],
  keepOpen: boolean,
): void => {
  if (wasInputSent) return
  const end = (): void => {
    if (!keepOpen) channel.end()
  }
  // trackExecution reports an error of the stream.
  if (stdin instanceof Readable) return void streamInput(stdin, channel, socket).then(end, () => {})
  if (stdin !== undefined) channel.write(Buffer.from(stdin))
  end()
}

/** The limit for a command's stderr, and the default limit for its stdout. */
export const MAX_BYTES = 1024 * 1024

/** The time a session may stay open after its answer. A process that the login started may keep it open. */
const LINGER_MS = 250

/** A command's result, or why there is none, the output outside the frames, and whether a frame began. */
export type CommandOutcome =
  | { readonly kind: 'answer'; readonly result: CommandResult }
  | { readonly kind: 'none'; readonly why: string; readonly output: string; readonly began: boolean }

/**
 * Runs a command on a host, and returns its exit status and output, or else why there are none: a timeout, a
 * fatal signal, too much or garbled output. Rejects with Failure if it could not be started, its input fails
 * or the connection is lost.
 */
export const tryRemoteCommand = async (context: ExecContext, command: Command): Promise<CommandOutcome> => {
  const { maxBytes = MAX_BYTES, stdout: sink, stderr: errorSink, timeoutMs } = command
  const kind = frameKindOf(command)
  const execution = await startRemoteCommand(context, command, kind)
  const frames: Partial<Record<'stdout' | 'stderr', Buffer>> = {}
  // The text of stdout ends with the status, and that of stderr with a dot (see shell.ts).
  const onStdoutFrame = (text: Buffer): void => void (frames.stdout ??= text)
  const stdout = sink
    ? streamReader(execution.mark, writerTo(execution, sink), onStdoutFrame)
    : (kind === 'counted' ? countedReader : frameReader)(
        execution.mark,
        maxBytes + STATUS_BYTES,
        onStdoutFrame,
      )
  const stderr = errorSink
    ? streamReader(
        execution.mark,
        (bytes) => void errorSink.write(bytes),
        () => (frames.stderr = Buffer.from('.')),
      )
    : frameReader(execution.mark, MAX_BYTES + STATUS_BYTES, (text) => (frames.stderr ??= text))
  let deadline: NodeJS.Timeout | undefined
  const outcome = await new Promise<WaitOutcome>((resolve, reject) => {
    if (!errorSink) deadline = setTimeout(() => resolve({ kind: 'late' }), timeoutMs)
    const feed = (reader: FrameReader) => (chunk: Buffer) => {
      reader.take(chunk)
      if (frames.stdout && frames.stderr) resolve({ kind: 'whole' })
      else if (hasReaderGivenUp(reader)) resolve({ kind: 'broken' })
    }
    execution.read(feed(stdout), feed(stderr))
    sendInput(execution, command.stdin, false)
    execution.ended.then((ending) => resolve({ kind: 'ended', ending }), reject)
  }).finally(() => clearTimeout(deadline))
  if (outcome.kind !== 'ended') closeSession(execution, outcome)
  const result = frames.stdout && frames.stderr ? parseResult(frames.stdout, frames.stderr) : undefined
  const signal = result && FATAL_SIGNALS[result.code]
  if (result && signal === undefined) return { kind: 'answer', result }
  return {
    kind: 'none',
    why:
      signal === undefined
        ? explainMissingAnswer(outcome, [stdout, stderr], maxBytes, timeoutMs)
        : `it was killed by ${signal}`,
    output: result ? result.stderr : `${stderr.noise()}\n${stdout.noise()}`,
    began: stdout.state() !== 'before',
  }
}

/** Only an `answer` is collected on the host. The other kinds pass output on as it is printed. */
const frameKindOf = ({ stdout, stderr, maxBytes = MAX_BYTES }: Command): FrameKind => {
  if (stderr) return 'live'
  if (stdout) return 'stream'
  return maxBytes > MAX_COLLECTED_BYTES ? 'counted' : 'answer'
}

/**
 * Returns a function that writes a command's output to `sink`, and pauses the channel while the sink is full.
 * Closing the sink closes the command's channel.
 */
const writerTo = ({ channel, abandon }: Execution, sink: Writable): ((bytes: Buffer) => void) => {
  if (sink.destroyed) abandon()
  else sink.once('close', abandon)
  sink.on('drain', () => channel.resume())
  return (bytes) => {
    if (!sink.destroyed && !sink.write(bytes)) channel.pause()
  }
}

type WaitOutcome =
  | { readonly kind: 'whole' }
  | { readonly kind: 'late' }
  | { readonly kind: 'broken' }
  | { readonly kind: 'ended'; readonly ending: ExitStatus }

/** A shell's exit statuses for the signals that none of our scripts sends to itself. */
const FATAL_SIGNALS: Readonly<Record<number, string>> = {
  134: 'SIGABRT',
  135: 'SIGBUS',
  137: 'SIGKILL',
  139: 'SIGSEGV',
}

const hasReaderGivenUp = (reader: FrameReader): boolean => FAILED_STATES.includes(reader.state())
const FAILED_STATES: readonly FrameState[] = ['mangled', 'too-much']

/**
 * Closes a command's session in the background: at once if the answer is incomplete, otherwise only if the
 * host does not close it soon. The session occupies its slot until then.
 */
const closeSession = (execution: Execution, { kind }: WaitOutcome): void => {
  if (kind !== 'whole') {
    execution.abandon()
    return
  }
  const timer = setTimeout(() => execution.abandon(), LINGER_MS)
  void execution.ended.catch(() => {}).finally(() => clearTimeout(timer))
}

/**
 * Builds a command's result from its stdout, which ends with `:STATUS`, and its stderr, which ends with an
 * added dot. Returns undefined if the exit status is missing.
 */
const parseResult = (answer: Buffer, stderr: Buffer): CommandResult | undefined => {
  const colon = answer.lastIndexOf(':')
  const status = answer.toString('latin1', colon + 1)
  if (colon < 0 || !/^\d{1,3}$/.test(status)) return undefined
  return {
    code: Number(status),
    stdout: answer.toString('utf8', 0, colon),
    stderr: stderr.toString('utf8', 0, stderr.length - 1),
  }
}

const explainMissingAnswer = (
  outcome: WaitOutcome,
  [out, err]: readonly [FrameReader, FrameReader],
  maxBytes: number,
  timeoutMs: number,
): string => {
  const [stdout, stderr] = [out.state(), err.state()]
  if (stdout === 'too-much') return `it printed more than ${formatBytes(maxBytes)}`
  if (stderr === 'too-much') return `it printed more than ${formatBytes(MAX_BYTES)} of errors`
  if (stdout === 'mangled' || stderr === 'mangled') return 'its output was mixed with other output'
  if (outcome.kind === 'late') return `it did not end within ${formatDuration(timeoutMs)}`
  if (outcome.kind !== 'ended') return 'its output had no exit status'
  const { code, signal } = outcome.ending
  if (stdout !== stderr && (signal === undefined || OUT_OF_MEMORY.includes(signal))) {
    // One of the two shells that collect the output has reached its memory limit (see shell.ts).
    return `it printed more than ${formatBytes(stdout === 'whole' ? MAX_BYTES : maxBytes)}`
  }
  if (signal !== undefined) return `it was killed by ${signal}`
  if (code === undefined) return 'its session ended without an exit status'
  return `its session ended with exit status ${code} and no result`
}

/** The signals that end a shell without memory: dash and busybox crash, and bash aborts. */
const OUT_OF_MEMORY: readonly string[] = ['SIGSEGV', 'SIGABRT', 'SEGV', 'ABRT']

const formatBytes = (bytes: number): string =>
  bytes % MAX_BYTES === 0 ? `${bytes / MAX_BYTES} MiB` : `${bytes} bytes`

/**
 * Runs a command on a host to its end, and returns its output and exit status, zero or not
 * (`HostSession.run`). Throws Failure if there is no complete result, as after a timeout or a lost
 * connection.
 */
export const runRemoteCommand = async (context: ExecContext, command: Command): Promise<CommandResult> => {
  const outcome = await tryRemoteCommand(context, command)
  if (outcome.kind === 'answer') return outcome.result
  const printed = visibleLine(outcome.output)
  throw unknownOutcomeFailure(
    context,
    command.label,
    printed === '' ? outcome.why : `${outcome.why}; the host printed: ${printed}`,
  )
}
