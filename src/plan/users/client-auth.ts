/** Determines the user that etcd-deploy logs in as, and what would lock out that user or a declared one. */
import { ROOT, type AuthObserved, showName } from '../../cluster/auth/users.js'
import { type Desired, desiredFor, type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import { commonNameOf } from '../../etcd/common-name.js'
import { isOnValue } from '../../etcd/flags/catalogue.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { socketsOf } from '../../etcd/settings/in-force.js'
import { commonNameIn } from '../../etcd/settings/peer-names.js'
import { runningSettings, serviceSettings, unitSettings } from '../../etcd/settings/settings.js'
import { when } from '../findings.js'
import { aboutInput, aboutMembers, type Finding } from '../plan.js'
import type { UserChange } from '../stages/users.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import type { WantedUser } from './difference.js'

/** How one member identifies its clients. */
export interface ClientAuthConfig {
  readonly member: string
  /** The member is queried over TLS, and is known to take a certificate's common name (CN) as the user. */
  readonly acceptsCnLogin: boolean
  /** The user that etcdctl on the member's host logs in as without a password. Empty if none or unknown. */
  readonly etcdctlUser: string
  /** The CN that the JSON gateway presents to the member. Empty if the gateway is off or CNs are ignored. */
  readonly gatewayUser: string
  /** The addresses at which the member serves clients without TLS. */
  readonly plainAddresses: readonly string[]
  /** The user names come from a certificate that this run has yet to issue. */
  readonly isNew: boolean
  /** The member issues JWT tokens to clients with a password. */
  readonly usesJwt?: boolean
}

const hasCertificateLogin = (flags: readonly EtcdFlag[]): boolean =>
  isOnValue(lastFlag(flags, 'client-cert-auth') || 'false')

const servesGateway = (flags: readonly EtcdFlag[]): boolean =>
  isOnValue(lastFlag(flags, 'enable-grpc-gateway') || 'true')

/**
 * Returns the authentication settings of a running member whose server certificate has the CN `name`. If its
 * `flags` are unknown, the gateway and certificate logins are assumed to be enabled.
 */
export const authConfigOfRunningMember = (
  member: string,
  name: string,
  flags?: readonly EtcdFlag[],
): ClientAuthConfig => {
  const acceptsCnLogin = flags === undefined || hasCertificateLogin(flags)
  const gatewayUser = acceptsCnLogin && servesGateway(flags ?? []) ? name : ''
  return { member, acceptsCnLogin, etcdctlUser: '', gatewayUser, plainAddresses: [], isNew: false }
}

/** A process that is predicted for a later step has no environment, so its unit's variables are used. */
const effectiveFlags = (host: HostObserved): readonly EtcdFlag[] =>
  host.environment?.process
    ? (serviceSettings(host)?.knownFlags ?? [])
    : [unitSettings(host), runningSettings(host)].flatMap((settings) => settings?.knownFlags ?? [])

/** Returns each member's client authentication settings. `observed` may be predicted for a later step. */
export const authConfigsOf = (desired: Desired, observed: Observed): readonly ClientAuthConfig[] =>
  desired.members.map((member) => {
    const host = hostOf(observed, member)
    const [{ files }, { setsAllFlags }] = [host, policyOn(host)]
    const isForeign = !setsAllFlags || host.container !== undefined
    const flags = isForeign ? effectiveFlags(host) : memberFlags(desiredFor(desired, member), member)
    const checksCommonNames = setsAllFlags || hasCertificateLogin(flags)
    const acceptsCnLogin = member.clientUrl.startsWith('https:') && checksCommonNames
    const clientCertificate = files[`${installationOn(host).clientPair}Certificate`]
    // Only a certificate that this run has yet to issue has the field `names`. It also has `subject` if it is
    // an adopted member's first, which gets the requested subject. A renewed one keeps its old subject.
    const isNew =
      !isForeign && (clientCertificate === undefined || 'names' in clientCertificate || !host.hasMemberData)
    const usesUnknownCertificate = observed.users?.withOtherPair.includes(member.name)
    const isUserKnown = acceptsCnLogin && (isNew || !usesUnknownCertificate)
    const cnOf = (certificate: typeof clientCertificate): string =>
      isNew || (certificate && 'subject' in certificate)
        ? commonNameIn(desired.certificates.subject)
        : commonNameOf(certificate?.text ?? '')
    return {
      member: member.name,
      acceptsCnLogin,
      etcdctlUser: isUserKnown ? cnOf(clientCertificate) : '',
      gatewayUser: checksCommonNames && servesGateway(flags) ? cnOf(files.serverCertificate) : '',
      plainAddresses: socketsOf(flags, 'listen-client-urls').flatMap(({ isPlain, address }) =>
        when(isPlain, address),
      ),
      isNew,
      usesJwt: /^jwt\b/.test(lastFlag(effectiveFlags(host), 'auth-token') ?? ''),
    }
  })

/** Returns the etcd users that etcd-deploy logs in as. */
export const deployUserNames = (
  { etcdUser }: RunSettings,
  authConfigs: readonly ClientAuthConfig[],
): readonly string[] =>
  etcdUser === undefined
    ? [...new Set(authConfigs.map(({ etcdctlUser }) => etcdctlUser).filter(Boolean))]
    : [etcdUser]

/** Returns the users that are needed to enable authentication, besides the declared ones. */
export const neededUsers = (
  desired: Desired,
  authConfigs: readonly ClientAuthConfig[],
): readonly WantedUser[] => {
  const { users = [], etcdUser } = desired
  const deployUsers = deployUserNames(desired, authConfigs)
  return [...new Set([ROOT, ...deployUsers])]
    .filter((name) => !users.some((user) => user.name === name))
    .map((name) => ({
      name,
      usesPassword: name === etcdUser,
      isRoot: true,
      grants: [],
      neededAs: !deployUsers.includes(name)
        ? 'etcd requires it'
        : `this action logs in as it, with ${name === etcdUser ? 'etcd-password' : "the members' certificates"}`,
    }))
}

export interface ClusterAuth {
  readonly authConfigs: readonly ClientAuthConfig[]
  readonly currentAuth: AuthObserved
  /** Authentication is on at the end of the run. */
  readonly willAuthBeOn: boolean
  readonly changes: readonly UserChange[]
}

/** Reports whatever would lock out the action, or a declared user. */
export const lockOutFindings = (desired: Desired, auth: ClusterAuth): readonly Finding[] => {
  const { authConfigs, currentAuth, willAuthBeOn, changes } = auth
  const { users = [], etcdUser } = desired
  const deployUsers = deployUserNames(desired, authConfigs)
  const membersWith = (test: (authConfig: ClientAuthConfig) => boolean) =>
    authConfigs.filter(test).map(({ member }) => member)
  const withoutEtcdctlUser = membersWith(({ etcdctlUser }) => etcdctlUser === '')
  const withoutCertificateLogin = membersWith(({ acceptsCnLogin }) => !acceptsCnLogin)
  const byCertificate = users.filter(({ usesPassword }) => !usesPassword).map(({ name }) => name)
  return [
    ...when(willAuthBeOn && !currentAuth.isOn && etcdUser === undefined && withoutEtcdctlUser.length > 0, {
      kind: 'no-login-of-action',
      about: aboutMembers(...withoutEtcdctlUser),
      problem: 'would not identify this action by a certificate, so authentication would lock it out',
      next: 'set etcd-user to root, and etcd-password to the password that you want root to have',
    }),
    ...when(willAuthBeOn && byCertificate.length > 0 && withoutCertificateLogin.length > 0, {
      kind: 'certificates-name-nobody',
      about: aboutMembers(...withoutCertificateLogin),
      problem: `serves plain HTTP, or runs without --client-cert-auth, so no certificate can log in ${byCertificate.join(', ')}`,
      next: 'give each of them login: password in users, and a line in user-passwords; or, once the members serve only TLS, add --client-cert-auth=true to etcd-args',
      advisedFlags: ['client-cert-auth'],
    }),
    ...users.flatMap(({ name, isRoot }) =>
      when(deployUsers.includes(name) && !isRoot, {
        kind: 'user-is-the-action',
        about: aboutInput('users'),
        problem: `takes the role root from ${name}, the name (CN) in the members' certificates, as which this action logs in`,
        next: 'give it root: true, or give the client another name',
      }),
    ),
    ...changes.flatMap(({ user, account }) =>
      when(currentAuth.isOn && account === 'replace' && [ROOT, ...deployUsers].includes(user), {
        kind: 'user-takes-no-password',
        about: aboutInput('users'),
        problem: `asks for a password for ${user}, which was added without one, and cannot be added again while authentication is on`,
        next: 'declare a user of another name with root: true and login: password',
      }),
    ),
    ...(currentAuth.isOn && etcdUser === undefined ? newNameFindings(authConfigs, currentAuth) : []),
  ]
}

/** Reports a new CN in the members' certificates that lacks the role root. Users are set up later. */
const newNameFindings = (
  authConfigs: readonly ClientAuthConfig[],
  { users }: AuthObserved,
): readonly Finding[] =>
  authConfigs.flatMap(({ member, etcdctlUser, isNew }) =>
    when(isNew && !users.some(({ name, roles }) => name === etcdctlUser && roles.includes(ROOT)), {
      kind: 'new-name-without-root',
      about: aboutMembers(member),
      ...(etcdctlUser === ''
        ? {
            problem: 'would get a certificate without a common name (CN), so this action would be locked out',
            next: 'keep the CN in certificate-subject, or set etcd-user and etcd-password',
          }
        : {
            problem: `would get a certificate for ${showName(etcdctlUser)}, which is not an etcd user with the role root, so this action would be locked out`,
            next: `first deploy with the earlier certificate-subject, and with ${showName(etcdctlUser)}: { root: true } in users`,
          }),
    }),
  )
