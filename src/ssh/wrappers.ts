import { Failure } from '../failure.js'
import { formatDuration } from '../time/format.js'
import type { HostSession, Command, CommandResult } from './port.js'

/** How long what is under way on a host may still take when the run is cancelled, milliseconds. */
const GRACE_MS = 2000

/**
 * The session for work that stops when `signal` is aborted: nothing new is started then (rejects with the signal's reason), and
 * what runs has `graceMs` to end by itself before its outcome is given up as unknown (Failure). Closing works as ever.
 */
export const cancellable = (
  session: HostSession,
  signal: AbortSignal,
  graceMs: number = GRACE_MS,
): HostSession => {
  const stoppable = <T>(label: string, start: () => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason as Error)
      let timer: NodeJS.Timeout | undefined
      const abort = (): void => {
        timer = setTimeout(() => reject(givenUp(session, label)), graceMs)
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
    run: (command) => stoppable(command.label, () => session.run(command)),
    hold: (command) => stoppable(command.label, () => session.hold(command)),
    openTcp: (address, port, timeoutMs) =>
      stoppable(`connect to ${address}:${port}`, () => session.openTcp(address, port, timeoutMs)),
  }
}

const givenUp = ({ member, target }: HostSession, label: string): Failure =>
  new Failure({
    what: `could not ${label}`,
    where: `${member} (${target})`,
    why: 'the run was cancelled while the command was running',
    state: 'it is not known whether it took effect',
  })

/** What of one command's output is worth reading. */
const MAX_LINES = 30
const MAX_LINE_LENGTH = 300

/**
 * The same session, whose every command is told: what it is for, with which arguments, how it ended and what it printed. Never
 * what it was given on stdin, which may be secret, nor output that is the data of users.
 */
export const transcribed = (session: HostSession, tell: (line: string) => void): HostSession => {
  const say = (line: string): void => tell(`${session.member}: ${printable(line)}`)
  return {
    ...session,
    run: async (command) => {
      const began = performance.now()
      const took = (): string => formatDuration(performance.now() - began)
      try {
        const result = await session.run(command)
        say(`${titleOf(command)}: exit ${result.code} after ${took()}`)
        outputOf(command, result).forEach(say)
        return result
      } catch (error) {
        say(
          `${titleOf(command)}: ${error instanceof Error ? error.message : String(error)} (after ${took()})`,
        )
        throw error
      }
    },
    hold: async (command) => {
      const held = await session.hold(command)
      say(`${titleOf(command)}: held`)
      void held.ended.then(
        () => say(`${titleOf(command)}: over`),
        () => {},
      )
      return held
    },
  }
}

const titleOf = ({ label, args = [], stdin }: Command): string =>
  [
    label,
    ...(args.length > 0 ? [`with ${args.map(quoted).join(' ')}`] : []),
    ...(stdin ? ['and stdin'] : []),
  ].join(' ')

const quoted = (text: string): string =>
  /^[\w./:=@%+,-]+$/.test(text) ? shortened(text) : `'${shortened(text)}'`

const outputOf = (command: Command, { stdout, stderr }: CommandResult): readonly string[] => [
  ...(command.userData ? [`  > ${stdout.length} characters that are not shown`] : linesOf(stdout, '  > ')),
  ...linesOf(stderr, '  ! '),
]

const linesOf = (text: string, mark: string): readonly string[] => {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const left = lines.length - MAX_LINES
  return [
    ...lines.slice(0, MAX_LINES).map((line) => `${mark}${shortened(line)}`),
    ...(left > 0 ? [`${mark}(${left} more lines)`] : []),
  ]
}

const shortened = (text: string): string =>
  text.length <= MAX_LINE_LENGTH ? text : `${text.slice(0, MAX_LINE_LENGTH)}… (${text.length} characters)`

/** Line ends and control characters could end the command that carries the line to the runner. */
const printable = (line: string): string => line.replace(/\p{Cc}/gu, ' ')
