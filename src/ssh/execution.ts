import type { Writable } from 'node:stream'
import type { ClientChannel } from 'ssh2'
import type { Mark } from './frame.js'
import type { ExitStatus } from './session-channel.js'

/** A command that has been started on a host. */
export interface Execution {
  readonly channel: ClientChannel
  /** The stream that carries the channel's connection. */
  readonly socket: Writable
  /** The mark that frames its answer. */
  readonly mark: Mark
  /** True if its input was sent together with the command. */
  readonly wasInputSent: boolean
  /** Resolves when the command ends. Rejects with Failure if the connection is lost or its input fails. */
  readonly ended: Promise<ExitStatus>
  /** Passes all of the command's output to these functions. Call it once. */
  read(onStdout: (chunk: Buffer) => void, onStderr: (chunk: Buffer) => void): void
  /** Closes the command's pipes. If it keeps running, the host ends it at its limit (see `commandLine`). */
  abandon(): void
}
