import { clusterNamed } from '../cluster/observed.js'
import { operationAndMode, isPlanOnly, OPERATIONS } from '../cluster/operations.js'
import { describeEndpointChange } from '../cluster/endpoint-change.js'
import { isLockedOut } from '../cluster/status/answers.js'
import { isPortInaccessible } from '../health/metrics-port.js'
import type { SignalSource } from '../health/readings.js'
import { healthLabel } from '../health/status.js'
import { type HealthVerdict, uncheckedItems } from '../health/verdict.js'
import { when } from '../plan/findings.js'
import { type BlockedPlan, describeRemaining, type ShownPlan } from '../plan/plan.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { describeChangesMade, hasCreatedCluster } from './changes.js'
import { diagnosisHeadline } from './diagnosis.js'
import type { CommandFor } from './next-run.js'
import type { CommitLatency, Outcome, SnapshotTaken } from './outcome.js'
import type { PlanContext } from './outlook.js'
import { effectsOnClients, impactOfStep, planOverview, stepsToShow } from './overview.js'
import { undoOrDeleteLines, snapshotListingLine, restoredLine } from './snapshots.js'
import {
  allMemberNames,
  type OverviewItem,
  foldHousekeeping,
  mergeFileChanges,
  mergeSentences,
  obstaclesOf,
  type ShownReadyPlan,
  stageLines,
} from './plan-steps.js'

/**
 * Renders a plan for the log: its overview and the work of each step, or else every obstacle. A line that is
 * the same for several members is printed once.
 */
export const planLines = (plan: ShownPlan, context?: PlanContext): readonly string[] =>
  plan.kind === 'blocked'
    ? blockedPlanLines(plan)
    : [plan.summary, ...overviewLines(plan, context), ...planDetailLines(plan)]

/**
 * Returns a plan's summary for a reader who is also shown the cluster's name, which then replaces its ID. The
 * ID stays if the user must confirm the plan with it.
 */
export const planSummary = (plan: ShownPlan, clusterName: string | undefined): string => {
  if (clusterName === undefined || plan.kind === 'blocked' || plan.needsConfirm) return plan.summary
  return plan.summary.replaceAll(clusterNamed(plan.clusterId), 'the cluster').replace(/^the cluster: /, '')
}

/** Returns the first line of a plan: "Plan for production: upgrade the cluster from ...". */
export const planTitle = (plan: ShownPlan, clusterName: string | undefined): string =>
  clusterName === undefined ? plan.summary : `Plan for ${clusterName}: ${planSummary(plan, clusterName)}`

const blockedPlanLines = (plan: BlockedPlan): readonly string[] => [
  plan.summary,
  ...obstaclesOf(plan).map(({ who, problem, next }) => `  - ${who}: ${problem}${next ? `; ${next}` : ''}`),
]

export const overviewLines = (plan: ShownReadyPlan, context?: PlanContext): readonly string[] => [
  ...planOverview(plan, context).map(overviewLine),
  ...effectsOnClients(plan, context).map((effect) => `  clients will notice: ${effect}`),
]

const overviewLine = ({ about, text }: OverviewItem): string => `  ${about}: ${text}`

export const planDetailLines = (plan: ShownReadyPlan): readonly string[] =>
  plan.steps === undefined
    ? stepsToShow(plan).flatMap(stepLines)
    : stepsToShow(plan).flatMap((step, index) => [
        `  ${index + 1}. ${index === 0 ? 'first' : 'then, in the same run'}: ${step.summary}`,
        ...singleStepLines(step).map((line) => `   ${line}`),
      ])

/** Renders one of several steps. The overview of the whole run has everything else. */
export const singleStepLines = (step: ShownReadyPlan): readonly string[] => [
  ...impactOfStep(step).map(overviewLine),
  ...stepLines(step),
]

const stageLinesForLog = ({ stages }: ShownReadyPlan): readonly string[] => {
  const { changes, housekeeping } = foldHousekeeping(stageLines(stages))
  return [
    ...changes.map(({ mark, title, reason }) => `  ${mark} ${title}: ${reason}`),
    ...when(housekeeping.length > 0, `  housekeeping: ${housekeeping.map(({ title }) => title).join('; ')}`),
  ]
}

