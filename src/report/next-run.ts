/** Determines the run that would fix a problem, so that the CLI can print it as a command. */
import type { AdvisedRun, Problem } from '../failure.js'

/** Returns the shell command for a run, or undefined if there is no exact one. */
export type CommandFor = (run: AdvisedRun) => string | undefined

export const advisedRunOf = ({ advice = [], nextRun }: Problem): AdvisedRun | undefined => {
  if (advice.length === 0) return nextRun ?? undefined
  return (
    advice.find(({ isFirst }) => isFirst) ??
    advice.reduce((all, run) => ({ ...all, ...run, set: { ...all.set, ...run.set } }))
  )
}
