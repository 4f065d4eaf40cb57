/** Opens SSH sessions to the hosts, takes the cluster's locks, and releases both after an operation. */
import { stayingAndLeavingMembers } from '../cluster/desired.js'
import { groupBy } from '../cluster/group-by.js'
import { isHealthCheck, type Operation, OPERATIONS } from '../cluster/operations.js'
import { withLayouts } from '../cluster/request.js'
import { Failure, errorSentence, RUN_AGAIN, NOTHING_CHANGED } from '../failure.js'
import { isOutputSafeToLog } from '../host/loggable-output.js'
import { type HeldLock, holdLock, type RunLock } from '../host/lock.js'
import type { EtcdSession, Site } from '../host/site.js'
import { environmentWithCredentials, startLocalCommand } from '../runner/shell.js'
import { isKeyRejected, isTransient, isUnreachable } from '../ssh/connect-failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { combineHostFailures, type OpenOptions, openSession } from '../ssh/session.js'
import { sudoLogWarning } from '../ssh/sudo-log.js'
import { createSudoLogins } from '../ssh/sudo-password.js'
import { withCancellation, withTranscript } from '../ssh/wrappers.js'
import { count } from '../text.js'
import { type SelfAbort, untilAborted } from '../time/abort.js'
import { withFailureExplained } from './ending/why-it-failed.js'
import { closeSessions, untilAnyHostAnswers, retryingOpener } from './first-connection.js'
import type { Logins } from './health/host-routes.js'
import { findMembers } from './locate/for-queries.js'
import { type ServiceLock, overSessions, locksToTake, withEtcdLogin } from './locate/sites.js'
import { unitQuery } from './locate/units.js'
import { explainUnfinishedRestore } from './restore/unfinished.js'
import { type Run, withDesired } from './run.js'

/**
 * Work with a session to each host, in the order of `hosts`. `sessions` start no command after a cancel.
 * `cleanupSessions` are the same connections without that limit, to finish or roll back work in progress.
 */
type SessionWork<T> = (
  sessions: readonly EtcdSession[],
  cleanupSessions: readonly EtcdSession[],
) => Promise<T>

/** `logins` is given if the operation can do without some hosts. */
type WorkOnReachable<T> = (...args: [...Parameters<SessionWork<T>>, logins?: Logins]) => Promise<T>

type WorkWithoutRoot<T> = (logins: Logins) => Promise<T>

/** Runs `work` with a session to every host, and then closes them. Throws Failure if one fails to open. */
export const withSessions = async <T>(run: Run, work: SessionWork<T>): Promise<T> => {
  const members = stayingAndLeavingMembers(run.desired)
  const sessions = await connectToHosts(run, async (options) => {
    const opened = await retryingOpener(run, members, options, 'all')()
    if (opened.failures.length === 0) return opened.sessions
    await closeSessions(opened.sessions)
    const { operation } = run.desired
    const suggestsWait = operation === 'deploy' && run.inputs.waitForHostsMs === 0
    const lostAdvice = opened.sessions.length > 0 && IF_HOST_IS_LOST[operation]
    const advised = opened.failures.map((failure) =>
      withMoreAdvice(failure, [
        suggestsWait && isTransient(failure) && 'if the host is still booting, set wait-for-hosts',
        lostAdvice && isUnreachable(failure) && `if that host is permanently lost, ${lostAdvice}`,
      ]),
    )
    throw combineHostFailures(advised, members.length)
  })
  return useAndClose(run, sessions, work)
}

const LEAVE_OUT = 'leave it out of hosts and list its member in gone-members'

/** The advice for a lost host, for each operation that needs all hosts. */
const IF_HOST_IS_LOST: Partial<Record<Operation, string>> = {
  deploy: 'replace or remove its member: see docs/members.md#replace-a-member',
  restore: `${LEAVE_OUT}; if that leaves an even number of hosts, add a blank one or set allow-even-members`,
  destroy: LEAVE_OUT,
}

const withMoreAdvice = (failure: unknown, advice: readonly (string | false | undefined)[]): unknown =>
  failure instanceof Failure && advice.some(Boolean)
    ? failure.withFacts({
        next: [failure.facts.next, ...advice].filter(Boolean).join('; '),
        nextRun: failure.facts.nextRun,
      })
    : failure

/**
 * Runs `work` with the hosts on which the login can become root, and warns about the others. If there is no
 * such host, runs `withoutRoot` with sessions that can only forward connections, or fails if that is not
 * given.
 */
