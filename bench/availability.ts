/** Measures how long a member does not serve, without the delay that clients add before they reconnect. */
import { type ClientHttp2Session, connect } from 'node:http2'
import { setTimeout as sleep } from 'node:timers/promises'
import type { SecureContextOptions } from 'node:tls'
import { unaryCall } from '../campaign/etcd.js'
import { longestGap } from './figures.js'

const EVERY_MS = 50
const TIMEOUT_MS = 5000

/** Starts linearizable reads. Returns a function that stops them, and gives the longest time without one. */
export const watchAvailability = (endpoint: string, tls: SecureContextOptions): (() => Promise<number>) => {
  const answeredAt = [performance.now()]
  const open = (): ClientHttp2Session => connect(endpoint, { ...tls, servername: '' }).on('error', () => {})
  let session = open()
  let stoppedAt: number | undefined
  const reading = (async () => {
    while (stoppedAt === undefined) {
      try {
        await unaryCall(session, 'KV/Range', { 1: 'k' }, TIMEOUT_MS)
        answeredAt.push(performance.now())
      } catch {
        session.destroy()
        session = open()
      }
      await sleep(EVERY_MS)
    }
    session.destroy()
  })()
  return async () => {
    stoppedAt = performance.now()
    await reading
    return longestGap([...answeredAt, stoppedAt])
  }
}
