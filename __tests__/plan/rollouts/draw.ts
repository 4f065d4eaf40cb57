/** The random choices of the search. The same seed gives the same choices. */
import { createHash } from 'node:crypto'
import { adviceOf } from './advice.js'
import type { RunInputs } from './inputs.js'
import { describeMove, type Move } from './moves.js'
import { ROLLOUTS } from './rollouts.js'
import { stateKey } from './search.js'
import { movesIn, type Outcome, pausedState, type State, tryMove } from './sequence.js'

const SEED = process.env['SEED'] ?? '20261224'

/** Returns a number from 0 to below 1 that depends only on the seed and `subject`. */
const chance = (subject: string): number =>
  createHash('sha256').update(`${SEED} ${subject}`).digest().readUInt32BE() / 2 ** 32

/** The share of the moves that a sampled search tries as the first, second and third of a sequence. */
const SHARES = {
  event: [1, 1, 0.05],
  /** Repeating the stage, finishing and going back, on the present members. */
  usualRun: [1, 0.2, 0.02],
  otherRun: [1, 0.015, 0.001],
}

export const isSampled = (state: State, move: Move): boolean => {
  const isUsual = ({ operation, hosts, version }: RunInputs): boolean =>
    operation === 'deploy' && hosts === state.cluster.members.join() && version !== ''
  const shares = 'event' in move ? SHARES.event : isUsual(move.run) ? SHARES.usualRun : SHARES.otherRun
  return chance(`${stateKey(state)} ${describeMove(move)}`) < shares[state.moves.length]!
}

export interface Sequence {
  readonly start: State
  readonly outcomes: readonly Outcome[]
}

/**
 * Returns the sequence with this number, which has up to three moves and ends with a run. Small clusters,
 * events and advised runs would be rare, so it first draws the cluster's size and the kind of each move.
 */
export const drawSequence = async (number: number): Promise<Sequence> => {
  const pick = <T>(what: string, choices: readonly T[]): T =>
    choices[Math.floor(chance(`${number} ${what}`) * choices.length)]!
  const size = pick('size', [3, 5])
  const start = await pausedState(
    pick(
      'rollout',
      ROLLOUTS.filter((rollout) => rollout.size === size),
    ),
  )
  const outcomes: Outcome[] = []
  for (const position of [1, 2, 3]) {
    const { state = start, run } = outcomes.at(-1) ?? {}
    const moves = movesIn(state)
    if (moves.length === 0) break
    const advised = run?.end === 'refused' ? adviceOf(state.rollout.change, run) : []
    const kinds: readonly (readonly Move[])[] = [
      position < 3 ? moves.filter((move) => 'event' in move) : [],
      moves.filter((move) => 'run' in move),
      advised.flatMap(({ inputs, reinstall }) => (reinstall ? [] : { run: inputs })),
    ].filter(({ length }) => length > 0)
    outcomes.push(await tryMove(state, pick(`move ${position}`, pick(`kind ${position}`, kinds))))
  }
  return { start, outcomes }
}
