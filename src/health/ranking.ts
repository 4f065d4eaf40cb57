/** Sorts each root cause before its symptoms. A rule only declares them, in its finding's `rootCauseOf`. */
import type { HealthFinding, Symptoms } from './finding.js'

/** The kinds of finding that other rules report for a member that cannot serve. */
export const OUTAGE_SYMPTOMS: Symptoms = {
  kinds: [
    'down',
    'tls',
    'status',
    'latency',
    'leader',
    'peer-link',
    'slow-requests',
    'failed-proposals',
    'failed-requests',
  ],
}

const explains = (cause: HealthFinding, symptom: HealthFinding): boolean => {
  if (cause === symptom || !cause.rootCauseOf?.kinds.includes(symptom.kind)) return false
  const { members = cause.members } = cause.rootCauseOf
  return (
    members.length === 0 ||
    (symptom.members.length > 0 && symptom.members.every((member) => members.includes(member)))
  )
}

/**
 * Moves each cause in front of its symptoms, and gives the symptoms the cause's next step. `all` must be
 * sorted by seriousness, because a symptom with two causes takes the first. A symptom stays in the list,
 * because alerts match its kind; it is dropped only if its cause has the same kind.
 */
export const rankFindings = (all: readonly HealthFinding[]): readonly HealthFinding[] => {
  const distinct = all.filter((one) => !all.some((cause) => cause.kind === one.kind && explains(cause, one)))
  const causeChain = (finding: HealthFinding, seen: readonly HealthFinding[] = []): HealthFinding[] => {
    const cause = distinct.find((one) => !seen.includes(one) && explains(one, finding))
    return [...(cause ? causeChain(cause, [...seen, finding]) : []), finding]
  }
  return [...new Set(distinct.flatMap((finding) => causeChain(finding)))].map((finding) => {
    const root = causeChain(finding)[0]!
    if (root !== finding) return asSymptomOf(root, finding)
    const isRootCause =
      finding.rootCauseOf !== undefined &&
      distinct.some((one) => one.severity === 'error' && (one === finding || explains(finding, one)))
    return isRootCause ? { ...finding, isRootCause } : finding
  })
}

const asSymptomOf = (
  { kind, next, nextRun, fixFirst, nextInDiagnosis }: HealthFinding,
  symptom: HealthFinding,
): HealthFinding => ({ ...symptom, next, nextRun, fixFirst, nextInDiagnosis, rootCause: { kind } })
