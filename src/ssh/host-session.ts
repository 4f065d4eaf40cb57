import type { Duplex, Readable, Writable } from 'node:stream'
import { type Failure, NoAnswer } from '../failure.js'
import type { RecordedStreams } from './sudo-log.js'

/**
 * A command for a host: a constant POSIX sh script and its data. Data never enters the script. It is passed
 * as positional parameters or on stdin, and secrets only on stdin.
 *
 * The script runs in a clean environment with the usual PATH and LC_ALL=C. It must print text without NUL,
 * unless `stdout` is set.
 */
export interface Command {
  /** The purpose, for errors and debug transcripts: "read host facts". */
  readonly label: string
  readonly script: string
  readonly args?: readonly string[]
  /** A stream is destroyed when the command ends, read to its end or not. */
  readonly stdin?: string | Uint8Array | Readable
  /**
   * The time after which the command is given up and its outcome is unknown. The host ends it 2 s later. For
   * a held command, the time until it is ready. Waiting for a free session is not included.
   */
  readonly timeoutMs: number
  /** The limit for stdout, 1 MiB by default. stderr is limited to 1 MiB. More output is a failure. */
  readonly maxBytes?: number
  /**
   * A stream that receives stdout as it is printed, instead of the result. The caller ends the stream, and
   * must verify the data, because foreign output inside it is not detected. Closing it early ends the
   * command.
   */
  readonly stdout?: Writable
  /**
   * Like `stdout`, for stderr, and only valid together with it. The command then has no time limit, and
   * `timeoutMs` only limits its start. The host sends it TERM within a second once its session is closed.
   */
  readonly stderr?: Writable
}

export interface CommandResult {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/** A command that keeps running until it is released, such as the holder of a lock. */
export interface HeldCommand {
  /** Resolves when the command ends, whether or not it was released. */
  readonly ended: Promise<void>
  /** Closes its stdin and waits for its end, 5 s at most. */
  release(): Promise<void>
}

/** One SSH connection to one host. Other modules use this interface, and never a library's type. */
export interface HostSession {
  /** The name of the member on this host. */
  readonly member: string
  /** `USER@HOST:PORT`, for messages. */
  readonly target: string
  /** Set if the login cannot become root. The session then only forwards, and commands throw this Failure. */
  readonly whyNotRoot?: Failure
  /** The streams of our commands that sudo records; absent if there are none. */
  readonly sudoRecords?: RecordedStreams
  /**
   * Runs a command as root, through sudo if the login is another user. A non-zero exit is a result, not
   * an error. Output of the login is not part of the result.
   *
   * Throws Failure for a lost connection, a timeout, a fatal signal, too much output, or an answer mixed with
   * other output. Its `state` shows whether the command was not started or has an unknown outcome.
   */
  run(command: Command): Promise<CommandResult>
  /**
   * Starts a command that keeps running until it is released. Resolves once it has printed the line `ready`.
   * If it ends before that, rejects with a Failure that contains its output.
   */
  hold(command: Command): Promise<HeldCommand>
  /**
   * Opens a TCP connection from the host to `address:port`. Rejects with OpenFailure. Prefer an IP address:
   * everything else on the connection waits while sshd resolves a name.
   */
  openTcp(address: string, port: number, timeoutMs: number): Promise<Duplex>
  /** Resolves once sshd has read all that was sent so far, or the connection has ended. */
  readonly ping: () => Promise<void>
  /**
   * Closes the connection, and logs in again to a host that has rebooted, which must present the same host
   * key. Throws Failure. All other calls fail until this one has succeeded.
   */
  readonly reconnect?: () => Promise<void>
  close(): Promise<void>
}

/** The error for a forwarded connection that could not be opened. */
export class OpenFailure extends Error {
  constructor(
    /** `refused` means that nothing listens there, and `prohibited` that sshd forbids forwarding. */
    readonly kind: 'refused' | 'prohibited' | 'failed' | 'timeout',
    message: string,
  ) {
    super(message, kind === 'timeout' ? { cause: new NoAnswer(message) } : undefined)
    this.name = 'OpenFailure'
  }
}
