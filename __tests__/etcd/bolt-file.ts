/** Writes etcd databases for tests, with their pages in any order and stale ones between them. */

export interface Revision {
  /** Encoded as latin1. */
  readonly key: string
  /** Undefined for a deletion. */
  readonly valueBytes: number | undefined
  readonly lease: number
}

const PAGE = 4096
/** Every value consists of this byte. */
export const VALUE_BYTE = 0xfb

type Row = readonly [key: Buffer, value: Buffer]

const varint = (number: number): number[] =>
  number < 128 ? [number] : [128 + (number % 128), ...varint(Math.floor(number / 128))]

const words = (...sized: readonly (readonly [bytes: number, value: number])[]): Buffer =>
  Buffer.concat(
    sized.map(([bytes, value]) => {
      const buffer = Buffer.alloc(bytes)
      buffer.writeUIntLE(value, 0, Math.min(bytes, 6))
      return buffer
    }),
  )

const revisionBytes = (revision: number, mark = ''): Buffer =>
  Buffer.concat([words([8, revision]).reverse(), Buffer.from('_'), Buffer.alloc(8), Buffer.from(mark)])

const keyRow = ({ key, valueBytes, lease }: Revision, revision: number): Row => {
  const name = [Buffer.of(10, ...varint(key.length)), Buffer.from(key, 'latin1')]
  if (valueBytes === undefined) return [revisionBytes(revision, 't'), Buffer.concat(name)]
  const counters = Buffer.of(16, 2, 24, ...varint(revision), 32, 1)
  const value =
    valueBytes === 0 ? [] : [Buffer.of(42, ...varint(valueBytes)), Buffer.alloc(valueBytes, VALUE_BYTE)]
  const leased = lease === 0 ? [] : [Buffer.of(48, ...varint(lease))]
  return [revisionBytes(revision), Buffer.concat([...name, counters, ...value, ...leased])]
}

/** Returns a leaf or, with `children`, a branch, without its padding. */
const nodeBytes = (id: number, rows: readonly Row[], children?: readonly number[]): Buffer => {
  let position = 16 * rows.length
  const elements = rows.map(([key, value], at) => {
    const element = children
      ? words([4, position], [4, key.length], [8, children[at]!])
      : words([4, 0], [4, position], [4, key.length], [4, value.length])
    position += key.length + value.length - 16
    return element
  })
  const body = Buffer.concat([...elements, ...rows.flat()])
  const overflow = Math.ceil((16 + body.length) / PAGE) - 1
  return Buffer.concat([words([8, id], [2, children ? 1 : 2], [2, rows.length], [4, overflow]), body])
}

const inGroups = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.max(1, Math.ceil(all.length / size)) }, (_, at) =>
    all.slice(at * size, (at + 1) * size),
  )

/** Returns a database with these revisions, from `first` on, and the leases 1 to `leases`. */
export const boltFile = (
  revisions: readonly Revision[],
  { first = 2, fanOut = 3, leases = 0, bumpedTo = 0 } = {},
): Buffer => {
  const pages: Buffer[] = [Buffer.alloc(PAGE), Buffer.alloc(PAGE)]
  let next = 2
  const store = (rows: readonly Row[], children?: readonly number[]): number => {
    const [id, bytes] = [next, nodeBytes(next, rows, children)]
    next += Math.ceil(bytes.length / PAGE)
    pages.push(Buffer.concat([bytes], (next - id) * PAGE))
    return id
  }
  const tree = (rows: readonly Row[]): number => {
    // The newest leaf comes first, and each has a free page before it that still holds its rows.
    let level = inGroups(rows, fanOut)
      .reverse()
      .map((group) => ({ key: group[0]?.[0] ?? Buffer.alloc(0), id: (store(group), store(group)) }))
      .reverse()
    while (level.length > 1) {
      level = inGroups(level, fanOut).map((group) => ({
        key: group[0]!.key,
        id: store(
          group.map(({ key }) => [key, Buffer.alloc(0)]),
          group.map(({ id }) => id),
        ),
      }))
    }
    return level[0]!.id
  }
  const bucket = (name: string, rows: readonly Row[]): Row => [
    Buffer.from(name),
    rows.length < 3 && rows.flat().every(({ length }) => length < 100)
      ? Buffer.concat([Buffer.alloc(16), nodeBytes(0, rows)])
      : words([8, tree(rows)], [8, 0]),
  ]
  const leaseRows = Array.from({ length: leases }, (_, at): Row => [
    words([8, at + 1]).reverse(),
    Buffer.of(8, ...varint(at + 1), 16, ...varint(600 + at)),
  ])
  const bump: Row[] = bumpedTo === 0 ? [] : [[revisionBytes(bumpedTo), Buffer.alloc(0)]]
  const root = store([
    bucket('key', [...revisions.map((one, at) => keyRow(one, first + at)), ...bump]),
    bucket('lease', leaseRows),
    bucket(
      'meta',
      ['finished', 'scheduled'].map((name) => [Buffer.from(`${name}CompactRev`), revisionBytes(first - 1)]),
    ),
  ])
  const header = (top: number, commit: number) =>
    words([16, 0], [4, 0xed0cdaed], [4, 2], [8, PAGE], [16, top], [8, 0], [8, next], [8, commit])
  header(0, 6).copy(pages[0]!)
  header(root, 7).copy(pages[1]!)
  return Buffer.concat(pages)
}
