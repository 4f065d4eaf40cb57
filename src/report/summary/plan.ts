import { operationAndMode, isPlanOnly } from '../../cluster/operations.js'
import { when } from '../../plan/findings.js'
import type { BlockedPlan } from '../../plan/plan.js'
import { count } from '../../text.js'
import { planSummary } from '../lines.js'
import { codeBlock, escapeMarkdown, list, table, block, type Piece } from '../markdown.js'
import type { Outcome } from '../outcome.js'
import type { PlanContext } from '../outlook.js'
import { effectsOnClients, impactOfStep, planOverview, stepsToShow } from '../overview.js'
import {
  type OverviewItem,
  foldHousekeeping,
  type StageLine,
  mergeFileChanges,
  type ShownFile,
  obstaclesOf,
  type ShownReadyPlan,
  mergeSentences,
  stageLines,
  allMemberNames,
} from '../plan-steps.js'

/** The most files whose changes are shown. */
const MAX_FILES = 40
/** A single diff of at most this many lines is shown unfolded. */
const SHORT_DIFF = 30

const CLIENTS = 'What clients will notice'

/** Renders the overview of a successful plan operation. Warnings follow it. */
export const planOverviewSection = (outcome: Outcome): readonly Piece[] => {
  const plan = planToReview(outcome)
  return plan === undefined ? [] : overview(plan, outcome.planContext)
}

/**
 * Renders the plan. A successful plan operation shows its steps and how to apply them. Other operations show
 * the plan folded. A blocked plan shows its obstacles, unless the failure section already has them.
 */
export const planSection = (outcome: Outcome): readonly Piece[] => {
  const { plan, changed, failure } = outcome
  if (plan === undefined || refusedPlan(outcome) !== undefined) return []
  if (plan.kind === 'blocked')
    return [block('### Plan'), block(escapeMarkdown(plan.summary)), ...obstacleTable(plan)]
  if (planToReview(outcome) !== undefined) {
    const heading = when(plan.stages.length > 0, block('### Changes'))
    return [...heading, ...allStepDetails(plan), ...howToApplySection(outcome)]
  }
  // After a failure, it is unknown which steps were applied, so the title does not call them changes.
  const title = changed && failure === undefined ? 'What changed' : 'Plan'
  const work = escapeMarkdown(planSummary(plan, outcome.clusterName))
  if (plan.stages.length === 0) return [block(`**Plan:** ${work}`)]
  const steps = plan.steps ? ` (${count(plan.steps.length, 'step')})` : ''
  const summary = `<b>${title}</b>: ${work}${steps}`
  const effects = titledList(CLIENTS, effectsOnClients(plan, outcome.planContext))
  return [
    { title: summary, pieces: [...overviewList(planOverview(plan)), ...effects, ...allStepDetails(plan)] },
  ]
}

const planToReview = ({ plan, operation, failure }: Outcome): ShownReadyPlan | undefined =>
  plan?.kind === 'ready' && isPlanOnly(operation) && failure === undefined ? plan : undefined

/** Returns the blocked plan if it is the reason why the run failed. */
export const refusedPlan = ({ plan, failure, cancelled }: Outcome): BlockedPlan | undefined =>
  plan?.kind === 'blocked' && failure !== undefined && cancelled !== true ? plan : undefined

export const obstacleTable = (plan: BlockedPlan): readonly Piece[] =>
  tableIfAny(
    ['Where', 'Problem', 'What to do'],
    obstaclesOf(plan).map(({ who, problem, next }) => [who, problem, next]),
  )

const overview = (plan: ShownReadyPlan, context?: PlanContext): readonly Piece[] => [
  ...overviewList(planOverview(plan, context)),
  ...titledList(CLIENTS, effectsOnClients(plan, context)),
]

const allStepDetails = (plan: ShownReadyPlan): readonly Piece[] =>
  stepsToShow(plan).flatMap((step, index) => [
    ...(plan.steps === undefined
      ? []
      : [
          block(`#### Step ${index + 1}: ${escapeMarkdown(step.summary)}`),
          ...overviewList(impactOfStep(step)),
        ]),
    ...stepDetails(step),
  ])

const stepDetails = ({ stages, notes = [], files = [] }: ShownReadyPlan): readonly Piece[] => {
  const { changes, housekeeping } = foldHousekeeping(stageLines(stages))
  return [
    ...stageTable(changes),
    ...fileDiffs(mergeFileChanges(files, allMemberNames(stages))),
    ...titledList('Good to know', mergeSentences(notes)),
    { title: `Housekeeping (${count(housekeeping.length, 'task')})`, pieces: stageTable(housekeeping) },
  ]
}

const stageTable = (lines: readonly StageLine[]): readonly Piece[] =>
  tableIfAny(
    ['Change', 'What', 'Why'],
    lines.map(({ mark, title, reason }) => [mark, title, reason]),
  )

const overviewList = (items: readonly OverviewItem[]): readonly Piece[] =>
  when(
    items.length > 0,
    block(...items.map(({ about, text }) => `- **${escapeMarkdown(about)}:** ${escapeMarkdown(text)}`)),
  )

const titledList = (title: string, items: readonly string[]): readonly Piece[] =>
  items.length === 0 ? [] : [block(`**${title}:**`), list(items)]

const fileDiffs = (files: readonly ShownFile[]): readonly Piece[] => {
  const [first] = files
  if (files.length === 1 && first !== undefined && first.diff.length <= SHORT_DIFF)
    return [block(escapeMarkdown(first.title)), codeBlock('diff', first.diff)]
  const omitted = files.length - MAX_FILES
  return [
    ...files
      .slice(0, MAX_FILES)
      .map(({ title, diff }) => ({ title: escapeMarkdown(title), pieces: [codeBlock('diff', diff)] })),
    ...(omitted <= 0 ? [] : [block(`… and ${count(omitted, 'more file')}.`)]),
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
