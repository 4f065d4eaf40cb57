/** Reads the users of a running cluster, and whether authentication is enabled. */
import {
  managesUsers,
  roleOfUser,
  ROOT,
  type UserObserved,
  type AuthObserved,
} from '../cluster/auth/users.js'
import { policyAfter } from '../cluster/layout-policy.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import type { RunSettings } from '../cluster/request.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import { minorOf } from '../cluster/version.js'
import type { EtcdctlResult } from '../etcd/api/etcdctl.js'
import { etcdctlError, parseAuthenticationStatus } from '../etcd/api/replies.js'
import { MEMBERS_RPC } from '../etcd/api/rpc.js'
import { AUTH, parseAuthStatus, parsePermissions, parseRoleNames, parseUserNames } from '../etcd/api/users.js'
import { commonNameOf } from '../etcd/common-name.js'
import { commonNameIn } from '../etcd/settings/peer-names.js'
import { atCurrentAddress } from '../etcd/settings/settings.js'
import { errorClause } from '../failure.js'
import type { Site } from '../host/site.js'
import type { ServingMember } from './cluster.js'
import { membersWithOtherPair } from './discovered.js'
import { memberSites } from './gateway.js'
import type { ObservedMember } from './links.js'
import type { MemberMetrics } from './metrics-client.js'
import { type CallOptions, type CallRunner, callRunnerOn, type UserCall } from './user-calls.js'

export const READ_USERS = 'read the users'

interface InitialFacts {
  readonly hosts: readonly ObservedMember[]
  readonly serving: readonly ServingMember[]
  readonly metrics: readonly (MemberMetrics | undefined)[]
  readonly cluster: Observed['cluster']
  readonly clusterVersion: string | undefined
}

/** Checks whether any member may run 3.4, even one that is down or lost: it would apply the log later. */
const mayHave34 = (hosts: Observed['hosts'], cluster: Observed['cluster'], clusterVersion = ''): boolean =>
  [
    clusterVersion,
    ...hosts.map(({ binaries }) => binaries.etcd?.version ?? ''),
    ...(cluster?.statuses ?? []).map(({ version }) => version),
  ].some((version) => minorOf(version) === '3.4')

/**
 * Reads the users for a deploy that does not manage them (no `users` or `authentication`), because some
 * checks depend on them. Skips the query if the metrics show that the cluster never had users. Without
 * metrics, queries only if the run may issue a certificate with a new common name. Never rejects.
 */
export const observeUnmanagedUsers = async (
  desired: RunSettings,
  { hosts: members, serving, metrics, cluster, clusterVersion }: InitialFacts,
): Promise<Pick<Observed, 'users' | 'usersUnread'>> => {
  const hosts = members.map(({ host }) => host)
  if (desired.operation !== 'deploy' || managesUsers(desired) || !hosts.some(({ process }) => process))
    return {}
  const hasUsersReports = metrics.flatMap((one) => one?.hasUsers ?? [])
  if (!(hasUsersReports.length > 0 ? hasUsersReports.includes(true) : mayIssueNewName(desired, hosts)))
    return {}
  const voter = serving.find(({ status }) => !status.isLearner)
  if (!voter) return { usersUnread: 'no member answers' }
  try {
    const { roleNames, ...accounts } = await queryUsers(callRunnerOn(voter.observed, READ_USERS), {
      names: relevantUserNames(desired, hosts),
      isOn34: mayHave34(hosts, cluster, clusterVersion),
    })
    const withOtherPair = membersWithOtherPair(members.map(({ site }) => site))
    return { users: { ...accounts, roles: [], withOtherPair } }
  } catch (error) {
    return { usersUnread: errorClause(error) }
  }
}

/** Checks whether a run may issue a certificate whose common name (CN) is not known to work. */
const mayIssueNewName = (desired: RunSettings, hosts: Observed['hosts']): boolean => {
  const { clients = [], subject } = desired.certificates
  const getsNewName = (host: HostObserved): boolean =>
    policyAfter(desired, host).setsCertificate &&
    (!host.hasMemberData || commonNameOf(host.files.serverCertificate?.text ?? '') !== commonNameIn(subject))
  return clients.length > 0 || hosts.some(getsNewName)
}

/**
 * Returns `observed` with the cluster's users, or with the reason why they cannot be read. `passwords` are
 * compared by logging in, which works only while authentication is enabled. Skips the query if the inputs do
 * not manage users, or if no cluster answers. Changes nothing.
 */
export const withObservedUsers = async (
  desired: RunSettings,
  { sites, observed }: { readonly sites: readonly Site[]; readonly observed: Observed },
  passwords: ReadonlyMap<string, string>,
  optionsFor?: (site: Site) => CallOptions,
): Promise<Observed> => {
  const { cluster, hosts, silentMembers = [] } = observed
  if (!managesUsers(desired) || cluster === undefined) return observed
  const isLearner = (name: string): boolean =>
    cluster.members.some((row) => row.name === name && row.isLearner)
  const [serving] = memberSites({ members: [...desired.members, ...(desired.leaving ?? [])] }, sites).flatMap(
    ({ member, site }) => {
      const host = hosts.find((candidate) => candidate.member === member.name)
      const serves =
        host?.process && !isLearner(member.name) && !silentMembers.some((one) => one.member === member.name)
      return serves && host.service.activeState === 'active'
        ? { member: atCurrentAddress(member, host), site }
        : []
    },
  )
  if (!serving) return { ...observed, usersUnread: silentMembers[0]?.reason ?? 'no member answers' }
  const run = callRunnerOn(serving, READ_USERS, optionsFor?.(serving.site))
  const isOn34 = mayHave34(hosts, cluster, observed.clusterVersion)
  try {
    const names = relevantUserNames(desired, hosts)
    const { roleNames, ...accounts } = await queryUsers(run, { names, isOn34 })
    const relevantRoles = new Set([...accounts.users.flatMap(({ roles }) => roles), ...names.map(roleOfUser)])
    const roles = await queryRoles(
      run,
      roleNames.filter((role) => role !== ROOT && relevantRoles.has(role)),
    )
    const declared = (desired.users ?? []).filter(({ name }) => accounts.isOn && name !== desired.etcdUser)
    const passwordsToTest = new Map(
      declared.flatMap(({ name }) => (passwords.has(name) ? [[name, passwords.get(name)!]] : [])),
    )
    const users = await comparePasswords(run, accounts.users, passwordsToTest)
    return { ...observed, users: { ...accounts, users, roles, withOtherPair: membersWithOtherPair(sites) } }
  } catch (error) {
    return { ...observed, usersUnread: errorClause(error) }
  }
}

