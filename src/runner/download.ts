import { createHash } from 'node:crypto'
import { createWriteStream } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { IncomingMessage } from 'node:http'
import { unescape } from 'node:querystring'
import { Transform } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import type { HttpClient } from '@actions/http-client'
import { publicUrl } from '../etcd/releases/release.js'
import { Failure, type FailureFacts } from '../failure.js'
import {
  adviceAfterRetries,
  adviceOnStatus,
  explainPermanentError,
  isTemporaryStatus,
  type Route,
} from './download-errors.js'
import { proxyFor, withProxyVariables } from './proxy.js'

const REDIRECTS: readonly number[] = [301, 302, 303, 307, 308]
const MAX_REDIRECTS = 5

/**
 * Sends a GET and follows redirects, which http-client itself gets wrong for relative ones. Records each
 * request in `route`. The URL's user and password go only to its own host and port. An abort rejects with the
 * signal's reason, and the client's socket timeout then ends the request.
 */
const httpGet = async (
  newClient: () => HttpClient,
  url: string,
  route: Route,
  signal: AbortSignal,
): Promise<IncomingMessage> => {
  let address = new URL(url)
  const authorization = basicAuthorization(address)
  const { host } = address
  for (let redirects = 0; ; redirects++) {
    route.host = address.host
    route.proxy = await proxyFor(address)
    route.login = authorization === undefined ? 'none' : address.host === host ? 'sent' : 'withheld'
    const headers = route.login === 'sent' ? { Authorization: authorization! } : {}
    // A client keeps the agent of its first request, which fails after a redirect from http to https.
    const message = await getOnce(newClient(), publicUrl(address.href), headers, signal)
    const { location } = message.headers
    if (!REDIRECTS.includes(message.statusCode ?? 0) || location === undefined) return message
    message.destroy()
    const why =
      redirects >= MAX_REDIRECTS ? `more than ${MAX_REDIRECTS} redirects` : whyNotFollowed(address, location)
    if (why !== undefined)
      throw downloadFailure(url, { why, next: "check download-base-url and the mirror's redirects" })
    address = new URL(location, address)
  }
}

/** The message shows only the server, because the rest of a redirect's URL may be a credential. */
const whyNotFollowed = (from: URL, location: string): string | undefined => {
  if (!URL.canParse(location, from.href)) return 'it is redirected to an invalid URL'
  const { protocol, host } = new URL(location, from)
  if (protocol === 'https:' || protocol === from.protocol) return undefined
  return `it is redirected ${protocol === 'http:' ? 'from https ' : ''}to ${protocol}//${host}`
}

const downloadFailure = (url: string, facts: Omit<FailureFacts, 'what'>): Failure =>
  new Failure({ what: `cannot download ${publicUrl(url)}`, ...facts })

/** Sends one GET without following redirects. Rejects as soon as the signal is aborted. */
const getOnce = async (
  client: HttpClient,
  url: string,
  headers: Record<string, string>,
  signal: AbortSignal,
): Promise<IncomingMessage> => {
  signal.throwIfAborted()
  const request = withProxyVariables(new URL(url), () => client.get(url, headers)).then(({ message }) => {
    if (signal.aborted) message.destroy()
    return message
  })
  let onAbort: () => void = () => undefined
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(signal.reason as Error)
    signal.addEventListener('abort', onAbort, { once: true })
  })
  try {
    return await Promise.race([request, aborted])
  } finally {
    signal.removeEventListener('abort', onAbort)
    // Nothing awaits the request after an abort.
    request.catch(() => undefined)
  }
}

const basicAuthorization = ({ username, password }: URL): string | undefined => {
  if (username === '' && password === '') return undefined
  return `Basic ${Buffer.from(unescape(`${username}:${password}`)).toString('base64')}`
}

export interface DownloadLimits {
  /** An attempt fails after this long without a byte. */
  readonly stallMs: number
  /** An attempt fails if fewer than `minBytes` arrive in a window of this length. */
  readonly windowMs: number
  readonly minBytes: number
  readonly attempts: number
  /** The wait before the second attempt. It doubles for each further one. */
  readonly backoffMs: number
  /** The maximum size of a download. */
  readonly maxBytes: number
}

