/** Reads the users of a running cluster, for a deploy that has `users` or `authentication`. */
import { commonNameOf } from '../cluster/access.js'
import { authenticationRefusal } from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { managesUsers, roleOfUser, ROOT, type UserSeen, type UsersSeen } from '../cluster/users.js'
import { minorOf } from '../cluster/version.js'
import { etcdctlError, parseAuthenticationStatus } from '../etcd/replies.js'
import { atCurrentAddress } from '../etcd/settings.js'
import { parseAuthStatus, parsePermissions, parseRoleNames, parseUserNames } from '../etcd/users.js'
import { errorClause } from '../failure.js'
import { toolkitOf } from '../host/as-member.js'
import type { Site } from '../host/site.js'
import { type Call, runEtcdctlCalls } from '../host/users.js'
import type { CommandResult } from '../ssh/port.js'
import { memberSites } from './gateway.js'

type AskCalls = (calls: readonly Call[]) => Promise<readonly CommandResult[]>

/**
 * Returns `observed` with the cluster's users, or with the reason why they cannot be read. `passwords` are
 * compared by logging in, which works only while authentication is on. Asks nothing if the inputs leave users
 * alone and no new member may need one, or no cluster answers. Changes nothing.
 */
export const withUsersSeen = async (
  desired: Desired,
  { sites, observed }: { readonly sites: readonly Site[]; readonly observed: Observed },
  passwords: ReadonlyMap<string, string>,
): Promise<Observed> => {
  const { cluster, hosts, silent = [] } = observed
  if (!(managesUsers(desired) || mayJoinUnderNewName(desired, observed)) || cluster === undefined)
    return observed
  const isLearner = (name: string): boolean =>
    cluster.members.some((row) => row.name === name && row.isLearner)
  const [serving] = memberSites({ members: [...desired.members, ...(desired.leaving ?? [])] }, sites).flatMap(
    ({ member, site }) => {
      const host = hosts.find((candidate) => candidate.member === member.name)
      const serves =
        host?.process && !isLearner(member.name) && !silent.some((one) => one.member === member.name)
      return serves && host.service.activeState === 'active'
        ? { member: atCurrentAddress(member, host), site }
        : []
    },
  )
  if (!serving) return { ...observed, usersUnread: silent[0]?.reason ?? 'no member answers' }
  const { member, site } = serving
  const ask: AskCalls = (calls) =>
    runEtcdctlCalls(site, { label: 'read the users', endpoint: member.clientUrl }, calls)
  const isOn34 = cluster.statuses?.some(({ version }) => minorOf(version) === '3.4') === true
  try {
    const seen = await queryUsers(ask, { names: namesOfInterest(desired, observed), isOn34 })
    const asked = (desired.users ?? []).filter(({ name }) => seen.isOn && name !== desired.etcdUser)
    const compared = new Map(
      asked.flatMap(({ name }) => (passwords.has(name) ? [[name, passwords.get(name)!]] : [])),
    )
    const users = await comparePasswords(ask, seen.users, compared)
    return { ...observed, users: { ...seen, users, withOtherPair: membersWithOtherPair(sites) } }
  } catch (error) {
    return { ...observed, usersUnread: errorClause(error) }
  }
}

/** Checks whether a blank host joins another tool's members, and only its certificate would log it in. */
const mayJoinUnderNewName = ({ operation, etcdUser, members }: Desired, { hosts }: Observed): boolean =>
  operation === 'deploy' &&
  hosts.some(({ adopted }) => adopted?.layout.adopted?.clientPair !== undefined) &&
  etcdUser === undefined &&
  hosts.some(
    (host) => !host.hasMemberData && !host.adopted && members.some(({ name }) => name === host.member),
  )

