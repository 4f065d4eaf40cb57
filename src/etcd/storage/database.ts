import { createHash } from 'node:crypto'
import type { AuthState, DigestsByName } from '../../cluster/auth/access.js'
import { hasPeerUrl, quorumOf } from '../../cluster/member.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { asFields, asHexId, parseExactJson, asString, asStrings } from '../api/replies.js'
import { type ByteOrder, byteOrderOf } from './byte-order.js'
import type { MemberPeerUrls } from './wal.js'

type Bucket = ReadonlyMap<string, Buffer>

/**
 * Returns a look-up for the buckets of an etcd database (go.etcd.io/bbolt), from the output of
 * host/sh/lib/database-pages.sh. The look-up returns undefined for a bucket that is missing, too large or
 * damaged.
 */
export const readDatabase = (lines: readonly string[]): ((bucket: string) => Bucket | undefined) => {
  const [header, ...pages] = lines.map(decodePageLine)
  const order = header && byteOrderOf(header.octets)
  if (header === undefined || order === undefined) return () => undefined
  const root = rootPageNumber(header.octets, order)
  const pagesByNumber = new Map(pages.map(({ number, octets }) => [number, octets]))
  return (bucket) => {
    try {
      const value = root === undefined ? undefined : treeRows(root, pagesByNumber, order).get(bucket)
      if (value === undefined) return undefined
      const number = Number(order.u64(value, 0))
      // A small bucket is stored inline, in a page without a number after its entry.
      const page = number === 0 ? value.subarray(BUCKET_HEADER) : pagesByNumber.get(number)
      return page && leafRows(page, order)
    } catch (error) {
      if (error instanceof RangeError) return undefined
      throw error
    }
  }
}

/** Checks whether a database has a downgrade enabled. Undefined if the lines do not show its cluster. */
export const isDowngradeEnabledIn = (lines: readonly string[]): boolean | undefined => {
  const cluster = readDatabase(lines)('cluster')
  return cluster && cluster.get('downgrade')?.includes('"enabled":true') === true
}

/**
 * Returns the IDs of all members that a cluster has removed (server/storage/schema/membership.go). Undefined
 * if the lines do not show them.
 */
export const removedMemberIdsIn = (lines: readonly string[]): readonly string[] | undefined => {
  const removed = readDatabase(lines)('members_removed')
  return removed && [...removed.keys()]
}

/** Decodes a line from host/sh/lib/database-pages.sh: a page number, a tab and the page in base64. */
const decodePageLine = (line: string): { readonly number: number; readonly octets: Buffer } => {
  const [number = '', text = ''] = line.split('\t')
  return { number: Number(number), octets: Buffer.from(text, 'base64') }
}

const CHECKSUM_OFFSET = 56

/** Returns the page with the list of buckets, from a bbolt meta header. Undefined for a wrong checksum. */
const rootPageNumber = (header: Buffer, order: ByteOrder): number | undefined =>
  fnv64(header.subarray(0, CHECKSUM_OFFSET)) === order.u64(header, CHECKSUM_OFFSET)
    ? Number(order.u64(header, 16))
    : undefined

