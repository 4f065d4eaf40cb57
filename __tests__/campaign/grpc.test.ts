import { expect, it } from 'vitest'
import { messageSplitter } from '../../lab/grpc.js'

const MESSAGES = ['first', '', 'x'.repeat(200), 'last']
const STREAM = Buffer.concat(
  MESSAGES.flatMap((text) => [Buffer.of(0, 0, 0, 0, text.length), Buffer.from(text)]),
)

it.for([1, 3, 7, 64, STREAM.length])(
  'finds the gRPC messages in a stream with pieces of %i bytes',
  (size) => {
    const found: string[] = []
    const add = messageSplitter((message) => found.push(message.toString()))
    for (let at = 0; at < STREAM.length; at += size) add(STREAM.subarray(at, at + size))
    expect(found).toEqual(MESSAGES)
  },
)
