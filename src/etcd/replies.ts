import type { HashKvEntry, HealthEntry, MemberListReply, StatusEntry, Answer } from '../cluster/answers.js'
import { Failure, sentenceOf, withoutStop } from '../failure.js'
import { sumOfUnits } from '../time/format.js'
import type { EtcdctlResult } from './etcdctl.js'

/** A JSON object; readers below turn its fields into typed values. */
export type Fields = Readonly<Record<string, unknown>>

/**
 * Parses etcdctl's JSON without losing a digit: every integer becomes its decimal text, whatever its size, since Go writes
 * 64-bit ids as bare numbers and JSON.parse rounds what is above 2^53. (The JSON gateway writes text itself: read alike.)
 * Throws Failure, with the first line of the answer, where it is no JSON. `what`: "endpoint status".
 */
export const parseExactJson = (text: string, what: string): unknown => {
  try {
    return JSON.parse(withQuotedIntegers(text)) as unknown
  } catch (cause) {
    throw unreadable(what, text, cause)
  }
}

/** Strings are passed over as wholes: what looks like a number inside of one is none. */
const withQuotedIntegers = (json: string): string => {
  const pieces: string[] = []
  for (let at = 0; at < json.length;) {
    const found = json.indexOf('"', at)
    const open = found < 0 ? json.length : found
    const close = endOfString(json, open)
    pieces.push(json.slice(at, open).replace(NUMBER, quoted), json.slice(open, close))
    at = close
  }
  return pieces.join('')
}

const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g
const quoted = (number: string): string => (/^-?\d+$/.test(number) ? `"${number}"` : number)

/** Behind the quote that closes the string that begins there; the end of the text where none does. */
const endOfString = (json: string, open: number): number => {
  for (let at = open + 1; at < json.length; at++) {
    if (json[at] === '"') return at + 1
    if (json[at] === '\\') at++
  }
  return json.length
}

/** An answer that is not what etcdctl is known to write; shows its first line. */
export const unreadable = (what: string, text: string, cause?: unknown): Failure => {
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

/** Objects of a list; Go writes null for an empty one, and leaves it out where it can. */
export const listOf = (value: unknown): Fields[] => (Array.isArray(value) ? value.filter(isFields) : [])

/** An object field; empty where it is left out. */
export const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {})

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

export const textsOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'string') : []

/** A 64-bit id as etcd prints it: lower-case hex without leading zeros; empty for 0 and where it is left out. */
export const hexIdOf = (value: unknown): string => {
  if (!isInteger(value)) return ''
  const id = BigInt.asUintN(64, BigInt(value))
  return id === 0n ? '' : id.toString(16)
}

/** A 64-bit number as decimal text; "0" where it is left out. */
export const decimalOf = (value: unknown): string => (isInteger(value) ? value : '0')

/** A number that is known to be small enough to be exact (sizes in bytes); undefined where it is left out. */
export const numberOf = (value: unknown): number | undefined => (isInteger(value) ? Number(value) : undefined)

/** As many digits as 64 bits can have: more are no number of etcd's, and take their time as one. */
const isInteger = (value: unknown): value is string => typeof value === 'string' && /^-?\d{1,20}$/.test(value)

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

/** Milliseconds of a Go duration (`925.4µs`, `1m2.5s`, `0s`); undefined where the text is none, as for an empty `took`. */
export const parseGoDuration = (text: string): number | undefined => {
  if (text === '0') return 0
  const total = sumOfUnits(text.startsWith('-') ? text.slice(1) : text, UNIT_MS)
  if (total === undefined) return undefined
  // To the nanosecond, which is what Go counts in: sums of fractions are off behind that.
  const exact = Math.round(total * 1e6) / 1e6
  return text.startsWith('-') ? -exact : exact
}

/*
 * Readers of `etcdctl -w json`, 3.4 to 3.7. etcdctl writes Go structs: zero, false and empty fields are left out, enums are
 * numbers, and naming styles mix. All readers take stdout alone (stderr holds log lines) and throw Failure where it is
 * not what etcdctl writes.
 */

