/**
 * Sums up what fills an etcd database, in bounded memory. host/sh/inspect/key-sizes.sh prints a `row` line
 * for each revision of each key, and documents the other lines. If there are too many keys to track, the key
 * table keeps a sample: one key in `table.oneIn()`.
 */
import { isUtf8 } from 'node:buffer'
import { hashOfKey, keyTable } from '../../cluster/keys/key-table.js'
import { choosePrefixes, type PrefixNode, prefixTree } from '../../cluster/keys/prefix-tree.js'
import type { DatabaseContents } from '../../cluster/status/diagnosis.js'

const TOP = 10
const MAX_SHOWN_BYTES = 200
/** A revision takes at least this much of a database: its header, its number, a name and three counters. */
const MIN_ROW_BYTES = 42
/** etcdserverpb.AlarmType. */
const ALARMS: Readonly<Record<string, string>> = { 1: 'NOSPACE', 2: 'CORRUPT' }

/** Returns a latin1 key as one short line of text, with `\xNN` for unprintable bytes and the backslash. */
export const printableKey = (key: string): string => {
  const whole = Buffer.from(key, 'latin1')
  const isText = isUtf8(whole)
  const encoding = isText ? 'utf8' : 'latin1'
  const escaped = (character: string): string =>
    Buffer.from(character, encoding).toString('hex').replace(/../g, '\\x$&')
  const text = whole.toString(encoding, 0, MAX_SHOWN_BYTES)
  const shown = text.replace(isText ? /[\p{C}\p{Zl}\p{Zp}\\]/gu : /[^ -[\]-~]/g, escaped)
  return whole.length > MAX_SHOWN_BYTES ? `${shown.replace(/\ufffd$/, '')}…` : shown
}

/** Returns a list of the keys with the highest scores. A key that is offered again keeps its higher score. */
const topKeys = () => {
  const top: { hash: number; key: string; score: number; bytes: number }[] = []
  const offer = (hash: number, key: string, score: number, bytes: number): void => {
    if (top.length === TOP && score <= top[TOP - 1]!.score) return
    const known = top.find((entry) => entry.hash === hash)
    if (known === undefined) top.push({ hash, key, score, bytes })
    else if (score > known.score) Object.assign(known, { score, bytes })
    top.sort((a, b) => b.score - a.score).splice(TOP)
  }
  return { top, offer }
}

const emptyTotals = (dbSize: number, maxTrackedKeys: number) => ({
  tree: prefixTree(dbSize),
  table: keyTable(maxTrackedKeys),
  rewritten: topKeys(),
  largest: topKeys(),
  alarms: new Set<string>(),
  counts: { revision: 0, compacted: 0, leases: 0, longestTtl: 0, leasedRevisions: 0, truncatedKeys: 0 },
})

type Totals = ReturnType<typeof emptyTotals>

const wholeNumber = (text = ''): number => (Number.isSafeInteger(Number(text)) ? Number(text) : 0)

/** Every key is decoded into this buffer. A buffer for each would be megabytes of garbage a second. */
const SCRATCH = Buffer.alloc(8192)

/** Counts a line `row REVISION VALUE-BYTES LEASE KEY-BYTES KEY-OFFSET BASE64`. A deletion has -1 bytes. */
const countRow = ({ tree, table, rewritten, largest, counts }: Totals, fields: readonly string[]) => {
  const numbers = fields.slice(1, 6).map(wholeNumber)
  const [revision = 0, valueBytes = 0, lease = 0, keyBytes = 0, keyOffset = 0] = numbers
  if (keyBytes < 1) return
  const decoded = SCRATCH.write(fields[6] ?? '', 'base64')
  const key = SCRATCH.toString('latin1', keyOffset, Math.min(decoded, keyOffset + keyBytes))
  const bytes = keyBytes + Math.max(0, valueBytes)
  const hash = hashOfKey(key, keyBytes)
  // The tree samples prefixes with a pseudo-random number. The golden ratio varies it between revisions.
  const { id: node } = tree.add(key, bytes, (hash / 2 ** 53 + revision * 0.618033988749895) % 1)
  const keyStats = table.add(hash, { revision, bytes, isDeletion: valueBytes < 0, lease, node })
  if (keyStats && keyStats.revisions > 1) rewritten.offer(hash, key, keyStats.revisions, keyStats.allBytes)
  if (valueBytes > 0) largest.offer(hash, key, valueBytes, valueBytes)
  counts.revision = Math.max(counts.revision, revision)
  if (lease !== 0) counts.leasedRevisions++
  if (key.length < keyBytes) counts.truncatedKeys++
}

/**
 * Sets the live keys and bytes of each prefix. If the keys were sampled, the share of live data in the sample
 * is extrapolated. The total bytes of a prefix are exact even then.
 */
