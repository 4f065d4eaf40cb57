// One iteration of the loop in deploy.ts: plan a step, check its approval, and apply its stages. A step is
// the work between two observations of the hosts, and its `target` is the desired state after it. An
// `Observation` has the hosts' state (`observed`) and connections (`sites`). `previous` is the last step.
import type { Observed } from '../../cluster/observed.js'
import type { Site } from '../../host/site.js'
import { describeStateBeforeStep } from '../../plan/blocked.js'
import { planKind } from '../../plan/plan-kind.js'
import { allStages, type Plan } from '../../plan/plan.js'
import { membersIn, stagesBeforeReplan } from '../../plan/stage.js'
import { snapshotsForPlan } from '../backup/snapshots.js'
import { issueClientCertificates } from '../certificates/client-files.js'
import { loadExecutors } from '../load-executors.js'
import { sitesForStep } from '../locate/sites.js'
import type { Observation } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import { withAuthenticationStatus } from './authentication-status.js'
import { logConnectedClients, clientLockoutCaveat } from './connected-clients.js'
import { type Decision, decideNextStep, planFrom } from './decide.js'
import { finalChecks } from './final-checks.js'
import { type ObservedPlan, withApprovedMembers, withSparedMember } from './first-stage.js'
import { prefetchReleases, createLoopGuard, requireCaInputs } from './requirements.js'
import { showUpgradeEvidence, withMemberHistories } from './upgrade-evidence.js'
import { requireRequestedTls } from './verify-tls.js'

/**
 * Plans the rest of the run. A draft shows whether the plan also needs the members' crash histories, the
 * state of authentication or the list of snapshots. If so, this reads them and plans again. Throws Failure.
 */
export const planStep = async (observation: Observation, previous?: Decision): Promise<ObservedPlan> => {
  const { run, sites } = observation
  const { operation, mode } = run.desired
  requireCaInputs(run, observation.observed)
  const seen = withSparedMember(run, observation.observed, previous)
  const draft = planFrom(run, seen)
  const withHistories =
    operation === 'deploy' ? await withMemberHistories(seen, sites, previous?.plan, draft.plan) : seen
  const observed = await withAuthenticationStatus(run, sites, withHistories, draft.plan)
  if (mode === 'plan') await showUpgradeEvidence(run, sites, observed, draft.plan)
  let proposal = { observed, planned: observed === seen ? draft : planFrom(run, observed) }
  if (dependsOnSnapshots(proposal.planned.plan, observed)) {
    const withSnapshots = { ...observed, snapshots: await snapshotsForPlan(run, sites) }
    proposal = { observed: withSnapshots, planned: planFrom(run, withSnapshots) }
  }
  return previous ? proposal : withApprovedMembers(run, proposal)
}

/** A new snapshot may displace old ones. Before a bootstrap, snapshots show that the hosts had a cluster. */
const dependsOnSnapshots = (plan: Plan, { hosts }: Observed): boolean =>
  planKind(plan) === 'bootstrap'
    ? hosts.some(({ snapshotDir }) => snapshotDir?.empty !== true)
    : plan.kind === 'ready' && membersIn(allStages(plan), 'snapshot').length > 0

/** Prints a plan and returns its next step. Throws Failure if it is blocked or `expect-plan` rejects it. */
export const approveStep = async (
  { run, sites }: Observation,
  { observed, planned }: ObservedPlan,
  previous?: Decision,
): Promise<Decision> => {
  const decision = decideNextStep(run, observed, previous, planned)
  await run.terminal?.checkNewHosts(run, decision.plan, observed)
  const caveat = previous ? undefined : clientLockoutCaveat(run, observed, decision.plan)
  if (caveat !== undefined) await logConnectedClients(run, sites, caveat)
  return decision
}

/** Checks whether a killed run left temporary files or half-restored data, which any deploy removes. */
export const hasAbandonedFiles = ({ hosts }: Observed): boolean =>
  hosts.some(({ hasLeftoverFiles, hasNewData }) => hasLeftoverFiles || hasNewData)

interface AppliedStep {
  /** The run with the step's target as its desired state. */
  readonly run: Run
  readonly sites: readonly Site[]
  /** The hosts before the step. */
  readonly observed: Observed
  readonly checks: ReturnType<typeof finalChecks>
  /** The step only rolled back what an earlier run left, so the same plan must be made again. */
  readonly wasCleanup: boolean
}

type ApplyStep = (observation: Observation, decision: Decision, previous?: Decision) => Promise<AppliedStep>

/** Returns the function that applies each step of one run. That function throws Failure. */
export const newStepApplier = (): ApplyStep => {
  const requireProgress = createLoopGuard()
  const rolledBack: string[] = []
  return async (observation, { plan, target, wasPlanPrinted }, previous) => {
    const { observed } = observation
    const stages = stagesBeforeReplan(plan.stages)
    const unchangedState = describeStateBeforeStep(previous?.plan)
    requireProgress(stages)
    requireCaInputs(observation.run, observed, allStages(plan))
    // A printed plan is a new one, so the etcd releases that it needs have not been downloaded yet.
    if (wasPlanPrinted) await prefetchReleases(observation, plan, { next: stages, state: unchangedState })

    const run = withDesired(observation.run, target)
    const sites = sitesForStep(observation.sites, { target, stages, observed })
    const checks = finalChecks(run, { plan, observed, sites })
    if (stages.length > 0 || hasAbandonedFiles(observed)) {
      const { applyStep } = await loadExecutors()
      const cleanupSites = sitesForStep(observation.cleanupSites, { target, stages, observed })
      const hosts = { observed, sitesBefore: observation.sites, sites, cleanupSites, rolledBack }
      const verify = async (): Promise<void> => {
        // The bootstrap markers outlast this call, so a run that resumes after a kill makes it too.
        if (planKind(plan) === 'bootstrap') await run.terminal?.afterBootstrap(run)
        await checks.verify()
      }
      await applyStep(run, { ...hosts, unchangedState, plan, stages, verify })
    }
    run.progress.rolledBack = rolledBack
    run.progress.applied = [...(run.progress.applied ?? []), ...stages]
    return { run, sites, observed, checks, wasCleanup: stages.length < plan.stages.length }
  }
}

/** Checks the cluster after the last step, and then issues any client certificates. Throws Failure. */
export const verifyAndFinish = async ({ run, sites, observed, checks }: AppliedStep): Promise<void> => {
  await checks.finish()
  await requireRequestedTls(run, sites, observed)
  await issueClientCertificates(run, sites)
}
