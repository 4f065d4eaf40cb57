/**
 * Plans the next step of a run, shows it, and checks it against what was approved. A step is the work between
 * two observations of the hosts, and its `target` is the desired state after it. The input `expect-plan`
 * approves a plan by its digest (a hash).
 */
import { randomBytes } from 'node:crypto'
import type { Observed } from '../../cluster/observed.js'
import { withLayouts } from '../../cluster/request.js'
import type { Target } from '../../cluster/target.js'
import { releaseWarning } from '../../etcd/releases/release-warning.js'
import { blockedFailure, describeStateBeforeStep, unapprovedStepFailure } from '../../plan/blocked.js'
import { firstStep, planRun } from '../../plan/make-plan.js'
import { type ReadyPlan, type RunStep, shownPlan, stepsIn } from '../../plan/plan.js'
import { recordFacts } from '../../plan/record.js'
import { staleVersionAdvice } from '../../plan/release/upgrade.js'
import { stagesBeforeReplan } from '../../plan/stage.js'
import type { PlanWithTarget } from '../../plan/step.js'
import { compareWithShown } from '../../plan/steps/compare.js'
import { limitDeletionsToShown } from '../../plan/steps/deletions.js'
import { refusedDigestFailure } from '../../plan/steps/refused-digest.js'
import { withHostNotices } from '../../plan/warnings/host-notices.js'
import { withOriginNotes } from '../../plan/warnings/origins.js'
import { unfinishedTurnWarnings } from '../../plan/warnings/unfinished-turns.js'
import {
  overviewLines,
  planDetailLines,
  planSummary,
  planTitle,
  singleStepLines,
} from '../../report/lines.js'
import { planContext } from '../../report/outlook.js'
import { mergeMessages, stageLines } from '../../report/plan-steps.js'
import type { Run } from '../run.js'
import { approvedPlan, digestOfRun } from './expected-plan.js'

/** The step to apply next: the first one of `plan`. */
export interface Decision {
  readonly plan: ReadyPlan
  readonly target: Target
  /** The steps that were shown and come after this one. */
  readonly laterSteps: readonly RunStep[]
  /** The whole plan was printed, because it is the first one or differs from the one that was shown. */
  readonly wasPlanPrinted?: true
  readonly sparedMember?: string | undefined
}

export const planFrom = ({ desired, startedAt }: Run, observed: Observed): PlanWithTarget =>
  // A new cluster gets its own token, so that it is never mistaken for an earlier one at these addresses.
  planRun(withLayouts(desired), observed, { now: startedAt, newToken: randomBytes(16).toString('hex') })

/**
 * Plans the next step and prints it. Prints the whole plan if it is the first, is blocked, or differs from
 * what was shown at the `previous` step. Throws Failure if it is blocked or not approved.
 */
export const decideNextStep = (
  run: Run,
  observed: Observed,
  previous?: Decision,
  proposal = planFrom(run, observed),
): Decision => {
  const runDesired = run.desired
  const { plan, target } = proposal
  if (plan.kind === 'blocked') {
    publishPlan(run, observed, proposal)
    throw blockedFailure(plan, describeStateBeforeStep(previous?.plan))
  }
  const decision = {
    plan,
    target,
    laterSteps: plan.steps?.slice(1) ?? [],
    sparedMember: observed.sparedMember,
  }
  const stagesToApply = stagesBeforeReplan(plan.stages)
  const startsWithCleanup = stagesToApply.length < plan.stages.length
  if (runDesired.mode === 'do' && startsWithCleanup) {
    // Cleaning up after an earlier run needs no approval, because the plan is known only afterwards. Waiting
    // for the host's automatic rollback is no option: the last member of a minor upgrade cannot be rolled
    // back.
    for (const { title, reason } of stageLines(stagesToApply)) run.ci.info(`${title}: ${reason}`)
    run.ci.info('the rest is planned after that')
    return decision
  }
  // If a plan is refused after a change, the CLI may show that plan itself and ask for approval again.
  const isShownByCli = run.inputs.promptsOnNewPlan === true && run.progress.changed
  if (previous === undefined) {
    // `expect-plan` applies to the plan that follows the cleanup.
    const approved = startsWithCleanup ? plan : approvedPlan(run, observed, { plan, target })
    const digest =
      !approved && isShownByCli ? '' : publishPlan(run, observed, { ...proposal, plan: approved ?? plan })
    if (!approved) throw refusedDigestFailure(plan, digest, runDesired)
    return { ...decision, plan: approved, laterSteps: approved.steps?.slice(1) ?? [], wasPlanPrinted: true }
  }
  const comparison = compareWithShown(firstStep(plan, target), previous.laterSteps)
  if (comparison.kind === 'as-shown') {
    const limited = limitDeletionsToShown(plan, comparison.match)
    printNextStep(run, firstStep(limited, target))
    return { ...decision, plan: limited, laterSteps: comparison.remaining }
  }
  const claimedToBeComplete = previous.plan.openEnd === undefined
  if (claimedToBeComplete)
    for (const difference of comparison.differences)
      run.ci.info(`not in the plan that was shown: ${difference}`)
  if (!isShownByCli) publishPlan(run, observed, proposal)
  if (runDesired.expectPlan !== '') throw unapprovedStepFailure(comparison.differences, previous.plan)
  return { ...decision, wasPlanPrinted: true }
}

