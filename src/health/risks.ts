import { type HealthFinding, isError } from './finding.js'
import { RISK_KINDS } from './kind.js'

/**
 * Checks for a warning that needs a person although the cluster works. A symptom does not, because it ends
 * with its cause, such as another run's maintenance.
 */
export const isLastingRisk = (finding: HealthFinding): boolean =>
  !isError(finding) && RISK_KINDS.includes(finding.kind) && finding.rootCause === undefined
