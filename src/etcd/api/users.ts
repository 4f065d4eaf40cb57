/** etcdctl's arguments and replies for users, roles and authentication (etcdctl/ctlv3/command). */
import { type Grant, type Permission, PERMISSION_TYPES } from '../../cluster/auth/users.js'
import { ALL_KEYS, type Bytes, type KeyRange, prefixRange } from '../../cluster/keys/keys.js'
import { asFields, asObjects, asString, asStrings, type Fields, parseExactJson } from './replies.js'

const asText = (bytes: Bytes): string => Buffer.from(bytes, 'latin1').toString()

/** Returns the flags, and the arguments after the role's name, that specify a range of keys to etcdctl. */
const rangeArgs = ({ from, to }: KeyRange): readonly [flags: readonly string[], keys: readonly string[]] => {
  if (from === ALL_KEYS.from && to === ALL_KEYS.to) return [['--prefix'], ['']]
  const key = asText(from)
  if (to === prefixRange(key).to) return [['--prefix'], [key]]
  if (to === ALL_KEYS.to) return [['--from-key'], [key]]
  // Without an end it is a single key.
  return [[], to === '' ? [key] : [key, asText(to)]]
}

/** Returns the arguments that give a role a permission, or change the one that it has on that prefix. */
export const grantArgs = (role: string, { right, prefix }: Grant): readonly string[] => [
  'role',
  'grant-permission',
  '--prefix',
  '--',
  role,
  right,
  prefix,
]

export const revokeArgs = (role: string, range: KeyRange): readonly string[] => {
  const [flags, keys] = rangeArgs(range)
  return ['role', 'revoke-permission', ...flags, '--', role, ...keys]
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