const stepLines = (plan: ShownReadyPlan): readonly string[] => [
  ...stageLinesForLog(plan),
  ...mergeSentences(plan.notes ?? []).map((note) => `  note: ${note}`),
  ...mergeFileChanges(plan.files ?? [], allMemberNames(plan.stages)).flatMap(({ title, diff }) => [
    `  ${title}`,
    ...diff.map((line) => `    ${line}`),
  ]),
]

/** Renders the verdict as `etcdctl endpoint health` does, then its problems, notes and skipped checks. */
export const verdictLines = (verdict: HealthVerdict, from?: SignalSource): readonly string[] => [
  ...healthLines(verdict, from),
  ...verdict.problems.map(({ text }) => `problem: ${text}`),
  ...(verdict.notes ?? []).map((note) => `note: ${note}`),
  ...briefUncheckedItems(verdict).map((text) => `not checked: ${text}`),
]

/** Most rules cannot read a member that is down. The summary page and the report list them all. */
const briefUncheckedItems = ({ endpoints, unchecked = [] }: HealthVerdict): readonly string[] => {
  const down = endpoints
    .filter((one) => healthLabel(one) === 'down')
    .map(({ name, endpoint }) => name || endpoint)
  const ofDown = unchecked.filter(({ members }) => members?.every((name) => down.includes(name)))
  if (ofDown.length < 2) return uncheckedItems({ unchecked })
  return [
    `${count(ofDown.length, 'rule')} on ${down.join(', ')}, which ${down.length === 1 ? 'is' : 'are'} down`,
    ...uncheckedItems({ unchecked: unchecked.filter((item) => !ofDown.includes(item)) }),
  ]
}

/** Returns a line for each endpoint, in etcdctl's wording unless only the metrics port was queried. */
export const healthLines = ({ endpoints }: HealthVerdict, from?: SignalSource): string[] => {
  const [success, failure] =
    from === 'metrics'
      ? ['served a read', 'failed to serve a read']
      : ['successfully committed proposal', 'failed to commit proposal']
  return endpoints.map(({ endpoint, healthy, took, error }) =>
    healthy
      ? `${endpoint} is healthy: ${took === '' ? 'it sees a leader' : `${success}: took = ${took}`}`
      : `${endpoint} ${isLockedOut(error) || isPortInaccessible(error) ? 'cannot be checked' : `is unhealthy: ${failure}`}: ${error}`,
  )
}

/** Returns the last line of a successful run's log. */
export const finalSentence = (outcome: Outcome): string => {
  const total = outcome.timings.reduce((sum, { ms }) => sum + ms, 0)
  const { remaining = [] } = outcome
  // The summary of a plan lists them already.
  const remainingClause =
    remaining.length === 0 || isPlanOnly(outcome.operation) ? '' : `; ${describeRemaining(remaining)}`
  const text = headline(outcome) + remainingClause
  // A diagnosis may start with the name of a member.
  const sentence = outcome.operation === 'diagnose' ? text : text.charAt(0).toUpperCase() + text.slice(1)
  const result = isPlanOnly(outcome.operation)
    ? `Plan${outcome.clusterName ? ` for ${outcome.clusterName}` : ''}: ${text}`
    : sentence
  return `${result} (${formatDuration(total)}).${uncheckedSnapshotSentence(outcome)}${howToApplySentence(outcome)}`
}

const FIRST_CLIENT = 'app=~/etcd-app'

/** Returns what the user may want to do after a successful run. These lines precede the last one. */
export const followUpLines = (outcome: Outcome, commandFor?: CommandFor): readonly string[] => {
  if (outcome.operation !== 'deploy' || !hasCreatedCluster(outcome))
    return [
      ...undoOrDeleteLines(outcome, commandFor),
      ...endpointReminder(outcome).map((text) => `Next: ${text}.`),
    ]
  const command = commandFor?.({ set: { operation: 'health', 'client-certificates': FIRST_CLIENT } })
  return command
    ? ['To get a client certificate for an application, run:', `  ${command}`]
    : ['To get a client certificate for an application, run health with client-certificates: NAME=DIRECTORY.']
}

