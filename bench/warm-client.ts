/** The reference for the exported latencies: a gRPC client on an open connection, with no code from src/. */
import { once } from 'node:events'
import { type ClientHttp2Session, connect } from 'node:http2'
import type { SecureContextOptions } from 'node:tls'
import { unaryCall } from '../campaign/etcd.js'
import { median } from './figures.js'

const WARM_UP = 5
const SAMPLES = 20

/** Medians in milliseconds. */
export type ReadAndWrite = Readonly<Record<'read' | 'write', number>>

const timeCalls = async (session: ClientHttp2Session, method: 'Range' | 'Put'): Promise<number> => {
  const samples: number[] = []
  while (samples.length < WARM_UP + SAMPLES) {
    const began = performance.now()
    await unaryCall(session, `KV/${method}`, method === 'Put' ? { 1: 'k', 2: 'v' } : { 1: 'k' }, 10_000)
    samples.push(performance.now() - began)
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
