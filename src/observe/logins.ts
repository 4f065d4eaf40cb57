/**
 * Tests each user's login and permissions on a member. etcd checks the permissions for both branches of a
 * transaction before it runs one (server/etcdserver/apply_auth.go, checkTxnAuth). A deletion in the branch
 * that is never taken therefore verifies the write permission, and changes nothing.
 */
import { type Credential, type DeclaredUser, grantsAccess } from '../cluster/auth/users.js'
import { type Bytes, prefixRange, showPrefix } from '../cluster/keys/keys.js'
import { portOf } from '../cluster/member.js'
import { authenticationRefusal } from '../cluster/status/answers.js'
import { etcdctlError, toAnswer } from '../etcd/api/replies.js'
import { permissionTestTransaction } from '../etcd/api/transactions.js'
import { parseAuthStatus } from '../etcd/api/users.js'
import { errorClause } from '../failure.js'
import { type Call, runEtcdctlCalls } from '../host/users.js'
import { forwardedAgent } from '../ssh/forward.js'
import { gatewayPost, type MemberSite } from './gateway.js'

/** One request of a user, and how etcd must answer it. */
export interface Trial {
  /** What it shows, as it follows "may" or "may not": "read /app/". */
  readonly what: string
  readonly isAllowed: boolean
  /** The keys that are read, and those whose deletion is only checked. Absent: it lists the users. */
  readonly keys?: { readonly reads: readonly Bytes[]; readonly deletes: readonly Bytes[] }
}

/** The end of the keys that are tried. No client has such a key, so no value of theirs is read. */
const TRIED = 'etcd-deploy-trial'

const keyBelow = (prefix: string): Bytes => prefixRange(`${prefix}${TRIED}`).from

/**
 * Returns the requests that test a user's permissions: one that must be allowed, and a read and a write that
 * must be denied. If possible, the denied requests use the key prefixes of the declared users in `all`.
 */
export const trialsOf = (user: DeclaredUser, all: readonly DeclaredUser[]): readonly Trial[] => {
  if (user.isRoot) return [{ what: 'use the permissions of the role root', isAllowed: true }]
  const prefixesFor = (right: 'read' | 'write'): readonly string[] =>
    user.grants.filter((grant) => grantsAccess(grant, right)).map(({ prefix }) => prefix)
  const elsewhere = [...[user, ...all].flatMap(({ grants }) => grants.map(({ prefix }) => prefix)), '/', '~']
  const denied = (right: 'read' | 'write'): readonly Trial[] => {
    const allowed = prefixesFor(right)
    const prefix = elsewhere.find((one) => !allowed.some((own) => `${one}${TRIED}`.startsWith(own)))
    if (prefix === undefined) return []
    const tried = [keyBelow(prefix)]
    const keys = right === 'read' ? { reads: tried, deletes: [] } : { reads: [], deletes: tried }
    return [{ what: `${right} ${showPrefix(`${prefix}${TRIED}`)}`, isAllowed: false, keys }]
  }
  const keys = { reads: prefixesFor('read').map(keyBelow), deletes: prefixesFor('write').map(keyBelow) }
  return [{ what: 'use its keys', isAllowed: true, keys }, ...denied('read'), ...denied('write')]
}

/** Returns what is wrong with the answer to a trial, as a clause. `error` is undefined after a success. */
const faultOfTrial = ({ what, isAllowed }: Trial, error: string | undefined): string | undefined => {
  if (error === undefined) return isAllowed ? undefined : `can ${what}, which should be denied`
  if (isAllowed) return `cannot ${what}: ${error}`
  return authenticationRefusal(error)?.cause === 'no-role' ? undefined : `cannot try to ${what}: ${error}`
}

export interface LoginsTried {
  /** What has failed, each a clause. */
  readonly problems: readonly string[]
  /** Why the JSON gateway could not be tried; absent if it was, or no user has a password. */
  readonly gatewayUntried?: string
  /** The JSON gateway has served a request without any login, under the member's own name. */
  readonly lendsName?: true
}

/**
 * Tries the action's own login on a member, and then each user's over gRPC. Users with a password also try
 * the JSON gateway, whose certificate must be from a CA in `caPem`. Never rejects.
 */
