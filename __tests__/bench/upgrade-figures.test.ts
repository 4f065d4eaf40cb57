import { expect, it } from 'vitest'
import { longestGap } from '../../bench/figures.js'
import { lossesIn, upgradeTables } from '../../bench/upgrade-figures.js'
import { upgrade } from './upgrade.fixture.js'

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
  expect(lossesIn(UPGRADES)).toEqual(['Failed writes, all endpoints: 2'])
})

it('the longest gap between acknowledgements does not depend on their order', () => {
  expect(longestGap([0, 900, 100, 1000])).toBe(800)
})
