/**
 * The types of the JSON report, and the conversion of a run's outcome to it. A run has steps, each planned
 * from a new observation of the hosts, and a step has stages. Field names are released and cannot change, so
 * a "leg" is a step, and a "look" is an observation.
 */
import type { CaStep } from '../cluster/target.js'
import { type ReportedFailure, failureText } from '../failure.js'
import type { ClusterStatus } from '../health/status.js'
import { problemTexts, type ReportedState, type RulesVerdict } from '../health/verdict.js'
import { renderMessage } from '../message.js'
import { aspectTitle } from '../plan/blocked.js'
import { type RemedyKind, remedyKindOf } from '../plan/finding-kind.js'
import { planKind } from '../plan/plan-kind.js'
import {
  type FindingDetails,
  allStages,
  bringsMembersBack,
  type Finding,
  type PlanKind,
  type ReadyPlan,
  type RunStep as PlannedStep,
  type ShownPlan,
  type StepPlan,
  subjectName,
} from '../plan/plan.js'
import { toReportedStage, membersIn, type ReportedStage } from '../plan/stage.js'
import type { Outcome, RunResults } from './outcome.js'
import { withoutInternalFields } from './publish.js'
import { type Recorded, recordedJson } from './recorded.js'
import { statusOfOutcome } from './status-table.js'

/**
 * A plan in the report and the output `plan`. `summary` and `steps` cover the run, the rest its first step.
 */
export interface PlanDocument
  extends Omit<StepPlan<ReportedStage, string>, 'stages' | 'summary'>, Pick<ReadyPlan, 'openEnd'> {
  /**
   * `bootstrap`: a cluster is created, or its creation is finished. `roll`: an existing cluster is changed.
   * `none`: everything is as asked. `blocked`: the run is refused.
   */
  readonly kind: 'bootstrap' | 'roll' | 'none' | 'blocked'
  /** The stages of the first step, in order; empty if nothing changes or the plan is blocked. */
  readonly stages: readonly ReportedStage[]
  /** All steps in order, the first one included; absent if there is only one. */
  readonly steps?: readonly RunStep<ReportedStage>[]
  /** Differences that block the plan because a bootstrap is unfinished. */
  readonly differences: readonly { readonly member: string; readonly what: string; readonly detail: string }[]
  /** Problems of the hosts, the cluster or the inputs that block the plan. */
  readonly findings: readonly FindingDocument[]
  /** One line for people: "bootstrap 3 members with etcd 3.6.14". */
  readonly summary: string
  /** The steps after the first, in short; absent if there are none. `steps` has them in full. */
  readonly later?: readonly LaterLeg[]
  /** The first step only brings members back, and the rest is planned after it. */
  readonly first?: boolean
  /** The first step changes members, addresses or directories, or prepares for that. Another look follows. */
  readonly anew?: true
  /** Members that were to be restarted next. It is no longer written, but stored reports may have it. */
  readonly restartsNext?: readonly string[]
}

/** One step of a run, with the main facts of its target. */
export interface RunStep<S> extends Pick<PlannedStep, 'version' | 'members'>, StepPlan<S, string> {}

/** A later step of the run, in short. */
export interface LaterLeg {
  /** X.Y.Z that every member runs after it. */
  readonly version: string
  /** Its part in a change of the CA; absent if there is none. */
  readonly caStep?: CaStep
  /** One clause: "bring it from 3.5.33 to 3.6.14: restart all 3 members, one at a time". */
  readonly summary: string
}

/** A problem that must be fixed before the first change. */
export type FindingDocument = FindingDetails & {
  /** The stable kebab-case name of the rule that found it. A stored report may lack it. */
  readonly kind?: string
  /** `run`: follow `advice`. `wait`: run again later. `manual`: a person must act. May be absent. */
  readonly remedy?: RemedyKind
  /** Member name, or what else it is about: several names, `the cluster`, an input. */
  readonly member: string
}

const findingJson = ({ about, ...finding }: Finding): FindingDocument => ({
  member: subjectName(about),
  ...finding,
  remedy: remedyKindOf(finding),
})

