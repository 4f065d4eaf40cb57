/** Plans `users` and `authentication`. They come last, when every member has its final settings. */
import { hasClientsWithoutCn, managesUsers, ROOT, type AuthObserved } from '../../cluster/auth/users.js'
import type { Desired } from '../../cluster/desired.js'
import { listSample, NO_KEYS, prefixRange, sampleWithKey } from '../../cluster/keys/keys.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { authenticationRefusal } from '../../cluster/status/answers.js'
import type { Target } from '../../cluster/target.js'
import { isDowngrade, lowestVersion } from '../../cluster/version.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import { count } from '../../text.js'
import { containerFindings } from '../adopted/unmanaged.js'
import { blocked } from '../blocked.js'
import { authenticationFindings } from '../checks/authentication.js'
import { when, withSubject } from '../findings.js'
import { onlyFinishesEarlierWork, planKind } from '../plan-kind.js'
import {
  ABOUT_CLUSTER,
  aboutInput,
  aboutMembers,
  type Finding,
  type BlockedPlan,
  type Plan,
  type ReadyPlan,
  type StepPlan,
} from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import type { UsersWork } from '../stages/users.js'
import { predictObservedAfter } from '../steps/forecast.js'
import { checkClientAccess } from './client-access.js'
import {
  type ClientAuthConfig,
  authConfigsOf,
  lockOutFindings,
  neededUsers,
  deployUserNames,
} from './client-auth.js'
import { jwtEffects, openWatchWarnings } from './connected-clients.js'
import { userChange } from './difference.js'

/**
 * Plans to disable authentication if an earlier run enabled it and did not verify the logins, regardless of
 * the inputs. Returns undefined if no run did that, or if the members must be started first.
 */
export const planAuthenticationRollback = (observed: Observed): Plan | undefined => {
  const { hosts, cluster, silentMembers = [] } = observed
  const unverified = hosts.flatMap(({ member, unverifiedAuthClusterId, dataIdentity }) => {
    if (unverifiedAuthClusterId === undefined) return []
    const isOutdated = unverifiedAuthClusterId !== (cluster ?? dataIdentity)?.clusterId
    const what = isOutdated ? 'it was set for another cluster' : 'an earlier run enabled it'
    return { member, isOutdated, reason: `${what}, and ended before it had verified the logins` }
  })
  const isAnswering =
    cluster !== undefined || silentMembers.some(({ reason }) => authenticationRefusal(reason))
  if (unverified.length === 0 || !isAnswering) return undefined
  return {
    kind: 'ready',
    stages: [{ kind: 'revert-authentication', items: unverified }],
    summary: 'disable authentication, which an earlier run enabled but did not verify',
    clusterId: cluster?.clusterId,
    units: [],
  }
}

/** A new cluster has no users. */
const NO_USERS: AuthObserved = { isOn: false, names: [], users: [], roles: [], withOtherPair: [] }

/**
 * Users and logins are checked whenever authentication is enabled, whichever inputs are set. If its state is
 * unknown, they are checked only for a request for a certificate without a CN, because issuing one cannot be
 * rolled back.
 */
const needsUserChecks = (desired: Desired, { cluster, users, usersUnread }: Observed): boolean =>
  managesUsers(desired) ||
  users?.isOn === true ||
  (hasClientsWithoutCn(desired) && (cluster === undefined || usersUnread !== undefined))

/**
 * Adds user changes to the last step of a run; each step is planned from a new observation. A bootstrap, or a
 * step that changes no member, includes the changes directly. For any other step, the state after it is
 * predicted. If users need work then, the step is marked as not final, so that another step follows.
 */
