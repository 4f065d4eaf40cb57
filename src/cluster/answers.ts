/** What a question to etcd brought: its answer, or why there is none. */
export type Answer<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly reason: string }

/** A row of `endpoint health`. */
export interface HealthEntry {
  readonly endpoint: string
  readonly healthy: boolean
  /** Go duration text as etcdctl wrote it; empty where it gave none. */
  readonly took: string
  /** The same in milliseconds; undefined where it gave none. */
  readonly tookMs: number | undefined
  /** Empty where healthy. */
  readonly error: string
  /** What lies behind `error`, from the client's own log: "dial tcp 10.0.0.1:2379: connect: connection refused". Often empty. */
  readonly cause: string
}

/** A row of `endpoint status`. Ids are lower-case hex without leading zeros, raft numbers decimal text (both 64-bit). */
export interface StatusEntry {
  readonly endpoint: string
  readonly clusterId: string
  readonly memberId: string
  readonly revision: string
  /** Version of the server, not of the cluster. */
  readonly version: string
  /** Bytes. */
  readonly dbSize: number
  /** Bytes; 0 where the server does not say. */
  readonly dbSizeInUse: number
  /** Bytes; undefined before 3.6. */
  readonly dbSizeQuota: number | undefined
  /** Member id; empty: it sees no leader. */
  readonly leader: string
  /** The commit index of the member that answered. */
  readonly raftIndex: string
  readonly raftAppliedIndex: string
  readonly raftTerm: string
  readonly isLearner: boolean
  /** X.Y.Z; empty before 3.6. */
  readonly storageVersion: string
  /** X.Y.Z that the cluster was told to go back to; absent where it was not, and before 3.6. */
  readonly downgradeTo?: string
  /** etcd's own complaints: no leader, alarms. */
  readonly errors: readonly string[]
}

/** A row of `member list`. */
export interface MemberListed {
  /** Lower-case hex without leading zeros. */
  readonly id: string
  /** Empty: added, never started. */
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  readonly isLearner: boolean
}

/** `member list`, with the ids of the cluster and of the member that answered. */
export interface MemberListReply {
  readonly clusterId: string
  readonly memberId: string
  readonly members: readonly MemberListed[]
}

/** An alarm that is raised. */
export interface AlarmEntry {
  /** Hexadecimal; empty where it names no member: etcd knows that data differs, and not whose is wrong. */
  readonly memberId: string
  /** `NOSPACE`, `CORRUPT`, or `alarm N` for a kind that is not known. */
  readonly alarm: string
}

/** A row of `endpoint hashkv`; decimal text, but for the id. */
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

/** What one endpoint answered. */
export interface EndpointAnswers {
  /** Client URL, as asked for. */
  readonly endpoint: string
  /** Name of the member that is expected there; empty where any member may be. */
  readonly name: string
  readonly health: Answer<HealthEntry>
  readonly status: Answer<StatusEntry>
}

/** Everything a cluster was asked for one verdict. */
export interface ClusterAnswers {
  /** In the order of `hosts` (or `endpoints`). */
  readonly endpoints: readonly EndpointAnswers[]
  readonly members: Answer<MemberListReply>
  readonly alarms: Answer<readonly AlarmEntry[]>
}

/** What has to hold besides every endpoint being healthy. */
export interface Expectations {
  /** The members there have to be, no more and no less; undefined: whoever is listed (`endpoints` mode). */
  readonly members: readonly { readonly name: string; readonly peerUrl: string }[] | undefined
  /** Milliseconds; undefined: no limit. */
  readonly maxLatencyMs: number | undefined
  /** Lower-case hex without leading zeros; empty: any. */
  readonly clusterId: string
}

/** How etcd's own authentication refused a call. */
export interface AuthenticationRefusal {
  /** etcd's words: "permission denied". */
  readonly said: string
  /**
   * `no-user`: there is no user of the certificate's name. `no-role`: it may not do this. `no-name`: the member takes no names from
   * certificates (`--client-cert-auth` is off). `login`: a login or its token is not valid.
   */
  readonly cause: 'no-user' | 'no-role' | 'no-name' | 'login'
}

/**
 * etcd says `etcdserver: ...` (api/v3rpc/rpctypes/error.go), and to calls of its maintenance service before 3.6 `auth: ...`
 * (server/auth/store.go). The kernel says "Permission denied" with nothing of that kind before it.
 */
const REFUSALS: readonly (readonly [RegExp, AuthenticationRefusal['cause']])[] = [
  [/\b(?:etcdserver|auth): (permission denied)/, 'no-role'],
  [/\b(?:etcdserver|auth): (user name not found|user not found)/, 'no-user'],
  [/\b(?:etcdserver|auth): (user name is empty)/, 'no-name'],
  [
    /\b(?:etcdserver|auth): (authentication failed, invalid user ID or password|invalid auth token|revision (?:of auth store|in header) is old|invalid auth management)/,
    'login',
  ],
]

/** What a text that etcd or etcdctl wrote says of authentication; undefined: nothing. */
export const authenticationRefusal = (text: string): AuthenticationRefusal | undefined => {
  for (const [pattern, cause] of REFUSALS) {
    const said = pattern.exec(text)?.[1]
    if (said !== undefined) return { said, cause }
  }
  return undefined
}

/** What to do about it, a clause. `user`: the common name (CN) of the certificate that was refused; empty where that is not known. */
export const authenticationAdvice = ({ cause }: AuthenticationRefusal, user: string): string => {
  const name = user === '' ? 'named after the common name (CN) of that certificate' : user
  const arg = user === '' ? 'NAME' : shown(user)
  switch (cause) {
    case 'no-user':
      return `as etcd's root user, add the user ${name} and give it the role root: etcdctl user add ${arg} --no-password; etcdctl user grant-role ${arg} root`
    case 'no-role':
      return `as etcd's root user, give the user ${name} the role root: etcdctl user grant-role ${arg} root`
    case 'no-name':
      return 'etcd reads the user name from a certificate only with --client-cert-auth=true: start its members with that flag first, one at a time'
    case 'login':
      return 'run again; if the error persists, check the journal of that member: its authentication state differs from that of the others'
  }
}

/** What to do about a text that says that authentication refused something; undefined where it does not. */
export const adviceOnRefusal = (text: string): string | undefined => {
  const refusal = authenticationRefusal(text)
  return refusal && authenticationAdvice(refusal, '')
}

const shown = (user: string): string =>
  /^[\w.:@-]+$/.test(user) ? user : `'${user.replaceAll("'", `'\\''`)}'`
