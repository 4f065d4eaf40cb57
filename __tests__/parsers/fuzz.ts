import * as fc from 'fast-check'
import { Failure } from '../../src/failure.js'
import { checkProperty } from '../check-property.js'
import { textsFor } from './mutations.js'
import type { Parser } from './parser.js'

/** A fixed seed, so that a new failure points to a code change. `script/fuzz` tries new seeds. */
export const SEED = 20_261_126

/** The CPU time that counts as a hang. No input here has more than a few thousand characters. */
const HANGS_MS = 5000

/** Describes how the parser mishandles the text, or returns undefined if it handles it correctly. */
export const wrongWith = ({ read, refuses, invariant }: Parser, text: string): string | undefined => {
  const began = process.cpuUsage()
  try {
    read(text)
  } catch (error) {
    if (!(error instanceof Failure)) return `it threw ${error instanceof Error ? error.stack : String(error)}`
    if (refuses === undefined) return `it threw a Failure: ${error.message}`
  }
  const took = process.cpuUsage(began).user / 1000
  return took > HANGS_MS ? `it took ${took.toFixed(0)} ms` : invariant?.(text)
}

/**
 * Fuzzes a parser with `cases` inputs. Returns a report with the smallest failing input, or undefined if none
 * fails.
 */
export const fuzz = async (parser: Parser, cases: number, seed: number): Promise<string | undefined> => {
  const details = await checkProperty(
    fc.property(textsFor(parser), (text) => {
      const wrong = wrongWith(parser, text)
      if (wrong !== undefined) throw new Error(wrong)
    }),
    { numRuns: cases, seed },
  )
  if (!details.failed) return undefined
  const text = details.counterexample?.[0] ?? ''
  return `${parser.name}, seed ${seed}: ${JSON.stringify(text)}: ${wrongWith(parser, text) ?? 'only once'}`
}

/** Divides the cases among the parsers by their shares. Each parser gets at least one. */
export const shared = (parsers: readonly Parser[], cases: number): readonly (readonly [Parser, number])[] => {
  const sum = parsers.reduce((all, { share = 1 }) => all + share, 0)
  return parsers.map((parser) => [parser, Math.max(1, Math.round((cases * (parser.share ?? 1)) / sum))])
}
