import { Agent, request } from 'node:https'
import { createSecureContext } from 'node:tls'

/** What a client needs to trust the members, and to be let in. PEM. */
export interface ClientTls {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

/** Asks the JSON gateway of one member; rejects where there is no good answer in time. */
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
  // To read the PEM texts anew, and to offer more curves than one, is most of the work of a new connection.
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
