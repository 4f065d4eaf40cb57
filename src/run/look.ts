/**
 * Connects to a cluster, locks it and looks at it. The first look uses the inputs, and is the only one if
 * they describe the hosts. Otherwise it shows where to look next.
 */
import type { Desired } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../cluster/observed.js'
import { OPERATIONS } from '../cluster/operations.js'
import type { GivenPlaces } from '../cluster/places.js'
import { Failure } from '../failure.js'
import { observe } from '../observe/observe.js'
import { placesOfNew } from '../plan/adopted/layout.js'
import { searchAfter } from '../plan/adopted/search.js'
import { holdsDataOfUnit } from '../plan/evidence.js'
import { ownPlaces } from '../plan/other-etcds.js'
import { withSettledInputs } from '../plan/own/kept-inputs.js'
import type { HostSession } from '../ssh/port.js'
import { formatDuration } from '../time/format.js'
import { type Found, lookAtAdopted, placeSessions } from './adopted.js'
import { withDiagnosis } from './diagnose.js'
import { formerPlaces, lookAtOurs, withDestinations } from './own-layout.js'
import { type Run, runFor, type Looking } from './run.js'
import { withHosts, withLocks, withSessions, lockedServices } from './sessions.js'

/** The cluster as it was a moment ago, with the inputs and sessions that match it. */
export interface Look {
  readonly run: Run
  readonly sessions: readonly HostSession[]
  /** Sessions that survive a cancel. */
  readonly cleanupSessions: readonly HostSession[]
  readonly observed: Observed
}

/** Work on a cluster. Each call of `look` finds its members again. */
type ClusterWork = (look: () => Promise<Look>) => Promise<void>

/** Connects to the hosts, locks the cluster unless this is a plan, and runs `work`. Throws Failure. */
export const withCluster = (asked: Run, work: ClusterWork): Promise<void> => {
  const { operation, mode } = asked.inputs.desired
  if (!OPERATIONS[operation].configuresMembers) {
    return withHosts(asked, (run, sessions, cleanupSessions) =>
      work(async () => ({ run, sessions, cleanupSessions, observed: await lookAtHosts(run, sessions) })),
    )
  }
  return withSessions(asked, (sessions, cleanupSessions) => {
    const find = finder(asked, sessions)
    const look = (): Promise<Look> =>
      asked.part(TITLE, async () => {
        const found = await find()
        for (const host of found.observed.hosts) asked.ci.info(`${host.member}: ${describeHost(host)}`)
        logCluster(asked, found.observed)
        return {
          run: runFor(asked, found.desired),
          sessions: placeSessions(sessions, found),
          cleanupSessions: placeSessions(cleanupSessions, found),
          observed: found.observed,
        }
      })
    return mode === 'plan' ? work(look) : workLocked({ run: asked, sessions }, look, work)
  })
}

const TITLE = 'Look at the hosts'

/** Returns a function that finds and observes the members. It begins where it found them the last time. */
export const finder = (run: Looking, sessions: readonly HostSession[]): (() => Promise<Found>) => {
  let asked = run.inputs.desired
  let desired = asked
  let search: GivenPlaces | undefined
  const adopted = async () => {
    const found = search && (await lookAtAdopted(runFor(run, desired), sessions, search))
    if (!found?.desired.ownLayout || !found.observed.hosts.some((host) => host.adopted)) return found
    const completed = await withDestinations(asked, found, sessions)
    desired = completed.desired
    return completed
  }
  return async () => {
    const again = await adopted()
    if (again) return again
    const own = await lookAtOurs(asked, desired, sessions)
    const former = formerPlaces(own)
    desired = former ? { ...own.desired, ownLayout: true } : own.desired
    search = former ?? searchAfter(desired, own.observed, run.inputs.givenPlaces)
    const found = await adopted()
    if (found) return found
    search = undefined
    asked = withSettledInputs(asked, desired)
    return own
  }
}

