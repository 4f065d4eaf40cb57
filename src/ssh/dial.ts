import { connect as netConnect, type Socket } from 'node:net'
import { Duplex, type Readable, type Writable } from 'node:stream'
import type { SshTarget } from '../cluster/member.js'
import { visibleLine } from '../text.js'
import { formatDuration } from '../time/format.js'
import { ConnectError } from './failure-kinds.js'

/**
 * Opens a byte stream to an SSH server: directly, by a command or through jump hosts. Rejects with
 * ConnectError.
 */
export type Dial = (target: SshTarget, timeoutMs: number) => Promise<Duplex>

/**
 * Connects directly from the runner, with Nagle's algorithm disabled. ssh2 leaves it enabled, and each
 * command would then take about 90 ms instead of 4.
 */
export const dialDirect: Dial = ({ host, port }, timeoutMs) =>
  new Promise((resolve, reject) => {
    const socket: Socket = netConnect({
      host,
      port,
      noDelay: true,
      // Node gives each address of a name only 250 ms by default, too little for far or busy hosts.
      autoSelectFamilyAttemptTimeout: Math.max(250, Math.min(3000, Math.floor(timeoutMs / 3))),
    })
    const timer = setTimeout(() => {
      socket.destroy()
      reject(new ConnectError({ kind: 'timeout', stage: 'tcp', afterMs: timeoutMs }))
    }, timeoutMs)
    // This listener stays: an error before the next owner listens must not end the process.
    socket.on('error', (error) => {
      clearTimeout(timer)
      reject(new ConnectError({ kind: 'socket', ...socketErrorDetails(error) }))
    })
    socket.once('connect', () => {
      clearTimeout(timer)
      resolve(batchWrites(socket))
    })
  })

/**
 * Makes a stream send all writes of one tick together, and returns it. ssh2 writes each packet in three
 * pieces, and each would be a system call and a TCP segment.
 */
export const batchWrites = <S extends Writable>(stream: S): S => {
  const write = stream.write.bind(stream)
  const batched = (...args: Parameters<typeof write>): boolean => {
    if (stream.writableCorked === 0) {
      stream.cork()
      process.nextTick(() => stream.uncork())
    }
    return write(...args)
  }
  return Object.assign(stream, { write: batched })
}

/** For a name with several addresses, the error of the first address is used. */
const socketErrorDetails = (error: NodeJS.ErrnoException): { code: string; message: string } => {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error
  const cause = (first ?? error) as NodeJS.ErrnoException
  return {
    code: cause.code ?? error.code ?? '',
    message: cause.message || error.message || 'connection failed',
  }
}

/**
 * The tokens of OpenSSH's ProxyCommand. Their values are inserted without quotes, because users add their
 * own. So values must match `PLAIN`.
 */
const TOKENS: Readonly<Record<string, (target: SshTarget) => string>> = {
  '%h': ({ host }) => host,
  '%n': ({ host }) => host,
  '%p': ({ port }) => String(port),
  '%r': ({ user }) => user,
  '%%': () => '%',
}

/** A value that every shell takes literally, quoted or not, and that is not an option. */
const PLAIN = /^[\w.:@][\w.:@+-]*$/

export const unknownTokens = (command: string): readonly string[] => [
  ...new Set((command.match(/%[^]?/g) ?? []).filter((token) => !Object.hasOwn(TOKENS, token))),
]

/** Returns those values of a proxy command's tokens, such as `%h`, that are not safe in a shell. */
export const unsafeTokenValues = (command: string, target: SshTarget): readonly string[] =>
  (command.match(/%[^]?/g) ?? []).flatMap((token) => {
    const value = TOKENS[token]?.(target)
    return value === undefined || value === '%' || PLAIN.test(value) ? [] : [value]
  })

/**
 * Expands the tokens of a proxy command for `target`. Throws Error for an unsafe value, which the inputs have
 * rejected earlier.
 */
export const proxyCommandFor = (command: string, target: SshTarget): string => {
  const [unsafe] = unsafeTokenValues(command, target)
  if (unsafe !== undefined) throw new Error(`not a safe command-line argument: ${unsafe}`)
  return command.replace(/%[^]?/g, (token) => TOKENS[token]?.(target) ?? token)
}

/** A command that runs on the runner. */
export interface ProxyProcess {
  readonly stdin: Writable
  readonly stdout: Readable
  readonly stderr: Readable
  /** Resolves with a clause that describes how the command failed. It is empty after a success. */
  readonly ended: Promise<string>
  stop(): Promise<void>
}

export interface Proxy {
  /** The command, with tokens such as `%h`. */
  readonly command: string
  /** Starts a command line. Rejects with an Error if that fails. */
  readonly start: (commandLine: string) => Promise<ProxyProcess>
}

/** The number of characters that are kept from the end of a proxy command's stderr. */
const MAX_STDERR_LENGTH = 600

/**
 * Returns a Dial that uses the stdin and stdout of a proxy command. The connection is open once the first
 * bytes arrive, because an SSH server speaks first. Closing it stops the command.
 */
export const dialByCommand =
  ({ command, start }: Proxy): Dial =>
  async (target, timeoutMs) => {
    const line = proxyCommandFor(command, target)
    const proxy = await start(line).catch((error: Error) => {
      throw new ConnectError({ kind: 'proxy', reason: error.message, stderr: '' })
    })
    let stderr = ''
    proxy.stderr
      .setEncoding('utf8')
      .on('data', (text: string) => (stderr = (stderr + text).slice(-MAX_STDERR_LENGTH)))
    const toError = (reason: string): ConnectError => {
      const problem = { kind: 'proxy', reason, stderr: visibleLine(stderr.trim()) } as const
      return new ConnectError(problem, describeProxyFailure(problem))
    }
    const stream = proxyStream(proxy, toError)
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () =>
          stream.destroy(toError(`no SSH server answered through it within ${formatDuration(timeoutMs)}`)),
        timeoutMs,
      )
      const settle = (): void => clearTimeout(timer)
      proxy.stdout.once('data', () => {
        settle()
        resolve(stream)
      })
      // This listener stays: an error before the next owner listens must not end the process.
      stream.on('error', (error) => {
        settle()
        reject(error)
      })
      void proxy.ended.then((reason) => {
        settle()
        reject(toError(reason || 'it ended before an SSH server answered'))
      })
    })
  }

export const describeProxyFailure = ({
  reason,
  stderr,
}: {
  readonly reason: string
  readonly stderr: string
}): string => `ssh-proxy-command failed: ${reason}${stderr === '' ? '' : `; it printed: ${stderr}`}`

/** Joins a proxy command's pipes into a stream that fails with the command, and stops it if destroyed. */
const proxyStream = (
  { stdin, stdout, ended, stop }: ProxyProcess,
  toError: (reason: string) => ConnectError,
): Duplex => {
  const stream = new Duplex({
    read: () => void stdout.resume(),
    // A write error is ignored, because the command's exit explains it better.
    write: (chunk, _encoding, done) => void stdin.write(chunk, () => done()),
    final: (done) => void stdin.end(done),
    destroy: (error, done) => {
      void stop()
      done(error)
    },
  })
  stdout.on('data', (chunk) => {
    if (!stream.push(chunk)) stdout.pause()
  })
  void ended.then((reason) => {
    if (stream.destroyed) return
    if (reason === '') stream.push(null)
    else stream.destroy(toError(reason))
  })
  return stream
}
