/*
 * A failing check reports that nothing was changed, because it does not know what the run did before it. This
 * file corrects that claim from the record that also sets the output `changed`.
 */
import { Failure, stateFromClauses } from '../../failure.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { foldHousekeeping, stageLines } from '../../report/plan-steps.js'
import type { Progress } from '../run.js'

type RunChanges = Pick<Progress, 'begunStages' | 'rolledBack'>

/** Returns `error`, with the run's changes in place of any claim that there were none. */
export const withChangesOfRun = (
  error: unknown,
  { begunStages = [], rolledBack = [] }: RunChanges,
): unknown => {
  if (!(error instanceof Failure) || begunStages.length === 0) return error
  const { stateClauses = [] } = error.facts
  if (!stateClauses.some(({ claimsNoChange }) => claimsNoChange)) return error
  const text = `${describeChanges(begunStages, rolledBack).join('; ')}; nothing else was changed`
  return error.withFacts(
    stateFromClauses(stateClauses.map((clause) => (clause.claimsNoChange ? { text } : clause))),
  )
}

const describeChanges = (stages: readonly Stage[], rolledBack: readonly string[]): readonly string[] => {
  const resolved = membersIn(stages, 'revert-leftovers')
  const describe = (verb: string, members: readonly string[]): readonly string[] =>
    members.length === 0
      ? []
      : [`this run ${verb} the change that an earlier run left unconfirmed on ${members.join(', ')}`]
  const { changes } = foldHousekeeping(stageLines(stages.filter(({ kind }) => kind !== 'revert-leftovers')))
  return [
    ...describe(
      'confirmed',
      [...new Set(resolved)].filter((member) => !rolledBack.includes(member)),
    ),
    ...describe('rolled back', rolledBack),
    ...(changes.length === 0
      ? []
      : [`this run has applied: ${changes.map(({ title }) => title).join(', ')}`]),
  ]
}