const KIND_IN_REPORT: Readonly<Record<PlanKind, PlanDocument['kind']>> = {
  none: 'none',
  bootstrap: 'bootstrap',
  change: 'roll',
  blocked: 'blocked',
}

export const planJson = (plan: ShownPlan): PlanDocument => withoutInternalFields('Plan', planDocument(plan))

const planDocument = (plan: ShownPlan): PlanDocument =>
  plan.kind === 'blocked'
    ? {
        kind: 'blocked',
        stages: [],
        findings: plan.findings.map(findingJson),
        summary: plan.summary,
        differences: plan.differences.map(({ member, aspect, detail }) => ({
          member,
          what: aspectTitle(aspect),
          detail,
        })),
      }
    : {
        ...reportedSteps(plan),
        ...continuationFields(plan),
        kind: KIND_IN_REPORT[planKind(plan)],
        differences: [],
        findings: [],
      }

const reportedSteps = ({ steps, ...plan }: Omit<ReadyPlan, 'units'>) => ({
  ...reportedStep(plan),
  ...(steps && { steps: steps.map(reportedStep) }),
})

const reportedStep = <S extends StepPlan>(step: S) =>
  ({
    ...step,
    stages: step.stages.map(toReportedStage),
    ...(step.clientEffects && { clientEffects: step.clientEffects.map(renderMessage) }),
    ...(step.notes && { notes: step.notes.map(renderMessage) }),
    ...(step.warnings && { warnings: step.warnings.map(renderMessage) }),
  }) as Omit<S, keyof StepPlan> & StepPlan<ReportedStage, string>

/**
 * Returns how a run goes on after its first step. `later` summarizes the other steps. `first` means that the
 * first step only restores members to service, and `anew` that the rest is planned again after it.
 */
const continuationFields = (
  plan: Omit<ReadyPlan, 'units'>,
): Pick<PlanDocument, 'later' | 'first' | 'anew'> => {
  if (bringsMembersBack(plan)) return { first: true }
  const [firstStep, ...laterSteps] = plan.steps ?? []
  const later = laterSteps.map(({ version, caStep, summary }) => ({
    version,
    ...(caStep && { caStep }),
    summary,
  }))
  const changesTopology =
    membersIn(allStages(plan), 'force', 'take-out', 'join', 'remove', 'retire', 'readdress', 'relocate')
      .length > 0
  // If a later step has the same version and CA as the first, the first only prepares for it.
  const isPreparation = later.some(
    (step) => step.version === firstStep?.version && step.caStep === firstStep.caStep,
  )
  return { ...(later.length > 0 && { later }), ...((changesTopology || isPreparation) && { anew: true }) }
}

/** Version of the report's shape; goes up when a field changes its meaning or goes away. */
export const REPORT_SCHEMA = 3

