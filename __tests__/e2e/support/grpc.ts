/** The little of gRPC that tests need, for messages of less than 128 bytes. */
import type { ClientHttp2Session, IncomingHttpHeaders } from 'node:http2'

export interface Login {
  readonly name: string
  readonly password: string
}

/** Encodes a text as a field of a protobuf message. */
export const field = (number: number, text: string): Buffer =>
  Buffer.from([(number << 3) | 2, Buffer.byteLength(text), ...Buffer.from(text)])

/** Calls a method of etcd, such as `KV/Put`, and returns its answer. Rejects with etcd's or the socket's error. */
export const grpcCall = (
  session: ClientHttp2Session,
  method: string,
  message: Buffer,
  token = '',
): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const call = session.request(
      {
        ':method': 'POST',
        ':path': `/etcdserverpb.${method}`,
        'content-type': 'application/grpc',
        te: 'trailers',
        ...(token !== '' && { token }),
      },
      { signal: AbortSignal.timeout(3000) },
    )
    const parts: Buffer[] = []
    let ending: IncomingHttpHeaders = {}
    // An error comes with the first headers, and a success after the answer.
    for (const event of ['response', 'trailers'])
      call.on(event, (headers: IncomingHttpHeaders) => (ending = headers))
    call.on('data', (part: Buffer) => parts.push(part)).on('error', reject)
    call.on('close', () =>
      ending['grpc-status'] === '0'
        ? resolve(Buffer.concat(parts).subarray(5))
        : reject(new Error(String(ending['grpc-message'] ?? 'the connection was closed'))),
    )
    call.end(Buffer.from([0, 0, 0, 0, message.length, ...message]))
  })

/** Logs in, and returns the token. */
export const tokenOf = async (session: ClientHttp2Session, { name, password }: Login): Promise<string> => {
  const request = Buffer.concat([field(1, name), field(2, password)])
  const answer = await grpcCall(session, 'Auth/Authenticate', request)
  // The header and the token each follow a tag and a length.
  return answer.subarray(2 + answer[1]! + 2).toString()
}
