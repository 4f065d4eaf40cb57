/**
 * An adopted member keeps the `etcd-args` of an earlier run while that input is empty. Advice to set one flag
 * would therefore drop all others, unless it lists them.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { readDropIn } from '../../etcd/drop-in/text.js'
import { redactValue } from '../../etcd/settings/redact.js'
import { isOurOverrideFile } from '../../etcd/unit/foreign-start.js'
import type { Message } from '../../message.js'
import type { Plan, StepPlan } from '../plan.js'
import { isAdopted, startConfigOf } from '../state/adopted.js'

/** Adds the recorded flags to every finding and warning that has `advisedFlags`. */
export const withRecordedArgs = (plan: Plan, runDesired: Desired, { hosts }: Observed): Plan => {
  if (runDesired.etcd.args.length > 0 || runDesired.migrateLayout) return plan
  const recorded = hosts
    .filter(isAdopted)
    .flatMap((host) => readDropIn(startConfigOf(host).units.find(isOurOverrideFile)?.text ?? '').args ?? [])
  const withOtherFlags = (advice: string, advisedFlags: readonly string[] | undefined): string => {
    const others = recorded
      .filter(({ name }) => advisedFlags?.includes(name) === false)
      .map(({ name, value }) => `--${name}=${redactValue(`--${name}`, value)}`)
    if (others.length === 0) return advice
    const list = [...new Set(others)].join(' and ')
    return `${advice}; etcd-args replaces the flags of the earlier run, so also list ${list}`
  }
  if (plan.kind === 'blocked')
    return {
      ...plan,
      findings: plan.findings.map((finding) => ({
        ...finding,
        next: withOtherFlags(finding.next, finding.advisedFlags),
      })),
    }
  const inWarning = (warning: Message): Message =>
    typeof warning === 'string'
      ? warning
      : { ...warning, text: withOtherFlags(warning.text, warning.advisedFlags) }
  const inWarnings = <S extends StepPlan>(step: S): S =>
    step.warnings === undefined ? step : { ...step, warnings: step.warnings.map(inWarning) }
  return { ...inWarnings(plan), ...(plan.steps && { steps: plan.steps.map(inWarnings) }) }
}
