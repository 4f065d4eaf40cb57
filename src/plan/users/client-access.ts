/** What clients can do with their certificates under authentication. Plans and `health` share it. */
import { ROOT } from '../../cluster/auth/users.js'
import type { Desired } from '../../cluster/desired.js'
import { when } from '../findings.js'
import type { Finding } from '../plan.js'
import { judgeLentNames } from './lent-name.js'
import { type Entrance, ownNames } from './way-in.js'

/** Reports clients that would get more access than their user has, and certificates that have no user. */
export const checkClientAccess = (
  desired: Desired,
  entrance: Entrance,
): { readonly findings: readonly Finding[]; readonly warnings: readonly string[] } => {
  const { findings, warnings } = judgeLentNames(desired, entrance)
  return { findings, warnings: [...warnings, ...missingUserWarnings(desired, entrance)] }
}

const missingUserWarnings = (desired: Desired, { doors, seen, endsOn }: Entrance): readonly string[] => {
  const { users = [], certificates } = desired
  const known = [ROOT, ...ownNames(desired, doors), ...users.map(({ name }) => name), ...seen.names]
  const missing = (certificates.clients ?? []).filter(({ name }) => endsOn && !known.includes(name))
  const readsNames = doors.some((door) => door.readsNames)
  const byCertificate = missing.filter(({ usesPassword }) => readsNames && !usesPassword)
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
