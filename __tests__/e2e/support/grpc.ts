/** A minimal gRPC client for tests, limited to messages of less than 128 bytes. */
import type { ClientHttp2Session } from 'node:http2'
import { grpcStream } from '../../../lab/grpc.js'

export interface Login {
  readonly name: string
  readonly password: string
}

/** Encodes a text as a field of a protobuf message. */
export const field = (number: number, text: string): Buffer =>
  Buffer.from([(number << 3) | 2, Buffer.byteLength(text), ...Buffer.from(text)])

/**
 * Calls a method of etcd, such as `KV/Put`, and returns its answer. Rejects with etcd's or the socket's
 * error.
 */
export const grpcCall = async (
  session: ClientHttp2Session,
  method: string,
  body: Buffer,
  token = '',
): Promise<Buffer> => {
  const answers: Buffer[] = []
  await grpcStream(session, { method, body, ms: 3000, token }, (answer) => answers.push(answer))
  return Buffer.concat(answers)
}

/** Logs in, and returns the token. */
export const tokenOf = async (session: ClientHttp2Session, { name, password }: Login): Promise<string> => {
  const request = Buffer.concat([field(1, name), field(2, password)])
  const answer = await grpcCall(session, 'Auth/Authenticate', request)
  // The header and the token each follow a tag and a length.
  return answer.subarray(2 + answer[1]! + 2).toString()
}
