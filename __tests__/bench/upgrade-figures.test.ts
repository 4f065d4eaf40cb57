import { expect, it } from 'vitest'
import { longestGap } from '../../bench/figures.js'
import { avoidableLossesIn, totalsOf, upgradeTables } from '../../bench/upgrade-figures.js'
import { CLIENT, upgrade } from './upgrade.fixture.js'

const UPGRADES = [
  upgrade('floor', 9000),
  upgrade('ours', 1000),
  upgrade('against', 10_000, { failed: 9, lostLeases: 1 }),
  upgrade('ours', 1200, { failed: 2 }),
]

it('the table of upgrades shows the worst member and client of each round, and the total counts', () => {
  expect(upgradeTables(UPGRADES).split('\n')).toEqual(
    expect.arrayContaining([
      '| Member unavailable (s) | 1.10 (1.00-1.20) | 9.00 | 10.00 | 0.10 |',
      '| Write gap, one endpoint (s) | 2.00 (2.00-2.00) | 2.00 | 2.00 | 1.00 |',
      '| Failed writes, all endpoints | 2 | 0 | 9 | – |',
    ]),
  )
})

it("the benchmark lists only what clients have lost during the current build's upgrades", () => {
  expect(totalsOf(UPGRADES)).toMatchObject({ failedWrites: 2, lostLeases: 0, lostWrites: 0, missedEvents: 0 })
})

it('the longest gap between acknowledgements does not depend on their order', () => {
  expect(longestGap([0, 900, 100, 1000])).toBe(800)
})

it('a failed or hung write fails the benchmark only if no leader change explains it', () => {
  const writes = { failed: 3, hung: 3, atLeaderChange: { failed: 1, hung: 1 } }
  expect(avoidableLossesIn([{ ...upgrade('ours', 900, writes), fast: { ...CLIENT, ...writes } }])).toEqual([
    'Failed writes, all endpoints: 2',
    'Hung writes, fast client: 2',
  ])
})

it("a lost lease fails the benchmark unless its client's only member was down for too long", () => {
  const lost = (gapMs: number) => ({ ...CLIENT, gapMs, lostLeases: 1 })
  const slowStart = { ...upgrade('ours', 11_000), one: [lost(11_000)] }
  expect(totalsOf([slowStart])).toMatchObject({ failedWrites: 0, lostLeases: 1 })
  expect(avoidableLossesIn([slowStart])).toEqual([])
  expect(avoidableLossesIn([{ ...slowStart, all: lost(11_000), one: [lost(5000)] }])).toEqual([
    'Lost leases: 2',
  ])
})

it('a write that fails at once fails the benchmark only if the stopped release lets requests finish', () => {
  const cutOff = upgrade('ours', 900, { failed: 1 })
  expect(avoidableLossesIn([cutOff])).toEqual([])
  expect(avoidableLossesIn([{ ...cutOff, minor: true }])).toEqual(['Failed writes, all endpoints: 1'])
})
