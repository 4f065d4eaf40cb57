/** Reboots a host, and waits until the run has its connection and its locks back. */
import { errorClause, Failure, retryAfter } from '../failure.js'
import { type RunLock, LockedByOther } from '../host/lock.js'
import { readBootState, requestReboot } from '../host/restarts.js'
import type { AuditEntry } from '../host/service.js'
import type { Site } from '../host/site.js'
import { isUnreachable, isHostKeyFailure } from '../ssh/connect-failure.js'
import { isSudoPasswordRejected } from '../ssh/sudo-failure.js'
import { pause, untilAborted } from '../time/abort.js'
import { formatAge } from '../time/format.js'
import { pollUntil } from '../time/poll.js'

export interface RebootOptions {
  /** The boot ID from before the reboot. */
  readonly bootId: string
  readonly entry: AuditEntry
  /** The locks that the run holds on this host. */
  readonly locks: readonly RunLock[]
  readonly timeoutMs: number
  readonly signal: AbortSignal
  /** Called with the reason for waiting, as one clause. */
  readonly onWaiting: (reason: string) => void
  /** The pause between two observations, in milliseconds; for tests. */
  readonly everyMs?: number
}

const POLL_INTERVAL_MS = 500
/** sshd and fail2ban ban an address whose logins fail often, as they do while "System is booting up". */
const REFUSED_LOGIN_BACKOFF_FACTOR = 10
/** A competing run holds this host's lock for a few seconds, until it fails to lock the other hosts. */
const RELOCK_MS = 10_000

/**
 * Reboots a host, and waits until it has a new boot ID, is locked again, and its boot has reached etcd. The
 * locks on the other hosts keep other runs out meanwhile. Throws Failure on timeout, and at once if the run
 * is cancelled, the host key has changed, or another run has locked the host.
 */
export const rebootAndWait = async (site: Site, reboot: RebootOptions): Promise<void> => {
  const { bootId, entry, locks, timeoutMs, signal, onWaiting, everyMs = POLL_INTERVAL_MS } = reboot
  for (const lock of locks) lock.expectLoss()
  /** Returns what is still missing, or undefined. */
  const observe = async (): Promise<string | undefined> => {
    // The old connection stays while it answers, because it holds the locks.
    const state = await readBootState(site).catch(async () => {
      for (const lock of locks) lock.expectLoss()
      await site.reconnect?.()
      return readBootState(site)
    })
    if (state.bootId === bootId) return 'it has not rebooted: its boot ID is the same'
    await lockAgain(locks, signal)
    return state.isBooting ? 'it is still booting, and etcd does not serve yet' : undefined
  }
  const checkOrExplain = (): Promise<string | undefined> =>
    observe().catch(async (error: unknown) => {
      if (isPermanentFailure(error)) throw error
      if (!isUnreachable(error)) await pause(REFUSED_LOGIN_BACKOFF_FACTOR * everyMs, signal)
      return errorClause(error)
    })
  const wait = async (): Promise<string | undefined> => {
    await requestReboot(site, bootId, entry)
    const pollOptions = { timeoutMs, everyMs, signal, onWaiting: (reason = '') => onWaiting(reason) }
    return pollUntil(checkOrExplain, (reason) => reason === undefined, pollOptions)
  }
  const whyNotBack = await untilAborted(wait(), signal).catch((error: unknown) => {
    if (!signal.aborted) throw error
    const step = retryAfter('wait until it is back')
    throw new Failure({ what: 'it is rebooting', why: 'the run has stopped waiting for it', ...step })
  })
  if (whyNotBack === undefined) return
  throw new Failure({
    what: 'it is not back',
    why: `it is not back after ${formatAge(timeoutMs)} (${whyNotBack})`,
    ...retryAfter(
      'check its console, and raise reboot-timeout if it only needs longer; wait until its member is healthy',
    ),
    kinds: ['host-not-back'],
  })
}

const isPermanentFailure = (error: unknown): boolean =>
  isHostKeyFailure(error) ||
  isSudoPasswordRejected(error) ||
  (error instanceof Failure && error.facts.kinds?.includes('lock-taken') === true)

/** Takes the locks of a host again. Throws Failure, of the kind `lock-taken` if another run has one. */
const lockAgain = async (locks: readonly RunLock[], signal: AbortSignal): Promise<void> => {
  for (const lock of locks) {
    const take = () => lock.take().catch((error: unknown) => error as Error)
    const error = await pollUntil(take, (result) => !isHeldByOther(result), {
      timeoutMs: RELOCK_MS,
      everyMs: POLL_INTERVAL_MS,
      signal,
    })
    if (error === undefined) continue
    if (!isHeldByOther(error)) throw error
    throw error.withFacts({
      why: `it is back, but another run has locked it first (${error.facts.why})`,
      ...retryAfter('wait for that run'),
      kinds: ['lock-taken'],
    })
  }
}

const isHeldByOther = (error: unknown): error is LockedByOther => error instanceof LockedByOther
