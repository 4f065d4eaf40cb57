import { describe, expect, it } from 'vitest'
import { fuzz, SEED, shared, wrongWith } from './fuzz.js'
import type { Parser } from './parser.js'
import { PARSERS } from './registry.js'

/** slow/fuzz.test.ts runs more cases. */
const CASES = 5_000

it('each parser registered for fuzzing has a unique name and samples', () => {
  expect(new Set(PARSERS.map(({ name }) => name)).size).toBe(PARSERS.length)
  expect(PARSERS.filter(({ samples }) => samples.length === 0 || samples.includes(''))).toEqual([])
})

describe(`fuzzing with ${CASES} mutated inputs`, () => {
  it.each(shared(PARSERS, CASES).map(([parser, cases]) => [parser.name, parser, cases] as const))(
    'finds no failure in %s',
    async (_, parser, cases) => expect(await fuzz(parser, cases, SEED)).toBe(undefined),
  )

  it.each(PARSERS.map((parser) => [parser.name, parser] as const))(
    'finds no failure for empty input or the unchanged samples in %s',
    (_, parser) => {
      expect(['', ...parser.samples].map((text) => wrongWith(parser, text)).filter(Boolean)).toEqual([])
    },
  )
})

describe('the fuzzer detects', () => {
  const parser = (more: Partial<Parser>): Parser => ({
    name: 'x',
    read: () => '',
    samples: ['a"b'],
    ...more,
  })

  it.each<[string, Partial<Parser>, RegExp]>([
    [
      'a JavaScript exception',
      { read: (text) => String.fromCodePoint(Number(text.includes('"') ? -1 : 1)) },
      /RangeError/,
    ],
    [
      'a violated invariant',
      { invariant: (text) => (text.includes('"') ? 'a quote' : undefined) },
      /: a quote$/,
    ],
  ])('%s', async (_, more, report) => expect(await fuzz(parser(more), 1000, 1)).toMatch(report))
})
