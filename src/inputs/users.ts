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
import { bad, didYouMean, type Fault, good, type Parsed } from './table.js'
import { checkUserPasswords } from './user-passwords.js'
import { readYamlTree, type Tree, type TreeEntry } from './yaml-tree.js'

export const MAX_USERS = 100
/** For each user. One transaction tries them all, and by default etcd allows 128 operations in one. */
export const MAX_PREFIXES = 100
const MAX_PREFIX_BYTES = 512
const MAX_CHARACTERS = 64 * 1024

/** The limit of a common name (RFC 5280). `user-passwords` and etcdctl would misread the characters. */
const USER_NAME = /^[^\s\p{C}=#-][^\p{C}=]{0,63}$/u

const USERS_EXAMPLE = 'app: { readwrite: [/app/] }'
const USER_KEYS = [...PERMISSION_TYPES, 'root', 'login']

/** Records a problem. `value` is the part that is wrong, and never something that may be a password. */
type Reject = (value: string, rule: string, example?: string) => void

/** Parses the YAML mapping of `users`, sorted by name. Returns all its problems. */
export const parseUsers = (text: string): Parsed<readonly DeclaredUser[]> => {
  if (text.length > MAX_CHARACTERS) return bad('', 'is longer than 64 KiB, the limit', '')
  const { tree, faults: ofYaml } = readYamlTree(text)
  const faults: Fault[] = ofYaml.map(({ line, rule }) => ({
    value: '',
    rule: `in its line ${line} ${rule}`,
    example: '',
  }))
  if (tree === undefined || faults.length > 0) return { ok: false, faults }
  if (tree.kind !== 'mapping')
    return bad(
      '',
      'is not a mapping of user names to permissions; check for a space after each colon',
      USERS_EXAMPLE,
    )
  if (tree.entries.length > MAX_USERS)
    return bad('', `has ${tree.entries.length} users, and at most ${MAX_USERS} are allowed`, '')
  const reject: Reject = (value, rule, example = '') => void faults.push({ value, rule, example })
  const users = tree.entries.map((entry) => userOfEntry(entry, reject))
  return faults.length > 0 ? { ok: false, faults } : good(users.sort((a, b) => (a.name < b.name ? -1 : 1)))
}

/** Reads one user. The result counts only if nothing was rejected. */
const userOfEntry = ({ key: name, value }: TreeEntry, rejectAny: Reject): DeclaredUser => {
  const reject = (rule: string, example = ''): void => rejectAny(name, rule, example)
  const entries = value.kind === 'mapping' ? value.entries : []
  if (!USER_NAME.test(name) || name !== name.trim())
    reject('is not a valid user name: up to 64 visible characters without =, and no - or # first', 'app')
  for (const { key } of entries.filter((entry) => !USER_KEYS.includes(entry.key))) {
    if (key.startsWith('password')) reject('has a password, which belongs in user-passwords')
    else reject(`has a key that is not one of ${USER_KEYS.join(', ')}${didYouMean(key, USER_KEYS)}`)
  }
  const wordAt = (key: string, omitted: string): string => {
    const found = entries.find((entry) => entry.key === key)?.value ?? { kind: 'text', text: omitted }
    return found.kind === 'text' ? found.text : ''
  }
  const [login, root] = [wordAt('login', 'certificate').toLowerCase(), parseBoolean(wordAt('root', 'false'))]
  const [usesPassword, isRoot] = [login === 'password', root.ok && root.value]
  if (!usesPassword && login !== 'certificate') reject('has a login that is neither certificate nor password')
  if (usesPassword && name.includes(':')) reject('has a colon, so etcdctl cannot give it a password')
  if (!root.ok) reject('has a root that is neither true nor false')
  else if (name === ROOT && !isRoot) reject('must have root: true, as etcd requires')
  const lists = entries.filter(({ key }) => PERMISSION_TYPES.includes(key as PermissionType))
  const grants = mergeGrants(
    lists.flatMap(({ key, value: list }) =>
      prefixesIn(list, (rule, example) => reject(`has in ${key} ${rule}`, example)).map((prefix) => ({
        right: key as PermissionType,
        prefix,
      })),
    ),
  )
  if (isRoot && lists.length > 0)
    reject('has root: true, which allows everything; remove that or its prefixes')
  if (!isRoot && lists.length === 0 && name !== ROOT && root.ok)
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
  const rights = new Map<string, PermissionType>()
  for (const { prefix, right } of grants)
    rights.set(prefix, (rights.get(prefix) ?? right) === right ? right : 'readwrite')
  return [...rights].sort(([a], [b]) => (a < b ? -1 : 1)).map(([prefix, right]) => ({ right, prefix }))
}

const AS_LIST = '[/a/, /b/]'

/** YAML consumes an unquoted JSON list, so only a quoted one marks its prefixes as literal. */
const STAR_IN_YAML = `ends with a star; remove the star, because a prefix already matches every key that starts with it; if the star is part of the keys, write '["PREFIX*"]', including the single quotes`

/** Returns the prefixes in a text or a list. `*` becomes the empty prefix, which nothing else may be. */
const prefixesIn = (tree: Tree, reject: (rule: string, example?: string) => void): readonly string[] => {
  const none = (rule: string, example = ''): readonly string[] => (reject(rule, example), [])
  if (tree.kind === 'mapping') return none('a mapping instead of prefixes', AS_LIST)
  if (tree.kind === 'list' && tree.items.length > MAX_PREFIXES)
    return none(`more than ${MAX_PREFIXES} prefixes`)
  if (tree.kind === 'list' && tree.items.length > 0) {
    return tree.items.flatMap((item) =>
      item.kind === 'list' ? none('a list inside a list', AS_LIST) : prefixesIn(item, reject),
    )
  }
  const text = tree.kind === 'text' ? tree.text : ''
  if (text === '*') return ['']
  if (text.length > MAX_CHARACTERS / 8) return none('a text that is too long', AS_LIST)
  const parsed = parsePrefixes(text)
  if (!parsed.ok) {
    const rule = parsed.faults[0]?.rule
    return none(`a prefix that ${rule === ENDS_WITH_STAR ? STAR_IN_YAML : rule}`)
  }
  const { keys, unclear, hidden } = parsed.value
  if (keys.length === 0) return none("an empty prefix or none; for all keys write '*'", AS_LIST)
  // No keys can tell what is meant here, and a wrong guess would grant too much or too little.
  const isUnclear =
    hidden.length > 0 ||
    unclear.some(({ readings }) => readings.some(({ fit }) => fit === 'possible')) ||
    (!text.startsWith('[') && keys.some((key) => /[^\s,;]\s\s?\//.test(key)))
  if (isUnclear) {
    const next = `make each an item of a list; if it is one, write it as '["PREFIX"]'`
    return none(`a value that may be one prefix or several: ${next}`, AS_LIST)
  }
  const { prefixes } = resolvePrefixes(keys, unclear, () => false)
  return prefixes.some((prefix) => /\p{C}/u.test(prefix) || Buffer.byteLength(prefix) > MAX_PREFIX_BYTES)
    ? none(`a prefix with an invisible character, or with more than ${MAX_PREFIX_BYTES} bytes`)
    : prefixes
}

export interface UserInputs {
  /** The users, for every operation; undefined if they are invalid. */
  readonly declared: readonly DeclaredUser[] | undefined
  /** The fields of `Desired`, which only a deploy has. */
  readonly request: Pick<Desired, 'users' | 'authentication'>
}

/** Reads `users` and `authentication`, and checks that `user-passwords` and `etcd-user` agree with them. */
export const readUserInputs = (form: Form, asked: OperationAndMode | undefined): UserInputs => {
  const declared = form.askOr('users', parseUsers, [])
  const authentication = form.askOr('authentication', parseBoolean, 'stays' as const)
  if (asked?.operation !== 'deploy') {
    const why = asked && `only a deploy sets it, and this is ${operationName(asked)}`
    // `client-certificates` takes the kind of login from `users`.
    if (why && form.isSet('users') && !form.isSet('client-certificates')) form.warnUnused('users', why)
    if (why && form.isSet('authentication')) form.warnUnused('authentication', why)
    return { declared, request: {} }
  }
  const own = declared?.find(({ name }) => name === form.text('etcd-user'))
  if (own && !(own.isRoot && own.usesPassword)) {
    const rule =
      'is the etcd-user that this action logs in as, so it must have root: true and login: password'
    form.fault('users', { value: own.name, rule, example: '' })
  }
  if (declared) checkUserPasswords(form, declared, { asked, switchesOn: authentication === true })
  return {
    declared,
    request: {
      ...(declared?.length && { users: declared }),
      ...(typeof authentication === 'boolean' && { authentication }),
    },
  }
}