const printNextStep = ({ ci, inputs }: Run, step: RunStep): void => {
  if (step.stages.length === 0) return ci.info(step.summary)
  const plan = { ...step, kind: 'ready' } as const
  ci.info(`continuing as planned: ${planSummary(plan, inputs.clusterName)}`)
  for (const line of singleStepLines(plan)) ci.info(line)
  for (const warning of mergeMessages(step.warnings ?? [])) ci.warning(warning)
}

/**
 * Prints a plan, and records it for the outputs and the report. Returns its digest; empty if it is blocked.
 * Omits what the run's last message prints: the findings of a blocked plan, and the summary if the run only
 * plans. The plan of a backup is debug output, because the backup logs each thing that it does.
 */
export const publishPlan = (run: Run, observed: Observed, proposal: PlanWithTarget): string => {
  const { ci, inputs, progress, startedAt } = run
  const { target } = proposal
  // `origins` says where each input was set, such as a line of etcd-clusters.yml.
  const runDesired = withLayouts(run.desired)
  const withNotices = withHostNotices(proposal.plan, runDesired, observed)
  const plan = withOriginNotes(withNotices, { asked: runDesired, observed, origins: inputs.origins })
  progress.plan = shownPlan(plan)
  progress.planContext = planContext(runDesired, observed, progress.restored?.snapshot.size)
  progress.recorded = recordFacts(runDesired, observed, startedAt) // For `etcd-deploy replay`.
  for (const line of proposal.logLines) ci.info(line)
  const running = observed.cluster?.statuses?.map(({ version }) => version) ?? []
  const versionOrigin = inputs.origins?.['version']
  if (plan.kind === 'blocked' && versionOrigin && staleVersionAdvice(runDesired.release.version, running))
    ci.info(`version comes from ${versionOrigin}`)
  // If `version` is set, its validation has already printed this warning.
  const advice = runDesired.release.version === '' ? releaseWarning(target.release.version) : undefined
  if (advice !== undefined) ci.warning(advice)
  if (plan.kind === 'blocked') {
    for (const warning of unfinishedTurnWarnings(runDesired, observed)) ci.warning(warning)
    return ''
  }
  const print = runDesired.operation === 'backup' && runDesired.mode === 'do' ? ci.debug : ci.info
  if (runDesired.mode !== 'plan') print(planTitle(plan, inputs.clusterName))
  for (const line of overviewLines(plan, progress.planContext)) print(line)
  // A deploy prints the warnings of a later step when it reaches that step.
  const steps = runDesired.mode === 'plan' ? [plan, ...stepsIn(plan)] : [plan]
  for (const warning of mergeMessages(steps.flatMap(({ warnings = [] }) => warnings))) ci.warning(warning)
  for (const line of planDetailLines(plan)) print(line)
  const digest = digestOfRun(run, observed, { plan, target })
  progress.planDigest = digest
  print(`plan digest: ${digest}`)
  return digest
}
