import { expect, it } from 'vitest'
import { readOptions } from '../../bench/options.js'

it('only a long benchmark may write the published figures', () => {
  expect(() => readOptions(['--write'], {})).toThrow('--write needs --long')
  expect(readOptions(['--long', '--write'], {})).toMatchObject({ write: true })
  expect(readOptions(['--long'], {})).toMatchObject({ write: false })
})