/**
 * The default limits allow slow links: at 256 kbit/s the 24 MB of a release take 13 min. A quarter of that
 * speed (8 kB/s) for a whole minute is a failure. An archive would then take an hour, and a trickling server
 * would never finish.
 */
export const DOWNLOAD_LIMITS: DownloadLimits = {
  stallMs: 20_000,
  windowMs: 60_000,
  minBytes: 480_000,
  attempts: 5,
  backoffMs: 1000,
  maxBytes: 512 * 1024 * 1024,
}

export interface DownloadOptions {
  readonly limits?: Partial<DownloadLimits> | undefined
  /** Receives the bytes so far, and the total if the server reports it. */
  readonly onProgress?: ((bytes: number, total: number | undefined) => void) | undefined
  /** Receives a sentence for each failed attempt that is repeated. */
  readonly onRetry?: ((sentence: string) => void) | undefined
  readonly signal?: AbortSignal | undefined
}

/** The server does not have the file. Only the caller knows what that means, and what to advise. */
export class MissingDownload extends Failure {}

export interface Downloaded {
  readonly bytes: number
  /** Lower-case hex. */
  readonly sha256: string
}

/**
 * Downloads a URL into a file and hashes it, using the environment's proxy (HTTPS_PROXY, NO_PROXY). Network
 * errors, truncation, stalls, 408, 429 and 5xx are retried; other statuses and TLS errors are final. Throws
 * Failure, or the reason of an abort. The caller must remove the file after a failure.
 */
export const downloadFile = async (
  url: string,
  path: string,
  options: DownloadOptions,
): Promise<Downloaded> => {
  const limits = { ...DOWNLOAD_LIMITS, ...options.limits }
  for (let attempt = 1; ; attempt++) {
    const route: Route = { host: '', login: 'none' }
    try {
      return await tryDownload(url, path, route, { ...options, limits })
    } catch (error) {
      options.signal?.throwIfAborted()
      if (error instanceof Failure) throw error
      if (isDiskError(error)) throw diskFailure(url, path, error)
      const permanent = explainPermanentError(error, route)
      if (permanent) throw downloadFailure(url, { ...permanent, cause: error })
      const why = error instanceof Error ? error.message : String(error)
      if (attempt >= limits.attempts) {
        const next = adviceAfterRetries(route)
        throw downloadFailure(url, { why: `${why} (tried ${attempt} times)`, next, cause: error })
      }
      const waitMs = limits.backoffMs * 2 ** (attempt - 1)
      options.onRetry?.(`Downloading ${publicUrl(url)} failed (${why}); next try in ${waitMs} ms.`)
      await sleep(waitMs, undefined, options.signal ? { signal: options.signal } : {}).catch(() => undefined)
      options.signal?.throwIfAborted()
    }
  }
}

/** Downloads a text of at most 1 MB into `path`, and returns it. */
export const downloadText = async (url: string, path: string, options: DownloadOptions): Promise<string> => {
  await downloadFile(url, path, { ...options, limits: { ...options.limits, maxBytes: 1_000_000 } })
  return readFile(path, 'utf8')
}

/**
 * Makes one attempt to download a URL into a file, and returns its size and SHA-256. Throws if that fails,
 * stalls, or is too slow or too large; a Failure means that a retry cannot help.
 */