export const withReachableHosts = async <T>(
  run: Run,
  work: WorkOnReachable<T>,
  withoutRoot?: WorkWithoutRoot<T>,
): Promise<T> => {
  const { members, operation } = run.desired
  let failures: Logins['failures'] = new Map()
  const sessions = await connectToHosts(run, async (options) => {
    const open = retryingOpener(run, members, { ...options, mayLackRoot: withoutRoot !== undefined }, 'any')
    const opened = await untilAnyHostAnswers(run, open)
    const missing = members.filter(({ name }) => !opened.sessions.some(({ member }) => member === name))
    failures = new Map(missing.map(({ name }, index) => [name, opened.failures[index]]))
    run.progress.hostsDenyingLogin = [
      ...opened.sessions.flatMap((session) => (isRootSession(session) ? [] : session.member)),
      ...[...failures].flatMap(([name, failure]) => (isKeyRejected(failure) ? name : [])),
    ]
    const hasRoot = opened.sessions.some(isRootSession)
    const refusals = hasRoot ? opened.sessions.flatMap(({ whyNotRoot }) => whyNotRoot ?? []) : []
    const isCheckedAnyway = hasRoot && OPERATIONS[operation].checksHealth
    for (const failure of [...opened.failures, ...refusals])
      run.ci.warning(
        `${errorSentence(failure)}${isCheckedAnyway ? ' Its endpoint is checked from the other hosts.' : ''}`,
      )
    return opened.sessions
  })
  const logIn: Logins['logIn'] = ({ name, ssh }) =>
    openSession({ ...sshOptions(run), mayLackRoot: true, member: name, target: ssh })
  return useAndClose(run, sessions, (all, forCleanup) =>
    withoutRoot && !all.some(isRootSession)
      ? withoutRoot({ sessions: all, failures, logIn })
      : work(all.filter(isRootSession), forCleanup.filter(isRootSession), { sessions: all, failures, logIn }),
  )
}

const isRootSession = ({ whyNotRoot }: HostSession): boolean => whyNotRoot === undefined

/** Warns of hosts on which sudo logs the input or output of commands, unless this run sends no secrets. */
const warnOfSudoLogs = ({ ci, desired, inputs }: Run, sessions: readonly HostSession[]): void => {
  if (['health', 'status', 'snapshots'].includes(desired.operation) && !desired.etcdUser) return
  const loggingHosts = stayingAndLeavingMembers(desired).flatMap(({ name, ssh: { user } }) => {
    const streams = sessions.find(({ member }) => member === name)?.sudoRecords
    return streams ? { name, user, streams } : []
  })
  for (const hosts of groupBy(loggingHosts, ({ user, streams }) => [user, ...streams].join())) {
    const { user, streams } = hosts[0]!
    const names = hosts.map(({ name }) => name)
    ci.warning(sudoLogWarning(names, user, streams, inputs.secrets.sudoPassword !== ''))
  }
}

/**
 * Opens the sessions with `open`, in a timed log group. In debug mode, the sessions log their commands. If
 * the run is cancelled meanwhile, rejects at once, and closes the sessions when they arrive.
 */
const connectToHosts = (
  run: Run,
  open: (options: OpenOptions) => Promise<HostSession[]>,
): Promise<HostSession[]> =>
  run.group(
    `Connect to ${count(stayingAndLeavingMembers(run.desired).length, 'host')} over SSH`,
    async () => {
      const opening = openSessionsWithDebugLog(run, open)
      try {
        const opened = await untilAborted(opening, run.signal)
        const { debugging, debug } = run.ci
        const sessions = debugging
          ? opened.map((session) => withTranscript(session, debug, isOutputSafeToLog))
          : opened
        for (const { member, target } of sessions) debug(`${member}: logged in as ${target}`)
        warnOfSudoLogs(run, sessions)
        return sessions
      } catch (error) {
        if (run.signal.aborted) void opening.then(closeSessions).catch(() => {})
        throw error instanceof Failure ? error.withState(NOTHING_CHANGED) : error
      }
    },
  )

const openSessionsWithDebugLog = async (
  run: Run,
  open: (options: OpenOptions) => Promise<HostSession[]>,
): Promise<HostSession[]> => {
  if (!run.ci.debugging) return open(sshOptions(run))
  let isLoggedIn = false
  const debug = (line: string): void => {
    if (!isLoggedIn) run.ci.debug(line)
  }
  const sessions = await open({ ...sshOptions(run), debug })
  isLoggedIn = true
  return sessions
}

/** Runs `work` with cancellable sessions, and the plain ones for cleanup. Always closes the sessions. */
const useAndClose = async <T>(run: Run, opened: readonly HostSession[], work: SessionWork<T>): Promise<T> => {
  const sessions = withEtcdLogin(opened, run.inputs)
  try {
    return await work(
      sessions.map((session) => withCancellation(session, run.signal)),
      sessions,
    )
  } finally {
    run.activity.set('closing the connections')
    const closing = closeSessions(sessions)
    // Reporting need not wait for connections to close, but the user's proxy command must end before the run.
    if (run.inputs.commands.sshProxy !== '') await closing
  }
}

