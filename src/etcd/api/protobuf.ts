/** Protocol buffers without a schema. etcd's messages and files use only varints and bytes. */
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire'

/** A field's number and value. */
export type ProtobufField = readonly [number, bigint | Buffer]

/** Encodes values as the fields 1, 2 and so on of a message. A field is left out if it is undefined. */
export const encodeProtobuf = (...values: readonly (bigint | string | Buffer | undefined)[]): Buffer => {
  const writer = new BinaryWriter()
  values.forEach((value, index) => {
    if (typeof value === 'bigint') writer.tag(index + 1, WireType.Varint).uint64(BigInt.asUintN(64, value))
    else if (value !== undefined) writer.tag(index + 1, WireType.LengthDelimited).bytes(Buffer.from(value))
  })
  return Buffer.from(writer.finish())
}

/** Calls `read` until the bytes are used up. Returns undefined if they are damaged. */
const readAll = <T>(bytes: Buffer, read: (reader: BinaryReader) => T): readonly T[] | undefined => {
  const reader = new BinaryReader(bytes)
  const values: T[] = []
  try {
    while (reader.pos < reader.len) values.push(read(reader))
    return values
  } catch {
    return undefined
  }
}

/** Returns all fields of a message in order. Undefined unless they are all varints or bytes. */
export const decodeProtobuf = (message: Buffer): readonly ProtobufField[] | undefined =>
  readAll(message, (reader): ProtobufField => {
    const [number, type] = reader.tag()
    if (type === WireType.Varint) return [number, BigInt(reader.uint64())]
    // The reader returns a subarray of `message`, which is a Buffer too.
    if (type === WireType.LengthDelimited) return [number, reader.bytes() as Buffer]
    throw new Error(`unexpected wire type ${type}`)
  })

/**
 * Returns the fields of a message by number, or undefined if it cannot be decoded. Only the last value of a
 * repeated field is kept.
 */
export const protobufFieldsByNumber = (message: Buffer): ReadonlyMap<number, bigint | Buffer> | undefined => {
  const fields = decodeProtobuf(message)
  return fields && new Map(fields)
}

export const bytesField = (message: Buffer | undefined, number: number): Buffer | undefined => {
  const value = message && protobufFieldsByNumber(message)?.get(number)
  return typeof value === 'object' ? value : undefined
}

/** Returns the numbers in a repeated field, packed or not. */
export const repeatedNumbers = (fields: readonly ProtobufField[], number: number): readonly bigint[] =>
  fields.flatMap(([field, value]) => {
    if (field !== number) return []
    return typeof value === 'bigint' ? [value] : (readAll(value, (reader) => BigInt(reader.uint64())) ?? [])
  })
