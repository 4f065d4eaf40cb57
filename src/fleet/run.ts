import { errorSentence, Failure } from '../failure.js'
import { wantsSummary } from '../inputs/read.js'
import { layOutError } from '../report/error-layout.js'
import { block, escapeMarkdown, layOut, list } from '../report/markdown.js'
import { renderOutputs } from '../report/outputs.js'
import { escapeInvisible } from '../text.js'
import { type AllJob, runForAll } from './all.js'
import { type FleetResult, type FleetJob, InvalidFleetInput, listClusters, showOverview } from './job.js'
import { MAX_PAGE_BYTES } from './overview.js'

/**
 * Runs `clusters`, `overview`, or an operation with `--all`. Publishes the result as outputs, summary page,
 * JSON and the last log line, and fails the job on a failure.
 */
export const runFleet = async (job: AllJob): Promise<FleetResult> => {
  const { ci, source, commandLine, startedAt } = job
  const result = await dispatch(job).catch((error: unknown) => failureResult(job, error))
  const { failure } = result
  const blank = { changed: false, healthy: false, commitLatencies: [], timings: [], warnings: [] }
  const outputs = {
    // Every run sets every output.
    ...renderOutputs({ ...blank, operation: 'snapshots', startedAt: startedAt.toISOString() }),
    clusters: '[]',
    waves: '[]',
    failure: failure ?? '',
    ...result.outputs,
  }
  try {
    for (const [name, value] of Object.entries(outputs)) ci.output(name, value)
    if (wantsSummary(source.read)) await ci.summary(result.summaryPage)
  } catch (error) {
    ci.warning(`the results could not be written: ${errorSentence(error)}`)
  }
  if (failure === undefined) ci.info(result.finalSentence)
  else ci.fail(layOutError(result.error, job.redact))
  const document = { operation: source.read('operation'), failure: failure ?? null, ...result.document }
  if (commandLine.json) process.stdout.write(escapeInvisible(`${JSON.stringify(document, undefined, 2)}\n`))
  return result
}

const dispatch = async (job: AllJob): Promise<FleetResult> => {
  const operation = job.source.read('operation')
  if (operation === 'clusters') return listClusters(job)
  return operation === 'overview' ? showOverview(job) : runForAll(job)
}

const failureResult = ({ ci, redact }: FleetJob, error: unknown): FleetResult => {
  if (error instanceof Error && !(error instanceof Failure)) ci.info(error.stack ?? '')
  const failure = redact(errorSentence(error))
  const [head = '', ...items] = failure.split('\n- ')
  return {
    finalSentence: '',
    failure,
    error,
    summaryPage: layOut([block(`## ❌ etcd: ${escapeMarkdown(head)}`), list(items)], MAX_PAGE_BYTES),
    hasInvalidInput: error instanceof InvalidFleetInput,
  }
}
