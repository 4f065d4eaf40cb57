import { SaxesParser } from 'saxes'
import { expect, it, test } from 'vitest'
import { COLOURS, type Line, lineChart, TEXT, ticksUpTo } from '../../script/generators/line-chart.js'

const point = (x: number, y: number) => ({ x, y, least: y - 1, most: y + 1 })
const lines: Line[] = [
  { name: 'roll & soak', points: [point(1, 4), point(9, 34)] },
  { name: 'a<b', points: [point(1, 1), point(9, 2)] },
]
const chart = { title: 'Growth', xTitle: 'members', yTitle: 's', lines }

it('is well-formed XML with a dot for each value, and nothing that is fetched or run', () => {
  const names: string[] = []
  const parser = new SaxesParser()
  parser.on('error', (error) => {
    throw error
  })
  parser.on('opentag', ({ name }) => names.push(name))
  parser.write(lineChart(chart)).close()
  expect(names.filter((name) => name === 'circle')).toHaveLength(4)
  expect([...new Set(names)].sort()).toEqual(['circle', 'path', 'svg', 'text', 'title'])
})

it('draws what is more higher up, and what is later further right', () => {
  const places = [...lineChart(chart).matchAll(/<circle cx="([\d.]+)" cy="([\d.]+)"/g)]
  const [[x1 = 0, y1 = 0] = [], [x2 = 0, y2 = 0] = []] = places.map(([, x, y]) => [Number(x), Number(y)])
  expect(x2).toBeGreaterThan(x1)
  expect(y2).toBeLessThan(y1)
})

test.each<[number, readonly number[]]>([
  [34, [0, 10, 20, 30, 40]],
  [6, [0, 1, 2, 3, 4, 5, 6]],
  [0.31, [0, 0.1, 0.2, 0.3, 0.4]],
  [1, [0, 0.2, 0.4, 0.6, 0.8, 1]],
  [29.6, [0, 5, 10, 15, 20, 25, 30]],
])('an axis up to %d has %j', (most, ticks) => {
  expect(ticksUpTo(most)).toEqual(ticks)
})

/** As WCAG 2 has it. */
const luminance = (colour: string): number => {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const part = Number.parseInt(colour.slice(at, at + 2), 16) / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}
const contrast = (one: string, other: string): number => {
  const [light = 0, dark = 0] = [luminance(one), luminance(other)].sort((a, b) => b - a)
  return (light + 0.05) / (dark + 0.05)
}

test.each(['#ffffff', '#0d1117'])('can be read on %s', (ground) => {
  expect(contrast(TEXT, ground)).toBeGreaterThan(4)
  for (const colour of COLOURS) expect(contrast(colour, ground)).toBeGreaterThan(3)
})
