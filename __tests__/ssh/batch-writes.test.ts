import { Writable } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { batchWrites } from '../../src/ssh/dial.js'

it('batchWrites sends the writes of one tick together, and flushes the rest at the end', async () => {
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
