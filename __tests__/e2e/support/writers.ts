import { setTimeout as sleep } from 'node:timers/promises'
import { type Ask, base64, type ClientTls, fromBase64, memberGateway } from './member-gateway.js'

export interface Acknowledged {
  readonly key: string
  readonly value: string
  readonly revision: bigint
}

/** What one writer did, from its start to its stop. */
export interface Written {
  readonly acknowledged: readonly Acknowledged[]
  /** The errors of writes that no endpoint acknowledged. */
  readonly failed: readonly string[]
  /** The longest time without an acknowledgement, up to the stop, and the errors in between, if any. */
  readonly longestGap: { readonly ms: number; readonly why: string }
}

export interface Writer {
  stop(): Promise<Written>
}

export interface WriterOptions {
  /** The key prefix. Each value gets its own key. */
  readonly prefix: string
  /** Tried in order. The writer stays with one address until a write fails there. */
  readonly addresses: readonly string[]
  readonly tls: ClientTls
  readonly everyMs: number
  /** How long a write is retried after every address has failed, like a client's timeout. Default: 0. */
  readonly patienceMs?: number | undefined
  /** The timeout for one answer. Default: that of `memberGateway`. */
  readonly answerMs?: number | undefined
}

/**
 * Writes until it is stopped. A write has failed once every address was tried and `patienceMs` has passed.
 */
export const startWriter = ({
  prefix,
  addresses,
  tls,
  everyMs,
  patienceMs = 0,
  answerMs,
}: WriterOptions): Writer => {
  const gateways = addresses.map((address) => memberGateway(address, tls, { timeoutMs: answerMs }))
  const acknowledged: Acknowledged[] = []
  const failed: string[] = []
  let stoppedAt: number | undefined
  let current = 0
  let longestGap = { ms: 0, why: '' }
  let lastAt = performance.now()

  const write = async (count: number): Promise<void> => {
    const key = `${prefix}${count}`
    const value = `${prefix}value of ${count}`
    const reasons: string[] = []
    const until = performance.now() + patienceMs
    for (let tried = 0; tried < gateways.length || performance.now() < until; tried++) {
      if (tried >= gateways.length) await sleep(everyMs)
      try {
        const revision = await put(gateways[current % gateways.length]!.ask, key, value)
        acknowledged.push({ key, value, revision })
        const now = performance.now()
        if (now - lastAt > longestGap.ms) longestGap = { ms: now - lastAt, why: reasons.join('; ') }
        lastAt = now
        return
      } catch (error) {
        reasons.push(`${addresses[current % gateways.length]}: ${String(error)}`)
        current++
      }
    }
    failed.push(`${key}: ${reasons.join('; ')}`)
  }
  const loop = (async () => {
    for (let count = 1; stoppedAt === undefined; count++) {
      const next = sleep(everyMs)
      await write(count)
      await next
    }
  })()
  return {
    stop: async () => {
      stoppedAt ??= performance.now()
      await loop
      for (const gateway of gateways) gateway.close()
      if (stoppedAt - lastAt > longestGap.ms)
        longestGap = { ms: stoppedAt - lastAt, why: failed.at(-1) ?? '' }
      return { acknowledged, failed, longestGap }
    },
  }
}

const put = async (ask: Ask, key: string, value: string): Promise<bigint> => {
  const { header } = (await ask('/v3/kv/put', { key: base64(key), value: base64(value) })) as {
    header: { revision: string }
  }
  return BigInt(header.revision)
}

interface Range {
  readonly kvs?: readonly { readonly key: string; readonly value: string; readonly mod_revision: string }[]
}

/**
 * Returns the keys under `prefix` from the local data of the member at `address`, with a serializable read.
 */
export const readBack = async (
  address: string,
  tls: ClientTls,
  prefix: string,
): Promise<ReadonlyMap<string, Acknowledged>> => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs: 20_000 })
  const end = prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)
  // A linearizable read first makes sure that the member has every acknowledged write.
  await ask('/v3/kv/range', { key: base64(prefix) })
  const { kvs = [] } = (await ask('/v3/kv/range', {
    key: base64(prefix),
    range_end: base64(end),
    serializable: true,
  })) as Range
  close()
  return new Map(
    kvs.map((kv) => {
      const [key, value] = [fromBase64(kv.key), fromBase64(kv.value)]
      return [key, { key, value, revision: BigInt(kv.mod_revision) }]
    }),
  )
}
