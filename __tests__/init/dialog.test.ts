import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Cancelled, terminalPrompt } from '../../src/init/dialog.js'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

/** Asks one question, and types the pieces one second apart. */
const typed = async (pieces: readonly string[], kind?: 'secret') => {
  const [input, output] = [new PassThrough(), new PassThrough()]
  const answer = terminalPrompt(input, output)('Hosts: ', kind).catch((error: unknown) => error)
  for (const piece of pieces) {
    input.write(piece)
    await new Promise(setImmediate)
    await vi.advanceTimersByTimeAsync(1000)
  }
  return { answer: await answer, shown: await text(output.end()) }
}

it.each([
  ['one line', ['a, ', 'b\r'], 'a, b'],
  ['pasted lines', ['a\rb\rc\r'], 'a\nb\nc'],
  ['pasted lines from Windows', ['a\r\nb\r\nc\r\n'], 'a\nb\nc'],
  ['pasted lines without a final line break, then Enter', ['a\nb\nc', '\r'], 'a\nb\nc'],
])('the prompt reads the whole answer from %s', async (_, pieces, answer) =>
  expect(await typed(pieces)).toMatchObject({ answer }),
)

it('a secret is not echoed', async () =>
  expect(await typed(['hunter22\r'], 'secret')).toEqual({ answer: 'hunter22', shown: 'Hosts: \n' }))

it('Ctrl-D cancels the prompt', async () => expect((await typed(['\x04'])).answer).toBeInstanceOf(Cancelled))
