/**
 * Finds the newest revision of each key among revisions that come in any order, in bounded memory. The table
 * uses open addressing and stores a hash of each key. When it is full, it samples: it keeps every second key,
 * then every fourth, and so on.
 */

/** 34 bytes each, so 44 MB. */
const MAX_SLOTS = 1_300_000
const MAX_LOAD = 0.85

export interface KeyRevision {
  readonly revision: number
  /** The size of the key and its value. */
  readonly bytes: number
  readonly isDeletion: boolean
  /** A hash of the lease's ID, of at most 32 bits; 0 for none. */
  readonly lease: number
  /** The ID of its prefix, of at most 16 bits. */
  readonly node: number
}

export interface KeyTally {
  readonly revisions: number
  readonly allBytes: number
  /** 0 if it is deleted. */
  readonly liveBytes: number
  readonly lease: number
  readonly node: number
}

/** Returns a hash of 53 bits that is never 0 (cyrb53, which is in the public domain). */
export const hashOfKey = (key: string, seed: number): number => {
  let [a, b] = [0xdeadbeef ^ seed, 0x41c6ce57 ^ seed]
  for (let at = 0; at < key.length; at++) {
    a = Math.imul(a ^ key.charCodeAt(at), 2654435761)
    b = Math.imul(b ^ key.charCodeAt(at), 1597334677)
  }
  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909)
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909)
  return 2 ** 32 * (b & 0x1fffff) + (a >>> 0) || 1
}

/** Returns an empty table with room for `keys` keys, or for as many as the limit allows. */
export const keyTable = (keys: number) => {
  const slots = Math.min(MAX_SLOTS, Math.ceil(keys / MAX_LOAD) + 2)
  const [hashes, newest] = [new Float64Array(slots), new Float64Array(slots)]
  const [revisions, live, leases] = [new Uint32Array(slots), new Uint32Array(slots), new Uint32Array(slots)]
  const [allBytes, nodes] = [new Float32Array(slots), new Uint16Array(slots)]
  const columns = [hashes, newest, revisions, live, leases, allBytes, nodes]
  let [used, sampleRate] = [0, 1]

  const isKept = (hash: number): boolean => Math.floor(hash / 2 ** 32) % sampleRate === 0
  const slotOf = (hash: number): number => {
    let slot = (hash >>> 0) % slots
    while (hashes[slot] !== 0 && hashes[slot] !== hash) slot = (slot + 1) % slots
    return slot
  }
  /** Drops every second key. Starts at an empty slot, so that each kept key can move toward its own slot. */
  const thinOut = (): void => {
    sampleRate *= 2
    const gap = hashes.indexOf(0)
    for (let step = 1; step < slots; step++) {
      const from = (gap + step) % slots
      const hash = hashes[from]!
      if (hash === 0) continue
      const to = isKept(hash) ? slotOf(hash) : undefined
      if (to === from) continue
      if (to === undefined) used--
      for (const column of columns) {
        if (to !== undefined) column[to] = column[from]!
        column[from] = 0
      }
    }
  }
  const tallyAt = (slot: number): KeyTally => ({
    revisions: revisions[slot]!,
    allBytes: allBytes[slot]!,
    liveBytes: live[slot]!,
    lease: leases[slot]!,
    node: nodes[slot]!,
  })
  return {
    /** Counts a revision. Returns what is known of its key now, or undefined if the key is not kept. */
    add: (hash: number, row: KeyRevision): KeyTally | undefined => {
      if (used >= slots * MAX_LOAD) thinOut()
      if (!isKept(hash)) return undefined
      const slot = slotOf(hash)
      if (hashes[slot] === 0) used++
      hashes[slot] = hash
      revisions[slot]!++
      allBytes[slot]! += row.bytes
      if (row.revision >= newest[slot]!) {
        newest[slot] = row.revision
        live[slot] = row.isDeletion ? 0 : row.bytes
        // Zeroed memory is allocated only when it is written, and most keys have no lease.
        if (leases[slot] !== row.lease) leases[slot] = row.lease
        nodes[slot] = row.node
      }
      return tallyAt(slot)
    },
    forEach: (visit: (key: KeyTally) => void): void => {
      for (let slot = 0; slot < slots; slot++) if (hashes[slot] !== 0) visit(tallyAt(slot))
    },
    /** Returns the number of different leases that the kept keys have. */
    leasesInUse: (): number => {
      const leased = new Uint32Array(leases.reduce((sum, lease) => sum + Number(lease !== 0), 0))
      let next = 0
      for (const lease of leases) if (lease !== 0) leased[next++] = lease
      return leased.sort().reduce((sum, lease, at) => sum + Number(lease !== leased[at - 1]), 0)
    },
    /** One in this many keys is kept. */
    oneIn: (): number => sampleRate,
  }
}