export const withUsersLast = <S extends { readonly plan: Plan; readonly target: Target }>(
  step: S,
  observed: Observed,
): S => {
  const { plan, target } = step
  if (!needsUserChecks(target, observed) || plan.kind === 'blocked' || !target.isFinal) return step
  const isBootstrap = planKind(plan) === 'bootstrap'
  if (isBootstrap || onlyFinishesEarlierWork(plan.stages)) {
    const isNew = isBootstrap && observed.cluster === undefined
    const work = planUsers(target, isNew ? { ...observed, users: NO_USERS } : observed)
    // Only a `BlockedPlan` has the field `kind`.
    return { ...step, plan: 'kind' in work ? work : withUsersWork(plan, work, observed) }
  }
  const { cluster } = observed
  const predictedWork =
    cluster && planUsers(target, predictObservedAfter({ ...observed, cluster }, { ...plan, target }))
  const needsNoFurtherStep = predictedWork && !('kind' in predictedWork) && predictedWork.stages.length === 0
  return needsNoFurtherStep
    ? { ...step, plan: withUsersWork(plan, predictedWork, observed) }
    : { ...step, target: { ...target, isFinal: false } }
}

type UsersPlan = Required<Pick<StepPlan, 'stages' | 'summary' | 'notes' | 'warnings' | 'clientEffects'>>

const withUsersWork = (plan: ReadyPlan, work: UsersPlan, { cluster }: Observed): ReadyPlan => {
  const mergeList = (list: 'notes' | 'warnings' | 'clientEffects') =>
    work[list].length > 0 && { [list]: [...(plan[list] ?? []), ...work[list]] }
  const withRemarks = {
    ...plan,
    ...mergeList('notes'),
    ...mergeList('warnings'),
    ...mergeList('clientEffects'),
  }
  if (work.stages.length === 0) return withRemarks
  const isNew = ({ kind }: UsersPlan['stages'][number]): boolean =>
    !plan.stages.some((own) => own.kind === kind)
  return {
    ...withRemarks,
    stages: [...plan.stages, ...work.stages.filter(isNew)],
    ...(plan.stages.length === 0
      ? { summary: `change ${clusterNamed(cluster?.clusterId)}: ${work.summary}`, shortSummary: work.summary }
      : { laterSummaries: [...(plan.laterSummaries ?? []), work.summary] }),
  }
}

/** In earlier releases, the members' data can diverge once authentication is on (etcd issue 14571). */
const FIRST_SAFE_RELEASE = '3.5.6'

/** Plans or refuses the changes to users. The members must already match `desired`. */
const planUsers = (desired: Desired, observed: Observed): UsersPlan | BlockedPlan => {
  const currentAuth = observed.users
  if (currentAuth === undefined) return refusalOfUnreadUsers(observed)
  const authConfigs = authConfigsOf(desired, observed)
  const willAuthBeOn = desired.authentication ?? currentAuth.isOn
  const work = computeUsersWork(desired, observed, { currentAuth, authConfigs })
  const { changes, authSwitches } = work
  // Between the stages of an upgrade, some members run an older release than the requested one.
  const versions = observed.cluster?.statuses?.map((status) => status.version) ?? []
  const version = lowestVersion([desired.release.version, ...versions])
  const hasWork = changes.length + authSwitches.length > 0
  const auth = { authConfigs, currentAuth, willAuthBeOn, changes }
  const access = checkClientAccess(desired, auth)
  const findings = [
    ...(hasWork ? containerFindings(observed) : []),
    ...when(hasWork && (willAuthBeOn || changes.length > 0) && isDowngrade([FIRST_SAFE_RELEASE], version), {
      kind: 'release-before-users',
      about: aboutInput('version'),
      problem: `the members of etcd ${version} can end up with different data once authentication is on`,
      next: `set version to ${BEST_PATCH['3.5']} or later${desired.stopAfter === undefined ? '' : ', without stop-after'}; the same run then sets up the users`,
    }),
    ...missingBinaryFindings(observed, work),
    ...lockOutFindings(desired, auth),
    ...access.findings,
  ]
  if (findings.length > 0) {
    const summary = managesUsers(desired)
      ? 'users and authentication cannot be set as the inputs say'
      : "the requested certificates conflict with the cluster's authentication"
    return blocked(summary, { findings })
  }
  // The members already match `desired`, so only these stages are relevant.
  const stages = planStages({ ...NO_WORK, desired, observed, usersWork: work, skipsVerify: false }).filter(
    ({ kind }) => ['verify', 'users', 'authentication', 'logins'].includes(kind),
  )
  const remarks = remarksOnUsers(desired, { currentAuth, authConfigs })
  return {
    stages: hasWork || work.logins.length > 0 ? stages : [],
    summary: summariseUsersWork(work),
    ...remarks,
    warnings: [
      ...access.warnings,
      ...remarks.warnings,
      ...(observed.cluster ? openWatchWarnings(desired, auth) : []),
    ],
    clientEffects: [...remarks.clientEffects, ...jwtEffects(auth)],
  }
}

