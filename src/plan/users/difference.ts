/** How a user differs from what it must be, and what removes the difference. */
import {
  type DeclaredUser,
  describeRights,
  includesRight,
  type Permission,
  permissionOf,
  roleOfUser,
  ROOT,
  type UserSeen,
  type UsersSeen,
  showName,
} from '../../cluster/auth/users.js'
import { ALL_KEYS, type KeyRange, showKey } from '../../cluster/keys/keys.js'
import { when } from '../findings.js'
import type { UserChange } from '../stages/users.js'

/** A user that must exist. */
export interface WantedUser extends DeclaredUser {
  /** Why it is needed although `users` does not list it. Such a user loses no role. */
  readonly neededAs?: string
}

export interface UsersQuestion {
  readonly seen: UsersSeen
  /** Authentication is disabled now, and is enabled after the changes. */
  readonly switchesOn: boolean
  readonly etcdUser: string | undefined
}

const rangeKey = ({ from, to }: Permission): string => JSON.stringify([from, to])

/** Returns one text for all sets of permissions that allow reading and writing in the same ranges. */
const essenceOf = (permissions: readonly Permission[]): string =>
  (['read', 'write'] as const)
    .map((right) => [...new Set(permissions.filter((one) => includesRight(one, right)).map(rangeKey))].sort())
    .join('\n')

type RightsChange = Pick<UserChange, 'addsRole' | 'grants' | 'revokes' | 'gains' | 'loses'>

const SAME_RIGHTS: RightsChange = { grants: [], revokes: [], gains: [], loses: [] }

/**
 * Returns the change that gives a user exactly its declared permissions; undefined if the roles that the user
 * `has` already give them. Roles other than the action's own are never edited, because other users may have
 * them.
 */
const rightsChange = (
  user: WantedUser,
  has: readonly string[],
  seen: UsersSeen,
): RightsChange | undefined => {
  if (user.isRoot) return has.includes(ROOT) ? undefined : { ...SAME_RIGHTS, gains: [ROOT] }
  const wanted = user.grants.map(permissionOf)
  const present = permissionsOfRoles(has, seen)
  if (!has.includes(ROOT) && essenceOf(present) === essenceOf(wanted)) return undefined
  const own = roleOfUser(user.name)
  const stored = seen.roles.find(({ name }) => name === own)?.permissions
  const isStored = (one: Permission): boolean =>
    stored?.some((other) => rangeKey(other) === rangeKey(one) && other.right === one.right) === true
  const ranges = new Set(wanted.map(rangeKey))
  return {
    ...(stored === undefined && { addsRole: true }),
    grants: user.grants.filter((grant) => !isStored(permissionOf(grant))),
    revokes: (stored ?? []).filter((one) => !ranges.has(rangeKey(one))),
    gains: has.includes(own) ? [] : [own],
    loses: has.filter((role) => role !== own),
  }
}

/** Returns what is done about the password of a user that exists, and why; undefined if nothing is. */
const passwordChange = (
  { name, usesPassword }: WantedUser,
  { password }: UserSeen,
  { seen, switchesOn, etcdUser }: UsersQuestion,
): readonly ['password' | 'replace', string] | undefined => {
  if (!usesPassword) return undefined
  // etcd ignores a new password for a user that was added without one, and does not say which users were.
  // Nobody has a token yet, so it does no harm to add the user again.
  if (switchesOn)
    return ['replace', 'its password is set, because etcd cannot compare it while authentication is off']
  if (!seen.isOn || password === 'same' || name === etcdUser) return undefined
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
      const isKept =
        isRoot ||
        grants.some((grant) => includesRight(grant, right) && containsRange(permissionOf(grant), held))
      return when(includesRight(held, right) && !isKept, { ...held, right })
    }),
  )

const permissionsOfRoles = (names: readonly string[], { roles }: UsersSeen): readonly Permission[] =>
  roles.filter(({ name }) => names.includes(name)).flatMap(({ permissions }) => permissions)

/** Checks whether a user can now read keys, through any of its roles, that it will not be able to read. */
export const losesReadAccess = (user: DeclaredUser, seen: UsersSeen): boolean => {
  const has = seen.users.find(({ name }) => name === user.name)?.roles ?? []
  const held = has.includes(ROOT) ? [{ ...ALL_KEYS, right: 'read' } as const] : permissionsOfRoles(has, seen)
  return uncoveredBy(user, held).some(({ right }) => right === 'read')
}

/** The description includes every permission and role that the user loses. */
const describeRightsChange = (
  user: WantedUser,
  { revokes, loses }: RightsChange,
  seen: UsersSeen,
): string => {
  // A grant replaces the permission on the same range, so that one is narrowed without being revoked.
  const staying = permissionsOfRoles([roleOfUser(user.name)], seen).filter((one) => !revokes.includes(one))
  const lost = [
    ...[...revokes, ...uncoveredBy(user, staying)].map(
      ({ right, from }) => `${right} on ${from === '\0' ? 'all keys' : showKey(from)}`,
    ),
    ...loses.map((role) => `the role ${showName(role)}`),
  ]
  return `it gets ${describeRights(user)}${lost.length > 0 ? `, and loses ${lost.join(', ')}` : ''}`
}

/** Returns what makes a user what it must be; undefined if it is. */
export const userChange = (
  user: WantedUser,
  question: UsersQuestion,
): Omit<UserChange, 'member'> | undefined => {
  const { name, usesPassword, neededAs } = user
  const existing = question.seen.users.find((candidate) => candidate.name === name)
  const has = existing?.roles ?? []
  const rights = rightsChange(user, has, question.seen)
  const [account, why] = existing
    ? (passwordChange(user, existing, question) ?? [])
    : usesPassword
      ? (['add-with-password', 'it logs in with a password'] as const)
      : (['add', 'it logs in with a certificate'] as const)
  if (account === undefined && rights === undefined) return undefined
  const { gains, loses, ...ofRole } = rights ?? SAME_RIGHTS
  const kept = has.filter((role) => !loses.includes(role))
  const reasons = [neededAs ?? why, ...when(neededAs !== undefined && account === 'replace', why)]
  return {
    user: name,
    ...(account && { account }),
    ...ofRole,
    ...(account === 'replace' ? { gains: [...kept, ...gains], loses: [] } : { gains, loses }),
    reason: [...reasons, rights && describeRightsChange(user, rights, question.seen)]
      .filter(Boolean)
      .join('; '),
  }
}
