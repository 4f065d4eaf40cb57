/** Reads `users` and `authentication`. */
import {
  type DeclaredUser,
  type Grant,
  type PermissionType,
  PERMISSION_TYPES,
  ROOT,
} from '../cluster/auth/users.js'
import type { Desired } from '../cluster/desired.js'
import { resolvePrefixes } from '../cluster/keys/prefixes.js'
import { type OperationAndMode, operationName } from '../cluster/operations.js'
import type { Form } from './form.js'
import { parseBoolean } from './parse.js'
import { ENDS_WITH_STAR, parsePrefixes } from './prefixes.js'
import { bad, didYouMean, type ParseError, good, type Parsed } from './table.js'
import { checkUserPasswords } from './user-passwords.js'
import { readYamlTree, type Tree, type TreeEntry } from './yaml-tree.js'

export const MAX_USERS = 100
/** Per user. One transaction tests all prefixes, and etcd's default limit is 128 operations. */
export const MAX_PREFIXES = 100
const MAX_PREFIX_BYTES = 512
const MAX_CHARACTERS = 64 * 1024

/** 64 is the limit of a common name (RFC 5280). `user-passwords` and etcdctl misread `=`, `#` and `-`. */
const USER_NAME = /^[^\s\p{C}=#-][^\p{C}=]{0,63}$/u

const USERS_EXAMPLE = 'app: { readwrite: [/app/] }'
const USER_KEYS = [...PERMISSION_TYPES, 'root', 'login']

/** Records a problem. `value` is the invalid part, and must never be a possible password. */
type Reject = (value: string, rule: string, example?: string) => void

/** Parses the YAML mapping of `users`, sorted by name. Returns all its problems. */
export const parseUsers = (text: string): Parsed<readonly DeclaredUser[]> => {
  if (text.length > MAX_CHARACTERS) return bad('', 'is longer than 64 KiB, the limit', '')
  const { tree, errors: yamlErrors } = readYamlTree(text)
  const errors: ParseError[] = yamlErrors.map(({ line, rule }) => ({
    value: '',
    rule: `in its line ${line} ${rule}`,
    example: '',
  }))
  if (tree === undefined || errors.length > 0) return { ok: false, errors }
  if (tree.kind !== 'mapping')
    return bad(
      '',
      'is not a mapping of user names to permissions; check for a space after each colon',
      USERS_EXAMPLE,
    )
  if (tree.entries.length > MAX_USERS)
    return bad('', `has ${tree.entries.length} users, and at most ${MAX_USERS} are allowed`, '')
  const reject: Reject = (value, rule, example = '') => void errors.push({ value, rule, example })
  const users = tree.entries.map((entry) => parseUser(entry, reject))
  return errors.length > 0 ? { ok: false, errors } : good(users.sort((a, b) => (a.name < b.name ? -1 : 1)))
}

/** Parses one user. The result is valid only if nothing was rejected. */
const parseUser = ({ key: name, value }: TreeEntry, rejectValue: Reject): DeclaredUser => {
  const reject = (rule: string, example = ''): void => rejectValue(name, rule, example)
  const entries = value.kind === 'mapping' ? value.entries : []
  if (!USER_NAME.test(name) || name !== name.trim())
    reject('is not a valid user name: up to 64 visible characters without =, and no - or # first', 'app')
  for (const { key } of entries.filter((entry) => !USER_KEYS.includes(entry.key))) {
    if (key.startsWith('password')) reject('has a password, which belongs in user-passwords')
    else reject(`has a key that is not one of ${USER_KEYS.join(', ')}${didYouMean(key, USER_KEYS)}`)
  }
  const textAt = (key: string, fallback: string): string => {
    const found = entries.find((entry) => entry.key === key)?.value ?? { kind: 'text', text: fallback }
    return found.kind === 'text' ? found.text : ''
  }
  const [login, root] = [textAt('login', 'certificate').toLowerCase(), parseBoolean(textAt('root', 'false'))]
  const [usesPassword, isRoot] = [login === 'password', root.ok && root.value]
  if (!usesPassword && login !== 'certificate') reject('has a login that is neither certificate nor password')
  if (usesPassword && name.includes(':')) reject('has a colon, so etcdctl cannot give it a password')
  if (!root.ok) reject('has a root that is neither true nor false')
  else if (name === ROOT && !isRoot) reject('must have root: true, as etcd requires')
  const prefixLists = entries.filter(({ key }) => PERMISSION_TYPES.includes(key as PermissionType))
  const grants = mergeGrants(
    prefixLists.flatMap(({ key, value: list }) =>
      parseGrantPrefixes(list, (rule, example) => reject(`has in ${key} ${rule}`, example)).map((prefix) => ({
        right: key as PermissionType,
        prefix,
      })),
    ),
  )
  if (isRoot && prefixLists.length > 0)
    reject('has root: true, which allows everything; remove that or its prefixes')
  if (!isRoot && prefixLists.length === 0 && name !== ROOT && root.ok)
    reject('has no permissions: it needs read, write, readwrite or root below it', USERS_EXAMPLE)
  if (grants.length > MAX_PREFIXES)
    reject(`has ${grants.length} prefixes, and at most ${MAX_PREFIXES} are allowed`)
  return { name, usesPassword, isRoot, grants }
}

/**
 * Different permissions on one prefix become `readwrite`, because etcd keeps only one. The result is sorted
 * by prefix.
 */
const mergeGrants = (grants: readonly Grant[]): readonly Grant[] => {
  const permissions = new Map<string, PermissionType>()
  for (const { prefix, right } of grants)
    permissions.set(prefix, (permissions.get(prefix) ?? right) === right ? right : 'readwrite')
  return [...permissions].sort(([a], [b]) => (a < b ? -1 : 1)).map(([prefix, right]) => ({ right, prefix }))
}

const LIST_EXAMPLE = '[/a/, /b/]'

/** Only a quoted JSON list keeps its prefixes literal, because YAML itself parses an unquoted list. */
const STAR_IN_YAML = `ends with a star; remove the star, because a prefix already matches every key that starts with it; if the star is part of the keys, write '["PREFIX*"]', including the single quotes`

/** Parses a prefix or a list of prefixes. `*` becomes the empty prefix; an empty value is an error. */
const parseGrantPrefixes = (
  tree: Tree,
  reject: (rule: string, example?: string) => void,
): readonly string[] => {
  const refuse = (rule: string, example = ''): readonly string[] => (reject(rule, example), [])
  if (tree.kind === 'mapping') return refuse('a mapping instead of prefixes', LIST_EXAMPLE)
  if (tree.kind === 'list' && tree.items.length > MAX_PREFIXES)
    return refuse(`more than ${MAX_PREFIXES} prefixes`)
  if (tree.kind === 'list' && tree.items.length > 0) {
    return tree.items.flatMap((item) =>
      item.kind === 'list' ? refuse('a list inside a list', LIST_EXAMPLE) : parseGrantPrefixes(item, reject),
    )
  }
  const text = tree.kind === 'text' ? tree.text : ''
  if (text === '*') return ['']
  if (text.length > MAX_CHARACTERS / 8) return refuse('a text that is too long', LIST_EXAMPLE)
  const parsed = parsePrefixes(text)
  if (!parsed.ok) {
    const rule = parsed.errors[0]?.rule
    return refuse(`a prefix that ${rule === ENDS_WITH_STAR ? STAR_IN_YAML : rule}`)
  }
  const { keys, unclear, prefixesInComment } = parsed.value
  if (keys.length === 0) return refuse("an empty prefix or none; for all keys write '*'", LIST_EXAMPLE)
  // `restore-keys` resolves such an ambiguity with the snapshot's keys. Here, a guess could grant too much.
  const hasOtherMeaning = unclear.some(({ readings }) => readings.some(({ fit }) => fit === 'possible'))
  const hasSpaceBeforeSlash = !text.startsWith('[') && keys.some((key) => /[^\s,;]\s\s?\//.test(key))
  if (prefixesInComment.length > 0 || hasOtherMeaning || hasSpaceBeforeSlash) {
    const next = `make each an item of a list; if it is one, write it as '["PREFIX"]'`
    return refuse(`a value that may be one prefix or several: ${next}`, LIST_EXAMPLE)
  }
  const { prefixes } = resolvePrefixes(keys, unclear, () => false)
  return prefixes.some((prefix) => /\p{C}/u.test(prefix) || Buffer.byteLength(prefix) > MAX_PREFIX_BYTES)
    ? refuse(`a prefix with an invisible character, or with more than ${MAX_PREFIX_BYTES} bytes`)
    : prefixes
}

export interface UserInputs {
  /** The users, for every operation; undefined if they are invalid. */
  readonly declared: readonly DeclaredUser[] | undefined
  /** The fields of the request, which only a deploy has. */
  readonly request: Pick<Desired, 'users' | 'authentication'>
}

/** Reads `users` and `authentication`, and checks that `user-passwords` and `etcd-user` agree with them. */
export const readUserInputs = (form: Form, requested: OperationAndMode | undefined): UserInputs => {
  const declared = form.parseOr('users', parseUsers, [])
  const authentication = form.parseOr('authentication', parseBoolean, 'stays' as const)
  if (requested?.operation !== 'deploy') {
    const why = requested && `only a deploy sets it, and this is ${operationName(requested)}`
    // `client-certificates` takes the kind of login from `users`.
    if (why && form.isSet('users') && !form.isSet('client-certificates')) form.warnUnused('users', why)
    if (why && form.isSet('authentication')) form.warnUnused('authentication', why)
    return { declared, request: {} }
  }
  const etcdUser = declared?.find(({ name }) => name === form.text('etcd-user'))
  if (etcdUser && !(etcdUser.isRoot && etcdUser.usesPassword)) {
    const rule =
      'is the etcd-user that this action logs in as, so it must have root: true and login: password'
    form.reject('users', { value: etcdUser.name, rule, example: '' })
  }
  if (declared) checkUserPasswords(form, declared, { requested, enablesAuth: authentication === true })
  return {
    declared,
    request: {
      ...(declared?.length && { users: declared }),
      ...(typeof authentication === 'boolean' && { authentication }),
    },
  }
}
