import { Failure } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import type { HostSession, Command, CommandResult } from './host-session.js'

/** The time that a running command still gets when the run is cancelled. */
const GRACE_MS = 2000

/**
 * Wraps a session so that it stops when `signal` is aborted. New work then rejects with the signal's reason.
 * Running work gets `graceMs` to end, and then fails with an unknown outcome. Closing still works.
 */
export const withCancellation = (
  session: HostSession,
  signal: AbortSignal,
  graceMs: number = GRACE_MS,
): HostSession => {
  const untilCancelled = <T>(label: string, start: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason as Error)
      let timer: NodeJS.Timeout | undefined
      const abort = (): void => {
        timer = setTimeout(() => reject(cancelledCommandFailure(session, label, signal)), graceMs)
      }
      signal.addEventListener('abort', abort, { once: true })
      start()
        .then(resolve, reject)
        .finally(() => {
          clearTimeout(timer)
          signal.removeEventListener('abort', abort)
        })
    })
  return {
    ...session,
    run: (command) => untilCancelled(command.label, () => session.run(command)),
    hold: (command) => untilCancelled(command.label, () => session.hold(command)),
    openTcp: (address, port, timeoutMs) =>
      untilCancelled(`connect to ${address}:${port}`, () => session.openTcp(address, port, timeoutMs)),
  }
}

const cancelledCommandFailure = (
  { member, target }: HostSession,
  label: string,
  signal: AbortSignal,
): Failure =>
  new Failure({
    what: `could not ${label}`,
    where: `${member} (${target})`,
    why: `${describeAbort(signal)} while the command was running`,
    state: 'it is not known whether it took effect',
  })

/** The limits for one command's output in a transcript. */
const MAX_LINES = 30
const MAX_LINE_LENGTH = 300

/**
 * Wraps a session so that each command is logged with its label, arguments and exit status. Never logs stdin,
 * and logs output only if `isSafeToLog` allows it, because hosts hold keys and the cluster's data.
 */
export const withTranscript = (
  session: HostSession,
  log: (line: string) => void,
  isSafeToLog: (command: Command) => boolean,
): HostSession => {
  const logLine = (line: string): void => log(`${session.member}: ${stripControls(line)}`)
  return {
    ...session,
    run: async (command) => {
      const began = performance.now()
      const took = (): string => formatDuration(performance.now() - began)
      try {
        const result = await session.run(command)
        logLine(`${describeCommand(command)}: exit ${result.code} after ${took()}`)
        outputLines(result, isSafeToLog(command)).forEach(logLine)
        return result
      } catch (error) {
        logLine(
          `${describeCommand(command)}: ${error instanceof Error ? error.message : String(error)} (after ${took()})`,
        )
        throw error
      }
    },
    hold: async (command) => {
      const held = await session.hold(command)
      logLine(`${describeCommand(command)}: held`)
      void held.ended.then(
        () => logLine(`${describeCommand(command)}: over`),
        () => {},
      )
      return held
    },
  }
}

const describeCommand = ({ label, args = [], stdin }: Command): string =>
  [
    label,
    ...(args.length > 0 ? [`with ${args.map(formatArgument).join(' ')}`] : []),
    ...(stdin ? ['and stdin'] : []),
  ].join(' ')

/** Shortens an argument, and quotes it for display if necessary. The result is not safe for a shell. */
const formatArgument = (text: string): string =>
  /^[\w./:=@%+,-]+$/.test(text) ? truncateTranscriptLine(text) : `'${truncateTranscriptLine(text)}'`

const outputLines = ({ stdout, stderr }: CommandResult, isShown: boolean): readonly string[] =>
  Object.entries({ '  > ': stdout, '  ! ': stderr }).flatMap(([prefix, text]) =>
    isShown || text === ''
      ? firstLines(text, prefix)
      : [`${prefix}${text.length} characters that are not shown`],
  )

const firstLines = (text: string, prefix: string): readonly string[] => {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const left = lines.length - MAX_LINES
  return [
    ...lines.slice(0, MAX_LINES).map((line) => `${prefix}${truncateTranscriptLine(line)}`),
    ...(left > 0 ? [`${prefix}(${left} more lines)`] : []),
  ]
}

const truncateTranscriptLine = (text: string): string =>
  text.length <= MAX_LINE_LENGTH ? text : `${text.slice(0, MAX_LINE_LENGTH)}… (${text.length} characters)`

/** A control character could end the workflow command that carries the line. */
const stripControls = (line: string): string => line.replace(/\p{Cc}/gu, ' ')
