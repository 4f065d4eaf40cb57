import { POST_STEP_STATE } from './ci/port.js'
import { isPlainUrl } from './cluster/member.js'
import type { CommandLine } from './command-line/arguments.js'
import { FROM_PULL_REQUEST } from './inputs/forge.js'
import { wantsSummary } from './inputs/read.js'
import { PLANNED_OPERATION_VARIABLE } from './inputs/table.js'
import type { OperationResult } from './job-operation.js'
import type { Job } from './job.js'
import { layOutError } from './report/error-layout.js'
import { renderReportJson } from './report/json.js'
import type { Outcome } from './report/outcome.js'
import { redactAll } from './report/redact.js'
import { isCancelled } from './run/ending/cancel.js'
import { publishOutcome } from './run/ending/finish.js'
import { adviseAfterApprovedRun } from './run/ending/outdated-approval.js'
import { failIfApprovalIsInvalid, sendNotification } from './run/forge.js'
import { buildOutcome } from './run/run.js'
import { commandBuilder } from './terminal/next-command.js'
import { escapeInvisible } from './text.js'

/**
 * Publishes the result of an operation in the log, the outputs, the reports and, on GitHub, the repository.
 * Returns the outcome, with its secrets hidden.
 */
export const reportResult = async (
  job: Job,
  commandLine: CommandLine,
  result: OperationResult,
): Promise<Outcome> => {
  const { system, environment, source, startedAt, annotations, ci } = job
  const { run, signal } = result
  const { redact } = job.secrets
  const { failure, commandFor } = finalizeAdvice(job, commandLine, result)
  const outcome = buildOutcome({
    run,
    startedAt,
    environment,
    failure,
    cancelled: isCancelled(signal),
    warnings: annotations.warnings,
    operation: source.read('operation'),
    clusterName: source.cluster?.name,
  })
  const redacted = redactAll(outcome, job.secrets)
  const errorText = failure === undefined ? undefined : layOutError(failure, redact, commandFor)
  const outputs = await publishOutcome(ci, redacted, {
    directory: environment.resultsDir,
    withSummary: wantsSummary(source.read),
    errorText,
    commandFor,
  })
  // The outcome is reported, even if the step is killed while it waits for the API.
  ci.saveState(POST_STEP_STATE.finished, 'true')
  if (system === 'github') {
    await sendNotification(ci, source, redacted, errorText, signal)
    await failIfApprovalIsInvalid(ci, source, redacted, { signal, redact })
  }
  annotations.end()
  if (commandLine.json) process.stdout.write(escapeInvisible(renderReportJson(redacted, outputs)))
  return redacted
}

/**
 * Returns the failure with its final advice and, in the CLI, `commandFor`, which turns advice into a command.
 * `expect-plan` holds the digest of an approved plan. A run that fails halfway can make that digest outdated,
 * so the advice may have to ask for a new plan.
 */
const finalizeAdvice = (
  { system, source, secrets }: Job,
  { flags }: CommandLine,
  { run, failure }: OperationResult,
) => {
  const isPlain = run?.progress.verdict?.endpoints.every(({ endpoint }) => isPlainUrl(endpoint)) === true
  const lacksCa = run?.desired.certificates.caPem === '' && !isPlain
  const invocation = { flags, source, env: process.env, redact: secrets.redact, lacksCa }
  // Without a run, the arguments were not validated, and one of them may be a misplaced secret.
  const commandFor = system === 'command-line' && run ? commandBuilder(invocation) : undefined
  const expectPlanInput = source.read('expect-plan')
  // After a confirmation prompt or with `--all`, the CLI sets the digest itself, and the next run plans anew.
  const isDigestFromUser = expectPlanInput !== '' && !process.env[PLANNED_OPERATION_VARIABLE]
  // An approval replaces `pull-request` with its digest. If there was none, that failure has its own advice.
  const lacksApproval = run?.desired.expectPlan === FROM_PULL_REQUEST
  const ending = { failure, commandFor }
  if (!run || !isDigestFromUser || lacksApproval) return ending
  const isFromPullRequest = expectPlanInput === FROM_PULL_REQUEST
  return adviseAfterApprovedRun(run.inputs.request.operation, run.progress, ending, isFromPullRequest)
}
