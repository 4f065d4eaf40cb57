/** The reference for the exported latencies: a gRPC client on an open connection, with no code from src/. */
import { once } from 'node:events'
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from 'node:http2'
import type { SecureContextOptions } from 'node:tls'
import { median } from './figures.js'

const WARM_UP = 5
const SAMPLES = 20
/** A gRPC frame with the key "k" as field 1, which is both a RangeRequest and a PutRequest. */
const FRAME = Buffer.from([0, 0, 0, 0, 3, 0x0a, 1, 0x6b])

/** Medians in milliseconds. */
export type ReadAndWrite = Readonly<Record<'read' | 'write', number>>

const timeCalls = async (session: ClientHttp2Session, method: string): Promise<number> => {
  const samples: number[] = []
  while (samples.length < WARM_UP + SAMPLES) {
    const signal = AbortSignal.timeout(10_000)
    const began = performance.now()
    const call = session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    })
    const [trailers] = (await once(call.end(FRAME).resume(), 'trailers', { signal })) as [IncomingHttpHeaders]
    samples.push(performance.now() - began)
    if (trailers['grpc-status'] !== '0') throw new Error(`${method} failed: ${JSON.stringify(trailers)}`)
  }
  return median(samples.slice(WARM_UP))
}

export const timeWarmClient = async (endpoint: string, tls: SecureContextOptions): Promise<ReadAndWrite> => {
  const session = connect(endpoint, { ...tls, servername: '' })
  try {
    await once(session, 'connect')
    return { read: await timeCalls(session, 'Range'), write: await timeCalls(session, 'Put') }
  } finally {
    session.destroy()
  }
}
