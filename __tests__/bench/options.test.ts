import { expect, it } from 'vitest'
import { readWish } from '../../bench/options.js'

it('only a long benchmark may write the published figures', () => {
  expect(() => readWish(['--write'], {})).toThrow('--write needs --long')
  expect(readWish(['--long', '--write'], {})).toMatchObject({ write: true })
  expect(readWish(['--long'], {})).toMatchObject({ write: false })
})
