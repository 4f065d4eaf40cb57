import { describe, expect, it } from 'vitest'
import { keySizesReader, printableKey } from '../../src/etcd/storage/key-sizes.js'
import { describePrefix } from '../../src/health/causes.js'

type Put = readonly [key: string, valueBytes: number]

const contentsOf = (puts: readonly Put[], roomForKeys?: number) => {
  const reader = keySizesReader(
    puts.reduce((sum, [key, bytes]) => sum + 50 + key.length + bytes, 0),
    roomForKeys,
  )
  puts.forEach(([key, bytes], at) => reader.take(`row ${at + 2} ${bytes} 0 ${key.length} 0 ${btoa(key)}`))
  reader.take('end 1')
  return reader.contents()!
}
const many = (count: number, keyOf: (n: number) => string, bytes = 100): readonly Put[] =>
  Array.from({ length: count }, (_, n) => [keyOf(n), bytes])

describe('key prefixes in the breakdown of database size', () => {
  it.each<[string, readonly Put[], readonly string[]]>([
    [
      'of Kubernetes keys end at the resource type',
      [
        ...many(90, (n) => `/registry/events/default/e${n}`),
        ...many(9, (n) => `/registry/cert-manager.io/certificates/shop/c${n}`),
        ...many(2, (n) => `/registry/minions/node.${n}`),
        ['compact_rev_key', 1],
      ],
      ['/registry/events/', '/registry/cert-manager.io/certificates/', '/registry/minions/', 'compact_'],
    ],
    [
      'of Patroni keys end at the cluster name',
      ['shop', 'crm'].flatMap((scope) =>
        ['config', 'leader', 'members/a', 'members/b'].map((key): Put => [`/service/${scope}/${key}`, 100]),
      ),
      ['/service/shop/', '/service/crm/'],
    ],
    [
      'end before a level with many similar children',
      many(500, (n) => `/app/users/${n}/name`),
      ['/app/users/'],
    ],
    [
      'single out one large child among many',
      [...many(30, (n) => `/tenants/${n + 10}/a`), ['/tenants/big/a', 9000]],
      ['/tenants/big/', ...Array.from({ length: 19 }, (_, n) => `/tenants/${n + 10}/`), '(other keys)'],
    ],
    [
      'of keys without slashes are their first words',
      [
        ...many(40, (n) => `session:${n}/x`),
        ...many(20, (n) => `order-${n}`),
        ...many(10, (n) => `key${n}`),
        ['\x01', 1],
      ],
      ['session:', 'order-', 'key', '(other keys)'],
    ],
  ])('%s', (_, puts, expected) =>
    expect(contentsOf(puts).prefixes.map(describePrefix).toSorted()).toEqual(expected.toSorted()),
  )

  it('include a large prefix that appears after the prefix limit is reached', () => {
    const { prefixes, estimates } = contentsOf([
      ...many(30_000, (n) => `/${n}/a`),
      ...many(3000, (n) => `/late/${n}`, 500),
    ])
    expect(prefixes.find(({ prefix }) => prefix === '/late/')?.liveBytes).toBeGreaterThan(0.99 * 3000 * 509)
    expect(estimates).toEqual([expect.stringContaining('very many prefixes')])
  })
})

it('key sizes are estimated within 5 % from a sample if there are too many keys, and marked as such', () => {
  const once = many(20_000, (n) => `/a/${n}`)
  const { keys, prefixes, estimates } = contentsOf(
    [...once, ...many(20_000, (n) => `/b/${n}`), ...once.slice(0, 10_000)],
    6000,
  )
  const exact = contentsOf(once).liveBytes
  expect(Math.abs(keys / 40_000 - 1)).toBeLessThan(0.05)
  expect(Math.abs(prefixes[0]!.liveBytes / exact - 1)).toBeLessThan(0.05)
  expect(prefixes[1]).toMatchObject({ prefix: '/b/', keys: 20_000, liveBytes: exact, historyBytes: 0 })
  expect(estimates).toEqual([expect.stringContaining('one key in 8')])
})

it('partial key sizes are discarded when the read restarts, and an incomplete read has no result', () => {
  const reader = keySizesReader(1000)
  for (const line of ['start', `row 2 5 0 1 0 ${btoa('a')}`, 'start', 'alarm 1']) reader.take(line)
  expect(reader.contents()).toBeUndefined()
  reader.take('end 1')
  expect(reader.contents()).toMatchObject({ keys: 0, alarms: ['NOSPACE'] })
})

it.each([
  [Buffer.from('/配置/é'), '/配置/é'],
  [Buffer.from('a\n\u001b[1m\u202e\\'), 'a\\x0a\\x1b[1m\\xe2\\x80\\xae\\x5c'],
  [Buffer.of(0xff, 0x41, 0), '\\xffA\\x00'],
  [Buffer.from('配'.repeat(100)), `${'配'.repeat(66)}…`],
])('the key %o is printed as one line of text', (key, shown) =>
  expect(printableKey(key.toString('latin1'))).toBe(shown),
)
