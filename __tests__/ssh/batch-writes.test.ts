import { Writable } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { batchWrites } from '../../src/ssh/dial.js'

it('socket writes of one event loop tick are sent together, and the rest is flushed at the end', async () => {
  const sent: string[] = []
  const stream = batchWrites(
    new Writable({
      writev: (pieces, done) => {
        sent.push(pieces.map(({ chunk }) => String(chunk)).join(''))
        done()
      },
    }),
  )
  for (const piece of 'abc') stream.write(piece)
  await nextTurn()
  expect(sent).toEqual(['abc'])
  for (const piece of 'de') stream.write(piece)
  stream.end()
  expect(sent).toEqual(['abc', 'de'])
})
