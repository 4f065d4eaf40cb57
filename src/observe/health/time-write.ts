import { type EtcdctlAccess, etcdctlCall } from '../../etcd/api/etcdctl.js'
import { etcdctlError } from '../../etcd/api/replies.js'
import { runTimedTransaction } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'

const EXIT_NO_PIPE = 22
/** No real write is this fast. Shorter times come from versions of date(1) that read the clock only once. */
const MIN_WRITE_MS = 0.05

/**
 * Writes a leased key with the host's etcdctl, and returns the duration of the write alone, in milliseconds.
 * Returns undefined if the host cannot time it. Throws an Error of one sentence if the write fails.
 */
export const timeWriteOnHost = async (
  site: Site,
  access: EtcdctlAccess,
  key: string,
  lease: string,
): Promise<number | undefined> => {
  // Encoding the response as JSON would count towards the write.
  const command = etcdctlCall(access, ['--write-out=simple', 'txn', '--interactive'])
  const result = await runTimedTransaction(site, command, `put --lease=${lease} ${key} x`)
  if (result.code === EXIT_NO_PIPE) return undefined
  if (result.code !== 0) throw new Error(etcdctlError(result))
  const [, before, after] = /^(\d{19})\n(\d{19})\n$/.exec(result.stdout) ?? []
  const ms = before && after ? Number(BigInt(after) - BigInt(before)) / 1e6 : 0
  return ms >= MIN_WRITE_MS ? ms : undefined
}
