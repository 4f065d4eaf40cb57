/*
 * A check that fails knows that it has changed nothing, but not what the run did before it. So the claim that
 * no host was changed is verified here, against the record that also sets the output `changed`.
 */
import { Failure, NOTHING_CHANGED } from '../../failure.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { foldHousekeeping, stageLines } from '../../report/plan-steps.js'
import type { Progress } from '../run.js'

type Work = Pick<Progress, 'begunStages' | 'undone'>

/** Returns `error`, with the run's changes in place of any claim that there were none. */
export const withChangesOfRun = (error: unknown, { begunStages = [], undone = [] }: Work): unknown => {
  if (!(error instanceof Failure) || begunStages.length === 0) return error
  const { state = '', noChangeAt } = error.facts
  if (noChangeAt === undefined) return error
  const [before, after] = [state.slice(0, noChangeAt), state.slice(noChangeAt + NOTHING_CHANGED.state.length)]
  const changes = describeChanges(begunStages, undone).join('; ')
  return error.withFacts({ state: `${before}${changes}; nothing else was changed${after}` })
}

const describeChanges = (stages: readonly Stage[], undone: readonly string[]): readonly string[] => {
  const left = membersIn(stages, 'revert-leftovers')
  const settled = (verb: string, members: readonly string[]): readonly string[] =>
    members.length === 0
      ? []
      : [`this run ${verb} the change that an earlier run left unconfirmed on ${members.join(', ')}`]
  const { changes } = foldHousekeeping(stageLines(stages.filter(({ kind }) => kind !== 'revert-leftovers')))
  return [
    ...settled(
      'confirmed',
      [...new Set(left)].filter((member) => !undone.includes(member)),
    ),
    ...settled('rolled back', undone),
    ...(changes.length === 0
      ? []
      : [`this run has applied: ${changes.map(({ title }) => title).join(', ')}`]),
  ]
}
