/** Makes one member's data differ from the others', by editing its database file. */
import type { Lab } from '../../../lab/lab.js'
import { askOnce, base64, type ClientTls } from './member-gateway.js'

export const DATABASE = '/var/lib/etcd/member/snap/db'

/** Overwrites bytes at `offset` from each `text` in a member's database. `bytes` is for printf. */
export const overwrite = (
  lab: Lab,
  host: number,
  text: string,
  offset: number,
  bytes: string,
): Promise<string> =>
  lab.on(
    host,
    `places=$(grep -aobF '${text}' ${DATABASE} | cut -d: -f1); [ -n "$places" ] && for at in $places; do printf '${bytes}' | dd of=${DATABASE} bs=1 seek=$((at + ${offset})) conv=notrunc status=none; done`,
  )

/**
 * Makes a member skip eight writes, as etcd issue 13766 did: its database claims to hold log entries that it
 * has never applied. `other` is a host whose member stays up.
 */
export const skipWrites = async (lab: Lab, host: number, other: number, tls: ClientTls): Promise<void> => {
  const ask = (path: string, body = {}) => askOnce(lab.hosts[other - 1]!.address, tls, path, body)
  await lab.on(host, 'systemctl stop etcd')
  for (let count = 0; count < 8; count++) await ask('/v3/kv/put', { key: base64(`skipped/${count}`) })
  const index = Buffer.alloc(8)
  index.writeBigUInt64BE(BigInt((await ask('/v3/maintenance/status'))['raftIndex'] as string))
  const key = 'consistent_index'
  await overwrite(lab, host, key, key.length, [...index].map((byte) => `\\${byte.toString(8)}`).join(''))
  await lab.on(host, 'systemctl start etcd')
}
