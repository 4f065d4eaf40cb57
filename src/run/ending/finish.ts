/** Ends a run: writes its reports, outputs, summary page and last log lines. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { reportName } from '../../ci/files.js'
import type { Ci } from '../../ci/port.js'
import { errorSentence } from '../../failure.js'
import type { Message } from '../../message.js'
import { limitedAnnotations } from '../../report/annotations.js'
import { diagnosisLines } from '../../report/diagnosis.js'
import { renderReportJson } from '../../report/json.js'
import { renderJunit } from '../../report/junit.js'
import { finalSentence, followUpLines } from '../../report/lines.js'
import type { CommandFor } from '../../report/next-run.js'
import type { Outcome } from '../../report/outcome.js'
import { renderOutputs } from '../../report/outputs.js'
import { statusLines } from '../../report/status-table.js'
import { renderSummary } from '../../report/summary.js'

export interface PublishOptions {
  /** The directory for the JSON report. If it is undefined, no JSON report is written. */
  readonly directory: string | undefined
  readonly withSummary: boolean
  /** The failure as the log shows it; undefined if the run succeeded. */
  readonly errorText: string | undefined
  readonly commandFor?: CommandFor | undefined
}

/**
 * Publishes the outcome as reports, outputs, summary page and last log line, and fails the job if the run
 * failed. A failed write is only a warning. `outcome` must be redacted already: redacting the rendered
 * documents would damage their keys and markup if a secret is a common word. Returns the outputs.
 */
export const publishOutcome = async (
  ci: Ci,
  outcome: Outcome,
  { directory, withSummary, errorText, commandFor }: PublishOptions,
): Promise<Readonly<Record<string, string>>> => {
  const reportPath = await writeOrWarn(ci, 'the JSON report', async () => {
    if (directory === undefined) return undefined
    await mkdir(directory, { recursive: true })
    const path = join(directory, reportName(outcome.startedAt))
    await writeFile(path, renderReportJson(outcome, renderOutputs({ ...outcome, reportPath: path })))
    return path
  })
  const outputs = renderOutputs({ ...outcome, reportPath })
  await writeOrWarn(ci, 'the outputs', () => {
    for (const [name, value] of Object.entries(outputs)) ci.output(name, value)
  })
  if (withSummary)
    await writeOrWarn(ci, 'the summary page', () => ci.summary(renderSummary({ ...outcome, reportPath })))
  await writeOrWarn(ci, 'the JUnit report', () => ci.testReport(renderJunit(outcome)))
  for (const pieces of [...statusLines(outcome), ...diagnosisLines(outcome)]) {
    if (ci.styled) ci.styled(pieces)
    else ci.info(pieces.map(({ text }) => text).join(''))
  }
  if (errorText !== undefined) ci.fail(errorText)
  else for (const line of [...followUpLines(outcome, commandFor), finalSentence(outcome)]) ci.info(line)
  return outputs
}

const writeOrWarn = async <T>(ci: Ci, what: string, write: () => T | Promise<T>): Promise<T | undefined> => {
  try {
    return await write()
  } catch (error) {
    ci.warning(`${what} could not be written: ${errorSentence(error)}`)
    return undefined
  }
}

export interface LimitedCi {
  readonly ci: Ci
  /** All warnings, whether or not they got their own annotation. */
  readonly warnings: readonly Message[]
  /** Shows the remaining messages as one annotation. Must be called last. */
  end(): void
}

/** Wraps a CI system so that warnings and notices beyond its limit are combined instead of lost. */
export const limitAnnotations = (ci: Ci): LimitedCi => {
  const warnings = limitedAnnotations((message) => ci.warning(message))
  const notices = limitedAnnotations((message) => ci.notice(message))
  return {
    ci: { ...ci, warning: warnings.add, notice: notices.add },
    warnings: warnings.all,
    end: () => {
      notices.end()
      warnings.end()
    },
  }
}
