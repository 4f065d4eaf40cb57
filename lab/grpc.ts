/** A call of etcd's gRPC API, for the tests and the campaign. The callers encode and decode the messages. */
import type { ClientHttp2Session } from 'node:http2'

interface GrpcRequest {
  /** Such as `KV/Put`. */
  readonly method: string
  readonly body: Buffer
  readonly ms: number
  readonly token?: string
}

/** A flag for compression, and the length of the message. */
const PREFIX_BYTES = 5

/** Returns a function that takes the pieces of a stream, and passes each complete message to `take`. */
export const messageSplitter = (take: (message: Buffer) => void): ((piece: Buffer) => void) => {
  let pieces: Buffer[] = []
  let missing = PREFIX_BYTES
  return (piece) => {
    pieces.push(piece)
    missing -= piece.length
    // Joining the pieces each time would take seconds for a response of some megabytes.
    if (missing > 0) return
    let rest = Buffer.concat(pieces)
    const frameLength = (): number => PREFIX_BYTES + (rest.length < PREFIX_BYTES ? 0 : rest.readUInt32BE(1))
    while (rest.length >= frameLength()) {
      take(rest.subarray(PREFIX_BYTES, frameLength()))
      rest = rest.subarray(frameLength())
    }
    pieces = [rest]
    missing = frameLength() - rest.length
  }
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
    // An error status arrives in the response headers, and a success status in the trailers.
    for (const event of ['response', 'trailers']) call.on(event, (found: typeof status) => (status = found))
    call.on('data', messageSplitter(take))
    call.on('error', reject).on('close', () => {
      const why = (status['grpc-message'] as string | undefined) ?? 'the connection was closed'
      if (status['grpc-status'] === '0') resolve()
      else reject(new Error(`${method}: ${why}`))
    })
    const head = Buffer.alloc(PREFIX_BYTES)
    head.writeUInt32BE(body.length, 1)
    const frame = Buffer.concat([head, body])
    if (method.startsWith('Watch/')) call.write(frame)
    else call.end(frame)
  })
