import { describe, expect, it, test } from 'vitest'
import { isRegression, median, ratios, slope, spread, verdict } from '../../bench/figures.js'

test.each<[readonly number[], number]>([
  [[3], 3],
  [[30, 1, 2], 2],
  [[4, 1, 3, 2], 2.5],
  [[], Number.NaN],
])('the median of %j is %d', (values, middle) => {
  expect(median(values)).toBe(middle)
})

test.each<[readonly number[], number, string]>([
  [[1.26, 0.5, 2], 1, '1.3 (0.5-2.0)'],
  [[7], 0, '7'],
  [[], 0, '–'],
])('the spread of %j with %i digits is shown as %s', (values, digits, shown) => {
  expect(spread(values, digits)).toBe(shown)
})

it('benchmark ratios divide measurements of the same round', () => {
  expect(ratios([10, 30, 5], [20, 10])).toEqual([0.5, 3])
})

test.each<[readonly number[], ReturnType<typeof verdict>]>([
  [[1.01, 1.2, 1.1, 1.3, 1.02], 'slower'],
  [[0.99, 0.2, 0.9, 0.8, 0.7], 'faster'],
  [[0.99, 1.2, 1.1, 1.3, 1.02], 'inconclusive'],
  [[1, 1, 1, 1, 1], 'inconclusive'],
  [[1.01, 1.2, 1.1, 1.3], 'too few rounds'],
  [[], 'too few rounds'],
])('the duration ratios %j between two builds are rated as %s', (found, told) => {
  expect(verdict(found)).toBe(told)
})

test.each<[readonly number[], boolean]>([
  [[1.2, 1.25, 1.3, 1.22, 1.35], true],
  [[0.9, 1.2, 1.11, 1.6, 1.02], true],
  [[1.01, 1.2, 1.1, 1.3, 1.02], false],
  [[1.04, 1.04, 1.05, 1.04, 1.03], false],
  [[0.5, 0.5, 0.5, 0.5, 0.5], false],
  [[2, 2], false],
])('whether the duration ratios %j count as a regression is %s', (found, expected) => {
  expect(isRegression(found)).toBe(expected)
})

describe("the slope of a benchmark's measurements", () => {
  it('is that of the best-fit line', () => {
    const points = [
      { x: 0, y: 695 },
      { x: 50, y: 1738 },
      { x: 100, y: 2861 },
    ]
    expect(slope(points)).toBeCloseTo(21.66)
  })

  it('is NaN for a single point', () => {
    expect(slope([{ x: 5, y: 1 }])).toBeNaN()
  })
})
