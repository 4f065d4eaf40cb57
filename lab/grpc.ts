/** A call of etcd's gRPC API, for the tests and the campaign. The callers encode and decode the messages. */
import type { ClientHttp2Session } from 'node:http2'

interface GrpcRequest {
  /** Such as `KV/Put`. */
  readonly method: string
  readonly body: Buffer
  readonly ms: number
  readonly token?: string
}

/** Sends one request, and passes each response to `take` until the call ends. Throws if the call fails. */
export const grpcStream = (
  session: ClientHttp2Session,
  { method, body, ms, token = '' }: GrpcRequest,
  take: (answer: Buffer) => void,
): Promise<void> =>
  new Promise((resolve, reject) => {
    const call = session.request(
      {
        ':method': 'POST',
        ':path': `/etcdserverpb.${method}`,
        'content-type': 'application/grpc',
        te: 'trailers',
        ...(token !== '' && { token }),
      },
      { signal: AbortSignal.timeout(ms) },
    )
    let status: Readonly<Record<string, unknown>> = {}
    let received = Buffer.alloc(0)
    // An error status arrives in the response headers, and a success status in the trailers.
    for (const event of ['response', 'trailers']) call.on(event, (found: typeof status) => (status = found))
    call.on('data', (piece: Buffer) => {
      received = Buffer.concat([received, piece])
      while (received.length >= 5 && received.length >= 5 + received.readUInt32BE(1)) {
        const end = 5 + received.readUInt32BE(1)
        take(received.subarray(5, end))
        received = received.subarray(end)
      }
    })
    call.on('error', reject).on('close', () => {
      const why = (status['grpc-message'] as string | undefined) ?? 'the connection was closed'
      if (status['grpc-status'] === '0') resolve()
      else reject(new Error(`${method}: ${why}`))
    })
    const head = Buffer.alloc(5)
    head.writeUInt32BE(body.length, 1)
    const frame = Buffer.concat([head, body])
    if (method.startsWith('Watch/')) call.write(frame)
    else call.end(frame)
  })
