/** A change of a cluster from etcd-clusters.yml, outside CI: show the plan, ask, and do exactly that. */
import type { Ci } from '../ci/port.js'
import { DEFAULT_KEEP, type Desired } from '../cluster/desired.js'
import { OPERATIONS } from '../cluster/operations.js'
import { Failure, NOTHING_CHANGED } from '../failure.js'
import type { Inputs } from '../inputs/read.js'
import type { InputName } from '../inputs/table.js'
import { renderMessage } from '../message.js'
import { PLAN_NOT_APPROVED } from '../plan/blocked.js'
import type { ReadyPlan } from '../plan/plan.js'
import { membersIn } from '../plan/stage.js'
import { planRetention } from '../plan/stages/retention.js'
import { irreversibleChanges } from '../report/overview.js'
import { withChangesOfRun } from '../run/ending/state-of-run.js'
import { loadDeploy } from '../run/lazy.js'
import { performOperation } from '../run/operations.js'
import type { Progress, Run } from '../run/run.js'
import { untilAborted } from '../time/abort.js'
import { askYesOrNo, type Prompt } from './question.js'

/** `destroy` takes any ID as `confirm` from hosts that have none. */
export const ANY_CLUSTER_ID = '1'

export interface Approval {
  readonly ci: Ci
  readonly clusterName: string
  /** The inputs that the command itself sets, and not the file. */
  readonly given: readonly InputName[]
  /** Undefined if there is nobody to ask. */
  readonly prompt: Prompt | undefined
  /** Begins a run. The last one that was begun is the one that is reported. */
  readonly start: (inputs: Inputs, ci: Ci) => Run
}

type Shown = Omit<ReadyPlan, 'units'>

/** A backup needs no approval if it cannot delete more than usual. */
export const mayNeedApproval = (desired: Desired, given: readonly InputName[]): boolean => {
  if (desired.mode === 'plan') return false
  if (desired.operation !== 'backup') return OPERATIONS[desired.operation].reportsChange
  return desired.members.length > 0 && (!desired.snapshot.isKeepOmitted || given.includes('remove-old-data'))
}

/**
 * Plans without a lock, asks if the plan changes something, and then carries out that plan and no other.
 * Asks again if the rest can be planned only afterwards. Throws Failure if a plan is not approved, or the
 * hosts have changed meanwhile.
 */
export const performAfterApproval = async (inputs: Inputs, approval: Approval): Promise<void> => {
  const { given, start } = approval
  const asked = withConfirm(inputs.desired, given.includes('confirm') ? confirmOf(inputs.desired) : '')
  const log = logWithoutRepeats(approval.ci)
  const planning = start({ ...inputs, desired: { ...asked, mode: 'plan' } }, log.first)
  if (asked.operation !== 'deploy') await performOperation(planning, planning.inputs.desired)
  else if (await (await loadDeploy()).planOrFinishDeploy(planning, () => start(inputs, log.second))) return
  const { plan, planDigest = '' } = planning.progress
  if (plan?.kind !== 'ready' || planDigest === '') throw new Error(`${asked.operation} has shown no plan`)
  const hasWork =
    asked.operation === 'backup'
      ? deletesMoreThanUsual(plan, planning.progress, given)
      : plan.stages.some(({ kind }) => kind !== 'verify')
  if (hasWork) {
    await untilAborted(requireApproval(asked, plan, approval), planning.signal)
    // The question has the summary.
    log.shown(plan.summary)
  }
  const confirm = confirmOf(asked) || plan.needsConfirm || (asked.destroy ? ANY_CLUSTER_ID : '')
  const approved = { ...withConfirm(asked, confirm), expectPlan: asked.expectPlan || planDigest }
  const asksAgain = asked.expectPlan === '' && plan.openEnd !== undefined
  const doing = start({ ...inputs, desired: approved, asksAgain }, log.second)
  await performOperation(doing, asked).catch((error: unknown) => {
    if (asked.expectPlan !== '' || !isNotApproved(error)) throw error
    if (!asksAgain || !doing.progress.changed) throw inWordsOfApproval(error)
    return performRest(inputs, approval, doing.progress)
  })
}

/** Continues as a new run, whose report and errors include what the earlier run has done. */
const performRest = async (inputs: Inputs, approval: Approval, earlier: Progress): Promise<void> => {
  // The new run has its own position and plan.
  const { at, plan, planDigest, recorded, ...results } = earlier
  const start: Approval['start'] = (next, ci) => {
    const run = approval.start(next, ci)
    Object.assign(run.progress, results)
    return run
  }
  await performAfterApproval(inputs, { ...approval, start }).catch((error: unknown) => {
    throw withChangesOfRun(error, earlier)
  })
}

const confirmOf = ({ destroy, restore }: Desired): string => (destroy ?? restore)?.confirm ?? ''

