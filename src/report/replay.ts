/** Makes a plan again from the facts that a JSON report has recorded, and compares it with the report's. */
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { errorClause, Failure } from '../failure.js'
import { planRun } from '../plan/make-plan.js'
import { type ReadyPlan, shownPlan } from '../plan/plan.js'
import { fromRecordedObservation, recordedInputs } from '../plan/record.js'
import type { PlanWithTarget } from '../plan/step.js'
import { approvedDeletions } from '../plan/steps/approval.js'
import { limitDeletions } from '../plan/steps/deletions.js'
import { planDigest } from '../plan/steps/digest.js'
import { withHostNotices } from '../plan/warnings/host-notices.js'
import { comparePlans } from './compare-plans.js'
import { type PlanDocument, planJson, REPORT_SCHEMA, type ReportDocument } from './json.js'
import { planLines } from './lines.js'
import { planContext } from './outlook.js'
import { parseRecorded, type Recorded } from './recorded.js'

/** The result of planning again from the facts in a report. */
export interface Replayed {
  /** The plan, and where it differs from that of the report, for people. */
  readonly lines: readonly string[]
  /** True if the plan does the same as the one in the report, whatever its wording. */
  readonly same: boolean
}

/**
 * Plans again from a report's recorded facts, without any connection. Returns lines with the plan and its
 * differences from the reported one. Throws Failure if no plan can be made from the text.
 */
export const replay = (text: string): Replayed => {
  const report = parseReport(text)
  try {
    return replanAndCompare(report)
  } catch (cause) {
    const what = 'no plan can be made from this report'
    throw new Failure({ what, why: errorClause(cause), cause })
  }
}

const replanAndCompare = ({ recorded, plan, planDigest: digest }: Report): Replayed => {
  const facts = parseRecorded(recorded)
  const { now, hides: isPartial } = facts
  const [runDesired, observed] = [recordedInputs(facts), fromRecordedObservation(facts.observed)]
  const replanned = planRun(runDesired, observed, { now: new Date(now) })
  // With `expect-plan`, the run made only the deletions that the digest approved, so the replay does too.
  const approvedPlan = digest ? limitedByDigest(digest, replanned, runDesired, observed) : undefined
  const shown = shownPlan(withHostNotices(approvedPlan ?? replanned.plan, runDesired, observed))
  const newDigest = planDigest(replanned.plan, replanned.target, { runDesired, hosts: observed.hosts })
  const { differences, unreported } = comparePlans(plan, planJson(shown))
  const same = differences.length === 0
  return {
    same,
    lines: [
      ...planLines(shown, planContext(runDesired, observed)),
      ...(same
        ? ['The plan is the same as in the report.']
        : ['The plan differs from the one in the report:', ...differences.map((line) => `  ${line}`)]),
      ...(unreported.length > 0 ? [`Not in the report, and so not compared: ${unreported.join(', ')}.`] : []),
      ...(approvedPlan || newDigest === (digest ?? '')
        ? []
        : [
            `The digest of the report is ${digest}, this one is ${newDigest}. Digests can differ between releases.`,
          ]),
      ...(isPartial
        ? ['The report leaves out values that may be secret: plans that need them may differ.']
        : []),
    ],
  }
}

const limitedByDigest = (
  digest: string,
  { plan, target }: PlanWithTarget,
  runDesired: Desired,
  observed: Observed,
): ReadyPlan | undefined => {
  if (plan.kind === 'blocked') return undefined
  const deletions = approvedDeletions(digest, { plan, target }, runDesired, observed)
  return deletions && limitDeletions(plan, deletions)
}

type Report = ReportDocument & { readonly recorded: Recorded; readonly plan: PlanDocument }

const parseReport = (text: string): Report => {
  let report: Partial<Report>
  try {
    report = (JSON.parse(text.trim()) ?? {}) as Partial<Report>
  } catch (cause) {
    throw new Failure({ what: 'this is not a report', why: 'it is not JSON', next: GIVE_A_REPORT, cause })
  }
  if (report.schema !== REPORT_SCHEMA) {
    const why =
      report.schema === undefined ? 'it has no schema field' : `its schema is ${String(report.schema)}`
    throw new Failure({ what: 'this report cannot be replayed', why, next: GIVE_A_REPORT })
  }
  if (!report.recorded || !report.plan) {
    throw new Failure({
      what: 'there is nothing to replay',
      why: 'the run of this report made no plan, or an older release wrote it',
      next: GIVE_A_REPORT,
    })
  }
  return report as Report
}

const GIVE_A_REPORT = 'give the JSON report of a deploy or plan (output report)'
