import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { escapeForLog, escapeInvisible, visibleLine } from '../src/text.js'

const steering = fc.constantFrom(
  ...[
    '\r',
    '\n',
    '\r\n',
    '\t',
    '\u001b',
    '\u009b',
    '\u0085',
    '\u2028',
    '\u202e',
    '\u2066',
    '\u200b',
    '\ufeff',
    '\ud800',
  ],
  ...['::', ':', '##[', '##', '[', '##vso[', ' ', '\u3000', 'set-env name=a::b', 'é', '😀'],
)
const foreign = fc
  .array(fc.oneof(steering, fc.string({ unit: 'binary', maxLength: 8 })), { maxLength: 20 })
  .map((parts) => parts.join(''))

describe('escaping invisible characters', () => {
  it.each([
    ['plain text: grüße, 日本, 😀', 'plain text: grüße, 日本, 😀'],
    ['a\r\nb\n\tc', 'a\nb\n\tc'],
    ['a\rb', 'a{U+000D}b'],
    ['\u0000\u001b[31m\u007f\u0085', '{U+0000}{U+001B}[31m{U+007F}{U+0085}'],
    ['a\u2028b\u2029', 'a{U+2028}b{U+2029}'],
    [
      '\u202aa\u202eb\u2066c\u2069\u200e\u200f\u061c',
      '{U+202A}a{U+202E}b{U+2066}c{U+2069}{U+200E}{U+200F}{U+061C}',
    ],
    ['a\u200bb\u200dc\u2060d\ufeff\u{e0041}', 'a{U+200B}b{U+200D}c{U+2060}d{U+FEFF}{U+E0041}'],
    ['\ud800x', '{U+D800}x'],
  ])('shows %j as %j', (text, shown) => expect(escapeInvisible(text)).toBe(shown))

  it('escapes every invisible character, is idempotent, and keeps JSON valid', async () => {
    await fc.assert(
      fc.property(foreign, (text) => {
        const shown = escapeInvisible(text)
        expect(shown.replace(/[\n\t]/g, '')).not.toMatch(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/u)
        expect(escapeInvisible(shown)).toBe(shown)
        expect(() => void JSON.parse(escapeInvisible(JSON.stringify({ text })))).not.toThrow()
      }),
    )
  })

  it('takes time linear in the length of the text', () => {
    const took = (size: number): number => {
      const text = [' ', '\n', '#', '##', ':'].map((part) => part.repeat(size)).join('\r')
      // Uses the lowest CPU time of several attempts, because the machine may be busy.
      const tries = [1, 2, 3].map(() => {
        const began = process.cpuUsage()
        escapeForLog(text)
        return process.cpuUsage(began).user / 1000
      })
      return Math.min(...tries)
    }
    took(1000)
    // Quadratic growth would take 256 times as long for 16 times the text. Times under 10 ms are too noisy.
    expect(took(800_000)).toBeLessThan(64 * Math.max(took(50_000), 10))
  })
})

describe('escaping text for a single log line', () => {
  it.each([
    ['', ''],
    ['one\n\n  two\r\nthree\n', 'one / two / three'],
    ['a\tb\rc', 'a b{U+000D}c'],
    ['x'.repeat(400), `${'x'.repeat(300)}...`],
  ])('shows %j on one line', (text, line) => expect(visibleLine(text)).toBe(line))
})

describe('neutralizing CI commands in text', () => {
  /** Reads a log like actions/runner: lines end at CR, LF or CRLF, and whitespace before `::` is ignored. */
  const obeyed = (log: string): boolean =>
    log.split(/\r\n|\r|\n/).some((line) => /^[\s\u0085]*::/.test(line) || /##\w*\[/.test(line))

  it.each([
    ['::error::x', '{U+003A}:error::x'],
    ['a\n\u3000 ::error::x', 'a\n\u3000 {U+003A}:error::x'],
    [':::', '{U+003A}::'],
    ['##[error]x ##vso[task.setvariable]y', '##{U+005B}error]x ##vso{U+005B}task.setvariable]y'],
    ['###[x]', '###{U+005B}x]'],
    ['http://[::1]:2379 a::b ## [', 'http://[::1]:2379 a::b ## ['],
  ])('shows %j as %j', (text, shown) => expect(escapeForLog(text)).toBe(shown))

  it('leaves no workflow command in any text', async () => {
    await fc.assert(
      fc.property(foreign, (text) => !obeyed(escapeForLog(text))),
      { numRuns: 1000 },
    )
  })
})
