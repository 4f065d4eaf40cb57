import { expect, it } from 'vitest'
import { readOptions } from '../../bench/options.js'
import { UPGRADES } from '../../bench/versions.js'
import { lowestVersion } from '../../src/cluster/version.js'

it('only a long benchmark may write the published figures', () => {
  expect(() => readOptions(['--write'], {})).toThrow('--write needs --long')
  expect(readOptions(['--long', '--write'], {})).toMatchObject({ write: true })
  expect(readOptions(['--long'], {})).toMatchObject({ write: false })
})

it('a long benchmark measures both kinds of upgrade with a small and a large database', () => {
  expect(readOptions(['--long'], {}).upgrades).toEqual([
    { databaseMb: 0 },
    { databaseMb: 1200 },
    { minor: true, databaseMb: 0 },
    { minor: true, databaseMb: 1200 },
  ])
  expect(readOptions([], {}).upgrades).toEqual([{ databaseMb: 0 }])
  expect(() => readOptions([], { BENCH_UPGRADES: 'major' })).toThrow('neither patch nor minor')
})

it.each(Object.values(UPGRADES))('the measured change from %s to %s is an upgrade', (from, to) => {
  expect(lowestVersion([to, from])).toBe(from)
})

it('only a long benchmark restores the large database', () => {
  expect([[], ['--long']].map((args) => readOptions(args, {}).largeDataMb)).toEqual([[120], [120, 1200]])
  expect(readOptions([], { BENCH_CASES: 'restore' }).largeDataMb).toEqual([])
})

it('every operation is timed only on request, and then no other case', () => {
  expect(readOptions(['--long'], {}).operationsMb).toEqual([])
  expect(readOptions([], { BENCH_CASES: 'operations' })).toMatchObject({
    operationsMb: [120, 1200],
    cases: [],
    changes: [],
    largeDataMb: [],
  })
})
