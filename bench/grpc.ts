/** Calls etcd's KV service over gRPC, with no code from src/. */
import { once } from 'node:events'
import type { ClientHttp2Session, IncomingHttpHeaders } from 'node:http2'

/** Returns a gRPC frame whose message has these strings as fields 1 and up: the key, then the value. */
const frameFor = (fields: readonly string[]): Buffer => {
  const message = fields.flatMap((text, at) => [((at + 1) << 3) | 2, text.length, ...Buffer.from(text)])
  return Buffer.from([0, 0, 0, 0, message.length, ...message])
}

/** Reads or writes a key of at most 127 ASCII characters. Rejects on an error, or after `timeoutMs`. */
export const callKv = async (
  session: ClientHttp2Session,
  method: 'Range' | 'Put',
  key: string,
  timeoutMs: number,
): Promise<void> => {
  const call = session.request(
    {
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    },
    { signal: AbortSignal.timeout(timeoutMs) },
  )
  // An error without a response body has its status in the headers.
  let last: IncomingHttpHeaders = {}
  for (const event of ['response', 'trailers']) call.on(event, (found: IncomingHttpHeaders) => (last = found))
  await once(call.end(frameFor(method === 'Put' ? [key, 'v'] : [key])).resume(), 'close')
  if (last['grpc-status'] !== '0') throw new Error(`${method} failed: ${JSON.stringify(last)}`)
}
