/**
 * Tests each user's login and permissions on a member. etcd checks the permissions for both branches of a
 * transaction before it runs one (server/etcdserver/apply_auth.go, checkTxnAuth). A deletion in the branch
 * that is never taken therefore verifies the write permission, and changes nothing.
 */
import { type Credential, type DeclaredUser, grantsAccess } from '../cluster/auth/users.js'
import { type Bytes, prefixRange, showPrefix } from '../cluster/keys/keys.js'
import { portOf } from '../cluster/member.js'
import { memoize } from '../cluster/memoize.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import { etcdctlError, toAnswer } from '../etcd/api/replies.js'
import { AUTH, parseAuthStatus } from '../etcd/api/users.js'
import { errorClause } from '../failure.js'
import { forwardedAgent, type ForwardedTls } from '../ssh/forward.js'
import { gatewayPost, type MemberSite } from './gateway.js'
import { type CallOptions, callRunnerOn, type UserCall } from './user-calls.js'

/** A request that a user sends, and whether etcd must allow it. */
export interface AccessCheck {
  /** What the request does, for messages, such as "read /app/". */
  readonly action: string
  readonly isAllowed: boolean
  /** The keys to read, and those whose deletion is only checked. If absent, the request lists the users. */
  readonly keys?: { readonly reads: readonly Bytes[]; readonly deletes: readonly Bytes[] }
}

/** The suffix of the test keys. No client has such a key, so no client's value is read. */
const TEST_KEY_SUFFIX = 'etcd-deploy-trial'

const testKey = (prefix: string): Bytes => prefixRange(`${prefix}${TEST_KEY_SUFFIX}`).from

/**
 * Returns the requests that test a user's permissions: one that must be allowed, and a read and a write that
 * must be denied. If possible, the denied requests use the key prefixes of the declared users in `all`.
 */
export const accessChecksFor = (user: DeclaredUser, all: readonly DeclaredUser[]): readonly AccessCheck[] => {
  if (user.isRoot) return [{ action: 'use the permissions of the role root', isAllowed: true }]
  const prefixesFor = (permission: 'read' | 'write'): readonly string[] =>
    user.grants.filter((grant) => grantsAccess(grant, permission)).map(({ prefix }) => prefix)
  const candidates = [...[user, ...all].flatMap(({ grants }) => grants.map(({ prefix }) => prefix)), '/', '~']
  const deniedChecks = (permission: 'read' | 'write'): readonly AccessCheck[] => {
    const allowed = prefixesFor(permission)
    const prefix = candidates.find(
      (candidate) => !allowed.some((granted) => `${candidate}${TEST_KEY_SUFFIX}`.startsWith(granted)),
    )
    if (prefix === undefined) return []
    const testKeys = [testKey(prefix)]
    const keys = permission === 'read' ? { reads: testKeys, deletes: [] } : { reads: [], deletes: testKeys }
    return [{ action: `${permission} ${showPrefix(`${prefix}${TEST_KEY_SUFFIX}`)}`, isAllowed: false, keys }]
  }
  const keys = { reads: prefixesFor('read').map(testKey), deletes: prefixesFor('write').map(testKey) }
  return [
    { action: 'use its keys', isAllowed: true, keys },
    ...deniedChecks('read'),
    ...deniedChecks('write'),
  ]
}

/** Describes an unexpected result of a check, as a clause. `error` is undefined if the request succeeded. */
const accessProblem = ({ action, isAllowed }: AccessCheck, error: string | undefined): string | undefined => {
  if (error === undefined) return isAllowed ? undefined : `can ${action}, which should be denied`
  if (isAllowed) return `cannot ${action}: ${error}`
  return authenticationRefusal(error)?.cause === 'no-role' ? undefined : `cannot try to ${action}: ${error}`
}

export interface LoginResults {
  /** One clause for each failure. */
  readonly problems: readonly string[]
  /** Why the JSON gateway could not be tested. Absent if it was tested, or if no user has a password. */
  readonly gatewaySkipReason?: string
  /** The JSON gateway served a request without any login, using the member's own identity. */
  readonly servesWithoutLogin?: true
}

/**
 * Tests etcd-deploy's own login on a member, and then each user's login over gRPC. Users with a password are
 * also tested at the JSON gateway. Never rejects.
 */
export const testLogins = async (
  target: MemberSite,
  credentials: readonly Credential[],
  tlsOf: TlsOfPair,
  progress: Progress = {},
): Promise<LoginResults> => {
  const all = credentials.map(({ user }) => user)
  const users = credentials.map((credential) => ({
    ...credential,
    checks: accessChecksFor(credential.user, all),
  }))
  const problems = await testOverGrpc(target, users, tlsOf, progress).catch((error: unknown) => [
    errorClause(error),
  ])
  if (problems.length > 0) return { problems }
  const results = await testOverGateway(target, users, tlsOf, progress)
  progress.activity?.clear(target.member.name)
  return results
}

