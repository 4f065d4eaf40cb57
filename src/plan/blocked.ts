import type { Observed } from '../cluster/observed.js'
import { type Operation, operationName } from '../cluster/operations.js'
import { describeDivergence, DIVERGED, DIVERGED_NEXT } from '../cluster/status/divergence.js'
import type { CaStep } from '../cluster/target.js'
import {
  type NextStep,
  advisedRun,
  kindsAndAdviceOf,
  Failure,
  FIX_LISTED_PROBLEMS,
  type Problem,
  NOTHING_CHANGED,
  type StateFacts,
} from '../failure.js'
import { type Message, renderMessage } from '../message.js'
import { remedyKindOf } from './finding-kind.js'
import {
  type ReadyPlan,
  subjectName,
  type FindingSubject,
  type Aspect,
  type BlockedPlan,
  type Difference,
  type Finding,
  ABOUT_CLUSTER,
  type Plan,
} from './plan.js'

/** Describes the state of the hosts before a step begins. `done` is the step before it, if any. */
export const describeStateBeforeStep = (done: ReadyPlan | undefined): StateFacts => {
  if (done === undefined) return NOTHING_CHANGED
  const { upgrade, rollout, caStep } = done
  const outcomes = [
    ...(upgrade === undefined || rollout ? [] : [`every member runs etcd ${upgrade.to}`]),
    ...(caStep === undefined ? [] : [STATE_AFTER_CA_STEP[caStep]]),
  ]
  return { state: `${['the earlier steps are done', ...outcomes].join(', and ')}; nothing was changed since` }
}

const STATE_AFTER_CA_STEP: Readonly<Record<CaStep, string>> = {
  trust: 'every member trusts the old CA and the new one',
  renew: 'every member has a certificate from the new CA, and trusts the old one as well',
  drop: 'every member trusts only the new CA',
}

export const planAgainAdvice = (operation: Operation): NextStep => {
  const subcommand = operationName({ operation, mode: 'plan' })
  return {
    next: `run the ${subcommand} operation again, review it, and give its plan-digest`,
    nextRun: advisedRun(subcommand),
  }
}

/** The kind of failure of a run whose plan differs from the one that `expect-plan` approved. */
export const PLAN_NOT_APPROVED = 'plan-not-approved'

export const unapprovedStepFailure = (differences: readonly string[], done: ReadyPlan): Failure =>
  new Failure({
    what: 'the next step has changes that are not in the plan approved by expect-plan',
    ...describeStateBeforeStep(done),
    ...planAgainAdvice('deploy'),
    each: differences,
    kinds: [PLAN_NOT_APPROVED],
  })

export const blocked = (
  summary: string,
  { differences = [], findings = [] }: Partial<Pick<BlockedPlan, 'differences' | 'findings'>>,
): BlockedPlan => ({ kind: 'blocked', differences, findings, summary })

export const blockedIfAny = (summary: string, findings: readonly Finding[]): BlockedPlan | undefined =>
  findings.length === 0 ? undefined : blocked(summary, { findings })

/** Members that have formed a cluster accept writes, so they can no longer be changed all at once. */
const FINISH_FIRST = 'finish the bootstrap with its original inputs, then deploy the changes'

export const blockedFailure = (plan: BlockedPlan, state = NOTHING_CHANGED): Failure =>
  new Failure({
    what: plan.summary,
    ...state,
    next: plan.differences.length > 0 ? FINISH_FIRST : FIX_LISTED_PROBLEMS,
    each: [...plan.differences.map(describeDifference), ...plan.findings.map(describeFinding)],
    problems: new Map([...plan.differences.map(differenceAsProblem), ...findingsAsProblems(plan.findings)]),
    ...kindsAndAdviceOf(plan.findings),
    member: firstMemberName(plan.findings.find(({ down }) => down === true)?.about),
  })

const firstMemberName = (about: FindingSubject | undefined): string | undefined =>
  about?.kind === 'members' ? about.names[0] : undefined

/** The label of an aspect in messages, if it differs from the aspect's name. */
const TITLES: Partial<Record<Aspect, string>> = {
  release: 'version',
  tools: 'version',
  ca: 'CA',
  modes: 'file modes',
  directories: 'file modes',
}

export const aspectTitle = (aspect: Aspect): string => TITLES[aspect] ?? aspect

export const describeDifference = ({ member, aspect, detail }: Difference): string =>
  `${member}: ${aspectTitle(aspect)}: ${detail}`

const differenceAsProblem = (difference: Difference): readonly [string, Problem] => [
  describeDifference(difference),
  { where: difference.member, what: `${aspectTitle(difference.aspect)}: ${difference.detail}` },
]

export const findingAsMessage = ({ about, problem, next, advisedFlags }: Finding): Message => ({
  subject: subjectName(about),
  text: `${problem} (${next})`,
  advisedFlags,
})

export const describeFinding = (finding: Finding): string => renderMessage(findingAsMessage(finding))

export const findingsAsProblems = (findings: readonly Finding[]): ReadonlyMap<string, Problem> =>
  new Map(
    findings.map((finding) => {
      const { about, problem, next, advice } = finding
      return [
        describeFinding(finding),
        {
          where: subjectName(about),
          what: problem,
          next,
          advice: advice && [advice],
          ...(remedyKindOf(finding) === 'wait' && { nextRun: {} }),
        },
      ]
    }),
  )

/**
 * Refuses every change if the members are known to hold different data. Any member that would be restarted or
 * replaced may hold the correct copy.
 */
export const refusalOfDivergence = ({ cluster }: Observed): Plan | undefined =>
  cluster?.divergence &&
  blocked(DIVERGED, {
    findings: [
      {
        kind: 'data-diverged',
        about: ABOUT_CLUSTER,
        problem: describeDivergence(cluster.divergence),
        next: DIVERGED_NEXT,
      },
    ],
  })
