/** A run is one invocation of an operation: its inputs, its log, and the results that it has so far. */
import { type Ci, POST_STEP_STATE } from '../ci/port.js'
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { isOperationName } from '../cluster/operations.js'
import { type RunSettings, type ResolvedSettings, assumedState } from '../cluster/request.js'
import { type Failure, failureFacts } from '../failure.js'
import type { Attempt } from '../health/attempts.js'
import { reportedVerdict } from '../health/verdict.js'
import type { RunLock } from '../host/lock.js'
import type { Inputs } from '../inputs/read.js'
import type { Message } from '../message.js'
import type { ReadyPlan } from '../plan/plan.js'
import type { Stage } from '../plan/stage.js'
import type { Outcome, RunResults } from '../report/outcome.js'
import { formatDuration } from '../time/format.js'
import { type ActivityReporter, makeActivityReporter, Phases } from '../time/live.js'

/** What the CI system's environment says about a run. */
export interface RunEnvironment {
  /** The URL of this run's page; empty if it is unknown. */
  readonly runUrl: string
  readonly actor: string
  readonly agentSocket: string | undefined
  /** Downloaded archives are kept here between runs. */
  readonly cacheDir: string
  /** Private to this job. */
  readonly tempDir: string
  /** Set if a person reads the log at a terminal, where no section is collapsed. */
  readonly isAtTerminal?: true
}

/** The results of a run so far. They are kept so that a failure can still report them. */
export type Progress = { -readonly [K in keyof RunResults]: RunResults[K] } & {
  /** The hosts showed that an input is missing or wrong, before anything was changed. */
  hasInvalidInput?: true
  /** The stages that change a host and were begun, in order. */
  begunStages?: readonly Stage[]
  /** The members whose unconfirmed change from an earlier run was rolled back. */
  rolledBack?: readonly string[]
  /** The checks that were skipped so far. Each later verdict lists them. */
  skippedChecks?: readonly string[]
  /** The attempts of a health check that reached no host. */
  failedConnections?: readonly Attempt[]
  /** The members whose hosts answered over SSH, but did not let the run log in or become root. */
  hostsDenyingLogin?: readonly string[]
  /** The position of the run, for the message of a cancel: `during "Plan"`. */
  position: string
}

/** The work that only a run on the user's own machine has. Absent in CI. */
export interface TerminalHooks {
  /** Called with each plan, before it is applied. Throws Failure if it would lock the workflows out. */
  checkNewHosts(run: Run, plan: ReadyPlan, observed: Observed): Promise<void>
  /** Called when the members of a new cluster accept writes, before its final check. Never rejects. */
  afterBootstrap(run: Run): Promise<void>
}

export interface Run {
  readonly ci: Ci
  readonly inputs: Inputs
  /** The state to reach: first as the request assumes it, then as discovered, or the target of a step. */
  readonly desired: ResolvedSettings
  readonly environment: RunEnvironment
  readonly terminal?: TerminalHooks
  readonly phases: Phases
  /** The progress lines of the current log group. */
  readonly activity: ActivityReporter
  readonly progress: Progress
  /** The locks that the run holds now. */
  readonly locks: Set<RunLock>
  readonly startedAt: Date
  /** Aborted when the run is cancelled; its reason is a Failure. */
  readonly signal: AbortSignal
  /** Ends the run like a cancel. The current member is finished or rolled back, and no other is begun. */
  abort(reason: Failure): void
  /** Masks a secret that the run generated, such as a member's key, in everything it prints from now on. */
  maskSecret(secret: string): void
  /**
   * Runs and times `work` in a log group. The title appears with the group's first line, or at once if the
   * work `changesHosts`: the log of a killed run must show what was begun. Rejects after a cancel.
   */
  group<T>(title: string, work: () => Promise<T>, changesHosts?: boolean): Promise<T>
}

/** The part of a run that finding the members needs. */
export interface DiscoveryContext extends Pick<Run, 'inputs'> {
  readonly desired: Desired
  readonly ci: Pick<Ci, 'warning'>
}

