import {
  type AlarmEntry,
  type Answer,
  authenticationRefusal,
  type HashKvEntry,
  type HealthEntry,
  type MemberListReply,
  type StatusEntry,
} from '../cluster/answers.js'
import { isPlainUrl } from '../cluster/member.js'
import {
  alarmList,
  endpointHashKv,
  endpointHealth,
  endpointStatus,
  type EtcdctlAccess,
  type EtcdctlCommand,
  type EtcdctlResult,
  memberList,
  type RunEtcdctl,
} from '../etcd/etcdctl.js'
import {
  hashKvAnswer,
  healthAnswer,
  parseAlarmList,
  parseMemberList,
  statusAnswer,
  toAnswer,
} from '../etcd/replies.js'
import { errorSentence, withoutStop } from '../failure.js'
import { undefinedIfLate } from '../time/abort.js'

/** An etcdctl command that is sent to each endpoint, with the parser of one endpoint's answer. */
export interface Question<T> {
  readonly command: (access: EtcdctlAccess) => EtcdctlCommand
  readonly read: (result: EtcdctlResult, endpoint: string) => Answer<T>
  /** Checks that an answer from a joint command is as complete as a separate one. Absent: it always is. */
  readonly isWhole?: (value: T) => boolean
  /**
   * Milliseconds to wait for a joint command before each endpoint is asked separately. `its own time` waits
   * until the command has ended.
   */
  readonly patienceMs: number | 'its own time'
}

/** Time limit for HashKV. Routinely hashed databases take under a second, but a busy host may need more. */
const HASH_TIMEOUT_MS = 30_000

/**
 * `endpoint health`. An unhealthy endpoint is asked again separately, because etcdctl logs the cause without
 * naming the endpoint.
 */
export const HEALTH: Question<HealthEntry> = {
  command: endpointHealth,
  read: healthAnswer,
  isWhole: ({ healthy }) => healthy,
  patienceMs: 1000,
}

export const STATUS: Question<StatusEntry> = {
  command: endpointStatus,
  read: statusAnswer,
  patienceMs: 1000,
}

/** `member list`, which is asked of one endpoint at a time. */
export const MEMBERS: Question<MemberListReply> = {
  command: memberList,
  read: (result) => toAnswer(result, parseMemberList),
  patienceMs: 'its own time',
}

export const ALARMS: Question<readonly AlarmEntry[]> = {
  command: alarmList,
  read: (result) => toAnswer(result, parseAlarmList),
  patienceMs: 1000,
}

/** The revision argument that means "the member's newest revision" to etcd. */
export const NEWEST = '0'

/**
 * Returns the etcdctl command and parser that get a member's hash of all keys (HashKV) at a decimal revision.
 */
export const hashAt = (revision: string): Question<HashKvEntry> => ({
  command: (access) => endpointHashKv({ ...access, commandTimeoutMs: HASH_TIMEOUT_MS }, revision),
  read: hashKvAnswer,
  // Hashing all keys is expensive, so no member is asked twice at the same time.
  patienceMs: 'its own time',
})

/** An endpoint, with the etcdctl runner that reaches it. */
export interface EndpointRoute {
  readonly run: RunEtcdctl
  readonly access: EtcdctlAccess
}

/**
 * Sends one query to several endpoints, and returns a promise of each answer, in order; none rejects. Each is
 * asked by its own runner, because a firewall may keep the others from it.
 */
export const askTogether = <T>(
  routes: readonly EndpointRoute[],
  question: Question<T>,
): readonly Promise<Answer<T>>[] => {
  const answers = new Map<EndpointRoute, Promise<Answer<T>>>()
  for (const runner of new Set(routes.map(({ run }) => run))) {
    const shared = routes.filter(({ run }) => run === runner)
    askWithOneRunner(shared, question).forEach((answer, index) => answers.set(shared[index]!, answer))
  }
  return routes.map((route) => answers.get(route)!)
}

/**
 * Asks endpoints that have the same runner. If their URL schemes agree, they share one etcdctl, because its
 * start is slow. An endpoint without a good, timely answer is asked again alone: one failure can hide other
 * answers.
 */
const askWithOneRunner = <T>(
  routes: readonly EndpointRoute[],
  question: Question<T>,
): readonly Promise<Answer<T>>[] => {
  const { command, read, isWhole = () => true, patienceMs } = question
  const askSeparately = (route: EndpointRoute): Promise<Answer<T>> => askEndpoint(route, question)
  const [first] = routes
  // http and https endpoints need different flags, so they cannot share a command.
  const schemes = new Set(routes.map(({ access }) => isPlainUrl(access.endpoint)))
  if (!first || routes.length === 1 || schemes.size > 1) return routes.map(askSeparately)

  const { argv, timeoutMs } = joinEndpoints(
    routes.map(({ access }) => access),
    command,
  )
  const asked = first.run(argv, timeoutMs).catch(() => undefined)
  const jointResult = patienceMs === 'its own time' ? asked : undefinedIfLate(asked, patienceMs)
  return routes.map(async (route) => {
    const result = await jointResult
    const answer = result && read(result, route.access.endpoint)
    return answer?.ok && isWhole(answer.value) ? answer : askSeparately(route)
  })
}

/**
 * Builds one etcdctl command for several endpoints, with the settings of the first and the time limit
 * multiplied by their number. Throws Error if there is none.
 */
export const joinEndpoints = (
  [first, ...others]: readonly EtcdctlAccess[],
  command: (access: EtcdctlAccess) => EtcdctlCommand,
): EtcdctlCommand => {
  if (!first) throw new Error('there is no endpoint to ask')
  const { argv, timeoutMs } = command({
    ...first,
    endpoint: [first, ...others].map(({ endpoint }) => endpoint).join(','),
  })
  return { argv, timeoutMs: timeoutMs * (1 + others.length) }
}

/** Runs one etcdctl query against one endpoint, and parses the answer. Never rejects. */
export const askEndpoint = <T>(
  { run, access }: EndpointRoute,
  { command, read }: Question<T>,
): Promise<Answer<T>> => runAndParse(run, command(access), (result) => read(result, access.endpoint))

/** Runs an etcdctl command and parses its result. Never rejects: an error becomes a failed answer. */
export const runAndParse = async <T>(
  run: RunEtcdctl,
  { argv, timeoutMs }: EtcdctlCommand,
  read: (result: EtcdctlResult) => Answer<T>,
): Promise<Answer<T>> => {
  try {
    return read(await run(argv, timeoutMs))
  } catch (error) {
    return { ok: false, reason: withoutStop(errorSentence(error)) }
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
  return refusal && `etcdserver: ${refusal.said}`
}
