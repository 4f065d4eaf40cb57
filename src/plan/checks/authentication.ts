/** Findings and warnings for members whose authentication rejects this action. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import {
  authenticationAdvice,
  authenticationRefusal,
  CANNOT_BE_CHECKED,
  isLockedOut,
} from '../../cluster/status/answers.js'
import { hasClientCertAuth } from '../../etcd/settings/tls.js'
import { blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { installationOn } from '../state/installation.js'

/**
 * Reports members whose authentication rejects the action. Hashes, snapshots and leadership transfers need
 * the role root (server/etcdserver/api/v3rpc/maintenance.go authMaintenanceServer). `purpose` names the work
 * in the message: "take a snapshot".
 */
export const authenticationFindings = (
  { deniedAccess = [], silentMembers = [] }: Pick<Observed, 'deniedAccess' | 'silentMembers'>,
  purpose = 'restart members one at a time',
): readonly Finding[] => {
  const refusingNames = deniedAccess.flatMap(({ members }) => members)
  const silentRefusals = silentMembers.flatMap(({ member, reason }) =>
    when(!refusingNames.includes(member), { members: [member], user: '', reason }),
  )
  return [...deniedAccess, ...silentRefusals].flatMap(({ members, user, reason }): readonly Finding[] => {
    const refusal = authenticationRefusal(reason)
    if (refusal === undefined) return []
    const who = user === '' || refusal.cause === 'no-name' ? 'this action' : `the user ${user}`
    return [
      {
        kind: 'authentication',
        about: aboutMembers(...members),
        problem: `etcd's authentication is enabled and rejects ${who}: ${refusal.message}; it needs the role root to ${purpose}`,
        next: authenticationAdvice(refusal, user),
      },
    ]
  })
}

/**
 * Checks whether a member gives no status only because it refuses the action, and so is not down. Some
 * releases deny even their status to a user without the role root.
 */
export const deniesAccess = (
  { silentMembers = [] }: Pick<Observed, 'silentMembers'>,
  name: string,
): boolean =>
  silentMembers.some(({ member, reason }) => member === name && authenticationRefusal(reason) !== undefined)

/**
 * Refuses the last step of a run if the members reject every request of the action. The final health check
 * would fail, and any other refusal would be based on members that only seem down. A step that `renews`
 * certificates is allowed if etcd only lacks a user of the present name, because the new name may be a user.
 */
export const refusalOfLockedOut = (observed: Observed, renews: boolean): Plan | undefined => {
  const causes = [...(observed.deniedAccess ?? []), ...(observed.silentMembers ?? [])]
    .filter(({ reason }) => isLockedOut(reason))
    .map(({ reason }) => authenticationRefusal(reason)?.cause)
  return causes.every((cause) => renews && cause === 'no-user')
    ? undefined
    : blocked(CANNOT_BE_CHECKED, {
        findings: authenticationFindings(observed, 'check and change the cluster'),
      })
}

/** Warns of the effects on clients if `etcd-args` adds `--client-cert-auth` to adopted members. */
export const certificateNameWarnings = ({ etcd }: Desired, { hosts }: Observed): readonly string[] =>
  hasClientCertAuth(etcd.args) && hosts.some((host) => !installationOn(host).acceptsCertificateLogin)
    ? [
        'with --client-cert-auth and authentication, the JSON gateway, which Patroni and APISIX use, rejects every client whose certificate has a name (CN); first give those a certificate from client-certificates with login=password',
        "with --client-cert-auth and authentication, a gRPC client with a password may be denied until it restarts, and the members' name (CN) must not be an etcd user, because the JSON gateway lends it to certificates without one (docs/authentication.md)",
      ]
    : []
