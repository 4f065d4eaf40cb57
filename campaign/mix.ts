/** Decides which operation each step of a chain has. Nothing here needs hosts. */
import type { Step } from './chains.js'
import { type DesiredState, HOSTS } from './desired-state.js'
import { OPERATION_NAMES, type OperationName, OPERATIONS } from './operations.js'
import { type Random, seededRandom } from './random.js'
import { CHANGES, type ChangeName } from './requested-changes.js'
import { isVersionChange, setsLimit } from './version-changes.js'

/** `releases` are those on the mirror, oldest first. */
export const fits = (name: OperationName, desired: DesiredState, releases: readonly string[]): boolean =>
  OPERATIONS[name].fits?.(desired, releases) ?? true

/**
 * Returns the step's operation if it applies to the cluster. Otherwise a version change is replaced by another
 * one, and any other operation by one that makes more operations applicable.
 */
export const applicableOperation = (
  { operation, seed }: Step,
  desired: DesiredState,
  releases: readonly string[],
): OperationName => {
  const versionChanges = OPERATION_NAMES.filter((name) => isVersionChange(name) && !setsLimit(name))
  const candidates: readonly OperationName[] = [
    operation,
    ...(isVersionChange(operation) ? seededRandom(seed).shuffled('replacement', versionChanges) : []),
    'tls',
    'own-layout',
  ]
  const { length } = desired.members
  const fallback = length < 3 ? 'grow' : length === HOSTS.length ? 'shrink' : 'setting'
  return candidates.find((name) => fits(name, desired, releases)) ?? fallback
}

/** Returns the workflow after a step, assuming that no follow-up job or advice changes it. */
export const predictState = (step: Step, before: DesiredState, releases: readonly string[]): DesiredState => {
  const edit = (desired: DesiredState, name: OperationName, seed: string): DesiredState =>
    name in CHANGES ? CHANGES[name as ChangeName].edit(desired, seededRandom(seed), releases) : desired
  const { also, seed } = step
  const operation = applicableOperation(step, before, releases)
  const edited = edit(before, operation, seed)
  const hasAlso = also && also !== operation && fits(also, edited, releases)
  return { ...(hasAlso ? edit(edited, also, `${seed} also`) : edited), leaving: [] }
}

/**
 * These apply to few clusters, and would often lose their turn to an operation that makes them inapplicable:
 * `own-layout` also enables TLS and ends the original tool's part, and an upgrade in one run leaves nothing to
 * stage.
 */
const ON_TOP: readonly OperationName[] = [
  'tls',
  'purged-drop-in',
  'package-upgrade',
  'staged-patch',
  'staged',
]

/** Removes and returns the first operation that applies, or the first of all if none does. */
export type Draw = (applies: (name: OperationName) => boolean) => OperationName

/**
 * Returns a shuffled deck of operations, so that each has its turn before any is repeated. One that does not
 * apply stays on top until it does. The deck is refilled when none of its operations applies.
 */
export const shuffledDeck = (names: readonly OperationName[], random: Random): Draw => {
  let deck: readonly OperationName[] = []
  let round = 0
  return (applies) => {
    if (!deck.some(applies)) {
      const shuffled = random.shuffled(`round ${round++}`, names)
      deck = [...new Set([...ON_TOP.filter((name) => names.includes(name)), ...deck, ...shuffled])]
    }
    const drawn = deck.find(applies) ?? deck[0]!
    deck = deck.filter((name) => name !== drawn)
    return drawn
  }
}
