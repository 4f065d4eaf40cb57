/** Reads `user-passwords`. Errors never quote a line, because any part of it may be a password. */
import type { DeclaredUser } from '../cluster/auth/users.js'
import type { OperationAndMode } from '../cluster/operations.js'
import type { Form } from './form.js'
import { MAX_PASSWORD_LINES, type PasswordLine, passwordLinesIn } from './secret-text.js'
import { emptySecretError } from './table.js'

/** The limit of bcrypt. */
const MAX_BYTES = 72

const whyUnusablePassword = (password: string): string | undefined => {
  // etcdctl/ctlv3/command/user_command.go reads it with Scanf.
  if (/\s/.test(password)) return 'contains whitespace, where etcdctl would truncate it'
  if (/\p{C}/u.test(password)) return 'has an invisible character'
  if (Buffer.byteLength(password) > MAX_BYTES) return `has more than ${MAX_BYTES} bytes, the limit of etcd`
  return undefined
}

const whyBadPasswordLine = (
  { name, password }: PasswordLine,
  user: DeclaredUser | undefined,
  isRepeated: boolean,
): string | undefined => {
  if (name === '' || password === '') return 'is not NAME=PASSWORD'
  if (isRepeated) return 'repeats the name of an earlier line'
  if (user?.usesPassword === false)
    return `is for ${user.name}, which logs in with a certificate; give it login: password in users, or remove the line`
  if (/^(["'`]).*\1$/.test(password))
    return 'has quotes around the password, which would become a part of it; remove them'
  const why = whyUnusablePassword(password)
  return why && `has a password that ${why}`
}

/**
 * Reports malformed lines, and users with `login: password` that have no password. A plan may omit all
 * passwords. Also checks `etcd-password` if the deploy sets it: for a listed user, or to enable auth.
 */
export const checkUserPasswords = (
  form: Form,
  users: readonly DeclaredUser[],
  { requested, enablesAuth }: { readonly requested: OperationAndMode; readonly enablesAuth: boolean },
): void => {
  const [text, etcdUser, etcdPassword] = [
    form.text('user-passwords'),
    form.text('etcd-user'),
    form.text('etcd-password'),
  ]
  const reject = (rule: string): void => form.reject('user-passwords', { value: '', rule, example: '' })
  const setsEtcdPassword = enablesAuth || users.some(({ name }) => name === etcdUser)
  const passwordProblem = setsEtcdPassword && whyUnusablePassword(etcdPassword)
  if (passwordProblem) form.reject('etcd-password', { value: '', rule: passwordProblem, example: '' })
  if (setsEtcdPassword && etcdUser.includes(':') && etcdPassword !== '')
    form.reject('etcd-user', {
      value: '',
      rule: 'has a colon, so etcdctl cannot give it a password',
      example: '',
    })
  if (text.split(/\r\n|\r|\n/, MAX_PASSWORD_LINES + 1).length > MAX_PASSWORD_LINES)
    return reject(`has more than ${MAX_PASSWORD_LINES} lines`)
  const seen = new Set<string>()
  const unused: number[] = []
  for (const entry of passwordLinesIn(text)) {
    const { line, name, password } = entry
    const user = users.find((candidate) => candidate.name === name)
    const why = whyBadPasswordLine(entry, user, seen.has(name))
    seen.add(name)
    if (why) reject(`in its line ${line} ${why}`)
    else if (name === etcdUser && etcdPassword !== '' && password !== etcdPassword)
      reject(
        `in its line ${line} gives etcd-user a password that differs from etcd-password, which would lock this action out; to change it, log in as a second user with root: true and login: password, which an earlier deploy has added`,
      )
    else if (!user) unused.push(line)
  }
  if (unused.length > 0)
    form.warn(`user-passwords: line ${unused.join(', ')} is not used, because users does not list that name`)
  const missing = users.filter(
    ({ name, usesPassword }) => usesPassword && name !== etcdUser && !seen.has(name),
  )
  const names = missing.map(({ name }) => name).join(', ')
  if (missing.length > 0 && text !== '') reject(`has no line for ${names}, with login: password in users`)
  else if (missing.length > 0 && requested.mode === 'do')
    form.reject(
      'user-passwords',
      emptySecretError(form.wording, 'user-passwords', `, but ${names} must have one`),
    )
}
