import { everyoneIn, type Layout } from '../cluster/desired.js'
import { OPERATIONS } from '../cluster/operations.js'
import { folderOf, filePaths, toolPath, UNIT_DIR, unitPath } from '../cluster/places.js'
import { parseExecStart } from '../etcd/parse-unit.js'
import { settingOf } from '../etcd/settings.js'
import { Failure, sentenceOf } from '../failure.js'
import { type MissingFiles, missingFiles } from '../host/files.js'
import { holdLock } from '../host/lock.js'
import { defaultOf } from '../inputs/table.js'
import { withCredentials, startCommand } from '../runner/shell.js'
import { isAway } from '../ssh/connect-failure.js'
import type { HostSession } from '../ssh/port.js'
import { oneFailure, type OpenOptions, openReachable } from '../ssh/session.js'
import { cancellable, transcribed } from '../ssh/wrappers.js'
import { count } from '../text.js'
import { untilAborted } from '../time/abort.js'
import { withDiagnosis } from './diagnose.js'
import { type Run, runFor } from './run.js'

/**
 * Work on hosts with a session to each, in the order of `hosts`. `sessions` start nothing more once the run is cancelled;
 * `steady` are the same connections for what has to be finished or taken back even then.
 */
type Work<T> = (sessions: readonly HostSession[], steady: readonly HostSession[]) => Promise<T>

/** Opens a session to every host, does `work` with them and closes them whatever happens. */
export const withSessions = async <T>(run: Run, work: Work<T>): Promise<T> => {
  const members = everyoneIn(run.inputs.desired)
  const sessions = await connecting(run, async (options) => {
    const opened = await openReachable(members, options)
    if (opened.failures.length === 0) return opened.sessions
    await closeAll(opened.sessions)
    const isDeploy = run.inputs.desired.operation === 'deploy'
    throw oneFailure(
      isDeploy && opened.sessions.length > 0 ? opened.failures.map(orReplaced) : opened.failures,
      members.length,
    )
  })
  return closingAfter(run, sessions, work)
}

/** While other hosts answer, one that does not may be gone for good: then it is nothing that can be checked there. */
const orReplaced = (failure: unknown): unknown =>
  failure instanceof Failure && isAway(failure)
    ? failure.withFacts({
        next: `${failure.facts.next}; if that host is permanently lost, replace or remove its member: see docs/members.md#replace-a-member`,
      })
    : failure

/** The same with the hosts that can be reached, for work that only looks; warns of the others, fails where there is none. */
export const withReachable = async <T>(run: Run, work: Work<T>): Promise<T> => {
  const { members, operation } = run.inputs.desired
  const sessions = await connecting(run, async (options) => {
    const opened = await openReachable(members, options)
    if (opened.sessions.length === 0) throw oneFailure(opened.failures, members.length)
    for (const failure of opened.failures) {
      const more = OPERATIONS[operation].judgesHealth ? ' Its endpoint is checked from the other hosts.' : ''
      run.ci.warning(`${sentenceOf(failure)}${more}`)
    }
    return opened.sessions
  })
  return closingAfter(run, sessions, work)
}

const connecting = (
  run: Run,
  open: (options: OpenOptions) => Promise<HostSession[]>,
): Promise<HostSession[]> =>
  run.part(`Connect to ${count(everyoneIn(run.inputs.desired).length, 'host')} over SSH`, async () => {
    const opening = logIn(run, open)
    try {
      const opened = await untilAborted(opening, run.signal)
      const { debugging, debug } = run.ci
      const sessions = debugging ? opened.map((session) => transcribed(session, debug)) : opened
      for (const { member, target } of sessions) run.ci.info(`${member}: logged in as ${target}`)
      return sessions
    } catch (error) {
      if (run.signal.aborted) void opening.then(closeAll).catch(() => {})
      throw error instanceof Failure ? error.withState('nothing was changed on any host') : error
    }
  })

/** Opens the sessions. In debug mode it logs every SSH packet until the login is over and transcripts begin. */
const logIn = async (
  run: Run,
  open: (options: OpenOptions) => Promise<HostSession[]>,
): Promise<HostSession[]> => {
  if (!run.ci.debugging) return open(optionsOf(run))
  let isLoggedIn = false
  const debug = (line: string): void => {
    if (!isLoggedIn) run.ci.debug(line)
  }
  const sessions = await open({ ...optionsOf(run), debug })
  isLoggedIn = true
  return sessions
}

