import { flushStreams, openCi } from './ci/open.js'
import { detectSystem, isInCi, isStartedAtTerminal, STATE } from './ci/port.js'
import { rerunWarning } from './ci/rerun.js'
import { isPlanOnly } from './cluster/operations.js'
import type { CommandLine } from './command-line/arguments.js'
import { Failure } from './failure.js'
import { FROM_PULL_REQUEST } from './inputs/forge.js'
import { type Inputs, readInputs, wantsSummary } from './inputs/read.js'
import { secretTexts } from './inputs/secrets.js'
import { userKnownHosts, collectInputTexts, type ReadInput, readTextFile } from './inputs/source.js'
import { BY_GITLAB, BY_VARIABLE, BY_WORKFLOW, inputFailure, isFleetWord, PLANS_FOR } from './inputs/table.js'
import { detectPlace } from './place.js'
import { planKind } from './plan/plan-kind.js'
import { layOutError } from './report/error-layout.js'
import { renderReportJson } from './report/json.js'
import { memberStateLines } from './report/member-states.js'
import type { Outcome } from './report/outcome.js'
import { makeSecretRegistry, maskableLines, redactAll } from './report/redact.js'
import { abortedRunFailure, isCancelled, watchSignals } from './run/ending/cancel.js'
import { removeStaleRunnerFiles } from './run/ending/clean-up.js'
import { publishOutcome, limitAnnotations } from './run/ending/finish.js'
import { adviseAfterApprovedRun } from './run/ending/spent-approval.js'
import {
  failIfApprovalIsVoid,
  prepareNotification,
  sendNotification,
  withApprovedDigest,
} from './run/forge.js'
import { performOperation } from './run/operations.js'
import { newRun, outcomeOf, type Run } from './run/run.js'
import { PARTIAL } from './runner/archive.js'
import type { Keyring } from './ssh/keyring.js'
import { isLoginKeyMissing } from './ssh/failure-kinds.js'
import { commandBuilder } from './terminal/next-command.js'
import { askYesOrNo, promptOfProcess } from './terminal/question.js'
import { visible } from './text.js'

/** The exit status for invalid inputs. On GitHub an action ends only with 0 or 1. */
const BAD_INPUT = 2
/** The exit status with --exit-code if a plan changes something. Every failure then ends with 1. */
const CHANGES = 2

/** The time that the log's reader gets for the last lines. After a cancel, a runner soon kills the job. */
const FLUSH_MS = 10_000
const FLUSH_CANCELLED_MS = 1000

/** Runs the whole action: reads the inputs, performs the operation, reports, and ends the process. */
export const main = async (commandLine: CommandLine): Promise<void> => {
  const { stdout, stderr } = process
  // A reader of the log that goes away is no reason to leave a member half changed.
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined)
  const job = await openJob(commandLine)
  const { system, place, source, startedAt, annotations, ci } = job
  const rerun = system === 'github' && rerunWarning(process.env)
  if (rerun) ci.warning(rerun)
  if (commandLine.all || isFleetWord(source.read('operation'))) return runFleetAndExit(job, commandLine)
  if (system === 'github') prepareNotification(ci, source)
  const { run, failure: error, signal } = await runOperation(withInputsOfLaterDeploy(job), commandLine)
  const { redact } = job.keeper
  const invocation = { flags: commandLine.flags, source, env: process.env, redact }
  // Without a run, the arguments were not validated, and one of them may be a misplaced secret.
  const ending = {
    failure: error,
    commandFor: system === 'command-line' && run ? commandBuilder(invocation) : undefined,
  }
  // A confirmation prompt and `--all` set the digest themselves, and plan again in the next run.
  const hasUserDigest = source.read('expect-plan') !== '' && !process.env[PLANS_FOR]
  // A refusal of the approval itself has its own advice.
  const { failure, commandFor } =
    run && hasUserDigest && run.inputs.desired.expectPlan !== FROM_PULL_REQUEST
      ? adviseAfterApprovedRun(
          run.given.operation,
          run.progress,
          ending,
          source.read('expect-plan') === FROM_PULL_REQUEST,
        )
      : ending
  const outcome = outcomeOf({
    run,
    startedAt,
    place,
    failure,
    cancelled: isCancelled(signal),
    warnings: annotations.warnings,
    operation: source.read('operation'),
    clusterName: source.cluster?.name,
  })
  const redacted = redactAll(outcome, job.keeper)
  const errorText = failure === undefined ? undefined : layOutError(failure, redact, commandFor)
  const outputs = await publishOutcome(ci, redacted, {
    folder: place.resultsDir,
    withSummary: wantsSummary(source.read),
    errorText,
    commandFor,
  })
  // The outcome is reported, even if the step is killed while it waits for the API.
  ci.state(STATE.finished, 'true')
  if (system === 'github') {
    await sendNotification(ci, source, redacted, errorText, signal)
    await failIfApprovalIsVoid(ci, source, redacted, { signal, redact })
  }
  annotations.end()
  if (commandLine.json) stdout.write(visible(renderReportJson(redacted, outputs)))
  // Only the login shows that a key is missing, because some hosts need none.
  const isInvalid = run === undefined || run.progress.hasInvalidInput || isLoginKeyMissing(failure)
  if (isInvalid && system !== 'github' && !commandLine.exitCode) process.exitCode = BAD_INPUT
  if (commandLine.exitCode && outcome.failure === undefined && plansChange(outcome))
    process.exitCode = CHANGES
  await flushStreams([stdout, stderr], isCancelled(signal) ? FLUSH_CANCELLED_MS : FLUSH_MS)
  // A socket that is slow to close must not keep the job waiting.
  process.exit()
}

