import { expect, it } from 'vitest'
import { formatDuration } from '../../src/time/format.js'

it.each([
  [0, '0 ms'],
  [999.4, '999 ms'],
  [999.6, '1.0 s'],
  [59_940, '59.9 s'],
  [59_960, '1 min 0 s'],
  [125_000, '2 min 5 s'],
  [3_599_600, '60 min 0 s'],
])('a duration of %s ms is formatted as %s', (ms, said) => expect(formatDuration(ms)).toBe(said))