export interface RunOptions extends Pick<Run, 'ci' | 'inputs' | 'environment' | 'startedAt' | 'signal'> {
  readonly abort: (reason: Failure) => void
  readonly maskSecret: (secret: string) => void
}

const NO_RESULTS: RunResults = { changed: false, commitLatencies: [] }

/** Returns a log whose ordinary lines and titles appear only in debug output. */
const withoutRoutineLines = (ci: Ci): Ci =>
  ci.debugging ? ci : { ...ci, info: () => undefined, group: (_, work) => work() }

export const newRun = (options: RunOptions): Run => {
  const { inputs, environment, startedAt, signal, abort, maskSecret } = options
  // `status` prints only its table.
  const ci = inputs.request.operation === 'status' ? withoutRoutineLines(options.ci) : options.ci
  const phases = new Phases()
  const progress: Progress = { ...NO_RESULTS, position: 'before its first part' }
  const activity = makeActivityReporter((text, ms) =>
    ci.progress(`${text} (${formatDuration(ms)} so far)`, ms),
  )
  const setPosition = (position: string): void => {
    progress.position = position
    ci.saveState(POST_STEP_STATE.position, position)
  }
  return {
    ci,
    inputs,
    desired: assumedState(inputs.request, inputs.overrides),
    environment,
    phases,
    activity,
    startedAt,
    maskSecret,
    signal,
    abort,
    progress,
    locks: new Set(),
    group: async (title, work, changesHosts) => {
      signal.throwIfAborted()
      setPosition(`during "${title}"`)
      const result = await ci.group(title, () => {
        if (changesHosts) ci.showHeading?.()
        return phases.time(
          title,
          () => activity.during(title, work),
          (ms) => ci.debug(`took ${formatDuration(ms)}`),
        )
      })
      setPosition(`after "${title}"`)
      return result
    },
  }
}

/** Returns the same run with another state to reach, such as a step's target. Both share their progress. */
export const withDesired = <R extends Pick<Run, 'desired'>, D extends ResolvedSettings>(
  run: R,
  desired: D,
): R & { readonly desired: D } => ({
  ...run,
  desired,
})

export interface RunEnd {
  /** Absent if not even the inputs could be read. */
  readonly run: Run | undefined
  readonly startedAt: Date
  readonly environment: RunEnvironment
  /** The error that ended the run; undefined if it succeeded. */
  readonly failure: unknown
  readonly cancelled: boolean
  /** All warnings of the run. */
  readonly warnings: readonly Message[]
  /** The input `operation` as it was given. */
  readonly operation: string
  /** The cluster's name in etcd-clusters.yml, if it came from there. */
  readonly clusterName?: string | undefined
}

const targetsOf = ({ members, endpoints }: RunSettings): Outcome['targets'] =>
  endpoints.length > 0
    ? endpoints.map((endpoint) => ({ name: '', endpoint }))
    : members.map(({ name, clientUrl }) => ({ name, endpoint: clientUrl }))

/** Collects the results of a run for the renderers. */
export const buildOutcome = ({
  run,
  startedAt,
  environment,
  failure,
  cancelled,
  warnings,
  operation,
  clusterName,
}: RunEnd): Outcome => ({
  ...(run?.progress ?? NO_RESULTS),
  operation: isOperationName(operation) ? operation : 'deploy',
  ...(clusterName !== undefined && { clusterName }),
  targets: run && targetsOf(run.desired),
  healthy: failure === undefined && run?.progress.verdict?.healthy === true,
  ...(run?.progress.verdict && { verdict: reportedVerdict(run.progress.verdict) }),
  destroy: run?.desired.destroy,
  failure: failure === undefined ? undefined : failureFacts(failure),
  service: failure === undefined ? undefined : run?.progress.service,
  cancelled: cancelled && failure !== undefined,
  timings: run?.phases.done ?? [],
  warnings,
  startedAt: startedAt.toISOString(),
  runUrl: environment.runUrl,
})
