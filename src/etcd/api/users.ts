/** The requests and replies for users, roles and authentication (etcdctl/ctlv3/command). */
import { type Grant, type Permission, PERMISSION_TYPES } from '../../cluster/auth/users.js'
import { ALL_KEYS, type Bytes, type KeyRange, prefixRange } from '../../cluster/keys/keys.js'
import { encodeProtobuf } from './protobuf.js'
import { asFields, asObjects, asString, asStrings, type Fields, parseExactJson } from './replies.js'
import type { Rpc } from './rpc.js'
import { permissionTestTransaction } from './transactions.js'

const asBuffer = (bytes: Bytes): Buffer => Buffer.from(bytes, 'latin1')
const asText = (bytes: Bytes): string => asBuffer(bytes).toString()

/** Returns the flags, and the arguments after the role's name, that specify a range of keys to etcdctl. */
const rangeArgs = ({ from, to }: KeyRange): readonly [flags: readonly string[], keys: readonly string[]] => {
  if (from === ALL_KEYS.from && to === ALL_KEYS.to) return [['--prefix'], ['']]
  const key = asText(from)
  if (to === prefixRange(key).to) return [['--prefix'], [key]]
  if (to === ALL_KEYS.to) return [['--from-key'], [key]]
  // Without an end it is a single key.
  return [[], to === '' ? [key] : [key, asText(to)]]
}

/** A request in both forms: for etcdctl and for gRPC (api/etcdserverpb/rpc.proto). */
export interface AuthRequest {
  readonly args: readonly string[]
  /** etcdctl's stdin. */
  readonly input?: string
  readonly rpc: Rpc
  readonly setsPassword?: true
}

const authRpc = (
  method: string,
  fields: readonly (string | Buffer | undefined)[],
  reply: Rpc['reply'] = {},
): Rpc => ({
  method: `Auth/${method}`,
  request: encodeProtobuf(...fields),
  reply,
})

/** Returns a builder for a request whose only arguments are names. */
const byNames =
  (command: string, method: string, reply?: Rpc['reply']) =>
  (...names: readonly string[]): AuthRequest => ({
    args: [...command.split(' '), ...(names.length > 0 ? ['--', ...names] : [])],
    rpc: authRpc(method, names, reply),
  })

const withPassword =
  (verb: string, method: string) =>
  (user: string, password: string): AuthRequest => ({
    args: ['user', verb, '--interactive=false', '--', user],
    input: `${password}\n`,
    rpc: authRpc(method, [user, password]),
    setsPassword: true,
  })

const ROLES: Rpc['reply'] = { 2: ['roles', 'string', 'repeated'] }

export const AUTH = {
  /** This goes through raft, and every 3.4 member panics when it applies it (etcdserver/apply.go of 3.4). */
  status: byNames('auth status', 'AuthStatus', { 2: ['enabled', 'bool'] }),
  disable: byNames('auth disable', 'AuthDisable'),
  listUsers: byNames('user list', 'UserList', { 2: ['users', 'string', 'repeated'] }),
  getUser: byNames('user get', 'UserGet', ROLES),
  addUser: withPassword('add', 'UserAdd'),
  addUserWithoutPassword: (user: string): AuthRequest => ({
    args: ['user', 'add', '--no-password', '--', user],
    rpc: authRpc('UserAdd', [user, undefined, encodeProtobuf(1n)]),
  }),
  setPassword: withPassword('passwd', 'UserChangePassword'),
  deleteUser: byNames('user delete', 'UserDelete'),
  grantRole: byNames('user grant-role', 'UserGrantRole'),
  revokeRole: byNames('user revoke-role', 'UserRevokeRole'),
  listRoles: byNames('role list', 'RoleList', ROLES),
  getRole: byNames('role get', 'RoleGet', {
    2: ['perm', { 1: ['permType', 'int'], 2: ['key', 'bytes'], 3: ['range_end', 'bytes'] }, 'repeated'],
  }),
  addRole: byNames('role add', 'RoleAdd'),
  /** Gives a role a permission, or changes the one that it has on that prefix. */
  grantPermission: (role: string, { right, prefix }: Grant): AuthRequest => {
    const { from, to } = prefixRange(prefix)
    const permission = encodeProtobuf(BigInt(PERMISSION_TYPES.indexOf(right)), asBuffer(from), asBuffer(to))
    return {
      args: ['role', 'grant-permission', '--prefix', '--', role, right, prefix],
      rpc: authRpc('RoleGrantPermission', [role, permission]),
    }
  },
  revokePermission: (role: string, range: KeyRange): AuthRequest => {
    const [flags, keys] = rangeArgs(range)
    return {
      args: ['role', 'revoke-permission', ...flags, '--', role, ...keys],
      rpc: authRpc('RoleRevokePermission', [role, asBuffer(range.from), asBuffer(range.to)]),
    }
  },
  /** A transaction that changes nothing, because its deletions are in the branch that is never taken. */
  testPermissions: (keys: Record<'reads' | 'deletes', readonly Bytes[]>): AuthRequest => {
    const onKey = (key: Bytes): Buffer => encodeProtobuf(asBuffer(key))
    // A TxnRequest has its branches in fields 2 and 3. A RequestOp has a read in 1, and a deletion in 3.
    const request = Buffer.concat([
      ...keys.reads.map((key) => encodeProtobuf(undefined, encodeProtobuf(onKey(key)))),
      ...keys.deletes.map((key) =>
        encodeProtobuf(undefined, undefined, encodeProtobuf(undefined, undefined, onKey(key))),
      ),
    ])
    return {
      args: ['txn'],
      input: permissionTestTransaction(keys),
      rpc: { method: 'KV/Txn', request, reply: {} },
    }
  },
}

const fieldsOfReply = (stdout: string, what: string): Fields => asFields(parseExactJson(stdout, what))

/** Parses `auth status`. The parsers throw Failure if the text is not JSON. */
export const parseAuthStatus = (stdout: string): boolean =>
  fieldsOfReply(stdout, 'auth status')['enabled'] === true

export const parseUserNames = (stdout: string): readonly string[] =>
  asStrings(fieldsOfReply(stdout, 'user list')['users'])

/** Parses `role list`, or `user get`, which lists the roles of that user. */
export const parseRoleNames = (stdout: string): readonly string[] =>
  asStrings(fieldsOfReply(stdout, 'a list of roles')['roles'])

/** Parses `role get`. etcd omits `permType` for `read`, and `range_end` for a single key. */
export const parsePermissions = (stdout: string): readonly Permission[] =>
  asObjects(fieldsOfReply(stdout, 'role get')['perm']).map(({ permType, key, range_end: end }) => {
    const [from, to] = [key, end].map((coded) => Buffer.from(asString(coded), 'base64').toString('latin1'))
    return { right: PERMISSION_TYPES[Number(permType ?? 0)] ?? 'readwrite', from: from!, to: to! }
  })
