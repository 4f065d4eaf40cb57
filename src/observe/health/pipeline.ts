/**
 * Times HTTP requests without the network path to the server. All requests are sent at once. etcd serves
 * those of one HTTP/1.1 connection one after another (Go's net/http, conn.serve), so the interval between two
 * responses is the duration of the second request.
 */
import type { Duplex } from 'node:stream'

export interface PipelinedRequest {
  readonly url: URL
  readonly headers?: Readonly<Record<string, string>>
  /** If set, the request is a POST. */
  readonly body?: string
}

export interface Timings {
  /** Durations in milliseconds; at least one. */
  readonly samples: readonly number[]
  /** The responses arrived together, so the only sample is their mean, with a share of the network path. */
  readonly isUpperBound: boolean
}

/** Responses that arrived together, `atMs` after the requests were sent. */
export interface Arrival {
  readonly atMs: number
  readonly responses: number
}

const MIN_TIMED_RESPONSES = 3

const countResponses = (arrivals: readonly Arrival[]): number =>
  arrivals.reduce((sum, { responses }) => sum + responses, 0)

/**
 * Derives durations from at least one arrival. sshd, TCP and a busy runner all hold responses back and then
 * deliver them together. Such a batch gives one sample, its mean, instead of one long interval and many
 * zeros.
 */
export const toTimings = (arrivals: readonly Arrival[]): Timings => {
  const last = arrivals.at(-1)!
  // A final batch may have been held back long after the server had finished.
  const timed = arrivals.slice(1, last.responses > 1 ? -1 : undefined)
  if (countResponses(timed) < MIN_TIMED_RESPONSES)
    return { samples: [last.atMs / (countResponses(arrivals) - 1)], isUpperBound: true }
  const samples = timed.map(({ atMs, responses }, before) => (atMs - arrivals[before]!.atMs) / responses)
  return { samples, isUpperBound: false }
}

/** A response with a status other than 200. `json` is its body, if that is JSON and came with the status. */
export class PipelineRefused extends Error {
  constructor(
    status: string,
    readonly json: string,
  ) {
    super(`HTTP status ${status}`)
  }
}

/** Finds the start of a response. None of the response bodies contains this pattern. */
const STATUS_LINE = /HTTP\/1\.[01] (\d{3})/g
const STATUS_LINE_LENGTH = 'HTTP/1.1 200'.length

/**
 * Times all requests but the first, whose response starts the clock. Rejects if a request fails or takes
 * longer than `timeoutMs`, after which the connection is unusable.
 */
export const timePipelined = (
  connection: Duplex,
  requests: readonly PipelinedRequest[],
  timeoutMs: number,
): Promise<Timings> => {
  let stopListening = (): void => {}
  return new Promise<Timings>((resolve, reject) => {
    const closed = (): void => reject(new Error('the connection was closed'))
    if (connection.destroyed) return closed()
    const timer = setTimeout(() => reject(new Error(`no answer within ${timeoutMs / 1000} s`)), timeoutMs)
    const arrivals: Arrival[] = []
    let [responsesLeft, rest, isSameTick] = [requests.length, '', false]
    const outgoing = requests.map(formatRequest).join('')
    const began = performance.now()
    const receive = (piece: Buffer): void => {
      const now = performance.now()
      const text = rest + piece.toString('latin1')
      rest = text.slice(1 - STATUS_LINE_LENGTH)
      for (const { 1: status = '', index } of text.matchAll(STATUS_LINE)) {
        if (status !== '200') return reject(new PipelineRefused(status, extractJsonBody(text.slice(index))))
        // Pieces that arrive in one iteration of the event loop were waiting in the same buffer.
        const { atMs, responses } = isSameTick ? arrivals.pop()! : { atMs: now - began, responses: 0 }
        arrivals.push({ atMs, responses: responses + 1 })
        if (!isSameTick) setImmediate(() => (isSameTick = false))
        isSameTick = true
        if (--responsesLeft === 0) return resolve(toTimings(arrivals))
        timer.refresh()
      }
    }
    stopListening = () => {
      clearTimeout(timer)
      connection.off('data', receive).off('close', closed)
    }
    connection.on('data', receive).on('close', closed).write(outgoing)
  }).finally(() => stopListening())
}

const extractJsonBody = (response: string): string =>
  response
    .split('HTTP/1.')[1]
    ?.split('\n')
    .find((line) => line.startsWith('{')) ?? ''

const formatRequest = ({ url, headers = {}, body }: PipelinedRequest): string =>
  [
    `${body === undefined ? 'GET' : 'POST'} ${url.pathname}${url.search} HTTP/1.1`,
    `Host: ${url.host}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...(body === undefined ? [] : [`Content-Length: ${Buffer.byteLength(body)}`]),
    '',
    body ?? '',
  ].join('\r\n')
