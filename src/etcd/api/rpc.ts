/** gRPC requests, and the decoding of their replies (etcd api/etcdserverpb/rpc.proto). */
import { decodeProtobuf, encodeProtobuf } from './protobuf.js'
import type { Fields } from './replies.js'

/** The fields of a message by number. They have the names of etcdctl's JSON, so one parser reads both. */
interface Schema {
  readonly [field: number]: readonly [name: string, type: FieldType, repeated?: 'repeated']
}
type FieldType = 'int' | 'bool' | 'string' | 'bytes' | Schema

export interface Rpc {
  readonly method: string
  readonly request: Buffer
  readonly reply: Schema
}

/** Decodes a message, with integers in decimal and bytes in base64. Skips unknown fields. May throw. */
export const decodeMessage = (message: Buffer, schema: Schema): Fields => {
  const fields = decodeProtobuf(message)
  if (fields === undefined) throw new Error('the reply is not a protocol buffer')
  return Object.fromEntries(
    Object.keys(schema).map((key) => {
      const [name, type, repeated] = schema[Number(key)]!
      const values = fields
        .filter(([number]) => number === Number(key))
        .map(([, raw]) => decodeField(raw, type))
      return [name, repeated ? values : values.at(-1)]
    }),
  )
}

const decodeField = (raw: bigint | Buffer, type: FieldType): unknown => {
  // A compact revision can be -1. `asHexId` makes IDs unsigned again.
  if (typeof raw === 'bigint') return type === 'bool' ? raw !== 0n : String(BigInt.asIntN(64, raw))
  return typeof type === 'object'
    ? decodeMessage(raw, type)
    : raw.toString(type === 'bytes' ? 'base64' : 'utf8')
}

const HEADER: Schema = {
  1: ['header', { 1: ['cluster_id', 'int'], 2: ['member_id', 'int'], 3: ['revision', 'int'] }],
}

export const authenticateRpc = (user: string, password: string): Rpc => ({
  method: 'Auth/Authenticate',
  request: encodeProtobuf(user, password),
  reply: { 2: ['token', 'string'] },
})

/** `id` is in signed hex. */
export const revokeLeaseRpc = (id: string): Rpc => ({
  method: 'Lease/LeaseRevoke',
  request: encodeProtobuf(id.startsWith('-') ? -BigInt(`0x${id.slice(1)}`) : BigInt(`0x${id}`)),
  reply: {},
})

/** The linearizable read of `etcdctl endpoint health`. */
export const READ_RPC: Rpc = { method: 'KV/Range', request: encodeProtobuf('health'), reply: {} }

export const ALARMS_RPC: Rpc = {
  method: 'Maintenance/Alarm',
  request: encodeProtobuf(),
  reply: { ...HEADER, 2: ['alarms', { 1: ['memberID', 'int'], 2: ['alarm', 'int'] }, 'repeated'] },
}

export const STATUS_RPC: Rpc = {
  method: 'Maintenance/Status',
  request: encodeProtobuf(),
  reply: {
    ...HEADER,
    2: ['version', 'string'],
    3: ['dbSize', 'int'],
    4: ['leader', 'int'],
    5: ['raftIndex', 'int'],
    6: ['raftTerm', 'int'],
    7: ['raftAppliedIndex', 'int'],
    8: ['errors', 'string', 'repeated'],
    9: ['dbSizeInUse', 'int'],
    10: ['isLearner', 'bool'],
    11: ['storageVersion', 'string'],
    12: ['dbSizeQuota', 'int'],
    13: ['downgradeInfo', { 1: ['enabled', 'bool'], 2: ['targetVersion', 'string'] }],
  },
}

const MEMBER: Schema = {
  1: ['ID', 'int'],
  2: ['name', 'string'],
  3: ['peerURLs', 'string', 'repeated'],
  4: ['clientURLs', 'string', 'repeated'],
  5: ['isLearner', 'bool'],
}

/** Requests a linearizable list, as etcdctl does. */
export const MEMBERS_RPC: Rpc = {
  method: 'Cluster/MemberList',
  request: encodeProtobuf(1n),
  reply: { ...HEADER, 2: ['members', MEMBER, 'repeated'] },
}
