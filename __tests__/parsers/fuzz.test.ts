import { describe, expect, it } from 'vitest'
import { fuzz, SEED, shared, wrongWith } from './fuzz.js'
import type { Parser } from './parser.js'
import { PARSERS } from './registry.js'

/** slow/fuzz.test.ts tries more of them. */
const CASES = 5_000

it('each parser has a unique name and samples', () => {
  expect(new Set(PARSERS.map(({ name }) => name)).size).toBe(PARSERS.length)
  expect(PARSERS.filter(({ samples }) => samples.length === 0 || samples.includes(''))).toEqual([])
})

describe(`${CASES} changed texts`, () => {
  it.each(shared(PARSERS, CASES).map(([parser, cases]) => [parser.name, parser, cases] as const))(
    '%s',
    (_, parser, cases) => expect(fuzz(parser, cases, SEED)).toBe(undefined),
  )

  it.each(PARSERS.map((parser) => [parser.name, parser] as const))(
    'no text, and samples: %s',
    (_, parser) => {
      expect(['', ...parser.samples].map((text) => wrongWith(parser, text)).filter(Boolean)).toEqual([])
    },
  )
})

describe('what is wrong is seen', () => {
  const parser = (more: Partial<Parser>): Parser => ({
    name: 'x',
    read: () => '',
    samples: ['a"b'],
    ...more,
  })

  it.each<[string, Partial<Parser>, RegExp]>([
    [
      'an error of JavaScript',
      { read: (text) => String.fromCodePoint(Number(text.includes('"') ? -1 : 1)) },
      /RangeError/,
    ],
    [
      'an invariant that does not hold',
      { invariant: (text) => (text.includes('"') ? 'a quote' : undefined) },
      /: a quote$/,
    ],
  ])('%s', (_, more, report) => expect(fuzz(parser(more), 1000, 1)).toMatch(report))
})
