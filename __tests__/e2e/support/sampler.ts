import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Ask, CLIENT_PORT, type ClientTls, memberGateway } from './member-gateway.js'

/** A member's own status, which it reports without asking the others. */
export interface MemberStatus {
  readonly id: string
  readonly cluster: string
  readonly leader: string
  readonly version: string
  readonly revision: bigint
}

/** One answer of one member, or its absence. */
export interface Sample {
  /** The arrival time, in milliseconds of a monotonic clock. */
  readonly at: number
  /** undefined: the member did not answer. */
  readonly said: MemberStatus | undefined
}

export interface Sampler {
  /** Samples by member, in the order of the addresses. */
  stop(): Promise<readonly (readonly Sample[])[]>
}

/** A member that is down refuses connections at once. One on a busy machine is only slow. */
const MAX_ANSWER_MS = 20_000

/**
 * The pause after no answer. It is short because a member counts as down until it is asked again, and by then
 * the next one may have been stopped.
 */
const DOWN_EVERY_MS = 50

interface Sampling {
  readonly everyMs: number
  readonly answerMs?: number | undefined
  readonly port?: number
}

/** Polls each member independently, over a new connection each time, until it is stopped. */
export const startSampler = (
  addresses: readonly string[],
  tls: ClientTls,
  { everyMs, answerMs = MAX_ANSWER_MS, port = CLIENT_PORT }: Sampling,
): Sampler => {
  const samples: Sample[][] = addresses.map(() => [])
  const stopping = new AbortController()
  // Each pause that is cut short keeps its abort listener until its time is over.
  setMaxListeners(0, stopping.signal)
  const pause = (ms: number) => sleep(ms, undefined, { signal: stopping.signal }).catch(() => undefined)
  const loops = addresses.map(async (address, index) => {
    const gateway = memberGateway(address, tls, { timeoutMs: answerMs, port })
    while (!stopping.signal.aborted) {
      const next = pause(everyMs)
      const said = await queryStatus(gateway.ask).catch(() => undefined)
      samples[index]!.push({ at: performance.now(), said })
      // A restart can be shorter than the pause. A member that stops hangs up, and is then asked at once.
      await Promise.race([next, said ? gateway.hungUp() : pause(DOWN_EVERY_MS)])
      gateway.close()
    }
  })
  return {
    stop: async () => {
      stopping.abort()
      await Promise.all(loops)
      return samples
    },
  }
}

/** Status is answered by the member alone (etcd server/etcdserver/api/v3rpc/maintenance.go Status). */
export const queryStatus = async (ask: Ask): Promise<MemberStatus> => {
  const answer = (await ask('/v3/maintenance/status', {})) as {
    header: { cluster_id: string; member_id: string; revision: string }
    leader?: string
    version: string
  }
  return {
    id: answer.header.member_id,
    cluster: answer.header.cluster_id,
    leader: answer.leader ?? '',
    version: answer.version,
    revision: BigInt(answer.header.revision),
  }
}
