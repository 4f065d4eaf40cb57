import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { alignedColumns } from '../../src/report/columns.js'

it('a text table fits every cell into 80 columns, in order', async () => {
  const row = fc.array(fc.integer({ min: 1, max: 78 }), { minLength: 6, maxLength: 6 })
  await fc.assert(
    fc.property(fc.array(row, { minLength: 2 }), (widths) => {
      const rows = widths.map((some) => some.map((width, at) => String(at).repeat(width)))
      const lines = alignedColumns(rows[0]!, rows.slice(1))
      expect(lines.filter((line) => line.length > 80)).toEqual([])
      expect(lines.join(' ').split(/ +/)).toEqual(rows.flat())
    }),
    { seed: 1 },
  )
})

it.each([
  [77, '  '],
  [78, ' '],
  [79, '\n  '],
])('a text table separates a cell of %i characters from the next cell with %j', (width, gap) => {
  const cell = 'x'.repeat(width)
  expect(alignedColumns(['A', 'B'], [[cell, 'y']]).join('\n')).toContain(`${cell}${gap}y`)
})