/** Returns the declared users and clients, and every name that etcd-deploy may log in as, now or later. */
const relevantUserNames = (
  { users = [], etcdUser, certificates }: RunSettings,
  hosts: Observed['hosts'],
): readonly string[] => {
  const names = [
    ...users.map(({ name }) => name),
    ...(certificates.clients ?? []).flatMap(({ name, usesPassword }) => (usesPassword ? name : [])),
    ROOT,
    etcdUser ?? '',
    commonNameIn(certificates.subject),
    ...hosts.flatMap(({ files }) =>
      [files.serverCertificate, files.peerCertificate].map((file) => commonNameOf(file?.text ?? '')),
    ),
  ]
  return [...new Set(names)].filter((name) => name !== '').sort()
}

const stdoutOrThrow = (result: EtcdctlResult | undefined): string => {
  if (result?.code === 0) return result.stdout
  throw new Error(result ? etcdctlError(result) : 'etcdctl did not run')
}

/** etcd 3.4 has no `auth status`, but rejects a made-up login only if authentication is on. */
const INVALID_LOGIN: UserCall = {
  args: ['member', 'list'],
  rpc: MEMBERS_RPC,
  login: { user: 'etcd-deploy-nobody', password: () => 'nothing' },
  toleratedError: 'authentication failed',
}

/** Reads whether authentication is enabled, on any release. Throws Error if the answer is unclear. */
export const queryAuthEnabled = async (run: CallRunner): Promise<boolean> => {
  const [login] = await run([INVALID_LOGIN])
  return (login && parseAuthenticationStatus(login)) ?? parseAuthStatus(stdoutOrThrow(login))
}

type Accounts = Pick<AuthObserved, 'names' | 'users'>

const accountCalls = (names: readonly string[]): readonly UserCall[] => [
  AUTH.listUsers(),
  ...names.map((name) => ({ ...AUTH.getUser(name), toleratedError: 'user name not found' })),
]

const parseAccountResults = (
  names: readonly string[],
  [list, ...userResults]: readonly EtcdctlResult[],
): Accounts => {
  const all = parseUserNames(stdoutOrThrow(list))
  const users = names.flatMap((name, index) =>
    all.includes(name) ? { name, roles: parseRoleNames(stdoutOrThrow(userResults[index])) } : [],
  )
  return { names: all, users }
}

/** Reads the names of all users, and the roles of those in `names`. Throws Error without the role root. */
export const queryAccounts = async (run: CallRunner, names: readonly string[]): Promise<Accounts> =>
  parseAccountResults(names, await run(accountCalls(names)))

/** Like `queryAccounts`, with the authentication status and the names of all roles in the same round trip. */
const queryUsers = async (
  run: CallRunner,
  { names, isOn34 }: { readonly names: readonly string[]; readonly isOn34: boolean },
): Promise<Accounts & { readonly isOn: boolean; readonly roleNames: readonly string[] }> => {
  const [status, roleList, ...accounts] = await run([
    isOn34 ? INVALID_LOGIN : AUTH.status(),
    AUTH.listRoles(),
    ...accountCalls(names),
  ])
  const isOn =
    (isOn34 && status && parseAuthenticationStatus(status)) || parseAuthStatus(stdoutOrThrow(status))
  return { isOn, roleNames: parseRoleNames(stdoutOrThrow(roleList)), ...parseAccountResults(names, accounts) }
}

const queryRoles = async (run: CallRunner, names: readonly string[]): Promise<AuthObserved['roles']> => {
  const answers = await run(names.map((role) => AUTH.getRole(role)))
  return names.map((name, index) => ({ name, permissions: parsePermissions(stdoutOrThrow(answers[index])) }))
}

const comparePasswords = async (
  run: CallRunner,
  users: readonly UserObserved[],
  passwords: ReadonlyMap<string, string>,
): Promise<readonly UserObserved[]> => {
  const names = users.map(({ name }) => name).filter((name) => passwords.has(name))
  const answers = await run(
    names.map((name) => ({
      // Every user may read its own account.
      ...AUTH.getUser(name),
      login: { user: name, password: () => passwords.get(name)! },
      toleratedError: 'authentication failed',
    })),
  )
  return users.map((user) => {
    if (!names.includes(user.name)) return user
    const answer = answers[names.indexOf(user.name)]
    const refusal = answer && answer.code !== 0 ? authenticationRefusal(answer.stderr) : undefined
    if (refusal?.cause === 'password')
      return { ...user, password: refusal.message.endsWith('was given') ? 'none' : 'different' }
    stdoutOrThrow(answer)
    return { ...user, password: 'same' }
  })
}