/** The report, from which `docs/report.schema.json` is generated. Unknown values are null. */
export interface ReportDocument {
  readonly schema: typeof REPORT_SCHEMA
  readonly operation: Outcome['operation']
  /** The cluster's name in etcd-clusters.yml; absent if the run used no such file. */
  readonly clusterName?: string
  /** ISO 8601. */
  readonly startedAt: string
  /** Page of the run. */
  readonly runUrl: string | null
  /** Every endpoint is healthy and everything asked for is done. */
  readonly healthy: boolean
  /** Something was written or restarted on a host. */
  readonly changed: boolean
  /** The failure, in a sentence or several lines. */
  readonly failure: string | null
  /** The remedy for the failure. */
  readonly next: string | null
  /** The failure in its parts. */
  readonly failed: ReportedFailure | null
  /** The run was ended by a signal. */
  readonly cancelled: boolean
  readonly warnings: readonly string[]
  /** The members' status before anything was changed. */
  readonly before: RunResults['before'] | null
  /** The last observation of a rolling restart. */
  readonly lastSeen: RunResults['lastSeen'] | null
  readonly roll: RunResults['roll'] | null
  readonly defragmented: RunResults['defragmented'] | null
  readonly phases: RunResults['phases'] | null
  readonly verdict: VerdictDocument | null
  /** What the table of `health` and `status` shows. Only these have it, and only with a verdict. */
  readonly status?: ClusterStatus | undefined
  /** Only `diagnose` has it. It has names of keys, which may hold secrets, but no value. */
  readonly diagnosis?: RunResults['diagnosis']
  readonly plan: PlanDocument | null
  readonly planDigest: string | null
  readonly writeGap: RunResults['writeGap'] | null
  readonly snapshot: RunResults['snapshot'] | null
  /** Only runs that list snapshots have it. */
  readonly snapshots?: RunResults['snapshots']
  /** The data that is set aside on the hosts. Only `snapshots`, and `destroy` with `remove-data`, have it. */
  readonly oldData?: RunResults['oldData']
  /** Only a restore and its plan have it. */
  readonly restored?: RunResults['restored']
  /** Milliseconds in which no member served. Only a restore that has replaced a serving cluster has it. */
  readonly downtimeMs?: number
  readonly commitLatencies: RunResults['commitLatencies']
  readonly certificateDaysLeft: number | null
  readonly timings: Outcome['timings']
  /** The facts from which the plan was made, for `etcd-deploy replay`. */
  readonly recorded?: Recorded | null
  /** The action's outputs by name, as the strings that a workflow gets. */
  readonly outputs?: { readonly [name: string]: string }
}

interface VerdictDocument extends ReportedState, Omit<RulesVerdict, 'problems' | 'findings' | 'rules'> {
  readonly problems: readonly string[]
  /** A stored report may lack it. */
  readonly findings?: RulesVerdict['findings']
  /** A stored report may lack it. */
  readonly rules?: RulesVerdict['rules']
}

export const reportDocument = (outcome: Outcome): ReportDocument =>
  withoutInternalFields('Report', allFields(outcome))

const allFields = (outcome: Outcome): ReportDocument => ({
  schema: REPORT_SCHEMA,
  operation: outcome.operation,
  ...(outcome.clusterName !== undefined && { clusterName: outcome.clusterName }),
  startedAt: outcome.startedAt,
  runUrl: outcome.runUrl ?? null,
  healthy: outcome.healthy,
  changed: outcome.changed,
  failure: outcome.failure ? failureText(outcome.failure) : null,
  next: outcome.failure?.next ?? null,
  failed: outcome.failure ?? null,
  cancelled: outcome.cancelled ?? false,
  warnings: outcome.warnings.map(renderMessage),
  before: outcome.before ?? null,
  lastSeen: outcome.lastSeen ?? null,
  roll: outcome.roll ?? null,
  defragmented: outcome.defragmented ?? null,
  phases: outcome.phases ?? null,
  verdict: outcome.verdict ? { ...outcome.verdict, problems: problemTexts(outcome.verdict.problems) } : null,
  ...(outcome.statusDetails && { status: statusOfOutcome(outcome) }),
  ...(outcome.diagnosis && { diagnosis: outcome.diagnosis }),
  plan: outcome.plan ? planDocument(outcome.plan) : null,
  planDigest: outcome.planDigest ?? null,
  writeGap: outcome.writeGap ?? null,
  snapshot: outcome.snapshot ?? null,
  ...(outcome.snapshots && { snapshots: outcome.snapshots }),
  ...(outcome.oldData && { oldData: outcome.oldData }),
  ...(outcome.restored && { restored: outcome.restored }),
  ...(outcome.downtimeMs !== undefined && { downtimeMs: outcome.downtimeMs }),
  commitLatencies: outcome.commitLatencies,
  certificateDaysLeft: outcome.certificateDaysLeft ?? null,
  timings: outcome.timings,
  recorded: outcome.recorded ? recordedJson(outcome.recorded) : null,
})

export const renderReportJson = (outcome: Outcome, outputs?: ReportDocument['outputs']): string =>
  `${JSON.stringify({ ...reportDocument(outcome), outputs }, undefined, 2)}\n`
