/** The stages that set up users, enable or disable authentication, and verify the logins. */
import { type Credential, roleOfUser } from '../../cluster/auth/users.js'
import { etcdctlError, parseMemberList, toAnswer } from '../../etcd/api/replies.js'
import { AUTH, type AuthRequest } from '../../etcd/api/users.js'
import { errorClause, Failure, retryAfter, retryWithOtherInputs, listOfProblems } from '../../failure.js'
import { removeUsersMarker, writeUsersMarker } from '../../host/files.js'
import { describeHost } from '../../host/run-script.js'
import type { Site } from '../../host/site.js'
import { endAuthTimer, runEtcdctlCalls, enableAuthWithTimer } from '../../host/users.js'
import { ofMember } from '../../message.js'
import { testLogins, tlsOfPairs } from '../../observe/logins.js'
import { type CallOptions, callRunnerOn, type UserCall } from '../../observe/user-calls.js'
import { type Item, membersIn } from '../../plan/stage.js'
import type { AuthenticationSwitch, UnprovenSwitch, UserChange } from '../../plan/stages/users.js'
import { count } from '../../text.js'
import { formatDuration } from '../../time/format.js'
import { pollUntil } from '../../time/poll.js'
import {
  type HostContext,
  hostsOfItems,
  itemsWithHosts,
  type VerifyingContext,
  withState,
} from '../context.js'

/** The context of a deploy, with its users' credentials. */
export interface UsersContext extends VerifyingContext {
  /** One for each declared user; empty if the step has no work on users. */
  readonly credentials: readonly Credential[]
  readonly callOptions?: (site: Site) => CallOptions
}

/** Returns the calls that change a user. Each tolerates work that an interrupted run already did. */
export const callsForUserChange = (change: UserChange, password: string): readonly UserCall[] => {
  const { user, account, addsRole, grants, revokes, gains, loses } = change
  const role = roleOfUser(user)
  const unlessExisting = (request: AuthRequest): UserCall => ({
    ...request,
    toleratedError: 'already exists',
  })
  const ifGranted = (request: AuthRequest): UserCall => ({ ...request, toleratedError: 'not granted' })
  const accountCalls = {
    add: [unlessExisting(AUTH.addUserWithoutPassword(user))],
    'add-with-password': [unlessExisting(AUTH.addUser(user, password))],
    password: [AUTH.setPassword(user, password)],
    replace: [
      { ...AUTH.deleteUser(user), toleratedError: 'user name not found' },
      unlessExisting(AUTH.addUser(user, password)),
    ],
  }
  return [
    ...(addsRole ? [unlessExisting(AUTH.addRole(role))] : []),
    ...grants.map((grant) => AUTH.grantPermission(role, grant)),
    ...(account ? accountCalls[account] : []),
    ...gains.map((gained) => AUTH.grantRole(user, gained)),
    ...revokes.map((range) => ifGranted(AUTH.revokePermission(role, range))),
    ...loses.map((lost) => ifGranted(AUTH.revokeRole(user, lost))),
  ].map((call) => ({ ...call, user }))
}

const runUserCalls = async (
  { site, currentMember: member }: HostContext,
  label: string,
  calls: readonly UserCall[],
  options?: CallOptions,
): Promise<void> => {
  const results = await callRunnerOn({ member, site }, label, options)(calls)
  calls.forEach(({ args, toleratedError }, at) => {
    const result = results[at]
    if (result?.code === 0 || (toleratedError !== undefined && result?.stderr.includes(toleratedError)))
      return
    const why = `etcdctl ${args.slice(0, 2).join(' ')}: ${result ? etcdctlError(result) : 'it did not run'}`
    throw new Failure({ what: `cannot ${label}`, where: describeHost(site), why })
  })
}

/** Returns the host of a member with a session that keeps working after a cancel. */
const withCleanupSite = ({ cleanupSites }: UsersContext, host: HostContext): HostContext => ({
  ...host,
  site: cleanupSites.find(({ member }) => member === host.member.name) ?? host.site,
})

/**
 * Adds and changes users. While authentication is enabled, a marker file on the host ensures that the logins
 * are verified afterwards.
 */
