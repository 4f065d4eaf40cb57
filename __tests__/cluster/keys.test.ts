import { describe, expect, it } from 'vitest'
import {
  listSample,
  lossCounter,
  lossLines,
  NO_KEYS,
  prefixRange,
  showKey,
  widestPrefixes,
  sampleWithKey,
} from '../../src/cluster/keys/keys.js'

const bytes = (text: string): string => Buffer.from(text).toString('latin1')

describe('key names in messages', () => {
  it.each([
    ['/registry/pods/a', '/registry/pods/a'],
    [bytes('/商店/ä'), '/商店/ä'],
    ['a\0\xff\n\x1b[2J', 'a\\x00\\xff\\x0a\\x1b[2J'],
    [bytes('a\u202eb'), 'a{U+202E}b'],
    ['::error::x', '{U+003A}:error::x'],
    ['x'.repeat(5000), `${'x'.repeat(200)}...`],
  ])('are escaped and truncated for display (%#)', (key, shown) => expect(showKey(key)).toBe(shown))

  it('are listed only for the first twenty keys', () => {
    const sample = [...'abcdefghijklmnopqrstuvwxyz'].reduce(sampleWithKey, NO_KEYS)
    expect(listSample(sample)).toMatch(/^a, b, .*, t and 6 more$/)
  })
})

describe('key prefixes', () => {
  it.each([
    ['/a/', '/a/', '/a0'],
    ['ÿ', '\xc3\xbf', '\xc3\xc0'],
  ])('%s maps to a byte range', (prefix, from, to) => expect(prefixRange(prefix)).toEqual({ from, to }))

  it('are reduced to a set that does not overlap', () =>
    expect(widestPrefixes(['/b/c', '/a/', '/b', '/a/x', '/ab'])).toEqual(['/a/', '/ab', '/b']))
})

describe('the summary of data lost in a restore', () => {
  it('groups keys by their first two path segments, largest group first', () => {
    const counter = lossCounter()
    counter.add('flat', 'back')
    counter.add('app/a', 'gone')
    for (const kind of ['back', 'older', 'older', 'gone'] as const)
      counter.add('/registry/secrets/shop/a', kind)
    expect(lossLines(counter.result('9'))).toEqual([
      '/registry/secrets: the restore deletes 1 newer key, sets 2 keys back to an older value, brings back 1 deleted key',
      'app: the restore deletes 1 newer key',
      'other keys: the restore brings back 1 deleted key',
    ])
  })

  it('words the number of older values as an estimate if only revisions were compared', () => {
    const counter = lossCounter()
    for (const kind of ['older', 'older', 'gone'] as const) counter.add('app/a', kind)
    expect(lossLines({ ...counter.result('9'), isEstimate: true })).toEqual([
      'app: the restore deletes 1 newer key, sets an estimated 2 keys back to an older value',
      'the database is too large to compare values, so the estimate includes keys that were rewritten with the same value',
    ])
  })

  it('has twenty lines and exact totals, however many prefixes there are', () => {
    const counter = lossCounter()
    for (let n = 0; n < 12_000; n++) counter.add(`/users/${n}/name`, 'gone')
    const loss = counter.result('9')
    expect([loss.gone, loss.prefixes.length, lossLines(loss).at(-1)]).toEqual([
      12_000,
      20,
      'other keys: the restore deletes 11981 newer keys',
    ])
  })
})
