import { operationAndMode, isPlanOnly } from '../../cluster/operations.js'
import type { BlockedPlan } from '../../plan/plan.js'
import { count } from '../../text.js'
import { describeAllRestarts, describeOpenEnd, stepsToShow } from '../lines.js'
import { codeBlock, escapeMarkdown, list, table, block, type Piece } from '../markdown.js'
import type { Outcome } from '../outcome.js'
import {
  mergeFileChanges,
  type ShownFile,
  obstaclesOf,
  describeImpact,
  type ReadyShown,
  mergeSentences,
  stageLines,
  allMemberNames,
} from '../steps.js'

/** The most files whose changes are shown. */
const MAX_FILES = 40
/** A single diff of at most this many lines is shown unfolded. */
const SHORT_DIFF = 30

/**
 * Renders the plan: in full with how to apply it if a run that only plans has passed, else folded; a blocked
 * plan as its obstacles. Renders nothing for a refusal, which is shown with the failure.
 */
export const planSection = (outcome: Outcome): readonly Piece[] => {
  const { plan, operation, changed, failure } = outcome
  if (plan === undefined || refusedPlan(outcome) !== undefined) return []
  if (plan.kind === 'blocked')
    return [block('### Plan'), block(escapeMarkdown(plan.summary)), ...obstacleTable(plan)]
  const isOpen = isPlanOnly(operation)
  if (isOpen && failure === undefined) return [...wholePlanDetails(plan), ...howToApplySection(outcome)]
  // After a failure it is not known here how far the steps came, so they are not called changes.
  const title = changed && failure === undefined ? 'What changed' : 'Plan'
  if (plan.stages.length === 0) return [block(`**Plan:** ${escapeMarkdown(plan.summary)}`)]
  const steps = plan.steps ? ` (${count(plan.steps.length, 'step')})` : ''
  const summary = `<b>${title}</b>: ${escapeMarkdown(plan.summary)}${steps}`
  return [{ title: summary, pieces: wholePlanDetails(plan) }]
}

/** Returns the blocked plan if it is the reason why the run failed. */
export const refusedPlan = ({ plan, failure, cancelled }: Outcome): BlockedPlan | undefined =>
  plan?.kind === 'blocked' && failure !== undefined && cancelled !== true ? plan : undefined

export const obstacleTable = (plan: BlockedPlan): readonly Piece[] =>
  tableIfAny(
    ['Where', 'Problem', 'What to do'],
    obstaclesOf(plan).map(({ who, problem, next }) => [who, problem, next]),
  )

const wholePlanDetails = (plan: ReadyShown): readonly Piece[] => [
  ...(plan.steps === undefined
    ? stepDetails(plan)
    : [
        block(`**Restarts in all ${plan.steps.length} steps:** ${escapeMarkdown(describeAllRestarts(plan))}`),
        ...stepsToShow(plan).flatMap((step, index) => [
          block(`#### Step ${index + 1}: ${escapeMarkdown(step.summary)}`),
          ...stepDetails(step),
        ]),
      ]),
  ...(plan.openEnd === undefined
    ? []
    : [block(`**Not the whole run:** ${escapeMarkdown(describeOpenEnd(plan.openEnd))}.`)]),
]

const stepDetails = (plan: ReadyShown): readonly Piece[] => [
  ...restartsAndQuorum(plan),
  ...tableIfAny(
    ['Change', 'What', 'Why'],
    stageLines(plan.stages).map(({ mark, title, reason }) => [mark, title, reason]),
  ),
  ...(plan.clientEffects?.length
    ? [block('**What clients will notice:**'), list(mergeSentences(plan.clientEffects))]
    : []),
  ...(plan.notes === undefined ? [] : [block('**Good to know:**'), list(mergeSentences(plan.notes))]),
  ...fileDiffs(mergeFileChanges(plan.files ?? [], allMemberNames(plan.stages))),
]

const restartsAndQuorum = (plan: ReadyShown): readonly Piece[] => {
  const lines = describeImpact(plan).map(({ about, text }) => `- **${about}:** ${escapeMarkdown(text)}`)
  return lines.length === 0 ? [] : [block(...lines)]
}

const fileDiffs = (files: readonly ShownFile[]): readonly Piece[] => {
  const [first] = files
  if (files.length === 1 && first !== undefined && first.diff.length <= SHORT_DIFF)
    return [block(escapeMarkdown(first.title)), codeBlock('diff', first.diff)]
  const left = files.length - MAX_FILES
  return [
    ...files
      .slice(0, MAX_FILES)
      .map(({ title, diff }) => ({ title: escapeMarkdown(title), pieces: [codeBlock('diff', diff)] })),
    ...(left <= 0 ? [] : [block(`… and ${count(left, 'more file')}.`)]),
  ]
}

const howToApplySection = ({ operation, plan, planDigest }: Outcome): readonly Piece[] =>
  planDigest === undefined || plan?.kind !== 'ready' || plan.stages.length === 0
    ? []
    : [
        block(
          `**To do this**, run \`${operationAndMode(operation).operation}\` with the same inputs. With this digest as \`expect-plan\` it does exactly this, or ${plan.steps ? 'stops before a step that has changed' : 'nothing'}:`,
        ),
        codeBlock('text', [planDigest]),
      ]

const tableIfAny = (head: readonly string[], body: readonly (readonly string[])[]): readonly Piece[] =>
  body.length === 0 ? [] : [table(head, body)]
