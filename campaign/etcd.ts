/**
 * A client of etcd's gRPC API, with the field numbers of api/etcdserverpb/rpc.proto. The JSON gateway is not
 * an option, because etcd ignores the client certificate's user there.
 */
import { type ClientHttp2Session, connect } from 'node:http2'
import type { PeerCertificate, SecureContext, TLSSocket } from 'node:tls'
import { grpcStream } from '../lab/grpc.js'
import { decode, encode, type Fields, type Message } from './protobuf.js'

const ANSWER_MS = 3000

/** An endpoint of a member, with the client certificate and CA if it uses TLS. */
export interface Way {
  readonly url: string
  readonly secureContext?: SecureContext
}

/** Sends one request, and passes each response to `take` until the call ends. Throws if the call fails. */
const stream = (
  session: ClientHttp2Session,
  { method, request, ms }: { readonly method: string; readonly request: Fields; readonly ms: number },
  take: (answer: Message) => void,
): Promise<void> =>
  grpcStream(session, { method, body: encode(request), ms }, (answer) => take(decode(answer)))

/** Makes one call on a session that other calls may share, and returns the response. Throws if it fails. */
export const ask = async (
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

/** One member. Each method connects if need be, sends its request at most once, and throws if it fails. */
export interface Connection {
  ask(method: string, request?: Fields, ms?: number): Promise<Message>
  /** Passes if the member serves, with or without a quorum. */
  ping(): Promise<unknown>
  /** Watches for at most `ms`. It always ends by throwing. */
  watch(create: Fields, ms: number, take: (answer: Message) => void): Promise<void>
  /** Undefined over plain HTTP. */
  certificate(): Promise<PeerCertificate | undefined>
  close(): void
}

/** Checks whether a call timed out, which a busy machine can also cause. */
export const isTimeout = (error: unknown): boolean => error instanceof Error && error.name === 'AbortError'

/** Returns a connection that uses the first endpoint at which the member responds. */
export const connectionTo = (ways: () => readonly Way[]): Connection => {
  let kept: ClientHttp2Session | undefined
  const close = (): void => kept?.destroy()
  const open = async (): Promise<ClientHttp2Session> => {
    if (kept && !kept.closed && !kept.destroyed) return kept
    const errors: unknown[] = []
    for (const { url, secureContext } of ways()) {
      const session = connect(url, { secureContext }).on('error', () => undefined)
      try {
        await ask(session, 'KV/Range', PING, ANSWER_MS)
        close()
        return (kept = session)
      } catch (error) {
        session.destroy()
        errors.push(error)
      }
    }
    throw errors.find(isTimeout) ?? errors[0]
  }
  const call: Connection['ask'] = async (method, request = {}, ms = ANSWER_MS) =>
    ask(await open(), method, request, ms).catch((error: unknown) => {
      close()
      throw error
    })
  return {
    ask: call,
    ping: () => call('KV/Range', PING),
    watch: async (create, ms, take) =>
      stream(await open(), { method: 'Watch/Watch', request: { 1: create }, ms }, take),
    certificate: async () => {
      const { encrypted, socket } = await open()
      return encrypted ? (socket as TLSSocket).getPeerCertificate() : undefined
    },
    close,
  }
}

/** Returns the cluster ID in hexadecimal and the revision from a response header. */
export const headerOf = (answer: Message): { readonly clusterId: string; readonly revision: bigint } => ({
  clusterId: answer.message(1).number(1).toString(16),
  revision: answer.message(1).number(3),
})

/** Returns the fields that select all keys below a prefix that ends with a slash. */
export const below = (prefix: `${string}/`): Fields => ({ 1: prefix, 2: `${prefix.slice(0, -1)}0` })
