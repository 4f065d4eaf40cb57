/** Sums database bytes by key prefix, in bounded memory. Keys are in latin1: one character for each byte. */

/** The totals of the keys for which this is the longest known prefix. */
export interface PrefixNode {
  readonly id: number
  readonly prefix: string
  readonly children: Map<string, PrefixNode>
  /** The size of all revisions. */
  bytes: number
  revisions: number
  /** `liveBytes` and `keys` are 0 until the caller fills them in, after the last revision was added. */
  liveBytes: number
  keys: number
  /** True if keys with a longer prefix were counted here, because the tree had no room for that prefix. */
  isCrowded: boolean
}

const MAX_DEPTH = 6
const MAX_PREFIX_LENGTH = 120
/** The first prefixes, up to this number, each get a node at once and are counted exactly. */
const EXACT_NODES = 10_000
/** An ID has 16 bits. */
const MAX_NODES = 60_000
/** Further prefixes get a node by chance, in proportion to their bytes: about this many per database. */
const SAMPLED_NODES = 4000

const KUBERNETES = '/registry/'

/**
 * Returns the lengths of a key's prefixes, shortest first. For a Kubernetes key, the longest prefix is the
 * resource, which may follow an API group. A key without directories has its first word as its prefix.
 */
export const prefixLengths = (key: string): readonly number[] => {
  const lengths: number[] = []
  const separators = key.startsWith('/') ? '/' : '/:|'
  const end = Math.min(key.length, MAX_PREFIX_LENGTH)
  for (let at = 1; at < end && lengths.length < MAX_DEPTH; at++)
    if (separators.includes(key.charAt(at))) lengths.push(at + 1)
  if (key.startsWith(KUBERNETES)) return lengths.slice(0, key.slice(0, lengths[1]).includes('.') ? 3 : 2)
  if (lengths.length > 0) return lengths
  const word = /^[/_.]?[A-Z]{1,40}(?:[-_.#]|(?=\d))/i.exec(key)
  return word ? [word[0].length] : []
}

/** Returns an empty tree for a database of about `dbSize` bytes. */
export const prefixTree = (dbSize: number) => {
  const nodes: PrefixNode[] = []
  const addNode = (prefix: string): PrefixNode => {
    const counts = { bytes: 0, revisions: 0, liveBytes: 0, keys: 0 }
    nodes.push({ id: nodes.length, prefix, children: new Map(), ...counts, isCrowded: false })
    return nodes.at(-1)!
  }
  const root = addNode('')
  /** Counts a revision, and returns its node. `random` is a pseudo-random number from 0 to 1. */
  const add = (key: string, bytes: number, random: number): PrefixNode => {
    const isSampled = random * dbSize < bytes * SAMPLED_NODES
    const mayGrow = nodes.length < (isSampled ? MAX_NODES : EXACT_NODES)
    let node = root
    for (const length of prefixLengths(key)) {
      const prefix = key.slice(0, length)
      let child = node.children.get(prefix)
      if (child === undefined && !mayGrow) {
        node.isCrowded = true
        break
      }
      if (child === undefined) {
        // A slice would keep the whole key in memory.
        child = addNode(Buffer.from(prefix, 'latin1').toString('latin1'))
        node.children.set(child.prefix, child)
      }
      node = child
    }
    node.bytes += bytes
    node.revisions++
    return node
  }
  return { nodes: nodes as readonly PrefixNode[], add }
}

export type PrefixRow = Pick<PrefixNode, 'prefix' | 'bytes' | 'liveBytes' | 'keys'>

const MAX_ROWS = 20

const sumOfRows = (prefix: string, rows: readonly PrefixRow[]): PrefixRow => ({
  prefix,
  bytes: rows.reduce((sum, row) => sum + row.bytes, 0),
  liveBytes: rows.reduce((sum, row) => sum + row.liveBytes, 0),
  keys: rows.reduce((sum, row) => sum + row.keys, 0),
})

const largestFirst = (a: PrefixRow, b: PrefixRow): number =>
  b.bytes - a.bytes || (a.prefix < b.prefix ? -1 : 1)

/**
 * Chooses the most informative prefixes, the largest first. Each key is counted once, for its longest chosen
 * prefix. A large prefix is split if it has few bytes of its own and one of its children stands out.
 * `isEstimate` means that a prefix may lack keys that were counted before the tree had room for it.
 */
export const choosePrefixes = (
  nodes: readonly PrefixNode[],
): { readonly rows: readonly PrefixRow[]; readonly isEstimate: boolean } => {
  const totals: PrefixRow[] = []
  // A child is created after its parent, so reverse order visits children first.
  for (const node of nodes.toReversed())
    totals[node.id] = sumOfRows(node.prefix, [
      node,
      ...[...node.children.values()].map(({ id }) => totals[id]!),
    ])
  let isEstimate = false
  const divide = (node: PrefixNode): readonly PrefixRow[] => {
    const whole = totals[node.id]!
    const children = [...node.children.values()]
    const tenth = whole.bytes / 10
    const standsOut = children.some(({ id }) => totals[id]!.bytes > tenth)
    const isLarge = whole.bytes >= totals[0]!.bytes / 10
    const isDivided =
      node.prefix === '' || node.prefix.startsWith(KUBERNETES) || (isLarge && standsOut && node.bytes < tenth)
    if (!isDivided) return [whole]
    isEstimate ||= node.isCrowded
    return [sumOfRows(node.prefix, [node]), ...children.flatMap(divide)]
  }
  const all = divide(nodes[0]!)
    .filter(({ bytes }) => bytes > 0)
    .sort(largestFirst)
  const largest = all.slice(0, MAX_ROWS).map(({ prefix }) => prefix)
  const longestFirst = [...new Set([...largest, ''])].sort((a, b) => b.length - a.length)
  const ownerOfRow = all.map(({ prefix }) => longestFirst.find((owner) => prefix.startsWith(owner)))
  const rows = longestFirst.map((owner) =>
    sumOfRows(
      owner,
      all.filter((_, at) => ownerOfRow[at] === owner),
    ),
  )
  return { rows: rows.filter(({ bytes }) => bytes > 0).sort(largestFirst), isEstimate }
}
