/** Helpers for a member's data on disk: signs of damage, IDs, snapshot files, and the check for v2 data. */
import { createHash } from 'node:crypto'
import type { V2Fact } from '../../cluster/observed.js'
import { parseVersion } from '../../cluster/version.js'
import { fileTimestamp } from '../../time/format.js'
import type { EtcdctlCommand, EtcdctlResult } from '../api/etcdctl.js'
import {
  asDecimal,
  isFields,
  asNumber,
  parseExactJson,
  unreadableReply,
  etcdctlError,
} from '../api/replies.js'

/**
 * Errors of etcd and bbolt that mean a damaged WAL or database (etcd server/storage/wal, storage/backend,
 * etcdserver/bootstrap.go; bbolt errors, internal/common/page.go, internal/freelist). A torn last record is
 * not among them, because etcd repairs it.
 */
const DAMAGE_PATTERNS = [
  /\bwal(?:pb)?: /,
  /\bfailed to (?:read|open) WAL\b/,
  /\binvalid database\b|\bchecksum error\b|\bfile size too small\b/,
  /\binvalid meta pages\b|\binvalid freelist page\b|\bfailed to get all reachable pages\b/,
  /\bPage expected to be\b|\bpage \d+ already freed\b/,
  // Go ends with this when bbolt reads past the end of its mapped file (sigpanic in runtime/signal_unix.go).
  /^fatal error: fault$/,
  /\bdoes not match with snapshot\b|\bof the backend is missing\b/,
  /\btocommit\(\d+\) is out of range\b/,
  /\bfailed to find database snapshot file\b/,
  // Since 3.5.36, 3.6.17 and 3.7.4.
  /\bexceeds the last WAL entry index\b|\bfailed to unmarshal raft entry\b/,
]

/** Errors that can occur with intact data: a wrong owner, a failing disk, or a lock of another process. */
const NOT_DAMAGE =
  /permission denied|no space left|read-only file system|input\/output error|too many open files|cannot allocate memory|already locked/i

/** Checks whether the fatal log line of a member shows that it exited because its data is damaged. */
export const showsDamagedData = (output: string): boolean =>
  !NOT_DAMAGE.test(output) && DAMAGE_PATTERNS.some((sign) => sign.test(output))

/**
 * Computes the ID that a member gets when a cluster is bootstrapped with this token, in lower-case hex
 * without leading zeros. The ID of a member that is added later also depends on the time (etcd
 * server/etcdserver/api/membership/member.go, computeMemberID).
 */
export const bootstrapMemberId = (peerUrls: readonly string[], token: string): string =>
  createHash('sha1')
    .update([...peerUrls].sort().join('') + token)
    .digest('hex')
    .slice(0, 16)
    .replace(/^0+/, '')

/**
 * Computes the ID of a cluster from the IDs of its initial members. Later changes of members do not affect it
 * (etcd server/etcdserver/api/membership/cluster.go, genID). All IDs are lower-case hex without leading
 * zeros.
 */
export const computeClusterId = (memberIds: readonly string[]): string =>
  createHash('sha1')
    .update(
      Buffer.from(
        [...memberIds]
          .map((id) => id.padStart(16, '0'))
          .sort()
          .join(''),
        'hex',
      ),
    )
    .digest('hex')
    .slice(0, 16)
    .replace(/^0+/, '')

/** The summary of a snapshot file from etcd's own tool, which also checks the file's structure. */
export interface SnapshotStatus {
  /** The hash of the keys in hex without leading zeros, as etcd's table prints it. */
  readonly hash: string
  /** Decimal text (64-bit). */
  readonly revision: string
  readonly totalKeys: number
  /** Bytes. */
  readonly totalSize: number
}

/** The check reads the whole file, which takes long for a big one on a slow disk. */
const STATUS_TIMEOUT_MS = 300_000

/**
 * Returns a release's tool for snapshot files: etcdctl before 3.5, else etcdutl, also for an unknown version.
 * Since 3.6, etcdctl lacks those commands.
 */
export const snapshotTool = (version: string): 'etcdctl' | 'etcdutl' => {
  const { major = 3, minor = 5 } = parseVersion(version) ?? {}
  return major > 3 || minor >= 5 ? 'etcdutl' : 'etcdctl'
}

/** `version` is the release of the host's tools. */
export const snapshotStatus = (version: string, path: string): EtcdctlCommand => ({
  argv: [snapshotTool(version), '--write-out=json', 'snapshot', 'status', path],
  timeoutMs: STATUS_TIMEOUT_MS,
})

/** Parses the output of `snapshot status`. Throws Failure if it has another form. */
export const parseSnapshotStatus = (stdout: string): SnapshotStatus => {
  const reply = parseExactJson(stdout, 'snapshot status')
  if (!isFields(reply) || reply['totalSize'] === undefined) throw unreadableReply('snapshot status', stdout)
  return {
    hash: BigInt(asDecimal(reply['hash'])).toString(16),
    revision: asDecimal(reply['revision']),
    totalKeys: asNumber(reply['totalKey']) ?? 0,
    totalSize: asNumber(reply['totalSize']) ?? 0,
  }
}

/** Returns a file name like `etcd-CLUSTERID-20261123T091500Z-rev42.db`. Such names sort by time. */
export const snapshotName = (clusterId: string, at: Date, revision: string): string =>
  `${snapshotPrefix(clusterId)}${fileTimestamp(at)}-rev${revision}.db`

export const snapshotPrefix = (clusterId: string): string => `etcd-${clusterId}-`

/** The check reads a member's WAL from its latest raft snapshot on, which takes long on a slow disk. */
const CHECK_TIMEOUT_MS = 60_000

/** The directories of a member's data. An empty `walDir` means that the WAL is in `dataDir`. */
export interface V2CheckPaths {
  readonly dataDir: string
  readonly walDir: string
}

/**
 * Builds the command `etcdutl check v2store`, which looks for v2 data that keeps 3.6 from starting. The
 * command only reads, so the member may keep running. Early releases of 3.5 lack it, and before 3.5.32 it
 * does not read the WAL (etcd CHANGELOG-3.5).
 */
export const checkV2Store = ({ dataDir, walDir }: V2CheckPaths): EtcdctlCommand => ({
  argv: [
    'etcdutl',
    'check',
    'v2store',
    `--data-dir=${dataDir}`,
    ...(walDir === '' ? [] : [`--wal-dir=${walDir}`]),
  ],
  timeoutMs: CHECK_TIMEOUT_MS,
})

export const parseV2Check = (result: EtcdctlResult): Omit<V2Fact, 'member'> => {
  if (result.code !== 0) {
    const reason = etcdctlError(result)
    if (/unknown command/.test(reason)) return { kind: 'unknown', reason: 'its etcdutl has no check v2store' }
    return { kind: /detected custom/.test(reason) ? 'found' : 'unknown', reason }
  }
  const output = result.stdout.trim()
  if (/^No custom content found in both v2store and WAL/m.test(output)) return { kind: 'none', reason: '' }
  if (/^No custom content found/m.test(output)) {
    return { kind: 'unread-log', reason: 'its etcdutl checks only the store, not the log' }
  }
  return { kind: 'unknown', reason: output.split('\n')[0] || 'its etcdutl printed nothing' }
}