/** The 64-bit FNV-1a hash is bbolt's checksum. */
const fnv64 = (octets: Buffer): bigint =>
  octets.reduce(
    (hash, octet) => BigInt.asUintN(64, (hash ^ BigInt(octet)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  )

const PAGE_HEADER = 16
const BUCKET_HEADER = 16
const ELEMENT = 16
const BRANCH = 1
const LEAF = 2

/** Each page is visited only once, because a damaged tree may have cycles. */
const treeRows = (root: number, pagesByNumber: ReadonlyMap<number, Buffer>, order: ByteOrder): Bucket => {
  const rows = new Map<string, Buffer>()
  const pending = [root]
  const visited = new Set<number>()
  for (let number = pending.pop(); number !== undefined; number = pending.pop()) {
    const page = pagesByNumber.get(number)
    if (page === undefined || visited.has(number)) continue
    visited.add(number)
    if (order.u16(page, 8) === BRANCH) pending.push(...childPageNumbers(page, order))
    else for (const [key, value] of leafRows(page, order) ?? []) rows.set(key, value)
  }
  return rows
}

const elementOffsets = (page: Buffer, order: ByteOrder): readonly number[] =>
  Array.from({ length: order.u16(page, 10) }, (_, index) => PAGE_HEADER + index * ELEMENT)

const childPageNumbers = (page: Buffer, order: ByteOrder): readonly number[] =>
  elementOffsets(page, order).map((at) => Number(order.u64(page, at + 8)))

/** Returns the rows of a leaf page, or undefined for another page. Throws RangeError if it is cut off. */
const leafRows = (page: Buffer, order: ByteOrder): Bucket | undefined => {
  if (order.u16(page, 8) !== LEAF) return undefined
  return new Map(
    elementOffsets(page, order).map((at) => {
      const key = at + order.u32(page, at + 4)
      const value = key + order.u32(page, at + 8)
      const end = value + order.u32(page, at + 12)
      if (end > page.length) throw new RangeError('a row ends behind its page')
      return [page.toString('latin1', key, value), page.subarray(value, end)]
    }),
  )
}

/**
 * Reads from a database (the output of host/sh/lib/database-pages.sh) whether authentication is on, and a
 * digest of each user and role (server/storage/schema/auth.go). Undefined if it is unreadable.
 */
export const authenticationInDatabase = (lines: readonly string[]): AuthState | undefined => {
  const bucket = readDatabase(lines)
  // A user's row has the hash of its password, so only a digest of the row leaves this function.
  const digests = (rows: Bucket | undefined): DigestsByName =>
    rows && new Map([...rows].map(([name, row]) => [name, createHash('sha256').update(row).digest('hex')]))
  const auth = bucket('auth')
  if (auth === undefined) return undefined
  const isOn = auth.get('authEnabled')?.[0] === 1
  return { isOn, users: digests(bucket('authUsers')), roles: digests(bucket('authRoles')) }
}

/** The cluster's members as one member's database records them. */
export interface StoredMembers {
  /** The rows of the bucket `members`. etcd 3.6 starts from them; 3.5 writes them but does not read them. */
  readonly rows: readonly MemberListed[]
  /** The actual members, as far as the database shows. */
  readonly members: readonly MemberListed[]
  /** Rows that are not in raft's configuration. A restore or `--force-new-cluster` may have caused them. */
  readonly uncertainMembers: readonly MemberListed[]
}

/**
 * Reads the members from the output of host/sh/lib/database-pages.sh; none if it is unreadable.
 *
 * Since 3.5, raft's configuration decides who is a member and who votes. A restore does not rewrite that
 * configuration, so it is ignored if it lacks `ownId`, the database's owner, or has a member without a row.
 * `moves` are changes of peer URLs that the rows may lack, the oldest first.
 */
export const membersInDatabase = (
  lines: readonly string[],
  ownId: string,
  moves: readonly MemberPeerUrls[] = [],
): StoredMembers => {
  const bucket = readDatabase(lines)
  const rows = moves.reduce(withMove, [...(bucket('members')?.values() ?? [])].flatMap(parseMemberRow))
  const confState = bucket('meta')?.get('confState')
  const configuration = confState === undefined ? [] : parseConfState(confState)
  const members = configuration.flatMap((entry) => {
    const row = rows.find(({ id }) => id === entry.id)
    return row === undefined ? [] : [{ ...row, ...entry }]
  })
  const isConfigValid = members.some(({ id }) => id === ownId) && members.length === configuration.length
  if (!isConfigValid) return { rows, members: rows, uncertainMembers: [] }
  const isKnown = (row: MemberListed): boolean =>
    members.some(({ id, peerUrls }) => id === row.id || peerUrls.some((url) => hasPeerUrl(row, url)))
  return {
    rows,
    members: nameStartedMembers(members, rows),
    uncertainMembers: rows.filter((row) => !isKnown(row)),
  }
}

/** Applies a change of peer URLs, unless another member has one of them: etcd refuses such a change. */
const withMove = (rows: readonly MemberListed[], { id, peerUrls }: MemberPeerUrls): readonly MemberListed[] =>
  rows.some((row) => row.id !== id && peerUrls.some((url) => hasPeerUrl(row, url)))
    ? rows
    : rows.map((row) => (row.id === id ? { ...row, peerUrls } : row))

/**
 * Returns the members with a fallback name for each nameless voter that must have started before, so that it
 * does not count as never started. etcd 3.5.1 to 3.5.19 does not write the name of a member that joins to the
 * database (etcd issue 19557).
 */
const nameStartedMembers = (
  members: readonly MemberListed[],
  rows: readonly MemberListed[],
): readonly MemberListed[] => {
  const voters = members.filter(({ isLearner }) => !isLearner)
  // Adding a voter needs a quorum of the earlier ones. If fewer have a name, names were not written.
  const areNamesWritten = voters.filter(({ name }) => name !== '').length >= quorumOf(voters.length - 1)
  // Only a learner that is up can be made a voter.
  const wasPromoted = ({ id }: MemberListed): boolean => rows.some((row) => row.id === id && row.isLearner)
  return members.map((member) =>
    member.name === '' && !member.isLearner && (!areNamesWritten || wasPromoted(member))
      ? { ...member, name: fallbackName(member) }
      : member,
  )
}

/** Returns the host of a member's peer URL if that is a valid member name, otherwise its ID. */
const fallbackName = ({ id, peerUrls: [url = ''] }: MemberListed): string => {
  const address = URL.canParse(url) ? new URL(url).hostname : ''
  return /^[\w.-]+$/.test(address) ? address : id
}

/** Parses a database value as JSON, with every integer as a decimal string. Undefined if that fails. */
const parseDatabaseJson = (value: Buffer): unknown => {
  try {
    return parseExactJson(value.toString('utf8'), 'a member')
  } catch {
    // The database is damaged there.
    return undefined
  }
}

/** The result is empty if the row is damaged. */
const parseMemberRow = (value: Buffer): readonly MemberListed[] => {
  const row = asFields(parseDatabaseJson(value))
  const id = asHexId(row['id'])
  return id === ''
    ? []
    : [
        {
          id,
          name: asString(row['name']),
          isLearner: row['isLearner'] === true,
          peerUrls: asStrings(row['peerURLs']),
          clientUrls: asStrings(row['clientURLs']),
        },
      ]
}

/** Returns the voters and learners of a raftpb.ConfState in Go's JSON. */
const parseConfState = (value: Buffer): readonly Pick<MemberListed, 'id' | 'isLearner'>[] => {
  const state = asFields(parseDatabaseJson(value))
  const membersInField = (field: string, isLearner: boolean) =>
    asStrings(state[field]).map((id) => ({ id: asHexId(id), isLearner }))
  return [...membersInField('voters', false), ...membersInField('learners', true)]
}
