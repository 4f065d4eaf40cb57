/**
 * The SSH connections to one host. There is only one, unless sshd allows fewer sessions on a connection
 * (MaxSessions) than a run needs at once. A lock or a temporary etcd keeps its session until it is released.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { rejectIfLate } from '../time/abort.js'
import type { Connection } from './connect.js'
import type { StartedCommand } from './session-channel.js'

/** A fixed number of slots, and a first-in, first-out queue for callers that find none free. */
interface Semaphore {
  /** Resolves with a function that releases the slot, or with undefined if none became free in time. */
  take(timeoutMs: number): Promise<(() => void) | undefined>
}

const createSemaphore = (count: number): Semaphore => {
  let free = count
  const queue: (() => void)[] = []

  const releaseOnce = (): (() => void) => {
    let isHeld = true
    return () => {
      if (!isHeld) return
      isHeld = false
      const next = queue.shift()
      if (next) next()
      else free += 1
    }
  }
  return {
    take: (timeoutMs) => {
      if (free > 0) {
        free -= 1
        return Promise.resolve(releaseOnce())
      }
      return new Promise((resolve) => {
        const grant = (): void => {
          clearTimeout(timer)
          resolve(releaseOnce())
        }
        const timer = setTimeout(() => {
          queue.splice(queue.indexOf(grant), 1)
          resolve(undefined)
        }, timeoutMs)
        queue.push(grant)
      })
    },
  }
}

/** sshd allows 10 sessions on a connection (MaxSessions). A closing one may still count, so two stay free. */
const MAX_SESSIONS = 8

/** The pause between two requests for a session that sshd refuses. */
const REFUSED_WAIT_MS = 50

/** How long a command waits for a free session before an additional connection is opened. */
const GROW_AFTER_MS = 250

/** The pause after an additional connection has failed. Hosts ban addresses whose logins fail often. */
const RECONNECT_WAIT_MS = 30_000

/** The longest wait for a session if no additional connection is possible, whatever the command's timeout. */
const MAX_SESSION_WAIT_MS = 60_000

/** The parts of a connection that the pool uses. */
export type PooledConnection = Pick<Connection, 'socket' | 'lost' | 'onLost' | 'exec' | 'close'>

/** A started command, with the socket and `onLost` of the connection that it runs on. */
export type PooledCommand = StartedCommand & Pick<Connection, 'socket' | 'onLost'>

/** The server has refused a command's session until the end of the wait. The message is ssh2's. */
export class SessionRefused extends Error {
  constructor(
    message: string,
    readonly waitedMs: number,
    /** The error of the last further connection, if that failed. */
    readonly connectError: unknown,
  ) {
    super(message)
    this.name = 'SessionRefused'
  }
}

export interface ConnectionPool {
  /** The limit on concurrent commands, and so on connections. sshd does not count forwarded ports. */
  readonly sessions: Semaphore
  /** Returns why the first connection ended, or undefined while it is up. It is never replaced. */
  lost(): string | undefined
  /**
   * Runs `line` in its own session. Asks again for `timeoutMs` while the server refuses the session,
   * then rejects with SessionRefused. Otherwise rejects as `Connection.exec`.
   */
  exec(line: string, timeoutMs: number, input?: Buffer): Promise<PooledCommand>
  close(): Promise<void>
}

/** Creates the pool of a host from its first connection. `connectAgain` opens a further one. */
export const createConnectionPool = (
  first: PooledConnection,
  connectAgain: () => Promise<PooledConnection>,
): ConnectionPool => {
  /** The newest first, each with the number of commands that start or run on it. */
  const connections = [{ connection: first, commands: 0 }]
  let isConnecting = false
  let isClosed = false
  let lastFailure: { readonly error: unknown; readonly at: number } | undefined

  const leastBusy = () =>
    connections
      .filter(({ connection }) => connection === first || connection.lost() === undefined)
      .reduce((best, other) => (other.commands < best.commands ? other : best))

  const grow = async (): Promise<void> => {
    // If a connection without commands gets no session, another one would get none either.
    if (isConnecting || leastBusy().commands === 0) return
    if (lastFailure && Date.now() - lastFailure.at < RECONNECT_WAIT_MS) return
    isConnecting = true
    try {
      const connection = await connectAgain()
      lastFailure = undefined
      if (isClosed) await connection.close()
      else connections.unshift({ connection, commands: 0 })
    } catch (error) {
      lastFailure = { error, at: Date.now() }
    } finally {
      isConnecting = false
    }
  }

  const execOnce: ConnectionPool['exec'] = async (line, timeoutMs, input) => {
    const lost = first.lost()
    if (lost !== undefined) throw new Error(lost)
    const chosen = leastBusy()
    chosen.commands += 1
    const opening = chosen.connection.exec(line, input)
    try {
      const started = await rejectIfLate(opening, timeoutMs)
      started.channel.once('close', () => (chosen.commands -= 1))
      return { ...started, socket: chosen.connection.socket, onLost: chosen.connection.onLost }
    } catch (error) {
      chosen.commands -= 1
      void opening.then((late) => late.channel.close()).catch(() => {})
      const reason = chosen.connection.lost()
      throw reason === undefined ? error : new Error(reason, { cause: error })
    }
  }

  return {
    sessions: createSemaphore(MAX_SESSIONS),
    lost: first.lost,
    exec: async (line, timeoutMs, input) => {
      const since = Date.now()
      for (;;) {
        const connectionCount = connections.length
        try {
          return await execOnce(line, timeoutMs, input)
        } catch (error) {
          if (!isRefusedSession(error)) throw error
          const waitedMs = Date.now() - since
          if (waitedMs >= GROW_AFTER_MS) void grow()
          const limitMs = lastFailure ? Math.min(timeoutMs, MAX_SESSION_WAIT_MS) : timeoutMs
          // Keep waiting while a login is in progress, which has its own timeout and may outlast this one.
          if (waitedMs >= limitMs && !isConnecting && connections.length === connectionCount)
            throw new SessionRefused(error.message, limitMs, lastFailure?.error)
          await sleep(REFUSED_WAIT_MS)
        }
      }
    },
    close: async () => {
      isClosed = true
      await Promise.all(connections.map(({ connection }) => connection.close()))
    },
  }
}

/** ssh2 sets a numeric reason if the server refused a channel (RFC 4254 5.1). */
const isRefusedSession = (error: unknown): error is Error =>
  typeof (error as { reason?: unknown }).reason === 'number'