type Lockable = Pick<Look, 'run' | 'sessions'>

const lockNames = ({ run, sessions }: Lockable): string =>
  sessions.map((session) => lockedServices(run, session)).join()

/**
 * Runs `work` under the locks of the cluster's service. Its name is a guess until the first look, so a wrong
 * guess is released, and the look is repeated under the right locks.
 */
const workLocked = async (
  guess: Lockable,
  look: () => Promise<Look>,
  work: ClusterWork,
  isFirstGuess = true,
): Promise<void> => {
  const state = { wasLocked: false }
  const better = await withLocks(guess.run, guess.sessions, async () => {
    state.wasLocked = true
    const first = await look()
    if (lockNames(first) !== lockNames(guess)) return first
    const unused = [first]
    await withDiagnosis(first.run, first.sessions, () => work(async () => unused.pop() ?? look()))
    return undefined
  }).catch(async (error: unknown) => {
    // If only a port names the cluster, the lock that was refused may be that of another one.
    const { serviceName, peerPort, clientPort } = guess.run.inputs.givenPlaces
    if (state.wasLocked || serviceName !== undefined || (peerPort ?? clientPort) === undefined) throw error
    const unlocked = await look()
    if (lockNames(unlocked) === lockNames(guess)) throw error
    return unlocked
  })
  if (better === undefined) return
  if (isFirstGuess) return workLocked(better, look, work, false)
  throw new Failure({
    what: 'the service that runs the members changed between two looks',
    state: 'this run changed nothing',
    next: 'set service-name, then run again',
  })
}

/** Adds places to the sessions of blank hosts that a step sets up in an adopted layout. */
export const withNewPlaces = (
  sessions: readonly HostSession[],
  { layouts = {} }: Desired,
): readonly HostSession[] =>
  sessions.map((session) => {
    const layout = layouts[session.member]
    const places = typeof session.places?.toolkit === 'object' ? undefined : layout && placesOfNew(layout)
    return places ? { ...session, places } : session
  })

/** Looks at hosts whose members were found before, and logs what it shows. */
export const lookAtHosts = (run: Run, sessions: readonly HostSession[]): Promise<Observed> =>
  run.part(TITLE, async () => {
    const observed = await observe(run.inputs.desired, sessions)
    // Found members were described when they were found.
    if (!sessions.some(({ places }) => places))
      for (const host of observed.hosts) run.ci.info(`${host.member}: ${describeHost(host)}`)
    logCluster(run, observed)
    return observed
  })

const logCluster = ({ ci, progress }: Run, { cluster, silent = [] }: Observed): void => {
  for (const { member, reason } of silent) ci.info(`${member}: its etcd does not answer: ${reason}`)
  progress.before ??= cluster?.statuses
  ci.info(cluster ? `${clusterNamed(cluster.clusterId)} answers` : 'no cluster answers')
}

/** A look reads only the directories of the inputs, and the data may be in others. */
const describeMissingData = (host: HostObserved): string =>
  host.moving
    ? 'its data is being moved'
    : holdsDataOfUnit(host)
      ? `its unit has the data in ${ownPlaces(host)?.dataDir}`
      : 'no data'

const describeHost = (host: HostObserved): string => {
  const { machine, service, binaries, hasMemberData, adopted, runBy } = host
  if (runBy !== undefined) return `${machine}, ${runBy}, ${host.process ? 'running' : 'stopped'}`
  const offset = Math.round(host.clockSkewMs)
  return [
    machine,
    binaries.etcd ? `etcd ${binaries.etcd.version || '(does not run)'}` : 'no etcd',
    service.loadState === 'not-found' ? 'no service' : `service ${service.activeState}`,
    ...(adopted ? [`started by ${adopted.units[0]?.path}`] : []),
    hasMemberData ? 'member data' : describeMissingData(host),
    `clock ${offset < 0 ? 'behind' : 'ahead'} by ${formatDuration(Math.abs(offset))}`,
  ].join(', ')
}
