/** Determines the run that a problem asks for, so that the CLI can print it as a command. */
import { OPERATION_WORDS } from '../cluster/operations.js'
import { type AdvisedRun, FIX_LISTED_PROBLEMS, type Problem } from '../failure.js'

/** Returns the shell command for a run, or undefined if there is no exact one. */
export type CommandFor = (run: AdvisedRun) => string | undefined

const OPERATION = `(${OPERATION_WORDS.join('|')})(?![\\w-])`
const LABELLED = new RegExp(`\\b(?:the )?operation:? ${OPERATION}`, 'g')
const MENTION = new RegExp(`\\b(?:operation:?|run) ${OPERATION}(?: with ([a-z-]+): ([\\w%]+)(?=$|[,; ]))?`)

/** After these words, the sentence asks for inputs that only the reader can choose. */
const NEEDS_MORE = /^(?: again)? (?:with|and [a-z-]+:)/
/** Before a run, these words ask for other inputs, or warn against the run. */
const CHANGES_INPUTS = /\b(?:set|give|leave|omit|raise|increase|do not|never)\b/

/** Turns "run operation: backup", which is workflow syntax, into "run backup". */
export const withoutOperationLabels = (text: string): string => text.replace(LABELLED, '$1')

export const advisedRunOf = ({ advice = [], next = '' }: Problem): AdvisedRun | undefined => {
  if (advice.length === 0) return next === FIX_LISTED_PROBLEMS ? undefined : runMentionedIn(next)
  return (
    advice.find(({ isFirst }) => isFirst) ??
    advice.reduce((all, run) => ({ ...all, ...run, set: { ...all.set, ...run.set } }))
  )
}

/** Returns the first operation in a next step, or else the same run if the step is to repeat it. */
const runMentionedIn = (next: string): AdvisedRun | undefined => {
  const mention = MENTION.exec(next)
  if (CHANGES_INPUTS.test(next.slice(0, mention?.index))) return undefined
  if (mention === null) return /\brun (?:it |this |the command )?again\b(?! with)/.test(next) ? {} : undefined
  const [words, operation = '', input, value = ''] = mention
  // These discard data, so a passing mention must not become a command.
  if (/restore|destroy/.test(operation)) return undefined
  if (NEEDS_MORE.test(next.slice(mention.index + words.length))) return undefined
  return { set: { operation, ...(input && { [input]: value }) } }
}
