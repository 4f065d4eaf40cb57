import { describe, expect, it } from 'vitest'
import { CHAIN_LENGTH, generateChains, type Step } from '../../campaign/chains.js'
import { type DesiredState, isPaused, rollBackTo, withoutPause } from '../../campaign/desired-state.js'
import { initialState } from '../../campaign/initial-state.js'
import { applicableOperation, fits, predictState } from '../../campaign/mix.js'
import { OPERATION_NAMES, type OperationName, OPERATIONS } from '../../campaign/operations.js'
import { seededRandom } from '../../campaign/random.js'
import { isVersionChange } from '../../campaign/version-changes.js'

const RELEASES = ['3.5.16', '3.5.30', '3.5.37', '3.6.18', '3.7.1', '3.7.5']

const plannedState = (step: Step, before: DesiredState): DesiredState => predictState(step, before, RELEASES)

/**
 * Returns the workflow after a step, with the changes that the generator does not predict. Half of the faults
 * make the run fail and start its follow-up job, and advice ends half of the pauses that lose a member.
 */
const disruptedState = (step: Step, before: DesiredState): DesiredState => {
  const random = seededRandom(step.seed)
  const predicted = plannedState(step, before)
  const operation = applicableOperation(step, before, RELEASES)
  const removesMember = ['shrink', 'exchange', 'lost-disk', 'lost-host', 'lost-quorum', 'restore']
  if (removesMember.includes(operation) && random.fraction('advice') < 0.5) return withoutPause(predicted)
  const { also = operation, fault, next, seed } = step
  const allowed = [operation, also].map((name) => OPERATIONS[name].allows)
  if (!fault || random.fraction('fails') < 0.5 || allowed.includes(undefined) || next === 'same')
    return predicted
  if (next === 'back')
    return allowed.includes('others') ? predicted : { ...rollBackTo(before, predicted), leaving: [] }
  if (!fits(next, predicted, RELEASES)) return predicted
  return predictState({ operation: next, next: 'same', seed: `${seed} next` }, predicted, RELEASES)
}

interface Executed {
  readonly operation: OperationName | 'bootstrap'
  readonly before: DesiredState
  /** The workflow that the step's first job has. */
  readonly requested: DesiredState
  readonly isLast?: boolean
}

/** Returns the first 150 operations of a campaign, after those that do not apply have been replaced. */
const execute = (seed: string, stateAfter: typeof plannedState): readonly Executed[] => {
  const executed: Executed[] = []
  for (const chain of generateChains(seed, RELEASES)) {
    let before = initialState(chain, RELEASES)
    if (chain.form === 'own') executed.push({ operation: 'bootstrap', before, requested: before })
    for (const [index, step] of chain.steps.entries()) {
      const operation = applicableOperation(step, before, RELEASES)
      const requested = plannedState(step, before)
      executed.push({ operation, before, requested, isLast: index === CHAIN_LENGTH - 1 })
      before = stateAfter(step, before)
    }
    if (executed.length >= 150) break
  }
  return executed.slice(0, 150)
}

const SEEDS = Array.from({ length: 500 }, (_, seed) => String(seed))

const missingFrom = (steps: readonly Executed[]): readonly string[] =>
  OPERATION_NAMES.filter((name) => !steps.some(({ operation }) => operation === name))

const isBetweenStages = ({ operation, before }: Executed): boolean =>
  isPaused(before) && !isVersionChange(operation)

describe('150 operations of the default mix', () => {
  const campaigns = SEEDS.map((seed) => execute(seed, disruptedState))
  const plannedCampaigns = SEEDS.map((seed) => execute(seed, plannedState))
  const all = campaigns.flat()

  it('include every kind of operation for each seed, if each step ends as planned', () =>
    expect(plannedCampaigns.flatMap(missingFrom)).toEqual([]))

  it('include every kind of operation for 98% of the seeds, if follow-up jobs and advice change the plan', () =>
    expect(campaigns.filter((steps) => missingFrom(steps).length === 0).length).toBeGreaterThanOrEqual(
      0.98 * SEEDS.length,
    ))

  it('are at least one third upgrades, stages, rollbacks and downgrades for each seed', () => {
    const counts = campaigns.map(
      (steps) => steps.filter(({ operation }) => isVersionChange(operation)).length,
    )
    expect(Math.min(...counts)).toBeGreaterThanOrEqual(50)
  })

  it('have other operations between the stages for each seed, and a tenth overall', () => {
    expect(campaigns.filter((steps) => !steps.some(isBetweenStages))).toEqual([])
    expect(all.filter(isBetweenStages).length / all.length).toBeGreaterThan(0.1)
  })

  it('have each kind of operation between the stages, for some seed', () =>
    expect(new Set(all.filter(isBetweenStages).map(({ operation }) => operation))).toEqual(
      new Set(OPERATION_NAMES.filter((name) => !isVersionChange(name))),
    ))

  it('complete or roll back a paused rollout by the last step of its chain', () =>
    expect(all.filter(({ isLast, requested }) => isLast && isPaused(requested))).toEqual([]))

  it.for([
    ['patch', '3.5.16 3.5.30, 3.5.30 3.5.37, 3.7.1 3.7.5'],
    ['staged-patch', '3.5.16 3.5.30, 3.5.30 3.5.37, 3.7.1 3.7.5'],
    ['upgrade', '3.5.16 3.6.18, 3.5.30 3.6.18, 3.5.37 3.6.18, 3.6.18 3.7.5'],
    ['staged', '3.5.16 3.6.18, 3.5.30 3.6.18, 3.5.37 3.6.18, 3.6.18 3.7.5'],
    ['patch-downgrade', '3.5.30 3.5.16, 3.5.37 3.5.30, 3.7.5 3.7.1'],
    ['downgrade', '3.6.18 3.5.37, 3.7.1 3.6.18, 3.7.5 3.6.18'],
  ])('have `%s` only between these releases: %s', ([name, expected]) => {
    const paths = all
      .filter(({ operation }) => operation === name)
      .map(({ before, requested }) => `${before.inputs['version']} ${requested.inputs['version']}`)
    expect([...new Set(paths)].sort().join(', ')).toBe(expected)
  })
})
