/** Parses etcdctl's output, without losing digits of 64-bit IDs and revisions. */
import type {
  AlarmEntry,
  HashKvEntry,
  HealthEntry,
  MemberListReply,
  StatusEntry,
  Answer,
} from '../../cluster/status/answers.js'
import { Failure, errorSentence, withoutPeriod } from '../../failure.js'
import { sumOfUnits } from '../../time/format.js'
import type { EtcdctlResult } from './etcdctl.js'

/** A JSON object; readers below turn its fields into typed values. */
export type Fields = Readonly<Record<string, unknown>>

/**
 * Parses etcd's JSON with every integer as a decimal string, as the JSON gateway already writes them. etcdctl
 * writes 64-bit IDs as bare numbers, which JSON.parse would round above 2^53. Throws Failure if the text is
 * not JSON. `what` names the command for that message.
 */
export const parseExactJson = (text: string, what: string): unknown => {
  try {
    return JSON.parse(withQuotedIntegers(text)) as unknown
  } catch (cause) {
    throw unreadableReply(what, text, cause)
  }
}

const withQuotedIntegers = (json: string): string => {
  const pieces: string[] = []
  for (let at = 0; at < json.length;) {
    const found = json.indexOf('"', at)
    const open = found < 0 ? json.length : found
    const close = endOfString(json, open)
    pieces.push(json.slice(at, open).replace(NUMBER, quoteIfInteger), json.slice(open, close))
    at = close
  }
  return pieces.join('')
}

const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g
const quoteIfInteger = (number: string): string => (/^-?\d+$/.test(number) ? `"${number}"` : number)

/** Returns the offset after the JSON string that opens at `open`, or the text's end if it is unclosed. */
const endOfString = (json: string, open: number): number => {
  for (let at = open + 1; at < json.length; at++) {
    if (json[at] === '"') return at + 1
    if (json[at] === '\\') at++
  }
  return json.length
}

/** Returns the Failure for unexpected output of etcdctl, with the first line of that output. */
export const unreadableReply = (what: string, text: string, cause?: unknown): Failure => {
  const line = text.trim().split(/\r?\n/, 1)[0] ?? ''
  const shown = line.length > 200 ? `${line.slice(0, 200)}...` : line
  return new Failure({
    what: `cannot read the answer of etcdctl ${what}`,
    why: shown === '' ? 'it is empty' : `it begins with ${JSON.stringify(shown)}`,
    next: 'check that this etcdctl comes from an etcd release',
    cause,
  })
}

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Go omits an empty list or writes null for it. */
export const asObjects = (value: unknown): Fields[] => (Array.isArray(value) ? value.filter(isFields) : [])

export const asFields = (value: unknown): Fields => (isFields(value) ? value : {})

export const asString = (value: unknown): string => (typeof value === 'string' ? value : '')

export const asStrings = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'string') : []

/** Converts a decimal 64-bit ID to lower-case hex without leading zeros. Empty if it is 0 or omitted. */
export const asHexId = (value: unknown): string => {
  if (!isIntegerText(value)) return ''
  const id = BigInt.asUintN(64, BigInt(value))
  return id === 0n ? '' : id.toString(16)
}

/** The default is "0", because Go omits a field that is zero. */
export const asDecimal = (value: unknown): string => (isIntegerText(value) ? value : '0')

/** Converts an integer that is known to be below 2^53, such as a size. Undefined if it is omitted. */
export const asNumber = (value: unknown): number | undefined =>
  isIntegerText(value) ? Number(value) : undefined

/** 20 digits are enough for 64 bits. Longer numbers would convert slowly. */
const isIntegerText = (value: unknown): value is string =>
  typeof value === 'string' && /^-?\d{1,20}$/.test(value)

/** Milliseconds of each unit of Go's time.Duration.String(); micro has two code points (U+00B5, U+03BC). */
const UNIT_MS = {
  ns: 1e-6,
  us: 1e-3,
  '\u00b5s': 1e-3,
  '\u03bcs': 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}

/** Converts a Go duration (`925.4µs`, `1m2.5s`, `0s`) to milliseconds. Undefined for any other text. */
export const parseGoDuration = (text: string): number | undefined => {
  if (text === '0') return 0
  const total = sumOfUnits(text.startsWith('-') ? text.slice(1) : text, UNIT_MS)
  if (total === undefined) return undefined
  // Go counts nanoseconds. Further digits are floating-point error.
  const exact = Math.round(total * 1e6) / 1e6
  return text.startsWith('-') ? -exact : exact
}

/*
 * The parsers below read the stdout of `etcdctl -w json`, 3.4 to 3.7, and throw Failure for anything else.
 * etcdctl writes Go structs: zero, false and empty fields are omitted, enums are numbers, and naming styles
 * are mixed.
 */

