import { describe, expect, it } from 'vitest'
import { type KeysContext, writeKeys } from '../../../src/apply/stages/keys.js'
import type { KeysToWrite } from '../../../src/plan/stages/keys.js'
import { type Answer, hostsThat } from '../context.fixture.js'
import { ALL, FAILS, json } from '../scripted-hosts.fixture.js'

const storeThat = (answer: (stdin: string) => Answer) => ({
  maxRanges: 10,
  etcdctl: async (_: unknown, stdin: string) => ({ code: 0, stdout: '', stderr: '', ...answer(stdin) }),
})

/** Restores the keys a and c of a snapshot that also has b. `refusal` answers each transaction with c. */
const restore = (refusal?: Answer) => {
  const { context, said } = hostsThat()
  const kvs = ['a', 'b', 'c'].map((key) => ({ key: btoa(key), value: btoa('old') }))
  const written: string[] = []
  const stores = {
    snapshot: storeThat(() =>
      json({ responses: [{ Response: { ResponseRange: { header: {}, kvs, count: 3 } } }] }),
    ),
    cluster: storeThat((stdin) => {
      if (refusal && stdin.includes('"c"')) return refusal
      written.push(...stdin.split('\n').filter((line) => line.startsWith('mod')))
      return json({ header: {}, succeeded: true })
    }),
  }
  const surveys = [
    { prefix: '', writes: new Map(Object.entries({ a: '0', c: '7' })) },
    { prefix: 'b', writes: new Map([['b', '0']]) },
  ]
  const all = { ...context, stores, surveys, onWritten: () => undefined } as unknown as KeysContext
  return { written, said, done: writeKeys([{ ...ALL[0]!, prefix: '' } as KeysToWrite], all) }
}

describe('restoring keys', () => {
  it('writes only the planned keys, each on condition that it has not changed since the plan', async () => {
    const { done, written } = restore()
    await done
    expect(written).toEqual(['mod("a") = "0"', 'mod("c") = "7"'])
  })

  it.each([
    ['was changed', json({ header: {} })],
    ['lost its lease', { code: 1, stderr: 'Error: requested lease not found' }],
  ])('skips only a key that %s, with a warning', async (_, refusal) => {
    const { done, written, said } = restore(refusal)
    await done
    expect(written).toEqual(['mod("a") = "0"'])
    expect(said).toEqual(['1 of 2 keys restored', expect.stringMatching(/^warning: .*: c$/)])
  })

  it.each([
    ['is too large', { code: 1, stderr: 'Error: request is too large' }, 'cannot write c'],
    ['fails for another reason', FAILS, 'cannot write the keys'],
  ])('fails if a write %s', async (_, refusal, what) => {
    await expect(restore(refusal).done).rejects.toThrow(what)
  })
})
