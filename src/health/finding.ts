import type { HealthKind } from './kind.js'
import type { HealthFinding as ReportedFinding } from './reported-finding.js'

/** A finding as reports have it. Its kind is any string, because later releases add kinds. */
export type { ReportedFinding }

export interface HealthFinding extends ReportedFinding {
  readonly kind: HealthKind
}

export const causeWithEvidence = ({ cause, evidence }: ReportedFinding): string =>
  evidence ? `${cause} (${evidence})` : cause

export const findingMessage = (finding: ReportedFinding): string =>
  [causeWithEvidence(finding), finding.next].filter(Boolean).join(': ')
