/**
 * The REST API of GitHub, Gitea and Forgejo. It uses GitHub's HTTP client for actions, which supports the
 * proxies of self-hosted runners. Octokit would need undici for that, and sends the token to any `next` link.
 */
import type { IncomingHttpHeaders } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { HttpClient } from '@actions/http-client'
import { errorSentence, Failure } from '../failure.js'
import { withProxyVariables } from '../runner/proxy.js'
import { jsonFields, visibleLine, trimEndMatching } from '../text.js'
import { pause, rejectIfLate, untilAborted } from '../time/abort.js'
import { formatDuration } from '../time/format.js'

const TIMEOUT_MS = 20_000
const MAX_REDIRECTS = 3
const PAGE_SIZE = 100
const MAX_PAGES = 100
const ATTEMPTS = 3
const FIRST_BACKOFF_MS = 1000
/** GitHub's wait after a rate limit that specifies no time. A request that needs a longer wait fails. */
const MAX_WAIT_MS = 60_000

/** A request that failed. */
export class ApiFailure extends Failure {
  constructor(
    why: string,
    /** The HTTP status, or 0 if there was no usable response. */
    readonly status = 0,
    /** Set if the error is temporary: the wait that the server asks for, or 0. */
    readonly retryAfterMs?: number,
  ) {
    super({ what: 'an API request failed', why })
  }

  /** GitHub answers 404 instead of 403 for what a token may not see, and 410 if issues are disabled. */
  get isDenied(): boolean {
    return this.retryAfterMs === undefined && [403, 404, 410].includes(this.status)
  }
}

export interface Api {
  /** True for Gitea and Forgejo. */
  readonly isGitea: boolean
  /** `path` is relative to the URL of the API. The response is not checked against `T`. */
  request<T>(method: 'GET' | 'POST' | 'PATCH', path: string, body?: object): Promise<T>
  /** Returns the items of all pages. */
  list<T extends { readonly id: number }>(path: string, query?: Record<string, string>): Promise<readonly T[]>
}

export interface ApiSettings {
  readonly url: string
  readonly token: string
  readonly signal?: AbortSignal | undefined
}

