/** The layout of an error in the log and the terminal. Outputs and reports use `failureText` instead. */
import { punctuate } from '../advised-command.js'
import { failureTitle, FIX_LISTED_PROBLEMS, type Problem } from '../failure.js'
import { advisedRunOf, type CommandFor } from './next-run.js'
import { errorParts } from './problems.js'

/**
 * Returns what failed, followed by lines for the cause, the state and the next step. The caller adds
 * "Error:", as GitHub does by itself. `commandFor` is given in the CLI only.
 */
export const layOutError = (
  error: unknown,
  redact: (text: string) => string,
  commandFor?: CommandFor,
): string => {
  const parts = errorParts(error, redact)
  const { causes, items } = parts
  const [firstItem] = items
  const lines =
    items.length === 1 && firstItem?.next
      ? [
          ...fieldLines('Cause', [...causes, failureTitle(firstItem), firstItem.why]),
          ...fieldLines('State', [firstItem.state, parts.state]),
          ...nextLines(parts.next === FIX_LISTED_PROBLEMS ? [firstItem] : [firstItem, parts], commandFor),
        ]
      : [
          ...fieldLines('Cause', causes),
          ...items.flatMap((item) => listItemLines(item, commandFor)),
          ...fieldLines('State', [parts.state]),
          ...nextLines([parts], commandFor),
        ]
  return [...hangingLines('', asFullSentence(failureTitle(parts))), ...lines].join('\n  ')
}

/** The first letter keeps its case, because a clause often starts with a member, an input or a command. */
const asFullSentence = (clause: string): string => (/[.?:]$/.test(clause) ? clause : punctuate(clause, '.'))

const hangingLines = (lead: string, text: string): readonly string[] =>
  text.split('\n').map((line, index) => (index === 0 ? lead : ' '.repeat(lead.length)) + line)

const LABEL_WIDTH = 'Cause: '.length

const fieldLines = (label: string, clauses: readonly (string | undefined)[]): readonly string[] => {
  const sentences = [...new Set(clauses)].flatMap((clause) => (clause ? asFullSentence(clause) : []))
  return sentences.length === 0 ? [] : hangingLines(`${label}:`.padEnd(LABEL_WIDTH), sentences.join('\n'))
}

/** Prints the command of the first problem on a line of its own, which is never wrapped. */
const nextLines = (
  problems: readonly [Problem, ...Problem[]],
  commandFor?: CommandFor,
): readonly string[] => {
  const run = advisedRunOf(problems[0])
  const command = run && commandFor?.(run)
  const steps = problems.map(({ next }) => next)
  return [...fieldLines('Next', steps), ...(command ? [' '.repeat(LABEL_WIDTH + 2) + command] : [])]
}

const listItemLines = (item: Problem, commandFor?: CommandFor): readonly string[] => [
  ...hangingLines('- ', failureTitle(item)),
  ...[
    ...fieldLines('Cause', [item.why]),
    ...fieldLines('State', [item.state]),
    // An item with `advice` gets no command, because the error's last command combines all advice.
    ...nextLines([item], item.advice ? commandFor && (() => undefined) : commandFor),
  ].map((line) => `  ${line}`),
]
