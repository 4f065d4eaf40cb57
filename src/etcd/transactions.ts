/**
 * The input and output of `etcdctl txn`. It is the only command that reads keys from stdin, where they may
 * have any bytes and no other process sees them (etcdctl/ctlv3/command/txn_command.go).
 */
import { type Bytes, escapedByte, type KeyRange, type StoredKey } from '../cluster/keys.js'
import { Failure } from '../failure.js'
import { asDecimal, asFields, asNumber, asObjects, asString, type Fields } from './replies.js'

/** Writes bytes as a string literal of Go. */
const literal = (bytes: Bytes): string => `"${bytes.replace(/[^ !#-[\]-~]/g, escapedByte)}"`

/**
 * The input has the conditions, the requests if they hold, and the requests if not. A blank line ends each.
 */
const transaction = (conditions: readonly string[], requests: readonly string[]): string =>
  [...conditions, '', ...requests, '', '', ''].join('\n')

export interface PageRequest extends KeyRange {
  readonly limit: number
  readonly withValues: boolean
  /** Makes etcd load the whole range, whatever the limit, and sort it by value. */
  readonly isByValue?: boolean
  /** "0" means the newest. */
  readonly revision: string
  /** True if the member may answer without a quorum. */
  readonly isLocal: boolean
}

/** By default etcd accepts this many operations in a transaction (server/embed/config.go). */
export const MAX_OPERATIONS = 128

const get = ({ from, to, limit, withValues, isByValue, revision, isLocal }: PageRequest): string => {
  const flags = `--limit=${limit} --rev=${revision} --keys-only=${!withValues} --consistency=${isLocal ? 's' : 'l'}`
  return `get ${flags}${isByValue ? ' --sort-by=VALUE' : ''} -- ${literal(from)} ${literal(to)}`
}

/** Returns the transaction that reads the first keys of each range. */
export const pageTransaction = (requests: readonly PageRequest[]): string =>
  transaction([], requests.map(get))

/** Checks whether an error of etcdctl says that a smaller transaction is needed. */
export const isTooLarge = (stderr: string): boolean =>
  /too many operations|request is too large|larger than max/.test(stderr)

/** A write that happens only if the key was not changed. */
export interface GuardedPut extends Pick<StoredKey, 'key' | 'value' | 'lease'> {
  /** The revision of the key's last change; "0" if the key must not exist. */
  readonly ifRevision: string
}

/** Returns the transaction that writes all of these keys, or none. */
export const putTransaction = (puts: readonly GuardedPut[]): string =>
  transaction(
    puts.map(({ key, ifRevision }) => `mod(${literal(key)}) = "${ifRevision}"`),
    puts.map(({ key, value, lease }) => `put --lease=${lease || '0'} -- ${literal(key)} ${literal(value)}`),
  )

/** The error never quotes the answer, which may hold values. */
const unreadable = (): Failure =>
  new Failure({ what: 'cannot read the answer of etcdctl', why: 'it is not the JSON that was expected' })

/** Parses JSON whose only strings are names and base64, with every integer as decimal text. */
const exactFields = (stdout: string): Fields => {
  try {
    return asFields(JSON.parse(stdout.replace(/": ?(-?\d{1,20})/g, '":"$1"')))
  } catch {
    throw unreadable()
  }
}

const asBytes = (value: unknown): Bytes => Buffer.from(asString(value), 'base64').toString('latin1')
const asLease = (value: unknown): string =>
  asDecimal(value) === '0' ? '' : BigInt(asDecimal(value)).toString(16)

export interface Page {
  readonly keys: readonly StoredKey[]
  readonly hasMore: boolean
  /** The number of keys in the whole range. */
  readonly total: number
}

const asPage = (answer: Fields | undefined): Page => {
  const response = asFields(answer?.['Response'])
  const range = asFields(response['ResponseRange'] ?? response['response_range'])
  if (range['header'] === undefined) throw unreadable()
  return {
    keys: asObjects(range['kvs']).map((row) => ({
      key: asBytes(row['key']),
      value: asBytes(row['value']),
      createRevision: asDecimal(row['create_revision']),
      modRevision: asDecimal(row['mod_revision']),
      lease: asLease(row['lease']),
    })),
    hasMore: range['more'] === true,
    total: asNumber(range['count']) ?? 0,
  }
}

/** Parses the answer to a `pageTransaction` with this number of requests. Throws Failure. */
export const parsePages = (stdout: string, requests: number): readonly Page[] => {
  const answers = asObjects(exactFields(stdout)['responses'])
  return Array.from({ length: requests }, (_, index) => asPage(answers[index]))
}

/** Parses the answer to `putTransaction`, and returns whether the keys were written. Throws Failure. */
export const parseWritten = (stdout: string): boolean => {
  const reply = exactFields(stdout)
  if (reply['header'] === undefined) throw unreadable()
  return reply['succeeded'] === true
}

/** Parses `lease list`, and returns the IDs in signed hex. Throws Failure. */
export const parseLeases = (stdout: string): readonly string[] =>
  asObjects(exactFields(stdout)['leases']).map((row) => asLease(row['id'] ?? row['ID']))
