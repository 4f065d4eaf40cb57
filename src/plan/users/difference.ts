/** Compares an etcd user with its declaration, and computes the changes that it needs. */
import {
  type DeclaredUser,
  describePermissions,
  grantsAccess,
  type Permission,
  permissionOf,
  roleOfUser,
  ROOT,
  type UserObserved,
  type AuthObserved,
  showName,
} from '../../cluster/auth/users.js'
import { ALL_KEYS, type KeyRange, showKey } from '../../cluster/keys/keys.js'
import { when } from '../findings.js'
import type { UserChange } from '../stages/users.js'

/** A user that must exist. */
export interface WantedUser extends DeclaredUser {
  /** Why the user is needed although `users` does not list it. Such a user loses no role. */
  readonly neededAs?: string
}

export interface UsersContext {
  readonly currentAuth: AuthObserved
  /** Authentication is disabled now, and is enabled after the changes. */
  readonly enablesAuth: boolean
  readonly etcdUser: string | undefined
}

const rangeKey = ({ from, to }: Permission): string => JSON.stringify([from, to])

/** Returns a string that is equal for all sets of permissions that read and write the same ranges. */
const canonicalPermissions = (permissions: readonly Permission[]): string =>
  (['read', 'write'] as const)
    .map((right) => [...new Set(permissions.filter((one) => grantsAccess(one, right)).map(rangeKey))].sort())
    .join('\n')

/** `grants` and `revokes` are permissions, and `gains` and `loses` are roles. */
type PermissionChange = Pick<UserChange, 'addsRole' | 'grants' | 'revokes' | 'gains' | 'loses'>

const NO_PERMISSION_CHANGE: PermissionChange = { grants: [], revokes: [], gains: [], loses: [] }

/**
 * Returns the change that gives a user exactly its declared permissions, or undefined if its current roles
 * already give them. Only the role that etcd-deploy creates for the user is edited, because other users may
 * share other roles.
 */
const permissionChange = (
  user: WantedUser,
  currentRoles: readonly string[],
  currentAuth: AuthObserved,
): PermissionChange | undefined => {
  if (user.isRoot) return currentRoles.includes(ROOT) ? undefined : { ...NO_PERMISSION_CHANGE, gains: [ROOT] }
  const wanted = user.grants.map(permissionOf)
  const present = permissionsOfRoles(currentRoles, currentAuth)
  if (!currentRoles.includes(ROOT) && canonicalPermissions(present) === canonicalPermissions(wanted))
    return undefined
  const userRole = roleOfUser(user.name)
  const storedPermissions = currentAuth.roles.find(({ name }) => name === userRole)?.permissions
  const isStored = (one: Permission): boolean =>
    storedPermissions?.some((other) => rangeKey(other) === rangeKey(one) && other.right === one.right) ===
    true
  const ranges = new Set(wanted.map(rangeKey))
  return {
    ...(storedPermissions === undefined && { addsRole: true }),
    grants: user.grants.filter((grant) => !isStored(permissionOf(grant))),
    revokes: (storedPermissions ?? []).filter((one) => !ranges.has(rangeKey(one))),
    gains: currentRoles.includes(userRole) ? [] : [userRole],
    loses: currentRoles.filter((role) => role !== userRole),
  }
}

/** Returns the password change that an existing user needs, with its reason, or undefined. */
const passwordChange = (
  { name, usesPassword }: WantedUser,
  { password }: UserObserved,
  { currentAuth, enablesAuth, etcdUser }: UsersContext,
): readonly ['password' | 'replace', string] | undefined => {
  if (!usesPassword) return undefined
  // etcd ignores a new password for a user that was added without one, and does not report which users were.
  // No client has a token yet, so it is safe to add the user again.
  if (enablesAuth)
    return ['replace', 'its password is set, because etcd cannot compare it while authentication is off']
  if (!currentAuth.isOn || password === 'same' || name === etcdUser) return undefined
  if (password === 'none')
    return ['replace', 'it was added without a password, so it is added again, and denied for that moment']
  return password === 'different'
    ? ['password', 'it gets its new password, which invalidates its tokens']
    : ['password', 'its password is set if it differs, which cannot be checked without user-passwords']
}