type Job = Awaited<ReturnType<typeof openJob>> & { readonly onlyPlans?: true }

/**
 * Lets a plan that `deploy --all` has started read its inputs as that deploy will. So it fails for the lack
 * of the CA's key, and nobody is asked to approve what cannot be done.
 */
const withInputsOfLaterDeploy = (job: Job): Job => {
  const { source } = job
  if (source.read('operation') !== 'plan' || process.env[PLANS_FOR] !== 'deploy') return job
  const read: ReadInput = (name) => (name === 'operation' ? 'deploy' : source.read(name))
  return { ...job, source: { ...source, read }, onlyPlans: true }
}

const runFleetAndExit = async (job: Job, commandLine: CommandLine): Promise<void> => {
  const { ci, system } = job
  const { env, execArgv, argv, stdout, stderr } = process
  const prompt = promptOfProcess()
  if (system !== 'github') for (const warning of job.source.warnings) ci.warning(warning)
  const { runFleet } = await import(/* webpackChunkName: "fleet" */ './fleet/run.js')
  const end = await runFleet({
    ...job,
    commandLine,
    env,
    redact: job.keeper.redact,
    program: [...execArgv, argv[1] ?? ''],
    resultsDir: job.place.resultsDir,
    confirm: prompt && ((question) => askYesOrNo(prompt, question)),
  })
  job.annotations.end()
  if (end.hasInvalidInput && system !== 'github' && !commandLine.exitCode) process.exitCode = BAD_INPUT
  if (commandLine.exitCode && end.failure === undefined && end.plansChange) process.exitCode = CHANGES
  ci.state(STATE.finished, 'true')
  await flushStreams([stdout, stderr], FLUSH_MS)
  process.exit()
}

/**
 * Opens the log, collects the input texts, and masks every secret before anything is printed. Tells the post
 * step the prefix of this run's unfinished cache files.
 */
const openJob = async (commandLine: CommandLine) => {
  const startedAt = new Date()
  const { env, stdout, stderr } = process
  const system = detectSystem(env)
  const place = detectPlace(system, env, commandLine.resultsDir)
  const keeper = makeSecretRegistry()
  const annotations = limitAnnotations(
    await openCi(system, {
      redact: keeper.redact,
      env,
      stderr,
      folder: place.resultsDir,
      stdout: commandLine.json ? stderr : stdout,
    }),
  )
  const { ci } = annotations
  ci.state(STATE.partial, PARTIAL)
  const keepSecret = (secret: string): void => {
    keeper.keep(secret)
    for (const part of maskableLines(secret)) ci.mask(part)
  }
  const source = collectInputTexts({
    env,
    commandLine,
    plugin: system === 'woodpecker',
    readFile: readTextFile,
    ...(!commandLine.all && { where: isInCi(env) ? 'ci' : 'terminal' }),
    ...(system === 'command-line' && {
      fallbacks: { 'ssh-known-hosts': () => userKnownHosts(env, readTextFile) },
    }),
  })
  for (const secret of secretTexts(source.read)) keepSecret(secret)
  return { startedAt, system, place, keeper, keepSecret, annotations, ci, source }
}

