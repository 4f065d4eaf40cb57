/**
 * Locks are `flock`s held by an open SSH channel with a heartbeat, so that they end with the runner. Their
 * files are in a directory that only root can read. A lost lock ends the run like a cancellation.
 */
import { Readable } from 'node:stream'
import { describeLockHolder, type LockHolder, type LockInfo } from '../cluster/lock-holder.js'
import { Failure } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { visibleLine } from '../text.js'
import { fromBase64 } from './etcdctl.js'
import { jsonStringField } from './history.js'
import { describeHost } from './run-script.js'
import { sh } from './scripts.js'

export interface HeldLock {
  /** Resolves when the lock is released or lost. Nothing may be changed on the host after that. */
  readonly ended: Promise<void>
  release(): Promise<void>
}

/** A lock that a run keeps until its end, also across a reboot of the host. */
export interface RunLock {
  /** The `target` of the session to its host. */
  readonly target: string
  readonly serviceName: string
  /** Announces that the host is about to reboot, so that losing the lock does not end the run. */
  expectLoss(): void
  /** Takes the lock unless it is already held. Also works after an expected loss. Throws Failure. */
  take(): Promise<void>
}

/** The failure for a lock that another run holds. */
export class LockedByOther extends Failure {}

/** Interval of the heartbeat. The host releases the lock after four missed beats. */
const HEARTBEAT_MS = 15_000

const LOCK_DIR = '/run'

export const lockFilePath = (serviceName: string, directory = LOCK_DIR): string =>
  `${directory}/etcd-deploy/${serviceName}.lock`

export interface LockRequest {
  readonly serviceName: string
  readonly info: LockInfo
  /** Milliseconds between two heartbeats; 15 s by default. */
  readonly heartbeatMs?: number
  /** A directory that a reboot empties and only root can write to; `/run` by default. */
  readonly directory?: string
}

/**
 * Takes the lock of a service on a host, and holds it until it is released. The lock also ends with the
 * runner or the connection, and within a minute of a network loss. Nothing is written to disk. Throws a
 * Failure that names the run which holds the lock.
 */
export const holdLock = async (
  session: HostSession,
  { serviceName, info, heartbeatMs = HEARTBEAT_MS, directory = LOCK_DIR }: LockRequest,
): Promise<HeldLock> => {
  const heartbeats = new Readable({ read: () => {} })
  const timer = setInterval(() => heartbeats.push('.'), heartbeatMs)
  // The heartbeat must not keep a finished run alive.
  timer.unref()
  const stop = (): void => {
    clearInterval(timer)
    if (!heartbeats.readableEnded) heartbeats.push(null)
  }
  try {
    const held = await session.hold({
      label: `lock ${serviceName}`,
      script: sh.lock,
      args: [directory, serviceName, encodeHolder(info), String(Math.ceil((4 * heartbeatMs) / 1000))],
      stdin: heartbeats,
      timeoutMs: 15_000,
    })
    const ended = held.ended.finally(stop)
    return {
      ended,
      release: async () => {
        stop()
        await held.release()
      },
    }
  } catch (error) {
    stop()
    throw explainLockError(session, serviceName, error)
  }
}

const encodeHolder = (info: LockInfo): string => Buffer.from(JSON.stringify(info)).toString('base64')

const explainLockError = (session: HostSession, serviceName: string, error: unknown): unknown => {
  const why = error instanceof Failure ? (error.facts.why ?? '') : ''
  const what = `cannot lock the service ${serviceName}`
  const where = describeHost(session)
  if (why.includes('no-flock')) {
    return new Failure({ what, where, why: 'the host has no flock', next: 'install util-linux there' })
  }
  const holder = /locked-by ?([A-Za-z0-9+/=]*)/.exec(why)
  if (!holder) return error
  return new LockedByOther({
    what: 'another run is working on this host',
    where,
    why: describeLockHolder(parseLockHolder(holder[1] ?? '')),
    next: 'wait for it to finish, then run again; its lock is released when it ends, at most a minute after it loses its network',
    nextRun: {},
  })
}

/** Parses the text of a lock file. */
export const parseLockHolder = (encoded: string): LockHolder =>
  Object.fromEntries(
    ['run', 'actor', 'since', 'operation'].flatMap((key) => {
      const value = visibleLine(jsonStringField(fromBase64(encoded), key))
      return value === '' ? [] : [[key, value]]
    }),
  )
