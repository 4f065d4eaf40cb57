/** etcd's users: those that the inputs declare, and those that a cluster has. */
import { type KeyRange, prefixRange, showPrefix, showKey } from '../keys/keys.js'

/** In the order of etcd's numbers for them (api/authpb/auth.proto). */
export const PERMISSION_TYPES = ['read', 'write', 'readwrite'] as const
export type PermissionType = (typeof PERMISSION_TYPES)[number]

/** A right on all keys that begin with a prefix. The empty prefix stands for all keys. */
export interface Grant {
  readonly right: PermissionType
  readonly prefix: string
}

/** An entry of the input `users`. */
export interface DeclaredUser {
  readonly name: string
  /** Otherwise the common name (CN) of its certificate names it. */
  // True if the user logs in with a password.
  readonly usesPassword: boolean
  /** It has the role root, and so no `grants`. */
  readonly isRoot: boolean
  /** Sorted, with each prefix once. */
  readonly grants: readonly Grant[]
}

/** A right as etcd stores it. An empty `to` means the single key `from`. */
export interface Permission extends KeyRange {
  readonly right: PermissionType
}

/** A user that exists. */
export interface UserObserved {
  readonly name: string
  readonly roles: readonly string[]
  /**
   * How its password compares with that of the inputs; absent if it was not compared. `none`: the user was
   * added without a password, and etcd gives it none later.
   */
  readonly password?: 'same' | 'different' | 'none'
}

/** The authentication of a running cluster. */
export interface AuthObserved {
  readonly isOn: boolean
  /** The names of all users. */
  readonly names: readonly string[]
  /** Those of them that the inputs name, or that the action may log in as. */
  readonly users: readonly UserObserved[]
  /** The roles of these users, and the action's roles for them. Empty without `users`; never has root. */
  // etcd-deploy's roles come from `roleOfUser`. Roles are read only if the inputs manage users.
  readonly roles: readonly { readonly name: string; readonly permissions: readonly Permission[] }[]
  /** Members that are queried with a certificate that is not among the facts of their hosts. */
  // These are adopted members whose etcdctl uses a third certificate, so its etcd user is unknown.
  readonly withOtherPair: readonly string[]
}

/** What a user logs in with. Keys and passwords are behind functions, so that nothing prints them. */
export interface Credential {
  readonly user: DeclaredUser
  readonly password?: () => string
  /** The certificate of a user with a password has no CN, and is absent if none can be signed. */
  readonly pair?: { readonly certificatePem: string; readonly privateKeyPem: () => string }
}

/** The name of etcd's built-in role, and of the user that etcd requires. */
export const ROOT = 'root'

/** Returns the role with a user's permissions. The prefix keeps it apart from roles that others may share. */
export const roleOfUser = (name: string): string => `etcd-deploy:${name}`

export const managesUsers = (desired: {
  readonly users?: unknown
  readonly authentication?: boolean
}): boolean => desired.users !== undefined || desired.authentication !== undefined

/** Checks whether the run issues a client certificate without a common name (CN). */
export const hasClientsWithoutCn = (desired: {
  readonly certificates: { readonly clients?: readonly { readonly usesPassword?: boolean }[] }
}): boolean => desired.certificates.clients?.some(({ usesPassword }) => usesPassword) === true

export const permissionOf = ({ right, prefix }: Grant): Permission => ({ right, ...prefixRange(prefix) })

export const grantsAccess = ({ right }: Pick<Grant, 'right'>, wanted: 'read' | 'write'): boolean =>
  right === wanted || right === 'readwrite'

export const describePermissions = ({ isRoot, grants }: DeclaredUser): string =>
  isRoot
    ? 'the role root'
    : grants
        .map(({ right, prefix }) => `${right} on ${prefix === '' ? 'all keys' : showPrefix(prefix)}`)
        .join(', ')

/** Makes the name of a user or a role of the cluster safe to show. */
export const showName = (name: string): string => showKey(Buffer.from(name).toString('latin1'))
