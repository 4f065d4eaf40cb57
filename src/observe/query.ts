import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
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
  healthAnswer,
  parseAlarmList,
  parseMemberList,
  statusAnswer,
  toAnswer,
  toMemberList,
  toStatusEntry,
} from '../etcd/api/replies.js'
import { ALARMS_RPC, MEMBERS_RPC, STATUS_RPC } from '../etcd/api/rpc.js'
import { errorSentence, withoutPeriod } from '../failure.js'
import { RpcError, type TokenClient } from './token-client.js'

/** A query to one endpoint: as an etcdctl command with its parser, and as a call of a `TokenClient`. */
export interface Query<T> {
  readonly command: (access: EtcdctlAccess) => EtcdctlCommand
  readonly parse: (result: EtcdctlResult, endpoint: string) => Answer<T>
  /** Returns undefined if the client leaves this query to etcdctl. */
  readonly call: (client: TokenClient, timeoutMs: number, endpoint: string) => Promise<T> | undefined
}

export const HEALTH: Query<HealthEntry> = {
  command: endpointHealth,
  parse: healthAnswer,
  call: (client, timeoutMs) => client.health?.(timeoutMs),
}

export const STATUS: Query<StatusEntry> = {
  command: endpointStatus,
  parse: statusAnswer,
  call: async (client, timeoutMs, endpoint) =>
    toStatusEntry(endpoint, await client.call(STATUS_RPC, timeoutMs)),
}

export const MEMBERS: Query<MemberListReply> = {
  command: memberList,
  parse: (result) => toAnswer(result, parseMemberList),
  call: async (client, timeoutMs) => toMemberList(await client.call(MEMBERS_RPC, timeoutMs)),
}

export const ALARMS: Query<readonly AlarmEntry[]> = {
  command: alarmList,
  parse: (result) => toAnswer(result, parseAlarmList),
  call: async (client, timeoutMs) => alarmEntries(await client.call(ALARMS_RPC, timeoutMs)),
}

/** Tests a write without changing a key, because etcd commits even a request to list alarms through raft. */
export const WRITE_TEST: Query<unknown> = { ...ALARMS, parse: (result) => toAnswer(result, String) }

/** The revision argument that means "the member's newest revision" to etcd. */
export const LATEST_REVISION = '0'

/** An endpoint, with the etcdctl runner that reaches it. */
export interface EndpointRoute {
  readonly run: RunEtcdctl
  readonly access: EtcdctlAccess
  /** Takes precedence over `run`. */
  readonly client?: TokenClient | undefined
}

/** Sends one query to one endpoint, and parses the answer. Never rejects. */
export const queryEndpoint = async <T>(
  { run, access, client }: EndpointRoute,
  { command, parse, call }: Query<T>,
): Promise<Answer<T>> => {
  const { endpoint, commandTimeoutMs = COMMAND_TIMEOUT_MS } = access
  try {
    const reply = client && call(client, commandTimeoutMs, endpoint)
    if (reply) return { ok: true, value: await reply }
  } catch (error) {
    // Only a client with a login has `health`. Without one, a connection timeout also falls back to etcdctl.
    if (error instanceof RpcError && (client?.health || error.failedAt !== 'connection'))
      return { ok: false, reason: error.message }
    // etcdctl decides whether a connection is possible, because Go and Node.js differ in the TLS they accept.
  }
  return runAndParse(run, command(access), (result) => parse(result, endpoint))
}

/** Runs an etcdctl command and parses its result. Never rejects: an error becomes a failed answer. */
export const runAndParse = async <T>(
  run: RunEtcdctl,
  { argv, timeoutMs, digest }: EtcdctlCommand,
  parse: (result: EtcdctlResult) => Answer<T>,
): Promise<Answer<T>> => {
  try {
    return parse(await run(argv, timeoutMs, digest))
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
 * Returns etcd's error if the client is denied a call that requires the root role. Returns undefined if the
 * call is allowed, or if the endpoint does not answer.
 */
export const probeRootAccess = async (run: RunEtcdctl, endpoint: string): Promise<string | undefined> => {
  const access = { endpoint, commandTimeoutMs: PROBE_TIMEOUT_MS }
  const { argv, timeoutMs } = endpointHashKv(access, UNREACHABLE_REVISION)
  const result = await run(argv, timeoutMs).catch(() => undefined)
  const refusal = authenticationRefusal(result?.stderr ?? '')
  return refusal && `etcdserver: ${refusal.message}`
}
