import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
  type HashKvEntry,
  type HealthEntry,
  type MemberListReply,
  type StatusEntry,
} from '../cluster/status/answers.js'
import {
  alarmList,
  COMMAND_TIMEOUT_MS,
  endpointHashKv,
  endpointHealth,
  endpointStatus,
  type EtcdctlAccess,
  type EtcdctlCommand,
  type EtcdctlResult,
  memberList,
  type RunEtcdctl,
} from '../etcd/api/etcdctl.js'
import {
  alarmEntries,
  hashKvAnswer,
  healthAnswer,
  parseAlarmList,
  parseMemberList,
  statusAnswer,
  toAnswer,
  toHashKvEntry,
  toMemberList,
  toStatusEntry,
} from '../etcd/api/replies.js'
import { ALARMS_RPC, hashKvRpc, MEMBERS_RPC, STATUS_RPC } from '../etcd/api/rpc.js'
import { errorSentence, withoutPeriod } from '../failure.js'
import { RpcError, type TokenClient } from './token-client.js'

/** A query to one endpoint: as an etcdctl command with its parser, and as a call of a `TokenClient`. */
export interface Question<T> {
  readonly command: (access: EtcdctlAccess) => EtcdctlCommand
  readonly read: (result: EtcdctlResult, endpoint: string) => Answer<T>
  /** Returns undefined if the client leaves this query to etcdctl. */
  readonly call: (client: TokenClient, timeoutMs: number, endpoint: string) => Promise<T> | undefined
}

/** Time limit for HashKV. Routinely hashed databases take under a second, but a busy host may need more. */
const HASH_TIMEOUT_MS = 30_000

export const HEALTH: Question<HealthEntry> = {
  command: endpointHealth,
  read: healthAnswer,
  call: (client, timeoutMs) => client.health?.(timeoutMs),
}

export const STATUS: Question<StatusEntry> = {
  command: endpointStatus,
  read: statusAnswer,
  call: async (client, timeoutMs, endpoint) =>
    toStatusEntry(endpoint, await client.call(STATUS_RPC, timeoutMs)),
}

export const MEMBERS: Question<MemberListReply> = {
  command: memberList,
  read: (result) => toAnswer(result, parseMemberList),
  call: async (client, timeoutMs) => toMemberList(await client.call(MEMBERS_RPC, timeoutMs)),
}

export const ALARMS: Question<readonly AlarmEntry[]> = {
  command: alarmList,
  read: (result) => toAnswer(result, parseAlarmList),
  call: async (client, timeoutMs) => alarmEntries(await client.call(ALARMS_RPC, timeoutMs)),
}

/** Tests a write without changing a key: etcd commits the request for its alarms to the raft log. */
export const COMMIT: Question<unknown> = { ...ALARMS, read: (result) => toAnswer(result, String) }

/** The revision argument that means "the member's newest revision" to etcd. */
export const NEWEST = '0'

/** Returns the query for a member's hash of all keys (HashKV) at a decimal revision. */
export const hashAt = (revision: string): Question<HashKvEntry> => ({
  command: (access) => endpointHashKv({ ...access, commandTimeoutMs: HASH_TIMEOUT_MS }, revision),
  read: hashKvAnswer,
  call: async (client, _, endpoint) =>
    toHashKvEntry(endpoint, await client.call(hashKvRpc(revision), HASH_TIMEOUT_MS)),
})

/** An endpoint, with the etcdctl runner that reaches it. */
export interface EndpointRoute {
  readonly run: RunEtcdctl
  readonly access: EtcdctlAccess
  /** Takes precedence over `run`. */
  readonly client?: TokenClient | undefined
}

/** Sends one query to one endpoint, and parses the answer. Never rejects. */
export const askEndpoint = async <T>(
  { run, access, client }: EndpointRoute,
  { command, read, call }: Question<T>,
): Promise<Answer<T>> => {
  const { endpoint, commandTimeoutMs = COMMAND_TIMEOUT_MS } = access
  try {
    const reply = client && call(client, commandTimeoutMs, endpoint)
    if (reply) return { ok: true, value: await reply }
  } catch (error) {
    // Without a login, etcdctl has made the health check, so it may connect where this client cannot.
    if (error instanceof RpcError && (client?.health || error.failedAt !== 'connection'))
      return { ok: false, reason: error.message }
    // etcdctl decides whether a connection is possible, because Go and Node.js differ in the TLS they accept.
  }
  return runAndParse(run, command(access), (result) => read(result, endpoint))
}

/** Runs an etcdctl command and parses its result. Never rejects: an error becomes a failed answer. */
export const runAndParse = async <T>(
  run: RunEtcdctl,
  { argv, timeoutMs }: EtcdctlCommand,
  read: (result: EtcdctlResult) => Answer<T>,
): Promise<Answer<T>> => {
  try {
    return read(await run(argv, timeoutMs))
  } catch (error) {
    return { ok: false, reason: withoutPeriod(errorSentence(error)) }
  }
}

/**
 * A revision that no cluster reaches. etcd first checks the user, and then rejects the revision before it
 * reads any key (server/storage/mvcc/kvstore.go hashByRev). So a hash request at this revision is a harmless
 * test of authentication.
 */
const UNREACHABLE_REVISION = '9223372036854775807'

/** The probe reads nothing, so a live member answers in milliseconds. */
const PROBE_TIMEOUT_MS = 3000

/**
 * Returns etcd's error if authentication denies the client a call that needs the role root; undefined if it
 * does not, or the endpoint gives no answer.
 */
export const probeRootAccess = async (run: RunEtcdctl, endpoint: string): Promise<string | undefined> => {
  const access = { endpoint, commandTimeoutMs: PROBE_TIMEOUT_MS }
  const { argv, timeoutMs } = endpointHashKv(access, UNREACHABLE_REVISION)
  const result = await run(argv, timeoutMs).catch(() => undefined)
  const refusal = authenticationRefusal(result?.stderr ?? '')
  return refusal && `etcdserver: ${refusal.message}`
}
