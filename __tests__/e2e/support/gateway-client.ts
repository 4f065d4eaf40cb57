/** A client like Patroni and APISIX: it sends JSON to etcd's gateway, and logs in with a password. */
import { request as plainRequest } from 'node:http'
import { request, type RequestOptions } from 'node:https'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'

export interface GatewayAccess {
  readonly urls: readonly string[]
  readonly tls: Pick<RequestOptions, 'ca' | 'cert' | 'key'>
  readonly name: string
  readonly password: string
}

interface Answer {
  readonly token?: string
  readonly kvs?: readonly { readonly key: string }[]
}

const coded = (text: string): string => Buffer.from(text).toString('base64')

/** Returns a client that logs in when needed, and tries each member before a call fails. */
export const gatewayClient = ({ urls, tls, name, password }: GatewayAccess) => {
  let [at, token] = [0, '']
  const post = (path: string, body: object): Promise<Answer> =>
    new Promise((resolve, reject) => {
      const url = `${urls[at % urls.length]}/v3/${path}`
      const headers = token === '' ? {} : { Authorization: token }
      const options = { ...tls, method: 'POST', headers, agent: false, signal: AbortSignal.timeout(8000) }
      const send = url.startsWith('https:') ? request : plainRequest
      send(url, options, (response) => {
        if (response.statusCode === 200) return resolve(json(response) as Promise<Answer>)
        response.on('error', reject).once('data', (text: Buffer) => reject(new Error(text.toString())))
      })
        .on('error', reject)
        .end(JSON.stringify(body))
    })
  /** Like Patroni, it goes on without a token while authentication is off. */
  const logIn = (): Promise<string> =>
    post('auth/authenticate', { name, password }).then(
      ({ token = '' }) => token,
      (error: Error) => (error.message.includes('not enabled') ? '' : Promise.reject(error)),
    )
  const call = async (path: string, body: object, tries = urls.length + 1): Promise<Answer> => {
    try {
      token ||= await logIn()
      return await post(path, body)
    } catch (error) {
      if (tries === 1) throw error
      ;[at, token] = [at + 1, '']
      return call(path, body, tries - 1)
    }
  }
  const put = (key: string) => call('kv/put', { key: coded(key), value: coded('x') })
  /** Lists the keys below a prefix that ends with a slash. */
  const keysIn = async (prefix: string): Promise<string[]> => {
    const { kvs = [] } = await call('kv/range', {
      key: coded(prefix),
      range_end: coded(`${prefix.slice(0, -1)}0`),
    })
    return kvs.map(({ key }) => Buffer.from(key, 'base64').toString())
  }
  /** Does `work` while it writes. No write may fail, and none may be lost. */
  const underWrites = async <T>(work: () => Promise<T>): Promise<T> => {
    const prefix = `/app/writes-${Date.now()}/`
    const [keys, failed]: [string[], unknown[]] = [[], []]
    const ended = new AbortController()
    const writing = (async () => {
      for (; !ended.signal.aborted; await sleep(100)) {
        keys.push(`${prefix}${keys.length}`)
        await put(keys.at(-1)!).catch((error: unknown) => failed.push(error))
      }
    })()
    const result = await work().finally(() => {
      ended.abort()
      return writing
    })
    expect(failed).toEqual([])
    expect(await keysIn(prefix)).toEqual(keys.sort())
    return result
  }
  return { put, keysIn, underWrites, remove: (key: string) => call('kv/deleterange', { key: coded(key) }) }
}
