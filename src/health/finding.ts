import type { NextStep } from '../failure.js'
import type { HealthKind } from './kind.js'
import type { HealthFinding as ReportedFinding } from './reported-finding.js'

/** A finding as reports have it. Its kind is any string, because later releases add kinds. */
export type { ReportedFinding }

/** How a member fails, if that changes the advice. */
export type Symptom = 'slow-login' | 'no-leader' | 'host-unreachable'

export interface HealthStep extends NextStep {
  /** Replaces `next` in a diagnosis, which must not advise running `diagnose`. */
  readonly nextInDiagnosis?: string | undefined
}

export interface HealthFinding extends ReportedFinding, Omit<HealthStep, 'next'> {
  readonly kind: HealthKind
  readonly symptom?: Symptom
  /** The name of the alarm, if `kind` is `alarm`. */
  readonly alarm?: string
}

export const withoutUnreportedFields = (finding: HealthFinding): HealthFinding => {
  const { nextRun, fixFirst, nextInDiagnosis, symptom, alarm, ...reported } = finding
  return reported
}

export const causeWithEvidence = ({ cause, evidence }: ReportedFinding): string =>
  evidence ? `${cause} (${evidence})` : cause

export const findingMessage = (finding: ReportedFinding): string =>
  [causeWithEvidence(finding), finding.next].filter(Boolean).join(': ')
