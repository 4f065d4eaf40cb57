/** The contract between the list of phases (../phases.ts) and each phase. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { hasOldAddress, movedWithoutCertificate, withNewAddresses } from '../members/new-address.js'
import { isLayoutPending } from '../new-layout/new-layout.js'
import type { Plan, PlanOptions } from '../plan.js'
import { findMovedMembers, type Moved } from '../state/moved-members.js'
import { interimStep, type PlanFor, type Planned } from '../step.js'
import { withBegunToken, withKeptFlags } from '../unset-inputs/release-and-token.js'
import { inCurrentLayout, type Part, targetFor } from './parts.js'

export type Phase =
  | { readonly plan: CheckOrRepair; readonly owns?: never }
  | { readonly plan: Change; readonly owns: readonly Part[] }

/**
 * A phase that applies no requested change. It returns a step or a refusal, or undefined to let the next
 * phase go on. Its step still carries the request, because the digest is computed from a step's target.
 */
export type CheckOrRepair = (state: RunState) => PlanFor | undefined

/** A phase that applies the parts of the request that it owns. Its result means the same. */
export type Change = (input: ChangeInput) => PlanFor | undefined

export interface RunState extends PlanOptions {
  /** The whole request, with a cluster token. Use it for problems that would stop any step of the run. */
  readonly request: Desired
  /** The request without what waits for a new layout. Use it for work on the members as they are. */
  readonly applicable: Desired
  /** True while members wait for a new layout, and `applicable` cannot describe their current one. */
  readonly isReadOnly: boolean
  /** The input `cluster-token`; empty if it is not set. */
  readonly givenToken: string
  readonly observed: Observed
  /** The members whose requested address differs from the member list. */
  readonly addressChanges: readonly Moved[]
}

export interface ChangeInput extends RunState {
  /** The current state, with the requested values for the parts that the phase owns. */
  readonly target: TargetState
  /** The address changes that this phase makes: all or none. */
  readonly moving: readonly Moved[]
  /** The member list in it already has the new addresses of `moving`. */
  readonly observed: Observed
}

export const runState = (asked: Desired, observed: Observed, options: PlanOptions): RunState => {
  const request = withBegunToken(asked, observed)
  const inLayout = isLayoutPending(request, observed) ? inCurrentLayout(request, observed) : request
  const applicable = inLayout ?? request
  return {
    ...options,
    request,
    applicable,
    isReadOnly: inLayout === undefined,
    givenToken: asked.etcd.clusterToken,
    observed,
    addressChanges: findMovedMembers(applicable, observed),
  }
}

export const planPhase = (phase: Phase, state: RunState): PlanFor | undefined => {
  if (phase.owns === undefined) return phase.plan(state)
  const { owns } = phase
  const movesNow = appliesAddresses(owns, state)
  const moving = movesNow ? state.addressChanges : []
  const observed = withNewAddresses(state.observed, moving)
  const request = owns.includes('layout') ? state.request : state.applicable
  const isOwned = (part: Part): boolean => (part === 'addresses' ? movesNow : owns.includes(part))
  return phase.plan({ ...state, observed, moving, target: targetFor(isOwned, request, observed) })
}

/** The two exceptions to `owns`. */
const appliesAddresses = (owns: readonly Part[], { observed, addressChanges }: RunState): boolean => {
  // No member moves before all have a certificate for their new address.
  if (owns.includes('addresses')) return movedWithoutCertificate(observed, addressChanges).length === 0
  // A member whose host has lost its old address can start only at the new one.
  return addressChanges.some((change) => !hasOldAddress(observed, change))
}

/** Returns a target with the token and tuning flags that members keep when their units are written. */
export const withFlagsKept = (target: Desired, { givenToken, observed }: RunState): TargetState =>
  withKeptFlags(target, { etcd: { ...target.etcd, clusterToken: givenToken } }, observed)

/** Pairs a plan or a refusal with its target, as a step that does not end the run. */
export const stepFor = (plan: Plan | undefined, target: TargetState): PlanFor | undefined =>
  plan && interimStep(plan, target)

/** The same, for a planner that returns its own target. */
export const stepWithOwnTarget = (planned: Planned | undefined): PlanFor | undefined =>
  planned && interimStep(planned.plan, planned.desired)
