import { MAX, type Parser } from './parser.js'

/** Builds a text of about the given length. */
export type Grow = (characters: number) => string

/**
 * The pieces that are repeated for every parser: single characters, and sequences that are almost valid
 * syntax.
 */
const PIECES = [
  ' ',
  '\n',
  '\r',
  '\u2028',
  '\0',
  '\u001b',
  '\u202e',
  '\\',
  '"',
  "'",
  '`',
  '[',
  '{"a":',
  '<',
  '=',
  '/',
  ':',
  '-',
  '#',
  '.',
  '0',
  'a',
  '%25',
  '://',
  '->',
  '@',
  '##',
  '*',
  '\\"',
  '\'"',
  'a=b \\\n',
  'x ',
  '[a]\n',
  ', ',
]

/** Returns the input generators for a parser, keyed by their descriptions. */
export const growths = ({ samples, attacks = [] }: Parser): ReadonlyMap<string, Grow> => {
  const between = (beginning: string, piece: string, end: string): Grow => {
    return (characters) =>
      beginning +
      piece.repeat(Math.max(1, Math.floor((characters - beginning.length - end.length) / piece.length))) +
      end
  }
  const all: [string, Grow][] = PIECES.flatMap((piece) => {
    const shown = JSON.stringify(piece)
    const sample = samples[0] ?? ''
    const middle = Math.floor(sample.length / 2)
    return [
      [`${shown} over and over`, between('', piece, '')],
      [`${shown} in a sample`, between(sample.slice(0, middle), piece, sample.slice(middle))],
    ]
  })
  return new Map([
    ...all,
    ...samples.map((sample): [string, Grow] => [
      `sample ${JSON.stringify(sample.slice(0, 40))} over and over`,
      between('', sample, ''),
    ]),
    ...attacks.map((attack): [string, Grow] => [JSON.stringify(attack), between(...attack)]),
  ])
}

/**
 * The input sizes to compare, in characters. The second takes 8 times as long in linear time, and 64 times in
 * quadratic time.
 */
const SIZES = [8 * 1024, 64 * 1024] as const
/** Above a linear ratio of 8 plus noise, and below the quadratic ratio of 64. */
const MAX_RATIO = 24
/** Shorter times for the small input are only noise, and even quadratic growth from there is harmless. */
const NOISE_MS = 2
/** A parser that takes longer than this for its largest allowed input counts as hanging. */
const HANGS_MS = 10_000
const TRIES = 5

/**
 * Describes the problem if a parser's CPU time grows faster than its input, or returns undefined. Uses the
 * fastest of several attempts for each size, and skips the small input if the large one is fast enough to
 * pass anyway.
 */
export const growsTooFast = (
  read: Parser['read'],
  grow: Grow,
  sizes: readonly [number, number] = SIZES,
): string | undefined => {
  const [few, many] = [grow(sizes[0]), grow(sizes[1])]
  let [small, large] = [Infinity, Infinity]
  for (let left = TRIES; left > 0; left--) {
    large = Math.min(large, timeOf(read, many))
    if (large <= MAX_RATIO * NOISE_MS) return undefined
    small = Math.min(small, timeOf(read, few))
    if (large <= MAX_RATIO * small) return undefined
  }
  return `${sizes[0]} characters took ${small.toFixed(1)} ms, ${sizes[1]} took ${large.toFixed(1)} ms`
}

/** Describes the problem if the largest allowed input takes too long, or returns undefined. */
export const hangs = ({ read, most = MAX }: Parser, grow: Grow): string | undefined => {
  const took = timeOf(read, grow(most))
  return took > HANGS_MS ? `${most} characters took ${took.toFixed(0)} ms` : undefined
}

const timeOf = (read: Parser['read'], text: string): number => {
  const began = process.cpuUsage()
  try {
    read(text)
  } catch {
    // Only the duration matters here. The fuzz tests check what the parser throws.
  }
  const { user, system } = process.cpuUsage(began)
  return (user + system) / 1000
}
