/** Connects to a cluster, locks it and observes it. */
import { logDetail } from '../ci/port.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../cluster/observed.js'
import { isRestartOperation, OPERATIONS } from '../cluster/operations.js'
import { withLayouts } from '../cluster/request.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import { Failure, retryWithOtherInputs } from '../failure.js'
import type { Site } from '../host/site.js'
import { observe } from '../observe/observe.js'
import { withObservedUsers } from '../observe/users.js'
import { ourMemberHoldsData, currentMemberOn } from '../plan/state/current-member.js'
import { installationOn } from '../plan/state/installation.js'
import { formatDuration } from '../time/format.js'
import { userCallOptions } from './certificates/client-tls.js'
import { withFailureExplained } from './ending/why-it-failed.js'
import { createMemberFinder } from './locate/for-changes.js'
import { overSessions, locatedByInputs, locksToTake } from './locate/sites.js'
import { type Run, withDesired } from './run.js'
import { withLocatedMembers, withLocks, withSessions } from './sessions.js'

/** The cluster as it was a moment ago, with the inputs and sites that match it. */
export interface Observation {
  readonly run: Run
  readonly sites: readonly Site[]
  /** The same sites, with sessions that survive a cancel. */
  readonly cleanupSites: readonly Site[]
  readonly observed: Observed
}

/** Work on a cluster. Each call of `observeCluster` locates its members again. */
type ClusterWork = (observeCluster: () => Promise<Observation>) => Promise<void>

/**
 * Connects to the hosts, locks the cluster unless this is a plan, and runs `work` with a function that
 * observes the cluster again on each call. Throws Failure.
 */
export const withCluster = (initialRun: Run, work: ClusterWork): Promise<void> => {
  const { operation, mode } = initialRun.desired
  // Only the service and its files show whether a member would start again.
  if (!OPERATIONS[operation].configuresMembers && !isRestartOperation(operation)) {
    return withLocatedMembers(initialRun, (run, sites, cleanupSites) =>
      work(async () => ({ run, sites, cleanupSites, observed: await observeHosts(run, sites) })),
    )
  }
  return withSessions(initialRun, (sessions, cleanupSessions) => {
    const assumed = withLayouts(initialRun.desired)
    const find = createMemberFinder(withDesired(initialRun, assumed), sessions)
    const observeCluster = (): Promise<Observation> =>
      initialRun.group(TITLE, async () => {
        const { desired, ...found } = await find()
        const { sites } = found
        const run = withDesired(initialRun, desired)
        const observed = await withObservedUsers(desired, found, run.inputs.secrets.userPasswords, (site) =>
          userCallOptions(run, site),
        )
        logHosts(initialRun, observed)
        logCluster(initialRun, observed)
        return {
          run,
          sites,
          cleanupSites: overSessions(sites, cleanupSessions),
          observed,
        }
      })
    const guess = { run: initialRun, sites: locatedByInputs(assumed, sessions).sites }
    return mode === 'plan' ? work(observeCluster) : runWithLocks(guess, observeCluster, work)
  })
}

const TITLE = 'Inspect the hosts'

type Lockable = Pick<Observation, 'run' | 'sites'>

const requiredLocks = ({ run, sites }: Lockable) => locksToTake({ desired: withLayouts(run.desired), sites })

/** The names are joined so that two sets of locks can be compared. */
const lockNames = (lockable: Lockable): string =>
  requiredLocks(lockable)
    .map(({ serviceName }) => serviceName)
    .join()

/**
 * Runs `work` under the cluster's locks. The locks are named after the service, which is only a guess until
 * the first observation. If the guess was wrong, this retries once with the observed name, and then throws
 * Failure. It also adds the likely cause to a failure of `work`.
 */
