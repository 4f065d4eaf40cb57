import type { IncomingMessage } from 'node:http'
import { request, type RequestOptions } from 'node:https'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
/** Kubernetes clients wait this long before they retry. */
const RETRY_AFTER_MS = 1000
const ANSWER_MS = 30_000
const EVERY_MS = 200
/** Every n-th creation is followed by a read and a liveness check. */
const READ_EVERY = 5
const VALUE = 'x'.repeat(8000)

/** Returns the current server, which may be replaced between requests. */
export type Target = () => RequestOptions

interface Answer {
  readonly status: number
  readonly text: string
}

const send = (options: RequestOptions, body?: object): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const call = request(options, resolve).once('error', reject)
    call.end(body && JSON.stringify(body))
  })

/** Sends one request to a Kubernetes API server. Rejects if no complete answer arrives in time. */
export const callApi = async (
  target: RequestOptions,
  method: string,
  path: string,
  body?: object,
): Promise<Answer> => {
  const response = await send({ ...target, method, path, signal: AbortSignal.timeout(ANSWER_MS) }, body)
  let text = ''
  for await (const piece of response.setEncoding('utf8')) text += piece as string
  return { status: response.statusCode ?? 0, text }
}

/** What the clients experienced while the etcd behind their API server was changed. */
export interface Load {
  readonly calls: number
  /** The errors of calls that succeeded on the retry. */
  readonly retried: readonly string[]
  /** The errors of calls that failed both times. */
  readonly failed: readonly string[]
  /** Names of the objects that were created, in their order. */
  readonly created: readonly string[]
  /** The longest time between two creations. */
  readonly longestGapMs: number
}

/** Creates objects named `prefix`N, reads them, and checks liveness, until it is stopped. */
export const startLoad = (target: Target, prefix: string): { stop(): Promise<Load> } => {
  const [retried, failed, created]: string[][] = [[], [], []]
  let [calls, longestGapMs, lastAt, on] = [0, 0, performance.now(), true]

  const attempt = async (method: string, path: string, body?: object): Promise<string | undefined> => {
    const answer = await callApi(target(), method, path, body).catch(String)
    if (typeof answer === 'string') return answer
    return answer.status < 300 ? undefined : `${answer.status} ${answer.text.slice(0, 300)}`
  }
  /** Returns whether the call succeeded, with at most one retry. */
  const call = async (method: string, path: string, body?: object): Promise<boolean> => {
    calls++
    const first = await attempt(method, path, body)
    if (first === undefined) return true
    await sleep(RETRY_AFTER_MS)
    const second = await attempt(method, path, body)
    // The first attempt may have succeeded, with only its answer lost.
    const isDone = second === undefined || (method === 'POST' && second.startsWith('409'))
    const at = `${method} ${path} at ${new Date().toISOString()}`
    ;(isDone ? retried : failed)!.push(`${at}: ${first}${isDone ? '' : `; then ${second}`}`)
    return isDone
  }

  const loop = (async () => {
    for (let count = 1; on; count++) {
      const next = sleep(EVERY_MS)
      const name = `${prefix}${count}`
      const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { value: VALUE } }
      if (await call('POST', CONFIG_MAPS, object)) {
        created!.push(name)
        longestGapMs = Math.max(longestGapMs, performance.now() - lastAt)
        lastAt = performance.now()
      }
      if (count % READ_EVERY === 0) {
        await call('GET', `${CONFIG_MAPS}/${created!.at(-1)}`)
        await call('GET', '/livez')
      }
      await next
    }
  })()
  return {
    stop: async () => {
      on = false
      await loop
      return { calls, retried: retried!, failed: failed!, created: created!, longestGapMs }
    },
  }
}

interface Metadata {
  readonly name: string
  readonly resourceVersion: string
}

/** Returns the names of all objects and the list's version, read from etcd itself. */
export const listObjects = async (
  target: Target,
): Promise<{ readonly names: readonly string[]; readonly version: string }> => {
  const { status, text } = await callApi(target(), 'GET', CONFIG_MAPS)
  if (status !== 200) throw new Error(`no list: ${status} ${text.slice(0, 300)}`)
  const list = JSON.parse(text) as { metadata: Metadata; items: readonly { metadata: Metadata }[] }
  return {
    names: list.items.map(({ metadata }) => metadata.name),
    version: list.metadata.resourceVersion,
  }
}

export interface Watch {
  /** The names in the ADDED events since the last list, in order. */
  seen(): readonly string[]
  /** How often the resource version had expired, so that the objects had to be listed again. */
  lists(): number
  /** Waits for this object's event. Throws on a timeout. */
  until(name: string): Promise<void>
  stop(): Promise<void>
}

/** Watches all objects from now on. Like a controller, it resumes from the last event after a disconnect. */
export const startWatch = async (target: Target): Promise<Watch> => {
  let { version } = await listObjects(target)
  let [seen, lists] = [[] as string[], 0]
  const ending = new AbortController()
  const { signal } = ending

  const follow = async (): Promise<void> => {
    const path = `${CONFIG_MAPS}?watch=true&allowWatchBookmarks=true&resourceVersion=${version}`
    const events = await send({ ...target(), method: 'GET', path, signal })
    let isExpired = events.statusCode === 410
    for await (const line of createInterface({ input: events })) {
      const { type, object } = JSON.parse(line) as {
        type?: string
        object?: { metadata: Metadata; code?: number }
      }
      isExpired ||= object?.code === 410
      if (type === undefined || type === 'ERROR' || object === undefined) break
      version = object.metadata.resourceVersion
      if (type === 'ADDED') seen.push(object.metadata.name)
    }
    if (!isExpired) return
    version = (await listObjects(target)).version
    lists++
    seen = []
  }
  const loop = (async () => {
    while (!signal.aborted) {
      await follow().catch(() => undefined)
      await sleep(100)
    }
  })()
  return {
    seen: () => seen,
    lists: () => lists,
    until: async (name) => {
      for (const end = performance.now() + ANSWER_MS; !seen.includes(name); await sleep(100))
        if (performance.now() > end) throw new Error(`no event told of ${name} within ${ANSWER_MS / 1000} s`)
    },
    stop: async () => {
      ending.abort()
      await loop
    },
  }
}
