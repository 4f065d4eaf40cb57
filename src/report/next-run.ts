/** Determines the run that a problem asks for, so that the CLI can print it as a command. */
import { editProse } from '../advised-command.js'
import { OPERATION_WORDS } from '../cluster/operations.js'
import type { AdvisedRun, Problem } from '../failure.js'

/** Returns the shell command for a run, or undefined if there is no exact one. */
export type CommandFor = (run: AdvisedRun) => string | undefined

const LABELLED = new RegExp(`\\b(?:the )?operation:? (${OPERATION_WORDS.join('|')})(?![\\w-])`, 'g')

/** Turns "run operation: backup", which is workflow syntax, into "run backup". */
export const withoutOperationLabels = (text: string): string =>
  editProse(text, (prose) => prose.replace(LABELLED, '$1'))

export const advisedRunOf = ({ advice = [], nextRun }: Problem): AdvisedRun | undefined => {
  if (advice.length === 0) return nextRun ?? undefined
  return (
    advice.find(({ isFirst }) => isFirst) ??
    advice.reduce((all, run) => ({ ...all, ...run, set: { ...all.set, ...run.set } }))
  )
}
