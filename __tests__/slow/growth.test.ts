import { describe, expect, it } from 'vitest'
import { createForm } from '../../src/inputs/form.js'
import { IS_LONG_RUN } from '../long.js'
import { growsTooFast, growths, hangs } from '../parsers/growth.js'
import { PARSERS } from '../parsers/registry.js'

/** Only every nth input is tested. */
const STEP = IS_LONG_RUN ? 1 : 6
/** Title prefixes of the inputs that are also tested at full size: spaces, backslashes and crafted inputs. */
const HUNG = ['" "', '"\\\\"', '["']

describe('parsing time grows linearly with the input', () => {
  it.each(PARSERS.map((parser) => [parser.name, parser] as const))(
    '%s',
    (_, parser) => {
      const all = [...growths(parser)]
      // A parser that is slow for one character is usually slow for similar ones, so a sample is enough.
      // Crafted inputs and repeated samples are all tested.
      const some = all.filter(([title], at) => at % STEP === 0 || /^(?:\["|sample )/.test(title))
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

  it('when many different problems are checked against many passwords', () => {
    const read = (text: string) => {
      const form = createForm((name) => (name === 'user-passwords' ? text : ''))
      for (const line of text.split('\n'))
        form.reject('hosts', { value: `#${line}`, rule: 'bad', example: '' })
    }
    const grow = (characters: number) =>
      Array.from({ length: characters / 16 }, (_, index) => `u${index}=secret${index}`).join('\n')
    expect(growsTooFast(read, grow, [2 * 1024, 16 * 1024])).toBe(undefined)
  }, 600_000)
})

// These patterns are slow on purpose, and more so on a busy machine.
describe('the detector of superlinear growth', { timeout: 600_000 }, () => {
  it.each<[string, RegExp, string]>([
    ['spaces before a missing terminator', /^\s*([^=\s]+)\s*=\s*(.*?)\s*$/s, ' '],
    ['trailing backslashes', /\\*$/, '\\'],
    ['unterminated strings', /"(?:\\.|[^"\\])*"/g, '-\\"\\'],
  ])('reports a regular expression that backtracks on %s', (_, pattern, piece) => {
    const read = (text: string) => text.replace(pattern, '')
    const grow = (characters: number) => `a==${piece.repeat(Math.floor(characters / piece.length))}\0`
    expect(growsTooFast(read, grow, [4 * 1024, 32 * 1024])).toMatch(/characters took/)
  })

  it('does not report a linear function', () => {
    expect(
      growsTooFast(
        (text) => text.replaceAll('a', 'bb'),
        (characters) => 'a'.repeat(characters),
      ),
    ).toBe(undefined)
  })
})
