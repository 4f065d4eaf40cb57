/** bbolt stores its headers in the byte order of the processor, and cannot open a file with the other one. */

export interface ByteOrder {
  readonly isBigEndian: boolean
  readonly u16: (bytes: Buffer, at: number) => number
  readonly u32: (bytes: Buffer, at: number) => number
  readonly u64: (bytes: Buffer, at: number) => bigint
}

const ORDERS: readonly ByteOrder[] = [
  {
    isBigEndian: false,
    u16: (bytes, at) => bytes.readUInt16LE(at),
    u32: (bytes, at) => bytes.readUInt32LE(at),
    u64: (bytes, at) => bytes.readBigUInt64LE(at),
  },
  {
    isBigEndian: true,
    u16: (bytes, at) => bytes.readUInt16BE(at),
    u32: (bytes, at) => bytes.readUInt32BE(at),
    u64: (bytes, at) => bytes.readBigUInt64BE(at),
  },
]

const MAGIC = 0xed0cdaed
const META_BYTES = 64

/** Returns the byte order of a bbolt meta header, or undefined if `meta` does not start with one. */
export const byteOrderOf = (meta: Buffer): ByteOrder | undefined =>
  meta.length < META_BYTES ? undefined : ORDERS.find(({ u32 }) => u32(meta, 0) === MAGIC)

/**
 * Returns why etcd on `machine` (`uname -m`) cannot read a snapshot, or undefined if it can. s390x is the
 * only big-endian architecture that etcd is released for.
 */
export const byteOrderMismatch = (isBigEndian: boolean, machine: string): string | undefined =>
  machine === '' || isBigEndian === (machine === 's390x')
    ? undefined
    : `it comes from a ${isBigEndian ? 'big' : 'little'}-endian host, and etcd on ${machine} cannot read that byte order`
