import { describe, expect, it } from 'vitest'
import { chooseFaultPair } from '../../campaign/fault-pairs.js'
import { seededRandom } from '../../campaign/random.js'

describe('the pairs of lasting faults in the campaign', () => {
  const pairs = Array.from({ length: 300 }, (_, seed) =>
    chooseFaultPair(seededRandom(String(seed)), [1, 2, 4]),
  )

  it('cover the 20 pairs of the seven faults that can be combined, each in one order', () =>
    expect(new Set(pairs.map((pair) => pair.map(({ name }) => name).join())).size).toBe(20))

  it('hit one member or all of them', () =>
    expect(new Set(pairs.flat().map(({ hosts }) => hosts.join()))).toEqual(new Set(['1', '2', '4', '1,2,4'])))
})
