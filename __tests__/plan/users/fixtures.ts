/** Inputs and observed users for the tests of users and authentication. */
import {
  type DeclaredUser,
  type Permission,
  permissionOf,
  type UserObserved,
  type AuthObserved,
} from '../../../src/cluster/auth/users.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseUsers } from '../../../src/inputs/users.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { type Change, changed } from '../change/fixtures.js'
import * as w from '../fixtures.js'

export const planOf = (observed: Observed, desired = w.desired): Plan =>
  makePlan(desired, observed, { now: w.now })

export const declared = (text: string): readonly DeclaredUser[] => {
  const parsed = parseUsers(text)
  if (!parsed.ok) throw new Error(parsed.errors[0]?.rule)
  return parsed.value
}
export const asking = (users: string, more: Partial<Desired> = {}): Desired => ({
  ...w.desired,
  ...(users !== '' && { users: declared(users) }),
  ...more,
})

export const APP = 'app: { readwrite: /app/ }'
export const WITH_PASSWORD = 'app: { readwrite: /app/, login: password }'
export const ON = { authentication: true }
export const LOGIN = { etcdUser: 'root' }
export const RESTART = { etcd: { ...w.desired.etcd, args: [{ name: 'max-txn-ops', value: '256' }] } }

export const OWN = ['root', 'etcd'].map((name) => ({ name, roles: ['root'] }))
export const onApp = permissionOf({ right: 'readwrite', prefix: '/app/' })

/** A cluster with the action's own users, these others, and these roles. */
export const seen = (
  isOn: boolean,
  others: readonly UserObserved[] = [],
  roles: Readonly<Record<string, readonly Permission[]>> = {},
): AuthObserved => ({
  isOn,
  names: [...OWN, ...others].map(({ name }) => name),
  users: [...OWN, ...others],
  roles: Object.entries(roles).map(([name, permissions]) => ({ name, permissions })),
  withOtherPair: [],
})
export const NOBODY = { ...seen(false), names: [], users: [] }
export const withApp = (
  isOn: boolean,
  more: Partial<UserObserved> = {},
  permissions = [onApp],
): AuthObserved =>
  seen(isOn, [{ name: 'app', roles: ['etcd-deploy:app'], ...more }], { 'etcd-deploy:app': permissions })

export const withoutMembersUser = (all: AuthObserved): AuthObserved => ({
  ...all,
  names: all.names.filter((name) => name !== 'etcd'),
  users: all.users.filter(({ name }) => name !== 'etcd'),
})

export const observedWithUsers = (users: AuthObserved, change: Change = () => ({})): Observed =>
  changed({ 0: change }, { users })

export const withCertificates = (more: Partial<Desired['certificates']>) => ({
  certificates: { ...w.desired.certificates, ...more },
})
export const NAMELESS = withCertificates({
  clients: [{ name: 'app', folder: '/run/app', usesPassword: true }],
})
