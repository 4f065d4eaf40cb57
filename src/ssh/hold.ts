/** Commands that keep running on a host until they are released. */
import { Failure } from '../failure.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'
import { type ExecContext, sendInput, startRemoteCommand, unknownOutcomeFailure } from './exec.js'
import type { Execution } from './execution.js'
import { frameReader } from './frame.js'
import type { Command, HeldCommand } from './host-session.js'

/** The time a held command has to end after its stdin was closed. Then its channel is closed. */
const RELEASE_MS = 5000

/** The limit for one line of a held command, and for all output that is kept before it is ready. */
const MAX_KEPT_BYTES = 64 * 1024

/**
 * Starts a command that runs until it is released, such as the holder of a lock, and waits until it prints
 * the line `ready` (`HostSession.hold`). Rejects with Failure if it ends or times out first.
 */
export const holdCommand = async (context: ExecContext, command: Command): Promise<HeldCommand> => {
  const execution = await startRemoteCommand(context, command, 'lines')
  const ended = execution.ended.then(
    () => {},
    () => {},
  )
  try {
    await waitUntilReady(context, command, execution)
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

/**
 * Sends a started command its input, keeps stdin open, and waits until the command prints the line `ready`.
 * Rejects with Failure if the command ends or times out first, or if its output is garbled. For the format of
 * that output, see shell.ts.
 */
const waitUntilReady = (context: ExecContext, command: Command, execution: Execution): Promise<void> =>
  new Promise((resolve, reject) => {
    const { label, timeoutMs } = command
    const printed: string[] = []
    let keptBytes = 0
    let status: string | undefined
    let unframedStderr = ''
    const settle = (action: () => void): void => {
      clearTimeout(timer)
      action()
    }
    const fail = (why: string): void =>
      settle(() => reject(unknownOutcomeFailure(context, label, why + noise())))
    const timer = setTimeout(() => fail(`it was not ready within ${formatDuration(timeoutMs)}`), timeoutMs)
    const statusPrefix = `${execution.mark.text}=`
    const reader = frameReader(execution.mark, MAX_KEPT_BYTES, (bytes) => {
      const [line = '', ending] = bytes.toString('utf8').split(statusPrefix)
      status ??= ending
      if (line === 'ready') return settle(resolve)
      keptBytes += bytes.length
      if (line.trim() !== '' && keptBytes < MAX_KEPT_BYTES) printed.push(line.trim())
    })
    const noise = (): string => {
      const text = visibleLine(`${unframedStderr}\n${reader.noise()}`)
      return text === '' ? '' : `; the host printed: ${text}`
    }
    // Both streams are read to the end even after `ready`, because a full pipe would block the command.
    execution.read(
      (chunk) => {
        reader.take(chunk)
        if (reader.state() === 'mangled') fail('its output was mixed with other output')
        if (reader.state() === 'too-much') fail(`it printed more than ${MAX_KEPT_BYTES} bytes`)
      },
      (chunk) => {
        if (unframedStderr.length < MAX_KEPT_BYTES) unframedStderr += chunk.toString('utf8')
      },
    )
    sendInput(execution, command.stdin, true)
    execution.ended.then(
      ({ code, signal }) =>
        settle(() => {
          const how =
            status === undefined && code === undefined
              ? `by ${signal ?? 'a lost session'}`
              : `with exit code ${status ?? code}`
          const why =
            printed.length > 0 ? printed.join('; ') : `it ended ${how} and printed nothing${noise()}`
          reject(new Failure({ what: `could not ${label}`, where: context.where, why }))
        }),
      (error: unknown) => settle(() => reject(error as Error)),
    )
  })
