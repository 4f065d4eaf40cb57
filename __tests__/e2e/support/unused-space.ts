import { expect } from 'vitest'
import { askOnce, base64, type ClientTls } from './member-gateway.js'

const VALUE_BYTES = 500_000

/**
 * Leaves free pages in the database of the member at `address`, by compacting a large value. A small database
 * often has none, and `defrag` then skips the member at any threshold.
 */
export const leaveUnusedSpace = async (address: string, tls: ClientTls): Promise<void> => {
  const ask = (path: string, body?: object) => askOnce(address, tls, `/v3/${path}`, body)
  const put = (value: string) => ask('kv/put', { key: base64('unused-space'), value: base64(value) })
  await put('x'.repeat(VALUE_BYTES))
  const { header } = (await put('x')) as { header: { revision: string } }
  await ask('kv/compaction', { revision: header.revision, physical: true })
  const unusedBytes = async (): Promise<number> => {
    // etcd counts pages as free only after later writes.
    await put('x')
    const { dbSize, dbSizeInUse } = await ask('maintenance/status')
    return Number(dbSize) - Number(dbSizeInUse)
  }
  await expect.poll(unusedBytes, { timeout: 30_000, interval: 200 }).toBeGreaterThan(VALUE_BYTES / 2)
}
