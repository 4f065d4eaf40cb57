/** A phase looks for one kind of work in a deploy, and plans a step for it. ../phases.ts has the order. */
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
 * next phase. Its step still carries the request, because the digest is computed from a step's target.
 */
export type CheckOrRepairPhase = (state: RunState) => PlanWithTarget | undefined

/** A phase that applies the parts of the request that it owns. It returns the same as `CheckOrRepair`. */
export type ChangePhase = (input: ChangeInput) => PlanWithTarget | undefined

export interface RunState extends PlanOptions {
  /** The whole request, with a cluster token. Use it for problems that would stop any step of the run. */
  readonly runDesired: Desired
  /** The request minus the changes that wait for a new layout. Use it for work on the current members. */
  readonly currentLayoutDesired: Desired
  /** True if no phase may write to the members before their new layout (see `inCurrentLayout`). */
  readonly needsLayoutFirst: boolean
  /** The input `cluster-token`; empty if it is not set. */
  readonly inputToken: string
  readonly observed: Observed
  /** The members whose requested address differs from the member list. */
  readonly addressChanges: readonly MovedMember[]
}

export interface ChangeInput extends RunState {
  /** The current state, with the requested values for the parts that the phase owns. */
  readonly target: TargetState
  /** The address changes that this phase makes: all or none. */
  readonly addressChangesNow: readonly MovedMember[]
  /** The observed state, with the new addresses of `moving` already in the member list. */
  readonly observed: Observed
}

export const runState = (inputs: Desired, observed: Observed, options: PlanOptions): RunState => {
  const request = withResolvedToken(inputs, observed)
  const inLayout = isLayoutPending(request, observed) ? inCurrentLayout(request, observed) : request
  const applicable = inLayout ?? request
  return {
    ...options,
    runDesired: request,
    currentLayoutDesired: applicable,
    needsLayoutFirst: inLayout === undefined,
    inputToken: inputs.etcd.clusterToken,
    observed,
    addressChanges: findMovedMembers(applicable, observed),
  }
}

export const planPhase = (phase: Phase, state: RunState): PlanWithTarget | undefined => {
  if (phase.applies === undefined) return phase.plan(state)
  const { applies } = phase
  const movesNow = appliesAddresses(applies, state)
  const moving = movesNow ? state.addressChanges : []
  const observed = withNewAddresses(state.observed, moving)
  const request = applies.includes('layout') ? state.runDesired : state.currentLayoutDesired
  const isOwned = (part: DesiredPart): boolean => (part === 'addresses' ? movesNow : applies.includes(part))
  return phase.plan({
    ...state,
    observed,
    addressChangesNow: moving,
    target: targetFor(isOwned, request, observed),
  })
}

/** Checks whether a phase applies the address changes. `owns` decides, with two exceptions. */
const appliesAddresses = (owns: readonly DesiredPart[], { observed, addressChanges }: RunState): boolean => {
  // No member moves before all have a certificate for their new address.
  if (owns.includes('addresses')) return movedWithoutCertificate(observed, addressChanges).length === 0
  // A member whose host has lost its old address can start only at the new one.
  return addressChanges.some((change) => !hasOldAddress(observed, change))
}

/** Returns a target with the token and tuning flags that members keep when their units are written. */
export const targetWithRetainedFlags = (target: Desired, { inputToken, observed }: RunState): TargetState =>
  withRetainedFlags(target, { etcd: { ...target.etcd, clusterToken: inputToken } }, observed)

/** Pairs a plan or a refusal with its target, as a step that does not end the run. */
export const stepIfPlanned = (plan: Plan | undefined, target: TargetState): PlanWithTarget | undefined =>
  plan && interimStep(plan, target)

/** Like `stepIfPlanned`, for a planner that returns its own target. */
export const stepFromPlannerResult = (planned: PlannerResult | undefined): PlanWithTarget | undefined =>
  planned && interimStep(planned.plan, planned.desired)
