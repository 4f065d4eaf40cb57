/** Decodes etcd's WAL and raft snapshot files, which consist of protocol buffers. */
import type { DataIdentity } from '../../cluster/observed-host.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { type RaftMembers, raftMembersOf } from '../../cluster/status/raft-members.js'
import { bytesField, decodeProtobuf, protobufFieldsByNumber, repeatedNumbers } from '../api/protobuf.js'
import { type Fields, asFields, asHexId, parseExactJson, asString, asStrings } from '../api/replies.js'

/** The members in a raft snapshot, according to raft's configuration and to etcd's member list. */
export interface SnapshotMembers {
  readonly raft: RaftMembers
  readonly listed: RaftMembers
}

/**
 * Returns raft's members and the member list from `member/snap/TERM-INDEX.snap`; undefined if it is damaged.
 * The file holds a checksum and a raftpb.Snapshot (etcd server/etcdserver/api/snap/snappb). The member list
 * is a v2 store (server/etcdserver/api/membership/storev2.go). The field numbers are: in the file, 2 for the
 * snapshot; in the snapshot, 1 for the store and 2 for the metadata; in the metadata, 1 for raft's
 * configuration and 2 for the index.
 */
export const membersInSnapshot = (file: Buffer): SnapshotMembers | undefined => {
  const snapshot = bytesField(file, 2)
  const state = bytesField(bytesField(snapshot, 2), 1)
  const raft = state && decodeProtobuf(state)
  const listed = membersInV2Store(bytesField(snapshot, 1))
  if (raft === undefined || listed.length === 0) return undefined
  const hexIds = (field: number): readonly string[] =>
    repeatedNumbers(raft, field).map((id) => id.toString(16))
  return { raft: { voters: hexIds(1), learners: hexIds(2) }, listed: raftMembersOf(listed) }
}

/** Returns the index of the last log entry in a raft snapshot file, or undefined if the file is damaged. */
export const snapshotIndex = (file: Buffer): bigint | undefined => {
  const metadata = bytesField(bytesField(file, 2), 2)
  const index = metadata && decodeProtobuf(metadata)?.find(([field]) => field === 2)?.[1]
  return typeof index === 'bigint' ? index : undefined
}

/** Returns the member list in the JSON of a v2 store, without names; empty if it is damaged. */
const membersInV2Store = (store: Buffer | undefined) => {
  try {
    const root = asFields(parseExactJson(store?.toString() ?? '', 'raft snapshot'))['Root']
    const members = v2Children(v2Children(v2Children(root)['0'])['members'])
    return Object.entries(members).map(([id, member]) => {
      const attributes = asString(asFields(v2Children(member)['raftAttributes'])['Value'])
      const { isLearner, peerURLs } = asFields(parseExactJson(attributes, 'member'))
      return { id, isLearner: isLearner === true, peerUrls: asStrings(peerURLs) }
    })
  } catch {
    return []
  }
}

/** The peer URLs that a member had at some time. */
export type MemberPeerUrls = Pick<MemberListed, 'id' | 'peerUrls'>

/** Returns the members' peer URLs in a raft snapshot file; none if it is missing or damaged. */
export const peerUrlsInRaftSnapshot = (file: Buffer | undefined): readonly MemberPeerUrls[] =>
  membersInV2Store(bytesField(bytesField(file, 2), 1))

/** Returns the member and peer URLs in the JSON of a log entry that adds or moves one; none if damaged. */
export const peerUrlsInLogEntry = (json: string): readonly MemberPeerUrls[] => {
  try {
    const { id, peerURLs } = asFields(parseExactJson(json, 'member'))
    return [{ id: asHexId(id), peerUrls: asStrings(peerURLs) }]
  } catch {
    return []
  }
}

const v2Children = (node: unknown): Fields => asFields(asFields(node)['Children'])

/**
 * Parses raft's log line "switched to configuration voters=(1 2) learners=(3)" (etcd-io/raft, raft.go,
 * switchToConfig), and converts its decimal IDs to hex. Returns undefined for any other line.
 */
export const parseConfigSwitch = (line: string): RaftMembers | undefined => {
  const [, voters, learners = ''] =
    /switched to configuration voters=\(([0-9 ]{0,2000})\)(?: learners=\(([0-9 ]{0,2000})\))?/.exec(line) ??
    []
  if (voters === undefined) return undefined
  const hexIds = (text: string): readonly string[] =>
    text.split(' ').flatMap((id) => (/^\d{1,20}$/.test(id) ? [BigInt(id).toString(16)] : []))
  return { voters: hexIds(voters), learners: hexIds(learners) }
}