/** `endpoint health`: one row an endpoint, in no order (etcdctl/ctlv3/command/ep_command.go, epHealth). */
export const parseEndpointHealth = (stdout: string): HealthEntry[] =>
  rowsOf(stdout, 'endpoint health').map((row) => {
    const took = textOf(row['took'])
    return {
      endpoint: textOf(row['endpoint']),
      healthy: row['health'] === true,
      took,
      tookMs: parseGoDuration(took),
      error: textOf(row['error']).trim(),
      cause: '',
    }
  })

/** `endpoint status`: endpoints that failed are left out (api/etcdserverpb/rpc.proto, StatusResponse). */
export const parseEndpointStatus = (stdout: string): StatusEntry[] =>
  rowsOf(stdout, 'endpoint status').map((row) => statusOf(textOf(row['Endpoint']), fieldsOf(row['Status'])))

/** The same of one member's JSON gateway, which writes numbers as text and no endpoint. */
export const parseGatewayStatus = (text: string, endpoint: string): StatusEntry => {
  const status = statusOf(endpoint, replyOf(text, 'endpoint status'))
  if (status.memberId === '' || status.version === '') throw unreadable('endpoint status', text)
  return status
}

const statusOf = (endpoint: string, status: Fields): StatusEntry => {
  const header = fieldsOf(status['header'])
  const downgrade = fieldsOf(status['downgradeInfo'])
  return {
    endpoint,
    clusterId: hexIdOf(header['cluster_id']),
    memberId: hexIdOf(header['member_id']),
    revision: decimalOf(header['revision']),
    version: textOf(status['version']),
    dbSize: numberOf(status['dbSize']) ?? 0,
    dbSizeInUse: numberOf(status['dbSizeInUse']) ?? 0,
    dbSizeQuota: numberOf(status['dbSizeQuota']),
    leader: hexIdOf(status['leader']),
    raftIndex: decimalOf(status['raftIndex']),
    raftAppliedIndex: decimalOf(status['raftAppliedIndex']),
    raftTerm: decimalOf(status['raftTerm']),
    isLearner: status['isLearner'] === true,
    storageVersion: textOf(status['storageVersion']),
    ...(downgrade['enabled'] === true ? { downgradeTo: textOf(downgrade['targetVersion']) } : {}),
    errors: textsOf(status['errors']),
  }
}

/** `member list`: a member without a name was added but never started. */
export const parseMemberList = (stdout: string): MemberListReply => {
  const reply = replyOf(stdout, 'member list')
  // No cluster is without members: an answer that names none was written by something else.
  if (!Array.isArray(reply['members'])) throw unreadable('member list', stdout)
  const header = fieldsOf(reply['header'])
  return {
    clusterId: hexIdOf(header['cluster_id']),
    memberId: hexIdOf(header['member_id']),
    members: listOf(reply['members']).map((member) => ({
      id: hexIdOf(member['ID']),
      name: textOf(member['name']),
      peerUrls: textsOf(member['peerURLs']),
      clientUrls: textsOf(member['clientURLs']),
      isLearner: member['isLearner'] === true,
    })),
  }
}

/**
 * `endpoint hashkv`: what the member says of its own keys. `revision`: the newest it has; `hashRevision`: the one that was hashed,
 * "0" before 3.6, which does not tell. All decimal text.
 */
export const parseEndpointHashKv = (stdout: string): HashKvEntry[] =>
  rowsOf(stdout, 'endpoint hashkv').map((row) => {
    const reply = fieldsOf(row['HashKV'])
    const header = fieldsOf(reply['header'])
    return {
      endpoint: textOf(row['Endpoint']),
      memberId: hexIdOf(header['member_id']),
      revision: decimalOf(header['revision']),
      hash: decimalOf(reply['hash']),
      compactRevision: decimalOf(reply['compact_revision']),
      hashRevision: decimalOf(reply['hash_revision']),
    }
  })

/** `lease grant`: the lease's id in hex, as etcdctl takes it back. */
export const parseLeaseGrant = (stdout: string): string => {
  const reply = replyOf(stdout, 'lease grant')
  const id = hexIdOf(reply['ID'] ?? reply['id'])
  if (id === '') throw unreadable('lease grant', stdout)
  return id
}

const rowsOf = (stdout: string, what: string) => {
  const rows = parseExactJson(stdout, what)
  if (rows === null) return []
  if (!Array.isArray(rows) || !rows.every(isFields)) throw unreadable(what, stdout)
  return rows
}