/** Reports a host that cannot run the rollback timer, or cannot test the logins on its member. */
const missingBinaryFindings = (
  { hosts }: Observed,
  { authSwitches = [], logins = [] }: UsersWork,
): readonly Finding[] =>
  hosts.flatMap((host) => {
    const { member, capabilities, binaries } = host
    const lacksEtcdctl = !binaries.etcdctl && !policyOn(host).installsEtcdctl
    const hasTimer = authSwitches.some((item) => item.member === member && item.isOn)
    return withSubject(aboutMembers(member), [
      ...when(hasTimer && capabilities?.lacks.includes('systemd-run'), {
        kind: 'program-missing',
        problem: 'it has no systemd-run, which is needed to roll back if enabling authentication fails',
        next: 'install the package systemd there',
      }),
      ...when(lacksEtcdctl && logins.some((item) => item.member === member), {
        kind: 'program-missing',
        problem: 'it has no etcdctl, which is needed to test the logins on its member',
        next: 'copy the etcdctl of another member beside its etcd',
      }),
    ])
  })

const refusalOfUnreadUsers = (observed: Observed): BlockedPlan => {
  const denied = authenticationFindings(observed, 'read and change users')
  const unread = {
    kind: 'users-unread' as const,
    about: ABOUT_CLUSTER,
    problem: `its users cannot be read: ${observed.usersUnread ?? 'no member answers'}`,
    next: 'check it with the health operation, then run again',
  }
  return blocked('users and authentication cannot be compared with the inputs', {
    findings: denied.length > 0 ? denied : [unread],
  })
}

interface CurrentUsers {
  readonly currentAuth: AuthObserved
  readonly authConfigs: readonly ClientAuthConfig[]
}

/** All changes go through the first member, whose host also runs the rollback timer. */
const computeUsersWork = (
  desired: Desired,
  { hosts }: Observed,
  { currentAuth, authConfigs }: CurrentUsers,
): Required<Omit<UsersWork, 'unverified'>> => {
  const { users = [], authentication: willAuthBeOn = currentAuth.isOn, etcdUser, members } = desired
  const member = members[0]!.name
  const enablesAuth = willAuthBeOn && !currentAuth.isOn
  const changes = [...(enablesAuth ? neededUsers(desired, authConfigs) : []), ...users].flatMap((user) => {
    const change = userChange(user, { currentAuth, enablesAuth, etcdUser })
    return change ? { member, ...change } : []
  })
  const hasUnverifiedLogins =
    managesUsers(desired) && hosts.some(({ hasUnverifiedUsers }) => hasUnverifiedUsers)
  const who = [...users.map(({ name }) => name), 'this action'].join(', ')
  const reason = `${who}: each has its declared permissions, and no more`
  return {
    changes,
    authSwitches: when(willAuthBeOn !== currentAuth.isOn, {
      member,
      isOn: willAuthBeOn,
      reason: willAuthBeOn
        ? `a timer on ${member} disables it again, unless all logins work`
        : 'users and roles stay, and apply again when it is enabled',
    }),
    logins:
      willAuthBeOn && (enablesAuth || changes.length > 0 || hasUnverifiedLogins)
        ? members.map(({ name }) => ({ member: name, reason }))
        : [],
  }
}

