/** A parser or filter for untrusted text, as the growth tests and the fuzzer call it. */
export interface Parser {
  /** The exported function names, such as `parseUnit`. */
  readonly name: string
  /**
   * Passes the text to every parameter that takes text. It may throw only Failure, and only if `refuses` is
   * set.
   */
  readonly read: (text: string) => unknown
  /** Realistic inputs, recorded where possible. */
  readonly samples: readonly string[]
  readonly refuses?: true
  /**
   * Inputs that this parser may be slow to reject: a piece that is repeated between a prefix and a suffix.
   */
  readonly attacks?: readonly (readonly [beginning: string, piece: string, end: string])[]
  /** The largest input that this parser can receive, in characters. The default is 1 MiB. */
  readonly most?: number
  /** A property that must hold for any text. Returns a description if it is violated. */
  readonly invariant?: (text: string) => string | undefined
  /** This parser's relative share of the fuzzing cases. The default is 1. Use less for slow parsers. */
  readonly share?: number
}

export const MAX = 1024 * 1024

/** Describes the difference between two values that should be equal, or returns undefined. */
export const differs = (what: string, found: unknown, expected: unknown): string | undefined => {
  const [one, other] = [JSON.stringify(found), JSON.stringify(expected)]
  return one === other ? undefined : `${what}: ${one} is not ${other}`
}
