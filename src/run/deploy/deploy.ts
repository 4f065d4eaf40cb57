import { withState } from '../../apply/context.js'
import { keepsOtherLayout } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { Failure, kindsOf, FIX_LISTED_PROBLEMS, retryAfter } from '../../failure.js'
import type { Site } from '../../host/site.js'
import { invalidInputFacts } from '../../inputs/table.js'
import { describeFinding, findingsAsProblems, describeStateBeforeStep } from '../../plan/blocked.js'
import { alarmsAfterRepair, alarmFindings } from '../../plan/checks/alarms.js'
import { planRun } from '../../plan/make-plan.js'
import { allStages, type ReadyPlan, stepsIn } from '../../plan/plan.js'
import { membersIn, stagesBeforeReplan, type Stage } from '../../plan/stage.js'
import { certifiedIn } from '../../plan/stages/planners.js'
import { runsWithoutCa } from '../../plan/state/adopted.js'
import { hostOf } from '../../plan/state/hosts.js'
import { workFingerprint } from '../../plan/steps/digest.js'
import { openTlsSteps } from '../../plan/tls/steps.js'
import { pause } from '../../time/abort.js'
import { snapshotsForPlan } from '../backup/snapshots.js'
import { issueClientCertificates } from '../certificates/client-files.js'
import { withFailureExplained } from '../ending/why-it-failed.js'
import { loadExecutors } from '../lazy.js'
import { sitesForStep } from '../locate/sites.js'
import { type Observation, withCluster } from '../observation.js'
import { type Run, runFor } from '../run.js'
import { logConnectedClients } from './connected-clients.js'
import { triesCertificates } from './credentials.js'
import { planFrom, type Decision, decideNextStep } from './decide.js'
import { finalChecks, readWhilePlanning } from './final-checks.js'
import { showUpgradeEvidence, withHistories } from './upgrade-evidence.js'
import { requireTlsAsAsked } from './verify-tls.js'

/** Stages that finish work which blocks `defrag`, and which no timer may be left to roll back. */
const UNBLOCKS_DEFRAG = ['restore-cancel', 'revert-authentication'] as const

/**
 * Throws Failure if an alarm is raised that the plan does not disarm. A deploy without restarts would go
 * ahead and end with an unhealthy cluster, so `plan` must fail too. A plan that starts stopped members or
 * unblocks `defrag` passes with a warning, because the alarm cannot be cleared before that.
 */
export const mustBeWithoutAlarms = ({ cluster }: Observed, { stages }: Pick<ReadyPlan, 'stages'>): void => {
  if (membersIn(stages, 'disarm', 'start', ...UNBLOCKS_DEFRAG).length > 0) return
  const findings = alarmFindings(cluster)
  if (findings.length === 0) return
  throw new Failure({
    what: 'the cluster is not healthy, and would not be after a deploy',
    state: 'nothing was changed on any host',
    next: FIX_LISTED_PROBLEMS,
    each: findings.map(describeFinding),
    problems: findingsAsProblems(findings),
    kinds: kindsOf(findings),
  })
}

/**
 * Fetches and checks, on the runner, the releases that any step of a plan needs. Leaves out those that the
 * stages in `next` fetch anyway. Throws Failure, with `state` as the state of the hosts.
 */
const checkReleases = async (
  run: Run,
  plan: ReadyPlan,
  { observed, next, state }: { observed: Observed; next: readonly Stage[]; state: string },
): Promise<void> => {
  const archivesIn = (stages: readonly Stage[]) =>
    stages
      .flatMap((stage) => (stage.kind === 'fetch' ? stage.items : []))
      .map(({ member, version }) => ({ version, machine: hostOf(observed, { name: member }).machine }))
  const fetched = archivesIn(next)
  const archives = archivesIn(allStages(plan)).filter(
    ({ version, machine }) =>
      !fetched.some((other) => other.version === version && other.machine === machine),
  )
  if (archives.length === 0) return
  const materials = (await loadExecutors()).makeMaterials(run)
  await run.part('Check the releases', () =>
    Promise.all(archives.map(({ machine, version }) => materials.archiveFor(machine, version))).catch(
      (error: unknown) => {
        throw withState(error, state)
      },
    ),
  )
}

const MAX_OBSERVATIONS = 4
const RETRY_MS = 2000

const observeUntilSettled = async (observe: () => Promise<Observation>): Promise<Observation> => {
  let last = await observe()
  const { ci, signal, startedAt: now } = last.run
  await retryWhileBlocked(
    last.observed,
    (seen) => planRun(last.run.inputs.desired, seen, { now }).plan.kind === 'blocked',
    async () => {
      ci.info(
        'the change of an earlier run is unconfirmed, and the obstacle may be temporary: checking again',
      )
      await pause(RETRY_MS, signal)
      last = await observe()
      return last.observed
    },
  )
  return last
}

