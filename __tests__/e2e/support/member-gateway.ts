import { Agent, request } from 'node:https'
import { createSecureContext } from 'node:tls'
import { metricsAt } from '../../../campaign/etcd.js'

/** The PEM texts that a client needs to trust the members and to authenticate. */
export interface ClientTls {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

/** Calls the JSON gateway of one member. Rejects on an error or a timeout. */
export type Ask = (path: string, body: object) => Promise<Record<string, unknown>>

export interface Gateway {
  readonly ask: Ask
  /** Resolves when the member ends a connection that is idle now. */
  hungUp(): Promise<void>
  close(): void
}

const MAX_ANSWER_MS = 1000
export const CLIENT_PORT = 2379

/** A client of the member at `address` that shares no code with the action. After `close` it reconnects. */
export const memberGateway = (
  address: string,
  tls: ClientTls,
  { timeoutMs = MAX_ANSWER_MS, port = CLIENT_PORT } = {},
): Gateway => {
  // Parsing the PEM texts again and offering several curves is most of the cost of a new connection.
  const secureContext = createSecureContext({ ...tls, ecdhCurve: 'X25519' })
  const agent = new Agent({ secureContext, keepAlive: true, maxSockets: 4 })
  const ask: Ask = (path, body) =>
    new Promise((resolve, reject) => {
      const text = JSON.stringify(body)
      const call = request(
        { host: address, port, path, method: 'POST', agent, signal: AbortSignal.timeout(timeoutMs) },
        (response) => {
          let answer = ''
          response.setEncoding('utf8').on('data', (piece: string) => (answer += piece))
          response.once('error', reject)
          response.once('end', () =>
            response.statusCode === 200
              ? resolve(JSON.parse(answer) as Record<string, unknown>)
              : reject(new Error(`status ${response.statusCode}: ${answer}`)),
          )
        },
      )
      call.once('error', reject)
      call.end(text)
    })
  const hungUp = (): Promise<void> =>
    new Promise((resolve) => {
      for (const socket of Object.values(agent.freeSockets).flat()) socket?.once('close', () => resolve())
    })
  return { ask, hungUp, close: () => agent.destroy() }
}

/** Sends one request on a connection of its own. */
export const askOnce = (
  address: string,
  tls: ClientTls,
  path: string,
  body: object = {},
  timeoutMs = 30_000,
): ReturnType<Ask> => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs })
  return ask(path, body).finally(close)
}

export const base64 = (text: string): string => Buffer.from(text).toString('base64')
export const fromBase64 = (text: string): string => Buffer.from(text, 'base64').toString()

/** Returns the Prometheus metrics that a member serves on its client port. */
export const metricsOf = (address: string, tls: ClientTls): Promise<string> =>
  metricsAt([{ url: `https://${address}:${CLIENT_PORT}`, secureContext: createSecureContext(tls) }])