/** Returns the declared users, and all that the action may log in as, now or after the run. */
const namesOfInterest = (
  { users = [], etcdUser, certificates }: Desired,
  { hosts }: Observed,
): readonly string[] => {
  const names = [
    ...users.map(({ name }) => name),
    ROOT,
    etcdUser ?? '',
    ...certificates.subject.flatMap(([type, value]) => (type === 'CN' ? value : [])),
    ...hosts.flatMap(({ files }) =>
      [files.serverCertificate, files.peerCertificate].map((file) => commonNameOf(file?.text ?? '')),
    ),
  ]
  return [...new Set(names)].filter((name) => name !== '').sort()
}

/** Finds members of other tools whose host asks with a pair that is neither the server's nor the peer's. */
const membersWithOtherPair = (sites: readonly Site[]): readonly string[] =>
  sites.flatMap((site) => {
    const { files, clientPair } = site.layout.adopted ?? {}
    const own = files && clientPair && files[`${clientPair}Certificate`].path
    return own !== undefined && own !== toolkitOf(site)?.tls?.certificate ? site.member : []
  })

/** Returns the output of a call. Throws Error with etcdctl's words if it failed or did not run. */
const outputOfCall = (result: CommandResult | undefined): string => {
  if (result?.code === 0) return result.stdout
  throw new Error(result ? etcdctlError(result) : 'etcdctl did not run')
}

/** etcd 3.4 has no `auth status`, but rejects a made-up login only if authentication is on. */
const AS_STRANGER: Call = {
  words: ['member', 'list'],
  login: { user: 'etcd-deploy-nobody', password: () => 'nothing' },
  harmless: 'authentication failed',
}

/** Reads whether authentication is on, all names, and the roles and permissions of the users in `names`. */
const queryUsers = async (
  ask: AskCalls,
  { names, isOn34 }: { readonly names: readonly string[]; readonly isOn34: boolean },
): Promise<Omit<UsersSeen, 'withOtherPair'>> => {
  const [status, userList, roleList, ...gotten] = await ask([
    isOn34 ? AS_STRANGER : { words: ['auth', 'status'] },
    { words: ['user', 'list'] },
    { words: ['role', 'list'] },
    ...names.map((name) => ({ words: ['user', 'get', '--', name], harmless: 'user name not found' })),
  ])
  const isOn =
    (isOn34 && status && parseAuthenticationStatus(status)) || parseAuthStatus(outputOfCall(status))
  const all = parseUserNames(outputOfCall(userList))
  const users = names.flatMap((name, at) =>
    all.includes(name) ? { name, roles: parseRoleNames(outputOfCall(gotten[at])) } : [],
  )
  const wanted = new Set([...users.flatMap(({ roles }) => roles), ...names.map(roleOfUser)])
  const roleNames = parseRoleNames(outputOfCall(roleList)).filter((role) => role !== ROOT && wanted.has(role))
  const answers = await ask(roleNames.map((role) => ({ words: ['role', 'get', '--', role] })))
  const roles = roleNames.map((name, at) => ({
    name,
    permissions: parsePermissions(outputOfCall(answers[at])),
  }))
  return { isOn, names: all, users, roles }
}

/** Logs in as each user that is in `passwords`, and notes how its password compares. */
const comparePasswords = async (
  ask: AskCalls,
  users: readonly UserSeen[],
  passwords: ReadonlyMap<string, string>,
): Promise<readonly UserSeen[]> => {
  const names = users.map(({ name }) => name).filter((name) => passwords.has(name))
  const answers = await ask(
    names.map((name) => ({
      // Every user may ask for itself.
      words: ['user', 'get', '--', name],
      login: { user: name, password: () => passwords.get(name)! },
      harmless: 'authentication failed',
    })),
  )
  return users.map((user) => {
    if (!names.includes(user.name)) return user
    const answer = answers[names.indexOf(user.name)]
    const refusal = answer && answer.code !== 0 ? authenticationRefusal(answer.stderr) : undefined
    if (refusal?.cause === 'password')
      return { ...user, password: refusal.said.endsWith('was given') ? 'none' : 'different' }
    outputOfCall(answer)
    return { ...user, password: 'same' }
  })
}