const closingAfter = async <T>(run: Run, sessions: readonly HostSession[], work: Work<T>): Promise<T> => {
  try {
    return await work(
      sessions.map((session) => cancellable(session, run.signal)),
      sessions,
    )
  } finally {
    run.live.set('closing the connections')
    const closing = closeAll(sessions)
    // Else the hosts hear of it while the run is told of: nothing depends on their farewells. A command of the user's must end with the run.
    if (run.inputs.commands.sshProxy !== '') await closing
  }
}

const closeAll = async (sessions: readonly HostSession[]): Promise<void> => {
  await Promise.all(sessions.map((session) => session.close()))
}

const optionsOf = ({ ci, inputs: { desired, secrets, commands }, place }: Run): OpenOptions => ({
  auth: {
    privateKey: secrets.sshPrivateKey,
    passphrase: secrets.sshPassphrase,
    certificate: secrets.sshCertificate,
    agentSocket: place.agentSocket,
  },
  knownHosts: desired.ssh.knownHosts,
  hostKeyChecking: desired.ssh.hostKeyChecking,
  jumps: desired.ssh.jumps,
  ...(commands.sshProxy !== '' && {
    proxy: {
      command: commands.sshProxy,
      start: (line: string) => startCommand(line, { env: withCredentials(process.env) }),
    },
  }),
  onAcceptedKey: (line, fingerprint, host) =>
    ci.warning(
      `${host}: accepted host key ${fingerprint} without verification (ssh-host-key-checking: accept-new). ` +
        `Compare it on the host, then put this line into ssh-known-hosts: ${line}`,
    ),
})

/**
 * Holds the lock of the service on every host around `work`, so that two runs never work on one cluster. Where one is lost, the run ends as
 * a cancelled one does: another run may have it by then.
 */
export const withLocks = async <T>(
  run: Run,
  sessions: readonly HostSession[],
  work: () => Promise<T>,
): Promise<T> => {
  const { serviceName } = run.inputs.desired.layout
  const info = {
    run: run.place.runUrl || 'a run from a command line',
    actor: run.place.actor || 'someone',
    since: run.startedAt.toISOString(),
  }
  const outcomes = await Promise.allSettled(
    sessions.map((session) => holdLock(session, { serviceName, info })),
  )
  const locks = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
  let releasing = false
  outcomes.forEach((outcome, index) => {
    const session = sessions[index]
    if (outcome.status !== 'fulfilled' || !session) return
    void outcome.value.ended.then(() => {
      if (!releasing) run.abort(lostLock(session, serviceName))
    })
  })
  try {
    const refused = outcomes.find((outcome) => outcome.status === 'rejected')
    if (refused) {
      const { reason } = refused as { reason: unknown }
      throw reason instanceof Failure ? reason.withState('this run changed nothing') : reason
    }
    return await work()
  } finally {
    releasing = true
    // Nobody waits for them: they end with the connections at the latest, and whoever comes next gives them a moment (host/sh/lock.sh).
    for (const lock of locks) void lock.release()
  }
}

const lostLock = ({ member, target }: HostSession, serviceName: string): Failure =>
  new Failure({
    what: `the lock of ${serviceName} was lost`,
    where: `${member} (${target})`,
    why: 'the connection or the process that held it ended',
    next:
      'make sure that no other run is active and that the host is reachable, then run again: it looks at the ' +
      'hosts first and continues from there',
  })

/** An input with a directory that whoever asks members something needs. */
interface Place {
  readonly input: 'bin-dir' | 'ca-dir'
  readonly key: 'binDir' | 'caDir'
  /** What has to be there. */
  readonly fileIn: (layout: Layout) => string
  /** Where a member whose unit starts it so has it; undefined where that is not by our names. */
  readonly of: (argv: readonly string[]) => string | undefined
}

