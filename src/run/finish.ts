import { mkdir, writeFile, readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { reportName } from '../ci/files.js'
import type { Ci } from '../ci/port.js'
import { errorSentence } from '../failure.js'
import { limitedAnnotations } from '../report/annotations.js'
import { renderReportJson } from '../report/json.js'
import { renderJunit } from '../report/junit.js'
import { finalSentence } from '../report/lines.js'
import type { Outcome } from '../report/outcome.js'
import { renderOutputs } from '../report/outputs.js'
import { renderSummary } from '../report/summary.js'
import { PARTIALS, removePartials } from '../runner/archive.js'
import type { RunPlace } from './run.js'

/** The destinations of a run's results. */
export interface Results {
  /** The folder for the JSON report; undefined writes none. */
  readonly folder: string | undefined
  readonly withSummary: boolean
}

/**
 * Publishes the outcome as report, outputs, summary page and last log line, and fails the job if the run
 * failed. A result that cannot be written is only a warning, so that it does not hide the outcome.
 *
 * `outcome` must be redacted already. In rendered documents, a secret that is a common word would also match
 * keys and markup.
 */
export const finish = async (ci: Ci, outcome: Outcome, { folder, withSummary }: Results): Promise<void> => {
  const reportPath = await writeOrWarn(ci, 'the JSON report', async () => {
    if (folder === undefined) return undefined
    await mkdir(folder, { recursive: true })
    const path = join(folder, reportName(outcome.startedAt))
    await writeFile(path, renderReportJson(outcome))
    return path
  })
  const outputs = renderOutputs({ ...outcome, reportPath })
  await writeOrWarn(ci, 'the outputs', () => {
    for (const [name, value] of Object.entries(outputs)) ci.output(name, value)
  })
  if (withSummary)
    await writeOrWarn(ci, 'the job summary', () => ci.summary(renderSummary({ ...outcome, reportPath })))
  await writeOrWarn(ci, 'the JUnit report', () => ci.testReport(renderJunit(outcome)))
  if (outcome.failure === undefined) ci.info(finalSentence(outcome))
  else ci.fail(finalSentence(outcome))
}

/** Returns the result of `write`, or warns and returns undefined if it throws. */
const writeOrWarn = async <T>(ci: Ci, what: string, write: () => T | Promise<T>): Promise<T | undefined> => {
  try {
    return await write()
  } catch (error) {
    ci.warning(`${what} could not be written: ${errorSentence(error)}`)
    return undefined
  }
}

/** The name prefix of temporary folders for certificates. They hold no secrets. */
export const PUBLIC_FOLDER = 'etcd-deploy-public-'

/** The state that the main step saved for the post step. */
export interface MainStep {
  /** The last position, such as `during "Plan"`; empty if the run did not begin. */
  readonly at: string
  /** The name prefix of its unfinished files in the cache. */
  readonly partial: string
  /** True if it reported its outcome. */
  readonly finished: boolean
}

/**
 * Removes what a killed main step left on the runner, and warns where it stopped. Hosts need no cleanup:
 * locks end with the connections, and hosts revert unconfirmed changes by themselves.
 */
export const cleanUpAfterMainStep = async (
  ci: Pick<Ci, 'info' | 'warning'>,
  { cacheDir, tempDir }: Pick<RunPlace, 'cacheDir' | 'tempDir'>,
  { at, partial, finished }: MainStep,
): Promise<void> => {
  if (!finished) {
    ci.warning(
      `The run was killed ${at || 'before it began'}, before it could report its progress. Its host locks are released with its ` +
        'connections, at most a minute after the network is lost, and a member whose change was not confirmed is reverted by its ' +
        'own host. Run it again: it looks at the hosts first and continues from there.',
    )
  }
  const removed = [...(await removePartials(cacheDir, partial)), ...(await removePublicFolders(tempDir))]
  ci.info(removed.length === 0 ? 'Nothing was left on the runner.' : `Removed ${removed.join(', ')}.`)
}

/** Removes the temporary certificate folders and returns their names. */
const removePublicFolders = async (tempDir: string): Promise<readonly string[]> => {
  const left = (await readdir(tempDir).catch(() => [])).filter((name) => name.startsWith(PUBLIC_FOLDER))
  for (const name of left) await rm(join(tempDir, name), { recursive: true, force: true })
  return left
}

/** No run takes this long, so older files belong to no active run. */
const STALE_MS = 24 * 3_600_000

/** Removes old temporary files of killed runs, for systems without a post step. Ignores all errors. */
export const removeStale = async (
  { cacheDir, tempDir }: Pick<RunPlace, 'cacheDir' | 'tempDir'>,
  now: Date,
): Promise<void> => {
  const kinds = [
    { folder: cacheDir, prefix: PARTIALS },
    { folder: tempDir, prefix: PUBLIC_FOLDER },
  ]
  for (const { folder, prefix } of kinds) {
    const names = (await readdir(folder).catch(() => [])).filter((name) => name.startsWith(prefix))
    for (const path of names.map((name) => join(folder, name))) {
      const facts = await stat(path).catch(() => undefined)
      if (facts === undefined || now.getTime() - facts.mtimeMs < STALE_MS) continue
      await rm(path, { recursive: true, force: true }).catch(() => {})
    }
  }
}

/** A CI system that is never sent more annotations of a level than it shows. */
export interface LimitedCi {
  readonly ci: Ci
  /** All warnings, whether or not they got their own annotation. */
  readonly warnings: readonly string[]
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
