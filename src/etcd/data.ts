import { createHash } from 'node:crypto'
import type { V2Fact } from '../cluster/observed.js'
import { toolPath } from '../cluster/places.js'
import { parseVersion } from '../cluster/version.js'
import { dayAndTime } from '../time/format.js'
import type { EtcdctlCommand, EtcdctlResult } from './etcdctl.js'
import { decimalOf, isFields, numberOf, parseExactJson, unreadable, reasonOf } from './replies.js'

/**
 * What etcd, and bbolt in it, say where a member cannot be started on its log or its database (etcd server/storage/wal, storage/backend,
 * etcdserver/bootstrap.go; bbolt errors, internal/common/page.go, internal/freelist). A torn last record is none: etcd mends that itself.
 */
const SIGNS = [
  /\bwal(?:pb)?: /,
  /\bfailed to (?:read|open) WAL\b/,
  /\binvalid database\b|\bchecksum error\b|\bfile size too small\b/,
  /\binvalid meta pages\b|\binvalid freelist page\b|\bfailed to get all reachable pages\b/,
  /\bPage expected to be\b|\bpage \d+ already freed\b|\bunexpected fault address\b/,
  /\bdoes not match with snapshot\b|\bof the backend is missing\b/,
  /\btocommit\(\d+\) is out of range\b/,
  // Since 3.5.36, 3.6.17 and 3.7.4.
  /\bexceeds the last WAL entry index\b|\bfailed to unmarshal raft entry\b/,
]

/** What is in the way of data that may be whole: their owner, their disk, or another process that has them. */
const OBSTACLES =
  /permission denied|no space left|read-only file system|input\/output error|too many open files|cannot allocate memory|already locked/i

/** Did a member end because its data are damaged? `said`: its last words. */
export const isDamage = (said: string): boolean =>
  !OBSTACLES.test(said) && SIGNS.some((sign) => sign.test(said))

/**
 * The id that a founding member of a cluster with this token has: no time is in it, unlike in that of a member which was added
 * later (etcd server/etcdserver/api/membership/member.go, computeMemberID). Lower-case hex without leading zeros.
 */
export const founderId = (peerUrls: readonly string[], token: string): string =>
  createHash('sha1')
    .update([...peerUrls].sort().join('') + token)
    .digest('hex')
    .slice(0, 16)
    .replace(/^0+/, '')

/**
 * The id of a cluster that was founded with these members: it never changes, whoever is added or removed later (etcd
 * server/etcdserver/api/membership/cluster.go, genID). All ids lower-case hex without leading zeros.
 */
export const clusterIdOf = (founderIds: readonly string[]): string =>
  createHash('sha1')
    .update(
      Buffer.from(
        [...founderIds]
          .map((id) => id.padStart(16, '0'))
          .sort()
          .join(''),
        'hex',
      ),
    )
    .digest('hex')
    .slice(0, 16)
    .replace(/^0+/, '')

/** What a snapshot file holds, as etcd's own tool reads it; it checks the file's structure on the way. */
export interface SnapshotStatus {
  /** Of the keys, hex without leading zeros, as etcd's table prints it. */
  readonly hash: string
  /** Decimal text (64-bit). */
  readonly revision: string
  readonly totalKeys: number
  /** Bytes. */
  readonly totalSize: number
}

/** A full check reads the whole file; big ones on slow disks take their time. */
const STATUS_TIMEOUT_MS = 300_000

/** The tool that a release has for snapshots that lie there: etcdutl since 3.5, etcdctl before (3.6 took it out of etcdctl). */
export const snapshotTool = (version: string): 'etcdctl' | 'etcdutl' => {
  const { major = 3, minor = 5 } = parseVersion(version) ?? {}
  return major > 3 || minor >= 5 ? 'etcdutl' : 'etcdctl'
}

/** `snapshot status` of a file. `version` of the tools in `binDir`. */
export const snapshotStatus = (binDir: string, version: string, path: string): EtcdctlCommand => ({
  argv: [toolPath({ binDir }, snapshotTool(version)), '--write-out=json', 'snapshot', 'status', path],
  timeoutMs: STATUS_TIMEOUT_MS,
})

/** Throws Failure where the tool wrote something else. */
export const parseSnapshotStatus = (stdout: string): SnapshotStatus => {
  const reply = parseExactJson(stdout, 'snapshot status')
  if (!isFields(reply) || reply['totalSize'] === undefined) throw unreadable('snapshot status', stdout)
  return {
    hash: BigInt(decimalOf(reply['hash'])).toString(16),
    revision: decimalOf(reply['revision']),
    totalKeys: numberOf(reply['totalKey']) ?? 0,
    totalSize: numberOf(reply['totalSize']) ?? 0,
  }
}

/** `etcd-CLUSTERID-20261123T091500Z-rev42.db`: sorted by name, a cluster's snapshots are sorted by time. */
export const snapshotName = (clusterId: string, at: Date, revision: string): string =>
  `${snapshotPrefix(clusterId)}${dayAndTime(at)}-rev${revision}.db`

/** How the names of a cluster's snapshots begin; then comes the time. */
export const snapshotPrefix = (clusterId: string): string => `etcd-${clusterId}-`

/** The log of a member is read from its latest raft snapshot on; a big one on a slow disk takes its time. */
const CHECK_TIMEOUT_MS = 60_000

/** Where a member keeps its data, and the tools of the release it runs; `walDir` empty: inside `dataDir`. */
export interface V2Places {
  readonly binDir: string
  readonly dataDir: string
  readonly walDir: string
}

/**
 * `etcdutl check v2store`: is there anything of the v2 API that 3.6 would not start on? It only reads, and the member may run
 * meanwhile. Early releases of 3.5 lack it, and before 3.5.32 it does not read the log (etcd CHANGELOG-3.5).
 */
export const checkV2Store = ({ binDir, dataDir, walDir }: V2Places): EtcdctlCommand => ({
  argv: [
    toolPath({ binDir }, 'etcdutl'),
    'check',
    'v2store',
    `--data-dir=${dataDir}`,
    ...(walDir === '' ? [] : [`--wal-dir=${walDir}`]),
  ],
  timeoutMs: CHECK_TIMEOUT_MS,
})

/** What `checkV2Store` found. */
export const parseV2Check = (result: EtcdctlResult): Omit<V2Fact, 'member'> => {
  if (result.code !== 0) {
    const reason = reasonOf(result)
    if (/unknown command/.test(reason)) return { kind: 'unknown', reason: 'its etcdutl has no check v2store' }
    return { kind: /detected custom/.test(reason) ? 'found' : 'unknown', reason }
  }
  const said = result.stdout.trim()
  if (/^No custom content found in both v2store and WAL/m.test(said)) return { kind: 'none', reason: '' }
  if (/^No custom content found/m.test(said)) {
    return { kind: 'unread-log', reason: 'its etcdutl looks at the store only, not at the log' }
  }
  return { kind: 'unknown', reason: said.split('\n')[0] || 'its etcdutl printed nothing' }
}
