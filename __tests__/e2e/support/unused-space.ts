import { expect } from 'vitest'
import type { LaidOut } from '../../../lab/layouts/lay-out.js'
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

/**
 * Expects `defrag` to shrink the database of every member of a small adopted cluster. It uses `etcdctl`,
 * because ports and TLS differ between layouts.
 */
export const expectEveryDatabaseToShrink = async (
  etcdctl: LaidOut['etcdctl'],
  defrag: () => Promise<unknown>,
): Promise<void> => {
  const put = (value: string) => etcdctl('put', 'unused-space', value, '-w', 'json')
  const sizes = async (field: 'dbSize' | 'dbSizeInUse'): Promise<readonly number[]> => {
    // etcd counts pages as free only after later writes.
    await put('x')
    const json = await etcdctl('endpoint', 'status', '--cluster', '-w', 'json')
    const rows = JSON.parse(json) as readonly { Status: Record<typeof field, number> }[]
    expect(rows).not.toEqual([])
    return rows.map(({ Status }) => Status[field])
  }
  for (let count = 0; count < 6; count++) await put('x'.repeat(100_000))
  const { header } = JSON.parse(await put('x')) as { header: { revision: number } }
  await etcdctl('compact', '--physical', String(header.revision))
  const mostInUse = async () => Math.max(...(await sizes('dbSizeInUse')))
  await expect.poll(mostInUse, { timeout: 60_000 }).toBeLessThan(200_000)
  expect(Math.min(...(await sizes('dbSize')))).toBeGreaterThan(600_000)
  await defrag()
  expect(Math.max(...(await sizes('dbSize')))).toBeLessThan(300_000)
}