const PLACES: readonly Place[] = [
  {
    input: 'bin-dir',
    key: 'binDir',
    fileIn: (layout) => toolPath(layout, 'etcdctl'),
    of: ([program = '']) =>
      program.startsWith('/') && program.endsWith('/etcd') ? folderOf(program) || undefined : undefined,
  },
  {
    input: 'ca-dir',
    key: 'caDir',
    fileIn: (layout) => filePaths(layout).serverCertificate,
    of: (argv) => {
      const valueOf = (flag: string): string => settingOf(flag, { argv, variables: [] }).value ?? ''
      const caDir = folderOf(valueOf('cert-file'))
      const paths = filePaths({ caDir })
      const isOurs =
        caDir !== '' &&
        valueOf('cert-file') === paths.serverCertificate &&
        valueOf('key-file') === paths.serverKey &&
        valueOf('trusted-ca-file') === paths.ca
      return isOurs ? caDir : undefined
    },
  },
]

/**
 * The run with `bin-dir` and `ca-dir` as the members' units have them, where these were left at their defaults and nothing is there. Throws
 * Failure where an input names a directory in which no host has what it takes, and the units name another one. `unitDir`: where a test has its own.
 */
export const withPathsFound = async (
  run: Run,
  sessions: readonly HostSession[],
  unitDir = UNIT_DIR,
): Promise<Run> => {
  const { desired } = run.inputs
  const { layout } = desired
  const paths = PLACES.map(({ fileIn }) => fileIn(layout))
  const told = await Promise.all(
    sessions.map((session) => missingFiles(session, unitPath(layout, unitDir), paths).catch(() => undefined)),
  )
  const found = pathsFound(
    layout,
    told.flatMap((one) => one ?? []),
  )
  if (found.length === 0) return run
  const wrong = found.filter(({ input, was }) => was !== defaultOf(input))
  if (wrong.length > 0) {
    throw new Failure({
      what: 'the members cannot be queried with these inputs',
      why: wrong.map(({ file }) => `no host has ${file}`).join(', and '),
      state: 'nothing was changed on any host',
      next: `set ${wrong.map(({ input, is }) => `${input} to ${is}`).join(' and ')}, to match the members' units`,
    })
  }
  run.ci.info(`the members have ${found.map(({ input, is }) => `${input} ${is}`).join(' and ')}`)
  const changed = Object.fromEntries(found.map(({ key, is }) => [key, is]))
  return runFor(run, { ...desired, layout: { ...layout, ...changed } })
}

export interface PathFound extends Pick<Place, 'input' | 'key'> {
  /** What no host has. */
  readonly file: string
  readonly was: string
  readonly is: string
}

/** The directories of a layout in which no host has what is needed, and where the first member that tells has it. */
export const pathsFound = (layout: Layout, told: readonly MissingFiles[]): readonly PathFound[] =>
  PLACES.flatMap(({ input, key, fileIn, of }) => {
    const file = fileIn(layout)
    if (!told.every(({ missing }) => missing.includes(file))) return []
    const [is] = told.flatMap(({ unit }) => of(parseExecStart(unit) ?? []) ?? [])
    return is === undefined || is === layout[key] ? [] : [{ input, key, file, was: layout[key], is }]
  })

/** `run`: with the paths that its members have. `steady`: sessions that go on working after a cancel. */
type SteadyWork = (
  run: Run,
  sessions: readonly HostSession[],
  steady: readonly HostSession[],
) => Promise<void>

/**
 * Does `work` with the hosts as its operation needs them: with every one or with those that can be reached, and locked where they are
 * changed. Where it fails because of a member, the failure says how that one is; a plan is not asked for that.
 */
export const withHosts = (asked: Run, work: SteadyWork): Promise<void> => {
  const { operation, mode } = asked.inputs.desired
  const { hosts, locks, shapesMembers } = OPERATIONS[operation]
  const open = hosts === 'all' ? withSessions : withReachable
  return open(asked, async (sessions, steady) => {
    const run = shapesMembers ? asked : await withPathsFound(asked, sessions)
    if (mode === 'plan') return work(run, sessions, steady)
    const diagnosed = (): Promise<void> => withDiagnosis(run, sessions, () => work(run, sessions, steady))
    return locks ? withLocks(run, sessions, diagnosed) : diagnosed()
  })
}
