/** Reads `etcd-user` and `etcd-password`, the login for a cluster with password authentication. */
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Desired } from '../cluster/desired.js'
import type { RunRequest } from '../cluster/request.js'
import type { Form } from './form.js'
import type { Secrets } from './secrets.js'

const CONTROL = /\p{Cc}/u

/**
 * Returns the `etcdUser` field of the request, if set. Reports a user without a password, and the reverse.
 * Errors never quote the user, because people often write `user:password`, as etcdctl accepts it.
 */
export const readEtcdUser = (form: Form): Pick<Desired, 'etcdUser'> => {
  const [user, password] = [form.text('etcd-user'), form.text('etcd-password')]
  const reject = (input: 'etcd-user' | 'etcd-password', rule: string, example = ''): void =>
    form.reject(input, { value: '', rule, example })
  if (user === '' && password !== '') reject('etcd-user', 'is empty, but etcd-password is set', 'root')
  else if (CONTROL.test(user)) reject('etcd-user', 'has more than one line, or a control character', 'root')
  else if (user.includes(':') && password === '')
    reject('etcd-user', 'must be only the user name; set the password in etcd-password', 'root')
  else if (user !== '' && password === '')
    reject(
      'etcd-password',
      'is empty, but etcd-user is set: the variable that supplies it is probably not set',
    )
  if (CONTROL.test(password)) reject('etcd-password', 'has more than one line, or a control character')
  return user === '' ? {} : { etcdUser: user }
}

export const etcdLoginOf = ({
  request: { etcdUser },
  secrets,
}: {
  request: RunRequest
  secrets: Secrets
}): EtcdLogin | undefined =>
  etcdUser === undefined ? undefined : { user: etcdUser, password: () => secrets.etcdPassword }
