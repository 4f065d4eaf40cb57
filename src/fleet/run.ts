import { errorSentence, Failure } from '../failure.js'
import { wantsSummary } from '../inputs/read.js'
import { layOutError } from '../report/error-layout.js'
import { block, escapeMarkdown, layOut, list } from '../report/markdown.js'
import { renderOutputs } from '../report/outputs.js'
import { visible } from '../text.js'
import { type AllJob, runForAll } from './all.js'
import { type FleetEnd, type FleetJob, InvalidFleetInput, listClusters, showOverview } from './job.js'
import { MAX_PAGE_BYTES } from './overview.js'

/**
 * Runs `clusters`, `overview`, or else the operation for all clusters. Publishes the end as outputs, page,
 * JSON and last line, and fails the job if it is a failure.
 */
export const runFleet = async (job: AllJob): Promise<FleetEnd> => {
  const { ci, source, commandLine, startedAt } = job
  const end = await doFleetWork(job).catch((error: unknown) => endOfFailure(job, error))
  const { failure } = end
  const blank = { changed: false, healthy: false, commitLatencies: [], timings: [], warnings: [] }
  const outputs = {
    // Every run sets every output.
    ...renderOutputs({ ...blank, operation: 'snapshots', startedAt: startedAt.toISOString() }),
    clusters: '[]',
    waves: '[]',
    failure: failure ?? '',
    ...end.outputs,
  }
  try {
    for (const [name, value] of Object.entries(outputs)) ci.output(name, value)
    if (wantsSummary(source.read)) await ci.summary(end.page)
  } catch (error) {
    ci.warning(`the results could not be written: ${errorSentence(error)}`)
  }
  if (failure === undefined) ci.info(end.sentence)
  else ci.fail(layOutError(end.error, job.redact))
  const document = { operation: source.read('operation'), failure: failure ?? null, ...end.document }
  if (commandLine.json) process.stdout.write(visible(`${JSON.stringify(document, undefined, 2)}\n`))
  return end
}

const doFleetWork = async (job: AllJob): Promise<FleetEnd> => {
  const word = job.source.read('operation')
  if (word === 'clusters') return listClusters(job)
  return word === 'overview' ? showOverview(job) : runForAll(job)
}

const endOfFailure = ({ ci, redact }: FleetJob, error: unknown): FleetEnd => {
  if (error instanceof Error && !(error instanceof Failure)) ci.info(error.stack ?? '')
  const failure = redact(errorSentence(error))
  const [head = '', ...items] = failure.split('\n- ')
  return {
    sentence: '',
    failure,
    error,
    page: layOut([block(`## ❌ etcd: ${escapeMarkdown(head)}`), list(items)], MAX_PAGE_BYTES),
    hasInvalidInput: error instanceof InvalidFleetInput,
  }
}
