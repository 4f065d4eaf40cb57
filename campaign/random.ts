import { createHash } from 'node:crypto'

/** Random values keyed by a name, so that a value never depends on which values were drawn before. */
export interface Random {
  /** A number from 0 up to, but not including, 1. */
  share(question: string): number
  /** Throws if there is no choice. */
  pick<T>(question: string, choices: readonly T[]): T
  shuffled<T>(question: string, all: readonly T[]): readonly T[]
}

/** Returns the random source for a seed. */
export const randomOf = (seed: string): Random => {
  const share = (question: string): number =>
    createHash('sha256').update(`${seed}\n${question}`).digest().readUInt32BE() / 2 ** 32
  return {
    share,
    pick: (question, choices) => {
      if (choices.length === 0) throw new Error(`nothing to choose for ${question}`)
      return choices[Math.floor(share(question) * choices.length)]!
    },
    shuffled: (question, all) =>
      all
        .map((one, at) => ({ one, rank: share(`${question} ${at}`) }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ one }) => one),
  }
}