export const sshOptions = ({
  ci,
  desired,
  inputs: { secrets, commands, keyring },
  environment,
}: Run): OpenOptions => ({
  auth: {
    privateKey: secrets.sshPrivateKey,
    passphrase: secrets.sshPassphrase,
    certificate: secrets.sshCertificate,
    agentSocket: environment.agentSocket,
    keyring,
  },
  sudoLogins: createSudoLogins(secrets.sudoPassword),
  knownHosts: desired.ssh.knownHosts,
  hostKeyChecking: desired.ssh.hostKeyChecking,
  jumps: desired.ssh.jumps,
  firstCommand: unitQuery(withLayouts(desired)),
  ...(commands.sshProxy !== '' && {
    proxy: {
      command: commands.sshProxy,
      start: (line: string) => startLocalCommand(line, { env: environmentWithCredentials(process.env) }),
    },
  }),
  onAcceptedKey: (line, fingerprint, host) =>
    ci.warning(
      `${host}: accepted host key ${fingerprint} without verification (ssh-host-key-checking: accept-new). ` +
        `Compare it on the host, then put this line into ssh-known-hosts: ${line}`,
    ),
})

/**
 * Holds these locks during `work`, so that two runs never change one cluster. Throws Failure if one cannot be
 * taken. A lost lock aborts the run like a cancel, because another run may hold it by then.
 */
export const withLocks = async <T>(
  run: Run,
  wanted: readonly ServiceLock[],
  work: () => Promise<T>,
): Promise<T> => {
  const locks = wanted.map((lock) => newRunLock(run, lock))
  const outcomes = await Promise.allSettled(locks.map((lock) => lock.take()))
  for (const lock of locks) run.locks.add(lock)
  try {
    const refused = outcomes.find((outcome) => outcome.status === 'rejected')
    if (refused) {
      const { reason } = refused as { reason: unknown }
      throw reason instanceof Failure ? reason.withState('this run changed nothing') : reason
    }
    return await work()
  } finally {
    for (const lock of locks) {
      run.locks.delete(lock)
      lock.release()
    }
  }
}

/** Returns a lock that is not taken yet. Once it is, a loss that was not expected aborts the run. */
const newRunLock = (run: Run, wanted: ServiceLock): RunLock & { release(): void } => {
  const { session, serviceName } = wanted
  const info = {
    run: run.environment.runUrl || 'a run from a command line',
    actor: run.environment.actor,
    since: run.startedAt.toISOString(),
    operation: run.inputs.request.operation,
  }
  let held: HeldLock | undefined
  let isHeld = false
  return {
    target: session.target,
    serviceName,
    expectLoss: () => void (isHeld = false),
    take: async () => {
      if (isHeld) return
      const taken = (held = await holdLock(session, { serviceName, info }))
      isHeld = true
      void taken.ended.then(() => {
        if (isHeld && held === taken) run.abort(lostLockFailure(wanted))
      })
    },
    release: () => {
      isHeld = false
      // The release is not awaited. Locks end with the connections at the latest, and the next run waits a
      // moment for them (host/sh/service/lock.sh).
      void held?.release()
    },
  }
}

class LockLost extends Failure implements SelfAbort {
  readonly isSelfAbort = true
}

const lostLockFailure = ({ session: { member, target }, serviceName }: ServiceLock): Failure =>
  new LockLost({
    what: `the lock of ${serviceName} was lost`,
    where: `${member} (${target})`,
    why: 'the connection or the process that held it ended',
    next: `make sure that no other run is active and that the host is reachable, then ${RUN_AGAIN}`,
    nextRun: {},
  })

/** Work on the hosts. `run` has the members' real names and URLs, and `cleanupSites` survive a cancel. */
type HostWork = (
  run: Run,
  sites: readonly Site[],
  cleanupSites: readonly Site[],
  logins?: Logins,
) => Promise<void>

/**
 * Connects to the hosts, locates their members, and runs `work` with their sites. Except in a plan, holds any
 * locks that the operation needs, and adds the likely cause to a failure, such as an unfinished restore.
 * `withoutRoot` runs instead if the login cannot become root on any host.
 */
export const withLocatedMembers = (
  initialRun: Run,
  work: HostWork,
  withoutRoot?: WorkWithoutRoot<void>,
): Promise<void> => {
  const { operation, mode } = initialRun.desired
  const { hosts, locks } = OPERATIONS[operation]
  const findAndWork: WorkOnReachable<void> = async (opened, openedForCleanup, logins) => {
    const located = await findMembers(initialRun, opened).catch(async (error: unknown) => {
      // Any failure of `health` is explained below.
      throw isHealthCheck(operation) ? error : await explainUnfinishedRestore(initialRun, opened, error)
    })
    const [run, { sites }] = [withDesired(initialRun, located.desired), located]
    const doWork = (): Promise<void> => work(run, sites, overSessions(sites, openedForCleanup), logins)
    if (mode === 'plan') return doWork()
    const explainedWork = (): Promise<void> => withFailureExplained(run, sites, doWork)
    return locks ? withLocks(run, locksToTake(located), explainedWork) : explainedWork()
  }
  const workOrExplain: WorkOnReachable<void> = (opened, ...rest) =>
    findAndWork(opened, ...rest).catch(async (error: unknown) => {
      throw isHealthCheck(operation) ? await explainUnfinishedRestore(initialRun, opened, error) : error
    })
  return hosts === 'all'
    ? withSessions(initialRun, workOrExplain)
    : withReachableHosts(initialRun, workOrExplain, withoutRoot)
}
