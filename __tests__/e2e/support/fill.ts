import { type Ask, base64, type ClientTls, memberGateway } from './member-gateway.js'

const MEGABYTE = 1 << 20
const AT_ONCE = 4

/** Writes this many 1 MiB values, each under its own key, through the member at `address`. */
export const fill = async (address: string, tls: ClientTls, megabytes: number): Promise<void> => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs: 60_000 })
  const value = base64('x'.repeat(MEGABYTE))
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < megabytes) await ask('/v3/kv/put', { key: base64(`bench-fill/${next++}`), value })
  }
  await Promise.all(Array.from({ length: AT_ONCE }, worker))
  close()
}

/** Puts `count` keys with the same value, a hundred in each transaction. */
export const putMany = async (
  ask: Ask,
  count: number,
  keyOf: (number: number) => string,
  value: string,
): Promise<void> => {
  const coded = base64(value)
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < count) {
      const keys = Array.from({ length: Math.min(100, count - next) }, () => base64(keyOf(next++)))
      await ask('/v3/kv/txn', { success: keys.map((key) => ({ request_put: { key, value: coded } })) })
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, worker))
}