/** Parses `endpoint health`, whose rows are unordered (etcdctl/ctlv3/command/ep_command.go, epHealth). */
export const parseEndpointHealth = (stdout: string): HealthEntry[] =>
  parseRows(stdout, 'endpoint health').map((row) => {
    const took = asString(row['took'])
    return {
      endpoint: asString(row['endpoint']),
      healthy: row['health'] === true,
      took,
      tookMs: parseGoDuration(took),
      error: asString(row['error']).trim(),
      cause: '',
    }
  })

/** Parses `endpoint status`, which omits failed endpoints (api/etcdserverpb/rpc.proto, StatusResponse). */
export const parseEndpointStatus = (stdout: string): StatusEntry[] =>
  parseRows(stdout, 'endpoint status').map((row) =>
    toStatusEntry(asString(row['Endpoint']), asFields(row['Status'])),
  )

/** Parses a status from a member's JSON gateway. That reply does not name the endpoint. */
export const parseGatewayStatus = (text: string, endpoint: string): StatusEntry => {
  const status = toStatusEntry(endpoint, parseReply(text, 'endpoint status'))
  if (status.memberId === '' || status.version === '') throw unreadableReply('endpoint status', text)
  return status
}

export const toStatusEntry = (endpoint: string, status: Fields): StatusEntry => {
  const header = asFields(status['header'])
  const downgrade = asFields(status['downgradeInfo'])
  return {
    endpoint,
    clusterId: asHexId(header['cluster_id']),
    memberId: asHexId(header['member_id']),
    revision: asDecimal(header['revision']),
    version: asString(status['version']),
    dbSize: asNumber(status['dbSize']) ?? 0,
    dbSizeInUse: asNumber(status['dbSizeInUse']) ?? 0,
    dbSizeQuota: asNumber(status['dbSizeQuota']),
    leader: asHexId(status['leader']),
    raftIndex: asDecimal(status['raftIndex']),
    raftAppliedIndex: asDecimal(status['raftAppliedIndex']),
    raftTerm: asDecimal(status['raftTerm']),
    isLearner: status['isLearner'] === true,
    storageVersion: asString(status['storageVersion']),
    ...(downgrade['enabled'] === true ? { downgradeTo: asString(downgrade['targetVersion']) } : {}),
    errors: asStrings(status['errors']),
  }
}

/** A member without a name was added but has never started. */
export const parseMemberList = (stdout: string): MemberListReply => {
  const reply = parseReply(stdout, 'member list')
  // Every cluster has members, so an answer without them does not come from etcd.
  if (!Array.isArray(reply['members'])) throw unreadableReply('member list', stdout)
  return toMemberList(reply)
}

export const toMemberList = (reply: Fields): MemberListReply => {
  const header = asFields(reply['header'])
  return {
    clusterId: asHexId(header['cluster_id']),
    memberId: asHexId(header['member_id']),
    members: asObjects(reply['members']).map((member) => ({
      id: asHexId(member['ID']),
      name: asString(member['name']),
      peerUrls: asStrings(member['peerURLs']),
      clientUrls: asStrings(member['clientURLs']),
      isLearner: member['isLearner'] === true,
    })),
  }
}

/**
 * Parses `endpoint hashkv`. `revision` is the member's newest, and `hashRevision` the one that was hashed.
 * Releases before 3.6 do not report the latter, so it is "0". Numbers are decimal strings.
 */
export const parseEndpointHashKv = (stdout: string): HashKvEntry[] =>
  parseRows(stdout, 'endpoint hashkv').map((row) =>
    toHashKvEntry(asString(row['Endpoint']), asFields(row['HashKV'])),
  )

const toHashKvEntry = (endpoint: string, reply: Fields): HashKvEntry => {
  const header = asFields(reply['header'])
  return {
    endpoint,
    memberId: asHexId(header['member_id']),
    revision: asDecimal(header['revision']),
    hash: asDecimal(reply['hash']),
    compactRevision: asDecimal(reply['compact_revision']),
    hashRevision: asDecimal(reply['hash_revision']),
  }
}

/** etcd's alarms by their numbers (api/etcdserverpb/rpc.proto, AlarmType). */
const ALARM_NAMES: Readonly<Record<string, string>> = { 1: 'NOSPACE', 2: 'CORRUPT' }

export const parseAlarmList = (stdout: string): AlarmEntry[] => {
  const reply = parseReply(stdout, 'alarm list')
  // An empty list is omitted, so only the header shows that this is etcd's answer.
  if (!isFields(reply['header'])) throw unreadableReply('alarm list', stdout)
  return alarmEntries(reply)
}

export const alarmEntries = (reply: Fields): AlarmEntry[] =>
  asObjects(reply['alarms']).flatMap((row) => {
    const type = asDecimal(row['alarm'])
    return type === '0'
      ? []
      : { memberId: asHexId(row['memberID']), alarm: ALARM_NAMES[type] ?? `alarm ${type}` }
  })

