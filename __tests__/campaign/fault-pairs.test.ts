import { describe, expect, it } from 'vitest'
import { chooseFaultPair, MILD_FAULTS } from '../../campaign/fault-pairs.js'
import { seededRandom } from '../../campaign/random.js'

describe('the pairs of lasting faults in the campaign', () => {
  const pairs = Array.from({ length: 1000 }, (_, seed) =>
    chooseFaultPair(seededRandom(String(seed)), [1, 2, 4]),
  )

  it('combine each of the six mild faults with the ten others, except for the two that need the firewall', () =>
    expect(new Set(pairs.map((pair) => pair.map(({ name }) => name).join())).size).toBe(15 + 6 * 5 - 1))

  it('have two mild faults in half of the cases, and never two severe ones', () => {
    const mildCounts = pairs.map((pair) => pair.filter(({ name }) => MILD_FAULTS.includes(name)).length)
    expect(mildCounts).not.toContain(0)
    expect(mildCounts.filter((count) => count === 2).length / pairs.length).toBeCloseTo(0.5, 1)
  })

  it('hit one member or all of them', () =>
    expect(new Set(pairs.flat().map(({ hosts }) => hosts.join()))).toEqual(new Set(['1', '2', '4', '1,2,4'])))
})