/** Clients keep working through the other members, so nothing else shows that they list a dead address. */
export const endpointReminder = ({ planContext, verdict, failure }: Outcome): readonly string[] => {
  const [before = [], after = []] = [planContext?.observed?.cluster?.members, verdict?.members].map(
    (members) => members?.flatMap(({ clientUrls }) => clientUrls),
  )
  return failure === undefined && after.length > 0 && before.some((url) => !after.includes(url))
    ? describeEndpointChange(before, after)
    : []
}

const uncheckedSnapshotSentence = ({ snapshot }: Outcome): string =>
  snapshot?.unchecked?.length ? ` The snapshot is not fully checked: ${snapshot.unchecked.join('; ')}.` : ''

const howToApplySentence = ({ operation, plan }: Outcome): string =>
  isPlanOnly(operation) && plan?.kind === 'ready' && plan.stages.length > 0
    ? ` Nothing was changed. Run ${operationAndMode(operation).operation}${plan.needsConfirm ? ` with confirm: ${plan.needsConfirm}` : ''} to do this.`
    : ''

/** Returns the result in a few words: "3 of 3 endpoints healthy, nothing was changed". */
export const headline = (outcome: Outcome): string => {
  const { operation, mode } = operationAndMode(outcome.operation)
  if (mode === 'plan')
    return outcome.plan ? planSummary(outcome.plan, outcome.clusterName) : 'there is no plan'
  if (operation === 'diagnose') return diagnosisHeadline(outcome)
  if (operation === 'backup') return snapshotLine(outcome)
  if (operation === 'snapshots') return snapshotListingLine(outcome)
  if (operation === 'destroy') return destroyedLine(outcome)
  if (outcome.restored && outcome.changed && !outcome.failure)
    return `${restoredLine(outcome.restored)}${outcome.verdict ? `; ${healthLine(outcome)}` : ''}`
  // The snapshots are listed only after a healthy verdict.
  if (outcome.snapshots)
    return `${healthLine({ ...outcome, healthy: true })}; ${snapshotListingLine(outcome)}`
  if (outcome.changed && !outcome.failure) return `${describeChangesMade(outcome)}; ${healthLine(outcome)}`
  const change = outcome.changed ? ', hosts were changed' : ', nothing was changed'
  return `${healthLine(outcome)}${OPERATIONS[operation].reportsChange ? change : ''}`
}

const destroyedLine = ({ destroy, changed, oldData = [] }: Outcome): string =>
  destroy && changed
    ? `destroyed cluster ${destroy.confirm}${destroy.removeData && oldData.length > 0 ? ', but older copies of its data remain' : ` and ${destroy.removeData ? 'deleted' : 'kept'} its data`}`
    : 'there is nothing to destroy, nothing was changed'

const snapshotLine = ({ snapshot }: Outcome): string =>
  snapshot === undefined
    ? 'no snapshot was taken'
    : `saved a snapshot of revision ${snapshot.revision} on ${snapshotLocation(snapshot)}`

export const snapshotLocation = ({ member, path, copy }: SnapshotTaken): string =>
  path === '' ? `this machine, from ${member}: ${copy}` : `${member}: ${path}`

/** Counts the healthy endpoints: "3 of 3 endpoints healthy". */
export const healthLine = ({ healthy, verdict }: Pick<Outcome, 'healthy' | 'verdict'>): string => {
  if (verdict === undefined) return 'the health of the cluster is unknown'
  const healthyCount = verdict.endpoints.filter((endpoint) => endpoint.healthy).length
  const clusterClause =
    healthy || healthyCount < verdict.endpoints.length ? '' : ', but the cluster is not healthy'
  const skipped = healthy && verdict.unchecked ? `, ${count(verdict.unchecked.length, 'check')} skipped` : ''
  return `${healthyCount} of ${verdict.endpoints.length} endpoints healthy${clusterClause}${skipped}`
}

export const commitLatencyLines = (latencies: readonly CommitLatency[]): readonly string[] =>
  latencies.map(
    ({ endpoint, p50, p99, max, isUpperBound }) =>
      `${endpoint} commits in ${isUpperBound ? 'at most ' : ''}${p50.toFixed(1)} ms (p50), ${p99.toFixed(1)} ms (p99), ${max.toFixed(1)} ms (slowest)`,
  )