const runWithLocks = async (
  guess: Lockable,
  observeCluster: () => Promise<Observation>,
  work: ClusterWork,
  isFirstGuess = true,
): Promise<void> => {
  const state = { wasLocked: false }
  const corrected = await withLocks(guess.run, requiredLocks(guess), async () => {
    state.wasLocked = true
    const first = await observeCluster()
    if (lockNames(first) !== lockNames(guess)) return first
    // `work` gets this observation on its first call, and a new one on each later call.
    const reusable = [first]
    await withFailureExplained(first.run, first.sites, () =>
      work(async () => reusable.pop() ?? observeCluster()),
    )
    return undefined
  }).catch(async (error: unknown) => {
    // If only a port identifies the cluster, the refused lock may be another cluster's: observe without it.
    const { serviceName, peerPort, clientPort } = guess.run.inputs.explicitLayout
    if (state.wasLocked || serviceName !== undefined || (peerPort ?? clientPort) === undefined) throw error
    const unlocked = await observeCluster()
    if (lockNames(unlocked) === lockNames(guess)) throw error
    return unlocked
  })
  if (corrected === undefined) return
  if (isFirstGuess) return runWithLocks(corrected, observeCluster, work, false)
  throw new Failure({
    what: 'the service that runs the members changed during this run',
    state: 'this run changed nothing',
    ...retryWithOtherInputs('set service-name'),
  })
}

/** Observes hosts whose members are already located, logs a summary of the observation, and returns it. */
export const observeHosts = (run: Run, sites: readonly Site[]): Promise<Observed> =>
  run.group(TITLE, async () => {
    const observed = await observe(run.desired, sites)
    // Members that a search found were logged by that search.
    if (!sites.some(({ discovery }) => discovery)) logHosts(run, observed)
    logCluster(run, observed)
    return observed
  })

/** A smaller difference between the clocks of a host and the runner is not logged. */
const NOTABLE_SKEW_MS = 1000

/** Logs a line for each host. It is debug output if the member runs with its data, and the clock is right. */
const logHosts = ({ ci }: Run, { hosts }: Observed): void => {
  for (const host of hosts) {
    const { member, container, service, hasMemberData, clockSkewMs, clockErrorMs } = host
    const isRunning =
      container === undefined ? service.activeState === 'active' && hasMemberData : Boolean(host.process)
    const isSkewed = Math.abs(clockSkewMs) - clockErrorMs >= NOTABLE_SKEW_MS
    const offset = `clock ${clockSkewMs < 0 ? 'behind' : 'ahead'} by ${formatDuration(Math.abs(clockSkewMs))}`
    const line = `${member}: ${summarizeHost(host)}${isSkewed || ci.debugging ? `, ${offset}` : ''}`
    if (isRunning && !isSkewed) ci.debug(line)
    else if (service.loadState === 'not-found' && !hasMemberData && !isSkewed) logDetail(ci, line)
    else ci.info(line)
  }
}

/**
 * Logs whether a cluster answers, and which members do not. Keeps the first statuses of the run for the
 * report, as the state before any change.
 */
const logCluster = ({ ci, progress }: Run, observed: Observed): void => {
  progress.before ??= observed.cluster?.statuses
  for (const line of clusterLines(observed)) {
    if (observed.silentMembers?.length) ci.info(line)
    else logDetail(ci, line)
  }
}

/** Returns a line for each member that is unreachable or denies the login, and one for the cluster. */
export const clusterLines = ({
  cluster,
  silentMembers = [],
}: Pick<Observed, 'cluster' | 'silentMembers'>): readonly string[] => {
  const refusing = silentMembers.filter(({ reason }) => authenticationRefusal(reason) !== undefined)
  const unanswered = silentMembers.length > 0 ? 'no cluster answers' : 'no running cluster was found'
  const noCluster = refusing.length > 0 ? 'the cluster denies access to this action' : unanswered
  return [
    ...silentMembers.map(
      (one) =>
        `${one.member}: its etcd ${refusing.includes(one) ? 'refuses the login' : 'does not answer'}: ${one.reason}`,
    ),
    cluster ? `${clusterNamed(cluster.clusterId)} answers` : noCluster,
  ]
}

const describeMissingData = (host: HostObserved): string =>
  host.isMovingData
    ? 'its data is being moved'
    : ourMemberHoldsData(host)
      ? `its unit has the data in ${currentMemberOn(host)?.dataDir}`
      : 'no data'

const summarizeHost = (host: HostObserved): string => {
  const { machine, service, binaries, hasMemberData, container } = host
  const { foundUnitPath } = installationOn(host)
  if (container !== undefined) return `${machine}, ${container}, ${host.process ? 'running' : 'stopped'}`
  return [
    machine,
    binaries.etcd ? `etcd ${binaries.etcd.version || '(does not run)'}` : 'no etcd',
    service.loadState === 'not-found' ? 'no service' : `service ${service.activeState}`,
    ...(foundUnitPath ? [`started by ${foundUnitPath}`] : []),
    hasMemberData ? 'member data' : describeMissingData(host),
  ].join(', ')
}
