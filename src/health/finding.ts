import { groupBy } from '../cluster/group-by.js'
import type { NextStep } from '../failure.js'
import type { HealthKind } from './kind.js'
import type { HealthFinding as ReportedFinding } from './reported-finding.js'

/** A finding as it appears in reports. Its kind can be any string, because later releases add kinds. */
export type { ReportedFinding }

/** How a member fails, if that changes the advice. */
export type Symptom = 'slow-login' | 'no-leader' | 'host-unreachable' | 'no-forwarding' | 'disk-not-mounted'

export interface HealthStep extends NextStep {
  /** Replaces `next` in a diagnosis, which must not advise running `diagnose`. */
  readonly nextInDiagnosis?: string | undefined
}

/** Selects the findings that a root cause explains. */
export interface Symptoms {
  readonly kinds: readonly HealthKind[]
  /** Default: the members of the cause. Empty for the whole cluster. */
  readonly members?: readonly string[]
}

export interface HealthFinding extends ReportedFinding, Omit<HealthStep, 'next'> {
  readonly kind: HealthKind
  /** The member that `cause` begins with. Set by `memberCause`. */
  readonly subject?: string | undefined
  readonly symptom?: Symptom
  /** The name of the alarm, if `kind` is `alarm`. */
  readonly alarm?: string
  /** The finding is permanent advice about the cluster's setup, which only `diagnose` lists as a finding. */
  readonly isAdvice?: boolean
  readonly rootCauseOf?: Symptoms
  /** Set by `rankFindings` on a symptom, which then has the next step of this root cause. */
  readonly rootCause?: { readonly kind: HealthKind }
}

export type FindingCause = Pick<HealthFinding, 'cause' | 'subject'>

/** Builds a cause that begins with a member, so that a failure can merge it with those of other members. */
export const memberCause = (subject: string, predicate: string): FindingCause => ({
  cause: `${subject} ${predicate}`,
  subject,
})

export const withoutUnreportedFields = (finding: HealthFinding): HealthFinding => {
  const { nextRun, fixFirst, nextInDiagnosis, subject, symptom, alarm, isAdvice, rootCauseOf, ...reported } =
    finding
  return reported
}

export const isError = ({ severity }: ReportedFinding): boolean => severity === 'error'

export const causeWithEvidence = ({ cause, evidence }: ReportedFinding): string =>
  evidence ? `${cause} (${evidence})` : cause

export const findingMessage = (finding: ReportedFinding): string =>
  [causeWithEvidence(finding), finding.next].filter(Boolean).join(': ')

/** Returns one message for the findings of a kind that have the same advice, apart from the host it names. */
export const mergedMessages = (findings: readonly HealthFinding[]): readonly string[] =>
  groupBy(findings, (one) => `${one.kind} ${adviceForAll(one) || one.cause}`).map((group) =>
    group.length === 1
      ? findingMessage(group[0])
      : [mergedCauses(group).join('; '), adviceForAll(group[0])].filter(Boolean).join(': '),
  )

/** Returns one step for the findings that have the same advice, apart from the host it names. */
export const mergedSteps = (findings: readonly HealthFinding[]): readonly NextStep[] =>
  groupBy(findings, adviceForAll).map((group) => {
    const [first] = group
    const names = [...new Set(group.flatMap(({ members }) => members))].join(', ')
    const next = adviceForAll(first).replaceAll(' on each host', ` on ${names}`)
    return group.every((one) => one.next === first.next) ? first : { ...first, next }
  })

const adviceForAll = ({ members: [member, ...others], next }: HealthFinding): string =>
  member === undefined || others.length > 0 ? next : next.replaceAll(` on ${member}`, ' on each host')

const mergedCauses = (findings: readonly HealthFinding[]): readonly string[] => {
  const ofEach = (one: HealthFinding): string =>
    one.members.length === 1
      ? causeWithEvidence(one).replace(one.members[0]!, 'each')
      : causeWithEvidence(one)
  return groupBy(findings, ofEach).map((same) =>
    same.length === 1
      ? causeWithEvidence(same[0])
      : `${same.flatMap(({ members }) => members).join(', ')}: ${ofEach(same[0])}`,
  )
}