/**
 * Repeats an observation a few times while it is blocked and an earlier run's change is unconfirmed. A member
 * that is restarting, or being rolled back, appears broken for a moment. Returns the last observation.
 */
export const retryWhileBlocked = async (
  seen: Observed,
  isBlocked: (observed: Observed) => boolean,
  again: () => Promise<Observed>,
): Promise<Observed> => {
  let observed = seen
  for (
    let attempts = 1;
    attempts < MAX_OBSERVATIONS && anyHostHasUnconfirmedChange(observed) && isBlocked(observed);
    attempts++
  ) {
    observed = await again()
  }
  return observed
}

const anyHostHasUnconfirmedChange = ({ hosts }: Observed): boolean =>
  hosts.some(({ unconfirmed }) => unconfirmed)

/** Checks whether a dead run has left files, which a deploy removes without a stage. */
const hasAbandonedFiles = ({ hosts }: Observed): boolean =>
  hosts.some(({ abandoned, hasNewData }) => abandoned || hasNewData)

/** The same work may be tried this often. A cluster without a quorum can be slow to show its effect. */
const MAX_ATTEMPTS = 3

/**
 * Returns a check that is called with the stages of each step, and throws Failure when it gets the same ones
 * for the fourth time.
 */
export const progressGuard = (): ((stages: readonly Stage[]) => void) => {
  const done = new Map<string, number>()
  return (stages) => {
    const essence = workFingerprint(stages)
    const times = done.get(essence) ?? 0
    if (times === MAX_ATTEMPTS) {
      throw new Failure({
        what: 'the planned changes were made, but the same changes are still needed',
        ...retryAfter('check the journals of all members'),
      })
    }
    done.set(essence, times + 1)
  }
}

/**
 * Shows what `deploy` or `defrag` would do, with the digest for `expect-plan`, and fetches the releases that
 * it needs. Changes no host and holds no lock: changes of another run show in the digest. Throws Failure if
 * the operation would refuse, or end with an unhealthy cluster.
 */
export const showDeployPlan = (asked: Run): Promise<void> =>
  withCluster(asked, async (observe) => {
    const seen = await observe()
    recordRemaining(seen.run, (await showPlanOf(seen)).plan)
  })

const showPlanOf = async ({ run, sites, observed }: Observation): Promise<Decision> => {
  requireCaInputs(run, observed)
  const decided = await run.part('Plan', () => decideAndLogClients(run, sites, observed))
  requireCaInputs(run, observed, allStages(decided.plan))
  const { missingKeyWarning } = run.inputs
  if (missingKeyWarning && needsSigner(run.inputs, observed.hosts, allStages(decided.plan)))
    run.ci.warning(missingKeyWarning)
  mustBeWithoutAlarms(observed, decided.plan)
  if (membersIn(decided.plan.stages, ...UNBLOCKS_DEFRAG).length > 0)
    for (const warning of alarmsAfterRepair(observed.cluster)) run.ci.warning(warning)
  await checkReleases(run, decided.plan, { observed, next: [], state: describeStateBeforeStep() })
  return decided
}

const recordRemaining = ({ inputs, progress }: Run, { remaining = [], openEnd }: ReadyPlan): void => {
  if (inputs.desired.operation === 'deploy' && openEnd === undefined) progress.remaining = remaining
}

/**
 * Shows the plan of a deploy. If the plan leaves nothing to do on any host, so that no lock is needed,
 * finishes the deploy from the same observation, as the run that `begin` returns. Returns whether it finished
 * the deploy. Throws Failure.
 */
export const planOrFinishDeploy = async (planning: Run, begin: () => Run): Promise<boolean> => {
  let isFinished = false
  await withCluster(planning, async (observe) => {
    const seen = await observe()
    const { plan, target } = await showPlanOf(seen)
    if (plan.stages.length > 0 || !target.isFinal || hasAbandonedFiles(seen.observed)) return
    const run = runFor(begin(), { ...seen.run.inputs.desired, mode: 'do' })
    run.progress.before = planning.progress.before
    const sameObservation = (): Promise<Observation> => Promise.resolve({ ...seen, run })
    await withFailureExplained(run, seen.sites, () => deploy(run, (_, work) => work(sameObservation)))
    isFinished = true
  })
  return isFinished
}

/**
 * Brings the hosts to the state that the inputs describe, for `deploy` and `defrag`, and ends with the health
 * check and any client certificates. Each round observes the hosts, plans the next step, compares it with the
 * plan that was shown, and carries it out. Throws Failure.
 */
