/** Retries the first connection of a run, for a busy sshd, for `wait-for-hosts` and for `health-timeout`. */
import type { Member } from '../cluster/member.js'
import { isHealthCheck } from '../cluster/operations.js'
import { errorClause, Failure } from '../failure.js'
import { isThrottled, isTransient, mayBeBooting } from '../ssh/connect-failure.js'
import type { HostSession } from '../ssh/host-session.js'
import {
  combineHostFailures,
  type OpenedSessions,
  type OpenOptions,
  openReachableSessions,
} from '../ssh/session.js'
import { pause } from '../time/abort.js'
import { formatAge, formatDuration } from '../time/format.js'
import type { Run } from './run.js'

const RETRY_MS = 2000

/** `ufw limit` blocks an address at six connections in 30 s, so the pauses grow to this length. */
const MAX_RETRY_MS = 10_000

/** How long operations other than a health check retry a busy sshd. */
const BUSY_SSHD_MS = 30_000

const retryPauseMs = (pauses: number, leftMs: number): number =>
  Math.min(RETRY_MS * 2 ** pauses, MAX_RETRY_MS, leftMs)

export const closeSessions = async (sessions: readonly HostSession[]): Promise<void> => {
  await Promise.all(sessions.map((session) => session.close()))
}

/**
 * Returns a function that opens sessions to the members' hosts. Until `wait-for-hosts` has passed, it retries
 * those that may be booting. If the operation needs `all` hosts, any other failure ends the wait.
 */
export const retryingOpener = (
  run: Run,
  members: readonly Member[],
  options: OpenOptions,
  needs: 'all' | 'any',
): (() => Promise<OpenedSessions>) => {
  const end = performance.now() + run.inputs.waitForHostsMs
  const openOnce = openerWithPinnedKeys(options)
  // `wait-for-hosts` also covers a busy sshd.
  const open = run.inputs.waitForHostsMs > 0 ? openOnce : retryingBusyHosts(run, openOnce)
  return async () => {
    const failed = new Map<Member, unknown>()
    let pauses = 0
    // The first attempt tries all hosts, and later attempts only those that may be booting.
    for (let wanted = members; ;) {
      const { sessions, failures } = await open(wanted)
      for (const member of wanted) failed.delete(member)
      for (const [member, failure] of failures) failed.set(member, failure)
      const booting = members.filter((member) => mayBeBooting(failed.get(member)))
      const leftMs = end - performance.now()
      const isWaitOver =
        booting.length === 0 || leftMs <= 0 || (needs === 'all' && booting.length < failed.size)
      if (isWaitOver && sessions.length + failed.size === members.length) {
        const distinct = new Set(members.filter((one) => failed.has(one)).map((one) => failed.get(one)))
        const hasTimedOut = run.inputs.waitForHostsMs > 0 && leftMs <= 0
        return {
          sessions,
          failures: [...distinct].map((one) => (hasTimedOut ? withWaitTime(run, one) : one)),
        }
      }
      // A host may reboot while another one is awaited, so the sessions are all opened together at the end.
      await closeSessions(sessions)
      wanted = isWaitOver ? members.filter((member) => !failed.has(member)) : booting
      if (isWaitOver) continue
      if (pauses === 0) announceWait(run, run.inputs.waitForHostsMs, booting, failed.get(booting[0]!))
      await pause(retryPauseMs(pauses++, leftMs), run.signal)
    }
  }
}

type Opener = ReturnType<typeof openerWithPinnedKeys>

/**
 * A busy sshd drops new connections at random (MaxStartups), so this retries only those hosts, and keeps the
 * sessions that it has.
 */
const retryingBusyHosts = (run: Run, open: Opener): Opener => {
  const { operation, health } = run.desired
  const waitMs = isHealthCheck(operation) ? health.timeoutMs : BUSY_SSHD_MS
  const end = performance.now() + waitMs
  return async (members) => {
    const sessions: HostSession[] = []
    const failed = new Map<Member, unknown>()
    for (let wanted = members, pauses = 0; ; pauses++) {
      const opened = await open(wanted)
      sessions.push(...opened.sessions)
      for (const member of wanted) failed.delete(member)
      for (const [member, failure] of opened.failures) failed.set(member, failure)
      wanted = members.filter((member) => isThrottled(failed.get(member)))
      const leftMs = end - performance.now()
      if (wanted.length === 0 || leftMs <= 0) break
      if (pauses === 0) announceWait(run, waitMs, wanted, failed.get(wanted[0]!))
      await pause(retryPauseMs(pauses, leftMs), run.signal).catch(async (error: unknown) => {
        await closeSessions(sessions)
        throw error
      })
    }
    return {
      sessions: members.flatMap(({ name }) => sessions.find(({ member }) => member === name) ?? []),
      failures: [...failed],
    }
  }
}

/** Pins the host keys that `accept-new` accepts for later attempts. A failed jump host fails all members. */
const openerWithPinnedKeys = (options: OpenOptions) => {
  let { knownHosts } = options
  const onAcceptedKey: OpenOptions['onAcceptedKey'] = (line, ...details) => {
    knownHosts += `\n${line}`
    options.onAcceptedKey?.(line, ...details)
  }
  return async (members: readonly Member[]) => {
    const { sessions, failures } = await openReachableSessions(members, {
      ...options,
      knownHosts,
      onAcceptedKey,
    }).catch((error: unknown): OpenedSessions => ({ sessions: [], failures: members.map(() => error) }))
    const missing = members.filter(({ name }) => !sessions.some(({ member }) => member === name))
    return { sessions, failures: missing.map((member, index) => [member, failures[index]] as const) }
  }
}

const announceWait = ({ ci }: Run, waitMs: number, members: readonly Member[], cause: unknown): void => {
  const names = members.map(({ name }) => name).join(', ')
  ci.info(`waiting up to ${formatAge(waitMs)} for ${names}: ${errorClause(cause)}`)
}

const withWaitTime = ({ inputs }: Run, failure: unknown): unknown =>
  failure instanceof Failure && mayBeBooting(failure)
    ? failure.withFacts({
        what: `${failure.facts.what} after waiting ${formatAge(inputs.waitForHostsMs)} (wait-for-hosts)`,
      })
    : failure

/**
 * Returns the result of `open` if it has a session, and otherwise throws the failures of the hosts. `health`
 * first repeats it for up to `health-timeout` while they are transient, and records these attempts.
 */
export const untilAnyHostAnswers = async (
  run: Run,
  open: () => Promise<OpenedSessions>,
): Promise<OpenedSessions> => {
  const { members, operation, health } = run.desired
  const end = performance.now() + (operation === 'health' ? health.timeoutMs : 0)
  for (;;) {
    const from = performance.now()
    const opened = await open()
    if (opened.sessions.length > 0) return opened
    const failure = combineHostFailures(opened.failures, members.length)
    const to = performance.now()
    if (to >= end || !opened.failures.every(isTransient)) throw failure
    const cause = errorClause(failure)
    const { failedConnections = [] } = run.progress
    if (failedConnections.length === 0)
      run.ci.info(`waiting up to ${formatDuration(health.timeoutMs)}: ${cause}`)
    const errors = [{ kind: 'status', severity: 'error', members: [], cause, next: '' }] as const
    run.progress.failedConnections = [...failedConnections, { from, to, errors, endpoints: [] }]
    await pause(Math.min(RETRY_MS, end - to), run.signal)
  }
}
