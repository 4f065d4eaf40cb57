/** What etcd answers to a health check, and how to interpret its errors. */
import { shell } from '../../advised-command.js'
import type { NextStep } from '../../failure.js'

/** The result of a query to etcd: its response, or the reason why there is none. */
export type Answer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly reason: string; readonly isEtcdctlMissing?: true }

/** A row of `endpoint health`. */
export interface HealthEntry {
  readonly endpoint: string
  readonly healthy: boolean
  /** Go duration text as etcdctl wrote it; empty if it gave none. */
  readonly took: string
  /** `took` in milliseconds; undefined if etcdctl gave none. */
  readonly tookMs: number | undefined
  /** Empty if healthy. */
  readonly error: string
  /**
   * The cause of `error`, from the client's log: "dial tcp 10.0.0.1:2379: connect: connection refused". Often
   * empty.
   */
  readonly cause: string
  /** The step before the read that failed, if known. Older releases of etcdctl do not always log it. */
  readonly failedAt?: 'connection' | 'login' | undefined
  /** True if only other hosts could query it, and the member's own host may be off. */
  readonly isHostUnreachable?: true
}

/** The error of etcd's client for any timeout. */
export const DEADLINE_EXCEEDED = 'context deadline exceeded'

/** The error of `endpoint health` if its read succeeded and its next request did not (ep_command.go). */
export const ALARM_LIST_ERROR = 'Unable to fetch the alarm list'

/** A row of `endpoint status`. IDs are unpadded lower-case hex, and 64-bit raft numbers are decimal text. */
export interface StatusEntry {
  readonly endpoint: string
  readonly clusterId: string
  readonly memberId: string
  readonly revision: string
  /** Version of the server, not of the cluster. */
  readonly version: string
  /** Bytes. */
  readonly dbSize: number
  /** Bytes; 0 if the server does not report it. */
  readonly dbSizeInUse: number
  /** Bytes; undefined before 3.6. */
  readonly dbSizeQuota: number | undefined
  /** The leader's member ID; empty if this member sees no leader. */
  readonly leader: string
  /** The commit index of the member that answered. */
  readonly raftIndex: string
  readonly raftAppliedIndex: string
  readonly raftTerm: string
  readonly isLearner: boolean
  /** X.Y.Z; empty before 3.6. */
  readonly storageVersion: string
  /** The target (X.Y.Z) of an enabled downgrade; absent if there is none, and before 3.6. */
  readonly downgradeTo?: string
  /** The errors that etcd reports: no leader, alarms. */
  readonly errors: readonly string[]
}

/** A row of `member list`. */
export interface MemberListed {
  /** Lower-case hex without leading zeros. */
  readonly id: string
  /** Empty if the member was added but never started. */
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  readonly isLearner: boolean
}

export const countVoters = (members: readonly Pick<MemberListed, 'isLearner'>[]): number =>
  members.filter(({ isLearner }) => !isLearner).length

/** `member list`, with the IDs of the cluster and of the member that answered. */
export interface MemberListReply {
  readonly clusterId: string
  readonly memberId: string
  readonly members: readonly MemberListed[]
}

/** An alarm that is raised. */
export interface AlarmEntry {
  /** The member's ID in hex; empty if etcd knows that data differs, but not whose is wrong. */
  readonly memberId: string
  /** `NOSPACE`, `CORRUPT`, or `alarm N` for a kind that is not known. */
  readonly alarm: string
}

/** A row of `endpoint hashkv`. Numbers are decimal text, except the ID. */
export interface HashKvEntry {
  readonly endpoint: string
  readonly memberId: string
  /** The newest revision that the member has. */
  readonly revision: string
  readonly hash: string
  readonly compactRevision: string
  /** The revision that was hashed; "0" before 3.6. */
  readonly hashRevision: string
}

export interface EndpointAnswers {
  /** Client URL, as asked for. */
  readonly endpoint: string
  /** Name of the member that is expected there; empty for any member. */
  readonly name: string
  readonly health: Answer<HealthEntry>
  readonly status: Answer<StatusEntry>
  /**
   * This endpoint's own member list, whose header tells who answered. It replaces a status that etcd denied
   * to a user with few permissions, and is absent otherwise.
   */
  readonly listInsteadOfStatus?: Answer<MemberListReply>
  /** This endpoint's own member list. Set only if another endpoint reports the same member ID. */
  readonly listIfDuplicateId?: Answer<MemberListReply>
  /** The index of the etcdctl runner that got these answers, if it is not the one on the member's host. */
  readonly fallbackEtcdctlIndex?: number
}

/** All answers that one verdict is based on. */
export interface ClusterAnswers {
  /** In the order of `hosts` (or `endpoints`). */
  readonly endpoints: readonly EndpointAnswers[]
  readonly members: Answer<MemberListReply>
  readonly alarms: Answer<readonly AlarmEntry[]>
}