/** Parses `lease grant`, and returns the lease's ID in hex, as etcdctl expects it. */
export const parseLeaseGrant = (stdout: string): string => {
  const reply = parseReply(stdout, 'lease grant')
  const id = asHexId(reply['ID'] ?? reply['id'])
  if (id === '') throw unreadableReply('lease grant', stdout)
  return id
}

const parseRows = (stdout: string, what: string) => {
  const rows = parseExactJson(stdout, what)
  if (rows === null) return []
  if (!Array.isArray(rows) || !rows.every(isFields)) throw unreadableReply(what, stdout)
  return rows
}

const parseReply = (stdout: string, what: string) => {
  const reply = parseExactJson(stdout, what)
  if (!isFields(reply)) throw unreadableReply(what, stdout)
  return reply
}

/** The exit status of a shell or `env` that cannot find a program. */
const COMMAND_NOT_FOUND = 127

/** Returns one endpoint's row of `endpoint health`, or why it has none. Exit status 1 still has a row. */
export const healthAnswer = (result: EtcdctlResult, endpoint: string): Answer<HealthEntry> => {
  if (result.code === COMMAND_NOT_FOUND)
    return { ok: false, reason: etcdctlError(result), isEtcdctlMissing: true }
  // If etcdctl never reached etcd (a bad flag, a certificate that cannot be read), it writes no row.
  const answer = toAnswer(
    { ...result, code: result.stdout.trim() === '' ? result.code || 1 : 0 },
    parseEndpointHealth,
  )
  if (!answer.ok) return answer
  const row = answer.value.find((entry) => entry.endpoint === endpoint)
  if (!row) return { ok: false, reason: etcdctlError(result) }
  if (row.healthy) return { ok: true, value: row }
  const failed = { ...row, cause: connectionCause(result.stderr) }
  return { ok: true, value: { ...failed, failedAt: failedHealthStep(failed, result.stderr) } }
}

const NOT_CONNECTED = /waiting for (?:connections to become ready|new LB policy)|are in TransientFailure/

/** etcdctl starts its clock after the login, and its log has a peer address only once it is connected. */
const failedHealthStep = ({ took, cause }: HealthEntry, log: string): HealthEntry['failedAt'] => {
  if (cause !== '' || NOT_CONNECTED.test(log)) return 'connection'
  return took === '' && log.includes("Peer{Addr: '") ? 'login' : undefined
}

export const statusAnswer = (result: EtcdctlResult, endpoint: string): Answer<StatusEntry> => {
  const answer = toAnswer(result, parseEndpointStatus)
  if (!answer.ok) return answer
  const row = answer.value.find((entry) => entry.endpoint === endpoint)
  return row ? { ok: true, value: row } : { ok: false, reason: etcdctlError(result) }
}

/** Reads from the result of `statusWithUnknownUser` whether authentication is on; undefined if unclear. */
export const parseAuthenticationStatus = ({ code, stderr }: EtcdctlResult): boolean | undefined => {
  if (code === 0) return false
  return /authentication failed/.test(stderr) ? true : undefined
}

/** Returns the parsed stdout of an etcdctl call, or the reason why the call or the parser failed. */
export const toAnswer = <T>(result: EtcdctlResult, parse: (stdout: string) => T): Answer<T> => {
  if (result.code !== 0) return { ok: false, reason: etcdctlError(result) }
  try {
    return { ok: true, value: parse(result.stdout) }
  } catch (error) {
    return { ok: false, reason: withoutPeriod(errorSentence(error)) }
  }
}

/** Returns etcdctl's last error on stderr, with the cause of a failed connection. Skips JSON log lines. */
export const etcdctlError = ({ code, stderr }: EtcdctlResult): string => {
  const lines = stderr.split(/\r?\n/).filter((line) => line.trim() !== '' && !line.startsWith('{'))
  const error = lines.findLast((line) => /^(?:Error:|Failed to )/.test(line)) ?? lines.at(-1)
  const reason =
    error?.replace(/^Error: /, '').trim() ?? `etcdctl ended with exit code ${code} and no message`
  const cause = connectionCause(stderr)
  return cause === '' || reason.includes(cause) ? reason : `${reason} (${cause})`
}

/**
 * Extracts the TLS or TCP error from the client's log, or an empty string. etcdctl's own "context deadline
 * exceeded" is the same for a stopped member and for a wrong certificate.
 */
const connectionCause = (stderr: string): string => {
  // If etcd rejects a certificate, either its alert or the closed connection may be seen first.
  const [cause = ''] = TLS_CAUSE.exec(stderr) ?? TCP_CAUSE.exec(stderr) ?? []
  // The local address is dropped, because its port differs each time.
  const arrow = cause.indexOf('->')
  return (
    arrow < 0 ? cause : cause.slice(0, cause.lastIndexOf(' ', arrow) + 1) + cause.slice(arrow + 2)
  ).trim()
}

const TLS_CAUSE = /(?:tls|x509|remote error): ?[^"\\\n]*/
const TCP_CAUSE = /(?:dial|read|write) tcp [^"\\\n]*/
