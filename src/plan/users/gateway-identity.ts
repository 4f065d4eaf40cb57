/*
 * etcd's JSON gateway connects to its member with the member's own certificate. etcd ignores the name in that
 * only if the request has an Accept header (server/auth/store.go, AuthInfoFromTLS). So whoever the gateway
 * lets in can act under that name: a certificate without a CN, and everybody at a listener without TLS.
 */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { ROOT, showName } from '../../cluster/auth/users.js'
import type { Desired } from '../../cluster/desired.js'
import { when } from '../findings.js'
import { aboutInput, type Finding } from '../plan.js'
import { type ClusterAuth, ownNames } from './client-auth.js'

const remedyForLentNames = (
  { users = [], etcdUser }: Desired,
  { seen }: ClusterAuth,
  lent: readonly string[],
): string => {
  const names = lent.map(showName).join(', ')
  if (lent.includes(ROOT))
    return 'first give the members another CN with certificate-subject, and this action etcd-user and etcd-password'
  const steps = [
    ...when(
      etcdUser === undefined,
      seen.isOn
        ? 'deploy only a further user with root: true and login: password, then make it etcd-user and etcd-password'
        : 'set etcd-user to root, and etcd-password to the password that you want root to have',
    ),
    ...when(lent.includes(etcdUser ?? ''), 'set etcd-user to a different user'),
    ...when(
      users.some(({ name }) => lent.includes(name)),
      `take ${names} out of users`,
    ),
    ...when(
      lent.some((name) => seen.names.includes(name)),
      `delete ${names} with etcdctl user delete`,
    ),
  ]
  return steps.join('; then ')
}

/**
 * Checks a cluster in which the members' name is a user that others can borrow. A run that would expose that
 * name to the network, or issue a certificate that can use it, gets a finding. A run that finds the name
 * already exposed, or exposes it only on loopback, gets a warning.
 */
export const judgeLentNames = (
  desired: Desired,
  auth: ClusterAuth,
): { readonly findings: readonly Finding[]; readonly warnings: readonly string[] } => {
  const { authConfigs, seen, endsOn, changes } = auth
  const { users = [], certificates } = desired
  const isUser = (name: string): boolean =>
    ownNames(desired, authConfigs).includes(name) ||
    users.some((user) => user.name === name) ||
    seen.users.some((user) => user.name === name && user.roles.length > 0)
  const lending = authConfigs.filter(({ servedName }) => endsOn && isUser(servedName))
  const plainAt = lending.flatMap((authConfig) => authConfig.plainAt)
  // A user with the role root gains nothing, and is the way to `etcd-user` while authentication is on.
  const limited = users.filter(({ usesPassword, isRoot }) => usesPassword && !isRoot).map(({ name }) => name)
  const hasRoot = (name: string): boolean =>
    users.find((user) => user.name === name)?.isRoot ??
    seen.users.some((user) => user.name === name && user.roles.includes(ROOT))
  const issued = (certificates.clients ?? []).filter(
    ({ name, usesPassword }) => usesPassword && !hasRoot(name),
  )
  const hasNameless = limited.length > 0 || issued.length > 0
  const isPlainOnNetwork = !plainAt.every(isLoopbackAddress)
  const who = [
    ...when(hasNameless, 'has a certificate without a name (CN), as clients with a password do'),
    ...when(plainAt.length > 0, `reaches a listener without TLS${isPlainOnNetwork ? '' : ' on loopback'}`),
  ]
  if (lending.length === 0 || who.length === 0) return { findings: [], warnings: [] }
  const lent = [...new Set(lending.map(({ servedName }) => servedName))]
  const problem = `whoever ${who.join(', or ')}, can act as the members' user ${lent.map(showName).join(', ')} without any password, because etcd's JSON gateway lends it that name`
  const next = remedyForLentNames(desired, auth, lent)
  if (seen.isOn && issued.length > 0) {
    const names = issued.map(({ name }) => name).join(', ')
    const finding = {
      kind: 'members-name-lent' as const,
      about: aboutInput('client-certificates'),
      problem: `the certificate for ${names} would have no common name (CN), so etcd's JSON gateway would let it act as the members' user ${lent.map(showName).join(', ')} without a password`,
      next: `remove ${names} from client-certificates until you have done this: ${next}`,
    }
    return { findings: [finding], warnings: [] }
  }
  const opens = seen.isOn
    ? changes.some(
        ({ user, account }) =>
          limited.includes(user) && (account === 'add-with-password' || account === 'replace'),
      )
    : hasNameless || isPlainOnNetwork
  return {
    findings: when(opens, {
      kind: 'members-name-lent',
      about: aboutInput(seen.isOn ? 'users' : 'authentication'),
      problem: `after this run, ${problem}`,
      next,
    }),
    warnings: when(!opens, `${problem}; ${next}`),
  }
}