/**
 * Reads the inputs and performs the operation until it ends or is cancelled. Outside GitHub, first deletes
 * stale runner files. Any error is returned as `failure`. `run` is undefined if inputs were invalid.
 */
const runOperation = async (job: Job, { yes }: CommandLine) => {
  const { system, place, startedAt, ci, keepSecret, source } = job
  let run: Run | undefined
  const isAtTerminal = isStartedAtTerminal(process.env)
  const printMemberStates = (): void => {
    // In CI, the summary page lists them.
    if (!isAtTerminal || run === undefined) return
    const names = run.inputs.desired.members.map(({ name }) => name)
    for (const line of memberStateLines(names, run.progress)) ci.info(line)
  }
  const cancellation = watchSignals(process, {
    isAtTerminal,
    beforeExit: printMemberStates,
    say: (line) => ci.info(line),
    doing: () => (run ? run.live.doing() || `the work ${run.progress.at}` : ''),
  })
  const { signal, abort } = cancellation
  const start = (inputs: Inputs, log = ci): Run =>
    (run = newRun({ ci: log, inputs, place, startedAt, signal, abort, keepSecret }))
  const perform = async (): Promise<void> => {
    const clusterName = source.cluster?.name
    if (isInCi(process.env)) {
      const given = readJobInputs(job)
      const inputs =
        given.desired.expectPlan === FROM_PULL_REQUEST
          ? await withApprovedDigest(start(given), source)
          : given
      return performOperation(start(inputs), inputs.desired)
    }
    const parse = (found: Job['source'], keyring?: Keyring) =>
      readJobInputs({ ...job, source: found }, keyring)
    if (clusterName !== undefined) {
      const { performDescribed } = await import(
        /* webpackChunkName: "terminal" */ './terminal/described-run.js'
      )
      return performDescribed({ ...job, clusterName, isApproved: yes, signal, start, parse })
    }
    const { readWithFoundKeys } = await import(
      /* webpackChunkName: "terminal" */ './terminal/found-inputs.js'
    )
    const { inputs, log } = await readWithFoundKeys({ ...job, signal, parse })
    return performOperation(start(inputs, log), inputs.desired)
  }
  let failure: unknown
  try {
    if (system !== 'github') await removeStaleRunnerFiles(place, startedAt)
    await Promise.race([perform(), cancellation.overdue])
  } catch (error) {
    failure = signal.aborted ? abortedRunFailure(signal, error, run?.progress) : error
    if (!isExpectedError(error) && error instanceof Error) ci.info(error.stack ?? '')
    if (signal.aborted) printMemberStates()
  }
  return { run, failure, signal }
}

const readJobInputs = ({ system, source, startedAt, ci, onlyPlans }: Job, keyring?: Keyring): Inputs => {
  for (const warning of system === 'github' ? source.inventoryWarnings : source.warnings) ci.warning(warning)
  // Without its cluster, every input that the file was to give would be reported as missing.
  if (source.file && !source.cluster) throw inputFailure(source.problems)
  const inputs = readInputs(source.read, process.env, startedAt, {
    ...source,
    keyring,
    secrets: system === 'github' ? BY_WORKFLOW : system === 'gitlab' ? BY_GITLAB : BY_VARIABLE,
  })
  const knownHosts = source.from['ssh-known-hosts']
  if (knownHosts && !(keyring && source.cluster) && source.read('hosts') !== '')
    (ci.aside ?? ci.info)(`Host keys are checked against ${knownHosts}.`)
  for (const warning of inputs.warnings) ci.warning(warning)
  return onlyPlans ? { ...inputs, desired: { ...inputs.desired, mode: 'plan' } } : inputs
}

/** The message of a Failure or an abort explains it fully, so its stack need not be logged. */
const isExpectedError = (error: unknown): boolean =>
  error instanceof Failure || (error instanceof Error && error.name === 'AbortError')

const plansChange = ({ operation, plan }: Outcome): boolean =>
  isPlanOnly(operation) && plan !== undefined && planKind(plan) !== 'none'
