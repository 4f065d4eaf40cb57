import { describe, expect, it } from 'vitest'
import { decodeProtobuf, encodeProtobuf } from '../../src/etcd/api/protobuf.js'

describe('protocol buffers', () => {
  it('numbers the fields by position, and encodes a negative number in ten bytes, as Go does', () => {
    const message = encodeProtobuf(150n, 'é', undefined, Buffer.from([0]), -1n)
    expect(message.toString('hex')).toBe('089601' + '1202c3a9' + '220100' + '28ffffffffffffffffff01')
    expect(decodeProtobuf(message)).toEqual([
      [1, 150n],
      [2, Buffer.from('é')],
      [4, Buffer.from([0])],
      [5, 2n ** 64n - 1n],
    ])
  })

  it.each([
    ['a truncated number', '0896'],
    ['a length beyond the end', '1205c3'],
    ['zeros', '0000'],
    ['a fixed-width field', '0d00000000'],
  ])('does not decode %s', (_, hex) => {
    expect(decodeProtobuf(Buffer.from(hex, 'hex'))).toBeUndefined()
  })
})