const tryDownload = async (
  url: string,
  path: string,
  route: Route,
  { limits, onProgress, signal }: DownloadOptions & { readonly limits: DownloadLimits },
): Promise<Downloaded> => {
  const { HttpClient } = await import('@actions/http-client')
  let client: HttpClient | undefined
  const newClient = (): HttpClient => {
    client?.dispose()
    return (client = new HttpClient('etcd-deploy', [], {
      allowRetries: false,
      allowRedirects: false,
      // This only ends requests after an abort. The timer below detects stalls, with a better message.
      socketTimeout: 2 * limits.stallMs,
    }))
  }
  const controller = new AbortController()
  const timer = setTimeout(
    () => controller.abort(new Error(`no data for ${limits.stallMs} ms`)),
    limits.stallMs,
  )
  let bytes = 0
  let bytesAtLastCheck = 0
  const speedCheck = setInterval(() => {
    if (bytes - bytesAtLastCheck < limits.minBytes)
      controller.abort(slowDownloadError(bytes - bytesAtLastCheck, limits))
    bytesAtLastCheck = bytes
  }, limits.windowMs)
  // AbortSignal.any is missing before Node 20.3.
  const cancel = (): void => controller.abort(signal?.reason)
  if (signal?.aborted) cancel()
  signal?.addEventListener('abort', cancel)
  const attemptSignal = controller.signal
  try {
    const response = await httpGet(newClient, url, route, attemptSignal)
    timer.refresh()
    speedCheck.refresh()
    checkStatus(response, url, route)
    const total = contentLength(response)
    if (total !== undefined && total > limits.maxBytes) throw oversizedDownloadFailure(url, total)
    const hash = createHash('sha256')
    const meter = new Transform({
      transform(chunk: Buffer, _encoding, done) {
        timer.refresh()
        bytes += chunk.length
        if (bytes > limits.maxBytes) return done(oversizedDownloadFailure(url, bytes))
        hash.update(chunk)
        onProgress?.(bytes, total)
        done(null, chunk)
      },
    })
    try {
      await pipeline(response, meter, createWriteStream(path, { mode: 0o600 }), { signal: attemptSignal })
    } catch (error) {
      // Node.js reports a body that ends before its Content-Length only as "aborted".
      if ((error as NodeJS.ErrnoException).code !== 'ECONNRESET') throw error
      const all = total ?? 'an unknown number of'
      throw new Error(`the connection ended after ${bytes} of ${all} bytes`, { cause: error })
    }
    return { bytes, sha256: hash.digest('hex') }
  } catch (error) {
    throw attemptSignal.aborted ? (attemptSignal.reason as Error) : error
  } finally {
    clearTimeout(timer)
    clearInterval(speedCheck)
    signal?.removeEventListener('abort', cancel)
    client?.dispose()
  }
}

const slowDownloadError = (bytes: number, { windowMs, minBytes }: DownloadLimits): Error =>
  new Error(`the download is too slow: ${bytes} bytes in ${windowMs} ms, and at least ${minBytes} are needed`)

/** Throws unless the status is 200: a plain Error if a retry may help, otherwise Failure. */
const checkStatus = (response: IncomingMessage, url: string, route: Route): void => {
  const status = response.statusCode ?? 0
  if (status === 200) return
  response.destroy()
  if (isTemporaryStatus(status)) throw new Error(`the server answers ${status}`)
  const what = `cannot download ${publicUrl(url)}`
  const why = `the server answers ${status}${response.statusMessage ? ` ${response.statusMessage}` : ''}`
  if (status === 404 || status === 410) throw new MissingDownload({ what, why })
  throw new Failure({ what, why, next: adviceOnStatus(status, route) })
}

const contentLength = ({ headers }: IncomingMessage): number | undefined => {
  // The length of an encoded body is not the size of the file.
  if (headers['content-encoding']) return undefined
  const length = headers['content-length']
  return length !== undefined && /^\d+$/.test(length) ? Number(length) : undefined
}

/** Checks by its code whether an error comes from the runner's disk rather than the network. */
const isDiskError = (error: unknown): error is NodeJS.ErrnoException =>
  ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM', 'EIO', 'EFBIG', 'ENOENT', 'ENOTDIR'].includes(
    (error as NodeJS.ErrnoException).code ?? '',
  )

const diskFailure = (url: string, path: string, cause: NodeJS.ErrnoException): Failure =>
  new Failure({
    what: `cannot keep the download of ${publicUrl(url)} on this machine`,
    why: `writing ${path} fails with ${cause.code}`,
    next: 'free some space there, or point RUNNER_TOOL_CACHE to another directory',
    cause,
  })

const oversizedDownloadFailure = (url: string, bytes: number): Failure =>
  downloadFailure(url, {
    why: `it is too large for an etcd release (${bytes} bytes or more)`,
    next: 'check download-base-url',
  })