interface Reply {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

export const openApi = (settings: ApiSettings): Api => {
  const base = new URL(`${trimEndMatching(settings.url, /\//)}/`)
  const isGitea = base.pathname.endsWith('/api/v1/')
  const call = async (method: string, path: string, body?: object) => {
    const url = new URL(path, base)
    const label = `${method} ${url.origin}${url.pathname}`
    const reply = await sendWithinServer(settings, method, url, body).catch((error: unknown) => {
      settings.signal?.throwIfAborted()
      throw new ApiFailure(`${label}: ${visibleLine(errorSentence(error))}`, 0, 0)
    })
    return { data: parseReply(label, reply), link: String(reply.headers['link'] ?? '') }
  }
  return {
    isGitea,
    request: async <T>(method: string, path: string, body?: object) =>
      (await call(method, path, body)).data as T,
    list: async <T extends { readonly id: number }>(path: string, query = {}) => {
      const items = new Map<number, T>()
      for (let page = 1; page <= MAX_PAGES; page++) {
        const paging = { [isGitea ? 'limit' : 'per_page']: String(PAGE_SIZE), page: String(page) }
        const search = new URLSearchParams({ ...query, ...paging }).toString()
        // Gitea has null for some empty lists.
        const { data, link } = await call('GET', `${path}?${search}`)
        if (data !== null && !Array.isArray(data)) throw new ApiFailure(`${path} is not a list`)
        const sizeBefore = items.size
        for (const item of (data ?? []) as readonly T[]) items.set(item.id, item)
        // Some of Gitea's lists have no Link header, and others ignore the page number.
        if (isGitea ? items.size === sizeBefore : !link.includes('rel="next"')) return [...items.values()]
      }
      throw new ApiFailure(`${path} has more than ${MAX_PAGES} pages`)
    },
  }
}

/** Follows the redirects of a renamed repository. A redirect to another server is returned as the reply. */
const sendWithinServer = async (
  { token, signal }: ApiSettings,
  method: string,
  first: URL,
  body: object | undefined,
): Promise<Reply> => {
  const client = new HttpClient('etcd-deploy', [], { allowRedirects: false, socketTimeout: 2 * TIMEOUT_MS })
  const headers = {
    accept: 'application/vnd.github+json',
    authorization: `Bearer ${token}`,
    ...(body && { 'content-type': 'application/json' }),
  }
  const send = async (url: URL): Promise<Reply> => {
    const response = await withProxyVariables(url, () =>
      client.request(method, url.href, body ? JSON.stringify(body) : null, headers),
    )
    const { statusCode: status = 0, headers: received } = response.message
    return { status, headers: received, text: await readText(response.message) }
  }
  for (let [url, redirects] = [first, 0]; ; redirects++) {
    const reply = await untilAborted(rejectIfLate(send(url), TIMEOUT_MS), signal)
    const { location } = reply.headers
    if (![301, 302, 307, 308].includes(reply.status) || !location || redirects === MAX_REDIRECTS) return reply
    url = new URL(location, url)
    if (url.origin !== first.origin) return reply
  }
}

const parseReply = (label: string, reply: Reply): unknown => {
  const { status, text } = reply
  const outcome = `${label} returned ${status}`
  if (status >= 400) {
    const { message } = jsonFields(text)
    const detail = typeof message === 'string' && message !== '' ? ` (${visibleLine(message)})` : ''
    const waitMs = rateLimitWaitMs(reply)
    if (waitMs === undefined) throw new ApiFailure(outcome + detail, status, status >= 500 ? 0 : undefined)
    throw new ApiFailure(`${outcome}: the rate limit ends in ${formatDuration(waitMs)}`, status, waitMs)
  }
  if (status >= 300) throw new ApiFailure(`${outcome}, a redirect to another server or in a loop`, status)
  try {
    return JSON.parse(text)
  } catch {
    throw new ApiFailure(`${outcome} without JSON`, status)
  }
}

/** https://docs.github.com/rest/using-the-rest-api/rate-limits-for-the-rest-api#exceeding-the-rate-limit */
const rateLimitWaitMs = ({ status, headers, text }: Reply): number | undefined => {
  if (status !== 403 && status !== 429) return undefined
  const after = Number(headers['retry-after'])
  if (after >= 0) return after * 1000
  const reset = Number(headers['x-ratelimit-reset'])
  if (headers['x-ratelimit-remaining'] === '0' && reset > 0) return Math.max(0, reset * 1000 - Date.now())
  return status === 429 || /rate limit/i.test(text) ? MAX_WAIT_MS : undefined
}

/**
 * Retries all of `work` after a temporary error, including its reads. A POST without a response may have
 * succeeded, so retrying only the POST could create a second comment or issue.
 */
export const withRetries = async <T>(
  work: () => Promise<T>,
  { log, signal }: { readonly log: (line: string) => void; readonly signal?: AbortSignal | undefined },
): Promise<T> => {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof ApiFailure) || attempt === ATTEMPTS) throw error
      if (error.retryAfterMs === undefined || error.retryAfterMs > MAX_WAIT_MS) throw error
      const waitMs = Math.max(error.retryAfterMs, FIRST_BACKOFF_MS * 2 ** (attempt - 1))
      log(`${error.facts.why}. Retrying in ${formatDuration(waitMs)}.`)
      await pause(waitMs, signal)
    }
  }
}

/** Returns undefined if the token may not read the resource, or the server does not have it. */
export const unlessDenied = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch((error: unknown) => {
    if (error instanceof ApiFailure && error.isDenied) return undefined
    throw error
  })

const ENABLE_ISSUES = "enable issues in the repository's settings"

/** Returns the cause of an error and the next step. `permissions` are those that the requests need. */
export const explainApiError = (error: unknown, permissions: string): { why: string; next: string } => {
  const why = (error instanceof ApiFailure && error.facts.why) || errorSentence(error).replace(/\.$/, '')
  if (!(error instanceof ApiFailure)) return { why, next: "check the runner's GITHUB_ variables" }
  if (error.status === 401) return { why, next: 'check that github-token is valid for this server' }
  if (error.status === 410) return { why, next: ENABLE_ISSUES }
  // Gitea answers 404 if issues are disabled.
  const otherwise = error.status === 404 && permissions.includes('issues') ? `, or ${ENABLE_ISSUES}` : ''
  if (error.isDenied) return { why, next: `add ${permissions} to the job's permissions${otherwise}` }
  if (error.status < 400)
    return {
      why,
      next: 'check that the runner reaches GITHUB_API_URL; set HTTPS_PROXY for a proxy, and NODE_EXTRA_CA_CERTS for a private CA',
    }
  const isTemporary = error.retryAfterMs !== undefined
  return {
    why,
    next: isTemporary ? 'run the workflow again later' : 'fix the problem that the server reports',
  }
}
