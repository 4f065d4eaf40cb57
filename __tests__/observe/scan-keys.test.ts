import { expect, it } from 'vitest'
import { ALL_KEYS, prefixRange } from '../../src/cluster/keys/keys.js'
import { rangesFromSamples } from '../../src/cluster/keys/ranges.js'
import { type KeyStore, scanKeys } from '../../src/observe/keys.js'

const KEYS = Array.from({ length: 200 }, (_, n) => `/${n < 100 ? 'a' : 'b'}/${1000 + n}`)
const base64 = (text: string) => Buffer.from(text).toString('base64')

/** Returns the keys of a scan, and the most keys that etcd had to count for one range. */
const scan = async (range: typeof ALL_KEYS) => {
  let mostCounted = 0
  const answer = (line: string) => {
    const [from, to] = [...line.matchAll(/"([^"]*)"/g)].map(([, text]) =>
      text!.replaceAll(/\\x(..)/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
    )
    const keys = KEYS.filter((key) => key >= from! && (to === '\0' || to === undefined || key < to))
    const limit = Number(/--limit=(\d+)/.exec(line)![1])
    mostCounted = Math.max(mostCounted, keys.length)
    const kvs = keys.slice(0, limit).map((key) => ({ key: base64(key), create_revision: 1, mod_revision: 1 }))
    return { Response: { ResponseRange: { header: {}, kvs, more: keys.length > limit, count: keys.length } } }
  }
  const store: KeyStore = {
    name: 'the cluster',
    where: '',
    revision: '0',
    isSerializable: true,
    maxRanges: 4,
    cheapRanges: rangesFromSamples([KEYS]),
    etcdctl: (_, stdin = '') => {
      const responses = stdin
        .split('\n')
        .filter((line) => line.startsWith('get'))
        .map(answer)
      return Promise.resolve({ code: 0, stdout: JSON.stringify({ succeeded: true, responses }), stderr: '' })
    },
  }
  const keys = []
  for await (const { key } of scanKeys(store, { ranges: [range], withValues: false })) keys.push(key)
  return { keys, mostCounted }
}

it.each([
  ['all keys', ALL_KEYS, KEYS],
  ['a prefix', prefixRange('/b/'), KEYS.slice(100)],
])('a scan of %s on a serving member makes etcd count only cheap ranges', async (_, range, keys) =>
  expect(await scan(range)).toEqual({ keys, mostCounted: 16 }),
)
