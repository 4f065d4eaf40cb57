/** Searches the sequences of events and runs in paused rollouts, shortest first. */
import { RULES } from './checker.js'
import { hasFlag, type Host, memberHosts, onDisk } from './cluster.js'
import { describeMove, type Move, OTHER_FLAG } from './moves.js'
import { describeRollout, hasChange, hasOrHadChange, type Rollout } from './rollouts.js'
import { movesIn, pausedState, type State, tryMove, type Violation } from './sequence.js'

export interface SearchResult {
  /** The number of sequences, including those that pass through a state which another one has reached. */
  readonly sequences: number
  readonly states: number
  /** The number of moves that were made, not counting advised runs. */
  readonly moves: number
  readonly violations: readonly Violation[]
}

/** Without a crash, the entries only tell whether the member has joined later or was restarted by a deploy. */
const journalKey = ({ journal }: Host): readonly string[] => {
  const entries = journal.flatMap((entry) => {
    if (typeof entry === 'object') return entry.audit.replace(/^\S+ /, '')
    return entry === 'crash' ? entry : []
  })
  const crash = entries.includes('crash') ? entries.indexOf('crash') : entries.length
  const origins = ['joins', 'joined', 'rolled', 'restored', 'staged'].filter((origin) =>
    entries.slice(0, crash).some((entry) => entry.startsWith(origin)),
  )
  return [...origins, ...new Set(entries.slice(crash))]
}

/** Two states are equal if they differ only in which host has which member. */
export const stateKey = ({ rollout, cluster, crashes, wasSettingCompleted }: State): string => {
  const hostKey = (host: Host): string =>
    [
      host.status,
      host.version,
      host.adopted?.version,
      JSON.stringify(host.changedFiles && [host.changedFiles.version, host.changedFiles.adopted?.version]),
      host.changedFiles && hasChange(rollout.change, onDisk(host)),
      host.hasFailed === true,
      host.hasOutdatedData === true,
      hasOrHadChange(rollout.change, host),
      hasFlag(host, OTHER_FLAG),
      host.restarts > 0,
      crashes[host.number],
      ...journalKey(host),
    ].join()
  return [
    describeRollout(rollout),
    wasSettingCompleted ? 'ended' : cluster.minor,
    ...memberHosts(cluster).map(hostKey).sort(),
  ].join('|')
}

/** Tries the sequences of up to `length` moves. `movesOf` returns those to try in a state. */
export const search = async (
  rollout: Rollout,
  movesOf: (state: State) => readonly Move[] = movesIn,
  length = 3,
): Promise<SearchResult> => {
  const start = await pausedState(rollout)
  /** The keys of the states that the moves in a state lead to. */
  const successors = new Map<string, string[]>([[stateKey(start), []]])
  const violations: Violation[] = []
  let frontier = [start]
  for (let depth = 0; depth < length; depth++) {
    const reached: State[] = []
    for (const state of frontier) {
      for (const move of movesOf(state)) {
        const outcome = await tryMove(state, move)
        violations.push(...outcome.violations)
        const key = stateKey(outcome.state)
        successors.get(stateKey(state))!.push(key)
        if (successors.has(key)) continue
        successors.set(key, [])
        reached.push(outcome.state)
      }
    }
    frontier = reached
  }
  const sequencesFrom = (keys: readonly string[], left: number): number =>
    left === 0
      ? 0
      : keys
          .map((key) => successors.get(key)!)
          .reduce((sum, next) => sum + next.length + sequencesFrom(next, left - 1), 0)
  return {
    sequences: sequencesFrom([stateKey(start)], length),
    states: successors.size,
    moves: [...successors.values()].flat().length,
    violations,
  }
}

export const describeSequence = ({ rollout, moves }: Pick<State, 'rollout' | 'moves'>): string =>
  [describeRollout(rollout), ...moves.map((move, index) => `${index + 1}. ${describeMove(move)}`)].join(
    '\n  ',
  )

/** Lists each violated rule with its shortest counterexamples, one for each kind of route. Empty if none. */
export const describeViolations = (violations: readonly Violation[], examples = 5): string =>
  Object.entries(RULES)
    .flatMap(([rule, statement]) => {
      const found = violations.filter((violation) => violation.rule === rule)
      const routes = new Map<string, Violation>()
      for (const violation of found.toSorted((a, b) => a.moves.length - b.moves.length))
        if (!routes.has(routeOf(violation))) routes.set(routeOf(violation), violation)
      const shown = [...routes.values()].slice(0, examples)
      return found.length === 0
        ? []
        : [
            `## ${rule} (${found.length} violations, ${routes.size} kinds): ${statement}`,
            ...shown.map((violation) => `${describeSequence(violation)}\n  => ${violation.detail}`),
          ]
    })
    .join('\n\n')

const routeOf = ({ rollout, detail }: Violation): string =>
  `${rollout.change.setting} ${[...new Set(detail.replace(/[\d.]+/g, '').split(/[ ,]+/))].join()}`
