import { flushStreams } from './ci/open.js'
import { POST_STEP_STATE } from './ci/port.js'
import { rerunWarning } from './ci/rerun.js'
import { isPlanOnly } from './cluster/operations.js'
import type { CommandLine } from './command-line/arguments.js'
import { isFleetOperation } from './inputs/table.js'
import { runOperation } from './job-operation.js'
import { reportResult } from './job-report.js'
import { type Job, openJob, withDeployValidation } from './job.js'
import { planKind } from './plan/plan-kind.js'
import { isCancelled } from './run/ending/cancel.js'
import { prepareNotification } from './run/forge.js'
import { isLoginKeyMissing } from './ssh/failure-kinds.js'
import { askYesOrNo, processPrompt } from './terminal/question.js'

/** The exit status for invalid inputs. On GitHub an action ends only with 0 or 1. */
const BAD_INPUT = 2
/** The exit status with --exit-code if a plan changes something. Every failure then ends with 1. */
const CHANGES = 2

/** The time that the log's reader gets for the last lines. After a cancel, a runner soon kills the job. */
const FLUSH_MS = 10_000
const FLUSH_CANCELLED_MS = 1000

/** The facts that decide how the process exits. The log has already set the status 1 for a failure. */
interface JobEnd {
  readonly failure?: unknown
  readonly hasInvalidInput?: boolean | undefined
  readonly plansChange?: boolean | undefined
  readonly wasCancelled?: boolean
}

/** Runs the whole action: reads the inputs, performs the operation, reports, and ends the process. */
export const main = async (commandLine: CommandLine): Promise<void> => {
  const streams = [process.stdout, process.stderr]
  // A reader of the log that goes away is no reason to leave a member half changed.
  for (const stream of streams) stream.on('error', () => undefined)
  const job = await openJob(commandLine)
  const rerun = job.system === 'github' && rerunWarning(process.env)
  if (rerun) job.ci.warning(rerun)
  const isFleet = commandLine.allClusters || isFleetOperation(job.source.read('operation'))
  const end = await (isFleet ? runForFleet(job, commandLine) : runForCluster(job, commandLine))
  if (end.hasInvalidInput && job.system !== 'github' && !commandLine.exitCode) process.exitCode = BAD_INPUT
  if (commandLine.exitCode && end.failure === undefined && end.plansChange) process.exitCode = CHANGES
  await flushStreams(streams, end.wasCancelled ? FLUSH_CANCELLED_MS : FLUSH_MS)
  // A socket that is slow to close must not keep the job waiting.
  process.exit()
}

const runForCluster = async (job: Job, commandLine: CommandLine): Promise<JobEnd> => {
  if (job.system === 'github') prepareNotification(job.ci, job.source)
  const result = await runOperation(withDeployValidation(job), commandLine)
  const { operation, plan } = await reportResult(job, commandLine, result)
  const { run, failure, signal } = result
  return {
    failure,
    // Only the login shows that a key is missing, because some hosts need none.
    hasInvalidInput: run === undefined || run.progress.hasInvalidInput || isLoginKeyMissing(failure),
    plansChange: isPlanOnly(operation) && plan !== undefined && planKind(plan) !== 'none',
    wasCancelled: isCancelled(signal),
  }
}

const runForFleet = async (job: Job, commandLine: CommandLine): Promise<JobEnd> => {
  const { ci, system } = job
  const { env, execArgv, argv } = process
  const prompt = processPrompt()
  if (system !== 'github') for (const warning of job.source.warnings) ci.warning(warning)
  const { runFleet } = await import(/* webpackChunkName: "fleet" */ './fleet/run.js')
  const end = await runFleet({
    ...job,
    commandLine,
    env,
    redact: job.secrets.redact,
    program: [...execArgv, argv[1] ?? ''],
    resultsDir: job.environment.resultsDir,
    confirm: prompt && ((question) => askYesOrNo(prompt, question)),
  })
  job.annotations.end()
  ci.saveState(POST_STEP_STATE.finished, 'true')
  return end
}