type Progress = Pick<CallOptions, 'activity' | 'debug'>

type TlsOfPair = (pair: Credential['pair']) => ForwardedTls

/**
 * Returns each user's TLS settings, which trust these CAs. All members share them, because parsing the PEM
 * texts takes longer than the tests.
 */
export const tlsOfPairs = (caPems: readonly string[]): TlsOfPair => {
  const ca = [...new Set(caPems.map((pem) => pem.trim()))].join('\n')
  return memoize((pair) => ({ ca, ...(pair && { cert: pair.certificatePem, key: pair.privateKeyPem() }) }))
}

type UserChecks = Credential & { readonly checks: readonly AccessCheck[] }

const LABEL = 'test the logins'

/** Runs the checks as a gRPC client, and returns the first problem of each user. */
const testOverGrpc = async (
  target: MemberSite,
  users: readonly UserChecks[],
  tlsOf: TlsOfPair,
  { activity, debug }: Progress,
): Promise<readonly string[]> => {
  const calls = users.flatMap(({ user, password, pair, checks }) =>
    checks.map(({ keys }): UserCall => ({
      ...(keys ? AUTH.testPermissions(keys) : AUTH.listUsers()),
      ...(password ? { login: { user: user.name, password } } : { pair }),
      user: user.name,
      toleratedError: '',
    })),
  )
  const tlsFor = (call: UserCall) => {
    const { pair } = users.find(({ user }) => user.name === call.user)!
    return pair && tlsOf(pair)
  }
  const run = callRunnerOn(target, LABEL, { tlsFor, activity, debug })
  // These calls go through raft, so the member has applied the changes before any user is tested.
  const [userList, status] = await run([AUTH.listUsers(), AUTH.status()])
  if (!status)
    return [`this action cannot log in: ${userList ? etcdctlError(userList) : 'etcdctl did not run'}`]
  const authStatus = toAnswer(status, parseAuthStatus)
  if (!authStatus.ok || !authStatus.value)
    return [authStatus.ok ? 'authentication is off' : authStatus.reason]
  const results = [...(await run(calls))]
  return users.flatMap(({ user, password, checks }) => {
    const problems = checks.flatMap((check) => {
      const result = results.shift()
      const error =
        result === undefined ? 'etcdctl did not run' : result.code === 0 ? undefined : etcdctlError(result)
      return accessProblem(check, error) ?? []
    })
    return problems
      .slice(0, 1)
      .map((problem) => `${user.name}, with ${password ? 'its password' : 'a certificate'}, ${problem}`)
  })
}

const toGatewayRequest = ({ keys }: AccessCheck): readonly [string, object] => {
  if (!keys) return ['/v3/auth/user/list', {}]
  const range = (key: Bytes) => ({ key: Buffer.from(key, 'latin1').toString('base64') })
  const success = keys.reads.map((key) => ({ request_range: range(key) }))
  return [
    '/v3/kv/txn',
    { success, failure: keys.deletes.map((key) => ({ request_delete_range: range(key) })) },
  ]
}

/**
 * Runs the checks of users with a password through a forwarded connection. An error that does not come from
 * etcd's authentication only means that the gateway is disabled or unreachable, and so cannot be tested.
 */
const testOverGateway = async (
  { member, site }: MemberSite,
  users: readonly UserChecks[],
  tlsOf: TlsOfPair,
  { activity }: Progress,
): Promise<LoginResults> => {
  const problems: string[] = []
  let servesWithoutLogin = false
  for (const [done, { user, password, pair, checks }] of users.entries()) {
    if (!password) continue
    activity?.set(
      `${member.name}: ${LABEL} at the JSON gateway, ${done} of ${users.length} users`,
      member.name,
    )
    const { address, clientUrl } = member
    const agent = forwardedAgent(
      site,
      address,
      portOf(clientUrl),
      clientUrl.startsWith('https:') ? tlsOf(pair) : undefined,
    )
    const post = gatewayPost(agent, clientUrl, undefined, { user: user.name, password })
    try {
      for (const check of checks) {
        const error = await post(...toGatewayRequest(check)).then(() => undefined, errorClause)
        if (error !== undefined && !authenticationRefusal(error))
          return { problems, gatewaySkipReason: error }
        const problem = accessProblem(check, error)
        if (problem === undefined) continue
        problems.push(`${user.name}, at the JSON gateway, ${problem}`)
        break
      }
      // This request has no token and no Accept header (plan/users/gateway-identity.ts).
      if (!user.isRoot && !servesWithoutLogin)
        servesWithoutLogin = await gatewayPost(
          agent,
          clientUrl,
        )(...toGatewayRequest(checks[0]!)).then(
          () => true,
          () => false,
        )
    } finally {
      agent.destroy()
    }
  }
  return { problems, ...(servesWithoutLogin && { servesWithoutLogin }) }
}