/** Conditions of a healthy cluster, in addition to healthy endpoints. */
export interface Expectations {
  /** The exact set of members; undefined accepts any (`endpoints` mode). */
  readonly members: readonly { readonly name: string; readonly peerUrl: string }[] | undefined
  /** Milliseconds; undefined: no limit. */
  readonly maxLatencyMs: number | undefined
  /** Lower-case hex without leading zeros; empty: any. */
  readonly clusterId: string
}

/** A call that etcd's own authentication refused. */
export interface AuthenticationRefusal {
  /** etcd's error message, such as "permission denied". */
  readonly message: string
  /**
   * The cause:
   * - `no-user`: no user has the certificate's name.
   * - `no-role`: the user lacks the permission.
   * - `no-name`: no login was given, and no certificate names a user: the member serves plain HTTP, or runs
   *   without `--client-cert-auth`.
   * - `password`: the user or the password of a login is wrong.
   * - `token`: the token of a login is no longer valid.
   */
  readonly cause: 'no-user' | 'no-role' | 'no-name' | 'password' | 'token'
}

/**
 * Patterns of authentication errors. They begin with `etcdserver:` (api/v3rpc/rpctypes/error.go), or with
 * `auth:` in the maintenance service before 3.6 (server/auth/store.go). The kernel's "Permission denied" has
 * no such prefix.
 */
const REFUSALS: readonly (readonly [RegExp, AuthenticationRefusal['cause']])[] = [
  [/\b(?:etcdserver|auth): (permission denied)/, 'no-role'],
  [/\b(?:etcdserver|auth): (user name not found|user not found)/, 'no-user'],
  [/\b(?:etcdserver|auth): (user name is empty)/, 'no-name'],
  [
    /\b(?:etcdserver|auth): (authentication failed, (?:invalid user ID or password|password was given))/,
    'password',
  ],
  [
    /\b(?:etcdserver|auth): (invalid auth token|revision (?:of auth store|in header) is old|invalid auth management)/,
    'token',
  ],
]

export const authenticationRefusal = (text: string): AuthenticationRefusal | undefined => {
  for (const [pattern, cause] of REFUSALS) {
    const message = pattern.exec(text)?.[1]
    if (message !== undefined) return { message, cause }
  }
  return undefined
}

/** The start of a message about a cluster that refuses etcd-deploy's login, and may well be healthy. */
export const CANNOT_BE_CHECKED =
  'the cluster cannot be checked, because its authentication rejects this action'

/**
 * Checks for an error with which etcd refuses every call of etcd-deploy, until the inputs or etcd's users
 * change. A user without the role root is let in for some calls.
 */
export const isLockedOut = (text: string): boolean =>
  ['no-user', 'no-name', 'password'].includes(authenticationRefusal(text)?.cause ?? '')

const IF_LOST = '(if that is lost: docs/authentication.md#a-lost-password)'
const LOG_IN = `set etcd-user and etcd-password to a user with the role root and its password ${IF_LOST}`

/**
 * Returns advice on an authentication error, as a clause. `user` is the refused user, or empty if it is
 * unknown. It never advises `--client-cert-auth`: with that flag the JSON gateway rejects the certificates
 * that Patroni and APISIX usually have.
 */
export const authenticationAdvice = ({ cause }: AuthenticationRefusal, user: string): string => {
  const name = user === '' ? 'named after the common name (CN) of the client certificate' : user
  const arg = user === '' ? 'NAME' : user
  switch (cause) {
    case 'no-user':
      return `${LOG_IN}; or, as etcd's root user, add the user ${name} and give it that role: ${shell`etcdctl user add ${arg} --no-password`}; ${shell`etcdctl user grant-role ${arg} root`}`
    case 'no-role':
      return `as etcd's root user, give the user ${user || 'in etcd-user, or else in the common name (CN) of the client certificate,'} the role root: ${shell`etcdctl user grant-role ${arg} root`}`
    case 'no-name':
      return LOG_IN
    case 'password':
      return `check that etcd-user is a user of this cluster, and etcd-password its password ${IF_LOST}`
    case 'token':
      return 'run again; if the error persists, check the journal of that member: its authentication state differs from that of the others'
  }
}

/** `nextRun` is `{}` (run again as is) for a rejected token, and null (manual work) for any other cause. */
export const stepOnAuthenticationError = (text: string): NextStep | undefined => {
  const refusal = authenticationRefusal(text)
  return (
    refusal && { next: authenticationAdvice(refusal, ''), nextRun: refusal.cause === 'token' ? {} : null }
  )
}

export const adviceOnAuthenticationError = (text: string): string | undefined =>
  stepOnAuthenticationError(text)?.next
