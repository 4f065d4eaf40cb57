/** Interactive approval for a cluster in etcd-clusters.yml: show the plan, ask, and apply only that plan. */
import type { Ci } from '../ci/port.js'
import { DEFAULT_KEEP } from '../cluster/desired.js'
import { OPERATIONS } from '../cluster/operations.js'
import { type RunSettings, assumedState } from '../cluster/request.js'
import { Failure, NOTHING_CHANGED } from '../failure.js'
import type { Inputs } from '../inputs/read.js'
import type { InputName } from '../inputs/table.js'
import { renderMessage } from '../message.js'
import { PLAN_NOT_APPROVED } from '../plan/blocked.js'
import type { ReadyPlan } from '../plan/plan.js'
import { membersIn } from '../plan/stage.js'
import { planRetention } from '../plan/stages/retention.js'
import { planTitle } from '../report/lines.js'
import { wayBackItems } from '../report/overview.js'
import { withChangesOfRun } from '../run/ending/state-of-run.js'
import { loadDeploy } from '../run/lazy.js'
import { performOperation } from '../run/operations.js'
import type { Progress, Run } from '../run/run.js'
import { untilAborted } from '../time/abort.js'
import { askYesOrNo, type Prompt } from './question.js'

/** A placeholder for `confirm`. `destroy` accepts any ID if the hosts have no cluster ID. */
export const ANY_CLUSTER_ID = '1'

export interface Approval {
  readonly ci: Ci
  readonly clusterName: string
  /** The inputs that the invocation sets, as opposed to the cluster file. */
  readonly setByInvocation: readonly InputName[]
  /** Undefined if there is no terminal. */
  readonly prompt: Prompt | undefined
  /** Starts a run. Only the last run that was started is reported. */
  readonly start: (inputs: Inputs, ci: Ci) => Run
}

type ShownPlan = Omit<ReadyPlan, 'units'>

/** A backup needs approval only if `snapshot-keep` or `remove-old-data` could make it delete more. */
export const mayNeedApproval = (desired: RunSettings, setByInvocation: readonly InputName[]): boolean => {
  if (desired.mode === 'plan') return false
  if (desired.operation !== 'backup') return OPERATIONS[desired.operation].reportsChange
  const mayDeleteMore = !desired.snapshot.isKeepOmitted || setByInvocation.includes('remove-old-data')
  return desired.members.length > 0 && mayDeleteMore
}

/**
 * Plans without a lock, asks for approval if the plan changes something, and then applies exactly that plan.
 * Asks again if the remaining work can only be planned afterwards. Throws Failure if a plan is not approved,
 * or if the hosts have changed in the meantime.
 */
export const performAfterApproval = async (inputs: Inputs, approval: Approval): Promise<void> => {
  const { setByInvocation, start } = approval
  const givenConfirm = setByInvocation.includes('confirm') ? confirmValue(inputs.request) : ''
  const requested = assumedState(inputs.request, { confirm: givenConfirm })
  const log = logWithoutRepeats(approval.ci)
  const planning = start(
    { ...inputs, overrides: { confirm: givenConfirm, mode: 'plan' }, precedesPrompt: true },
    log.first,
  )
  if (requested.operation !== 'deploy') await performOperation(planning)
  // `planOrFinishDeploy` returns true if it has finished the deploy itself, because there was nothing to ask.
  else if (await (await loadDeploy()).planOrFinishDeploy(planning, () => start(inputs, log.second))) return
  const { plan, planDigest = '' } = planning.progress
  if (plan?.kind !== 'ready' || planDigest === '') throw new Error(`${requested.operation} has shown no plan`)
  const hasWork =
    requested.operation === 'backup'
      ? deletesMoreThanUsual(plan, planning.progress, setByInvocation)
      : plan.stages.some(({ kind }) => kind !== 'verify')
  if (hasWork) {
    await untilAborted(requireApproval(requested, plan, approval), planning.signal)
    // The prompt has already shown the summary.
    log.markShown(planTitle(plan, approval.clusterName))
  }
  const confirm = confirmValue(requested) || plan.needsConfirm || (requested.destroy ? ANY_CLUSTER_ID : '')
  const overrides = { confirm, expectPlan: requested.expectPlan || planDigest }
  // `openEnd` is set if the plan cannot show what follows its last step.
  const promptsOnNewPlan = requested.expectPlan === '' && plan.openEnd !== undefined
  const applying = start({ ...inputs, overrides, promptsOnNewPlan }, log.second)
  await performOperation(applying).catch((error: unknown) => {
    if (requested.expectPlan !== '' || !isNotApproved(error)) throw error
    if (!promptsOnNewPlan || !applying.progress.changed) throw rewordForPrompt(error)
    return performRest(inputs, approval, applying.progress)
  })
}

