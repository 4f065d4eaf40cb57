/** Compares each replanned step of a run with the plan that was printed and approved at the start. */

import type { RunStep } from '../plan.js'
import { toReportedStage, type Stage } from '../stage.js'
import { STAGES } from '../stages/planners.js'

/**
 * Checks whether a stage in a later step of a run may be applied only if the printed plan has shown it. That
 * holds for every stage that restarts a member, and for none that the approval digest leaves out.
 */
const needsApproval = ({ kind }: Stage): boolean =>
  STAGES[kind].digestCovers !== 'nothing' && !STAGES[kind].needsNoApproval

/** One thing that a step does. */
interface Action {
  /** Identifies the action, regardless of the current leader and the time. */
  readonly key: string
  /** The action and its reason, for people. */
  readonly text: string
}

/** Lists what needs approval in a step: target, stages and files. Empty if no stage needs approval. */
export const actionsIn = (step: RunStep): readonly Action[] => {
  const { stages, files = [], clusterId = '', version, caStep, members } = step
  const actions = stages.filter(needsApproval).flatMap(actionsInStage)
  if (actions.length === 0) return []
  const target = [
    `the cluster is ${clusterId}`,
    `the release is ${version}`,
    `the members are ${[...members].sort().join(', ')}`,
    ...(caStep === undefined ? [] : [`the change of the CA is at "${caStep}"`]),
  ]
  return [
    ...target.map((text) => ({ key: text, text })),
    ...actions,
    ...files.map(({ member, path, before, after }) => ({
      key: JSON.stringify([member, path, before, after]),
      text: `${member}: ${path} changes in a way that was not shown`,
    })),
  ]
}

/**
 * Lists a stage's actions: one per item, but for `roll` one per restart and per part that it changes, and for
 * `snapshot` one in total. `late-certificates` counts as `certificates`.
 */
const actionsInStage = (stage: Stage): readonly Action[] => {
  // The host of a snapshot depends on which member is the leader.
  if (stage.kind === 'snapshot') return [{ key: 'snapshot', text: 'a snapshot is taken' }]
  if (stage.kind === 'roll') {
    return stage.items.flatMap(({ member, parts, reason }) =>
      // Every restart brings a new process.
      [...new Set(['process', ...parts])].map((part) => ({
        key: JSON.stringify(['roll', member, part]),
        text: `${member}: restart (${parts.join(', ')}): ${reason}`,
      })),
    )
  }
  const kind = stage.kind === 'late-certificates' ? 'certificates' : stage.kind
  return stage.items.map(({ reason, ...item }) => ({
    key: JSON.stringify([
      kind === stage.kind ? toReportedStage(stage).kind : kind,
      // `cutOff` (peers reject the member's certificate) is a reason, and does not change the action.
      Object.entries(item)
        .filter(([name]) => name !== 'cutOff')
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    ]),
    text: `${item.member}: ${kind}: ${reason}`,
  }))
}

/** The result of comparing a step with the plan that was shown. */
export type Comparison =
  | { readonly kind: 'as-shown'; readonly match?: RunStep; readonly remaining: readonly RunStep[] }
  | { readonly kind: 'different'; readonly differences: readonly string[] }

/**
 * Finds the first shown step that covers all actions of `step`, and returns it with the shown steps after it;
 * all of them if `step` has no action. If none covers it, returns the actions that the closest one lacks.
 */
export const compareWithShown = (step: RunStep, shown: readonly RunStep[]): Comparison => {
  const actions = actionsIn(step)
  if (actions.length === 0) return { kind: 'as-shown', remaining: shown }
  const unapproved = shown.map((candidate) => {
    const approved = new Set(actionsIn(candidate).map(({ key }) => key))
    return actions.filter(({ key }) => !approved.has(key))
  })
  const match = unapproved.findIndex(({ length }) => length === 0)
  if (match >= 0) return { kind: 'as-shown', match: shown[match]!, remaining: shown.slice(match + 1) }
  const [closest] = unapproved.sort((a, b) => a.length - b.length)
  return { kind: 'different', differences: [...new Set(closest?.map(({ text }) => text) ?? [step.summary])] }
}
