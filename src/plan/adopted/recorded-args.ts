/**
 * A member keeps the `etcd-args` of an earlier run while that input is omitted. Advice to set one flag would
 * therefore drop all others, unless it lists them.
 */
import { type Desired, setsEtcdArgs } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { readDropIn } from '../../etcd/drop-in/text.js'
import type { Message } from '../../message.js'
import type { Plan, StepPlan } from '../plan.js'
import { installationOn } from '../state/installation.js'
import { describeFlags } from '../unset-inputs/retained-args.js'

/** Adds the recorded flags to every finding and warning that has `advisedFlags`. */
export const withRecordedArgs = (plan: Plan, runDesired: Desired, { hosts }: Observed): Plan => {
  if (setsEtcdArgs(runDesired.etcd)) return plan
  // A migration turns the flags of a drop-in into inherited ones, which `etcd-args` does not replace.
  const inDropIns = (runDesired.migrateLayout ? [] : hosts).flatMap(
    (host) => readDropIn(installationOn(host).dropInText ?? '').args ?? [],
  )
  const withOtherFlags = (advice: string, advisedFlags: readonly string[] | undefined): string => {
    const others = [...runDesired.etcd.args, ...inDropIns].filter(
      ({ name }) => advisedFlags?.includes(name) === false,
    )
    if (others.length === 0) return advice
    return `${advice}; etcd-args replaces the flags of the earlier run, so also list ${describeFlags(others)}`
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
