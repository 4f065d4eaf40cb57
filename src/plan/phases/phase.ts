/**
 * A phase looks for one kind of work in a deploy, and plans a step for it: the work until the hosts are
 * observed again. A step's target is the state that it must reach. ../phases.ts has the order of the phases.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { hasOldAddress, movedWithoutCertificate, withNewAddresses } from '../members/new-address.js'
import { isLayoutPending } from '../new-layout/new-layout.js'
import type { Plan, PlanOptions } from '../plan.js'
import { findMovedMembers, type MovedMember } from '../state/moved-members.js'
import { interimStep, type PlanWithTarget, type PlannerResult } from '../step.js'
import { withResolvedToken, withRetainedFlags } from '../unset-inputs/release-and-token.js'
import { inCurrentLayout, type DesiredPart, targetFor } from './parts.js'

export type Phase =
  | { readonly plan: CheckOrRepairPhase; readonly applies?: never }
  | { readonly plan: ChangePhase; readonly applies: readonly DesiredPart[] }

/**
 * A phase that applies no requested change. It returns a step or a refusal, or undefined to continue with the
 * next phase. Its step still has the desired state as its target, from which the approval digest is computed.
 */
export type CheckOrRepairPhase = (state: RunState) => PlanWithTarget | undefined

/** A phase that changes the parts listed in its `applies`. It returns the same as `CheckOrRepairPhase`. */
export type ChangePhase = (input: ChangeInput) => PlanWithTarget | undefined

export interface RunState extends PlanOptions {
  /** The state at the end of the run, with a cluster token. Use it for problems that would stop any step. */
  readonly runDesired: Desired
  /** `runDesired` without the changes that wait for a new layout (another unit, service user or paths). */
  readonly currentLayoutDesired: Desired
  /** True if the members' files cannot be rewritten until they have their new layout. */
  readonly needsLayoutFirst: boolean
  /** The input `cluster-token`; empty if it is not set. */
  readonly inputToken: string
  readonly observed: Observed
  /** The members whose requested address differs from the member list. */
  readonly addressChanges: readonly MovedMember[]
}

export interface ChangeInput extends RunState {
  /** The current state, with the requested values for the parts that the phase applies. */
  readonly target: TargetState
  /** The address changes that this phase makes: all or none. */
  readonly addressChangesNow: readonly MovedMember[]
  /** The observed state, with the new addresses of `addressChangesNow` already in the member list. */
  readonly observed: Observed
}

export const runState = (inputs: Desired, observed: Observed, options: PlanOptions): RunState => {
  const runDesired = withResolvedToken(inputs, observed)
  const beforeMigration = isLayoutPending(runDesired, observed)
    ? inCurrentLayout(runDesired, observed)
    : runDesired
  const currentLayoutDesired = beforeMigration ?? runDesired
  return {
    ...options,
    runDesired,
    currentLayoutDesired,
    needsLayoutFirst: beforeMigration === undefined,
    inputToken: inputs.etcd.clusterToken,
    observed,
    addressChanges: findMovedMembers(currentLayoutDesired, observed),
  }
}

export const planPhase = (phase: Phase, state: RunState): PlanWithTarget | undefined => {
  if (phase.applies === undefined) return phase.plan(state)
  const { applies } = phase
  const movesNow = appliesAddresses(applies, state)
  const addressChangesNow = movesNow ? state.addressChanges : []
  const observed = withNewAddresses(state.observed, addressChangesNow)
  const desired = applies.includes('layout') ? state.runDesired : state.currentLayoutDesired
  const isApplied = (part: DesiredPart): boolean => (part === 'addresses' ? movesNow : applies.includes(part))
  const target = targetFor(isApplied, desired, observed)
  return phase.plan({ ...state, observed, addressChangesNow, target })
}

/** Checks whether a phase changes addresses now. Normally it does if its `parts` include 'addresses'. */
const appliesAddresses = (parts: readonly DesiredPart[], { observed, addressChanges }: RunState): boolean => {
  // No member moves before all have a certificate for their new address.
  if (parts.includes('addresses')) return movedWithoutCertificate(observed, addressChanges).length === 0
  // A member whose host has lost its old address can start only at the new one.
  return addressChanges.some((change) => !hasOldAddress(observed, change))
}

/** Adds the members' current cluster token and tuning flags, so that rewriting a unit does not lose them. */
export const targetWithRetainedFlags = (target: Desired, { inputToken, observed }: RunState): TargetState =>
  withRetainedFlags(target, { etcd: { ...target.etcd, clusterToken: inputToken } }, observed)

export const unlessLayoutComesFirst =
  (phase: CheckOrRepairPhase): CheckOrRepairPhase =>
  (state) =>
    state.needsLayoutFirst ? undefined : phase(state)

/** Pairs a plan or a refusal with its target, as a step that does not end the run. */
export const stepIfPlanned = (plan: Plan | undefined, target: TargetState): PlanWithTarget | undefined =>
  plan && interimStep(plan, target)

/** Like `stepIfPlanned`, for a planner that returns its own target. */
export const stepFromPlannerResult = (planned: PlannerResult | undefined): PlanWithTarget | undefined =>
  planned && interimStep(planned.plan, planned.desired)
