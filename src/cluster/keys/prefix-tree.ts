/** Bytes by prefix, in bounded memory. Keys are in latin1: one character for each byte. */

/** The figures of the keys that have one prefix, and no longer one that is known. */
export interface PrefixNode {
  readonly id: number
  readonly prefix: string
  readonly children: Map<string, PrefixNode>
  /** Of all revisions. */
  bytes: number
  revisions: number
  /** Set when all revisions are counted. */
  liveBytes: number
  keys: number
  /** True if keys were counted here that have a longer prefix, for which there was no room then. */
  isCrowded: boolean
}

const MAX_DEPTH = 6
const MAX_PREFIX_LENGTH = 120
/** Up to this many prefixes, each is counted from its first key on. */
const FREE_NODES = 10_000
/** An ID has 16 bits. */
const MAX_NODES = 60_000
/** Later prefixes get in by chance, in proportion to their bytes: about this many in a whole database. */
const LOTS = 4000

const KUBERNETES = '/registry/'

/**
 * Returns the lengths of a key's prefixes, the shortest first. Those of Kubernetes end with the resource,
 * which may follow an API group. A key without directories has its first word as its prefix.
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
  const grow = (prefix: string): PrefixNode => {
    const counts = { bytes: 0, revisions: 0, liveBytes: 0, keys: 0 }
    nodes.push({ id: nodes.length, prefix, children: new Map(), ...counts, isCrowded: false })
    return nodes.at(-1)!
  }
  const root = grow('')
  /** Counts a revision, and returns its node. `lot` is a number from 0 to 1 that looks random. */
  const add = (key: string, bytes: number, lot: number): PrefixNode => {
    const mayGrow = nodes.length < (lot * dbSize < bytes * LOTS ? MAX_NODES : FREE_NODES)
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
        child = grow(Buffer.from(prefix, 'latin1').toString('latin1'))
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
 * Chooses the most informative prefixes, the largest first. Each key counts once, for the longest of them
 * that it has. A large prefix is divided if it is only a directory of other prefixes, and one of those stands
 * out. `isEstimate` means that a prefix may lack keys that came before there was room for it.
 */
export const choosePrefixes = (
  nodes: readonly PrefixNode[],
): { readonly rows: readonly PrefixRow[]; readonly isEstimate: boolean } => {
  const totals: PrefixRow[] = []
  // A child is younger than its parent.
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
  const kept = all.slice(0, MAX_ROWS).map(({ prefix }) => prefix)
  const homes = [...new Set([...kept, ''])].sort((a, b) => b.length - a.length)
  const homeOfRow = all.map(({ prefix }) => homes.find((home) => prefix.startsWith(home)))
  const rows = homes.map((home) =>
    sumOfRows(
      home,
      all.filter((_, at) => homeOfRow[at] === home),
    ),
  )
  return { rows: rows.filter(({ bytes }) => bytes > 0).sort(largestFirst), isEstimate }
}