/** The position of an entry in raft's log, as decimal strings. */
export interface LogPosition {
  readonly term: string
  readonly index: string
}

/** The record type of a log entry, and all record types (etcd server/storage/wal/walpb). */
const ENTRY = 2n
const KINDS = [1n, 2n, 3n, 4n, 5n]

export interface WalRecord {
  readonly kind: bigint
  /** The checksum of the data of all records up to this one. */
  readonly checksum: number
  readonly data: Buffer | undefined
  /** The offset at which the next record begins. */
  readonly next: number
}

/**
 * Returns the records in the tail of a WAL file. The tail must start at a multiple of eight bytes, and may
 * end in zeros. Nothing marks the start of a record, so this looks for a chain that reaches the end.
 */
export const recordsInWalTail = (tail: Buffer): readonly WalRecord[] => {
  /** The records from which a chain of records reaches the end, by offset. */
  const chained = new Map<number, WalRecord>()
  const last = tail.length - (tail.length % 8)
  let first = last
  for (let at = last - 8; at >= 0; at -= 8) {
    const size = recordSizeAt(tail, at)
    // This is preallocated space, or the middle of a record.
    if (size <= 0) continue
    const next = at + 8 + Math.ceil(size / 8) * 8
    const reachesEnd = chained.has(next) || next === last || (next < last && recordSizeAt(tail, next) === 0)
    const record = reachesEnd ? decodeRecord(tail.subarray(at + 8, at + 8 + size)) : undefined
    if (record === undefined) continue
    chained.set(at, { next, ...record })
    first = at
  }
  const records: WalRecord[] = []
  for (let record = chained.get(first); record; record = chained.get(record.next)) records.push(record)
  return records
}

/** Returns the term and index of the last raft entry in the tail of a WAL file, if there is one. */
export const lastWalEntry = (tail: Buffer): LogPosition | undefined =>
  recordsInWalTail(tail)
    .flatMap(({ kind, data }) => {
      const entry = kind === ENTRY && data ? protobufFieldsByNumber(data) : undefined
      const [term, index] = [entry?.get(2), entry?.get(3)]
      return typeof term === 'bigint' && typeof index === 'bigint'
        ? [{ term: term.toString(), index: index.toString() }]
        : []
    })
    .at(-1)

/**
 * Returns the size of the WAL record at an offset, or -1 if none can start there. The last byte of the length
 * field must match the padding to eight bytes (encoder.go, encodeFrameSize).
 */
const recordSizeAt = (octets: Buffer, at: number): number => {
  const [size, high] = [octets.readUIntLE(at, 6), octets.readUInt16LE(at + 6)]
  const padding = (8 - (size % 8)) % 8
  return high === (padding === 0 ? 0 : (0x80 | padding) << 8) ? size : -1
}

const decodeRecord = (octets: Buffer): Omit<WalRecord, 'next'> | undefined => {
  const record = protobufFieldsByNumber(octets)
  const [kind, checksum, data] = [record?.get(1), record?.get(2), record?.get(3)]
  if (typeof kind !== 'bigint' || !KINDS.includes(kind) || typeof checksum !== 'bigint') return undefined
  return { kind, checksum: Number(checksum), data: Buffer.isBuffer(data) ? data : undefined }
}

/** The record type of a WAL's metadata (etcd server/storage/wal/walpb). */
const METADATA = 1n

/**
 * Reads the member ID and cluster ID from the start of any WAL file, or undefined if it is not one. Each file
 * begins with a checksum and this metadata (etcd server/storage/wal/wal.go Create and cut, encoder.go
 * encodeFrameSize).
 */
export const walIdentity = (head: Buffer): DataIdentity | undefined => {
  for (let at = 0; at + 8 <= head.length;) {
    const size = head.readUIntLE(at, 6)
    // Records are padded to eight bytes. The last byte of the length field holds the padding.
    const paddedSize = size + (head[at + 7]! & 0x80 ? head[at + 7]! & 0x07 : 0)
    const record = protobufFieldsByNumber(head.subarray(at + 8, at + 8 + size))
    if (record === undefined) return undefined
    if (record.get(1) === METADATA) return decodeIdentity(record.get(3))
    at += 8 + paddedSize
  }
  return undefined
}

const decodeIdentity = (metadata: bigint | Buffer | undefined): DataIdentity | undefined => {
  const fields = Buffer.isBuffer(metadata) ? protobufFieldsByNumber(metadata) : undefined
  const [memberId, clusterId] = [fields?.get(1), fields?.get(2)]
  return typeof memberId === 'bigint' && typeof clusterId === 'bigint'
    ? { memberId: memberId.toString(16), clusterId: clusterId.toString(16) }
    : undefined
}