const summariseUsersWork = ({ changes = [], authSwitches = [] }: UsersWork): string => {
  const added = changes.filter(({ account }) => account?.startsWith('add')).length
  const parts = [
    ...when(added > 0, `add ${count(added, 'user')}`),
    ...when(changes.length > added, `change ${count(changes.length - added, 'user')}`),
    ...authSwitches.map(({ isOn }) => `${isOn ? 'enable' : 'disable'} authentication`),
  ]
  return parts.join(', ') || 'test the logins, which an earlier run did not verify'
}

const remarksOnUsers = (
  desired: Desired,
  { currentAuth, authConfigs }: CurrentUsers,
): Pick<UsersPlan, 'notes' | 'warnings' | 'clientEffects'> => {
  const { users = [], authentication: willAuthBeOn = currentAuth.isOn } = desired
  const enablesAuth = willAuthBeOn && !currentAuth.isOn
  const knownUsers = [ROOT, ...deployUserNames(desired, authConfigs), ...users.map(({ name }) => name)]
  const otherUsers = currentAuth.names.filter((name) => !knownUsers.includes(name))
  const withPassword = users.filter(({ usesPassword }) => usesPassword).map(({ name }) => name)
  const uncompared = withPassword.filter((name) => currentAuth.names.includes(name))
  // User names are listed like keys: as bytes, escaped, and only the first few.
  const namesAsBytes = otherUsers.map((name) => prefixRange(name).from)
  const otherUsersText = listSample(namesAsBytes.reduce(sampleWithKey, NO_KEYS))
  return {
    notes: [
      ...when(
        managesUsers(desired) && otherUsers.length > 0,
        `users that are not in the input users are left as they are: ${otherUsersText}`,
      ),
      ...when(
        !willAuthBeOn && !currentAuth.isOn && users.length > 0,
        'authentication is off, so users restrict nobody until authentication is set to true',
      ),
      ...when(
        !willAuthBeOn && !currentAuth.isOn && uncompared.length > 0,
        `etcd compares no password while authentication is off; those of ${uncompared.join(', ')} are set again when it is enabled`,
      ),
    ],
    warnings: [
      ...when(
        enablesAuth,
        'authentication locks out every client that has no user, or does not log in yet; this action can test only the users that are declared',
      ),
      ...when(
        enablesAuth && authConfigs.some(({ acceptsCnLogin }) => acceptsCnLogin),
        'the JSON gateway, which Patroni and APISIX use, will reject every client whose certificate has a name (CN); first give those a user with login: password, and a certificate from client-certificates; some clients fail if they send a password before authentication is enabled, so try one instance first',
      ),
      // etcd takes a certificate without a CN for an unknown user, and its Go client logs in again only if it
      // is told that it has no user (client/v3/retry_interceptor.go, shouldRefreshToken; seen with 3.6.15).
      ...when(
        enablesAuth && withPassword.length > 0 && authConfigs.some(({ acceptsCnLogin }) => acceptsCnLogin),
        'a gRPC client with a password that is running when authentication is enabled is denied everything until it restarts, because the members take its certificate for the login; give such a client login: certificate, and its new certificate, first',
      ),
      ...when(
        enablesAuth && withPassword.length > 0,
        'Patroni from before April 2026 (4.1.1) does not log in for every call, so etcd from 3.5.28 and 3.6.9 on locks it out; if it is a client, update it first',
      ),
      ...when(
        currentAuth.isOn && !willAuthBeOn,
        'without authentication, every client that can connect can read and write all keys',
      ),
    ],
    clientEffects: when(
      enablesAuth,
      'once authentication is enabled, only users are served; a client with a password must log in, and a call that is under way may fail once',
    ),
  }
}

/**
 * Returns an observation as it would have been without `user-passwords`; undefined if that makes no
 * difference. It is used to match a plan that was approved in a job without the passwords.
 */
export const observedWithoutPasswordChecks = (observed: Observed): Observed | undefined => {
  const currentAuth = observed.users
  if (!currentAuth?.users.some(({ password }) => password !== undefined)) return undefined
  const users = currentAuth.users.map(({ password, ...user }) => user)
  return { ...observed, users: { ...currentAuth, users } }
}
