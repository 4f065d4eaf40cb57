import { describe, expect, it } from 'vitest'
import { openForm } from '../../src/inputs/form.js'
import { IS_LONG_RUN } from '../long.js'
import { growsTooFast, growths, hangs } from '../parsers/growth.js'
import { PARSERS } from '../parsers/registry.js'

/** One text of so many is tried. */
const STEP = IS_LONG_RUN ? 1 : 6
/** Beginnings of the titles of what is tried in full size as well: blanks, backslashes, and what was made against a reader. */
const HUNG = ['" "', '"\\\\"', '["']

describe('the time that a reader takes grows with its text, and no faster', () => {
  it.each(PARSERS.map((parser) => [parser.name, parser] as const))(
    '%s',
    (_, parser) => {
      const all = [...growths(parser)]
      // A reader that is slow for one sign mostly is for its like; in what was made against it each piece counts.
      const some = all.filter(([title], at) => at % STEP === 0 || title.startsWith('["'))
      const tooFast = some.flatMap(([title, grow]) => {
        const found =
          growsTooFast(parser.read, grow) ??
          (HUNG.some((one) => title.startsWith(one)) ? hangs(parser, grow) : undefined)
        return found === undefined ? [] : [`${title}: ${found}`]
      })
      expect(tooFast).toEqual([])
    },
    600_000,
  )

  it('also if each of many different problems is compared with many passwords', () => {
    const read = (text: string) => {
      const form = openForm((name) => (name === 'user-passwords' ? text : ''))
      for (const line of text.split('\n'))
        form.fault('hosts', { value: `#${line}`, rule: 'bad', example: '' })
    }
    const grow = (characters: number) =>
      Array.from({ length: characters / 16 }, (_, index) => `u${index}=secret${index}`).join('\n')
    expect(growsTooFast(read, grow, [2 * 1024, 16 * 1024])).toBe(undefined)
  }, 600_000)
})

// These patterns are slow on purpose, and more so on a busy machine.
describe('what is too fast is seen', { timeout: 600_000 }, () => {
  it.each<[string, RegExp, string]>([
    ['blanks before an end that does not come', /^\s*([^=\s]+)\s*=\s*(.*?)\s*$/s, ' '],
    ['backslashes at the end', /\\*$/, '\\'],
    ['strings that nothing closes', /"(?:\\.|[^"\\])*"/g, '-\\"\\'],
  ])('%s', (_, pattern, piece) => {
    const read = (text: string) => text.replace(pattern, '')
    const grow = (characters: number) => `a==${piece.repeat(Math.floor(characters / piece.length))}\0`
    expect(growsTooFast(read, grow, [4 * 1024, 32 * 1024])).toMatch(/characters took/)
  })

  it('and what is in proportion is not', () => {
    expect(
      growsTooFast(
        (text) => text.replaceAll('a', 'bb'),
        (characters) => 'a'.repeat(characters),
      ),
    ).toBe(undefined)
  })
})
