/** Checks what clients can do with their certificates under authentication, for plans and for `health`. */
import { ROOT } from '../../cluster/auth/users.js'
import type { RunSettings } from '../../cluster/request.js'
import { when } from '../findings.js'
import type { Finding } from '../plan.js'
import { type ClusterAuth, deployUserNames } from './client-auth.js'
import { checkGatewayImpersonation } from './gateway-identity.js'

/** Reports clients that would get more access than their user has, and certificates that have no user. */
export const checkClientAccess = (
  desired: RunSettings,
  auth: ClusterAuth,
): { readonly findings: readonly Finding[]; readonly warnings: readonly string[] } => {
  const { findings, warnings } = checkGatewayImpersonation(desired, auth)
  return { findings, warnings: [...warnings, ...missingUserWarnings(desired, auth)] }
}

const missingUserWarnings = (
  desired: RunSettings,
  { authConfigs, currentAuth, willAuthBeOn }: ClusterAuth,
): readonly string[] => {
  const { users = [], certificates } = desired
  const knownUsers = [
    ROOT,
    ...deployUserNames(desired, authConfigs),
    ...users.map(({ name }) => name),
    ...currentAuth.names,
  ]
  const missing = (certificates.clients ?? []).filter(
    ({ name }) => willAuthBeOn && !knownUsers.includes(name),
  )
  const acceptsCnLogin = authConfigs.some((authConfig) => authConfig.acceptsCnLogin)
  const byCertificate = missing.filter(({ usesPassword }) => acceptsCnLogin && !usesPassword)
  const byPassword = missing.filter((client) => !byCertificate.includes(client))
  const problem = (clients: typeof missing): string =>
    `client-certificates has ${clients.map(({ name }) => name).join(', ')}, but etcd has no such user`
  return [
    ...when(
      byCertificate.length > 0,
      `${problem(byCertificate)}, so the certificate gives access to no keys; add the user to users`,
    ),
    ...when(
      byPassword.length > 0,
      `${problem(byPassword)}; add the user to users with login: password, unless the client logs in under another name`,
    ),
  ]
}