const replyOf = (stdout: string, what: string) => {
  const reply = parseExactJson(stdout, what)
  if (!isFields(reply)) throw unreadable(what, stdout)
  return reply
}

/** What one `endpoint health` says of its one endpoint; exit 1 comes with a row that says why. */
export const healthAnswer = (result: EtcdctlResult, endpoint: string): Answer<HealthEntry> => {
  // A program that never reached etcd (a bad flag, a certificate that cannot be read) writes no row.
  const answer = answerOf(
    { ...result, code: result.stdout.trim() === '' ? result.code || 1 : 0 },
    parseEndpointHealth,
  )
  if (!answer.ok) return answer
  const row = answer.value.find((entry) => entry.endpoint === endpoint)
  if (!row) return { ok: false, reason: reasonOf(result) }
  return { ok: true, value: row.healthy ? row : { ...row, cause: connectionCause(result.stderr) } }
}

/** What one `endpoint status` says of its one endpoint; a failed endpoint is left out of the rows. */
export const statusAnswer = (result: EtcdctlResult, endpoint: string): Answer<StatusEntry> => {
  const answer = answerOf(result, parseEndpointStatus)
  if (!answer.ok) return answer
  const row = answer.value.find((entry) => entry.endpoint === endpoint)
  return row ? { ok: true, value: row } : { ok: false, reason: reasonOf(result) }
}

/** Is authentication switched on, by the end of `statusAsStranger`? undefined where it does not tell. */
export const authenticationOf = ({ code, stderr }: EtcdctlResult): boolean | undefined => {
  if (code === 0) return false
  return /authentication failed/.test(stderr) ? true : undefined
}

/** What one `endpoint hashkv` says of its one endpoint; a failed endpoint is left out of the rows. */
export const hashKvAnswer = (result: EtcdctlResult, endpoint: string): Answer<HashKvEntry> => {
  const answer = answerOf(result, parseEndpointHashKv)
  if (!answer.ok) return answer
  const row = answer.value.find((entry) => entry.endpoint === endpoint)
  return row ? { ok: true, value: row } : { ok: false, reason: reasonOf(result) }
}

/** The answer of a call that fails as a whole: what `parse` reads, or the reason etcdctl gave on stderr. */
export const answerOf = <T>(result: EtcdctlResult, parse: (stdout: string) => T): Answer<T> => {
  if (result.code !== 0) return { ok: false, reason: reasonOf(result) }
  try {
    return { ok: true, value: parse(result.stdout) }
  } catch (error) {
    return { ok: false, reason: withoutStop(sentenceOf(error)) }
  }
}

/** etcdctl's own last word on stderr, with what the connection failed with; its JSON log lines are left out. */
export const reasonOf = ({ code, stderr }: EtcdctlResult): string => {
  const lines = stderr.split(/\r?\n/).filter((line) => line.trim() !== '' && !line.startsWith('{'))
  const error = lines.findLast((line) => /^(?:Error:|Failed to )/.test(line)) ?? lines.at(-1)
  const reason =
    error?.replace(/^Error: /, '').trim() ?? `etcdctl ended with exit code ${code} and no message`
  const cause = connectionCause(stderr)
  return cause === '' || reason.includes(cause) ? reason : `${reason} (${cause})`
}

/**
 * Why the connection failed, from the client's log: "context deadline exceeded" alone does not tell a stopped member from a
 * wrong certificate. Empty where the log does not tell.
 */
const connectionCause = (stderr: string): string => {
  // Where etcd refuses a certificate, whether its alert or the end of the connection is seen first is a matter of luck.
  const [cause = ''] = TLS_CAUSE.exec(stderr) ?? TCP_CAUSE.exec(stderr) ?? []
  // Our own port is another one each time, and tells nothing.
  const arrow = cause.indexOf('->')
  return (
    arrow < 0 ? cause : cause.slice(0, cause.lastIndexOf(' ', arrow) + 1) + cause.slice(arrow + 2)
  ).trim()
}

const TLS_CAUSE = /(?:tls|x509|remote error): ?[^"\\\n]*/
const TCP_CAUSE = /(?:dial|read|write) tcp [^"\\\n]*/