const countLiveKeys = (nodes: readonly PrefixNode[], table: Totals['table']): void => {
  const samples = nodes.map(() => ({ keys: 0, liveBytes: 0, revisions: 0, bytes: 0 }))
  table.forEach(({ node, liveBytes, revisions, allBytes }) => {
    const sample = samples[node]!
    sample.keys += Number(liveBytes > 0)
    sample.liveBytes += liveBytes
    sample.revisions += revisions
    sample.bytes += allBytes
  })
  const extrapolate = (part: number, whole: number, all: number): number =>
    table.oneIn() === 1 ? part : Math.min(all, Math.round(whole === 0 ? all : (all * part) / whole))
  for (const node of nodes) {
    const { keys, liveBytes, revisions, bytes } = samples[node.id]!
    node.keys = extrapolate(keys, revisions, node.revisions)
    node.liveBytes = extrapolate(liveBytes, bytes, node.bytes)
  }
}

const summarizeTotals = (totals: Totals, isConsistent: boolean): DatabaseContents => {
  const { tree, table, counts } = totals
  countLiveKeys(tree.nodes, table)
  const { rows, isEstimate } = choosePrefixes(tree.nodes)
  const sum = (field: 'keys' | 'revisions' | 'bytes' | 'liveBytes'): number =>
    tree.nodes.reduce((total, node) => total + node[field], 0)
  const isSampled = table.oneIn() > 1
  const leasesInUse = isSampled ? counts.leasedRevisions : table.leasesInUse()
  const estimates = [
    !isConsistent &&
      'all key statistics, because the database changed while it was read, or a page could not be read',
    isSampled &&
      `the numbers of keys, the shares of history and the keys most often rewritten, which come from one key in ${table.oneIn()}`,
    isEstimate && 'the bytes of each prefix, which may be a little low, because there are very many prefixes',
    counts.truncatedKeys > 0 &&
      'the history of keys with names over 4 KiB, which are told apart only by their start',
  ]
  return {
    revision: counts.revision,
    compactedRevision: counts.compacted,
    keys: sum('keys'),
    revisions: sum('revisions'),
    liveBytes: sum('liveBytes'),
    historyBytes: sum('bytes') - sum('liveBytes'),
    prefixes: rows.map(({ prefix, keys, bytes, liveBytes }) => ({
      prefix: printableKey(prefix),
      // The figures leave out keys that a longer prefix in the list covers.
      isRest: rows.some((other) => other.prefix !== prefix && other.prefix.startsWith(prefix)),
      keys,
      liveBytes,
      historyBytes: bytes - liveBytes,
    })),
    mostRewritten: totals.rewritten.top.map(({ key, score, bytes }) => ({
      key: printableKey(key),
      revisions: score,
      bytes,
    })),
    largestValues: totals.largest.top.map(({ key, bytes }) => ({ key: printableKey(key), bytes })),
    leases: {
      count: counts.leases,
      withoutKeys: Math.max(0, counts.leases - leasesInUse),
      longestTtlSeconds: counts.longestTtl,
    },
    alarms: [...totals.alarms],
    estimates: estimates.filter((estimate) => estimate !== false),
  }
}

/**
 * Returns a reader for a database of about `dbSize` bytes. Pass every line to `take`. `contents` then returns
 * the result, or undefined if the `end` line is missing. `soFar` needs no such line. Only tests pass
 * `maxTrackedKeys`.
 */
export const keySizesReader = (dbSize: number, maxTrackedKeys = 1000 + dbSize / MIN_ROW_BYTES) => {
  let totals: Totals | undefined
  // Set by the `end` line: true if no write disturbed the scan.
  let isConsistent: boolean | undefined
  const take = (line: string): void => {
    const fields = line.split(' ', 7)
    const [lineKind, first = ''] = fields
    if (lineKind === 'start') return void ([totals, isConsistent] = [undefined, undefined])
    if (!['row', 'revision', 'lease', 'alarm', 'compacted', 'end'].includes(lineKind!)) return
    totals ??= emptyTotals(dbSize, maxTrackedKeys)
    const { counts } = totals
    if (lineKind === 'row') countRow(totals, fields)
    else if (lineKind === 'revision') counts.revision = Math.max(counts.revision, wholeNumber(first))
    else if (lineKind === 'compacted') counts.compacted = wholeNumber(first)
    else if (lineKind === 'end') isConsistent = first === '1'
    else if (lineKind === 'alarm' && Object.hasOwn(ALARMS, first)) totals.alarms.add(ALARMS[first]!)
    else if (lineKind === 'lease') {
      counts.leases++
      counts.longestTtl = Math.max(counts.longestTtl, wholeNumber(first))
    }
  }
  const contents = (): DatabaseContents | undefined =>
    totals && isConsistent !== undefined ? summarizeTotals(totals, isConsistent) : undefined
  const soFar = (): DatabaseContents | undefined => totals && summarizeTotals(totals, false)
  return { take, contents, soFar }
}
