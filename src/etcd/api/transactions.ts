/**
 * The input and output of `etcdctl txn`. It is the only command that reads keys from stdin, where they may
 * have any bytes and no other process sees them (etcdctl/ctlv3/command/txn_command.go).
 */
import { type Bytes, escapedByte, type KeyRange, type StoredKey } from '../../cluster/keys/keys.js'
import { Failure } from '../../failure.js'
import { asDecimal, asFields, asNumber, asObjects, asString, type Fields } from './replies.js'

/** Quotes bytes as a Go string literal, with `\xNN` for quotes, backslashes and all but printable ASCII. */
const goStringLiteral = (bytes: Bytes): string => `"${bytes.replace(/[^ !#-[\]-~]/g, escapedByte)}"`

/** Returns the stdin of an `etcdctl txn` that runs `requests` only if all `conditions` hold. */
const transactionInput = (conditions: readonly string[], requests: readonly string[]): string =>
  [...conditions, '', ...requests, '', '', ''].join('\n')

export interface PageRequest extends KeyRange {
  readonly limit: number
  readonly withValues: boolean
  /** Makes etcd load the whole range, whatever the limit, and sort it by value. */
  readonly isByValue?: boolean
  /** "0" means the newest. */
  readonly revision: string
  /** True if the member may answer without a quorum. */
  readonly isSerializable: boolean
}

/** By default etcd accepts this many operations in a transaction (server/embed/config.go). */
export const MAX_OPERATIONS = 128

const rangeRequestLine = ({
  from,
  to,
  limit,
  withValues,
  isByValue,
  revision,
  isSerializable,
}: PageRequest): string => {
  const flags = `--limit=${limit} --rev=${revision} --keys-only=${!withValues} --consistency=${isSerializable ? 's' : 'l'}`
  return `get ${flags}${isByValue ? ' --sort-by=VALUE' : ''} -- ${goStringLiteral(from)} ${goStringLiteral(to)}`
}

/** Returns the stdin of `etcdctl txn` that reads the first `limit` keys of each range. */
export const pageTransaction = (requests: readonly PageRequest[]): string =>
  transactionInput([], requests.map(rangeRequestLine))

export const isTransactionTooLarge = (stderr: string): boolean =>
  /too many operations|request is too large|larger than max/.test(stderr)

/** A write that happens only if the key was not changed. */
export interface GuardedPut extends Pick<StoredKey, 'key' | 'value' | 'lease'> {
  /** The revision of the key's last change; "0" if the key must not exist. */
  readonly ifRevision: string
}

/** Returns the stdin of an `etcdctl txn` that writes these keys only if all still have their `ifRevision`. */
export const putTransaction = (puts: readonly GuardedPut[]): string =>
  transactionInput(
    puts.map(({ key, ifRevision }) => `mod(${goStringLiteral(key)}) = "${ifRevision}"`),
    puts.map(
      ({ key, value, lease }) =>
        `put --lease=${lease || '0'} -- ${goStringLiteral(key)} ${goStringLiteral(value)}`,
    ),
  )

/**
 * Returns the stdin of an `etcdctl txn` that tests permissions and changes nothing: its deletions are in the
 * branch that is never taken.
 */
export const permissionTestTransaction = ({
  reads,
  deletes,
}: Record<'reads' | 'deletes', readonly Bytes[]>): string =>
  [
    '',
    ...reads.map((key) => `get -- ${goStringLiteral(key)}`),
    '',
    ...deletes.map((key) => `del -- ${goStringLiteral(key)}`),
    '',
    '',
  ].join('\n')

/** The message never quotes the output, which may hold the values of keys. */
const unreadableAnswerFailure = (): Failure =>
  new Failure({ what: 'cannot read the answer of etcdctl', why: 'it is not the JSON that was expected' })

/**
 * Parses a JSON reply of etcdctl whose only strings are names and base64, with each integer field as decimal
 * text. Throws Failure if it is not JSON.
 */
const parseKeysReply = (stdout: string): Fields => {
  try {
    return asFields(JSON.parse(stdout.replace(/": ?(-?\d{1,20})/g, '":"$1"')))
  } catch {
    throw unreadableAnswerFailure()
  }
}

/** Decodes a base64 JSON value into a string with one character for each byte. Empty if it is omitted. */
const asBytes = (value: unknown): Bytes => Buffer.from(asString(value), 'base64').toString('latin1')
/** Converts a decimal lease ID in JSON to signed hex. Empty if it is 0 or omitted. */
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
  if (range['header'] === undefined) throw unreadableAnswerFailure()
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

/**
 * Parses the answer to a `pageTransaction` into one page of keys for each of its `requests`. Throws Failure
 * if it is not JSON, or a page is missing.
 */
export const parsePages = (stdout: string, requests: number): readonly Page[] => {
  const answers = asObjects(parseKeysReply(stdout)['responses'])
  return Array.from({ length: requests }, (_, index) => asPage(answers[index]))
}

/** Returns whether `putTransaction` wrote its keys. Throws Failure if the output is not a reply of etcd. */
export const parseWritten = (stdout: string): boolean => {
  const reply = parseKeysReply(stdout)
  if (reply['header'] === undefined) throw unreadableAnswerFailure()
  return reply['succeeded'] === true
}

/** Parses `lease list`, and returns the IDs in signed hex. Throws Failure if it is not JSON. */
export const parseLeases = (stdout: string): readonly string[] =>
  asObjects(parseKeysReply(stdout)['leases']).map((row) => asLease(row['id'] ?? row['ID']))