const containsRange = (outer: KeyRange, { from, to }: KeyRange): boolean =>
  outer.from <= from &&
  (outer.to === ALL_KEYS.to || (to !== ALL_KEYS.to && from < outer.to && to <= outer.to))

/** Returns the reads and writes in `permissions` that a user's declared prefixes no longer cover. */
const uncoveredBy = (
  { isRoot, grants }: DeclaredUser,
  permissions: readonly Permission[],
): readonly Permission[] =>
  permissions.flatMap((held) =>
    (['read', 'write'] as const).flatMap((right) => {
      const isCovered =
        isRoot ||
        grants.some((grant) => grantsAccess(grant, right) && containsRange(permissionOf(grant), held))
      return when(grantsAccess(held, right) && !isCovered, { ...held, right })
    }),
  )

const permissionsOfRoles = (names: readonly string[], { roles }: AuthObserved): readonly Permission[] =>
  roles.filter(({ name }) => names.includes(name)).flatMap(({ permissions }) => permissions)

/** Checks whether a user can now read keys, through any of its roles, that it will not be able to read. */
export const losesReadAccess = (user: DeclaredUser, currentAuth: AuthObserved): boolean => {
  const currentRoles = currentAuth.users.find(({ name }) => name === user.name)?.roles ?? []
  const held = currentRoles.includes(ROOT)
    ? [{ ...ALL_KEYS, right: 'read' } as const]
    : permissionsOfRoles(currentRoles, currentAuth)
  return uncoveredBy(user, held).some(({ right }) => right === 'read')
}

/** The description includes every permission and role that the user loses. */
const describePermissionChange = (
  user: WantedUser,
  { revokes, loses }: PermissionChange,
  currentAuth: AuthObserved,
): string => {
  // A grant replaces the permission on the same range, so that one is narrowed without being revoked.
  const remaining = permissionsOfRoles([roleOfUser(user.name)], currentAuth).filter(
    (one) => !revokes.includes(one),
  )
  const lost = [
    ...[...revokes, ...uncoveredBy(user, remaining)].map(
      ({ right, from }) => `${right} on ${from === '\0' ? 'all keys' : showKey(from)}`,
    ),
    ...loses.map((role) => `the role ${showName(role)}`),
  ]
  return `it gets ${describePermissions(user)}${lost.length > 0 ? `, and loses ${lost.join(', ')}` : ''}`
}

/** Returns the changes that the user needs, or undefined if there are none. */
export const userChange = (
  user: WantedUser,
  context: UsersContext,
): Omit<UserChange, 'member'> | undefined => {
  const { name, usesPassword, neededAs } = user
  const existing = context.currentAuth.users.find((candidate) => candidate.name === name)
  const currentRoles = existing?.roles ?? []
  const permissions = permissionChange(user, currentRoles, context.currentAuth)
  const [account, why] = existing
    ? (passwordChange(user, existing, context) ?? [])
    : usesPassword
      ? (['add-with-password', 'it logs in with a password'] as const)
      : (['add', 'it logs in with a certificate'] as const)
  if (account === undefined && permissions === undefined) return undefined
  const { gains, loses, ...roleChange } = permissions ?? NO_PERMISSION_CHANGE
  const remainingRoles = currentRoles.filter((role) => !loses.includes(role))
  const reasons = [neededAs ?? why, ...when(neededAs !== undefined && account === 'replace', why)]
  return {
    user: name,
    ...(account && { account }),
    ...roleChange,
    ...(account === 'replace' ? { gains: [...remainingRoles, ...gains], loses: [] } : { gains, loses }),
    reason: [...reasons, permissions && describePermissionChange(user, permissions, context.currentAuth)]
      .filter(Boolean)
      .join('; '),
  }
}
