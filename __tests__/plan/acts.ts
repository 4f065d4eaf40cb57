import { renderMessage } from '../../src/message.js'
import {
  type BlockedPlan,
  type Finding,
  subjectName,
  type Plan,
  type ReadyPlan,
  type RunStep,
  type StepPlan,
} from '../../src/plan/plan.js'
import type { RestartCause, Stage, StageKind } from '../../src/plan/stage.js'

/** Stages that only accompany others. */
const ALONG: readonly StageKind[] = [
  ...(['fetch', 'guard', 'late-save-snapshots', 'prune', 'verify', 'confirm'] as const),
]
const ALONG_IN_PREPARE: readonly string[] = ['make-directories', 'note-bootstrap']

/** One action on one host. `kind` is the stage's kind, or the item's `act` in a stage that prepares hosts. */
export interface Act {
  readonly kind: string
  readonly member: string
  readonly reason: string
  readonly parts: readonly RestartCause[]
  readonly cutOff?: boolean
}

/** Returns the items of all stages in order, except those that only accompany others. */
export const actsOf = (plan: Plan): readonly Act[] =>
  stagesOf(plan)
    .filter(({ kind }) => !ALONG.includes(kind))
    .flatMap(({ kind, items }) =>
      items.map((item) => ({ parts: [], ...item, kind: 'act' in item ? item.act : kind })),
    )
    .filter(({ kind }) => !ALONG_IN_PREPARE.includes(kind))

/** Formats an action like `roll etcd-10.0.0.2 unit,process`. */
export const shortly = ({ kind, member, parts }: Act): string =>
  `${kind} ${member}${kind === 'roll' ? ` ${parts.join(',')}` : ''}`

export const stagesOf = (plan: Plan): readonly Stage[] => (plan.kind === 'ready' ? plan.stages : [])

/** A finding as the report has it, with its subject reduced to one name. */
export type ReportSummary = Omit<Finding, 'about' | 'advisedFlags'> & { readonly member: string }

export const told = ({ about, advisedFlags, ...finding }: Finding): ReportSummary => ({
  member: subjectName(about),
  ...finding,
})

export const findingsOf = (plan: Plan): readonly ReportSummary[] =>
  plan.kind === 'blocked' ? plan.findings.map(told) : []

/** Returns the plan with its notes and warnings as text, and throws if it is blocked. */
export const readyOf = (
  plan: Plan,
): Rendered<Omit<ReadyPlan, 'steps'>> & { readonly steps?: readonly Rendered<RunStep>[] } => {
  if (plan.kind === 'blocked') throw new Error(`it is blocked: ${JSON.stringify(plan)}`)
  const { steps, ...first } = plan
  return { ...withRenderedMessages(first), ...(steps && { steps: steps.map(withRenderedMessages) }) }
}

type MessageLists = Pick<StepPlan<Stage, string>, 'clientEffects' | 'notes' | 'warnings'>
type Rendered<S> = Omit<S, keyof MessageLists> & MessageLists

const withRenderedMessages = <S extends StepPlan>({
  clientEffects,
  notes,
  warnings,
  ...step
}: S): Rendered<S> => ({
  ...step,
  ...(clientEffects && { clientEffects: clientEffects.map(renderMessage) }),
  ...(notes && { notes: notes.map(renderMessage) }),
  ...(warnings && { warnings: warnings.map(renderMessage) }),
})

/** Returns the plan, and throws unless it is blocked. */
export const blockedOf = (plan: Plan): BlockedPlan => {
  if (plan.kind === 'ready') throw new Error(`it may be done: ${plan.summary}`)
  return plan
}