export const changeUsers = async (items: readonly UserChange[], context: UsersContext): Promise<void> => {
  const [host] = hostsOfItems(context, items) as [HostContext]
  const passwordOf = ({ user: name, account = 'add' }: UserChange): string => {
    const declared = context.credentials.find(({ user }) => user.name === name)
    const password = (declared ?? host.site.login)?.password?.()
    if (account !== 'add' && !password) throw new Error(`there is no password for ${name}`)
    return password ?? ''
  }
  try {
    if (context.observed.users?.isOn && membersIn(context.plan.stages, 'logins').length > 0)
      await writeUsersMarker(host.site)
    await runUserCalls(
      host,
      'change the users',
      items.flatMap((item) => callsForUserChange(item, passwordOf(item))),
      context.callOptions?.(host.site),
    )
  } catch (error) {
    throw withState(error, 'some users may be changed already, and the next run continues from there')
  }
  const names = items.map(({ user }) => user).join(', ')
  context.say(`${count(items.length, 'user')} set up: ${names}`)
  await context.audit(host, `set up users of etcd: ${names}`)
}

/** The time that the verification of the logins gets for each user, in addition to `health-timeout`. */
const SECONDS_FOR_USER = 5

const timerSeconds = ({ desired, credentials }: UsersContext): number =>
  Math.ceil(desired.health.timeoutMs / 1000) + SECONDS_FOR_USER * credentials.length

/** Disables authentication, or enables it with a rollback timer, which `verifyLogins` stops. */
export const switchAuthentication = async (
  items: readonly AuthenticationSwitch[],
  context: UsersContext,
): Promise<void> => {
  const [{ item, host }] = itemsWithHosts(context, items) as [
    { item: AuthenticationSwitch; host: HostContext },
  ]
  if (!item.isOn) {
    await runUserCalls(host, 'disable authentication', [AUTH.disable()])
    context.say('authentication is off')
    return context.audit(host, 'switched authentication off')
  }
  const [endpoint, seconds] = [host.currentMember.clientUrl, timerSeconds(context)]
  const clusterId = context.observed.cluster?.clusterId ?? (await readClusterId(host))
  try {
    await enableAuthWithTimer(host.site, { endpoint, clusterId, seconds })
  } catch (error) {
    throw withState(error, await rollBackAndDescribe(context, host))
  }
  const time = formatDuration(seconds * 1000)
  context.say(`authentication is on; ${item.member} disables it in ${time} unless all logins work`)
}

const readClusterId = async ({ site, currentMember }: HostContext): Promise<string> => {
  const where = { label: 'read the ID of the cluster', endpoint: currentMember.clientUrl }
  const [result] = await runEtcdctlCalls(site, where, [{ args: ['member', 'list'] }])
  const answer = result && toAnswer(result, parseMemberList)
  if (answer?.ok) return answer.value.clusterId
  const state = 'authentication is still off'
  throw new Failure({ what: `cannot ${where.label}`, where: describeHost(site), why: answer?.reason, state })
}

/**
 * Disables authentication again after it was enabled with a timer on `host`. The timer's unit is tried first,
 * because it has credentials that this run may lack. If the timer is gone, or its member is down, any member
 * will do. Throws Failure.
 */
const rollBackAuthentication = async (context: UsersContext, host: HostContext): Promise<void> => {
  const { site } = withCleanupSite(context, host)
  if (await endAuthTimer(site, 'undo')) return
  await Promise.any(
    context.hosts.map((any) =>
      runUserCalls(withCleanupSite(context, any), 'disable authentication', [AUTH.disable()]),
    ),
  ).catch(({ errors }: AggregateError) => {
    const next =
      'bring the members back if they are down, and set etcd-user and etcd-password as the earlier run did'
    throw errors[0] instanceof Failure ? errors[0].withFacts({ next }) : (errors[0] as unknown)
  })
  await endAuthTimer(site, 'forget')
}

/**
 * Tries to disable the authentication that this run has enabled, and returns the state for the run's failure.
 */
const rollBackAndDescribe = (context: UsersContext, host: HostContext): Promise<string> =>
  rollBackAuthentication(context, host).then(
    () => 'authentication is off again, and the users stay',
    (error: unknown) =>
      `authentication may still be on (${errorClause(error)}), until the timer on ${host.member.name} or the next deploy disables it`,
  )

/** Disables authentication again where earlier runs enabled it without verifying the logins. */
export const rollBackUnverifiedAuthentication = async (
  items: readonly UnprovenSwitch[],
  context: UsersContext,
): Promise<void> => {
  for (const { item, host } of itemsWithHosts(context, items)) {
    // An outdated item belongs to another cluster than the host has now, so only its timer is removed.
    await (item.isOutdated ? endAuthTimer(host.site, 'forget') : rollBackAuthentication(context, host))
    if (!item.isOutdated)
      context.notice('authentication is off again: an earlier run did not verify the logins')
  }
}

