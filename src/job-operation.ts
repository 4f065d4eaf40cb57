import { isInCi, isStartedAtTerminal } from './ci/port.js'
import type { CommandLine } from './command-line/arguments.js'
import { Failure } from './failure.js'
import { FROM_PULL_REQUEST } from './inputs/forge.js'
import type { Inputs } from './inputs/read.js'
import { type Job, readJobInputs } from './job.js'
import { memberStateLines } from './report/member-states.js'
import { abortedRunFailure, watchSignals } from './run/ending/cancel.js'
import { removeStaleRunnerFiles } from './run/ending/clean-up.js'
import { withApprovedDigest } from './run/forge.js'
import { performOperation } from './run/operations.js'
import { requireReviewedDestinations } from './run/pull-request.js'
import { newRun, type Run } from './run/run.js'
import type { Keyring } from './ssh/keyring.js'
import type { ConfiguredJob } from './terminal/configured-run.js'

export interface OperationResult {
  /** Undefined if the inputs were invalid. */
  readonly run: Run | undefined
  /** The error that ended the operation; undefined if it succeeded. */
  readonly failure: unknown
  readonly signal: AbortSignal
}

/**
 * Reads the inputs and performs the operation until it ends or is cancelled. Outside GitHub, first deletes
 * stale runner files. Any error is returned as `failure`.
 */
export const runOperation = async (job: Job, { yes, flags }: CommandLine): Promise<OperationResult> => {
  const { system, environment, startedAt, ci, maskSecret, source } = job
  let run: Run | undefined
  const isAtTerminal = isStartedAtTerminal(process.env)
  const printMemberStates = (): void => {
    // In CI, the summary page lists them.
    if (!isAtTerminal || run === undefined) return
    const names = run.desired.members.map(({ name }) => name)
    for (const line of memberStateLines(names, run.progress)) ci.info(line)
  }
  const cancellation = watchSignals(process, {
    isAtTerminal,
    beforeExit: printMemberStates,
    say: (line) => ci.info(line),
    doing: () => (run ? run.activity.describe() || `the work ${run.progress.position}` : ''),
  })
  const { signal, abort } = cancellation
  const start = (inputs: Inputs, log = ci): Run =>
    (run = newRun({ ci: log, inputs, environment, startedAt, signal, abort, maskSecret }))
  const perform = async (): Promise<void> => {
    if (isInCi(process.env)) {
      const given = readJobInputs(job)
      requireReviewedDestinations(given.request, source, process.env)
      const inputs =
        given.request.expectPlan === FROM_PULL_REQUEST
          ? await withApprovedDigest(start(given), source)
          : given
      return performOperation(start(inputs))
    }
    const { withTerminalHooks } = await import(/* webpackChunkName: "terminal" */ './terminal/hooks.js')
    return withTerminalHooks({ ci, source, flags, start }, (startWithHooks) =>
      performOutsideCi(job, { isApproved: yes, signal, start: startWithHooks }),
    )
  }
  let failure: unknown
  try {
    if (system !== 'github') await removeStaleRunnerFiles(environment, startedAt)
    await Promise.race([perform(), cancellation.overdue])
  } catch (error) {
    failure = signal.aborted ? abortedRunFailure(signal, error, run?.progress) : error
    if (!isExpectedError(error) && error instanceof Error) ci.info(error.stack ?? '')
    if (signal.aborted) printMemberStates()
  }
  return { run, failure, signal }
}

const performOutsideCi = async (
  job: Job,
  options: Pick<ConfiguredJob, 'isApproved' | 'signal' | 'start'>,
): Promise<void> => {
  const clusterName = job.source.cluster?.name
  const parse = (found: Job['source'], keyring?: Keyring) => readJobInputs({ ...job, source: found }, keyring)
  if (clusterName !== undefined) {
    const { performOnConfiguredCluster } = await import(
      /* webpackChunkName: "terminal" */ './terminal/configured-run.js'
    )
    return performOnConfiguredCluster({ ...job, ...options, clusterName, parse })
  }
  const { readWithFoundKeys } = await import(/* webpackChunkName: "terminal" */ './terminal/found-inputs.js')
  const { inputs, log } = await readWithFoundKeys({ ...job, ...options, parse })
  return performOperation(options.start(inputs, log))
}

/** The message of a Failure or an abort explains it fully, so its stack need not be logged. */
const isExpectedError = (error: unknown): boolean =>
  error instanceof Failure || (error instanceof Error && error.name === 'AbortError')