export const tryLogins = async (
  at: MemberSite,
  credentials: readonly Credential[],
  caPem: string,
): Promise<LoginsTried> => {
  const all = credentials.map(({ user }) => user)
  const trials = credentials.map((credential) => ({ ...credential, trials: trialsOf(credential.user, all) }))
  const problems = await tryOverGrpc(at, trials).catch((error: unknown) => [errorClause(error)])
  return problems.length > 0 ? { problems } : tryOverGateway(at, trials, caPem)
}

type WithTrials = Credential & { readonly trials: readonly Trial[] }

/** Runs the trials with the host's etcdctl, and returns the first problem of each user. */
const tryOverGrpc = async (
  { member, site }: MemberSite,
  users: readonly WithTrials[],
): Promise<readonly string[]> => {
  const calls = users.flatMap(({ user, password, pair, trials }) =>
    trials.map(({ keys }): Call => ({
      words: keys ? ['txn'] : ['user', 'list'],
      input: keys ? permissionTestTransaction(keys) : '',
      ...(password ? { login: { user: user.name, password } } : { pair }),
      harmless: '',
    })),
  )
  // These go through raft, so the member has applied the changes before any user tries.
  const own = [{ words: ['user', 'list'] }, { words: ['auth', 'status'] }]
  const where = { label: 'test the logins', endpoint: member.clientUrl }
  const [listed, status, ...rest] = await runEtcdctlCalls(site, where, [...own, ...calls])
  if (!status) return [`this action cannot log in: ${listed ? etcdctlError(listed) : 'etcdctl did not run'}`]
  const isOn = toAnswer(status, parseAuthStatus)
  if (!isOn.ok || !isOn.value) return [isOn.ok ? 'authentication is off' : isOn.reason]
  return users.flatMap(({ user, password, trials }) => {
    const faults = trials.flatMap((trial) => {
      const result = rest.shift()
      const error =
        result === undefined ? 'etcdctl did not run' : result.code === 0 ? undefined : etcdctlError(result)
      return faultOfTrial(trial, error) ?? []
    })
    return faults
      .slice(0, 1)
      .map((fault) => `${user.name}, with ${password ? 'its password' : 'a certificate'}, ${fault}`)
  })
}

const gatewayRequestOf = ({ keys }: Trial): readonly [string, object] => {
  if (!keys) return ['/v3/auth/user/list', {}]
  const range = (key: Bytes) => ({ key: Buffer.from(key, 'latin1').toString('base64') })
  const success = keys.reads.map((key) => ({ request_range: range(key) }))
  return [
    '/v3/kv/txn',
    { success, failure: keys.deletes.map((key) => ({ request_delete_range: range(key) })) },
  ]
}

/**
 * Runs the trials of users with a password through a forwarded connection. An error that does not come from
 * etcd's authentication only means that the gateway cannot be tried: it is off, or out of reach.
 */
const tryOverGateway = async (
  { member, site }: MemberSite,
  users: readonly WithTrials[],
  ca: string,
): Promise<LoginsTried> => {
  const problems: string[] = []
  let lendsName = false
  for (const { user, password, pair, trials } of users) {
    if (!password) continue
    const tls = { ca, ...(pair && { cert: pair.certificatePem, key: pair.privateKeyPem() }) }
    const { address, clientUrl } = member
    const agent = forwardedAgent(
      site,
      address,
      portOf(clientUrl),
      clientUrl.startsWith('https:') ? tls : undefined,
    )
    const post = gatewayPost(agent, clientUrl, undefined, { user: user.name, password })
    try {
      for (const trial of trials) {
        const error = await post(...gatewayRequestOf(trial)).then(() => undefined, errorClause)
        if (error !== undefined && !authenticationRefusal(error)) return { problems, gatewayUntried: error }
        const fault = faultOfTrial(trial, error)
        if (fault === undefined) continue
        problems.push(`${user.name}, at the JSON gateway, ${fault}`)
        break
      }
      // This has no token, and no Accept header (plan/users/gateway-identity.ts).
      if (!user.isRoot && !lendsName)
        lendsName = await gatewayPost(
          agent,
          clientUrl,
        )(...gatewayRequestOf(trials[0]!)).then(
          () => true,
          () => false,
        )
    } finally {
      agent.destroy()
    }
  }
  return { problems, ...(lendsName && { lendsName }) }
}