export const deploy = (asked: Run, withObserver = withCluster): Promise<void> =>
  withObserver(asked, async (observe) => {
    const mustProgress = progressGuard()
    const undone: string[] = []
    for (let done: Decision | undefined; ;) {
      const { run, observed, timeReads, ...seen } = await observeUntilSettled(observe)
      requireCaInputs(run, observed)
      const earlyProbe = await readWhilePlanning(run, seen.sites, observed, seen.recentReads)
      const title = done === undefined ? 'Plan' : 'Plan the rest'
      const decided = await run.part(title, () => decideAndLogClients(run, seen.sites, observed, done))
      const stages = stagesBeforeReplan(decided.plan.stages)
      const step = { target: decided.target, stages, observed }
      const [sites, cleanupSites] = [sitesForStep(seen.sites, step), sitesForStep(seen.cleanupSites, step)]
      const onlyLeftovers = stages.length < decided.plan.stages.length
      mustProgress(stages)
      const untouched = describeStateBeforeStep(done?.plan)
      requireCaInputs(run, observed, allStages(decided.plan))
      if (decided.isPublished)
        await checkReleases(run, decided.plan, { observed, next: stages, state: untouched })
      const stepRun = runFor(run, decided.target)
      const end = finalChecks(stepRun, { plan: decided.plan, observed, sites, earlyProbe, timeReads })
      if (stages.length > 0 || hasAbandonedFiles(observed)) {
        const { applyStep } = await loadExecutors()
        const hosts = { observed, sitesBefore: seen.sites, sites, cleanupSites, undone, untouched }
        await applyStep(stepRun, { ...hosts, plan: decided.plan, stages, verify: end.verify })
      }
      run.progress.applied = [...(run.progress.applied ?? []), ...stages]
      if (onlyLeftovers) continue
      if (decided.target.isFinal) {
        await end.close()
        await requireTlsAsAsked(stepRun, sites, observed)
        await issueClientCertificates(stepRun, sites)
        return recordRemaining(run, decided.plan)
      }
      done = decided
    }
  })

/**
 * Throws Failure if a run lacks `ca-cert`, or a deploy has nothing to sign certificates with. This action's
 * own clusters always need both, so that a lost secret shows long before a certificate is due. Other tools'
 * clusters need `ca-cert` only if they have a CA, and a signer only if `stages` issue a certificate.
 */
const requireCaInputs = (
  { inputs, progress }: Run,
  { hosts }: Observed,
  stages: readonly Stage[] = [],
): void => {
  const problems = [
    runsWithoutCa(hosts) ? undefined : inputs.missingCa,
    needsSigner(inputs, hosts, stages) ? inputs.missingKey : undefined,
  ].filter((problem) => problem !== undefined)
  if (problems.length === 0) return
  if (!progress.changed) progress.hasInvalidInput = true
  const state = progress.changed ? 'the earlier steps are done' : 'nothing was changed on any host'
  throw new Failure(invalidInputFacts(problems.length, problems, state))
}

const needsSigner = (inputs: Run['inputs'], hosts: Observed['hosts'], stages: readonly Stage[]): boolean => {
  const isTheirs = hosts.some((host) => keepsOtherLayout(inputs.desired, host))
  return !isTheirs || certifiedIn(stages).length > 0 || triesCertificates({ inputs }, stages)
}

/**
 * Decides the first step of a run. If it takes a snapshot, plans again with the stored snapshots, so that the
 * plan can name the older ones to delete. Later steps delete none, because the host of their snapshot is not
 * known yet.
 */
const decideFirstStep = async (run: Run, sites: readonly Site[], observed: Observed): Promise<Decision> => {
  const planned = planFrom(run, observed)
  return planned.plan.kind === 'ready' && membersIn(planned.plan.stages, 'snapshot').length > 0
    ? decideNextStep(run, { ...observed, snapshots: await snapshotsForPlan(run, sites) })
    : decideNextStep(run, observed, undefined, planned)
}

const decideAndLogClients = async (
  run: Run,
  sites: readonly Site[],
  seen: Observed,
  done?: Decision,
): Promise<Decision> => {
  const { operation, mode } = run.inputs.desired
  const observed = operation === 'deploy' ? await withHistories(seen, sites, done?.plan) : seen
  if (mode === 'plan') await showUpgradeEvidence(run, sites, observed)
  const decided = done ? decideNextStep(run, observed, done) : await decideFirstStep(run, sites, observed)
  const unknown = done ? undefined : unknownAboutClients(run, observed, decided.plan)
  if (unknown !== undefined) await logConnectedClients(run, sites, unknown)
  return decided
}

/** Returns what cannot be known about the clients that a plan may lock out; undefined if there are none. */
const unknownAboutClients = ({ inputs }: Run, observed: Observed, plan: ReadyPlan): string | undefined => {
  if (stepsIn(plan).some(({ caStep }) => caStep !== undefined))
    return 'etcd does not report which CA they use'
  if (openTlsSteps(inputs.desired, observed).includes('close'))
    return 'nothing shows which of them use plain HTTP, and those that connect only now and then are missing'
  const switchesOn = allStages(plan).some(
    (stage) => stage.kind === 'authentication' && stage.items.some(({ isOn }) => isOn),
  )
  return switchesOn && observed.cluster ? 'etcd does not report whether they log in' : undefined
}
