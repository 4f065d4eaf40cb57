import { type Operation, OPERATIONS } from '../../src/cluster/operations.js'
import { stageKindsOf, STAGES } from '../../src/plan/stages/planners.js'
import { between, table } from './between.js'

const MADE = 'made from src/plan by script/generate'

/** Returns the architecture page with its table of stages generated from the records. */
export const withContents = (page: string): string => between(page, 'contents', MADE, stageTable())

/** Renders the stages of each operation, in the order in which they run. */
const stageTable = (): string =>
  table(
    ['Operation', 'Stage', 'Description'],
    (Object.keys(OPERATIONS) as Operation[]).flatMap((operation) =>
      stageKindsOf(operation).map((kind, index) => [
        index === 0 ? `\`${operation}\`` : '',
        `\`${kind}\``,
        STAGES[kind].description,
      ]),
    ),
  )
