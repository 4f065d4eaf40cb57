/**
 * Keeps `--force-new-cluster` from dropping log entries that a member has applied.
 *
 * etcd syncs its commit index to the WAL (the "commit mark") only together with the next entry. After a
 * crash, the database can therefore be ahead of that mark. The flag drops all entries past the mark, while
 * their effects stay in the database. Members that join replay the log, and then hold other data (etcd issues
 * 14009 and 20009). Newer releases raise the mark themselves. For older ones, etcd-deploy appends it to the
 * WAL.
 */
import { compareVersions, parseVersion } from '../../cluster/version.js'
import { encodeProtobuf, protobufFieldsByNumber } from '../api/protobuf.js'
import { readDatabase } from './database.js'
import { lastWalEntry, recordsInWalTail } from './wal.js'

/**
 * Checks whether a release (X.Y.Z) drops applied entries with `--force-new-cluster`. etcd pull requests 20339
 * and 20071 fix that bug.
 */
export const dropsAppliedEntries = (release: string): boolean => {
  const version = parseVersion(release)
  if (version === undefined) return false
  return release === '3.6.0' || compareVersions(version, { major: 3, minor: 5, patch: 22 }) < 0
}

/** Returns the index of the last log entry that a database has applied; 0 if it cannot be read. */
export const appliedIndex = (pages: readonly string[]): bigint => {
  const value = readDatabase(pages)('meta')?.get('consistent_index')
  return value?.length === 8 ? value.readBigUInt64BE() : 0n
}

/** A record to write into the preallocated space of a WAL file. */
export interface CommitRecord {
  readonly offset: number
  readonly record: Buffer
}

/** The record type of raft's term, vote and commit index (etcd server/storage/wal/walpb). */
const STATE = 3n

/**
 * Returns the record that marks the WAL as committed up to `applied`, with its offset in `walTail`. Returns
 * undefined if the WAL already has that mark or lacks that entry, or if its tail cannot be read.
 */
export const missingCommitRecord = (walTail: Buffer, applied: bigint): CommitRecord | undefined => {
  const records = recordsInWalTail(walTail)
  const newest = records.findLast(({ kind }) => kind === STATE)?.data
  const state = newest && protobufFieldsByNumber(newest)
  const [term, vote, commit] = [1, 2, 3].map((field) => state?.get(field))
  if (typeof term !== 'bigint' || typeof vote !== 'bigint' || typeof commit !== 'bigint') return undefined
  if (applied <= commit || applied > BigInt(lastWalEntry(walTail)?.index ?? 0)) return undefined
  const { checksum, next } = records.at(-1)!
  const data = encodeProtobuf(term, vote, applied)
  const record = encodeProtobuf(STATE, BigInt(crc32c(checksum, data)), data)
  // The last byte of the length field has the number of bytes that pad the record to a multiple of eight.
  const padding = (8 - (record.length % 8)) % 8
  const length = Buffer.from([record.length, 0, 0, 0, 0, 0, 0, padding === 0 ? 0 : 0x80 | padding])
  return { offset: next, record: Buffer.concat([length, record, Buffer.alloc(padding)]) }
}

/** Continues a CRC-32C, the checksum of the WAL, over more data. */
const crc32c = (before: number, data: Buffer): number => {
  let sum = ~before
  for (const octet of data) {
    sum ^= octet
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0x82f63b78 : 0)
  }
  return ~sum >>> 0
}