const SERVES_WITHOUT_LOGIN =
  "its JSON gateway serves a client that has not logged in, because the name (CN) in the member's certificate is a user (docs/authentication.md)"

/** Tries all logins on these members. Throws Failure if one does not work as declared. */
const requireLogins = async (hosts: readonly HostContext[], context: UsersContext): Promise<void> => {
  const { credentials, desired, observed, signal } = context
  const tlsOf = tlsOfPairs([
    desired.certificates.caPem,
    ...observed.hosts.map(({ files }) => files.ca?.text ?? ''),
  ])
  const results = await Promise.all(
    hosts.map(async ({ currentMember: member, site }) => {
      let tries = 0
      // A second attempt covers a leader election.
      const result = await pollUntil(
        () => testLogins({ member, site }, credentials, tlsOf, context),
        ({ problems }) => problems.length === 0 || ++tries === 2,
        { timeoutMs: Infinity, everyMs: 1000, signal },
      )
      return { name: member.name, ...result }
    }),
  )
  signal.throwIfAborted()
  const bypassable = results.flatMap(({ name, servesWithoutLogin }) =>
    servesWithoutLogin ? { where: name, what: SERVES_WITHOUT_LOGIN } : [],
  )
  const failed = [
    ...results.flatMap(({ name, problems }) => problems.map((what) => ({ where: name, what }))),
    // A cluster that already allowed this bypass must still be able to change its passwords.
    ...(membersIn(context.plan.stages, 'authentication').length > 0 ? bypassable : []),
  ]
  if (failed.length > 0) {
    const step = retryAfter("look for the cause in these members' settings and journals")
    throw new Failure({
      what: 'not every login works as declared',
      ...step,
      ...listOfProblems(failed),
      kinds: ['login-failed'],
    })
  }
  const untried = results.filter(({ gatewaySkipReason }) => gatewaySkipReason !== undefined)
  if (untried.length > 0) {
    const names = untried.map(({ name }) => name).join(', ')
    context.warn(
      `passwords were not tested at the JSON gateway of ${names}, only over gRPC: ${untried[0]!.gatewaySkipReason}`,
    )
  }
  const who = [...credentials.map(({ user }) => user.name), 'this action'].join(', ')
  for (const { where, what } of bypassable) context.warn(ofMember(where, what))
  const but = bypassable.length > 0 ? '; but they can be bypassed at the JSON gateway' : ''
  context.say(`logins and permissions are as declared on ${count(hosts.length, 'member')}: ${who}${but}`)
}

/**
 * Verifies the logins and then, if this step has enabled authentication, confirms that change. A failure
 * undoes the change. Authentication that was enabled before stays enabled: disabling it would open the
 * cluster to everybody.
 */
export const verifyLogins = async (items: readonly Item[], context: UsersContext): Promise<void> => {
  const { plan, observed, hosts } = context
  const hostsIn = (names: readonly string[]) => hosts.filter(({ member }) => names.includes(member.name))
  const [timerHost] = hostsIn(membersIn(plan.stages, 'authentication'))
  try {
    await requireLogins(hostsOfItems(context, items), context)
  } catch (error) {
    const stays = 'the users are changed, authentication stays on, and the next deploy tests the logins again'
    throw withState(error, timerHost ? await rollBackAndDescribe(context, timerHost) : stays)
  }
  if (timerHost) await confirmAuthentication(context, timerHost)
  const marked = [
    ...observed.hosts.flatMap(({ member, hasUnverifiedUsers }) => (hasUnverifiedUsers ? member : [])),
    ...(timerHost ? [] : membersIn(plan.stages, 'users')),
  ]
  await Promise.all(hostsIn(marked).map(({ site }) => removeUsersMarker(site)))
}

/**
 * Ends the timer that would disable authentication, once the logins are verified. Throws Failure if the timer
 * has fired, or cannot be reached.
 */
const confirmAuthentication = async (context: UsersContext, host: HostContext): Promise<void> => {
  const isInTime = await endAuthTimer(withCleanupSite(context, host).site, 'confirm').catch(
    (error: unknown) => {
      throw withState(error, 'all logins work, but the timer may still disable authentication')
    },
  )
  if (isInTime) return context.audit(host, 'switched authentication on')
  throw new Failure({
    what: `the logins were not verified within ${formatDuration(timerSeconds(context) * 1000)}`,
    where: describeHost(host.site),
    state: await rollBackAndDescribe(context, host),
    ...retryWithOtherInputs('raise health-timeout'),
  })
}