const withConfirm = (desired: Desired, confirm: string): Desired => ({
  ...desired,
  ...(desired.destroy && { destroy: { ...desired.destroy, confirm } }),
  ...(desired.restore && { restore: { ...desired.restore, confirm } }),
})

/**
 * Checks whether a backup deletes a snapshot that it would keep by the `snapshot-keep` that the hosts have
 * recorded, or old data because of a flag. `remove-old-data` in the file is the cluster's own setting.
 */
export const deletesMoreThanUsual = (
  { stages }: Pick<Shown, 'stages'>,
  { recorded }: Pick<Progress, 'recorded'>,
  given: readonly InputName[],
): boolean => {
  if (given.includes('remove-old-data') && membersIn(stages, 'remove-old-data').length > 0) return true
  const snapshots = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []))
  return snapshots.some(({ member, deletes = [] }) => {
    if (recorded === undefined) return deletes.length > 0
    const snapshot = { ...recorded.desired.snapshot, keep: DEFAULT_KEEP, isKeepOmitted: true } as const
    const usual = planRetention({ operation: 'backup', snapshot }, recorded.observed, member).deletes ?? []
    return deletes.length > usual.length
  })
}

/**
 * Asks whether to carry out a plan, and throws Failure unless the answer is yes. Where `confirm` is needed
 * and not given, the person types its value instead.
 */
export const requireApproval = async (
  asked: Desired,
  shown: Shown,
  { prompt, clusterName }: Pick<Approval, 'prompt' | 'clusterName'>,
): Promise<void> => {
  const { summary, needsConfirm } = shown
  const toType = confirmOf(asked) === '' ? (needsConfirm ?? (asked.destroy && clusterName)) : undefined
  if (prompt === undefined) {
    throw new Failure({
      what: `${asked.operation} asks before it changes ${clusterName}, and there is no terminal`,
      why: `its plan is: ${summary}`,
      ...NOTHING_CHANGED,
      next: `to skip the confirmation, add --yes${toType ? ` --confirm ${needsConfirm ?? ANY_CLUSTER_ID}` : ''}`,
    })
  }
  const refusal = (why: string): Failure =>
    new Failure({ what: `${asked.operation} was not approved`, why, ...NOTHING_CHANGED })
  const ask: Prompt = (question) =>
    prompt(question).catch(() => {
      throw refusal('the question was cancelled')
    })
  // The overview may have scrolled out of sight.
  const irreversible = irreversibleChanges(shown).map((change) => `Cannot be undone: ${change}.\n`)
  const plan = `\nPlan for ${clusterName}: ${summary}.\n${irreversible.join('')}`
  if (toType === undefined) {
    if (!(await askYesOrNo(ask, `${plan}Do this?`))) throw refusal('the answer was no')
    return
  }
  const what = needsConfirm === undefined ? 'name' : 'ID'
  const answer = await ask(`${plan}To do this, type the cluster's ${what}, ${toType}: `)
  if (answer.toLowerCase() !== toType.toLowerCase()) throw refusal(`the answer was not ${toType}`)
}

const isNotApproved = (error: unknown): error is Failure =>
  error instanceof Failure && error.facts.kinds?.includes(PLAN_NOT_APPROVED) === true

/** Rewords a failure that speaks of `expect-plan` for a person who has answered a question instead. */
const inWordsOfApproval = (error: Failure): Failure =>
  error.withFacts({
    what: 'the required change is not in the plan that was shown',
    why: error.facts.why && 'the hosts or the cluster have changed since',
    next: 'run the command again, to see the new plan',
    nextRun: {},
  })

/**
 * Returns a log for the run that plans, and one for the run that follows it. The second leaves out, once
 * each, the lines and headings that the first has printed, and those that `shown` was told of.
 */
export const logWithoutRepeats = (
  ci: Ci,
): Record<'first' | 'second', Ci> & { readonly shown: (line: string) => void } => {
  const printed: string[] = []
  const wrap = (isNew: (line: string) => boolean): Ci => {
    const filtered = (verb: 'info' | 'notice') => (line: string) => {
      if (isNew(`${verb} ${line}`)) ci[verb](line)
    }
    const warning: Ci['warning'] = (message) => {
      if (isNew(`warning ${renderMessage(message)}`)) ci.warning(message)
    }
    const group: Ci['group'] = (title, work) => (isNew(`group ${title}`) ? ci.group(title, work) : work())
    return { ...ci, group, info: filtered('info'), notice: filtered('notice'), warning }
  }
  return {
    shown: (line) => void printed.push(`info ${line}`),
    first: wrap((line) => printed.push(line) > 0),
    second: wrap((line) => !printed.includes(line) || printed.splice(printed.indexOf(line), 1).length === 0),
  }
}
