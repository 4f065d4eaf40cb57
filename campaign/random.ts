import { createHash } from 'node:crypto'

/** Random values keyed by a name, so that a value never depends on which values were drawn before. */
export interface Random {
  /** A number from 0 up to, but not including, 1. */
  fraction(name: string): number
  /** Throws if there is no choice. */
  pick<T>(name: string, choices: readonly T[]): T
  shuffled<T>(name: string, all: readonly T[]): readonly T[]
}

/** Returns the random source for a seed. */
export const seededRandom = (seed: string): Random => {
  const fraction = (name: string): number =>
    createHash('sha256').update(`${seed}\n${name}`).digest().readUInt32BE() / 2 ** 32
  return {
    fraction,
    pick: (name, choices) => {
      if (choices.length === 0) throw new Error(`nothing to choose for ${name}`)
      return choices[Math.floor(fraction(name) * choices.length)]!
    },
    shuffled: (name, all) =>
      all
        .map((one, at) => ({ one, rank: fraction(`${name} ${at}`) }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ one }) => one),
  }
}