/** Plans the remaining work as a new run, whose report and errors include the earlier run's changes. */
const performRest = async (inputs: Inputs, approval: Approval, earlier: Progress): Promise<void> => {
  // Carry over the results, but not the earlier run's current phase and plan.
  const { position, plan, planDigest, recorded, ...results } = earlier
  const start: Approval['start'] = (next, ci) => {
    const run = approval.start(next, ci)
    Object.assign(run.progress, results)
    return run
  }
  await performAfterApproval(inputs, { ...approval, start }).catch((error: unknown) => {
    throw withChangesOfRun(error, earlier)
  })
}

const confirmValue = ({ destroy, restore }: RunSettings): string => (destroy ?? restore)?.confirm ?? ''

/**
 * Checks whether a backup deletes more than a routine backup: more snapshots than the `snapshot-keep` stored
 * on the hosts allows, or old data because of a flag. `remove-old-data` in the cluster file is routine.
 */
export const deletesMoreThanUsual = (
  { stages }: Pick<ShownPlan, 'stages'>,
  { recorded: planFacts }: Pick<Progress, 'recorded'>,
  setByInvocation: readonly InputName[],
): boolean => {
  if (setByInvocation.includes('remove-old-data') && membersIn(stages, 'remove-old-data').length > 0)
    return true
  const snapshots = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []))
  return snapshots.some(({ member, deletes = [] }) => {
    if (planFacts === undefined) return deletes.length > 0
    const snapshot = { ...planFacts.desired.snapshot, keep: DEFAULT_KEEP, isKeepOmitted: true } as const
    const usual = planRetention({ operation: 'backup', snapshot }, planFacts.observed, member).deletes ?? []
    return deletes.length > usual.length
  })
}

/**
 * Asks whether to apply a plan, and throws Failure unless the answer is yes. If `confirm` is required but not
 * set, the user must type its value instead.
 */
export const requireApproval = async (
  requested: RunSettings,
  shown: ShownPlan,
  { prompt, clusterName }: Pick<Approval, 'prompt' | 'clusterName'>,
): Promise<void> => {
  const { summary, needsConfirm } = shown
  const requiredAnswer =
    confirmValue(requested) === '' ? (needsConfirm ?? (requested.destroy && clusterName)) : undefined
  if (prompt === undefined) {
    throw new Failure({
      what: `${requested.operation} asks before it changes ${clusterName}, and there is no terminal`,
      why: `its plan is: ${summary}`,
      ...NOTHING_CHANGED,
      next: `to skip the confirmation, add --yes${requiredAnswer ? ` --confirm ${needsConfirm ?? ANY_CLUSTER_ID}` : ''}`,
    })
  }
  const refusal = (why: string): Failure =>
    new Failure({ what: `${requested.operation} was not approved`, why, ...NOTHING_CHANGED })
  const ask: Prompt = (question) =>
    prompt(question).catch(() => {
      throw refusal('the question was cancelled')
    })
  // The overview may have scrolled out of sight.
  const wayBack = wayBackItems(shown).map(({ about, text }) => `${about}: ${text}.\n`)
  const plan = `\n${planTitle(shown, clusterName)}.\n${wayBack.join('')}`
  if (requiredAnswer === undefined) {
    if (!(await askYesOrNo(ask, `${plan}Do this?`))) throw refusal('the answer was no')
    return
  }
  const what = needsConfirm === undefined ? 'name' : 'ID'
  const answer = await ask(`${plan}To do this, type the cluster's ${what}, ${requiredAnswer}: `)
  if (answer.toLowerCase() !== requiredAnswer.toLowerCase())
    throw refusal(`the answer was not ${requiredAnswer}`)
}

const isNotApproved = (error: unknown): error is Failure =>
  error instanceof Failure && error.facts.kinds?.includes(PLAN_NOT_APPROVED) === true

/** Rewords an `expect-plan` failure for a user who approved the plan at a prompt instead. */
const rewordForPrompt = (error: Failure): Failure =>
  error.withFacts({
    what: 'the required change is not in the plan that was shown',
    why: error.facts.why && 'the hosts or the cluster have changed since',
    next: 'run the command again, to see the new plan',
    nextRun: {},
  })

/**
 * Returns a log for the planning run, and one for the run that applies the plan. To avoid printing the plan
 * twice, the second log skips one repeat of each line that the first printed or that `markShown` received.
 */
export const logWithoutRepeats = (
  ci: Ci,
): Record<'first' | 'second', Ci> & { readonly markShown: (line: string) => void } => {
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
    markShown: (line) => void printed.push(`info ${line}`),
    first: wrap((line) => printed.push(line) > 0),
    second: wrap((line) => !printed.includes(line) || printed.splice(printed.indexOf(line), 1).length === 0),
  }
}
