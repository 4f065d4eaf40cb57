/*
 * etcd's JSON gateway connects to its member with the member's own certificate, whose common name (CN) may be
 * an etcd user (`gatewayUser`). A request that omits the Accept header runs as that user
 * (server/auth/store.go, AuthInfoFromTLS). Any client that the gateway admits can therefore impersonate the
 * user: a client whose certificate has no CN, and every client of a listener without TLS.
 */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { ROOT, showName } from '../../cluster/auth/users.js'
import type { RunSettings } from '../../cluster/request.js'
import { when } from '../findings.js'
import { aboutInput, type Finding } from '../plan.js'
import { type ClusterAuth, deployUserNames } from './client-auth.js'

const adviceOnImpersonation = (
  { users = [], etcdUser }: RunSettings,
  { currentAuth }: ClusterAuth,
  exposedUsers: readonly string[],
): string => {
  const names = exposedUsers.map(showName).join(', ')
  if (exposedUsers.includes(ROOT))
    return 'first give the members another CN with certificate-subject, and this action etcd-user and etcd-password'
  const steps = [
    ...when(
      etcdUser === undefined,
      currentAuth.isOn
        ? 'deploy only a further user with root: true and login: password, then make it etcd-user and etcd-password'
        : 'set etcd-user to root, and etcd-password to the password that you want root to have',
    ),
    ...when(exposedUsers.includes(etcdUser ?? ''), 'set etcd-user to a different user'),
    ...when(
      users.some(({ name }) => exposedUsers.includes(name)),
      `take ${names} out of users`,
    ),
    ...when(
      exposedUsers.some((name) => currentAuth.names.includes(name)),
      `delete ${names} with etcdctl user delete`,
    ),
  ]
  return steps.join('; then ')
}

/**
 * Checks whether clients can impersonate the user in the members' certificates. A run is refused if it would
 * expose that user to the network, or issue a certificate that can impersonate it. The run gets a warning if
 * the user is already exposed, or would be exposed only on loopback.
 */
export const checkGatewayImpersonation = (
  desired: RunSettings,
  auth: ClusterAuth,
): { readonly findings: readonly Finding[]; readonly warnings: readonly string[] } => {
  const { authConfigs, currentAuth, willAuthBeOn, changes } = auth
  const { users = [], certificates } = desired
  const isUser = (name: string): boolean =>
    deployUserNames(desired, authConfigs).includes(name) ||
    users.some((user) => user.name === name) ||
    currentAuth.users.some((user) => user.name === name && user.roles.length > 0)
  const exposedConfigs = authConfigs.filter(({ gatewayUser }) => willAuthBeOn && isUser(gatewayUser))
  const plainAddresses = exposedConfigs.flatMap((authConfig) => authConfig.plainAddresses)
  // Root users are exempt: they gain nothing by impersonation, and the advised fix needs one as `etcd-user`.
  const nonRootPasswordUsers = users
    .filter(({ usesPassword, isRoot }) => usesPassword && !isRoot)
    .map(({ name }) => name)
  const hasRoot = (name: string): boolean =>
    users.find((user) => user.name === name)?.isRoot ??
    currentAuth.users.some((user) => user.name === name && user.roles.includes(ROOT))
  const certsWithoutCn = (certificates.clients ?? []).filter(
    ({ name, usesPassword }) => usesPassword && !hasRoot(name),
  )
  const hasClientsWithoutCn = nonRootPasswordUsers.length > 0 || certsWithoutCn.length > 0
  const isPlainOnNetwork = !plainAddresses.every(isLoopbackAddress)
  const clientClauses = [
    ...when(hasClientsWithoutCn, 'has a certificate without a name (CN), as clients with a password do'),
    ...when(
      plainAddresses.length > 0,
      `reaches a listener without TLS${isPlainOnNetwork ? '' : ' on loopback'}`,
    ),
  ]
  if (exposedConfigs.length === 0 || clientClauses.length === 0) return { findings: [], warnings: [] }
  const exposedUsers = [...new Set(exposedConfigs.map(({ gatewayUser }) => gatewayUser))]
  const problem = `whoever ${clientClauses.join(', or ')}, can act as the members' user ${exposedUsers.map(showName).join(', ')} without any password, because etcd's JSON gateway lends it that name`
  const next = adviceOnImpersonation(desired, auth, exposedUsers)
  if (currentAuth.isOn && certsWithoutCn.length > 0) {
    const names = certsWithoutCn.map(({ name }) => name).join(', ')
    const finding = {
      kind: 'members-name-lent' as const,
      about: aboutInput('client-certificates'),
      problem: `the certificate for ${names} would have no common name (CN), so etcd's JSON gateway would let it act as the members' user ${exposedUsers.map(showName).join(', ')} without a password`,
      next: `remove ${names} from client-certificates until you have done this: ${next}`,
    }
    return { findings: [finding], warnings: [] }
  }
  const isNewlyExposed = currentAuth.isOn
    ? changes.some(
        ({ user, account }) =>
          nonRootPasswordUsers.includes(user) && (account === 'add-with-password' || account === 'replace'),
      )
    : hasClientsWithoutCn || isPlainOnNetwork
  return {
    findings: when(isNewlyExposed, {
      kind: 'members-name-lent',
      about: aboutInput(currentAuth.isOn ? 'users' : 'authentication'),
      problem: `after this run, ${problem}`,
      next,
    }),
    warnings: when(!isNewlyExposed, `${problem}; ${next}`),
  }
}
