/**
 * A client of etcd's gRPC API, with the field numbers of api/etcdserverpb/rpc.proto. The JSON gateway is not
 * an option, because etcd ignores the client certificate's user there.
 */
import { once } from 'node:events'
import http, { type IncomingMessage } from 'node:http'
import { type ClientHttp2Session, connect } from 'node:http2'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import type { PeerCertificate, SecureContext, TLSSocket } from 'node:tls'
import { grpcStream } from '../lab/grpc.js'
import { decode, encode, type Fields, type Message } from './protobuf.js'

const RESPONSE_MS = 3000

/** An endpoint of a member, with the client certificate and CA if it uses TLS. */
export interface Endpoint {
  readonly url: string
  readonly secureContext?: SecureContext
}

/** Sends one request, and passes each response to `take` until the call ends. Throws if the call fails. */
const stream = (
  session: ClientHttp2Session,
  { method, request, ms }: { readonly method: string; readonly request: Fields; readonly ms: number },
  onResponse: (answer: Message) => void,
): Promise<void> =>
  grpcStream(session, { method, body: encode(request), ms }, (answer) => onResponse(decode(answer)))

/** Makes one call on a session that other calls may share, and returns the response. Throws if it fails. */
export const unaryCall = async (
  session: ClientHttp2Session,
  method: string,
  request: Fields,
  ms: number,
): Promise<Message> => {
  const answers: Message[] = []
  await stream(session, { method, request, ms }, (answer) => answers.push(answer))
  return answers[0]!
}

/** A serializable read, which a member answers without a quorum. */
const PING = { 1: 'ping', 7: true }

/** A member's connection. Each method connects if needed, sends its request at most once, and may throw. */
export interface Connection {
  call(method: string, request?: Fields, ms?: number): Promise<Message>
  /** Resolves if the member serves, with or without a quorum. */
  ping(): Promise<unknown>
  /** Watches for at most `ms`. It always ends by throwing. */
  watch(create: Fields, ms: number, onResponse: (answer: Message) => void): Promise<void>
  /** Undefined over plain HTTP. */
  certificate(): Promise<PeerCertificate | undefined>
  close(): void
}

/** Checks whether a call timed out, which a busy machine can also cause. */
export const isTimeout = (error: unknown): boolean => error instanceof Error && error.name === 'AbortError'

/** Returns a connection that uses the first endpoint at which the member responds. */
export const connectionTo = (endpoints: () => readonly Endpoint[]): Connection => {
  let current: ClientHttp2Session | undefined
  const close = (): void => current?.destroy()
  const open = async (): Promise<ClientHttp2Session> => {
    if (current && !current.closed && !current.destroyed) return current
    const errors: unknown[] = []
    for (const { url, secureContext } of endpoints()) {
      const session = connect(url, { secureContext }).on('error', () => undefined)
      try {
        await unaryCall(session, 'KV/Range', PING, RESPONSE_MS)
        close()
        return (current = session)
      } catch (error) {
        session.destroy()
        errors.push(error)
      }
    }
    throw errors.find(isTimeout) ?? errors[0]
  }
  const call: Connection['call'] = async (method, request = {}, ms = RESPONSE_MS) =>
    unaryCall(await open(), method, request, ms).catch((error: unknown) => {
      close()
      throw error
    })
  return {
    call,
    ping: () => call('KV/Range', PING),
    watch: async (create, ms, onResponse) =>
      stream(await open(), { method: 'Watch/Watch', request: { 1: create }, ms }, onResponse),
    certificate: async () => {
      const { encrypted, socket } = await open()
      return encrypted ? (socket as TLSSocket).getPeerCertificate() : undefined
    },
    close,
  }
}

/** Returns a member's Prometheus metrics from whichever of its endpoints responds. */
export const metricsAt = (endpoints: readonly Endpoint[]): Promise<string> =>
  Promise.any(
    endpoints.map(async ({ url, secureContext }) => {
      const options = { secureContext, agent: false, signal: AbortSignal.timeout(30_000) }
      const request = (secureContext ? https : http).get(`${url}/metrics`, options)
      const [response] = (await once(request, 'response')) as [IncomingMessage]
      return text(response)
    }),
  )

/** Returns the cluster ID in hexadecimal and the revision from a response header. */
export const headerOf = (answer: Message): { readonly clusterId: string; readonly revision: bigint } => ({
  clusterId: answer.message(1).number(1).toString(16),
  revision: answer.message(1).number(3),
})

/** Returns the fields that select all keys below a prefix that ends with a slash. */
export const prefixRange = (prefix: `${string}/`): Fields => ({ 1: prefix, 2: `${prefix.slice(0, -1)}0` })
