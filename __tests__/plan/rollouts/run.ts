/** Runs an operation on the model: the real planner plans each step, and the model applies its stages. */
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { describeCrashes } from '../../../src/cluster/roll/history.js'
import { renderMessage } from '../../../src/message.js'
import { describeFinding } from '../../../src/plan/blocked.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { allStages, type Plan, type ReadyPlan, stepsIn } from '../../../src/plan/plan.js'
import { historiesOfUpdatedMembers, membersRestartedFor } from '../../../src/plan/release/staged-settings.js'
import { restoreVersion } from '../../../src/plan/restore/release.js'
import {
  planRestore,
  preflightFindings,
  refusalOfRestore,
  withRestoreTarget,
} from '../../../src/plan/restore/restore.js'
import { overviewLines } from '../../../src/report/lines.js'
import { withMemberHistories } from '../../../src/run/deploy/upgrade-evidence.js'
import { proven } from '../restore/fixtures.js'
import { now } from '../fixtures.js'
import type { Cluster } from './cluster.js'
import { memoized } from './memoized.js'
import { describeInputs, numberOf, type RunInputs } from './inputs.js'
import { hostKey, observe, sitesOf } from './observe.js'
import type { Message, RunRecord } from './record.js'
import { applyStep, type PlannedStep } from './stages.js'

/** No run in the model needs half as many steps. */
const MAX_STEPS = 12

interface Step extends PlannedStep<Plan> {
  readonly isFinal: boolean
}

/** Plans and applies one step at a time, as the loop in src/run/deploy/deploy.ts does. */
export const runOperation = async (before: Cluster, inputs: RunInputs): Promise<RunRecord> => {
  let record: RunRecord = {
    inputs,
    before,
    after: before,
    actions: [],
    plans: [],
    end: 'endless',
    messages: [],
  }
  let previous: ReadyPlan | undefined
  for (let steps = 0; steps < MAX_STEPS; steps++) {
    const { plan, isFinal, ...step } = await planStep(record.after, inputs, previous)
    const messages = [...record.messages, ...messagesOf(plan)]
    if (plan.kind === 'blocked') return { ...record, messages, end: 'refused' }
    const actions = applyStep(record.after, { ...step, plan })
    record = {
      ...record,
      messages,
      plans: [
        ...record.plans,
        {
          firstScreen: overviewLines(plan).join('\n'),
          isOpenEnded: plan.openEnd !== undefined,
          foreseesRefusal: plan.openEnd?.includes('refused') === true,
          firstAction: record.actions.length,
        },
      ],
      actions: [...record.actions, ...actions],
      after: actions.at(-1)?.after ?? record.after,
    }
    if (isFinal) return { ...record, end: 'passed' }
    previous = plan
  }
  return record
}

const planStep = async (cluster: Cluster, inputs: RunInputs, previous?: ReadyPlan): Promise<Step> => {
  const { desired, observed, step } = planWithoutHistories(cluster, inputs)
  if (desired.operation !== 'deploy' && !desired.restartsOnlyCrashed) return step
  const draft = desired.restartsOnlyCrashed ? undefined : step.plan
  const completed = await withMemberHistories(observed, sitesOf(cluster, desired), previous, draft)
  return completed === observed ? step : planWithHistories(cluster, inputs, completed)
}

/** Plans a run without applying it. */
export const firstPlan = async (cluster: Cluster, inputs: RunInputs): Promise<Plan> =>
  (await planStep(cluster, inputs)).plan

/** A plan takes milliseconds, and many states differ only in their journals. */
const planKey = ({ hosts, members, minor }: Cluster, inputs: RunInputs): string =>
  JSON.stringify([hosts.map(hostKey), members, minor, describeInputs(inputs)])

const planWithoutHistories = memoized(planKey, (cluster: Cluster, inputs: RunInputs) => {
  const { desired, observed } = observe(cluster, inputs)
  const step =
    desired.operation === 'restore'
      ? planRestoreStep(desired, observed, cluster.minor)
      : planDeployStep(desired, observed)
  return { desired, observed, step }
})

const planWithHistories = memoized(
  (cluster: Cluster, inputs: RunInputs, { hosts, cluster: _, ...facts }: Observed) =>
    planKey(cluster, inputs) + JSON.stringify(facts),
  (cluster: Cluster, inputs: RunInputs, observed: Observed) =>
    planDeployStep(planWithoutHistories(cluster, inputs).desired, observed),
)

const planDeployStep = (desired: Desired, observed: Observed): Step => {
  const { plan, target } = planRun(desired, observed, { now, newToken: 'token' })
  return { plan, target, observed, isFinal: target.isFinal }
}

/** The snapshot is from the pause, so it has the cluster version `minor`. */
const planRestoreStep = (desired: Desired, observed: Observed, minor: string): Step => {
  const snapshot = { ...proven.snapshot, minor, release: '' }
  const traces = observed.hosts.map(({ member }) => ({
    member,
    unrenamable: [],
    unwritable: [],
    leftoverBytes: 0,
  }))
  const seen = {
    desired,
    observed,
    restoreRequest: desired.restore!,
    restoreFromKey: 'latest',
    hostFacts: traces,
  }
  const version = restoreVersion(seen, snapshot)
  const situation = withRestoreTarget(seen, { version, token: 'restored' })
  const plan =
    refusalOfRestore(preflightFindings(situation, snapshot, now)) ??
    planRestore(situation, { ...proven, snapshot }, now)
  return { plan, target: situation.desired, observed, isFinal: true }
}

const messagesOf = (plan: Plan): readonly Message[] =>
  plan.kind === 'blocked'
    ? plan.findings.map((finding) => ({
        kind: finding.kind,
        text: describeFinding(finding),
        advice: finding.advice,
      }))
    : [
        ...[plan, ...stepsIn(plan)].flatMap(({ warnings = [] }) => warnings),
        ...overviewLines(plan).filter((line) => /To go back: .* without stop-after/.test(line)),
      ].map((warning) => ({ kind: 'warning', text: renderMessage(warning) }))

/** Returns what a plan with these inputs says about crashes, by host number. */
export const crashEvidence = async (
  cluster: Cluster,
  inputs: RunInputs,
): Promise<ReadonlyMap<number, string>> => {
  const { desired, observed, step } = planWithoutHistories(cluster, inputs)
  const { plan } = step
  const completed = await withMemberHistories(observed, sitesOf(cluster, desired), undefined, plan)
  const lacking =
    plan.kind === 'ready' ? [...membersRestartedFor(allStages(plan), 'unit'), ...(plan.remaining ?? [])] : []
  const histories = completed.histories ?? historiesOfUpdatedMembers(completed, lacking)
  return new Map(histories.map((history) => [numberOf(history.member), describeCrashes(history)]))
}
